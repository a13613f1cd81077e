// Making, editing and sharing one's own walkthrough.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { openDesign, showSection } from "./support/design.mjs";
import { temporaryFolder } from "./support/documents.mjs";
import {
  assertAccessible,
  button,
  choose,
  clipboard,
  downloaded,
  idle,
  openFile,
  openPage,
  openScenario,
  showView,
  snapshot,
} from "./support/page.mjs";
import { groupChip } from "./support/panels.mjs";
import { atStep, goToStep, stepTitle } from "./support/present.mjs";

const steps = (page) => page.locator(".present-dots button");
const slides = (page) => page.getByRole("list", { name: "All slides" }).getByRole("button");
const field = (page, name) => page.locator(".present-editor").getByLabel(name, { exact: true });

async function presentKill(page) {
  await button(page, "Kill kaas-1").click();
  await idle(page);
  await button(page, "Present").click();
  await atStep(page, 1);
  return page;
}

/** Steps through the slides by keyboard. The editor is open. */
async function allCaptions(page) {
  const captions = [];
  for (const slide of await slides(page).all()) {
    await slide.press("Enter");
    await slide.and(page.locator("[aria-current]")).waitFor();
    captions.push(await page.locator(".present-step .present-caption").innerText());
  }
  return captions;
}

test("the phases of a lost pin, with one's own groups, reach a document in at most 15 clicks", async (t) => {
  const page = await openPage(t);
  await page.evaluate(() => {
    window.clicks = 0;
    addEventListener("pointerdown", () => window.clicks++, true);
  });
  await button(page, "New").click();
  await page.getByRole("textbox", { name: "Group ids" }).fill("orders\npayments\nbilling\nsearch\nemail");
  await button(page, "Add 5 groups").click();
  for (const action of ["+ Broker", "+ Broker"]) {
    await button(page, action).click();
    await idle(page);
  }
  await groupChip(page, "payments").click();
  await choose(page, "Pin to broker", "Remove pin");
  await idle(page);
  await button(page, "Present").click();
  await atStep(page, 1);
  await assertAccessible(page);
  await button(page, "Edit").click();
  assert.equal(await slides(page).count(), 6);
  await slides(page).nth(2).click();
  await button(page, "Add its phases").click();
  await slides(page).nth(6).waitFor();
  await assertAccessible(page);
  const captions = await allCaptions(page);
  for (const caption of [
    /^Controller writes v2/,
    /^Scaled from 3 to 5 brokers.*kaas-4 stays empty/s,
    /payments.*moved.*Without its pin, payments is placed by its hash, which leads to kaas-\d/s,
  ]) {
    assert.ok(
      captions.some((text) => caption.test(text)),
      `${caption} is not in ${captions}`,
    );
  }
  const zip = await downloaded(page, () => choose(page, "Share", "Markdown with figures (zip)"));
  assert.deepEqual(
    [...new Set(zip.text.match(/walkthrough\.md|step-\d+\.svg/g))],
    ["walkthrough.md", ...captions.map((_, index) => `step-${String(index + 1).padStart(2, "0")}.svg`)],
  );
  assert.ok((await page.evaluate(() => window.clicks)) <= 15);
});

test("edited steps stay text, and survive a link and printing", async (t) => {
  const page = await presentKill(await openPage(t));
  assert.equal(await steps(page).count(), 3);
  await goToStep(page, 2);
  await button(page, "Edit").click();
  await button(page, "Add its phases").click();
  await slides(page).nth(3).waitFor();
  const count = await slides(page).count();
  await slides(page).last().dragTo(slides(page).first());
  assert.match(await slides(page).first().innerText(), /In total/);
  await button(page, "Drop").click();
  await goToStep(page, 2);
  await page.keyboard.press("ControlOrMeta+z");
  await field(page, "Title").fill("<b>{down}</b> is down");
  await field(page, "Compare with").selectOption({ label: "Apache Kafka" });
  await button(page, "Move earlier").click();
  await atStep(page, 1);
  await choose(page, "Share", "Copy link");
  await page.getByText("Link copied").waitFor();
  const reader = await openPage(t, { path: `/${new URL(await clipboard(page)).hash}` });
  await atStep(reader, 1);
  assert.equal(await stepTitle(reader).innerText(), "<b>kaas-1</b> is down");
  assert.match(await reader.locator(".present-room").innerText(), /Apache Kafka/);
  assert.equal((await reader.pdf()).toString("latin1").match(/\/Type \/Page\b/g).length, count - 1);
});

