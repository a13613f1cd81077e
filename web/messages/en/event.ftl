# Each sentence follows the name of the event's broker or client.
event-no-broker = none
event-started = started
event-stopped = stopped
event-draining = started draining
event-disconnected = lost its connection to the controller
event-connected = connected to the controller
event-isolated = was isolated from the cluster
event-rejoined = is no longer isolated
event-registered = registered its address
event-deregistered = was unregistered
event-reports-incomplete = omits { $count ->
    [0] all groups
    [one] 1 group
   *[other] { $count } groups
} from its status reports
event-reports-complete = reports all its groups again
event-elected = became the controller, epoch { $epoch }
event-recomputed = computed assignment { $version }
event-pinned = pinned the group to { $to }
event-pin-empty = wrote a pin without a broker, because none is alive
event-empty-pin-removed = removed the pin that named no broker
event-repinned = moved the pin from { $from } to { $to }
event-unpinned = removed the pin to { $from }
event-written = wrote { $path }
event-write-failed = failed to write { $path }
event-file-removed = deleted { $path }
event-writes-fail = cannot write { $path } from now on
event-writes-work = can write { $path } again
event-assignment-loaded = loaded assignment { $version }
event-assignment-ignored = did not load assignment.json: { $reason ->
    [missing] the file is missing
    [unreadable] the file is invalid
    [stale-epoch] its controller epoch is outdated
   *[not-newer] its version is not newer
}
event-bootstrap-ended = left bootstrap mode
event-group-created = created the group in memory
event-group-lost = dropped the group; new coordinator: { $to }
event-group-dropped = dropped the group from memory
event-group-gained = became the coordinator; previous: { $from }
event-group-deleted = deleted the group
event-group-replaced = replaced the empty group with a classic one, and kept its offsets
event-group-loaded = loaded the group: { $state }, generation { $generation }
event-partition-leader = new leader of { $count ->
    [one] 1 partition
   *[other] { $count } partitions
} of __consumer_offsets: { $to }
event-topic = topic { $topic } { $count ->
    [0] was deleted
    [one] has 1 partition
   *[other] has { $count } partitions
}
event-connection-closed = closed the connection
event-succeeded = completed { $api }
event-error-returned = returned { $error } for { $api }
event-deferred = deferred its response to { $api }
event-request-dropped = dropped a pending { $api } without a response
event-state = { $from } → { $to }, generation { $generation }
event-member-id = issued member id { $member }
event-member-added = added member { $member }
event-member-replaced = replaced static member { $old } with { $member }
event-member-removed = removed member { $member }
event-leader = made { $member } the group leader
event-protocol = selected the protocol { $protocol }
event-join-deadline = waits for members until { $time }
event-no-deadline = continues the rebalance without a timeout
event-group-epoch = raised the group epoch to { $epoch }
event-target-assigned = computed the target assignment of epoch { $epoch } with { $assignor }
event-must-revoke = asked { $member } to revoke { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
event-reconciled = assigned { $count ->
    [one] 1 partition
   *[other] { $count } partitions
} to { $member } in epoch { $epoch } ({ $state })
event-static-left = reserves the partitions of static member { $member }, which has left
event-regex-resolved = resolved the pattern { $regex } to { $count ->
    [one] 1 topic
   *[other] { $count } topics
}
event-group-converted = converted the group to type { $type }
event-offsets-stored = stored { $count ->
    [0] no offsets
    [one] offset { $first }
   *[other] { $count } offsets, including { $first }
}
event-offsets-pending = added { $count ->
    [0] no offsets
    [one] offset { $first }
   *[other] { $count } offsets
} to a transaction
event-offsets-removed = deleted { $count ->
    [one] 1 offset
   *[other] { $count } offsets
}
event-offsets-ignored = ignored the invalid offsets file
event-offsets-unstorable = cannot store offsets: the group id is not a valid file name
event-transaction-committed = committed the transaction's offsets
event-transaction-dropped = dropped the committed transaction's offsets, because the group has moved
event-transaction-stranded = ended the transaction, and left its staged offsets in the group's file
event-transaction-aborted = discarded the aborted transaction's offsets
event-transaction = transaction { $id }: { $from } → { $to }
event-fenced = was fenced by another instance
event-stalled = stalled
event-resumed = resumed
event-subscribed = changed its subscription
event-metadata = received new topic metadata
event-coordinator-found = found its coordinator { $broker }
event-coordinator-lost = lost its coordinator { $broker }
event-must-rejoin = must rejoin: { $broker } is rebalancing the group
event-error-received = got { $error } for { $api } from { $broker }
event-joined-as-leader = joined generation { $generation } as leader
event-joined = joined generation { $generation }
event-client-state = { $from } → { $to } at member epoch { $epoch }
event-misconfigured = did not start: { $setting } must be below session.timeout.ms
event-unsubscribed-assignment = rejected an assignment outside its subscription
event-offset-missing = failed: no valid committed offset, and auto.offset.reset is none
event-closing = is closing, and waits for its last commit
event-left = left the group
event-assigned = was assigned { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
event-revoked = revoked { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}

# Causes
event-cause-command = User action
event-cause-assignment = Assignment { $version }
event-cause-brokers = Alive brokers changed
event-cause-controller = New controller
event-cause-topic = Topic changed
event-cause-poll = Poll of the volume
event-cause-join = Joining the group
event-cause-request = Request { $request }
event-timer = { $timer ->
    [session] Session timeout
    [round] End of the join phase
    [join-phase] End of the join phase
    [initial-delay] Initial rebalance delay
    [sync-deadline] SyncGroup timeout
    [rebalance-timeout] Rebalance timeout
    [join-timeout] JoinGroup timeout
    [sync-timeout] SyncGroup timeout
    [expiry] Offset expiry check
    [loaded] Offsets partition loaded
    [write-timeout] Write timeout
    [arrival] Delayed request arrives
    [broker-session] Broker session timeout
    [lease] Election of the controller
    [controller-grace] Controller grace period
    [preferred-leader] Preferred leader election
    [reaper] Transaction timeout check
    [metadata] Metadata refresh
    [poll] Call to poll()
    [client-session] No heartbeat response within session.timeout.ms
    [request-timeout] Request timeout
    [max-poll-interval] max.poll.interval.ms exceeded
   *[other] Timer { $timer }
}
