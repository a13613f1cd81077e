## The lab

lab-closed = { $broker } closed a connection: { $reason }
lab-closed-client = { $broker } closed a connection of client { $client }: { $reason }
lab-connections = the lab accepts at most { $limit } connections
lab-frame-size = a frame of { $size } bytes exceeds the limit of { $limit }; check that the client uses the Kafka protocol, and not TLS or HTTP
lab-stalled = a frame was still incomplete after { $seconds } s (bytes received: { $bytes })
lab-buffered = unprocessed requests exceed { $limit } bytes, and this connection had the most
lab-header = request header: { $reason }
lab-api-key = unknown API key { $key }
lab-request = { $api } v{ $version }: { $reason }
lab-not-served = the lab does not serve this API or version
lab-fields = the request has more than { $limit } fields
lab-request-size = a group request may have at most { $limit } bytes
lab-repeated = the request repeats groups or partitions more than { $limit } times
lab-unacknowledged = a Produce request with acks=0 failed with { $error }
lab-kaas-all-offsets = A client asked for all offsets of a group. Like real kaas, the lab returns none, so kafka-consumer-groups --describe prints no rows. Add --state or --members, or start the lab with --flavor kafka.
lab-offsets-overwritten = Group { $group } committed before a JoinGroup had loaded its offsets. Like real kaas, the lab rewrote the offsets file and lost { $count ->
     [one] the offset of { $example }.
    *[other] the offsets of { $count } partitions, such as { $example }.
    } Committing them again repairs that, unless a consumer has fetched them first.
lab-groups-full = groups, members and offsets take more than { $limit } bytes; stop consumers or delete groups
lab-kaas-marker-replaced = A producer ended two transactions within 2 s. Like kaas, the lab replaced the marker file of the first with that of the second. On partitions that other brokers lead, both then have the outcome of the second, or the first stays open.
lab-kaas-moved-transaction = A group moved during a transaction. Like kaas, the lab dropped the offsets of that transaction, so the group reads their records again.
lab-kaas-transactional-offsets = A producer committed offsets in a transaction, and different brokers coordinate its transactional id and the group. Like kaas, the lab lost these offsets, so the group reads their records again. This is no fault of the service. To test without it, use --brokers 1 or --flavor kafka.
lab-topics = The lab holds at most { $limit } topics and { $partitions } partitions, and { $total } topics including deleted ones.
lab-topic-name = { $name } is not a valid topic name; use 1 to 249 letters, digits, ".", "_" or "-"
lab-missing-topic = Client { $client } asked for the topic { $name }, which does not exist. The lab has [{ $names }]. Correct the name, or add the topic with --topic.
lab-brokers-given = the number of brokers cannot be set, because the scenario or volume defines them
lab-rules-kafka = versions and rule variants exist only in the flavor kaas
lab-setting-flavor = the setting { $name } exists only in the flavor { $flavor }; choose that flavor or remove the setting
lab-setting-unknown = the lab has no setting { $name }; this flavor has { $known }
lab-step-kind = expected a cluster, client or request step without a time or an expectation, found { $step }
lab-name-reserved = the name { $name } is reserved for a request of a real client; choose another
lab-step-skipped = Skipped a step at { $at } ms: { $reason }
lab-scenario-full = The recording has reached the size limit of a scenario file. The lab keeps running, but a saved scenario ends at { $seconds } s.
lab-records-dropped = The lab has reached its limit on stored records and drops the oldest. Consumers that are behind then miss records, which is not held against them.
lab-resources = the request has more than { $limit } resources
lab-transactional-ids = the lab holds at most { $limit } transactional ids of up to { $bytes } bytes
lab-setting-number = the setting { $name } must be a whole number from 1 to { $limit }, found { $value }
lab-setting-flag = the setting { $name } must be true or false, found { $value }
lab-topic-setting-unknown = Unknown topic setting { $name }
lab-topic-setting-value = Invalid value { $value } for the topic setting { $name }
lab-topic-setting-operation = The topic setting { $name } does not allow this operation
lab-topic-compaction-lag = min.compaction.lag.ms must not exceed max.compaction.lag.ms
lab-topic-remote-storage = remote.storage.enable needs tiered storage, which the brokers do not have
lab-only-topic-settings = The lab can alter only the settings of topics
lab-no-topic = the lab has no topic { $name } to write to; create it at the start
lab-rate = the lab writes at most { $limit } records per second to a topic
lab-record-value = a record's value may have at most { $limit } bytes, and { $placeholder } once
lab-fault =
    { $fault } is not a fault. These are, most of them with an optional "for 20s":
      kill coordinator [of GROUP]; kill leader of TOPIC-0; kill controller; kill BROKER; also with shutdown or silence
      lose API; delay API by 2s; fail API with ERROR
      crash instance [N]; pause instance [N]; roll instances; wait 5s
