## 所有结论共用的部分

harm-label = { $variant ->
    [few-controllers] 控制器过少
    [rollout] 滚动更新未完成
    [progress] 进度不明
    [no-evidence] 一段时间没有快照
    [not-compared] offset 未比较
    [times-unknown] 没有修改时间
    [brokers-unknown] broker 未比较
    [skipped] 可能跳过记录
    [lag] 积压
    [no-broker] 没有存活的 broker
    [no-assignment] 缺少 assignment.json
    [bad-assignment] assignment.json 无效
    [unread-assignment] 未能读取 assignment.json
    [ignored-assignment] assignment.json 被忽略
    [old-assignment] assignment.json 已回退
    [offline] Offset 分区离线
    [below-min-isr] 副本不足，无法提交
    [topic-offline] 分区离线
    [topic-below-min-isr] 写入被拒绝
    [no-coordinator] 没有协调器
    [fenced] 提交失败
    [hidden-offsets] Offset 文件名已过时
    [upgrade] 升级会使 Offset 不可见
    [bad-offsets] 无法加载 Offset
    [conflicting-pins] 固定条目冲突
    [bad-slot] 事务槽损坏
    [stuck-transaction] 事务卡住
    [wrong-slot] 事务位于错误的槽
    [producer-ids] 生产者 ID 可能重复
    [shared-producer-id] 生产者 ID 被共用
    [unread-folder] 未能读取目录
    [not-ready] broker 未就绪
    [writes-collapsed] 写入骤减
    [setting-changed] broker 设置已更改
    [settings-unread] 未读到设置
    [no-heartbeats] 没有心跳
    [not-answering] broker 没有应答
    [not-reloading] 旧的分配
    [version-reused] 分配未被加载
    [listed-dead] 已就绪，但被列为宕机
    [frozen] broker 可能已卡死
    [unstored-commits] 提交可能未保存
    [stranded-offsets] 暂存的 Offset 被搁置
    [offsets-directory] Offset 文件是目录
    [draining] 固定在排空中的 broker
    [markers] 事务标记未写入
    [owed-markers] 事务尚未完成
    [no-timeout] 事务没有超时
    [invalid-offsets] Offset 可能有误
    [stopped] 消费者组没有成员
    [unassigned] 分区没有消费者
    [lag-skewed] 积压不均
    [under-replicated] Offset 副本不同步
    [replicas] 副本不同步
    [unfenced] Offset 没有隔离标记
    [broker-twice] broker 被列出两次
    [repeated-pins] 固定条目重复
    [empty-id] 组 ID 为空
    [group-ids] 组 ID 不安全
    [producer-files] 生产者文件损坏
    [unread-slot] 事务槽未被使用
    [unread-file] 未能读取文件
    [no-redundancy] 没有多余的 Offset 副本
    [few-replicas] 副本过少
    [mismatch] 协调器不明确
    [rebalancing] 消费者组正在重平衡
    [skewed] 协调器分布不均
    [idle] 成员空闲
    [topic-lost] 主题丢失
    [log-truncated] 记录丢失
    [records-deleted] 消息未读即被删除
    [offset-lost] Offset 丢失
    [offset-reset] Offset 回退
    [broker-not-back] broker 未恢复
    [offsets-at-risk] Offset 有丢失风险
    [replicas-left] 副本被遗留
    [no-commits] 提交已停止
    [quorum] 仲裁丢失
    [controller] 控制器停止或落后
    [interrupted] 步骤期间中断
    [reassignment] 重分配进行中
    [replicas-reduced] 副本减少
    [transaction-state-lost] 事务状态丢失
    [volume-went-back] 卷已回退
    [offsets-topic-grown] Offset 主题已扩容
    [unlisted-leader] Leader 未列出
    [dangerous-setting] 危险的设置
    [restarted-again] 再次停止
    [down-together] 同时停止
    [partition-stopped] 分区停滞
    [voters-removed] 投票者减少
    [voters-left] 遗留的投票者
    [producer-ids-reset] 生产者 ID 回退
   *[stalled] 消费者组停滞
}
harm-repair = { $variant ->
    [few-controllers] 增加控制器
    [rollout] 等待滚动更新完成
    [progress] 获取更多证据
    [no-evidence] 获取更多证据
    [not-compared] 获取更多证据
    [times-unknown] 获取更多证据
    [brokers-unknown] 获取更多证据
    [skipped] 获取更多证据
    [lag] 检查消费者
    [no-broker] 启动 broker
    [no-assignment] 让控制器写入 assignment.json
    [bad-assignment] 让控制器重写 assignment.json
    [unread-assignment] 使 assignment.json 可读
    [ignored-assignment] 让 broker 重新遵循 assignment.json
    [old-assignment] 让控制器写入新的分配
    [offline] 恢复 Offset 分区
    [below-min-isr] 使 Offset 分区可写
    [topic-offline] 恢复这些分区
    [topic-below-min-isr] 使这些分区可写
    [no-coordinator] 为这些组恢复协调器
    [fenced] 让这些组恢复提交
    [hidden-offsets] 重命名 Offset 文件
    [upgrade] 在升级中保住 Offset
    [bad-offsets] 修复 Offset 文件
    [conflicting-pins] 消除冲突的固定条目
    [bad-slot] 修复事务槽
    [stuck-transaction] 结束卡住的事务
    [wrong-slot] 检查事务所在的槽
    [producer-ids] 保持生产者 ID 唯一
    [shared-producer-id] 让每个生产者使用自己的 ID
    [unread-folder] 使该目录可读
    [not-ready] 停止消费者，然后替换该 broker 的 Pod
    [writes-collapsed] 检查生产者
    [setting-changed] 恢复该设置
    [settings-unread] 让每个 broker 都有应答
    [no-heartbeats] 重启控制器
    [not-answering] 检查该 broker
    [not-reloading] 重启落后的 broker
    [version-reused] 让控制器写入更高的版本
    [listed-dead] 替换被列为宕机的 Pod
    [frozen] 检查不再保存提交的 broker
    [unstored-commits] 让 kaas 保存提交
    [stranded-offsets] 处理暂存的 Offset
    [offsets-directory] 移走该目录
    [draining] 把这些组迁出排空中的 broker
    [markers] 确认事务能够完成
    [owed-markers] 等待事务完成
    [no-timeout] 结束未完成的事务
    [invalid-offsets] 检查已提交的 Offset
    [stopped] 启动该组的消费者
    [unassigned] 让这些分区得到分配
    [lag-skewed] 查明积压不均的原因
    [under-replicated] 使 Offset 分区恢复同步
    [replicas] 使副本恢复同步
    [unfenced] 检查没有隔离标记的 Offset 文件
    [broker-twice] 让每个 broker 只列出一次
    [repeated-pins] 检查重复的固定条目
    [empty-id] 为该组指定 ID
    [group-ids] 检查组 ID
    [producer-files] 修复生产者文件
    [unread-slot] 检查事务槽的数量
    [unread-file] 使该文件可读
    [no-redundancy] 为 Offset 分区增加副本
    [few-replicas] 为这些主题增加副本
    [mismatch] 确认该组的协调器
    [rebalancing] 确认重平衡会结束
    [skewed] 均衡协调器的分布
    [idle] 检查空闲的成员
    [topic-lost] 查明主题发生了什么
    [log-truncated] 恢复丢失的记录
    [records-deleted] 停止删除并恢复消息
    [offset-lost] 恢复丢失的 Offset
    [offset-reset] 恢复回退的 Offset
    [offsets-at-risk] 停止消费者
    [replicas-left] 迁移副本
    [broker-not-back] 恢复 broker
    [no-commits] 查明提交停止的原因
    [quorum] 恢复仲裁
    [controller] 恢复控制器
    [interrupted] 避免再次中断
    [reassignment] 等待重分配完成
    [replicas-reduced] 重新添加副本
    [transaction-state-lost] 重启事务生产者
    [volume-went-back] 检查卷
    [offsets-topic-grown] 在任何重启之前保存 Offset
    [unlisted-leader] 为分区指定 Leader
    [dangerous-setting] 更正该设置
    [restarted-again] 查明 broker 停止的原因
    [down-together] 减少同时停止的 broker
    [partition-stopped] 检查写入
    [voters-removed] 重新添加投票者
    [voters-left] 移除投票者
    [producer-ids-reset] 调高下一个生产者 ID
   *[stalled] 让这些组恢复消费
}
harm-noun = { $noun ->
    [partition] 分区
    [topic] 主题
    [broker] broker
    [transaction] 事务
    [group] 消费者组
    [setting] 设置
   *[file] 文件
}
harm-named = { $noun } { $items }
harm-counted = { $noun }（{ $count } 个）：{ $items }
harm-and = { $first }；{ $rest }
harm-affects = 受影响的有{ $rest }。
harm-titled = { $label }：{ $rest }
harm-placed = { $rest }（{ $place }）
answer-hold = 请暂停滚动更新，只在步骤要求时重启 broker。
harm-more = 另有 { $count } 项。
heading-evidence = 补充缺少的证据
step-save-offsets =
    .action = 保存所有组的 Offset。
    .note = 迁移的组可能丢失 Offset，届时只有这份快照保有它们。

request-change-kind = 一项变更必须恰好包含以下之一：{ $known }。
request-scale = 扩缩容需要 kaas-0 这样带序号的 broker ID，但遇到了 "{ $broker }"。请按名称添加或移除 broker。
request-no-name = 新 broker 需要名称。
request-assignment-missing = 卷中没有 assignment.json，无法确定协调器。
request-assignment-unreadable = 无法读取（{ $reason }）。
request-member-twice = 成员 "{ $member }" 出现了两次。
assign-unknown-topic = 成员 "{ $member }" 订阅了未知主题 "{ $topic }"，不会分到它的任何分区。{ $hint }

