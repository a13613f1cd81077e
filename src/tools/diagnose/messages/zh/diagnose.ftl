## Verdicts

headline-healthy = 输入中没有已知故障
headline-healthy-at = 没有已知故障（{ $time }）
headline-healthy-between = 没有已知故障（{ $from } 至 { $to }）
headline-harmless = 目前无害：这些日志行是正常的，但不足以表明消费者组在工作
headline-streams-wait = 一次重平衡等待了 { $seconds } 秒，很可能是在等已关闭的 Kafka Streams 实例；它默认在会话过期前仍是成员
headline-settings = 这些配置没有冲突。如需检查运行中的消费者组，请添加日志
headline-unexplained = 无法判断：有异常迹象，但看不出原因
headline-ended = 无法确定：有消费者因错误而停止，日志没有显示重启
headline-incomplete = 无法判断：未发现故障，但部分输入未经检查
headline-unknown-lines = 无法确定：Kafka 客户端或协调器的部分日志行无法确认为正常
headline-too-little = 无法判断：输入未显示消费者组是否正常工作
headline-unrecognized = 未识别任何内容：输入中没有已知的消费者组日志或配置
confidence = 置信度{ $level ->
    [high] 高
    [medium] 中
   *[low] 低
}
role = { $role ->
    [cause] 原因
    [consequence] 后果
    [unexplained] 原因不明
    [harmless] 无害
   *[context] 背景
}

## Answers

answer-likely = 很可能：{ $effect }
answer-possibly = 可能：{ $effect }
effect-group = 消费者组 { $name }{" "}
effect-unnamed-group = 某个未能识别的消费者组
effect-consumer = 客户端 { $name }{" "}
effect-consumers = 客户端 { $name } 及另外 { $count } 个客户端
effect-unnamed-consumer = 一个客户端
effect-dropped-out = { $group }的{ $who }掉出了组，记录可能被重复处理
effect-timed-out = { $group }的{ $who }会话超时，记录会等待并可能被重复处理
effect-member-lost = { $group }的{ $who }掉出了组，其他成员必须重平衡
effect-paused = { $group }的消费者重启后，有分区未被消费
effect-rebalances = { $group }的消费者被反复的重平衡打断
effect-rebalance = { $group }的消费者被重平衡打断
effect-slow-rebalance = { $group }的{ $who }拖延了重平衡
effect-moved = { $group }的消费者必须查找新的协调器
effect-moved-in-kaas = { $group }的消费者必须重新加入，且可能丢失了 offset
effect-no-coordinator = { $group }的消费者既无法加入也无法提交
effect-unserved = { $group }的消费者目前既无法加入也无法提交
effect-no-broker = { $group }的{ $who }无法通过某个 broker 拉取或提交
effect-offsets-lost = { $group }的消费者丢失了 offset，因此会跳过或重复记录
effect-position-lost = { $group }的{ $who }丢失了位置，重置会跳过或重复记录
effect-recreated = { $group }的消费者可能跳过了主题 { $topic } 最初的记录
effect-outside = { $group }之外的{ $who }无法为该组提交 Offset
effect-skipped = { $group }的消费者跳过了主题 { $topic } 新增分区中最初的记录
effect-unassigned = { $group }中没有成员消费已订阅的主题 { $topic }
effect-commit-failed = { $group }的{ $who }提交失败，记录可能被重复处理
effect-duplicates = { $group }的记录被重复处理
effect-aborted = { $group }的一个事务被中止，其记录会被重新处理
effect-no-topic = { $group }的{ $who }无法使用其某个主题
effect-cannot-consume = { $group }的{ $who }无法消费
effect-not-authorized = { $group }的{ $who }没有消费权限
effect-shut-out = { $group }的{ $who }被 group.instance.id 相同的成员挤出
effect-cannot-join = { $group }的{ $who }无法加入：{ $cause ->
    [group-full] 组已满
    [invalid-session-timeout] 会话超时不被接受
   *[other] 协议或分配器不被接受
}
effect-cannot-stay = { $group }的{ $who }无法启动，或反复失去成员资格
effect-refused-value = 有一个值无效，Java 程序无法用这些配置启动
effect-setting-ignored = { $group }的{ $who }有一项配置未生效
effect-cannot-resume = { $group }的{ $who }无法开始消费其分区
effect-blocked = { $group }的一个分区被处理失败的记录阻塞
effect-stuck = { $group }的分区 { $partition } 卡在 offset { $offset }，该处的记录处理失败
effect-failing-sink = { $group }的一个 Connect sink 无法写出记录，积压因此增长
effect-retrying = { $group }的{ $who }在同一个 offset 反复失败，积压因此增长
effect-dead-letter = { $group }的{ $who }无法把失败的记录写入死信主题，积压因此增长
effect-shared-fault = { $group }的{ $who }无法处理记录，而问题并不在某一条记录
effect-behind = { $group }的{ $who }处理滞后，积压因此增长
effect-stalled-rebalance = { $group }的{ $who }在重平衡中停滞
effect-no-assignment = { $group }的消费者得不到新的分配
effect-shared = { $group }的成员订阅了不同的主题，部分分区可能无人消费
effect-long-without-coordinator = { $group }的{ $who }有 { $time }没有协调器，因此没有提交
effect-two-clusters = { $group }的{ $who }连到了两个不同的集群
effect-unread-batch = { $group }的{ $who }无法读取一批记录
effect-cannot-commit = { $group }的{ $who }无法提交，记录将被处理两次
effect-two-threads = { $group }的{ $who }被两个线程同时调用，因此有一次调用失败
effect-record-skipped = { $group }的{ $who }放弃并跳过了处理失败的记录
effect-unwritten-assignment = kaas 控制器无法写入 assignment.json，因此故障 broker 上的组得不到新的协调器
effect-lost-lease = kaas 控制器反复失去 Lease，下一任选出之前任何组都无法迁移
effect-lost-lease-once = kaas 控制器失去了 Lease，下一任选出之前任何组都无法迁移
effect-written-again = kaas 控制器曾一度无法写入 assignment.json
seen-row = { $label }：{ $value }
seen-assignment-of = { $name } 的最后一次分配
seen-assignment-at = { $name } 处的最后一次分配
seen-left = { $partitions }，直到它离开
seen-start = { $name }，Offset { $offset }
seen-not-shown = 这些日志未显示
seen-no-partitions = 没有分区
seen-partitions = { $count } 个分区
step-confirm =
    .action = 请确认疑似原因“{ $cause }”。
    .note = { $how }
