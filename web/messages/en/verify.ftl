verify-subject = What to verify
verify-invariants = Guarantees
verify-claims = Claims
verify-title = Which guarantees does kaas keep?
verify-lead = Tries every order of events in a small cluster, with kaas' rules and with variants of them.
verify-brokers = Brokers
verify-groups = Groups
verify-depth = Steps
verify-check = Check
verify-stop = Stop
verify-summary = With kaas' rules, { $hold } of { $count } guarantees hold. Searched: any number of steps for one group on up to two brokers, and { $depth } steps for this cluster ({ $states } states).
verify-stopped-early = Stopped before kaas' rules were fully checked.
verify-offsets = Committed offsets, with kaas' rules and with each proposed repair
verify-ownership = Coordinators, with kaas' rules and with each faulty variant
verify-offsets-summary = With kaas' rules, { $hold } of { $count } guarantees hold. Searched: { $depth } steps for one group with two partitions on two brokers ({ $states } states). An order ends at its first violation.
verify-invariant = Guarantee
verify-kaas = kaas' rules
verify-states = States explored
verify-holds = holds
verify-running = running
verify-not-run = not run
verify-stopped = stopped
verify-violated = broken
verify-legend = Select a cell to see its order of events. Larger clusters are not covered.
verify-trade = Your design repairs { $repaired } of the { $broken } guarantees that kaas breaks, and breaks { $more ->
    [0] no other
    [one] 1 other
   *[other] { $more } others
}
verify-no-scenario = This state exists only between a broker's load and its sweep. Use manual mode in Cluster to reproduce it.

# Claims
verify-claims-lead = Statements from two documents about coordination, paraphrased and checked against the model.
verify-verdict = Verdict
verify-all = all
verify-conditional = holds with conditions
verify-false = false
verify-not-modelled = not modelled
verify-search = Search claims
verify-shown = { $shown } of { $count } claims
verify-paragraph = Paragraph { $numbers }
verify-for = For
verify-against = Against
verify-rerun = Rerun the evidence
verify-reproduced = { $reproduced } of { $count } reproduced.
verify-holds-for = “{ $invariant }” holds for { $count ->
    [one] 1 step
   *[other] { $count } steps
} with { $rules }.
verify-violated-after = “{ $invariant }” is violated after { $count ->
    [one] 1 step
   *[other] { $count } steps
} with { $rules }.
verify-movement = { $moved } of { $count } groups move when the alive brokers go from { $before } to { $after }.
verify-claims-title = { $refuted } of { $count } documented claims are false

# Conclusions
verify-broken = { $broken ->
    [0] kaas keeps all { $count } guarantees within these bounds
   *[other] kaas breaks { $broken } of { $count } guarantees
}
verify-show = Show how
