design-title = 修改设计
design-lead = 选择其他规则，并在此集群上与 kaas 比较。它们是提案，不是 kaas 的某个版本。
design-cluster = 集群
design-back = 返回集群
design-changed = 已改动
design-timers = 定时设置
design-faulty = 已知的错误规则
design-example = 完整示例
design-reset = 恢复为 kaas
design-comparing = 正在与 kaas 比较…
design-results = 与 kaas 的比较
design-watch = 观看
design-watch-event = 观看：{ $event }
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
design-answer = { $variant ->
    [offsetsLoad-on-join] 第一个成员加入时
    [offsetsLoad-if-uncached] 收到请求且没有缓存时
    [offsetsLoad-after-move] 每次迁移后的第一个请求
    [offsetsLoad-always] 每个请求之前
    [commitCheck-none] 任何客户端
    [commitCheck-member] 已知成员和使用 assign() 的消费者
    [failoverPin-none] 迁回去
    [failoverPin-fallback] 留在原处
    [fallback-by-slot] 全部迁到同一个存活的 broker
    [fallback-by-id] 迁到由组 ID 选出的 broker
    [placement-modulo] 对 broker 数量取模
   *[placement-rendezvous] 取得分最高者（rendezvous）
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
    [divisor] 对所有 broker 取哈希
    [listedBrokers] 列出所有 broker
    [firstEntry] 首次固定使用同一哈希
    [retireEntry] broker 宕机时取消固定
    [ownershipCheck] 固定条目和哈希
    [sweep] 清理内存中的所有组
    [readFilter] 只列出自己的组
   *[bootstrap] 启动时接受所有组
}
design-why = 为什么？
design-show = 示例
