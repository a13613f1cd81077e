## Verdicts

headline-healthy = No known fault in this input
headline-healthy-at = No known fault at { $time }
headline-healthy-between = No known fault from { $from } to { $to }
headline-harmless = Harmless so far: these lines are normal, but too few to show that the group works
headline-streams-wait = A rebalance waited { $seconds } s, probably for a closed Kafka Streams instance, which by default stays a member until its session expires
headline-settings = No conflict in these settings. Without logs, the running group was not checked
headline-unexplained = Inconclusive: there are signs of trouble, but not of their cause
headline-ended = Inconclusive: a consumer has stopped on an error, and the log shows no restart
headline-incomplete = Inconclusive: no fault was found, but part of the input was not checked
headline-unknown-lines = Inconclusive: some lines of a Kafka client or coordinator are not known to be normal
headline-too-little = Inconclusive: the input does not show whether a group works
headline-unrecognized = Nothing recognized: the input has no known message or setting of a consumer group
confidence = { $level ->
    [high] high
    [medium] medium
   *[low] low
} confidence
role = { $role }

## Answers

answer-likely = Likely: { $effect }
answer-possibly = Possibly: { $effect }
effect-group = group { $name }
effect-unnamed-group = an unidentified group
effect-consumer = Client { $name }
effect-consumers = Client { $name } and { $count } more
effect-unnamed-consumer = A client
effect-dropped-out = { $who } dropped out of { $group }, so records can be processed twice
effect-timed-out = { $who } timed out of { $group }, so records can wait and be processed twice
effect-member-lost = { $who } dropped out of { $group }, so the others must rebalance
effect-paused = Partitions of { $group } were not consumed after a consumer restarted
effect-rebalances = The consumers of { $group } are interrupted by repeated rebalances
effect-rebalance = The consumers of { $group } were interrupted by a rebalance
effect-slow-rebalance = { $who } kept { $group } waiting in a rebalance
effect-moved = The consumers of { $group } had to find a new coordinator
effect-moved-in-kaas = The consumers of { $group } had to rejoin, and may have lost offsets
effect-no-coordinator = The consumers of { $group } could neither join nor commit
effect-unserved = The consumers of { $group } can neither join nor commit
effect-no-broker = { $who } of { $group } could not fetch or commit through a broker
effect-offsets-lost = The consumers of { $group } lost their offsets, so they skip or repeat records
effect-position-lost = { $who } of { $group } lost a position, and a reset skips or repeats records
effect-recreated = The consumers of { $group } may have skipped the first records of topic { $topic }
effect-outside = { $who } outside { $group } could not commit offsets for it
effect-skipped = The consumers of { $group } skipped the first records of a partition added to topic { $topic }
effect-unassigned = No member of { $group } consumes the subscribed topic { $topic }
effect-commit-failed = { $who } of { $group } could not commit, so records can be processed twice
effect-duplicates = Records of { $group } are processed twice
effect-aborted = A transaction of { $group } was aborted, so its records are processed again
effect-no-topic = { $who } of { $group } cannot use a topic
effect-cannot-consume = { $who } of { $group } cannot consume
effect-not-authorized = { $who } of { $group } is not authorised to consume
effect-shut-out = { $who } of { $group } is shut out by a member with the same group.instance.id
effect-cannot-join = { $who } cannot join { $group }{ $cause ->
    [group-full] , which is full
    [invalid-session-timeout] {" "}with its session timeout
   *[other] {" "}with its protocol or assignor
}
effect-cannot-stay = { $who } of { $group } cannot start, or cannot stay a member
effect-refused-value = A Java program cannot start with these settings, because a value is invalid
effect-setting-ignored = { $who } of { $group } ignored a setting
effect-cannot-resume = { $who } of { $group } could not start to consume
effect-blocked = A partition of { $group } is held up by a record that fails
effect-stuck = Partition { $partition } of { $group } is stuck at offset { $offset }, where a record fails
effect-failing-sink = A Connect sink of { $group } cannot write its records, so lag grows
effect-retrying = { $who } of { $group } keeps failing at the same offset, so lag grows
effect-dead-letter = { $who } of { $group } cannot write a failed record to the dead-letter topic, so lag grows
effect-shared-fault = { $who } of { $group } cannot process records, and the fault is not in one record
effect-behind = { $who } of { $group } fell behind, so lag grows
effect-stalled-rebalance = { $who } of { $group } stalled in a rebalance
effect-no-assignment = The consumers of { $group } get no new assignment
effect-shared = The members of { $group } subscribe to different topics, so partitions can go unconsumed
effect-long-without-coordinator = { $who } of { $group } had no coordinator for { $time }, and so committed nothing
effect-two-clusters = { $who } of { $group } has reached two different clusters
effect-unread-batch = { $who } of { $group } cannot read a batch of records
effect-cannot-commit = { $who } of { $group } cannot commit, so records will be processed twice
effect-two-threads = { $who } of { $group } was called by two threads at once, so a call failed
effect-record-skipped = { $who } of { $group } gave up on records that failed, and skipped them
effect-unwritten-assignment = The kaas controller cannot write assignment.json, so the groups of a failed broker get no new coordinator
effect-lost-lease = The kaas controller keeps losing its Lease, and no group can move until the next one is elected
effect-lost-lease-once = The kaas controller lost its Lease, and no group could move until the next one was elected
effect-written-again = The kaas controller could not write assignment.json for a while
seen-row = { $label }: { $value }
seen-assignment-of = Last assignment of { $name }
seen-assignment-at = Last assignment at { $name }
seen-left = { $partitions }, until it left
seen-start = { $name } at offset { $offset }
seen-not-shown = not shown by these lines
seen-no-partitions = no partitions
seen-partitions = { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
step-confirm =
    .action = Confirm the suspected cause, "{ $cause }".
    .note = { $how }
heading-confirm = Confirm the cause
heading-reset = Reset the group's offsets
heading-skip = Or skip this record
heading-either = Either remove the cause
heading-other-causes = Or check for another cause
heading-candidates = Find the cause
heading-restart = Restart the consumer
step-restart-ended =
    .condition = Skip this if another instance has replaced it.
    .action = Restart the consumer.
    .note = Its process may still run without consuming. It repeats the records since its last commit.
step-candidate =
    .action = Check for "{ $cause }" ({ $code }).
    .note = { $how }
step-other-candidate =
    .action = If step 1 rules that cause out, check for "{ $cause }" ({ $code }).
    .note = { $how }
step-if-failing-again = Go on only if the coordinator fails again.
step-fewer-records =
    .action = Take fewer records per poll.
    .note = If the batch had the default { $records } records, all equally slow, { $fewer } would take about { $seconds } s. If you have set another number, lower it in proportion.
step-longer-session =
    .or = Or tolerate pauses
    .action = Raise the session timeout.
    .note = This is twice the silence of up to { $gap } s in the log; keep yours if it is higher. A crash then takes that long to detect.
step-fewer-than-set =
    .action = Take fewer records per poll.
    .note = If the batch had the configured { $records } records, all equally slow, { $fewer } would take about { $seconds } s.
step-longer-interval =
    .or = Or make the interval longer
    .action = Allow more time between polls.
    .note = { $basis ->
    [default] Use this value only if yours is the default { $limit } s: it
   *[other] This
} is twice the longest measured gap, { $gap } s. A hung consumer then keeps its partitions longer.
groups-read = Groups in the input: { $names }.
harm-unexplained = Unexplained symptom
symptoms-in = Groups with symptoms: { $names }.
symptoms-below = The symptoms name no group.
evidence-title = { $kind ->
    [poll] The poll timeout expires
    [session] The session times out
    [commit] A commit fails
    [found] The consumer finds a coordinator
    [nocoordinator] The consumer has no coordinator
    [member] A consumer is in the group
    [joined] A consumer joins
    [offset] A partition has a committed offset
    [nooffset] A partition has no committed offset
    [reset] The consumer resets its position
    [left] A consumer leaves
    [rebalancing] A rebalance begins
    [stable] The group is stable
    [notopic] The topic is unknown
    [topicid] The topic has a new id
    [truncated] The log is shorter than the consumer's position
    [outofrange] The consumer's offset is not in the log
    [expired] Committed offsets expire
    [deleted] The group is deleted
    [unknownmember] The coordinator does not know the member
    [generation] The member's generation is out of date
    [lost] The consumer loses its partitions
    [record] A record fails
    [retry] The record is read again
   *[other] { $other }
}
evidence-suggests = Suggests: { $cause }
limit-unknown-files = Nothing was recognized in { $names }.
limit-more-consumers = The full report lists further consumers.
limit-more = The full report has { $count } more notes of this kind.
section-unexplained = Symptoms without a known cause
section-unknown = Lines that no rule knows, commonest first
section-passing = Lines that are normal only if they stop and the consumer goes on
section-other = Other warnings and errors, not judged
section-harmless = Harmless lines

## What the evidence shows

poll-timeout = The consumer did not poll within max.poll.interval.ms and gave up its partitions.
poll-gap = It did not poll for { $basis ->
    [default] about { $gap } s, assuming the default limit of { $limit } s.
    [bound] up to { $gap } s, counted from its last join.
   *[stated] about { $gap } s, and its limit is { $limit } s.
}
timer-recurs = It timed out { $count } times in { $time }.
ending-rejoined = The log then shows a join.
ending-open = No rejoin confirms a recovery.
ending-moved = On Apache Kafka, a move needs no rejoin.
member-poll-timeout = The member's thread was blocked for longer than its rebalance timeout, so it left the group.
commit-rejected = A commit was rejected because the consumer was not a member of the current generation. The exception blames the poll interval whatever the cause.
left-and-returned = A consumer left and joined again without restarting. It polled too late, or the application unsubscribed.
session-expired = The coordinator received no heartbeat for a session timeout and removed the member.
heartbeat-timeout = The consumer had no heartbeat response for a session timeout. Its process was paused, or the network or the coordinator was silent.
heartbeat-timeout-one-broker = Sessions timed out { $count } times, always towards broker { $broker }.
evicted = The coordinator no longer knew the member, and the log does not show why.
sync-timeout = The member joined, but sent no SyncGroup request within the rebalance timeout.
rejoin-timeout = The member did not rejoin or release its partitions within the rebalance timeout.
listener-blocked = The consumer began to revoke its partitions and did not rejoin for at least { $seconds } s, so its revocation listener may be blocking the group.
unserved-rebalance = For at least { $seconds } s, librdkafka waited for the application to serve a rebalance, which in a revocation holds up the whole group. The application did not poll, or its rebalance callback did not finish.
pending-member = The rebalance waited { $seconds } s for a pending member: a client got a member id and never joined with it.
instance-fenced = Another consumer joined with the same group.instance.id and fenced this one.
fenced-after-failover = It was fenced just after its coordinator failed or changed, and the log shows no join in between. Either a broker older than 2.6.1 restored a stale member id (KAFKA-10284), or a second consumer has the same group.instance.id.
instance-unreleased = The consumer could not join because another member still holds its group.instance.id.
shared-id = Two consumers joined the same generation with the same member id, so both consume the same partitions.
kept-id = The new kaas coordinator accepted a member id from the previous one, so it has given that id to another consumer.
inconsistent-protocol = The coordinator rejected a consumer whose protocol or assignors do not match those of the members.
unsupported-protocol = The consumer has group.protocol=consumer, which these brokers do not offer.
unsupported-assignor = The brokers do not have the assignor that group.remote.assignor names.
malformed-response = The client could not parse a broker's response.
group-full = The group has reached its maximum size, so the coordinator rejects further consumers.
session-rejected = The coordinator rejected the consumer's session.timeout.ms.
not-authorized = The broker denied the consumer access to the group.
wrong-assign-call = The application's rebalance callback used a call that does not fit the assignor's rebalance protocol.
topic-not-authorized = The broker denied the client access to a topic.
moved = The group's coordinator changed.
moved-to = The group's coordinator changed to broker { $broker }.
moved-from-silent = The former coordinator had stopped answering, and broker { $broker } took over.
expired-without-coordinator = The consumer could not commit for lack of a coordinator, and then its session expired.
probably-moved = The coordinator's broker went away. Usually another takes over, but this client does not log that.
loading = The coordinator was loading offsets and served no requests{ $seconds ->
    [0] {""}
   *[other] {" "}for { $seconds } s
}.
not-available = No coordinator was available{ $seconds ->
    [0] {""}
   *[other] {" "}for at least { $seconds } s
}.
missing-offsets-topic = __consumer_offsets could not be created, because there are fewer brokers than offsets.topic.replication.factor.
no-broker-alive = __consumer_offsets could not be created, because the broker sees no broker alive, not even itself.
assignment-not-stored = The coordinator could not store the group's assignment.
writes-failed = The coordinator could not write to __consumer_offsets{ $seconds ->
    [0] {""}
   *[other] {" "}for at least { $seconds } s
}.
unreachable = The coordinator did not respond{ $seconds ->
    [0] {""}
   *[other] {" "}for at least { $seconds } s
}, and the log shows no other broker taking over.
churn = A member joined and soon left { $count } times in a row{ $seconds ->
    [0] {""}
   *[other] , about every { $seconds } s
}.
churn-or-stalls = A member left about 5 minutes after joining, { $count } times in a row. That is the default max.poll.interval.ms, so check its log for poll timeouts first.
metadata-changed = The group rebalanced because its leader saw changed metadata: topics, partitions or only the racks of replicas.
partitions-changed = The group rebalanced because its topics or their partition counts changed.
added-partition-skipped = Partition { $partition } was new to the running group and had no committed offset, and the consumer began at offset { $offset }.
migration-refused = The broker refused to convert the group between the classic and the consumer protocol.
foreign-topics = A member was assigned topics that it does not subscribe to. Either a release changed the topics while an older instance still runs, or another application uses the group id.
commit-from-outside = The client uses assign() and never joined. The coordinator refuses such commits while the group has members.
out-of-range = The consumer's position is not in the partition's log.
log-truncated = The partition's log was truncated below the consumer's position, or its topic was recreated.
topic-recreated = The topic was deleted and created again, and the consumer still had its position in the old one.
topic-missing = The client reports that a topic which it needs does not exist.
topic-unknown = The brokers did not know a topic{ $seconds ->
    [0] {""}
   *[other] {" "}for { $seconds } s
}, and the log does not show that it appeared soon.
topic-unassigned = The group's leader assigned none of its partitions, as when its name is mistyped, and no later line assigns one.
unstable-offsets = The consumer could not read its committed offsets{ $seconds ->
    [0] {""}
   *[other] {" "}for at least { $seconds } s
}, because a commit is still pending.
authentication-failed = The TLS handshake or the authentication with a broker failed.
credentials-expired = The TLS handshake or the authentication failed. The lines fit expiring credentials or certificates, and also a changed password or listener.
no-connection = The consumer could not connect{ $seconds ->
    [0] {""}
   *[other] {" "}for at least { $seconds } s
}, and the log shows no quick recovery.
broker-went-away = A broker went away and the consumer carried on. If it was the coordinator, another took over; this client does not log which broker coordinates.
not-coordinator-alone = A broker answered that it is not the coordinator. The log does not show another one taking over.
same-broker-refuses = FindCoordinator named the same broker again, and the answer was NOT_COORDINATOR again.
keeps-refusing = Brokers answered NOT_COORDINATOR for minutes, which is longer than a move takes.
still-refused = Its commits got NOT_COORDINATOR for { $seconds } s, and the log does not show that it found another coordinator.
load-failed = The coordinator failed to load its partition of __consumer_offsets.
deleted-on-request = A client or an admin tool deleted the group with its offsets.
assignor-failed = The group leader could not compute an assignment.
producer-fenced = The broker fenced a transactional producer: a newer one has its id, or its transaction timed out.
commit-in-rebalance = The application committed during a rebalance and got RebalanceInProgressException, which can be retried.
commits-keep-failing = Commits failed with a stale member epoch for { $seconds } s, and no completed rebalance lies between them.
processing-stalled = The client or its framework reports that records or commits waited too long for the application.
outage-title = A system that the consumer depends on is down or too slow
failing-sink = The system that the sink writes to is probably down, too slow or refusing the writes. No line shows that a record is at fault.
failing-dependency = Records fail while the log shows that another system is down or too slow, so valid records probably fail too.
undeserializable = A record cannot be deserialized.
schema-unavailable = The schema of a record could not be fetched. If the schema registry is at fault, valid records fail too.
schema-unavailable-title = A schema cannot be fetched from the schema registry
registry-down = The deserializer cannot reach the schema registry, so valid records fail too.
registry-refuses-login = The schema registry refuses the consumer's credentials or denies it access, so valid records fail too.
refused-login = A system that the consumer calls refuses its credentials or denies it access, so valid records fail too.
refused-login-title = A system that the consumer depends on refuses its login
wrong-setup = The exception points to the consumer's configuration, so all records of the same form fail.
wrong-setup-title = The consumer's configuration does not suit the records
named-setting = The exception names the setting `{ $setting }`.
same-seek = The consumer went back to offset { $offset } { $count } times, as it does to retry a record.
same-offset = The record at offset { $offset } was tried { $count } times and failed.
commit-too-large = The coordinator refuses the commit, because it is too large.
multi-threaded-access = Only one thread at a time may call a Java consumer. If the call was a commit, its offsets were not stored.
missing-codec = The client lacks the codec with which the batch is compressed.
records-skipped = A skipped record is lost unless a dead-letter topic has it.
dead-letter-fails = The consumer is set up to keep failed records in a dead-letter topic, but its write to that topic fails.
dead-letter-title = The write to the dead-letter topic fails
dead-letter-repair = Repair the write to the dead-letter topic
dead-letter-lost = A write to the dead-letter topic failed too, so a skipped record is missing there.
records-skipped-at = At least { $count ->
    [one] 1 record was skipped, at offset { $first }
   *[other] { $count } records were skipped, between offsets { $first } and { $last }
}.
records-skipped-count = At least { $count ->
    [one] 1 record was
   *[other] { $count } records were
} skipped.
record-retried = The listener failed on a record, and the framework delivered it again. Retries: { $count }.
forced-rebalances = The worker's config topic ends before the offset in the leader's assignment, so it forces a rebalance.
joins-without-leaves = A new member joined { $count } times in a row, each time into an otherwise empty group, although no member left.
high-generation = The group rebalances repeatedly, and its generation shows at least 1,000 earlier rebalances.
immediate-rebalances = At generation { $generation }, one rebalance follows another within milliseconds, and no line shows a join or a leave.
generations-climb = The generation rose by { $count } in { $seconds } s, and no leaves or growth of the group explain that.
waited-for-predecessor = A new member's join waited { $seconds } s, until the session of a member that had not left expired.
join-took-a-session = The consumer's first join took { $seconds } s, about one session timeout. That is how long a coordinator waits for a previous process that did not leave.
unknown-after-join = The member was unknown again seconds after each join, sooner than a session can expire. Its id is that of a static member, so another process keeps taking its place.
new-member-id = The consumer rejoined under a new member id without restarting, so the coordinator had removed it.
subscription-changed = A member's subscription or assignors changed, or differ from those of the others.
same-members = The group rebalanced although no member joined or left, which points to changed topics or subscriptions.
offsets-expired = The group was deleted with its offsets while it was empty, and a consumer returned later.
offsets-removed = The broker deleted the empty group and expired offsets. This matters only if the group is still needed.
offsets-lost = A partition had a committed offset and later had none.
volume-frozen = On the volume, all groups of this group's coordinator stopped committing at the same time.
volume-unserved = assignment.json gives the group no coordinator that is alive.
table-offline = The partition of __consumer_offsets has no leader.
table-below-min-isr = The partition of __consumer_offsets has fewer in-sync replicas than min.insync.replicas.
long-without-coordinator = It gave up its coordinator after an error. Either the client was stuck or did not poll, or no broker served the group.

## What a line states

stated-internal-partitions = An internal topic of Kafka Streams has a different number of partitions than the topology needs, so the leader's assignor fails at every start.
stated-internal-partitions-title = An internal topic has the wrong number of partitions
stated-internal-partitions-repair = Make the internal topic fit the topology
stated-locked-state = Another process has locked the state directory of Kafka Streams.
stated-old-brokers = The brokers do not support a feature that the client is set to use.
stated-old-brokers-title = The brokers are too old for a setting of the client
stated-old-brokers-repair = Upgrade the brokers, or remove the setting
stated-invalid-topic = The client uses a name that no topic can have.
stated-invalid-address = The client cannot use a broker's address as it is written.
stated-unreadable-key = The client cannot read its certificate or its private key.
stated-other-cluster = Its brokers report different cluster ids. Either its addresses lead to two clusters, or the cluster was created again.
stated-large-batch = The batch is larger than a limit of the client.
stated-foreign-response-title = The port speaks another protocol than the client
stated-foreign-response = The client took the first bytes of a response for a length of hundreds of megabytes, before it had found a coordinator. That happens when a client without TLS connects to a TLS port, or to a port that is no Kafka listener.
stated-undecodable-batch = The batch fails its checksum, or the client cannot decode it.
stated-revoked-partition = librdkafka refuses to store an offset for a partition that is no longer assigned.
stated-unwritten-assignment = { $count ->
    [one] 1 write has
   *[other] { $count } writes have
} failed. The error in the line says why.
stated-written-again = A controller has published an assignment since the last failed write.
stated-unwritten-assignment-title = The controller cannot write assignment.json
stated-unwritten-assignment-repair = Repair the volume
rejected-assignment = For { $seconds } s, brokers found an earlier controller's epoch in the file, and no controller has written a new one since.
rejected-assignment-title = Brokers reject assignment.json
rejected-assignment-repair = Find out why the file is old
rejected-assignment-advice =
    .action = Take a snapshot and analyze it.
    .note = An older file may have been put back, or the controller may be unable to write.
effect-rejected-assignment = The kaas brokers reject assignment.json, so a broker that restarts cannot load it
two-controllers = Both had epoch { $epoch }. A broker loads only a higher epoch or version, so it keeps whichever file it read first.
two-controllers-replaced = Both had epoch { $epoch }. A controller with a higher epoch has been elected since.
two-controllers-title = Two brokers were the controller in one epoch
two-controllers-repair = Have one controller write a new assignment
two-controllers-replaced-repair = Prevent a second controller
two-controllers-confirmation = Check that the lines are from different brokers of one cluster.
two-controllers-advice =
    .warning = Hold any rollout until the brokers have a new assignment.
    .action = Check in the logs that one of the two brokers has since lost the Lease.
    .note = That broker logs `lease lost to another holder` when it next tries to renew the Lease.
two-controllers-advice-upgrade = Plan an upgrade to kaas 0.3.12 or later, in which only one broker can win an election.
effect-two-controllers = kaas had two controllers in the same epoch, so its brokers can load different assignments
stated-lost-lease = The Lease was lost { $count } times.
stated-lost-lease-once = The logs show no further loss within 30 minutes of that election.
stated-lost-lease-title = The controller lost its Lease
stated-lost-lease-repair = Check the Kubernetes API, which renews the Lease
stated-deleted-lease = A new Lease counts the controller's epoch from 1 again. Brokers compare that epoch in assignment.json and in each offsets file.
stated-deleted-lease-title = The controller's Lease was deleted
stated-deleted-lease-repair = Check the controller's epoch
stated-deleted-lease-advice =
    .warning = Do not restart brokers until you have the result. One that loads a lower epoch refuses the commits of every group whose file has a higher one.
    .action = Take a snapshot and analyze it.
    .note = The analysis has the steps if the epoch went back.
stated-deleted-lease-advice-source = Find what deleted the Lease, in the audit log of Kubernetes.
effect-deleted-lease = The Lease of the kaas controller was deleted, so brokers can reject new assignments or commits
stated-dropped-offsets = The group moved while a transaction was open. kaas committed the transaction's records and did not store its offsets, without an error for the application.
stated-dropped-offsets-title = A move dropped a transaction's offsets
stated-dropped-offsets-repair = Check for duplicates
stated-dropped-offsets-advice =
    .action = Check the application's output for duplicates from the time of that line, and analyze a snapshot for offsets that are still staged.
    .note = A consumer that rejoins resumes at the offsets from before that transaction. The next transaction that stores its offsets ends the repetition.
stated-dropped-offsets-advice-stop = Stop applications with transactions before you next move their groups.
effect-dropped-offsets = A transaction of { $group } committed without its offsets, so its records can be processed twice
stated-damaged-marker = A broker could not decode a transaction marker. It has added `.bad` to the file's name, and does not try it again.
stated-damaged-marker-title = A transaction marker is damaged
stated-damaged-marker-repair = End the transaction in its partitions
stated-damaged-marker-advice =
    .warning = Do not delete the file. It may be the only record of the transaction's outcome.
    .action = Find the file that the line names, with `.bad` at its end.
effect-damaged-marker = kaas has given up a transaction marker, so `read_committed` consumers can be blocked at that transaction
unread-offsets-file = kaas answers `COORDINATOR_LOAD_IN_PROGRESS` only if it cannot read the group's offsets file, so waiting does not repair a damaged one. No record is skipped meanwhile.
unread-offsets-file-title = The coordinator cannot read the group's offsets file
unread-offsets-file-repair = Repair the offsets file
unread-offsets-file-confirmation = The coordinator's log has `could not load group file`, with the reason.
unread-offsets-file-advice =
    .warning = Do not delete the offsets file: the group would start where its reset policy says, and skip or repeat records.
    .action = If the coordinator cannot read the group's offsets file, take a snapshot and analyze it.
    .note = The analysis has the steps that repair the file. The coordinator reads it again for each request, so it needs no restart.
unread-offsets-file-advice-volume = If that file is valid, check its permissions and the coordinator's mount of the volume.
effect-unread-offsets-file = The consumers of { $group } can neither resume nor commit, because kaas cannot read their offsets file
unwritten-offsets-file = The coordinator has refused these requests with `COORDINATOR_NOT_AVAILABLE`, and the offsets that it had confirmed are still stored. The line has the reason.
unwritten-offsets-file-title = The coordinator cannot write the group's offsets file
unwritten-offsets-file-advice =
    .action = If the coordinator cannot write the group's offsets file, check the free space, inodes, mount and permissions of the volume.
    .note = Commits then succeed without a restart. A consumer that restarts or rebalances before that repeats the records since its last stored commit.
unwritten-offsets-file-advice-analyze =
    .action = If the volume is sound, take a snapshot and analyze it.
    .note = A damaged offsets file fails commits too.
effect-unwritten-offsets-file = kaas cannot change the stored offsets of { $group }, so records can be processed twice
stated-no-heartbeat-server = The controller's server for heartbeats has exited, and kaas does not start it again.
effect-no-heartbeat-server = The kaas controller receives no heartbeats, so brokers can refuse writes and stay listed as dead
stated-no-heartbeat-server-title = The controller has lost its server for heartbeats
stated-no-heartbeat-server-repair = Restart the controller
stated-heartbeat-server-replaced = That controller has been replaced since then.
stated-heartbeat-server-replaced-repair = Check that no broker is listed as dead
effect-heartbeat-server-replaced = A kaas controller received no heartbeats for a while
stated-unpolled-rebalance = The coordinator had announced a rebalance, but the consumer did not rejoin within its session timeout. librdkafka rejoins only when the application polls.
stated-no-reset-policy = A partition has no committed offset, and `auto.offset.reset` is `none`. Unless the application handles that exception, the consumer stops at every start.
stated-no-reset-policy-title = A partition has no offset to start from
stated-no-reset-policy-repair = Give the partition an offset

## Settings

settings-rejected = The client refused to start with its timeouts.
refused-value-title = Java refuses a value in a .properties file
refused-value = The value of { $key } must { $expected ->
    [integer] be a whole number ({ $allowed }) and nothing else
    [fraction] be a number ({ $allowed }) and nothing else
    [word] be exactly one of { $allowed }
    [word-in-any-case] be only one of { $allowed }
    [reset-policy] be exactly earliest, latest, none, or by_duration: with an ISO 8601 duration
    [class] be only the name of a class with its package
    [classes] be only names of classes with their packages, with commas between them
    [addresses] be only addresses of the form host:port, with commas between them
    [jaas] end in a semicolon
    [path] have slashes or doubled backslashes
    [name] not be empty
   *[plain] have no quotes, comment or semicolon
}.
setting-ignored = The framework does not pass this key to the consumer, so it has no effect.
classic-settings = group.protocol=consumer is combined with settings that only the classic protocol allows.
heartbeat-above-session = heartbeat.interval.ms ({ $heartbeat }) is not below session.timeout.ms ({ $session }).
heartbeat-near-session = heartbeat.interval.ms ({ $heartbeat }) is over half of session.timeout.ms ({ $session }), so one lost heartbeat can end the session.
poll-below-session = max.poll.interval.ms ({ $poll }) is below session.timeout.ms ({ $session }). librdkafka refuses this; the Java client allows it.
session-out-of-range = session.timeout.ms is { $session }, but the broker allows { $min } to { $max }. Joining fails with INVALID_SESSION_TIMEOUT.
session-out-of-default-range = session.timeout.ms is { $session }, but by default a Kafka broker allows { $min } to { $max }. Joining then fails with INVALID_SESSION_TIMEOUT.
same-instance = Two configurations of the group have the same group.instance.id.
replicated-instance = Several replicas run with one fixed group.instance.id.
disjoint-assignors = Two configurations of the group have no assignor in common.

## Harmless lines

harmless-startup = Brief coordinator errors before the first join are normal while the offsets topic is created or loaded.
harmless-other-broker = A broker other than the coordinator was unreachable. That delays its partitions, but does not affect the group.
harmless-reconnect = A connection or request failed, and the consumer recovered. It is worrying if it repeats every few minutes.
harmless-member-id = MEMBER_ID_REQUIRED is the first step of every new member's join. It is worrying only if no completed join follows.
harmless-rebalance = "The group is rebalancing" is how members learn that another has joined or left. It is worrying if it repeats outside a deployment.
harmless-no-offset = "No committed offset" is normal if the group is new to the partition. It is worrying if the group has committed there before.
harmless-in-progress = The log ends during a join or rebalance whose messages are normal so far. It is worrying if no completed join follows within a minute, or if these lines keep repeating.
harmless-idle = The connection closed at the idle limit of the broker or a load balancer, and the client normally reconnects. It is worrying if lag grows or connections close at other ages too.
harmless-fetch = A fetch lost its connection, and the client normally sends it again. It is worrying if that goes on for over 30 s or lag grows.
harmless-fetch-session = The broker no longer knew a fetch session. That is harmless, because the client normally opens a new one and loses no records. It is worrying if lag grows.
harmless-empty-fetch = kafka-go logs this when a partition has no new records. It is worrying only if the partition has lag.
harmless-topic = A topic was unknown for a moment, as it is while it is created. It is worrying if the consumer gets no partitions.
harmless-unstable = The consumer briefly waited for a pending commit. It is worrying if that lasts for a transaction timeout.
harmless-leader-change = A partition's leader changed or was being elected, and the client normally retries. It is worrying if it lasts over 30 s.
harmless-metadata = The metadata changed, but not the application's partitions: only racks or the topics of Kafka Streams. It is worrying if it causes repeated rebalances.
harmless-deleted = Brokers delete groups that have no members and no offsets.
harmless-stale-assignment = kaas rejects the old assignment.json until a new controller has written its own.

## Symptoms without a cause

unexplained-eviction = { $error }A consumer lost its membership or a commit. The reason is in the 10 minutes before this line, in the log of the consumer or of its coordinator.
unexplained-error = { $error }No rule gives the cause of this line.
unexplained-never-joined = { $error }A consumer subscribed, but the log shows neither its coordinator nor a join.
unexplained-gave-up = { $error }A consumer, or the task or thread that runs it, ended on an error. Read the exception at this line, and restart it unless the log shows a restart.
unexplained-repeated = { $error }This failure kept repeating for 2 minutes or more without a recovery, so it is a fault. The line does not state its cause.
unexplained-no-recovery = { $error }The client or broker tries again after this failure, but the log shows no recovery. Check the lines that follow, and the lag.
unexplained-connection = { $error }A consumer could not use a broker, and the log shows no quick recovery. Check that broker, and whether the consumer recovered later.
unexplained-unfinished = { $error }{ $wait ->
    [0] { $open ->
        [0] The log does not show that a join or rebalance ended in time.
       *[other] A join or rebalance has taken at least { $open } s so far: the log does not show its end.
    }
   *[other] A rebalance took { $wait } s, and the log does not show which member it waited for.
} Look for a member that did not rejoin.
unexplained-stopped = { $error }A consumer stopped or left the group and did not return, although its log goes on for 5 minutes or more. Check whether it was meant to stop.
unexplained-restarts = A consumer kept joining as a new member without having left. Check whether its process crashes or is killed, for example for lack of memory.
unexplained-flapping = { $error }The coordinator or the connection to it failed briefly, again and again. Check its broker, and the idle timeouts of proxies.
unexplained-brief-disconnects = { $error }All connections closed several times, minutes apart, and no attempt to connect failed. That points to the idle timeout of a proxy or load balancer, not to an outage.
unexplained-storm = The group rebalanced many times. In the log of the coordinator, "Preparing to rebalance" gives each reason.
unexplained-generation = The generation shows at least 1,000 rebalances, and the log is too short to show how often they occur. Compare it with the generation of an hour earlier.
unexplained-broker-lost = kaas lost a broker, and may not log which groups moved. Fetch the consumers' logs.
unexplained-stale-assignment = kaas rejected assignment.json for longer than a failover takes. Fetch the controller's log and the volume.
unexplained-kaas-offsets = A committed offset is gone, although kaas does not expire offsets. Fetch the volume and analyze it.
unknown-line = { $error }No rule knows this line of a Kafka client or coordinator.
passing-line = { $error }This line is normal only if it stops and the consumer goes on.
unknown-other-line = { $error }Another part of the program logged this. It was not judged.

## Inputs

file-secret = Not read: it has the name of a credentials file.
file-binary = Not read: it is neither text nor a gzip, zstd, tar or zip file. Convert it to text, or leave it out.
file-document-limit = Read only as a log: tables and assignment.json can have at most { $limit } MiB. Run kaas-orrery analyze on it.
file-settings = { $problem ->
    [size] Not read: a settings file can have at most 1 MiB. Give only the part with the consumer's settings.
    [depth] Not read: line { $line } is nested more than 64 levels deep.
    [aliases] Not read: by line { $line } its YAML aliases expand to more than 16 MiB.
    [keys] Not read: it has more than 500 group settings or consumers. Give only the part with the consumer's settings.
   *[syntax] Line { $line } is not valid YAML or JSON, so the settings around it were not read.
}
file-long-line = Line { $line } is longer than { $limit } bytes. Only the start of such a line is read.
file-unknown-errors = It has errors, but no known message of a consumer group.
file-bad-volume = The volume cannot be read. Analyze it alone for the reason.
note-fetch = Fetch a consumer's log at INFO, or the coordinator's server.log, from 10 minutes before the trouble began. librdkafka needs debug=cgrp; Sarama, kafka-go and franz-go log nothing until they are given a logger.
note-longer = These lines show no join. Give the log from the consumer's start, at INFO (librdkafka: debug=cgrp).
note-other-lines = Warnings and errors of other parts of the program, which name no Kafka error and were not judged: { $count }.
note-no-times = { $file }: no time was read, so its lines are taken in their order and no duration is judged.
note-zone = { $file }: several time zones share the abbreviation in its times, so they count as UTC and may not line up with other lines.
note-kaas-only = kaas does not log joins, leaves or session timeouts. Add the consumers' logs to check those.
note-brokers-only = Kafka brokers do not log most rejected joins, nor why some clients leave. Add the consumers' logs to check those.
note-mention = { $file }:{ $line } only mentions "{ $error }". If a consumer got this error, fetch its log.
note-shared-expiry = Sessions in { $count } groups expired together at { $time }. Look for a process, host, network or broker that they share.
note-skipped = Lines skipped at the limit of { $limit } groups or of memory: { $count }. Filter the log by group.
note-thinned = Of the most frequent messages only the first and last were checked, and { $count } were only counted. Filter the log by group or time to check all.
note-timeline = The timeline has the { $limit } most important of { $count } events.
note-not-a-number = { $file }:{ $line }: { $key } is not a whole number, so it was not checked.
note-unresolved = { $file }:{ $line }: { $key } { $doubt ->
    [placeholder] was not resolved: its value comes from a variable, a template or a reference.
    [fallback] was not resolved: only the fallback of its placeholder was checked, and the environment may set another value.
    [unit] was not resolved: the key has no unit, and the value may be in seconds.
    [expression] was not resolved: its value is a calculation, or is followed by other text.
    [unbound] was not checked: the framework does not pass this key to the consumer.
    [ambiguous] was not resolved: it has two different values, and the file does not show which one wins.
    [inherited] was not resolved for the consumers below this level, which may or may not inherit it.
    [elsewhere] was not resolved: it is not set here, and a file that this one builds on may set it.
    [owner] was not checked: nothing shows that this key belongs to a Kafka consumer.
   *[syntax] was not read: the line is not in a known format.
}
note-volume = { $file }: { $verdict }. Analyze the volume alone for its findings.
note-table-error = { $file }:{ $line }: not read: { $reason }
hidden = kaas-orrery analyze or diff describes this without names, if you give --redact.
replay-limit = Only the first { $limit } diagnoses are replayed.

## Coverage

coverage-files = Files: { $files }. Lines: { $lines }. Known messages: { $recognized }.
missing-input = No input has a known message or setting.
missing-cause = Lines with a symptom whose cause is not shown: { $count }.
missing-snapshot-cause = A volume or table shows lag or a problem, or could not be read whole.
missing-file = { $file }: { $reason }
missing-lines = Lines of a Kafka client or coordinator that are not known to be normal: { $count }.
missing-end = The log ends during a join or rebalance.
missing-operation = No line shows a working consumer or broker.
assumed-other-errors = Errors that are not from Kafka's clients, and were not judged: { $count }.
assumed-other-files = Files with nothing known, which were not judged: { $count }.
