# JSON text that is refused. Found values are quoted as they stand in the text.
json-error-with-place = { $message } ({ $path }, line { $line }, column { $column })
json-empty = The text is empty; a JSON value is required.
json-byte-order-mark = The text begins with a byte order mark (U+FEFF), which JSON readers refuse.
json-unexpected-end = The text ends before its value is complete.
json-expected-value = Expected a value, found "{ $found }".
json-expected-comma-or-bracket = Expected "," or "]" after an element, found "{ $found }".
json-expected-comma-or-brace = Expected "," or "{"}"}" after a member, found "{ $found }".
json-expected-name = Expected a member name in double quotes, found "{ $found }".
json-expected-colon = Expected ":" after a member name, found "{ $found }".
json-trailing-comma = A comma stands before the end; remove it or add a value.
json-trailing-characters = Expected the end of the text after its one JSON value, found "{ $found }".
json-number-malformed = { $number } is not a JSON number.
json-number-too-large = { $number } is beyond the range of a 64-bit floating-point number.
json-control-character = The control character { $character } stands in a string; it must be escaped.
json-escape-unknown = "{ $found }" cannot follow a backslash in a string.
json-escape-hex = \u needs four hexadecimal digits, found "{ $found }".
json-lone-surrogate = The escape { $escape } is half of a surrogate pair.
json-too-deep = More than { $limit } levels of arrays and objects are refused.
json-not-an-object = Expected an object, found { $found }.
json-not-a-list = Expected a list, found { $found }.
json-not-a-string = Expected a string, found { $found }.
json-not-an-integer = Expected an integer from { $low } to { $high }, found { $found }.
json-field-missing = The required field "{ $field }" is missing.
json-field-twice = The field "{ $field }" is there twice.
json-too-many-elements = Expected at most { $limit } elements (the fields by position), found { $count }.
json-not-a-boolean = Expected true or false, found { $found }.
json-transaction-state-unknown = { $found } is no transaction state ("", Ongoing, PrepareCommit, PrepareAbort, CompleteCommit, CompleteAbort).
json-health-unknown = The health must be "alive", "draining" or "dead", found { $found }.
json-too-many-values = The file has more than { $limit } JSON values, which is the limit of this tool.
json-too-many-entries = The file has more than { $limit } group and partition entries, which is the limit of this tool.

## Input files, lists and names

volume-nothing = { $path }: the input is empty. Check that the command that produced it succeeded.
volume-secret = { $path }: credentials and ACLs are never read.
volume-no-archive = { $path }: not a readable archive. { $reason }
volume-no-volume = { $path }: no kaas coordination state found. It is in /data/__cluster, or in /cluster if the chart sets storage.controlPlane.enabled.
volume-unread = { $path }: cannot be read: { $reason }.
volume-several = { $path }: the archive has several volumes ({ $folders }). Pack only one.
volume-pipe = { $path }: a piped zip archive may have at most { $limit } bytes. Save it as a file, or use tar.
volume-foreign = { $path }: not a kaas volume. { $reason } Expected the __cluster directory, an archive of it, or assignment.json.
input-unknown = Supported formats are .tar, .tar.gz, .tar.zst and .zip.
input-unsupported = The { $format } format is not supported. Unpack it first, or use .tar, .tar.gz, .tar.zst or .zip.
input-reencoded = It was converted to UTF-16 or UTF-8 text, as ">" does in Windows PowerShell, and that destroys binary data. Copy it again in cmd.exe or PowerShell 7.4 or newer.
input-encoding = { $path }: line { $line } is not UTF-8 or UTF-16. Save the file as UTF-8.
input-not-text = { $path }: expected a text file, found an archive or spreadsheet.
input-is-scenario = It is a scenario, which "kaas-orrery run" plays.
input-is-offsets = It is the offsets file of one group.
input-is-log = It looks like a log.
input-is-text = It is text that starts with { $line }.
input-is-other-json = It is not a JSON object with controllerEpoch and assignmentVersion.
repair-encoding = The file is { $encoding }, as PowerShell saves text, and was converted. On the volume, kaas accepts only UTF-8.
repair-byte-order-mark = A byte order mark was ignored. If the file on the volume has it too, kaas rejects that file.
repair-notice = Messages from kubectl, tar or the shell around the data were ignored.
repair-unsafe-paths = Archive entries with an absolute path or ".." were ignored.
gap-assignment-only = Only assignment.json was given, so offsets, transactions and groups without an entry are unknown. Use the whole volume to check them.
gap-assignment-cut = This copy of assignment.json is empty or truncated. kaas replaces the file atomically, so the copy probably failed. Copy the whole volume to confirm.
gap-incomplete = The copy of { $path } is incomplete: { $reason }.
gap-unread-files = { $count ->
        [one] { $path } was not read: { $reason }
       *[other] { $count } files were not read. The first is { $path }: { $reason }
    }
