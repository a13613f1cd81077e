// Writes the archive of `copy`, whose format docs/INPUT.md describes.
import { createWriteStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { Header } from "tar/core/raw";

import { publish } from "../write-files.ts";
import type { ProgramError } from "./program.ts";

const BLOCK_BYTES = 512;
export const END_OF_TAR = Buffer.alloc(2 * BLOCK_BYTES);

export interface Times {
  startedAt: Date;
  endedAt: Date;
}

export interface Part extends Times {
  name: string;
  outcome: "complete" | "changed" | "no-tool" | "failed";
}

export interface Pod {
  ready: boolean;
  /** Changes whenever the broker restarts. */
  instance: string;
  /** The tag of its image, its digest, or both as `TAG@DIGEST`. */
  version?: string;
}

/** By broker id and name. */
export type BrokerSettings = Record<string, Record<string, string>>;

/** The state of a StatefulSet. `Rollout` in src/tools/input/copy/rollout.rs explains the fields. */
export interface Rollout {
  generation: number;
  observedGeneration: number;
  desiredReplicas: number;
  replicas: number;
  updatedReplicas: number;
  currentRevision: string;
  updateRevision: string;
  partition: number | null;
}

export type QuorumFailure = "no-tool" | "unsupported" | "denied" | "unanswered" | "timed-out" | "other";

/** What was read from a cluster. */
export interface Contents {
  source: { system: "kaas" | "kafka" } & Record<string, unknown>;
  parts: Part[];
  /** By broker id. */
  pods?: Record<string, Pod>;
  /** The release that the user has named. */
  kaasVersion?: string;
  rollout?: Rollout;
  /** By broker id. `Healthz` in src/tools/input/copy/manifest.rs explains the fields. */
  healthz?: Record<string, Record<string, number>>;
  brokerSettings?: BrokerSettings;
  quorumFailure?: QuorumFailure;
  quorumCall?: Times;
  /** Why parts have failed. They are for the user, and not for the manifest. */
  errors?: ProgramError[];
  /** Whether a volume has no directory of offsets. */
  lacksOffsets?: boolean;
  /** The entries that follow the manifest, and the end of the archive. */
  tar: AsyncIterable<Buffer>;
}

/** Reads a cluster, and keeps what is large in the directory `scratch`. */
export type ClusterReader = (scratch: string, readsSettings?: boolean) => Promise<Contents>;

/** The file appears whole or not at all, and never replaces another. */
export async function writeCopy(read: ClusterReader, path: string, signal: AbortSignal): Promise<void> {
  await withScratch(dirname(path), async (scratch) => {
    const draft = join(scratch, "archive");
    const file = () => createWriteStream(draft, { flush: true });
    await pipeline(entries(await read(scratch)), createGzip(), file(), { signal });
    publish(draft, path);
  });
}

/** Lends `work` a new directory in `parent`. */
export async function withScratch<T>(parent: string, work: (scratch: string) => Promise<T>): Promise<T> {
  const scratch = await mkdtemp(join(parent, ".kaas-orrery-"));
  try {
    return await work(scratch);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** A file name that sorts by time, such as `copy-2026-12-31T110000.123Z`. */
export function timedName(prefix: string): string {
  return `${prefix}-${new Date().toISOString().replaceAll(":", "")}`;
}

async function* entries({ tar, errors: _, lacksOffsets: __, ...facts }: Contents): AsyncIterable<Buffer> {
  const manifest = Buffer.from(`${JSON.stringify({ format: 1, ...facts }, null, 2)}\n`);
  yield* tarEntry("kaas-orrery.json", manifest.length, facts.parts[0].startedAt, [manifest]);
  yield* tar;
}

export async function* tarEntry(
  path: string,
  size: number,
  mtime: Date,
  content: Iterable<Buffer> | AsyncIterable<Buffer>,
): AsyncIterable<Buffer> {
  const header = Buffer.alloc(BLOCK_BYTES);
  new Header({ path, size, mtime, type: "File", mode: 0o644, uid: 0, gid: 0 }).encode(header);
  yield header;
  yield* content;
  yield Buffer.alloc(Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES - size);
}
