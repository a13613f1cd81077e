import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { startLab } from "kaas-orrery/lab";

import { runClientScript } from "../../reference/cluster/client-script.mjs";
import { TOPIC } from "../../reference/cluster/group-client.mjs";

test("a client script gets the same states and errors from the lab as from Apache Kafka 4.4", async (t) => {
  const config = { groupInitialRebalanceDelayMs: 0, groupConsumerAssignmentIntervalMs: 0 };
  const lab = await startLab({ flavor: "kafka", brokers: 2, topics: { [TOPIC]: 6 }, config });
  t.after(() => lab.close());
  const recorded = readFileSync(new URL("../../cases/client-script.txt", import.meta.url), "utf8");
  assert.deepEqual(await runClientScript(lab), recorded.trimEnd().split("\n"));
});
