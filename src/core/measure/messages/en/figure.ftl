## Ownership chart

figure-workload = Commits are assumed, not simulated: auto-commit, { $produced ->
    [one] 1 record/s
   *[other] { $produced } records/s
} per partition, processed at up to { $processed }.
figure-simulated-workload = Simulated commits; { $produced ->
    [one] 1 record/s
   *[other] { $produced } records/s
} per partition, processed at up to { $processed }.
figure-static-run = { $protocol } (static)

## The narrator: the parts of a conclusion

narrator-title = { $subject }: { $rest }
narrator-clauses = { $first }; { $second }
narrator-pair = { $first } and { $second }
narrator-groups = { $count } groups
narrator-consumers = { $count } consumers

## The narrator: the harm of one run

narrator-lost = { $groups } lost committed offsets
narrator-dropped = a transaction committed without its offsets for { $groups }
narrator-misread = OffsetFetch did not return the stored offsets of { $groups }
narrator-skipped = { $groups } skipped { $count ->
    [one] 1 record
   *[other] { $count } records
}
narrator-unstarted = { $consumers } failed to start
narrator-stopped = { $count ->
    [one] 1 consumer
   *[other] { $count } consumers
} stopped with an error
# shared
narrator-unavailable = { $count ->
    [one] { $count } group of { $total } cannot commit
   *[other] { $count } of { $total } groups cannot commit
}
# shared
narrator-still-paused = { $count ->
    [one] 1 partition is
   *[other] { $count } partitions are
} still not read
narrator-no-broker = every broker was down for { $time }
narrator-paused = { $count ->
    [one] 1 partition
   *[other] { $count } partitions
} { $owner ->
    [stalled] went unread
   *[none] had no consumer
} for { $spread ->
    [varied] up to { $time }
    [recurring] up to { $time } at a time
    [total] up to { $time } in all
   *[equal] { $time }
}
narrator-group-paused = partitions of { $group } { $owner ->
    [stalled] went unread
   *[none] had no consumer
} for { $time }
narrator-group-still-paused = partitions of { $group } are still not read
narrator-repeated = { $count ->
    [one] 1 record was
   *[other] { $count } records were
} processed twice
narrator-not-paused = no partition lost its consumer

## The narrator: a comparison

narrator-differs = { $rank ->
    [open] consumers do not recover under { $name }, but do under { $other }, with { $amount }
    [best] { $name } is best, with { $amount } against { $instead } for { $other }
    [better] { $name } is better than { $other }, with { $amount } instead of { $instead }
   *[worse] { $name } is worse than { $other }, with { $amount } instead of { $instead }
}
narrator-amount = { $metric ->
    [groups-with-lost-offsets] { $amount } { $count ->
        [one] group
       *[other] groups
    } losing offsets
    [groups-with-dropped-offsets] { $amount } { $count ->
        [one] group
       *[other] groups
    } without a transaction's offsets
    [groups-with-wrong-offsets] { $amount } { $count ->
        [one] group
       *[other] groups
    } given wrong offsets
    [offsets-at-risk] { $amount } { $count ->
        [one] group
       *[other] groups
    } that can lose offsets
    [skipped] { $amount } skipped { $count ->
        [one] record
       *[other] records
    }
    [repeated] { $amount } repeated { $count ->
        [one] record
       *[other] records
    }
    [failed-consumers] { $amount } failed { $count ->
        [one] consumer
       *[other] consumers
    }
    [waiting-consumers] { $amount } { $count ->
        [one] consumer
       *[other] consumers
    } waiting to join
    [unserved-groups] { $amount } { $count ->
        [one] group
       *[other] groups
    } unable to commit
    [unconsumed-partitions] { $amount } { $count ->
        [one] partition
       *[other] partitions
    } still not read
    [moves] { $amount } coordinator { $count ->
        [one] move
       *[other] moves
    }
    [stale-groups] { $amount } stale { $count ->
        [one] group
       *[other] groups
    }
    [listed-stale-groups] { $amount } listed stale { $count ->
        [one] group
       *[other] groups
    }
    [dropped-groups] { $amount } { $count ->
        [one] group
       *[other] groups
    } wrongly swept
    [busiest-afterwards] { $amount } { $count ->
        [one] group
       *[other] groups
    } on the busiest broker
    [busiest] a peak of { $amount } { $count ->
        [one] group
       *[other] groups
    } on one broker
    [no-broker] every broker down for { $amount }
    [longest-outage] groups unable to commit for { $amount }
    [mean-pause] the average partition paused for { $amount }
    [interrupted] { $amount } partition-seconds not processed
   *[unconsumed] { $amount } partition-seconds without a consumer
}
narrator-all-runs = the choices
narrator-level = { $level ->
    [open] consumers recover in none of the runs
    [unknown] { $names } do not clearly differ, but some costs are unknown
    [unclear] { $names } do not clearly differ
    [single] one run does not tell { $names } apart
   *[same] { $names } do not differ
}
narrator-rival = { $name } would be best if { $percent ->
    [0] all batches took the same time
   *[other] batches varied by { $percent } %
}
narrator-tie = No protocol is clearly best: { $name } is close to { $best }; { $difference }
narrator-why-batches = An eager rebalance waits for the member that polls last, and only members with equal batches poll in step.
narrator-takeover = This assumes that a consumer takes over a partition in { $ms } ms. { $side ->
    [above] From about { $turn } ms on, { $winner } is better than { $loser }.
    [below] Below about { $turn } ms, { $winner } is better than { $loser }.
    [close-above] With a longer time, { $winner } comes close to { $loser }.
    [close-below] With a time near 0, { $winner } is close to { $loser }.
   *[none] No time up to { $turn } ms changes which is best.
}
