### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] 消费中
    [idle] 空闲
    [stale-coordinator] 协调器已失效
    [finding-coordinator] 正在查找协调器
    [joining] 正在加入
    [stalled] 已卡住
    [frozen] 已冻结
    [fenced] 已被隔离
    [closing] 正在关闭
   *[stopped] 已停止
}

## Walkthroughs

walkthrough-too-large = 演示最多有 100 步，每步最多有 3 个对比运行和 6 个答案。
walkthrough-not-expectation = 答案需要 expectOwner 之类的期望，而不是命令。

## Phases

phase-moves = { $title }：迁移 { $count } 个
phase-trigger-request = { $api }
phase-trigger-timer = { $timer ->
    [session] 会话超时
    [max-poll-interval] max.poll.interval.ms
    [initial-delay] 初始延迟
    [round] 加入期限
    [join-phase] 加入期限
    [sync-deadline] 同步期限
    [expiry] Offset 保留期
   *[other] 重平衡超时
}
phase-title = { $kind ->
    [election] { $broker } 获得 Lease
    [notice] 控制器发现变化
    [write] 控制器写入 v{ $version }
    [ignore] Broker 忽略文件
    [load] Broker 加载 v{ $version }
    [leaders] Leader 变更
    [preferred] 首选 leader 回归
    [sweep] 清理过期副本
    [restore] 加载消费者组
    [loss] Offset 丢失
    [reconnect] 消费者重新连接
    [rejoin] 消费者重新加入
    [offsets] 消费者恢复消费
    [resume] 消费者恢复消费
    [timer] { $trigger }到期
    [request] 收到 { $trigger }
    [heartbeat] 心跳：重新加入
    [revoke] 撤销分区
    [owners] 新的所有者
    [commit] 保存 Offset
    [rejection] Broker 拒绝请求
   *[state] { $state }
}
phase-text = { $kind ->
    [election] 只有控制器会写 assignment.json，所以在 { $broker } 获得 Lease 之前，没有组能迁移。
    [notice] { $system ->
        [kafka] 该 broker 在 broker.session.timeout.ms 内没有发送心跳，控制器因此另选 leader。
       *[kaas] 控制器 { $broker } 通过心跳发现 broker 发生了变化。
    }
    [write] assignment.json v{ $version } 列出各 broker，并固定运行中的 broker 所报告的组。还没有 broker 加载它。
    [ignore] 各 broker 继续使用已加载的版本。
    [load] 每个 broker 轮询该文件，现在按 v{ $version } 路由。已迁移的组的消费者还不知道。
    [leaders] 消费者组所在 __consumer_offsets 分区的 leader 就是它的协调器，所以组随分区迁移。
    [preferred] 控制器每隔 leader.imbalance.check.interval.seconds 把分区交还给首选 leader，组随之迁移。
    [sweep] 每个 broker 从内存中丢弃不再由自己协调的组及其成员。
    [restore] 新协调器从自己的 __consumer_offsets 分区读取成员和已提交的 Offset。
    [loss] 在 JoinGroup 加载 { $group } 的 Offset 之前，一次提交先到达 { $broker }。它重写了文件，其中没有其他分区。
    [reconnect] 消费者找到新协调器。协调器认识它们，所以不发生重平衡。
    [rejoin] { $system ->
        [kafka] 消费者重新加入它们的组，由协调器重新分配分区。
       *[kaas] 消费者找到协调器并重新加入。第一个 JoinGroup 使协调器加载该组的 Offset 文件。
    }
    [offsets] 消费者从已提交的 Offset 继续，并重复处理其后已处理过的记录。没有已提交的 Offset 时，由 auto.offset.reset 决定。
    [resume] 消费者重新获得分区。它们在本次运行中不提交 Offset。
    [timer] 在{ $trigger }到期之前，该成员虽不处理分区，却一直保留它们。
    [request] 协调器通过 { $trigger } 请求得知变化。
    [heartbeat] 其他成员在心跳返回 REBALANCE_IN_PROGRESS 时得知重平衡，随后发送 JoinGroup。
    [revoke] { $consumer } 先放弃分区，其他成员才能得到它们。
    [owners] 消费者收到各自的分区，从已提交的 Offset 开始。
    [commit] 协调器保存这些 Offset。分区的下一个所有者从那里开始。
    [rejection] 该错误无法重试，{ $consumer } 因此停止。
   *[state] { $state ->
        [PreparingRebalance] 协调器暂不响应 JoinGroup，直到所有成员都已发送。
        [CompletingRebalance] 所有成员都已加入。leader 划分分区，并通过 SyncGroup 发送结果。
        [Stable] 每个成员都得到了自己的分配。
        [Assigning] 成员已变化，协调器还没有计算目标分配。
        [Reconciling] 协调器已有目标分配，随每次心跳逐步迁移分区。
        [Empty] 该组没有成员，已提交的 Offset 仍然保留。
       *[other] 该组连同 Offset 一起被删除。
    }
}

