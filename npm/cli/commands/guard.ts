// The core decides when to copy, to run the step and to end. This command runs the programs and waits.
import { mkdtempSync } from "node:fs";
import { mkdir, rmdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Command } from "commander";

import { type Action, Guard } from "../../lib/guard.js";
import { sentence } from "../../lib/messages.js";
import { type ClusterReader, timedName, writeCopy } from "../cluster/archive.ts";
import { readCharts } from "../cluster/chart.ts";
import {
  CALL_TIMEOUT,
  type ClusterFlags,
  clusterReader,
  explanationOf,
  parseTimeout,
  untilInterrupted,
  withClusterOptions,
} from "../cluster/options.ts";
import { ProgramError } from "../cluster/program.ts";
import { Step } from "../cluster/step.ts";
import { type IgnoreFlags, ignoreFileOption, ignoreOption, readIgnored } from "../ignore-options.ts";
import { openCluster, snapshotOf } from "../input.ts";
import { log, type OutputOptions, printResult, timeOfDay } from "../output.ts";
import { writeRestore } from "../restore-files.ts";
import { progress } from "../terminal.ts";
import { allOption, formatOption, invalidValue, UsageError } from "../usage.ts";

type Options = ClusterFlags & IgnoreFlags & OutputOptions & { expectRestart?: string | true };

interface Run {
  guard: Guard;
  read: ClusterReader;
  directory: string;
  signal: AbortSignal;
  copies: string[];
  phase: "before" | "starting" | "during" | "after";
  step?: Step;
  readsSettings?: boolean;
  /** Why the last copy failed. */
  failure?: string;
}

export function guardCommand(): Command {
  return withClusterOptions(new Command("guard"))
    .summary(sentence("help-guard"))
    .description(sentence("help-guard-details"))
    .usage("[options] -- <command...>")
    .argument("<command...>", sentence("help-guard-command"))
    .addOption(ignoreOption())
    .addOption(ignoreFileOption())
    .option("--expect-restart [count]", sentence("help-guard-expect-restart"))
    .option("--timeout <time>", sentence("help-guard-timeout"))
    .option("-o, --output <directory>", sentence("help-guard-output"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(guardStep);
}

async function guardStep(command: string[], options: Options): Promise<void> {
  // Without the separator, an option of the step, such as -n, would be taken away from it.
  if (process.argv.indexOf("--") !== process.argv.length - command.length - 1 || !command[0])
    throw new UsageError("usage-step");
  const timeoutMs = parseTimeout(options.timeout ?? "10m");
  const guard = new Guard(await readIgnored(options), timeoutMs, expectedRestarts(options), command);
  const directory = join(options.output ?? ".", timedName("guard"));
  await untilInterrupted(directory, async (signal) => {
    Step.check(command);
    const limits = { timeoutMs: Math.min(timeoutMs, parseTimeout(CALL_TIMEOUT)), signal };
    const read = clusterReader(options, limits, "gate");
    const [chart, { release }] = [guard.chart(), options];
    if (chart && release)
      guard.compareCharts(...(await readCharts(command[0], chart, { ...options, release }, limits)));
    const run: Run = { guard, read, directory, signal, copies: [], phase: "before" };
    await mkdir(directory, { recursive: true });
    try {
      await follow(run, command);
    } catch (error) {
      if (run.phase === "starting" || !guard.abort(explanationOf(error, directory, signal) ?? String(error)))
        throw error;
    } finally {
      await run.step?.leave();
      if (run.copies.length === 0) await rmdir(directory);
      else log(sentence("guard-kept", { directory, step: run.step ? "started" : "not-started" }));
    }
    await report(run, options);
  });
}

function expectedRestarts({ expectRestart }: Options): number {
  if (typeof expectRestart !== "string") return expectRestart ? 1 : 0;
  if (!/^[1-9]\d{0,3}$/.test(expectRestart)) throw invalidValue("--expect-restart", expectRestart, "2");
  return Number(expectRestart);
}

/** Does what the core says, until it has ended. */
async function follow(run: Run, command: string[]): Promise<void> {
  const { guard, signal } = run;
  let said = { waitingFor: "", deadlineMs: 0 };
  for (;;) {
    const next = await addCopy(run);
    for (const notice of guard.notices()) log(notice);
    if (next.action === "end") return;
    run.readsSettings = next.action === "copy" && next.readsSettings;
    if (next.action === "run") {
      run.phase = "starting";
      run.step = await Step.start(command, signal);
      run.phase = "during";
    } else if (next.waitingFor !== said.waitingFor || next.deadlineMs !== said.deadlineMs) {
      said = next;
      log(sentence("guard-until", { waiting: next.waitingFor, time: timeOfDay(next.deadlineMs - performance.now()) }));
    }
    if (run.step && run.phase === "during") {
      await run.step.wait(next.afterMs, signal);
      if (run.step.succeeded === undefined) continue;
      guard.stepEnded(run.step.succeeded, performance.now());
      run.phase = "after";
    } else {
      progress("progress-waiting", { seconds: Math.ceil(next.afterMs / 1000) });
      await setTimeout(next.afterMs, undefined, { signal });
    }
  }
}

async function addCopy(run: Run): Promise<Action> {
  const { guard, copies, phase, signal } = run;
  const path = join(run.directory, `${String(copies.length + 1).padStart(4, "0")}-${phase}.tar.gz`);
  const read: ClusterReader = async (scratch) => {
    const contents = await run.read(scratch, run.readsSettings);
    noteFailure(run, contents.errors?.[0]?.ofPart);
    return contents;
  };
  try {
    await writeCopy(read, path, signal);
  } catch (error) {
    // Programs fail while a broker is down. If the first copy fails, the options or the login are wrong.
    if (!(error instanceof ProgramError) || copies.length === 0 || signal.aborted) throw error;
    noteFailure(run, error.message);
    return guard.copyFailed(performance.now());
  }
  copies.push(path);
  return guard.add(snapshotOf(await openCluster([path])), performance.now());
}

/** Prints why a copy or a part of it has failed, unless the last one failed in the same way. */
function noteFailure(run: Run, message?: string): void {
  const failure = message?.split("\n")[0];
  if (message && failure !== run.failure) log(message);
  run.failure = failure;
}

async function report(run: Run, options: Options): Promise<void> {
  const { exitCode, compared, result, output } = await resultWithRestore(run, options);
  process.exitCode = exitCode;
  // The gate of the comparison can pass although the step has failed or the time is up.
  const { gate: _, pair: __, answer, ...changes } = result;
  const [stepRan, copies] = [run.step !== undefined, run.copies];
  const names = compared ? [compared.before, compared.after] : [];
  // A second run with --all would repeat the step, so there is no ending that suggests it.
  const document = (all: boolean, isReport: boolean) => output.document(all, isReport, names);
  await printResult(options, { answer, exitCode, stepRan, copies, compared, ...changes }, document);
}

/** Only this process has the history of all copies, so it writes the files of a restore, wherever there is room. */
async function resultWithRestore({ guard, directory, copies }: Run, { lang }: Options) {
  for (const place of [() => join(directory, "restore"), () => mkdtempSync(join(tmpdir(), "restore-"))]) {
    try {
      const restore = place();
      const outcome = guard.result(copies, { lang, restore });
      if (outcome.result.restore) await writeRestore(restore, outcome.result.restore);
      return outcome;
    } catch (error) {
      log((error as Error).message);
    }
  }
  return guard.result(copies, { lang });
}
