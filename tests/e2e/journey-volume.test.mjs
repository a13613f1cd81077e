// Journey: from a dropped volume to a shared restart plan.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { assignmentFile, cli, drop, heading, numberedGroups } from "./support/documents.mjs";
import {
  assertInViewport,
  assertReachable,
  button,
  choose,
  copyLink,
  downloaded,
  idle,
  openFile,
  openPage,
  showView,
  snapshot,
} from "./support/page.mjs";
import { brokerCard, groupChip } from "./support/panels.mjs";

test("drop a volume, see the worst finding, go to its group, plan a restart and share it", async (t) => {
  const volume = snapshot("messy");
  const { answer } = JSON.parse(cli(1, "analyze", volume, "--format", "json"));
  const plan = (...flags) => JSON.parse(cli(1, "plan", volume, "--restart", "all", "--format", "json", ...flags));
  const moves = (page, { moves }) => page.getByRole("row", { name: `Coordinator moves ${moves}` });
  const page = await openPage(t);
  await drop(page, volume);
  await assertInViewport(heading(page, answer.conclusion));
  await assertInViewport(page.locator(".answer-reason").getByText(/"roaster-ctl".* pinned to kaas-3/));
  await assertInViewport(page.locator(".answer-harms li", { hasText: "Offsets cannot be loaded" }));
  await assertInViewport(button(page, "roaster-ctl, no coordinator"));
  // The steps follow the sample's long list of harms.
  const firstStep = page.locator(".answer-steps li").first().getByText("Save the offsets of all groups");
  await firstStep.scrollIntoViewIfNeeded();
  await assertInViewport(firstStep);
  assert.equal(
    await button(page, /^Offsets cannot be loaded: 9 groups/)
      .locator(".answer-error")
      .count(),
    1,
  );
  await button(page, /^No coordinator: 2 groups/).click();
  const worst = page.getByRole("button", { name: /"roaster-ctl" has no coordinator/, expanded: false });
  await assertInViewport(worst);
  await worst.click();
  assert.equal(JSON.parse(await page.getByRole("figure").locator("pre").innerText()).groupId, "roaster-ctl");
  const findings = await page.getByRole("main").innerText();

  await button(page, "Show roaster-ctl in Cluster").first().click();
  await assertInViewport(heading(page, "roaster-ctl"));
  await assertInViewport(groupChip(brokerCard(page, "kaas-3"), "roaster-ctl"));

  await showView(page, "Plan");
  await assertInViewport(heading(page, /^No-go: 9 groups with damaged files can lose offsets/));
  await assertReachable(moves(page, plan()));
  await button(page, /^Change the plan/).click();
  await page.getByLabel("How brokers stop").selectOption({ label: "SIGTERM, pod leaves the broker list" });
  const replaced = plan("--how", "replace");
  await assertReachable(moves(page, replaced));

  const colleague = await openPage(t, { url: await copyLink(page) });
  await assertReachable(moves(colleague, replaced));
  await showView(colleague, "Diagnose");
  await button(colleague, "Close").click();
  assert.equal(await colleague.getByRole("main").innerText(), findings);
});

test("a document too large for a link becomes one HTML file, which can be shared again", async (t) => {
  // Hashes do not compress.
  const groups = numberedGroups(3000).map((id) => createHash("sha256").update(id).digest("hex"));
  let page = await openPage(t);
  await openFile(page, assignmentFile(["a", "b", "</script><!--", ...groups]));
  for (const tab of ["Groups", "Findings"]) {
    await page.getByRole("tab", { name: tab }).click();
    const shown = await page.getByRole("main").innerText();
    await choose(page, "Share", "Copy link");
    const offer = button(
      page.getByRole("dialog", { name: "This cluster is too large for a link" }),
      "Download HTML file",
    );
    await assertInViewport(offer);
    const file = await downloaded(page, () => offer.click());
    page = await openPage(t, { url: pathToFileURL(file.path).href });
    await idle(page);
    assert.equal(await page.getByRole("main").innerText(), shown);
    assert.match(
      await page.locator("meta[http-equiv]").getAttribute("content"),
      /script-src 'sha256-.*connect-src 'none'/,
    );
  }
  await button(page, /^No coordinator:/).click();
  await page.getByRole("button", { name: '"</script><!--" has no coordinator' }).waitFor();
});
