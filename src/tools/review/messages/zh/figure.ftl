## Comparing a design with kaas

review-scope = { $changes ->
    [0] 现有的 kaas。
   *[other] 你的设计有 { $changes } 处改动。
}在 { $groups } 个组和 { $brokers } 个 broker 上模拟。
review-kaas-loses = kaas { $version } 有 { $count } 种丢失 Offset 的方式
review-repairs = { $total } 种丢失 Offset 的方式中，{ $name }修复了 { $count } 种{ $partly ->
    [0] {""}
   *[other] ，部分修复 { $partly } 种
}
review-narrows = { $total } 种丢失 Offset 的方式中，{ $name }只部分修复了 { $partly } 种
risk-moves = { $cause }：{ $group } 从 { $from } 迁到 { $to }
risk-moves-on = { $cause }：{ $group } 从 { $from } 迁到 { $to }，之后又迁到 { $last }
risk-restarted = { $cause }：{ $to } 重新接管 { $group }，内存为空
risk-may-have-left = 此前，{ $group } 可能曾从 { $to } 迁到 { $from }
risk-returns = { $cause }：{ $group } 迁回 { $to }，其内存已过期
review-remedy = “{ $name }”可以保住所有已保存的 Offset。
review-remedy-drops = “{ $name }”可以保住所有已保存的 Offset，但保不住事务中的新 Offset。
review-no-difference = 没有发现与 kaas 的差别
review-only-loss = 采用你的设计后，{ $loss }
review-gain-but-loss = { $gain }，但{ $loss }
review-keeps-offsets = 在搜索过的每种情形下，你的设计都能保住已保存的 Offset
review-keeps-if = 如果{ $situation }，你的设计能保住 Offset
review-keeps-if-except = 如果{ $situation }，你的设计能保住 Offset（{ $condition }除外）
review-loses-if = 如果{ $situation }，kaas 能保住的 Offset 会丢失
review-still-loses-if = 如果{ $situation }，Offset 仍会丢失
review-reads-always = 代价是每次提交和获取 Offset 都多读一次文件，并假定这次读取与写入之间没有其他 broker 写入
review-reads-once = 代价是 broker 内存中没有 Offset 时要多读一次文件
review-refusals = 每次迁移后它都会拒绝提交，因此 commitSync() 会抛出异常
review-newly-kept = 只有你的设计满足这项保证：“{ $guarantee }”
review-broken-in-both = 两种设计都不满足这项保证：“{ $guarantee }”
review-with-cause = { $sentence }（{ $cause }）
review-unplayed = 未能模拟“{ $event }”。{ $problem }
review-gate = { $count ->
    [0] 比较过的各项都不比 kaas 差
   *[other] 有 { $count } 项差别比 kaas 差
}
review-list-and = { $first }和{ $second }
review-event-first = { $event ->
    [crash] 崩溃
    [second-crash] 第二次崩溃
    [rolling-restart] 滚动重启
    [add-broker] 扩容
   *[remove-broker] 缩容
}
review-gain = { $event }{ $measure ->
    [skipped] 跳过的记录更少
    [unserved-groups] 之后没有协调器的组更少
    [unconsumed-partitions] 之后没有消费者的分区更少
    [idle-brokers] 之后没有组的 broker 更少
    [busiest-afterwards] 之后各 broker 更均衡
    [moves] 迁移的组更少
    [stale-groups] 留下的残留组更少
    [busiest] 时最忙的 broker 上的组更少
    [longest-pause] 使消费者暂停的时间更短
    [longest-outage] 使组没有协调器的时间更短
   *[offsets-at-risk] 时可能丢失 Offset 的组更少
}
review-event-within = { $event ->
    [crash] 崩溃
    [second-crash] 第二次崩溃
    [rolling-restart] 滚动重启
    [add-broker] 扩容
   *[remove-broker] 缩容
}
review-loss = { $event }{ $measure ->
    [skipped] 跳过的记录更多
    [unserved-groups] 之后有组没有协调器
    [unconsumed-partitions] 之后有分区没有消费者
    [idle-brokers] 之后有 broker 没有任何组
    [busiest-afterwards] 之后各 broker 不再均衡
    [moves] 迁移的组更多
    [stale-groups] 之后内存中留有残留组
    [busiest] 时单个 broker 上的组更多
    [longest-pause] 使消费者暂停的时间更长
    [longest-outage] 使组没有协调器的时间更长
   *[offsets-at-risk] 时可能丢失 Offset 的组更多
}
review-guarantees-gained = 多 { $count } 项保证成立
review-guarantees-lost = kaas 满足的保证中有 { $count } 项被破坏
review-upgrade-loss = 升级期间新旧 broker 对协调器的判断不一致
review-still-loses = 迁移仍会丢失 Offset，与 kaas 相同
review-newly-broken = 只有 kaas 满足这项保证：“{ $guarantee }”
review-no-effect = 单独使用时，“{ $name }”在这些事件和保证中不带来任何变化。
review-notice = 你的设计是 kaas { $version } 加上{ $names }。它是模拟的。
review-stored-offsets = 已保存的 Offset
review-cost-cause = 这一代价的来源：{ $cause }。
review-gain-cause = 这一收益的来源：{ $cause }。
review-line-newly-broken = 仅在你的设计中不成立：
review-line-still-broken = 仍不成立：
review-line-also-broken = 此外：
review-line-all-hold = 在搜索范围内，其他保证全部成立。
review-line-upgrade = 滚动升级到该设计有风险。
review-line-upgrade-share = { $percent }% 未固定的组可能在某一步有两个协调器或没有协调器。
review-line-upgrade-count = { $count } 个组可能在某一步有两个协调器或没有协调器。
review-line-still-loses = 迁移仍会丢失 Offset，与 kaas 相同
review-line-loses = 迁移可能丢失 Offset
review-line-choose = 改动一条规则，即可比较它与 kaas 的代价。
review-line-worse = 其他变差之处：
review-line-better = 其他改善之处：
review-line-gaps = 并非所有代价都能比较。
review-line-other-costs = 没有发现其他种类的代价有差别。
review-line-same-costs = 迁移和暂停与 kaas 相同。
review-line-same-moves = 迁移与 kaas 相同。
review-line-agreed = 升级期间，所有 broker 对协调器的判断一致。
review-line-more = 另有 { $count } 项
review-line-and = { $first }，{ $second }
review-link-broken = 另有 { $count } 项保证不成立
review-link-still-broken = 另有 { $count } 项保证仍不成立
review-link-newly-broken = { $count } 项保证只在你的设计中不成立
review-link-all-hold = 其他保证全部成立
review-link-upgrade = 升级有风险
review-shares = 每个 broker 上组的占比
review-shares-own = 每个 broker 上的组数
review-population-generated = { $count } 个生成的组
review-counted = 以上针对{ $population ->
    [generated] { $count } 个生成的组
   *[own] 本集群的 { $count } 个组
}。
review-population-own = 此集群的 { $count } 个组
review-stage = { $stage ->
    [down] { $broker } 宕机
    [returned] { $broker } 已恢复
    [restarted] 滚动重启之后
    [added] 若添加 { $broker }
    [removed] 若移除 { $broker }
   *[before] 之前
}
review-stage-receivers = { $count ->
    [0] 没有组迁移
    [1] 全部迁到一个 broker
   *[other] 分散到 { $count } 个 broker
}
review-stage-all-back = 所有组都迁回
review-stage-none-back = 没有组迁回
review-stage-moved = 迁移：{ $amount }
review-stage-moves = 每个组迁移 { $moves } 次
review-stage-empty = { $broker } 没有组
review-stage-down = 宕机
review-named-design = 你的设计：{ $names }
review-event = { $event ->
    [crash] { $broker ->
        [none] 一个 broker
       *[other] { $broker }
    } 崩溃
    [second-crash] 恢复后再次崩溃
    [rolling-restart] 滚动重启
    [add-broker] 添加一个 broker
   *[remove-broker] 移除一个 broker
}
review-no-groups = 没有任何运行中的 broker 协调消费者组。
review-at-risk-subscribed = 可能丢失 Offset 的组（消费者使用订阅时）
review-value = { $percent }%
review-generated = 百分比来自 { $count } 个生成的、未固定的组，而不是本集群自己的组。优劣以它为准，因为少数几个组的放置是偶然的。
review-trend = { $trend ->
    [better] 更好
    [worse] 更差
   *[same] 相同
}
review-within-chance = 大致相同
review-cause = “{ $name }”
review-caused-by = 由于{ $names }
review-caused-together = 由多处改动共同造成
review-holds = 成立
review-broken = 不成立
review-still-broken = 仍不成立
review-searched = { $holding ->
    [0] {""}
   *[other] 其余 { $holding } 项保证成立。
}已搜索最多 { $depth } 个事件的所有顺序：一个组在两个 broker 上的 Offset 共 { $offsets } 个状态，两个组在三个 broker 上的协调器共 { $ownership } 个状态。
review-upgrade-agreed = 只有一个 broker 停止时，新旧 broker 对每个组的协调器判断一致。每个 broker 只有在自己重启后才具有新行为，未模拟新旧 broker 并存的集群。
review-upgrade-disputed = 新旧 broker 同时运行期间，它们对 { $total } 个组中 { $count } 个的协调器判断不一致。这样的组可能被两个 broker 接受，也可能不被任何 broker 接受。固定项只在它的 broker 重启之前起保护作用。
review-upgrade-generated = 新旧 broker 同时运行期间，它们对 { $total } 个组中 { $count } 个的协调器判断不一致，在生成的组中占 { $percent }%。这样的组可能被两个 broker 接受，也可能不被任何 broker 接受。固定项只在它的 broker 重启之前起保护作用。
review-limit-reads = 未模拟额外读取所需的时间。假定每次读取都返回最新的文件，且一个 broker 读取与写入之间没有其他 broker 写入。
review-limit-commit-sync = 未模拟应用如何处理被拒绝的提交。在加入此校验的 kaas 上，commitSync() 在每次迁移时都抛出异常。
review-limit-unlisted = 这里停止的 broker 被列为已宕机。在真实的 kaas 上，被删除的 Pod 常常根本不被列出，此时后备规则不起作用。
review-limit-one-down = 每个事件中最多只有一个 broker 停止。多个 broker 同时停止时，该设计与 kaas 可能还有其他差别。
review-limit-repeats = 不比较重复处理的记录，因为它们取决于距上次提交的时间。
review-limit-timers = 未模拟周期任务给 broker 和卷带来的负载。
review-limit-startup = 未模拟集群的启动，因此没有比较启动时的规则。
review-limit-snapshot = 快照不显示 broker 的内存。假定已固定的组都有成员，且任何 broker 之前都可能协调过任何组。
review-limit-no-consumers = 此集群没有模拟的消费者，因此不比较暂停和重复的记录。
review-limit-pauses = 分区更换 leader 以及 Pod 启动期间，记录也会暂停。这些未被模拟。
review-limit-proposal = 此设计是提案，kaas { $version } 没有实现它。
