# The page in Simplified Chinese: the keys of en/page.ftl.

## Frame
skip = 跳到主视图
brand = kaas-orrery，到主视图
scenario = 场景
flavor = 所模拟的系统：kaas-rs/kaas 44f5471
only-kaas = 此页播放 kaas 场景；这个场景属于 kafka。
views = 视图
stage = 舞台
snapshot = 快照
finding-count = { $count } 个发现
open-volume = 打开卷
open-volume-hint = 打开 __cluster 目录：在此浏览器中读取，不发送任何内容 (Ctrl O)
undo = 撤销
undo-deed = 撤销：{ $deed }
redo = 重做
redo-deed = 重做：{ $deed }
copy-link = 复制链接
switch-theme = 切换外观
language = 语言
help = 帮助与快捷键
more = 更多
wider-screen = 编辑需要更宽的屏幕。
theme = 外观
theme-system = 跟随系统
theme-light = 浅色
theme-dark = 深色
close = 关闭
drop-here = 把 __cluster 目录拖放到此处
nothing-sent = 文件在此浏览器中读取，不发送任何内容。

## Scenario menu
find-scenario = 查找场景
examples = 示例
earlier = 以前的会话
this-scenario = 此场景
step-count = { $count } 步
new-scenario = 新建场景
new-scenario-hint = 三个 broker，没有组
open-scenario = 打开场景文件
open-scenario-hint = JSON；只留在此浏览器
duplicate = 复制此场景
duplicate-hint = 在副本中继续
copy-of = { $title } 的副本
rename = 重命名
title = 场景标题
session-back = 已重新打开上次的会话。场景菜单中有其他会话，也可以新建。
example-rolling = 滚动重启：一个宕机，一个排空
example-rolling-hint = 5 个 broker，38 个组
example-crash = 崩溃使该 broker 的条目被丢弃
example-crash-hint = 一次崩溃，两次迁移
example-drain = 排空只重选条目一次
example-drain-hint = 迁移一次，然后留在那里
example-scale-up = 扩容：条目不动，哈希层迁移
example-scale-up-hint = 第四个 broker 加入
example-first = 首个条目确认哈希
example-first-hint = 没有组迁移
example-lost = 丢失条目就是悄悄迁移
example-lost-hint = 有人编辑 assignment.json
example-divisor = 宕机的 broker 仍计入除数
example-divisor-hint = 只有它自己的组迁移
example-divisor-broken = 错误规则：哈希对存活的 broker 数取模
example-divisor-broken-hint = 同样的崩溃也使别的组迁移
example-sweep = 清扫遍历内存中的每个组
example-sweep-hint = 谁在何时丢弃什么
example-late = 没有读取文件的 broker 仍列出旧的组
example-late-hint = 两个 broker 接受同一个组
example-window = 崩溃在多长时间内可见
example-window-hint = broker 自行动作
example-ids = 组 ID 是任意字符串
example-ids-hint = 标记、空白、表情符号、空字符串

## Links, copies, downloads
left-out = 略去了此页还不能播放的步骤：{ $count }。
snapshot-left-out = 场景从文件夹 { $folder } 开始，此页无法读取它：略去了其中的文件。
link-broken = 无法读取该链接：它在途中被截断或改动。可以重新索取链接，或索取场景文件。
link-newer = 该链接的格式是 { $format }，此页最高能读格式 { $newest }。需要用更新的 kaas-orrery 打开。
link-huge = 该链接有 { $size } 个字符，此页最多打开 { $limit } 个。可以索取场景文件。
link-bomb = 该链接被拒绝：解压后超过 { $limit } 字节。
link-fields = 该链接含有此页不认识的内容。已略去：{ $fields }。
link-copied = 链接已复制。它播放同样的步骤。
link-local = 链接已复制。它只在本机有效：在其他机器上，请把 # 之后的部分接在那里的页面地址后面。
link-in-address = 链接在地址栏中。
scenario-too-large = 内容过大，无法放入链接或场景：最多 1 MB、5,000 步。请直接分享该卷。
link-too-long = 链接会有 { $size } 个字符；超过 { $limit } 个时并非处处能用。可以下载场景，或移除一些组或步骤。
copied = 已复制。
no-clipboard = 浏览器不允许此页写入剪贴板。可以改为下载场景。
no-picture = 浏览器无法绘制该图片。可以改为下载 SVG。
open-in-orrery = 在 kaas-orrery 中打开
share = 复制与下载
copy-as = 复制为
download = 下载
share-link = 链接
share-link-hint = 播放同样的步骤
share-scenario = 场景
share-scenario-hint = JSON，用于测试或聊天
share-cli = 命令行
share-cli-hint = 写出场景并播放
share-node = Node
share-node-hint = 播放场景的模块
share-markdown = Markdown
share-markdown-hint = 步骤、迁移和链接
share-mermaid = Mermaid
share-mermaid-hint = 各步骤的时序图
save-scenario-hint = JSON，可在此处和 Node 中再次打开
share-assignment = assignment.json
save-assignment-hint = 当前版本
share-moves = 迁移
save-moves-hint = CSV：组、来源、去向、原因
share-events = 事件
save-events-hint = CSV
share-svg = 舞台图片，SVG
save-svg-hint = 用于文档
share-png = 舞台图片，PNG
save-png-hint = 用于聊天
copy-scenario = 复制为场景
copy-cli = 复制为命令行
copy-node = 复制为 Node 模块
copy-markdown = 复制为 Markdown
copy-mermaid = 复制为 Mermaid 图
save-scenario = 下载场景
save-assignment = 下载 assignment.json
save-moves = 把迁移下载为 CSV
save-events = 把事件下载为 CSV
save-svg = 把图片下载为 SVG
save-png = 把图片下载为 PNG
picture-about = 版本 { $version }。{ $groups } 个组，上一步迁移 { $moved } 个。
clients = 客户端
groups-count = { $count } 个组
column-to = 去向
column-why = 原因

## Command palette
palette-hint = 要做什么？
palette-nothing = 没有这个名称。
commands = 命令
palette-kill = 使 { $broker } 宕机
palette-drain = 排空 { $broker }
palette-start = 启动 { $broker }
palette-select = 选择 { $name }
palette-open = 打开：{ $title }

