import { sentence } from "../../lib/messages.js";
import type { Explored, Search } from "../../types.d.ts";
import { type Block, heading, items, line, steps, title } from "../document.ts";
import { count } from "../words.js";

type Verdict = Search["verdicts"][number];

const isViolated = ({ steps, brokenAfter }: Verdict) => steps.length > 0 || brokenAfter !== null;

/** `source` names the scenario and the rules of the command line. */
export function exploredDocument(result: Explored, source: string, all: boolean): Block[] {
  const verdicts = [...result.offsets.verdicts, ...result.verdicts];
  const [violated, holding] = [verdicts.filter(isViolated), verdicts.filter((own) => !isViolated(own))];
  const { version, againstKaas } = result;
  const counts = { version, violated: violated.length, count: verdicts.length };
  const conclusion = againstKaas?.conclusion ?? sentence("explore-title", counts);
  const traded = (key: string, ids: string[] = []) =>
    verdicts
      .filter(({ invariant }) => ids.includes(invariant))
      .map((own) => sentence(key, { invariant: own.sentence }));
  return [
    title(source ? sentence("explore-compared", { conclusion, rules: source }) : conclusion),
    ...traded("explore-newly-broken", againstKaas?.broken).map((text) => line(text, "error")),
    ...traded("explore-repaired", againstKaas?.repaired).map((text) => line(text, "ok")),
    ...result.remarks.map((remark) => line(remark, "warning")),
    boundsLine("offsets", result.offsets),
    boundsLine("ownership", result),
    ...violated.flatMap(violation),
    heading(sentence("explore-holds"), "ok"),
    ...items(
      holding.map((verdict) => verdict.sentence),
      all,
    ),
  ];
}

function violation({ sentence: invariant, steps: events, brokenAfter }: Verdict): Block[] {
  return brokenAfter === null
    ? [heading(sentence("explore-violated", { invariant }), "error"), steps(events)]
    : [heading(sentence("explore-deeper", { invariant, events: brokenAfter }), "error")];
}

function boundsLine(subject: string, { brokers, groups, levels, states }: Search): Block {
  const depth = levels.length - 1;
  return line(sentence("explore-bounds", { subject, states: count(states), depth, brokers, groups }));
}
