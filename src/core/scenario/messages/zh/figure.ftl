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