problem-link = links are not followed, because they may lead out of the volume
problem-special = not a regular file or directory
problem-size = the file has { $bytes } bytes; the limit is { $limit }
problem-total = the input exceeds the limit of { $limit } bytes
problem-count = only the first { $limit } files and directories are listed
problem-sparse = sparse files are not unpacked
problem-encrypted = the file is encrypted
problem-method = zip compression method { $method } is not supported; use deflate
problem-absolute = its path in the archive is absolute; pack it with a relative path
problem-leads-out = its path in the archive contains ".."
problem-long-name = its path in the archive is longer than { $limit } bytes
problem-twice = several entries of the archive have this path
problem-damaged = the archive entry is cut off or damaged
problem-unpacked = the archive unpacks to more than the limit of { $limit } bytes
problem-broken = the archive is cut off or damaged after byte { $at }; copy it again, without kubectl's -t option
problem-utf16 = the file is UTF-16, as PowerShell's ">" writes it; kaas reads only UTF-8, so copy it again with tar
problem-name = the name is not UTF-8; it is shown with replacement characters
list-header = The list has a header; group ids were read from the column { $column }.
list-first-column = The list is a table; group ids were read from its first column.
list-separated = Lines were split into several group ids. For ids that contain separators, use a JSON array.
list-json = Expected a JSON array of strings. Line { $line }: { $reason }
list-too-long = The list has more than the limit of { $limit } items.
name-hint = {" "}Did you mean "{ $name }"?
broker-is-a-number = "{ $number }" is a number, not a broker id. Name the new broker, or set the number of brokers with --scale.
assign-unknown-topic = Member "{ $member }" subscribes to the unknown topic "{ $topic }" and gets no partition of it.{ $hint }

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
} and cannot have { $asked }: a topic only grows.
error-too-many = { $got } { $what }, at most { $limit } are possible.
error-time-goes-back = Time { $asked } ms lies before the present time { $now } ms.
error-bad-time = "{ $text }" is not an RFC 3339 time.
error-unsupported-command = { $system } does not have this command.
error-unknown-client = Client "{ $client }" has not been started.
error-no-file-name = Group "{ $group }" cannot have an offsets file: its id is not a valid file name.

# Scenario files that are refused. Values are quoted as JSON; sides are "least" and "most".
session-error-at = Line { $line }, column { $column }: { $reason }
session-problems = { $reasons }
session-no-action = This step no longer exists.
session-no-variant = Rule "{ $rule }" has no variant "{ $variant }".
session-no-change = This would change nothing.
session-no-new-group = All of these groups already exist.
session-no-assignment = There is no valid assignment.json to change. Recompute the assignment first.
session-last-broker = A cluster needs at least one broker.
scenario-file-size = The file has { $value } bytes; a scenario has at most { $limit }.
scenario-volume-size = The files of the volume have { $value } bytes together; at most { $limit } are possible.
scenario-file-name = The name { $value } must equal the file name { $file } without ".json".
scenario-type = { $value } has the wrong type; needed is: { $expected }.
scenario-not-one-of = { $value } is not possible; possible values: { $allowed }.
scenario-other-flavor = The field does not go with this flavor; remove it ({ $value }).
scenario-flavor-only = { $value } is for flavor { $flavor } only.
scenario-form = { $value } does not have the form { $form }.
scenario-length = The number of characters is { $value }; it must be at { $side } { $limit }.
scenario-range = { $value } is out of range; it must be at { $side } { $limit }.
scenario-count = The number of elements is { $value }; it must be at { $side } { $limit }.
scenario-twice = { $value } is there twice; a set names each element once.
scenario-field-missing = The field "{ $field }" is missing.
scenario-field-unknown = Unknown field { $field }; known here: { $known }.
scenario-field-version = The field "{ $field }" is not in version { $version } of this message; it is in { $from } to { $to }.
scenario-fields-together = These fields exclude or need each other: { $fields }.
scenario-kind-none = The step has no kind; it needs exactly one of: { $known }.
scenario-kind-two = The step has more than one kind: { $kinds }.
scenario-bytes-twice = Give "{ $bytes }" or "{ $decoded }", not both.
scenario-null = null is not possible in version { $version } of this message.
scenario-unsafe-integer = { $value } is beyond 2^53-1; write it as a string of digits.
scenario-subscription-type = { $value } has the wrong type for this field of a subscription.
scenario-base64 = { $value } is not base64.
scenario-matcher = { $value } is no matcher; a matcher is an object with exactly one of: { $known }.
scenario-error-name = { $value } is not the name of a Kafka error.
scenario-reference-form = { $value } is no reference; write $$ for a literal $ at the start.
scenario-reference-self = A request cannot use its own answer ("{ $value }").
scenario-reference-field = { $value }: an answer to { $request } version { $version } has no such field.
scenario-reference-unknown = { $value }: no request or client before this step has that name.
scenario-reference-client = { $value }: of a client only these can be used: { $known }.
scenario-pending = "{ $value }" has no answer yet at this moment, so it cannot be used here.
scenario-member = "{ $value }" is not an earlier JoinGroup.
scenario-request-unknown = No request before this step has the name "{ $value }".
scenario-answered = "{ $value }" was answered earlier, so it cannot be pending.
scenario-answered-at = { $value } ms lies outside the time since the request, { $from } to { $to } ms.
scenario-disconnected = { $value }: "disconnected" stands alone and is true.
scenario-node-id-range = The node id { $number } of broker { $value } is beyond { $limit }.
scenario-assignor = "assignor" goes with a SyncGroup that names its "member" and has no assignments.
scenario-name-twice = The name "{ $value }" is taken.
scenario-version = { $request } has no version { $value }; it has { $from } to { $to }.
scenario-label = The label { $value } has more than { $limit } bytes; Kafka would read it as a subscription.
scenario-time-back = { $value } ms lies before { $limit } ms; time never goes back.
scenario-time-ahead = { $value } ms is not possible here: times must rise and not lie after { $limit } ms.
scenario-broker-unknown = { $value } is no broker of this scenario ({ $known }).
scenario-node-id = Brokers "{ $value }" and "{ $other }" both have the node id { $number }; the numbers at the end must differ.
scenario-client-unknown = No client { $value } was started before this step.
scenario-client-down = Client "{ $value }" is not running at this step.
scenario-partition = There is no partition { $value } of __consumer_offsets; it has { $limit }.
scenario-topic-exists = Topic { $value } exists already at this step.
scenario-topic-unknown = Topic { $value } does not exist at this step.
scenario-topic-shrinks = The new total of partitions of topic { $value } must be larger than the present one, { $limit }.
scenario-twin-empty = No step of this scenario has an equivalent in the other system.
scenario-path = The path { $value } leaves __cluster.
scenario-session-limits = The smallest session timeout { $least } ms is above the largest { $most } ms.
scenario-readers = { $value }: a timeline of readers needs topic/partition in "of", and "group".
scenario-hole = A hole "?" is not filled in; record the file first.
placement-not-utf8 = group id at index { $index } is not UTF-8
placement-lone-surrogate = group id at index { $index } holds a lone surrogate, so it has no UTF-8 form
placement-not-text = group id at index { $index } is not a string
placement-not-keys = group ids must be an array of strings or a Uint8Array of UTF-8 in which a line feed ends each id
placement-not-brokers = the broker set must be { "{" } brokers, alive { "}" }: brokers a list of ids, alive a list of ids or a map from id to boolean
placement-too-many = more group ids than the limit of { $limit }
file-is-a-directory = It is a directory.
file-is-no-directory = it is no directory
file-not-utf8 = It is not UTF-8.
file-without-text = no text was handed over

