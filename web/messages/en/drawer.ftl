drawer-title = Steps and events
drawer-show-tab = Show { $tab }
drawer-tab = { $tab ->
    [steps] Steps
    [events] Events
    [requests] Requests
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
drawer-branch-hint = A branch is a copy of these steps. Change a step afterwards, then choose Branches under Compare.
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
