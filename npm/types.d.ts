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
  Decision,
  DeploymentComparison,
  DesignReview,
  DiagnosisReport,
  Diff,
  Drill,
  Explanation,
  Explored,
  Flavor,
  Gate,
  Health,
  Impact,
  KaasDrill,
  KaasReport,
  KafkaReport,
  MessageArgs,
  Plan,
  Report,
  Restore,
  Route,
  RuleId,
  RunbookEntry,
  SystemComparison,
  Tier,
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
 * @returns Per id an index into the broker ids sorted by their bytes; 0xffffffff where nobody is alive.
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
export interface DiffOptions extends AnswerOptions {
  redact?: boolean;
  /** See {@link GateOptions.ignore}. */
  ignore?: List;
  /** A snapshot from before the first, of the same kind. It shows `"worse"` and `restore` the pace of each group, and what was stopped or lost already. */
  earlier?: Volume | KafkaTables;
  /** When the last volume was copied, so that `"worse"` notices if no broker writes. Tables have their own times. */
  now?: Date | string;
  /** The paths of the snapshots and then of any earlier one, for the commands of the answer. */
  paths?: List;
  /** `"worse"`, the default, or `"lost"`, `"reset"`, `"none"` and, for tables, `"stalled"` and `"slow"`. */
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

/** Facts that a volume does not store. */
export interface AnalysisOptions {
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
  options?: AnswerOptions & { redact?: boolean; volume?: VolumeFile[] },
): DiagnosisReport;

/** Like {@link diagnose}, for files and directories, which it streams. Node only. */
export function diagnoseFiles(
  paths: List,
  options?: AnswerOptions & { redact?: boolean; volume?: string; onProgress?: (path: string, bytes: number) => void },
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
export function plan<System extends Flavor = Flavor>(files: Volume, changes: PlanChange | ProposedChange | readonly (PlanChange | ProposedChange)[], options?: PlanOptions & { flavor?: System }): Of<Plan, System>;

/** See {@link plan}. */
export interface PlanOptions extends AnswerOptions {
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
  | { [Rule in keyof RuleVariants]-?: { rule: Rule; variant: NonNullable<RuleVariants[Rule]> } }[keyof RuleVariants];

/** A step of a plan in which every broker adopts a proposed change. */
export type ProposedChange = { [Rule in keyof ProposedRules]-?: { rule: Rule; variant: NonNullable<ProposedRules[Rule]> } }[keyof ProposedRules];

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

/** See {@link recompute}. */
export interface Recompute {
  /** What is written. Entries are sorted by group id; kaas leaves their order open. */
  assignment: Assignment;
  /** The same as text, exact for numbers of any size. */
  text: string;
  /** One for each group that has or had an entry or is reported, sorted by group id. */
  decisions: Decision[];
}

/** Variants of the design rules; the first of each is the real one and the default, the others show what a broken rule does. */
export interface RuleVariants {
  /** What the hash is divided by. */
  divisor?: "full-broker-set" | "alive-count";
  /** Which brokers get a row. */
  listedBrokers?: "all" | "alive-only";
  /** Who picks the broker of a first entry. */
  firstEntry?: "same-hash" | "rendezvous";
  /** When an entry goes. */
  retireEntry?: "broker-gone" | "group-quiet";
  /** Which tiers a broker asks whether it coordinates a group. */
  ownershipCheck?: "both-tiers" | "explicit-only" | "explicit-everywhere";
  /** Which groups the takeover pass walks. */
  sweep?: "resident" | "owned" | "none";
  /** Whether lists hide groups that are coordinated elsewhere. */
  readFilter?: "on" | "off";
  /** What a broker accepts before it knows an assignment. */
  bootstrap?: "always-true-until-swap" | "none";
}

/** Proposed changes, which kaas 0.3.7 does not have. The first value of each rule is that of kaas, and the default. */
export interface ProposedRules {
  /** When a broker reads a group's offsets file. */
  offsetsLoad?: "on-join" | "if-uncached" | "after-move" | "always";
  /** Who may commit offsets. */
  commitCheck?: "none" | "member";
  /** Whether the controller pins the groups of a dead broker to their fallback. */
  failoverPin?: "none" | "fallback";
  /** Which broker takes a group whose slot's broker is not alive. */
  fallback?: "by-slot" | "by-id";
  /** How a group without a pin is placed. */
  placement?: "modulo" | "rendezvous";
}

/** A design of kaas. Any combination is valid. */
export interface DesignRules extends RuleVariants, ProposedRules {}

// ---------------------------------------------------------------------------------------------- scenarios and clusters

/**
 * Plays a scenario (format version 1) and checks what it expects.
 *
 * @param scenario JSON text (then errors name line and column) or an object.
 * @param options `seed`: 0 to 2^53-1, decides the random part of member ids. `snapshot`: files of the volume that the
 *   scenario's head names as `snapshot`, with paths relative to `__cluster`; without them such a scenario is refused.
 * @throws OrreryError where it is not valid, with all `problems`.
 */
export function runScenario(scenario: string | Scenario | object, options?: AnswerOptions & { seed?: number; snapshot?: Volume }): RunReport & Impact;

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
 * Plays a scenario in both systems, up to a minute after its last step, and tells what its clients heard in each.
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
 *   `rules`: changes on top of those of `head`.
 */
export function explore(head?: string | ScenarioHead | object, options?: { brokers?: number; groups?: number; depth?: number; rules?: DesignRules }): Explored;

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

/** See {@link runScenario}. */
export interface RunReport {
  /** It is simulated when it is first read. */
  answer: Answer;
  name: string;
  /** Played to its end, and all as expected. */
  ok: boolean;
  failures: Failure[];
  /** The limit at which the run ended early, or null. */
  stopped: string | null;
  /** The impact on each group by partition, and the error responses that it got; empty if the scenario starts no consumer. */
  bills: Bill[];
  /** What happened, one event a line: the same bytes as everywhere. */
  trace: string[];
}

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

/** The impact of failovers and rebalances on one group from its first consumer's start to the end of the run. {@link Impact} can count a minute more. */
export interface Bill {
  group: string;
  /** Partitions that were ever subscribed to or read, as `topic/number`. A consumer reads what it holds, also while it is paused. */
  partitions: {
    partition: string;
    /** Virtual ms without a consumer. The wait for a first consumer is left out if it ends in the group's first 10 s. */
    unreadMs: number;
    /** Virtual ms in which two or more consumers read it at once. */
    contestedMs: number;
    /** How often another consumer began to read it. */
    moved: number;
    /** How often the consumer that had given it up got it back. */
    returned: number;
  }[];
  /** Answers with an error, by broker and by Kafka's names of the request and the error; `DISCONNECTED` if the connection broke. */
  refusals: { broker: string; request: string; error: string; times: number }[];
}

/** An expectation that was not met. */
export interface Failure {
  /** Step number, from 0. */
  step: number;
  /** Virtual ms. */
  at: number;
  /** E.g. `expectOwner`. */
  kind: string;
  differences: { path: string; expected: unknown; got: unknown }[];
  /** The whole value looked at. */
  actual: unknown;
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
   * answers. A kaas cluster also takes the first join of a group without members, `touch`.
   *
   * @throws OrreryError where it is no command or cannot be carried out; then nothing has changed.
   */
  apply(step: ClusterStep | ClientStep | RequestStep): this;
  /** The same, for JSON text or a step whose type is not known exactly. */
  apply(command: string | ClusterCommand | ClusterRequest): this;
  /** Lets time pass up to this virtual ms; it never goes back. */
  advanceTo(ms: number): this;
  /** What happened since the last call. */
  events(): ClusterEvent[];
  /** Answers since the last call, in the order in which brokers gave them. */
  answers(): ClusterAnswer[];
  /** Brokers and groups as they are; and what will happen if nobody speaks. */
  state(): State;
  /** The records that its simulated consumers have repeated and skipped so far, and the unconsumed time. */
  impact(): Impact;
  /** What `kaas-orrery run` says about the steps so far, counted until now. It simulates them again. For the brokers' responses, see {@link answers}. */
  answer(options?: AnswerOptions): Answer;
  /**
   * A copy of the present `assignment.json`, to edit and pass to the step `setAssignment`.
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

/** An answer, and the check that produced it. */
export interface ClusterAnswer {
  /** Name of the request, or its number. */
  request: string;
  /** Virtual ms at which the broker answered. */
  at: number;
  /** Kafka's own field names for the request's version; error codes are names. */
  response: Record<string, unknown>;
  /** The first error code in the response, such as that of a refused commit. It is absent if there is none. */
  error?: string;
  /** The rule that decided; docs/RULES.md has its source. */
  rule: RuleId;
  /** File, and for Kafka method, in the source of the real system. */
  source: string;
  /** What to think of a behaviour that surprises; null for others. */
  verdict: "by-design" | "defect" | null;
  /** What the rule looked at. */
  inputs: MessageArgs;
}

/** One change of state. {@link What} lists the further fields of each kind. */
export interface ClusterEvent {
  /** Virtual ms. */
  at: number;
  /** Broker at which it happened, if at one. */
  broker: string | null;
  /** The simulated consumer at which it happened, if at one. */
  client?: string;
  /** Group concerned, if one. */
  group: string | null;
  what: What;
  because: { cause: Cause; version?: number | string; request?: string; timer?: string };
  rule: RuleId;
  /** Its line in a trace. */
  text: string;
  [field: string]: unknown;
}

/**
 * The kind of a {@link ClusterEvent}, in its field `what`. Each comment starts with where the kind occurs: in kaas, in
 * Apache Kafka, in both, or in a simulated consumer of either. A filter for a kind of the other system matches nothing.
 */
export type What =
  /** Both: A broker started with empty memory. */
  | "brokerStarted"
  /** Both: A broker was killed or shut down, and lost its memory. No further event reports the groups that it held. */
  | "brokerStopped"
  /** Both: A broker announced its shutdown or was demoted. It still serves requests. */
  | "brokerDrains"
  /** kaas: A broker's heartbeat stream to the controller closed. */
  | "brokerDisconnected"
  /** kaas: A broker's heartbeat stream to the controller opened. */
  | "brokerConnected"
  /** Both: The step `isolate` cut a broker off from the controller. Clients still reach it. */
  | "brokerIsolated"
  /** Both: The step `rejoin` ended a broker's isolation. */
  | "brokerRejoined"
  /** Both: A broker was added to the cluster. */
  | "brokerRegistered"
  /** Both: A broker was removed from the cluster. */
  | "brokerDeregistered"
  /** kaas: After the step `quiet`, a broker's reports omit these groups, or all if the list is empty. Fields: `groups`. */
  | "reportsQuiet"
  /** kaas: After the step `report`, a broker's reports are complete again. */
  | "reportsTruthful"
  /** kaas: A broker acquired the Lease and became the controller. Fields: `epoch`. */
  | "controllerElected"
  /** kaas: The controller computed a new assignment. Fields: `version`. */
  | "recomputed"
  /** kaas: The controller pinned a group that had no pin. The step `pin` gives only `fileWritten`. Fields: `to`, `epoch`. */
  | "entryMinted"
  /** kaas: The controller moved a pin away from a broker that is not alive. Fields: `from`, `to`, `epoch`. */
  | "entryRepicked"
  /** kaas: The controller removed a group's pin. Fields: `from`. */
  | "entryRetired"
  /** kaas: A file under `__cluster` was written. Fields: `path`. */
  | "fileWritten"
  /** kaas: A write failed, and the file keeps its content. Fields: `path`. */
  | "fileWriteFailed"
  /** kaas: A file under `__cluster` was removed. Fields: `path`. */
  | "fileRemoved"
  /** kaas: The step `writeFails` made writes fail. Fields: `path`. */
  | "writesFail"
  /** kaas: The step `writeWorks` let writes succeed again. Fields: `path`. */
  | "writesWork"
  /** kaas: A broker loaded a new assignment.json. Its sweep follows. Fields: `epoch`, `version`. */
  | "assignmentApplied"
  /** kaas: A broker rejected assignment.json, and keeps the one that it has. Fields: `reason`. */
  | "assignmentRefused"
  /** kaas: After the step `hotSwap`, a bootstrapping broker follows the assignment instead of accepting every group. */
  | "sourceSwapped"
  /** Both: A coordinator created a group in memory, without members. */
  | "groupCreated"
  /** kaas: The sweep dropped a group from `broker`, which no longer coordinates it. Kafka's equivalent is `groupUnloaded`. Fields: `to`, `version`. */
  | "groupLost"
  /** kaas: Only with the faulty `rules: { sweep: "owned" }`, whose sweep drops a group without logging it. The real sweep gives `groupLost`. Fields: `version`. */
  | "groupRelinquished"
  /** kaas: A broker became the coordinator of a pinned group. A group that is placed by hash moves without this event. Fields: `from`, `version`. */
  | "groupGained"
  /** kaas: Only for the step `touch`: the broker does not coordinate the group. A rejected JoinGroup gives `answered`. */
  | "joinRefused"
  /** Both: A topic was created, expanded or, with 0 partitions, deleted. Fields: `topic`, `partitions`. */
  | "topicChanged"
  /** Both: A broker sent a response. Fields: `request`, `api`, `error`, `inputs`. */
  | "answered"
  /** Both: A coordinator deferred its response to a request. Fields: `request`, `api`. */
  | "parked"
  /** Both: A group changed its state, such as from `Stable` to `PreparingRebalance`. Fields: `from`, `to`, `generation`. */
  | "stateChanged"
  /** Kafka: The coordinator issued an id with which a new member must join again. Fields: `member`. */
  | "memberIdGiven"
  /** Both: A member was added to a group. Fields: `member`. */
  | "memberAdded"
  /** Kafka: A static member rejoined under a new member id. Fields: `old`, `member`. */
  | "memberReplaced"
  /** Both: A member left or timed out. Fields: `member`. */
  | "memberRemoved"
  /** Both: A member became the leader of a classic group. Fields: `member`. */
  | "leaderChosen"
  /** Both: An assignor was selected for the new generation of a classic group. Fields: `protocol`. */
  | "protocolChosen"
  /** Both: The deadline of a join phase was set, in virtual ms. The phase has not ended yet. Fields: `by`. */
  | "joinPhaseEnds"
  /** Kafka: Only under the consumer protocol: the members, subscriptions or topics of a group changed. Fields: `epoch`. */
  | "groupEpochBumped"
  /** Kafka: Only under the consumer protocol: the coordinator computed a target assignment. Fields: `epoch`, `assignor`. */
  | "targetAssigned"
  /** Kafka: Only under the consumer protocol: a member moved towards its target assignment. Fields: `member`, `epoch`, `state`, `partitions`, `revoking`. */
  | "memberReconciled"
  /** Kafka: Only under the consumer protocol: a static member left, and its partitions stay reserved. Fields: `member`. */
  | "staticMemberLeft"
  /** Kafka: Only under the consumer protocol: a subscribed regex matches other topics than before. Fields: `regex`, `topics`. */
  | "regexResolved"
  /** Kafka: A group changed between the classic and the consumer protocol. Fields: `to`. */
  | "groupConverted"
  /** Both: Offsets were committed, loaded or added to a transaction. Fields: `offsets`, `producer`. */
  | "offsetsStored"
  /** Both: Committed offsets were removed. Fields: `offsets`. */
  | "offsetsRemoved"
  /** Both: A transaction with a group's offsets committed or aborted. Fields: `producer`, `commit`. */
  | "transactionEnded"
  /** kaas: The rebalance timer fired with no JoinGroup pending, so the rebalance continues without a deadline. */
  | "roundWithoutTimer"
  /** kaas: A group's offsets file could not be parsed, and is treated as missing. */
  | "offsetsIgnored"
  /** kaas: A group id is no valid file name, so its offsets exist only in memory. */
  | "offsetsUnstorable"
  /** kaas: The state of a transactional id was written to its slot file. Fields: `transaction`, `from`, `to`, `epoch`. */
  | "transactionChanged"
  /** kaas: The coordinator dropped a deferred request, which gets no response. Fields: `request`, `api`. */
  | "requestForgotten"
  /** Both: A group was deleted or has expired. For a group that moves, see `groupLost` and `groupUnloaded`. */
  | "groupRemoved"
  /** Kafka: A broker dropped a group because it no longer leads the group's offsets partition. */
  | "groupUnloaded"
  /** Kafka: A new coordinator loaded a group from its offsets partition. Fields: `state`, `generation`. */
  | "groupLoaded"
  /** Kafka: Partitions of `__consumer_offsets` have another leader, or none. Fields: `partitions`, `to`. */
  | "offsetsLeaderChanged"
  /** Consumer: It started polling. */
  | "clientStarted"
  /** Consumer: It closed, crashed or had a fatal error. */
  | "clientEnded"
  /** Consumer: It stopped because another process took its instance id or transactional id. */
  | "clientFenced"
  /** Consumer: The step `pause` froze its process or its poll loop. A pause in a rebalance starts with `partitionsGivenUp`. */
  | "clientPaused"
  /** Consumer: The step `resume` ended its pause. */
  | "clientResumed"
  /** Consumer: The step `subscribe` changed its subscription. */
  | "clientSubscribed"
  /** Consumer: Its metadata of the topics changed. */
  | "topicsSeen"
  /** Consumer: FindCoordinator named a broker, which may still be down. Fields: `by`. */
  | "coordinatorFound"
  /** Consumer: It marked its coordinator as unknown. Fields: `by`. */
  | "coordinatorLost"
  /** Consumer: It received REBALANCE_IN_PROGRESS and must rejoin. Fields: `by`, `api`. */
  | "clientCalled"
  /** Consumer: It received another error response, or lost its connection. Fields: `by`, `api`, `error`. */
  | "clientRefused"
  /** Consumer: Only under the classic protocol: its JoinGroup succeeded. Fields: `generation`, `leads`. */
  | "clientJoined"
  /** Consumer: Only under the consumer protocol: its member state changed. Fields: `from`, `to`, `epoch`. */
  | "clientStateChanged"
  /** Consumer: It did not start because a setting is invalid. Fields: `setting`, `value`, `sessionTimeoutMs`. */
  | "clientMisconfigured"
  /** Consumer: It rejected an assignment with a topic that it does not subscribe to. Fields: `partitions`. */
  | "clientAssignmentRejected"
  /** Consumer: It has no valid committed offset, and its `autoOffsetReset` is `"none"`. Fields: `partitions`. */
  | "clientOffsetMissing"
  /** Consumer: It stopped processing, and waits for its last commit before it ends. */
  | "clientClosing"
  /** Consumer: It left its group. */
  | "clientLeft"
  /** Consumer: It received its assignment, and now owns these partitions. Fields: `partitions`. */
  | "clientAssigned"
  /** Consumer: It revoked or lost these partitions. Fields: `partitions`. */
  | "partitionsGivenUp";

/** What led to an event. */
export type Cause =
  /** A step. */
  | "command"
  /** kaas: the controller computed the assignment `version`. */
  | "recompute"
  /** kaas: the controller noticed that the alive brokers have changed. */
  | "aliveSetChanged"
  /** kaas: a broker became the controller. */
  | "becameController"
  /** A topic was created, expanded or deleted. */
  | "topicEvent"
  /** kaas: a broker polled the shared volume. */
  | "fileRead"
  /** kaas: a broker loaded the assignment `version`. */
  | "applied"
  /** The step `touch`, or a simulated consumer that prepares to join. A JoinGroup is a `request`. */
  | "join"
  /** The request named in `request`, or its response. */
  | "request"
  /** The timer named in `timer`. */
  | "timer";

/** An Apache Kafka cluster at one moment. */
export interface KafkaClusterState extends Pick<ClusterState, "at" | "next"> {
  brokers: { id: string; up: boolean }[];
  groups: {
    id: string;
    /** Leader of the group's offsets partition, if it has one. */
    coordinator: string | null;
    /** The group's partition of `__consumer_offsets`. */
    partition: number;
    /** Kafka's name of the state. This field and the following exist only while the coordinator has the group loaded. */
    state?: string;
    generationId?: number;
    protocolType?: string | null;
    protocolName?: string | null;
    /** Member id of the leader. */
    leader?: string | null;
    /** Member ids. */
    members?: string[];
    /** Committed offsets by `topic/partition`. Unlike other offsets these are numbers, exact up to 2^53. */
    offsets?: Record<string, number>;
    /** Offsets of open transactions by producer id, then as in `offsets`. */
    pendingOffsets?: Record<string, Record<string, number>>;
    /** This field and the following exist only for a group of the consumer protocol (KIP-848). */
    type?: "consumer";
    /** Increases with every change that needs a new target assignment. Equal to `generationId`. */
    groupEpoch?: number;
    /** The group epoch for which the target assignment was computed. */
    assignmentEpoch?: number;
    consumers?: ConsumerGroupMember[];
  }[];
}

/** A member of a group of the consumer protocol, as its coordinator sees it. Partitions are listed by topic name. */
export interface ConsumerGroupMember {
  memberId: string;
  /** The `group.instance.id` of a static member. */
  instanceId: string | null;
  clientId: string;
  /** The member's protocol. A group has both kinds during an online migration. */
  type: "classic" | "consumer";
  /** -2 while a static member has left and its partitions are reserved. */
  memberEpoch: number;
  state: "STABLE" | "UNREVOKED_PARTITIONS" | "UNRELEASED_PARTITIONS";
  /** The partitions that it holds, including `revoking`. */
  assignment: Record<string, number[]>;
  /** The partitions that it must give up before its epoch advances. */
  revoking: Record<string, number[]>;
  /** The partitions that it holds once the group is Stable. */
  targetAssignment: Record<string, number[]>;
}

/** A kaas cluster at one moment. */
export interface ClusterState {
  /** Virtual ms. */
  at: number;
  /** In slot order, then those without a row. */
  brokers: {
    id: string;
    slot: number | null;
    /** Health in the file; null without a row. */
    health: Health | null;
    /** Whether its process runs. */
    up: boolean;
    draining: boolean;
    /** Whether it holds the lease. */
    controller: boolean;
    /** Version that it works with. */
    appliedVersion: number | string | null;
    /** Groups that it coordinates by an entry, as the file says. */
    entries: number;
    /** Groups that it coordinates by the hash, as the file says. */
    hash: number;
    /** Groups in its memory. */
    resident: number;
    /** Groups in its memory that the file gives to somebody else. */
    ghosts: number;
  }[];
  /** Sorted by id. */
  groups: {
    id: string;
    coordinator: string | null;
    tier: Tier;
    hashCoordinator: string | null;
    slot: number | null;
    /** Epoch of its entry. */
    epoch: number | null;
    /** Brokers that have it in memory. */
    residentOn: string[];
    /** Kafka's name of its state; this and the following only while its coordinator has it in memory. */
    state?: string;
    /** Rounds of joins that were completed. */
    generationId?: number;
    protocolType?: string;
    /** The protocol chosen; empty: none. */
    protocolName?: string;
    /** Member id of its leader; empty: none. */
    leader?: string;
    /** Ids of its members. */
    members?: string[];
  }[];
  /** What `kafka-consumer-groups --list` shows: the groups that any broker lists. kaas only. */
  listed?: string[];
  /** What will happen if nobody speaks, in order; the intervals of the clock `auto` aside. */
  next: { at: number; broker: string; what: string; group: string | null; member: string | null }[];
}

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

/** What the model shows for a claim (`supports`) or against it. */
export type Evidence = { supports: boolean } & (
  | {
      /** As text; what it expects comes true. See {@link runScenario}. */
      scenario: string;
    }
  | {
      /** Under these rules, so many events cannot break the invariant (`holds`), or can (`breaks`). See {@link explore}. */
      invariant: string;
      rules?: DesignRules;
      holds?: number;
      breaks?: number;
    }
  | {
      /** Of the groups `group-0`, `group-1` and so on, so many get another coordinator by the hash. See {@link coordinatorsFor}. */
      groups: number;
      before: BrokerSet;
      after: BrokerSet;
      moved: number;
    }
);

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
