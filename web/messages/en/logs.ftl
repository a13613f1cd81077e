logs-submit = Find the cause
logs-sample = Try an example log
logs-collect = Apache Kafka: describe the cluster and its groups
logs-gone = Logs are kept only while the page is open. Paste or drop them again.
logs-reading = Reading logs (MiB)…
logs-too-many = The selection has more than { $limit } files. Choose only the logs of the incident.

logs-more = Paste or drop more logs to add them.
logs-add = Add files…
logs-export = Download the report
logs-export-redacted = JSON without names
logs-not-shared = Share does not include this diagnosis. For a Markdown report, run `kaas-orrery diagnose FILE --format md --redact`.
logs-close = Close the logs
logs-omitted = { $count } more are not shown. To see all, run: kaas-orrery diagnose FILE --format json

logs-causes = Causes
logs-member = Member { $name }
logs-coordinator = Coordinator { $name }
logs-details = Evidence and replay
logs-evidence = Evidence
logs-consequences = Consequences
logs-runbook = Runbook: { $cause }
logs-replay = Result of the replay
logs-repeats = ({ $count } lines)

logs-timeline = Timeline
logs-no-events = No log message was recognized.

logs-files = Files
logs-file = File
logs-kind = Content
logs-lines = Lines
logs-recognized = Recognized
logs-kind-log = Log
logs-kind-settings = Settings
logs-kind-table = Admin table
logs-kind-volume = Volume
logs-kind-unknown = Unknown
