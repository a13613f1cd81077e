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
verify-summary = 按 kaas 的规则，{ $count } 项保证中有 { $hold } 项成立。已搜索：一个组、至多两个 broker 时的任意步数，以及此集群的 { $depth } 步（{ $states } 个状态）。
verify-stopped-early = 已停止，kaas 的规则尚未检查完。
verify-offsets = 已提交的 Offset：kaas 的规则与各个修复提案
verify-ownership = 协调器：kaas 的规则与各个错误变体
verify-offsets-summary = 在 kaas 的规则下，{ $count } 项保证中有 { $hold } 项成立。已搜索：两个 broker 上一个有两个分区的组，{ $depth } 步（{ $states } 个状态）。每种顺序在第一次违反时结束。
verify-invariant = 保证
verify-kaas = kaas 的规则
verify-states = 已探索的状态
verify-holds = 成立
verify-running = 运行中
verify-not-run = 未运行
verify-stopped = 已停止
verify-violated = 不成立
verify-legend = 选择一个单元格可查看它的事件顺序。不涵盖更大的集群。
verify-trade = kaas 违反 { $broken } 项保证，你的设计修复了其中 { $repaired } 项，另外违反 { $more } 项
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
verify-broken = { $broken ->
    [0] 在此范围内，kaas 的 { $count } 条保证全部成立
   *[other] kaas 违反了 { $count } 条保证中的 { $broken } 条
}
verify-show = 查看过程
