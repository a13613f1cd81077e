## Verdicts

headline-cause = Diagnosed: { $cause }
headline-cause-in-group = Diagnosed in group { $group }: { $cause }
headline-causes = { $count } diagnoses in { $groups ->
    [one] 1 group
   *[other] { $groups } groups
}. Most important: { $cause }
headline-possible = Possible cause: { $cause }
headline-healthy = Healthy: everything recognized shows normal operation
headline-settings = No conflict in these settings. Add logs to check the running group
headline-unexplained = Inconclusive: there are signs of trouble, but not of their cause
headline-incomplete = Inconclusive: no fault was found, but part of the input was not checked
headline-too-little = Inconclusive: the input does not show whether a group works
headline-unrecognized = Nothing recognized: the input has no known message or setting of a consumer group
confidence = { $level ->
    [high] high
    [medium] medium
   *[low] low
} confidence
role = { $role }

## What the evidence shows

poll-timeout = The consumer did not poll within max.poll.interval.ms and gave up its partitions.
commit-rejected = A commit was rejected because the group had rebalanced without this consumer. The exception blames the poll interval, but a session timeout gives the same text.
left-and-returned = A consumer left and joined again without restarting. It polled too late, or the application unsubscribed.
session-expired = The coordinator received no heartbeat for a session timeout and removed the member.
heartbeat-timeout = The consumer had no heartbeat response for a session timeout. Its process was paused, or the network or the coordinator was silent.
evicted = The coordinator no longer knew the member, and the log shows neither a poll timeout nor a change of coordinator.
sync-timeout = The member joined, but sent no SyncGroup request within the rebalance timeout.
rejoin-timeout = The member did not rejoin or release its partitions within the rebalance timeout.
instance-fenced = Another consumer joined with the same group.instance.id and fenced this one.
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
moved = The group's coordinator changed.
moved-to = The group's coordinator changed to broker { $broker }{ $seconds ->
    [0] {""}
   *[other] , { $seconds } s after the first sign
}.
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
metadata-changed = The group rebalanced because its topics or their partitions changed.
subscription-changed = A member's subscription or assignors changed, or differ from those of the others.
same-members = The group rebalanced although no member joined or left, which points to changed topics or subscriptions.
offsets-expired = The group was deleted with its offsets while it was empty, and a consumer returned later.
offsets-removed = The broker deleted the empty group and expired offsets. This matters only if the group is still needed.
offsets-lost = A partition had a committed offset and later had none.
volume-frozen = On the volume, all groups of this group's coordinator stopped committing at the same time.
volume-unserved = assignment.json gives the group no coordinator that is alive.
table-offline = The partition of __consumer_offsets has no leader.
table-below-min-isr = The partition of __consumer_offsets has fewer in-sync replicas than min.insync.replicas.

## Settings

settings-rejected = The client refused to start with its timeouts.
classic-settings = group.protocol=consumer is combined with settings that only the classic protocol allows.
heartbeat-above-session = heartbeat.interval.ms ({ $heartbeat }) is not below session.timeout.ms ({ $session }).
heartbeat-near-session = heartbeat.interval.ms ({ $heartbeat }) is over half of session.timeout.ms ({ $session }), so one lost heartbeat can end the session.
poll-below-session = max.poll.interval.ms ({ $poll }) is below session.timeout.ms ({ $session }). librdkafka refuses this; the Java client allows it.
session-out-of-range = session.timeout.ms is { $session }, but the broker allows { $min } to { $max }. Joining fails with INVALID_SESSION_TIMEOUT.
session-out-of-default-range = session.timeout.ms is { $session }, but by default a Kafka broker allows { $min } to { $max }. Joining then fails with INVALID_SESSION_TIMEOUT.
same-instance = Two configurations of the group have the same group.instance.id.
disjoint-assignors = Two configurations of the group have no assignor in common.

## Harmless lines

