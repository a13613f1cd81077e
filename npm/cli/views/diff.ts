import { sentence } from "../../lib/messages.js";
import type { Diff, Move } from "../../types.d.ts";
import { type Block, columns, items, type List, line, section, table, title } from "../document.ts";
import { count, named } from "../words.js";

export interface LazyDiff {
  moved: List<Move>;
  onlyBefore: List<string>;
  onlyAfter: List<string>;
  totals: Diff["totals"];
  gaps: Diff["gaps"];
  reversed: boolean;
}

export function diffDocument(diff: LazyDiff, paths: string[], all: boolean): Block[] {
  const only = (key: string, groups: List<string>) =>
    section(
      sentence(key, { count: count(groups.length) }),
      groups.length === 0 ? [] : items(groups, all, (id) => named(id, all)),
    );
  const { before, after } = diff.gaps;
  return [
    title(headline(diff.totals, before.length + after.length > 0)),
    line(paths.join(" → "), "dim"),
    ...(diff.reversed ? [line(sentence("diff-reversed"), "warning")] : []),
    ...[before, after].flatMap((gaps, side) => gaps.map((gap) => line(`${paths[side]}: ${gap}`, "warning"))),
    ...moveTable(diff.moved, all),
    ...only(after.length > 0 ? "diff-unknown-after" : "diff-only-before", diff.onlyBefore),
    ...only(before.length > 0 ? "diff-unknown-before" : "diff-only-after", diff.onlyAfter),
  ];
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
