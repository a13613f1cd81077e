shell-dismiss = 关闭提示
shell-progress = 进度
shell-opening = 正在打开…
shell-done-of = { $done } / { $total }
shell-simulating = 正在模拟集群：已推进虚拟时间 { $seconds } 秒。
