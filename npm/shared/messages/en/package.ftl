### Messages of the npm package. The ids are also the public codes of `OrreryError`: never rename one.

## Location of an error

place-text = { $message } ({ $path }, line { $line }, column { $column })
place-line = { $message } (line { $line })
place-path = { $message } ({ $path })

## Invalid arguments

argument-path = { $name } must be content, but "{ $path }" is a path. In Node, pass it to { $reader }(), which reads from disk.
diff-earlier-needs-worse = Only --fail-on worse and --restore (library: failOn, restore) read an earlier snapshot.
diff-mixed = { $name } is output of Apache Kafka's admin tools, and the other input is not. Compare two kaas volumes or two sets of tables.
argument-unsafe = { $name } contains { $found } at { $path }: beyond 2^53-1 a number is not exact, so pass the JSON text instead
argument-value = { $name } contains { $found } at { $path }, which JSON cannot express
argument-unknown = { $name } has an unknown option "{ $option }"; expected one of: { $known }
argument-twice = { $name } has two entries with the path "{ $path }"
snapshot-missing = the scenario starts from the files of "{ $folder }": pass them as the option "snapshot"
cluster-assignment = This cluster has no assignment.json that brokers can read. Only kaas has that file.
cluster-pins-and-assignment = give either pins or assignment, because the file has all pins
argument-invalid = { $name } is invalid: { $reason }

## Results

impact-no-failover = { $count ->
        [one] The coordinator of 1 group is down and will not be replaced, so its
       *[other] The coordinators of { $count } groups are down and will not be replaced, so their
    } consumers cannot commit or rebalance, and these numbers include no failover. { $remedy ->
        [cluster] Pass failover: "auto" to new Cluster(), and leave out clock and elections.
        [scenario] Set "failover" to "auto" in the scenario, and leave out "clock" and "elections".
       *[restart] No running broker can take over: restart a broker, or start with more brokers or replicas.
    }

## A volume cannot be opened

volume-missing = { $path }: no such file or directory ({ $reason })
volume-not-found = { $path }: no kaas coordination state found, and no tables of Apache Kafka. Use kaas-orrery copy, which finds the state in /data/__cluster or in /cluster.
volume-closed = { $path }: cannot open the directory ({ $reason })
volume-link = { $path }: links inside a volume are not followed. Pass the link's target.
volume-not-a-file = { $path }: not a directory, regular file or pipe
usage-file = { $path }: cannot be read ({ $reason })

## A file in a directory was not read. The other reasons are in core.ftl.

problem-read = cannot be read ({ $reason })
diagnose-too-many = More than { $limit } files and directories. Name the logs, or a smaller directory.
