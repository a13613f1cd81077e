// Text for terminals. Names in a volume are arbitrary: nothing in them may move the cursor, hide or reorder what is shown.
import { sentence } from "../lib/messages.js";

/** The text with controls and invisible marks (bidi marks among them) written out as \u{…}. */
export function safe(text) {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (mark) => `\\u{${mark.codePointAt(0).toString(16)}}`);
}

/** A name as one word: in quotes where it would not be seen for what it is, and shortened unless all is wanted. */
export function named(name, all = false) {
  if (name === null) return "-";
  const points = [...name];
  const short = all || points.length <= NAME_MAX;
  const shown = safe(short ? name : points.slice(0, NAME_MAX - 20).join(""));
  const plain = shown === name && name !== "" && !/^\s|\s$|["\\]|^-$|,/.test(name);
  const word = plain ? name : `"${shown.replace(/["\\](?!u\{)/g, "\\$&")}"`;
  return short ? word : sentence("show-shortened", { name: word, count: count(points.length) });
}

/** A number with thousands separators. */
export function count(number) {
  return number.toString().replace(/\B(?=(\d{3})+$)/g, ",");
}

/** Columns that a text takes in a terminal. */
export function width(text) {
  // string-width compiles large Unicode patterns when it loads. The bundler defers that until `require` is called.
  return /^[ -~]*$/.test(text) ? text.length : require("string-width").default(text);
}

const NAME_MAX = 60;
