// @ts-check
// Installs the tarball of a release in an empty project and uses it there: node xtask/js/smoke.js dist/release
// The workflow runs this on macOS and Windows, where the checkout has neither a build nor node_modules.
import assert from "node:assert/strict";
import { execFileSync, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

const VOLUME = "tests/cases/inputs/clean/__cluster";
const GROUPS = ["billing", "mailer", "search"];

const [release] = process.argv.slice(2);
if (release === undefined) {
  console.error("Usage: node xtask/js/smoke.js DIRECTORY, after `cargo xtask release` has written it.");
  process.exit(2);
}
const { name, version, bin } = JSON.parse(readFileSync("npm/package.json", "utf8"));
// A file URL escapes the space and the Chinese characters, so code that uses one as a path fails here.
const project = mkdtempSync(join(tmpdir(), "orrery smoke 冒烟-"));
/** @type {import("node:child_process").ExecSyncOptionsWithStringEncoding} */
const IN_PROJECT = { cwd: project, encoding: "utf8", maxBuffer: Infinity };

try {
  for (const check of [install, printVersion, importLibrary, requireLibrary, analyze, exportHtml, open]) {
    await check();
    console.log(`ok ${check.name}`);
  }
} finally {
  rmSync(project, { recursive: true });
}

function install() {
  writeFileSync(join(project, "package.json"), "{}");
  copyFileSync(join(release, `${name}-${version}.tgz`), join(project, "package.tgz"));
  cpSync(VOLUME, join(project, "volume/__cluster"), { recursive: true });
  execSync("npm install --offline --no-audit --no-fund ./package.tgz", IN_PROJECT);
}

function printVersion() {
  assert.equal(command("--version"), `${version}\n`);
}

function importLibrary() {
  assertHashes("module", `await import("${name}")`);
  assertStartsLab("module", `await import("${name}/lab")`);
}

function requireLibrary() {
  assertHashes("commonjs", `require("${name}")`);
  assertStartsLab("commonjs", `require("${name}/lab")`);
}

function analyze() {
  /** @type {{ groups: { groupId: string }[] }} */
  const { groups } = JSON.parse(command("analyze volume --format json"));
  assert.deepEqual(groups.map(({ groupId }) => groupId).sort(), GROUPS);
  assert.match(command("analyze volume"), /3 of 3 brokers alive/);
}

function exportHtml() {
  const page = readFileSync(join(release, "orrery.html"), "utf8");
  assert.ok(command("export --html") === page, "`export --html` differs from the release's orrery.html");
  assert.ok(command("export --html volume").includes("__consumer_offsets/billing.json"), "the page lacks the volume");
}

async function open() {
  // Without a shell, because on Windows the server would outlive it.
  const server = spawn(process.execPath, [join("node_modules", name, bin[name]), "open", "volume"], {
    cwd: project,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(server, "close");
  try {
    const { value: url } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    assert.ok(url, "`open` ended without printing an address");
    /** @param {string} path */
    const get = async (path) => {
      const response = await fetch(new URL(path, url));
      assert.equal(response.status, 200, path);
      return response.text();
    };
    assert.match(await get("/"), /data-serves="volume"/);
    for (const path of ["/app.js", "/assets/app.css"]) assert.ok(await get(path), `${path} is empty`);
    assert.match(await get(`/volume/${url.split("#volume=")[1]}`), /__consumer_offsets\/billing\.json/);
  } finally {
    server.kill();
    // Windows cannot remove the working directory of a running process.
    await closed;
  }
}

/**
 * Runs the launcher that npm has installed, which on Windows is a batch file and needs a shell.
 * @param {string} args
 */
function command(args) {
  return execSync(`${join("node_modules", ".bin", name)} ${args}`, IN_PROJECT);
}

/**
 * @param {"module" | "commonjs"} type
 * @param {string} library An expression that loads it.
 */
function assertHashes(type, library) {
  assert.equal(evaluate(type, `console.log((${library}).fnv1a32("a").toString(16))`), "e40c292c\n");
}

/**
 * @param {"module" | "commonjs"} type
 * @param {string} library An expression that loads it.
 */
function assertStartsLab(type, library) {
  const script = `(${library}).startLab().then((lab) => (console.log(lab.bootstrapServers), lab.close()))`;
  assert.match(evaluate(type, script), /^127\.0\.0\.1:\d+/);
}

/**
 * @param {"module" | "commonjs"} type
 * @param {string} script
 */
function evaluate(type, script) {
  return execFileSync(process.execPath, [`--input-type=${type}`], { ...IN_PROJECT, input: script });
}
