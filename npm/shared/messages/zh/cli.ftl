### Messages of the command line (npm/cli). Arguments are strings; "1" selects the variant [one].

## Help. commander wraps long lines to the terminal. The details of a command end its help.

help-program =
    显示 kaas 和 Apache Kafka 4.4.0 中由哪个 broker 协调消费者组，以及原因。 只有 copy 和 guard 会访问集群： 它们通过你的 kubectl 或 Kafka 脚本读取集群， guard 还会运行你给出的步骤。 从不打开卷中的凭据。 结果写入 stdout，诊断信息写入 stderr。 设置 NO_COLOR 可关闭颜色。

    退出码：0 成功，1 检查未通过，2 输入有误，3 达到模拟上限。
help-title = { $title ->
    [Usage] 用法
    [Arguments] 参数
    [Options] 选项
    [Commands] 命令
   *[other] { $title }
}：
help-help = 显示命令的帮助
help-version = 显示版本
help-group = { $use ->
    [review] 准备设计评审
    [rollout] 检查集群并把关发布
   *[oncall] 学习与值班
}
help-cluster = kaas 卷（目录、归档或 assignment.json）， 或包含 kafka-topics 和 kafka-consumer-groups 输出的文件或目录；- 表示 stdin
help-volume = __cluster 目录、其父目录、 归档（tar、gzip、zstd、zip）或 assignment.json；- 表示 stdin
help-format = text（默认）、json 或 md
help-all = 同时显示说明、假设和所有行
help-redact = 将名称替换为 group-1、topic-3、broker-2 等
help-lang = en（默认）或 zh
help-now = 快照时间，如 2026-09-07T03:15:00Z 或 "now" （默认：最新的文件修改时间）
help-transaction-slots = chart 的 broker.txnState.numSlots （默认：根据卷推断）

help-copy = 保存集群的消费者组和 Offset 的快照
help-copy-details =
    通过你的 kubectl 读取 kaas， 或通过 Apache Kafka 的脚本读取 Kafka，不做任何更改。 其他命令和页面都能读取该归档， 它也是 Offset 的备份。

    退出码：0 成功，2 未写入快照，或快照中没有 Offset。

    示例：
      kaas-orrery copy --release prod -n kafka -o before.tar.gz
      kaas-orrery copy --bootstrap-server kafka:9092 -o before.tar.gz
help-copy-release = kaas：Helm release 名称
help-copy-namespace = kaas：命名空间（默认同 kubectl）
help-copy-context = kaas：上下文（默认同 kubectl）
help-copy-bootstrap-server = Kafka：broker 的 host:port，以逗号分隔
help-copy-command-config = Kafka：其脚本使用的客户端配置文件
help-copy-exec = Kafka：在别处运行其脚本，如 'kubectl exec -i kafka-0 --' 或 'ssh kafka-0'
help-copy-output = 新文件、目录（文件按时间命名）， 或 - 表示 stdout （默认：终端上为 .，否则为 -）
help-copy-timeout = 每次调用程序的时限（默认：5m）

help-guard = 运行发布中的一个步骤，造成损害则停止
help-guard-details =
    先获取快照以了解正常状态，再运行你的命令， 等待所有 broker 和分区副本恢复， 并持续获取快照，直到能判断是否有情况变差。 每份快照都会保留。只有你的命令会更改集群。 在 kaas 上，它会先等到可能迁移的组已有 75 秒没有提交。

    退出码：0 通过，1 集群未就绪、命令失败或有情况变差，2 无法判断。

    示例：
      kaas-orrery guard --release prod -n kafka --expect-restart -- \
        kubectl -n kafka delete pod prod-kaas-2
help-guard-command = 要运行的步骤，不经过 shell
help-guard-expect-restart = 只有观察到节点重启才算通过；若该步骤同时重启多个节点，请给出数量
help-guard-timeout = 步骤之前、期间和之后，以及滚动更新中每个 Pod 的最长等待 （默认：各 10m）
help-guard-output = 在何处创建存放快照的目录（默认：.）

help-analyze = 检查 kaas 或 Kafka 集群是否有问题
help-analyze-details =
    说明有什么问题以及首先该做什么。 指定 --fail-on 时，第一行给出通过、未通过或无法判断。

    退出码：0 成功，1 需要立即处理，或满足 --fail-on 的条件，2 输入有误、快照损坏，或数据不足以检查显式指定的 --fail-on。

    示例：
      kaas-orrery copy --release prod -n kafka -o now.tar.gz
      kaas-orrery analyze now.tar.gz --lang zh
help-analyze-fail-on = 达到此级别即以 1 退出：error（默认）、warning、info 或 none；或 "lag>N"，即 Kafka 表格中有消费者组的积压超过 N 条；可重复
help-analyze-require-healthy = 仅在所有 broker 存活且所有检查通过时成功： 降级或更严重时以 1 退出， 无法确定或不完整时以 2 退出
help-analyze-explain = 说明某个问题代码及其处理方法；不接受路径

