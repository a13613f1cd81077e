// Where things are, snapshots unpacked, and the command line run as users run it.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { lstatSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { crc32, deflateRawSync } from "node:zlib";
import assert from "node:assert/strict";

import { runCommand } from "./command.mjs";
import { unpackSample } from "./samples.mjs";

export const tests = fileURLToPath(new URL("../..", import.meta.url));
const installed = process.env.ORRERY_PACKAGE;
/** The package's own folder: the one installed, or the workspace's. */
export const home = installed ? join(installed, "node_modules/kaas-orrery") : join(tests, "../npm");

/** A temporary folder that goes when the tests of this file are over. */
export function folder() {
  const path = mkdtempSync(join(tmpdir(), "kaas-orrery-test-"));
  after(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

/** A sample volume, unpacked; the folder that holds its __cluster. */
export function snapshot(name, into = folder()) {
  return unpackSample(name, into);
}

/** Likewise for a volume with its modification times. Its topic is orders. */
export function timedVolume() {
  const cwd = folder();
  execFileSync("tar", ["xzf", join(tests, "cases/clusters/volume-before.tar.gz")], { cwd });
  return cwd;
}

/** A zip archive of all that is in a folder, every second file compressed. */
export function zipped(path) {
  const names = readdirSync(path, { recursive: true, withFileTypes: true }).map((entry) => join(entry.parentPath, entry.name) + (entry.isDirectory() ? "/" : ""));
  const [files, directory] = [[], []];
  let offset = 0;
  for (const [at, name] of names.sort().entries()) {
    const content = name.endsWith("/") ? Buffer.alloc(0) : readFileSync(name);
    const data = at % 2 ? deflateRawSync(content) : content;
    const label = Buffer.from(relative(path, name) + (name.endsWith("/") ? "/" : ""));
    const head = Buffer.alloc(26);
    for (const [place, value] of [[0, 20], [2, 0x800], [4, at % 2 ? 8 : 0], [22, label.length]]) head.writeUInt16LE(value, place);
    for (const [place, value] of [[10, crc32(content)], [14, data.length], [18, content.length]]) head.writeUInt32LE(value, place);
    const time = Buffer.from("UT\x05\0\x01\0\0\0\0");
    time.writeUInt32LE(Math.floor(lstatSync(name).mtimeMs / 1000), 5);
    head.writeUInt16LE(time.length, 24);
    const local = Buffer.alloc(4);
    local.writeUInt32LE(offset);
    files.push(Buffer.from("PK\x03\x04"), head, label, time, data);
    directory.push(Buffer.from("PK\x01\x02\x14\0"), head, Buffer.alloc(10), local, label, time);
    offset += 30 + label.length + time.length + data.length;
  }
  const index = Buffer.concat(directory);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(names.length, 4);
  end.writeUInt16LE(names.length, 6);
  end.writeUInt32LE(index.length, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...files, index, Buffer.from("PK\x05\x06"), end]);
}

export function json(path) {
  return JSON.parse(readFileSync(join(tests, path), "utf8"));
}

/** {status, stdout, stderr} of a call of the command, which must end with the code `exit`, or with one of a list. */
export function cli(exit, args, options) {
  const result = runCommand(join(home, "dist/cli.js"), args, options);
  const { status, stdout, stderr } = result;
  if (![exit].flat().includes(status)) assert.fail(`${args.join(" ")} exited with ${status}, not ${exit}\n${stdout}${stderr}`);
  return result;
}

/** Compares with a file of tests/node/golden, or rewrites it with ORRERY_BLESS=1. */
export function golden(name, text) {
  const path = join(tests, "node/golden", name);
  if (process.env.ORRERY_BLESS) writeFileSync(path, text);
  assert.equal(text, readFileSync(path, "utf8"), `${name}; ORRERY_BLESS=1 rewrites it`);
}

/** Everything in a folder: names, kinds, sizes, times of change and content. */
export function fingerprint(path) {
  const hash = createHash("sha256");
  const walk = (at) => {
    const status = lstatSync(at);
    hash.update(`${at}\0${status.mode}\0${status.size}\0${status.mtimeMs}\0`);
    if (status.isDirectory()) for (const name of readdirSync(at).sort()) walk(join(at, name));
    else if (status.isFile()) hash.update(readFileSync(at));
    else if (status.isSymbolicLink()) hash.update(readlinkSync(at));
  };
  walk(path);
  return hash.digest("hex");
}
