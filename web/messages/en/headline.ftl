## Before the first action

headline-question = Which broker is the coordinator of each Kafka consumer group?
headline-before = The cluster before the first action
headline-kaas = kaas is a Kafka-compatible broker that keeps its data on a shared volume.
headline-hint = Kill a broker to see its groups move, or select a group to see why it is there.
headline-hint-paused = Press Play to see: { $action }.
headline-hint-empty = Add your group ids with + Groups to see where they go.

## Composition

headline-title = { $action }: { $effect }
headline-sentence = { $text }.
headline-pair = { $first } and { $second }
headline-two-actions = { $first }; { $second }
headline-more-actions = { $first }, then { $count } more actions
headline-broker-count = { $count } brokers

## Actions

headline-kill = { $name } crashed
headline-stop = { $name } shut down
headline-start = { $name } started
headline-drain = { $name } is draining
headline-controller = { $name } is now the controller
headline-scale = { $count ->
     [one] Scaled from { $before } to { $count } broker
    *[other] Scaled from { $before } to { $count } brokers
    }
headline-add-groups = { $count ->
     [one] Added { $count } group
    *[other] Added { $count } groups
    }
headline-no-new-groups = Clients used existing groups only
headline-remove-brokers = Removed { $brokers }
headline-rolling-restart = { $count ->
     [one] Restart of 1 broker
    *[other] Rolling restart of { $count } brokers
    }
headline-restart-moves = { $kaas ->
     [one] 1 move
    *[other] { $kaas } moves
    } in kaas, { $kafka } in Apache Kafka
headline-restart-assumption = Assumes 10 s down and 10 s between brokers.
headline-restart-offsets = A kaas failover can lose offsets.
headline-remove-groups = { $count ->
     [one] Deleted { $count } group
    *[other] Deleted { $count } groups
    }
headline-add-consumers = { $count ->
     [one] Added { $count } consumer to { $name }
    *[other] Added { $count } consumers to { $name }
    }
headline-stall = { $name } stopped polling
headline-freeze = { $name } froze
headline-resume = { $name } resumed
headline-restart = { $name } restarted
headline-commit = { $name } sent an offset commit
headline-subscribe = { $name } changed its subscription
headline-pin = Pinned { $groups } to { $name }
headline-unpin = Unpinned { $groups }
headline-create-topic = Created topic { $name }
headline-expand-topic = Added partitions to topic { $name }
headline-delete-topic = Deleted topic { $name }
headline-write = Wrote { $file }
headline-recompute = Recomputed { $file }
headline-read = Brokers read assignment.json
headline-read-one = { $name } read assignment.json
headline-sweep = Brokers swept their memory
headline-manual = Recompute, read and sweep are now manual
headline-automatic = Recompute, read and sweep are automatic again

## Effects

headline-moved = { $total ->
     [one] { $count } group moved to { $brokers }
    *[other] { $count } of { $total } groups moved to { $brokers }
    }
headline-unavailable = { $count ->
     [one] { $count } group of { $total } has no live coordinator
    *[other] { $count } of { $total } groups have no live coordinator
    }
headline-moved-count = { $total ->
     [one] { $count } group moved
    *[other] { $count } of { $total } groups moved
    }
headline-not-moved = no group moved
headline-not-moved-yet = no group has moved yet
headline-skipped = not applied
headline-stale-remain = { $count ->
     [0] no stale copy remains
     [one] 1 stale copy remains
    *[other] { $count } stale copies remain
    }
headline-would-move = { $count ->
     [0] No group would move.
     [one] 1 group would move to { $brokers }.
    *[other] { $count } groups would move to { $brokers }.
    }
headline-would-fail = { $count ->
     [one] { $count } group would have no coordinator.
    *[other] { $count } groups would have no coordinator.
    }

## Reasons

headline-why = Explain a move
headline-show-group = Show { $group }
headline-rehashed = The number of hash slots changed, which moves groups that are not pinned yet.
headline-rehashed-early = At { $count } brokers, the controller rehashed the unpinned groups and pinned them; adding all brokers at once can place them differently.
headline-emptied = No group is left on { $brokers }.
headline-stay-empty = { $count ->
     [one] { $brokers } stays empty:
    *[other] { $brokers } stay empty:
    }
headline-pending = Waiting for the controller to react.
headline-no-groups = The cluster has no groups. Add some with + Groups.
headline-no-live-broker = No broker is available to take over.
headline-had-no-groups = It coordinated no groups.
headline-all-pinned = All { $count } groups are now pinned in assignment.json, and the controller keeps a pin while its broker is alive.
headline-pinned = { $count ->
     [one] { $count } group is pinned in assignment.json, and a pin overrides the hash.
    *[other] { $count } groups are pinned in assignment.json, and a pin overrides the hash.
    }
