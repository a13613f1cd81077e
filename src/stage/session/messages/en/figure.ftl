### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] reading
    [idle] idle
    [stale-coordinator] still using the former coordinator
    [finding-coordinator] finding coordinator
    [joining] joining
    [stalled] stalled
    [frozen] frozen
    [fenced] fenced
    [closing] closing
   *[stopped] not running
}

## Walkthroughs

walkthrough-too-large = A walkthrough has at most 100 steps, each with up to 3 compared runs and 6 answers.
walkthrough-branch-too-large = These branches are too large to store on every slide. End the comparison to present this run alone.
walkthrough-not-expectation = An answer needs an expectation, such as expectOwner, not a command.

## Phases

phase-moves = { $title }: { $count ->
    [0] none moved
   *[other] { $count } moved
}
phase-pins = { $title }{ $count ->
    [0] {""}
    [one] , with 1 new pin
   *[other] , with { $count } new pins
}
phase-trigger-request = { $api }
phase-trigger-timer = { $timer ->
    [session] session timeout
    [max-poll-interval] max.poll.interval.ms
    [initial-delay] initial delay
    [round] join deadline
    [join-phase] join deadline
    [sync-deadline] sync deadline
    [expiry] offset retention
    [metadata] metadata refresh
   *[other] rebalance timeout
}
phase-title = { $kind ->
    [election] { $broker } becomes the controller
    [notice] Controller notices
    [write] Controller writes v{ $version }
    [ignore] Brokers ignore the file
    [load] Brokers load v{ $version }
    [leaders] Leaders change
    [preferred] Preferred leaders return
    [sweep] Stale groups are swept
    [unswept] Stale groups stay
    [restore] Groups are loaded
    [loss] Offsets are lost
    [reconnect] Consumers reconnect
    [rejoin] { $order ->
        [last] The last consumers
       *[all] Consumers
    } rejoin
    [offsets] { $order ->
        [last] The last consumers
       *[all] Consumers
    } resume
    [resume] { $order ->
        [last] The last consumers
       *[all] Consumers
    } resume
    [timer] The { $trigger } expires
    [metadata] { $consumer } refreshes its metadata
    [request] { $trigger } arrives
    [heartbeat] Consumers are told to rejoin
    [revoke] Partitions are revoked
    [owners] New owners
    [commit] Offsets are stored
    [rejection] The broker rejects it
   *[state] { $state }
}
phase-sentence = { $kind ->
    [election] { $broker } becomes the controller
    [notice] The controller notices the change
    [write] The controller writes assignment.json
    [ignore] Brokers ignore the file
    [load] Brokers load the file
    [leaders] Leaders of offsets partitions change
    [preferred] Preferred leaders return
    [sweep] Brokers sweep their former groups from memory
    [unswept] Stale groups stay in memory
    [restore] The new coordinators load their groups
    [loss] A commit loses offsets of { $group }
    [reconnect] Consumers find their new coordinator
    [rejoin] { $order ->
        [last] The last consumers
       *[all] Consumers
    } find their coordinator and rejoin
    [offsets] { $order ->
        [last] The last consumers
       *[all] Consumers
    } resume{ $delay ->
        [initial] , after the initial rebalance delay
       *[none] {""}
    }
    [resume] { $order ->
        [last] The last consumers
       *[all] Consumers
    } resume{ $delay ->
        [initial] , after the initial rebalance delay
       *[none] {""}
    }
    [timer] The { $trigger } expires
    [metadata] { $consumer } refreshes its metadata
    [request] The coordinator receives { $trigger }
    [heartbeat] A heartbeat tells the other members to rejoin
    [revoke] { $consumer } gives up partitions
    [owners] The partitions get their new owners
    [commit] The coordinator stores the offsets
    [rejection] The broker rejects the request
   *[state] { $state ->
        [PreparingRebalance] A rebalance begins
        [CompletingRebalance] All members have joined
        [Stable] The rebalance is complete
        [Assigning] The coordinator computes a new assignment
        [Reconciling] Members move towards the new assignment
        [Empty] The group has no members left
       *[other] The group is deleted
    } ({ $state })
}
told-moves = { $title }, and { $count ->
    [0] no group moves
    [one] 1 group moves
   *[other] { $count } groups move
}
told-kill = Broker { $name } crashes.
told-stop = Broker { $name } shuts down.
told-start = Broker { $name } starts.
told-consumer = Consumer { $name } { $change ->
    [stall] stops polling
    [freeze] freezes
    [resume] resumes
    [crash] crashes
    [close] closes
    [restart] restarts
    [commit] commits
   *[subscribe] changes its subscription
}.
told-add-consumers = { $count ->
    [one] A consumer starts
   *[other] { $count } consumers start
} in { $name }.
told-network-fault = A network fault begins.
told-heal = The network faults end.
told-create-topic = Topic { $name } is created.
told-expand-topic = Partitions are added to topic { $name }.
told-delete-topic = Topic { $name } is deleted.
told-other = The scenario takes the step “{ $action }”
phase-text = { $kind ->
    [election] Only the controller writes assignment.json, so nothing could move until the old controller's lock, a Kubernetes Lease, had expired.
    [notice] { $system ->
        [kafka] The broker has sent no heartbeat for broker.session.timeout.ms, so the controller replaces it as a leader.
       *[kaas] The controller, { $broker }, sees from their heartbeats that the brokers have changed.
    }
    [write] assignment.json v{ $version } lists the brokers, and pins the groups that running brokers report, so that later changes leave them there.
    [ignore] The brokers keep the version that they have loaded.
    [load] Each broker polls the file and now routes by v{ $version }. Consumers of a moved group keep their partitions until they notice.
    [leaders] The leader of a group's partition of __consumer_offsets is its coordinator, so groups move with their partitions.
    [preferred] Every leader.imbalance.check.interval.seconds, the controller gives partitions back to their preferred leaders. Their groups follow.
    [sweep] Each broker goes through the groups in its memory, and drops those that it no longer coordinates.
    [unswept] The faulty sweep misses the groups that have moved away, so they stay in their former broker's memory.
    [restore] The new coordinator reads members and committed offsets from its partitions of __consumer_offsets.
    [loss] A commit reached { $broker } before a JoinGroup had loaded the offsets of { $group }. It rewrote the file from its own cache.
    [reconnect] The consumers find the new coordinator. It knows them, so there is no rebalance.
    [rejoin] { $system ->
        [kafka] The consumers join their group again, and its partitions are assigned anew.
       *[kaas] The consumers find their coordinator and join again. The first JoinGroup makes it load the group's offsets file.
    }
    [offsets] The consumers have their partitions again.
    [resume] The consumers have their partitions again. They commit no offsets in this run.
    [timer] Until the { $trigger } expires, the member keeps its partitions, although it does not process them.
    [metadata] A classic group's coordinator does not watch topics, so only a consumer's metadata can start this rebalance.
    [request] The coordinator learns of the change from a { $trigger } request.
    [heartbeat] The other members learn of the rebalance when a heartbeat returns REBALANCE_IN_PROGRESS, and then send JoinGroup.
    [revoke] { $consumer } gives up partitions before another member can get them.
    [owners] The consumers receive their partitions.
    [commit] The coordinator stores the offsets. The partition's next owner starts there.
    [rejection] The error cannot be retried, so { $consumer } stops.
    [held] The coordinator holds this JoinGroup until all members have sent one.
   *[state] { $state ->
        [PreparingRebalance] The members have changed, so the partitions must be divided again. The other members do not know that yet.
        [CompletingRebalance] All members have joined, and their leader divides the partitions.
        [Stable] This rebalance is complete.
        [Assigning] The members have changed, and the coordinator has yet to compute a target assignment.
        [Reconciling] The coordinator has a target assignment, and moves partitions one heartbeat at a time.
        [Empty] The group has no members. Its committed offsets stay.
       *[other] The group is deleted with its offsets.
    }
}
phase-left-unpinned = { $count ->
    [one] The moved group has no pin, so the hash places it
   *[other] The { $count } moved groups have no pin, so the hash places them
} again when the brokers change.
phase-left-pinned = { $count ->
    [one] The moved group is pinned, so it stays while its
   *[other] The { $count } moved groups are pinned, so they stay while their
} broker is alive.
phase-left-some-pinned = Pins hold { $pinned } of the { $count } moved groups. The hash places the others again when the brokers change.
phase-load-still = Each broker polls the file and now routes by the new version. Every group keeps its coordinator.

