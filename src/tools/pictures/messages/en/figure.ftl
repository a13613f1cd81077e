## Two snapshots

figure-copies = Before and after
figure-copies-before = Before: { $name }
figure-copies-after = After: { $name }
figure-copies-offsets = Committed offsets of { $name }
figure-copies-lag = Lag of { $name }, in records
figure-copies-lags = Lag of each group, in records
figure-copies-ends = Log end offsets of { $name }
figure-copies-brokers = Brokers, and the groups that they coordinate
figure-copies-more = { $count } more, of which { $affected } affected
figure-copies-omitted = Further problems, listed below: { $count }
figure-copies-rewound = { $value }, but it may have been lost too, and reset past unread records. Restore it to { $former }
figure-copies-state = { $state ->
    [lost] Lost, and cannot be restored
    [restorable] Lost. Restore it to { $former }
    [alive] alive
    [draining] draining
    [dead] listed as dead
    [frozen] may be frozen
    [insync] in sync
    [outofsync] not fully in sync
   *[unknown] not in this snapshot
}

## Route

figure-leader-unknown = Unknown without the topic description

## The inputs of a route

figure-partition-count = { $count ->
    [one] { $count } partition
   *[other] { $count } partitions
}

## Brokers and their groups

overview-title = { $count ->
    [0] Brokers unknown
    [one] 1 broker
   *[other] { $count } brokers
}{ $unlisted ->
    [0] {""}
   *[other] {" "}and { $unlisted } not listed
}, { $groups }
blockage-marker = Why the transaction is pending
blockage-partition = Why the partition is offline
blockage-coordinates = Coordinates transaction { $transaction }{ $count ->
    [0] {""}
   *[other] , which commits offsets of { $groups }
}.
blockage-commit = Commit marker
blockage-abort = Abort marker
blockage-queued = Waits on the shared volume.
blockage-recipient = Is not in the alive set, and has not taken the marker.
blockage-more-markers = Further markers that wait: { $count }
blockage-groups = The groups of this partition
blockage-no-commit = Have no coordinator, and cannot commit.
blockage-clients = Producers and consumers
blockage-no-access = Can neither write nor read it.
blockage-no-leader = Has no leader.
blockage-replicas = Brokers with a replica
blockage-down = Presumed down: { $brokers }.
blockage-running = In sync only for other partitions: { $brokers }.
blockage-more-partitions = Further partitions without a leader: { $count }
overview-time = as of { $time }
overview-unknown = Broker unknown
overview-presumed-dead = likely dead
overview-leaders = offsets partitions: { $count }
overview-affected = { $count } affected
overview-more = + { $count } affected
overview-others = { $count ->
    [one] 1 other
   *[other] { $count } others
}

## Images for scripts

figure-coordinates = { $broker } coordinates { $group }
figure-unserved = { $group } has no running coordinator
figure-as-listed = Brokers are drawn as the assignment lists them. What they have loaded is unknown.

## One group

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

## An incident in logs

figure-log-brokers = The group, as the brokers log it
figure-log-consumer = Unnamed consumer
figure-log-untimed = In the order of the lines: the log shows no durations.
figure-log-more = Consumers not drawn: { $count }.
figure-log-repeats = Whole log: { $count } times in { $time }
figure-log-last = last assigned: { $partitions }
figure-log-assigned = assigned
figure-log-lost = lost
figure-log-briefly = { $state }, briefly
figure-log-silence = { $kind ->
    [gap] no poll for about { $seconds } s
    [poll] no poll
    [rejoin] no rejoin
   *[heartbeat] no heartbeat
}
figure-log-timer = { $setting }: { $basis ->
    [default] { $seconds } s (the default; the log does not state it)
    [bound] at most { $seconds } s (inferred from the last join)
   *[stated] { $seconds } s
}
figure-log-state = { $state ->
    [member] in the group
    [stable] stable
    [empty] empty
    [left] left
    [rebalancing] rebalancing
    [failing] errors
    [nocoordinator] no coordinator
    [out] not in group
   *[unknown] not shown by the log
}

## Plans

figure-plan = Groups per broker after each step. Steps: { $steps }. Moves: { $count }.

## Walkthroughs

walkthrough-problem = Step { $number }, field “{ $field }”: { $reason }
walkthrough-no-time = The run ends at { $end } ms, before { $time } ms.
walkthrough-no-group = There is no group { $group } at { $time } ms.
walkthrough-needs-group = This figure needs a group, and there is none at that time.
walkthrough-none = The scenario has no "walkthrough". Open it in the page, choose Present, and download the scenario.
walkthrough-unfilled = Step { $number } of the walkthrough: { $placeholder } is misspelt or has no value at that time, and stays as it is.
walkthrough-failed = An expectation of this scenario fails, so a caption may be false.
walkthrough-simulated = The figures show a simulation.
walkthrough-broker-log = Broker log
walkthrough-consumer-log = Consumer log
walkthrough-log = Log
walkthrough-command = Command
walkthrough-output = Output
walkthrough-run = Run { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } and { $more ->
        [1] { $last }
       *[other] { $more } more
    }
}

## Slides

slide-group = { $broker } coordinates { $group }
slide-coordinator = A consumer group's coordinator is the broker that tracks its members and stores its offsets.
slide-hash = Each group has one coordinating broker: the one pinned in assignment.json, or else the hash of its id modulo the number of brokers.
slide-offsets = A coordinator caches the offsets of its groups, and each commit rewrites the group's whole file from that cache.
slide-sweep = Each group has one coordinating broker. After a group moves, the sweep drops it from the former broker's memory.
slide-setup = The cluster starts with { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} on { $brokers ->
    [one] 1 broker
   *[other] { $brokers } brokers
}
slide-no-group = The cluster has no groups yet
slide-total = { $count ->
    [one] In total
   *[other] In total, across all groups
}
slide-total-group = In total, for { $group }
slide-ranked = The last action, tried at several times
slide-up-to = Up to “{ $action }”
slide-again = { $title } (action { $count })
slide-no-action = No costs, because there is no action
slide-outdated = The run has changed since this caption was written.
slide-example-moved = For example, { $group } is on { $broker } instead of { $other }.
slide-example-stale = For example, { $other } still holds { $group }, which { $broker } coordinates. If the group returns, that outdated state is served again.
slide-system = { $system }: { $title }
sequence-refused = refused
shares-moved = moved in this step
shares-sorted = brokers sorted by size
slide-dropped = { $design }: the transaction's own offsets are dropped if { $clause }
slide-situation = { $design }: stored offsets are { $outcome } if { $clause }
slide-condition = That happens only { $condition }.
