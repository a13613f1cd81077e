// Checks the types of startLab's options. The core checks their values.
import { randomInt } from "node:crypto";
import { isIP } from "node:net";

import type { LabOptions } from "../lab.d.ts";
import * as check from "../lib/arguments.js";
import { ask, refuse } from "../lib/error.js";
import { KAAS_VERSIONS } from "../lib/kaas-versions.js";
import { SEED_MAX } from "../lib/learn.js";
import { filesOf } from "../lib/scenarios.js";
import { type Addresses, LOOPBACK } from "./listeners.ts";
import { Core } from "./module.ts";
import { TIME_MS_MAX } from "./verdict.ts";

const CLUSTER = [
  "flavor",
  "brokers",
  "topics",
  "config",
  "version",
  "rules",
  "scenario",
  "volume",
  "seed",
  "stallMs",
  "recoveryMs",
] as const;
const NAMES = [...CLUSTER, "drill", "port", "listen", "advertise", "page", "log"];
export const PORT_MAX = 65535;
export const BROKERS_MAX = 64;

export function parseOptions(given: unknown) {
  const options: LabOptions = check.options(given, "options", NAMES);
  const { page = false, log = (line: string) => console.error(`kaas-orrery lab: ${line}`) } = options;
  if (typeof log !== "function") check.wrong(log, "log", "a function");
  const addresses = parseAddresses(options);
  const pagePort: number = typeof page === "boolean" ? 0 : check.integer(page, "page", 0, PORT_MAX);
  const create = options.drill === undefined ? createCore : createDrill;
  return { core: create(options), addresses, pagePort: page === false ? undefined : pagePort, log };
}

function parseAddresses({ port = 0, listen = LOOPBACK, advertise }: LabOptions): Addresses {
  check.integer(port, "port", 0, PORT_MAX);
  if (isIP(check.text(listen, "listen")) === 0) check.wrong(listen, "listen", "an IP address");
  if (advertise === undefined) {
    if (listen === "0.0.0.0" || /^[0:]+$/.test(listen)) refuse("lab-needs-advertise", { listen });
    return { listen, firstPort: port, host: listen, portShift: 0 };
  }
  const [, name, ipv6, first] =
    /^(?:([\w.-]{1,253})|\[([\da-f:.]+)\])(?::(\d+))?$/i.exec(check.text(advertise, "advertise")) ?? [];
  if (!(name ?? ipv6)) check.wrong(advertise, "advertise", "HOST or HOST:PORT");
  if (first !== undefined && port === 0) refuse("lab-needs-port", {});
  const portShift =
    first === undefined ? 0 : check.integer(Number(first), "advertise", 1, PORT_MAX - BROKERS_MAX) - port;
  return { listen, firstPort: port, host: name ?? ipv6, portShift };
}

function createDrill(options: LabOptions): Core {
  const name = CLUSTER.find((name) => options[name] !== undefined);
  if (name !== undefined) refuse("lab-drill-option", { name });
  return ask(() => Core.withDrill(check.integer(options.drill, "drill", 0, SEED_MAX)));
}

function createCore(options: LabOptions): Core {
  const {
    flavor,
    brokers,
    topics,
    config,
    version,
    rules,
    scenario,
    volume,
    seed = randomInt(2 ** 32),
    stallMs,
    recoveryMs,
  } = options;
  check.integer(seed, "seed", 0, Number.MAX_SAFE_INTEGER);
  const limits = { stallMs, recoveryMs };
  for (const [name, ms] of Object.entries(limits)) {
    if (ms !== undefined) check.integer(ms, name, 1, TIME_MS_MAX);
  }
  if (![undefined, "kaas", "kafka"].includes(flavor)) check.wrong(flavor, "flavor", '"kaas" or "kafka"');
  if (![undefined, ...KAAS_VERSIONS].includes(version)) check.wrong(version, "version", KAAS_VERSIONS.join(" | "));
  if (brokers !== undefined) check.integer(brokers, "brokers", 1, BROKERS_MAX);
  for (const [name, value] of Object.entries({ topics, config, rules })) {
    check.options(value, name, Object.keys(value ?? {}));
  }
  if (isPath(scenario)) refuse("lab-not-content", { name: "scenario", reader: "readFile" });
  if (isPath(volume)) refuse("lab-not-content", { name: "volume", reader: "readVolume" });
  const cluster = check.json({ flavor, brokers, topics, config, version, rules, seed, limits }, "options").text;
  const { text, written } = check.optionalJson(scenario, "scenario", "JSON text or an object");
  const volumeFiles = volume === undefined ? undefined : check.volume(volume, "volume").files;
  const files = text === undefined ? volumeFiles : filesOf(text, volume);
  return ask(() => new Core(cluster, text, files), { scenario: written });
}

function isPath(value: unknown): boolean {
  return typeof value === "string" && /^[^{]+$/.test(value);
}
