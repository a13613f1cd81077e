// The types of the results. src/tools/results/tests/types.rs generates this file from their Rust structs.
import type { Assignment, DesignRules } from "./types.js";

/** The named values of a sentence. */
export type MessageArgs = Record<string, string | number>;

/** A system or scenario of `twins`, a run of `compareDeployment`, the second snapshot of `diff`, or a run of a replay. */
export type Side = Flavor | "first" | "second" | "after" | "original" | "fixed" | `${RebalanceProtocol}${"" | "-static"}`;

/** How changed rules compare with kaas. */
export type AgainstKaas = {
conclusion: string,
/** The ids of the invariants that only they keep. */
repaired: Array<string>,
/** The ids of those that only kaas keeps. */
broken: Array<string>,
};

/** What a result means, in the words of the command and the page. Sentences may be reworded, so decide by the other fields. */
export type Answer = {
tone: Tone,
/** Whether to act, in words such as "Act now". Null for a simulation, and if the conclusion is that of a gate. */
urgency: string | null,
/** The command's first line, without the urgency and the name of its input. */
conclusion: string,
/** The action of step 1 and its condition, if the steps begin with a repair. */
firstAction: string | null,
reason: string | null,
/** The release of kaas that was simulated. Null if none was. */
kaasVersion: KaasVersion | null,
/** Every kind of harm in a real cluster or a plan, by urgency and then in the order of repair. A simulation has only `costs`. */
harms: Array<Harm>,
/** The side of a comparison on which consumers fare worse; null if the result is no comparison. `diff` asks only whether `after` is worse. */
worse: Side | "neither" | "unknown" | null,
costs: Costs,
/** What to do, in order. */
steps: Array<AnswerStep>,
/** Explains the shell variables in the commands. */
variables: string | null,
/** What was assumed or not checked, if it could change the conclusion. */
limits: Array<string>,
/** What the command adds with `--all`. */
notes: Array<string>,
};

/** One action, with what to know about it. */
export type AnswerStep = {
/** From 1. Null for a lone step or alternative. */
number: number | null,
/** What it achieves together with its neighbours, such as the repair of one harm. */
heading: string,
/** When to skip this step and the later ones under its heading. */
caveat: string | null,
/** What to know before the action, such as what it can lose. */
warning: string | null,
/** One sentence. */
action: string,
/** How to do it, and what follows from it. */
note: string | null,
/** For bash or zsh, on one or more lines. A step that accepts a problem has only the `--ignore` options to add. */
command: string | null,
/** Whether it is another way than the steps before it. */
isAlternative: boolean,
/** All groups that it acts on. */
groups: Array<string>,
};

/** One round of a group's rebalance. */
export type Assigned = {
/** The assignor that ran. */
assignor: Assignor,
/** The exception that Kafka throws for this input, in which case nothing is assigned. */
exception: AssignorException | null,
/** Assignments in the order of `members`. */
members: Array<MemberAssignment>,
/** Assignments sorted by topic and partition. */
partitions: Array<AssignedPartition>,
/** Summary counts. */
totals: AssignedTotals,
};

/** A partition that two assignors give to different members. */
export type AssignedDifference = {
/** Topic name. */
topic: string,
/** Partition number. */
partition: number,
/** Owner under the first assignor. */
left: string | null,
/** Owner under the second assignor. */
right: string | null,
};

/** The previous and the new owner of one partition. */
export type AssignedPartition = {
/** Topic name. */
topic: string,
/** Partition number. */
partition: number,
/** The new owner or, for a withheld partition, the intended owner. */
to: string,
/** The previous owner. Among competing claims, the one with the latest generation. */
from: string | null,
/** Why the new owner was chosen. */
why: AssignedWhy,
};

/** Partition counts of an assignment. */
export type AssignedTotals = {
/** All partitions. */
partitions: number,
/** Partitions that keep their owner. */
kept: number,
/** Partitions that are taken from their owner. */
moved: number,
/** Partitions that stay unassigned until the next round. */
withheld: number,
/** Size of the smallest member assignment. */
least: number,
/** Size of the largest member assignment. */
most: number,
};

/** The impact on one group from its first consumer's start to the end of the run. `Impact` can count a minute more. */
export type Bill = {
group: string,
/** Every partition that was subscribed to or assigned. */
partitions: Array<PartitionBill>,
refusals: Array<ErrorResponses>,
};

/** A broker whose health in `assignment.json` has changed. */
export type BrokerChange = {
broker: string,
/** Null if it was not listed. */
from: Health | null,
/** Null if it is no longer listed. */
to: Health | null,
};

/** A broker listed in `assignment.json`, with its load. */
export type BrokerReport = {
/** Broker id. */
id: string,
/** The value of `hash % broker count` that selects this broker. */
slot: number,
/** Health. If the broker is listed more than once, the last record wins. */
health: Health,
/** Whether its pod is Ready. Null if the snapshot does not show the pods. */
podReady: boolean | null,
/** The broker's `lastSeen`, verbatim. */
lastSeen: string,
/** Groups that it coordinates. */
groups: number,
/** How many of those groups are pinned by an entry. */
explicit: number,
/** Transactions that it coordinates. */
transactions: number,
/** Partitions that it leads. */
partitions: number,
};

/** A summary of one broker. */
export type BrokerView = {
/** Broker id. */
id: string,
/** The broker's index in the assignment's sorted broker list, if it is listed. */
slot: number | null,
/** The broker's health in the assignment, if it is listed. */
health: Health | null,
/** Whether the process is running. */
up: boolean,
/** Whether the broker has announced its shutdown. */
draining: boolean,
/** Whether the broker holds the controller lease. */
controller: boolean,
/** The assignment version that the broker has loaded. */
appliedVersion: number | string | null,
/** The number of groups pinned to the broker. */
entries: number,
/** The number of groups placed on the broker by hash. */
hash: number,
/** The number of groups in the broker's memory. */
resident: number,
/** The number of stale groups: those in memory that the assignment places elsewhere. */
ghosts: number,
};

/** What triggered an event. */
export type Cause = { "cause": "command" } | { "cause": "recompute",
/** The assignment version. */
version: number | string, } | { "cause": "aliveSetChanged" } | { "cause": "becameController" } | { "cause": "topicEvent" } | { "cause": "fileRead" } | { "cause": "applied",
/** The assignment version. */
version: number | string, } | { "cause": "join" } | { "cause": "request",
/** Name or number of the request. */
request: string, } | { "cause": "timer",
/** The kind of timer. */
timer: string,
};

/** The root cause of an incident. Up to `DuplicateMemberId`, the commonest come first. */
export type CauseId = "poll-timeout" | "session-timeout" | "member-churn" | "coordinator-moved" | "coordinator-unavailable" | "rebalance-timeout" | "coordinator-loading" | "metadata-changed" | "offsets-expired" | "duplicate-instance-id" | "protocol-mismatch" | "not-authorized" | "invalid-session-timeout" | "conflicting-settings" | "sync-timeout" | "group-full" | "duplicate-member-id" | "offset-out-of-range" | "offsets-deleted" | "unstable-offsets" | "unclean-shutdown" | "commit-during-rebalance" | "rebalance-loop" | "poison-record" | "processing-stalled" | "topic-missing" | "broker-unreachable" | "assignor-failed" | "group-id-shared" | "producer-fenced" | "record-skipped" | "missing-codec" | "commit-too-large" | "multi-threaded-access";

/** A checkable statement. Serializes as `Claim` of the npm package. */
export type Claim = {
/** A kebab-case id, unique across documents. */
id: string,
/** The id of the document. */
document: string,
/** Where the document makes the claim. */
sentences: Array<SentenceRef>,
/** A paraphrase of those sentences. */
says: Translated,
/** The verdict that follows from the evidence. */
verdict: ClaimVerdict,
/** The reason for the verdict. */
why: Translated,
/** The supporting evidence, then the opposing evidence. */
evidence: Array<Evidence>,
};

/** Whether a claim is true. */
export type ClaimVerdict = "holds" | "conditional" | "false" | "not-modelled";

/** A response, with the rule that decided it. */
export type ClusterAnswer = {
/** The name of the request, or its number. */
request: string,
/** The request's API, such as `JoinGroup`. */
api: string,
/** The virtual time in ms at which the broker answered. */
at: number,
/** It has Kafka's field names for the request's version. Error codes are names. */
response: Record<string, unknown>,
/** The first error code in the response, such as that of a refused commit. It is absent if there is none. */
error?: string,
/** docs/RULES.md has its source. */
rule: RuleId,
/** The file, and for Kafka the method, in the source of the real system. */
source: string,
/** What to think of a behaviour that surprises. Null for others. */
verdict: RuleVerdict | null,
/** The values on which the rule decided. */
inputs: MessageArgs,
};

