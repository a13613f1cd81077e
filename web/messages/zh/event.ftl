# Each sentence follows the name of the event's broker or client.
event-no-broker = 无
event-started = 已启动
event-stopped = 已停止
event-draining = 开始排空
event-disconnected = 与控制器断开连接
event-connected = 已连接到控制器
event-isolated = 与集群隔离
event-rejoined = 解除隔离
event-registered = 注册了地址
event-deregistered = 已注销
event-reports-incomplete = 的状态报告遗漏{ $count ->
    [0] 所有消费者组
   *[other] 了 { $count } 个消费者组
}
event-reports-complete = 恢复报告所有消费者组
event-elected = 成为控制器，epoch { $epoch }
event-recomputed = 计算出分配 { $version }
event-pinned = 将该组固定到 { $to }
event-pin-empty = 写入了未指定 broker 的固定项，因为没有存活的 broker
event-empty-pin-removed = 删除了未指定 broker 的固定项
event-repinned = 将固定项从 { $from } 改到 { $to }
event-unpinned = 删除了指向 { $from } 的固定项
event-written = 写入 { $path }
event-write-failed = 写入 { $path } 失败
event-file-removed = 删除 { $path }
event-writes-fail = 此后无法写入 { $path }
event-writes-work = 恢复写入 { $path }
event-assignment-loaded = 加载分配 { $version }
event-assignment-ignored = 未加载 assignment.json：{ $reason ->
    [missing] 文件不存在
    [unreadable] 文件无效
    [stale-epoch] 控制器 epoch 已过期
   *[not-newer] 版本号没有增加
}
event-bootstrap-ended = 退出引导模式
event-group-created = 在内存中创建该组
event-group-lost = 清除该组；新协调器：{ $to }
event-group-dropped = 从内存中清除该组
event-group-gained = 成为协调器；原协调器：{ $from }
event-group-deleted = 删除该组
event-group-replaced = 用 classic 组替换了这个空组，并保留其 Offset
event-group-loaded = 加载该组：{ $state }，第 { $generation } 代
event-partition-leader = __consumer_offsets 的 { $count } 个分区的新 leader：{ $to }
event-topic = 主题 { $topic } { $count ->
    [0] 已删除
   *[other] 现有 { $count } 个分区
}
event-connection-closed = 关闭了连接
event-succeeded = 完成 { $api }
event-error-returned = 对 { $api } 返回 { $error }
event-deferred = 暂缓响应 { $api }
event-request-dropped = 丢弃了挂起的 { $api }，未作响应
event-state = { $from } → { $to }，第 { $generation } 代
event-member-id = 分配成员 ID { $member }
event-member-added = 添加成员 { $member }
event-member-replaced = 用 { $member } 替换静态成员 { $old }
event-member-removed = 移除成员 { $member }
event-leader = 选出 leader { $member }
event-protocol = 选定协议 { $protocol }
event-join-deadline = 等待成员加入，最迟到 { $time }
event-no-deadline = 继续重平衡，且不再有超时
event-group-epoch = 将组 epoch 提升到 { $epoch }
event-target-assigned = 用 { $assignor } 计算出 epoch { $epoch } 的目标分配方案
event-must-revoke = 要求 { $member } 撤销 { $count } 个分区
event-reconciled = 在 epoch { $epoch } 向 { $member } 分配 { $count } 个分区（{ $state }）
event-static-left = 为已离开的静态成员 { $member } 保留分区
event-regex-resolved = 正则表达式 { $regex } 匹配到 { $count } 个主题
event-group-converted = 将消费者组转换为 { $type } 类型
event-offsets-stored = { $count ->
    [0] 未保存 Offset
    [1] 保存 Offset { $first }
   *[other] 保存 { $count } 个 Offset，包括 { $first }
}
event-offsets-pending = 向事务添加{ $count ->
    [1] Offset { $first }
   *[other] 了 { $count } 个 Offset
}
event-offsets-removed = 删除 { $count } 个 Offset
event-offsets-ignored = 忽略了无效的 Offset 文件
event-offsets-unstorable = 无法保存 Offset：组 ID 不是有效的文件名
event-transaction-committed = 提交事务的 Offset
event-transaction-dropped = 因组已迁移，丢弃了已提交事务的 Offset
event-transaction-stranded = 结束了事务，其暂存的 Offset 仍留在组的文件中
event-transaction-aborted = 丢弃已中止事务的 Offset
event-transaction = 事务 { $id }：{ $from } → { $to }
event-fenced = 被另一个实例取代（fenced）
event-stalled = 已停顿
event-resumed = 已恢复
event-subscribed = 更改了订阅
event-metadata = 收到新的主题元数据
event-coordinator-found = 找到协调器 { $broker }
event-coordinator-lost = 与协调器 { $broker } 失去联系
event-must-rejoin = 需要重新加入：{ $broker } 正在重平衡该组
event-error-received = 发给 { $broker } 的 { $api } 返回 { $error }
event-joined-as-leader = 以 leader 身份加入第 { $generation } 代
event-joined = 加入第 { $generation } 代
event-client-state = { $from } → { $to }，成员 epoch 为 { $epoch }
event-misconfigured = 未能启动：{ $setting } 必须小于 session.timeout.ms
event-unsubscribed-assignment = 拒绝了超出其订阅范围的分配方案
event-offset-missing = 失败：没有有效的已提交 Offset，且 auto.offset.reset 为 none
event-closing = 正在关闭，等待最后一次提交完成
event-left = 离开该组
event-assigned = 分配到 { $count } 个分区
event-revoked = 放弃 { $count } 个分区

# Causes
event-cause-command = 用户操作
event-cause-assignment = 分配 { $version }
event-cause-brokers = 存活的 broker 有变化
event-cause-controller = 控制器更换
event-cause-topic = 主题有变化
event-cause-poll = 轮询共享卷
event-cause-join = 加入消费者组
event-cause-request = 请求 { $request }
event-timer = { $timer ->
    [session] 会话超时
    [round] 加入阶段结束
    [join-phase] 加入阶段结束
    [initial-delay] 首次重平衡延迟
    [sync-deadline] SyncGroup 超时
    [rebalance-timeout] 重平衡超时
    [join-timeout] JoinGroup 超时
    [sync-timeout] SyncGroup 超时
    [expiry] Offset 过期检查
    [loaded] Offset 分区加载完成
    [write-timeout] 写入超时
    [arrival] 延迟的请求到达
    [broker-session] broker 会话超时
    [lease] 控制器选举
    [controller-grace] 控制器宽限期
    [preferred-leader] 首选 leader 选举
    [reaper] 事务超时检查
    [metadata] 元数据刷新
    [poll] 调用 poll()
    [client-session] session.timeout.ms 内没有心跳响应
    [request-timeout] 请求超时
    [max-poll-interval] 超过 max.poll.interval.ms
   *[other] 定时器 { $timer }
}
