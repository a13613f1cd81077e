### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] 消费中
    [idle] 空闲
    [stale-coordinator] 仍在使用原协调器
    [finding-coordinator] 正在查找协调器
    [joining] 正在加入
    [stalled] 已卡住
    [frozen] 已冻结
    [fenced] 已被隔离
    [closing] 正在关闭
   *[stopped] 未运行
}

## Walkthroughs

walkthrough-too-large = 演示最多有 100 步，每步最多有 3 个对比运行和 6 个答案。
walkthrough-branch-too-large = 这些分支太大，无法保存在每一页上。请结束比较，单独演示本次运行。
walkthrough-not-expectation = 答案需要 expectOwner 之类的期望，而不是命令。

## Phases

phase-moves = { $title }：迁移 { $count } 个组
phase-pins = { $title }{ $count ->
    [0] {""}
   *[other] ，新增 { $count } 个固定项
}
phase-trigger-request = { $api }
phase-trigger-timer = { $timer ->
    [session] 会话超时
    [max-poll-interval] max.poll.interval.ms
    [initial-delay] 初始延迟
    [round] 加入期限
    [join-phase] 加入期限
    [sync-deadline] 同步期限
    [expiry] Offset 保留期
    [metadata] 元数据刷新
   *[other] 重平衡超时
}
phase-title = { $kind ->
    [election] { $broker } 成为控制器
    [notice] 控制器发现变化
    [write] 控制器写入 v{ $version }
    [ignore] Broker 忽略文件
    [load] Broker 加载 v{ $version }
    [leaders] Leader 变更
    [preferred] 首选 leader 回归
    [sweep] 清理残留组
    [unswept] 残留组未被清理
    [restore] 加载消费者组
    [loss] Offset 丢失
    [reconnect] 消费者重新连接
    [rejoin] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }重新加入
    [offsets] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }恢复消费
    [resume] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }恢复消费
    [timer] { $trigger }到期
    [metadata] { $consumer } 刷新元数据
    [request] 收到 { $trigger }
    [heartbeat] 消费者被要求重新加入
    [revoke] 撤销分区
    [owners] 新的所有者
    [commit] 保存 Offset
    [rejection] Broker 拒绝请求
   *[state] { $state }
}
phase-sentence = { $kind ->
    [election] { $broker } 成为控制器
    [notice] 控制器发现变化
    [write] 控制器写入 assignment.json
    [ignore] 各 broker 忽略该文件
    [load] 各 broker 加载该文件
    [leaders] Offset 分区选出新的 leader
    [preferred] 首选 leader 回归
    [sweep] 各 broker 从内存中清理迁出的组
    [unswept] 残留组仍留在内存中
    [restore] 新的协调器加载其消费者组
    [loss] 一次提交使 { $group } 丢失了 Offset
    [reconnect] 消费者找到新的协调器
    [rejoin] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }找到协调器并重新加入
    [offsets] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }{ $delay ->
        [initial] 在重平衡的初始延迟之后
       *[none] {""}
    }恢复消费
    [resume] { $order ->
        [last] 最后一批消费者
       *[all] 消费者
    }{ $delay ->
        [initial] 在重平衡的初始延迟之后
       *[none] {""}
    }恢复消费
    [timer] { $trigger }到期
    [metadata] { $consumer } 刷新元数据
    [request] 协调器收到 { $trigger }
    [heartbeat] 心跳通知其他成员重新加入
    [revoke] { $consumer } 交出分区
    [owners] 分区有了新的所有者
    [commit] 协调器保存 Offset
    [rejection] Broker 拒绝该请求
   *[state] { $state ->
        [PreparingRebalance] 重平衡开始
        [CompletingRebalance] 所有成员都已加入
        [Stable] 重平衡完成
        [Assigning] 协调器计算新的分配方案
        [Reconciling] 成员向新的分配方案过渡
        [Empty] 该组已没有成员
       *[other] 该组被删除
    }（{ $state }）
}
told-moves = { $title }，{ $count ->
    [0] 没有组迁移
   *[other] { $count } 个组迁移
}
told-kill = Broker { $name } 崩溃。
told-stop = Broker { $name } 关闭。
told-start = Broker { $name } 启动。
told-consumer = 消费者 { $name } { $change ->
    [stall] 停止轮询
    [freeze] 进程冻结
    [resume] 恢复运行
    [crash] 崩溃
    [close] 关闭
    [restart] 重启
    [commit] 提交 Offset
   *[subscribe] 更改订阅
}。
told-add-consumers = { $name } 中启动了 { $count } 个消费者。
told-network-fault = 网络故障开始。
told-heal = 网络故障结束。
told-create-topic = 主题 { $name } 被创建。
told-expand-topic = 主题 { $name } 增加了分区。
told-delete-topic = 主题 { $name } 被删除。
told-other = 场景执行步骤“{ $action }”
phase-text = { $kind ->
    [election] 只有控制器会写 assignment.json，所以在旧控制器的锁（Kubernetes Lease）过期之前，没有组能迁移。
    [notice] { $system ->
        [kafka] 该 broker 在 broker.session.timeout.ms 内没有发送心跳，控制器因此另选 leader。
       *[kaas] 控制器 { $broker } 通过心跳发现 broker 发生了变化。
    }
    [write] assignment.json v{ $version } 列出各 broker，并固定运行中的 broker 所报告的组，使之后的变化不再移动它们。
    [ignore] 各 broker 继续使用已加载的版本。
    [load] 每个 broker 轮询该文件，现在按 v{ $version } 路由。已迁移的组的消费者在察觉之前仍保留分区。
    [leaders] 消费者组所在 __consumer_offsets 分区的 leader 就是它的协调器，所以组随分区迁移。
    [preferred] 控制器每隔 leader.imbalance.check.interval.seconds 把分区交还给首选 leader，组随之迁移。
    [sweep] 每个 broker 逐个检查内存中的组，丢弃不再由自己协调的组。
    [unswept] 错误的清理规则漏掉了已迁走的组，它们因此留在原 broker 的内存中。
    [restore] 新协调器从自己的 __consumer_offsets 分区读取成员和已提交的 Offset。
    [loss] 在 JoinGroup 加载 { $group } 的 Offset 之前，一次提交先到达 { $broker }。它用自己的缓存重写了文件。
    [reconnect] 消费者找到新协调器。协调器认识它们，所以不发生重平衡。
    [rejoin] { $system ->
        [kafka] 消费者重新加入它们的组，由协调器重新分配分区。
       *[kaas] 消费者找到协调器并重新加入。第一个 JoinGroup 使协调器加载该组的 Offset 文件。
    }
    [offsets] 消费者重新获得分区。
    [resume] 消费者重新获得分区。它们在本次运行中不提交 Offset。
    [timer] 在{ $trigger }到期之前，该成员虽不处理分区，却一直保留它们。
    [metadata] classic 消费者组的协调器不关注主题，因此只有消费者的元数据能触发这次重平衡。
    [request] 协调器通过 { $trigger } 请求得知变化。
    [heartbeat] 其他成员在心跳返回 REBALANCE_IN_PROGRESS 时得知重平衡，随后发送 JoinGroup。
    [revoke] { $consumer } 先放弃分区，其他成员才能得到它们。
    [owners] 消费者收到各自的分区。
    [commit] 协调器保存这些 Offset。分区的下一个所有者从那里开始。
    [rejection] 该错误无法重试，{ $consumer } 因此停止。
    [held] 协调器暂不响应这个 JoinGroup，直到所有成员都已发送。
   *[state] { $state ->
        [PreparingRebalance] 成员变了，分区须重新划分。其他成员还不知道。
        [CompletingRebalance] 所有成员都已加入，由其中的 leader 划分分区。
        [Stable] 本次重平衡已完成。
        [Assigning] 成员已变化，协调器还没有计算目标分配。
        [Reconciling] 协调器已有目标分配，随每次心跳逐步迁移分区。
        [Empty] 该组没有成员，已提交的 Offset 仍然保留。
       *[other] 该组连同 Offset 一起被删除。
    }
}
phase-left-unpinned = 已迁移的 { $count } 个组没有固定项，broker 再有变化时仍由哈希放置。
phase-left-pinned = 已迁移的 { $count } 个组已被固定，只要其 broker 存活就不再迁移。
phase-left-some-pinned = 已迁移的 { $count } 个组中有 { $pinned } 个被固定。broker 再有变化时，其余的仍由哈希放置。
phase-load-still = 每个 broker 轮询该文件，现在按新版本路由。所有消费者组的协调器都不变。

