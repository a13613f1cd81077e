shell-dismiss = Dismiss
shell-progress = Progress
shell-opening = Opening…
shell-done-of = { $done } of { $total }
shell-simulating = Simulating the cluster: { $seconds } s of virtual time so far.
