## One group

figure-partitions = 分区
figure-consumers = 消费者
figure-coordinator = 协调器
figure-ring = 及其会话剩余时间
figure-not-shown = 表格中未显示
figure-no-members = 该组没有成员。
group-figure-none = 无
group-figure-shared = 多个消费者
group-figure-stalled = 停滞
group-figure-gap-now = 已 { $seconds } 秒
group-figure-gap-seconds = { $seconds } 秒
group-figure-gap-past = 曾有 { $seconds } 秒无人消费
group-figure-gap-short = 曾中断 { $seconds } 秒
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
figure-epoch = epoch { $number }
figure-diagram = 状态图，当前状态：{ $state }
figure-heartbeat = 心跳
figure-state-after = { $state }，原因：{ $cause }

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
