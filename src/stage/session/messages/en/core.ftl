## The lab

# shared
lab-malformed = malformed message ({ $detail })
lab-no-edit = A running lab cannot change its past, rules or system, or skip time. Open a copy to do that.

error-no-members = Group "{ $group }" has no members.

# The placement, state and offsets of one group in a simulation.

inspect-no-assignment = No broker has loaded an assignment.
inspect-source-file = assignment.json
inspect-source-loaded = the assignment that brokers have loaded (version { $version })
inspect-pinned = Pinned to { $broker } in { $source }.
inspect-pin-empty = Its pin in { $source } names no broker.
inspect-not-pinned = Not pinned in { $source }.
inspect-pin-overrides = The pin overrides the hash, which selects { $broker }.
inspect-hash-unused = The selected rule variant does not place groups by hash.
inspect-no-broker-alive = The assignment lists no alive broker.
inspect-slot = FNV-1a { $hash } mod { $brokers } { $brokers ->
        [one] broker
       *[other] brokers
    } = slot { $slot }, { $broker }.
inspect-fallback = { $preferred } is { $health ->
        [draining] draining
       *[dead] dead
    }. { $rule } of [{ $candidates }], so the fallback is { $broker }.
inspect-fallback-rule = { $alive ->
        [one] 1 broker is
       *[other] { $alive } brokers are
    } alive; { $by ->
        [by-slot] slot { $slot } mod { $alive }
        [by-id] its hash mod { $alive }
       *[other] the rule { $by }
    } picks the { $position ->
        [1] first
        [2] second
        [3] third
        [4] fourth
        [5] fifth
        [6] sixth
        [7] seventh
        [8] eighth
        [9] ninth
       *[other] one in place { $position }
    }
inspect-pinned-by-hand = A manual edit pinned it in version { $version }.
inspect-unpinned-in-version = Its pin was removed in version { $version }.
inspect-pinned-at-hash = The controller pins active groups. In version { $version }, with { $brokers } { $brokers ->
        [one] broker
       *[other] brokers
    }, the hash led to { $broker }.
inspect-pinned-before-scaling = The controller pinned it in version { $version }, when the hash over { $brokers } { $brokers ->
        [one] broker
       *[other] brokers
    } led to { $broker }. Pins stay, so scaling in steps can end differently from scaling at once.
inspect-pinned-off-hash = The controller pinned it to { $broker } in version { $version }, with { $brokers } { $brokers ->
        [one] broker
       *[other] brokers
    }, although the lookup's hash selected another.
inspect-pin-emptied = The controller wrote that pin in version { $version }, when no broker was alive.
inspect-empty-pin-ended = Until version { $version }, its pin named no broker.
inspect-pin-moved = The controller moved its pin from { $broker } in version { $version }: { $reason }
inspect-pin-removed = The controller removed its pin to { $broker } in version { $version }: { $reason }
inspect-pin-reason = { $health ->
        [dead] that broker was dead.
        [draining] that broker was draining.
        [alive] no broker reported the group as active.
       *[unlisted] that broker was not in the broker list.
    }
inspect-coordinator-down = { $broker } is down. The group has no coordinator until it starts, or a new assignment moves the group.
inspect-coordinator-unknown = { $broker } is not a broker of this cluster, so consumers find no coordinator.
inspect-answer = FindCoordinator on { $brokers } returns { $broker } (version { $version }).
inspect-answer-none = FindCoordinator on { $brokers } returns no coordinator (version { $version }).
inspect-answer-not-loaded = No assignment is loaded on { $brokers }.
inspect-file-places = The file on the volume places it on { $broker }. { $status }
inspect-file-places-nowhere = The file on the volume gives it no coordinator. { $status }
inspect-file-loaded = Version { $number } is in use.
inspect-file-pending = Brokers have not loaded version { $number } yet.
inspect-file-not-newer = Brokers ignore the file: its assignmentVersion is not above { $number }, which they have loaded.
inspect-file-stale-epoch = Brokers ignore the file: its controllerEpoch is below the current controller's epoch { $number }.
inspect-file-unreadable = assignment.json is missing or invalid. Brokers keep what they last loaded.
inspect-hash-code = The group id's hashCode is { $hash }.
inspect-partition = abs(hashCode) mod { $partitions } = partition { $partition } of __consumer_offsets.
inspect-leader = The leader of partition { $partition } is { $broker }.
inspect-leader-replaces = The leader of partition { $partition } is { $broker }, in place of the preferred leader { $preferred }.
inspect-no-leader = Partition { $partition } has no leader.
inspect-no-eligible-leader = Partition { $partition } has no leader. Only a replica with all its committed offsets can be elected: { $brokers }.
inspect-leader-down = { $broker } is down, but stays the leader until its broker session expires.
inspect-former-leader = Isolated and still acting as coordinator: { $brokers }. Writes there do not commit.
inspect-leader-changed = The leader of __consumer_offsets partition { $partition } changed.
inspect-wait-coordinator = Waiting for a running broker to become the coordinator.
inspect-wait-broker-session = Waiting { $seconds } s more for the election of a new partition leader.
inspect-wait-lease = Waiting { $seconds } s more for a new controller.
inspect-wait-first-join = Not in the memory of { $broker }. Waiting for a consumer to join.
inspect-wait-empty = No members. Waiting for a consumer to join.
inspect-wait-join = Waiting { $seconds } s more for members to join.
inspect-wait-rejoin = Waiting up to { $seconds } s for { $members } to rejoin.
inspect-wait-no-deadline = Waiting for members to rejoin, without a deadline.
inspect-wait-sync = Waiting for the leader, { $leader }, to send the assignment in SyncGroup.
inspect-wait-stable = Generation { $generation }, { $members } { $members ->
        [one] member
       *[other] members
    }.
