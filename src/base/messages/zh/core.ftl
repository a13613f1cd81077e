# The core's sentences in Simplified Chinese. Names of the protocol, of errors, fields and files stay as they are.

# JSON text that is refused.
json-error-with-place = { $message }（{ $path }，第 { $line } 行第 { $column } 列）
json-empty = 文本为空；需要一个 JSON 值。
json-byte-order-mark = 文本以字节顺序标记（U+FEFF）开头，JSON 读取器会拒绝它。
json-unexpected-end = 值还没有写完，文本就结束了。
json-expected-value = 此处应为一个值，却是“{ $found }”。
json-expected-comma-or-bracket = 元素之后应为 "," 或 "]"，却是“{ $found }”。
json-expected-comma-or-brace = 成员之后应为 "," 或 "{"}"}"，却是“{ $found }”。
json-expected-name = 此处应为双引号中的成员名，却是“{ $found }”。
json-expected-colon = 成员名之后应为 ":"，却是“{ $found }”。
json-trailing-comma = 结尾前多了一个逗号；删去它或补上一个值。
json-trailing-characters = 唯一的 JSON 值之后文本应当结束，却是“{ $found }”。
json-number-malformed = { $number } 不是 JSON 数字。
json-number-too-large = { $number } 超出 64 位浮点数的范围。
json-control-character = 字符串中有控制字符 { $character }；它必须转义。
json-escape-unknown = 字符串中反斜杠之后不能是“{ $found }”。
json-escape-hex = \u 之后需要四位十六进制数字，却是“{ $found }”。
json-lone-surrogate = 转义 { $escape } 只是代理对的一半。
json-too-deep = 数组和对象嵌套超过 { $limit } 层，被拒绝。
json-not-an-object = 应为对象，却是 { $found }。
json-not-a-list = 应为列表，却是 { $found }。
json-not-a-string = 应为字符串，却是 { $found }。
json-not-an-integer = 应为 { $low } 到 { $high } 的整数，却是 { $found }。
json-field-missing = 缺少必需的字段 "{ $field }"。
json-field-twice = 字段 "{ $field }" 出现了两次。
json-too-many-elements = 最多 { $limit } 个元素（按位置的字段），却有 { $count } 个。
json-not-a-boolean = 应为 true 或 false，却是 { $found }。
json-transaction-state-unknown = { $found } 不是事务状态（""、Ongoing、PrepareCommit、PrepareAbort、CompleteCommit、CompleteAbort）。
json-health-unknown = 健康状态必须是 "alive"、"draining" 或 "dead"，却是 { $found }。
json-too-many-values = 文件包含超过 { $limit } 个 JSON 值，超出了本工具的上限。
json-too-many-entries = 文件包含超过 { $limit } 个消费者组和分区条目，超出了本工具的上限。

## Input files, lists and names

volume-nothing = { $path }：输入为空。请检查生成它的命令是否成功。
volume-secret = { $path }：凭据和 ACL 文件永远不会被读取。
volume-no-archive = { $path }：不是可读取的归档。{ $reason }
volume-no-volume = { $path }：未找到 kaas 的协调状态。它位于 /data/__cluster；如果 chart 设置了 storage.controlPlane.enabled，则位于 /cluster。
volume-unread = { $path }：无法读取：{ $reason }。
volume-several = { $path }：归档中有多个卷（{ $folders }）。请只打包一个。
volume-pipe = { $path }：通过管道传入的 zip 归档最多 { $limit } 字节。请先保存为文件，或改用 tar。
volume-foreign = { $path }：不是 kaas 卷。{ $reason }需要 __cluster 目录、它的归档或 assignment.json。
input-unknown = 支持的格式为 .tar、.tar.gz、.tar.zst 和 .zip。
input-unsupported = 不支持 { $format } 格式。请先解压，或使用 .tar、.tar.gz、.tar.zst 或 .zip。
input-reencoded = 它被转换成了 UTF-16 或 UTF-8 文本（Windows PowerShell 的 ">" 会这样做），二进制数据已损坏。请在 cmd.exe 或 PowerShell 7.4 及以上版本中重新复制。
input-encoding = { $path }：第 { $line } 行不是 UTF-8 或 UTF-16。请将文件保存为 UTF-8。
input-not-text = { $path }：需要文本文件，但这是归档或电子表格。
input-is-scenario = 这是一个场景，可用 "kaas-orrery run" 运行。
input-is-offsets = 这是单个消费者组的位移文件。
input-is-log = 它看起来是日志。
input-is-text = 这是以 { $line } 开头的文本。
input-is-other-json = 它不是包含 controllerEpoch 和 assignmentVersion 的 JSON 对象。
repair-encoding = 文件是 { $encoding } 编码（PowerShell 保存文本的方式），已转换。在卷上 kaas 只接受 UTF-8。
repair-byte-order-mark = 已忽略字节顺序标记（BOM）。如果卷上的文件也带有它，kaas 会拒绝该文件。
repair-notice = 已忽略数据前后由 kubectl、tar 或 shell 输出的消息。
repair-unsafe-paths = 已忽略带绝对路径或 ".." 的归档条目。
gap-assignment-only = 只提供了 assignment.json，因此位移、事务和没有条目的消费者组均未知。请使用整个卷来检查它们。
gap-assignment-cut = 这份 assignment.json 副本为空或被截断。kaas 以原子方式替换该文件，因此很可能是复制失败。请复制整个卷来确认。
gap-incomplete = { $path } 的副本不完整：{ $reason }。
gap-unread-files = 有 { $count } 个文件未读取。第一个是 { $path }：{ $reason }
problem-link = 不跟随链接，因为它可能指向卷之外
problem-special = 不是普通文件或目录
problem-size = 文件有 { $bytes } 字节，上限为 { $limit }
problem-total = 输入超过了 { $limit } 字节的上限
problem-count = 只列出了前 { $limit } 个文件和目录
problem-sparse = 不解包稀疏文件
problem-encrypted = 文件已加密
problem-method = 不支持 zip 压缩方法 { $method }，请使用 deflate
problem-absolute = 它在归档中是绝对路径，请用相对路径打包
problem-leads-out = 它在归档中的路径包含 ".."
problem-long-name = 它在归档中的路径超过 { $limit } 字节
problem-twice = 归档中有多个条目使用此路径
problem-damaged = 归档条目被截断或已损坏
problem-unpacked = 归档解压后超过了 { $limit } 字节的上限
problem-broken = 归档在第 { $at } 字节之后被截断或已损坏；请重新复制，不要使用 kubectl 的 -t 选项
problem-utf16 = 文件是 UTF-16 编码（PowerShell 的 ">" 会这样写入）；kaas 只读取 UTF-8，请用 tar 重新复制
problem-name = 名称不是 UTF-8，显示时使用了替换字符
list-header = 列表带有表头；已从 { $column } 列读取消费者组 ID。
list-first-column = 列表是一张表；已从第一列读取消费者组 ID。
list-separated = 部分行被拆分为多个消费者组 ID。如果 ID 本身包含分隔符，请使用 JSON 数组。
list-json = 需要字符串组成的 JSON 数组。第 { $line } 行：{ $reason }
list-too-long = 列表超过了 { $limit } 项的上限。
name-hint = 是否指 "{ $name }"？
broker-is-a-number = "{ $number }" 是数字，不是 broker ID。请给出新 broker 的名称，或用 --scale 设置 broker 数量。
assign-unknown-topic = 成员 "{ $member }" 订阅了未知主题 "{ $topic }"，不会分到它的任何分区。{ $hint }

