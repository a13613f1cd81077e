// The lab's sockets, page server and command.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { connect } from "node:net";
import { join } from "node:path";
import { describe, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { startLab } from "kaas-orrery/lab";

import { labWithClients } from "../../support/node/kafka.mjs";
import { cli, folder, home, tests } from "../../support/node/project.mjs";

const SAMPLES = join(tests, "../fuzz/corpus/lab");
const [API_VERSIONS] = samples("01-ApiVersions.frames");

function split(bytes) {
  const frames = [];
  for (let at = 0; at + 4 <= bytes.length; at += 4 + bytes.readUInt32BE(at)) {
    frames.push(bytes.subarray(at, at + 4 + bytes.readUInt32BE(at)));
  }
  return frames;
}

/** One request for each version of an API. Its correlation id is the version. */
function samples(file) {
  return split(readFileSync(join(SAMPLES, file)));
}

async function dial({ port, host }) {
  const socket = connect(port, host);
  await once(socket, "connect");
  return socket;
}

/** Sends the requests at once, and returns the correlation ids of the responses. */
async function exchange(socket, requests) {
  socket.write(Buffer.concat(requests));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (split(bytes)[requests.length - 1]?.length >= 8) break;
  }
  return split(bytes).map((frame) => frame.readInt32BE(4));
}

async function status(url, options = {}, body = undefined) {
  const [response] = await once(request(url, { agent: false, ...options }).end(body), "response");
  return response.resume().statusCode;
}

describe("sockets", { concurrency: true, timeout: 120_000 }, () => {
  test("responses keep their order behind a waiting request, and beyond the write buffer", async (t) => {
    const { lab } = await labWithClients(t, { brokers: 1 });
    const requests = [samples("09-Fetch.frames")[0], ...Array(5000).fill(API_VERSIONS)];
    assert.deepEqual(await exchange(await dial(lab.brokers[0]), requests), [4, ...Array(5000).fill(0)]);
  });

  for (const [kind, hex, reason] of [
    ["malformed", "0000000e000300010000000000007fffffff", /Metadata v1: malformed/],
    ["oversized", "7fffffff", /2,147,483,647 bytes exceeds the limit/],
    ["stalled", "0000001000", /incomplete after 10 s/],
  ]) {
    test(`a frame that is ${kind} closes only its connection, with a logged reason`, async (t) => {
      const { lab, logs } = await labWithClients(t);
      const [bad, good] = [await dial(lab.brokers[0]), await dial(lab.brokers[0])];
      assert.deepEqual(await exchange(bad, [Buffer.from(hex, "hex")]), []);
      assert.match(logs.join("\n"), reason);
      assert.deepEqual(await exchange(good, [API_VERSIONS]), [0]);
    });
  }
});

test("a killed broker refuses connections, and returns on the same port", async (t) => {
  const { lab } = await labWithClients(t);
  const broker = lab.brokers[1];
  const socket = await dial(broker);
  socket.write(API_VERSIONS);
  await once(socket, "data");
  await Promise.all([once(socket, "close"), lab.apply({ cluster: "kill", broker: broker.id })]);
  await assert.rejects(dial(broker), { code: "ECONNREFUSED" });
  await lab.apply([
    { cluster: "restart", broker: broker.id },
    { cluster: "add", broker: "kaas-3" },
  ]);
  for (const target of [broker, lab.brokers[3]])
    assert.deepEqual(await exchange(await dial(target), [API_VERSIONS]), [0]);
  await lab.close();
  await assert.rejects(dial(broker), { code: "ECONNREFUSED" });
  assert.throws(() => lab.events(), { code: "lab-is-closed" });
});

test("a port that was taken during an outage does not keep other brokers from restarting", async (t) => {
  const { lab } = await labWithClients(t);
  const [, taken, free] = lab.brokers;
  const both = (cluster) => lab.apply([taken, free].map(({ id }) => ({ cluster, broker: id })));
  await both("kill");
  await labWithClients(t, { brokers: 1, port: taken.port });
  await assert.rejects(both("restart"), { code: "lab-port-busy", message: /^the step was applied, but port/ });
  assert.deepEqual(await exchange(await dial(free), [API_VERSIONS]), [0]);
});

test("no length at any position of any request grows the Wasm memory", async () => {
  const { Lab, moduleMemory } = await import(new URL("lab-glue.js", import.meta.resolve("kaas-orrery/lab")));
  const core = new Lab('{"flavor": "kafka", "brokers": 1}');
  const before = moduleMemory().buffer.byteLength;
  let [id, closed] = [0, 0];
  const sockets = { send() {}, flush() {}, log() {}, end: () => closed++ };
  const files = readdirSync(SAMPLES).filter((name) => name.endsWith(".frames"));
  for (const frame of files.map(samples).flatMap((frames) => [frames[0], frames.at(-1)])) {
    for (let at = 12; at < frame.length; at++) {
      for (const length of ["04000000", "ffffffff07"]) {
        const damaged = Buffer.from(frame);
        damaged.write(length, at, "hex");
        core.connect(++id, "kafka-0");
        core.receive(id, damaged);
        core.disconnect(id);
        core.drain(sockets);
      }
    }
  }
  core.free();
  assert.ok(closed > 1000, `${closed} of ${id}`);
  assert.ok(moduleMemory().buffer.byteLength - before < 2 ** 25);
});