## Editors
editors = 编辑器
brokers = Broker
brokers-meta = { $count } · { $alive } 个存活
new-broker = 新 broker 的 ID
broker-id = broker 的名称以字母开头、以编号结尾，如 kaas-5：{ $broker } 被拒绝。
broker-unwritable = { $broker } 的名称不是以字母开头、以编号结尾，如 kaas-5：链接和场景都无法包含它。
add-broker = 添加 broker
remove-broker = 移除 { $broker }
slot = 槽位 { $slot }
no-row = 没有行
groups = 消费者组
groups-meta = { $count } · { $entries } 条目 · { $hash } 哈希
groups-placeholder = 查找或添加，每行一个
new-groups = 组 ID，每行一个
touch = 加入
touch-hint = 各组首次 JoinGroup：组进入其协调者的内存
add-quiet = 静默添加
add-quiet-hint = 各组得到一个位移文件；不在任何 broker 的内存中
groups-hint = 加入的组在其协调者的内存中。静默的组只有位移文件。
lines = { $count } 行
groups-added = 新增 { $added } 个，已有 { $there } 个，被拒绝 { $refused } 个。
more-groups = 另有 { $count } 个组。输入文字即可查找。
join-group = 加入 { $group }
remove-group = 移除 { $group }
deleted = { $broker } 对 DeleteGroups 回答 { $error }：{ $group } 已从内存中消失，位移文件也随之删除。
deleted-but-entry = { $broker } 对 DeleteGroups 回答 { $error }：{ $group } 已从内存中消失，位移文件也随之删除。它在 assignment.json 中的条目会留到该条目的 broker 离开。
not-deleted = { $broker } 对 DeleteGroups 回答 { $error }：{ $group } 保持原样。
removed-by-hand = { $group } 的位移文件由手动删除：kaas 不删除只在磁盘上的组。
only-an-entry = { $group } 只剩一个条目。它的 broker 离开时，或从 assignment.json 中删除时，条目才消失。
topics = 主题
topics-meta = { $count } · { $partitions } 分区
no-topics = 还没有主题。
topic = 主题
new-topic = 新主题的名称
partitions = 分区
partitions-of = { $topic } 的分区
add-topic = 添加
delete-topic = 删除 { $topic }
topics-hint = 主题只会变大。主题的每次变化都使控制器在下次查看时重新计算。
rules = 规则
rules-real = 与 kaas 一致
rules-differ = { $count } 条规则不同
rule-real = kaas 的规则
rule-wrong = 已知的错误变体
rules-hint = 各变体在已有步骤中，待每个 broker 都读取并清扫后，会带来的结果。
unpriced = 没有试算：已有步数乘以组数超过 { $limit }。
unplayable = –：用它时，已有步骤中有一步被拒绝。
unit-moves = 迁移次数
unit-ghosts = 清扫后残留数
unit-dropped = 误丢弃
unit-listed = 读取后误列出
unit-refused = 加入被拒
rule-divisor = 哈希除数计入
divisor-all = 全部 broker
divisor-alive = 仅存活
rule-first-entry = 首个条目由谁选定
first-entry-hash = 哈希
first-entry-rendezvous = rendezvous
rule-retire-entry = 条目何时移除
retire-entry-gone = broker 离开
retire-entry-quiet = 组静默
rule-sweep = 清扫遍历
sweep-resident = 驻留的组
sweep-owned = 自有的组
sweep-none = 无
rule-ownership-check = 归属检查读取
ownership-both = 两层
ownership-entries = 仅条目
ownership-everywhere = 仅条目，请求也是
rule-listed-brokers = 控制器列出
listed-all = 全部 broker
listed-alive = 仅存活
rule-read-filter = ListGroups 显示
read-filter-on = 所协调的组
read-filter-off = 内存中的组
rule-bootstrap = 没有文件的 broker
bootstrap-all = 全部接受
bootstrap-none = 都不接受
json = JSON
version = 版本 { $version }
no-file = 没有能读取的文件
revert = 还原
apply = 应用
apply-hint = 把此文本写为 assignment.json (Ctrl Enter)
file-valid = 有效
file-edited = 尚未应用
file-bad = 无效
file-checking = 正在检查
file-shown-as = 显示方式
text = 文本
diff-to = 与 { $version } 的差异
diff-against = 用来比较的版本
difference = 差异
diff-counts = 增加 { $added } 行，删除 { $removed } 行
unchanged = { $count } 行未变
more-lines = 另有 { $count } 行
find-in-file = 在文件中查找
notes = { $count } 处需留意：F8
session-ends = 关闭页面时此会话即结束。
not-kept = 浏览器没有空间保留此会话：关闭页面即结束。可用卷或场景文件恢复。
draft-too-long = 此文本太长，重新加载后无法保留。需要应用它，或另存别处。
not-applied = 集群仍使用上一个文件。
read-only = 只读：编辑需要更宽的屏幕。
file-refused = { $count } 个 broker 拒绝该文件：版本不比现有的新。提高 assignmentVersion 后再应用。
file-version = assignment.json 的版本
place = 第 { $line } 行，第 { $column } 列
entries-agree = 所有条目都与哈希一致
entries-differ = { $count } 个条目与按 { $version } 中 { $alive } 个存活 broker 计算的哈希不同

