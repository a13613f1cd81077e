// @ts-check

const BATCH_SIZE = 500;

/**
 * A list whose elements the core computes on each access, so that JavaScript never holds all of them.
 * @template T
 */
export class LazyList {
  #length;
  #read;

  /**
   * @param {number} length
   * @param {(start: number, end: number) => string} read Returns a JSON array with one element per line.
   */
  constructor(length, read) {
    this.#length = length;
    this.#read = read;
  }

  get length() {
    return this.#length;
  }

  /** @returns {T[]} */
  slice(start = 0, end = this.length) {
    const [from, to] = [start, end].map((at) => Math.max(0, Math.min(this.length, at < 0 ? this.length + at : at)));
    return JSON.parse(this.#read(from, Math.max(from, to)));
  }

  *[Symbol.iterator]() {
    for (let start = 0; start < this.length; start += BATCH_SIZE) yield* this.slice(start, start + BATCH_SIZE);
  }

  /** Batches of comma-separated JSON lines, for writing the list without parsing it. */
  *jsonBatches() {
    for (let start = 0; start < this.length; start += BATCH_SIZE) {
      yield this.#read(start, Math.min(start + BATCH_SIZE, this.length)).slice(1, -1);
    }
  }

  toJSON() {
    return [...this];
  }
}
