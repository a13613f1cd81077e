// The processes of the service under test.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";

import { refuse } from "../lib/error.js";

/** How long an instance has between SIGTERM and SIGKILL. */
const GRACE_MS = 10_000;
const HAS_GROUPS = process.platform !== "win32";
/** The names under which common frameworks and images look for the brokers. */
const ADDRESS_VARIABLES = ["KAFKA_BOOTSTRAP_SERVERS", "KAFKA_BROKERS", "SPRING_KAFKA_BOOTSTRAP_SERVERS"];
/** A shell or the JVM that ends on SIGTERM exits with 128 + 15. */
const CLEAN_EXIT_CODES = [0, 143];

export interface Service {
  command: string[];
  bootstrapServers: string;
  env?: Record<string, string>;
  onLine(instance: number, line: string, stream: "stdout" | "stderr"): void;
  /** An instance has ended without being told to. */
  onExit(instance: number, status: string): void;
  /** An instance that was told to stop has ended with this error or, without one, had to be killed. */
  onUncleanStop(instance: number, status?: string): void;
}

interface Running {
  child: ChildProcess;
  /** Resolves when its output has been read. */
  closed: Promise<unknown>;
  isEnding: boolean;
}

/** Instances count from 1. Each leads a process group, so that signals also reach what it has started. */
export class Instances {
  readonly #service: Service;
  readonly #running = new Map<number, Running>();

  constructor(service: Service) {
    this.#service = service;
  }

  async start(instance: number): Promise<void> {
    const { command, bootstrapServers, env, onLine, onExit } = this.#service;
    const [program, ...args] = command.map((word) =>
      word.replaceAll("{bootstrap}", bootstrapServers).replaceAll("{instance}", String(instance)),
    );
    const addresses = Object.fromEntries(ADDRESS_VARIABLES.map((name) => [name, bootstrapServers]));
    const child = spawn(program, args, {
      // Python buffers what it prints to a pipe, and a crash would discard the reports of processed records.
      env: { PYTHONUNBUFFERED: "1", ...process.env, ...addresses, ORRERY_INSTANCE: String(instance), ...env },
      // Some clients stop at the end of their input, so it stays open.
      stdio: "pipe",
      detached: HAS_GROUPS,
    });
    const running = { child, closed: new Promise((resolve) => child.once("close", resolve)), isEnding: false };
    if (child.pid === undefined) {
      const [{ code }] = await once(child, "error");
      refuse("lab-cannot-start", { program, reason: code });
    }
    this.#running.set(instance, running);
    for (const stream of ["stdout", "stderr"] as const) {
      createInterface(child[stream]).on("line", (line) => onLine(instance, line, stream));
    }
    child.once("exit", (code, signal) => {
      if (!running.isEnding) onExit(instance, signal ?? `exit code ${code}`);
    });
  }

  /** Signals an instance that is to stay. */
  signal(instance: number, signal: "SIGSTOP" | "SIGCONT"): void {
    const running = this.#running.get(instance);
    if (running) send(running, signal);
  }

  /** Ends an instance, by force if it does not end in time. */
  async stop(instance: number, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const running = this.#running.get(instance);
    if (!running) return;
    const { child } = running;
    const isAsked = signal === "SIGTERM" && child.exitCode === null && child.signalCode === null;
    running.isEnding = true;
    send(running, signal);
    if (HAS_GROUPS) send(running, "SIGCONT");
    const hasEnded = await within(GRACE_MS, running.closed);
    if (isAsked && !hasEnded) this.#service.onUncleanStop(instance);
    if (isAsked && hasEnded && !isClean(child)) {
      this.#service.onUncleanStop(instance, child.signalCode ?? `exit code ${child.exitCode}`);
    }
    send(running, "SIGKILL");
    // A process that has left the group may hold the output open.
    await within(1000, running.closed);
    for (const stream of child.stdio) stream?.destroy();
    this.#running.delete(instance);
  }

  async stopAll(): Promise<void> {
    await Promise.all(Array.from(this.#running.keys(), (instance) => this.stop(instance, "SIGTERM")));
  }

  /** For when this process cannot wait. */
  readonly killAll = (): void => {
    for (const running of this.#running.values()) {
      running.isEnding = true;
      send(running, "SIGKILL");
    }
  };
}

function send({ child }: Running, signal: NodeJS.Signals): void {
  if (!HAS_GROUPS || child.pid === undefined) return void child.kill(signal);
  try {
    process.kill(-child.pid, signal);
  } catch (error) {
    // The group has ended. macOS says so with EPERM while its processes await their parent.
    if (!["ESRCH", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
  }
}

function isClean({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null ? signalCode === "SIGTERM" : CLEAN_EXIT_CODES.includes(exitCode);
}

/** Resolves with whether the promise has resolved in time. */
async function within(ms: number, promise: Promise<unknown>): Promise<boolean> {
  const timer = new AbortController();
  const isInTime = await Promise.race([promise.then(() => true), setTimeout(ms, false, { signal: timer.signal })]);
  timer.abort();
  return isInTime;
}