inspect-wait-target = Group epoch { $epoch } has no target assignment yet. The first heartbeat after the assignment interval computes it.
inspect-wait-revocation = Waiting for { $members } to revoke partitions and acknowledge it.
inspect-wait-heartbeat = Waiting for the next heartbeat of { $members }, which delivers the new assignment.
inspect-wait-static = Waiting for { $members } to return. A static member keeps its partitions until its session expires.
inspect-wait-reconciled = { $count ->
    [one] The only member has its
   *[other] All { $count } members have their
} target assignment.
inspect-wait-poll = { $consumer } is not polling. It exceeds max.poll.interval.ms in { $seconds } s.
inspect-wait-session = { $consumer } sends no heartbeats. Its session expires in { $seconds } s.
inspect-offsets-none = No committed offsets.
inspect-offsets-unknown = The offsets are unknown until a coordinator has loaded the group.
inspect-offsets-partition = Stored in partition { $partition } of __consumer_offsets.
inspect-offsets-in-memory = There is no offsets file. These offsets are lost when the coordinator stops.
inspect-offsets-invalid = The offsets file is invalid. kaas treats it as empty, and the next commit replaces it: { $reason }
inspect-offsets-unreadable = The offsets file is invalid, so commits and fetches fail until it is repaired or removed: { $reason }
inspect-offsets-not-loaded = The coordinator has not loaded the file. OffsetFetch returns -1 until a consumer joins.
inspect-offsets-stale-cache = { $broker } still has this group's offsets in its cache. If the group returns there, a commit before the first JoinGroup { $loss ->
    [erased] erases the offsets that this cache lacks
   *[rewound] rewinds the other partitions
}.
inspect-offsets-fenced = The file's fence is newer than the coordinator's assignment, so commits fail with NOT_COORDINATOR.
inspect-offsets-no-fence = Stored on the shared volume without a fence. A broker with an old assignment can overwrite the file.
inspect-offsets-fence = Stored on the shared volume, fenced at version { $version }, epoch { $epoch }. A broker with an older assignment cannot overwrite the file.

# Sessions that cannot be opened or edited.

session-error-at = Line { $line }, column { $column }: { $reason }
session-problems = { $reasons }
session-no-action = This step no longer exists.
session-no-rule = kaas has no rule "{ $rule }". Its rules are { $known }.
session-no-variant = Rule "{ $rule }" has no variant "{ $variant }". Its variants are { $known }.
session-no-interval = { $rule } must be a number of milliseconds up to { $most }, and not "{ $variant }".
# shared
session-no-change = This would change nothing.
session-unknown-groups = The cluster does not know these groups, so check their spelling: { $groups }.
session-unchanged = Nothing has changed
session-no-replay = An edit simulates the earlier steps again, so they must fit in a scenario: at most 5,000 steps and 1 MiB, and no touch that names a broker.
session-no-new-group = All of these groups already exist.
session-last-broker = A cluster needs at least one broker.
session-other-system = Only { $other } has this action; { $system } has no equivalent.
session-restart-overlap = This rolling restart would overlap another one. Go to the end of that one first.
session-restart-manual = A rolling restart needs automatic recompute, read and sweep. Switch manual mode off first.

request-sent-now = A request that is sent immediately cannot have "{ $field }". Remove that field.

# shared
review-no-condition = A design can fail only on "worse", and not on { $value }.
