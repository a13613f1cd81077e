// An HTTP server for the page, shared by `kaas-orrery open`, the lab and `cargo xtask serve`.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { lookup } from "mrmime";

/** Answers the page's requests for data, and returns undefined for any other request. */
export type DataRoute = (request: IncomingMessage, path: string) => Promise<Reply | undefined>;

export interface DataSource {
  /** Tells the page what its server has, in the attribute `data-serves`. */
  kind: "volume" | "lab";
  route: DataRoute;
}

export interface Reply {
  status: number;
  type?: string;
  body?: string | Buffer;
}

/** Inclusive. Port 0 lets the system choose. */
export interface PortRange {
  first: number;
  last: number;
}

const SITE = fileURLToPath(new URL("./site/", import.meta.url));
const HEADERS = {
  "cache-control": "no-store",
  "content-security-policy": "frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

/** A secret for the path of a data route. */
export function newToken(): string {
  return randomBytes(16).toString("hex");
}

/** Returns a server that does not listen yet. Without a data source, the page cannot send requests. */
export async function createSiteServer(data?: DataSource, directory = SITE): Promise<Server> {
  const site = await loadSite(directory, data?.kind);

  async function route(request: IncomingMessage): Promise<Reply> {
    if (!hasLocalHost(request)) return { status: 403 };
    const path = request.url?.split("?")[0] ?? "/";
    const file = site.get(path === "/" ? "/index.html" : path) ?? { status: 404 };
    return (await data?.route(request, path)) ?? (isRead(request) ? file : { status: 405 });
  }

  return createServer(async (request, response) => {
    const { status, type = "text/plain", body } = await route(request);
    const charset = type.startsWith("text/") ? "; charset=utf-8" : "";
    response.writeHead(status, { ...HEADERS, "content-type": type + charset }).end(body);
  });
}

/** Listens on 127.0.0.1 and returns the port. An error has the last port that was tried in `port`. */
export async function listenOnFirstFree(server: Server, { first, last }: PortRange): Promise<number> {
  for (let port = first; ; port++) {
    try {
      await once(server.listen(port, "127.0.0.1"), "listening");
      return (server.address() as AddressInfo).port;
    } catch (error) {
      const failure = error as NodeJS.ErrnoException;
      if (failure.code !== "EADDRINUSE" || port >= last) throw Object.assign(failure, { port });
    }
  }
}

export function isRead({ method }: IncomingMessage): boolean {
  return method === "GET" || method === "HEAD";
}

/** Loads the site into memory, so that no request path ever reaches the file system. */
async function loadSite(directory: string, kind?: DataSource["kind"]): Promise<Map<string, Reply>> {
  const site = new Map<string, Reply>();
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    if (entry.isDirectory()) continue;
    const file = join(entry.parentPath, entry.name);
    const path = `/${relative(directory, file).replaceAll("\\", "/")}`;
    const content = await readFile(file);
    const body =
      kind && path === "/index.html"
        ? allowOwnOrigin(content.toString()).replace("<html", `<html data-serves="${kind}"`)
        : content;
    site.set(path, { status: 200, type: lookup(path) ?? "application/octet-stream", body });
  }
  return site;
}

/** Relaxes the content security policy just enough for the page to fetch the data. */
function allowOwnOrigin(html: string): string {
  const parts = html.split("connect-src 'none'");
  if (parts.length !== 2) throw new Error("index.html must contain connect-src 'none' exactly once");
  return parts.join("connect-src 'self'");
}

/** Guards against DNS rebinding: a foreign name that resolves to 127.0.0.1 must not read the data. */
function hasLocalHost({ headers, socket }: IncomingMessage): boolean {
  return ["127.0.0.1", "localhost"].some((name) => headers.host === `${name}:${socket.localPort}`);
}
