## Course and runbook

course-basics = Basics
course-incidents = Common incidents
course-kaas = Where kaas differs from Kafka
course-history = History: problems of old releases
course-on-call = On call for kaas
course-length = { $count } lessons, about { $minutes } minutes
runbook-both = Kafka and kaas
runbook-kafka = Kafka only
runbook-protocol = An error of the Kafka protocol
runbook-kaas = kaas only
runbook-check-finding = Take a snapshot with `kaas-orrery copy`. If the cluster has this problem, `kaas-orrery analyze` prints `{ $name }`, and these steps with your names.
runbook-check-harm = `kaas-orrery diff` and `guard` find this problem in two snapshots, or `plan` foresees it in one. They print the steps with your names.
runbook-lesson = Lesson: `kaas-orrery learn { $name }`
runbook-check-note = Take a snapshot with `kaas-orrery copy`. If this applies to the cluster, `kaas-orrery analyze --all` has a note with your names.
runbook-check = { $text }
runbook-confirm = How to confirm it
runbook-old-kaas = kaas before 0.3
runbook-explanation = { $symptom } { $cause }

## Drills

drill-briefing = The group `{ $group }` consumes `{ $topic }` on { $system }. { $alert }
drill-alert-duplicates = Its owners report that some records were processed twice or not at all.
drill-alert-lag = Its lag rose without any change in traffic.
drill-alert-commits = An alert says that its committed offsets stopped advancing.
drill-alert-exit = An alert says that fewer consumers are running than were started.
drill-alert-join = An alert says that a newly deployed consumer cannot join.
drill-unrecovered = This fix only prevents the next incident. It recovers none of the { $count } records that were skipped.
drill-lab-offsets = The batch job `{ $group }` last read `{ $topic }` ten days ago. It runs again tonight with `auto.offset.reset=latest`. It may repeat records but must not skip any. Check the group with `kafka-consumer-groups`, and repair it.
drill-lab-offsets-skip = These offsets can skip records, because you cannot tell where the job stopped. Try again.
drill-lab-offsets-cause = `{ $group }` had no members for longer than `offsets.retention.minutes`, 7 days by default, so Kafka deleted it with its offsets. The job would have started at the end of the topic. Resetting it with `--to-earliest` skips nothing. To prevent this, raise the retention above the longest time between runs.
drill-lab-outage = The group `{ $group }` commits no offsets for `{ $topic }`, a new consumer cannot join, and `kafka-consumer-groups` times out. Find the cause with `kafka-topics --describe --topic __consumer_offsets`, and repair the cluster on the page.
drill-lab-outage-cause = `__consumer_offsets` has a replication factor of 1, and the broker with the partition of `{ $group }` was down. No other broker could become its leader, so the group had no coordinator until that broker returned. To prevent this, give the topic three replicas.
drill-group = Group
drill-consumers = Consumers
drill-brokers = Brokers
drill-settings = Settings
drill-consumer-log = Consumer logs
drill-broker-log = Broker events
drill-log-started = Process started
drill-log-exited = Process exited
drill-log-leaving = { $timer ->
    [none] Leaving the group: the consumer is being closed
   *[other] Leaving the group due to consumer poll timeout has expired
    }
drill-log-found = Discovered group coordinator { $broker }
drill-log-lost = Group coordinator { $broker } is unavailable or invalid
drill-log-failed = { $api } failed: { $error }
drill-log-assigned = Assigned partitions [{ $partitions }]
drill-log-revoked = Gave up partitions [{ $partitions }]
drill-log-added = Member { $member } joined
drill-log-removed = { $timer ->
    [none] Member { $member } left
   *[other] Member { $member } has failed, removing it from the group
    }