/** An event as scripts get it. */
export type ClusterEvent = {
/** Its line in a trace. */
text: string,
/** Virtual time in ms. */
at: number,
/** The broker on which the event occurred, if any. */
broker: string | null,
/** The simulated client on which the event occurred, if any. */
client?: string,
/** The affected group, if any. */
group: string | null,
/** The command, request or timer that triggered the event. */
because: Cause,
/** The rule that applied. */
rule: RuleId, } & ({ "what": "brokerStarted" } | { "what": "brokerStopped" } | { "what": "brokerDrains" } | { "what": "brokerDisconnected" } | { "what": "brokerConnected" } | { "what": "brokerIsolated" } | { "what": "brokerRejoined" } | { "what": "brokerRegistered" } | { "what": "brokerDeregistered" } | { "what": "reportsQuiet",
/** The omitted groups, or empty for all. */
groups: Array<string>, } | { "what": "reportsTruthful" } | { "what": "controllerElected",
/** The controller epoch, which counts lease transitions. */
epoch: number | string, } | { "what": "recomputed",
/** The assignment version. */
version: number | string, } | { "what": "entryMinted",
/** The selected broker, or empty if no broker is alive. */
to: string,
/** Epoch of the entry. */
epoch: number, } | { "what": "entryRepicked",
/** Broker of the old entry. */
from: string,
/** The selected broker, or empty if no broker is alive. */
to: string,
/** Epoch of the entry. */
epoch: number, } | { "what": "entryRetired",
/** Broker of the old entry. */
from: string, } | { "what": "fileWritten",
/** Path below `__cluster`. */
path: string, } | { "what": "fileWriteFailed",
/** Path below `__cluster`. */
path: string, } | { "what": "fileRemoved",
/** Path below `__cluster`. */
path: string, } | { "what": "writesFail",
/** Path or `dir/*`. */
path: string, } | { "what": "writesWork",
/** Path or `dir/*`. */
path: string, } | { "what": "assignmentApplied",
/** Controller epoch of the file. */
epoch: number | string,
/** Version of the file. */
version: number | string, } | { "what": "assignmentRefused",
/** Why the file was rejected. */
reason: RejectionReason, } | { "what": "sourceSwapped" } | { "what": "groupCreated" } | { "what": "groupLost",
/** The new coordinator, if any. */
to: string | null,
/** Assignment version. */
version: number | string, } | { "what": "groupRelinquished",
/** Assignment version. */
version: number | string, } | { "what": "groupGained",
/** The previous coordinator, if any. */
from: string | null,
/** Assignment version. */
version: number | string, } | { "what": "joinRefused" } | { "what": "topicChanged",
/** Topic name. */
topic: string,
/** The partition count, or 0 if the topic was deleted. */
partitions: number, } | { "what": "answered",
/** Name or number of the request. */
request: string,
/** The API, or null for a closed connection. */
api: string,
/** The first error in the response. */
error: string,
/** The values on which the rule decided. */
inputs: MessageArgs, } | { "what": "parked",
/** Name or number of the request. */
request: string,
/** The API. */
api: string, } | { "what": "requestForgotten",
/** Name or number of the request. */
request: string,
/** The API. */
api: string, } | { "what": "stateChanged",
/** The old state. */
from: GroupState,
/** The new state. */
to: GroupState,
/** The generation after the transition. */
generation: number, } | { "what": "memberIdGiven",
/** The member id. */
member: string, } | { "what": "memberAdded",
/** The member id. */
member: string, } | { "what": "memberReplaced",
/** The previous member id. */
old: string,
/** The new member id. */
member: string, } | { "what": "memberRemoved",
/** The member id. */
member: string, } | { "what": "leaderChosen",
/** The leader's member id. */
member: string, } | { "what": "protocolChosen",
/** The protocol name. */
protocol: string, } | { "what": "joinPhaseEnds",
/** Virtual time in ms. */
by: number, } | { "what": "groupEpochBumped",
/** The new group epoch. */
epoch: number, } | { "what": "targetAssigned",
/** The assignment epoch. */
epoch: number,
/** The assignor's name. */
assignor: string, } | { "what": "memberReconciled",
/** The member id. */
member: string,
/** The member epoch. */
epoch: number,
/** The member's state. */
state: ReconciliationState,
/** The partitions that the member may consume. */
partitions: Array<EventOffset>,
/** The partitions that it must revoke. */
revoking: Array<EventOffset>, } | { "what": "staticMemberLeft",
/** The member id. */
member: string, } | { "what": "regexResolved",
/** The pattern. */
regex: string,
/** The matching topics. */
topics: Array<string>, } | { "what": "groupConverted",
/** The new type. */
to: GroupType, } | { "what": "offsetsStored",
/** Partitions and their offsets. */
offsets: Array<EventOffset>,
/** The producer id, if the offsets are pending in a transaction. */
producer: string | null, } | { "what": "offsetsRemoved",
/** The partitions. */
offsets: Array<EventOffset>, } | { "what": "transactionEnded",
/** The producer id. */
producer: string | null,
/** `true` if the transaction committed, `false` if it aborted. */
commit: boolean, } | { "what": "roundWithoutTimer" } | { "what": "offsetsIgnored" } | { "what": "offsetsUnstorable" } | { "what": "transactionChanged",
/** The transactional id. */
transaction: string,
/** Kafka's name of the old state. */
from: string,
/** Kafka's name of the new state. */
to: string,
/** The producer's epoch. */
epoch: number, } | { "what": "groupRemoved" } | { "what": "groupUnloaded" } | { "what": "groupLoaded",
/** The group state. */
state: GroupState,
/** The group's generation. */
generation: number, } | { "what": "offsetsLeaderChanged",
/** The partitions. */
partitions: Array<number>,
/** The new leader, if any. */
to: string | null, } | { "what": "clientStarted" } | { "what": "clientEnded" } | { "what": "clientFenced" } | { "what": "clientPaused" } | { "what": "clientResumed" } | { "what": "clientSubscribed" } | { "what": "topicsSeen" } | { "what": "coordinatorFound",
/** The coordinator. */
by: string, } | { "what": "coordinatorLost",
/** The previous coordinator. */
by: string, } | { "what": "clientCalled",
/** The responding broker. */
by: string,
/** The API. */
api: string, } | { "what": "clientRefused",
/** The responding broker. */
by: string,
/** The API. */
api: string,
/** The error name, or `DISCONNECTED` for a closed connection. */
error: string, } | { "what": "clientJoined",
/** The generation. */
generation: number,
/** Whether the client is the group leader. */
leads: boolean, } | { "what": "clientStateChanged",
/** The old state. */
from: string,
/** The new state. */
to: string,
/** The member epoch. */
epoch: number, } | { "what": "clientMisconfigured",
/** Kafka's name of the setting. */
setting: string,
/** Its value, which may be the default. */
value: number,
/** The session timeout, which the value must be below. */
sessionTimeoutMs: number, } | { "what": "clientAssignmentRejected",
/** The whole assignment. */
partitions: Array<EventOffset>, } | { "what": "clientOffsetMissing",
/** The partitions without one. */
partitions: Array<EventOffset>, } | { "what": "clientClosing" } | { "what": "clientLeft" } | { "what": "clientAssigned",
/** All partitions that the client now owns. */
partitions: Array<EventOffset>, } | { "what": "partitionsGivenUp",
/** The partitions. */
partitions: Array<EventOffset>, });

/** A kaas cluster at one moment. */
export type ClusterState = {
/** Virtual time in ms. */
at: number,
/** In slot order, and then those that `assignment.json` does not list. */
brokers: Array<BrokerView>,
/** Sorted by id. */
groups: (GroupView & Partial<GroupMembership>)[],
/** What `kafka-consumer-groups --list` shows: the groups that any broker lists. */
listed: Array<string>,
/** The pending timers, earliest first, without the intervals of the clock `auto`. */
next: Array<Deadline>,
};

/** A committed offset. */
export type CommittedOffset = {
/** Topic. */
topic: string,
/** Partition. */
partition: number,
/** The offset, decimal. */
offset: string,
/** Metadata committed with it. */
metadata: string | null,
};

/** How well the evidence supports a cause, best first. */
export type Confidence = "high" | "medium" | "low";

/** What only a group of the consumer protocol has. */
export type ConsumerGroup = {
type: GroupType,
/** Increases with every change that needs a new target assignment. It equals `generationId`. */
groupEpoch: number,
/** The group epoch for which the target assignment was computed. */
assignmentEpoch: number,
consumers: Array<ConsumerGroupMember>,
};

/** A member of such a group, as its coordinator sees it. Partitions are listed by topic name. */
export type ConsumerGroupMember = {
memberId: string,
/** The `group.instance.id` of a static member. */
instanceId: string | null,
clientId: string,
/** The member's protocol. A group has both kinds during an online migration. */
type: GroupType,
/** It is -2 while a static member has left and its partitions are reserved. */
memberEpoch: number,
state: ReconciliationState,
/** The partitions that it holds, including `revoking`. */
assignment: Record<string, number[]>,
/** The partitions that it must give up before its epoch advances. */
revoking: Record<string, number[]>,
/** The partitions that it holds once the group is Stable. */
targetAssignment: Record<string, number[]>,
};

/** One figure, with a value for each column. */
export type Cost = {
metric: Metric,
unit: "ms" | "partition-seconds" | "count",
label: string,
values: Array<CostValue>,
};

/** One side of a comparison. */
export type CostColumn = {
side: Side | null,
label: string,
};

/** A number or a range. */
export type CostValue = {
/** The number, or the low end of a range. Null if it is not known, which does not mean 0. */
number: number | null,
/** The high end of a range. */
upTo: number | null,
isLowerBound: boolean,
/** As the command prints it, which may be rounded. */
text: string,
};

/** The figures of an answer. Which rows there are depends on the result, and a missing one does not mean 0. */
export type Costs = {
/** Without columns, each row has one value. */
columns: Array<CostColumn>,
rows: Array<Cost>,
/** What the rows cover. */
caption: string | null,
/** Whether these are the costs of ignoring the steps. */
isAvoidable: boolean,
};

/** A minimal set of changes that gives the group another coordinator. */
export type Counterfactual = {
/** The changes, all of them needed. */
changes: Array<CounterfactualChange>,
/** The resulting coordinator, if any. */
coordinator: string | null,
/** A one-sentence summary. */
text: string,
};

/**
 * One change to the health of a broker or to the group's entry.
 *
 * A health change takes effect through a recompute. The group counts as reported if it is pinned
 * to a running broker.
 */
export type CounterfactualChange = { "kind": "health",
/** The broker. */
broker: string,
/** The new health. */
health: Health, } | { "kind": "drop-entry" } | { "kind": "add-entry",
/** The broker. */
broker: string, } | { "kind": "retarget-entry",
/** The new broker. */
broker: string,
};

/** What one verdict has read, lacks and assumes. */
export type Coverage = {
/** What was read and checked. */
read: Array<string>,
/** What the verdict needs, but is absent or was not understood. */
missing: Array<string>,
/** What was taken as given, or lies outside the verdict. */
assumed: Array<string>,
};

/** A pending timer of a broker. `Kind` is a `Timer` or, by default, its name. */
export type Deadline = {
/** The virtual time in ms at which the timer fires. */
at: number,
/** The broker that owns the timer. */
broker: string,
/** The kind of timer. */
what: string,
/** The affected group, if any. */
group: string | null,
/** The affected member, if any. */
member: string | null,
};

/** The controller's decision on one group's entry. */
export type Decision = {
/** The group id. */
groupId: string,
/** The kind of decision. */
decision: Verdict,
/** Broker of the previous entry. */
from: string | null,
/** Broker of the new entry. Empty if the entry was written while no broker was alive. */
to: string | null,
/** Epoch of the new entry. */
epoch: number | null,
/** Whether any broker reported the group. */
reported: boolean,
/**
 * The new health of the previous entry's broker. Null if it is unlisted or there was no
 * entry.
 */
health: Health | null,
/** The rule that decided. */
rule: RuleId,
};

/** A rolling deployment under each protocol. */
export type DeploymentComparison = {
answer: Answer,
/**
 * Eager, cooperative and consumer, in this order. With `compareStatic`, first with dynamic
 * members and then with static ones.
 */
outcomes: Array<DeploymentOutcome>,
/** Where the ranking by median turns. Null if it does not up to 1 s, and with `compareStatic`. */
turn: ProtocolTurn | null,
};

/**
 * The impact under one protocol, from the first stop to the end of the simulation.
 *
 * The deployment runs with several phases of the consumers' timers. Except for the range, the
 * fields describe the run with the median unconsumed time, or a run that did not recover.
 */
export type DeploymentOutcome = {
/** The protocol. */
protocol: RebalanceProtocol,
/** Whether the members are static. */
staticMembers: boolean,
/** Whether all consumers end up stable, with one owner for each partition. */
recovered: boolean,
/** The error that terminated a consumer, if any. */
error: string | null,
/** The time without a consumer, summed over all partitions. */
unconsumedMs: number,
/** The least `unconsumedMs` of all runs. */
minUnconsumedMs: number,
/** The greatest `unconsumedMs` of all runs. */
maxUnconsumedMs: number,
/** The largest share of one partition in `unconsumedMs`. */
worstPartitionMs: number,
/** The number of new generations or target assignments. */
rebalances: number,
/** How many partitions were revoked by consumers that kept running. */
revoked: number,
/** How often a partition was assigned to a different consumer. */
moved: number,
/** The text of the scenario that was run. */
scenario: string,
repeatedRecords: number | null,
};

