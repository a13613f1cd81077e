// The entry point of `kaas-orrery/lab`. lab.d.ts documents it.
import type { Lab, LabOptions } from "../lab.d.ts";
import * as check from "../lib/arguments.js";
import { ask, refuse } from "../lib/error.js";
import { Driver } from "./driver.ts";
import { HOST, Listeners } from "./listeners.ts";
import { parseOptions } from "./options.ts";
import { type LivePage, serveLivePage } from "./page.ts";

export async function startLab(options?: LabOptions): Promise<Lab> {
  const { core, port, pagePort, log } = parseOptions(options);
  const driver = new Driver(core, log);
  const listeners = new Listeners(driver, port);
  let page: LivePage | undefined;

  const lab: Lab = {
    flavor: core.flavor() as Lab["flavor"],
    get topics() {
      return JSON.parse(driver.run((core) => core.topics()));
    },
    get brokers() {
      return listeners.brokers();
    },
    get addresses() {
      return lab.brokers.map((broker) => `${HOST}:${broker.port}`);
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
    async close() {
      page?.close();
      await listeners.close();
      driver.close();
    },
  };

  try {
    await listeners.update();
    if (pagePort !== undefined) page = await serveLivePage(lab, driver, pagePort);
    return lab;
  } catch (error) {
    await lab.close();
    throw error;
  }
}
