import type { Remedy, ShownFinding } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import { type Block, heading, items, type List, line, omitted, section } from "../document.ts";
import { firstFew } from "../lists.ts";
import { count, named } from "../words.js";
import { stepBlocks } from "./answer.ts";

const FINDINGS_PER_KIND_MAX = 3;
const AFFECTED_GROUPS_MAX = 20;

/** One section for each list of findings of the same kind. The findings' `said` remedy is not repeated. */
export function* findingSections(kinds: List<ShownFinding>[], all: boolean, said?: Remedy): Generator<Block> {
  const legends = new Set([null, said?.variables]);
  const remedyBlocks = (remedy: Remedy) => {
    if (isPartOf(remedy, said)) return [];
    const isNew = !legends.has(remedy.variables);
    legends.add(remedy.variables);
    return [...stepBlocks(remedy, all), ...(isNew ? [line(String(remedy.variables), "dim")] : [])];
  };
  for (const findings of kinds) {
    const sample = findings.slice(0, AFFECTED_GROUPS_MAX);
    const [{ severity, kind }] = sample;
    const tone = severity === "info" ? undefined : severity;
    const text = sentence("analyze-finding", { severity, code: kind, count: count(findings.length) });
    yield heading(text, tone);
    const shown = all ? findings : sample.slice(0, FINDINGS_PER_KIND_MAX);
    if (shown.length < findings.length || sample.some(({ groups }) => groups.length > 1))
      yield* affectedGroups(sample, findings.length > sample.length, all);
    // Consecutive findings share their remedy if it is the same.
    let { remedy } = sample[0];
    for (const finding of shown) {
      if (!isSame(finding.remedy, remedy)) yield* remedyBlocks(remedy);
      remedy = finding.remedy;
      yield { kind: "items", texts: [withLocation(finding)], numbered: false };
    }
    yield* omitted(findings.length - shown.length);
    yield* remedyBlocks(remedy);
  }
}

/** One line for each list of findings of the same kind. */
export function briefly(name: string, kinds: List<ShownFinding>[]): Block[] {
  const firsts = kinds.map((findings) => ({ ...findings.slice(0, 1)[0], length: findings.length }));
  const texts = firsts.map(({ message, kind, file, groups, length }) => {
    const subject = groups.length > 0 || !file.includes("/") ? "" : `${file}: `;
    return sentence("analyze-note", { message: subject + message, code: kind, count: count(length) });
  });
  return kinds.length === 0 ? [] : section(name, items(texts, true));
}

export function byKind(findings: ShownFinding[]): ShownFinding[][] {
  const kindOf = ({ severity, kind }: ShownFinding) => `${severity} ${kind}`;
  return Array.from(new Set(findings.map(kindOf)), (kind) => findings.filter((finding) => kindOf(finding) === kind));
}

/** An answer numbers the steps of a finding anew, and puts them under a heading. */
const contents = ({ steps }: Remedy) => JSON.stringify(steps.map(({ text, command }) => [text, command])).slice(1, -1);
const isSame = (one: Remedy, other: Remedy) => contents(one) === contents(other);
const isPartOf = (one: Remedy, whole?: Remedy) => whole !== undefined && contents(whole).includes(contents(one));

function affectedGroups(findings: ShownFinding[], hasMore: boolean, all: boolean): Block[] {
  const names = [...new Set(findings.flatMap((finding) => finding.groups))].map((id) => named(id, all));
  const groups = firstFew(names, all ? Infinity : AFFECTED_GROUPS_MAX, hasMore);
  return names.length === 0 ? [] : [line(sentence("analyze-affected", { groups }))];
}

function withLocation({ message, file, line, column }: ShownFinding): string {
  if (file === "") return message;
  return `${message} (${line === null ? file : `${file}:${line}:${column}`})`;
}
