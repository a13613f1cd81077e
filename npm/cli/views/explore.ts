import { sentence } from "../../lib/messages.js";
import type { Explored, Search } from "../../types.d.ts";
import { type Block, heading, items, line, steps, title } from "../document.ts";
import { count } from "../words.js";

type Verdict = Search["verdicts"][number];

const verdictsOf = (release: Explored) => [...release.offsets.verdicts, ...release.verdicts];
const isViolated = ({ steps, brokenAfter }: Verdict) => steps.length > 0 || brokenAfter !== null;

/** `source` names the scenario and the rules of the command line. */
export function exploredDocument(result: Explored, source: string, all: boolean): Block[] {
  const releases = result.otherVersion ? [result.otherVersion, result] : [result];
  const conclusion = releases.map(conclusionOf).reduce((first, second) => sentence("explore-both", { first, second }));
  const holding = verdictsOf(result).filter((_, index) => releases.every((own) => !isViolated(verdictsOf(own)[index])));
  return [
    title(source ? sentence("explore-compared", { conclusion, rules: source }) : conclusion),
    ...releases.flatMap(tradeLines),
    ...releases.flatMap((release) => onlyKeptLines(release, releases)),
    ...result.remarks.map((remark) => line(remark, "warning")),
    ...releases.map((release) => boundsLine("offsets", release.offsets, release.version)),
    boundsLine("ownership", result, result.version),
    ...verdictsOf(result).flatMap((_, index) => violations(releases, index)),
    heading(sentence("explore-holds"), "ok"),
    ...items(
      holding.map((verdict) => verdict.sentence),
      all,
    ),
  ];
}

function conclusionOf(release: Explored): string {
  const verdicts = verdictsOf(release);
  const counts = { version: release.version, violated: verdicts.filter(isViolated).length, count: verdicts.length };
  return release.againstKaas?.conclusion ?? sentence("explore-title", counts);
}

/** What changed rules break and repair in one release. */
function tradeLines(release: Explored): Block[] {
  const traded = (key: string, ids: string[] = []) =>
    verdictsOf(release)
      .filter(({ invariant }) => ids.includes(invariant))
      .map((own) => sentence(key, { version: release.version, invariant: own.sentence }));
  return [
    ...traded("explore-newly-broken", release.againstKaas?.broken).map((text) => line(text, "error")),
    ...traded("explore-repaired", release.againstKaas?.repaired).map((text) => line(text, "ok")),
  ];
}

/** What an unchanged release keeps and the other one violates. */
function onlyKeptLines(release: Explored, releases: Explored[]): Block[] {
  if (release.againstKaas) return [];
  return verdictsOf(release)
    .filter((own, index) => !isViolated(own) && releases.some((other) => isViolated(verdictsOf(other)[index])))
    .map((own) => line(sentence("explore-only-kept", { version: release.version, invariant: own.sentence }), "ok"));
}

/** The counterexamples to one invariant. Releases that have the same one share it. */
function violations(releases: Explored[], index: number): Block[] {
  const violating = releases
    .map((release) => ({ version: release.version, verdict: verdictsOf(release)[index] }))
    .filter(({ verdict }) => isViolated(verdict));
  const alike = Map.groupBy(violating, ({ verdict }) => JSON.stringify([verdict.steps, verdict.brokenAfter]));
  return [...alike.values()].flatMap((same) => {
    const { sentence: invariant, steps: events, brokenAfter } = same[0].verdict;
    const version = same.length > 1 ? "both" : same[0].version;
    return brokenAfter === null
      ? [heading(sentence("explore-violated-in", { version, invariant }), "error"), steps(events)]
      : [heading(sentence("explore-deeper", { version, invariant, events: brokenAfter }), "error")];
  });
}

function boundsLine(subject: string, { brokers, groups, levels, states }: Search, version: string): Block {
  const depth = levels.length - 1;
  return line(sentence("explore-bounds", { subject, version, states: count(states), depth, brokers, groups }));
}
