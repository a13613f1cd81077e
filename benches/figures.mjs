// @ts-check
// Large documents whose figures are drawn while they play.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { open, ready, singleFile } from "../tests/e2e/support.mjs";

const PATIENCE_MS = 600_000;
const BROKERS = 8;

/**
 * The page of each measurement, and the virtual time from which it plays.
 * @param {Parameters<typeof open>[0]} t
 * @param {string} folder For their input files.
 */
export async function playingFigures(t, folder) {
  return {
    "frames while 100,000 groups fail over": { page: await failover(t, join(folder, "failover")), start: 0 },
    "frames of 200 consumers on 2,000 partitions": { page: await largeGroup(t, folder), start: 20_000 },
  };
}

/** @param {Parameters<typeof open>[0]} t */
async function newPage(t) {
  const context = { viewport: { width: 1280, height: 800 } };
  const page = await open(t, /** @type {never} */ ({ waitForRenders: false, url: singleFile, context }));
  page.setDefaultTimeout(PATIENCE_MS);
  await ready(page);
  return page;
}

/**
 * Three brokers are killed one after the other.
 * @param {Parameters<typeof open>[0]} t
 * @param {string} volume
 */
async function failover(t, volume) {
  const generatedAt = "2026-01-01T00:00:00Z";
  const brokers = Array.from({ length: BROKERS }, (_, n) => ({
    id: `kaas-${n}`,
    health: "alive",
    lastSeen: generatedAt,
  }));
  const consumerGroups = Array.from({ length: 100_000 }, (_, n) => ({
    groupId: `service-${n}`,
    broker: `kaas-${n % BROKERS}`,
    epoch: 1,
  }));
  const assignment = {
    controllerEpoch: 1,
    assignmentVersion: 1,
    generatedAt,
    controller: "kaas-0",
    brokers,
    partitions: [],
    consumerGroups,
  };
  mkdirSync(join(volume, "__cluster"), { recursive: true });
  writeFileSync(join(volume, "__cluster/assignment.json"), JSON.stringify(assignment));
  const page = await newPage(t);
  await page.locator("#open-folder").setInputFiles(volume);
  await page.getByRole("button", { name: "Show the cluster" }).click();
  for (const broker of ["kaas-4", "kaas-5", "kaas-6"]) {
    await page.getByRole("button", { name: `Kill ${broker}`, exact: true }).click();
    await page.getByRole("button", { name: `Start ${broker}`, exact: true }).waitFor();
    await page.locator(".cluster-headline[aria-busy=false]").waitFor();
  }
  return page;
}

/**
 * A consumer crashes, and the group rebalances after its session timeout.
 * @param {Parameters<typeof open>[0]} t
 * @param {string} folder
 */
async function largeGroup(t, folder) {
  const steps = [
    { client: "start", id: "app", group: "app", count: 200 },
    { at: 20_000, client: "crash", id: "app-100" },
  ];
  const file = join(folder, "large-group.json");
  const scenario = {
    scenario: 1,
    name: "large-group",
    title: "A large group",
    flavor: "kafka",
    topics: { events: 2000 },
    steps,
  };
  writeFileSync(file, JSON.stringify(scenario));
  const page = await newPage(t);
  await page.locator("#open-files").setInputFiles(file);
  await page.getByRole("button", { name: /^Open app:/ }).click();
  await page.getByRole("radio", { name: "Consumers", checked: true }).waitFor();
  await page.locator("#progress[aria-busy=false]").waitFor({ state: "attached" });
  return page;
}
