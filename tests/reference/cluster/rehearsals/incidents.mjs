// Each incident harms a group, asks the product, follows its steps, and expects that no record stays unread.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

import { runbook } from "kaas-orrery";

import { printedCommands, runbookCommands } from "../../../support/node/printed.mjs";
import { until } from "../processes.mjs";
import { STATIC_SESSION_MS } from "./kafka-cluster.mjs";
import { fewReplicas, removedReplicas } from "./replicas.mjs";

const DIFF = "diff before.tar.gz after.tar.gz --fail-on worse";
const PLAN = "plan before.tar.gz --restart all";
const KIP_848 = { "group.protocol": "consumer" };

/** Starts the groups on the topic `orders`, lets them read, and takes the first copy. */
async function begin(rehearsal, groups) {
  const { applications } = rehearsal;
  await rehearsal.createTopic("orders", 3);
  await Promise.all(Object.entries(groups).map(([id, options]) => applications.add(id, "orders", options)));
  await applications.send("orders", 50);
  await Promise.all(rehearsal.groups.map((id) => applications.catchUp(id)));
  await rehearsal.copy("before");
}

/** Deletes the offsets of the groups while records arrive, and returns the gate's answer. */
async function loseOffsets(rehearsal, groups) {
  await rehearsal.deleteGroups(groups);
  await rehearsal.applications.send("orders", 100);
  await rehearsal.copy("after");
  return rehearsal.ask(DIFF, 1);
}

/** After the loss, the busy partition commits a higher offset, so only the quiet ones look lost. */
async function partialLoss(rehearsal) {
  const { applications } = rehearsal;
  await begin(rehearsal, { billing: { settings: { "enable.auto.commit": false } } });
  await rehearsal.deleteGroups();
  await applications.send("orders", 100);
  applications.start("billing");
  await applications.catchUp("billing", [0]);
  await rehearsal.copy("after");
  const answer = await rehearsal.ask(DIFF, 1);
  await rehearsal.countWithoutSteps();
  await rehearsal.follow(answer);
  await rehearsal.expectAllRead();
}

/** `audit` is unharmed and keeps running. `nightly` stays stopped, so it does not exist when it is restored. */
async function severalGroups(rehearsal) {
  const restarted = { billing: { members: 2 }, "Ann's $report": {} };
  if (rehearsal.cluster.system === "kafka") {
    restarted.mailer = { settings: KIP_848 };
    restarted.wordcount = { settings: { "group.protocol": "streams" } };
  }
  const groups = [...Object.keys(restarted), "nightly"];
  await begin(rehearsal, { ...restarted, nightly: {}, audit: {} });
  const answer = await loseOffsets(rehearsal, groups);
  await rehearsal.countWithoutSteps(Object.keys(restarted));
  await rehearsal.follow(answer, { groups });
  await rehearsal.expectAllRead();
}

async function staticMembers(rehearsal) {
  const groups = { billing: { isStatic: true, members: 2, settings: { "session.timeout.ms": STATIC_SESSION_MS } } };
  if (rehearsal.cluster.system === "kafka") groups.mailer = { isStatic: true, settings: KIP_848 };
  await begin(rehearsal, groups);
  const answer = await loseOffsets(rehearsal);
  await rehearsal.countWithoutSteps();
  assert.match(await rehearsal.follow(answer), /waiting until the group is Empty/);
  await rehearsal.expectAllRead();
}

/** The producer learns of the new partitions before the group does. */
async function addedPartitions(rehearsal) {
  await begin(rehearsal, { billing: {} });
  await rehearsal.admin((admin) => admin.createPartitions({ topicPartitions: [{ topic: "orders", count: 5 }] }));
  rehearsal.setPartitions("orders", 5);
  await rehearsal.applications.send("orders", 100);
  await rehearsal.stop();
  await rehearsal.countWithoutSteps();
  await rehearsal.copy("after");
  await rehearsal.ask(DIFF, 2);
  const variables = { BOOTSTRAP: rehearsal.cluster.addresses[0], GROUP: "billing", TOPIC: "orders", PARTITION: "3,4" };
  const [reset] = printedCommands(await rehearsal.ask("runbook added-partitions"));
  await rehearsal.stop();
  await rehearsal.runPrinted(reset, variables);
  await rehearsal.expectAllRead();
}

