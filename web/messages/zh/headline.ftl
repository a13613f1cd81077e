## Before the first action

headline-question = 每个 Kafka 消费者组的协调器是哪个 broker？
headline-before = 第一个操作之前的集群
headline-kaas = kaas 是兼容 Kafka 的 broker，数据存放在共享卷上。
headline-hint = 终止一个 broker，观察它的组如何迁移。选择一个组，查看它为何在那里。
headline-hint-paused = 点击“播放”查看：{ $action }。
headline-hint-empty = 通过“+ 消费者组”添加组 ID，查看它们的位置。

## Composition

headline-title = { $action }：{ $effect }
headline-sentence = { $text }。
headline-pair = { $first } 和 { $second }
headline-two-actions = { $first }，{ $second }
headline-more-actions = { $first }，随后还有 { $count } 个操作
headline-broker-count = { $count } 个 broker

## Actions

headline-kill = { $name } 崩溃
headline-stop = { $name } 已关闭
headline-start = { $name } 已启动
headline-drain = { $name } 正在排空
headline-controller = { $name } 成为控制器
headline-scale = Broker 从 { $before } 个调整为 { $count } 个
headline-add-groups = 已添加 { $count } 个组
headline-no-new-groups = 客户端只使用了已有的消费者组
headline-remove-brokers = 已移除 { $brokers }
headline-rolling-restart = 滚动重启 { $count } 个 broker
headline-restart-moves = kaas 迁移 { $kaas } 次，Apache Kafka 迁移 { $kafka } 次
headline-restart-assumption = 假设每个 broker 停机 10 秒，彼此间隔 10 秒。
headline-restart-offsets = kaas 的故障切换可能丢失 Offset。
headline-remove-groups = 已删除 { $count } 个组
headline-add-consumers = 已向 { $name } 添加 { $count } 个消费者
headline-stall = { $name } 停止轮询
headline-freeze = { $name } 进程冻结
headline-resume = { $name } 已恢复
headline-restart = { $name } 已重启
headline-commit = { $name } 发送了 Offset 提交
headline-subscribe = { $name } 更改了订阅
headline-pin = 已将 { $groups } 固定到 { $name }
headline-unpin = 已取消固定 { $groups }
headline-create-topic = 已创建主题 { $name }
headline-expand-topic = 已为主题 { $name } 增加分区
headline-delete-topic = 已删除主题 { $name }
headline-write = 已写入 { $file }
headline-recompute = 已重新计算 { $file }
headline-read = 各 broker 已读取 assignment.json
headline-read-one = { $name } 已读取 assignment.json
headline-sweep = 各 broker 已清理内存
headline-manual = 重新计算、读取和清理已改为手动
headline-automatic = 重新计算、读取和清理已恢复自动

## Effects

headline-moved = { $total } 个组中有 { $count } 个迁移到 { $brokers }
headline-unavailable = { $total } 个组中有 { $count } 个没有可用的协调器
headline-moved-count = { $total } 个组中有 { $count } 个迁移
headline-not-moved = 没有组迁移
headline-not-moved-yet = 尚无组迁移
headline-skipped = 未执行
headline-stale-remain = { $count ->
     [0] 已无过期副本
    *[other] 仍有 { $count } 个过期副本
    }
headline-would-move = { $count ->
     [0] 不会有组迁移。
    *[other] 将有 { $count } 个组迁移到 { $brokers }。
    }
headline-would-fail = 将有 { $count } 个组没有协调器。

## Reasons

