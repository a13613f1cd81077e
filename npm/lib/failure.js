// @ts-check
// Failures of the Wasm module itself. Their messages cannot come from the catalogue, which is inside it.
import { language } from "./modules.js";
import { OrreryError } from "./orrery-error.js";

const MESSAGES = {
  "wasm-memory": {
    en: "WebAssembly memory could not be allocated. Raise the process's memory limit, and remove any limit on virtual memory (ulimit -v): the runtime reserves several gigabytes of address space.",
    zh: "无法分配 WebAssembly 内存。请提高进程的内存限制，并取消虚拟内存限制（ulimit -v）：运行时会预留数 GB 的地址空间。",
  },
  "wasm-trap": {
    en: "The WebAssembly module stopped, most likely because it ran out of memory. There is no result. Give it less input or more memory; if the input is small, please report it.",
    zh: "WebAssembly 模块已停止，很可能是内存不足，因此没有结果。请减少输入或增加内存；如果输入很小，请报告此问题。",
  },
};

/**
 * The error for a trap or a failed allocation; undefined for anything else.
 * @param {unknown} thrown
 * @returns {OrreryError | undefined}
 */
export function asFailure(thrown) {
  if (thrown instanceof OrreryError) return Object.hasOwn(MESSAGES, thrown.code) ? thrown : undefined;
  const lacksMemory = thrown instanceof RangeError && /WebAssembly|wasm|allocation failed/i.test(thrown.message);
  if (!lacksMemory && !(thrown instanceof WebAssembly.RuntimeError)) return undefined;
  const code = lacksMemory ? "wasm-memory" : "wasm-trap";
  return Object.assign(new OrreryError(MESSAGES[code][language()], { code }), { cause: thrown });
}

/**
 * The error for a module that a browser could not fetch. Before version 8, Vite's development server
 * moves the package's scripts away from the module.
 * @param {URL} url
 * @param {unknown} cause
 */
export function notLoaded(url, cause) {
  const message =
    `${url} could not be loaded as WebAssembly (${cause instanceof Error ? cause.message : cause}). ` +
    "Serve the package's core.wasm at that address, " +
    'or import "kaas-orrery/inline". With Vite, add optimizeDeps: { exclude: ["kaas-orrery"] } to its configuration.';
  return Object.assign(new OrreryError(message, { code: "wasm-load" }), { cause });
}

/**
 * Frees an object of the module, and throws what went wrong while it was used.
 * @param {{ free(): void }} handle
 * @param {unknown} thrown
 * @returns {never}
 */
export function abandon(handle, thrown) {
  const failure = asFailure(thrown);
  // After a trap the object is still borrowed, and freeing it would throw another error.
  if (failure === undefined) handle.free();
  throw failure ?? thrown;
}

/**
 * Uses an object of the module and frees it.
 * @template {{ free(): void }} H
 * @template T
 * @param {H} handle
 * @param {(handle: H) => T} use
 * @returns {T}
 */
export function withHandle(handle, use) {
  let result;
  try {
    result = use(handle);
  } catch (thrown) {
    abandon(handle, thrown);
  }
  handle.free();
  return result;
}
