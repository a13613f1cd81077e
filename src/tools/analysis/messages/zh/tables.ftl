## Reading Kafka's admin tables

tables-more-unread = 另有 { $count } 行无法读取。

## The verdict

tables-lag-unknown = 没有错误或警告，但 { $items } 的积压未知
tables-no-commits = { $items } 在部分有记录的分区中没有已提交的 Offset。对于自行保存 Offset 的应用，这是正常的。否则请确认它确实在提交：重启后它会从 auto.offset.reset 开始。
tables-summary-groups = Apache Kafka，{ $count ->
    [0] 输入中没有消费者组
   *[other] { $count } 个消费者组
}
tables-summary-topic = { $count } 个 Offset 分区分布在 { $brokers } 个 broker 上，{ $minimum }
tables-min-isr = min.insync.replicas={ $minimum }
tables-min-isr-unknown = min.insync.replicas 未知
tables-summary-brokers = kcat -L 列出了 { $count } 个 broker，但没有 __consumer_offsets
tables-lagging = 消费者组 "{ $group }"{ $unknown ->
    [0] 积压
   *[other] 至少积压
} { $lag } 条记录
tables-no-trend =
    .action = 一分钟后再次查看这些组。
    .note = 单张表格看不出积压是在增长还是在减少，请在页面中或用 kaas-orrery diff 比较两次结果。
tables-repeated = "{ $group }" 的积压从 { $before } 变为 { $after }。
tables-stalled = 消费者组 "{ $group }" 已停滞
tables-stalled-reason = "{ $group }" 在 { $duration }内没有任何提交。
finding-under-replicated = { $items } 的 { $count } 个分区有副本未同步，位于 { $hosts } 个 broker（{ $brokers }）。
finding-under-replicated-advice = { step-sync-replicas }
finding-partition-offline = { $count } 个分区没有 leader，无法读写：{ $items }。副本位于 { $hosts } 个 broker（{ $brokers }）。
finding-partition-offline-advice =
    .warning = 不要停止其他 broker。unclean leader 选举可能丢失记录。
    .action = 启动此命令在 Isr、Elr 或 LastKnownElr 中列出的 broker。
    .note = 这些 broker 最后处于同步状态。此命令不做任何更改。
step-start-last-in-sync =
    .warning = { $kind ->
    [offsets] 重启消费者没有帮助，而 unclean leader 选举可能丢失已提交的 Offset。
   *[records] 不要停止其他 broker。unclean leader 选举可能丢失记录。
}
    .action = 启动 broker { $brokers }，离线分区最后的同步副本在这 { $count } 个 broker 上。
    .note = 此命令只列出这些分区。
step-check-last-in-sync =
    .warning = { $kind ->
    [offsets] 重启消费者没有帮助，而 unclean leader 选举可能丢失已提交的 Offset。
   *[records] 不要停止其他 broker。unclean leader 选举可能丢失记录。
}
    .action = 在 broker { $brokers } 的日志中查找故障的日志目录。
    .note = 离线分区最后的同步副本在这 { $count } 个 broker 上，而它们仍在运行。如果此后已停止，请启动。
finding-below-min-isr = { $count } 个分区低于 min.insync.replicas，acks=all 的生产者会收到 NOT_ENOUGH_REPLICAS：{ $items }。{ $hosts } 个 broker（{ $brokers }）上的副本未同步。
finding-below-min-isr-advice = { step-sync-brokers }
finding-too-few-replicas = { $items } 的副本因子低于 min.insync.replicas。除非 broker 以副本因子为该设置的上限（Kafka 3.7 起如此），否则 acks=all 的写入会失败。
finding-too-few-replicas-advice =
    .action = 重新分配这些分区，使其副本数多于 min.insync.replicas。
    .note = 此命令只列出这些分区。
finding-reassignment-running = { $items } 正在重分配。{ $count ->
    [0] {""}
   *[other] 记录正被复制到 broker { $brokers }。
}
finding-reassignment-running-advice =
    .action = 等到不再列出任何重分配，再停止 broker。
    .note = 新副本在同步之前无法接管。
finding-dangerous-setting = 主题 { $items } 的 { $field } 为 { $number }。{ $rest }
tables-shorter-retention = broker { $items } 的 { $field } 为 { $number }，而大多数 broker 保留消息的时间更长。
tables-broker-default = 该值是 broker { $items } 的默认值。
finding-dangerous-setting-advice =
    .condition = 如果该值是有意设置的，请跳过。
    .action = 在设置它的地方更正该值：主题本身、有此设置的 broker 的配置，或集群的动态默认值。
    .note = broker 配置文件中的值在其重启后才生效。已删除的消息不会恢复。
finding-controller-behind = { $count } 个控制器已停止或落后：{ $items }。仲裁的 { $total } 个控制器还剩 { $working } 个，至少需要 { $needed } 个。
finding-controller-behind-advice =
    .warning = 不要停止其他控制器。
    .action = 启动每个已停止的控制器。
    .note = 等到 kafka-metadata-quorum 显示每个 Follower 的 Lag 都接近 0。
finding-quorum-lost = 没有过半数的控制器响应。在恢复之前，Kafka 无法更换分区的 leader，也无法创建主题。
finding-quorum-lost-advice =
    .warning = 不要停止任何 broker。
    .action = 启动已停止的控制器。
    .note = 等到 kafka-metadata-quorum 显示多数控制器的 Lag 接近 0。
unseen-controllers = 未检查：控制器。{ $why ->
    [no-tool] 找不到脚本 kafka-metadata-quorum。
    [unsupported] 该集群不提供控制器的状态，使用 ZooKeeper 或托管服务时就是如此。
    [denied] 账号需要对集群有 Describe 的 ACL。
    [failed] kafka-metadata-quorum describe --replication 执行失败。
    [timed-out] kafka-metadata-quorum describe --replication 已超时，没有仲裁时就会如此。
   *[absent] 输入中没有 kafka-metadata-quorum describe --replication 的输出。
}
unseen-groups-denied = 可能有消费者组被隐藏。账号对集群没有 Describe 的 ACL，因此 Kafka 只列出它有权查看的组。
unseen-groups-none = 可能有消费者组被隐藏。集群曾有消费者组，现在却一个也没有列出；Kafka 会省略账号的 ACL 不允许查看的组。
unseen-groups-login = 除非账号对集群有 Describe 的 ACL，否则可能有消费者组被隐藏。快照无法说明它是否有此权限。
tables-needs-streams = 未检查以下 Streams 组的 Offset 或状态：{ $items }。kaas-orrery copy 会包含它们，但 Kafka 只在应用运行时显示 Offset。
tables-lag-total = 积压：{ $unknown ->
    [0] {""}
   *[other] {"至少 "}
}{ $lag } 条记录
tables-lag-most = { $total }；最多的是消费者组 "{ $group }" 的分区 { $partition }{ $owner }，有 { $lag } 条
tables-lag-owner = （成员 { $member }）
tables-needs-owners = 表格在分区所有者之前就已结束，以下消费者组的所有者未检查：{ $items }。请将输出重定向到文件。
tables-skipped = 已跳过表格之外的文本（共 { $count } 行）
tables-needs-topic = 未检查 __consumer_offsets 的 leader 和同步副本。请添加 kafka-topics --describe --topic __consumer_offsets 的输出。
tables-needs-list = 集群中可能还有输入未列出的消费者组。请补充 kafka-consumer-groups --list --state 的输出。
tables-needs-state = { $count } 个消费者组的状态或成员数未知。请补充 kafka-consumer-groups --describe --all-groups --state 的输出。
tables-replaced-topic = { $topic } 被描述了不止一次且结果不同，只使用了最后一次描述。请只提供当前的那一份。
tables-needs-members = 以下消费者组有成员，但表格中没有其分区：{ $items }。请补充 kafka-consumer-groups --describe --all-groups --members 的输出。
tables-needs-offsets = 未检查 { $count } 个消费者组的分区。请补充 kafka-consumer-groups --describe --all-groups 的输出。

## Findings

step-sync-brokers =
    .action = 启动或修复不同步的 broker。
    .note = 此命令只列出这些分区。
step-sync-replicas =
    .warning = 不要再停止其他 broker。
    .action = 启动所有已停止的 broker。
    .note = 如果运行中的 broker 一直不同步，请在其日志中查找拉取错误。此命令只用于检查：请等到它不再输出任何分区。
step-remove-throttle =
    .condition = 如果有分区重分配需要该限流，请保留。
    .action = 移除主题 { $topic } 的复制限流。
    .note = 它可能使副本无法同步。移除后副本会全速追赶，可能拖慢客户端。
step-add-offsets-replicas =
    .action = 用 kafka-reassign-partitions 把这些分区的副本数增加到多于 min.insync.replicas。
    .note = kafka-topics --describe 可列出它们现有的副本。此命令只列出这些分区。
step-or-lower-min-isr =
    .either = 可以增加同步副本
    .or = 或者接受更少的副本
    .warning = 调低下限后，提交会立即恢复，但再发生一次故障就可能丢失这些提交。
    .action = 调低 __consumer_offsets 的 min.insync.replicas。
step-compare-lag =
    .action = 一分钟后再次查看 "{ $group }"。
    .note = 在页面中或用 kaas-orrery diff 比较两张表。
step-offset-stands =
    .warning = 重置 Offset 会跳过未读的记录。
    .action = 如果已提交的 Offset 不变，请查看该成员的日志。
    .note = 查找它无法处理的记录。
