learn-title = 消费者组如何工作，又如何出故障？
learn-lead = 本路线面向已经了解消费者组的读者。
learn-progress = { $length }。已答对 { $correct } / { $count } 题。
learn-unknown = 没有名为 { $name } 的课程。
learn-number = 第 { $number } 课
learn-start = 从第 { $number } 课开始
learn-continue = 继续学习第 { $number } 课
learn-to-basics = 不熟悉消费者组？从基础开始
learn-to-drills = 开始五个演练
learn-to-runbook = 打开值班手册
learn-end = 你已解决全部五个演练，这条路径到此结束。
learn-solved = 已解决
learn-drills-solved = { $count } 个演练已解决 { $solved } 个。
learn-continue-drill = 继续演练 { $seed }
learn-predict = 预测
learn-correct = 回答正确
learn-incorrect = 回答错误
learn-actual = 正确答案
learn-checks = 确认方法
learn-next = 下一课
learn-tabs = 学习方式
learn-course = 课程

learn-runbook = 值班手册
learn-search = 症状、错误信息或日志行
learn-guess = 仅为猜测：最接近的条目也只涉及问题的一部分。
learn-matches = { $count ->
    [0] 没有匹配的条目。请减少关键词，或把完整日志粘贴到“诊断”中。
   *[other] { $count } 个条目，可能性最大的在前
    }
learn-open-lesson = 打开课程

learn-drills = 演练
learn-drill = 演练 { $seed }
learn-drill-previous = 上一个演练
learn-drill-next = 下一个演练
learn-drill-inspect = 1. 查看症状
learn-drill-chart = 图表
learn-drill-cause = 2. 指出原因
learn-drill-hint = 如果是这个原因，证据会有所不同。
learn-drill-fix = 3. 应用修复
learn-drill-empty = 故障期间没有任何记录。
learn-drill-worked = 修复有效：再次运行时症状已消失。
learn-drill-failed = 修复无效：再次运行时症状仍然存在。
learn-drill-diagnosis = 修复之前 kaas-orrery 给出的回答
learn-drill-run = 执行这些操作
learn-drill-position = 第 { $number } 步
learn-drill-order = 3. 按顺序选择操作
learn-drill-of-kaas = 演练 { $seed } / { $count }
learn-drill-any = 任意消费者组的故障
learn-drill-kaas = kaas 的故障
learn-drill-kinds = 演练类型

learn-design = kaas 的设计
