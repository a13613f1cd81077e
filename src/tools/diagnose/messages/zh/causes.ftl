# The catalogue of causes, the runbook and drills.

poll-timeout-title = 消费者两次 poll 的间隔过长
poll-timeout-repair = 让每次 poll 及时发生
poll-timeout-explanation = 应用未在 `max.poll.interval.ms` 之内调用 `poll()`，消费者因此放弃了成员身份。它的分区转给其他成员，下一次提交失败，未提交的记录会被再次处理。
poll-timeout-confirmation = 消费者会记录 { $library ->
    [librdkafka] `MAXPOLL`
    [kafka-python] poll 已超时
    [aiokafka] `LeaveGroup request succeeded`，但不说明原因
   *[any] `poll timeout has expired`（Java）或 `MAXPOLL`（librdkafka）
}；除静态成员外，协调器会记录一次 LeaveGroup。{ $java ->
    [no] {""}
   *[any] Java 指标 `time-between-poll-max` 给出最长间隔。
}从未加入组的客户端（`assign()`、重置工具）并非处理过慢：有成员的组会拒绝它的提交。
poll-timeout-advice-batch =
    .action = 让每批处理在 poll 间隔内完成。
    .note = 调低 { $batch }，或把 { $poll } 调到高于最慢一批的处理时间。卡住的消费者也会因此更久地占用分区。
poll-timeout-advice-librdkafka = 把 { $poll } 调到高于最长处理时间。
poll-timeout-advice-pause =
    .warning = 在把工作交给其他线程之前，请设置 `enable.auto.offset.store=false` 并在处理之后存储每个 Offset，否则崩溃会丢失记录。
    .action = 如果处理时间没有上限，请暂停这些分区并继续 poll，由另一个线程完成工作。
    .note = { commit-during-rebalance-advice-store }
poll-timeout-advice-kafkajs = 在 `eachMessage` 或 `eachBatch` 的耗时处理中调用 `heartbeat()`，并把 `rebalanceTimeout` 调到高于最长处理时间。
poll-timeout-advice-sarama = `session.Context()` 结束后应立即从 `ConsumeClaim` 返回，并让 { $poll } 高于最长处理时间。
poll-timeout-advice-kafka-go =
    .action = 传给 `Generation.Start` 的函数须在其 context 结束后的 { $poll } 之内返回。
    .note = 该客户端没有 poll 间隔限制。
poll-timeout-advice-franz-go = 使用 `kgo.BlockRebalanceOnPoll` 时，请用 `PollRecords` 限制每批的大小，并在 { $poll } 之内调用 `AllowRebalance`。
poll-timeout-advice-aiokafka = 除非设置 { $batch } 或传入 `max_records`，否则 `getmany()` 返回的记录数没有上限。
poll-timeout-advice-spring =
    .action = 检查错误处理器的退避时间。
    .note = 它也计算在内；延迟较长时请使用 `ContainerPausingBackOffHandler`，它会继续 poll。
poll-timeout-advice-streams = 检查 processor 和 punctuator 中的阻塞调用；它们在执行 poll 的线程上运行。
poll-timeout-advice-worker =
    .action = 通过线程转储找出在启动或停止时阻塞 herder 线程的 connector 或任务。
    .note = 如果只是较慢，请在 worker 配置中调高 { $poll }。
poll-timeout-advice-task = 请在 connector 配置中设置这些项，并检查 `put()` 写入的目标系统。
poll-timeout-advice-no-records =
    .condition = 如果该组不读取记录而只用于选举 leader（如 Schema Registry），调整消费者配置没有作用。
    .action = 请通过线程转储找出阻塞该成员线程的原因，并检查进程是否有长时间的 GC 停顿。

session-timeout-title = 消费者停止发送心跳
session-timeout-repair = 查明心跳停止的原因
session-timeout-explanation = 协调器在整个会话超时内没有收到心跳，于是移除了该成员。进程可能被终止、冻结或与网络断开。会话过期之前，它的分区无人消费。
session-timeout-confirmation = 协调器日志会显示 `heartbeat expiration` 或 `session expired`{ $system ->
    [kafka] {""}
   *[any] ；kaas 不记录这两者
}。在此之前，消费者日志若有一段空白，问题多在其进程；若有请求超时，则多在协调器或网络。
session-timeout-advice-kafkajs =
    .action = 客户端在处理函数运行期间不发送心跳。
    .note = 请在耗时处理中调用 `heartbeat()`。
session-timeout-advice-kafkajs-timeout = 如果处理过程中无法调用它，请把 `sessionTimeout` 调到高于最长处理时间。
session-timeout-advice-aiokafka =
    .action = 心跳与应用代码共用事件循环。
    .note = 请设置 `enable_auto_commit=False`，把阻塞调用放入 `run_in_executor`，await 其结果后再调用 `commit()`。否则自动提交会在处理期间提交 `getmany()` 返回的全部记录，崩溃时会丢失尚未处理的记录。
session-timeout-advice-kafka-python =
    .action = 心跳由 Python 线程发送。
    .note = 请检查长时间持有 GIL 的原生代码，且不要跨 `fork()` 使用消费者。
session-timeout-advice-broker =
    .action = 如果会话只在连接某一个 broker 时超时，请先检查该 broker 以及到它的网络。
    .note = 调高会话超时只会掩盖故障。
session-timeout-advice-process = 检查进程是否因内存不足被终止、出现长时间 GC 停顿或网络故障。
session-timeout-advice-close = 退出时请关闭消费者；即便如此，静态成员{ $java ->
    [no] 仍会
   *[any] 以及 classic 协议下默认配置的 Kafka Streams 仍会
}留在组内。
session-timeout-advice-classic =
    .or = 或者容忍停顿
    .action = 调高 { $session }。
    .note = 发现崩溃所需的时间也会变长。
session-timeout-advice-consumer =
    .or = 或者容忍停顿
    .action = 请运行 `{ $bin }kafka-configs{ $sh } { $connection } --alter --entity-type groups --entity-name { $group } --add-config consumer.session.timeout.ms=60000`。
    .note = 超过 60 秒时，须先调高 broker 的 `group.consumer.max.session.timeout.ms`。
session-timeout-advice-streams =
    .or = 或者容忍停顿
    .action = 使用 `group.protocol=streams` 时，请运行 `{ $bin }kafka-configs{ $sh } { $connection } --alter --entity-type groups --entity-name { $group } --add-config streams.session.timeout.ms=60000`。
    .note = 超过 60 秒时，须先调高 broker 的 `group.streams.max.session.timeout.ms`。这类组用 `kafka-streams-groups.sh` 查看。