step-offset-advances =
    .action = 如果在前进，请检查分区是否过热或成员是否较慢。
    .note = 只有该成员拥有多个分区时，增加消费者才有用。
step-confirm-beyond-end =
    .action = 再次查看 "{ $group }"，仅当 Offset 仍超出末尾时才继续。
    .note = 那说明主题被截断或重建，或者提交了错误的 Offset。现在启动的消费者会遵循 auto.offset.reset；在日志越过该 Offset 之后才启动的消费者会跳过它之前的所有记录。
step-reset-beyond-end =
    .action = 把这些分区重置到最早的 Offset。
    .note = 这可能重复消费记录。命令会等到消费者组变为 Empty。
step-stop-for-reset = 停止 "{ $group }" 的消费者。
step-stop-unnamed = 停止该组的消费者。
step-reset-waits = 命令会等到消费者组变为 Empty。
step-start-after-reset = 如果重置成功，启动消费者。
step-check-assignor =
    .action = 检查该组的分配器。
    .note = 订阅多个主题时，range 可能让成员空闲，而 roundrobin 不会。
step-fewer-consumers = 如果空闲成员不是备用实例，请减少消费者：一个分区在一个组内只有一个消费者。
step-or-add-partitions =
    .either = 可以移除空闲成员
    .or = 或者给它们分区
    .warning = 新增的分区无法删除。它会把键映射到其他分区，且在 auto.offset.reset=latest 时可能跳过记录。
    .action = 给主题增加分区。
finding-offsets-partition-offline = { $total } 个 Offset 分区中有 { $count } 个离线（{ $items }），其消费者组会收到 COORDINATOR_NOT_AVAILABLE。副本位于 { $hosts } 个 broker（{ $brokers }）。
finding-offsets-partition-offline-advice =
    .warning = 重启消费者没有帮助，而 unclean leader 选举可能丢失已提交的 Offset。
    .action = 启动此命令在 Isr、Elr 或 LastKnownElr 中列出的 broker。
    .note = 这些 broker 最后处于同步状态。此命令不做任何更改。
finding-offsets-below-min-isr = { $total } 个 Offset 分区中有 { $count } 个的同步副本数低于 min.insync.replicas={ $minimum }（{ $items }），其消费者组无法提交或完成重平衡。{ $hosts } 个 broker（{ $brokers }）上的副本未同步。
finding-offsets-below-min-isr-too-few-replicas = { $total } 个 Offset 分区中有 { $count } 个的同步副本永远不够：副本因子为 { $replicas }，而 min.insync.replicas={ $minimum }。在 Kafka 3.7 之前，其消费者组无法提交或完成重平衡。更新的 broker 会把该下限降到副本因子。
finding-offsets-below-min-isr-too-few-replicas-advice = { step-add-offsets-replicas }{ step-or-lower-min-isr }
finding-offsets-below-min-isr-advice = { step-sync-brokers }{ step-or-lower-min-isr }
finding-offsets-under-replicated = { $total } 个 Offset 分区中有 { $count } 个副本不足（{ $items }），提交仍能成功。{ $hosts } 个 broker（{ $brokers }）上的副本未同步。
finding-offsets-under-replicated-advice =
    .warning = 在 __consumer_offsets 的所有副本同步之前，不要停止其他 broker。
    .action = 启动所有已停止的 broker。
    .note = 此命令只列出这些分区。
finding-offsets-no-redundancy = { $total } 个 Offset 分区中有 { $count } 个在任一副本停止时即无法写入：副本因子为 { $replicas }，min.insync.replicas={ $minimum }。
finding-offsets-no-redundancy-advice =
    .action = 用 kafka-reassign-partitions 使 __consumer_offsets 的副本数大于 min.insync.replicas（通常为 3 和 2）。
    .note = 主题创建后，offsets.topic.replication.factor 不再起作用。此命令只列出这些分区。
finding-coordinators-skewed = 协调器分布不均：{ $total } 个在线 Offset 分区中，broker { $broker } 是 { $count } 个的 leader，broker { $other } 只有 { $fewest } 个。
tables-skewed-groups = 协调器分布不均：{ $total } 个消费者组中，broker { $broker } 协调 { $count } 个，broker { $other } 只协调 { $fewest } 个。
finding-coordinators-skewed-hot-partition = Offset 分区 { $partition } 是热点：{ $total } 个消费者组中有 { $hot } 个哈希到该分区，因此其 leader broker { $broker } 协调 { $count } 个组，而 broker { $other } 只协调 { $fewest } 个。
finding-coordinators-skewed-hot-partition-advice =
    .warning = 不要为 __consumer_offsets 增加分区：那样各组会映射到没有其 Offset 的分区。
    .action = 如果 broker { $broker } 负载过高，请把它的其他分区的首选 leader 改为其他 broker。
    .note = 为分区 { $partition } 更换 leader 只会让这些组一起迁移。也可以降低最繁忙的组的提交频率，但崩溃后会重复消费更多记录。只有更换 group.id 才能分散这些组。新的 id 没有 Offset，因此请先停止消费者，并在新 id 下提交它们的 Offset。
tables-one-coordinator = 全部 { $total } 个消费者组都由 broker { $broker } 协调。除非它是唯一的 broker，否则协调器分布不均。
finding-coordinators-skewed-advice =
    .action = 如果 leader 不是第一个副本，请运行 kafka-leader-election --election-type preferred --all-topic-partitions（它会对所有主题进行选举）。
    .note = 否则用 kafka-reassign-partitions 调整副本顺序。
finding-coordinator-mismatch = 组状态表显示 "{ $group }" 的协调器是 broker { $broker }，但其 Offset 分区 { $partition } 的 leader 是 broker { $leader }。
finding-coordinator-mismatch-advice =
    .action = 重新运行这两条命令。
    .note = 协调器在两条命令之间发生了迁移，或者两张表来自不同的集群。
finding-group-rebalancing = 消费者组 "{ $group }" 在查询时正在重平衡。
finding-group-rebalancing-advice =
    .action = 一分钟后再次查看该组。
    .note = 如果仍在重平衡，请诊断其协调器和消费者的日志。
finding-partitions-unassigned = 消费者组 "{ $group }" 有成员，但所消费的主题中有 { $count } 个分区未分配：{ $items }。
finding-partitions-unassigned-advice =
    .action = 一分钟后再次查看该组。
    .note = 协作式重平衡期间分区会短暂处于未分配状态。如果持续存在，请检查所有成员的订阅和分配器是否一致，然后重启一个成员以触发重平衡；静态成员须停止超过会话超时。
finding-idle-members = "{ $group }" 的 { $total } 个成员中有 { $count } 个空闲；该组消费 { $partitions } 个分区{ $named ->
    [0] 。
   *[other] 。空闲成员：{ $items }。
}
finding-idle-members-advice = { step-check-assignor }{ step-fewer-consumers }{ step-or-add-partitions }
finding-empty-group-lag = 消费者组 "{ $group }" 没有成员，{ $unknown ->
    [0] 积压
   *[other] 至少积压
} { $lag } 条记录。
finding-empty-group-lag-small = { finding-empty-group-lag }
finding-empty-group-lag-advice =
    .action = 如果消费者应当运行，请启动它们。
    .note = 否则未读记录会因主题的保留期被删除，Offset 会因 offsets.retention.minutes（默认 7 天）被删除。对批处理任务和手动分配分区的消费者，没有成员是正常的。
tables-under-replicated = { $total } 个 Offset 分区中有 { $count } 个副本不足（{ $items }）。同步副本少于 min.insync.replicas 的分区无法提交。{ $hosts } 个 broker（{ $brokers }）上的副本未同步。
tables-one-replica = { $total } 个 Offset 分区中有 { $count } 个只有一个副本，其 broker 停止期间无法写入。
finding-lag-skewed = 消费者组 "{ $group }" 的分区 { $partition }{ $owner } 积压 { $lag } 条记录，而该主题的中位数为 { $median }。{ $total } 个分区中有 { $count } 个远高于中位数。
tables-skewed-member = 消费者组 "{ $group }" 的成员 { $member } 积压 { $lag } 条记录，而各成员的中位数为 { $median }。{ $total } 个成员中有 { $count } 个远高于中位数。
finding-lag-skewed-advice = { step-compare-lag }{ step-offset-stands }{ step-offset-advances }
finding-offset-beyond-end = 消费者组 "{ $group }" 在分区 { $partition } 提交的 Offset 为 { $committed }，而该分区的日志末端为 { $end }。{ $count ->
    [0] {""}
   *[other] 另有 { $count } 个这样的分区。
}
finding-offset-before-start = 消费者组“{ $group }”尚未提交 { $items } 中的 { $count } 条记录，而这些记录已不在日志中。
finding-offset-before-start-advice = 检查该消费者组是否需要这些已删除的记录。如果需要，请让生产者重新发送，并延长该主题的保留时间。
tables-lagging-groups = 积压较大或未知的消费者组：{ $items }。
finding-offset-beyond-end-advice = { step-confirm-beyond-end }{ step-stop-for-reset }{ step-reset-beyond-end }{ step-start-after-reset }

## diff

