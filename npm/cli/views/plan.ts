import { sentence } from "../../lib/messages.js";
import type { Amount } from "../../lib/plan.js";
import type { Load, Move, Plan } from "../../types.d.ts";
import { type Block, columns, items, line, section, table, withheld } from "../document.ts";
import type { OutputOptions } from "../output.ts";
import { count, named } from "../words.js";
import { answerBlocks } from "./answer.ts";
import { moveTable } from "./diff.ts";

const STEP_MOVES_MAX = 10;

/** A plan with the moves, rebalances, unserved groups, errors and unconsumed partition-seconds of each step. */
interface Planned {
  plan: Plan;
  figures: Amount[][];
}

export function planDocument(planned: Planned, path: string, options: OutputOptions, isKafka: boolean): Block[] {
  const { plan } = planned;
  const { answer } = plan;
  const { all = false, format } = options;
  const moves = (moved: Move[]) => moveTable(moved, all, STEP_MOVES_MAX);
  const overview = section(sentence("plan-steps"), stepTable(planned, all, isKafka));
  if (!all && format !== "md") {
    return [
      ...answerBlocks(answer, false, path),
      ...(plan.moves > 0 ? overview : []),
      ...section(sentence("plan-net-moves"), moves(plan.moved)),
      ...["plan-assumptions", "plan-step-moves"].map((key) => withheld(sentence(key))),
    ];
  }
  const errors = plan.bill.refusals.map((errors) => `${count(errors.count)} ${errors.error}`).join(", ");
  const variants = differingVariants(plan);
  return [
    ...answerBlocks(answer, false, path),
    ...section(sentence("plan-assumptions"), items(answer.notes, true)),
    ...overview,
    ...(errors === "" ? [] : [line(sentence("plan-errors", { errors }))]),
    ...(plan.order === null ? [] : [line(plan.order.text)]),
    ...plan.steps.flatMap(({ action, moved }, index) => section(`${index + 1}. ${action}`, moves(moved))),
    ...section(sentence("plan-net-moves"), plan.steps.length > 1 ? moves(plan.moved) : []),
    ...section(sentence("plan-variants"), variants.length === 0 ? [] : items(variants, all)),
  ];
}

function stepTable({ plan, figures }: Planned, all: boolean, isKafka: boolean): Block[] {
  const brokers = [...new Set([plan, ...plan.steps].flatMap(({ load }) => load.map(({ broker }) => broker)))];
  const groups = (loads: Load[]) =>
    brokers.map((id) => {
      const load = loads.find(({ broker }) => broker === id);
      return load === undefined ? "-" : count(load.entries + load.hash);
    });
  // Zeros would suggest that no record waits for a new leader, which is not counted.
  const hasUnconsumed = figures.some(([, , , , own]) => own.kind !== "exact" || own.value > 0);
  const shown = <Cell>(cells: Cell[]) => (hasUnconsumed ? cells : cells.slice(0, -1));
  const rows = plan.steps.map(({ action, load }, index) => {
    const [moves, rebalances, unserved, , unconsumed] = figures[index].map(amount);
    return [index + 1, action, ...shown([moves, rebalances, unserved, unconsumed]), ...groups(load)];
  });
  const costs = shown(columns(">moves", ">rebalances", isKafka ? ">cannot-commit" : ">unserved", ">unconsumed"));
  const names = [...columns("step"), "", ...costs];
  const start = ["", sentence("plan-start"), ...costs.map(() => ""), ...groups(plan.load)];
  return [
    ...table([...names, ...brokers.map((id) => `>${named(id, all)}`)], [start, ...rows], (row) => row, all),
    line(sentence("plan-legend", { unconsumed: hasUnconsumed }), "dim"),
  ];
}

function amount(known: Amount): string {
  if (known.kind === "unknown") return sentence("plan-unknown");
  return known.kind === "exact" ? count(known.value) : `${count(known.value)}+`;
}

function differingVariants({ wrong, moves, steps }: Plan): string[] {
  const unserved = Math.max(0, ...steps.map((step) => step.unserved));
  return wrong.filter((variant) => variant.moves !== moves || variant.unserved !== unserved).map(({ text }) => text);
}
