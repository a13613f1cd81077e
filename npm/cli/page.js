// The page of the package: served on this machine with a volume, or written as one file that opens from disk.
import { randomBytes } from "node:crypto";
import { promises as fs } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";

/** The page as one HTML file; `given` is the text of a scenario, or files of a volume, that it begins with. */
export async function singlePage(given) {
  const page = await fs.readFile(new URL("./orrery.html", import.meta.url), "utf8");
  if (given === undefined) return page;
  const end = page.lastIndexOf("  </body>");
  return `${page.slice(0, end)}    <script type="application/json" id="given">${asData(given)}</script>\n${page.slice(end)}`;
}

/** JSON that no HTML parser takes for the end of its element. */
function asData(given) {
  return (typeof given === "string" ? given : JSON.stringify(given)).replaceAll("<", "\\u003c");
}

/**
 * Serves the page on this machine only, with what `volume` reads behind a random token: anew for each request, so that a
 * reload shows it as it is then. Resolves to the address.
 */
export async function servePage(volume, port) {
  const token = randomBytes(16).toString("hex");
  const files = new Map();
  for (const path of await fs.readdir(SITE, { recursive: true })) {
    if (extname(path) !== "") files.set(`/${path.replaceAll("\\", "/")}`, await read(path));
  }
  const index = files.get("/index.html").toString();
  files.set("/", volume === undefined ? index : index.replace("connect-src 'none'", "connect-src 'self'"));

  const server = createServer(async ({ method, url, headers }, response) => {
    const answer = (status, type, content) => response.writeHead(status, { ...ALWAYS, "content-type": type }).end(method === "HEAD" ? undefined : content);
    const { port } = server.address();
    // A foreign name that was made to point here must not read the volume.
    if (![`127.0.0.1:${port}`, `localhost:${port}`].includes(headers.host)) return answer(403, TEXT);
    if (method !== "GET" && method !== "HEAD") return answer(405, TEXT);
    const [path] = url.split("?");
    if (files.has(path)) return answer(200, TYPES[extname(path)] ?? TYPES[".html"], files.get(path));
    if (volume === undefined || path !== `/volume/${token}`) return answer(404, TEXT);
    try {
      return answer(200, "application/json", JSON.stringify(await volume()));
    } catch {
      return answer(404, TEXT);
    }
  });
  await new Promise((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", resolve));
  return `http://127.0.0.1:${server.address().port}/${volume === undefined ? "" : `#volume=${token}`}`;
}

const read = (path) => fs.readFile(new URL(path, SITE));

const SITE = new URL("./site/", import.meta.url);
const TEXT = "text/plain; charset=utf-8";
const TYPES = { ".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".txt": TEXT };
const ALWAYS = {
  "cache-control": "no-store",
  "content-security-policy": "frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};
