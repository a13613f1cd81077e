## Toolbar

cluster-system = 系统
cluster-kaas-version = kaas 版本
cluster-both = 两者并排
cluster-add-broker = + Broker
cluster-add-groups = + 消费者组
cluster-rolling-restart = 滚动重启
cluster-edit = 编辑 assignment.json
cluster-draft = assignment.json 有未应用的草稿
cluster-view = 视图
cluster-show-memory = Broker 内存
cluster-manual = 手动重新计算、读取和清理
cluster-edit-rules = 修改设计…
cluster-proposal = 提案 · { $variant }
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
cluster-restart = 重启
cluster-remove = 移除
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
cluster-leave-broker-set = 从 broker 集合中移除 { $broker }
cluster-remove-hint = 它的槽位随之消失，哈希的除数因此改变，其他 broker 上的组也可能迁移。
cluster-switch-hint = 它保留槽位，因此哈希的除数不变。
cluster-kill-hint = 它崩溃，但保留槽位。在集群发现之前，它的组无法提交。
cluster-leave-alive-set = 排空 { $broker }：它离开存活集合，但继续运行
cluster-join-alive-set = 通过启动让 { $broker } 回到存活集合
cluster-rejoin-alive-set = 通过重启让 { $broker } 回到存活集合
cluster-add-pin = + 固定
cluster-edit-pins = 编辑固定项
cluster-pinned-group = { $group }：已固定到 { $broker }
cluster-pin-to = 固定到 { $broker }
cluster-remove-pin = 取消固定
cluster-no-groups-to-pin = 没有可固定的组
cluster-find-more = 在表格中查找其余 { $count } 个组…
cluster-no-brokers = 集群中没有 broker。请点击“+ Broker”添加。
cluster-no-coordinator = 无协调器

## Groups

cluster-group-count = { $count } 个组
cluster-groups-of = { $broker } 的消费者组
cluster-stale-of = { $broker } 上的残留组
cluster-by-fallback = 按后备放置
cluster-now-on = 现位于 { $broker }
cluster-partition = 分区 { $partition }
cluster-broker-share = { $broker }：{ $count }
cluster-delete-groups = 删除这些组

## Legend

cluster-legend = 图例
cluster-kafka-note = broker-N 对应 kaas-N。Apache Kafka 忽略固定。
cluster-consumer-count = { $count } 个消费者{ $state }
cluster-mark-not-in-memory = 不在内存中

## Search and table

cluster-find = 查找消费者组
cluster-filter-moved = 已迁移
cluster-filter-off-hash = 与哈希结果不同
cluster-filter-stale = 有残留组
cluster-filter-not-in-memory = 不在其协调器的内存中
cluster-count-in = { $system } { $count } 个
cluster-matches = { $count } 个组匹配
cluster-matches-in = { $system } 中 { $count } 个组匹配
cluster-select-matches = 全选
cluster-clear-filter = 清除
cluster-column-group = 消费者组
cluster-column-coordinator = 协调器
cluster-column-from = 迁出自
cluster-column-cause = 迁移依据
cluster-column-state = 状态
cluster-column-consumers = 消费者
cluster-column-stale = 残留组位于
cluster-column-slot = 哈希槽位
cluster-column-placement = 放置方式
cluster-column-hash = 哈希结果
cluster-column-swept = 清理自
cluster-column-partition = Offset 分区
cluster-by-pin = 固定，epoch { $epoch }
cluster-decider = { $decider ->
     [pin] 固定项
     [fallback] 后备
    *[hash] 哈希
    }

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

## The group figure

cluster-open-group = 打开 { $group }：消费者与分区 ›
cluster-open = 打开 ›
cluster-open-named = 打开 { $group } ›
cluster-back = ‹ 集群
cluster-timeline = 操作与阶段
cluster-previous-phase = 上一阶段
cluster-next-phase = 下一阶段
cluster-records = 记录
cluster-workload = 负载
cluster-produced = 每秒生产的记录数
cluster-processed = 每秒处理的记录数
cluster-workload-hint = 两个速率均针对每个分区。{ $commits ->
    [simulated] 将按新速率重新模拟。消费者每隔 5 秒以及正常交出分区时提交 offset。
   *[assumed] 本次运行没有末尾 offset，因此图中假定每隔 auto.commit.interval.ms（未设置时为 5 秒）以及正常交出分区时提交一次。
}没有已提交的 offset 时从末尾开始消费。
cluster-chart-of = 分区归属图。{ $summary }
cluster-no-history = 分区随时间变化的图表需要模拟消费者。请点击“+ 消费者”添加。

## Runs side by side

cluster-compare = 对比
cluster-compare-none = 不对比
cluster-compare-rules = 修改后的设计与 kaas
cluster-compare-protocols = 重平衡协议
cluster-compare-membership = 静态成员与动态成员
cluster-compare-branches = 分支
cluster-compare-branches-hint = 保留当前运行，然后修改设置或步骤。
cluster-run = 运行
cluster-run-current = 当前运行
