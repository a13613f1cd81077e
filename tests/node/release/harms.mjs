// Release cases: the harms of an answer, the kinds of findings, and the copies with a StatefulSet or a quorum that d6d55a7e added.
import { join } from "node:path";

import { typeOf } from "./answer-shape.mjs";
import { tests } from "./inputs.mjs";

export function* cases({ api }) {
  const read = (path) => api.readVolume(join(tests, path));
  const messy = async () => api.analyze(await read("snapshots/messy.tar"));

  for (const name of ["kaas", "kafka"]) {
    yield [
      `a ${name} copy of this release`,
      async () => api.analyze(await read(`fixtures/stored-d6d55a7e/${name}-copy.tar.gz`)).verdict.status,
    ];
  }
  yield ["the kinds of findings", async () => (await messy()).findings.map(({ code, kind }) => ({ code, kind }))];
  yield ["the kinds of each group", async () => (await messy()).groups.map(({ kinds }) => kinds)];
  yield [
    "the fields of a harm",
    async () => {
      const [{ kinds, tone, label, facts, isDescribed }] = (await messy()).answer.harms;
      return [kinds, tone, label, facts, isDescribed].map(typeOf);
    },
  ];
  yield [
    "the fields of a step",
    async () => {
      const [{ heading, groups, namesGroups }] = (await messy()).answer.steps;
      return [heading, groups, namesGroups].map(typeOf);
    },
  ];
  yield [
    "the costs that a plan's steps avoid",
    async () => api.plan(await read("snapshots/healthy.tar"), { restart: "all" }).answer.costs.isAvoidable,
  ];
}
