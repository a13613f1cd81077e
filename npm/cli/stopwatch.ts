// Adds the elapsed time to a status line, once a second. A thread does that, because the work blocks.
import { Worker } from "node:worker_threads";

/** The number of the line that the thread may write, or 0 for none. It is negative while the thread writes. */
const permit = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
let lines = 0;
let worker: Worker | undefined;

/** From now on, writes the time between these two texts. */
export function startStopwatch(before: string, after: string): void {
  if (process.permission?.has("worker") === false) return;
  // The command does not need the thread, which fails if the terminal is closed.
  worker ??= new Worker(`(${count})()`, { eval: true, execArgv: [], workerData: permit }).on("error", () => {});
  worker.unref();
  lines += 1;
  Atomics.store(permit, 0, lines);
  worker.postMessage([lines, before, after]);
}

/** Once it has returned, the stopwatch writes nothing more. */
export function stopStopwatch(): void {
  while (Atomics.compareExchange(permit, 0, lines, 0) < 0) Atomics.wait(permit, 0, -lines, 10);
}

/** Its source text runs in the thread, so it uses nothing of this module. */
function count(): void {
  const { parentPort, workerData } = process.getBuiltinModule("node:worker_threads");
  const { writeSync } = process.getBuiltinModule("node:fs");
  const shared: Int32Array = workerData;
  parentPort?.on("message", ([line, before, after]: [number, string, string]) => {
    const start = performance.now();
    const timer = setInterval(() => {
      if (Atomics.compareExchange(shared, 0, line, -line) !== line) return clearInterval(timer);
      try {
        writeSync(2, `${before} (${Math.round((performance.now() - start) / 1000)} s)${after}`);
      } finally {
        Atomics.store(shared, 0, line);
      }
    }, 1000);
  });
}
