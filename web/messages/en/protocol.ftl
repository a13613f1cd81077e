## The consumer group protocol (KIP-848) in the Cluster view

protocol-example = KIP-848: a consumer joins without stopping the group
protocol-choose = Add with a protocol
protocol-classic = Classic protocol
protocol-classic-hint = group.protocol=classic: the leader assigns
protocol-consumer = Consumer protocol (KIP-848)
protocol-consumer-hint = group.protocol=consumer: the broker assigns; not in kaas
protocol-two-consumers = Two KIP-848 consumers each (Apache Kafka only)
protocol-regex = Topic regex (replaces topics)
protocol-default-assignor = default

## Headline

protocol-show-kafka = Show it in Apache Kafka

## Inspector

protocol-assignment = Current and target assignment
protocol-epochs = Group epoch { $group } · target epoch { $target } · { $assignor }
protocol-member = Member
protocol-epoch = Epoch
protocol-current = Current
protocol-target = Target
protocol-revoking = must revoke { $partitions }
protocol-outdated = target not delivered
protocol-away = left; partitions reserved
protocol-waiting = awaits partitions

## Requests

protocol-transition = { $from } → { $to }, group epoch { $generation }
protocol-member-epoch = epoch { $epoch }
protocol-assigned = epoch { $epoch }, { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
protocol-revoke = epoch { $epoch }, revoke { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
protocol-script-join = Join with ConsumerGroupHeartbeat
protocol-group-state = The group is then { $state }, in group epoch { $generation }, with { $count ->
    [one] 1 member
   *[other] { $count } members
}.