heading-confirm = 确认原因
heading-reset = 重置该组的 Offset
heading-skip = 或者跳过这条记录
heading-either = 可以消除原因
heading-other-causes = 或者排查其他原因
heading-candidates = 查找原因
heading-restart = 重启消费者
step-restart-ended =
    .condition = 如果已有其他实例接替，请跳过。
    .action = 重启消费者。
    .note = 它的进程可能仍在运行但不再消费。它会重复处理上次提交之后的记录。
step-candidate =
    .action = 请排查“{ $cause }”（{ $code }）。
    .note = { $how }
step-other-candidate =
    .action = 如果第 1 步排除了该原因，请排查“{ $cause }”（{ $code }）。
    .note = { $how }
step-if-failing-again = 仅当协调器再次故障时才继续。
step-fewer-records =
    .action = 减少每次 poll 的记录数。
    .note = 若该批为默认的 { $records } 条且每条耗时相同，{ $fewer } 条约需 { $seconds } 秒。如已设为其他值，请按比例调低。
step-longer-session =
    .or = 或者容忍停顿
    .action = 调高会话超时。
    .note = 此值是日志中静默时间（至多 { $gap } 秒）的两倍；现值更高时请保留现值。发现崩溃也将需要这么久。
step-fewer-than-set =
    .action = 减少每次 poll 的记录数。
    .note = 若该批为配置的 { $records } 条且每条耗时相同，{ $fewer } 条约需 { $seconds } 秒。
step-longer-interval =
    .or = 或者延长间隔
    .action = 延长允许的 poll 间隔。
    .note = { $basis ->
    [default] 仅当现值为默认的 { $limit } 秒时才使用此值：它
   *[other] 此值
}是测得的最长间隔（{ $gap } 秒）的两倍。卡住的消费者也会因此更久地占用分区。
groups-read = 输入中的组：{ $names }。
harm-unexplained = 原因不明的症状
symptoms-in = 有症状的消费者组：{ $names }。
symptoms-below = 这些症状没有指明消费者组。
evidence-title = { $kind ->
    [poll] poll 超时
    [session] 会话超时
    [commit] 提交失败
    [found] 消费者找到协调器
    [nocoordinator] 消费者没有协调器
    [member] 消费者已在组内
    [joined] 消费者加入
    [offset] 分区有已提交的 Offset
    [nooffset] 分区没有已提交的 Offset
    [reset] 消费者重置了位置
    [left] 消费者离开
    [rebalancing] 重平衡开始
    [stable] 组已稳定
    [notopic] Topic 未知
    [topicid] Topic 有了新的 ID
    [truncated] 日志短于消费者的位置
    [outofrange] 消费者的 Offset 不在日志中
    [expired] 已提交的 Offset 过期
    [deleted] 消费者组被删除
    [unknownmember] 协调器不认识该成员
    [generation] 成员的代已过期
    [lost] 消费者失去了分区
    [record] 一条记录处理失败
    [retry] 重新读取该记录
   *[other] { $other }
}
evidence-suggests = 迹象：{ $cause }
limit-unknown-files = 以下文件中没有识别出任何内容：{ $names }。
limit-more-consumers = 完整报告还列出了其他消费者。
limit-more = 完整报告中还有 { $count } 条此类说明。
section-unexplained = 原因未明的症状
section-unknown = 没有规则认识的行（按出现次数排序）
section-passing = 只有不再出现且消费者继续工作时才属于正常的行
section-other = 其他警告和错误（未作判断）
section-harmless = 无害的日志行

## What the evidence shows

