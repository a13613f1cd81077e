// @ts-check

/**
 * A native decoder is much faster, so it is used where the runtime has one.
 * @param {string} base64
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function bytesOf(base64) {
  const native = Reflect.get(Uint8Array, "fromBase64");
  if (native) return native.call(Uint8Array, base64);
  if (globalThis.Buffer) return globalThis.Buffer.from(base64, "base64");
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
