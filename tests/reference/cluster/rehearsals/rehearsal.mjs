// One incident on a running cluster: the user's shell, the applications, and a record of what happened.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { printedCommands, printedSteps, writtenOffsets } from "../../../support/node/printed.mjs";
import { createTopics, withAdmin } from "../admin.mjs";
import { Program, scratch, textOf, until } from "../processes.mjs";
import { keyValues } from "../toolchains.mjs";
import { Applications } from "./applications.mjs";

const NON_EMPTY_GROUP = { kafka: 68, kaas: 67 };
/** Two commit intervals of the applications. */
const COMMIT_MS = 2000;

export class Rehearsal {
  directory = mkdtempSync(join(scratch, "work-"));
  /** tests/cases/rehearsals/README.md describes the fields. */
  record = { answers: [], ran: [], guards: [], groups: {} };
  /** `{broker, startMs, endMs}` of each restart command. */
  restarts = [];
  /** An incident replaces this to act before or after a broker stops. */
  stopBroker = (_broker, stop) => stop();

  constructor(cluster, bin) {
    this.cluster = cluster;
    this.bin = bin;
    this.applications = new Applications(cluster.addresses);
    cluster.onRestart = async (broker, stop) => {
      const startMs = Date.now();
      await this.stopBroker(broker, stop);
      this.restarts.push({ broker, startMs, endMs: Date.now() });
    };
  }

  get groups() {
    return [...this.applications.groups.keys()];
  }

  admin(use) {
    return withAdmin(this.cluster, use);
  }

  async createTopic(topic, count) {
    assert.ok(await createTopics(this.cluster, [topic], count));
    this.setPartitions(topic, count);
  }

  setPartitions(topic, count) {
    this.applications.partitions.set(topic, [...Array(count).keys()]);
    this.applications.refreshProducer();
  }

  stop(groups = this.groups) {
    return Promise.all(groups.map((id) => this.applications.stop(id)));
  }

  /** Stops the consumers, and deletes the groups with their offsets as soon as they have no members. */
  async deleteGroups(groups = this.groups) {
    await this.stop(groups);
    const unlessInUse = (error) => {
      if (error.groups?.[0].errorCode !== NON_EMPTY_GROUP[this.cluster.system]) throw error;
    };
    for (const id of groups) {
      await until(
        `the deletion of ${id}`,
        () => this.admin((admin) => admin.deleteGroups([id])).catch(unlessInUse),
        1000,
      );
    }
  }

  /** Runs a command in bash, and returns its stdout. */
  async shell(command, exitCode = 0, variables = {}) {
    console.log(`$ ${command}`);
    const environment = keyValues({ PATH: this.bin + delimiter + process.env.PATH, ...variables });
    const program = new Program(["env", ...environment, "bash", "-c", `cd "$0" || exit\n${command}`, this.directory]);
    for (const stream of [program.child.stdout, program.child.stderr]) stream.pipe(process.stdout, { end: false });
    assert.equal(await program.exitCode, exitCode, `the exit code of ${command}`);
    return textOf(program.output);
  }

  async copy(name) {
    await sleep(COMMIT_MS);
    await this.shell(`kaas-orrery copy ${this.cluster.source} -o ${name}.tar.gz`);
  }

  /** Runs the product on files, which the tests can repeat without a cluster. */
  async ask(args, exitCode = 0) {
    const output = await this.shell(`kaas-orrery ${args}`, exitCode);
    this.record.answers.push({ args, exitCode });
    return output;
  }

  /**
   * Does the steps of an answer, and returns the output of their commands. It stops `groups` only if a step says
   * so, and sets only the variables that the answer explains.
   */
  async follow(answer, { groups = this.groups, beforeStep } = {}) {
    const known = Object.entries(this.cluster.variables);
    const named = Object.fromEntries(known.filter(([name]) => answer.includes(`$${name} is`)));
    assert.ok(printedCommands(answer).length > 0, "the answer has no command");
    let output = "";
    for (const { text, command } of printedSteps(answer)) {
      if (/\bstop (the|its|their) (group|consumers)/i.test(text)) await this.stop(groups);
      await beforeStep?.(text);
      if (command) output += await this.runPrinted(command, named);
    }
    return output;
  }

