// Claims: what two documents say about coordination, with what speaks for and against each. The model is asked anew.
import { readFileSync } from "node:fs";

import { coordinatorsFor, explore, runScenario } from "./api.js";
import * as check from "./arguments.js";

/** See types.d.ts. */
export function claims() {
  const { documents, scenarios } = stored();
  return documents.flatMap(({ document, claims }) =>
    claims.map(({ id, sentences, says, why, for: supporting = [], against: opposing = [] }) => {
      const evidence = (supports) => (shown) => ({ supports, ...(typeof shown === "string" ? { scenario: scenarios[shown] } : shown) });
      return {
        id,
        document,
        sentences: sentences.map(([paragraph, hash]) => ({ paragraph, hash })),
        says,
        verdict: VERDICTS[2 * Math.sign(supporting.length) + Math.sign(opposing.length)],
        why,
        evidence: [...supporting.map(evidence(true)), ...opposing.map(evidence(false))],
      };
    }),
  );
}

/** See types.d.ts. */
export function recheck(claim) {
  return check.evidence(claim, "claim").filter((evidence) => !isShown(evidence));
}

function isShown({ scenario, invariant, rules, breaks, holds, groups, before, after, moved }) {
  if (scenario !== undefined) return runScenario(scenario).ok;
  if (invariant !== undefined) {
    const { verdicts } = explore({ rules }, { depth: breaks ?? holds });
    return verdicts.some((verdict) => verdict.invariant === invariant && verdict.steps.length > 0 === (breaks !== undefined));
  }
  const keys = Array.from({ length: groups }, (_, number) => `group-${number}`);
  const [from, to] = [before, after].map((brokers) => {
    const sorted = brokers.brokers.toSorted();
    return Array.from(coordinatorsFor(keys, brokers), (index) => sorted[index]);
  });
  return from.filter((broker, at) => broker !== to[at]).length === moved;
}

const stored = () => JSON.parse(readFileSync(new URL("./claims.json", import.meta.url), "utf8"));

/** By whether anything supports the claim and whether anything opposes it. */
export const VERDICTS = ["not-modelled", "false", "holds", "conditional"];
