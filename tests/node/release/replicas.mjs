// Release cases: the replicas of all topics, the readiness of pods and the fields of an answer that 2d641cc0 added.
import { join } from "node:path";

import { typeOf } from "./answer-shape.mjs";
import { tests } from "./inputs.mjs";

export function* cases({ api }) {
  const read = (path) => api.readVolume(join(tests, path));
  const topics = (name) => read(`cases/topics/${name}`);
  const found = ({ verdict, findings }) => ({
    status: verdict.status,
    findings: findings.map(({ code, severity }) => ({ code, severity })),
  });

  for (const name of ["broker-down.tar.gz", "offline/after.tar.gz", "few-replicas.tar.gz"]) {
    yield [`analyze ${name}`, async () => found(api.analyze(await topics(name)))];
  }
  yield [
    "a kaas copy with Ready pods",
    async () => api.analyze(await read("fixtures/stored-2d641cc0/kaas-copy.tar.gz")).verdict.status,
  ];
  yield [
    "the partitions that a step makes unavailable",
    async () => api.plan(await topics("few-replicas.tar.gz"), { restart: "all" }).steps.map((step) => step.unavailable),
  ];
  yield [
    "a partition goes offline",
    async () => {
      const pair = [await topics("offline/before.tar.gz"), await topics("offline/after.tar.gz")];
      const { gate, problems } = api.diff(...pair, { failOn: "worse" });
      return { exitCode: gate.exitCode, problems: problems.map(({ text, ...problem }) => problem) };
    },
  ];
  yield [
    "the urgency of an answer, and the fields of its steps",
    async () => {
      const { urgency, steps } = api.analyze(await read("snapshots/messy.tar")).answer;
      return [urgency, steps[0].isFurther, steps[0].variables].map(typeOf);
    },
  ];
  yield ["the essential remedies of an entry", () => typeOf(api.runbook("poll-timeout")[0].essentialRemedies)];
}