  async runPrinted(command, known, exitCode = 0) {
    const variables = Object.fromEntries(Object.entries(known).filter(([name]) => command.includes(`{${name}:?`)));
    const output = await this.shell(command, exitCode, variables);
    const wrote = writtenOffsets(command, this.directory);
    this.record.ran.push({ command, variables, exitCode, wrote });
    return output;
  }

  /** Records how long each guard waited, and checks that `diff` gives its verdict on the copies that it names. */
  async recordGuards(output, exitCodes) {
    assert.equal(this.restarts.length, exitCodes.length, "the number of restarts");
    const copies = this.#files()
      .filter((path) => path.endsWith(".tar.gz") && dirname(path) !== ".")
      .map((path) => ({ path, endMs: statSync(join(this.directory, path)).mtimeMs }))
      .sort((first, second) => first.endMs - second.endMs);
    for (const [index, { broker, startMs, endMs }] of this.restarts.entries()) {
      const before = copies.findLast((copy) => copy.endMs < startMs);
      const all = copies.filter(({ path }) => dirname(path) === dirname(before.path));
      const [earlier, last, exitCode] = [all[0], all.at(-1), exitCodes[index]];
      const after = all.find(({ path }) => output.includes(`${before.path} → ${path}`));
      const [secondsBefore, secondsAfter] = [startMs - earlier.endMs, last.endMs - endMs].map((ms) =>
        Math.round(ms / 1000),
      );
      this.record.guards.push({ broker, exitCode, copies: all.length, secondsBefore, secondsAfter });
      await this.ask(`diff ${before.path} ${after.path} --earlier ${earlier.path} --fail-on worse`, exitCode);
    }
  }

  /** The control: consumers that go on without the remedy must leave records unread. */
  async countWithoutSteps(groups = this.groups) {
    for (const [id, { unread }] of await this.#count(groups)) {
      assert.ok(unread > 0, `the incident did not harm ${id}`);
      this.record.groups[id] = { unreadWithoutSteps: unread };
    }
  }

  async expectAllRead(groups = this.groups) {
    for (const [id, counts] of await this.#count(groups)) {
      this.record.groups[id] = { ...this.record.groups[id], ...counts };
      assert.ok(counts.due > 0 && counts.unread === 0, `${id}: ${JSON.stringify(counts)}`);
    }
    assert.deepEqual(
      this.applications.records.filter(({ outcome }) => outcome === "failed"),
      [],
    );
  }

  #count(groups) {
    return Promise.all(groups.map(async (id) => [id, await this.applications.count(id)]));
  }

  #files() {
    return readdirSync(this.directory, { recursive: true });
  }

  /** Keeps the record, and the files that its answers read. */
  save(target) {
    rmSync(target, { recursive: true, force: true });
    mkdirSync(target, { recursive: true });
    const inputs = this.record.answers.flatMap(({ args }) => args.split(" "));
    for (const path of this.#files().filter((path) => inputs.includes(path))) {
      cpSync(join(this.directory, path), join(target, path));
    }
    writeFileSync(join(target, "rehearsal.json"), `${JSON.stringify(this.record, null, 2)}\n`);
  }

  async close() {
    await this.cluster.restarted;
    await this.stop();
    await this.applications.close();
  }

  /** Also deletes the groups and topics, for the next rehearsal on this cluster. */
  async cleanUp() {
    await this.close();
    const { groups } = await this.admin((admin) => admin.listGroups());
    await this.deleteGroups(groups.map(({ groupId }) => groupId));
    await this.admin((admin) =>
      admin.deleteTopics({ topics: [...this.applications.partitions.keys()], timeout: 30_000 }),
    );
  }
}