help-explain = 解释消费者组的协调器
help-explain-details =
    显示协调该消费者组的 kaas broker、该组的问题、 每一步计算以及会使其迁移的最小变更。 需要 --volume 或 --brokers。 对 Apache Kafka，请指定 --flavor kafka，或将 kafka-topics --describe --topic __consumer_offsets 的输出作为 --volume。

    退出码：0 成功，2 输入有误。

    示例：
      kaas-orrery explain billing --volume volume.tar.gz
help-explain-group = 组 id；以短横线开头时在前面加 --，空 id 写作 ""
help-explain-brokers = 用 broker id 列表或 broker 数量代替卷； 消费者组按哈希放置
help-explain-flavor = kaas 或 kafka（默认取决于 --volume，否则为 kaas）
help-explain-partitions = 没有表格时使用的 offsets.topic.num.partitions（默认 50）
help-explain-path = 等同于 --volume
help-explain-dead = --brokers 中已宕机的 broker
help-explain-draining = --brokers 中正在排空的 broker

help-diff = 比较两份快照的 Offset 和积压
help-diff-details =
    列出丢失或回退的已提交 Offset，以及发生迁移的消费者组。 对两份 kafka-consumer-groups --describe 或 rpk group describe 的输出， 还会说明每个组是停滞、太慢还是正在追赶。

    退出码：0 通过，1 未通过，2 无法判断，或输入有误、已损坏。 指定 --restore 而未指定 --fail-on 时，0 表示恢复文件已写入或无需恢复。

    示例：
      kaas-orrery diff before.tar.gz after.tar.gz
help-ignore = 忽略 group=ID、topic=NAME、broker=ID 或 code=CODE； * 匹配任意文本，用逗号连接的名称须全部匹配；可重复
help-ignore-file = 每行一个此类条目的文件
help-diff-before = 较早的卷或表格：文件、目录、归档，或用 - 表示标准输入
help-diff-after = 较晚的卷或表格；按时间顺序给出多个，可列出每次迁移
help-diff-now = 较晚的卷快照的时间：RFC 3339 时间或 now；表格自带时间
help-diff-restore = 在该目录下为每个 Offset 丢失或回退的组写入一个 CSV 文件，并附带恢复脚本
help-diff-earlier = 一份更早的快照，用来了解各组原本的速度，以及哪些早已停止或丢失
help-diff-interval = 两份表格之间的时间，如 90s 或 5m（默认：取自表格上方 date 的输出或日志的时间前缀）
help-diff-fail-on = 有任何恶化（worse，默认）、Offset 丢失（lost）或回退（reset），或表格中有组为 stalled 或 slow 时以 1 退出，无法判断时以 2 退出；no-restart 同 worse，且没有重启迹象时以 2 退出；none 只报告；可重复

help-assign = 对消费者组运行分区分配器
help-assign-details =
    显示 Kafka 分配器分给每个成员的分区及原因。

    退出码：0 成功，2 输入有误。

    示例：
      kaas-orrery assign group.json --assignor sticky
help-assign-file = 包含该组主题和成员的 JSON 文件，或 kafka-consumer-groups --describe 的输出
help-assign-assignor = range（默认）、roundrobin、sticky、 cooperative-sticky、uniform 或 server-range；指定两个则进行比较
help-assign-group = 表格中有多个消费者组时，要分配的组
help-assign-example = 示例文件：

help-run = 运行场景并说明经过
help-run-details =
    对单个场景，说明消费者在何时经历了什么。报告每个未满足的预期及实际值。

    退出码：0 全部通过，1 预期未满足，2 输入有误，3 达到上限。

    示例：
      echo '{"{"}"scenario": 1, "name": "crash", "title": "Crash", "flavor": "kafka",
        "steps": [{"{"}"client": "start", "id": "c", "count": 2, "group": "billing"{"}"},
    {"    {"}"at": 22000, "client": "crash", "id": "c-1"{"}"}]{"}"}' > crash.json
      kaas-orrery run crash.json
help-run-paths = 场景文件，或从中查找 *.json 的目录
help-run-trace = 输出每个事件
help-run-seed = 生成成员 id 所用的种子，0 到 2^53-1
help-run-record = 重写文件，用实际值替换 "?" 占位符
help-run-all = 同时显示说明和假设；与 --record 一起使用时替换所有预期

help-twin = 对比两个系统、两种设计或两个场景
help-twin-fail-on = 与 --rule 一起使用：若有任何方面比 kaas 差，"worse" 使退出码为 1
help-twin-details =
    在两个系统中运行场景，统计客户端收到的响应， 并标明每项差异是设计使然还是缺陷。 在 Kafka 中，宕机的 broker 若 9 秒内未恢复即被接替。

    给出两个场景时，它说明哪一个对消费者的代价更小， 例如重启前先排空，还是把组固定到其他 broker。

    带 --rule 时，改为在场景或卷快照的集群上将该设计与 kaas 对比： 模拟崩溃、滚动重启和扩缩容，搜索被打破的保证，并检查升级过程本身。 --all 会附上代价和反例。

    退出码：0 成功，1 设计更差（使用 --fail-on 时），2 输入有误、没有对应场景或无法判定，3 达到上限。

    示例：
      kaas-orrery twin scenario.json
      kaas-orrery twin drain.json pin.json
      kaas-orrery twin snapshot/ --rule offsetsLoad=after-move