tables-diff-headline = { $total ->
    [1] 消费者组 "{ $group }"{" "}
   *[other] { $total } 个消费者组中有 { $count } 个
}{ $trend ->
    [stalled] 已停滞
    [slow] 太慢，无法追上
    [reset] 的 Offset 比之前更早
    [catching-up] 正在追赶
    [unknown] 进度未知
   *[caught-up] 已追上
}
tables-diff-reversed = 第二份表格早于第一份，或其主题被重新创建过。请交换两份快照
tables-diff-no-offsets = 没有可比较的积压：每个消费者组都被忽略，或在其中一份表格中没有 Offset
tables-diff-no-interval = 表格中没有时间，因此未估算剩余时间，两次提交之间到达的记录也可能被当作消费缓慢。请在每条命令前运行 date，或指定 --interval（库：intervalMs）。
tables-diff-same = 没有任何 Offset 发生变化。请确认两份输入不是同一份输出。
tables-diff-commits = 表格显示的是提交而不是处理：提交间隔长于两份表格间隔的消费者看起来也像停滞。
tables-moved-leader = 其 Offset 分区更换了 leader。
tables-moved-offline = 其 Offset 分区已离线。
tables-trend-unknown = 没有分区在两份表格中都有已提交的 Offset。
tables-trend-partial = 已比较的分区几乎没有积压，但其他分区无法比较。
tables-trend-quiet = 该组没有提交，但 { $after } 条积压可能是上次提交之后才到达的。
tables-trend-no-interval = 积压从 { $before } 变为 { $after }，可能只是两次提交之间到达的记录。请指定 --interval（库：intervalMs）。
tables-trend-caught-up = 积压从 { $before } 变为 { $after }。
tables-trend-stalled = 期间新增 { $produced } 条记录，该组没有任何提交。积压从 { $before } 变为 { $after }。
tables-trend-stopped = 该组没有成员；期间新增 { $produced } 条记录，没有任何提交。积压从 { $before } 变为 { $after }。
tables-trend-members-gone = 该组已没有成员，{ $after } 条积压无人消费。
tables-trend-abandoned = { $items } 中仍有记录等待消费，但已没有成员消费它们。
tables-trend-beyond-end = { $items } 的已提交 Offset 超出了日志末端，因此积压未知。
tables-trend-stuck = { $total } 个分区中有 { $count } 个有积压且没有新的提交：{ $items }。其他分区前进了 { $consumed } 条记录。
tables-trend-slow = 期间新增 { $produced } 条记录，该组消费了 { $consumed } 条。积压从 { $before } 变为 { $after }。
tables-trend-growing = 积压从 { $before } 变为 { $after }，但以下分区没有减少：{ $items }。
tables-trend-reset = 以下分区已提交的 Offset 后退了：{ $items }。该组的 Offset 被重置，会再次读取这些记录。
tables-trend-catching-up = 期间新增 { $produced } 条记录，该组消费了 { $consumed } 条。积压从 { $before } 变为 { $after }。
tables-trend-time-left = 期间新增 { $produced } 条记录，该组消费了 { $consumed } 条。按此速率，{ $after } 条积压约在 { $left }后消除。
tables-trend-waiting = { $trend }有 { $count } 个分区有积压且没有新的提交。其成员在提交其他分区，因此它们可能只是在排队。请稍后再比较一次。
tables-trend-not-compared = { $trend }有 { $count } 个分区因某份表格中没有已提交的 Offset 而未计入。
tables-trend-former-topics = { $trend }有 { $count } 个分区因其主题没有成员消费而未作判断。

## Conditions of analyze

gate-invalid = { $value } 不是有效条件；应为 error、warning、info、none 或 "lag>N"
gate-lag-in-volume = kaas 卷中没有日志末端 Offset，因此看不出积压。"lag>N" 需要 kafka-consumer-groups --describe 的输出。
gate-not-checked = --fail-on { $severity } 无法通过，因为部分检查未能运行。
gate-not-healthy = --require-healthy 无法通过，因为输入不能证明集群健康。
gate-damaged = 部分输入被截断或无法读取。
gate-lag = --fail-on "lag>{ $limit }"：{ $count } 个消费者组（{ $items }）积压最多达 { $lag } 条记录。
gate-lag-unknown = --fail-on "lag>{ $limit }" 无法通过，因为以下消费者组的积压不完全已知：{ $items }。表格缺少部分行，或有记录的分区没有有效的已提交 Offset。
gate-no-lag = --fail-on "lag>{ $limit }" 无法通过，因为有命令失败或没有任何消费者组的描述。请补充 kafka-consumer-groups --describe 的输出。
gate-cause-lag = 积压超过 { $limit } 条记录的上限
gate-cause-lag-passed = 表格中没有消费者组的积压超过 { $limit } 条
gate-cause-findings-passed = { $severity ->
    [none] 任何严重程度的问题都不会使此检查失败
    [error] 没有错误
   *[other] 没有错误或警告
}
gate-cause-notes = --fail-on info 遇到任何提示都会失败，而健康的集群也有提示
gate-trend-invalid = { $value } 不是有效的条件；应为 worse、lost、reset、stalled、slow、no-restart 或 none
gate-trend-unknown = --fail-on 无法通过，因为 { $items } 的进度不完全可知：缺少或新增了行、Offset 发生回退，或有记录的分区没有有效的已提交 Offset。
gate-trend-lone = --fail-on 无法通过，因为只有一份表格描述了 { $items }。
gate-trend-described = 只判断表格中描述了 Offset 的消费者组。
gate-offsets-gone = --fail-on reset 无法通过，因为 { $items } 的部分 Offset 已不存在。
gate-offsets-replaced = 丢失或回退之后又被更高的提交覆盖的 Offset 无法发现。
coverage-offsets = 已提交的 Offset：{ $count } 个。
coverage-controllers = 控制器：{ $count } 个。

## Offsets in two copies

offsets-diff-lost = { $groups ->
    [1] 消费者组 "{ $group }"{" "}
   *[other] { $groups } 个消费者组
}丢失了 { $count } 个已提交的 Offset
offsets-diff-reset = { $groups ->
    [1] 消费者组 "{ $group }"{" "}
   *[other] { $groups } 个消费者组
}有 { $count } 个已提交的 Offset 发生回退
offsets-diff-kept = { $count ->
    [0] 没有可比较的已提交 Offset
   *[other] { $count } 个已提交的 Offset 均未丢失或回退
}
offsets-diff-reversed = 第二个卷早于第一个，因此未比较 Offset
offsets-diff-not-compared = 无法比较 { $items } 的 Offset，因为某份快照缺少它们或无法读取。

diff-answer-moved = { $moved ->
    [0] 没有消费者组更换协调器
   *[other] { $groups } 个消费者组中有 { $moved } 个更换了协调器
}
diff-answer-partial = 比较不完整：{ $groups ->
    [0] 没有已知的消费者组
   *[other] { $groups } 个已知的消费者组中有 { $moved } 个更换了协调器
}
diff-offsets-only = 有快照只包含 Offset 文件，因此未比较 broker 和协调器。
diff-reason-lost = 没有 Offset 时，{ $items } 可能从 auto.offset.reset 开始，跳过或重复消费记录。
diff-reason-reset = { $items } 会再次读取这些记录，除非主题被重新创建过。
diff-reason-moved = 在两份快照之间，"{ $group }" 从 { $from } 迁移到了 { $to }{ $count ->
    [0] {""}
   *[other] ，其中另有 { $count } 个组也发生了迁移
}。在 kaas 中，迁移可能回退或抹掉 Offset。
diff-of-group = "{ $group }"：{ $rest }
diff-gap = { $which ->
    [before] 之前
    [after] 之后
   *[both] 之前和之后
}：{ $rest }
diff-do-swap = 交换两份快照，把较旧的放在前面。
diff-do-write = 把较早的 Offset 写入文件，并生成提交它们的脚本。
diff-do-stop = 停止 { $whose } 的消费者。
diff-do-stop-unnamed = 停止该组的消费者。
diff-heading-restore = 恢复{ $count ->
    [1] {" "}"{ $group }"{" "}
   *[other] {" "}{ $count } 个消费者组
}的 Offset
diff-heading-reset = 让{ $count ->
    [1] {" "}"{ $group }"{" "}
   *[other] {" "}{ $count } 个消费者组
}读取丢失之后写入的记录
diff-unless-intended = 如果这是有意的变更，例如重置、删除或过期，请跳过这些步骤。
diff-unless-read = 如果消费者已经读取了丢失之后写入的所有记录，请跳过这些步骤。使用 auto.offset.reset=latest 时，它们可能跳过了一部分。
diff-do-truncated =
    .action = 只把被截断的分区重置到开头：{ $items }。
    .note = 其中仍保留的所有记录都会被重新读取。
harm-offsets-idle = { $items } 在此步骤之前就没有成员，因此其 Offset 可能已过期。
diff-do-recreated =
    .action = 把每个重建的主题重置到开头，因为旧的 Offset 已不适用：{ $items }。
    .note = 从中读取过的所有记录都会被重复处理。
diff-do-maybe-recreated =
    .action = 把这些主题重置到开头：{ $items }。
    .note = 它们有多个分区发生了回退，因此可能被重建过。从中读取过的所有记录都会被重复处理。
diff-or-recreated =
    .either = 如果只是日志变短了
    .or = 或者，如果主题被删除后重新创建
    .action = 把这些主题的所有分区重置到开头：{ $items }。
    .note = 输入中没有主题 ID，无法判断是否如此。