# Commands that the model refuses.
error-unknown-broker = broker "{ $broker }" 不在集群中（{ $known }）。{ $hint }
error-broker-exists = broker "{ $broker }" 已在集群中。
error-broker-down = broker "{ $broker }" 已宕机。
error-no-controller = 无法重新计算分配：没有运行中的 broker 持有控制器租约。
error-unserved = 组 "{ $group }" 无法加入：没有运行中的 broker 协调它。
error-topic-exists = 主题 "{ $topic }" 已存在。
error-topic-unknown = 主题 "{ $topic }" 不存在。
error-topic-shrinks = 主题 "{ $topic }" 有 { $had } 个分区，不能改为 { $asked } 个：至少 1 个，且不能比原来少。
error-too-many = { $got } { $what }，最多 { $limit }。
error-time-goes-back = 时间 { $asked } 毫秒早于当前时间 { $now } 毫秒。
error-bad-time = "{ $text }" 不是 RFC 3339 时间。
error-unsupported-command = { $system } 不支持此命令。
error-unknown-client = 客户端 "{ $client }" 尚未启动。
error-no-file-name = 组 "{ $group }" 不能有自己的位移文件：它的 ID 不能作文件名。

# Scenario files that are refused.
session-error-at = 第 { $line } 行第 { $column } 列：{ $reason }
session-problems = { $reasons }
session-no-action = 该步骤已不存在。
session-no-variant = 规则“{ $rule }”没有变体“{ $variant }”。
session-no-change = 此操作不会带来任何变化。
session-no-new-group = 这些消费者组均已存在。
session-no-assignment = 没有可修改的有效 assignment.json。请先重新计算分配。
session-last-broker = 集群至少需要一个 broker。
scenario-file-size = 文件有 { $value } 字节；场景最多 { $limit } 字节。
scenario-volume-size = 卷中文件共 { $value } 字节；最多 { $limit } 字节。
scenario-file-name = 名称 { $value } 必须等于去掉 ".json" 的文件名 { $file }。
scenario-type = { $value } 的类型不对；需要：{ $expected }。
scenario-not-one-of = 不能是 { $value }；可选值：{ $allowed }。
scenario-other-flavor = 该字段不适用于此类系统，请删除（{ $value }）。
scenario-flavor-only = { $value } 仅适用于 { $flavor }。
scenario-form = { $value } 不符合形式 { $form }。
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
scenario-reference-self = 请求不能使用自己的应答（"{ $value }"）。
scenario-reference-field = { $value }：{ $request } 版本 { $version } 的应答没有这个字段。
scenario-reference-unknown = { $value }：此步骤之前没有这个名称的请求或客户端。
scenario-reference-client = { $value }：客户端只能使用这些：{ $known }。
scenario-pending = "{ $value }" 此刻还没有应答，所以这里不能使用。
scenario-member = "{ $value }" 不是之前的 JoinGroup。
scenario-request-unknown = 此步骤之前没有名为 "{ $value }" 的请求。
scenario-answered = "{ $value }" 之前已得到应答，所以不会是等待中。
scenario-answered-at = { $value } 毫秒不在该请求之后的时间内，即 { $from } 到 { $to } 毫秒。
scenario-disconnected = { $value }："disconnected" 单独出现且为 true。
scenario-node-id-range = broker { $value } 的节点 ID { $number } 超过 { $limit }。
scenario-assignor = "assignor" 用于指明 "member" 且没有 assignments 的 SyncGroup。
scenario-name-twice = 名称 "{ $value }" 已被占用。
scenario-version = { $request } 没有版本 { $value }；它有 { $from } 到 { $to }。
scenario-label = 标签 { $value } 超过 { $limit } 字节；Kafka 会把它当作订阅读取。
scenario-time-back = { $value } 毫秒早于 { $limit } 毫秒；时间不会倒流。
scenario-time-ahead = 这里不能是 { $value } 毫秒：时间必须递增，且不晚于 { $limit } 毫秒。
scenario-broker-unknown = 该场景没有 broker { $value }（{ $known }）。
scenario-node-id = broker "{ $value }" 与 "{ $other }" 的节点 ID 都是 { $number }；末尾的数字必须不同。
scenario-client-unknown = 此步骤之前没有启动客户端 { $value }。
scenario-client-down = 客户端 "{ $value }" 在此步骤没有运行。
scenario-partition = __consumer_offsets 没有分区 { $value }；它有 { $limit } 个。
scenario-topic-exists = 主题 { $value } 在此步骤已存在。
scenario-topic-unknown = 主题 { $value } 在此步骤不存在。
scenario-topic-shrinks = 主题 { $value } 的新分区总数必须大于现有的 { $limit }。
scenario-twin-empty = 此场景的步骤在另一个系统中都没有对应操作。
scenario-path = 路径 { $value } 离开了 __cluster。
scenario-session-limits = 最小会话超时 { $least } 毫秒大于最大的 { $most } 毫秒。
scenario-readers = { $value }：读者时间线需要 "of" 中的 topic/partition 以及 "group"。
scenario-hole = 空位 "?" 还没有填写；请先记录该文件。
scenario-run-leader-fails = Kafka 自己的代码以 { $exception } 失败，所以 leader 不发送分配
scenario-run-unresolved = { $reference } 没有值：那个请求没有得到应答
file-is-a-directory = 它是目录。
file-is-no-directory = 它不是目录
file-not-utf8 = 它不是 UTF-8。
file-without-text = 没有给出文本

