# The core's sentences in Simplified Chinese. Names of the protocol, of errors, fields and files stay as they are.

# JSON text that is refused.

json-error-with-place = { $message }（{ $path }，第 { $line } 行第 { $column } 列）
json-empty = 文本为空；需要一个 JSON 值。
json-byte-order-mark = 文本以字节顺序标记（U+FEFF）开头，JSON 读取器会拒绝它。
json-unexpected-end = 值还没有写完，文本就结束了。
json-expected-value = 此处应为一个值，却是“{ $found }”。
json-expected-comma-or-bracket = 元素之后应为 "," 或 "]"，却是{ $found ->
        [quote] 双引号
       *[other] “{ $found }”
    }。
json-expected-comma-or-brace = 成员之后应为 "," 或 "{"}"}"，却是{ $found ->
        [quote] 双引号
       *[other] “{ $found }”
    }。
json-expected-name = 此处应为双引号中的成员名，却是“{ $found }”。
json-expected-colon = 成员名之后应为 ":"，却是{ $found ->
        [quote] 双引号
       *[other] “{ $found }”
    }。
json-trailing-comma = 结尾前多了一个逗号；删去它或补上一个值。
json-comment = JSON 不允许注释。
json-trailing-characters = 唯一的 JSON 值之后文本应当结束，却是{ $found ->
        [quote] 双引号
       *[other] “{ $found }”
    }。
json-number-malformed = { $number } 不是 JSON 数字。
json-number-too-large = { $number } 超出 64 位浮点数的范围。
json-control-character = 字符串中有控制字符 { $character }；它必须转义。
json-escape-unknown = 字符串中反斜杠之后不能是“{ $found }”。
json-escape-hex = \u 之后需要四位十六进制数字，却是{ $found ->
        [quote] 双引号
       *[other] “{ $found }”
    }。
json-lone-surrogate = 转义 { $escape } 只是代理对的一半。
json-too-deep = 数组和对象嵌套超过 { $limit } 层，被拒绝。
json-not-an-object = 应为对象，却是 { $found }。
json-not-a-list = 应为列表，却是 { $found }。
json-not-a-string = 应为字符串，却是 { $found }。
json-not-an-integer = 应为 { $low } 到 { $high } 的整数，却是 { $found }。
json-field-missing = 缺少必需的字段 "{ $field }"。
json-field-twice = 字段 "{ $field }" 出现了两次。
json-too-many-elements = 最多 { $limit } 个元素（按位置的字段），却有 { $count } 个。
json-not-a-boolean = 应为 true 或 false，却是 { $found }。
json-not-a-producer-id = 该键不是生产者 id。
json-transaction-state-unknown = { $found } 不是事务状态（""、Ongoing、PrepareCommit、PrepareAbort、CompleteCommit、CompleteAbort）。
json-health-unknown = 健康状态必须是 "alive"、"draining" 或 "dead"，却是 { $found }。
json-too-many-values = 文件包含超过 { $limit } 个 JSON 值，超出了本工具的上限。
json-too-many-entries = 文件包含超过 { $limit } 个消费者组和分区条目，超出了本工具的上限。

## Input files, lists and names

name-hint = 是否指 "{ $name }"？

# Commands that the model refuses.

error-unknown-broker = broker "{ $broker }" 不在集群中（{ $known }）。{ $hint }
error-broker-exists = broker "{ $broker }" 已在集群中。
error-broker-down = broker "{ $broker }" 已宕机。
error-no-controller = 无法重新计算分配：没有运行中的 broker 持有控制器 Lease。
error-unserved = 组 "{ $group }" 无法加入：没有运行中的 broker 协调它。
error-topic-exists = 主题 "{ $topic }" 已存在。
error-topic-unknown = 主题 "{ $topic }" 不存在。
error-topic-shrinks = 主题 "{ $topic }" 有 { $had } 个分区，不能改为 { $asked } 个：至少 1 个，且不能比原来少。
error-too-many = { $what ->
    [group-partitions] 一个消费者组订阅了 { $got } 个分区，而模拟器的上限是 { $limit }。Kafka 没有这个限制。
   *[other] { $got } { $what }，最多 { $limit }。
}
error-time-goes-back = 时间 { $asked } 毫秒早于当前时间 { $now } 毫秒。
error-bad-time = "{ $text }" 不是 RFC 3339 时间。
error-unsupported-command = { $system } 不支持此命令。
error-unknown-client = 客户端 "{ $client }" 尚未启动。
error-no-file-name = 组 "{ $group }" 不能有自己的 Offset 文件：它的 ID 不能作文件名。

session-no-assignment = 没有可修改的有效 assignment.json。请先重新计算分配。

# Why a group moved. "state" is one of: draining, dead, gone.

move-assignment-readable = 重新有了有效的分配。
move-assignment-unreadable = 没有有效的分配。
move-entry-repicked = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；该组被固定到其{ $health ->
    [alive] 首选
   *[other] 后备
} broker。
move-entry-repicked-elsewhere = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；该组被固定到 { $to }，而哈希选择的是 { $hash ->
    [nobody] （无）
   *[other] { $hash }
}。
move-entry-changed = 固定条目从 { $from } 改为 { $to }，而 { $from } 仍存活。
move-entry-retired = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；该组取消固定，转到其{ $health ->
    [alive] 首选
   *[other] 后备
} broker。
move-entry-lost = { $broker } 仍存活，但该组不再固定，改为按哈希放置。
move-entry-differs = 该组首次被固定到 { $to }，而哈希选择的是 { $hash ->
    [nobody] （无）
   *[other] { $hash }
}。
move-entry-new = 该组首次被固定到 { $to }。
move-rows-changed = broker 列表变化（原 { $before } 个，现 { $after } 个），哈希放置随之改变。
move-first-alive = 此前没有存活的 broker，现在有 { $alive } 个。
move-nobody-alive = 没有存活的 broker。
move-hash-not-asked = 该组未固定，且哈希放置已关闭。
move-hash-asked = 该组未固定，且哈希放置已重新开启。
move-hash-changed = 按哈希放置的规则已改变。
move-divisor-changed = 除数从 { $before } 变为 { $after }。
move-home-back = 其首选 broker { $broker } 已恢复。
move-home-down = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；该组转到其后备 broker。
move-alternate-down = 其后备 broker { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；由另一个接管。
move-alternates-changed = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；其后备 broker 随存活数量（原 { $before } 个，现 { $alive } 个）而改变。
move-alternates-others = { $broker } { $state ->
    [draining] 正在排空
    [dead] 已宕机
   *[gone] 已不在列表中
}；存活的 broker 不同，其后备 broker 随之改变。

duration = { $count } { $unit ->
    [ms] 毫秒
    [minutes] 分钟
    [hours] 小时
    [days] 天
   *[seconds] 秒
}
