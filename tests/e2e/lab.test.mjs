import assert from "node:assert/strict";
import { test } from "node:test";
import { runScenario } from "kaas-orrery";

import { labWithClients, until } from "../support/node/kafka.mjs";
import { withDetails } from "./support/cluster.mjs";
import { assertAccessible, button, downloaded, openPage } from "./support/page.mjs";
import { brokerCard, inspect } from "./support/panels.mjs";

/** Hooks run in order. The pages close before the lab, because a request to a closed lab is logged as an error. */
async function labWithPages(t, options) {
  const pages = [];
  t.after(() => Promise.all(pages.map((page) => page.close())));
  async function open(url) {
    pages.push(await openPage(t, { url }));
    return pages.at(-1);
  }
  return { ...(await labWithClients(t, options)), open };
}

function readingOn(page, broker) {
  return brokerCard(page, broker)
    .getByRole("button", { name: /^search,.*Stable, 1 consumer reading$/ })
    .waitFor();
}

test("Kill in the live page stops a real consumer's coordinator, and the consumer rejoins", {
  timeout: 180_000,
}, async (t) => {
  const { lab, open, ...clients } = await labWithPages(t, { page: true });
  const page = await open(lab.pageUrl);
  const origins = new Set();
  page.on("request", (request) => origins.add(new URL(request.url()).origin));
  const bar = page.getByRole("region", { name: "Lab", exact: true });
  assert.match(
    await bar.innerText(),
    new RegExp(`Test cluster in memory\\s+bootstrap.servers=${lab.bootstrapServers}`),
  );

  await page.getByText("subscribe to a topic such as events").waitFor();
  await button(bar, "Copy address").click();
  await until(t, async () => (await page.evaluate(() => navigator.clipboard.readText())) === lab.bootstrapServers);

  const values = [];
  await clients.consumer("search", "my-service", async ({ message }) => values.push(`${message.value}`));
  await readingOn(page, "kaas-1");
  await button(page, "Kill kaas-1").click();
  await readingOn(page, "kaas-2");
  await page.getByRole("heading", { name: /^kaas-1 crashed: .* moved to kaas-2/ }).waitFor();
  await withDetails(page, () => page.getByText("1 consumer rejoined").waitFor());
  assert.equal(lab.brokers[1].up, false);
  await (await clients.producer()).send({ topic: "events", messages: [{ value: "after" }] });
  await until(t, () => values.includes("after"));
  await (await inspect(page, "search")).getByRole("row", { name: /^my-service leader events\/0.5 / }).waitFor();

  await page.reload();
  await readingOn(page, "kaas-2");
  await page.getByRole("slider").fill("0");
  await bar.getByText("Showing the past").waitFor();
  await button(bar, "Back to live").click();
  await readingOn(page, "kaas-2");
  await assertAccessible(page);

  const { text } = await downloaded(page, () => button(bar, "Save scenario").click());
  assert.deepEqual(runScenario(text).failures, []);
  await button(bar, "Open a copy").click();
  await bar.waitFor({ state: "detached" });
  await readingOn(page, "kaas-2");
  await button(page, "Kill kaas-2").click();
  await page.getByRole("heading", { name: /kaas-2 crashed/ }).waitFor();
  assert.equal(lab.brokers[2].up, true);
  assert.deepEqual([...origins], [new URL(lab.pageUrl).origin]);
});

test("a drill shows its task in the page, and its cause once it is solved there", { timeout: 180_000 }, async (t) => {
  const { lab, open } = await labWithPages(t, { drill: 2, page: true });
  const page = await open(lab.pageUrl);
  const drill = page.getByRole("complementary", { name: "Drill" });
  assert.match(await drill.innerText(), /^Your task: The group search commits no offsets/);
  await assertAccessible(page);
  await page.getByRole("slider").fill("15000");
  await page.getByText("Showing the past").waitFor();
  assert.match(await drill.innerText(), /^Your task:/);
  await button(page, "Back to live").click();
  await button(page, "Start kafka-1").click();
  await drill.getByText("Drill solved.").waitFor({ timeout: 90_000 });
  assert.match(await drill.innerText(), /has a replication factor of 1/);
});

test("a copy of a long recording shows progress while it opens", { timeout: 180_000 }, async (t) => {
  const { lab, open } = await labWithPages(t, { flavor: "kafka", page: true });
  const request = { request: "ListGroups", broker: "kafka-0", clientId: "x".repeat(900), body: {} };
  for (let round = 0; round < 2; round++) await lab.apply(Array(600).fill(request));
  assert.ok(lab.scenario().text.length > 2 ** 20);
  const page = await open(lab.pageUrl);
  const bar = page.getByRole("region", { name: "Lab", exact: true });
  await bar.waitFor();
  const shown = await page.evaluateHandle(() => {
    const seen = { progress: false };
    const check = () => (seen.progress ||= document.querySelector("#progress progress") !== null);
    new MutationObserver(check).observe(document.querySelector("#progress"), { childList: true });
    return seen;
  });
  await button(bar, "Open a copy").click();
  await bar.waitFor({ state: "detached" });
  assert.deepEqual(await shown.jsonValue(), { progress: true });
});

test("the page says when its lab has stopped", async (t) => {
  const { lab, open } = await labWithPages(t, { flavor: "kafka", page: true });
  const page = await open(lab.pageUrl);
  await lab.close();
  await page.getByRole("alert").getByText("The lab is not running").waitFor();
  await until(t, () => page.problems.length > 0);
  assert.match(page.problems.shift(), /Failed to load resource/);
});

test("without the token, the page says that it does not show the lab", async (t) => {
  const { lab, open } = await labWithPages(t, { page: true });
  const page = await open(new URL(lab.pageUrl).origin);
  await page.getByRole("status").getByText("does not show the running lab").waitFor();
});

test("the Group figure and its chart show a consumer that hangs, also from a checkpoint", {
  timeout: 180_000,
}, async (t) => {
  const config = { "group.initial.rebalance.delay.ms": 0 };
  const options = { page: true, flavor: "kafka", topics: { events: 2 }, config, stallMs: 1000 };
  const { lab, open, ...clients } = await labWithPages(t, options);
  const consumer = await clients.consumer("search", "my-service");
  consumer.pause([{ topic: "events" }]);
  lab.produce({ events: 20 });
  const list = { request: "ListGroups", broker: "kafka-0" };
  for (let count = 0; count < 4200; count++) await lab.apply(list);
  const page = await open(`${lab.pageUrl}&group=search&cluster.figure=group`);
  await page.getByText(/^no progress for \d+ s$/).waitFor();
  await page.getByText(/partition-seconds? stalled · 0 records fetched again/).waitFor();
  await assertAccessible(page);
});
