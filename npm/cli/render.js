// What the commands show: a document of a few kinds of blocks, written as text or as Markdown.
import { Groups } from "../lib/groups.js";
import { sentence } from "../lib/messages.js";
import { count, counted, named, safe, width } from "./words.js";

/** The report of `analyze`. */
export function reportDocument(report, where, all) {
  const version = report.assignmentVersion;
  const isUnread = report.findings.some(({ code }) => code === "assignment-unreadable");
  const owner = (id) => (isUnread ? sentence("show-unknown") : named(id, all));
  const first = report.assignmentAccepted
    ? sentence("show-assignment", { version, controller: named(report.controller), at: safe(report.generatedAt) })
    : sentence(isUnread ? "show-unread-assignment" : "show-no-assignment");
  return [
    title(where),
    line(first),
    ...(isUnread ? [] : [totalsLine(report)]),
    ...section(
      "show-brokers",
      ["slot", "broker", "health", ">groups", ">by entry", ">transactions", ">partitions"],
      report.brokers,
      ({ slot, id, health, groups, explicit, transactions, partitions }) =>
        [slot, named(id, all), health, ...[groups, explicit, transactions, partitions].map(count)],
      all,
    ),
    ...section(
      "show-groups",
      ["group", "coordinator", "tier", "hash says", "home", ">offsets", "noted"],
      report.groups,
      (group) => [
        named(group.groupId, all),
        owner(group.owner) + (group.served || group.owner === null ? "" : ` ${sentence("show-unserved")}`),
        (isUnread ? owner() : group.tier) + (group.entries > 1 ? ` (${sentence("show-entries", { count: group.entries })})` : ""),
        owner(group.hashAnswer),
        owner(group.homeBroker),
        group.file === null ? sentence("show-no-file") : group.file.loads ? count(group.file.reachableOffsets) : sentence("show-refused"),
        group.oddities.join(", "),
      ],
      all,
    ),
    ...section(
      "show-transactions",
      ["transactional id", "coordinator", ">slot", "state", ">producer id", ">epoch", "groups"],
      report.transactions,
      ({ transactionalId, coordinator, slot, state, producerId, epoch, groups }) =>
        [named(transactionalId, all), owner(coordinator), slot, state, producerId, epoch, groups.map((id) => named(id, all)).join(", ")],
      all,
    ),
    ...findingBlocks(report, all),
  ];
}

function totalsLine({ totals, brokers }) {
  return line(
    sentence("show-totals", {
      brokers: counted(brokers.length, "broker"),
      groups: counted(totals.groups, "group"),
      explicit: count(totals.explicit),
      hash: count(totals.hash),
      unserved: count(totals.unserved),
      offsets: counted(totals.offsets, "offset"),
      transactions: counted(totals.transactions, "transaction"),
    }),
  );
}

/** The result of `explain`. */
export function explanationDocument(explanation, all) {
  const { groupId, coordinator, served, tier, health, counterfactual, counterfactualSearched } = explanation;
  const args = { broker: named(coordinator, all), health: health === null ? sentence("show-no-row") : sentence("show-health", { health }) };
  return [
    title(named(groupId, all)),
    line(sentence(coordinator === null ? "show-nobody" : served ? `show-by-${tier}` : "show-by-nobody", args)),
    steps(explanation.steps.map((step) => step.text)),
    heading(sentence("show-counterfactual")),
    ...(counterfactual.length === 0
      ? [line(sentence(counterfactualSearched ? "show-counterfactual-none" : "show-counterfactual-not-searched"))]
      : items(counterfactual.map((change) => change.text), all)),
  ];
}

/** The result of `diff`. */
export function diffDocument(diff, before, after, all) {
  const { totals } = diff;
  const only = (key, groups) =>
    groups.length === 0 ? [] : [heading(sentence(key, { count: count(groups.length) })), ...items(groups.map((id) => named(id, all)), all)];
  return [
    title(`${before} → ${after}`),
    line(sentence("show-diff", { groups: counted(totals.groups, "group"), moved: count(totals.moved), stayed: count(totals.stayed) })),
    ...moveBlocks(diff.moved, all, ROWS_MAX),
    ...only("show-only-before", diff.onlyBefore),
    ...only("show-only-after", diff.onlyAfter),
  ];
}