# Findings of a volume: a sentence and what to do.
finding-assignment-leftover = A temporary file of an interrupted write is left over ({ $version ->
     [none] no version in it
    *[other] version { $version } in it
 }). No broker reads it; the write it came from did not happen.
finding-assignment-leftover-advice = Nothing; the next write replaces it.
finding-assignment-missing = There is no assignment.json: no broker coordinates anything before a controller writes one.
finding-assignment-missing-advice = Check that this is the right directory; a running cluster writes the file when a controller takes its lease.
finding-assignment-refused = Brokers refuse assignment.json and stay on the file they have; a broker that starts has none: { $reason }
finding-assignment-refused-advice = Repair the place named, or let the controller write a new file: any recompute replaces it.
finding-assignment-unknown-field = Fields that brokers ignore: { $items }. The next recompute drops them.
finding-assignment-unknown-field-advice = Remove them, or check whether a newer release wrote the file.
finding-assignment-unreadable = assignment.json could not be read here: { $reason }. Who coordinates the groups is unknown.
finding-broker-row-twice = Broker "{ $broker }" has { $rows } rows: each counts in the divisor of the hash, and the last one decides its health.
finding-broker-row-twice-advice = Let the controller recompute: it writes one row for each broker.
finding-directory-named-like-group = A directory has the name of the file of group "{ $group }": loading and every commit of that group fail silently.
finding-directory-named-like-group-advice = Remove or rename the directory.
finding-dot-file-group = The file of group "{ $group }" begins with a dot: tools that skip hidden files miss the group.
finding-dot-file-group-advice = Rename the group.
finding-entry-away-from-home = The entry of group "{ $group }" says { $broker }, which is also what the hash says while { $home } is down. The group stays there when { $home } returns, because entries stick.
finding-entry-away-from-home-advice = Nothing; it goes home when { $broker } crashes or drains.
finding-entry-differs-from-hash = The entry of group "{ $group }" says { $broker }, the hash says { $next } (home { $home }). That is legal; losing the entry would move the group.
finding-entry-differs-from-hash-advice = Nothing; expect the move if { $broker } crashes or drains.
finding-entry-for-empty-group-id = There is an entry for the group with the empty id.
finding-entry-for-empty-group-id-advice = Find the consumer that sets no group.id and give it one.
finding-entry-names-dead-broker = The entry of group "{ $group }" names { $broker }, which is dead: live brokers answer NOT_COORDINATOR and FindCoordinator hands out the dead address. The next recompute re-picks it ({ $next }, epoch { $epoch }) if the group is reported, else the entry is dropped and the hash says { $next }.
finding-entry-names-dead-broker-advice = Bring { $broker } back, or cause a recompute.
finding-entry-names-draining-broker = The entry of group "{ $group }" names { $broker }, which is draining: it serves the group until it stops. The next recompute moves the group to { $next }.
finding-entry-names-draining-broker-advice = Nothing, if { $broker } is being restarted; otherwise cause a recompute before it stops.
finding-entry-names-unknown-broker = The entry of group "{ $group }" names "{ $broker }", which has no row: FindCoordinator answers COORDINATOR_NOT_AVAILABLE and nobody serves the group until the next recompute, which gives it to { $next }.
finding-entry-names-unknown-broker-advice = Cause a recompute; any change of the alive set or of a topic does.
finding-entry-without-offsets-file = Group "{ $group }" has an entry and no offsets file: it never committed, or it was deleted; entries of deleted groups live on until their broker goes.
finding-entry-without-offsets-file-advice = Nothing: such an entry does no harm.
finding-fence-in-camel-case = The fence of group "{ $group }" is written in camelCase ({ $items }), which kaas does not read: it counts as no fence.
finding-fence-in-camel-case-advice = Write controller_epoch and assignment_version, or let the next commit replace it.
finding-fence-key-not-a-number = Keys that are no producer ids are skipped: { $items }.
finding-fence-key-not-a-number-advice = Remove the keys.
finding-fence-newer-than-assignment = The file of group "{ $group }" is stamped { $stamp }, newer than the assignment ({ $assignment }): every commit by its coordinator { $broker } is refused with NOT_COORDINATOR until the cluster's epoch catches up. This is the sign of a restored assignment or a reset lease counter.
finding-fence-newer-than-assignment-advice = Restore the newer assignment, or remove the fence from the file while the group is stopped.
finding-fences-in-all = Of the offsets files that load ({ $files }), { $stamped ->
     [one] 1 carries
    *[other] { $stamped } carry
 } a fence, from { $low } to { $high }; the assignment is { $assignment }.
