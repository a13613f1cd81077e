## Ownership chart

# shared
figure-workload = Lag assumes { $produced } records/s per partition, processed at up to { $processed }, with auto-commit.
figure-static-run = { $protocol }, static
