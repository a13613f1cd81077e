# The runbook's steps that no answer has.

## Tasks on a group

replay-group-title = 重置消费者组的 Offset，以重放或跳过记录
replay-group-explanation = 消费者从所在组已提交的 Offset 继续消费。要重新读取记录，请在该组没有成员时提交较小的 Offset，应用会把此后的所有记录再处理一遍。提交较大的 Offset 则会跳过记录。修改 `auto.offset.reset` 两者都做不到，因为它只适用于没有有效 Offset 的分区。
remove-member-title = 移除不再返回的静态成员
remove-member-explanation = 带有 `group.instance.id` 的消费者停止时不会离开组。在它的会话过期之前，它的分区没有消费者，这可能持续很久。
remove-offsets-title = 删除组不再读取的主题的 Offset
remove-offsets-explanation = 组取消订阅后仍保留该主题的 Offset。它们表现为不断增长的积压，而实际上没有记录等待处理。
task-stop =
    .action = 停止该组的所有消费者。
    .note = 静态成员在其会话超时之前仍算作成员。
task-save = 把当前的 Offset 保存到快照中。
task-save-kaas =
    .action = 把当前的 Offset 保存到快照中。
    .note = 在 kaas 上，请分析该快照，并先修复损坏的 Offset 文件，否则重置会失败。
replay-group-from-time =
    .warning = 此后没有记录的分区会移到末尾，其未读记录将被跳过。
    .action = 把该主题重置到某个 UTC 时间，例如 2026-01-31T09:00:00.000。
    .note = 该命令会等到该组变为 Empty。启用 ACL 时，它需要该组及其主题的 Read 权限。
replay-group-from-start =
    .either = 可以从某个时间重放
    .or = 或者重放该主题仍保留的所有记录
    .action = 把该主题重置到最早的 Offset。
replay-group-from-offset =
    .or = 或者移动一个分区
    .warning = 低于该 Offset 且该组尚未读取的记录会被跳过。
    .action = 把该分区重置到该组接下来应读取的 Offset。
replay-group-on-kaas =
    .warning = 在 kaas 上，重置可能回退或抹去未列出分区的 Offset。只要缓存过期就会如此，而没有工具能显示缓存是否过期。
    .action = 在一个文件中列出该组每个主题的每个分区，每行形如 `orders,0,42`，然后提交它。
    .note = 不应移动的分区请填写其当前的 Offset。该命令会等到该组变为 Empty。启用 ACL 时，它需要该组及其主题的 Read 权限。
task-check = 确认 CURRENT-OFFSET 是新的 Offset。
task-check-kaas =
    .action = 确认 Offset 文件中是新的 Offset。
    .note = kaas 可能确认了提交却没有保存，例如提交与过期缓存相同时。
task-start = 重置成功后，启动消费者。
remove-member-stop =
    .action = 确认该消费者已永久停止。
    .note = 仍在运行的消费者会重新加入。
remove-member-find = 在 GROUP-INSTANCE-ID 列中找到它的实例 ID。
remove-member-call =
    .warning = 组会重平衡，并重复该成员上次提交之后的记录。
    .action = 调用 `Admin.removeMembersFromConsumerGroup`，传入带有该 ID 的 `MemberToRemove`。
    .note = Kafka 的脚本没有这个选项。
remove-member-wait =
    .either = 可以移除它
    .or = 或者等它的会话过期
    .action = 等待 `session.timeout.ms`。
    .note = 在 kaas 上只能如此，因为它不能按实例 ID 找到成员。
remove-offsets-unread =
    .action = 确认该组没有消费者在读取该主题。
    .note = 此时该主题的各行没有 CONSUMER-ID。如果 kaas 不输出这些行，请改为检查应用的订阅。如果仍有消费者在读取该主题，Kafka 会拒绝删除，而 kaas 会直接删除。
