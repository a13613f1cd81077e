// The functions of the package and their arguments. results.d.ts has their results.
// Only init(), readVolume(), analyzeVolume() and diagnoseFiles() are asynchronous.
//
// Results are plain objects, lists, strings, numbers, booleans and null; a field is null, never missing, unless its
// type has a question mark. Offsets, producer ids and other 64-bit values are decimal strings. Names of groups,
// brokers and topics are never keys of objects. An invalid argument throws OrreryError; analyze() reports a damaged
// file of a volume as a finding instead.

import type {
  Answer,
  Assigned,
  AssignedDifference,
  Assignor,
  Claim,
  ClusterAnswer,
  ClusterEvent,
  ClusterState,
  DeploymentComparison,
  DesignReview,
  DiagnosisReport,
  Diff,
  Drill,
  Edited,
  Evidence,
  Explanation,
  Explored,
  Flavor,
  Gate,
  Health,
  Impact,
  KaasDrill,
  KaasReport,
  KafkaClusterState,
  KafkaReport,
  Plan,
  Recompute,
  Report,
  Restore,
  Route,
  RunbookEntry,
  RunReport,
  ScenarioComparison,
  SystemComparison,
} from "./results.js";
import type { Scenario, Step as ScenarioStep } from "./scenario.js";

export type * from "./results.js";

/** A scenario file and its steps. These types are generated from scenario.schema.json. */
export type { Scenario, ScenarioStep };

/** The fields of a scenario that configure a cluster. */
export type ScenarioHead = Partial<Omit<Scenario, "steps" | "walkthrough">>;

/** What a {@link Cluster} starts from. */
export type ClusterOptions = ScenarioHead & {
  /**
   * With `"auto"`, either system moves the groups of a broker that is down as time passes, after the delays of the real one.
   * It defaults `elections` and kaas' `clock` to `"auto"`, and Kafka's `brokers` to `b0`, `b1` and `b2`.
   * With `"manual"`, the default, only steps such as `recompute` and `leader` move groups.
   */
  failover?: "auto" | "manual";
};

/** A kaas {@link Cluster} on the files of {@link readVolume}. Its brokers have the groups in memory that {@link plan} assumes to be active; the step `addGroups` adds others. */
export type VolumeClusterOptions = Omit<ClusterOptions, "volume"> & { volume: readonly VolumeFile[] };

/** A step that starts, stops, crashes or pauses a simulated consumer, such as `{client: "crash", id: "c-1"}`. */
export type ClientStep = Extract<ScenarioStep, { client: string }>;

/** A step that changes brokers, topics or the network, such as `{cluster: "kill", broker: "kaas-1"}`. */
export type ClusterStep = Extract<ScenarioStep, { cluster: string }>;

/** A step that sends a request. */
export type RequestStep = Extract<ScenarioStep, { request: string }>;

/** Makes the module ready. Needed once in browsers, where earlier calls throw `not-initialized`; returns at once in Node and for `kaas-orrery/inline`. */
export function init(): Promise<void>;

export interface AnswerOptions {
  /** The language of the result's {@link Answer}. The result's other fields stay in English. Default: `en`. */
  lang?: "en" | "zh";
}

// ---------------------------------------------------------------------------------------------- hash and routing

/** FNV-1a, 32 bits, over the UTF-8 bytes of the key: the hash that kaas routes consumer groups by. */
export function fnv1a32(key: string): number;

/** Java's `String.hashCode` over UTF-16 code units: a signed 32-bit integer. Kafka's partitions are derived from it. */
export function javaHashCode(s: string): number;

/**
 * Apache Kafka's rule: the partition of `__consumer_offsets` of a group, whose leader coordinates it.
 *
 * @param partitions Partitions of that topic, 1 to 2^31-1. Default 50.
 */
export function partitionFor(groupId: string, partitions?: number): number;

/**
 * kaas' rule: which broker coordinates a group by the hash alone, or a transactional id, with every number on the way.
 * An entry in assignment.json would come first: see {@link explain}.
 */
export function coordinatorFor(key: string, brokers: BrokerSet): Route;

/** Brokers in any order. A repeated id counts twice in the divisor; an id that is not alive is down; unknown ids in `alive` are ignored. */
export interface BrokerSet {
  /** Ids of all rows of assignment.json, dead ones included. */
  brokers: readonly string[] | ReadonlySet<string>;
  /** Ids of the alive ones, or id to boolean. */
  alive: readonly string[] | ReadonlySet<string> | ReadonlyMap<string, boolean> | Readonly<Record<string, boolean>>;
}

