import { Command } from "commander";

import { language as currentLanguage, sentence } from "../../lib/messages.js";
import type { Claim } from "../../types.d.ts";
import { orrery } from "../library.ts";
import { ExitCode, type OutputOptions, print, printResult, warn } from "../output.ts";
import { clearProgress, working } from "../terminal.ts";
import { allOption, formatOption, invalidValue, oneOf, suggestion, UsageError } from "../usage.ts";
import { claimDocument, claimsDocument, told, VERDICTS } from "../verdicts.js";

interface Options extends OutputOptions {
  verdict?: string;
  scenario?: string;
}

export function claimsCommand(): Command {
  return new Command("claims")
    .summary(sentence("help-claims"))
    .description(sentence("help-claims-details"))
    .argument("[claim]", sentence("help-claims-claim"))
    .option("--verdict <verdict>", sentence("help-claims-verdict"))
    .option("--scenario <name>", sentence("help-claims-scenario"))
    .addOption(formatOption())
    .addOption(allOption())
    .action(claims);
}

async function claims(id: string | undefined, options: Options): Promise<void> {
  const language = currentLanguage();
  if (options.scenario !== undefined) {
    if (id === undefined) throw new UsageError("usage-missing", { name: "claim" });
    print(findScenario(findClaim(id), options.scenario));
    return;
  }
  const verdicts = options.verdict === undefined ? VERDICTS : [oneOf(options.verdict, "--verdict", VERDICTS)];
  if (id === undefined) {
    const chosen = orrery.claims().filter(({ verdict }) => verdicts.includes(verdict));
    await printResult(options, { claims: chosen }, () => claimsDocument(chosen, language));
    recheck(chosen);
  } else {
    const claim = findClaim(id);
    await printResult(options, claim, () => claimDocument(claim, language));
    recheck([claim]);
  }
}

function findClaim(id: string): Claim {
  const byId = new Map(orrery.claims().map((claim) => [claim.id, claim]));
  const claim = byId.get(id);
  if (claim === undefined) throw new UsageError("usage-claim", suggestion(id, [...byId.keys()]));
  return claim;
}

function findScenario({ evidence }: Claim, name: string): string {
  const texts = evidence.flatMap((item) => ("scenario" in item ? [item.scenario] : []));
  const byName = new Map<string, string>(texts.map((text) => [JSON.parse(text).name, text]));
  const text = byName.get(name);
  if (text === undefined) throw invalidValue("--scenario", name, [...byName.keys()].join(", "));
  return text;
}

function recheck(claims: Claim[]): void {
  for (const [index, claim] of claims.entries()) {
    working("progress-claims", { done: index + 1, total: claims.length });
    for (const evidence of orrery.recheck(claim)) {
      warn(sentence("refuted", { id: claim.id, evidence: told(evidence, currentLanguage()) }));
      process.exitCode = ExitCode.checkFailed;
    }
  }
  clearProgress();
}