remove-offsets-members =
    .action = 确认该组有成员。
    .note = 否则 kaas 可能还没有加载 Offset，因而不会删除任何内容，也可能用过期缓存回退其他主题的 Offset。
remove-offsets-delete =
    .warning = 如果该组再次读取这个主题，会从 `auto.offset.reset` 指定的位置开始。
    .action = 删除该主题的 Offset。
    .note = 启用 ACL 时，这需要该组的 Delete 权限和该主题的 Read 权限。
remove-offsets-check = 确认 Offset 文件中不再有该主题。
new-group-title = 把消费者组的 Offset 迁移到另一个组 ID
new-group-explanation = 消费者组不能重命名。换用新的 `group.id` 后，消费者没有 Offset，会从 `auto.offset.reset` 指定的位置开始，从而跳过或重复记录。请在新组的第一个消费者启动之前，把 Offset 复制到新的 ID。对 Kafka Streams 来说这还不够，因为它的 `application.id` 还决定了内部主题的名称。
new-group-export =
    .action = 把旧组的 Offset 写入一个新文件。
    .note = 该命令会等到该组变为 Empty，不会修改任何 Offset。
new-group-print =
    .action = 输出旧组的 Offset 文件。
    .note = 把其中的每个 Offset 写入你自己的文件：`"orders/0":42` 写成一行 `orders,0,42`。
new-group-commit =
    .warning = 如果已有使用该 ID 的组，这会覆盖它的 Offset。
    .action = 用新的组 ID 提交该文件。
    .note = 启用 ACL 时，新组需要与旧组相同的权限。
new-group-check =
    .action = 确认新组的 Offset 文件中有这些 Offset。
    .note = 即使写入失败，较旧版本的 kaas 也会确认提交。
new-group-start =
    .warning = 仍以旧 ID 运行的消费者会把同样的记录再处理一遍。
    .action = 如果该命令列出了所有分区，就用新的 `group.id` 启动消费者。
    .note = 旧组会保留它的 Offset，在被删除之前其积压会一直增长。

## Questions about lag

lag-of-one-title = 所有记录都已处理，积压却一直是 1
lag-of-one-explanation = 事务标记会占用一个 Offset，但消费者不会收到它。因此，如果应用提交的是最后一条记录之后的 Offset，事务生产者写入的每个分区都会保持 1 的积压。被中止的记录还会使它更大。这没有危害，下一条记录会被正常处理。
lag-of-one-check =
    .action = 等生产者写入更多记录之后，再次查看该组。
    .note = 如果 CURRENT-OFFSET 已前进，而 LAG 仍和之前一样小，就没有记录在等待。如果没有前进，请参阅 `kaas-orrery runbook processing-stalled`。
lag-of-one-alert =
    .warning = 不要为了清除这点积压而把该组重置到末尾，那会跳过其间到达的记录。
    .action = 对持续增长的积压告警，而不是对大于 0 的积压告警。
lag-of-one-position =
    .either = 可以接受这点积压
    .or = 或者让它降到 0
    .warning = 请先处理完整批记录，否则崩溃会丢失其余记录。
    .action = 每批处理完后提交消费者的位置，它位于事务标记之后。
    .note = 在 Java 中即不带参数的 `commitSync()`。Spring Kafka 有容器属性 `fixTxOffsets`。
negative-lag-title = 积压为负数
negative-lag-explanation = 积压为负数，说明已提交的 Offset 超过了日志末尾的 Offset。监控工具在不同时刻读取这两个值时会短暂出现这种情况，这没有危害。如果持续存在，说明主题被截断或重建，或者 Offset 来自另一个集群（例如镜像之后）。此时该组可能跳过记录。
negative-lag-check =
    .action = 查看该组，比较 CURRENT-OFFSET 和 LOG-END-OFFSET。
    .note = 如果这里没有小于零的 LAG，就只是监控有误，无需处理。
