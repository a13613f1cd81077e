// Lays out the comparison of a design with kaas.
import { sentence } from "../../lib/messages.js";
import type { DesignComparison, DesignEvent, DesignGuarantee } from "../../types.d.ts";
import { apart, type Block, heading, items, line, section, steps, table, title } from "../document.ts";

/** With `all`, it has every row and the counterexamples of the design. */
export function designDocument(comparison: DesignComparison, all: boolean): Block[] {
  const { conclusion, tone, scope, changes, remarks, legend, searched, upgrade, limits } = comparison;
  const names = changes.map(({ name, rule, value }) => `${name} (${rule}=${value})`);
  const broken = comparison.guarantees.filter(({ kaas, design }) => all || !kaas.holds || !design.holds);
  return [
    title(conclusion, tone === "neutral" ? undefined : tone),
    line(scope),
    ...(names.length > 0 ? items(names, true) : []),
    ...apart(remarks.map((remark) => line(remark, "warning"))),
    heading(sentence("review-events")),
    ...eventBlocks(comparison.events, all),
    ...apart(legend === null ? [] : [line(legend, "dim")]),
    heading(sentence("review-guarantees")),
    ...table(columnNames("kaas", "design", "guarantee"), broken, guaranteeCells, true),
    ...apart([line(searched, "dim")]),
    ...(all ? broken.flatMap(counterexample) : []),
    ...section(sentence("review-upgrade"), upgrade === null ? [] : [line(upgrade.text)]),
    ...section(sentence("review-limits"), items(limits, true)),
  ];
}

const columnNames = (...names: string[]) => names.map((name) => sentence(`review-column-${name}`));
const withCause = (verdict: string, cause: string | null) => (cause === null ? verdict : `${verdict} ${cause}`);

function eventBlocks(events: DesignEvent[], all: boolean): Block[] {
  const cells = events.flatMap(({ title, rows }) =>
    rows
      .filter(({ isShown }) => all || isShown)
      .map(({ label, kaas, design, verdict, cause }, index) => [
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
