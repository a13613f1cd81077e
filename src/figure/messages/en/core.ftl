## Ownership chart

figure-lag = lag
figure-lag-now = lag { $lag }
figure-peak-lag = peak lag
figure-in-total = In total: { $totals }
figure-instant-gap = A handover takes 0 ms, as simulated requests take no time.
figure-wait = { $setting ->
    [coordinator-moved] { $seconds } s to rejoin at the new coordinator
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
figure-plan-legend = A hatched broker is down or draining. Partition-seconds are unconsumed time.
figure-plan-outage = Outage: { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} not served
figure-plan-more = Further steps, in the chart only: { $steps }.

## The placement chart and the timeline

placement = { $title }. { $totals } Peak number of groups: { $peaks }.
placement-title = Which broker coordinates each group
placement-title-short = Coordinators
placement-totals = In total: { $moves }.
placement-totals-outage = In total: { $moves }, no coordinator for up to { $seconds } s.
placement-now = now
placement-peak = peak
placement-unplaced = no broker
placement-others = { $count } others
placement-line = one group
placement-band = groups, to scale
placement-move = move
placement-no-coordinator = no coordinator
placement-outage = { $count ->
    [one] 1 group
   *[other] { $count } groups
} had no coordinator for { $seconds } s
placement-outage-short = { $seconds } s without coordinator
placement-outage-shortest = { $seconds } s
timeline-start = Start
timeline-action = { $action }: { $moves }
timeline-restart = Restart { $broker }
timeline-election = Preferred leader election
timeline-election-short = Kafka's election
timeline-preview = Preview
timeline-in-system = { $system }: { $text }
timeline-phase = { $number } { $text }
timeline-go-to = Go to: { $text }
