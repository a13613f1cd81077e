// What the figures draw, compared with what the model reports.
import assert from "node:assert/strict";
import { test } from "node:test";

import { cli } from "../support/node/project.mjs";
import { chooseOldRelease, legend } from "./support/cluster.mjs";
import { chooseBadRule } from "./support/design.mjs";
import {
  assertAccessible,
  assertInViewport,
  button,
  choose,
  downloaded,
  openFile,
  openPage,
  openScenario,
  rendered,
  showView,
  snapshot,
} from "./support/page.mjs";
import { brokerCard, groupChip, inspect, region, settled } from "./support/panels.mjs";

const GROUP_FIGURE = "/#group=search&cluster.figure=group";

const route = (page) => page.getByRole("img", { name: /^How .* finds its coordinator/ });
const chart = (page) => page.getByRole("img", { name: /^Ownership chart/ });
const exportedSvg = async (page) => (await downloaded(page, () => choose(page, "Share", "Download image (SVG)"))).text;

function unconsumedMs(scenario) {
  const { bills } = JSON.parse(cli(0, ["run", "-", "--format=json"], { input: JSON.stringify(scenario) }).stdout);
  return bills[0].partitions.reduce((sum, { unreadMs }) => sum + unreadMs, 0);
}

const now = async (page) => Number(await page.getByRole("slider").inputValue());

/** The least and the most time that the hatched widths stand for. A drag reads the axis. */
async function measureGaps(page) {
  const boxes = await Promise.all((await chart(page).locator(".gap").all()).map((gap) => gap.boundingBox()));
  const y = boxes[0].y + 2;
  const timeAt = async (x) => {
    await page.mouse.move(x, y);
    await rendered(page);
    return now(page);
  };
  await page.mouse.move(boxes[0].x, y);
  await page.mouse.down();
  let [least, most] = [0, 0];
  for (const { x, width } of boxes) {
    least += Math.max(0, (await timeAt(x + width - 2)) - (await timeAt(x + 2)));
    most += (await timeAt(x + width + 2)) - (await timeAt(x - 2));
  }
  await page.mouse.up();
  return { least, most };
}

// src/stage/figure/tests/chart_gaps.rs checks the shapes for every system, protocol and kind of incident.
test("the chart's gaps on the page add up to the unconsumed time that `run` reports", async (t) => {
  const scenario = {
    scenario: 1,
    name: "scenario",
    title: "A crash",
    flavor: "kafka",
    topics: { orders: 6 },
    steps: [
      { client: "start", id: "c", group: "search", count: 3, pollMs: 700, assignMs: 400 },
      { at: 20_000, client: "crash", id: "c-1" },
      { at: 90_000, expectReaders: "search", is: { unread: 0 } },
    ],
  };
  const page = await openPage(t);
  await openScenario(page, scenario);
  await button(page, "Open search: consumers and partitions ›").click();
  await chart(page).waitFor();
  const [{ least, most }, reported] = [await measureGaps(page), unconsumedMs(scenario)];
  assert.ok(least <= reported && reported <= most, `drawn ${least} to ${most}, reported ${reported}`);
  assert.ok(most - least < reported / 5, `drawn ${least} to ${most}`);
});

test("pointing at a group draws its route, which a crash leads to the fallback", async (t) => {
  const page = await openPage(t);
  await chooseOldRelease(page);
  await groupChip(page, "search").hover();
  assert.match(
    await route(page).getAttribute("aria-label"),
    /^How search finds.* kaas-1 \(hash mod 3 = 1\)\. Alive set\. Is that broker alive\? Yes, kaas-1 is alive\. Coordinator: kaas-1\.$/,
  );
  await button(page, "Kill kaas-1").click();
  await settled(page);
  await groupChip(page, "search").focus();
  assert.match(await route(page).getAttribute("aria-label"), /No, kaas-1 is dead\. The fallback is kaas-2\./);
  assert.equal(await page.locator(".route-fallback").count(), 1);
  await assertInViewport(brokerCard(page, "kaas-2"));
  await assertInViewport(page.getByRole("navigation", { name: "Actions and phases" }).locator("[aria-current]"));
  assert.deepEqual(await legend(page).allTextContents(), ["can lose offsets"]);
  const entry = button(page, "Return kaas-1 to the alive set by starting it");
  const shownAction = () => entry.evaluate((element) => getComputedStyle(element, "::after").content);
  assert.equal(await shownAction(), "none");
  await entry.hover();
  assert.equal(await shownAction(), '"Return kaas-1 to the alive set by starting it"');
});

