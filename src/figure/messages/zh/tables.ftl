## Walkthroughs

walkthrough-problem = 第 { $number } 步（{ $path }）：{ $reason }
walkthrough-no-time = 运行在 { $end } 毫秒结束，早于 { $time } 毫秒。
walkthrough-no-group = { $time } 毫秒时不存在消费者组 { $group }。
walkthrough-needs-group = 此图需要一个消费者组，但此时没有。
walkthrough-none = 场景中没有 "walkthrough"。请在页面中打开它，选择“演示”，再下载场景。
walkthrough-unfilled = 演示的第 { $number } 步：{ $placeholder } 拼写有误或此时没有值，因此保持原样。
walkthrough-failed = 此场景有一项预期未成立，因此说明文字可能有误。
walkthrough-simulated = 图中内容均为模拟结果。
walkthrough-run = 运行 { $number }
walkthrough-names = { $count ->
    [1] { $last }
   *[other] { $first } { $more ->
        [1] 和 { $last }
       *[other] 及另外 { $more } 个
    }
}

## Slides

slide-group = { $broker } 协调 { $group }
slide-no-group = 集群中还没有消费者组
slide-total = { $count } 个消费者组总计
slide-unconsumed = { $groups }：{ $total } 分区秒无人消费
slide-unconsumed-both = { $groups }：kaas 有 { $kaas } 分区秒无人消费，Apache Kafka 有 { $kafka } 分区秒
slide-run = { $action }（{ $run }）
slide-system = { $system }：{ $title }
slide-again = { $title }（第 { $count } 次）
