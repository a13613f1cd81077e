## The design review

review-events = 事件
review-guarantees = 保证
review-upgrade = 升级
review-limits = 局限
review-column-event = 事件
review-column-measure = 代价（越低越好）
review-column-guarantee = 保证
review-column-kaas = kaas
review-column-design = 你的设计
# shared
review-differences = 差别（按重要性排序）
explore-violated = 被违反：{ $invariant }
