import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { CHARACTERS } from "../../xtask/js/font.js";

test("the page's font is cut to include every character of the English messages", () => {
  const patterns = ["web/messages/en/*.ftl", "src/*/*/messages/en/*.ftl"];
  const paths = execFileSync("git", ["ls-files", ...patterns], { encoding: "utf8" }).match(/.+/g);
  const used = new Set(paths.flatMap((path) => [...readFileSync(path, "utf8").replace(/^#.*/gm, "")]));
  // The language menu names Chinese in Chinese.
  const missing = [...used].filter(
    (character) => !CHARACTERS.includes(character) && !/\n|\p{Script=Han}/u.test(character),
  );
  assert.deepEqual(missing, []);
});
