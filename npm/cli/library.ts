// The library as the commands see it. Its JavaScript is untyped, so this file gives it the published types.
import type * as Glue from "../lib/core-glue.js";
import * as entry from "../lib/node.js";
import * as scenarioModule from "../lib/scenarios.js";
import type { TableInput } from "../lib/table-files.js";
import * as volumeModule from "../lib/volume.js";
import type * as Api from "../types.d.ts";

/** A volume that was read from disk or stdin. */
export interface LoadedVolume {
  /** The directory or archive that the paths of `files` are relative to. */
  root: string;
  /** Set if the user named an assignment file instead of a whole volume. */
  single?: string;
  files: Api.VolumeFile[];
  /** Set if the path holds Apache Kafka's admin tables and no volume. */
  tables?: Api.VolumeFile[];
}

/** A volume that was read straight into the Wasm module. */
export interface OpenedVolume extends Omit<LoadedVolume, "files" | "tables"> {
  tables?: TableInput[];
  volume: Glue.Snapshot;
}

/** What a scenario needs from the place where it is stored. */
export interface ScenarioContext {
  snapshot: Api.VolumeFile[];
}

interface Volumes {
  STDIN: string;
  readTree(path: string, limits?: Api.VolumeLimits, onProgress?: (bytes: number) => void): Promise<LoadedVolume>;
  openTree(path: string, limits?: Api.VolumeLimits, onProgress?: (bytes: number) => void): Promise<OpenedVolume>;
}

/** A run's failures as text, and what the exit code depends on. */
export interface RunReport {
  text: string;
  passed: boolean;
  failed: boolean;
  stopped: boolean;
}

interface RunOptions extends ScenarioContext {
  file: string;
  seed?: number;
  /** Gets the virtual time, and that of the last step. */
  onTime?: (now: number, end: number) => void;
}

interface Scenarios {
  play(
    text: string,
    options: RunOptions & Api.AnswerOptions & { trace?: boolean; lines?: boolean; impact?: boolean },
  ): RunReport & { json: string; trace: string };
  answer(
    text: string,
    options: RunOptions & { lang: string },
  ): { report: RunReport; output: Glue.Output; phases: [time: string, text: string][] };
  record(text: string, all: boolean, context: ScenarioContext): string;
  refuseWrong(text: string): void;
  snapshotOf(text: string): string | undefined;
  total(all: number, failed: number): string;
}

export const orrery = entry as unknown as typeof Api;
export const volumes = volumeModule as Volumes;
export const scenarios = scenarioModule as Scenarios;
