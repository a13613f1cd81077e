# What must hold in every cluster.

invariant-one-answer = 使用同一版本的 broker 不会同时接受同一个组。
invariant-narrow-moves = 哈希选中的 broker 存活时，其上的组不因其他 broker 的变化而迁移。
invariant-first-entry = 消费者组首次固定到的 broker 与哈希结果一致。
invariant-no-cause = 没有 broker 变化时，没有组迁移。
invariant-clean-sweep = 清理之后不留残留组。
invariant-spared = 清理不会清除由该 broker 协调的组。
invariant-deleted = 所有 broker 加载分配并清理后，都不会列出已删除的组。
counterexample-title = 反例：{ $guarantee }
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
explore-forget = { $broker } 加载最新的分配，并丢弃缓存的 Offset
explore-sweep = { $broker } 清理内存
explore-join = 消费者在 { $broker } 上加入 { $group }
explore-leave = 最后一个成员在 { $broker } 上离开 { $group }
explore-delete = 在 { $broker } 上删除 { $group }
explore-kill = { $broker } 崩溃；写入新的分配
explore-restart = { $broker } 重新启动并加载新的分配
explore-pin = 新的分配把 { $group } 固定到 { $broker }
explore-commit = { $sender ->
    [assigned] 使用 assign() 的消费者
    [former] 原成员
   *[member] 成员
}在 { $broker } 上为 { $partition } 提交 Offset { $offset }
explore-fetch = 消费者从 { $broker } 获取 Offset
explore-stage = 事务向 { $broker } 发送 { $partition } 的 Offset { $offset }
explore-end-txn = 事务在 { $broker } 上提交
explore-result = { $event }；{ $place ->
    [response] 响应
   *[file] 文件
}中 { $partition } { $found ->
    [none] 没有 Offset
   *[other] 为 { $found }
}，本应{ $due ->
    [none] 没有
   *[other] 为 { $due }
}

guarantee-cold-commit = 提交不会抹掉新协调器尚未加载的 Offset。
guarantee-stale-commit = 组迁回某个 broker 后，提交不会用它先前缓存的 Offset 覆盖较新的 Offset。
guarantee-late-commit = 新协调器不会覆盖旧协调器在迁移期间接受的提交。
guarantee-end-txn = 除了提交自己的 Offset，事务绝不会擦除或回退已存储的 Offset。
guarantee-moved-transaction = 事务期间的迁移不会抹掉 broker 已加载的 Offset。
guarantee-transaction-stored = 已提交事务的 Offset 会被保存。
guarantee-fetch = OffsetFetch 返回已保存的 Offset。
guarantee-delete = 删除组会永久删除其 Offset。
guarantee-former-member = 其他消费者接替之后，原成员不能再提交。
explore-unsearched = “{ $name }”在这里没有作用。搜索中没有时钟，且开始时每个 broker 都已加载分配。
