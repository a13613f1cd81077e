### The comparison of a rolling deployment under three protocols.

deployment-title = Rolling deployment, { $protocol } protocol
deployment-invalid = The deployment cannot be simulated: { $reason }
deployment-best = The { $protocol } protocol interrupts consumption least in total: { $amount } unconsumed.
deployment-two-best = The { $first } and { $second } protocols interrupt consumption least in total: { $amount } unconsumed.
deployment-all-equal = All three protocols leave { $amount } unconsumed.
deployment-no-best = No protocol is clearly best: their ranges overlap, within { $amount } unconsumed.
deployment-amount = { $seconds ->
    [one] 1 partition-second
   *[other] { $seconds } partition-seconds
}
deployment-range = { $low } to { $high } partition-seconds
deployment-none-recovers = The group does not recover under any protocol.
deployment-fatal = Under the { $protocol } protocol, consumers stop with { $error }. { $error ->
    [UNRELEASED_INSTANCE_ID] A killed static member keeps its instance id until its session expires. Close consumers, or restart them after the session timeout.
    [UNSUPPORTED_VERSION] kaas supports only group.protocol=classic.
   *[other] They are not started again.
}
deployment-unsettled = Under the { $protocol } protocol, the group has not recovered when the simulation ends.
deployment-group = A group on { $system ->
    [kaas] kaas
   *[kafka] Apache Kafka
} has { $consumers } { $membership } { $consumers ->
    [one] member
   *[other] members
} and { $partitions ->
    [one] 1 partition
   *[other] { $partitions } partitions
}. Each consumer spends { $poll } ms between polls while it has partitions.
deployment-schedule = One consumer at a time is { $stop ->
    [kill] killed
   *[close] closed
} and starts again after { $downtime } ms. The next follows { $pause } ms later, plus up to { $spread } ms so that their timers differ.{ $stop ->
    [kill] {" "}A killed dynamic member keeps its partitions until its 45 s session timeout, and a classic rebalance waits for it.
   *[close] {""}
}
deployment-settings = Eager uses the range assignor, cooperative uses cooperative-sticky, and consumer (KIP-848) uses uniform. Timeouts are the defaults, with heartbeats every 3 s, or 5 s under the consumer protocol. Each protocol runs { $runs } times with different timer phases and with up to 4 % more or less time between polls; apart from the range, the numbers are those of the median run.
deployment-listeners = The rebalance listener takes { $assign } ms for each added partition and { $revoke } ms for each revoked one. Enter your own times if your consumers flush or rebuild state, because they can reverse the ranking. Partitions that a consumer keeps count as consumed while its listener runs. Requests take no time.