# Findings of a volume: a sentence and what to do.
finding-assignment-leftover = 留有一次中断写入的临时文件（{ $version ->
     [none] 其中没有版本
    *[other] 其中为版本 { $version }
 }）。没有 broker 读取它；那次写入并未发生。
finding-assignment-leftover-advice = 无需处理；下一次写入会替换它。
finding-assignment-missing = 没有 assignment.json：在控制器写出它之前，没有 broker 协调任何东西。
finding-assignment-missing-advice = 检查目录是否正确；运行中的集群在控制器取得租约时写出该文件。
finding-assignment-refused = broker 拒绝 assignment.json，继续使用手中的文件；新启动的 broker 则没有：{ $reason }
finding-assignment-refused-advice = 修复所指的位置，或让控制器写出新文件：任何一次重新计算都会替换它。
finding-assignment-unknown-field = broker 忽略的字段：{ $items }。下一次重新计算会丢弃它们。
finding-assignment-unknown-field-advice = 删除它们，或检查文件是否由更新的版本写出。
finding-assignment-unreadable = 此处无法读取 assignment.json：{ $reason }。各组由谁协调未知。
finding-broker-row-twice = broker "{ $broker }" 有 { $rows } 行：每行都计入哈希的除数，最后一行决定它的健康状态。
finding-broker-row-twice-advice = 让控制器重新计算：它为每个 broker 写一行。
finding-directory-named-like-group = 有一个目录占用了组 "{ $group }" 的文件名：该组的读取和每次提交都会悄悄失败。
finding-directory-named-like-group-advice = 删除或重命名该目录。
finding-dot-file-group = 组 "{ $group }" 的文件以点开头：跳过隐藏文件的工具会漏掉该组。
finding-dot-file-group-advice = 重命名该组。
finding-entry-away-from-home = 组 "{ $group }" 的条目指向 { $broker }，{ $home } 宕机时哈希也这样回答。{ $home } 返回后该组仍留在那里，因为条目是固定的。
finding-entry-away-from-home-advice = 无需处理；{ $broker } 崩溃或排空时它会回家。
finding-entry-differs-from-hash = 组 "{ $group }" 的条目指向 { $broker }，哈希答 { $next }（归属 { $home }）。这是合法的；但丢失条目会使该组迁移。
finding-entry-differs-from-hash-advice = 无需处理；{ $broker } 崩溃或排空时会迁移。
finding-entry-for-empty-group-id = 有一个条目属于 ID 为空的组。
finding-entry-for-empty-group-id-advice = 找到没有设置 group.id 的消费者并为它设置。
finding-entry-names-dead-broker = 组 "{ $group }" 的条目指向已宕机的 { $broker }：存活的 broker 回答 NOT_COORDINATOR，FindCoordinator 给出宕机的地址。如果该组在报告中，下一次重新计算会重选（{ $next }，epoch { $epoch }），否则条目被丢弃，哈希答 { $next }。
finding-entry-names-dead-broker-advice = 让 { $broker } 恢复，或触发一次重新计算。
finding-entry-names-draining-broker = 组 "{ $group }" 的条目指向正在排空的 { $broker }：它在停止前仍服务该组。下一次重新计算把该组迁移到 { $next }。
finding-entry-names-draining-broker-advice = 如果 { $broker } 正在重启，无需处理；否则在它停止前触发一次重新计算。
finding-entry-names-unknown-broker = 组 "{ $group }" 的条目指向没有行的 "{ $broker }"：FindCoordinator 回答 COORDINATOR_NOT_AVAILABLE，在下一次重新计算把它交给 { $next } 之前无人服务该组。
finding-entry-names-unknown-broker-advice = 触发一次重新计算；存活集合或主题的任何变化都可以。
finding-entry-without-offsets-file = 组 "{ $group }" 有条目但没有位移文件：它从未提交，或已被删除；已删除组的条目会留到它的 broker 离开。
finding-entry-without-offsets-file-advice = 无需处理：这样的条目无害。
finding-fence-in-camel-case = 组 "{ $group }" 的 fence 以 camelCase 书写（{ $items }），kaas 不读取它：等于没有 fence。
finding-fence-in-camel-case-advice = 写成 controller_epoch 和 assignment_version，或等下一次提交替换它。
finding-fence-key-not-a-number = 不是生产者 ID 的键被跳过：{ $items }。
finding-fence-key-not-a-number-advice = 删除这些键。
finding-fence-newer-than-assignment = 组 "{ $group }" 的文件标记为 { $stamp }，比分配（{ $assignment }）更新：在集群的 epoch 赶上之前，协调者 { $broker } 的每次提交都以 NOT_COORDINATOR 被拒绝。这说明分配被还原过，或租约计数器被重置过。
finding-fence-newer-than-assignment-advice = 还原更新的分配，或在该组停止时从文件中删除 fence。
finding-fences-in-all = 能读取的 { $files } 个位移文件中，{ $stamped } 个带有 fence，从 { $low } 到 { $high }；分配为 { $assignment }。
finding-fences-in-all-advice = 无需处理：这是概览。
finding-fences-of-unknown-broker = 该 fence 文件不属于任何已知 broker（"{ $broker }"）；它永远不会被清理。
finding-fences-of-unknown-broker-advice = 该 broker 没有遗留的生产者时删除它。
finding-fences-refused = { $broker } 的整个 fence 文件被忽略，其中的 fence 从不生效：{ $reason }
finding-fences-refused-advice = 修复所指的位置。
finding-file-unreadable = 此处无法读取该文件：{ $reason }。
finding-file-unreadable-advice = 到它所在之处查看；kaas 自己也许能读取它。
finding-folder-unreadable = 此处无法读取 { $folder }，或未读完：{ $reason }。本报告缺少其中的内容。
finding-group-has-equal-entries = 组 "{ $group }" 有 { $entries } 个条目，都指向 { $first }。下一次重新计算只留一个。
finding-group-has-equal-entries-advice = 无需处理；没有组因此迁移。
finding-group-has-two-entries = 组 "{ $group }" 有 { $entries } 个条目。读取者用第一个（{ $first }），控制器沿用最后一个（{ $last }）：下一次重新计算会使该组迁移。
finding-group-has-two-entries-advice = 只留第一个条目，否则等着迁移。
finding-group-id-at-length-limit = 该组的 ID 有 { $bytes } 字节，是仍能保存提交的最长长度（临时文件名用满 { $limit } 字节）："{ $group }"。
finding-group-id-at-length-limit-advice = 选用更短的 ID。
finding-group-id-ends-in-blank = 组 "{ $group }" 的 ID 以空白开头或结尾。
finding-group-id-ends-in-blank-advice = 如果是有意的，无需处理。
finding-group-id-ends-in-json = 这是组 "{ $group }" 的文件：ID 本身以 ".json" 结尾。
finding-group-id-ends-in-json-advice = 无需处理：kaas 仍能找到该文件。
finding-group-id-is-a-path = 组 "{ $group }" 的 ID 含有斜杠，位移文件因此离开目录：提交会丢失，或替换别的文件。
finding-group-id-is-a-path-advice = 把该组改名为不含斜杠的 ID。
finding-group-id-too-long = 该组的 ID 有 { $bytes } 字节；超过 { $limit } 字节时每次提交都会悄悄丢失："{ $group }"。
finding-group-id-too-long-advice = 选用更短的 ID。
finding-group-in-subdirectory = 组 "{ $group }" 能工作只因为该目录存在；没有它，这样的组每次提交都会丢失。kaas 自己扫描目录时看不到它。
finding-group-in-subdirectory-advice = 把该组改名为不含斜杠的 ID。
finding-groups-by-hash = { $count } 个组没有条目，跟随哈希：{ $items }。扩缩容几乎会使所有这样的组迁移。
finding-groups-by-hash-advice = 无需处理；组在第一次被报告后的重新计算中得到条目。
finding-groups-differ-in-case = 组 { $items } 只有大小写不同：在不区分大小写的卷上它们共用一个文件，互相覆盖。
finding-groups-differ-in-case-advice = 重命名其中一个组。
finding-groups-in-all = 共 { $groups } 个组：{ $explicit } 个由条目（{ $entries } 个条目，{ $unserved } 个无人服务），{ $hash } 个由哈希（有文件而无条目）。
finding-groups-in-all-advice = 无需处理：这是概览。
finding-groups-look-alike = 组 { $items } 看起来相同，但字符不同（{ $codes }）：是两个组，在规范化文件名的文件系统上却是一个文件。
finding-groups-look-alike-advice = 找到拼写有误的消费者，并重命名它的组。
finding-groups-on-fallback = { $count } 个没有条目的组只在 { $home } 宕机期间由 { $broker } 服务，{ $home } 返回时回到那里：{ $items }。
finding-groups-on-fallback-advice = 无需处理；届时这些组会重建。
finding-leftover-temporary-file = 留有一次中断写入的临时文件。无人读取它，{ $target } 的下一次写入会替换它。
finding-leftover-temporary-file-advice = 无需处理：它无害。
finding-load-by-broker = 各协调者的组数：{ $items }。
finding-load-by-broker-advice = 无需处理：这是概览。
finding-marker-empty = 该标记没有字节：{ $broker } 永远跳过它。
finding-marker-empty-advice = 删除该文件。
finding-marker-for-down-broker = "{ $transaction }" 的标记在等待 { $broker }，它{ $health ->
     [draining] 正在排空
    *[dead] 已宕机
 }。只有届时 { $broker } 仍是该分区的 leader，标记才生效，否则被丢弃；协调者每 10 秒重发一次。
