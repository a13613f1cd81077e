## Walkthroughs

walkthrough-problem = Step { $number } ({ $path }): { $reason }
walkthrough-no-time = The run ends at { $end } ms, before { $time } ms.
walkthrough-no-group = There is no group { $group } at { $time } ms.
walkthrough-needs-group = This figure needs a group, and there is none at that time.
walkthrough-none = The scenario has no "walkthrough". Open it in the page, choose Present, and download the scenario.
walkthrough-unfilled = Step { $number } of the walkthrough: { $placeholder } is misspelt or has no value at that time, and stays as it is.
walkthrough-failed = An expectation of this scenario fails, so a caption may be false.
walkthrough-simulated = The figures show a simulation.
walkthrough-run = Run { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } and { $more ->
        [1] { $last }
       *[other] { $more } more
    }
}

## Slides

slide-group = { $broker } coordinates { $group }
slide-no-group = The cluster has no groups yet
slide-total = { $count ->
    [one] In total
   *[other] In total, for { $count } groups
}
slide-unconsumed = { $groups }: { $total } partition-seconds unconsumed
slide-unconsumed-both = { $groups }: { $kaas } partition-seconds unconsumed in kaas, and { $kafka } in Apache Kafka
slide-run = { $action } ({ $run })
slide-system = { $system }: { $title }
slide-again = { $title } ({ $count ->
    [2] second time
    [3] third time
   *[other] time { $count }
})
