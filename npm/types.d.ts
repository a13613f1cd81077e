// The reference of the package. Only init(), readVolume(), analyzeVolume() and diagnoseFiles() are asynchronous.
//
// Results are plain objects, lists, strings, numbers, booleans and null; a field is null, never missing, unless its
// type has a question mark. Offsets, producer ids and other 64-bit values are decimal strings. Names of groups,
// brokers and topics are never keys of objects. An invalid argument throws OrreryError; analyze() reports a damaged
// file of a volume as a finding instead.

import type { Scenario, Step as ScenarioStep } from "./scenario.js";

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

/** A kaas {@link Cluster} on the files of {@link readVolume}. Each running broker has its pinned groups in memory; the step `addGroups` adds others. */
export type VolumeClusterOptions = Omit<ClusterOptions, "volume"> & { volume: readonly VolumeFile[] };

/** A step that starts, stops, crashes or pauses a simulated consumer, such as `{client: "crash", id: "c-1"}`. */
export type ClientStep = Extract<ScenarioStep, { client: string }>;

/** A step that changes brokers, topics or the network, such as `{cluster: "kill", broker: "kaas-1"}`. */
export type ClusterStep = Extract<ScenarioStep, { cluster: string }>;

/** A step that sends a request. */
export type RequestStep = Extract<ScenarioStep, { request: string }>;

/** Makes the module ready. Needed once in browsers, where earlier calls throw `not-initialized`; returns at once in Node and for `kaas-orrery/inline`. */
export function init(): Promise<void>;

// ---------------------------------------------------------------------------------------------- answers

/** What a result means, in the words of the command and the page. Sentences may be reworded, so decide by the other fields. */
export interface Answer {
  /** `error`: consumers are or will be harmed, or a gate has failed. `warning`: they may be, or the input does not tell. `neutral` does not judge. */
  tone: "error" | "warning" | "neutral" | "ok";
  /** Whether to act, in words such as "Act now". Without a gate, an analysis, a diagnosis and a diff that lost offsets or coordinators have it. */
  urgency?: string;
  /** The command's first line, without the urgency and the name of its input. */
  conclusion: string;
  /** The command's second line, which has the action of step 1 if the steps begin with a repair. */
  firstAction?: string | null;
  reason: string | null;
  /** Every kind of harm in a real cluster or a plan, by urgency and then in the order of repair. It is empty for a simulation, whose harms are its `costs`. */
  harms?: Harm[];
  /**
   * The side of a comparison on which consumers fare worse; null if the result is no comparison.
   * `unknown` means that the input does not tell. {@link diff} asks only whether `after` is worse, and says `neither` only if `"worse"` is a condition.
   */
  worse: Side | "neither" | "unknown" | null;
  /** Without `columns`, each row has one value. Which rows there are depends on the result; a missing one does not mean 0. `caption` says what they cover. */
  costs: {
    columns: { side: Side; label: string }[];
    rows: Cost[];
    caption?: string;
    /** True if these are the costs of ignoring the steps. */
    isAvoidable?: boolean;
  };
  /** What to do, in order. */
  steps: AnswerStep[];
  /** Explains the shell variables in the commands. */
  variables: string | null;
  /** What was assumed or not checked, if it could change the conclusion. */
  limits: string[];
  /** What the command adds with `--all`. */
  notes: string[];
  /** Whether backticks in the sentences mark code. Otherwise they are part of a name. */
  marksCode: boolean;
}

export interface AnswerOptions {
  /** The language of the result's {@link Answer}. The result's other fields stay in English. Default: `en`. */
  lang?: "en" | "zh";
}

/** A system of {@link twins}, a run of {@link compareDeployment}, the second snapshot of {@link diff}, or a run of a {@link Replay}. */
export type Side = "kaas" | "kafka" | "after" | "original" | "fixed" | `${DeploymentOutcome["protocol"]}${"" | "-static"}`;

/** One kind of harm in an {@link Answer}. */
export interface Harm {
  /** The kinds of its findings, the codes of its problems, or its cause in a log. Later versions add names. */
  kinds: string[];
  tone: Answer["tone"];
  /** In words such as "Act now". A repair that a restore must wait for is as urgent as the restore. */
  urgency?: string;
  /** A few words, such as "Offset lost". */
  label: string;
  /** What its steps achieve, such as "Bring the brokers back". */
  repair?: string;
  /** What is affected, by name or with a count. */
  facts: string[];
  /** Whether the conclusion and the reason already say all of this. The command omits a list that has no other harm. */
  isDescribed: boolean;
}

export interface AnswerStep {
  /** From 1. Null for an alternative, and for a lone step. */
  number: number | null;
  /** Its number as text, or its letter in an alternative that has several steps. */
  marker?: string | null;
  /** The `warning`, the `action` and the `note` as one paragraph. */
  text: string;
  /** What to know before the action, such as what it can lose. */
  warning?: string | null;
  /** One sentence. */
  action?: string;
  /** How to do it, and what follows from it. */
  note?: string | null;
  /** For bash or zsh, on one or more lines. A step that accepts a problem has only the `--ignore` options to add. */
  command: string | null;
  /** Whether it is another way than the steps before it. */
  isAlternative: boolean;
  /** Whether a program that shows less may leave it out, because the steps before it are safe without it. */
  isFurther?: boolean;
  /** Whether the command prints it only with `--all`. */
  isDetail?: boolean;
  /** Whether it is such a detail because it repairs a less urgent problem. */
  isDeferred?: boolean;
  /** A sentence on each shell variable in `command`. */
  variables?: string[];
  /** What it achieves together with its neighbours, such as the repair of one harm. */
  heading?: string;
  /** When to skip this step and the later ones under its heading. */
  caveat?: string | null;
  /** All groups that it acts on. */
  groups?: string[];
  /** Whether `text` names all of `groups`. Otherwise it counts them. */
  namesGroups?: boolean;
}

/** One figure of an {@link Answer}, with a value for each column. */
export interface Cost {
  metric: Metric;
  unit: "ms" | "partition-seconds" | "count";
  label: string;
  /** False if the command prints no row for it, because the conclusion states it or it adds nothing. */
  isShown: boolean;
  values: {
    /** The number, or the low end of a range. Null if it is not known, which does not mean 0. */
    number: number | null;
    /** The high end of a range. */
    upTo: number | null;
    isLowerBound: boolean;
    /** As the command prints it, which may be rounded. */
    text: string;
  }[];
}

/** What a {@link Cost} counts. Later releases may add more. */
export type Metric =
  /** In ms: a partition's longest pause, the average partition's total pause, and a group's longest time without a coordinator or until it is Stable. */
  | "longest-pause" | "mean-pause" | "longest-outage" | "longest-recovery"
  /** In partition-seconds: without an owner, its range over several runs, with an owner that processes nothing, and with two owners. */
  | "unconsumed" | "unconsumed-range" | "stalled" | "two-owners"
  /** Records. */
  | "repeated" | "skipped"
  /** Over the whole run or plan. `moves` counts changes of coordinator, and `moved-groups` the groups that have any. */
  | "rebalances" | "revoked-partitions" | "moved-partitions" | "moves" | "moved-groups" | "failed-requests" | "groups-with-lost-offsets"
  /** At the end of a run, in the second snapshot, or after a plan's worst step. An unserved group has no running coordinator. */
  | "unserved-groups" | "unconsumed-partitions" | "lag" | "arrived-records" | "consumed-records" | "failed-consumers"
  /** Committed offsets, one per group and partition. */
  | "lost-offsets" | "reset-offsets" | "lost-or-reset-offsets"
  /** In a log: one consumer's partitions, the consumers without such a row, and the starts without a committed offset. */
  | "assignment" | "other-consumers" | "uncommitted-starts";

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

/** Where a key goes by the hash. */
export interface Route {
  /** Broker that coordinates it; null: nobody is alive. */
  coordinator: string | null;
  /** FNV-1a 32 of the key. */
  hash: number;
  /** Hash modulo the number of rows: an index into the sorted broker ids. Null without rows. */
  slot: number | null;
  /** Broker of that slot, alive or not. Null without rows. */
  preferred: string | null;
  /** Index into the sorted alive brokers where another serves in its place (slot modulo their number), else null. */
  alternateIndex: number | null;
}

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
  repairs?: ("utf16" | "utf32" | "byte-order-mark" | "notice" | "unsafe-paths")[];
}

/** What stands for a volume: its files, or the one assignment.json as JSON text or as an object. */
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

/** Checks an Apache Kafka cluster. A line that cannot be read is named in `verdict.unchecked`; if none can, it throws. */
export function analyze(tables: KafkaTables, options: GateOptions & { flavor: "kafka"; redact?: boolean }): KafkaReport;
/**
 * The report on a kaas volume: every group, every transaction, every finding. Never throws for what a file holds.
 *
 * @param options `redact`: words such as `group-1` in place of all names, the same for one name wherever it stands; who
 *   coordinates what stays true. So for `diff`, `explain`, `plan` and `assign`.
 */
