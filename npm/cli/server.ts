// The HTTP server behind `kaas-orrery open` and `cargo xtask serve`. It listens on 127.0.0.1 only.
import type { VolumeFile } from "../types.d.ts";
import { warn } from "./output.ts";
import {
  createSiteServer,
  type DataRoute,
  isRead,
  listenOnFirstFree,
  newToken,
  type PortRange,
  type Reply,
} from "./site.ts";
import { reasonOf, UsageError } from "./usage.ts";

export type VolumeSource = () => Promise<VolumeFile[]>;

/** Serves the page on the first free port and returns its URL. The volume is served behind a random token. */
export async function serve(ports: PortRange, volume?: VolumeSource): Promise<string> {
  const token = newToken();
  const server = await createSiteServer(volume && { kind: "volume", route: volumeRoute(volume, token) });
  const port = await listenOnFirstFree(server, ports).catch((error) => {
    const tried = error.port === ports.first ? error.port : `${ports.first}-${error.port}`;
    throw new UsageError("usage-port", { port: tried, reason: reasonOf(error) });
  });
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
