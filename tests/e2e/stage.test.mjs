// The stage in its three densities, as somebody uses it.
import assert from "node:assert/strict";
import { test } from "node:test";


import { open, ready, serious } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 } };

test("the number of groups decides how they are drawn, keys and buttons choose, and too many are refused", async (t) => {
  const page = await start(t);
  const on = () => page.getByRole("radiogroup", { name: "Shown as" }).getByRole("radio", { checked: true }).innerText();
  assert.equal(await on(), "Chips");
  await page.keyboard.press("2");
  await page.locator(".band canvas").first().waitFor();
  assert.equal(await on(), "Dots");
  const dots = await inked(page);
  await page.keyboard.press("3");
  await page.getByText("from other slots").first().waitFor();
  assert.equal(await on(), "Field");
  assert.ok((await inked(page)) > 0 && dots > 0);
  await page.getByRole("radio", { name: "Chips" }).click();
  await page.locator(".card").first().waitFor();

  await many(page, 300);
  await page.locator(".band canvas").first().waitFor();
  assert.equal(await on(), "Dots");
  await page.keyboard.press("1");
  await page.getByRole("alert").getByText("up to 250 groups; here are 300").waitFor();
  assert.equal(await on(), "Dots");
  await page.keyboard.press("g");
  await page.locator(".gtbl").waitFor();
  assert.equal(await on(), "Table");
  assert.deepEqual(page.problems, []);
});

test("a dot is read out, selected by a key, and a drag lists its block", async (t) => {
  const page = await start(t);
  await page.keyboard.press("2");
  const plot = page.getByRole("listbox", { name: "Groups of kaas-0" });
  await plot.focus();
  const said = () => plot.getByRole("option").innerText();
  const first = await said();
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction((before) => document.activeElement.querySelector("[role=option]").textContent !== before, first);
  const second = await said();
  assert.match(second, /^[a-z.-]+, (entry, epoch \d+|hash tier)/);
  await page.keyboard.press("Enter");
  await page.locator("#insp h2").waitFor();
  assert.equal(await page.locator("#insp h2").innerText(), second.split(",")[0]);

  const other = page.getByRole("listbox", { name: "Groups of kaas-2" });
  const canvas = other.locator("canvas").first();
  const { x, y } = await canvas.boundingBox();
  await page.mouse.move(x + 5, y + 5);
  await other.locator(".tip").waitFor();
  await page.mouse.down();
  await page.mouse.move(x + 25, y + 5);
  await page.mouse.up();
  await page.getByRole("heading", { name: "3 groups" }).waitFor();
  const picks = page.locator(".picks button");
  assert.equal(await picks.count(), 3);
  const pick = (await picks.nth(1).innerText()).trim();
  await picks.nth(1).click();
  await page.locator("#insp h2").getByText(pick).waitFor();

  // The same with keys: Shift widens the block.
  await page.getByRole("listbox", { name: "Groups of kaas-4" }).focus();
  for (const key of ["Shift+ArrowRight", "Shift+ArrowRight", "Shift+ArrowRight", "Enter"]) await page.keyboard.press(key);
  await page.getByRole("heading", { name: "4 groups" }).waitFor();
  assert.deepEqual(page.problems, []);
});

test("the find field and the marks leave only what they name, as chips and as dots", async (t) => {
  const page = await start(t);
  await page.keyboard.press("m");
  await page.locator(".chip:disabled").first().waitFor();
  assert.equal(await page.locator(".chip:not(:disabled)").count(), 12);
  await page.keyboard.press("2");
  await page.locator(".band canvas").first().waitFor();
  const marked = await inked(page);
  await page.keyboard.press("m");
  await page.waitForFunction(([read, before]) => new Function(`return (${read})()`)() > before, [opaque.toString(), marked]);
  await page.keyboard.press("/");
  await page.keyboard.type("ship.");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "3 groups" }).waitFor();
  assert.deepEqual(await page.locator(".picks button").allInnerTexts(), ["ship.labels", "ship.returns", "ship.tracking"]);
  assert.deepEqual(page.problems, []);
});