## A group's offsets file

offsets-file = { $group }.json: { $count ->
    [one] 1 offset
   *[other] { $count } offsets
}{ $fence ->
    [none] {""}
   *[other] , stamped with assignment v{ $fence }
}{ $use ->
    [written] , written by { $broker }
    [loaded] , loaded by { $broker }
    [fenced] , rejects { $broker }
   *[none] {""}
}
offsets-file-none = { $group }.json: nothing committed in this run
offsets-file-invalid = { $group }.json is invalid
offsets-file-lost = { $group }.json: { $count ->
    [one] 1 offset
   *[other] { $count } offsets
} lost, overwritten without being loaded

## The ranking of variations

ranking-other-batches = { $percent ->
    [0] The same with equal batches
   *[other] The same if batches vary by { $percent } % (around 1 s, unless set)
}
ranking-why-eager = Eager revokes every partition but reassigns them in one round; the others revoke fewer, which wait for another heartbeat.
ranking-why-incremental = Unlike Eager, the other protocols revoke only the partitions that change their owner.
ranking-why-tie = Which of the two is better depends on when the action falls between two heartbeats.
ranking-method = Each range covers { $runs } runs, in which the actions fall at different times between two heartbeats.
ranking-no-kip848 = kaas has no KIP-848 run, because it does not serve ConsumerGroupHeartbeat; Apache Kafka has one.
contrast-by-chance = These counts are for this cluster's groups, and other group ids give others. Change the design also compares thousands.
contrast-name = “{ $name }”
contrast-design = This design
contrast-other-cluster = The scenarios have different brokers or groups, which can explain a difference too.