## A group's offsets file

offsets-file = { $group }.json：{ $count } 个 Offset{ $fence ->
    [none] {""}
   *[other] ，标记的 assignment 版本为 v{ $fence }
}{ $use ->
    [written] ，由 { $broker } 写入
    [loaded] ，已由 { $broker } 加载
    [fenced] ，拒绝了 { $broker } 的写入
   *[none] {""}
}
offsets-file-none = { $group }.json：本次运行没有提交
offsets-file-invalid = { $group }.json 无效
offsets-file-lost = { $group }.json：未经加载就被覆盖，丢失 { $count } 个 Offset

## The ranking of variations

ranking-other-batches = { $percent ->
    [0] 批次耗时相同时
   *[other] 批次耗时浮动 { $percent }% 时（未设置则约 1 秒）
}
ranking-why-eager = Eager 撤销所有分区，但一轮即可重新分配；其他协议撤销的分区较少，但这些分区要再等一次心跳。
ranking-why-incremental = 与 Eager 不同，其他协议只撤销需要更换所有者的分区。
ranking-why-tie = 两者谁更好，取决于操作落在两次心跳之间的什么时刻。
ranking-method = 每个范围来自 { $runs } 次运行，各次的操作落在两次心跳之间的不同时刻。
ranking-no-kip848 = kaas 不处理 ConsumerGroupHeartbeat，因此没有 KIP-848 的运行；Apache Kafka 有。
contrast-by-chance = 这些数字只针对本集群的组，换一批组 ID 会得到不同的结果。“更改设计”还会比较数千个组。
contrast-name = “{ $name }”
contrast-design = 此设计
contrast-other-cluster = 两个场景的 broker 或组不同，这也可能是差别的原因。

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
action-create-topic = 创建主题 { $id }
action-expand-topic = 为主题 { $id } 增加分区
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
action-sweep = 清理残留组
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

