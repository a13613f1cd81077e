// The option --rule of `twin` and `explore`.
import { Option } from "commander";

import { core } from "../lib/core.js";
import { ask } from "../lib/error.js";
import { sentence } from "../lib/messages.js";
import { collect, parsePair, UsageError } from "./usage.ts";

export interface RuleFlags {
  rule?: string[];
}

export const ruleOption = () =>
  new Option("--rule <rule=value>", sentence("help-rule", { proposals: core().proposals() })).argParser(collect);

/** Checks the rules before any file is read, so that no error in them is blamed on a file. */
export function parseRules({ rule: flags = [] }: RuleFlags): Record<string, string | number> {
  const rules = new Map<string, string | number>();
  for (const [rule, value] of flags.map((flag) => parsePair(flag, "--rule"))) {
    ask(() => core().checkRule(rule, String(value)));
    const first = rules.get(rule) ?? value;
    if (first !== value) throw new UsageError("usage-rule-twice", { rule, first, second: value });
    rules.set(rule, value);
  }
  return Object.fromEntries(rules);
}
