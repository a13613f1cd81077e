# The catalogue of causes, the runbook and drills.

poll-timeout-title = A consumer took too long between polls
poll-timeout-repair = Make each poll come in time
poll-timeout-explanation = The application did not call `poll()` within `max.poll.interval.ms`, so the consumer gave up its membership. Its partitions go to other members, its next commit fails, and the uncommitted records are processed again.
poll-timeout-confirmation = The consumer logs { $library ->
    [librdkafka] `MAXPOLL`
    [kafka-python] that its poll expired
    [aiokafka] only `LeaveGroup request succeeded`
   *[any] `poll timeout has expired` (Java) or `MAXPOLL` (librdkafka)
}, and the coordinator logs a LeaveGroup unless the member is static.{ $java ->
    [no] {""}
   *[any] {" "}The Java metric `time-between-poll-max` gives the longest gap.
} A client that never joined (`assign()`, a reset tool) is not slow: a group with members rejects its commits.
poll-timeout-advice-batch =
    .action = Fit each batch into the poll interval.
    .note = Lower { $batch }, or raise { $poll } above the time of the slowest batch. A hung consumer then keeps its partitions longer.
poll-timeout-advice-librdkafka = Raise { $poll } above the longest processing time.
poll-timeout-advice-pause =
    .warning = Before another thread does the work, set `enable.auto.offset.store=false` and store each offset after processing, or a crash loses records.
    .action = If the processing time has no limit, pause the partitions and keep polling while another thread does the work.
    .note = { commit-during-rebalance-advice-store }
poll-timeout-advice-kafkajs = Call `heartbeat()` during long work in `eachMessage` or `eachBatch`, and raise `rebalanceTimeout` above the longest processing time.
poll-timeout-advice-sarama = Return from `ConsumeClaim` as soon as `session.Context()` is done, and keep { $poll } above the longest processing time.
poll-timeout-advice-kafka-go =
    .action = Functions passed to `Generation.Start` must return within { $poll } after their context ends.
    .note = There is no poll interval.
poll-timeout-advice-franz-go = With `kgo.BlockRebalanceOnPoll`, limit each batch with `PollRecords` and call `AllowRebalance` within { $poll }.
poll-timeout-advice-aiokafka = `getmany()` returns any number of records unless you set { $batch } or pass `max_records`.
poll-timeout-advice-spring =
    .action = Check the error handler's back-off.
    .note = It counts too; for long delays use `ContainerPausingBackOffHandler`, which keeps polling.
poll-timeout-advice-streams = Look for blocking calls in processors and punctuators; they run on the polling thread.
poll-timeout-advice-worker =
    .action = Take a thread dump to find the connector or task that blocks the herder thread while it starts or stops.
    .note = If it is only slow, raise { $poll } in the worker's configuration.
poll-timeout-advice-task = Set these in the connector's configuration, and check the system that `put()` writes to.
poll-timeout-advice-no-records =
    .condition = If the group reads no records and only elects a leader, as in Schema Registry, no consumer setting helps.
    .action = Take a thread dump to find what blocks the member's thread, and check the process for long GC pauses.

session-timeout-title = A consumer stopped sending heartbeats
session-timeout-repair = Find out why the heartbeats stopped
session-timeout-explanation = The coordinator received no heartbeat for a whole session timeout and removed the member. The process was killed, frozen or cut off from the network. Its partitions were not consumed until the session expired.
session-timeout-confirmation = Search the coordinator's log for `heartbeat expiration` or `session expired`{ $system ->
    [kafka] {""}
   *[any] ; kaas logs neither
}. If the consumer's log pauses before then, suspect its process. If requests time out, suspect the coordinator or the network.
session-timeout-advice-kafkajs =
    .action = Call `heartbeat()` during long work.
    .note = The client sends no heartbeats while a handler runs.
session-timeout-advice-kafkajs-timeout = If the work cannot call it, raise `sessionTimeout` above the longest processing time.
session-timeout-advice-aiokafka =
    .action = Keep the event loop free for heartbeats.
    .note = Set `enable_auto_commit=False`, move blocking calls to `run_in_executor`, await them, and then call `commit()`. Auto-commit would run during the work and cover all that `getmany()` returned, so a crash would lose the unprocessed records.
session-timeout-advice-kafka-python =
    .action = Look for native code that holds the GIL.
    .note = Heartbeats come from a Python thread, so also do not use a consumer across `fork()`.
session-timeout-advice-broker =
    .action = If the sessions time out towards one broker only, check that broker and the network to it first.
    .note = A longer session timeout would only hide the fault.
session-timeout-advice-process = Check the process for an out-of-memory kill, a long GC pause or a network fault.
session-timeout-advice-close = Close the consumer on shutdown; static members stay in the group even then{ $java ->
    [no] {""}
   *[any] , as does Kafka Streams by default under the classic protocol
}.
session-timeout-advice-classic =
    .or = Or tolerate pauses
    .action = Raise { $session }.
    .note = A crash then takes longer to detect.
session-timeout-advice-consumer =
    .or = Or tolerate pauses
    .action = Run `{ $bin }kafka-configs{ $sh } { $connection } --alter --entity-type groups --entity-name { $group } --add-config consumer.session.timeout.ms=60000`.
    .note = For more than 60 s, first raise `group.consumer.max.session.timeout.ms` on the brokers.
session-timeout-advice-streams =
    .or = Or tolerate pauses
    .action = With `group.protocol=streams`, run `{ $bin }kafka-configs{ $sh } { $connection } --alter --entity-type groups --entity-name { $group } --add-config streams.session.timeout.ms=60000`.
    .note = For more than 60 s, first raise `group.streams.max.session.timeout.ms` on the brokers. `kafka-streams-groups.sh` describes such a group.