export function analyze(files: Volume, options: AnalysisOptions & GateOptions & { flavor: "kaas"; redact?: boolean }): KaasReport;
/** The report on either system, as the content decides. Test `system` before using a field that only one has. */
export function analyze(files: Volume, options?: AnalysisOptions & GateOptions & { redact?: boolean; flavor?: "kaas" }): KaasReport | DetectedKafkaReport;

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

/** What one entry of `ignore` has exempted. */
export interface Ignored {
  entry: string;
  /** Each as the entry that names it exactly. An entry without a match may be mistyped. */
  matches: string[];
}

/** The options of every comparison. */
export interface DiffOptions extends AnswerOptions {
  redact?: boolean;
  /** See {@link GateOptions.ignore}. */
  ignore?: List;
  /** A snapshot from before the first, of the same kind. It shows `"worse"` and `restore` the pace of each group, and what was stopped or lost already. */
  earlier?: Volume | KafkaTables;
  /** When the second volume was copied, so that `"worse"` notices if no broker writes. Tables have their own times. */
  now?: Date | string;
  /** The paths of the two snapshots and then of any earlier one, for the commands of the answer. */
  paths?: List;
  /** Adds {@link OffsetComparison.restore}. The steps then expect its files in this directory; the library writes none. */
  restore?: string;
}

/** What restores the groups with lost or lower offsets. */
export interface Restore {
  /** A CSV for `--from-file` with all of each group's offsets from before the loss, and then `restore.sh`, which has no group. */
  files: { name: string; groupId: string | null; text: string }[];
  /** Like `files`, in the directory `not-cleared`, for the running groups of kaas whose move fell between distant snapshots. They may have lost nothing. */
  notCleared?: Restore["files"];
  /** What is not restored. For kaas, a CSV keeps the second snapshot's offset of such a partition, which a reset could erase. */
  leftOut: { groupId: string; topic: string; partition: number; reason: "topic-deleted" | "topic-recreated" | "not-in-first-copy" | "group-unknown" | "ignored" }[];
}

/** Something that the condition `"worse"` has found. */
export interface StepProblem {
  /** `unknown`: the snapshots do not show whether it got worse. `known`: the first snapshot had it too, so it stops nothing. */
  status: "worse" | "unknown" | "known";
  code: string;
  text: string;
  /** The entries of `ignore` that accept it. Empty with `redact`. */
  ignore: string[];
}

/** The result of checking {@link GateOptions}. */
export interface Gate {
  /** `unknown`: the input is damaged, or lacks what a given condition needs. */
  status: "passed" | "failed" | "unknown";
  /** What the command exits with. */
  exitCode: 0 | 1 | 2;
  /** The lowest severity that fails; null for `"none"`, and in a plan or a diff. */
  severity: "error" | "warning" | "info" | null;
  /** Why it has not passed. */
  reasons: string[];
  coverage: Coverage;
}

/** What a verdict rests on. It passes only if something was read and nothing is missing. */
export interface Coverage {
  read: string[];
  /** What the verdict needs, but is absent or was not understood. */
  missing: string[];
  /** What was taken as given, or lies outside the verdict. */
  assumed: string[];
}

/** See {@link analyze}. */
export interface KaasReport extends Report {
  answer: Answer;
  system: "kaas";
  gate: Gate;
  /** Present with the option `ignore`. */
  ignored?: Ignored[];
  groups: KaasGroupReport[];
}

export interface KaasGroupReport extends GroupReport {
  /** The broker that the rules name, whatever its health; null if there is none. */
  coordinator: string | null;
  /** False if its offsets file is unreadable or missing from a partial snapshot. `offsets` is then empty although it may have some. */
  offsetsKnown: boolean;
  /** Like `oddities`, but with the `kind` of each finding. */
  kinds?: string[];
}

/**
 * A {@link KafkaReport} from a call without `flavor`. It also has every field of a {@link Report}, so that a program
 * written for volumes runs. `offsets` has the tables' committed offsets, and `tier` is `hash`. The fields about
 * assignment.json, files and transactions are null, 0, false or empty, because Kafka has no such files.
 *
 * If the tables do not show them, `served` and a broker's `health`, `groups` and `partitions` are null, and
 * `totals.unserved` and `totals.offsets` are NaN instead of 0 (null in JSON). Above 0, they can be lower bounds.
 * So test for the good value: `health === "alive"`, `unserved === 0`.
 */
export type DetectedKafkaReport = Omit<KafkaReport, "groups" | "brokers" | "findings"> &
  Omit<Report, "groups" | "brokers" | "findings"> & {
    groups: (KafkaGroupReport & GroupReport & Partial<Pick<KaasGroupReport, "offsetsKnown" | "kinds">>)[];
    brokers: (KafkaReport["brokers"][number] & BrokerReport)[];
    findings: (Omit<KafkaFinding, "code"> & { code: any })[];
  };

/**
 * The output of `kafka-topics --describe --topic __consumer_offsets` and of `kafka-consumer-groups --list` and
 * `--describe`, `rpk group` or `kcat -L`, as one text or as files. {@link readVolume} reads them from a file or folder. Functions recognize them by
 * their content; `flavor: "kafka"` selects the result's type and makes any other input an error.
 */
export type KafkaTables = string | readonly VolumeFile[];

/** The report on an Apache Kafka cluster. A value is null if the tables do not show it. */
export interface KafkaReport {
  answer: Answer;
  /** Present with the option `ignore`. */
  ignored?: Ignored[];
  system: "kafka";
  verdict: Report["verdict"];
  gate: Gate;
  totals: { groups: number; errors: number; warnings: number; infos: number };
  /** Where the lag is. */
  lag: Lag | null;
  /** The files that were read. */
  files: string[];
  /** All counts but `groups` are of offsets partitions. */
  brokers: ({ id: string } & Record<"groups" | "leaders" | "preferred" | "replicas" | "inSync", number | null>)[];
  groups: KafkaGroupReport[];
  /** Worst first. */
  findings: KafkaFinding[];
}

/** Lag in records. Each list has the 20 largest lags above 0, largest first; `partitions` counts those with a lag. */
export interface Lag {
  total: number;
  /** Whether partitions without a committed offset, or rows that could not be read, may add to it. */
  isLowerBound: boolean;
  topics: { groupId: string; topic: string; partitions: number; lag: number }[];
  partitions: { groupId: string; topic: string; partition: number; memberId: string | null; lag: number }[];
  members: { groupId: string; memberId: string; partitions: number; lag: number }[];
}

export interface KafkaGroupReport {
  groupId: string;
  /** Its partition of `__consumer_offsets`. */
  partition: number | null;
  /** The broker id, such as `"2"`. */
  coordinator: string | null;
  /** Whether the partition has a leader and enough in-sync replicas. */
  served: boolean | null;
  /** `Classic` or `Consumer`. */
  type: string | null;
  /** Kafka's name of the state, or `Rebalancing` if the tool says no more. */
  state: string | null;
  assignor: string | null;
  members: number | null;
  /** In records, over all partitions. */
  lag: number | null;
  /** If there are any, `lag` is a lower bound. */
  partitionsWithoutLag: number;
  /** Whether some of its rows could not be read, which also makes `lag` a lower bound. */
  isPartial: boolean;
}

export interface KafkaFinding extends Omit<Finding, "code"> {
  code:
    | "offsets-partition-offline" | "offsets-below-min-isr" | "offsets-under-replicated" | "offsets-no-redundancy"
    | "coordinators-skewed" | "coordinator-mismatch" | "group-rebalancing" | "partitions-unassigned" | "idle-members"
    | "empty-group-lag" | "lag-skewed" | "offset-beyond-end" | "under-replicated"
    | "partition-offline" | "below-min-isr" | "too-few-replicas" | "offsets-below-min-isr-too-few-replicas"
    | "empty-group-lag-small" | "coordinators-skewed-hot-partition" | "offset-before-start" | "quorum-lost"
    | "controller-behind" | "reassignment-running" | "dangerous-setting";
  /** The affected partitions of `__consumer_offsets`. */
  partitions: number[];
}

export interface KafkaExplanation extends Pick<KafkaGroupReport, "groupId" | "coordinator" | "served"> {
  system: "kafka";
  headline: string;
  /** What consumers get if `served` is false. */
  error: "COORDINATOR_NOT_AVAILABLE" | null;
  /** Java's `hashCode` of the id. */
  hash: number;
  partition: number;
  partitions: number;
  /** Null if no table names the group. */
  group: KafkaGroupReport | null;
  lag: Lag | null;
  steps: { text: string }[];
  findings: KafkaFinding[];
  notes: string[];
  /** What was assumed, ignored or could not be read. */
  unchecked: string[];
  /** Shows the partition's current leader. It uses `$BOOTSTRAP`. */
  command: string;
}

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

