import { core } from "../../lib/core.js";
import { sentence } from "../../lib/messages.js";
import type { KafkaFinding, Finding as VolumeFinding } from "../../types.d.ts";
import { type Block, commands, findingsHeading, keptHeading, type List, line, omitted } from "../document.ts";
import { firstFew } from "../lists.ts";
import { count, named } from "../words.js";

type Finding = VolumeFinding | KafkaFinding;

const FINDINGS_PER_KIND_MAX = 3;
const AFFECTED_GROUPS_MAX = 20;

/** One section for each list of findings with the same code, then what the variables in their commands mean. */
export function* findingSections(kinds: List<Finding>[], all: boolean): Generator<Block> {
  let hasCommands = false;
  for (const findings of kinds) {
    for (const block of findingSection(findings, all)) {
      hasCommands ||= block.kind === "commands";
      yield block;
    }
  }
  if (kinds.length === 0) return;
  yield keptHeading(sentence("analyze-reference"));
  if (hasCommands) yield line(core().commandLegend());
  yield line(sentence("analyze-details"));
}

export function byCode(findings: Finding[]): Finding[][] {
  const kindOf = ({ severity, code }: Finding) => `${severity} ${code}`;
  return Array.from(new Set(findings.map(kindOf)), (kind) => findings.filter((finding) => kindOf(finding) === kind));
}

export function* findingSection(findings: List<Finding>, all: boolean): Generator<Block> {
  const sample = findings.slice(0, AFFECTED_GROUPS_MAX);
  const [{ severity, code }] = sample;
  const tone = severity === "info" ? undefined : severity;
  yield findingsHeading(sentence("analyze-finding", { severity, code, count: count(findings.length) }), [code], tone);
  yield* affectedGroups(sample, findings.length > sample.length, all);
  const shown = all ? findings : sample.slice(0, FINDINGS_PER_KIND_MAX);
  // Consecutive findings share their advice if it is the same.
  let advice = sample[0].advice;
  const pending = new Set<string>();
  for (const finding of shown) {
    if (finding.advice !== advice) {
      yield* adviceBlocks(advice, pending);
      advice = finding.advice;
      pending.clear();
    }
    if (finding.command !== null) pending.add(finding.command);
    yield { kind: "items", texts: [withLocation(finding)], numbered: false };
  }
  yield* omitted(findings.length - shown.length);
  yield* adviceBlocks(advice, pending);
}

function affectedGroups(findings: Finding[], hasMore: boolean, all: boolean): Block[] {
  const groups = [...new Set(findings.flatMap((finding) => finding.groups))];
  if (groups.length === 0) return [];
  const names = groups.map((id) => named(id, all));
  return [
    line(sentence("analyze-affected", { groups: firstFew(names, all ? Infinity : AFFECTED_GROUPS_MAX, hasMore) })),
  ];
}

function* adviceBlocks(advice: string, lines: Set<string>): Generator<Block> {
  yield line(sentence("analyze-advice", { advice }));
  if (lines.size > 0) yield commands([...lines]);
}

function withLocation({ message, file, line, column }: Finding): string {
  if (file === "") return message;
  return `${message} (${line === null ? file : `${file}:${line}:${column}`})`;
}
