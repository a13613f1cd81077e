### Messages of the command line (npm/cli). Arguments are strings; "1" selects the variant [one].

## Help. commander wraps long lines to the terminal. The details of a command end its help.

help-program =
    Shows which broker coordinates a consumer group in kaas and Apache Kafka 4.4.0, and why. Only copy and guard reach a cluster: they read it through your kubectl or Kafka scripts, and guard runs the step that you give it. A volume's credentials are never opened. Results go to stdout, diagnostics to stderr. NO_COLOR turns colour off.

    Exit codes: 0 success, 1 failed check, 2 bad input, 3 simulation limit reached.
help-title = { $title }:
help-help = show help for a command
help-version = print the version
help-group = { $use ->
    [review] Prepare a design review
    [rollout] Check a cluster and gate a rollout
   *[oncall] Learn and work on call
}
help-cluster = a kaas volume (directory, archive or assignment.json), or the output of kafka-topics and kafka-consumer-groups; - reads stdin
help-volume = a __cluster directory, its parent, an archive (tar, gzip, zstd, zip) or an assignment.json; - reads stdin
help-format = text (default), json or md
help-all = also show notes, assumptions and every row
help-redact = replace names with group-1, topic-3, broker-2 and so on
help-lang = en (default) or zh
help-now = when the snapshot was taken, such as 2026-09-07T03:15:00Z, or "now" (default: its newest modification time)
help-transaction-slots = the chart's broker.txnState.numSlots (default: inferred from the volume)

help-copy = save a snapshot of a cluster's groups and offsets
help-copy-details =
    Reads kaas through your kubectl, or Apache Kafka through its scripts, and changes nothing. The other commands and the page read the archive, which is also a backup of the offsets.

    Exit codes: 0 success, 2 no snapshot was written, or it has no offsets.

    Example:
      kaas-orrery copy --release prod -n kafka -o before.tar.gz
      kaas-orrery copy --bootstrap-server kafka:9092 -o before.tar.gz