lab-fault-time = the fault { $fault } needs a time of up to an hour, such as 500ms, 20s or 2m
lab-fault-api = the fault { $fault } must name one of these APIs: { $known }
lab-fault-error = the fault { $fault } must name one of Kafka's errors, such as NOT_COORDINATOR
lab-fault-group = the fault { $fault } must name a group that has members, as in "coordinator of GROUP". Groups with members: [{ $known }]
lab-fault-target = the fault { $fault } has no target, because no running broker has that id or role. Check the broker's id, or the topic and partition. A controller can fail only in kaas
lab-fault-last-broker = the fault { $fault } stops the last broker, so no group could recover; give it a time, as in "for 5s"
lab-fault-running = an earlier fault has not finished; wait for it
lab-fault-unused = No request met the fault { $fault }, so it tested nothing.
lab-condition = { $value } is not a condition; expected stalled, unrecovered, unconsumed, skipped, lost, exited, repeated, two-owners, unclean-stop, "lag>N", default or none
lab-verdict-passed = Passed: the lab saw none of the problems that it checked for.
lab-verdict-unchecked = No condition was checked.
lab-verdict-failed = Failed: { $reason }
lab-verdict-unknown = Unknown: { $reason }
lab-verdict-group = group { $group }: { $reason }
lab-problem-stalled = { $partition } made no progress for { $seconds } s, although its owner { $member } kept sending heartbeats.
lab-problem-unrecovered = it has not recovered from { $fault } within the limit.
lab-problem-slow-recovery = it took { $seconds } s to recover from { $fault }, which is above the limit.
lab-problem-unconsumed = records in { $partition } waited for { $seconds } s without progress.
lab-problem-skipped = it moved past records that it never fetched: { $count }. It committed ahead, or had no committed offset and auto.offset.reset=latest, or the coordinator lost its offsets.
lab-problem-lost = it committed records that it never reported as processed: { $count }. Check that it drops none, and commits after processing. Flush each printed line, because a crash discards buffered output.
lab-problem-exited = instance { $instance } ended by itself ({ $status }).
lab-problem-killed = instance { $instance } did not stop on SIGTERM in time, and was killed.
lab-problem-failed-stop = instance { $instance } failed while it stopped ({ $status }).
lab-problem-notice = Problem: { $reason }
lab-problem-processed-again = records were processed again: { $count }.
lab-problem-fetched-again = records were fetched again: { $count }. A client may have discarded them unprocessed.
lab-problem-two-owners = two consumers fetched { $partition } in turns. Partitions with two owners: { $count }.
lab-problem-lag = its lag of { $lag } is above { $limit }.
lab-unknown-no-records = no consumer group has fetched a record.
lab-read-topics = the requests and records of { $names }.
lab-unknown-recovering = it had not recovered from a fault when the verdict was taken, before the limit.
lab-unknown-waiting = records have been waiting without progress, but not yet for the limit.
lab-unknown-only-fetches = it has neither committed nor reported a record as processed, so it may hang while its client keeps fetching.
lab-unknown-transaction = an open transaction has held back its next records for 10 s or more.
lab-fault-omitted = The fault { $fault } was not played, because the service had already stopped working.
lab-unknown-counts = its records cannot be counted.
lab-unknown-processing = it has not reported any record as processed. A command must print each record's value to stdout, without buffering.
lab-unknown-shared-reports = another group reads the same records, and the reports do not say which group processed them. Add orrery-group:ID to each printed line, or give lab.processed() the group.
lab-unknown-late-commit = it reports records as processed, but has not committed them for { $seconds } s. If it commits that rarely, raise --recover-within.
lab-unknown-uncommitted = it has not committed an offset in { $names }, so each start repeats or skips records. Commit after processing or, if this is intended, leave stalled and lost out of --fail-on.
lab-unknown-unreported = it fetched records of { $names }, but reported none of them as processed, so it may drop them all. Check its handler, and report these records too.
lab-unknown-unread = the lab wrote to { $names }, which no group has read. Check the subscription, or name only the input topics with --produce.
lab-unknown-no-fetches = it has partitions, but has fetched no record. Write to its topics, or name the group to judge with --group.
lab-note-fetched = Fetched is not processed: the lab cannot see whether a fetched record was lost in the service. To check that, print each record's value and add --prints-records, or call lab.processed().
lab-note-chance = A service that commits too early loses records only if a crash falls between the commit and the processing. Several crashes make that more likely.
lab-note-no-crash = Not tested: a crash between a commit and the processing. To test it, add --fault "crash instance" several times.
lab-note-shared-reports = Several groups read the reported records, so more may be lost than were counted. Add orrery-group:ID to each printed line, or give lab.processed() the group.
lab-note-shared-client = Several groups fetch a partition under one client.id, and a fetch names no group. Give each group its own client.id to have its records counted.
lab-note-no-commits = For a group without committed offsets, lag and progress are those of the records that it reports as processed, or else of its fetches.
lab-note-unreported = Lost records were not checked in { $names }: the lab did not write these topics, and none of their records was reported.
lab-note-missing-topics = Clients asked for topics that do not exist: { $names }.
lab-text-group = Group { $group }. Lag: { $lag }.
lab-text-fetched = Records fetched: { $count }. Fetched again: { $again }. Skipped: { $skipped }.
lab-text-processed = Processed again: { $again }. Committed but not processed: { $lost }.
lab-text-dropped = Dropped at the lab's storage limit before they were fetched: { $count }.
lab-text-wait = Longest time without progress: { $seconds } s.
lab-text-recovered = At { $at } s, { $fault }: recovered after { $seconds } s.
lab-text-not-recovered = At { $at } s, { $fault }: not recovered.
lab-text-fails = Fails ({ $code }): { $reason }
lab-text-allowed = Allowed ({ $code }): { $reason }
lab-drill-solved = Drill solved.