async function recreateTopic(rehearsal, records) {
  await begin(rehearsal, { billing: {} });
  await rehearsal.stop();
  await rehearsal.admin((admin) => admin.deleteTopics({ topics: ["orders"], timeout: 30_000 }));
  await sleep(2000);
  await rehearsal.createTopic("orders", 3);
  await rehearsal.applications.send("orders", records);
}

/** A copy of kaas has no topic ids, so a step tells the user to edit the offsets. */
function followForNewTopic(rehearsal, answer) {
  const beforeStep = async (text) => {
    if (text.startsWith("Restore") && /created again.* to 0/.test(answer))
      await rehearsal.shell("sed -i 's/[0-9]*$/0/' restore-*/*.csv");
  };
  return rehearsal.follow(answer, rehearsal.cluster.system === "kaas" ? { beforeStep } : {});
}

/** The consumers have started at the end of the new topic, which is shorter than the old one. */
async function recreatedTopic(rehearsal) {
  await recreateTopic(rehearsal, 20);
  await rehearsal.countWithoutSteps();
  await rehearsal.copy("after");
  await followForNewTopic(rehearsal, await rehearsal.ask(DIFF, 1));
  await rehearsal.expectAllRead();
}

/** The new topic has outgrown the old offsets, so only its id shows that they do not fit. */
async function regrownTopic(rehearsal) {
  await recreateTopic(rehearsal, 100);
  await rehearsal.copy("after");
  const answer = await rehearsal.ask(DIFF, 1);
  await rehearsal.countWithoutSteps();
  await followForNewTopic(rehearsal, answer);
  await rehearsal.expectAllRead();
}

async function underReplicatedTopics(rehearsal) {
  const { topics } = await rehearsal.admin((admin) => admin.fetchTopicMetadata());
  const lagging = topics.filter(({ partitions }) =>
    partitions.some(({ isr, replicas }) => isr.length < replicas.length),
  );
  return lagging.map(({ name }) => name);
}

/** The first broker needs much longer for the throttled topic `clicks` than for `__consumer_offsets`. */
async function laggingRestart(rehearsal) {
  const { applications, cluster } = rehearsal;
  await rehearsal.createTopic("clicks", 1);
  const throttle = (entity, setting) =>
    rehearsal.shell(
      `kafka-configs.sh ${cluster.source} --alter ${entity} --add-config 'leader.replication.throttled.${setting}'`,
    );
  await throttle("--topic clicks", "replicas=*");
  for (const broker of [0, 1]) await throttle(`--broker ${broker}`, "rate=100000");
  await applications.add("tracker", "clicks");
  applications.traffic.add("clicks");
  await begin(rehearsal, { billing: { members: 2 }, mailer: { settings: KIP_848 } });
  applications.traffic.add("orders");
  const whenLagging = async (topics) => {
    await until("the replicas", async () => (await underReplicatedTopics(rehearsal)).join() === topics, 3000);
    return Date.now();
  };
  let lagMs;
  rehearsal.stopBroker = async (broker, stop) => {
    assert.deepEqual(await underReplicatedTopics(rehearsal), [], `broker ${broker} was stopped too early`);
    await stop();
    if (broker !== "2") return;
    await applications.send("clicks", 100, { bytes: 100_000 });
    lagMs = whenLagging("clicks").then(async (startMs) => (await whenLagging("")) - startMs);
  };
  const output = await rehearsal.follow(await rehearsal.ask(PLAN));
  await rehearsal.recordGuards(output, [0, 0, 0]);
  rehearsal.record.laggingSeconds = Math.round((await lagMs) / 1000);
  await rehearsal.expectAllRead();
}

