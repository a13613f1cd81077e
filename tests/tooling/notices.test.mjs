import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { formatNotices } from "../../xtask/js/notices.js";
import { folder } from "../support/node/project.mjs";

function dependency(name, license, files) {
  const directory = folder();
  for (const file of files) writeFileSync(join(directory, file), `text of ${file}`);
  return { name, version: "1", license, directory };
}

const texts = (notices) => notices.match(/(?<=^text of ).*/gm);

test("the Apache text is left out only where MIT alone is enough", () => {
  const files = ["LICENSE-APACHE", "LICENSE-MIT", "NOTICE"];
  for (const [license, expected] of [
    ["MIT OR Apache-2.0", files.slice(1)],
    ["Apache-2.0 / MIT", files.slice(1)],
    ["Zlib", files],
    ["(MIT OR Apache-2.0) AND Unicode-3.0", files],
  ]) {
    assert.deepEqual(texts(formatNotices([dependency("a", license, files)])), expected, license);
  }
});

test("a shared licence text is printed once", () => {
  const notices = formatNotices(["a", "b"].map((name) => dependency(name, "MIT", ["license"])));
  assert.deepEqual(texts(notices), ["license"]);
  assert.match(notices, /^a 1, b 1$/m);
});

test("a crate that is published without its MIT licence gets that text, with its authors", () => {
  const notices = formatNotices([{ ...dependency("a", "MIT", []), authors: ["The a project <a@example.org>"] }]);
  assert.match(notices, /^Copyright \(c\) The a project\n\nPermission is hereby granted/m);
});

test("a dependency without a known licence text fails the build", () => {
  assert.throws(() => formatNotices([dependency("a", "Zlib", [])]), /a \(Zlib\) has no licence file/);
});

test("each output names the direct and indirect dependencies in it", () => {
  const page = ["serde", "yew", "miniz_oxide", "@codemirror/view", "style-mod", "inter-ui"];
  for (const [path, names] of [
    ["dist/web/THIRD_PARTY_NOTICES.txt", page],
    ["dist/orrery.html", page],
    ["npm/THIRD_PARTY_NOTICES.txt", [...page, "serde-wasm-bindgen", "commander", "string-width", "strip-ansi"]],
  ]) {
    const text = readFileSync(path, "utf8");
    for (const name of names) assert.ok(new RegExp(`^${name} \\S+: `, "m").test(text), `${path} lacks ${name}`);
  }
});