member-churn-title = Consumers keep joining and leaving
member-churn-repair = Keep the consumers from leaving
member-churn-explanation = Every join and every leave starts a rebalance. Typical sources are a restart loop, an autoscaler, and a health check or script that uses the same `group.id`. A few rebalances during a deployment are normal.
member-churn-confirmation = The coordinator's log shows which client id joins repeatedly, and that client's log shows why it closes.{ $system ->
    [kafka] {""}
   *[any] {" "}On kaas, run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members` several times.
}
member-churn-advice-source = Keep the consumer running instead of recreating it.
member-churn-advice-scripts = Give health checks and scripts their own group id; a new group starts without offsets.
member-churn-advice-worker =
    .action = Find out why the workers restart.
    .note = The tasks of a departed worker stay unassigned for up to `scheduled.rebalance.max.delay.ms`, 5 min by default.
member-churn-advice-kafkajs =
    .action = Look for `Crash` in its log.
    .note = An error thrown by a handler restarts the consumer once the retries are used up.
member-churn-advice-sarama =
    .warning = When one `ConsumeClaim` returns, the whole session ends and the group rebalances.
    .action = Retry a failed record, or save it to a dead-letter topic, before you continue: marking a later record commits past the failed one and loses it.
    .note = If neither succeeds, return without marking it.
member-churn-advice-static =
    .or = Or make the members static
    .action = With its own { $library ->
    [Sarama] `Consumer.Group.InstanceId` and a `Config.Version` of 2.3 or later
    [franz-go] `kgo.InstanceID`
    [kafka-python] `group_instance_id` in a recent release
    [aiokafka] `group_instance_id` in a recent release
    [any] `group.instance.id` (`group_instance_id` in recent Python clients, `kgo.InstanceID` in franz-go, and in Sarama `Consumer.Group.InstanceId` with a `Config.Version` of 2.3 or later)
   *[other] consumer property `group.instance.id`
}, a consumer can restart within the session timeout without a rebalance; its partitions wait meanwhile.
    .note = Under the classic protocol, a topic added in such a restart can stay unassigned: start it at its earliest offset, or the group skips the records, and force a rebalance by stopping one member for longer than that timeout.
member-churn-advice-unreleased = Static members do not help against crashes: a restart fails with `UNRELEASED_INSTANCE_ID` until the old session has expired.

coordinator-moved-title = The coordinator moved to another broker
coordinator-moved-repair = Check why the coordinator moved
coordinator-moved-explanation = A broker stopped, crashed or returned, and another one now coordinates the group. Commits fail until the consumers find it. Kafka keeps the members and the committed offsets. On kaas all consumers get `UNKNOWN_MEMBER_ID` and rejoin, and a commit that arrives before the first JoinGroup can rewind or erase the offsets of the other partitions.
coordinator-moved-confirmation = The previous coordinator's log shows why it stopped. { $java ->
    [no] { $library ->
        [librdkafka] With `debug=cgrp`, the consumer's log names both brokers in `changing coordinator`.
       *[any] On Kafka, the new one logs `Finished loading` for `__consumer_offsets` at that time.
    }
    [yes] A Java consumer's log names both brokers in `Discovered group coordinator`.
   *[any] The consumer's log names both brokers in `Discovered group coordinator` (Java) or `changing coordinator` (librdkafka with `debug=cgrp`).
}
coordinator-moved-advice-offsets =
    .action = Check for lost offsets.
    .note = Look for `Found no committed offset` (Java), or compare the group's file in `/data/__cluster/__consumer_offsets` with an earlier snapshot. A partition whose offset was erased restarts where { $start } says, and skips or repeats records. One whose offset was rewound repeats records, and logs nothing.
coordinator-moved-advice-restore =
    .action = If offsets are lost, restore them.
    .note = For the steps, compare an earlier snapshot with a new one, in the page or with `kaas-orrery diff --restore`.
coordinator-moved-advice-wait = Check that consumers reconnect within a minute.
coordinator-moved-advice-reconnect = If one does not, restart the client, which repeats uncommitted records, and upgrade it.
coordinator-moved-advice-progress = Check that the committed offsets advance.
coordinator-moved-advice-restart = If they stay for a minute while there is lag, restart the client, which repeats uncommitted records.
coordinator-moved-advice-stopped = If the move was unplanned, find out why the previous coordinator stopped.
coordinator-moved-advice-silent = If requests to the former coordinator timed out, check that broker for a long GC pause, a stalled disk, or a host or network failure.
coordinator-moved-advice-kafka =
    .action = In future restarts, allow a controlled shutdown.
    .note = Stop brokers with SIGTERM and give them time. After a kill, the failover takes up to `broker.session.timeout.ms`, 9 s by default.
coordinator-moved-advice-kaas =
    .action = Before restarting the next broker, save the offsets files under a new name.
    .note = Keep the earlier snapshots: if a move has rewound or erased offsets, only they still have them.
coordinator-moved-advice-stable = Before that restart, also check that the group is Stable with one member per consumer: `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state`.
coordinator-moved-advice-check =
    .action = Afterwards, check that every partition still has its committed offset.
    .note = One without it skips or repeats records.

coordinator-unavailable-title = The group has no working coordinator
coordinator-unavailable-repair = Give the group a working coordinator
coordinator-unavailable-explanation = Consumers can neither join nor commit. In Kafka, the group's partition of `__consumer_offsets` has no leader or too few in-sync replicas. In both systems, the coordinator may also be frozen or unreachable.
coordinator-unavailable-confirmation = On Kafka, save the output of `{ $bin }kafka-topics{ $sh } { $connection } --describe --topic __consumer_offsets` and diagnose it together with the logs.{ $system ->
    [kafka] {""}
   *[any] {" "}On kaas, analyze a snapshot of `/data/__cluster`.
}
coordinator-unavailable-confirmation-stuck = If `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state` answers, the coordinator works, and only this client has not found it.
coordinator-unavailable-confirmation-silent = Run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state` on the consumer's host and on another. If both fail, suspect the broker; if one does, the network. If both answer, restart no broker, and look for a pause or a restart in the coordinator's log.
coordinator-unavailable-advice-replicas =
    .action = If brokers that hold the replicas of the group's offsets partition are down, start them.
    .note = `{ $bin }kafka-topics{ $sh } { $connection } --describe --topic __consumer_offsets` lists them.
coordinator-unavailable-advice-client = Restart and upgrade a client that is still stuck a minute later; it repeats uncommitted records.
coordinator-unavailable-advice-replication =
    .action = If the topic has one replica, add two with `kafka-reassign-partitions.sh`.
    .note = If it does not exist, check `offsets.topic.replication.factor`.
coordinator-unavailable-advice-min-isr =
    .warning = A `min.insync.replicas` of 1 can lose commits in the next failure.
    .action = Keep `min.insync.replicas` below the replication factor of `__consumer_offsets`.
    .note = Writes need that many replicas in sync.
coordinator-unavailable-advice-topic =
    .action = If `__consumer_offsets` cannot be created, start more brokers or set `offsets.topic.replication.factor` to at most their number.
    .note = A single broker needs `offsets.topic.replication.factor=1`.
coordinator-unavailable-advice-no-broker =
    .action = If no broker counts as alive, check each broker's `listeners` and `advertised.listeners`, and whether it reaches the controller or ZooKeeper.
    .note = No replication factor helps then.
coordinator-unavailable-advice-size = If the assignment cannot be stored, read the exception in the coordinator's log.
coordinator-unavailable-advice-limit = For `RecordTooLargeException`, raise `max.message.bytes` of `__consumer_offsets`, or use fewer members or topics.
coordinator-unavailable-advice-network = If the coordinator does not respond, check that the consumer can reach the address in its `advertised.listeners`.
coordinator-unavailable-advice-one-client = If only one client is stuck, restart that client.
coordinator-unavailable-advice-frozen = Restart the broker if it is frozen.
coordinator-unavailable-advice-refuses = If the named coordinator keeps answering `NOT_COORDINATOR`, check that its `advertised.listeners` lead to it alone, not to a shared load balancer.
coordinator-unavailable-advice-refused-client = Then restart the client, which repeats uncommitted records, and upgrade it.
coordinator-unavailable-advice-failed-load = If that fails, look for a failed load of `__consumer_offsets` in the broker's log, and restart the broker.
coordinator-unavailable-advice-stuck = If one client is still refused minutes after a move, restart the client, which repeats uncommitted records, and upgrade it.
coordinator-unavailable-advice-listeners = If the new process is refused too, check the coordinator's `advertised.listeners` and its log.
coordinator-unavailable-advice-load = If the coordinator cannot load its offsets partition, read the exception in its log.
coordinator-unavailable-advice-take-over =
    .warning = Do not delete the partition's files: without another replica, all of its groups lose their offsets.
    .action = If another replica is in sync, stop this broker so that the replica takes over.
coordinator-unavailable-advice-refuses-kaas =
    .action = If the named coordinator keeps answering `NOT_COORDINATOR`, analyze a snapshot of `/data/__cluster`.
    .note = The brokers may hold different versions of assignment.json.
coordinator-unavailable-advice-kaas =
    .action = Check whether the pod of the group's coordinator is Ready and responds.
    .note = The controller does not replace a frozen broker. The next steps do, so skip them if it responds.
coordinator-unavailable-advice-lease = Check that `kubectl{ $scope } get lease kaas-controller` names a running broker.
coordinator-unavailable-advice-analyze =
    .action = Analyze the snapshot of the kaas volume if its assignment.json gives the group no live broker.
    .note = The analysis has the steps that give the group a coordinator.
coordinator-unavailable-advice-absent =
    .action = If one client stayed without a coordinator while others of the cluster committed, take a dump of its threads the next time, and upgrade it.
    .note = A restart makes it look for its coordinator, and repeats the records since its last commit.
coordinator-unavailable-advice-volume =
    .warning = Do not restart brokers until the groups have committed again. On older releases of kaas, their latest offsets may exist only in memory.
    .action = Check the free space, inodes, mount and permissions of the volume to which the controller writes assignment.json.
coordinator-unavailable-advice-api =
    .warning = Do not restart brokers while the Lease keeps changing hands. Each new controller can move groups, and a move can lose committed offsets.
    .action = Check that the brokers reach the Kubernetes API without delay, and may update the controller's Lease.
coordinator-unavailable-advice-recompute =
    .action = Wait until the volume takes writes again.
    .note = kaas does not retry a failed update, so the next steps are needed even then.
coordinator-unavailable-advice-controller =
    .warning = If writes to the volume have failed too, repair it and let the groups commit again first. Until then, a restart repeats records, and on older releases of kaas it can lose confirmed offsets that exist only in memory.
    .action = Check that the controller has not restarted since it logged “heartbeat gRPC server exited”.
    .note = It sends no heartbeats until it has restarted. The next steps are only for that case.
coordinator-unavailable-advice-listed = Check in a new snapshot that every broker is listed as alive.

rebalance-timeout-title = A consumer held up a rebalance
rebalance-timeout-repair = Make the consumer rejoin in time
rebalance-timeout-explanation = A member kept its session alive but did not rejoin, or did not revoke its partitions, within the rebalance timeout. The coordinator waited that long and then removed it. With an eager assignor, the other members consumed nothing meanwhile.
rebalance-timeout-confirmation = The coordinator's log names the removed member. { $library ->
    [Sarama] Time `ConsumeClaim`: once a rebalance begins, it must return within `Consumer.Group.Rebalance.Timeout`, 60 s by default.
    [kafka-go] Time the functions passed to `Generation.Start`: once their context ends, they must return within `RebalanceTimeout`.
    [franz-go] Time `OnPartitionsRevoked` and the work before `AllowRebalance`: they must end within `kgo.RebalanceTimeout`.
    [kafkajs] Time `eachMessage` or `eachBatch`: once a rebalance begins, it must return within `rebalanceTimeout`.
   *[any] That consumer's log shows what it was doing, as does a thread dump while it is still stuck.
}
rebalance-timeout-confirmation-listener = A dump of the consumer's stacks, taken while it is stuck, shows the revocation listener and what it waits for.{ $java ->
    [no] {""}
   *[any] {" "}Afterwards, a Java consumer's metric `partition-revoked-latency-max` gives the longest recent call.
}
rebalance-timeout-confirmation-unserved = A dump of the consumer's stacks, taken while it waits, shows whether it is processing records or is in the rebalance callback.
rebalance-timeout-advice-work = Process smaller batches and keep rebalance callbacks short.
rebalance-timeout-advice-stop = Stop a consumer that is stuck.
rebalance-timeout-advice-listener =
    .warning = If the listener stops waiting for unfinished work, it must not commit the offsets of that work, or a crash loses those records.
    .action = If the revocation listener blocks, take a thread dump to see what it waits for, and give that wait a timeout.
    .note = Restarting the consumer frees the group, and the records since its last commit are processed again.
