## Panel

inspector-system = System to inspect
inspector-missing = { $id } does not exist at this time.
inspector-go-to-it = Go to a time when it exists
inspector-redo = Redo the last undone edit
inspector-no-coordinator = no coordinator
inspector-more = … and { $count } more
inspector-none = none

## Findings

inspector-findings = Findings in the opened files
inspector-advice = What to do
inspector-error = Error:
inspector-warning = Warning:
inspector-note = Note:

## Placement

inspector-why = Why { $broker }?
inspector-why-none = Why no coordinator?
inspector-pin-origin = The controller pins active groups at each recompute.
inspector-lookup = Lookup details
inspector-replicas = Replicas of partition { $partition }, preferred leader first: { $brokers }.
inspector-unpinned-yet = The group is active, so the controller pins it at the next recompute.
inspector-unpinned-removed = The controller removed its pin to { $broker }.
inspector-unpinned-inactive = The controller pins only groups that a broker reports as active.
inspector-pin = Pin to broker
inspector-unpin = Remove pin
inspector-what-if = What would move it
inspector-try-hint = Select a change to try it. Undo reverts it.
inspector-no-effect = Changes that do not move it ({ $count })
inspector-if-start = Restart { $broker }
inspector-if-drain = Drain { $broker }
inspector-if-kill = Kill { $broker }
inspector-if-kill-or-drain = Kill or drain { $broker }
inspector-if-remove = Remove { $broker }
inspector-if-add = Add { $broker }
inspector-if-pin = A pin moves it to any broker.

## State

inspector-not-in-memory = Not in memory
inspector-previous-state = Previous state
inspector-next-state = Next state
inspector-no-partitions = No partitions
inspector-generation-reset = The generation restarted, because kaas keeps it only in memory. It had reached { $generation }.
inspector-stale-copy = { $broker } holds it as a stale group ({ $state }, generation { $generation }, { $count } { $count ->
        [one] member
       *[other] members
    }).
inspector-stale-until-load = It drops the group when it loads version { $version }.
inspector-stale-until-sweep = Its next sweep drops the group.
inspector-stale-stays = No pending sweep will drop it.

## Consumers

inspector-no-consumers = No simulated consumers.
inspector-add-consumer = + Consumer
inspector-show-more = Show more ({ $count } hidden)
inspector-owned = { $count ->
        [one] partition
       *[other] partitions
    } { $partitions }
inspector-owned-of-topic = { $topic }/{ $partitions }
inspector-lost = (lost { $partitions })
inspector-poll-timeout = Left after max.poll.interval.ms ({ $seconds } s).
inspector-removed = No longer a member of the group.
inspector-fault = network fault
inspector-consumer-actions = Actions for { $id }
inspector-stall = Stall
inspector-stall-hint = Stops polling; heartbeats continue
inspector-freeze = Freeze
inspector-freeze-hint = Stops heartbeats too, like a long GC pause
inspector-resume = Resume
inspector-commit = Commit offsets
inspector-crash = Crash
inspector-crash-hint = Exits without leaving the group
inspector-close-hint = Shuts down cleanly
inspector-settings = Settings…
inspector-network = Network faults
inspector-cut = Cut off from all brokers
inspector-drop-request = Drop the next request
inspector-drop-response = Drop the next response
inspector-delay = Delay responses by 2 s
inspector-heal = End its network faults
inspector-settings-of = Settings of { $id }
inspector-apply-settings = Apply and restart
inspector-auto-commit = auto.commit.interval.ms (0 = off)
inspector-rate = Records per second and partition
inspector-topics = Topics (empty: all)
inspector-assignor = Assignors

## Members

inspector-no-members = No members in a coordinator's memory.
inspector-generation = Generation { $generation }
inspector-session-left = Session left
inspector-leader = leader
inspector-subscribed = Subscribed to { $topics }
inspector-awaits = Waiting for the { $api } response
inspector-protocols = Supported protocols
inspector-support = { $protocol }: { $count } of { $total }
inspector-selected = selected
inspector-assignment = Assignment
inspector-owner-kept = Already owned
inspector-owner-share = Equal share
inspector-owner-extra = Remainder, which goes to the first members
inspector-owner-rack = A replica is in its rack
inspector-owner-balanced = Had the fewest partitions
inspector-owner-moved = Taken from a member with more partitions
inspector-owner-withheld = Unassigned until the previous owner revokes it
inspector-owner-overridden = The leader's choice; the assignor selects { $member }
inspector-owner-unknown = The leader's choice

## Offsets, history and timers

inspector-offsets = Offsets
inspector-committed = Committed offset
inspector-cached = { $offset } cached on { $broker }
inspector-pending = { $offset } pending, producer { $producer }
inspector-pending-hint = OffsetFetch returns a pending offset only after its transaction commits.
inspector-commit-hint = To commit, select Commit offsets in a consumer's menu, or set auto.commit.interval.ms in its settings.
inspector-history = History
inspector-coordinators = Coordinators
inspector-version = version { $version }
inspector-transitions = Latest states
inspector-events = Latest events
inspector-no-events = No events yet.
inspector-timers = Timers
inspector-no-timers = No timers pending.
inspector-manual = manual
inspector-wait = Wait { $duration }
inspector-load-now = Load the file now
inspector-sweep-now = Sweep now
inspector-will-load = { $broker } loads version { $version } and drops { $count } stale { $count ->
        [one] group
       *[other] groups
    }
inspector-will-sweep = { $broker } sweeps and drops { $count } stale { $count ->
        [one] group
       *[other] groups
    }

## Broker

inspector-status = Broker status
inspector-process = Process
inspector-listed = Health in the assignment
inspector-loaded-version = Loaded version
inspector-file-version = Version on the volume
inspector-controller = Controller
inspector-resident = Groups in memory
inspector-led-partitions = Leader of __consumer_offsets partitions
inspector-fallback = Groups that hash to its slot fall back to { $broker }.
inspector-groups = Groups ({ $count })
inspector-pinned-groups = Pinned groups ({ $count })
inspector-hashed-groups = Groups placed by hash ({ $count })
inspector-stale-caches = Former groups with cached offsets ({ $count })
inspector-stale-copies = Stale groups ({ $count })
inspector-isolate = Isolate from the controller
inspector-rejoin = Reconnect to the controller
inspector-cut-clients = Cut off from consumers
inspector-heal-clients = Reconnect to consumers
