// How each entry point loads the Wasm module. Every test has its own process, because the module loads only once.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { home, tests } from "../../support/node/project.mjs";

const USE = `
  seen.hash = orrery.fnv1a32("a");
  seen.brokers = new orrery.Cluster({ brokers: ["kaas-0"] }).state().brokers.length;
`;
const USED = { hash: 0xe40c292c, brokers: 1 };
const MOCK_FETCH = `
  seen.fetched = [];
  globalThis.fetch = async (url) => {
    seen.fetched.push(url.pathname.split("/").at(-1));
    return new Response(readFileSync(url), { headers: { "content-type": "application/wasm" } });
  };
`;

for (const entry of ["node.js", "inline.js"]) {
  test(`${entry} works without init(), which instantiates nothing more`, () => {
    const countInstances = `
      seen.instances = 0;
      WebAssembly.Instance = class extends WebAssembly.Instance {
        constructor(...args) { super(...args); seen.instances++; }
      };
    `;
    assert.deepEqual(run(entry, `${USE} seen.instances = 0; await orrery.init();`, countInstances), { ...USED, instances: 0 });
  });
}

test("inline.js loads its further parts on first use, and gives the results of node.js", () => {
  const setup = `
    let instances = 0;
    WebAssembly.Instance = class extends WebAssembly.Instance {
      constructor(...args) { super(...args); instances++; }
    };
    const read = (path) => readFileSync(${JSON.stringify(tests)} + path, "utf8");
  `;
  const script = `
    const scenario = read("scenarios/clients/client-crash-is-missed-after-the-session.json");
    seen.instances = [instances];
    seen.routed = orrery.coordinatorFor("g", { brokers: ["a"], alive: ["a"] });
    seen.simulated = orrery.runScenario(scenario);
    const files = [{ path: "assignment.json", kind: "file", text: read("cases/inputs/clean/assignment.json") }];
    seen.analyzed = [orrery.analyze(files), orrery.plan(files, { restart: "all" }), orrery.compareDeployment({ consumers: 2 })];
    seen.diagnosed = orrery.diagnose(read("cases/logs/reports/01/input.log"));
    seen.drawn = orrery.figure({ kind: "run", scenario });
    try { orrery.runScenario("{"); } catch (error) { seen.error = error.message; }
    seen.instances.push(instances);
  `;
  const { instances, ...results } = run("inline.js", script, setup);
  assert.deepEqual({ ...results, instances: [1, 2] }, run("node.js", script, setup));
  assert.ok(instances[0] === 1 && instances[1] > 2, `${instances}`);
});

test("inline.js works without a native base64 decoder", () => {
  assert.deepEqual(run("inline.js", USE, "delete Uint8Array.fromBase64; delete globalThis.Buffer;"), USED);
});

test("browser.js fetches the module once, however often init() is called", () => {
  const script = `await Promise.all([orrery.init(), orrery.init()]); await orrery.init(); ${USE}`;
  assert.deepEqual(run("browser.js", script, MOCK_FETCH), { ...USED, fetched: ["core.wasm"] });
});

test("browser.js can repeat init() after a failed fetch", () => {
  const script = `
    globalThis.fetch = async () => { throw new Error("offline"); };
    const { code, message, cause } = await orrery.init().catch((error) => error);
    seen.failure = [code, cause.message, /\\(offline\\).*optimizeDeps/.test(message)];
    ${MOCK_FETCH}
    await orrery.init();
    ${USE}
  `;
  assert.deepEqual(run("browser.js", script), { ...USED, failure: ["wasm-load", "offline", true], fetched: ["core.wasm"] });
});

test("browser.js asks for init() in every call before it, except those that route", () => {
  const script = `
    const { init, OrreryError, Cluster, Placement, ...others } = orrery;
    const { analyzeVolume, claims, diagnoseFiles, readVolume, recheck, ...rest } = others;
    const { coordinatorFor, coordinatorsFor, fnv1a32, javaHashCode, partitionFor, ...functions } = rest;
    const valid = {
      assign: ["range", {}], compareAssignors: ["range", "sticky", {}], compareDeployment: [{}], compareDesign: [{}, { rules: {} }],
      diff: [{}, {}], drill: [1], explain: ["g", {}], figure: [{ kind: "run", scenario: {} }], groupFromTables: ["a b", "g"],
      plan: [{}, {}], recompute: [null, {}], diagnose: ["a b"], runbook: [],
    };
    const calls = Object.entries(functions).map(([name, call]) => () => call(...(valid[name] ?? [{}])));
    seen.errors = [() => new Cluster({}), ...calls].map((call) => {
      try { call(); } catch (error) { return [error.name, error.code, error.message].join(" "); }
    });
  `;
  for (const error of run("browser.js", script).errors) {
    assert.match(error, /^OrreryError not-initialized .*await init\(\)/);
  }
});

/** Runs `setup`, imports the entry as `orrery`, runs `script`, and returns what both stored in `seen`. */
function run(entry, script, setup = "") {
  const around = `
    import { readFileSync } from "node:fs";
    const seen = {};
    ${setup}
    const orrery = await import(${JSON.stringify(pathToFileURL(join(home, "dist", entry)).href)});
    ${script}
    console.log(JSON.stringify(seen));
  `;
  return JSON.parse(execFileSync(process.execPath, ["--input-type=module", "--eval", around], { encoding: "utf8" }));
}
