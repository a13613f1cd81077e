# The catalogue of causes, and the texts of replays.

poll-timeout-title = A consumer took too long between polls
poll-timeout-explanation = The application did not call `poll()` within `max.poll.interval.ms`, so the consumer gave up its membership. Its partitions go to other members, its next commit fails, and the uncommitted records are processed again.
poll-timeout-confirmation = Fetch the consumer's log and look for `poll timeout has expired` (Java) or `MAXPOLL` (librdkafka). The Java metric `time-between-poll-max` gives the longest gap.
poll-timeout-advice-java = Lower `max.poll.records`, or raise `max.poll.interval.ms` above the time of the slowest batch.
poll-timeout-advice-librdkafka = Raise `max.poll.interval.ms` above the longest processing time, or pause the partitions and keep polling while another thread does the work.
poll-timeout-advice-kafkajs = Call `heartbeat()` during long work in `eachMessage` or `eachBatch`, and raise `rebalanceTimeout` above the longest processing time.

session-timeout-title = A consumer stopped sending heartbeats
session-timeout-explanation = The coordinator received no heartbeat for a whole session timeout and removed the member. The process was killed, frozen or cut off from the network. Its partitions were not consumed until the session expired.
session-timeout-confirmation = Fetch the coordinator's log and look for `heartbeat expiration` or `session expired`; kaas logs neither. Then check the consumer's log for a gap at that time.
session-timeout-advice-kafkajs = The client sends no heartbeats while a handler runs. Call `heartbeat()` during long work, or raise `sessionTimeout` above the longest processing time.
session-timeout-advice-process = Check the process for an out-of-memory kill, a long GC pause or a network fault. Close the consumer on shutdown; static members and, by default, Kafka Streams stay in the group even then.
session-timeout-advice-classic = To tolerate pauses, raise `session.timeout.ms`. A crash then takes longer to detect.
session-timeout-advice-consumer = To tolerate pauses, run `kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type groups --entity-name { $group } --add-config consumer.session.timeout.ms=60000`. For more than 60 s, first raise `group.consumer.max.session.timeout.ms` on the brokers.

member-churn-title = Consumers keep joining and leaving
member-churn-explanation = Every join and every leave starts a rebalance. Typical sources are a restart loop, an autoscaler, and a health check or script that uses the same `group.id`. A few rebalances during a deployment are normal.
member-churn-confirmation = Fetch the coordinator's log and see which client id joins repeatedly. On kaas, run `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --members` several times.
member-churn-advice-source = Keep the consumer running instead of recreating it. Give health checks and scripts their own `group.id`.
member-churn-advice-static = With a `group.instance.id`, a consumer that closes and returns within the session timeout, with the same topics, causes no rebalance.

coordinator-moved-title = The coordinator moved to another broker
coordinator-moved-explanation = A broker stopped, crashed or returned, and another one now coordinates the group. Commits fail until the consumers find it. Kafka keeps the members; on kaas all consumers get `UNKNOWN_MEMBER_ID` and rejoin. Committed offsets are safe.
coordinator-moved-confirmation = Fetch the previous coordinator's log to see why it stopped. The consumer's log names both brokers in `Discovered group coordinator`; librdkafka needs `debug=cgrp`.
coordinator-moved-advice-wait = The consumers recover without a restart. If no broker restart was planned, find out why the previous coordinator stopped.
coordinator-moved-advice-kafka = Stop brokers with SIGTERM and allow time for a controlled shutdown. After a kill, the failover takes up to `broker.session.timeout.ms`, 9 s by default.
coordinator-moved-advice-kaas = Before restarting the next broker, check that the group is Stable and has one member per consumer: `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group { $group } --state`.