/**
 * Which broker coordinates each of very many groups (or transactional ids) by the hash: one call for a million ids.
 *
 * @param keys Strings, or UTF-8 in which a line feed ends each id (the last one may be left out). Ids that hold a
 *   line feed need the array. A lone surrogate or bytes that are not UTF-8 are an error that names the index.
 * @returns Per id an index into the broker ids sorted by their bytes; 0xffffffff if no broker is alive.
 */
export function coordinatorsFor(keys: readonly string[] | Uint8Array, brokers: BrokerSet): Uint32Array;

/** Very many ids that stay loaded, so that the next question about them costs a fraction of the first. */
export class Placement {
  /** @param keys As for {@link coordinatorsFor}. */
  constructor(keys: readonly string[] | Uint8Array);
  /** As {@link coordinatorsFor}, for the loaded ids. */
  coordinators(brokers: BrokerSet): Uint32Array;
  /** Gives the memory back; the placement cannot be used any more. */
  free(): void;
}

// ---------------------------------------------------------------------------------------------- volumes

/** One file or directory of a volume. */
export interface VolumeFile {
  /** Path with `/`, relative to `__cluster` or to any folder above it. */
  path: string;
  /** Default "file". */
  kind?: "file" | "dir";
  /** Its text; null or missing for directories and for what could not be read. */
  text?: string | null;
  /** Why there is no text. */
  problem?: string;
  /** Modification time in Unix milliseconds, if the snapshot has one. */
  modifiedMs?: number;
  /** Effects of copying that `readVolume` undid. Those of an archive are on its first file. */
  repairs?: ("utf16" | "byte-order-mark" | "notice" | "unsafe-paths")[];
}

/** A snapshot: the files of a volume, its assignment.json as JSON text or as an object, or {@link KafkaTables}. */
export type Volume = readonly VolumeFile[] | string | Assignment | object;

/**
 * Reads a volume from disk. Node only. Only the files that coordination uses are opened; `credentials.json` and
 * `acls.json` never; links are not followed; nothing is written, archives are not unpacked to disk. What cannot be read is
 * an entry with a `problem`; one with the path `.` says why an archive was not read to its end.
 *
 * @param path A `__cluster` directory, the directory that holds one, a tar (also gzip or zstd) or zip with one anywhere in it, or
 *   one assignment.json; `-` reads such an archive or file from stdin. A file or folder of {@link KafkaTables} is read too.
 * @throws OrreryError where there is no volume at the path, or more than one in an archive.
 */
export function readVolume(path: string, options?: { limits?: VolumeLimits }): Promise<VolumeFile[]>;

/** How much is read at most; what is beyond becomes a `problem`. */
export interface VolumeLimits {
  /** Bytes of one file. Default 128 MiB. */
  fileBytes?: number;
  /** Bytes of all files. Default 512 MiB. */
  totalBytes?: number;
  /** Files and directories. Default 1,000,000. */
  files?: number;
  /** Bytes that a compressed tar may unpack to, with all that is in it beside the volume. Default 16 GiB. */
  unpackedBytes?: number;
}

/**
 * Says what is wrong in a snapshot. Damage in a file is a finding, and not an error.
 *
 * @throws OrreryError for Kafka's tables of which no line can be read.
 */
export function analyze<System extends Flavor = Flavor>(files: Volume, options?: AnalyzeOptions & { flavor?: System }): Of<Report, System>;

/** The result for one system if the option `flavor` names it. Otherwise the content decides, so test `system`. */
export type Of<Result, System extends Flavor> = Extract<Result, { system: System }>;

/** See {@link analyze}. */
export interface AnalyzeOptions extends AnalysisOptions, GateOptions {
  /** Replaces each name with a word such as `group-1`. Which broker coordinates which group stays true. */
  redact?: boolean;
}

/** A list of strings: an array, any other iterable, or one string. */
export type List = string | Iterable<string>;

/** The conditions of `kaas-orrery analyze`. */
export interface GateOptions extends AnswerOptions {
  /** The lowest severity that fails (`"error"` by default, `"warning"`, `"info"` or `"none"`) and, for tables, `"lag>N"`. */
  failOn?: List;
  /** Passes only with the status `healthy`. A lag within a given limit counts as healthy. */
  requireHealthy?: boolean;
  /** What the result leaves out: entries such as `"group=mailer-*,code=empty-group-lag"`, or the text of a file with one per line. Not with `redact`. */
  ignore?: List;
}

