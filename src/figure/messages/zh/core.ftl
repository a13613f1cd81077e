## Ownership chart

figure-lag = 积压
figure-peak-lag = 积压峰值 { $lag }
figure-in-total = 总计：{ $totals }
figure-instant-gap = 交接耗时 0 ms（模拟的请求不耗时）
figure-duration = { $seconds } 秒
figure-gap = { $seconds } 秒{ $state ->
    [stalled] 未被处理
   *[other] 未被消费
}{ $cause ->
    [none] {""}
    [move] ，向新协调器重新加入
    [session-and-rebalance] ，等待 { $setting } 和重平衡
    [session] ：{ $setting } 从最后一次心跳算起
   *[other] ，等待 { $setting }
}
figure-wait = { $cause ->
    [move] 重新加入用时 { $seconds } 秒
    [session-and-rebalance] { $seconds } 秒：会话超时加重平衡
    [session] { $seconds } 秒：{ $setting } 的剩余时间
   *[other] 等待 { $setting } { $seconds } 秒
}
figure-why-skipped = 如果还没有提交或提交已丢失，新的所有者找不到已提交的 Offset；auto.offset.reset 为 latest 时就会跳过记录。
figure-why-repeated = 重复处理的记录数取决于距上次提交的时间。
figure-truncated = 为节省内存，更早的历史已丢弃。积压和历史从该处开始计算。
figure-count-plot = 受影响的分区：最多 { $peak } 个，共 { $count } 个
figure-unconsumed = { $count } 分区·秒未被消费
figure-stalled = { $count } 分区·秒未被处理
figure-repeated = { $count } 条记录被重复处理
figure-skipped = { $count } 条记录被跳过
figure-observed = 实验集群观察到的情况。所有者发送心跳却不提交的分区记为停滞。已拉取不等于已处理。
figure-fetched-again = { $count } 条记录被重复拉取
figure-recovered = 用 { $count } 秒从上次故障中恢复
figure-recovering = 尚未从上次故障中恢复
figure-no-progress = { $seconds } 秒没有进展
figure-revoked = 运行中的消费者撤销分区 { $count } 次
figure-range = { $total }（范围 { $low } 至 { $high }）
figure-not-recovered = 消费者组未能恢复。
figure-restarts = 停止

## Plans

figure-plan = 每一步之后各 broker 的组数。步骤：{ $steps }。迁移：{ $count }。
figure-moves = { $count } 次迁移
figure-plan-cost = { $moves }，{ $seconds } 分区·秒
figure-plan-cost-at-least = { $moves }，≥ { $seconds } 分区·秒
figure-plan-legend = 每列是一个步骤，不表示时长。分区·秒指未被消费的时间。
figure-plan-outage = 故障：{ $count } 个组无法得到服务
figure-plan-more = 另有 { $steps } 个步骤，仅在图中显示。

## The placement chart and the time axis

placement = { $title }。{ $totals }组数峰值：{ $peaks }。
placement-title = 各 broker 上的组
placement-totals = 总计：{ $moves }。
placement-totals-outage = 总计：{ $moves }，最长 { $seconds } 秒没有协调器。
placement-now = 当前
placement-peak = 峰值
placement-step = 步骤
placement-unplaced = 无 broker
placement-others = 其他 { $count } 个
placement-strip = 暂停消费的组
placement-strip-short = 暂停
placement-most-paused = 暂停消费的组：最多 { $count } 个。
placement-most-simulated-paused = 在模拟了消费者的组中，最多 { $count } 个暂停消费。
placement-pauses-dropped = 为节省内存，更早的暂停记录已丢弃。
placement-no-pause = 没有组暂停消费。
placement-no-simulated-pause = 模拟的消费者没有暂停。
placement-not-simulated = 没有持有分区的模拟消费者。
placement-outage = 没有协调器：{ $seconds } 秒
placement-outage-consuming = { $seconds } 秒没有协调器，仍在消费
placement-pause = 消费者暂停：{ $seconds } 秒
placement-pause-rejoin = 消费者暂停 { $seconds } 秒以重新加入
placement-key-groups = 组
placement-key-outage = 没有协调器
placement-key-outage-consuming = 没有协调器，仍在消费
placement-key-pause = 消费者暂停
placement-key-pausing = 迁移，随后暂停
placement-key-harmless = 迁移，不暂停
placement-key-unknown = 迁移，对消费者的影响未知
placement-key-move = 迁移
placement-key-down = broker 宕机
placement-key-draining = 正在排空
timeline-break = （略去 { $time }）
timeline-preview = 预览
