// The product must still give the verdicts, commands and offsets that were rehearsed on running clusters.
import assert from "node:assert/strict";
import { cpSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { runbook } from "kaas-orrery";

import { printedCommands, runbookCommands, writtenOffsets } from "../../support/node/printed.mjs";
import { cli, folder, json, tests } from "../../support/node/project.mjs";

const CASES = "cases/rehearsals";

for (const name of readdirSync(join(tests, CASES)).filter((name) => name !== "README.md")) {
  test(`${name}: the printed commands are those that were run`, () => {
    const { answers, ran, writes = [] } = json(`${CASES}/${name}/rehearsal.json`);
    const cwd = folder();
    cpSync(join(tests, CASES, name), cwd, { recursive: true });
    const printed = name === "kafka-runbook" ? runbookCommands(runbook()) : [];
    for (const { args, exitCode } of answers) {
      const { stdout } = cli(exitCode, args.split(" "), { cwd });
      printed.push(...printedCommands(stdout));
    }
    assert.deepEqual(
      printed,
      ran.map(({ command }) => command),
      `run: cargo xtask record-kafka rehearsals ${name}\n${printed.join("\n")}`,
    );
    for (const { args, refused } of writes) {
      const [{ unavailable }] = JSON.parse(cli([0, 1], args.split(" "), { cwd }).stdout).steps;
      assert.deepEqual(
        unavailable.map(({ topic, partition }) => `${topic}-${partition}`),
        refused,
      );
    }
    for (const { command, wrote } of ran.filter(({ wrote }) => wrote)) {
      assert.equal(cli(0, command.split(" ").slice(1), { cwd }).status, 0, command);
      assert.deepEqual(writtenOffsets(command, cwd), wrote);
    }
  });
}
