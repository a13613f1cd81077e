// The user's command under `guard`.
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { spawn } from "cross-spawn";
import { quote } from "shlex";
import which from "which";

import { sentence } from "../../lib/messages.js";
import { log } from "../output.ts";
import { statusLine } from "../terminal.ts";
import { reasonOf } from "../usage.ts";
import { ProgramError } from "./program.ts";

/**
 * It is never killed, because half a restart can leave a broker down. But it shares the terminal, so that it can ask
 * for a password, and so it gets Ctrl+C too.
 */
export class Step {
  /** Undefined while it runs. */
  succeeded?: boolean;
  readonly #child: ChildProcess;
  readonly #ended = new AbortController();

  /** Refuses a program that does not exist, so that the user learns that before any wait. */
  static check([name]: string[]): void {
    if (which.sync(name, { nothrow: true })) return;
    // The start explains why a file that exists cannot run.
    if (!existsSync(name)) throw new ProgramError("copy-cannot-start", { name, reason: "ENOENT" });
  }

  static async start([name, ...args]: string[], signal: AbortSignal): Promise<Step> {
    // A signal that arrived while the core was busy is delivered only now.
    await setTimeout(1, undefined, { signal });
    log(sentence("progress-running", { name: [name, ...args].map(quote).join(" ") }));
    const child = spawn(name, args, { stdio: ["inherit", process.stderr, process.stderr] });
    await once(child, "spawn").catch((error) => {
      throw new ProgramError("copy-cannot-start", { name, reason: reasonOf(error) });
    });
    return new Step(child);
  }

  private constructor(child: ChildProcess) {
    this.#child = child;
    statusLine.isHidden = true;
    const end = (status: number | string | null) => {
      if (status !== 0) log(sentence("guard-step-failed", { name: child.spawnfile, status }));
      this.succeeded = status === 0;
      statusLine.isHidden = false;
      this.#ended.abort();
    };
    // On Windows, a missing program shows only after the start.
    child.on("exit", (code, name) => end(code ?? name)).on("error", (error) => end(reasonOf(error)));
  }

  /** Waits for its end, but for at most `ms`. */
  async wait(ms: number, signal: AbortSignal): Promise<void> {
    const either = AbortSignal.any([signal, this.#ended.signal]);
    await setTimeout(ms, undefined, { signal: either, ref: false }).catch(() => signal.throwIfAborted());
  }

  /** Lets this process exit without it. */
  async leave(): Promise<void> {
    // The Ctrl+C that ends this process may be about to end the step.
    if (this.succeeded === undefined)
      await once(this.#child, "exit", { signal: AbortSignal.timeout(200) }).catch(() => {});
    if (this.succeeded !== undefined) return;
    log(sentence("guard-step-hangs", { name: this.#child.spawnfile, pid: this.#child.pid }));
    this.#child.unref();
  }
}
