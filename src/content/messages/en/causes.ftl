## Course and runbook

course-basics = Basics
course-incidents = Common incidents
course-kaas = Where kaas differs from Kafka
course-history = History: problems of old releases
runbook-both = Kafka and kaas
runbook-kafka = Kafka only
runbook-protocol = An error of the Kafka protocol
runbook-kaas = kaas only
runbook-old-kaas = kaas before 0.3
runbook-scoped = { $scope }: { $text }
runbook-explanation = { $symptom } { $cause }

## Drills

drill-briefing = The group `{ $group }` consumes `{ $topic }` on { $system }. { $alert }
drill-alert-duplicates = Its owners report that some records were processed twice or not at all.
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

built-in-title = { $name ->
    [design-stable-divisor] Why the hash divides by all brokers
    [design-fallback] Where a dead broker's groups go
    [design-two-tiers] Why losing a pin moves a healthy group
    [design-first-pin] Why the first pin confirms the hash
    [design-sweep] Why the sweep walks the groups in memory
    [design-read-filter] Why listings show only a broker's own groups
    [design-lazy-takeover] Lazy takeover, and the offsets that an early commit loses
    [design-transactions] Why transactional offsets wait for the commit
    [design-apache-kafka] The same failure in Apache Kafka
   *[tour] The two-minute tour
}