## Actions

action-kill = Kill { $id }
action-stop = Shut down { $id }
action-start = Start { $id }
action-drain = Drain { $id }
action-add-brokers = { $count ->
    [1] Add { $id }
   *[other] Add { $count } brokers
}
action-remove-brokers = { $count ->
    [1] Remove { $id }
   *[other] Remove { $count } brokers
}
action-move-controller = Make { $id } the controller
action-add-groups = { $count ->
    [1] Add 1 group
   *[other] Add { $count } groups
}
action-remove-groups = { $count ->
    [1] Remove 1 group
   *[other] Remove { $count } groups
}
action-create-topic = Create topic { $id }
action-expand-topic = Add partitions to topic { $id }
action-delete-topic = Delete topic { $id }
action-add-consumers = { $count ->
    [1] Start a consumer in { $id }
   *[other] Start { $count } consumers in { $id }
}
action-consumer = { $change ->
    [stall] Stall { $id }
    [freeze] Freeze { $id }
    [resume] Resume { $id }
    [crash] Crash { $id }
    [close] Close { $id }
    [restart] Restart { $id }
    [commit] Commit the offsets of { $id }
   *[subscribe] Change the subscription of { $id }
}
action-network-fault = Start a network fault
action-heal = End network faults
action-pin = { $count ->
    [1] Pin { $id } to { $broker }
   *[other] Pin { $count } groups to { $broker }
}
action-unpin = { $count ->
    [1] Unpin { $id }
   *[other] Unpin { $count } groups
}
action-write-assignment = Write assignment.json
action-manual = Switch to manual mode
action-automatic = Switch to automatic mode
action-recompute = Recompute the assignment
action-read = Read assignment.json
action-read-on = Read assignment.json on { $id }
action-sweep = Sweep stale groups
action-request = Send { $id }
action-wait = Wait
action-command-on = { $command ->
    [isolate] Isolate { $id }
    [rejoin] End the isolation of { $id }
    [disconnect] Disconnect { $id } from the controller
    [reconnect] Reconnect { $id } to the controller
    [quiet] Omit groups from the reports of { $id }
    [report] Restore the reports of { $id }
    [leader] Move offsets partitions to { $id }
    [putFile] Write { $id }
    [removeFile] Delete { $id }
    [writeFails] Make writes to { $id } fail
    [writeWorks] Allow writes to { $id }
    [hotSwap] End the bootstrap mode of { $id }
   *[other] Run { $command } on { $id }
}
action-command = { $command ->
    [crashController] Kill the controller
    [electFirst] Elect the first controller
    [electPreferred] Elect preferred leaders
    [elections] Change the election mode
    [leader] Take offsets partitions offline
    [reap] Abort timed-out transactions
    [reloadController] Reload assignment.json on the controller
   *[other] Run { $command }
}

## A rolling restart

restart-peak = Peak: { $count ->
    [one] 1 group
   *[other] { $count } groups
} on { $broker }.

## Answers: composition

outcome-and-others = { $name } and { $count } other consumers
outcome-more-actions = { $first }, then { $count } more actions
outcome-broker-count = { $count } brokers

## Answers: actions

