## The answer to a difference

diff-cost-offsets = Offsets lost or moved back
diff-cost-reset = Offsets that moved back
diff-cost-moved = Groups that changed coordinator
diff-cost-unserved = Groups without a running coordinator

## What a step has made worse

