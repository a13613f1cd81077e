// Every reference to a page of the documentation, or to a part of one, must resolve.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

const SKIPPED = /^(\..*|dist|node_modules|target)$/;

function files(pattern, directory = ".") {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (SKIPPED.test(entry.name)) return [];
    if (entry.isDirectory()) return files(pattern, path);
    return pattern.test(path) ? [path] : [];
  });
}

/** A Markdown file without its fenced code blocks. */
function prose(path) {
  return readFileSync(path, "utf8").replace(/^```.*?^```$/gms, "");
}

/** The ids that GitHub gives to the headings, and the explicit ones. */
function anchors(text) {
  const ids = new Set(text.match(/(?<=<a id=")[^"]+/g));
  for (const heading of text.match(/(?<=^#+ ).+/gm) ?? []) {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{Letter}\p{Number}_ -]/gu, "")
      .replaceAll(" ", "-");
    let id = slug;
    for (let count = 1; ids.has(id); count++) id = `${slug}-${count}`;
    ids.add(id);
  }
  return ids;
}

function resolves(page, link) {
  const [file, anchor] = decodeURI(link).split("#");
  const path = file ? join(dirname(page), file) : page;
  return existsSync(path) && (anchor === undefined || anchors(prose(path)).has(anchor));
}

/** Each relative link of a page, as `[page, link]`. */
function linksOf(page) {
  const text = prose(page).replace(/`[^`\n]*`/g, "");
  return (text.match(/(?<=\]\()(?![a-z]+:)[^)\s]+/g) ?? []).map((link) => [page, link]);
}

test("relative links and their anchors resolve", () => {
  const links = files(/\.md$/).flatMap(linksOf);
  assert.ok(links.length > 0);
  assert.deepEqual(
    links.filter(([page, link]) => !resolves(page, link)),
    [],
  );
});

test("the pages of the npm package link only to files of its tarball", () => {
  const packed = JSON.parse(readFileSync("npm/package.json", "utf8")).files.map((name) => join("npm", name));
  const links = [...files(/\.md$/, "npm"), ...files(/\.md$/, "npm/dist")].flatMap(linksOf);
  assert.ok(links.length > 0);
  const isPacked = ([page, link]) =>
    link.startsWith("#") || (resolves(page, link) && packed.some((path) => join(dirname(page), link).startsWith(path)));
  assert.deepEqual(
    links.filter((link) => !isPacked(link)),
    [],
  );
});

test("each item that the code map names is defined in the file that it links to", () => {
  const links = [...prose("docs/ARCHITECTURE.md").matchAll(/\[`(?:\w+::)?(\w+)`\]\(\.\.\/([^)]+\.rs)\)/g)];
  assert.ok(links.length > 30);
  const isDefined = ([, name, path]) =>
    path.endsWith(`/tests/${name}.rs`) || new RegExp(`\\b(fn|struct|enum) ${name}\\b`).test(readFileSync(path, "utf8"));
  const missing = links.filter((link) => !isDefined(link)).map(([text]) => text);
  assert.deepEqual(missing, []);
});

test("the pages that source files name exist", () => {
  const mentions = files(/\.(rs|m?js|ts|ftl|toml|md)$|schema\.json$/).flatMap((file) =>
    (readFileSync(file, "utf8").match(/docs\/(reference\/)?[A-Z][\w.-]*\.md/g) ?? []).map((page) => [file, page]),
  );
  assert.ok(mentions.length > 0);
  assert.deepEqual(
    mentions.filter(([, page]) => !existsSync(page)),
    [],
  );
});