test("the sentence names the broker that changed, and what moved flies unless somebody wants less motion", async (t) => {
  const news = "kaas-1 is draining: its 10 groups moved. 2 more moved because slot 3 now falls to kaas-0. kaas-1 still answers by v41: reading v42 moves no group, then its sweep drops 9 copies.";
  for (const reducedMotion of ["no-preference", "reduce"]) {
    const page = await start(t, { ...WIDE, reducedMotion });
    const status = page.locator(".say [role=status]");
    assert.equal((await status.innerText()).trim(), news);
    await page.evaluate(() => {
      globalThis.flights = 0;
      const animate = Element.prototype.animate;
      Element.prototype.animate = function (...how) {
        globalThis.flights += 1;
        return animate.apply(this, how);
      };
    });
    await page.getByRole("region", { name: /^kaas-4, slot/ }).getByRole("radio", { name: "dead" }).click();
    await status.getByText("kaas-4 is dead: its 11 groups moved.").waitFor();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const flights = await page.evaluate(() => globalThis.flights);
    assert.ok(reducedMotion === "reduce" ? flights === 0 : flights >= 11 && flights <= 60, `${flights}`);
    assert.deepEqual(page.problems, []);
  }
});

test("a health says what it would move before it is pressed, to the eye and to a screen reader", async (t) => {
  const page = await start(t);
  const options = page.getByRole("radiogroup", { name: /kaas-2/ });
  const told = page.getByRole("tooltip");
  await options.getByRole("radio", { name: "dead" }).hover();
  await told.getByText("19 groups would move: 10 to kaas-4, 9 to kaas-0.").waitFor();
  await page.mouse.move(0, 0);
  await told.waitFor({ state: "detached" });
  await options.getByRole("radio", { name: "alive" }).focus();
  assert.equal(await told.count(), 0);
  await page.keyboard.press("ArrowRight");
  await told.waitFor();
  const about = await page.evaluate(() => document.getElementById(document.activeElement.getAttribute("aria-describedby")).innerText);
  assert.match(about, /^\d+ groups would move: /);
  assert.deepEqual(await serious(page, "#main"), []);
  assert.deepEqual(page.problems, []);
});

test("there is room to look for a group at every width of a desktop", async (t) => {
  const page = await start(t);
  for (const width of [1600, 1501, 1500, 1440, 1400, 1280, 1100]) {
    await page.setViewportSize({ width, height: 900 });
    const room = await page.locator("#find").evaluate((field) => field.clientWidth);
    assert.ok(room >= 90, `${room} px at ${width}`);
  }
});

test("2,000 groups: a press shows at once, the step follows, and axe finds nothing serious", async (t) => {
  const page = await start(t);
  await many(page, 2000);
  const band = page.locator(".band[data-broker=kaas-1]");
  await band.locator("canvas").waitFor();
  await band.getByRole("radio", { name: "dead" }).click();
  assert.equal(await band.getByRole("radio", { name: "dead" }).getAttribute("aria-checked"), "true");
  await page.locator(".band.dead[data-broker=kaas-1]").getByText("Slot 1 falls to").waitFor();
  await page.keyboard.press("Control+z");
  await page.locator(".band.alive[data-broker=kaas-1]").waitFor();
  assert.deepEqual(await serious(page, "#main"), []);
  assert.deepEqual(page.problems, []);
});

async function start(t, context = WIDE) {
  const page = await open(t, { context });
  await ready(page);
  return page;
}

/** Plays a scenario of three brokers with so many groups, each with an entry. */
async function many(page, count) {
  const brokers = [0, 1, 2].map((n) => ({ id: `kaas-${n}`, health: "alive", lastSeen: "" }));
  const consumerGroups = Array.from({ length: count }, (_, n) => ({ groupId: `g-${n}`, broker: `kaas-${n % 3}`, epoch: 1 }));
  const file = { controllerEpoch: 1, assignmentVersion: 7, generatedAt: "2026-01-01T00:00:00Z", controller: "kaas-0", brokers, partitions: [], consumerGroups };
  const steps = [{ cluster: "apply" }];
  const scenario = { scenario: 1, name: "many", title: "Many groups", flavor: "kaas", volume: { "assignment.json": file }, steps };
  const link = Buffer.from(JSON.stringify(scenario)).toString("base64url");
  await page.evaluate((hash) => (location.hash = hash), `s=${link}`);
}

/** How many pixels all drawings show in full colour. */
async function inked(page) {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return page.evaluate(opaque);
}

function opaque() {
  let count = 0;
  for (const canvas of document.querySelectorAll("canvas")) {
    // A copy, because reading a canvas makes the browser draw it in another way from then on.
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", { willReadFrequently: true });
    copy.drawImage(canvas, 0, 0);
    const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
    for (let at = 3; at < data.length; at += 4) count += data[at] > 128;
  }
  return count;
}
