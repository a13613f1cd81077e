// @ts-check
// The second step of `cargo xtask serve`: builds the page, and its server in target/serve.
import { buildServer } from "./server.js";
import { buildSite } from "./site.js";

await buildSite({ level: 1 });
await buildServer("target/serve", process.argv.includes("--volume"));
