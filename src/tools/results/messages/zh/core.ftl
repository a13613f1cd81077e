analyze-affected = 受影响的消费者组：{ $groups }
analyze-brokers = Broker
analyze-finding = { $severity ->
    [error] 错误
    [warning] 警告
   *[info] 提示
}：{ $code }{ $count ->
    [1] {""}
   *[other] （{ $count } 条）
}
analyze-groups = 消费者组
analyze-hashed = 哈希
analyze-no-file = 无文件
analyze-note = { $message }[{ $code }，共 { $count } 条]
analyze-notes = 提示
analyze-other-steps = 每项检查结果和提示
analyze-other-tables = 所有表格
analyze-pinned = 固定
analyze-redacted = 名称均为化名，其编号不是 Pod 序号。操作 Pod、消费者组或文件之前，请去掉 --redact 重新运行。
analyze-totals = 共 { $errors } 个错误，{ $warnings } 个警告。
analyze-transactions = 事务{ $slots ->
    [unknown] {""}
   *[other] （{ $slots } 个槽位）
}
analyze-unavailable = { $broker }（不可用）
analyze-unreadable = 无法读取
column-after = 之后
column-assignor = 分配器
column-before = 之前
column-broker = broker
column-cannot-commit = 无法提交
column-consumed = 已消费
column-coordinator = 协调器
column-epoch = epoch
column-findings = 问题
column-from = 从
column-groups = 消费者组
column-hash = 哈希结果
column-health = 状态
column-home = 首选 broker
column-in-sync = 同步副本
column-lag = 积压
column-lag-after = 之后的积压
column-lag-before = 之前的积压
column-leaders = leader 分区
column-members = 成员
column-moves = 迁移
column-offsets = Offset 数
column-partition = 分区
column-partitions = 分区数
column-pinned = 已固定
column-placement = 放置方式
column-produced = 已生产
column-producer = 生产者 id
column-reason = 原因
column-rebalances = 重平衡
column-replicas = 副本
column-slot = 槽位
column-state = 状态
column-step = 步骤
column-to = 到
column-topic = 主题
column-transaction = 事务 id
column-transactions = 事务
column-trend = 趋势
column-type = 类型
column-unconsumed = 未消费
column-unserved = 无协调器
diff-changes = 其他变化
diff-compared = 比较对象：{ $paths }
diff-coordinators = 变更的协调器
diff-fail-on-volume = kaas 卷没有日志末端 Offset，因此看不出停滞或太慢的组。请使用条件 worse、lost 或 reset，或比较两份 kafka-consumer-groups --describe 的输出。
diff-known = 已知问题的详情
diff-lost = 丢失的 Offset
diff-moves-between = { $paths } 中变更的协调器
diff-moves-under = { $paths } 中变更的协调器，assignment 版本为 { $version }，写于 { $time }
diff-needs-pair = 恢复、脱敏和时间间隔只适用于两份快照。请比较两份快照，或去掉该选项。
diff-other-loss = 这组快照的第 { $old } 份与第 { $new } 份之间有 Offset 丢失或回退。请比较这两份。
diff-needs-two = 比较至少需要两份快照。
diff-only-after = 仅在第二个卷中：{ $count }
diff-only-before = 仅在第一个卷中：{ $count }
diff-other-problems = 其他问题
diff-reset = 回退的 Offset
diff-tables-after = 仅在第二份表格中的组：{ $count }
diff-tables-before = 仅在第一份表格中的组：{ $count }
diff-trend = { $trend ->
    [stalled] 停滞
    [slow] 太慢
    [reset] 已重置
    [catching-up] 正在追赶
    [caught-up] 已追上
   *[unknown] 未知
}
diff-unknown-after = 在不完整的第二个快照中未找到：{ $count }
diff-unknown-before = 在不完整的第一个快照中未找到：{ $count }
explain-changes = 哪些变更会使该组迁移
explain-changes-none = 任何一项或两项变更都不会使其迁移。
explain-changes-skipped = 未搜索：broker 数量过多。
explain-kafka = Apache Kafka 则不同：协调器是 __consumer_offsets-{ $partition } 的 leader（按默认的 50 个分区）。请使用 --flavor kafka。
explain-lookup = kaas 如何选择协调器
explain-no-volume = 这里假设 assignment.json 未固定该组。可用 --volume 核实。
explain-problems = 该组有 { $errors } 个错误、{ $warnings } 个警告。
explain-redacted = 名称均为化名，组 ID 的哈希已隐藏。
explain-served = 在 kaas 中，消费者组 { $group } 的协调器是 { $broker }（{ $health }）
explain-unserved = 在 kaas 中，消费者组 { $group } 没有可用的协调器
gate-no-condition = 已读取输入，未检查任何条件。
kafka-answer-differs = 此结果适用于 kaas，对 Apache Kafka 不成立。Kafka 请使用 --flavor kafka。
kafka-brokers = Broker 及其消费者组和 __consumer_offsets 分区
kafka-find-leader = 查看当前 leader
kafka-lag = 积压（记录数）
kafka-lag-members = 积压最多的成员
kafka-lag-partitions = 积压最多的分区
kafka-lag-topics = 积压最多的主题
kafka-legend = 短横线表示表格中没有该值。
kafka-lookup = Apache Kafka 如何选择协调器
kafka-redacted = 消费者组、主题、成员和文件均为化名。Broker ID 和分区是真实值。
plan-assumptions = 假设
plan-costs = 每一步的迁移和代价
plan-errors = 预计的错误响应：{ $errors }。
plan-legend = { $unconsumed ->
    [false] 各 broker 列为消费者组数。
   *[true] 未消费时间以分区·秒计。各 broker 列为消费者组数。
}
plan-net-moves = 最终位于另一个 broker 的消费者组
plan-start = 开始
plan-steps = 每一步的影响
plan-unknown = 未知
plan-variants = 对比：错误的规则变体
show-state = { $health ->
    [alive] 存活
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 不在列表中
}
show-unknown = 未知
