import { randomBytes } from "node:crypto";
import { chmodSync, chownSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Replaces a file atomically and keeps its mode. A symbolic link stays a link, and no temporary file remains. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const target = realpathSync(path);
  const { mode, uid, gid } = statSync(target);
  const temporary = join(dirname(target), `.${randomBytes(8).toString("hex")}.tmp`);
  await withSignalsDeferred(() => {
    try {
      writeFileSync(temporary, text, { flag: "wx", mode: 0o600, flush: true });
      if (process.getuid?.() === 0) chownSync(temporary, uid, gid);
      chmodSync(temporary, mode);
      renameSync(temporary, target);
    } finally {
      rmSync(temporary, { force: true });
    }
  });
}

/** A signal that has a listener cannot interrupt synchronous code. It ends the process afterwards. */
async function withSignalsDeferred(work: () => void): Promise<void> {
  const resend = (signal: NodeJS.Signals) => process.kill(process.pid, signal);
  for (const signal of SIGNALS) process.once(signal, resend);
  try {
    work();
  } finally {
    // Signals are delivered in the poll phase, which lies between two immediates.
    await setImmediate();
    await setImmediate();
    for (const signal of SIGNALS) process.off(signal, resend);
  }
}