## A group's offsets file

offsets-file = { $group }.json：{ $count } 个 Offset{ $fence ->
    [none] {""}
   *[other] ，隔离版本 v{ $fence }
}{ $use ->
    [written] ，由 { $broker } 写入
    [loaded] ，已由 { $broker } 加载
    [fenced] ，拒绝了 { $broker } 的写入
   *[none] {""}
}
offsets-file-none = { $group }.json：本次运行没有提交
offsets-file-invalid = { $group }.json 无效
offsets-file-lost = { $group }.json：加载前被覆盖，丢失 { $count } 个 Offset

## The ranking of variations

ranking-headline = { $result ->
    [best] { $best } 对 { $group } 的中断最少。
    [none] { $group } 在所有运行中都没有恢复。
   *[tie] 对 { $group } 而言没有明显最好的选择。
}
ranking-method = 完整运行中未消费的分区·秒（{ $runs } 种定时器相位）：
ranking-range = { $name } { $form ->
    [unrecovered] 未恢复
    [exact] { $low }
   *[range] { $low } 至 { $high }
}。
ranking-no-kip848 = kaas 不处理 ConsumerGroupHeartbeat，因此没有 KIP-848 的运行；Apache Kafka 有。

## Actions

action-kill = 终止 { $id }
action-stop = 关闭 { $id }
action-start = 启动 { $id }
action-drain = 排空 { $id }
action-add-brokers = { $count ->
    [1] 添加 { $id }
   *[other] 添加 { $count } 个 broker
}
action-remove-brokers = { $count ->
    [1] 移除 { $id }
   *[other] 移除 { $count } 个 broker
}
action-move-controller = 将 { $id } 设为控制器
action-add-groups = 添加 { $count } 个消费者组
action-remove-groups = 删除 { $count } 个消费者组
action-topic = 为主题 { $id } 创建分区
action-delete-topic = 删除主题 { $id }
action-add-consumers = 在 { $id } 中启动 { $count } 个消费者
action-consumer = { $change ->
    [stall] 让 { $id } 停止轮询
    [freeze] 冻结 { $id }
    [resume] 恢复 { $id }
    [crash] 让 { $id } 崩溃
    [close] 关闭 { $id }
    [restart] 重启 { $id }
    [commit] 提交 { $id } 的 Offset
   *[subscribe] 更改 { $id } 的订阅
}
action-network-fault = 注入网络故障
action-heal = 结束网络故障
action-pin = { $count ->
    [1] 将 { $id } 固定到 { $broker }
   *[other] 将 { $count } 个消费者组固定到 { $broker }
}
action-unpin = { $count ->
    [1] 取消固定 { $id }
   *[other] 取消固定 { $count } 个消费者组
}
action-write-assignment = 写入 assignment.json
action-manual = 切换到手动模式
action-automatic = 切换到自动模式
action-recompute = 重新计算分配
action-read = 读取 assignment.json
action-read-on = 在 { $id } 上读取 assignment.json
action-sweep = 清理过期副本
action-request = 发送 { $id }
action-wait = 等待
action-command-on = { $command ->
    [isolate] 隔离 { $id }
    [rejoin] 解除 { $id } 的隔离
    [disconnect] 断开 { $id } 与控制器的连接
    [reconnect] 恢复 { $id } 与控制器的连接
    [quiet] 让 { $id } 的状态报告遗漏消费者组
    [report] 恢复 { $id } 的状态报告
    [leader] 将 Offset 分区迁移到 { $id }
    [putFile] 写入 { $id }
    [removeFile] 删除 { $id }
    [writeFails] 让 { $id } 写入失败
    [writeWorks] 恢复 { $id } 的写入
    [hotSwap] 结束 { $id } 的引导模式
   *[other] 对 { $id } 执行 { $command }
}
action-command = { $command ->
    [crashController] 终止控制器
    [electFirst] 选举首个控制器
    [electPreferred] 选举首选 leader
    [elections] 更改选举模式
    [leader] 让 Offset 分区下线
    [reap] 中止超时的事务
    [reloadController] 让控制器重新加载 assignment.json
   *[other] 执行 { $command }
}

## A rolling restart

restart-summary = { $moves }{ $outage }{ $unconsumed }{ $peak }
restart-moves = { $count } 次迁移。
restart-outage = 最长 { $seconds } 秒没有协调器。
restart-no-outage = 每个组始终有协调器。
restart-unconsumed = { $count } 分区·秒未被消费。
restart-peak = 峰值：{ $broker } 上 { $count } 个组。
