## Ownership chart

figure-workload = 提交是假定的，未经模拟：自动提交，每个分区每秒 { $produced } 条记录，每秒最多处理 { $processed } 条。
figure-simulated-workload = 提交来自模拟；每个分区每秒 { $produced } 条记录，每秒最多处理 { $processed } 条。
figure-static-run = { $protocol }，静态成员

## The narrator: the parts of a conclusion

narrator-title = { $subject }：{ $rest }
narrator-clauses = { $first }；{ $second }
narrator-pair = { $first } 和 { $second }
narrator-groups = { $count } 个组
narrator-consumers = { $count } 个消费者

## The narrator: the harm of one run

narrator-lost = { $groups } 丢失了已提交的 Offset
narrator-dropped = 事务已提交，但 { $groups } 的 Offset 未被保存
narrator-misread = OffsetFetch 没有返回 { $groups } 已保存的 Offset
narrator-skipped = { $groups } 跳过了 { $count } 条记录
narrator-unstarted = { $consumers } 未能启动
narrator-stopped = { $count } 个消费者因错误而停止
narrator-unavailable = { $total } 个组中有 { $count } 个无法提交
narrator-still-paused = { $count } 个分区仍未被读取
narrator-no-broker = 所有 broker 都曾停止，持续 { $time }
narrator-paused = { $count } 个分区{ $spread ->
    [varied] 最长有 { $time }
    [recurring] 每次最长有 { $time }
    [total] 累计最长有 { $time }
   *[equal] 有 { $time }
}{ $owner ->
    [stalled] 未被读取
   *[none] 没有消费者
}
narrator-group-paused = { $group } 的分区有 { $time }{ $owner ->
    [stalled] 未被读取
   *[none] 没有消费者
}
narrator-group-still-paused = { $group } 的分区仍未被读取
narrator-repeated = { $count } 条记录被重复处理
narrator-not-paused = 没有分区失去消费者

## The narrator: a comparison

narrator-differs = { $rank ->
    [open] 消费者在 { $name } 下未能恢复，在 { $other } 下则能恢复，{ $amount }
    [best] { $name } 最好，{ $amount }，而 { $other } 为 { $instead }
    [better] { $name } 优于 { $other }，{ $amount }，而不是 { $instead }
   *[worse] { $name } 比 { $other } 更差，{ $amount }，而不是 { $instead }
}
narrator-amount = { $metric ->
    [groups-with-lost-offsets] 丢失 Offset 的组数
    [groups-with-dropped-offsets] 事务 Offset 被丢弃的组数
    [groups-with-wrong-offsets] 得到错误 Offset 的组数
    [offsets-at-risk] 可能丢失 Offset 的组数
    [skipped] 被跳过的记录数
    [repeated] 重复处理的记录数
    [failed-consumers] 失败的消费者数
    [waiting-consumers] 等待加入的消费者数
    [unserved-groups] 无法提交的组数
    [unconsumed-partitions] 仍未被读取的分区数
    [moves] 协调器迁移次数
    [stale-groups] 残留组数
    [listed-stale-groups] 被列出的残留组数
    [dropped-groups] 被错误清扫的组数
    [busiest-afterwards] 最繁忙 broker 上的组数
    [busiest] 单个 broker 上最多的组数
    [no-broker] 所有 broker 都停止的时间
    [longest-outage] 组无法提交的时间
    [mean-pause] 分区的平均暂停时间
    [interrupted] 未被处理的分区·秒
   *[unconsumed] 没有消费者的分区·秒
}为 { $amount }
narrator-all-runs = 各个选择
narrator-level = { $level ->
    [open] 消费者在所有运行中都未能恢复
    [unknown] { $names } 没有明显差别，但部分代价未知
    [unclear] { $names } 没有明显差别
    [single] 一次运行无法区分 { $names }
   *[same] { $names } 没有差别
}
narrator-rival = 但如果{ $percent ->
    [0] 所有批次耗时相同
   *[other] 批次耗时相差 { $percent } %
}，则 { $name } 最好
narrator-tie = 没有明显最好的协议：{ $name } 与 { $best } 接近；{ $difference }
narrator-why-batches = eager 重平衡要等待最后 poll 的成员，而只有批次耗时相同的成员才会同步 poll。
narrator-takeover = 这里假设消费者接管一个分区需要 { $ms } 毫秒。{ $side ->
    [above] 从约 { $turn } 毫秒起，{ $winner } 优于 { $loser }。
    [below] 低于约 { $turn } 毫秒时，{ $winner } 优于 { $loser }。
    [close-above] 时间更长时，{ $winner } 与 { $loser } 接近。
    [close-below] 时间接近 0 时，{ $winner } 与 { $loser } 接近。
   *[none] 在 { $turn } 毫秒以内，最好的选择不变。
}
