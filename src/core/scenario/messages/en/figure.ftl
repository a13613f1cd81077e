## Ownership chart

figure-protocol = { $protocol ->
    [eager] Eager
    [cooperative] Cooperative
   *[consumer] KIP-848
}

## Runs side by side

figure-real-rules = kaas' rules
figure-static-members = Static members
figure-dynamic-members = Dynamic members
figure-consumer-protocol = KIP-848 (broker's timeouts)

## Walkthroughs

walkthrough-system = { $name }
walkthrough-faulty = Faulty rule: { $rules }
walkthrough-proposal = Proposal: { $rules }
variant-overridden = “{ $name }” has no effect on groups together with “{ $other }”.
# shared
variant-names = { $first }, { $second }
variant-name = { $variant ->
    [offsetsLoad-if-uncached] Read if memory is empty
    [offsetsLoad-after-move] Read after each move
    [offsetsLoad-always] Read at every request
    [commitCheck-member] Check who commits
    [failoverPin-fallback] Groups stay on their fallback
    [fallback-by-id] Fallback by the group's id
    [placement-rendezvous] Rendezvous hashing
    [divisor-alive-count] Hash over alive brokers
    [listedBrokers-alive-only] Only alive brokers listed
    [firstEntry-rendezvous] First pin by another hash
    [retireEntry-group-quiet] Inactive groups unpinned
    [ownershipCheck-explicit-only] Sweep ignores the hash
    [ownershipCheck-explicit-everywhere] Only pinned groups served
    [sweep-owned] Sweep of owned groups only
    [sweep-none] No sweep
    [readFilter-off] Unfiltered ListGroups
   *[bootstrap-none] No groups accepted at startup
}
