# Scenario files that are refused. Values are quoted as JSON; sides are "least" and "most".

scenario-file-size = The file has { $value } bytes; a scenario has at most { $limit }.
scenario-record-size = With its expectations, the file would have { $steps } steps and { $bytes } bytes; the limits are { $steps_limit } and { $bytes_limit }. Shorten the scenario or record fewer expectations.
scenario-volume-size = The files of the volume total { $value } bytes; the limit is { $limit }.
scenario-file-name = The name { $value } must be part of the file name { $file }. Rename the file or change "name".
scenario-type = { $value } has the wrong type; expected { $expected }.
scenario-not-one-of = Invalid value { $value }; expected one of: { $allowed }.
scenario-other-flavor = This flavor does not support the field; remove it ({ $value }).
# shared
scenario-flavor-only = { $value } is for flavor { $flavor } only.
scenario-form = { $value } is not { $kind ->
    [broker] a broker id. Write one like kaas-3: it starts with a letter, ends with a number, and may contain ".", "_" and "-"
    [partition] a partition number or "*"
    [topic-partition] a topic with a partition number, such as orders/0
    [kebab] made of lower-case letters and digits with single hyphens between them
    [timestamp] a time in UTC, such as 2026-01-31T12:00:00Z
    [decimal] an integer
    [reference] a reference to a response, such as $join.memberId
    [topic] a topic name, which is not empty and does not start with "$"
   *[name] a name, which consists of letters, digits, "_" and "-"
}.
scenario-length = The number of characters is { $value }; it must be at { $side } { $limit }.
scenario-range = { $value } is out of range; it must be at { $side } { $limit }.
scenario-count = The number of elements is { $value }; it must be at { $side } { $limit }.
scenario-consumers = The steps up to here start { $count } consumers, and the limit is { $limit }.
scenario-twice = { $value } is listed twice.
# shared
scenario-field-missing = The field "{ $field }" is missing.
scenario-field-unknown = Unknown field { $field }; expected one of: { $known }.
scenario-field-version = The field "{ $field }" is not in version { $version } of this message; it is in { $from } to { $to }.
scenario-fields-together = Invalid combination of fields: { $fields }.
scenario-kind-none = The step has no kind; it needs exactly one of: { $known }.
scenario-kind-two = The step has more than one kind: { $kinds }.
scenario-bytes-twice = Give "{ $bytes }" or "{ $decoded }", not both.
scenario-null = null is not allowed in version { $version } of this message.
scenario-unsafe-integer = { $value } is beyond 2^53-1; write it as a string of digits.
scenario-subscription-type = { $value } has the wrong type for this field of a subscription.
scenario-base64 = { $value } is not base64.
scenario-matcher = { $value } is not a matcher; expected an object with exactly one of: { $known }.
scenario-error-name = { $value } is not the name of a Kafka error.
scenario-reference-form = { $value } is not a reference; write $$ for a literal $ at the start.
scenario-reference-self = A request cannot refer to its own response ("{ $value }").
scenario-reference-field = { $value }: the { $request } response has no such field in version { $version }.
scenario-reference-unknown = { $value }: no request or client before this step has that name.
scenario-reference-client = { $value }: a client has only these fields: { $known }.
scenario-pending = "{ $value }" has no response yet, so it cannot be used here.
scenario-member = "{ $value }" is not an earlier JoinGroup or ConsumerGroupHeartbeat.
scenario-request-unknown = No request before this step has the name "{ $value }".
scenario-answered = "{ $value }" was answered earlier, so it cannot be pending.
scenario-answered-at = { $value } ms is not between the request ({ $from } ms) and this step ({ $to } ms).
scenario-disconnected = { $value }: "disconnected" must be true and the only field.
scenario-node-id-range = The node id { $number } of broker { $value } is beyond { $limit }.
scenario-assignor = "assignor" requires a SyncGroup with "member" and without assignments.
scenario-name-twice = The name "{ $value }" is taken.
scenario-version = { $request } has no version { $value }; it has { $from } to { $to }.
scenario-label = The label { $value } has more than { $limit } bytes; Kafka would read it as a subscription.
scenario-time-back = { $value } ms is before { $limit } ms; times must not decrease.
scenario-restart-late = The restart would end after the latest time that a step can have.
scenario-restart-nothing = No broker is running, so there is none to restart.
scenario-rolling-restart = rollingRestart lets time pass, so only a scenario file can have it. Use shutdown and restart.
scenario-time-ahead = Invalid time { $value } ms: times must increase and be at most { $limit } ms.
scenario-broker-unknown = { $value } is not a broker of this scenario ({ $known }).
scenario-node-id = Brokers "{ $value }" and "{ $other }" both have the node id { $number }; the numbers at the end must differ.
scenario-client-unknown = No client { $value } was started before this step.
scenario-client-protocol = "{ $field }" needs a consumer with "groupProtocol": "{ $protocol }". The Java consumer rejects it otherwise.
scenario-client-pattern = { $value } is not a valid RE2 pattern. Check its brackets and repetitions. Unlike Java, a simulated classic consumer has no lookaround or backreferences; for those, list the topics.
scenario-client-down = Client "{ $value }" is not running at this step.
scenario-partition = There is no partition { $value } of __consumer_offsets; it has { $limit }.
scenario-topic-exists = Topic { $value } already exists at this step.
scenario-topic-unknown = Topic { $value } does not exist at this step.
scenario-topic-shrinks = The new partition count of topic { $value } must be above the current count, { $limit }.
scenario-twin-empty = No step of this scenario has an equivalent in the other system.
scenario-path = The path { $value } leaves __cluster.
scenario-consumer-heartbeat = groupConsumerHeartbeatIntervalMs ({ $value } ms) must be less than groupConsumerSessionTimeoutMs ({ $limit } ms), or Kafka does not start.
scenario-session-limits = The smallest session timeout { $least } ms is above the largest { $most } ms.
scenario-readers = { $value }: a timeline of readers needs topic/partition in "of", and "group".
scenario-hole = The placeholder "?" has no value. Fill it in with kaas-orrery run --record.

# Results of running scenarios.

scenario-run-step = { $file }: step { $step } at { $at } ms
scenario-run-moment = at { $at } ms
scenario-run-difference = { $path }: expected { $expected }, got { $got }
scenario-run-value = value: { $value }
scenario-run-possible = a step that is possible in this state
scenario-run-leader-fails = Kafka's own code fails with { $exception }, so the leader sends no assignments
scenario-run-unresolved = { $reference } has no value: that request was not answered
scenario-run-events = The run was stopped after { $limit } events.
scenario-run-stopped = { $file }: stopped: { $reason }
scenario-run-total = { $count ->
    [one] 1 scenario
   *[other] { $count } scenarios
}, { $failed } failed

scenario-record-hole = The placeholder "?" in this step has no single value.

# shared
request-command-later = { $command } is not yet supported.
request-snapshot = "snapshot" works only in a scenario file. Pass the files in "volume".
request-step-field = A step that is applied immediately cannot have "{ $field }". Use advanceTo() for time and answers() for responses.
request-command-at = A command runs at the cluster's current time; remove "at": { $value }.