help-twin-file = 任一系统的场景文件；带 --rule 时也可以是卷快照
help-twin-other = 第二个场景，与第一个对比
usage-twin-two-files = --rule 只接受一个文件；要对比两种设计，请在各自的场景中写明 rules
help-rule =
    kaas 的一条改动规则；可重复。 以下是提案，其中 offsetsLoad=if-uncached 已被 kaas 采纳：
    { $proposals }
help-kaas-version = kaas 的版本：{ $versions }（默认：场景或快照的版本，否则为最新版本）
help-running-version = kaas 的版本：{ $versions }（默认：镜像标签或文件表明的版本）

help-open = 在 127.0.0.1 上提供页面
help-open-details =
    在 127.0.0.1 上提供页面并输出 URL。 卷由随机令牌保护，每次刷新时重新读取。

    退出码：卷无法读取或端口被占用时为 2。

    示例：
      kaas-orrery open volume.tar.gz --open
help-open-port = 端口，或 8080-8179 这样的范围 （取第一个空闲端口；默认：任意空闲端口）
help-open-open = 在默认浏览器中打开 URL

help-lab = 启动供真实 Kafka 客户端连接的测试集群
help-lab-details =
    在 127.0.0.1 上启动使用 Kafka 线路协议的模拟集群，以及实时显示它的页面。就绪后输出 bootstrap.servers 和页面地址。所有数据都在内存中，停止后即丢失。

    若在 -- 之后给出命令，则运行该服务（broker 地址位于 KAFKA_BOOTSTRAP_SERVERS），写入记录，依次注入每个 --fault，并打印对服务表现的结论。

    退出码：结论为失败时是 1；结论未知、输入无效或端口被占用时是 2。没有命令时，只有指定 --fail-on，结论才会影响退出码。

    示例：
      kaas-orrery lab --fault "kill coordinator" -- node service.js
help-lab-path = 作为起点的场景或卷
help-lab-command = 位于 -- 之后：要运行并评判的服务
help-lab-flavor = kaas 或 kafka（默认：场景指定的系统，否则为 kaas）
help-lab-brokers = broker 数量（默认：3）
help-lab-topic = 创建 topic；可重复（默认：events:6）
help-lab-config = broker 设置，写法与场景相同；可重复
help-lab-rule = kaas 的一条改动后的规则，例如 offsetsLoad=always 或 sweep=none；可重复
help-lab-drill = 从一起待诊断和修复的事故开始；奇数种子只需使用 kafka-consumer-groups
help-lab-port = 第一个 broker 的端口，其余依次递增（默认：任意空闲端口）
help-lab-page-port = 页面的端口（默认：任意空闲端口）
help-lab-no-page = 不提供页面
help-lab-save = 退出时将经过保存为场景
help-lab-listen = broker 绑定的地址（默认：127.0.0.1）；它们没有身份验证
help-lab-advertise = 告知客户端的主机及第一个 broker 的端口（默认：与绑定的相同）
help-lab-seed = 决定成员 ID（默认：随机）
help-lab-stall-after = 分区多久没有进展算作停滞（默认：45s）
help-lab-recover-within = 消费者组恢复的时限（默认：2m）
help-lab-produce = 每秒写入的记录数；可重复（有命令时默认：每个 topic 20 条）
help-lab-value = 这些记录的值；{ $id } 代表记录的 ID
help-lab-fail-on = stalled、unrecovered、unconsumed、skipped、lost、exited（合称 default）；repeated、two-owners、unclean-stop、"lag>N" 或 none；可重复
help-lab-format = 结论的格式：text 或 json
help-lab-fault = 要注入的故障，例如 "kill coordinator" 或 "crash instance"；可重复
help-lab-instances = 运行命令的实例数（默认：1）
help-lab-members = 等待的成员数（默认：每个实例一个）
help-lab-group = 命令有多个消费者组时，唯一要等待和评判的组
help-lab-prints-records = 命令在处理完每条记录后，将其值无缓冲地打印到 stdout
help-lab-timeout = 整个运行的时限（默认：10m）
help-lab-verbose = 在 stderr 输出每个事件
lab-summary = 系统：{ $flavor }。broker 数：{ $brokers }。topic 及分区数：{ $topics }
lab-classic-only = kaas 只支持经典消费者组协议。如需 group.protocol=consumer，请加上 --flavor kafka。
lab-running = 这是内存测试集群。按 Ctrl+C 停止，届时其中的记录将丢失。
lab-not-content = { $name } 必须是内容而不是路径；请用 { $reader } 读取
lab-port-range = 没有可供 { $name } 使用的端口，因为各 broker 使用连续端口，最大为 65535；请改用更小的端口
lab-saved = 已保存 { $path }。可用 kaas-orrery run 回放。
lab-saved-part = 已将前 { $seconds } 秒保存到 { $path }。其余部分超出场景文件的大小上限。
lab-save-taken = { $path } 在实验运行期间被改动，不会被替换。本次运行改为保存到 { $other }。
lab-page = 页面
lab-port-busy = { $name } 所需的端口 { $port } 已被占用；请停止占用它的程序或改用其他端口
lab-port = 无法为 { $name } 打开端口 { $port }（{ $reason }）；请改用其他端口
lab-drill-option = 演练自带集群，不能再设置 { $name }
lab-applied-but = 步骤已生效，但 { $reason }
lab-no-command = { $name } 需要一条命令，例如：kaas-orrery lab --fault "kill coordinator" -- node service.js
lab-excess = lab 最多接受一个路径。要运行命令，请在它前面加上 --
lab-any-group = 任意
lab-cannot-start = 无法启动 { $program }（{ $reason }）。命令不经过 shell 运行，请分别给出程序和每个参数
lab-waiting = 正在等待消费者组（{ $group }）稳定。所需成员数：{ $members }。
lab-not-stable = 消费者组（{ $group }）在 { $seconds } 秒后仍未稳定。所需成员数：{ $members }。各组成员数：{ $found }。{ $advice }
lab-check-topics = 客户端请求了不存在的主题：{ $names }。请更正名称，或用 --topic 添加这些主题
lab-check-members = 请检查 --group 和 --members，或用 --timeout 延长时间
lab-check-connection = 请检查服务是否连接到 KAFKA_BOOTSTRAP_SERVERS 中的 broker
lab-exited-early = 实例 { $instance } 在第一个故障之前就已退出（{ $status }）
lab-playing = 正在注入：{ $fault }
lab-second-run = 一个实验集群只能运行一次服务，因为其结论涵盖整个生命周期；请另行启动一个
lab-draining = 正在等待最后的记录被消费。
lab-timeout = 运行未在 { $seconds } 秒内结束，因此没有结论
lab-timeout-at-start = 运行未在 { $seconds } 秒内结束：{ $reason }
lab-interrupted = 运行被中断，因此没有结论。
lab-fault-no-command = 故障 { $fault } 作用于实例，只有 lab.run() 才有实例
lab-fault-instance = 故障 { $fault } 指定的实例不存在；实例编号为 1 到 { $instances }
lab-fault-windows = 故障 { $fault } 需要 SIGSTOP，而 Windows 没有该信号
lab-value-without-id = 记录的值必须包含 { $id }，实验集群才能知道哪些记录已被打印
lab-no-authentication = broker 正在 { $listen } 上监听，没有身份验证和加密。任何能访问该地址的人都可以读取、写入和删除其数据。
lab-needs-advertise = 客户端无法连接到 { $listen }；请将 advertise 设为它们访问本机所用的主机名
lab-needs-port = 对外公布的端口需要对应一个固定端口；请同时设置 port
lab-address = 无法在 { $host } 上监听，它不是本机的地址
lab-is-closed = 实验集群已关闭

