## Files

open-listing = 正在列出文件…
open-reading = 正在读取文件…
open-analysing = 正在分析卷…
open-storing = 正在将卷存入本浏览器…
open-errors-so-far = 目前发现的错误：{ $count }
open-volume-name = 卷快照
open-pasted-name = 粘贴的文本
open-empty = 所选内容中没有文件。
open-file-too-large = { $file } 超出页面的内存容量（最多 { $limit } MiB）。请只打包 __cluster 目录，或运行：npx kaas-orrery open FILE
open-not-a-volume = 此文件是场景。请选择集群的快照。
open-snapshot-omitted = 该场景从文件夹 { $folder } 启动，但页面无法读取它，因此运行时不含这些文件。如需包含，请运行：npx kaas-orrery run FILE
open-server-gone = 该卷已不再提供。请重新运行 kaas-orrery open，并使用它输出的 URL。
open-server-copy = 该卷已不再提供。当前显示的是本浏览器中保存的快照。

## Links

open-damaged = 链接或已保存的集群被截断或改动，无法打开。
open-link-newer = 此链接的格式为 { $format }，本页面最高支持格式 { $newest }。请用更新版本的 kaas-orrery 打开。
open-link-too-long = 此链接有 { $size } 个字符，上限为 { $limit }。
open-record-too-large = 此集群解压后超过 { $limit } 字节的上限。
open-unknown-fields = 本页面忽略了来自更新版本的字段：{ $fields }。

## Storage

open-restored = 已恢复上次的集群。示例位于集群标题的菜单中。
open-not-read = 未使用：{ $files }。单独打开某个文件即可看到原因。
open-tables-added = 该表已添加到 { $name }。
open-replaced = 它已替换 { $name }，后者仍在标题菜单的“最近打开”中。
open-secrets-omitted = 已略去凭据和 ACL 文件，它们不会被保存或分享：{ $files }。
open-second-stored = 另一个集群“{ $title }”位于标题菜单的最近列表中。
open-other-design = 此文档使用另一个设计：“{ $design }”。之前的文档在标题菜单的“最近打开”中。
open-second-not-stored = 本浏览器无法保存另一个集群“{ $title }”。请启用或清理浏览器存储，然后重新打开原链接或记录。
open-evicted = 为腾出空间，已从最近列表中移除：{ $titles }。
open-not-stored = 本浏览器中已没有该集群。请重新打开它的文件或链接。
open-storage-failed = 本浏览器无法保存该集群，刷新后会丢失。如需保留，请选择“分享”中的“下载 HTML 文件”。
open-unknown = 本页面无法读取 { $name }。它可以读取日志、消费者设置、Kafka 管理工具的输出、kaas 的快照和场景。
