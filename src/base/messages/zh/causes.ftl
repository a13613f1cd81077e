# The catalogue of causes, and the texts of replays.

poll-timeout-title = 消费者两次 poll 的间隔过长
poll-timeout-explanation = 应用未在 `max.poll.interval.ms` 之内调用 `poll()`，消费者因此放弃了成员身份。它的分区转给其他成员，下一次提交失败，未提交的记录会被再次处理。
poll-timeout-confirmation = 获取消费者日志，查找 `poll timeout has expired`（Java）或 `MAXPOLL`（librdkafka）。Java 指标 `time-between-poll-max` 给出最长间隔。
poll-timeout-advice-java = 调低 `max.poll.records`，或把 `max.poll.interval.ms` 调到高于最慢一批的处理时间。
poll-timeout-advice-librdkafka = 把 `max.poll.interval.ms` 调到高于最长处理时间，或暂停分区并继续 poll，由另一个线程处理记录。
poll-timeout-advice-kafkajs = 在 `eachMessage` 或 `eachBatch` 的耗时处理中调用 `heartbeat()`，并把 `rebalanceTimeout` 调到高于最长处理时间。

session-timeout-title = 消费者停止发送心跳
session-timeout-explanation = 协调器在整个会话超时内没有收到心跳，于是移除了该成员。进程可能被终止、冻结或与网络断开。会话过期之前，它的分区无人消费。
session-timeout-confirmation = 获取协调器日志，查找 `heartbeat expiration` 或 `session expired`；kaas 不记录这两者。再检查消费者日志在该时刻是否有空白。
session-timeout-advice-kafkajs = 客户端在处理函数运行期间不发送心跳。请在耗时处理中调用 `heartbeat()`，或把 `sessionTimeout` 调到高于最长处理时间。
session-timeout-advice-process = 检查进程是否因内存不足被终止、出现长时间 GC 停顿或网络故障。退出时请关闭消费者；即便如此，静态成员以及默认配置的 Kafka Streams 仍会留在组内。
session-timeout-advice-classic = 如需容忍停顿，请调高 `session.timeout.ms`。发现崩溃所需的时间也会随之变长。
session-timeout-advice-consumer = 如需容忍停顿，请运行 `kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type groups --entity-name { $group } --add-config consumer.session.timeout.ms=60000`。超过 60 秒时，须先调高 broker 的 `group.consumer.max.session.timeout.ms`。

member-churn-title = 消费者反复加入和离开
member-churn-explanation = 每次加入和离开都会触发重平衡。常见来源是反复重启、自动扩缩容，以及使用相同 `group.id` 的健康检查或脚本。发布期间出现几次重平衡是正常的。
member-churn-confirmation = 获取协调器日志，查看哪个客户端 ID 反复加入。在 kaas 上，请多次运行 `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --members`。
member-churn-advice-source = 让消费者持续运行，不要反复创建。健康检查和脚本应使用各自的 `group.id`。
member-churn-advice-static = 设置 `group.instance.id` 后，消费者正常关闭并在会话超时内以相同的主题返回，不会触发重平衡。

coordinator-moved-title = 协调器迁移到了另一个 broker
coordinator-moved-explanation = 某个 broker 停止、崩溃或恢复，该组改由另一个 broker 协调。消费者找到它之前，提交会失败。Kafka 会保留成员；在 kaas 上，所有消费者都会收到 `UNKNOWN_MEMBER_ID` 并重新加入。已提交的 Offset 不受影响。
coordinator-moved-confirmation = 获取原协调器的日志，查看它为何停止。消费者日志中的 `Discovered group coordinator` 会给出两个 broker；librdkafka 需要设置 `debug=cgrp`。
coordinator-moved-advice-wait = 消费者无需重启即可恢复。如果没有计划中的 broker 重启，请查明原协调器停止的原因。
coordinator-moved-advice-kafka = 用 SIGTERM 停止 broker，并留出受控关闭的时间。强制终止后，故障切换最长需要 `broker.session.timeout.ms`，默认为 9 秒。
coordinator-moved-advice-kaas = 重启下一个 broker 之前，确认该组为 Stable 且每个消费者对应一个成员：`kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group { $group } --state`。

