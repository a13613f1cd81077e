// A link or an HTML file gives the verdict of its snapshots, but does not say where their cluster is.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { inflateSync } from "node:zlib";

import { tests } from "../support/node/project.mjs";
import { download, drop, reload, temporaryFolder } from "./support/documents.mjs";
import { assertAccessible, copyLink, openPage, showView } from "./support/page.mjs";

const KAAS = { namespace: "private-namespace", context: "private-context" };
const KAFKA = { bootstrapServer: "private:9092", commandConfig: "/home/private/client.properties" };
const PRIVATE = /private|127\.0\.0\.1/;

/** A snapshot of `system` in a folder of this name, whose manifest has the values of `source`. */
function snapshot(t, system, source, name = "after") {
  const cwd = join(temporaryFolder(t), name);
  mkdirSync(cwd);
  execFileSync("tar", ["xzf", join(tests, `fixtures/stored-7c977fc6/${system}-copy.tar.gz`)], { cwd });
  const manifest = JSON.parse(readFileSync(join(cwd, "kaas-orrery.json"), "utf8"));
  Object.assign(manifest.source, source);
  writeFileSync(join(cwd, "kaas-orrery.json"), JSON.stringify(manifest));
  return cwd;
}

/** The pages that a link and an HTML file open, after a check of their data. */
async function readers(t, page) {
  const url = await copyLink(page);
  assert.doesNotMatch(inflateSync(Buffer.from(url.split("#2=")[1], "base64url")).toString(), PRIVATE);
  const file = await download(page, "Download HTML file");
  assert.doesNotMatch(file.text.slice(file.text.lastIndexOf('<script type="application/json" id="record">')), PRIVATE);
  return [await openPage(t, { url }), await openPage(t, { url: pathToFileURL(file.path).href })];
}

const conclusion = (page) => page.locator("h1.answer-conclusion, .page:not([aria-busy]) > h1").innerText();
const guard = (page) => page.locator(".command pre", { hasText: "kaas-orrery guard" }).first().innerText();

for (const [system, source, options, labels] of [
  ["kaas", KAAS, /-n "\$\{NAMESPACE:\?\}" --context "\$\{CONTEXT:\?\}"/, ["Namespace", "kubectl context"]],
  [
    "kafka",
    KAFKA,
    /--bootstrap-server "\$\{BOOTSTRAP:\?\}" --command-config "\$\{COMMAND_CONFIG:\?\}"/,
    ["Broker address", "Client properties file"],
  ],
]) {
  test(`the reader of a plan for ${system} must say where the cluster is, and its author need not`, async (t) => {
    const page = await openPage(t);
    await drop(page, snapshot(t, system, source));
    await showView(page, "Plan");
    const [verdict, command] = [await conclusion(page), await guard(page)];
    for (const value of Object.values(source)) assert.ok(command.includes(value), command);
    for (const reader of await readers(t, page)) {
      assert.equal(await conclusion(reader), verdict);
      assert.match(await guard(reader), options);
      assert.doesNotMatch(await reader.getByRole("main").innerText(), /withheld|If it is empty/);
      await assertAccessible(reader);
      for (const [index, value] of Object.values(source).entries()) {
        const field = reader.getByRole("textbox", { name: labels[index], exact: true });
        await field.fill("");
        assert.match(await guard(reader), new RegExp(options.source.split(/ (?=--co)/)[index]));
        await field.fill(value);
      }
      assert.equal(await guard(reader), command);
    }
    await reload(page);
    assert.equal(await guard(page), command);
  });
}

const loseOffsets = {
  kaas: (path) => rmSync(join(path, "__consumer_offsets/billing.json")),
  kafka: (path) => {
    const file = join(path, "groups.txt");
    writeFileSync(file, readFileSync(file, "utf8").replace(/677( +2763 +)2086/, "77 $12686"));
  },
};

for (const [name, system, before, after, expected] of [
  ["kaas", "kaas", KAAS, KAAS, /billing/],
  ["two namespaces", "kaas", KAAS, { namespace: "private-other" }, /not compared/],
  ["Kafka", "kafka", KAFKA, KAFKA, /adhoc-debug/],
]) {
  test(`a shared comparison of ${name} keeps its verdict`, async (t) => {
    const paths = [snapshot(t, system, before, "before"), snapshot(t, system, after)];
    loseOffsets[system](paths[1]);
    const page = await openPage(t);
    await drop(page, paths);
    await page.getByRole("button", { name: /^2 snapshots/ }).waitFor();
    const verdict = await conclusion(page);
    assert.match(verdict, expected);
    for (const reader of await readers(t, page)) assert.equal(await conclusion(reader), verdict);
  });
}

test("a damaged manifest is not shared, and the snapshot stays incomplete", async (t) => {
  const path = snapshot(t, "kaas", KAAS);
  appendFileSync(join(path, "kaas-orrery.json"), "}");
  const page = await openPage(t);
  await drop(page, path);
  await page.locator(".diagnose").waitFor();
  const verdict = await conclusion(page);
  assert.match(verdict, /input is incomplete/);
  for (const reader of await readers(t, page)) assert.equal(await conclusion(reader), verdict);
});