poll-timeout = 消费者未在 max.poll.interval.ms 内调用 poll，因此放弃了分区。
poll-gap = 它{ $basis ->
    [default] 约 { $gap } 秒未调用 poll（假定上限为默认的 { $limit } 秒）。
    [bound] 至多 { $gap } 秒未调用 poll（从上次加入算起）。
   *[stated] 约 { $gap } 秒未调用 poll，而上限为 { $limit } 秒。
}
timer-recurs = 它在 { $time }内超时 { $count } 次。
ending-rejoined = 日志随后显示消费者加入了该组。
ending-open = 没有可确认恢复的重新加入。
ending-moved = 在 Apache Kafka 上，迁移后无需重新加入。
member-poll-timeout = 该成员的线程阻塞时间超过了重平衡超时，因此它离开了组。
commit-rejected = 消费者不是当前一代的成员，因此提交被拒绝。无论原因是什么，异常信息都归咎于 poll 间隔。
left-and-returned = 某个消费者未重启却离开后又加入。可能是 poll 太迟，也可能是应用取消了订阅。
session-expired = 协调器在会话超时时间内未收到心跳，因此移除了该成员。
heartbeat-timeout = 消费者在会话超时时间内未收到心跳响应。可能是进程暂停，也可能是网络或协调器没有响应。
heartbeat-timeout-one-broker = 会话超时了 { $count } 次，每次连接的都是 broker { $broker }。
evicted = 协调器已不认识该成员，而日志没有显示原因。
sync-timeout = 该成员已加入，但未在重平衡超时时间内发送 SyncGroup 请求。
rejoin-timeout = 该成员未在重平衡超时时间内重新加入或释放分区。
listener-blocked = 消费者开始撤销分区后至少 { $seconds } 秒没有重新加入，因此可能是它的撤销监听器阻塞了消费者组。
unserved-rebalance = librdkafka 等待应用处理重平衡至少 { $seconds } 秒；若等待的是撤销分区，整个组都会被拖住。应用没有调用 poll，或其重平衡回调没有结束。
pending-member = 重平衡为一个待加入成员等待了 { $seconds } 秒：某客户端获得了成员 ID，却从未用它加入。
instance-fenced = 另一个消费者使用相同的 group.instance.id 加入，并隔离了该消费者。
fenced-after-failover = 它在协调器故障或变更后随即被隔离，其间日志没有显示加入。可能是低于 2.6.1 的 broker 恢复了过期的成员 ID（KAFKA-10284），也可能是另一个消费者使用了相同的 group.instance.id。
instance-unreleased = 另一个成员仍占用该 group.instance.id，因此消费者无法加入。
shared-id = 两个消费者以相同的成员 ID 加入了同一代，因此消费相同的分区。
kept-id = 新的 kaas 协调器接受了前一个协调器分配的成员 ID，说明它已把该 ID 分配给另一个消费者。
inconsistent-protocol = 消费者的协议或分配器与现有成员不匹配，协调器拒绝了它。
unsupported-protocol = 消费者设置了 group.protocol=consumer，但这些 broker 不支持该协议。
unsupported-assignor = broker 没有 group.remote.assignor 指定的分配器。
malformed-response = 客户端无法解析 broker 的响应。
group-full = 消费者组已达到成员数上限，协调器拒绝更多消费者加入。
session-rejected = 协调器拒绝了消费者的 session.timeout.ms。
not-authorized = broker 拒绝该消费者访问消费者组。
wrong-assign-call = 应用的重平衡回调使用了与分配器的重平衡协议不符的调用。
topic-not-authorized = broker 拒绝该客户端访问某个主题。
moved = 消费者组的协调器已变更。
moved-to = 消费者组的协调器已变更为 broker { $broker }。
moved-from-silent = 原协调器已停止响应，由 broker { $broker } 接管。
expired-without-coordinator = 消费者因没有协调器而无法提交，随后其会话过期。
probably-moved = 协调器所在的 broker 已断开。通常会有另一个 broker 接管，但该客户端不记录这一点。
loading = 协调器正在加载 Offset，无法处理请求{ $seconds ->
    [0] {""}
   *[other] ，持续 { $seconds } 秒
}。
not-available = 没有可用的协调器{ $seconds ->
    [0] {""}
   *[other] ，至少持续 { $seconds } 秒
}。
missing-offsets-topic = broker 数量少于 offsets.topic.replication.factor，因此无法创建 __consumer_offsets。
no-broker-alive = 无法创建 __consumer_offsets，因为该 broker 看不到任何存活的 broker，包括它自己。
assignment-not-stored = 协调器无法保存消费者组的分配方案。
writes-failed = 协调器无法写入 __consumer_offsets{ $seconds ->
    [0] {""}
   *[other] ，至少持续 { $seconds } 秒
}。
unreachable = 协调器没有响应{ $seconds ->
    [0] {""}
   *[other] ，至少持续 { $seconds } 秒
}，日志中也没有其他 broker 接管。
churn = 连续 { $count } 次有成员加入后很快离开{ $seconds ->
    [0] {""}
   *[other] ，约每 { $seconds } 秒一次
}。
churn-or-stalls = 连续 { $count } 次有成员在加入约 5 分钟后离开。这正是 max.poll.interval.ms 的默认值，请先检查其日志中是否有 poll 超时。
metadata-changed = 组 leader 发现元数据变化（主题、分区，或仅副本所在的机架），消费者组因此重平衡。
partitions-changed = 主题或其分区数发生变化，消费者组因此重平衡。
added-partition-skipped = 分区 { $partition } 对正在运行的消费者组来说是新的，没有已提交的 Offset，消费者从 Offset { $offset } 开始读取。
migration-refused = broker 拒绝在 classic 协议和 consumer 协议之间转换该消费者组。
foreign-topics = 某成员被分配了它未订阅的主题。可能是新版本更改了主题而旧实例仍在运行，也可能是另一个应用使用了该组 ID。
commit-from-outside = 该客户端使用 assign()，从未加入消费者组。只要组内有成员，协调器就会拒绝这类提交。
out-of-range = 消费者的位置不在分区日志的范围内。
log-truncated = 分区日志被截断到消费者的位置之前，或其主题被重新创建。
topic-recreated = 主题被删除后重新创建，而消费者仍保留着旧主题中的位置。
topic-missing = 客户端报告它需要的主题不存在。
topic-unknown = broker 不知道某个主题{ $seconds ->
    [0] {""}
   *[other] （持续 { $seconds } 秒）
}，且日志未显示它很快出现。
topic-unassigned = 组的 leader 没有分配该主题的任何分区（例如主题名拼写错误），之后的日志也没有分配。
unstable-offsets = 有提交尚未完成，消费者无法读取已提交的 offset{ $seconds ->
    [0] {""}
   *[other] （至少 { $seconds } 秒）
}。
authentication-failed = 与 broker 的 TLS 握手或身份验证失败。
credentials-expired = TLS 握手或认证失败。这些日志既符合凭据或证书到期，也符合密码或监听器被修改。
no-connection = 消费者无法建立连接{ $seconds ->
    [0] {""}
   *[other] （至少 { $seconds } 秒）
}，且日志未显示很快恢复。
broker-went-away = 一个 broker 停止响应，消费者继续工作。如果它是协调器，则已由其他 broker 接替；此客户端不记录协调器是哪个 broker。
not-coordinator-alone = 某 broker 答复它不是协调器。日志未显示有其他 broker 接替。
same-broker-refuses = FindCoordinator 再次返回同一个 broker，而它再次答复 NOT_COORDINATOR。
keeps-refusing = broker 持续数分钟答复 NOT_COORDINATOR，比一次迁移所需的时间更长。
still-refused = 其提交在 { $seconds } s 内一直收到 NOT_COORDINATOR，日志也没有显示它找到了另一个协调器。
load-failed = 协调器加载其 __consumer_offsets 分区失败。
deleted-on-request = 客户端或管理工具删除了该消费者组及其 offset。
assignor-failed = 组 leader 无法计算分配方案。
producer-fenced = broker 隔离了一个事务生产者：有更新的生产者使用了它的 id，或其事务已超时。
commit-in-rebalance = 应用在重平衡期间提交，收到了可重试的 RebalanceInProgressException。
commits-keep-failing = 提交因成员 epoch 过期而持续失败了 { $seconds } 秒，其间没有完成过重平衡。
processing-stalled = 客户端或其框架报告记录或提交等待应用的时间过长。
outage-title = 消费者依赖的系统已宕机或过慢
failing-sink = sink 写入的目标系统很可能已宕机、过慢或拒绝写入。没有日志表明是某条记录的问题。
failing-dependency = 记录处理失败的同时，日志显示另一个系统已宕机或过慢，因此正常的记录很可能也会失败。
undeserializable = 有一条记录无法反序列化。
schema-unavailable = 无法获取某条记录的 schema。如果问题出在 schema registry，正常的记录也会失败。
schema-unavailable-title = 无法从 schema registry 获取 schema
registry-down = 反序列化器无法访问 schema registry，因此正常的记录也会失败。
registry-refuses-login = schema registry 拒绝了消费者的凭据或访问，因此正常的记录也会失败。
refused-login = 消费者调用的某个系统拒绝了它的凭据或访问，因此正常的记录也会失败。
refused-login-title = 消费者依赖的系统拒绝了它的登录
wrong-setup = 异常指向消费者的配置，因此同样形式的记录都会失败。
wrong-setup-title = 消费者的配置与记录不匹配
named-setting = 异常提到了配置项 `{ $setting }`。
same-seek = 消费者 { $count } 次回到 offset { $offset }，这通常表示它在重试一条记录。
same-offset = offset { $offset } 处的记录尝试了 { $count } 次，均告失败。
commit-too-large = 协调器因提交过大而拒绝了它。
multi-threaded-access = Java 消费者同一时刻只能由一个线程调用。如果失败的调用是提交，其 Offset 没有被保存。
missing-codec = 客户端缺少压缩该批次所用的编解码器。
records-skipped = 被跳过的记录除非已存入死信主题，否则即已丢失。
dead-letter-fails = 消费者已配置为把失败的记录存入死信主题，但对该主题的写入失败了。
dead-letter-title = 写入死信主题失败
dead-letter-repair = 修复对死信主题的写入
dead-letter-lost = 对死信主题的写入也失败了，因此该主题中缺少被跳过的记录。
records-skipped-at = 至少有 { $count } 条记录被跳过，位于 { $count ->
    [1] offset { $first }
   *[other] offset { $first } 到 { $last } 之间
}。
records-skipped-count = 至少有 { $count } 条记录被跳过。
record-retried = 监听器处理某条记录失败，框架再次投递了它。重试次数：{ $count }。
forced-rebalances = worker 的配置主题末尾早于 leader 分配方案中的 offset，因此它强制重平衡。
joins-without-leaves = 新成员连续加入了 { $count } 次，每次组内都没有其他成员，但并没有成员离开。
high-generation = 消费者组反复重平衡，其 generation 表明此前至少发生过 1,000 次重平衡。
immediate-rebalances = 在第 { $generation } 代，一次重平衡在上一次之后几毫秒内就发生，且没有日志显示成员加入或离开。
generations-climb = generation 在 { $seconds } 秒内增加了 { $count }，且无法用成员离开或组的扩大来解释。
waited-for-predecessor = 新成员的加入等待了 { $seconds } 秒，直到一个未离开的成员会话过期。
join-took-a-session = 消费者的首次加入用了 { $seconds } 秒，约为一个会话超时。协调器等待未离开的旧进程正需要这么久。
unknown-after-join = 该成员每次加入后数秒就不再被识别，早于会话可能过期的时间。它的 id 属于静态成员，说明另一个进程在不断取代它。
new-member-id = 消费者未重启却以新的成员 id 重新加入，说明协调器已将其移除。
subscription-changed = 某个成员的订阅或分配器发生了变化，或与其他成员不同。
same-members = 没有成员加入或离开，消费者组却发生了重平衡，说明主题或订阅可能有变化。
offsets-expired = 消费者组在没有成员期间连同 Offset 一起被删除，之后又有消费者加入。
offsets-removed = broker 删除了没有成员的消费者组和过期的 Offset。只有仍需要该消费者组时才有影响。
offsets-lost = 某个分区曾有已提交的 Offset，之后却没有了。
volume-frozen = 卷上显示，该协调器的所有消费者组同时停止了提交。
volume-unserved = assignment.json 没有为该消费者组指定存活的协调器。
table-offline = __consumer_offsets 的对应分区没有 leader。
table-below-min-isr = __consumer_offsets 对应分区的同步副本数少于 min.insync.replicas。
long-without-coordinator = 它在一次错误后放弃了协调器。要么客户端卡住了或没有调用 poll，要么没有 broker 为该组提供服务。

