import type { ShownFinding } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { Explanation } from "../../types.d.ts";
import { type Block, heading, items, line, steps, title } from "../document.ts";
import { orrery } from "../library.ts";
import { named } from "../words.js";
import { byKind, findingSections } from "./findings.ts";

export type ShownExplanation = Omit<Explanation, "hash">;

export function* explanationDocument(
  explanation: ShownExplanation,
  findings: ShownFinding[],
  all: boolean,
  isRedacted = false,
): Generator<Block> {
  const { groupId, notes, unchecked, counterfactual, counterfactualSearched } = explanation;
  yield* answer(explanation, all);
  yield* unchecked.map((text) => line(text, "warning"));
  yield* findingSections(byKind(findings), all);
  yield heading(sentence("explain-lookup"));
  yield steps(explanation.steps.map(({ text }) => text));
  yield heading(sentence("analyze-notes"));
  const last = isRedacted
    ? sentence("explain-redacted")
    : sentence("explain-kafka", { partition: orrery.partitionFor(groupId) });
  yield* items([...notes, last], true);
  yield heading(sentence("explain-changes"));
  if (counterfactual.length > 0)
    yield* items(
      counterfactual.map(({ text }) => text),
      all,
    );
  else yield line(sentence(counterfactualSearched ? "explain-changes-none" : "explain-changes-skipped"));
}

function* answer({ groupId, coordinator, served, health, findings }: ShownExplanation, all: boolean): Generator<Block> {
  const [errors, warnings] = ["error", "warning"].map(
    (level) => findings.filter(({ severity }) => severity === level).length,
  );
  const args = {
    group: named(groupId, all),
    broker: named(coordinator, all),
    health: sentence("show-state", { health }),
  };
  yield served ? title(sentence("explain-served", args)) : title(sentence("explain-unserved", args), "error");
  if (errors + warnings > 0)
    yield line(sentence("explain-problems", { errors, warnings }), errors > 0 ? "error" : "warning");
}
