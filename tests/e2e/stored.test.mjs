// What the releases wrote or documented keeps working: links, browser storage, scenario files, walkthroughs, exported
// data, URL parameters and the <kaas-orrery> element. The fixtures come from the releases and are never regenerated.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { deflateSync, inflateSync } from "node:zlib";
import { Cluster } from "../../npm/dist/node.js";
import { coordinators, download, heading, temporaryFolder, titled } from "./support/documents.mjs";
import { button, clipboard, copyLink, idle, openFile, ready, serve, showView, singleFile } from "./support/page.mjs";
import { atStep, goToStep, stepTitle } from "./support/present.mjs";
import { open } from "./support.mjs";

const WIDE = { viewport: { width: 1600, height: 1000 }, permissions: ["clipboard-read", "clipboard-write"] };
const LESSON = "A new consumer gets no partitions";

const fixture = (path) => fileURLToPath(new URL(`../fixtures/${path}`, import.meta.url));
const read = (path) => JSON.parse(readFileSync(fixture(path), "utf8"));
const SCENARIO_FILE = fixture("stored-f4fd655/new-scenario.json");
const links = read("stored-f4fd655/links.json");
const scenario = read("stored-f4fd655/new-scenario.json");
const { localStorage: stored, mustComeBack: session } = read("stored-f4fd655/storage.json");

for (const { description, fragment, visible } of links) {
  test(`a stored link opens whole: ${description}`, async (t) => {
    const page = await start(t, `/${fragment}`);
    const record = unpack(fragment);
    // Consumers are named in their group's inspector.
    const consumer = record.look.story?.steps.find((step) => step.client === "start" && visible[0].startsWith(step.id));
    if (consumer) await page.locator(`[data-group="${consumer.group}"]`).click();
    await shows(page, visible);
    const second = `A second cluster, “${record.scenario.title}”, is under Recent in the title menu.`;
    await assertNoProblem(page, record.look.story ? [second] : []);
    if (record.look.group) await heading(page, record.look.group).waitFor();
    await assertSteps(page, withElections(record.look.story ?? record.scenario));
    const { changes, applied, now } = await copiedSession(page);
    if (record.look.story) {
      assert.equal(now, record.look.at);
      if (record.look.story.flavor === "kafka") await heading(page, /^broker-0 crashed: .* moved to/).waitFor();
      // The link's other cluster is under Recent.
      await button(page, record.look.story.title).click();
      await page.getByRole("group", { name: "Recent" }).getByRole("menuitem").click();
      await titled(page, record.scenario.title);
      assert.equal((await copiedSession(page)).applied, record.at);
      await assertSteps(page, record.scenario);
    } else {
      assert.deepEqual([changes.length, applied], [record.undo.length, record.at]);
    }
  });
}

test("a stored session comes back with its selection and its unapplied draft", async (t) => {
  const page = await startWithStorage(t, stored);
  await assertSession(page);
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("ControlOrMeta+c");
  assert.equal(await clipboard(page), session.draft);
  await button(page, "Discard changes").click();
  assert.equal((await page.locator(".cm-content").innerText()).includes(session.draftContains), session.draftIsApplied);
  await button(page, "Close").click();
  await heading(page, session.selectedGroup).waitFor();
  const { changes, applied } = await copiedSession(page);
  assert.deepEqual([changes.length, applied], [session.steps, session.steps]);
  await assertSteps(page, scenario);
  assert.deepEqual(page.problems, []);
});

test("a stored draft and selection stay with their cluster when a second one was shown", async (t) => {
  const url = await serve(t);
  const name = stored["orrery.last"];
  const entry = JSON.parse(stored[name]);
  Object.assign(entry.look, unpack(links[2].fragment).look);
  const origins = [{ origin: url, localStorage: [{ name, value: JSON.stringify(entry) }] }];
  const page = await open(t, { url, context: { ...WIDE, storageState: { cookies: [], origins } } });
  await titled(page, entry.look.story.title);
  await page.getByText("is under Recent").waitFor();
  assert.equal(await page.locator(".cm-content").count(), 0);
  await button(page, entry.look.story.title).click();
  await page.getByRole("group", { name: "Recent" }).getByRole("menuitem").first().click();
  await assertSession(page);
  await page.locator(".cm-line", { hasText: session.draftContains }).waitFor();
  await button(page, "Close").click();
  await heading(page, session.selectedGroup).waitFor();
});

