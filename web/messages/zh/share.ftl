share-menu = 分享
share-link = 复制链接
share-link-hint = 包含集群和当前视图
share-html = 下载 HTML 文件
share-html-hint = 包含页面和此集群，可离线打开
share-html-unavailable = 无法从服务器下载页面。请重新加载后再试。
share-without-logs = 包含集群，但不包含日志
share-more = 其他格式
share-download-scenario = 下载场景
share-download-assignment = 下载 assignment.json
share-download-moves = 下载迁移记录（CSV）
share-download-tables = 下载表格（CSV）
share-download-svg = 下载图片（SVG）
share-download-png = 下载图片（PNG）
share-copy-scenario = 复制为场景
share-copy-markdown = 复制为 Markdown

## Results

share-exporting = 正在导出…
share-link-copied = 链接已复制。
share-has-volume = 其中包含该卷的组 ID 和 Offset。
share-link-local = 它指向本机；如需发给他人，请选择“下载 HTML 文件”。
share-too-large = 集群过大，无法生成链接
share-too-large-text = 链接最多容纳 { $limit } 个字符。请改为发送一个 HTML 文件：它包含本页面、集群和当前视图，可直接从磁盘打开。
share-no-clipboard = 浏览器拒绝访问剪贴板。请从这里复制链接：
share-no-assignment = 此时集群还没有 assignment.json。

## Text in exports

share-group = 组
share-from = 原协调器
share-to = 新协调器
share-new-leader = __consumer_offsets-{ $partition } 的 leader 已变更。
share-open-link = 在 kaas-orrery 中打开
share-no-figure = 此视图没有可导出的图。
share-moves-count = { $count } 次迁移
share-design = 对 kaas 设计的改动：
