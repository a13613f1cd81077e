drawer-title = 步骤与事件
drawer-show-tab = 显示{ $tab }
drawer-tab = { $tab ->
    [steps] 步骤
    [events] 事件
    [requests] 请求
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
drawer-branch-hint = 分支是这些步骤的副本。之后修改某一步，再在“比较”中选择“分支”。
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

# Group list
drawer-listed-groups = 列出的消费者组
drawer-all-brokers = 所有 broker
drawer-search-list = 搜索列表
drawer-copy-lines = 复制 { $count } 行
drawer-unlisted = { $count } 个组不在协调器的内存中，因此未列出。
drawer-listed-twice = 被 { $count } 个 broker 列出
drawer-no-groups = 没有列出匹配的消费者组。