finding-fences-in-all-advice = Nothing: this is an overview.
finding-fences-of-unknown-broker = This fence file belongs to no known broker ("{ $broker }"); it is never cleaned up.
finding-fences-of-unknown-broker-advice = Remove it when no producer of that broker is left.
finding-fences-refused = The whole fence file of { $broker } is ignored, so its fences never apply: { $reason }
finding-fences-refused-advice = Repair the place named.
finding-file-unreadable = This file could not be read here: { $reason }.
finding-file-unreadable-advice = Look at it where it lies; kaas itself may be able to read it.
finding-folder-unreadable = { $folder } could not be read here, or not all of it: { $reason }. What it has is missing in this report.
finding-group-has-equal-entries = Group "{ $group }" has { $entries } entries that all name { $first }. The next recompute leaves one.
finding-group-has-equal-entries-advice = Nothing; it moves no group.
finding-group-has-two-entries = Group "{ $group }" has { $entries } entries. Readers use the first ({ $first }), the controller carries the last one over ({ $last }): the next recompute moves the group.
finding-group-has-two-entries-advice = Remove all but the first entry, or expect the move.
finding-group-id-at-length-limit = The id of this group has { $bytes } bytes, the longest whose commits can be stored (the temporary name takes all { $limit } bytes of a file name): "{ $group }".
finding-group-id-at-length-limit-advice = Choose a shorter id.
finding-group-id-ends-in-blank = The id of group "{ $group }" begins or ends with white space.
finding-group-id-ends-in-blank-advice = Nothing, if it is meant so.
finding-group-id-ends-in-json = This is the file of group "{ $group }": the id itself ends in ".json".
finding-group-id-ends-in-json-advice = Nothing: kaas finds the file all the same.
finding-group-id-is-a-path = The id of group "{ $group }" has a slash, so that its offsets file leaves the directory: commits are lost, or replace another file.
finding-group-id-is-a-path-advice = Rename the group to an id without a slash.
finding-group-id-too-long = The id of this group has { $bytes } bytes; beyond { $limit } every commit is lost silently: "{ $group }".
finding-group-id-too-long-advice = Choose a shorter id.
finding-group-in-subdirectory = Group "{ $group }" works only because this directory exists; without it every commit of such a group is lost. kaas' own scan of the directory does not see it.
finding-group-in-subdirectory-advice = Rename the group to an id without a slash.
finding-groups-by-hash = { $count ->
     [one] 1 group has no entry and follows
    *[other] { $count } groups have no entry and follow
 } the hash: { $items }. Scaling moves nearly all such groups.
finding-groups-by-hash-advice = Nothing; a group gets its entry at the first recompute that finds it reported.
finding-groups-differ-in-case = Groups { $items } differ only in case: on a case-insensitive volume they have one file and overwrite each other.
finding-groups-differ-in-case-advice = Rename one of the groups.
finding-groups-in-all = { $groups ->
     [one] 1 group
    *[other] { $groups } groups
 } in all: { $explicit } by entry ({ $entries ->
     [one] 1 entry
    *[other] { $entries } entries
 }, { $unserved } unserved), { $hash } by hash (a file but no entry).
finding-groups-in-all-advice = Nothing: this is an overview.
finding-groups-look-alike = Groups { $items } look alike but are written with different characters ({ $codes }): two groups, and one file on a file system that normalises names.
finding-groups-look-alike-advice = Find the consumer with the unintended spelling and rename its group.
finding-groups-on-fallback = { $count ->
     [one] 1 group without an entry is served by { $broker } only while { $home } is down, and goes
    *[other] { $count } groups without an entry are served by { $broker } only while { $home } is down, and go
 } back to { $home } when it returns: { $items }.
finding-groups-on-fallback-advice = Nothing; expect a rebuild of these groups then.
finding-leftover-temporary-file = A temporary file of an interrupted write is left over. Nobody reads it, and the next write of { $target } replaces it.
finding-leftover-temporary-file-advice = Nothing: it does no harm.
finding-load-by-broker = Groups by coordinator: { $items }.
finding-load-by-broker-advice = Nothing: this is an overview.
finding-marker-empty = This marker has no bytes: { $broker } skips it for ever.
finding-marker-empty-advice = Remove the file.
finding-marker-for-down-broker = A marker of "{ $transaction }" waits for { $broker }, which is { $health }. It is applied only if { $broker } still leads the partition then, else dropped; the coordinator sends it again every 10 s.
finding-marker-for-down-broker-advice = Nothing, if { $broker } returns soon.
finding-marker-for-unknown-broker = A marker of "{ $transaction }" waits for "{ $broker }", which has no row: it is never applied.
finding-marker-for-unknown-broker-advice = Nothing, if its transaction is complete; else its coordinator sends it to the present leader.
finding-marker-refused = { $broker } cannot read this marker and tries again every 2 s for ever: { $reason }
finding-marker-refused-advice = Remove the file.
finding-marker-superseded = A marker of "{ $transaction }" carries epoch { $epoch }; the transaction is at epoch { $present } by now.
finding-marker-superseded-advice = Nothing, unless it stays.
finding-metadata-without-offset = Metadata without an offset in the file of group "{ $group }": { $items }. It survives every rewrite and is served with offset -1.
finding-metadata-without-offset-advice = Remove the keys from metadata while the group is stopped.
finding-nfs-tombstone = An NFS tombstone: a file that was deleted while somebody had it open. It is not a group.
finding-nfs-tombstone-advice = Nothing; the NFS client removes it when it is closed.
finding-no-broker-alive = No broker row is alive ({ $rows ->
     [one] 1 row
    *[other] { $rows } rows
 }): the hash tier has no coordinator for any group or transaction.
