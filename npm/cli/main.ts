#!/usr/bin/env node
// Entry point of the `kaas-orrery` command. It sets the exit code. process.exit would truncate piped output, so only an
// uncaught exception calls it.
import { readFileSync } from "node:fs";
import { Command, CommanderError } from "commander";

import { asFailure } from "../lib/failure.js";
import { sentence } from "../lib/messages.js";
import { OrreryError } from "../lib/orrery-error.js";
import type * as Api from "../types.d.ts";
import { localized, selectLanguage } from "./language.ts";
import { ExitCode, handleWriteErrors, printProblems, warn } from "./output.ts";
import { checkFormat, rejectOptionsAsValues, UsageError } from "./usage.ts";

/** The commands for each use, in the order of the help text. */
const USES = {
  review: ["open", "export", "run", "twin", "explore", "claims"],
  rollout: ["analyze", "plan", "diff", "deploy", "assign", "lab"],
  oncall: ["diagnose", "explain", "runbook", "learn", "drill"],
};

const COMMANDS: Record<string, () => Promise<Command>> = {
  diagnose: async () => (await import("./commands/diagnose.ts")).diagnoseCommand(),
  analyze: async () => (await import("./commands/analyze.ts")).analyzeCommand(),
  explain: async () => (await import("./commands/explain.ts")).explainCommand(),
  diff: async () => (await import("./commands/diff.ts")).diffCommand(),
  plan: async () => (await import("./commands/plan.ts")).planCommand(),
  deploy: async () => (await import("./commands/deploy.ts")).deployCommand(),
  assign: async () => (await import("./commands/assign.ts")).assignCommand(),
  run: async () => (await import("./commands/run.ts")).runCommand(),
  twin: async () => (await import("./commands/twin.ts")).twinCommand(),
  open: async () => (await import("./commands/open.ts")).openCommand(),
  lab: async () => (await import("./commands/lab.ts")).labCommand(),
  export: async () => (await import("./commands/export.ts")).exportCommand(),
  explore: async () => (await import("./commands/explore.ts")).exploreCommand(),
  runbook: async () => (await import("./commands/runbook.ts")).runbookCommand(),
  learn: async () => (await import("./commands/learn.ts")).learnCommand(),
  drill: async () => (await import("./commands/drill.ts")).drillCommand(),
  claims: async () => (await import("./commands/claims.ts")).claimsCommand(),
};

async function main(args: string[]): Promise<void> {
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
  // The lab has a Wasm module of its own.
  if (name !== "lab") await import("./library.ts");
  const loaders = Object.hasOwn(COMMANDS, name) ? [COMMANDS[name]] : Object.values(COMMANDS);
  return Promise.all(loaders.map((load) => load()));
}

function createProgram(commands: Command[]): Command {
  const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  const program = localized(new Command("kaas-orrery"))
    .description(sentence("help-program"))
    .version(version, "--version", sentence("help-version"))
    .commandsGroup(sentence("help-group", { use: "other" }))
    .helpCommand("help [command]", sentence("help-help"))
    .addHelpText("after", `\n${sentence("help-program-details")}`)
    .showHelpAfterError(sentence("usage-help-program"))
    .configureOutput({ writeErr: warn })
    .enablePositionalOptions()
    .exitOverride();
  for (const [use, names] of Object.entries(USES)) {
    for (const command of names.flatMap((name) => commands.filter((own) => own.name() === name))) {
      localized(command).copyInheritedSettings(program).helpGroup(sentence("help-group", { use }));
      program.addCommand(command.showHelpAfterError(sentence("usage-help", { name: command.name() })));
    }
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

handleWriteErrors();
// Node would exit with 1, which means that a check has failed. The lab can fail outside of main().
process.on("uncaughtException", (error) => process.exit(reportError(error)));
await main(process.argv.slice(2));
