# What must hold in every cluster.

invariant-one-answer = Brokers with the same assignment version never both accept a group.
invariant-narrow-moves = A group on the alive broker that its hash selects stays there when another broker changes.
invariant-first-entry = A group is first pinned to the broker that its hash selects.
invariant-no-cause = No group moves unless a broker changes.
invariant-clean-sweep = A sweep leaves no stale groups.
invariant-spared = A sweep drops no group that the broker coordinates.
invariant-deleted = Once all brokers have loaded the assignment and swept, none lists a deleted group.
counterexample-title = Counterexample to: { $guarantee }
invariant-one-coordinator = Two brokers never accept the same group at the same time.
invariant-live-entry = A pin does not change while its broker is alive.
invariant-members = A group with members leaves an alive broker only if it is pinned to another.
invariant-served = If any broker is alive, every group has an alive coordinator.
invariant-honest-list = A broker lists only groups that it coordinates.

guarantee-cold-commit = A commit never erases offsets that a new coordinator has not loaded yet.
guarantee-stale-commit = When a group returns to a broker, a commit never overwrites newer offsets with those that the broker cached earlier.
guarantee-late-commit = The new coordinator never overwrites a commit that the old one accepted during the move.
guarantee-end-txn = Apart from committing its own offsets, a transaction never erases or moves back a stored one.
guarantee-moved-transaction = A move during a transaction never erases an offset that the broker had loaded.
guarantee-transaction-stored = The offsets of a committed transaction are stored.
guarantee-fetch = OffsetFetch returns the stored offsets.
guarantee-delete = Deleting a group removes its offsets for good.
guarantee-former-member = A former member cannot commit once another consumer has joined in its place.

# What happens in an explored cluster.

explore-health = { $broker } becomes { $health }; a new assignment is written
explore-recompute = the controller recomputes; a new assignment is written
explore-recompute-gap = the controller recomputes while no broker reports { $group }; a new assignment is written
explore-read = { $broker } loads the latest assignment
explore-forget = { $broker } loads the latest assignment, and drops its cached offsets
explore-sweep = { $broker } sweeps its memory
explore-join = a consumer joins { $group } on { $broker }
explore-leave = the last member leaves { $group } on { $broker }
explore-delete = { $group } is deleted on { $broker }
explore-kill = { $broker } crashes; a new assignment is written
explore-restart = { $broker } starts again, and loads a new assignment
explore-pin = a new assignment pins { $group } to { $broker }
explore-commit = { $sender ->
    [assigned] a consumer that uses assign()
    [former] the former member
   *[member] the member
} commits offset { $offset } for { $partition } on { $broker }
explore-fetch = a consumer fetches the offsets from { $broker }
explore-stage = a transaction sends offset { $offset } for { $partition } to { $broker }
explore-end-txn = the transaction commits on { $broker }
explore-result = { $event }; the { $place ->
    [response] response
   *[file] file
} { $found ->
    [none] has no offset for { $partition }
   *[other] has { $found } for { $partition }
}, and should have { $due ->
    [none] none
   *[other] { $due }
}
# shared
explore-unsearched = “{ $name }” has no effect here. The search has no clock, and starts after every broker has loaded an assignment.