negative-lag-check-kaas =
    .action = 查看该组，比较 CURRENT-OFFSET 和 LOG-END-OFFSET。
    .note = 如果这里没有小于零的 LAG，则无需处理。否则，请在接下来的步骤中把每个这样的分区设为最早的 Offset，已从中读过的记录会被重复处理。如果 kaas 不输出这些行，请查看其 Offset 文件。
negative-lag-reset =
    .warning = 该组已从这些分区读过的记录会被重复处理。
    .action = 把积压为负的每个分区重置到最早的 Offset。
    .note = 该命令会等到该组变为 Empty。启用 ACL 时，它需要该组及其主题的 Read 权限。

## The alerts of kaas' chart

opacity-report =
    .warning = 回滚之前请先保存 Offset：回滚会迁移消费者组，而迁移可能丢失已提交的 Offset。
    .action = 在 broker 日志中查找 `byte-opacity tripwire fired`，把其中的 `site` 字段和镜像报告给 kaas 维护者。
    .note = 重启不能修复代码。
fencing-connect =
    .warning = 删除 pod 之前请先保存 Offset：它的消费者组会迁移，而迁移可能丢失已提交的 Offset。
    .action = 如果只有一个 broker 受影响，请恢复它到控制器心跳端口（默认 9094）的连接。
    .note = 否则请检查控制器。在此期间超过 `delivery.timeout.ms` 的记录会丢失，除非应用重新发送。
stale-controller-volume =
    .warning = 文件被拒绝期间不要重启 broker。
    .action = 如果 Lease 持有者的日志中有写入错误，请修复卷。
    .note = 仅当前任控制器在完成接下来的步骤后再次覆盖该文件时，才删除它的 Pod。
broker-count-check =
    .condition = 分区数少于 broker 数时无需处理。
    .warning = 不要为消除告警而增加分区：这无法撤销，会把键映射到其他分区，还可能使 `auto.offset.reset=latest` 的消费者跳过记录。
    .action = 确认所有 broker 已加载同一个分配，并查看控制器的日志。
file-size-find =
    .warning = 删除主题会同时删除它的记录和已提交的 Offset。不要编辑该文件：控制器会覆盖它。
    .action = 查找不再使用的主题，以及每次启动都使用新 `group.id` 的应用。
file-size-raise = 如果增长符合预期，请调高 `observability.alerts.thresholds.assignmentFileSizeWarnBytes`。
heartbeat-network =
    .warning = 重启 broker 之前请先保存 Offset：它的消费者组会迁移，而迁移可能丢失已提交的 Offset。
    .action = 检查控制器的 CPU 限流和 pod 之间的网络。
    .note = 消费者的超时设置对此没有作用。

## The lessons that have an entry of their own

lesson-read-added =
    .warning = 在 kaas 上，这种重置可能回退或抹去其他分区的 Offset。此时请先保存 Offset，并改用 `--from-file` 列出所有分区（`kaas-orrery runbook reset-and-replay`）。
    .action = 要补读被跳过的记录，请把每个新分区重置到最早的 Offset。
    .note = 这些分区中此后已读的记录会被重复处理。该命令会等到该组变为 Empty。
lesson-earliest =
    .action = 再次添加分区之前，设置 `auto.offset.reset=earliest`。
    .note = 此后，消费者组若丢失某个分区的 Offset，也会从头重读该分区；Java 客户端 4.0 起可用 `by_duration:PT10M` 限制重读范围。
lesson-bootstrap =
    .action = 集群启动后请等待半分钟，然后确认它有控制器。
    .note = 此问题已在 kaas v0.1.53 中修复。在更新的版本中，同样的错误表示还没有 assignment.json，或者没有控制器。
lesson-rejoin =
    .action = 如果某个消费者一分钟内没有重新加入，请重启并升级它。
    .note = 它会重复上次提交之后的记录。
