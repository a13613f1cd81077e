// @ts-check
// Builds the page in two forms: dist/web for a web server, and dist/orrery.html, which opens from disk.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";

import { build, transform } from "esbuild";

import { FONT_SOURCE, pageFont } from "./font.js";
import { linkedPage, pageAndScript, styleSheets } from "./html.js";
import { notices } from "./notices.js";

/** Safari has `user-select` only with its prefix. */
const CSS_BROWSERS = ["safari17.5", "chrome123", "firefox120"];

/** Writes both forms and returns the paths of the bundled source files. */
export async function buildSite() {
  const wasm = gzipSync(readFileSync("target/bindgen/app_bg.wasm")).toString("base64");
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
  const files = {
    "index.html": linkedPage(template, app),
    "app.js": app,
    "THIRD_PARTY_NOTICES.txt": licences,
    ...styles,
  };
  rmSync("dist/web", { recursive: true, force: true });
  for (const [name, text] of Object.entries(files)) {
    const path = join("dist/web", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  cpSync("LICENSE", "dist/web/LICENSE.txt");
  writeFileSync("dist/orrery.html", page);
  return inputs;
}

/** base.css, followed by the style sheet of each area in name order. */
function appStyles() {
  const shared = ["tokens.css", "base.css"];
  const areas = readdirSync("web/assets").filter((name) => name.endsWith(".css") && !shared.includes(name));
  return ["base.css", ...areas.sort()].map((name) => readFileSync(join("web/assets", name), "utf8")).join("\n");
}