coordinator-unavailable-title = The group has no working coordinator
coordinator-unavailable-explanation = Consumers can neither join nor commit. In Kafka, the group's partition of `__consumer_offsets` has no leader or too few in-sync replicas. In both systems, the coordinator may also be frozen or unreachable.
coordinator-unavailable-confirmation = On Kafka, save the output of `kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic __consumer_offsets` and pass it to `kaas-orrery explain GROUP --volume FILE`. On kaas, run `kaas-orrery analyze /data/__cluster`.
coordinator-unavailable-advice-replicas = Start the brokers that hold the replicas of the group's offsets partition; `kafka-topics.sh --bootstrap-server HOST:9092 --describe --topic __consumer_offsets` lists them. Restarting consumers does not help.
coordinator-unavailable-advice-replication = If the topic has one replica, add two with `kafka-reassign-partitions.sh`. If it does not exist, check `offsets.topic.replication.factor`.
coordinator-unavailable-advice-min-isr = Writes need `min.insync.replicas` replicas in sync. Keep that setting below the replication factor of `__consumer_offsets`.
coordinator-unavailable-advice-topic = If `__consumer_offsets` cannot be created, start more brokers or set `offsets.topic.replication.factor` to at most their number. A single broker needs `offsets.topic.replication.factor=1`.
coordinator-unavailable-advice-size = If the assignment cannot be stored, read the exception in the coordinator's log. For `RecordTooLargeException`, raise `max.message.bytes` of `__consumer_offsets`, or use fewer members or topics.
coordinator-unavailable-advice-network = If the coordinator does not respond, check that the consumer can reach the address in its `advertised.listeners`. Restart the broker if it is frozen.
coordinator-unavailable-advice-kaas = The controller does not replace a frozen broker: run `kubectl delete pod POD` for a coordinator that does not respond. Check that `kubectl get lease kaas-controller` names a running broker.

rebalance-timeout-title = A consumer held up a rebalance
rebalance-timeout-explanation = A member kept its session alive but did not rejoin, or did not revoke its partitions, within the rebalance timeout. The coordinator waited that long and then removed it. With an eager assignor, the other members consumed nothing meanwhile.
rebalance-timeout-confirmation = Fetch the coordinator's log, which names the removed member. Then fetch that consumer's log, and a thread dump if it is still stuck.
rebalance-timeout-advice-work = Process smaller batches and keep rebalance callbacks short. Stop a consumer that is stuck.
rebalance-timeout-advice-limit = The rebalance timeout is `max.poll.interval.ms`. Raising it keeps the member, but the others wait longer.
rebalance-timeout-advice-kafkajs = Raising `rebalanceTimeout` keeps the member, but the others wait longer.

coordinator-loading-title = The coordinator is still loading the group
coordinator-loading-explanation = A new coordinator reads its whole partition of `__consumer_offsets` before it accepts joins and commits. This takes long if the partition is large, usually because log compaction has stopped.
coordinator-loading-confirmation = Fetch the new coordinator's log: `Finished loading` gives the duration. Its `log-cleaner.log` shows whether compaction runs.
coordinator-loading-advice-wait = Wait; a broker restart begins the load again. Then check the partition sizes with `kafka-log-dirs.sh --bootstrap-server HOST:9092 --describe --topic-list __consumer_offsets`, and repair the log cleaner if they keep growing.

metadata-changed-title = Topics, partitions or subscriptions changed
metadata-changed-explanation = The group rebalances when a subscribed topic gains partitions, a topic that matches a pattern appears or disappears, or a member changes its subscription. A static member that restarts with other topics is such a change.
metadata-changed-confirmation = Fetch the group leader's log: `cached metadata has changed` lists the old and new partition counts. With `group.protocol=consumer`, fetch the coordinator's log.
metadata-changed-advice-expected = One rebalance per change needs no action. If it repeats, narrow the subscription pattern and give all members the same topics.
metadata-changed-advice-cooperative = With the cooperative sticky assignor in `partition.assignment.strategy`, members keep consuming the partitions that do not move. To change to it, deploy Java consumers twice, first with both assignors; with librdkafka, stop all members first.

offsets-expired-title = The committed offsets expired
offsets-expired-explanation = The group had no members for longer than `offsets.retention.minutes`, 7 days by default, so Kafka deleted it with its offsets. Its consumers now start at `auto.offset.reset` and skip or repeat records. A new group has no offsets either, and since Kafka 4.0 describing any unknown group gives `GROUP_ID_NOT_FOUND`. Older releases could also delete an empty group during its first transactional commit (KAFKA-19163).
offsets-expired-confirmation = Fetch the coordinator's log from one retention period after the last consumer stopped, and look for `expired offsets`.
offsets-expired-advice-reset = Stop the consumers and preview a reset to the UTC timestamp of the last record that they processed: `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --group { $group } --topic TOPIC --reset-offsets --to-datetime YYYY-MM-DDTHH:mm:SS.sss --dry-run`. If the offsets are right, repeat it with `--execute` in place of `--dry-run`.
offsets-expired-advice-retention = Raise `offsets.retention.minutes` on the brokers above the longest time between runs.

