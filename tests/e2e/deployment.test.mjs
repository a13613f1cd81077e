// The Plan view's rolling deployment under three protocols.
import assert from "node:assert/strict";
import { test } from "node:test";

import { cli } from "../support/node/project.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  clipboard,
  openPage,
  resize,
  showView,
} from "./support/page.mjs";

test("a deployment is compared as on the command line, and opens in the Cluster view", async (t) => {
  const page = await openPage(t);
  await showView(page, "Plan");
  await page.getByText("Deploy consumers", { exact: true }).click();
  const field = (name) => page.getByRole("textbox", { name, exact: true });
  await field("Consumers").fill("many");
  await page
    .getByRole("alert")
    .getByText(/Consumers: .*many/)
    .waitFor();
  await field("Consumers").fill("3");
  await field("Partitions").fill("6");

  const command = "deploy --consumers 3 --partitions 6";
  const { conclusion: headline, costs } = JSON.parse(cli(0, [...command.split(" "), "--format=json"]).stdout).answer;
  const pauses = costs.rows[0].values.map(({ text }) => text);
  await page.getByRole("heading", { level: 1, name: headline }).waitFor();
  await page.getByText(`kaas-orrery ${command}`, { exact: true }).waitFor();
  assert.deepEqual(
    await page
      .getByRole("row", { name: /^Total pause/ })
      .getByRole("cell")
      .allInnerTexts(),
    pauses,
  );
  await assertAccessible(page);
  await resize(page, { width: 1280, height: 720 });
  await assertInViewport(page.locator(".plan .answer-costs"));
  // The chart has room for a row per partition, and so does not count them instead.
  assert.equal(await page.locator(".plan .answer-figure .count").count(), 0);

  await choose(page, "Share", "Copy as Markdown");
  await page.getByText("Copied to the clipboard").waitFor();
  assert.ok((await clipboard(page)).includes(`| ${pauses.join(" | ")} |`));

  await button(page, "Open the KIP-848 deployment").click();
  await button(page, /Rolling deployment, consumer protocol/).waitFor();
  await page.getByRole("img", { name: /^Ownership chart/ }).waitFor();
});
