### The labels of figures.

## Legends

figure-mark-consumer = consumer { $activity }
figure-mark-hashed = placed by hash
figure-mark-pinned = pinned in assignment.json
figure-mark-off-hash = pinned, differs from the hash
figure-mark-moved = moved
figure-mark-needless = needless move from a healthy broker
figure-mark-left = previous place
figure-mark-stale = stale copy
figure-mark-two-owners = accepted by two brokers
figure-mark-unconsumed = not consumed
figure-mark-not-processed = owned but not processed
figure-mark-duplicate = two consumers
figure-mark-revoked = revoked
figure-mark-unprocessed = lag not yet processed
figure-mark-committed = assumed commit

## Route

figure-route = Route of { $group }.
figure-route-end = Coordinator: { $broker }.
figure-no-route = Add a group to see how it finds its coordinator.
figure-pin-title = Pinned in the file?
figure-pin-title-short = Pinned?
figure-pinned = Yes, to { $broker }
figure-not-pinned = No entry in assignment.json
figure-pin-removed = No: its pin to { $broker } was removed
figure-no-assignment = no assignment loaded
figure-hash-title = Hash mod all brokers
figure-hash-title-short = Hash mod all
figure-hash-alive-title = Hash mod alive brokers
figure-hash-alive-title-short = Hash mod alive
figure-hash-unused = The faulty rule ignores the hash
figure-none-alive = No broker is alive
figure-modulo = { $hash } mod { $divisor } = { $result }
figure-modulo-short = hash mod { $divisor } = { $result }
figure-fallback-title = { $broker } is { $health }
figure-fallback = Fallback: { $slot } mod { $alive } alive = { $index }, { $broker }
figure-before-and-now = before, { $before }; now, { $now }
figure-now = now
figure-before = before
figure-old-route = old route
figure-pin-records-short = Pinned now
figure-pin-records = v{ $version } pins it where the hash points.
figure-pin-to = pinned to { $broker }
figure-no-pin = no pin
figure-pin-dropped = To { $broker }, now dropped
figure-was-not-pinned = No
figure-pin-before-title = Pinned before?
figure-pin-changed-title = The pin changed
figure-pin-removed-title = The pin was removed
figure-divisor-title = The divisor changed
figure-serves = { $broker } has slot { $slot }
figure-fallback-short = { $slot } mod { $alive } alive = { $index }: { $broker }
figure-override-title = The pin overrides the hash
figure-hash-code-title = Hash of the group id
figure-hash-code = hashCode is { $hash }
figure-hash-code-short = { $hash }
figure-partition-title = Offsets partition
figure-leader-title = Leader of partition { $partition }
figure-leader = Broker { $broker }
figure-leader-preferred = { $broker }, its preferred leader
figure-leader-replaces = { $broker }, in place of { $preferred }
figure-no-leader = It has no leader
figure-leader-unknown = Unknown without the topic description
figure-slot = slot { $slot }
figure-slot-of = { $slot }: { $broker }
figure-slot-named = slot { $slot }: { $broker }
figure-broker-set = Broker set
figure-alive-set = Alive set
figure-leaders = Leaders
figure-not-alive = not alive
figure-listed-title = { $broker } is listed { $health }
figure-pinned-earlier = To { $broker }, by an earlier hash
figure-no-slot = no slot
figure-partition-count = { $count ->
    [one] { $count } partition
   *[other] { $count } partitions
}

## Brokers and their groups

figure-cluster = Groups per broker: { $shares }. Moved: { $moved }.
figure-health = { $health }
figure-listed = listed { $health }
figure-isolated = isolated
figure-controller = controller
figure-no-coordinator = No coordinator
figure-no-broker = No broker
figure-no-groups = Coordinates no groups.
figure-not-listed = Not in the assignment that the brokers have loaded.
figure-keeps-slot = Keeps hash slot { $slot }. Fallback: { $broker }.
figure-keeps-sorted-slot = Keeps hash slot { $slot } (ids are sorted as text). Fallback: { $broker }.
figure-loaded = loaded v{ $version }
figure-behind = still on v{ $version }
figure-placements = { $count } pinned, { $hashed } by hash, { $resident } in memory
figure-still-leads = { $count ->
    [one] { $count } __consumer_offsets partition awaits a new leader
   *[other] { $count } __consumer_offsets partitions await a new leader
}
figure-group-count = { $count ->
    [one] { $count } group
   *[other] { $count } groups
}
figure-lost = { $count } moved out
figure-stale-count = { $count ->
    [one] { $count } stale copy in memory
   *[other] { $count } stale copies in memory
}
figure-first-drawn = first { $count } drawn
figure-copy = { $group }, now on { $broker }, { $kind }
figure-two-owners = two owners
figure-needless = needless
figure-needless-from = needless, from { $broker }
figure-lost-pin = lost its pin
figure-lost-pin-from = lost its pin to { $broker }
figure-from = from { $broker }
figure-swept = swept
figure-partition = partition { $partition }
figure-state = { $state ->
    [none] not in memory
   *[other] { $state }
}
figure-volume = Shared volume
figure-file = assignment.json v{ $version }, { $count ->
    [one] { $count } pin
   *[other] { $count } pins
}
figure-file-ignored = assignment.json v{ $version }, which brokers ignore
figure-file-unreadable = assignment.json is missing or invalid
figure-writes = writes v{ $version }
figure-other-arrivals = { $count } more moved in
figure-arrivals = { $count } from { $broker }
figure-stale-to = in memory, to { $broker }
figure-swept-to = swept, now on { $broker }
figure-to = to { $broker }
figure-new = new
figure-session-expired = Missed heartbeats: its broker session has expired.
figure-restores = loads members and offsets
figure-overwrites-offsets = overwrites { $group }.json
figure-loads-offsets = loads { $group }.json
figure-notices = sees that { $broker } is { $health }
figure-loads = loads v{ $version }
figure-heartbeat-of = { $health ->
    [dead] missed heartbeats
    [draining] heartbeat: draining
   *[alive] heartbeat
}
figure-removed = removed
figure-swept-count = { $count } swept
figure-offsets-topic = __consumer_offsets: { $count } partitions, by leader

