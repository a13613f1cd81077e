// Release cases: the runbook and the drills.
import { CHINESE, commandCases, MARKDOWN, whole } from "./command.mjs";
import { digest, keyed } from "./compare.mjs";

const ids = (entries) => keyed(entries, "id", () => true);

function drilled({ observations, causes, fixes, fixed, solution, ...rest }, observation = digest) {
  return {
    ...rest,
    observations: keyed(observations, "id", observation),
    causes: causes.map(({ id }) => id),
    fixes: fixes.map(({ id }) => id),
    fixed: fixed && { ...fixed, scenario: digest(fixed.scenario) },
    solution: solution && { ...solution, scenario: digest(solution.scenario) },
  };
}

export function* cases(context) {
  const { api } = context;
  yield ["runbook", () => keyed(api.runbook(), "id", ({ errors, lesson }) => ({ errors, lesson }))];
  yield ["runbook entry", () => api.runbook("poll-timeout")[0]];
  for (const query of ["UNKNOWN_MEMBER_ID", "CommitFailedException"]) {
    yield [`runbook ${query}`, () => ids(api.runbook(query))];
  }
  yield ["runbook without a match", () => api.runbook("zzzz")];
  yield ["runbook zh", () => CHINESE.test(api.runbook("poll-timeout", { lang: "zh" })[0].title)];
  yield ["runbook unknown language", () => api.runbook("", { lang: "fr" })];
  for (const seed of [0, 1, 2, 3, 4, 5, 6, 7]) yield [`drill ${seed}`, () => drilled(api.drill(seed))];
  yield [
    "drill observations",
    () => drilled(api.drill(1), ({ columns, rows }) => ({ columns, rows: rows.slice(0, 2) })),
  ];
  const { causes, fixes } = api.drill(1);
  for (const { id } of causes) yield [`drill cause ${id}`, () => api.drill(1, { cause: id }).correct];
  for (const { id } of fixes) yield [`drill fix ${id}`, () => drilled(api.drill(1, { fix: id })).fixed];
  const cause = causes.find(({ id }) => api.drill(1, { cause: id }).correct).id;
  const fix = fixes.find(({ id }) => api.drill(1, { fix: id }).fixed.resolved).id;
  yield ["drill solved", () => drilled(api.drill(1, { cause, fix }))];
  yield ["drill zh", () => CHINESE.test(api.drill(1, { lang: "zh" }).briefing)];
  yield ["drill negative seed", () => api.drill(-1)];
  yield ["drill unknown fix", () => api.drill(1, { fix: "nothing" })];
  yield* commandCases(context, {
    text: {
      "runbook zzzz": /^/,
      "runbook --format md": MARKDOWN,
      "drill 1 --inspect all --lang zh": CHINESE,
      [`drill 1 --cause ${causes.find(({ id }) => id !== cause).id} --format md`]: MARKDOWN,
    },
    documents: {
      "runbook poll-timeout": whole,
      [`drill 1 --cause ${cause} --fix ${fix}`]: (result) => drilled(result),
    },
    rejected: ["drill 1 --inspect nothing"],
  });
}