harmless-startup = Brief coordinator errors before the first join are normal while the offsets topic is created or loaded.
harmless-reconnect = A connection or request failed, and the consumer recovered.
harmless-other-broker = A broker other than the coordinator was unreachable. That delays its partitions, but does not affect the group.
harmless-member-id = MEMBER_ID_REQUIRED is the first step of every new member's join.
harmless-rebalance = "The group is rebalancing" is how members learn that another has joined or left.
harmless-no-offset = "No committed offset" is normal if the group is new to the partition.
harmless-deleted = Brokers delete groups that have no members and no offsets.
harmless-stale-assignment = kaas rejects the old assignment.json until a new controller has written its own.

## Symptoms without a cause

unexplained-eviction = A consumer lost its membership or a commit. Fetch the coordinator's log and this consumer's log at INFO, from 10 minutes before this line.
unexplained-error = This error is not a known cause. Read the line itself, and fetch the coordinator's log for the same time.
unexplained-connection = A consumer could not use a broker, and the log shows no quick recovery. Fetch that broker's log and the next minutes of the consumer's.
unexplained-unfinished = A rebalance took over a minute, or the log does not show its end. Fetch the logs of the other consumers and the coordinator: "Preparing to rebalance" gives the reason.
unexplained-flapping = The coordinator or the connection to it failed briefly, again and again. Fetch the coordinator's log, and check idle timeouts of proxies.
unexplained-storm = The group rebalanced many times. Fetch the logs of the coordinator and the other consumers: "Preparing to rebalance" gives each reason.
unexplained-broker-lost = kaas lost a broker, and may not log which groups moved. Fetch the consumers' logs.
unexplained-stale-assignment = kaas rejected assignment.json for longer than a failover takes. Fetch the controller's log and the volume.
unexplained-kaas-offsets = A committed offset is gone, although kaas does not expire offsets. Fetch the volume and run kaas-orrery analyze on it.

## Inputs

file-secret = Not read: it has the name of a credentials file.
file-binary = Not read: it is neither text nor a gzip, zstd, tar or zip file. Convert it to text, or leave it out.
file-damaged = The compressed data is cut off, damaged or encrypted. Only the part before that was read.
file-archive-limit = Not read: the archive is larger than { $limit } MiB or nested too deeply. Unpack it first.
file-document-limit = Read only as a log: tables and assignment.json can have at most { $limit } MiB. Run kaas-orrery analyze on it.
file-long-line = Line { $line } is longer than { $limit } bytes. Only the start of such a line is read.
file-unknown-errors = It has errors, but no known message of a consumer group.
file-bad-volume = The volume cannot be read. kaas-orrery analyze gives the reason.
note-fetch = Fetch the log of a Java, kafkajs (both at INFO) or librdkafka (debug=cgrp) consumer, from 10 minutes before the trouble began. For any other client, fetch the coordinator's server.log.
note-kaas-only = kaas does not log joins, leaves or session timeouts. Add the consumers' logs to check those.
note-brokers-only = Kafka brokers do not log most rejected joins, nor why some clients leave. Add the consumers' logs to check those.
note-mention = { $file }:{ $line } names { $error } without a time or a consumer. Fetch the log that has this error.
note-stack-trace = { $file }:{ $line } has an exception from Kafka's code that is not a known cause. Read the log from there, and check that the consumer still runs.
note-shared-expiry = Sessions in { $count } groups expired together at { $time }. Look for a process, host, network or broker that they share.
note-skipped = Lines skipped at the limit of { $limit } groups or of memory: { $count }. Filter the log by group.
note-thinned = Of the most frequent messages only the first and last were checked, and { $count } were only counted. Filter the log by group or time to check all.
note-timeline = The timeline has the { $limit } most important of { $count } events.
note-not-a-number = { $file }:{ $line }: { $key } is not a whole number, so it was not checked.
note-volume = { $file }: { $verdict }. kaas-orrery analyze has the details.
note-table = { $file }:{ $line }: { $code }: { $finding }
note-table-error = { $file }:{ $line }: the tables were not used: { $reason }
hidden = kaas-orrery analyze --redact describes this without names.
replay-limit = Only the first { $limit } diagnoses are replayed.
