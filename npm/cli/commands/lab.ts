import { randomBytes } from "node:crypto";
import { Command, Option } from "commander";

import { startLab } from "../../lab/index.ts";
import { BROKERS_MAX, PORT_MAX } from "../../lab/options.ts";
import { STOP_SIGNALS } from "../../lab/run.ts";
import { TIME_MS_MAX } from "../../lab/verdict.ts";
import type { Lab, LabOptions, RunOptions } from "../../lab.d.ts";
import { SEED_MAX } from "../../lib/learn.js";
import { sentence } from "../../lib/messages.js";
import { openBrowser } from "../browser.ts";
import { printVerdict, runService, type ServiceFlags, serviceOptions, withServiceOptions } from "../lab-service.ts";
import { firstFew } from "../lists.ts";
import { print, warn } from "../output.ts";
import { collect, invalidValue, oneOf, parseDuration, parseInteger, parsePair, UsageError } from "../usage.ts";
import { type VersionFlag, versionOption } from "../version-option.ts";
import { safe } from "../words.js";
import { holds, isTaken, writeFiles } from "../write-files.ts";

interface Options extends ServiceFlags, VersionFlag {
  flavor?: string;
  brokers?: string;
  topic?: string[];
  config?: string[];
  rule?: string[];
  drill?: string;
  port?: string;
  listen?: string;
  advertise?: string;
  seed?: string;
  stallAfter?: string;
  recoverWithin?: string;
  pagePort?: string;
  page: boolean;
  open?: boolean;
  save?: string;
  verbose?: boolean;
}

const PARTITIONS_MAX = 10_000;
const SHOWN_TOPICS = 5;
const EVENT_INTERVAL_MS = 200;

export function labCommand(): Command {
  const command = new Command("lab")
    .usage("[options] [path] [-- command...]")
    .summary(sentence("help-lab"))
    .description(sentence("help-lab-details"))
    .argument("[path]", sentence("help-lab-path"))
    .argument("[command...]", sentence("help-lab-command"))
    .option("--flavor <system>", sentence("help-lab-flavor"))
    .addOption(versionOption())
    .option("--brokers <count>", sentence("help-lab-brokers"))
    .option("--topic <name:partitions>", sentence("help-lab-topic"), collect)
    .option("--config <setting=value>", sentence("help-lab-config"), collect)
    .option("--rule <rule=variant>", sentence("help-lab-rule"), collect)
    .option("--drill <seed>", sentence("help-lab-drill"))
    .option("--port <port>", sentence("help-lab-port"))
    .option("--listen <ip>", sentence("help-lab-listen"))
    .option("--advertise <host[:port]>", sentence("help-lab-advertise"))
    .option("--seed <number>", sentence("help-lab-seed"))
    .option("--page-port <port>", sentence("help-lab-page-port"))
    .option("--no-page", sentence("help-lab-no-page"))
    .addOption(new Option("--open", sentence("help-open-open")).conflicts("page"))
    .option("--save <file>", sentence("help-lab-save"))
    .option("--verbose", sentence("help-lab-verbose"))
    .option("--stall-after <time>", sentence("help-lab-stall-after"))
    .option("--recover-within <time>", sentence("help-lab-recover-within"));
  return withServiceOptions(command).action(() => run(command.args, command.opts<Options>()));
}

async function run(args: string[], options: Options): Promise<void> {
  const command = process.argv.includes("--") ? process.argv.slice(process.argv.indexOf("--") + 1) : undefined;
  const [path, ...excess] = args.slice(0, args.length - (command?.length ?? 0));
  if (excess.length > 0) throw new UsageError("lab-excess");
  const service = serviceOptions(options, command);
  const lab = await startLab({ ...labOptions(options), ...(await source(path)) });
  try {
    // Refuses a wrong condition now, and not after the experiment.
    lab.report({ failOn: service.failOn });
    if (!command && service.produce) lab.produce(service.produce, { value: service.value });
    const save = options.save === undefined ? undefined : await prepareSave(lab, options.save);
    await serve(lab, options, service).finally(save);
  } finally {
    await lab.close();
  }
}

