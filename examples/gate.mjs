// @ts-check
// A CI gate before a rolling restart: the cluster must be sound, and no step may leave a group without a coordinator.
// Usage: node gate.mjs PATH, with a kaas volume or the output of Kafka's admin tools.
import { analyze, plan, readVolume } from "kaas-orrery";

const files = await readVolume(process.argv[2]);
const { verdict, gate } = analyze(files, { failOn: "warning" });
console.log(verdict.headline);

if (gate.status !== "passed") {
  console.error(gate.reasons.join("\n"));
  process.exitCode = gate.exitCode;
} else {
  const { decision, decisionText } = plan(files, { restart: "all" }, { failOn: "unserved>0" }).verdict;
  console.log(decisionText);
  process.exitCode = decision === "go" ? 0 : decision === "no-go" ? 1 : 2;
}