test("a slide shows its paragraphs and a long title whole, and prints on one page", async (t) => {
  const page = await presentKill(await openPage(t));
  const count = await steps(page).count();
  const titleSize = () => stepTitle(page).evaluate((node) => Number.parseFloat(getComputedStyle(node).fontSize));
  await button(page, "Edit").click();
  const usualSize = await titleSize();
  const paragraphs = Array.from({ length: 9 }, (_, n) => `Point ${n}`);
  await field(page, "Title").fill("A long title. ".repeat(12));
  await field(page, "Text").fill(paragraphs.join("\n\n"));
  const shown = page.locator(".present-step .present-caption p");
  await shown.getByText("Point 8").waitFor();
  assert.deepEqual(await shown.allTextContents(), paragraphs);
  assert.ok((await titleSize()) < usualSize);
  assert.equal((await page.pdf()).toString("latin1").match(/\/Type \/Page\b/g).length, count);
});

test("a drag that ends outside the overview is forgotten", async (t) => {
  const page = await presentKill(await openPage(t));
  await button(page, "Edit").click();
  await button(page, "Duplicate").click();
  // The second time, the dragged slide no longer exists.
  for (const isDropped of [false, true]) {
    await slides(page).last().click();
    await slides(page).last().dragTo(stepTitle(page));
    if (isDropped) await button(page, "Drop").click();
    const before = await slides(page).allInnerTexts();
    await slides(page).first().dispatchEvent("drop");
    await idle(page);
    assert.deepEqual(await slides(page).allInnerTexts(), before);
  }
});

test("the costs slide takes another figure, and the costs again", async (t) => {
  const page = await presentKill(await openPage(t));
  await goToStep(page, 3);
  await button(page, "Edit").click();
  const costs = page.locator(".present-room").getByRole("img", { name: /^Longest pause of a partition/ });
  await costs.waitFor();
  await field(page, "Figure").selectOption({ label: "Brokers and groups" });
  await page.locator(".present-room").getByText("finds its coordinator").waitFor();
  assert.equal(await costs.count(), 0);
  await field(page, "Figure").selectOption({ label: "Costs" });
  await costs.waitFor();
});

test("compared branches stay on every slide, also in a link", async (t) => {
  const page = await openPage(t);
  await choose(page, "Compare", /^Branches/);
  await presentKill(page);
  await goToStep(page, 2);
  assert.match(await stepTitle(page).innerText(), /^Up to “Kill kaas-1”: This run is worse than Branch 1/);
  await choose(page, "Share", "Copy link");
  await page.getByText("Link copied").waitFor();
  const reader = await openPage(t, { path: `/${new URL(await clipboard(page)).hash}` });
  await atStep(reader, 2);
  assert.match(await reader.locator(".present-room").innerText(), /This run.*Branch 1/s);
  await goToStep(reader, 3);
  await reader.getByRole("img", { name: /^Partition-seconds without a consumer, This run 72, Branch 1 0$/ }).waitFor();
});

test("an exported presentation opens on its first step", async (t) => {
  const page = await presentKill(await openPage(t));
  await goToStep(page, 2);
  const file = join(temporaryFolder(t), "talk.html");
  writeFileSync(file, (await downloaded(page, () => choose(page, "Share", /HTML/))).text);
  await atStep(await openPage(t, { url: pathToFileURL(file).href }), 1);
});

test("a volume and its plan are presented", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("messy"));
  await idle(page);
  await showView(page, "Plan");
  await button(page, "Present").click();
  await button(page, "Edit").click();
  assert.match((await allCaptions(page)).join("\n"), /kaas-0 shut down/);
});

test("unedited slides follow the history, and a comparison keeps both systems and its costs", async (t) => {
  const page = await openPage(t);
  await button(page, "Present").click();
  await stepTitle(page).getByText("The cluster starts with 10 groups on 3 brokers").waitFor();
  await button(page, "Close the walkthrough").click();
  await page.getByRole("radio", { name: "Both" }).click();
  await idle(page);
  await button(page, "Rolling restart").click();
  await idle(page);
  await button(page, "Present").click();
  await atStep(page, 1);
  assert.equal(await steps(page).count(), 3);
  await goToStep(page, 2);
  assert.match(await stepTitle(page).innerText(), /^Rolling restart of 3 brokers: kaas is worse than Apache Kafka/);
  assert.match(await page.locator(".present-room").innerText(), /kaas.*Apache Kafka/s);
  await goToStep(page, 3);
  await page
    .getByRole("img", { name: /^Partition-seconds without a consumer, kaas [1-9]\d*, Apache Kafka 0$/ })
    .waitFor();
});

