// Reads the state of Kafka's controllers. Many clusters do not show it, so a failure here never prevents a copy.
import { join } from "node:path";

import { core } from "../../lib/core.js";
import { progress } from "../terminal.ts";
import type { Part, QuorumFailure, Times } from "./archive.ts";
import { NOT_FOUND, ProgramError } from "./program.ts";
import type { Scripts } from "./scripts.ts";

const NAME = "quorum.txt";
const SCRIPT = "kafka-metadata-quorum";
/** If the first call fails in one of these ways, so would the later ones. */
const LASTING: QuorumFailure[] = ["no-tool", "unsupported", "denied"];

export interface QuorumReading {
  part?: Part;
  failure?: QuorumFailure;
  /** Undefined if the script was not run. */
  call?: Times;
}

export function quorumReader(connection: string[]): (scripts: Scripts, scratch: string) => Promise<QuorumReading> {
  let first: QuorumReading | undefined;
  return async (scripts, scratch) => {
    if (first?.failure && LASTING.includes(first.failure)) return { failure: first.failure };
    const startedAt = new Date();
    const reading = await read(scripts, connection, scratch).catch((error): QuorumReading => {
      if (error instanceof ProgramError) return { failure: "other" };
      throw error;
    });
    first ??= reading;
    return { ...reading, call: { startedAt, endedAt: new Date() } };
  };
}

async function read(scripts: Scripts, connection: string[], scratch: string): Promise<QuorumReading> {
  progress("progress-running", { name: SCRIPT });
  const startedAt = new Date();
  const { status, stderr } = await scripts.run(
    SCRIPT,
    [...connection, "describe", "--replication"],
    join(scratch, NAME),
  );
  if (status === 0) return { part: { name: NAME, startedAt, endedAt: new Date(), outcome: "complete" } };
  return { failure: status === NOT_FOUND ? "no-tool" : core().quorumFailure(stderr) };
}
