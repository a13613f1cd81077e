import { sentence } from "../../lib/messages.js";
import type { Explored, Search } from "../../types.d.ts";
import { type Block, heading, items, line, steps, title } from "../document.ts";
import { count } from "../words.js";

/** `source` names the scenario and the rules of the command line. */
export function exploredDocument(result: Explored, source: string, all: boolean): Block[] {
  const searches = [
    { subject: "offsets", search: result.offsets },
    { subject: "ownership", search: result },
  ];
  const verdicts = searches.flatMap(({ search }) => search?.verdicts ?? []);
  const violated = verdicts.filter((verdict) => verdict.steps.length > 0);
  const holding = verdicts
    .filter(({ steps, brokenAfter }) => steps.length === 0 && brokenAfter === null)
    .map((verdict) => verdict.sentence);
  const deeper = verdicts.flatMap(({ sentence: invariant, brokenAfter }) =>
    brokenAfter === null ? [] : [heading(sentence("explore-deeper", { invariant, events: brokenAfter }), "error")],
  );
  const rules = source || sentence("explore-default-rules");
  const { againstKaas } = result;
  const traded = (key: string, ids: string[] = []) =>
    verdicts
      .filter(({ invariant }) => ids.includes(invariant))
      .map((own) => sentence(key, { invariant: own.sentence }));
  const counts = { violated: violated.length + deeper.length, count: verdicts.length, rules };
  return [
    title(
      againstKaas
        ? sentence("explore-compared", { conclusion: againstKaas.conclusion, rules })
        : sentence("explore-title", counts),
    ),
    ...traded("explore-newly-broken", againstKaas?.broken).map((text) => line(text, "error")),
    ...traded("explore-repaired", againstKaas?.repaired).map((text) => line(text, "ok")),
    ...result.remarks.map((remark) => line(remark, "warning")),
    ...searches.flatMap(({ subject, search }) => (search ? [boundsLine(subject, search)] : [])),
    ...violated.flatMap((verdict) => [
      heading(sentence("explore-violated", { invariant: verdict.sentence }), "error"),
      steps(verdict.steps),
    ]),
    ...deeper,
    heading(sentence("explore-holds"), "ok"),
    ...items(holding, all),
  ];
}

function boundsLine(subject: string, { brokers, groups, levels, states }: Search): Block {
  const depth = levels.length - 1;
  return line(sentence("explore-bounds", { subject, states: count(states), depth, brokers, groups }));
}