test("a step that names a missing group says where", async (t) => {
  const page = await openPage(t);
  await openScenario(page, {
    scenario: 1,
    name: "a",
    title: "A",
    flavor: "kaas",
    steps: [{ cluster: "heal" }],
    walkthrough: [{ title: "a", group: "nowhere" }],
  });
  await page.getByRole("alert").getByText("Step 1, field “group”").waitFor();
});

test("an edited slide stays when its action is undone, and the others follow the history", async (t) => {
  const page = await openPage(t);
  const present = async (...actions) => {
    for (const action of actions) {
      await button(page, action).click();
      await idle(page);
    }
    await button(page, "Present").click();
    await atStep(page, 1);
    await button(page, "Edit").click();
  };
  await present("Kill kaas-1");
  await goToStep(page, 2);
  await page.getByRole("textbox", { name: "Title" }).fill("We lose kaas-1");
  await button(page, "Close the walkthrough").click();
  await present("Undo", "Kill kaas-2");
  await page.getByText("You edited slide 2, and its action has been undone.").waitFor();
  await slides(page).nth(3).waitFor();
  const titles = await slides(page).allTextContents();
  assert.match(titles.join("|"), /\|2We lose kaas-1\|3kaas-2 crashed[^|]*\|4In total[^|]*$/);
});

test("after a reload and a change of design, computed captions follow and an edited one is marked", async (t) => {
  const page = await presentKill(await openPage(t));
  await button(page, "Edit").click();
  await field(page, "Title").fill("Our cluster");
  await button(page, "Close the walkthrough").click();
  await page.reload();
  await openDesign(page);
  await showSection(page, "Where groups go");
  await page.getByRole("radio", { name: "Fallback by the group's id" }).click();
  await button(page, "Back to the cluster").click();
  await idle(page);
  await button(page, "Present").click();
  await atStep(page, 1);
  const mark = page.getByText("The run has changed since this caption was written.");
  assert.deepEqual([await stepTitle(page).innerText(), await mark.count()], ["Our cluster", 1]);
  await goToStep(page, 2);
  assert.match(await page.locator(".present-step .present-caption").innerText(), /Fallback by the group's id/);
  assert.match(await page.locator(".present-room").innerText(), /kaas' rules.*Fallback by the group's id/s);
  assert.doesNotMatch(await stepTitle(page).innerText(), /4 of 10 groups moved to kaas-2/);
  assert.equal(await mark.count(), 0);
  await goToStep(page, 1);
  await button(page, "Edit").click();
  await assertAccessible(page);
  await button(page, "The caption is still right").click();
  await mark.waitFor({ state: "detached" });
});

test("the export of many slides counts its figures, and Cancel downloads nothing", async (t) => {
  const steps = [
    { client: "start", id: "c", count: 2, group: "g" },
    { at: 600_000, client: "stop", id: "c-1" },
  ];
  const slide = (_, index) => ({ at: 10_000 + 5_000 * index, group: "g", figure: "chart", title: `Slide ${index}` });
  const walkthrough = Array.from({ length: 100 }, slide);
  const page = await openPage(t);
  const downloads = [];
  page.on("download", (download) => downloads.push(download.suggestedFilename()));
  await openScenario(page, {
    scenario: 1,
    name: "s",
    title: "s",
    flavor: "kafka",
    topics: { t: 2 },
    steps,
    walkthrough,
  });
  // On any machine, the export now pauses for 200 ms after each figure.
  await page.evaluate(() => {
    const [{ setTimeout }, { now }] = [globalThis, Date];
    let calls = 0;
    Date.now = () => now() + 100 * calls++;
    globalThis.setTimeout = (callback, delay) => setTimeout(callback, delay && Math.max(delay, 200));
    globalThis.endPauses = () => Object.assign(globalThis, { setTimeout });
  });
  await choose(page, "Share", "Markdown with figures (zip)");
  const progress = page.getByRole("region", { name: "Progress" });
  await progress.getByText(/[1-9]\d*\sof\s100/).waitFor();
  await button(progress, "Cancel").click();
  await idle(page);
  // An export that had gone on would end before this one.
  await page.evaluate(() => void globalThis.endPauses());
  const next = await downloaded(page, () => choose(page, "Share", "Markdown with figures (zip)"));
  assert.deepEqual(downloads, [next.name]);
});