/** The overall result of {@link analyze}. */
export interface VolumeVerdict {
  /**
   * `incomplete`: the snapshot is damaged, or nothing was found but some checks could not run.
   * `degraded`: a broker is not alive, but there is no error or warning.
   * `inconclusive`: there is no error or warning, but a broker may be frozen or restarting, or a group in Kafka's tables lags.
   */
  status: "healthy" | "inconclusive" | "degraded" | "incomplete" | "warnings" | "errors";
  headline: string;
  /** The state of brokers, groups and the assignment. */
  summary: string[];
  /** What this snapshot of the volume does not allow to be judged. */
  unchecked: string[];
  /** The worst severity that the checks in `unchecked` can report; null if all checks ran. */
  uncheckedSeverity: "error" | "warning" | null;
}

/**
 * The same for a volume on disk, as `readVolume` finds it, in a fraction of the time and the memory: its files are never
 * held, and its groups are made when they are asked for. Node only.
 *
 * @example
 * const { totals, groups } = await analyzeVolume("/data");
 * for (const { groupId, coordinator } of groups) console.log(groupId, coordinator);
 */
export function analyzeVolume(path: string, options?: AnalysisOptions & GateOptions & { limits?: VolumeLimits; redact?: boolean }): Promise<KaasVolumeReport | DetectedKafkaVolumeReport>;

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

export interface DiagnosisReport {
  answer: Answer;
  /** Only `healthy` means that the input has no known fault; an empty list of diagnoses does not. */
  status: "diagnosed" | "healthy" | "inconclusive" | "unrecognized";
  /** The command's exit code: 0 to go on, 1 for a cause or an answer that says to act, and 2 if the input does not tell. */
  exitCode: 0 | 1 | 2;
  headline: string;
  /** Most important first. */
  diagnoses: Diagnosis[];
  /** Symptoms without a cause, and warnings and errors of Kafka clients that no rule explains. */
  unexplained: LogRemark[];
  /**
   * The 20 commonest templates among the lines of Kafka's clients and coordinators that no rule knows (`unknown-line`).
   * They rule out `healthy`. The program's 20 commonest other warnings and errors follow (`unknown-other-line`), which do not.
   */
  unknownLines: LogRemark[];
  coverage: Coverage;
  /** Lines that look alarming but are normal. */
  harmless: LogRemark[];
  /** Limits that were reached, and the state of volumes and tables. */
  notes: string[];
  groups: string[];
  files: {
    name: string;
    kind: "log" | "settings" | "table" | "volume" | "unknown";
    lines: number;
    recognized: number;
    /** Errors that have nothing to do with Kafka's clients. They are not judged. */
    otherErrors: number;
    /** Lines of Kafka's clients and coordinators that no rule knows. */
    unknown: number;
    /** Why the file was not read completely. It rules out the status `healthy`. */
    problem: string | null;
  }[];
  /** At most 500 events of all files in order of time. `count` includes an event's immediate repeats. */
  timeline: (LogLine & {
    groupId: string | null;
    role: "cause" | "consequence" | "unexplained" | "harmless" | "context";
    count: number;
    /** The consumer that it is about: empty if the line does not name it, and null for a broker. */
    consumer: string | null;
    /** The generation or epoch that a consumer has joined, or that a broker has completed. */
    generation: number | null;
  })[];
}

/** One cause in one group. */
export interface Diagnosis {
  answer: Answer;
  /** Null if the lines name no group. */
  groupId: string | null;
  cause: CauseId;
  /** The member id, instance id or client id that the evidence names most often. */
  member: string | null;
  /** `high`: a line states the cause. `medium`: it follows from several. `low`: it is the commonest for the symptom. */
  confidence: "high" | "medium" | "low";
  title: string;
  /** What the evidence shows. */
  summary: string;
  /** The group's coordinator according to a volume or table. */
  coordinator: string | null;
  /** The number of lines that show the cause, of which `evidence` is a selection. */
  occurrences: number;
  evidence: LogLine[];
  consequences: LogLine[];
  /** Which log would confirm the cause. Null at high confidence. */
  fetch: string | null;
  /** `action` and `alternatives` as one paragraph. */
  advice: string;
  /** What to do first. */
  action: string;
  /** What else may help, and what to mind. */
  alternatives: string[];
  /** A scenario with the same symptom, for {@link runScenario}. If null, `replaySummary` says why. */
  scenario: object | null;
  replay: (Replay & { answer: Answer }) | null;
  replaySummary: string;
  /** The first sentence of `replaySummary`. */
  replayVerdict: string;
  /** What the replay assumed. */
  assumptions: string[];
}

export interface LogLine {
  file: string;
  line: number;
  /** `2026-03-09 09:14:02.117`, in UTC if the line has a zone, and without the date if it has none. */
  time: string | null;
  /**
   * The logged message, with `[hidden]` for secrets and payloads. With `redact`, only its recognized part.
   * Of a line that neither Kafka nor a client wrote, only the logger, `[hidden]` and the recognized part.
   */
  text: string;
}

/** A statement about `count` similar lines. */
export interface LogRemark {
  groupId: string | null;
  code: string;
  text: string;
  count: number;
  example: LogLine;
  /** The protocol error that unexplained lines name, such as `OFFSET_METADATA_TOO_LARGE`. */
  error: string | null;
  /** The earliest and the latest time of the lines, if they differ. */
  span: [string, string] | null;
}

/** See {@link analyzeVolume}. `JSON.stringify` writes it like a {@link Report}. */
export interface VolumeReport extends Omit<Report, "groups"> {
  groups: Groups;
}

export interface KaasVolumeReport extends Omit<KaasReport, "groups"> {
  groups: Groups<KaasGroupReport>;
}

/** See {@link DetectedKafkaReport}. Its groups are a plain array. */
export interface DetectedKafkaVolumeReport extends Omit<DetectedKafkaReport, "groups"> {
  groups: DetectedKafkaReport["groups"] & Pick<Groups, "toJSON">;
}

/** Groups, sorted by the bytes of their ids; each time they are asked for they are made anew. */
export interface Groups<Group = GroupReport> extends Iterable<Group> {
  readonly length: number;
  /** As for an array. */
  slice(start?: number, end?: number): Group[];
  toJSON(): Group[];
}

/** The fields of a {@link KaasReport} that every release has. */
export interface Report {
  verdict: VolumeVerdict;
  /** The option `now`, or else the time of the last write, in RFC 3339; null if unknown. */
  snapshotTime: string | null;
  /** The given or inferred number of transaction slots; null if the volume does not show it. */
  transactionSlots: number | null;
  /** Whether brokers accept assignment.json. If not, nobody coordinates anything. */
  assignmentAccepted: boolean;
  /** Its version; a decimal string beyond 2^53. */
  assignmentVersion: number | string | null;
  /** Lease transitions so far; a decimal string beyond 2^53. */
  controllerEpoch: number | string | null;
  /** Broker that wrote it. */
  controller: string | null;
  /** RFC 3339 time, as it stands in the file. */
  generatedAt: string | null;
  /** Broker rows in slot order, repeated ones included. */
  brokers: BrokerReport[];
  /** Every group that has an entry or a file, sorted by the bytes of its id. */
  groups: GroupReport[];
  /** Every transaction in a slot that kaas reads, sorted by the bytes of its id. */
  transactions: TransactionReport[];
  /** Worst first: errors, warnings and notes, each in the order of their harm. Those of one code are sorted by file and line. */
  findings: Finding[];
  totals: Totals;
}

/** A broker row. */
export interface BrokerReport {
  id: string;
  /** Index among the sorted rows. */
  slot: number;
  health: Health;
  /** RFC 3339 time, as it stands in the file. kaas never consults it. */
  lastSeen: string;
  /** Groups that it coordinates. */
  groups: number;
  /** Those of them with an entry. */
  explicit: number;
  /** Transactions that it coordinates. */
  transactions: number;
  /** Partitions that it leads. */
  partitions: number;
}

/** A group of a volume. */
export interface GroupReport {
  groupId: string;
  /** Whether its coordinator has a row and is alive or draining. */
  served: boolean;
  tier: Tier;
  /** Entries of the group in assignment.json; readers take the first. */
  entries: number;
  /** What the hash alone says; null: nobody is alive. */
  hashAnswer: string | null;
  /** Where the hash points when everybody is alive. */
  homeBroker: string | null;
  /** Its offsets file; null if it has none. */
  file: { loads: boolean; keysInFile: number; reachableOffsets: number } | null;
  /**
   * Committed offsets that OffsetFetch finds, sorted by the bytes of `topic/partition`.
   * An empty list means "no offsets" only if {@link KaasGroupReport.offsetsKnown} is true.
   */
  offsets: CommittedOffset[];
  /** The `code` of each finding of the report that names this group, sorted, each once. It includes notes that need no action. */
  oddities: FindingCode[];
}

