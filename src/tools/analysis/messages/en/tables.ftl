## Reading Kafka's admin tables

tables-more-unread = Further lines that could not be read: { $count }.

## The verdict

tables-lag-unknown = No errors or warnings, but the lag of { $items } is unknown
tables-no-commits = Partitions with records have no committed offset in { $items }. That is normal for an application that stores its own offsets. Otherwise check that it commits: after a restart it starts from auto.offset.reset.
tables-summary-groups = Apache Kafka, { $count ->
    [0] no groups in the input
    [one] 1 group
   *[other] { $count } groups
}
tables-summary-topic = { $count ->
    [one] 1 offsets partition
   *[other] { $count } offsets partitions
} on { $brokers ->
    [one] 1 broker
   *[other] { $brokers } brokers
}, { $minimum }
tables-min-isr = min.insync.replicas={ $minimum }
tables-min-isr-unknown = min.insync.replicas unknown
tables-summary-brokers = kcat -L lists { $count ->
    [one] 1 broker
   *[other] { $count } brokers
}, but not __consumer_offsets
tables-lagging = Group "{ $group }" has a lag { $unknown ->
    [0] of
   *[other] of at least
} { $lag } records
tables-no-trend =
    .action = Describe the groups again in a minute.
    .note = One table cannot show whether lag grows or shrinks, so compare the two, in the page or with kaas-orrery diff.
tables-repeated = The lag of "{ $group }" went from { $before } to { $after }.
tables-stalled = Group "{ $group }" is stalled
tables-stalled-reason = "{ $group }" committed nothing for { $duration }.
finding-under-replicated = { $count ->
    [one] 1 partition of { $items } has
   *[other] { $count } partitions of { $items } have
} replicas out of sync on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-under-replicated-advice = { step-sync-replicas }
finding-partition-offline = { $count ->
    [one] { $items } has no leader, so no client can read or write it
   *[other] { $count } partitions have no leader, so no client can read or write them: { $items }
}. The replicas are on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-partition-offline-advice =
    .warning = Stop no other broker. An unclean leader election can lose records.
    .action = Start a broker that this command lists under Isr, Elr or LastKnownElr.
    .note = Those brokers were last in sync. The command changes nothing.
step-start-last-in-sync =
    .warning = { $kind ->
    [offsets] Restarting consumers does not help, and an unclean leader election can lose committed offsets.
   *[records] Stop no other broker. An unclean leader election can lose records.
}
    .action = Start { $count ->
    [one] broker { $brokers }, which was
   *[other] brokers { $brokers }, which were
} last in sync for the offline partitions.
    .note = The command only lists the partitions.
step-check-last-in-sync =
    .warning = { $kind ->
    [offsets] Restarting consumers does not help, and an unclean leader election can lose committed offsets.
   *[records] Stop no other broker. An unclean leader election can lose records.
}
    .action = Look for a failed log directory in the { $count ->
    [one] log of broker
   *[other] logs of brokers
} { $brokers }.
    .note = { $count ->
    [one] It was last in sync for the offline partitions, and is running. If it
   *[other] They were last in sync for the offline partitions, and are running. If one
} has stopped since, start it.
finding-below-min-isr = Producers with acks=all get NOT_ENOUGH_REPLICAS for these partitions, which are below min.insync.replicas: { $items } ({ $count } in all). Replicas are out of sync on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-below-min-isr-advice = { step-sync-brokers }
finding-too-few-replicas = The replication factor of { $items } is below min.insync.replicas. Before Kafka 3.7, writes with acks=all then fail. Later brokers cap the setting at the replication factor.
finding-too-few-replicas-advice =
    .action = Reassign these partitions to more replicas than min.insync.replicas.
    .note = The command only lists the partitions.
finding-reassignment-running = A reassignment is running for { $items }.{ $count ->
    [0] {""}
    [one] {" "}It copies records to broker { $brokers }.
   *[other] {" "}It copies records to brokers { $brokers }.
}
finding-reassignment-running-advice =
    .action = Wait until no reassignment is listed before you stop a broker.
    .note = A new replica cannot take over until it is in sync.
finding-dangerous-setting = { $field } is { $number } for { $count ->
    [one] topic
   *[other] topics
} { $items }. { $rest }
tables-shorter-retention = { $field } is { $number } on { $count ->
    [one] broker
   *[other] brokers
} { $items }, and most brokers keep records for longer.
tables-broker-default = The value is the default of { $count ->
    [one] broker
   *[other] brokers
} { $items }.
finding-dangerous-setting-advice =
    .condition = Skip this if the value is intended.
    .action = Correct the value where it is set: on the topic, in the configuration of the brokers that have it, or in the cluster's dynamic defaults.
    .note = A value from a broker's configuration file applies after its restart. Records that were deleted do not come back.
finding-controller-behind = { $count ->
    [one] Controller { $items } is
   *[other] Controllers { $items } are
} down or behind. The quorum has { $working } of { $total } controllers left, and needs { $needed }.
finding-controller-behind-advice =
    .warning = Stop no other controller.
    .action = Start each controller that is down.
    .note = Wait until kafka-metadata-quorum shows a Lag near 0 for every Follower.
finding-quorum-lost = No majority of the controllers answers. Until a majority does, Kafka cannot replace the leader of a partition, or create a topic.
finding-quorum-lost-advice =
    .warning = Stop no broker.
    .action = Start the controllers that are down.
    .note = Wait until kafka-metadata-quorum shows a Lag near 0 for a majority of the controllers.
unseen-controllers = Not checked: the controllers. { $why ->
    [no-tool] The script kafka-metadata-quorum was not found.
    [unsupported] This cluster does not show them, as with ZooKeeper or a managed service.
    [denied] The login needs the ACL Describe on the cluster for that.
    [failed] kafka-metadata-quorum describe --replication has failed.
    [timed-out] kafka-metadata-quorum describe --replication has timed out, as it does without a quorum.
   *[absent] The input lacks the output of kafka-metadata-quorum describe --replication.
}
unseen-groups-denied = Groups may be hidden. The login lacks the ACL Describe on the cluster, so Kafka lists only the groups that it may describe.
unseen-groups-none = Groups may be hidden. The cluster has had groups, but lists none, and Kafka omits those that a login's ACLs do not let it describe.
unseen-groups-login = Groups may be hidden, unless the login has the ACL Describe on the cluster. The snapshot does not show whether it has.
tables-needs-streams = The offsets or state of these Streams groups were not checked: { $items }. kaas-orrery copy includes them, but Kafka shows the offsets only while the application runs.
tables-lag-total = Lag: { $unknown ->
    [0] {""}
   *[other] {"at least "}
}{ $lag ->
    [one] 1 record
   *[other] { $lag } records
}
tables-lag-most = { $total }; the most is { $lag } in partition { $partition } of group "{ $group }"{ $owner }
tables-lag-owner = {" "}(member { $member })
tables-needs-owners = The table ends before the owners of partitions, which were not checked for: { $items }. Redirect the output to a file.
tables-skipped = skipped text outside the tables ({ $count ->
    [one] 1 line
   *[other] { $count } lines in all
})
tables-needs-topic = The leaders and in-sync replicas of __consumer_offsets were not checked. Add the output of kafka-topics --describe --topic __consumer_offsets.
tables-needs-list = The cluster may have groups that the input does not name. Add the output of kafka-consumer-groups --list --state.
tables-needs-state = The state or size of { $count ->
    [one] 1 group
   *[other] { $count } groups
} is unknown. Add the output of kafka-consumer-groups --describe --all-groups --state.
tables-replaced-topic = { $topic } is described more than once with different results, and only the last description was used. Give only the current one.
tables-needs-members = The tables show members but no owned partition for: { $items }. Add the output of kafka-consumer-groups --describe --all-groups --members.
tables-needs-offsets = The partitions of { $count ->
    [one] 1 group
   *[other] { $count } groups
} were not checked. Add the output of kafka-consumer-groups --describe --all-groups.

## Findings

step-sync-brokers =
    .action = Start or repair the brokers that are out of sync.
    .note = The command only lists the partitions.
step-sync-replicas =
    .warning = Stop no further broker.
    .action = Start every broker that is down.
    .note = If a running broker stays out of sync, look for fetch errors in its log. This command only checks: wait until it prints no partition.
step-remove-throttle =
    .condition = Keep the throttle if a reassignment needs it.
    .action = Remove the replication throttle of topic { $topic }.
    .note = It can keep replicas out of sync. Without it, they catch up at full speed, which can slow clients down.
