// Results that a release got wrong. Each file in corrections/ exports a list of { suite, reason, correct }.
// `correct(recorded)` changes a suite's recording to the right values, so these stay pinned.
// A correction applies to the first release that has the suite, unless it names another in `release`.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";

const directory = new URL("corrections/", import.meta.url);

/** Applies a suite's corrections in the order of their file names. A correction without effect is a failure. */
export async function corrected(recorded, suite, release, firstRelease) {
  for (const file of readdirSync(directory).sort()) {
    const { default: corrections } = await import(new URL(file, directory));
    const applies = (correction) => correction.suite === suite && (correction.release ?? firstRelease) === release;
    for (const { reason, correct } of corrections.filter(applies)) {
      const before = JSON.stringify(recorded);
      correct(recorded);
      assert.ok(JSON.stringify(recorded) !== before, `${file}: this correction changes nothing: ${reason}`);
    }
  }
  return recorded;
}
