// Claims: what two documents say about coordination, with what speaks for and against each. The model is asked anew.
import * as check from "./arguments.js";
import { brokerIds } from "./bulk.js";
import { core } from "./core.js";
import { ask, refuse } from "./error.js";
import { filesOf } from "./scenarios.js";

/** See types.d.ts. */
export function claims() {
  return core().claims();
}

/** See types.d.ts. */
export function recheck(claim) {
  return check.evidence(claim, "claim").filter((evidence, index) => !isReproduced(evidence, `claim.evidence[${index}]`));
}

function isReproduced(evidence, name) {
  const { before, after, ...fields } = evidence ?? {};
  const scenario = check.optionalJson(fields.scenario, "scenario");
  // The same argument checks, and so the same error codes, as runScenario() and explore().
  if (scenario.text !== undefined) filesOf(scenario.text);
  else if (fields.invariant !== undefined) check.integer(fields.breaks ?? fields.holds ?? 0, "depth", 0, 1000);
  const { text } = check.json({ ...fields, scenario: scenario.text, before: asLists(before), after: asLists(after) }, name);
  try {
    return ask(() => core().recheckEvidence(text), { scenario: scenario.written });
  } catch (error) {
    if (typeof error === "string") refuse("argument-invalid", { name, reason: error });
    throw error;
  }
}

/** A BrokerSet may hold sets and maps, which JSON cannot express. */
function asLists(brokerSet) {
  if (brokerSet === undefined) return undefined;
  const [brokers, alive] = brokerIds(brokerSet);
  return { brokers, alive };
}
