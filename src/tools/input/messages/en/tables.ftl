## Reading Kafka's admin tables

tables-at = { $file }, line { $line }: { $reason }
tables-nothing = Found no description of a topic or a group. Expected an archive from kaas-orrery copy, or the output of kafka-topics, kafka-consumer-groups, rpk group or kcat -L.
# shared
tables-command-failed = A command failed or was interrupted here. Run it again. If it timed out, describe __consumer_offsets: a partition may be offline.
tables-field = The field { $field } is missing or invalid. The line is probably cut off; copy the output again.
tables-topic-row = This line is cut off, reformatted or not a row. Save the output of kafka-topics unchanged.
tables-quorum-cut = The table of the controller quorum is cut off or damaged. Run kafka-metadata-quorum describe --replication again.
tables-quorum-status = The output of kafka-metadata-quorum describe --status is not read, because it does not say which controller is behind. Give the output of describe --replication instead.
tables-other-origin = This table has a group that an earlier table has too. It is quoted or lies in another folder, so it may be the older one. Give only one of them.
tables-excess-partition = Partition { $partition } is listed twice or exceeds PartitionCount.
tables-missing-partitions = The table is cut off or filtered: it has { $found } of { $count } partitions, and partition { $partition } is the first that is missing. Copy the whole output.
tables-no-topic-header = The table is cut off or filtered: the line with PartitionCount is missing above this one. Copy the whole output of kafka-topics --describe --topic __consumer_offsets.
# shared
tables-other-cluster = This description of __consumer_offsets has another TopicId than the previous one. It is from another cluster, or the brokers have lost their data. Give one cluster at a time.
tables-header = This header is cut off, or is not one of kafka-consumer-groups --list or --describe.
tables-other-offsets = This table is not read, because it has no committed offsets. It may be one of a share group, of kafka-streams-groups without --verbose, or of --reset-offsets.
tables-no-header = The table is cut off: this row has no header above it.
tables-no-rows = The table is cut off: this header has no rows.
tables-row = This line does not match the columns of its table and was skipped. It may be cut off or wrapped, have a rounded or split number, or have a lag or total that the other numbers contradict. Redirect the output to a file.
tables-missing-lag = The rows of this table add up to less than TOTAL-LAG, so some are missing. Copy the whole output.
tables-unnamed-twice = This table names no group and replaces an earlier one that names none. Paste each with its command, or compare them with kaas-orrery diff.
tables-not-a-volume = It is output of Apache Kafka's admin tools, which analyze, explain, diff, plan and assign read.

## The verdict

# shared
tables-needs-min-isr = min.insync.replicas is unknown, so it was not checked whether commits succeed. The Configs line is cut off or missing, or is from a tool that omits the setting. Redirect the output of kafka-topics --describe --topic __consumer_offsets (2.8 or later, with --bootstrap-server) to a file.
