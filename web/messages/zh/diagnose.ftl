## Without a volume

diagnose-start-title = 我的消费者组出了什么问题？
diagnose-start-lead = 拖入日志或集群的快照，查看谁受影响以及如何处理。同时拖入两份快照，可查看哪些情况变差了。
diagnose-drop = 在此粘贴文本或拖放文件
diagnose-formats = Kafka、kaas 或 Java、librdkafka、kafkajs、Go 和 Python 客户端的日志；.properties 文件；Kafka 管理工具的输出；kaas 的卷或其 assignment.json
diagnose-sample = 试用示例卷
diagnose-secrets = 不会存储日志，也不会读取卷中的凭据。
diagnose-copy-title = kaas：获取卷的快照
diagnose-copy-hint = 每条命令只读取集群，并生成一个归档，可直接拖放到此处。kaas-orrery 的安装方法见项目的 README。

## Tabs and actions

diagnose-tabs = 报告
diagnose-findings = 诊断结果
diagnose-groups = 消费者组
diagnose-snapshot = 快照
diagnose-simulate = 查看集群
diagnose-plan = 规划重启
diagnose-export = 导出诊断结果
diagnose-set-time = 设置快照时间
diagnose-is-backup = 如果这份快照是最近的，保留它作为备份即可。

## Findings

diagnose-all = 全部
diagnose-by-effect = 诊断结果（按对消费者的影响）
diagnose-accepted = 已接受
diagnose-ignore-list = 忽略列表
diagnose-ignore-entries = 每行一个条目，与 --ignore-file 相同
diagnose-ignore-save = 保存为 ignore.txt
diagnose-resolved = 自上一个快照以来已解决
diagnose-search = 搜索诊断结果
diagnose-no-findings = 没有可显示的诊断结果。
diagnose-show-more = 显示更多同类结果（{ $count }）
diagnose-next = 下一条诊断结果
diagnose-previous = 上一条诊断结果
diagnose-why = 影响：
diagnose-repaired = 修复后的文件：
diagnose-empty-file = 文件为空。
diagnose-show-group = 在集群中查看 { $group }
diagnose-show-offsets = 查看 Offset
diagnose-copy-finding = 复制此结果
diagnose-accept = 接受为已知问题
diagnose-reopen = 取消接受
diagnose-accept-hint = 在此浏览器中，该诊断结果不再计入，与 --ignore 相同。

## Groups

diagnose-filter = 筛选
diagnose-search-groups = 搜索消费者组
diagnose-group-count = 共 { $total } 个组，显示 { $shown } 个
diagnose-offsets = Offset 数
diagnose-fence = 写入版本
diagnose-pinned = 已固定
diagnose-by-hash = 按哈希
diagnose-differs = 固定与哈希不一致
diagnose-unreadable = 无法读取
diagnose-in-cluster = 在集群中查看
diagnose-close-group = 关闭所选的组
diagnose-committed = 已提交的 Offset
diagnose-offset = Offset
diagnose-no-file = 此快照中没有该组可读取的 Offset 文件。

## Snapshot

diagnose-settings = 分析设置
diagnose-version-either = 未知：两个版本的问题都计算在内
diagnose-version-of-image = 此快照记录了版本，按 kaas { $version } 判断。
diagnose-time = 快照时间
diagnose-time-hint = 获取快照的时间，例如 2026-09-07T03:15:00Z。用于判断哪些事务已超时。
diagnose-time-error = 请按示例输入日期、精确到秒的时间和时区。
diagnose-slots = 事务槽位数
diagnose-slots-hint = 即 broker 的 KAAS_TXN_NUM_SLOTS。留空则根据文件推断。
diagnose-slots-error = 请输入不小于 1 的整数。
diagnose-inferred = { $value }（推断）
diagnose-unknown = 未知
diagnose-analyse = 重新分析
diagnose-files = 已读取 { $count } 个文件，共 { $bytes } 字节。
diagnose-epoch = 控制器 epoch 为 { $epoch }。
diagnose-empty-directories = 文件夹选择器会忽略空目录；如需包含，请拖放文件夹或打开归档。