step-add-offsets-replicas =
    .action = Give the partitions of __consumer_offsets more replicas than min.insync.replicas, with kafka-reassign-partitions.
    .note = kafka-topics --describe lists the replicas that they have. The command only lists the partitions.
step-or-lower-min-isr =
    .either = Either get more replicas in sync
    .or = Or accept fewer replicas
    .warning = With a lower minimum, commits succeed at once, but one more failure can lose them.
    .action = Lower min.insync.replicas of __consumer_offsets.
step-compare-lag =
    .action = Describe "{ $group }" again in a minute.
    .note = Compare the two tables, in the page or with kaas-orrery diff.
step-offset-stands =
    .warning = Resetting the offset skips the unread records.
    .action = If the committed offset stands still, read that member's log.
    .note = Look for a record that it cannot process.
step-offset-advances =
    .action = If it advances, look for a busy partition or a slow member.
    .note = More consumers help only if that member owns several partitions.
step-confirm-beyond-end =
    .action = Describe "{ $group }" again, and go on only if the offset is still beyond the end.
    .note = The topic was then truncated or created again, or a wrong offset was committed. A consumer that starts now follows auto.offset.reset, and one that starts after the log has passed the offset skips every record before it.
step-reset-beyond-end =
    .action = Reset these partitions to their first offsets.
    .note = That can repeat records. The command waits until the group is Empty.
step-stop-for-reset = Stop the consumers of "{ $group }".
step-stop-unnamed = Stop the group's consumers.
step-reset-waits = The command waits until the group is Empty.
step-start-after-reset = If the reset has succeeded, start the consumers.
step-check-assignor =
    .action = Check the group's assignor.
    .note = With several topics, range can leave members idle where roundrobin would not.
step-fewer-consumers = Unless the idle members are standbys, run fewer consumers: a partition has one consumer per group.
step-or-add-partitions =
    .either = Either remove the idle members
    .or = Or give them partitions
    .warning = Added partitions cannot be removed. They move keys to other partitions and, with auto.offset.reset=latest, can skip records.
    .action = Add partitions to the topic.
finding-offsets-partition-offline = { $count } of { $total } offsets partitions { $count ->
    [one] is
   *[other] are
} offline ({ $items }), so { $count ->
    [one] its
   *[other] their
} groups get COORDINATOR_NOT_AVAILABLE. The replicas are on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-offsets-partition-offline-advice =
    .warning = Restarting consumers does not help, and an unclean leader election can lose committed offsets.
    .action = Start a broker that this command lists under Isr, Elr or LastKnownElr.
    .note = Those brokers were last in sync. The command changes nothing.
finding-offsets-below-min-isr = { $count } of { $total } offsets partitions { $count ->
    [one] has
   *[other] have
} fewer in-sync replicas than min.insync.replicas={ $minimum } ({ $items }), so { $count ->
    [one] its
   *[other] their
} groups cannot commit or finish a rebalance. Replicas are out of sync on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-offsets-below-min-isr-too-few-replicas = { $count } of { $total } offsets partitions can never have enough in-sync replicas: the replication factor is { $replicas } and min.insync.replicas={ $minimum }. Before Kafka 3.7, their groups cannot commit or finish a rebalance. Later brokers lower that minimum to the replication factor.
finding-offsets-below-min-isr-too-few-replicas-advice = { step-add-offsets-replicas } { step-or-lower-min-isr }
finding-offsets-below-min-isr-advice = { step-sync-brokers } { step-or-lower-min-isr }
finding-offsets-under-replicated = { $count } of { $total } offsets partitions { $count ->
    [one] is
   *[other] are
} under-replicated ({ $items }). Commits still succeed. Replicas are out of sync on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
finding-offsets-under-replicated-advice =
    .warning = Stop no other broker until all replicas of __consumer_offsets are in sync.
    .action = Start any broker that is down.
    .note = The command only lists the partitions.
finding-offsets-no-redundancy = { $count } of { $total } offsets partitions cannot be written while any one replica is down: the replication factor is { $replicas } and min.insync.replicas={ $minimum }.
finding-offsets-no-redundancy-advice =
    .action = Give __consumer_offsets more replicas than min.insync.replicas, usually 3 and 2, with kafka-reassign-partitions.
    .note = offsets.topic.replication.factor has no effect once the topic exists. The command only lists the partitions.
finding-coordinators-skewed = Coordinators are skewed: broker { $broker } leads { $count } of { $total } online offsets partitions, and broker { $other } leads { $fewest }.
tables-skewed-groups = Coordinators are skewed: broker { $broker } coordinates { $count } of { $total } groups, and broker { $other } coordinates { $fewest }.
finding-coordinators-skewed-hot-partition = Offsets partition { $partition } is hot: { $hot } of { $total } groups hash to it, so its leader, broker { $broker }, coordinates { $count } groups while broker { $other } coordinates { $fewest }.
finding-coordinators-skewed-hot-partition-advice =
    .warning = Do not add partitions to __consumer_offsets: groups would then map to partitions that do not have their offsets.
    .action = If broker { $broker } is overloaded, make other brokers the preferred leaders of its other partitions.
    .note = A new leader for partition { $partition } would take all of its groups with it. The busiest groups can also commit less often, which repeats more records after a crash. Only a new group.id spreads the groups. It has no offsets, so stop the consumers and commit their offsets under it first.
tables-one-coordinator = Broker { $broker } coordinates all { $total } groups. Unless it is the only broker, coordinators are skewed.
finding-coordinators-skewed-advice =
    .action = If leaders differ from the first replicas, run kafka-leader-election --election-type preferred --all-topic-partitions, which elects for every topic.
    .note = Otherwise reorder the replicas with kafka-reassign-partitions.
finding-coordinator-mismatch = The table of group states names broker { $broker } as the coordinator of "{ $group }", but broker { $leader } leads its offsets partition { $partition }.
finding-coordinator-mismatch-advice =
    .action = Run both commands again.
    .note = The coordinator moved between them, or the tables are from different clusters.
finding-group-rebalancing = Group "{ $group }" was rebalancing when it was described.
finding-group-rebalancing-advice =
    .action = Describe the group again in a minute.
    .note = If it is still rebalancing, diagnose the logs of its coordinator and consumers.
finding-partitions-unassigned = Group "{ $group }" has members, but no owner for { $count ->
    [one] 1 partition
   *[other] { $count } partitions
} of the topics that it consumes: { $items }.
finding-partitions-unassigned-advice =
    .action = Describe the group again in a minute.
    .note = A cooperative rebalance leaves partitions unassigned briefly. If it lasts, check that all members have the same subscription and assignor, then restart one to force a rebalance; a static member must stay down longer than its session timeout.
finding-idle-members = { $count } of { $total } members of "{ $group }" { $count ->
    [one] is
   *[other] are
} idle; the group consumes { $partitions ->
    [one] 1 partition
   *[other] { $partitions } partitions
}{ $named ->
    [0] .
   *[other] . Idle: { $items }.
}
finding-idle-members-advice = { step-check-assignor } { step-fewer-consumers } { step-or-add-partitions }
finding-empty-group-lag = Group "{ $group }" has no members and a lag { $unknown ->
    [0] of
   *[other] of at least
} { $lag ->
    [one] 1 record
   *[other] { $lag } records
}.
finding-empty-group-lag-small = { finding-empty-group-lag }
finding-empty-group-lag-advice =
    .action = Start the consumers, if they should be running.
    .note = Do so before the topic's retention deletes the unread records, or offsets.retention.minutes (7 days by default) the offsets. Having no members is normal for batch jobs and for consumers that assign partitions manually.
tables-under-replicated = { $count } of { $total } offsets partitions { $count ->
    [one] is
   *[other] are
} under-replicated ({ $items }). Commits fail where fewer than min.insync.replicas are in sync. Replicas are out of sync on { $hosts ->
    [one] broker
   *[other] brokers
} { $brokers }.
tables-one-replica = { $count } of { $total } offsets partitions { $count ->
    [one] has
   *[other] have
} a single replica, and cannot be written while its broker is down.
finding-lag-skewed = In group "{ $group }", partition { $partition }{ $owner } has a lag of { $lag } records, against a median of { $median } in its topic. Partitions far above the median: { $count } of { $total }.
tables-skewed-member = In group "{ $group }", member { $member } has a lag of { $lag } records, against a median of { $median } among the members. Members far above the median: { $count } of { $total }.
finding-lag-skewed-advice = { step-compare-lag } { step-offset-stands } { step-offset-advances }
finding-offset-beyond-end = Group "{ $group }" has committed offset { $committed } in partition { $partition }, whose log ends at { $end }.{ $count ->
    [0] {""}
   *[other] {" "}Further such partitions: { $count }.
}
finding-offset-before-start = Group "{ $group }" has not committed { $count } records of { $items } that are no longer in the log.
finding-offset-before-start-advice = Check whether the group needed the deleted records. If so, have their producers send them again, and raise the topic's retention.
tables-lagging-groups = Groups with a large or unknown lag: { $items }.
finding-offset-beyond-end-advice = { step-confirm-beyond-end } { step-stop-for-reset } { step-reset-beyond-end } { step-start-after-reset }