## Stage
shown-as = 显示方式
chips = 标签
dots = 圆点
field = 点阵
too-many-for-chips = 带名称的标签最多显示 { $most } 个组；这里有 { $count } 个。可以查找组，或打开表格。
too-many-for-dots = 圆点最多显示 { $most } 个组；这里有 { $count } 个。
working = { $count } 个组
table = 表格
find = 查找组
nothing-found = 没有组匹配 { $text }。
clear-find = 清除
find-hint = Enter 选择找到的组
moved = 已迁移
differs = 与哈希不同
ghosts = 残留副本
not-in-memory = 不在内存
mode = 健康状态变化之后
instant = 即时
manual = 手动
recompute = 重新计算
recompute-hint = 控制器计算并写出下一版本
read = 读取
read-hint = 运行中的 broker 读取 assignment.json
sweep = 清扫
sweep-hint = 运行中的 broker 丢弃已不由自己协调的组
no-brokers = 还没有 broker。可在左侧添加。
sentence-end = 。
news-start = 这是开始
news-moved = { $count } 个组迁移。
news-coming = broker 读取 { $version } 后，{ $count ->
    [0] 没有组更换协调者。
   *[other] { $count } 个组更换协调者。
}
news-caught-up = { $count ->
    [1] { $broker }
   *[other] { $count } 个 broker
} 现在按 { $version } 回答；没有组迁移。
news-moved-before = 这一步没有组迁移：broker 读取 { $version } 时已经迁移。
news-nothing-moved = 没有组迁移。
news-drains = { $broker } 正在排空：它的 { $count } 个组已迁移
news-dies = { $broker } 已宕机：它的 { $count } 个组已迁移
news-back = { $broker } 恢复存活：{ $count } 个组已迁入
news-falls = 槽位 { $slot } 现在落到 { $broker }，另有 { $count } 个组已迁移。
news-more = 另有 { $count } 个组已迁移。
news-late-of = { $broker } 仍按 { $was } 回答：读取 { $version } 不会迁移任何组{ $count ->
    [0] 。
   *[other] ，随后清扫丢弃 { $count } 份副本。
}
news-late = { $brokers } 个 broker 尚未读取 { $version }。读取不会迁移任何组{ $count ->
    [0] 。
   *[other] ，随后清扫丢弃 { $count } 份副本。
}
news-ghosts-of = { $count } 份副本等待 { $broker } 清扫。
news-ghosts = { $count } 份副本等待清扫。
card = { $broker }，槽位 { $slot }，{ $health ->
    [alive] 存活
    [draining] 排空
   *[dead] 宕机
}，协调 { $count }
controller = 控制器
applied = 已应用的分配版本
behind = 使用的版本比文件旧
health-alive = 存活
health-draining = 排空
health-dead = 宕机
health-of = { $broker } 健康状态
would-move = 将迁移 { $count } 个组：{ $brokers }。
would-move-to = { $count } 个到 { $broker }
would-stay = 不会有组迁移。
coordinates = 协调
entries-and-hash = 由条目 + 由哈希
gained-and-lost = 本步获得与失去
in-memory = 内存中
ghosts-small = 残留
gained = 获得
kept = 保留
still-in-memory = 仍在内存
swept = 已清扫
version-still-says = 客户端仍按版本 { $version } 分派，其中仍是 { $health }。
slot-falls = 槽位 { $slot } 落到
slot-falls-nowhere = 槽位 { $slot } 无处可落：没有存活的 broker。
keeps-slot = 已宕机，仍占槽位 { $slot }：
keeps-slot-why = 除数计入全部 { $count } 个 broker。
hash-here = { $count ->
    [0] 没有组的哈希落在此处。
   *[other] { $count } 个组的哈希落在此处：
}
coordinated-on = { $count } 个在 { $broker }。
nobody = 无人
page = { $first }–{ $last } / { $total }
page-before = 上一页
page-after = 下一页
chip-ghost = 残留副本：仍在内存，已不由此处协调
chip-swept = 已清扫
chip-hash-says = 哈希答 { $broker }
chip-moved = 迁移自 { $broker }
chip-moved-nobody = 之前无人协调
chip-absent = 不在内存
tier-entry = 条目，epoch { $epoch }
tier-entry-plain = 条目
tier-hash = 哈希层
tier-none = 无人协调
legend = 图例
legend-entry = 条目
legend-differs = ≠4 哈希答 4
legend-moved = ◂1 来自槽位 1
legend-ghost = 残留副本
legend-entry-differs = 与哈希不同的条目
legend-moved-now = 本步迁移
legend-order = 按归属槽位和名称排序
legend-table = 表格中有每个组
groups-of = { $broker } 的组
block-here = 协调
block-home = 归属于此，槽位 { $slot }
block-away = 来自其他槽位
block-ghosts = 残留副本
block-nobody = 无人协调
several = { $count } 个组

## Table
table-caption = { $shown } / { $total } 个组
column-group = 组
column-coordinator = 协调者
column-slot = 槽位
column-tier = 层
column-hash = 哈希答
column-from = 来源
column-state = 状态
column-ghosts = 残留于
column-broker = broker
column-health = 健康状态
column-offsets = 位移

## Inspector
inspector = 检查器
select-something = 选择一个组或 broker。
empty-id = ""（空 ID）
gone-at-this-step = 此步骤中不存在。
last-there = 到步骤 { $step }，它存在的最后一步
first-there = 到步骤 { $step }，它存在的第一步
fold = 收起
sections = 栏目
from-broker = 来自 { $broker }
from-nobody = 之前无人协调
none = 无
and-more = 另有 { $count } 个
and-more-names = { $names }，另有 { $count } 个
column-share = 占比
peek-entry = 条目 → { $broker }
peek-hash = 槽位 { $slot } → { $broker }
peek-alternate = 槽位 { $slot } · { $home } { $health ->
    [draining] 排空
    [dead] 宕机
   *[other] { $health }
} → { $broker }
peek-broker = 协调 { $count } 个组
peek-more = · 为什么？

## Inspector: why
section-why = 原因
why-broker = 为什么是 { $broker }？
why-nobody = 为什么无人协调？
ask-entry = 版本 { $version } 中有条目吗？
entry-wins = epoch { $epoch }。条目优先于哈希。
entry-first = epoch { $epoch }，{ $count } 个条目中的第一个：读取者用它。
no-entry-yet = 它的协调者在报告它，所以下一版本会有条目。
no-entry-retired = 条目已被丢弃：{ $broker } 当时没有存活，也没有 broker 报告该组。
no-entry-quiet = 没有 broker 报告该组，所以控制器不写条目。
ask-hash = 对组 ID 取哈希
hash-is = { $bytes } 字节的 FNV-1a 32 = { $hash }
ask-slot = { $hash } mod { $divisor }
ask-alive = { $broker } 存活吗？
ask-alternate = 替补：槽位 mod 存活数
ask-rows = 文件中有 broker 行吗？
ask-anybody = 有谁存活吗？
strip-slot = 槽位 { $at }，共 { $of } 个
strip-alive = 索引 { $at }，共 { $of } 个存活的 broker
coordinates-it = { $broker } 负责协调。
all-say-so = { $count ->
    [1] 唯一运行中的 broker 这样回答。
   *[other] { $count } 个运行中的 broker 都这样回答。
}
some-say-so = 只有 { $count } 个运行中的 broker 这样回答。
takes-over = broker 读取版本 { $version } 后由 { $broker } 接手。
nobody-runs = 没有运行中的 broker。
voice = 仍按版本 { $version } 把客户端发往 { $answer }。
voice-itself = 仍按版本 { $version } 认为自己是协调者。
voice-nobody = 按版本 { $version } 不知道协调者。
voice-no-version = 还没有读取任何版本。
hash-agrees = 哈希也答 { $broker }：没有条目也不会迁移。
hash-differs = 哈希答 { $broker }：没有条目时该组会迁移到那里。

## Inspector: what if
section-if = 假设
would-change-it = 什么会改变结果
tried-next = 在下一版本中试算
its-broker = 该 broker
no-change = 不变
try-it = 在舞台上试一试：{ $deed }。可以撤销。
if-alive = { $broker } 恢复存活
if-draining = { $broker } 排空
if-dead = { $broker } 宕机
if-alive-or-draining = { $broker } 恢复存活或排空
if-alive-or-dead = { $broker } 恢复存活或宕机
if-draining-or-dead = { $broker } 排空或宕机
if-removed = { $broker } 永久移除
if-added = { $broker } 加入
if-no-entry = 没有它的条目
if-entry = assignment.json 中写入条目
if-other-entry = 条目改为指向另一个 broker
changes-leave-it = { $count } 项其他变化后仍在 { $broker }
changes-leave-nobody = { $count } 项其他变化后仍无人协调

