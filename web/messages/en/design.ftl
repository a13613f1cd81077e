design-title = Change the design
design-lead = Change the design of
design-offsets = Offsets
design-placement = Where groups go
design-changes = { $count ->
    [0] as in kaas
    [one] 1 change
   *[other] { $count } changes
}
design-cluster = Cluster
design-back = Back to the cluster
design-timers = Timers
design-faulty = Known bad rules
design-example = Worked example
design-all-repairs = Compare all repairs
design-own-repair = Compare only with kaas
design-reset = Reset to kaas
design-comparing = Comparing with kaas…
design-results = Comparison with kaas
design-change = Result
design-play = Play it
design-play-here = Play it on this cluster
design-earlier = How it got here
design-watch-event = Play it: { $event }
design-population = Groups to show
design-all-guarantees = All guarantees
design-all-costs = All costs
design-details = Details
design-limits = What was not simulated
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
design-own-loads-on-use = Read at the first join, and whenever none are in memory
design-why = Why?
design-show = Example
