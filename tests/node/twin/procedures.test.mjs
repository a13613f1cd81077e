// `twin A B` and `twins` with two scenarios.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { twins } from "kaas-orrery";

import { cli, folder } from "../../support/node/project.mjs";

const records = { producedPerSecond: 10, recordsPerSecond: 30, autoCommitIntervalMs: 5000 };
const scenario = (name, ...steps) => ({
  scenario: 1,
  name,
  title: name,
  flavor: "kaas",
  failover: "auto",
  topics: { orders: 4 },
  steps: [{ client: "start", id: "c", count: 2, group: "delivery", ...records }, ...steps],
});
const at = 20_000;
const moved = scenario("moved", { at, cluster: "kill", broker: "kaas-1" });
const spared = scenario("spared", { at, cluster: "kill", broker: "kaas-2" });

function saved(...scenarios) {
  const directory = folder();
  return scenarios.map((own) => {
    const path = join(directory, `${own.name}.json`);
    writeFileSync(path, JSON.stringify(own));
    return path;
  });
}

test("the verdict names the worse scenario in either order, above one table", () => {
  const { answer } = twins(moved, spared);
  assert.deepEqual([answer.worse, twins(spared, JSON.stringify(moved)).answer.worse], ["first", "second"]);
  assert.deepEqual(answer.costs.columns, [
    { side: "first", label: "moved" },
    { side: "second", label: "spared" },
  ]);
  const moves = [...answer.costs.rows, ...(answer.costs.hiddenRows ?? [])].find(({ metric }) => metric === "moves");
  assert.deepEqual(
    moves.values.map(({ number }) => number),
    [1, 0],
  );
});

test("a pause outweighs moves", () => {
  const crash = scenario("crash", { at, client: "crash", id: "c-1" });
  assert.equal(twins(crash, scenario("drain", { at, cluster: "drain", broker: "kaas-1" })).answer.worse, "first");
});

test("the phase of the timers decides nothing", () => {
  for (const later of [500, 1500, 2500]) {
    const same = scenario("later", { at: at + later, cluster: "kill", broker: "kaas-1" });
    assert.equal(twins(moved, same).answer.worse, "neither", later);
  }
});

test("scenarios with the same steps keep their names, and another cluster is a limit", () => {
  const larger = { ...moved, name: "larger", brokers: [0, 1, 2, 3, 4].map((number) => `kaas-${number}`) };
  const { costs, limits } = twins({ ...moved, rules: { offsetsLoad: "always" } }, larger).answer;
  assert.deepEqual(
    costs.columns.map(({ label }) => label),
    ["moved", "larger"],
  );
  assert.match(limits.join(), /different brokers/);
});

test("equal scenarios do not differ, and still have two names", () => {
  const { answer } = twins(moved, moved, { lang: "zh" });
  assert.equal(answer.worse, "neither");
  assert.equal(new Set(answer.costs.columns.map(({ label }) => label)).size, 2);
});

test("the command prints the library's result", () => {
  const files = saved(moved, spared);
  assert.deepEqual(JSON.parse(cli(0, ["twin", ...files, "--format", "json"]).stdout), twins(moved, spared));
  assert.ok(cli(0, ["twin", ...files]).stdout.startsWith("moved is worse than spared"));
  cli(2, ["twin", ...files, "--rule", "fallback=by-id"]);
});

test("a scenario that cannot be carried out gets no verdict, and is named", () => {
  const twice = scenario("twice", { at, cluster: "kill", broker: "kaas-1" }, { cluster: "drain", broker: "kaas-1" });
  for (const wrong of [twice, { ...spared, flavor: "other" }]) {
    assert.throws(() => twins(moved, wrong), { name: "OrreryError", message: /^second: / });
    const [first, second] = saved(moved, wrong);
    const { stderr } = cli(2, ["twin", first, second]);
    assert.ok(stderr.includes(second) && !stderr.includes(first), stderr);
  }
});
