// Reads the state of Kafka's controllers. Many clusters do not show it, so a failure here never prevents a copy.
import { join } from "node:path";

import { core } from "../../lib/core.js";
import { progress } from "../terminal.ts";
import type { Part, QuorumFailure } from "./archive.ts";
import { NOT_FOUND, ProgramError } from "./program.ts";
import type { Scripts } from "./scripts.ts";

const NAME = "quorum.txt";
const SCRIPT = "kafka-metadata-quorum";
/** If the first call fails in one of these ways, so would the later ones. */
const LASTING: QuorumFailure[] = ["no-tool", "unsupported", "denied"];

interface Reading {
  part?: Part;
  failure?: QuorumFailure;
}

export function quorumReader(connection: string[]): (scripts: Scripts, scratch: string) => Promise<Reading> {
  let first: Reading | undefined;
  return async (scripts, scratch) => {
    if (first?.failure && LASTING.includes(first.failure)) return first;
    const reading = await read(scripts, connection, scratch).catch((error): Reading => {
      if (error instanceof ProgramError) return { failure: "other" };
      throw error;
    });
    first ??= reading;
    return reading;
  };
}

async function read(scripts: Scripts, connection: string[], scratch: string): Promise<Reading> {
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
