## The design review

review-events = Events
review-guarantees = Guarantees
# shared
review-upgrade = The upgrade
review-limits = Limits
# shared
review-column-event = Event
# shared
review-column-measure = Cost (lower is better)
# shared
review-column-guarantee = Guarantee
# shared
review-column-kaas = kaas
# shared
review-column-design = Your design
review-differences = Differences, the most important first
explore-violated = Violated: { $invariant }
