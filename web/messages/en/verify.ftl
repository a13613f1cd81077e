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
verify-stopped-early = Stopped before kaas' rules were fully checked.
verify-kaas = kaas' rules
verify-holds = holds
verify-running = running
verify-legend = Select a cell to see its order of events. Larger clusters are not covered.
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
verify-show = Show how
