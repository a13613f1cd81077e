### The labels of figures.

## Legends

figure-mark-consumer = consumer { $activity }
figure-mark-hashed = placed by hash
figure-mark-group = group
figure-mark-recorded = just pinned by the controller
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
figure-route-of = Route of
figure-route-end = Coordinator: { $broker }.
figure-no-route = Add a group to see how it finds its coordinator.
figure-file-title = assignment.json
figure-not-pinned = No pin: the hash decides
figure-not-reported = No pin: no running broker reported it
figure-pinned = Pinned to { $broker }
figure-pinned-earlier = Pinned to { $broker } by an earlier hash
figure-pin-moved = A new pin moved it to { $broker }
figure-pin-removed = Was pinned to { $broker }, but that pin was removed
figure-pin-replaced = Was pinned to { $broker }; the controller used the hash again
figure-pin-records = Had no pin. Its new pin only records the result
figure-no-assignment = no assignment loaded
figure-broker-set = Broker set
figure-alive-set = Alive set
figure-broker-count = { $count ->
    [one] { $count } broker
   *[other] { $count } brokers
}
figure-slot-selected = Its hash selects slot { $slot }
figure-slot-changed = Its hash selects slot { $slot }. Among { $count } brokers it was slot { $before }
figure-slot-of-alive = Among alive brokers only, its hash selects slot { $slot }
figure-slot-unused = Skipped. The hash would select slot { $slot }
figure-no-slots = There is no slot to select
figure-hash-unused = The faulty rule ignores the hash
figure-modulo = { $hash } mod { $divisor } = { $result }
figure-unused = Skipped
figure-none-alive = No broker is alive
figure-alive = { $broker } is alive
figure-alive-again = { $broker } is alive again, and takes it back
figure-still-listed = { $broker } is { $health }, but still listed as alive
figure-pinned-down = Skipped, although { $broker } is not running
figure-fallback = { $broker } is { $health }, so the fallback is { $fallback }
figure-listed-fallback = { $broker } is listed as { $health }, so the fallback is { $fallback }
figure-fallback-modulo = slot { $slot } mod { $alive } alive = index { $index }
figure-fallback-label = fallback
figure-hash-code-title = hashCode
figure-hash-code = The group id hashes to { $hash }
figure-partition-title = Offsets partition
figure-partition-selected = Its hash selects partition { $partition }
figure-leader-title = Leader of partition { $partition }
figure-leader = Broker { $broker } leads it
figure-leader-preferred = { $broker }, its preferred leader, leads it again
figure-leader-replaces = { $broker } leads it in place of { $other }
figure-leader-down = { $broker } is dead, and no new leader is elected yet
figure-no-leader = It has no leader
figure-leader-unknown = Unknown without the topic description

## The inputs of a route

figure-file-empty = Can pin a group to a broker. None is pinned.
figure-file = Version { $version } of this file pins { $count ->
    [one] { $count } group
   *[other] { $count } groups
}.
figure-file-written = Version { $version } of this file pins { $count ->
    [one] { $count } group
   *[other] { $count } groups
}. The controller pins each group that a running broker reports.
figure-file-records = Version { $version } of this file pins { $count ->
    [one] { $count } group
   *[other] { $count } groups
}. The new pins are the controller's record of the hash's result, not the cause of a move.
figure-file-ignored = Brokers ignore version { $version } of this file, because it is not newer than theirs.
figure-file-unreadable = assignment.json is missing or invalid
figure-offsets-topic = The topic __consumer_offsets has { $count } partitions. The leader of each coordinates its groups.
figure-slot = slot { $number }
figure-slot-named = slot { $number }: { $broker }
figure-index = index { $number }
figure-index-named = index { $number }: { $broker }
figure-no-slot = no slot
figure-not-alive = not alive
figure-unlisted = not listed
figure-broker = { $broker }
figure-partition = partition { $partition }
figure-partition-count = { $count ->
    [one] { $count } partition
   *[other] { $count } partitions
}

## Brokers and their groups

figure-cluster = Groups per broker: { $shares }. Moved: { $moved }.
figure-health = { $health }
figure-listed = listed as { $health }
figure-isolated = isolated
figure-controller = controller
figure-new = new
figure-removed = removed
figure-no-coordinator = No coordinator
figure-no-broker = No broker
figure-sorted-slot = slot { $slot } (ids are sorted as text)
figure-loaded = loaded assignment v{ $version }
figure-behind = still on assignment v{ $version }
figure-placements = { $count } pinned, { $hashed } by hash, { $resident } in memory
figure-group-count = { $count ->
    [one] { $count } group
   *[other] { $count } groups
}
figure-more = + { $count } more
figure-more-brokers = Brokers without room here: { $count }
figure-stayed = stayed
figure-kept = stayed, held by a pin
figure-from = from { $broker }
figure-needless-from = from { $broker }, needlessly
figure-unpinned-from = from { $broker }, pin removed
figure-left = { $count } moved away
figure-left-to = { $count } moved to { $broker }
figure-stale-count = { $count ->
    [one] { $count } stale copy in memory
   *[other] { $count } stale copies in memory
}
figure-swept = { $count } swept from memory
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

figure-coordinates = { $broker } coordinates { $group }
figure-unserved = { $group } has no running coordinator
figure-as-listed = Brokers are drawn as the assignment lists them. What they have loaded is unknown.
figure-simulated-at = Simulated, at { $seconds } s. Moves count from the start.
figure-rejected-step = Step { $step } was not applied: { $reason }
figure-faulty-rule = Faulty rule variant, which kaas does not have: { $rule }={ $variant }
figure-more-warnings = Further warnings: { $count }. The text format lists them.
figure-unknown-group = The scenario has no group { $group }.
