// The thread of command.mjs. It calls the command's `main` with new arguments and streams each time.
import { openSync } from "node:fs";
import { createRequire } from "node:module";
import { devNull } from "node:os";
import { Writable } from "node:stream";
import { workerData } from "node:worker_threads";

const { executable, port, replies } = workerData;
// The command would write past the streams if it saw the descriptor of a file.
const fd = openSync(devNull, "w");
let written;

port.on("message", async (args) => {
  written = { stdout: capture("stdout"), stderr: capture("stderr") };
  process.argv = [process.execPath, executable, ...args];
  process.exitCode = 0;
  for (const event of ["exit", "uncaughtException"]) process.removeAllListeners(event);
  // After an uncaught exception, the command exits, and this thread with it.
  process.on("exit", () => reply(false));
  await createRequire(executable)("./main.cjs").main(args);
  reply(true);
});

function capture(name) {
  const chunks = [];
  const write = (chunk, _, done) => {
    chunks.push(chunk);
    done();
  };
  Object.defineProperty(process, name, { value: Object.assign(new Writable({ write }), { fd }), configurable: true });
  return chunks;
}

function reply(isAlive) {
  const [stdout, stderr] = [written.stdout, written.stderr].map((chunks) => Buffer.concat(chunks).toString());
  port.postMessage({ isAlive, result: { status: process.exitCode, stdout, stderr } });
  Atomics.add(replies, 0, 1);
  Atomics.notify(replies, 0);
}
