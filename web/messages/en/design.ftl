design-title = Change the design
design-lead = Choose other rules, and compare them with kaas on this cluster. They are proposals, and not a release of kaas.
design-cluster = Cluster
design-back = Back to the cluster
design-changed = changed
design-timers = Timers
design-faulty = Known bad rules
design-example = Worked example
design-reset = Reset to kaas
design-comparing = Comparing with kaas…
design-results = Comparison with kaas
design-watch = Watch
design-watch-event = Watch: { $event }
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
design-answer = { $variant ->
    [offsetsLoad-on-join] When the first member joins
    [offsetsLoad-if-uncached] At a request, if nothing is cached
    [offsetsLoad-after-move] At the first request after each move
    [offsetsLoad-always] Before every request
    [commitCheck-none] Any client
    [commitCheck-member] Known members, and assign() consumers
    [failoverPin-none] They move back
    [failoverPin-fallback] They stay where they are
    [fallback-by-slot] All to one alive broker
    [fallback-by-id] To the broker that the group's id selects
    [placement-modulo] Modulo the number of brokers
   *[placement-rendezvous] By the highest score (rendezvous)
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
    [divisor] Hash over all brokers
    [listedBrokers] All brokers listed
    [firstEntry] First pin by the same hash
    [retireEntry] Unpinned when the broker is down
    [ownershipCheck] Pins and hash
    [sweep] Sweep of all groups in memory
    [readFilter] Only owned groups listed
   *[bootstrap] All groups accepted at startup
}
design-why = Why?
design-show = Example
