import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { startLab } from "kaas-orrery/lab";

import { RECORDING, runTransactionScript } from "../../reference/cluster/transaction-script.mjs";

test("a transactional script gets the same answers from the lab as from Apache Kafka 4.4", async (t) => {
  const lab = await startLab({ flavor: "kafka", brokers: 1 });
  t.after(() => lab.close());
  const answers = await runTransactionScript(lab.addresses[0]);
  const recorded = JSON.parse(readFileSync(RECORDING, "utf8"));
  const differences = recorded
    .map(({ step, answer }, index) => ({ step, kafka: answer, lab: answers[index]?.answer }))
    .filter(({ kafka, lab }) => JSON.stringify(kafka) !== JSON.stringify(lab));
  assert.equal(differences.map((difference) => JSON.stringify(difference)).join("\n"), "");
  assert.equal(answers.length, recorded.length);
});
