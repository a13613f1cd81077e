// Change the design: from the first screen to a link that a maintainer of kaas can send.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { tests } from "../support/node/project.mjs";
import { designOldRelease, openDesign, showSection } from "./support/design.mjs";
import { assertNoHorizontalScroll, PHONE } from "./support/drawer.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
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

const choice = (page, name) => page.getByRole("radio", { name, exact: true });
const headline = (page, name) => page.getByRole("heading", { level: 1, name });

test("a maintainer chooses a repair, reads its side effect, and sends the link", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1280, height: 720 } } });
  const offer = page.getByRole("button", { name: /^Change the design/ });
  await assertInViewport(offer);
  await offer.click();
  await designOldRelease(page);
  await choice(page, AFTER_MOVE).click();
  await assertInViewport(headline(page, HOLES));
  await assertAccessible(page);
  await choose(page, "Share", /^Copy .*Markdown/);
  await idle(page);
  assert.match(
    await clipboard(page),
    /\(offsetsLoad=after-move\)[\s\S]*Stored offsets[\s\S]*partition 1 is erased[\s\S]*kaas 0\.3\.7 does not have it/,
  );

  const guest = await openPage(t, { url: await copyLink(page) });
  await headline(guest, HOLES).waitFor();
  assert.ok(await choice(guest, AFTER_MOVE).isChecked());
  await guest.getByRole("button", { name: /other guarantees stay broken/ }).click();
  const how = guest.getByRole("button", { name: /^Show how your design breaks it: A move during a transaction/ });
  await how.click();
  const dialog = guest.getByRole("dialog", { name: /^A move during a transaction/ });
  await assertInViewport(dialog.getByText("The offset of partition 1 is erased", { exact: true }));
  await guest.keyboard.press("Escape");
  await guest.waitForFunction(() => document.activeElement.ariaLabel?.startsWith("Show how your design"));
  await guest.keyboard.press("Escape");

  await button(guest, "All costs").click();
  await button(guest, "Play it: kaas-1 crashes").click();
  await region(guest, "kaas' rules").waitFor();
  await guest.getByRole("region", { name: /^Proposal: / }).waitFor();
});

test("a repair is compared with kaas alone, in the rows that the headline counts, and all of it fits", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await choice(page, "Read at every request").click();
  await headline(page, "“Read at every request” repairs 3 of 4 ways to lose offsets").waitFor();
  const results = () => page.locator(".design-repairs tbody td:last-child").allTextContents();
  assert.deepEqual(await results(), ["repaired", "repaired", "repaired", "not repaired"]);
  for (const row of await page.locator("input[name=cell]").all()) {
    await row.click();
    await assertInViewport(page.locator(".design-figure"));
    await assertInViewport(button(page, "What was not simulated"));
  }
  await page.locator("input[name=cell]").first().click();
  const steps = page.locator(".picture").getByText("The consumer joins on kaas-1");
  assert.equal(await steps.count(), 0);
  await button(page, "How it got here").click();
  await steps.waitFor();
  await assertAccessible(page);
  await button(page, "Compare all repairs").click();
  await page.getByRole("columnheader", { name: "Check who commits" }).waitFor();
});

test("the table and its figure come before the conclusion, and stay where they are", async (t) => {
  const page = await openPage(t, { context: { viewport: { width: 1440, height: 900 } } });
  await openDesign(page);
  await designOldRelease(page);
  const places = await page
    .getByRole("radio", { name: "Read if memory is empty", exact: true })
    .evaluate(async (choice) => {
      const frame = () => new Promise(requestAnimationFrame);
      const isBusy = () => document.querySelector(".design-headline").ariaBusy === "true";
      choice.click();
      while (!document.querySelector(".picture").textContent.includes("rewound")) await frame();
      const all = new Set();
      while (isBusy()) {
        await frame();
        all.add(
          JSON.stringify(
            [".design-repairs", ".picture"].map((one) => document.querySelector(one).getBoundingClientRect()),
          ),
        );
      }
      return all.size;
    });
  assert.equal(places, 1);
  await assertInViewport(page.getByText("Partition 0 is rewound from 40 to 10").last());
});

test("the arrow keys select a cell, whose figure has a text equivalent and can be played", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await designOldRelease(page);
  await page.locator("input[name=cell]:checked").focus();
  await page.keyboard.press("ArrowRight");
  await page
    .getByRole("group", { name: /Read if memory is empty: .*The broker reads the file\..* Both offsets are kept\.$/ })
    .waitFor();
  await page.keyboard.press("ArrowLeft");
  await button(page, "Play it on this cluster").click();
  await headline(page, /lost committed offsets/).waitFor();
});

test("a review is presented, and exported as an image", async (t) => {
  const page = await openPage(t, { path: "/#cluster.panel=rules" });
  await designOldRelease(page);
  await choice(page, AFTER_MOVE).click();
  await headline(page, HOLES).waitFor();
  const download = page.waitForEvent("download");
  await choose(page, "Share", /SVG/);
  assert.match(
    readFileSync(await (await download).path(), "utf8"),
    /are lost if[\s\S]*>0 of 5<[\s\S]*>Memory of kaas-0<[\s\S]*Your design is kaas 0\.3\.7 with/,
  );

  await button(page, "Present").click();
  await atStep(page, 1);
  assert.match(await stepTitle(page).innerText(), HOLES);
  await assertInViewport(page.getByText("0 of 5", { exact: true }));
  const guest = await openPage(t, { url: await copyLink(page, page.locator(".present-bar")) });
  await goToStep(guest, 2);
  await assertInViewport(guest.getByText("The offset of partition 1 is erased", { exact: true }));
});

test("a link to the slides of a counterexample opens its figure", async (t) => {
  const page = await openPage(t, { path: "/#lesson=kaas:one-coordinator&step=2&cluster.panel=rules" });
  await page
    .getByRole("dialog", { name: /^Two brokers never accept/ })
    .getByText("The guarantee is broken")
    .waitFor();
});

test("a design is chosen by keyboard on a phone, in Chinese", async (t) => {
  const context = { ...PHONE, locale: "zh-CN", colorScheme: "dark" };
  const page = await openPage(t, { path: "/#cluster.panel=rules", context });
  await page.getByText("分区 1", { exact: false }).first().waitFor();
  await assertNoHorizontalScroll(page);
  await page.getByRole("button", { name: /^组的去向/ }).press("Enter");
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
  await choice(page, "Read at every request").click();
  await headline(page, /^“Read at every request” repairs/).waitFor();
  await button(page, "What was not simulated").click();
  await page.getByText(/^A snapshot does not show the brokers' memory/).waitFor();
  await page.keyboard.press("Escape");
  await showSection(page, "Where groups go");
  await page.getByText(/has returned$/).waitFor();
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
  const redesign = async (section, name) => {
    await showView(page, "Cluster");
    await openDesign(page);
    await showSection(page, section);
    await choice(page, name).click();
    await idle(page);
  };
  const released = await planned(page);
  assert.match(released, /Stop the consumers of/);
  const linked = async () => planned(await openPage(t, { url: await copyLink(page) }));
  const shared = await linked();
  await redesign("Offsets", "Read at every request");
  assert.equal(await planned(page), released);
  assert.equal(await linked(), shared);

  await showView(page, "Cluster");
  await button(page, "Back to the cluster").click();
  await button(page, "+ Broker").click();
  await redesign("Where groups go", "Rendezvous hashing");
  assert.equal(await planned(page), released);
});