/** The options of every comparison. */
export interface DiffOptions extends AnswerOptions, VersionOption {
  redact?: boolean;
  /** See {@link GateOptions.ignore}. */
  ignore?: List;
  /** A snapshot from before the first, of the same kind. It shows `"worse"` and `restore` the pace of each group, and what was stopped or lost already. */
  earlier?: Volume | KafkaTables;
  /** When the last volume was copied, so that `"worse"` notices if no broker writes. Tables have their own times. */
  now?: Date | string;
  /** The paths of the snapshots and then of any earlier one, for the commands of the answer. */
  paths?: List;
  /** `"worse"`, the default, or `"lost"`, `"reset"`, `"no-restart"`, `"none"` and, for tables, `"stalled"` and `"slow"`. */
  failOn?: List;
  /** The time between two sets of tables that do not show it. */
  intervalMs?: number;
}

/**
 * The output of `kafka-topics --describe --topic __consumer_offsets` and of `kafka-consumer-groups --list` and
 * `--describe`, `rpk group` or `kcat -L`, as one text or as files. {@link readVolume} reads them from a file or folder. Functions recognize them by
 * their content; `flavor: "kafka"` selects the result's type and makes any other input an error.
 */
export type KafkaTables = string | readonly VolumeFile[];

/**
 * A described group as input for {@link assign}, with its own assignor and what was assumed.
 * @param groupId Required if several groups have members.
 */
export function groupFromTables(tables: KafkaTables, groupId?: string): { group: AssignGroup; assignor: Assignor | null; notes: string[] };

/** For a volume whose snapshot has no image tags that name a modelled release. */
export interface VersionOption {
  /** The release of kaas. Without it, the problems of every release that fits the snapshot count. */
  version?: ScenarioHead["version"];
}

/** Facts that a volume does not store. */
export interface AnalysisOptions extends VersionOption {
  /** When the snapshot was taken; a string is RFC 3339. Default: the newest modification time, if the snapshot has kept them. */
  now?: string | Date;
  /** The chart's `broker.txnState.numSlots`. Default: inferred from the slots in which transactional ids are stored. */
  transactionSlots?: number;
}

/**
 * Like {@link analyze}, for a path as {@link readVolume} takes it. It needs a fraction of the time and the memory, because it
 * never holds the files, and makes the groups when they are read. Node only.
 */
export function analyzeVolume(path: string, options?: AnalyzeOptions & { limits?: VolumeLimits }): Promise<Lazy<KaasReport> | Lazy<KafkaReport>>;

/** A report whose groups are made when they are read. `JSON.stringify` writes them. */
export type Lazy<Own extends Report> = Omit<Own, "groups"> & { groups: Groups<Own["groups"][number]> };

/**
 * Finds why consumer groups fail. Each input is a log, a settings file, admin tables or an archive, as text or
 * bytes. Input that is not understood gives the status `unrecognized`, not an error.
 *
 * @example
 * const { diagnoses } = diagnose("Member m-1 in group billing has failed, removing it from the group");
 * console.log(diagnoses[0].cause); // "session-timeout"
 */
export function diagnose(
  input: DiagnosisInput | DiagnosisInput[],
  options?: AnswerOptions & VersionOption & { redact?: boolean; volume?: VolumeFile[] },
): DiagnosisReport;

/** Like {@link diagnose}, for files and directories, which it streams. Node only. */
export function diagnoseFiles(
  paths: List,
  options?: AnswerOptions & VersionOption & { redact?: boolean; volume?: string; onProgress?: (path: string, bytes: number) => void },
): Promise<DiagnosisReport>;

/** An object has `text` or `bytes`. Its `name` or `path` appears in the evidence. */
export type DiagnosisInput = string | Uint8Array | { name?: string; path?: string; text?: string; bytes?: Uint8Array };

/** Groups, sorted by the bytes of their ids; each time they are asked for they are made anew. */
export interface Groups<Group> extends Iterable<Group> {
  readonly length: number;
  /** As for an array. */
  slice(start?: number, end?: number): Group[];
  toJSON(): Group[];
}

/** Says whether anything has got worse between two snapshots, which offsets were lost, and which groups have moved. */
export function diff<System extends Flavor = Flavor, Directory extends string | undefined = undefined>(before: Volume, after: Volume, options?: DiffOptions & { flavor?: System; restore?: Directory }): Of<Diff, System> & Restored<Directory>;
/** The same for snapshots in the order of time. `moved` then lists every move between neighbours. */
export function diff<System extends Flavor = Flavor, Directory extends string | undefined = undefined>(snapshots: readonly (readonly VolumeFile[] | string)[], options?: DiffOptions & { flavor?: System; restore?: Directory }): Of<Diff, System> & Restored<Directory>;

