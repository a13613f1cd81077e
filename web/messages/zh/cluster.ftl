## Toolbar

cluster-section = 集群
cluster-system = 系统
cluster-both = 两者对比
cluster-add-broker = + Broker
cluster-add-groups = + 消费者组
cluster-view = 视图
cluster-show-memory = Broker 内存与过期副本
cluster-manual = 手动重新计算、读取和清理
cluster-edit-rules = 规则变体…
cluster-edit-brokers = Broker 列表…
cluster-edit-topics = 主题…
cluster-density = 消费者组显示方式
cluster-density-chips = 名称
cluster-density-dots = 点阵
cluster-density-field = 像素
cluster-density-limit = 此方式最多显示 { $limit } 个组，集群现有 { $count } 个。
cluster-table = 表格
cluster-manual-steps = 手动步骤
cluster-recompute = 重新计算
cluster-recompute-hint = 控制器写入 assignment.json 的下一个版本。
cluster-read = 读取
cluster-read-hint = 所有运行中的 broker 加载 assignment.json。
cluster-sweep = 清理
cluster-sweep-hint = Broker 从内存中移除不再由自己协调的组。
cluster-variant = 错误规则 · { $variant }

## Brokers

cluster-kill = 终止
cluster-start = 启动
cluster-broker-actions = { $broker } 的操作
cluster-inspect = 查看详情
cluster-stop = 正常关闭
cluster-stop-hint = 受控关闭（SIGTERM）。“终止”模拟的是崩溃。
cluster-drain = 排空
cluster-drain-hint = 移交所协调的组，进程继续运行。
cluster-end-drain = 结束排空
cluster-make-controller = 设为控制器
cluster-read-one = 读取 assignment.json 并清理
cluster-remove-broker = 从集群移除
cluster-no-brokers = 集群中没有 broker。请点击“+ Broker”添加。
cluster-no-groups = 未协调任何组。
cluster-no-coordinator = 无协调器
cluster-drop = 固定到 { $broker }
cluster-not-listed = 不在各 broker 已加载的分配中。
cluster-still-listed = 已加载的分配仍将其标记为{ $health }。
cluster-keeps-slot = 保留哈希槽位 { $slot }。哈希到该槽位且未固定的组由后备 broker { $broker } 接管。
cluster-keeps-sorted-slot = 保留哈希槽位 { $slot }（broker ID 按字符串排序）。哈希到该槽位且未固定的组由后备 broker { $broker } 接管。
cluster-slot = 槽位 { $slot }
cluster-version = 已加载 v{ $version }
cluster-version-behind = 仍在使用 v{ $version }
cluster-no-version = 未加载分配
cluster-resident = 内存中 { $count } 个组
cluster-placements = 固定 { $pinned } 个，哈希 { $hashed } 个
cluster-gained = 迁入 { $count } 个
cluster-lost = 迁出 { $count } 个
cluster-leads = { $count } 个 __consumer_offsets 分区的 leader
cluster-still-leads = { $count } 个 __consumer_offsets 分区等待选出新 leader

## Groups

cluster-group-count = { $count } 个组
cluster-groups-of = { $broker } 的消费者组
cluster-stale-count = 内存中有 { $count } 个过期副本
cluster-stale-of = { $broker } 上的过期副本
cluster-swept = 刚清理：{ $groups }
cluster-from = 来自 { $broker }
cluster-now-on = 现位于 { $broker }
cluster-partition = 分区 { $partition }
cluster-broker-share = { $broker }：{ $count }
cluster-delete-groups = 删除这些组

## Legend

cluster-legend = 图例
cluster-kafka-note = Apache Kafka 沿用相同的 broker ID，并忽略固定。
cluster-consumer = 消费者{ $state }
cluster-consumer-count = { $count } 个消费者{ $state }
cluster-mark-reading = 正在消费
cluster-mark-reconnecting = 未连上协调器
cluster-mark-rejoining = 正在加入
cluster-mark-stalled = 已停顿
cluster-mark-stopped = 已停止
cluster-mark-hashed = 按哈希放置
cluster-mark-pinned = 固定在 assignment.json 中
cluster-mark-off-hash = 已固定，与哈希结果不同
cluster-mark-moved = 因上一个操作而迁移
cluster-mark-stale = 过期副本
cluster-mark-not-in-memory = 不在内存中
cluster-mark-controller = 控制器

## Search and table

cluster-find = 查找消费者组
cluster-filter-moved = 已迁移
cluster-filter-off-hash = 与哈希结果不同
cluster-filter-stale = 有过期副本
cluster-filter-not-in-memory = 协调器未加载
cluster-matches = { $count } 个组匹配
cluster-select-matches = 全选
cluster-clear-filter = 清除
cluster-column-group = 消费者组
cluster-column-coordinator = 协调器
cluster-column-from = 迁出自
cluster-column-state = 状态
cluster-column-consumers = 消费者
cluster-column-stale = 过期副本位于
cluster-column-slot = 哈希槽位
cluster-column-placement = 放置方式
cluster-column-hash = 哈希结果
cluster-column-swept = 清理自
cluster-column-partition = Offset 分区
cluster-by-pin = 固定，epoch { $epoch }
cluster-by-hash = 哈希

## Shortcuts

cluster-key-groups = 在消费者组之间移动
cluster-key-brokers = 上一个或下一个 broker
cluster-key-select = 选择消费者组或 broker
cluster-key-toggle = 将消费者组加入选择
cluster-key-escape = 关闭面板或清除筛选
cluster-key-kill = 终止当前 broker
cluster-key-drain = 排空当前 broker
cluster-key-start = 启动当前 broker
cluster-key-add-broker = 添加 broker
cluster-key-add-groups = 添加消费者组…
cluster-key-assignment = 编辑 assignment.json
cluster-key-density = 显示方式：{ $name }
cluster-key-filter = 筛选：{ $name }