/** A committed offset. */
export interface CommittedOffset {
  topic: string;
  partition: number;
  /** 64 bits, decimal. */
  offset: string;
  metadata: string | null;
}

/** A transaction of a slot file. */
export interface TransactionReport {
  transactionalId: string;
  /** Broker that the hash names; transactions have no entries. */
  coordinator: string | null;
  /** Number of the slot file that stores it, from 0. */
  slot: number;
  /** Kafka's name, e.g. `Ongoing`. */
  state: string;
  /** 64 bits, decimal. */
  producerId: string;
  epoch: number;
  /** Groups whose offsets are part of it. */
  groups: string[];
}

/** Something wrong or odd at one place. */
export interface Finding {
  /** The name that the command prints, and that `--explain` and `ignore` take. Later versions add names. */
  code: FindingCode;
  /** The same as `code`. */
  kind?: string;
  severity: "error" | "warning" | "info";
  /** File, relative to `__cluster`. */
  file: string;
  /** JSON path of the value, e.g. `$.consumerGroups[3].broker`. */
  path: string | null;
  /** From 1. */
  line: number | null;
  /** In characters, from 1. */
  column: number | null;
  /** What it is, in English. */
  message: string;
  /** What to do about it, in English. */
  advice: string;
  /** The bash command that the advice refers to. It can use `$RELEASE`, `$STATE` and `$BOOTSTRAP`; see FINDINGS.md. */
  command: string | null;
  /** The affected groups. */
  groups: string[];
  /** What the sentences name. */
  args: MessageArgs;
}

/** Named values of a sentence; the names are the model's own. */
export type MessageArgs = Record<string, string | number>;

/** Counts of a report. */
export interface Totals {
  groups: number;
  explicit: number;
  hash: number;
  /** Groups without a working coordinator. NaN if Kafka's tables do not show it; see {@link DetectedKafkaReport}. */
  unserved: number;
  /** Entries in assignment.json, repeated ones included. */
  entries: number;
  /** Groups with an offsets file. */
  files: number;
  /** Offsets that OffsetFetch finds. */
  offsets: number;
  transactions: number;
  errors: number;
  warnings: number;
  infos: number;
}

/**
 * How the lag of each group has changed between two sets of tables, and which coordinators have moved.
 * @param options `intervalMs` is the time between them. Default: from the times above or before the tables, if any.
 */
export function diff(before: KafkaTables, after: KafkaTables, options: DiffOptions & { flavor: "kafka"; intervalMs?: number; failOn?: undefined }): KafkaDiff;
/** With `failOn: "worse"`, the default, `gate` says whether a step has made anything worse. `"lost"` and `"reset"` check only committed offsets. */
export function diff(before: Volume, after: Volume, options: DiffOptions & { flavor: "kaas"; failOn: List }): KaasDiff & { gate: Gate };
/** Tables also take `"stalled"` and `"slow"`. */
export function diff(before: KafkaTables, after: KafkaTables, options: DiffOptions & { flavor: "kafka"; intervalMs?: number; failOn: List }): KafkaDiff & { gate: Gate };
/** With `restore`, the result has the files that restore lost offsets. */
export function diff(before: Volume, after: Volume, options: DiffOptions & { flavor?: "kaas"; intervalMs?: number; failOn?: undefined; restore: string }): (KaasDiff | KafkaDiff) & { restore: Restore };
/** A gate and a restore together. */
export function diff(before: Volume, after: Volume, options: DiffOptions & { intervalMs?: number; failOn: List; restore: string }): DetectedDiff & { restore: Restore };
/** The same gate for either system, as the content decides: `diff(before, after, { failOn: "worse" })`. */
export function diff(before: Volume, after: Volume, options: DiffOptions & { flavor?: "kafka"; intervalMs?: number; failOn: List }): DetectedDiff;
/** Which offsets were lost or moved back, and which groups have another coordinator. A group that only one side knows is asked for on both. */
export function diff(before: Volume, after: Volume, options?: DiffOptions & { flavor?: "kaas"; intervalMs?: number }): KaasDiff | KafkaDiff;

/** The committed offsets that the second snapshot has lost or set back. Each list is sorted by group, and empty if `reversed`. */
export interface OffsetComparison {
  /** Offsets that the second snapshot no longer has, also because their group or topic was deleted. */
  lostOffsets: OffsetChange[];
  /** Offsets that are lower in the second snapshot. */
  resetOffsets: OffsetChange[];
  /** Groups whose offsets a snapshot lacks or that cannot be read. They may have lost some too, so test `gate` and not only the lists. */
  groupsNotCompared: string[];
  /** Present with the option `restore`. */
  restore?: Restore;
  /** Present with the condition `"worse"`, worst first. */
  problems?: StepProblem[];
  /** Present with the condition `"worse"`: what is new, but stops nothing. */
  changes?: (Omit<StepProblem, "status"> & { status: "changed" })[];
  /** Present with the option `ignore`. */
  ignored?: Ignored[];
}

/** One partition's committed offset in both snapshots, as decimal strings. */
export interface OffsetChange {
  groupId: string;
  topic: string;
  partition: number;
  before: string;
  /** Null if it was lost. */
  after: string | null;
}

/** The comparison of two volumes. */
export interface KaasDiff extends Diff, OffsetComparison {
  answer: Answer;
  system: "kaas";
  /** What has become of the committed offsets, in one line. */
  offsetsSummary: string;
  /** What to do about the changed offsets, and which groups were not compared. */
  offsetsAdvice: string[];
  /** Absent with `failOn: "none"`, and if only a `restore` was asked for and succeeded. */
  gate?: Gate;
}

/** The comparison of either system's snapshots, with its gate. For volumes, `groups` is empty, because they show no lag. */
export interface DetectedDiff extends Omit<KafkaDiff, "system"> {
  /** `"kaas"` or `"kafka"`. A union would break programs that assign the result to a {@link KafkaDiff}. */
  system: any;
  gate: Gate;
}

/** A group is in `moved` or counts as `stayed` only if both sides show its coordinator. */
export interface KafkaDiff extends Diff, OffsetComparison {
  answer: Answer;
  system: "kafka";
  headline: string;
  /** Worst trend and largest lag first. Empty if `reversed`. */
  groups: GroupTrend[];
  /** The time between the tables, and what limits the comparison. */
  notes: string[];
  /** Absent with `failOn: "none"`, and if only a `restore` was asked for and succeeded. */
  gate?: Gate;
}

/** Counts are in records, over the partitions with a committed offset in both tables; null if there are none. */
export interface GroupTrend {
  groupId: string;
  /** `stalled`: the group, or a partition with a lag, has committed nothing, or its members have left. `slow`: it commits, but the lag does not shrink. */
  trend: "stalled" | "slow" | "reset" | "catching-up" | "unknown" | "caught-up";
  text: string;
  lagBefore: number | null;
  lagAfter: number | null;
  consumed: number | null;
  produced: number | null;
  intervalMs: number | null;
  /** From the second table until the lag is gone, if both rates stay the same. */
  secondsLeft: number | null;
  partitionsNotCompared: number;
}

/** See {@link diff}. */
export interface Diff {
  /** Groups with another coordinator, sorted by the bytes of their ids. */
  moved: Move[];
  /** Groups that only the first volume knows. */
  onlyBefore: string[];
  /** Groups that only the second volume knows. */
  onlyAfter: string[];
  totals: { groups: number; moved: number; stayed: number; onlyBefore: number; onlyAfter: number };
  /** What each snapshot lacks, in English. A group that is absent from such a snapshot may still exist. */
  gaps: { before: string[]; after: string[] };
  /** Whether the second volume is older than the first. */
  reversed: boolean;
}

/** A group whose coordinator is another one than before. */
export interface Move {
  groupId: string;
  /** Coordinator before; null: nobody. */
  from: string | null;
  /** Coordinator after; null: nobody. */
  to: string | null;
  /** Why, in English. */
  reason: string;
  /** Stable code of the reason. */
  code: string;
  args: MessageArgs;
  rule: RuleId;
}

/**
 * Predicts which groups move at each step of a broker change, and estimates the impact on consumers.
 *
 * @param changes One change or several, in order. Brokers can be named by id or by pod.
 * @throws OrreryError if brokers would reject assignment.json, or a change or option is invalid.
 */