diff-heading-restore-unnamed = 恢复 Offset
diff-steps-redacted = 需要真实名称的步骤已被省略。修复集群之前，请在不脱敏的情况下重新比较这些快照。
diff-do-start =
    .action = Offset 恢复成功后再启动消费者。
    .note = 它们会从这些 Offset 起重复处理所有记录。继续发布之前，请用新的快照重新制定计划。
diff-left-unknown = 该快照中没有 Offset 的分区可能仍有记录未被读取：{ $items }。
diff-left-deleted = 已删除主题的 Offset 无法恢复：{ $items }。
diff-left-unnamed = 以下 Offset 没有恢复文件，因为其文件可能属于两个组中的任何一个：{ $items }。较新版本的 kaas 会在文件名中对 / 和 % 编码。请提供 kaas 的版本，或与固定了该组的快照比较。
diff-restore-unsound = 有快照已损坏，或两份快照的顺序颠倒，因此丢失的 Offset 可能比显示的更多。
diff-restore-impossible = 这些快照无法恢复任何已丢失的内容。
diff-restore-prepared = { $count ->
    [0] 没有可放入目录 { $path } 的恢复文件
   *[other] 已为目录 { $path } 准备好 { $count } 个组的恢复文件；尚未执行恢复
}
diff-do-restore =
    .action = 把{ $count ->
    [1] 该组
   *[other] 这 { $count } 个组
}的全部 Offset 恢复为较早的值，包括看似完好的。
    .note = 之后的提交可能掩盖丢失。脚本会等到该组变为 Empty。
diff-do-edit = 如果主题被重建过，请先把 CSV 文件中该主题的 Offset 改为 0。
diff-do-check =
    .action = 在新快照中检查 Offset 文件。
    .note = kaas 可能确认提交却不存储它。
diff-gate-passed = --fail-on { $conditions } 未发现问题
diff-gate-unknown = 输入缺少 --fail-on { $conditions } 所需的信息
diff-gate-failed = { $items } 的{ $trend ->
    [lost] 部分已提交 Offset 已丢失
    [reset] 部分已提交 Offset 已回退
    [slow] 积压没有减少
   *[stalled] 积压未被消费
}

## explain

tables-explain-served = Kafka broker { $broker } 协调 "{ $group }"（__consumer_offsets 的分区 { $partition }）
tables-explain-absent = 表格中没有消费者组 "{ $group }"；它将由 Kafka broker { $broker } 协调（__consumer_offsets 的分区 { $partition }）
tables-explain-unwritable = Kafka broker { $broker } 协调 "{ $group }"，但无法写入 __consumer_offsets 的分区 { $partition }
tables-explain-offline = "{ $group }" 没有协调器：__consumer_offsets 的分区 { $partition } 离线
tables-explain-unknown = 在 Apache Kafka 中，"{ $group }" 由 __consumer_offsets 分区 { $partition } 的 leader 协调
tables-step-hash = 组 ID 的 Java String.hashCode 为 { $hash }，经 Kafka 的 Utils.abs 得到 { $absolute }。
tables-step-partition = { $absolute } 对 Offset 分区数 { $count } 取模，得到分区 { $partition }。
tables-step-leader = 该分区的 leader 是 broker { $broker }（副本 { $replicas }；同步副本 { $isr }）。
tables-step-reported = 表格显示协调器是 broker { $broker }。
tables-step-rpk = rpk 显示该组位于 __consumer_offsets 的分区 { $partition }。按 Kafka 的哈希和 { $count } 个分区会得到另一个分区，因此该集群是 Redpanda，或分区数不同。
tables-step-offline = 该分区（副本 { $replicas }）没有 leader，因此 FindCoordinator 返回 COORDINATOR_NOT_AVAILABLE。
tables-step-unknown = 该分区的 leader 就是协调器，无法根据 broker 列表算出。
tables-assumed-partitions = 分区按默认值 offsets.topic.num.partitions={ $count } 计算。
tables-ignored-partitions = 已忽略指定的分区数，因为表格显示有 { $count } 个分区。
tables-unknown-group = 表格中没有消费者组 "{ $group }"。{ $hint }
tables-failover = 如果 broker { $broker } 停止，broker { $next } 会接管该组，成员和 Offset 均保留。
tables-failover-unwritable = 如果 broker { $broker } 停止，broker { $next } 会接管，但同步副本不足，无法接受提交。
tables-failover-none = 如果 broker { $broker } 停止，该组将没有协调器：没有其他同步副本。
tables-preferred = 只要 broker { $broker } 处于同步状态，首选 leader 选举就会把该组迁移过去。

## assign

tables-assign-topics = 表格不显示订阅。假定每个成员都订阅：{ $items }。
tables-assign-members = --describe 不显示空闲成员和实例 ID。补充 --describe --members 的输出即可包含它们。
tables-assign-custom = 该组使用的分配器 "{ $assignor }" 未建模。
tables-assign-nothing = 表格中没有成员及其分区。请提供稳定消费者组的 kafka-consumer-groups --describe 或 --describe --members --verbose 输出。
tables-assign-several = 多个消费者组有成员：{ $items }。请用 --group（在库中用 groupFromTables()）选择一个。

## plan

tables-brokers = Broker { $items }
tables-move-offline = Offset 分区 { $partition } 已没有同步副本。
tables-move-preferred = Offset 分区 { $partition } 回到首选 leader。
tables-move-elected = 第一个可用的同步副本或有资格当选的副本成为 Offset 分区 { $partition } 的 leader。
tables-plan-needs-topic = 制定计划需要 Offset 分区的副本信息。请补充 kafka-topics --describe --topic __consumer_offsets 的输出。
tables-plan-broker = Broker "{ $broker }" 没有任何已描述主题的副本。现有 broker ID：{ $items }。
tables-plan-rule = 规则变体仅适用于 kaas。
tables-plan-unwritable = { $total } 个 Offset 分区中，同一时间最多有 { $count } 个将离线或低于 min.insync.replicas
tables-plan-leaders = { $total } 个 Offset 分区中有 { $count } 个更换 leader
tables-plan-outage-time = 某一步会使分区离线或低于 min.insync.replicas，持续时间未知，未计入影响估算。
tables-plan-active = 集群为 Apache Kafka。除表格显示为空的组外，消费者组均视为活跃（{ $count } 个）。
tables-plan-consumers = 消费者的行为与 heartbeat.interval.ms={ $heartbeat } 的 classic Java 消费者相同。成员数未知的组按 { $count } 个计算。
tables-plan-shutdown = SIGTERM 触发受控关闭，broker 停止前先迁移 leader。
tables-plan-kill = 被强制终止的 broker 在会话超时（broker.session.timeout.ms=9000）之前仍是 leader。
tables-plan-kill-pauses = 强制终止还会使该 broker 担任 leader 的分区暂停传递记录，所有组都受影响，直到约 9 秒后其会话结束。
tables-plan-demote = 排空的 broker 交出 leader 身份，并保持同步。
tables-plan-start = 重启的 broker 在下一步之前完成同步并收回其首选分区。Kafka 默认每 300 秒检查一次。
tables-plan-add = 在 Offset 分区重新分配给新 broker 之前，它不协调任何组。
tables-plan-remove = 被移除 broker 的副本不会重新分配。
tables-plan-scope = 迁移和时间假定控制器仲裁保持可用，且未开启 unclean leader 选举。不包括没有副本的 broker 和加载 Offset 的时间。
tables-plan-reason-unwritable = { $count } 个 Offset 分区上的消费者组无法提交或完成重平衡。
tables-plan-do-replicas = 重新分配会失败的分区，使其副本数多于 min.insync.replicas。
tables-plan-do-unless = 如果客户端不能容忍中断，请重新分配这些主题，使副本数多于 min.insync.replicas。
tables-plan-do-move = 趁其余 broker 仍在运行，把所有副本重新分配到保留的 broker。
tables-plan-copying = 这会不限速地复制其记录。完成后，用新的快照重新制定计划。
tables-plan-topics = { $topics }将有分区离线或拒绝写入
tables-plan-loss = { tables-topics }将失去某个分区的最后一个副本及其记录：{ $items }
tables-plan-veto = { tables-topics }将有分区离线或拒绝写入：{ $items }
tables-plan-condition = { tables-topics }副本过少，按任何顺序重启都会中断：{ $items }
tables-plan-stranded = 仍有 { $count } 个副本位于将被移除的 broker 上
tables-plan-reason-stranded = Kafka 不会替换已移除 broker 上的副本。其分区会一直副本不足，下一次重启可能导致无法写入。
tables-plan-readers = 受影响的有生产者和以下消费者组：{ $items }。
tables-plan-no-readers = 生产者会受影响。输入中没有读取它们的消费者组。
tables-plan-partitions = 在“{ $action }”之后，{ $count ->
    [1] { $items }{" "}
   *[other] { $count } 个分区（{ $items }）
}{ $state ->
    [lost] 不再有任何副本
    [offline] 没有 leader
   *[below-min-isr] 的同步副本少于 min.insync.replicas
}。
tables-plan-other-topics = 未检查：输入未描述的主题及其 broker。这些主题可能副本不足。kaas-orrery copy 会保存所有主题。
tables-plan-do-fewer =
    .action = 每次少停止一些 broker。
    .note = 先重新启动每个 broker 并等它追上，再停止下一个。
