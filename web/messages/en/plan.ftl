plan-mode = What to show
plan-mode-rollout = Rollout
plan-mode-versions = Compare versions
plan-mode-rules = Compare rules
plan-mode-snapshots = Compare snapshots
plan-working = Calculating…
plan-simulating = Simulating steps…
plan-cancelled = The calculation was cancelled. Change a setting or reopen this view to start it again.
plan-search = Find a group
plan-download = Download { $format }
plan-kaas-only = Plans and comparisons are available for kaas only
plan-show-kaas = Switch to kaas
plan-both = These steps in both systems
plan-both-hint = The chart simulates the steps after the actions up to the playhead in Cluster, and its totals include those actions. The rest of this page is about one system: kaas, or Apache Kafka if you opened its tables.

## Rollouts

plan-no-assignment = A plan needs a valid assignment.json
plan-invalid = The plan was not calculated
plan-step-error = Change { $number }: { $error }
plan-lead-restart = Rolling restart of { $title }, from assignment version { $version }.
plan-lead = Planned changes to { $title }, from assignment version { $version }.
plan-lead-restart-some = Restart of { $brokers } in { $title }, from assignment version { $version }.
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
plan-note-findings = The volume has { $errors ->
    [one] 1 error
   *[other] { $errors } errors
} and { $warnings ->
    [one] 1 warning
   *[other] { $warnings } warnings
}.
plan-note-frozen = A broker has stopped storing commits and may be frozen, but the plan counts it as running. Check it first.
plan-note-no-commits = A broker has no recent commits. The plan assumes that it is not frozen.
plan-note-files = The copy of the volume is incomplete, so groups may be missing. Copy it again.
plan-show-findings = Show the findings
plan-set-active = Choose the active groups
plan-set-partitions = Assume a number
plan-load-legend = A dash marks a broker that is down, draining or not in the broker list. Brackets mark groups that are still routed to such a broker.
plan-impact = Impact
plan-command-same = The same plan on the command line:
plan-command-placeholder = The same plan on the command line, with the volume's path in place of VOLUME:
plan-command-own = These numbers are for the simulated cluster. For a real volume, run:
plan-assumptions = Assumptions
plan-all-moves = All moves
plan-alternatives = Other orders and rules
plan-changes = Changes
plan-change = Change { $number }
plan-add-change = Add a change
plan-remove-change = Remove this change
plan-action = Action
plan-brokers = Brokers
plan-variant = Rule variant
plan-kind-restart = Restart
plan-kind-down = Kill
plan-kind-scale = Scale to
plan-kind-add = Add
plan-kind-remove = Remove
plan-kind-drain = Drain
plan-kind-rule = Set rule
plan-how = How brokers stop
plan-how-sigterm = SIGTERM, as in Kubernetes
plan-how-replace = SIGTERM, pod leaves the broker list
plan-how-kill = SIGKILL
plan-how-drain = Drain first (hypothetical)
plan-batch = Brokers at a time
plan-consumers = Consumers per group
plan-more-settings = More assumptions
plan-active = Active groups
plan-active-inferred = Pinned or recently used
plan-active-pinned = Pinned only
plan-active-all = All
plan-partitions = Partitions of a group without offsets
plan-unknown = unknown
plan-steps = Steps
plan-step = Step
plan-start = Start
plan-total = Total
plan-moves = Moves
plan-rebalances = Rebalances
plan-errors = Error responses
plan-unserved-column = Groups not served
plan-unconsumed = Partition-seconds unconsumed
plan-load = Groups per broker
plan-all-steps = All steps
plan-moves-shown = Moves: { $shown } of { $total }
plan-group = Group
plan-coordinator = Coordinator
plan-placement = Placement
plan-reason = Reason
plan-none = none
plan-group-moves = Most moves of one group
plan-peak = Most groups on one broker
plan-final-load = Groups per broker at the end
plan-order-descending = Highest ordinal first
plan-order-ascending = Lowest ordinal first
plan-order-pairs = Two at a time
plan-order-best = This plan in its best order
plan-variants = This plan with faulty rule variants

## Comparisons

plan-before = Before
plan-after = After
plan-swap = Swap before and after
plan-show-in-cluster = Show in Cluster
plan-apply-rules = Use these rules in Cluster
plan-current-rules = Current rules
plan-other-rules = Other rules
plan-simulated = Simulated cluster
plan-add-file = Add a snapshot file…
plan-add-folder = Add a snapshot folder…
plan-clear-snapshots = Clear the comparison
plan-snapshots-missing = { $count ->
    [one] 1 snapshot of this comparison is
   *[other] { $count } snapshots of this comparison are
} not stored in this browser. Clear the comparison and add the files again.
plan-no-snapshot = Add snapshots to compare
plan-no-snapshot-lead = A snapshot is a __cluster folder, an archive of one, or assignment.json. Add the earlier one first.
plan-one-version = There is only one assignment version so far
plan-one-version-lead = Kill or add a broker in Cluster, then compare the versions here.
plan-not-comparable = These states were not compared
plan-moved = { $moved } of { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} moved
plan-none-moved = No group moved
plan-no-common-groups = The two sides have no group in common
plan-more-causes = The list shows { $count ->
    [one] 1 more cause
   *[other] { $count } more causes
}.
plan-side-note = { $side }: { $note }
plan-only-here = { $count ->
    [one] 1 group exists
   *[other] { $count } groups exist
} only here.
plan-unserved = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no running coordinator.
plan-moves-so-far = { $count ->
    [one] 1 move
   *[other] { $count } moves
} since the start.
plan-matrix = Groups by coordinator before (rows) and after (columns). Select a number to list its groups.
plan-gained = Gained
plan-lost = Lost
plan-unlisted = not listed
plan-absent = absent
plan-all-brokers = Show all { $count } brokers
plan-groups = Compared groups
plan-groups-shown = Groups: { $shown } of { $total }
plan-only-before = Only before
plan-only-after = Only after
plan-not-moved = Not moved
plan-by-hash = hash
plan-pinned = pinned (epoch { $epoch })
plan-filter = { $label }: { $count }
plan-filter-moved = Moved
plan-filter-pinned = Newly pinned
plan-filter-unpinned = No longer pinned
plan-filter-from = From { $from }
plan-filter-to = To { $to }
plan-filter-between = From { $from } to { $to }
plan-filter-stayed = Stayed on { $from }
plan-copy-markdown = Copy Markdown