finding-marker-for-down-broker-advice = 如果 { $broker } 很快返回，无需处理。
finding-marker-for-unknown-broker = "{ $transaction }" 的标记在等待没有行的 "{ $broker }"：它永远不会生效。
finding-marker-for-unknown-broker-advice = 如果事务已完成，无需处理；否则协调者会发给现在的 leader。
finding-marker-refused = { $broker } 无法读取该标记，每 2 秒重试一次，永不停止：{ $reason }
finding-marker-refused-advice = 删除该文件。
finding-marker-superseded = "{ $transaction }" 的标记带有 epoch { $epoch }；该事务现在已是 epoch { $present }。
finding-marker-superseded-advice = 除非它一直留着，否则无需处理。
finding-metadata-without-offset = 组 "{ $group }" 的文件中有元数据而无位移：{ $items }。它经历每次重写仍保留，并以位移 -1 返回。
finding-metadata-without-offset-advice = 在该组停止时从 metadata 中删除这些键。
finding-nfs-tombstone = NFS 墓碑：文件被删除时仍有人打开它。它不是组。
finding-nfs-tombstone-advice = 无需处理；关闭后由 NFS 客户端删除。
finding-no-broker-alive = 没有存活的 broker 行（共 { $rows } 行）：哈希层对任何组或事务都没有协调者。
finding-no-broker-alive-advice = 让一个 broker 恢复；其间有条目的组按条目回答。
finding-not-a-group-file = 不是组的文件：kaas 只接受以 ".json" 结尾的 UTF-8 文件名。
finding-not-a-group-file-advice = 把它移到别处。
finding-offset-below-zero = 组 "{ $group }" 有小于零的位移：{ $items }。-1 无法与“无”区分；其余按原样返回。
finding-offset-below-zero-advice = 在该组停止时用常用工具重置这些位移。
finding-offset-beyond-53-bits = 组 "{ $group }" 有超过 2^53 的位移：{ $items }。把 JSON 数字读成浮点数的工具会显示舍入后的值。
finding-offset-beyond-53-bits-advice = 按文本读取；检查这样的位移是否可能正确。
finding-offset-key-twice = 组 "{ $group }" 有重复的键：最后的值生效（{ $items }）。
finding-offset-key-twice-advice = 无需处理；下一次提交每个键只写一次。
finding-offset-key-unlikely = 组 "{ $group }" 有主题或分区不大可能存在的键：{ $items }。主题到最后一个斜杠为止。
finding-offset-key-unlikely-advice = 如果没有这样的主题，在该组停止时删除这些键。
finding-offset-key-unreachable = 组 "{ $group }" 有任何 OffsetFetch 都不会查询的键：{ $items }。它们会一直被重写。
finding-offset-key-unreachable-advice = 在该组停止时删除这些键。
finding-offset-of-unknown-partition = 组 "{ $group }" 有分配中不存在的分区的位移：{ $items }。
finding-offset-of-unknown-partition-advice = 如果主题已删除，在该组停止时删除这些键。
finding-offsets-by-position = 组 "{ $group }" 的文件是 JSON 数组，kaas 按位置读取（offsets、metadata、fence）。奇怪，但没有丢失。
finding-offsets-by-position-advice = 无需处理；下一次提交写出对象。
finding-offsets-file-refused = kaas 无法读取组 "{ $group }" 的位移：{ $reason } 错误被吞掉，该组从 -1 开始，下一次提交替换该文件。
finding-offsets-file-refused-advice = 停止该组，从备份修复文件，再启动它。
finding-offsets-file-without-offsets = 组 "{ $group }" 的文件读出来是“没有位移”。
finding-offsets-file-without-offsets-advice = 除非那里应有位移，否则无需处理。
finding-offsets-in-old-shape = 组 "{ $group }" 的文件是旧的普通映射形式：kaas 把它读成没有位移的组，下一次提交会抹去 { $items }。
finding-offsets-in-old-shape-advice = 停止该组，并把映射包起来：{"{"}"offsets":…{"}"}。
finding-offsets-unknown-field = 组 "{ $group }" 的文件有 kaas 忽略并在下一次写入时丢失的字段：{ $items }。
finding-offsets-unknown-field-advice = 无需处理：位移不会随之丢失。
finding-offsets-white-space = 组 "{ $group }" 的文件含有空白：broker 从不写空白，所以有人编辑过。kaas 仍能读取。
finding-offsets-white-space-advice = 无需处理：下一次提交写出时不含空白。
finding-offsets-without-fence = 组 "{ $group }" 的文件没有 fence：由旧镜像写出，过时的协调者可能覆盖它。
finding-offsets-without-fence-advice = 无需处理；当前镜像的下一次提交会加上标记。
finding-paths-outside = 因为在 "{ $root }" 处的卷之外而被忽略：{ $items }。
finding-paths-outside-advice = 除非你要的卷就在其中，否则无需处理。
finding-producer-epoch-at-limit = 事务 "{ $transaction }" 处于最后一个 epoch { $epoch }：下一次 InitProducerId 会更换它的生产者 ID。
finding-producer-epoch-at-limit-advice = 无需处理：kaas 会自行更换。
finding-producer-id-beyond-block = 事务 "{ $transaction }" 使用 { $broker } 号段中的 { $number } 号，但 { $blockfile } 说下一个是 { $comes }：ID 可能被发放两次。
finding-producer-id-beyond-block-advice = 在 { $broker } 停止时把 nextBlock 提高到所有在用 ID 之上。
finding-producer-id-shared = 事务 { $items } 共用生产者 ID { $producer }。
finding-producer-id-shared-advice = 只留一个，其余换新的生产者 ID：停止生产者并删除它的记录。
finding-producer-ids-missing = 没有 { $blockfile }，而 { $broker } 号段中的一个 ID 正在使用（"{ $transaction }"）：{ $broker } 会重新从 0 开始。
finding-producer-ids-missing-advice = 写出该文件，nextBlock 大于所有在用的 ID。
finding-producer-ids-refused = kaas 无法读取 { $broker } 的生产者 ID 号段：{ $reason } 它退回到内存中从 1 开始的计数器，所以 ID 可能被发放两次。
finding-producer-ids-refused-advice = 在 { $broker } 停止时重写该文件，nextBlock 大于所有在用的 ID。
finding-producer-ids-uneven = { $broker } 的 nextBlock 是 { $comes }，不是 { $block } 的倍数：有人编辑过它。
finding-producer-ids-uneven-advice = 把它提高到下一个倍数。
finding-returning-broker-stays-light = { $broker }（{ $health ->
     [alive] 存活
     [draining] 排空
    *[dead] 宕机
 }）恢复存活后协调 { $count } 个组：只有没有条目的组，或条目指向它的组，因为条目是固定的。
