// What every command case decides, without any sentence: its exit code, its problems with their subjects, and its commands.
// A change of wording leaves golden/oracle.txt as it is, so each difference there needs a reason.
import { join } from "node:path";
import { test } from "node:test";

import { allCases } from "../../support/node/cases.mjs";
import { cli, golden, tests } from "../../support/node/project.mjs";

const JUDGES = ["analyze", "diagnose", "diff", "explain", "plan"];
const OF_LAYOUT = /^--(all|lang|format)\b/;

/** The arguments for the JSON result. The directory of a restore is left out, because the answer then prints that step too. */
function forJson(args) {
  const isValueOf = (index, pattern) => pattern.test(args[index - 1] ?? "");
  const kept = args.filter(
    (word, index) => !OF_LAYOUT.test(word) && word !== "--restore" && !isValueOf(index, /^--(lang|format|restore)$/),
  );
  return [...kept, "--format=json"];
}

function factsOf({ answer, findings = [], problems, changes, diagnoses = [] }) {
  const steps = answer?.steps ?? [];
  return [
    ...(answer?.harms ?? []).map(({ kinds }) => ["harm", ...kinds]),
    ...[...findings].map(({ code, file, groups, partitions }) => [
      "finding",
      code,
      file,
      ...groups,
      ...(partitions ?? []),
    ]),
    ...[...(problems ?? []), ...(changes ?? [])].map(({ status = "changed", code, ignore }) => [
      status,
      code,
      ...ignore,
    ]),
    ...diagnoses.map(({ cause, groupId, member }) => ["cause", cause, groupId, member]),
    ...steps.filter(({ groups }) => groups?.length > 0).map(({ groups }) => ["groups", ...groups]),
    ...steps.flatMap(({ command }) => command?.split("\n") ?? []).map((line) => ["$", line]),
  ];
}

test("every command case decides as recorded", () => {
  const lines = [];
  const calls = new Map();
  for (const { inputs, args } of allCases().filter(({ args }) => JUDGES.includes(args[0]))) {
    calls.set(`${inputs}: ${forJson(args).slice(0, -1).join(" ")}`, { inputs, args: forJson(args) });
  }
  for (const call of [...calls.keys()].sort()) {
    const { inputs, args } = calls.get(call);
    const { status, stdout } = cli([0, 1, 2], args, { cwd: join(tests, "cases", inputs) });
    const facts = stdout === "" ? [] : factsOf(JSON.parse(stdout));
    lines.push(call, `  exit ${status}`);
    for (const words of facts) lines.push(`  ${words.filter((word) => word !== null).join(" ")}`.trimEnd());
  }
  golden("oracle.txt", `${lines.join("\n")}\n`);
});
