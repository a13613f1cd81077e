// Helpers for opening, reading and sharing documents.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { cli as command } from "../../support/node/project.mjs";
import { button, choose, downloaded, idle, ready } from "./page.mjs";

export const EXAMPLE = "Example: three brokers";
export const CLI = fileURLToPath(new URL("../../../npm/dist/cli.js", import.meta.url));

/** The standard output of the command line, which must end with the code `exit`, or with one of a list. */
export function cli(exit, ...args) {
  return command(exit, args).stdout;
}

export function temporaryFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function heading(scope, name) {
  return scope.getByRole("heading", { name, exact: true });
}

/** Waits until the document with this title is open. */
export async function titled(page, title) {
  await button(page.getByRole("banner"), title).waitFor();
  await idle(page);
}

export async function reload(page) {
  await page.reload();
  await ready(page);
  await idle(page);
}

/** The coordinator of each group that the Cluster view shows. */
export async function coordinators(page) {
  await idle(page);
  const pairs = await page
    .locator("[data-broker] [data-group]")
    .evaluateAll((chips) => chips.map((chip) => [chip.dataset.group, chip.closest("[data-broker]").dataset.broker]));
  return Object.fromEntries(pairs);
}

export function download(page, item) {
  return downloaded(page, () => choose(page.getByRole("banner"), "Share", item));
}

export async function openFolder(page, path) {
  await page.evaluate(() => {
    globalThis.picked = new Promise((resolve) => addEventListener("change", () => resolve(), { once: true }));
  });
  await page.locator("#open-folder").setInputFiles(path);
  await page.evaluate(() => globalThis.picked);
  await idle(page);
}

/** Drops a file or folder, or a list of them, on the page. */
export async function drop(page, path) {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path].flat(), dragOperationsMask: 1 };
  const send = (type) => session.send("Input.dispatchDragEvent", { type, x: 300, y: 400, data });
  await send("dragEnter");
  await send("dragOver");
  await page.locator(".drop-overlay").waitFor();
  await send("drop");
  await page.locator(".drop-overlay").waitFor({ state: "detached" });
  await idle(page);
}

/** Pastes text outside of any field. */
export async function pasteOnPage(page, text) {
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
  await idle(page);
}

/** An assignment.json that pins the groups in turn to kaas-0, kaas-1 and the dead kaas-2. */
export function assignmentFile(groups) {
  const generatedAt = "2026-09-07T03:15:44Z";
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 1,
    generatedAt,
    controller: "kaas-0",
    brokers: ["alive", "alive", "dead"].map((health, index) => ({
      id: `kaas-${index}`,
      health,
      lastSeen: generatedAt,
    })),
    partitions: [],
    consumerGroups: groups.map((groupId, index) => ({ groupId, broker: `kaas-${index % 3}`, epoch: 1 })),
  };
  return { name: "assignment.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(assignment)) };
}

export function numberedGroups(count) {
  return Array.from({ length: count }, (_, index) => `g-${String(index).padStart(5, "0")}`);
}
