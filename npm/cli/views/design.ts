// Lays out the comparison of a design with kaas.
import { sentence } from "../../lib/messages.js";
import type { DesignEvent, DesignGuarantee, DesignReview } from "../../types.d.ts";
import { apart, type Block, heading, items, line, section, steps, table, title } from "../document.ts";

const TONES = { better: "ok", worse: "error", same: "warning", unknown: "warning" } as const;

/** With `all`, it also has the costs of each event, every guarantee, and the counterexamples of the design. */
export function designDocument(review: DesignReview, all: boolean): Block[] {
  const { answer, scope, changes, differences, remarks, upgrade, limits } = review;
  const names = changes.map(({ name, rule, value }) => `${name} (${rule}=${value})`);
  return [
    title(answer.conclusion, answer.tone === "neutral" ? undefined : answer.tone),
    ...(review.gate ? [line(review.conclusion)] : []),
    line(scope),
    ...(names.length > 0 ? items(names, true) : []),
    ...apart(remarks.map((remark) => line(remark, "warning"))),
    ...section(
      sentence("review-differences"),
      differences.map(({ text, side }) => line(text, TONES[side])),
    ),
    ...situationBlocks(review.situations, all),
    ...(all ? details(review) : []),
    ...section(sentence("review-upgrade"), upgrade === null ? [] : [line(upgrade.text)]),
    ...section(sentence("review-limits"), items(limits, true)),
  ];
}

/** Without `all`, it has only the columns of kaas and of the design. */
function situationBlocks(
  { heading: name, designs, rows, realRuns }: DesignReview["situations"],
  all: boolean,
): Block[] {
  const shown = <T>(cells: T[]) => cells.filter((_, index) => all || index === 0 || designs[index]?.isChosen);
  const cells = [
    ...rows.map((row) => [row.text, ...shown(row.cells).map(({ text }) => text)]),
    [realRuns.label, ...shown(designs).map((design) => design.realRuns ?? "–")],
  ];
  return [
    heading(name),
    ...table(["", ...shown(designs).map((design) => design.name)], cells, (row) => row, true),
    ...apart([line(realRuns.details, "dim")]),
  ];
}

function details({ events, legend, guarantees, searched }: DesignReview): Block[] {
  return [
    heading(sentence("review-events")),
    ...eventBlocks(events),
    ...apart(legend === null ? [] : [line(legend, "dim")]),
    heading(sentence("review-guarantees")),
    ...table(columnNames("kaas", "design", "guarantee"), guarantees, guaranteeCells, true),
    ...apart([line(searched, "dim")]),
    ...guarantees.flatMap(counterexample),
  ];
}

const columnNames = (...names: string[]) => names.map((name) => sentence(`review-column-${name}`));
const withCause = (verdict: string, cause: string | null) => (cause === null ? verdict : `${verdict} ${cause}`);

function eventBlocks(events: DesignEvent[]): Block[] {
  const cells = events.flatMap(({ title, rows }) =>
    rows.map(({ label, kaas, design, verdict, cause }, index) => [
      index === 0 ? title : "",
      label,
      kaas.text,
      design.text,
      withCause(verdict, cause),
    ]),
  );
  const problems = events.flatMap(({ title, problem }) => (problem === null ? [] : [`${title}: ${problem}`]));
  return [
    ...table([...columnNames("event", "measure", "kaas", "design"), ""], cells, (row) => row, true),
    ...apart(problems.map((problem) => line(problem, "warning"))),
  ];
}

function guaranteeCells({ sentence, kaas, design, cause }: DesignGuarantee): string[] {
  return [kaas.text, withCause(design.text, cause), sentence];
}

function counterexample(guarantee: DesignGuarantee): Block[] {
  const name = sentence("explore-violated", { invariant: guarantee.sentence });
  return guarantee.design.holds ? [] : [heading(name, "error"), steps(guarantee.design.steps)];
}
