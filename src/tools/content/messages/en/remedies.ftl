# The runbook's steps that no answer has.

## Tasks on a group

replay-group-title = Reset a group's offsets to replay or skip records
replay-group-explanation = A consumer resumes from its group's committed offsets. To read records again, commit lower offsets while the group has no members. The application then processes all records from there a second time. Higher offsets skip records instead. Changing `auto.offset.reset` does neither, because it applies only to a partition without a valid offset.
remove-member-title = Remove a static member that will not return
remove-member-explanation = A consumer with a `group.instance.id` does not leave its group when it stops. Its partitions have no consumer until its session expires, which can take long.
remove-offsets-title = Remove the offsets of a topic that a group no longer reads
remove-offsets-explanation = A group keeps its offsets of a topic after it has unsubscribed. They show as a lag that grows, although nothing is waiting to be processed.
task-stop =
    .action = Stop all consumers of the group.
    .note = A static member counts as a member until its session has timed out.
task-save = Save the current offsets in a snapshot.
task-save-kaas =
    .action = Save the current offsets in a snapshot.
    .note = On kaas, analyze it, and repair a damaged offsets file first. Such a file fails a reset.
replay-group-from-time =
    .warning = A partition without a later record moves to its end, which skips its unread records.
    .action = Reset the topic to a UTC time, such as 2026-01-31T09:00:00.000.
    .note = The command waits until the group is Empty. With ACLs, it needs the Read permission on the group and its topics.
replay-group-from-start =
    .either = Either replay from a time
    .or = Or replay all records that the topic still has
    .action = Reset the topic to its first offsets.
replay-group-from-offset =
    .or = Or move one partition
    .warning = The records below that offset are skipped, unless the group has read them.
    .action = Reset the partition to the next offset that the group should read.
replay-group-on-kaas =
    .warning = A reset on kaas can rewind or erase the offsets of the partitions that it leaves out. A stale cache is enough for that, and no tool shows one.
    .action = List every partition of every topic of the group in a file, in lines such as `orders,0,42`, and commit it.
    .note = Give the partitions that should not move their current offsets. The command waits until the group is Empty. With ACLs, it needs the Read permission on the group and its topics.
task-check = Check that CURRENT-OFFSET has the new offsets.
task-check-kaas =
    .action = Check that the offsets file has the new offsets.
    .note = kaas can confirm a commit without storing it, for example if the commit equals a stale cache.
task-start = If the reset has succeeded, start the consumers.
remove-member-stop =
    .action = Make sure that the consumer has stopped for good.
    .note = A running one would join again.
remove-member-find = Find its instance id in the column GROUP-INSTANCE-ID.
remove-member-call =
    .warning = The group rebalances, and repeats the records since that member's last commit.
    .action = Call `Admin.removeMembersFromConsumerGroup` with a `MemberToRemove` that has this id.
    .note = Kafka's scripts have no such option.
remove-member-wait =
    .either = Either remove it
    .or = Or let its session expire
    .action = Wait for `session.timeout.ms`.
    .note = On kaas that is the only way, because it does not find a member by its instance id.
remove-offsets-unread =
    .action = Check that no consumer of the group reads the topic.
    .note = Its rows then have no CONSUMER-ID. If kaas prints no rows, check the application's subscription instead. While a consumer reads the topic, Kafka refuses the deletion, but kaas carries it out.
remove-offsets-members =
    .action = Check that the group has members.
    .note = Otherwise kaas may not have loaded the offsets and deletes nothing, or it can rewind the other topics from a stale cache.
remove-offsets-delete =
    .warning = If the group reads the topic again, it starts where `auto.offset.reset` says.
    .action = Delete the offsets of that topic.
    .note = With ACLs, that needs the Delete permission on the group and Read on the topic.
remove-offsets-check = Check that the offsets file no longer has that topic.
new-group-title = Move a group's offsets to another group id
new-group-explanation = A group cannot be renamed. Under a new `group.id` the consumers have no offsets, so they start where `auto.offset.reset` says, and skip or repeat records. Copy the offsets to the new id before its first consumer starts. Kafka Streams needs more than this, because its `application.id` also names its internal topics.
new-group-export =
    .action = Write the old group's offsets to a new file.
    .note = The command waits until the group is Empty, and changes no offset.
new-group-print =
    .action = Print the old group's offsets file.
    .note = Write each of its offsets to a file of your own: `"orders/0":42` becomes the line `orders,0,42`.
new-group-commit =
    .warning = If a group with that id exists, this overwrites its offsets.
    .action = Commit that file under the new group id.
    .note = With ACLs, the new group needs the same permissions as the old one.