lesson-create-first =
    .action = 升级到 kaas v0.3.0-preview，或者先创建主题，几秒后再启动消费者。
    .note = 此问题不会丢失 Offset。
lesson-upgrade =
    .warning = 请先保存 Offset，因为迁移可能丢失已提交的 Offset（`kaas-orrery learn crash-against-drain`）。
    .action = 升级到 kaas v0.3.0-preview 或更高版本，它们不会因此迁移消费者组。
lesson-stable-first =
    .warning = 请先保存 Offset，因为迁移可能丢失已提交的 Offset。
    .action = 等消费者组恢复 Stable 后，再重启下一个 broker。
    .note = 如果控制器写 assignment.json 时 Kubernetes 恰好没有列出正在重启的 pod，更新的版本仍会迁移健康的组。
lesson-commit-on-revoke =
    .condition = 记录会处理两次，但不会丢失，下一次提交会纠正 Offset。kaas 仍有此问题（2026 年 8 月）。
    .action = 在 `onPartitionsRevoked` 中调用 `commitSync(offsets)`，提交已处理记录的 Offset。
    .note = 这样分区重新分配时就没有提交仍在途中，代价是重平衡变慢。请在其中捕获提交失败的异常，并重写 `onPartitionsLost`，使它不提交。它默认会调用 `onPartitionsRevoked`，而此时的提交会失败；异常若未被捕获，`poll()` 就会抛出异常，可能导致消费者退出。在 kaas 上，每次故障切换都会调用 `onPartitionsLost`。
lesson-new-protocol =
    .condition = 这需要已启用特性 `group.version=1` 的 Kafka 4.0 或更高版本。
    .warning = 此时 Java 4.4.0 消费者的自动提交可能包含仍在处理的那一批记录，崩溃会跳过它们。若不能丢失记录，请关闭自动提交，只提交已处理的 Offset。
    .action = 设置 `group.protocol=consumer`，并去掉 `session.timeout.ms`、`heartbeat.interval.ms` 和 `partition.assignment.strategy`。
    .note = librdkafka 须为 2.12 或更高版本，且正则表达式须匹配完整的主题名，否则该主题不会被消费。默认分配器 `uniform` 不保证把各主题编号相同的分区分给同一个成员；需要 join 时，请设置 `group.remote.assignor=range`。librdkafka 的重平衡回调必须调用 `incremental_assign` 和 `incremental_unassign`。
lesson-no-new-protocol =
    .warning = 该分配器不保证把各主题编号相同的分区分给同一个成员。使用自动提交时，它可能重复处理重平衡期间的记录。
    .action = kaas 不支持该协议，请改用 cooperative sticky 分配器。
    .note = librdkafka 的重平衡回调必须调用 `incremental_assign` 和 `incremental_unassign`。
lesson-cooperative =
    .condition = 第二次重平衡是正常现象。以下步骤用于切换到该协议。
    .warning = 它不保证把各主题编号相同的分区分给同一个成员，依赖 `range` 的 join 会因此出错。使用自动提交时，Java 消费者在重新加入之前提交，撤销分区时不再提交，因此新的所有者会重复处理这期间已处理的记录。
    .action = 把 `partition.assignment.strategy` 设为 `org.apache.kafka.clients.consumer.CooperativeStickyAssignor`。
    .note = 只配置了 eager 分配器的 Java 消费者组需要两轮滚动重启：先加入该分配器，再去掉其他分配器。librdkafka 的重平衡回调必须调用 `incremental_assign` 和 `incremental_unassign`。
lesson-short-batches =
    .action = 让每批记录的处理时间短于 `session.timeout.ms`。
    .note = 否则 Java 成员在每次重平衡中都会丢失分区。
