// Pseudo-random choices that depend only on a seed.
import { createHash } from "node:crypto";

export class Random {
  drawn = 0;

  constructor(seed) {
    this.seed = seed;
  }

  /** An integer from `least` to `most`. */
  between(least, most) {
    this.drawn += 1;
    const value = createHash("sha256").update(`${this.seed}/${this.drawn}`).digest().readUInt32BE();
    return least + (value % (most - least + 1));
  }

  pick(choices) {
    return choices[this.between(0, choices.length - 1)];
  }

  oneIn(count) {
    return this.between(1, count) === 1;
  }
}
