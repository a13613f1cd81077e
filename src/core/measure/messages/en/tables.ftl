## The answer to a difference

diff-cost-offsets = Offsets lost or moved back
diff-cost-reset = Offsets that moved back
diff-cost-moved = Groups that changed coordinator
diff-cost-unserved = Groups without a running coordinator

## What a step has made worse

worse-do-start-others = If every guard line and check above has passed, start the consumers again, except those of the groups whose offsets are yet to be restored.