lesson-commit-cooperative =
    .warning = 前提是上一次 poll 的记录已全部处理完，否则其余记录会丢失。
    .action = 要避免重复，请在 `onPartitionsRevoked` 中调用 `commitSync()`。
    .note = 请在其中捕获提交失败的异常，并重写 `onPartitionsLost`，使它不提交。它默认会调用 `onPartitionsRevoked`，而此时的提交会失败；异常若未被捕获，`poll()` 就会抛出异常，可能导致消费者退出。
lesson-find-coordinator =
    .action = 如果加载完成一分钟后某个消费者仍未找到新的协调器，请重启客户端并升级其版本。
    .note = 未提交的记录会被再次处理。
lesson-slow-load =
    .warning = 不要删除它的日志段，否则会丢失已提交的 Offset。
    .action = 如果加载缓慢，请检查该组 Offset 分区的大小，以及日志清理线程是否在运行。
lesson-save-each-time =
    .warning = 在 kaas 中，迁移可能回退或抹掉已提交的 Offset，尤其是组回到曾服务过它的 broker 时。Offset 被回退会造成记录重复。Offset 被抹掉之后，使用 `auto.offset.reset=latest` 的消费者会跳过记录；使用 `earliest` 的则会重新处理所有保留的记录。
    .action = 每次重启之前，把 Offset 保存到新文件，并保留每一份快照。
    .note = 快照成功之前不要重启。
lesson-plan =
    .action = 根据该快照制定重启计划，并按计划执行。
    .note = 计划会列出需要停止的消费者，并逐个重启 broker。Kubernetes 发起的重启与崩溃影响相同。
lesson-one-member-each =
    .action = 重启下一个 broker 之前，确认每个迁移过的组的成员数等于消费者数。
    .note = 迁移后两个消费者可能共用一个成员 ID（`kaas-orrery learn shared-member-id`）。
lesson-reset-not-delete =
    .warning = 如果该组上次迁移后还没有消费者加入，重置可能回退或抹去它在其他主题上的 Offset。请先保存它们。
    .action = 重置 Offset，而不要删除该组。
    .note = 该命令会等到该组变为 Empty。kaas 的删除仍有此问题（2026 年 8 月）。
lesson-read-log =
    .action = 查看协调器的日志。
    .note = broker 重启过的话，也要查看原协调器的日志。
lesson-stop-slow =
    .action = 若某消费者的 `last-poll-seconds-ago` 远超平常的批次耗时，请停止它。
    .note = 重平衡通常会立即完成；若强行终止，则在 45 秒之后。它未提交的记录会再处理一次。
lesson-fewer-records =
    .action = 减小 `max.poll.records`。
    .note = 任何慢批次都会拖延重平衡。
lesson-pause =
    .warning = 请关闭自动提交（librdkafka：`enable.auto.offset.store=false`），并且只提交已处理的记录。否则，崩溃会丢失已提交但尚未处理的记录。
    .action = 如果在另一个线程中处理记录，须调用 `pause()` 并继续 poll。
lesson-find-pause = 查明进程停顿的原因。
lesson-session =
    .action = 让 `session.timeout.ms` 大于最长的停顿。
    .note = 超时越长，崩溃的消费者的分区无人读取的时间也越长（`kaas-orrery learn killed-consumer`）。
lesson-wait-for-leader =
    .action = 等待 `session.timeout.ms`，默认为 45 秒。
    .note = 之后该组通常会重平衡，已提交的 Offset 不受影响。在 kaas 中，恢复大约需要 75 秒（2026 年 8 月）。只有其他消费者此后仍然卡住时，重启它们才有用。
lesson-close =
    .warning = 请先处理完当前批次：启用自动提交时，关闭会连同其中未处理的记录一起提交，使其丢失。
    .action = 停止时调用 `close()`，使动态成员立即离开。
    .note = 静态成员会保留到会话过期；classic 协议下的 Kafka Streams 也是如此，除非其 `CloseOptions` 要求离开。
lesson-normal =
    .action = 只有在没有发布却反复重平衡时才需要排查。
    .note = 这两种错误都是协议的一部分，尽管 kafkajs 以 ERROR 级别记录重平衡。
