// Release cases: `Cluster` in both flavors. Each step of a script is a case, so the cases must run in order.
import { assignment } from "./inputs.mjs";

/** A step that reads `state()`. A number is a call of `advanceTo`; anything else goes to `apply`. */
const STATE = Symbol("state");
const command = (cluster, broker, fields) => ({ cluster, broker, ...fields });
const request = (name, body, fields) => ({ request: name, body, ...fields });
const offsets = (committedOffset) => [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset }] }];
const producer = { transactionalId: "tx", producerId: "$p.producerId", producerEpoch: "$p.producerEpoch" };
const protocols = [{ name: "range", subscription: { topics: ["t"] } }];

const REQUESTS = [
  request("FindCoordinator", { coordinatorKeys: ["g"] }),
  request("JoinGroup", { groupId: "g", protocols }, { as: "j", apiVersion: 3, clientId: "app" }),
  { request: "Heartbeat", member: "j" },
  STATE,
  3000,
  { request: "SyncGroup", member: "j", assignor: "range", as: "s" },
  '{"request": "Heartbeat", "member": "j"}',
  request("Heartbeat", { groupId: "g", memberId: "$j.members[0].memberId", generationId: "$j.generationId" }),
  request("Heartbeat", { groupId: "g", memberId: "$$literal" }, { broker: "b0" }),
  request("OffsetCommit", { topics: offsets("9007199254740993") }, { member: "j" }),
  request("OffsetFetch", { groups: [{ groupId: "g", topics: [{ name: "t", partitionIndexes: [0, 1] }] }] }),
  request("DescribeGroups", { groups: ["g"] }),
  request("ListGroups"),
  STATE,
  { request: "Heartbeat", member: "j", lose: "request" },
  { request: "Heartbeat", member: "j", lose: "answer" },
  { request: "Heartbeat", member: "j", requestDelayMs: 10, answerDelayMs: 10 },
  4000,
  request("ListGroups", {}, { as: "j" }),
  { request: "Heartbeat", member: "s" },
  request("Heartbeat", { groupId: "g", memberId: "$j.colour" }),
  { request: "LeaveGroup", member: "j" },
  request("InitProducerId", { transactionalId: "tx", transactionTimeoutMs: 60000 }, { as: "p" }),
  request("AddPartitionsToTxn", { ...producer, topics: [{ name: "t", partitions: [0] }] }),
  request("AddOffsetsToTxn", { ...producer, groupId: "g" }),
  request("TxnOffsetCommit", { transactionalId: "tx", producerId: 1000, groupId: "g", topics: offsets(9) }),
  request("EndTxn", { ...producer, committed: true }),
  request("WriteTxnMarkers", {
    markers: [
      { producerId: 1000, transactionResult: true, topics: [{ name: "__consumer_offsets", partitionIndexes: [3] }] },
    ],
  }),
  request("OffsetDelete", { groupId: "g", topics: [{ name: "t", partitions: [{ partitionIndex: 0 }] }] }),
  request("DeleteGroups", { groupsNames: ["g"] }),
  request("JoinGroup", { groupId: "h" }, { as: "k" }),
  command("kill", "b0"),
  request("ListGroups"),
];

const COMMANDS = [
  { cluster: "touch", group: "g" },
  { cluster: "recompute", apply: ["b0"] },
  { cluster: "read" },
  { cluster: "sweep" },
  ...["apply", "quiet", "report", "disconnect", "reconnect", "isolate", "rejoin", "drain", "kill"].map((name) =>
    command(name, "b1"),
  ),
  command("drain", "b1"),
  STATE,
  command("restart", "b1"),
  command("leader", "b1", { partition: 3, loadMs: 5 }),
  { cluster: "createTopic", topic: "u", partitions: 2 },
  { cluster: "addPartitions", topic: "u", partitions: 3 },
  { cluster: "deleteTopic", topic: "u" },
  command("add", "b2"),
  request("ListGroups", {}, { broker: "b2" }),
  command("remove", "b2"),
  { cluster: "moveController", to: "b1" },
  { cluster: "crashController" },
  { cluster: "writeFails", path: "*" },
  { cluster: "writeWorks", path: "*" },
  { cluster: "putFile", path: "a.json", json: {} },
  { cluster: "removeFile", path: "a.json" },
  { cluster: "setAssignment", assignment },
  { cluster: "reap" },
  command("kill", "b0"),
  { cluster: "recompute" },
  { cluster: "touch", group: "h" },
  STATE,
];

