// Lays out an answer of the core.
import type { Remedy } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { Answer, AnswerStep, Cost, Harm } from "../../types.d.ts";
import { apart, type Block, GAP, heading, line, omitted, prose, section, table, title, withheld } from "../document.ts";
import { named } from "../words.js";

/** Without `all`, a step lists this many groups. */
const GROUPS_MAX = 50;

/** `source` names the input. The notes are shown only with `all`. */
export function answerBlocks(answer: Answer, all: boolean, source?: string): Block[] {
  const { limits, notes, marksCode } = answer;
  const steps = answer.steps.filter(({ isDetail }) => all || !isDetail);
  const variables = [...new Set(steps.flatMap((step) => step.variables ?? []))];
  const hidden = answer.steps.filter((step) => !steps.includes(step));
  const paragraph = marksCode ? prose : line;
  const { isAvoidable } = answer.costs;
  const facts = [...harmBlocks(answer), ...(isAvoidable ? [] : costBlocks(answer))];
  const limitLines = limits.map((text) => paragraph(text, "warning"));
  const noteLines = all ? notes.map((text) => paragraph(text)) : [];
  return [
    ...opening(answer, source),
    ...facts,
    ...underHeadings(steps, all, marksCode),
    ...apart(variables.length === 0 ? [] : [line(variables.join(" "), "dim")]),
    ...(isAvoidable ? costBlocks(answer) : []),
    // Without anything in between, the limits continue the reason.
    ...(steps.length > 0 ? section(sentence("answer-limits"), limitLines) : []),
    ...(steps.length > 0 ? [] : facts.length > 0 ? apart(limitLines) : limitLines),
    ...apart(noteLines),
    ...hidden.map(({ isDeferred }) => withheld(sentence(isDeferred ? "answer-other-repairs" : "answer-acceptance"))),
  ];
}

/** The steps of one finding. Only a choice between them has headings, which are lines. */
export function stepBlocks({ steps }: Remedy, all: boolean): Block[] {
  const blocks = underHeadings(steps, all, false).slice(steps[1]?.isAlternative ? 0 : 1);
  return blocks.map((block) => (block.kind === "heading" ? line(block.text, "strong") : block));
}

function underHeadings(steps: AnswerStep[], all: boolean, marksCode: boolean): Block[] {
  return steps.flatMap((step, index) => [
    ...(step.heading && step.heading !== steps[index - 1]?.heading ? [heading(step.heading)] : []),
    ...oneStep(step, all, marksCode),
  ]);
}

/** The harms, unless they would only repeat the conclusion. */
export function listedHarms({ harms = [] }: Answer) {
  return harms.every(({ isDescribed }) => isDescribed) ? [] : harms;
}

function opening(answer: Answer, source?: string): Block[] {
  const { urgency, firstAction, reason, marksCode } = answer;
  const verdict = urgency ? sentence("summary-urgent", { urgency, conclusion: answer.conclusion }) : answer.conclusion;
  const harms = listedHarms(answer);
  const isListed = harms.some(({ facts }) => reason !== null && facts.includes(reason));
  const unlisted = harms.length > 0 ? [] : (answer.harms ?? []).flatMap(({ kinds }) => kinds);
  const rest = [isListed ? null : reason, codes(unlisted)].filter(Boolean).join(" ");
  return [
    title(source ? sentence("analyze-title", { verdict, path: source }) : verdict, toneOf(answer)),
    ...(firstAction ? [line(firstAction, "strong")] : []),
    ...(rest ? [(marksCode ? prose : line)(rest)] : []),
  ];
}

const codes = (kinds: string[]) => (kinds.length > 0 ? `[${kinds.join(", ")}]` : "");
const toneOf = ({ tone }: Pick<Answer, "tone">) => (tone === "neutral" ? undefined : tone);

/** The harms of each urgency have a heading if there are several urgencies. */
function harmBlocks(answer: Answer): Block[] {
  const harms = listedHarms(answer);
  const urgencies = [...new Set(harms.map(({ urgency = "" }) => urgency))];
  const row = (harm: Harm) => ({
    label: harm.label,
    texts: [...harm.facts.slice(0, -1), [...harm.facts.slice(-1), codes(harm.kinds)].join(" ")],
    tone: toneOf(harm),
  });
  return urgencies.flatMap((name): Block[] => [
    urgencies.length > 1 ? heading(name) : GAP,
    { kind: "facts", rows: harms.filter(({ urgency }) => urgency === name).map(row) },
  ]);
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
  const { caveat, warning, action = step.text, note = null, marker = null, command, namesGroups = true } = step;
  const paragraph = marksCode ? prose : line;
  const listed = namesGroups ? [] : (step.groups ?? []);
  const groups = (all ? listed : listed.slice(0, GROUPS_MAX)).map((id) => named(id, all));
  return [
    ...(caveat ? [paragraph(caveat)] : []),
    ...(warning ? [paragraph(warning, "warning")] : []),
    { kind: "step", marker, text: action, note, groups, command, marksCode },
    ...omitted(listed.length - groups.length),
  ];
}

/** Makes an answer's title a heading, and its headings lines below that. */
export function asSection(blocks: Block[]): Block[] {
  return blocks.flatMap((block) => {
    if (block.kind === "heading") return apart([line(block.text, "strong")]);
    return block.kind === "title" ? heading(block.text, block.tone) : block;
  });
}