rebalance-timeout-advice-pending =
    .action = If the group waited for a pending member, find out why that client abandoned its join.
    .note = Look in its log for a close, a crash or a reconnect one session timeout before the id expired. That wait ends without a restart.
rebalance-timeout-advice-unserved =
    .action = If librdkafka waits for the application, poll more often and keep the rebalance callback short.
    .note = It must call `assign` or `unassign`, or their incremental forms, unless the binding does. Restarting a stuck consumer frees the group, and repeats the records since its last commit.
rebalance-timeout-advice-limit =
    .or = Or allow the member more time
    .action = Raise the rebalance timeout, { $poll }.
    .note = The member then stays in the group, but the others wait longer.
rebalance-timeout-advice-aiokafka =
    .or = Or allow the member more time
    .action = Raise the rebalance timeout, `rebalance_timeout_ms`, which by default equals { $session }.
    .note = The member then stays in the group, but the others wait longer.

coordinator-loading-title = The coordinator is still loading the group
coordinator-loading-repair = Let the coordinator finish loading
coordinator-loading-explanation = A new coordinator reads its whole partition of `__consumer_offsets` before it accepts joins and commits. This takes long if the partition is large, usually because log compaction has stopped. kaas has no such load. It gives this error if it cannot read the group's offsets file, which `offsets-file-refused` explains.
coordinator-loading-confirmation = The new coordinator's log gives the duration in `Finished loading`. Its `log-cleaner.log` shows whether compaction runs.
coordinator-loading-advice-wait =
    .action = If a load is in progress, wait for `Finished loading`.
    .note = A broker restart begins the load again.
coordinator-loading-advice-client = Restart and upgrade a client that is still stuck a minute later.
coordinator-loading-advice-cleaner = If `__consumer_offsets` keeps growing, check the partition sizes with `{ $bin }kafka-log-dirs{ $sh } { $connection } --describe --topic-list __consumer_offsets`.
coordinator-loading-advice-repair = If some keep growing, repair the log cleaner; `log-cleaner.log` has its errors.

metadata-changed-title = Topics, partitions or subscriptions changed
metadata-changed-repair = Check the change of topics or subscriptions
metadata-changed-explanation = The group rebalances when a subscribed topic gains partitions, a topic that matches a pattern appears or disappears, or a member changes its subscription. Under the classic protocol, a static member that restarts with an added topic is an exception: the topic can stay unassigned until the next rebalance.
metadata-changed-confirmation = { $java ->
    [no] Check whether a subscribed topic was created, deleted or given partitions at that time.
   *[any] The group leader's log lists the old and new partition counts in `cached metadata has changed`.
} With `group.protocol=consumer`, the coordinator's log shows the change.
metadata-changed-confirmation-skipped = The partition must have been added at that time, and `{ $bin }kafka-get-offsets{ $sh } { $connection } --topic { $topic } --time earliest` must give it a lower offset.
metadata-changed-advice-expected =
    .condition = One rebalance per change is normal.
    .action = If the rebalances repeat, narrow the subscription pattern and give all members the same topics.
metadata-changed-advice-new-partitions = A new partition has no offset: if { $start } starts at the end, its first records are skipped.
metadata-changed-advice-skipped =
    .action = To read the skipped records, reset every added partition to its first offset.
    .note = All records already read from them are repeated.
metadata-changed-advice-earliest =
    .action = Before adding partitions again, set { $reset } to `earliest`.
    .note = The group then also rereads any partition whose offset it loses.
metadata-changed-advice-cooperative =
    .action = With `CooperativeStickyAssignor` in { $assignor }, members keep consuming the partitions that do not move.
    .note = To change to it, deploy twice, first with both assignors. Unlike `range`, it does not keep co-partitioned topics together. With auto-commit, it can repeat the records that are processed during a rebalance.
metadata-changed-advice-librdkafka =
    .warning = Stop all members before you change the assignor.
    .action = Use `cooperative-sticky` in { $assignor }, so that members keep consuming the partitions that do not move.
    .note = Rebalance callbacks must then use `incremental_assign` and `incremental_unassign`. Unlike `range`, it does not keep co-partitioned topics together.
metadata-changed-advice-sarama =
    .action = Since Sarama 1.61, with `NewBalanceStrategyCooperativeSticky()` members keep consuming the partitions that do not move.
    .note = Deploy twice, first with both strategies. `ConsumeClaim` must return when `Messages()` closes.
metadata-changed-advice-kafka-go = Added partitions trigger a rebalance only with `WatchPartitionChanges`.

offsets-expired-title = The committed offsets expired
offsets-expired-repair = Set the offsets again, and keep them from expiring
offsets-expired-explanation = The group had no members for longer than `offsets.retention.minutes`, 7 days by default, so Kafka deleted it with its offsets. Its consumers now start at `auto.offset.reset` and skip or repeat records. Offsets also expire that long after their last commit for a topic that a live group has left, and for consumers that use `assign()`. A new group has no offsets either, and since Kafka 4.0 describing any unknown group gives `GROUP_ID_NOT_FOUND`. Older releases could also delete an empty group during its first transactional commit (KAFKA-19163).
offsets-expired-confirmation = One retention period after the last consumer stopped, the coordinator's log shows `expired offsets` (Kafka 3) or `tombstone records while cleaning up group metadata` (Kafka 4).
offsets-expired-advice-reset =
    .action = Reset the group to a UTC time (`YYYY-MM-DDTHH:mm:SS.sss`) before the oldest unprocessed record of any partition.
    .note = A later time skips records; an earlier one repeats them. `--dry-run` in place of `--execute` previews the offsets.
offsets-expired-advice-retention =
    .action = Raise `offsets.retention.minutes` on the brokers above the longest time between runs.
    .note = It applies to every group.

duplicate-instance-id-title = Two consumers use the same group.instance.id
duplicate-instance-id-repair = Give each consumer its own group.instance.id
duplicate-instance-id-explanation = Only one member can hold an instance id. The classic protocol fences the older consumer. The consumer protocol rejects the newer one, also when the older one has crashed and its session has not expired yet. Both errors are fatal.
duplicate-instance-id-confirmation = Look for the same instance id in the logs of two consumers. `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members` shows which host holds it.
duplicate-instance-id-advice-unique =
    .action = Give each consumer its own instance id.
    .note = Use the pod name of a StatefulSet, for example, and stop the old process before its replacement starts.
duplicate-instance-id-advice-task = Remove `consumer.override.group.instance.id` from the connector and `consumer.group.instance.id` from the workers: several tasks get the same value.
duplicate-instance-id-advice-crash = After a crash, restart the consumer once the old session has expired (45 s by default), or remove its instance id.
duplicate-instance-id-advice-stale =
    .action = If a failover fenced the only process with the id, keep the id and restart that consumer.
    .note = It repeats the records since its last commit. Upgrade brokers older than 2.6.1.

protocol-mismatch-title = A consumer's assignor or protocol is not supported
protocol-mismatch-repair = Use an assignor and a protocol that the group supports
protocol-mismatch-explanation = The consumer cannot join. It has no assignor in common with the other members, it uses an assignor or protocol version that the broker does not serve, or the broker refuses to convert the group between the classic and consumer protocols.
protocol-mismatch-confirmation = Compare a refused request version with `{ $bin }kafka-broker-api-versions{ $sh } { $connection }`, and upgrade the client if its version is too low. Compare a refused assignor with `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state`.
protocol-mismatch-confirmation-malformed = Run `kafka-broker-api-versions.sh --bootstrap-server "${"{BOOTSTRAP:?}"}"` with the consumer's address, and its security settings in `--command-config`. If that fails too, check the address and those settings before the client.
protocol-mismatch-advice-java =
    .action = Add the group's current assignor to { $assignor }.
    .note = To change assignors, deploy twice: first with both, then with only the new one.
protocol-mismatch-advice-librdkafka =
    .action = Set `partition.assignment.strategy` to the group's current assignor.
    .note = librdkafka cannot combine eager and cooperative assignors, so stop all members to change between them.
protocol-mismatch-advice-kafkajs =
    .action = Give all members the same `partitionAssigners`.
    .note = Other client libraries do not have the default one, `RoundRobinAssigner`.
protocol-mismatch-advice-other =
    .action = With the Go and Python clients, add the group's current assignor to the consumer's list.
    .note = If the library lacks it, give all members one that they have in common, such as range.
protocol-mismatch-advice-unknown =
    .action = Add the group's current assignor to the consumer's list.
    .note = If its library lacks it, give all members one that they have in common, such as range.
