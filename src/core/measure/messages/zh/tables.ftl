## The answer to a difference

diff-cost-offsets = 丢失或回退的 Offset
diff-cost-reset = 回退的 Offset
diff-cost-moved = 更换了协调器的消费者组
diff-cost-unserved = 没有运行中协调器的消费者组

## What a step has made worse

worse-do-start-others = 如果没有检查失败，请重新启动消费者，但 Offset 尚待恢复的组除外。
