# What must hold in every cluster.

invariant-one-answer = Brokers with the same assignment version never both accept a group.
invariant-narrow-moves = A group on the alive broker that its hash selects stays there when another broker changes.
invariant-first-entry = A group is first pinned to the broker that its hash selects.
invariant-no-cause = No group moves unless a broker changes.
invariant-clean-sweep = A sweep leaves no stale copies.
invariant-spared = A sweep drops no group that the broker coordinates.
invariant-deleted = Once all brokers have loaded the assignment and swept, none lists a deleted group.
invariant-one-coordinator = Two brokers never accept the same group at the same time.
invariant-live-entry = A pin does not change while its broker is alive.
invariant-members = A group with members leaves an alive broker only if it is pinned to another.
invariant-served = If any broker is alive, every group has an alive coordinator.
invariant-honest-list = A broker lists only groups that it coordinates.

# What happens in an explored cluster.

explore-health = { $broker } becomes { $health }; a new assignment is written
explore-recompute = the controller recomputes; a new assignment is written
explore-recompute-gap = the controller recomputes while no broker reports { $group }; a new assignment is written
explore-read = { $broker } loads the latest assignment
explore-sweep = { $broker } sweeps its memory
explore-join = a consumer joins { $group } on { $broker }
explore-leave = the last member leaves { $group } on { $broker }
explore-delete = { $group } is deleted on { $broker }
