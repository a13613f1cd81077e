## 所有结论共用的部分

answer-gate = { $status ->
    [passed] 通过
    [failed] 未通过
   *[unknown] 无法判断
}：{ $rest }
answer-release = 按 kaas { $version } 模拟。
answer-sentence = { $rest }。
answer-then = { $first }{ $rest }
steps-heading = 处理步骤
step-only-on = 仅限 { $system }：
step-inline = `{ $command }`
heading-either-case = 无论哪种做法，之后
step-groups = { $named ->
    [1] { $items }
   *[0] 以下 { $count } 个消费者组
}
cost-longest-pause = 单个分区的最长停顿
cost-unconsumed = 没有消费者的分区·秒
cost-repeated = 重复处理的记录
cost-skipped = 被跳过的记录
cost-outage = 组无法提交的最长时间
cost-stalled = 停滞的分区·秒
cost-two-owners = 有两个所有者的分区·秒
cost-lost-offsets = 丢失的 Offset 数
cost-failed-consumers = 结束时未正常工作的消费者数
cost-failed-requests = 失败的请求数
cost-assignments = 分区分配
cost-other-consumers = 其余消费者
cost-uncommitted = 没有已提交 Offset 时的起始位置（共 { $count } 次，最近一次）
cost-groups-with-lost-offsets = 丢失 Offset 的消费者组
cost-dropped-offsets = 缺少事务 Offset 的组
cost-wrong-offsets = 得到错误 Offset 的组
cost-no-broker = 所有 broker 都停止的时间
cost-unconsumed-partitions = 结束时未被消费的分区
cost-lag = 积压
cost-arrived = 新到达的记录
cost-consumed = 已消费的记录
cost-offsets-at-risk = 可能丢失 Offset 的组
cost-offsets-at-risk-with-assign = 同上，消费者使用 assign() 时
cost-idle-brokers = 最终没有组的 broker
cost-busiest-afterwards = 之后最忙的 broker 上的组
cost-stale-groups = 内存中留下的残留组
cost-busiest = 单个 broker 上最多的组数
cost-dropped-groups = 被自己的协调器丢弃的组
cost-listed-stale-groups = 被列出的残留组
cost-waiting-consumers = 等待加入的消费者
cost-interrupted = 未被处理的分区秒
cost-not-ended = 尚未结束
cost-can-skip = 本次运行为 0
cost-range = { $low } 至 { $high }
cost-rebalances = 重平衡次数
cost-moves = 协调器迁移次数
cost-count = { $count }
cost-at-least = 至少 { $value }
cost-unknown = 未知
cost-name = { $name }
step-variable = ${ $name } { $name ->
    [RELEASE] 是 Helm release 名称
    [NAMESPACE] 是 broker 所在的命名空间
    [CONTEXT] 是 broker 所在集群的 kubectl 上下文
    [COMMAND_CONFIG] 是包含登录信息的 properties 文件
    [STATE] 是 /data/__cluster（启用 storage.controlPlane.enabled 时为 /cluster）
    [BOOTSTRAP] 是某个 broker 的 host:port
    [KAFKA_EXEC] 是 --exec 的前缀，例如 'kubectl exec -i kafka-0 --'
    [RESTART] 是重启 broker $1（整批为 "$@"）的命令，例如 'ssh kafka-$1 sudo systemctl restart kafka'
    [CHANGE] 是执行该变更的命令
    [BROKER] 是 broker 的 id
    [FILE] 是文件在状态目录中的路径
    [NEW_FILE] 同一路径，但组 id 中的每个 % 写作 %25，每个 / 写作 %2F
    [GROUP] 是消费者组 id
    [NEW_GROUP] 是尚未使用的消费者组 id
    [TOPIC] 是主题
    [PARTITION] 是分区编号，多个用逗号分隔
    [OFFSET] 是下一个要读取的 Offset
    [DATETIME] 是 UTC 时间，例如 2026-01-31T09:00:00.000
    [OFFSETS_FILE] 是不带表头的 CSV 文件，每行形如 orders,0,42
    [REASSIGNMENT] 是列出新副本的文件，例如 {"{"}"version":1,"partitions":[{"{"}"topic":"orders","partition":0,"replicas":[1,2,3]{"}"}]{"}"}
    [NEXT_BLOCK] 是该倍数，例如 1000000000
    [EDITED] 是你修正后的文件副本
    [TLS_HOST] 是客户端连接新 broker 所用的名称
    [TLS_PORT] 是 TLS 监听器的端口
    [DATA_DIR] 是该 broker 在 log.dirs 中的目录
    [BACKUP_DIR] 是 log.dirs 之外的一个新目录
    [CHART] 是已安装版本的 chart（目录或压缩包）
    [COPY] 是快照的路径
    [EARLIER] 是更早那份快照的路径
    [BEFORE] 是第一份快照的路径
    [AFTER] 是第二份快照的路径
    [POD] 是 broker 的 Pod 名称
    [PRINCIPAL] 是消费者的用户名
    [CONTROLLER_CONFIG] 该控制器的 properties 文件，并加入你的登录设置
   *[LOGS] 是消费者日志的路径
}。
field-label = { $name ->
    [RELEASE] Helm release
    [NAMESPACE] 命名空间
    [CONTEXT] kubectl 上下文
    [STATE] 状态目录
    [BOOTSTRAP] Broker 地址
    [COMMAND_CONFIG] 客户端配置文件
    [KAFKA_EXEC] Kafka 工具的命令前缀
    [RESTART] 重启命令
    [CHANGE] 变更命令
    [BROKER] Broker id
    [POD] Pod
    [PRINCIPAL] 用户名
    [FILE] 文件
    [NEW_FILE] 文件的新名称
    [GROUP] 消费者组 id
    [NEW_GROUP] 新的消费者组 id
    [TOPIC] 主题
    [PARTITION] 分区
    [OFFSET] Offset
    [DATETIME] 时间
    [OFFSETS_FILE] Offset 文件
    [REASSIGNMENT] 重新分配文件
    [NEXT_BLOCK] 下一个生产者 id 块
    [EDITED] 修正后的文件
    [TLS_HOST] 新 broker 的名称
    [TLS_PORT] TLS 端口
    [DATA_DIR] 数据目录
    [BACKUP_DIR] 备份目录
    [CHART] Helm chart
    [COPY] 快照路径
    [EARLIER] 更早快照的路径
    [BEFORE] 第一份快照的路径
    [AFTER] 第二份快照的路径
    [CONTROLLER_CONFIG] 控制器的 properties 文件
   *[LOGS] 日志路径
}
field-kubectl-default = 留空时，kubectl 使用其当前设置。
field-no-login = 留空时，工具连接时不登录。
field-release = 用于替换 $RELEASE，可用 helm list 查看。
field-restart = 重启 broker $1（整批为 "$@"）的命令。例如：ssh kafka-$1 sudo systemctl restart kafka
field-exec = 例如：kubectl exec -i kafka-0 --
urgency-act-now = 立即处理
urgency-act-soon = 尽快处理
urgency-foreseen = 如果执行此计划
urgency-wait = 等待后再检查
urgency-check = 需要进一步确认
urgency-review = 不紧急
urgency-nothing = 无需处理
urgency-stop = 停止滚动变更
urgency-stop-consumers = 先停止消费者
urgency-continue = 可以继续滚动变更
request-field-unknown = 未知字段 "{ $field }"；可用字段：{ $known }。
request-not-one-of = { $found } 无效；可用的值：{ $known }。
request-topic-id = { $found } 不是主题 ID；需要 Kafka 所显示的 22 个 base64 字符。
# What many moves have in common. "state" is one of: draining, dead, gone.
moved-left = { $count } 个消费者组离开 { $broker }，该 broker { $state ->
    [draining] 正在排空。
    [dead] 已宕机。
   *[gone] 已不在列表中。
}
moved-back = { $count } 个消费者组回到已恢复的 { $broker }。
moved-alternates = { $count } 个消费者组迁移，因为槽位 { $slot } 的后备 broker 改变（存活数从 { $before } 变为 { $alive }）。
moved-alternates-others = { $count } 个消费者组迁移，因为槽位 { $slot } 的后备 broker 改变。
moved-rows = { $count } 个消费者组迁移，因为列出的 broker 数从 { $before } 变为 { $after }。
moved-divisor = { $count } 个消费者组迁移，因为哈希除数从 { $before } 变为 { $after }。
moved-entry-changed = { $count } 个消费者组被固定到另一个 broker。
moved-entry-lost = { $count } 个消费者组从运行中的 broker 上取消固定。
moved-entry-differs = { $count } 个消费者组被固定到与哈希结果不同的 broker。
moved-entry-new = { $count } 个消费者组首次被固定。
moved-hash-not-asked = { $count } 个消费者组没有协调器：哈希放置已关闭。
moved-hash-asked = { $count } 个消费者组恢复按哈希放置。
moved-nobody-alive = { $count } 个消费者组没有协调器：没有存活的 broker。
moved-first-alive = 有 broker 恢复，{ $count } 个消费者组重新有了协调器。
moved-readable = assignment.json 已有效，{ $count } 个消费者组有了协调器。
moved-unreadable = { $count } 个消费者组没有协调器：没有有效的 assignment.json。
explain-entry-none = 分配 v{ $version } 未固定该组。
explain-entry = 分配 v{ $version } 将该组固定在 { $broker }（epoch { $epoch }）。
explain-entry-several = 分配 v{ $version } 中该组有 { $entries } 个条目。broker 使用第一个：{ $broker }（epoch { $epoch }）。
explain-hash = 组 id（{ $bytes } 字节）的 FNV-1a 哈希为 { $hash }（{ $hex }）。
explain-slot = { $hash } mod { $divisor } 个 broker = 槽位 { $slot }：首选 broker 是 { $broker }。
explain-no-rows = 分配中没有列出 broker。
explain-preferred-alive = { $broker } 存活，因此哈希选择它。
explain-preferred-down = { $broker } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }。
explain-alternate = { $rule ->
    [by-slot] 槽位 { $slot } mod { $alive } 个存活 broker = { $index }：
    [by-id] { $hash } mod { $alive } 个存活 broker = { $index }：
   *[other] 按规则 { $rule }，
}后备 broker 是 { $broker }。
explain-score = Rendezvous 哈希用组 ID 与 broker ID 的 XXH64 为每个存活的 broker 打分。{ $broker } 得分最高。
explain-nobody-alive = 没有存活的 broker，哈希无从选择。
explain-answer-agrees = 协调器是 { $broker }；固定条目与哈希一致。
explain-answer-differs = 协调器是 { $broker }，因为固定条目优先于哈希（{ $hash ->
    [nobody] （无）
   *[other] { $hash }
}）。
explain-answer-draining = 该组固定在正在排空的 { $broker }。下一份分配将选择 { $hash ->
    [nobody] （无）
   *[other] { $hash }
}。
explain-answer-dead = 该组固定在已宕机的 { $broker }，目前没有协调器。下一份分配将选择 { $hash ->
    [nobody] （无）
   *[other] { $hash }
}。
explain-answer-no-row = 该组固定在不在列表中的 { $broker }，目前没有协调器。下一份分配将选择 { $hash ->
    [nobody] （无）
   *[other] { $hash }
}。
explain-answer-hash = 协调器是 { $broker }，按哈希放置。
explain-answer-nobody = 该组没有协调器。
change-health = { $broker } { $health ->
     [alive] 存活
     [draining] 排空
    *[dead] 宕机
 }