export function plan(files: Volume, changes: PlanChange | ProposedChange | readonly (PlanChange | ProposedChange)[], options: PlanOptions & { failOn: string | readonly [string, ...string[]] }): Plan & { gate: Gate };
/** The same, with the default conditions. */
export function plan(files: Volume, changes: PlanChange | ProposedChange | readonly (PlanChange | ProposedChange)[], options?: PlanOptions): Plan;

/** See {@link plan}. */
export interface PlanOptions extends AnswerOptions {
  /** The groups with consumers. Default: those that are pinned or committed under the last two assignment versions. */
  active?: "entries" | "all" | (Iterable<string> & object);
  consumers?: PlanConsumers;
  /** Limits such as `"moved>100"`, with a metric of {@link PlanGate}. The plan also fails unless it may begin at once (`"no-go"`); `"none"` turns that off. */
  failOn?: List;
  /** See {@link GateOptions.ignore}. An exempt group is not counted. */
  ignore?: List;
  /** The path of the snapshot, for the commands of the answer. */
  paths?: List;
  /** With `"kafka"`, `files` must be {@link KafkaTables}. */
  flavor?: "kaas" | "kafka";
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

/** The result of checking one limit of `failOn`. */
export interface PlanGate {
  metric: "moved" | "touched" | "unserved" | "unowned" | "recovery";
  limit: number;
  /** The value for the data that is known. */
  value: number;
  /** "unknown": missing data could exceed the limit. */
  status: "passed" | "failed" | "unknown";
  /** The result as an English sentence, which names any missing data. */
  text: string;
  coverage: Coverage;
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

/** See {@link plan}. */
export interface Plan {
  answer: Answer;
  /** Present with the option `ignore`. */
  ignored?: Ignored[];
  /** The decision. `answer` has its reasons, and what the plan assumes. */
  verdict: {
    /** Whether to go ahead; null without a restart step. `unknown` is not a go, and a `go` can have a condition, so test `gate`. */
    decision: "go" | "no-go" | "unknown" | null;
    /** The decision and its reason in one sentence. */
    decisionText: string | null;
  };
  /** Whether the plan may begin at once, and is within its limits. Absent if it has no limit, and is a proposal or has `failOn: "none"`. */
  gate?: Gate;
  /** One result for each limit of `failOn`. */
  gates: PlanGate[];
  /** Groups looked at. */
  groups: number;
  /** Groups that have another coordinator at the end than at the start. */
  moved: Move[];
  steps: PlanStep[];
  /** Moves of all steps together: a group that goes and returns counts twice. */
  moves: number;
  /** Groups that move in at least one step. */
  touched: number;
  /** Groups per broker before the first step. */
  load: Load[];
  /** The impact of all steps on the consumers: rebalances, error responses and unconsumed time. */
  bill: PlanBill;
  /** How that is estimated, in English. */
  consumers: string;
  /** The same changes under each wrong variant of a rule. */
  wrong: WrongPlan[];
  /** null unless the first change restarts several batches, and where too many groups fare differently to play them all. */
  order: PlanOrder | null;
}

/** The impact on consumers: one simulated group for each kind of failover, multiplied. */
export interface PlanBill {
  /** Groups with members that join a new coordinator. */
  rebalances: number;
  /** Requests answered with an error, by Kafka's names; "DISCONNECTED" for a connection that broke. */
  refusals: { error: string; count: number }[];
  /** Partition-seconds unconsumed. A lower bound unless `unmeasuredRebalances` is 0. */
  unownedSeconds: number;
  /** Rebalances of groups whose partitions are unknown. */
  unmeasuredRebalances: number;
  /** The longest time from a broker change until a group is Stable again. */
  recoverySeconds: number;
}

/** The same changes under a wrong variant of one rule. */
export interface WrongPlan {
  rule: keyof RuleVariants;
  variant: string;
  /** Moves of all steps together; null: too many groups fare differently to play them all. */
  moves: number | null;
  /** Most groups that nobody serves after any step; null as above. */
  unserved: number | null;
  /** The same as a sentence, in English. */
  text: string;
}

/** The order of a restart that moves least. */
export interface PlanOrder {
  /** In the order of the plan itself if no other moves less. */
  brokers: string[];
  /** Moves of all steps together. */
  moves: number;
  /** Whether it is the best of all orders, not only of a few simple ones. */
  exhaustive: boolean;
  /** The same as a sentence, in English. */
  text: string;
}

/** One step of a plan. */
export interface PlanStep {
  code: "plan-down" | "plan-drain" | "plan-back" | "plan-add" | "plan-remove" | "plan-rule";
  /** What is done, in English. */
  action: string;
  /** To which brokers; none where a rule changes. */
  brokers: string[];
  /** Assignment version after it; a decimal string beyond 2^53. */
  version: number | string | null;
  /** Groups that move, sorted by the bytes of their ids. */
  moved: Move[];
  /** Groups that nobody serves after it. */
  unserved: number;
  /** In Apache Kafka, the described partitions that it leaves in a worse state. One is `lost` if all its replicas are removed. */
  unavailable?: { topic: string; partition: number; state: "below-min-isr" | "offline" | "lost" }[];
  /** Groups per broker after it. */
  load: Load[];
  /** The impact of this step on the consumers: rebalances, error responses and unconsumed time. */
  bill: PlanBill;
}

/** How many groups a broker coordinates. */
export interface Load {
  broker: string;
  /** By an entry. */
  entries: number;
  /** By the hash. */
  hash: number;
}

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

/** Health of a broker row. Only `alive` counts as alive for the hash; a draining broker still serves. */
export type Health = "alive" | "draining" | "dead";

/** What decided a coordinator: a pin in assignment.json, the hash of the group id, or neither. */
export type Tier = "explicit" | "hash" | "none";

/**
 * The offsets partition of a group in Apache Kafka and, given tables, its coordinator.
 * @param options `partitions` is `offsets.topic.num.partitions` (default 50). A description of the topic overrides it.
 */
export function explain(groupId: string, tables: KafkaTables | null, options: { flavor: "kafka"; partitions?: number; redact?: false }): KafkaExplanation;
/** With pseudonyms, and without the hash, which would confirm a guessed id. */
export function explain(groupId: string, tables: KafkaTables | null, options: { flavor: "kafka"; partitions?: number; redact?: boolean }): Omit<KafkaExplanation, "hash"> & { hash: number | null };
export function explain(groupId: string, assignment: Volume, options: AnalysisOptions & { rules?: DesignRules; flavor?: "kaas"; redact: boolean | undefined }): Omit<Explanation, "hash"> & { hash: number | null };
/**
 * Who coordinates a group, every step of the answer with its numbers, and all minimal changes that would give another.
 *
 * @param assignment A volume, or assignment.json as text or object.
 * @throws OrreryError where brokers refuse the assignment, with path, line and column.
 */
export function explain(groupId: string, assignment: Volume, options: AnalysisOptions & { rules?: DesignRules; flavor: "kaas" }): Explanation;
/** The answer for either system, as the content decides. Test `system` before using a field that only one has. */
export function explain(groupId: string, tables: KafkaTables, options?: AnalysisOptions & { rules?: DesignRules; flavor?: "kaas" }): DetectedExplanation;
export function explain(groupId: string, assignment: Volume, options?: AnalysisOptions & { rules?: DesignRules; flavor?: "kaas" }): Explanation;

/**
 * The answer for content that may be of either system. For tables, it has the fields of a {@link KafkaExplanation} too,
 * and those about assignment.json are null or empty: test `system` first. With a `flavor`, the type is exact.
 */
export type DetectedExplanation = Omit<Explanation, "system"> &
  Partial<Omit<KafkaExplanation, keyof Explanation>> & {
    /** `"kaas"` or `"kafka"`. A union would break programs that assign the answer to an {@link Explanation}. */
    system: any;
  };

/** See {@link explain}. */
export interface Explanation {
  /** The system that the answer is for. For tables, see {@link DetectedExplanation}. */
  system: "kaas";
  /** The findings of {@link analyze} that affect the group, worst first. They ignore the option `rules`. */
  findings: Finding[];
  /** Whether the volume knows the group, and when OffsetFetch answers -1 although offsets are stored. */
  notes: string[];
  /** What this snapshot of the volume does not allow to be judged. */
  unchecked: string[];
  groupId: string;
  tier: Tier;
  /** Broker that the rules name, whatever its health; null: nobody. */
  coordinator: string | null;
  /** Whether that broker is alive or draining. */
  served: boolean;
  /** Its health; null without a row, or if Kafka's tables do not show it. */
  health: Health | null;
  /** What the hash alone says. */
  hashCoordinator: string | null;
  /** Whether both tiers name the same broker, so that losing the entry would move nothing. */
  agrees: boolean;
  /** FNV-1a 32 of the id. */
  hash: number;
  /** Index among the sorted rows; null without rows, and with `placement: "rendezvous"`. */
  slot: number | null;
  /** Where the hash points when everybody is alive. */
  homeBroker: string | null;
  /** A decimal string beyond 2^53. */
  assignmentVersion: number | string;
  steps: { code: string; args: MessageArgs; text: string; rule: RuleId }[];
  /** All minimal changes that would give another coordinator, each verified by computing it: single ones, then pairs. */
  counterfactual: Counterfactual[];
  /** False above 64 brokers: then there are too many to search. */
  counterfactualSearched: boolean;
}

/** Changes that together would give another coordinator. */
export interface Counterfactual {
  changes: (
    | { kind: "health"; broker: string; health: Health }
    | { kind: "drop-entry" }
    | { kind: "add-entry"; broker: string }
    | { kind: "retarget-entry"; broker: string }
  )[];
  /** Coordinator then; null: nobody. */
  coordinator: string | null;
  /** In English. */
  text: string;
}

/** Kafka's assignors: the first four run in the client that leads the group, the others in the broker (new protocol). */
export type Assignor = "range" | "roundrobin" | "sticky" | "cooperative-sticky" | "uniform" | "server-range";

/** Why a partition went where it did. `withheld`: nobody reads it in this round, as its old member must give it up first. */
export type AssignedWhy = "kept" | "share" | "extra" | "rack" | "balanced" | "moved" | "withheld";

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
  differs: { topic: string; partition: number; left: string | null; right: string | null }[];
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

/** One round of a rebalance. */
export interface Assigned {
  assignor: Assignor;
  /** Kafka's own code throws this here, and nobody gets anything. */
  exception: "IllegalStateException" | "NullPointerException" | "PartitionAssignorException" | null;
  members: { memberId: string; count: number; kept: number; lost: number; topics: { topic: string; partitions: number[] }[] }[];
  /** By topic and number. `to`: who gets it, if it is withheld in the next round; `from`: who had it. */
  partitions: { topic: string; partition: number; to: string; from: string | null; why: AssignedWhy }[];
  /** `least` and `most`: the smallest and the largest share. */
  totals: { partitions: number; kept: number; moved: number; withheld: number; least: number; most: number };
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

/** What became of one group's entry. */
export interface Decision {
  groupId: string;
  decision: Verdict;
  /** Broker of the previous entry. */
  from: string | null;
  /** Broker of the new entry; the empty text if one is written although nobody is alive. */
  to: string | null;
  /** Epoch of the new entry. */
  epoch: number | null;
  /** Whether any report names the group. */
  reported: boolean;
  /** Health of the previous entry's broker in the new rows; null without entry or row. */
  health: Health | null;
  rule: RuleId;
}

/** `minted`: no entry, reported. `kept`: broker alive, reported. `carried-over`: broker alive, not reported. `re-picked`: broker not alive, reported. `retired`: dropped. */
export type Verdict = "minted" | "kept" | "carried-over" | "re-picked" | "retired";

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

/** The rule behind a move, a decision, an event or a step of an explanation. */
export type RuleId =
  | "outside"
  | "explicit-entry-wins"
  | "divisor"
  | "alternate"
  | "listed-brokers"
  | "first-entry"
  | "retire-entry"
  | "ownership-check"
  | "sweep"
  | "read-filter"
  | "bootstrap"
  | "acceptance"
  | "report"
  | "lease"
  | "connection"
  | "group-id"
  | "leads-partition"
  | "loading"
  | "group-exists"
  | "session-bounds"
  | "max-size"
  | "common-protocol"
  | "member-id-required"
  | "pending-member"
  | "new-member"
  | "identity"
  | "generation"
  | "rejoin"
  | "static-replacement"
  | "initial-delay"
  | "rebalance"
  | "join-phase"
  | "vote"
  | "leader"
  | "sync"
  | "sync-deadline"
  | "heartbeat"
  | "session"
  | "leave"
  | "heartbeat-fields"
  | "consumer-heartbeat"
  | "member-epoch"
  | "group-epoch"
  | "target-assignment"
  | "reconciliation"
  | "rebalance-timeout"
  | "instance-release"
  | "regex"
  | "commit-epoch"
  | "upgrade"
  | "classic-member"
  | "downgrade"
  | "commit"
  | "metadata-size"
  | "known-partition"
  | "transaction"
  | "fetch"
  | "expiry"
  | "delete"
  | "topic-deleted"
  | "describe"
  | "find"
  | "unload"
  | "load"
  | "fenced-write"
  | "min-isr"
  | "election"
  | "preferred-leader"
  | "closed-connection"
  | "api-version"
  | "coordinates"
  | "find-coordinator"
  | "no-address"
  | "lazy-creation"
  | "join-group"
  | "any-member-id"
  | "first-life"
  | "round"
  | "counted-twice"
  | "eviction"
  | "empty-timer"
  | "no-common-protocol"
  | "stranger-leads"
  | "known-member"
  | "present-generation"
  | "assign"
  | "beat"
  | "session-timeout"
  | "session-while-waiting"
  | "followers-wait"
  | "forgotten-sync"
  | "leave-group"
  | "stranger-leaves"
  | "no-instances"
  | "relinquish"
  | "show"
  | "delete-group"
  | "wire-code-67"
  | "unseen-file"
  | "commit-unchecked"
  | "offset-fence"
  | "write-error"
  | "cold-cache"
  | "load-offsets"
  | "offset-delete"
  | "topic-purge"
  | "coordinates-transaction"
  | "unreadable-slot"
  | "producer"
  | "next-epoch"
  | "inherited-transaction"
  | "transaction-add"
  | "wire-code-50"
  | "transaction-end"
  | "markers"
  | "staged-offsets"
  | "staged-elsewhere"
  | "reaper"
  | "stuck-transaction"
  | "client-joins"
  | "client-rejoins"
  | "client-waits"
  | "client-no-offset"
  | "client-sees-topics"
  | "client-unknown-member"
  | "client-illegal-generation"
  | "client-rediscovers"
  | "client-retries"
  | "client-fatal"
  | "client-patience"
  | "client-session-timeout"
  | "client-rejects-assignment"
  | "client-invalid-settings"
  | "client-reconciles"
  | "client-loses-partitions"
  | "client-transacts"
  | "client-closes"
  | "client-leaves";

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

/** See {@link twins}. */
export interface Twins {
  /** It is simulated when it is first read. */
  answer: Answer;
  /** The system of the scenario, and the other one. */
  flavors: ["kaas", "kafka"] | ["kafka", "kaas"];
  heard: {
    /** Kafka's name of the request; empty where a connection ended. */
    request: string;
    /** Kafka's name of the error; `NONE`: it was done, `DISCONNECTED`: the connection ended. */
    error: string;
    /** How often, in the order of `flavors`. */
    times: [number, number];
    /** What to think of a difference; null: there is none. */
    differs: "by-design" | "defect" | null;
    /** Ids of the rules that decided where it happened more often. */
    rules: RuleId[];
  }[];
  /** Steps, from 0, for which the other system has no word. */
  leftOut: number[];
  /** The scenario in the other system, as text. */
  scenario: string;
}

/**
 * Tries every order of events in a small kaas cluster and tells what always holds, and the shortest way to break the rest.
 *
 * @param head What sets the `rules`: a scenario or its head, as JSON text or an object. The real rules without it.
 * @param options `brokers`: 1 to 4 (3). `groups`: 1 or 2 (2). `depth`: how many events one after the other (6); 8 take some seconds.
 *   `rules`: changes on top of those of `head`.
 */
export function explore(head?: string | ScenarioHead | object, options?: { brokers?: number; groups?: number; depth?: number; rules?: DesignRules }): Explored;

/** See {@link explore}. */
export interface Explored {
  brokers: number;
  groups: number;
  /** Different states that the events lead to. */
  states: number;
  /** Steps from one state to the next. */
  changes: number;
  /** New states after each number of events, from none on. The search ends early at 5,000,000 states: there are fewer numbers then. */
  levels: number[];
  /** No further events lead to any other state: what holds, holds for ever. */
  isComplete: boolean;
  verdicts: {
    /** Id of the invariant. */
    invariant: string;
    /** What it states. */
    sentence: string;
    /** The events of the shortest way to break it; empty if it holds in all these states. */
    steps: string[];
    /** A scenario that plays them and fails; null where it holds, or shows for microseconds only. */
    scenario: string | null;
    /** If it holds in these states: the number of events that break it with one group on at most two brokers, or null. */
    brokenAfter: number | null;
  }[];
  /** The same for the guarantees about offsets. That search always has one group on two brokers, and ends early at 50,000 states. */
  offsets?: Explored;
  /** One sentence for each given rule that has no effect on the searches. */
  remarks?: string[];
  /** With changed rules: the ids of the invariants that only they keep, and of those that only kaas keeps. */
  againstKaas?: { conclusion: string; repaired: string[]; broken: string[] };
}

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

/** See {@link compareDesign}. */
export interface DesignReview extends DesignComparison {
  answer: Answer;
  /** The most important one comes first. */
  differences: {
    /** `offsets`, `guarantee`, `upgrade`, `extra-reads`, `refused-commits`, or the `measure` of an event's row. */
    code: string;
    /** The id of its situation, guarantee or event, if it has one. */
    subject: string | null;
    /** `same`: a fault that the design leaves. `unknown`: a known cost whose size was not compared. */
    side: "better" | "worse" | "same" | "unknown";
    /** If the design has several changes: the rules that cause it alone. */
    causes: string[];
    text: string;
  }[];
  /** What happens to stored offsets under kaas, under each repair, and under the design. */
  situations: {
    heading: string;
    /** `realRuns`: how many failovers of real brokers with this design lost offsets, if it was tried. */
    designs: { name: string; rules: Record<string, string>; isChosen: boolean; realRuns: string | null }[];
    /** Each row has a cell for each design. Its `text` adds the condition of a loss. */
    rows: { situation: string; text: string; cells: { outcome: "kept" | "erased" | "rewound"; text: string }[] }[];
    realRuns: { label: string; details: string };
  };
  /** Only with the option `failOn`. */
  gate?: Gate;
}

/** The timers of a scenario's `config` that belong to a design. Each is 0 to 60,000 ms. */
export interface DesignTimers {
  statusMs?: number;
  aliveCheckMs?: number;
  filePollMs?: number;
  reaperMs?: number;
}

/** See {@link compareDesign}. */
export interface DesignComparison {
  /** What got better and what got worse. */
  conclusion: string;
  tone: Answer["tone"];
  /** The design and the cluster in one sentence. */
  scope: string;
  /** How the design differs from kaas. */
  changes: { rule: string; value: string; name: string }[];
  /** The changes that have no effect. */
  remarks: string[];
  events: DesignEvent[];
  /** What the percentages are; null if there are none. */
  legend: string | null;
  /** Those that differ come first, and then those that both designs break. */
  guarantees: DesignGuarantee[];
  /** How far the guarantees were searched. */
  searched: string;
  /** The cluster's groups on which a broker with the old rules and one with the new disagree; null without a change. */
  upgrade: { disputedGroups: number; text: string } | null;
  /** What was not simulated. */
  limits: string[];
}

/** What one event costs under kaas and under the design. */
export interface DesignEvent {
  /** `crash`, `second-crash`, `rolling-restart`, `add-broker` or `remove-broker`. */
  event: string;
  title: string;
  rows: (DesignDifference & {
    /** Such as `offsets-at-risk` or `moves`. Lower is better. */
    measure: string;
    label: string;
    kaas: DesignValue;
    design: DesignValue;
    /** `trend` in words. */
    verdict: string;
    /** Whether the page shows it. The others are the same in both designs, or repeat another row. */
    isShown: boolean;
  })[];
  /** Why the event could not be simulated. It then has no rows. */
  problem: string | null;
}

export interface DesignValue {
  /** A count, or a time in milliseconds. */
  number: number;
  /** The same for 2,000 generated groups, as a percentage of their number. It decides the trend. A snapshot has none. */
  percent: number | null;
  text: string;
}

/** One guarantee under kaas and under the design. */
export interface DesignGuarantee extends DesignDifference {
  /** Its id, as in {@link explore}. */
  guarantee: string;
  sentence: string;
  kaas: DesignVerdict;
  design: DesignVerdict;
}

export interface DesignVerdict {
  /** Whether no searched order of events breaks the guarantee. */
  holds: boolean;
  text: string;
  /** The events of the shortest counterexample. */
  steps: string[];
  /** A scenario that plays them and fails, or null. */
  scenario: string | null;
}

export interface DesignDifference {
  /** How the design compares with kaas. */
  trend: "better" | "same" | "worse";
  /** If the design has several changes: the rules that cause this trend alone. */
  causes: string[];
  /** `causes` in words. */
  cause: string | null;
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

/**
 * The impact on simulated consumers, from the start of the run. Records are counted only in a group all of whose consumers
 * were started with the same `producedPerSecond`. Give them `recordsPerSecond` and `autoCommitIntervalMs` too.
 */
export interface Impact extends ImpactTotals {
  /**
   * Null unless these groups' coordinators are down and will not be replaced without a further step. Their consumers then
   * keep their partitions but cannot commit or rebalance, so the numbers can be 0. `message` names the remedy.
   */
  noFailover: { groups: string[]; message: string } | null;
  /**
   * The virtual ms up to which the impact is counted: the end of a run, but at least one minute after a last step that is
   * not an expectation. Consumers that have not taken over by then have repeated nothing yet.
   */
  countedUntilMs: number;
  /** The same for each group that has had a consumer, sorted by id. */
  groups: (ImpactTotals & { groupId: string })[];
}

/** See {@link Impact}. Each number is summed over all partitions. */
export interface ImpactTotals {
  /** Records that were processed again, once for each repetition. Null if a group's records are not counted, or after a very long run. */
  repeatedRecords: number | null;
  /** Records that the group passed without processing them. Null likewise. */
  skippedRecords: number | null;
  /** About how many more may be skipped, because a KIP-848 consumer with auto-commit crashed within a batch. Null likewise. */
  recordsAtRisk: number | null;
  /** Virtual ms without a consumer. One that is paused, or cannot reach its coordinator, still counts as a consumer. */
  unconsumedMs: number;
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
  | { kind: "explain"; group: string; files: Volume | KafkaTables | null; options?: AnalysisOptions & { rules?: DesignRules; flavor?: "kaas" | "kafka"; partitions?: number } }
  | { kind: "plan"; files: Volume; changes: PlanChange | readonly PlanChange[]; options?: Parameters<typeof plan>[2] }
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

/** See {@link compareDeployment}. */
export interface DeploymentComparison {
  answer: Answer;
  /** Names the protocols with the least unconsumed time, of those that recover. Overlapping ranges are a tie. It also states the turn. */
  headline: string;
  /** One for each protocol under which the group does not recover. */
  warnings: string[];
  assumptions: string[];
  /** Eager, cooperative and consumer, in this order. */
  outcomes: DeploymentOutcome[];
  /**
   * From about `assignMs` to take over a partition, the protocol `above` has a lower median than `below`, the best one
   * if that is free. Null if the lead does not change up to 1,000 ms, and with `compareStatic`.
   */
  turn: { assignMs: number; below: DeploymentOutcome["protocol"]; above: DeploymentOutcome["protocol"] } | null;
}

/** The impact under one protocol from the first stop on: of several runs, the median one or one that did not recover. */
export interface DeploymentOutcome {
  protocol: "eager" | "cooperative" | "consumer";
  staticMembers: boolean;
  /** Whether all consumers end up stable, with one owner for each partition. If not, the numbers are lower bounds. */
  recovered: boolean;
  /** The error that terminated a consumer. */
  error: string | null;
  /** Time without a consumer, summed over all partitions. */
  unconsumedMs: number;
  /** The least `unconsumedMs` of all runs. */
  minUnconsumedMs: number;
  /** The greatest `unconsumedMs` of all runs. */
  maxUnconsumedMs: number;
  /** The largest share of one partition in `unconsumedMs`. */
  worstPartitionMs: number;
  /** New generations or target assignments. */
  rebalances: number;
  /** Partitions revoked by consumers that kept running. */
  revoked: number;
  /** How often a partition was assigned to a different consumer. */
  moved: number;
  /** The text of the scenario that was run. */
  scenario: string;
  /** Records processed twice if that run is repeated with auto-commit. `null` on an empty topic, without recovery, and in a very large run. */
  repeatedRecords: number | null;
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
  response: Record<string, any>;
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

/** The root cause of an incident. */
export type CauseId =
  | "poll-timeout"
  | "session-timeout"
  | "member-churn"
  | "coordinator-moved"
  | "coordinator-unavailable"
  | "rebalance-timeout"
  | "coordinator-loading"
  | "metadata-changed"
  | "offsets-expired"
  | "duplicate-instance-id"
  | "protocol-mismatch"
  | "not-authorized"
  | "invalid-session-timeout"
  | "conflicting-settings"
  | "sync-timeout"
  | "group-full"
  | "duplicate-member-id"
  | "offset-out-of-range"
  | "offsets-deleted"
  | "unstable-offsets"
  | "unclean-shutdown"
  | "commit-during-rebalance"
  | "rebalance-loop"
  | "poison-record"
  | "processing-stalled"
  | "topic-missing"
  | "broker-unreachable"
  | "assignor-failed"
  | "group-id-shared"
  | "producer-fenced";

/** The impact of a simulated incident, from the beginning of its fault. */
export interface ReplayMeasures {
  rebalances: number;
  revokedPartitions: number;
  /** Time without an owner, summed over all partitions. */
  unconsumedMs: number;
  /** Time with several owners, summed over all partitions. */
  duplicatedMs: number;
  /** Consumers that are not stable members at the end. */
  failedConsumers: number;
  lostOffsets: number;
  /** Failed requests by error code. */
  errors: Record<string, number>;
}

/** A simulation of a diagnosed incident. */
export interface Replay {
  /** The simulated fault, and the values that the input did not supply. */
  assumptions: string[];
  /** Whether the simulation shows what the log shows. If not, `verdict` says what differs. */
  reproduced: boolean;
  verdict: string;
  measures: ReplayMeasures;
  /** Null if no setting prevents the incident, or the symptom did not appear. */
  fixed: FixedReplay | null;
}

/** The same incident after one change. */
export interface FixedReplay {
  /** In a diagnosis, it has a value only if the input determines one. `scenario` has the simulated value. */
  change: string;
  /** Accepted by {@link runScenario}. */
  scenario: object;
  /** Whether the symptom is gone in the simulation and all consumers work. */
  resolved: boolean;
  /** Whether that outcome depends on assumed durations or settings. */
  assumed: boolean;
  measures: ReplayMeasures;
  difference: string;
}

/** The runbook entries for an id, error text, log line or question, best match first. Without a query, all entries. */
export function runbook(query?: string, options?: { lang?: "en" | "zh" }): RunbookEntry[];

/** One cause or symptom. Its texts mark code with backticks. */
export interface RunbookEntry {
  /** A {@link CauseId}, the name of a lesson or a protocol error, or the id of a kaas alert. */
  id: string;
  title: string;
  /** Where it occurs, in words. */
  systems: string;
  /** What logs, exceptions and admin tools show. */
  errors: string[];
  explanation: string;
  remedies: string[];
  checks: string[];
  /** The number of a lesson that demonstrates it. */
  lesson: number | null;
  /** Set on all results if even the first has only some words of the question. */
  isGuess?: true;
  /** The `remedies` that a program must keep if it shows only some: the usual one for each system, and the cautions. */
  essentialRemedies?: string[];
}

/** One of five incidents that real kaas has had. `fix` has up to 10 ids of `fixes`, which the model runs in that order. */
export function drill(
  seed: number,
  options: { flavor: "kaas"; cause?: string; fix?: string[]; lang?: "en" | "zh" },
): KaasDrill;
/** Simulates the incident of a seed from 0 to 2^32-1. `cause` and `fix` are ids from the drill's choices. */
export function drill(seed: number, options?: { cause?: string; fix?: string; lang?: "en" | "zh" }): Drill;

/** An incident with a hidden cause, and the result of an attempt to solve it. */
export interface Drill {
  seed: number;
  briefing: string;
  /** What admin tools and logs show. */
  observations: { id: string; title: string; columns: string[]; rows: string[][] }[];
  causes: { id: CauseId; text: string }[];
  fixes: { id: string; text: string }[];
  /** Whether the named cause is right. Null if none was named. */
  correct: boolean | null;
  /** The incident with the chosen fix. Null if none was chosen. */
  fixed: FixedReplay | null;
  /** Null until the cause is right or the fix works. */
  solution: {
    cause: CauseId;
    explanation: string[];
    advice: string[];
    /** Says that no fix brings the skipped records back. Null if none were skipped. */
    unrecovered?: string | null;
    scenario: object;
  } | null;
}

/** An incident of kaas with a hidden cause, and the result of an attempt to solve it. */
export interface KaasDrill extends Pick<Drill, "seed" | "briefing" | "observations" | "fixes" | "correct"> {
  flavor: "kaas";
  /** Each id is that of an entry of the runbook. */
  causes: { id: string; text: string }[];
  /** What the evidence shows if the named cause is the right one. Null if none was named. */
  sign: string | null;
  /** The incident with the chosen actions. Null if none were given. */
  outcome: {
    /** Whether the group commits, no record stays skipped, and the controller stays. */
    resolved: boolean;
    verdict: string;
    /** On actions that did nothing, or that the model cannot run. */
    remarks: string[];
    skipped: number;
    repeated: number;
    scenario: object;
  } | null;
  /** What the product answers about the evidence, with its steps. Null until the actions resolve the incident. */
  solution: { cause: string; answer: Answer } | null;
}

// ---------------------------------------------------------------------------------------------- claims

/** What two documents say about coordination, each claim with what speaks for and against it. Node only. */
export function claims(): Claim[];

/** Asks the model anew: the evidence of a claim that it no longer shows, so none if all is well. Node only; takes up to a second. */
export function recheck(claim: Claim): Evidence[];

/** Something that a document says and that can be checked. */
export interface Claim {
  /** Stable, in kebab-case. */
  id: string;
  /** kaas: its chapter on consumer groups. kafka: an overview of Kafka's GroupCoordinator. */
  document: "kaas" | "kafka";
  /**
   * The sentences that say it. `paragraph` counts the lines of the document that are not empty, from 1; `hash` has the first 12
   * digits of the SHA-256 of the sentence in UTF-8, from its first letter, digit or underscore on.
   */
  sentences: { paragraph: number; hash: string }[];
  /** What they say, in other words. */
  says: Translated;
  /** Follows from the evidence: all for it, for and against it, all against it, or none. */
  verdict: "holds" | "conditional" | "false" | "not-modelled";
  /** Why, and what is true instead. */
  why: Translated;
  evidence: Evidence[];
}

/** A text in English and in Simplified Chinese. */
export interface Translated {
  en: string;
  zh: string;
}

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

/** Codes of findings. */
export type FindingCode =
  | "assignment-ignored"
  | "assignment-went-back"
  | "broker-listed-dead"
  | "broker-on-old-assignment"
  | "broker-without-heartbeats"
  | "broker-not-ready"
  | "groups-stopped-committing"
  | "assignment-leftover"
  | "assignment-missing"
  | "assignment-refused"
  | "assignment-unknown-field"
  | "assignment-unreadable"
  | "broker-row-twice"
  | "broker-stopped-committing"
  | "broker-without-recent-commits"
  | "directory-named-like-group"
  | "dot-file-group"
  | "entry-away-from-home"
  | "entry-differs-from-hash"
  | "entry-for-empty-group-id"
  | "entry-names-dead-broker"
  | "entry-names-draining-broker"
  | "entry-names-unknown-broker"
  | "entry-without-offsets-file"
  | "fence-in-camel-case"
  | "fence-key-not-a-number"
  | "fence-newer-than-assignment"
  | "fences-in-all"
  | "fences-of-unknown-broker"
  | "fences-refused"
  | "file-unreadable"
  | "folder-unreadable"
  | "group-has-equal-entries"
  | "group-has-two-entries"
  | "group-id-at-length-limit"
  | "group-id-ends-in-blank"
  | "group-id-ends-in-json"
  | "group-id-is-a-path"
  | "group-id-too-long"
  | "group-in-subdirectory"
  | "groups-by-hash"
  | "groups-differ-in-case"
  | "groups-in-all"
  | "groups-look-alike"
  | "groups-on-fallback"
  | "leftover-temporary-file"
  | "load-by-broker"
  | "marker-empty"
  | "marker-for-down-broker"
  | "marker-for-unknown-broker"
  | "marker-refused"
  | "marker-superseded"
  | "metadata-without-offset"
  | "nfs-tombstone"
  | "no-broker-alive"
  | "not-a-group-file"
  | "offset-below-zero"
  | "offset-beyond-53-bits"
  | "offset-key-twice"
  | "offset-key-unlikely"
  | "offset-key-unreachable"
  | "offset-of-unknown-partition"
  | "offsets-by-position"
  | "offsets-file-refused"
  | "offsets-file-without-offsets"
  | "offsets-in-old-shape"
  | "offsets-unknown-field"
  | "offsets-white-space"
  | "offsets-without-fence"
  | "paths-outside"
  | "producer-epoch-at-limit"
  | "producer-id-beyond-block"
  | "producer-id-shared"
  | "producer-ids-missing"
  | "producer-ids-refused"
  | "producer-ids-uneven"
  | "returning-broker-stays-light"
  | "slot-empty"
  | "slot-never-read"
  | "slot-refused"
  | "transaction-group-elsewhere"
  | "transaction-in-wrong-slot"
  | "transaction-ongoing"
  | "transaction-overdue"
  | "transaction-owes-markers"
  | "transaction-stuck-prepared"
  | "transaction-without-timeout";
