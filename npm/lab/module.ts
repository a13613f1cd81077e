// Loads the lab's Wasm module. The library's module is not needed to run a lab.
import * as bindings from "../lib/lab-glue.js";
import { register } from "../lib/modules.js";
import { readWasm } from "../lib/wasm-file.js";

bindings.initSync({ module: readWasm(() => new URL("./lab.wasm", import.meta.url)) });
register(bindings);

export const Core = bindings.Lab;
export type Core = bindings.Lab;
export const parseFaultJson = bindings.parseFault;