restart-peak = 峰值：{ $broker } 上 { $count } 个组。

## Answers: composition

outcome-and-others = { $name } 和另外 { $count } 个消费者
outcome-more-actions = { $first }，随后还有 { $count } 个操作
outcome-broker-count = { $count } 个 broker

## Answers: actions

outcome-kill = { $name } 崩溃
outcome-stop = { $name } 已关闭
outcome-start = { $name } 已启动
outcome-drain = { $name } 正在排空
outcome-controller = { $name } 成为控制器
outcome-scale = Broker 从 { $before } 个调整为 { $count } 个
outcome-add-groups = 已添加 { $count } 个组
outcome-no-new-groups = 没有创建新的消费者组
outcome-remove-brokers = 已移除 { $brokers }
outcome-rolling-restart = 滚动重启 { $count } 个 broker
outcome-restart-assumption = 每个 broker 停机 10 秒，恢复 10 秒后再停下一个。
outcome-remove-groups = 已删除 { $count } 个组
outcome-add-consumers = 已向 { $name } 添加 { $count } 个消费者
outcome-stall = { $name } 停止轮询
outcome-freeze = { $name } 进程冻结
outcome-resume = { $name } 已恢复
outcome-restart = { $name } 已重启
outcome-commit = { $name } 发送了 Offset 提交
outcome-subscribe = { $name } 更改了订阅
outcome-pin = 已将 { $groups } 固定到 { $name }
outcome-unpin = 已取消固定 { $groups }
outcome-create-topic = 已创建主题 { $name }
outcome-expand-topic = 已为主题 { $name } 增加分区
outcome-delete-topic = 已删除主题 { $name }
outcome-write = 已写入 { $file }
outcome-recompute = 已重新计算 { $file }
outcome-read = 各 broker 已读取 assignment.json
outcome-read-one = { $name } 已读取 assignment.json
outcome-sweep = 各 broker 已清理内存
outcome-manual = 重新计算、读取和清理已改为手动
outcome-automatic = 重新计算、读取和清理已恢复自动

## Answers: moves

