// Results that a release got wrong. Each file in corrections/ is a list of corrections such as:
//
//     {
//       "release": "f4fd655",
//       "suite": "cli",
//       "reason": "A truncated assignment.json is a damaged copy, not a broken cluster.",
//       "cases": { "analyze torn.json": { "status": { "old": 1, "new": 2 } } }
//     }
//
// A field is a path such as `steps[4].bill.rebalances`. `old` is the recorded value, and `new` is pinned in its place.
// Without `old`, the field or the list's next item is added. Without `new`, the field or item is removed.
// Paths and old values always refer to the recording, and a list's added items come in their order. To correct a field
// again, edit its `new` and its reason.
//
// The new values of a file NAME.snapshot.json come from our own build, and snapshots.mjs regenerates them.
// Those of the other files follow from their reasons, and are edited by hand.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

export const directory = new URL("corrections/", import.meta.url);

/** The corrections of all files. Each names a suite of one of `releases`. */
export function readCorrections(releases) {
  const corrections = readdirSync(directory).flatMap((file) => JSON.parse(readFileSync(new URL(file, directory))));
  for (const correction of corrections) checkCorrection(correction, releases);
  return corrections;
}

/** Throws if a correction is incomplete, or names a recording that does not exist. */
export function checkCorrection({ release, suite, reason, cases }, releases) {
  const label = `A correction of ${release} ${suite}`;
  assert.ok(releases[release]?.suites.includes(suite), `${label} matches no recording.`);
  assert.ok(reason, `${label} has no reason.`);
  const fieldCounts = Object.values(cases).map((fields) => Object.keys(fields).length);
  assert.ok(fieldCounts.length > 0 && !fieldCounts.includes(0), `${label} names no field: ${reason}`);
}

/** A copy of a suite's recording with its corrections applied. Throws if one does not fit the recording. */
export function corrected(recorded, corrections) {
  const result = structuredClone(recorded);
  const paths = [];
  for (const { release, suite, name, field, change } of corrections.flatMap(changesOf)) {
    const label = `The correction of ${release} ${suite}, case ${JSON.stringify(name)}, field ${field}`;
    const path = pathOf(name, field);
    const { old, new: value, ...unknown } = change;
    assert.deepEqual(Object.keys(unknown), [], `${label} has keys other than "old" and "new".`);
    assert.ok(Object.hasOwn(recorded, name), `${label} matches no case.`);
    const actual = valueAt(recorded, path);
    assert.deepEqual(old, actual, `${label} has the wrong old value. The recording has ${JSON.stringify(actual)}.`);
    assert.notDeepEqual(value, old, `${label} changes nothing.`);
    assert.ok(!paths.some((other) => overlap(other, path)), `${label} overlaps another correction.`);
    paths.push(path);

    const parent = valueAt(result, path.slice(0, -1));
    const key = path.at(-1);
    const fits = Array.isArray(parent) ? Number(key) <= parent.length : parent instanceof Object;
    assert.ok(fits, `${label} has no place in the recording.`);
    parent[key] = value;
  }
  return withoutRemoved(result);
}

/** One item for each field that a correction names. `change` is its `{ old, new }`. */
export function changesOf({ release, suite, cases }) {
  return Object.entries(cases).flatMap(([name, fields]) =>
    Object.entries(fields).map(([field, change]) => ({ release, suite, name, field, change })),
  );
}

/** The keys that lead from a suite's outcomes to a field of the case `name`. */
export function pathOf(name, field) {
  return [name, ...field.match(/[^.[\]]+/g)];
}

export function valueAt(outcomes, path) {
  return path.reduce((value, key) => value?.[key], outcomes);
}

function overlap(one, other) {
  return one.slice(0, other.length).every((key, index) => key === other[index]);
}

/** Removed items stay `undefined` until the end, so that the other items keep their recorded indexes. */
function withoutRemoved(outcomes) {
  const compact = (_, value) => (Array.isArray(value) ? value.filter((item) => item !== undefined) : value);
  return JSON.parse(JSON.stringify(outcomes, compact));
}
