// Reads a volume out of an archive.
import { core } from "./core.js";
import { refuse } from "./error.js";
import { sentence } from "./messages.js";

/** The files of the volume in an archive; undefined if these bytes, { length, read(into, position) }, are none. */
export function unpack(bytes, path, limits) {
  try {
    return core().readArchive(bytes, limits).map(({ problem, ...entry }) => (problem ? { ...entry, problem: told(problem) } : entry));
  } catch (refusal) {
    if (refusal.key === undefined) throw refusal;
    if (refusal.key === "no-archive") return undefined;
    const { key, problem, folders } = refusal;
    return refuse(`volume-${key}`, {
      path,
      reason: problem && told(problem),
      folders: folders?.map((folder) => JSON.stringify(folder)).join(", "),
    });
  }
}

/** The text for a problem that the core's read policy reports. */
export function told(problem) {
  return problem.key === "utf8" ? core().readPolicy().notUtf8 : sentence(`problem-${problem.key}`, problem);
}