/** Both groups get the damage. `control` starts without the repair, and so overwrites its file. */
async function damagedFile(rehearsal, damage) {
  const { lab, volume } = rehearsal.cluster;
  await begin(rehearsal, { billing: {}, control: {} });
  await rehearsal.stop();
  await rehearsal.applications.send("orders", 100);
  for (const id of rehearsal.groups) await volume.edit(`__consumer_offsets/${id}.json`, damage);
  // The brokers still have the offsets in memory.
  await lab.apply(lab.brokers.map(({ id }) => ({ cluster: "restart", broker: id })));
  await rehearsal.countWithoutSteps(["control"]);
  await rehearsal.copy("after");
  const output = await rehearsal.follow(await rehearsal.ask("analyze after.tar.gz", 1));
  await rehearsal.recordGuards(output, [0]);
  await rehearsal.expectAllRead(["billing"]);
}

/** Runs the runbook's Kafka commands. Each reset must undo a skip, and a deletion must remove the offsets. */
async function wholeRunbook(rehearsal) {
  const { applications, cluster } = rehearsal;
  const variables = {
    BOOTSTRAP: cluster.addresses[0],
    BROKER: "0",
    DATETIME: new Date().toISOString().replace("Z", ""),
    GROUP: "billing",
    NEW_GROUP: "billing",
    OFFSET: "0",
    OFFSETS_FILE: "offsets.txt",
    PARTITION: "0,1,2",
    PRINCIPAL: "billing",
    TOPIC: "orders",
  };
  await rehearsal.createTopic("orders", 3);
  await applications.add("billing", "orders");
  await rehearsal.shell("printf 'orders,%s,0\\n' 0 1 2 > offsets.txt");
  for (const command of runbookCommands(runbook())) {
    if (command.includes("--export")) {
      await rehearsal.stop();
      await rehearsal.runPrinted(command, { ...variables, OFFSETS_FILE: "exported.txt" });
      const [{ partitions }] = await rehearsal.admin((admin) => admin.fetchOffsets({ groupId: "billing" }));
      const exported = (await rehearsal.shell("cat exported.txt")).trim().split("\n");
      assert.deepEqual(
        exported.sort(),
        partitions.map(({ partition, offset }) => `orders,${partition},${offset}`).sort(),
      );
      await rehearsal.expectAllRead();
      continue;
    }
    const isReset = command.includes("--reset-offsets");
    if (isReset) {
      await rehearsal.deleteGroups();
      await applications.send("orders", 10);
      await rehearsal.countWithoutSteps();
      await rehearsal.stop();
    }
    const isDeletion = /^kafka-consumer-groups.* --delete/.test(command);
    if (isDeletion) await rehearsal.stop();
    assert.doesNotMatch(await rehearsal.runPrinted(command, variables), /^Error/m);
    if (isReset) await rehearsal.expectAllRead();
    if (!isDeletion) continue;
    const stored = () => rehearsal.admin((admin) => admin.fetchOffsets({ groupId: "billing" }));
    assert.deepEqual(await stored(), []);
    // The later commands need a group with offsets.
    await applications.count("billing");
    await applications.send("orders", 10);
    await applications.count("billing");
    assert.notDeepEqual(await stored(), []);
  }
}

const COMMON = {
  "partial-loss": partialLoss,
  "several-groups": severalGroups,
  "added-partitions": addedPartitions,
  "recreated-topic": recreatedTopic,
  "regrown-topic": regrownTopic,
  "static-members": staticMembers,
};

export const INCIDENTS = {
  // The last one leaves a broker without replicas.
  kafka: {
    ...COMMON,
    "rolling-restart": laggingRestart,
    runbook: wholeRunbook,
    "removed-replicas": removedReplicas,
    "few-replicas": fewReplicas,
  },
  kaas: {
    ...COMMON,
    "byte-order-mark": (rehearsal) => damagedFile(rehearsal, (text) => `\ufeff${text}`),
    "old-format": (rehearsal) => damagedFile(rehearsal, (text) => JSON.stringify(JSON.parse(text).offsets)),
  },
};
