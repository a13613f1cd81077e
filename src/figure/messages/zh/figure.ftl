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

## Images for scripts

figure-coordinates = { $group } 由 { $broker } 协调
figure-unserved = { $group } 没有运行中的协调器
figure-as-listed = Broker 按分配中记录的状态绘制，各自实际加载的版本未知。
figure-simulated-at = 模拟结果，时刻 { $seconds } 秒。迁移从起始状态算起。
figure-rejected-step = 第 { $step } 步未执行：{ $reason }
figure-faulty-rule = 错误的规则变体，kaas 并非如此：{ $rule }={ $variant }
figure-more-warnings = 另有 { $count } 条警告，请查看文本格式的输出。
figure-unknown-group = 场景中没有消费者组 { $group }。
