// Preloaded into the command, it skips each pause and advances the clocks instead. Programs get the sum as $SKIPPED_S.
import timers from "node:timers/promises";

// A later command continues from the $SKIPPED_S that it is given.
let skippedMs = 1000 * (process.env.SKIPPED_S ?? 0);
const { setTimeout } = timers;
timers.setTimeout = (ms, ...rest) => {
  // A pause beside a running step is skipped only on request, because a short step would race with its copy.
  if (rest[1]?.ref === false && !process.env.LONG_STEP) return setTimeout(2 ** 30, ...rest);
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
