// @ts-check
// Fills in the template index.html. Its content security policy allows the built script by hash, and no other.
import { createHash } from "node:crypto";

import { START, singleFile } from "../../npm/cli/single-file.js";
import { replaceOnce } from "./text.js";

const SCRIPT = '<script type="module" src="app.js"></script>';

/**
 * The paths of the style sheets that the template links.
 * @param {string} template
 */
export function styleSheets(template) {
  return Array.from(template.matchAll(/<link rel="stylesheet" href="(.+?)">/g), ([, path]) => path);
}

/**
 * The page that loads its script and styles from separate files.
 * @param {string} template
 * @param {string} script
 * @param {Record<string, string>} [styles] By path.
 */
export function linkedPage(template, script, styles = {}) {
  let page = replaceOnce(template, "script-src ", `script-src '${hash(script)}' `);
  for (const [path, css] of Object.entries(styles)) {
    page = replaceOnce(page, `href="${path}"`, `href="${versioned(path, css)}"`);
  }
  const source = `src="${versioned("app.js", script)}" integrity="${hash(script)}"`;
  return replaceOnce(page, SCRIPT, `<script type="module" ${source}></script>`);
}

/**
 * An address that changes with the content, so that a browser never uses the cached file of another build.
 * @param {string} path
 * @param {string} content
 */
function versioned(path, content) {
  return `${path}?v=${shortHash(content)}`;
}

/** @param {string | Buffer} content */
function shortHash(content) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}

/**
 * The files of a site whose Wasm module is a file of its own, which browsers compile while it arrives and cache.
 * @param {string} template
 * @param {{ script: string, module: Buffer, page: string, styles: Record<string, string> }} contents `page` is
 *   orrery.html, for the Share menu.
 */
export function hostedFiles(template, { script, module, page, styles }) {
  const name = `app-${shortHash(module)}.wasm`;
  const fetchPage = `(await fetch("${versioned("orrery.html", page)}", { integrity: "${hash(page)}" })).text()`;
  const app = `globalThis.standalonePage = async () => ${fetchPage};\n${script}`;
  const preload = `<link id="wasm" rel="preload" as="fetch" crossorigin href="${name}">`;
  let index = replaceOnce(template, "connect-src 'none'", "connect-src 'self'");
  index = replaceOnce(index, "  </head>", `    ${preload}\n  </head>`);
  return { "index.html": linkedPage(index, app, styles), "app.js": app, [name]: module, "orrery.html": page };
}

/**
 * The page that contains its script, Wasm module (gzip and base64), styles (by path) and licence notices.
 * @param {string} template
 * @param {{ script: string, wasm: string, styles: Record<string, string>, licences: string }} contents
 */
export function inlinedPage(template, { script, wasm, styles, licences }) {
  const escaped = escapeScript(script);
  const styleHashes = Object.values(styles).map((css) => `'${hash(css)}'`);
  let page = replaceOnce(template, "script-src ", `script-src '${hash(escaped)}' `);
  page = replaceOnce(page, "style-src 'self'", `style-src ${styleHashes.join(" ")}`);
  for (const [path, css] of Object.entries(styles)) {
    const found = css.match(/<\/style|url\(/i);
    if (found) throw new Error(`${path} cannot be inlined: it contains "${found[0]}"`);
    page = replaceOnce(page, `<link rel="stylesheet" href="${path}">`, `<style>${css}</style>`);
  }
  const text = licences.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const notices = `<template id="licences">\n${text}\n</template>`;
  // The module stays outside the hashed script, which therefore still runs and can report a damaged file.
  page = replaceOnce(page, "  </body>", `<script type="text/plain" id="wasm">${wasm}</script>\n${notices}\n  </body>`);
  return replaceOnce(page, SCRIPT, `<script type="module">${escaped}</script>`);
}

/**
 * Builds orrery.html, and the site's app.js, which can reproduce that file.
 * The site may not fetch even its own files, so the bundle becomes a function whose source it can read.
 * @param {string} template
 * @param {Parameters<typeof inlinedPage>[1]} contents
 */
export function pageAndScript(template, contents) {
  const start = `async function startPage() {\n${escapeScript(contents.script)}}`;
  const script = `${start}\n${START}`;
  const page = inlinedPage(template, { ...contents, script });
  const [head, middle, tail] = page
    .split(start)
    .flatMap((part) => part.split(contents.wasm))
    .map((part) => JSON.stringify(part));
  const app = [
    `const WASM_GZIP_BASE64 = "${contents.wasm}";`,
    `globalThis.standalonePage = () => ${head} + startPage + ${middle} + WASM_GZIP_BASE64 + ${tail};`,
    script,
  ].join("\n");
  if (singleFile(app) !== page) throw new Error("app.js does not reproduce orrery.html");
  return { page, app };
}

/**
 * The HTML parser acts on these sequences even inside a JavaScript string.
 * @param {string} script
 */
function escapeScript(script) {
  return script.replace(/<(?=\/script|!--)/gi, "\\x3c");
}

/** @param {string} text */
function hash(text) {
  return `sha256-${createHash("sha256").update(text).digest("base64")}`;
}
