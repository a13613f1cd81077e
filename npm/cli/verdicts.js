// What `claims` shows: all claims with their verdicts, or one with all that is known about it, in two languages.
import { heading, line, title } from "./render.js";
import { count } from "./words.js";

/** Languages of the claims, the default one first. */
export const LANGUAGES = ["en", "zh"];

/** Verdicts in the order in which they are counted. */
export const VERDICTS = ["holds", "conditional", "false", "not-modelled"];

/** All of them, by document. */
export function claimsDocument(claims, language) {
  const words = WORDS[language];
  const counted = VERDICTS.map((verdict) => [verdict, claims.filter((claim) => claim.verdict === verdict).length]).filter(([, number]) => number > 0);
  const documents = [...new Set(claims.map((claim) => claim.document))];
  return [
    title(words.claims(claims.length)),
    line(counted.map(([verdict, number]) => `${words[verdict]}${words.colon}${number}`).join(words.comma)),
    ...documents.flatMap((document) => [
      heading(document),
      {
        kind: "table",
        columns: words.columns,
        rows: claims.filter((claim) => claim.document === document).map(({ verdict, id, says }) => [words[verdict], id, says[language]]),
      },
    ]),
    line(words.more),
  ];
}

/** One claim with its evidence, and what to type to see that happen. */
export function claimDocument({ id, document, sentences, says, verdict, why, evidence }, language) {
  const words = WORDS[language];
  const places = sentences.map(({ paragraph, hash }) => `${paragraph} (${hash})`).join(words.comma);
  const sides = [true, false].map((side) => evidence.filter(({ supports }) => supports === side));
  const lines = evidence.flatMap((one) => commands(one, id));
  return [
    title(id),
    line(says[language]),
    line(`${words[verdict]}${words.colon}${why[language]}`),
    line(words.places(document, places)),
    ...sides.flatMap((shown, side) =>
      shown.length === 0 ? [] : [heading(words.sides[side]), { kind: "items", texts: shown.map((one) => told(one, language)), numbered: false }],
    ),
    ...(lines.length === 0 ? [] : [heading(words.try), { kind: "commands", lines }]),
  ];
}

/** What the model shows. */
export function told({ scenario, invariant, breaks, holds, groups, before, after, moved }, language = LANGUAGES[0]) {
  const words = WORDS[language];
  if (scenario !== undefined) return JSON.parse(scenario).title;
  if (invariant !== undefined) return breaks === undefined ? words.holding(holds, invariant) : words.breaking(breaks, invariant);
  const [from, to] = [before, after].map(({ brokers, alive }) => words.brokers(brokers.length, alive.length));
  return words.moves(count(moved), count(groups), from, to);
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

const WORDS = {
  en: {
    claims: (number) => `${number} claims`,
    columns: ["verdict", "claim", "what it says"],
    holds: "holds",
    conditional: "holds with conditions",
    false: "false",
    "not-modelled": "not modelled",
    comma: ", ",
    colon: ": ",
    more: "Why, and what shows it: kaas-orrery claims CLAIM",
    places: (document, places) => `Said in ${document}, paragraph ${places}`,
    sides: ["For it", "Against it"],
    try: "To see it happen",
    holding: (events, invariant) => `No ${events} events break ${invariant}`,
    breaking: (events, invariant) => `${events} events break ${invariant}`,
    brokers: (all, alive) => `${all} brokers, ${alive} of them alive`,
    moves: (moved, groups, from, to) => `${from}, then ${to}: ${moved} of ${groups} groups move`,
  },
  zh: {
    claims: (number) => `${number} 条论断`,
    columns: ["结论", "论断", "内容"],
    holds: "成立",
    conditional: "有条件成立",
    false: "不成立",
    "not-modelled": "未建模",
    comma: "，",
    colon: "：",
    more: "原因和依据：kaas-orrery claims CLAIM --lang zh",
    places: (document, places) => `出处：${document}，第 ${places} 段`,
    sides: ["支持", "反对"],
    try: "亲自查看",
    holding: (events, invariant) => `任何 ${events} 个事件都不会破坏 ${invariant}`,
    breaking: (events, invariant) => `${events} 个事件即可破坏 ${invariant}`,
    brokers: (all, alive) => `${all} 个 broker（其中 ${alive} 个存活）`,
    moves: (moved, groups, from, to) => `从 ${from}变为 ${to}时，${groups} 个组中有 ${moved} 个迁移`,
  },
};
