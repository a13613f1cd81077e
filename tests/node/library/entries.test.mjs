// What each entry point exports, and how it behaves in a bundle for Node.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { build } from "esbuild";

import { folder, home, tests } from "../../support/node/project.mjs";

const entry = (name) => import(pathToFileURL(join(home, "dist", name)));

for (const [name, types] of [
  ["node.js", "types.d.ts"],
  ["browser.js", "types.d.ts"],
  ["inline.js", "types.d.ts"],
  ["inline-node.js", "types.d.ts"],
  ["lab.js", "lab.d.ts"],
]) {
  test(`${name} exports what ${types} declares`, async () => {
    const text = readFileSync(join(home, "dist", types), "utf8");
    const declared = text.matchAll(/^export (?:declare )?(?:function|class|const) (\w+)/gm);
    assert.deepEqual(Object.keys(await entry(name)), [...new Set(Array.from(declared, ([, value]) => value))].sort());
  });
}

test("outside the entry for Node, a function that needs Node says where to import it", async () => {
  const inline = await entry("inline.js");
  for (const name of ["analyzeVolume", "claims", "diagnoseFiles", "readVolume", "recheck"])
    await assert.rejects(async () => inline[name](), { code: "node-only", message: /Import it from "kaas-orrery"/ });
});

for (const [format, file] of [
  ["esm", "app.mjs"],
  ["cjs", "app.cjs"],
]) {
  test(`a bundle for Node as ${format} is one file that reads an archive`, async () => {
    const outfile = join(folder(), file);
    const contents = `import { analyzeVolume } from "kaas-orrery/inline";
      analyzeVolume(process.argv[2]).then(({ answer }) => console.log(answer.conclusion));`;
    await build({ stdin: { contents, resolveDir: home }, outfile, format, bundle: true, platform: "node" });
    const archive = join(tests, "cases/production/edited/c05/after.tar.gz");
    const { stdout, stderr } = spawnSync(process.execPath, [outfile, archive], { encoding: "utf8" });
    assert.match(stdout, /A setting puts records at risk/, stderr);
  });

  test(`a bundle for Node as ${format} runs, or says what to import`, async () => {
    const run = async (name, from) => {
      const outfile = join(folder(), file);
      const stdin = { contents: `import { ${name} } from "${from}"; console.log(${name}("a"));`, resolveDir: home };
      await build({ stdin, outfile, format, bundle: true, platform: "node", logLevel: "error" });
      return spawnSync(process.execPath, [outfile], { encoding: "utf8" });
    };
    assert.equal((await run("fnv1a32", "kaas-orrery/inline")).stdout, `${0xe40c292c}\n`);
    const advice = /^\w*Error: kaas-orrery cannot read its WebAssembly file.*--external:kaas-orrery\)(.*)$/m;
    assert.equal((await run("fnv1a32", "kaas-orrery")).stderr.match(advice)?.[1], ', or import "kaas-orrery/inline".');
    assert.equal((await run("startLab", "kaas-orrery/lab")).stderr.match(advice)?.[1], ".");
  });
}
