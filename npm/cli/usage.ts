// Options that several commands share, and checks of option values.
//
// Values are checked when a command uses them, not by commander's `choices`: only the last value of a repeated option
// counts, and --help works beside any value.
import { type Command, Option } from "commander";
import { closest } from "fastest-levenshtein";

import { parseBrokers, splitNames } from "../lib/internal.js";
import { sentence } from "../lib/messages.js";
import { anyModule } from "../lib/modules.js";
import { safe } from "./words.js";

export { resolveBroker } from "../lib/internal.js";

export type Language = "en" | "zh";

/** A mistake on the command line. */
export class UsageError extends Error {
  constructor(key: string, args: Record<string, string | number> = {}) {
    super(sentence(key, args));
  }
}

export const formatOption = () => new Option("--format <format>", sentence("help-format"));
export const figureFormatOption = () => new Option("--format <format>", sentence("help-format-svg"));
export const allOption = () => new Option("--all", sentence("help-all"));
export const redactOption = () => new Option("--redact", sentence("help-redact"));
export const languageOption = () => new Option("--lang <language>", sentence("help-lang"));

/** Collects the values of a repeatable option. */
export function collect(value: string, previous: string[] = []): string[] {
  return [...previous, value];
}

/** commander would read `--add --all` as a broker named `--all`. Such a value must be written `--add=--all`. */
export function rejectOptionsAsValues(command: Command, args: string[]): void {
  for (const [index, name] of args.entries()) {
    if (name === "--") return;
    const value = args[index + 1] ?? "";
    if (/^-./s.test(value) && command.options.some((option) => option.required && option.long === name)) {
      throw new UsageError("usage-ambiguous", { name, value: safe(value) });
    }
  }
}

export function invalidValue(name: string, value: string, known: string): UsageError {
  return new UsageError("usage-value", { name, value: safe(value), known });
}

export function oneOf<const T extends string>(value: string, name: string, choices: readonly T[]): T {
  const choice = choices.find((choice) => choice.toLowerCase() === value.trim().toLowerCase());
  if (choice === undefined) throw invalidValue(name, value, choices.join(", "));
  return choice;
}

export function parseLanguage(value = "en"): Language {
  return oneOf(value, "--lang", ["en", "zh"]);
}

export function parseInteger(value: string, name: string, min: number, max: number): number {
  const number = Number(value);
  if (!/^\d+$/.test(value.trim()) || number < min || number > max) throw invalidValue(name, value, `${min} … ${max}`);
  return number;
}

/** Splits lists at commas, semicolons and white space. */
export function parseNames(lists: string[], name: string): string[] {
  return lists.flatMap((list) => {
    const names = splitNames(list);
    // An unset shell variable leaves such a gap, and a missing broker would change every hash result.
    if (names.length === 0 || /(^|,)\s*(,|$)/.test(list)) throw new UsageError("usage-empty", { name });
    return names;
  });
}

/** Parses a time such as `90s` or `5m` to milliseconds. */
export function parseDuration(text: string, name: string, max: number): number {
  const ms = anyModule().parseDuration(text) ?? 0;
  if (!(ms >= 1 && ms <= max)) throw invalidValue(name, text, "90s, 5m, 1.5h");
  return ms;
}

export function parsePair(text: string, option: string): [string, string | number] {
  const [, name, value] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (name === undefined) throw invalidValue(option, text, "NAME=VALUE");
  return [name, /^-?\d+$/.test(value) ? Number(value) : value];
}

/** Splits the values of `--fail-on` at commas, except those that group digits. The core checks them. */
export function parseConditions(lists: string[] = []): string[] {
  return lists.flatMap((list) => list.split(/,(?!\d)/));
}

/** Like {@link parseNames}, but a single number is a count of brokers from kaas-0. */
export function parseBrokerList(lists: string[], name: string): string[] {
  return parseBrokers(parseNames(lists, name).join());
}

/** Rejects an unknown --format before the command does its work. */
export function checkFormat(command: Command): void {
  const { format } = command.opts();
  if (format !== undefined) command.setOptionValue("format", oneOf(format, "--format", formatsOf(command)));
}

function formatsOf(command: Command): string[] {
  if (command.name() === "lab") return ["text", "json"];
  if (command.name() === "run") return ["text", "json", "svg"];
  return [
    "text",
    "json",
    "md",
    ...(["explain", "plan", "deploy", "twin", "explore"].includes(command.name()) ? ["svg"] : []),
  ];
}

/** Message arguments for a mistyped id: the id and the most similar known one. */
export function suggestion(id: string, known: string[]): { id: string; closest: string } {
  return { id: safe(id), closest: closest(id, known) };
}

/** The code of a system error, such as ENOENT, or else its message. */
export function reasonOf(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code ?? message;
}
