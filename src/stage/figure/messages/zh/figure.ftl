### The labels of figures.

## Legends

figure-mark-consumer = 消费者{ $activity }
figure-mark-hashed = 按哈希放置
figure-mark-group = 消费者组
figure-mark-pinned = 固定在 assignment.json 中
figure-mark-off-hash = 已固定；若无固定项，它会在别处
figure-mark-moved = 已迁移
figure-mark-needless = 不必要的迁移：原 broker 正常
figure-mark-left = 原位置
figure-mark-stale = 残留组
figure-mark-two-owners = 被两个 broker 接受
figure-mark-unconsumed = 没有消费者
figure-mark-not-processed = 已分配但未处理
figure-mark-duplicate = 两个消费者
figure-mark-revoked = 撤销
figure-mark-unprocessed = 尚未处理的积压
figure-mark-committed = 假定的提交

## Route

figure-route = { $group } 如何找到协调器。
figure-route-how = {""}
figure-route-finds = 如何找到协调器
figure-route-stage = { $title }。{ $question }{ $answer }
figure-route-end = 协调器：{ $broker }。
figure-no-route = 添加消费者组后，这里会显示它如何找到协调器。
figure-file-title = assignment.json
figure-topic-title = __consumer_offsets
figure-pins = 固定项
figure-pins-question = 它被固定了吗？
figure-pin-dead = 是，固定到已宕机的 { $broker }。
figure-not-pinned = 否。固定项会把它绑定到一个 broker。
figure-pinned = 是，固定到 { $broker }。
figure-pinned-by-controller = 是。控制器已将其固定到 { $broker }。
figure-pin-unknown = 是，固定到 { $broker }，但它不是 broker。
figure-pin-empty = 是，但固定项没有指定 broker。
figure-pinned-after-move = 迁移时没有固定项。此后控制器为它添加了一个。
figure-pin-removed = 不再是。指向 { $broker } 的固定项已被移除。
figure-pin-retired = 否。控制器已移除它指向 { $broker } 的固定项。
figure-pin-replaced = 是。它的固定项原先指向 { $broker }，控制器已将其更改。
figure-pin-records = 此前没有。控制器把它固定在了原处。
figure-pin-label = 固定于此
figure-no-assignment = 未加载分配
figure-broker-set = broker 集合
figure-broker-set-question = 哈希选中谁？
figure-alive-set = 存活集合
figure-alive-set-question = 该 broker 存活吗？
figure-slot-selected = { $broker }（{ $arithmetic }）。
figure-slot-sorted = { $broker }（{ $arithmetic }；ID 按文本排序）。
figure-slot-changed = { $broker }（{ $arithmetic }）。原为 { $before }。
figure-slot-unused = 已跳过。本会是 { $broker }。
figure-no-slots = 没有可选的槽位。
figure-hash-unused = 错误规则不使用哈希。
figure-modulo = 哈希 mod { $divisor } = { $result }
figure-former-modulo = 原为 mod { $divisor } = { $result }
figure-partition-modulo = |哈希| mod { $divisor } = { $result }
figure-unused = 已跳过。
figure-none-alive = 没有存活的 broker。
figure-alive = 是，{ $broker } 存活。
figure-still-listed = { $broker } { figure-health }，但仍被标记为存活。
figure-fallback = 否，{ $broker } { figure-health }。后备是 { $fallback }。
figure-listed-fallback = 否，{ $broker } 被标记为{ figure-health }。后备是 { $fallback }。
figure-fallback-label = 后备
figure-score-label = 得分最高
figure-listed-brokers = 已列出
figure-hash-code-title = hashCode
figure-hash-code-question = 它的哈希是多少？
figure-hash-code = 组 ID 的哈希为 { $hash }。
figure-partition-title = Offset 分区
figure-partition-question = 哈希选中哪个？
figure-partition-selected = 分区 { $partition }（{ $arithmetic }）。
figure-leader-title = Leader
figure-leader-question = 谁是它的 leader？
figure-leader = leader 是 { $broker }。
figure-leader-preferred = 首选 leader { $broker } 重新接管。
figure-leader-replaces = { $broker } 接替 { $other } 成为 leader。
figure-leader-down = { $broker } 已宕机，尚未选出新 leader。
figure-no-leader = 没有 leader。