outcome-moved = { $total } 个组中有 { $count } 个迁移到 { $brokers }
outcome-moved-count = { $total } 个组中有 { $count } 个迁移
outcome-not-moved = 没有组迁移
outcome-not-moved-yet = 尚无组迁移
outcome-skipped = 未执行
outcome-stale-remain = { $count ->
     [0] 已无残留组
    *[other] 仍有 { $count } 个残留组
    }
outcome-would-move = { $count ->
     [0] 不会有组迁移。
    *[other] 将有 { $count } 个组迁移到 { $brokers }。
    }
outcome-would-fail = 将有 { $count } 个组无法提交。

## Answers: why groups move or stay

outcome-rehashed = 哈希现在从 { $count } 个 broker 而不是 { $before } 个中选择，因此把组分到了别的 broker。若有固定项，它们就会留在原处。
outcome-fell-back = 哈希仍然选中 { $broker }。它{ $health ->
    [alive] 未被标记为存活
    [draining] 正在排空
   *[dead] 已宕机
}，因此由后备接替。
outcome-fell-back-together = 同一槽位的组有相同的后备。
outcome-returned = 哈希选中的 { $broker } 已恢复存活，也没有固定项把这些组留在别处。
outcome-placed-by-pins = assignment.json 中的固定项优先于哈希，因此组会去它指定的 broker。
outcome-placed-by-hash = 没有指向存活 broker 的固定项时，组会去哈希选中的 broker，否则去后备。
outcome-shrunk = 哈希的除数变为 { $brokers }，因此还有 { $count } 个组离开了保留下来的 broker。
outcome-moves-rebalance = kaas 只在内存中保存成员，因此每个迁移的组都要重平衡，初始延迟为 3 秒。
outcome-rehashed-early = 扩到 { $count } 个 broker 时，控制器对未固定的组重新哈希并将其固定；一次添加全部 broker 的结果可能不同。
outcome-emptied = { $brokers } 上已没有组。
outcome-stay-empty = { $brokers } 没有分到组：{ $reason }
outcome-pending = 正在等待控制器响应。
outcome-no-groups = 集群中没有消费者组。
outcome-no-live-broker = 没有可以接管的 broker。
outcome-had-no-groups = 它原本就没有协调任何组。
outcome-all-pinned = 全部 { $count } 个组现已固定在 assignment.json 中；只要所在 broker 存活，控制器就会保留固定。
outcome-pinned = 有 { $count } 个组固定在 assignment.json 中，固定优先于哈希。
outcome-same-hash = 哈希没有把其他组放到那里。
outcome-no-offsets-partitions = Kafka broker 要通过分区重分配或 leader 选举成为 __consumer_offsets 分区的 leader，才会协调消费者组。
outcome-out-of-sync = 该 broker 可能缺少已提交的 Offset，因此 Kafka 不会选它为 leader。请启动其他已停止的 broker。
outcome-awaits-recompute = 控制器尚未重新计算 assignment.json。
outcome-awaits-read = 各 broker 读取该文件后，将有 { $count } 个组迁移。
outcome-unreadable = Broker 无法读取该文件，继续使用已加载的版本。
outcome-stale-epoch = 该文件的 controllerEpoch 低于当前控制器的 epoch，broker 将其忽略。
outcome-not-newer = 该文件的 assignmentVersion 不高于已加载的版本，broker 将其忽略。
outcome-unchanged = { $system ->
    [kafka] 存有消费者组的 __consumer_offsets 分区都没有更换 leader。
   *[kaas] 固定和哈希选出的 broker 与之前相同。
}
outcome-on-unknown = { $group } 固定到了 { $broker }，但该 broker 不存在。
outcome-on-dead = { $group } 被分配给已宕机的 { $broker }。
outcome-move-pin = 把固定项移到存活的 broker，或将其删除。
outcome-unplaced = 已加载的分配中没有可供 { $group } 使用的存活 broker。
outcome-leaderless = { $group } 的 Offset 分区没有可担任 leader 的运行中副本。

## Answers: consequences

