request-snapshot = "snapshot" 只能用于场景文件。请在 "volume" 中直接给出文件。

# Scenario files that are refused.

scenario-file-size = 文件有 { $value } 字节；场景最多 { $limit } 字节。
scenario-record-size = 加上预期后，文件将有 { $steps } 个步骤、{ $bytes } 字节；上限分别为 { $steps_limit } 和 { $bytes_limit }。请缩短场景或减少录制的预期。
scenario-volume-size = 卷中文件共 { $value } 字节；最多 { $limit } 字节。
scenario-file-name = 名称 { $value } 必须包含在文件名 { $file } 中。请重命名文件或修改 "name"。
scenario-type = { $value } 的类型不对；需要：{ $expected }。
scenario-not-one-of = 不能是 { $value }；可选值：{ $allowed }。
scenario-other-flavor = 该字段不适用于此类系统，请删除（{ $value }）。
scenario-flavor-only = { $value } 仅适用于 { $flavor }。
scenario-form = { $value } { $kind ->
    [broker] 不是 broker id。请写成 kaas-3 这样的形式：以字母开头，以数字结尾，可以包含 "."、"_" 和 "-"
    [partition] 不是分区号或 "*"
    [topic-partition] 不是 orders/0 这样的主题加分区号
    [kebab] 不是由小写字母和数字组成、以单个连字符分隔的名称
    [timestamp] 不是 2026-01-31T12:00:00Z 这样的 UTC 时间
    [decimal] 不是整数
    [reference] 不是 $join.memberId 这样的响应引用
    [topic] 不是主题名；主题名不能为空，也不能以 "$" 开头
   *[name] 不是名称；名称由字母、数字、"_" 和 "-" 组成
}。
scenario-length = 字符数为 { $value }；必须{ $side ->
    [least] 至少
   *[most] 至多
} { $limit }。
scenario-range = { $value } 超出范围；必须{ $side ->
    [least] 至少
   *[most] 至多
} { $limit }。
scenario-count = 元素数为 { $value }；必须{ $side ->
    [least] 至少
   *[most] 至多
} { $limit }。
scenario-consumers = 到这里为止的步骤共启动了 { $count } 个消费者，而上限是 { $limit }。
scenario-twice = { $value } 出现了两次；集合中每个元素只列一次。
scenario-field-missing = 缺少字段 "{ $field }"。
scenario-field-unknown = 未知字段 { $field }；此处可用：{ $known }。
scenario-field-version = 该消息的版本 { $version } 中没有字段 "{ $field }"；它存在于版本 { $from } 到 { $to }。
scenario-fields-together = 这些字段互斥或相互依赖：{ $fields }。
scenario-kind-none = 该步骤没有类别；需要且只需要其中之一：{ $known }。
scenario-kind-two = 该步骤有不止一个类别：{ $kinds }。
scenario-bytes-twice = "{ $bytes }" 与 "{ $decoded }" 只能给出一个。
scenario-null = 该消息的版本 { $version } 中不能为 null。
scenario-unsafe-integer = { $value } 超过 2^53-1；请写成数字字符串。
scenario-subscription-type = 订阅的该字段类型不对：{ $value }。
scenario-base64 = { $value } 不是 base64。
scenario-matcher = { $value } 不是匹配器；匹配器是恰有其中一项的对象：{ $known }。
scenario-error-name = { $value } 不是 Kafka 错误的名称。
scenario-reference-form = { $value } 不是引用；以 $ 开头的文字请写成 $$。
scenario-reference-self = 请求不能使用自己的响应（"{ $value }"）。
scenario-reference-field = { $value }：{ $request } 版本 { $version } 的响应没有这个字段。
scenario-reference-unknown = { $value }：此步骤之前没有这个名称的请求或客户端。
scenario-reference-client = { $value }：客户端只能使用这些：{ $known }。
scenario-pending = "{ $value }" 此刻还没有响应，所以这里不能使用。
scenario-member = "{ $value }" 不是之前的 JoinGroup 或 ConsumerGroupHeartbeat。
scenario-request-unknown = 此步骤之前没有名为 "{ $value }" 的请求。
scenario-answered = "{ $value }" 之前已得到响应，所以不会是等待中。
scenario-answered-at = { $value } 毫秒不在该请求之后的时间内，即 { $from } 到 { $to } 毫秒。
scenario-disconnected = { $value }："disconnected" 单独出现且为 true。
scenario-node-id-range = broker { $value } 的节点 ID { $number } 超过 { $limit }。
scenario-assignor = "assignor" 用于指明 "member" 且没有 assignments 的 SyncGroup。
scenario-name-twice = 名称 "{ $value }" 已被占用。
scenario-version = { $request } 没有版本 { $value }；它有 { $from } 到 { $to }。
scenario-label = 标签 { $value } 超过 { $limit } 字节；Kafka 会把它当作订阅读取。
scenario-time-back = { $value } 毫秒早于 { $limit } 毫秒；时间不会倒流。
scenario-restart-late = 重启的结束时间将晚于步骤允许的最晚时间。
scenario-restart-nothing = 没有正在运行的 broker，无法重启。
scenario-rolling-restart = rollingRestart 需要时间推进，因此只能用于场景文件。请使用 shutdown 和 restart。
scenario-time-ahead = 这里不能是 { $value } 毫秒：时间必须递增，且不晚于 { $limit } 毫秒。
scenario-broker-unknown = 该场景没有 broker { $value }（{ $known }）。
scenario-node-id = broker "{ $value }" 与 "{ $other }" 的节点 ID 都是 { $number }；末尾的数字必须不同。
scenario-client-unknown = 此步骤之前没有启动客户端 { $value }。
scenario-client-protocol = "{ $field }" 只适用于 "groupProtocol": "{ $protocol }" 的消费者，否则 Java 消费者会拒绝它。
scenario-client-pattern = { $value } 不是有效的 RE2 正则表达式，请检查括号和重复符号。与 Java 不同，模拟的 classic 消费者不支持环视和反向引用；需要它们时请改为列出主题。
scenario-client-down = 客户端 "{ $value }" 在此步骤没有运行。
scenario-partition = __consumer_offsets 没有分区 { $value }；它有 { $limit } 个。
scenario-topic-exists = 主题 { $value } 在此步骤已存在。
scenario-topic-unknown = 主题 { $value } 在此步骤不存在。
scenario-topic-shrinks = 主题 { $value } 的新分区总数必须大于现有的 { $limit }。
scenario-twin-empty = 此场景的步骤在另一个系统中都没有对应操作。
scenario-path = 路径 { $value } 离开了 __cluster。
scenario-consumer-heartbeat = groupConsumerHeartbeatIntervalMs（{ $value } 毫秒）必须小于 groupConsumerSessionTimeoutMs（{ $limit } 毫秒），否则 Kafka 无法启动。
scenario-session-limits = 最小会话超时 { $least } 毫秒大于最大的 { $most } 毫秒。
scenario-readers = { $value }：读者时间线需要 "of" 中的 topic/partition 以及 "group"。
scenario-hole = 空位 "?" 还没有填写；请先记录该文件。
scenario-run-leader-fails = Kafka 自己的代码以 { $exception } 失败，所以 leader 不发送分配
scenario-run-unresolved = { $reference } 没有值：那个请求没有得到响应

# The report of a scenario run.

scenario-run-step = { $file }：第 { $step } 步，时间 { $at } ms
scenario-run-moment = 在 { $at } ms
scenario-run-difference = { $path }：预期 { $expected }，实际 { $got }
scenario-run-value = 实际值：{ $value }
scenario-run-events = 运行在 { $limit } 个事件后停止。
scenario-run-stopped = { $file }：已停止：{ $reason }
scenario-run-total = { $count } 个场景，{ $failed } 个失败