finding-no-broker-alive-advice = Bring a broker back; groups with an entry are answered by their entry meanwhile.
finding-not-a-group-file = Not a group's file: kaas takes only names in UTF-8 that end in ".json".
finding-not-a-group-file-advice = Move it elsewhere.
finding-offset-below-zero = Offsets below zero of group "{ $group }": { $items }. -1 cannot be told from "none"; others are served as they are.
finding-offset-below-zero-advice = Reset these offsets with the usual tool while the group is stopped.
finding-offset-beyond-53-bits = Offsets of group "{ $group }" beyond 2^53: { $items }. Tools that read JSON numbers as floats show them rounded.
finding-offset-beyond-53-bits-advice = Read them as text; check whether such an offset can be right.
finding-offset-key-twice = Keys of group "{ $group }" stand twice: the last value wins ({ $items }).
finding-offset-key-twice-advice = Nothing; the next commit writes each key once.
finding-offset-key-unlikely = Keys of group "{ $group }" with an unlikely topic or partition: { $items }. The topic ends at the last slash.
finding-offset-key-unlikely-advice = Remove the keys while the group is stopped, if no such topic exists.
finding-offset-key-unreachable = Keys of group "{ $group }" that no OffsetFetch asks for: { $items }. They are rewritten for ever.
finding-offset-key-unreachable-advice = Remove the keys while the group is stopped.
finding-offset-of-unknown-partition = Offsets of group "{ $group }" for partitions that the assignment does not have: { $items }.
finding-offset-of-unknown-partition-advice = Remove the keys while the group is stopped, if the topic was deleted.
finding-offsets-by-position = The file of group "{ $group }" is a JSON array, which kaas takes by position (offsets, metadata, fence). Odd, but nothing is lost.
finding-offsets-by-position-advice = Nothing; the next commit writes an object.
finding-offsets-file-refused = kaas cannot load the offsets of group "{ $group }": { $reason } The error is swallowed, the group starts at -1 and its next commit replaces the file.
finding-offsets-file-refused-advice = Stop the group, repair the file from a backup, start it again.
finding-offsets-file-without-offsets = The file of group "{ $group }" loads as "no offsets".
finding-offsets-file-without-offsets-advice = Nothing, unless offsets are expected there.
finding-offsets-in-old-shape = The file of group "{ $group }" has the old plain-map shape: kaas loads it as a group without offsets, and the next commit erases { $items }.
finding-offsets-in-old-shape-advice = Stop the group and wrap the map: {"{"}"offsets":…{"}"}.
finding-offsets-unknown-field = The file of group "{ $group }" has fields that kaas ignores and loses with the next write: { $items }.
finding-offsets-unknown-field-advice = Nothing: no offset is lost with them.
finding-offsets-white-space = The file of group "{ $group }" has white space: no broker writes any, so somebody edited it. kaas reads it all the same.
finding-offsets-white-space-advice = Nothing: the next commit writes the file without it.
finding-offsets-without-fence = The file of group "{ $group }" has no fence: an older image wrote it, and a stale coordinator may overwrite it.
finding-offsets-without-fence-advice = Nothing; the next commit under a current image stamps it.
finding-paths-outside = Ignored, because outside the volume at "{ $root }": { $items }.
finding-paths-outside-advice = Nothing, unless the volume you meant is among them.
finding-producer-epoch-at-limit = Transaction "{ $transaction }" is at epoch { $epoch }, the last one: the next InitProducerId changes its producer id.
finding-producer-epoch-at-limit-advice = Nothing: kaas changes it by itself.
finding-producer-id-beyond-block = Transaction "{ $transaction }" has number { $number } of the slice of { $broker }, but { $blockfile } says that { $comes } comes next: ids may be handed out twice.
finding-producer-id-beyond-block-advice = Raise nextBlock above every id in use while { $broker } is stopped.
finding-producer-id-shared = Transactions { $items } share producer id { $producer }.
finding-producer-id-shared-advice = Give all but one a fresh producer id: stop the producer and remove its entry.
finding-producer-ids-missing = There is no { $blockfile } although an id of the slice of { $broker } is in use ("{ $transaction }"): { $broker } would start at 0 again.
finding-producer-ids-missing-advice = Write the file with nextBlock above every id in use.
finding-producer-ids-refused = kaas cannot read the producer id block of { $broker }: { $reason } It falls back to a counter in memory that starts at 1, so ids may be handed out twice.
finding-producer-ids-refused-advice = Write the file anew with nextBlock above every id in use while { $broker } is stopped.
finding-producer-ids-uneven = nextBlock of { $broker } is { $comes }, not a multiple of { $block }: somebody edited it.
finding-producer-ids-uneven-advice = Raise it to the next multiple.
finding-returning-broker-stays-light = When { $broker } ({ $health }) is alive again it coordinates { $count ->
     [one] 1 group
    *[other] { $count } groups
 }: only those without an entry or with one that names it, because entries stick.
