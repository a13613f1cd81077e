design-title = Change the design
design-lead = These are proposed changes to
design-offsets = Offsets
design-placement = Where groups go
design-changes = { $count ->
    [0] as in kaas
    [one] 1 change
   *[other] { $count } changes
}
design-description = { $variant ->
    [offsetsLoad-if-uncached] A broker that has no offsets of the group in memory reads the file before a commit or fetch.
    [offsetsLoad-after-move] A broker forgets the offsets of each group that it loses, and reads the file if it has none in memory.
    [offsetsLoad-always] Each commit, fetch and deletion first replaces the group's offsets in memory with those in the file.
    [commitCheck-member] A coordinator refuses the commit of a member that it does not know. Consumers that use assign() can still commit.
    [failoverPin-fallback] The controller pins them to the broker that took them over.
    [fallback-by-id] The hash of the group's id is taken again, over the alive brokers.
   *[placement-rendezvous] Each alive broker has a score for the group, and the highest one wins.
}
design-cluster = Cluster
design-back = Back to the cluster
design-timers = Timers
design-faulty = Known bad rules
design-example = Worked example
design-reset = Reset to kaas
design-comparing = Comparing with kaas…
design-results = Comparison with kaas
design-play = Play it
design-play-here = Play it on this cluster
design-watch-event = Play it: { $event }
design-population = Groups to show
design-all-guarantees = All guarantees
design-all-costs = All costs
design-details = Details
design-limits = Limits
design-how-kaas = Show how kaas breaks it: { $guarantee }
design-how-own = Show how your design breaks it: { $guarantee }
design-interval = { $ms } ms
design-own-interval = { $ms } ms (kaas)
design-timer = { $timer ->
    [statusMs] Status report to the controller
    [aliveCheckMs] Liveness check
    [filePollMs] Poll of assignment.json
   *[reaperMs] Transaction reaper
}
design-rule = { $rule ->
    [offsetsLoad] When does a broker read the offsets file?
    [commitCheck] Who may commit?
    [failoverPin] What do a dead broker's groups do when it returns?
    [fallback] Where do the groups of a dead broker go?
    [placement] How does the hash select a broker?
    [divisor] Brokers in the hash
    [listedBrokers] Brokers in assignment.json
    [firstEntry] A group's first pin
    [retireEntry] Removal of pins
    [ownershipCheck] The ownership check
    [sweep] The sweep
    [readFilter] ListGroups
   *[bootstrap] Before the first assignment
}
design-own-variant = { $rule ->
    [offsetsLoad] Read when the first member joins
    [commitCheck] Any client may commit
    [failoverPin] Groups move back
    [fallback] All to one broker
    [placement] Modulo the number of brokers
    [divisor] Hash over all brokers
    [listedBrokers] All brokers listed
    [firstEntry] First pin by the same hash
    [retireEntry] Unpinned when the broker is down
    [ownershipCheck] Pins and hash
    [sweep] Sweep of all groups in memory
    [readFilter] Only owned groups listed
   *[bootstrap] All groups accepted at startup
}
design-own-loads-on-use = Read at the first join, and whenever none are in memory
design-why = Why?
design-show = Example
