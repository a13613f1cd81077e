// The page's entry point. xtask/js/site.js bundles it and resolves "orrery-web" to the generated glue.
// Except on the hosted site, the Wasm module is embedded, because the content security policy forbids every connection.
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

function wasmResponse() {
  // The hosted site links the module, and orrery.html has it in that element. Otherwise it is at the top of app.js.
  const element = document.getElementById("wasm");
  if (element?.href) return fetch(element.href);
  const compressed = new Response(decodeBase64(element?.textContent ?? WASM_GZIP_BASE64));
  const wasm = compressed.body.pipeThrough(new DecompressionStream("gzip"));
  return new Response(wasm, { headers: { "content-type": "application/wasm" } });
}

try {
  await init({ module_or_path: wasmResponse() });
} catch (error) {
  document.getElementById("start-problem").hidden = false;
  throw error;
}
