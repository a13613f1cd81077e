### Messages of the commands that take --lang. All others fall back to English.

## learn

learn-begin = 开始：kaas-orrery learn 1 --lang zh
learn-answer = 回答：kaas-orrery learn { $number } --lang zh --answer N
learn-correct = 正确，与模拟结果一致。
learn-incorrect = 模拟结果是： { $answer }
learn-remedy = 怎么办： { $remedy }
learn-checks = 如需确认，请检查：

## claims

claims-title = { $count } 条论断
claims-column-verdict = 结论
claims-column-id = 论断
claims-column-statement = 内容
claims-verdict = { $verdict ->
    [holds] 成立
    [conditional] 有条件成立
    [false] 不成立
   *[not-modelled] 未建模
    }
claims-separator = ，
claims-labelled = { $label }：{ $text }
claims-more = 原因和依据：kaas-orrery claims CLAIM --lang zh
claims-source = 出处：{ $document }，第 { $places } 段
claims-for = 支持
claims-against = 反对
claims-reproduce = 亲自查看
claims-invariant-holds = 任何 { $events } 个事件都不会破坏 { $invariant }
claims-invariant-breaks = { $events } 个事件即可破坏 { $invariant }
claims-brokers = { $all } 个 broker（其中 { $alive } 个存活）
claims-moves = 从 { $from }变为 { $to }时，{ $groups } 个组中有 { $moved } 个迁移