coordinator-unavailable-title = 消费者组没有可用的协调器
coordinator-unavailable-explanation = 消费者既无法加入，也无法提交。在 Kafka 中，该组所在的 `__consumer_offsets` 分区没有 leader，或同步副本不足。在两种系统中，协调器也可能被冻结或无法连接。
coordinator-unavailable-confirmation = 在 Kafka 上，保存 `kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic __consumer_offsets` 的输出，并传给 `kaas-orrery explain GROUP --volume FILE`。在 kaas 上，运行 `kaas-orrery analyze /data/__cluster`。
coordinator-unavailable-advice-replicas = 启动持有该组 Offset 分区副本的 broker；`kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic __consumer_offsets` 会列出它们。重启消费者没有作用。
coordinator-unavailable-advice-replication = 如果该主题只有一个副本，请用 `kafka-reassign-partitions.sh` 再增加两个。如果它不存在，请检查 `offsets.topic.replication.factor`。
coordinator-unavailable-advice-min-isr = 写入需要 `min.insync.replicas` 个同步副本。请让该设置小于 `__consumer_offsets` 的副本数。
coordinator-unavailable-advice-topic = 如果无法创建 `__consumer_offsets`，请启动更多 broker，或把 `offsets.topic.replication.factor` 设为不超过 broker 的数量。单个 broker 需要 `offsets.topic.replication.factor=1`。
coordinator-unavailable-advice-size = 如果无法保存分配方案，请查看协调器日志中的异常。若为 `RecordTooLargeException`，请调高 `__consumer_offsets` 的 `max.message.bytes`，或减少成员或主题。
coordinator-unavailable-advice-network = 如果协调器没有响应，请检查消费者能否连接其 `advertised.listeners` 中的地址。如果 broker 被冻结，请重启它。
coordinator-unavailable-advice-kaas = 控制器不会替换被冻结的 broker：请对没有响应的协调器运行 `kubectl delete pod POD`，并确认 `kubectl get lease kaas-controller` 给出的是运行中的 broker。

rebalance-timeout-title = 某个消费者拖延了重平衡
rebalance-timeout-explanation = 某个成员的会话仍然有效，但它没有在重平衡超时内重新加入或撤销分区。协调器等到超时后将其移除。使用 eager 分配器时，其他成员在此期间无法消费。
rebalance-timeout-confirmation = 获取协调器日志，其中给出了被移除的成员。再获取该消费者的日志；如果它仍然卡住，请同时获取线程转储。
rebalance-timeout-advice-work = 缩小每批的处理量，并让重平衡回调尽快返回。请停止卡住的消费者。
rebalance-timeout-advice-limit = 重平衡超时即 `max.poll.interval.ms`。调高它可以保留该成员，但其他成员要等得更久。
rebalance-timeout-advice-kafkajs = 调高 `rebalanceTimeout` 可以保留该成员，但其他成员要等得更久。

coordinator-loading-title = 协调器仍在加载消费者组
coordinator-loading-explanation = 新协调器要读完整个 `__consumer_offsets` 分区，才会接受加入和提交。分区很大时耗时很长，通常是因为日志压缩已停止。
coordinator-loading-confirmation = 获取新协调器的日志：`Finished loading` 给出耗时。它的 `log-cleaner.log` 可以说明压缩是否在运行。
coordinator-loading-advice-wait = 请等待；重启 broker 会使加载从头开始。之后用 `kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe --topic-list __consumer_offsets` 检查分区大小；如果持续增长，请修复 log cleaner。

metadata-changed-title = 主题、分区或订阅发生了变化
metadata-changed-explanation = 订阅的主题增加分区、匹配模式的主题出现或消失，或成员更改订阅时，消费者组都会重平衡。静态成员重启后订阅了其他主题，也属于这类变化。
metadata-changed-confirmation = 获取组 leader 的日志：`cached metadata has changed` 会列出变化前后的分区数。使用 `group.protocol=consumer` 时，请获取协调器日志。
metadata-changed-advice-expected = 每次变化引起一次重平衡，无需处理。如果反复发生，请收窄订阅模式，并让所有成员订阅相同的主题。
metadata-changed-advice-cooperative = 在 `partition.assignment.strategy` 中使用 cooperative sticky 分配器后，成员可以继续消费不需要迁移的分区。切换时，Java 消费者需要发布两次，第一次同时配置两种分配器；librdkafka 则须先停止所有成员。

