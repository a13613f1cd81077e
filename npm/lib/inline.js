// The entry with the module inside: for pages opened from disk, for workers and for strict bundlers.
import { loadSync } from "./core.js";
import encoded from "./core-base64.js";

loadSync(bytesOf(encoded));

/** Nothing to wait for; the same call as in a browser. */
export async function init() {}

export * from "./api.js";

/** Decoding dominates the import time, so a native decoder is used where the runtime has one. */
function bytesOf(base64) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(base64);
  if (globalThis.Buffer) return globalThis.Buffer.from(base64, "base64");
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