outcome-removed = 协调器移除了 { $count } 个成员。
outcome-poll-timeout = { $name } 超过了 max.poll.interval.ms（{ $seconds } 秒）。
outcome-expired = 协调器在 session.timeout.ms 到期后移除了 { $count } 个成员。
outcome-joining = { $count } 个消费者正在加入。
outcome-joined = { $count } 个消费者完成了重平衡。
outcome-rejoining = { $count } 个消费者正在重连或重新加入。
outcome-rejoined = { $count } 个消费者已重新加入。
outcome-carried-on = { $count } 个消费者继续消费，没有发生重平衡。
outcome-stale = { $brokers } 的内存中仍有 { $count } 个残留组。
outcome-swept = { $brokers } 已从内存中清理 { $groups }。
outcome-pins-removed = { $count } 个组的固定被移除，改按哈希放置。
outcome-pins-added = 控制器还固定了 { $count } 个活跃的组。
outcome-election = 控制器已宕机，在 { $time }后选出新的控制器之前，没有组能迁移。
outcome-offsets-stale = 新协调器可能还缓存着以前的 Offset。如果提交先于第一个 JoinGroup 到达，它就会把这些旧值写回。
outcome-offsets-condition = 如果提交先于第一个 JoinGroup 到达新协调器，kaas 就会丢失 Offset。
outcome-offsets-kaas = { $condition }这取决于时序，一次模拟无法排除。
outcome-can-lose-offsets = { $design ->
    [proposal] 在这个设计下
   *[kaas] 在真实的 kaas { $version } 上
}，{ $count } 个组的 Offset 可能{ $loss ->
    [erased] 被抹掉
    [rewound] 被回退
   *[either] 被抹掉或回退
}：{ $names }。
outcome-moves-not-traced = 在真实的 kaas 上，协调器迁移或重启过的组可能丢失 Offset。
outcome-all-exposed = 以下组可能丢失 Offset：{ $names }。
outcome-pod-leaves = 正在关闭的 Pod 还可能短暂离开 broker 集合，这会迁移本次运行中未迁移的组。
outcome-early-commit-saves = 没有记录被重复处理，因为有提交先于第一个 JoinGroup 到达。
outcome-offsets-at-risk = { $groups } 已提交的 Offset 可能丢失：kaas 无法在卷上保存或加载它们。
outcome-offsets-kafka = 成员和 Offset 在 __consumer_offsets 中有副本。

## Answers: the first difference


## Answers: the parts of a conclusion

outcome-topic-count = { $count } 个主题
outcome-requests = { $count ->
    [0] 该场景没有任何改动
   *[other] 已发送 { $count } 个请求
}
outcome-steps = 已运行 { $count } 个步骤
outcome-steps-failed = { $count } 个步骤的结果与预期不符
design-unchanged = { $rule }={ $value } 没有作用，因为 kaas 本来就是如此。
design-other-timers = 其他定时设置
design-interval = 每 { $ms } ms { $timer ->
    [statusMs] 上报状态
    [aliveCheckMs] 检查存活
    [filePollMs] 轮询文件
   *[reaperMs] 回收事务
}
outcome-under-proposal = { $action }（提案“{ $rules }”）
outcome-under-variant = { $action }（错误规则“{ $rules }”）
outcome-moves = 协调器迁移 { $count } 次

## Answers: effects on consumers

outcome-cut-off = { $count } 个消费者被移出其组
outcome-all-down = 所有 broker 都曾停止
outcome-scope-run = { $groups }，整次运行
outcome-scope-since = { $groups }，自该操作起
outcome-scope-rate = { $scope }，每个分区每秒 { $rate } 条记录
outcome-all-groups = 所有组
outcome-costs = 代价
outcome-group-moved = { $name } 迁到 { $broker }
outcome-for-group = { $action }（对 { $name } 而言）

## Answers: their causes

