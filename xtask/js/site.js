// @ts-check
// Builds the page in three forms: dist/orrery.html opens from disk, dist/web may request no data, and dist/hosted
// fetches its Wasm module as a file.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";

import { build, transform } from "esbuild";

import { FONT_SOURCE, pageFont } from "./font.js";
import { hostedFiles, linkedPage, pageAndScript, styleSheets } from "./html.js";
import { notices } from "./notices.js";

/** Safari has `user-select` only with its prefix. */
const CSS_BROWSERS = ["safari17.5", "chrome123", "firefox120"];

/**
 * Writes all forms and returns the paths of the bundled source files.
 * @param {import("node:zlib").ZlibOptions} [compression]
 */
export async function buildSite(compression = {}) {
  const module = readFileSync("target/bindgen/app_bg.wasm");
  const wasm = gzipSync(module, compression).toString("base64");
  const { outputFiles, metafile } = await build({
    entryPoints: ["web/start.js"],
    alias: { "orrery-web": "./target/bindgen/app.js" },
    define: { FONT_BASE64: JSON.stringify((await pageFont()).toString("base64")) },
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: true,
    metafile: true,
    write: false,
  });
  const script = outputFiles[0].text;
  const inputs = [...Object.keys(metafile.inputs), FONT_SOURCE];
  const licences = notices(["orrery-web"], inputs);

  const template = readFileSync("index.html", "utf8");
  /** @type {Record<string, string>} */
  const styles = {};
  for (const path of styleSheets(template)) {
    // Values must stay as written: the page parses durations and colours from them.
    const source = path === "assets/app.css" ? appStyles() : readFileSync(join("web", path));
    styles[path] = (
      await transform(source, { loader: "css", target: CSS_BROWSERS, minifyWhitespace: true, logLevel: "warning" })
    ).code;
  }

  const { page, app } = pageAndScript(template, { script, wasm, styles, licences });
  const common = { "LICENSE.txt": readFileSync("LICENSE"), "THIRD_PARTY_NOTICES.txt": licences, ...styles };
  writeDirectory("dist/web", { "index.html": linkedPage(template, app, styles), "app.js": app, ...common });
  writeDirectory("dist/hosted", { ...hostedFiles(template, { script, module, page, styles }), ...common });
  writeFileSync("dist/orrery.html", page);
  return inputs;
}

/**
 * @param {string} directory
 * @param {Record<string, string | Buffer>} files By path.
 */
function writeDirectory(directory, files) {
  rmSync(directory, { recursive: true, force: true });
  for (const [name, content] of Object.entries(files)) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}

/** base.css, followed by the style sheet of each area in name order. */
function appStyles() {
  const shared = ["tokens.css", "base.css"];
  const areas = readdirSync("web/assets").filter((name) => name.endsWith(".css") && !shared.includes(name));
  return ["base.css", ...areas.sort()].map((name) => readFileSync(join("web/assets", name), "utf8")).join("\n");
}