protocol-mismatch-advice-sarama = The list is { $assignor }; the default is range only, and cooperative-sticky needs release 1.61.
protocol-mismatch-advice-kafka-go = The list is { $assignor }; there is no cooperative assignor.
protocol-mismatch-advice-franz-go = The list is { $assignor }; the default is cooperative-sticky only.
protocol-mismatch-advice-kafka-python = The list is { $assignor }; cooperative-sticky needs release 3.0.
protocol-mismatch-advice-aiokafka = The list is { $assignor }; the default is roundrobin only.
protocol-mismatch-advice-streams =
    .action = Give each plain consumer a group id other than the `application.id` of Kafka Streams.
    .note = A new group starts without offsets, so set them before its first run, from a file with lines `TOPIC,PARTITION,OFFSET`.
protocol-mismatch-advice-worker =
    .action = No consumer may use the workers' `group.id`, including a sink connector's group `connect-NAME`.
    .note = A new group starts without offsets, so set them before its first run, from a file with lines `TOPIC,PARTITION,OFFSET`.
protocol-mismatch-advice-group =
    .action = If a different application uses the same group id, give it its own.
    .note = The new group starts without offsets, so set them before its first run, from a file with lines `TOPIC,PARTITION,OFFSET`.
protocol-mismatch-advice-assignor = For `UNSUPPORTED_ASSIGNOR`, the consumer must request no server-side assignor, or one of the broker's `group.consumer.assignors`.
protocol-mismatch-advice-remote = Remove or correct the consumer property `group.remote.assignor`. The default, `uniform`, does not co-partition topics; `range` does.
protocol-mismatch-advice-classic = For `UNSUPPORTED_VERSION`, set the consumer property `group.protocol=classic`.
protocol-mismatch-advice-version = Use the classic protocol unless the cluster runs Kafka 4.0 or later with the feature `group.version=1`.
protocol-mismatch-advice-version-kaas = Use the classic protocol, because kaas does not have the consumer protocol.
protocol-mismatch-advice-migration =
    .action = If the broker refuses to convert the group, read the reason in its log: `group.consumer.migration.policy`, the group's size, or a custom assignor's data.
    .note = Correct that, or stop all members and start them with the same protocol. An empty group converts and keeps its offsets.
protocol-mismatch-advice-old =
    .action = If the brokers are too old for a setting that the line names, upgrade them or remove that setting.
    .note = Without `group.instance.id`, each restart causes a rebalance. Without `exactly_once_v2`, records can be processed and written twice.
protocol-mismatch-advice-assign-call = In rebalance callbacks, call `incremental_assign` and `incremental_unassign` with `cooperative-sticky` or `group.protocol=consumer`, and `assign` and `unassign` with an eager assignor.
protocol-mismatch-advice-malformed = If the client cannot parse a response, check the port, the TLS and SASL settings, and any proxy.
protocol-mismatch-advice-try-java = If those are right, try the Java client against the same broker.
protocol-mismatch-advice-malformed-kaas = Use the Java client, or upgrade to kaas 0.3.17 or later. Before that, librdkafka and kafkajs cannot parse its responses to older request versions.

not-authorized-title = The client is not authorized for the group or a topic
not-authorized-repair = Correct the client's login or ACLs
not-authorized-explanation = The consumer's principal lacks the Read permission on the group or on a topic. It needs both. Older releases of kaas do not check the permissions on groups, so an upgrade can cause this.
not-authorized-confirmation = On Kafka, the broker's authorizer log names the denied principal. To list the group's ACLs, run `{ $bin }kafka-acls{ $sh } { $connection } --list --group { $group } --resource-pattern-type match`.
not-authorized-confirmation-topic = On Kafka, the broker's authorizer log names the denied principal. To list the topic's ACLs, run `{ $bin }kafka-acls{ $sh } { $connection } --list --topic { $topic } --resource-pattern-type match`.
not-authorized-advice-acl = Check the group id for a typo.
not-authorized-advice-grant =
    .action = If the group id is right, grant access: `{ $bin }kafka-acls{ $sh } { $connection } --add --allow-principal "User:${"{PRINCIPAL:?}"}" --operation Read --group { $group }`.
    .note = If the group had no ACL and `allow.everyone.if.no.acl.found` is on, this locks out other principals.
not-authorized-advice-changed = If the consumer has worked before, find what changed: an ACL, its credentials or its principal.
not-authorized-advice-authorizer = If nothing changed, look in the brokers' logs for an authorizer that is down or still loading.
not-authorized-advice-topic = For a topic, check its name for a typo.
not-authorized-advice-grant-topic =
    .action = If the topic name is right, grant access: `{ $bin }kafka-acls{ $sh } { $connection } --add --allow-principal "User:${"{PRINCIPAL:?}"}" --operation Read --topic { $topic }`; a producer needs `Write` instead.
    .note = If the topic had no ACL and `allow.everyone.if.no.acl.found` is on, this locks out other principals.
not-authorized-advice-task = A sink connector's group is `connect-NAME`. Its credentials come from the `consumer.` and `consumer.override.` settings, not from the worker's own.
not-authorized-advice-streams = The group id is the `application.id`.
not-authorized-advice-kaas = With ACLs on kaas, admin tools need permissions on the group too: Describe to show it, Read to reset its offsets, and Delete to delete it or its offsets.

invalid-session-timeout-title = The session timeout is outside the broker's range
invalid-session-timeout-repair = Bring the session timeout into the broker's range
invalid-session-timeout-explanation = The broker rejects a consumer whose session timeout is below `group.min.session.timeout.ms` or above `group.max.session.timeout.ms`. The defaults are 6 s and 30 min.
invalid-session-timeout-confirmation = Compare the consumer's session timeout with these two settings in the broker's `server.properties`, or diagnose both configurations together.
invalid-session-timeout-advice-range = Set { $session } between the broker's `group.min.session.timeout.ms` and `group.max.session.timeout.ms`.
invalid-session-timeout-advice-duration = The value is a `time.Duration`: write `30 * time.Second`, because a bare number means nanoseconds.

conflicting-settings-title = The consumer's settings conflict or have no effect
conflicting-settings-repair = Correct the consumer's settings
conflicting-settings-explanation = With settings that contradict each other, the client either refuses to start or keeps losing its membership. A key that its framework ignores leaves the default in force.
conflicting-settings-confirmation = The consumer's effective configuration shows the values; the Java client logs it at startup as `ConsumerConfig values`. Diagnose that log to check them.
conflicting-settings-advice-heartbeat = Set { $heartbeat } to at most a third of { $session }.
conflicting-settings-advice-classic =
    .action = With the consumer protocol, remove { $session } and { $heartbeat }.
    .note = The broker controls them.
conflicting-settings-advice-assignor = That protocol assigns partitions on the broker, so also remove { $assignor }.
conflicting-settings-advice-poll = Set { $poll } to at least { $session }; librdkafka does not start otherwise.
conflicting-settings-advice-state =
    .action = If the state directory of Kafka Streams is locked, stop the older instance, or give each instance its own `state.dir`.
    .note = An instance with a new directory restores its state before it processes records.
conflicting-settings-advice-value =
    .action = Correct each value that Java refuses in the `.properties` file.
    .note = A value runs to the end of its line, so quotes, a unit, a semicolon and a comment are part of it. Put a comment on a line of its own. librdkafka accepts some other values, such as `smallest` and `range`.
conflicting-settings-advice-ignored =
    .action = Move an ignored key to where the framework reads it: `spring.kafka.consumer.properties.` in Spring Boot, `consumer.override.` in a connector, `consumer.` in a Connect worker, and `kafka.` or the channel in Quarkus and Micronaut.
    .note = Spring Cloud Stream takes the group id from the binding's `group`; a changed group id starts without offsets, so set them first.

sync-timeout-title = A consumer joined but never sent SyncGroup
sync-timeout-repair = Find the consumer that sends no SyncGroup
sync-timeout-explanation = A member completed JoinGroup but sent no SyncGroup within the rebalance timeout, and was removed. If it was the group leader, no member received an assignment during that time.
sync-timeout-confirmation = The coordinator's log names the member in `pending sync request expiration`. That consumer's log and a thread dump show where it stopped.
sync-timeout-advice-restart =
    .action = Restart that consumer if it has not rejoined.
    .note = The others go on without it.
sync-timeout-advice-leader = If it was the leader, look for a slow custom assignor or a blocked metadata request.

group-full-title = The group has reached its maximum size
group-full-repair = Make room in the group
group-full-explanation = The broker limits the number of members and rejects further consumers. A crashed member counts until its session expires.
group-full-confirmation = Compare the limit in the broker's `server.properties` with #MEMBERS in `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --state`.
group-full-advice-classic = Run fewer consumers, or raise `group.max.size` on the brokers.
group-full-advice-consumer = Run fewer consumers, or raise `group.consumer.max.size` on the brokers.
group-full-advice-idle = Members beyond the number of partitions are idle.
group-full-advice-spring = Each listener adds as many members as its `concurrency`.
group-full-advice-streams = Each instance adds `num.stream.threads` members.
group-full-advice-task = Each task is a member; `tasks.max` limits their number.