help-export = 将页面或演示导出为文件
help-export-details =
    将页面作为可离线使用的单个 HTML 文件写入 stdout。 嵌入的卷包含组名和 Offset，不含凭据。

    退出码：0 成功，1 场景的某项预期未满足，2 输入有误，3 场景达到上限。

    示例：
      kaas-orrery export volume.tar.gz --html > orrery.html
help-export-path = 要嵌入的卷、Kafka 的表格或场景
help-export-html = 将 HTML 写入 stdout
help-export-markdown = 将场景的演示写入此目录：walkthrough.md 和每一步的 SVG

help-explore = 在所有事件顺序下检查不变式
help-explore-details =
    在小型 kaas 集群中搜索所有事件顺序： 用 2 个 broker 上的 1 个消费者组检查 offset，用 3 个 broker 上的 2 个消费者组检查归属。 报告成立的不变式，以及其余不变式的最短反例。 带 --rule 时，先说明该规则相对 kaas 修复和破坏了什么。 JSON 输出以场景形式给出反例，--format svg 把它们画出来。

    退出码：0 无论不变式是否成立，2 输入有误。

    示例：
      kaas-orrery explore --depth 4
      kaas-orrery explore --rule offsetsLoad=after-move
help-explore-file = 使用该场景的 "rules"（默认：kaas 的规则）
help-explore-depth = 最大事件数，1 到 9（默认：6）

help-learn = 学习值班课程
help-learn-details =
    给出症状并询问接下来会发生什么。使用 --answer 时模拟该故障， 并显示原因、处理方法和检查项。

    退出码：0 成功，1 回答错误，2 输入有误。

    示例：
      kaas-orrery learn move-rewinds-offsets
help-learn-lesson = 课程名称；省略则列出所有课程
help-learn-answer = 所选答案的编号

help-runbook = 查找错误信息或症状
help-runbook-details =
    列出与错误或问题相符的条目（最可能的在前），以及各自的处理方法和确认方法。要从日志中找出实际原因，请使用 diagnose。

    退出码：0 成功，1 没有匹配的条目，2 输入有误。

    示例：
      kaas-orrery runbook UNKNOWN_MEMBER_ID
help-runbook-text = 错误文本、日志行、条目 ID，或用自己的话描述的问题；省略则列出所有条目