finding-returning-broker-stays-light-advice = 要分散负载，把最满的 broker 排空一次；它的组会由哈希重选。
finding-slot-empty = 槽位 { $slot } 没有字节：读作没有记录。
finding-slot-empty-advice = 无需处理：该槽位照常工作。
finding-slot-never-read = 该文件从不被读取：槽位为 0 到 { $last }，不写前导零。
finding-slot-never-read-advice = 检查是否在使用中的卷上改过槽位数；那会使记录失去归属。
finding-slot-refused = kaas 无法读取槽位 { $slot }：{ $reason } 该槽位中 ID 的每个事务请求都回答 COORDINATOR_NOT_AVAILABLE，清理任务跳过该槽位。
finding-slot-refused-advice = 从备份修复该文件；空文件能使槽位可用，但丢失其中的记录。
finding-transaction-group-elsewhere = 事务 "{ $transaction }" 由 { $coordinator } 协调，它的组 "{ $group }" 由 { $owner } 协调：EndTxn 处理暂存在 { $coordinator } 的位移，所以暂存在 { $owner } 的既不提交也不丢弃。
finding-transaction-group-elsewhere-advice = 事务结束后留意该组的位移。
finding-transaction-in-wrong-slot = 事务 "{ $transaction }" 在槽位 { $slot }，应在槽位 { $right }：它的协调者在那里找不到它，会发放 epoch 为 0 的新生产者 ID。
finding-transaction-in-wrong-slot-advice = 在生产者停止时把该记录移到 slot-{ $right }.json。
finding-transaction-ongoing = 写出分配时，事务 "{ $transaction }"（协调者 { $coordinator }）已 Ongoing { $age } 秒；它的超时为 { $timeout } 秒{ $groups ->
     [same] ；它的组由同一协调者负责
    *[none] {""}
 }。