new-group-check =
    .action = Check that the offsets file of the new group has those offsets.
    .note = Older releases of kaas confirm a commit even if the write fails.
new-group-start =
    .warning = A consumer that still runs with the old id processes the same records again.
    .action = If the command has listed every partition, start the consumers with the new `group.id`.
    .note = The old group keeps its offsets, and shows a growing lag until you delete it.

## Questions about lag

lag-of-one-title = The lag stays at 1 although everything is processed
lag-of-one-explanation = A transaction marker takes an offset, but no consumer receives it. An application that commits the offset after its last record therefore keeps a lag of 1 on each partition that a transactional producer writes. Aborted records add to it. This is harmless, and the next record is processed normally.
lag-of-one-check =
    .action = Describe the group again after the producer has written more records.
    .note = If CURRENT-OFFSET has advanced and LAG is as small as before, nothing is waiting. If it has not, see `kaas-orrery runbook processing-stalled`.
lag-of-one-alert =
    .warning = Do not reset the group to the end to clear this lag. That skips the records that arrive meanwhile.
    .action = Alert on a lag that grows, and not on one above 0.
lag-of-one-position =
    .either = Either accept this lag
    .or = Or make it reach 0
    .warning = Process the whole batch first, or a crash loses the rest of it.
    .action = Commit the consumer's position after each batch, which is past the marker.
    .note = In Java, that is `commitSync()` without arguments. Spring Kafka has the container property `fixTxOffsets`.
negative-lag-title = The lag is negative
negative-lag-explanation = A negative lag means that the committed offset is beyond the log end offset. A monitor that reads the two at different times shows that for a moment, which is harmless. If it lasts, the topic was truncated or created again, or the offsets came from another cluster, as after mirroring. The group can then skip records.
negative-lag-check =
    .action = Describe the group, and compare CURRENT-OFFSET with LOG-END-OFFSET.
    .note = If no LAG is below zero here, only the monitor was wrong, and there is nothing to do.
negative-lag-check-kaas =
    .action = Describe the group, and compare CURRENT-OFFSET with LOG-END-OFFSET.
    .note = If no LAG is below zero here, there is nothing to do. Otherwise the next steps must give each such partition its first offset, which repeats the records already read from it. If kaas prints no rows, read its offsets file.
negative-lag-reset =
    .warning = This repeats the records that the group has already read from such a partition.
    .action = Reset each partition with a negative lag to its first offset.
    .note = The command waits until the group is Empty. With ACLs, it needs the Read permission on the group and its topics.

## The alerts of kaas' chart

opacity-report =
    .warning = Save the offsets before a rollback: it moves groups, and a move can lose committed offsets.
    .action = Find `byte-opacity tripwire fired` in the broker's log, and report its `site` field and the image to the kaas maintainers.
    .note = A restart does not fix the code.
fencing-connect =
    .warning = Save the offsets before you delete a pod: its groups move, and a move can lose committed offsets.
    .action = If only one broker is affected, restore its connection to the controller's heartbeat port, 9094 by default.
    .note = Otherwise check the controller. Producers lose the records whose `delivery.timeout.ms` expires meanwhile, unless the application sends them again.
stale-controller-volume =
    .warning = Do not restart brokers while the file is rejected.
    .action = If the Lease holder logs write errors, repair the volume.
    .note = Delete the former controller's pod only if it overwrites the file again after the next steps.
broker-count-check =
    .condition = With fewer partitions than brokers, no action is needed.
    .warning = Do not add partitions to clear the alert: that cannot be undone, maps keys to other partitions, and can make consumers with `auto.offset.reset=latest` skip records.
    .action = Check that all brokers have loaded the same assignment, and read the controller's log.
file-size-find =
    .warning = Deleting a topic also deletes its records and committed offsets. Do not edit the file: the controller overwrites it.
    .action = Look for unused topics, and for applications that use a new `group.id` at each start.
file-size-raise = If the growth is expected, raise `observability.alerts.thresholds.assignmentFileSizeWarnBytes`.
heartbeat-network =
    .warning = Save the offsets before you restart a broker: its groups move, and a move can lose committed offsets.
    .action = Check the controller's CPU throttling and the network between the pods.
    .note = Consumer timeouts have no effect on this.

## The lessons that have an entry of their own

lesson-read-added =
    .warning = On kaas, this reset can rewind or erase the offsets of the other partitions. There, save the offsets and list every partition with `--from-file` instead (`kaas-orrery runbook reset-and-replay`).
    .action = To read the skipped records, reset each new partition to its first offset.
    .note = That repeats what the group has read there since. The command waits until the group is Empty.
