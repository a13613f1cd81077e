// A snapshot keeps what each broker says about itself. The stand-ins print the answers of real Kafka 4.4.0 and kaas 44f5471.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests, timedVolume } from "../../support/node/project.mjs";
import { installTools, KAFKA_SCRIPTS, KUBECTL } from "../../support/node/tools.mjs";

const CASES = join(tests, "cases/guard/trials");

function copy(args, scripts, variables) {
  const [cwd, PATH] = [folder(), installTools(folder(), scripts)];
  const path = join(cwd, cli(0, ["copy", ...args, "-o", "."], { cwd, env: { PATH, ...variables } }).stdout.trim());
  const text = execFileSync("tar", ["xzOf", path, "kaas-orrery.json"], { encoding: "utf8" });
  return { path, text, manifest: JSON.parse(text) };
}

const kafka = (configs) =>
  copy(
    ["--bootstrap-server", "127.0.0.1:9"],
    { ...KAFKA_SCRIPTS, "kafka-groups.sh": "exit 127", "kafka-configs.sh": configs },
    { TABLES: join(tests, "cases/clusters/healthy"), CONFIGS: join(CASES, "configs.txt") },
  );

test("a changed setting of a broker stops the gate until it is accepted by name", () => {
  const before = kafka('sed "s/ssl.key.password=null/ssl.key.password=s3cret/" "$CONFIGS"');
  assert.equal(before.manifest.brokerSettings[1]["log.retention.hours"], "168");
  assert.doesNotMatch(before.text, /s3cret|ssl\.key\.password/);
  const after = kafka('sed "s/127.0.0.1:39111/secret-host:1/; s/^  num\\./  new./" "$CONFIGS"');
  const diff = (exit, ...flags) => cli(exit, ["diff", before.path, after.path, "--all", ...flags]).stdout;
  assert.match(diff(1), /advertised\.listeners went from .* to CLIENT:\/\/secret-host:1/);
  assert.doesNotMatch(diff(1, "--redact", "--format=json"), /secret-host|39111/);
  assert.match(diff(0, "--ignore", "setting=*listeners"), /come with the version.*new\.io\.threads/);
});

test("a snapshot has no password of a URL", () => {
  const { text, manifest } = kafka('sed "s|endpoint.url=null|endpoint.url=https://me:s3cret@sso/token|" "$CONFIGS"');
  assert.equal(manifest.brokerSettings[1]["sasl.oauthbearer.token.endpoint.url"], "https://me:[hidden]@sso/token");
  assert.doesNotMatch(text, /s3cret/);
});

test("an upgrade is only named, and only a shorter retention is said to cut replicas", () => {
  const run = (version, hours) =>
    kafka(
      `sed "s/log.retention.hours=168/log.retention.hours=${hours}/; s/ num.io.threads=8/ inter.broker.protocol.version=${version}/" "$CONFIGS"`,
    ).path;
  const before = run("3.8-IV0", 168);
  assert.match(cli(0, ["diff", before, run("3.9-IV0", 168), "--all"]).stdout, /inter\.broker\.protocol\.version/);
  assert.match(cli(1, ["diff", before, run("3.8-IV0", 1)]).stdout, /on brokers 1.*shorter retention/s);
  assert.doesNotMatch(cli(1, ["diff", before, run("3.8-IV0", 200)]).stdout, /shorter retention/);
});

test("a broker that no longer answers is named, and a missing permission is a limit", () => {
  const [denied, whole] = [kafka("echo 'All configs for broker 1 are:'; exit 1"), kafka('cat "$CONFIGS"')];
  const cut = kafka('sed "/^All configs for broker 2/q" "$CONFIGS"; exit 1');
  assert.equal(denied.manifest.brokerSettings, undefined);
  assert.match(cli(0, ["diff", denied.path, whole.path]).stdout, /Not checked: the brokers' own settings/);
  assert.match(cli(2, ["diff", whole.path, cut.path]).stdout, /^Cannot tell: broker 2 .*\[settings-unread\]/s);
  assert.match(
    cli(0, ["diff", cut.path, kafka('cat "$CONFIGS"').path]).stdout,
    /Not checked: the brokers' own settings/,
  );
});

test("a kaas broker without heartbeats is a problem in every command", () => {
  const timeout = `case $6 in prod-kaas-2.headless.kafka.svc.cluster.local) age=18204 ;; *) age=73 ;; esac
    printf '{"status":"ok","listeners":["plain"],"controller_epoch":99,"heartbeat_age_ms":%s,"assignment_version":3}' $age`;
  const variables = { KAAS_DATA_DIR: timedVolume(), KAAS_HEADLESS_SVC: "headless", KAAS_NAMESPACE: "kafka" };
  const { path, manifest } = copy(["--release", "prod"], { kubectl: KUBECTL, timeout }, variables);
  assert.deepEqual(manifest.healthz["kaas-0"], { controller_epoch: 99, heartbeat_age_ms: 73, assignment_version: 3 });
  const real = join(CASES, "no-heartbeats.snapshot.tar.gz");
  for (const args of [
    ["analyze", path],
    ["analyze", real],
    ["diagnose", real],
    ["plan", real, "--restart=all"],
  ])
    assert.match(cli(1, args).stdout, /kaas-2 has had no heartbeat.*\[broker-without-heartbeats\]/, args.join(" "));
  assert.match(cli(1, ["analyze", real]).stdout, /Restart the controller, kaas-0\..*delete pod prod-kaas-0/s);
});
