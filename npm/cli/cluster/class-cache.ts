// Java's class data archive for Kafka's tools on this machine, which halves the CPU time of a call.
// It holds nothing of a cluster, and a JVM ignores one that does not fit its version or class path.
import { mkdir, rename, rm, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

/** The archive is written again after this time, in case Java or Kafka was upgraded. */
const AGE_MS_MAX = 86_400_000;
/** An old JVM would refuse the options, and a new one would print its warnings into the table. */
const QUIET = "-XX:+UnlockDiagnosticVMOptions -XX:+IgnoreUnrecognizedVMOptions -Xlog:disable";

/** The JVM's options for reading the archive, or none if there is no recent one. */
export async function cacheOptions(): Promise<string> {
  try {
    const path = cachePath();
    return Date.now() - (await stat(path)).mtimeMs < AGE_MS_MAX ? `${QUIET} -XX:SharedArchiveFile=${path}` : "";
  } catch {
    return "";
  }
}

/** Unless there is an archive, `call` runs a tool with the options that write one. */
export async function fillCache(call: (options: string) => Promise<{ status: unknown }>): Promise<void> {
  if (await cacheOptions()) return;
  try {
    const path = cachePath();
    // Kafka's scripts split their options at blanks.
    if (/\s/.test(path)) return;
    const draft = `${path}.${process.pid}`;
    await mkdir(dirname(path), { recursive: true });
    await call(`${QUIET} -XX:ArchiveClassesAtExit=${draft}`)
      .then(({ status }) => (status === 0 ? rename(draft, path) : undefined))
      .finally(() => rm(draft, { force: true }));
  } catch {
    // Before Java 13, or without a writable home, the calls merely take longer.
  }
}

function cachePath(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "kaas-orrery", "kafka-tools.jsa");
}
