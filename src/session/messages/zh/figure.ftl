### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] 消费中
    [idle] 空闲
    [stale-coordinator] 协调器已失效
    [finding-coordinator] 正在查找协调器
    [joining] 正在加入
    [stalled] 已卡住
    [frozen] 已冻结
    [fenced] 已被隔离
   *[stopped] 已停止
}

## Walkthroughs

walkthrough-too-large = 演示最多有 100 步，每步最多有 3 个对比运行和 6 个答案。
walkthrough-not-expectation = 答案需要 expectOwner 之类的期望，而不是命令。