/** What got better or worse. */
export type DesignDifference = {
/** `offsets`, `guarantee`, `upgrade`, `extra-reads`, `refused-commits`, or the `measure` of an event's row. */
code: string,
/** The id of its situation, guarantee or event, if it has one. */
subject: string | null,
/** `same` is a fault that the design leaves, and `unknown` a known cost whose size was not compared. */
side: DesignSide,
/** If the design has several changes, the rules that cause it alone. */
causes: Array<string>,
text: string,
};

/** What one event costs under kaas and under the design. */
export type DesignEvent = {
event: DesignEventId,
title: string,
rows: Array<DesignRow>,
/** Why the event could not be simulated. It then has no rows. */
problem: string | null,
};

export type DesignEventId = "crash" | "second-crash" | "rolling-restart" | "add-broker" | "remove-broker";

/** One guarantee under kaas and under the design. */
export type DesignGuarantee = {
/** Its id, as in `explore`. */
guarantee: string,
sentence: string,
kaas: DesignVerdict,
design: DesignVerdict,
trend: DesignTrend,
/** If the design has several changes, the rules that cause this trend alone. */
causes: Array<string>,
};

/** A design beside kaas, on one cluster. */
export type DesignReview = {
answer: Answer,
/** Present with the option `failOn`. */
gate?: Gate,
/** How the design differs from kaas. */
changes: Array<DesignRuleChange>,
/** The most important one comes first. */
differences: Array<DesignDifference>,
/** What happens to stored offsets under kaas, under each repair, and under the design. */
situations: Situations,
events: Array<DesignEvent>,
/** Those that differ come first, and then those that both designs break. */
guarantees: Array<DesignGuarantee>,
/** How far the guarantees were searched. */
searched: string | null,
/** Null without a change. */
upgrade: DesignUpgrade | null,
/** The changes that have no effect. */
remarks: Array<string>,
};

/** One cost of an event. Lower is better. */
export type DesignRow = {
measure: Metric,
label: string,
kaas: DesignValue,
design: DesignValue,
trend: DesignTrend,
/** If the design has several changes, the rules that cause this trend alone. */
causes: Array<string>,
};

/** A rule or timer, and its value. */
export type DesignRuleChange = {
rule: string,
value: string,
name: string,
};

/** How a design stands beside kaas in one respect. */
export type DesignSide = "better" | "worse" | "same" | "unknown";

/** How a design compares with kaas. */
export type DesignTrend = "better" | "same" | "worse";

/** The cluster's groups on which a broker with the old rules and one with the new disagree. */
export type DesignUpgrade = {
disputedGroups: number,
text: string,
};

/** A count, or a time in milliseconds. */
export type DesignValue = {
number: number | null,
/** The same for 2,000 generated groups, as a percentage of their number. It decides the trend. A snapshot has none. */
percent: number | null,
text: string,
};

/** Whether a design keeps a guarantee. */
export type DesignVerdict = {
/** Whether no searched order of events breaks it. */
holds: boolean,
text: string,
/** The events of the shortest counterexample. */
steps: Array<string>,
/** A scenario that plays them and fails. */
scenario: string | null,
};

/** One cause in one group. */
export type Diagnosis = {
answer: Answer,
/** Null if the lines name no group. */
groupId: string | null,
cause: CauseId,
/** The member id, instance id or client id that the evidence names most often. */
member: string | null,
confidence: Confidence,
/** The group's coordinator according to a volume or table. */
coordinator: string | null,
/** The number of lines that show the cause, of which `evidence` is a selection. */
occurrences: number,
evidence: Array<LogLine>,
consequences: Array<LogLine>,
/** A scenario with the same symptom, for `runScenario`. If it is null, the last note of the answer says why. */
scenario: object | null,
replay: Replay | null,
};

/** What logs, settings and snapshots show. */
export type DiagnosisReport = {
answer: Answer,
/** Only `healthy` means that the input has no known fault; an empty list of diagnoses does not. */
status: DiagnosisStatus,
/** That of the command: 0 to go on, 1 for a cause or an answer that says to act, and 2 if the input does not tell. */
exitCode: number,
/** Most important first. */
diagnoses: Array<Diagnosis>,
/** Symptoms without a cause, and warnings and errors of Kafka clients that no rule explains. */
unexplained: Array<LogRemark>,
/**
 * The 20 commonest templates among the lines of Kafka's clients and coordinators that no rule knows (`unknown-line`).
 * They rule out `healthy`. The program's 20 commonest other warnings and errors follow (`unknown-other-line`), which do not.
 */
unknownLines: Array<LogRemark>,
coverage: Coverage,
/** Lines that look alarming but are normal. */
harmless: Array<LogRemark>,
/** Limits that were reached, and the state of volumes and tables. */
notes: Array<string>,
groups: Array<string>,
files: Array<FileSummary>,
/** At most 500 events of all files in order of time. */
timeline: Array<TimelineEntry>,
};

/** The overall result. */
export type DiagnosisStatus = "diagnosed" | "healthy" | "inconclusive" | "unrecognized";

/** The comparison of snapshots of either system. */
export type Diff = KaasDiff | KafkaDiff;

/** What each snapshot lacks. A group that is absent from such a snapshot may still exist. */
export type DiffGaps = {
/** What the snapshot of the first volume lacks. */
before: Array<string>,
/** What the snapshot of the second volume lacks. */
after: Array<string>,
};

/** Counts of a diff. */
export type DiffTotals = {
/** Groups in either volume. */
groups: number,
/** Groups that change coordinator. */
moved: number,
/** Groups that keep their coordinator. */
stayed: number,
/** Groups only in the first volume. */
onlyBefore: number,
/** Groups only in the second volume. */
onlyAfter: number,
};

/** A simulated incident. */
export type Drill = {
/** The incident with the chosen fix. Null if none was chosen. */
fixed: FixedReplay | null,
/** Null until the cause is right or the fix works. */
solution: DrillSolution | null,
seed: number,
briefing: string,
/** What admin tools and logs show. */
observations: Array<Observation>,
/** Each id is that of an entry of the runbook. */
causes: Array<DrillChoice>,
fixes: Array<DrillChoice>,
/** Whether the named cause is right. Null if none was named. */
correct: boolean | null,
};

/** A cause or a fix to choose. */
export type DrillChoice = {
id: string,
text: string,
};

/** What happened, and what to do about it. */
export type DrillSolution = {
cause: CauseId,
explanation: Array<string>,
advice: Array<string>,
/** Says that no fix brings the skipped records back. Null if none were skipped. */
unrecovered: string | null,
scenario: object,
};

/** A group that has another coordinator than before the edit. */
export type EditMove = {
groupId: string,
/** Null if it had no coordinator. */
from: string | null,
/** Null if it has no coordinator. */
to: string | null,
/** What decides the new coordinator in kaas. Null in Apache Kafka. */
tier: Tier | null,
};

/** What `Cluster.edit` has done, once the cluster is at rest. */
export type Edited = {
/** Sorted by group id. A group that has moved away and back is not listed. */
moved: Array<EditMove>,
/** Only the brokers that have dropped a group. One that is killed or removed loses its memory without a sweep. */
swept: Array<Swept>,
answer: Answer,
};

/** The number of responses with one error. */
export type ErrorCount = {
/** The Kafka error name, or `DISCONNECTED` for a lost connection. */
error: string,
/** Number of responses. */
count: number,
};

/** How often a broker answered a request with an error, by Kafka's names. */
export type ErrorResponses = {
broker: string,
request: string,
/** It is `DISCONNECTED` if the connection broke. */
error: string,
times: number,
};

/** A topic partition with an optional offset. */
export type EventOffset = {
/** Topic name. */
topic: string,
/** The partition index. */
partition: number,
/** The offset, for events that carry one. */
offset: string | null,
};

/** One item of evidence. */
export type Evidence = {
/** Whether it supports or opposes the claim. */
supports: boolean, } & ({
/** The text of the scenario file. */
scenario: string, } | InvariantCheck | MovementCheck);

/** The brokers of a cluster. */
export type EvidenceBrokers = {
/** The ids of all brokers, including dead ones. */
brokers: Array<string>,
/** The ids of the live brokers. */
alive: Array<string>,
};

/** The coordinator of a group in either system. */
export type Explanation = KaasExplanation | KafkaExplanation;

/** The guarantees about ownership, in every order of events. */
export type Explored = {
/** The same for the guarantees about offsets. That search always has one group on two brokers, and ends early at 50,000 states. */
offsets: Search,
/** One sentence for each given rule that has no effect on the searches. */
remarks: Array<string>,
/** Null unless a rule is changed. */
againstKaas: AgainstKaas | null,
/** The release of kaas that was searched. */
version: KaasVersion,
/** Number of brokers. */
brokers: number,
/** Number of groups. */
groups: number,
/** Distinct states reached. */
states: number,
/** Transitions examined. */
changes: number,
/** Number of new states at each depth, starting at depth 0. */
levels: Array<number>,
/** Whether the state space is exhausted, so that the verdicts hold at any depth. */
isComplete: boolean,
/** One for each invariant. */
verdicts: Array<InvariantVerdict>,
};

/** An expectation that was not met, or a step that was rejected. */
export type Failure = {
/** The index of the step, from 0. */
step: number,
/** Virtual time in ms. */
at: number,
/** The kind of step, such as `expectOwner`. */
kind: string,
differences: Array<FailureDifference>,
/** The whole observed value. */
actual: unknown,
};

export type FailureDifference = {
path: string,
expected: unknown,
got: unknown,
};

/** What an input contains. */
export type FileKind = "log" | "settings" | "table" | "volume" | "unknown";

/** A summary of an offsets file. */
export type FileReport = {
/** Relative to `__cluster`. */
path: string,
/** Whether kaas loads the file. If not, both counts are 0. */
loads: boolean,
/** Number of distinct keys. */
keysInFile: number,
/** Keys under which OffsetFetch finds an offset. */
reachableOffsets: number,
};

/** What was read of one input. */
export type FileSummary = {
/** The input's name. */
name: string,
/** What it contains. */
kind: FileKind,
/** The number of lines. */
lines: number,
/** The number of known messages and settings. */
recognized: number,
/** The number of errors that have nothing to do with Kafka's clients. They are not judged. */
otherErrors: number,
/** The number of lines of Kafka's clients and coordinators that are neither normal nor an event. */
unknown: number,
/** Why it was not checked completely. */
problem: string | null,
};

/** Something wrong or odd at one place. */
export type Finding = {
/** The name that the command prints, and that `--explain` and `ignore` take. Later versions add names. */
code: FindingCode,
severity: Severity,
/** The file, which for a volume is relative to `__cluster`. */
file: string,
/** The JSON path of the value, such as `$.consumerGroups[3].broker`. */
path: string | null,
/** From 1. */
line: number | null,
/** In characters, from 1. */
column: number | null,
message: string,
/** What to do about it. */
advice: string,
/** The affected groups. */
groups: Array<string>,
/** The affected partitions of `__consumer_offsets`, for a finding that is about some. */
partitions: Array<number> | null,
/** The values that `message` names. */
args: MessageArgs,
};

/** The same incident after one change. */
export type FixedReplay = {
/** The change. */
change: string,
/** The scenario file. */
scenario: object,
/** Whether the symptom is gone and no consumer has failed. */
resolved: boolean,
/** Whether that outcome depends on assumed durations or settings. */
assumed: boolean,
/** The impact. */
measures: ReplayMeasures,
/** The outcome, and the measures that changed. */
difference: string,
};

