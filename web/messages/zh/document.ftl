document-example = 示例：三个 broker
document-new = 未命名
document-stopped = 模拟在完成前已停止。
document-damaged = 此链接或已保存的集群不完整，或已被改动。
document-no-scenario = 无法将此集群保存为场景文件：{ $reason }
document-problem = { $line ->
    [0] { $reason }
   *[other] 第 { $line } 行第 { $column } 列：{ $path }：{ $reason }
}
document-kill = 终止 { $id }
document-stop = 关闭 { $id }
document-start = 启动 { $id }
document-drain = 排空 { $id }
document-add-brokers = { $count ->
    [1] 添加 { $id }
   *[other] 添加 { $count } 个 broker
}
document-remove-brokers = { $count ->
    [1] 移除 { $id }
   *[other] 移除 { $count } 个 broker
}
document-move-controller = 将 { $id } 设为控制器
document-add-groups = 添加 { $count } 个消费者组
document-remove-groups = 删除 { $count } 个消费者组
document-topic = 为主题 { $id } 创建分区
document-delete-topic = 删除主题 { $id }
document-add-consumers = 在 { $id } 中启动 { $count } 个消费者
document-consumer = { $change ->
    [stall] 让 { $id } 停止轮询
    [freeze] 冻结 { $id }
    [resume] 恢复 { $id }
    [crash] 让 { $id } 崩溃
    [close] 关闭 { $id }
    [restart] 重启 { $id }
    [commit] 提交 { $id } 的 Offset
   *[subscribe] 更改 { $id } 的订阅
}
document-network-fault = 注入网络故障
document-heal = 结束网络故障
document-pin = { $count ->
    [1] 将 { $id } 固定到 { $broker }
   *[other] 将 { $count } 个消费者组固定到 { $broker }
}
document-unpin = { $count ->
    [1] 取消固定 { $id }
   *[other] 取消固定 { $count } 个消费者组
}
document-write-assignment = 写入 assignment.json
document-manual = 切换到手动模式
document-automatic = 切换到自动模式
document-recompute = 重新计算分配
document-read = 读取 assignment.json
document-read-on = 在 { $id } 上读取 assignment.json
document-sweep = 清理过期副本
document-request = 发送 { $id }
document-wait = 等待
document-command-on = { $command ->
    [isolate] 隔离 { $id }
    [rejoin] 解除 { $id } 的隔离
    [disconnect] 断开 { $id } 与控制器的连接
    [reconnect] 恢复 { $id } 与控制器的连接
    [quiet] 让 { $id } 的状态报告遗漏消费者组
    [report] 恢复 { $id } 的状态报告
    [leader] 将 Offset 分区迁移到 { $id }
    [putFile] 写入 { $id }
    [removeFile] 删除 { $id }
    [writeFails] 让 { $id } 写入失败
    [writeWorks] 恢复 { $id } 的写入
    [hotSwap] 结束 { $id } 的引导模式
   *[other] 对 { $id } 执行 { $command }
}
document-command = { $command ->
    [crashController] 终止控制器
    [electFirst] 选举首个控制器
    [electPreferred] 选举首选 leader
    [elections] 更改选举模式
    [leader] 让 Offset 分区下线
    [reap] 中止超时的事务
    [reloadController] 让控制器重新加载 assignment.json
   *[other] 执行 { $command }
}
document-rule = 将规则 { $rule } 设为 { $variant }
document-workload = 更改负载
document-change-step = 修改步骤
document-remove-step = 删除步骤
