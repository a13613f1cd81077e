requests-diagram = Sequence diagram
requests-none = No requests yet. Add a consumer or send a request.
requests-select-group = Select a group to see only its requests.
requests-clients = { $count } clients
requests-brokers = { $count } brokers
requests-message = { $from } to { $to }: { $label }
requests-heartbeats = { $count ->
    [one] 1 heartbeat
   *[other] { $count } heartbeats
}
requests-commits = { $count ->
    [one] 1 offset commit
   *[other] { $count } offset commits
}
requests-retries = { $count ->
    [one] 1 retry
   *[other] { $count } retries
} with the same result
requests-copy = Copy as Mermaid
requests-wait = Wait for the response
requests-no-response-due = No timer completes this request soon. It may need another member's request.

# Results
requests-pending = waiting for the response
requests-lost = dropped by the network
requests-ok = OK
requests-disconnected = connection closed
requests-node = node { $id }
requests-leader = generation { $generation }, leader
requests-follower = generation { $generation }
requests-partitions = { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}
requests-offsets = { $count ->
    [one] 1 offset
   *[other] { $count } offsets
}
requests-groups = { $count ->
    [one] 1 group
   *[other] { $count } groups
}
requests-producer = producer { $id }, epoch { $epoch }

# Details
requests-go-to = Go to this time
requests-request = Request
requests-response = Response
requests-rule = Rule { $id }, from { $source }
requests-defect = kaas defect
requests-by-design = by design
requests-route-pinned = { $broker } has assignment v{ $version }, which pins the group to { $coordinator }.
requests-route-hashed = { $broker } has assignment v{ $version }, which places the group on { $coordinator } by hash.
requests-group-state = The group is then { $state }, in generation { $generation }, with { $count ->
    [one] 1 member
   *[other] { $count } members
}.

# Form
requests-compose = Send a request
requests-send = Send
requests-scripts = Quick send
requests-script-join = Join and sync a new member
requests-script-commit = Commit an offset
requests-script-leave = Leave the group
requests-broker = Broker
requests-coordinator = { $broker } (coordinator)
requests-version = Version
requests-default-version = Default
requests-no-member = Not a member
requests-absent-member = { $member } (not in the group)
requests-json = Request step as JSON
requests-reset-json = Reset to the form's values
requests-position = (line { $line }, column { $column })
requests-prediction = Predicted response of { $system }
requests-delayed = After { $time }, unless you intervene.
requests-no-response = No response within { $time }.
