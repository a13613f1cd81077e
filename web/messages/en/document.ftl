document-example = Example: three brokers
document-new = Untitled
document-stopped = The simulation was stopped before it finished.
document-damaged = This link or saved cluster is incomplete or has been changed.
document-no-scenario = This cluster cannot be saved as a scenario file: { $reason }
document-problem = { $line ->
    [0] { $reason }
   *[other] Line { $line }, column { $column }: { $path }: { $reason }
}
document-rule = Set { $rule } to { $variant }
document-version = Switch to kaas { $version }
document-workload = Change the workload
document-change-step = Change a step
document-remove-step = Remove a step
