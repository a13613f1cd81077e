// What `copy` and `guard` share: the options that name a cluster, and how both end early.
import { type Command, Option } from "commander";
import { split } from "shlex";

import { sentence } from "../../lib/messages.js";
import { ExitCode, warn } from "../output.ts";
import { invalidValue, parseDuration, reasonOf, UsageError } from "../usage.ts";
import { runningVersionOption } from "../version-option.ts";
import type { ClusterReader } from "./archive.ts";
import { type KaasFlags, kaasReader } from "./kaas.ts";
import { type KafkaFlags, kafkaReader, type Scope } from "./kafka.ts";
import { type Limits, ProgramError } from "./program.ts";

/** Kafka's scripts give up on a broker after 60 s, and then say why. */
export const CALL_TIMEOUT = "5m";
const DAY_MS = 86_400_000;

export interface ClusterFlags extends Partial<KaasFlags & KafkaFlags> {
  exec?: string;
  output?: string;
  timeout?: string;
}

export function withClusterOptions(command: Command): Command {
  const ofKafka = (flags: string, key: string) =>
    new Option(flags, sentence(key)).conflicts(["release", "namespace", "context", "kaasVersion"]);
  return command
    .option("--release <name>", sentence("help-copy-release"))
    .option("-n, --namespace <name>", sentence("help-copy-namespace"))
    .option("--context <name>", sentence("help-copy-context"))
    .addOption(runningVersionOption())
    .addOption(ofKafka("--bootstrap-server <address>", "help-copy-bootstrap-server"))
    .addOption(ofKafka("--command-config <file>", "help-copy-command-config"))
    .addOption(ofKafka("--exec <prefix>", "help-copy-exec"))
    .hook("preAction", rejectEmptyValues);
}

/** An unset shell variable must not select the default cluster. */
function rejectEmptyValues(command: Command): void {
  const empty = command.options.find((option) => command.getOptionValue(option.attributeName())?.trim?.() === "");
  if (empty) throw new UsageError("usage-no-value", { name: empty.flags });
}

export function parseTimeout(text: string): number {
  return parseDuration(text, "--timeout", DAY_MS);
}

export function clusterReader(
  { release, bootstrapServer, exec = "", ...flags }: ClusterFlags,
  limits: Limits,
  scope: Scope = "all",
): ClusterReader {
  if (release) return kaasReader({ ...flags, release }, limits);
  if (bootstrapServer) return kafkaReader({ ...flags, bootstrapServer }, parsePrefix(exec), limits, scope);
  throw new UsageError("usage-cluster");
}

function parsePrefix(text: string): string[] {
  try {
    return split(text);
  } catch {
    throw invalidValue("--exec", text, "'kubectl exec -i kafka-0 --'");
  }
}

/** Runs `work`, which writes to `path`. A failed program, a failed write and Ctrl+C each end it with exit code 2. */
export async function untilInterrupted(path: string, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const interruption = new AbortController();
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(name, () => interruption.abort());
  try {
    await work(interruption.signal);
  } catch (error) {
    const message = explanationOf(error, path, interruption.signal);
    if (message === undefined) throw error;
    warn(sentence("usage-error", { message }));
    process.exitCode = ExitCode.badInput;
  }
}

/** Undefined unless the error is a failed program, a failed write to `path` or an interruption. */
export function explanationOf(error: unknown, path: string, signal: AbortSignal): string | undefined {
  if (signal.aborted) return sentence("copy-interrupted");
  if (error instanceof ProgramError) return error.message;
  return (error as NodeJS.ErrnoException).syscall && sentence("copy-unwritten", { path, reason: reasonOf(error) });
}
