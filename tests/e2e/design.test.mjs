// Change the design: from the first screen to a link that a maintainer of kaas can send.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../node/support/project.mjs";
import { openDesign } from "./support/design.mjs";
import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  clipboard,
  copyLink,
  idle,
  openFile,
  openPage,
  showView,
  snapshot,
} from "./support/page.mjs";
import { region } from "./support/panels.mjs";
import { atStep, goToStep, stepTitle } from "./support/present.mjs";

const AFTER_MOVE = "Read after each move";
const HOLES = /offsets that kaas keeps are lost if the group moves during a transaction$/;

const headline = (page, name) => page.getByRole("heading", { level: 1, name });

test("a maintainer chooses a repair, reads its side effect, and sends the link", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1280, height: 720 } } });
  const offer = page.getByRole("button", { name: /^Change the design/ });
  await assertInViewport(offer);
  await offer.click();
  await page.getByRole("radio", { name: AFTER_MOVE }).click();
  await assertInViewport(headline(page, HOLES));
  await assertAccessible(page);
  await button(page, "Copy as Markdown").click();
  assert.match(await clipboard(page), /`offsetsLoad=after-move`[\s\S]*No release of kaas has it/);

  const guest = await openPage(t, { url: await copyLink(page) });
  await headline(guest, HOLES).waitFor();
  assert.ok(await guest.getByRole("radio", { name: AFTER_MOVE }).isChecked());
  await guest.getByRole("button", { name: /^Show how your design breaks it: A move during a transaction/ }).click();
  await atStep(guest, 1);
  await goToStep(guest, 6);
  await guest.getByText("gone, was 10", { exact: true }).waitFor();
  assert.match(await stepTitle(guest).innerText(), /^Violated: A move during a transaction/);
  await guest.keyboard.press("Escape");
  await headline(guest, HOLES).waitFor();

  await button(guest, "Watch: kaas-1 crashes").click();
  await region(guest, "kaas' rules").waitFor();
  await guest.getByRole("region", { name: /^Proposal: / }).waitFor();
});

test("a focused Watch button keeps its event while the others arrive", async (t) => {
  const page = await openPage(t);
  const label = await page.getByRole("button", { name: /^Change the design/ }).evaluate(async (offer) => {
    const buttons = () => document.querySelectorAll(".design-events button");
    offer.click();
    const first = await new Promise((resolve) => {
      new MutationObserver(() => buttons().length > 0 && resolve(buttons()[0])).observe(document.body, {
        childList: true,
        subtree: true,
      });
    });
    while (buttons().length < 5) await new Promise(requestAnimationFrame);
    return first.isConnected && first.ariaLabel;
  });
  assert.equal(label, "Watch: kaas-1 crashes");
});

test("a design is chosen by keyboard on a phone, in Chinese", async (t) => {
  const context = { ...PHONE, locale: "zh-CN", colorScheme: "dark" };
  const page = await openPage(t, { path: "/#cluster.panel=rules", context });
  await page.locator("input[name=failoverPin]:checked").focus();
  await page.keyboard.press("ArrowDown");
  await assertInViewport(headline(page, /滚动重启/));
  await assertNoHorizontalScroll(page);
  await assertAccessible(page);
});

test("a snapshot is compared with its own groups", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("healthy"));
  await page.getByRole("banner").getByRole("link", { name: "Cluster", exact: true }).click();
  await openDesign(page);
  await page.getByRole("radio", { name: "Read at every request" }).click();
  await headline(page, /^Your design keeps the stored offsets/).waitFor();
  await page.getByText(/^A snapshot does not show the brokers' memory/).waitFor();
  assert.equal(await page.getByText("generated groups").count(), 0);
});

test("a proposal changes no plan for a real cluster, also after an edit and in a link", async (t) => {
  const page = await openPage(t);
  await openFile(page, join(tests, "fixtures/stored-d5295ecc/kaas-copy.tar.gz"));
  const planned = async (shown) => {
    await showView(shown, "Plan");
    await headline(shown, /can lose offsets if consumers keep running/).waitFor();
    await button(shown, "Copy as Markdown").click();
    return clipboard(shown);
  };
  const choose = async (name) => {
    await showView(page, "Cluster");
    await openDesign(page);
    await page.getByRole("radio", { name }).click();
    await idle(page);
  };
  const released = await planned(page);
  assert.match(released, /Stop the consumers of/);
  await choose("Read at every request");
  assert.equal(await planned(page), released);
  assert.equal(await planned(await openPage(t, { url: await copyLink(page) })), released);

  await showView(page, "Cluster");
  await button(page, "Back to the cluster").click();
  await button(page, "+ Broker").click();
  const edited = await planned(page);
  await choose("Rendezvous hashing");
  assert.equal(await planned(page), edited);
});
