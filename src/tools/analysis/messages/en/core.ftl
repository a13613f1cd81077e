## The parts that all answers share

harm-label = { $variant ->
    [few-controllers] Too few controllers
    [rollout] Rollout not finished
    [progress] Progress unclear
    [no-evidence] Time without a snapshot
    [not-compared] Offsets not compared
    [times-unknown] No modification times
    [brokers-unknown] Brokers not compared
    [skipped] Records may be skipped
    [lag] Lag
    [no-broker] No broker alive
    [no-assignment] assignment.json missing
    [bad-assignment] assignment.json invalid
    [unread-assignment] assignment.json not read
    [ignored-assignment] assignment.json ignored
    [old-assignment] assignment.json went back
    [offline] Offsets partition offline
    [below-min-isr] Too few replicas to commit
    [topic-offline] Partition offline
    [topic-below-min-isr] Writes refused
    [no-coordinator] No coordinator
    [fenced] Commits fail
    [hidden-offsets] Offsets under an old name
    [upgrade] Upgrade would hide offsets
    [bad-offsets] Offsets cannot be loaded
    [conflicting-pins] Conflicting pins
    [bad-slot] Transaction slot damaged
    [stuck-transaction] Transaction stuck
    [wrong-slot] Transaction in wrong slot
    [producer-ids] Producer ids at risk
    [shared-producer-id] Producer id shared
    [unread-folder] Folder not read
    [not-ready] Broker not Ready
    [writes-collapsed] Writes have collapsed
    [setting-changed] Broker setting changed
    [settings-unread] Settings not read
    [no-heartbeats] No heartbeats
    [not-answering] Broker does not answer
    [not-reloading] Old assignment
    [version-reused] Assignment not loaded
    [listed-dead] Ready, but listed as dead
    [frozen] Broker may be frozen
    [unstored-commits] Commits may not be stored
    [stranded-offsets] Staged offsets stranded
    [offsets-directory] Offsets file is a directory
    [draining] Pinned to a draining broker
    [markers] Transaction marker pending
    [owed-markers] Transaction not complete
    [no-timeout] Transaction without timeout
    [invalid-offsets] Offsets look wrong
    [stopped] Group has no members
    [unassigned] Partition has no consumer
    [lag-skewed] Lag uneven
    [under-replicated] Offsets replica out of sync
    [replicas] Replica out of sync
    [unfenced] Offsets not fenced
    [broker-twice] Broker listed twice
    [repeated-pins] Duplicate pins
    [empty-id] Empty group id
    [group-ids] Unsafe group id
    [producer-files] Producer file damaged
    [unread-slot] Transaction slot unused
    [unread-file] File not read
    [no-redundancy] No spare offsets replica
    [few-replicas] Too few replicas
    [mismatch] Coordinator unclear
    [rebalancing] Group rebalancing
    [skewed] Coordinators uneven
    [idle] Members idle
    [topic-lost] Topic lost
    [log-truncated] Records lost
    [records-deleted] Records deleted unread
    [offset-lost] Offset lost
    [offset-reset] Offset moved back
    [broker-not-back] Broker not back
    [offsets-at-risk] Offsets at risk
    [replicas-left] Replicas left behind
    [no-commits] Commits stopped
    [quorum] Quorum lost
    [controller] Controller down or behind
    [interrupted] Outage during the step
    [reassignment] Reassignment running
    [replicas-reduced] Fewer replicas
    [transaction-state-lost] Transaction state lost
    [volume-went-back] Volume went back
    [offsets-topic-grown] Offsets topic grown
    [unlisted-leader] Leader not listed
    [dangerous-setting] Dangerous setting
    [restarted-again] Went down again
    [down-together] Down together
    [partition-stopped] Partition stands still
    [voters-removed] Fewer voters
    [voters-left] Removed nodes still voters
    [producer-ids-reset] Producer ids went back
   *[stalled] Group stalled
}
harm-repair = { $variant ->
    [few-controllers] Add controllers
    [rollout] Let the rollout finish
    [progress] Get more evidence
    [no-evidence] Get more evidence
    [not-compared] Get more evidence
    [times-unknown] Get more evidence
    [brokers-unknown] Get more evidence
    [skipped] Get more evidence
    [lag] Check the consumers
    [no-broker] Start the brokers
    [no-assignment] Have the controller write assignment.json
    [bad-assignment] Have the controller replace assignment.json
    [unread-assignment] Make assignment.json readable
    [ignored-assignment] Make the brokers follow assignment.json again
    [old-assignment] Have the controller write a new assignment
    [offline] Bring the offsets partitions back
    [below-min-isr] Make the offsets partitions writable
    [topic-offline] Bring the partitions back
    [topic-below-min-isr] Make the partitions writable
    [no-coordinator] Give the groups a coordinator
    [fenced] Let the groups commit again
    [hidden-offsets] Rename the offsets file
    [upgrade] Carry the offsets through the upgrade
    [bad-offsets] Repair the offsets file
    [conflicting-pins] Remove the conflicting pins
    [bad-slot] Repair the transaction slot
    [stuck-transaction] End the stuck transaction
    [wrong-slot] Check the transaction's slot
    [producer-ids] Keep producer ids unique
    [shared-producer-id] Give each producer its own id
    [unread-folder] Make the folder readable
    [not-ready] Stop the consumers, and then replace the broker's pod
    [writes-collapsed] Check the producers
    [setting-changed] Put the setting back
    [settings-unread] Get an answer from each broker
    [no-heartbeats] Restart the controller
    [not-answering] Check the broker
    [not-reloading] Restart the broker that is behind
    [version-reused] Make the controller write a higher version
    [listed-dead] Replace the pod that is listed as dead
    [frozen] Check the broker that stores no commits
    [unstored-commits] Make kaas store the commits
    [stranded-offsets] Settle the staged offsets
    [offsets-directory] Move the directory out of the way
    [draining] Move the groups off the draining broker
    [markers] Check that the transaction completes
    [owed-markers] Wait for the transaction
    [no-timeout] End the open transaction
    [invalid-offsets] Check the committed offsets
    [stopped] Start the group's consumers
    [unassigned] Get the partitions assigned
    [lag-skewed] Find out why the lag is uneven
    [under-replicated] Get the offsets partitions in sync
    [replicas] Get the replicas in sync
    [unfenced] Check the offsets files without a fence
    [broker-twice] Have each broker listed once
    [repeated-pins] Check the duplicate pins
    [empty-id] Give the group an id
    [group-ids] Check the group ids
    [producer-files] Repair the producer file
    [unread-slot] Check the number of transaction slots
    [unread-file] Make the file readable
    [no-redundancy] Add replicas to the offsets partitions
    [few-replicas] Add replicas to the topics
    [mismatch] Find the group's coordinator
    [rebalancing] Check that the rebalance ends
    [skewed] Spread the coordinators
    [idle] Check the idle members
    [topic-lost] Find out what happened to the topic
    [log-truncated] Recover the lost records
    [records-deleted] Stop the deletion, and recover the records
    [offset-lost] Restore the lost offsets
    [offset-reset] Restore the offsets that moved back
    [offsets-at-risk] Stop the consumers
    [replicas-left] Move the replicas
    [broker-not-back] Bring the brokers back
    [no-commits] Check why the commits stopped
    [quorum] Restore the quorum
    [controller] Bring the controllers back
    [interrupted] Prevent another outage
    [reassignment] Wait for the reassignment
    [replicas-reduced] Add the replicas again
    [transaction-state-lost] Restart the transactional producers
    [volume-went-back] Check the volume
    [offsets-topic-grown] Save the offsets before any restart
    [unlisted-leader] Give the partitions a leader
    [dangerous-setting] Correct the setting
    [restarted-again] Find why the broker stops
    [down-together] Stop fewer brokers at once
    [partition-stopped] Check the writes
    [voters-removed] Add the voters again
    [voters-left] Remove the voters
    [producer-ids-reset] Raise the next producer id
   *[stalled] Get the groups consuming again
}
harm-noun = { $noun ->
    [partition] { $count ->
        [one] partition
       *[other] partitions
    }
    [topic] { $count ->
        [one] topic
       *[other] topics
    }
    [broker] { $count ->
        [one] broker
       *[other] brokers
    }
    [transaction] { $count ->
        [one] transaction
       *[other] transactions
    }
    [group] { $count ->
        [one] group
       *[other] groups
    }
    [setting] { $count ->
        [one] setting
       *[other] settings
    }
   *[file] { $count ->
        [one] file
       *[other] files
    }
}
harm-named = { $noun } { $items }
harm-counted = { $count } { $noun }: { $items }
harm-and = { $first }; { $rest }
harm-affects = This affects { $rest }.
harm-titled = { $label }: { $rest }
harm-placed = { $rest } ({ $place })
answer-hold = Hold any rollout, and restart a broker only where a step says so.
harm-more = And { $count } more.
heading-evidence = Get the missing evidence
step-save-offsets =
    .action = Save the offsets of all groups.
    .note = A group that moves can lose its offsets, and only this snapshot then has them.

