verify-subject = 验证内容
verify-invariants = 保证
verify-claims = 论断
verify-title = kaas 的哪些保证成立？
verify-lead = 在小型集群中，分别用 kaas 的规则及其变体尝试事件的每一种顺序。
verify-brokers = Broker 数
verify-groups = 组数
verify-depth = 步数
verify-check = 开始检查
verify-stop = 停止
verify-stopped-early = 已停止，kaas 的规则尚未检查完。
verify-kaas = kaas 的规则
verify-holds = 成立
verify-running = 运行中
verify-legend = 选择一个单元格可查看它的事件顺序。不涵盖更大的集群。
verify-no-scenario = 此状态只存在于 broker 加载分配与清理之间。可在“集群”的手动模式中复现。

# Claims
verify-claims-lead = 转述两份文档中关于协调的论断，并用模型逐条验证。
verify-verdict = 结论
verify-all = 全部
verify-conditional = 有条件成立
verify-false = 不成立
verify-not-modelled = 未建模
verify-search = 搜索论断
verify-shown = { $count } 条论断中的 { $shown } 条
verify-paragraph = 第 { $numbers } 段
verify-for = 支持
verify-against = 反对
verify-rerun = 重新验证依据
verify-reproduced = { $count } 项依据中复现了 { $reproduced } 项。
verify-holds-for = 在 { $rules } 下，“{ $invariant }”在 { $count } 步内成立。
verify-violated-after = 在 { $rules } 下，“{ $invariant }”在 { $count } 步后被违反。
verify-movement = 存活的 broker 从 { $before } 变为 { $after } 时，{ $count } 个组中有 { $moved } 个迁移。
verify-claims-title = 文档的 { $count } 条论断中有 { $refuted } 条不成立

# Conclusions
verify-show = 查看过程
