# An order of events, and the situations in which stored offsets are lost.

sequence-kaas = kaas { $version }
# shared
sequence-own-design = 你的设计
sequence-name = { $name }
sequence-memory = { $broker } 的内存
sequence-file = { $group }.json
# shared
sequence-empty = 空
# shared
sequence-down = 已宕机
sequence-read = 读取
sequence-write = 写入
sequence-delete = 删除
sequence-start = { $group } 已在分区 0 和 1 上提交 { $offset }
sequence-since-return = { $group } 在 { $other } 上提交了 { $stored }。现在它回到 { $broker }，其内存中{ $cached ->
    [none] 没有该 Offset
   *[other] 仍是 { $cached }
}
sequence-since-missed = { $group } 在 { $other } 上提交了 { $stored }。现在它回到 { $broker }；后者从未察觉它已迁出，内存中{ $cached ->
    [none] 没有该 Offset
   *[other] 仍是 { $cached }
}
sequence-since-own-lag = { $group } 已迁到 { $other } 并提交了 { $stored }。{ $broker } 尚未察觉，内存中{ $cached ->
    [none] 没有该 Offset
   *[other] 仍是 { $cached }
}
sequence-since-other-lag = { $group } 已迁到 { $broker }，其内存中{ $cached ->
    [none] 没有该 Offset
   *[other] 仍是 { $cached }
}。{ $other } 尚未察觉，保存了 { $stored }
sequence-kill = { $broker } 崩溃
sequence-restart = { $broker } 重新启动
sequence-pin = { $group } 被固定到 { $broker }
sequence-load = { $broker } 加载新的分配
sequence-moves = { $event }，{ $group } 迁到 { $broker }
sequence-stale = { $event }，它的内存中仍是旧的 Offset
sequence-after = { $event }。{ $rest }
sequence-lags = { $event }。{ $broker } 尚未加载新的分配
sequence-only-reads = { $event }。只有“{ $design }”先读取文件
sequence-join = 消费者在 { $broker } 上加入
sequence-fetch = 消费者从 { $broker } 获取 Offset
sequence-commit = { $sender ->
    [assigned] 使用 assign() 的消费者
    [former] 原成员
   *[member] 消费者
}在分区 { $partition } 上提交 { $offset }
sequence-stage = 事务为分区 0 发送 Offset { $offset }
sequence-end-txn = 事务在 { $broker } 上提交
sequence-delete-group = 在 { $broker } 上删除 { $group }
sequence-last-write = { $broker } 用内存中的内容覆盖整个文件
sequence-kept = 两个 Offset 都保住了
sequence-refused-and-kept = 请求被拒绝，文件不变
sequence-fetched = 响应包含已保存的 Offset
sequence-deleted = Offset 已删除
sequence-dropped = 事务的 Offset 被丢弃
sequence-erased = 分区 { $partition } 的 Offset 被抹掉
sequence-rewound = 分区 { $partition } 从 { $due } 回退到 { $found }
sequence-wrong-file = 分区 { $partition } 的 Offset 为 { $found ->
    [none] 无
   *[other] { $found }
}，本应为 { $due ->
    [none] 无
   *[other] { $due }
}
sequence-wrong-response = 响应中分区 { $partition } 的 Offset 为 { $found ->
    [none] 无
   *[other] { $found }
}，本应为 { $due ->
    [none] 无
   *[other] { $due }
}
sequence-ownership-start = 所有 broker 的分配相同；各列显示 { $group } 的情况
sequence-version = v{ $version }
sequence-pinned = { $broker ->
    [none] 无固定项
   *[other] 固定：{ $broker }
}
sequence-accepts = v{ $version }：{ $accepts ->
    [yes] 接受
   *[no] 拒绝
}
sequence-in-memory = 在内存中
sequence-broken = 保证不成立
sequence-holds = 保证成立
sequence-told-refused = broker 拒绝了它。
sequence-told-read = broker 读取文件。
sequence-told-offsets = { $first ->
    [none] 无
   *[other] { $first }
} 和 { $second ->
    [none] 无
   *[other] { $second }
}
sequence-told-both = { $first }，{ $second }
sequence-told-cell = { $lane }：{ $content }。
situation-clause = { $situation ->
    [return] 组迁回先前的 broker
    [both-accept] 迁移期间两个 broker 都接受提交
    [transaction] 事务在新协调器上提交 Offset
    [moved-transaction] 组在事务期间迁移
   *[first-commit] 提交先于加入到达新的 broker
}
situation-title = 如果{ $clause }
situation-question = 已保存的 Offset，如果{ $clause }
situation-outcome = { $outcome ->
    [erased] 被抹掉
    [rewound] 被回退
    [dropped] 被丢弃
   *[kept] 保住
}
situation-condition = { $condition ->
    [assign] 使用 assign() 时
    [lag] 某个 broker 滞后时
    [dropped] 仅事务的新 Offset
   *[either] 使用 assign() 或滞后时
}
situation-qualified = { $condition }{ $word }
situation-change = { $change ->
    [repaired] 已修复
    [narrowed] 部分修复
    [worse] 比 kaas 更差
   *[same] 未修复
}
situation-heading = Offset 会怎样，如果：
situation-chosen = 你的设计：{ $name }
situation-real = 真实 broker：发生丢失的故障转移
situation-real-runs = { $lost }/{ $all }
situation-real-details = 最后一行来自打上各个修复补丁的 kaas 0.3.7 的运行记录，每次运行都删除七个 Java 消费者组的协调器 Pod。这些是不含事务的普通故障转移，所以“每次迁移后读取”能够通过。使用“校验提交者”时，只有使用 assign() 的消费者丢失了 Offset。
trade = 在最多 { $depth } 个事件的顺序中与 kaas { $version } 相比，此设计修复了 { $count } 个不变式中的 { $repaired } 个，破坏了 kaas 满足的 { $broken } 个。两者都违反的有 { $both } 个
trade-of-kaas = kaas { $version } 违反了 { $count } 个不变式中的 { $both } 个
matrix-offsets = 已提交的 Offset：kaas 的规则与各个修复提案
matrix-ownership = 协调器：kaas 的规则及其变体
matrix-offsets-summary = 在 kaas { $version } 中，{ $count } 项保证中有 { $hold } 项成立。已搜索：两个 broker 上一个有两个分区的组，{ $depth } 步（{ $states } 个状态）。每种顺序在第一次违反时结束。已保存的 Offset 的丢失来自已知的事件顺序，它们可能更长。
matrix-ownership-summary = 按 kaas 的规则（各版本相同），{ $count } 项保证中有 { $hold } 项成立。已搜索：一个组、至多两个 broker 时的任意步数，以及此集群的 { $depth } 步（{ $states } 个状态）。
matrix-guarantee = 保证
matrix-states = 已探索的状态
matrix-holds = 成立
matrix-broken = 不成立
matrix-running = 运行中
matrix-not-run = 未运行
matrix-stopped = 已停止
matrix-kaas = { $broken ->
    [0] 在此范围内，kaas { $version } 的 { $count } 条保证全部成立
   *[other] kaas { $version } 违反了 { $count } 条保证中的 { $broken } 条
}
matrix-trade = kaas { $version } 违反 { $broken } 项保证，你的设计修复了其中 { $repaired } 项，另外违反 { $more } 项
guarantee-fault = { $id ->
    [transaction-is-stored] 事务提交后，它的新 Offset 可能没有被保存
    [fetch-returns-stored-offsets] OffsetFetch 可能返回错误的 Offset
    [deleted-offsets-are-gone] 已删除的 Offset 可能仍然存在
    [former-member-cannot-commit] 前成员仍可提交
    [one-answer-per-version] 分配相同的两个 broker 可能都接受一个组
    [narrow-moves] 一个 broker 的变化会迁移其他 broker 的组
    [first-entry-confirms] 组的首次固定可能使它迁移
    [no-move-without-cause] broker 没有变化时组也会迁移
    [no-ghosts-after-a-sweep] 清理后仍有过期组
    [a-sweep-spares-its-own] 清理会丢弃 broker 自己协调的组
    [deleted-stays-deleted] 已删除的组可能仍被列出
    [one-coordinator] 两个 broker 可能接受同一个组
    [entries-outlive-silence] broker 存活时固定项也可能改变
    [members-stay] 有成员的组可能离开存活的 broker
    [every-group-is-served] 组可能没有协调器
    [lists-are-filtered] broker 会列出不由它协调的组
   *[offsets] 已保存的 Offset 可能丢失
}
