// The HTTP server behind `kaas-orrery open` and `cargo xtask serve`. It listens on 127.0.0.1 only.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { lookup } from "mrmime";

import type { VolumeFile } from "../types.d.ts";
import { warn } from "./output.ts";
import { reasonOf, UsageError } from "./usage.ts";

/** Inclusive. Port 0 lets the system choose. */
export interface PortRange {
  first: number;
  last: number;
}

export type VolumeSource = () => Promise<VolumeFile[]>;

interface Reply {
  status: number;
  type?: string;
  body?: string | Buffer;
}

const SITE = fileURLToPath(new URL("./site/", import.meta.url));
const HEADERS = {
  "cache-control": "no-store",
  "content-security-policy": "frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

/** Serves the page on the first free port and returns its URL. The volume is served behind a random token. */
export async function serve(ports: PortRange, volume?: VolumeSource): Promise<string> {
  const token = randomBytes(16).toString("hex");
  const site = await loadSite(volume !== undefined);

  async function route(request: IncomingMessage): Promise<Reply> {
    if (!hasLocalHost(request)) return { status: 403 };
    if (request.method !== "GET" && request.method !== "HEAD") return { status: 405 };
    const path = request.url?.split("?")[0] ?? "/";
    if (volume !== undefined && path === `/volume/${token}`) return volumeReply(volume);
    return site.get(path === "/" ? "/index.html" : path) ?? { status: 404 };
  }

  const server = createServer(async (request, response) => {
    const { status, type = "text/plain", body } = await route(request);
    const charset = type.startsWith("text/") ? "; charset=utf-8" : "";
    response.writeHead(status, { ...HEADERS, "content-type": type + charset }).end(body);
  });
  const port = await listen(server, ports);
  return `http://127.0.0.1:${port}/${volume === undefined ? "" : `#volume=${token}`}`;
}

/** Loads the site into memory, so that no request path ever reaches the file system. */
async function loadSite(hasVolume: boolean): Promise<Map<string, Reply>> {
  const site = new Map<string, Reply>();
  for (const entry of await readdir(SITE, { recursive: true, withFileTypes: true })) {
    if (entry.isDirectory()) continue;
    const file = join(entry.parentPath, entry.name);
    const path = `/${relative(SITE, file).replaceAll("\\", "/")}`;
    const content = await readFile(file);
    const body = hasVolume && path === "/index.html" ? allowOwnOrigin(content.toString()) : content;
    site.set(path, { status: 200, type: lookup(path) ?? "application/octet-stream", body });
  }
  return site;
}

/** Relaxes the content security policy just enough for the page to fetch the volume. */
function allowOwnOrigin(html: string): string {
  const parts = html.split("connect-src 'none'");
  if (parts.length !== 2) throw new Error("index.html must contain connect-src 'none' exactly once");
  return parts.join("connect-src 'self'");
}

/** Guards against DNS rebinding: a foreign name that resolves to 127.0.0.1 must not read the volume. */
function hasLocalHost({ headers, socket }: IncomingMessage): boolean {
  return ["127.0.0.1", "localhost"].some((name) => headers.host === `${name}:${socket.localPort}`);
}

async function volumeReply(volume: VolumeSource): Promise<Reply> {
  try {
    return { status: 200, type: "application/json", body: JSON.stringify(await volume()) };
  } catch (error) {
    warn((error as Error).message);
    return { status: 404 };
  }
}

async function listen(server: Server, { first, last }: PortRange): Promise<number> {
  for (let port = first; ; port++) {
    try {
      await once(server.listen(port, "127.0.0.1"), "listening");
      return (server.address() as AddressInfo).port;
    } catch (error) {
      const reason = reasonOf(error);
      if (reason === "EADDRINUSE" && port < last) continue;
      throw new UsageError("usage-port", { port: port === first ? port : `${first}-${port}`, reason });
    }
  }
}
