import type { AnsweredCause, Answers } from "../../lib/diagnose-files.js";
import { sentence } from "../../lib/messages.js";
import type { LogLine, LogRemark } from "../../types.d.ts";
import { apart, type Block, columns, items, line, section, table } from "../document.ts";
import { count, named } from "../words.js";
import { answerBlocks, asSection } from "./answer.ts";

/** Of evidence, without --all. */
const LINES_MAX = 3;
/** Of characters in a quoted line, without --all. */
const QUOTE_MAX = 320;

/** Without `all`, each cause is described once, and its other groups get a row each. */
export function diagnosisDocument({ answer, causes, sections, timeline: events }: Answers, all: boolean): Block[] {
  const isFirst = (one: AnsweredCause) => all || causes.find(({ cause }) => cause === one.cause) === one;
  const [first, ...further] = causes.filter(isFirst);
  const remark = (one: LogRemark, explains: boolean) => {
    const group = one.groupId === null ? "" : `${named(one.groupId, all)}: `;
    return `${explains ? `${group}${one.text} ` : ""}${quote(one.example, all)}${repeats(one)}`;
  };
  return [
    ...(first ? described(first, all) : answerBlocks(answer, all)),
    ...further.flatMap((one) => asSection(described(all ? one : withoutSteps(one), all))),
    ...section(sentence("diagnose-others"), others(causes.filter((one) => !isFirst(one)))),
    ...sections
      .filter(({ isDetail }) => all || !isDetail)
      .flatMap(({ title, remarks, explains }) =>
        section(
          title,
          items(
            remarks.map((one) => remark(one, explains)),
            all,
          ),
        ),
      ),
    ...(all ? section(sentence("diagnose-timeline"), timeline(events)) : []),
  ];
}

/** Only the most urgent cause has its steps. */
function withoutSteps(cause: AnsweredCause): AnsweredCause {
  const steps = cause.answer.steps.map((step) => ({ ...step, isDetail: true, isDeferred: true }));
  return { ...cause, answer: { ...cause.answer, steps, firstAction: null } };
}

function described(diagnosis: AnsweredCause, all: boolean): Block[] {
  const { answer, replay, cause, member, coordinator, evidence, consequences, occurrences } = diagnosis;
  const shown = all ? evidence : evidence.slice(0, LINES_MAX);
  const field = (key: string, value: string | null) => (value ? [line(sentence(key, { value }), "dim")] : []);
  const quoted = (label: string, lines: LogLine[]) => {
    const quotes = lines.map((one) => quote(one, all));
    return lines.length === 0 ? [] : [line(label, "dim"), ...items(quotes, true)];
  };
  return [
    ...answerBlocks(answer, all, answer.harms?.length ? undefined : cause),
    ...apart([
      ...field("diagnose-member", member && named(member, true)),
      ...field("diagnose-coordinator", coordinator),
      ...quoted(sentence("diagnose-evidence", { count: count(occurrences) }), shown),
      ...quoted(sentence("diagnose-consequences"), all ? consequences : []),
    ]),
    ...(replay ? asSection(answerBlocks(replay, true)) : []),
  ];
}

function others(causes: AnsweredCause[]): Block[] {
  const row = ({ groupId, cause, confidence, member, evidence }: AnsweredCause) => [
    named(groupId),
    `${cause} (${sentence("confidence", { level: confidence })})`,
    named(member),
    place(evidence[0]),
  ];
  return table(columns("group", "cause", "member", "source"), causes, row, false, 20);
}

function timeline(events: Answers["timeline"]): Block[] {
  return table(
    columns("logged", "group", "role", "source", "log-message"),
    events,
    (entry) => [
      entry.time ?? "-",
      named(entry.groupId),
      sentence("role", { role: entry.role }),
      place(entry),
      entry.text + times(entry.count),
    ],
    true,
  );
}

const times = (number: number) => (number > 1 ? ` (×${count(number)})` : "");
const place = ({ file, line }: LogLine) => `${file}:${line}`;

function repeats({ count: lines, span }: LogRemark): string {
  if (span === null) return times(lines);
  const [first, last] = span;
  const isOneDay = first.slice(0, -12) === last.slice(0, -12);
  const [from, to] = span.map((time) => time.slice(isOneDay ? -12 : 0, -4));
  return ` (×${count(lines)}, ${from === to ? from : `${from}–${to}`})`;
}

function quote(entry: LogLine, all: boolean): string {
  const characters = [...entry.text];
  const text = all || characters.length <= QUOTE_MAX ? entry.text : `${characters.slice(0, QUOTE_MAX).join("")}…`;
  return [place(entry), entry.time?.slice(-12), text].filter(Boolean).join("  ");
}