outcome-kill = { $name } crashed
outcome-stop = { $name } shut down
outcome-start = { $name } started
outcome-drain = { $name } is draining
outcome-controller = { $name } is now the controller
outcome-scale = { $count ->
     [one] Scaled from { $before } to { $count } broker
    *[other] Scaled from { $before } to { $count } brokers
    }
outcome-add-groups = { $count ->
     [one] Added { $count } group
    *[other] Added { $count } groups
    }
outcome-no-new-groups = No group was created
outcome-remove-brokers = Removed { $brokers }
outcome-rolling-restart = { $count ->
     [one] Restart of 1 broker
    *[other] Rolling restart of { $count } brokers
    }
outcome-restart-assumption = Each broker is down for 10 s, and the next stops 10 s after it returns.
outcome-remove-groups = { $count ->
     [one] Deleted { $count } group
    *[other] Deleted { $count } groups
    }
outcome-add-consumers = { $count ->
     [one] Added { $count } consumer to { $name }
    *[other] Added { $count } consumers to { $name }
    }
outcome-stall = { $name } stopped polling
outcome-freeze = { $name } froze
outcome-resume = { $name } resumed
outcome-restart = { $name } restarted
outcome-commit = { $name } sent an offset commit
outcome-subscribe = { $name } changed its subscription
outcome-pin = Pinned { $groups } to { $name }
outcome-unpin = Unpinned { $groups }
outcome-create-topic = Created topic { $name }
outcome-expand-topic = Added partitions to topic { $name }
outcome-delete-topic = Deleted topic { $name }
outcome-write = Wrote { $file }
outcome-recompute = Recomputed { $file }
outcome-read = Brokers read assignment.json
outcome-read-one = { $name } read assignment.json
outcome-sweep = Brokers swept their memory
outcome-manual = Recompute, read and sweep are now manual
outcome-automatic = Recompute, read and sweep are automatic again

## Answers: moves

outcome-moved = { $total ->
     [one] { $count } group moved to { $brokers }
    *[other] { $count } of { $total } groups moved to { $brokers }
    }
outcome-moved-count = { $total ->
     [one] { $count } group moved
    *[other] { $count } of { $total } groups moved
    }
outcome-not-moved = no group moved
outcome-not-moved-yet = no group has moved yet
outcome-skipped = not applied
outcome-stale-remain = { $count ->
     [0] no stale group remains
     [one] 1 stale group remains
    *[other] { $count } stale groups remain
    }
outcome-would-move = { $count ->
     [0] No group would move.
     [one] 1 group would move to { $brokers }.
    *[other] { $count } groups would move to { $brokers }.
    }
outcome-would-fail = { $count ->
     [one] { $count } group could not commit.
    *[other] { $count } groups could not commit.
    }

## Answers: why groups move or stay

outcome-rehashed = The hash now chooses among { $count } brokers instead of { $before }, so it sends groups to other brokers. Pins would have kept them in place.
outcome-fell-back = The hash still selects { $broker }. It is { $health ->
    [alive] not listed as alive
   *[other] { $health }
}, so a fallback stands in.
outcome-fell-back-together = All groups of a slot have the same fallback.
outcome-returned = The hash selects { $broker }, which is alive again, and no pin keeps these groups elsewhere.
outcome-placed-by-pins = A pin in assignment.json overrides the hash, so its group goes to the broker that it names.
outcome-placed-by-hash = Without a pin to an alive broker, a group goes where its hash leads, or else to the fallback.
outcome-shrunk = The hash now divides by { $brokers }, so { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} also left a broker that remains.
outcome-moves-rebalance = kaas keeps members only in memory, so each moved group rebalances, with an initial delay of 3 s.
outcome-rehashed-early = At { $count } brokers, the controller rehashed the unpinned groups and pinned them; adding all brokers at once can place them differently.
outcome-emptied = No group is left on { $brokers }.
outcome-stay-empty = { $count ->
    [one] { $brokers } stays
   *[other] { $brokers } stay
} empty: { $reason }
outcome-pending = Waiting for the controller to react.
outcome-no-groups = The cluster has no groups.
outcome-no-live-broker = No broker is available to take over.
outcome-had-no-groups = It coordinated no groups.
outcome-all-pinned = All { $count } groups are now pinned in assignment.json, and the controller keeps a pin while its broker is alive.
outcome-pinned = { $count ->
     [one] { $count } group is pinned in assignment.json, and a pin overrides the hash.
    *[other] { $count } groups are pinned in assignment.json, and a pin overrides the hash.
    }