## diff

tables-diff-headline = { $total ->
    [one] Group "{ $group }" is
   *[other] { $count } of { $total } groups { $count ->
        [one] is
       *[other] are
    }
} { $trend ->
    [stalled] stalled
    [slow] too slow to catch up
    [reset] at earlier offsets than before
    [catching-up] catching up
    [unknown] of unknown progress
   *[caught-up] caught up
}
tables-diff-reversed = The second tables are older than the first, or their topics were created again. Swap the snapshots
tables-diff-no-offsets = No lag to compare: each group is ignored, or has no offsets in one set of tables
tables-diff-no-interval = The tables have no times, so no time left is estimated, and the records that arrive between two commits can look like a slow group. Run date before each command, or give --interval (library: intervalMs).
tables-diff-same = No offset has changed at all. Check that the two inputs are not the same output.
tables-diff-commits = Tables show commits, not processing: a consumer that commits less often than they were taken looks stalled.
tables-moved-leader = Its offsets partition has another leader.
tables-moved-offline = Its offsets partition is offline.
tables-trend-unknown = No partition has a committed offset in both tables.
tables-trend-partial = The compared partitions have next to no lag, but others could not be compared.
tables-trend-quiet = The group committed nothing, but its lag of { $after } may have arrived since its last commit.
tables-trend-no-interval = The lag went from { $before } to { $after }, which may be what arrives between two commits. Give --interval (library: intervalMs).
tables-trend-caught-up = The lag went from { $before } to { $after }.
tables-trend-stalled = The group committed nothing while { $produced } records arrived. The lag went from { $before } to { $after }.
tables-trend-stopped = The group has no members and committed nothing while { $produced } records arrived. The lag went from { $before } to { $after }.
tables-trend-members-gone = The group no longer has members, so its lag of { $after } is not being consumed.
tables-trend-abandoned = No member consumes { $items } any more, although records are waiting there.
tables-trend-beyond-end = The committed offset is beyond the end of the log in { $items }, so the lag is unknown.
tables-trend-stuck = { $count } of { $total } partitions { $count ->
    [one] has
   *[other] have
} a lag and no new commit: { $items }. The others advanced by { $consumed } records.
tables-trend-slow = The group consumed { $consumed } records while { $produced } arrived. The lag went from { $before } to { $after }.
tables-trend-growing = The lag went from { $before } to { $after }, but does not shrink in { $items }.
tables-trend-reset = The committed offset moved back in { $items }. The group's offsets were reset, and it reads those records again.
tables-trend-catching-up = The group consumed { $consumed } records while { $produced } arrived. The lag went from { $before } to { $after }.
tables-trend-time-left = The group consumed { $consumed } records while { $produced } arrived. At these rates, the lag of { $after } is gone in about { $left }.
tables-trend-waiting = { $trend } Partitions with a lag and no new commit: { $count }. Their members commit others, so they may only be waiting for their turn. Compare again later.
tables-trend-not-compared = { $trend } Partitions that are left out because a table has no committed offset for them: { $count }.
tables-trend-former-topics = { $trend } Partitions that were not judged because no member consumes their topic: { $count }.

## Conditions of analyze

gate-invalid = { $value } is not a condition; expected error, warning, info, none or "lag>N"
gate-lag-in-volume = A kaas volume has no log end offsets, so it shows no lag. "lag>N" needs the output of kafka-consumer-groups --describe.
gate-not-checked = --fail-on { $severity } cannot pass, because some checks could not run.
gate-not-healthy = --require-healthy cannot pass, because the input does not show that the cluster is healthy.
# shared
gate-damaged = Part of the input is cut off or could not be read.
gate-lag = --fail-on "lag>{ $limit }": { $count ->
    [one] group { $items } has a lag of
   *[other] { $count } groups ({ $items }) have a lag of up to
} { $lag } records.
gate-lag-unknown = --fail-on "lag>{ $limit }" cannot pass, because the lag is not known in full for { $items }. Rows are missing, or partitions with records have no valid committed offset.
gate-no-lag = --fail-on "lag>{ $limit }" cannot pass, because a command failed or no group is described. Add the output of kafka-consumer-groups --describe.
gate-cause-lag = The lag is above the limit of { $limit } records
gate-cause-lag-passed = No group in the tables lags by more than { $limit } records
gate-cause-findings-passed = { $severity ->
    [none] no severity of finding fails this check
    [error] no errors
   *[other] no errors or warnings
}
gate-cause-notes = --fail-on info fails on any note, and a healthy cluster has notes too
gate-trend-invalid = { $value } is not a condition; expected worse, lost, reset, stalled, slow, no-restart or none
gate-trend-unknown = --fail-on cannot pass, because the progress of { $items } is not known in full. Rows are missing or new, offsets moved back, or partitions with records have no valid committed offset.
gate-trend-lone = --fail-on cannot pass, because only one of the tables describes { $items }.
gate-trend-described = Only groups whose offsets the tables describe are judged.
gate-offsets-gone = --fail-on reset cannot pass, because offsets of { $items } are gone.
gate-offsets-replaced = An offset that was lost or moved back, and that a later commit has replaced with a higher one, is not seen.
coverage-offsets = Committed offsets: { $count }.
coverage-controllers = Controllers: { $count }.

## Offsets in two snapshots

offsets-diff-lost = { $groups ->
    [one] Group "{ $group }" has
   *[other] { $groups } groups have
} lost { $count ->
    [one] 1 committed offset
   *[other] { $count } committed offsets
}
offsets-diff-reset = { $count ->
    [one] 1 committed offset
   *[other] { $count } committed offsets
} of { $groups ->
    [one] group "{ $group }"
   *[other] { $groups } groups
} moved back
offsets-diff-kept = { $count ->
    [0] No committed offset could be compared
    [one] The committed offset was neither lost nor moved back
   *[other] None of { $count } committed offsets was lost or moved back
}
offsets-diff-reversed = Offsets were not compared, because the second volume is older than the first
offsets-diff-not-compared = The offsets of { $items } could not be compared, because a snapshot lacks them or they cannot be read.

## The answer to a difference

diff-answer-moved = { $moved ->
    [0] No group
   *[other] { $moved } of { $groups ->
        [one] 1 group
       *[other] { $groups } groups
    }
} changed coordinator
diff-answer-partial = Incomplete comparison: { $groups ->
    [0] no group is known
    [one] { $moved } of 1 known group changed coordinator
   *[other] { $moved } of { $groups } known groups changed coordinator
}
diff-offsets-only = A snapshot has only the offsets files, so brokers and coordinators were not compared.
diff-reason-lost = Without an offset, { $items } can start from auto.offset.reset, and skip or repeat records.
diff-reason-reset = { $items } will read those records again, unless the topic was created again.
diff-reason-moved = Between the snapshots, "{ $group }" moved from { $from } to { $to }{ $count ->
    [0] {""}
   *[other] , and { $count } more of these groups moved too
}. In kaas, a move can rewind or erase offsets.
diff-of-group = "{ $group }": { $rest }
diff-gap = { $which ->
    [before] Before
    [after] After
   *[both] Before and after
}: { $rest }
diff-do-swap = Swap the two snapshots, so that the older one comes first.
diff-do-write = Write the older offsets to files, with a script that commits them.
diff-do-stop = Stop the consumers of { $whose }.
diff-do-stop-unnamed = Stop the consumers of the group.
diff-heading-restore = Restore the offsets of { $count ->
    [one] "{ $group }"
   *[other] { $count } groups
}
diff-heading-reset = Let { $count ->
    [one] "{ $group }"
   *[other] { $count } groups
} read the records written since the loss
diff-unless-intended = Skip this if the change was intended, such as a reset, a deletion or an expiry.
diff-unless-read = Skip this if the consumers have read all records that were written after the loss. With auto.offset.reset=latest, they may have skipped some.
diff-do-truncated =
    .action = Reset only the truncated partitions to their start: { $items }.
    .note = All records that they still have are read again.
harm-offsets-idle = { $items } had no members before the step, so the offsets may have expired.
diff-do-recreated =
    .action = Reset each recreated topic to its start, because the old offsets do not fit it: { $items }.
    .note = All that was read from it is repeated.
