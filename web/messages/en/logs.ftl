logs-submit = Find the cause
logs-sample = Try an example log
logs-collect = Apache Kafka: describe the cluster and its groups
logs-gone = Logs are kept only while the page is open. Paste or drop them again.
logs-supersede = { $name } may be out of date, because you opened other files in Diagnose after it
logs-reading = Reading logs (MiB)…
logs-too-many = The selection has more than { $limit } files. Choose only the logs of the incident.

logs-add = Add files…
logs-remove = Leave out { $name }
logs-export = Download the report
logs-export-redacted = JSON without names
logs-close = Close the logs
logs-omitted = { $count } more are in the report that you can download.

logs-causes = Causes
logs-member = Member { $name }
logs-group = Group { $name }
logs-coordinator = Coordinator { $name }
logs-details = More lines and details
logs-evidence = Evidence
logs-no-lesson = Logs have no slides, and no lesson covers this result. Use Copy as Markdown or Share.
logs-lesson = Lesson on this cause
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