offsets-expired-title = 已提交的 Offset 已过期
offsets-expired-explanation = 该组没有成员的时间超过了 `offsets.retention.minutes`（默认 7 天），Kafka 因此删除了它及其 Offset。消费者现在从 `auto.offset.reset` 开始，会跳过或重复处理记录。新建的组同样没有 Offset；自 Kafka 4.0 起，查询任何不存在的组都会得到 `GROUP_ID_NOT_FOUND`。较早的版本还可能在空组的首次事务提交期间将其删除（KAFKA-19163）。
offsets-expired-confirmation = 获取最后一个消费者停止后、保留期结束时的协调器日志，查找 `expired offsets`。
offsets-expired-advice-reset = 停止消费者，并预览重置到最后一条已处理记录的 UTC 时间戳的结果：`kafka-consumer-groups.sh --bootstrap-server HOST:9092 --group { $group } --topic TOPIC --reset-offsets --to-datetime YYYY-MM-DDTHH:mm:SS.sss --dry-run`。确认 Offset 无误后，把 `--dry-run` 换成 `--execute` 再运行一次。
offsets-expired-advice-retention = 把 broker 的 `offsets.retention.minutes` 调到高于两次运行之间的最长间隔。

duplicate-instance-id-title = 两个消费者使用了相同的 group.instance.id
duplicate-instance-id-explanation = 一个实例 ID 只能由一个成员持有。classic 协议会隔离较早的消费者。consumer 协议会拒绝较新的消费者，即使较早的那个已经崩溃、只是会话尚未过期。两种错误都是致命的。
duplicate-instance-id-confirmation = 获取两个消费者的日志。`kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --members` 会显示哪台主机持有该 ID。
duplicate-instance-id-advice-unique = 为每个消费者设置各自的 `group.instance.id`，例如 StatefulSet 的 pod 名称，并在启动新进程之前停止旧进程。
duplicate-instance-id-advice-crash = 崩溃后，请等旧会话过期（默认 45 秒）再重启消费者，或去掉 `group.instance.id`。

protocol-mismatch-title = 消费者的分配器或协议不受支持
protocol-mismatch-explanation = 消费者无法加入。它与其他成员没有共同的分配器，或使用了 broker 不支持的分配器或协议版本。
protocol-mismatch-confirmation = 获取消费者的配置，并与 `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --state` 给出的分配器比较。
protocol-mismatch-advice-java = 把该组当前的分配器加入 `partition.assignment.strategy`。更换分配器需要发布两次：先同时配置两者，再只保留新的。
protocol-mismatch-advice-librdkafka = 把 `partition.assignment.strategy` 设为该组当前的分配器。librdkafka 不能混用 eager 和 cooperative 分配器，在两者之间切换须先停止所有成员。
protocol-mismatch-advice-kafkajs = 让所有成员使用相同的 `partitionAssigners`。其他客户端库没有默认的 `RoundRobinAssigner`。
protocol-mismatch-advice-group = 如果另一个应用使用了相同的 `group.id`，请为它单独设置一个。
protocol-mismatch-advice-assignor = 遇到 `UNSUPPORTED_ASSIGNOR` 时，请去掉 `group.remote.assignor`，或将其设为 broker 的 `group.consumer.assignors` 之一。
protocol-mismatch-advice-version = 遇到 `UNSUPPORTED_VERSION` 时，请设置 `group.protocol=classic`。consumer 协议需要 Kafka 4.0 或更高版本；kaas 不支持它。
protocol-mismatch-advice-malformed = 如果 broker 是 kaas，请使用 Java 客户端：librdkafka 和 kafkajs 无法解析它对较旧请求版本的响应。对于其他 broker，请检查端口、`security.protocol` 和代理。

not-authorized-title = 消费者没有该组的权限
not-authorized-explanation = 消费者的 principal 没有该组的 Read 权限。只有主题的权限是不够的。
not-authorized-confirmation = 获取 broker 的授权日志，或运行 `kafka-acls.sh --bootstrap-server HOST:9092 --list --group GROUP`。
not-authorized-advice-acl = 检查 `group.id` 是否拼写有误。如果无误，请授权：`kafka-acls.sh --bootstrap-server HOST:9092 --add --allow-principal User:NAME --operation Read --group { $group }`。