headline-same-hash = The hash places no additional group there.
headline-no-offsets-partitions = A Kafka broker coordinates groups only once it leads __consumer_offsets partitions, after a reassignment or a leader election.
headline-out-of-sync = This broker may lack committed offsets, so Kafka does not elect it. Start the other stopped brokers.
headline-awaits-recompute = The controller has not recomputed assignment.json yet.
headline-awaits-read = { $count ->
     [one] { $count } group will move when the brokers read the file.
    *[other] { $count } groups will move when the brokers read the file.
    }
headline-unreadable = Brokers cannot read the file, so they keep the version that they have loaded.
headline-stale-epoch = Brokers ignore the file because its controllerEpoch is below that of the Lease.
headline-not-newer = Brokers ignore the file because its assignmentVersion is not higher than the one they have loaded.
headline-unchanged = Every group keeps its coordinator.
headline-on-unknown = { $group } is pinned to { $broker }, which is not a broker.
headline-on-dead = { $group } is assigned to { $broker }, which is down.
headline-unplaced = No broker is available for { $group }.

## Consequences

headline-still-unavailable = { $count ->
     [one] { $count } group has no live coordinator.
    *[other] { $count } groups have no live coordinator.
    }
headline-removed = { $count ->
     [one] The coordinator removed { $count } member.
    *[other] The coordinator removed { $count } members.
    }
headline-poll-timeout = { $name } exceeded max.poll.interval.ms ({ $seconds } s).
headline-expired = { $count ->
     [one] The coordinator removed { $count } member after session.timeout.ms.
    *[other] The coordinator removed { $count } members after session.timeout.ms.
    }
headline-joining = { $count ->
     [one] { $count } consumer is joining.
    *[other] { $count } consumers are joining.
    }
headline-joined = { $count ->
     [one] { $count } consumer completed a rebalance.
    *[other] { $count } consumers completed a rebalance.
    }
headline-rejoining = { $count ->
     [one] { $count } consumer is reconnecting or rejoining.
    *[other] { $count } consumers are reconnecting or rejoining.
    }
headline-rejoined = { $count ->
     [one] { $count } consumer rejoined.
    *[other] { $count } consumers rejoined.
    }
headline-carried-on = { $count ->
     [one] { $count } consumer carried on without a rebalance.
    *[other] { $count } consumers carried on without a rebalance.
    }
headline-stale = { $count ->
     [one] { $count } stale copy is still in the memory of { $brokers }.
    *[other] { $count } stale copies are still in the memory of { $brokers }.
    }
headline-swept = { $count ->
     [one] { $brokers } dropped { $count } stale copy.
    *[other] { $brokers } dropped { $count } stale copies.
    }
headline-pins-removed = { $count ->
     [one] { $count } group lost its pin and is placed by hash.
    *[other] { $count } groups lost their pins and are placed by hash.
    }
headline-pins-added = { $count ->
     [one] The controller also pinned { $count } active group.
    *[other] The controller also pinned { $count } active groups.
    }
headline-election = Failover waited { $seconds } s for a new controller to take the Lease.
headline-offsets-kaas = Offsets survived, but a kaas failover can lose them.
headline-offsets-none = These groups have committed no offsets; a kaas failover can lose them.
headline-offsets-at-risk = Committed offsets of { $groups } may be lost: kaas cannot store or load them on the volume.
headline-offsets-overwritten = Committed offsets of { $groups } were lost: a commit reached the coordinator before a JoinGroup had loaded them, and replaced the offsets file.
headline-offsets-kafka = Members and offsets are replicated in __consumer_offsets.
headline-manual-hint = Drain a broker from its ··· menu, then press Recompute, Read and Sweep.
headline-variant-hint = A faulty rule variant is on; switch it off to compare.

## Both systems

headline-first-difference = First difference:
headline-next-difference = Then { $text }
headline-show-difference = Go to that moment
headline-no-difference = No difference in when groups move, rebalance or resume reading.
headline-only-in = { $event } in { $system }, but not in { $other }.
headline-times = { $event } after { $kaas } s in kaas and after { $kafka } s in Apache Kafka.
headline-milestone-moved = groups move
headline-milestone-rebalance = consumers rebalance
headline-milestone-removed = the coordinator removes a member
headline-milestone-reading = consumers resume reading
headline-milestone-error = a request fails with { $error }
headline-group = Who consumes each partition of { $group }?
headline-group-hint = Crash or stall a consumer from its menu, add one, or kill the coordinator.
headline-unconsumed = { $action }: { $count ->
    [one] 1 partition is
   *[other] { $count } partitions are
} not consumed