test("an older Kafka link keeps the outages for which it has leader steps", async (t) => {
  const record = unpack(links[2].fragment);
  record.look.story.steps.push(
    { at: 200_000, cluster: "leader", partition: 0, broker: "kaas-1" },
    { at: 210_000, cluster: "kill", broker: "kaas-2" },
  );
  const page = await start(t, `/#1=${deflateSync(JSON.stringify(record)).toString("base64url")}`);
  await assertSteps(page, withElections(record.look.story));
});

test("a stored scenario file opens whole", async (t) => {
  const page = await start(t, "/");
  await openFile(page, SCENARIO_FILE);
  await assertSession(page);
  await assertNoProblem(page);
  await assertSteps(page, scenario);
});

test("a link of format s opens whole", async (t) => {
  const page = await start(t, `/#s=${readFileSync(SCENARIO_FILE, "base64url")}`);
  await assertSession(page);
  await assertNoProblem(page);
});

const RELEASES_OF_FORMAT_2 = [
  "76c84844",
  "0a1ad0a9",
  "ac7d05ee",
  "3f80fc2e",
  "bc3443c8",
  "b3cfa9e7",
  "2d641cc0",
  "d6d55a7e",
  "d5295ecc",
  "7c977fc6",
  "d670b8a9",
];
const linksOfFormat2 = RELEASES_OF_FORMAT_2.flatMap((release) =>
  read(`stored-${release}/links.json`).map((link) => ({ ...link, release })),
);
for (const { release, description, fragment, visible } of linksOfFormat2) {
  test(`a stored link of format 2 opens whole: ${release}, ${description}`, async (t) => {
    const page = await start(t, `/${fragment}`);
    await shows(page, visible, "body");
    await assertNoProblem(page);
    const record = unpack(fragment);
    // The index of the position follows the model's frames. Its time, `now`, must stay.
    delete record.document?.session?.stop;
    // A new link has no addresses of coordinators.
    for (const file of record.document?.tables ?? []) {
      file.text = file.text.replace(/\S+:\d+(?= +\(\d+\))/g, (address) => address.replace(/[a-z\d]/gi, "x"));
    }
    // A presented walkthrough has a Share menu of its own.
    const link = await copyLink(page, record.look.step ? page : undefined);
    assert.deepEqual(differences(record, unpack(link)), []);
  });
}

for (const release of [
  "76c84844",
  "3f80fc2e",
  "bc3443c8",
  "b3cfa9e7",
  "2d641cc0",
  "d6d55a7e",
  "d5295ecc",
  "7c977fc6",
  "d670b8a9",
]) {
  test(`a stored session of format 2 comes back with its volume and its view: ${release}`, async (t) => {
    const { localStorage, mustComeBack } = read(`stored-${release}/storage.json`);
    const page = await startWithStorage(t, localStorage);
    await titled(page, "messy.tar");
    await shows(page, mustComeBack.visible);
    await assertNoProblem(page, ["Your last cluster was restored. Select its title to open an example."]);
    await button(page, "Dismiss").click();
    const [, stored] = Object.entries(localStorage).find(([key]) => key.startsWith("orrery.session."));
    const entry = JSON.parse(stored);
    const { document, volume } = unpack(`#${entry.session}`);
    assert.deepEqual(differences({ document, volume, look: entry.look }, unpack(await copyLink(page))), []);
  });
}

test("a stored session comes back with its accepted finding and the progress in the course", async (t) => {
  const { localStorage, mustComeBack } = read("stored-0a1ad0a9/storage.json");
  const progress = read("stored-0a1ad0a9/progress.json");
  const page = await startWithStorage(t, { ...localStorage, ...progress.localStorage });
  await titled(page, "messy.tar");
  await shows(page, mustComeBack.visible);
  await assertNoProblem(page, ["Your last cluster was restored. Select its title to open an example."]);
  await button(page, "Dismiss").click();
  const entry = JSON.parse(Object.values(localStorage)[0]);
  const { document, volume } = unpack(`#${entry.session}`);
  assert.deepEqual(differences({ document, volume, look: entry.look }, unpack(await copyLink(page))), []);
  await page.getByRole("region", { name: "Accepted" }).getByRole("button").waitFor();
  await showView(page, "Learn");
  await shows(page, [/answered correctly/]);
  const chapters = (await page.locator("#main").innerText()).matchAll(/(\d+) of \d+ answered correctly/g);
  assert.equal(
    [...chapters].reduce((sum, [, count]) => sum + Number(count), 0),
    progress.mustComeBack.correct,
  );
});

