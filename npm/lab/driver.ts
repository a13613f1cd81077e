// Connects the core to sockets and to the clock.
import type { Socket } from "node:net";

import { refuse } from "../lib/error.js";
import type { Core } from "./module.ts";

/** The longest sleep. A timer is always set, so the process stays alive while every broker is down. */
const IDLE_MS = 60_000;

export class Driver {
  readonly #core: Core;
  readonly #log: (line: string) => void;
  readonly #sockets = new Map<number, Socket>();
  readonly #startedAt = performance.now();
  readonly #closing = new AbortController();
  #nextId = 0;
  #timer?: NodeJS.Timeout;
  #wakesAt = Infinity;

  /** Called by the core, which cannot be entered again until the call returns. */
  readonly #output = {
    send: (id: number, bytes: Uint8Array) => this.#sockets.get(id)?.write(Buffer.from(bytes)),
    flush: (id: number) => this.#sockets.get(id)?.write("", () => this.#ifOpen(id, (core) => core.flushed(id))),
    end: (id: number) => {
      this.#sockets.get(id)?.destroy();
      this.#sockets.delete(id);
    },
    log: (line: string) => this.log(line),
  };

  constructor(core: Core, log: (line: string) => void) {
    this.#core = core;
    this.#log = log;
    core.setStartTime(Date.now());
  }

  get isClosed(): boolean {
    return this.closed.aborted;
  }

  /** Aborts when the lab is closed. */
  get closed(): AbortSignal {
    return this.#closing.signal;
  }

  /** Calls the core at the current time, and carries out what results. */
  run<T>(call: (core: Core) => T): T {
    if (this.isClosed) refuse("lab-is-closed", {});
    const now = performance.now() - this.#startedAt;
    this.#core.advanceTo(now);
    try {
      return call(this.#core);
    } finally {
      this.#wakeAt(Math.min(this.#core.drain(this.#output), now + IDLE_MS), now);
    }
  }

  accept(socket: Socket, broker: string): void {
    const id = this.#nextId++;
    this.#sockets.set(id, socket);
    socket.on("data", (bytes: Buffer) => this.#ifOpen(id, (core) => core.receive(id, bytes)));
    // A reset by the client is an ordinary end of a connection, and "close" follows.
    socket.on("error", () => {});
    socket.on("close", () => {
      this.#ifOpen(id, (core) => core.disconnect(id));
      this.#sockets.delete(id);
    });
    this.run((core) => core.connect(id, broker));
  }

  log(line: string): void {
    queueMicrotask(() => this.#log(line));
  }

  close(): void {
    if (this.isClosed) return;
    this.#closing.abort();
    clearTimeout(this.#timer);
    for (const id of this.#sockets.keys()) this.#output.end(id);
    this.#core.free();
  }

  #ifOpen(id: number, call: (core: Core) => void): void {
    if (this.#sockets.has(id)) this.run(call);
  }

  /** Waking too early is harmless, so a heartbeat that postpones a deadline leaves the timer alone. */
  #wakeAt(deadline: number, now: number): void {
    if (deadline >= this.#wakesAt) return;
    clearTimeout(this.#timer);
    this.#wakesAt = deadline;
    const wake = () => {
      this.#wakesAt = Infinity;
      this.run(() => {});
    };
    this.#timer = setTimeout(wake, Math.max(1, Math.ceil(deadline - now)));
  }
}
