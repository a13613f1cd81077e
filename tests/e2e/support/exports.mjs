// Reads the exports of the Share menu.
import { choose, clipboard, downloaded, idle } from "./page.mjs";

/** The rows as objects. No cell may have a line break. */
export async function exportedCsv(page, name) {
  const { text } = await downloaded(page, () => choose(page, "Share", name));
  const cells = (line) =>
    [...`${line},`.matchAll(/"((?:[^"]|"")*)",|([^,]*),/g)].map(
      ([, quoted, plain]) => plain ?? quoted.replaceAll('""', '"'),
    );
  const [columns, ...rows] = text.trimEnd().split("\r\n").map(cells);
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index]])));
}

export async function exportedMarkdown(page) {
  await choose(page, "Share", "Copy as Markdown");
  await idle(page);
  return clipboard(page);
}

/** The texts of this class in the SVG file. */
export async function exportedTexts(page, name) {
  const { text } = await downloaded(page, () => choose(page, "Share", "Download image (SVG)"));
  return page.evaluate(
    ([svg, name]) =>
      [...new DOMParser().parseFromString(svg, "image/svg+xml").getElementsByClassName(name)].map(
        ({ textContent }) => textContent,
      ),
    [text, name],
  );
}
