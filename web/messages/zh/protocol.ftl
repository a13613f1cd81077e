## The consumer group protocol (KIP-848) in the Cluster view

protocol-example = KIP-848：消费者加入时不中断整个组
protocol-choose = 按协议添加
protocol-classic = Classic 协议
protocol-classic-hint = group.protocol=classic：由 leader 分配
protocol-consumer = Consumer 协议（KIP-848）
protocol-consumer-hint = group.protocol=consumer：由 broker 分配；kaas 不支持
protocol-two-consumers = 每组两个 KIP-848 消费者（仅 Apache Kafka）
protocol-regex = 主题正则（取代主题列表）
protocol-default-assignor = 默认

## Headline

protocol-show-kafka = 在 Apache Kafka 中查看

## Inspector

protocol-assignment = 当前与目标分配方案
protocol-epochs = 组 epoch { $group } · 目标 epoch { $target } · { $assignor }
protocol-member = 成员
protocol-epoch = Epoch
protocol-current = 当前
protocol-target = 目标
protocol-revoking = 需撤销 { $partitions }
protocol-outdated = 目标尚未下发
protocol-away = 已离开，分区保留
protocol-waiting = 等待分区

## Requests

protocol-transition = { $from } → { $to }，组 epoch { $generation }
protocol-member-epoch = epoch { $epoch }
protocol-assigned = epoch { $epoch }，{ $count } 个分区
protocol-revoke = epoch { $epoch }，撤销 { $count } 个分区
protocol-script-join = 用 ConsumerGroupHeartbeat 加入
protocol-group-state = 此后该组处于 { $state }，组 epoch 为 { $generation }，有 { $count } 个成员。
