// The fields that fill in commands. The copied commands run unedited, against tools that print their arguments.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../support/node/project.mjs";
import { installTools } from "../support/node/tools.mjs";
import { drop, temporaryFolder } from "./support/documents.mjs";
import { assertAccessible, button, choose, clipboard, copyLink, openPage, showView } from "./support/page.mjs";

const sample = (path) => join(tests, "cases", path);
const field = (page, name) => page.getByRole("textbox", { name, exact: true });
const ODD = [
  "a b",
  "it's",
  '"; touch x; "',
  "$(touch x)`touch x`",
  "*",
  "~",
  "a\\",
  "!!",
  "订单\t#",
  "<b>&",
  "=ls",
  "{a,b}",
];

test("whatever a field contains stays one argument of the copied command", async (t) => {
  const page = await openPage(t);
  await drop(page, sample("gates/before.tar.gz"));
  await showView(page, "Plan");
  const cwd = temporaryFolder(t);
  const echo = `printf '%s\\n' "$@"`;
  const PATH = installTools(cwd, { "kaas-orrery": echo, "kafka-console-consumer.sh": `${echo} >&3` });
  const run = async (index) => {
    await page.locator(".answer-steps .command > button").nth(index).click();
    const options = { cwd, env: { PATH }, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] };
    return execFileSync("bash", ["-c", `exec 3>&1\n${await clipboard(page)}`], options)
      .split("\n")
      .slice(0, -1);
  };
  await assert.rejects(run(0), /RELEASE: parameter null or not set/);
  for (const value of ODD) {
    for (const name of ["Helm release", "Namespace", "Broker address", "Group id", "Topic"])
      await field(page, name).fill(value);
    const kubectl = ["kubectl", "-n", value, "delete", "pod"];
    const guard = ["guard", "--release", value, "-n", value, "--expect-restart", "--", ...kubectl];
    assert.deepEqual(
      await run(0),
      [2, 1, 0].flatMap((ordinal) => [...guard, `${value}-kaas-${ordinal}`]),
    );
    assert.deepEqual((await run(1)).slice(0, 4), ["--bootstrap-server", value, `--group=${value}`, `--topic=${value}`]);
  }
  await assertAccessible(page);
});

test("a value of the copy is marked, and an entered one reaches no link, export or other document", async (t) => {
  const page = await openPage(t);
  const plan = async () => {
    await drop(page, sample("passes/helm-before.tar.gz"));
    await showView(page, "Plan");
    assert.equal(await field(page, "Helm release").inputValue(), "prod");
  };
  await plan();
  assert.equal(await page.getByText("From the snapshot.").count(), 2);
  const link = await copyLink(page);
  await field(page, "Helm release").fill("entered-here");
  await page.getByText("--release entered-here").first().waitFor();
  assert.equal(await page.getByText("From the snapshot.").count(), 1);
  assert.equal(await copyLink(page), link);
  await page
    .locator(".report-actions")
    .getByRole("button", { name: /Markdown/ })
    .click();
  assert.match(await clipboard(page), /--release prod /);
  assert.doesNotMatch(await clipboard(page), /entered-here/);
  assert.doesNotMatch(
    await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href])),
    /entered-here/,
  );
  await plan();
});

test("without a copy, Plan shows how to make one of either system", async (t) => {
  const page = await openPage(t);
  await showView(page, "Plan");
  await button(page, /^This plan is for a simulated cluster/).click();
  const commands = page.locator(".command").filter({ hasText: /kaas-orrery copy .*-o \./ });
  assert.equal(await commands.count(), 2);
  await showView(page, "Cluster");
  await page.getByRole("radio", { name: "Apache Kafka" }).click();
  await showView(page, "Plan");
  await field(page, "Broker address").fill("b:9092");
  assert.equal(await commands.first().textContent(), "kaas-orrery copy --bootstrap-server b:9092 -o .");
});

test("entered values outlast a second snapshot, and lose a space at their end", async (t) => {
  const page = await openPage(t);
  await drop(page, sample("judge/kaas/before.tar.gz"));
  await showView(page, "Plan");
  await field(page, "Helm release").fill("entered ");
  await page.getByText("--release entered ").first().waitFor();
  await showView(page, "Diagnose");
  const chooser = page.waitForEvent("filechooser");
  await choose(page, "Compare", "With another snapshot: archive or files…");
  await (await chooser).setFiles(sample("judge/kaas/erased.tar.gz"));
  await page
    .getByRole("heading", { name: /billing/ })
    .first()
    .waitFor();
  assert.equal(await field(page, "Helm release").inputValue(), "entered ");
});
