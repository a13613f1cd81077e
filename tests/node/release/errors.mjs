// Release cases: bad input, with the code and the position of each error.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { assignment, brokers, group, scenario, scenarios, tests, volume } from "./inputs.mjs";

const set = { brokers, alive: brokers };
const inputs = { brokers: [], reported: [] };
const unnumbered = { ...assignment, brokers: [{ ...assignment.brokers[0], id: "left" }] };

/** Function, then case name, then arguments. */
const BAD_ARGUMENTS = {
  fnv1a32: { missing: [], number: [7], surrogate: ["\ud800"] },
  javaHashCode: { null: [null] },
  partitionFor: { zero: ["g", 0], string: ["g", "50"] },
  coordinatorFor: { "no alive": ["g", { brokers }] },
  coordinatorsFor: {
    string: ["g", set],
    number: [[7], set],
    surrogate: [["\ud800"], set],
    bytes: [Uint8Array.of(255), set],
  },
  analyze: {
    twice: [[volume[0], volume[0]]],
    option: [volume, { colour: true }],
    kind: [[{ path: "a", kind: "link" }]],
  },
  diff: { missing: [volume], flag: [volume, volume, { redact: 1 }] },
  explain: {
    unsafe: ["g", { controllerEpoch: 2 ** 53 }],
    bigint: ["g", { controllerEpoch: 1n }],
    variant: ["g", volume, { rules: { sweep: "never" } }],
    rule: ["g", volume, { rules: { sweeps: "none" } }],
  },
  recompute: {
    previous: ["{", inputs],
    health: [null, { ...inputs, brokers: [{ id: "a", health: "ill" }] }],
    reported: [null, '{"brokers": [],\n "reported": [7]}'],
    unknown: [null, { ...inputs, version: 1 }],
    missing: [null, { brokers: [] }],
    list: [null, { ...inputs, brokers: 7 }],
  },
  plan: {
    kind: [volume, {}],
    "two kinds": [volume, { down: "kaas-0", add: "kaas-3" }],
    unknown: [volume, { down: "kaas-9" }],
    exists: [volume, { add: "kaas-0" }],
    down: [volume, [{ down: "kaas-0" }, { restart: ["kaas-0"] }]],
    name: [volume, { add: "" }],
    restart: [volume, { restart: "some" }],
    batch: [volume, { restart: "all", batch: 0 }],
    scale: [unnumbered, { scale: 2 }],
    active: [volume, { down: "kaas-0" }, { active: "some" }],
  },
  assign: {
    assignor: ["greedy", group],
    member: ["range", { ...group, members: [group.members[0], group.members[0]] }],
    "topic id": ["uniform", { ...group, topicIds: { t: "x" } }],
    count: ["range", '{"topics": {"t": -1}, "members": []}'],
  },
  compareAssignors: { assignor: ["range", "greedy", group] },
  explore: { brokers: [{}, { brokers: 5 }], rule: [{ rules: { divisor: "half" } }] },
  twins: { limit: [scenarios.oversized], syntax: ["{"] },
  recheck: { empty: [{}] },
  recordScenario: { hole: [scenario([{ expectOwner: "g", never: "?", until: 5 }])] },
  runScenario: { seed: [scenarios.passes, { seed: -1 }], size: [`${" ".repeat(2 ** 20)}{}`] },
};

const BAD_JSON = [
  ...[
    "",
    "\ufeff{}",
    "{",
    "?",
    "[1 2]",
    '{"a":1 2}',
    "{a:1}",
    '{"a" 1}',
    "[1,]",
    "{} x",
    "-",
    "[1.x]",
    "1e999",
    "7",
    "{}",
  ],
  ...['"\t"', '"\\x"', '"\\u12x4"', '"\\ud800"', "[".repeat(200), '{"brokers":7}', '{"controllerEpoch":"1"}'],
  ...['{"controller":"a","controller":"b"}', '[1,1,"t","c",[],[],[],8]'],
];

const joinGroup = { as: "j", request: "JoinGroup", body: { groupId: "g" } };
const client = { client: "start", id: "c", group: "g" };
const heartbeat = (memberId) => ({ as: "h", request: "Heartbeat", body: { groupId: "g", memberId } });
/** Mistakes that tests/format-cases does not have. */
const BAD_STEPS = {
  "own response": [heartbeat("$h.errorCode")],
  "client field": [client, heartbeat("$c.colour")],
  "unknown client": [{ expectClient: "c", is: {} }],
  "response time": [joinGroup, { expect: "j", response: {}, answeredAt: 5 }],
  disconnected: [{ ...joinGroup, response: { disconnected: false } }],
  assignor: [{ ...joinGroup, assignor: "range" }],
  subscription: [{ ...joinGroup, body: { groupId: "g", protocols: [{ name: "range", subscription: { topics: 7 } }] } }],
  "unknown topic": [{ cluster: "deleteTopic", topic: "u" }],
  "fewer partitions": [{ cluster: "addPartitions", topic: "t", partitions: 1 }],
  readers: [{ expectTimeline: "readers", of: "t", changes: 0 }],
  timeline: [{ expectTimeline: "state", of: "g", is: [[5, "Empty"]] }],
  "negative time": [{ at: -1, cluster: "recompute" }],
};

const BAD_PATHS = ["nowhere", "empty", "linked", "credentials.json", "text.zip", "none.tar", "two.tar", "cut.tar"];

export function* cases({ api, directory }) {
  for (const [name, calls] of Object.entries(BAD_ARGUMENTS)) {
    for (const [label, args] of Object.entries(calls)) yield [`${name} ${label}`, () => api[name](...args)];
  }
  for (const text of BAD_JSON) {
    yield [`assignment text ${text.slice(0, 40)}`, () => api.explain("g", text)];
    yield [`scenario text ${text.slice(0, 40)}`, () => api.runScenario(text)];
  }
  for (const [name, steps] of Object.entries(BAD_STEPS)) yield [`step ${name}`, () => api.runScenario(scenario(steps))];
  const invalid = join(tests, "format-cases/invalid");
  for (const name of readdirSync(invalid).sort()) {
    yield [`format case ${name}`, () => api.runScenario(readFileSync(join(invalid, name), "utf8"))];
  }
  for (const path of BAD_PATHS) yield [`readVolume ${path}`, () => api.readVolume(join(directory, path))];
  yield ["readVolume device", () => api.readVolume("/dev/null")];
  yield ["analyzeVolume nowhere", () => api.analyzeVolume(join(directory, "nowhere"))];
  const snapshot = [{ path: "large.json", text: " ".repeat(2 ** 24 + 1) }];
  yield ["runScenario large volume", () => api.runScenario(scenarios.snapshot, { snapshot })];
  yield [
    "Placement freed",
    () => {
      const placement = new api.Placement(["g"]);
      placement.free();
      return placement.coordinators(set);
    },
  ];
  yield [
    "OrreryError",
    () => {
      try {
        return api.runScenario("{");
      } catch (error) {
        return [error instanceof api.OrreryError, error instanceof Error];
      }
    },
  ];
}