finding-returning-broker-stays-light-advice = To spread the load, drain the fullest broker once; its groups are re-picked by the hash.
finding-slot-empty = Slot { $slot } has no bytes: read as no entries.
finding-slot-empty-advice = Nothing: the slot works all the same.
finding-slot-never-read = This file is never read: slots are 0 to { $last }, written without leading zeros.
finding-slot-never-read-advice = Check whether the number of slots was changed on a live volume; that orphans entries.
finding-slot-refused = kaas cannot read slot { $slot }: { $reason } Every transactional request for an id of this slot answers COORDINATOR_NOT_AVAILABLE, and the reaper skips the slot.
finding-slot-refused-advice = Repair the file from a backup; an empty file makes the slot usable and loses its entries.
finding-transaction-group-elsewhere = Transaction "{ $transaction }" is coordinated by { $coordinator }, its group "{ $group }" by { $owner }: EndTxn acts on the offsets staged at { $coordinator }, so those staged at { $owner } are neither committed nor dropped.
finding-transaction-group-elsewhere-advice = Watch the offsets of this group after the transaction ends.
finding-transaction-in-wrong-slot = Transaction "{ $transaction }" stands in slot { $slot } and belongs in slot { $right }: its coordinator finds nothing there and hands out a fresh producer id with epoch 0.
finding-transaction-in-wrong-slot-advice = Move the entry to slot-{ $right }.json while its producer is stopped.
finding-transaction-ongoing = Transaction "{ $transaction }" (coordinator { $coordinator }) was Ongoing for { $age } s when the assignment was written; its timeout is { $timeout } s{ $groups ->
     [same] ; its groups have the same coordinator
    *[none] {""}
 }.
finding-transaction-ongoing-advice = Nothing: it is within its timeout.
finding-transaction-overdue = Transaction "{ $transaction }" was Ongoing for { $age } s when the assignment was written, with a timeout of { $timeout } s: the reaper of { $coordinator } should have ended it within 10 s.
finding-transaction-overdue-advice = Look at the log of { $coordinator }; an InitProducerId and an abort end it.
finding-transaction-owes-markers = Transaction "{ $transaction }" is { $state }: markers are owed to { $items }.
finding-transaction-owes-markers-advice = Nothing, if it is gone in the next snapshot: its coordinator { $coordinator } sends them again every 10 s.
finding-transaction-stuck-prepared = Transaction "{ $transaction }" is { $state } without partitions: no pass completes it, and its producer hears CONCURRENT_TRANSACTIONS for ever.
finding-transaction-stuck-prepared-advice = InitProducerId and EndTxn(abort) with the new epoch complete it.
finding-transaction-without-timeout = Transaction "{ $transaction }" is Ongoing without a { $missing ->
     [start] start time
    *[other] timeout
 }: it is never reaped.
finding-transaction-without-timeout-advice = End it by hand if its producer is gone.

# Why a group moved. "state" and "health" are one of: alive, draining, dead, gone.
# alive[3 mod 4] is the broker in place 3 mod 4 of the alive ones, counted from 0.
move-assignment-readable = There was no assignment that could be read; now there is.
move-assignment-unreadable = There is no assignment that can be read any more.
move-entry-repicked = Its broker is { $state }, so the entry is picked again; { $health ->
    [alive] slot { $slot } is alive.
   *[other] slot { $slot } is { $health }: alive[{ $slot } mod { $alive }].
}
move-entry-repicked-elsewhere = Its broker is { $state }, so the entry is picked again: { $to }, where the hash says { $hash }.
move-entry-changed = Its entry was changed from { $from } to { $to } although { $from } is alive.
move-entry-retired = Its broker is { $state } and the entry is dropped; { $health ->
    [alive] slot { $slot } is alive.
   *[other] slot { $slot } is { $health }: alive[{ $slot } mod { $alive }].
}
move-entry-lost = Its entry is gone although { $broker } is alive: the group falls through to the hash.
move-entry-differs = Its first entry names { $to }, where the hash says { $hash }.
move-entry-new = It has its first entry: { $to }.
move-rows-changed = The set of broker rows changed ({ $before } before, { $after } now), and the hash is taken over all of them.
move-first-alive = { $alive ->
    [one] Nobody was alive; now { $alive } is, and the hash has an answer again.
   *[other] Nobody was alive; now { $alive } are, and the hash has an answer again.
}
move-nobody-alive = Nobody is alive, so the hash has no answer.
move-hash-not-asked = It has no entry, and the hash is not asked.
move-hash-asked = It has no entry, and the hash is asked again.
move-divisor-changed = The divisor changed from { $before } to { $after }.
move-home-back = { $broker } in slot { $slot } is alive, and the hash points there.
move-home-down = { $broker } in slot { $slot } is { $state }: the hash falls to alive[{ $slot } mod { $alive }].
move-alternate-down = { $broker }, the alternate of slot { $slot }, is { $state }: the hash falls to alive[{ $slot } mod { $alive }].
move-alternates-changed = Slot { $slot } is { $state }: the hash falls to alive[{ $slot } mod { $alive }], before to alive[{ $slot } mod { $before }].
move-alternates-others = Slot { $slot } is { $state }: the hash falls to alive[{ $slot } mod { $alive }], and other brokers are alive than before.

