import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

import { singleFile } from "../../npm/cli/single-file.js";
import { inlinedPage, linkedPage, pageAndScript, styleSheets } from "../../xtask/js/html.js";

const template = readFileSync("index.html", "utf8");
const empty = { script: "", wasm: "", styles: {}, licences: "" };
const source = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const directive = (page, name) => page.match(new RegExp(`${name} (.*?);`))[1];

test("the site allows only its own script, by hash", () => {
  const hash = "sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=";
  const page = linkedPage(template, "");
  assert.equal(directive(page, "script-src"), `'${hash}' 'wasm-unsafe-eval'`);
  assert.equal(page.match(/src="app\.js\?v=e3b0c44298fc1c14" integrity="(.*?)"/)[1], hash);
});

test("the single file escapes its script and allows the escaped text", () => {
  const text = "</script> </SCRIPT> <!-- $&";
  const page = inlinedPage(template, { ...empty, script: JSON.stringify(text) });
  const [, script] = page.match(/<script type="module">(.*?)<\/script/i);
  assert.equal(runInNewContext(script), text);
  assert.equal(directive(page, "script-src"), `${source(script)} 'wasm-unsafe-eval'`);
});

test("the single file contains every style sheet and allows it by hash", () => {
  const styles = Object.fromEntries(styleSheets(template).map((path, index) => [path, `.s${index}{}`]));
  const page = inlinedPage(template, { ...empty, styles });
  assert.deepEqual(page.match(/(?<=<style>).*?(?=<\/style>)/g), Object.values(styles));
  assert.equal(directive(page, "style-src"), Object.values(styles).map(source).join(" "));
  assert.doesNotMatch(page, /stylesheet/);
});

test("the site's script reproduces the single file without starting the page", () => {
  const script = 'throw new Error("started </script> $& 协调器");\n';
  const { page, app } = pageAndScript(template, { ...empty, script, wasm: "AGFzbQ==" });
  assert.equal(singleFile(app), page);
  const [, inlined] = page.match(/<script type="module">(.*?)<\/script/s);
  assert.equal(directive(page, "script-src"), `${source(inlined)} 'wasm-unsafe-eval'`);
  assert.throws(() => singleFile(app.slice(0, -10)), /app\.js is incomplete/);
});

test("a style sheet that cannot be inlined fails the build", () => {
  for (const css of ["a{background:url(a.png)}", 'a{content:"</style>"}']) {
    assert.throws(() => inlinedPage(template, { ...empty, styles: { "a.css": css } }), /a\.css cannot be inlined/);
  }
});

test("a template without a script policy fails the build", () => {
  assert.throws(() => linkedPage("<html>", ""), /expected "script-src " once, found it 0 times/);
});

test("licence notices are text", () => {
  const page = inlinedPage(template, { ...empty, licences: "© A & B <a@example.invalid></template>" });
  assert.ok(page.includes("© A &amp; B &lt;a@example.invalid>&lt;/template>\n</template>"));
});
