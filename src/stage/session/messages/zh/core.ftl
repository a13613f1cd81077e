## The lab

lab-malformed = 消息格式错误（{ $detail }）
lab-no-edit = 运行中的实验集群不能更改历史、规则或系统，也不能跳过时间。请打开副本进行此操作。

error-no-members = 消费者组 "{ $group }" 没有成员。

# The placement, state and offsets of one group in a simulation.

inspect-no-assignment = 没有任何 broker 加载过 assignment。
inspect-source-file = assignment.json
inspect-source-loaded = broker 已加载的 assignment（版本 { $version }）
inspect-pinned = 在 { $source } 中固定到 { $broker }。
inspect-pin-empty = 它在 { $source } 中的固定条目没有指定 broker。
inspect-not-pinned = 未在 { $source } 中固定。
inspect-pin-overrides = 固定条目优先于哈希；哈希会选择 { $broker }。
inspect-hash-unused = 当前的规则变体不按哈希放置消费者组。
inspect-no-broker-alive = assignment 中没有存活的 broker。
inspect-slot = FNV-1a { $hash } mod { $brokers } 个 broker = 槽位 { $slot }，即 { $broker }。
inspect-fallback = { $preferred } { $health ->
        [draining] 正在排空
       *[dead] 已宕机
    }。{ $rule }（依次为 { $candidates }），因此后备是 { $broker }。
inspect-fallback-rule = { $alive } 个 broker 存活；{ $by ->
        [by-slot] 槽位 { $slot } mod { $alive }
        [by-id] 其哈希 mod { $alive }
       *[other] 规则 { $by }
    } 选中第 { $position } 个
inspect-pinned-by-hand = 它在版本 { $version } 中被手动固定。
inspect-unpinned-in-version = 它的固定条目在版本 { $version } 中被删除。
inspect-pinned-at-hash = 控制器会固定活跃的组。版本 { $version } 有 { $brokers } 个 broker，哈希结果是 { $broker }。
inspect-pinned-before-scaling = 控制器在版本 { $version } 中固定了它，当时有 { $brokers } 个 broker，哈希结果是 { $broker }。固定条目会保留，因此分步扩缩容与一次到位的结果可能不同。
inspect-pinned-off-hash = 控制器在版本 { $version }（{ $brokers } 个 broker）中把它固定到 { $broker }，而查找所用的哈希选择的是另一个 broker。
inspect-pin-emptied = 控制器在版本 { $version } 中写入该固定条目，当时没有存活的 broker。
inspect-empty-pin-ended = 在版本 { $version } 之前，它的固定条目没有指定 broker。
inspect-pin-moved = 控制器在版本 { $version } 中把它的固定条目从 { $broker } 迁出：{ $reason }
inspect-pin-removed = 控制器在版本 { $version } 中删除了它指向 { $broker } 的固定条目：{ $reason }
inspect-pin-reason = { $health ->
        [dead] 该 broker 当时已宕机。
        [draining] 该 broker 当时正在排空。
        [alive] 没有 broker 报告该组活跃。
       *[unlisted] 该 broker 不在 broker 列表中。
    }
