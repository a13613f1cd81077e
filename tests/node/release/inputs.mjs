// Inputs of the release cases. The fixtures were recorded from them, so they must not change.
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const tests = fileURLToPath(new URL("../..", import.meta.url));
export const fixtures = join(tests, "fixtures/release");
export const savedScenario = join(fixtures, "f4fd655/new-scenario.json");

const TIME = "2026-01-01T00:00:00Z";
export const brokers = ["kaas-0", "kaas-1", "kaas-2"];
export const assignment = {
  controllerEpoch: 1,
  assignmentVersion: 7,
  generatedAt: TIME,
  controller: "kaas-0",
  brokers: brokers.map((id) => ({ id, health: "alive", lastSeen: TIME })),
  partitions: [{ topic: "t", partition: 0, broker: "kaas-0", epoch: 1, role: "leader" }],
  consumerGroups: [{ groupId: "orders", broker: "kaas-1", epoch: 1 }],
};
export const degraded = {
  ...assignment,
  brokers: ["alive", "dead", "draining"].map((health, slot) => ({ id: brokers[slot], health, lastSeen: TIME })),
  consumerGroups: [{ groupId: "payments", broker: "kaas-1", epoch: 2 }],
};
export const volume = [
  { path: "assignment.json", text: JSON.stringify(assignment) },
  { path: "__consumer_offsets/orders.json", text: '{"offsets":{"t/0":9007199254740993},"metadata":{"t/0":"m"}}' },
  { path: "__consumer_offsets/search.json", text: '{"offsets":{"t/0":7}}' },
];
export const group = {
  topics: { t: 3 },
  members: [
    { memberId: "a", topics: ["t"], ownedPartitions: { t: [0, 1, 2] }, generation: 4 },
    { memberId: "b", topics: ["t"] },
  ],
};
export const ASSIGNORS = ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform", "server-range"];

export function scenario(steps, head = {}) {
  return { scenario: 1, name: "case", title: "t", flavor: "kaas", ...head, steps };
}

const owner = (broker) => ({ expectOwner: "search", is: { broker } });
const consumer = { client: "start", id: "c1", group: "search" };
export const scenarios = {
  passes: scenario([owner("kaas-1"), { cluster: "kill", broker: "kaas-1" }]),
  fails: scenario([owner("kaas-2")]),
  holes: scenario([{ cluster: "recompute" }, owner("?")]),
  seeded: scenario([{ request: "JoinGroup", body: { groupId: "g" } }], { flavor: "kafka" }),
  snapshot: scenario([{ expectOwner: "orders", is: { tier: "explicit" } }], { snapshot: "volume" }),
  rules: scenario([owner("kaas-1")], { rules: { divisor: "alive-count" } }),
  endless: scenario([{ at: 6000000, request: "ListGroups" }], { clock: "auto", config: { statusMs: 1 } }),
  oversized: scenario([consumer], { flavor: "kafka", config: { offsetsTopicNumPartitions: 2 ** 31 - 1 } }),
  clients: scenario([consumer, { at: 5500, cluster: "drain", broker: "kaas-1" }, { at: 15000, cluster: "recompute" }], {
    clock: "auto",
  }),
};

/** Writes the files that the cases name into an empty directory. */
export function writeInputs(directory) {
  const at = (path) => join(directory, path);
  const write = (path, content) => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), typeof content === "string" ? content : JSON.stringify(content));
  };
  for (const { path, text } of volume) {
    for (const root of ["volume", "second"]) write(`${root}/__cluster/${path}`, text);
  }
  for (const [name, content] of Object.entries(scenarios)) write(`${name}.json`, { ...content, name });
  for (const name of ["passes", "fails"]) write(`suite/${name}.json`, { ...scenarios[name], name });
  write("rerecord.json", { ...scenarios.fails, name: "rerecord" });
  write("misnamed.json", scenarios.passes);
  write("degraded.json", degraded);
  const many = Array.from({ length: 60 }, (_, n) => ({ groupId: `g${100 + n}`, broker: "kaas-1", epoch: 1 }));
  write("large.json", { ...assignment, consumerGroups: many });
  write("group.json", group);
  write("active.json", ["search"]);
  write("active.txt", "\ufeffsearch\r\nunknown\r\n");
  write("torn.json", '{\n "controllerEpoch": "1"');
  write("credentials.json", "{}");
  write("text.zip", "not an archive");
  mkdirSync(at("empty"));
  mkdirSync(at("linked"));
  symlinkSync("../volume/__cluster", at("linked/__cluster"));
  copyFileSync(savedScenario, at("new-scenario.json"));
  copyFileSync(join(tests, "fixtures/stored-76c84844/lab-recording.json"), at("lab-recording.json"));
  for (const name of ["logs", "kafka-tables", "kaas-runs", "pasted"]) symlinkSync(join(tests, "cases", name), at(name));
  symlinkSync(join(tests, "snapshots"), at("snapshots"));
  write("consumer.properties", "group.id=billing\nsession.timeout.ms=3000\nheartbeat.interval.ms=3000\n");
  const tar = (...args) => execFileSync("tar", args, { cwd: directory });
  tar("-cf", "volume.tar", "volume");
  tar("-czf", "volume.tar.gz", "volume");
  tar("-cf", "two.tar", "volume", "second");
  tar("-cf", "none.tar", "large.json");
  writeFileSync(at("cut.tar"), readFileSync(at("none.tar")).subarray(0, 1000));
}
