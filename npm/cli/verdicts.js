// What `claims` shows: all claims with their verdicts, or one with all that is known about it, in two languages.
import { sentence } from "../lib/messages.js";
import { heading, line, title } from "./document.ts";
import { count } from "./words.js";

/** Verdicts in the order in which they are counted. */
export const VERDICTS = ["holds", "conditional", "false", "not-modelled"];

/** All of them, by document. @returns {import("./document.ts").Block[]} */
export function claimsDocument(claims, language) {
  const words = wordsIn(language);
  const counted = VERDICTS.map((verdict) => [verdict, claims.filter((claim) => claim.verdict === verdict).length]).filter(([, number]) => number > 0);
  const documents = [...new Set(claims.map((claim) => claim.document))];
  return [
    title(words("claims-title", { count: claims.length })),
    line(counted.map(([verdict, number]) => words("claims-labelled", { label: words("claims-verdict", { verdict }), text: number })).join(words("claims-separator"))),
    line(words("claims-more")),
    ...documents.flatMap((document) => [
      heading(words("claims-about", { document })),
      {
        kind: "table",
        total: claims.filter((claim) => claim.document === document).length,
        columns: [words("claims-column-verdict"), words("claims-column-id"), words("claims-column-statement")],
        rows: claims.filter((claim) => claim.document === document).map(({ verdict, id, says }) => [words("claims-verdict", { verdict }), id, says[language]]),
      },
    ]),
  ];
}

/** One claim with its evidence, and what to type to see that happen. @returns {import("./document.ts").Block[]} */
export function claimDocument({ id, document, sentences, says, verdict, why, evidence }, language) {
  const words = wordsIn(language);
  const places = sentences.map(({ paragraph, hash }) => `${paragraph} (${hash})`).join(words("claims-separator"));
  const sides = [true, false].map((side) => evidence.filter(({ supports }) => supports === side));
  const lines = evidence.flatMap((one) => commands(one, id));
  return [
    title(id),
    line(says[language]),
    line(words("claims-labelled", { label: words("claims-verdict", { verdict }), text: why[language] })),
    line(words("claims-source", { document, places })),
    ...sides.flatMap((shown, side) =>
      shown.length === 0 ? [] : [heading(words(side === 0 ? "claims-for" : "claims-against")), { kind: "items", texts: shown.map((one) => told(one, language)), numbered: false }],
    ),
    ...(lines.length === 0 ? [] : [heading(words("claims-reproduce")), { kind: "commands", lines }]),
  ];
}

/** What the model shows. */
export function told(evidence, language = "en") {
  const { scenario, invariant, breaks, holds, groups, before, after, moved } = evidence;
  const words = wordsIn(language);
  if (scenario !== undefined) return JSON.parse(scenario).title;
  if (invariant !== undefined) return words(breaks === undefined ? "claims-invariant-holds" : "claims-invariant-breaks", { events: breaks ?? holds, invariant });
  const [from, to] = [before, after].map(({ brokers, alive }) => words("claims-brokers", { all: brokers.length, alive: alive.length }));
  return words("claims-moves", { moved: count(moved), groups: count(groups), from, to });
}

/** What to type to see it. */
function commands({ scenario, invariant, rules, breaks, holds }, id) {
  if (scenario !== undefined) {
    const { name } = JSON.parse(scenario);
    return [`kaas-orrery claims ${id} --scenario ${name} > ${name}.json`, `kaas-orrery run ${name}.json --trace`];
  }
  if (invariant === undefined) return [];
  const search = `--depth ${breaks ?? holds}`;
  return rules === undefined ? [`kaas-orrery explore ${search}`] : [`echo '${JSON.stringify({ rules })}' > rules.json`, `kaas-orrery explore rules.json ${search}`];
}

const wordsIn = (language) => (key, args) => sentence(key, args, language);