diff-do-maybe-recreated =
    .action = Reset these topics to their start: { $items }.
    .note = Several of their partitions went back, so they may have been created again. All that was read from them is repeated.
diff-or-recreated =
    .either = Either, if only the logs are shorter
    .or = Or, if the topics were deleted and created again
    .action = Reset all partitions of these topics to their start: { $items }.
    .note = The input has no topic ids, which would show that.
diff-heading-restore-unnamed = Restore the offsets
diff-steps-redacted = Steps that need real names are left out. Before you repair the cluster, compare the snapshots again without redaction.
diff-do-start =
    .action = If the offsets are restored, start the consumers.
    .note = They repeat all records from those offsets on. Before you resume a rollout, plan from a new snapshot.
diff-left-unknown = Records may stay unread where that snapshot has no offset: { $items }.
diff-left-deleted = The offsets of deleted topics cannot be restored: { $items }.
diff-left-unnamed = These offsets get no restore, because their file can belong to either of two groups: { $items }. Later releases of kaas encode / and % in file names. Give the version of kaas, or compare with a snapshot that pins the group.
diff-restore-unsound = A snapshot is damaged, or the two are in the wrong order, so more offsets may be lost than they show.
diff-restore-impossible = Nothing that was lost can be restored from these snapshots.
diff-restore-prepared = { $count ->
    [0] There is no restore for the directory { $path }
    [one] The restore of 1 group is prepared for the directory { $path }; nothing is restored yet
   *[other] The restore of { $count } groups is prepared for the directory { $path }; nothing is restored yet
}
diff-do-restore =
    .action = Restore all offsets of { $count ->
    [one] the group
   *[other] each group
} to their older values, also those that look intact.
    .note = A later commit can hide a loss. The script waits until the group is Empty.
diff-do-edit = If a topic was created again, first set its offsets in the CSV files to 0.
diff-do-check =
    .action = Check the offsets files in a new snapshot.
    .note = kaas can confirm a commit without storing it.
diff-gate-passed = --fail-on { $conditions } found nothing
diff-gate-unknown = The input does not show all that --fail-on { $conditions } needs
diff-gate-failed = { $trend ->
    [lost] Committed offsets of { $items } are gone
    [reset] Committed offsets of { $items } have moved back
    [slow] The lag of { $items } does not shrink
   *[stalled] The lag of { $items } is not being consumed
}

## explain

tables-explain-served = Kafka broker { $broker } coordinates "{ $group }" (partition { $partition } of __consumer_offsets)
tables-explain-absent = The tables have no group "{ $group }"; Kafka broker { $broker } would coordinate it (partition { $partition } of __consumer_offsets)
tables-explain-unwritable = Kafka broker { $broker } coordinates "{ $group }", but cannot write partition { $partition } of __consumer_offsets
tables-explain-offline = "{ $group }" has no coordinator: partition { $partition } of __consumer_offsets is offline
tables-explain-unknown = In Apache Kafka, the leader of partition { $partition } of __consumer_offsets coordinates "{ $group }"
tables-step-hash = Java's String.hashCode of the group id is { $hash }. Kafka's Utils.abs of that is { $absolute }.
tables-step-partition = { $absolute } mod { $count } offsets partitions = partition { $partition }.
tables-step-leader = Broker { $broker } leads that partition (replicas { $replicas }; in sync { $isr }).
tables-step-reported = The tables name broker { $broker } as the coordinator.
tables-step-rpk = rpk names partition { $partition } of __consumer_offsets. Kafka's hash selects another of { $count }, so the cluster is Redpanda or has another number of partitions.
tables-step-offline = That partition (replicas { $replicas }) has no leader, so FindCoordinator returns COORDINATOR_NOT_AVAILABLE.
tables-step-unknown = The leader of that partition is the coordinator. It cannot be computed from a list of brokers.
tables-assumed-partitions = The partition assumes the default offsets.topic.num.partitions={ $count }.
tables-ignored-partitions = The given number of partitions was ignored, because the tables show { $count }.
tables-unknown-group = The tables have no group "{ $group }".{ $hint }
tables-failover = If broker { $broker } stops, broker { $next } takes over with the group's members and offsets.
tables-failover-unwritable = If broker { $broker } stops, broker { $next } takes over, but has too few in-sync replicas to accept commits.
tables-failover-none = If broker { $broker } stops, the group has no coordinator: no other replica is in sync.
tables-preferred = A preferred leader election moves the group to broker { $broker }, provided that it is in sync.

## assign

tables-assign-topics = The tables do not show subscriptions. Every member is assumed to subscribe to: { $items }.
tables-assign-members = --describe omits idle members and instance ids. Add the output of --describe --members to include them.
tables-assign-custom = The group uses the assignor "{ $assignor }", which is not modelled.
tables-assign-nothing = The tables show no member with its partitions. Pass the output of kafka-consumer-groups --describe, or --describe --members --verbose, for a stable group.
tables-assign-several = Several groups have members: { $items }. Select one with --group (library: groupFromTables).

## plan

tables-brokers = { $count ->
    [one] Broker
   *[other] Brokers
} { $items }
tables-move-offline = Offsets partition { $partition } has no in-sync replica left.
tables-move-preferred = Offsets partition { $partition } returns to its preferred leader.
tables-move-elected = The first available replica that is in sync or eligible leads offsets partition { $partition }.
tables-plan-needs-topic = A plan needs the replicas of the offsets partitions. Add the output of kafka-topics --describe --topic __consumer_offsets.
tables-plan-broker = Broker "{ $broker }" holds no replica of a described topic. The broker ids are { $items }.
tables-plan-rule = Rule variants apply only to kaas.
tables-plan-unwritable = Up to { $count } of { $total } offsets partitions at a time will be offline or below min.insync.replicas
tables-plan-leaders = { $count } of { $total } offsets partitions { $count ->
    [one] changes
   *[other] change
} leader
tables-plan-outage-time = A step leaves partitions offline or below min.insync.replicas for an unknown time, which the impact does not include.
tables-plan-active = The cluster is Apache Kafka. Active groups ({ $count }) are those that the tables do not show as empty.
tables-plan-consumers = Consumers behave like the classic Java consumer with heartbeat.interval.ms={ $heartbeat }. Consumers per group, where the tables do not say: { $count }.
tables-plan-shutdown = SIGTERM starts a controlled shutdown, which moves leadership before the broker stops.
tables-plan-kill = A killed broker stays leader until its session ends after broker.session.timeout.ms=9000.
tables-plan-kill-pauses = A kill also pauses the records of the partitions that the broker leads, for all groups, until its session has ended after about 9 s.
tables-plan-demote = A drained broker gives up leadership and stays in sync.
tables-plan-start = A restarted broker catches up and regains its preferred partitions before the next step. Kafka checks for that every 300 s by default.
tables-plan-add = A new broker coordinates no group until offsets partitions are reassigned to it.
tables-plan-remove = The replicas of a removed broker are not reassigned.
tables-plan-scope = Moves and times assume that the controllers keep their quorum, and that unclean leader election is off. Brokers without replicas and the time to load offsets are not included.
tables-plan-reason-unwritable = The groups on { $count } offsets partitions cannot commit or finish a rebalance.
tables-plan-do-replicas = Reassign the failing partitions to more replicas than min.insync.replicas.
tables-plan-do-unless = If clients cannot tolerate the downtime, reassign these topics to more replicas than min.insync.replicas.
tables-plan-do-move = Reassign all replicas to brokers that stay, while the others still run.
tables-plan-copying = This copies their records without a throttle. When it has finished, plan again from a new snapshot.
tables-plan-topics = Partitions of { $topics } will be offline or refuse writes
tables-plan-loss = { tables-topics } will lose the last replica of a partition, and its records: { $items }
tables-plan-veto = { tables-topics } will have partitions that are offline or refuse writes: { $items }
tables-plan-condition = { tables-topics } with too few replicas will be interrupted by a restart in any order: { $items }
tables-plan-stranded = { $count ->
    [one] 1 replica is
   *[other] { $count } replicas are
} still on a broker that is removed
tables-plan-reason-stranded = Kafka does not replace the replicas of a removed broker. Their partitions stay under-replicated, and the next restart can stop writes.
tables-plan-readers = This affects producers and these groups: { $items }.
tables-plan-no-readers = This affects the producers. The input shows no group that consumes an affected topic.
tables-plan-partitions = After “{ $action }”, { $state ->
    [lost] no replica is left of
    [offline] there is no leader for
   *[below-min-isr] fewer than min.insync.replicas are in sync for
} { $count ->
    [one] { $items }
   *[other] { $count } partitions: { $items }
}.
tables-plan-other-topics = Not checked: topics that the input does not describe, and their brokers. Those topics may be under-replicated. kaas-orrery copy saves all topics.
tables-plan-do-fewer =
    .action = Stop fewer brokers at a time.
    .note = Start each one again, and let it catch up, before you stop the next.
