// Release cases: the scenario fields that 0a1ad0a9 added, the export of a walkthrough, and the new lessons.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { ANY, commandCases, run } from "./command.mjs";
import { scenario, tests } from "./inputs.mjs";
import { drawn } from "./svg.mjs";

/** Has every field of a step. Its titles consist of placeholders, whose values are data. */
const FILE = join(tests, "fixtures/stored-0a1ad0a9/walkthrough.json");

export function* cases(context) {
  const { api, directory } = context;
  const text = readFileSync(FILE, "utf8");
  writeFileSync(join(directory, "walkthrough.json"), text);
  yield ["runScenario", () => api.runScenario(text).ok];
  yield ["recordScenario", () => JSON.parse(api.recordScenario(text)).walkthrough];
  for (const step of [{}, { title: "a", figure: "pie" }, { title: "a", compare: [{ colour: true }] }]) {
    yield [`step ${JSON.stringify(step)}`, () => api.runScenario({ ...JSON.parse(text), walkthrough: [step] })];
  }
  yield ["listener times and counted events", () => counted(api)];
  yield [
    "step fail",
    () => api.runScenario(scenario([{ cluster: "fail", rpc: "Fetch", error: "NOT_LEADER_OR_FOLLOWER", times: 2 }])).ok,
  ];

  const markdown = "export walkthrough.json --markdown review";
  yield [markdown, () => run(context, markdown, (stdout) => exported(join(directory, "review"), stdout))];
  const html = "export walkthrough.json --html";
  const given = (page) => ({
    given: JSON.parse(/<script type="application\/json" id="given">(.*?)<\//s.exec(page)[1]),
  });
  yield [html, () => run(context, html, given)];
  yield* commandCases(context, {
    text: { "learn 28 --answer 3": ANY },
    rejected: ["export passes.json --markdown nothing"],
  });
}

function exported(directory, stdout) {
  const read = (name) => readFileSync(join(directory, name), "utf8");
  const document = read("walkthrough.md");
  const figures = readdirSync(directory).filter((name) => name.endsWith(".svg"));
  return {
    printed: stdout.trim().split("\n"),
    headings: document.match(/^#+ .*/gm),
    images: document.match(/(?<=\]\()[^)]+\.svg/g),
    code: document.includes("kubectl get pods"),
    figures: Object.fromEntries(figures.map((name) => [name, drawn(read(name))])),
  };
}

/** The recorded counts and owners of a group with slow rebalance listeners and a consumer that crashes. */
function counted(api) {
  const consumer = { client: "start", group: "g", topics: ["t"], assignMs: 400, revokeMs: 300, pollsWhenIdle: true };
  const events = ["member-added", "member-timeout", "poll-timeout", "offsets-removed"];
  const steps = [
    { ...consumer, id: "c1" },
    { ...consumer, at: 10000, id: "c2" },
    { at: 20000, client: "crash", id: "c2" },
    ...events.map((event) => ({ at: 90000, expectCount: { event, group: "g" }, is: "?" })),
    { expectTimeline: "readers", of: "t/1", group: "g", is: "?" },
  ];
  const recorded = JSON.parse(api.recordScenario(scenario(steps, { flavor: "kafka", topics: { t: 2 } })));
  return recorded.steps.filter((step) => "is" in step).map(({ is }) => is);
}