test("a crashed consumer's session runs down, and a click on the chart seeks", async (t) => {
  const page = await openPage(t, { path: GROUP_FIGURE });
  await choose(page, "Actions for search-2", "Crash");
  await settled(page);
  const gap = await page.locator(".gap").first().boundingBox();
  await page.mouse.click(gap.x + gap.width / 4, gap.y + 4);
  const member = page.getByRole("group", { name: /^search-2, crashed, still a member.* s left in its session$/ });
  await assertInViewport(member);
  // It crashed at 40 s, at most 3 s after its last heartbeat, with a session timeout of 45 s.
  const expiry = (await now(page)) / 1000 + Number(/(\d+) s left/.exec(await member.getAttribute("aria-label"))[1]);
  assert.ok(expiry >= 81 && expiry <= 86, `the session ends at ${expiry} s`);
  assert.equal(await page.getByRole("img", { name: /^events\/\d: no consumer$/ }).count(), 3);
  await assertInViewport(page.getByRole("img", { name: "State diagram, current state: Stable" }));
  await assertInViewport(chart(page));
  assert.match(
    await page.locator(".timer").first().textContent(),
    /^4\d\.\d s without a consumer: session\.timeout\.ms/,
  );
  await assertAccessible(page);

  const repeated = async () =>
    Number((await chart(page).getAttribute("aria-label")).match(/(\d+) records processed twice/)[1]);
  const before = await repeated();
  await button(page, "Workload…").click();
  await page.getByLabel("Records produced per second").fill("20");
  await page.getByLabel("Records processed per second").fill("60");
  await button(page, "Apply").click();
  assert.deepEqual([before > 0, await repeated()], [true, 2 * before]);
  await page.keyboard.press("Escape");
  await route(page).waitFor();
});

test("the group figure shows held requests, a target owner, idle consumers and settings", async (t) => {
  const page = await openPage(t, { path: GROUP_FIGURE });
  await button(page, "+ Consumer").click();
  await settled(page);
  await page.getByRole("slider").fill("40500");
  await assertInViewport(page.getByRole("img", { name: "State diagram, current state: PreparingRebalance" }));
  assert.deepEqual(await page.locator(".request", { hasText: "held" }).allTextContents(), ["JoinGroup held"]);
  await button(page, "Undo").click();

  await openScenario(page, {
    scenario: 1,
    name: "t",
    title: "t",
    flavor: "kafka",
    topics: { t: 2 },
    steps: [
      { client: "start", id: "a", group: "g", groupProtocol: "consumer", groupInstanceId: "a" },
      { at: 11_000, client: "start", id: "b", group: "g", groupProtocol: "consumer", count: 2 },
    ],
  });
  await groupChip(page, "g").dblclick();
  await page.getByRole("group", { name: /^b-\d, idle/ }).waitFor();
  await page.getByRole("group", { name: /^a, reading, static/ }).waitFor();
  await page.getByRole("slider").fill("12000");
  await page.getByRole("img", { name: /^t\/\d: a → b-\d$/ }).waitFor();
  await choose(page, "Actions for a", "Settings…");
  await page.getByRole("dialog").getByLabel("max.poll.interval.ms").waitFor();
  await assertAccessible(page);
});

test("a consumer has one state on its card, in the inspector and in the group figure", async (t) => {
  const page = await openPage(t);
  await openScenario(page, {
    scenario: 1,
    name: "t",
    title: "t",
    flavor: "kafka",
    topics: { t: 1 },
    steps: [{ client: "start", id: "c", group: "g", count: 2 }],
  });
  assert.match(
    await groupChip(page, "g").getByRole("img").getAttribute("aria-label"),
    /1 consumer reading, 1 consumer idle$/,
  );
  await (await inspect(page, "g")).getByText("c-1 · idle").waitFor();
  await button(page, "Open g: consumers and partitions ›").click();
  await page.getByRole("group", { name: /^c-1, idle/ }).waitFor();
});

