// The HTTP server behind `kaas-orrery open` and `cargo xtask serve`. It listens on 127.0.0.1 only.
import { once } from "node:events";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { VolumeFile } from "../types.d.ts";
import { warn } from "./output.ts";
import { createSiteServer, type DataRoute, isRead, newToken, type Reply } from "./site.ts";
import { reasonOf, UsageError } from "./usage.ts";

/** Inclusive. Port 0 lets the system choose. */
export interface PortRange {
  first: number;
  last: number;
}

export type VolumeSource = () => Promise<VolumeFile[]>;

/** Serves the page on the first free port and returns its URL. The volume is served behind a random token. */
export async function serve(ports: PortRange, volume?: VolumeSource): Promise<string> {
  const token = newToken();
  const server = await createSiteServer(volume && { kind: "volume", route: volumeRoute(volume, token) });
  const port = await listen(server, ports);
  return `http://127.0.0.1:${port}/${volume === undefined ? "" : `#volume=${token}`}`;
}

function volumeRoute(volume: VolumeSource, token: string): DataRoute {
  return async (request, path) => (isRead(request) && path === `/volume/${token}` ? volumeReply(volume) : undefined);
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
