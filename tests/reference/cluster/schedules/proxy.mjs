// Stands between the consumers and a coordinator. It notes each request, and delays the responses to commits.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

export const API = { OffsetCommit: 8, JoinGroup: 11, Heartbeat: 12, ConsumerGroupHeartbeat: 68 };

/**
 * Forwards `port` to `target` on 127.0.0.1. Each request is added to `requests` as `{at, api, clientId}`.
 * As in Kafka, a connection's responses keep their order, so a late one also delays those after it.
 */
export async function startProxy({ port, target, requests, commitDelayOf }) {
  const server = createServer({ noDelay: true }, (client) => {
    const broker = connect({ host: "127.0.0.1", port: target, noDelay: true });
    const delays = new Map();
    let responses = Promise.resolve();
    forEachFrame(client, (frame) => {
      const api = frame.readInt16BE(4);
      const clientId = frame.toString("utf8", 14, 14 + frame.readInt16BE(12));
      requests.push({ at: Date.now(), api, clientId });
      if (api === API.OffsetCommit) delays.set(frame.readInt32BE(8), commitDelayOf(clientId));
      broker.write(frame);
    });
    forEachFrame(broker, (frame) => {
      const delay = delays.get(frame.readInt32BE(4));
      responses = Promise.all([responses, delay && sleep(delay)]).then(() => client.write(frame));
    });
    // An error is followed by the close.
    for (const socket of [client, broker]) socket.on("error", () => {});
    client.on("close", () => broker.end());
    broker.on("close", () => responses.then(() => client.destroy()));
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return server;
}

function forEachFrame(socket, handle) {
  let buffer = Buffer.alloc(0);
  socket.on("data", (chunk) => {
    buffer = Buffer.concat([buffer, chunk]);
    while (buffer.length >= 4 && buffer.length >= 4 + buffer.readInt32BE()) {
      const end = 4 + buffer.readInt32BE();
      handle(buffer.subarray(0, end));
      buffer = buffer.subarray(end);
    }
  });
}