## Inspector: history
section-history = 记录
coordinator-history = 协调者变更记录
assignment-version = 分配版本
to-step = 到步骤 { $step }
start-by-entry = 开始时，由条目决定
start-by-hash = 开始时，由哈希决定
start-by-nobody = 开始时
events-of-it = 事件
event-count = { $count } 个事件
earlier-events = 更早的 { $count } 个事件
no-history = 本次会话中它没有发生任何事件。

## Inspector: state
section-state = 状态
generation = 代 { $generation } · { $count } 成员
diagram = 状态图，当前状态：{ $state }
ways = 状态之间如何转换
way = { $from } 到 { $to }：{ $cause }
way-taken = { $from } 到 { $to }：{ $cause }。本次会话中发生过。
ways-taken = 经历过的状态
way-first-join = 首次加入
way-join = 加入
way-round = 延迟结束
way-sync = leader 同步
way-join-or-leave = 加入、离开
way-last-leaves = 最后的成员离开
way-sweep = 清扫、删除
by-request = 请求 { $request }
by-session = 会话到期
by-round = 加入的时限已到
by-version = 版本 { $version } 把它交给另一个 broker
by-join = 首次 JoinGroup
by-other = { $cause }
absent-why = 它不在 { $broker } 的内存中：下一次 JoinGroup 时才进入。
holds-a-copy = { $broker } 仍持有副本（{ $state }，第 { $generation } 代，{ $count } 名成员）。
copy-until-read-at = 该 broker 在 { $time } 读取版本 { $version } 时，副本消失。
copy-until-read = 该 broker 读取版本 { $version } 时，副本消失。
copy-until-sweep = 副本在接下来的清扫中消失。
copy-stays = 没有什么会使它消失。
next-if-silent = 若无新请求，接下来发生
next-nothing = 没有。只有新请求才会带来变化。
next-session = { $member } 太久没有动静，被移除
next-round = { $group } 这一轮结束，不等没有加入的成员
next-arrival = 请求到达 { $broker }
next-read = { $broker } 读取版本 { $version }，丢弃 { $count }
next-sweep = { $broker } 清扫，丢弃 { $count }
next-other = { $what }
next-ready = 就绪
let-pass = 等待 { $seconds } s
let-read = 让 broker 读取文件
let-sweep = 让 broker 清扫

## Inspector: members
column-member = 成员
column-reads = 订阅
column-session = 会话剩余
leads = leader
client = 客户端 { $client }
instance = 实例 { $instance }
waits = { $request } 等待其他成员
vote = 协议投票
vote-open = 尚未决定
vote-chosen = 选定 { $protocol }
votes = { $count } / { $of }
assignment = 各分区的分配
assigned-by = 由 leader 分配，{ $protocol }
why-kept = 之前就归它
why-share = 它的份额
why-extra = 余数：靠前的成员各多一个
why-rack = 有一个副本在它的机架
why-balanced = 原先空闲，而该成员最少
why-moved = 取自分得更多的成员
why-withheld = 暂缓一轮：原来的读者须先放弃它
why-otherwise = 由 leader 决定；分配器会把它交给 { $member }
why-unknown = 由 leader 决定

## Inspector: offsets
section-offsets = 位移
one-file = 共享卷上的一个文件
column-partition = 分区
column-committed = 已提交
column-pending = 待提交
pending-means = 待提交：生产者 { $producer }。事务提交前 OffsetFetch 看不到它。
no-offsets = 没有位移：还没有提交过。
offsets-in-memory = 没有文件：位移只在 { $broker } 的内存中，随它的进程消失。
offsets-unreadable = 该文件无法加载，等于没有位移，下一次提交会替换它。{ $reason }
offsets-cold = { $broker } 还没有读取该文件：在那里首次 JoinGroup 之前，OffsetFetch 查不到位移。
fence-none = 该文件没有标记：任何 broker 都能覆盖它，使用旧版本的也能。
fence-newer = 标记：版本 { $version }，epoch { $epoch }。{ $broker } 使用的版本更旧，所以它的提交以 NOT_COORDINATOR 被拒绝。
fence-set = 标记：版本 { $version }，epoch { $epoch }。使用更旧版本的 broker 不能覆盖该文件。

## Inspector: broker
section-facts = 槽位
section-groups = 组
section-next = 接下来
section-log = 日志
section-broker = Broker
fact-slot = 槽位
fact-life = 实际健康状态
fact-row = 文件中的健康状态
fact-applied = 已应用的版本
fact-entries = 由条目
fact-hash = 由哈希
fact-file = 文件的版本
fact-lease = 控制器租约
slot-of = { $slot }，共 { $of } 个
lease-held = 持有，epoch { $epoch }
lease-elsewhere = { $broker }，epoch { $epoch }
slot-stays = 没有条目而哈希落到槽位 { $slot } 的组，在它存活期间留在此处。
slot-falls-to = 槽位 { $slot } 落到 { $broker }：alive[{ $slot } mod { $alive }]。
no-slot-means = 它在文件中没有行，所以没有组的哈希落到它。
of-slot-on = 该槽位有 { $count } 个组在 { $broker }。
resident-count = 内存中 { $count }
by-entry = 由条目协调：{ $count }
by-hash = 由哈希协调：{ $count }
as-ghosts = 残留副本，在内存中而由别处协调：{ $count }
last-lines = 最近的日志
log-lines = kaas 的日志

## Timeline
panels = 事件、请求、列表
timeline = 时间线
first-step = 第一步
step-back = 后退一步
play = 播放
pause = 暂停
step-forward = 前进一步
last-step = 最后一步
pace = 速度
pace-hint = 播放速度。没有事件的时间会缩短。
idle-is-short = 空闲时间会缩短
zoom-out = 显示更长时间
zoom-in = 显示更短时间
step-of = 步骤 { $at } / { $of }
position = 步骤
position-text = { $time }，步骤 { $at } / { $of }：{ $deed }
versions-here = { $count } 个版本
steps = 步骤
step = 步骤 { $step }
start = 开始
moves = 迁移 { $count }

## Lanes
lanes = 泳道：控制器、各 broker、卷和客户端。事件日志以文字说明同样的内容。
lane-controller = 控制器
lane-volume = 卷
lane-clients = 客户端
lane-dead-since = 宕机于 { $time }
lane-dead = 开始时就已宕机
lane-sweep = 清扫 { $count }
lane-joins = { $count } 个组进入内存
lane-rejoins = { $count } 个组从其他 broker 迁来，进入内存
lane-applied = 应用一个版本：获得 { $gained }，失去 { $lost }
lane-moved = 尚未读取该版本：获得 { $gained }，失去 { $lost }
lane-files = 写入 { $count } 个文件
lane-lease = { $broker } 取得租约
lane-drains = 排空
lane-starts = 启动
lane-errors = { $count } 个请求被拒绝

