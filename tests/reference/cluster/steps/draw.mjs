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

/**
 * Every third step has the next of the `faults`, beside a routine that stops no gate, so that only the fault can.
 * Each other step has the next of the `routines`, and may have a second one.
 */
export function drawStepsInUse(seed, count, routines, faults) {
  const random = new Random(`in-use/${seed}`);
  return Array.from({ length: count }, (_, index) => {
    const [node, round] = [random.pick(POOLS.combined[0]), Math.floor(index / 3)];
    if (index % 3 === 2)
      return { node, fault: faults[round % faults.length], routines: [random.pick(["new-service", "deployment"])] };
    return {
      node,
      fault: null,
      routines: [...new Set([routines[(index - round) % routines.length], random.pick(routines)])],
    };
  });
}