duplicate-member-id-title = Two consumers share one member id
duplicate-member-id-repair = Give each consumer its own member id
duplicate-member-id-explanation = Each kaas process numbers member ids from 0. After a failover, the new coordinator gave one consumer the id that another still held. It treats both as one member, so they consume the same partitions.
duplicate-member-id-confirmation = The logs of two consumers have the same `memberId` in their last `Successfully joined group` line.
duplicate-member-id-advice-restart =
    .action = Restart one of the two consumers, which gives it a new member id.
    .note = The group does not recover by itself.

offset-out-of-range-title = A consumer's offset is no longer in the log
offset-out-of-range-repair = Choose where the consumer goes on
topic-recreated-title = The topic was created again
offset-out-of-range-explanation = The consumer asked for an offset that the partition does not have. Usually retention deleted the records before they were read; otherwise the log was truncated or the topic was recreated, which Java can also log as a truncation. The consumer resets its position, which skips or repeats records, or fails if it has no reset policy.
offset-out-of-range-confirmation = Compare the offset in the consumer's error with `{ $bin }kafka-get-offsets{ $sh } { $connection } --topic { $topic } --time earliest`, and again with `--time latest`.
offset-out-of-range-advice-retention =
    .action = Keep the topic's `retention.ms` and `retention.bytes` above the largest backlog.
    .note = Deleted records can only be produced again from their source.
offset-out-of-range-advice-reset =
    .condition = The remaining backlog is skipped too if { $reset } starts at the end. Go on only if you need it.
    .action = Reset the affected partitions of all consumers to their first offsets.
    .note = Records read since the jump are repeated.
offset-out-of-range-advice-backlog =
    .condition = The remaining backlog is skipped too if { $reset } starts at the end. Go on only if you need it.
    .action = Reset the partition to its first offset.
    .note = Records read since the jump are repeated.
offset-out-of-range-advice-kafka-go =
    .condition = The reader ignores { $reset } here. Below the first offset, it skips to that offset. Beyond the last, it keeps its offset and waits for the log to reach it, so it skips the new records below that offset.
    .action = If the topic was recreated, reset the group.
    .note = Records already read from the new topic are repeated.
offset-out-of-range-advice-truncated =
    .warning = A truncated log reuses the lost offsets for new records, so reconcile what was processed with the source.
    .action = If the topic was recreated, reset the group to offset 0; otherwise to the truncation point, if it is past that.
offset-out-of-range-advice-recreated =
    .action = To read a recreated topic from its start, reset the group.
    .note = Records already read from the new topic are repeated.
offset-out-of-range-advice-no-policy =
    .action = If a partition has no offset and `auto.offset.reset` is `none`, choose where it starts.
    .note = `earliest` reads all its records. If the group has read it before, restore its offset instead.
offset-out-of-range-advice-election =
    .action = To prevent truncation, keep `unclean.leader.election.enable=false` and produce with `acks=all`.
    .note = A partition without an in-sync replica then stays offline.

offsets-deleted-title = The group or its offsets were deleted
offsets-deleted-repair = Recover from the deletion
offsets-deleted-explanation = An admin request deleted the group or its offsets, or a topic was deleted together with the offsets for it. The consumers now start where their reset policy says, and skip or repeat records.
offsets-deleted-confirmation = On Kafka, the coordinator's log shows `The following groups were deleted` for a deleted group.{ $java ->
    [no] {""}
   *[any] {" "}At its next start, a Java consumer logs `Found no committed offset`.
}
offsets-deleted-advice-kaas =
    .action = Set the last known offsets from a file that lists every partition of the group as `TOPIC,PARTITION,OFFSET`; kaas can rewind or erase those left out.
    .note = Higher offsets skip records; lower ones repeat them.
offsets-deleted-advice-source = Find the script, operator or person that deleted it.
offsets-deleted-advice-permission = On Kafka, restrict the Delete permission on groups and topics.

unstable-offsets-title = An open transaction blocks the committed offsets
unstable-offsets-repair = End the open transaction
unstable-offsets-explanation = A producer added offsets of this group to a transaction that has not ended. The partition's next owner cannot fetch its committed offset, and consumes nothing from it, until the transaction commits, aborts or times out.
unstable-offsets-confirmation = The consumer's log repeats `still have unstable offsets` or `UNSTABLE_OFFSET_COMMIT`. To find the transaction, run `{ $bin }kafka-transactions{ $sh } { $connection } list` and look for `Ongoing`.
unstable-offsets-advice-wait =
    .action = Wait for the timeout of the transaction, 60 s by default.
    .note = To abort it sooner, restart the producer with the same transactional id. A shorter timeout shortens the wait but aborts slow transactions.
unstable-offsets-advice-hanging = If it outlasts the timeout, run `{ $bin }kafka-transactions{ $sh } { $connection } find-hanging --broker-id "${"{BROKER:?}"}"` for the coordinator.
unstable-offsets-advice-abort = Abort only a transaction that `find-hanging` lists; this discards the offsets in it, so records are processed again.

unclean-shutdown-title = A consumer restarted without leaving the group
unclean-shutdown-repair = Close the consumer when it stops
unclean-shutdown-explanation = The old process ended without a LeaveGroup request, so its member stays in the group until the session expires. Its partitions are not consumed meanwhile, and under the classic protocol the rebalance that the new process starts waits for it.
unclean-shutdown-confirmation = The coordinator's log shows a new member joining shortly before the old one's session expires. In the consumer's log, a startup follows no orderly close, and the join takes up to a session timeout.
unclean-shutdown-advice-close =
    .warning = Finish the current batch first: with auto-commit, closing can commit unprocessed records, which are then lost.
    .action = Close the client on SIGTERM, and allow it time before the kill.
    .note = If the process crashed or ran out of memory, fix that first.
unclean-shutdown-advice-java = Call `wakeup()` from the shutdown hook, and wait until the polling thread has called `close()`.
unclean-shutdown-advice-kafkajs = Await `consumer.disconnect()` in the signal handler.
unclean-shutdown-advice-python = Python skips `finally` blocks on SIGTERM unless you install a signal handler.
unclean-shutdown-advice-streams = `close()` leaves the group with `group.protocol=streams`, but under the classic protocol only if `CloseOptions` say so. The tasks then move and may have to restore their state.

