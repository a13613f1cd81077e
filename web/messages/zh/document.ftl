document-example = 示例：三个 broker
document-new = 未命名
document-stopped = 模拟在完成前已停止。
document-damaged = 此链接或已保存的集群不完整，或已被改动。
document-no-scenario = 无法将此集群保存为场景文件：{ $reason }
document-problem = { $line ->
    [0] { $reason }
   *[other] 第 { $line } 行第 { $column } 列：{ $path }：{ $reason }
}
document-rule = 将{ $rule }设为{ $variant }
document-version = 切换到 kaas { $version }
document-workload = 更改负载
document-change-step = 修改步骤
document-remove-step = 删除步骤
