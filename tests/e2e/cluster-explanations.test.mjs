// What the inspector, the editor and the drawer say about the causes of a change.
import assert from "node:assert/strict";
import { test } from "node:test";

import { drawer, kill, rows, showTab, texts } from "./support/drawer.mjs";
import { assertAccessible, assertInViewport, button, choose, openPage } from "./support/page.mjs";
import { beginPin, inspect, openAssignment, region, settled } from "./support/panels.mjs";

async function click(page, name) {
  await button(page, name).click();
  await settled(page);
}

test("a pin from between two steps of scaling names the number of brokers at that time", async (t) => {
  const page = await openPage(t);
  await click(page, "+ Broker");
  await click(page, "+ Broker");
  const inspector = await inspect(page, "search");
  await assertInViewport(
    inspector.getByText(/controller pinned it in version \d, when the hash over 4 brokers led to kaas-1/),
  );
});

test("a manual pin, its removal and the restart of the generation are explained", async (t) => {
  const page = await openPage(t);
  const inspector = await inspect(page, "search");
  await click(page, "+ Consumer");
  assert.equal(await inspector.getByText("The generation restarted").count(), 0);
  await choose(inspector, "Pin to broker", "kaas-2");
  await assertInViewport(inspector.getByText("A manual edit pinned it in version 2."));
  await assertInViewport(
    inspector.getByText(/Generation 1, 3 members\. The generation restarted, .*\. It had reached 2\./),
  );
  await kill(page, "kaas-2");
  await assertInViewport(inspector.getByText("removed its pin to kaas-2 in version 3: that broker was dead."));
});

test("a draft that pins a group to a dead or unknown broker warns that it has no coordinator", async (t) => {
  const page = await openPage(t);
  await kill(page, "kaas-1");
  const editor = await openAssignment(page);
  for (const [broker, moves] of [
    ["kass-2", "no group"],
    ["kaas-1", "1 group"],
  ]) {
    await beginPin(editor, "search");
    await page.keyboard.type(broker);
    await assertInViewport(editor.getByText(`moves ${moves}. It leaves search without a coordinator.`));
    await click(page, "Discard changes");
  }
});

test("buttons stay in place for repeated clicks", async (t) => {
  const page = await openPage(t);
  await inspect(page, "search");
  const assertStays = async (name, clicks, clicked = name) => {
    const box = await button(page, name).boundingBox();
    for (let count = 0; count < clicks; count += 1) {
      await click(page, clicked);
      assert.deepEqual(await button(page, name).boundingBox(), box, name);
    }
  };
  await assertStays("+ Consumer", 2);
  await assertStays("Play", 1, "Undo");
  await kill(page, "kaas-1");
  await assertStays("Previous state", 5);
  const lastStep = region(page, "Why kaas-1?").getByRole("listitem").last();
  await assertInViewport(lastStep);
  const held = await button(page, "Previous state").boundingBox();
  await lastStep.hover();
  assert.ok((await button(page, "Previous state").boundingBox()).y < held.y);
});

test("a consumer is started, stalled, resumed and crashed by keyboard alone", async (t) => {
  const page = await openPage(t, { path: "/#group=search" });
  const activate = async (target, key) => {
    await target.waitFor();
    for (let presses = 0; !(await target.evaluate((element) => element.matches(":focus"))); presses += 1) {
      assert.ok(presses < 80, `${key} does not reach ${target}`);
      await page.keyboard.press(key);
    }
    await page.keyboard.press("Enter");
    await settled(page);
  };
  await activate(button(page, "+ Consumer"), "Tab");
  for (const [name, result] of [
    ["Stall", /stalled \(lost partitions \d–\d\) Left after max.poll.interval.ms \(300 s\)\.$/],
    ["Resume", /reading partitions \d–\d$/],
    ["Freeze", /frozen \(lost partitions \d–\d\) No longer a member of the group\.$/],
    ["Crash", /not running$/],
  ]) {
    await activate(button(page, "Actions for search-3"), "Tab");
    await activate(page.getByRole("menuitem", { name, exact: true }), "ArrowDown");
    assert.match((await texts(region(page, "Consumers").getByRole("listitem"))).at(-1), result);
    assert.equal(await button(page, "Actions for search-3").and(page.locator(":focus")).count(), 1);
  }
});

for (const [system, broker] of [
  ["kaas", "kaas-1"],
  ["Apache Kafka", "broker-1"],
]) {
  test(`the drawer counts moves and shows request fields in ${system}`, async (t) => {
    const page = await openPage(t);
    await page.getByRole("radio", { name: new RegExp(`^${system}`) }).click();
    await settled(page);
    const count = await page.locator('[data-broker="kaas-1"] [data-group]').count();
    await kill(page, broker);
    await showTab(page, "Steps");
    assert.match((await texts(rows(page, "All steps"))).at(-1), new RegExp(`Kill ${broker} ${count} move`));

    await inspect(page, "search");
    await click(page, "+ Consumer");
    await click(page, "Previous state");
    await click(page, "Previous state");
    await showTab(page, "Requests");
    await drawer(page)
      .getByRole("button", { name: /JoinGroup: waiting/ })
      .click();
    assert.match(
      (await texts(drawer(page).locator("dl"))).join(),
      /^groupId search memberId ".*" sessionTimeoutMs 45000 rebalanceTimeoutMs 300000 protocols \[range/,
    );
    await assertAccessible(page);
  });
}