file-is-a-directory = 它是目录。
file-is-no-directory = 它不是目录

# Findings of a volume: a sentence and what to do.

finding-assignment-ignored = broker 已在使用比该文件更新的分配，且从不加载较旧的分配。因此该文件可能未反映真实的协调器。文件的控制器 epoch/版本为 { $assignment }，broker 的为 { $stamp }。
finding-assignment-ignored-advice = { step-confirm-fence }{ step-stop-exposed }{ step-restart-controller }{ plan-do-start-consumers }{ step-check-result }
finding-assignment-went-back = 一份较旧的文件替换了 broker 正在使用的文件，因此重启后的 broker 会与它们不一致。文件的控制器 epoch/版本为 { $assignment }，broker 的为 { $stamp }。
finding-assignment-went-back-advice = { step-confirm-refused }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-assignment-leftover = 存在 assignment.json 的临时文件{ $version ->
    [none] {""}
   *[other] （版本 { $version }）
}。broker 不会读取它。
finding-assignment-leftover-advice = 无需处理。下次写入会替换它。
finding-assignment-missing = 没有 assignment.json。缺少该文件时，新启动的 broker 不协调任何消费者组。
finding-assignment-missing-advice = { step-find-assignment }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-assignment-refused = broker 无法解析 assignment.json：{ $reason }运行中的 broker 继续使用上一份分配；重启后的 broker 不协调任何消费者组。
finding-assignment-refused-advice = { step-confirm-refused }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-assignment-unknown-field = assignment.json 含有已建模的 kaas 版本都不会写入的字段：{ $items }。
finding-assignment-unknown-field-advice =
    .action = 检查该文件是否由更新版本的 kaas 写入。
    .note = 若是，本报告可能未涵盖其行为。
finding-assignment-unreadable = 本工具无法读取 assignment.json：{ $reason }。
finding-broker-row-twice = broker "{ $broker }" 被列出 { $rows } 次。每一次都参与哈希取模，状态以最后一次为准。
finding-broker-row-twice-advice = { step-wait-for-rehash }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-broker-stopped-committing = { $broker } 可能已卡死。它被列为存活，但其 { $count } 个活跃的消费者组全部停止了提交，而其他 broker 上的组又继续提交了 { $duration }：{ $items }。
finding-broker-stopped-committing-advice = { step-check-frozen }{ step-stop-exposed }{ step-delete-pod }{ plan-do-start-consumers }{ step-check-result }
finding-groups-stopped-committing = { $broker } 上的 { $count } 个活跃组都停止了提交，而其他 broker 上的提交又持续了 { $duration }：{ $items }。它的 Pod 处于 Ready 状态。
finding-groups-stopped-committing-advice = 如果这些消费者不是你停止的，请在它们的日志和 broker 的日志中查找失败的提交。
finding-broker-not-ready = { $broker } 的 Pod 未就绪，但 assignment.json 仍把它列为存活，因此它的消费者组不会故障转移{ $partitions ->
    [0] 。
   *[other] ，由它担任 leader 的 { $partitions } 个分区也不会。读取这些分区的消费者组同样受影响。
}
finding-broker-not-ready-advice = { step-check-not-ready }{ step-stop-exposed }{ step-delete-pod }{ plan-do-start-consumers }{ step-check-result }
finding-broker-listed-dead = { $broker } 的 Pod 已就绪，但 assignment.json 把它列为宕机已至少 { $duration }。它不会分到消费者组和分区，等待也不会改变这一点。
finding-broker-listed-dead-advice = { step-unless-just-ready }{ step-stop-exposed }{ step-replace-ready-pod }{ plan-do-start-consumers }{ step-check-result }
finding-broker-on-old-assignment = { $broker } 仍按旧的分配 { $stamp } 运行，而 assignment.json 的控制器 epoch/版本早在一分钟前就已是 { $assignment }。
finding-broker-on-old-assignment-advice = { step-stop-exposed }{ step-replace-ready-pod }{ plan-do-start-consumers }{ step-check-result }
finding-broker-without-heartbeats = { $broker } { $state ->
    [never] 自启动以来一直
   *[stale] 已超过 10 秒
}没有收到控制器 { $coordinator } 的心跳，因此它的分区无法写入。
finding-broker-without-heartbeats-advice = { step-unless-failover }{ step-stop-for-controller }{ step-restart-silent-controller }{ plan-do-start-consumers }{ step-check-result }
finding-broker-without-recent-commits = 在其他 broker 最近 { $duration }的提交期间，{ $broker } 上没有任何组写入提交。最后活跃的组：{ $items }。
finding-broker-without-recent-commits-advice =
    .condition = 如果该 broker 上的组处于空闲状态，请跳过。
    .action = 确认 { $broker } 的 Pod 已就绪。
