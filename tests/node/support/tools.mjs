// Stand-ins for the programs that `copy` and `guard` run. They reach no cluster.
import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";

/** kubectl, whose pod is this machine. Its state directory is $KAAS_CLUSTER_DIR, or $KAAS_DATA_DIR/__cluster. */
export const KUBECTL_EXEC = 'while [ "$1" != -- ]; do shift || exit 1; done; shift; "$@"';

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

/** Writes bash scripts by name into a directory, and returns a PATH that finds them first. */
export function installTools(directory, scripts) {
  mkdirSync(directory, { recursive: true });
  for (const [name, script] of Object.entries(scripts)) {
    writeFileSync(join(directory, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
  }
  return directory + delimiter + process.env.PATH;
}
