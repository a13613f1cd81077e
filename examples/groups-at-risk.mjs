// @ts-check
// For each broker, the groups that it coordinates, and those of them that have an error or a warning.
// Usage: node groups-at-risk.mjs PATH, with a kaas volume or the output of Kafka's admin tools.
import { analyze, readVolume } from "kaas-orrery";

const report = analyze(await readVolume(process.argv[2]));
const troubled = new Set(report.findings.flatMap(({ severity, groups }) => (severity === "info" ? [] : groups)));

console.log(report.system === "kafka" ? "Apache Kafka" : `kaas, assignment v${report.assignmentVersion}`);
for (const broker of new Set(report.groups.map(({ coordinator }) => coordinator).sort())) {
  const ids = report.groups.filter(({ coordinator }) => coordinator === broker).map(({ groupId }) => groupId);
  const atRisk = ids.filter((id) => troubled.has(id));
  console.log(
    `${broker ?? "no known coordinator"}: ${atRisk.length} of ${ids.length} at risk`,
    ...atRisk.map((id) => JSON.stringify(id)),
  );
}
// A check that could not run may hide further groups.
for (const text of report.verdict.unchecked) console.error(text);