/** The option `restore` adds the files that restore lost offsets. The steps expect them in that directory, and the library writes none. */
export type Restored<Directory> = Directory extends string ? { restore: Restore } : unknown;

/**
 * Predicts which groups move at each step of a broker change, and estimates the impact on consumers.
 *
 * @param changes One change or several, in order. Brokers can be named by id or by pod.
 * @throws OrreryError if brokers would reject assignment.json, or a change or option is invalid.
 */
export function plan<System extends Flavor = Flavor>(files: Volume, changes: PlanChange | readonly PlanChange[], options?: PlanOptions & { flavor?: System }): Of<Plan, System>;

/** See {@link plan}. */
export interface PlanOptions extends AnswerOptions, VersionOption {
  /** The groups with consumers. Default: those that are pinned or committed under the last two assignment versions. */
  active?: "entries" | "all" | (Iterable<string> & object);
  consumers?: PlanConsumers;
  /** Limits such as `"moved>100"`, on `moved`, `touched`, `unserved`, `unowned` or `recovery`. The plan also fails unless it may begin at once (`"no-go"`); `"none"` turns that off. */
  failOn?: List;
  /** See {@link GateOptions.ignore}. An exempt group is not counted. */
  ignore?: List;
  /** The path of the snapshot, for the commands of the answer. */
  paths?: List;
  rules?: DesignRules;
  redact?: boolean;
}

/** The consumers that each active group is assumed to have. */
export interface PlanConsumers {
  /** Default 2, at most 1,000. */
  count?: number;
  /** Default 3000. */
  heartbeatIntervalMs?: number;
  /** Default 45000, at least 6000. */
  sessionTimeoutMs?: number;
  /** Default 300000. */
  maxPollIntervalMs?: number;
  /** The partitions of a group without committed offsets. Default: unknown. */
  partitions?: number;
}

/** A {@link BrokerChange} that takes its brokers as a {@link List}. Except for `restart`, each is then a step of its own. */
export type PlanChange =
  | BrokerChange
  | { restart: List; how?: "crash" | "replace" | "kill" | "drain"; batch?: number }
  | { down: List }
  | { drain: List }
  | { add: List }
  | { remove: List };

/** A change of brokers, or of the rules that they follow. */
export type BrokerChange =
  /**
   * Restarts these brokers, or all running ones from the highest ordinal down, `batch` at a time (default 1).
   * "crash" (default) is SIGTERM; with "replace" the pod also leaves the broker list; "kill" is SIGKILL.
   */
  | { restart: "all" | readonly string[]; how?: "crash" | "replace" | "kill" | "drain"; batch?: number }
  /** Is killed and stays down. */
  | { down: string }
  /** Announces its shutdown and stays up. */
  | { drain: string }
  /** A new broker joins. */
  | { add: string }
  /** A broker leaves for good. */
  | { remove: string }
  /** Brokers join or leave until there are so many: by their numbers, as in a StatefulSet. */
  | { scale: number }
  /** Every broker follows another variant of a rule. */
  | { [Rule in keyof DesignRules]-?: { rule: Rule; variant: NonNullable<DesignRules[Rule]> } }[keyof DesignRules];

// ---------------------------------------------------------------------------------------------- assignments

/** `assignment.json`. Unknown fields are kept. A number beyond 2^53 is a string of digits in results, and is refused in arguments: pass the text. */
export interface Assignment {
  controllerEpoch: number | string;
  assignmentVersion: number | string;
  /** RFC 3339. */
  generatedAt: string;
  controller: string;
  brokers: { id: string; health: Health; lastSeen: string }[];
  partitions: { topic: string; partition: number; broker: string; epoch: number; role: string }[];
  consumerGroups?: { groupId: string; broker: string; epoch: number }[];
}

/**
 * Says which broker coordinates a group, and why. Further calls with the same files do not read them again.
 *
 * @param files With `flavor: "kafka"`, null gives only the group's partition of `__consumer_offsets`.
 * @throws OrreryError if the brokers of kaas would reject assignment.json.
 */
export function explain<System extends Flavor = Flavor>(groupId: string, files: Volume | null, options?: ExplainOptions & { flavor?: System }): Of<Explanation, System>;

/** See {@link explain}. */
export interface ExplainOptions extends AnalysisOptions, AnswerOptions {
  /** A design of kaas. The findings are always those of kaas itself. */
  rules?: DesignRules;
  /** Kafka's `offsets.topic.num.partitions`, unless the tables show it. Default: 50. */
  partitions?: number;
  /** See {@link AnalyzeOptions.redact}. It also hides the hash. */
  redact?: boolean;
}

