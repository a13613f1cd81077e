// The entry point of `kaas-orrery/lab`. lab.d.ts documents it.
import { isIPv6 } from "node:net";

import type { Lab, LabOptions } from "../lab.d.ts";
import * as check from "../lib/arguments.js";
import { ask, refuse } from "../lib/error.js";
import { sentence } from "../lib/messages.js";
import { Driver } from "./driver.ts";
import { parseFault, play } from "./faults.ts";
import { Listeners } from "./listeners.ts";
import { parseOptions } from "./options.ts";
import { type LivePage, serveLivePage } from "./page.ts";
import { run } from "./run.ts";
import { report, waitUntilStable } from "./verdict.ts";

export async function startLab(options?: LabOptions): Promise<Lab> {
  const { core, addresses, pagePort, log } = parseOptions(options);
  const driver = new Driver(core, log);
  const listeners = new Listeners(driver, addresses);
  let page: LivePage | undefined;

  const lab: Lab = {
    flavor: core.flavor() as Lab["flavor"],
    version: (core.version() ?? null) as Lab["version"],
    get topics() {
      return JSON.parse(driver.run((core) => core.topics()));
    },
    get brokers() {
      return listeners.brokers();
    },
    get addresses() {
      return lab.brokers.map(({ host, port }) => `${isIPv6(host) ? `[${host}]` : host}:${port}`);
    },
    get bootstrapServers() {
      return lab.addresses.join(",");
    },
    get pageUrl() {
      return page?.url;
    },
    coordinator: (group) => driver.run((core) => core.coordinator(check.text(group, "group"))) ?? null,
    events: () => JSON.parse(driver.run((core) => core.events())),
    scenario: (name = "lab") => JSON.parse(ask(() => driver.run((core) => core.scenario(check.text(name, "name"))))),
    async apply(steps) {
      const { text, written } = check.json(steps, "step");
      ask(() => driver.run((core) => core.apply(text)), { step: written });
      await listeners.update().catch(({ message, code }) => refuse("lab-applied-but", { reason: message }, { code }));
    },
    report: (options) => report(driver, options),
    waitUntilStable: (options) => waitUntilStable(driver, options),
    produce(rates, options) {
      const { value } = check.options(options, "options", ["value"]);
      for (const [topic, rate] of Object.entries(check.options(rates, "rates", Object.keys(rates ?? {})))) {
        check.integer(rate, topic, 0, 2 ** 32 - 1);
      }
      if (value !== undefined) check.text(value, "value");
      ask(() => driver.run((core) => core.produce(JSON.stringify(rates ?? {}), value)));
    },
    processed(record) {
      const { group, topic, partition, offset } = record ?? check.wrong(record, "record", "an object");
      if (group !== undefined) check.text(group, "group");
      if (!/^\d{1,18}$/.test(String(offset))) check.wrong(offset, "offset", "an offset");
      check.integer(partition, "partition", 0, 2 ** 31 - 1);
      driver.run((core) => core.processed(group, check.text(topic, "topic"), partition, BigInt(offset)));
    },
    async play(fault, options) {
      const { group, signal } = check.options(options, "options", ["group", "signal"]);
      if (group !== undefined) check.text(group, "group");
      await play(parseFault(fault, 0)[0], { driver, listeners, group, signal });
    },
    run: (options) => run(lab, { driver, listeners }, options),
    async close() {
      page?.close();
      await listeners.close();
      driver.close();
    },
  };

  try {
    await listeners.update();
    if (!/^(127\.|::1$)/.test(addresses.listen)) log(sentence("lab-no-authentication", { listen: addresses.listen }));
    if (pagePort !== undefined) page = await serveLivePage(lab, driver, pagePort);
    return lab;
  } catch (error) {
    await lab.close();
    throw error;
  }
}