## What a line states

stated-internal-partitions = Kafka Streams 的某个内部主题的分区数与拓扑所需的不同，因此 leader 的分配器每次启动都会失败。
stated-internal-partitions-title = 内部主题的分区数不对
stated-internal-partitions-repair = 让内部主题与拓扑一致
stated-locked-state = 另一个进程锁定了 Kafka Streams 的状态目录。
stated-old-brokers = broker 不支持客户端配置的某项功能。
stated-old-brokers-title = broker 版本太旧，不支持客户端的某项配置
stated-old-brokers-repair = 升级 broker，或删除该配置
stated-invalid-topic = 客户端使用了不合法的主题名。
stated-invalid-address = 客户端无法按现有写法使用某个 broker 地址。
stated-unreadable-key = 客户端无法读取自己的证书或私钥。
stated-other-cluster = 各 broker 报告的集群 ID 不同。要么这些地址指向两个集群，要么集群被重建过。
stated-large-batch = 这批记录超过了客户端的某项上限。
stated-foreign-response-title = 端口使用的协议与客户端不同
stated-foreign-response = 客户端在找到协调器之前，把响应的前几个字节当成了数百兆字节的长度。未启用 TLS 的客户端连接到 TLS 端口，或连接到不是 Kafka 监听器的端口时，就会这样。
stated-undecodable-batch = 这批记录校验失败，或客户端无法解码。
stated-revoked-partition = 分区已不再分配给该消费者，librdkafka 拒绝保存其 Offset。
stated-unwritten-assignment = 已有 { $count } 次写入失败。该行中的错误说明了原因。
stated-written-again = 最后一次写入失败之后，已有控制器发布了分配。
stated-unwritten-assignment-title = 控制器无法写入 assignment.json
stated-unwritten-assignment-repair = 修复卷
rejected-assignment = broker 在 { $seconds } 秒内一直发现文件中是较早控制器的 epoch，此后没有控制器写入新文件。
rejected-assignment-title = broker 拒绝 assignment.json
rejected-assignment-repair = 查明文件为何是旧的
rejected-assignment-advice =
    .action = 获取一份快照并分析。
    .note = 可能有人放回了较旧的文件，也可能控制器无法写入。
