// @ts-check
// The second half of `cargo xtask build`: turns target/bindgen and the JavaScript sources into dist/ and npm/dist.
// All scripts in this directory run in the root of the checkout.
import { existsSync } from "node:fs";

import { buildPackage } from "./package.js";
import { buildSite } from "./site.js";

for (const name of ["app_bg", "core_bg", "routing_bg", "lab_bg", "inline/0"]) {
  const module = `target/bindgen/${name}.wasm`;
  if (!existsSync(module)) {
    console.error(`${module} is missing: run \`cargo xtask build\` without --only first.`);
    process.exit(1);
  }
}

const siteInputs = await buildSite();
await buildPackage(siteInputs);