/** With pseudonyms for members and topics. They would be assigned differently, so there is no `next`. */
export function assign(assignor: Assignor, group: AssignGroup | string, options: { redact?: boolean }): Assigned & { next: AssignGroup | null };
/**
 * Who reads which partitions, exactly as Kafka's Java code decides it, also where that hangs on the order of its maps.
 *
 * @param group An object, or its JSON text.
 * @throws OrreryError where the group is refused, with path, line and column.
 */
export function assign(assignor: Assignor, group: AssignGroup | string): Assigned & {
  /** The group as it joins again with what it was given: ask about it to see the next round. */
  next: AssignGroup;
};

/** What two assignors give the same group. */
export function compareAssignors(left: Assignor, right: Assignor, group: AssignGroup | string, options?: { redact?: boolean }): {
  left: Assigned;
  right: Assigned;
  /** Partitions that go to different members. */
  differs: AssignedDifference[];
};

/** What an assignor knows of a group. */
export interface AssignGroup {
  /** Topics and their numbers of partitions; a topic that is missing here is left out, as by Kafka. */
  topics: Record<string, number>;
  /** In the order of the answer to the leader's JoinGroup. */
  members: readonly {
    memberId: string;
    /** Static members come first in range and roundrobin. */
    groupInstanceId?: string | null;
    rackId?: string | null;
    /** Topics that it subscribes to. */
    topics: readonly string[];
    /** What it says that it has, by topic. */
    ownedPartitions?: Record<string, readonly number[]>;
    /** Since which generation; null: none. */
    generation?: number | null;
    /** Generation in the subscription itself, where it differs from the one in the assignor's user data. */
    subscriptionGeneration?: number | null;
  }[];
  /** Per topic and partition the racks of its replicas. */
  partitionRacks?: Record<string, readonly (readonly (string | null)[])[]>;
  /** Kafka's ids of the topics, 22 characters each; `uniform` depends on them. */
  topicIds?: Record<string, string>;
}

/**
 * What the controller would write next, and why each entry is as it is. The version is one above the previous one;
 * partitions are carried over untouched.
 *
 * @param previous The assignment before, or null if there is none.
 * @throws OrreryError where an argument is refused, with its path.
 */
export function recompute(previous: string | Assignment | object | null, inputs: RecomputeInputs | string, rules?: DesignRules): Recompute;

/** What a recompute reads. */
export interface RecomputeInputs {
  /** Rows to write. `lastSeen` defaults to `generatedAt`. */
  brokers: readonly { id: string; health: Health; lastSeen?: string }[];
  /** Groups that at least one broker reports. */
  reported: readonly string[];
  /** RFC 3339 time to write. Default: that of the previous assignment. */
  generatedAt?: string;
  /** Broker that holds the lease. Default: that of the previous assignment. */
  controller?: string;
}

/** A design of kaas. Any combination of its rules is valid, and the default of each is what kaas does. */
export type DesignRules = NonNullable<Scenario["rules"]>;

// ---------------------------------------------------------------------------------------------- scenarios and clusters

/**
 * Plays a scenario (format version 1) and checks what it expects.
 *
 * @param scenario JSON text (then errors name line and column) or an object.
 * @param options `seed`: 0 to 2^53-1, decides the random part of member ids. `snapshot`: files of the volume that the
 *   scenario's head names as `snapshot`, with paths relative to `__cluster`; without them such a scenario is refused.
 * @throws OrreryError where it is not valid, with all `problems`.
 */
export function runScenario(scenario: string | Scenario | object, options?: AnswerOptions & { seed?: number; snapshot?: Volume }): RunReport;

/**
 * A scenario's walkthrough as `walkthrough.md` and one SVG file per step, as `kaas-orrery export --markdown` writes them.
 * @throws OrreryError if it has no walkthrough, or a step cannot be shown.
 */
export function exportWalkthrough(scenario: string | Scenario | object, options?: { snapshot?: Volume }): WalkthroughExport;

export interface WalkthroughExport {
  /** Whether the scenario's expectations hold. If not, the captions may say something false. */
  passed: boolean;
  failures: RunReport["failures"];
  /** One for each placeholder that has no value. */
  warnings: string[];
  files: { name: string; text: string }[];
}

/**
 * Plays two scenarios, each at five phases of the timers, and tells which costs consumers more. Lost offsets and records count most,
 * then pauses and repeated records, then the time without a coordinator, and last the number of moves.
 *
 * @param options `snapshot` has the files of the volume that both start from, if they name one.
 * @throws OrreryError if one is not valid, or has a step that cannot be carried out.
 */