commit-during-rebalance-title = A commit failed during a rebalance or with a stale epoch
commit-during-rebalance-repair = Handle commits that fail in a rebalance
commit-during-rebalance-explanation = The consumer committed while the group was moving to a new generation, and the commit was rejected. The consumer is usually still a member. If its partitions move, the new owners process the records since the last successful commit again.
commit-during-rebalance-confirmation = The consumer's log shows the failed commit and then a successful join. The coordinator's log gives the reason in `Preparing to rebalance group` and removes no member.
commit-during-rebalance-confirmation-stale = Run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` twice while records arrive. If no commit succeeds, CURRENT-OFFSET of the member's partitions does not advance, and LAG grows.
commit-during-rebalance-advice-repeat =
    .warning = Do not commit before processing: a crash then loses records.
    .action = If commits fail often, find what starts the rebalances.
    .note = An occasional failure is normal, so processing must tolerate repeated records.
commit-during-rebalance-advice-java =
    .warning = `commitSync()` without arguments also covers the unprocessed records, and a crash then loses them.
    .action = Catch `RebalanceInProgressException` and call `poll()`, which can return more records.
    .note = Process them before the next `commitSync()`. To commit sooner, pass explicit offsets of processed records for the partitions that are still assigned, and process the new records afterwards.
commit-during-rebalance-advice-revoked =
    .action = Also commit the processed offsets in `onPartitionsRevoked`, catch commit failures there, and override `onPartitionsLost` so that it does not commit.
    .note = By default it calls `onPartitionsRevoked`, where the commit then fails; uncaught, that makes `poll()` throw and can end the consumer.
commit-during-rebalance-advice-librdkafka =
    .action = Keep auto-commit on, set `enable.auto.offset.store=false`, and store each offset after processing.
    .note = The client then commits when partitions are revoked. { commit-during-rebalance-advice-store }
commit-during-rebalance-advice-store =
    .action = Catch `Local: Erroneous state` around the call that stores an offset, and go on.
    .note = Since librdkafka 1.9, that call fails if its partition has been revoked. The new owner processes the record again. If the error has ended the process, start it again.
commit-during-rebalance-confirmation-store = The stack trace names `StoreOffset`, and the log shows a revocation just before it.
commit-during-rebalance-advice-franz-go =
    .action = Use `kgo.BlockRebalanceOnPoll` and commit before `AllowRebalance`.
    .note = Each batch must then finish within { $poll }.
commit-during-rebalance-advice-python =
    .warning = Without offsets, `commit()` also covers unprocessed records, which can be lost.
    .action = In the listener's `on_partitions_revoked`, commit explicit offsets of processed records and catch commit failures.
    .note = If the listener has `on_partitions_lost`, as in kafka-python 3, override it so that it does not commit: by default it calls `on_partitions_revoked`, and an uncaught failure can end the consumer.
commit-during-rebalance-advice-stale =
    .condition = If commits keep failing with `STALE_MEMBER_EPOCH`, the member does not get its current epoch.
    .action = Look for failed heartbeats in its log, and for its member id in the coordinator's.
    .note = A restart gives it a new epoch, and the records since the last successful commit are processed again.

rebalance-loop-title = The group rebalances again and again
rebalance-loop-repair = Find what starts the rebalances
rebalance-loop-explanation = Each rebalance is followed by another, although no member times out. Usually one member keeps asking for it, because its subscription or its view of the topics differs from the assignment. The group makes little progress.
rebalance-loop-confirmation = The coordinator's log gives the member and the reason in each `Preparing to rebalance group`.{ $java ->
    [no] {""}
   *[any] {" "}A Java consumer logs its reason in `Request joining group due to`.
}
rebalance-loop-advice-member = Find the member that starts each rebalance, and stop it to see whether the group settles.
rebalance-loop-advice-alike = Give all members the same version and configuration.
rebalance-loop-advice-subscribe = Subscribe once, and to the same topics in every member.
rebalance-loop-advice-streams = One rebalance per `probing.rebalance.interval.ms`, 10 min by default, is normal until the warm-up replicas have caught up.
rebalance-loop-advice-config-topic =
    .warning = Do not delete the config topic: it holds every connector's configuration.
    .action = If a Connect worker cannot catch up with the config topic, check that all workers of the group have the same `config.storage.topic`, compacted and with one partition.
    .note = If it was recreated, stop all workers before starting any.

poison-record-title = One record fails again and again
poison-record-repair = Find out why the record fails, and remove the cause
poison-record-explanation = The application fails on one record and does not commit past it. Every retry, restart or rebalance delivers it again, so the rest of its partition waits.
poison-record-confirmation = The consumer's log repeats one error for the same partition and offset. On Kafka, `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` shows that the partition's CURRENT-OFFSET does not advance.
poison-record-advice-check =
    .action = Find out whether only this record fails, or the next ones would too.
    .note = Read the record and the next ones with `--partition` and `--offset` of the console consumer, which moves no offset of the group. If they have the same form, or the exception names a setting or another system, the fault is not in one record.
poison-record-advice-handler = Fix the handler, so that it can process the record.
poison-record-advice-unproven =
    .action = If no line names a failed record, read the exception that comes with each retry.
    .note = If it shows that a database or another service is down, restore that service. Valid records then fail too, so skipping would lose them.
poison-record-advice-format =
    .action = If the record cannot be deserialized, check the deserializer and the schema registry.
    .note = If the fault is there, skipping would drop every record.
poison-record-advice-dead-letter =
    .action = Fix the error that is logged with the write to the dead-letter topic.
    .note = If the record is too large, raise the producer's `max.request.size` and that topic's `max.message.bytes`. Otherwise check that the topic and its partition exist, and that the application may write to it.
poison-record-advice-large =
    .action = If a batch is too large for the client, raise the limit that the line names.
    .note = The client then needs more memory.
poison-record-advice-undecodable =
    .action = If the client cannot decode a batch, read that offset with a current client on another host.
    .note = If that works, upgrade this client and check its compression libraries. Otherwise the batch is damaged on the broker. librdkafka can skip such a batch, so check whether its records were processed.
poison-record-advice-java = Catch `RecordDeserializationException`, save the record, and `seek()` to its offset plus one.
poison-record-advice-spring = Use `DefaultErrorHandler` with a finite back-off and a `DeadLetterPublishingRecoverer`. Without a recoverer, the record is only logged.
poison-record-advice-spring-format =
    .action = Wrap the deserializer in `ErrorHandlingDeserializer`.
    .note = Add a `DeadLetterPublishingRecoverer`, or the record is only logged. A batch listener receives the record with a null key or value instead. It must check the deserialization exception header and throw `BatchListenerFailedException` for that record, or the offset is committed and the record is lost.
poison-record-advice-streams = Since Kafka 3.9, `processing.exception.handler` can continue, which drops the record.
poison-record-advice-streams-format = `LogAndContinueExceptionHandler` in `deserialization.exception.handler` (prefixed with `default.` before Kafka 4.0) drops such records.
poison-record-advice-streams-dead-letter = Since Kafka 4.2, the built-in handlers keep the record in the topic that `errors.dead.letter.queue.topic.name` names.
poison-record-advice-task =
    .warning = Skipped records are lost unless you set `errors.deadletterqueue.topic.name`.
    .action = Set `errors.tolerance=all` to skip records that fail in converters or transforms.
poison-record-advice-smallrye = Set the channel's `failure-strategy=dead-letter-queue`; `ignore` drops the record.
poison-record-advice-smallrye-format = Give the channel a `DeserializationFailureHandler` that saves the record.
poison-record-advice-kafkajs = A thrown error makes the client fetch the record again. Catch it for each record, save the record to a dead-letter topic, and throw if that fails. If the handler only catches the error, the offset is committed and the record is lost; an early return from `eachBatch` by default loses the rest of the batch too.
poison-record-advice-skip =
    .or = Or skip this record
    .warning = A skipped record is never processed, and neither are the uncommitted records before it, so save it first. Do not skip if the deserializer, the schema registry or a service that the application calls is at fault, because every record would follow.
    .action = Reset the record's partition to the next offset.

processing-stalled-title = The application does not keep up or has stopped processing
processing-stalled-repair = Get the application processing again
processing-stalled-explanation = The client has fetched records, but the application does not take, acknowledge or flush them in time. The member can stay in the group while its committed offsets fall behind.
processing-stalled-confirmation = Run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` twice and compare CURRENT-OFFSET{ $system ->
    [kafka] {""}
   *[any] ; on kaas, compare the group's offsets file
}. A thread or goroutine dump shows what the handler waits for.
processing-stalled-confirmation-outage = The exception in the log names the system that fails. Check that it is up and accepts requests.
processing-stalled-confirmation-setup = Compare what the exception asks for with the consumer's configuration, and with the records in the topic.
processing-stalled-advice-outage =
    .action = If the log shows that a system which the consumer calls or writes to is failing, restore that system.
    .note = Do not skip records or move offsets: that loses valid records, and the next ones fail too.
processing-stalled-advice-registry =
    .action = Make sure that the consumer can reach the schema registry, and that the producers use the same one.
    .note = Do not skip records while the registry is at fault, because the next ones fail too.
processing-stalled-advice-login =
    .action = Correct the consumer's credentials or permissions for the system that refuses it.
    .note = For a schema registry, check `basic.auth.user.info` of the deserializer or converter. Do not skip records, because the next ones fail too.
processing-stalled-advice-setup =
    .action = Correct the setting or the class that the exception names, so that it suits the records.
    .note = Do not skip records, because the next ones fail too.
processing-stalled-advice-converter = In a connector, a converter's setting begins with `value.converter.` or `key.converter.`.
processing-stalled-advice-flush = If that system is only slow, lower { $batch }, or raise the connector's own flush timeout.
processing-stalled-advice-handler =
    .action = Find what the handler waits for, usually a database or a remote call, and give that call a timeout.
    .note = A restart repeats the uncommitted records.
processing-stalled-advice-sarama =
    .action = If slow processing is expected, raise `Consumer.MaxProcessingTime`.
    .note = The client pauses a partition whose records are not taken within `Consumer.MaxProcessingTime`, 100 ms by default, and resumes it without loss.
processing-stalled-advice-smallrye =
    .action = Ack or nack every message on every path; one open message blocks its partition's commits.
    .note = Raise the channel's `throttled.unprocessed-record-max-age.ms`, 60 s by default, only for slow processing. Disabling the check can exhaust memory.
processing-stalled-advice-task = Check the system that the sink writes to. Lower { $batch }, or raise the worker's `offset.flush.timeout.ms`, 5 s by default.

topic-missing-title = A subscribed topic does not exist
topic-missing-repair = Correct the subscription, or create the topic
topic-missing-explanation = The brokers report a subscribed topic as unknown. It has not been created, was deleted, is misspelled or is on another cluster. The consumer gets no partitions of it; some clients fail instead.
topic-missing-confirmation = Run `kafka-topics.sh --bootstrap-server "${"{BOOTSTRAP:?}"}" --describe --topic { $topic }` with the consumer's bootstrap address and credentials. A few errors just after a topic is created are normal.
topic-missing-advice-create =
    .action = If the topic name and the bootstrap address are right, create the topic explicitly.
    .note = Automatic creation uses the broker's default partition count.
topic-missing-advice-invalid =
    .action = If the name is invalid, correct it.
    .note = A name has 1 to 249 ASCII letters, digits, dots, underscores or hyphens. Look for quotes, spaces, an unresolved variable, or a list that was passed as one name.
topic-missing-advice-reset = If { $start } starts at the end, records produced before the first assignment are skipped.
topic-missing-advice-streams = Create all source topics first, then restart the application.
topic-missing-advice-kafka-go = Restart the readers afterwards; they can keep an empty assignment.
topic-missing-advice-smallrye = Without the `topic` attribute, the channel's name is the topic.

