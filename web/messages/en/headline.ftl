headline-question = Which broker is the coordinator of each Kafka consumer group?
headline-before = The cluster before the first action
headline-kaas = kaas is a Kafka-compatible broker that keeps its data on a shared volume. { $hint }
headline-hint = Kill a broker to see its groups move, or select a group to see why it is there.
headline-hint-paused = Press Play to see: { $action }.
headline-hint-empty = Add your group ids with + Groups to see where they go.
headline-sentence = { $text }.
headline-why = Explain a move
headline-show-group = Show { $group }
headline-awaits-read = { $count ->
     [one] { $count } group will move when the brokers read the file.
    *[other] { $count } groups will move when the brokers read the file.
    }
headline-manual-hint = Drain a broker from its ··· menu, then press Recompute, Read and Sweep.
headline-show-difference = Go to the first difference
headline-group = Who consumes each partition of { $group }?
headline-group-hint = Crash or stall a consumer from its menu, add one, or kill the coordinator.
headline-notes = Notes