lesson-start-again =
    .warning = 超过主题 `retention.ms` 的记录即使从未被读取，也可能被删除。
    .action = 重新启动消费者。
    .note = 只有处理速度快于写入速度，积压才会下降。
lesson-more-partitions =
    .warning = 增加分区无法撤销，并且会把键映射到其他分区，破坏同一个键的记录顺序。使用 `auto.offset.reset=latest` 时，消费者还会跳过新分区被分配之前写入的记录。
    .action = 只有主题的分区数多于组的成员数时，才增加消费者。
    .note = 分配器平衡的是分区数量而不是流量，而且各不相同：Java 的 sticky 分配器会拆分的主题，librdkafka 的可能整个交给一个成员。
lesson-idempotent = 让处理逻辑可以安全地重复执行。
lesson-commit-often =
    .warning = 只提交已处理记录的 Offset，否则崩溃会丢失其余记录。
    .action = 要减少重复，请更频繁地提交，并在关闭前提交。
    .note = 也可以在 `onPartitionsRevoked` 中提交。请在其中捕获提交失败的异常，并重写 `onPartitionsLost`，使它不提交。它默认会调用 `onPartitionsRevoked`，而此时的提交会失败；异常若未被捕获，`poll()` 就会抛出异常，可能导致消费者退出。
lesson-retention = 让主题的 `retention.ms` 大于最长的消费延迟。
lesson-delete-isolated =
    .warning = 删除 pod 之前请先保存 Offset，因为更换协调器可能回退或抹掉它们（`kaas-orrery learn move-rewinds-offsets`）。
    .action = 找到被隔离的 broker，并删除它的 pod。
    .note = 隔离期间的提交即使成功也可能已丢失，这些记录会再处理一次。kaas 仍有此问题（2026 年 8 月）。
lesson-static-return =
    .action = 在 `session.timeout.ms` 之内以相同的主题重启消费者。
    .note = 在 Kafka 2.3 及以后的版本中，这样不会重平衡。使用 `group.protocol=consumer` 时请正常关闭它：崩溃后，在旧会话过期之前，它会因 `UNRELEASED_INSTANCE_ID` 而失败。
lesson-static-topic =
    .condition = 在 classic 协议下，重启时新增的主题可能直到下一次重平衡才被分配。如果没有新增主题，请跳过此步。
    .warning = 请让新主题从最早的 Offset 开始消费，否则消费者组会跳过此前写入的记录。
    .action = 所有成员都订阅了新主题之后，让其中一个停止超过会话超时，以强制重平衡。
    .note = 然后确认新主题已被分配。
lesson-no-static =
    .action = 去掉使用 kaas 的消费者的 `group.instance.id`。
    .note = 在 kaas 上，静态成员的重启会使整个组停顿约 45 秒（2026 年 8 月）。
lesson-each-partition =
    .action = 逐个分区排查。
    .note = 记录在分区内有序，跨分区则没有顺序保证。

## The notes of a report share one label, so their entries have titles of their own

