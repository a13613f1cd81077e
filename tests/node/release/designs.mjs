// Release cases: the proposed rules, the comparison of designs and the fields of an answer that d5295ecc added.
import { join } from "node:path";

import { runInProcess } from "../support/command.mjs";
import { typeOf } from "./answer-shape.mjs";
import { explored, keyed } from "./compare.mjs";
import { tests } from "./inputs.mjs";

const CLUSTER = {
  scenario: 1,
  name: "three-brokers",
  title: "Three brokers",
  flavor: "kaas",
  brokers: ["kaas-0", "kaas-1", "kaas-2"],
  topics: { orders: 2 },
  steps: [{ client: "start", id: "c", group: "billing" }],
};

const typesOf = (object) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, typeOf(value)]));

/** The values by which a script decides, and the types of the others. */
function compared(comparison) {
  const { changes, events, guarantees, upgrade } = comparison;
  const measures = ({ rows }) =>
    keyed(rows, "measure", ({ kaas, design }) => [kaas, design].map(({ number, percent }) => ({ number, percent })));
  return {
    fields: [comparison, events[0], events[0].rows[0], guarantees[0], guarantees[0].kaas].map(typesOf),
    changes: keyed(changes, "rule", ({ value }) => value),
    events: keyed(events, "event", measures),
    guarantees: keyed(guarantees, "guarantee", ({ kaas, design, trend }) => [kaas.holds, design.holds, trend]),
    disputedGroups: upgrade.disputedGroups,
  };
}

export function* cases({ api, home, manifest }) {
  const read = (path) => api.readVolume(join(tests, path));
  const healthy = () => read("snapshots/healthy.tar");

  for (const name of ["kaas", "kafka"]) {
    yield [
      `a ${name} snapshot of this release`,
      async () => api.analyze(await read(`fixtures/stored-d5295ecc/${name}-copy.tar.gz`)).verdict.status,
    ];
  }
  yield [
    "a repair compared with kaas",
    () => compared(api.compareDesign(CLUSTER, { rules: { offsetsLoad: "always" } })),
  ];
  yield [
    "the search for lost offsets",
    () => {
      const { offsets, remarks } = api.explore(undefined, { depth: 4, rules: { offsetsLoad: "if-uncached" } });
      const holds = Object.entries(explored(offsets).verdicts).map(([id, { scenario }]) => [id, scenario === null]);
      return { holds: Object.fromEntries(holds), remarks: typeOf(remarks) };
    },
  ];
  yield [
    "a proposed placement in explain",
    async () => api.explain("billing", await healthy(), { rules: { placement: "rendezvous" } }).coordinator,
  ];
  yield [
    "a plan that adopts a proposal",
    async () => {
      const { moves, touched } = api.plan(await healthy(), [
        { rule: "placement", variant: "rendezvous" },
        { down: "kaas-1" },
      ]);
      return { moves, touched };
    },
  ];
  yield [
    "the fields of an answer",
    async () => {
      const { firstAction, harms } = api.analyze(await read("snapshots/messy.tar")).answer;
      return [firstAction, harms[0].urgency, harms[0].repair].map(typeOf);
    },
  ];
  const cwd = join(tests, "fixtures/stored-d5295ecc");
  for (const line of [
    "explore --depth 2 --rule offsetsLoad=always",
    "plan kaas-copy.tar.gz --rule offsetsLoad=always --restart all",
    "plan kaas-copy.tar.gz --rule offsetsLoad=always --restart all --fail-on no-go",
    "twin kaas-copy.tar.gz --rule offsetsLoad=never",
  ]) {
    const run = () => runInProcess(join(home, manifest.bin["kaas-orrery"]), line.split(" "), { cwd });
    yield [line, () => ({ status: run().status })];
  }
}
