// The comment of each event kind in results.d.ts, and its type, checked against the events that occur.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { Cluster, OrreryError } from "kaas-orrery";
import { assertCompiles } from "../../support/node/compiler.mjs";
import { home, json, tests } from "../../support/node/project.mjs";
import { camel, vocabulary } from "../../support/node/vocabulary.mjs";

const FLAVORS = { kaas: ["kaas"], Kafka: ["kafka"], Both: ["kaas", "kafka"] };

/** For the kinds that no file in tests/scenarios causes. */
const FURTHER_RUNS = [
  { steps: [{ cluster: "touch", group: "search", broker: "kaas-0" }] },
  {
    volume: { "__consumer_offsets/g.json": "{" },
    steps: [{ client: "start", id: "c", group: "g" }, { at: 10_000 }],
  },
  json("vectors/kaas-recorded/recorded-kaas-0406.json"),
];

/** The comment of each member of a union. */
function comments(type) {
  const [union] = readFileSync(join(home, "dist/results.d.ts"), "utf8").match(`(?<=export type ${type} =\n)[^]*?";\n`);
  return new Map(Array.from(union.matchAll(/\/\*\* (.+\.) \*\/\n {2}\| "(\w+)"/g), ([, text, name]) => [name, text]));
}

function eventsOf({ steps, snapshot: _snapshot, ...head }) {
  const cluster = new Cluster(JSON.stringify(head));
  for (const { at, response: _response, pending: _pending, ...step } of steps) {
    if (at !== undefined) cluster.advanceTo(at);
    try {
      if (step.cluster || step.request || step.client) cluster.apply(step);
    } catch (error) {
      // Some steps need their snapshot, or are meant to be rejected.
      if (!(error instanceof OrreryError)) throw error;
    }
  }
  const events = cluster.events();
  cluster.free();
  return events;
}

test("every kind of event has a comment", () => {
  assert.deepEqual([...comments("What").keys()].sort(), vocabulary.variants.event.map(camel).sort());
});

test("every kind occurs, in the systems that its comment names and with the fields of its type", () => {
  const paths = readdirSync(join(tests, "scenarios"), { recursive: true }).filter((path) => path.endsWith(".json"));
  const seen = new Map();
  for (const run of [...paths.map((path) => json(`scenarios/${path}`)), ...FURTHER_RUNS]) {
    for (const event of eventsOf(run)) {
      if (!seen.has(event.what)) seen.set(event.what, { event, flavors: new Set(), needsRules: true });
      const kind = seen.get(event.what);
      kind.flavors.add(run.flavor ?? "kaas");
      kind.needsRules &&= run.rules !== undefined;
    }
  }
  for (const [what, comment] of comments("What")) {
    assert.ok(seen.has(what), `${what} never occurs`);
    const { event, flavors, needsRules } = seen.get(what);
    const [where] = comment.split(":");
    assert.equal("client" in event, where === "Consumer", what);
    if (where !== "Consumer") assert.deepEqual([...flavors].sort(), FLAVORS[where], what);
    assert.equal(/Only with .*`rules/.test(comment), needsRules, what);
  }
  assertCompiles(Array.from(seen.values(), ({ event }) => `(${JSON.stringify(event)}) satisfies api.ClusterEvent;`));
});
