// Release cases: the lab, on 127.0.0.1. Its clock is real, so times, ports, tokens and random seeds are not recorded.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";

import { commandCases, start, withoutRandomParts } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { scenarios, volume } from "./inputs.mjs";

const OPTIONS = {
  default: undefined,
  kafka: { flavor: "kafka", brokers: 2, topics: { orders: 3 }, config: { "group.max.size": 2 } },
  rules: { rules: { divisor: "alive-count" }, page: true },
  scenario: { scenario: scenarios.clients },
  volume: { volume },
  "odd drill": { drill: 1 },
  "even drill": { drill: 2 },
  "no brokers": { brokers: 0 },
  "unknown option": { colour: true },
  "unknown setting": { config: { colour: 1 } },
};

export function* cases(context) {
  const entry = context.require("kaas-orrery/lab");
  const withLab = async (options, use) => {
    const lab = await entry.startLab({ ...options, log() {} });
    try {
      return await use(lab);
    } finally {
      await lab.close();
    }
  };
  yield ["exports", () => Object.fromEntries(Object.entries(entry).map(([name, value]) => [name, typeof value]))];
  yield ["types", () => existsSync(join(context.home, context.manifest.exports["./lab"].types))];
  yield ["schema", () => context.require("kaas-orrery/scenario.schema.json").type];
  for (const [name, options] of Object.entries(OPTIONS)) yield [`start ${name}`, () => withLab(options, described)];
  for (const flavor of ["kaas", "kafka"]) {
    yield [`${flavor} ApiVersions`, () => withLab({ flavor }, apiVersions)];
    yield [
      `${flavor} unknown broker`,
      () => withLab({ flavor }, (lab) => lab.apply({ cluster: "kill", broker: "x-9" })),
    ];
  }
  yield ["shutdown", () => withLab({ flavor: "kafka" }, (lab) => shutdown(context.api, lab))];
  for (const line of [
    "lab --flavor kafka --brokers 2 --topic orders:3 --config group.max.size=2 --port 0 --page-port 0 --verbose",
    "lab volume --rule divisor=alive-count --no-page",
    "lab --drill 1",
  ]) {
    yield [line, () => served(context, line)];
  }
  yield* commandCases(context, { rejected: ["lab --brokers 65", "lab --save passes.json"] });
}

function described(lab) {
  const { flavor, topics, brokers, addresses, bootstrapServers, pageUrl } = lab;
  return {
    flavor,
    topics,
    brokers: brokers.map(({ port, ...broker }) => ({ ...broker, port: typeof port })),
    addresses: [addresses.join(" "), bootstrapServers, pageUrl ?? ""].map(withoutRandomParts),
    coordinator: lab.coordinator("orders"),
  };
}

/** The version range of each API, from a response of version 0. */
async function apiVersions({ brokers: [{ host, port }] }) {
  const socket = connect(port, host);
  socket.write(Buffer.from("0000000a00120000000000070000", "hex"));
  let frame = Buffer.alloc(0);
  for await (const chunk of socket) {
    frame = Buffer.concat([frame, chunk]);
    if (frame.length >= 4 && frame.length === 4 + frame.readInt32BE()) break;
  }
  const apis = Array.from({ length: frame.readInt32BE(10) }, (_, index) =>
    [0, 2, 4].map((offset) => frame.readInt16BE(14 + 6 * index + offset)),
  );
  return keyed(apis, 0, ([, ...versions]) => versions);
}

async function shutdown(api, lab) {
  const before = lab.coordinator("orders");
  lab.events();
  await lab.apply([{ cluster: "shutdown", broker: before }]);
  const stopped = lab.events().find(({ what }) => what === "brokerStopped");
  const { text, complete, endsAt } = lab.scenario("saved");
  const { steps, seed, ...head } = JSON.parse(text);
  return {
    coordinators: [before, lab.coordinator("orders")],
    up: lab.brokers.map(({ up }) => up),
    stopped: stopped.broker,
    saved: { head, steps: steps.map(({ at, ...step }) => step), complete, endsAt: typeof endsAt },
    replays: api.runScenario(text).ok,
  };
}

/** Stops the command once it is ready, and returns what it printed and saved. */
async function served(context, line) {
  const file = `saved-${line.length}.json`;
  const lab = start(context, `${line} --save ${file}`);
  const [exit, notices] = [once(lab, "exit"), text(lab.stderr)];
  const lines = [];
  for await (const printed of createInterface(lab.stdout)) {
    if (lines.push(withoutRandomParts(printed)) === 1) lab.kill();
  }
  const { flavor, brokers, topics, config, rules } = JSON.parse(readFileSync(join(context.directory, file), "utf8"));
  const saved = { flavor, brokers, topics, config, rules };
  return { status: (await exit)[0], lines, explains: (await notices) !== "", saved };
}
