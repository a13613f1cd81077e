drawer-title = Timeline and events
drawer-show-tab = Show { $tab }
drawer-tab = { $tab ->
    [lanes] States
    [steps] Steps
    [events] Events
    [requests] Requests
    [impact] Impact
    [timers] Timers
   *[lists] Group list
}
drawer-system = System shown in this tab
drawer-speed = Speed { $factor }×
drawer-enlarge = Enlarge
drawer-only = Only { $id }
drawer-clear-selection = Clear the selection
drawer-seconds = { $seconds } s

# Playback
drawer-playback = Playback
drawer-undo = Undo
drawer-redo = Redo
drawer-play = Play
drawer-pause = Pause
drawer-play-or-pause = Play or pause
drawer-previous = Previous { $unit ->
    [event] event
    [response] response
    [timer] timer
    [state] group state
    [rebalance] completed rebalance
    [version] assignment version
   *[action] action
}
drawer-next = Next { $unit ->
    [event] event
    [response] response
    [timer] timer
    [state] group state
    [rebalance] completed rebalance
    [version] assignment version
   *[action] action
}
drawer-to-start = Go to the start
drawer-to-end = Go to the end
drawer-wait = Wait { $seconds } s
drawer-time = Time
drawer-initial-state = Initial state

# Timeline
drawer-lanes = States over time
drawer-zoom-in = Zoom in
drawer-zoom-out = Zoom out
drawer-some-groups = { $shown } of { $count } groups. Select any other to see it.
drawer-idle-shortened = Idle time is shortened.
drawer-controller = Controller
drawer-volume = Volume
drawer-not-loaded = not loaded
drawer-consumer-state = { $state ->
    [stable] reading
    [rebalancing] joining
    [rediscovering] finding coordinator
    [paused] stalled
    [closing] closing
   *[dead] stopped
}
drawer-mark-error = error
drawer-mark-assignment = new assignment
drawer-mark-election = election
drawer-mark-write = file written
drawer-mark-gained = group loaded
drawer-mark-dropped = group dropped
drawer-band-steady = stable
drawer-band-changing = rebalancing, stalled or draining
drawer-band-down = down or not loaded
drawer-turnover-legend = groups gained, lost
drawer-turnover = groups gained: { $gained }; lost: { $lost }

# Steps
drawer-step-list = All steps
drawer-skipped = Skipped in { $system }: { $reason }
drawer-step-moves = { $count ->
    [one] 1 move
   *[other] { $count } moves
}
drawer-change = Change
drawer-remove = Remove
drawer-step-time = Time in seconds
drawer-step-json = Scenario steps as JSON
drawer-move = Move
drawer-replace = Replace
drawer-invalid-time = Enter the seconds since the start, such as 12.5.
drawer-branch = Branch { $number }
drawer-keep-branch = Keep as a branch
drawer-branch-hint = A branch is a copy of these steps. Change a step afterwards, then compare both runs under States and Impact.
drawer-switch = Switch
drawer-discard = Discard

# Events
drawer-event-log = Event log
drawer-filter = Kind of event
drawer-all = All
drawer-moves = Placement
drawer-errors = Errors
drawer-search-events = Search events
drawer-event-count = { $count ->
    [one] 1 event
   *[other] { $count } events
}
drawer-cause = Cause
drawer-no-events = No matching events.

# Timers
drawer-pending-timers = Pending timers
drawer-timers-hint = Select a timer to advance to its deadline. Each heartbeat restarts its member's session timeout.
drawer-no-timers = No timers pending.
drawer-manual = manual
drawer-pending-load = { $count ->
    [0] Load assignment v{ $version }
    [one] Load assignment v{ $version } and drop 1 group
   *[other] Load assignment v{ $version } and drop { $count } groups
}
drawer-pending-sweep = Sweep { $count ->
    [one] 1 stale copy
   *[other] { $count } stale copies
}

# Group list
drawer-listed-groups = Listed groups
drawer-all-brokers = All brokers
drawer-search-list = Search the list
drawer-copy-lines = Copy { $count ->
    [one] 1 line
   *[other] { $count } lines
}
drawer-unlisted = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} not listed: not in a coordinator's memory.
drawer-listed-twice = listed by { $count } brokers
drawer-no-groups = No matching groups are listed.

# Impact
drawer-impact = Impact on consumers
drawer-so-far = { $name } so far
drawer-unconsumed = Longest time a partition was unconsumed
drawer-duplicate = Longest duplicate consumption
drawer-partitions-moved = Partitions moved to another consumer
drawer-partitions-returned = Partitions revoked and returned
drawer-error-responses = Error responses
drawer-no-consumers = There are no simulated consumers to measure. Select a group and add a consumer.
drawer-impact-hint = Totals of the whole run. To compare, choose Both above, or keep a branch under Steps.
drawer-worse-groups = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} affected more in { $own } than in { $other }, including { $groups }.
drawer-same-events = { $name } has the same events.
drawer-first-difference = First difference
drawer-no-more-events = no further events
drawer-responses = Responses to all groups
drawer-difference = Difference
drawer-same = none