tables-nodes = { $count ->
    [one] Node
   *[other] Nodes
} { $items }
plan-do-restart-nodes = Restart { $count ->
    [one] node { $brokers }.
   *[other] the nodes { $batch } at a time: { $brokers }.
}
tables-plan-quorum-lost = The controllers will lose their quorum
tables-plan-quorum-condition = The controllers are too few to keep their quorum during a restart
tables-plan-quorum-condition-reason = It takes three controllers to keep a majority while one of them restarts.
tables-plan-quorum = After “{ $action }”, the quorum has { $working } of { $total } controllers left, and needs { $needed }. Kafka then cannot replace the leader of a partition.
tables-plan-quorum-kept = The controllers keep their quorum.
tables-plan-do-majority =
    .action = Keep a majority of the controllers running.
    .note = Let each one catch up before you stop the next.
tables-plan-dedicated = The plan does not restart the dedicated controllers ({ $items }). To restart them, give their ids to kaas-orrery plan --restart.
tables-plan-do-lower =
    .either = Either add replicas
    .or = Or accept fewer replicas in sync
    .warning = One more failure can then lose acknowledged writes.
    .action = Set the min.insync.replicas of those topics below the replication factor.
tables-plan-cause = { $cause ->
    [removal] The removed brokers still hold replicas.
    [out-of-sync] Replicas are out of sync before the first step.
    [several-down] Several replicas of one partition are down at the same time.
    [only-replica] Some partitions have only one replica.
   *[too-few-replicas] Some partitions need all their replicas to reach min.insync.replicas.
}
tables-plan-do-guard = Each line waits for the replicas of all topics, and fails if offsets were lost or a group stalls.
tables-plan-do-elect = After each restart, a preferred leader election gives the broker its partitions back.
tables-plan-do-leader-last = The active controller is last, so that the controllers elect a leader only once.

## Exemptions

ignore-invalid = { $line ->
    [0] {""}
   *[other] line { $line }:{" "}
}{ $value } is not an entry such as group=billing or topic=test-*,code=offset-lost. Use each of { $known } at most once, and a backslash before a comma in a name
ignore-redacted = --ignore cannot be combined with --redact, because its entries show real names.
ignore-listed = Ignored: { $items }.
ignore-unused = These entries matched nothing: { $items }.
ignore-accept-heading = Accept a known problem
ignore-accept-heading-or = Or accept a known problem instead of repairing it
ignore-accept = If you know the cause of a problem, add it to the ignore list{ $more ->
    [0] .
   *[other] , and repeat for { $more } more.
}
ignore-accept-move =
    .warning = With code=offsets-at-risk, a group can lose offsets unseen, and then skips or repeats records.
    .action = { ignore-accept }

## What a step has made worse

worse-passed = { $count ->
    [0] { $which ->
        [routine] only routine changes
       *[nothing] nothing got worse
    }
    [one] 1 change to review
   *[other] { $count } changes to review
}{ $ignored ->
    [0] {""}
   *[other] , apart from what is ignored
}{ $synced ->
    [0] {""}
   *[other] , and all replicas are in sync
}
worse-follower = Broker { $broker } awaits the preferred leader election.
volumes-unrelated = Check that the snapshots are not from two clusters, because they have no group and no topic in common.
worse-unknown = The snapshots do not show whether something got worse
worse-maybe-skipped = Records may have been skipped
worse-maybe-lost = Offsets may have been lost
worse-known = The cluster already had these problems: { $items }.
worse-offsets = { $count ->
    [one] 1 committed offset of "{ $group }" in { $topic } has
   *[other] { $count } committed offsets of "{ $group }" in { $topic } have
} { $code ->
    [offset-lost] been lost
   *[offset-reset] moved back
}
worse-broker = { $state ->
    [unsynced] broker { $broker } is not back
    [lagging] broker { $broker } has not caught up
    [follower] broker { $broker } leads no offsets partition
   *[other] { $broker } is not back
}
worse-kaas-broker = { $state ->
    [alive] { $broker } has no Ready pod
    [gone] assignment.json does not list { $broker }
   *[other] assignment.json lists { $broker } as { $state }
}.
worse-kafka-broker = Broker { $broker } { $state ->
    [follower] leads no partition of __consumer_offsets, although it is the preferred leader of { $count }
   *[unsynced] is no longer in sync for any partition
}.
worse-do-pod =
    .condition = Skip this if a restart or a scale-down explains it.
    .action = Check the broker's pod.
    .note = It is not Ready while READINESS GATES shows 0/1, and kubectl describe pod shows why. Then check the cluster again.
worse-rollout = The StatefulSet has not finished its rollout
worse-rollout-new = The StatefulSet has a change that Kubernetes has not begun yet.
worse-rollout-updating = The StatefulSet has updated { $updated } of { $total } pods.
worse-rollout-scaling = The StatefulSet has { $count ->
    [one] 1 pod
   *[other] { $count } pods
}, and should have { $total }.
worse-rollout-unread = The second snapshot does not show the StatefulSet, so a rollout may still be running.
worse-rollout-unseen = Not checked: pods that Kubernetes restarts later, as after helm upgrade. The snapshots do not show the StatefulSet. kaas-orrery copy saves it if your login may list StatefulSets.
worse-rollout-held = { $count ->
    [one] 1 pod still has
   *[other] { $count } pods still have
} the old revision, because the StatefulSet's updateStrategy holds the update back.
worse-brokers-removed = The StatefulSet was scaled down, which has removed { $items }.
worse-broker-leaving = The StatefulSet was scaled down, and { $broker } has not left the cluster yet.
worse-do-await-rollout = Wait until the StatefulSet has finished.
worse-heading-pause = Pause the rollout
worse-do-pause =
    .action = Keep Kubernetes from restarting the remaining pods.
    .note = No pod gets the new revision until you set the StatefulSet's rollingUpdate.partition back to { $ordinal }.
worse-do-start =
    .warning = Stop no other broker.
    .action = Start { $count ->
    [one] broker { $items }, unless it runs
   *[other] brokers { $items }, unless they run
}.
    .note = If a running broker stays out of sync, look for fetch errors in its log. This command only checks: wait until it prints no partition.
worse-do-others = Then repair the other problems of this kind in the same way.
worse-do-other-brokers = Then do the same for { $count ->
    [one] broker { $items }.
   *[other] brokers { $items }, one at a time.
}
worse-do-elect =
    .action = Elect the preferred leaders of all topics.
    .note = By default, Kafka does so itself within 5 minutes. Then save the tables again.
worse-frozen = { $broker } may be frozen
worse-no-commits = The groups of { $broker } have stopped committing
worse-silent = { $broker } is listed as alive, but has stored no commit for { $age }. These groups were committing before: { $items }.
worse-do-check =
    .action = Check that { $broker } responds.
    .note = If it does, check whether those groups have stopped or have no new records.
worse-do-consumers =
    .action = Look for the cause in the consumers' logs.
    .note = Check that they run and commit at least once a minute.
worse-stopped = Group "{ $group }" no longer keeps up with topic { $topic }
worse-no-owner = No member of "{ $group }" owns a partition of { $topic } any more. { $after ->
    [0] Records wait in partitions without a committed offset.
   *[other] Its lag went from { $before } to { $after }.
}
worse-crawl = In { $items }, "{ $group }" consumed only { $consumed } of { $produced } new records. It was already behind, and two snapshots from before the step would show whether it was as slow then.
worse-lag = In { $items }, "{ $group }" consumed { $consumed } records while { $produced } arrived. The lag went from { $before } to { $after }.
worse-old-lag = In { $items }, the lag of "{ $group }" grew from { $before } to { $after } records, so it is over { $time } behind. It consumed { $consumed } while { $produced } arrived.
worse-finished = Not counted, because no record waits: the members of { $items } have left.
worse-log = { $code ->
    [log-truncated] Topic { $topic } has lost records
   *[partition-offline] Partitions of { $topic } are offline
}
worse-log-reason = { $which ->
    [recreated] { $topic } has a new topic id, so it was created again without its records.
    [truncated] The log end offset of { $items } has fallen, so records that were written are gone.
   *[offline] The second table has no log end offset for { $items }, which the tool asks the leader for.
}
tables-topics = { $count ->
    [one] 1 topic
   *[other] { $count } topics
}
worse-topics = The records of { $count ->
    [one] topic { $items }
   *[other] { $count } topics
} are lost{ $wiped ->
    [0] {""}
   *[other] , as when brokers return with empty disks
}
worse-topics-reason = { $which ->
    [kaas] Partitions of { $items } are gone from assignment.json. That happens when a topic is deleted, even if a producer then creates it again.
   *[kafka] { $items } { $count ->
        [one] is gone, or was
       *[other] are gone, or were
    } created again with a new id.
}
worse-do-disks =
    .warning = Restoring offsets does not bring records back.
    .action = Check that the bootstrap address and the ACLs are unchanged, and that log.dirs leads to the brokers' old data.
