// Records tests/cases/rehearsals. An argument selects the rehearsals whose name contains it, such as kafka- or static.
import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { pathOf, scratch, textOf } from "./processes.mjs";
import { INCIDENTS } from "./rehearsals/incidents.mjs";
import { startKafkaCluster } from "./rehearsals/kafka-cluster.mjs";
import { startLabCluster } from "./rehearsals/lab-cluster.mjs";
import { Rehearsal } from "./rehearsals/rehearsal.mjs";
import { writeKafkaScripts, writeScript } from "./rehearsals/scripts.mjs";

const filters = process.argv.slice(2);
const all = Object.entries(INCIDENTS).flatMap(([system, incidents]) =>
  Object.entries(incidents).map(([name, play]) => ({ system, name: `${system}-${name}`, play })),
);
const names = all.map(({ name }) => name);
for (const filter of filters) {
  assert.ok(
    names.some((name) => name.includes(filter)),
    `"${filter}" is in none of: ${names.join(", ")}`,
  );
}

const bin = join(scratch, "bin");
mkdirSync(bin);
writeScript(join(bin, "kaas-orrery"), [process.execPath, pathOf("../../../npm/dist/cli.js")]);

const failed = [];
let cluster;
for (const { system, name, play } of all) {
  if (filters.length > 0 && !filters.some((filter) => name.includes(filter))) continue;
  console.log(`\n== ${name}`);
  // Kafka is slow to start, so it is shared. Each copy of a lab replays its history, so a lab is not.
  if (!cluster || system === "kaas") {
    await cluster?.close();
    cluster = await (system === "kaas" ? startLabCluster : startKafkaCluster)(bin);
  }
  if (!existsSync(join(bin, "kafka-topics.sh"))) await writeKafkaScripts(bin, cluster.addresses[0]);
  const rehearsal = new Rehearsal(cluster, bin);
  try {
    await play(rehearsal);
    rehearsal.save(pathOf(`../../cases/rehearsals/${name}`));
    console.log(`== ${name} passed: ${JSON.stringify(rehearsal.record.groups)}`);
  } catch (error) {
    failed.push(name);
    const kept = pathOf(`../../../target/reference/rehearsals/${name}`);
    rmSync(kept, { recursive: true, force: true });
    cpSync(rehearsal.directory, kept, { recursive: true });
    writeFileSync(join(kept, "applications.log"), textOf(rehearsal.applications.program.log));
    console.error(`== ${name} failed, and its files are in ${kept}: ${error.stack}`);
  }
  await (system === "kaas" ? rehearsal.close() : rehearsal.cleanUp());
}
await cluster.close();
assert.deepEqual(failed, []);