/** The modelled system. */
export type Flavor = "kafka" | "kaas";

/** Whether a pipeline may go on. */
export type Gate = {
/** The result. */
status: GateStatus,
/** The exit code of the command. */
exitCode: number,
/** The lowest severity that fails. */
severity: Severity | null,
/** Why it has not passed. */
reasons: Array<string>,
/** What the result rests on. */
coverage: Coverage,
};

/** Whether the conditions hold, worst first. */
export type GateStatus = "failed" | "unknown" | "passed";

export type GroupImpact = {
groupId: string,
repeatedRecords: number | null,
skippedRecords: number | null,
/** Further records that a consumer's crash may have skipped. */
recordsAtRisk: number | null,
/** The time without a consumer, summed over all partitions. */
unconsumedMs: number,
};

/** A group's state and membership on its coordinator. */
export type GroupMembership = {
/** The group state. */
state: string,
/** The number of completed join phases. */
generationId: number,
/** The most recent protocol type in a JoinGroup request, or empty. */
protocolType: string,
/** The selected protocol, or empty. */
protocolName: string,
/** The leader's member id, or empty. */
leader: string,
/** The member ids, sorted. */
members: Array<string>,
};

/** The state of a group. It prints as Kafka's name, and sorts by that name. */
export type GroupState = "Assigning" | "CompletingRebalance" | "Dead" | "Empty" | "PreparingRebalance" | "Reconciling" | "Stable";

/**
 * One group in two sets of tables. Counts are in records, over the partitions with a committed
 * offset in both, and null if there are none.
 */
export type GroupTrend = {
/** The group. */
groupId: string,
/** What its offsets did. */
trend: Trend,
/** The lag in the first tables. */
lagBefore: number | null,
/** The lag in the second. */
lagAfter: number | null,
/** How far the committed offsets have advanced. */
consumed: number | null,
/** How far the log end offsets have advanced. */
produced: number | null,
/** The time between the two tables. */
intervalMs: number | null,
/** The time after the second table until the lag is gone, if both rates stay the same. */
secondsLeft: number | null,
/** The partitions that are left out, because one table has no committed offset for them. */
partitionsNotCompared: number,
};

/** The protocol of a group or of one of its members. */
export type GroupType = "classic" | "consumer";

/** A summary of one group. It also has the fields of `GroupMembership` while its coordinator has it in memory. */
export type GroupView = {
/** Group id. */
id: string,
/** The coordinator that a client finds, by the newest assignment that a running broker has loaded. */
coordinator: string | null,
/** Whether the group is pinned or placed by hash. */
tier: Tier,
/** The broker that hash placement selects, ignoring entries. */
hashCoordinator: string | null,
/** The group's hash slot, or null if there are no slots. */
slot: number | null,
/** The epoch of the group's entry, if it is pinned. */
epoch: number | null,
/** The brokers that hold the group in memory. */
residentOn: Array<string>,
};

/** One kind of harm. */
export type Harm = {
/** The codes of its problems, or its cause in a log. Later versions add names. */
kinds: Array<string>,
tone: Tone,
/** In words such as "Act now". A repair that a restore must wait for is as urgent as the restore. */
urgency: string,
/** A few words, such as "Offset lost". */
label: string,
/** What its steps achieve, such as "Bring the brokers back". */
repair: string,
/** What is affected, by name or with a count. */
facts: Array<string>,
};

/** The health of a broker. Hash routing selects only `Alive` brokers. */
export type Health = "alive" | "draining" | "dead";

/** What one entry has exempted. */
export type Ignored = {
entry: string,
/** The exempted subjects, each written as the entry that matches it exactly. */
matches: Array<string>,
};

/**
 * The impact on simulated consumers, from the start of the run. Records are counted only in a group all of whose consumers
 * were started with the same `producedPerSecond`. Give them `recordsPerSecond` and `autoCommitIntervalMs` too.
 */
export type Impact = {
/**
 * Null unless some coordinators are down and will not be replaced without a further step. The consumers of their groups then
 * keep their partitions but cannot commit or rebalance, so the numbers can be 0.
 */
noFailover: NoFailover | null,
/** The virtual time up to which it is counted. */
countedUntilMs: number,
/** Sorted by id. */
groups: Array<GroupImpact>,
repeatedRecords: number | null,
skippedRecords: number | null,
/** Further records that a consumer's crash may have skipped. */
recordsAtRisk: number | null,
/** The time without a consumer, summed over all partitions. */
unconsumedMs: number,
};

/** A search of all event orders in a cluster with three brokers and two groups. */
export type InvariantCheck = {
/** The id of the invariant. */
invariant: string,
/** The rule variants that differ from the default, as in a scenario's `rules`. */
rules?: DesignRules, } & ({ "holds": number } | { "breaks": number });

/** Whether an invariant holds in all states that were reached. */
export type InvariantVerdict = {
/** Id of the invariant. */
invariant: string,
/** The statement of the invariant. */
sentence: string,
/** The events of a shortest counterexample; empty if the invariant holds. */
steps: Array<string>,
/**
 * A scenario that replays the counterexample and fails on its final assertion. Null if the
 * violation exists only between loading an assignment and sweeping, which is one step in a
 * scenario.
 */
scenario: string | null,
/** If it holds within the bounds: the number of events after which [a deeper search](Report::noting) breaks it. */
brokenAfter: number | null,
};

/** The comparison of volumes. */
export type KaasDiff = {
system: "kaas",
/** Every move between neighbouring snapshots, in their order and then by group. */
moved: Array<KaasMove>,
/** Between the two snapshots of `pair`, sorted by id. Null if brokers would reject the assignment of either. */
changedBrokers: Array<BrokerChange> | null,
/** The same for the pins. A group can stay where it is although its pin changes. */
changedPins: Array<PinChange> | null,
answer: Answer,
/** Whether to go on, under the given conditions. */
gate: Gate,
/** The indexes of the two snapshots: the first and the last, unless two neighbours fare worse. */
pair: [number, number],
/** What the condition `"worse"` has found, worst first. Null without that condition. */
problems: Array<StepProblem> | null,
/** What is new, but stops nothing. Null likewise. */
changes: Array<StepProblem> | null,
/** Offsets that the second snapshot no longer has, also because their group or topic was deleted. */
lostOffsets: Array<OffsetChange>,
/** Offsets that are lower in the second snapshot. */
resetOffsets: Array<OffsetChange>,
/** Groups whose offsets a snapshot lacks. They may have lost some too, so test `gate` and not only the lists. */
groupsNotCompared: Array<string>,
/** Groups that only the first snapshot has. */
onlyBefore: Array<string>,
/** Groups that only the second snapshot has. */
onlyAfter: Array<string>,
/** Of the two snapshots of `pair`. In a series, `moved` can have more moves. */
totals: DiffTotals,
/** What each snapshot lacks. A group that is absent from such a snapshot may still exist. */
gaps: DiffGaps,
/** Whether the second snapshot is older than the first. No offsets are then compared. */
reversed: boolean,
/** Present with the option `restore`. */
restore?: Restore,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
};

/** An incident that real kaas has had. */
export type KaasDrill = {
flavor: "kaas",
/** What the evidence shows if the named cause is the right one. Null if none was named. */
sign: string | null,
/** The incident with the chosen actions. Null if none were given. */
outcome: KaasDrillOutcome | null,
/** Null until the actions resolve the incident. */
solution: KaasDrillSolution | null,
seed: number,
briefing: string,
/** What admin tools and logs show. */
observations: Array<Observation>,
/** Each id is that of an entry of the runbook. */
causes: Array<DrillChoice>,
fixes: Array<DrillChoice>,
/** Whether the named cause is right. Null if none was named. */
correct: boolean | null,
};

/** What the chosen actions have done. */
export type KaasDrillOutcome = {
/** Whether the group commits, no record stays skipped, and the controller stays. */
resolved: boolean,
verdict: string,
/** On actions that did nothing, or that the model cannot run. */
remarks: Array<string>,
skipped: number,
repeated: number,
scenario: object,
};

/** What the product answers about the evidence, with its steps. */
export type KaasDrillSolution = {
cause: string,
answer: Answer | null,
};

/** The coordinator of a group in kaas. */
export type KaasExplanation = {
system: "kaas",
answer: Answer,
/** The FNV-1a hash of the id. Null with `redact`, because it would confirm a guessed id. */
hash: number | null,
/** The findings that affect the group, worst first. */
findings: Array<Finding>,
/** The group. */
groupId: string,
/** Whether an entry or the hash selects the coordinator. */
tier: Tier,
/** The coordinator, if any, regardless of its health. */
coordinator: string | null,
/** Whether the coordinator is alive or draining. */
served: boolean,
/** The coordinator's health; null if it is not listed. */
health: Health | null,
/** The coordinator that the group would have without an entry. */
hashCoordinator: string | null,
/** Whether both tiers name the same broker, so that losing the entry would move nothing. */
agrees: boolean,
/** Hash modulo the divisor; null without brokers. */
slot: number | null,
/** The broker that the hash selects when all brokers are alive. */
preferred: string | null,
/** Assignment version; serialized as a decimal string from 2^53. */
assignmentVersion: number | string,
/** The steps of the lookup, in order. */
steps: { code: string; args: MessageArgs; text: string; rule: RuleId }[],
/** Every minimal change that would give another coordinator, each verified by computing it. */
counterfactual: Array<Counterfactual>,
/** `false` if there are too many brokers to search. */
counterfactualSearched: boolean,
};

/** A consumer group with its coordinator and committed offsets. */
export type KaasGroupReport = {
/** Group id. */
groupId: string,
/** The coordinator, regardless of its health. */
coordinator: string | null,
/** Whether the coordinator is listed as alive or draining. */
served: boolean,
/** Whether an entry or the hash selected the coordinator. */
tier: Tier,
/** Number of entries for this group in `assignment.json`. */
entries: number,
/** The coordinator that the group would have without an entry. */
hashCoordinator: string | null,
/** The broker that the hash selects when all brokers are alive. */
preferred: string | null,
/** The group's offsets file, if any. */
file: FileReport | null,
/** The offsets that OffsetFetch finds, sorted by the bytes of `topic/partition`. */
offsets: Array<CommittedOffset>,
/** False if its file is unreadable, or missing from a partial snapshot. `offsets` is then empty although it may have some. */
offsetsKnown: boolean,
/** When its file was last written, in RFC 3339. Null without a file, or if the snapshot has not kept the times. */
lastCommitAt: string | null,
/** Codes of the findings about this group, sorted, each once. */
kinds: FindingCode[],
};

/** A move in kaas, with the assignment of the snapshot that shows it. An earlier version since the last snapshot may have caused it. */
export type KaasMove = {
/** A decimal string beyond 2^53. Null if brokers reject the assignment. */
assignmentVersion: number | string | null,
/** When the controller wrote it, in RFC 3339. */
generatedAt: string | null,
/** The index of the first snapshot that shows it. */
snapshot: number,
/** When that snapshot was taken, or else the time of its last write, in RFC 3339. */
snapshotTime: string | null,
groupId: string,
/** Null if it had no coordinator. */
from: string | null,
/** Null if it has no coordinator. */
to: string | null,
/** What decides the new coordinator in kaas. Null in Apache Kafka. */
tier: Tier | null,
/** The stable code of the reason. */
code: string,
/** The values that `reason` names. */
args: MessageArgs,
reason: string,
rule: RuleId,
};

