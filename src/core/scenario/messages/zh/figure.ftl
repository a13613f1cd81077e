## Ownership chart

figure-protocol = { $protocol ->
    [eager] Eager
    [cooperative] Cooperative
   *[consumer] KIP-848
}

## Runs side by side

figure-real-rules = kaas 的实际规则
figure-static-members = 静态成员
figure-dynamic-members = 动态成员
figure-consumer-protocol = KIP-848（使用 broker 的超时设置）

## Walkthroughs

walkthrough-system = { $name }
walkthrough-faulty = 错误的规则：{ $rules }
walkthrough-proposal = 提案：{ $rules }
variant-overridden = 与“{ $other }”同时使用时，“{ $name }”对消费者组没有作用。
variant-names = { $first }、{ $second }
variant-name = { $variant ->
    [offsetsLoad-if-uncached] 内存为空时读取
    [offsetsLoad-after-move] 每次迁移后读取
    [offsetsLoad-always] 每个请求都读取
    [commitCheck-member] 校验提交者
    [failoverPin-fallback] 组留在后备 broker 上
    [fallback-by-id] 按组 ID 选择后备
    [placement-rendezvous] Rendezvous 哈希
    [divisor-alive-count] 按存活 broker 数取模
    [listedBrokers-alive-only] 仅列出存活的 broker
    [firstEntry-rendezvous] 首个固定项使用另一种哈希
    [retireEntry-group-quiet] 不活跃的组被取消固定
    [ownershipCheck-explicit-only] 清理时忽略哈希
    [ownershipCheck-explicit-everywhere] 仅服务已固定的组
    [sweep-owned] 仅清理自己协调的组
    [sweep-none] 不清理
    [readFilter-off] ListGroups 不过滤
   *[bootstrap-none] 启动时不接受任何组
}
