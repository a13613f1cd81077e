story-question = Which broker coordinates a Kafka consumer group?
story-introduction = A coordinator tracks a group's members and offsets. This page simulates kaas, a Kafka-compatible broker on a shared volume, and Apache Kafka.
story-hint = Kill a broker to see its groups move, or select a group to see why it is there.
story-copy-hint = This is a simulation that starts from your snapshot. Nothing here changes the real cluster.
story-copy-steps = Show the findings and steps
story-hint-paused = Press Play, or select an action below.
story-hint-empty = Add your group ids with + Groups to see where they go.
story-why = Explain a move
story-erasure = How a move erases offsets
story-loss-example = An example with a crash and two made-up offsets. Any move can have this effect.
story-skip = Skip to the result
story-result-ahead = Result at the end
story-edit-applies-here = Edits now apply at this moment.
story-own-takeover = As configured
story-reveal = Show a case where they differ
story-show-group = Show { $group }
story-awaits-read = { $count ->
     [one] { $count } group will move when the brokers read the file.
    *[other] { $count } groups will move when the brokers read the file.
    }
story-manual-hint = Drain a broker from its ··· menu, then press Recompute, Read and Sweep.
story-show-difference = Go to the first difference
story-group = Who consumes each partition of { $group }?
story-group-hint = Crash or stall a consumer from its menu, add one, or kill the coordinator.
story-group-hint-both = Add a consumer to see how each system rebalances.
story-notes = More details
story-all-costs = All costs and assumptions
story-try-kill = Kill a broker
story-try-kill-question = Where do its groups go?
story-try-restart = Restart all, in kaas and in Kafka
story-try-restart-question = Which one stops consumers?
story-drop = To see your own cluster, drop a volume or a log here. Nothing leaves your browser.
story-what-happened = What happened
story-events = Events
story-figure = Figure
story-over-time = Over time
story-try-design-question = Which repair keeps the offsets?