outcome-same-hash = The hash places no additional group there.
outcome-no-offsets-partitions = A Kafka broker coordinates groups only once it leads __consumer_offsets partitions, after a reassignment or a leader election.
outcome-out-of-sync = This broker may lack committed offsets, so Kafka does not elect it. Start the other stopped brokers.
outcome-awaits-recompute = The controller has not recomputed assignment.json yet.
outcome-awaits-read = { $count ->
     [one] { $count } group will move when the brokers read the file.
    *[other] { $count } groups will move when the brokers read the file.
    }
outcome-unreadable = Brokers cannot read the file, so they keep the version that they have loaded.
outcome-stale-epoch = Brokers ignore the file because its controllerEpoch is below the current controller's.
outcome-not-newer = Brokers ignore the file because its assignmentVersion is not higher than the one they have loaded.
outcome-unchanged = { $system ->
    [kafka] No partition of __consumer_offsets that holds a group has a new leader.
   *[kaas] The pins and the hash select the same brokers as before.
}
outcome-on-unknown = { $group } is pinned to { $broker }, which is not a broker.
outcome-on-dead = { $group } is assigned to { $broker }, which is down.
outcome-move-pin = Move the pin to a broker that is alive, or remove it.
outcome-unplaced = No loaded assignment lists a live broker for { $group }.
outcome-leaderless = The offsets partition of { $group } has no running replica that can lead it.

## Answers: consequences

outcome-removed = { $count ->
     [one] The coordinator removed { $count } member.
    *[other] The coordinator removed { $count } members.
    }
outcome-poll-timeout = { $name } exceeded max.poll.interval.ms ({ $seconds } s).
outcome-expired = { $count ->
     [one] The coordinator removed { $count } member after session.timeout.ms.
    *[other] The coordinator removed { $count } members after session.timeout.ms.
    }
outcome-joining = { $count ->
     [one] { $count } consumer is joining.
    *[other] { $count } consumers are joining.
    }
outcome-joined = { $count ->
     [one] { $count } consumer completed a rebalance.
    *[other] { $count } consumers completed a rebalance.
    }
outcome-rejoining = { $count ->
     [one] { $count } consumer is reconnecting or rejoining.
    *[other] { $count } consumers are reconnecting or rejoining.
    }
outcome-rejoined = { $count ->
     [one] { $count } consumer rejoined.
    *[other] { $count } consumers rejoined.
    }
outcome-carried-on = { $count ->
     [one] { $count } consumer carried on without a rebalance.
    *[other] { $count } consumers carried on without a rebalance.
    }
outcome-stale = { $count ->
     [one] { $count } stale group is still in the memory of { $brokers }.
    *[other] { $count } stale groups are still in the memory of { $brokers }.
    }
outcome-swept = { $brokers } swept { $groups } from memory.
outcome-pins-removed = { $count ->
     [one] { $count } group lost its pin and is placed by hash.
    *[other] { $count } groups lost their pins and are placed by hash.
    }
outcome-pins-added = { $count ->
     [one] The controller also pinned { $count } active group.
    *[other] The controller also pinned { $count } active groups.
    }
outcome-election = The controller was down, so no group could move until a new one was elected after { $time }.
outcome-offsets-stale = The new coordinator may still have cached offsets from an earlier time. If a commit reaches it before the first JoinGroup, it writes them back.
outcome-offsets-condition = kaas loses offsets if a commit reaches the new coordinator before the first JoinGroup.
outcome-offsets-kaas = { $condition } That depends on timing, so one simulated run cannot rule it out.
outcome-can-lose-offsets = { $count ->
    [one] 1 group
   *[other] { $count } groups
} can have offsets { $loss ->
    [erased] erased
    [rewound] rewound
   *[either] erased or rewound
} { $design ->
    [proposal] with this design
   *[kaas] on real kaas { $version }
}: { $names }.
outcome-moves-not-traced = If a coordinator has moved or restarted, its groups can lose offsets on real kaas.
outcome-all-exposed = These groups can lose offsets: { $names }.
outcome-pod-leaves = A pod that shuts down can also leave the broker set for a moment. That moves groups that have stayed in this run.
outcome-early-commit-saves = Nothing repeats, because a commit preceded the first JoinGroup.
outcome-offsets-at-risk = Committed offsets of { $groups } may be lost: kaas cannot store or load them on the volume.
outcome-offsets-kafka = Members and offsets are replicated in __consumer_offsets.

## Answers: the first difference


## Answers: the parts of a conclusion