lesson-earliest =
    .action = Set `auto.offset.reset=earliest` before you add partitions again.
    .note = The group then also rereads any partition whose offset it loses; from Java client 4.0, `by_duration:PT10M` limits that.
lesson-bootstrap =
    .action = Wait 30 s after starting a cluster, and then check that it has a controller.
    .note = This fault is fixed in kaas v0.1.53. In later versions the same errors mean that assignment.json does not exist yet, or that there is no controller.
lesson-rejoin =
    .action = Restart and upgrade a consumer that has not rejoined within a minute.
    .note = It repeats the records since its last commit.
lesson-create-first =
    .action = Upgrade to kaas v0.3.0-preview, or create the topics a few seconds before you start the consumers.
    .note = This fault loses no offset.
lesson-upgrade =
    .warning = Save the offsets first, because a move can lose committed offsets (`kaas-orrery learn crash-against-drain`).
    .action = Upgrade to kaas v0.3.0-preview or later, which does not move a group for this reason.
lesson-stable-first =
    .warning = Save the offsets first, because a move can lose them.
    .action = Wait until the groups are Stable before you restart the next broker.
    .note = Later versions still move healthy groups if the controller writes assignment.json while Kubernetes does not list the restarting pod.
lesson-commit-on-revoke =
    .condition = Records are processed twice but not lost, and the next commit corrects the offset. kaas has not fixed this as of August 2026.
    .action = Call `commitSync(offsets)` with the offsets of the processed records in `onPartitionsRevoked`.
    .note = No commit is then in flight when a partition is reassigned, but rebalances take longer. Catch commit failures there, and override `onPartitionsLost` so that it does not commit. By default it calls `onPartitionsRevoked`, where the commit then fails; uncaught, that makes `poll()` throw and can end the consumer. On kaas, every failover calls `onPartitionsLost`.
lesson-new-protocol =
    .condition = This needs Kafka 4.0 or later with the feature `group.version=1`.
    .warning = The auto-commit of the Java 4.4.0 consumer can then include the batch that is still being processed, which a crash skips. To lose nothing, turn it off and commit processed offsets.
    .action = Set `group.protocol=consumer`, and remove `session.timeout.ms`, `heartbeat.interval.ms` and `partition.assignment.strategy`.
    .note = librdkafka needs version 2.12 or later, and a regex must then match the whole topic name, or the topic is not consumed. The default assignor, `uniform`, does not co-partition topics; for joins, set `group.remote.assignor=range`. A librdkafka rebalance callback must call `incremental_assign` and `incremental_unassign`.
lesson-no-new-protocol =
    .warning = That assignor does not co-partition topics. With auto-commit, it can repeat the records that are processed during a rebalance.
    .action = Use the cooperative sticky assignor, because kaas does not have this protocol.
    .note = A librdkafka rebalance callback must call `incremental_assign` and `incremental_unassign`.
lesson-cooperative =
    .condition = The second rebalance is normal. These steps are for a change to this protocol.
    .warning = It does not co-partition topics, which breaks joins that rely on `range`. With auto-commit, a Java consumer commits before it rejoins and not when it revokes, so the new owner repeats what was processed in between.
    .action = Set `partition.assignment.strategy` to `org.apache.kafka.clients.consumer.CooperativeStickyAssignor`.
    .note = A Java group with only eager assignors needs two rolling restarts: add this one, then remove the others. A librdkafka rebalance callback must call `incremental_assign` and `incremental_unassign`.
lesson-short-batches =
    .action = Keep each batch shorter than `session.timeout.ms`.
    .note = Otherwise Java members lose their partitions in every rebalance.
lesson-commit-cooperative =
    .warning = Do this only if every record of the last poll has been processed; otherwise the rest is lost.
    .action = To avoid repeated records, call `commitSync()` in `onPartitionsRevoked`.
    .note = Catch commit failures there, and override `onPartitionsLost` so that it does not commit. By default it calls `onPartitionsRevoked`, where the commit then fails; uncaught, that makes `poll()` throw and can end the consumer.
lesson-find-coordinator =
    .action = If a consumer has not found the new coordinator a minute after its load, restart the client and upgrade it.
    .note = It repeats uncommitted records.
lesson-slow-load =
    .warning = Do not delete its segments: that loses committed offsets.
    .action = If loading is slow, check the size of the group's offsets partition, and that the log cleaner is running.
lesson-save-each-time =
    .warning = In kaas, a move can rewind or erase committed offsets, above all when a group returns to a broker that has served it before. A rewound offset repeats records. After an erased one, consumers with `auto.offset.reset=latest` skip records, and those with `earliest` process all retained records again.
    .action = Save the offsets to a new file before each restart, and keep every snapshot.
    .note = Do not restart until a snapshot has succeeded.