help-drill = 找出并修复故障的隐藏原因
help-drill-details =
    模拟一次故障。请查看症状、指出原因并选择修复方法，随后会带着该修复再次模拟。

    退出码：0 成功，1 原因错误或修复无效，2 输入有误。

    示例：
      kaas-orrery drill 1 --flavor kaas --inspect all
help-drill-seed = 演练编号（默认为 1）
help-drill-flavor = 演练真实 kaas 的五种故障
help-drill-inspect = 显示一种证据，或用 "all" 显示全部
help-drill-cause = 指出原因
help-drill-fix = 应用一项修复；kaas 演练中为按顺序排列、以逗号分隔的操作

help-claims = 用模型检验文档中的论断
help-claims-details =
    列出 kaas 文档消费者组一章和 Kafka GroupCoordinator 概述中的论断及结论，并重新运行其证据。

    退出码：0 成功，1 证据无法复现，2 输入有误。

    示例：
      kaas-orrery claims --verdict false
help-claims-claim = 要完整显示的论断 id
help-claims-verdict = 只列出 holds、conditional、false 或 not-modelled
help-claims-scenario = 输出该论断的一个场景，供 kaas-orrery run 使用

## plan

help-plan = 预测 broker 变更的影响
help-plan-details =
    显示每一步迁移的消费者组，并估算对消费者的影响。 在 Apache Kafka 中，除非 --how 为 kill，重启均为受控关闭； 除表格显示为空的组外，消费者组均视为活跃。

    退出码：0 可以执行，1 必须先做某事或超过上限，2 无法判断或输入有误。

    示例：
      kaas-orrery plan volume.tar.gz --restart all --fail-on "unserved>0"
help-plan-steps = 步骤（可重复，按给定顺序执行；id 或 Pod 名以逗号分隔）：
help-plan-restart = 滚动重启这些 broker；"all" 表示按序号从大到小重启所有运行中的 broker；追加 :how=MODE 或 :batch=N 可仅设置这一步
help-plan-down = 强制终止 broker 并保持停止
help-plan-drain = 将 broker 标记为排空并保持运行
help-plan-add = 添加 broker
help-plan-remove = 永久移除 broker
help-plan-scale = 像 StatefulSet 一样按序号扩缩至 n 个 broker
help-plan-rule = 查看 kaas 的一条改动后的规则会带来什么，例如 placement=rendezvous；这样的计划不含命令
help-plan-how = 重启时 broker 的停止方式：crash（默认；SIGTERM，与 Kubernetes 相同）、replace（Pod 同时离开 broker 列表）、kill（SIGKILL）或 drain（假设）
help-plan-batch = 每批重启的 broker 数（默认：1）
help-plan-active = 有消费者的组：all、entries（在 assignment.json 中固定）或列出这些组的文件（默认：已固定或最近提交过）
help-plan-consumers = 每个活跃组的消费者数（默认：2）
help-plan-heartbeat = 消费者的 heartbeat.interval.ms（默认：3000）
help-plan-session = 消费者的 session.timeout.ms（默认：45000）
help-plan-poll = 消费者的 max.poll.interval.ms（默认：300000）
help-plan-partitions = 没有 Offset 的组的假定分区数
help-plan-fail-on =
    超过上限时以 1 退出；可重复：
    "moved>N"     所有步骤的迁移次数
    "touched>N"   至少迁移一次的组数
    "unserved>N"  没有协调器的组数
    "unowned>N"   未消费的分区·秒
    "recovery>N"  恢复稳定所需的秒数
    no-go         计划不能立即开始；无法判断时为 2（默认）
    none          计划不能开始时只报告，不失败
plan-step = 第 { $step } 步：{ $message }
plan-unknown-groups = --active 中有 { $count } 个组在卷中既没有条目也没有 Offset：{ $groups }
plan-progress = 正在模拟计划：第 { $steps } 步…

## Usage errors