outcome-topic-count = { $count } topics
outcome-requests = { $count ->
    [0] The scenario changes nothing
    [one] Sent 1 request
   *[other] Sent { $count } requests
}
outcome-steps = { $count ->
    [one] Ran 1 step
   *[other] Ran { $count } steps
}
outcome-steps-failed = { $count ->
    [one] 1 step
   *[other] { $count } steps
} did not give the expected result
design-unchanged = { $rule }={ $value } has no effect, because that is what kaas does.
design-other-timers = Your choice of timers
design-interval = { $timer ->
    [statusMs] Status report
    [aliveCheckMs] Liveness check
    [filePollMs] File poll
   *[reaperMs] Transaction reaper
} every { $ms } ms
outcome-under-proposal = { $action } under the proposal “{ $rules }”
outcome-under-variant = { $action } under the faulty { $count ->
    [one] rule
   *[other] rules
} “{ $rules }”
outcome-moves = { $count ->
    [one] 1 coordinator move
   *[other] { $count } coordinator moves
}

## Answers: effects on consumers

outcome-cut-off = { $count ->
    [one] 1 consumer was removed from its group
   *[other] { $count } consumers were removed from their groups
}
outcome-all-down = every broker was down
outcome-scope-run = { $groups }, whole run
outcome-scope-since = { $groups } since the action
outcome-scope-rate = { $scope }, at { $rate } records/s per partition
outcome-all-groups = All groups
outcome-costs = Costs
outcome-group-moved = { $name } moved to { $broker }
outcome-for-group = { $action }, for { $name }

## Answers: their causes

outcome-why-lost = A commit reached a coordinator that had not loaded the latest offsets, and replaced their file.
outcome-why-dropped = EndTxn succeeded, but the broker that staged the offsets did not store them. The group will process the transaction's records again.
outcome-why-misread = { $broker } answered { $answered } from its cache, while the offsets file had { $stored }.
outcome-longest = The longest pause
outcome-why-unstarted = heartbeat.interval.ms must be below session.timeout.ms, or the consumer throws at its start.
outcome-why-no-position = OffsetFetch fails with { $error }, so the consumers of { $name } do not know where to start.{ $file ->
    [invalid] {" "}kaas cannot parse the group's offsets file.
   *[valid] {""}
}
outcome-why-no-broker = Consumers can neither fetch nor commit while no broker runs.
outcome-why-missed = A new partition has no committed offset, so with auto.offset.reset=latest its first owner starts at its end.
outcome-read-from-start =
    .action = Set auto.offset.reset=earliest before you add partitions or create the topic.
    .note = The group then also rereads any partition whose offset it loses.
