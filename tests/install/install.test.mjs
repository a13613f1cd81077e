// Installs the package in each documented way, into a project outside the checkout, and uses it there.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, relative, resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { cli, folder, json, tests } from "../support/node/project.mjs";

const root = resolve(tests, "..");
const gitUrl = commit(root);

test("from the tarball", () => {
  const packed = folder();
  const name = run(join(root, "npm"), "npm", "pack", "--silent", "--pack-destination", packed);
  const installed = install(join(packed, name));
  assertUsable(installed);
  assert.deepEqual(copiesOfPage(installed), ["dist/site/app.js"]);
});

test("from the npm directory of a built checkout", () => {
  assertUsable(install(join(root, "npm")));
});

test("from the git URL", () => {
  // This stand-in for cargo spares a second cold compilation: it bundles the clone with this checkout's Wasm.
  const bin = folder();
  const script = `#!/bin/sh
    [ "$*" = "xtask build" ] || exec "$REAL_CARGO" "$@"
    mkdir target && cp -R "$CHECKOUT/target/bindgen" target && exec node xtask/js/bundle.js`;
  writeFileSync(join(bin, "cargo"), script, { mode: 0o755 });
  const PATH = bin + delimiter + process.env.PATH;
  const installed = install(gitUrl, { PATH, REAL_CARGO: which("cargo"), CHECKOUT: root });
  assertUsable(installed);
  // xtask/js/prepare.js says why there are two.
  assert.deepEqual(copiesOfPage(installed), ["dist/site/app.js", "npm/dist/site/app.js"]);
});

test("from the git URL without Rust, the install fails and says why", () => {
  const bin = folder();
  symlinkSync(process.execPath, join(bin, "node"));
  for (const name of ["npm", "git", "sh"]) symlinkSync(which(name), join(bin, name));
  const others = process.env.PATH.split(delimiter).filter((directory) => !existsSync(join(directory, "cargo")));
  const { project, status, stderr } = install(commitInstaller(), { PATH: [bin, ...others].join(delimiter) });
  assert.equal(status, 1);
  assert.match(stderr, /Rust is needed to install kaas-orrery from source/);
  assert.equal(existsSync(join(project, "node_modules/kaas-orrery")), false);
});

test("from the git URL with --global, the install fails instead of leaving a dangling link", () => {
  const { status, stderr } = install(gitUrl, { npm_config_global: "true", npm_config_prefix: folder() });
  assert.equal(status, 1);
  assert.match(stderr, /npm cannot install kaas-orrery globally from a git URL/);
});

function assertUsable({ project, status, stderr }) {
  assert.equal(status, 0, stderr);
  const modules = join(project, "node_modules");
  assert.deepEqual(readdirSync(modules).sort(), [".bin", ".package-lock.json", "kaas-orrery"]);
  assert.deepEqual(readdirSync(join(modules, ".bin")), ["kaas-orrery"]);
  assert.equal(run(project, "npm", "run", "--silent", "which-node"), realpathSync(process.execPath));

  for (const entry of ["kaas-orrery", "kaas-orrery/inline"]) {
    assert.equal(run(project, "node", "-p", `require("${entry}").fnv1a32("a").toString(16)`), "e40c292c");
  }
  for (const subpath of Object.keys(json("../npm/package.json").exports)) {
    run(project, "node", "-e", `require.resolve("kaas-orrery${subpath.slice(1)}")`);
  }
  const volume = join(tests, "snapshots/messy.tar");
  for (const args of [["--version"], ["analyze", volume], ["export", "--html"]]) {
    const { stdout, stderr } = spawnSync(join(modules, ".bin/kaas-orrery"), args, { maxBuffer: Infinity });
    assert.ok(
      stdout.length > 0 && String(stdout) === cli(args[0] === "analyze" ? 1 : 0, args).stdout,
      `${args[0]} differs: ${stderr}`,
    );
  }
  for (const path of ["LICENSE", "dist/site/index.html", "dist/site/THIRD_PARTY_NOTICES.txt"]) {
    assert.ok(existsSync(join(modules, "kaas-orrery", path)), path);
  }
}

/** The installed files that contain the page's Wasm module. */
function copiesOfPage({ project }) {
  const home = join(project, "node_modules/kaas-orrery");
  const [, wasm] = readFileSync(join(root, "dist/orrery.html"), "utf8").match(/ id="wasm">([^<]{1000})/);
  return readdirSync(home, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => readFileSync(path).includes(wasm))
    .map((path) => relative(home, path))
    .sort();
}

function install(source, variables = {}) {
  const project = folder();
  const scripts = { "which-node": "node -p process.execPath" };
  writeFileSync(join(project, "package.json"), JSON.stringify({ scripts }));
  const env = { ...process.env, npm_config_prefer_offline: "true", ...variables };
  return { project, ...spawnSync("npm", ["install", "--no-audit", source], { cwd: project, env, encoding: "utf8" }) };
}

/** Commits only what runs before the build. npm would first install the development tools, which this refusal does not need. */
function commitInstaller() {
  const directory = folder();
  const { devDependencies: _, ...manifest } = json("../package.json");
  writeFileSync(join(directory, "package.json"), JSON.stringify(manifest));
  for (const path of [".npmrc", "xtask/js"]) cpSync(join(root, path), join(directory, path), { recursive: true });
  return commit(directory);
}

/** Commits a working tree to a temporary repository, so that uncommitted changes are tested too. Returns its URL. */
function commit(directory) {
  const repository = folder();
  run(repository, "git", "init", "--quiet");
  const git = (...args) => run(directory, "git", `--git-dir=${repository}/.git`, "--work-tree=.", ...args);
  git("add", "--all");
  git("-c", "user.name=test", "-c", "user.email=test@example.invalid", "commit", "--no-gpg-sign", "-qm", "Test");
  return `git+${pathToFileURL(repository)}`;
}

function which(program) {
  return run(root, "sh", "-c", `command -v ${program}`);
}

function run(cwd, program, ...args) {
  return execFileSync(program, args, { cwd, encoding: "utf8" }).trim();
}