worse-unless-deleted = Skip this if the topics were deleted on purpose.
worse-do-resources =
    .action = Check whether the KafkaTopic resources still exist, with all their partitions.
    .note = If they do, take a new snapshot of the cluster and compare again.
worse-do-create =
    .action = Otherwise create the topics or their missing partitions, and have the producers send the records again.
    .note = The groups' old offsets do not fit the new topics, so have their consumers seek to the beginning.
worse-do-truncated =
    .action = Find out why the log is shorter.
    .note = Check the brokers' logs for an unclean leader election, and that log.dirs leads to their old data.
worse-do-read-rest =
    .warning = A consumer with auto.offset.reset=latest also skips the records that are left.
    .action = Give the group's stopped consumers auto.offset.reset=earliest before you start them.
worse-do-check-retention =
    .action = Check retention.ms and retention.bytes of the topic, and the defaults of each of its brokers.
    .note = A restarted broker with a lower default deletes records in the partitions that it leads.
worse-no-log-starts = Not checked: whether a backlog was deleted unread. kaas-orrery copy saves the log start offsets if it finds kafka-get-offsets.
worse-deleted-reason = "{ $group }" had not read { $count ->
    [one] 1 record
   *[other] { $count } records
} of { $items } that the log no longer has.
worse-deleted = Records were deleted before they were read
worse-do-resend =
    .action = If no broker has the records any more, have the producers send them again.
    .note = No offset brings them back.
worse-writes = Writes to { $items } fell to under a fifth of their pace before the step.
worse-jumped = { $items } may have skipped records: the backlog shrank over ten times as fast as it was read before the step.
worse-backlog-deleted = Kafka has deleted { $count } records of { $items } from the backlog of "{ $group }", and no snapshot shows it reading fast enough to have read them.
worse-jumped-idle = { $items } committed a whole backlog although no snapshot shows a member, as after a batch job or a reset by hand.
worse-controller-unstable = The controller has changed { $count } times, which is more than the restarts explain.
worse-changed = Changed: { $rest }
worse-more-changes = Also changed: { $items }.
worse-more-doubts = Also unclear: { $items }.
worse-routine = Routine: { $rest }.
worse-routine-pair = { $first }, { $rest }
worse-routine-kind = { $which ->
    [topic-added] { $count } new { $count ->
        [one] topic
       *[other] topics
    }
    [group-added] { $count } new { $count ->
        [one] group
       *[other] groups
    }
    [group-removed] { $count } deleted { $count ->
        [one] group
       *[other] groups
    } without offsets
    [members-changed] { $count } { $count ->
        [one] group
       *[other] groups
    } whose members came or went
   *[transaction-added] { $count } new transactional { $count ->
        [one] id
       *[other] ids
    }
}
worse-slower = In { $items }, "{ $group }" consumed { $consumed } records while { $produced } arrived, which is under two thirds of its pace before the step. The lag went from { $before } to { $after }.
worse-uncommitted = "{ $group }" has committed no offset in { $items }, where { $after } records have arrived since the first snapshot.
worse-replicas = Broker { $broker } is not in sync for { $items }.
worse-do-avoid-outage =
    .action = Stop one broker at a time.
    .note = Before each, wait until this command prints no partition that has a replica on that broker.
guard-exposed-unseen = Not checked: a short outage between two snapshots, if the step stopped one of these nodes: { $items }.
worse-fewer-replicas = Topic { $topic } has fewer replicas than before
worse-fewer-replicas-reason = Partitions of { $topic } went from { $before } replicas to { $after }.{ $after ->
    [1] {" "}The next restart of their broker takes them offline.
   *[other] {""}
}
worse-unless-reduced = Skip this if the replication factor was lowered on purpose.
worse-do-add-replicas =
    .action = Give these partitions the replicas that they had.
    .note = This copies their records without a throttle.
worse-transaction = The transaction state of "{ $transaction }" is lost
worse-transaction-reason = txn_state no longer has the producer id and epoch of "{ $transaction }". kaas cannot end its open transaction, or fence an older producer with that id.
worse-do-producers =
    .action = Stop every producer with such a transactional id, and start only one for each id.
    .note = If a transaction was open, check that consumers with read_committed still advance.
worse-interrupted = The step took { $count ->
    [one] { $items }
   *[other] { $count } partitions
} { $state ->
    [below-min-isr] below min.insync.replicas
   *[offline] offline
} for a time
worse-interrupted-reason = During the step, { $items } had { $state ->
    [below-min-isr] too few in-sync replicas for writes with acks=all
   *[offline] no leader
}. That outage has ended.
worse-quorum-interrupted = The step cost the controllers their quorum for a time
worse-quorum-interrupted-reason = During the step, no majority of the controllers was working. The quorum is back.
worse-quorum-suspected = The controllers elected a new leader while they had none to spare. If the step restarted the old leader, there was no quorum until it returned.
guard-exposed-partitions = Replicas of { $items } are out of sync. Stopping any of these brokers interrupts those partitions: { $brokers }.
guard-exposed-quorum = Kafka loses its quorum if any of these controllers stops: { $items }.
worse-epoch-fell = The epoch of "{ $transaction }" went back from { $high } to { $low }. An epoch never falls, so kaas can give two producers the same one.
worse-unlisted-leader = { $count ->
    [one] 1 partition has a leader that is
   *[other] { $count } partitions have a leader that is
} not among the brokers
worse-unlisted-leader-reason = assignment.json makes { $broker } the leader of { $items }, but does not list that broker.
worse-went-back = The volume has gone back to an older state
worse-went-back-reason = The second snapshot was taken later, but its files are older.
worse-do-check-volume =
    .warning = If the records went back too, the first snapshot's offsets do not fit them, so do not restore those.
    .action = Check whether a backup was restored, or whether the pods have mounted another volume.
worse-grown = __consumer_offsets has grown from { $before } to { $after } partitions
worse-grown-reason = A broker that restarts hashes group ids modulo { $after } instead of { $before }, and then looks for their offsets in other partitions.
worse-do-save-grown =
    .warning = The command does not replace an earlier all-offsets.csv, so move that away first.
    .action = Save the offsets of all groups.
    .note = This prints an error for a group that still has members, so repeat it until it prints none. If a broker has restarted already, groups can be missing: add their offsets from the first snapshot.
worse-do-stop-all = Stop the consumers of all groups.
worse-do-restart-grown =
    .warning = guard cannot check the restarts, because Kafka's tools then miss groups.
    .action = Restart the brokers one after another, so that all of them use the new number of partitions.
    .note = Kafka cannot remove the new partitions.
worse-do-commit-grown =
    .action = Commit the saved offsets again, and check that this prints a row for each.
    .note = The file must be on the host where the tool runs.
worse-voters = The quorum has fewer voters than before
worse-setting = A setting has changed, and puts records at risk
worse-standstill = { $count ->
    [one] a partition stands
   *[other] { $count } partitions stand
} still ({ $items })
worse-standstill-reason = The offsets of { $items } have all but stopped, while other partitions of the same topic kept advancing.
worse-leader-standstill = { $count ->
    [one] the busy partition of broker { $broker } stands
   *[other] all { $count } busy partitions of broker { $broker } stand
} still ({ $items })
worse-leader-standstill-reason = The offsets of { $items } have all but stopped, while those on other brokers kept advancing. Their leader is broker { $broker }.
worse-writes-collapsed = Most writes have stopped
worse-most-writes = Fewer than half as many records arrive as before the step. The writes to { $items } have fallen.
worse-fewer-writes = Writes to { $items } fell by over a third since the step.
worse-unless-finished = Skip this if the producers have finished their work.
worse-do-check-producers =
    .action = Look for failed or throttled writes in the logs of the producers.
    .note = A new quota, such as producer_byte_rate, shows in kafka-configs --describe with --entity-type clients or users.
