// --lang, and translations of the text that commander writes.
import { type Command, Help } from "commander";

import { language, sentence, setLanguage } from "../lib/messages.js";
import { languageOption, parseLanguage } from "./usage.ts";
import { width } from "./words.js";

/** commander has no catalogue, so its errors are recognized by their text. Others are printed as they are. */
const COMMANDER_ERRORS = {
  "usage-unknown-command": /^error: unknown command '(?<name>.*)'$/,
  "usage-unknown-option": /^error: unknown option '(?<name>.*)'$/,
  "usage-missing": /^error: missing required argument '(?<name>.*)'$/,
  "usage-no-value": /^error: option '(?<name>.*)' argument missing$/,
  "usage-no-option": /^error: required option '(?<name>.*)' not specified$/,
  "usage-conflict": /^error: option '(?<name>.*)' cannot be used with option '(?<other>.*)'$/,
  "usage-excess": /^error: too many arguments for '(?<name>.*)'\. Expected (?<expected>\d+) .* (?<got>\d+)\.$/,
};

/** Applies --lang before the arguments are parsed, because help texts are formatted when commands are defined. */
export function selectLanguage(args: string[]): void {
  const options = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  const last = options.findLast((arg, index) => options[index - 1] === "--lang" || arg.startsWith("--lang="));
  setLanguage(last?.replace("--lang=", "").toLowerCase() === "zh" ? "zh" : "en");
}

/** Adds --lang to a command, and translates its help headings and usage errors. */
export function localized(command: Command): Command {
  return command
    .addOption(languageOption())
    .hook("preAction", () => {
      const { lang, format } = command.opts();
      parseLanguage(lang);
      // The flag may also stand before the name of the command.
      if (lang !== undefined || language() !== "en") command.setOptionValue("lang", language());
      // Except for its answer, JSON is the same in every language.
      if (format?.toLowerCase() === "json") setLanguage("en");
    })
    .helpOption("-h, --help", sentence("help-help"))
    .configureHelp({
      displayWidth: width,
      formatHelp,
      commandDescription: (own) => (own.parent ? "" : own.description()),
      subcommandTerm: (own) => `${own.name()} ${own.usage()}`.replace(" [options]", ""),
      styleTitle: (title) => sentence("help-title", { title: title.replace(/[:：]$/, "") }),
    })
    .configureOutput({ outputError: (text, write) => write(text.split("\n").map(translateError).join("\n")) });
}

/** A terminal shows the end of a long text, so a command's help ends with its description and an example. */
function formatHelp(command: Command, help: Help): string {
  const text = Help.prototype.formatHelp.call(help, command, help);
  if (command.parent) return `${text}\n${help.boxWrap(command.description(), help.helpWidth ?? 80)}\n`;
  // Without blank lines between their groups, all commands fit a terminal of 24 rows.
  return text.replace(/(?<=^ {2}[a-z].*\n)\n/gm, "");
}

function translateError(line: string): string {
  for (const [key, pattern] of Object.entries(COMMANDER_ERRORS)) {
    const match = pattern.exec(line);
    if (match) return sentence("usage-error", { message: sentence(key, match.groups) });
  }
  return line.replace(/^\(Did you mean (?:one of )?(.*)\?\)$/, (_, name) => sentence("usage-similar", { name }));
}