broker-unreachable-title = The consumer cannot connect to the brokers
broker-unreachable-repair = Let the consumer reach the brokers
broker-unreachable-explanation = The consumer cannot open or authenticate a connection. It first connects to a bootstrap address and then to the address that each broker advertises; either step can fail. Without them it cannot join, fetch or commit.
broker-unreachable-confirmation = Run `kafka-broker-api-versions.sh --bootstrap-server "${"{BOOTSTRAP:?}"}"` on the consumer's host, with its security settings in `--command-config`. It lists each advertised address and whether it responds.
broker-unreachable-advice-network =
    .action = Check that the brokers run.
    .note = The consumer's host must resolve and reach both the bootstrap address and every advertised address.
broker-unreachable-advice-security = Check that the port's listener matches the client's TLS and SASL settings.
broker-unreachable-advice-loopback =
    .condition = If a broker advertises `localhost` or `127.0.0.1`, a consumer in another container or host connects to itself.
    .action = Set `advertised.listeners` to an address that it can reach, and restart the broker.
    .note = Add a second listener if other clients need the old address.
broker-unreachable-advice-loopback-kaas =
    .warning = Save the offsets first with `kaas-orrery copy`. The change restarts the brokers and moves their groups, and a move can rewind or erase offsets.
    .action = If a broker advertises a loopback address, set the listener's `advertisedHost` in `KAAS_LISTENERS` to a name that the consumer can reach.
broker-unreachable-advice-authentication =
    .warning = Do not turn off verification: that exposes the credentials.
    .action = If authentication fails, compare the client's TLS setting, SASL mechanism and credentials with the listener's.
    .note = The broker's certificate must be unexpired, trusted by the client and valid for the advertised host.
broker-unreachable-advice-renew =
    .action = If a token or certificate has expired or is about to, renew or replace it.
    .note = Under SCRAM, only delegation tokens expire. The client must refresh temporary credentials before it re-authenticates, and not reuse cached ones that are about to expire.
broker-unreachable-advice-address = If the client cannot parse an address, write each one in `bootstrap.servers` as `host:port`, and choose the protocol with `security.protocol`.
broker-unreachable-advice-key =
    .action = If the client cannot read its certificate or key, check that they are complete PEM text.
    .note = An encrypted key needs `ssl.key.password`.
broker-unreachable-advice-port =
    .action = If the client fails on its first response, match `security.protocol` and the port to the broker's listener.
    .note = A TLS listener needs `SSL` or `SASL_SSL`. More memory or a higher size limit does not help. If both are right, look for what else has filled the heap.
broker-unreachable-advice-cluster =
    .action = If brokers report different cluster ids, make all addresses lead to one cluster, and restart the client.
    .note = Offsets of one cluster mean nothing in another, so check where the group resumes.
broker-unreachable-advice-task =
    .action = Repeat the worker's security settings with the prefix `consumer.` in its configuration.
    .note = Sink tasks do not inherit them.

assignor-failed-title = The group leader's assignor failed
assignor-failed-repair = Repair the leader's assignor
assignor-failed-explanation = The assignor failed while it computed the assignment, so no member receives a new one. Under the classic protocol it runs in the group leader, and the next leader usually fails in the same way. Under the consumer protocol it runs in the coordinator.
assignor-failed-confirmation = The group leader's log has the assignor's exception, just after it joined. With `group.protocol=consumer`, the coordinator's log shows `Failed to compute a new target assignment`.
assignor-failed-advice-exception = Read the assignor's exception.
assignor-failed-advice-member = If it began when a member with another library, version or subscription joined, stop that member.
assignor-failed-advice-replace =
    .warning = A change of the assignor needs all members stopped, and moves partitions.
    .action = Otherwise upgrade the client, or set { $assignor } to another built-in assignor.
assignor-failed-advice-consumer = Check any custom class in the broker's `group.consumer.assignors`.
assignor-failed-advice-streams =
    .warning = Adding partitions is irreversible, remaps keys and invalidates existing state.
    .action = Joined topics need equal partition counts; use `repartition()` to match them.
assignor-failed-advice-internal =
    .action = If an internal topic of Kafka Streams has the wrong number of partitions, undo the change of the topology that caused it.
    .note = A restart alone cannot help.
assignor-failed-advice-reset =
    .or = Or reset the application
    .condition = Do this only if the topology has not changed, as after partitions were added to an input topic.
    .warning = Kafka's application reset tool deletes all internal topics, so the state stores and unprocessed repartitioned records are lost. The input topics that you give it are processed again from the start, and their output is written again.
    .action = Stop all instances, run the application reset tool and delete their local state.