/** The plan for kaas. */
export type KaasPlan = {
system: "kaas",
steps: Array<KaasPlanStep>,
/** The same changes under each faulty variant of a rule. */
wrong: Array<WrongPlan>,
/** The order of a restart that moves least. Null unless the first change restarts several batches, and if the search is too large. */
order: PlanOrder | null,
answer: Answer,
/** Whether the plan may begin at once, and is within its limits. */
gate: Gate,
/** The result of the gate in the words of a restart. */
verdict: PlanVerdict,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
/** The number of groups. */
groups: number,
/** The groups that end on another broker. */
moved: Array<Move>,
/** The moves of all steps together. A group that leaves and returns counts twice. */
moves: number,
/** The groups that move in at least one step. */
touched: number,
/** Before the first step. */
load: Array<Load>,
/** The impact of all steps on the consumers. */
bill: PlanBill,
};

/** One step in kaas. */
export type KaasPlanStep = {
/** That of the assignment after it; a decimal string beyond 2^53. */
version: number | string | null,
code: "plan-down" | "plan-drain" | "plan-back" | "plan-add" | "plan-remove" | "plan-rule",
/** What is done. */
action: string,
/** To which brokers. It is empty if a rule changes. */
brokers: Array<string>,
/** Sorted by the bytes of their ids. */
moved: Array<Move>,
/** The groups without a working coordinator after it. */
unserved: number,
/** After it. */
load: Array<Load>,
/** Its impact on the consumers. */
bill: PlanBill,
};

/** The report on a kaas volume. */
export type KaasReport = {
system: "kaas",
/** The release that it is judged as. Null if that is not known, so that the problems of both count. */
kaasVersion: KaasVersion | null,
/** When the snapshot was taken, or else the time of its last write, in RFC 3339. */
snapshotTime: string | null,
/** The given or inferred number of transaction slots. */
transactionSlots: number | null,
/** Whether brokers accept assignment.json. If not, no group has a known coordinator. */
assignmentAccepted: boolean,
/** It is a decimal string beyond 2^53, as is `controllerEpoch`. */
assignmentVersion: number | string | null,
controllerEpoch: number | string | null,
/** The broker that wrote the assignment. */
controller: string | null,
/** When it did, in RFC 3339. */
generatedAt: string | null,
/** In the order of their slots. */
brokers: Array<BrokerReport>,
/** Every group that has a pin or a file, sorted by the bytes of its id. */
groups: Array<KaasGroupReport>,
/** Every transaction in a slot that kaas reads, sorted by the bytes of its id. */
transactions: Array<TransactionReport>,
totals: Totals,
answer: Answer,
/** Whether to go on, under the given conditions. */
gate: Gate,
verdict: SnapshotVerdict,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
/** Worst first: errors, warnings and notes, each in the order of their harm. */
findings: Array<Finding>,
};

/** A release of kaas. The default is the newest. */
export type KaasVersion = "0.3.7" | "0.3.63" | "0.3.68";

/** A broker of Apache Kafka. */
export type KafkaBrokerReport = {
health: Health | null,
/** The broker id. */
id: string,
/** The groups that it coordinates. */
groups: number | null,
/** The offsets partitions that it leads. */
leaders: number | null,
/** The offsets partitions of which it is the preferred leader. */
preferred: number | null,
/** The offsets partitions of which it holds a replica. */
replicas: number | null,
/** The online offsets partitions that have it in their ISR. */
inSync: number | null,
};

export type KafkaBrokerView = {
id: string,
up: boolean,
};

/** An Apache Kafka cluster at one moment. */
export type KafkaClusterState = {
/** Virtual time in ms. */
at: number,
brokers: Array<KafkaBrokerView>,
groups: (KafkaGroupView & Partial<LoadedGroup & ConsumerGroup>)[],
/** The pending timers, earliest first. */
next: Array<Deadline>,
};

/** The comparison of Apache Kafka's tables. */
export type KafkaDiff = {
system: "kafka",
/** Every move between neighbouring snapshots that both show the coordinator, in their order and then by group. */
moved: Array<SeenMove>,
/** Worst trend and largest lag first. */
groups: Array<GroupTrend>,
answer: Answer,
/** Whether to go on, under the given conditions. */
gate: Gate,
/** The indexes of the two snapshots: the first and the last, unless two neighbours fare worse. */
pair: [number, number],
/** What the condition `"worse"` has found, worst first. Null without that condition. */
problems: Array<StepProblem> | null,
/** What is new, but stops nothing. Null likewise. */
changes: Array<StepProblem> | null,
/** Offsets that the second snapshot no longer has, also because their group or topic was deleted. */
lostOffsets: Array<OffsetChange>,
/** Offsets that are lower in the second snapshot. */
resetOffsets: Array<OffsetChange>,
/** Groups whose offsets a snapshot lacks. They may have lost some too, so test `gate` and not only the lists. */
groupsNotCompared: Array<string>,
/** Groups that only the first snapshot has. */
onlyBefore: Array<string>,
/** Groups that only the second snapshot has. */
onlyAfter: Array<string>,
/** Of the two snapshots of `pair`. In a series, `moved` can have more moves. */
totals: DiffTotals,
/** What each snapshot lacks. A group that is absent from such a snapshot may still exist. */
gaps: DiffGaps,
/** Whether the second snapshot is older than the first. No offsets are then compared. */
reversed: boolean,
/** Present with the option `restore`. */
restore?: Restore,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
};

/** The coordinator of a group in Apache Kafka. */
export type KafkaExplanation = {
system: "kafka",
answer: Answer,
/** The group id. */
groupId: string,
/** The id of the coordinator; null if it is unknown or there is none. */
coordinator: string | null,
/** Whether the offsets partition can be written; null if the tables do not show it. */
served: boolean | null,
/** The error that the group's consumers get if the offsets partition cannot be written. */
error: string | null,
/** Java's `hashCode` of the id; null after redaction, as it would confirm a guessed id. */
hash: number | null,
/** The offsets partition. */
partition: number,
/** The number of offsets partitions. */
partitions: number,
/** What the tables say about the group, if they name it. */
group: KafkaGroupState | null,
/** Where its lag is. */
lag: Lag | null,
/** The calculation. */
steps: Array<KafkaLookupStep>,
/** The findings about the group or its offsets partition. */
findings: Array<Finding>,
};

/** A group of Apache Kafka. */
export type KafkaGroupReport = {
/** Sorted by the bytes of `topic/partition`. */
offsets: Array<CommittedOffset>,
/** False if the tables may lack some of its offsets. */
offsetsKnown: boolean,
/** The `code` of each finding that names it, sorted. */
kinds: FindingCode[],
/** The group id. */
groupId: string,
/** Its offsets partition. */
partition: number | null,
/** The id of its coordinator. */
coordinator: string | null,
/** Whether its offsets partition can be written. */
served: boolean | null,
/** `Classic`, `Consumer` or `Streams`. */
type: string | null,
/** Its state. */
state: string | null,
/** Its assignor. */
assignor: string | null,
/** The number of members. */
members: number | null,
/** The total lag in records. */
lag: number | null,
/** The partitions of unknown lag. If there are any, `lag` is a lower bound. */
partitionsWithoutLag: number,
/** Whether some of its rows could not be read, which also makes `lag` a lower bound. */
isPartial: boolean,
};

/** A group. A value is null without the table that shows it. */
export type KafkaGroupState = {
/** The group id. */
groupId: string,
/** Its offsets partition. */
partition: number | null,
/** The id of its coordinator. */
coordinator: string | null,
/** Whether its offsets partition can be written. */
served: boolean | null,
/** `Classic`, `Consumer` or `Streams`. */
type: string | null,
/** Its state. */
state: string | null,
/** Its assignor. */
assignor: string | null,
/** The number of members. */
members: number | null,
/** The total lag in records. */
lag: number | null,
/** The partitions of unknown lag. If there are any, `lag` is a lower bound. */
partitionsWithoutLag: number,
/** Whether some of its rows could not be read, which also makes `lag` a lower bound. */
isPartial: boolean,
};

/** It also has the fields of `LoadedGroup` while its coordinator has it in memory. */
export type KafkaGroupView = {
id: string,
/** The leader of its offsets partition, if that has one. */
coordinator: string | null,
/** Its partition of `__consumer_offsets`. */
partition: number,
};

/** One step of the calculation. */
export type KafkaLookupStep = {
/** The step as a sentence. */
text: string,
};

/** The plan for Apache Kafka. */
export type KafkaPlan = {
system: "kafka",
steps: Array<KafkaPlanStep>,
answer: Answer,
/** Whether the plan may begin at once, and is within its limits. */
gate: Gate,
/** The result of the gate in the words of a restart. */
verdict: PlanVerdict,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
/** The number of groups. */
groups: number,
/** The groups that end on another broker. */
moved: Array<Move>,
/** The moves of all steps together. A group that leaves and returns counts twice. */
moves: number,
/** The groups that move in at least one step. */
touched: number,
/** Before the first step. */
load: Array<Load>,
/** The impact of all steps on the consumers. */
bill: PlanBill,
};

/** One step in Apache Kafka. */
export type KafkaPlanStep = {
/** The described partitions that it leaves in a worse state. One is `lost` if all its replicas are removed. */
unavailable: Array<UnavailablePartition>,
code: "plan-down" | "plan-drain" | "plan-back" | "plan-add" | "plan-remove" | "plan-rule",
/** What is done. */
action: string,
/** To which brokers. It is empty if a rule changes. */
brokers: Array<string>,
/** Sorted by the bytes of their ids. */
moved: Array<Move>,
/** The groups without a working coordinator after it. */
unserved: number,
/** After it. */
load: Array<Load>,
/** Its impact on the consumers. */
bill: PlanBill,
};

/** The report on an Apache Kafka cluster. A value is null if the tables do not show it. */
export type KafkaReport = {
system: "kafka",
totals: KafkaTotals,
/** Where the lag is. */
lag: Lag | null,
/** The files that were read. */
files: Array<string>,
brokers: Array<KafkaBrokerReport>,
groups: Array<KafkaGroupReport>,
answer: Answer,
/** Whether to go on, under the given conditions. */
gate: Gate,
verdict: SnapshotVerdict,
/** Present with the option `ignore`. */
ignored?: Array<Ignored>,
/** Worst first: errors, warnings and notes, each in the order of their harm. */
findings: Array<Finding>,
};

/** The counts of a report. */
export type KafkaTotals = {
/** The groups without a working coordinator. Above 0, it can be a lower bound. */
unserved: number | null,
/** Groups that the tables name. */
groups: number,
/** Errors. */
errors: number,
/** Warnings. */
warnings: number,
/** Notes. */
infos: number,
};