change-drop-entry = 取消固定
change-add-entry = 固定到 { $broker }
change-retarget-entry = 改为固定到 { $broker }
counterfactual = { $changes }：迁移到 { $coordinator }
counterfactual-dead = { $changes }：没有协调器，因为 { $coordinator } 已宕机
counterfactual-nobody = { $changes }：没有协调器
plan-down = { $broker } 停止
plan-drain = { $broker } 排空
plan-back = { $broker } 启动
plan-add = 添加 { $broker }
plan-remove = 移除 { $broker }
plan-rule = 规则 { $rule } 改为 { $variant }
plan-step-controller = 控制器停止，因此在其他 broker 获得其 Lease 之前不会迁移任何组。消费者在此期间不断重试，因而收到更多错误。
plan-controller-killed = 控制器被强制终止。须等待它的锁（Kubernetes Lease）过期才有新的控制器，它的消费者组约 17 秒内无法提交 Offset 或迁移。
plan-active-inferred = 活跃的消费者组（{ $count } 个）是在 assignment.json 中固定的组，或在其最近两个版本期间使用过的组。
plan-active-entries = 活跃的消费者组（{ $count } 个）是在 assignment.json 中固定的组。
plan-active-all = 所有消费者组（{ $count } 个）都是活跃的。
plan-active-these = 只有列出的消费者组（{ $count } 个）是活跃的。
plan-cost-recovery = 最长的故障切换加重新加入时间
analyze-title = { $verdict }（{ $path }）
answer-acceptance = 可用于 --ignore 的条目
answer-limits = 注意
answer-other-repairs = 其他问题的处理步骤
show-more = … 另有 { $count } 项（用 --all 显示）
show-shortened = { $name }…（{ $count } 个字符）
summary-urgent = { $urgency }。{ $conclusion }
only-early-commit-tried = 对于 Offset 丢失，这里只尝试了先于第一次加入的提交。“验证”和 explore 命令会尝试其他事件顺序。
