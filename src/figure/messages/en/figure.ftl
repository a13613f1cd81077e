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

## Images for scripts

figure-coordinates = { $broker } coordinates { $group }
figure-unserved = { $group } has no running coordinator
figure-as-listed = Brokers are drawn as the assignment lists them. What they have loaded is unknown.
figure-simulated-at = Simulated, at { $seconds } s. Moves count from the start.
figure-rejected-step = Step { $step } was not applied: { $reason }
figure-faulty-rule = Faulty rule variant, which kaas does not have: { $rule }={ $variant }
figure-more-warnings = Further warnings: { $count }. The text format lists them.
figure-unknown-group = The scenario has no group { $group }.
