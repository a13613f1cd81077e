## Comparing a design with kaas

review-scope = { $changes ->
    [0] kaas as it is.
    [one] Your design has 1 change.
   *[other] Your design has { $changes } changes.
} Simulated on { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} and { $brokers ->
    [one] 1 broker
   *[other] { $brokers } brokers
}.
review-kaas-loses = kaas { $version } has { $count ->
    [one] 1 way
   *[other] { $count } ways
} to lose offsets
review-repairs = { $name } repairs { $count } of { $total } ways to lose offsets{ $partly ->
    [0] {""}
   *[other] , and { $partly } partly
}
review-narrows = { $name } only partly repairs { $partly } of { $total } ways to lose offsets
risk-moves = { $cause }: { $group } moves from { $from } to { $to }
risk-moves-on = { $cause }: { $group } moves from { $from } to { $to }, and later to { $last }
risk-restarted = { $cause }: { $to } takes { $group } over again, with empty memory
risk-may-have-left = Earlier, { $group } may have moved from { $to } to { $from }
risk-returns = { $cause }: { $group } returns to { $to }, whose memory is stale
review-remedy = “{ $name }” would keep all stored offsets.
review-remedy-drops = “{ $name }” would keep all stored offsets, but not the new ones of a transaction.
review-no-difference = No difference from kaas was found
review-only-loss = With your design, { $loss }
review-gain-but-loss = { $gain }, but { $loss }
review-keeps-offsets = Your design keeps the stored offsets in every situation that was searched
review-keeps-if = Your design keeps the offsets even if { $situation }
review-keeps-if-except = Your design keeps the offsets even if { $situation } (except { $condition })
review-loses-if = offsets that kaas keeps are lost if { $situation }
review-still-loses-if = offsets are still lost if { $situation }
review-reads-always = Your design costs one more read per commit and fetch, and assumes that no other broker writes between that read and the write
review-reads-once = Your design costs one more read of the file whenever a broker has no offsets in memory
review-refusals = Your design refuses commits after each move, so commitSync() throws
review-newly-kept = Only your design keeps this guarantee: “{ $guarantee }”
review-broken-in-both = Both designs break this guarantee: “{ $guarantee }”
review-with-cause = { $sentence } ({ $cause })
review-unplayed = “{ $event }” was not simulated. { $problem }
review-gate = { $count ->
    [0] Nothing that was compared is
    [one] 1 difference is
   *[other] { $count } differences are
} worse than in kaas
review-list-and = { $first } and { $second }
review-event-first = { $event ->
    [crash] A crash
    [second-crash] A second crash
    [rolling-restart] A rolling restart
    [add-broker] Adding a broker
   *[remove-broker] Removing a broker
}
review-gain = { $event } { $measure ->
    [skipped] skips fewer records
    [unserved-groups] leaves fewer groups without a coordinator
    [unconsumed-partitions] leaves fewer partitions without a consumer
    [idle-brokers] leaves fewer brokers without groups
    [busiest-afterwards] leaves the brokers better balanced
    [moves] moves fewer groups
    [stale-groups] leaves fewer stale groups
    [busiest] puts fewer groups on the busiest broker
    [longest-pause] pauses consumers for less time
    [longest-outage] leaves groups without a coordinator for less time
   *[offsets-at-risk] puts the offsets of fewer groups at risk
}
review-event-within = { $event ->
    [crash] a crash
    [second-crash] a second crash
    [rolling-restart] a rolling restart
    [add-broker] adding a broker
   *[remove-broker] removing a broker
}
review-loss = { $event } { $measure ->
    [skipped] skips more records
    [unserved-groups] leaves groups without a coordinator
    [unconsumed-partitions] leaves partitions without a consumer
    [idle-brokers] leaves a broker without groups
    [busiest-afterwards] unbalances the brokers
    [moves] moves more groups
    [stale-groups] leaves stale groups in memory
    [busiest] puts more groups on one broker
    [longest-pause] pauses consumers for longer
    [longest-outage] leaves groups without a coordinator for longer
   *[offsets-at-risk] puts the offsets of more groups at risk
}
review-guarantees-gained = { $count ->
    [one] One more guarantee holds
   *[other] { $count } more guarantees hold
}
review-guarantees-lost = { $count ->
    [one] one guarantee that kaas keeps is broken
   *[other] { $count } guarantees that kaas keeps are broken
}
review-upgrade-loss = old and new brokers disagree on coordinators during the upgrade
review-still-loses = moves still lose offsets, as in kaas
review-newly-broken = Only kaas keeps this guarantee: “{ $guarantee }”
review-no-effect = By itself, “{ $name }” changes nothing in these events and guarantees.
review-notice = Your design is kaas { $version } with { $names }. It is simulated.
review-stored-offsets = Stored offsets
review-cost-cause = Your design has that cost { $cause }.
review-gain-cause = Your design has that gain { $cause }.
review-line-newly-broken = Broken only in your design:
review-line-still-broken = Still broken:
review-line-also-broken = Also broken:
review-line-all-hold = All other guarantees held in the search.
review-line-upgrade = A rolling upgrade to it is a risk.
review-line-upgrade-share = At some step, { $percent } % of the groups without a pin can have two coordinators or none.
review-line-upgrade-count = At some step, { $count ->
    [one] 1 group
   *[other] { $count } groups
} can have two coordinators or none.
review-line-still-loses = Moves still lose offsets, as in kaas
review-line-loses = A move can lose offsets
review-line-choose = Change a rule to compare its costs with those of kaas.
review-line-worse = Also worse:
review-line-better = Also better:
review-line-gaps = Not all costs could be compared.
review-line-other-costs = No other kind of cost was found to differ.
review-line-same-costs = Moves and pauses are as in kaas.
review-line-same-moves = Moves are as in kaas.
review-line-agreed = During the upgrade, all brokers agree on coordinators.
review-line-more = { $count } more
review-line-and = { $first }, and { $second }
review-link-broken = { $count ->
    [one] 1 other guarantee is
   *[other] { $count } other guarantees are
} broken
review-link-still-broken = { $count ->
    [one] 1 other guarantee stays
   *[other] { $count } other guarantees stay
} broken
review-link-newly-broken = { $count ->
    [one] 1 guarantee breaks
   *[other] { $count } guarantees break
} only in your design
review-link-all-hold = All other guarantees hold
review-link-upgrade = The upgrade is a risk
review-shares = Share of the groups on each broker
review-shares-own = Groups on each broker
review-population-generated = { $count } generated groups
review-counted = The counts are for { $population ->
    [generated] { $count } generated groups
   *[own] this cluster's { $count ->
        [one] group
       *[other] { $count } groups
    }
}.
review-population-own = This cluster's { $count ->
    [one] group
   *[other] { $count } groups
}
review-stage = { $stage ->
    [down] { $broker } is down
    [returned] { $broker } has returned
    [restarted] After a rolling restart
    [added] If { $broker } is added
    [removed] If { $broker } is removed
   *[before] Before
}
review-stage-receivers = { $count ->
    [0] No group moves
    [one] Its groups go to one broker
   *[other] Its groups go to { $count } brokers
}
review-stage-all-back = All groups move back
review-stage-none-back = No group moves back
review-stage-moved = Moved: { $amount }
review-stage-moves = { $moves } moves per group
review-stage-empty = { $broker } stays empty
review-stage-down = down
review-named-design = Your design: { $names }
review-event = { $event ->
    [crash] { $broker ->
        [none] A broker
       *[other] { $broker }
    } crashes
    [second-crash] It returns, and crashes again
    [rolling-restart] Rolling restart
    [add-broker] A broker is added
   *[remove-broker] A broker is removed
}
# shared
review-no-groups = No running broker coordinates a group.
review-at-risk-subscribed = Groups that can lose offsets, if consumers subscribe
review-value = { $percent } %
review-generated = Each percentage is for { $count } generated groups without pins, and not for this cluster's own. It decides what is better, because a few groups are placed by chance.
review-trend = { $trend ->
    [better] Better
    [worse] Worse
   *[same] Same
}
review-within-chance = About the same
review-cause = “{ $name }”
review-caused-by = because of { $names }
review-caused-together = only with several changes together
review-holds = Holds
review-broken = Broken
review-still-broken = Still broken
review-searched = { $holding ->
    [0] {""}
    [one] The other guarantee holds.{" "}
   *[other] The other { $holding } guarantees hold.{" "}
}Every order of up to { $depth } events was searched: { $offsets } states of one group's offsets on two brokers, and { $ownership } states of two groups' coordinators on three.
review-upgrade-agreed = While only one broker is down, old and new brokers agree on every group's coordinator. Each broker has the new behaviour only after its own restart, and a cluster with both kinds was not simulated.
review-upgrade-disputed = While old and new brokers run side by side, they disagree on the coordinator of { $count } of { $total } groups. Such a group can be accepted by two brokers, or by none. A pin protects it only until its broker restarts.
review-upgrade-generated = While old and new brokers run side by side, they disagree on the coordinator of { $count } of { $total } groups, and of { $percent } % of the generated ones. Such a group can be accepted by two brokers, or by none. A pin protects it only until its broker restarts.
review-limit-reads = The time of the extra reads is not simulated. Each read is assumed to return the latest file, and no other broker writes between a broker's read and its write.
review-limit-commit-sync = Applications that handle a refused commit are not simulated. On kaas patched with this check, commitSync() threw at every move.
review-limit-unlisted = A stopped broker is listed as dead here. On real kaas a deleted pod is often not listed at all, and the fallback then plays no part.
review-limit-one-down = Each event has at most one broker down. The design can differ from kaas in other ways when several are.
review-limit-repeats = Repeated records are not compared, because the time since the last commit decides them.
review-limit-timers = The load that the periodic tasks put on brokers and the volume is not simulated.
review-limit-startup = The start of a cluster is not simulated, so the rule for it was not compared.
review-limit-snapshot = A snapshot does not show the brokers' memory. Pinned groups are assumed to have members, and a broker may have had any group before.
review-limit-no-consumers = This cluster has no simulated consumers, so pauses and repeated records are not compared.
review-limit-pauses = Records also pause while partitions get new leaders and while a pod starts. That is not simulated.
review-limit-proposal = This design is a proposal. kaas { $version } does not have it.