test("a rule and its variant play one above the other, and the export has both with the warning", async (t) => {
  const page = await openPage(t);
  await choose(page, "Compare", "A changed design with kaas");
  await chooseBadRule(page, /^No sweep/);
  await choose(page, "Actions for kaas-1", "Drain");
  await settled(page);
  await region(page, "Faulty rule: No sweep").getByText("4 moves in this step, 4 stale groups").waitFor();
  await region(page, "kaas' rules").getByText("4 moves in this step", { exact: true }).waitFor();
  const [real, variant] = await Promise.all(
    ["kaas' rules", "Faulty rule: No sweep"].map((name) => brokerCard(region(page, name), "kaas-1").boundingBox()),
  );
  assert.deepEqual([real.x, real.width, real.height], [variant.x, variant.width, variant.height]);
  await assertInViewport(region(page, "Faulty rule: No sweep"));
  await assertAccessible(page);

  const svg = await exportedSvg(page);
  const onScreen = await page.locator(".figure text").allTextContents();
  const exported = await page.evaluate(
    (text) =>
      [...new DOMParser().parseFromString(text, "image/svg+xml").querySelectorAll("text")].map(
        (node) => node.textContent,
      ),
    svg,
  );
  const start = exported.indexOf(onScreen[0]);
  assert.deepEqual(exported.slice(start, start + onScreen.length), onScreen);
  assert.match(
    exported.slice(0, start).join("\n"),
    /^“No sweep” is worse than kaas, with 4 stale groups instead of 0.*Faulty rule · No sweep/s,
  );
});

test("protocols and branches share the chart's clock", async (t) => {
  const page = await openPage(t, { path: GROUP_FIGURE });
  await page.getByRole("radio", { name: "Apache Kafka" }).click();
  await settled(page);
  await button(page, "+ Consumer").click();
  await choose(page, "Compare", "Rebalance protocols");
  await chart(page).nth(2).waitFor();
  const titles = () => chart(page).evaluateAll((plots) => plots.map((plot) => plot.ariaLabel.match(/\. (.*?):/)[1]));
  assert.deepEqual(await titles(), ["Eager", "Cooperative", "KIP-848 (broker's timeouts)"]);
  await page.getByRole("slider").fill("12000");
  const playheads = await page
    .locator(".playhead:not(.cluster-timeline *)")
    .evaluateAll((lines) => lines.map((line) => line.getBoundingClientRect().x));
  assert.deepEqual(playheads, Array(3).fill(playheads[0]));
  const [plot, playhead] = [
    await chart(page).first().boundingBox(),
    await page.locator(".playhead").first().boundingBox(),
  ];
  assert.ok(Math.abs(plot.y - playhead.y) < 10, "the playhead is on its plot");
  await choose(page, "Compare", "Branches");
  await page.getByRole("img", { name: /Branch 1/ }).waitFor();
  assert.deepEqual(await titles(), ["Branch 1", "This run"]);
});

test("Share exports a deployment's chart, and nothing from a view without a figure", async (t) => {
  const page = await openPage(t, { path: "/#view=plan&plan.compare=protocols&plan.consumers=2&plan.partitions=4" });
  await page.getByRole("img", { name: /^KIP-848:/ }).waitFor();
  const svg = await exportedSvg(page);
  assert.ok(svg.includes(">Cooperative<") && !svg.includes("kaas-0"));
  await showView(page, "Learn");
  await choose(page, "Share", "Download image (SVG)");
  await page.getByText("This view has no figure to export").waitFor();
});

test("Diagnose and Cluster count the same groups in a volume with unreadable files", async (t) => {
  const page = await openPage(t);
  await openFile(page, snapshot("messy"));
  await page
    .getByText(/\b52 groups/)
    .first()
    .waitFor();
  await showView(page, "Cluster");
  await button(page, "Kill kaas-0").click();
  await page.getByRole("heading", { level: 1, name: /of 52 groups/ }).waitFor();
});
