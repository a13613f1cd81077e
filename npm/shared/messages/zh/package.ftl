### The package's messages that the command line can show. Errors in library arguments are in English only.

place-text = { $message }（{ $path }，第 { $line } 行，第 { $column } 列）
place-path = { $message }（{ $path }）
volume-missing = { $path }：文件或目录不存在（{ $reason }）
volume-not-found = { $path }：未找到 kaas 的协调状态，也未找到 Apache Kafka 的表格。请使用 kaas-orrery copy，它会在 /data/__cluster 或 /cluster 中找到该状态。
volume-closed = { $path }：无法打开目录（{ $reason }）
volume-link = { $path }：不跟随卷内的链接。请直接指定链接的目标。
volume-not-a-file = { $path }：不是目录、普通文件或管道
usage-file = { $path }：无法读取（{ $reason }）
problem-read = 无法读取（{ $reason }）
diagnose-too-many = 文件和目录超过 { $limit } 个。请指定日志文件或更小的目录。
diff-earlier-needs-worse = 只有 --fail-on worse 和 --restore（库：failOn、restore）会读取更早的快照。
diff-mixed = { $name } 是 Apache Kafka 管理工具的输出，而另一个输入不是。请比较两个 kaas 卷或两份表格。