effect-rejected-assignment = kaas 的 broker 拒绝 assignment.json，因此重启的 broker 无法加载它
two-controllers = 两者的 epoch 都是 { $epoch }。broker 只加载 epoch 或版本更高的文件，因此会沿用它先读到的那一份。
two-controllers-replaced = 两者的 epoch 都是 { $epoch }。此后已选出 epoch 更高的控制器。
two-controllers-title = 两个 broker 在同一个 epoch 中担任控制器
two-controllers-repair = 让唯一的控制器写入新的分配
two-controllers-replaced-repair = 防止再次出现第二个控制器
two-controllers-confirmation = 请确认这些日志来自同一集群的不同 broker。
two-controllers-advice =
    .warning = 在 broker 得到新的分配之前，请暂停所有滚动发布。
    .action = 在日志中确认这两个 broker 之一此后已失去 Lease。
    .note = 该 broker 下次尝试续约时会记录 `lease lost to another holder`。
two-controllers-advice-upgrade = 请计划升级到 kaas 0.3.12 或更高版本，这些版本中一次选举只会有一个 broker 获胜。
effect-two-controllers = kaas 在同一个 epoch 中出现了两个控制器，因此各 broker 可能加载不同的分配
stated-lost-lease = Lease 已失去 { $count } 次。
stated-lost-lease-once = 日志显示，在那次选举之后的 30 分钟内没有再次失去 Lease。
stated-lost-lease-title = 控制器失去了 Lease
stated-lost-lease-repair = 检查用于续约 Lease 的 Kubernetes API
stated-deleted-lease = 新的 Lease 会从 1 重新计算控制器的 epoch。broker 会比较 assignment.json 和每个 Offset 文件中的这个 epoch。
stated-deleted-lease-title = 控制器的 Lease 被删除
stated-deleted-lease-repair = 检查控制器的 epoch
stated-deleted-lease-advice =
    .warning = 得到结果之前不要重启 broker。加载了较低 epoch 的 broker，会拒绝文件中 epoch 更高的每个组的提交。
    .action = 获取快照并分析。
    .note = 如果 epoch 已回退，分析结果会给出处理步骤。
