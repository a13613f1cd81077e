// @ts-check
// A rolling deployment of consumers under each rebalance protocol, with its figure.
// Usage: node deployment.mjs FIGURE.svg
import { writeFile } from "node:fs/promises";
import { compareDeployment, figure } from "kaas-orrery";

/** @type {import("kaas-orrery").DeploymentOptions} */
const options = { consumers: 4, partitions: 12, downtimeMs: 8000 };
console.log(compareDeployment(options).answer.conclusion);
await writeFile(process.argv[2], figure({ kind: "deploy", options }));
