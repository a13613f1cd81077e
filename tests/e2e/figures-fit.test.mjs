// A figure is whole or absent, at three window sizes.
import assert from "node:assert/strict";
import { test } from "node:test";

import { selectLine, showSystem } from "./support/cluster.mjs";
import { showTab } from "./support/drawer.mjs";
import { button, choose, openPage, resize } from "./support/page.mjs";
import { inspect, openAssignment, settled } from "./support/panels.mjs";

const WINDOWS = [
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
];

/** Figures that leave the stage or cover each other, texts that leave it, and anything that must be scrolled to. */
function findCut() {
  const stage = document.querySelector(".cluster-figures");
  const room = stage.getBoundingClientRect();
  const boxes = (selector) =>
    [...stage.querySelectorAll(selector)].map((one) => [one.textContent.slice(0, 40), one.getBoundingClientRect()]);
  const leaves = ([, box]) =>
    box.left < room.left - 1 || box.right > room.right + 1 || box.top < room.top - 1 || box.bottom > room.bottom + 1;
  const figures = boxes(".figure:not(.figure-overlay)");
  const covers = ([, box], index) => figures.slice(0, index).some(([, above]) => above.bottom > box.top + 1);
  const scrolls = (one) => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1;
  return [
    ...(figures.length > 0 ? [] : ["there is no figure"]),
    ...[...figures, ...boxes("text")].filter(leaves).map(([text]) => `${text} leaves the stage`),
    ...figures.filter(covers).map(([text]) => `${text} covers another figure`),
    ...["html", "main", ".cluster-main"]
      .filter((one) => scrolls(document.querySelector(one)))
      .map((one) => `${one} scrolls`),
  ];
}

/** Checks each window, with each choice of its switch, and restores the choice. */
async function assertWhole(page, state) {
  await settled(page);
  const choices = page.getByRole("radiogroup", { name: "Figure", exact: true }).getByRole("radio");
  for (const size of WINDOWS) {
    await resize(page, size);
    // The switch can wrap the toolbar, so the stage is measured a second time.
    await resize(page, size);
    const check = async () => assert.deepEqual(await page.evaluate(findCut), [], `${state} at ${size.width}`);
    await check();
    for (let turn = await choices.count(); turn > 0; turn -= 1) {
      await choices.and(page.locator("[aria-checked=false]")).click();
      await resize(page, size);
      await check();
    }
  }
}

test("the cluster is whole after a crash, beside panels and above the drawer", async (t) => {
  const page = await openPage(t);
  await assertWhole(page, "the first screen");
  await button(page, "Kill kaas-1").click();
  await assertWhole(page, "a crash");
  await inspect(page, "search");
  await openAssignment(page);
  await assertWhole(page, "the editor");
  await button(page, "Close").click();
  await showTab(page, "Events");
  await assertWhole(page, "the drawer");
  await showSystem(page, "Both");
  await assertWhole(page, "both systems above the drawer");
});

test("a rolling restart of 7 brokers with 200 groups is whole in both systems, and opens on its chart", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByLabel("Brokers in the cluster").selectOption("7");
  const ids = Array.from({ length: 200 }, (_, index) => `prod-eu.payments.cdc-sink-${index}`);
  await page.getByRole("textbox", { name: "Group ids" }).fill(ids.join("\n"));
  await button(page, "Add 200 groups").click();
  await showSystem(page, "Both");
  await button(page, "Rolling restart").click();
  await settled(page);
  assert.ok(await page.getByRole("radio", { name: "Over time" }).isChecked());
  await assertWhole(page, "the restart");
});

test("a group is whole after a consumer's crash, and in a comparison of protocols", async (t) => {
  const page = await openPage(t, { path: "/#group=billing&cluster.figure=group" });
  await button(page, "+ Consumer").click();
  await choose(page, "Actions for billing-2", "Crash");
  await assertWhole(page, "the crash");
  await selectLine(page, "CompletingRebalance");
  await assertWhole(page, "a phase");
  await choose(page, "Compare", "Rebalance protocols");
  await page.getByRole("heading", { level: 1, name: /Cooperative|Eager/ }).waitFor();
  await assertWhole(page, "the protocols");
});

test("a new cluster of Apache Kafka alone does not name its brokers after kaas", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await showSystem(page, "Apache Kafka");
  await page.getByLabel("Brokers in the cluster").selectOption("7");
  await button(page, "Kill broker-6").waitFor();
  await showSystem(page, "kaas");
  await button(page, "Kill kaas-6").waitFor();
});

test("both systems with 64 brokers are whole, one at a time", async (t) => {
  const page = await openPage(t);
  await button(page, "New").click();
  await page.getByLabel("Brokers in the cluster").selectOption("64");
  await page.getByRole("textbox", { name: "Group ids" }).fill("orders\npayments\nbilling");
  await button(page, "Add 3 groups").click();
  await showSystem(page, "Both");
  await settled(page);
  await assertWhole(page, "64 brokers");
});
