// The page starts with the newest release of kaas, and plays the same actions in any other.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assertHeadline, chooseOldRelease, crashTwice, story } from "./support/cluster.mjs";
import { PHONE } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, copyLink, downloaded, openPage } from "./support/page.mjs";
import { brokerCard, settled } from "./support/panels.mjs";

const REWIND = "Partition 0 is rewound from 40 to 10";

test("a first crash puts offsets at risk only in 0.3.7, and links and images keep the version", async (t) => {
  const page = await openPage(t);
  const image = async () => (await downloaded(page, () => choose(page, "Share", "Download image (SVG)"))).text;
  const linked = async () => openPage(t, { path: `/${new URL(await copyLink(page)).hash}` });
  await button(page, "Kill kaas-1").click();
  await assertHeadline(page, /^kaas-1 crashed/);
  assert.equal(await page.locator(".story-risk").count(), 0);
  assert.match(await image(), /simulated release is kaas 0\.3\.68/);
  await (await linked()).getByRole("radio", { name: "kaas 0.3.68" }).waitFor();

  await chooseOldRelease(page);
  assert.match(await image(), /simulated release is kaas 0\.3\.7/);
  await (await linked()).getByText(/^4 groups can have offsets erased on real kaas 0\.3\.7\./).waitFor();
});

test("a return to a stale broker can rewind offsets, which the page draws and plays", async (t) => {
  const page = await openPage(t);
  await crashTwice(page);
  assert.match(
    await page.locator(".story-risk").innerText(),
    /^4 groups can have offsets rewound on real kaas 0\.3\.68\..*older offsets/,
  );
  await button(page, "Show how").click();
  await assertInViewport(page.getByRole("dialog").getByText(REWIND, { exact: true }));
  await button(page, "Play it on this cluster").click();
  await assertHeadline(page, /billing lost committed offsets$/);
});

test("a card says that its broker still caches the offsets of former groups", async (t) => {
  const page = await openPage(t);
  for (const action of ["Kill kaas-1", "Start kaas-1"]) {
    await button(brokerCard(page, "kaas-1"), action).click();
    await settled(page);
  }
  assert.match(await brokerCard(page, "kaas-2").textContent(), /Swept 4 former groups, but still has their offsets/);
});

test("another release keeps the position, and a notice says where the two differ", async (t) => {
  const page = await openPage(t);
  await crashTwice(page);
  await story(page).getByRole("button").filter({ hasText: "Kill kaas-1" }).first().click();
  await settled(page);
  const position = () => page.getByRole("slider").first().inputValue();
  const before = await position();
  await chooseOldRelease(page);
  assert.equal(await position(), before);
  await page.getByText(/first differs from 0\.3\.68 at action 1/).waitFor();
  assert.match(await page.locator(".story-risk").innerText(), /^4 groups can have offsets erased/);
});

test("the risk of a rolling restart is drawn with this cluster's groups and brokers", async (t) => {
  const page = await openPage(t);
  await button(page, "Rolling restart").click();
  await settled(page);
  assert.match(await page.locator(".story-risk").innerText(), /^2 groups .*leave the broker list/);
  await button(page, "Show how").click();
  await page.getByRole("dialog").getByText(REWIND, { exact: true }).waitFor();
  assert.match(await page.getByRole("dialog").textContent(), /analytics returns to kaas-0/);
});

test("one screen says how kaas still loses an offset, and what prevents that", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await assertInViewport(page.getByRole("heading", { name: "kaas 0.3.68 has 4 ways to lose offsets" }));
  await assertInViewport(page.getByText(/^“Read at every request” would keep all stored offsets/));
  await assertInViewport(page.locator(".design-repairs"));
  await assertInViewport(page.locator(".design-figure .picture"));
  await page.getByText(REWIND, { exact: true }).waitFor();
  const transaction = page.getByRole("row", { name: /^the group moves during a transaction/ });
  assert.deepEqual(await transaction.locator(".outcome").allTextContents(), Array(4).fill("dropped"));
  assert.equal(await page.getByText(/^Real brokers/).count(), 0);
  await assertAccessible(page);
});

test("the toolbar of a phone has two rows", async (t) => {
  const page = await openPage(t, { context: PHONE });
  await button(page, "Kill kaas-1").click();
  await page.getByRole("radiogroup", { name: "Figure", exact: true }).waitFor();
  const tops = await page
    .locator(".cluster-toolbar > *")
    .evaluateAll((all) => all.map((one) => Math.round(one.getBoundingClientRect().top)));
  assert.equal(new Set(tops).size, 2);
});