invalid-session-timeout-title = 会话超时不在 broker 允许的范围内
invalid-session-timeout-explanation = 会话超时低于 `group.min.session.timeout.ms` 或高于 `group.max.session.timeout.ms` 的消费者会被 broker 拒绝。默认值分别为 6 秒和 30 分钟。
invalid-session-timeout-confirmation = 获取消费者的配置和 broker 的 `server.properties`，一起传给 `kaas-orrery diagnose`。
invalid-session-timeout-advice-range = 把 `session.timeout.ms` 设在 broker 的 `group.min.session.timeout.ms` 与 `group.max.session.timeout.ms` 之间。
invalid-session-timeout-advice-kafkajs = 把 `sessionTimeout` 设在 broker 允许的范围内。

conflicting-settings-title = 消费者的设置相互矛盾
conflicting-settings-explanation = 在这种设置组合下，客户端会拒绝启动，或反复失去成员身份。
conflicting-settings-confirmation = 获取消费者的配置并传给 `kaas-orrery diagnose`。Java 客户端启动时会以 `ConsumerConfig values` 记录配置。
conflicting-settings-advice-heartbeat = 把 `heartbeat.interval.ms` 设为不超过 `session.timeout.ms` 的三分之一。
conflicting-settings-advice-kafkajs = 把 `heartbeatInterval` 设为不超过 `sessionTimeout` 的三分之一。
conflicting-settings-advice-classic = 使用 `group.protocol=consumer` 时，请去掉 `session.timeout.ms`、`heartbeat.interval.ms` 和 `partition.assignment.strategy`。它们由 broker 控制。
conflicting-settings-advice-poll = 按 librdkafka 的要求，把 `max.poll.interval.ms` 设为不小于 `session.timeout.ms`。

sync-timeout-title = 消费者已加入但没有发送 SyncGroup
sync-timeout-explanation = 某个成员完成了 JoinGroup，却没有在重平衡超时内发送 SyncGroup，因此被移除。如果它是组 leader，这段时间内所有成员都得不到分配方案。
sync-timeout-confirmation = 获取协调器日志，`pending sync request expiration` 一行给出了该成员。再获取该消费者的日志和线程转储。
sync-timeout-advice-restart = 重启该消费者；重启其他消费者没有作用。如果它是 leader，请检查自定义分配器是否过慢，或元数据请求是否被阻塞。

group-full-title = 消费者组已达到成员数上限
group-full-explanation = broker 限制了成员数量，并拒绝更多的消费者。已崩溃的成员在会话过期前仍计入总数。
group-full-confirmation = 获取 broker 的 `server.properties`，将上限与 `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --state` 中的 #MEMBERS 比较。
group-full-advice-classic = 减少消费者，或调高 broker 的 `group.max.size`。
group-full-advice-consumer = 减少消费者，或调高 broker 的 `group.consumer.max.size`。
group-full-advice-idle = 超出分区数的成员处于空闲状态。

duplicate-member-id-title = 两个消费者共用一个成员 ID
duplicate-member-id-explanation = 每个 kaas 进程都从 0 开始为成员 ID 编号。故障切换后，新协调器把另一个消费者仍持有的 ID 分配了出去。它把两者当作同一个成员，于是它们消费相同的分区。
duplicate-member-id-confirmation = 获取所有消费者的日志。其中两个的最后一条 `Successfully joined group` 具有相同的 `memberId`。
duplicate-member-id-advice-restart = 重启其中一个消费者，使它获得新的成员 ID。该组不会自行恢复。

advice-unknown-client = 以上假定使用 Java 客户端；librdkafka 和 kafkajs 的处理方法见值班手册。
advice-suggestion = 建议值：`{ $setting }`。

## What a replay assumes

