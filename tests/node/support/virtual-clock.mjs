// Preloaded into the command, it skips each pause and advances the clocks instead. Programs get the sum as $SKIPPED_S.
import timers from "node:timers/promises";

let skippedMs = 0;
const { setTimeout } = timers;
timers.setTimeout = (ms, ...rest) => {
  skippedMs += ms;
  process.env.SKIPPED_S = String(Math.floor(skippedMs / 1000));
  return setTimeout(1, ...rest);
};

performance.now = () => skippedMs;

const start = Date.now();
globalThis.Date = class extends Date {
  constructor(time = start + skippedMs) {
    super(time);
  }
};
