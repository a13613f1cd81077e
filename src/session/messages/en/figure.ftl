### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] reading
    [idle] idle
    [stale-coordinator] without coordinator
    [finding-coordinator] finding coordinator
    [joining] joining
    [stalled] stalled
    [frozen] frozen
    [fenced] fenced
    [closing] closing
   *[stopped] stopped
}

## Walkthroughs

walkthrough-too-large = A walkthrough has at most 100 steps, each with up to 3 compared runs and 6 answers.
walkthrough-not-expectation = An answer needs an expectation, such as expectOwner, not a command.

## Phases

phase-moves = { $title }: { $count ->
    [0] none moved
   *[other] { $count } moved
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
   *[other] rebalance timeout
}
phase-title = { $kind ->
    [election] { $broker } takes the Lease
    [notice] Controller notices
    [write] Controller writes v{ $version }
    [ignore] Brokers ignore the file
    [load] Brokers load v{ $version }
    [leaders] Leaders change
    [preferred] Preferred leaders return
    [sweep] Stale copies are swept
    [restore] Groups are loaded
    [loss] Offsets are lost
    [reconnect] Consumers reconnect
    [rejoin] Consumers rejoin
    [offsets] Consumers resume
    [resume] Consumers resume
    [timer] The { $trigger } expires
    [request] { $trigger } arrives
    [heartbeat] Heartbeat: rejoin
    [revoke] Partitions are revoked
    [owners] New owners
    [commit] Offsets are stored
    [rejection] The broker rejects it
   *[state] { $state }
}
phase-text = { $kind ->
    [election] Only the controller writes assignment.json, so nothing could move until { $broker } took its Lease.
    [notice] { $system ->
        [kafka] The broker has sent no heartbeat for broker.session.timeout.ms, so the controller replaces it as a leader.
       *[kaas] The controller, { $broker }, sees from their heartbeats that the brokers have changed.
    }
    [write] assignment.json v{ $version } lists the brokers, and pins the groups that a running broker reports. No broker has loaded it yet.
    [ignore] The brokers keep the version that they have loaded.
    [load] Each broker polls the file and now routes by v{ $version }. Consumers of a moved group do not know yet.
    [leaders] The leader of a group's partition of __consumer_offsets is its coordinator, so groups move with their partitions.
    [preferred] Every leader.imbalance.check.interval.seconds, the controller gives partitions back to their preferred leaders. Their groups follow.
    [sweep] Each broker drops the groups that it no longer coordinates from memory, with their members.
    [restore] The new coordinator reads members and committed offsets from its partitions of __consumer_offsets.
    [loss] A commit reached { $broker } before a JoinGroup had loaded the offsets of { $group }. It rewrote the file without the other partitions.
    [reconnect] The consumers find the new coordinator. It knows them, so there is no rebalance.
    [rejoin] { $system ->
        [kafka] The consumers join their group again, and its partitions are assigned anew.
       *[kaas] The consumers find their coordinator and join again. The first JoinGroup makes it load the group's offsets file.
    }
    [offsets] The consumers resume at their committed offsets, and repeat what they processed after those. Without one, auto.offset.reset decides.
    [resume] The consumers have their partitions again. They commit no offsets in this run.
    [timer] Until the { $trigger } expires, the member keeps its partitions, although it does not process them.
    [request] The coordinator learns of the change from a { $trigger } request.
    [heartbeat] The other members learn of the rebalance when a heartbeat returns REBALANCE_IN_PROGRESS, and then send JoinGroup.
    [revoke] { $consumer } gives up partitions before another member can get them.
    [owners] The consumers receive their partitions, and start at the committed offsets.
    [commit] The coordinator stores the offsets. The partition's next owner starts there.
    [rejection] The error cannot be retried, so { $consumer } stops.
   *[state] { $state ->
        [PreparingRebalance] The coordinator holds each JoinGroup until all members have sent one.
        [CompletingRebalance] All members have joined. Their leader divides the partitions and sends the result in SyncGroup.
        [Stable] Each member has its assignment.
        [Assigning] The members have changed, and the coordinator has yet to compute a target assignment.
        [Reconciling] The coordinator has a target assignment, and moves partitions one heartbeat at a time.
        [Empty] The group has no members. Its committed offsets stay.
       *[other] The group is deleted with its offsets.
    }
}

## A group's offsets file

offsets-file = { $group }.json: { $count ->
    [one] 1 offset
   *[other] { $count } offsets
}{ $fence ->
    [none] {""}
   *[other] , fence v{ $fence }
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
} lost, overwritten before it was loaded

## The ranking of variations

ranking-headline = { $result ->
    [best] { $best } interrupts { $group } least.
    [none] { $group } recovers in none of the runs.
   *[tie] No choice is clearly best for { $group }.
}
ranking-method = Partition-seconds unconsumed in finished runs, over { $runs } timer phases:
ranking-range = { $name } { $form ->
    [unrecovered] does not recover
    [exact] { $low }
   *[range] { $low } to { $high }
}.
ranking-no-kip848 = kaas has no KIP-848 run, because it does not serve ConsumerGroupHeartbeat; Apache Kafka has one.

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
action-topic = Create partitions of topic { $id }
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
action-sweep = Sweep stale copies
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

restart-summary = { $moves } { $outage } { $unconsumed } { $peak }
restart-moves = { $count ->
    [one] 1 move.
   *[other] { $count } moves.
}
restart-outage = No coordinator for up to { $seconds } s.
restart-no-outage = Every group always had a coordinator.
restart-unconsumed = { $count ->
    [one] 1 partition-second
   *[other] { $count } partition-seconds
} unconsumed.
restart-peak = Peak: { $count ->
    [one] 1 group
   *[other] { $count } groups
} on { $broker }.
