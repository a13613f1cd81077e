## One group

figure-partitions = Partitions
figure-consumers = Consumers
figure-coordinator = Coordinator
figure-ring = with the session time left
figure-not-shown = not in the tables
figure-no-members = The group has no members.
group-figure-none = none
group-figure-shared = shared
group-figure-stalled = stalled
group-figure-gap-now = for { $seconds } s
group-figure-gap-seconds = { $seconds } s
group-figure-gap-past = was unconsumed for { $seconds } s
group-figure-gap-short = { $seconds } s gap
figure-no-commit = unknown, no committed offset
figure-member-partitions = { $count ->
    [0] no partitions
    [one] 1 partition
   *[other] { $count } partitions
}
figure-member-lag = { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}, lag { $lag }
figure-described = { $state ->
    [none] The tables do not show the group's state.
   *[other] The group was { $state } when it was described.
} Tables show commits, not whether members are processing.
figure-described-unwritable = Offsets partition { $partition } cannot be written, so the group cannot commit.
figure-no-consumers = The group has no consumers.
figure-no-partitions = No subscribed partitions.
figure-more-consumers = { $count } more{ $troubled ->
    [0] , none with a problem
   *[other] , { $troubled } of them not reading
}
figure-more-partitions = { $count } more{ $troubled ->
    [0] , all consumed
   *[other] , { $troubled } of them affected
}
figure-group-leader = leader
figure-static = static
figure-poll-left = { $seconds } s left to poll
figure-still-member = still a member
figure-not-member = no longer a member
figure-cut-off = cut off
figure-session-left = { $seconds } s left in its session
figure-held = { $api } held
group-figure-member-id = id { $id }
group-figure-silent = silent
group-figure-silent-for = silent for { $seconds } s
group-figure-error = error
group-figure-down = dead
group-figure-transition = { $kind ->
    [empty] no members
    [deleted] deleted
    [first] first join
    [joined] all joined
    [target] new target
    [sync] SyncGroup
    [reconciled] reconciled
   *[change] group changes
}
figure-generation = generation { $number }
figure-epoch = epoch { $number }
figure-diagram = State diagram, current state: { $state }
figure-heartbeat = heartbeat
figure-state-after = { $state }, after { $cause }

## An incident in logs

figure-log = The incident in the log. Lanes: { $lanes }. Events: { $count }. The timeline lists them.
figure-log-brokers = brokers
figure-log-consumer = consumer
figure-log-legend = A bar is a generation, a number a line of evidence, and a triangle another symptom.
figure-log-untimed = The lines have no different times, so they are spaced evenly.
figure-log-more = Lanes not drawn: { $count }.

figure-run-moves = { $count ->
    [one] { $count } move
   *[other] { $count } moves
}{ $needless ->
    [0] {""}
   *[other] , { $needless } needless
}{ $stale ->
    [0] {""}
    [one] , 1 stale copy
   *[other] , { $stale } stale copies
}
figure-chart = Who consumes each partition

## Offsets

offsets-figure = Offsets of { $group } by partition: the consumer's position, the offset at the coordinator, and the stored one.
offsets-figure-position = Consumer's position
offsets-figure-memory = In memory of { $broker }
offsets-figure-no-coordinator = No coordinator
offsets-figure-file = File on the volume
offsets-figure-log = Records in __consumer_offsets-{ $partition }
offsets-figure-pending = { $committed }, pending { $pending }
offsets-figure-lost = gone, was { $offset }
offsets-figure-none = No offsets yet.
offsets-figure-compaction = Dashed records are superseded, and compaction can remove them.
offsets-figure-more = Further partitions: { $count }.

## Records

records = The records of each partition, with who has processed them and the offsets.
records-none = This group's records are not simulated: its consumers have no producedPerSecond, so its commits and its lag are assumed.
records-processed = { $consumer } processed up to { $offset }
records-again = { $count } about to be repeated
records-twice = { $count } processed twice
records-skipped = { $count } skipped
records-reader = { $consumer }
records-position = { $consumer }, position { $offset }
records-committed = committed offset { $offset }
records-lost = committed offset { $offset } is lost
records-no-commit = no committed offset yet
records-next = next record
records-end = end offset { $offset }
records-lag = lag { $lag }: { $form ->
    [long] end offset { $end } minus committed offset { $committed }
   *[short] end { $end } minus { $committed }
}
