drawer-title = 时间线与事件
drawer-show-tab = 显示{ $tab }
drawer-tab = { $tab ->
    [lanes] 状态
    [steps] 步骤
    [events] 事件
    [requests] 请求
    [impact] 影响
    [timers] 定时器
   *[lists] 组列表
}
drawer-system = 此标签页显示的系统
drawer-speed = 速度 { $factor }×
drawer-enlarge = 加高
drawer-only = 仅 { $id }
drawer-clear-selection = 取消选择
drawer-seconds = { $seconds } 秒

# Playback
drawer-playback = 播放控制
drawer-undo = 撤销
drawer-redo = 重做
drawer-play = 播放
drawer-pause = 暂停
drawer-play-or-pause = 播放或暂停
drawer-previous = 上一个{ $unit ->
    [event] 事件
    [response] 响应
    [timer] 定时器
    [state] 组状态
    [rebalance] 完成的重平衡
    [version] 分配版本
   *[action] 操作
}
drawer-next = 下一个{ $unit ->
    [event] 事件
    [response] 响应
    [timer] 定时器
    [state] 组状态
    [rebalance] 完成的重平衡
    [version] 分配版本
   *[action] 操作
}
drawer-to-start = 跳到开头
drawer-to-end = 跳到结尾
drawer-wait = 等待 { $seconds } 秒
drawer-time = 时间
drawer-initial-state = 初始状态

# Timeline
drawer-lanes = 状态随时间的变化
drawer-zoom-in = 放大
drawer-zoom-out = 缩小
drawer-some-groups = 显示 { $count } 个组中的 { $shown } 个。选择其他组即可查看。
drawer-idle-shortened = 空闲时段已压缩。
drawer-controller = 控制器
drawer-volume = 共享卷
drawer-not-loaded = 未加载
drawer-consumer-state = { $state ->
    [stable] 消费中
    [rebalancing] 加入中
    [rediscovering] 查找协调器
    [paused] 已卡住
    [closing] 正在关闭
   *[dead] 已停止
}
drawer-mark-error = 错误
drawer-mark-assignment = 新的分配
drawer-mark-election = 选举
drawer-mark-write = 写入文件
drawer-mark-gained = 加载组
drawer-mark-dropped = 清除组
drawer-band-steady = 稳定
drawer-band-changing = 重平衡、卡住或排空中
drawer-band-down = 宕机或未加载
drawer-turnover-legend = 迁入、迁出的组
drawer-turnover = 迁入 { $gained } 个组，迁出 { $lost } 个组

# Steps
drawer-step-list = 全部步骤
drawer-skipped = 在 { $system } 中已跳过：{ $reason }
drawer-step-moves = { $count } 次迁移
drawer-change = 修改
drawer-remove = 删除
drawer-step-time = 时间（秒）
drawer-step-json = 场景步骤（JSON）
drawer-move = 移动
drawer-replace = 替换
drawer-invalid-time = 请输入从开始算起的秒数，例如 12.5。
drawer-branch = 分支 { $number }
drawer-keep-branch = 保留为分支
drawer-branch-hint = 分支是这些步骤的副本。保留后修改某个步骤，即可在“状态”和“影响”中比较两次运行。
drawer-switch = 切换
drawer-discard = 丢弃

# Events
drawer-event-log = 事件日志
drawer-filter = 事件类型
drawer-all = 全部
drawer-moves = 放置与迁移
drawer-errors = 错误
drawer-search-events = 搜索事件
drawer-event-count = { $count } 个事件
drawer-cause = 原因
drawer-no-events = 没有匹配的事件。

# Timers
drawer-pending-timers = 待触发的定时器
drawer-timers-hint = 选择一个定时器即可前进到它的到期时间。每次心跳都会重置该成员的会话超时。
drawer-no-timers = 没有待触发的定时器。
drawer-manual = 手动
drawer-pending-load = { $count ->
    [0] 加载分配 v{ $version }
   *[other] 加载分配 v{ $version } 并清除 { $count } 个组
}
drawer-pending-sweep = 清理 { $count } 个过期副本

# Group list
drawer-listed-groups = 列出的消费者组
drawer-all-brokers = 所有 broker
drawer-search-list = 搜索列表
drawer-copy-lines = 复制 { $count } 行
drawer-unlisted = { $count } 个组不在协调器的内存中，因此未列出。
drawer-listed-twice = 被 { $count } 个 broker 列出
drawer-no-groups = 没有列出匹配的消费者组。

# Impact
drawer-impact = 对消费者的影响
drawer-so-far = { $name }（到目前）
drawer-unconsumed = 分区最长未消费时间
drawer-duplicate = 最长重复消费时间
drawer-partitions-moved = 转给其他消费者的分区
drawer-partitions-returned = 撤销后又分回的分区
drawer-error-responses = 错误响应
drawer-no-consumers = 没有可供测量的模拟消费者。请选择一个组并添加消费者。
drawer-impact-hint = 整次运行的合计。如需比较，请在上方同时显示两个系统，或在“步骤”中保留分支。
drawer-worse-groups = { $count } 个组在 { $own } 中受到的影响大于 { $other }，包括 { $groups }。
drawer-same-events = { $name } 的事件完全相同。
drawer-first-difference = 第一处差异
drawer-no-more-events = 没有更多事件
drawer-responses = 所有组的响应
drawer-difference = 差异
drawer-same = 无