usage-error = 错误：{ $message }
usage-help = 参见 kaas-orrery { $name } --help --lang zh
usage-help-program = 参见 kaas-orrery --help --lang zh
usage-unknown-command = 未知命令 '{ $name }'
usage-unknown-option = 未知选项 '{ $name }'
usage-similar = 是否想输入 { $name }？
usage-no-value = 选项 '{ $name }' 需要一个值
usage-no-option = 必须指定选项 '{ $name }'
usage-no-export-format = 必须指定选项 '--html' 或 '--markdown'
usage-conflict = 选项 '{ $name }' 不能与选项 '{ $other }' 同时使用
usage-excess = '{ $name }' 的参数过多：应为 { $expected } 个，实际为 { $got } 个
usage-missing = 缺少必需的参数 '{ $name }'
usage-ambiguous = { $name } 需要一个值；值以短横线开头时请写作 { $name }={ $value }
usage-value = { $name } 的值 "{ $value }" 无效；应为 { $known }
usage-scenario-not-figure = --scenario 输出 JSON。要绘图，请先保存，再使用 run FILE --format svg。
usage-requires = { $name } 需要与 { $other } 一起使用
usage-twin-needs-rule = { $file } 不是场景。要在快照上比较修改后的设计与 kaas，请加上 --rule，例如 --rule offsetsLoad=always。
usage-empty = { $name } 中有空名称
usage-source = kaas 必须指定 --volume 或 --brokers；Apache Kafka 请使用 --flavor kafka
usage-twice = broker "{ $name }" 在 --brokers 中出现了两次
usage-both = broker "{ $name }" 同时出现在 --dead 和 --draining 中
usage-finding = 未知的问题代码 "{ $id }"。是否想输入 { $closest }？其他问题的说明见 kaas-orrery runbook。已知代码：{ $known }
usage-claim = 未知的论断 "{ $id }"。是否想输入 { $closest }？kaas-orrery claims 可列出所有论断。
usage-explain = --explain 不能与路径（{ $path }）同时使用
usage-same-copy = diff 需要两份快照：步骤之前一份，之后一份
usage-stdin = 两个卷中只能有一个从 stdin 读取
usage-rule-twice = --rule 给 { $rule } 指定了两个值：{ $first } 和 { $second }。一个设计中每条规则只有一个值。
usage-steps = 计划至少需要一个步骤：{ $known }
usage-assignors = --assignor 接受一个分配器，或两个用于比较
usage-no-scenarios = { $path }：未找到 .json 文件
write-failure = { $reason ->
    [ENOSPC] 磁盘已满
    [EDQUOT] 磁盘配额已用完
    [EFBIG] 文件超过了大小上限
    [EROFS] 文件系统是只读的
    [EACCES] 没有权限
    [ENOENT] 所在目录不存在
   *[other] { $reason }
}
usage-write = { $path }：无法写入（{ write-failure }）
usage-exists = { $path } 已存在，不会被替换。请将其移走，或指定其他路径。
usage-port = 无法使用端口 { $port }（{ $reason }）；请用 --port 指定其他端口
usage-cluster = kaas 请指定 --release，Apache Kafka 请指定 --bootstrap-server
usage-step = 请将步骤的命令写在 -- 之后

## Copies of a running cluster

copy-failed = { $lost }，因为 { $name } 失败，状态为 { $status }：
copy-lost = { $lost ->
    [part] 快照缺少一部分
   *[all] 未写入快照
}
copy-without-quorum = 控制器没有应答，Kafka 的工具执行失败，因此这份快照缺少 { $items }。kaas-orrery analyze 会说明该怎么做。
copy-hidden-groups = 这份快照可能缺少消费者组。账号对集群没有 Describe 的 ACL，因此 Kafka 只列出它有权查看的组。
copy-without-offsets = 有分区离线，kafka-consumer-groups 执行失败，因此这份快照没有已提交的 Offset。kaas-orrery analyze 会指出该分区。
copy-without-directory = 卷中没有 __consumer_offsets 目录，因此这份快照没有已提交的 Offset。
copy-several-sets = 该 release 有多个 broker 的 StatefulSet：{ $items }。请把运行 kaas 的那个名称作为 --release 的值。
copy-timeout = { $lost }，因为 { $name } 未在 { $seconds } 秒内结束
copy-cut = { $lost }，因为 { $name } 的输出被截断或已损坏
copy-cannot-start = 无法启动 { $name }：{ $reason ->
    [ENOENT] 在 PATH 中未找到
   *[other] { $reason }
}
copy-no-scripts = 未找到 kafka-topics.sh。请将 Kafka 的 bin 目录加入 PATH，或用 --exec 在 broker 上运行脚本。
copy-no-remote-scripts = 通过 --exec 在 PATH 和 /opt 中均未找到 kafka-topics.sh。Apache 的 native 镜像不含脚本。
copy-unwritten = 无法写入 { $path }：{ $reason ->
    [EEXIST] 文件已存在，快照从不覆盖文件
   *[other] { write-failure }
}
copy-interrupted = 已中断
guard-kept = { $step ->
    [started] 快照保存在 { $directory }
   *[not-started] 步骤未运行。快照保存在 { $directory }
}
guard-until = { $waiting }将于 { $time } 超时。
guard-step-failed = { $name } 已结束，状态为 { $status }。
guard-step-hangs = { $name } 尚未结束，仍在运行（进程 { $pid }）。

## Diagnostics

no-browser = 无法启动浏览器，请手动打开该 URL。
refuted = { $id }：此证据已无法复现：{ $evidence }
recorded = { $file }：已录制
playing = { $file }：场景较长，可能需要几分钟
serving = 仅在本机提供服务。按 Ctrl+C 停止。
twin-snapshot = Apache Kafka 没有对应的卷，因此忽略该场景的快照。
unwritten = 无法写入输出（{ write-failure }）
progress-reading = 正在读取 { $path }：{ $megabytes } MB
progress-running = 正在运行 { $name }…
progress-waiting = 等待 { $seconds } 秒后获取下一份快照…
progress-analyzing = 正在分析消费者组…
progress-simulating = 正在模拟…
deploy-long = 这需要约 { $runs } 次较长的模拟，可能耗时数分钟。
progress-runs = 正在进行第 { $run } 次模拟，共 { $runs } 次…
progress-claims = 正在核对第 { $done } 条论断，共 { $total } 条…
progress-drawing = 正在绘制第 { $done } 步，共 { $total } 步…
progress-simulated = 正在模拟：{ $percent } %
progress-exploring = 正在搜索状态，最大深度 { $depth }：已有 { $states } 个…
progress-comparing = 正在对比设计：已完成 { $done } 项模拟和搜索，共 { $total } 项…
progress-writing = 正在写入结果：{ $megabytes } MB