## The inputs of a route

figure-file-pending = broker 尚未加载版本 { $version }。
figure-file-ignored = 版本 { $version } 不比 broker 已有的新，因此被忽略。
figure-file-unreadable = assignment.json 缺失或无效。
figure-slot = 槽位 { $number }
figure-slot-named = 槽位 { $number }：{ $broker }
figure-no-slot = 无槽位
figure-not-alive = 未存活
figure-unlisted = 未列出
figure-broker = { $broker }
figure-partition = 分区 { $partition }
figure-no-partition = 无
figure-led-partitions = { $partition } 号{ $count ->
    [0] {""}
   *[other] 及另外 { $count } 个
}
figure-led-partitions-short = { $partition } 号{ $count ->
    [0] {""}
   *[other] 等
}

## Brokers and their groups

figure-cluster = 各 broker 的组数：{ $shares }。已迁移：{ $moved }。
figure-health = { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-running = 运行中
figure-listed = 被标记为{ $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-listed-short = 文件：{ figure-health }
figure-isolated = 已隔离
figure-controller = 控制器
figure-new = 新增
figure-removed = 已移除
figure-coordinators = 协调器
figure-no-coordinator = 无协调器
figure-cannot-commit = 无法提交
figure-no-broker = 无 broker
figure-sorted-slot = 槽位 { $slot }（ID 按字符串排序）
figure-loaded = 已加载分配 v{ $version }
figure-behind = 仍在使用分配 v{ $version }
figure-stale-caches = 仍缓存着 { $count } 个已迁出组的 Offset
figure-placements = 固定 { $count } 个，哈希 { $hashed } 个，内存中 { $resident } 个
figure-group-count = { $count } 个组
figure-more = 另有 { $count } 个
figure-filtered-out = { $count } 个组被筛选隐藏
figure-more-brokers = 另有 { $count } 个 broker 未绘出
overview-partial = { $count ->
    [0] 消费者组未知
   *[other] 至少 { figure-group-count }
}
figure-from = 来自 { $broker }
figure-from-short = ← { $broker }
figure-decided-by = { $decider ->
    [pin] 按固定项
    [fallback] 按后备
   *[hash] 按哈希
}
figure-left = 它的 { $count } 个组已迁出
figure-left-count = 迁出 { $count } 个
figure-left-to = 它的 { $count } 个组已迁往 { $broker }
figure-stale-count = 内存中有 { $count } 个残留组
figure-stale = 残留
figure-swept = 已从内存清理 { $count } 个组
figure-swept-cached = 已清理 { $count } 个迁出的组，但仍缓存着其 Offset
figure-swept-others-cached = 已清理 { $count } 个组，仍缓存着 { $cached } 个组的 Offset
figure-swept-count = 已清理 { $count } 个
figure-sweep-kept = 保留
figure-sweep-dropped = 丢弃
figure-sweep-missed = 未丢弃
figure-copy = { $group }，现位于 { $broker }，{ $kind }
figure-state = { $state ->
    [none] 不在内存中
   *[other] { $state }
}

## What travels

figure-heartbeat-of = { $health ->
    [dead] 心跳中断
    [draining] 心跳：排空中
   *[alive] 心跳
}
figure-writes = 写入
figure-loads = 加载
figure-writes-file = 写入 assignment.json
figure-loads-file = 加载 assignment.json
figure-finds = 消费者发送 FindCoordinator
figure-restores = 从分区 { $partition } 加载成员和 Offset
figure-offsets-loaded = { $group }.json：已提交的 Offset，由 { $broker } 加载
figure-offsets-written = { $group }.json：已提交的 Offset，由 { $broker } 写入
figure-offsets-fenced = { $group }.json 拒绝分配较旧的 { $broker }

## Images for scripts

figure-simulated-at = 模拟结果，时刻 { $seconds } 秒。迁移从起始状态算起。
figure-release = 模拟的版本是 kaas { $version }。
figure-rejected-step = 第 { $step } 步未执行：{ $reason }
figure-proposed-rule = 这是提案，kaas { $version } 中没有：{ $name }
figure-faulty-rule = 错误的规则变体，kaas 并非如此：{ $name }
figure-more-warnings = 另有 { $count } 条警告，请查看文本格式的输出。
figure-unknown-group = 场景中没有消费者组 { $group }。

## One group

figure-partitions = 分区
figure-consumers = 消费者
figure-coordinator = 协调器
figure-coordinator-duty = 管理 { $count } 个成员，并保存该组的 Offset。
figure-ring = 圆环：会话剩余时间
figure-not-shown = 表格中未显示
figure-no-members = 该组没有成员。
group-figure-none = 无
group-figure-awaited = 正在分配
group-figure-crashed = 已崩溃
group-figure-shared = 多个消费者
group-figure-stalled = 停滞
group-figure-gap-now = 已 { $seconds } 秒
group-figure-gap-past = 中断 { $seconds } 秒后获得分配
group-figure-gap-short = 中断 { $seconds } 秒后
figure-no-commit = 未知，没有已提交的 Offset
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
group-figure-member-id = ID { $id }
group-figure-silent = 无心跳
group-figure-silent-for = { $seconds } 秒无心跳
group-figure-error = 错误
group-figure-down = 已宕机
group-figure-transition = { $kind ->
    [empty] 没有成员
    [deleted] 被删除
    [first] 首个成员加入
    [joined] 全部加入
    [target] 新的目标
    [sync] SyncGroup
    [reconciled] 协调完成
   *[change] 组有变化
}
figure-generation = 第 { $number } 代
figure-generation-reset = 新协调器重新计数，此前为第 { $number } 代。
figure-epoch = epoch { $number }
figure-diagram = 状态图，当前状态：{ $state }
figure-heartbeat = 心跳
figure-state-after = { $state }，原因：{ $cause }

## Charts

figure-run-moves = 本步 { $count } 次迁移{ $needless ->
    [0] {""}
   *[other] ，其中 { $needless } 次不必要
}{ $stale ->
    [0] {""}
   *[other] ，{ $stale } 个残留组
}
figure-chart = 每个分区由谁消费
figure-chart-of = { $group } 的每个分区由谁消费

## Offsets

offsets-figure = { $group } 各分区的 Offset：消费者的位置、协调器中的 Offset 和已保存的 Offset。
offsets-figure-position = 消费者的位置
offsets-figure-memory = { $broker } 的内存
offsets-figure-no-coordinator = 没有协调器
offsets-figure-request = { $number }. { $request }
offsets-figure-overwrites = 覆盖文件
offsets-figure-writes = 更新文件
offsets-figure-rereads = 先读取再更新
offsets-figure-loads = 加载文件
offsets-figure-rejoining = 正在重新加入
offsets-figure-file = 卷上的文件
offsets-figure-log = __consumer_offsets-{ $partition } 中的记录
offsets-figure-pending = { $committed }，待定 { $pending }
offsets-figure-moved-back = { $stored }，原为 { $offset }
offsets-figure-lost = 已丢失，原为 { $offset }
offsets-figure-none = 还没有 Offset。
offsets-figure-compaction = 虚线记录已被取代，日志压缩可以删除它们。
offsets-figure-more = 其他分区：{ $count } 个。

## Records

records = 每个分区的记录、处理它们的消费者以及各个 Offset。
records-none = 该组的记录未经模拟：它的消费者没有 producedPerSecond，所以提交和积压都是假定的。
records-processed = { $consumer } 处理到 { $offset }
records-again = { $count } 条即将重复处理
records-twice = { $count } 条处理了两次
records-in-all = 此处 { $last }，共 { $count } 条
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

## Ownership chart

figure-lag = 积压
figure-instant-rebalance = 瞬间完成的重平衡
figure-rebalance = 重平衡
figure-state-row = 状态
figure-total-lag = 总积压
figure-peak-lag = 峰值：{ $lag } 条记录
figure-last-lag = 目前峰值：{ $lag } 条记录
figure-in-total = 本组，{ $extent ->
    [open] 截至目前
   *[whole] 整次运行
}：{ $totals }
figure-instant-gap = 交接耗时 0 ms（模拟的请求不耗时）
figure-duration = { $seconds } 秒
figure-gap = { $time }{ $state ->
    [stalled] 未被处理
   *[other] 没有消费者
}{ $cause ->
    [none] {""}
    [move] ，向新协调器重新加入
    [timer-and-owner] ，先等待 { $setting }，再等待接管
    [session] ：{ $setting } 从最后一次心跳算起
   *[other] ，等待 { $setting }
}
figure-gap-open = 仍{ $state ->
    [stalled] 未被处理
   *[other] 未被消费
}
figure-wait = { $cause ->
    [move] 重新加入用时 { $seconds } 秒
    [timer-and-owner] { $seconds } 秒：{ $setting } 加接管
    [session] { $seconds } 秒：{ $setting } 的剩余时间
   *[other] 等待 { $setting } { $seconds } 秒
}
figure-why-skipped = 如果所有者找不到已提交的 Offset（例如在新分区中），且 auto.offset.reset 为 latest，就会跳过记录。
figure-why-repeated = 重复处理的记录数取决于距上次提交的时间。
figure-truncated = 为节省内存，更早的历史已丢弃。积压和历史从该处开始计算。
figure-count-plot = 受影响的分区：最多 { $peak } 个，共 { $count } 个
figure-unconsumed = { $count } 分区·秒没有消费者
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
figure-per-partition = 每个分区 { $time }，{ $total }
figure-not-recovered = 消费者组未能恢复。
figure-restarts = 停止

## Plans

figure-moves = { $count } 次迁移
figure-plan-outage = { $count } 个组无法提交

## The placement chart and the time axis

placement = { $title }。{ $totals }组数峰值：{ $peaks }。
placement-title = 各 broker 上的组
placement-totals = 总计：{ $moves }。
placement-totals-outage = 总计：{ $moves }，最长 { $seconds } 秒无法提交。
placement-totals-open = 总计：{ $moves }，{ $count } 个组仍无法提交。
placement-step = 按顺序
placement-unplaced = 无 broker
placement-others = 其他 { $count } 个
placement-strip = 没有消费者{ $room ->
    [narrow] {""}
   *[wide] 的组
}{ $count ->
    [0] {""}
   *[other] ，最多 { $count }
}
placement-most-paused = 有分区没有消费者的组：最多 { $count } 个。
placement-most-simulated-paused = 有分区没有消费者的模拟组：最多 { $count } 个。
placement-pauses-dropped = 为节省内存，更早的暂停记录已丢弃。
placement-no-pause = 没有分区失去消费者。
placement-no-simulated-pause = 没有分区失去模拟的消费者。
placement-not-simulated = 没有持有分区的模拟消费者。
placement-outage = 无法提交：{ $time }
placement-outage-open = 无法提交，尚未结束
placement-pause = 没有消费者：{ $time }
placement-pause-open = 没有消费者，尚未结束
placement-key-groups = 组
placement-key-outage = 无法提交
placement-key-pause = 没有消费者
placement-key-no-broker = 没有运行中的 broker
placement-key-pausing = 迁移，成员重新加入
placement-key-harmless = 迁移，成员保留
placement-key-unknown = 迁移，对消费者的影响未知
placement-key-move = 迁移
placement-key-risk = 此次迁移可能丢失 Offset
placement-key-down = broker 宕机
placement-key-draining = 正在排空
bars-worst = { $groups }（最差情况）
bars-title = 消费者的经历
bars-moved = { $count } 个迁移的组
bars-others = 其他 { $count } 个组
bars-reading = 消费中
bars-commits-fail = 提交失败
figure-can-lose = 可能丢失 Offset
figure-offsets-lost = Offset 已丢失
figure-mark-harmed = { $tone ->
    [error] 已受损
   *[warning] 需要检查
}
bars-not-polled = 没有正在 poll 的消费者
bars-length = { $state }：{ $time }
bars-open = { $state }，尚未结束
bars-not-simulated = 未模拟消费者
# Full-width brackets would take the room of a tick.
timeline-brief = ({ $time })
timeline-break = （略去 { $time }）
timeline-compressed = （{ $time }，已压缩）
timeline-preview = 预览