stated-deleted-lease-advice-source = 在 Kubernetes 的审计日志中查明是谁删除了 Lease。
effect-deleted-lease = kaas 控制器的 Lease 被删除，broker 可能拒绝新的分配或提交
stated-dropped-offsets = 该组在事务未结束时发生了迁移。kaas 提交了事务的记录，却丢弃了它的 Offset，应用不会收到错误。
stated-dropped-offsets-title = 迁移丢弃了事务的 Offset
stated-dropped-offsets-repair = 检查重复记录
stated-dropped-offsets-advice =
    .action = 检查应用在该行日志的时间之后是否输出了重复记录，并分析一份快照，查看是否仍有暂存的 Offset。
    .note = 重新加入的消费者会从该事务之前的 Offset 继续。下一个成功保存 Offset 的事务会结束重复。
stated-dropped-offsets-advice-stop = 下次迁移消费者组之前，先停止使用事务的应用。
effect-dropped-offsets = { $group }的一个事务已提交但没有保存 Offset，其记录可能被重复处理
stated-damaged-marker = 某个 broker 无法解码一个事务标记。它已在文件名后加上 `.bad`，并且不再重试。
stated-damaged-marker-title = 事务标记已损坏
stated-damaged-marker-repair = 在相关分区中结束该事务
stated-damaged-marker-advice =
    .warning = 不要删除该文件。它可能是事务结果的唯一记录。
    .action = 找到日志行给出的文件，其名称末尾已加上 `.bad`。
effect-damaged-marker = kaas 放弃了一个事务标记，`read_committed` 消费者可能被阻塞在该事务处
unread-offsets-file = kaas 只在无法读取该组的 Offset 文件时才返回 `COORDINATOR_LOAD_IN_PROGRESS`，因此等待无法修复损坏的文件。其间不会跳过记录。
unread-offsets-file-title = 协调器无法读取该组的 Offset 文件
unread-offsets-file-repair = 修复 Offset 文件
unread-offsets-file-confirmation = 协调器的日志中有 `could not load group file` 及其原因。
unread-offsets-file-advice =
    .warning = 不要删除 Offset 文件：该组会从重置策略指定的位置开始，跳过或重复处理记录。
    .action = 如果协调器无法读取该组的 Offset 文件，请获取快照并分析。
    .note = 分析结果会给出修复该文件的步骤。协调器处理每个请求时都会重新读取它，因此无需重启。
unread-offsets-file-advice-volume = 如果该文件有效，请检查它的权限以及协调器对卷的挂载。
effect-unread-offsets-file = kaas 无法读取 Offset 文件，{ $group }的消费者既无法继续消费也无法提交
unwritten-offsets-file = 协调器以 `COORDINATOR_NOT_AVAILABLE` 拒绝了这些请求，它确认过的 Offset 仍然保存着。日志行中有原因。
unwritten-offsets-file-title = 协调器无法写入该组的 Offset 文件
unwritten-offsets-file-advice =
    .action = 如果协调器无法写入该组的 Offset 文件，请检查卷的剩余空间、inode、挂载和权限。
    .note = 之后提交无需重启即可成功。在此之前重启或重平衡的消费者，会重复处理上次保存的提交之后的记录。
unwritten-offsets-file-advice-analyze =
    .action = 如果卷没有问题，请获取快照并分析。
    .note = 损坏的 Offset 文件也会使提交失败。
effect-unwritten-offsets-file = kaas 无法修改{ $group }已保存的 Offset，记录可能被重复处理
stated-no-heartbeat-server = 控制器接收心跳的服务已退出，kaas 不会重新启动它。
effect-no-heartbeat-server = kaas 控制器收不到心跳，因此 broker 可能拒绝写入，并一直被列为宕机
stated-no-heartbeat-server-title = 控制器失去了接收心跳的服务
stated-no-heartbeat-server-repair = 重启控制器
stated-heartbeat-server-replaced = 该控制器此后已被替换。
stated-heartbeat-server-replaced-repair = 确认没有 broker 被列为失效
effect-heartbeat-server-replaced = 某个 kaas 控制器有一段时间收不到心跳
stated-unpolled-rebalance = 协调器已通知重平衡，但消费者没有在会话超时之前重新加入。librdkafka 只在应用调用 poll 时才重新加入。
stated-no-reset-policy = 某个分区没有已提交的 Offset，而 `auto.offset.reset` 为 `none`。除非应用程序处理该异常，否则消费者每次启动都会停止。
stated-no-reset-policy-title = 某个分区没有可用的起始 Offset
stated-no-reset-policy-repair = 为该分区提供 Offset

## Settings