## Input files, lists and names

assign-unknown-topic = Member "{ $member }" subscribes to the unknown topic "{ $topic }" and gets no partition of it.{ $hint }

file-is-a-directory = It is a directory.
file-is-no-directory = it is not a directory

# Findings of a volume: a sentence and what to do.

finding-assignment-ignored = Brokers already use a newer assignment than this file, and never load an older one. So the file may not show the real coordinators. Its controller epoch/version is { $assignment }, and theirs is { $stamp }.
finding-assignment-ignored-advice = { step-confirm-fence } { step-stop-exposed } { step-restart-controller } { plan-do-start-consumers } { step-check-result }
finding-assignment-went-back = An older file has replaced the one that brokers use, so a restarted broker would disagree with them. The file's controller epoch/version is { $assignment }, and the brokers' is { $stamp }.
finding-assignment-went-back-advice = { step-confirm-refused } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-assignment-leftover = A temporary file of assignment.json exists{ $version ->
    [none] {""}
   *[other] {" "}(version { $version })
}. Brokers do not read it.
finding-assignment-leftover-advice = No action is needed. The next write replaces it.
finding-assignment-missing = There is no assignment.json. Without it, a broker that starts coordinates no group.
finding-assignment-missing-advice = { step-find-assignment } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-assignment-refused = Brokers cannot parse assignment.json: { $reason } Running brokers keep their last assignment; a restarted broker coordinates no group.
finding-assignment-refused-advice = { step-confirm-refused } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-assignment-unknown-field = assignment.json has fields that no modelled release of kaas writes: { $items }.
finding-assignment-unknown-field-advice =
    .action = Check whether a newer kaas release wrote the file.
    .note = If so, this report may not cover its behaviour.
finding-assignment-unreadable = This tool could not read assignment.json: { $reason }.
finding-broker-row-twice = Broker "{ $broker }" is listed { $rows } times. Each listing counts in the hash; the last one sets its health.
finding-broker-row-twice-advice = { step-wait-for-rehash } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-broker-stopped-committing = { $broker } may be frozen. It is listed as alive, but its { $count } active groups all stopped committing while commits elsewhere continued for { $duration }: { $items }.
finding-broker-stopped-committing-advice = { step-check-frozen } { step-stop-exposed } { step-delete-pod } { plan-do-start-consumers } { step-check-result }
finding-groups-stopped-committing = The { $count } active groups of { $broker } all stopped committing, while commits elsewhere continued for { $duration }: { $items }. Its pod is Ready.
finding-groups-stopped-committing-advice = Unless you have stopped these consumers, look for failed commits in their logs and in the broker's log.
finding-broker-not-ready = The pod of { $broker } is not Ready, but assignment.json lists the broker as alive. So its groups do not fail over{ $partitions ->
    [0] .
    [one] , and neither does the partition that it leads. That also affects the groups that read this partition.
   *[other] , and neither do the { $partitions } partitions that it leads. That also affects the groups that read these partitions.
}
finding-broker-not-ready-advice = { step-check-not-ready } { step-stop-exposed } { step-delete-pod } { plan-do-start-consumers } { step-check-result }
finding-broker-listed-dead = The pod of { $broker } is Ready, but assignment.json has listed the broker as dead for at least { $duration }. It gets no groups and no partitions, and waiting does not change that.
finding-broker-listed-dead-advice = { step-unless-just-ready } { step-stop-exposed } { step-replace-ready-pod } { plan-do-start-consumers } { step-check-result }
finding-broker-on-old-assignment = { $broker } still acts on the old assignment { $stamp }, although assignment.json has had controller epoch/version { $assignment } for over a minute.
finding-broker-on-old-assignment-advice = { step-stop-exposed } { step-replace-ready-pod } { plan-do-start-consumers } { step-check-result }
finding-broker-without-heartbeats = { $state ->
    [never] Since its start, { $broker } has had no heartbeat from the controller { $coordinator }
   *[stale] { $broker } has had no heartbeat from the controller { $coordinator } for over 10 s
}, so its partitions take no writes.
finding-broker-without-heartbeats-advice = { step-unless-failover } { step-stop-for-controller } { step-restart-silent-controller } { plan-do-start-consumers } { step-check-result }
finding-broker-without-recent-commits = No group on { $broker } stored a commit during the last { $duration } of commits on other brokers. Last active: { $items }.
finding-broker-without-recent-commits-advice =
    .condition = Skip this if the broker's groups are idle.
    .action = Check that the pod of { $broker } is Ready.
