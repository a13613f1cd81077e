# 重放的文本。

## What a replay assumes

assume-kafka = broker 为 Apache Kafka。
assume-kaas = broker 运行的是 kaas { $version }。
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
fault-unclean = `{ $member }` 被强制终止并立即重启。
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
replay-resolved-if = 在重放的假设下，这样做有效。日志未显示这是否足够。
replay-mitigated = 仍会发生，但影响更小。
replay-unresolved = 症状仍然存在。
replay-difference = { $previous }{ $measure }：{ $before } → { $after }。
replay-impact = 该原因的模拟影响
replay-with-setting = 设置 `{ $setting }` 后，{ $result }
replay-without-fix = 修复前，重放出现了与日志相同的症状：{ $symptom }。
replay-with-fix = 修复后，{ $result }
replay-result-gone = 重放中的症状消失
replay-result-smaller = 重放中的影响变小
replay-result-remains = 重放中的症状仍然存在
replay-pauses-longer = { $rest }，但分区停顿得更久
replay-assumed-value = 该值基于重放的假设，请勿照搬到集群。日志未显示它是否足够。
replay-assumed-fault = 故障的规模是假设的。日志未显示该修复是否足够。
replay-original = 修复前
replay-fixed = 修复后

## Changes that a replay or a drill can try

fix-setting = 设置 `{ $setting }`。
fix-raise = 调高 { $setting }。
fix-lower = 调低 { $setting }。
fix-within-range = 将 { $setting } 设在 broker 允许的范围内。
fix-smaller-batches = 缩小每批的处理量，使其在 poll 间隔的十分之一内完成。
fix-keep-running = 让每个消费者持续运行，不再反复创建。
fix-controlled-shutdown = 以受控关闭的方式停止 broker。
fix-restart-brokers = 重启已停止或没有响应的 broker。
fix-compact-offsets = 压缩 `__consumer_offsets`，使其能立即加载完毕。
fix-cooperative-assignor = 使用 cooperative sticky 分配器，除非应用依赖多个主题的同号分区位于同一成员。使用 librdkafka 时，重平衡回调必须改为调用 `incremental_assign`。使用自动提交时，Java 消费者可能重复处理重平衡期间的记录。
fix-common-assignor = 让所有消费者使用该组的分配器。
fix-classic-protocol = 设置 `group.protocol=classic`。
fix-unique-instance-ids = 为每个静态成员设置各自的实例 ID。
fix-delay-restart = 等会话过期后再重启崩溃的消费者。
fix-close-consumer = 在进程结束前关闭消费者。
fix-restart-consumer = 重启 `{ $member }`。
