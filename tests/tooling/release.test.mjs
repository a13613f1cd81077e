// The files that `cargo xtask release` writes after its build.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

const directory = mkdtempSync(join(tmpdir(), "orrery-release-"));
before(() => execFileSync(process.execPath, ["xtask/js/release.js", directory]));
after(() => rmSync(directory, { recursive: true }));

test("a release has the package, the page and the site, each with its checksum", () => {
  const read = (file) => readFileSync(join(directory, file));
  const sums = [...String(read("SHA256SUMS")).matchAll(/^(\w{64}) {2}(.+)$/gm)];
  const files = sums.map(([, , file]) => file);
  assert.deepEqual([...files, "SHA256SUMS"].sort(), readdirSync(directory).sort());
  for (const [, sum, file] of sums) assert.equal(createHash("sha256").update(read(file)).digest("hex"), sum);
  const [tarball, page, site] = files;
  const listed = (file) => execFileSync("tar", ["-tzf", join(directory, file)], { encoding: "utf8" });
  assert.match(listed(tarball), /^package\/dist\/cli\.js$/m);
  assert.match(listed(site), /^\.\/index\.html$/m);
  assert.match(listed(site), /^\.\/app-\w+\.wasm$/m);
  assert.ok(read(page).equals(readFileSync("dist/orrery.html")));
});

test("a release passes the smoke test that the workflow runs on macOS and Windows", () => {
  const output = execFileSync(process.execPath, ["xtask/js/smoke.js", directory], { encoding: "utf8" });
  assert.match(output, /^ok open$/m);
});
