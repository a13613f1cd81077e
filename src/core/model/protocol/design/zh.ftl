# The Chinese words of table.rs: RULE is a title, RULE-VALUE a name, and RULE-VALUE-effect an effect.

divisor = 参与哈希的 broker
divisor-full-broker-set = 对所有 broker 取哈希
divisor-alive-count = 按存活 broker 数取模
divisor-alive-count-effect = 每当 broker 停止或启动，除数就会改变，健康 broker 上的组也随之迁移。kaas 以完整的 broker 集合为除数。

listedBrokers = assignment.json 中的 broker
listedBrokers-all = 列出所有 broker
listedBrokers-alive-only = 仅列出存活的 broker
listedBrokers-alive-only-effect = 宕机的 broker 从 assignment.json 中消失，哈希的除数随之改变。kaas 保留它并标记为 dead。

firstEntry = 组的首次固定
firstEntry-same-hash = 首次固定使用同一哈希
firstEntry-rendezvous = 首个固定项使用另一种哈希
firstEntry-rendezvous-effect = Rendezvous 哈希选出的首个固定项可能不是组当前所在的 broker。kaas 用放置该组的同一哈希来固定。

retireEntry = 固定项的移除
retireEntry-broker-gone = broker 宕机时取消固定
retireEntry-group-quiet = 不活跃的组被取消固定
retireEntry-group-quiet-effect = 未被任何 broker 报告的组会失去固定项，重新按哈希放置。只要 broker 存活，kaas 就保留固定项。

ownershipCheck = 归属检查
ownershipCheck-both-tiers = 固定条目和哈希
ownershipCheck-explicit-only = 清理时忽略哈希
ownershipCheck-explicit-only-effect = 清理会丢弃所有没有固定项的组，其消费者必须重新加入。kaas 先检查固定项，再检查哈希。
ownershipCheck-explicit-everywhere = 仅服务已固定的组
ownershipCheck-explicit-everywhere-effect = broker 只服务已固定的组，而控制器只固定已被服务的组。kaas 按哈希放置未固定的组。

sweep = 清理
sweep-resident = 清理内存中的所有组
sweep-owned = 仅清理自己协调的组
sweep-owned-effect = 这种清理永远检查不到被哈希迁走的组，已删除的组可能因残留组而重新出现。kaas 检查内存中的所有组。
sweep-none = 不清理
sweep-none-effect = 运行中的 broker 会把迁走的组一直留在内存中。kaas 每次加载 assignment 后都会清理。

readFilter = ListGroups
readFilter-on = 只列出自己的组
readFilter-off = ListGroups 不过滤
readFilter-off-effect = 清理之前，broker 仍会列出已迁走的组。kaas 只列出该 broker 协调的组。

bootstrap = 首次分配之前
bootstrap-always-true-until-swap = 启动时接受所有组
bootstrap-none = 启动时不接受任何组
bootstrap-none-effect = 加载首个 assignment.json 之前，任何消费者都无法加入。kaas 的 broker 在此之前接受所有组。

offsetsLoad = broker 何时读取 Offset 文件？
offsetsLoad-on-join = 第一个成员加入时读取
offsetsLoad-if-uncached = 内存为空时读取
offsetsLoad-if-uncached-effect = broker 没有某个组的 Offset 时，会在提交前读取其文件，否则信任缓存。
offsetsLoad-after-move = 每次迁移后读取
offsetsLoad-after-move-effect = 组迁走时 broker 会丢弃其 Offset，并在下一次提交前读取文件。尚未加载该迁移的 broker 仍会信任缓存。
offsetsLoad-always = 每个请求都读取
offsetsLoad-always-effect = broker 在每个请求之前都读取组的文件，因此缓存不会过期。

commitCheck = 谁可以提交？
commitCheck-none = 任何客户端都可提交
commitCheck-member = 校验提交者
commitCheck-member-effect = 成员加入之前，新协调器会拒绝它的提交，但不会拒绝使用 assign() 的消费者。kaas 两者都接受。

failoverPin = 宕机的 broker 恢复后，它的组怎么办？
failoverPin-none = 组迁回原处
failoverPin-fallback = 组留在后备 broker 上
failoverPin-fallback-effect = 控制器把宕机 broker 的组固定到其后备 broker，因此它们不会迁回。kaas 会删除它们的固定条目。

fallback = 宕机 broker 的组去哪里？
fallback-by-slot = 全部迁到同一个 broker
fallback-by-id = 按组 ID 选择后备
fallback-by-id-effect = 每个组的 ID 决定其后备 broker，宕机 broker 的组因此被分散。在 kaas 中它们都迁到同一个 broker。

placement = 哈希如何选择 broker？
placement-modulo = 对 broker 数量取模
placement-rendezvous = Rendezvous 哈希
placement-rendezvous-effect = 每个组交给对其 ID 得分最高的存活 broker。kaas 用哈希对 broker 数量取模。
