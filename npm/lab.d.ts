// `kaas-orrery/lab`: a simulated cluster that real Kafka clients can connect to. Node.js only.
import type { ClusterEvent, Coverage, DesignRules, KaasVersion, VolumeFile } from "./types.js";

export interface LabOptions {
  /** The simulated system. Defaults to the scenario's, and otherwise to `kaas`. */
  flavor?: "kaas" | "kafka";
  /** From 1 to 64; 3 by default. A scenario or volume has its own brokers. */
  brokers?: number;
  /** Partition counts by topic. Without a scenario or volume, the default is `{ events: 6 }`. */
  topics?: Record<string, number>;
  /** Broker settings, as in a scenario head: for example `{ groupInitialRebalanceDelayMs: 0 }`. */
  config?: Record<string, number | string | boolean>;
  /** The release of kaas. The default is that of the scenario or the volume, and otherwise the newest. */
  version?: KaasVersion;
  /** Changes to the rules of kaas. */
  rules?: DesignRules;
  /** A scenario to play first, as JSON text or an object. Its simulated consumers keep running. */
  scenario?: string | object;
  /** The volume to start from, or the snapshot that the scenario names. See `readVolume`. */
  volume?: VolumeFile[];
  /** The seed of a drill, which replaces the options above. Its task and its solution go to `log`. */
  drill?: number;
  /** The first broker's port; the others follow it. By default the system chooses free ports. */
  port?: number;
  /** The IP address that the brokers bind; 127.0.0.1 by default. They have no authentication. */
  listen?: string;
  /** `HOST` or `HOST:PORT` for clients to connect to, if not `listen` and `port`. The port is the first broker's. */
  advertise?: string;
  /** Determines the member ids. Random by default, and saved with the scenario. */
  seed?: number;
  /** After this long without progress, a partition whose owner heartbeats is `stalled`. 45,000 by default. */
  stallMs?: number;
  /** How long a group may take to recover from a fault. 120,000 by default. */
  recoveryMs?: number;
  /** Serves the live page, on a free port or on the given one. */
  page?: boolean | number;
  /** Receives notices, such as why a connection was closed. The default writes them to stderr. */
  log?: (line: string) => void;
}

export interface LabBroker {
  /** The id in steps and events, such as `kaas-1`. */
  id: string;
  /** The id that clients see. */
  nodeId: number;
  host: string;
  port: number;
  up: boolean;
}

/** A step of the scenario format, without `at`: for example `{ cluster: "kill", broker: "kaas-1" }`. */
export type LabStep = ({ cluster: string } | { client: string } | { request: string }) & Record<string, unknown>;

export interface SavedScenario {
  /** The content of the scenario file. */
  text: string;
  /** False if the lab has outgrown a scenario file. The scenario then holds the beginning. */
  complete: boolean;
  /** The virtual time in ms at which it ends. */
  endsAt: number;
}

/** See docs/LAB.md, The verdict. */
export type LabProblemCode =
  | "stalled"
  | "unrecovered"
  | "unconsumed"
  | "skipped"
  | "lost"
  | "exited"
  | "repeated"
  | "two-owners"
  | "lag"
  | "unclean-stop";

export type LabCondition = Exclude<LabProblemCode, "lag"> | `lag>${number}` | "default" | "none";

export interface LabProblem {
  code: LabProblemCode;
  /** Whether it is among the conditions. */
  fails: boolean;
  text: string;
}

/** One group with real members. Counts are in records, and null if the lab cannot know them. */
export interface LabGroupReport {
  groupId: string;
  status: LabReport["status"];
  members: number;
  /** Whether it is Stable on a running coordinator. */
  isStable: boolean;
  /** Whether it has yet to recover from a fault. */
  isRecovering: boolean;
  /** Whether it has been `stalled`, `unrecovered` or `unconsumed`, or has long waited for a transaction or not committed. */
  isStuck: boolean;
  /** Whether it is done with all records, or with those from before the lab's producer stopped. */
  isCaughtUp: boolean;
  /** Whether each of its partitions has a committed offset. */
  hasCommitted: boolean;
  lag: number;
  /** The longest that a partition has now been without progress. Null if no record waits. */
  waitingMs: number | null;
  /** The same, at its highest so far. */
  longestWaitMs: number;
  fetched: number | null;
  fetchedAgain: number | null;
  /** Passed without a fetch. */
  skipped: number | null;
  processedAgain: number | null;
  /** Fetched and committed, but not reported as processed. */
  lost: number | null;
  /** Dropped at the lab's storage limit before the group reached them. This is never a problem. */
  dropped: number;
  /** The partitions that two consumers have fetched in turns, such as `orders-3`. */
  twoOwners: string[] | null;
  /** The last 100 faults. `recoveryMs` counts from `atMs`, and is null until the group has recovered. */
  faults: { fault: string; atMs: number; recoveryMs: number | null }[];
  problems: LabProblem[];
  /** Why the conditions cannot be said to hold. */
  unknown: string[];
}