## What is due
due-next = 即将触发
due-none = 没有待触发的事件。
due-ready = 就绪
due-let = 让它发生
due-read = 读取 { $version }
due-read-and-drop = 读取 { $version }，丢弃 { $count }
due-sweep = 清扫，丢弃 { $count }
due-session = { $member } 会话到期
due-round = 重平衡延迟结束
due-arrival = 请求到达
due-other = { $what }
due-more = 另有 { $count } 个

## Event log
log = 事件
log-undone = 已撤销步骤的事件
log-last = 最后的事件
log-none = 没有这样的事件。
log-moves = 按条目接管
log-moves-hint = 对没有条目的组，kaas 不记录接管
log-errors = 错误
log-due = 待触发
filter = 筛选
filter-log = 筛选事件

## Lists
lists = 列表
lists-whose = 谁的回答
lists-union = 全部 broker
lists-of = { $broker } 的回答
lists-hint = kafka-consumer-groups --list 询问每个 broker，并合并回答。
lists-filter = 筛选列表
lists-copy = 复制
lists-copied = 已复制 { $count } 行。
lists-not-copied = 浏览器不允许此页复制。
lists-twice = 由 { $count } 个列出
lists-absent = { $count ->
    [0] 每个组都在列表中。
   *[other] { $count } 个组不在任何列表中。
}
lists-not-in-memory = 不在协调者的内存中：{ $count }{ $listed ->
    [0] 。
   *[other] ，其中 { $listed } 个仍由其他 broker 列出。
}
lists-empty = 列表为空。

## Requests
copy-sequence = 复制为 Mermaid
requests = 请求
send-a-request = 发送请求
send = 发送 { $name }
cannot-be-sent = 此请求无法发送。
request = 请求
requests-common = 每个消费者都用
requests-other = 其他
request-version = 消息版本
request-broker = 接收请求的 broker
coordinator-here = { $broker }（协调者）
request-member = 成员
member-nobody = 还没有
member-answer = { $request }：{ $member }
member-gone = { $request }：{ $member }（已离开）
request-assignor = 分配器
as-json = 整个步骤的 JSON
from-the-form = 写入表单的内容
forecast = 会得到的应答
will-answer = 应答：
will-answer-later = 若无新请求，{ $seconds } s 后：
never-arrives = 它在途中丢失。
waits-round = 等待这一轮加入结束，最迟 { $seconds } s 后。
waits-leader = 等待 leader { $member } 的 SyncGroup。
waits-arrival = 在途中，还需 { $seconds } s。
waits-others = 等待其他成员。
waits-for-ever = 没有定时器会结束等待：必须有新的请求。
by-design = 有意如此
defect = 缺陷
script-join = 消费者加入
script-join-hint = JoinGroup，等到这一轮结束，再用 range 分配器 SyncGroup；之前应答中的成员再次加入
script-commit = 提交
script-commit-hint = 对下一个位移 OffsetCommit
script-leave = 离开
script-leave-hint = 最后加入的成员 LeaveGroup
pass = 等待 { $seconds } s
nobody-leaves = { $group } 没有能离开的成员：先让一个消费者加入。
pass-hint = 让时间走到该组的下一个定时器
only-group = 只显示关于 { $group } 的请求
mermaid-copied = 已复制：Mermaid 时序图。
not-copied = 浏览器拒绝复制。
larger = 放大
no-requests = 还没有请求。可以发送一个，或让消费者加入。
sequence = 请求与应答，按时间排列
sequence-asks = { $client } 向 { $broker } 发送 { $request } { $name }
sequence-answers = { $broker } 应答 { $client } 的 { $name }：{ $result }
sequence-open = { $client } 的 { $name } 等待 { $broker } 应答
sequence-waits = { $name } 等待中
sequence-lost = { $name } 已丢失
check = 起决定作用的检查
request-text = 请求
answer-text = 应答
fact-generation = 代
fact-members = 成员
outcome-leads = 第 { $generation } 代，leader
outcome-follows = 第 { $generation } 代
outcome-partitions = { $count ->
    [0] 没有分区
   *[other] { $count } 个分区
}
outcome-node = 节点 { $node }
outcome-offsets = { $count ->
    [0] 没有位移
   *[other] { $count } 个位移
}
outcome-groups = { $count } 个组
outcome-producer = 生产者 { $producer }，epoch { $epoch }
outcome-closed = 连接已关闭

## What was done
did-add = { $broker } 加入集群
did-remove = { $broker } 永久离开
did-alive = { $broker } 恢复存活
did-drain = { $broker } 正在排空
did-kill = { $broker } 已宕机
did-touch = { $count } 个组加入
did-touch-one = { $id } 加入
did-quiet = 添加 { $count } 个静默组
did-quiet-one = 添加静默组 { $id }
did-advance = 经过 { $seconds } s
did-recompute = 控制器重新计算
did-read = broker 读取文件
did-read-some = { $count } 个 broker 读取文件
did-read-one = { $id } 读取文件
did-sweep = broker 清扫
did-write = 手动写入 assignment.json
did-delete-topic = 删除主题 { $topic }
did-move-controller = 租约转到 { $broker }
did-request = { $client } 向 { $broker } 发送 { $request }
did-rule = 规则 { $rule }：{ $variant }
did-other = { $command }

