// The steps that a seed stands for.
import { Random } from "../random.mjs";

const POOLS = {
  combined: [[1, 2, 3]],
  dedicated: [
    [1, 2, 3],
    [101, 102, 103],
  ],
};

export const LAYOUTS = Object.keys(POOLS);

/** Every second step takes two nodes of one role. A late step begins `delayS` after its command has returned. */
export function drawSteps(layout, seed, count) {
  const random = new Random(`${layout}/${seed}`);
  return Array.from({ length: count }, (_, index) => {
    const pool = POOLS[layout][Math.floor(index / 2) % POOLS[layout].length];
    const one = random.pick(pool);
    return {
      nodes: index % 2 === 0 ? [one] : pool.filter((id) => id !== one),
      signal: random.pick(["SIGTERM", "SIGKILL"]),
      downS: random.between(10, 60),
      delayS: random.oneIn(3) ? random.between(55, 75) : 0,
    };
  });
}
