## The parts that all answers share

answer-gate = { $status ->
    [passed] Passed
    [failed] Failed
   *[unknown] Cannot tell
}: { $rest }
answer-release = Simulated with kaas { $version }.
answer-sentence = { $rest }.
answer-then = { $first } { $rest }
steps-heading = What to do
step-only-on = Only on { $system }:
step-inline = `{ $command }`
heading-either-case = Then, in either case
step-groups = { $named ->
    [1] { $items }
   *[0] these { $count } groups
}
cost-longest-pause = Longest pause of a partition
cost-unconsumed = Partition-seconds without a consumer
cost-repeated = Records processed twice
cost-skipped = Records skipped
cost-outage = Longest time a group cannot commit
cost-stalled = Partition-seconds stalled
cost-two-owners = Partition-seconds with two owners
cost-lost-offsets = Offsets lost
cost-failed-consumers = Consumers not working at the end
cost-failed-requests = Failed requests
cost-assignments = Assignments
cost-other-consumers = Further consumers
cost-uncommitted = { $count ->
    [one] Start without a committed offset
   *[other] Last of { $count } starts without a committed offset
}
cost-groups-with-lost-offsets = Groups that lost offsets
cost-dropped-offsets = Groups without a transaction's offsets
cost-wrong-offsets = Groups that got wrong offsets
cost-no-broker = Time with every broker down
cost-unconsumed-partitions = Partitions unconsumed at the end
cost-lag = Lag
cost-arrived = Records that arrived
cost-consumed = Records consumed
cost-offsets-at-risk = Groups that can lose offsets
cost-offsets-at-risk-with-assign = The same, if consumers use assign()
cost-idle-brokers = Brokers left without groups
cost-busiest-afterwards = Groups on the busiest broker afterwards
cost-stale-groups = Stale groups left in memory
cost-busiest = Most groups on one broker
cost-dropped-groups = Groups dropped by their own coordinator
cost-listed-stale-groups = Stale groups listed
cost-waiting-consumers = Consumers waiting to join
cost-interrupted = Partition-seconds not processed
cost-not-ended = not ended
cost-can-skip = 0 in this run
cost-range = { $low } to { $high }
cost-rebalances = Rebalances
cost-moves = Coordinator moves
cost-count = { $count }
cost-at-least = at least { $value }
cost-unknown = unknown
cost-name = { $name }
step-variable = ${ $name } is { $name ->
    [RELEASE] the Helm release
    [NAMESPACE] the namespace of the brokers
    [CONTEXT] the kubectl context of their cluster
    [COMMAND_CONFIG] the properties file with your login
    [STATE] /data/__cluster (/cluster with storage.controlPlane.enabled)
    [BOOTSTRAP] a broker's host:port
    [KAFKA_EXEC] the prefix of --exec, such as 'kubectl exec -i kafka-0 --'
    [RESTART] your command that restarts broker $1 (a batch is "$@"), such as 'ssh kafka-$1 sudo systemctl restart kafka'
    [CHANGE] your command that makes the change
    [BROKER] the broker's id
    [FILE] the file's path in the state directory
    [NEW_FILE] that path with %25 for each % of the group id, and %2F for each /
    [GROUP] a group id
    [NEW_GROUP] a group id that is not in use yet
    [TOPIC] a topic
    [PARTITION] a partition number, or several with commas
    [OFFSET] the next offset to read
    [DATETIME] a UTC time, such as 2026-01-31T09:00:00.000
    [OFFSETS_FILE] a CSV file without a header, with lines such as orders,0,42
    [REASSIGNMENT] a file with the new replicas, such as {"{"}"version":1,"partitions":[{"{"}"topic":"orders","partition":0,"replicas":[1,2,3]{"}"}]{"}"}
    [NEXT_BLOCK] that multiple, such as 1000000000
    [EDITED] your corrected copy of the file
    [TLS_HOST] the name under which clients reach the new broker
    [TLS_PORT] the port of the TLS listener
    [DATA_DIR] the broker's directory in log.dirs
    [BACKUP_DIR] a new directory outside log.dirs
    [CHART] the chart in the version that is installed, as a folder or an archive
    [COPY] the path of the snapshot
    [EARLIER] the path of the earlier snapshot
    [BEFORE] the path of the first snapshot
    [AFTER] the path of the second snapshot
    [POD] the name of the broker's pod
    [PRINCIPAL] the consumer's user name
    [CONTROLLER_CONFIG] that controller's properties file, with the settings of your login added
   *[LOGS] the path of the consumers' logs
}.
field-label = { $name ->
    [RELEASE] Helm release
    [NAMESPACE] Namespace
    [CONTEXT] kubectl context
    [STATE] State directory
    [BOOTSTRAP] Broker address
    [COMMAND_CONFIG] Client properties file
    [KAFKA_EXEC] Prefix for Kafka's tools
    [RESTART] Restart command
    [CHANGE] Command for the change
    [BROKER] Broker id
    [POD] Pod
    [PRINCIPAL] User name
    [FILE] File
    [NEW_FILE] New name of the file
    [GROUP] Group id
    [NEW_GROUP] New group id
    [TOPIC] Topic
    [PARTITION] Partitions
    [OFFSET] Offset
    [DATETIME] Time
    [OFFSETS_FILE] Offsets file
    [REASSIGNMENT] Reassignment file
    [NEXT_BLOCK] Next producer id block
    [EDITED] Corrected file
    [TLS_HOST] Name of the new broker
    [TLS_PORT] TLS port
    [DATA_DIR] Data directory
    [BACKUP_DIR] Backup directory
    [CHART] Helm chart
    [COPY] Path of the snapshot
    [EARLIER] Path of the earlier snapshot
    [BEFORE] Path of the first snapshot
    [AFTER] Path of the second snapshot
    [CONTROLLER_CONFIG] Controller's properties file
   *[LOGS] Path of the logs
}
field-kubectl-default = If it is empty, kubectl uses its current one.
field-no-login = If it is empty, the tools connect without a login.
field-release = It replaces $RELEASE. helm list shows it.
field-restart = Your command that restarts broker $1, or a batch "$@". For example: ssh kafka-$1 sudo systemctl restart kafka
field-exec = For example: kubectl exec -i kafka-0 --
urgency-act-now = Act now
urgency-act-soon = Act soon
urgency-foreseen = If the plan is carried out
urgency-wait = Wait, and check again
urgency-check = Check further
urgency-review = Not urgent
urgency-nothing = Nothing to do
urgency-stop = Stop the rollout
urgency-stop-consumers = Stop the consumers first
urgency-continue = Continue the rollout

