document-example = Example: three brokers
document-new = Untitled
document-stopped = The simulation was stopped before it finished.
document-damaged = This link or saved cluster is incomplete or has been changed.
document-no-scenario = This cluster cannot be saved as a scenario file: { $reason }
document-problem = { $line ->
    [0] { $reason }
   *[other] Line { $line }, column { $column }: { $path }: { $reason }
}
document-kill = Kill { $id }
document-stop = Shut down { $id }
document-start = Start { $id }
document-drain = Drain { $id }
document-add-brokers = { $count ->
    [1] Add { $id }
   *[other] Add { $count } brokers
}
document-remove-brokers = { $count ->
    [1] Remove { $id }
   *[other] Remove { $count } brokers
}
document-move-controller = Make { $id } the controller
document-add-groups = { $count ->
    [1] Add 1 group
   *[other] Add { $count } groups
}
document-remove-groups = { $count ->
    [1] Remove 1 group
   *[other] Remove { $count } groups
}
document-topic = Create partitions of topic { $id }
document-delete-topic = Delete topic { $id }
document-add-consumers = { $count ->
    [1] Start a consumer in { $id }
   *[other] Start { $count } consumers in { $id }
}
document-consumer = { $change ->
    [stall] Stall { $id }
    [freeze] Freeze { $id }
    [resume] Resume { $id }
    [crash] Crash { $id }
    [close] Close { $id }
    [restart] Restart { $id }
    [commit] Commit the offsets of { $id }
   *[subscribe] Change the subscription of { $id }
}
document-network-fault = Start a network fault
document-heal = End network faults
document-pin = { $count ->
    [1] Pin { $id } to { $broker }
   *[other] Pin { $count } groups to { $broker }
}
document-unpin = { $count ->
    [1] Unpin { $id }
   *[other] Unpin { $count } groups
}
document-write-assignment = Write assignment.json
document-manual = Switch to manual mode
document-automatic = Switch to automatic mode
document-recompute = Recompute the assignment
document-read = Read assignment.json
document-read-on = Read assignment.json on { $id }
document-sweep = Sweep stale copies
document-request = Send { $id }
document-wait = Wait
document-command-on = { $command ->
    [isolate] Isolate { $id }
    [rejoin] End the isolation of { $id }
    [disconnect] Disconnect { $id } from the controller
    [reconnect] Reconnect { $id } to the controller
    [quiet] Omit groups from the reports of { $id }
    [report] Restore the reports of { $id }
    [leader] Move offsets partitions to { $id }
    [putFile] Write { $id }
    [removeFile] Delete { $id }
    [writeFails] Make writes to { $id } fail
    [writeWorks] Allow writes to { $id }
    [hotSwap] End the bootstrap mode of { $id }
   *[other] Run { $command } on { $id }
}
document-command = { $command ->
    [crashController] Kill the controller
    [electFirst] Elect the first controller
    [electPreferred] Elect preferred leaders
    [elections] Change the election mode
    [leader] Take offsets partitions offline
    [reap] Abort timed-out transactions
    [reloadController] Reload assignment.json on the controller
   *[other] Run { $command }
}
document-rule = Set rule { $rule } to { $variant }
document-workload = Change the workload
document-change-step = Change a step
document-remove-step = Remove a step
