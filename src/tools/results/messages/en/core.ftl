analyze-affected = Affected groups: { $groups }
analyze-brokers = Brokers
analyze-finding = { $severity ->
    [error] Error
    [warning] Warning
   *[info] Note
}: { $code }{ $count ->
    [one] {""}
   *[other] {" "}({ $count } findings)
}
analyze-groups = Groups
analyze-hashed = by hash
analyze-no-file = no file
analyze-note = { $message } [{ $code }{ $count ->
    [one] {""}
   *[other] , 1 of { $count }
}]
analyze-notes = Notes
analyze-other-steps = Each finding and note
analyze-other-tables = All tables
analyze-pinned = pinned
analyze-redacted = Names are pseudonyms, and their numbers are not pod ordinals. Run without --redact before acting on a pod, group or file.
analyze-totals = In all: { $errors ->
    [one] 1 error
   *[other] { $errors } errors
}, { $warnings ->
    [one] 1 warning
   *[other] { $warnings } warnings
}.
analyze-transactions = Transactions{ $slots ->
    [unknown] {""}
   *[other] {" "}({ $slots } slots)
}
analyze-unavailable = { $broker } (unavailable)
analyze-unreadable = unreadable
column-after = after
column-assignor = assignor
column-before = before
column-broker = broker
column-cannot-commit = cannot commit
column-consumed = consumed
column-coordinator = coordinator
column-epoch = epoch
column-findings = findings
column-from = from
column-groups = groups
column-hash = hash selects
column-health = health
column-home = preferred
column-in-sync = in sync
column-lag = lag
column-lag-after = lag after
column-lag-before = lag before
column-leaders = leader of
column-members = members
column-moves = moves
column-offsets = offsets
column-partition = partition
column-partitions = partitions
column-pinned = pinned
column-placement = placement
column-produced = produced
column-producer = producer id
column-reason = reason
column-rebalances = rebalances
column-replicas = replicas
column-slot = slot
column-state = state
column-step = step
column-to = to
column-topic = topic
column-transaction = transactional id
column-transactions = transactions
column-trend = trend
column-type = type
column-unconsumed = unconsumed
column-unserved = no coordinator
diff-changes = Other changes
diff-compared = Compared: { $paths }
diff-coordinators = Changed coordinators
diff-fail-on-volume = A kaas volume has no log end offsets, so it cannot show a stalled or slow group. Use the condition worse, lost or reset, or compare two outputs of kafka-consumer-groups --describe.
diff-known = Known problems in detail
diff-lost = Lost offsets
diff-moves-between = Changed coordinators in { $paths }
diff-moves-under = Changed coordinators in { $paths }, with assignment version { $version } of { $time }
diff-needs-pair = A restore, a redaction and an interval are for two snapshots. Compare two, or leave out that option.
diff-other-loss = Offsets were lost or lowered between snapshots { $old } and { $new } of the series. Compare those two.
diff-needs-two = A comparison needs at least two snapshots.
diff-only-after = Only in the second volume: { $count }
diff-only-before = Only in the first volume: { $count }
diff-other-problems = Other problems
diff-reset = Offsets that moved back
diff-tables-after = Groups only in the second tables: { $count }
diff-tables-before = Groups only in the first tables: { $count }
diff-trend = { $trend ->
    [stalled] stalled
    [slow] slow
    [reset] reset
    [catching-up] catching up
    [caught-up] caught up
   *[unknown] unknown
}
diff-unknown-after = Not found in the second snapshot, which is partial: { $count }
diff-unknown-before = Not found in the first snapshot, which is partial: { $count }
explain-changes = What would move the group
explain-changes-none = No single change or pair of changes would move it.
explain-changes-skipped = Not searched: there are too many brokers.
explain-kafka = Apache Kafka differs: its coordinator is the leader of __consumer_offsets-{ $partition } (with the default 50 partitions). Use --flavor kafka.
explain-lookup = How kaas selects the coordinator
# shared
explain-no-volume = This assumes that assignment.json does not pin the group. Use --volume to check.
explain-problems = The group has { $errors ->
    [one] 1 error
   *[other] { $errors } errors
} and { $warnings ->
    [one] 1 warning
   *[other] { $warnings } warnings
}.
explain-redacted = Names are pseudonyms, and the hash of the group id is hidden.
explain-served = In kaas, the coordinator of group { $group } is { $broker } ({ $health })
explain-unserved = In kaas, group { $group } has no available coordinator
gate-no-condition = The input was read, and no condition was checked.
# shared
kafka-answer-differs = This answer is for kaas and is wrong for Apache Kafka. For Kafka, use --flavor kafka.
kafka-brokers = Brokers, with their groups and their partitions of __consumer_offsets
kafka-find-leader = To see the current leader
kafka-lag = Lag in records
kafka-lag-members = Most lag by member
kafka-lag-partitions = Most lag by partition
kafka-lag-topics = Most lag by topic
kafka-legend = A dash is a value that the tables do not show.
kafka-lookup = How Apache Kafka selects the coordinator
kafka-redacted = Groups, topics, members and files have pseudonyms. Broker ids and partitions are real.
plan-assumptions = Assumptions
plan-costs = The moves and costs of each step
plan-errors = Expected error responses: { $errors }.
plan-legend = { $unconsumed ->
    [false] Broker columns count groups.
   *[true] Unconsumed time is in partition-seconds. Broker columns count groups.
}
plan-net-moves = Groups that end up on a different broker
plan-start = start
plan-steps = Effect of each step
plan-unknown = unknown
plan-variants = For comparison: faulty rule variants
show-state = { $health ->
    [alive] alive
    [draining] draining
    [dead] dead
   *[gone] not listed
}
show-unknown = unknown
