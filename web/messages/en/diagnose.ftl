## Without a volume

diagnose-start-title = What is wrong with my consumer group?
diagnose-start-lead = Drop a log or a snapshot of your cluster to see who is affected and what to do. Drop two snapshots together to see what got worse.
diagnose-drop = Paste text or drop files here
diagnose-formats = Logs of Kafka, kaas, or Java, librdkafka, kafkajs, Go and Python clients; .properties files; output of Kafka's admin tools; a kaas volume or its assignment.json
diagnose-sample = Try an example volume
diagnose-secrets = Logs are never stored, and a volume's credentials are never read.
diagnose-copy-title = kaas: take a snapshot of the volume
diagnose-copy-hint = Each command only reads the cluster, and writes one archive that you can drop here. The project's README says how to install kaas-orrery.

## Tabs and actions

diagnose-tabs = Report
diagnose-findings = Findings
diagnose-groups = Groups
diagnose-snapshot = Snapshot
diagnose-simulate = Show the cluster
diagnose-plan = Plan a restart
diagnose-export = Export findings
diagnose-set-time = Set the snapshot time
diagnose-is-backup = If this snapshot is recent, keep it as the backup.

## Findings

diagnose-all = All
diagnose-by-effect = Findings, by their effect on consumers
diagnose-accepted = Accepted
diagnose-ignore-list = Ignore list
diagnose-ignore-entries = One entry per line, as for --ignore-file
diagnose-ignore-save = Save as ignore.txt
diagnose-resolved = Resolved since the previous snapshot
diagnose-search = Search findings
diagnose-no-findings = No findings to show.
diagnose-show-more = Show more of this kind ({ $count })
diagnose-next = Next finding
diagnose-previous = Previous finding
diagnose-why = Why it matters:
diagnose-repaired = The repaired file:
diagnose-empty-file = The file is empty.
diagnose-show-group = Show { $group } in Cluster
diagnose-show-offsets = Show offsets
diagnose-copy-finding = Copy finding
diagnose-accept = Accept as known
diagnose-reopen = Reopen
diagnose-accept-hint = In this browser, the finding no longer counts, as with --ignore.

## Groups

diagnose-filter = Filter
diagnose-search-groups = Search groups
diagnose-group-count = { $shown } of { $total } { $total ->
        [one] group
       *[other] groups
    }
diagnose-offsets = Offsets
diagnose-fence = Written under
diagnose-pinned = Pinned
diagnose-by-hash = By hash
diagnose-differs = Pin differs from hash
diagnose-unreadable = Unreadable
diagnose-in-cluster = Show in Cluster
diagnose-close-group = Close the selected group
diagnose-committed = Committed offsets
diagnose-offset = Offset
diagnose-no-file = This snapshot has no readable offsets file for the group.

## Snapshot

diagnose-settings = Analysis settings
diagnose-version-either = Unknown: problems of both count
diagnose-version-of-image = This snapshot records its version, and is judged as kaas { $version }.
diagnose-time = Snapshot time
diagnose-time-hint = When the snapshot was taken, such as 2026-09-07T03:15:00Z. It decides which transactions have timed out.
diagnose-time-error = Enter a date, a time with seconds and a time zone, as in the example.
diagnose-slots = Transaction slots
diagnose-slots-hint = The brokers' KAAS_TXN_NUM_SLOTS. Leave a field empty to infer it from the files.
diagnose-slots-error = Enter a whole number of at least 1.
diagnose-inferred = { $value } (inferred)
diagnose-unknown = Unknown
diagnose-analyse = Analyse again
diagnose-files = { $count } { $count ->
        [one] file
       *[other] files
    } read, { $bytes } bytes.
diagnose-epoch = Controller epoch { $epoch }.
diagnose-empty-directories = The folder picker omits empty directories; drop the folder or open an archive to include them.
