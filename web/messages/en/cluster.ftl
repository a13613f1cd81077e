## Toolbar

cluster-section = Cluster
cluster-system = System
cluster-both = Both
cluster-add-broker = + Broker
cluster-add-groups = + Groups
cluster-view = View
cluster-show-memory = Broker memory and stale copies
cluster-manual = Manual recompute, read and sweep
cluster-edit-rules = Rule variants…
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
cluster-no-brokers = The cluster has no brokers. Add one with + Broker.
cluster-no-groups = Coordinates no groups.
cluster-no-coordinator = No coordinator
cluster-drop = Pin to { $broker }
cluster-not-listed = Not in the assignment that the brokers have loaded.
cluster-still-listed = The loaded assignment still lists it as { $health }.
cluster-keeps-slot = Keeps hash slot { $slot }. Unpinned groups that hash to it fall back to { $broker }.
cluster-keeps-sorted-slot = Keeps hash slot { $slot } (broker ids are sorted as text). Unpinned groups that hash to it fall back to { $broker }.
cluster-slot = slot { $slot }
cluster-version = loaded v{ $version }
cluster-version-behind = still on v{ $version }
cluster-no-version = no assignment loaded
cluster-resident = { $count } in memory
cluster-placements = { $pinned } pinned, { $hashed } by hash
cluster-gained = { $count } moved in
cluster-lost = { $count } moved out
cluster-leads = { $count ->
     [one] Leads { $count } __consumer_offsets partition
    *[other] Leads { $count } __consumer_offsets partitions
    }
cluster-still-leads = { $count ->
     [one] { $count } __consumer_offsets partition awaits a new leader
    *[other] { $count } __consumer_offsets partitions await a new leader
    }

## Groups

cluster-group-count = { $count ->
     [one] { $count } group
    *[other] { $count } groups
    }
cluster-groups-of = Groups of { $broker }
cluster-stale-count = { $count ->
     [one] { $count } stale copy in memory
    *[other] { $count } stale copies in memory
    }
cluster-stale-of = Stale copies on { $broker }
cluster-swept = Just swept: { $groups }
cluster-from = from { $broker }
cluster-now-on = now on { $broker }
cluster-partition = partition { $partition }
cluster-broker-share = { $broker }: { $count }
cluster-delete-groups = Delete groups

## Legend

cluster-legend = Legend
cluster-kafka-note = Apache Kafka uses the same broker ids and ignores pins.
cluster-consumer = consumer { $state }
cluster-consumer-count = { $count ->
     [one] { $count } consumer { $state }
    *[other] { $count } consumers { $state }
    }
cluster-mark-reading = reading
cluster-mark-reconnecting = without coordinator
cluster-mark-rejoining = joining
cluster-mark-stalled = stalled
cluster-mark-stopped = stopped
cluster-mark-hashed = placed by hash
cluster-mark-pinned = pinned in assignment.json
cluster-mark-off-hash = pinned, differs from the hash
cluster-mark-moved = moved by the last action
cluster-mark-stale = stale copy
cluster-mark-not-in-memory = not in memory
cluster-mark-controller = controller

## Search and table

cluster-find = Find a group
cluster-filter-moved = Moved
cluster-filter-off-hash = Differs from hash
cluster-filter-stale = Has a stale copy
cluster-filter-not-in-memory = Not loaded by its coordinator
cluster-matches = { $count ->
     [0] No group matches
     [one] 1 group matches
    *[other] { $count } groups match
    }
cluster-select-matches = Select all
cluster-clear-filter = Clear
cluster-column-group = Group
cluster-column-coordinator = Coordinator
cluster-column-from = Moved from
cluster-column-state = State
cluster-column-consumers = Consumers
cluster-column-stale = Stale copy on
cluster-column-slot = Hash slot
cluster-column-placement = Placement
cluster-column-hash = Hash selects
cluster-column-swept = Swept from
cluster-column-partition = Offsets partition
cluster-by-pin = pinned, epoch { $epoch }
cluster-by-hash = by hash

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
