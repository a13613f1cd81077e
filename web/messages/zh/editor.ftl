## Panel

editor-add = 添加
editor-remove = 移除 { $id }
editor-kaas-only = 此项仅适用于 kaas。在 Apache Kafka 中，组所在的 __consumer_offsets 分区的 leader 就是它的协调器。
editor-show-kaas = 显示 kaas

## Brokers and topics

editor-brokers = Broker
editor-broker-id = 新 broker 的 ID
editor-slot = 槽位 { $slot }
editor-brokers-hint = 在 kaas 中，添加或移除 broker 会改变哈希槽位的数量。被终止的 broker 保留其槽位。
editor-topics = 主题
editor-topic-name = 新主题
editor-partitions = 分区数
editor-partitions-of = { $topic } 的分区数
editor-topics-hint = 主题的分区数只能增加。在 kaas 中，每次主题变更都会让控制器写入新的 assignment。

## Groups

editor-groups = 添加消费者组
editor-group-ids = 组 ID
editor-broker-count = 集群的 broker 数
editor-group-ids-hint = 粘贴 ID，每行一个或用逗号分隔
editor-kind = 每个组的初始状态
editor-two-consumers = 2 个消费者
editor-one-consumer = 1 个消费者
editor-empty = 没有消费者（Empty，在内存中）
editor-inactive = 没有消费者（不活跃，仅在存储中）
editor-add-groups = { $count ->
        [0] 添加消费者组
       *[other] 添加 { $count } 个组
    }
editor-no-ids = 请至少输入一个组 ID。
editor-added = 已添加 { $count } 个组。
editor-added-inactive = 已添加 { $count } 个不活跃的组。
editor-duplicates = 跳过了 { $count } 个已存在的组。
editor-unstorable = 跳过了 { $count } 个无法用作 kaas Offset 文件名的 ID。
editor-generate = 生成带编号的组
editor-prefix = 前缀
editor-count = 数量
editor-generate-now = 生成
editor-remove-groups = 移除消费者组
editor-filter = 按 ID 筛选
editor-remove-groups-hint = 移除一个组会关闭其消费者，并删除其 Offset 和固定条目。

## assignment.json

editor-find = 在文件中查找
editor-notes = 提示
editor-position = 第 { $line } 行，第 { $column } 列：
editor-line = 第 { $line } 行：
editor-checking = 正在检查…
editor-draft = 尚未应用。“应用”将写入版本 { $version }，并迁移 { $count } 个组。
editor-draft-unavailable = 这会使 { $others ->
        [0] { $group } 没有协调器
       *[other] { $group } 和另外 { $others } 个组没有协调器
    }。
editor-draft-outdated = 这会覆盖比此文本更新的版本 { $version }。
editor-raised = 已将 assignmentVersion 提高到 { $version }。
editor-unknown-broker = { $others ->
        [0] { $group }{" "}
       *[other] { $group } 及另外 { $others } 个组
    }被固定到 { $broker }，但没有这个 broker。
editor-empty-broker = { $others ->
        [0] { $group }{" "}
       *[other] { $group } 及另外 { $others } 个组
    }的固定项没有指定 broker。
editor-unknown-group = { $others ->
        [0] 没有 { $name } 这个组，因此它的固定不会迁移任何组。
       *[other] { $name } 和另外 { $others } 个组不存在，因此它们的固定不会迁移任何组。
    }
editor-unknown-entry = { $others ->
        [0] { $name }{" "}
       *[other] { $name } 及另外 { $others } 项
    }列在 brokers 中，但不是此集群的 broker。
editor-unknown-field = Broker 会忽略{ $others ->
        [0] 字段 { $name }
       *[other] 字段 { $name } 和另外 { $others } 个字段
    }。
editor-did-you-mean = 是不是 { $name }？
editor-apply = 应用
editor-apply-as-typed = 应用但不提高版本
editor-discard = 放弃修改
editor-apply-hint = 此处的控制器会重新加载你的修改。真实的控制器除非重启，否则会覆盖它。
editor-pin-form = 固定项的写法是
editor-insert-pin = 插入固定项
editor-compare = 与…比较
editor-version = 版本 { $version }
editor-back-to-text = 返回文本
editor-diff = 自版本 { $version } 以来：新增 { $added } 行，删除 { $removed } 行
editor-unchanged = { $count } 行未变
editor-more-lines = 显示更多行
