logs-submit = 查找原因
logs-sample = 试用示例日志
logs-collect = Apache Kafka：查询集群及其消费者组
logs-gone = 日志只在页面打开期间保留。请重新粘贴或拖放。
logs-supersede = { $name } 可能已过时，因为之后又在“诊断”中打开了其他文件
logs-reading = 正在读取日志（MiB）…
logs-too-many = 所选内容超过 { $limit } 个文件。请只选择与故障有关的日志。

logs-add = 添加文件…
logs-remove = 不使用 { $name }
logs-export = 下载报告
logs-export-redacted = JSON（隐去名称）
logs-close = 关闭日志
logs-omitted = 另有 { $count } 项，见可下载的报告。

logs-causes = 原因
logs-member = 成员 { $name }
logs-group = 组 { $name }
logs-coordinator = 协调器 { $name }
logs-details = 更多日志行和详情
logs-evidence = 证据
logs-no-lesson = 日志没有幻灯片，也没有课程涉及此结果。请复制为 Markdown 或使用“分享”。
logs-lesson = 关于此原因的课程
logs-repeats = （{ $count } 行）

logs-timeline = 时间线
logs-no-events = 没有识别出任何日志消息。

logs-files = 文件
logs-file = 文件
logs-kind = 内容
logs-lines = 行数
logs-recognized = 已识别
logs-kind-log = 日志
logs-kind-settings = 设置
logs-kind-table = 管理工具表格
logs-kind-volume = 卷
logs-kind-unknown = 未知
