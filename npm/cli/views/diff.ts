import type { Answer } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { LazyDiff } from "../../lib/report.js";
import type { GroupTrend, KafkaDiff, Move, OffsetChange } from "../../types.d.ts";
import { type Block, columns, items, type List, line, section, table } from "../document.ts";
import type { OutputOptions } from "../output.ts";
import { count, named } from "../words.js";
import { answerBlocks } from "./answer.ts";

/** The lists are in the order of their importance. Plain text has only the first, unless `--all` is given. */
export function diffDocument(answer: Answer, diff: LazyDiff | KafkaDiff, paths: string[], options: OutputOptions) {
  const { all = false, format } = options;
  const isWhole = all || format === "md";
  const { before, after } = diff.gaps;
  const [onlyBefore, onlyAfter] =
    diff.system === "kafka"
      ? ["diff-tables-before", "diff-tables-after"]
      : [
          after.length > 0 ? "diff-unknown-after" : "diff-only-before",
          before.length > 0 ? "diff-unknown-before" : "diff-only-after",
        ];
  const lists = [
    section(sentence("diff-lost"), offsetTable(diff.lostOffsets, all)),
    section(sentence("diff-reset"), offsetTable(diff.resetOffsets, all)),
    section(sentence("kafka-lag"), diff.system === "kafka" ? lagTable(diff.groups, all) : []),
    section(sentence("diff-coordinators"), moveTable(diff.moved, all)),
    only(onlyBefore, diff.onlyBefore, all),
    only(onlyAfter, diff.onlyAfter, all),
  ].filter((blocks) => blocks.length > 0);
  const names = lists.splice(isWhole ? lists.length : 1).flatMap(([first]) => ("text" in first ? first.text : []));
  return [
    ...answerBlocks(answer, isWhole),
    line(paths.join(" → "), "dim"),
    ...lists.flat(),
    ...(names.length > 0 ? [line(sentence("summary-omitted", { names: names.join("; ") }), "dim")] : []),
  ];
}

function lagTable(groups: GroupTrend[], all: boolean): Block[] {
  const known = (number: number | null) => (number === null ? "-" : count(number));
  const row = (group: GroupTrend) => [
    named(group.groupId, all),
    sentence("diff-trend", { trend: group.trend }),
    ...[group.lagBefore, group.lagAfter, group.consumed, group.produced].map(known),
  ];
  return table(columns("group", "trend", ">lag-before", ">lag-after", ">consumed", ">produced"), groups, row, all);
}

function offsetTable(changes: List<OffsetChange>, all: boolean): Block[] {
  // Without separators, so that an offset can be pasted into a command.
  const row = ({ groupId, topic, partition, before, after }: OffsetChange) => [
    named(groupId, all),
    named(topic, all),
    partition,
    before,
    after ?? "-",
  ];
  return table(columns("group", "topic", ">partition", ">before", ">after"), changes, row, all);
}

function only(key: string, groups: List<string>, all: boolean): Block[] {
  const names = groups.length === 0 ? [] : items(groups, all, (id) => named(id, all));
  return section(sentence(key, { count: count(groups.length) }), names);
}

export function moveTable(moves: List<Move>, all: boolean, limit?: number): Block[] {
  const row = ({ groupId, from, to, reason }: Move) => [...[groupId, from, to].map((id) => named(id, all)), reason];
  return table(columns("group", "from", "to", "reason"), moves, row, all, limit);
}