## Events, after the broker and the group
event-started = 启动，内存为空
event-stopped = 停止，内存消失
event-drains = 宣告即将关闭
event-disconnected = 失去心跳流
event-connected = 恢复心跳流
event-isolated = 被隔离
event-rejoined = 返回
event-registered = 已注册
event-deregistered = 已注销
event-quiet = { $count ->
    [0] 报告略去所有组
   *[other] 报告略去 { $count } 个组
}
event-truthful = 报告恢复真实
event-elected = 取得租约，epoch { $epoch }
event-recomputed = 计算出版本 { $version }
event-minted = 得到首个条目：{ $to }，epoch { $epoch }
event-repicked = 条目由 { $from } 改为 { $to }，epoch { $epoch }
event-retired = 指向 { $from } 的条目被移除
event-written = 写入 { $path }
event-write-failed = 写入 { $path } 失败
event-removed = 删除 { $path }
event-writes-fail = 从现在起写入 { $path } 会失败
event-writes-work = 写入 { $path } 恢复正常
event-applied = 应用版本 { $version }
event-refused = 拒绝该文件：{ $reason }
event-swapped = 换用集群的组来源
event-created = 进入内存，Empty
event-lost = 离开内存：由 { $to } 协调
event-relinquished = 离开内存
event-gained = 自 { $from } 接管
event-join-refused = JoinGroup 被拒绝
event-hung-up = 连接结束，没有应答
event-answered = { $request } 已应答
event-answered-error = { $request } 得到错误
event-parked = { $request } 等待其他成员
event-forgotten = { $request } 不会再得到应答
event-state = { $from } → { $to }，第 { $generation } 代
event-member-id = 发放成员 ID { $member }
event-member-added = { $member } 成为成员
event-member-replaced = { $member } 取代 { $old }
event-member-removed = { $member } 已离开
event-leader = { $member } 成为 leader
event-protocol = 选定协议 { $protocol }
event-join-phase = 等待加入，直到 { $time }
event-committed = 生产者 { $producer } 的事务提交位移
event-aborted = 生产者 { $producer } 的事务丢弃位移
event-transaction = 事务 { $transaction }：{ $from } → { $to }
event-no-timer = 这一轮已没有定时器，却仍在继续
event-unloaded = 被遗忘：该 broker 不再是其分区的 leader
event-loaded = 从其分区读取：{ $state }，第 { $generation } 代
event-partition-leader = { $count } 个位移分区有新的 leader：{ $to }
event-offsets-pending = 有 { $count } 个位移等待事务
event-offsets = 有 { $count } 个位移
event-offsets-gone = 失去 { $count } 个位移
event-offsets-ignored = 位移文件无法加载，等于没有
event-offsets-unstorable = 位移只留在内存：文件不能使用它的名称
event-group-removed = 被删除
event-client-started = 开始 poll
event-client-ended = 已结束
event-client-fenced = 已结束：另一进程占用了它的 ID
event-client-paused = 停住
event-client-resumed = 继续
event-client-subscribed = 改为订阅其他主题
event-client-sees-topics = 得知主题有变化
event-client-found = 以 { $by } 为协调者
event-client-lost = 失去协调者 { $by }
event-client-called = { $by } 要它重新加入
event-client-refused = { $by } 拒绝了它的 { $request }
event-client-joined = 加入，第 { $generation } 代
event-client-leads = 作为 leader 加入，第 { $generation } 代
event-client-left = 离开
event-client-assigned = 读取 { $count } 个分区
event-client-given-up = 放弃 { $count } 个分区
event-other = { $what }
event-at = 在 { $broker }
event-topic = 主题 { $topic } 有 { $partitions } 个分区

## Snapshot
volume-about = 版本 { $version }，控制器 epoch { $epoch }，控制器 { $controller }，写于 { $written }。
volume-without-assignment = 没有 broker 能接受的 assignment.json：无人协调任何组。
volume-files = { $count } 个文件，{ $size }，在此浏览器中读取；没有改动或发送任何内容。
open-another = 打开另一个
load = 载入舞台
directories-left-out = 未放上舞台，因为偏移文件的位置上是一个目录：{ $groups }。
export-findings = 导出发现
export-json = JSON
export-csv = CSV
export-markdown = Markdown
findings = 发现
search-findings = 查找发现
severity = 严重程度
all = 全部
errors = 错误
warnings = 警告
infos = 提示
accepted = 已接受
fixed = 上次载入后已修复
no-findings = 没有发现：assignment.json、位移文件、事务和生产者 ID 都与 kaas 写出的一致。
nothing-fits = 没有符合的发现。
nothing-about-group = 没有关于该组的发现。
more-findings = 还有 { $hidden } 个，显示 { $count } 个
why-it-matters = 影响：
what-to-do = 处理：
file-empty = 该文件没有字节。
show-in-stage = 在舞台中显示
show-group = 显示该组
copy-finding = 复制该发现
copy-repair = 复制修复内容
accept = 接受
take-back = 取消接受
secrets-never = 从不打开 credentials.json 和 acls.json。
secrets-skipped = 因名称而没有打开：{ $files }。
empty-directories = 浏览器的文件夹选择器看不到空目录。
selected-group = 所选的组
all-findings = 返回全部发现
column-offset = 位移
more-offsets = 另有 { $count } 个位移
no-offsets-file = 它没有位移文件。
totals = 总计
total-groups = 组
total-unserved = 此刻无人服务
total-moves = 下次重新计算时迁移
total-unreadable = 位移文件无法加载
total-differs = 条目与哈希不同
by-entry-and-hash = { $entries } 由条目，{ $hash } 由哈希
of-group-files = 共 { $count } 个位移文件
moves-if-lost = 条目丢失时各自迁移
next-assumes = 卷中看不到内存，所以对下次重新计算作此假设：有条目的组在条目所指之处，其余都静默。
to-broker = { $count } 个到 { $broker }
show-these = 显示这些组
coordinators = 协调者
slots-in-text-order = broker 按文本排序：{ $broker } 是槽位 { $slot }
count-unserved = { $count } 个无人服务
only-entry = 条目
only-hash = 哈希
only-unserved = 无人服务
only-unreadable = 无法加载
no-group-fits = 没有符合的组。
tier-hash-short = 哈希
column-fence = fence
column-findings = 发现
does-not-load = 无法加载

## Opening a volume
zone-title = 打开快照
zone-what = kaas 卷的 __cluster 目录，或它上面的任何文件夹：此页说明其中有什么问题、谁协调哪个组、接下来什么会迁移。
zone-choose = 选择文件夹
zone-file = 选择压缩包或文件
zone-example = 试用示例
zone-drop = 拖放到任意位置
zone-drop-what = 一个文件夹、它的压缩包（.tar、.tar.gz、.zip），或单个文件。
zone-paste = 或粘贴文本
zone-paste-what = assignment.json、位移文件或场景，用 Ctrl V。
zone-safe = 没有内容离开此浏览器
zone-safe-what = 文件在此处读取，且只读取。此页没有任何发送途径。
reading = { $done } / { $of } 个文件
reading-volume = 正在读取卷
analysing = 已分析 { $done } / { $of }
analysing-volume = 正在分析卷
cancel = 取消
known-so-far = 目前 { $errors } 个错误、{ $warnings } 个警告：
archive = { $kind ->
    [no-archive] { $file } 不是可读取的压缩包：可读取 .tar、.tar.gz 和 .zip。
    [no-volume] { $file } 中没有属于 __cluster 目录的内容。
    [unread] { $file } 可读取的部分中没有 __cluster 目录：{ $reason }
    [several] { $file } 中有多个卷（{ $folders }）：只打包所指的那个。
    [link] 链接：可能指向卷外，未跟随
    [special] 既不是文件也不是目录：未打开
    [sparse] 带空洞的文件，broker 不会这样写：未解压
    [encrypted] 已加密：未读取
    [method] 以 zip 格式的方法 { $limit } 压缩：只读取 8 和 0
    [leads-out] 名称指向文件夹之外：未读取
    [name] 名称不是 UTF-8
    [long-name] 名称超过 { $limit } 字节：未读取
    [twice] 多个条目同名：都未读取
    [size] 大于 { $limit } 字节：未读取
    [total] 之前的文件共 { $limit } 字节：未读取
    [count] 只列出前 { $limit } 个文件和目录
    [unpacked] 解压后超过 { $limit } 字节：其余缺失
    [broken] 压缩包在第 { $limit } 字节之后截断或损坏：其余缺失
   *[damaged] 在压缩包中损坏或截断
}
file-unknown = { $file } 不是 assignment.json，不是位移文件，也不是场景。
pasted = 粘贴的文本
pasted-unknown = 粘贴的文本不是 assignment.json，不是位移文件，也不是场景。
file-too-large = 超过 { $limit } 字节，没有读取
file-unreadable = 浏览器无法读取它
nothing-read = 没有读取任何内容：那里没有文件。
served-name = 此页面的卷
served-gone = 服务器提供的卷已不存在：重新启动服务器，并打开它显示的地址。
served-broken = 无法读取服务器提供的卷：{ $reason }

