replay-open = 观看重放
replay-open-fixed = 观看修复后的重放
replay-title = 重放：{ $subject }
replay-original = 修复前
replay-fixed = 修复后
replay-before = { $group } 发生故障之前
replay-simulated = 这是对该原因的模拟；输入中没有给出的规模和设置均为假设值。
