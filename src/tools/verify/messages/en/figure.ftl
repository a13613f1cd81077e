# An order of events, and the situations in which stored offsets are lost.

sequence-kaas = kaas { $version }
sequence-own-design = Your design
sequence-name = { $name }
sequence-memory = Memory of { $broker }
sequence-file = { $group }.json
# shared
sequence-empty = empty
# shared
sequence-down = down
sequence-read = read
sequence-write = write
sequence-delete = delete
sequence-start = { $group } has committed { $offset } on both partitions
sequence-since-return = { $group } committed { $stored } on { $other }. Now it returns to { $broker }, which still has { $cached ->
    [none] no offset
   *[other] { $cached }
}
sequence-since-missed = { $group } committed { $stored } on { $other }. Now it returns to { $broker }, which never noticed that it had left, and still has { $cached ->
    [none] no offset
   *[other] { $cached }
}
sequence-since-own-lag = { $group } has moved to { $other } and committed { $stored }. { $broker } has not noticed, and still has { $cached ->
    [none] no offset
   *[other] { $cached }
}
sequence-since-other-lag = { $group } has moved to { $broker }, which has { $cached ->
    [none] no offset
   *[other] { $cached }
}. { $other } has not noticed, and stored { $stored }
sequence-kill = { $broker } crashes
sequence-restart = { $broker } starts again
sequence-pin = { $group } is pinned to { $broker }
sequence-load = { $broker } loads the new assignment
sequence-moves = { $event }, and { $group } moves to { $broker }
sequence-stale = { $event }, with stale memory
sequence-after = { $event }. { $rest }
sequence-lags = { $event }. { $broker } has not loaded the new assignment
sequence-only-reads = { $event }. Only “{ $design }” reads the file first
sequence-join = The consumer joins on { $broker }
sequence-fetch = The consumer fetches its offsets from { $broker }
sequence-commit = { $sender ->
    [assigned] An assign() consumer
    [former] The former member
   *[member] The consumer
} commits { $offset } on partition { $partition }
sequence-stage = A transaction sends offset { $offset } for partition 0
sequence-end-txn = The transaction commits on { $broker }
sequence-delete-group = { $group } is deleted on { $broker }
sequence-last-write = { $broker } writes its memory over the whole file
sequence-kept = Both offsets are kept
sequence-refused-and-kept = The request is refused, and the offsets are kept
sequence-fetched = The response has the stored offsets
sequence-deleted = The offsets are deleted
sequence-dropped = The transaction's offset is dropped
sequence-erased = The offset of partition { $partition } is erased
sequence-rewound = Partition { $partition } is rewound from { $due } to { $found }
sequence-wrong-file = Partition { $partition } has { $found ->
    [none] no offset
   *[other] { $found }
}, and should have { $due ->
    [none] none
   *[other] { $due }
}
sequence-wrong-response = The response has { $found ->
    [none] no offset
   *[other] { $found }
} for partition { $partition }, instead of { $due ->
    [none] none
   *[other] { $due }
}
sequence-ownership-start = all brokers have the same assignment; the lanes follow { $group }
sequence-version = v{ $version }
sequence-pinned = { $broker ->
    [none] no pin
   *[other] pin: { $broker }
}
sequence-accepts = v{ $version }: { $accepts ->
    [yes] accepts
   *[no] refuses
}
sequence-in-memory = in memory
sequence-broken = The guarantee is broken
sequence-holds = The guarantee holds
sequence-told-refused = The broker refuses it.
sequence-told-read = The broker reads the file.
sequence-told-offsets = { $first ->
    [none] none
   *[other] { $first }
} and { $second ->
    [none] none
   *[other] { $second }
}
sequence-told-both = { $first }, { $second }
sequence-told-cell = { $lane }: { $content }.
situation-clause = { $situation ->
    [return] the group returns to an earlier broker
    [both-accept] both brokers take commits during a move
    [transaction] a transaction commits offsets at the new coordinator
    [moved-transaction] the group moves during a transaction
   *[first-commit] a commit precedes the join at a new broker
}
situation-title = If { $clause }
situation-question = Stored offsets, if { $clause }
situation-outcome = { $outcome ->
    [erased] erased
    [rewound] rewound
    [dropped] dropped
   *[kept] kept
}
situation-condition = { $condition ->
    [assign] with assign()
    [lag] if a broker lags
    [dropped] if not yet stored
   *[either] with assign() or lag
}
situation-qualified = { $word } { $condition }
situation-change = { $change ->
    [repaired] repaired
    [narrowed] partly repaired
    [worse] worse than kaas
   *[same] not repaired
}
situation-heading = What happens to offsets if:
situation-chosen = Your design: { $name }
situation-real = Real brokers: failovers with a loss
situation-real-runs = { $lost } of { $all }
situation-real-details = The last row is from recorded runs of kaas 0.3.7, patched with each repair. Each run had seven groups of Java consumers, and deleted their coordinator's pod. These were plain failovers, without a transaction, which is why “Read after each move” passed them. With “Check who commits”, only the consumers that use assign() lost offsets.
trade = Compared with kaas { $version } up to depth { $depth }, this design repairs { $repaired } of { $count } guarantees and breaks { $broken } that kaas keeps. Both break { $both }
trade-of-kaas = kaas { $version } breaks { $both } of { $count } guarantees
matrix-offsets = Committed offsets, with kaas' rules and with each proposed repair
matrix-ownership = Coordinators, with kaas' rules and with variants of them
matrix-offsets-summary = In kaas { $version }, { $hold } of { $count } guarantees hold. Searched: { $depth } steps for one group with two partitions on two brokers ({ $states } states). The search follows an order of events until it breaks a guarantee. Losses of stored offsets come from known orders, which can be longer.
matrix-ownership-summary = With kaas' rules, which are the same in all releases, { $hold } of { $count } guarantees hold. Searched: any number of steps for one group on up to two brokers, and { $depth } steps for this cluster ({ $states } states).
matrix-guarantee = Guarantee
matrix-states = States explored
matrix-holds = holds
matrix-broken = broken
matrix-running = running
matrix-not-run = not run
matrix-stopped = stopped
matrix-kaas = { $broken ->
    [0] kaas { $version } keeps all { $count } guarantees within these bounds
   *[other] kaas { $version } breaks { $broken } of { $count } guarantees
}
matrix-trade = Your design repairs { $repaired } of the { $broken } guarantees that kaas { $version } breaks, and breaks { $more ->
    [0] no other
    [one] 1 other
   *[other] { $more } others
}
guarantee-fault = { $id ->
    [transaction-is-stored] a transaction can commit without storing its new offsets
    [fetch-returns-stored-offsets] OffsetFetch can return wrong offsets
    [deleted-offsets-are-gone] deleted offsets can remain
    [former-member-cannot-commit] a former member can commit
    [one-answer-per-version] brokers with the same assignment can both accept a group
    [narrow-moves] a change of one broker moves the groups of others
    [first-entry-confirms] a group's first pin can move it
    [no-move-without-cause] groups move although no broker changes
    [no-ghosts-after-a-sweep] a sweep leaves stale groups
    [a-sweep-spares-its-own] a sweep drops groups that the broker coordinates
    [deleted-stays-deleted] a deleted group can stay listed
    [one-coordinator] two brokers can accept the same group
    [entries-outlive-silence] a pin can change while its broker is alive
    [members-stay] a group with members can leave an alive broker
    [every-group-is-served] a group can be left without a coordinator
    [lists-are-filtered] a broker lists groups that it does not coordinate
   *[offsets] stored offsets can be lost
}
