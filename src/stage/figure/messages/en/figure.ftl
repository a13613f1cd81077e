### The labels of figures.

## Legends

figure-mark-consumer = consumer { $activity }
figure-mark-hashed = placed by hash
figure-mark-group = group
figure-mark-pinned = pinned in assignment.json
figure-mark-off-hash = pinned; without the pin, it would be elsewhere
figure-mark-moved = moved
figure-mark-needless = needless move from a healthy broker
figure-mark-left = previous place
figure-mark-stale = stale group
figure-mark-two-owners = accepted by two brokers
figure-mark-unconsumed = no consumer
figure-mark-not-processed = owned but not processed
figure-mark-duplicate = two consumers
figure-mark-revoked = revoked
figure-mark-unprocessed = lag not yet processed
figure-mark-committed = assumed commit

## Route

figure-route = How { $group } finds its coordinator.
figure-route-how = How
figure-route-finds = finds its coordinator
figure-route-stage = { $title }. { $question } { $answer }
figure-route-end = Coordinator: { $broker }.
figure-no-route = Add a group to see how it finds its coordinator.
figure-file-title = assignment.json
figure-topic-title = __consumer_offsets
figure-pins = Pins
figure-pins-question = Is it pinned?
figure-pin-dead = Yes, to { $broker }, which is dead.
figure-not-pinned = No. A pin would tie it to one broker.
figure-pinned = Yes, to { $broker }.
figure-pinned-by-controller = Yes. The controller has pinned it to { $broker }.
figure-pin-unknown = Yes, to { $broker }, which is not a broker.
figure-pin-empty = Yes, but its pin names no broker.
figure-pinned-after-move = It had no pin when it moved. The controller has added one since.
figure-pin-removed = No longer. Its pin to { $broker } was removed.
figure-pin-retired = No. The controller has removed its pin to { $broker }.
figure-pin-replaced = Yes. Its pin named { $broker }, and the controller has changed it.
figure-pin-records = Not until now. The controller has pinned it where it was.
figure-pin-label = pinned here
figure-no-assignment = no assignment loaded
figure-broker-set = Broker set
figure-broker-set-question = What does it hash to?
figure-alive-set = Alive set
figure-alive-set-question = Is that broker alive?
figure-slot-selected = { $broker } ({ $arithmetic }).
figure-slot-sorted = { $broker } ({ $arithmetic }; ids sort as text).
figure-slot-changed = { $broker } ({ $arithmetic }). It was { $before }.
figure-slot-unused = Skipped. It would be { $broker }.
figure-no-slots = There is no slot to select.
figure-hash-unused = The faulty rule ignores the hash.
figure-modulo = hash mod { $divisor } = { $result }
figure-former-modulo = before: mod { $divisor } = { $result }
figure-partition-modulo = |hash| mod { $divisor } = { $result }
figure-unused = Skipped.
figure-none-alive = No broker is alive.
figure-alive = Yes, { $broker } is alive.
figure-still-listed = { $broker } is { $health }, but still listed as alive.
figure-fallback = No, { $broker } is { $health }. The fallback is { $fallback }.
figure-listed-fallback = No, { $broker } is listed as { $health }. The fallback is { $fallback }.
figure-fallback-label = fallback
figure-score-label = highest score
figure-listed-brokers = listed
figure-hash-code-title = hashCode
figure-hash-code-question = What is its hash?
figure-hash-code = The group id hashes to { $hash }.
figure-partition-title = Offsets partition
figure-partition-question = Which one is that?
figure-partition-selected = Partition { $partition } ({ $arithmetic }).
figure-leader-title = Leader
figure-leader-question = Who leads it?
# shared
figure-leader = { $broker } leads it.
figure-leader-preferred = { $broker }, its preferred leader, leads it again.
figure-leader-replaces = { $broker } leads it in place of { $other }.
figure-leader-down = { $broker } is dead, and no new leader is elected yet.
# shared
figure-no-leader = It has no leader.

## The inputs of a route

figure-file-pending = Brokers have not loaded version { $version } yet.
figure-file-ignored = Brokers ignore version { $version }, which is not newer than theirs.
figure-file-unreadable = assignment.json is missing or invalid.
figure-slot = slot { $number }
figure-slot-named = slot { $number }: { $broker }
figure-no-slot = no slot
figure-not-alive = not alive
# shared
figure-unlisted = not listed
figure-broker = { $broker }
figure-partition = partition { $partition }
figure-no-partition = none
figure-led-partitions = no. { $partition }{ $count ->
    [0] {""}
   *[other] {" "}and { $count } more
}
figure-led-partitions-short = no. { $partition }{ $count ->
    [0] {""}
   *[other] {" "}etc.
}

## Brokers and their groups