export interface LabReport {
  /** `unknown` if the lab has not seen enough, for example while a group still recovers. */
  status: "passed" | "failed" | "unknown";
  exitCode: 0 | 1 | 2;
  headline: string;
  groups: LabGroupReport[];
  /** The problems that belong to no group. */
  problems: LabProblem[];
  /** What the lab cannot know. */
  notes: string[];
  /** What the status rests on. It is `passed` only if nothing is `missing`, or no condition is checked. */
  coverage: Coverage;
  /** The topics that clients have asked for, and that do not exist. At most 20. */
  missingTopics: string[];
  /** All of it, as the command prints it. */
  text: string;
}

export interface ReportOptions {
  failOn?: LabCondition | LabCondition[];
  /** The only group to judge. */
  group?: string;
}

export interface StableOptions {
  /** By default, every group that has members. */
  group?: string;
  /** How many members it must have; 1 by default. */
  members?: number;
  /** 120,000 by default. */
  timeoutMs?: number;
  signal?: AbortSignal;
}

export interface RunOptions {
  /** The program and its arguments, without a shell. `{bootstrap}` and `{instance}` are replaced. */
  command: string[];
  /** From 1 to 64; 1 by default. */
  instances?: number;
  /** The members to wait for, also after each fault; by default one per instance. */
  members?: number;
  /** Further environment variables. */
  env?: Record<string, string>;
  /** Played in order, such as `kill coordinator` or `pause instance 2 for 20s`. */
  faults?: string | string[];
  /** The only group to wait for and to judge, and the one that `coordinator` refers to. */
  group?: string;
  /** Records per second by topic; by default 20 for every topic. */
  produce?: Record<string, number>;
  /** As for {@link Lab.produce}. */
  value?: string;
  /** Whether the command prints each record's value to stdout, unbuffered, once it has processed it. */
  printsRecords?: boolean;
  failOn?: LabCondition | LabCondition[];
  /** For the whole run. By default 600,000, of which the group has 120,000 to become stable. */
  timeoutMs?: number;
  signal?: AbortSignal;
  /** Receives the instances' other output. The default writes it to stderr. */
  output?: (line: string, instance: number) => void;
}

/** A running lab. It keeps the process alive until it is closed. */
export interface Lab {
  readonly flavor: "kaas" | "kafka";
  /** The release of kaas. Null for Apache Kafka. */
  readonly version: KaasVersion | null;
  /** Partition counts by topic. */
  readonly topics: Record<string, number>;
  /** The value for `bootstrap.servers`. */
  readonly bootstrapServers: string;
  /** `HOST:PORT` for each broker, including stopped ones. */
  readonly addresses: string[];
  readonly brokers: LabBroker[];
  /** The address of the live page, if it is served. Anyone who has it can control the lab. */
  readonly pageUrl: string | undefined;
  /** The id of the broker that the cluster names as the group's coordinator. It may be down. */
  coordinator(group: string): string | null;
  /**
   * Applies all of the steps or none, and resolves when the brokers' ports have opened or closed.
   * If a restarted broker's port is taken, the step still applies. The call reports the port, and later calls try it again.
   */
  apply(steps: LabStep | LabStep[] | string): Promise<void>;
  /** Takes the events since the last call: at most the newest 10,000, without successful heartbeats. */
  events(): (ClusterEvent & Record<string, unknown>)[];
  /** Writes what has happened as a scenario. Its name defaults to `lab`, and need not match the file name. */
  scenario(name?: string): SavedScenario;
  /** The verdict on each group so far. By default, all problems but `repeated` and `two-owners` fail. */
  report(options?: ReportOptions): LabReport;
  /** Resolves when the group is Stable with enough members, and rejects after the timeout. */
  waitUntilStable(options?: StableOptions): Promise<void>;
  /**
   * From now on, writes this many records per second to each topic, and none to the others.
   * In `value`, `{id}` stands for the record's id. The default is `{"id":"{id}"}`.
   */
  produce(rates: Record<string, number>, options?: { value?: string }): void;
  /** Reports a record as processed. `group` is needed if several groups read it. */
  processed(record: { group?: string; topic: string; partition: number; offset: number | string | bigint }): void;
  /** Plays a fault such as `kill coordinator`. Resolves when it is over and each group has recovered or failed. */
  play(fault: string, options?: { group?: string; signal?: AbortSignal }): Promise<void>;
  /**
   * Runs a service through faults, ends its processes, and returns the verdict. A lab has one run.
   * @throws OrreryError if the service does not start, its group does not become stable, or the time is up.
   */
  run(options: RunOptions): Promise<LabReport>;
  /** Closes all ports and connections and discards the cluster. Calling it again does nothing. */
  close(): Promise<void>;
}

/**
 * Starts a test cluster in memory, with one port per broker.
 * @throws OrreryError if an option is invalid or a port is in use.
 */
export function startLab(options?: LabOptions): Promise<Lab>;