settings-rejected = 客户端因超时配置冲突而拒绝启动。
refused-value-title = Java 不接受 .properties 文件中的某个值
refused-value = { $key } 的值{ $expected ->
    [integer] 只能是一个整数（{ $allowed }）
    [fraction] 只能是一个数字（{ $allowed }）
    [word] 必须与 { $allowed } 之一完全一致
    [word-in-any-case] 只能是 { $allowed } 之一
    [reset-policy] 必须是 earliest、latest、none，或 by_duration: 加 ISO 8601 时长
    [class] 只能是带包名的类名
    [classes] 只能是以逗号分隔、带包名的类名
    [addresses] 只能是以逗号分隔的 host:port 地址
    [jaas] 必须以分号结尾
    [path] 必须使用斜杠或双反斜杠
    [name] 不能为空
   *[plain] 不能带引号、注释或分号
}。
setting-ignored = 框架不会把这个键传给消费者，因此它不起作用。
classic-settings = group.protocol=consumer 与仅适用于经典协议的配置同时使用。
heartbeat-above-session = heartbeat.interval.ms（{ $heartbeat }）不小于 session.timeout.ms（{ $session }）。
heartbeat-near-session = heartbeat.interval.ms（{ $heartbeat }）超过 session.timeout.ms（{ $session }）的一半，丢失一次心跳就可能导致会话结束。
poll-below-session = max.poll.interval.ms（{ $poll }）小于 session.timeout.ms（{ $session }）。librdkafka 会拒绝该配置，Java 客户端则允许。
session-out-of-range = session.timeout.ms 为 { $session }，但 broker 只允许 { $min } 到 { $max }。加入时会返回 INVALID_SESSION_TIMEOUT。
session-out-of-default-range = session.timeout.ms 为 { $session }，但 Kafka broker 默认只允许 { $min } 到 { $max }。此时加入会返回 INVALID_SESSION_TIMEOUT。
same-instance = 该消费者组的两份配置使用了相同的 group.instance.id。
replicated-instance = 多个副本使用同一个固定的 group.instance.id。
disjoint-assignors = 该消费者组的两份配置没有共同的分配器。

## Harmless lines

harmless-startup = 创建或加载 Offset 主题期间，首次加入前出现短暂的协调器错误是正常的。
harmless-other-broker = 某个非协调器的 broker 无法连接。这会延迟其分区的消费，但不影响消费者组。
harmless-reconnect = 连接或请求失败，消费者随后恢复。如果每隔几分钟就重复一次，则需要关注。
harmless-member-id = MEMBER_ID_REQUIRED 是每个新成员加入的第一步。只有随后没有完成加入时才需要关注。
harmless-rebalance = “消费者组正在重平衡”是成员得知其他成员加入或离开的方式。如果在部署之外反复出现，则需要关注。
harmless-no-offset = 如果消费者组首次消费该分区，“没有已提交的 offset”是正常的。如果此前提交过，则需要关注。
harmless-in-progress = 日志在一次加入或重平衡期间结束，目前的消息都是正常的。如果一分钟内没有完成加入，或这些行不断重复，则需要关注。
harmless-idle = 连接在 broker 或负载均衡器的空闲时限到达时关闭，客户端通常会重新连接。如果积压增长，或连接在其他时长也会关闭，则需要关注。
harmless-fetch = 一次 fetch 失去了连接，客户端通常会重新发送。如果持续超过 30 s 或积压增长，则需要关注。
harmless-fetch-session = broker 已不认识某个 fetch 会话。这是无害的，因为客户端通常会建立新会话，不会丢失记录。如果积压增长，则需要关注。
harmless-empty-fetch = 分区没有新记录时 kafka-go 会输出此消息。只有该分区存在积压时才需要关注。
harmless-topic = 某主题短暂未知，创建主题时即是如此。如果消费者没有分到分区，则需要关注。
harmless-unstable = 消费者短暂等待了一次未完成的提交。如果持续达一个事务超时，则需要关注。
harmless-leader-change = 分区的 leader 发生了变更或正在选举，客户端通常会重试。如果持续超过 30 s，则需要关注。
harmless-metadata = 元数据有变化，但应用的分区未变：变化的只是机架或 Kafka Streams 的内部主题。如果因此反复重平衡，则需要关注。
harmless-deleted = broker 会删除没有成员也没有 Offset 的消费者组。
harmless-stale-assignment = 在新控制器写入之前，kaas 会拒绝旧的 assignment.json。

## Symptoms without a cause

unexplained-eviction = { $error }消费者失去了成员身份或一次提交。原因在此行之前 10 分钟内的消费者日志或其协调器日志中。
unexplained-error = { $error }没有规则能给出这一行的原因。
unexplained-never-joined = { $error }消费者已订阅，但日志中既没有它的协调器，也没有加入组的记录。
unexplained-gave-up = { $error }消费者或运行它的任务、线程因错误而结束。请查看该行的异常；如果日志没有显示重启，请重启它。
unexplained-repeated = { $error }这一失败持续重复了至少 2 分钟且没有恢复，因此是故障。该行没有说明原因。
unexplained-no-recovery = { $error }客户端或 broker 会在这次失败后重试，但日志没有显示恢复。请查看后续的行和消费延迟。
unexplained-connection = { $error }消费者无法使用某个 broker，且日志未显示很快恢复。请检查该 broker，以及消费者之后是否恢复。
unexplained-unfinished = { $error }{ $wait ->
    [0] { $open ->
        [0] 日志未显示加入或重平衡及时结束。
       *[other] 一次加入或重平衡至今已持续至少 { $open } 秒：日志未显示其结束。
    }
   *[other] 一次重平衡耗时 { $wait } 秒，日志未显示它在等待哪个成员。
}请查找没有重新加入的成员。
unexplained-stopped = { $error }一个消费者已停止或离开了组且没有回来，而其日志此后又持续了至少 5 分钟。请确认它是否本应停止。
unexplained-restarts = 消费者没有离开该组，却反复以新成员的身份加入。请检查其进程是否崩溃或被终止，例如因为内存不足。
unexplained-flapping = { $error }协调器或与它的连接反复短暂失败。请检查其 broker 以及代理的空闲超时。
unexplained-brief-disconnects = { $error }所有连接多次关闭，每次相隔数分钟，且没有连接尝试失败。这指向代理或负载均衡器的空闲超时，而不是服务中断。
unexplained-storm = 消费者组多次重平衡。协调器日志中的“Preparing to rebalance”给出了每次的原因。
unexplained-generation = generation 表明至少发生过 1,000 次重平衡，而日志太短，无法显示其频率。请与一小时前的 generation 比较。
unexplained-broker-lost = kaas 失去了一个 broker，且不一定记录哪些消费者组已迁移。请获取消费者日志。
unexplained-stale-assignment = kaas 拒绝 assignment.json 的时间超过了故障切换所需的时间。请获取控制器日志和卷。
unexplained-kaas-offsets = 已提交的 Offset 消失了，但 kaas 不会使 Offset 过期。请获取卷并分析它。
unknown-line = { $error }没有规则认识 Kafka 客户端或协调器的这一行。
passing-line = { $error }只有当这一行不再出现且消费者继续工作时，它才属于正常。
unknown-other-line = { $error }这一行来自程序的其他部分，未作判断。