test("a stored ignore list comes back whole, and its findings stay accepted", async (t) => {
  const { localStorage } = read("stored-bc3443c8/ignore.json");
  const page = await startWithStorage(t, { ...read("stored-bc3443c8/storage.json").localStorage, ...localStorage });
  await titled(page, "messy.tar");
  await button(page, "Dismiss").click();
  assert.equal(await page.getByRole("region", { name: "Accepted" }).getByRole("button").count(), 2);
  await button(page, "Ignore list").click();
  assert.equal(await page.getByLabel("One entry per line").inputValue(), localStorage["orrery.ignore"]);
  await assertNoProblem(page);
});

test("a stored session comes back with its workload, paused at a phase", async (t) => {
  const { localStorage, mustComeBack } = read("stored-ac7d05ee/storage.json");
  const page = await startWithStorage(t, localStorage);
  await titled(page, mustComeBack.title);
  await assertNoProblem(page, ["Your last cluster was restored. Select its title to open an example."]);
  await button(page, "Dismiss").click();
  assert.deepEqual(await coordinators(page), mustComeBack.coordinators);
  const [, entry] = Object.entries(localStorage).find(([name]) => name.startsWith("orrery.session."));
  const { session, look } = JSON.parse(entry);
  assert.deepEqual(differences({ ...unpack(`#${session}`), look }, unpack(await copyLink(page))), []);
  // The inspector leaves room for the current phase only.
  await button(page, "Close").click();
  const phases = page.getByRole("navigation", { name: "Actions and phases" }).locator(".phase button");
  assert.equal(await phases.nth(mustComeBack.phase - 1).getAttribute("aria-current"), "step");
});

test("a lab's recording opens whole", async (t) => {
  const recording = read("stored-76c84844/lab-recording.json");
  const page = await start(t, "/");
  await openFile(page, fixture("stored-76c84844/lab-recording.json"));
  await titled(page, recording.title);
  await assertNoProblem(page);
  assert.deepEqual(await coordinators(page), { billing: "kafka-2" });
  const requests = ({ steps }) =>
    steps.filter(isCommand).map(({ at, request, cluster, body }) => [at, request ?? cluster, body]);
  assert.deepEqual(requests(JSON.parse((await download(page, "Download scenario")).text)), requests(recording));
});

test("the data of an exported page opens in this page", async (t) => {
  const page = await startExported(t, "stored-76c84844/exported-data.html");
  await shows(page, ["orders", "search"]);
  await assertNoProblem(page);
});

test("an exported walkthrough opens whole, and follows the parameters step and edit", async (t) => {
  const { walkthrough } = read("stored-0a1ad0a9/walkthrough.json");
  const page = await startExported(t, "stored-0a1ad0a9/exported-data.html");
  await atStep(page, 1);
  await goToStep(page, walkthrough.length);
  await shows(page, walkthrough.at(-1).code, "body");
  await page.evaluate(() => location.assign("#step=2&edit=1"));
  await atStep(page, 2);
  assert.equal(await page.getByLabel("Title", { exact: true }).inputValue(), walkthrough[1].title);
  assert.equal(await stepTitle(page).innerText(), "kaas-1 kaas-2");
  await assertNoProblem(page);
  assert.deepEqual(differences(walkthrough, unpack(await copyLink(page, page)).document.session.walkthrough), []);
});

