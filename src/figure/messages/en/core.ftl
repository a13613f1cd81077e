## Ownership chart

figure-lag = lag
figure-peak-lag = peak lag { $lag }
figure-in-total = In total: { $totals }
figure-instant-gap = handover in 0 ms (simulated requests take no time)
figure-duration = { $seconds } s
figure-gap = { $seconds } s { $state ->
    [stalled] stalled
   *[other] unconsumed
}{ $cause ->
    [none] {""}
    [move] , to rejoin at the new coordinator
    [session-and-rebalance] , waiting for { $setting } and a rebalance
    [session] : { $setting } runs from the last heartbeat
   *[other] , waiting for { $setting }
}
figure-wait = { $cause ->
    [move] { $seconds } s to rejoin
    [session-and-rebalance] { $seconds } s: session timeout and rebalance
    [session] { $seconds } s: the rest of { $setting }
   *[other] { $seconds } s for { $setting }
}
figure-why-skipped = Records are skipped when a new owner finds no committed offset, because none was made or it was lost, and auto.offset.reset is latest.
figure-why-repeated = How many records are processed twice depends on the time since the last commit.
figure-truncated = Earlier history was dropped to save memory. The lag and the history start there.
figure-count-plot = Affected partitions: at most { $peak } of { $count }
figure-unconsumed = { $count ->
    [one] { $count } partition-second unconsumed
   *[other] { $count } partition-seconds unconsumed
}
figure-stalled = { $count ->
    [one] { $count } partition-second stalled
   *[other] { $count } partition-seconds stalled
}
figure-repeated = { $count ->
    [one] { $count } record processed twice
   *[other] { $count } records processed twice
}
figure-skipped = { $count ->
    [one] { $count } record skipped
   *[other] { $count } records skipped
}
figure-observed = Seen by the lab. A partition is stalled if its owner heartbeats and commits nothing. Fetched is not processed.
figure-fetched-again = { $count ->
    [one] { $count } record fetched again
   *[other] { $count } records fetched again
}
figure-recovered = recovered from the last fault in { $count } s
figure-recovering = not recovered from the last fault
figure-no-progress = no progress for { $seconds } s
figure-revoked = { $count ->
    [one] { $count } revocation by a running consumer
   *[other] { $count } revocations by running consumers
}
figure-range = { $total } (range { $low } to { $high })
figure-not-recovered = The group does not recover.
figure-restarts = stops

## Plans

figure-plan = Groups per broker after each step. Steps: { $steps }. Moves: { $count }.
figure-moves = { $count ->
    [one] { $count } move
   *[other] { $count } moves
}
figure-plan-cost = { $moves }, { $seconds } partition-seconds
figure-plan-cost-at-least = { $moves }, ≥ { $seconds } partition-seconds
figure-plan-legend = Columns are steps, not times. Partition-seconds are unconsumed time.
figure-plan-outage = Outage: { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} not served
figure-plan-more = Further steps, in the chart only: { $steps }.

## The placement chart and the time axis

placement = { $title }. { $totals } Peak number of groups: { $peaks }.{" "}
placement-title = Groups on each broker
placement-totals = In total: { $moves }.
placement-totals-outage = In total: { $moves }, no coordinator for up to { $seconds } s.
placement-now = now
placement-peak = peak
placement-step = Step
placement-unplaced = no broker
placement-others = { $count } others
placement-strip = not consuming
placement-strip-short = paused
placement-most-paused = Groups that are not consuming: at most { $count }.
placement-most-simulated-paused = Of the groups with simulated consumers, at most { $count } are not consuming.
placement-pauses-dropped = Earlier pauses were dropped to save memory.
placement-no-pause = No group stops consuming.
placement-no-simulated-pause = No simulated consumer pauses.
placement-not-simulated = No simulated consumer has a partition.
placement-outage = no coordinator: { $seconds } s
placement-outage-consuming = no coordinator for { $seconds } s, still consuming
placement-pause = consumers pause: { $seconds } s
placement-pause-rejoin = consumers pause { $seconds } s to rejoin
placement-key-groups = groups
placement-key-outage = no coordinator
placement-key-outage-consuming = no coordinator, still consuming
placement-key-pause = consumers pause
placement-key-pausing = move, before a pause
placement-key-harmless = move without a pause
placement-key-unknown = move, effect on consumers unknown
placement-key-move = move
placement-key-down = broker down
placement-key-draining = draining
timeline-break = ({ $time } left out)
timeline-preview = preview