/** The lag of some groups in records. Each list has the 20 largest lags above 0, largest first. */
export type Lag = {
/** The sum over all partitions whose lag is known. */
total: number,
/** Whether other partitions may add to it. */
isLowerBound: boolean,
/** By group and topic. */
topics: Array<TopicLag>,
/** By group and partition. */
partitions: Array<PartitionLag>,
/** By member. */
members: Array<MemberLag>,
};

/** A partition whose offset is not restored. */
export type LeftOut = {
groupId: string,
topic: string,
partition: number,
reason: Obstacle,
};

/** The number of groups that a broker coordinates. */
export type Load = {
broker: string,
groups: number,
};

/** A group in a broker's memory. Under the consumer protocol (KIP-848), it also has the fields of `ConsumerGroup`. */
export type LoadedGroup = {
state: GroupState,
generationId: number,
protocolType: string | null,
protocolName: string | null,
/** The leader's member id. */
leader: string | null,
/** The member ids. */
members: Array<string>,
/** The committed offsets by `topic/partition`. Unlike other offsets these are numbers, which are exact up to 2^53. */
offsets: Record<string, number>,
/** The offsets of open transactions, by producer id. */
pendingOffsets: Record<string, Record<string, number>>,
};

/** A place in an input. */
export type LogLine = {
/** The input's name. */
file: string,
/** The line number, from 1. */
line: number,
/** The logged time, converted to UTC if it has a zone. */
time: string | null,
/**
 * What Markdown and JSON have as its text. Of a line that neither Kafka nor a client wrote, that is only the logger and
 * the recognized part.
 */
text: string,
};

/** A statement about similar lines. */
export type LogRemark = {
/** Null if the lines name no group. */
groupId: string | null,
/** The statement. */
text: string,
/** The stable code of the statement. */
code: string,
/** The number of lines. */
count: number,
/** The first of them. */
example: LogLine,
/** The protocol error that the lines name, such as `OFFSET_METADATA_TOO_LARGE`. */
error: string | null,
/** The earliest and the latest time of the lines, if they differ. */
span: [string, string] | null,
};

/** The partitions assigned to one member. */
export type MemberAssignment = {
/** Member id. */
memberId: string,
/** Number of assigned partitions. */
count: number,
/** Number of assigned partitions that the member already owned. */
kept: number,
/** Number of previously owned partitions that the member loses. */
lost: number,
/** The assigned partitions, by topic. */
topics: Array<TopicPartitions>,
};

/** The lag of one member's partitions. */
export type MemberLag = {
/** The group. */
groupId: string,
/** The member. */
memberId: string,
/** The number of its partitions with a lag. */
partitions: number,
/** Their lag. */
lag: number,
};

/** A group whose coordinator has changed. */
export type Move = {
groupId: string,
/** Null if it had no coordinator. */
from: string | null,
/** Null if it has no coordinator. */
to: string | null,
/** What decides the new coordinator in kaas. Null in Apache Kafka. */
tier: Tier | null,
/** The stable code of the reason. */
code: string,
/** The values that `reason` names. */
args: MessageArgs,
reason: string,
rule: RuleId,
};

/** A comparison of hash placement before and after a change of brokers. */
export type MovementCheck = {
/** The number of groups, named `group-0`, `group-1` and so on. */
groups: number,
/** The brokers before the change. */
before: EvidenceBrokers,
/** The brokers after the change. */
after: EvidenceBrokers,
/** The expected number of groups that change coordinator. */
moved: number,
};

/** The groups that get no coordinator. */
export type NoFailover = {
groups: Array<string>,
/** Names the remedy. */
message: string,
};

/** One source of evidence, as a table. */
export type Observation = {
/** A stable kebab-case id. */
id: string,
/** The heading. */
title: string,
/** The column names, in the style of Kafka's admin tools. */
columns: string[],
/** The cells. */
rows: Array<Array<string>>,
};

export type Obstacle = "topic-deleted" | "topic-recreated" | "log-truncated" | "not-in-first-copy" | "group-unknown" | "ignored";

/** One partition's committed offset in both snapshots. */
export type OffsetChange = {
groupId: string,
topic: string,
partition: number,
before: string,
after: string | null,
};

/** A consumer counts as reading what it holds, also while it is paused. */
export type PartitionBill = {
/** As `topic/number`. */
partition: string,
/** The time without a consumer. The wait for a first consumer is left out if it ends in the group's first 10 s. */
unreadMs: number,
/** The time in which several consumers read it at once. */
contestedMs: number,
/** How often another consumer began to read it. */
moved: number,
/** How often the consumer that had given it up got it back. */
returned: number,
};

/** A group's lag in one partition. */
export type PartitionLag = {
/** The group. */
groupId: string,
/** The topic. */
topic: string,
/** The partition. */
partition: number,
/** Its owner, if it has one and the table shows it. */
memberId: string | null,
/** Its lag. */
lag: number,
};

/** How a partition fails, mildest first. */
export type PartitionState = "below-min-isr" | "offline" | "lost";

/** A pin that was added, removed or given another broker. */
export type PinChange = {
groupId: string,
/** Null if the group had no pin. */
from: string | null,
/** Null if it no longer has one. */
to: string | null,
};

/** The plan for a cluster of either system. */
export type Plan = KaasPlan | KafkaPlan;

/** The estimated impact on the consumers of all affected groups. */
export type PlanBill = {
/** Active groups that rejoin at a new coordinator. */
rebalances: number,
/** The rebalances that `unownedSeconds` omits, because the group's partitions are unknown. */
unmeasuredRebalances: number,
/** Error responses, by error. */
refusals: Array<ErrorCount>,
/** Partition-seconds unconsumed, rounded up. */
unownedSeconds: number,
/** The longest time from a broker change until a group is Stable again, rounded up. */
recoverySeconds: number,
};

/** Whether a restart can go ahead. */
export type PlanDecision = "go" | "no-go" | "unknown";

/** The restart order with the fewest moves. */
export type PlanOrder = {
/** The brokers in restart order. The requested order wins ties. */
brokers: Array<string>,
/** Total moves over all steps. */
moves: number,
/** Whether all permutations were tried, rather than only the orders by slot and by load. */
exhaustive: boolean,
/** A one-sentence summary. */
text: string,
};

/** What a plan decides. Both are null for a plan without a restart. */
export type PlanVerdict = {
/** Whether to go ahead, also if no condition was given. */
decision: PlanDecision | null,
/** The first line of the answer, in English. */
decisionText: string | null,
};

/** The time to take over a partition at which another protocol becomes the best. */
export type ProtocolTurn = {
/** The value of `assignMs`, interpolated between runs at 0, 100 and 1,000 ms. */
assignMs: number,
/** The best protocol if taking over a partition takes less than `assignMs`. */
below: RebalanceProtocol,
/** The protocol that beats `below` if taking over a partition takes longer. */
above: RebalanceProtocol,
};

/** How a group rebalances. */
export type RebalanceProtocol = "eager" | "cooperative" | "consumer";

/** What the controller writes next. */
export type Recompute = {
/** Its entries are sorted by group id, although kaas leaves their order open. */
assignment: Assignment,
/** The same as text, which is exact for numbers of any size. */
text: string,
/** One for each group that has or had an entry or is reported, sorted by group id. */
decisions: Array<Decision>,
};

/** The coordinator's state of one member of a consumer group. */
export type ReconciliationState = "STABLE" | "UNREVOKED_PARTITIONS" | "UNRELEASED_PARTITIONS";

/** Why a kaas broker rejected `assignment.json`. */
export type RejectionReason = "missing" | "unreadable" | "stale-epoch" | "not-newer";

/** The simulation of a diagnosed incident. */
export type Replay = {
answer: Answer,
/** Whether the simulation shows what the log shows. */
reproduced: boolean,
measures: ReplayMeasures,
/** Null if no setting prevents the incident, or the symptom did not appear. */
fixed: FixedReplay | null,
};

/** The impact on the group from the beginning of the fault. */
export type ReplayMeasures = {
/** New generations or, under the consumer protocol, target assignments. */
rebalances: number,
/** How many partitions running consumers revoked or lost. */
revokedPartitions: number,
/** The time without an owner, summed over all partitions. */
unconsumedMs: number,
/** The time with several owners, summed over all partitions. */
duplicatedMs: number,
/** The consumers that are not stable members at the end. */
failedConsumers: number,
/** The committed offsets that were deleted. */
lostOffsets: number,
/** The number of failed requests by error, without the routine `MEMBER_ID_REQUIRED`. */
errors: { [key in string]: number },
};

/** The report on a cluster of either system. */
export type Report = KaasReport | KafkaReport;

/** How often one API returned one error code in each of two runs. */
export type ResponseCounts = {
/** The API name. */
request: string,
/** The error name: `NONE` for success, `DISCONNECTED` for a closed connection. */
error: string,
/** The counts in the first and the second run. */
times: [number, number],
/** Whether a difference is by design or a defect. Null if the counts are equal. */
differs: RuleVerdict | null,
/** The rules that produced these responses in the run with more of them. */
rules: RuleId[],
};

/** What restores the groups with lost or lower offsets. */
export type Restore = {
/** A CSV for `--from-file` with all of each group's offsets from before the loss, and then `restore.sh`, which has no group. */
files: Array<RestoreFile>,
/** Like `files`, for the running groups of kaas whose move fell between distant snapshots. They may have lost nothing. */
notCleared: Array<RestoreFile>,
/** What is not restored. For kaas, a CSV keeps the second snapshot's offset of such a partition, which a reset could erase. */
leftOut: Array<LeftOut>,
};

export type RestoreFile = {
name: string,
/** Null for the script. */
groupId: string | null,
text: string,
};

/** An event's part in an incident, most important first. */
export type Role = "cause" | "unexplained" | "consequence" | "harmless" | "context";

/** Where a key goes by the hash. */
export type Route = {
/** Null if no broker is alive. */
coordinator: string | null,
/** The FNV-1a hash of the key. */
hash: number,
/** The hash modulo the number of brokers: an index into their sorted ids. Null without brokers. */
slot: number | null,
/** The broker of that slot, alive or not. */
preferred: string | null,
/** If the fallback broker serves instead, its index among the sorted alive brokers. */
alternateIndex: number | null,
};

/** How an unexpected behaviour is classified. */
export type RuleVerdict = "by-design" | "defect";

/** A scenario's run. */
export type RunReport = {
/** One event a line. The command adds it with `--trace`. */
trace: Array<string>,
/** The library simulates it when it is first read. */
answer: Answer,
name: string,
/** Whether it ran to its end, and every expectation held. */
ok: boolean,
failures: Array<Failure>,
/** The scenario's path. Only the command adds it. */
file?: string,
/** The limit at which the run ended early, if it did. */
stopped: string | null,
/** It is empty if the scenario starts no consumer. */
bills: Array<Bill>,
/**
 * Null unless some coordinators are down and will not be replaced without a further step. The consumers of their groups then
 * keep their partitions but cannot commit or rebalance, so the numbers can be 0.
 */
noFailover: NoFailover | null,
/** The virtual time up to which it is counted. */
countedUntilMs: number,
/** Sorted by id. */
groups: Array<GroupImpact>,
repeatedRecords: number | null,
skippedRecords: number | null,
/** Further records that a consumer's crash may have skipped. */
recordsAtRisk: number | null,
/** The time without a consumer, summed over all partitions. */
unconsumedMs: number,
};

