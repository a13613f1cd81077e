## Panel

inspector-system = 要查看的系统
inspector-missing = { $id } 在此时刻不存在。
inspector-go-to-it = 跳到它存在的时刻
inspector-redo = 重做上次撤销的编辑
inspector-no-coordinator = 没有协调器
inspector-more = ……还有 { $count } 项
inspector-none = 无

## Findings

inspector-findings = 所打开文件中的发现
inspector-advice = 如何处理
inspector-error = 错误：
inspector-warning = 警告：
inspector-note = 提示：

## Placement

inspector-why = 为什么是 { $broker }？
inspector-why-none = 为什么没有协调器？
inspector-pin-origin = 控制器在每次重新计算时固定活跃的组。
inspector-lookup = 查找详情
inspector-replicas = 分区 { $partition } 的副本（首选 leader 在前）：{ $brokers }。
inspector-unpinned-yet = 该组处于活跃状态，控制器会在下次重新计算时固定它。
inspector-unpinned-removed = 控制器删除了它指向 { $broker } 的固定条目。
inspector-unpinned-inactive = 控制器只固定被 broker 报告为活跃的组。
inspector-pin = 固定到 broker
inspector-unpin = 取消固定
inspector-what-if = 什么会使它迁移
inspector-try-hint = 点击一项变更即可尝试，可随时撤销。
inspector-no-effect = 不会使它迁移的变更（{ $count }）
inspector-if-start = 重启 { $broker }
inspector-if-drain = 排空 { $broker }
inspector-if-kill = 终止 { $broker }
inspector-if-kill-or-drain = 终止或排空 { $broker }
inspector-if-remove = 移除 { $broker }
inspector-if-add = 添加 { $broker }
inspector-if-pin = 固定条目可以把它迁移到任意 broker。

## State

inspector-not-in-memory = 不在内存中
inspector-previous-state = 上一个状态
inspector-next-state = 下一个状态
inspector-no-partitions = 未分配分区
inspector-generation-reset = 第 { $generation } 代之后重新计数：kaas 只在内存中保存代数。
inspector-stale-copy = { $broker } 仍将其作为残留组保留（{ $state }，第 { $generation } 代，{ $count } 个成员）。
inspector-stale-until-load = 它会在加载版本 { $version } 时丢弃该组。
inspector-stale-until-sweep = 下一次清理会丢弃该组。
inspector-stale-stays = 没有待执行的清理会丢弃它。

## Consumers

inspector-no-consumers = 没有模拟的消费者。
inspector-add-consumer = + 消费者
inspector-show-more = 显示更多（还有 { $count } 个）
inspector-owned = { $count ->
       *[other] 分区
    } { $partitions }
inspector-owned-of-topic = { $topic }/{ $partitions }
inspector-lost = （已失去 { $partitions }）
inspector-poll-timeout = 超过 max.poll.interval.ms（{ $seconds } 秒），已离组。
inspector-removed = 已不是该组的成员。
inspector-fault = 网络故障
inspector-consumer-actions = { $id } 的操作
inspector-stall = 卡住
inspector-stall-hint = 停止 poll，心跳继续
inspector-freeze = 冻结
inspector-freeze-hint = 心跳也停止，如同长时间 GC 停顿
inspector-resume = 恢复
inspector-commit = 提交 Offset
inspector-crash = 崩溃
inspector-crash-hint = 直接退出，不离开消费者组
inspector-close-hint = 正常退出
inspector-settings = 设置…
inspector-network = 网络故障
inspector-cut = 断开与所有 broker 的连接
inspector-drop-request = 丢弃下一个请求
inspector-drop-response = 丢弃下一个响应
inspector-delay = 将响应延迟 2 秒
inspector-heal = 结束其网络故障
inspector-settings-of = { $id } 的设置
inspector-apply-settings = 应用并重启
inspector-auto-commit = auto.commit.interval.ms（0：关闭）
inspector-rate = 每分区每秒记录数
inspector-topics = 主题（留空：全部）
inspector-assignor = 分配器

## Members

inspector-no-members = 协调器的内存中没有成员。
inspector-generation = 第 { $generation } 代
inspector-session-left = 会话剩余
inspector-leader = leader
inspector-subscribed = 订阅 { $topics }
inspector-awaits = 等待 { $api } 响应
inspector-protocols = 支持的协议
inspector-support = { $protocol }：{ $count } / { $total }
inspector-selected = 已选用
inspector-assignment = 分配方案
inspector-owner-kept = 原本就持有
inspector-owner-share = 平均份额
inspector-owner-extra = 余数，分给排在前面的成员
inspector-owner-rack = 有副本位于同一机架
inspector-owner-balanced = 持有的分区最少
inspector-owner-moved = 从分区更多的成员处转移
inspector-owner-withheld = 原持有者撤销之前暂不分配
inspector-owner-overridden = 由 leader 指定；分配器会选择 { $member }
inspector-owner-unknown = 由 leader 指定

## Offsets, history and timers

inspector-offsets = Offset
inspector-committed = 已提交 Offset
inspector-cached = { $broker } 缓存的是 { $offset }
inspector-pending = { $offset } 待提交，生产者 { $producer }
inspector-pending-hint = 事务提交之后，OffsetFetch 才会返回待提交的 Offset。
inspector-commit-hint = 要提交 Offset，请在消费者菜单中选择“提交 Offset”，或在其设置中填写 auto.commit.interval.ms。
inspector-history = 历史
inspector-coordinators = 历任协调器
inspector-version = 版本 { $version }
inspector-transitions = 最近的状态
inspector-events = 最近的事件
inspector-no-events = 尚无事件。
inspector-timers = 定时器
inspector-no-timers = 没有待触发的定时器。
inspector-manual = 手动
inspector-wait = 等待 { $duration }
inspector-load-now = 立即加载文件
inspector-sweep-now = 立即清理
inspector-will-load = { $broker } 加载版本 { $version } 并丢弃 { $count } 个残留组
inspector-will-sweep = { $broker } 清理并丢弃 { $count } 个残留组

## Broker

inspector-status = broker 状态
inspector-process = 进程
inspector-listed = assignment 中的健康状态
inspector-loaded-version = 已加载的版本
inspector-file-version = 卷上的版本
inspector-controller = 控制器
inspector-resident = 内存中的组
inspector-led-partitions = 担任 leader 的 __consumer_offsets 分区
inspector-fallback = 哈希到其槽位的组改由 { $broker } 协调。
inspector-groups = 消费者组（{ $count }）
inspector-pinned-groups = 固定的组（{ $count }）
inspector-hashed-groups = 按哈希放置的组（{ $count }）
inspector-stale-caches = 仍缓存着 Offset 的已迁出组（{ $count }）
inspector-stale-copies = 残留组（{ $count }）
inspector-isolate = 与控制器隔离
inspector-rejoin = 重新连接控制器
inspector-cut-clients = 断开与消费者的连接
inspector-heal-clients = 重新连接消费者