/** The result of `plan`. */
export function planDocument(plan, where, all) {
  return [
    title(where),
    line(plan.assumption),
    line(sentence("show-load", { load: load(plan.load) })),
    ...plan.steps.flatMap((step, index) => [
      heading(`${index + 1}. ${step.action}`),
      line(
        sentence("show-step", {
          moved: counted(step.moved.length, "group moves", "groups move"),
          unserved: count(step.unserved),
          version: step.version ?? "-",
          load: load(step.load),
        }),
      ),
      ...billLines(step.bill),
      ...moveBlocks(step.moved, all, STEP_ROWS_MAX),
    ]),
    ...wrongBlocks(plan),
    // What is asked for most stands last, where a terminal shows it.
    heading(sentence("show-in-all")),
    line(
      sentence("show-plan", {
        moves: counted(plan.moves, "move"),
        touched: counted(plan.touched, "group"),
        groups: count(plan.groups),
        moved: count(plan.moved.length),
      }),
    ),
    // Why is told at each step; from the start to the end there may be several reasons.
    ...(plan.moved.length === 0 ? [] : tables(["group", "from", "to"], plan.moved, (move) => moveRow(move, all), all, ROWS_MAX)),
    ...billLines(plan.bill),
    ...(plan.bill.rebalances === 0 ? [] : [line(plan.consumers)]),
    ...(plan.order === null ? [] : [line(plan.order.text)]),
  ];
}

/** The rounds of `assign`. */
export function assignmentDocument({ rounds }, where, all) {
  return [title(where), ...rounds.flatMap((round, index) => roundBlocks(round, index + 1, all))];
}

/** The result of `assign` with two assignors. */
export function comparisonDocument({ left, right, differs }, where, all) {
  const names = [left.assignor, right.assignor];
  return [
    title(where),
    ...[left, right].flatMap((round) => roundBlocks(round, 1, all)),
    heading(names.join(" → ")),
    line(sentence("show-differ", { count: count(differs.length) })),
    ...(differs.length === 0 ? [] : tables(["topic", ">partition", ...names], differs, (row) => [named(row.topic, all), row.partition, named(row.left, all), named(row.right, all)], all, ROWS_MAX)),
  ];
}

/** The result of `twin`. */
export function twinDocument({ flavors, heard, leftOut }, where, all) {
  const row = ({ request, error, times, differs, rules }) => [request, error, ...times.map(count), sentence(VERDICTS[differs]), differs === null ? "" : rules.join(", ")];
  return [
    title(where),
    line(sentence("show-twin", { one: flavors[0], other: flavors[1] })),
    ...(leftOut.length === 0 ? [] : [line(sentence("show-left-out", { steps: leftOut.join(", ") }))]),
    ...tables(["request", "answer", ...flavors.map((flavor) => `>${flavor}`), "verdict", "rules"], heard, row, all, ROWS_MAX),
  ];
}

/** The result of `explore`. */
export function exploredDocument({ brokers, groups, levels, states, verdicts }, where, all) {
  const broken = verdicts.filter(({ steps }) => steps.length > 0);
  return [
    title(where ?? sentence("show-real-rules")),
    line(sentence("show-explored", { states: counted(states, "state"), events: counted(levels.length - 1, "event"), brokers: counted(brokers, "broker"), groups: counted(groups, "group") })),
    heading(sentence("show-holds")),
    ...items(verdicts.filter(({ steps }) => steps.length === 0).map((verdict) => verdict.sentence), all),
    ...broken.flatMap((verdict) => [heading(sentence("show-breaks", { sentence: verdict.sentence })), steps(verdict.steps)]),
  ];
}

function roundBlocks({ assignor, exception, members, partitions, totals }, round, all) {
  const placed = ({ topic, partition, from, to, why }) => [named(topic, all), partition, from === null ? "" : named(from, all), named(to, all), why];
  const others = partitions.filter(({ from, to, why }) => from !== to || why === "withheld");
  const counts = Object.entries(totals).map(([name, number]) => [name, name === "partitions" ? counted(number, "partition") : count(number)]);
  return [
    heading(sentence("show-round", { round, assignor })),
    line(exception === null ? sentence("show-shares", Object.fromEntries(counts)) : sentence("show-exception", { exception })),
    ...tables(
      ["member", ">partitions", ">kept", ">lost", "which"],
      members,
      (member) => [named(member.memberId, all), ...[member.count, member.kept, member.lost].map(count), member.topics.map((topic) => `${named(topic.topic, all)} ${runs(topic.partitions)}`).join("; ")],
      all,
      ROWS_MAX,
    ),
    ...(others.length === 0 ? [] : [heading(sentence("show-placed")), ...tables(["topic", ">partition", "from", "to", "why"], others, placed, all, ROWS_MAX)]),
  ];
}

