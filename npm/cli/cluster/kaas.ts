// Reads the state directory of kaas through kubectl. Names and variables are those of its Helm chart at 44f5471.
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createGunzip } from "node:zlib";

import { progress } from "../terminal.ts";
import { reasonOf } from "../usage.ts";
import type { VersionFlag } from "../version-option.ts";
import type { ClusterReader } from "./archive.ts";
import { ASK_BROKERS, healthzIn } from "./healthz.ts";
import { readWorkload } from "./kubernetes.ts";
import { failure, type Limits, ProgramError, runProgram } from "./program.ts";

export interface KaasFlags extends VersionFlag {
  release: string;
  namespace?: string;
  context?: string;
}

const NO_OFFSETS = "kaas-orrery-no-offsets";

/**
 * The exclusions keep the credentials in the pod, and hidden files, which may be an editor's copies of them.
 * Without `./` they would also match a group's offsets file.
 * GNU tar exits with 1 if a broker writes meanwhile, which is harmless, but other tars do so for every error.
 * The times are the pod's, because they are compared with those of the files.
 */
const SCRIPT = `state=\${KAAS_CLUSTER_DIR:-\${KAAS_DATA_DIR:-/data}/__cluster}
start=$(date +%s)
[ -e "$state/__consumer_offsets" ] || { ls "$state/assignment.json" > /dev/null && echo ${NO_OFFSETS} >&2; } || exit
${ASK_BROKERS}
tar cz -C "$state" --exclude='./credentials*' --exclude='./acls*' --exclude='./.?*' --exclude=./kaas-orrery.json .
status=$? end=$(date +%s)
wait
case $status$(tar --version) in 0* | 1tar\\ ?GNU*) ;; *) exit $status ;; esac
printf '\\nkaas-orrery %s\\n' "$status $start $end $KAAS_NAMESPACE $state" >&2`;
const REPORT = /^kaas-orrery ([01]) (\d{1,11}) (\d{1,11}) (\S*) (.+)$/m;

/** The options of kubectl that lead to the release. */
export function scopeOf({ namespace, context }: KaasFlags): string[] {
  return [...(context ? [`--context=${context}`] : []), ...(namespace ? [`--namespace=${namespace}`] : [])];
}

export function kaasReader(flags: KaasFlags, limits: Limits): ClusterReader {
  const [{ release, namespace, context }, scope] = [flags, scopeOf(flags)];
  return async (scratch) => {
    const file = join(scratch, "output");
    const kubectl = async (...args: string[]) => {
      progress("progress-running", { name: `kubectl ${args[0]}` });
      const ended = await runProgram("kubectl", ["kubectl", ...scope, ...args], file, limits);
      if (ended.status !== 0) throw failure("kubectl", ended);
      return ended;
    };
    const outputOf = (...args: string[]) => kubectl(...args).then(() => readFile(file, "utf8"));
    const { name, pods, rollout } = await readWorkload(outputOf, release);
    // By itself, kubectl may choose a pod that is terminating.
    const ready = Object.keys(pods).flatMap((id) => (pods[id].ready ? id.replace("kaas", name) : []));
    const pod = ready[0] ?? `sts/${name}`;
    const ended = await kubectl("exec", pod, "-c", "broker", "--", "sh", "-c", SCRIPT, "sh", ...ready);
    const [, status, start, end, podNamespace, stateDirectory] = REPORT.exec(ended.stderr) ?? [];
    if (stateDirectory === undefined) throw new ProgramError("copy-cut", { name: "kubectl" }, ended.stderr);
    const [startedAt, endedAt] = [start, end].map((seconds) => new Date(Number(seconds) * 1000));
    return {
      source: {
        system: "kaas",
        release,
        namespace: namespace ?? (podNamespace || null),
        context: context ?? null,
        stateDirectory,
        statefulSet: name,
      },
      parts: [{ name: "volume", startedAt, endedAt, outcome: status === "0" ? "complete" : "changed" }],
      pods: Object.keys(pods).length > 0 ? pods : undefined,
      kaasVersion: flags.kaasVersion,
      rollout,
      healthz: healthzIn(ended.stderr),
      lacksOffsets: ended.stderr.includes(NO_OFFSETS),
      tar: unpacked(file),
    };
  };
}

/** kubectl can exit with 0 although the stream was cut, which the checksum of gzip shows. */
async function* unpacked(file: string): AsyncIterable<Buffer> {
  try {
    const tar = createGunzip();
    yield* createReadStream(file)
      .on("error", (error) => tar.destroy(error))
      .pipe(tar);
  } catch (error) {
    throw reasonOf(error).startsWith("Z_") ? new ProgramError("copy-cut", { name: "kubectl" }) : error;
  }
}
