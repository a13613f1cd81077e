// Runs the package's command. A new process takes most of its time to load and compile the Wasm module, so one thread
// keeps the command loaded and runs every call that needs no process of its own.
import { spawnSync } from "node:child_process";
import { MessageChannel, receiveMessageOnPort, SHARE_ENV, Worker } from "node:worker_threads";

/** These listen on ports, start programs or wait for signals. */
const SERVERS = ["copy", "guard", "lab", "open"];
const INTERNAL_ERROR = 70;
const TIMEOUT_MS = 300_000;

/** The thread of each executable. */
const threads = new Map();

/** Returns `{ status, stdout, stderr }`. `options` are those of `spawnSync`. */
export function runCommand(executable, args, { cwd, ...options } = {}) {
  const needsProcess =
    Object.values(options).some((value) => value !== undefined) || args.includes("-") || SERVERS.includes(args[0]);
  return needsProcess ? runInProcess(executable, args, { cwd, ...options }) : runInThread(executable, args, cwd);
}

export function runInProcess(executable, args, options) {
  const settings = { encoding: "utf8", maxBuffer: 2 ** 28, ...options };
  const { error, status, stdout, stderr } = spawnSync(process.execPath, [executable, ...args], settings);
  if (error) throw error;
  return { status, stdout, stderr };
}

export function runInThread(executable, args, cwd = ".") {
  if (!threads.has(executable)) threads.set(executable, startThread(executable));
  const thread = threads.get(executable);
  // Threads share the working directory. This one does nothing else until the call has ended.
  const before = process.cwd();
  process.chdir(cwd);
  thread.port.postMessage(args.map(String));
  const reply = receive(thread);
  process.chdir(before);
  // An internal error may have left the Wasm module unusable.
  if (!reply?.isAlive || reply.result.status === INTERNAL_ERROR) {
    threads.delete(executable);
    thread.worker.terminate();
  }
  if (reply?.isAlive) return reply.result;
  const problem = reply ? `ended its thread, or the call before it did:\n${reply.result.stderr}` : "did not end";
  throw new Error(`kaas-orrery ${args.join(" ")} ${problem}`);
}

/** Blocks until the thread has replied. Returns undefined after the timeout. */
function receive({ port, replies }) {
  for (;;) {
    const count = Atomics.load(replies, 0);
    const received = receiveMessageOnPort(port);
    if (received || Atomics.wait(replies, 0, count, TIMEOUT_MS) === "timed-out") return received?.message;
  }
}

function startThread(executable) {
  const { port1, port2 } = new MessageChannel();
  const replies = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(new URL("./command-thread.mjs", import.meta.url), {
    workerData: { executable, port: port2, replies },
    transferList: [port2],
    env: SHARE_ENV,
    execArgv: [],
    // Otherwise Node would read from the streams that the thread replaces.
    stdout: true,
    stderr: true,
  });
  worker.unref();
  return { worker, port: port1, replies };
}
