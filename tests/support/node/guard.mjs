// Runs `guard` on a virtual clock, against stand-ins for Kafka's tools.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { cli, folder, home, tests } from "./project.mjs";
import { installTools, KUBECTL } from "./tools.mjs";

export const EXECUTABLE = join(home, "dist/cli.js");
export const GUARD = ["guard", "--bootstrap-server", "127.0.0.1:9", "--format", "json"];

/** One group that keeps up with two partitions. A file in the working directory switches on the fault of its name. */
export const PATH = installTools(folder(), {
  "kafka-topics.sh": `
    if [ -e denied ]; then echo "SaslAuthenticationException: Authentication failed" >&2; exit 1; fi
    if [ -e down ]; then rm down; echo "Connection to node 2 could not be established" >&2; exit 1; fi
    if [ -e interrupt ]; then rm interrupt; kill -INT $PPID; exec sleep 60; fi
    if [ -e unanswered ] && [ "$SKIPPED_S" -le "$(cat unanswered)" ]; then echo "TimeoutException" >&2; exit 1; fi
    if [[ $* != *--under-replicated* ]]; then
      cat "$TOPIC"
      [ ! -e lagging ] || printf 'Topic: clicks\\tPartitionCount: 1\\tReplicationFactor: 3\\tConfigs: \\n'
    fi
    [ ! -e lagging ] || printf '\\tTopic: clicks\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2,3\\tIsr: 1,3\\tElr: \\tLastKnownElr: \\n'`,
  "kafka-consumer-groups.sh": `end=$((1000 + 10 * \${SKIPPED_S:-0}))
    [ ! -e lost ] || lost=1
    # Only this call shows the loss, and it outlasts the process whose id the file has.
    if [ -s slow ]; then lost=1 step=$(cat slow); rm slow; while kill -0 $step 2>&-; do sleep 0.05; done; sleep 0.2; fi
    case "$*" in
      *--list*) printf 'GROUP    STATE\\nbilling  Stable\\n' ;;
      *--state*) printf 'GROUP    COORDINATOR (ID)  ASSIGNMENT-STRATEGY  STATE   #MEMBERS\\nbilling  127.0.0.1:9 (1)   range                Stable  1\\n' ;;
      *) echo GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID
        echo billing orders 0 $end $end 0 c-1 /127.0.0.1 c
        echo billing orders 1 $([ -n "$lost" ] && echo - $end - || echo $end $end 0) c-1 /127.0.0.1 c ;;
    esac`,
  "kafka-metadata-quorum.sh": `if [ -e quorum-once ]; then cat quorum-once; rm quorum-once; else cat quorum; fi`,
  "kafka-groups.sh": "exit 127",
  kubectl: KUBECTL,
  "kaas-orrery": `exec "${process.execPath}" "${EXECUTABLE}" "$@"`,
});
export const env = {
  PATH,
  TOPIC: join(tests, "cases/clusters/healthy/topic.txt"),
  NODE_OPTIONS: `--import=${new URL("./virtual-clock.mjs", import.meta.url)}`,
};

export function guard(args, cwd = folder(), more = {}) {
  const ended = cli([0, 1, 2], [...GUARD, ...args], {
    cwd,
    env: { ...env, ...more },
  });
  return { ...ended, cwd, result: ended.stdout && JSON.parse(ended.stdout) };
}

export function diffOf({ result: { compared }, cwd }) {
  const args = [compared.before, compared.after, "--earlier", compared.earlier, "--fail-on", "worse"];
  const { status, stdout } = cli([0, 1], ["diff", ...args, "--format", "json"], { cwd });
  return [status, JSON.parse(stdout).answer.conclusion];
}

/** The offsets beside the script that the answer says to run. */
export function offsetsToRestore({ result, cwd }) {
  const [, script] = /^bash (\S+restore\.sh) /m.exec(result.answer.steps.map(({ command }) => command).join("\n"));
  assert.ok(existsSync(resolve(cwd, script)));
  return readFileSync(resolve(cwd, script, "../1-billing.csv"), "utf8");
}