inspect-coordinator-down = { $broker } 已停止。在它启动或新的分配迁移该组之前，该组没有协调器。
inspect-coordinator-unknown = { $broker } 不是本集群的 broker，消费者找不到协调器。
inspect-answer = { $brokers } 上的 FindCoordinator 返回 { $broker }（版本 { $version }）。
inspect-answer-none = { $brokers } 上的 FindCoordinator 不返回协调器（版本 { $version }）。
inspect-answer-not-loaded = { $brokers } 尚未加载 assignment。
inspect-file-places = 卷上的文件把该组放在 { $broker }。{ $status }
inspect-file-places-nowhere = 卷上的文件没有为该组指定协调器。{ $status }
inspect-file-loaded = 正在使用版本 { $number }。
inspect-file-pending = broker 尚未加载版本 { $number }。
inspect-file-not-newer = broker 忽略该文件：其 assignmentVersion 不高于已加载的版本 { $number }。
inspect-file-stale-epoch = broker 忽略该文件：其 controllerEpoch 低于当前控制器的 epoch { $number }。
inspect-file-unreadable = assignment.json 缺失或无效。broker 继续使用上次加载的内容。
inspect-hash-code = 组 ID 的 hashCode 是 { $hash }。
inspect-partition = abs(hashCode) mod { $partitions } = __consumer_offsets 的分区 { $partition }。
inspect-leader = 分区 { $partition } 的 leader 是 { $broker }。
inspect-leader-replaces = 分区 { $partition } 的 leader 是 { $broker }，它接替了首选 leader { $preferred }。
inspect-no-leader = 分区 { $partition } 没有 leader。
inspect-no-eligible-leader = 分区 { $partition } 没有 leader。只有拥有全部已提交 Offset 的副本才能当选：{ $brokers }。
inspect-leader-down = { $broker } 已宕机，但在其 broker 会话过期前仍是 leader。
inspect-former-leader = { $brokers } 已被隔离但仍充当协调器，其写入无法提交。
inspect-leader-changed = __consumer_offsets 分区 { $partition } 的 leader 已变更。
inspect-wait-coordinator = 等待运行中的 broker 成为协调器。
inspect-wait-broker-session = 还需等待 { $seconds } 秒才会选出新的分区 leader。
inspect-wait-lease = 还需等待 { $seconds } 秒，才会有新的控制器。
inspect-wait-first-join = 不在 { $broker } 的内存中。等待消费者加入。
inspect-wait-empty = 没有成员。等待消费者加入。
inspect-wait-join = 再等待 { $seconds } 秒，让成员加入。
inspect-wait-rejoin = 最多等待 { $seconds } 秒，让 { $members } 重新加入。
inspect-wait-no-deadline = 等待成员重新加入，没有截止时间。
inspect-wait-sync = 等待 leader { $leader } 通过 SyncGroup 发送分配方案。
inspect-wait-stable = 第 { $generation } 代，{ $members } 个成员。
inspect-wait-target = 组 epoch { $epoch } 还没有目标分配方案，将由分配间隔结束后的第一次心跳计算。
inspect-wait-revocation = 等待 { $members } 撤销分区并确认。
inspect-wait-heartbeat = 等待 { $members } 的下一次心跳，以下发新的分配方案。
inspect-wait-static = 等待 { $members } 返回。静态成员在会话过期前保留其分区。
inspect-wait-reconciled = { $count } 个成员均已获得目标分配方案。
inspect-wait-poll = { $consumer } 已停止 poll，将在 { $seconds } 秒后超过 max.poll.interval.ms。
inspect-wait-session = { $consumer } 不再发送心跳，其会话将在 { $seconds } 秒后过期。
inspect-offsets-none = 没有已提交的 Offset。
inspect-offsets-unknown = 协调器加载该组之前，Offset 未知。
inspect-offsets-partition = 存储在 __consumer_offsets 的分区 { $partition }。
inspect-offsets-in-memory = 没有 Offset 文件。协调器停止后这些 Offset 会丢失。
inspect-offsets-invalid = Offset 文件无效。kaas 将其视为空文件，下一次提交会覆盖它：{ $reason }
inspect-offsets-unreadable = Offset 文件无效，修复或删除之前提交和获取都会失败：{ $reason }
inspect-offsets-not-loaded = 协调器尚未加载该文件。在有消费者加入之前，OffsetFetch 返回 -1。
inspect-offsets-stale-cache = { $broker } 的缓存中仍有该组的 Offset。如果该组迁回那里，先于第一个 JoinGroup 到达的提交会{ $loss ->
    [erased] 抹掉缓存中没有的 Offset
   *[rewound] 使其他分区的 Offset 回退
}。
inspect-offsets-fenced = 文件的 fence 比协调器的 assignment 更新，提交会以 NOT_COORDINATOR 失败。
inspect-offsets-no-fence = 存储在共享卷上，没有 fence。使用旧 assignment 的 broker 可以覆盖该文件。
inspect-offsets-fence = 存储在共享卷上，fence 为版本 { $version }、epoch { $epoch }。使用更旧 assignment 的 broker 无法覆盖该文件。

session-error-at = 第 { $line } 行第 { $column } 列：{ $reason }
session-problems = { $reasons }
session-no-action = 该步骤已不存在。
session-no-rule = kaas 没有规则“{ $rule }”。它的规则有 { $known }。
session-no-variant = 规则“{ $rule }”没有变体“{ $variant }”。它的变体有 { $known }。
session-no-interval = { $rule } 必须是不超过 { $most } 的毫秒数，而不是“{ $variant }”。
session-no-change = 此操作不会带来任何变化。
session-unknown-groups = 集群中没有这些组，请检查拼写：{ $groups }。
session-unchanged = 没有任何变化
session-no-replay = 编辑会重新模拟之前的步骤，因此它们必须能放入一个场景：最多 5,000 个步骤和 1 MiB，且 touch 不能指定 broker。
session-no-new-group = 这些消费者组均已存在。
session-last-broker = 集群至少需要一个 broker。
session-other-system = 只有 { $other } 有此操作；{ $system } 没有对应的操作。
session-restart-overlap = 这次滚动重启会与另一次重叠。请先跳到那一次的结尾。
session-restart-manual = 滚动重启需要自动重算、读取和清理。请先关闭手动模式。

# shared
review-no-condition = 设计只能以 "worse" 为失败条件，不能是 { $value }。
