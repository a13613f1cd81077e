## Ownership chart

figure-workload = Commits are assumed, not simulated: auto-commit, { $produced ->
    [one] 1 record/s
   *[other] { $produced } records/s
} per partition, processed at up to { $processed }.
figure-simulated-workload = Simulated commits; { $produced ->
    [one] 1 record/s
   *[other] { $produced } records/s
} per partition, processed at up to { $processed }.
figure-static-run = { $protocol }, static