## Run: a cluster with consumers
run = 运行
run-about = 消费者自行加入、读取并发送心跳。可回到任意时刻，改变一件事，然后对比。
run-system = 系统
run-system-hint = 在另一个系统中的同一过程
system-kaas = kaas
system-kafka = Apache Kafka
run-versions = 过程的各个版本
run-now = 此刻的集群
run-cost = 到此刻为止的代价
run-busy = 已运行到 { $time }
run-of = 共 { $time }
run-longer = 再运行一分钟
run-in-all = { $version }，到结束
run-in-all-hint = 到故事结束时的代价
run-nowhere-band = 没有协调者，消费者继续
run-slider = { $time }
run-tape = 整个过程：broker 何时宕机，组处于什么状态
run-more-groups = 还有 { $count } 个组。跟随某个组即可看到它的时间线。
run-more-steps = 还有 { $count } 步
run-band = { $state }，自 { $time }
run-nowhere = 没有协调者
run-broker = broker { $broker }
run-group = { $state }，第 { $generation } 代
run-generation = 第 { $generation } 代
run-elsewhere = 该 broker 并不协调它，而它的消费者还不知道
run-searches = 它的消费者正在寻找协调者
run-client = { $client }：{ $state }。分区：{ $partitions }
run-at = 在 { $time }
run-new-client = 启动消费者
run-group-of-client = 所属的组
run-do-hint = 这里发生的任何事都会产生新版本，旧版本保留到页面关闭或重新加载为止。
run-same = 两个版本完全相同。
run-parting = 从何处开始不同
run-nothing-more = 不再发生任何事
story-example = 一个 broker 宕机
story-told = 原过程
story-without = 去掉：{ $step }
bill-hurt = { $count } 个组比另一版本付出更多：{ $groups }
broker-do-isolate = 与控制器和文件隔离
broker-do-rejoin = 结束隔离
broker-do-cut = 切断与客户端的连接
broker-do-heal = 恢复其网络
twin-heard = 消费者得到的回答（到结束）
twin-same = 相同
twin-by-design = 因设计而不同
twin-by-defect = 因缺陷而不同
stride = 每一步是
stride-frame = 任何事件
stride-request = 一个回答
stride-timer = 一次超时
stride-state = 一次状态变化
stride-rebalance = 整个重平衡
deed-kill = 宕机
deed-drain = 排空
deed-start = 启动
client-reads = 正在读取
client-joins = 正在重平衡
client-searches = 正在寻找协调者
client-paused = 已停顿
client-fenced = 被同名实例隔离
client-ended = 已结束
client-do-crash = 使其崩溃
client-do-stop = 正常停止
client-do-freeze = 冻结进程
client-do-pause = 使其不再 poll
client-do-resume = 使其继续
seconds = { $seconds } 秒
bill-unread = 任一分区无人读取的最长时间
bill-twice = 任一分区被两者同时读取的最长时间
bill-moved = 更换了消费者的分区
bill-returned = 又回到原消费者的分区
bill-refused = 被拒绝的请求
step-start = { $group } 的 { $client } 启动
step-start-all = { $group } 的 { $count } 个消费者启动
step-stop = { $client } 正常停止
step-crash = { $client } 崩溃
step-freeze = { $client } 的进程冻结
step-pause = { $client } 不再 poll
step-resume = { $client } 继续
step-commit = { $client } 提交偏移量
step-subscribe = { $client } 订阅其他主题
step-cut = 网络中断：{ $whose }
step-lose-request = 请求丢失：{ $whose }
step-lose-answer = 回答丢失：{ $whose }
step-delay = 网络缓慢：{ $whose }
step-heal = 网络恢复
step-expect = 一个期望
step-isolate = { $broker } 被隔离
step-rejoin = { $broker } 恢复
step-leader = { $broker } 领导偏移量分区
step-no-leader = 偏移量分区没有 leader

## Lessons
lessons = 课程
on-call = 值班
lessons-done = { $done } / { $count }
lesson-symptom = 现象
lesson-predict = 接下来会发生什么？
lesson-remedy = 怎么办
lesson-check = 如需确认，请检查
lesson-right = 正确，与模拟结果一致
lesson-wrong = 你的回答
lesson-open = 在“运行”中打开
lesson-unknown = 没有名为 { $name } 的课程。
lesson-next = 下一课：{ $title }