outcome-why-skipped = { $name } never commits, because autoCommitIntervalMs is not set, so with auto.offset.reset=latest each new owner starts at the end.
outcome-why-unstorable = kaas cannot use the group id { $name } as the name of an offsets file, so that group lost its offsets when its coordinator moved or restarted. auto.offset.reset=latest then started its consumers at the end.
outcome-why-expired = { $members ->
    [none] { $name } had no members, so its committed offsets expired
   *[some] No member of { $name } subscribed to a topic, so the offsets for that topic expired
} after offsets.retention.minutes ({ $minutes }). With auto.offset.reset={ $policy }, its consumers then { $policy ->
    [earliest] read those partitions again from the start
    [latest] started at the end of those partitions
   *[none] stopped with NoOffsetForPartitionException
}.
outcome-why-no-offset = { $name } found no valid committed offset, so with auto.offset.reset=none it stopped with an exception.
outcome-why-repeated = { $origin }, which left processed records uncommitted.
brief-skipped = records skipped
brief-repeated = records processed twice
brief-outage = in which a group cannot commit
brief-pause = { $spread ->
    [equal] with
    [recurring] at a time with
   *[varied] or less with
} { $owner ->
    [stalled] no reading consumer
   *[none] no consumer
}, on { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
brief-own = ({ $amount } in { $group })
brief-offsets-risk = { $count ->
    [one] 1 group
   *[other] { $count } groups
} can have offsets { $loss ->
    [erased] erased
    [rewound] rewound
   *[either] erased or rewound
} { $design ->
    [proposal] with this design
   *[kaas] on real kaas { $version }
}.
brief-not-lost = { $cause } { $count ->
    [one] It
   *[other] They
} lost none in this run.
brief-risk-unread = An early commit would overwrite offsets that the new coordinator has not read.
brief-risk-stale = The new coordinator may still have older offsets, and write them back.
brief-risk-pod = A replaced pod can leave the broker list, which causes further moves.
releases-differ = kaas { $new } first differs from { $old } at action { $number }, “{ $action }”. { $what ->
    [offsets] It leaves other offsets stored.
    [errors] A request gets another error code.
    [loss] It puts other groups at risk, or in another way.
   *[risk] Groups that can lose offsets there: { $count } instead of { $other }.
}
releases-agree = kaas { $new } does not differ from { $old } in { $count ->
    [0] this run
   *[other] the first { $count } actions
}: errors, stored offsets and risks are the same.
outcome-why-startup = That pause was at the start, while the group's first consumers divided the partitions.
outcome-why-repeated-kaas = { $names } kept members only in memory, so the consumers lost their partitions before they could commit, and the uncommitted records were read again.
outcome-why-waited = { $wait ->
    [heartbeat] { $origin }, and members learn of changes only by heartbeat ({ $prefix }heartbeat.interval.ms).
    [owner] { $origin } but stayed in the group, so no other member could take over.
    [poll] { $origin }, and the rebalance waited for that.
    [initialdelay] { $origin }, so the empty group waited for group.initial.rebalance.delay.ms.
    [rebuild] { $origin }, with an initial delay of 3 s.
    [coordinator] { $origin }, so the group had no coordinator to assign partitions.
    [polltimeout] { $origin }, so the group waited for max.poll.interval.ms ({ $seconds } s).
    [pollandsession] { $origin }, so the group waited for max.poll.interval.ms ({ $poll } s). A static member does not leave then, so it also waited for { $prefix }session.timeout.ms ({ $seconds } s).
    [session] { $origin } without leaving, so the coordinator waited for { $prefix }session.timeout.ms ({ $seconds } s) from the last contact.
    [rebalancetimeout] { $origin }, so the coordinator waited for the rebalance timeout (the members' max.poll.interval.ms).
    [expiry] { $origin }, and kaas kept the rebalance open until a waiting member's session expired.
    [metadata] { $origin }, which a classic group learns only when its leader refreshes its metadata (metadata.max.age.ms).
   *[consumer] { $origin }, which left the group without a consumer that polls.
}
outcome-why-origin = { $fault ->
    [join] { $names } joined
    [subscription] The subscription of { $names } changed
    [close] { $names } shut down
    [freeze] { $names } froze
    [stall] { $names } stopped polling
    [network] { $names } hit a network fault
    [batch] Consumer { $names } had a batch to finish (pollMs)
    [overrun] { $names } exceeded max.poll.interval.ms with its batches
    [revocation] { $names } kept reading until a cooperative rebalance revoked partitions
    [outage] { $names } was down
    [move] kaas keeps members only in memory, so groups leaving { $names } must rebalance
    [any-move] kaas keeps members only in memory, so a group that moves must rebalance
    [restart] kaas keeps members only in memory, so groups on the restarted { $names } must rebalance
    [topic] Topic { $names } changed
   *[crash] { $names } crashed
}
outcome-why-static = { $end ->
    [close] { $name } is a static member (group.instance.id={ $instance }), so it keeps its partitions when it closes.
   *[crash] { $name } is a static member (group.instance.id={ $instance }).
}
outcome-static-vacant = No consumer took its place under that id.
outcome-static-replaced = Its partitions waited until { $name } started with that id.
outcome-static-added = { $system ->
    [kaas] kaas does not replace static members, so { $name } joined as an additional member.
   *[kafka] { $name } started without that id, so it joined as an additional member.
}
outcome-eager = With an eager assignor ({ $assignor }), { $members ->
    [one] 1 member gave up all its partitions
   *[other] { $members } members gave up all their partitions
} to rejoin: { $count ->
    [one] 1 partition
   *[other] { $count } partitions
} of { $topics }.{ $pause ->
    [none] {" "}The new assignment followed at once.
   *[some] {""}
}
outcome-incidents = No single event explains the pause.
outcome-incident = { $origin }.
outcome-why-no-commit = Consumer { $name } did not commit what it processed: auto-commit is off unless autoCommitIntervalMs is set.
outcome-unsupported = kaas does not support group.protocol=consumer (KIP-848): it does not serve ConsumerGroupHeartbeat.
outcome-failed = { $consumers } stopped with { $error }.
outcome-why-assignors = The assignors do not overlap (partition.assignment.strategy): { $name } offers only { $offered }, and the group supports only { $common }.
outcome-why-no-assignor = kaas completed the rebalance without an assignor, so the Java consumers in it stopped with an exception.
outcome-why-unknown-assignor = group.remote.assignor is { $name }, and the broker has no such assignor (group.consumer.assignors).
outcome-why-migration = group.consumer.migration.policy does not let a consumer with group.protocol={ $protocol } join members that use the other protocol.
outcome-why-instance-taken = { $name } joined with the same group.instance.id ({ $instance }), and replaced that static member.
outcome-why-instance-held = The static member { $name } still held group.instance.id={ $instance }. With KIP-848, a member releases that id only when it closes or its session expires.
outcome-converted = { $name } now uses the { $type } protocol.
outcome-reconciling = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} moving to a new target assignment.
outcome-revoked = { $count ->
    [0] The coordinator assigned the partitions without revoking any.
    [one] The coordinator revoked 1 partition; members kept reading their other partitions.
   *[other] The coordinator revoked { $count } partitions; members kept reading their other partitions.
}
outcome-unpinned = Without its pin, { $name } is placed by its hash, which leads to { $coordinator } in place of { $previous }.
outcome-pin-holds = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} pinned to { $broker }, and a pin holds whatever health the file gives its broker.
outcome-no-pin = { $count ->
    [one] The moved group has
   *[other] The { $count } moved groups have
} no pin: the controller pins only groups that a running broker reports at a recompute.
outcome-switched-off = Nothing will move the groups of the stopped broker, because { $off ->
    [clock] periodic tasks
    [elections] elections
   *[both] periodic tasks and elections
} are off in this scenario.
outcome-waited = Groups waited for their broker to return, because failover is off. { outcome-switch-on }
outcome-refused = The broker refused the { $api } with { $error }.
outcome-topic-missing = a subscribed topic does not exist
outcome-missing-topics = { $count ->
    [one] The topic { $names } does not exist, so its
   *[other] The topics { $names } do not exist, so their
} subscribers have nothing to read or to lose there.
outcome-switch-on = To simulate the failover, start with "failover": "auto", and without "clock" and "elections".