/** Ascending numbers, neighbours as `0-3`. */
function runs(numbers) {
  const starts = numbers.filter((number, at) => number !== numbers[at - 1] + 1);
  const ends = numbers.filter((number, at) => number !== numbers[at + 1] - 1);
  return starts.map((start, at) => (start === ends[at] ? start : `${start}-${ends[at]}`)).join(",");
}

/** The document as lines of text, in pieces. */
export function* asText(document) {
  for (const block of document) yield* TEXT[block.kind](block);
}

/** The document as Markdown, in pieces. */
export function* asMarkdown(document) {
  for (const block of document) yield* MARKDOWN[block.kind](block);
}

/** An object as JSON with one element of each of its lists a line, in pieces: a report may be longer than a string can be. */
export function* asJson(value) {
  const members = Object.entries(value);
  yield "{\n";
  for (const [index, [key, member]] of members.entries()) {
    const end = index + 1 < members.length ? ",\n" : "\n";
    if (member instanceof Groups && member.length > 0) {
      yield `  ${JSON.stringify(key)}: [\n`;
      for (const lines of member.lines()) yield `    ${lines}\n`;
      yield `  ]${end}`;
      continue;
    }
    if (!Array.isArray(member) || member.length === 0) {
      yield `  ${JSON.stringify(key)}: ${JSON.stringify(member)}${end}`;
      continue;
    }
    yield `  ${JSON.stringify(key)}: [\n`;
    for (const [at, element] of member.entries()) yield `    ${JSON.stringify(element)}${at + 1 < member.length ? ",\n" : "\n"}`;
    yield `  ]${end}`;
  }
  yield "}\n";
}

function findingBlocks(report, all) {
  const { errors, warnings, infos } = report.totals;
  const summary = [counted(errors, "error"), counted(warnings, "warning"), counted(infos, "info", "infos")].join(", ");
  const sorted = SEVERITIES.flatMap((severity) => report.findings.filter((finding) => finding.severity === severity));
  const shown = all ? sorted : sorted.slice(0, FINDINGS_MAX);
  return [
    heading(`${sentence("show-findings")}: ${summary}`),
    ...shown.map((finding) => ({ kind: "finding", ...finding })),
    ...rest(sorted.length - shown.length),
  ];
}

function moveBlocks(moved, all, limit) {
  if (moved.length === 0) return [];
  return tables(["group", "from", "to", "why"], moved, (move) => [...moveRow(move, all), move.reason], all, limit);
}

function moveRow({ groupId, from, to }, all) {
  return [named(groupId, all), named(from, all), named(to, all)];
}

/** What the consumers pay, if any do. */
function billLines({ rebalances, refusals, unownedSeconds }) {
  const refused = refusals.map(({ error, count: times }) => `${count(times)} ${error}`).join(", ");
  return rebalances === 0 ? [] : [line(sentence("show-bill", { rebalances: counted(rebalances, "rebalance"), refusals: refused, seconds: counted(unownedSeconds, "second") }))];
}

/** The most groups that nobody serves after any step of a plan. */
export function mostUnserved({ steps }) {
  return Math.max(0, ...steps.map(({ unserved }) => unserved));
}

/** What wrong variants would have changed, and those that would have changed nothing. */
function wrongBlocks({ wrong, moves, steps }) {
  const unserved = mostUnserved({ steps });
  const same = wrong.filter((variant) => variant.moves === moves && variant.unserved === unserved);
  const variants = same.map(({ rule, variant }) => `${rule}=${variant}`).join(", ");
  const texts = wrong.filter((variant) => !same.includes(variant)).map(({ text }) => text);
  return [heading(sentence("show-wrong")), { kind: "items", texts: [...texts, ...(same.length === 0 ? [] : [sentence("show-wrong-same", { variants })])], numbered: false }];
}

function section(key, columns, values, row, all) {
  return values.length === 0 ? [] : [heading(sentence(key)), ...tables(columns, values, row, all, ROWS_MAX)];
}