outcome-why-lost = 协调器尚未加载最新的 Offset 就收到了提交，Offset 文件因此被覆盖。
outcome-why-dropped = EndTxn 成功了，但暂存这些 Offset 的 broker 没有保存它们。该组会再次处理该事务的记录。
outcome-why-misread = { $broker } 用自己的缓存回答了 { $answered }，而 Offset 文件中是 { $stored }。
outcome-longest = 最长的暂停
outcome-why-unstarted = heartbeat.interval.ms 必须小于 session.timeout.ms，否则消费者启动时会抛出异常。
outcome-why-no-position = OffsetFetch 以 { $error } 失败，因此 { $name } 的消费者不知道从何处开始。{ $file ->
    [invalid] kaas 无法解析该组的 Offset 文件。
   *[valid] {""}
}
outcome-why-no-broker = 没有 broker 运行时，消费者既不能拉取也不能提交。
outcome-why-missed = 新分区没有已提交的 Offset，因此在 auto.offset.reset=latest 下，它的第一个所有者从末尾开始读取。
outcome-read-from-start =
    .action = 在添加分区或创建主题之前设置 auto.offset.reset=earliest。
    .note = 此后，消费者组若丢失某个分区的 Offset，也会从头重读该分区。
outcome-why-skipped = 未设置 autoCommitIntervalMs，{ $name } 从不提交，因此在 auto.offset.reset=latest 下，每个新的所有者都从末尾开始读取。
outcome-why-unstorable = kaas 无法把组 ID { $name } 用作 Offset 文件名，因此协调器迁移或重启时，该组丢失了 Offset。随后 auto.offset.reset=latest 使其消费者从末尾开始读取。
outcome-why-expired = { $members ->
    [none] { $name } 没有成员，因此其已提交的 Offset
   *[some] { $name } 没有成员订阅某个主题，因此该主题的 Offset
} 在 offsets.retention.minutes（{ $minutes }）之后过期。在 auto.offset.reset={ $policy } 下，其消费者随后{ $policy ->
    [earliest] 从头重读了这些分区
    [latest] 从这些分区的末尾开始读取
   *[none] 因 NoOffsetForPartitionException 而停止
}。
outcome-why-no-offset = { $name } 没有找到有效的已提交 Offset，因此在 auto.offset.reset=none 下因异常而停止。
outcome-why-repeated = { $origin }，已处理的记录因此未能提交。
brief-skipped = 条记录被跳过
brief-repeated = 条记录被重复处理
brief-outage = 期间有组无法提交
brief-pause = 期间 { $count } 个分区{ $owner ->
    [stalled] 未被读取
   *[none] 没有消费者
}{ $spread ->
    [equal] {""}
    [recurring] （每次）
   *[varied] （最长）
}
brief-own = { $group }：{ $amount }
brief-offsets-risk = { $design ->
    [proposal] 在这个设计下
   *[kaas] 在真实的 kaas { $version } 上
}，{ $count } 个组的 Offset 可能{ $loss ->
    [erased] 被抹掉
    [rewound] 被回退
   *[either] 被抹掉或回退
}。
brief-not-lost = { $cause }本次运行中{ $count ->
    [1] 它
   *[other] 它们
}没有丢失。
brief-risk-unread = 过早的提交会覆盖新协调器尚未读取的 Offset。
brief-risk-stale = 新协调器可能仍缓存着较旧的 Offset，并把它们写回。
brief-risk-pod = 被替换的 Pod 可能暂时离开 broker 列表，从而引起更多迁移。
releases-differ = kaas { $new } 与 { $old } 最先在第 { $number } 个操作“{ $action }”处不同。{ $what ->
    [offsets] 保存的 Offset 不同。
    [errors] 有请求得到不同的错误码。
    [loss] 有风险的组或丢失的方式不同。
   *[risk] 此处可能丢失 Offset 的组为 { $count } 个，而不是 { $other } 个。
}
releases-agree = kaas { $new } 与 { $old } 在{ $count ->
    [0] 本次运行
   *[other] 前 { $count } 个操作
}中没有区别：错误、保存的 Offset 和风险都相同。
outcome-why-startup = 这次暂停发生在启动时，当时该组的首批消费者正在分配分区。
outcome-why-repeated-kaas = { $names } 只在内存中保存成员信息，消费者因此来不及提交就失去了分区，未提交的记录被再次读取。
outcome-why-waited = { $wait ->
    [heartbeat] { $origin }，而成员要到下一次心跳（{ $prefix }heartbeat.interval.ms）才得知变化。
    [owner] { $origin }，但仍是组成员，其他成员无法接管。
    [poll] { $origin }，重平衡只能等待。
    [initialdelay] { $origin }，组因此变空，协调器等待了 group.initial.rebalance.delay.ms。
    [rebuild] { $origin }，并等待 3 秒初始延迟。
    [coordinator] { $origin }，该组因此没有协调器来分配分区。
    [pollandsession] { $origin }，该组先等到 max.poll.interval.ms（{ $poll } 秒）到期。静态成员此时不会离开，所以又等了 { $prefix }session.timeout.ms（{ $seconds } 秒）。
    [polltimeout] { $origin }，该组只能等到 max.poll.interval.ms（{ $seconds } 秒）到期。
    [session] { $origin }且未退出组，协调器只能等到 { $prefix }session.timeout.ms（{ $seconds } 秒，从最后一次联系算起）超时。
    [rebalancetimeout] { $origin }，协调器只能等到重平衡超时（成员的 max.poll.interval.ms）。
    [expiry] { $origin }，kaas 直到某个等待中的成员会话超时才结束重平衡。
    [metadata] { $origin }，而 classic 消费者组要到 leader 刷新元数据（metadata.max.age.ms）时才得知。
   *[consumer] { $origin }，该组因此没有正在轮询的消费者。
}
outcome-why-origin = { $fault ->
    [join] { $names } 加入了组
    [subscription] { $names } 的订阅发生了变化
    [close] { $names } 已关闭
    [freeze] { $names } 的进程冻结
    [stall] { $names } 停止了轮询
    [network] { $names } 遇到网络故障
    [batch] 消费者 { $names } 要先处理完当前批次（pollMs）
    [overrun] { $names } 的批次处理时间超过了 max.poll.interval.ms
    [revocation] { $names } 在协作式重平衡撤销分区之前一直在消费
    [outage] { $names } 宕机
    [move] kaas 只在内存中保存成员信息，迁出 { $names } 的组必须重平衡
    [any-move] kaas 只在内存中保存成员信息，迁移的组必须重平衡
    [restart] kaas 只在内存中保存成员信息，{ $names } 重启后其上的组必须重平衡
    [topic] Topic { $names } 发生了变化
   *[crash] { $names } 崩溃
}
outcome-why-static = { $end ->
    [close] { $name } 是静态成员（group.instance.id={ $instance }），因此关闭时仍保留其分区。
   *[crash] { $name } 是静态成员（group.instance.id={ $instance }）。
}
outcome-static-vacant = 没有消费者以该 ID 接替它。
outcome-static-replaced = 它的分区一直等到 { $name } 以该 ID 启动。
outcome-static-added = { $system ->
    [kaas] kaas 不会替换静态成员，因此 { $name } 作为额外的成员加入。
   *[kafka] { $name } 启动时没有使用该 ID，因此作为额外的成员加入。
}
outcome-eager = 由于使用 eager 分配器（{ $assignor }），{ $members } 个成员为重新加入而放弃了全部分区：{ $topics } 的 { $count } 个分区。{ $pause ->
    [none] 新的分配随即完成。
   *[some] {""}
}
outcome-incidents = 这次暂停无法归因于单个事件。
outcome-incident = { $origin }。
outcome-why-no-commit = 消费者 { $name } 没有提交已处理的记录：未设置 autoCommitIntervalMs 时，自动提交是关闭的。
outcome-unsupported = kaas 不支持 group.protocol=consumer（KIP-848）：它不处理 ConsumerGroupHeartbeat。
outcome-failed = { $consumers } 因 { $error } 而停止。
outcome-why-assignors = 分配器没有交集（partition.assignment.strategy）：{ $name } 只提供 { $offered }，而该组只支持 { $common }。
outcome-why-no-assignor = kaas 在没有分配器的情况下完成了重平衡，参与其中的 Java 消费者因此因异常而停止。
outcome-why-unknown-assignor = group.remote.assignor 是 { $name }，而 broker 没有这个分配器（group.consumer.assignors）。
outcome-why-migration = group.consumer.migration.policy 不允许 group.protocol={ $protocol } 的消费者加入使用另一种协议的成员。
outcome-why-instance-taken = { $name } 以相同的 group.instance.id（{ $instance }）加入，替换了该静态成员。
outcome-why-instance-held = 静态成员 { $name } 仍占用 group.instance.id={ $instance }。在 KIP-848 下，成员只有在关闭或会话过期时才会释放该 ID。
outcome-converted = { $name } 现在使用 { $type } 协议。
outcome-reconciling = { $count } 个消费者组正在向新的目标分配方案过渡。
outcome-revoked = { $count ->
    [0] 协调器完成了分配，未撤销任何分区。
   *[other] 协调器撤销了 { $count } 个分区；成员继续消费各自的其他分区。
}
outcome-unpinned = 取消固定后，{ $name } 按哈希放置，因此从 { $previous } 迁移到 { $coordinator }。
outcome-pin-holds = 有 { $count } 个组固定在 { $broker } 上；无论文件把该 broker 标为何种状态，固定都有效。
outcome-no-pin = 迁移的 { $count } 个组没有被固定：控制器只固定重新计算时由运行中的 broker 上报的组。
outcome-switched-off = 该场景关闭了{ $off ->
    [clock] 周期任务
    [elections] 选举
   *[both] 周期任务和选举
}，因此已停止的 broker 上的组永远不会迁移。
outcome-waited = 故障切换已关闭，因此这些组一直等到其 broker 恢复。{ outcome-switch-on }
outcome-refused = broker 以 { $error } 拒绝了 { $api }。
outcome-topic-missing = 订阅的主题不存在
outcome-missing-topics = 主题 { $names } 不存在，因此订阅者在那里没有可读取或可丢失的记录。
outcome-switch-on = 要模拟故障切换，请在开始时设置 "failover": "auto"，并去掉 "clock" 和 "elections"。