## Tables

summary-next = 下一步
table-cell = { $name }：{ $text }
table-cell-separator = ；
summary-omitted = --all 还会显示：{ $names }。
run-simulated = 本次模拟
column-difference = 差异
column-assignment = 分配方案
column-kept = 保留
column-revoked = 撤销
column-request = 请求
column-response = 响应
column-rules = 规则

## analyze

analyze-placeholders = <> 中的词代表卷中的实际值。查看方法：kaas-orrery analyze VOLUME --all --lang zh

## explain

kafka-brokers-unused = 在 Apache Kafka 中，协调器不由 broker 列表决定，因此已忽略该列表。
kafka-group-option = --group 仅适用于 kafka-consumer-groups 的输出
kafka-kaas-option = { $name } 仅适用于 kaas，不适用于 Apache Kafka
kafka-interval-option = --interval 只适用于 Apache Kafka 管理工具的输出
kafka-not-a-volume = { $path }：不是 kaas 卷。这是 Apache Kafka 管理工具的输出，可用 analyze、explain、diff、plan 和 assign 读取。
kafka-one-volume = 参数过多：只有 Apache Kafka 管理工具的输出可以合并，而 { $path } 不是
kafka-other-flavor = --flavor 为 { $flavor }，但 --volume 是 { $found ->
    [kafka] Apache Kafka 管理工具的输出
   *[other] kaas 卷
}
kafka-partitions-option = --partitions 需要 --flavor kafka
explain-ignored = 未使用 { $path }：explain 读取一个卷或任意多份 Kafka 表格，而最后一个输入是 { $other }。

## diagnose

help-diagnose = 根据日志和配置查找消费者组的故障原因
help-diagnose-details =
    读取 Kafka broker、kaas 以及 Java、librdkafka、kafkajs、Go 和 Python 客户端的日志，说明每个消费者组的故障原因、证据和修复方法。--format md 和 --all 会附加时间线。

    退出码：0 没有已知故障，1 已诊断出故障或需要处理，2 输入有误、未识别任何内容或证据不足。

    示例：
      kaas-orrery diagnose consumer.log
help-diagnose-paths = 日志、.properties、管理工具的表格、卷，或包含它们的目录和归档；- 表示读取 stdin
help-diagnose-scenario = 将第一项诊断的重放写入这个新文件
diagnose-paste = 请粘贴日志，然后按 Ctrl-D。
diagnose-instead = { $path }：它看起来是日志或配置，请用 kaas-orrery diagnose 读取。
diagnose-scenario = 重放已写入 { $path }。将它拖入 kaas-orrery open 的页面即可观看。
diagnose-no-scenario = 没有重放，因此未写入 { $path }。

## diff


## assign

assign-redacted = 已脱敏的消费者组
assign-model = 模型
assign-scope = 这里模拟的是 Apache Kafka 4.4.0 的 Java 分配器。librdkafka 的 sticky 分配器结果不同。
assign-round = 第 { $round } 轮：{ $assignor }
assign-totals = { $partitions } 个分区：保留 { $kept } 个，迁移 { $moved } 个（其中 { $withheld } 个留到下一轮）；每个成员 { $least } 到 { $most } 个
assign-changed = 更换所有者的分区
assign-reason = { $why ->
    [kept] 原已持有
    [share] 在成员配额内
    [extra] 余数
    [rack] 同机架有副本
    [balanced] 该成员分区最少
    [moved] 原所有者分区较多
   *[withheld] 等待撤销后再分配
}
assign-exception = Kafka 的分配器抛出 { $exception }，所有成员都得不到分配。
assign-differences = 两个分配器在 { $count } 个分区上结果不同。

## deploy

help-deploy = 比较三种协议下的消费者滚动发布
help-format-svg = text（默认）、json、md，或 svg（输出图）
help-run-format = text（默认）、json（每个场景一行），或 svg（输出图）
help-run-group = 用于 svg：要绘制的消费者组（默认：中断最久的组）
help-run-at = 用于 svg：要绘制的虚拟时刻（默认：结束时）
usage-one-figure = --format svg 只能绘制一个场景，且不能与 --trace 同用。
help-deploy-details =
    模拟在 eager、cooperative 和 consumer（KIP-848）协议下滚动发布消费者组的消费者。

    示例：
      kaas-orrery deploy --consumers 4 --partitions 12
