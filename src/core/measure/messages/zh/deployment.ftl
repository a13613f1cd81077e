deployment-title = 滚动发布，{ $protocol } 协议
deployment-subject = 滚动部署
deployment-invalid = 无法模拟此次发布：{ $reason }
deployment-session-timeout = 在 cooperative 协议下，{ $membership ->
    [static] 静态
   *[dynamic] 动态
}成员组成的消费者组无法恢复：消费者从发送 JoinGroup 到下一次 poll 之间不发送心跳，而下一次 poll 时会话已经过期。请更频繁地 poll，或调大 session.timeout.ms。
deployment-fatal = 在 { $protocol } 协议下，{ $membership ->
    [static] 静态
   *[dynamic] 动态
}成员因 { $error } 而停止。{ $error ->
    [UNRELEASED_INSTANCE_ID] 被强制终止的静态成员在会话过期前仍占用其实例 id。请正常关闭消费者，或在会话超时后再重启。
    [UNSUPPORTED_VERSION] kaas 不处理 KIP-848 的请求 ConsumerGroupHeartbeat，因此需要 group.protocol=classic。
   *[other] 它们不会被再次启动。
}
deployment-unsettled = 在 { $protocol } 协议下，{ $membership ->
    [static] 静态
   *[dynamic] 动态
}成员的消费者组到模拟结束时仍未恢复。
deployment-poll-timeout = 在 { $protocol } 协议下，{ $membership ->
    [static] 静态
   *[dynamic] 动态
}成员的消费者组无法恢复：监听器或两次 poll 之间的处理耗时超过 max.poll.interval.ms，消费者因此离开了组。
deployment-group = { $system ->
    [kaas] kaas
   *[kafka] Apache Kafka
} 上的消费者组有 { $consumers } 个{ $membership ->
    [both] 动态或静态
    [static] 静态
   *[dynamic] 动态
}成员和 { $partitions } 个分区。每个消费者持有分区时两次 poll 间隔 { $poll } ms{ $percent ->
    [0] {""}
   *[other] （上下浮动 { $percent }%）
}，没有分区时连续 poll。如果应用无论是否有分区都休眠，eager 重平衡的代价会高出数倍。
deployment-schedule = 每次{ $stop ->
    [kill] 强制终止
   *[close] 关闭
} { $batch } 个消费者，{ $downtime } ms 后重新启动。再过 { $pause } ms 轮到下一批，另加最多 { $spread } ms 以错开各自的定时器。{ $stop ->
    [kill] 被强制终止的动态成员在 { $session } ms 的会话超时前仍占有其分区，classic 重平衡也会等待它。
   *[close] {""}
}
deployment-schedule-surge = 每次先启动 { $batch } 个新消费者，{ $downtime } ms 后{ $stop ->
    [kill] 强制终止
   *[close] 关闭
}被替换的消费者。再过 { $pause } ms 轮到下一批，另加最多 { $spread } ms 以错开各自的定时器。{ $lingers ->
    [yes] 被强制终止的成员和静态成员不会离开组，在 { $session } ms 的会话超时前仍占有其分区。新的静态成员使用新的 group.instance.id。
   *[no] {""}
}
deployment-settings = eager 使用 range 分配器，cooperative 使用 cooperative-sticky，consumer（KIP-848）使用 uniform。会话超时为 { $session } ms，max.poll.interval.ms 为 { $poll }。心跳间隔为 { $classic } ms，consumer 协议下为 { $consumer } ms（该协议的心跳间隔和会话超时由 broker 设置，受 group.consumer.min 和 max 各项限制约束）。每种协议以不同的心跳和提交时刻（poll 间隔上下浮动至多 4%）运行 { $runs } 次；除范围外，各数值取自中位数的那次运行。
deployment-listeners = 重平衡监听器对每个新增分区耗时 { $assign } ms，对每个撤销分区耗时 { $revoke } ms。如果消费者需要写出或重建状态，请填入实际耗时，它可能改变排名。监听器运行期间，消费者保留的分区仍计为已消费，图中显示为未被处理。请求不耗时。{ $commits ->
    [manual] 自动提交已关闭，因此重平衡不等待提交。
   *[auto] 自动提交已开启，因此消费者在撤销分区前先提交。cooperative 消费者在该提交之后处理的记录会被重复处理。
}

## The answer

deployment-seconds = { $seconds } 秒
deployment-why-eager = 每次 eager 重平衡都会停止所有分区，包括不更换消费者的分区。
deployment-why-eager-waits = eager 重平衡先停止所有分区，再等待已停止成员的会话过期。
deployment-why-cooperative = cooperative 协议在一次重平衡中撤销分区，到下一次重平衡才分配它。
deployment-why-cooperative-waits = 所有已停止成员的会话过期之前，cooperative 重平衡不会迁移任何分区。
deployment-why-consumer = 在 KIP-848 下，空闲的分区要等待其新所有者的下一次心跳。
deployment-why-static = 静态成员不会离开组，因此其分区要等到它返回或会话过期。
deployment-why-close = 心跳和 poll 的时机对结果的影响与协议本身相当。
deployment-mean-pause = 平均每个分区的累计停顿
deployment-spread = 其在各次运行中的范围
deployment-revoked = 运行中的消费者撤销的分区
deployment-moved = 迁移的分区
deployment-failed = 失败
deployment-failed-commits = 未计入：cooperative 重平衡期间手动提交会失败（Java 中为 RebalanceInProgressException），因此被迁移分区的记录可能被重复处理。
deployment-repeats = 每 { $interval } ms 自动提交一次。每个分区每秒收到 { $produced } 条记录，其消费者每秒最多处理 { $processed } 条。发布规模很大时不统计重复处理的记录。