lesson-plan =
    .action = Plan the restart from that snapshot, and follow the plan.
    .note = It names the consumers to stop, and restarts one broker at a time. A restart by Kubernetes has the same impact as a crash.
lesson-one-member-each =
    .action = Before the next broker, check that each moved group has one member per consumer.
    .note = After a move, two consumers can share a member id (`kaas-orrery learn shared-member-id`).
lesson-reset-not-delete =
    .warning = If no consumer has joined since the group last moved, a reset can rewind or erase its offsets of other topics. Save them first.
    .action = Reset the offsets instead of deleting the group.
    .note = The command waits until the group is Empty. kaas has not fixed the deletion as of August 2026.
lesson-read-log =
    .action = Read the coordinator's log.
    .note = After a broker restart, also read that of the previous coordinator.
lesson-stop-slow =
    .action = If a consumer's `last-poll-seconds-ago` far exceeds its usual batch time, stop it.
    .note = The rebalance normally completes at once, or after 45 s if you kill it. Uncommitted records are processed again.
lesson-fewer-records =
    .action = Lower `max.poll.records`.
    .note = Any slow batch delays rebalances.
lesson-pause =
    .warning = Turn off auto-commit (librdkafka: `enable.auto.offset.store=false`), and commit only processed records. Otherwise a crash loses records that were committed but not processed.
    .action = If you process records in another thread, call `pause()` and keep polling.
lesson-find-pause = Find what pauses the process.
lesson-session =
    .action = Keep `session.timeout.ms` above the longest pause.
    .note = A longer timeout also leaves the partitions of a crashed consumer unread for longer (`kaas-orrery learn killed-consumer`).
lesson-wait-for-leader =
    .action = Wait for `session.timeout.ms`, 45 s by default.
    .note = The group then normally rebalances, and its committed offsets are not affected. On kaas, recovery takes about 75 s (August 2026). Restarting the other consumers helps only if they are still stuck after that.
lesson-close =
    .warning = Finish the current batch first: with auto-commit, closing also commits its unprocessed records, which are then lost.
    .action = Call `close()` on shutdown, so that a dynamic member leaves at once.
    .note = A static member stays until its session expires, and so does Kafka Streams under the classic protocol, unless its `CloseOptions` say to leave.
lesson-normal =
    .action = Investigate only if rebalances repeat without a deployment.
    .note = Both errors are part of the protocol, although kafkajs logs a rebalance at ERROR.
lesson-start-again =
    .warning = Records older than the topic's `retention.ms` can be deleted even if they were never read.
    .action = Start the consumer again.
    .note = Lag falls only if it processes records faster than they arrive.
lesson-more-partitions =
    .warning = Adding partitions cannot be undone and maps keys to other partitions, which breaks the order of records per key. With `auto.offset.reset=latest`, consumers also skip the records that reach a new partition before it is assigned.
    .action = Add consumers only if the topic has more partitions than the group has members.
    .note = Assignors balance partition counts, not traffic, and they differ: librdkafka's sticky assignor can give a member a whole topic where Java's splits it.
lesson-idempotent = Make processing safe to repeat.
lesson-commit-often =
    .warning = Commit only the offsets of processed records, or a crash loses the others.
    .action = To repeat less, commit more often, and also before closing.
    .note = You can also commit in `onPartitionsRevoked`. Catch commit failures there, and override `onPartitionsLost` so that it does not commit. By default it calls `onPartitionsRevoked`, where the commit then fails; uncaught, that makes `poll()` throw and can end the consumer.
lesson-retention = Keep the topic's `retention.ms` above the longest lag.
lesson-delete-isolated =
    .warning = Save the offsets before you delete the pod, because a change of coordinator can rewind or erase them (`kaas-orrery learn move-rewinds-offsets`).
    .action = Find the isolated broker, and delete its pod.
    .note = Commits during the isolation may be lost even if they succeeded, so those records are processed again. kaas has not fixed this as of August 2026.
lesson-static-return =
    .action = Restart the consumer within `session.timeout.ms`, and with the same topics.
    .note = On Kafka 2.3 or later, there is then no rebalance. With `group.protocol=consumer`, close it cleanly: after a crash it fails with `UNRELEASED_INSTANCE_ID` until the old session expires.
lesson-static-topic =
    .condition = Under the classic protocol, a topic added in a restart can stay unassigned until the next rebalance. Skip this if you added none.
    .warning = Start the new topic at its earliest offset, or the group skips the records written until then.
    .action = When all members have the new topics, stop one for longer than the session timeout to force a rebalance.
    .note = Then check that the new topics are assigned.
