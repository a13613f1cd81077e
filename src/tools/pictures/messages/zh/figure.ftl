## Two snapshots

figure-copies = 前后对比
figure-copies-before = 之前：{ $name }
figure-copies-after = 之后：{ $name }
figure-copies-offsets = { $name } 已提交的 Offset
figure-copies-lag = { $name } 的积压（记录数）
figure-copies-lags = 各组的积压（记录数）
figure-copies-ends = { $name } 的日志末端 Offset
figure-copies-brokers = 各 broker 及其协调的组
figure-copies-more = 另有 { $count } 个，其中 { $affected } 个受影响
figure-copies-omitted = 另有 { $count } 个问题，见下方列表
figure-copies-rewound = { $value }，但它可能也曾丢失，随后被重置而越过了未读记录。恢复为 { $former }
figure-copies-state = { $state ->
    [lost] 已丢失，无法恢复
    [restorable] 已丢失，应恢复为 { $former }
    [alive] 存活
    [draining] 排空中
    [dead] 被标记为宕机
    [frozen] 可能已卡死
    [insync] 已同步
    [outofsync] 未完全同步
   *[unknown] 此快照中没有
}

## Route

figure-leader-unknown = 缺少主题描述，无法确定

## The inputs of a route

figure-partition-count = { $count } 个分区

## Brokers and their groups

overview-title = { $count ->
    [0] broker 未知
   *[other] { $count } 个 broker
}{ $unlisted ->
    [0] {""}
   *[other] （另有 { $unlisted } 个未列出）
}，{ $groups }
blockage-marker = 事务为何未结束
blockage-partition = 分区为何离线
blockage-coordinates = 协调事务 { $transaction }{ $count ->
    [0] {""}
   *[other] ，该事务提交 { $groups } 的 Offset
}。
blockage-commit = 提交标记
blockage-abort = 中止标记
blockage-queued = 在共享卷上等待。
blockage-recipient = 不在存活集合中，尚未取走该标记。
blockage-more-markers = 另有 { $count } 个标记在等待
blockage-groups = 此分区上的消费者组
blockage-no-commit = 没有协调器，无法提交。
blockage-clients = 生产者和消费者
blockage-no-access = 无法写入或读取该分区。
blockage-no-leader = 没有 leader。
blockage-replicas = 持有副本的 broker
blockage-down = 推定已宕机：{ $brokers }。
blockage-running = 仅在其他分区上同步：{ $brokers }。
blockage-more-partitions = 另有 { $count } 个分区没有 leader
overview-time = 截至 { $time }
overview-unknown = broker 未知
overview-presumed-dead = 推测已宕机
overview-leaders = { $count } 个 Offset 分区
overview-affected = { $count } 个受影响
overview-more = 另 { $count } 个受影响
overview-others = 其他 { $count } 个组

## Images for scripts

figure-coordinates = { $group } 由 { $broker } 协调
figure-unserved = { $group } 没有运行中的协调器
figure-as-listed = Broker 按分配中记录的状态绘制，各自实际加载的版本未知。

## One group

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

## An incident in logs

figure-log-brokers = broker 日志中的组
figure-log-consumer = 未具名的消费者
figure-log-untimed = 按行的顺序排列：日志未显示时长。
figure-log-more = 未绘制的消费者：{ $count }。
figure-log-repeats = 整份日志：{ $time }内 { $count } 次
figure-log-last = 最后分配：{ $partitions }
figure-log-assigned = 已分配
figure-log-lost = 已失去
figure-log-briefly = { $state }（短暂）
figure-log-silence = { $kind ->
    [gap] 约 { $seconds } 秒未 poll
    [poll] 未 poll
    [rejoin] 未重新加入
   *[heartbeat] 无心跳
}
figure-log-timer = { $setting }：{ $basis ->
    [default] { $seconds } 秒（默认值；日志未给出）
    [bound] 至多 { $seconds } 秒（由上次加入推断）
   *[stated] { $seconds } 秒
}
figure-log-state = { $state ->
    [member] 在组内
    [stable] 稳定
    [empty] 无成员
    [left] 已离开
    [rebalancing] 重平衡中
    [failing] 出错
    [nocoordinator] 无协调器
    [out] 不在组内
   *[unknown] 日志未显示
}

## Plans

figure-plan = 每一步之后各 broker 的组数。步骤：{ $steps }。迁移：{ $count }。

## Walkthroughs

walkthrough-problem = 第 { $number } 步的“{ $field }”字段：{ $reason }
walkthrough-no-time = 运行在 { $end } 毫秒结束，早于 { $time } 毫秒。
walkthrough-no-group = { $time } 毫秒时不存在消费者组 { $group }。
walkthrough-needs-group = 此图需要一个消费者组，但此时没有。
walkthrough-none = 场景中没有 "walkthrough"。请在页面中打开它，选择“演示”，再下载场景。
walkthrough-unfilled = 演示的第 { $number } 步：{ $placeholder } 拼写有误或此时没有值，因此保持原样。
walkthrough-failed = 此场景有一项预期未成立，因此说明文字可能有误。
walkthrough-simulated = 图中内容均为模拟结果。
walkthrough-broker-log = Broker 日志
walkthrough-consumer-log = 消费者日志
walkthrough-log = 日志
walkthrough-command = 命令
walkthrough-output = 输出
walkthrough-run = 运行 { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } { $more ->
        [1] 和 { $last }
       *[other] 及另外 { $more } 个
    }
}

## Slides

slide-group = { $broker } 协调 { $group }
slide-coordinator = 消费者组的协调器是管理其成员并保存其 Offset 的 broker。
slide-hash = 每个组由一个 broker 协调：取 assignment.json 中的固定项，没有则用组 ID 的哈希对 broker 数量取模。
slide-offsets = 协调器缓存其各组的 Offset，每次提交都用该缓存重写组的整个文件。
slide-sweep = 每个组由一个 broker 协调。组迁走后，清理会从原 broker 的内存中删除它。
slide-setup = 集群最初有 { $brokers } 个 broker 和 { $groups } 个消费者组
slide-no-group = 集群中还没有消费者组
slide-total = { $count ->
    [1] 总计
   *[other] 所有消费者组总计
}
slide-total-group = { $group } 总计
slide-ranked = 最后一个操作，在多个时刻各试一次
slide-up-to = 截至“{ $action }”
slide-again = { $title }（第 { $count } 个操作）
slide-no-action = 没有操作，因此没有代价
slide-outdated = 写下这段说明之后，运行已经改变。
slide-example-moved = 例如，{ $group } 位于 { $broker }，而不是 { $other }。
slide-example-stale = 例如，{ $group } 已由 { $broker } 协调，却仍留在 { $other } 上。该组迁回时，过时的状态会被再次使用。
slide-system = { $system }：{ $title }
sequence-refused = 被拒绝
shares-moved = 在这一步迁移
shares-sorted = broker 按组数排序
slide-dropped = { $design }：如果{ $clause }，事务自己的 Offset 会被丢弃
slide-situation = { $design }：如果{ $clause }，已保存的 Offset { $outcome }
slide-condition = 前提：{ $condition }。