/** One cause, symptom or task. Its texts mark code with backticks. */
export type RunbookEntry = {
/** The id of a cause or an alert, or the name of a problem, a lesson or an error. */
id: string,
/** A one-line title. */
title: string,
/** The systems in which it occurs. */
systems: string,
/** What logs, exceptions and admin tools show. */
errors: Array<string>,
/** What happens. */
explanation: string,
/** How to confirm it. */
checks: Array<string>,
/** What to do. Where systems, clients or cases differ, each has its own heading and numbers. */
steps: Array<AnswerStep>,
/** The name of a lesson that demonstrates it. */
lesson: string | null,
/** Whether even the first result has only some words of the question. */
isGuess: boolean,
};

/** Two scenarios side by side. */
export type ScenarioComparison = {
/** Its `costs` have a column for each scenario, and `worse` is `"first"` or `"second"` if one is. */
answer: Answer,
};

/** The results of a search so far. */
export type Search = {
/** Number of brokers. */
brokers: number,
/** Number of groups. */
groups: number,
/** Distinct states reached. */
states: number,
/** Transitions examined. */
changes: number,
/** Number of new states at each depth, starting at depth 0. */
levels: Array<number>,
/** Whether the state space is exhausted, so that the verdicts hold at any depth. */
isComplete: boolean,
/** One for each invariant. */
verdicts: Array<InvariantVerdict>,
};

/** A move, and when it was first seen. */
export type SeenMove = {
/** The index of the first snapshot that shows it. */
snapshot: number,
/** When that snapshot was taken, or else the time of its last write, in RFC 3339. */
snapshotTime: string | null,
groupId: string,
/** Null if it had no coordinator. */
from: string | null,
/** Null if it has no coordinator. */
to: string | null,
/** What decides the new coordinator in kaas. Null in Apache Kafka. */
tier: Tier | null,
/** The stable code of the reason. */
code: string,
/** The values that `reason` names. */
args: MessageArgs,
reason: string,
rule: RuleId,
};

/** Identifies a sentence of a document without quoting it. */
export type SentenceRef = {
/** The paragraph number, counting non-empty lines from 1. */
paragraph: number,
/**
 * The first 12 hexadecimal digits of the SHA-256 of the sentence in UTF-8, starting at its
 * first letter, digit or underscore.
 */
hash: string,
};

/** The severity of a finding, most severe first. */
export type Severity = "error" | "warning" | "info";

/** What happens to the stored offsets. */
export type SituationCell = {
/** With `dropped`, they are kept, and those of the transaction are never stored. */
outcome: "kept" | "dropped" | "erased" | "rewound",
/** It adds the condition of a loss. */
text: string,
};

/** kaas, a repair, or the chosen design. */
export type SituationDesign = {
name: string,
rules: Record<string, string>,
isChosen: boolean,
/** How many failovers of real brokers with this design lost offsets, if it was tried. */
realRuns: string | null,
};

/** One situation of a group. */
export type SituationRow = {
situation: string,
text: string,
cells: Array<SituationCell>,
};

/** Each row has a cell for each design. */
export type Situations = {
designs: Array<SituationDesign>,
rows: Array<SituationRow>,
};

/** The result of an analysis. */
export type SnapshotStatus = "errors" | "warnings" | "incomplete" | "degraded" | "inconclusive" | "healthy";

/** The overall state of a snapshot. */
export type SnapshotVerdict = {
/** The result of `requireHealthy`, with its cause. */
status: SnapshotStatus,
/** The conclusion of the answer. */
headline: string,
/** What this snapshot does not allow to be judged. */
unchecked: Array<string>,
/** The worst severity that the checks in `unchecked` can report. Null if all checks ran. */
uncheckedSeverity: Severity | null,
};

/** Whether a problem is foreseen, new or old, and whether the evidence proves it. The gravest comes first. */
export type Standing = "foreseen" | "risked" | "worse" | "unknown" | "changed" | "known";

/** A problem as the JSON result lists it. */
export type StepProblem = {
status: Standing,
code: string,
text: string,
/** The entries of `--ignore` that would exempt the problem. */
ignore: Array<string>,
};

/** The groups that a kaas broker has dropped from memory, because it no longer coordinated them. */
export type Swept = {
broker: string,
/** Sorted by id. */
groups: Array<string>,
};

/** One scenario run on both systems. */
export type SystemComparison = {
/** The flavors of the original and of the translation. */
flavors: [Flavor, Flavor],
/** The response counts of both runs. */
heard: Array<ResponseCounts>,
/** Indexes of the steps that have no equivalent in the other system. */
leftOut: Array<number>,
/** The text of the translated scenario. */
scenario: string,
};

/** How the coordinator was determined. */
export type Tier = "explicit" | "hash" | "none";

/** An event with its immediate repeats. */
export type TimelineEntry = {
/** Null if the line names no group. */
groupId: string | null,
/** The event's part in the incident. */
role: Role,
/** The number of lines. */
count: number,
/** The consumer that it is about: empty if the line does not name it, and null for a broker. */
consumer: string | null,
/** The generation or epoch that a consumer has joined, or that a broker has completed. */
generation: number | null,
/** The input's name. */
file: string,
/** The line number, from 1. */
line: number,
/** The logged time, converted to UTC if it has a zone. */
time: string | null,
/**
 * What Markdown and JSON have as its text. Of a line that neither Kafka nor a client wrote, that is only the logger and
 * the recognized part.
 */
text: string,
};

/** How a conclusion bears on consumers, worst first. */
export type Tone = "error" | "warning" | "neutral" | "ok";

/** A group's lag in one topic. */
export type TopicLag = {
/** The group. */
groupId: string,
/** The topic. */
topic: string,
/** The number of its partitions with a lag. */
partitions: number,
/** Their lag. */
lag: number,
};

/** Partitions of a topic. */
export type TopicPartitions = {
/** Topic name. */
topic: string,
/** Partition numbers in ascending order. */
partitions: Array<number>,
};

/** Counts of a report. */
export type Totals = {
/** Groups. */
groups: number,
/** Groups pinned by an entry. */
explicit: number,
/** Groups placed by hash. */
hash: number,
/** Groups without a running coordinator. */
unserved: number,
/** Entries in the file, duplicates included. */
entries: number,
/** Groups with an offsets file. */
files: number,
/** Offsets that OffsetFetch finds. */
offsets: number,
/** Transactions. */
transactions: number,
/** Findings that are errors. */
errors: number,
/** Findings that are warnings. */
warnings: number,
/** Informational findings. */
infos: number,
};

/** A transaction. */
export type TransactionReport = {
/** Transactional id. */
transactionalId: string,
/** The transaction coordinator, selected by hash. */
coordinator: string | null,
/** The slot file that stores the transaction. */
slot: number,
/** The state, by its Kafka name. */
state: string,
/** Producer id, decimal. */
producerId: string,
/** Producer epoch. */
epoch: number,
/** Groups whose offsets are part of it. */
groups: Array<string>,
};

/** A text in every supported locale. */
export type Translated = {
/** English. */
en: string,
/** Simplified Chinese. */
zh: string,
};

/** What a group's offsets did, worst first. */
export type Trend = "stalled" | "slow" | "reset" | "catching-up" | "unknown" | "caught-up";

/** A partition that a step leaves in a worse state. */
export type UnavailablePartition = {
topic: string,
partition: number,
state: PartitionState,
};

/** What the controller did with a group's entry. */
export type Verdict = "minted" | "kept" | "carried-over" | "re-picked" | "retired";

/** The outcome of a plan under an incorrect variant of one rule. */
export type WrongPlan = {
/** One of `RULES`. */
rule: string,
/** Its variant. */
variant: string,
/** Total moves; null if there are too many group classes to simulate. */
moves: number | null,
/** The peak number of groups without a running coordinator. */
unserved: number | null,
/** A one-sentence summary. */
text: string,
};

/** The kind of a `ClusterEvent`. Each comment starts with where it occurs. A filter for a kind of the other system matches nothing. */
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
  /** kaas: After the step `quiet`, a broker's reports omit these groups, or all if the list is empty. */
  | "reportsQuiet"
  /** kaas: After the step `report`, a broker's reports are complete again. */
  | "reportsTruthful"
  /** kaas: A broker acquired the Lease and became the controller. */
  | "controllerElected"
  /** kaas: The controller computed a new assignment. */
  | "recomputed"
  /** kaas: The controller pinned a group that had no pin. The step `pin` gives only `fileWritten`. */
  | "entryMinted"
  /** kaas: The controller moved a pin away from a broker that is not alive. */
  | "entryRepicked"
  /** kaas: The controller removed a group's pin. */
  | "entryRetired"
  /** kaas: A file under `__cluster` was written. */
  | "fileWritten"
  /** kaas: A write failed, and the file keeps its content. */
  | "fileWriteFailed"
  /** kaas: A file under `__cluster` was removed. */
  | "fileRemoved"
  /** kaas: The step `writeFails` made writes fail. */
  | "writesFail"
  /** kaas: The step `writeWorks` let writes succeed again. */
  | "writesWork"
  /** kaas: A broker loaded a new assignment.json. Its sweep follows. */
  | "assignmentApplied"
  /** kaas: A broker rejected assignment.json, and keeps the one that it has. */
  | "assignmentRefused"
  /** kaas: After the step `hotSwap`, a bootstrapping broker follows the assignment instead of accepting every group. */
  | "sourceSwapped"
  /** Both: A coordinator created a group in memory, without members. */
  | "groupCreated"
  /** kaas: The sweep dropped a group from `broker`, which no longer coordinates it. Kafka's equivalent is `groupUnloaded`. */
  | "groupLost"
  /** kaas: Only with the faulty `rules: { sweep: "owned" }`, whose sweep drops a group without logging it. The real sweep gives `groupLost`. */
  | "groupRelinquished"
  /** kaas: A broker became the coordinator of a pinned group. A group that is placed by hash moves without this event. */
  | "groupGained"
  /** kaas: Only for the step `touch`: the broker does not coordinate the group. A rejected JoinGroup gives `answered`. */
  | "joinRefused"
  /** Both: A topic was created, expanded or, with 0 partitions, deleted. */
  | "topicChanged"
  /** Both: A broker sent a response. */
  | "answered"
  /** Both: A coordinator deferred its response to a request. */
  | "parked"
  /** kaas: The coordinator dropped a deferred request, which gets no response. */
  | "requestForgotten"
  /** Both: A group changed its state, such as from `Stable` to `PreparingRebalance`. */
  | "stateChanged"
  /** Kafka: The coordinator issued an id with which a new member must join again. */
  | "memberIdGiven"
  /** Both: A member was added to a group. */
  | "memberAdded"
  /** Kafka: A static member rejoined under a new member id. */
  | "memberReplaced"
  /** Both: A member left or timed out. */
  | "memberRemoved"
  /** Both: A member became the leader of a classic group. */
  | "leaderChosen"
  /** Both: An assignor was selected for the new generation of a classic group. */
  | "protocolChosen"
  /** Both: The deadline of a join phase was set, in virtual ms. The phase has not ended yet. */
  | "joinPhaseEnds"
  /** Kafka: Only under the consumer protocol: the members, subscriptions or topics of a group changed. */
  | "groupEpochBumped"
  /** Kafka: Only under the consumer protocol: the coordinator computed a target assignment. */
  | "targetAssigned"
  /** Kafka: Only under the consumer protocol: a member moved towards its target assignment. */
  | "memberReconciled"
  /** Kafka: Only under the consumer protocol: a static member left, and its partitions stay reserved. */
  | "staticMemberLeft"
  /** Kafka: Only under the consumer protocol: a subscribed regex matches other topics than before. */
  | "regexResolved"
  /** Kafka: A group changed between the classic and the consumer protocol. */
  | "groupConverted"
  /** Both: Offsets were committed, loaded or added to a transaction. */
  | "offsetsStored"
  /** Both: Committed offsets were removed. */
  | "offsetsRemoved"
  /** Both: A transaction with a group's offsets committed or aborted. */
  | "transactionEnded"
  /** kaas: The rebalance timer fired with no JoinGroup pending, so the rebalance continues without a deadline. */
  | "roundWithoutTimer"
  /** kaas: A group's offsets file could not be parsed, and is treated as missing. */
  | "offsetsIgnored"
  /** kaas: A group id is no valid file name, so its offsets exist only in memory. */
  | "offsetsUnstorable"
  /** kaas: The state of a transactional id was written to its slot file. */
  | "transactionChanged"
  /** Both: A group was deleted or has expired. For a group that moves, see `groupLost` and `groupUnloaded`. */
  | "groupRemoved"
  /** Kafka: A broker dropped a group because it no longer leads the group's offsets partition. */
  | "groupUnloaded"
  /** Kafka: A new coordinator loaded a group from its offsets partition. */
  | "groupLoaded"
  /** Kafka: Partitions of `__consumer_offsets` have another leader, or none. */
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
  /** Consumer: FindCoordinator named a broker, which may still be down. */
  | "coordinatorFound"
  /** Consumer: It marked its coordinator as unknown. */
  | "coordinatorLost"
  /** Consumer: It received REBALANCE_IN_PROGRESS and must rejoin. */
  | "clientCalled"
  /** Consumer: It received another error response, or lost its connection. */
  | "clientRefused"
  /** Consumer: Only under the classic protocol: its JoinGroup succeeded. */
  | "clientJoined"
  /** Consumer: Only under the consumer protocol: its member state changed. */
  | "clientStateChanged"
  /** Consumer: It did not start because a setting is invalid. */
  | "clientMisconfigured"
  /** Consumer: It rejected an assignment with a topic that it does not subscribe to. */
  | "clientAssignmentRejected"
  /** Consumer: It has no valid committed offset, and its `autoOffsetReset` is `"none"`. */
  | "clientOffsetMissing"
  /** Consumer: It stopped processing, and waits for its last commit before it ends. */
  | "clientClosing"
  /** Consumer: It left its group. */
  | "clientLeft"
  /** Consumer: It received its assignment, and now owns these partitions. */
  | "clientAssigned"
  /** Consumer: It revoked or lost these partitions. */
  | "partitionsGivenUp";