finding-transaction-ongoing-advice = 无需处理：仍在超时之内。
finding-transaction-overdue = 写出分配时，事务 "{ $transaction }" 已 Ongoing { $age } 秒，超时为 { $timeout } 秒：{ $coordinator } 的清理任务本应在 10 秒内结束它。
finding-transaction-overdue-advice = 查看 { $coordinator } 的日志；一次 InitProducerId 和一次中止可以结束它。
finding-transaction-owes-markers = 事务 "{ $transaction }" 处于 { $state }：还欠 { $items } 标记。
finding-transaction-owes-markers-advice = 如果下一个快照中它已消失，无需处理：协调者 { $coordinator } 每 10 秒重发一次。
finding-transaction-stuck-prepared = 事务 "{ $transaction }" 处于 { $state } 而没有分区：没有任何一轮能完成它，它的生产者一直得到 CONCURRENT_TRANSACTIONS。
finding-transaction-stuck-prepared-advice = 用新的 epoch 执行 InitProducerId 和 EndTxn(abort) 可以完成它。
finding-transaction-without-timeout = 事务 "{ $transaction }" 处于 Ongoing 而没有{ $missing ->
     [start] 开始时间
    *[other] 超时
 }：它永远不会被清理。
finding-transaction-without-timeout-advice = 如果它的生产者已不存在，手动结束它。

