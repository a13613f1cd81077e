### The labels of figures.

## Legends

figure-mark-consumer = 消费者{ $activity }
figure-mark-hashed = 按哈希放置
figure-mark-group = 消费者组
figure-mark-recorded = 刚由控制器固定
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
figure-route-of = 路由：
figure-route-end = 协调器：{ $broker }。
figure-no-route = 添加消费者组后，这里会显示它如何找到协调器。
figure-file-title = assignment.json
figure-not-pinned = 未固定，由哈希决定
figure-not-reported = 未固定：没有运行中的 broker 上报此组
figure-pinned = 已固定到 { $broker }
figure-pinned-earlier = 按先前的哈希结果固定到 { $broker }
figure-pin-moved = 新的固定项把它移到 { $broker }
figure-pin-removed = 原先固定到 { $broker }，该固定项已被移除
figure-pin-replaced = 原先固定到 { $broker }，控制器重新按哈希选择
figure-pin-records = 原先未固定；新的固定项只是记录结果
figure-no-assignment = 未加载分配
figure-broker-set = broker 集合
figure-alive-set = 存活集合
figure-broker-count = { $count } 个 broker
figure-slot-selected = 哈希选中槽位 { $slot }
figure-slot-changed = 哈希选中槽位 { $slot }；{ $count } 个 broker 时为槽位 { $before }
figure-slot-of-alive = 只计存活的 broker，哈希选中槽位 { $slot }
figure-slot-unused = 已跳过。哈希本会选中槽位 { $slot }
figure-no-slots = 没有可选的槽位
figure-hash-unused = 错误规则不使用哈希
figure-modulo = { $hash } mod { $divisor } = { $result }
figure-unused = 已跳过
figure-none-alive = 没有存活的 broker
figure-alive = { $broker } 存活
figure-alive-again = { $broker } 恢复存活，收回此组
figure-still-listed = { $broker } { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}，但仍被标记为存活
figure-pinned-down = 已跳过，尽管 { $broker } 未运行
figure-fallback = { $broker } { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}，因此改由后备 { $fallback } 协调
figure-listed-fallback = { $broker } 被标记为{ $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}，因此改由后备 { $fallback } 协调
figure-fallback-modulo = 槽位 { $slot } mod { $alive } 个存活 = 序号 { $index }
figure-fallback-label = 后备
figure-hash-code-title = hashCode
figure-hash-code = 组 ID 的哈希为 { $hash }
figure-partition-title = Offset 分区
figure-partition-selected = 哈希选中分区 { $partition }
figure-leader-title = 分区 { $partition } 的 leader
figure-leader = leader 是 broker { $broker }
figure-leader-preferred = 首选 leader { $broker } 重新接管
figure-leader-replaces = { $broker } 接替 { $other } 成为 leader
figure-leader-down = { $broker } 已宕机，尚未选出新 leader
figure-no-leader = 没有 leader
figure-leader-unknown = 缺少主题描述，无法确定

## The inputs of a route

figure-file-empty = 此文件可以把组固定到某个 broker，目前没有固定项。
figure-file = 此文件的版本 { $version } 固定了 { $count } 个组。
figure-file-written = 此文件的版本 { $version } 固定了 { $count } 个组。控制器每次写入时，都会固定运行中的 broker 上报的组。
figure-file-records = 此文件的版本 { $version } 固定了 { $count } 个组。新的固定项是控制器对哈希结果的记录，不是迁移的原因。
figure-file-ignored = 此文件的版本 { $version } 不比已加载的新，broker 不会采用。
figure-file-unreadable = assignment.json 缺失或无效
figure-offsets-topic = 主题 __consumer_offsets 有 { $count } 个分区，各分区的 leader 协调其中的组。
figure-slot = 槽位 { $number }
figure-slot-named = 槽位 { $number }：{ $broker }
figure-index = 序号 { $number }
figure-index-named = 序号 { $number }：{ $broker }
figure-no-slot = 无槽位
figure-not-alive = 未存活
figure-unlisted = 未列出
figure-broker = { $broker }
figure-partition = 分区 { $partition }
figure-partition-count = { $count } 个分区

## Brokers and their groups

figure-cluster = 各 broker 的组数：{ $shares }。已迁移：{ $moved }。
figure-health = { $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-listed = 被标记为{ $health ->
    [draining] 排空中
    [dead] 已宕机
   *[alive] 存活
}
figure-isolated = 已隔离
figure-controller = 控制器
figure-new = 新增
figure-removed = 已移除
figure-no-coordinator = 无协调器
figure-no-broker = 无 broker
figure-sorted-slot = 槽位 { $slot }（ID 按字符串排序）
figure-loaded = 已加载分配 v{ $version }
figure-behind = 仍在使用分配 v{ $version }
figure-placements = 固定 { $count } 个，哈希 { $hashed } 个，内存中 { $resident } 个
figure-group-count = { $count } 个组
figure-more = 另有 { $count } 个
figure-more-brokers = 另有 { $count } 个 broker 未绘出
figure-stayed = 未迁移
figure-kept = 因固定而未迁移
figure-from = 来自 { $broker }
figure-needless-from = 来自 { $broker }，不必要
figure-unpinned-from = 来自 { $broker }，固定项已移除
figure-left = 迁出 { $count } 个
figure-left-to = { $count } 个迁往 { $broker }
figure-stale-count = 内存中有 { $count } 个过期副本
figure-swept = 已从内存清理 { $count } 个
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

figure-coordinates = { $group } 由 { $broker } 协调
figure-unserved = { $group } 没有运行中的协调器
figure-as-listed = Broker 按分配中记录的状态绘制，各自实际加载的版本未知。
figure-simulated-at = 模拟结果，时刻 { $seconds } 秒。迁移从起始状态算起。
figure-rejected-step = 第 { $step } 步未执行：{ $reason }
figure-faulty-rule = 错误的规则变体，kaas 并非如此：{ $rule }={ $variant }
figure-more-warnings = 另有 { $count } 条警告，请查看文本格式的输出。
figure-unknown-group = 场景中没有消费者组 { $group }。
