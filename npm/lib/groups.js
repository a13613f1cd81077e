// The groups of a report on a large volume: made when they are asked for, so that JavaScript never has to hold all of them.

/** See types.d.ts. */
export class Groups {
  #report;

  constructor(report) {
    this.#report = report;
  }

  get length() {
    return this.#report.length;
  }

  slice(start = 0, end = this.length) {
    const place = (at) => Math.max(0, Math.min(this.length, at < 0 ? this.length + at : at));
    return JSON.parse(this.#report.groups(place(start), Math.max(place(start), place(end))));
  }

  *[Symbol.iterator]() {
    for (let start = 0; start < this.length; start += PIECE) yield* this.slice(start, start + PIECE);
  }

  /** Each group as JSON, in pieces of many lines: nothing is made of them only to be written again. */
  *lines() {
    for (let start = 0; start < this.length; start += PIECE) {
      const end = Math.min(start + PIECE, this.length);
      yield this.#report.groups(start, end).slice(1, -1).replaceAll("\n", "\n    ") + (end < this.length ? "," : "");
    }
  }

  toJSON() {
    return [...this];
  }
}

const PIECE = 500;
