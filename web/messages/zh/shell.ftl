shell-dismiss = 关闭提示
shell-progress = 进度
shell-opening = 正在打开…
shell-done-of = { $done } / { $total }
shell-not-simulated = 此集群未模拟
shell-resume = 继续模拟
shell-undo-last = 撤销上一次编辑
shell-show-findings = 查看诊断结果
shell-simulating = 正在模拟集群：已推进虚拟时间 { $seconds } 秒。
## Header

shell-skip = 跳到主要内容
shell-skip-brokers = 跳到 broker
shell-views = 视图
shell-cluster = 集群
shell-diagnose = 诊断
shell-plan = 规划
shell-learn = 学习
shell-verify = 验证
shell-new = 新建
shell-open = 打开
shell-open-file = 打开文件…
shell-open-file-hint = 卷的归档、assignment.json 或场景文件
shell-open-folder = 打开文件夹…
shell-open-folder-hint = kaas 卷中 __cluster 目录的快照
shell-drop = 拖放日志、Kafka 表格、卷或场景文件

## Document menu

shell-rename-item = 重命名…
shell-rename = 重命名
shell-title = 标题
shell-duplicate = 创建副本
shell-copy-of = { $title } 的副本
shell-examples = 示例
shell-recent = 最近打开
shell-clear-recent = 清除最近记录…
shell-clear-title = 删除最近打开的集群？
shell-clear-text = 这会从本浏览器中删除它们的编辑内容和卷文件。当前集群会保留。
shell-delete = 删除
shell-cleared = 已删除最近打开的集群。

## Settings and help

shell-more = 更多
shell-tour = 开始导览
shell-help = 帮助与快捷键
shell-about = kaas-orrery 模拟 Apache Kafka 4.4.0 和 kaas（基于共享卷、兼容 Kafka 的 broker）中的消费者组协调。
shell-kaas-source = kaas 的源代码
shell-single-keys = 启用单键快捷键
shell-theme = 主题
shell-theme-system = 跟随系统
shell-theme-light = 浅色
shell-theme-dark = 深色
shell-language = 语言

## Commands

shell-palette = 所有命令
shell-palette-hint = 输入命令、消费者组或 broker
shell-palette-empty = 没有匹配项。
shell-section-document = 文件
shell-section-page = 页面
shell-go-to = 转到{ $view }
shell-select = 选择 { $name }
shell-undo = 撤销
shell-redo = 重做
shell-new-cluster = 新建集群
shell-paste = 打开已复制的文件、文本或链接
shell-open-example = 打开示例：{ $title }
shell-open-recent = 打开最近的集群：{ $title }
shell-set-theme = 主题：{ $theme }
shell-switch-theme = 切换浅色与深色
shell-switch-language = 切换语言（English）
