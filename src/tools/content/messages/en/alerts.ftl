# The Prometheus alerts of kaas' Helm chart (prometheusrule.yaml at 44f5471 and 3796fecc). Thresholds are the chart's defaults.

alert-kaas-byte-opacity-violated-title = A broker decoded a record or re-encoded a batch
alert-kaas-byte-opacity-violated-explanation = kaas passes record batches through unchanged. This alert fires if a broker has reported decoding a record or re-encoding a batch in the last 5 minutes. No production code in kaas reports either, so the broker probably runs another build. Only older charts have this alert. The alert does not concern group membership or committed offsets.
alert-kaas-byte-opacity-violated-check = Run `kubectl logs "${"{POD:?}"}" -c broker | grep 'byte-opacity tripwire'`.

alert-kaas-self-fencing-title = A broker rejects writes because it gets no heartbeats from the controller
alert-kaas-self-fencing-explanation = After 3 s without a message from the controller, a broker answers Produce with `NOT_LEADER_OR_FOLLOWER`. The alert fires after 2 minutes with more than one such rejection per minute, so a broker without producers never raises it. Group requests are not fenced. If the broker cannot read `assignment.json` either, it keeps coordinating groups that have moved, and records can be consumed twice.
alert-kaas-self-fencing-check = Run `kubectl get lease kaas-controller` to find the controller, and `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep 'broker set changed'` to see which brokers it has lost.

alert-kaas-stale-controller-writing-title = Brokers reject assignment.json because its controller epoch is old
alert-kaas-stale-controller-writing-explanation = Brokers read `assignment.json` every second and reject it if its controller epoch is below that of the Lease. The alert fires after 5 minutes with more than one rejection per minute. It counts reads, not writes: a former controller may have overwritten the file once, or the current one may be unable to write it. Until the controller writes a new file, running brokers keep their assignment, and a broker that restarts coordinates no group.
alert-kaas-stale-controller-writing-check = Run `kubectl logs "${"{POD:?}"}" -c broker | grep 'stale controller epoch'` and compare `file_epoch` with `lease_epoch`. `kubectl get lease kaas-controller` names the current controller.

alert-kaas-no-current-controller-title = No broker is the controller
alert-kaas-no-current-controller-explanation = For 30 s, no broker has reported that it holds the Lease `kaas-controller`. Groups on running brokers still rebalance and commit, but the groups of a failed broker get no new coordinator. Without the controller's heartbeats, brokers also reject Produce after 3 s. The alert does not fire if no broker reports metrics. A controller that logs `initial assignment write failed` releases the Lease; see `kaas-assignment-file-write-failing` for that.
alert-kaas-no-current-controller-check = Run `kubectl get lease kaas-controller -o yaml` and read `holderIdentity` and `renewTime`. Then run `kubectl logs "${"{POD:?}"}" -c broker | grep -w lease` for each broker.

alert-kaas-broker-count-mismatch-title = An alive broker leads no partition
alert-kaas-broker-count-mismatch-explanation = For 5 minutes, `assignment.json` has listed more alive brokers than brokers that lead a partition. This is expected if the cluster has fewer partitions than brokers. Groups are not counted: a broker without partitions still coordinates groups.
alert-kaas-broker-count-mismatch-check = Run `kubectl exec "${"{POD:?}"}" -c broker -- cat /data/__cluster/assignment.json` and compare the alive `brokers` with those in `partitions`. The metric `kaas_assignment_version` shows which version each broker has loaded.

alert-kaas-assignment-file-write-failing-title = The controller cannot write assignment.json
alert-kaas-assignment-file-write-failing-explanation = A write of `assignment.json` failed in the last 5 minutes; the alert fires after 2 minutes. Brokers keep the previous assignment, so the groups of a failed broker get no new coordinator. Offsets files are on the same volume. If they cannot be written either, kaas refuses commits. An older release reports them as successful, and loses them when the group moves or its coordinator restarts.
alert-kaas-assignment-file-write-failing-check = Run `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep -E 'assignment (update|write) failed'` for the error, and `kubectl exec "${"{CONTROLLER_POD:?}"}" -c broker -- df /data/__cluster` for the free space.

alert-kaas-assignment-file-size-approaching-cap-title = assignment.json is larger than 512 KiB
alert-kaas-assignment-file-size-approaching-cap-explanation = The file has been above 512 KiB for 10 minutes. It has an entry for each partition and each pinned group. The cap in the alert's name is the size limit of Kubernetes objects, which does not apply to a file on the volume. Groups keep working, but every broker reads and parses the whole file each second.
alert-kaas-assignment-file-size-approaching-cap-check = Run `kubectl exec "${"{POD:?}"}" -c broker -- cat /data/__cluster/assignment.json | jq '.partitions, .consumerGroups | length'` to count the partitions and the pinned groups.

alert-kaas-heartbeat-rtt-high-title = Heartbeats between the brokers and the controller are slow
alert-kaas-heartbeat-rtt-high-explanation = The 99th percentile of the heartbeat round-trip time has been above 0.5 s for 5 minutes. These are not consumer heartbeats. A broker rejects Produce after 3 s without a heartbeat, and its groups move if the controller no longer counts it as alive. Only older charts have this alert, and their brokers may never record this metric. The alert then cannot fire, however slow the heartbeats are.
alert-kaas-heartbeat-rtt-high-check = Run `kubectl logs "${"{CONTROLLER_POD:?}"}" -c broker | grep 'broker set changed'`. Changes without a restart mean that the controller is losing and regaining brokers.