tables-nodes = 节点 { $items }
plan-do-restart-nodes = { $count ->
    [1] 重启节点 { $brokers }。
   *[other] 每次重启 { $batch } 个节点：{ $brokers }。
}
tables-plan-quorum-lost = 控制器将失去仲裁
tables-plan-quorum-condition = 控制器太少，重启期间无法保持仲裁
tables-plan-quorum-condition-reason = 至少要有三个控制器，才能在其中一个重启时保持多数。
tables-plan-quorum = “{ $action }”之后，仲裁的 { $total } 个控制器还剩 { $working } 个，而至少需要 { $needed } 个。此时 Kafka 无法更换分区的 leader。
tables-plan-quorum-kept = 控制器保持仲裁。
tables-plan-do-majority =
    .action = 保持过半数的控制器运行。
    .note = 等每个控制器追上之后，再停止下一个。
tables-plan-dedicated = 本计划不重启专用控制器（{ $items }）。要重启它们，请把它们的 ID 传给 kaas-orrery plan --restart。
tables-plan-do-lower =
    .either = 可以增加副本
    .or = 或者接受更少的同步副本
    .warning = 这样一来，再发生一次故障就可能丢失已确认的写入。
    .action = 把这些主题的 min.insync.replicas 设为低于副本因子。
tables-plan-cause = { $cause ->
    [removal] 被移除的 broker 上仍有副本。
    [out-of-sync] 第一步之前就有副本不同步。
    [several-down] 同一分区的多个副本同时停止。
    [only-replica] 有些分区只有一个副本。
   *[too-few-replicas] 有些分区需要全部副本才能达到 min.insync.replicas。
}
tables-plan-do-guard = 每一行都会等待所有主题的副本同步；若 Offset 丢失或有组停滞则失败。
tables-plan-do-elect = 每次重启之后，首选 leader 选举会把分区交还给该 broker。
tables-plan-do-leader-last = 当前的活动控制器排在最后，这样控制器只需选举一次 leader。

## Exemptions

ignore-invalid = { $line ->
    [0] {""}
   *[other] 第 { $line } 行：
}{ $value } 不是 group=billing 或 topic=test-*,code=offset-lost 这样的条目。{ $known } 各最多使用一次，名称中的逗号前要加反斜杠
ignore-redacted = --ignore 不能与 --redact 同时使用，因为其条目会暴露真实名称。
ignore-listed = 已忽略：{ $items }。
ignore-unused = 以下条目没有匹配到任何内容：{ $items }。
ignore-accept-heading = 接受已知的问题
ignore-accept-heading-or = 或者不修复，而是接受已知问题
ignore-accept = 如果你清楚某个问题的原因，请把它加入忽略列表{ $more ->
    [0] 。
   *[other] ，再对其余 { $more } 项重复此操作。
}
ignore-accept-move =
    .warning = 使用 code=offsets-at-risk 后，组可能在无人察觉时丢失 Offset，从而跳过或重复处理记录。
    .action = { ignore-accept }

## What a step has made worse

worse-passed = { $ignored ->
    [0] {""}
   *[other] 除已忽略的内容外，
}{ $count ->
    [0] { $which ->
        [routine] 只有日常变化
       *[nothing] 没有任何情况变差
    }
   *[other] 有 { $count } 项变化需要查看
}{ $synced ->
    [0] {""}
   *[other] ，且所有副本均已同步
}
worse-follower = Broker { $broker } 正在等待首选 leader 选举。
volumes-unrelated = 请确认这两份快照不是来自两个集群，因为它们没有任何共同的消费者组或主题。
worse-unknown = 两份快照无法说明是否有情况变差
worse-maybe-skipped = 可能有记录被跳过
worse-maybe-lost = Offset 可能已丢失
worse-known = 集群原本就有这些问题：{ $items }。
worse-offsets = 组 "{ $group }" 在 { $topic } 中有 { $count } 个已提交的 Offset { $code ->
    [offset-lost] 丢失
   *[offset-reset] 回退
}
worse-broker = { $state ->
    [unsynced] broker { $broker } 尚未恢复
    [lagging] broker { $broker } 尚未追上
    [follower] broker { $broker } 不是任何 Offset 分区的 leader
   *[other] { $broker } 尚未恢复
}
worse-kaas-broker = { $state ->
    [alive] { $broker } 没有就绪的 Pod
    [gone] assignment.json 没有列出 { $broker }
    [draining] assignment.json 将 { $broker } 列为排空中
   *[dead] assignment.json 将 { $broker } 列为宕机
}。
worse-kafka-broker = Broker { $broker } { $state ->
    [follower] 是 __consumer_offsets 中 { $count } 个分区的首选 leader，却不是任何分区的 leader
   *[unsynced] 已不在任何分区的 ISR 中
}。
worse-do-pod =
    .condition = 如果重启或缩容可以解释，请跳过。
    .action = 检查该 broker 的 Pod。
    .note = READINESS GATES 为 0/1 时它尚未就绪，kubectl describe pod 会显示原因。然后再次检查集群。
worse-rollout = StatefulSet 尚未完成滚动更新
worse-rollout-new = StatefulSet 有一项变更，Kubernetes 尚未开始执行。
worse-rollout-updating = StatefulSet 已更新 { $total } 个 Pod 中的 { $updated } 个。
worse-rollout-scaling = StatefulSet 现有 { $count } 个 Pod，应有 { $total } 个。
worse-rollout-unread = 第二份快照没有 StatefulSet 的状态，滚动更新可能仍在进行。
worse-rollout-unseen = 未检查：Kubernetes 稍后才重启的 Pod，例如在 helm upgrade 之后。快照没有 StatefulSet 的状态。如果你的账号有权列出 StatefulSet，kaas-orrery copy 会保存它。
worse-rollout-held = StatefulSet 的 updateStrategy 暂缓了更新，仍有 { $count } 个 Pod 使用旧版本。
worse-brokers-removed = StatefulSet 已缩容，移除了 { $items }。
worse-broker-leaving = StatefulSet 已缩容，但 { $broker } 尚未离开集群。
worse-do-await-rollout = 等待 StatefulSet 完成更新。
worse-heading-pause = 暂停滚动更新
worse-do-pause =
    .action = 阻止 Kubernetes 重启其余的 Pod。
    .note = 在把 StatefulSet 的 rollingUpdate.partition 改回 { $ordinal } 之前，任何 Pod 都不会换成新版本。
worse-do-start =
    .warning = 不要停止其他 broker。
    .action = 启动 broker { $items }（{ $count } 个），除非已在运行。
    .note = 如果运行中的 broker 一直不同步，请在其日志中查找拉取错误。此命令只用于检查：请等到它不再输出任何分区。
worse-do-others = 然后以同样的方式修复同类的其他问题。
worse-do-other-brokers = 然后对 broker { $items } 逐个执行同样的操作。
worse-do-elect =
    .action = 对所有主题发起首选 leader 选举。
    .note = 默认情况下 Kafka 会在 5 分钟内自行选举。然后重新保存表格。
worse-frozen = { $broker } 可能已卡死
worse-no-commits = { $broker } 上的消费者组已停止提交
worse-silent = { $broker } 被列为存活，但已有 { $age }没有保存任何提交。以下组此前一直在提交：{ $items }。
worse-do-check =
    .action = 确认 { $broker } 能够响应。
    .note = 如果能，请检查这些组是否已停止或没有新记录。
worse-do-consumers =
    .action = 在消费者的日志中查找原因。
    .note = 确认它们正在运行且每分钟至少提交一次。
worse-stopped = 组 "{ $group }" 不再跟得上主题 { $topic }
worse-no-owner = "{ $group }" 已没有成员持有 { $topic } 的分区。{ $after ->
    [0] 没有已提交 Offset 的分区中有记录在等待。
   *[other] 其积压从 { $before } 变为 { $after }。
}
worse-crawl = 在 { $items } 中，"{ $group }" 只消费了 { $produced } 条新记录中的 { $consumed } 条。它此前已经落后，比较这一步之前的两份快照可以看出它当时是否也这么慢。
worse-lag = 在 { $items } 中，"{ $group }" 消费了 { $consumed } 条记录，同期到达 { $produced } 条。积压从 { $before } 变为 { $after }。
worse-old-lag = 在 { $items } 中，"{ $group }" 的积压从 { $before } 条增至 { $after } 条，超过了 { $time }内产生的记录数。到达的 { $produced } 条记录中，它消费了 { $consumed } 条。
worse-finished = 以下组的成员已离开，但没有记录在等待，因此不计入：{ $items }。
worse-log = { $code ->
    [log-truncated] 主题 { $topic } 丢失了记录
   *[partition-offline] { $topic } 有分区离线
}
worse-log-reason = { $which ->
    [recreated] { $topic } 有了新的主题 id，说明它被重建，原有的记录已不存在。
    [truncated] { $items } 的日志末端 Offset 变小了，因此已写入的记录有丢失。
   *[offline] 第二张表没有 { $items } 的日志末端 Offset，而该值由工具向 leader 查询。
}
tables-topics = { $count } 个主题
worse-topics = { $count ->
    [1] 主题 { $items }{" "}
   *[other] { $count } 个主题
}的记录已丢失{ $wiped ->
    [0] {""}
   *[other] ，broker 带着空磁盘恢复时就会如此
}
worse-topics-reason = { $which ->
    [kaas] { $items } 的分区已从 assignment.json 中消失。主题被删除时就会这样，即使生产者随后又创建了它。
   *[kafka] { $items } 已不存在，或以新的 id 重建{ $count ->
        [1] {""}
       *[other] （共 { $count } 个）
    }。
}
worse-do-disks =
    .warning = 恢复 Offset 无法找回记录。
    .action = 确认地址和 ACL 没有变化，且 log.dirs 指向 broker 原有的数据。
