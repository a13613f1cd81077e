// The page's entry point. xtask/js/site.js bundles it and resolves "orrery-web" to the generated glue.
// The Wasm module is embedded because the content security policy forbids every connection.
import init from "orrery-web";

import { defineStandalonePage } from "./standalone.js";

defineStandalonePage();

// The editor is in the same bundle. The dynamic import defers its evaluation until the first edit.
globalThis.codeEditor = async () => (await import("./editor.js")).default;

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

document.fonts.add(new FontFace("Inter", decodeBase64(FONT_BASE64), { weight: "400 700" }));

try {
  // orrery.html has the module in an element; the site has it in a constant at the top of app.js.
  const base64 = document.getElementById("wasm")?.textContent ?? WASM_GZIP_BASE64;
  const wasm = new Response(decodeBase64(base64)).body.pipeThrough(new DecompressionStream("gzip"));
  await init({ module_or_path: new Response(wasm, { headers: { "content-type": "application/wasm" } }) });
} catch (error) {
  document.getElementById("start-problem").hidden = false;
  throw error;
}