worse-broker-setting = { $field } has changed on { $count ->
    [one] broker
   *[other] brokers
} { $items }
worse-broker-setting-reason = On { $count ->
    [one] broker
   *[other] brokers
} { $items }, { $field } went from { $before } to { $after }.
worse-replicas-cut = A shorter retention also cuts a broker's follower replicas. Their records are lost when that broker becomes the leader, even after the setting is repaired.
worse-keep-address = If the broker has moved to another node, keep its new IP address.
worse-deleted-by = Broker { $broker } has just become the leader, so its default retention may be shorter.
worse-other-settings = Settings that come with the version have changed: { $items }.
worse-image = The image of { $items } went from { $before } to { $after }.
worse-settings-unread = { $count ->
    [one] broker { $items } does
   *[other] brokers { $items } do
} not answer
worse-settings-unread-reason = { $count ->
    [one] Broker { $items } is in sync, but has not returned its settings.
   *[other] Brokers { $items } are in sync, but have not returned their settings.
}
worse-settings-unasked = The first snapshot has the brokers' settings, and the second has none.
worse-unreachable = Kafka's tools cannot reach broker { $broker } at { $address }.
worse-unless-intended = Skip this if the change is intended.
worse-unless-reachable = Skip this if clients can reach broker { $broker } at the address in its advertised.listeners.
worse-unless-never-cut = Skip this if broker { $broker } has never run with a shorter retention.
worse-do-reset-setting =
    .action = Give the setting its former value, in server.properties or with kafka-configs.
    .note = A restart for that repair needs --ignore setting=NAME. So does every line of a rollout that changes the setting on purpose.
worse-do-stop-broker =
    .warning = Kafka can make broker { $broker } the leader of its partitions at any time, by default within 300 s.{ $state ->
    [spare] {""}
   *[needed] {" "}While it is stopped, partitions with too few other replicas in sync take no writes.
}
    .action = Stop broker { $broker } now.
worse-do-reset-stopped =
    .action = Put the former value back in the configuration of broker { $broker }.
    .note = If kafka-configs has set the value, change it with that tool and --bootstrap-controller.
worse-do-set-aside =
    .warning = Broker { $broker } must fetch all its replicas again, and needs the disk space for that.
    .action = { $cause ->
    [cut] On its host, move the directories of its replicas aside, so that it rebuilds them.
   *[unknown] If the setting has shortened its retention, move the directories of its replicas aside on its host, so that it rebuilds them.
}
    .note = Run this for each of its data directories. It moves only partitions that another broker leads, and prints each. Do not go on if it prints none, or an error.
worse-do-reach-broker = Give broker { $broker } an address in advertised.listeners that clients can reach.
unseen-settings = Not checked: the brokers' own settings. kaas-orrery copy reads them if it finds kafka-configs, and its login has DescribeConfigs on the cluster.
worse-version-reused = assignment.json has changed, but has the same version
worse-version-reused-reason = Both files have controller epoch/version { $assignment }, so brokers that have loaded the first ignore the second.
unseen-healthz = Not checked: whether every broker gets heartbeats. kaas-orrery copy asks each broker's /healthz from inside a broker's pod.
worse-readers = This affects { $items }.
worse-halted = Running consumers have stopped committing in some partitions
worse-halted-reason = { $rest } committed nothing in { $items } for { $time }, although records wait there.
worse-halted-leader = Broker { $broker } leads these partitions, and no group advances in any partition that it leads.
worse-moved-without-restart = { $rest } moved to { $items }, although no pod has restarted.
worse-restarted = Broker { $broker } keeps going down
worse-restarted-reason = { $which ->
    [kaas] The process of { $broker } has restarted { $count } times since the first snapshot.
   *[kafka] Broker { $broker } has left the in-sync replicas { $count } times since the step began.
}
worse-deposed = Broker { $broker } had got its partitions back, and has lost them all again.
worse-relapsed = Broker { $items } may keep going down
worse-relapsed-reason = After broker { $items } was back, the groups could not be read { $count } times. A broker that crashes can catch up between two snapshots.
worse-too-many = More brokers were down than the step explains
worse-voters-reason = The voters went from { $before } to { $after }.
worse-unless-voters = Skip this if the voters were removed on purpose.
worse-unless-quiet = Skip this if the producers have no records for these partitions.
worse-do-check-writes =
    .action = Look for failed writes to these partitions in the logs of their producers and their leader.
    .note = A leader may refuse writes, or be out of the clients' reach at the address that it advertises.
worse-do-check-listener = Check that the consumers can reach broker { $broker } at the address in its advertised.listeners.
worse-do-find-crash =
    .action = Find the cause in the log that the broker wrote before it last stopped.
    .note = In Kubernetes, kubectl logs --previous prints that log.
worse-do-one-at-a-time =
    .action = Find out what stopped the other brokers.
    .note = If your command restarts several on purpose, give guard their number with --expect-restart.
worse-no-evidence = The cluster may have been down during the step
worse-gap = { $which ->
    [log] The metadata log stood still for at least { $time } before { $stamp }, as it does while the controllers have no quorum.
    [quorum] kafka-metadata-quorum gave no answer for { $time } until { $stamp }, so the controllers may have had no quorum.
    [groups] kafka-consumer-groups gave no answer for { $time } until { $stamp }, so no offsets were read in that time.
   *[topics] kafka-topics gave no answer for { $time } until { $stamp }, so partitions may have been down.
}
worse-gap-slow-host = A slow host for the tools looks the same.
worse-do-check-gap =
    .action = Check in the nodes' logs which of them were down together, and in the producers' logs whether writes failed.
    .note = If they show no outage, the tools were slow.
worse-do-check-resets =
    .action = Check in the consumers' logs whether they have reset their positions.
worse-do-check-repeats =
    .action = Check the applications' output for repeated records.
    .note = A rewound offset causes no reset, so the logs do not show it.
worse-do-check-policy =
    .action = Check that the consumers have auto.offset.reset=earliest.
    .note = Then they miss no record. Otherwise follow kaas-orrery runbook added-partitions.
worse-down-together = Brokers { $items } were down at the same time.
worse-unread-partitions = The new partitions of a topic have no committed offset in { $items }. With auto.offset.reset=latest, their first records will be skipped.
worse-not-cleared = Not cleared of offset loss: { $items } changed coordinator while { $count ->
    [one] its
   *[other] their
} consumers ran{ $dated ->
    [0] {""}
   *[other] , between snapshots that are { $time } apart
}. A later commit can have hidden a lost offset.
worse-not-cleared-choice = To read all records since the first snapshot again, { $written ->
    [0] repeat this diff with --restore DIR, stop those consumers,
   *[other] stop those consumers
} and run { $path }.
differs-owner = { $which ->
    [topic] topic { $name }
    [partition] partition { $name }-{ $number }
    [group] group "{ $name }"
    [transaction] transactional id "{ $name }"
    [node] node { $name }
    [file] file { $path }
    [quorum] the quorum
   *[statefulset] the StatefulSet
}
differs-topics = { $count } topics ({ $items })
differs-new = The second snapshot has a new { $owner }.
differs-gone = The second snapshot no longer has { $owner }.
differs-value = For { $owner }, { $field } went from { $before } to { $after }.
differs-described = Only the { $first ->
    [0] second
   *[other] first
} snapshot describes { $owner }.
differs-undone = The last snapshot does not show it, so it was changed again or another broker answered.
differs-danger = { $which ->
    [replicas] A lower value can lose acknowledged records, and a higher one can refuse writes.
    [election] A replica that is out of sync can then become the leader, and lose acknowledged records.
    [offsets] A group that is stopped for that long loses its offsets.
    [refusal] Records beyond that limit are refused.
   *[deletion] Records can then be deleted before they are read.
}
differs-unset = (none)
differs-figure = { $number }
differs-text = { $items }
step-check-upgrade =
    .action = Check the pod that the upgrade waits for, which is not Ready.
    .note = Go on only if it will not become Ready, as with a wrong image.
step-stop-for-rollback =
    .action = Stop the consumers of all groups.
    .note = The rollback moves groups, and a move can rewind or erase the offsets of a running group.
step-roll-back =
    .action = Roll the release back.
    .note = This undoes all changes of its last helm upgrade.
step-or-undo =
    .either = Either, if Helm made the change
    .or = Or, if kubectl made the change
    .action = Undo the last change of the StatefulSet.
step-remove-old-voters =
    .action = Remove the old { $count ->
    [one] disk of controller
   *[other] disks of controllers
} { $items } from the voters.
    .note = The quorum does not count a controller that runs with a new disk.