# What many moves have in common. "state" is one of: draining, dead, gone.
moved-left = { $count ->
    [one] 1 group left
   *[other] { $count } groups left
} { $broker }, which is { $state ->
    [draining] draining.
    [dead] down.
   *[gone] no longer listed.
}
moved-back = { $count ->
    [one] 1 group returned
   *[other] { $count } groups returned
} to { $broker }, which is alive again.
moved-alternates = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because slot { $slot } has a new fallback broker ({ $alive } alive, previously { $before }).
moved-alternates-others = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because slot { $slot } has a new fallback broker.
moved-rows = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because the number of listed brokers changed from { $before } to { $after }.
moved-divisor = { $count ->
    [one] 1 group moved
   *[other] { $count } groups moved
} because the hash divisor changed from { $before } to { $after }.
moved-entry-changed = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned to another broker.
moved-entry-lost = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} unpinned from a running broker.
moved-entry-differs = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned to a broker that the hash does not select.
moved-entry-new = { $count ->
    [one] 1 group was
   *[other] { $count } groups were
} pinned for the first time.
moved-hash-not-asked = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: hash placement is off.
moved-hash-asked = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} placed by hash again.
moved-nobody-alive = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: no broker is alive.
moved-first-alive = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} a coordinator again, now that a broker is alive.
moved-readable = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} a coordinator, now that assignment.json is valid.
moved-unreadable = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no coordinator: there is no valid assignment.json.

# Why a group is coordinated where it is.
explain-entry-none = Version { $version } has no entry for it.
explain-entry = Version { $version } has an entry for it: { $broker }, epoch { $epoch }.
explain-entry-several = Version { $version } has { $entries } entries for it. Readers take the first: { $broker }, epoch { $epoch }.
explain-hash = FNV-1a 32 of { $bytes ->
    [one] 1 byte
   *[other] { $bytes } bytes
} is { $hash } ({ $hex }).
explain-slot = { $hash } mod { $divisor ->
    [one] 1 row
   *[other] { $divisor } rows
} is slot { $slot }: { $broker }.
explain-no-rows = There are no broker rows, so there is no slot.
explain-preferred-alive = { $broker } is alive: the hash says { $broker }.
explain-preferred-down = { $broker } is { $state }.
explain-alternate = Alternate: slot { $slot } mod { $alive } alive is { $index }: { $broker }.
explain-nobody-alive = Nobody is alive: the hash has no answer.
explain-answer-agrees = { $broker } coordinates it, by its entry; the hash says the same.
explain-answer-differs = { $broker } coordinates it, by its entry. The hash says { $hash }: losing the entry would move the group.
explain-answer-draining = { $broker } coordinates it, by its entry, and is draining: the next recompute picks by the hash, which says { $hash }.
explain-answer-dead = Its entry names { $broker }, which is dead: nobody serves it until the next recompute, and the hash says { $hash }.
explain-answer-no-row = Its entry names { $broker }, which has no row: nobody serves it until the next recompute, and the hash says { $hash }.
explain-answer-hash = { $broker } coordinates it, by the hash.
explain-answer-nobody = Nobody coordinates it.

# What would change the coordinator.
change-health = { $broker } { $health }
change-drop-entry = without its entry
change-add-entry = with an entry for { $broker }
change-retarget-entry = with its entry naming { $broker }
counterfactual = { $changes }: { $coordinator } would coordinate it
counterfactual-dead = { $changes }: nobody would serve it, for { $coordinator } is dead
counterfactual-nobody = { $changes }: nobody would coordinate it

# What a run of scenarios tells.
scenario-run-step = { $file }: step { $step } at { $at }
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

