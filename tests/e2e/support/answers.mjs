// Compares the answer in the page with the one that the command prints.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { runCommand } from "../../support/node/command.mjs";
import { CLI } from "./documents.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

const PATHS = ["tests", "web/examples"].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true }).map((path) => `${folder}/${path}`),
);

/** The files or folders whose path in the checkout matches a pattern. There must be `least` of them. */
export function samples(pattern, least) {
  const paths = PATHS.filter((path) => pattern.test(path)).toSorted();
  assert.ok(paths.length >= least, `${pattern}: ${paths.length}`);
  return paths.map((path) => join(ROOT, path));
}

export const command = (args, cwd) => runCommand(CLI, args, { cwd });

/** The page shows code without its backticks, and aligns the columns of a table by other means. */
const plain = (text) => text.replaceAll("`", "").replace(/\s+/g, " ").trim();

/** The answer within `scope`, as the lines that the command prints for it. */
export async function answerLines(page, scope) {
  await page.locator(`${scope} .answer-conclusion`).first().waitFor();
  for (const others of await page.locator(`${scope} .answer-others[aria-expanded=false]`).all()) await others.click();
  const lines = await page.evaluate((selector) => {
    const root = document.querySelector(selector);
    const all = (part) => [...root.querySelectorAll(part)];
    // The page draws a space at the end of a name, and the command quotes the name.
    const quoted = (name) => (name.includes("␠") ? `"${name.replaceAll("␠", " ")}"` : name);
    const actionOf = (item) => item.querySelector("b.step-text").textContent;
    const step = (item) => [
      ...[...item.querySelectorAll(".answer-caveat, .step-warning")].map((line) => line.textContent),
      item.querySelector(".step").dataset.number?.concat(". ", actionOf(item)) ?? actionOf(item),
      ...[...item.querySelectorAll(".step-groups > p")].map((names) =>
        names.textContent.split(", ").map(quoted).join(", "),
      ),
      ...(item.querySelector("span.step-text").textContent ? [item.querySelector("span.step-text").textContent] : []),
      ...[...item.querySelectorAll("pre")].flatMap((pre) => pre.textContent.split("\n")),
    ];
    // The command's answer to two copies begins with the status of its gate instead.
    const headline = all(root.closest(".pair") ? ".answer-conclusion" : ".answer-urgency, .answer-conclusion");
    const facts = ".answer-reason, .answer-release, .answer-group, .answer-harms > li, .answer-costs :is(caption, tr)";
    const remedy = ".answer-label, .answer-steps > li";
    // The story opens all its costs below their button, which follows the steps.
    const parts = root.matches(".story-answer") ? [facts, remedy].flatMap(all) : all(`${facts}, ${remedy}`);
    return [
      headline.map((part) => part.ariaLabel ?? part.textContent).join(". "),
      ...parts.flatMap((part) => {
        // The story has the second half of a move's reason among its notes.
        if (part.matches(".answer-reason"))
          return [part, ...all(".reason-rest")].map((half) => half.textContent).join(" ");
        if (part.matches("tr")) return [...part.cells].map((cell) => cell.textContent).join(" ");
        return part.matches(".answer-steps > li") ? step(part) : part.textContent;
      }),
    ];
  }, scope);
  return lines.map(plain);
}

/** The page cuts a very long name in a step's list of groups, and states its length. `--all` prints it whole. */
function withWholeNames(part, output) {
  if (!part.includes(" bytes in all)") || plain(output).includes(part)) return part;
  const whole = (cut, head, length, tail) =>
    output
      .split(/[\s,]+/)
      .find((word) => word.length === Number(length) && word.startsWith(head) && word.endsWith(tail)) ?? cut;
  return part.replace(/(\S+)…\((\d+) bytes in all\)…([^\s,]+)/g, whole);
}

/** Asserts that the command's output begins with the page's conclusion, reason, harms, costs and steps, and has no more of them. */
export function assertSameAnswer([conclusion, ...shown], output, name = output) {
  const parts = shown.map((part) => withWholeNames(part, output));
  // The page has fields where the command explains its variables.
  const [title, ...rest] = output.replace(/\n\n {2}\$[A-Z_]+ is .*/, "").split("\n");
  // The command names its input or the cause after the conclusion.
  const hasSource = plain(title).startsWith(`${conclusion} (`) && title.endsWith(")");
  // A harm, or the groups of a step, can take several lines.
  const printed = parts.map((part) => {
    if (rest[0] === "") rest.shift();
    let text = plain(rest.shift() ?? "");
    while (part.startsWith(`${text} `) && rest.length > 0) text += ` ${plain(rest.shift())}`;
    return text;
  });
  assert.deepEqual([hasSource ? conclusion : plain(title), ...printed], [conclusion, ...parts], name);
  assert.doesNotMatch(rest[0] ?? "", /^ +(\d+\. |Or\b)|^ {4}|\S {2,}\S/, name);
  // Nor does a heading with further steps follow.
  assert.doesNotMatch(rest.slice(0, 3).join("\n"), /^\n\S.*\n {2}(\d+\. |Or\b|Skip this)/, name);
}

/** Checks every sample, and reports all that differ. */
export async function checkEach(paths, check) {
  const failures = [];
  for (const path of paths) await check(path).catch((error) => failures.push(`${path}: ${error.message}`));
  assert.equal(failures.length, 0, failures.join("\n\n"));
}
