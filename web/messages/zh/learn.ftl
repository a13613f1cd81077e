learn-title = 消费者组如何工作，又如何出故障？
learn-lead = 观看、预测、修改设置，并学会在值班时识别。
learn-progress = 共 { $count } 课，已答对 { $correct } 课。
learn-unknown = 没有名为 { $name } 的课程。
learn-number = 第 { $number } 课
learn-start = 从第 { $number } 课开始
learn-continue = 继续学习第 { $number } 课
learn-predict = 预测
learn-correct = 回答正确
learn-incorrect = 回答错误
learn-actual = 实际结果
learn-remedy = 处理方法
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
learn-drill-hint = 如果是该原因，日志应显示：
learn-drill-fix = 3. 应用修复
learn-drill-empty = 故障期间没有任何记录。
learn-drill-worked = 修复有效：再次运行时症状已消失。
learn-drill-failed = 修复无效：再次运行时症状仍然存在。

learn-design = kaas 的设计
