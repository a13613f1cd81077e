## Input files, lists and names

volume-nothing = { $path }: the input is empty. Check that the command that produced it succeeded.
volume-secret = { $path }: credentials and ACLs are never read.
volume-no-archive = { $path }: not a readable archive. { $reason }
volume-no-volume = { $path }: no kaas coordination state found, and no tables of Apache Kafka. Use kaas-orrery copy, which finds the state in /data/__cluster or in /cluster.
volume-unread = { $path }: cannot be read: { $reason }.
volume-several = { $path }: found several snapshots (such as { $folders }). Give one at a time, or compare two with kaas-orrery diff.
volume-pipe = { $path }: a piped zip archive must fit into memory and have at most { $limit } bytes. Save it as a file, or use tar.
volume-foreign = { $path }: not a kaas volume. { $reason } Expected an archive from kaas-orrery copy, the __cluster directory, an archive of it, or assignment.json. For Apache Kafka, pass the output of kafka-topics or kafka-consumer-groups.
volume-other-table = { $path }: this table of lag is from a tool whose output is not read. Use kafka-consumer-groups --describe --all-groups, or rpk group describe.
input-unknown = Supported formats are .tar, .tar.gz, .tar.zst and .zip.
input-unsupported = The { $format } format is not supported. Unpack it first, or use .tar, .tar.gz, .tar.zst or .zip.
input-not-plain = It is a formatted document ({ $format }), and not plain text. Save its text as plain text, or redirect the output of the tool to a file.
input-refused = { $path }: not read. { $reason }
input-long-window = Its zstd window is above the limit of 128 MiB. Compress it without --long, or unpack it with zstd -d --long=31.
input-nested = It holds more than 8 archives, or more than one level of them. Unpack it first.
input-quoted-table = { $path }: this table stands in JSON strings, as in Ansible's stdout_lines. Save the tool's plain output instead.
input-shortened = { $path }: this assignment.json was shortened. A part of it is cut off, or replaced by an ellipsis or a note. Get the whole file.
input-wrapped = { $path }: the lines of this assignment.json were wrapped, which has broken its strings. Get the file itself.
input-reencoded = It was converted to UTF-16 or UTF-8 text, as ">" does in Windows PowerShell, and that destroys binary data. Save it again in cmd.exe or PowerShell 7.4 or newer.
input-encoding = { $path }: line { $line } is not UTF-8, or the file mixes encodings. Save the whole file as UTF-8.
input-not-text = { $path }: expected a text file, found binary data such as an archive or a spreadsheet.
input-is-scenario = It is a scenario, which "kaas-orrery run" plays.
input-is-offsets = It is the offsets file of one group.
input-is-log = It looks like a log or settings, which kaas-orrery diagnose reads.
input-is-text = It is text that starts with { $line }.
input-is-other-json = It is not a JSON object with controllerEpoch and assignmentVersion.
repair-encoding = The file is { $encoding }, as PowerShell saves text, and was converted. On the volume, kaas accepts only UTF-8.
repair-byte-order-mark = A byte order mark was ignored. If the file on the volume has it too, kaas rejects that file.
repair-notice = Text around the data, such as kubectl's messages, prompts or code fences, was ignored. If the file on the volume has it too, kaas rejects that file.
repair-unsafe-paths = Archive entries with an absolute path or ".." were ignored.
gap-assignment-only = Only assignment.json was given, so offsets, transactions and unpinned groups are unknown. kaas-orrery copy takes the whole volume.
gap-assignment-cut = This assignment.json is empty or truncated. kaas replaces the file atomically, so the snapshot probably failed. Take a snapshot of the whole volume to confirm.
gap-no-offsets = There is no __consumer_offsets directory: either no group has committed yet, or the snapshot lacks it.
input-unread-archive = Not read: the archive { $items }, which is packed beside the volume.
gap-incomplete = The snapshot of { $path } is incomplete: { $reason }.
gap-unread-files = { $count ->
        [one] { $path } was not read: { $reason }
       *[other] { $count } files were not read. The first is { $path }: { $reason }
    }
problem-link = links are not followed, because they may lead out of the volume
problem-special = not a regular file or directory
problem-size = the file has { $bytes } bytes; the limit is { $limit }
problem-total = the input exceeds the limit of { $limit } bytes
problem-count = only the first { $limit } files and directories are listed
problem-offsets = the volume exceeds the limit of { $limit } committed offsets
problem-sparse = sparse files are not unpacked
problem-encrypted = the file is encrypted
problem-method = zip compression method { $method } is not supported; use deflate
problem-absolute = its path in the archive is absolute; pack it with a relative path
problem-leads-out = its path in the archive contains ".."
problem-long-name = its path in the archive is longer than { $limit } bytes
problem-twice = several entries of the archive have this path
problem-damaged = the archive entry is cut off or damaged
problem-unpacked = the archive unpacks to more than the limit of { $limit } bytes
problem-broken = the archive is cut off or damaged{ $at ->
    [0] {""}
   *[other] {" "}after byte { $at }
}; save it again, without kubectl's -t option
problem-utf16 = the file is UTF-16, as PowerShell's ">" writes it; kaas reads only UTF-8, so save it again with kaas-orrery copy
problem-encoding = line { $line } is not UTF-8, or the file mixes encodings; save the whole file as UTF-8
problem-name = the name is not UTF-8; it is shown with replacement characters
manifest-invalid = kaas-orrery.json is cut off or invalid at line { $line }, column { $column }; take the snapshot again
manifest-format = kaas-orrery.json has format { $format }, which this version does not read; upgrade kaas-orrery
manifest-other-cluster = The snapshots are from two clusters: their manifests differ in release or namespace.
manifest-no-volume = the files are not those that kaas-orrery.json lists; take the snapshot again
manifest-second = This is a second snapshot. Give one at a time, or compare two with kaas-orrery diff.
manifest-no-part = It lists { $name }, which the snapshot lacks. Take the snapshot again with kaas-orrery copy.
manifest-no-error = It says that a tool has failed, but no table has the error. Take the snapshot again with kaas-orrery copy.
list-header = The list has a header; group ids were read from the column { $column }.
list-first-column = The list is a table; group ids were read from its first column.
list-separated = Lines were split into several group ids. For ids that contain separators, use a JSON array.
list-empty = The list has no group ids.
list-command-failed = This is an error message, not a list of groups: { $line }
list-unclosed-quote = The line { $line } has an unclosed quote. For ids with quotes or line breaks, use a JSON array.
list-settings = This is a settings file, not a list of groups. It may hold passwords, so none of it is shown. For ids that look like key=value, use a JSON array.
list-no-column = The header { $line } has no column named GROUP.
list-json = Expected a JSON array of strings. Line { $line }: { $reason }
list-too-long = The list has more than the limit of { $limit } items.
broker-is-a-number = "{ $number }" is a number, not a broker id. Name the new broker, or set the number of brokers with --scale.

file-not-utf8 = It is not UTF-8.
file-without-text = its content was not provided