duplicate-instance-id-title = Two consumers use the same group.instance.id
duplicate-instance-id-explanation = Only one member can hold an instance id. The classic protocol fences the older consumer. The consumer protocol rejects the newer one, also when the older one has crashed and its session has not expired yet. Both errors are fatal.
duplicate-instance-id-confirmation = Fetch the logs of both consumers. `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --members` shows which host holds the id.
duplicate-instance-id-advice-unique = Give each consumer its own `group.instance.id`, such as the pod name of a StatefulSet, and stop the old process before its replacement starts.
duplicate-instance-id-advice-crash = After a crash, restart the consumer once the old session has expired (45 s by default), or remove `group.instance.id`.

protocol-mismatch-title = A consumer's assignor or protocol is not supported
protocol-mismatch-explanation = The consumer cannot join. It has no assignor in common with the other members, or it uses an assignor or protocol version that the broker does not serve.
protocol-mismatch-confirmation = Fetch the consumer's configuration and compare it with the assignor in `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --state`.
protocol-mismatch-advice-java = Add the group's current assignor to `partition.assignment.strategy`. To change assignors, deploy twice: first with both, then with only the new one.
protocol-mismatch-advice-librdkafka = Set `partition.assignment.strategy` to the group's current assignor. librdkafka cannot combine eager and cooperative assignors, so stop all members to change between them.
protocol-mismatch-advice-kafkajs = Give all members the same `partitionAssigners`. Other client libraries do not have the default one, `RoundRobinAssigner`.
protocol-mismatch-advice-group = If a different application uses the same `group.id`, give it its own.
protocol-mismatch-advice-assignor = For `UNSUPPORTED_ASSIGNOR`, remove `group.remote.assignor` or set it to one of the broker's `group.consumer.assignors`.
protocol-mismatch-advice-version = For `UNSUPPORTED_VERSION`, set `group.protocol=classic`. The consumer protocol needs Kafka 4.0 or later; kaas does not have it.
protocol-mismatch-advice-malformed = If the broker is kaas, use the Java client: librdkafka and kafkajs cannot parse its responses to older request versions. With other brokers, check the port, `security.protocol` and any proxy.

not-authorized-title = The consumer is not authorized for the group
not-authorized-explanation = The consumer's principal lacks the Read permission on the group. A permission on the topic is not enough.
not-authorized-confirmation = Fetch the broker's authorizer log, or run `kafka-acls.sh --bootstrap-server HOST:9092 --list --group GROUP`.
not-authorized-advice-acl = Check `group.id` for a typo. If it is right, grant access: `kafka-acls.sh --bootstrap-server HOST:9092 --add --allow-principal User:NAME --operation Read --group { $group }`.

invalid-session-timeout-title = The session timeout is outside the broker's range
invalid-session-timeout-explanation = The broker rejects a consumer whose session timeout is below `group.min.session.timeout.ms` or above `group.max.session.timeout.ms`. The defaults are 6 s and 30 min.
invalid-session-timeout-confirmation = Fetch the consumer's configuration and the broker's `server.properties`, and pass both to `kaas-orrery diagnose`.
invalid-session-timeout-advice-range = Set `session.timeout.ms` between the broker's `group.min.session.timeout.ms` and `group.max.session.timeout.ms`.
invalid-session-timeout-advice-kafkajs = Set `sessionTimeout` within the broker's range.

conflicting-settings-title = The consumer's settings contradict each other
conflicting-settings-explanation = The client either refuses to start with this combination of settings or keeps losing its membership.
conflicting-settings-confirmation = Fetch the consumer's configuration and pass it to `kaas-orrery diagnose`. The Java client logs it at startup as `ConsumerConfig values`.
conflicting-settings-advice-heartbeat = Set `heartbeat.interval.ms` to at most a third of `session.timeout.ms`.
conflicting-settings-advice-kafkajs = Set `heartbeatInterval` to at most a third of `sessionTimeout`.
conflicting-settings-advice-classic = With `group.protocol=consumer`, remove `session.timeout.ms`, `heartbeat.interval.ms` and `partition.assignment.strategy`. The broker controls them.
conflicting-settings-advice-poll = Set `max.poll.interval.ms` to at least `session.timeout.ms`, as librdkafka requires.

