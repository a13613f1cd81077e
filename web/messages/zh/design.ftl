design-title = 修改设计
design-lead = 修改设计：
design-offsets = Offset 的存储
design-placement = 组的去向
design-changes = { $count ->
    [0] 与 kaas 相同
   *[other] { $count } 处改动
}
design-cluster = 集群
design-back = 返回集群
design-timers = 定时设置
design-faulty = 已知的错误规则
design-example = 完整示例
design-all-repairs = 比较所有修复
design-own-repair = 只与 kaas 比较
design-reset = 恢复为 kaas
design-comparing = 正在与 kaas 比较…
design-results = 与 kaas 的比较
design-change = 结果
design-play = 播放
design-play-here = 在此集群上播放
design-earlier = 此前的经过
design-watch-event = 播放：{ $event }
design-population = 显示哪些组
design-all-guarantees = 全部保证
design-all-costs = 全部代价
design-details = 详情
design-limits = 未模拟的内容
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
design-own-loads-on-use = 首次加入时以及内存中没有时读取
design-why = 为什么？
design-show = 示例