# Steps of a plan and what it assumes.
plan-down = { $broker } { $count ->
    [one] stops
   *[other] stop
}
plan-drain = { $broker } { $count ->
    [one] drains
   *[other] drain
}
plan-back = { $broker } { $count ->
    [one] starts
   *[other] start
}
plan-add = { $broker } is added
plan-remove = { $broker } is removed
plan-rule = Rule { $rule } becomes { $variant }
plan-verdict = { $touched } of { $groups ->
    [one] 1 group
   *[other] { $groups } groups
} { $touched ->
    [one] changes
   *[other] change
} coordinator, in { $moves ->
    [one] 1 move
   *[other] { $moves } moves
}
plan-verdict-none = No group changes coordinator
plan-verdict-unknown = No known group changes coordinator, but the input is incomplete
plan-rebalances = { $count ->
    [one] 1 rebalance
   *[other] { $count } rebalances
}. The slowest group is stable again after about { $seconds } s.
plan-unconsumed = About { $seconds } partition-seconds unconsumed.
plan-unconsumed-at-least = At least { $seconds } partition-seconds unconsumed.
plan-controller-killed = The controller is killed. Its Lease must expire, so its groups cannot commit or move for about 17 s.
plan-ends-elsewhere = { $count ->
    [one] 1 group ends
   *[other] { $count } groups end
} up on a different broker.
plan-idle-offsets = After a group without consumers moves, OffsetFetch answers -1 until a consumer joins. Its offsets are not lost.
plan-if-replaced = If each pod briefly leaves the broker list, expect { $moves ->
    [one] 1 move
   *[other] { $moves } moves
} (--how replace).
plan-unserved = { $count ->
    [one] 1 group has
   *[other] { $count } groups have
} no running coordinator after the worst step.
plan-missing-volume = The input is only assignment.json, without offsets files, so unpinned groups and all partitions are unknown. Use the whole volume.
plan-missing-files = The copy of the volume is incomplete, so groups may be missing. Run kaas-orrery analyze for the cause, and copy it again.
plan-missing-activity = { $count ->
    [one] 1 group is
   *[other] { $count } groups are
} counted as inactive because the offsets file does not date the last commit. Use --active all or --active FILE.
plan-excluded-activity = --active leaves out { $count ->
    [one] 1 group that may have consumers
   *[other] { $count } groups that may have consumers
}. Omit it, or list the active groups in a file.
plan-missing-partitions = The unconsumed time of { $count ->
    [one] 1 rebalance
   *[other] { $count } rebalances
} is unknown, because the group has no offsets to count its partitions from. Assume a number with --partitions N.
plan-missing-outage = A step leaves groups without a coordinator for an unknown time. Keep at least one broker running.
plan-active-inferred = Active groups ({ $count }) are those pinned in assignment.json or in use under its last two versions.
plan-active-entries = Active groups ({ $count }) are those pinned in assignment.json.
plan-active-all = All groups ({ $count }) are active.
plan-active-these = Only the listed groups ({ $count }) are active.
plan-consumers = Each active group has { $count ->
    [one] 1 consumer
   *[other] { $count } consumers
} (heartbeat.interval.ms={ $heartbeat }, session.timeout.ms={ $session }, max.poll.interval.ms={ $poll }) and reads the partitions that it has offsets for.
plan-assume-partitions = A group without offsets reads { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}.
plan-assume-sigterm = Restarted brokers get SIGTERM, which kaas handles like a crash. They stay in the broker list.
plan-assume-replaced = Restarted pods get SIGTERM and leave the broker list, which also moves unpinned groups of other brokers.
plan-assume-sigkill = Killed brokers get SIGKILL and stay down until their groups have moved.
plan-assume-drain = Draining is hypothetical: kaas 44f5471 exits before it announces a drain.
plan-assume-removed = A removed broker leaves the broker list at once. If kaas first lists it as dead, unpinned groups move again at the next assignment.
plan-assume-settled = Consumers rejoin before the next step and can reach a broker as soon as it starts. The lowest running broker replaces a stopped controller.
plan-consumers-range = { $field ->
    [count] The number of consumers
    [heartbeatIntervalMs] heartbeat.interval.ms
    [sessionTimeoutMs] session.timeout.ms
    [maxPollIntervalMs] max.poll.interval.ms
   *[partitions] The number of partitions
} must be an integer from { $low } to { $high }, found { $found }.
plan-consumers-heartbeat = heartbeat.interval.ms must be lower than session.timeout.ms.
plan-metric = { $metric ->
    [moved] moves
    [touched] groups that move
    [unserved] groups without a coordinator
    [unowned] partition-seconds unconsumed
   *[recovery] seconds to recover
}
plan-limit-invalid = Invalid --fail-on limit "{ $value }"; expected { $known }. Quote it in a shell.
plan-limit-passed = Within the limit on { $metric }: { $value }, at most { $limit } allowed.
plan-limit-exceeded = Over the limit on { $metric }: { $value }, at most { $limit } allowed.
plan-limit-unknown = Cannot check the limit on { $metric }. { $reason }
plan-wrong = With { $rule }={ $variant }: { $than ->
    [same] the same number of moves
   *[other] { $moves } instead of { $instead } moves
}{ $served ->
    [all] .
   *[other] ; groups without a coordinator: { $unserved }.
}
plan-wrong-unknown = With { $rule }={ $variant }: too many groups to simulate.
plan-order-better = The order { $order } needs { $moves } instead of { $instead } moves, the fewest of { $which ->
    [all] all { $orders } orders
   *[other] { $orders } orders tried
}.
plan-order-best = No restart order needs fewer moves ({ $which ->
    [all] all { $orders }
   *[other] { $orders }
} tried).
scenario-record-hole = No single value fills the hole of this step.

# What callers hand over as JSON and the core refuses.
request-field-unknown = Unknown field "{ $field }"; known here: { $known }.
request-not-one-of = { $found } is not possible; possible values: { $known }.
request-change-kind = A change needs exactly one of: { $known }.
request-scale = Broker "{ $broker }" has no number after a name that all share, as in kaas-0: add and remove brokers by name.
request-no-name = A new broker needs a name.
request-assignment-missing = There is no assignment.json, so nobody coordinates anything.
request-assignment-unreadable = It cannot be read ({ $reason }).
request-command-later = { $command } is not yet supported.
request-snapshot = A cluster starts from "volume", with the files themselves; only a scenario file has a folder beside it.
request-topic-id = { $found } is no topic id: 22 characters of base64 as Kafka shows them.
request-member-twice = The member "{ $member }" is there twice.
request-step-field = A step that is taken at once has no "{ $field }": time passes with advanceTo, answers come with answers.
request-sent-now = A request that is sent now has no "{ $field }": its time is the present, and its answer is not known before.
request-command-at = A command happens at the present time of the cluster; remove "at": { $value }.

# What must hold in every cluster.
invariant-one-answer = Brokers with the same assignment version never both accept a group.
invariant-narrow-moves = A group on the alive broker that its hash selects stays there when another broker changes.
invariant-first-entry = A group is first pinned to the broker that its hash selects.
invariant-no-cause = No group moves unless a broker changes.
invariant-clean-sweep = A sweep leaves no stale copies.
invariant-spared = A sweep drops no group that the broker coordinates.
invariant-deleted = Once all brokers have loaded the assignment and swept, none lists a deleted group.
invariant-one-coordinator = Two brokers never accept the same group at the same time.
invariant-live-entry = A pin does not change while its broker is alive.
invariant-members = A group with members leaves an alive broker only if it is pinned to another.
invariant-served = If any broker is alive, every group has an alive coordinator.
invariant-honest-list = A broker lists only groups that it coordinates.

# What happens in an explored cluster.
explore-health = { $broker } becomes { $health }; new version
explore-recompute = the controller recomputes; new version
explore-recompute-gap = the controller recomputes while no broker reports { $group }; new version
explore-read = { $broker } loads the latest assignment
explore-sweep = { $broker } sweeps its memory
explore-join = a consumer joins { $group } on { $broker }
explore-leave = the last member leaves { $group } on { $broker }
explore-delete = { $group } is deleted on { $broker }