export function twins(first: string | Scenario | object, second: string | Scenario | { scenario: number }, options?: AnswerOptions & { snapshot?: readonly VolumeFile[] }): ScenarioComparison;
/**
 * Plays a scenario in both systems, up to a minute after its last step, and counts the responses in each.
 * Files of a volume that it names are left out of both.
 *
 * @throws OrreryError where it is not valid, or needs what only one system has.
 */
export function twins(scenario: string | Scenario | object, options: AnswerOptions | undefined): Twins;
export function twins(scenario: string | Scenario | object): Twins;

/** Its `answer` is simulated when it is first read. */
export type Twins = SystemComparison & { answer: Answer };

/**
 * Tries every order of events in a small kaas cluster and tells what always holds, and the shortest way to break the rest.
 *
 * @param head What sets the `rules`: a scenario or its head, as JSON text or an object. The real rules without it.
 * @param options `brokers`: 1 to 4 (3). `groups`: 1 or 2 (2). `depth`: how many events one after the other (6); 8 take some seconds.
 *   `rules`: changes on top of those of `head`. `version`: the release to search, if not that of `head` or else the newest.
 */
export function explore(head?: string | ScenarioHead | object, options?: { brokers?: number; groups?: number; depth?: number; version?: ScenarioHead["version"]; rules?: DesignRules }): Explored;

/**
 * Compares a design with kaas on one cluster: in five events, in its guarantees, and during the upgrade.
 *
 * @param cluster A scenario, as JSON text or an object, or the files of a volume snapshot.
 * @param options `rules`: changes on top of the scenario's own. `snapshot`: as for {@link runScenario}.
 * @throws OrreryError for an unknown rule or value, and for an invalid scenario. A scenario for Apache Kafka is translated to kaas.
 */
export function compareDesign(cluster: string | Scenario | object | readonly VolumeFile[], options: DesignOptions & { failOn: List }): DesignReview & { gate: Gate };
/** The same, with or without a gate. */
export function compareDesign(cluster: string | Scenario | object | readonly VolumeFile[], options?: DesignOptions): DesignReview;

/** See {@link compareDesign}. */
export interface DesignOptions extends AnswerOptions {
  /** The release of kaas that is changed. The default is that of the scenario or the volume. */
  version?: ScenarioHead["version"];
  rules?: DesignRules & DesignTimers;
  snapshot?: Volume;
  /** With `"worse"`, the result has a `gate` that fails if any difference is worse than in kaas. */
  failOn?: List;
}

/** The timers of a scenario's `config` that belong to a design. Each is 0 to 60,000 ms. */
export interface DesignTimers {
  statusMs?: number;
  aliveCheckMs?: number;
  filePollMs?: number;
  reaperMs?: number;
}

/**
 * Writes the real values where a scenario has holes (`"?"`), or new expectations throughout.
 *
 * @param options `all`: drop the scenario's own expectations and write new ones. `snapshot`: as for {@link runScenario}.
 * @returns The scenario as text, one step a line.
 * @throws OrreryError where it is not valid, or has steps that this version cannot play.
 */
export function recordScenario(scenario: string | Scenario | object, options?: { all?: boolean; snapshot?: Volume }): string;

/** Simulates one rolling deployment of consumers under the eager, cooperative and consumer (KIP-848) protocols. */
export function compareDeployment(options?: DeploymentOptions): DeploymentComparison;

/**
 * Draws the result of {@link explain}, {@link plan}, {@link compareDeployment} or {@link runScenario} as the page does,
 * and returns a self-contained SVG file. A figure that is too large to read is summarised.
 */
export function figure(subject: FigureSubject, style?: FigureStyle): string;

/** What to draw. The fields are the arguments of the function that computes it. */
export type FigureSubject =
  | { kind: "explain"; group: string; files: Volume | KafkaTables | null; options?: Omit<ExplainOptions, "redact" | "lang"> & { flavor?: Flavor } }
  | { kind: "plan"; files: Volume; changes: PlanChange | readonly PlanChange[]; options?: PlanOptions & { flavor?: Flavor } }
  | { kind: "deploy"; options?: DeploymentOptions }
  | { kind: "run"; scenario: string | Scenario | object; options?: { seed?: number; snapshot?: Volume } };

/** How to draw it. */
export interface FigureStyle {
  /** In pixels, without the margins: 320 to 4,000. Default: 1,160. */
  width?: number;
  /** Default: `light`. */
  theme?: "light" | "dark";
  /** Default: the `lang` of the subject's options, or `en`. */
  lang?: "en" | "zh";
  /** For `run`: the group to draw. Default: the one whose partitions were unconsumed longest. */
  group?: string;
  /** For `run`: the virtual time in ms. Default: the end. */
  at?: number;
  /** For `run`: the records produced per second in each partition, for the lag. Default: 10. */
  producedPerSecond?: number;
  /** For `run`: the records that a consumer can process per second in each partition. Default: 30. */
  processedPerSecond?: number;
}

