// The server of `cargo xtask serve` without a volume. Unlike `kaas-orrery open`, it needs no Wasm module but the page's.
import { parseArgs } from "node:util";
import launch from "open";

import { createSiteServer, listenOnFirstFree } from "../../npm/cli/site.ts";

const { values } = parseArgs({ options: { port: { type: "string", default: "0" }, open: { type: "boolean" } } });
const [first, last = first] = values.port.split("-").map(Number);

const port = await listenOnFirstFree(await createSiteServer(undefined, "dist/web"), { first, last }).catch((error) => {
  console.error(`xtask: cannot serve on port ${values.port} (${error.code}); choose another with --port`);
  process.exit(2);
});
const url = `http://127.0.0.1:${port}/`;
console.log(url);
console.error("Serving on this machine only. Press Ctrl+C to stop.");

if (values.open) {
  const failed = () => console.error("Could not start a browser. Open the URL manually.");
  const launcher = await launch(url).catch(failed);
  launcher?.once("error", failed).once("exit", (code) => code === 0 || failed());
}
