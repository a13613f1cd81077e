// `kaas-orrery/lab`: a simulated cluster that real Kafka clients can connect to. Node.js only.
import type { ClusterEvent, RuleVariants, VolumeFile } from "./types.js";

export interface LabOptions {
  /** The simulated system. Defaults to the scenario's, and otherwise to `kaas`. */
  flavor?: "kaas" | "kafka";
  /** From 1 to 64; 3 by default. A scenario or volume has its own brokers. */
  brokers?: number;
  /** Partition counts by topic. Without a scenario or volume, the default is `{ events: 6 }`. */
  topics?: Record<string, number>;
  /** Broker settings, as in a scenario head: for example `{ groupInitialRebalanceDelayMs: 0 }`. */
  config?: Record<string, number | string>;
  /** Faulty variants of kaas' rules. */
  rules?: RuleVariants;
  /** A scenario to play first, as JSON text or an object. Its simulated consumers keep running. */
  scenario?: string | object;
  /** The volume to start from, or the snapshot that the scenario names. See `readVolume`. */
  volume?: VolumeFile[];
  /** The seed of a drill, which replaces the options above. Its task and its solution go to `log`. */
  drill?: number;
  /** The first broker's port; the others follow it. By default the system chooses free ports. */
  port?: number;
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

/** A running lab. It keeps the process alive until it is closed. */
export interface Lab {
  readonly flavor: "kaas" | "kafka";
  /** Partition counts by topic. */
  readonly topics: Record<string, number>;
  /** The value for `bootstrap.servers`. */
  readonly bootstrapServers: string;
  /** `127.0.0.1:PORT` for each broker, including stopped ones. */
  readonly addresses: string[];
  readonly brokers: LabBroker[];
  /** The address of the live page, if it is served. Anyone who has it can control the lab. */
  readonly pageUrl: string | undefined;
  /** The id of the broker that the cluster names as the group's coordinator. It may be down. */
  coordinator(group: string): string | null;
  /** Applies all of the steps or none, and resolves when the brokers' ports have opened or closed. */
  apply(steps: LabStep | LabStep[] | string): Promise<void>;
  /** Takes the events since the last call: at most the newest 10,000, without successful heartbeats. */
  events(): ClusterEvent[];
  /** Writes what has happened as a scenario. Its name defaults to `lab`, and need not match the file name. */
  scenario(name?: string): SavedScenario;
  /** Closes all ports and connections and discards the cluster. Calling it again does nothing. */
  close(): Promise<void>;
}

/**
 * Starts a test cluster in memory, with one port per broker on 127.0.0.1.
 * @throws OrreryError if an option is invalid or a port is in use.
 */
export function startLab(options?: LabOptions): Promise<Lab>;
