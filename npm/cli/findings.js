// What a finding is, why it matters and what to do: sections of the documentation, which the package carries.
import { readFileSync } from "node:fs";

/** Languages of the documentation, the default one first. */
export const LANGUAGES = ["en", "zh"];

/** The sections in a language, by code. */
export function sections(language) {
  const name = language === "en" ? "FINDINGS.md" : `FINDINGS.${language}.md`;
  const [, ...sections] = readFileSync(new URL(name, import.meta.url), "utf8").split(/^## /m);
  return new Map(sections.map((section) => [section.split("\n", 1)[0], `${section.replaceAll("**", "").trimEnd()}\n`]));
}

/** The name that takes the fewest changes of one letter. */
export function closest(name, names) {
  const changes = (other) => {
    let row = Array.from({ length: other.length + 1 }, (_, at) => at);
    for (const [line, letter] of [...name].entries()) {
      const next = [line + 1];
      for (const [at, theirs] of [...other].entries()) next.push(Math.min(next[at] + 1, row[at + 1] + 1, row[at] + (letter === theirs ? 0 : 1)));
      row = next;
    }
    return row.at(-1);
  };
  return names.map((other) => [changes(other), other]).sort(([left], [right]) => left - right)[0][1];
}
