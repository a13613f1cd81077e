# The texts of replays.

## What a replay assumes

assume-kafka = The brokers run Apache Kafka.
assume-kaas = The brokers run kaas { $version }.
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
fault-unclean = `{ $member }` is killed and restarts at once.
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
replay-resolved-if = That helps under the replay's assumptions. The log does not show whether it is enough.
replay-mitigated = It still happens, but the impact is smaller.
replay-unresolved = The symptom remains.
replay-difference = { $previous } { $measure }: { $before } → { $after }.
replay-impact = The simulated impact of this cause
replay-with-setting = With `{ $setting }`, { $result }
replay-without-fix = Without the fix, the replay shows the log's symptom: { $symptom }.
replay-with-fix = With the fix, { $result }
replay-result-gone = the replay's symptom is gone
replay-result-smaller = the replay's impact is smaller
replay-result-remains = the replay's symptom remains
replay-pauses-longer = { $rest }, but partitions pause longer
replay-assumed-value = That value rests on the replay's assumptions, so do not copy it to a cluster. The log does not show whether it is enough.
replay-assumed-fault = The size of the fault is assumed. The log does not show whether the fix is enough.
replay-original = Original
replay-fixed = With the fix

## Changes that a replay or a drill can try

fix-setting = Set `{ $setting }`.
fix-raise = Raise { $setting }.
fix-lower = Lower { $setting }.
fix-within-range = Set { $setting } within the broker's range.
fix-smaller-batches = Process smaller batches, each within a tenth of the poll interval.
fix-keep-running = Keep each consumer running instead of recreating it.
fix-controlled-shutdown = Stop the broker with a controlled shutdown.
fix-restart-brokers = Restart brokers that are down or do not respond.
fix-compact-offsets = Compact `__consumer_offsets`, so that it loads at once.
fix-cooperative-assignor = Use the cooperative sticky assignor, unless you rely on co-partitioned topics. With librdkafka, a rebalance callback must then call `incremental_assign`. With auto-commit, a Java consumer can then repeat the records that it processes during a rebalance.
fix-common-assignor = Give all consumers the group's assignor.
fix-classic-protocol = Set `group.protocol=classic`.
fix-unique-instance-ids = Give each static member its own instance id.
fix-delay-restart = Restart a crashed consumer only after its session has expired.
fix-close-consumer = Close the consumer before its process ends.
fix-restart-consumer = Restart `{ $member }`.
