# What must hold in every cluster.

invariant-one-answer = 使用同一版本的 broker 不会同时接受同一个组。
invariant-narrow-moves = 哈希选中的 broker 存活时，其上的组不因其他 broker 的变化而迁移。
invariant-first-entry = 消费者组首次固定到的 broker 与哈希结果一致。
invariant-no-cause = 没有 broker 变化时，没有组迁移。
invariant-clean-sweep = 清理之后不留过期副本。
invariant-spared = 清理不会清除由该 broker 协调的组。
invariant-deleted = 所有 broker 加载分配并清理后，都不会列出已删除的组。
invariant-one-coordinator = 任何时刻都没有两个 broker 接受同一个组。
invariant-live-entry = 只要 broker 存活，指向它的固定项就不变。
invariant-members = 有成员的组只有被固定到别处时，才会离开存活的 broker。
invariant-served = 只要有 broker 存活，每个组都由存活的 broker 协调。
invariant-honest-list = broker 只列出由它协调的组。

# What happens in an explored cluster.

explore-health = { $broker } 变为{ $health ->
     [alive] 存活
     [draining] 排空
    *[dead] 宕机
 }；写入新的分配
explore-recompute = 控制器重新计算；写入新的分配
explore-recompute-gap = 控制器重新计算，没有报告提到 { $group }；写入新的分配
explore-read = { $broker } 加载最新的分配
explore-sweep = { $broker } 清理内存
explore-join = 消费者在 { $broker } 上加入 { $group }
explore-leave = 最后一个成员在 { $broker } 上离开 { $group }
explore-delete = 在 { $broker } 上删除 { $group }