figure-cluster = Groups per broker: { $shares }. Moved: { $moved }.
# shared
figure-health = { $health }
figure-running = running
figure-listed = listed as { $health }
figure-listed-short = file: { $health }
figure-isolated = isolated
# shared
figure-controller = controller
figure-new = new
figure-removed = removed
figure-coordinators = Coordinators
figure-no-coordinator = No coordinator
figure-cannot-commit = cannot commit
# shared
figure-no-broker = No broker
figure-sorted-slot = slot { $slot } (ids are sorted as text)
figure-loaded = loaded assignment v{ $version }
figure-behind = still on assignment v{ $version }
figure-stale-caches = Still has the offsets of { $count ->
    [one] 1 former group
   *[other] { $count } former groups
}
figure-placements = { $count } pinned, { $hashed } by hash, { $resident } in memory
# shared
figure-group-count = { $count ->
    [one] { $count } group
   *[other] { $count } groups
}
figure-more = + { $count } more
figure-filtered-out = { $count } hidden by the filter
# shared
figure-more-brokers = Brokers without room here: { $count }
# shared
overview-partial = { $count ->
    [0] groups unknown
   *[other] at least { figure-group-count }
}
figure-from = from { $broker }
figure-from-short = ← { $broker }
figure-decided-by = { $decider ->
    [pin] by pin
    [fallback] by fallback
   *[hash] by hash
}
figure-left = { $count ->
    [one] Its group
   *[other] Its { $count } groups
} moved away
figure-left-count = { $count } moved away
figure-left-to = { $count ->
    [one] Its group
   *[other] Its { $count } groups
} moved to { $broker }
figure-stale-count = { $count ->
    [one] { $count } stale group in memory
   *[other] { $count } stale groups in memory
}
figure-stale = stale
figure-swept = Swept { $count ->
    [one] 1 group
   *[other] { $count } groups
} from memory
figure-swept-cached = { $count ->
    [one] Swept 1 former group, but still has its offsets
   *[other] Swept { $count } former groups, but still has their offsets
}
figure-swept-others-cached = Swept { $count ->
    [one] 1 group
   *[other] { $count } groups
}, and still has the offsets of { $cached ->
    [one] 1 group
   *[other] { $cached } groups
}
figure-swept-count = { $count } swept
figure-sweep-kept = kept
figure-sweep-dropped = dropped
figure-sweep-missed = not dropped
figure-copy = { $group }, now on { $broker }, { $kind }
figure-state = { $state ->
    [none] not in memory
   *[other] { $state }
}

## What travels

figure-heartbeat-of = { $health ->
    [dead] missed heartbeats
    [draining] heartbeat: draining
   *[alive] heartbeat
}
figure-writes = writes
figure-loads = loads
figure-writes-file = writes assignment.json
figure-loads-file = loads assignment.json
figure-finds = Consumers send FindCoordinator
figure-restores = loads members and offsets from partition { $partition }
figure-offsets-loaded = { $group }.json: committed offsets, loaded by { $broker }
figure-offsets-written = { $group }.json: committed offsets, written by { $broker }
figure-offsets-fenced = { $group }.json rejects { $broker }, whose assignment is older

## Images for scripts

figure-simulated-at = Simulated, at { $seconds } s. Moves count from the start.
figure-release = The simulated release is kaas { $version }.
figure-rejected-step = Step { $step } was not applied: { $reason }
figure-proposed-rule = A proposal, which kaas { $version } does not have: { $name }
figure-faulty-rule = Faulty rule variant, which kaas does not have: { $name }
figure-more-warnings = Further warnings: { $count }. The text format lists them.
figure-unknown-group = The scenario has no group { $group }.

## One group

figure-partitions = Partitions
figure-consumers = Consumers
figure-coordinator = Coordinator
figure-coordinator-duty = Tracks { $count ->
    [one] 1 member
   *[other] { $count } members
}, and stores the group's offsets.
figure-ring = ring: session time left
figure-not-shown = not in the tables
figure-no-members = The group has no members.
group-figure-none = none
group-figure-awaited = being assigned
group-figure-crashed = crashed
group-figure-shared = shared
group-figure-stalled = stalled
group-figure-gap-now = for { $seconds } s
group-figure-gap-past = assigned after a gap of { $seconds } s
group-figure-gap-short = after { $seconds } s gap
figure-no-commit = unknown, no committed offset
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
figure-generation-reset = The new coordinator restarted the count, which was at { $number }.
figure-epoch = epoch { $number }
figure-diagram = State diagram, current state: { $state }
figure-heartbeat = heartbeat
figure-state-after = { $state }, after { $cause }

## Charts

figure-run-moves = { $count ->
    [one] { $count } move
   *[other] { $count } moves
} in this step{ $needless ->
    [0] {""}
   *[other] , { $needless } needless
}{ $stale ->
    [0] {""}
    [one] , 1 stale group
   *[other] , { $stale } stale groups
}
figure-chart = Who consumes each partition
figure-chart-of = Who consumes each partition in { $group }

## Offsets

