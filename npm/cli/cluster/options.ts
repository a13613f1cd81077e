// What `copy` and `guard` share: the options that name a cluster, and how both end early.
import { type Command, Option } from "commander";
import { split } from "shlex";

import { sentence } from "../../lib/messages.js";
import { ExitCode, warn } from "../output.ts";
import { invalidValue, parseDuration, reasonOf, UsageError } from "../usage.ts";
import type { ClusterReader } from "./archive.ts";
import { type KaasFlags, kaasReader } from "./kaas.ts";
import { type KafkaFlags, kafkaReader } from "./kafka.ts";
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
    new Option(flags, sentence(key)).conflicts(["release", "namespace", "context"]);
  return command
    .option("--release <name>", sentence("help-copy-release"))
    .option("-n, --namespace <name>", sentence("help-copy-namespace"))
    .option("--context <name>", sentence("help-copy-context"))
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
): ClusterReader {
  if (release) return kaasReader({ ...flags, release }, limits);
  if (bootstrapServer) return kafkaReader({ ...flags, bootstrapServer }, parsePrefix(exec), limits);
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
    let message: string;
    if (interruption.signal.aborted) message = sentence("copy-interrupted");
    else if (error instanceof ProgramError) message = error.message;
    else if ((error as NodeJS.ErrnoException).syscall)
      message = sentence("copy-unwritten", { path, reason: reasonOf(error) });
    else throw error;
    warn(sentence("usage-error", { message }));
    process.exitCode = ExitCode.badInput;
  }
}
