// @ts-check
// The rows of benches/width.mjs. They run in the directory of their inputs.

/**
 * A command's arguments, or a library call whose setup is not timed. Its code has `orrery`, `scale`, `text(name)` and `read(name)`.
 * @typedef {{ name: string, usual: string, printsBuild?: boolean } & ({ command: (scale: number) => string } | { setup: string, call: string })} Row
 */

const VOLUME = "200 groups, 3 brokers";
const RULE = "--rule offsetsLoad=after-move";
const QUESTION = "my consumer keeps rebalancing and commits fail with UNKNOWN_MEMBER_ID after each deploy";

/**
 * @param {string} name
 * @param {string} usual The usual size. A row without one runs only once.
 * @param {string | ((scale: number) => string)} text
 * @returns {Row}
 */
const command = (name, usual, text) => ({ name, usual, command: typeof text === "string" ? () => text : text });

/** @type {(name: string, usual: string, setup: string, call: string) => Row} */
const library = (name, usual, setup, call) => ({ name, usual, setup, call });

const BEFORE = "const before = await read('before')";

export const ROWS = [
  command("--version", "", "--version"),
  command("analyze, kaas", VOLUME, "analyze before"),
  command("analyze, Kafka", VOLUME, "analyze kbefore"),
  command("diff, kaas", VOLUME, "diff before after --fail-on worse"),
  command("diff --restore", VOLUME, "diff before after --restore out"),
  command("diff, Kafka", VOLUME, "diff kbefore kafter --fail-on worse"),
  command("explain, kaas", VOLUME, "explain svc-search-1 before"),
  command("explain, Kafka", VOLUME, "explain svc-search-1 kbefore"),
  command("plan, one kaas broker", VOLUME, "plan before --restart kaas-1"),
  command("plan, all kaas brokers", VOLUME, "plan before --restart all"),
  command("plan, all Kafka brokers", VOLUME, "plan kbefore --restart all"),
  command("run, consumers", "6 consumers", "run consumers.json"),
  command("run, groups", "20 groups", "run groups.json"),
  command("run, steps", "10 steps", "run steps.json"),
  command("run, quiet time", "1 virtual day", "run quiet.json"),
  command("run --format svg", "6 consumers", "run consumers.json --format svg"),
  command("twin, consumers", "6 consumers", "twin consumers.json"),
  command("twin, steps", "10 steps", "twin steps.json"),
  command("twin --rule, scenario", "6 consumers", `twin consumers.json ${RULE}`),
  command("twin --rule, volume", VOLUME, `twin before ${RULE}`),
  command("twin --rule, always 3 brokers", "200 groups", `twin three ${RULE}`),
  command("deploy", "6 on 24 partitions", (scale) => `deploy --consumers ${6 * scale} --partitions ${24 * scale}`),
  command("assign", "6 members", "assign group.json --assignor cooperative-sticky"),
  command("diagnose, broker log", "10 MB", "diagnose broker.log"),
  command("diagnose, Spring log", "10 MB", "diagnose spring.log"),
  command("diagnose, JSON log", "10 MB", "diagnose json.log"),
  command("runbook", "13 words", (scale) => `runbook ${Array(scale).fill(QUESTION).join(" ")}`),
  command("learn", "", "learn move-erases-offsets --answer 1"),
  command("drill", "", "drill 1 --inspect all"),
  command("drill, kaas", "", "drill 1 --flavor kaas --inspect all"),
  command("claims", "", "claims"),
  command("explore", "depth 6, then 7", (scale) => `explore --depth ${scale === 1 ? 6 : 7}`),
  command("explore --rule", "", `explore ${RULE}`),
  { ...command("export --html", VOLUME, "export before --html"), printsBuild: true },
  command("export --markdown", "10 figures", "export walkthrough.json --markdown out"),
  library("readVolume, analyze", VOLUME, "", "orrery.analyze(await read('before'))"),
  library(
    "diff()",
    VOLUME,
    `${BEFORE}, after = await read('after')`,
    "orrery.diff(before, after, { failOn: 'worse' })",
  ),
  library(
    "explain(), 100 calls",
    VOLUME,
    BEFORE,
    "for (let n = 0; n < 100; n++) orrery.explain('svc-search-' + (4 * (n % 50) + 1), before)",
  ),
  library("plan()", VOLUME, BEFORE, "orrery.plan(before, { restart: 'all' })"),
  library(
    "coordinatorsFor()",
    "100,000 ids",
    "const ids = Array.from({ length: 1e5 * scale }, (_, n) => 'g-' + n), brokers = ['kaas-0', 'kaas-1', 'kaas-2']",
    "orrery.coordinatorsFor(ids, { brokers, alive: brokers })",
  ),
  library("runScenario()", "6 consumers", "", "orrery.runScenario(text('consumers.json'))"),
  library(
    "Cluster, impact() per step",
    "10 steps",
    "const { steps, flavor, failover, topics } = JSON.parse(text('steps.json'))",
    `const cluster = new orrery.Cluster({ flavor, failover, topics });
     for (const { at = 0, ...step } of steps) { cluster.advanceTo(at).apply(step).state(); cluster.impact(); }`,
  ),
  library(
    "Cluster, quiet time",
    "1 virtual day",
    "const { steps: [start, { at }], flavor, failover, topics } = JSON.parse(text('quiet.json'))",
    "new orrery.Cluster({ flavor, failover, topics }).apply(start).advanceTo(at).impact()",
  ),
  library("diagnose()", "10 MB", "const log = text('broker.log')", "orrery.diagnose(log)"),
];