worse-unless-deleted = 如果这些主题是有意删除的，请跳过这些步骤。
worse-do-resources =
    .action = 检查这些主题的 KafkaTopic 资源是否还在，且分区齐全。
    .note = 如果是，请比较一份新快照。
worse-do-create =
    .action = 否则请创建这些主题或其缺少的分区，并让生产者重新发送记录。
    .note = 各组的旧 Offset 不适用于新主题，因此请让其消费者定位到开头。
worse-do-truncated =
    .action = 查明日志变短的原因。
    .note = 检查 broker 日志中是否有不干净的 leader 选举，以及 log.dirs 是否指向原有的数据。
worse-do-read-rest =
    .warning = auto.offset.reset=latest 的消费者还会跳过剩余的消息。
    .action = 启动该组已停止的消费者之前，先为它们设置 auto.offset.reset=earliest。
worse-do-check-retention =
    .action = 检查该主题的 retention.ms 和 retention.bytes，以及它的每个 broker 的默认值。
    .note = 重启后默认值变低的 broker 会删除它担任 leader 的分区中的消息。
worse-no-log-starts = 未检查：积压是否未读即被删除。如果能找到 kafka-get-offsets，kaas-orrery copy 会保存日志起始 Offset。
worse-deleted-reason = “{ $group }”尚未读取 { $items } 中的 { $count } 条消息，而日志中已没有这些消息。
worse-deleted = 消息在被读取之前已被删除
worse-do-resend =
    .action = 如果所有 broker 都不再有这些记录，请让生产者重新发送。
    .note = 任何 Offset 都无法找回它们。
worse-writes = { $items } 的写入速度降到该步骤之前的五分之一以下。
worse-jumped = { $items } 可能跳过了记录：积压的减少速度超过此步骤之前读取速度的十倍。
worse-backlog-deleted = Kafka 已从 "{ $group }" 的积压中删除 { $items } 的 { $count } 条记录，且没有快照显示其消费速度足以读完这些记录。
worse-jumped-idle = { $items } 提交了全部积压，但没有快照显示其有成员；批处理作业或手动重置之后就是如此。
worse-controller-unstable = 控制器已更换 { $count } 次，超出了重启所能解释的次数。
worse-changed = 变化：{ $rest }
worse-more-changes = 其他变化：{ $items }。
worse-more-doubts = 其他无法确定的还有：{ $items }。
worse-routine = 日常变化：{ $rest }。
worse-routine-pair = { $first }，{ $rest }
worse-routine-kind = { $which ->
    [topic-added] 新增 { $count } 个主题
    [group-added] 新增 { $count } 个组
    [group-removed] 删除了 { $count } 个没有 Offset 的组
    [members-changed] { $count } 个组有成员加入或离开
   *[transaction-added] 新增 { $count } 个事务 ID
}
worse-slower = 在 { $items } 中，"{ $group }" 消费了 { $consumed } 条记录，同期到达 { $produced } 条，速度不到该步骤之前的三分之二。积压从 { $before } 变为 { $after }。
worse-uncommitted = "{ $group }" 在 { $items } 中没有提交过 Offset，而第一份快照之后已有 { $after } 条记录到达。
worse-replicas = Broker { $broker } 不在 { $items } 的 ISR 中。
worse-do-avoid-outage =
    .action = 每次只停止一个 broker。
    .note = 停止之前，请等到此命令不再列出在该 broker 上有副本的分区。
guard-exposed-unseen = 未检查：如果该步骤停止了以下节点之一，两份快照之间可能有短暂的中断：{ $items }。
worse-fewer-replicas = 主题 { $topic } 的副本比之前少
worse-fewer-replicas-reason = { $topic } 的分区从 { $before } 个副本减少到 { $after } 个。{ $after ->
    [1] 下次重启其 broker 时，这些分区会离线。
   *[other] {""}
}
worse-unless-reduced = 如果是有意降低副本因子，请跳过。
worse-do-add-replicas =
    .action = 把这些分区重分配到它们原有的副本。
    .note = 这会不限速地复制其记录。
worse-transaction = "{ $transaction }" 的事务状态已丢失
worse-transaction-reason = txn_state 中已没有 "{ $transaction }" 的生产者 ID 和 epoch。kaas 无法结束它未完成的事务，也无法隔离使用该 ID 的旧生产者。
worse-do-producers =
    .action = 停止所有使用这些事务 ID 的生产者，每个 ID 只启动一个。
    .note = 如果当时有未完成的事务，请检查使用 read_committed 的消费者是否仍在前进。
worse-interrupted = 该步骤曾使 { $count ->
    [1] { $items }{" "}
   *[other] { $count } 个分区
}{ $state ->
    [below-min-isr] 低于 min.insync.replicas
   *[offline] 离线
}
worse-interrupted-reason = 步骤期间，{ $items } { $state ->
    [below-min-isr] 的同步副本不足以完成 acks=all 的写入
   *[offline] 没有 leader
}。这次中断已经结束。
worse-quorum-interrupted = 该步骤曾使控制器失去仲裁
worse-quorum-interrupted-reason = 步骤期间，正常工作的控制器未过半数。仲裁现已恢复。
worse-quorum-suspected = 控制器在没有冗余的情况下选出了新的 leader。如果该步骤重启了原 leader，那么在它恢复之前没有仲裁。
guard-exposed-partitions = { $items } 有副本不同步。停止以下任一 broker 都会中断这些分区：{ $brokers }。
guard-exposed-quorum = 以下任一控制器停止，Kafka 都会失去仲裁：{ $items }。
worse-epoch-fell = "{ $transaction }" 的 epoch 从 { $high } 退回到了 { $low }。epoch 不会减小，因此 kaas 可能把同一个 epoch 分给两个生产者。
worse-unlisted-leader = { $count } 个分区的 Leader 不在 broker 列表中
worse-unlisted-leader-reason = assignment.json 指定 { $broker } 为 { $items } 的 Leader，却没有列出该 broker。
worse-went-back = 卷退回到了较旧的状态
worse-went-back-reason = 第二份快照获取得更晚，但其中的文件更旧。
worse-do-check-volume =
    .warning = 如果消息也退回了，第一份快照的 Offset 就与之不符，请不要恢复这些 Offset。
    .action = 检查是否恢复过备份，或 Pod 是否挂载了另一个卷。
worse-grown = __consumer_offsets 的分区数从 { $before } 增加到了 { $after }
worse-grown-reason = broker 重启后，会将组 ID 的哈希对 { $after } 而不是 { $before } 取模，从而到别的分区查找它们的 Offset。
worse-do-save-grown =
    .warning = 此命令不会覆盖已有的 all-offsets.csv，请先将其移走。
    .action = 保存所有组的 Offset。
    .note = 对仍有成员的组，此命令会输出错误，请重复运行直到没有错误。如果已有 broker 重启过，可能缺少一些组：请从第一份快照补上它们的 Offset。
worse-do-stop-all = 停止所有组的消费者。
worse-do-restart-grown =
    .warning = guard 无法检查这些重启，因为此时 Kafka 的工具会漏掉一些组。
    .action = 逐个重启 broker，让它们都使用新的分区数。
    .note = Kafka 无法删除新增的分区。
worse-do-commit-grown =
    .action = 重新提交保存的 Offset，并确认每个 Offset 都输出了一行。
    .note = 该文件必须位于运行工具的主机上。
worse-voters = 仲裁的投票者比之前少
worse-setting = 有配置发生变化，使记录面临风险
worse-standstill = { $count } 个分区停滞不前（{ $items }）
worse-standstill-reason = { $items } 的 offset 几乎停止，而同一主题的其他分区仍在前进。
worse-leader-standstill = broker { $broker } 上有流量的 { $count } 个分区全部停滞（{ $items }）
worse-leader-standstill-reason = { $items } 的 offset 几乎停止，而其他 broker 上的分区仍在前进。它们的 leader 是 broker { $broker }。
worse-writes-collapsed = 大多数写入已停止
worse-most-writes = 到达的消息不足该步骤之前的一半。{ $items } 的写入减少了。
worse-fewer-writes = 该步骤之后，{ $items } 的写入减少了三分之一以上。
worse-unless-finished = 如果生产者已完成工作，请跳过。
worse-do-check-producers =
    .action = 在生产者的日志中查找失败或被限流的写入。
    .note = 新的配额（如 producer_byte_rate）可用 kafka-configs --describe 加 --entity-type clients 或 users 查看。
