// Variations of the snapshots in cases/safe, each of which a weaker rule would pass.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { edited, inJson } from "../../support/node/faults.mjs";
import { cli, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/safe");
const answer = (exit, ...args) => JSON.parse(cli(exit, [...args, "--format=json"], { cwd }).stdout).answer;
const withManifest = (path, edit) => edited(`safe/${path}.tar.gz`, inJson("kaas-orrery.json", edit));
const commands = ({ steps }) => steps.map(({ command }) => command).join("\n");

test("neither a few new settings nor any new IP address pass for an upgrade or a new node", () => {
  const listeners = (ip) => `PLAINTEXT://log-2.example.test:9092,OUTSIDE://${ip}:31402`;
  for (const [name, edit] of Object.entries({
    "two added": ({ 2: own }) => Object.assign(own, { "acme.one": "1", "acme.two": "2" }),
    "two removed": ({ 2: own }) => delete own["ssl.client.auth"] && delete own["min.insync.replicas"],
    "another broker's address": (all) => {
      for (const id of [1, 2]) all[id]["advertised.listeners"] = listeners("198.51.100.9");
    },
    "a URL": ({ 2: own }) => Object.assign(own, { "sasl.oauthbearer.jwks.endpoint.url": "https://10.9.9.9:8443" }),
  })) {
    const before = withManifest("gate/node-ip/before", ({ brokerSettings: all }) => {
      all[1]["advertised.listeners"] = listeners("198.51.100.9");
      all[2]["sasl.oauthbearer.jwks.endpoint.url"] = "https://10.0.0.1:8443";
    });
    const after = withManifest("gate/node-ip/after", ({ brokerSettings: all }) => {
      all[1]["advertised.listeners"] = listeners("198.51.100.9");
      all[2]["sasl.oauthbearer.jwks.endpoint.url"] = "https://10.0.0.1:8443";
      edit(all);
    });
    assert.deepEqual(answer(1, "diff", before, after).harms[0].kinds, ["setting-changed"], name);
  }
});

test("a series keeps the rebuild after a retention was put back, and knows the earlier pace", () => {
  const restored = withManifest("kafka/retention/changed", ({ brokerSettings }) => {
    brokerSettings[1]["log.retention.hours"] = "168";
  });
  const series = ["kafka/retention/before.tar.gz", "kafka/retention/changed.tar.gz", restored];
  assert.match(commands(answer(1, "diff", ...series)), /BACKUP_DIR/);
  const quota = ["earlier", "before", "after"].map((name) => `kafka/quota/${name}.tar.gz`);
  assert.deepEqual(answer(2, "diff", ...quota).harms[0].kinds, ["writes-collapsed"]);
});

test("brokers that no longer answer do not pass as a blocked port", () => {
  for (const kept of [[], ["kaas-0"]]) {
    const silent = withManifest("heartbeats/kaas/after-failover", (manifest) => {
      manifest.healthz = Object.fromEntries(kept.map((id) => [id, manifest.healthz[id]]));
    });
    cli(2, ["diff", "heartbeats/kaas/before-failover.tar.gz", silent, "--ignore", "code=offsets-at-risk"], { cwd });
  }
});

test("one snapshot names a dead address, and advises no election", () => {
  const { stdout } = cli([0, 2], ["analyze", "kafka/wrong-port/after.tar.gz"], { cwd });
  assert.match(stdout, /127\.0\.0\.1:39499/);
  assert.doesNotMatch(stdout, /leader-election/);
});