group-id-shared-title = Different applications use the same group.id
group-id-shared-repair = Give each application its own group.id
group-id-shared-explanation = Different applications use one group. While it has members, Kafka refuses the commits of one that uses `assign()` or resets offsets, and kaas lets them overwrite the group's offsets. If all are members, each one's restarts rebalance the others. If they subscribe to the same topic, each receives only some partitions and they share one set of offsets.
group-id-shared-confirmation = Run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group } --members --verbose` and compare the members' client ids, hosts and topics.{ $system ->
    [kafka] {""}
   *[any] {" "}kaas reports neither hosts nor topics.
}
group-id-shared-advice-separate =
    .action = If the applications differ, give each its own group id.
    .note = A new group starts without offsets, where { $start } says, and skips or repeats records: set them before its first run, from a file with lines `TOPIC,PARTITION,OFFSET`. On a shared topic, each application has missed the records that the other consumed.
group-id-shared-advice-release =
    .action = If the members are one application, keep the group id and finish the deployment, so that no older instance remains.
    .note = A new topic has no offsets: if { $start } starts at the end, its first records are skipped.
group-id-shared-advice-outside =
    .action = To reset offsets with a tool or `assign()`, stop the group's members first.
    .note = To read beside the group, give that client its own group id, which starts without offsets.
group-id-shared-advice-worker =
    .action = Give each Connect cluster its own `group.id` and its own config, offset and status topics.
    .note = With new topics, it starts without connectors and without source offsets.
group-id-shared-advice-streams = The group id is the `application.id`. A new one also starts with empty state stores.
group-id-shared-advice-task = Connectors with the same name in two Connect clusters share `connect-NAME`. Set `consumer.override.group.id` in one.
group-id-shared-advice-spring = Listeners share `spring.kafka.consumer.group-id` unless `@KafkaListener` sets `groupId` or `id`.
group-id-shared-advice-smallrye = Set `group.id` for each channel; Quarkus defaults to the application's name.

producer-fenced-title = A transactional producer was fenced
producer-fenced-repair = Find what fenced the producer
producer-fenced-explanation = The producer's epoch is no longer current: another producer started with the same transactional id, or its transaction timed out. The open transaction is aborted together with its offsets, and its records are processed again.
producer-fenced-confirmation = On Kafka, the transaction coordinator's log shows `Completed rollback of ongoing transaction` after a timeout, or `Initialized transactionalId` when another producer took the id.
producer-fenced-advice-unique = Give each running producer its own transactional id.
producer-fenced-advice-close = Close a fenced producer, and resume from the committed offsets with a new one.
producer-fenced-advice-timeout =
    .action = If the transaction timed out, put fewer records in each, or raise the producer's transaction timeout.
    .note = After a crash, `read_committed` consumers then wait longer.
producer-fenced-advice-streams =
    .action = The thread normally rejoins within a minute; if not, restart and upgrade the application.
    .note = The transaction timeout is `producer.transaction.timeout.ms`, 10 s by default.
producer-fenced-advice-spring = `spring.kafka.producer.transaction-id-prefix` must differ between instances.
producer-fenced-advice-worker = With exactly-once source support, Connect fences old tasks and leaders on purpose. Act only if it repeats.

record-skipped-title = A consumer skipped records that failed
record-skipped-repair = Stop the loss, and process the skipped records
record-skipped-explanation = A record failed, and the consumer logged that and went on. Spring Kafka does so by default once the retries are used up. Kafka Connect, Kafka Streams and SmallRye can be configured to do so. The record is never processed, and the lag does not show that.
record-skipped-confirmation = On Kafka, `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` shows a CURRENT-OFFSET beyond the failed record. The application's output lacks that record.
record-skipped-advice-stop =
    .action = If records keep failing, stop the consumers until the cause is fixed.
    .note = While a service is down or a setting is wrong, they skip every record.
record-skipped-advice-cause = Fix the exception that is logged with the record.
record-skipped-advice-keep = Keep the records that fail in a dead-letter topic, unless you already do.
record-skipped-advice-spring = For a dead-letter topic, use `DefaultErrorHandler` with a `DeadLetterPublishingRecoverer` that publishes to another topic than the record's own.
record-skipped-advice-task = A sink connector's `errors.deadletterqueue.topic.name` names its dead-letter topic.
record-skipped-advice-streams = Since Kafka 4.2, `errors.dead.letter.queue.topic.name` names the dead-letter topic.
record-skipped-advice-smallrye = For a dead-letter topic, set the channel's `failure-strategy=dead-letter-queue`.
record-skipped-advice-read =
    .warning = The topic's retention will delete the skipped records.
    .action = Read each skipped record at the partition and offset in the log, and process it or produce it again.
    .note = To replay them with all later records instead, see `kaas-orrery runbook reset-and-replay`.

missing-codec-title = The client lacks the compression codec of a batch
missing-codec-repair = Give the client the codec
missing-codec-explanation = A producer or the topic's `compression.type` has compressed a batch with a codec that this client does not have. The batch is intact, and other clients can read it.
missing-codec-confirmation = The consumer's log names the codec. Check whether a producer or the topic has just changed its `compression.type`.
missing-codec-advice-any =
    .action = Add the codec that the log names to the client.
    .note = For `UNSUPPORTED_COMPRESSION_TYPE`, the client must speak the protocol of Kafka 2.1 or later to read zstd. Another `compression.type` helps only for records that are not yet written.
missing-codec-advice-kafkajs =
    .action = Install the codec that the log names, and register it in `CompressionCodecs`.
    .note = KafkaJS has only gzip, also in its latest release. The packages are `kafkajs-snappy`, `kafkajs-lz4` and `@kafkajs/zstd`.
missing-codec-advice-kafka-python =
    .action = Install the codec that the log names.
    .note = The packages are `python-snappy`, `lz4` and `zstandard`.
missing-codec-advice-aiokafka =
    .action = Install the codec that the log names.
    .note = The extras are `aiokafka[snappy]`, `aiokafka[lz4]` and `aiokafka[zstd]`.
missing-codec-advice-librdkafka =
    .warning = librdkafka can skip such a batch, so check whether its records were processed.
    .action = Install a build of librdkafka that has the codec.
    .note = The codecs are 0x1 for gzip, 0x2 for snappy, 0x3 for lz4 and 0x4 for zstd. `builtin.features` lists those of a build.
missing-codec-advice-java =
    .action = Add the codec's library to the class path, and let it load its native code.
    .note = The libraries are `snappy-java`, `lz4-java` and `zstd-jni`. They unpack that code to `java.io.tmpdir`, which must be writable and allow execution.

commit-too-large-title = A commit is too large for the coordinator
commit-too-large-repair = Make the commit fit
commit-too-large-explanation = The coordinator refuses a commit that does not fit into one batch of `__consumer_offsets`, or whose metadata is longer than `offset.metadata.max.bytes`. The consumer stays in its group, but those offsets are not stored. The next restart or rebalance repeats all records since the last stored commit.
commit-too-large-confirmation = Run `{ $bin }kafka-consumer-groups{ $sh } { $connection } --describe --group { $group }` twice while records arrive. The member is listed, and CURRENT-OFFSET of its partitions does not advance.
commit-too-large-advice-smaller =
    .warning = A restart repeats all records since the last stored commit. Raise the limit first if that is too many.
    .action = Shorten the metadata of each offset, or commit fewer partitions at a time.
    .note = For `OFFSET_METADATA_TOO_LARGE`, only shorter metadata helps.
commit-too-large-advice-limit =
    .or = Or raise the limit
    .action = For `INVALID_COMMIT_OFFSET_SIZE`, raise `max.message.bytes` of `__consumer_offsets`.
    .note = For `OFFSET_METADATA_TOO_LARGE`, raise `offset.metadata.max.bytes` on the brokers, which needs their restart.

multi-threaded-access-title = Two threads call one consumer
multi-threaded-access-repair = Call the consumer from one thread
multi-threaded-access-explanation = The Java consumer is not thread-safe. While one thread is in a call such as `poll()`, another thread's call fails with `ConcurrentModificationException`. A refused commit stores no offsets, and a refused `close()` does not leave the group.
multi-threaded-access-confirmation = The stack trace of the exception shows the call that was refused, and its thread.
multi-threaded-access-advice =
    .action = Make every call to the consumer on the thread that polls it.
    .note = Hand the offsets of finished work to that thread through a queue, or give each thread its own consumer. To stop it from another thread, call only `wakeup()`, and let the polling thread close it.

advice-unknown-client = The input does not show which client library this is. Add the consumer's log for the names of its settings, or see the runbook.
advice-concept = { $setting ->
    [session] the session timeout
    [heartbeat] the heartbeat interval
    [poll] the consumer's limit on the time between polls
    [batch] the number of records per poll
    [assignor] the consumer's assignor
   *[reset] the consumer's reset policy
}
advice-own-offsets = { $keeper ->
    [Druid] Set the offsets in Druid's supervisor: it keeps its own, so a reset of the group has no effect. A hard reset moves all partitions, and skips or repeats records.
    [Spark] Start the query with a new checkpoint and `startingOffsets`: Spark keeps its own offsets, so a reset of the group has no effect. That loses the query's state, and skips or repeats records. Batch ids restart at 0, so also give a file sink a new output path, or it silently discards every batch up to its last id. Any other sink that deduplicates by batch id needs the same care, such as a new `txnAppId` in Delta Lake.
    [SparkJob] Find where the Spark job takes its offsets from, and change them only there. A DStream job takes them from its checkpoint, from a store of its own or from the driver's consumer group, and a batch job from its options. Keep any checkpoint, because it may hold the job's state and its only offsets. If the job uses Structured Streaming, diagnose the driver's log too.
    [Flink] Give the source a new `uid`, set its starting offsets, and restore a savepoint with `--allowNonRestoredState`: Flink restores its own offsets, so a reset of the group has no effect on a restored job. That skips or repeats records, and drops the state of any other operator whose id has changed. A start without a savepoint loses all state and restarts the checkpoint ids, so a sink that deduplicates by them can silently discard the new output.
   *[any] Druid, Spark's Structured Streaming and Flink keep their own offsets, so a reset of the group has no effect on them. Each of these steps skips or repeats records. In Druid, set the offsets in the supervisor. In Structured Streaming, start the query with a new checkpoint and `startingOffsets`, which loses its state. Batch ids restart at 0, so also give a file sink a new output path, or it silently discards every batch up to its last id. Any other sink that deduplicates by batch id needs the same care, such as a new `txnAppId` in Delta Lake. Any other Spark job may take its offsets from the group or from a store of its own, so find out which, and keep its checkpoint. In Flink, give the source a new `uid`, set its starting offsets, and restore a savepoint with `--allowNonRestoredState`, which drops the state of every operator whose id has changed. A start without a savepoint loses all state and restarts the checkpoint ids, so a sink that deduplicates by them can silently discard the new output.
}
advice-reset-to-first =
    .action = To read the skipped records, reset the affected partitions to their first offsets.
    .note = All records already read from them are repeated.
advice-reset-on-kaas =
    .warning = A reset on kaas can rewind or erase the offsets of the partitions that it leaves out.
    .action = Save the group's offsets file, and list every partition in a file as `TOPIC,PARTITION,OFFSET`.
    .note = Give the partitions that should not move their current offsets.
advice-reset-save =
    .action = Save the offsets of all partitions with `kaas-orrery copy`, because on kaas a reset can rewind or erase some.
    .note = After the reset, compare a new snapshot with `kaas-orrery diff`, which shows how to restore any that are gone.
advice-reset-inline = Stop the consumers first, and start them only if this command succeeds; it waits until the group is Empty. `{ $command }`
advice-restart-save = If the cluster runs kaas, save the offsets files before you restart a broker: its groups move, and a move can rewind or erase their offsets.
advice-restart-consumer =
    .action = Restart the consumer once the cause is fixed.
    .note = It has ended on this error, and the log shows no restart. Unless its group id changes, it repeats the records since its last commit.
advice-suggestion = Suggested value: `{ $setting }`.

## The headings of an entry of the runbook

runbook-usual = What to do
runbook-variant = { $name ->
    [below-min-isr] If too few replicas are in sync
    [missing-offsets-topic] If __consumer_offsets does not exist
    [write-rejected] If the coordinator cannot store the assignment
    [unreachable] If the coordinator does not respond
    [unsupported-protocol] If the broker lacks the protocol
    [unsupported-assignor] If the broker lacks the assignor
    [malformed-response] If a response is malformed
    [classic-settings] If the settings are those of the classic protocol
    [poll-below-session] If the poll interval is below the session timeout
    [migration-refused] If the group cannot change its protocol
    [loopback-address] If the address is localhost
    [same-broker-refuses] If one broker keeps refusing the group
    [load-failed] If loading has failed
    [config-topic-behind] If Kafka Connect is behind its config topic
    [deserialization] If deserialization fails
    [truncated] If the log was truncated
    [authentication] If the login fails
    [ignored-setting] If a setting has no effect
    [no-broker-alive] If no broker is registered
    [has-worked] If it has worked before
    [one-broker] If only one broker is affected
    [streams-protocol] With the streams protocol
    [topic-access] If a topic is refused
    [assign-call] If a callback makes the wrong call
    [no-records] If the group reads no records
    [blocked-listener] If a revocation does not end
    [stale-epoch] If the epoch stays stale
   *[other] In another case
}
runbook-own-offsets = If a framework keeps the offsets
runbook-only-one-record = Go on only if you have checked that one record is bad, and that the next ones can be processed.
runbook-other-cases = In other cases
runbook-client = With { $client }
runbook-case-of-client = { $case }, with { $client }
runbook-case-on-kafka = { $case } (Apache Kafka)
runbook-case-on-kaas = { $case } (kaas)
runbook-scope = With { $scope }:
