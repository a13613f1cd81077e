// Reads an answer as its user does, from the terminal's text.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const NUMBERED_STEP = /^ {2}\d+\. (.*)\n(?: {5,6}\S.*\n)?((?: {7}.*\n)*)/gm;
/** Its text is that of its note, if it has one. */
const ONLY_STEP = /^ {2}([A-Z].*)\n((?: {4}\S.*\n)+)/gm;
const ALTERNATIVE = /^Or .*\n(?: .*\n)*/gm;

/** The steps as `{text, command}`, without alternatives. A step without a command has an empty one. */
export function printedSteps(output) {
  const main = output.replace(ALTERNATIVE, "");
  const steps = [...main.matchAll(NUMBERED_STEP), ...main.matchAll(ONLY_STEP)];
  return steps.map(([, text, lines]) => ({ text, command: lines.replace(/^ +/gm, "").trimEnd() }));
}

export function printedCommands(output) {
  return [...printedSteps(output).flatMap(({ command }) => command || []), ...inlineCommands(output)];
}

/** The calls of Kafka's scripts inside the sentences of a runbook entry. */
function inlineCommands(text) {
  const spans = [...text.matchAll(/`([^`]+)`/g)].map(([, code]) => code);
  return spans.filter((code) => code.includes(".sh --bootstrap-server"));
}

/** These need the files or the state of their own incident. */
const OF_INCIDENT = /restore\.sh|all-offsets\.csv|--reassignment-json-file|add-controller|BACKUP_DIR|resume-group\.csv/;

/** Those of all entries that `runbook()` returns which can run on any cluster, once each. */
export function runbookCommands(entries) {
  const ofStep = (step) => [...inlineCommands(stepText(step)), step.command ?? ""];
  const all = entries.flatMap(({ checks, steps }) => [...steps.flatMap(ofStep), ...checks.flatMap(inlineCommands)]);
  return [
    ...new Set(all.filter((command) => command.includes(".sh --bootstrap-server") && !OF_INCIDENT.test(command))),
  ];
}

/** The CSV files, by name, that a command with `--restore` has written. Undefined for any other command. */
export function writtenOffsets(command, cwd) {
  const directory = / --restore (\S+)/.exec(command)?.[1];
  if (!directory) return undefined;
  const names = readdirSync(join(cwd, directory)).filter((name) => name.endsWith(".csv"));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(cwd, directory, name), "utf8")]));
}

/** All sentences of a step in JSON. */
export function stepText({ warning, action, note }) {
  return [warning, action, note].filter(Boolean).join(" ");
}
