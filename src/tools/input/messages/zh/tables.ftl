## Reading Kafka's admin tables

tables-at = { $file } 第 { $line } 行：{ $reason }
tables-nothing = 未找到任何主题或消费者组的描述。需要 kaas-orrery copy 生成的归档，或 kafka-topics、kafka-consumer-groups、rpk group、kcat -L 的输出。
tables-command-failed = 命令在此失败或被中断。请重新运行。如果是超时，请查看 __consumer_offsets 的描述：可能有分区离线。
tables-field = 字段 { $field } 缺失或无效。该行可能被截断，请重新复制输出。
tables-topic-row = 此行被截断、格式已改变或不是表格行。请原样保存 kafka-topics 的输出。
tables-quorum-cut = 控制器仲裁的表格不完整或已损坏。请重新运行 kafka-metadata-quorum describe --replication。
tables-quorum-status = 不读取 kafka-metadata-quorum describe --status 的输出，因为它没有说明哪个控制器落后。请改为提供 describe --replication 的输出。
tables-other-origin = 此表中的某个组在前面的表中也有。此表是引用的内容或位于另一个文件夹，因此可能更旧。请只提供其中一个。
tables-excess-partition = 分区 { $partition } 重复出现或超出 PartitionCount。
tables-missing-partitions = 表格被截断或经过过滤：{ $count } 个分区中只有 { $found } 个，第一个缺失的是分区 { $partition }。请复制完整输出。
tables-no-topic-header = 表格被截断或经过过滤：此行之前缺少含 PartitionCount 的行。请复制 kafka-topics --describe --topic __consumer_offsets 的完整输出。
tables-other-cluster = 此 __consumer_offsets 描述的 TopicId 与前一个不同：它来自另一个集群，或 broker 已丢失数据。请一次只提供一个集群。
tables-header = 此表头被截断，或不属于 kafka-consumer-groups --list 或 --describe。
tables-other-offsets = 此表格没有已提交的 Offset，因此不予读取。它可能来自 share group、未加 --verbose 的 kafka-streams-groups 或 --reset-offsets。
tables-no-header = 表格被截断：此行之前没有表头。
tables-no-rows = 表格被截断：此表头之后没有数据行。
tables-row = 此行与表格的列不匹配，已跳过。它可能被截断或折行、含有被舍入或拆开的数字，或其积压、合计与其他数字矛盾。请将输出重定向到文件。
tables-missing-lag = 此表各行之和小于 TOTAL-LAG，说明缺少部分行。请复制完整输出。
tables-unnamed-twice = 此表未指明消费者组，并替换了前一张同样未指明组的表。请连同命令一起粘贴，或用 kaas-orrery diff 比较。
tables-not-a-volume = 这是 Apache Kafka 管理工具的输出，可用 analyze、explain、diff、plan 和 assign 读取。

## The verdict

tables-needs-min-isr = min.insync.replicas 未知，因此未检查提交能否成功。Configs 行被截断或缺失，或来自不显示该设置的工具。请将 kafka-topics --describe --topic __consumer_offsets（2.8 及以上，使用 --bootstrap-server）的输出重定向到文件。
