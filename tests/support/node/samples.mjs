// Unpacks the sample volumes so that every disk holds the same files.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

// Otherwise tar on macOS packs a file ._NAME beside each file that has extended attributes.
process.env.COPYFILE_DISABLE = "1";

/** A default Mac disk takes Payments.json for payments.json, and the two Unicode forms of café.json for one name. */
const COLLIDING = ["*/Payments.json", "*/caf*.json"];

/** The archive of a sample volume, with all of its files. */
export function sampleArchive(name) {
  return fileURLToPath(new URL(`../../snapshots/${name}.tar`, import.meta.url));
}

/** Returns the folder that holds the sample's __cluster. It lacks the three colliding files of `messy`. */
export function unpackSample(name, into) {
  const exclusions = COLLIDING.map((pattern) => `--exclude=${pattern}`);
  execFileSync("tar", [...exclusions, "-xf", sampleArchive(name), "-C", into]);
  return join(into, name);
}
