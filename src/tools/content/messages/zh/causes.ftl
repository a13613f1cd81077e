## Course and runbook

course-basics = 基础
course-incidents = 常见故障
course-kaas = kaas 与 Kafka 的不同之处
course-history = 历史：旧版本的问题
course-on-call = kaas 值班
course-length = { $count } 课，约 { $minutes } 分钟
runbook-both = Kafka 和 kaas
runbook-kafka = 仅 Kafka
runbook-protocol = Kafka 协议中的错误
runbook-kaas = 仅 kaas
runbook-check-finding = 用 `kaas-orrery copy` 获取快照。如果集群存在此问题，`kaas-orrery analyze` 会输出 `{ $name }`，以及填入了实际名称的这些步骤。
runbook-check-harm = `kaas-orrery diff` 和 `guard` 会在两份快照中发现此问题，或由 `plan` 根据一份快照预见它。它们会输出填入了实际名称的步骤。
runbook-lesson = 课程：`kaas-orrery learn { $name } --lang zh`
runbook-check-note = 用 `kaas-orrery copy` 获取快照。如果集群有这种情况，`kaas-orrery analyze --all` 会给出一条带有实际名称的说明。
runbook-check = { $text }
runbook-confirm = 确认方法
runbook-old-kaas = 0.3 之前的 kaas
runbook-explanation = { $symptom }{ $cause }

## Drills

drill-briefing = 消费者组 `{ $group }` 在 { $system } 上消费 `{ $topic }`。{ $alert }
drill-alert-duplicates = 负责人报告有些记录被处理了两次，或者没有被处理。
drill-alert-lag = 流量没有变化，消费延迟却上升了。
drill-alert-commits = 告警显示它已提交的 Offset 停止了增长。
drill-alert-exit = 告警显示运行中的消费者少于已启动的数量。
drill-alert-join = 告警显示，新部署的消费者无法加入。
drill-unrecovered = 此修复只能防止下一次故障，无法找回已被跳过的 { $count } 条记录。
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
drill-log-offsets = 清理组元数据时生成了 { $count } 条墓碑记录
kaas-drill-alert-missing = 一个 broker 刚刚重新连上控制器。该组的负责人报告，有些订单从未被处理。
kaas-drill-alert-stalled = 它的消费者在维护之后重新启动。它们已加入该组，却没有处理任何记录。
kaas-drill-alert-versions = 告警显示 `assignment.json` 不断出现新版本，但并没有任何发布。
kaas-drill-groups = 消费者组
kaas-drill-snapshots = 之前与现在
kaas-drill-broker-log = Broker 日志
kaas-drill-cause = { $cause ->
    [broker-not-ready] 协调器卡死
    [entry-names-dead-broker] 该组被固定到已宕机的 broker
    [kaas-no-current-controller] 控制器反复丢失 Lease
    [offset-lost] 迁移抹掉了 Offset
    [offsets-file-refused] Offset 文件已损坏
    [poll-timeout] 消费者两次 poll 的间隔过长
   *[transaction-group-elsewhere] 事务的 Offset 被丢弃
}
kaas-drill-sign = { $cause ->
    [broker-not-ready] 卡死的 broker 被列为存活，其 Pod 却未就绪，它的所有组同时停止提交。
    [entry-names-dead-broker] 这样的组已被固定，而 assignment.json 把它的协调器列为宕机。
    [kaas-no-current-controller] 丢失 Lease 的控制器会记录 “abdicating”，每个继任者都会增大 epoch。
    [offset-lost] 该组回到了一个没有重启过的 broker，其过期缓存缺少某个分区。文件仍然有效但也缺少该分区，消费者会记录 “Found no committed offset”。
    [offsets-file-refused] 损坏的 Offset 文件不是有效的 JSON，协调器会记录 “could not load group file”。
    [poll-timeout] poll 过晚的消费者会记录 “consumer poll timeout has expired”。
   *[transaction-group-elsewhere] 只有使用事务的应用才会丢失事务中的 Offset。它的 Offset 文件停滞不变，日志中却没有协调器方面的问题。
}
kaas-drill-action = { $action ->
    [delete-pod] 删除该组协调器的 Pod
    [new-assignment] 触发新的分配
    [put-file-back] 放回早先快照中的 Offset 文件
    [repair-api] 修复 broker 对 Kubernetes API 的访问
    [restore-offsets] 提交早先快照中的 Offset
    [start-consumers] 启动所有已停止的消费者
   *[stop-consumers] 停止所有组的消费者
}
kaas-drill-already-stopped = 消费者并未运行，因此停止它们没有效果。
kaas-drill-already-running = 消费者已在运行，因此启动它们没有效果。
kaas-drill-not-empty = 没有提交任何 Offset，因为脚本会等到该组没有成员。
kaas-drill-no-coordinator = 没有提交任何 Offset，因为协调器没有响应。
kaas-drill-unreadable = 没有提交任何 Offset，因为协调器无法读取该组的 Offset 文件。
kaas-drill-pod-pending = 删除 Pod 没有效果，因为该 broker 所在的节点已宕机。
kaas-drill-cached = 只要协调器的缓存中还有该组，放回文件就恢复不了任何内容，因为它的下一次提交会覆盖该文件。
kaas-drill-same-coordinator = 新的分配在这里没有帮助，因为它会让组留在被列为存活的 broker 上。
kaas-drill-risky-move = 该组在消费者运行时被迁移。如果新协调器持有过期缓存，就可能回退或抹掉 Offset，而快照无法显示缓存，因此应先停止消费者。
kaas-drill-not-modelled = 模型中没有 Kubernetes API，无法执行这项修复。它假定此后控制器一直持有 Lease。
kaas-drill-solved = 已解决：该组正在提交，也没有记录仍被跳过。
kaas-drill-unsolved = 尚未解决。
kaas-drill-skipped = 有 { $count } 条记录被跳过。
kaas-drill-still-stopped = 消费者没有运行。
kaas-drill-no-commits = 该组仍然无法提交。
kaas-drill-still-electing = 控制器仍在不断更换。
kaas-drill-invalid = 无法模拟此演练：{ $reason }

built-in-title = { $name ->
    [design-stable-divisor] 为什么哈希要对全部 broker 取模
    [design-fallback] 宕机 broker 上的组去往何处
    [design-two-tiers] 为什么丢失固定项会迁移健康的组
    [design-first-pin] 为什么首个固定项必须与哈希一致
    [design-sweep] 为什么清理要遍历内存中的组
    [design-read-filter] 为什么列表只显示 broker 自己的组
    [design-lazy-takeover] 惰性接管，以及过早提交丢失的 Offset
    [design-repairs] 丢失 Offset 的四种修复，以及哪一种真正有效
    [design-transactions] 为什么事务 Offset 要等到事务提交
    [design-apache-kafka] Apache Kafka 中的同一故障
   *[tour] 两分钟导览
}
