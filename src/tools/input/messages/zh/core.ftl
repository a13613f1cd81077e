## Input files, lists and names

volume-nothing = { $path }：输入为空。请检查生成它的命令是否成功。
volume-secret = { $path }：凭据和 ACL 文件永远不会被读取。
volume-no-archive = { $path }：不是可读取的归档。{ $reason }
volume-no-volume = { $path }：未找到 kaas 的协调状态，也未找到 Apache Kafka 的表格。请使用 kaas-orrery copy，它会在 /data/__cluster 或 /cluster 中找到该状态。
volume-unread = { $path }：无法读取：{ $reason }。
volume-several = { $path }：找到多个快照（{ $folders }）。请一次只提供一个，或用 kaas-orrery diff 比较其中两个。
volume-pipe = { $path }：通过管道传入的 zip 归档必须能放入内存，且最多 { $limit } 字节。请先保存为文件，或改用 tar。
volume-foreign = { $path }：不是 kaas 卷。{ $reason }需要 kaas-orrery copy 生成的归档、__cluster 目录、它的归档或 assignment.json。Apache Kafka 请提供 kafka-topics 或 kafka-consumer-groups 的输出。
volume-other-table = { $path }：这张积压表来自不受支持的工具。请使用 kafka-consumer-groups --describe --all-groups 或 rpk group describe。
input-unknown = 支持的格式为 .tar、.tar.gz、.tar.zst 和 .zip。
input-unsupported = 不支持 { $format } 格式。请先解压，或使用 .tar、.tar.gz、.tar.zst 或 .zip。
input-not-plain = 这是带格式的文档（{ $format }），不是纯文本。请把其中的文字另存为纯文本，或者把工具的输出重定向到文件。
input-refused = { $path }：未读取。{ $reason }
input-long-window = 其 zstd 窗口超过 128 MiB 的上限。请不带 --long 重新压缩，或先用 zstd -d --long=31 解压。
input-nested = 其中的归档超过 8 个，或嵌套超过一层。请先解包。
input-quoted-table = { $path }：这张表位于 JSON 字符串中，例如 Ansible 的 stdout_lines。请改为保存该工具的原始输出。
input-shortened = { $path }：这个 assignment.json 被删节了：其中一部分被截断或被省略号或注释代替。请获取完整的文件。
input-wrapped = { $path }：这份 assignment.json 的行被折行，字符串因此断开。请获取文件本身。
input-reencoded = 它被转换成了 UTF-16 或 UTF-8 文本（Windows PowerShell 的 ">" 会这样做），二进制数据已损坏。请在 cmd.exe 或 PowerShell 7.4 及以上版本中重新保存。
input-encoding = { $path }：第 { $line } 行不是 UTF-8，或文件混用了多种编码。请将整个文件保存为 UTF-8。
input-not-text = { $path }：需要文本文件，但这是归档、电子表格等二进制数据。
input-is-scenario = 这是一个场景，可用 "kaas-orrery run" 运行。
input-is-offsets = 这是单个消费者组的 Offset 文件。
input-is-log = 它看起来是日志或配置，请用 kaas-orrery diagnose 读取。
input-is-text = 这是以 { $line } 开头的文本。
input-is-other-json = 它不是包含 controllerEpoch 和 assignmentVersion 的 JSON 对象。
repair-encoding = 文件是 { $encoding } 编码（PowerShell 保存文本的方式），已转换。在卷上 kaas 只接受 UTF-8。
repair-byte-order-mark = 已忽略字节顺序标记（BOM）。如果卷上的文件也带有它，kaas 会拒绝该文件。
repair-notice = 已忽略数据前后的文本，例如 kubectl 的消息、提示符或代码块标记。如果卷上的文件也有这些文本，kaas 会拒绝该文件。
repair-unsafe-paths = 已忽略带绝对路径或 ".." 的归档条目。
gap-assignment-only = 只提供了 assignment.json，因此 Offset、事务和未固定的消费者组均未知。kaas-orrery copy 可保存整个卷。
gap-assignment-cut = 这份 assignment.json 快照为空或被截断。kaas 以原子方式替换该文件，因此很可能是获取快照失败。请获取整个卷的快照来确认。
gap-no-offsets = 没有 __consumer_offsets 目录：可能还没有消费者组提交过 Offset，也可能是快照缺少该目录。
input-unread-archive = 未读取：与卷打包在一起的归档 { $items }。
gap-incomplete = { $path } 的快照不完整：{ $reason }。
gap-unread-files = 有 { $count } 个文件未读取。第一个是 { $path }：{ $reason }
problem-link = 不跟随链接，因为它可能指向卷之外
problem-special = 不是普通文件或目录
problem-size = 文件有 { $bytes } 字节，上限为 { $limit }
problem-total = 输入超过了 { $limit } 字节的上限
problem-count = 只列出了前 { $limit } 个文件和目录
problem-offsets = 卷中已提交的 Offset 超过了 { $limit } 个的上限
problem-sparse = 不解包稀疏文件
problem-encrypted = 文件已加密
problem-method = 不支持 zip 压缩方法 { $method }，请使用 deflate
problem-absolute = 它在归档中是绝对路径，请用相对路径打包
problem-leads-out = 它在归档中的路径包含 ".."
problem-long-name = 它在归档中的路径超过 { $limit } 字节
problem-twice = 归档中有多个条目使用此路径
problem-damaged = 归档条目被截断或已损坏
problem-unpacked = 归档解压后超过了 { $limit } 字节的上限
problem-broken = 归档{ $at ->
    [0] {""}
   *[other] 在第 { $at } 字节之后
}被截断或已损坏；请重新获取快照，不要使用 kubectl 的 -t 选项
problem-utf16 = 文件是 UTF-16 编码（PowerShell 的 ">" 会这样写入）；kaas 只读取 UTF-8，请用 kaas-orrery copy 重新获取快照
problem-encoding = 第 { $line } 行不是 UTF-8，或文件混用了多种编码；请将整个文件保存为 UTF-8
problem-name = 名称不是 UTF-8，显示时使用了替换字符
manifest-invalid = kaas-orrery.json 在第 { $line } 行第 { $column } 列被截断或无效；请重新获取快照
manifest-format = kaas-orrery.json 的格式为 { $format }，此版本无法读取；请升级 kaas-orrery
manifest-other-cluster = 这些快照来自两个集群：其清单中的 release 或命名空间不同。
manifest-no-volume = 这些文件与 kaas-orrery.json 所列的不符；请重新获取快照
manifest-second = 这是第二份快照。请一次只给出一份，或用 kaas-orrery diff 比较两份。
manifest-no-part = 其中列出了 { $name }，但快照中没有。请用 kaas-orrery copy 重新获取快照。
manifest-no-error = 它记录了某个工具执行失败，但没有任何表格包含该错误。请用 kaas-orrery copy 重新获取快照。
list-header = 列表带有表头；已从 { $column } 列读取消费者组 ID。
list-first-column = 列表是一张表；已从第一列读取消费者组 ID。
list-separated = 部分行被拆分为多个消费者组 ID。如果 ID 本身包含分隔符，请使用 JSON 数组。
list-empty = 列表中没有消费者组 ID。
list-command-failed = 这是错误消息，不是消费者组列表：{ $line }
list-unclosed-quote = { $line } 这一行的引号未闭合。如果 ID 包含引号或换行，请使用 JSON 数组。
list-settings = 这是配置文件，不是消费者组列表。其中可能含有密码，因此不显示任何内容。形如 key=value 的 ID 请使用 JSON 数组。
list-no-column = 表头 { $line } 中没有名为 GROUP 的列。
list-json = 需要字符串组成的 JSON 数组。第 { $line } 行：{ $reason }
list-too-long = 列表超过了 { $limit } 项的上限。
broker-is-a-number = "{ $number }" 是数字，不是 broker ID。请给出新 broker 的名称，或用 --scale 设置 broker 数量。

file-not-utf8 = 它不是 UTF-8。
file-without-text = 没有给出文本