## Moves, lookups and plans

# What many moves have in common. "state" is one of: draining, dead, gone.
moved-left = { $count ->
    [one] 1 group left
   *[other] { $count } groups left
} { $broker }, which is { $state ->
    [draining] draining.
    [dead] down.
   *[gone] no longer listed.
}
moved-back = { $count ->
    [one] 1 group returned
   *[other] { $count } groups returned
} to { $broker }, which is alive again.
moved-alternates = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because slot { $slot } has a new fallback broker ({ $alive } alive, previously { $before }).
moved-alternates-others = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because slot { $slot } has a new fallback broker.
moved-rows = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because the number of listed brokers changed from { $before } to { $after }.
moved-divisor = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because the hash divisor changed from { $before } to { $after }.
moved-entry-changed = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned to another broker.
moved-entry-lost = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} unpinned from a running broker.
moved-entry-differs = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned to a broker that the hash does not select.
moved-entry-new = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned for the first time.
moved-hash-not-asked = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: hash placement is off.
moved-hash-asked = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} placed by hash again.
moved-nobody-alive = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: no broker is alive.
moved-first-alive = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} a coordinator again, now that a broker is alive.
moved-readable = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} a coordinator, now that assignment.json is valid.
moved-unreadable = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: there is no valid assignment.json.
explain-entry-none = Assignment v{ $version } does not pin the group.
explain-entry = Assignment v{ $version } pins the group to { $broker } (epoch { $epoch }).
explain-entry-several = Assignment v{ $version } has { $entries } entries for the group. Brokers use the first: { $broker } (epoch { $epoch }).
explain-hash = The FNV-1a hash of the group id ({ $bytes ->
    [one] 1 byte
   *[other] { $bytes } bytes
}) is { $hash } ({ $hex }).
explain-slot = { $hash } mod { $divisor ->
    [one] 1 broker
   *[other] { $divisor } brokers
} = slot { $slot }: the preferred broker is { $broker }.
# shared
explain-no-rows = The assignment lists no brokers.
explain-preferred-alive = { $broker } is alive, so the hash selects it.
explain-preferred-down = { $broker } is { $state }.
explain-alternate = { $rule ->
    [by-slot] Slot { $slot } mod { $alive ->
        [one] 1 alive broker
       *[other] { $alive } alive brokers
    } = { $index }:
    [by-id] { $hash } mod { $alive ->
        [one] 1 alive broker
       *[other] { $alive } alive brokers
    } = { $index }:
   *[other] By the rule { $rule },
} the fallback broker is { $broker }.
# shared
explain-score = Rendezvous hashing scores each alive broker by the XXH64 of the group's id and the broker's id. { $broker } has the highest score.
explain-nobody-alive = No broker is alive, so the hash selects none.
explain-answer-agrees = The coordinator is { $broker }; the pin and the hash agree.
explain-answer-differs = The coordinator is { $broker }, because the pin overrides the hash ({ $hash ->
    [nobody] no broker
   *[other] { $hash }
}).
explain-answer-draining = The group is pinned to { $broker }, which is draining. The next assignment selects { $hash ->
    [nobody] no broker
   *[other] { $hash }
}.
explain-answer-dead = The group is pinned to { $broker }, which is dead. It has no coordinator until the next assignment, which selects { $hash ->
    [nobody] no broker
   *[other] { $hash }
}.
explain-answer-no-row = The group is pinned to { $broker }, which is not in the broker list. It has no coordinator until the next assignment, which selects { $hash ->
    [nobody] no broker
   *[other] { $hash }
}.
explain-answer-hash = The coordinator is { $broker }, placed by hash.
explain-answer-nobody = The group has no coordinator.
change-health = { $broker } { $health }
change-drop-entry = not pinned
change-add-entry = pinned to { $broker }
change-retarget-entry = pinned to { $broker } instead
counterfactual = { $changes }: moves to { $coordinator }
counterfactual-dead = { $changes }: no coordinator, because { $coordinator } is dead
counterfactual-nobody = { $changes }: no coordinator
plan-down = { $broker } { $count ->
    [one] stops
   *[other] stop
}
plan-drain = { $broker } { $count ->
    [one] drains
   *[other] drain
}
plan-back = { $broker } { $count ->
    [one] starts
   *[other] start
}
plan-add = { $broker } is added
plan-remove = { $broker } is removed
plan-rule = Rule { $rule } becomes { $variant }
plan-step-controller = The controller stops, so no group moves until another broker has its Lease. Consumers retry meanwhile, and get more errors.
plan-controller-killed = The controller is killed. Another takes over only when its lock, a Kubernetes Lease, has expired, so its groups cannot commit or move for about 17 s.
plan-active-inferred = Active groups ({ $count }) are those pinned in assignment.json or in use under its last two versions.
plan-active-entries = Active groups ({ $count }) are those pinned in assignment.json.
plan-active-all = All groups ({ $count }) are active.
plan-active-these = Only the listed groups ({ $count }) are active.
plan-cost-recovery = Longest failover and rejoin
request-field-unknown = Unknown field "{ $field }"; expected one of: { $known }.
# shared
request-not-one-of = Invalid value { $found }; expected one of: { $known }.
request-topic-id = { $found } is not a topic id; expected 22 base64 characters, as Kafka prints them.
analyze-title = { $verdict } ({ $path })
answer-acceptance = The entries for --ignore
answer-limits = Keep in mind
# shared
answer-other-repairs = The steps for the other problems
show-more = … and { $count } more (--all shows them)
show-shortened = { $name }… ({ $count } characters)
summary-urgent = { $urgency }. { $conclusion }
# shared
only-early-commit-tried = For lost offsets, only a commit before the first join was tried here. Verify and the command explore try the other orders of events.