step-add-voters =
    .action = Make { $count ->
        [0] each removed controller a voter
        [one] controller { $items } a voter
       *[other] controllers { $items } voters
    } again.
    .note = Run the command on the controller's host. The controller must be running, as an Observer with a Lag near 0.
step-check-voters = Check that each controller is the Leader, or a Follower with a Lag near 0.
step-remove-voters = Remove the voters from the quorum before their nodes stop.
step-static-quorum =
    .action = Keep these controllers running, or accept that the quorum tolerates fewer failures.
    .note = This quorum is static (controller.quorum.voters), and remove-controller works only in a dynamic one.
tables-plan-voters-left = { $count ->
    [one] Node { $items } stays a voter of the quorum after its removal
   *[other] Nodes { $items } stay voters of the quorum after their removal
}
tables-plan-voters-left-reason = Then { $working } of { $total } controllers are left, and the quorum needs { $needed }.{ $spare ->
    [0] {" "}The next restart or crash of a controller loses it.
   *[other] {""}
}
worse-producer-ids = { $broker } may assign producer ids twice
worse-next-block = nextBlock in producer_ids/{ $broker }.json went back from { $high } to { $low }.
worse-do-next-block =
    .action = Set nextBlock to a multiple of 1000 far above { $high }.
    .note = Then go on at once, because { $broker } overwrites the file with each new block.
worse-silent-groups = { $items } stopped committing. A volume does not show whether records wait.
worse-idle-moves = { $items } moved to another coordinator without a commit. { $loadsOnUse ->
    [no] Until a member joins, OffsetFetch answers -1, and a reset erases the offsets of the other partitions.
    [yes] If that broker has a stale cache, a reset before a member joins rewinds the other partitions.
   *[maybe] Until a member joins, a reset can rewind or erase the offsets of the other partitions.
}
worse-added-partitions = { $items } began to commit in further partitions, and with auto.offset.reset=latest may have skipped their first records.
worse-streams-stopped = Streams application "{ $group }" has stopped
worse-streams-empty = "{ $group }" has no members any more, and the tool shows no offsets for an empty Streams group.
worse-stopped-before = Taken as stopped before the step, with no commit since the earlier snapshot: { $items }.
worse-unseen = Not checked: { $what ->
    [replicas] the replicas of other topics
    [streams] Streams groups (group.protocol=streams)
   *[both] the replicas of other topics, and Streams groups (group.protocol=streams)
}. kaas-orrery copy saves them.
worse-not-earlier = The earlier snapshot must be from the same cluster and older than the other two, and all must show their time.
worse-same-files = Both snapshots have identical files: no broker has written anything, or they are the same snapshot.
worse-same-time = Both tables have the same time. Check that they are not the same output.
worse-too-close = "{ $group }" committed nothing in { $items }, but may commit only once a minute. Only snapshots that are { $time } apart would show whether it has stopped.
worse-no-interval = The lag of "{ $group }" in { $topic } went from { $before } to { $after }, and the tables have no times to judge that by. Give the interval between them (--interval; library: intervalMs).
worse-short-interval = The tables are only { $time } apart. A group that stopped in between shows after 75 s.
worse-not-compared = "{ $group }" may have lost offsets: a snapshot has none or only some of them, or they cannot be read.
worse-needs-topic = Only kafka-topics --describe --topic __consumer_offsets shows whether its brokers are back. A snapshot lacks that output.
worse-do-copy =
    .action = Take a complete snapshot.
    .note = It shows the brokers now, and can be compared with the next one.
worse-do-compare =
    .action = Once all brokers are back, compare a new snapshot and follow its steps too.
    .note = Until then, more offsets can be lost.
worse-no-restart = The snapshots show no restart: no pod was replaced, and no node has lost its leadership.
worse-do-later = Wait 90 s, and then compare a new snapshot with the first one.
worse-idle = Not checked: whether brokers are frozen. No group is committing, and without the times that kaas-orrery copy records, an idle cluster looks the same.
worse-no-now = Not checked without the time of the second snapshot (--now): whether all brokers have stopped writing.

## The overview of two snapshots

copies-time = { $kind ->
    [written] last write { $time }
   *[taken] { $time }
} UTC
copies-no-time = time unknown
copies-worse = Further problems that stop the rollout: { $count }
copies-unknown = Checks without a result: { $count }
copies-changed = Changes that do not stop the rollout: { $count }
copies-known = Problems that both snapshots have: { $count }
copies-kept = Offsets that stayed or advanced: { $count }
copies-running = Brokers listed as up: { $count } of { $total }

## Guard

guard-waiting = Waiting for { $rest }.
guard-awaited = { $what ->
    [step] the command to end
    [copy] a complete snapshot
    [readiness] the cluster to be ready
    [consumers] consumers to stop
    [pace] a second snapshot, to learn each group's pace
    [habits] commits of { $items }, to learn what is normal
    [brokers] the cluster to be back and in sync
    [recovery] the cluster to recover
    [groups] { $items } to consume as before
    [rollout] the StatefulSet to finish
    [restart] the expected restart to happen and end
   *[stability] more snapshots to confirm that the cluster stays up
}
guard-stopped-groups = If you have stopped their consumers, leave them stopped: a group counts as stopped after 75 s without a commit.
guard-do-stop-running =
    .action = Stop the consumers of { $whose }.
    .note = Once they have exited, run this command again.
guard-still-running = The command can move { $items }, which committed in the last 75 s.
guard-timeout = timed out after { $time } while waiting for { $rest }{ $steps ->
    [0] , so the command was not run
   *[other] {""}
}
guard-not-ready = the cluster is not ready for a restart, so the command was not run
guard-not-stopped = consumers are still running, so the command was not run
guard-seen = { $restarts ->
    [0] No restart was seen.
   *[other] { $quorum ->
        [0] Brokers
       *[other] Nodes
    } with signs of a restart: { $items }.
} The snapshots are at most { $time } apart.
guard-one-broker = If the step stops the broker { $exec ->
    [0] at the only bootstrap address, no snapshot can be taken until it returns. Give --bootstrap-server several brokers
   *[other] that --exec or the only bootstrap address leads to, no snapshot can be taken until it returns. Use another host, and several addresses
}.
guard-stop-consumers = Stop the consumers of these groups, because a move can { $loadsOnUse ->
    [no] erase
   *[maybe] rewind or erase
} their offsets: { $items }. { $why ->
    [chart] The chart is not known to be the installed version, so it may replace every pod.{" "}
    [unknown] It is unknown which groups this command moves, so all count.{" "}
   *[known] {""}
}The command runs once they have not committed for 75 s.
guard-no-stateful-set = The StatefulSet cannot be read, so pods that restart after your command has exited may be missed. Use a login that may list StatefulSets.
guard-pause = Kubernetes will restart more pods, which can lose more offsets. To pause it, leave this command running, and run in another terminal: { $command }
guard-rollout-finished = The StatefulSet has finished, and { $updated } of its { $total } pods are up to date.
guard-do-resume =
    .condition = Go on only once the problems above are resolved.
    .warning = Stop the consumers of all groups first, because each restart can rewind or erase offsets of a running group.
    .action = Resume the paused rollout.
    .note = Start the consumers when it has passed.
guard-do-finish =
    .action = Check what the command has done.
    .note = It may have stopped halfway, and left a broker down.
guard-do-find-restart =
    .action = Check in the log of the node whether the command has restarted it, or will still do so.
    .note = No restart was seen.
guard-heading-command = Check the command
guard-heading-check = Check the result
guard-do-check-repair = After the repair, check again with a new snapshot.
guard-do-check-again =
    .warning = This check accepts all of these: { $items }.
    .action = Check again with a new snapshot, without repeating the step.
    .note = If that passes, the step is done.
guard-heading-check-again = Or accept the problems, if you know their cause
guard-heading-finish = Finish the rollout
guard-unsettled = There may be more harm: { $rest }.
guard-aborted = the command was started, but not checked to the end ({ $reason })
guard-harmed = the snapshots from before the step show a loss, so the command was not run
guard-do-continue =
    .warning = Do not repeat this command, because it has run.
    .action = Once that is resolved, continue with the next step of the rollout.
guard-command-failed = the command did not succeed
guard-no-harm-yet = The last snapshot shows nothing worse so far.
guard-no-copy = There is no new snapshot of the cluster, so its state is unknown.
guard-no-commits = No flow of records was seen, because no group committed after the step. Check the cluster again once the consumers run.
guard-needs-time = A group that is stuck already would be blamed on the step. It takes 75 s to tell, so raise --timeout.
guard-remainder = { $items } left a few records uncommitted in partitions that get no more. They may belong to aborted transactions.
