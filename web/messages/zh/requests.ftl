requests-diagram = 时序图
requests-none = 还没有请求。请添加消费者或发送请求。
requests-select-group = 选择一个消费者组，即可只看它的请求。
requests-clients = { $count } 个客户端
requests-brokers = { $count } 个 broker
requests-message = { $from } 发给 { $to }：{ $label }
requests-heartbeats = { $count } 次心跳
requests-commits = { $count } 次 Offset 提交
requests-retries = { $count } 次重试，结果相同
requests-copy = 复制为 Mermaid
requests-wait = 等待响应
requests-no-response-due = 近期没有定时器会完成此请求，可能需要其他成员先发送请求。

# Results
requests-pending = 等待响应中
requests-lost = 被网络丢弃
requests-ok = 成功
requests-disconnected = 连接已关闭
requests-node = 节点 { $id }
requests-leader = 第 { $generation } 代，leader
requests-follower = 第 { $generation } 代
requests-partitions = { $count } 个分区
requests-offsets = { $count } 个 Offset
requests-groups = { $count } 个组
requests-producer = 生产者 { $id }，epoch { $epoch }

# Details
requests-go-to = 跳到此时
requests-request = 请求
requests-response = 响应
requests-rule = 规则 { $id }，出自 { $source }
requests-defect = kaas 缺陷
requests-by-design = 设计如此
requests-route-pinned = { $broker } 已加载分配 v{ $version }，其中该组固定到 { $coordinator }。
requests-route-hashed = { $broker } 已加载分配 v{ $version }，该组按哈希位于 { $coordinator }。
requests-group-state = 此后该组处于 { $state }，第 { $generation } 代，有 { $count } 个成员。

# Form
requests-compose = 发送请求
requests-send = 发送
requests-scripts = 快捷发送
requests-script-join = 加入并同步一个新成员
requests-script-commit = 提交 Offset
requests-script-leave = 离开消费者组
requests-broker = Broker
requests-coordinator = { $broker }（协调器）
requests-version = 版本
requests-default-version = 默认
requests-no-member = 非成员
requests-absent-member = { $member }（不在组中）
requests-json = 请求步骤（JSON）
requests-reset-json = 恢复为表单中的值
requests-position = （第 { $line } 行第 { $column } 列）
requests-prediction = 预测 { $system } 的响应
requests-delayed = 若不再操作，将在 { $time }后返回。
requests-no-response = { $time }内不会有响应。
