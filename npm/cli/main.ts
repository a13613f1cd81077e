// The `kaas-orrery` command. It sets the exit code. process.exit would truncate piped output, so only an
// uncaught exception calls it.
import { readFileSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { Command, CommanderError } from "commander";

import { asFailure } from "../lib/failure.js";
import { sentence } from "../lib/messages.js";
import { OrreryError } from "../lib/orrery-error.js";
import type * as Api from "../types.d.ts";
import { localized, selectLanguage } from "./language.ts";
import { ExitCode, handleWriteErrors, printProblems, warn } from "./output.ts";
import { checkFormat, rejectOptionsAsValues, UsageError } from "./usage.ts";

/** In the order of the help text, which groups the commands by use. */
const COMMANDS = [
  { name: "open", use: "review", load: async () => (await import("./commands/open.ts")).openCommand() },
  { name: "export", use: "review", load: async () => (await import("./commands/export.ts")).exportCommand() },
  { name: "run", use: "review", load: async () => (await import("./commands/run.ts")).runCommand() },
  { name: "twin", use: "review", load: async () => (await import("./commands/twin.ts")).twinCommand() },
  { name: "explore", use: "review", load: async () => (await import("./commands/explore.ts")).exploreCommand() },
  { name: "claims", use: "review", load: async () => (await import("./commands/claims.ts")).claimsCommand() },
  { name: "copy", use: "rollout", load: async () => (await import("./commands/copy.ts")).copyCommand() },
  { name: "analyze", use: "rollout", load: async () => (await import("./commands/analyze.ts")).analyzeCommand() },
  { name: "plan", use: "rollout", load: async () => (await import("./commands/plan.ts")).planCommand() },
  { name: "guard", use: "rollout", load: async () => (await import("./commands/guard.ts")).guardCommand() },
  { name: "diff", use: "rollout", load: async () => (await import("./commands/diff.ts")).diffCommand() },
  { name: "deploy", use: "rollout", load: async () => (await import("./commands/deploy.ts")).deployCommand() },
  { name: "assign", use: "rollout", load: async () => (await import("./commands/assign.ts")).assignCommand() },
  { name: "lab", use: "rollout", load: async () => (await import("./commands/lab.ts")).labCommand() },
  { name: "diagnose", use: "oncall", load: async () => (await import("./commands/diagnose.ts")).diagnoseCommand() },
  { name: "explain", use: "oncall", load: async () => (await import("./commands/explain.ts")).explainCommand() },
  { name: "runbook", use: "oncall", load: async () => (await import("./commands/runbook.ts")).runbookCommand() },
  { name: "learn", use: "oncall", load: async () => (await import("./commands/learn.ts")).learnCommand() },
  { name: "drill", use: "oncall", load: async () => (await import("./commands/drill.ts")).drillCommand() },
];

export async function main(args: string[]): Promise<void> {
  handleWriteErrors();
  // Node would exit with 1, which means that a check has failed. The lab can fail outside of this function.
  process.on("uncaughtException", (error) => process.exit(reportError(error)));
  try {
    selectLanguage(args);
    const program = createProgram(await loadCommands(args[0]));
    program.hook("preAction", (_, command) => rejectOptionsAsValues(command, args));
    program.hook("preAction", (_, command) => checkFormat(command));
    await program.parseAsync(resolveHelpTopic(program, args), { from: "user" });
  } catch (error) {
    process.exitCode = reportError(error, args[0]);
  }
}

/** Loads the named command or, for help and suggestions, all of them. */
async function loadCommands(name: string): Promise<Command[]> {
  // V8 compiles a Wasm function when it is first called, but would validate all of them now.
  setFlagsFromString("--wasm-lazy-validation");
  // The lab has a Wasm module of its own.
  if (name !== "lab") {
    // V8 optimizes a function after it has run this long. With its default, a short command optimizes code that it no longer needs.
    setFlagsFromString("--wasm-tiering-budget=50000000");
    await import("./library.ts");
  }
  const named = COMMANDS.filter((command) => command.name === name);
  const wanted = named.length > 0 ? named : COMMANDS;
  return Promise.all(wanted.map(async ({ use, load }) => (await load()).helpGroup(sentence("help-group", { use }))));
}

function createProgram(commands: Command[]): Command {
  const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  const program = localized(new Command("kaas-orrery"))
    .description(sentence("help-program"))
    .version(version, "--version", sentence("help-version"))
    .commandsGroup(sentence("help-group", { use: "oncall" }))
    .helpCommand("help [command]", sentence("help-help"))
    .showHelpAfterError(sentence("usage-help-program"))
    .configureOutput({ writeErr: warn })
    .enablePositionalOptions()
    .exitOverride();
  for (const command of commands) {
    localized(command).copyInheritedSettings(program);
    program.addCommand(command.showHelpAfterError(sentence("usage-help", { name: command.name() })));
  }
  return program;
}

/** Makes `--help COMMAND` mean `help COMMAND`, and lets commander suggest a name if there is no such command. */
function resolveHelpTopic(program: Command, args: string[]): string[] {
  const [first, topic] = args;
  if (!topic || topic.startsWith("--lang") || !["help", "--help", "-h"].includes(first)) return args;
  return program.commands.some((command) => command.name() === topic) ? ["help", topic] : [topic];
}

/** Prints the error, unless commander already has, and returns its exit code. */
function reportError(error: unknown, commandName?: string): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? ExitCode.ok : ExitCode.badInput;
  const failure = asFailure(error);
  if (failure) {
    warn(`kaas-orrery: ${failure.message}`);
    return ExitCode.internalError;
  }
  if (error instanceof UsageError) {
    warn(sentence("usage-error", { message: error.message }));
    warn(sentence("usage-help", { name: commandName }));
    return ExitCode.badInput;
  }
  if (error instanceof OrreryError) {
    printProblems(error as Api.OrreryError);
    return ExitCode.badInput;
  }
  // Not from the catalogue: formatting a message needs the Wasm module, which may be what failed.
  warn("kaas-orrery: internal error. Please report it with the command that you ran:");
  warn((error instanceof Error && error.stack) || String(error));
  return ExitCode.internalError;
}