offsets-figure = Offsets of { $group } by partition: the consumer's position, the offset at the coordinator, and the stored one.
offsets-figure-position = Consumer's position
offsets-figure-memory = In memory of { $broker }
offsets-figure-no-coordinator = No coordinator
offsets-figure-request = { $number }. { $request }
offsets-figure-overwrites = overwrites the file
offsets-figure-writes = updates the file
offsets-figure-rereads = reads, then updates
offsets-figure-loads = loads the file
offsets-figure-rejoining = rejoining
offsets-figure-file = File on the volume
offsets-figure-log = Records in __consumer_offsets-{ $partition }
offsets-figure-pending = { $committed }, pending { $pending }
offsets-figure-moved-back = { $stored }, was { $offset }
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
records-in-all = { $last } here, { $count } in all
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

## Ownership chart

figure-lag = lag
figure-instant-rebalance = instant rebalance
figure-rebalance = rebalance
figure-state-row = state
figure-total-lag = total lag
figure-peak-lag = peak: { $lag } records
figure-last-lag = peak so far: { $lag } records
figure-in-total = This group, { $extent ->
    [open] so far
   *[whole] whole run
}: { $totals }
figure-instant-gap = handover in 0 ms (simulated requests take no time)
figure-duration = { $seconds } s
figure-gap = { $time } { $state ->
    [stalled] stalled
   *[other] without a consumer
}{ $cause ->
    [none] {""}
    [move] , to rejoin at the new coordinator
    [timer-and-owner] , waiting for { $setting } and then for a new owner
    [session] : { $setting } runs from the last heartbeat
   *[other] , waiting for { $setting }
}
figure-gap-open = still { $state }
figure-wait = { $cause ->
    [move] { $seconds } s to rejoin
    [timer-and-owner] { $seconds } s: { $setting }, then a new owner
    [session] { $seconds } s: the rest of { $setting }
   *[other] { $seconds } s for { $setting }
}
figure-why-skipped = Records are skipped when an owner finds no committed offset, as in a new partition, and auto.offset.reset is latest.
figure-why-repeated = How many records are processed twice depends on the time since the last commit.
figure-truncated = Earlier history was dropped to save memory. The lag and the history start there.
figure-count-plot = Affected partitions: at most { $peak } of { $count }
figure-unconsumed = { $count ->
    [one] { $count } partition-second
   *[other] { $count } partition-seconds
} without a consumer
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
figure-per-partition = { $time } per partition, { $total }
figure-not-recovered = The group does not recover.
figure-restarts = stops

## Plans

figure-moves = { $count ->
    [one] { $count } move
   *[other] { $count } moves
}
figure-plan-outage = { $count } cannot commit

## The placement chart and the time axis

placement = { $title }. { $totals } Peak number of groups: { $peaks }.{" "}
placement-title = Groups on each broker
placement-totals = In total: { $moves }.
placement-totals-outage = In total: { $moves }, and a group cannot commit for up to { $seconds } s.
placement-totals-open = In total: { $moves }, and { figure-group-count } still cannot commit.
placement-step = In order
placement-unplaced = no broker
placement-others = { $count } others
placement-strip = { $room ->
    [narrow] {""}
   *[wide] groups with{" "}
}no consumer{ $count ->
    [0] {""}
   *[other] , max { $count }
}
placement-most-paused = Groups with a partition that has no consumer: at most { $count }.
placement-most-simulated-paused = Simulated groups with a partition that has no consumer: at most { $count }.
placement-pauses-dropped = Earlier pauses were dropped to save memory.
placement-no-pause = No partition loses its consumer.
placement-no-simulated-pause = No partition loses its simulated consumer.
placement-not-simulated = No simulated consumer has a partition.
placement-outage = cannot commit: { $time }
placement-outage-open = cannot commit, not ended
placement-pause = no consumer: { $time }
placement-pause-open = no consumer, not ended
placement-key-groups = groups
placement-key-outage = cannot commit
placement-key-pause = no consumer
placement-key-no-broker = no broker runs
placement-key-pausing = move; members rejoin
placement-key-harmless = move; members stay
placement-key-unknown = move, effect on consumers unknown
placement-key-move = move
placement-key-risk = can lose offsets at this move
placement-key-down = broker down
placement-key-draining = draining
bars-worst = { $groups }, at worst
bars-title = What the consumers saw
bars-moved = { $count } moved groups
bars-others = { $count } other groups
bars-reading = reading
bars-commits-fail = commits fail
figure-can-lose = can lose offsets
figure-offsets-lost = offsets lost
figure-mark-harmed = { $tone ->
    [error] harmed
   *[warning] needs a check
}
bars-not-polled = no polling consumer
bars-length = { $state }: { $time }
bars-open = { $state }, not ended
bars-not-simulated = consumers are not simulated
timeline-brief = ({ $time })
timeline-break = ({ $time } left out)
timeline-compressed = ({ $time }, compressed)
timeline-preview = preview
