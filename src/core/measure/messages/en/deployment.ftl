deployment-title = Rolling deployment, { $protocol } protocol
deployment-subject = Rolling deployment
deployment-invalid = The deployment cannot be simulated: { $reason }
deployment-session-timeout = Under the cooperative protocol, the group of { $membership } members does not recover: a consumer sends no heartbeats from its JoinGroup until its next poll, which comes after its session has expired. Poll more often, or raise session.timeout.ms.
deployment-fatal = Under the { $protocol } protocol, { $membership } members stop with { $error }. { $error ->
    [UNRELEASED_INSTANCE_ID] A killed static member keeps its instance id until its session expires. Close consumers, or restart them after the session timeout.
    [UNSUPPORTED_VERSION] kaas does not serve ConsumerGroupHeartbeat, the request of KIP-848, so it needs group.protocol=classic.
   *[other] They are not started again.
}
deployment-unsettled = Under the { $protocol } protocol, the group of { $membership } members has not recovered when the simulation ends.
deployment-poll-timeout = Under the { $protocol } protocol, the group of { $membership } members does not recover: consumers leave it because their listener or their work between polls outlasts max.poll.interval.ms.
deployment-group = A group on { $system ->
    [kaas] kaas
   *[kafka] Apache Kafka
} has { $consumers } { $membership ->
    [both] dynamic or static
   *[other] { $membership }
} { $consumers ->
    [one] member
   *[other] members
} and { $partitions ->
    [one] 1 partition
   *[other] { $partitions } partitions
}. Each consumer spends { $poll } ms between polls{ $percent ->
    [0] {""}
   *[other] , give or take { $percent } %,
} while it has partitions, and polls continuously without any. An application that sleeps regardless makes eager rebalances several times as costly.
deployment-schedule = { $batch ->
    [one] One consumer at a time is
   *[other] { $batch } consumers at a time are
} { $stop ->
    [kill] killed
   *[close] closed
} and started again after { $downtime } ms. The next restart follows { $pause } ms later, plus up to { $spread } ms so that their timers differ.{ $stop ->
    [kill] {" "}A killed dynamic member keeps its partitions until its session timeout of { $session } ms, and a classic rebalance waits for it.
   *[close] {""}
}
deployment-schedule-surge = { $batch ->
    [one] One new consumer starts at a time, and the one that it replaces is
   *[other] { $batch } new consumers start at a time, and those that they replace are
} { $stop ->
    [kill] killed
   *[close] closed
} { $downtime } ms later. The next start follows { $pause } ms after that, plus up to { $spread } ms so that their timers differ.{ $lingers ->
    [yes] {" "}A killed or static member does not leave, and keeps its partitions until its session timeout of { $session } ms. A new consumer has a new group.instance.id, if any.
   *[no] {""}
}
deployment-settings = Eager uses the range assignor, cooperative uses cooperative-sticky, and consumer (KIP-848) uses uniform. The session timeout is { $session } ms and max.poll.interval.ms is { $poll }. The heartbeat interval is { $classic } ms, and { $consumer } ms under the consumer protocol, where the broker sets it and the session timeout, within its group.consumer.min and max limits. Each protocol runs { $runs } times with heartbeats and commits at different moments, and with up to 4 % more or less time between polls; apart from the range, the numbers are those of the median run.
deployment-listeners = The rebalance listener takes { $assign } ms for each added partition and { $revoke } ms for each revoked one. Enter your own times if your consumers flush or rebuild state, because they can reverse the ranking. Partitions that a consumer keeps count as consumed while its listener runs; the figure shows them as stalled. Requests take no time. { $commits ->
    [manual] Auto-commit is off, so no rebalance waits for a commit.
   *[auto] Auto-commit is on, so a consumer commits before it revokes. What a cooperative one processes after that commit is processed again.
}

## The answer

deployment-seconds = { $seconds } s
deployment-why-eager = Every eager rebalance stops all partitions, also those that keep their consumer.
deployment-why-eager-waits = An eager rebalance stops all partitions, and then waits until the stopped member's session expires.
deployment-why-cooperative = The cooperative protocol revokes a partition in one rebalance, and assigns it only in the next.
deployment-why-cooperative-waits = A cooperative rebalance moves no partition until the session of every stopped member has expired.
deployment-why-consumer = Under KIP-848, a free partition waits for the next heartbeat of its new owner.
deployment-why-static = A static member does not leave, so its partitions wait until it returns or its session expires.
deployment-why-close = The timing of heartbeats and polls changes the result as much as the protocol does.
deployment-mean-pause = Total pause of the average partition
deployment-spread = Their range over all runs
deployment-revoked = Partitions revoked by running consumers
deployment-moved = Partitions moved
deployment-failed = failed
deployment-failed-commits = Not counted: during a cooperative rebalance, manual commits fail (RebalanceInProgressException in Java), so a partition that moves can have records processed twice.
deployment-repeats = Auto-commit runs every { $interval } ms. Each partition receives { $produced } records/s, and its consumer processes up to { $processed }. Records processed twice are not counted in a very large deployment.
