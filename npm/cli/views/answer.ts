// Lays out an answer of the core.
import type { Remedy } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { Answer, Cost } from "../../types.d.ts";
import { type Block, line, prose, table } from "../document.ts";

/** `source` names the input. The notes are shown only with `all`. */
export function answerBlocks(answer: Answer, all: boolean, source?: string): Block[] {
  const { tone, urgency, reason, costs, limits, notes, variables, marksCode } = answer;
  const conclusion = urgency
    ? sentence("summary-urgent", { urgency, conclusion: answer.conclusion })
    : answer.conclusion;
  const paragraph = marksCode ? prose : line;
  const names = costs.columns.length > 0 ? costs.columns.map(({ label }) => label) : [""];
  const rows = costs.rows.filter(({ isShown }) => isShown);
  const cells = ({ label, values }: Cost) => [label, ...values.map(({ text }) => text)];
  return [
    {
      kind: "title",
      text: source ? sentence("analyze-title", { verdict: conclusion, path: source }) : conclusion,
      tone: tone === "neutral" ? undefined : tone,
      verdict: conclusion,
    },
    ...(reason === null ? [] : [paragraph(reason)]),
    ...(costs.caption ? [line(costs.caption, "dim")] : []),
    ...table(["", ...names.map((name) => `>${name}`)], rows, cells, true),
    ...stepBlocks(answer, marksCode),
    ...(variables === null ? [] : [line(variables, "dim")]),
    ...limits.map((text) => paragraph(text, "warning")),
    ...(all ? notes.map((text) => paragraph(text)) : []),
  ];
}

export function stepBlocks({ steps }: Remedy, marksCode = false): Block[] {
  return steps.map(({ number, text, command }) => ({ kind: "step", number, text, command, marksCode }));
}