const BAD_STEPS = [
  null,
  "{",
  {},
  [],
  command("explode"),
  command("kill"),
  command("kill", "b9"),
  command("kill", "b0", { at: 5 }),
  '{"cluster": "kill",\n "broker": "b0", "colour": 1}',
  command("add", "b0"),
  { cluster: "createTopic", topic: "t" },
  { cluster: "deleteTopic", topic: "u" },
  { cluster: "addPartitions", topic: "t", partitions: 1 },
  { cluster: "lose", what: "request" },
  { cluster: "cut" },
  { client: "start", id: "c", group: "g" },
  { expectOwner: "g", is: {} },
  request("Produce"),
  request("JoinGroup", {}),
  request("JoinGroup", { groupId: 7 }),
  '{"request": "JoinGroup",\n "body": {"groupId": "g", "colour": 1}}',
  request("Heartbeat", { groupId: "g", memberId: "$x.memberId" }),
  ...[{ at: 1 }, { response: {} }, { pending: true }, { apiVersion: 10 }, { broker: "b9" }, { member: "x" }].map(
    (fields) => request("ListGroups", {}, fields),
  ),
  5,
  4,
  -1,
  STATE,
];

const HEADS = {
  empty: {},
  text: '{"flavor": "kafka", "brokers": ["b0", "b1"], "offsetsLeaders": {"*": "b1"}}',
  volume: { volume: { "assignment.json": assignment }, rules: { sweep: "none" }, controller: "kaas-1" },
  missing: undefined,
  "broker id": { brokers: ["nameless"] },
  "broker twice": { brokers: ["b0", "b0"] },
  "node id": { brokers: ["b2147483648"] },
  title: { title: "" },
  time: { startedAt: "2026-13-45T25:61:61Z" },
  snapshot: { snapshot: "volume" },
  clock: { flavor: "kafka", clock: "auto" },
  sessions: { flavor: "kafka", config: { groupMinSessionTimeoutMs: 9, groupMaxSessionTimeoutMs: 8 } },
};

export function* cases({ api }) {
  for (const flavor of ["kaas", "kafka"]) {
    yield* script(api, `${flavor} requests`, { flavor, brokers: ["b0"], topics: { t: 2 }, seed: 7 }, REQUESTS);
    yield* script(api, `${flavor} commands`, { flavor, brokers: ["b0", "b1"] }, COMMANDS);
    yield* script(api, `${flavor} bad steps`, { flavor, brokers: ["b0"] }, BAD_STEPS);
  }
  yield* script(api, "bootstrap", { start: "bootstrap" }, [command("electFirst"), command("hotSwap", "kaas-0")]);
  yield* script(api, "automatic clock", { clock: "auto" }, [command("kill", "kaas-1"), 20000, 315360000000, STATE]);
  for (const [name, head] of Object.entries(HEADS)) yield [`head ${name}`, () => new api.Cluster(head).state()];
  for (const [name, method] of Object.entries({ free: "free", dispose: Symbol.dispose })) {
    yield [
      name,
      () => {
        const cluster = new api.Cluster({});
        cluster[method]();
        cluster[method]();
        return cluster.state();
      },
    ];
  }
}

function* script(api, name, head, steps) {
  const cluster = new api.Cluster(head);
  for (const [index, step] of steps.entries()) {
    yield [`${name} ${index} ${step?.cluster ?? step?.request ?? ""}`.trim(), () => take(cluster, step)];
  }
}

function take(cluster, step) {
  if (step === STATE) return cluster.state();
  const chained = typeof step === "number" ? cluster.advanceTo(step) : cluster.apply(step);
  return { events: chained.events(), answers: chained.answers() };
}