runbook-note-title = { $name ->
    [assignment-leftover] 残留了 assignment.json 的临时文件
    [assignment-unknown-field] assignment.json 含有未知字段
    [broker-without-recent-commits] 某个 broker 上的组近期没有提交
    [entry-away-from-home] 组被固定在后备 broker 上
    [entry-differs-from-hash] 固定项与哈希结果不同
    [entry-without-offsets-file] 被固定的组没有 Offset 文件
    [fence-key-not-a-number] 生产者隔离记录的键无效
    [fences-in-all] Offset 文件中的 fence
    [fences-of-unknown-broker] 隔离文件不属于任何 broker
    [group-id-ends-in-blank] 组 ID 以空白结尾
    [group-id-ends-in-json] 组 ID 以 .json 结尾
    [groups-by-hash] 按哈希放置的组
    [groups-in-all] 被固定和未固定的组
    [groups-on-fallback] 组位于后备 broker 上
    [leftover-temporary-file] 残留了临时文件
    [load-by-broker] 每个 broker 上的组
    [nfs-tombstone] 卷上有 .nfs 文件
    [not-a-group-file] Offset 目录中的文件不属于任何组
    [offsets-file-without-offsets] Offset 文件中没有 Offset
    [offsets-unknown-field] Offset 文件含有未知字段
    [offsets-white-space] Offset 文件被手工编辑过
    [paths-outside] 快照含有卷之外的文件
    [producer-epoch-at-limit] 生产者的 epoch 接近上限
    [returning-broker-stays-light] 恢复的 broker 没有取回它的组
    [slot-empty] 事务槽文件为空
    [transaction-ongoing] 有未结束的事务
   *[empty-group-lag-small] 已停止的组有少量积压
}

delete-group-title = 删除不再使用的消费者组
delete-group-explanation = 只有没有成员的消费者组才能删除，它的 Offset 会一并删除。Kafka 也会在 `offsets.retention.minutes`（默认 7 天）之后自动删除空的组。kaas 从不自动删除。
delete-group-unused =
    .action = 确认该组没有成员，并且不会再有应用使用它。
    .note = 批处理作业在两次运行之间没有成员，使用 `assign()` 的消费者从来不是成员。
delete-group =
    .warning = 再回到该组的消费者会从 `auto.offset.reset` 指定的位置开始。
    .action = 删除该组。
    .note = 启用 ACL 时，这需要对该组的 Delete 权限。
delete-group-new-id =
    .action = 不要再使用这个组 ID。
    .note = 其他 broker 的缓存中可能仍有旧的 Offset。参见 `kaas-orrery runbook deleted-group-comes-back`。
state-dead-title = 消费者组的状态 Dead 是什么意思？
state-dead-explanation = 状态 Dead 表示协调器不知道该组：它从未存在、已被删除或已经过期。这并不表示消费者崩溃了。有 Offset 但没有成员的组是 Empty。Kafka 4 会改为报告该组不存在。
state-dead-check = 检查组 ID 的拼写，并确认该地址属于消费者所在的集群。
state-dead-offsets =
    .action = 如果该组确实存在过，请在启动消费者之前恢复它的 Offset。
    .note = 否则消费者会从 `auto.offset.reset` 指定的位置开始。参见 `kaas-orrery runbook offsets-expired` 和 `kaas-orrery runbook offsets-deleted`。
first-poll-title = 第一次 poll 需要 3 秒
first-poll-explanation = 消费者加入空的经典协议消费者组时，协调器会先等待更多成员，再分配分区。Kafka 等待 `group.initial.rebalance.delay.ms`（默认 3 秒），如果又有成员加入，还会再等一次。kaas 同样等待 3 秒。这是无害的。
first-poll-loop =
    .action = 在循环中调用 `poll()`。
    .note = 第一次结果为空，并不表示主题中没有记录。
first-poll-tests =
    .action = 在用于测试的 Kafka broker 上，设置 `group.initial.rebalance.delay.ms=0`。
    .note = 在生产环境中，这个延迟可以为每个稍晚启动的消费者省去一次重平衡。
not-listed-title = 消费者在读取，但它的组不在列表中
not-listed-explanation = 使用 `assign()` 的消费者不加入消费者组，所以它的组要在提交之后才会列出。Flink 和 Spark 就是这样读取的。列表中也不会有你没有 Describe 权限的组。
not-listed-check =
    .action = 在消费者使用的地址上，按组 ID 查看该组。
    .note = 授权错误表示 ACL 隐藏了该组。使用 `assign()` 时，没有 CONSUMER-ID 的行是正常的。
not-listed-commit = 如需看到该组及其消费延迟，请为消费者设置 `group.id`，并让它提交 Offset。
