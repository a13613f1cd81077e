// Checks the types of startLab's options. The core checks their values.
import type { LabOptions } from "../lab.d.ts";
import * as check from "../lib/arguments.js";
import { ask, refuse } from "../lib/error.js";
import { SEED_MAX } from "../lib/learn.js";
import { filesOf } from "../lib/scenarios.js";
import { Core } from "./module.ts";

const CLUSTER = ["flavor", "brokers", "topics", "config", "rules", "scenario", "volume"] as const;
const NAMES = [...CLUSTER, "drill", "port", "page", "log"];
export const PORT_MAX = 65535;
export const BROKERS_MAX = 64;

export function parseOptions(given: unknown) {
  const options: LabOptions = check.options(given, "options", NAMES);
  const { port = 0, page = false, log = (line: string) => console.error(`kaas-orrery lab: ${line}`) } = options;
  if (typeof log !== "function") check.wrong(log, "log", "a function");
  check.integer(port, "port", 0, PORT_MAX);
  const pagePort: number = typeof page === "boolean" ? 0 : check.integer(page, "page", 0, PORT_MAX);
  const create = options.drill === undefined ? createCore : createDrill;
  return { core: create(options), port, pagePort: page === false ? undefined : pagePort, log };
}

function createDrill(options: LabOptions): Core {
  const name = CLUSTER.find((name) => options[name] !== undefined);
  if (name !== undefined) refuse("lab-drill-option", { name });
  return ask(() => Core.withDrill(check.integer(options.drill, "drill", 0, SEED_MAX)));
}

function createCore({ flavor, brokers, topics, config, rules, scenario, volume }: LabOptions): Core {
  if (![undefined, "kaas", "kafka"].includes(flavor)) check.wrong(flavor, "flavor", '"kaas" or "kafka"');
  if (brokers !== undefined) check.integer(brokers, "brokers", 1, BROKERS_MAX);
  for (const [name, value] of Object.entries({ topics, config, rules })) {
    check.options(value, name, Object.keys(value ?? {}));
  }
  if (isPath(scenario)) refuse("lab-not-content", { name: "scenario", reader: "readFile" });
  if (isPath(volume)) refuse("lab-not-content", { name: "volume", reader: "readVolume" });
  const cluster = check.json({ flavor, brokers, topics, config, rules }, "options").text;
  const { text, written } = check.optionalJson(scenario, "scenario", "JSON text or an object");
  const volumeFiles = volume === undefined ? undefined : check.volume(volume, "volume").files;
  const files = text === undefined ? volumeFiles : filesOf(text, volume);
  return ask(() => new Core(cluster, text, files), { scenario: written });
}

function isPath(value: unknown): boolean {
  return typeof value === "string" && /^[^{]+$/.test(value);
}