export type Assignor =
  | "cooperative-sticky"
  | "range"
  | "roundrobin"
  | "server-range"
  | "sticky"
  | "uniform";

export type AssignedWhy =
  | "balanced"
  | "extra"
  | "kept"
  | "moved"
  | "rack"
  | "share"
  | "withheld";

export type AssignorException =
  | "IllegalStateException"
  | "NullPointerException"
  | "PartitionAssignorException";

export type FindingCode =
  | "assignment-ignored"
  | "assignment-leftover"
  | "assignment-missing"
  | "assignment-refused"
  | "assignment-unknown-field"
  | "assignment-unreadable"
  | "assignment-went-back"
  | "below-min-isr"
  | "broker-listed-dead"
  | "broker-not-answering"
  | "broker-not-ready"
  | "broker-on-old-assignment"
  | "broker-row-twice"
  | "broker-stopped-committing"
  | "broker-without-heartbeats"
  | "broker-without-recent-commits"
  | "controller-behind"
  | "coordinator-mismatch"
  | "coordinators-skewed"
  | "coordinators-skewed-hot-partition"
  | "dangerous-setting"
  | "directory-named-like-group"
  | "dot-file-group"
  | "empty-group-lag"
  | "empty-group-lag-small"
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
  | "group-rebalancing"
  | "groups-by-hash"
  | "groups-differ-in-case"
  | "groups-in-all"
  | "groups-look-alike"
  | "groups-on-fallback"
  | "groups-stopped-committing"
  | "idle-members"
  | "lag-skewed"
  | "leftover-temporary-file"
  | "load-by-broker"
  | "marker-empty"
  | "marker-for-down-broker"
  | "marker-for-unknown-broker"
  | "marker-refused"
  | "marker-set-aside"
  | "marker-superseded"
  | "metadata-without-offset"
  | "nfs-tombstone"
  | "no-broker-alive"
  | "not-a-group-file"
  | "offset-before-start"
  | "offset-below-zero"
  | "offset-beyond-53-bits"
  | "offset-beyond-end"
  | "offset-key-twice"
  | "offset-key-unlikely"
  | "offset-key-unreachable"
  | "offset-of-unknown-partition"
  | "offsets-below-min-isr"
  | "offsets-below-min-isr-too-few-replicas"
  | "offsets-by-position"
  | "offsets-file-refused"
  | "offsets-file-without-offsets"
  | "offsets-in-old-shape"
  | "offsets-no-redundancy"
  | "offsets-partition-offline"
  | "offsets-under-old-name"
  | "offsets-under-replicated"
  | "offsets-unknown-field"
  | "offsets-white-space"
  | "offsets-without-fence"
  | "partition-offline"
  | "partitions-unassigned"
  | "paths-outside"
  | "producer-epoch-at-limit"
  | "producer-id-beyond-block"
  | "producer-id-shared"
  | "producer-ids-missing"
  | "producer-ids-refused"
  | "producer-ids-uneven"
  | "quorum-lost"
  | "reassignment-running"
  | "returning-broker-stays-light"
  | "slot-empty"
  | "slot-never-read"
  | "slot-refused"
  | "staged-offsets-stranded"
  | "too-few-replicas"
  | "transaction-group-elsewhere"
  | "transaction-in-wrong-slot"
  | "transaction-ongoing"
  | "transaction-overdue"
  | "transaction-owes-markers"
  | "transaction-stuck-prepared"
  | "transaction-without-timeout"
  | "under-replicated"
  | "upgrade-hides-offsets";

export type Metric =
  | "arrived-records"
  | "assignment"
  | "busiest"
  | "busiest-afterwards"
  | "consumed-records"
  | "dropped-groups"
  | "failed-consumers"
  | "failed-requests"
  | "groups-with-dropped-offsets"
  | "groups-with-lost-offsets"
  | "groups-with-wrong-offsets"
  | "idle-brokers"
  | "interrupted"
  | "lag"
  | "listed-stale-groups"
  | "longest-outage"
  | "longest-pause"
  | "longest-recovery"
  | "lost-offsets"
  | "lost-or-reset-offsets"
  | "mean-pause"
  | "moved-groups"
  | "moved-partitions"
  | "moves"
  | "no-broker"
  | "offsets-at-risk"
  | "offsets-at-risk-with-assign"
  | "other-consumers"
  | "rebalances"
  | "repeated"
  | "reset-offsets"
  | "revoked-partitions"
  | "skipped"
  | "stale-groups"
  | "stalled"
  | "two-owners"
  | "uncommitted-starts"
  | "unconsumed"
  | "unconsumed-partitions"
  | "unconsumed-range"
  | "unserved-groups"
  | "waiting-consumers";

export type RuleId =
  | "acceptance"
  | "alternate"
  | "any-member-id"
  | "api-version"
  | "assign"
  | "beat"
  | "bootstrap"
  | "classic-member"
  | "client-closes"
  | "client-fatal"
  | "client-illegal-generation"
  | "client-invalid-settings"
  | "client-joins"
  | "client-leaves"
  | "client-loses-partitions"
  | "client-no-offset"
  | "client-patience"
  | "client-reconciles"
  | "client-rediscovers"
  | "client-rejects-assignment"
  | "client-rejoins"
  | "client-retries"
  | "client-sees-topics"
  | "client-session-timeout"
  | "client-transacts"
  | "client-unknown-member"
  | "client-waits"
  | "closed-connection"
  | "cold-cache"
  | "commit"
  | "commit-epoch"
  | "commit-unchecked"
  | "common-protocol"
  | "connection"
  | "consumer-heartbeat"
  | "coordinates"
  | "coordinates-transaction"
  | "counted-twice"
  | "delete"
  | "delete-group"
  | "describe"
  | "divisor"
  | "downgrade"
  | "election"
  | "empty-timer"
  | "eviction"
  | "expiry"
  | "explicit-entry-wins"
  | "fence-keeps-cache"
  | "fenced-write"
  | "fetch"
  | "find"
  | "find-coordinator"
  | "first-entry"
  | "first-life"
  | "followers-wait"
  | "forgotten-sync"
  | "generation"
  | "group-epoch"
  | "group-exists"
  | "group-id"
  | "group-id-length"
  | "heartbeat"
  | "heartbeat-fields"
  | "identity"
  | "inherited-transaction"
  | "init-aborts"
  | "initial-delay"
  | "instance-release"
  | "join-group"
  | "join-phase"
  | "known-member"
  | "known-partition"
  | "lazy-creation"
  | "leader"
  | "leads-partition"
  | "lease"
  | "leave"
  | "leave-group"
  | "listed-brokers"
  | "load"
  | "load-offsets"
  | "loading"
  | "marker-set-aside"
  | "markers"
  | "markers-acknowledged"
  | "max-size"
  | "member-epoch"
  | "member-id-required"
  | "metadata-size"
  | "min-isr"
  | "new-member"
  | "next-epoch"
  | "no-address"
  | "no-common-protocol"
  | "no-instances"
  | "offset-delete"
  | "offset-fence"
  | "outside"
  | "ownership-check"
  | "pending-member"
  | "preferred-leader"
  | "present-generation"
  | "producer"
  | "read-filter"
  | "reaper"
  | "rebalance"
  | "rebalance-timeout"
  | "reconciliation"
  | "regex"
  | "rejoin"
  | "relinquish"
  | "report"
  | "retire-entry"
  | "round"
  | "session"
  | "session-bounds"
  | "session-timeout"
  | "session-while-waiting"
  | "show"
  | "staged-elsewhere"
  | "staged-in-file"
  | "staged-moved"
  | "staged-offsets"
  | "staged-stranded"
  | "static-replacement"
  | "stranger-leads"
  | "stranger-leaves"
  | "stuck-transaction"
  | "sweep"
  | "sync"
  | "sync-deadline"
  | "target-assignment"
  | "topic-deleted"
  | "topic-purge"
  | "transaction"
  | "transaction-add"
  | "transaction-end"
  | "unknown-partition"
  | "unload"
  | "unreadable-offsets"
  | "unreadable-slot"
  | "unseen-file"
  | "upgrade"
  | "vote"
  | "wire-code-50"
  | "wire-code-67"
  | "write-error"
  | "write-refused";