sync-timeout-title = A consumer joined but never sent SyncGroup
sync-timeout-explanation = A member completed JoinGroup but sent no SyncGroup within the rebalance timeout, and was removed. If it was the group leader, no member received an assignment during that time.
sync-timeout-confirmation = Fetch the coordinator's log, which names the member in `pending sync request expiration`. Then fetch that consumer's log and a thread dump.
sync-timeout-advice-restart = Restart that consumer; restarting the others does not help. If it was the leader, look for a slow custom assignor or a blocked metadata request.

group-full-title = The group has reached its maximum size
group-full-explanation = The broker limits the number of members and rejects further consumers. A crashed member counts until its session expires.
group-full-confirmation = Fetch the broker's `server.properties` and compare the limit with #MEMBERS in `kafka-consumer-groups.sh --bootstrap-server HOST:9092 --describe --group GROUP --state`.
group-full-advice-classic = Run fewer consumers, or raise `group.max.size` on the brokers.
group-full-advice-consumer = Run fewer consumers, or raise `group.consumer.max.size` on the brokers.
group-full-advice-idle = Members beyond the number of partitions are idle.

duplicate-member-id-title = Two consumers share one member id
duplicate-member-id-explanation = Each kaas process numbers member ids from 0. After a failover, the new coordinator gave one consumer the id that another still held. It treats both as one member, so they consume the same partitions.
duplicate-member-id-confirmation = Fetch the logs of all consumers. Two have the same `memberId` in their last `Successfully joined group` line.
duplicate-member-id-advice-restart = Restart one of the two consumers, which gives it a new member id. The group does not recover by itself.

advice-unknown-client = This assumes the Java client; the runbook also covers librdkafka and kafkajs.
advice-suggestion = Suggested value: `{ $setting }`.

## What a replay assumes

assume-kafka = The brokers run Apache Kafka.
assume-kaas = The brokers run kaas.
assume-classic = The group uses the classic protocol.
assume-java = The consumers behave like the Java client, the only one that is simulated.
assume-size = Brokers: 3. Consumers: { $members }. Partitions: { $partitions }.
assume-settings = Not from the input: `{ $settings }`.
assume-scaled-duration = The duration is scaled from { $known } s to { $used } s.
assume-scaled-members = The group is scaled from { $known } to { $used } consumers.
assume-fault = Simulated fault: { $fault }
assume-duration = Simulated fault, with an assumed duration: { $fault }
fault-poll = `{ $member }` does not poll for { $duration }.
fault-freeze = `{ $member }` freezes for { $duration }. To the coordinator, a crash looks the same.
fault-churn = `{ $member }` joins and leaves every { $duration }.
fault-crash = The coordinator's broker crashes.
fault-shutdown = The coordinator's broker shuts down.
fault-offline = The broker with the only replica of the offsets partition crashes. Then one more consumer starts.
fault-min-isr = Two of three brokers crash, with `min.insync.replicas=2`. Then one more consumer starts.
fault-unreachable = The coordinator stops responding to consumers, but the cluster considers it alive. Then one more consumer starts.
fault-rebalance = Other consumers join, and `{ $member }` ignores heartbeat responses for { $duration }.
fault-loading = The coordinator moves, and the new one loads for { $duration }.
fault-partitions = The topic gains partitions.
fault-subscription = `{ $member }` subscribes to a second topic.
fault-idle = All consumers stop and return after { $duration }.
fault-instance = A second process starts with the instance id of `{ $member }`.
fault-instance-crash = `{ $member }` crashes and restarts at once with the same instance id.
fault-assignor = `{ $member }` starts with an assignor that the group cannot use.
fault-settings = The consumers start with their configured settings.
fault-sync = A consumer joins, and no SyncGroup of the leader `{ $member }` arrives. The rebalance timeout is limited to 25 s, because the simulated consumers would rejoin after 30 s.
fault-full = `{ $member }` starts when the group is at its limit.
fault-member-id = The coordinator crashes, and `{ $member }` reaches the new one just after the other consumers.
duration-ms = { $count } ms
duration-seconds = { $count } s
duration-hours = { $count } hours
duration-days = { $count } days