## Answers: what a run leaves out

outcome-unapplied = { $system } could not apply { $count ->
    [one] 1 action
   *[other] { $count } actions
}.
outcome-truncated = The run is too long to keep its whole history. Only the time without a consumer is counted for all of it.
outcome-at-risk = Under KIP-848, an auto-commit can include the batch in progress, so a crash can also skip that batch: about { $count ->
    [one] 1 record
   *[other] { $count } records
}, or more with lag.
outcome-no-rates = Records are counted only in groups whose consumers all set recordsPerSecond and producedPerSecond.
outcome-ended-early = the run ended before its last step
outcome-not-compared = the run is too large to compare the systems
outcome-not-replayed = The run is too large to replay, or has a step that a scenario cannot have. The conclusion therefore names no step, and may miss offsets that kaas dropped or misreported.
outcome-too-large = The run is too large to list its phases. The figures cover its first { $time }.

## Answers: the comparison of the systems

outcome-skipped-in = not applied in { $system }
outcome-no-failover-in = no failover runs in { $system }, so the runs cannot be compared
outcome-why-kaas-worse = kaas keeps members only in memory, so each move is a rebalance; Kafka replicates group membership.
outcome-why-spared = The systems place groups differently, and no coordinator was affected in { $system }.
outcome-why-outage = { $system ->
    [kafka] Kafka replaces a crashed leader only after broker.session.timeout.ms.
   *[kaas] kaas moves a group only once the controller has rewritten assignment.json and the brokers have polled it.
}
outcome-not-committed = In { $system }, consumers had not committed yet when the action began, so skipped and repeated records do not count.
outcome-only-coordination = Only coordination is counted, not the leaders of data partitions.
outcome-leaders-omitted = Records also wait while their partitions get new leaders and brokers start. That is not simulated, so real pauses are longer.
outcome-no-fetches = Fetches are not simulated, so the time in which a cut-off consumer gets no records is not counted.
outcome-no-consumers = No consumers are simulated, so only coordinators are compared.

## Answers: slides


## The list of what happened

story-rolling-restart = { $count ->
     [one] Rolling restart of { $count } broker
    *[other] Rolling restart of { $count } brokers
    }
story-preferred-election = Kafka's groups return at the next preferred leader election.
story-restart = Restart { $broker }
story-earlier = { $count ->
     [one] { $count } earlier action
    *[other] { $count } earlier actions
    }
story-later = { $count ->
     [one] { $count } later action
    *[other] { $count } later actions
    }
label-since = since “{ $action }”
label-latest-restart-step = in the restart's latest step