worse-broker-setting = broker { $items } 的 { $field } 已更改
worse-broker-setting-reason = 在 broker { $items } 上，{ $field } 从 { $before } 变为 { $after }。
worse-replicas-cut = 更短的保留时间也会截断该 broker 的 follower 副本。即使设置已修复，当它成为这些分区的 leader 时，消息仍会丢失。
worse-keep-address = 如果该 broker 已迁移到另一个节点，请保留它的新 IP 地址。
worse-deleted-by = broker { $broker } 刚成为 leader，它的默认保留时间可能更短。
worse-other-settings = 随版本而定的设置有变化：{ $items }。
worse-image = { $items } 的镜像从 { $before } 变为 { $after }。
worse-settings-unread = broker { $items } 没有应答
worse-settings-unread-reason = broker { $items } 处于同步状态，但没有返回设置。
worse-settings-unasked = 第一份快照有 broker 的设置，第二份却没有。
worse-unreachable = Kafka 的工具无法通过 { $address } 连接 broker { $broker }。
worse-unless-intended = 如果是有意更改，请跳过。
worse-unless-reachable = 如果客户端能通过 advertised.listeners 中的地址连接 broker { $broker }，请跳过。
worse-unless-never-cut = 如果 broker { $broker } 从未以更短的保留时间运行过，请跳过。
worse-do-reset-setting =
    .action = 在 server.properties 中或用 kafka-configs 把该设置改回原值。
    .note = 为此修复而重启时需要 --ignore setting=NAME。有意更改该设置的滚动过程，每一行也都需要它。
worse-do-stop-broker =
    .warning = Kafka 随时可能让 broker { $broker } 成为其分区的 leader，默认在 300 秒之内。{ $state ->
    [spare] {""}
   *[needed] 在它停止期间，其他同步副本不足的分区无法写入。
}
    .action = 立即停止 broker { $broker }。
worse-do-reset-stopped =
    .action = 在 broker { $broker } 的配置中改回原值。
    .note = 如果该值是用 kafka-configs 设置的，请用该工具加 --bootstrap-controller 来修改。
worse-do-set-aside =
    .warning = broker { $broker } 必须重新拉取它的全部副本，并需要相应的磁盘空间。
    .action = { $cause ->
    [cut] 在它的主机上移走它的副本目录，让它重建。
   *[unknown] 如果该设置缩短了它的保留时间，请在它的主机上移走它的副本目录，让它重建。
}
    .note = 请对它的每个数据目录运行此命令。命令只移动由其他 broker 担任 leader 的分区，并逐个输出。如果没有输出或出现错误，请不要继续。
worse-do-reach-broker = 在 advertised.listeners 中为 broker { $broker } 设置客户端能够连接的地址。
unseen-settings = 未检查：broker 自身的设置。如果能找到 kafka-configs，且登录身份对集群有 DescribeConfigs 权限，kaas-orrery copy 会读取它们。
worse-version-reused = assignment.json 已更改，但版本相同
worse-version-reused-reason = 两个文件的控制器 epoch/版本都是 { $assignment }，因此已加载第一个文件的 broker 会忽略第二个。
unseen-healthz = 未检查：是否每个 broker 都收到心跳。kaas-orrery copy 会从一个 broker 的 Pod 内查询各 broker 的 /healthz。
worse-readers = 这会影响 { $items }。
worse-halted = 正在运行的消费者已停止在部分分区提交
worse-halted-reason = { $items } 中有消息在等待，但 { $rest } 未在其中提交，已持续 { $time }。
worse-halted-leader = 这些分区的 leader 都是 broker { $broker }，而且没有任何组在它担任 leader 的分区中前进。
worse-moved-without-restart = 没有 Pod 重启，但 { $rest } 迁到了 { $items }。
worse-restarted = broker { $broker } 反复停止
worse-restarted-reason = { $which ->
    [kaas] 自第一份快照以来，{ $broker } 的进程已重启 { $count } 次。
   *[kafka] 自此步骤开始以来，broker { $broker } 已 { $count } 次退出同步副本集合。
}
worse-deposed = broker { $broker } 曾重新成为其分区的 leader，随后又全部失去。
worse-relapsed = broker { $items } 可能在反复停止
worse-relapsed-reason = broker { $items } 恢复之后，有 { $count } 次无法读取消费者组。崩溃的 broker 可以在两份快照之间追上进度。
worse-too-many = 停止的 broker 多于该步骤所能解释的数量
worse-voters-reason = 投票者从 { $before } 变为 { $after }。
worse-unless-voters = 如果是有意移除这些投票者，请跳过。
worse-unless-quiet = 如果生产者没有要写入这些分区的消息，请跳过。
worse-do-check-writes =
    .action = 在生产者和 leader 的日志中查找这些分区失败的写入。
    .note = leader 可能拒绝写入，也可能客户端无法通过它公布的地址连接到它。
worse-do-check-listener = 检查消费者能否通过 broker { $broker } 的 advertised.listeners 中的地址连接它。
worse-do-find-crash =
    .action = 在该 broker 上次停止之前写的日志中查找原因。
    .note = 在 Kubernetes 中，kubectl logs --previous 会输出这份日志。
worse-do-one-at-a-time =
    .action = 查明是什么停止了其他 broker。
    .note = 如果你的命令有意重启多个 broker，请用 --expect-restart 把数量告诉 guard。
worse-no-evidence = 集群在该步骤期间可能中断过
worse-gap = { $which ->
    [log] 在 { $stamp } 之前，元数据日志至少有 { $time }没有增长，控制器失去仲裁时就会如此。
    [quorum] 截至 { $stamp }，kafka-metadata-quorum 有 { $time }没有应答，因此控制器可能失去过仲裁。
    [groups] 截至 { $stamp }，kafka-consumer-groups 有 { $time }没有应答，因此这段时间没有读到 Offset。
   *[topics] 截至 { $stamp }，kafka-topics 有 { $time }没有应答，因此分区可能中断过。
}
worse-gap-slow-host = 运行这些工具的主机过慢时，表现也是如此。
worse-do-check-gap =
    .action = 在各节点的日志中查看哪些节点曾同时停止，并在生产者的日志中查看写入是否失败。
    .note = 如果日志中没有中断，则只是工具运行缓慢。
worse-do-check-resets =
    .action = 在消费者的日志中检查它们是否重置过消费位置。
worse-do-check-repeats =
    .action = 检查应用的输出中是否有重复的记录。
    .note = Offset 被回退不会触发重置，因此日志中看不出来。
worse-do-check-policy =
    .action = 检查消费者是否设置了 auto.offset.reset=earliest。
    .note = 如果是，它们不会漏掉记录。否则请按 kaas-orrery runbook added-partitions 处理。
worse-down-together = 这些 broker 曾同时停止：{ $items }。
worse-unread-partitions = 主题的新分区在 { $items } 中没有已提交的 Offset。若 auto.offset.reset=latest，这些分区最初的消息会被跳过。
worse-not-cleared = 未能排除 Offset 丢失：{ $items }（{ $count } 个组）在消费者运行时更换了协调器{ $dated ->
    [0] {""}
   *[other] ，而前后两份快照相隔 { $time }
}。之后的提交可能掩盖了丢失的 Offset。
worse-not-cleared-choice = 若要重新读取第一份快照之后的所有消息，请{ $written ->
    [0] 加上 --restore DIR 再次运行 diff，然后
   *[other] {""}
}停止这些消费者并运行 { $path }。
differs-owner = { $which ->
    [topic] 主题 { $name }
    [partition] 分区 { $name }-{ $number }
    [group] 消费者组 "{ $name }"
    [transaction] 事务 ID "{ $name }"
    [node] 节点 { $name }
    [file] 文件 { $path }
    [quorum] 仲裁
   *[statefulset] StatefulSet
}
differs-topics = { $count } 个主题（{ $items }）
differs-new = 第二份快照新增了{ $owner }。
differs-gone = 第二份快照中不再有{ $owner }。
differs-value = { $owner }：{ $field } 从 { $before } 变为 { $after }。
differs-described = 只有{ $first ->
    [0] 第二
   *[other] 第一
}份快照描述了{ $owner }。
differs-undone = 最后一份快照没有显示该值，因此它已再次被修改，或者作出响应的是另一个 broker。
differs-danger = { $which ->
    [replicas] 调低可能丢失已确认的消息，调高可能拒绝写入。
    [election] 未同步的副本因此可能成为 leader，并丢失已确认的消息。
    [offsets] 停止这么久的消费者组会丢失其 Offset。
    [refusal] 超出该限制的消息会被拒绝。
   *[deletion] 消息因此可能在被读取之前就被删除。
}
differs-unset = (无)
differs-figure = { $number }
differs-text = { $items }
step-check-upgrade =
    .action = 检查升级正在等待的那个未就绪的 Pod。
    .note = 仅当它不会变为就绪（例如镜像有误）时才继续。
step-stop-for-rollback =
    .action = 停止所有消费者组的消费者。
    .note = 回滚会使组更换协调器，而这可能回退或抹掉运行中的组的 Offset。
step-roll-back =
    .action = 回滚该 release。
    .note = 这会撤销它上一次 helm upgrade 的所有更改。
step-or-undo =
    .either = 如果变更由 Helm 执行
    .or = 或者，如果变更由 kubectl 执行
    .action = 撤销 StatefulSet 的上一次变更。
step-remove-old-voters =
    .action = 把控制器 { $items }（{ $count } 个）的旧磁盘从投票者中移除。
    .note = 使用新磁盘的控制器不被计入仲裁。
step-add-voters =
    .action = 让{ $count ->
        [0] 每个被移除的控制器
       *[other] 控制器 { $items }（{ $count } 个）
    }重新成为投票者。
    .note = 请在各控制器的主机上运行此命令。该控制器必须正以 Observer 身份运行，且 Lag 接近 0。
