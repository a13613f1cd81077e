// The one error of the package. The core throws plain objects, because a class of its own would need a file of its own.
import { asFailure } from "./failure.js";
import { sentence } from "./messages.js";
import { OrreryError } from "./orrery-error.js";

export { OrreryError };

/** Throws the sentence with this key. */
export function refuse(key, args, place = {}) {
  throw new OrreryError(sentence(key, args), { code: key, ...place });
}

/**
 * Calls the core. What it refuses becomes an error that starts with the file or the argument at fault. Line and column
 * are told where `written` says that the argument is the caller's own text, and not made here from an object.
 */
export function ask(call, written = {}) {
  try {
    return call();
  } catch (thrown) {
    if (thrown instanceof OrreryError) throw thrown;
    if (!Array.isArray(thrown?.problems)) throw asFailure(thrown) ?? thrown;
    const subject = thrown.file ?? thrown.about;
    const problems = thrown.problems.map(({ code, message, path, line, column }) => ({
      code,
      message,
      ...(path && { path }),
      ...(line && written[thrown.about] && { line, column }),
    }));
    const told = problems.map((problem) => (subject ? `${subject}: ` : "") + withPlace(problem));
    const [{ message: _, ...first }] = problems;
    throw new OrreryError(told.join("\n"), {
      ...first,
      file: thrown.file,
      problems,
    });
  }
}

function withPlace({ message, path, line, column }) {
  if (line) return sentence(path ? "place-text" : "place-line", { message, path, line, column });
  return path && path !== "$" ? sentence("place-path", { message, path }) : message;
}
