// Stand-ins for the programs that `copy`, `guard` and printed steps run. They reach no cluster.
import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";

/** kubectl, whose pod is this machine. Its state directory is $KAAS_CLUSTER_DIR, or $KAAS_DATA_DIR/__cluster. */
export const KUBECTL_EXEC = 'while [ "$1" != -- ]; do shift || exit 1; done; shift; "$@"';

/**
 * It also lists pods: the lines of $PODS, or three Ready ones. It lists the StatefulSets of $SETS, and refuses to without that.
 * npm/cli/cluster/kubernetes.ts has the fields of both.
 */
export const KUBECTL = `case "$*" in *"get pods "*)
    printf '%s\\n' \${PODS-prod-kaas-0,a/0,True, prod-kaas-1,b/0,True, prod-kaas-2,c/0,True,}; exit ;;
    *"get statefulsets "*) printf '%s\\n' \${SETS?Forbidden}; exit ;;
  esac; ${KUBECTL_EXEC}`;

/** What a JVM prints first if JAVA_TOOL_OPTIONS has several lines with a password. */
export const JVM_NOTICE = `echo 'Picked up JAVA_TOOL_OPTIONS: -Dstore.pass=s3cret
  -Xmx64m -Dkey.pass=s3cret -Djaas="PlainLoginModule required
  username=admin password=s3cret;"' >&2`;

/** Kafka's scripts, which print the tables in the folder $TABLES. */
export const KAFKA_SCRIPTS = {
  "kafka-topics.sh": `case "$*" in
    *--under-replicated-partitions*) [ ! -e "$TABLES/under-replicated.txt" ] || cat "$TABLES/under-replicated.txt" ;;
    *) cat "$TABLES/topic.txt" ;;
  esac`,
  "kafka-consumer-groups.sh": `case "$*" in
    *--list*) cat "$TABLES/list.txt" ;;
    *--state*) cat "$TABLES/state.txt" ;;
    *) grep -v '^20..-..-..T' "$TABLES/groups.txt" ;;
  esac`,
};

/**
 * kafka-consumer-groups for resets. It answers as Kafka 4.4.0 does, always with status 0. The group has members for $BUSY calls.
 * With $KAAS_CLUSTER_DIR, the broker is kaas: it writes the group's file there, unless the commit equals the file `cache`.
 * Groups are restored at the same time, so each one but "g" has a suffix to the files `last` and `cache`.
 */
export const CONSUMER_GROUPS = `
  for word; do case $word in --group=*) group=\${word#--group=} ;; esac; done
  own=; [ "\${group:-g}" = g ] || own=-$(cksum <<< "$group" | tr -d ' '); last=last$own; cache=cache$own
  printf '%s\\n' "$4" "$JMX_PORT$KAFKA_HEAP_OPTS$KAFKA_OPTS" > seen
  all=$*; echo "\${all//$'\\n'}" >> calls; members=$(( $(wc -l < calls) <= \${BUSY:-0} ))
  table() { echo; echo "GROUP TOPIC PARTITION OFFSET"; while IFS=, read -r t p o; do printf '%s %s %s %s\\n' "$group" $t $p \${END:-$o}; done; }
  [[ $all != *--export* ]] || table() { while IFS=, read -r t p o; do echo "$t,$p,\${END:-$o}"; done; echo; }
  case "$*" in
    *--state*) printf '%s b:9092  (1)  range  Stable  %s\\n' "$group" $members; exit ;;
    *--describe*) END=\${SHOWN:-} table < $last; exit ;;
    *--from-file*) while [ "$1" != --from-file ]; do shift; done; [ -f "$2" ] && cat "$2" > $last ;;
    *) echo t,0,0 > $last ;;
  esac
  if [ $members = 1 ]; then echo "Error: Assignments can only be reset if the group 'g' is inactive"; table < /dev/null; exit; fi
  if [[ $all == *--execute* ]]; then
    if [ -n "$REFUSES" ]; then echo "Error: Executing consumer group command failed"; exit; fi
    printf '%s: %s\\n' "$group" "$(xargs < $last)" >> committed
    if [ -n "$KAAS_CLUSTER_DIR" ] && ! cmp -s $last $cache; then
      cp $last $cache
      printf '{"offsets":{%s}}' "$(sed -E 's|(.*),(.*),|"\\1/\\2":|' $last | paste -sd, -)" > "$KAAS_CLUSTER_DIR/__consumer_offsets/$group.json"
    fi
  fi
  table < $last`;

/** Sets $call to the script's name and arguments, without those that differ between runs. */
export const CALL_NAME = `call=$(sed -E 's/ --(bootstrap-server|timeout|from-file) [^ ]+//g' <<< "\${0##*/} $*")`;

/** Writes bash scripts by name into a directory, and returns a PATH that finds them first. The quorum's tool is missing unless it is given. */
export function installTools(directory, scripts) {
  const missing = "kafka-topics.sh" in scripts ? { "kafka-metadata-quorum.sh": "exit 127" } : {};
  mkdirSync(directory, { recursive: true });
  for (const [name, script] of Object.entries({ ...missing, ...scripts })) {
    writeFileSync(join(directory, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
  }
  return directory + delimiter + process.env.PATH;
}
