// Three brokers of Apache Kafka whose quorum has three voters.

import { KafkaNode } from "../kafka.mjs";
import { freePorts } from "../processes.mjs";
import { SMALL_JVM } from "../toolchains.mjs";

const BROKERS = [1, 2, 3];
const SETTINGS = {
  "controller.listener.names": "CONTROLLER",
  "default.replication.factor": 3,
  "min.insync.replicas": 2,
  "auto.create.topics.enable": false,
  "group.initial.rebalance.delay.ms": 0,
};

/** Combined nodes have a dynamic quorum, and dedicated controllers a static one. `nodes` is by node id. */
export async function startCluster(layout) {
  const voters = layout === "combined" ? BROKERS : [101, 102, 103];
  const ports = await freePorts(BROKERS.length + voters.length);
  const [clients, controllers] = [BROKERS, voters].map(
    (ids) => new Map(ids.map((id) => [id, `127.0.0.1:${ports.pop()}`])),
  );
  const listed = (suffix) => voters.map((id) => `${id}@${controllers.get(id)}${suffix(id)}`).join();
  const [quorum, formatOptions] =
    layout === "combined"
      ? [
          { "controller.quorum.bootstrap.servers": [...controllers.values()].join() },
          ["--initial-controllers", listed((id) => `:${id}EbEB9aTQ6mOBdZZLaBlbw`)],
        ]
      : [{ "controller.quorum.voters": listed(() => "") }, []];
  const nodes = new Map();
  for (const id of new Set([...BROKERS, ...voters])) {
    const roles = [
      ["broker", "PLAINTEXT", clients.get(id)],
      ["controller", "CONTROLLER", controllers.get(id)],
    ].filter(([, , address]) => address);
    const own = {
      "node.id": id,
      "process.roles": roles.map(([role]) => role).join(),
      listeners: roles.map(([, name, address]) => `${name}://${address}`).join(),
    };
    nodes.set(id, new KafkaNode(SMALL_JVM, { ...SETTINGS, ...quorum, ...own }));
  }
  const all = (act) => Promise.all([...nodes.values()].map(act));
  await all((node) => node.format(formatOptions));
  await all((node) => node.start());
  return { addresses: [...clients.values()], nodes, close: () => all((node) => node.program.kill()) };
}