## One group

figure-partitions = Partitions
figure-consumers = Consumers
figure-coordinator = Coordinator
figure-ring = ring: time left in the session
figure-not-shown = not in the tables
figure-no-members = The group has no members.
figure-committed = committed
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
figure-names-coordinator = names the coordinator
figure-generation = generation { $number }
figure-epoch = epoch { $number }
figure-diagram = State diagram, current state: { $state }
figure-heartbeat = heartbeat
figure-state-after = { $state }, after { $cause }

## Ownership chart

figure-lag = lag
figure-lag-now = lag { $lag }
figure-peak-lag = peak lag
figure-in-total = In total: { $totals }
figure-instant-gap = A handover takes 0 ms, as simulated requests take no time.
figure-wait = { $setting ->
    [coordinator-moved] { $seconds } s to rejoin at the new coordinator
   *[other] { $seconds } s for { $setting }
}
figure-why-skipped = Records are skipped when a new owner finds no committed offset, because none was made or it was lost, and auto.offset.reset is latest.
figure-why-repeated = How many records are processed twice depends on the time since the last commit.
figure-truncated = Earlier history was dropped to save memory. The lag and the history start there.
figure-count-plot = Affected partitions: at most { $peak } of { $count }
figure-unconsumed = { $count ->
    [one] { $count } partition-second unconsumed
   *[other] { $count } partition-seconds unconsumed
}
figure-stalled = { $count ->
    [one] { $count } partition-second stalled
   *[other] { $count } partition-seconds stalled
}
figure-repeated = { $count ->
    [one] { $count } record processed twice
   *[other] { $count } records processed twice
}
figure-skipped = { $count ->
    [one] { $count } record skipped
   *[other] { $count } records skipped
}
figure-observed = Seen by the lab. A partition is stalled if its owner heartbeats and commits nothing. Fetched is not processed.
figure-fetched-again = { $count ->
    [one] { $count } record fetched again
   *[other] { $count } records fetched again
}
figure-recovered = recovered from the last fault in { $count } s
figure-recovering = not recovered from the last fault
figure-no-progress = no progress for { $seconds } s
figure-revoked = { $count ->
    [one] { $count } revocation by a running consumer
   *[other] { $count } revocations by running consumers
}
figure-range = { $total } (range { $low } to { $high })
figure-not-recovered = The group does not recover.
figure-restarts = stops

## Plans

figure-plan = Groups per broker after each step. Steps: { $steps }. Moves: { $count }.
figure-moves = { $count ->
    [one] { $count } move
   *[other] { $count } moves
}
figure-plan-cost = { $moves }, { $seconds } partition-seconds
figure-plan-cost-at-least = { $moves }, ≥ { $seconds } partition-seconds
figure-plan-legend = A hatched broker is down or draining. Partition-seconds are unconsumed time.
figure-plan-outage = Outage: { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} not served
figure-plan-more = Further steps, in the chart only: { $steps }.

## Images for scripts

figure-coordinates = { $broker } coordinates { $group }
figure-unserved = { $group } has no running coordinator
figure-as-listed = Brokers are drawn as the assignment lists them. What they have loaded is unknown.
figure-simulated-at = Simulated, at { $seconds } s. Moves count from the start.
figure-rejected-step = Step { $step } was not applied: { $reason }
figure-faulty-rule = Faulty rule variant, which kaas does not have: { $rule }={ $variant }
figure-more-warnings = Further warnings: { $count }. The text format lists them.
figure-unknown-group = The scenario has no group { $group }.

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

## Walkthroughs

walkthrough-problem = Step { $number } ({ $path }): { $reason }
walkthrough-no-time = The run ends at { $end } ms, before { $time } ms.
walkthrough-no-group = There is no group { $group } at { $time } ms.
walkthrough-needs-group = This figure needs a group, and there is none at that time.
walkthrough-none = The scenario has no "walkthrough". Open it in the page, choose Present, and download the scenario.
walkthrough-unfilled = Step { $number } of the walkthrough: { $placeholder } is misspelt or has no value at that time, and stays as it is.
walkthrough-failed = An expectation of this scenario fails, so a caption may be false.
walkthrough-simulated = The figures show a simulation.
walkthrough-run = Run { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } and { $more ->
        [1] { $last }
       *[other] { $more } more
    }
}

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

## The placement chart and the timeline

placement = { $title }. { $totals } Peak number of groups: { $peaks }.
placement-title = Which broker coordinates each group
placement-title-short = Coordinators
placement-totals = In total: { $moves }.
placement-totals-outage = In total: { $moves }, no coordinator for up to { $seconds } s.
placement-now = now
placement-peak = peak
placement-unplaced = no broker
placement-others = { $count } others
placement-line = one group
placement-band = groups, to scale
placement-move = move
placement-no-coordinator = no coordinator
placement-outage = { $count ->
    [one] 1 group
   *[other] { $count } groups
} had no coordinator for { $seconds } s
placement-outage-short = { $seconds } s without coordinator
placement-outage-shortest = { $seconds } s
timeline-start = Start
timeline-action = { $action }: { $moves }
timeline-restart = Restart { $broker }
timeline-election = Preferred leader election
timeline-election-short = Kafka's election
timeline-preview = Preview
timeline-in-system = { $system }: { $text }
timeline-phase = { $number } { $text }
timeline-go-to = Go to: { $text }