finding-directory-named-like-group = The offsets file of group "{ $group }" is a directory, { $writesFirst ->
    [yes] so its commits fail, and the group stalls.
   *[no] so its commits are not stored.
}
finding-directory-named-like-group-advice = { step-confirm-directory } { step-rename-directory } { step-check-result }
finding-dot-file-group = The offsets file of group "{ $group }" is hidden, because its name starts with a dot.
finding-dot-file-group-advice = Back up the whole directory with tar; a pattern such as *.json misses this file.
finding-entry-away-from-home = Group "{ $group }" is pinned to { $broker }, the fallback for { $home }. It stays there when { $home } returns.
finding-entry-away-from-home-advice = No action is needed. The group moves when { $broker } next restarts.
finding-entry-differs-from-hash = Group "{ $group }" is pinned to { $broker }; the hash would select { $next }.
finding-entry-differs-from-hash-advice = No action is needed. The group moves when { $broker } next restarts.
finding-entry-for-empty-group-id = assignment.json pins a group whose id is empty.
finding-entry-for-empty-group-id-advice = { step-find-members } { step-id-not-empty } { step-switch-id }
finding-entry-names-dead-broker = Group "{ $group }" has no coordinator: it is pinned to { $broker }, which is listed as dead.
finding-entry-names-dead-broker-advice = { step-save-offsets } { step-stop-for-move } { step-recompute } { step-start-broker } { plan-do-start-consumers } { step-check-result }
finding-entry-names-draining-broker = Group "{ $group }" is pinned to { $broker }, which is draining and serves it only until it stops.
finding-entry-names-draining-broker-advice = { step-unless-restarting } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-entry-names-unknown-broker = Group "{ $group }" has no coordinator: it is pinned to "{ $broker }", which is not in the broker list. FindCoordinator answers COORDINATOR_NOT_AVAILABLE.
finding-entry-names-unknown-broker-advice = { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-entry-without-offsets-file = Group "{ $group }" is pinned but has no offsets file: it has stored no commit, or it was deleted.
finding-entry-without-offsets-file-advice = No action is needed unless the group should have offsets.
finding-fence-in-camel-case = The fence in the offsets file of group "{ $group }" uses camelCase ({ $items }), so kaas ignores it.
finding-fence-in-camel-case-advice =
    .action = Correct the tool that wrote the file.
    .note = The group's next commit writes a valid fence.
finding-fence-key-not-a-number = Brokers skip these keys, which are not producer ids: { $items }.
finding-fence-key-not-a-number-advice = No action is needed. The other keys still apply.
finding-fence-newer-than-assignment = Every commit of group "{ $group }" fails with NOT_COORDINATOR: its offsets file is fenced at controller epoch/version { $stamp }. A fence refuses commits under any older assignment, and the present one is only { $assignment }.
finding-fence-newer-than-assignment-advice = { step-confirm-fence } { step-save-file } { step-remove-fence } { step-check-result }
finding-fences-in-all = Offsets files with a fence: { $stamped } of { $files }, from controller epoch/version { $low } to { $high }. The assignment is { $assignment }.
finding-fences-in-all-advice = No action is needed.
finding-fences-of-unknown-broker = This producer fence file belongs to "{ $broker }", which is not in the broker list.
finding-fences-of-unknown-broker-advice = Keep the file: the other brokers still apply its fences.
finding-fences-refused = Brokers cannot parse the producer fences of { $broker }: { $reason } They ignore the file, and { $broker } cannot add to it.
finding-fences-refused-advice = { step-save-file } { step-correct-fences } { step-check-result }
finding-file-unreadable = This tool could not read the file: { $reason }.
finding-file-unreadable-advice =
    .action = Take a new snapshot.
    .note = If that does not help, check this path's type and permissions on the volume.
finding-folder-unreadable = This tool could not read all of { $folder }: { $reason }.
finding-group-has-equal-entries = Group "{ $group }" has { $entries } entries in assignment.json. The first ({ $first }) and the last name the same broker.
finding-group-has-equal-entries-advice =
    .action = Find out what edited the file.
    .note = The next assignment keeps one entry and does not move the group.
finding-group-has-two-entries = Group "{ $group }" has { $entries } conflicting entries. Brokers use the first ({ $first }); a controller that loads the file keeps the last ({ $last }).
finding-group-has-two-entries-advice = { step-wait-for-rebalance } { step-save-offsets } { step-stop-for-move } { step-recompute } { plan-do-start-consumers } { step-check-result }
finding-group-id-at-length-limit = This group id has { $bytes } bytes as a file name, the most for which kaas can store commits: "{ $group }".
finding-group-id-at-length-limit-advice =
    .action = Do not make the group's id longer.
    .note = The group works.
finding-group-id-ends-in-blank = The id of group "{ $group }" starts or ends with whitespace.
finding-group-id-ends-in-blank-advice = Check that all its consumers spell group.id the same way.
finding-group-id-ends-in-json = The id of group "{ $group }" itself ends in ".json".
finding-group-id-ends-in-json-advice = No action is needed.
finding-group-id-is-a-path = The id of group "{ $group }" contains a slash, which kaas can treat as a path. Its commits can be lost or overwrite another file.
finding-group-id-is-a-path-advice = { step-find-members } { step-id-without-slash } { step-switch-id }
finding-group-id-too-long = Commits of this group { $escapesFileNames ->
    [yes] fail with INVALID_GROUP_ID
   *[no] are not stored
}, because its id has { $bytes } bytes as a file name and the limit is { $limit }: "{ $group }".
finding-group-id-too-long-advice = { step-find-members } { step-id-shorter } { step-switch-id }
finding-group-in-subdirectory = Group "{ $group }" stores its offsets in a subdirectory that kaas does not create or scan.
finding-group-in-subdirectory-advice = { step-keep-directory } { step-or-other-id }
finding-groups-by-hash = { $count ->
    [one] 1 group
   *[other] { $count } groups
} placed by hash, not pinned in assignment.json: { $items }.
finding-groups-by-hash-advice = No action is needed. The next assignment pins the groups that are in a broker's memory.
finding-groups-differ-in-case = Groups { $items } differ only in case. On a case-insensitive volume they share one offsets file.
finding-groups-differ-in-case-advice =
    .action = Check whether both ids are intended.
    .note = Before changing a group.id, compare the offsets: its consumers continue from those of the new id.
finding-groups-in-all = { $groups ->
    [one] 1 group
   *[other] { $groups } groups
}: { $explicit } pinned in assignment.json ({ $unserved } to an unavailable broker), { $hash } placed by hash.
finding-groups-in-all-advice = No action is needed.
finding-groups-look-alike = Groups { $items } look the same but use different Unicode characters ({ $codes }).
finding-groups-look-alike-advice =
    .action = Find the consumers with the unintended spelling.
    .note = Before changing a group.id, compare the offsets: its consumers continue from those of the new id.
finding-groups-on-fallback = Until { $home } returns, { $broker } is the fallback broker for { $count ->
    [one] 1 group
   *[other] { $count } groups
}: { $items }.
finding-groups-on-fallback-advice =
    .warning = Do not reset the offsets of an idle group: { $loadsOnUse ->
    [no] OffsetFetch answers -1 until a member joins, and a commit or reset before that join erases the offsets of all other partitions.
    [yes] until a member joins, a broker with a stale cache then rewinds the other partitions.
   *[maybe] until a member joins, that can rewind or erase the offsets of all other partitions.
}
    .action = Expect a rebalance when { $home } returns, and save the offsets files first: a move can lose offsets.
finding-leftover-temporary-file = A temporary file of { $target } exists. Brokers do not read it.
finding-leftover-temporary-file-advice = No action is needed. The next write replaces it.
finding-load-by-broker = Groups per coordinator: { $items }.
finding-load-by-broker-advice = No action is needed.
finding-marker-empty = This transaction marker is empty, so { $broker } { $setsMarkersAside ->
    [no] never applies or removes it.
    [yes] will rename it to .bad, and never apply it.
   *[maybe] never applies it.
}
finding-marker-empty-advice = { step-confirm-empty } { step-check-stuck }
finding-marker-for-down-broker = The { $which } marker of transaction "{ $transaction }" for { $items } is queued for { $broker }, which is { $health }. { $state ->
    [prepared] The transaction is still prepared, so its coordinator retries with the current leader.
   *[complete] { $broker } drops it unless it leads the partition when it reads the queue. The marker is not sent again.
}
finding-marker-for-down-broker-advice = { step-save-marker } { step-check-stuck } { step-write-marker }
finding-marker-for-unknown-broker = The { $which } marker of transaction "{ $transaction }" for { $items } is queued for "{ $broker }", which is not in the broker list. { $state ->
    [prepared] The transaction is still prepared, so its coordinator retries with the current leader.
   *[complete] The marker is not sent again.
}
finding-marker-for-unknown-broker-advice = { step-save-marker } { step-check-stuck } { step-write-marker }
finding-marker-refused = { $broker } cannot parse this transaction marker{ $setsMarkersAside ->
    [no] {" "}and retries every 2 s:
    [yes] , and will rename it to .bad:
   *[maybe] :
} { $reason }
finding-marker-refused-advice = { step-keep-marker } { step-check-stuck }
finding-marker-set-aside = A broker could not parse this transaction marker, and has set it aside. It is never applied or sent again.
finding-marker-set-aside-advice = { step-keep-marker } { step-check-stuck } { step-write-marker } { step-delete-marker }
finding-marker-superseded = A queued marker of transaction "{ $transaction }" has producer epoch { $epoch }; the current epoch is { $present }.
finding-marker-superseded-advice = If a second snapshot still has the file, look for marker watcher errors in the log of { $broker }.
finding-metadata-without-offset = Group "{ $group }" has metadata but no offset for { $items }.
finding-metadata-without-offset-advice =
    .warning = Avoid --reset-offsets on an idle group: { $loadsOnUse ->
    [no] in kaas it can erase the offsets of other partitions.
    [yes] a broker with a stale cache then rewinds other partitions.
   *[maybe] in kaas it can rewind or erase the offsets of other partitions.
}
    .action = If the group reads these partitions, have a member seek to the first unprocessed record and commit; a later position skips records.
finding-nfs-tombstone = NFS keeps this deleted file because a process still has it open. It is not a group.
finding-nfs-tombstone-advice = No action is needed. NFS removes it when it is closed.
finding-no-broker-alive = No broker is alive ({ $rows } listed). Transactions and groups placed by hash have no coordinator.
finding-no-broker-alive-advice = Find out why the broker pods are not running.
finding-not-a-group-file = kaas ignores this file, because its name does not end in ".json".
finding-not-a-group-file-advice = No action is needed unless it is a group's renamed offsets file.
finding-offset-below-zero = Group "{ $group }" has negative offsets: { $items }.
finding-offset-below-zero-advice =
    .warning = Avoid --reset-offsets on an idle group: { $loadsOnUse ->
    [no] in kaas it can erase the offsets of other partitions.
    [yes] a broker with a stale cache then rewinds other partitions.
   *[maybe] in kaas it can rewind or erase the offsets of other partitions.
}
    .action = If the group reads these partitions, have a member seek to the first unprocessed record and commit; a later position skips records.
finding-offset-beyond-53-bits = Group "{ $group }" has offsets of 2^53 or more: { $items }.
finding-offset-beyond-53-bits-advice =
    .warning = Do not rewrite the file with a tool that rounds large numbers, such as jq 1.6.
    .action = Compare these offsets with the partitions' end offsets.
finding-offset-key-twice = The offsets file of group "{ $group }" has duplicate keys. kaas uses the last value: { $items }.
finding-offset-key-twice-advice =
    .action = Check that the last value is the intended one.
    .note = The next commit removes the duplicates.
finding-offset-key-unlikely = Group "{ $group }" has offsets with an invalid topic name or partition number: { $items }.
finding-offset-key-unlikely-advice =
    .action = Correct the client or tool that wrote them.
    .note = The keys themselves are harmless.
finding-offset-key-unreachable = Group "{ $group }" has keys that OffsetFetch cannot return, because they are not TOPIC/PARTITION: { $items }.
finding-offset-key-unreachable-advice =
    .action = Correct the client or tool that wrote them.
    .note = The keys themselves are harmless.
finding-offset-of-unknown-partition = Group "{ $group }" has offsets for partitions that are not in assignment.json: { $items }.
finding-offset-of-unknown-partition-advice = No action is needed while these partitions do not exist. If you create them, have the group's consumers seek to the beginning.
finding-offsets-by-position = The offsets file of group "{ $group }" is a JSON array. kaas reads it as offsets, metadata and fence.
finding-offsets-by-position-advice =
    .action = Find out what wrote the file.
    .note = The next commit restores the normal format.
finding-offsets-file-refused = kaas cannot load the offsets of group "{ $group }": { $reason }{ $loadsOnUse ->
    [yes] {" "}Unless its coordinator has cached them, the group stalls with COORDINATOR_LOAD_IN_PROGRESS, and skips nothing.
   *[other] {""}
}
finding-offsets-file-refused-advice = { step-stop-consumers } { step-save-file } { step-repair-offsets } { step-stop-exposed } { step-restart-coordinator } { plan-do-start-consumers } { step-check-result }
finding-offsets-file-without-offsets = The offsets file of group "{ $group }" contains no offsets.
finding-offsets-file-without-offsets-advice = No action is needed unless the group should have offsets.
finding-offsets-in-old-shape = The offsets file of group "{ $group }" has an old format that kaas loads as empty. At risk: { $items }.
finding-offsets-in-old-shape-advice = { step-stop-consumers } { step-save-file } { step-wrap-offsets } { step-stop-exposed } { step-restart-coordinator } { plan-do-start-consumers } { step-check-result }
finding-offsets-under-old-name = { $escapesFileNames ->
    [yes] kaas does not find the offsets of group "{ $group }".
   *[maybe] A broker that escapes file names does not find the offsets of group "{ $group }".
} Their file has the name that an older release gave it, and the broker looks for { $target }.
finding-offsets-under-old-name-advice = { step-stop-hidden } { step-rename-offsets } { plan-do-start-consumers } { step-check-result }
finding-replaced-offsets-file = kaas ignores this file of an older release, because group "{ $group }" now commits to { $target }. Unless its offsets were restored, it has started from auto.offset.reset.
finding-offsets-unknown-field = The offsets file of group "{ $group }" has fields that no modelled release of kaas writes: { $items }.
finding-offsets-white-space = The offsets file of group "{ $group }" was edited: it contains whitespace, which brokers do not write.
finding-offsets-white-space-advice = No action is needed. kaas can read the file.
finding-offsets-without-fence = The offsets file of group "{ $group }" has no fence, so a stale coordinator could overwrite it.
finding-offsets-without-fence-advice = No action is needed if you removed the fence: the next commit of a new offset adds it. If a commit does not, finish upgrading kaas on all brokers.
finding-paths-outside = These paths are outside the volume at "{ $root }" and were ignored: { $items }.
finding-paths-outside-advice = If they belong to another volume, analyze it separately.
finding-producer-epoch-at-limit = Transactional id "{ $transaction }" has producer epoch { $epoch }. { $fencesLikeKafka ->
    [no] That is the highest, so the next InitProducerId assigns a new producer id.
    [yes] The next InitProducerId assigns a new producer id, as from epoch 32766 on.
   *[maybe] The next InitProducerId can assign a new producer id.
}
finding-producer-epoch-at-limit-advice = Check whether the producer restarts in a loop.
finding-producer-id-beyond-block = After a restart, { $broker } may reuse the producer id of "{ $transaction }". That id is number { $number } of its range, but nextBlock in { $blockfile } is { $comes }.
finding-producer-id-beyond-block-advice = { step-stop-exposed } { step-next-block } { step-restart-broker } { plan-do-start-consumers } { step-check-result }
finding-producer-id-shared = Transactional ids { $items } share producer id { $producer }.
finding-producer-id-shared-advice =
    .warning = Resolve any findings in producer_ids first.
    .action = Shut down all but one of these producers cleanly, and start each with a new transactional.id.
finding-producer-ids-missing = { $blockfile } is missing although "{ $transaction }" has a producer id from { $broker }. After a restart, { $broker } would assign the same ids again.
finding-producer-ids-missing-advice = { step-create-block } { step-stop-exposed } { step-next-block } { step-restart-broker } { plan-do-start-consumers } { step-check-result }
finding-producer-ids-refused = kaas cannot parse the producer id block of { $broker }: { $reason } If { $broker } starts with this file, it counts ids from 1 and may reuse them.
finding-producer-ids-refused-advice = { step-save-file } { step-stop-exposed } { step-next-block } { step-restart-broker } { plan-do-start-consumers } { step-check-result }
finding-producer-ids-uneven = The producer id block of { $broker } was edited: nextBlock is { $comes }, not a multiple of { $block }.
finding-producer-ids-uneven-advice = { step-unless-raised } { step-stop-exposed } { step-next-block } { step-restart-broker } { plan-do-start-consumers } { step-check-result }
finding-returning-broker-stays-light = When { $broker } returns it will coordinate { $count ->
    [one] 1 group
   *[other] { $count } groups
}, well below an even share, because others are pinned elsewhere.
finding-returning-broker-stays-light-advice = No action is needed. kaas has no command that moves groups; they spread out as the other brokers restart.
finding-slot-empty = The file of transaction slot { $slot } is empty. kaas reads it as having no transactions.
finding-slot-empty-advice = No action is needed unless the slot was in use.
finding-slot-never-read = kaas does not read this file if its transaction slots are slot-0.json to slot-{ $last }.json.
finding-slot-never-read-advice = { step-print-slots } { step-analyze-slots } { step-old-producer }
finding-slot-refused = kaas cannot parse transaction slot { $slot }: { $reason } Requests for its transactional ids fail with COORDINATOR_NOT_AVAILABLE.
finding-slot-refused-advice = { step-save-file } { step-correct-slot } { step-check-result }
finding-transaction-group-elsewhere = Offsets that transaction "{ $transaction }" commits for group "{ $group }" will not be stored: the transaction is on { $coordinator ->
    [nobody] no broker
   *[other] { $coordinator }
} and the group on { $owner ->
    [nobody] no broker
   *[other] { $owner }
}.
finding-transaction-group-elsewhere-advice =
    .warning = Do not call commitSync() without arguments. It commits everything that poll() returned, and a crash or an abort then loses the records outside the transaction.
    .action = After each commitTransaction(), have the consumer call commitSync(offsets) with the offsets given to sendOffsetsToTransaction(), and make processing tolerate duplicates.
    .note = This is a kaas defect.
finding-staged-offsets-stranded = Group "{ $group }" has staged offsets of { $missing ->
    [id] producer { $producer }
   *[none] transactional id "{ $transaction }"
} that no transaction will settle: { $items }. kaas settles them only if one broker coordinates both. { $variant ->
    [ahead] The application restarts without them, and repeats or skips records.
   *[behind] A later commit of that producer can store them over newer offsets.
}
finding-staged-offsets-stranded-advice = { step-stop-stranded } { step-save-file } { step-list-stranded } { step-replace-group } { step-same-coordinator } { plan-do-start-consumers } { step-check-result }
finding-transaction-in-wrong-slot = Transactional id "{ $transaction }" is stored in slot { $slot }, but with { $slots } slots kaas looks for it in slot { $right }.
finding-transaction-in-wrong-slot-advice = { step-print-slots } { step-analyze-slots } { step-old-producer }
finding-transaction-ongoing = Transaction "{ $transaction }" on { $coordinator ->
    [nobody] no broker
   *[other] { $coordinator }
} { $age ->
    [unknown] is open; its age cannot be determined from this snapshot
   *[other] has been open for at least { $duration }
}. Its timeout is { $timeout } s.
finding-transaction-ongoing-advice =
    .action = If in doubt, analyze a new snapshot 10 s after the transaction's timeout.
    .note = kaas has normally aborted it by then.
finding-transaction-overdue = Transaction "{ $transaction }" on { $coordinator ->
    [nobody] no broker
   *[other] { $coordinator }
} has been open for at least { $duration }. It should have been aborted within 10 s after its timeout of { $timeout } s.
finding-transaction-overdue-advice =
    .action = If a second snapshot shows the same, check that the coordinator is running and can write to the volume.
    .note = { $fencesLikeKafka ->
    [no] In kaas, restarting the producer does not abort the transaction.
    [yes] Restarting the producer also aborts the transaction.
   *[maybe] Restarting the producer may not abort the transaction.
}
finding-transaction-owes-markers = Transaction "{ $transaction }" is in { $state }, { $count ->
    [0] and its coordinator has yet to complete it.
   *[other] with markers pending for { $items }.
}
finding-transaction-owes-markers-advice = { step-await-retry } { step-read-marker-log }
finding-transaction-stuck-prepared = Transaction "{ $transaction }" is in { $state } without partitions, a state that kaas may never complete by itself. Its producer gets CONCURRENT_TRANSACTIONS.
finding-transaction-stuck-prepared-advice =
    .action = If a second snapshot shows the same, stop the producer and start it with a new transactional.id.
    .note = A restart with the same id does not clear the state.
finding-transaction-without-timeout = Transaction "{ $transaction }" is open without a { $missing ->
    [start] start time
   *[other] timeout
}, so it never times out.
finding-transaction-without-timeout-advice =
    .warning = A commit would also commit the abandoned records.
    .action = If its producer is gone, start one with the same transactional.id, send a record, flush, and call abortTransaction().
finding-upgrade-hides-offsets = An upgrade of kaas hides the offsets of group "{ $group }", because later releases look for them in { $target }.
finding-upgrade-hides-offsets-advice = { step-stop-for-upgrade } { step-rename-after-upgrade } { plan-do-start-consumers }

# The steps of that advice. volume/findings/remedy.rs lists them in the same order.

step-recompute = Create and delete a topic, which makes the controller write a new assignment.
step-stop-for-move =
    .action = Stop the consumers that must not skip records.
    .note = A new assignment can move their groups, and a move can rewind or erase the offsets of a running group.
step-restart-controller =
    .action = Restart the controller, { $broker }.
    .note = guard saves the offsets, and fails if any are lost.
step-unless-failover = Skip this if the controller stopped less than 30 s before the snapshot.
step-restart-silent-controller =
    .warning = If writes to the volume have failed, repair it and let the groups commit again first. Until then, a restart can lose offsets that exist only in memory.
    .action = Restart the controller, { $coordinator }.
    .note = guard saves the offsets, and fails if any are lost.
step-stop-for-controller =
    .action = Stop the consumers of all groups.
    .note = The restart of the controller moves groups, and a move can rewind or erase the offsets of a running group.
step-moves = Groups that work now can move too ({ $count }): { $items }.
step-moves-unknown = The input does not show which other groups move.
step-check-result = Check again after a minute, with consumers running.
step-whole-copy = Take a complete snapshot, and analyze that.
step-save-file = Save a copy of { $path }.
step-start-broker =
    .either = Either move the groups to running brokers
    .or = Or bring { $broker } back
    .action = Start { $broker }.
    .note = This command only shows the events of its pod, which say why it is down. Its start also causes a new assignment, which can move groups.
step-find-assignment =
    .warning = Do not restart brokers.
    .action = Check whether the volume has assignment.json.
    .note = With storage.controlPlane.enabled it is in /cluster. Go on only if it is missing there too.
step-confirm-refused =
    .warning = Do not restart brokers.
    .action = Take a second snapshot, and go on only if it shows the same error.
step-wait-for-rehash = Wait for low traffic, because most groups placed by hash will move.
step-wait-for-rebalance = Wait for low traffic, because the group may rebalance once.
step-unless-restarting = If { $broker } is restarting, check again in 90 s. Otherwise go on, to have its groups reassigned.
step-check-frozen =
    .action = Check the pod of { $broker }.
    .note = Go on only if it is not Ready and these groups should be consuming.
step-check-not-ready =
    .action = Check the pod of { $broker }.
    .note = Go on only if it is still not Ready, and is not just starting or stopping.
finding-broker-not-answering = { $broker } is Ready, but did not answer /healthz when other brokers did. It may be frozen or overloaded.
finding-broker-not-answering-advice =
    .action = Look for failed probes in the events of the pod of { $broker }, and take another snapshot.
    .note = A busy broker can miss one request. A frozen one stops being Ready within a minute.
step-delete-pod =
    .warning = Do not use --force. The groups fail over only when the process of the broker has ended.
    .action = Delete the pod of { $broker }.
    .note = guard saves the offsets, and fails if any are lost.
step-unless-just-ready = Skip this if the pod became Ready only seconds before the snapshot.
step-replace-ready-pod =
    .action = Delete the pod of { $broker }, so that the broker starts again.
    .note = guard saves the offsets, and fails if any are lost.
step-stop-exposed =
    .action = Stop the consumers of the broker's groups, and of the groups that are placed by hash.
    .note = The restart can move these groups, and a move can rewind or erase the offsets of a running group.
step-stop-named =
    .action = Stop the consumers of { $whose }.
    .note = The restart can move these groups, and a move can rewind or erase the offsets of a running group.
step-confirm-fence =
    .action = Take a second snapshot, in case the assignment changed during this one.
    .note = Go on only if the error remains.
step-remove-fence =
    .action = Remove only the "fence" field from a copy of the file, and put that back.
    .note = That field names the assignment under which the file was written, and rejects commits under an older one. No restart is needed.
step-correct-fences =
    .action = Correct the JSON at the finding's position in a copy of the file, and put that back.
    .note = Brokers reread the file every 2 s.
step-correct-slot =
    .warning = Do not empty the file, which would leave its transactions open.
    .action = Correct the JSON at the finding's position in a copy of the file, and put that back.
    .note = No restart is needed.
step-stop-consumers =
    .condition = { step-unless-consuming }
    .action = Stop the consumers of "{ $group }".
step-repair-offsets =
    .warning = Do not delete the file: the group would start where its reset policy says, and skip or repeat records.
    .action = Correct a copy of the file, or take it from an earlier snapshot, and put that back.
step-remove-byte-order-mark = Remove the byte order mark.
advice-byte-order-mark = { step-stop-consumers } { step-save-file } { step-remove-byte-order-mark } { step-stop-exposed } { step-restart-coordinator } { plan-do-start-consumers } { step-check-result }
step-wrap-offsets = Wrap the file's content in {"{"}"offsets":…{"}"}.
step-stop-hidden =
    .condition = Skip all of these steps if { $escapesFileNames ->
        [yes] {""}
       *[maybe] all brokers stay on kaas 0.3.7, or if{" "}
    }"{ $group }" was deleted on purpose.
    .action = Stop the consumers of "{ $group }".
step-rename-offsets =
    .action = { $escapesFileNames ->
        [yes] Give the file its new name.
       *[maybe] Once all brokers run kaas 0.3.63 or later, give the file its new name.
    }
    .note = This fails if the group has committed under that name meanwhile. It may then have skipped records, so restore its offsets from an earlier snapshot.
step-stop-for-upgrade =
    .condition = Skip all of these steps unless you are about to upgrade kaas.
    .action = Stop the consumers of "{ $group }" before the upgrade.
step-rename-after-upgrade =
    .warning = Keep them stopped until this is done, or they start from auto.offset.reset.
    .action = Once all brokers run kaas 0.3.63 or later, give the file its new name.
step-restart-coordinator =
    .action = Restart the group's coordinator, which caches offsets.
    .note = guard saves the offsets, and fails if any are lost.
step-create-block =
    .action = Check that the volume lacks { $path } too.
    .note = If it has the file, the snapshot is incomplete, and nothing needs a repair.
step-unless-raised = Skip this if nextBlock was raised, and not lowered.
step-next-block =
    .action = Raise nextBlock.
    .note = It must be a multiple of 1000 far above any number that { $broker } has assigned, including to idempotent producers.
step-restart-broker =
    .action = Restart { $broker }, which reads nextBlock only at startup.
    .note = guard saves the offsets, and fails if any are lost.
step-confirm-directory = Confirm that { $path } is a directory.
step-rename-directory =
    .warning = Do not restart the coordinator until the group has committed again.
    .action = Rename the directory.
step-restart-producer =
    .action = If its producer is gone, start one with the same transactional.id.
    .note = Its InitProducerId aborts the transaction.
step-unless-consuming = Skip all of these steps if "{ $group }" is consuming normally, because its next commit rewrites the file.
step-rename-directory-now =
    .action = Rename the directory.
    .note = No restart is needed. A coordinator that has not cached the group then starts it from auto.offset.reset.
step-find-members = Find the consumers of "{ $group }".
step-id-not-empty = Choose a group.id that is not empty.
step-id-without-slash = Choose a group.id without a slash.
step-id-shorter = { $escapesFileNames ->
    [yes] Choose a shorter group.id.
   *[no] Choose a shorter group.id, before the coordinator restarts.
}
step-stop-stranded =
    .action = Stop the consumers of "{ $group }", and the producers that commit for it.
    .note = If they still ran when this snapshot was taken, analyze a new one and follow its steps.
step-list-stranded =
    .action = { $which ->
        [commit] List the offsets to resume from. The list has the staged ones, because the producer's last transaction has committed.
       *[other] List the offsets to resume from. The list has only the stored ones, because the staged ones may have been aborted. Replace each ? with an offset.
    }
    .note = Edit the list if the application's committed output ends elsewhere. A higher offset skips records, and a lower one repeats them.
step-replace-group =
    .warning = The next step also removes the metadata text of the offsets. If its reset fails, repeat it before you start any consumer.
    .action = Delete "{ $group }", which removes the staged offsets, and commit that list.
    .note = This waits until the group has no members.
step-same-coordinator =
    .action = { $suffix ->
        [none] Check that the producer's transactional.id has the same coordinator as "{ $group }".
       *[other] Add the suffix "-{ $suffix }" to each transactional.id that is reported for "{ $group }". One broker then coordinates both.
    }
    .note = A restart, a scaling or a removed pin can separate them again. A new id needs its own ACLs, and does not fence a producer that still has the old one.
step-switch-id =
    .action = Commit the offsets of the processed records under the new id before you switch to it.
    .note = A new id has no offsets.
step-keep-directory = Keep the directory that has the offsets file of "{ $group }".
step-or-other-id =
    .either = Either keep the group id
    .or = Or change the group id
    .warning = A new id has no offsets, so commit the offsets of the processed records under it before switching.
    .action = Give the group's consumers a group.id without a slash.
step-save-marker = Save the marker { $path } as evidence.
step-keep-marker =
    .warning = Do not delete the file yet. It may be the only record of the transaction's outcome.
    .action = Save { $path }.
step-delete-marker = Once they are not stuck, delete { $path }, which kaas never removes.
step-confirm-empty =
    .action = Confirm that { $path } is still empty.
    .note = It is named PRODUCER_ID-EPOCH, which identifies the transaction.
step-check-stuck = Check whether read_committed consumers of the transaction's partitions are stuck.
step-write-marker =
    .action = If they are, have the producer write a new marker.
    .note = The same producer must write to these partitions and { $which ->
        [any] commit or abort as the marker does
       *[other] { $which }
    }, which also decides the earlier records.
step-await-retry =
    .warning = Hold any rollout.
    .action = Take a new snapshot in a minute.
    .note = The coordinator retries every 10 s.
step-read-marker-log =
    .action = If markers are still pending, read the log.
    .note = Look for "txn marker" on the transaction's coordinator.
step-print-slots =
    .warning = Do not move entries between the files, and do not change their number.
    .action = Print the real number of slots, the files over which kaas spreads transactional ids.
step-analyze-slots = Analyze the volume again with that number (--transaction-slots, or the page's Snapshot tab).
step-old-producer = If the finding remains, make sure that no old instance of the producer is running.

# The verdict on a volume.

verdict-healthy = Healthy: no errors or warnings
verdict-healthy-if-alike = No errors or warnings, if this release of kaas behaves like the newest model
verdict-inactive-broker = A broker has no recent commits, so its groups are idle or it is frozen
verdict-unlisted-broker = A broker is not listed, so it is restarting or was removed
verdict-incomplete = No errors or warnings, but some checks could not run
verdict-damaged = The snapshot is damaged, which can cause such problems by itself.
verdict-unknown = The input is incomplete, so some checks could not run
verdict-worst = { $problem ->
    [no-broker] No broker is alive{ $affected }
    [no-assignment] assignment.json is missing, so a restarted broker serves no group
    [bad-assignment] assignment.json is invalid, so a restarted broker serves no group
    [unread-assignment] assignment.json could not be read
    [ignored-assignment] Brokers ignore assignment.json, so groups cannot fail over
    [old-assignment] assignment.json is older than the assignment that brokers use
    [offline] Commits fail on offline offsets partitions{ $affected }
    [below-min-isr] Commits fail on offsets partitions below min.insync.replicas{ $affected }
    [no-coordinator] No coordinator for { $groups }
    [fenced] Every commit fails for { $groups }
    [hidden-offsets] kaas does not find the offsets of { $groups }
    [upgrade] An upgrade of kaas would hide the offsets of { $groups }
    [bad-offsets] kaas cannot load the offsets of { $groups }
    [conflicting-pins] Conflicting pins can interrupt { $groups }
    [bad-slot] A damaged transaction slot can block read_committed consumers
    [stuck-transaction] A stuck transaction can block read_committed consumers{ $affected }
    [wrong-slot] A transaction in the wrong slot can duplicate records{ $affected }
    [producer-ids] Reused producer ids can make brokers drop records
    [shared-producer-id] Producers that share an id can lose records
    [unread-folder] A folder of the volume could not be read
    [not-ready] A broker is not Ready and has not failed over{ $affected }
    [no-heartbeats] A broker gets no heartbeats, and refuses writes
    [not-answering] A Ready broker does not answer
    [not-reloading] A broker has not loaded the present assignment.json
    [listed-dead] A broker is Ready, but stays listed as dead
    [frozen] A broker may be frozen{ $affected }
    [unstored-commits] Commits may not be stored{ $affected }
    [stranded-offsets] Offsets of a transaction are staged but not stored{ $affected }
    [offsets-directory] A directory keeps commits from being stored{ $affected }
    [draining] The exit of a draining broker can interrupt { $groups }
    [markers] A pending transaction can block read_committed consumers{ $affected }
    [owed-markers] A transaction is waiting for its markers, and can block read_committed consumers{ $affected }
    [no-timeout] A transaction without a timeout can block read_committed consumers{ $affected }
    [invalid-offsets] Committed offsets look wrong for { $groups }
    [unfenced] A stale coordinator could overwrite the offsets of { $groups }
    [broker-twice] A broker is listed twice, so the next assignment can interrupt groups
    [repeated-pins] assignment.json has duplicate pins for { $groups }
    [empty-id] A pinned group has an empty id
    [group-ids] Group ids are unsafe as file names{ $affected }
    [producer-files] A damaged or edited producer file can drop or duplicate records
    [unread-slot] An unused transaction slot file can block read_committed consumers
    [unread-file] A file of the volume could not be read{ $affected }
    [stopped] Lag is not being consumed in { $groups } without members
    [lag-skewed] Lag is unevenly spread in { $groups }
    [unassigned] Partitions have no consumer in { $groups }
    [under-replicated] Offsets partitions are under-replicated{ $affected }
    [topic-offline] Partitions are offline{ $affected }
    [topic-below-min-isr] Partitions below min.insync.replicas refuse writes{ $affected }
    [replicas] Topics are under-replicated
    [no-redundancy] Offsets partitions cannot tolerate a broker failure{ $affected }
    [few-replicas] Topics have too few replicas, and may refuse writes{ $affected }
    [mismatch] The tables disagree on the coordinator of { $groups }
    [rebalancing] A rebalance is in progress in { $groups }
    [skewed] Coordinators are unevenly spread over the brokers
    [no-commits] Commits have stopped for { $groups }
    [quorum] The controllers have no quorum
    [controller] A controller is down or behind
    [reassignment] A reassignment of partitions is running
    [dangerous-setting] A setting puts records at risk
   *[idle] Members have no partitions in { $groups }
}
verdict-groups = { $count ->
    [one] 1 group
   *[other] { $count } groups
}
verdict-affected = { $count ->
    [0] {""}
   *[other] , affecting { $groups }
}
verdict-finding = { $rest } ({ $code }{ $place })
verdict-place = {" "}at { $place }
verdict-affected-groups = The groups include { $items }.
verdict-named = { $count ->
    [1] group "{ $group }"
   *[other] "{ $group }" and "{ $other }"
}
start-needs-producer-ids =
    .action = Repair { $path } before { $broker } starts or restarts, or it can reuse producer ids.
    .note = Write {"{"}"nextBlock":N{"}"}, with a multiple of 1000 far above any number that it has assigned.
start-needs-offsets =
    .action = Repair { $path }{ $count ->
    [0] {""}
    [one] {" "}and 1 more offsets file
   *[other] {" "}and { $count } more offsets files
} before { $broker } starts.
    .note = Otherwise a group that returns to it can stall, or start from auto.offset.reset and skip or repeat records.
move-needs-offsets =
    .action = Repair { $path }{ $count ->
    [0] {""}
    [one] {" "}and 1 more offsets file
   *[other] {" "}and { $count } more offsets files
} before the groups are reassigned.
    .note = kaas cannot load such a file, so after the move its group stalls, or starts from auto.offset.reset and skips or repeats records.
advice-after = { $first } { $rest }
verdict-removed = No longer listed, after a scale-down or while a pod is replaced: { $items }.
verdict-counts = { $alive } of { $brokers ->
    [one] 1 broker
   *[other] { $brokers } brokers
} alive; { $groups ->
    [one] 1 group
   *[other] { $groups } groups
}{ $unserved ->
    [0] {""}
   *[other] , { $unserved } without a coordinator
}.
verdict-assignment = Assignment v{ $version }, written by { $broker } at { $time }.
version-known = The brokers run kaas { $version }.
version-later = The brokers run kaas { $tag }, which is later than any model. It is judged as { $version }.
verdict-later-fields = The files have fields that no modelled release of kaas writes, and those can hide a problem. Update kaas-orrery, or accept that with --kaas-version.
version-contradicted = This is judged as kaas { $version }, as given with --kaas-version. That contradicts the image tag { $tag }.
version-open = The brokers may run any release of kaas from { $oldest } to { $version }, so the risks of all of them count. { $state ->
    [between] Their own release is not modelled.
    [mixed] They do not all run the same one.
   *[unknown] Give the release with --kaas-version, or in the page under Diagnose > Snapshot.
}
verdict-no-assignment = Coordinators are unknown without a valid assignment.json.
verdict-time = State as of { $time }. A failure in the minute before may not show yet.
verdict-now-too-early = The given snapshot time was ignored, because the volume was written after it.
verdict-no-offsets = Not checked: offsets. Groups are pinned, but none has an offsets file. Unless no group has committed yet, the snapshot is partial or the offsets are lost; list __consumer_offsets on a broker.
verdict-no-writes = Not checked: frozen brokers. Nothing was written in the { $duration } before the snapshot time. Unless all groups are idle, check the pods and the shared volume.
verdict-no-healthz = No answer to /healthz came from { $items }, so a frozen broker or missing heartbeats can go unseen. Check that no NetworkPolicy blocks the health port between the brokers.
verdict-no-times = Not checked: frozen brokers and recent transaction timeouts. The files' modification times are missing, or do not match generatedAt in assignment.json. kaas-orrery copy saves them.
verdict-no-file-times = Not checked: frozen brokers. The files' modification times are missing, or do not match generatedAt in assignment.json. kaas-orrery copy saves them.

# Why a group is coordinated where it is.

explain-not-stored = Commits of this group are confirmed but not stored if kaas uses the id as a file name, and { $reason ->
    [nul] this id contains a NUL character
    [long] this id is longer than { $limit } bytes
   *[slash] the slash in this id names a directory that kaas does not create
}. The offsets are lost when the coordinator restarts or changes. Use another group.id, and commit the offsets of the processed records under it before switching.
explain-stored-elsewhere = If kaas uses the id as a path, commits of this group are confirmed but either not stored or written over another file. Use a group.id without a slash, and commit the offsets of the processed records under it before switching.
explain-refused = Commits of this group fail with INVALID_GROUP_ID, because its id is longer than { $limit } bytes as a file name. Each /, % and NUL counts three times. Use a shorter group.id.
explain-unknown-group = The volume has no pin and no offsets for this group. Check the spelling: any id has a coordinator.
explain-transactional-offsets = The volume has transactions. If this group commits with sendOffsetsToTransaction(), kaas loses the commit without an error when the transaction has another coordinator, and the group only looks idle. After each commitTransaction(), call commitSync(offsets) with the offsets given to sendOffsetsToTransaction(). Without arguments, commitSync() commits everything that poll() returned, and a crash or an abort then loses the records outside the transaction.
explain-idle = The group last stored a commit under assignment v{ $version }; the current one is v{ $assignment }. It may be idle.
explain-offsets-not-loaded = { $loadsOnUse ->
    [no] After a move or a coordinator restart, OffsetFetch answers -1 until a member joins. A commit or offset reset before that join erases the stored offsets of all other partitions. Auto-commit can cause this.
    [yes] A broker keeps its cache of the offsets after the group has moved away. If the group returns, a commit or offset reset before any member has joined rewinds the other partitions to that cache.
   *[maybe] After a move or a coordinator restart, a commit or offset reset before any member has joined can rewind or erase the stored offsets of all other partitions. Auto-commit can cause this.
}

# Steps of a plan and what it assumes.

plan-verdict-none = No group changes coordinator
plan-verdict-unknown = No known group changes coordinator, but the input is incomplete
plan-kill-pauses = A kill also pauses the records of the partitions that the broker leads, for all groups, until they have new leaders.
plan-ends-elsewhere = { $count ->
    [one] 1 group ends
   *[other] { $count } groups end
} up on a different broker.
plan-missing-volume = The input is only assignment.json, without offsets files, so unpinned groups and all partitions are unknown. Use the whole volume.
plan-missing-files = The snapshot of the volume is incomplete, so groups may be missing. Run kaas-orrery analyze for the cause, and take a new snapshot.
plan-missing-activity = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} counted as inactive, but may have consumers: kaas does not store a commit of unchanged offsets. Use --active all or --active FILE.
plan-excluded-activity = --active leaves out { $count ->
    [one] 1 group that may have consumers
   *[other] { $count } groups that may have consumers
}. Omit it, or list the active groups in a file.
plan-missing-partitions = The unconsumed time of { $count ->
    [one] 1 rebalance
   *[other] { $count } rebalances
} is unknown, because the group has no readable offsets to count its partitions from. Assume a number with --partitions N.
plan-missing-outage = A step leaves groups without a coordinator for an unknown time. Keep at least one broker running.
plan-consumers = Each active group has { $count ->
    [one] 1 consumer
   *[other] { $count } consumers
} (heartbeat.interval.ms={ $heartbeat }, session.timeout.ms={ $session }, max.poll.interval.ms={ $poll }) and reads the partitions that it has offsets for.
plan-assume-partitions = A group without offsets reads { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}.
plan-assume-sigterm = Restarted brokers get SIGTERM, which kaas handles like a crash. They stay in the broker list.
plan-assume-replaced = Restarted pods get SIGTERM and leave the broker list, which also moves unpinned groups of other brokers.
plan-assume-down = Brokers that go down get SIGKILL and stay down.
plan-assume-sigkill = Killed brokers get SIGKILL and stay down until their groups have moved.
plan-assume-drain = Draining is hypothetical: kaas 44f5471 exits before it announces a drain.
plan-assume-removed = A removed broker leaves the broker list at once. If kaas first lists it as dead, unpinned groups move again at the next assignment.
plan-assume-settled = Consumers rejoin before the next step and can reach a broker as soon as it starts. The lowest running broker replaces a stopped controller. Brokers that are already down stay down.
plan-consumers-range = { $field ->
    [count] The number of consumers
    [heartbeatIntervalMs] heartbeat.interval.ms
    [sessionTimeoutMs] session.timeout.ms
    [maxPollIntervalMs] max.poll.interval.ms
   *[partitions] The number of partitions
} must be an integer from { $low } to { $high }, found { $found }.
plan-consumers-heartbeat = heartbeat.interval.ms must be lower than session.timeout.ms.
plan-metric = { $metric ->
    [moved] moves
    [touched] groups that move
    [unserved] groups without a coordinator
    [unowned] partition-seconds unconsumed
   *[recovery] seconds to recover
}
plan-limit-invalid = Invalid --fail-on limit "{ $value }"; expected { $known }. Quote it in a shell.
gate-frozen-brokers = Check that these brokers respond: { $items }.
gate-no-offsets = The volume has no offsets files, so groups may be missing. Check that the snapshot includes the files in __consumer_offsets.
gate-no-listed-group = None of the groups listed as active is on the volume. Check the ids, and that the list is from this cluster.
coverage-groups = Groups: { $count }.
coverage-plan = Groups: { $count }. Steps: { $steps }.
plan-limit-passed = Within the limit on { $metric }: { $value }, at most { $limit } allowed.
plan-limit-exceeded = Over the limit on { $metric }: { $value }, at most { $limit } allowed.
plan-limit-unknown = Cannot check the limit on { $metric }. { $reason }
plan-wrong = With { $rule }={ $variant }: { $than ->
    [same] the same number of moves
   *[other] { $moves } instead of { $instead } moves
}{ $served ->
    [all] .
   *[other] ; groups without a coordinator: { $unserved }.
}
plan-wrong-unknown = With { $rule }={ $variant }: too many groups to simulate.
plan-order-better = The order { $order } needs { $moves } instead of { $instead } moves, the fewest of { $which ->
    [all] all { $orders } orders
   *[other] { $orders } orders tried
}.
plan-order-best = No restart order needs fewer moves ({ $which ->
    [all] all { $orders }
   *[other] { $orders }
} tried).

# The answer of a plan.

plan-answer-go = Go: { $rest }
plan-answer-unknown = Cannot tell whether the change is safe: { $rest }
plan-answer-accepted = { $rest }, apart from what is ignored
plan-answer-proposal = A proposal, not kaas { $version } ({ $rules }). { $rest }
plan-proposal-limit = For the steps on a running cluster, make the plan without the changed rules.
plan-answer-exposed = { verdict-groups } can lose offsets if consumers keep running
plan-answer-all-exposed = All { $count } groups can lose offsets if consumers keep running
plan-answer-hold = Hold: { $rest }
plan-unfinished-rollout = Kubernetes has not finished a change of the StatefulSet, so it may restart a pod at any time.
plan-do-resolve-hold =
    .action = Analyze the snapshot, and follow the steps of that answer.
    .note = Then plan again from a new snapshot.
plan-recovery-omits = Times omit pod start-up and DNS, with which a group can need up to 25 s.
plan-answer-no-go = No-go: { $rest }
plan-answer-moves = { $touched } of { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} { $touched ->
    [one] changes
   *[other] change
} coordinator
plan-answer-outage = { $count } of { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} cannot commit during the rollout
plan-answer-offsets = { verdict-groups } with damaged files { $state ->
    [refused] would stall
   *[silent] can lose offsets
}
plan-answer-producer-ids = Producer ids that are in use can be assigned again
plan-answer-only-broker = The only broker cannot restart without downtime
plan-reason-only-broker = Until it is back, no client can produce, consume or commit.
plan-reason-served = Every group has a coordinator after each step{ $count ->
    [0] .
    [one] , with 1 broker down or draining.
   *[other] , with { $count } brokers down or draining.
}
plan-reason-loss = { $loadsOnUse ->
    [no] A commit that reaches a new coordinator before any member has joined erases the group's other offsets.
    [yes] A move rewinds or erases offsets if the new coordinator has a stale cache, or if the old one still takes a commit. A snapshot cannot rule that out.
   *[maybe] A commit that reaches a new coordinator before any member has joined can rewind or erase the group's other offsets.
}
plan-reason-transactions = An open transaction can also lose its offsets when a coordinator changes.
plan-separated = These groups can end up on another broker than their transactional id, so that kaas no longer stores the offsets of their transactions: { $items }.
plan-answer-separated = A move can separate a group from its transactional id
plan-reason-separated = Stopping the consumers does not prevent that. Analyze a new snapshot once they run again.
plan-unseen-transactions = A move can separate a group from a transactional id that commits for it, and kaas then stores none of those offsets. Between transactions, a snapshot does not show which ids those are, so analyze a new one once the applications run again.
upgrade-warning = If this upgrades kaas from 0.3.7, it hides the offsets of { $items }. Follow the steps of upgrade-hides-offsets in the analysis of a snapshot.
plan-reason-stopped = These groups have not committed for 75 s. A running consumer without new records looks the same, so they must still be stopped.
plan-reason-further = Some of the groups move only if a pod briefly leaves the broker list.
plan-reason-outage = The step “{ $action }” leaves { verdict-groups } without a running coordinator.
tables-plan-reason-outage = The step “{ $action }” leaves the offsets partitions of { verdict-groups } offline or below min.insync.replicas.
plan-reason-offsets = A new coordinator cannot load the offsets of { $items }. { $state ->
    [refused] It refuses their requests until the files are repaired.
   *[silent] Their consumers then start from auto.offset.reset.
}
plan-unstored = Commits may not be stored for { verdict-groups }, so a move can lose them even with consumers stopped: { $items }.
overview-title = { $label }: { verdict-groups }
overview-notes = Details that need no action
# The same headings, short enough to stand below the name of a group.
overview-label = { $variant ->
    [broker-twice] restart is risky
    [frozen] not committing
    [offsets-directory] commits at risk
    [no-coordinator] no coordinator
    [draining] restart is risky
    [fenced] commits fail
    [producer-files] producer at risk
    [unread-file] not checked
    [conflicting-pins] restart is risky
    [unstored-commits] commits at risk
    [stranded-offsets] stranded offsets
    [markers] pending transaction
    [invalid-offsets] suspect offsets
    [no-broker] no coordinator
    [hidden-offsets] bad offsets file
    [upgrade] upgrade is risky
    [bad-offsets] bad offsets file
    [producer-ids] producer at risk
    [shared-producer-id] producer at risk
    [wrong-slot] producer at risk
    [stuck-transaction] pending transaction
    [owed-markers] pending transaction
    [no-timeout] pending transaction
    [offline] no coordinator
    [below-min-isr] commits fail
    [topic-offline] topic unavailable
    [topic-below-min-isr] topic unavailable
    [stopped] not consumed
    [unassigned] not consumed
    [lag-skewed] lagging
    [under-replicated] restart is risky
    [no-redundancy] restart is risky
    [mismatch] not checked
    [rebalancing] rebalancing
    [skewed] uneven load
    [idle] uneven load
    [ignored-assignment] restart is risky
    [old-assignment] restart is risky
    [no-heartbeats] no writes
    [not-reloading] restart is risky
    [listed-dead] restart is risky
    [not-ready] not committing
    [no-commits] not committing
    [lag] lagging
    [stalled] not consumed
   *[other] warning
}
overview-not-committing = Not committing
step-three-voters = Add controllers until the quorum has three voters.
step-find-offsets = Analyze each snapshot to see why it lacks the offsets of the group.
plan-heading-change = Change the plan
plan-heading-repair = Repair the damaged files
plan-heading-replicas = Prepare the replicas
plan-heading-check = Check the cluster
plan-heading-again = Plan again
plan-heading-run = Carry out the plan
plan-reason-producer-ids = A broker that starts takes the next id from its file in producer_ids. That file is missing, damaged or too low for { $items }.
plan-reason-times = This snapshot lacks the modification times that would show a frozen broker.
plan-cost-scope = If the consumers keep running
plan-cost-touched = Groups that change coordinator
plan-do-keep-running = Change the plan, so that at least one broker keeps running.
plan-do-accept-downtime =
    .action = Choose a time at which all clients can wait for the broker.
    .note = Only a second broker could avoid that.
plan-do-repair-offsets =
    .warning = Skip groups that consume normally, which rewrite their files.{ $restart ->
        [0] {""}
       *[1] {" "}Stop the others until their coordinator has restarted.
    }
    .action = Repair or restore the offsets files of { $whose }.
plan-do-repair-some = The command repairs only { $count } of the files.
plan-do-repair-producer-ids =
    .action = Repair the producer ids, or brokers can reuse them.
    .note = Write {"{"}"nextBlock":N{"}"} to { $items }, with a multiple of 1000 far above any number that the broker has assigned.
plan-do-resolve =
    .action = Resolve the remaining errors ({ $count }).
    .note = Then plan again from a new snapshot.
plan-do-find-broker =
    .action = Check that the broker without recent commits responds.
    .note = The findings name it.
plan-do-check-brokers = Check that every broker responds, or take a new snapshot with tar on a broker.
plan-do-stop-consumers =
    .action = Stop the consumers of { $whose }.
    .note = guard waits until they have not committed for 75 s.
plan-do-stop-all =
    .action = Stop the consumers of all groups.
    .note = The next step can make any group load its offsets anew, so guard waits until none has committed for 75 s.
step-load-offsets =
    .action = If a group uses assign(), join it once with this command.
    .note = { $loadsOnUse ->
    [no] Until a join, kaas gives such consumers no offsets.
    [yes] A join makes its coordinator read the offsets file again, in case its cache is stale.
   *[maybe] Until a join, kaas can give such consumers stale offsets, or none.
}
plan-do-check-certificate =
    .action = If a listener uses TLS, check that each new broker's certificate matches its name.
    .note = { $reloadsCertificates ->
        [yes] If it does not, renew the certificate. The broker loads it within 20 s.
       *[maybe] If it does not, renew the certificate. Restart that broker if it keeps serving the old one.
        [no] If it does not, renew the certificate and then restart that broker, which loads it only once.
    }
plan-do-start-consumers = If no step has failed, start the consumers again.
plan-repairs = This restart repairs that.
plan-do-restart = Restart { $count ->
    [one] broker { $brokers }.
   *[other] the brokers { $batch } at a time: { $brokers }.
}
plan-do-guard = Each line saves the offsets, waits for the broker, and fails if anything got worse.
plan-do-changes =
    .action = { $count ->
    [one] Make the change with this line.
   *[other] Make the changes in the plan's order, each with this line.
}
    .note = It saves the offsets, waits for the cluster, and fails if anything else got worse.
plan-do-scale =
    .action = Scale to { $count ->
    [one] 1 broker
   *[other] { $count } brokers
}.
    .note = CHART must be the installed version, because another one replaces every pod. Set broker.replicaCount in your file of values too, or the next upgrade undoes it.
plan-do-whole-input = Add what the input lacks, and plan again.
plan-do-again = After the repairs, take a new snapshot, and plan again from that.
plan-gate-exceeded = the plan is over the limit on { $metric }: { $value }, at most { $limit } allowed
plan-gate-unknown = the limit on { $metric } cannot be checked
plan-note-replaced = If each pod briefly leaves the broker list, expect { $moves ->
    [one] 1 move
   *[other] { $moves } moves
}.
plan-note-inactive = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} counted as inactive, but may have consumers: kaas does not store a commit of unchanged offsets.
plan-note-excluded = The active groups leave out { $count ->
    [one] 1 group
   *[other] { $count } groups
} that may have consumers.
plan-note-partitions = The unconsumed time of { $count ->
    [one] 1 rebalance
   *[other] { $count } rebalances
} is unknown, because the group has no readable offsets to count its partitions from.
plan-note-files = The snapshot of the volume is incomplete, so groups may be missing. Take a new snapshot.

# Invalid JSON arguments.

request-change-kind = A change needs exactly one of: { $known }.
request-scale = Broker "{ $broker }" is not numbered like kaas-0, so the cluster cannot be scaled. Add or remove brokers by name.
request-no-name = A new broker needs a name.
# shared
request-assignment-missing = The volume has no assignment.json, so coordinators cannot be determined.
request-assignment-unreadable = It cannot be read ({ $reason }).
request-member-twice = The member "{ $member }" occurs twice.
worse-do-start-others = If no step has failed, start the consumers again, except those of the groups whose offsets are yet to be restored.
