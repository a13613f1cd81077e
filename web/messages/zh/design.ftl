design-title = 修改设计
design-lead = 以下是针对此版本的修改提案：
design-offsets = Offset 的存储
design-placement = 组的去向
design-changes = { $count ->
    [0] 与 kaas 相同
   *[other] { $count } 处改动
}
design-description = { $variant ->
    [offsetsLoad-if-uncached] broker 的内存中没有该组的 Offset 时，会在提交或获取前读取文件。
    [offsetsLoad-after-move] broker 失去一个组时会丢弃它的 Offset，内存中没有时再读取文件。
    [offsetsLoad-always] 每次提交、获取和删除都先用文件中的 Offset 替换内存中的。
    [commitCheck-member] 协调器拒绝它不认识的成员的提交。使用 assign() 的消费者仍可提交。
    [failoverPin-fallback] 控制器把它们固定到接管它们的 broker。
    [fallback-by-id] 在存活的 broker 上对组 ID 再取一次哈希。
   *[placement-rendezvous] 每个存活的 broker 对该组有一个得分，最高者胜出。
}
design-cluster = 集群
design-back = 返回集群
design-timers = 定时设置
design-faulty = 已知的错误规则
design-example = 完整示例
design-reset = 恢复为 kaas
design-comparing = 正在与 kaas 比较…
design-results = 与 kaas 的比较
design-play = 播放
design-play-here = 在此集群上播放
design-watch-event = 播放：{ $event }
design-population = 显示哪些组
design-all-guarantees = 全部保证
design-all-costs = 全部代价
design-details = 详情
design-limits = 局限
design-how-kaas = 查看过程，kaas 如何违反它：{ $guarantee }
design-how-own = 查看过程，你的设计如何违反它：{ $guarantee }
design-interval = { $ms } ms
design-own-interval = { $ms } ms（kaas）
design-timer = { $timer ->
    [statusMs] 向控制器上报状态
    [aliveCheckMs] 存活检查
    [filePollMs] 轮询 assignment.json
   *[reaperMs] 事务回收
}
design-rule = { $rule ->
    [offsetsLoad] broker 何时读取 Offset 文件？
    [commitCheck] 谁可以提交？
    [failoverPin] 宕机的 broker 恢复后，它的组怎么办？
    [fallback] 宕机 broker 的组去哪里？
    [placement] 哈希如何选择 broker？
    [divisor] 参与哈希的 broker
    [listedBrokers] assignment.json 中的 broker
    [firstEntry] 组的首次固定
    [retireEntry] 固定项的移除
    [ownershipCheck] 归属检查
    [sweep] 清理
    [readFilter] ListGroups
   *[bootstrap] 首次分配之前
}
design-own-variant = { $rule ->
    [offsetsLoad] 第一个成员加入时读取
    [commitCheck] 任何客户端都可提交
    [failoverPin] 组迁回原处
    [fallback] 全部迁到同一个 broker
    [placement] 对 broker 数量取模
    [divisor] 对所有 broker 取哈希
    [listedBrokers] 列出所有 broker
    [firstEntry] 首次固定使用同一哈希
    [retireEntry] broker 宕机时取消固定
    [ownershipCheck] 固定条目和哈希
    [sweep] 清理内存中的所有组
    [readFilter] 只列出自己的组
   *[bootstrap] 启动时接受所有组
}
design-own-loads-on-use = 首次加入时以及内存中没有时读取
design-why = 为什么？
design-show = 示例
