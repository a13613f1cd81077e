## Ownership chart

figure-lag = 积压
figure-lag-now = 积压 { $lag }
figure-peak-lag = 积压峰值
figure-in-total = 总计：{ $totals }
figure-instant-gap = 模拟的请求不耗时，所以交接耗时 0 ms。
figure-wait = { $setting ->
    [coordinator-moved] 向新协调器重新加入用时 { $seconds } 秒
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
figure-plan-legend = 斜线表示 broker 已宕机或正在排空。分区·秒指未被消费的时间。
figure-plan-outage = 故障：{ $count } 个组无法得到服务
figure-plan-more = 另有 { $steps } 个步骤，仅在图中显示。

## The placement chart and the timeline

placement = { $title }。{ $totals }组数峰值：{ $peaks }。
placement-title = 每个组由哪个 broker 协调
placement-title-short = 协调器
placement-totals = 总计：{ $moves }。
placement-totals-outage = 总计：{ $moves }，最长 { $seconds } 秒没有协调器。
placement-now = 当前
placement-peak = 峰值
placement-unplaced = 无 broker
placement-others = 其他 { $count } 个
placement-line = 一个组
placement-band = 组，按比例
placement-move = 迁移
placement-no-coordinator = 没有协调器
placement-outage = { $count } 个组有 { $seconds } 秒没有协调器
placement-outage-short = { $seconds } 秒没有协调器
placement-outage-shortest = { $seconds } 秒
timeline-start = 开始
timeline-action = { $action }：{ $moves }
timeline-restart = 重启 { $broker }
timeline-election = 首选 leader 选举
timeline-election-short = Kafka 选举
timeline-preview = 预览
timeline-in-system = { $system }：{ $text }
timeline-phase = { $number } { $text }
timeline-go-to = 转到：{ $text }
