import { sentence } from "../../lib/messages.js";
import type { LazyDiff } from "../../lib/report.js";
import type { Diff, GroupTrend, KafkaDiff, Move, OffsetChange } from "../../types.d.ts";
import { type Block, columns, items, type List, line, section, table, title } from "../document.ts";
import { count, named } from "../words.js";

export function diffDocument(diff: LazyDiff, paths: string[], all: boolean): Block[] {
  const { before, after } = diff.gaps;
  const moves = headline(diff.totals, before.length + after.length > 0);
  const tone = diff.lostOffsets.length > 0 ? "error" : diff.resetOffsets.length > 0 ? "warning" : undefined;
  const offsets = offsetTables(diff, all);
  return [
    title(tone ? diff.headline : moves, tone),
    line(paths.join(" → "), "dim"),
    line(
      diff.reversed ? sentence("diff-reversed") : tone ? moves : diff.headline,
      diff.reversed ? "warning" : undefined,
    ),
    ...[before, after].flatMap((gaps, side) => gaps.map((gap) => line(`${paths[side]}: ${gap}`, "warning"))),
    ...diff.notes.map((note) => line(note)),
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

export function kafkaDiffDocument(diff: KafkaDiff, paths: string[], all: boolean): Block[] {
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
    title(diff.headline, diff.lostOffsets.length > 0 ? "error" : TONES[diff.groups[0]?.trend ?? "unknown"]),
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

function offsetTables(diff: Record<"lostOffsets" | "resetOffsets", List<OffsetChange>>, all: boolean): Block[] {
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