help-copy-release = kaas: the Helm release
help-copy-namespace = kaas: the namespace (default: kubectl's)
help-copy-context = kaas: the context (default: kubectl's)
help-copy-bootstrap-server = Kafka: host:port of the brokers, separated by commas
help-copy-command-config = Kafka: the client properties for its scripts
help-copy-exec = Kafka: run its scripts elsewhere, such as 'kubectl exec -i kafka-0 --' or 'ssh kafka-0'
help-copy-output = a new file, a directory for a file named by the time, or - for stdout (default: . on a terminal, else -)
help-copy-timeout = the limit for each call of a program (default: 5m)

help-guard = run a rollout step, and stop if it does harm
help-guard-details =
    Takes snapshots to learn what is normal, runs your command, waits for all brokers and replicas, and takes snapshots until it can tell whether anything got worse. It keeps every snapshot. Only your command changes the cluster. On kaas, it first waits until the groups that can move have not committed for 75 s.

    Exit codes: 0 passed, 1 the cluster was not ready, the command failed or something got worse, 2 it cannot tell.

    Example:
      kaas-orrery guard --release prod -n kafka --expect-restart -- \
        kubectl -n kafka delete pod prod-kaas-2
help-guard-command = the step, which runs without a shell
help-guard-expect-restart = pass only if a node is seen to restart; give the count if the step restarts several together
help-guard-timeout = the longest wait before, for and after the step, and for each pod of a rollout (default: 10m each)
help-guard-output = where to create the directory of snapshots (default: .)

help-analyze = check a kaas or Kafka cluster for problems
help-analyze-details =
    Says what is wrong and what to do first. With --fail-on, the first line says Passed, Failed or Cannot tell.

    Exit codes: 0 success, 1 act now, or a condition of --fail-on is met, 2 bad input, damaged snapshot or table, or too little data for an explicit --fail-on.

    Example:
      kaas-orrery copy --release prod -n kafka -o now.tar.gz
      kaas-orrery analyze now.tar.gz
help-analyze-fail-on = exit with 1 from this severity: error (default), warning, info or none; or "lag>N" if a group in Kafka's tables lags by more records; repeatable
help-analyze-require-healthy = pass only if all brokers are up and all checks pass: exit with 1 if degraded or worse, with 2 if inconclusive or incomplete
help-analyze-explain = describe a finding code and its remedy; takes no path

help-explain = explain a group's coordinator
help-explain-details =
    Shows which kaas broker coordinates a group, the group's findings, each step of the calculation, and the smallest changes that would move it. Requires --volume or --brokers. For Apache Kafka, give --flavor kafka, or the output of kafka-topics --describe --topic __consumer_offsets as --volume.

    Exit codes: 0 success, 2 bad input.

    Example:
      kaas-orrery explain billing --volume volume.tar.gz
help-explain-group = group id; put -- before an id that starts with a dash, and write "" for the empty id
help-explain-brokers = broker ids, or their number, to use instead of a volume; the group is placed by hash
help-explain-flavor = kaas or kafka (default: that of --volume, else kaas)
help-explain-partitions = Kafka's offsets.topic.num.partitions, if no table shows it (default 50)
help-explain-path = the same as --volume
help-explain-dead = which of --brokers are dead
help-explain-draining = which of --brokers are draining

help-diff = compare the offsets and lag of two snapshots
help-diff-details =
    Lists the committed offsets that were lost or moved back, and the groups that moved. For two outputs of kafka-consumer-groups --describe or rpk group describe, also says whether each group is stalled, too slow or catching up.

    Exit codes: 0 passed, 1 failed, 2 cannot tell, or bad or damaged input. With --restore and no --fail-on, 0 means that the restore was written or is not needed.

    Example:
      kaas-orrery diff before.tar.gz after.tar.gz
help-ignore = exempt group=ID, topic=NAME, broker=ID or code=CODE; * matches any text, and commas join names that must all match; repeatable
help-ignore-file = a file with one such entry per line
help-diff-before = the earlier volume or tables: a file, a folder, an archive or - for stdin
help-diff-after = the later volume or tables; give several, in the order of time, to list every move
help-diff-now = when the later snapshot of a volume was taken: an RFC 3339 time, or now; tables have their own times
help-diff-restore = write a CSV file there for each group with lost or lower offsets, and a script that restores them
help-diff-earlier = a still earlier snapshot, which shows how fast each group was, and what was stopped or lost already
help-diff-interval = time between the two tables, such as 90s or 5m (default: from the output of date or a log's time prefix above them)
help-diff-fail-on = exit with 1 if anything got worse (worse, the default), an offset is gone (lost) or lower (reset), or a group in tables is stalled or slow, and with 2 if that is unknown; no-restart is worse, and 2 without a sign of a restart; none only reports; repeatable

help-assign = run a partition assignor on a group
help-assign-details =
    Shows which partitions a Kafka assignor gives each member, and why.

    Exit codes: 0 success, 2 bad input.

    Example:
      kaas-orrery assign group.json --assignor sticky
help-assign-file = JSON file with the group's topics and members, or output of kafka-consumer-groups --describe
help-assign-assignor = range (default), roundrobin, sticky, cooperative-sticky, uniform or server-range; give two to compare them
help-assign-group = the group to assign, if the tables have several
help-assign-example = Example file:

help-run = run scenarios and tell what happened
help-run-details =
    For one scenario, says what happened to the consumers and when. Reports each failed expectation with the actual value.

    Exit codes: 0 all passed, 1 failed expectation, 2 bad input, 3 limit reached.

    Example:
      echo '{"{"}"scenario": 1, "name": "crash", "title": "Crash", "flavor": "kafka",
        "steps": [{"{"}"client": "start", "id": "c", "count": 2, "group": "billing"{"}"},
    {"    {"}"at": 22000, "client": "crash", "id": "c-1"{"}"}]{"}"}' > crash.json
      kaas-orrery run crash.json
help-run-paths = scenario files, or directories to search for *.json
help-run-trace = print every event
help-run-seed = seed for generated member ids, 0 to 2^53-1
help-run-record = rewrite the files, replacing "?" placeholders with actual values
help-run-all = also show the notes and assumptions; with --record, replace all expectations

help-twin = compare systems, designs or two scenarios
help-twin-fail-on = with --rule: "worse" exits with 1 if anything is worse than in kaas
help-twin-details =
    Runs a scenario in both systems, counts the responses that clients receive, and marks each difference as by design or a defect. In Kafka, a dead broker is replaced after 9 seconds unless it is back by then.

    With two scenarios, it says which costs consumers less, such as a drain before a restart or pins to other brokers.

    With --rule, it compares kaas with that design instead, on the cluster of a scenario or of a volume snapshot. It simulates crashes, a rolling restart and scaling, searches for broken guarantees, and checks the upgrade itself. --all adds the costs and the counterexamples.

    Exit codes: 0 success, 1 the design is worse (with --fail-on), 2 bad input, no equivalent scenario or a gate that cannot tell, 3 limit reached.

    Examples:
      kaas-orrery twin scenario.json
      kaas-orrery twin drain.json pin.json
      kaas-orrery twin snapshot/ --rule offsetsLoad=after-move
help-twin-file = scenario file for either system; with --rule, also a volume snapshot
help-twin-other = a second scenario, to compare with the first
usage-twin-two-files = --rule takes one file; to compare two designs, give each scenario its own rules
help-rule =
    a changed rule of kaas; repeatable. These are proposed, and kaas has adopted offsetsLoad=if-uncached:
    { $proposals }
help-kaas-version = the release of kaas: { $versions } (default: the scenario's or the snapshot's, or else the newest)
help-running-version = the release of kaas: { $versions } (default: what the image tags or the files show)

help-open = serve the web interface on 127.0.0.1
help-open-details =
    Serves the web interface on 127.0.0.1 and prints its URL. A volume is served behind a random token and read again on each reload.

    Exit code: 2 if the volume cannot be read or the port is in use.

    Example:
      kaas-orrery open volume.tar.gz --open
help-open-port = a port, or a range such as 8080-8179 to use its first free port (default: any free port)
help-open-open = open the URL in the default browser

help-lab = start a test cluster for real Kafka clients
help-lab-details =
    Starts a simulated cluster that speaks Kafka's wire protocol on 127.0.0.1, and a page that shows it live. Prints bootstrap.servers and the page's address when it is ready. Everything is in memory and is lost when it stops.

    With a command after --, it runs that service with the brokers in KAFKA_BOOTSTRAP_SERVERS, writes records, plays each --fault, and prints a verdict on how the service did.

    Exit code: 1 if the verdict fails; 2 if it is unknown, the input is invalid or a port is in use. Without a command, the verdict sets it only with --fail-on.

    Example:
      kaas-orrery lab --fault "kill coordinator" -- node service.js
help-lab-path = a scenario or volume to start from
help-lab-command = after --: a service to run and judge
help-lab-flavor = kaas or kafka (default: the scenario's, or kaas)
help-lab-brokers = the number of brokers (default: 3)
help-lab-topic = create a topic; repeatable (default: events:6)
help-lab-config = a broker setting, as in a scenario; repeatable
help-lab-rule = a changed rule of kaas, such as offsetsLoad=always or sweep=none; repeatable
help-lab-drill = start in an incident to diagnose and fix; odd seeds need only kafka-consumer-groups
help-lab-port = the first broker's port; the others follow it (default: any free ports)
help-lab-page-port = the page's port (default: any free port)
help-lab-no-page = do not serve the page
help-lab-save = on exit, save what happened as a scenario
help-lab-listen = the address that the brokers bind (default: 127.0.0.1); they have no authentication
help-lab-advertise = the host, and the first broker's port, that clients are told (default: those that are bound)
help-lab-seed = determines the member ids (default: random)
help-lab-stall-after = when a partition without progress is stalled (default: 45s)
help-lab-recover-within = how long a group may take to recover (default: 2m)
help-lab-produce = write records per second; repeatable (default with a command: 20 to each topic)
help-lab-value = the value of those records; { $id } stands for the record's id
help-lab-fail-on = stalled, unrecovered, unconsumed, skipped, lost, exited (together: default); repeated, two-owners, unclean-stop, "lag>N" or none; repeatable
help-lab-format = text or json, for the verdict
help-lab-fault = a fault to play, such as "kill coordinator" or "crash instance"; repeatable
help-lab-instances = how many instances of the command to run (default: 1)
help-lab-members = how many members to wait for (default: one per instance)
help-lab-group = the only group to wait for and judge, if the command has several
help-lab-prints-records = the command prints each record's value to stdout, unbuffered, once it has processed it
help-lab-timeout = the limit for the whole run (default: 10m)
help-lab-verbose = print every event on stderr
lab-summary = System: { $flavor }. Brokers: { $brokers }. Topics and partitions: { $topics }
lab-classic-only = kaas has only the classic group protocol. For group.protocol=consumer, add --flavor kafka.
lab-running = This is a test cluster in memory. Press Ctrl+C to stop it. Its records are then lost.
lab-not-content = { $name } must be the content and not a path; read it with { $reader }
lab-port-range = no port is left for { $name }, because the brokers use consecutive ports up to 65535; choose a lower port
lab-saved = Saved { $path }. To replay it, pass it to kaas-orrery run.
lab-saved-part = Saved the first { $seconds } s in { $path }. The rest exceeds the size limit of a scenario file.
lab-save-taken = { $path } was changed while the lab was running, and is not replaced. The run is saved in { $other } instead.
lab-page = the page
lab-port-busy = port { $port }, for { $name }, is already in use; stop the program that uses it or choose another port
lab-port = cannot open port { $port } for { $name } ({ $reason }); choose another port
lab-drill-option = a drill has its own cluster, so { $name } cannot be set
lab-applied-but = the step was applied, but { $reason }
lab-no-command = { $name } needs a command, as in: kaas-orrery lab --fault "kill coordinator" -- node service.js
lab-excess = lab takes at most one path. To run a command, put -- before it
lab-any-group = any
lab-cannot-start = cannot start { $program } ({ $reason }). The command runs without a shell, so give the program and each argument separately
lab-waiting = Waiting for a stable group ({ $group }). Members needed: { $members }.
lab-not-stable = the group ({ $group }) was not stable after { $seconds } s. Members needed: { $members }. Members by group: { $found }. { $advice }
lab-check-topics = Clients asked for topics that do not exist: { $names }. Correct the names, or add the topics with --topic
lab-check-members = Check --group and --members, or allow more time with --timeout
lab-check-connection = Check that the service connects to the brokers in KAFKA_BOOTSTRAP_SERVERS
lab-exited-early = instance { $instance } ended before the first fault ({ $status })
lab-playing = Playing: { $fault }
lab-second-run = a lab can run only one service, because its verdict covers its whole life; start another lab
lab-draining = Waiting for the last records to be consumed.
lab-timeout = the run did not end within { $seconds } s, so there is no verdict
lab-timeout-at-start = the run did not end within { $seconds } s: { $reason }
lab-interrupted = The run was interrupted, so there is no verdict.
lab-fault-no-command = the fault { $fault } acts on instances, which only lab.run() has
lab-fault-instance = the fault { $fault } names an instance that does not exist; they count from 1 to { $instances }
lab-fault-windows = the fault { $fault } needs SIGSTOP, which Windows does not have
lab-value-without-id = the records' value must contain { $id }, so that the lab can tell which were printed
lab-no-authentication = The brokers listen on { $listen } without authentication or encryption. Anyone who can reach that address can read, write and delete their data.
lab-needs-advertise = clients cannot connect to { $listen }; set advertise to the host under which they reach this machine
lab-needs-port = an advertised port needs a fixed port to stand for; set port too
lab-address = cannot listen on { $host }, which is not an address of this machine
lab-is-closed = the lab has been closed

help-export = write the page or a walkthrough to files
help-export-details =
    Writes the web interface to stdout as one HTML file that works offline. An embedded volume includes group names and offsets, but no credentials.

    Exit codes: 0 success, 1 an expectation of the scenario failed, 2 bad input, 3 the scenario reached a limit.

    Example:
      kaas-orrery export volume.tar.gz --html > orrery.html
help-export-path = a volume, Kafka's tables or a scenario to embed
help-export-html = write HTML to stdout
help-export-markdown = write the scenario's walkthrough to this directory: walkthrough.md and one SVG per step

help-explore = check invariants in every order of events
help-explore-details =
    Searches every order of events in small kaas clusters: one group on 2 brokers for lost offsets, and 2 groups on 3 brokers for ownership. Reports the invariants that hold and the shortest counterexample to each of the others. With --rule, it first says what the rule repairs and breaks against kaas. JSON output includes counterexamples as scenarios, and --format svg draws them.

    Exit codes: 0 whether or not an invariant is violated, 2 bad input.

    Examples:
      kaas-orrery explore --depth 4
      kaas-orrery explore --rule offsetsLoad=after-move
help-explore-file = scenario whose "rules" to use (default: the rules of kaas)
help-explore-depth = maximum number of events, 1 to 9 (default: 6)

help-learn = work through on-call lessons
help-learn-details =
    Shows a symptom and asks what happens next. With --answer, simulates the incident and shows its cause, the remedy and what to check.

    Exit codes: 0 success, 1 wrong answer, 2 bad input.

    Example:
      kaas-orrery learn move-rewinds-offsets
help-learn-lesson = a lesson's name; omit it to list the lessons
help-learn-answer = the number of your answer

help-runbook = look up an error message or a symptom
help-runbook-details =
    Shows the entries that fit an error or a question, likeliest first, with what to do and how to confirm each. To find the actual cause in a log, use diagnose.

    Exit codes: 0 success, 1 no entry matches, 2 bad input.

    Example:
      kaas-orrery runbook UNKNOWN_MEMBER_ID
help-runbook-text = an error text, a log line, an id or a question in your own words; omit it to list the entries

help-drill = find and fix the hidden cause of an incident
help-drill-details =
    Simulates an incident. Inspect its symptoms, name the cause and choose a fix. The incident is then simulated again with that fix.

    Exit codes: 0 success, 1 wrong cause or ineffective fix, 2 bad input.

    Example:
      kaas-orrery drill 1 --flavor kaas --inspect all
help-drill-seed = the number of the drill (default: 1)
help-drill-flavor = practise the five incidents of real kaas
help-drill-inspect = show one source of evidence, or "all"
help-drill-cause = name the cause
help-drill-fix = apply a fix; for kaas, actions in order, with commas

help-claims = check documentation claims against the model
help-claims-details =
    Lists claims from kaas' chapter on consumer groups and from an overview of Kafka's GroupCoordinator, each with a verdict. Reruns their evidence.

    Exit codes: 0 success, 1 evidence no longer reproduces, 2 bad input.

    Example:
      kaas-orrery claims --verdict false
help-claims-claim = id of one claim to show in full
help-claims-verdict = list only holds, conditional, false or not-modelled
help-claims-scenario = print one of the claim's scenarios, for kaas-orrery run

## plan

help-plan = predict the impact of broker changes
help-plan-details =
    Shows which groups move at each step and estimates the impact on consumers. In Apache Kafka, a restart is a controlled shutdown unless --how is kill, and groups are active unless the tables show them empty.

    Exit codes: 0 go, 1 something must be done first, or a limit is exceeded, 2 cannot tell, or bad input.

    Example:
      kaas-orrery plan volume.tar.gz --restart all --fail-on "unserved>0"
help-plan-steps = Steps (repeatable, applied in the order given; ids or pod names are comma-separated):
help-plan-restart = rolling restart of these brokers, or of "all" running brokers, highest ordinal first; append :how=MODE or :batch=N for this step only
help-plan-down = kill brokers and leave them down
help-plan-drain = mark brokers as draining and leave them up
help-plan-add = add brokers
help-plan-remove = remove brokers permanently
help-plan-scale = scale to n brokers by ordinal, as a StatefulSet does
help-plan-rule = ask what a changed rule of kaas would do, such as placement=rendezvous; such a plan has no commands
help-plan-how = how restarted brokers stop: crash (default; SIGTERM, as in Kubernetes), replace (the pod also leaves the broker list), kill (SIGKILL) or drain (hypothetical)
help-plan-batch = brokers to restart at a time (default: 1)
help-plan-active = groups with consumers: all, entries (pinned in assignment.json) or a file that lists them (default: pinned or recently committed)
help-plan-consumers = consumers per active group (default: 2)
help-plan-heartbeat = their heartbeat.interval.ms (default: 3000)
help-plan-session = their session.timeout.ms (default: 45000)
help-plan-poll = their max.poll.interval.ms (default: 300000)
help-plan-partitions = partitions to assume for a group without offsets
help-plan-fail-on =
    exit with 1 above a limit; repeatable:
    "moved>N"     moves over all steps
    "touched>N"   groups that move at least once
    "unserved>N"  groups without a coordinator
    "unowned>N"   partition-seconds unconsumed
    "recovery>N"  seconds until a group is stable
    no-go         the plan cannot begin at once; 2 if that is unknown (default)
    none          report a no-go without failing
plan-step = step { $step }: { $message }
plan-unknown-groups = --active names groups that have neither a pin nor offsets in the volume ({ $count }): { $groups }
plan-progress = Simulating the plan: step { $steps }…

## Usage errors

usage-error = error: { $message }
usage-help = See kaas-orrery { $name } --help
usage-help-program = See kaas-orrery --help
usage-unknown-command = unknown command '{ $name }'
usage-unknown-option = unknown option '{ $name }'
usage-similar = Did you mean { $name }?
usage-no-value = option '{ $name }' needs a value
usage-no-option = option '{ $name }' is required
usage-no-export-format = option '--html' or '--markdown' is required
usage-conflict = option '{ $name }' cannot be used with option '{ $other }'
usage-excess = too many arguments for '{ $name }': expected { $expected }, got { $got }
usage-missing = missing required argument '{ $name }'
usage-ambiguous = { $name } needs a value; to pass one that starts with a dash, write { $name }={ $value }
usage-value = invalid value "{ $value }" for { $name }; expected { $known }
usage-scenario-not-figure = --scenario prints JSON. To draw it, save it and use run FILE --format svg.
usage-requires = { $name } requires { $other }
usage-twin-needs-rule = { $file } is not a scenario. To compare a changed design with kaas on a snapshot, add --rule, such as --rule offsetsLoad=always.
usage-empty = { $name } contains an empty name
usage-source = either --volume or --brokers is required for kaas; for Apache Kafka, use --flavor kafka
usage-twice = broker "{ $name }" is in --brokers twice
usage-both = broker "{ $name }" is in both --dead and --draining
usage-finding = unknown finding "{ $id }". Did you mean { $closest }? kaas-orrery runbook explains the problems that are no findings. Known codes:{ $known }
usage-claim = unknown claim "{ $id }". Did you mean { $closest }? kaas-orrery claims lists all claims.
usage-explain = --explain cannot be used with a path ({ $path })
usage-same-copy = diff needs a snapshot from before the step and another from after it
usage-stdin = only one of the two volumes can be read from stdin
usage-rule-twice = --rule gives { $rule } two values: { $first } and { $second }. A design has one value for each rule.
usage-steps = a plan needs at least one step: { $known }
usage-assignors = --assignor takes one assignor, or two to compare
usage-no-scenarios = { $path }: no .json files found
write-failure = { $reason ->
    [ENOSPC] the disk is full
    [EDQUOT] the disk quota is used up
    [EFBIG] the file exceeds the limit on its size
    [EROFS] the file system is read-only
    [EACCES] permission is denied
    [ENOENT] its directory does not exist
   *[other] { $reason }
}
usage-write = { $path }: cannot be written ({ write-failure })
usage-exists = { $path } exists, and is not replaced. Move it away, or give another path.
usage-port = cannot serve on port { $port } ({ $reason }); choose another with --port
usage-cluster = give --release for kaas, or --bootstrap-server for Apache Kafka
usage-step = put the step's command after --

## Snapshots of a running cluster

copy-failed = { $lost }, because { $name } failed with status { $status }:
copy-lost = { $lost ->
    [part] a snapshot lacks a part
   *[all] no snapshot was written
}
copy-without-quorum = This snapshot lacks { $items }, because Kafka's tools failed while the controllers do not answer. kaas-orrery analyze says what to do.
copy-hidden-groups = This snapshot may lack groups. The login lacks the ACL Describe on the cluster, so Kafka lists only the groups that it may describe.
copy-without-offsets = This snapshot lacks the committed offsets, because kafka-consumer-groups failed while a partition is offline. kaas-orrery analyze names that partition.
copy-without-directory = This snapshot lacks the committed offsets, because the volume has no directory __consumer_offsets.
copy-several-sets = the release has several StatefulSets of brokers: { $items }. Give the name of the one that runs kaas as --release.
copy-timeout = { $lost }, because { $name } did not end within { $seconds } s
copy-cut = { $lost }, because the output of { $name } was cut short or damaged
copy-cannot-start = { $name } cannot be started: { $reason ->
    [ENOENT] it was not found on PATH
   *[other] { $reason }
}
copy-no-scripts = kafka-topics.sh was not found. Add Kafka's bin directory to PATH, or run the scripts on a broker with --exec.
copy-no-remote-scripts = kafka-topics.sh was not found through --exec, on PATH or in /opt. Apache's native image has no scripts.
copy-unwritten = { $path } cannot be written: { $reason ->
    [EEXIST] it exists, and a snapshot never replaces a file
   *[other] { write-failure }
}
copy-interrupted = interrupted
guard-kept = { $step ->
    [started] The snapshots are in { $directory }
   *[not-started] The step did not run. The snapshots are in { $directory }
}
guard-until = { $waiting } The timeout is at { $time }.
guard-step-failed = { $name } ended with status { $status }.
guard-step-hangs = { $name } has not ended yet. It runs as process { $pid }.

## Diagnostics

no-browser = Could not start a browser. Open the URL manually.
refuted = { $id }: this evidence no longer reproduces: { $evidence }
recorded = { $file }: recorded
playing = { $file }: this scenario is long and can take minutes
serving = Serving on this machine only. Press Ctrl+C to stop.
twin-snapshot = The scenario's snapshot is ignored, because Apache Kafka has no equivalent.
unwritten = the output cannot be written ({ write-failure })
progress-reading = Reading { $path }: { $megabytes } MB
progress-running = Running { $name }…
progress-waiting = Waiting { $seconds } s for the next snapshot…
progress-analyzing = Analyzing groups…
progress-simulating = Simulating…
deploy-long = This takes about { $runs } long simulations, and can need minutes.
progress-runs = Simulating run { $run } of { $runs }…
progress-claims = Checking claim { $done } of { $total }…
progress-drawing = Drawing step { $done } of { $total }…
progress-simulated = Simulating: { $percent } %
progress-exploring = Exploring states up to depth { $depth }: { $states } so far…
progress-comparing = Comparing the designs: { $done } of { $total } simulations and searches…
progress-writing = Writing the result: { $megabytes } MB

## Tables

summary-next = Next
table-cell = { $name }: { $text }
table-cell-separator = ;{" "}
summary-omitted = --all also shows: { $names }.
run-simulated = in this simulation
column-difference = difference
column-assignment = assignment
column-kept = kept
column-revoked = revoked
column-request = request
column-response = response
column-rules = rules

## analyze

analyze-placeholders = Words in <> stand for values from your volume. To see them: kaas-orrery analyze VOLUME --all

## explain

kafka-brokers-unused = In Apache Kafka the list of brokers does not determine the coordinator, so it is ignored.
kafka-group-option = --group applies only to the output of kafka-consumer-groups
kafka-kaas-option = { $name } applies only to kaas, not to Apache Kafka
kafka-interval-option = --interval applies only to the output of Apache Kafka's admin tools
kafka-not-a-volume = { $path }: not a kaas volume. It is output of Apache Kafka's admin tools, which analyze, explain, diff, plan and assign read.
kafka-one-volume = too many arguments: only output of Apache Kafka's admin tools can be combined, and { $path } is none
kafka-other-flavor = --flavor is { $flavor }, but --volume is { $found ->
    [kafka] output of Apache Kafka's admin tools
   *[other] a kaas volume
}
kafka-partitions-option = --partitions requires --flavor kafka
explain-ignored = { $path } was not used: explain reads one volume, or any number of Kafka's tables, and the last input is { $other }.

## diagnose

help-diagnose = find why a group fails, from logs and settings
help-diagnose-details =
    Reads logs of Kafka brokers, kaas, and Java, librdkafka, kafkajs, Go and Python clients, and says for each group what went wrong, which lines show it and how to fix it. --format md and --all add a timeline.

    Exit codes: 0 no known fault, 1 a cause was found or you must act, 2 bad input, nothing recognized or too little evidence.

    Example:
      kaas-orrery diagnose consumer.log
help-diagnose-paths = logs, .properties, admin tables, volumes, or directories and archives of them; - reads stdin
help-diagnose-scenario = write the replay of the first diagnosis to this new file
diagnose-paste = Paste the log, then press Ctrl-D.
diagnose-instead = { $path }: this looks like a log or settings, which kaas-orrery diagnose reads.
diagnose-scenario = Wrote the replay to { $path }. Drop it on the page of kaas-orrery open to watch it.
diagnose-no-scenario = There is no replay, so { $path } was not written.

## diff


## assign

assign-redacted = Redacted group
assign-model = Model
assign-scope = These are the Java assignors of Apache Kafka 4.4.0. librdkafka's sticky assignor gives different results.
assign-round = Round { $round }: { $assignor }
assign-totals = { $partitions ->
    [one] 1 partition
   *[other] { $partitions } partitions
}: { $kept } kept, { $moved } moved ({ $withheld } withheld until the next round); { $least } to { $most } per member
assign-changed = Partitions that change owner
assign-reason = { $why ->
    [kept] already owned
    [share] within the member's quota
    [extra] remainder
    [rack] replica in the same rack
    [balanced] member had the fewest
    [moved] previous owner had more
   *[withheld] withheld until revoked
}
assign-exception = Kafka's assignor throws { $exception }, so no member gets an assignment.
assign-differences = The assignors differ on { $count ->
    [one] 1 partition
   *[other] { $count } partitions
}.

## deploy

help-deploy = compare a rolling deployment under three protocols
help-format-svg = text (default), json, md, or svg for a figure
help-run-format = text (default), json with one line per scenario, or svg for a figure
help-run-group = with svg: the group to draw (default: the most interrupted)
help-run-at = with svg: the virtual time to draw (default: the end)
usage-one-figure = --format svg draws one scenario, without --trace.
help-deploy-details =
    Simulates a rolling deployment of a group's consumers under the eager, cooperative and consumer (KIP-848) protocols.

    Example:
      kaas-orrery deploy --consumers 4 --partitions 12
help-deploy-session = session timeout (default: 45000)
help-deploy-heartbeat = heartbeat interval (default: 3000, KIP-848: 5000)
help-deploy-max-poll = max.poll.interval.ms (default: 300000)
help-deploy-batch = consumers restarted together (default: 1)
help-deploy-surge = start each new consumer before the old one stops
help-deploy-produced = records/s per partition; 0 is an empty topic (default: 10)
help-deploy-processed = with svg: most records processed per partition (default: 30)
help-deploy-compare-static = simulate dynamic and static members
help-deploy-consumers = consumers in the group (default: 6)
help-deploy-partitions = partitions of its topic (default: 24)
help-deploy-downtime = time until a stopped consumer starts (default: 10000)
help-deploy-pause = time until the next consumer stops (default: 20000)
help-deploy-poll = time to process a batch (default: 1000)
help-deploy-variation = percent by which that time varies (default: 30)
help-deploy-assign = listener time per added partition (default: 0)
help-deploy-revoke = listener time per revoked partition (default: 0)
help-deploy-static = give each consumer a group.instance.id
help-deploy-manual = turn auto-commit off, as Spring Kafka does
help-deploy-kill = kill consumers instead of closing them
help-deploy-flavor = kafka or kaas (default: kafka)
help-deploy-scenario = print the scenario for eager, cooperative or consumer
deploy-option = { $name }: { $message }

## twin

twin-summary = Responses that clients receive, until one minute after the last step
twin-left-out = Steps without an equivalent in { $system }: { $steps }
twin-difference = { $differs ->
    [by-design] by design
    [defect] defect
   *[none] none
}

## explore

explore-title = kaas { $version } violates { $violated } of { $count } invariants
explore-compared = { $conclusion } ({ $rules })
explore-repaired = Repaired, up to this depth: { $invariant }
explore-newly-broken = Only unchanged kaas keeps: { $invariant }
explore-bounds = { $subject ->
    [offsets] Offsets
   *[ownership] Ownership
}: checked { $states ->
    [one] 1 state
   *[other] { $states } states
} of { $brokers } brokers and { $groups ->
    [one] 1 group
   *[other] { $groups } groups
}, up to depth { $depth }.
explore-holds = Invariants that hold in all these states
explore-violated = Violated: { $invariant }
explore-deeper = Violated after { $events } events, with one group on two brokers: { $invariant }

## learn

learn-begin = Start with: kaas-orrery learn { $name }
learn-chapter = { $title } ({ $length })
learn-answer = Answer with: kaas-orrery learn { $name } --answer N
learn-next = Next lesson: kaas-orrery learn { $name }
learn-correct = Correct. The simulation confirms it.
learn-incorrect = Incorrect. The right answer is "{ $answer }"
learn-remedy = What to do: { $remedy }
learn-checks = How to confirm it:

## runbook

runbook-index = On-call runbook, commonest cause first
runbook-usage = Look up an id, an error text or a symptom: kaas-orrery runbook messages arrive twice
runbook-matches = Matching entries: { $count }
runbook-open = Read one by its id, or all with --all
runbook-none = No entry matches. Try other words, or pass the whole log to: kaas-orrery diagnose FILE
runbook-guess = Only a guess: even the closest entry has just a part of your question

## drill

drill-title = Drill { $seed }
drill-step-inspect = 1. Inspect: kaas-orrery drill { $seed } --inspect ID
drill-step-cause = 2. Name the cause: kaas-orrery drill { $seed } --cause ID
drill-step-fix = 3. Apply a fix: kaas-orrery drill { $seed } --fix ID
drill-diagnosis = What kaas-orrery answers in this incident
drill-repeated = Records processed twice: { $count }
drill-step-order = 3. Put actions in order: kaas-orrery drill { $seed } --fix ID,ID,…
drill-empty = Nothing was recorded during the incident.
drill-correct = That is the cause.
drill-incorrect = That is not the cause. Compare the evidence with what it would look like:
drill-worked = The fix worked.
drill-failed = The fix did not work.
drill-advice = On a real cluster
drill-next = Next drill: kaas-orrery drill { $seed }

## claims

claims-title = { $count ->
    [one] 1 claim
   *[other] { $count } claims
}
claims-about = Claims about { $document ->
    [kafka] Apache Kafka
   *[kaas] kaas
}
claims-column-verdict = verdict
claims-column-id = claim
claims-column-statement = statement
claims-verdict = { $verdict ->
    [holds] holds
    [conditional] holds with conditions
    [false] false
   *[not-modelled] not modelled
    }
claims-separator = { ", " }
claims-labelled = { $label }: { $text }
claims-more = Reasoning and evidence: kaas-orrery claims CLAIM
claims-source = Source: { $document }, paragraph { $places }
claims-for = Supporting evidence
claims-against = Contradicting evidence
claims-reproduce = To reproduce
claims-invariant-holds = Invariant { $invariant } holds for every sequence of { $events ->
    [one] 1 event
   *[other] { $events } events
}
claims-invariant-breaks = Invariant { $invariant } is violated after { $events ->
    [one] 1 event
   *[other] { $events } events
}
claims-brokers = { $all } brokers ({ $alive } alive)
claims-moves = From { $from } to { $to }: { $moved } of { $groups } groups move
