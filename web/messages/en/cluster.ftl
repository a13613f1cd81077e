## Toolbar

cluster-system = System
cluster-kaas-version = Version of kaas
cluster-both = Both
cluster-add-broker = + Broker
cluster-add-groups = + Groups
cluster-rolling-restart = Rolling restart
cluster-edit = Edit assignment.json
cluster-draft = Unapplied draft of assignment.json
cluster-view = View
cluster-show-memory = Broker memory
cluster-manual = Manual recompute, read and sweep
cluster-edit-rules = Change the design…
cluster-proposal = Proposal · { $variant }
cluster-edit-brokers = Brokers…
cluster-edit-topics = Topics…
cluster-density = Show groups as
cluster-density-chips = Names
cluster-density-dots = Dots
cluster-density-field = Pixels
cluster-density-limit = This layout shows up to { $limit } groups; the cluster has { $count }.
cluster-table = Table
cluster-manual-steps = Manual steps
cluster-recompute = Recompute
cluster-recompute-hint = The controller writes the next version of assignment.json.
cluster-read = Read
cluster-read-hint = Every running broker loads assignment.json.
cluster-sweep = Sweep
cluster-sweep-hint = Brokers drop the groups that they no longer coordinate from memory.
cluster-variant = Faulty rule · { $variant }

## Brokers

cluster-kill = Kill
cluster-start = Start
cluster-restart = Restart
cluster-remove = Remove
cluster-broker-actions = Actions for { $broker }
cluster-inspect = Show details
cluster-stop = Shut down
cluster-stop-hint = A controlled shutdown (SIGTERM). Kill is a crash.
cluster-drain = Drain
cluster-drain-hint = Hands over its groups and keeps running.
cluster-end-drain = Stop draining
cluster-make-controller = Make controller
cluster-read-one = Read assignment.json and sweep
cluster-remove-broker = Remove from cluster
cluster-leave-broker-set = Remove { $broker } from the broker set
cluster-remove-hint = Its slot goes too, so the hash gets a new divisor and groups on other brokers can move.
cluster-switch-hint = It keeps its slot, so the hash keeps its divisor.
cluster-kill-hint = It crashes and keeps its slot. Its groups cannot commit until the cluster has noticed.
cluster-leave-alive-set = Drain { $broker }: it leaves the alive set, but keeps running
cluster-join-alive-set = Return { $broker } to the alive set by starting it
cluster-rejoin-alive-set = Return { $broker } to the alive set by restarting it
cluster-add-pin = + Pin
cluster-edit-pins = Edit pins
cluster-pinned-group = { $group }: pinned to { $broker }
cluster-pin-to = Pin it to { $broker }
cluster-remove-pin = Remove the pin
cluster-no-groups-to-pin = There is no group to pin
cluster-find-more = Find one of the other { $count } in the table…
cluster-no-brokers = The cluster has no brokers. Add one with + Broker.
cluster-no-coordinator = No coordinator

## Groups

cluster-group-count = { $count ->
     [one] { $count } group
    *[other] { $count } groups
    }
cluster-groups-of = Groups of { $broker }
cluster-stale-of = Stale groups on { $broker }
cluster-by-fallback = placed by the fallback
cluster-now-on = now on { $broker }
cluster-partition = partition { $partition }
cluster-broker-share = { $broker }: { $count }
cluster-delete-groups = Delete groups

## Legend

cluster-legend = Legend
cluster-kafka-note = broker-N takes the place of kaas-N. Apache Kafka ignores pins.
cluster-consumer-count = { $count ->
     [one] { $count } consumer { $state }
    *[other] { $count } consumers { $state }
    }
cluster-mark-not-in-memory = not in memory

## Search and table

cluster-find = Find a group
cluster-filter-moved = Moved
cluster-filter-off-hash = Differs from hash
cluster-filter-stale = Stale on a broker
cluster-filter-not-in-memory = Not in its coordinator's memory
cluster-count-in = { $count } in { $system }
cluster-matches = { $count ->
     [0] No group matches
     [one] 1 group matches
    *[other] { $count } groups match
    }
cluster-matches-in = { $count ->
     [one] 1 match
    *[other] { $count } matches
    } in { $system }
cluster-select-matches = Select all
cluster-clear-filter = Clear
cluster-column-group = Group
cluster-column-coordinator = Coordinator
cluster-column-from = Moved from
cluster-column-cause = Moved by
cluster-column-state = State
cluster-column-consumers = Consumers
cluster-column-stale = Stale on
cluster-column-slot = Hash slot
cluster-column-placement = Placement
cluster-column-hash = Hash selects
cluster-column-swept = Swept from
cluster-column-partition = Offsets partition
cluster-by-pin = pinned, epoch { $epoch }
cluster-decider = { $decider ->
     [pin] pin
     [fallback] fallback
    *[hash] hash
    }

## Shortcuts

cluster-key-groups = Move among groups
cluster-key-brokers = Previous or next broker
cluster-key-select = Select a group or broker
cluster-key-toggle = Add a group to the selection
cluster-key-escape = Close the panel or clear the filter
cluster-key-kill = Kill the focused or selected broker
cluster-key-drain = Drain the focused or selected broker
cluster-key-start = Start the focused or selected broker
cluster-key-add-broker = Add a broker
cluster-key-add-groups = Add groups…
cluster-key-assignment = Edit assignment.json
cluster-key-density = Show groups as: { $name }
cluster-key-filter = Filter: { $name }

## The group figure

cluster-open-group = Open { $group }: consumers and partitions ›
cluster-open = Open ›
cluster-open-named = Open { $group } ›
cluster-back = ‹ Cluster
cluster-timeline = Actions and phases
cluster-previous-phase = Previous phase
cluster-next-phase = Next phase
cluster-records = Records
cluster-workload = Workload
cluster-produced = Records produced per second
cluster-processed = Records processed per second
cluster-workload-hint = Both rates apply to each partition. { $commits ->
    [simulated] The run is simulated again with them. Consumers commit every 5 s, and when they give up a partition in order.
   *[assumed] This run has no end offsets, so the figures assume a commit every auto.commit.interval.ms (5 s unless they set it), and when a partition is given up in order.
} Without a committed offset they start at the end.
cluster-chart-of = Ownership chart. { $summary }
cluster-no-history = The chart of partitions over time needs simulated consumers. Add one with + Consumer.

## Runs side by side

cluster-compare = Compare
cluster-compare-none = No other run
cluster-compare-rules = A changed design with kaas
cluster-compare-protocols = Rebalance protocols
cluster-compare-membership = Static and dynamic members
cluster-compare-branches = Branches
cluster-compare-branches-hint = Keeps this run. Then change settings or steps.
cluster-run = Run
cluster-run-current = This run