headline-why = 查看迁移原因
headline-show-group = 查看 { $group }
headline-rehashed = 哈希槽位数变了，尚未固定的组因此迁移。
headline-rehashed-early = 扩到 { $count } 个 broker 时，控制器对未固定的组重新哈希并将其固定；一次添加全部 broker 的结果可能不同。
headline-emptied = { $brokers } 上已没有组。
headline-stay-empty = { $brokers } 没有分到组：
headline-pending = 正在等待控制器响应。
headline-no-groups = 集群中没有消费者组。请通过“+ 消费者组”添加。
headline-no-live-broker = 没有可以接管的 broker。
headline-had-no-groups = 它原本就没有协调任何组。
headline-all-pinned = 全部 { $count } 个组现已固定在 assignment.json 中；只要所在 broker 存活，控制器就会保留固定。
headline-pinned = 有 { $count } 个组固定在 assignment.json 中，固定优先于哈希。
headline-same-hash = 哈希没有把其他组放到那里。
headline-no-offsets-partitions = Kafka broker 要通过分区重分配或 leader 选举成为 __consumer_offsets 分区的 leader，才会协调消费者组。
headline-out-of-sync = 该 broker 可能缺少已提交的 Offset，因此 Kafka 不会选它为 leader。请启动其他已停止的 broker。
headline-awaits-recompute = 控制器尚未重新计算 assignment.json。
headline-awaits-read = 各 broker 读取该文件后，将有 { $count } 个组迁移。
headline-unreadable = Broker 无法读取该文件，继续使用已加载的版本。
headline-stale-epoch = 该文件的 controllerEpoch 低于 Lease 的 epoch，broker 将其忽略。
headline-not-newer = 该文件的 assignmentVersion 不高于已加载的版本，broker 将其忽略。
headline-unchanged = 所有组的协调器保持不变。
headline-on-unknown = { $group } 固定到了 { $broker }，但该 broker 不存在。
headline-on-dead = { $group } 被分配给已宕机的 { $broker }。
headline-unplaced = 没有可供 { $group } 使用的 broker。

## Consequences

headline-still-unavailable = { $count } 个组没有可用的协调器。
headline-removed = 协调器移除了 { $count } 个成员。
headline-poll-timeout = { $name } 超过了 max.poll.interval.ms（{ $seconds } 秒）。
headline-expired = 协调器在 session.timeout.ms 到期后移除了 { $count } 个成员。
headline-joining = { $count } 个消费者正在加入。
headline-joined = { $count } 个消费者完成了重平衡。
headline-rejoining = { $count } 个消费者正在重连或重新加入。
headline-rejoined = { $count } 个消费者已重新加入。
headline-carried-on = { $count } 个消费者继续消费，没有发生重平衡。
headline-stale = { $brokers } 的内存中仍有 { $count } 个过期副本。
headline-swept = { $brokers } 清理了 { $count } 个过期副本。
headline-pins-removed = { $count } 个组的固定被移除，改按哈希放置。
headline-pins-added = 控制器还固定了 { $count } 个活跃的组。
headline-election = 故障切换等待了 { $seconds } 秒，新控制器才取得 Lease。
headline-offsets-kaas = 本次 Offset 未丢失，但 kaas 故障切换可能丢失 Offset。
headline-offsets-none = 这些组没有提交过 Offset；kaas 故障切换可能丢失已提交的 Offset。
headline-offsets-at-risk = { $groups } 已提交的 Offset 可能丢失：kaas 无法在卷上保存或加载它们。
headline-offsets-overwritten = { $groups } 已提交的 Offset 已丢失：协调器尚未通过 JoinGroup 加载 Offset 就收到了提交，Offset 文件因此被覆盖。
headline-offsets-kafka = 成员和 Offset 在 __consumer_offsets 中有副本。
headline-manual-hint = 在 broker 的 ⋯ 菜单中选择“排空”，再依次点击“重新计算”“读取”“清理”。
headline-variant-hint = 当前启用了错误的规则变体，可将其关闭后对比。

## Both systems

headline-first-difference = 首个差异：
headline-next-difference = 随后，{ $text }
headline-show-difference = 跳到该时刻
headline-no-difference = 两个系统中，组迁移、重平衡和恢复消费的时间没有差异。
headline-only-in = { $system } 中{ $event }，{ $other } 中则没有。
headline-times = { $event }的时间：kaas 为 { $kaas } 秒后，Apache Kafka 为 { $kafka } 秒后。
headline-milestone-moved = 消费者组发生迁移
headline-milestone-rebalance = 消费者发生重平衡
headline-milestone-removed = 协调器移除成员
headline-milestone-reading = 消费者恢复消费
headline-milestone-error = 请求返回 { $error } 错误
headline-group = { $group } 的每个分区由谁消费？
headline-group-hint = 可在消费者的菜单中让它崩溃或卡住，也可以添加消费者或终止协调器。
headline-unconsumed = { $action }：{ $count } 个分区未被消费
