# The Prometheus alerts of kaas' Helm chart (prometheusrule.yaml at 44f5471). Thresholds are the chart's defaults.

alert-kaas-byte-opacity-violated-title = broker 解码了记录或重新编码了批次
alert-kaas-byte-opacity-violated-explanation = kaas 原样传递记录批次。如果某个 broker 在最近 5 分钟内报告解码了记录或重新编码了批次，就会触发此告警。kaas 的生产代码不会报告这两种情况，因此该 broker 很可能运行的是其他构建。只有较旧的 chart 才有此告警。此告警与组成员和已提交的 Offset 无关。
alert-kaas-byte-opacity-violated-check = 运行 `kubectl logs "${"{POD:?}"}" -c broker | grep 'byte-opacity tripwire'`。

alert-kaas-self-fencing-title = broker 收不到控制器的心跳，因而拒绝写入
alert-kaas-self-fencing-explanation = 3 秒没有收到控制器的消息后，broker 对 Produce 返回 `NOT_LEADER_OR_FOLLOWER`。每分钟拒绝超过一次并持续 2 分钟时触发告警，因此没有生产者的 broker 不会触发。消费者组的请求不受此限制。如果该 broker 也无法读取 `assignment.json`，它会继续协调已迁走的组，记录可能被重复消费。
alert-kaas-self-fencing-check = 运行 `kubectl get lease kaas-controller` 找到控制器，再运行 `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep 'broker set changed'` 查看它与哪些 broker 失去了联系。

alert-kaas-stale-controller-writing-title = assignment.json 的控制器 epoch 过旧，被 broker 拒绝
alert-kaas-stale-controller-writing-explanation = broker 每秒读取一次 `assignment.json`，如果其中的控制器 epoch 低于 Lease 的 epoch，就拒绝它。每分钟拒绝超过一次并持续 5 分钟时触发告警。它统计的是读取而不是写入：可能是原控制器覆盖过一次文件，也可能是当前控制器无法写入。在控制器写入新文件之前，运行中的 broker 沿用已有的分配，重启后的 broker 不协调任何组。
alert-kaas-stale-controller-writing-check = 运行 `kubectl logs "${"{POD:?}"}" -c broker | grep 'stale controller epoch'`，比较 `file_epoch` 和 `lease_epoch`。`kubectl get lease kaas-controller` 给出当前控制器。

alert-kaas-no-current-controller-title = 没有 broker 担任控制器
alert-kaas-no-current-controller-explanation = 已有 30 秒没有 broker 报告自己持有 Lease `kaas-controller`。运行中的 broker 上的消费者组仍可重平衡和提交，但故障 broker 的组得不到新的协调器。没有控制器的心跳，broker 还会在 3 秒后拒绝 Produce。如果没有任何 broker 上报指标，此告警不会触发。日志中出现 `initial assignment write failed` 的控制器会释放 Lease，这种情况请参见 `kaas-assignment-file-write-failing`。
alert-kaas-no-current-controller-check = 运行 `kubectl get lease kaas-controller -o yaml`，查看 `holderIdentity` 和 `renewTime`。再对每个 broker 运行 `kubectl logs "${"{POD:?}"}" -c broker | grep -w lease`。

alert-kaas-broker-count-mismatch-title = 有存活的 broker 不是任何分区的 leader
alert-kaas-broker-count-mismatch-explanation = `assignment.json` 中存活的 broker 多于担任分区 leader 的 broker，并已持续 5 分钟。如果集群的分区数少于 broker 数，这是正常现象。消费者组不计入其中：没有分区的 broker 仍会协调消费者组。
alert-kaas-broker-count-mismatch-check = 运行 `kubectl exec "${"{POD:?}"}" -c broker -- cat /data/__cluster/assignment.json`，比较 `brokers` 中存活的 broker 与 `partitions` 中出现的 broker。指标 `kaas_assignment_version` 给出各 broker 已加载的版本。

alert-kaas-assignment-file-write-failing-title = 控制器无法写入 assignment.json
alert-kaas-assignment-file-write-failing-explanation = 最近 5 分钟内有一次 `assignment.json` 写入失败；告警在 2 分钟后触发。broker 沿用之前的分配，因此故障 broker 的组得不到新的协调器。Offset 文件位于同一个卷上。如果它们也无法写入，kaas 会拒绝提交。较旧的版本仍会报告提交成功，而这些提交会在组迁移或协调器重启时丢失。
alert-kaas-assignment-file-write-failing-check = 运行 `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep -E 'assignment (update|write) failed'` 查看错误，运行 `kubectl exec "${"{CONTROLLER_POD:?}"}" -c broker -- df /data/__cluster` 查看剩余空间。

alert-kaas-assignment-file-size-approaching-cap-title = assignment.json 超过 512 KiB
alert-kaas-assignment-file-size-approaching-cap-explanation = 该文件超过 512 KiB 已有 10 分钟。每个分区和每个固定的组在其中各有一个条目。告警名称中的上限是 Kubernetes 对象的大小限制，不适用于卷上的文件。消费者组照常工作，但每个 broker 每秒都要读取并解析整个文件。
alert-kaas-assignment-file-size-approaching-cap-check = 运行 `kubectl exec "${"{POD:?}"}" -c broker -- cat /data/__cluster/assignment.json | jq '.partitions, .consumerGroups | length'`，统计分区数和固定的组数。

alert-kaas-heartbeat-rtt-high-title = broker 与控制器之间的心跳缓慢
alert-kaas-heartbeat-rtt-high-explanation = 心跳往返时间的第 99 百分位数超过 0.5 秒已有 5 分钟。这不是消费者的心跳。broker 在 3 秒没有心跳后会拒绝 Produce；如果控制器不再认为它存活，它的消费者组就会迁移。只有较旧的 chart 才有此告警，而其 broker 可能从不记录该指标。此时无论心跳多慢，告警都不会触发。
alert-kaas-heartbeat-rtt-high-check = 运行 `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep 'broker set changed'`。没有重启却出现变化，说明控制器与 broker 的联系时断时续。