function tables(columns, values, row, all, limit) {
  const shown = values.slice(0, all ? values.length : limit);
  return [{ kind: "table", columns, rows: shown.map((value) => row(value).map(String)) }, ...rest(values.length - shown.length)];
}

function items(texts, all) {
  const shown = all ? texts : texts.slice(0, ITEMS_MAX);
  return [{ kind: "items", texts: shown, numbered: false }, ...rest(texts.length - shown.length)];
}

function rest(more) {
  return more > 0 ? [line(sentence("show-more", { count: count(more) }))] : [];
}

function load(loads) {
  return loads.map(({ broker, entries, hash }) => `${named(broker)} ${count(entries + hash)}`).join(", ");
}

export const title = (text) => ({ kind: "title", text });
export const heading = (text) => ({ kind: "heading", text });
export const line = (text) => ({ kind: "line", text });
const steps = (texts) => ({ kind: "items", texts, numbered: true });

const TEXT = {
  *title({ text }) {
    yield `${shown(text)}\n`;
  },
  *heading({ text }) {
    yield `\n${shown(text)}\n`;
  },
  *line({ text }) {
    yield `  ${shown(text)}\n`;
  },
  *items({ texts, numbered }) {
    for (const [index, text] of texts.entries()) yield `  ${numbered ? `${index + 1}.` : "-"} ${shown(text)}\n`;
  },
  *table({ columns, rows }) {
    const names = columns.map((column) => column.replace(/^>/, ""));
    const cells = rows.map((row) => row.map(shown));
    const widths = names.map((name, at) => cells.reduce((most, row) => Math.max(most, width(row[at])), width(name)));
    for (const row of [names, ...cells]) {
      const padded = row.map((cell, at) => {
        const space = " ".repeat(widths[at] - width(cell));
        return columns[at].startsWith(">") ? space + cell : cell + space;
      });
      yield `  ${padded.join("  ").trimEnd()}\n`;
    }
  },
  *commands({ lines }) {
    for (const line of lines) yield `  ${line}\n`;
  },
  *finding({ severity, code, file, path, line, column, message, advice }) {
    yield `  ${severity} ${code}\n    ${shown(place(file, path, line, column))}\n    ${shown(message)}\n    ${shown(advice)}\n`;
  },
};

const MARKDOWN = {
  *title({ text }) {
    yield `# ${escaped(text)}\n`;
  },
  *heading({ text }) {
    yield `\n## ${escaped(text)}\n`;
  },
  *line({ text }) {
    yield `\n${escaped(text)}\n`;
  },
  *items({ texts, numbered }) {
    yield "\n";
    for (const [index, text] of texts.entries()) yield `${numbered ? `${index + 1}.` : "-"} ${escaped(text)}\n`;
  },
  *table({ columns, rows }) {
    yield `\n| ${columns.map((column) => escaped(column.replace(/^>/, ""))).join(" | ")} |\n`;
    yield `|${columns.map((column) => (column.startsWith(">") ? "---:" : "---")).join("|")}|\n`;
    for (const row of rows) yield `| ${row.map(escaped).join(" | ")} |\n`;
  },
  *commands({ lines }) {
    yield `\n    ${lines.join("\n    ")}\n`;
  },
  *finding({ severity, code, file, path, line, column, message, advice }) {
    yield `\n- **${severity}** \`${code}\` ${escaped(place(file, path, line, column))}  \n  ${escaped(message)}  \n  ${escaped(advice)}\n`;
  },
};

function place(file, path, line, column) {
  return [line === null ? file : `${file}:${line}:${column}`, path].filter((part) => part !== null && part !== "").join(" ");
}

/** One line, safe for a terminal, of a bearable length. */
function shown(text) {
  const clean = safe(text);
  return clean.length <= LINE_MAX ? clean : `${[...clean].slice(0, LINE_MAX).join("")}…`;
}

function escaped(text) {
  return shown(text).replace(/[\\`*_{}[\]<>|#~&]/g, "\\$&");
}

/** The worst first. */
export const SEVERITIES = ["error", "warning", "info"];
const VERDICTS = { null: "show-same", "by-design": "show-by-design", defect: "show-defect" };
const ROWS_MAX = 50;
const STEP_ROWS_MAX = 10;
const FINDINGS_MAX = 50;
const ITEMS_MAX = 20;
const LINE_MAX = 2000;