assume-kafka = broker 为 Apache Kafka。
assume-kaas = broker 为 kaas。
assume-classic = 该组使用 classic 协议。
assume-java = 消费者的行为与 Java 客户端相同；模拟只支持这一种客户端。
assume-size = broker 3 个，消费者 { $members } 个，分区 { $partitions } 个。
assume-settings = 并非来自输入：`{ $settings }`。
assume-scaled-duration = 时长由 { $known } 秒调整为 { $used } 秒。
assume-scaled-members = 消费者由 { $known } 个调整为 { $used } 个。
assume-fault = 模拟的故障：{ $fault }
assume-duration = 模拟的故障（时长为假设值）：{ $fault }
fault-poll = `{ $member }` 有 { $duration }没有调用 poll。
fault-freeze = `{ $member }` 冻结 { $duration }。在协调器看来，这与崩溃没有区别。
fault-churn = `{ $member }` 每 { $duration }加入并离开一次。
fault-crash = 协调器所在的 broker 崩溃。
fault-shutdown = 协调器所在的 broker 正常关闭。
fault-offline = 持有 Offset 分区唯一副本的 broker 崩溃。随后又有一个消费者启动。
fault-min-isr = 三个 broker 中有两个崩溃，且 `min.insync.replicas=2`。随后又有一个消费者启动。
fault-unreachable = 协调器不再响应消费者，但集群仍认为它存活。随后又有一个消费者启动。
fault-rebalance = 其他消费者加入，而 `{ $member }` 有 { $duration }不处理心跳响应。
fault-loading = 协调器迁移，新协调器加载 { $duration }。
fault-partitions = 主题增加了分区。
fault-subscription = `{ $member }` 订阅了第二个主题。
fault-idle = 所有消费者停止，{ $duration }后返回。
fault-instance = 第二个进程以 `{ $member }` 的实例 ID 启动。
fault-instance-crash = `{ $member }` 崩溃后立即以相同的实例 ID 重启。
fault-assignor = `{ $member }` 启动时配置了该组无法使用的分配器。
fault-settings = 消费者以各自配置的设置启动。
fault-sync = 一个消费者加入，而 leader `{ $member }` 的 SyncGroup 始终没有到达。重平衡超时被限制在 25 秒以内，因为模拟的消费者会在 30 秒后重新加入。
fault-full = 该组已达到成员数上限时，`{ $member }` 启动。
fault-member-id = 协调器崩溃，`{ $member }` 比其他消费者稍晚连接到新协调器。
duration-ms = { $count } 毫秒
duration-seconds = { $count } 秒
duration-hours = { $count } 小时
duration-days = { $count } 天

## What a replay looks for

symptom-poll-timeout = 消费者超过 poll 间隔并失去成员身份
symptom-removed = 协调器在超时后移除该成员
symptom-repeated-joins = 成员反复加入
symptom-new-coordinator = 消费者改用另一个协调器
symptom-cannot-join = 消费者无法加入该组
symptom-error = 消费者收到 `{ $error }`
symptom-rebalance = 该组发生重平衡
symptom-offsets-removed = 已提交的 Offset 被删除
symptom-shared-member-id = 两个消费者持有相同的成员 ID

## Results

replay-reproduced = 重放出现了相同的症状：{ $symptom }。
replay-illustrates = 重放仅用于说明这一原因：{ $symptom }。输入并未表明确实发生了这种情况。
replay-no-symptom = 重放未能复现日志。预期但未出现的症状：{ $symptom }。请检查假设。
replay-missing-errors = 重放只复现了部分日志：{ $symptom }，但没有消费者收到 `{ $errors }`。
replay-missing-rebalance = 重放只复现了部分日志：{ $symptom }，但该组没有重平衡。
replay-extra-rebalance = 重放与日志不同：{ $symptom }，但该组还发生了重平衡。
replay-not-modelled = 模拟不涵盖这种故障，因此没有重放。
replay-not-applicable = 所模拟的 broker 在这种组协议下不会出现该故障，因此没有重放。
replay-too-long = 重放需要超过 { $limit } 个请求，因此没有进行。
replay-invalid = 无法模拟这些值，因此没有重放：{ $reason }
replay-change = 修复后再次重放：{ $change }
replay-no-fix = 没有设置可以避免这种情况，因此没有第二次重放。
replay-resolved = 症状已消失。
replay-mitigated = 仍会发生，但影响更小。
replay-unresolved = 症状仍然存在。
replay-difference = { $previous }{ $measure }：{ $before } → { $after }。
measure-rebalances = 重平衡次数
measure-revoked = 被撤销的分区数
measure-unconsumed = 无所有者的分区秒数
measure-duplicated = 有两个所有者的分区秒数
measure-failed = 结束时未正常工作的消费者数
measure-offsets = 丢失的 Offset 数
measure-errors = 失败的请求数

## Changes that a replay or a drill can try