## What a replay looks for

symptom-poll-timeout = the consumer exceeds its poll interval and loses its membership
symptom-removed = the coordinator removes the member after the timeout
symptom-repeated-joins = members join again and again
symptom-new-coordinator = the consumers change to another coordinator
symptom-cannot-join = a consumer cannot join the group
symptom-error = a consumer gets `{ $error }`
symptom-rebalance = the group rebalances
symptom-offsets-removed = the committed offsets are deleted
symptom-shared-member-id = two consumers keep the same member id

## Results

replay-reproduced = The replay shows the same symptom: { $symptom }.
replay-illustrates = The replay only illustrates this cause: { $symptom }. The input does not show that this happened.
replay-no-symptom = The replay does not reproduce the log. Expected but not seen: { $symptom }. Check the assumptions.
replay-missing-errors = The replay reproduces only part of the log: { $symptom }, but no consumer gets `{ $errors }`.
replay-missing-rebalance = The replay reproduces only part of the log: { $symptom }, but the group does not rebalance.
replay-extra-rebalance = The replay differs from the log: { $symptom }, but the group also rebalances.
replay-not-modelled = There is no replay, because the simulation does not model this fault.
replay-not-applicable = There is no replay, because the modelled broker cannot have this fault with this group protocol.
replay-too-long = There is no replay, because it would need more than { $limit } requests.
replay-invalid = There is no replay, because these values cannot be simulated: { $reason }
replay-change = Replayed with a fix: { $change }
replay-no-fix = No setting prevents this, so there is no second replay.
replay-resolved = The symptom is gone.
replay-mitigated = It still happens, but the impact is smaller.
replay-unresolved = The symptom remains.
replay-difference = { $previous } { $measure }: { $before } → { $after }.
measure-rebalances = Rebalances
measure-revoked = Partitions revoked
measure-unconsumed = Partition-seconds without an owner
measure-duplicated = Partition-seconds with two owners
measure-failed = Consumers not working at the end
measure-offsets = Offsets lost
measure-errors = Failed requests

## Changes that a replay or a drill can try

fix-setting = Set `{ $setting }`.
fix-raise = Raise `{ $setting }`.
fix-lower = Lower `{ $setting }`.
fix-within-range = Set `{ $setting }` within the broker's range.
fix-smaller-batches = Process smaller batches, each within a tenth of the poll interval.
fix-keep-running = Keep each consumer running instead of recreating it.
fix-controlled-shutdown = Stop the broker with a controlled shutdown.
fix-restart-brokers = Restart brokers that are down or do not respond.
fix-compact-offsets = Compact `__consumer_offsets`, so that it loads at once.
fix-cooperative-assignor = Use the cooperative sticky assignor.
fix-common-assignor = Give all consumers the group's assignor.
fix-classic-protocol = Set `group.protocol=classic`.
fix-unique-instance-ids = Give each static member its own `group.instance.id`.
fix-delay-restart = Restart a crashed consumer only after its session has expired.
fix-restart-consumer = Restart `{ $member }`.

## Course and runbook

course-basics = Basics
course-incidents = Common incidents
course-kaas = Where kaas differs from Kafka
course-history = History: problems of old releases
runbook-both = Kafka and kaas
runbook-kafka = Kafka only
runbook-kaas = kaas only
runbook-old-kaas = kaas before 0.3
runbook-scoped = { $scope }: { $text }
runbook-explanation = { $symptom } { $cause }

## Drills

drill-briefing = The group `{ $group }` consumes `{ $topic }` on { $system }. { $alert }
drill-alert-duplicates = Its owners report that some records were processed twice.
drill-alert-lag = Its lag rose without any change in traffic.
drill-alert-commits = An alert says that its committed offsets stopped advancing.
drill-alert-exit = An alert says that fewer consumers are running than were started.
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
drill-log-offsets = Removed expired offsets