help-deploy-session = 会话超时（默认：45000）
help-deploy-heartbeat = 心跳间隔（默认：3000，KIP-848：5000）
help-deploy-max-poll = max.poll.interval.ms（默认：300000）
help-deploy-batch = 每批重启的消费者数（默认：1）
help-deploy-surge = 先启动新消费者，再停止旧消费者
help-deploy-produced = 每个分区每秒生产的记录数，0 表示空主题（默认：10）
help-deploy-processed = 用于 svg：每个分区每秒最多处理的记录数（默认：30）
help-deploy-compare-static = 同时模拟动态成员和静态成员
help-deploy-consumers = 组内的消费者数（默认：6）
help-deploy-partitions = 主题的分区数（默认：24）
help-deploy-downtime = 消费者从停止到启动的时间（默认：10000）
help-deploy-pause = 到下一个消费者停止的时间（默认：20000）
help-deploy-poll = 处理一个批次的耗时（默认：1000）
help-deploy-variation = 该耗时上下浮动的百分比（默认：30）
help-deploy-assign = 监听器接管每个分区的耗时（默认：0）
help-deploy-revoke = 监听器撤销每个分区的耗时（默认：0）
help-deploy-static = 为每个消费者设置 group.instance.id
help-deploy-manual = 关闭自动提交（如 Spring Kafka）
help-deploy-kill = 强制终止消费者，而不是正常关闭
help-deploy-flavor = kafka 或 kaas（默认：kafka）
help-deploy-scenario = 输出 eager、cooperative 或 consumer 的场景
deploy-option = { $name }：{ $message }

## twin

twin-summary = 客户端收到的响应（统计到最后一步之后一分钟）
twin-left-out = 在 { $system } 中没有对应操作的步骤：{ $steps }
twin-difference = { $differs ->
    [by-design] 设计使然
    [defect] 缺陷
   *[none] 无
}

## explore

explore-title = kaas { $version } 违反了 { $count } 个不变式中的 { $violated } 个
explore-compared = { $conclusion }（{ $rules }）
explore-repaired = 在此深度内已修复：{ $invariant }
explore-newly-broken = 只有未改动的 kaas 能保持：{ $invariant }
explore-bounds = { $subject ->
    [offsets] Offset
   *[ownership] 归属
}：已检查 { $brokers } 个 broker、{ $groups } 个消费者组的 { $states } 个状态，最大深度 { $depth }。
explore-holds = 在所有这些状态下都成立的不变式
explore-violated = 违反：{ $invariant }
explore-deeper = 在两个 broker、一个组时，经过 { $events } 个事件后违反：{ $invariant }

## learn

learn-begin = 开始：kaas-orrery learn { $name } --lang zh
learn-chapter = { $title }（{ $length }）
learn-answer = 回答：kaas-orrery learn { $name } --lang zh --answer N
learn-next = 下一课：kaas-orrery learn { $name } --lang zh
learn-correct = 正确，与模拟结果一致。
learn-incorrect = 回答错误。正确答案是“{ $answer }”
learn-remedy = 处理方法：{ $remedy }
learn-checks = 如需确认，请检查：

## runbook

runbook-index = 值班手册（最常见的原因在前）
runbook-usage = 按 ID、错误文本或症状查找：kaas-orrery runbook 消息重复消费
runbook-matches = 匹配的条目：{ $count } 个
runbook-open = 按 ID 查看其中一条，或用 --all 查看全部
runbook-none = 没有匹配的条目。请换一种说法，或把整个日志交给：kaas-orrery diagnose FILE
runbook-guess = 仅为猜测：最接近的条目也只涉及问题的一部分

## drill

drill-title = 演练 { $seed }
drill-step-inspect = 1. 查看症状：kaas-orrery drill { $seed } --lang zh --inspect ID
drill-step-cause = 2. 指出原因：kaas-orrery drill { $seed } --lang zh --cause ID
drill-step-fix = 3. 应用修复：kaas-orrery drill { $seed } --lang zh --fix ID
drill-diagnosis = kaas-orrery 对此故障给出的结论
drill-repeated = 被处理两次的记录：{ $count }
drill-step-order = 3. 排列操作顺序：kaas-orrery drill { $seed } --lang zh --fix ID,ID,…
drill-empty = 故障期间没有任何记录。
drill-correct = 原因正确。
drill-incorrect = 这不是原因。请把证据与该原因的表现对照：
drill-worked = 修复有效。
drill-failed = 修复无效。
drill-advice = 在真实集群上
drill-next = 下一个演练：kaas-orrery drill { $seed } --lang zh

## claims

claims-title = { $count } 条论断
claims-about = 关于 { $document ->
    [kafka] Apache Kafka
   *[kaas] kaas
} 的论断
claims-column-verdict = 结论
claims-column-id = 论断
claims-column-statement = 内容
claims-verdict = { $verdict ->
    [holds] 成立
    [conditional] 有条件成立
    [false] 不成立
   *[not-modelled] 未建模
    }
claims-separator = ，
claims-labelled = { $label }：{ $text }
claims-more = 原因和依据：kaas-orrery claims CLAIM --lang zh
claims-source = 出处：{ $document }，第 { $places } 段
claims-for = 支持的证据
claims-against = 相反的证据
claims-reproduce = 复现方法
claims-invariant-holds = 任何 { $events } 个事件都不会破坏 { $invariant }
claims-invariant-breaks = { $events } 个事件即可破坏 { $invariant }
claims-brokers = { $all } 个 broker（其中 { $alive } 个存活）
claims-moves = 从 { $from }变为 { $to }时，{ $groups } 个组中有 { $moved } 个迁移
