# JSON text that is refused. Found values are quoted as they stand in the text.

json-error-with-place = { $message } ({ $path }, line { $line }, column { $column })
# shared
json-empty = The text is empty; a JSON value is required.
json-byte-order-mark = The text begins with a byte order mark (U+FEFF), which JSON does not allow.
# shared
json-unexpected-end = The text ends before its value is complete.
json-expected-value = Expected a value, found "{ $found }".
json-expected-comma-or-bracket = Expected "," or "]" after an element, found { $found ->
        [quote] a double quote
       *[other] "{ $found }"
    }.
json-expected-comma-or-brace = Expected "," or "{"}"}" after a member, found { $found ->
        [quote] a double quote
       *[other] "{ $found }"
    }.
json-expected-name = Expected a member name in double quotes, found "{ $found }".
json-expected-colon = Expected ":" after a member name, found { $found ->
        [quote] a double quote
       *[other] "{ $found }"
    }.
json-trailing-comma = JSON does not allow a trailing comma.
json-comment = JSON does not allow comments.
json-trailing-characters = Expected the end of the text after its one JSON value, found { $found ->
        [quote] a double quote
       *[other] "{ $found }"
    }.
json-number-malformed = { $number } is not a JSON number.
json-number-too-large = { $number } is beyond the range of a 64-bit floating-point number.
json-control-character = The control character { $character } must be escaped in a string.
json-escape-unknown = "{ $found }" cannot follow a backslash in a string.
json-escape-hex = \u needs four hexadecimal digits, found { $found ->
        [quote] a double quote
       *[other] "{ $found }"
    }.
json-lone-surrogate = The escape { $escape } is half of a surrogate pair.
json-too-deep = Arrays and objects are nested more than { $limit } levels deep.
# shared
json-not-an-object = Expected an object, found { $found }.
# shared
json-not-a-list = Expected a list, found { $found }.
# shared
json-not-a-string = Expected a string, found { $found }.
# shared
json-not-an-integer = Expected an integer from { $low } to { $high }, found { $found }.
# shared
json-field-missing = The required field "{ $field }" is missing.
# shared
json-field-twice = The field "{ $field }" occurs twice.
json-too-many-elements = Expected at most { $limit } elements (the fields by position), found { $count }.
# shared
json-not-a-boolean = Expected true or false, found { $found }.
json-not-a-producer-id = This key is not a producer id.
json-transaction-state-unknown = { $found } is not a transaction state ("", Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort).
# shared
json-health-unknown = The health must be "alive", "draining" or "dead", found { $found }.
json-too-many-values = The file has more than { $limit } JSON values, which is the limit of this tool.
json-too-many-entries = The file has more than { $limit } group and partition entries, which is the limit of this tool.

## Input files, lists and names

name-hint = {" "}Did you mean "{ $name }"?

# Commands that the model refuses.

error-unknown-broker = Broker "{ $broker }" is not in the cluster ({ $known }).{ $hint }
error-broker-exists = Broker "{ $broker }" is already in the cluster.
error-broker-down = Broker "{ $broker }" is down.
error-no-controller = The assignment cannot be recomputed: no running broker holds the controller lease.
error-unserved = Group "{ $group }" cannot join: no running broker coordinates it.
error-topic-exists = Topic "{ $topic }" already exists.
error-topic-unknown = Topic "{ $topic }" does not exist.
error-topic-shrinks = Topic "{ $topic }" has { $had ->
    [one] 1 partition
   *[other] { $had } partitions
} and cannot have { $asked }: the partition count can only increase.
error-too-many = { $what ->
    [group-partitions] A group subscribes to { $got } partitions, and the simulator's limit is { $limit }. Kafka has no such limit.
   *[other] Too many { $what }: { $got }; the limit is { $limit }.
}
error-time-goes-back = Time { $asked } ms is before the current time, { $now } ms.
error-bad-time = "{ $text }" is not an RFC 3339 time.
error-unsupported-command = { $system } does not have this command.
error-unknown-client = Client "{ $client }" has not been started.
error-no-file-name = Group "{ $group }" cannot have an offsets file: its id is not a valid file name.

# Placement.

session-no-assignment = There is no valid assignment.json to change. Recompute the assignment first.

# Why a group moved. "state" and "health" are one of: alive, draining, dead, gone.

# shared
move-assignment-readable = A valid assignment is available again.
move-assignment-unreadable = There is no valid assignment.
# shared
move-entry-repicked = { $broker } is { $state }; the group is pinned to its { $health ->
    [alive] preferred
   *[other] fallback
} broker.
# shared
move-entry-repicked-elsewhere = { $broker } is { $state }; the group is pinned to { $to }, although the hash selects { $hash ->
    [nobody] no broker
   *[other] { $hash }
}.
# shared
move-entry-changed = The pin changed from { $from } to { $to }, although { $from } is alive.
# shared
move-entry-retired = { $broker } is { $state }; the group is unpinned and goes to its { $health ->
    [alive] preferred
   *[other] fallback
} broker.
# shared
move-entry-lost = The group is no longer pinned, although { $broker } is alive; it is placed by hash.
# shared
move-entry-differs = The group is newly pinned to { $to }, although the hash selects { $hash ->
    [nobody] no broker
   *[other] { $hash }
}.
# shared
move-entry-new = The group is newly pinned to { $to }.
# shared
move-rows-changed = The broker list changed ({ $before } before, { $after } now), which changes placement by hash.
# shared
move-first-alive = No broker was alive; now { $alive ->
    [one] 1 is
   *[other] { $alive } are
}.
# shared
move-nobody-alive = No broker is alive.
# shared
move-hash-not-asked = The group is not pinned, and placement by hash is off.
# shared
move-hash-asked = The group is not pinned, and placement by hash is on again.
move-hash-changed = The rule for placement by hash changed.
# shared
move-divisor-changed = The divisor changed from { $before } to { $after }.
# shared
move-home-back = Its preferred broker, { $broker }, is alive again.
# shared
move-home-down = { $broker } is { $state }; the group goes to its fallback broker.
# shared
move-alternate-down = Its fallback broker, { $broker }, is { $state }; another one takes over.
# shared
move-alternates-changed = { $broker } is { $state }; its fallback changed with the number of alive brokers ({ $before } before, { $alive } now).
# shared
move-alternates-others = { $broker } is { $state }; its fallback changed because different brokers are alive.

duration = { $count } { $unit ->
    [ms] ms
    [minutes] min
    [hours] h
    [days] days
   *[seconds] s
}