## Compare
compare = 对比
compare-what = 对比什么
compare-versions = 版本
compare-snapshots = 快照
compare-before = 之前
compare-after = 之后
compare-swap = 交换之前与之后
compare-moment = { $version }，{ $facts }（步骤 { $step }：{ $deed }）
compare-row = { $broker } { $state ->
    [alive] 存活
    [draining] 排空
    [dead] 宕机
   *[gone] 已离开
}
compare-rows = { $broker } { $state ->
    [alive] 存活
    [draining] 排空
    [dead] 宕机
   *[gone] 已离开
}，另有 { $more } 个
compare-stage = 舞台
compare-present-rules = 当前规则
compare-other-rules = 其他规则
compare-refused = 本次会话的步骤无法在这些规则下全部播放。{ $reason }
compare-open-volume = 打开一个 __cluster 目录可与舞台对比，再打开一个可对比两者。
compare-matrix = 之前与之后的协调者
compare-no-common = 两边没有共同的组。
compare-nothing = 没有迁移。
compare-moved = { $groups } 个组中迁移 { $moved } 个
compare-more-causes = 列表中还有 { $count } 个原因。
compare-only = { $count } 个组只在 { $side } 中。
compare-unserved = { $side }：{ $count } 个组无人服务。
compare-all-steps = 所有步骤合计：之前迁移 { $before } 次，之后 { $after } 次。
compare-total = 合计
compare-lost = 失去
compare-gained = 获得
compare-not-there = 不存在
compare-caption = 行：之前的协调者（{ $before }）。列：之后（{ $after }）。灰色对角线：未迁移。
compare-all-brokers = 全部 { $count } 个 broker
compare-cell = { $count } 个组从 { $from } 到 { $to }
compare-stayed = { $count } 个组留在 { $broker }
compare-all-lost = { $count } 个组离开 { $broker }
compare-all-gained = { $count } 个组来到 { $broker }
compare-moves = 迁移的组
compare-from = 来自 { $from }
compare-to = 去往 { $to }
compare-from-to = { $from } 到 { $to }
compare-stayed-at = 留在 { $broker }
compare-lost-entry = 失去条目
compare-got-entry = 得到条目
compare-only-before = 仅之前
compare-only-after = 仅之后
compare-open-in-stage = 在舞台中打开
compare-play-rules = 在舞台上用这些规则播放
compare-reason = 原因
compare-hash = 哈希
compare-legend = e2：条目，epoch 2
compare-same = 协调者相同
compare-no-rows = 没有这样的组。
compare-save = 把列表保存为 { $format }
compare-copy = 复制
compare-copied = 列表已在剪贴板中，为 Markdown 表格。
compare-not-copied = 浏览器不允许复制。可以改为把列表保存为文件。

## Compare: what a rollout costs
plan = 规划变更
plan-about = { $brokers } 个 broker，开始时都存活，{ $groups } 个组有成员。每次迁移使该组重平衡一次。
plan-up = 按槽位顺序 { $first } → { $last }
plan-reverse = 按相反顺序 { $first } → { $last }
plan-best = 代价最小的顺序 { $slots }
plan-pairs = 每次两个
plan-crash = 按槽位顺序，不排空
plan-own = 自定步骤
plan-seek = 找出代价最小的顺序
plan-unsought = 各组情况差异太大，无法尝试其他顺序。
plan-way = 全部重启
plan-moves = 迁移次数
plan-most = 单个组最多
plan-fullest = 最满的 broker
plan-end = 结束时最多 – 最少
plan-heat = { $plan }：每步之后各 broker 的组数
plan-refusals = 被拒请求
plan-unread = 无读者的分区秒数
plan-start = 开始
plan-drain = 排空
plan-stop = 停止
plan-back = 返回
plan-join = 加入
plan-leave = 离开
plan-rule = 规则
plan-restart = 重启
plan-scale = 扩缩至
plan-by-drain = 先排空
plan-by-crash = 不排空
plan-deed = 做什么
plan-what = 对象：以逗号分隔的名称，或 all
plan-how = broker 如何停止
plan-batch = 每次几个 broker
plan-more = 添加一步
plan-less = 移除
plan-caption = 斜线：排空、停止或已离开。条目不动，直到它的 broker 离开。
plan-wrong = 同样的步骤，错误的规则
plan-same = 没有差别：
plan-list = 所有步骤的迁移
plan-step = 步骤
plan-all-steps = 所有步骤
plan-listed = { $moves } 次迁移中的 { $shown } 次
plan-work-out = 计算
plan-too-large = 组和 broker 太多，此页无法计算：命令 kaas-orrery plan 可以计算。
chart = 图表
chart-save = 保存为 SVG
chart-moves = 每步迁移次数
chart-moves-title = 每步迁移次数；斜线：broker 返回
chart-unread = 无读者时间
chart-unread-title = 无读者的分区秒数；斜线：broker 返回
chart-load = 各 broker 的组数
chart-load-title = 结束时各 broker 的组数；斜线：开始时

## Prove
prove = 证明
prove-title = 规则成立吗？
prove-about = 在小集群中尝试事件的每种顺序，用 kaas 的规则，也用每个错误变体。
prove-summary = 用 kaas 规则，{ $depth } 步以内的 { $states } 个状态中，{ $all } 条不变式有 { $hold } 条成立。更大的集群不在此列。
prove-brokers = broker
prove-groups = 组
prove-depth = 步数
prove-check = 检查
prove-stop = 停止
prove-matrix = 规则与不变式
prove-invariant = 必须成立的
prove-real = kaas 规则
prove-real-all = 全部
prove-states = 状态
prove-holds = 成立
prove-running = 运行中
prove-not-run = 未运行
prove-stopped = 已停止
prove-steps = { $count } 步
prove-broken = ，被打破
prove-already = ，用 kaas 规则时已被打破
prove-window = ，已知窗口
prove-legend = 实线框：被打破。虚线框：用 kaas 规则时已被打破。双线框：已知窗口，直到每个 broker 读取新版本。
prove-way = 最短的途径
prove-choose = 先检查规则，再选择写明几步打破的单元格。
prove-brief = 只在读取与清扫之间出现，舞台上两者是一步。
prove-shortest = 在此规模的集群中没有更短的途径。
claims = 论断
claims-about = 两份文档关于协调的说法（换一种措辞），以及在模型中是否成立。¶ 为段落编号。
claims-find = 查找论断
claim-conditional = 有条件成立
claim-false = 不成立
claim-not-modelled = 未建模
claim-for = 支持
claim-against = 反对
claim-check = 重新检查
claim-shown = { $count } 项依据中有 { $shown } 项得到证实。
claim-brokers = { $count } 个 broker 中 { $alive } 个存活

## Keys
keys = 快捷键
keys-file = 文件
keys-page = 页面
key-play = 播放或暂停
key-version-before = 上一版本
key-version-after = 下一版本
key-zoom-in = 泳道显示更短时间
key-zoom-out = 泳道显示更长时间
key-find = 查找组
key-walk = 在组之间
key-brokers = 在 broker 之间
key-select = 选择
key-escape = 关闭或清除
key-alive = 焦点所在 broker：存活
key-drain = 焦点所在 broker：排空
key-dead = 焦点所在 broker：宕机
key-moved = 标出已迁移
key-differs = 标出与哈希不同
key-ghosts = 标出残留副本
key-chips = 组显示为标签
key-dots = 组显示为圆点
key-field = 组显示为点阵
key-table = 以表格显示
key-file = 编辑 assignment.json
key-apply = 应用文本
key-problem = assignment.json 的下一问题
key-tab = 在文本中：Tab 缩进，或离开
key-open = 打开卷
key-palette = 全部命令
key-paste = 打开粘贴的文本
key-findings = 下一、上一发现
key-help = 显示快捷键
letters-off = 关闭单字母快捷键
letters-on = 打开单字母快捷键