# Why a group moved. "state" is one of: draining, dead, gone.
move-assignment-readable = 之前没有能读取的分配；现在有了。
move-assignment-unreadable = 不再有能读取的分配。
move-entry-repicked = 它的 broker { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }，所以重选条目；{ $health ->
     [alive] 槽位 { $slot } 存活。
    *[other] 槽位 { $slot } 不可用：alive[{ $slot } mod { $alive }]。
 }
move-entry-repicked-elsewhere = 它的 broker { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }，所以重选条目：{ $to }，而哈希答 { $hash }。
move-entry-changed = 它的条目从 { $from } 改为 { $to }，尽管 { $from } 存活。
move-entry-retired = 它的 broker { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }，条目被丢弃；{ $health ->
     [alive] 槽位 { $slot } 存活。
    *[other] 槽位 { $slot } 不可用：alive[{ $slot } mod { $alive }]。
 }
move-entry-lost = 它的条目不见了，尽管 { $broker } 存活：该组落到哈希层。
move-entry-differs = 它的第一个条目指向 { $to }，而哈希答 { $hash }。
move-entry-new = 它得到第一个条目：{ $to }。
move-rows-changed = broker 行的集合变了（之前 { $before }，现在 { $after }），而哈希对全部行取模。
move-first-alive = 之前没有存活的 broker；现在有 { $alive } 个，哈希又有答案了。
move-nobody-alive = 没有存活的 broker，所以哈希没有答案。
move-hash-not-asked = 它没有条目，而哈希不被询问。
move-hash-asked = 它没有条目，哈希又被询问。
move-divisor-changed = 除数从 { $before } 变为 { $after }。
move-home-back = 槽位 { $slot } 的 { $broker } 存活，哈希指向那里。
move-home-down = 槽位 { $slot } 的 { $broker } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }：哈希落到 alive[{ $slot } mod { $alive }]。
move-alternate-down = 槽位 { $slot } 的替补 { $broker } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }：哈希落到 alive[{ $slot } mod { $alive }]。
move-alternates-changed = 槽位 { $slot } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }：哈希落到 alive[{ $slot } mod { $alive }]，之前是 alive[{ $slot } mod { $before }]。
move-alternates-others = 槽位 { $slot } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }：哈希落到 alive[{ $slot } mod { $alive }]，而存活的 broker 与之前不同。

# The same for several groups.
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

# Why a group is coordinated where it is.
explain-entry-none = 版本 { $version } 中没有它的条目。
explain-entry = 版本 { $version } 中有它的条目：{ $broker }，epoch { $epoch }。
explain-entry-several = 版本 { $version } 中有它的 { $entries } 个条目。读取者用第一个：{ $broker }，epoch { $epoch }。
explain-hash = { $bytes } 字节的 FNV-1a 32 是 { $hash }（{ $hex }）。
explain-slot = { $hash } mod { $divisor } 行是槽位 { $slot }：{ $broker }。
explain-no-rows = 没有 broker 行，所以没有槽位。
explain-preferred-alive = { $broker } 存活：哈希答 { $broker }。
explain-preferred-down = { $broker } { $state ->
     [draining] 正在排空
     [dead] 已宕机
    *[gone] 已离开
 }。
explain-alternate = 替补：槽位 { $slot } mod { $alive } 个存活是 { $index }：{ $broker }。
explain-nobody-alive = 没有存活的 broker：哈希没有答案。
explain-answer-agrees = { $broker } 由条目负责协调；哈希的答案相同。
explain-answer-differs = { $broker } 由条目负责协调。哈希答 { $hash }：丢失条目会使该组迁移。
explain-answer-draining = { $broker } 由条目负责协调，但正在排空：下一次重新计算由哈希选定，哈希答 { $hash }。
explain-answer-dead = 它的条目指向已宕机的 { $broker }：下一次重新计算之前无人服务它，哈希答 { $hash }。
explain-answer-no-row = 它的条目指向没有行的 { $broker }：下一次重新计算之前无人服务它，哈希答 { $hash }。
explain-answer-hash = { $broker } 由哈希负责协调。
explain-answer-nobody = 没有 broker 协调它。

