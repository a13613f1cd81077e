// @ts-check
// Cuts the page's font, Inter, down to the characters and weights that the page uses.
import { readFileSync } from "node:fs";

import subsetFont from "subset-font";

export const FONT_SOURCE = "node_modules/inter-ui/variable/InterVariable.woff2";

/** ASCII, the Latin letters of European languages, and punctuation. Other scripts use the system's fonts. */
const RANGES = [
  [0x20, 0x7e],
  [0xa0, 0x17f],
  [0x2010, 0x203a],
];
const SYMBOLS = "←↑→↓−≠≤≥□▲";

export const CHARACTERS =
  RANGES.flatMap(([first, last]) =>
    Array.from({ length: last - first + 1 }, (_, step) => String.fromCodePoint(first + step)),
  ).join("") + SYMBOLS;

/** The font in the WOFF format. WOFF2 is 7 kB smaller, and takes five times as long to write. */
export function pageFont() {
  const options = {
    targetFormat: /** @type {const} */ ("woff"),
    variationAxes: { opsz: 14, wght: { min: 400, max: 700, default: 400 } },
    // Contextual alternates are left out, because they would draw "->" in a group id as an arrow.
    keepFeatures: ["ccmp", "kern", "mark", "tnum"],
  };
  return subsetFont(readFileSync(FONT_SOURCE), CHARACTERS, options);
}