step-check-voters = 确认每个控制器都是 Leader，或是 Lag 接近 0 的 Follower。
step-remove-voters = 在节点停止之前，先把这些投票者从仲裁中移除。
step-static-quorum =
    .action = 让这些控制器继续运行，或接受余量变小。
    .note = 该仲裁是静态的（controller.quorum.voters），而 remove-controller 只适用于动态仲裁。
tables-plan-voters-left = 节点 { $items }（{ $count } 个）被移除后仍是仲裁的投票者
tables-plan-voters-left-reason = 届时 { $total } 个控制器中还剩 { $working } 个，而仲裁需要 { $needed } 个。{ $spare ->
    [0] 再有一个控制器重启或崩溃，就会失去仲裁。
   *[other] {""}
}
worse-producer-ids = { $broker } 可能重复分配生产者 id
worse-next-block = producer_ids/{ $broker }.json 中的 nextBlock 从 { $high } 回退到 { $low }。
worse-do-next-block =
    .action = 将 nextBlock 设为远大于 { $high } 的 1000 的倍数。
    .note = 然后立即继续下一步，因为 { $broker } 每分配一个新区块都会覆盖该文件。
worse-silent-groups = { $items } 已停止提交。卷无法说明是否有记录在等待。
worse-idle-moves = { $items } 已迁移到另一个协调器，且没有新的提交。{ $loadsOnUse ->
    [no] 在有成员加入之前，OffsetFetch 返回 -1，重置 Offset 会抹掉其他分区的 Offset。
    [yes] 如果该 broker 的缓存已过期，在有成员加入之前重置 Offset 会使其他分区回退。
   *[maybe] 在有成员加入之前重置 Offset，可能回退或抹掉其他分区的 Offset。
}
worse-added-partitions = { $items } 开始在新的分区中提交；若 auto.offset.reset=latest，可能已跳过其中最早的记录。
worse-streams-stopped = Streams 应用 "{ $group }" 已停止
worse-streams-empty = "{ $group }" 已没有成员，而工具不显示空 Streams 组的 Offset。
worse-stopped-before = 以下组自更早的快照以来没有提交，视为在该步骤之前已停止：{ $items }。
worse-unseen = 没有检查：{ $what ->
    [replicas] 其他主题的副本
    [streams] Streams 组（group.protocol=streams）
   *[both] 其他主题的副本，以及 Streams 组（group.protocol=streams）
}。kaas-orrery copy 会保存这些内容。
worse-not-earlier = 更早的快照必须来自同一集群并早于另外两份，且三者都必须带有时间。
worse-same-files = 两份快照的文件完全相同：没有 broker 写入任何内容，或者它们是同一份快照。
worse-same-time = 两份表格的时间相同。请确认它们不是同一份输出。
worse-too-close = "{ $group }" 在 { $items } 中没有提交，但它可能每分钟才提交一次。间隔 { $time }的两份快照才能说明它是否已停止。
worse-no-interval = "{ $group }" 在 { $topic } 中的积压从 { $before } 变为 { $after }，而表格没有可供判断的时间。请指定两者的间隔（--interval；库：intervalMs）。
worse-short-interval = 两份表格只相隔 { $time }。其间停止的组要 75 秒后才看得出来。
worse-not-compared = "{ $group }" 可能丢失了 Offset：某份快照中没有或只有一部分，或者无法读取。
worse-needs-topic = 只有 kafka-topics --describe --topic __consumer_offsets 能说明其 broker 是否已恢复。有一份快照缺少该输出。
worse-do-copy =
    .action = 获取一份完整的快照。
    .note = 它能显示 broker 的现状，也可与下一份快照比较。
worse-do-compare =
    .action = 所有 broker 恢复之后，比较一份新快照，并同样执行它给出的步骤。
    .note = 在此之前，可能还有 Offset 丢失。
worse-no-restart = 快照没有显示任何重启：没有 Pod 被替换，也没有节点失去 leader 身份。
worse-do-later = 等待 90 秒，再把新快照与第一份快照比较。
worse-idle = 没有检查：是否有 broker 已卡死。没有组在提交，而缺少 kaas-orrery copy 记录的时间时，空闲集群看起来完全相同。
worse-no-now = 未指定第二份快照的时间（--now），因此没有检查：是否所有 broker 都已停止写入。

copies-time = { $kind ->
    [written] 最后写入 { $time }
   *[taken] { $time }
} UTC
copies-no-time = 时间未知
copies-worse = 其他需要停止滚动变更的问题：{ $count }
copies-unknown = 没有结论的检查：{ $count }
copies-changed = 不影响滚动变更的变化：{ $count }
copies-known = 两份快照都有的问题：{ $count }
copies-kept = 未变或已前进的 Offset：{ $count }
copies-running = 显示为在线的 broker：{ $count } / { $total }

## Guard

guard-waiting = 正在等待{ $rest }。
guard-awaited = { $what ->
    [step] 命令结束
    [copy] 一份完整的快照
    [readiness] 集群就绪
    [consumers] 消费者停止
    [pace] 第二份快照，以了解各组的消费速度
    [habits] 组 { $items } 提交，以了解其正常状态
    [brokers] 集群恢复并完成同步
    [recovery] 集群恢复
    [groups] 组 { $items } 恢复到之前的消费速度
    [rollout] {" "}StatefulSet 完成更新
    [restart] 预期的重启发生并结束
   *[stability] 更多快照确认集群保持运行
}
guard-stopped-groups = 如果你已停止这些组的消费者，请保持停止：75 秒内没有提交的组会被视为已停止。
guard-do-stop-running =
    .action = 停止 { $whose } 的消费者。
    .note = 等它们退出后，再次运行此命令。
guard-still-running = 该命令可能迁移 { $items }，而其在最近 75 秒内有过提交。
guard-timeout = 等待{ $rest }，{ $time }后超时{ $steps ->
    [0] ，因此没有运行命令
   *[other] {""}
}
guard-not-ready = 集群尚不具备重启条件，因此没有运行命令
guard-not-stopped = 仍有消费者在运行，因此没有运行命令
guard-seen = { $restarts ->
    [0] 没有观察到重启。
   *[other] { $quorum ->
        [0] 有重启迹象的 broker
       *[other] 有重启迹象的节点
    }：{ $items }。
}快照的最大间隔为 { $time }。
guard-one-broker = 如果该步骤停止了{ $exec ->
    [0] 唯一引导地址上的 broker，在它恢复之前将无法获取快照。请给 --bootstrap-server 提供多个 broker
   *[other] {" "}--exec 或唯一引导地址所指向的 broker，在它恢复之前将无法获取快照。请使用其他主机和多个地址
}。
guard-stop-consumers = 请停止以下组的消费者，因为迁移可能{ $loadsOnUse ->
    [no] 抹掉
   *[maybe] 回退或抹掉
}其 Offset：{ $items }。{ $why ->
    [chart] 无法确认该 chart 就是已安装的版本，因此它可能替换所有 Pod。
    [unknown] 无法得知该命令会迁移哪些组，因此所有组都计算在内。
   *[known] {""}
}它们有 75 秒没有提交后，命令才会运行。
guard-no-stateful-set = 无法读取 StatefulSet，因此可能漏掉在你的命令退出后才重启的 Pod。请使用有权列出 StatefulSet 的账号。
guard-pause = Kubernetes 还会重启更多 Pod，可能丢失更多 Offset。要暂停它，请让本命令继续运行，并在另一个终端执行：{ $command }
guard-rollout-finished = StatefulSet 已完成更新，{ $total } 个 Pod 中有 { $updated } 个是最新版本。
guard-do-resume =
    .condition = 上述问题解决之后再继续。
    .warning = 请先停止所有组的消费者，因为每次重启都可能回退或抹掉运行中的组的 Offset。
    .action = 恢复已暂停的滚动更新。
    .note = 通过之后再启动消费者。
guard-do-finish =
    .action = 检查命令完成了哪些操作。
    .note = 它可能中途停止，使某个 broker 处于停机状态。
guard-do-find-restart =
    .action = 请在该节点的日志中确认命令是否已经重启了它，或是否还会重启。
    .note = 没有观察到重启。
guard-heading-command = 检查该命令
guard-heading-check = 检查结果
guard-do-check-repair = 修复之后，用新的快照再次检查。
guard-do-check-again =
    .warning = 这次检查会接受以下所有问题：{ $items }。
    .action = 用一份新快照再次检查，不必重复该步骤。
    .note = 如果通过，该步骤即告完成。
guard-heading-check-again = 或者，如果你清楚原因，可以接受这些问题
guard-heading-finish = 完成滚动变更
guard-unsettled = 可能还有其他损害：{ $rest }。
guard-aborted = 命令已启动，但检查未完成（{ $reason }）
guard-harmed = 该步骤之前的快照已显示有丢失，因此没有运行命令
guard-do-continue =
    .warning = 不要重复此命令，因为它已经运行过。
    .action = 问题解决后，继续滚动变更的下一步。
guard-command-failed = 命令执行失败
guard-no-harm-yet = 最后一份快照暂未显示任何情况变差。
guard-no-copy = 没有集群的新快照，因此其状态未知。
guard-no-commits = 没有观察到消息流动，因为该步骤之后没有消费者组提交。消费者运行后请再次检查集群。
guard-needs-time = 早已停滞的组会被误判为该步骤所致。判断需要 75 秒，请增大 --timeout。
guard-remainder = { $items } 在没有新记录的分区中留有少量未提交的记录，它们可能属于已中止的事务。
