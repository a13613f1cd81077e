// Release cases: the lost and reset offsets of `diff`, and the other results for a rollout's gate that 3f80fc2e added.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases } from "./command.mjs";
import { degraded, volume } from "./inputs.mjs";

const SEARCH = "__consumer_offsets/search.json";
const OFFSETS = {
  kept: '{"offsets":{"t/0":8}}',
  lost: '{"offsets":{"t/1":1}}',
  reset: '{"offsets":{"t/0":6}}',
  unreadable: "{",
};
const withSearch = (text) => volume.map((file) => (file.path === SEARCH ? { path: SEARCH, text } : file));

const HEADER = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
const table = (...rows) => HEADER + rows.map((row) => `billing events ${row} c-1 /127.0.0.1 c\n`).join("");
const BEFORE = table("0 50 90 40", "1 50 90 40");
const AFTER = { lost: table("0 90 90 0", "1 - 90 -"), reset: table("0 90 90 0", "1 40 90 50") };

const outcome = ({ status, exitCode, severity }) => ({ status, exitCode, severity });

function compared({ system, lostOffsets, resetOffsets, groupsNotCompared, gate }) {
  return { system, lostOffsets, resetOffsets, groupsNotCompared, gate: outcome(gate) };
}

export function* cases(context) {
  const { api, directory } = context;
  const failOn = ["lost", "reset"];
  for (const [name, text] of Object.entries(OFFSETS)) {
    yield [`volume ${name}`, () => compared(api.diff(volume, withSearch(text), { failOn, flavor: "kaas" }))];
  }
  for (const [name, after] of Object.entries(AFTER)) {
    yield [`tables ${name}`, () => compared(api.diff(BEFORE, after, { failOn }))];
  }
  yield ["volume with failOn and no flavor", () => api.diff(volume, withSearch(OFFSETS.lost), { failOn: "lost" })];
  yield ["volume without failOn", () => "gate" in api.diff(volume, withSearch(OFFSETS.lost))];

  const known = ({ groupId, offsetsKnown }) => [groupId, offsetsKnown];
  yield ["offsetsKnown", () => Object.fromEntries(api.analyze(withSearch(OFFSETS.unreadable)).groups.map(known))];
  yield [
    "offset beyond the end",
    () => {
      const { findings, gate } = api.analyze(table("0 900 200 -700"), { failOn: "lag>100" });
      return { findings, gate: outcome(gate) };
    },
  ];
  // The other suites see a volume's findings in the order of their files.
  const severities = ({ findings }) => [...new Set(findings.map(({ severity }) => severity))];
  yield ["worst finding first", () => severities(api.analyze(degraded))];

  const planned = (failOn) => api.plan(volume, { down: "kaas-1" }, { failOn, active: "all" });
  for (const limit of ["moved>0", "moved>9"]) yield [`plan ${limit}`, () => outcome(planned(limit).gate)];
  yield ["plan without limits", () => "gate" in planned()];

  writeFileSync(join(directory, "second/__cluster", SEARCH), OFFSETS.lost);
  yield* commandCases(context, { documents: { "diff volume second --fail-on lost,reset": compared } });
}