fix-setting = 设置 `{ $setting }`。
fix-raise = 调高 `{ $setting }`。
fix-lower = 调低 `{ $setting }`。
fix-within-range = 将 `{ $setting }` 设在 broker 允许的范围内。
fix-smaller-batches = 缩小每批的处理量，使其在 poll 间隔的十分之一内完成。
fix-keep-running = 让每个消费者持续运行，不再反复创建。
fix-controlled-shutdown = 以受控关闭的方式停止 broker。
fix-restart-brokers = 重启已停止或没有响应的 broker。
fix-compact-offsets = 压缩 `__consumer_offsets`，使其能立即加载完毕。
fix-cooperative-assignor = 使用 cooperative sticky 分配器。
fix-common-assignor = 让所有消费者使用该组的分配器。
fix-classic-protocol = 设置 `group.protocol=classic`。
fix-unique-instance-ids = 为每个静态成员设置各自的 `group.instance.id`。
fix-delay-restart = 等会话过期后再重启崩溃的消费者。
fix-restart-consumer = 重启 `{ $member }`。

## Course and runbook

course-basics = 基础
course-incidents = 常见故障
course-kaas = kaas 与 Kafka 的不同之处
course-history = 历史：旧版本的问题
runbook-both = Kafka 和 kaas
runbook-kafka = 仅 Kafka
runbook-kaas = 仅 kaas
runbook-old-kaas = 0.3 之前的 kaas
runbook-scoped = { $scope }：{ $text }
runbook-explanation = { $symptom }{ $cause }

## Drills

drill-briefing = 消费者组 `{ $group }` 在 { $system } 上消费 `{ $topic }`。{ $alert }
drill-alert-duplicates = 负责人报告有些记录被处理了两次。
drill-alert-lag = 流量没有变化，消费延迟却上升了。
drill-alert-commits = 告警显示它已提交的 Offset 停止了增长。
drill-alert-exit = 告警显示运行中的消费者少于已启动的数量。
drill-lab-offsets = 批处理任务 `{ $group }` 上次读取 `{ $topic }` 是在十天前。它今晚将以 `auto.offset.reset=latest` 再次运行，可以重复处理记录，但不能跳过任何记录。请用 `kafka-consumer-groups` 检查该组并修复。
drill-lab-offsets-skip = 这些 Offset 可能跳过记录，因为无法得知任务停在何处。请再试一次。
drill-lab-offsets-cause = `{ $group }` 没有成员的时间超过了 `offsets.retention.minutes`（默认 7 天），Kafka 因此删除了该组及其 Offset，任务原本会从 topic 末尾开始。用 `--to-earliest` 重置不会跳过任何记录。为避免再次发生，请把保留时间调到大于两次运行的最长间隔。
drill-lab-outage = 消费者组 `{ $group }` 不再提交 `{ $topic }` 的 Offset，新的消费者无法加入，`kafka-consumer-groups` 也会超时。请用 `kafka-topics --describe --topic __consumer_offsets` 找出原因，并在页面上修复集群。
drill-lab-outage-cause = `__consumer_offsets` 的副本数为 1，而 `{ $group }` 所在分区的 broker 已宕机。其他 broker 无法成为该分区的 leader，因此在它恢复之前，该组没有协调器。为避免再次发生，请为该 topic 配置三个副本。
drill-group = 消费者组
drill-consumers = 消费者
drill-brokers = Broker
drill-settings = 设置
drill-consumer-log = 消费者日志
drill-broker-log = Broker 事件
drill-log-started = 进程已启动
drill-log-exited = 进程已退出
drill-log-leaving = { $timer ->
    [none] 离开组：消费者正在关闭
   *[other] 离开组：consumer poll timeout has expired
    }
drill-log-found = 发现协调器 { $broker }
drill-log-lost = 协调器 { $broker } 不可用或无效
drill-log-failed = { $api } 失败：{ $error }
drill-log-assigned = 分配到分区 [{ $partitions }]
drill-log-revoked = 放弃分区 [{ $partitions }]
drill-log-added = 成员 { $member } 已加入
drill-log-removed = { $timer ->
    [none] 成员 { $member } 已离开
   *[other] 成员 { $member } 已失效并被移除
    }
drill-log-state = 该组进入 { $state }，generation 为 { $generation }
drill-log-unloaded = 已卸载该组
drill-log-loaded = 已加载该组
drill-log-offsets = 已删除过期的 Offset