test("the page reaches the lab only with its token, host and origin", async (t) => {
  const { lab } = await labWithClients(t, { page: true });
  const base = lab.pageUrl.replace("#lab=", "lab/");
  const kill = (url, headers) =>
    status(`${url}/steps`, { method: "POST", headers }, '{"cluster": "kill", "broker": "kaas-1"}');
  assert.equal(await status(`${base}0/initial`), 404);
  assert.equal(await status(`${base}/initial`, { headers: { host: "other.test" } }), 403);
  assert.equal(await kill(`${base}0`), 405);
  assert.equal(await kill(base, { origin: "http://other.test" }), 403);
  assert.equal(await status(`${base}/steps`, { method: "POST" }, "{"), 400);
  assert.ok(lab.brokers[1].up);
  assert.equal(await kill(base), 200);
  assert.ok(!lab.brokers[1].up);
});

test("invalid options and a busy port get clear errors", async (t) => {
  const { port } = (await labWithClients(t)).lab.brokers[0];
  for (const [options, message] of [
    [{ port }, new RegExp(`port ${port}, for kaas-0, is already in use`)],
    [{ page: port }, /for the page, is already in use/],
    [{ flavor: "redpanda" }, /"kaas" or "kafka"/],
    [{ brokers: 0 }, /brokers/],
    [{ topics: ["orders"] }, /topics/],
    [{ topics: { "a b": 1 } }, /not a valid topic name/],
    [{ topics: { orders: 0 } }, /topics\.orders/],
    [{ rules: { sweep: "never" } }, /rules\.sweep/],
    [{ flavor: "kafka", rules: { sweep: "none" } }, /only in the flavor kaas/],
    [{ config: { "group.max.size": 2 } }, /"group.max.size" exists only in the flavor kafka/],
    [{ flavor: "kafka", config: { "log.dirs": "x" } }, /no setting "log.dirs";.* min.insync.replicas/],
    [{ port: 65535 }, /no port is left for kaas-1|port 65535, for kaas-0, is already in use/],
    [{ scenario: "lab.json" }, /not a path; read it with readFile/],
    [{ volume: "volume.tar" }, /not a path; read it with readVolume/],
    [{ scenario: "{" }, /scenario/],
    [{ volume: [] }, /assignment\.json/],
    [{ host: "localhost" }, /host/],
  ]) {
    await assert.rejects(
      startLab(options).then((lab) => lab.close()),
      { name: "OrreryError", message },
    );
  }
  const busy = cli(2, ["lab", "--port", `${port}`], { timeout: 60_000 });
  assert.deepEqual([busy.status, busy.stdout], [2, ""]);
  assert.match(busy.stderr, /already in use/);
  assert.match(cli(2, ["lab", "--no-page", "--open"], { timeout: 60_000 }).stderr, /--open.*--no-page/);
});

test("the command serves a volume, and on exit saves a scenario that replays", { timeout: 120_000 }, async (t) => {
  const file = join(folder(), "故障 演练.json");
  const args = ["lab", join(tests, "snapshots/mid-rollout.tar"), "--topic", "extra:2", "--save", file];
  const child = spawn(process.execPath, [join(home, "dist/cli.js"), ...args]);
  t.after(() => child.kill("SIGKILL"));
  const [output] = await once(child.stdout.setEncoding("utf8"), "data");
  assert.match(output, /^bootstrap\.servers=(127\.0\.0\.1:\d+,?)+\npage=http:\/\/127\.0\.0\.1:\d+\/#lab=\w{32}\n$/);
  const socket = await dial({ host: "127.0.0.1", port: Number(/:(\d+)/.exec(output)[1]) });
  assert.deepEqual(await exchange(socket, samples("21-ListGroups.frames").slice(0, 2)), [0, 1]);
  child.kill("SIGINT");
  assert.deepEqual(await once(child, "exit"), [0, null]);
  assert.match(cli(2, args, { timeout: 60_000 }).stderr, /exists, and is not replaced/);
  assert.match(readFileSync(file, "utf8"), /"extra".*"ListGroups".*"response"/s);
  assert.equal(cli(0, ["run", file]).status, 0);
});

test("--save keeps a file's mode, and a file that has appeared meanwhile", { timeout: 120_000 }, async (t) => {
  const cwd = folder();
  const file = join(cwd, "run.json");
  const run = async (meanwhile) => {
    const child = spawn(process.execPath, [join(home, "dist/cli.js"), "lab", "--no-page", "--save", file]);
    t.after(() => child.kill("SIGKILL"));
    await once(child.stdout, "data");
    meanwhile();
    child.kill("SIGINT");
    return (await once(child, "exit"))[0];
  };
  writeFileSync(file, "", { mode: 0o600 });
  assert.equal(await run(() => {}), 0);
  assert.equal(statSync(file).mode & 0o777, 0o600);
  rmSync(file);
  assert.equal(await run(() => writeFileSync(file, "another's")), 2);
  assert.equal(readFileSync(file, "utf8"), "another's");
  const [other] = readdirSync(cwd).filter((name) => name !== "run.json");
  cli(0, ["run", other], { cwd });
});

test("a drill logs its task and takes no cluster options", async (t) => {
  assert.match((await labWithClients(t, { drill: 1 })).logs.join(), /kafka-consumer-groups/);
  await assert.rejects(startLab({ drill: 1, brokers: 2 }), { code: "lab-drill-option" });
});

test("a timed fault ends when its signal aborts or the lab is closed", { timeout: 120_000 }, async (t) => {
  const { lab } = await labWithClients(t, {});
  const reason = new Error("cancelled");
  await assert.rejects(lab.play("wait 1h", { signal: AbortSignal.abort(reason) }), reason);

  const cancel = new AbortController();
  const cancelled = assert.rejects(lab.play("wait 1h", { signal: cancel.signal }), reason);
  await setImmediate();
  cancel.abort(reason);
  await cancelled;

  const closed = assert.rejects(lab.play("wait 1h"), { code: "lab-is-closed" });
  await setImmediate();
  await Promise.all([lab.close(), closed]);
});
