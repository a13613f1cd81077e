import { sentence } from "../../lib/messages.js";
import type { LazyDiff } from "../../lib/report.js";
import type { Diff, Gate, GroupTrend, KafkaDiff, Move, OffsetChange } from "../../types.d.ts";
import { type Block, columns, items, type List, line, section, type Tone, table, title } from "../document.ts";
import { count, named } from "../words.js";

type Offsets = Record<"lostOffsets" | "resetOffsets", List<OffsetChange>>;

const GATE_TONES = { passed: "ok", failed: "error", unknown: "warning" } as const;

export function diffDocument(diff: LazyDiff, paths: string[], failOn: string[], all: boolean): Block[] {
  const { before, after } = diff.gaps;
  const isPartial = before.length + after.length > 0;
  const moves = headline(diff.totals, isPartial);
  const tone = offsetsTone(diff) ?? (diff.groupsNotCompared.length > 0 && !isPartial ? "warning" : undefined);
  const offsets = offsetTables(diff, all);
  return [
    ...conclusion(tone ? diff.offsetsSummary : moves, tone, diff.gate, failOn),
    line(paths.join(" → "), "dim"),
    diff.reversed ? line(sentence("diff-reversed"), "warning") : line(tone ? moves : diff.offsetsSummary),
    ...[before, after].flatMap((gaps, side) => gaps.map((gap) => line(`${paths[side]}: ${gap}`, "warning"))),
    ...diff.offsetsAdvice.map((note) => line(note)),
    ...offsets,
    ...(offsets.length > 0
      ? section(sentence("diff-coordinators"), moveTable(diff.moved, all))
      : moveTable(diff.moved, all)),
    ...only(after.length > 0 ? "diff-unknown-after" : "diff-only-before", diff.onlyBefore, all),
    ...only(before.length > 0 ? "diff-unknown-before" : "diff-only-after", diff.onlyAfter, all),
  ];
}

const TONES = {
  stalled: "error",
  slow: "warning",
  reset: "warning",
  unknown: "warning",
  "catching-up": undefined,
  "caught-up": "ok",
} as const;

export function kafkaDiffDocument(diff: KafkaDiff, paths: string[], failOn: string[], all: boolean): Block[] {
  const known = (number: number | null) => (number === null ? "-" : count(number));
  const row = (group: GroupTrend) => [
    named(group.groupId, all),
    sentence("diff-trend", { trend: group.trend }),
    ...[group.lagBefore, group.lagAfter, group.consumed, group.produced].map(known),
  ];
  const remarks = diff.groups
    .filter(({ trend }) => trend !== "caught-up")
    .map(({ groupId, text }) => `${named(groupId, all)}: ${text}`);
  return [
    ...conclusion(diff.headline, offsetsTone(diff) ?? TONES[diff.groups[0]?.trend ?? "unknown"], diff.gate, failOn),
    ...(paths.length > 0 ? [line(paths.join(" → "), "dim")] : []),
    ...[...diff.gaps.before, ...diff.gaps.after].map((gap) => line(gap, "warning")),
    ...(remarks.length > 0 ? items(remarks, all) : []),
    ...diff.notes.map((note) => line(note)),
    ...offsetTables(diff, all),
    ...section(
      sentence("kafka-lag"),
      table(columns("group", "trend", ">lag-before", ">lag-after", ">consumed", ">produced"), diff.groups, row, all),
    ),
    ...section(sentence("diff-coordinators"), moveTable(diff.moved, all)),
    ...only("diff-tables-before", diff.onlyBefore, all),
    ...only("diff-tables-after", diff.onlyAfter, all),
  ];
}

/** With conditions, their result comes first, because it decides the exit code. */
function conclusion(headline: string, tone: Tone | undefined, gate: Gate | undefined, failOn: string[]): Block[] {
  if (gate === undefined) return [title(headline, tone)];
  const { status, reasons } = gate;
  return [
    title(
      sentence("diff-gate", { status, reason: reasons[0] ?? "", conditions: failOn.join(",") }),
      GATE_TONES[status],
    ),
    line(headline, tone),
  ];
}

function offsetsTone({ lostOffsets, resetOffsets }: Offsets): Tone | undefined {
  if (lostOffsets.length > 0) return "error";
  return resetOffsets.length > 0 ? "warning" : undefined;
}

function offsetTables(diff: Offsets, all: boolean): Block[] {
  const names = columns("group", "topic", ">partition", ">before", ">after");
  // Without separators, so that an offset can be pasted into a command.
  const row = ({ groupId, topic, partition, before, after }: OffsetChange) => [
    named(groupId, all),
    named(topic, all),
    partition,
    before,
    after ?? "-",
  ];
  return [
    ...section(sentence("diff-lost"), table(names, diff.lostOffsets, row, all)),
    ...section(sentence("diff-reset"), table(names, diff.resetOffsets, row, all)),
  ];
}

function only(key: string, groups: List<string>, all: boolean): Block[] {
  const names = groups.length === 0 ? [] : items(groups, all, (id) => named(id, all));
  return section(sentence(key, { count: count(groups.length) }), names);
}

function headline({ moved, groups, onlyBefore, onlyAfter }: Diff["totals"], isPartial: boolean): string {
  const counts = { moved: count(moved), groups: count(groups) };
  if (!isPartial) return sentence(onlyBefore + onlyAfter > 0 ? "diff-title-common" : "diff-title", counts);
  return sentence("diff-title-partial", groups === 0 ? { groups: "none" } : counts);
}

export function moveTable(moves: List<Move>, all: boolean, limit?: number): Block[] {
  const row = ({ groupId, from, to, reason }: Move) => [...[groupId, from, to].map((id) => named(id, all)), reason];
  return table(columns("group", "from", "to", "reason"), moves, row, all, limit);
}