drill-log-state = The group is { $state } in generation { $generation }
drill-log-unloaded = Unloaded the group
drill-log-loaded = Loaded the group
drill-log-offsets = Generated { $count } tombstone records while cleaning up group metadata
kaas-drill-alert-missing = A broker has just reconnected to the controller. The owners of the group report that some orders were never processed.
kaas-drill-alert-stalled = Its consumers were started again after maintenance. They have joined the group, but process nothing.
kaas-drill-alert-versions = An alert says that `assignment.json` keeps getting new versions, although nothing is being deployed.
kaas-drill-groups = Groups
kaas-drill-snapshots = Earlier and now
kaas-drill-broker-log = Broker logs
kaas-drill-cause = { $cause ->
    [broker-not-ready] The coordinator is frozen
    [entry-names-dead-broker] The group is pinned to a dead broker
    [kaas-no-current-controller] The controller keeps losing its Lease
    [offset-lost] A move has erased offsets
    [offsets-file-refused] The offsets file is damaged
    [poll-timeout] A consumer takes too long between polls
   *[transaction-group-elsewhere] A transaction's offsets are dropped
}
kaas-drill-sign = { $cause ->
    [broker-not-ready] A frozen broker is listed as alive while its pod is not Ready, and all of its groups stop committing together.
    [entry-names-dead-broker] Such a group is pinned, and assignment.json lists its coordinator as dead.
    [kaas-no-current-controller] A controller that loses its Lease logs “abdicating”, and each successor raises the epoch.
    [offset-lost] The group has returned to a broker that did not restart, whose stale cache lacks a partition. The file is valid but lacks it too, and a consumer logs “Found no committed offset”.
    [offsets-file-refused] A damaged offsets file is not valid JSON, and the coordinator logs “could not load group file”.
    [poll-timeout] A consumer that polls too late logs “consumer poll timeout has expired”.
   *[transaction-group-elsewhere] Only an application with transactions can lose their offsets. Its offsets file stands still, and it logs no trouble with its coordinator.
}
kaas-drill-action = { $action ->
    [delete-pod] Delete the pod of the group's coordinator
    [new-assignment] Cause a new assignment
    [put-file-back] Put back the offsets file of the earlier snapshot
    [repair-api] Repair the brokers' access to the Kubernetes API
    [restore-offsets] Commit the offsets of the earlier snapshot
    [start-consumers] Start all stopped consumers
   *[stop-consumers] Stop the consumers of all groups
}
kaas-drill-already-stopped = Stopping the consumers did nothing, because they were not running.
kaas-drill-already-running = Starting the consumers did nothing, because they were running.
kaas-drill-not-empty = No offsets were committed, because the script waits until the group has no members.
kaas-drill-no-coordinator = No offsets were committed, because the coordinator did not answer.
kaas-drill-unreadable = No offsets were committed, because the coordinator cannot read the group's offsets file.
kaas-drill-pod-pending = Deleting the pod did nothing, because the node of that broker is down.
kaas-drill-cached = Putting the file back recovers nothing while the coordinator has the group in its cache, because its next commit overwrites the file.
kaas-drill-same-coordinator = A new assignment does not help here, because it keeps a group on a broker that is listed as alive.
kaas-drill-risky-move = The group was moved while its consumers ran. A stale cache at the new coordinator can then rewind or erase offsets, and no snapshot shows caches, so stop the consumers first.
kaas-drill-not-modelled = The model has no Kubernetes API, so it cannot run that repair. It assumes that the controller keeps its Lease from then on.
kaas-drill-solved = Solved: the group commits, and no record stays skipped.
kaas-drill-unsolved = Not solved.
kaas-drill-skipped = { $count } records were skipped.
kaas-drill-still-stopped = The consumers are not running.
kaas-drill-no-commits = The group still cannot commit.
kaas-drill-still-electing = The controller still keeps changing.
kaas-drill-invalid = The drill cannot be simulated: { $reason }

built-in-title = { $name ->
    [design-stable-divisor] Why the hash divides by all brokers
    [design-fallback] Where a dead broker's groups go
    [design-two-tiers] Why losing a pin moves a healthy group
    [design-first-pin] Why the first pin confirms the hash
    [design-sweep] Why the sweep walks the groups in memory
    [design-read-filter] Why listings show only a broker's own groups
    [design-lazy-takeover] Lazy takeover, and the offsets that an early commit loses
    [design-repairs] Four repairs of lost offsets, and which of them holds
    [design-transactions] Why transactional offsets wait for the commit
    [design-apache-kafka] The same failure in Apache Kafka
   *[tour] The two-minute tour
}
