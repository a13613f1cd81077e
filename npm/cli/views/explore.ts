import { sentence } from "../../lib/messages.js";
import type { Explored } from "../../types.d.ts";
import { type Block, heading, items, line, steps, title } from "../document.ts";
import { count } from "../words.js";

export function exploredDocument(result: Explored, path: string | undefined, all: boolean): Block[] {
  const { brokers, groups, levels, states, verdicts } = result;
  const violated = verdicts.filter((verdict) => verdict.steps.length > 0);
  const holding = verdicts
    .filter(({ steps, brokenAfter }) => steps.length === 0 && brokenAfter === null)
    .map((verdict) => verdict.sentence);
  const deeper = verdicts.flatMap(({ sentence: invariant, brokenAfter }) =>
    brokenAfter === null ? [] : [heading(sentence("explore-deeper", { invariant, events: brokenAfter }), "error")],
  );
  const rules = path ?? sentence("explore-default-rules");
  return [
    title(sentence("explore-title", { violated: violated.length + deeper.length, count: verdicts.length, rules })),
    line(sentence("explore-bounds", { states: count(states), depth: levels.length - 1, brokers, groups })),
    ...violated.flatMap((verdict) => [
      heading(sentence("explore-violated", { invariant: verdict.sentence }), "error"),
      steps(verdict.steps),
    ]),
    ...deeper,
    heading(sentence("explore-holds"), "ok"),
    ...items(holding, all),
  ];
}
