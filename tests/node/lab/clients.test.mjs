// kafkajs against the lab, in real time.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { runScenario } from "kaas-orrery";
import kafkajs from "kafkajs";

import { labWithClients, until } from "../../support/node/kafka.mjs";

const PARTITIONS = [0, 1, 2, 3, 4, 5];
/** On kaas-1, which is not the controller. */
const GROUP = "search";

async function committed(admin) {
  const [{ partitions }] = await admin.fetchOffsets({ groupId: GROUP, topics: ["events"] });
  return partitions.map(({ offset }) => offset).join("");
}

async function hasStableMembers(admin, count) {
  const [{ state, members }] = (await admin.describeGroups([GROUP])).groups;
  return state === "Stable" && members.length === count;
}

async function listed(admin) {
  return (await admin.listGroups()).groups.map(({ groupId }) => groupId);
}

describe("kafkajs", { concurrency: true, timeout: 120_000 }, () => {
  for (const flavor of ["kaas", "kafka"]) {
    test(`${flavor}: three consumers lose their coordinator and resume at the committed offsets`, async (t) => {
      const { lab, logs, ...clients } = await labWithClients(t, { flavor });
      const seen = [];
      const start = (name) =>
        clients.consumer(GROUP, name, async ({ message }) => seen.push([name, `${message.value}`]));
      await Promise.all(["a", "b", "c"].map(start));

      async function round(number) {
        const [admin, producer] = [await clients.admin(), await clients.producer({ idempotent: true })];
        await until(t, () => hasStableMembers(admin, 3));
        const messages = PARTITIONS.map((partition) => ({ partition, value: `${number}/${partition}` }));
        await producer.send({ topic: "events", messages, compression: kafkajs.CompressionTypes.GZIP });
        await until(t, async () => (await committed(admin)) === `${number}`.repeat(6));
        const received = seen.splice(0);
        assert.deepEqual(
          received.map(([, value]) => value).sort(),
          messages.map(({ value }) => value),
        );
        assert.equal(new Set(received.map(([name]) => name)).size, 3);
      }

      await round(1);
      const broker = lab.coordinator(GROUP);
      await lab.apply({ cluster: "kill", broker });
      lab.events();
      await until(t, () => lab.events().some(({ what, to }) => what === "stateChanged" && to === "Stable"));
      assert.notEqual(lab.coordinator(GROUP), broker);
      assert.equal(await committed(await clients.admin()), "111111");
      await round(2);

      const { text, complete } = lab.scenario();
      assert.ok(complete && text.includes('"OffsetCommit"'));
      assert.deepEqual(runScenario(text).failures, []);
      assert.deepEqual(logs, []);
    });

    test(`${flavor}: an admin client manages topics, offsets and groups`, async (t) => {
      const clients = await labWithClients(t, { flavor });
      const [admin, producer] = [await clients.admin(), await clients.producer()];
      const topics = [{ topic: "orders", numPartitions: 2 }];
      assert.deepEqual([await admin.createTopics({ topics }), await admin.createTopics({ topics })], [true, false]);
      await admin.createPartitions({ topicPartitions: [{ topic: "orders", count: 3 }] });
      assert.equal((await admin.fetchTopicMetadata({ topics: ["orders"] })).topics[0].partitions.length, 3);
      await admin.deleteTopics({ topics: ["orders"] });
      const huge = admin.createTopics({ topics: [{ topic: "huge", numPartitions: 2 ** 30 }] });
      await assert.rejects(huge, ({ errors }) => errors[0].type === "POLICY_VIOLATION");
      await producer.send({ topic: "automatic", messages: [{ value: "x".repeat(900_000) }] });
      assert.deepEqual(
        (await admin.listTopics()).filter((name) => !name.startsWith("__")),
        ["automatic", "events"],
      );

      await admin.setOffsets({
        groupId: GROUP,
        topic: "events",
        partitions: PARTITIONS.map((partition) => ({ partition, offset: "0" })),
      });
      assert.deepEqual([await committed(admin), await listed(admin)], ["000000", [GROUP]]);
      await admin.deleteGroups([GROUP]);
      assert.deepEqual(await listed(admin), []);
    });
  }

  for (const [rules, expected] of [
    [{}, []],
    [{ sweep: "none", readFilter: "off" }, [GROUP]],
  ]) {
    test(`with rules ${JSON.stringify(rules)}, a group that moved and was deleted leaves [${expected}]`, async (t) => {
      const { lab, ...clients } = await labWithClients(t, { rules });
      const add = { cluster: "addGroups", groups: [GROUP] };
      await lab.apply([add, { cluster: "pin", groups: [GROUP], broker: "kaas-2" }, { cluster: "apply" }, add]);
      const admin = await clients.admin();
      await admin.deleteGroups([GROUP]);
      assert.deepEqual(await listed(admin), expected);
    });
  }
});

/** The values that a read_committed consumer gets of two aborted transactions and a committed one, and the lab's log. */
async function quickTransactions(t, version) {
  const { lab, logs, ...clients } = await labWithClients(t, { version, topics: { events: 3 } });
  const producer = await clients.producer({ transactionalId: GROUP, idempotent: true, maxInFlightRequests: 1 });
  assert.notEqual(lab.coordinator(GROUP), "kaas-0", "kaas-0 leads the partitions");
  // Of three quick transactions, at most one pair has the brokers' poll between them.
  for (const end of ["abort", "abort", "commit"]) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: "events", messages: [0, 1, 2].map((partition) => ({ partition, value: end })) });
    await transaction[end]();
  }
  const seen = [];
  await clients.consumer(GROUP, "reader", async ({ message }) => seen.push(`${message.value}`));
  await until(t, () => seen.filter((value) => value === "commit").length === 3);
  assert.deepEqual(runScenario(lab.scenario().text).failures, []);
  return { seen, log: logs.join("\n") };
}

test("kaas 0.3.7 merges two transactions within 2 s on partitions of other brokers", async (t) => {
  assert.match((await quickTransactions(t, "0.3.7")).log, /replaced the marker file/);
});

test("the newest kaas keeps quick transactions apart", async (t) => {
  assert.deepEqual((await quickTransactions(t)).seen, ["commit", "commit", "commit"]);
});
