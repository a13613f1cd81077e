// Runs `guard` and its printed commands on a real cluster, and keeps the snapshots.
import { mkdtempSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";

import { Program, pathOf, run, scratch, textOf, until } from "../processes.mjs";
import { writeScript } from "../rehearsals/scripts.mjs";

export const TIMEOUT_MS = 240_000;
export const OUTPUT = pathOf("../../cases/guard/steps");

/** Runs a command with the programs in `bin`, among which is the built `kaas-orrery`. */
export async function runWith(bin, command) {
  writeScript(join(bin, "kaas-orrery"), [process.execPath, pathOf("../../../npm/dist/cli.js")]);
  const program = new Program(["env", `PATH=${bin}${delimiter}${process.env.PATH}`, ...command]);
  const exitCode = await program.exitCode;
  console.log(textOf(program.log));
  return { exitCode, log: program.log, output: textOf(program.output) };
}

/** `args` end with the step. Returns the answer, and what a test needs to replay the `archive`. */
export async function guard({ addresses }, bin, archive, args) {
  const directory = mkdtempSync(join(scratch, "guard-"));
  const { exitCode, log, output } = await runWith(bin, [
    ...["kaas-orrery", "guard", "--bootstrap-server", addresses.join(), "--timeout", `${TIMEOUT_MS / 1000}s`],
    ...["--output", directory, "--format", "json", ...args],
  ]);
  await run(["tar", "czf", join(OUTPUT, archive), "-C", join(directory, readdirSync(directory)[0]), "."]);
  const failures = log.filter(({ text }) => text.includes("no snapshot was written"));
  const { answer } = JSON.parse(output);
  console.log(answer.conclusion, answer.reason, answer.limits);
  return {
    answer,
    recorded: { archive, timeoutMs: TIMEOUT_MS, exitCode, failedSnapshotsMs: failures.map(({ at }) => at) },
  };
}

export const election = (addresses) => [
  ...["kafka-leader-election.sh", "--bootstrap-server", addresses.join()],
  ...["--election-type", "preferred", "--all-topic-partitions"],
];

/** Waits until all replicas are in sync, and elects the preferred leaders. */
export async function restoreLeaders({ addresses }, bin) {
  const lagging = ["--bootstrap-server", addresses.join(), "--describe", "--under-replicated-partitions"];
  await until("the replicas", async () => (await run([join(bin, "kafka-topics.sh"), ...lagging])) === "", 2000);
  const [script, ...args] = election(addresses);
  await run([join(bin, script), ...args]);
}