## Inputs

file-secret = 未读取：文件名表明它是凭据文件。
file-binary = 未读取：它既不是文本，也不是 gzip、zstd、tar 或 zip 文件。请将其转换为文本，或不要提供该文件。
file-document-limit = 仅作为日志读取：表格和 assignment.json 最大为 { $limit } MiB。请对其运行 kaas-orrery analyze。
file-settings = { $problem ->
    [size] 未读取：配置文件最大为 1 MiB。请只提供含消费者配置的部分。
    [depth] 未读取：第 { $line } 行的嵌套超过 64 层。
    [aliases] 未读取：到第 { $line } 行时，YAML 别名展开后已超过 16 MiB。
    [keys] 未读取：其中的消费者组配置项或消费者超过 500 个。请只提供含消费者配置的部分。
   *[syntax] 第 { $line } 行不是有效的 YAML 或 JSON，其附近的配置未被读取。
}
file-long-line = 第 { $line } 行超过 { $limit } 字节，这样的行只读取开头部分。
file-unknown-errors = 其中有错误，但没有已知的消费者组日志。
file-bad-volume = 无法读取该卷。单独分析该卷可得到原因。
note-fetch = 请获取故障开始前 10 分钟起的消费者 INFO 日志或协调器的 server.log。librdkafka 需要 debug=cgrp；Sarama、kafka-go 和 franz-go 需要先设置 logger 才会输出日志。
note-longer = 这些行中没有加入消费者组的记录。请提供从消费者启动开始的 INFO 日志（librdkafka：debug=cgrp）。
note-other-lines = 程序其他部分的警告和错误（没有提到 Kafka 错误，未作判断）：{ $count } 条。
note-no-times = { $file }：未读到时间，因此按行的顺序处理，且不判断任何时长。
note-zone = { $file }：其时间中的时区缩写对应多个时区，因此按 UTC 处理，可能与其他行对不齐。
note-kaas-only = kaas 不记录加入、离开和会话超时。如需检查这些，请添加消费者日志。
note-brokers-only = Kafka broker 不记录大多数被拒绝的加入，也不记录某些客户端离开的原因。如需检查这些，请添加消费者日志。
note-mention = { $file }:{ $line } 只是提到了“{ $error }”。如果有消费者收到了该错误，请获取它的日志。
note-shared-expiry = { $count } 个消费者组的会话在 { $time } 同时过期。请检查它们共用的进程、主机、网络或 broker。
note-skipped = 因达到 { $limit } 个消费者组或内存上限而跳过的行数：{ $count }。请按消费者组过滤日志。
note-thinned = 最频繁的消息只检查了开头和结尾，另有 { $count } 条仅作计数。如需全部检查，请按消费者组或时间过滤日志。
note-timeline = 时间线包含 { $count } 个事件中最重要的 { $limit } 个。
note-not-a-number = { $file }:{ $line }：{ $key } 不是整数，因此未作检查。
note-unresolved = { $file }:{ $line }：{ $key } { $doubt ->
    [placeholder] 未解析：其值来自变量、模板或引用。
    [fallback] 未解析：只检查了占位符的后备值，环境中可能设置了其他值。
    [unit] 未解析：该键没有单位，其值可能以秒计。
    [expression] 未能解析：它的值是一个算式，或后面还有其他文本。
    [unbound] 未检查：框架不会把这个键传给消费者。
    [ambiguous] 未解析：它有两个不同的值，文件中看不出哪个生效。
    [inherited] 对此层级之下的消费者未解析：它们不一定继承该值。
    [elsewhere] 未解析：此处没有设置，而本文件所依赖的其他文件可能设置了它。
    [owner] 未检查：没有迹象表明该键属于 Kafka 消费者。
   *[syntax] 未读取：该行不是已知的格式。
}
note-volume = { $file }：{ $verdict }。单独分析该卷可查看详情。
note-table-error = { $file }:{ $line }：未读取：{ $reason }
hidden = 带 --redact 运行 kaas-orrery analyze 或 diff，可得到不含名称的说明。