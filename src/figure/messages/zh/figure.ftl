### The labels of figures.

## Legends

figure-mark-consumer = 消费者{ $activity }
figure-mark-hashed = 按哈希放置
figure-mark-pinned = 固定在 assignment.json 中
figure-mark-off-hash = 已固定，与哈希结果不同
figure-mark-moved = 已迁移
figure-mark-needless = 不必要的迁移：原 broker 正常
figure-mark-left = 原位置
figure-mark-stale = 过期副本
figure-mark-two-owners = 被两个 broker 接受
figure-mark-unconsumed = 未被消费
figure-mark-not-processed = 已分配但未处理
figure-mark-duplicate = 两个消费者
figure-mark-revoked = 撤销
figure-mark-unprocessed = 尚未处理的积压
figure-mark-committed = 假定的提交

## Route

figure-route = { $group } 的路由。
figure-route-end = 协调器：{ $broker }。
figure-no-route = 添加消费者组后，这里会显示它如何找到协调器。
figure-pin-title = 是否已在文件中固定？
figure-pin-title-short = 是否固定？
figure-pinned = 是，固定到 { $broker }
figure-not-pinned = assignment.json 中没有条目
figure-pin-removed = 否：到 { $broker } 的固定已被移除
figure-no-assignment = 未加载分配
figure-hash-title = 哈希对全部 broker 取模
figure-hash-title-short = 哈希取模：全部
figure-hash-alive-title = 哈希对存活 broker 取模
figure-hash-alive-title-short = 哈希取模：存活
figure-hash-unused = 错误规则不使用哈希
figure-none-alive = 没有存活的 broker
figure-modulo = { $hash } mod { $divisor } = { $result }
figure-modulo-short = 哈希 mod { $divisor } = { $result }
figure-fallback-title = { $broker } { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-fallback = 后备：{ $slot } mod { $alive } 个存活 = { $index }，即 { $broker }
figure-before-and-now = 之前：{ $before }；现在：{ $now }
figure-now = 现在
figure-before = 之前
figure-old-route = 原路由
figure-pin-records-short = 现已固定
figure-pin-records = v{ $version } 把它固定在哈希选中的位置。
figure-pin-to = 固定到 { $broker }
figure-no-pin = 没有固定项
figure-pin-dropped = 固定到 { $broker }，已作废
figure-was-not-pinned = 否
figure-pin-before-title = 之前是否固定？
figure-pin-changed-title = 固定项变了
figure-pin-removed-title = 固定项被删除
figure-divisor-title = 除数变了
figure-serves = 槽位 { $slot } 归 { $broker }
figure-fallback-short = { $slot } mod { $alive } 个存活 = { $index }：{ $broker }
figure-override-title = 固定项优先于哈希
figure-hash-code-title = 组 ID 的哈希
figure-hash-code = hashCode 为 { $hash }
figure-hash-code-short = { $hash }
figure-partition-title = Offset 分区
figure-leader-title = 分区 { $partition } 的 leader
figure-leader = Broker { $broker }
figure-leader-preferred = { $broker }，首选 leader
figure-leader-replaces = { $broker }，接替 { $preferred }
figure-no-leader = 没有 leader
figure-leader-unknown = 缺少主题描述，无法确定
figure-slot = 槽位 { $slot }
figure-slot-of = { $slot }：{ $broker }
figure-slot-named = 槽位 { $slot }：{ $broker }
figure-broker-set = broker 集合
figure-alive-set = 存活集合
figure-leaders = leader
figure-not-alive = 未存活
figure-listed-title = { $broker } 被标记为{ $health ->
    [alive] 存活
    [draining] 排空中
   *[dead] 宕机
}
figure-pinned-earlier = 固定到 { $broker }（先前的哈希结果）
figure-no-slot = 无槽位
figure-partition-count = { $count } 个分区

## Brokers and their groups

figure-cluster = 各 broker 的组数：{ $shares }。已迁移：{ $moved }。
figure-health = { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-listed = 标记为{ $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-isolated = 已隔离
figure-controller = 控制器
figure-no-coordinator = 无协调器
figure-no-broker = 无 broker
figure-no-groups = 未协调任何组。
figure-not-listed = 不在各 broker 已加载的分配中。
figure-keeps-slot = 保留哈希槽位 { $slot }。后备：{ $broker }。
figure-keeps-sorted-slot = 保留哈希槽位 { $slot }（ID 按字符串排序）。后备：{ $broker }。
figure-loaded = 已加载 v{ $version }
figure-behind = 仍在使用 v{ $version }
figure-placements = 固定 { $count } 个，哈希 { $hashed } 个，内存中 { $resident } 个
figure-still-leads = { $count } 个 __consumer_offsets 分区等待选出新 leader
figure-group-count = { $count } 个组
figure-lost = 迁出 { $count } 个
figure-stale-count = 内存中有 { $count } 个过期副本
figure-first-drawn = 仅绘制前 { $count } 个
figure-copy = { $group }，现位于 { $broker }，{ $kind }
figure-two-owners = 两个归属
figure-needless = 不必要
figure-needless-from = 不必要，来自 { $broker }
figure-lost-pin = 固定已丢失
figure-lost-pin-from = 失去到 { $broker } 的固定项
figure-from = 来自 { $broker }
figure-swept = 已清理
figure-partition = 分区 { $partition }
figure-state = { $state ->
    [none] 不在内存中
   *[other] { $state }
}
figure-volume = 共享卷
figure-file = assignment.json v{ $version }，{ $count } 个固定
figure-file-ignored = assignment.json v{ $version }，broker 不会采用
figure-file-unreadable = assignment.json 缺失或无效
figure-writes = 写入 v{ $version }
figure-other-arrivals = 另有 { $count } 个迁入
figure-arrivals = { $count } 个来自 { $broker }
figure-stale-to = 仍在内存，迁往 { $broker }
figure-swept-to = 已清理，现位于 { $broker }
figure-to = 迁往 { $broker }
figure-new = 新增
figure-session-expired = 心跳中断：它的 broker 会话已过期。
figure-restores = 加载成员和 Offset
figure-overwrites-offsets = 覆盖 { $group }.json
figure-loads-offsets = 加载 { $group }.json
figure-notices = 发现 { $broker } { $health ->
    [alive] 存活
    [draining] 正在排空
   *[dead] 已宕机
}
figure-loads = 加载 v{ $version }
figure-heartbeat-of = { $health ->
    [dead] 心跳中断
    [draining] 心跳：排空中
   *[alive] 心跳
}
figure-removed = 已移除
figure-swept-count = 已清理 { $count } 个
figure-offsets-topic = __consumer_offsets：{ $count } 个分区，按 leader 排列

## One group

figure-partitions = 分区
figure-consumers = 消费者
figure-coordinator = 协调器
figure-ring = 圆环：会话剩余时间
figure-not-shown = 表格中未显示
figure-no-members = 该组没有成员。
figure-committed = 已提交
figure-no-commit = 未知，没有已提交的 Offset
figure-member-partitions = { $count ->
    [0] 没有分区
   *[other] { $count } 个分区
}
figure-member-lag = { $count } 个分区，积压 { $lag }
figure-described = { $state ->
    [none] 表格未显示该组的状态。
   *[other] 查询时该组处于 { $state } 状态。
}表格显示的是提交，而不是成员是否在处理。
figure-described-unwritable = Offset 分区 { $partition } 无法写入，该组无法提交。
figure-no-consumers = 该组没有消费者。
figure-no-partitions = 没有订阅的分区。
figure-more-consumers = 另有 { $count } 个{ $troubled ->
    [0] ，均无异常
   *[other] ，其中 { $troubled } 个未在消费
}
figure-more-partitions = 另有 { $count } 个{ $troubled ->
    [0] ，均在消费
   *[other] ，其中 { $troubled } 个受影响
}
figure-group-leader = leader
figure-static = 静态
figure-poll-left = 须在 { $seconds } 秒内 poll
figure-still-member = 仍是成员
figure-not-member = 已不是成员
figure-cut-off = 网络已断开
figure-session-left = 会话剩余 { $seconds } 秒
figure-held = { $api } 等待中
figure-names-coordinator = 指出协调器
figure-generation = 第 { $number } 代
figure-epoch = epoch { $number }
figure-diagram = 状态图，当前状态：{ $state }
figure-heartbeat = 心跳
figure-state-after = { $state }，原因：{ $cause }

## Ownership chart

figure-lag = 积压
figure-lag-now = 积压 { $lag }
figure-peak-lag = 积压峰值
figure-in-total = 总计：{ $totals }
figure-instant-gap = 模拟的请求不耗时，所以交接耗时 0 ms。
figure-wait = { $setting ->
    [coordinator-moved] 向新协调器重新加入用时 { $seconds } 秒
   *[other] 等待 { $setting } { $seconds } 秒
}
figure-why-skipped = 如果还没有提交或提交已丢失，新的所有者找不到已提交的 Offset；auto.offset.reset 为 latest 时就会跳过记录。
figure-why-repeated = 重复处理的记录数取决于距上次提交的时间。
figure-truncated = 为节省内存，更早的历史已丢弃。积压和历史从该处开始计算。
figure-count-plot = 受影响的分区：最多 { $peak } 个，共 { $count } 个
figure-unconsumed = { $count } 分区·秒未被消费
figure-stalled = { $count } 分区·秒未被处理
figure-repeated = { $count } 条记录被重复处理
figure-skipped = { $count } 条记录被跳过
figure-observed = 实验集群观察到的情况。所有者发送心跳却不提交的分区记为停滞。已拉取不等于已处理。
figure-fetched-again = { $count } 条记录被重复拉取
figure-recovered = 用 { $count } 秒从上次故障中恢复
figure-recovering = 尚未从上次故障中恢复
figure-no-progress = { $seconds } 秒没有进展
figure-revoked = 运行中的消费者撤销分区 { $count } 次
figure-range = { $total }（范围 { $low } 至 { $high }）
figure-not-recovered = 消费者组未能恢复。
figure-restarts = 停止

## Plans

figure-plan = 每一步之后各 broker 的组数。步骤：{ $steps }。迁移：{ $count }。
figure-moves = { $count } 次迁移
figure-plan-cost = { $moves }，{ $seconds } 分区·秒
figure-plan-cost-at-least = { $moves }，≥ { $seconds } 分区·秒
figure-plan-legend = 斜线表示 broker 已宕机或正在排空。分区·秒指未被消费的时间。
figure-plan-outage = 故障：{ $count } 个组无法得到服务
figure-plan-more = 另有 { $steps } 个步骤，仅在图中显示。

## Images for scripts

figure-coordinates = { $group } 由 { $broker } 协调
figure-unserved = { $group } 没有运行中的协调器
figure-as-listed = Broker 按分配中记录的状态绘制，各自实际加载的版本未知。
figure-simulated-at = 模拟结果，时刻 { $seconds } 秒。迁移从起始状态算起。
figure-rejected-step = 第 { $step } 步未执行：{ $reason }
figure-faulty-rule = 错误的规则变体，kaas 并非如此：{ $rule }={ $variant }
figure-more-warnings = 另有 { $count } 条警告，请查看文本格式的输出。
figure-unknown-group = 场景中没有消费者组 { $group }。

## An incident in logs

figure-log = 日志中的事件经过。泳道：{ $lanes }。事件：{ $count }。时间线列出了这些事件。
figure-log-brokers = broker
figure-log-consumer = 消费者
figure-log-legend = 色条表示一个 generation，数字表示一行证据，三角形表示其他症状。
figure-log-untimed = 这些行没有不同的时间，因此等距排列。
figure-log-more = 未绘制的泳道：{ $count }。

figure-run-moves = { $count } 次迁移{ $needless ->
    [0] {""}
   *[other] ，其中 { $needless } 次不必要
}{ $stale ->
    [0] {""}
   *[other] ，{ $stale } 个过期副本
}
figure-chart = 每个分区由谁消费

## Offsets

offsets-figure = { $group } 各分区的 Offset：消费者的位置、协调器中的 Offset 和已存储的 Offset。
offsets-figure-position = 消费者的位置
offsets-figure-memory = { $broker } 的内存
offsets-figure-no-coordinator = 没有协调器
offsets-figure-file = 卷上的文件
offsets-figure-log = __consumer_offsets-{ $partition } 中的记录
offsets-figure-pending = { $committed }，待定 { $pending }
offsets-figure-lost = 已丢失，原为 { $offset }
offsets-figure-none = 还没有 Offset。
offsets-figure-compaction = 虚线记录已被取代，日志压缩可以删除它们。
offsets-figure-more = 其他分区：{ $count } 个。

## Walkthroughs

walkthrough-problem = 第 { $number } 步（{ $path }）：{ $reason }
walkthrough-no-time = 运行在 { $end } 毫秒结束，早于 { $time } 毫秒。
walkthrough-no-group = { $time } 毫秒时不存在消费者组 { $group }。
walkthrough-needs-group = 此图需要一个消费者组，但此时没有。
walkthrough-none = 场景中没有 "walkthrough"。请在页面中打开它，选择“演示”，再下载场景。
walkthrough-unfilled = 演示的第 { $number } 步：{ $placeholder } 拼写有误或此时没有值，因此保持原样。
walkthrough-failed = 此场景有一项预期未成立，因此说明文字可能有误。
walkthrough-simulated = 图中内容均为模拟结果。
walkthrough-run = 运行 { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } { $more ->
        [1] 和 { $last }
       *[other] 及另外 { $more } 个
    }
}

## Records

records = 每个分区的记录、处理它们的消费者以及各个 Offset。
records-none = 该组的记录未经模拟：它的消费者没有 producedPerSecond，所以提交和积压都是假定的。
records-processed = { $consumer } 处理到 { $offset }
records-again = { $count } 条即将重复处理
records-twice = { $count } 条处理了两次
records-skipped = 跳过 { $count } 条
records-reader = { $consumer }
records-position = { $consumer }，位置 { $offset }
records-committed = 已提交的 Offset { $offset }
records-lost = 已提交的 Offset { $offset } 丢失
records-no-commit = 还没有已提交的 Offset
records-next = 下一条记录
records-end = 末尾 Offset { $offset }
records-lag = 积压 { $lag }：{ $form ->
    [long] 末尾 Offset { $end } 减去已提交的 Offset { $committed }
   *[short] 末尾 { $end } 减 { $committed }
}

## The placement chart and the timeline

placement = { $title }。{ $totals }组数峰值：{ $peaks }。
placement-title = 每个组由哪个 broker 协调
placement-title-short = 协调器
placement-totals = 总计：{ $moves }。
placement-totals-outage = 总计：{ $moves }，最长 { $seconds } 秒没有协调器。
placement-now = 当前
placement-peak = 峰值
placement-unplaced = 无 broker
placement-others = 其他 { $count } 个
placement-line = 一个组
placement-band = 组，按比例
placement-move = 迁移
placement-no-coordinator = 没有协调器
placement-outage = { $count } 个组有 { $seconds } 秒没有协调器
placement-outage-short = { $seconds } 秒没有协调器
placement-outage-shortest = { $seconds } 秒
timeline-start = 开始
timeline-action = { $action }：{ $moves }
timeline-restart = 重启 { $broker }
timeline-election = 首选 leader 选举
timeline-election-short = Kafka 选举
timeline-preview = 预览
timeline-in-system = { $system }：{ $text }
timeline-phase = { $number } { $text }
timeline-go-to = 转到：{ $text }