test("a shared HTML file opens whole, with the phases, parts and records of its walkthrough", async (t) => {
  const { walkthrough } = read("stored-ac7d05ee/walkthrough.json");
  const page = await startExported(t, "stored-ac7d05ee/exported-data.html");
  await atStep(page, 1);
  assert.equal(await stepTitle(page).innerText(), "kaas-1 0");
  await goToStep(page, walkthrough.length);
  assert.equal(await stepTitle(page).innerText(), "180 60 65 14 0");
  await assertNoProblem(page);
  assert.deepEqual(differences(walkthrough, unpack(await copyLink(page, page)).document.session.walkthrough), []);
});

test("a shared HTML file opens whole, with the placement charts of its rolling restart", async (t) => {
  const { walkthrough } = read("stored-3f80fc2e/walkthrough.json");
  const page = await startExported(t, "stored-3f80fc2e/exported-data.html");
  await atStep(page, 1);
  assert.equal(await stepTitle(page).innerText(), "kaas-2 2");
  await goToStep(page, walkthrough.length);
  assert.equal(await stepTitle(page).innerText(), "kaas-1 3");
  await page
    .locator(".present-room")
    .getByRole("img", { name: /In total: \d+ move/ })
    .waitFor();
  await assertNoProblem(page);
  assert.deepEqual(differences(walkthrough, unpack(await copyLink(page, page)).document.session.walkthrough), []);
});

test("a shared HTML file opens whole, with a slide per action, its compared branch and the costs", async (t) => {
  const data = "stored-bc3443c8/exported-data.html";
  const { walkthrough } = JSON.parse(readFileSync(fixture(data), "utf8").match(/>(.*)<\/script>/s)[1]).document.session;
  const page = await startExported(t, data);
  for (const [index, title] of [/^kaas-1 crashed/, /^Scaled from 3 to 4 brokers/, /^In total/].entries()) {
    await goToStep(page, index + 1);
    assert.match(await stepTitle(page).innerText(), title);
    assert.match(await page.locator(".present-room").innerText(), /This run.*Branch 1/s);
  }
  await page.getByRole("img", { name: /^Partition-seconds without a consumer, This run 108/ }).waitFor();
  await assertNoProblem(page);
  assert.deepEqual(differences(walkthrough, unpack(await copyLink(page, page)).document.session.walkthrough), []);
});

test("cluster.records shows records, and cluster.produced and cluster.processed edit the workload", async (t) => {
  const options = "cluster.figure=group&cluster.records=1&cluster.produced=20&cluster.processed=60";
  const page = await start(t, `/#group=billing&${options}`);
  // The offset of the last record after 10 s.
  await shows(page, ["199"]);
  await assertNoProblem(page);
  const { changes } = await copiedSession(page);
  assert.deepEqual(changes[0][0], { workload: [20, 60] });
});

test("plan.compare=versions and rules, and the view compare of format 1, open in Cluster", async (t) => {
  const ids = ["billing", "carts", "coupons", "orders", "search"];
  const volume = Object.fromEntries(ids.map((id) => [`__consumer_offsets/${id}.json`, { offsets: { "t/0": 1 } }]));
  const steps = ["kaas-1", "kaas-2"].flatMap((broker, index) => [
    { at: 1000 * (index + 1), cluster: "kill", broker },
    { cluster: "recompute" },
  ]);
  const record = {
    scenario: { scenario: 1, name: "s", title: "S", flavor: "kaas", volume, steps },
    look: { view: "compare" },
  };
  const page = await start(t, `/#1=${deflateSync(JSON.stringify(record)).toString("base64url")}`);
  await page.getByRole("button", { name: "Groups that changed coordinator" }).click();
  await page.getByRole("row", { name: /^billing kaas-2 kaas-0/ }).waitFor();
  await button(page, "Close").click();

  await page.evaluate(() => location.assign("#view=plan&plan.compare=versions&plan.before=0&plan.after=1"));
  await button(page, "Groups that changed coordinator: 2").click();
  await page.getByRole("row", { name: /^billing kaas-1 kaas-2/ }).waitFor();

  await page.evaluate(() => location.assign("#view=plan&plan.compare=rules&plan.sweep=none"));
  await page.waitForURL(/cluster.compare=rules/);
  await idle(page);
  await assertNoProblem(page);
  const saved = JSON.parse((await download(page, "Download scenario")).text);
  assert.deepEqual(saved.rules, { divisor: "alive-count", sweep: "none" });
  assert.equal(saved.steps.filter((step) => step.cluster === "kill").length, 2);

  await page.evaluate(() => location.assign("#view=plan&plan.compare=rules&plan.sweep=owned"));
  await page.waitForURL(/cluster.compare=branches/);
  await idle(page);
  assert.deepEqual(JSON.parse((await download(page, "Download scenario")).text).rules, { sweep: "owned" });
  const [first] = (await copiedSession(page)).branches;
  assert.match(JSON.stringify(first), /"alive-count".*"none"/);
});