finding-directory-named-like-group = 消费者组 "{ $group }" 的 Offset 文件是一个目录，{ $writesFirst ->
    [yes] 因此其提交会失败，该组会停滞。
   *[no] 因此其提交不会被保存。
}
finding-directory-named-like-group-advice = { step-confirm-directory }{ step-rename-directory }{ step-check-result }
finding-dot-file-group = 消费者组 "{ $group }" 的 Offset 文件名以点开头，属于隐藏文件。
finding-dot-file-group-advice = 请用 tar 备份整个目录；*.json 之类的通配符会漏掉该文件。
finding-entry-away-from-home = 消费者组 "{ $group }" 固定在 { $broker }，即 { $home } 的后备 broker。{ $home } 恢复后该组仍留在原处。
finding-entry-away-from-home-advice = 无需处理。{ $broker } 下次重启时该组会迁移。
finding-entry-differs-from-hash = 消费者组 "{ $group }" 固定在 { $broker }；按哈希则会选择 { $next }。
finding-entry-differs-from-hash-advice = 无需处理。{ $broker } 下次重启时该组会迁移。
finding-entry-for-empty-group-id = assignment.json 固定了一个 id 为空的消费者组。
finding-entry-for-empty-group-id-advice = { step-find-members }{ step-id-not-empty }{ step-switch-id }
finding-entry-names-dead-broker = 消费者组 "{ $group }" 没有协调器：它固定在 { $broker }，而该 broker 被列为已宕机。
finding-entry-names-dead-broker-advice = { step-save-offsets }{ step-stop-for-move }{ step-recompute }{ step-start-broker }{ plan-do-start-consumers }{ step-check-result }
finding-entry-names-draining-broker = 消费者组 "{ $group }" 固定在正在排空的 { $broker }，该 broker 停止后便不再为其服务。
finding-entry-names-draining-broker-advice = { step-unless-restarting }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-entry-names-unknown-broker = 消费者组 "{ $group }" 没有协调器：它固定在不在 broker 列表中的 "{ $broker }"。FindCoordinator 返回 COORDINATOR_NOT_AVAILABLE。
finding-entry-names-unknown-broker-advice = { step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-entry-without-offsets-file = 消费者组 "{ $group }" 已固定但没有 Offset 文件：它尚未保存过提交，或已被删除。
finding-entry-without-offsets-file-advice = 除非该组本应有 Offset，否则无需处理。
finding-fence-in-camel-case = 消费者组 "{ $group }" Offset 文件中的 fence 使用了 camelCase（{ $items }），因此被 kaas 忽略。
finding-fence-in-camel-case-advice =
    .action = 请修正写入该文件的工具。
    .note = 该组下次提交时会写入有效的 fence。
finding-fence-key-not-a-number = 以下键不是生产者 id，broker 会跳过：{ $items }。
finding-fence-key-not-a-number-advice = 无需处理。其他键仍然有效。
finding-fence-newer-than-assignment = 消费者组 "{ $group }" 的每次提交都以 NOT_COORDINATOR 失败：其 Offset 文件的 fence（控制器 epoch/版本）为 { $stamp }，而分配仅为 { $assignment }。
finding-fence-newer-than-assignment-advice = { step-confirm-fence }{ step-save-file }{ step-remove-fence }{ step-check-result }
finding-fences-in-all = { $files } 个 Offset 文件中有 { $stamped } 个带 fence，控制器 epoch/版本从 { $low } 到 { $high }。当前分配为 { $assignment }。
finding-fences-in-all-advice = 无需处理。
finding-fences-of-unknown-broker = 该生产者 fence 文件属于不在 broker 列表中的 "{ $broker }"。
finding-fences-of-unknown-broker-advice = 请保留该文件：其他 broker 仍在应用其中的 fence。
finding-fences-refused = broker 无法解析 { $broker } 的生产者 fence：{ $reason }该文件被忽略，{ $broker } 也无法向其追加。
finding-fences-refused-advice = { step-save-file }{ step-correct-fences }{ step-check-result }
finding-file-unreadable = 本工具无法读取该文件：{ $reason }。
finding-file-unreadable-advice =
    .action = 请重新获取快照。
    .note = 如果仍不行，检查该路径在卷上的类型和权限。
finding-folder-unreadable = 本工具未能完整读取 { $folder }：{ $reason }。
finding-group-has-equal-entries = 消费者组 "{ $group }" 在 assignment.json 中有 { $entries } 个条目。第一个（{ $first }）和最后一个指向同一 broker。
finding-group-has-equal-entries-advice =
    .action = 查明是什么修改了该文件。
    .note = 下一份分配只保留一个条目，不会迁移该组。
finding-group-has-two-entries = 消费者组 "{ $group }" 有 { $entries } 个相互冲突的条目。broker 使用第一个（{ $first }）；加载该文件的控制器保留最后一个（{ $last }）。
finding-group-has-two-entries-advice = { step-wait-for-rebalance }{ step-save-offsets }{ step-stop-for-move }{ step-recompute }{ plan-do-start-consumers }{ step-check-result }
finding-group-id-at-length-limit = 该组 id 作为文件名长 { $bytes } 字节，已达到 kaas 能保存提交的上限："{ $group }"。
finding-group-id-at-length-limit-advice =
    .action = 不要再加长该组的 id。
    .note = 该组工作正常。
finding-group-id-ends-in-blank = 消费者组 "{ $group }" 的 id 以空白字符开头或结尾。
finding-group-id-ends-in-blank-advice = 检查其所有消费者的 group.id 写法是否一致。
finding-group-id-ends-in-json = 消费者组 "{ $group }" 的 id 本身以 ".json" 结尾。
finding-group-id-ends-in-json-advice = 无需处理。
finding-group-id-is-a-path = 消费者组 "{ $group }" 的 id 含有斜杠，kaas 可能将其当作路径。其提交可能丢失或覆盖其他文件。
finding-group-id-is-a-path-advice = { step-find-members }{ step-id-without-slash }{ step-switch-id }
finding-group-id-too-long = 该组的提交{ $escapesFileNames ->
    [yes] 会因 INVALID_GROUP_ID 而失败
   *[no] 不会被保存
}，因为其 id 作为文件名长 { $bytes } 字节，而上限为 { $limit }："{ $group }"。
finding-group-id-too-long-advice = { step-find-members }{ step-id-shorter }{ step-switch-id }
finding-group-in-subdirectory = 消费者组 "{ $group }" 的 Offset 保存在子目录中，kaas 不会创建或扫描该目录。
finding-group-in-subdirectory-advice = { step-keep-directory }{ step-or-other-id }
finding-groups-by-hash = { $count } 个消费者组按哈希放置，未在 assignment.json 中固定：{ $items }。
finding-groups-by-hash-advice = 无需处理。下一份分配会固定 broker 内存中的组。
finding-groups-differ-in-case = 消费者组 { $items } 仅大小写不同。在不区分大小写的卷上它们共用一个 Offset 文件。
finding-groups-differ-in-case-advice =
    .action = 检查这些 id 是否都是有意使用的。
    .note = 修改 group.id 之前请比较 Offset：消费者会从新 id 的 Offset 继续。
finding-groups-in-all = 共 { $groups } 个消费者组：{ $explicit } 个在 assignment.json 中固定（其中 { $unserved } 个的 broker 不可用），{ $hash } 个按哈希放置。
finding-groups-in-all-advice = 无需处理。
finding-groups-look-alike = 消费者组 { $items } 看起来相同，但使用了不同的 Unicode 字符（{ $codes }）。
finding-groups-look-alike-advice =
    .action = 找出写法有误的消费者。
    .note = 修改 group.id 之前请比较 Offset：消费者会从新 id 的 Offset 继续。
finding-groups-on-fallback = 在 { $home } 恢复之前，{ $broker } 是 { $count } 个消费者组的后备 broker：{ $items }。
finding-groups-on-fallback-advice =
    .warning = 不要重置空闲组的 Offset：{ $loadsOnUse ->
    [no] 在有成员加入之前 OffsetFetch 返回 -1，在此之前提交或重置会抹掉其他所有分区的 Offset。
    [yes] 在有成员加入之前，缓存已过期的 broker 会因此使其他分区回退。
   *[maybe] 在有成员加入之前，这可能回退或抹掉其他所有分区的 Offset。
}
    .action = { $home } 恢复时会发生重平衡，请先保存 Offset 文件：迁移可能丢失 Offset。
finding-leftover-temporary-file = 存在 { $target } 的临时文件。broker 不会读取它。
finding-leftover-temporary-file-advice = 无需处理。下次写入会替换它。
finding-load-by-broker = 各协调器的消费者组数：{ $items }。
finding-load-by-broker-advice = 无需处理。
finding-marker-empty = 该事务标记为空，{ $broker } { $setsMarkersAside ->
    [no] 既不会应用也不会删除它。
    [yes] 会把它改名为 .bad，且永远不会应用它。
   *[maybe] 永远不会应用它。
}
finding-marker-empty-advice = { step-confirm-empty }{ step-check-stuck }
finding-marker-for-down-broker = 事务 "{ $transaction }" 发往 { $items } 的 { $which } 标记在等待 { $broker }（{ $health ->
    [alive] 存活
    [draining] 排空中
    [dead] 已宕机
   *[gone] 不在列表中
}）。{ $state ->
    [prepared] 事务仍处于准备状态，其协调器会向当前 leader 重试。
   *[complete] { $broker } 读取队列时若不是该分区的 leader，就会丢弃它。该标记不会重发。
}
finding-marker-for-down-broker-advice = { step-save-marker }{ step-check-stuck }{ step-write-marker }
finding-marker-for-unknown-broker = 事务 "{ $transaction }" 发往 { $items } 的 { $which } 标记在等待不在 broker 列表中的 "{ $broker }"。{ $state ->
    [prepared] 事务仍处于准备状态，其协调器会向当前 leader 重试。
   *[complete] 该标记不会重发。
}
finding-marker-for-unknown-broker-advice = { step-save-marker }{ step-check-stuck }{ step-write-marker }
finding-marker-refused = { $broker } 无法解析该事务标记{ $setsMarkersAside ->
    [no] ，每 2 秒重试一次：
    [yes] ，会把它改名为 .bad：
   *[maybe] ：
}{ $reason }
finding-marker-refused-advice = { step-keep-marker }{ step-check-stuck }
finding-marker-set-aside = 某个 broker 无法解析该事务标记，已将它搁置。它永远不会被应用或重发。
finding-marker-set-aside-advice = { step-keep-marker }{ step-check-stuck }{ step-write-marker }{ step-delete-marker }
finding-marker-superseded = 事务 "{ $transaction }" 的排队标记的生产者 epoch 为 { $epoch }，而当前 epoch 为 { $present }。
finding-marker-superseded-advice = 如果第二份快照中该文件仍在，请在 { $broker } 的日志中查找 marker watcher 错误。
finding-metadata-without-offset = 消费者组 "{ $group }" 的 { $items } 有元数据但没有 Offset。
finding-metadata-without-offset-advice =
    .warning = 避免对空闲组使用 --reset-offsets：{ $loadsOnUse ->
    [no] 在 kaas 中它可能抹掉其他分区的 Offset。
    [yes] 缓存已过期的 broker 会因此使其他分区回退。
   *[maybe] 在 kaas 中它可能回退或抹掉其他分区的 Offset。
}
    .action = 如果该组消费这些分区，请让一个成员 seek 到第一条未处理的记录并提交；位置偏后会跳过记录。
finding-nfs-tombstone = 该文件已删除，但仍被某进程打开，因此被 NFS 保留。它不是消费者组。
finding-nfs-tombstone-advice = 无需处理。文件关闭后 NFS 会将其删除。
finding-no-broker-alive = 没有存活的 broker（共列出 { $rows } 个）。事务和按哈希放置的组都没有协调器。
finding-no-broker-alive-advice = 查明 broker Pod 未运行的原因。
finding-not-a-group-file = 该文件名不以 ".json" 结尾，kaas 会忽略它。
finding-not-a-group-file-advice = 除非它是某个组被重命名的 Offset 文件，否则无需处理。
finding-offset-below-zero = 消费者组 "{ $group }" 有负的 Offset：{ $items }。
finding-offset-below-zero-advice =
    .warning = 避免对空闲组使用 --reset-offsets：{ $loadsOnUse ->
    [no] 在 kaas 中它可能抹掉其他分区的 Offset。
    [yes] 缓存已过期的 broker 会因此使其他分区回退。
   *[maybe] 在 kaas 中它可能回退或抹掉其他分区的 Offset。
}
    .action = 如果该组消费这些分区，请让一个成员 seek 到第一条未处理的记录并提交；位置偏后会跳过记录。
finding-offset-beyond-53-bits = 消费者组 "{ $group }" 有不小于 2^53 的 Offset：{ $items }。
finding-offset-beyond-53-bits-advice =
    .warning = 不要用会舍入大整数的工具（如 jq 1.6）重写该文件。
    .action = 把这些 Offset 与各分区的末尾 Offset 比较。
finding-offset-key-twice = 消费者组 "{ $group }" 的 Offset 文件有重复的键。kaas 使用最后一个值：{ $items }。
finding-offset-key-twice-advice =
    .action = 确认最后一个值符合预期。
    .note = 下次提交会去除重复。
finding-offset-key-unlikely = 消费者组 "{ $group }" 的 Offset 中有无效的主题名或分区号：{ $items }。
finding-offset-key-unlikely-advice =
    .action = 请修正写入这些键的客户端或工具。
    .note = 这些键本身无害。
finding-offset-key-unreachable = 消费者组 "{ $group }" 有不符合“主题/分区”格式的键，OffsetFetch 无法返回它们：{ $items }。
finding-offset-key-unreachable-advice =
    .action = 请修正写入这些键的客户端或工具。
    .note = 这些键本身无害。
finding-offset-of-unknown-partition = 消费者组 "{ $group }" 的 Offset 涉及 assignment.json 中不存在的分区：{ $items }。
finding-offset-of-unknown-partition-advice = 这些分区不存在时无需处理。如果要创建它们，请让该组的消费者 seek 到起始位置。
finding-offsets-by-position = 消费者组 "{ $group }" 的 Offset 文件是 JSON 数组。kaas 依次将其读作 offsets、metadata 和 fence。
finding-offsets-by-position-advice =
    .action = 查明是什么写入了该文件。
    .note = 下次提交会恢复正常格式。
finding-offsets-file-refused = kaas 无法加载消费者组 "{ $group }" 的 Offset：{ $reason }{ $loadsOnUse ->
    [yes] 除非其协调器已有缓存，否则该组会因 COORDINATOR_LOAD_IN_PROGRESS 而停滞，但不会跳过记录。
   *[other] {""}
}
finding-offsets-file-refused-advice = { step-stop-consumers }{ step-save-file }{ step-repair-offsets }{ step-stop-exposed }{ step-restart-coordinator }{ plan-do-start-consumers }{ step-check-result }
finding-offsets-file-without-offsets = 消费者组 "{ $group }" 的 Offset 文件中没有 Offset。
finding-offsets-file-without-offsets-advice = 除非该组本应有 Offset，否则无需处理。
finding-offsets-in-old-shape = 消费者组 "{ $group }" 的 Offset 文件是旧格式，kaas 会将其加载为空。可能丢失：{ $items }。
finding-offsets-in-old-shape-advice = { step-stop-consumers }{ step-save-file }{ step-wrap-offsets }{ step-stop-exposed }{ step-restart-coordinator }{ plan-do-start-consumers }{ step-check-result }
finding-offsets-under-old-name = { $escapesFileNames ->
    [yes] kaas 找不到消费者组 "{ $group }" 的 Offset。
   *[maybe] 会转义文件名的 broker 找不到消费者组 "{ $group }" 的 Offset。
}其文件仍是旧版本所用的名称，而 broker 查找的是 { $target }。
finding-offsets-under-old-name-advice = { step-stop-hidden }{ step-rename-offsets }{ plan-do-start-consumers }{ step-check-result }
finding-replaced-offsets-file = kaas 会忽略这个旧版本的文件，因为消费者组 "{ $group }" 现在提交到 { $target }。除非其 Offset 已被恢复，否则它是从 auto.offset.reset 开始的。
finding-offsets-unknown-field = 消费者组 "{ $group }" 的 Offset 文件含有已建模的 kaas 版本都不会写入的字段：{ $items }。
finding-offsets-white-space = 消费者组 "{ $group }" 的 Offset 文件被编辑过：其中含有 broker 不会写入的空白字符。
finding-offsets-white-space-advice = 无需处理。kaas 可以读取该文件。
finding-offsets-without-fence = 消费者组 "{ $group }" 的 Offset 文件没有 fence，可能被过期的协调器覆盖。
finding-offsets-without-fence-advice = 如果 fence 是你删除的，则无需处理：下次提交新 Offset 时会重新加上。如果提交后仍没有，请完成所有 broker 的 kaas 升级。
finding-paths-outside = 以下路径位于卷 "{ $root }" 之外，已忽略：{ $items }。
finding-paths-outside-advice = 如果它们属于另一个卷，请单独分析。
finding-producer-epoch-at-limit = 事务 id "{ $transaction }" 的生产者 epoch 为 { $epoch }。{ $fencesLikeKafka ->
    [no] 这已是最大值，下一次 InitProducerId 会分配新的生产者 id。
    [yes] 从 epoch 32766 起，下一次 InitProducerId 会分配新的生产者 id。
   *[maybe] 下一次 InitProducerId 可能分配新的生产者 id。
}
finding-producer-epoch-at-limit-advice = 检查该生产者是否在反复重启。
finding-producer-id-beyond-block = { $broker } 重启后可能重复分配生产者 id："{ $transaction }" 使用了其区间内的第 { $number } 号，而 { $blockfile } 中的 nextBlock 为 { $comes }。
finding-producer-id-beyond-block-advice = { step-stop-exposed }{ step-next-block }{ step-restart-broker }{ plan-do-start-consumers }{ step-check-result }
finding-producer-id-shared = 事务 id { $items } 共用生产者 id { $producer }。
finding-producer-id-shared-advice =
    .warning = 先解决 producer_ids 中的问题。
    .action = 正常关闭这些生产者，只保留一个，再用新的 transactional.id 逐个启动。
finding-producer-ids-missing = 缺少 { $blockfile }，而 "{ $transaction }" 的生产者 id 来自 { $broker }。{ $broker } 重启后会再次分配相同的 id。
finding-producer-ids-missing-advice = { step-create-block }{ step-stop-exposed }{ step-next-block }{ step-restart-broker }{ plan-do-start-consumers }{ step-check-result }
finding-producer-ids-refused = kaas 无法解析 { $broker } 的生产者 id 块：{ $reason }{ $broker } 若以该文件启动，会从 1 开始分配 id，可能造成重复。
finding-producer-ids-refused-advice = { step-save-file }{ step-stop-exposed }{ step-next-block }{ step-restart-broker }{ plan-do-start-consumers }{ step-check-result }
finding-producer-ids-uneven = { $broker } 的生产者 id 块被编辑过：nextBlock 为 { $comes }，不是 { $block } 的倍数。
finding-producer-ids-uneven-advice = { step-unless-raised }{ step-stop-exposed }{ step-next-block }{ step-restart-broker }{ plan-do-start-consumers }{ step-check-result }
finding-returning-broker-stays-light = { $broker } 恢复后将只协调 { $count } 个消费者组，远低于平均水平，因为其他组已固定在别处。
finding-returning-broker-stays-light-advice = 无需处理。kaas 没有迁移消费者组的命令；随着其他 broker 重启，这些组会重新分散。
finding-slot-empty = 事务槽位 { $slot } 的文件为空。kaas 将其视为没有事务。
finding-slot-empty-advice = 除非该槽位曾被使用，否则无需处理。
finding-slot-never-read = 如果事务槽位为 slot-0.json 到 slot-{ $last }.json，kaas 不会读取该文件。
finding-slot-never-read-advice = { step-print-slots }{ step-analyze-slots }{ step-old-producer }
finding-slot-refused = kaas 无法解析事务槽位 { $slot }：{ $reason }该槽位中事务 id 的请求均以 COORDINATOR_NOT_AVAILABLE 失败。
finding-slot-refused-advice = { step-save-file }{ step-correct-slot }{ step-check-result }
finding-transaction-group-elsewhere = 事务 "{ $transaction }" 为消费者组 "{ $group }" 提交的 Offset 不会被保存：事务的协调器是 { $coordinator ->
    [nobody] （无）
   *[other] { $coordinator }
}，而该组的协调器是 { $owner ->
    [nobody] （无）
   *[other] { $owner }
}。
finding-transaction-group-elsewhere-advice =
    .warning = 不要调用不带参数的 commitSync()：它会提交 poll() 返回的全部记录，随后的崩溃或事务中止会丢失该事务之外的记录。
    .action = 请让消费者在每次 commitTransaction() 之后调用 commitSync(offsets)，传入交给 sendOffsetsToTransaction() 的那些 Offset，并使处理逻辑能容忍重复。
    .note = 这是 kaas 的缺陷。
finding-staged-offsets-stranded = 消费者组 "{ $group }" 有{ $missing ->
    [id] 生产者 { $producer }{" "}
   *[none] 事务 id "{ $transaction }"{" "}
}暂存的 Offset，没有事务会处理它们：{ $items }。只有同一个 broker 协调两者时，kaas 才会处理它们。{ $variant ->
    [ahead] 其应用重启时不会用到它们，因而会重复或跳过记录。
   *[behind] 该生产者之后的提交可能用它们覆盖更新的 Offset。
}
finding-staged-offsets-stranded-advice = { step-stop-stranded }{ step-save-file }{ step-list-stranded }{ step-replace-group }{ step-same-coordinator }{ plan-do-start-consumers }{ step-check-result }
finding-transaction-in-wrong-slot = 事务 id "{ $transaction }" 保存在槽位 { $slot }，但在 { $slots } 个槽位下 kaas 会到槽位 { $right } 查找。
finding-transaction-in-wrong-slot-advice = { step-print-slots }{ step-analyze-slots }{ step-old-producer }
finding-transaction-ongoing = { $coordinator ->
    [nobody] （无）
   *[other] { $coordinator }
} 上的事务 "{ $transaction }" { $age ->
    [unknown] 尚未结束，无法根据此快照确定其持续时间
   *[other] 已持续至少 { $duration }
}。其超时为 { $timeout } 秒。
finding-transaction-ongoing-advice =
    .action = 如有疑问，请在事务超时 10 秒后分析一份新的快照。
    .note = 届时 kaas 通常已将其中止。
finding-transaction-overdue = { $coordinator ->
    [nobody] （无）
   *[other] { $coordinator }
} 上的事务 "{ $transaction }" 已持续至少 { $duration }。它本应在 { $timeout } 秒超时后的 10 秒内被中止。
finding-transaction-overdue-advice =
    .action = 如果第二份快照结果相同，请检查协调器是否在运行、能否写入卷。
    .note = { $fencesLikeKafka ->
    [no] 在 kaas 中，重启生产者不会中止该事务。
    [yes] 重启生产者也会中止该事务。
   *[maybe] 重启生产者不一定会中止该事务。
}
finding-transaction-owes-markers = 事务 "{ $transaction }" 处于 { $state }，{ $count ->
    [0] 其协调器尚未完成它。
   *[other] { $items } 的标记尚待写入。
}
finding-transaction-owes-markers-advice = { step-await-retry }{ step-read-marker-log }
finding-transaction-stuck-prepared = 事务 "{ $transaction }" 处于 { $state } 且没有分区，kaas 可能永远不会自行完成这种事务。其生产者会收到 CONCURRENT_TRANSACTIONS。
finding-transaction-stuck-prepared-advice =
    .action = 如果第二份快照结果相同，请停止该生产者，并用新的 transactional.id 启动。
    .note = 用原 id 重启不会清除该状态。
finding-transaction-without-timeout = 事务 "{ $transaction }" 尚未结束且没有{ $missing ->
    [start] 开始时间
   *[other] 超时设置
}，因此永远不会超时。
finding-transaction-without-timeout-advice =
    .warning = 若改为提交，被遗弃的消息也会一并提交。
    .action = 如果其生产者已不存在，请用相同的 transactional.id 启动一个生产者，发送一条消息并 flush，然后调用 abortTransaction()。
finding-upgrade-hides-offsets = 升级 kaas 会使消费者组 "{ $group }" 的 Offset 不可见，因为较新的版本在 { $target } 中查找它们。
finding-upgrade-hides-offsets-advice = { step-stop-for-upgrade }{ step-rename-after-upgrade }{ plan-do-start-consumers }

# The steps of that advice. volume/findings/remedy.rs lists them in the same order.

step-recompute = 创建并删除一个主题，让控制器写出新的分配。
step-stop-for-move =
    .action = 停止不允许跳过记录的消费者。
    .note = 新的分配可能迁移它们的消费者组，而迁移可能回退或抹掉运行中的组的 Offset。
step-restart-controller =
    .action = 重启控制器 { $broker }。
    .note = guard 会保存 Offset，若有丢失则失败。
step-unless-failover = 如果控制器在快照之前不到 30 秒才停止，请跳过。
step-restart-silent-controller =
    .warning = 如果写入卷曾经失败，请先修复卷并让消费者组重新提交。在此之前，重启可能丢失只存在于内存中的 offset。
    .action = 重启控制器 { $coordinator }。
    .note = guard 会保存 Offset，若有丢失则失败。
step-stop-for-controller =
    .action = 停止所有组的消费者。
    .note = 控制器重启会迁移消费者组，而迁移可能回退或抹掉运行中的组的 Offset。
step-moves = { $count } 个正常工作的组可能迁移：{ $items }。
step-moves-unknown = 输入未显示还有哪些组会迁移。
step-check-result = 一分钟后，在消费者运行时再检查一次。
step-whole-copy = 获取完整的快照，再分析它。
step-save-file = 保存 { $path } 的副本。
step-start-broker =
    .either = 可以把这些组迁到运行中的 broker
    .or = 或者恢复 { $broker }
    .action = 启动 { $broker }。
    .note = 此命令只显示其 Pod 的事件，从中可知它停止的原因。它的启动也会触发新的分配，可能迁移消费者组。
step-find-assignment =
    .warning = 不要重启 broker。
    .action = 检查卷上是否有 assignment.json。
    .note = 启用 storage.controlPlane.enabled 时，它在 /cluster 中。仅当那里也没有时才继续。
step-confirm-refused =
    .warning = 不要重启 broker。
    .action = 再取一份快照，仅当它显示同样的错误时才继续。
step-wait-for-rehash = 选择低峰时段，因为大多数按哈希放置的组会迁移。
step-wait-for-rebalance = 选择低峰时段，因为该组可能重平衡一次。
step-unless-restarting = 如果 { $broker } 正在重启，请在 90 秒后再次检查。否则请继续，让其上的组重新分配。
step-check-frozen =
    .action = 检查 { $broker } 的 Pod。
    .note = 仅当它未就绪且这些组本应在消费时才继续。
step-check-not-ready =
    .action = 检查 { $broker } 的 Pod。
    .note = 仅当它仍未就绪，且并非正在启动或停止时才继续。
finding-broker-not-answering = { $broker } 已就绪，但没有应答 /healthz，而其他 broker 都应答了。它可能已冻结或过载。
finding-broker-not-answering-advice =
    .action = 在 { $broker } 的 Pod 事件中查找失败的探测，然后再获取一份快照。
    .note = 繁忙的 broker 可能错过一次请求。冻结的 broker 会在一分钟内变为未就绪。
step-delete-pod =
    .warning = 不要使用 --force。broker 进程结束后，这些组才会故障转移。
    .action = 删除 { $broker } 的 Pod。
    .note = guard 会保存 Offset，若有丢失则失败。
step-unless-just-ready = 如果该 Pod 在快照前几秒才就绪，请跳过这些步骤。
step-replace-ready-pod =
    .action = 删除 { $broker } 的 Pod，让 broker 重新启动。
    .note = guard 会保存 Offset，若有丢失则失败。
step-stop-exposed =
    .action = 停止该 broker 所协调的组以及按哈希放置的组的消费者。
    .note = 重启可能迁移这些组，而迁移可能回退或抹掉运行中的组的 Offset。
step-stop-named =
    .action = 停止 { $whose } 的消费者。
    .note = 重启可能迁移这些组，而迁移可能回退或抹掉运行中的组的 Offset。
step-confirm-fence =
    .action = 分配可能在获取快照期间发生了变化，请再获取一份。
    .note = 只有错误仍在时才继续。
step-remove-fence =
    .action = 只从文件副本中删除 "fence" 字段，再把副本放回。
    .note = 该字段记录写入文件时所依据的分配，并拒绝依据更旧分配的提交。无需重启。
step-correct-fences =
    .action = 在文件的副本中修正该位置的 JSON，再把副本放回去。
    .note = broker 每 2 秒重新读取该文件。
step-correct-slot =
    .warning = 不要清空该文件，否则其中的事务会一直处于打开状态。
    .action = 在文件副本中更正检查结果所指位置的 JSON，再把副本放回。
    .note = 无需重启。
step-stop-consumers =
    .condition = { step-unless-consuming }
    .action = 停止 "{ $group }" 的消费者。
step-repair-offsets =
    .warning = 不要删除该文件：该组会从重置策略指定的位置开始，跳过或重复处理记录。
    .action = 修正文件的副本，或从较早的快照中取出该文件，再把它放回去。
step-remove-byte-order-mark = 删除字节顺序标记。
advice-byte-order-mark = { step-stop-consumers }{ step-save-file }{ step-remove-byte-order-mark }{ step-stop-exposed }{ step-restart-coordinator }{ plan-do-start-consumers }{ step-check-result }
step-wrap-offsets = 把文件内容包进 {"{"}"offsets":…{"}"}。
step-stop-hidden =
    .condition = 如果{ $escapesFileNames ->
        [yes] {" "}
       *[maybe] 所有 broker 都继续运行 kaas 0.3.7，或者{" "}
    }"{ $group }" 是有意删除的，请跳过所有这些步骤。
    .action = 停止 "{ $group }" 的消费者。
step-rename-offsets =
    .action = { $escapesFileNames ->
        [yes] 把该文件改为新名称。
       *[maybe] 所有 broker 都运行 kaas 0.3.63 或更高版本之后，把该文件改为新名称。
    }
    .note = 如果该组在此期间已用该名称提交，此命令会失败。这时它可能已跳过记录，请从较早的快照恢复其 Offset。
step-stop-for-upgrade =
    .condition = 除非即将升级 kaas，否则请跳过所有这些步骤。
    .action = 升级之前，停止 "{ $group }" 的消费者。
step-rename-after-upgrade =
    .warning = 完成此步之前请保持消费者停止，否则它们会从 auto.offset.reset 开始。
    .action = 所有 broker 都运行 kaas 0.3.63 或更高版本之后，把该文件改为新名称。
step-restart-coordinator =
    .action = 重启该组的协调器，它会缓存 Offset。
    .note = guard 会保存 Offset，若有丢失则失败。
step-create-block =
    .action = 确认卷上同样缺少 { $path }。
    .note = 如果卷上有该文件，说明快照不完整，无需修复。
step-unless-raised = 如果 nextBlock 是被调高而不是调低的，请跳过。
step-next-block =
    .action = 调高 nextBlock。
    .note = 它必须是 1000 的倍数，且远大于 { $broker } 分配过的任何编号，包括分配给幂等生产者的编号。
step-restart-broker =
    .action = 重启 { $broker }，它只在启动时读取 nextBlock。
    .note = guard 会保存 Offset，若有丢失则失败。
step-confirm-directory = 确认 { $path } 是目录。
step-rename-directory =
    .warning = 在该组再次提交之前，不要重启协调器。
    .action = 重命名该目录。
step-restart-producer =
    .action = 如果其生产者已不存在，请用相同的 transactional.id 启动一个生产者。
    .note = 它的 InitProducerId 会中止该事务。
step-unless-consuming = 如果 "{ $group }" 正常消费，请跳过所有这些步骤，因为它的下一次提交会重写该文件。
step-rename-directory-now =
    .action = 重命名该目录。
    .note = 无需重启。没有缓存该组的协调器随后会让它从 auto.offset.reset 开始。
step-find-members = 找到 "{ $group }" 的消费者。
step-id-not-empty = 选择一个非空的 group.id。
step-id-without-slash = 选择一个不含斜杠的 group.id。
step-id-shorter = { $escapesFileNames ->
    [yes] 选择一个更短的 group.id。
   *[no] 在协调器重启之前，选择一个更短的 group.id。
}
step-stop-stranded =
    .action = 停止 "{ $group }" 的消费者，以及为它提交 Offset 的生产者。
    .note = 如果生成这份快照时它们仍在运行，请分析一份新快照，并按其步骤操作。
step-list-stranded =
    .action = { $which ->
        [commit] 列出用于继续消费的 Offset。该生产者的最后一个事务已提交，因此列表包含暂存的 Offset。
       *[other] 列出用于继续消费的 Offset。暂存的 Offset 可能已中止，因此列表只含已存储的 Offset。请把每个 ? 替换为 Offset。
    }
    .note = 如果应用已提交的输出止于别处，请修改该列表。Offset 偏大会跳过记录，偏小则会重复记录。
step-replace-group =
    .warning = 下一步还会删除 Offset 的元数据文本。如果其中的重置失败，请在启动任何消费者之前重做该步。
    .action = 删除 "{ $group }" 以清除暂存的 Offset，然后提交该列表。
    .note = 此命令会等到该组没有成员为止。
step-same-coordinator =
    .action = { $suffix ->
        [none] 检查生产者的 transactional.id 是否与 "{ $group }" 有相同的协调器。
       *[other] 为报告中 "{ $group }" 的每个 transactional.id 加上后缀 "-{ $suffix }"。这样两者就由同一个 broker 协调。
    }
    .note = 重启、扩缩容或移除固定都可能再次把它们分开。新的 id 需要自己的 ACL，也不会隔离仍使用旧 id 的生产者。
step-switch-id =
    .action = 切换之前，先用新 ID 提交已处理记录的 Offset。
    .note = 新 ID 没有 Offset。
step-keep-directory = 保留存放 "{ $group }" 的 Offset 文件的目录。
step-or-other-id =
    .either = 可以保留组 ID
    .or = 或者更换组 ID
    .warning = 新 ID 没有 Offset，因此切换之前，请先用它提交已处理记录的 Offset。
    .action = 给该组的消费者设置不含斜杠的 group.id。
step-save-marker = 保存标记 { $path } 作为证据。
step-keep-marker =
    .warning = 暂时不要删除该文件，它可能是事务结果的唯一记录。
    .action = 保存 { $path }。
step-delete-marker = 确认它们没有卡住之后，删除 { $path }；kaas 永远不会删除它。
step-confirm-empty =
    .action = 确认 { $path } 仍为空。
    .note = 文件名为 PRODUCER_ID-EPOCH，可据此确定事务。
step-check-stuck = 检查该事务所涉分区的 read_committed 消费者是否停滞。
step-write-marker =
    .action = 如果是，请让生产者写入新的标记。
    .note = 同一个生产者须向这些分区写入并{ $which ->
        [any] 按该标记提交或中止
       *[other] {" "}{ $which }
    }，这也会决定之前的记录。
step-await-retry =
    .warning = 暂停一切滚动变更。
    .action = 一分钟后再取一份快照。
    .note = 协调器每 10 秒重试一次。
step-read-marker-log =
    .action = 如果标记仍未写入，请查看日志。
    .note = 在事务协调器的日志中查找 "txn marker"。
step-print-slots =
    .warning = 不要在文件之间移动条目，也不要更改文件的数量。
    .action = 输出实际的槽位数，即 kaas 用来分散存放事务 ID 的文件数。
step-analyze-slots = 用该数值重新分析卷（--transaction-slots，或页面的“快照”标签页）。
step-old-producer = 如果问题仍在，请确保没有旧的生产者实例在运行。

# The verdict on a volume.

verdict-healthy = 健康：没有错误或警告
verdict-healthy-if-alike = 没有错误或警告，前提是该 kaas 版本的行为与最新的模型相同
verdict-inactive-broker = 有 broker 最近没有提交，可能是其消费者组空闲，也可能已卡死
verdict-unlisted-broker = 有 broker 不在列表中，可能正在重启，也可能已被移除
verdict-incomplete = 没有错误或警告，但部分检查无法进行
verdict-damaged = 快照已损坏，这本身就可能造成此类问题。
verdict-unknown = 输入不完整，部分检查无法进行
verdict-worst = { $problem ->
    [no-broker] 没有存活的 broker{ $affected }
    [no-assignment] 缺少 assignment.json，重启后的 broker 无法服务任何组
    [bad-assignment] assignment.json 无效，重启后的 broker 无法服务任何组
    [unread-assignment] 无法读取 assignment.json
    [offline] Offset 分区离线，提交失败{ $affected }
    [below-min-isr] Offset 分区低于 min.insync.replicas，提交失败{ $affected }
    [no-coordinator] { $groups }没有协调器
    [ignored-assignment] broker 忽略 assignment.json，消费者组无法故障转移
    [old-assignment] assignment.json 比 broker 正在使用的分配更旧
    [fenced] { $groups }的提交全部失败
    [hidden-offsets] kaas 找不到 { $groups }的 Offset
    [upgrade] 升级 kaas 会使 { $groups }的 Offset 不可见
    [bad-offsets] kaas 无法加载 { $groups }的 Offset
    [conflicting-pins] 相互冲突的固定条目可能中断 { $groups }
    [bad-slot] 损坏的事务槽位可能阻塞 read_committed 消费者
    [stuck-transaction] 无法结束的事务可能阻塞 read_committed 消费者{ $affected }
    [wrong-slot] 槽位错误的事务可能重复写入记录{ $affected }
    [producer-ids] 重复分配的生产者 ID 可能使 broker 丢弃记录
    [shared-producer-id] 共用 ID 的生产者可能丢失记录
    [unread-folder] 无法读取卷中的某个目录
    [not-ready] 有 broker 未就绪且没有故障转移{ $affected }
    [no-heartbeats] 有 broker 收不到心跳，拒绝写入
    [not-answering] 有就绪的 broker 没有应答
    [not-reloading] 有 broker 没有加载当前的 assignment.json
    [listed-dead] 有 broker 已就绪，但一直被列为宕机
    [frozen] 有 broker 可能已卡死{ $affected }
    [unstored-commits] 提交可能不会被保存{ $affected }
    [stranded-offsets] 事务的 Offset 已暂存但未保存{ $affected }
    [offsets-directory] 一个目录使提交无法保存{ $affected }
    [draining] 正在排空的 broker 退出时可能中断 { $groups }
    [markers] 未完成的事务可能阻塞 read_committed 消费者{ $affected }
    [owed-markers] 事务正在等待其标记，可能阻塞 read_committed 消费者{ $affected }
    [no-timeout] 不会超时的事务可能阻塞 read_committed 消费者{ $affected }
    [invalid-offsets] { $groups }的已提交 Offset 异常
    [unfenced] { $groups }的 Offset 可能被过期的协调器覆盖
    [broker-twice] 有 broker 被重复列出，下一次分配可能中断消费者组
    [repeated-pins] { $groups }在 assignment.json 中有重复的条目
    [empty-id] 有固定的消费者组 ID 为空
    [group-ids] 消费者组 ID 不适合用作文件名{ $affected }
    [producer-files] 损坏或被修改的生产者文件可能导致记录被丢弃或重复
    [unread-slot] 不被读取的事务槽位文件可能阻塞 read_committed 消费者
    [unread-file] 无法读取卷中的某个文件{ $affected }
    [stopped] { $groups }没有成员，积压无人消费
    [lag-skewed] { $groups }的积压分布不均
    [unassigned] { $groups }有分区未分配给消费者
    [under-replicated] Offset 分区的同步副本不足{ $affected }
    [topic-offline] 有分区离线{ $affected }
    [topic-below-min-isr] 低于 min.insync.replicas 的分区拒绝写入{ $affected }
    [replicas] 有主题的同步副本不足
    [no-redundancy] Offset 分区无法承受 broker 故障{ $affected }
    [few-replicas] 有主题副本过少，可能拒绝写入{ $affected }
    [mismatch] { $groups }的协调器在各表格中不一致
    [rebalancing] { $groups }正在重平衡
    [skewed] 协调器在各 broker 间分布不均
    [no-commits] { $groups }已停止提交
    [quorum] 控制器已失去仲裁
    [controller] 有控制器已停止或落后
    [reassignment] 分区重分配正在进行
    [dangerous-setting] 有一项设置使消息面临风险
   *[idle] { $groups }有成员未分配到分区
}
verdict-groups = { $count } 个消费者组
verdict-affected = { $count ->
    [0] {""}
   *[other] ，影响 { $groups }
}
verdict-finding = { $rest }（{ $code }{ $place }）
verdict-place = ，位于 { $place }
verdict-affected-groups = 这些组包括 { $items }。
verdict-named = { $count ->
    [1] "{ $group }"
   *[other] "{ $group }" 和 "{ $other }"
}
start-needs-producer-ids =
    .action = 在 { $broker } 启动或重启之前，请先修复 { $path }，否则它可能分配已在使用的生产者 id。
    .note = 请写入 {"{"}"nextBlock":N{"}"}，N 为 1000 的倍数，且远大于它分配过的所有编号。
start-needs-offsets =
    .action = 在 { $broker } 启动之前，请先修复 { $path }{ $count ->
    [0] {""}
   *[other] {" "}及另外 { $count } 个 Offset 文件
}。
    .note = 否则迁回该 broker 的组可能停滞，或从 auto.offset.reset 开始，跳过或重复消费记录。
move-needs-offsets =
    .action = 在重新分配之前，请先修复 { $path }{ $count ->
    [0] {""}
   *[other] {" "}及另外 { $count } 个 Offset 文件
}。
    .note = kaas 无法加载这样的文件，因此其消费者组迁移后会停滞，或从 auto.offset.reset 开始，跳过或重复消费记录。
advice-after = { $first }{ $rest }
verdict-removed = 已不在列表中（已缩容，或 Pod 正在替换）：{ $items }。
verdict-counts = { $brokers } 个 broker 中 { $alive } 个存活；{ $groups } 个消费者组{ $unserved ->
    [0] {""}
   *[other] ，其中 { $unserved } 个没有协调器
}。
verdict-assignment = 分配 v{ $version }，由 { $broker } 于 { $time } 写入。
version-known = broker 运行的是 kaas { $version }。
version-later = broker 运行的是 kaas { $tag }，比所有已建模的版本都新，按 { $version } 判断。
verdict-later-fields = 文件中有任何已建模的 kaas 版本都不会写入的字段，它们可能掩盖问题。请更新 kaas-orrery，或用 --kaas-version 接受这一点。
version-contradicted = 按 --kaas-version 给出的 kaas { $version } 判断。这与镜像标签 { $tag } 不符。
version-open = broker 可能运行 { $oldest } 到 { $version } 之间的任一 kaas 版本，因此这些版本的风险都计算在内。{ $state ->
    [between] 它们自己的版本未被建模。
    [mixed] 各 broker 运行的版本不同。
   *[unknown] 请用 --kaas-version 或在页面的“诊断”>“快照”中提供版本。
}
verdict-no-assignment = 没有有效的 assignment.json，无法确定协调器。
verdict-time = 状态截至 { $time }。此前一分钟内的故障可能尚未显现。
verdict-now-too-early = 指定的快照时间早于卷的写入时间，已忽略。
verdict-no-offsets = 未检查：Offset。存在固定的消费者组，但都没有 Offset 文件。除非还没有任何组提交过，否则是快照不完整或 Offset 已丢失；请在 broker 上查看 __consumer_offsets。
verdict-no-writes = 未检查：卡死的 broker。快照时间之前的 { $duration }内没有任何写入。除非所有消费者组都空闲，否则请检查各 Pod 和共享卷。
verdict-no-healthz = { $items } 没有应答 /healthz，因此可能发现不了冻结的 broker 或缺失的心跳。请确认没有 NetworkPolicy 阻断 broker 之间的健康检查端口。
verdict-no-times = 未检查：冻结的 broker 和最近的事务超时。文件的修改时间缺失，或与 assignment.json 中的 generatedAt 不符。kaas-orrery copy 会保存这些时间。
verdict-no-file-times = 未检查：冻结的 broker。文件的修改时间缺失，或与 assignment.json 中的 generatedAt 不符。kaas-orrery copy 会保存这些时间。

# Why a group is coordinated where it is.

explain-not-stored = 该组的提交会得到确认，但不会被保存，前提是 kaas 把组 ID 原样用作文件名，而{ $reason ->
    [nul] 此 ID 含有 NUL 字符
    [long] 此 ID 超过 { $limit } 字节
   *[slash] 此 ID 中的斜杠指向一个 kaas 不会创建的目录
}。协调器重启或变更后 Offset 即丢失。请改用其他 group.id，并在切换前用新 ID 提交已处理记录的 Offset。
explain-stored-elsewhere = 如果 kaas 把组 ID 用作路径，该组的提交会得到确认，但要么不被保存，要么覆盖其他文件。请改用不含斜杠的 group.id，并在切换前用新 ID 提交已处理记录的 Offset。
explain-refused = 该组的提交会因 INVALID_GROUP_ID 而失败，因为其 id 作为文件名超过 { $limit } 字节。每个 /、% 和 NUL 按三个字节计算。请使用更短的 group.id。
explain-unknown-group = 卷中没有该组的固定条目或 Offset。请检查拼写：任何 id 都能算出协调器。
explain-transactional-offsets = 卷中有事务。如果该组通过 sendOffsetsToTransaction() 提交，而事务的协调器是另一个 broker，kaas 会丢失该提交且不报错，该组只是看似空闲。请在每次 commitTransaction() 之后调用 commitSync(offsets)，传入交给 sendOffsetsToTransaction() 的那些 Offset。不带参数的 commitSync() 会提交 poll() 返回的全部记录，随后的崩溃或事务中止会丢失该事务之外的记录。
explain-idle = 该组最后一次保存提交时的分配为 v{ $version }，当前为 v{ $assignment }。它可能处于空闲状态。
explain-offsets-not-loaded = { $loadsOnUse ->
    [no] 迁移或协调器重启后，在有成员加入之前 OffsetFetch 返回 -1。在此之前提交或重置 Offset 会抹掉其他所有分区已保存的 Offset。自动提交就可能造成这种情况。
    [yes] 组迁走之后，broker 仍保留其 Offset 缓存。如果该组迁回，在任何成员加入之前提交或重置 Offset，会使其他分区回退到该缓存。
   *[maybe] 迁移或协调器重启后，在任何成员加入之前提交或重置 Offset，可能回退或抹掉其他所有分区已保存的 Offset。自动提交就可能造成这种情况。
}

# Steps of a plan and what it assumes.

plan-verdict-none = 没有消费者组更换协调器
plan-verdict-unknown = 已知的消费者组都不更换协调器，但输入不完整
plan-kill-pauses = 强制终止还会使该 broker 担任 leader 的分区暂停传递记录，所有组都受影响，直到这些分区有了新的 leader。
plan-ends-elsewhere = { $count } 个消费者组最终位于另一个 broker。
plan-missing-volume = 输入只有 assignment.json，没有 Offset 文件，因此未固定的消费者组和所有分区均未知。请使用完整的卷。
plan-missing-files = 卷的快照不完整，可能缺少消费者组。请运行 kaas-orrery analyze 查看原因，并重新获取快照。
plan-missing-activity = { $count } 个消费者组按不活跃计，但可能仍有消费者：kaas 不保存 Offset 未变的提交。请使用 --active all 或 --active FILE。
plan-excluded-activity = --active 排除了 { $count } 个可能有消费者的组。请去掉该选项，或在文件中列出活跃的组。
plan-missing-partitions = { $count } 次重平衡的未消费时间未知，因为相应的消费者组没有可用于统计分区的 Offset。可用 --partitions N 指定分区数。
plan-missing-outage = 某一步之后有消费者组没有协调器，持续时间未知。请至少保持一个 broker 运行。
plan-consumers = 每个活跃的组有 { $count } 个消费者（heartbeat.interval.ms={ $heartbeat }，session.timeout.ms={ $session }，max.poll.interval.ms={ $poll }），消费其已有 Offset 的分区。
plan-assume-partitions = 没有 Offset 的消费者组消费 { $count } 个分区。
plan-assume-sigterm = 重启的 broker 收到 SIGTERM，kaas 的处理与崩溃相同。它们仍留在 broker 列表中。
plan-assume-replaced = 重启的 Pod 收到 SIGTERM 并离开 broker 列表，其他 broker 上未固定的消费者组也会因此迁移。
plan-assume-down = 停机的 broker 收到 SIGKILL，并保持停止。
plan-assume-sigkill = 被终止的 broker 收到 SIGKILL，在其消费者组迁移完成前保持停止。
plan-assume-drain = 排空只是假设：kaas 44f5471 在通告排空之前就已退出。
plan-assume-removed = 被移除的 broker 立即离开 broker 列表。若 kaas 先将其列为 dead，未固定的消费者组会在下一次分配时再次迁移。
plan-assume-settled = 消费者在下一步之前完成重新加入，且 broker 启动后即可连接。控制器停止后，由 id 最小的运行中 broker 接替。已宕机的 broker 保持宕机。
plan-answer-go = 可以执行：{ $rest }
plan-answer-unknown = 无法判断变更是否安全：{ $rest }
plan-answer-accepted = { $rest }（已忽略的除外）
plan-answer-proposal = 这是提案（{ $rules }），并非 kaas { $version }。{ $rest }
plan-proposal-limit = 如需运行中集群的操作步骤，请去掉改动的规则后重新制定计划。
plan-answer-exposed = 若消费者保持运行，{ verdict-groups }可能丢失 Offset
plan-answer-all-exposed = 若消费者保持运行，全部 { $count } 个消费者组都可能丢失 Offset
plan-answer-hold = 暂缓：{ $rest }
plan-unfinished-rollout = Kubernetes 尚未完成 StatefulSet 的变更，随时可能重启 Pod。
plan-do-resolve-hold =
    .action = 分析该快照，并按其结果中的步骤处理。
    .note = 然后用新的快照重新制定计划。
plan-recovery-omits = 恢复时间不含 Pod 启动和 DNS；算上它们，一个组最长可能需要 25 秒。
plan-answer-no-go = 不可执行：{ $rest }
plan-answer-moves = { $groups } 个消费者组中有 { $touched } 个更换协调器
plan-answer-outage = 变更期间，{ $groups } 个消费者组中有 { $count } 个无法提交
plan-answer-offsets = { verdict-groups }的文件损坏，{ $state ->
    [refused] 将会停滞
   *[silent] 可能丢失 Offset
}
plan-answer-producer-ids = 正在使用的生产者 ID 可能被再次分配
plan-answer-only-broker = 唯一的 broker 无法在不停机的情况下重启
plan-reason-only-broker = 在它恢复之前，任何客户端都无法生产、消费或提交。
plan-reason-served = 每一步之后，每个消费者组都有协调器{ $count ->
    [0] 。
   *[other] ，但有 { $count } 个 broker 宕机或正在排空。
}
plan-reason-loss = { $loadsOnUse ->
    [no] 在任何成员加入之前到达新协调器的提交，会抹掉该组的其他 Offset。
    [yes] 如果新协调器的缓存已过期，或旧协调器又写入一次，Offset 就会被回退或抹掉。快照无法排除这两种情况。
   *[maybe] 在任何成员加入之前到达新协调器的提交，可能回退或抹掉该组的其他 Offset。
}
plan-reason-transactions = 协调器变更时，未结束的事务也可能丢失其 Offset。
plan-separated = 以下消费者组最终可能与其事务 id 不在同一个 broker 上，kaas 因此不再保存其事务的 Offset：{ $items }。
plan-answer-separated = 迁移可能把消费者组与其事务 id 分开
plan-reason-separated = 停止消费者不能防止这种情况。请在它们重新运行后分析一份新快照。
plan-unseen-transactions = 迁移可能把消费者组与为它提交的事务 id 分开，kaas 随后就不再保存这些 Offset。在两次事务之间，快照不显示是哪些 id，因此请在应用重新运行后分析一份新快照。
upgrade-warning = 如果这是从 kaas 0.3.7 升级，{ $items } 的 Offset 将不可见。请按快照分析中 upgrade-hides-offsets 的步骤操作。
plan-reason-stopped = 这些组已有 75 秒没有提交。仍在运行但没有新记录的消费者看起来也是如此，因此仍须停止它们。
plan-reason-further = 其中一些组只在 Pod 短暂离开 broker 列表时才迁移。
plan-reason-outage = “{ $action }”之后，{ verdict-groups }没有运行中的协调器。
tables-plan-reason-outage = “{ $action }”会使 { verdict-groups }的 Offset 分区离线或低于 min.insync.replicas。
plan-reason-offsets = 新的协调器无法加载 { $items } 的 Offset。{ $state ->
    [refused] 在文件修复之前，它会拒绝这些组的请求。
   *[silent] 其消费者随后会从 auto.offset.reset 开始。
}
plan-unstored = { verdict-groups }的提交可能未被保存，即使停止消费者，迁移也可能丢失它们：{ $items }。
overview-title = { $label }：{ verdict-groups }
overview-notes = 无需处理的细节
# The same headings, short enough to stand below the name of a group.
overview-label = { $variant ->
    [broker-twice] 重启时有风险
    [frozen] 最近没有提交
    [offsets-directory] 提交可能未保存
    [no-coordinator] 无协调器
    [draining] 重启时有风险
    [fenced] 提交失败
    [producer-files] 生产者有风险
    [unread-file] 未检查
    [conflicting-pins] 重启时有风险
    [unstored-commits] 提交可能未保存
    [stranded-offsets] Offset 被搁置
    [markers] 事务未结束
    [invalid-offsets] Offset 异常
    [no-broker] 无协调器
    [hidden-offsets] Offset 无法加载
    [upgrade] 升级有风险
    [bad-offsets] Offset 无法加载
    [producer-ids] 生产者有风险
    [shared-producer-id] 生产者有风险
    [wrong-slot] 生产者有风险
    [stuck-transaction] 事务未结束
    [owed-markers] 事务未结束
    [no-timeout] 事务未结束
    [offline] 无协调器
    [below-min-isr] 提交失败
    [topic-offline] 主题不可用
    [topic-below-min-isr] 主题不可用
    [stopped] 无人消费
    [unassigned] 无人消费
    [lag-skewed] 有积压
    [under-replicated] 重启时有风险
    [no-redundancy] 重启时有风险
    [mismatch] 未检查
    [rebalancing] 正在重平衡
    [skewed] 负载不均
    [idle] 负载不均
    [ignored-assignment] 重启时有风险
    [old-assignment] 重启时有风险
    [no-heartbeats] 无法写入
    [not-reloading] 重启时有风险
    [listed-dead] 重启时有风险
    [not-ready] 最近没有提交
    [no-commits] 最近没有提交
    [lag] 有积压
    [stalled] 无人消费
   *[other] 警告
}
overview-not-committing = 没有提交
step-three-voters = 增加控制器，直到仲裁有三个投票者。
step-find-offsets = 分别分析每个快照，查明它为何缺少该消费者组的 offset。
plan-heading-change = 修改计划
plan-heading-repair = 修复损坏的文件
plan-heading-replicas = 准备好副本
plan-heading-check = 检查集群
plan-heading-again = 重新制定计划
plan-heading-run = 执行计划
plan-reason-producer-ids = broker 启动时从 producer_ids 中自己的文件读取下一个 ID。{ $items } 的该文件缺失、损坏或数值过低。
plan-reason-times = 此快照没有修改时间，无法发现卡死的 broker。
plan-cost-scope = 如果消费者保持运行
plan-cost-touched = 更换协调器的消费者组
plan-do-keep-running = 修改计划，至少保持一个 broker 运行。
plan-do-accept-downtime =
    .action = 请选择所有客户端都能等待该 broker 的时间。
    .note = 只有增加 broker 才能避免这次中断。
plan-do-repair-offsets =
    .warning = 正常消费的组会重写自己的文件，可以跳过。{ $restart ->
        [0] {""}
       *[1] 其余的组请停止，直到其协调器重启。
    }
    .action = 修复或恢复 { $whose } 的 Offset 文件。
plan-do-repair-some = 此命令只修复其中 { $count } 个文件。
plan-do-repair-producer-ids =
    .action = 在重启之前修复生产者 id。
    .note = 向 { $items } 写入 {"{"}"nextBlock":N{"}"}，N 为 1000 的倍数，且远大于该 broker 分配过的所有编号，否则它可能重复分配。
plan-do-resolve =
    .action = 解决剩余的 { $count } 个错误。
    .note = 然后用新的快照重新制定计划。
plan-do-find-broker =
    .action = 确认近期没有提交的 broker 能够响应。
    .note = 检查结果会指出该 broker。
plan-do-check-brokers = 确认每个 broker 都能响应，或在 broker 上用 tar 重新获取快照。
plan-do-stop-consumers =
    .action = 停止{ $whose }的消费者。
    .note = guard 会等到它们有 75 秒没有提交。
plan-do-stop-all =
    .action = 停止所有组的消费者。
    .note = 下一步可能使任何组重新加载其 Offset，因此 guard 会等到所有组都有 75 秒没有提交。
step-load-offsets =
    .action = 如果某个组使用 assign()，用此命令加入它一次。
    .note = { $loadsOnUse ->
    [no] 在有成员加入之前，kaas 不会向这类消费者返回 Offset。
    [yes] 加入会使其协调器重新读取 Offset 文件，以防缓存已过期。
   *[maybe] 在有成员加入之前，kaas 可能向这类消费者返回过期的 Offset，或者不返回 Offset。
}
plan-do-check-certificate =
    .action = 如果有监听器使用 TLS，请检查每个新 broker 的证书是否与其名称匹配。
    .note = { $reloadsCertificates ->
        [yes] 如果不符，请更新证书。broker 会在 20 秒内加载它。
       *[maybe] 如果不符，请更新证书。如果该 broker 仍在使用旧证书，请重启它。
        [no] 如果不符，请更新证书，然后重启该 broker，因为它只加载一次证书。
    }
plan-do-start-consumers = 如果没有步骤失败，请重新启动消费者。
plan-repairs = 此次重启会修复该问题。
plan-do-restart = { $count ->
    [1] 重启 broker { $brokers }。
   *[other] 每次重启 { $batch } 个 broker：{ $brokers }。
}
plan-do-guard = 每一行都会保存 Offset 并等待 broker 恢复；若发现损害则失败。
plan-do-changes =
    .action = { $count ->
    [1] 用下面这一行执行变更。
   *[other] 按计划的顺序执行变更，每项变更都使用下面这一行。
}
    .note = 它会保存 Offset 并等待集群恢复；若发现其他损害则失败。
plan-do-scale =
    .action = 把 broker 数量调整为 { $count }。
    .note = CHART 必须是已安装的版本，因为其他版本会替换所有 Pod。请同时在你的 values 文件中设置 broker.replicaCount，否则下次升级会撤销此变更。
plan-do-whole-input = 补全输入中缺少的内容，再重新制定计划。
plan-do-again = 修复之后，请创建新快照，并据此重新制定计划。
plan-gate-exceeded = 计划的{ $metric }超过上限：{ $value }，上限为 { $limit }
plan-gate-unknown = 无法检查{ $metric }的上限
plan-note-replaced = 若每个 Pod 短暂离开 broker 列表，预计迁移 { $moves } 次。
plan-note-inactive = { $count } 个消费者组按不活跃计，但可能仍有消费者：kaas 不保存 Offset 未变的提交。
plan-note-excluded = 所选的活跃组不含 { $count } 个可能有消费者的组。
plan-note-partitions = { $count } 次重平衡的未消费时间未知，因为相应的消费者组没有可用于统计分区的 Offset。
plan-note-files = 卷的快照不完整，可能缺少消费者组。请重新获取快照。
plan-consumers-range = { $field ->
    [count] 消费者数
    [heartbeatIntervalMs] heartbeat.interval.ms
    [sessionTimeoutMs] session.timeout.ms
    [maxPollIntervalMs] max.poll.interval.ms
   *[partitions] 分区数
} 必须是 { $low } 到 { $high } 之间的整数，实际为 { $found }。
plan-consumers-heartbeat = heartbeat.interval.ms 必须小于 session.timeout.ms。
plan-metric = { $metric ->
    [moved] 迁移次数
    [touched] 迁移的消费者组数
    [unserved] 没有协调器的消费者组数
    [unowned] 未消费的分区·秒
   *[recovery] 恢复秒数
}
plan-limit-invalid = --fail-on 的上限 "{ $value }" 无效，应为 { $known }。在 shell 中请加引号。
gate-frozen-brokers = 确认这些 broker 有响应：{ $items }。
gate-no-offsets = 卷中没有 Offset 文件，可能缺少消费者组。请确认快照包含 __consumer_offsets 中的文件。
gate-no-listed-group = 列为活跃的消费者组都不在卷中。请检查组 ID，并确认列表来自此集群。
coverage-groups = 消费者组：{ $count } 个。
coverage-plan = 消费者组：{ $count } 个。步骤：{ $steps } 个。
plan-limit-passed = { $metric }未超过上限：{ $value }，上限为 { $limit }。
plan-limit-exceeded = { $metric }超过上限：{ $value }，上限为 { $limit }。
plan-limit-unknown = 无法检查{ $metric }的上限。{ $reason }
plan-wrong = { $rule }={ $variant } 时：{ $than ->
    [same] 迁移次数相同
   *[other] 迁移 { $moves } 次，而不是 { $instead } 次
}{ $served ->
    [all] 。
   *[other] ；{ $unserved } 个消费者组没有协调器。
}
plan-wrong-unknown = { $rule }={ $variant } 时：消费者组过多，未模拟。
plan-order-better = 按 { $order } 的顺序只需迁移 { $moves } 次，而不是 { $instead } 次，在{ $which ->
    [all] 全部
   *[other] 已尝试的
} { $orders } 种顺序中最少。
plan-order-best = 没有迁移更少的重启顺序（已尝试{ $which ->
    [all] 全部
   *[other] 其中
} { $orders } 种）。
worse-do-start-others = 如果没有步骤失败，请重新启动消费者，但 Offset 尚待恢复的组除外。
