// Lays out an answer of the core.
import type { Remedy } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { Answer, AnswerStep, Cost } from "../../types.d.ts";
import { apart, type Block, heading, line, omitted, prose, section, table } from "../document.ts";
import { named } from "../words.js";

/** Without `all`, a step lists this many groups. */
const GROUPS_MAX = 50;

/** `source` names the input. The notes are shown only with `all`. */
export function answerBlocks(answer: Answer, all: boolean, source?: string): Block[] {
  const { steps, variables, limits, notes, marksCode } = answer;
  const paragraph = marksCode ? prose : line;
  const { isAvoidable } = answer.costs;
  const facts = [...harmBlocks(answer), ...(isAvoidable ? [] : costBlocks(answer))];
  const limitLines = limits.map((text) => paragraph(text, "warning"));
  const noteLines = all ? notes.map((text) => paragraph(text)) : [];
  return [
    ...opening(answer, source),
    ...facts,
    ...steps.flatMap((step, index) => [
      ...(step.heading && step.heading !== steps[index - 1]?.heading ? [heading(step.heading)] : []),
      ...oneStep(step, all, marksCode),
    ]),
    ...apart(variables === null ? [] : [line(variables, "dim")]),
    ...(isAvoidable ? costBlocks(answer) : []),
    // Without anything in between, the limits continue the reason.
    ...(steps.length > 0 ? section(sentence("answer-limits"), limitLines) : []),
    ...(steps.length > 0 ? [] : facts.length > 0 ? apart(limitLines) : limitLines),
    ...apart(noteLines),
  ];
}

/** The steps of one finding, which need no heading. */
export function stepBlocks({ steps }: Remedy, all: boolean): Block[] {
  return steps.flatMap((step) => oneStep(step, all, false));
}

/** The harms, unless they would only repeat the conclusion. */
export function listedHarms({ harms = [] }: Answer) {
  return harms.every(({ isDescribed }) => isDescribed) ? [] : harms;
}

function opening(answer: Answer, source?: string): Block[] {
  const { urgency, reason, marksCode } = answer;
  const verdict = urgency ? sentence("summary-urgent", { urgency, conclusion: answer.conclusion }) : answer.conclusion;
  const harms = listedHarms(answer);
  const title: Block = {
    kind: "title",
    text: source ? sentence("analyze-title", { verdict, path: source }) : verdict,
    tone: answer.tone === "neutral" ? undefined : answer.tone,
    verdict: harms.length > 1 ? sentence("answer-harms", { verdict, count: harms.length }) : verdict,
  };
  const isListed = harms.some(({ facts }) => reason !== null && facts.includes(reason));
  return reason === null || isListed ? [title] : [title, (marksCode ? prose : line)(reason)];
}

function harmBlocks(answer: Answer): Block[] {
  const rows = listedHarms(answer).map(({ label, facts, tone }) => ({
    label,
    texts: facts,
    tone: tone === "neutral" ? undefined : tone,
  }));
  return apart(rows.length > 0 ? [{ kind: "facts", rows }] : []);
}

function costBlocks({ costs }: Answer): Block[] {
  const names = costs.columns.length > 0 ? costs.columns.map(({ label }) => label) : [""];
  const rows = costs.rows.filter(({ isShown }) => isShown);
  const cells = ({ label, values }: Cost) => [label, ...values.map(({ text }) => text)];
  return apart([
    ...(costs.caption ? [line(costs.caption, "dim")] : []),
    ...table(["", ...names.map((name) => `>${name}`)], rows, cells, true),
  ]);
}

function oneStep(step: AnswerStep, all: boolean, marksCode: boolean): Block[] {
  const { number, text, command, caveat, namesGroups = true } = step;
  const listed = namesGroups ? [] : (step.groups ?? []);
  const groups = (all ? listed : listed.slice(0, GROUPS_MAX)).map((id) => named(id, all));
  return [
    ...(caveat ? [(marksCode ? prose : line)(caveat)] : []),
    { kind: "step", number, text, groups, command, marksCode },
    ...omitted(listed.length - groups.length),
  ];
}
