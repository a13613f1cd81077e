// Runs the package's command in the directory of the inputs.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { runCommand, runInProcess } from "../support/command.mjs";
import { home as tested } from "../support/project.mjs";

export const CHINESE = /\p{Script=Han}/u;
export const MARKDOWN = /^# /;
export const ANY = /\S/;

export const whole = (result) => result;

/**
 * One case per command line, with its exit code. `text` gives a pattern for stdout. `documents` gives the part of each
 * JSON document to record, and its lines get `--format json`. `rejected` lists lines that are errors.
 */
export function* commandCases(context, { text = {}, documents = {}, rejected = [] }) {
  for (const [line, pattern] of Object.entries(text)) {
    yield [line, () => run(context, line, (stdout) => ({ matches: pattern.test(stdout) }))];
  }
  for (const [line, select] of Object.entries(documents)) {
    const texts = (stdout) => (line.startsWith("run ") ? stdout.split("\n") : [stdout]).filter(Boolean);
    const observe = (stdout) => ({ json: texts(stdout).map((text) => select(JSON.parse(text))) });
    yield [`${line} --format json`, () => run(context, `${line} --format json`, observe)];
  }
  for (const line of rejected) {
    yield [line, () => run(context, line, (stdout, stderr) => ({ stdout, explains: stderr !== "" }))];
  }
}

/** The exit code, and what `observe` makes of stdout and stderr. `-` reads the file of a word `<FILE`, or volume.tar. */
export function run(context, line, observe) {
  const file = /<(\S+)/.exec(line)?.[1] ?? "volume.tar";
  const [executable, ...args] = argumentsOf(context, line.replace(/<\S+/, ""));
  const input = args.includes("-") ? readFileSync(join(context.directory, file)) : undefined;
  // The build of a release is recorded as users ran it.
  const call = context.home === tested ? runCommand : runInProcess;
  const { status, stdout, stderr } = call(executable, args, { cwd: context.directory, input });
  return { status, ...observe(stdout, stderr) };
}

/** Starts a command that runs until it is stopped. `words` are further arguments, which may contain spaces. */
export function start(context, line, ...words) {
  return spawn(process.execPath, [...argumentsOf(context, line), ...words], { cwd: context.directory });
}

export function withoutRandomParts(addresses) {
  return addresses.replace(/:\d+/g, ":PORT").replace(/[0-9a-f]{32}/, "TOKEN");
}

function argumentsOf({ home, manifest }, line) {
  return [join(home, manifest.bin["kaas-orrery"]), ...line.split(" ").filter(Boolean)];
}
