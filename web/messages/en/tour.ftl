## Controls

tour-name = Tour
tour-start = Take the two-minute tour
tour-heading = { $number } of { $total }: { $title }
tour-next = Next
tour-previous = Previous
tour-end = End tour
tour-finish = Finish
tour-recent = This is the example cluster. Your own stays under Recent, in the title menu.
tour-needs-example = The tour uses the three-broker example in kaas. Your current cluster stays under Recent.
tour-restart = Open the example

## Pages

tour-hash = Hash
tour-hash-text = A group's coordinator is the broker that tracks its members and offsets. kaas, a Kafka-compatible broker, hashes the group id modulo the number of brokers, which puts { $group } on { $broker }. What if that broker crashes?
tour-hash-button = Kill { $broker }
tour-fallback = Fallback
tour-fallback-text = A dead broker keeps its hash slot, so while the others are alive, only its own groups move, to a fallback broker. Membership was only in memory, so their consumers must rejoin. Will the groups return with { $broker }?
tour-fallback-button = Start { $broker }
tour-pin = Pin
tour-pin-text = They return, by the same hash. When brokers change, the controller rewrites assignment.json (a recompute) and pins every active group there. A pin overrides the hash: change one here, or drag a group to another broker.
tour-pin-button = Pin { $group } to { $target }
tour-sweep = Sweep
tour-sweep-text = The previous coordinator still has { $group } in memory: the dashed stale copy. Brokers sweep such copies after they read a new assignment. The tour has paused that step for you.
tour-sweep-button = Sweep the stale copy
tour-rebalance = Rebalance
tour-rebalance-text = The stale copy is gone. A coordinator's main job is the rebalance: when a consumer joins or leaves, the members divide the partitions again. Watch the state diagram of { $group }.
tour-rebalance-button = Add a consumer
tour-states = Your turn
tour-states-text = Members rejoin in PreparingRebalance, get their partitions in CompletingRebalance and read in Stable. Next, choose Both to compare with Apache Kafka, or New to try your own group ids.