/** Resolves when the service's run is over or, without one, when the process is told to stop. */
async function serve(lab: Lab, options: Options, service: RunOptions): Promise<void> {
  const stopped = new Promise((resolve) => {
    for (const signal of STOP_SIGNALS) process.on(signal, resolve);
  });
  const printEvents = () => {
    for (const event of options.verbose ? lab.events() : []) warn(event.text);
  };
  const hasCommand = service.command.length > 0;
  (hasCommand || options.format === "json" ? warn : print)(
    `bootstrap.servers=${lab.bootstrapServers}\n${lab.pageUrl ? `page=${lab.pageUrl}\n` : ""}`,
  );
  warn(summary(lab));
  if (lab.flavor === "kaas") warn(sentence("lab-classic-only"));
  if (!hasCommand) warn(sentence("lab-running"));
  if (options.open && lab.pageUrl) await openBrowser(lab.pageUrl);
  const timer = setInterval(printEvents, EVENT_INTERVAL_MS);
  try {
    if (hasCommand) return await runService(lab, service, options);
    await stopped;
    printVerdict(lab, service, options);
  } finally {
    clearInterval(timer);
    printEvents();
  }
}

function summary({ flavor: system, version, brokers, topics }: Lab): string {
  const flavor = version ? `${system} ${version}` : system;
  const all = Object.entries(topics).map(([name, partitions]) => `${name}:${partitions}`);
  return sentence("lab-summary", { flavor, brokers: brokers.length, topics: firstFew(all, SHOWN_TOPICS) || "-" });
}

function labOptions(options: Options): LabOptions {
  const { flavor, brokers, topic, config, rule, drill, port = "0", page, pagePort = "0" } = options;
  const { seed, stallAfter, recoverWithin } = options;
  return {
    flavor: flavor === undefined ? undefined : oneOf(flavor, "--flavor", ["kaas", "kafka"]),
    brokers: brokers === undefined ? undefined : parseInteger(brokers, "--brokers", 1, BROKERS_MAX),
    topics: topic && Object.fromEntries(topic.flatMap((list) => list.split(",")).map(parseTopic)),
    config: config && Object.fromEntries(config.map((pair) => parsePair(pair, "--config"))),
    version: options.kaasVersion,
    rules: rule && Object.fromEntries(rule.map((pair) => parsePair(pair, "--rule"))),
    drill: drill === undefined ? undefined : parseInteger(drill, "--drill", 0, SEED_MAX),
    port: parseInteger(port, "--port", 0, PORT_MAX),
    listen: options.listen,
    advertise: options.advertise,
    seed: seed === undefined ? undefined : parseInteger(seed, "--seed", 0, Number.MAX_SAFE_INTEGER),
    stallMs: stallAfter === undefined ? undefined : parseDuration(stallAfter, "--stall-after", TIME_MS_MAX),
    recoveryMs: recoverWithin === undefined ? undefined : parseDuration(recoverWithin, "--recover-within", TIME_MS_MAX),
    page: page && parseInteger(pagePort, "--page-port", 0, PORT_MAX),
    log: warn,
  };
}

function parseTopic(text: string): [string, number] {
  const [, name, count = "1"] = /^([^:]+)(?::(\d+))?$/.exec(text) ?? [];
  if (name === undefined) throw invalidValue("--topic", text, "NAME:PARTITIONS");
  return [name, parseInteger(count, "--topic", 1, PARTITIONS_MAX)];
}

async function source(path: string | undefined): Promise<LabOptions> {
  if (path === undefined) return {};
  const { loadScenarioOrVolume, loadSnapshot } = await import("../input.ts");
  const input = await loadScenarioOrVolume(path);
  return typeof input === "string" ? { scenario: input, volume: await loadSnapshot(path, input) } : { volume: input };
}

/** Fails now, and not after the experiment, if the scenario cannot be saved. Only the file written now is replaced. */
async function prepareSave(lab: Lab, path: string): Promise<() => Promise<void>> {
  const first = lab.scenario().text;
  await writeFiles([{ path, text: first }]);
  return async () => {
    const { text, complete, endsAt } = lab.scenario();
    const replaces = holds(path, first);
    if (!replaces && isTaken(path)) {
      // The experiment cannot be repeated, so its recording is kept.
      const other = `${path}.${randomBytes(4).toString("hex")}.json`;
      await writeFiles([{ path: other, text }]);
      throw new UsageError("lab-save-taken", { path: safe(path), other: safe(other) });
    }
    await writeFiles([{ path, text, replaces }]);
    warn(sentence(complete ? "lab-saved" : "lab-saved-part", { path, seconds: Math.floor(endsAt / 1000) }));
  };
}