member-churn-title = 消费者反复加入和离开
member-churn-repair = 避免消费者反复离开
member-churn-explanation = 每次加入和离开都会触发重平衡。常见来源是反复重启、自动扩缩容，以及使用相同 `group.id` 的健康检查或脚本。发布期间出现几次重平衡是正常的。
member-churn-confirmation = 协调器日志会显示哪个客户端 ID 反复加入，该客户端的日志会显示它关闭的原因。{ $system ->
    [kafka] {""}
   *[any] 在 kaas 上，请多次运行 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members`。
}
member-churn-advice-source = 让消费者持续运行，不要反复创建。
member-churn-advice-scripts = 健康检查和脚本应使用各自的组 ID；新的组没有 Offset。
member-churn-advice-worker =
    .action = 查明 worker 重启的原因。
    .note = 已离开的 worker 的任务最长在 `scheduled.rebalance.max.delay.ms`（默认 5 分钟）内不会被重新分配。
member-churn-advice-kafkajs =
    .action = 请在其日志中查找 `Crash`。
    .note = 处理函数抛出的错误在重试耗尽后会使消费者重启。
member-churn-advice-sarama =
    .warning = 任何一个 `ConsumeClaim` 返回都会结束整个会话并触发重平衡。
    .action = 记录处理失败时，请先重试或将其存入死信主题，再继续处理：标记后面的记录会使提交越过失败的记录，导致它丢失。
    .note = 两者都不成功时，请不要标记，直接返回。
member-churn-advice-static =
    .or = 或者改用静态成员
    .action = { $library ->
    [Sarama] 设置各自的 `Consumer.Group.InstanceId` 且 `Config.Version` 不低于 2.3 时
    [franz-go] 设置各自的 `kgo.InstanceID` 后
    [kafka-python] 在较新的版本中，设置各自的 `group_instance_id` 后
    [aiokafka] 在较新的版本中，设置各自的 `group_instance_id` 后
    [any] 设置各自的 `group.instance.id`（较新的 Python 客户端中为 `group_instance_id`，franz-go 中为 `kgo.InstanceID`，Sarama 中为 `Consumer.Group.InstanceId`，且 `Config.Version` 不低于 2.3）后
   *[other] 设置各自的消费者属性 `group.instance.id` 后
}，消费者在会话超时内重启不会触发重平衡，在此期间它的分区无人消费。
    .note = 在 classic 协议下，重启时新增的主题可能直到下一次重平衡才被分配：请让它从最早的 Offset 开始，否则消费者组会跳过记录；再让一个成员停止超过会话超时，以强制重平衡。
member-churn-advice-unreleased = 静态成员无法应对崩溃：旧会话过期之前，重启会因 `UNRELEASED_INSTANCE_ID` 而失败。

coordinator-moved-title = 协调器迁移到了另一个 broker
coordinator-moved-repair = 检查协调器迁移的原因
coordinator-moved-explanation = 某个 broker 停止、崩溃或恢复，该组改由另一个 broker 协调。消费者找到它之前，提交会失败。Kafka 会保留成员和已提交的 Offset。在 kaas 上，所有消费者都会收到 `UNKNOWN_MEMBER_ID` 并重新加入，而先于第一个 JoinGroup 到达的提交可能回退或抹掉其他分区的 Offset。
coordinator-moved-confirmation = 原协调器的日志会显示它为何停止。{ $java ->
    [no] { $library ->
        [librdkafka] 设置 `debug=cgrp` 后，消费者日志中的 `changing coordinator` 会给出两个 broker。
       *[any] 在 Kafka 上，新协调器此时会为 `__consumer_offsets` 记录 `Finished loading`。
    }
    [yes] Java 消费者日志中的 `Discovered group coordinator` 会给出两个 broker。
   *[any] 消费者日志中的 `Discovered group coordinator`（Java）或 `changing coordinator`（librdkafka，需设置 `debug=cgrp`）会给出两个 broker。
}
coordinator-moved-advice-offsets =
    .action = 检查 Offset 是否丢失：查找 `Found no committed offset`（Java），或将 `/data/__cluster/__consumer_offsets` 中该组的文件与之前的快照比较。
    .note = Offset 被抹掉的分区会从 { $start } 指定的位置重新开始，跳过或重复处理记录。Offset 被回退的分区会重复处理记录，且没有任何日志。
coordinator-moved-advice-restore =
    .action = 如果 Offset 已丢失，请恢复。
    .note = 在页面中或用 `kaas-orrery diff --restore` 比较新旧快照，可得到恢复步骤。
coordinator-moved-advice-wait = 确认消费者在一分钟内重新连接。
coordinator-moved-advice-reconnect = 如果有消费者未重新连接，请重启客户端（未提交的记录会被再次处理）并升级其版本。
coordinator-moved-advice-progress = 确认已提交的 Offset 仍在前进。
coordinator-moved-advice-restart = 如果有积压而一分钟内没有前进，请重启客户端（未提交的记录会被再次处理）。
coordinator-moved-advice-stopped = 如果这次迁移不在计划之内，请查明原协调器停止的原因。
coordinator-moved-advice-silent = 如果发往原协调器的请求超时，请检查该 broker 是否有长时间 GC 停顿、磁盘卡顿、主机或网络故障。
coordinator-moved-advice-kafka =
    .action = 今后重启时请使用受控关闭。
    .note = 用 SIGTERM 停止 broker，并留出时间。强制终止后，故障切换最长需要 `broker.session.timeout.ms`，默认为 9 秒。
coordinator-moved-advice-kaas =
    .action = 重启下一个 broker 之前，请用新的文件名备份 Offset 文件，并保留之前的快照。
    .note = 如果迁移已回退或抹掉 Offset，只有它们还存有这些 Offset。
coordinator-moved-advice-stable = 重启之前还要确认该组为 Stable 且每个消费者对应一个成员：`{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state`。
coordinator-moved-advice-check =
    .action = 之后请确认每个分区仍有已提交的 Offset。
    .note = 没有 Offset 的分区会跳过或重复处理记录。

coordinator-unavailable-title = 消费者组没有可用的协调器
coordinator-unavailable-repair = 让该组有可用的协调器
coordinator-unavailable-explanation = 消费者既无法加入，也无法提交。在 Kafka 中，该组所在的 `__consumer_offsets` 分区没有 leader，或同步副本不足。在两种系统中，协调器也可能被冻结或无法连接。
coordinator-unavailable-confirmation = 在 Kafka 上请保存 `{ $bin }kafka-topics{ $sh } { $connection } --describe --topic __consumer_offsets` 的输出，并与日志一起诊断。{ $system ->
    [kafka] {""}
   *[any] 在 kaas 上，请分析 `/data/__cluster` 的快照。
}
coordinator-unavailable-confirmation-stuck = 如果 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state` 有响应，说明协调器正常，只是这个客户端没有找到它。
coordinator-unavailable-confirmation-silent = 请在消费者所在主机和另一台主机上运行 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state`。都失败则问题多在 broker，只有一处失败则多在网络。如果都有响应，不要重启 broker，请在协调器日志中查找停顿或重启。
coordinator-unavailable-advice-replicas =
    .action = 如果持有该组 Offset 分区副本的 broker 已停止，请启动它们。
    .note = `{ $bin }kafka-topics{ $sh } { $connection } --describe --topic __consumer_offsets` 会列出它们。
coordinator-unavailable-advice-client = 如果一分钟后仍有客户端卡住，请重启并升级它；未提交的记录会被再次处理。
coordinator-unavailable-advice-replication =
    .action = 如果该主题只有一个副本，请用 `kafka-reassign-partitions.sh` 再增加两个。
    .note = 如果它不存在，请检查 `offsets.topic.replication.factor`。
coordinator-unavailable-advice-min-isr =
    .warning = `min.insync.replicas` 为 1 时，下一次故障可能丢失提交。
    .action = 让 `min.insync.replicas` 低于 `__consumer_offsets` 的副本因子。
    .note = 写入需要这么多个同步副本。
coordinator-unavailable-advice-topic =
    .action = 如果无法创建 `__consumer_offsets`，请启动更多 broker，或把 `offsets.topic.replication.factor` 设为不超过 broker 的数量。
    .note = 单个 broker 需要 `offsets.topic.replication.factor=1`。
coordinator-unavailable-advice-no-broker =
    .action = 如果没有任何 broker 被视为存活，请检查每个 broker 的 `listeners` 和 `advertised.listeners`，以及它能否连接控制器或 ZooKeeper。
    .note = 此时调整副本因子没有用。
coordinator-unavailable-advice-size = 如果无法保存分配方案，请查看协调器日志中的异常。
coordinator-unavailable-advice-limit = 若为 `RecordTooLargeException`，请调高 `__consumer_offsets` 的 `max.message.bytes`，或减少成员或主题。
coordinator-unavailable-advice-network = 如果协调器没有响应，请检查消费者能否连接其 `advertised.listeners` 中的地址。
coordinator-unavailable-advice-one-client = 如果只有一个客户端卡住，请重启该客户端。
coordinator-unavailable-advice-frozen = 如果 broker 被冻结，请重启它。
coordinator-unavailable-advice-refuses = 如果指定的协调器持续返回 `NOT_COORDINATOR`，请确认其 `advertised.listeners` 只指向它，而不是共用的负载均衡器。
coordinator-unavailable-advice-refused-client = 然后重启客户端（未提交的记录会被再次处理）并升级其版本。
coordinator-unavailable-advice-failed-load = 如果无效，请在 broker 日志中查找 `__consumer_offsets` 加载失败的记录，并重启该 broker。
coordinator-unavailable-advice-stuck = 如果迁移几分钟后某个客户端仍被拒绝，请重启该客户端（未提交的记录会被重复处理）并升级。
coordinator-unavailable-advice-listeners = 如果新进程也被拒绝，请检查协调器的 `advertised.listeners` 及其日志。
coordinator-unavailable-advice-load = 如果协调器无法加载其 Offset 分区，请查看日志中的异常。
coordinator-unavailable-advice-take-over =
    .warning = 不要删除该分区的文件：没有其他副本时，其中所有的组都会丢失 Offset。
    .action = 若有其他同步副本，请停止该 broker，由该副本接管。
coordinator-unavailable-advice-refuses-kaas =
    .action = 如果给出的协调器持续返回 `NOT_COORDINATOR`，请分析 `/data/__cluster` 的快照。
    .note = 各 broker 持有的 assignment.json 版本可能不同。
coordinator-unavailable-advice-kaas =
    .action = 检查该组协调器的 Pod 是否就绪并有响应。
    .note = 控制器不会替换冻结的 broker。接下来的步骤会替换它，因此如果它有响应，请跳过这些步骤。
coordinator-unavailable-advice-lease = 确认 `kubectl{ $scope } get lease kaas-controller` 给出的是运行中的 broker。
coordinator-unavailable-advice-analyze =
    .action = 如果 assignment.json 没有为该消费者组指定存活的 broker，请分析 kaas 卷的快照。
    .note = 分析结果会给出让该组重新获得协调器的步骤。
coordinator-unavailable-advice-absent =
    .action = 如果只有一个客户端长时间没有协调器，而集群中的其他客户端都在提交，请在下次发生时转储其线程，并升级它。
    .note = 重启会让它重新查找协调器，并重复处理上次提交之后的记录。
coordinator-unavailable-advice-volume =
    .warning = 在各组重新提交之前不要重启 broker。在较旧版本的 kaas 上，最新的 Offset 可能只存在于内存中。
    .action = 检查控制器写入 assignment.json 所在卷的剩余空间、inode、挂载和权限。
coordinator-unavailable-advice-api =
    .warning = Lease 不断易主期间不要重启 broker。每个新控制器都可能迁移消费者组，而迁移可能丢失已提交的 Offset。
    .action = 确认 broker 能无延迟地访问 Kubernetes API，并且有权更新控制器的 Lease。
coordinator-unavailable-advice-recompute =
    .action = 等待卷恢复写入。
    .note = kaas 不会重试失败的更新，因此即使恢复了也需要执行接下来的步骤。
coordinator-unavailable-advice-controller =
    .warning = 如果对卷的写入也失败过，请先修复卷，并让各组再次提交。在此之前，重启会造成记录重复；在较旧版本的 kaas 上还可能丢失已确认但只存在于内存中的 Offset。
    .action = 确认控制器在记录“heartbeat gRPC server exited”之后没有重启过。
    .note = 它在重启之前不会发送心跳。后续步骤只适用于这种情况。
coordinator-unavailable-advice-listed = 在新的快照中确认每个 broker 都被列为存活。

rebalance-timeout-title = 某个消费者拖延了重平衡
rebalance-timeout-repair = 让消费者及时重新加入
rebalance-timeout-explanation = 某个成员的会话仍然有效，但它没有在重平衡超时内重新加入或撤销分区。协调器等到超时后将其移除。使用 eager 分配器时，其他成员在此期间无法消费。
rebalance-timeout-confirmation = 协调器日志会给出被移除的成员。{ $library ->
    [Sarama] 请测量 `ConsumeClaim` 的耗时：重平衡开始后，它必须在 `Consumer.Group.Rebalance.Timeout`（默认 60 秒）内返回。
    [kafka-go] 请测量传给 `Generation.Start` 的函数的耗时：context 结束后，它们必须在 `RebalanceTimeout` 内返回。
    [franz-go] 请测量 `OnPartitionsRevoked` 以及 `AllowRebalance` 之前的处理耗时：它们必须在 `kgo.RebalanceTimeout` 内结束。
    [kafkajs] 请测量 `eachMessage` 或 `eachBatch` 的耗时：重平衡开始后，它必须在 `rebalanceTimeout` 内返回。
   *[any] 该消费者的日志会显示它当时在做什么；如果它仍然卡住，也可以查看线程转储。
}
rebalance-timeout-confirmation-listener = 在消费者卡住期间转储其调用栈，可以看到撤销监听器及其等待的对象。{ $java ->
    [no] {""}
   *[any] 事后，Java 消费者的指标 `partition-revoked-latency-max` 会给出近期最长的一次调用。
}
rebalance-timeout-confirmation-unserved = 在消费者等待期间转储其调用栈，可以看出它是在处理记录，还是停在重平衡回调中。
rebalance-timeout-advice-work = 缩小每批的处理量，并让重平衡回调尽快返回。
rebalance-timeout-advice-stop = 请停止卡住的消费者。
rebalance-timeout-advice-listener =
    .warning = 如果监听器不再等待未完成的工作，它就不能提交这些工作的 Offset，否则崩溃会丢失这些记录。
    .action = 如果撤销监听器阻塞，请通过线程转储查看它在等待什么，并为该等待设置超时。
    .note = 重启该消费者可以解除对组的阻塞，上次提交之后的记录会被再次处理。
rebalance-timeout-advice-pending =
    .action = 如果组在等待一个待加入成员，请查明该客户端为何中断加入。
    .note = 请在其日志中查找该 ID 过期前一个会话超时处的关闭、崩溃或重连。这种等待无需重启即可结束。
rebalance-timeout-advice-unserved =
    .action = 如果 librdkafka 在等待应用，请更频繁地调用 poll，并缩短重平衡回调。
    .note = 除非语言绑定代为调用，回调必须调用 `assign`、`unassign` 或其增量形式。重启卡住的消费者可使组恢复，但上次提交之后的记录会被重复处理。
rebalance-timeout-advice-limit =
    .or = 或者给该成员更多时间
    .action = 调高重平衡超时，即 { $poll }。
    .note = 这样该成员会留在组内，但其他成员要等得更久。
rebalance-timeout-advice-aiokafka =
    .or = 或者给该成员更多时间
    .action = 调高重平衡超时，即 `rebalance_timeout_ms`（默认等于 { $session }）。
    .note = 这样该成员会留在组内，但其他成员要等得更久。

coordinator-loading-title = 协调器仍在加载消费者组
coordinator-loading-repair = 等待协调器完成加载
coordinator-loading-explanation = 新协调器要读完整个 `__consumer_offsets` 分区，才会接受加入和提交。分区很大时耗时很长，通常是因为日志压缩已停止。kaas 没有这种加载过程。它在无法读取该组的 Offset 文件时返回此错误，参见 `offsets-file-refused`。
coordinator-loading-confirmation = 新协调器日志中的 `Finished loading` 给出耗时。它的 `log-cleaner.log` 可以说明压缩是否在运行。
coordinator-loading-advice-wait =
    .action = 如果正在加载，请等到出现 `Finished loading`。
    .note = 重启 broker 会使加载从头开始。
coordinator-loading-advice-client = 如果一分钟后仍有客户端卡住，请重启并升级它。
coordinator-loading-advice-cleaner = 如果 `__consumer_offsets` 持续增长，请用 `{ $bin }kafka-log-dirs{ $sh } { $connection } --describe --topic-list __consumer_offsets` 检查分区大小。
coordinator-loading-advice-repair = 如果有分区持续增长，请修复 log cleaner，其错误见 `log-cleaner.log`。

metadata-changed-title = 主题、分区或订阅发生了变化
metadata-changed-repair = 检查主题或订阅的变化
metadata-changed-explanation = 订阅的主题增加分区、匹配模式的主题出现或消失，或成员更改订阅时，消费者组都会重平衡。在 classic 协议下，静态成员重启时新增主题是个例外：该主题可能直到下一次重平衡才被分配。
metadata-changed-confirmation = { $java ->
    [no] 请检查当时是否有订阅的主题被创建、删除或增加了分区。
   *[any] 组 leader 日志中的 `cached metadata has changed` 会列出变化前后的分区数。
}使用 `group.protocol=consumer` 时，协调器日志会显示该变化。
metadata-changed-confirmation-skipped = 该分区必须是当时新增的，并且 `{ $bin }kafka-get-offsets{ $sh } { $connection } --topic { $topic } --time earliest` 给出的该分区 Offset 必须更小。
metadata-changed-advice-expected =
    .condition = 每次变化引起一次重平衡是正常的。
    .action = 如果反复重平衡，请缩小订阅模式的范围，并让所有成员订阅相同的主题。
metadata-changed-advice-new-partitions = 新分区没有 Offset：如果 { $start } 从末尾开始，它最初的记录会被跳过。
metadata-changed-advice-skipped =
    .action = 要补读被跳过的记录，请把所有新增分区重置到第一个 Offset。
    .note = 这些分区中所有已读的记录都会被重复处理。
metadata-changed-advice-earliest =
    .action = 再次添加分区之前，请把 { $reset } 设为 `earliest`。
    .note = 此后，消费者组若丢失某个分区的 Offset，也会从头重读该分区。
metadata-changed-advice-cooperative =
    .action = 在 { $assignor } 中使用 `CooperativeStickyAssignor` 后，成员可以继续消费不需要迁移的分区。
    .note = 切换时需要发布两次，第一次同时配置两种分配器。与 `range` 不同，它不会把多个主题的同号分区分给同一个成员。使用自动提交时，重平衡期间处理的记录可能被重复处理。
metadata-changed-advice-librdkafka =
    .warning = 更换分配器之前须停止所有成员。
    .action = 在 { $assignor } 中使用 `cooperative-sticky`，使成员可以继续消费不需要迁移的分区。
    .note = 此后重平衡回调必须使用 `incremental_assign` 和 `incremental_unassign`。与 `range` 不同，它不会把多个主题的同号分区分给同一个成员。
metadata-changed-advice-sarama =
    .action = 自 Sarama 1.61 起，使用 `NewBalanceStrategyCooperativeSticky()` 后，成员可以继续消费不需要迁移的分区。
    .note = 切换时需要发布两次，第一次同时配置两种策略。`Messages()` 关闭时 `ConsumeClaim` 必须返回。
metadata-changed-advice-kafka-go = 只有设置了 `WatchPartitionChanges`，新增分区才会触发重平衡。

offsets-expired-title = 已提交的 Offset 已过期
offsets-expired-repair = 重新设置 Offset，并避免其过期
offsets-expired-explanation = 该组没有成员的时间超过了 `offsets.retention.minutes`（默认 7 天），Kafka 因此删除了它及其 Offset。消费者现在从 `auto.offset.reset` 开始，会跳过或重复处理记录。对于仍在运行的组已不再订阅的主题，以及使用 `assign()` 的消费者，Offset 也会在最后一次提交之后经过同样的时间过期。新建的组同样没有 Offset；自 Kafka 4.0 起，查询任何不存在的组都会得到 `GROUP_ID_NOT_FOUND`。较早的版本还可能在空组的首次事务提交期间将其删除（KAFKA-19163）。
offsets-expired-confirmation = 最后一个消费者停止并经过一个保留期后，协调器日志会显示 `expired offsets`（Kafka 3）或 `tombstone records while cleaning up group metadata`（Kafka 4）。
offsets-expired-advice-reset =
    .action = 把该组重置到早于所有分区中最旧的未处理记录的 UTC 时间（`YYYY-MM-DDTHH:mm:SS.sss`）。
    .note = 时间偏晚会跳过记录，偏早会重复处理。把 `--execute` 换成 `--dry-run` 可预览 Offset。
offsets-expired-advice-retention =
    .action = 把 broker 的 `offsets.retention.minutes` 调到高于两次运行之间的最长间隔。
    .note = 该设置对所有组生效。

duplicate-instance-id-title = 两个消费者使用了相同的 group.instance.id
duplicate-instance-id-repair = 让每个消费者使用自己的 group.instance.id
duplicate-instance-id-explanation = 一个实例 ID 只能由一个成员持有。classic 协议会隔离较早的消费者。consumer 协议会拒绝较新的消费者，即使较早的那个已经崩溃、只是会话尚未过期。两种错误都是致命的。
duplicate-instance-id-confirmation = 请查看是否有两个消费者的日志包含相同的实例 ID。`{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members` 会显示哪台主机持有该 ID。
duplicate-instance-id-advice-unique =
    .action = 为每个消费者设置各自的实例 ID。
    .note = 例如使用 StatefulSet 的 pod 名称，并在启动新进程之前停止旧进程。
duplicate-instance-id-advice-task = 去掉 connector 的 `consumer.override.group.instance.id` 和 worker 的 `consumer.group.instance.id`：多个任务会得到相同的值。
duplicate-instance-id-advice-crash = 崩溃后，请等旧会话过期（默认 45 秒）再重启消费者，或去掉它的实例 ID。
duplicate-instance-id-advice-stale =
    .action = 如果使用该 ID 的唯一进程在故障转移后被隔离，请保留 ID 并重启该消费者。
    .note = 上次提交之后的记录会被重复处理。请升级低于 2.6.1 的 broker。

protocol-mismatch-title = 消费者的分配器或协议不受支持
protocol-mismatch-repair = 使用该组支持的分配器和协议
protocol-mismatch-explanation = 消费者无法加入。它与其他成员没有共同的分配器，或使用了 broker 不支持的分配器或协议版本，或 broker 拒绝在 classic 与 consumer 协议之间转换该组。
protocol-mismatch-confirmation = 将被拒绝的请求版本与 `{ $bin }kafka-broker-api-versions{ $sh } { $connection }` 的输出比较；版本过低时请升级客户端。将被拒绝的分配策略与 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state` 的输出比较。
protocol-mismatch-confirmation-malformed = 请使用消费者所用的地址运行 `kafka-broker-api-versions.sh --bootstrap-server "${"{BOOTSTRAP:?}"}"`，并通过 `--command-config` 传入其安全设置。如果同样失败，请先检查地址和这些设置，再检查客户端。
protocol-mismatch-advice-java =
    .action = 把该组当前的分配器加入 { $assignor }。
    .note = 更换分配器需要发布两次：先同时配置两者，再只保留新的。
protocol-mismatch-advice-librdkafka =
    .action = 把 `partition.assignment.strategy` 设为该组当前的分配器。
    .note = librdkafka 不能混用 eager 和 cooperative 分配器，在两者之间切换须先停止所有成员。
protocol-mismatch-advice-kafkajs =
    .action = 让所有成员使用相同的 `partitionAssigners`。
    .note = 其他客户端库没有默认的 `RoundRobinAssigner`。
protocol-mismatch-advice-other =
    .action = 使用 Go 或 Python 客户端时，请把该组当前的分配器加入消费者的分配器列表。
    .note = 如果客户端库没有该分配器，请让所有成员使用一种共有的分配器，例如 range。
protocol-mismatch-advice-unknown =
    .action = 把该组当前的分配器加入消费者的列表。
    .note = 如果客户端库没有它，请让所有成员使用共同支持的分配器，例如 range。
protocol-mismatch-advice-sarama = 该列表即 { $assignor }，默认只有 range；cooperative-sticky 需要 1.61 版本。
protocol-mismatch-advice-kafka-go = 该列表即 { $assignor }；没有 cooperative 分配器。
protocol-mismatch-advice-franz-go = 该列表即 { $assignor }，默认只有 cooperative-sticky。
protocol-mismatch-advice-kafka-python = 该列表即 { $assignor }；cooperative-sticky 需要 3.0 版本。
protocol-mismatch-advice-aiokafka = 该列表即 { $assignor }，默认只有 roundrobin。
protocol-mismatch-advice-streams =
    .action = 普通消费者不能把 Kafka Streams 的 `application.id` 用作自己的组 ID。
    .note = 新的组没有 Offset，请在首次运行前设置好（使用每行为 `TOPIC,PARTITION,OFFSET` 的文件）。
protocol-mismatch-advice-worker =
    .action = 任何消费者都不能使用 worker 的 `group.id`，包括 sink connector 的组 `connect-NAME`。
    .note = 新的组没有 Offset，请在首次运行前设置好（使用每行为 `TOPIC,PARTITION,OFFSET` 的文件）。
protocol-mismatch-advice-group =
    .action = 如果另一个应用使用了相同的组 ID，请为它单独设置一个。
    .note = 新的组没有 Offset，请在首次运行前设置好（使用每行为 `TOPIC,PARTITION,OFFSET` 的文件）。
protocol-mismatch-advice-assignor = 遇到 `UNSUPPORTED_ASSIGNOR` 时，消费者应不指定服务端分配器，或指定 broker 的 `group.consumer.assignors` 之一。
protocol-mismatch-advice-remote = 去掉或改正消费者属性 `group.remote.assignor`。默认的 `uniform` 不保证多个主题的同号分区分给同一成员，`range` 可以。
protocol-mismatch-advice-classic = 遇到 `UNSUPPORTED_VERSION` 时，请设置消费者属性 `group.protocol=classic`。
protocol-mismatch-advice-version = 除非集群运行 Kafka 4.0 或更高版本并启用了特性 `group.version=1`，否则请使用 classic 协议。
protocol-mismatch-advice-version-kaas = 请使用 classic 协议，因为 kaas 不支持 consumer 协议。
protocol-mismatch-advice-migration =
    .action = 如果 broker 拒绝转换该组，请在其日志中查看原因：`group.consumer.migration.policy`、组的规模，或自定义分配器的数据。
    .note = 请消除该原因，或停止所有成员后以同一种协议启动。空组可以转换，并保留其 Offset。
protocol-mismatch-advice-old =
    .action = 如果 broker 版本太旧，不支持该行提到的配置，请升级 broker 或删除该配置。
    .note = 没有 `group.instance.id`，每次重启都会引发重平衡。没有 `exactly_once_v2`，记录可能被重复处理和写出。
protocol-mismatch-advice-assign-call = 在重平衡回调中，使用 `cooperative-sticky` 或 `group.protocol=consumer` 时请调用 `incremental_assign` 和 `incremental_unassign`；使用 eager 分配器时请调用 `assign` 和 `unassign`。
protocol-mismatch-advice-malformed = 如果客户端无法解析响应，请检查端口、TLS 与 SASL 设置以及代理。
protocol-mismatch-advice-try-java = 如果都正确，请用 Java 客户端连接同一个 broker 试试。
protocol-mismatch-advice-malformed-kaas = 请使用 Java 客户端，或升级到 kaas 0.3.17 或更高版本。在此之前，librdkafka 和 kafkajs 无法解析它对较旧请求版本的响应。

not-authorized-title = 客户端没有该组或某个主题的权限
not-authorized-repair = 修正客户端的登录信息或 ACL
not-authorized-explanation = 消费者的 principal 没有该组或某个主题的 Read 权限。两者都需要。较旧版本的 kaas 不检查组的权限，因此升级可能引发此问题。
not-authorized-confirmation = 在 Kafka 上，broker 的授权日志会给出被拒绝的 principal。如需列出该组的 ACL，请运行 `{ $bin }kafka-acls{ $sh } { $connection } --list --group { $group } --resource-pattern-type match`。
not-authorized-confirmation-topic = 在 Kafka 上，broker 的授权日志会给出被拒绝的 principal。如需列出该主题的 ACL，请运行 `{ $bin }kafka-acls{ $sh } { $connection } --list --topic { $topic } --resource-pattern-type match`。
not-authorized-advice-acl = 检查组 ID 是否拼写有误。
not-authorized-advice-grant =
    .action = 如果组 ID 无误，请授权：`{ $bin }kafka-acls{ $sh } { $connection } --add --allow-principal "User:${"{PRINCIPAL:?}"}" --operation Read --group { $group }`。
    .note = 如果该组原本没有 ACL 且启用了 `allow.everyone.if.no.acl.found`，其他 principal 会因此失去访问权限。
not-authorized-advice-changed = 如果消费者此前工作正常，请查明发生了什么变化：ACL、凭据还是 principal。
not-authorized-advice-authorizer = 如果都没有变，请在 broker 日志中查看授权器是否不可用或仍在加载。
not-authorized-advice-topic = 如果涉及主题，请检查主题名是否拼写有误。
not-authorized-advice-grant-topic =
    .action = 如果主题名无误，请授权：`{ $bin }kafka-acls{ $sh } { $connection } --add --allow-principal "User:${"{PRINCIPAL:?}"}" --operation Read --topic { $topic }`；生产者需要的是 `Write`。
    .note = 如果该主题原本没有 ACL 且启用了 `allow.everyone.if.no.acl.found`，其他 principal 会因此失去访问权限。
not-authorized-advice-task = sink connector 的组是 `connect-NAME`。它的凭据来自 `consumer.` 和 `consumer.override.` 设置，而不是 worker 自己的凭据。
not-authorized-advice-streams = 组 ID 即 `application.id`。
not-authorized-advice-kaas = 在启用了 ACL 的 kaas 上，管理工具也需要组的权限：查看需要 Describe，重置 Offset 需要 Read，删除组或其 Offset 需要 Delete。

invalid-session-timeout-title = 会话超时不在 broker 允许的范围内
invalid-session-timeout-repair = 把会话超时调到 broker 允许的范围内
invalid-session-timeout-explanation = 会话超时低于 `group.min.session.timeout.ms` 或高于 `group.max.session.timeout.ms` 的消费者会被 broker 拒绝。默认值分别为 6 秒和 30 分钟。
invalid-session-timeout-confirmation = 请将消费者的会话超时与 broker 的 `server.properties` 中的这两项设置比较，或将两份配置一起诊断。
invalid-session-timeout-advice-range = 把 { $session } 设在 broker 的 `group.min.session.timeout.ms` 与 `group.max.session.timeout.ms` 之间。
invalid-session-timeout-advice-duration = 该值的类型是 `time.Duration`：请写成 `30 * time.Second`，因为单独的数字表示纳秒。

conflicting-settings-title = 消费者的配置相互矛盾或不起作用
conflicting-settings-repair = 修正消费者的配置
conflicting-settings-explanation = 配置相互矛盾时，客户端要么拒绝启动，要么不断失去成员资格。被框架忽略的键不会改变默认值。
conflicting-settings-confirmation = 消费者实际生效的配置会显示这些值；Java 客户端启动时会以 `ConsumerConfig values` 记录配置。诊断该日志即可检查这些值。
conflicting-settings-advice-heartbeat = 把 { $heartbeat } 设为不超过 { $session } 的三分之一。
conflicting-settings-advice-classic =
    .action = 使用 consumer 协议时，请去掉 { $session } 和 { $heartbeat }。
    .note = 它们由 broker 控制。
conflicting-settings-advice-assignor = 该协议在 broker 上分配分区，因此还须去掉 { $assignor }。
conflicting-settings-advice-poll = 把 { $poll } 设为不小于 { $session }；否则 librdkafka 无法启动。
conflicting-settings-advice-state =
    .action = 如果 Kafka Streams 的状态目录被锁定，请停止较早的实例，或为每个实例设置各自的 `state.dir`。
    .note = 使用新目录的实例要先恢复状态才会处理记录。
conflicting-settings-advice-value =
    .action = 请修正 `.properties` 文件中 Java 不接受的每个值。
    .note = 值一直延续到行尾，因此引号、单位、分号和注释都是值的一部分。请把注释单独写成一行。librdkafka 还接受其他一些值，例如 `smallest` 和 `range`。
conflicting-settings-advice-ignored =
    .action = 请把被忽略的键移到框架会读取的位置：Spring Boot 中是 `spring.kafka.consumer.properties.`，connector 中是 `consumer.override.`，Connect worker 中是 `consumer.`，Quarkus 和 Micronaut 中是 `kafka.` 或对应的 channel。
    .note = Spring Cloud Stream 从 binding 的 `group` 读取组 ID；更改后的组没有 Offset，请先设置好。

sync-timeout-title = 消费者已加入但没有发送 SyncGroup
sync-timeout-repair = 找出没有发送 SyncGroup 的消费者
sync-timeout-explanation = 某个成员完成了 JoinGroup，却没有在重平衡超时内发送 SyncGroup，因此被移除。如果它是组 leader，这段时间内所有成员都得不到分配方案。
sync-timeout-confirmation = 协调器日志中的 `pending sync request expiration` 一行给出了该成员。该消费者的日志和线程转储会显示它停在何处。
sync-timeout-advice-restart =
    .action = 如果该消费者尚未重新加入，请重启它。
    .note = 其他消费者会在没有它的情况下继续。
sync-timeout-advice-leader = 如果它是 leader，请检查自定义分配器是否过慢，或元数据请求是否被阻塞。

group-full-title = 消费者组已达到成员数上限
group-full-repair = 为该组腾出名额
group-full-explanation = broker 限制了成员数量，并拒绝更多的消费者。已崩溃的成员在会话过期前仍计入总数。
group-full-confirmation = 请将 broker 的 `server.properties` 中的上限与 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state` 中的 #MEMBERS 比较。
group-full-advice-classic = 减少消费者，或调高 broker 的 `group.max.size`。
group-full-advice-consumer = 减少消费者，或调高 broker 的 `group.consumer.max.size`。
group-full-advice-idle = 超出分区数的成员处于空闲状态。
group-full-advice-spring = 每个监听器增加的成员数等于其 `concurrency`。
group-full-advice-streams = 每个实例会增加 `num.stream.threads` 个成员。
group-full-advice-task = 每个任务都是一个成员；`tasks.max` 限制任务的数量。

duplicate-member-id-title = 两个消费者共用一个成员 ID
duplicate-member-id-repair = 让每个消费者使用自己的成员 ID
duplicate-member-id-explanation = 每个 kaas 进程都从 0 开始为成员 ID 编号。故障切换后，新协调器把另一个消费者仍持有的 ID 分配了出去。它把两者当作同一个成员，于是它们消费相同的分区。
duplicate-member-id-confirmation = 两个消费者日志的最后一条 `Successfully joined group` 具有相同的 `memberId`。
duplicate-member-id-advice-restart =
    .action = 重启其中一个消费者，使它获得新的成员 ID。
    .note = 该组不会自行恢复。

offset-out-of-range-title = 消费者的 Offset 已不在日志中
offset-out-of-range-repair = 决定消费者从何处继续
topic-recreated-title = 主题被重新创建
offset-out-of-range-explanation = 消费者请求的 Offset 在分区中不存在。通常是记录在被读取之前已因保留策略被删除；也可能是日志被截断或主题被重建，Java 可能把后者也记录为截断。消费者会重置位置，从而跳过或重复处理记录；没有重置策略时则会报错。
offset-out-of-range-confirmation = 请将消费者报错中的 Offset 与 `{ $bin }kafka-get-offsets{ $sh } { $connection } --topic { $topic } --time earliest` 及 `--time latest` 的结果比较。
offset-out-of-range-advice-retention =
    .action = 请让主题的 `retention.ms` 和 `retention.bytes` 足以容纳最大的积压。
    .note = 已删除的记录只能从数据源重新写入。
offset-out-of-range-advice-reset =
    .condition = 如果 { $reset } 从末尾开始，剩余的积压也会被跳过。仅在需要这些记录时才继续。
    .action = 把所有消费者受影响的分区重置到最早的 Offset。
    .note = 跳转之后已读取的记录会重复。
offset-out-of-range-advice-backlog =
    .condition = 如果 { $reset } 从末尾开始，剩余的积压也会被跳过。仅在需要这些记录时才继续。
    .action = 把该分区重置到最早的 Offset。
    .note = 跳转之后已读取的记录会重复。
offset-out-of-range-advice-kafka-go =
    .condition = 此时 reader 不使用 { $reset }。低于第一个 Offset 时，它会跳到第一个 Offset。超出最后一个 Offset 时，它会保留自己的 Offset 并等待日志增长到该位置，因此会跳过低于该 Offset 的新记录。
    .action = 如果主题被重建过，请重置消费者组。
    .note = 已从新主题读取的记录会被重复处理。
offset-out-of-range-advice-truncated =
    .warning = 日志被截断后，新记录会复用已丢失记录的 Offset，请将已处理的数据与数据源核对。
    .action = 如果主题被重建过，请把该组重置到 Offset 0；否则，若该组已越过截断点，请重置到截断点。
offset-out-of-range-advice-recreated =
    .action = 要从头读取重新创建的主题，请重置该组。
    .note = 已从新主题读取的记录会被重复处理。
offset-out-of-range-advice-no-policy =
    .action = 如果分区没有 Offset 且 `auto.offset.reset` 为 `none`，请选择它的起始位置。
    .note = `earliest` 会读取它的全部记录。如果该组以前读过它，请改为恢复它的 Offset。
offset-out-of-range-advice-election =
    .action = 为避免截断，请保持 `unclean.leader.election.enable=false`，并以 `acks=all` 写入。
    .note = 此时没有同步副本的分区会保持离线。

offsets-deleted-title = 消费者组或其 Offset 被删除
offsets-deleted-repair = 从删除中恢复
offsets-deleted-explanation = 管理请求删除了该组或其 Offset，或者主题被删除时其 Offset 也被一并删除。消费者现在按重置策略确定起点，会跳过或重复处理记录。
offsets-deleted-confirmation = 在 Kafka 上，组被删除时协调器日志会显示 `The following groups were deleted`。{ $java ->
    [no] {""}
   *[any] Java 消费者下次启动时会记录 `Found no committed offset`。
}
offsets-deleted-advice-kaas =
    .action = 用文件设置最后已知的 Offset，并以 `TOPIC,PARTITION,OFFSET` 的格式列出该组的所有分区；kaas 可能回退或抹掉未列出分区的 Offset。
    .note = Offset 偏大会跳过记录，偏小会重复处理。
offsets-deleted-advice-source = 找出执行删除的脚本、operator 或人员。
offsets-deleted-advice-permission = 在 Kafka 上，请限制对组和主题的 Delete 权限。

unstable-offsets-title = 未结束的事务阻塞了已提交的 Offset
unstable-offsets-repair = 结束未完成的事务
unstable-offsets-explanation = 某个生产者把该组的 Offset 加入了尚未结束的事务。在事务提交、中止或超时之前，分区的下一个持有者无法获取已提交的 Offset，也就无法消费该分区。
unstable-offsets-confirmation = 消费者日志会反复出现 `still have unstable offsets` 或 `UNSTABLE_OFFSET_COMMIT`。如需找出该事务，请运行 `{ $bin }kafka-transactions{ $sh } { $connection } list` 并查找 `Ongoing`。
unstable-offsets-advice-wait =
    .action = 等待事务超时，默认为 60 秒。
    .note = 若要提前中止，请用相同的事务 ID 重启生产者。缩短超时可以减少等待，但会中止较慢的事务。
unstable-offsets-advice-hanging = 如果超时后仍未结束，请对协调器运行 `{ $bin }kafka-transactions{ $sh } { $connection } find-hanging --broker-id "${"{BROKER:?}"}"`。
unstable-offsets-advice-abort = 只中止 `find-hanging` 列出的事务；其中的 Offset 会被丢弃，记录会被再次处理。

unclean-shutdown-title = 消费者未离开消费者组就重启了
unclean-shutdown-repair = 在停止时关闭消费者
unclean-shutdown-explanation = 旧进程结束时没有发送 LeaveGroup，因此其成员会留在组内直到会话过期。在此期间它的分区无人消费；在 classic 协议下，新进程触发的重平衡也要等待它。
unclean-shutdown-confirmation = 协调器日志会显示新成员加入后不久，旧成员的会话过期。在消费者日志中，启动之前没有正常关闭的记录，且加入耗时最长可达一个会话超时。
unclean-shutdown-advice-close =
    .warning = 关闭之前请先处理完当前批次：启用自动提交时，关闭可能提交尚未处理的记录，使其丢失。
    .action = 收到 SIGTERM 时应关闭客户端，并在强制终止前留出足够的时间。
    .note = 如果进程是崩溃或内存不足，请先解决该问题。
unclean-shutdown-advice-java = 在关闭钩子中调用 `wakeup()`，并等待执行 poll 的线程调用完 `close()`。
unclean-shutdown-advice-kafkajs = 在信号处理函数中 await `consumer.disconnect()`。
unclean-shutdown-advice-python = 除非安装了信号处理函数，否则 Python 收到 SIGTERM 时不会执行 `finally` 块。
unclean-shutdown-advice-streams = 使用 `group.protocol=streams` 时 `close()` 会离开组；在 classic 协议下则须通过 `CloseOptions` 要求离开。任务会随之迁移，并可能需要恢复状态。

commit-during-rebalance-title = 提交因重平衡或过期的 epoch 而失败
commit-during-rebalance-repair = 处理重平衡期间失败的提交
commit-during-rebalance-explanation = 消费者在该组进入新一代的过程中提交，提交被拒绝。该消费者通常仍是成员。如果它的分区被迁移，新的持有者会再次处理上次成功提交之后的记录。
commit-during-rebalance-confirmation = 消费者日志会显示提交失败，随后成功加入。协调器日志会在 `Preparing to rebalance group` 中给出原因，且没有移除成员。
commit-during-rebalance-confirmation-stale = 在有新记录写入时，运行两次 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }`。如果提交都没有成功，该成员所持分区的 CURRENT-OFFSET 不会增长，而 LAG 会增大。
commit-during-rebalance-advice-repeat =
    .warning = 不要在处理之前提交，否则崩溃会丢失记录。
    .action = 如果提交经常失败，请查明是什么引发了重平衡。
    .note = 偶尔失败是正常的，因此处理逻辑必须容忍重复的记录。
commit-during-rebalance-advice-java =
    .warning = 不带参数的 `commitSync()` 会连同未处理的记录一起提交，崩溃时这些记录会丢失。
    .action = 捕获 `RebalanceInProgressException` 并调用 `poll()`，这次调用可能返回新的记录。
    .note = 请先处理这些记录，再调用 `commitSync()`。如需更早提交，请为仍然持有的分区显式提交已处理记录的 Offset，之后仍须处理这些新记录。
commit-during-rebalance-advice-revoked =
    .action = 同时在 `onPartitionsRevoked` 中提交已处理的 Offset 并捕获提交失败的异常，还要重写 `onPartitionsLost`，使它不提交。
    .note = 它默认会调用 `onPartitionsRevoked`，而此时的提交会失败；异常若未被捕获，`poll()` 就会抛出异常，可能导致消费者退出。
commit-during-rebalance-advice-librdkafka =
    .action = 保持自动提交开启，设置 `enable.auto.offset.store=false`，并在处理完成后保存 Offset。
    .note = 客户端会在分区被撤销时提交。{ commit-during-rebalance-advice-store }
commit-during-rebalance-advice-store =
    .action = 在保存 Offset 的调用处捕获 `Local: Erroneous state` 并继续。
    .note = 从 librdkafka 1.9 起，如果分区已被撤销，该调用就会失败。新的消费者会再次处理该记录。如果该错误已使进程退出，请重新启动它。
commit-during-rebalance-confirmation-store = 堆栈中有 `StoreOffset`，且日志显示紧接在它之前发生了分区撤销。
commit-during-rebalance-advice-franz-go =
    .action = 使用 `kgo.BlockRebalanceOnPoll`，并在 `AllowRebalance` 之前提交。
    .note = 每批须在 { $poll } 之内处理完。
commit-during-rebalance-advice-python =
    .warning = 不带 Offset 的 `commit()` 会连同未处理的记录一起提交，这些记录可能丢失。
    .action = 在监听器的 `on_partitions_revoked` 中显式提交已处理记录的 Offset，并捕获提交失败的异常。
    .note = 如果监听器有 `on_partitions_lost`（如 kafka-python 3），请重写它，使它不提交：它默认会调用 `on_partitions_revoked`，未捕获的异常可能导致消费者退出。
commit-during-rebalance-advice-stale =
    .condition = 如果提交持续因 `STALE_MEMBER_EPOCH` 失败，说明该成员没有拿到当前的 epoch。
    .action = 请在它的日志中查找失败的心跳，并在协调器日志中查找它的成员 ID。
    .note = 重启会让它获得新的 epoch，上次成功提交之后的记录会被再次处理。

rebalance-loop-title = 消费者组反复重平衡
rebalance-loop-repair = 查明是什么触发了重平衡
rebalance-loop-explanation = 每次重平衡之后又发生下一次，却没有成员超时。通常是某个成员的订阅或它看到的主题与分配方案不一致，因而不断请求重平衡。该组几乎没有进展。
rebalance-loop-confirmation = 协调器日志中的每条 `Preparing to rebalance group` 都会给出成员和原因。{ $java ->
    [no] {""}
   *[any] Java 消费者会在 `Request joining group due to` 中记录原因。
}
rebalance-loop-advice-member = 找出每次触发重平衡的成员，将其停止并观察该组是否恢复稳定。
rebalance-loop-advice-alike = 让所有成员使用相同的版本和配置。
rebalance-loop-advice-subscribe = 只订阅一次，并让每个成员订阅相同的主题。
rebalance-loop-advice-streams = 在预热副本追上之前，每隔 `probing.rebalance.interval.ms`（默认 10 分钟）发生一次重平衡是正常的。
rebalance-loop-advice-config-topic =
    .warning = 不要删除配置主题：其中保存着所有连接器的配置。
    .action = 如果 Connect worker 无法追上配置主题，请确认该组所有 worker 使用相同的 `config.storage.topic`，且该主题启用压缩、只有一个分区。
    .note = 如果它被重建过，请先停止所有 worker 再启动。

poison-record-title = 同一条记录反复处理失败
poison-record-repair = 查明该记录失败的原因并消除它
poison-record-explanation = 应用处理某条记录时失败，提交无法越过它。每次重试、重启或重平衡都会再次投递该记录，分区中其余的记录只能等待。
poison-record-confirmation = 消费者日志会针对同一分区和 Offset 反复出现同一个错误。在 Kafka 上，`{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` 会显示该分区的 CURRENT-OFFSET 不再增长。
poison-record-advice-check =
    .action = 查明是只有这条记录失败，还是后续记录也会失败。
    .note = 用控制台消费者的 `--partition` 和 `--offset` 读取该记录及其后的几条，这不会移动该组的 Offset。如果它们的形式相同，或者异常提到了某项配置或其他系统，问题就不在某一条记录。
poison-record-advice-handler = 修复处理逻辑，使它能够处理该记录。
poison-record-advice-unproven =
    .action = 如果没有日志指明哪条记录失败，请查看每次重试时的异常。
    .note = 如果异常表明数据库或其他服务不可用，请恢复该服务。此时正常的记录也会失败，跳过会丢失它们。
poison-record-advice-format =
    .action = 如果记录无法反序列化，请检查反序列化器和 schema registry。
    .note = 若问题出在它们，跳过会丢弃所有记录。
poison-record-advice-dead-letter =
    .action = 修复与写入死信主题一起记入日志的错误。
    .note = 如果记录过大，请调高生产者的 `max.request.size` 和该主题的 `max.message.bytes`；否则请检查该主题及其分区是否存在，以及应用是否有权写入。
poison-record-advice-large =
    .action = 如果一批记录对客户端来说太大，请调高该行提到的上限。
    .note = 客户端随后需要更多内存。
poison-record-advice-undecodable =
    .action = 如果客户端无法解码一批记录，请在另一台主机上用新版客户端读取该 Offset。
    .note = 若能读取，请升级此客户端并检查其压缩库；否则这批记录在 broker 上已损坏。librdkafka 可能跳过这样的批次，请检查其中的记录是否已处理。
poison-record-advice-java = 捕获 `RecordDeserializationException`，保存该记录，再 `seek()` 到其 Offset 加一的位置。
poison-record-advice-spring = 使用 `DefaultErrorHandler`，并配置有限的退避和 `DeadLetterPublishingRecoverer`。没有 recoverer 时，该记录只会写入日志。
poison-record-advice-spring-format =
    .action = 用 `ErrorHandlingDeserializer` 包装反序列化器。
    .note = 请添加 `DeadLetterPublishingRecoverer`，否则该记录只会写入日志。批量监听器则会收到键或值为 null 的记录，必须检查消息头中的反序列化异常，并针对该记录抛出 `BatchListenerFailedException`，否则 Offset 会被提交，该记录随之丢失。
poison-record-advice-streams = 自 Kafka 3.9 起，`processing.exception.handler` 可以选择继续，该记录会被丢弃。
poison-record-advice-streams-format = 把 `deserialization.exception.handler`（Kafka 4.0 之前带 `default.` 前缀）设为 `LogAndContinueExceptionHandler` 会丢弃这类记录。
poison-record-advice-streams-dead-letter = 自 Kafka 4.2 起，内置的处理器会把该记录保存到 `errors.dead.letter.queue.topic.name` 指定的主题。
poison-record-advice-task =
    .warning = 除非设置 `errors.deadletterqueue.topic.name`，否则被跳过的记录会丢失。
    .action = 设置 `errors.tolerance=all`，跳过在 converter 或 transform 中失败的记录。
poison-record-advice-smallrye = 为该 channel 设置 `failure-strategy=dead-letter-queue`；`ignore` 会丢弃该记录。
poison-record-advice-smallrye-format = 为该 channel 配置一个保存该记录的 `DeserializationFailureHandler`。
poison-record-advice-kafkajs = 抛出错误会使客户端重新拉取该记录。请逐条捕获错误，把记录存入死信主题，保存失败时再抛出。如果处理函数只捕获错误，Offset 会被提交，该记录随之丢失；默认情况下，从 `eachBatch` 提前返回还会丢失该批次的其余记录。
poison-record-advice-skip =
    .or = 或者跳过这条记录
    .warning = 被跳过的记录永远不会被处理，它之前未提交的记录也是如此，因此请先保存它。如果问题出在反序列化器、schema registry 或应用调用的服务，请不要跳过，否则每条记录都会如此。
    .action = 把该记录的分区重置到下一个 Offset。

processing-stalled-title = 应用处理过慢或已停止处理
processing-stalled-repair = 让应用恢复处理
processing-stalled-explanation = 客户端已拉取记录，但应用没有及时取走、确认或刷写它们。该成员可能仍留在组内，而已提交的 Offset 不断落后。
processing-stalled-confirmation = 请运行两次 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }`，比较 CURRENT-OFFSET{ $system ->
    [kafka] {""}
   *[any] ；在 kaas 上请比较该组的 Offset 文件
}。线程或 goroutine 转储会显示处理函数在等待什么。
processing-stalled-confirmation-outage = 日志中的异常会指出出故障的系统。请确认它正在运行并能接受请求。
processing-stalled-confirmation-setup = 把异常的要求与消费者的配置以及主题中的记录进行比较。
processing-stalled-advice-outage =
    .action = 如果日志显示消费者调用或写入的系统出了故障，请恢复该系统。
    .note = 不要跳过记录或移动 Offset：这会丢失正常的记录，而且后续记录同样会失败。
processing-stalled-advice-registry =
    .action = 确保消费者能够访问 schema registry，并且生产者使用的是同一个。
    .note = 问题出在 schema registry 时不要跳过记录，因为后续记录同样会失败。
processing-stalled-advice-login =
    .action = 修正消费者调用该系统时使用的凭据或权限。
    .note = 对于 schema registry，请检查反序列化器或 converter 的 `basic.auth.user.info`。不要跳过记录，因为后续记录同样会失败。
processing-stalled-advice-setup =
    .action = 修正异常提到的配置项或类，使其与记录匹配。
    .note = 不要跳过记录，因为后续记录同样会失败。
processing-stalled-advice-converter = 在连接器中，converter 的配置项以 `value.converter.` 或 `key.converter.` 开头。
processing-stalled-advice-flush = 如果该系统只是较慢，请调低 { $batch }，或调高 connector 自己的 flush 超时。
processing-stalled-advice-handler =
    .action = 查明处理函数在等待什么（通常是数据库或远程调用），并为该调用设置超时。
    .note = 重启会重复处理未提交的记录。
processing-stalled-advice-sarama =
    .action = 如果处理本来就慢，请调高 `Consumer.MaxProcessingTime`。
    .note = 记录未在 `Consumer.MaxProcessingTime`（默认 100 毫秒）内被取走时，客户端会暂停该分区，之后恢复，不会丢失记录。
processing-stalled-advice-smallrye =
    .action = 在每条代码路径上对每条消息执行 ack 或 nack；一条未确认的消息就会阻塞其分区的提交。
    .note = 仅在处理较慢时才调高该 channel 的 `throttled.unprocessed-record-max-age.ms`（默认 60 秒）。关闭该检查可能耗尽内存。
processing-stalled-advice-task = 检查 sink 写入的目标系统。调低 { $batch }，或调高 worker 的 `offset.flush.timeout.ms`（默认 5 秒）。

topic-missing-title = 订阅的主题不存在
topic-missing-repair = 修正订阅，或创建该主题
topic-missing-explanation = broker 报告订阅的主题不存在。它可能尚未创建、已被删除、名称拼写有误，或位于另一个集群。消费者得不到它的任何分区；有些客户端会直接报错。
topic-missing-confirmation = 请使用消费者的引导地址和凭据运行 `kafka-topics.sh --bootstrap-server "${"{BOOTSTRAP:?}"}" --describe --topic { $topic }`。主题刚创建时出现少量错误是正常的。
topic-missing-advice-create =
    .action = 如果主题名称和引导地址都无误，请显式创建该主题。
    .note = 自动创建会使用 broker 默认的分区数。
topic-missing-advice-invalid =
    .action = 如果主题名不合法，请改正。
    .note = 主题名由 1 到 249 个 ASCII 字母、数字、点、下划线或连字符组成。请检查是否有引号、空格、未解析的变量，或把列表当成了一个名称。
topic-missing-advice-reset = 如果 { $start } 从末尾开始，首次分配之前写入的记录会被跳过。
topic-missing-advice-streams = 先创建所有源主题，再重启应用。
topic-missing-advice-kafka-go = 之后请重启 reader；它们可能一直保持空的分配方案。
topic-missing-advice-smallrye = 未设置 `topic` 属性时，channel 的名称即主题名称。

broker-unreachable-title = 消费者无法连接 broker
broker-unreachable-repair = 让消费者能连上 broker
broker-unreachable-explanation = 消费者无法建立连接或通过认证。它先连接引导地址，再连接各 broker 公布的地址；两步都可能失败。没有这些连接，它就无法加入、拉取或提交。
broker-unreachable-confirmation = 请在消费者所在的主机上运行 `kafka-broker-api-versions.sh --bootstrap-server "${"{BOOTSTRAP:?}"}"`，并通过 `--command-config` 传入其安全设置。它会列出每个公布的地址及其是否响应。
broker-unreachable-advice-network =
    .action = 确认 broker 正在运行。
    .note = 消费者所在的主机必须能够解析并连接引导地址和每个公布的地址。
broker-unreachable-advice-security = 确认该端口的监听器与客户端的 TLS 和 SASL 设置一致。
broker-unreachable-advice-loopback =
    .condition = 如果 broker 公布的是 `localhost` 或 `127.0.0.1`，其他容器或主机中的消费者会连接到自身。
    .action = 请把 `advertised.listeners` 设为它能连接的地址并重启 broker。
    .note = 如果其他客户端仍需要原地址，请增加一个监听器。
broker-unreachable-advice-loopback-kaas =
    .warning = 请先用 `kaas-orrery copy` 保存 Offset。此变更会重启 broker 并迁移其上的组，而迁移可能回退或抹掉 Offset。
    .action = 如果 broker 公布的是回环地址，请把 `KAAS_LISTENERS` 中该监听器的 `advertisedHost` 设为消费者能连接的名称。
broker-unreachable-advice-authentication =
    .warning = 不要关闭证书校验：那会暴露凭据。
    .action = 如果认证失败，请将客户端的 TLS 设置、SASL 机制和凭据与监听器比较。
    .note = broker 的证书必须未过期、受客户端信任，且对公布的主机名有效。
broker-unreachable-advice-renew =
    .action = 如果令牌或证书已过期或即将过期，请续期或更换。
    .note = 使用 SCRAM 时，只有委托令牌会过期。客户端必须在重新认证之前刷新临时凭据，不能复用即将过期的缓存凭据。
broker-unreachable-advice-address = 如果客户端无法解析地址，请把 `bootstrap.servers` 中的每个地址写成 `host:port`，并用 `security.protocol` 选择协议。
broker-unreachable-advice-key =
    .action = 如果客户端无法读取证书或私钥，请检查它们是否为完整的 PEM 文本。
    .note = 加密的私钥需要 `ssl.key.password`。
broker-unreachable-advice-port =
    .action = 如果客户端在第一个响应上就失败，请让 `security.protocol` 和端口与 broker 的监听器一致。
    .note = TLS 监听器需要 `SSL` 或 `SASL_SSL`。增加内存或调高大小限制没有用。如果两者都正确，请查找是什么占满了堆。
broker-unreachable-advice-cluster =
    .action = 如果各 broker 报告的集群 ID 不同，请让所有地址指向同一个集群，并重启客户端。
    .note = 一个集群的 Offset 在另一个集群中没有意义，请检查该组从何处继续。
broker-unreachable-advice-task =
    .action = 在 worker 的配置中，加上前缀 `consumer.` 再写一遍它的安全设置。
    .note = Sink 任务不会继承这些设置。

assignor-failed-title = 组 leader 的分配器执行失败
assignor-failed-repair = 修复组 leader 的分配器
assignor-failed-explanation = 分配器在计算分配方案时出错，因此所有成员都得不到新的方案。在 classic 协议下，它在组 leader 中运行，下一个 leader 通常也会以同样的方式失败。在 consumer 协议下，它在协调器中运行。
assignor-failed-confirmation = 组 leader 的日志在其加入之后会有分配器的异常。使用 `group.protocol=consumer` 时，协调器日志会显示 `Failed to compute a new target assignment`。
assignor-failed-advice-exception = 查看分配器的异常。
assignor-failed-advice-member = 如果问题始于某个使用其他客户端库、版本或订阅的成员加入，请停止该成员。
assignor-failed-advice-replace =
    .warning = 更换分配器需要停止所有成员，并会移动分区。
    .action = 否则请升级客户端，或把 { $assignor } 设为另一种内置分配器。
assignor-failed-advice-consumer = 检查 broker 的 `group.consumer.assignors` 中的自定义类。
assignor-failed-advice-streams =
    .warning = 增加分区不可撤销，会改变键的映射并使现有状态失效。
    .action = 参与 join 的主题须有相同的分区数；可用 `repartition()` 使其一致。
assignor-failed-advice-internal =
    .action = 如果 Kafka Streams 的内部主题分区数有误，请撤销导致此问题的拓扑变更。
    .note = 仅靠重启无济于事。
assignor-failed-advice-reset =
    .or = 或者重置应用
    .condition = 仅当拓扑没有变化（例如输入主题增加了分区）时才这样做。
    .warning = Kafka 的应用重置工具会删除所有内部主题，因此状态存储和尚未处理的重分区记录都会丢失。交给它的输入主题会从头重新处理，其输出也会再写一次。
    .action = 停止所有实例，运行应用重置工具，并删除它们的本地状态。

group-id-shared-title = 不同的应用使用了同一个 group.id
group-id-shared-repair = 让每个应用使用自己的 group.id
group-id-shared-explanation = 不同的应用使用了同一个组。组内有成员时，对于使用 `assign()` 或重置 Offset 的应用，Kafka 会拒绝其提交，而 kaas 会让它覆盖该组的 Offset。如果它们都是成员，任何一方重启都会使其他方重平衡。如果它们订阅同一个主题，每一方只能收到部分分区，并且共用一套 Offset。
group-id-shared-confirmation = 请运行 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members --verbose`，比较各成员的客户端 ID、主机和主题。{ $system ->
    [kafka] {""}
   *[any] kaas 不报告主机和主题。
}
group-id-shared-advice-separate =
    .action = 如果是不同的应用，请为每个应用设置各自的组 ID。
    .note = 新的组没有 Offset，会从 { $start } 指定的位置开始，跳过或重复处理记录：请在首次运行前用每行为 `TOPIC,PARTITION,OFFSET` 的文件设置好。对于共用的主题，每个应用都漏掉了被对方消费的记录。
group-id-shared-advice-release =
    .action = 如果各成员属于同一应用，请保留组 ID 并完成部署，确保不再有旧实例。
    .note = 新主题没有 Offset：如果 { $start } 指定从末尾开始，最初的记录会被跳过。
group-id-shared-advice-outside =
    .action = 要用工具或 `assign()` 重置 Offset，请先停止该组的成员。
    .note = 要在该组之外独立读取，请为该客户端设置自己的组 ID；新的组没有 Offset。
group-id-shared-advice-worker =
    .action = 为每个 Connect 集群设置各自的 `group.id` 以及各自的配置、Offset 和状态主题。
    .note = 使用新主题时，集群启动后没有 connector，也没有 source Offset。
group-id-shared-advice-streams = 组 ID 即 `application.id`。更换后，状态存储也是空的。
group-id-shared-advice-task = 两个 Connect 集群中同名的 connector 会共用 `connect-NAME`。请为其中一个设置 `consumer.override.group.id`。
group-id-shared-advice-spring = 除非 `@KafkaListener` 设置了 `groupId` 或 `id`，否则各监听器共用 `spring.kafka.consumer.group-id`。
group-id-shared-advice-smallrye = 为每个 channel 设置 `group.id`；Quarkus 默认使用应用名称。

producer-fenced-title = 事务生产者被隔离
producer-fenced-repair = 查明生产者被隔离的原因
producer-fenced-explanation = 生产者的 epoch 已失效：另一个生产者以相同的事务 ID 启动，或它的事务已超时。未结束的事务连同其中的 Offset 一起被中止，相应的记录会被再次处理。
producer-fenced-confirmation = 在 Kafka 上，事务超时后，事务协调器的日志会显示 `Completed rollback of ongoing transaction`；另一个生产者取得该 ID 时则显示 `Initialized transactionalId`。
producer-fenced-advice-unique = 为每个运行中的生产者设置各自的事务 ID。
producer-fenced-advice-close = 关闭被隔离的生产者，用新的生产者从已提交的 Offset 继续。
producer-fenced-advice-timeout =
    .action = 如果是事务超时，请减少每个事务的记录数，或调高生产者的事务超时。
    .note = 崩溃后，`read_committed` 消费者的等待时间也会随之变长。
producer-fenced-advice-streams =
    .action = 线程通常在一分钟内重新加入；否则请重启并升级应用。
    .note = 事务超时即 `producer.transaction.timeout.ms`，默认为 10 秒。
producer-fenced-advice-spring = 各实例的 `spring.kafka.producer.transaction-id-prefix` 必须不同。
producer-fenced-advice-worker = 启用 exactly-once source 支持后，Connect 会有意隔离旧的任务和 leader。仅在反复发生时才需处理。

record-skipped-title = 消费者跳过了处理失败的记录
record-skipped-repair = 停止丢失，并处理被跳过的记录
record-skipped-explanation = 一条记录处理失败，消费者只把它写入日志便继续消费。Spring Kafka 在用完重试次数后默认如此，Kafka Connect、Kafka Streams 和 SmallRye 也可以这样配置。该记录不会再被处理，积压也反映不出这一点。
record-skipped-confirmation = 在 Kafka 上，`{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` 显示的 CURRENT-OFFSET 已越过失败的记录，而应用的输出中没有该记录。
record-skipped-advice-stop =
    .action = 如果记录持续失败，请停止消费者，直到原因被修复。
    .note = 在服务不可用或配置有误期间，消费者会跳过每一条记录。
record-skipped-advice-cause = 修复与该记录一起写入日志的异常。
record-skipped-advice-keep = 如果尚未这样做，请把失败的记录保留在死信主题中。
record-skipped-advice-spring = 要使用死信主题，请为 `DefaultErrorHandler` 配置 `DeadLetterPublishingRecoverer`，且其目标主题不能是记录所在的主题。
record-skipped-advice-task = sink 连接器的 `errors.deadletterqueue.topic.name` 指定其死信主题。
record-skipped-advice-streams = 自 Kafka 4.2 起，`errors.dead.letter.queue.topic.name` 指定死信主题。
record-skipped-advice-smallrye = 要使用死信主题，请为该 channel 设置 `failure-strategy=dead-letter-queue`。
record-skipped-advice-read =
    .warning = 主题的保留策略会删除这些被跳过的记录。
    .action = 按日志中的分区和 Offset 读取每条被跳过的记录，然后处理它或重新生产它。
    .note = 如果要连同此后的所有记录一起重放，请参阅 `kaas-orrery runbook reset-and-replay`。

missing-codec-title = 客户端缺少某个批次的压缩编解码器
missing-codec-repair = 为客户端添加编解码器
missing-codec-explanation = 生产者或主题的 `compression.type` 用此客户端没有的编解码器压缩了某个批次。该批次完好，其他客户端可以读取它。
missing-codec-confirmation = 消费者日志中有该编解码器的名称。请检查生产者或主题是否刚刚修改了 `compression.type`。
missing-codec-advice-any =
    .action = 为客户端添加日志中提到的编解码器。
    .note = 对于 `UNSUPPORTED_COMPRESSION_TYPE`，客户端须使用 Kafka 2.1 或更高版本的协议才能读取 zstd。改用其他 `compression.type` 只对尚未写入的记录有效。
missing-codec-advice-kafkajs =
    .action = 安装日志中提到的编解码器，并在 `CompressionCodecs` 中注册它。
    .note = KafkaJS 只自带 gzip，最新版本也是如此。对应的包是 `kafkajs-snappy`、`kafkajs-lz4` 和 `@kafkajs/zstd`。
missing-codec-advice-kafka-python =
    .action = 安装日志中提到的编解码器。
    .note = 对应的包是 `python-snappy`、`lz4` 和 `zstandard`。
missing-codec-advice-aiokafka =
    .action = 安装日志中提到的编解码器。
    .note = 对应的可选依赖是 `aiokafka[snappy]`、`aiokafka[lz4]` 和 `aiokafka[zstd]`。
missing-codec-advice-librdkafka =
    .warning = librdkafka 可能跳过这样的批次，请检查其中的记录是否已被处理。
    .action = 安装带有该编解码器的 librdkafka 构建。
    .note = 编解码器 0x1 是 gzip，0x2 是 snappy，0x3 是 lz4，0x4 是 zstd。`builtin.features` 会列出某个构建所带的编解码器。
missing-codec-advice-java =
    .action = 把编解码器的库加入类路径，并让它能加载自己的本地代码。
    .note = 这些库是 `snappy-java`、`lz4-java` 和 `zstd-jni`。它们把本地代码解压到 `java.io.tmpdir`，该目录必须可写且允许执行。

commit-too-large-title = 提交过大，被协调器拒绝
commit-too-large-repair = 让提交不超过限制
commit-too-large-explanation = 如果一次提交放不进 `__consumer_offsets` 的一个批次，或者其元数据长于 `offset.metadata.max.bytes`，协调器就会拒绝它。消费者仍在组中，但这些 Offset 没有被保存。下一次重启或重平衡会重复上次成功提交之后的所有记录。
commit-too-large-confirmation = 在有记录写入时运行两次 `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }`。该成员会被列出，而其分区的 CURRENT-OFFSET 不前进。
commit-too-large-advice-smaller =
    .warning = 重启会重复上次成功提交之后的所有记录。如果数量太多，请先调高限制。
    .action = 缩短每个 Offset 的元数据，或者每次提交更少的分区。
    .note = 对于 `OFFSET_METADATA_TOO_LARGE`，只有缩短元数据才有效。
commit-too-large-advice-limit =
    .or = 或者调高限制
    .action = 对于 `INVALID_COMMIT_OFFSET_SIZE`，请调高 `__consumer_offsets` 的 `max.message.bytes`。
    .note = 对于 `OFFSET_METADATA_TOO_LARGE`，请调高 broker 的 `offset.metadata.max.bytes`，这需要重启 broker。

multi-threaded-access-title = 两个线程调用同一个消费者
multi-threaded-access-repair = 只从一个线程调用消费者
multi-threaded-access-explanation = Java 消费者不是线程安全的。一个线程正在执行 `poll()` 等调用时，另一个线程的调用会以 `ConcurrentModificationException` 失败。被拒绝的提交不会保存 Offset，被拒绝的 `close()` 不会离开消费者组。
multi-threaded-access-confirmation = 异常的堆栈会显示被拒绝的调用及其线程。
multi-threaded-access-advice =
    .action = 在执行 poll 的线程上进行对该消费者的所有调用。
    .note = 通过队列把已完成工作的 Offset 交给该线程，或者为每个线程创建各自的消费者。要从其他线程停止它，只能调用 `wakeup()`，再由执行 poll 的线程关闭它。

advice-unknown-client = 输入没有显示使用的是哪个客户端库。请加入消费者的日志以得到其配置项的名称，或查看值班手册。
advice-concept = { $setting ->
    [session] 会话超时
    [heartbeat] 心跳间隔
    [poll] 消费者两次 poll 的最长间隔
    [batch] 每次 poll 的记录数
    [assignor] 消费者的分配器
   *[reset] 消费者的重置策略
}
advice-own-offsets = { $keeper ->
    [Druid] 请在 Druid 的 supervisor 中设置 Offset：它自行保存 Offset，因此重置消费者组不起作用。hard reset 会移动所有分区，并跳过或重复处理记录。
    [Spark] 请用新的 checkpoint 和 `startingOffsets` 启动查询：Spark 自行保存 Offset，因此重置消费者组不起作用。这会丢失查询的状态，并跳过或重复处理记录。批次 ID 会从 0 重新开始，因此还要为文件 sink 指定新的输出路径，否则它会静默丢弃 ID 不大于其最后一个批次的所有批次。其他按批次 ID 去重的 sink 也要同样处理，例如在 Delta Lake 中改用新的 `txnAppId`。
    [SparkJob] 请先查明 Spark 作业从哪里获取 Offset，并且只在那里修改。DStream 作业的 Offset 来自 checkpoint、它自己的存储或 driver 的消费者组，批处理作业的 Offset 来自其选项。请保留所有 checkpoint，因为其中可能有作业的状态和仅存的 Offset。如果作业使用 Structured Streaming，请同时诊断 driver 的日志。
    [Flink] 请为 source 指定新的 `uid` 并设置起始 Offset，再用 `--allowNonRestoredState` 从 savepoint 恢复：Flink 会恢复自己保存的 Offset，因此重置消费者组对恢复的作业不起作用。这会跳过或重复处理记录，其他 ID 有变化的算子也会丢失状态。不从 savepoint 启动会丢失全部状态，checkpoint ID 也会重新计数，按该 ID 去重的 sink 可能静默丢弃新的输出。
   *[any] Druid、Spark 的 Structured Streaming 和 Flink 自行保存 Offset，因此重置消费者组对它们不起作用。以下操作都会跳过或重复处理记录。在 Druid 中，请在 supervisor 中设置 Offset。在 Structured Streaming 中，请用新的 checkpoint 和 `startingOffsets` 启动查询，这会丢失其状态。批次 ID 会从 0 重新开始，因此还要为文件 sink 指定新的输出路径，否则它会静默丢弃 ID 不大于其最后一个批次的所有批次。其他按批次 ID 去重的 sink 也要同样处理，例如在 Delta Lake 中改用新的 `txnAppId`。其他 Spark 作业的 Offset 可能来自消费者组或它自己的存储，请先查明来源，并保留其 checkpoint。在 Flink 中，请为 source 指定新的 `uid` 并设置起始 Offset，再用 `--allowNonRestoredState` 从 savepoint 恢复，ID 有变化的算子都会丢失状态。不从 savepoint 启动会丢失全部状态，checkpoint ID 也会重新计数，按该 ID 去重的 sink 可能静默丢弃新的输出。
}
advice-reset-to-first =
    .action = 要补读被跳过的记录，请把受影响的分区重置到各自的第一个 Offset。
    .note = 这些分区中所有已读的记录都会被重复处理。
advice-reset-on-kaas =
    .warning = 在 kaas 上，重置可能回退或清除未列出分区的 Offset。
    .action = 请先保存该组的 Offset 文件，并在一个文件中按 `TOPIC,PARTITION,OFFSET` 列出每个分区。
    .note = 不应移动的分区请填写其当前的 Offset。
advice-reset-save =
    .action = 用 `kaas-orrery copy` 保存所有分区的 Offset，因为在 kaas 上重置可能回退或抹掉其中一些。
    .note = 重置之后，用 `kaas-orrery diff` 比较新快照，它会说明如何恢复丢失的 Offset。
advice-reset-inline = 请先停止消费者，此命令成功后才能启动它们；它会等到该组变为 Empty。`{ $command }`
advice-restart-save = 如果集群运行的是 kaas，请在重启 broker 之前保存 Offset 文件：其上的组会迁移，而迁移可能回退或抹掉其 Offset。
advice-restart-consumer =
    .action = 排除原因后重启消费者。
    .note = 它已因该错误而结束，日志没有显示重启。若组 ID 不变，它会重复处理上次提交之后的记录。
advice-suggestion = 建议值：`{ $setting }`。

## The headings of an entry of the runbook

runbook-usual = 处理方法
runbook-variant = { $name ->
    [below-min-isr] 如果同步副本过少
    [missing-offsets-topic] 如果 __consumer_offsets 不存在
    [write-rejected] 如果协调器无法保存分配结果
    [unreachable] 如果协调器没有响应
    [unsupported-protocol] 如果 broker 不支持该协议
    [unsupported-assignor] 如果 broker 不支持该分配器
    [malformed-response] 如果响应格式错误
    [classic-settings] 如果使用了 classic 协议的设置
    [poll-below-session] 如果 poll 间隔小于会话超时
    [migration-refused] 如果组无法切换协议
    [loopback-address] 如果地址是 localhost
    [same-broker-refuses] 如果同一个 broker 一直拒绝该组
    [load-failed] 如果加载失败
    [config-topic-behind] 如果 Kafka Connect 落后于配置主题
    [deserialization] 如果反序列化失败
    [truncated] 如果日志被截断
    [authentication] 如果登录失败
    [ignored-setting] 如果设置没有生效
    [no-broker-alive] 如果没有 broker 注册
    [has-worked] 如果以前能正常工作
    [one-broker] 如果只涉及一个 broker
    [streams-protocol] 使用 streams 协议时
    [topic-access] 如果被拒绝的是主题
    [assign-call] 如果回调用错了调用
    [no-records] 如果该组不读取记录
    [blocked-listener] 如果分区撤销迟迟不结束
    [stale-epoch] 如果 epoch 一直过期
   *[other] 其他情况
}
runbook-own-offsets = 如果框架自行保存 Offset
runbook-only-one-record = 只有在确认仅有一条记录有问题、后续记录都能处理之后，才可继续。
runbook-other-cases = 其他情况
runbook-client = 使用 { $client } 时
runbook-case-of-client = { $case }（{ $client }）
runbook-case-on-kafka = { $case }（Apache Kafka）
runbook-case-on-kaas = { $case }（kaas）
runbook-scope = 使用 { $scope } 时：