# What would change the coordinator.
change-health = { $broker } { $health ->
     [alive] 存活
     [draining] 排空
    *[dead] 宕机
 }
change-drop-entry = 没有它的条目
change-add-entry = 有指向 { $broker } 的条目
change-retarget-entry = 条目改为指向 { $broker }
counterfactual = { $changes }：由 { $coordinator } 协调
counterfactual-dead = { $changes }：无人提供服务，因为 { $coordinator } 已宕机
counterfactual-nobody = { $changes }：无人协调

# Steps of a plan and what it assumes.
plan-down = { $broker } 停止
plan-drain = { $broker } 排空
plan-back = { $broker } 启动
plan-add = 添加 { $broker }
plan-remove = 移除 { $broker }
plan-rule = 规则 { $rule } 改为 { $variant }
plan-verdict = { $groups } 个消费者组中有 { $touched } 个更换协调器，共迁移 { $moves } 次
plan-verdict-none = 没有消费者组更换协调器
plan-verdict-unknown = 已知的消费者组都不更换协调器，但输入不完整
plan-rebalances = { $count } 次重平衡。最慢的消费者组约 { $seconds } 秒后恢复稳定。
plan-unconsumed = 约 { $seconds } 分区·秒未被消费。
plan-unconsumed-at-least = 至少 { $seconds } 分区·秒未被消费。
plan-controller-killed = 控制器被强制终止。须等待其 Lease 过期，它的消费者组约 17 秒内无法提交位移或迁移。
plan-ends-elsewhere = { $count } 个消费者组最终位于另一个 broker。
plan-idle-offsets = 没有消费者的组迁移后，OffsetFetch 返回 -1，直到有消费者加入。位移不会丢失。
plan-if-replaced = 若每个 Pod 短暂离开 broker 列表，预计迁移 { $moves } 次（--how replace）。
plan-unserved = 在最差的一步之后，{ $count } 个消费者组没有运行中的协调器。
plan-missing-volume = 输入只有 assignment.json，没有位移文件，因此未固定的消费者组和所有分区均未知。请使用完整的卷。
plan-missing-files = 卷的副本不完整，可能缺少消费者组。请运行 kaas-orrery analyze 查看原因，并重新复制。
plan-missing-activity = { $count } 个消费者组的位移文件无法确定最后一次提交的时间，按不活跃计。请使用 --active all 或 --active FILE。
plan-excluded-activity = --active 排除了 { $count } 个可能有消费者的组。请去掉该选项，或在文件中列出活跃的组。
plan-missing-partitions = { $count } 次重平衡的未消费时间未知，因为相应的消费者组没有可用于统计分区的位移。可用 --partitions N 指定分区数。
plan-missing-outage = 某一步之后有消费者组没有协调器，持续时间未知。请至少保持一个 broker 运行。
plan-active-inferred = 活跃的消费者组（{ $count } 个）是在 assignment.json 中固定的组，或在其最近两个版本期间使用过的组。
plan-active-entries = 活跃的消费者组（{ $count } 个）是在 assignment.json 中固定的组。
plan-active-all = 所有消费者组（{ $count } 个）都是活跃的。
plan-active-these = 只有列出的消费者组（{ $count } 个）是活跃的。
plan-consumers = 每个活跃的组有 { $count } 个消费者（heartbeat.interval.ms={ $heartbeat }，session.timeout.ms={ $session }，max.poll.interval.ms={ $poll }），消费其已有位移的分区。
plan-assume-partitions = 没有位移的消费者组消费 { $count } 个分区。
plan-assume-sigterm = 重启的 broker 收到 SIGTERM，kaas 的处理与崩溃相同。它们仍留在 broker 列表中。
plan-assume-replaced = 重启的 Pod 收到 SIGTERM 并离开 broker 列表，其他 broker 上未固定的消费者组也会因此迁移。
plan-assume-sigkill = 被终止的 broker 收到 SIGKILL，在其消费者组迁移完成前保持停止。
plan-assume-drain = 排空只是假设：kaas 44f5471 在通告排空之前就已退出。
plan-assume-removed = 被移除的 broker 立即离开 broker 列表。若 kaas 先将其列为 dead，未固定的消费者组会在下一次分配时再次迁移。
plan-assume-settled = 消费者在下一步之前完成重新加入，且 broker 启动后即可连接。控制器停止后，由 id 最小的运行中 broker 接替。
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
 }；新版本
explore-recompute = 控制器重新计算；新版本
explore-recompute-gap = 控制器重新计算，没有报告提到 { $group }；新版本
explore-read = { $broker } 加载最新的分配
explore-sweep = { $broker } 清理内存
explore-join = 消费者在 { $broker } 上加入 { $group }
explore-leave = 最后一个成员在 { $broker } 上离开 { $group }
explore-delete = 在 { $broker } 上删除 { $group }
