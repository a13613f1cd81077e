// Release cases: the flags, exit codes and JSON of `copy` and `guard`, which b3cfa9e7 added.
// The calls of tools, the waits and the number of copies are not pinned, so the stand-ins and the clock may follow them.
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { runInProcess } from "../support/command.mjs";
import { installTools, KAFKA_SCRIPTS, KUBECTL } from "../support/tools.mjs";
import { typeOf } from "./answer-shape.mjs";
import { run } from "./command.mjs";
import { tests } from "./inputs.mjs";

const KAFKA = "--bootstrap-server 127.0.0.1:9";
const CLOCK = new URL("../support/virtual-clock.mjs", import.meta.url);

/** One group keeps up with two partitions. It loses an offset once the file `lost` exists. */
const TOOLS = {
  "kafka-groups.sh": "exit 127",
  ...KAFKA_SCRIPTS,
  "kafka-consumer-groups.sh": `end=$((1000 + 10 * \${SKIPPED_S:-0}))
    case "$*" in
      *--list*) printf 'GROUP    STATE\\nbilling  Stable\\n' ;;
      *--state*) printf 'GROUP    COORDINATOR (ID)  ASSIGNMENT-STRATEGY  STATE   #MEMBERS\\nbilling  127.0.0.1:9 (1)   range                Stable  1\\n' ;;
      *) echo GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID
        echo billing orders 0 $end $end 0 c-1 /127.0.0.1 c
        echo billing orders 1 $([ -e lost ] && echo - $end - || echo $end $end 0) c-1 /127.0.0.1 c ;;
    esac`,
  kubectl: KUBECTL,
  "stop-replica": `printf 'Topic: clicks\\tPartitionCount: 1\\tReplicationFactor: 3\\tConfigs: \\n' >> topic.txt
    printf '\\tTopic: clicks\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2,3\\tIsr: 1,3\\tElr: \\tLastKnownElr: \\n' |
      tee under-replicated.txt >> topic.txt`,
};

const typesOf = (object) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, typeOf(value)]));

export function* cases(context) {
  const { directory, home, manifest } = context;
  const PATH = installTools(join(directory, "tools"), TOOLS);
  copyFileSync(join(directory, "degraded.json"), join(directory, "second/__cluster/assignment.json"));

  /** Runs a command line in a new directory, which also holds the tables. The tool `fault` runs first. */
  function launch(line, { state = "../volume/__cluster", fault } = {}) {
    const cwd = mkdtempSync(join(directory, "case-"));
    copyFileSync(join(tests, "cases/clusters/healthy/topic.txt"), join(cwd, "topic.txt"));
    writeFileSync(join(cwd, "ignore.txt"), "group=retired\n");
    writeFileSync(join(cwd, "admin.properties"), "");
    const env = { PATH, TABLES: cwd, KAAS_CLUSTER_DIR: state, NODE_OPTIONS: `--import=${CLOCK}` };
    if (fault) execFileSync(fault, { cwd, env });
    const ended = runInProcess(join(home, manifest.bin["kaas-orrery"]), line.split(" "), {
      cwd,
      env,
      encoding: "buffer",
    });
    return { ...ended, cwd };
  }

  function copied(line) {
    const { status, stdout, cwd } = launch(line);
    const archive = / (-o|--output) [^-]/.test(line) ? readFileSync(resolve(cwd, String(stdout).trim())) : stdout;
    writeFileSync(join(directory, "copied.tar.gz"), archive);
    const { parts, quorumCall, ...head } = JSON.parse(
      execFileSync("tar", ["-xzOf", "copied.tar.gz", "kaas-orrery.json"], { cwd: directory }),
    );
    const { groups } = run(context, "analyze copied.tar.gz --format json", (text) => JSON.parse(text));
    if (quorumCall) head.quorumCall = typesOf(quorumCall);
    return { status, ...head, part: typesOf(parts[0]), groups: groups.map(({ groupId }) => groupId) };
  }

  function guarded(line, options) {
    const { status, stdout, cwd } = launch(`guard --format json ${line}`, options);
    const result = JSON.parse(stdout);
    const { answer, exitCode, stepRan, copies, compared, lostOffsets } = result;
    const isKept = (path) => resolve(cwd, path).startsWith(join(cwd, "kept")) && existsSync(resolve(cwd, path));
    const common = { status, answer, exitCode, stepRan, keepsCopies: copies.length > 0 && copies.every(isKept) };
    if (!stepRan) return { ...common, compared };
    if (status === 2) return common;
    return {
      ...common,
      fields: typesOf(result),
      compared: typesOf(compared),
      lostOffsets: lostOffsets.map(({ groupId, topic, partition }) => ({ groupId, topic, partition })),
    };
  }

  function rejected(line) {
    const { status, stdout, stderr } = launch(line);
    return { status, stdout: String(stdout), explains: stderr.length > 0 };
  }

  for (const line of [
    "copy --release prod -n kafka --context eu -o .",
    "copy --release prod --namespace kafka",
    `copy ${KAFKA} --command-config admin.properties --exec env --timeout 2m --output copy.tar.gz`,
  ]) {
    yield [line, () => copied(line)];
  }
  for (const line of [
    `${KAFKA} --ignore group=test-* --ignore-file ignore.txt --all --output kept -- true`,
    `${KAFKA} --command-config admin.properties --exec env -o kept -- touch lost`,
    `${KAFKA} -o kept -- false`,
    `${KAFKA} --timeout 90s -o kept -- stop-replica`,
  ]) {
    yield [`guard ${line}`, () => guarded(line)];
  }
  const soon = "--timeout 20s -o kept -- true";
  yield ["guard with a replica out of sync", () => guarded(`${KAFKA} ${soon}`, { fault: "stop-replica" })];
  yield [
    "guard with a dead kaas broker",
    () => {
      const { status, exitCode, ...rest } = guarded(`--release prod -n kafka --context eu ${soon}`, {
        state: "../second/__cluster",
      });
      // No broker writes to this volume, so either "not ready" or "cannot tell" is right.
      return { ...rest, stops: [1, 2].includes(status) };
    },
  ];
  for (const line of ["copy --release prod -o topic.txt", `copy ${KAFKA} --exec false`, `guard ${KAFKA} true`]) {
    yield [line, () => rejected(line)];
  }
}
