## Controls

tour-name = 导览
tour-start = 开始两分钟导览
tour-heading = { $number }/{ $total }：{ $title }
tour-next = 下一步
tour-previous = 上一步
tour-end = 结束导览
tour-finish = 完成
tour-recent = 这是示例集群。你自己的集群保留在标题菜单的最近列表中。
tour-needs-example = 导览使用 kaas 的三 broker 示例。当前集群会保留在最近打开的列表中。
tour-restart = 打开示例

## Pages

tour-hash = 哈希
tour-hash-text = 协调器是管理消费者组成员和 Offset 的 broker。kaas 是兼容 Kafka 的 broker，它对组 ID 取哈希，再对 broker 数量取模，于是 { $group } 落在 { $broker } 上。如果这个 broker 崩溃会怎样？
tour-hash-button = 终止 { $broker }
tour-fallback = 后备 broker
tour-fallback-text = 宕机的 broker 保留哈希槽位，因此在其他 broker 都存活时，只有它的组迁移到后备 broker。成员信息只存在于内存中，所以消费者必须重新加入。{ $broker } 恢复后，这些组会迁回吗？
tour-fallback-button = 启动 { $broker }
tour-pin = 固定
tour-pin-text = 会，它们按同一个哈希迁回。Broker 变化时，控制器会重写 assignment.json（即重新计算），并固定所有活跃的组。固定优先于哈希：点击按钮，或把组拖到另一个 broker 上即可更改。
tour-pin-button = 将 { $group } 固定到 { $target }
tour-sweep = 清理
tour-sweep-text = 原协调器的内存中仍有 { $group }，即虚线框所示的过期副本。Broker 每次加载新分配后都会清理这类副本，导览暂停了这一步。
tour-sweep-button = 清理过期副本
tour-rebalance = 重平衡
tour-rebalance-text = 过期副本已清除。协调器的主要工作是重平衡：有消费者加入或离开时，成员重新分配分区。请观察 { $group } 的状态图。
tour-rebalance-button = 添加消费者
tour-states = 动手试试
tour-states-text = 成员在 PreparingRebalance 阶段重新加入，在 CompletingRebalance 阶段获得分区，进入 Stable 后继续消费。接下来可以选择“两者对比”与 Apache Kafka 比较，或新建集群试试自己的组 ID。