test("plan.compare=snapshots opens its stored copies in Diagnose, or says that one is missing", async (t) => {
  const page = await start(t, "/");
  const keys = [];
  for (const name of ["before", "erased"]) {
    await openFile(page, fixture(`../cases/gates/${name}.tar.gz`));
    keys.push(await page.evaluate(() => JSON.parse(history.state).document));
  }
  for (const [options, text] of [
    ["previous=elsewhere", "A snapshot of this comparison is missing"],
    [`previous=${keys[0]}`, "has lost 2 committed offsets"],
    [`snapshots=${keys}&plan.before=2&plan.after=1`, "the second volume is older than the first"],
  ]) {
    await page.evaluate((hash) => location.assign(hash), `#view=plan&plan.compare=snapshots&plan.${options}`);
    await shows(page, [text], "body");
    await page.waitForURL(/#view=diagnose$/);
  }
});

test("?lang= wins over the browser's language and the stored one; ?embed=1 hides the top bar", async (t) => {
  const page = await start(t, "/?lang=zh");
  await page.getByRole("link", { name: "验证" }).waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
  await page.goto(new URL(`/?lang=en&embed=1${links[0].fragment}`, page.url()).href);
  await shows(page, links[0].visible);
  await button(page, "Play").waitFor();
  assert.equal(await page.getByRole("banner").isVisible(), false);
  await assertNoProblem(page);
});

test("the element follows its attributes lesson, link, lang and site", async (t) => {
  const folder = temporaryFolder(t);
  const copy = (from, to) =>
    cpSync(new URL(`../../npm/dist/${from}`, import.meta.url), join(folder, to), { recursive: true });
  copy("element.js", "element.js");
  copy("site", "site");
  copy("site", "elsewhere");
  writeFileSync(
    join(folder, "index.html"),
    `<!doctype html><link rel="icon" href="data:,"><script type="module" src="element.js"></script>
    <kaas-orrery lesson="five-minute-rebalance"></kaas-orrery>`,
  );
  const page = await open(t, { url: await serve(t, folder), context: WIDE });
  const frame = page.frameLocator("kaas-orrery iframe");
  await frame.locator(".present-title").getByText(LESSON).waitFor();
  assert.equal(await frame.getByRole("banner").isVisible(), false);

  await page.locator("kaas-orrery").evaluate((element, fragment) => {
    element.removeAttribute("lesson");
    element.setAttribute("link", `${location.origin}/${fragment}`);
    element.setAttribute("lang", "zh");
    element.setAttribute("site", "elsewhere/index.html");
  }, links[0].fragment);
  await frame.locator("html[lang=zh-Hans]").waitFor();
  await shows(frame, links[0].visible);
  assert.equal(await frame.locator("html").evaluate(() => location.pathname), "/elsewhere/index.html");
  assert.deepEqual(page.problems, []);
});

async function start(t, path) {
  const page = await open(t, { path, context: WIDE });
  await ready(page);
  await idle(page);
  return page;
}

/** Opens this page as one file, with the data that a release embedded in its own. */
async function startExported(t, path) {
  const file = join(temporaryFolder(t), "exported.html");
  const html = readFileSync(new URL(singleFile), "utf8");
  const end = html.lastIndexOf("</body>");
  writeFileSync(file, html.slice(0, end) + readFileSync(fixture(path), "utf8") + html.slice(end));
  const page = await open(t, { url: pathToFileURL(file).href, context: WIDE });
  await ready(page);
  await idle(page);
  return page;
}

/** The stored language wins over that of the browser. */
async function startWithStorage(t, entries) {
  const url = await serve(t);
  const localStorage = Object.entries(entries).map(([name, value]) => ({ name, value }));
  const storageState = { cookies: [], origins: [{ origin: url, localStorage }] };
  const page = await open(t, { url, context: { ...WIDE, locale: "zh-CN", storageState } });
  await ready(page);
  return page;
}

async function shows(page, texts, part = "#main") {
  for (const text of texts) await page.locator(part).getByText(text).filter({ visible: true }).first().waitFor();
}

/** The cluster that both storage.json and new-scenario.json describe. */
async function assertSession(page) {
  await titled(page, session.title);
  await shows(page, session.visible);
  assert.equal(await page.locator("[data-broker]").count(), session.brokers);
  const assignment = JSON.parse((await download(page, "Download assignment.json")).text);
  assert.equal(assignment.assignmentVersion, session.assignmentVersion);
  const shown = await coordinators(page);
  assert.deepEqual(shown, { ...shown, ...session.coordinator });
}

/** In Apache Kafka, the page turns on elections for the final kill. */
function withElections(original) {
  if (original.flavor !== "kafka") return original;
  const step = { at: original.steps.at(-1).at, cluster: "elections", mode: "auto" };
  return { ...original, steps: original.steps.toSpliced(-1, 0, step) };
}

/** The downloaded scenario has the original's head and steps, and the page has the pins that the original leads to. */
async function assertSteps(page, original) {
  const saved = JSON.parse((await download(page, "Download scenario")).text);
  const start = ({ steps, ...head }) => new Cluster(head);
  assert.deepEqual(start(saved).state(), start(original).state());
  for (const field of ["name", "title", "flavor", "rules", "clock", "elections"]) {
    assert.deepEqual(saved[field], original[field], field);
  }
  assert.deepEqual(filesOf(saved), filesOf(original));
  assert.deepEqual(commands(saved), commands(original));
  if (original.flavor !== "kaas" || original.clock === "auto") return;
  const cluster = start(original);
  for (const { at, ...step } of original.steps.filter(isCommand)) cluster.apply(step);
  const { consumerGroups } = JSON.parse((await download(page, "Download assignment.json")).text);
  const pinned = cluster.state().groups.filter((group) => group.tier !== "hash");
  assert.deepEqual(
    new Map((consumerGroups ?? []).map((pin) => [pin.groupId, pin.broker])),
    new Map(pinned.map((group) => [group.id, group.coordinator])),
  );
}

function isCommand(step) {
  return step.client || step.cluster || step.request;
}

/** Stored sessions add groups with one step, where links and files have a JoinGroup and a LeaveGroup for each. */
function commands({ steps }) {
  const all = steps.filter(isCommand).map(({ note, ...command }) => ({ at: 0, ...command }));
  const adds = (step) => step.cluster === "addGroups" || JSON.stringify(step).includes('"memberId":"touch-');
  const groups = new Set(all.filter(adds).flatMap((step) => step.groups ?? step.body.groupId));
  return { groups, others: all.filter((step) => !adds(step)) };
}

function filesOf({ volume = {} }) {
  return new Map(
    Object.entries(volume).map(([path, file]) => [path, typeof file === "string" ? JSON.parse(file) : file]),
  );
}

/** No notice about errors, unknown fields or omitted steps, and nothing in the console. */
async function assertNoProblem(page, notices = []) {
  assert.deepEqual(await page.locator(".notice p").allInnerTexts(), notices);
  assert.deepEqual(page.problems, []);
}

async function copiedSession(page) {
  return unpack(await copyLink(page)).document.session;
}

function unpack(link) {
  return JSON.parse(inflateSync(Buffer.from(link.split(/#\d=/)[1], "base64url")));
}

/** The values of a stored record that `actual` lacks or has changed. It may have more fields. */
function differences(stored, actual, path = "$") {
  const areObjects = [stored, actual].every((value) => typeof value === "object" && value !== null);
  if (areObjects && (!Array.isArray(stored) || stored.length === actual.length)) {
    return Object.entries(stored).flatMap(([key, field]) => differences(field, actual[key], `${path}.${key}`));
  }
  return stored === actual ? [] : [`${path}: was ${JSON.stringify(stored)}, is ${JSON.stringify(actual)}`];
}