## Answers: what a run leaves out

outcome-unapplied = { $system } 有 { $count } 个操作无法执行。
outcome-truncated = 该运行过长，无法保留全部历史。只有没有消费者的时间是完整统计的。
outcome-at-risk = 在 KIP-848 下，自动提交可能包含正在处理的批次，因此崩溃还可能跳过该批次：约 { $count } 条记录，有积压时更多。
outcome-no-rates = 只有所有消费者都设置了 recordsPerSecond 和 producedPerSecond 的组才会统计记录数。
outcome-ended-early = 运行在最后一个步骤之前结束
outcome-not-compared = 该运行过大，无法比较两个系统
outcome-not-replayed = 该运行过大而无法重放，或含有场景文件不支持的步骤。因此结论未指明具体步骤，也可能遗漏被 kaas 丢弃或错报的 offset。
outcome-too-large = 该运行过大，无法列出各阶段。数字涵盖最初的 { $time }。

## Answers: the comparison of the systems

outcome-skipped-in = 未在 { $system } 中执行
outcome-no-failover-in = { $system } 中没有发生故障切换，无法比较
outcome-why-kaas-worse = kaas 只在内存中保存成员信息，每次迁移都要重平衡；Kafka 则通过副本同步成员信息。
outcome-why-spared = 两个系统放置组的方式不同，{ $system } 中没有协调器受到影响。
outcome-why-outage = { $system ->
    [kafka] Kafka 要等 broker.session.timeout.ms 到期才替换崩溃的 leader。
   *[kaas] kaas 要等控制器重写 assignment.json、各 broker 轮询到它之后才迁移组。
}
outcome-not-committed = 操作开始时，{ $system } 中的消费者尚未提交过，因此跳过和重复的记录不参与比较。
outcome-only-coordination = 仅统计组协调的影响，不含数据分区的 leader 切换。
outcome-leaders-omitted = 分区更换 leader 和 broker 启动期间，记录同样要等待。这部分未被模拟，因此实际的暂停时间更长。
outcome-no-fetches = 未模拟拉取请求，因此被隔离的消费者收不到记录的时间没有计入。
outcome-no-consumers = 没有模拟消费者，因此只比较协调器。

## Answers: slides


## The list of what happened

story-rolling-restart = 滚动重启 { $count } 个 broker
story-preferred-election = Kafka 的组在下一次首选 leader 选举时迁回。
story-restart = 重启 { $broker }
story-earlier = 之前的 { $count } 个操作
story-later = 之后的 { $count } 个操作
label-since = （自“{ $action }”起）
label-latest-restart-step = （滚动重启的最近一步）