/** A group whose consumers restart in batches. */
export interface DeploymentOptions extends AnswerOptions {
  /** Default: `kafka`. */
  flavor?: "kafka" | "kaas";
  /** 1 to 100. Default: 6. */
  consumers?: number;
  /** 1 to 2,000. Default: 24. */
  partitions?: number;
  /** From a consumer's stop to its start, up to 600,000. Default: 10,000. */
  downtimeMs?: number;
  /** From a consumer's start to the next one's stop, up to 600,000. Default: 20,000. */
  pauseMs?: number;
  /** Between a consumer's calls to `poll`, up to 120,000. Default: 1,000. */
  pollMs?: number;
  /** By how much each of those times may be shorter or longer, up to 100. Default: 30. */
  pollVariationPercent?: number;
  /** Time in `onPartitionsAssigned` for each added partition, up to 60,000. Default: 0. */
  assignMs?: number;
  /** Time in `onPartitionsRevoked` for each partition, up to 60,000. Default: 0. */
  revokeMs?: number;
  /** Gives each consumer a `group.instance.id`. */
  staticMembers?: boolean;
  /** Turns `enable.auto.commit` off. */
  manualCommits?: boolean;
  /** Kills consumers instead of closing them. */
  kill?: boolean;
  /** The session timeout under every protocol, 6,000 to 1,800,000. Default: 45,000. */
  sessionTimeoutMs?: number;
  /** At least 100, and below the session timeout. Default: 3,000, and 5,000 under the consumer protocol. */
  heartbeatIntervalMs?: number;
  /** 1,000 to 3,600,000. Default: 300,000. */
  maxPollIntervalMs?: number;
  /** How many consumers restart together. Default: 1. */
  batch?: number;
  /** Starts each new consumer first, and stops the one that it replaces `downtimeMs` later. */
  surge?: boolean;
  /** Simulates dynamic and then static members, which gives six outcomes. */
  compareStatic?: boolean;
  /**
   * The records produced per second in each partition, for the lag in {@link figure}. With 0, a cooperative
   * rebalance needs fewer polls. Default: 10.
   */
  producedPerSecond?: number;
  /** The records that a consumer can process per second in each partition. Default: 30. */
  processedPerSecond?: number;
}

/**
 * A cluster with one virtual clock: apply commands, let time pass, take the events. The same commands give the same
 * events everywhere. With `flavor: "kafka"` it is one of Apache Kafka. Free it, or declare it with `using`.
 *
 * @typeParam State The result of `state()`. Pass {@link KafkaClusterState} together with `flavor: "kafka"`.
 * @example
 * const cluster = new Cluster<KafkaClusterState>({ flavor: "kafka" });
 * cluster.apply({ as: "j", request: "JoinGroup", apiVersion: 3, body: { groupId: "g" } }).advanceTo(3000);
 * cluster.answers()[0].response.generationId; // 1
 */
export class Cluster<State extends ClusterState | KafkaClusterState = ClusterState> {
  /** @param head JSON text or an object, in which every field is optional. Pass `failover: "auto"` if you kill a broker. */
  constructor(head: string | ClusterOptions | VolumeClusterOptions | object);
  /**
   * Applies a cluster or client step of a scenario now, or sends a request: `as` names it, `member` and `$name.field` take from earlier
   * answers. In kaas, the step `touch` loads a group into its coordinator's memory.
   *
   * @throws OrreryError where it is no command or cannot be carried out; then nothing has changed.
   */
  apply(step: ClusterStep | ClientStep | RequestStep): this;
  /** The same, for JSON text or a step whose type is not known exactly. */
  apply(command: string | ClusterCommand | ClusterRequest): this;
  /**
   * Changes brokers and pins, switches automatic failover on, and lets time pass until no group or consumer changes any more.
   *
   * @throws OrreryError if a change cannot be made; then nothing has changed. It simulates the earlier steps again, so it also throws
   *   after more than 5,000 steps or 1 MiB of them, and after a `touch` that names a broker.
   */
  edit(changes: ClusterEdit, options?: AnswerOptions): Edited;
  /** Lets time pass up to this virtual ms; it never goes back. */
  advanceTo(ms: number): this;
  /** What happened since the last call. */
  events(): (ClusterEvent & Record<string, unknown>)[];
  /** Answers since the last call, in the order in which brokers gave them. */
  answers(): ClusterAnswer[];
  /** The brokers, the groups and the pending timers. In kaas, coordinators follow the newest assignment that a running broker has loaded. */
  state(): State;
  /** The records that its simulated consumers have repeated and skipped so far, and the unconsumed time. */
  impact(): Impact;
  /** What `kaas-orrery run` says about the steps so far, counted until now. It simulates them again. For the brokers' responses, see {@link answers}. */
  answer(options?: AnswerOptions): Answer;
  /**
   * A copy of the present `assignment.json`, to change and pass to {@link edit}.
   * @throws OrreryError in Apache Kafka, and if brokers cannot read the file.
   */
  assignment(): Required<Assignment> & { assignmentVersion: number; controllerEpoch: number };
  /**
   * A group's stored offsets by `topic/partition`: those in its file in kaas, and those at its coordinator in Apache Kafka.
   * It is null if they cannot be read: the file is invalid, or no coordinator has the group. An offset above 2^53 is rounded.
   */
  offsets(group: string): Record<string, number> | null;
  /** Gives the memory back; the cluster cannot be used any more. */
  free(): void;
  /** The same, for `using`. */
  [Symbol.dispose](): void;
}

