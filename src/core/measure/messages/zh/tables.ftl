## The answer to a difference

diff-cost-offsets = 丢失或回退的 Offset
diff-cost-reset = 回退的 Offset
diff-cost-moved = 更换了协调器的消费者组
diff-cost-unserved = 没有运行中协调器的消费者组

## What a step has made worse

