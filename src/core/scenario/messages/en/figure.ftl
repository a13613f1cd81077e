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