lesson-no-static =
    .action = Remove `group.instance.id` from consumers that use kaas.
    .note = On kaas, the restart of a static member stalls the whole group for about 45 s (August 2026).
lesson-each-partition =
    .action = Investigate each partition separately.
    .note = Records are ordered within a partition, but not across partitions.

## The notes of a report share one label, so their entries have titles of their own

runbook-note-title = { $name ->
    [assignment-leftover] A temporary assignment.json is left over
    [assignment-unknown-field] assignment.json has unknown fields
    [broker-without-recent-commits] A broker's groups have not committed lately
    [entry-away-from-home] A group is pinned to its fallback broker
    [entry-differs-from-hash] A pin differs from the hash
    [entry-without-offsets-file] A pinned group has no offsets file
    [fence-key-not-a-number] A producer fence has an invalid key
    [fences-in-all] The fences of the offsets files
    [fences-of-unknown-broker] A fence file belongs to no broker
    [group-id-ends-in-blank] A group id ends in whitespace
    [group-id-ends-in-json] A group id ends in .json
    [groups-by-hash] Groups are placed by hash
    [groups-in-all] Pinned and unpinned groups
    [groups-on-fallback] Groups are on a fallback broker
    [leftover-temporary-file] A temporary file is left over
    [load-by-broker] The groups of each broker
    [nfs-tombstone] The volume has .nfs files
    [not-a-group-file] A file among the offsets belongs to no group
    [offsets-file-without-offsets] An offsets file has no offsets
    [offsets-unknown-field] An offsets file has unknown fields
    [offsets-white-space] An offsets file was edited by hand
    [paths-outside] A snapshot has files outside the volume
    [producer-epoch-at-limit] A producer's epoch is near its limit
    [returning-broker-stays-light] A returning broker does not get its groups back
    [slot-empty] A transaction slot file is empty
    [transaction-ongoing] A transaction is open
   *[empty-group-lag-small] A stopped group has a small lag
}

delete-group-title = Delete a group that is no longer used
delete-group-explanation = Only a group without members can be deleted, and its offsets go with it. Kafka also deletes an empty group by itself after `offsets.retention.minutes`, which is 7 days by default. kaas never does.
delete-group-unused =
    .action = Check that the group has no members, and that no application will use it again.
    .note = A batch job has no members between its runs, and a consumer that uses `assign()` is never a member.
delete-group =
    .warning = A consumer that returns to the group starts where `auto.offset.reset` says.
    .action = Delete the group.
    .note = With ACLs, that needs the Delete permission on the group.
delete-group-new-id =
    .action = Do not use this group id again.
    .note = Another broker may still have the old offsets in its cache. See `kaas-orrery runbook deleted-group-comes-back`.
state-dead-title = What does the group state Dead mean?
state-dead-explanation = The state Dead means that the coordinator does not know the group: it never existed, was deleted or has expired. It does not mean that the consumers have crashed. A group that has offsets but no members is Empty. Kafka 4 reports that the group does not exist instead.
state-dead-check = Check the spelling of the group id, and that the address is that of the consumers' cluster.
state-dead-offsets =
    .action = If the group did exist, restore its offsets before its consumers start.
    .note = Otherwise they start where `auto.offset.reset` says. See `kaas-orrery runbook offsets-expired` and `kaas-orrery runbook offsets-deleted`.
first-poll-title = The first poll takes 3 seconds
first-poll-explanation = When a consumer joins an empty classic group, the coordinator waits for more members before it assigns the partitions. Kafka waits for `group.initial.rebalance.delay.ms`, which is 3 s by default, and again whenever another member has joined. kaas waits 3 s too. This is harmless.
first-poll-loop =
    .action = Call `poll()` in a loop.
    .note = An empty first result does not mean that the topic has no records.
first-poll-tests =
    .action = On a Kafka broker for tests, set `group.initial.rebalance.delay.ms=0`.
    .note = In production, the delay saves a rebalance for each consumer that starts a little later.
not-listed-title = A consumer reads, but its group is not listed
not-listed-explanation = A consumer that uses `assign()` joins no group, so its group is listed only once it has committed. Flink and Spark read in this way. The list also lacks a group on which you have no Describe permission.
not-listed-check =
    .action = Describe the group by its id, at the address that the consumer uses.
    .note = An authorization error means that ACLs hide the group. Rows without a CONSUMER-ID are normal with `assign()`.
not-listed-commit = To see the group and its lag, give the consumer a `group.id`, and have it commit its offsets.
