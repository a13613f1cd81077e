import { sentence } from "../../lib/messages.js";
import type { FindingKind, LazyReport } from "../../lib/report.js";
import type { BrokerReport, GroupReport, TransactionReport } from "../../types.d.ts";
import { type Block, columns, findingsHeading, items, line, section, table, title } from "../document.ts";
import { count, named } from "../words.js";
import { findingSections } from "./findings.ts";

const TONES = {
  errors: "error",
  warnings: "warning",
  incomplete: "warning",
  inconclusive: "warning",
  degraded: "warning",
  healthy: "ok",
} as const;

/** The verdict, the errors and warnings, the notes, and then the tables. */
export function* reportDocument(
  report: LazyReport,
  kinds: FindingKind[],
  path: string,
  all: boolean,
  { hints, showsOverviews }: { hints: string[]; showsOverviews: boolean },
): Generator<Block> {
  yield* verdictBlocks(report.verdict, path, hints);

  const inFull = kinds.filter(({ severity }) => all || severity !== "info");
  yield* findingSections(
    inFull.map(({ findings }) => findings),
    all,
  );
  const notes = kinds.filter((kind) => !inFull.includes(kind) && (showsOverviews || !kind.isOverview));
  const codes = notes.map(({ code }) => code);
  if (notes.length > 0) yield* [findingsHeading(sentence("analyze-notes"), codes), ...items(notes.map(note), true)];

  yield* section(sentence("analyze-brokers"), brokerTable(report, all));
  yield* section(sentence("analyze-groups"), groupTable(report, all));
  const slots = report.transactionSlots ?? "unknown";
  yield* section(sentence("analyze-transactions", { slots }), transactionTable(report, all));
}

export function* verdictBlocks(verdict: LazyReport["verdict"], path: string, hints: string[]): Generator<Block> {
  const { status, headline, summary, unchecked } = verdict;
  yield title(sentence("analyze-title", { verdict: headline, path }), TONES[status]);
  yield* summary.map((text) => line(text));
  yield* unchecked.map((text) => line(text, "warning"));
  yield* hints.map((text) => line(text));
}

function note({ findings }: FindingKind): string {
  const [{ message, code, file, groups }] = findings.slice(0, 1);
  const subject = groups.length > 0 || !file.includes("/") ? "" : `${file}: `;
  return sentence("analyze-note", { message: subject + message, code, count: count(findings.length) });
}

function brokerTable({ brokers }: LazyReport, all: boolean): Block[] {
  const row = ({ id, health, slot, groups, explicit, transactions, partitions }: BrokerReport) => [
    named(id, all),
    sentence("show-state", { health }),
    ...[slot, groups, explicit, transactions, partitions].map(count),
  ];
  return table(
    columns("broker", "health", ">slot", ">groups", ">pinned", ">transactions", ">partitions"),
    brokers,
    row,
    all,
  );
}

function groupTable(report: LazyReport, all: boolean): Block[] {
  const placement = { explicit: sentence("analyze-pinned"), hash: sentence("analyze-hashed"), none: "-" };
  const [noFile, unknown, unreadable] = ["analyze-no-file", "show-unknown", "analyze-unreadable"].map((key) =>
    sentence(key),
  );
  const offsets = ({ file, oddities }: GroupReport) => {
    if (file === null) return oddities.includes("entry-without-offsets-file") ? noFile : unknown;
    return file.loads ? count(file.reachableOffsets) : unreadable;
  };
  const row = (group: GroupReport) => {
    const broker = coordinator(report, group.owner, all);
    return [
      named(group.groupId, all),
      group.served || group.owner === null ? broker : sentence("analyze-unavailable", { broker }),
      placement[group.tier],
      named(group.hashAnswer, all),
      named(group.homeBroker, all),
      offsets(group),
      group.oddities.join(", "),
    ];
  };
  return table(
    columns("group", "coordinator", "placement", "hash", "home", ">offsets", "findings"),
    report.groups,
    row,
    all,
  );
}

function transactionTable(report: LazyReport, all: boolean): Block[] {
  const row = (transaction: TransactionReport) => [
    named(transaction.transactionalId, all),
    coordinator(report, transaction.coordinator, all),
    transaction.slot,
    transaction.state,
    transaction.producerId,
    transaction.epoch,
    transaction.groups.map((id) => named(id, all)).join(", "),
  ];
  const names = columns("transaction", "coordinator", ">slot", "state", ">producer", ">epoch", "groups");
  return table(names, report.transactions, row, all);
}

function coordinator({ assignmentAccepted }: LazyReport, id: string | null, all: boolean): string {
  return assignmentAccepted ? named(id, all) : sentence("show-unknown");
}