/**
 * The changes of {@link Cluster.edit}. They are made one broker at a time, and the cluster reacts to each before the next.
 * The order is: write `assignment`, remove and then add `brokers`, start and then kill for `alive`, write `pins`.
 * If no running broker would be left, the removals follow the kills.
 */
export interface ClusterEdit {
  /** The ids of all brokers, or their number. With kaas' ids, a number means `kaas-0` and the following, as in a StatefulSet. */
  brokers?: number | readonly string[] | ReadonlySet<string>;
  /** The brokers that run. The others are killed, and one that is down or draining is started again. */
  alive?: readonly string[] | ReadonlySet<string>;
  /** kaas: the broker of each of these groups. Null removes a pin. The controller also adds and removes pins by itself when brokers change. */
  pins?: Readonly<Record<string, string | null>> | ReadonlyMap<string, string | null>;
  /** kaas: the whole `assignment.json`, in place of `pins`. Its version is raised so that brokers load it. */
  assignment?: string | Assignment;
}

declare global {
  interface SymbolConstructor {
    /** Known to TypeScript only with a newer `lib`; the same declaration as there. */
    readonly dispose: unique symbol;
  }
}

/** `{cluster: "kill", broker: "kaas-1"}`, as in the scenario format; `{cluster: "touch", group: "g"}` is a first join. */
export type ClusterCommand = { cluster: string; [field: string]: unknown };

/** A request step of the scenario format, e.g. `{request: "Heartbeat", member: "join"}`. */
export type ClusterRequest = { request: string; [field: string]: unknown };

// ---------------------------------------------------------------------------------- runbook and drills

/** The runbook entries for an id, error text, log line or question, best match first. Without a query, all entries. */
export function runbook(query?: string, options?: { lang?: "en" | "zh" }): RunbookEntry[];

/** One of five incidents that real kaas has had. `fix` has up to 10 ids of `fixes`, which the model runs in that order. */
export function drill(
  seed: number,
  options: { flavor: "kaas"; cause?: string; fix?: string[]; lang?: "en" | "zh" },
): KaasDrill;
/** Simulates the incident of a seed from 0 to 2^32-1. `cause` and `fix` are ids from the drill's choices. */
export function drill(seed: number, options?: { cause?: string; fix?: string; lang?: "en" | "zh" }): Drill;

// ---------------------------------------------------------------------------------------------- claims

/** What two documents say about coordination, each claim with what speaks for and against it. Node only. */
export function claims(): Claim[];

/** Asks the model anew: the evidence of a claim that it no longer shows, so none if all is well. Node only; takes up to a second. */
export function recheck(claim: Claim): Evidence[];

// ---------------------------------------------------------------------------------------------- errors

/**
 * The caller's mistake: a wrong argument, or a text that cannot be read. With the code `wasm-memory` or `wasm-trap`, the
 * WebAssembly module has failed instead, and should not be used again in this process.
 */
export class OrreryError extends Error {
  readonly name: "OrreryError";
  /** Stable. */
  readonly code: string;
  /** The file at fault, if one of several. */
  readonly file?: string;
  /** JSON path of the value at fault. */
  readonly path?: string;
  /** From 1; only where a text of the caller's is at fault. */
  readonly line?: number;
  /** In characters, from 1. */
  readonly column?: number;
  /** All that is wrong, where the core refused a text; the first one also stands above. */
  readonly problems?: readonly { code: string; message: string; path?: string; line?: number; column?: number }[];
}
