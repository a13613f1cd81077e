// Results for Apache Kafka's admin tables.
import type { ShownFinding, Table } from "../../lib/answer.js";
import { sentence } from "../../lib/messages.js";
import type { KafkaExplanation, KafkaGroupReport, KafkaReport, Lag } from "../../types.d.ts";
import {
  type Block,
  columns,
  commands,
  heading,
  items,
  type List,
  line,
  section,
  steps,
  table,
  title,
} from "../document.ts";
import { count, named } from "../words.js";
import { byKind, findingSections } from "./findings.ts";

export function kafkaTableBlocks(
  report: Omit<KafkaReport, "groups"> & { groups: List<KafkaGroupReport> },
  all: boolean,
): [Table, Block[]][] {
  const brokers = table(
    columns("broker", ">groups", ">leaders", ">home", ">replicas", ">in-sync"),
    report.brokers.filter(({ groups, replicas, leaders }) =>
      [groups, replicas, leaders].some((count) => count !== null),
    ),
    ({ id, groups, leaders, preferred, replicas, inSync }) => [
      id,
      ...[groups, leaders, preferred, replicas, inSync].map(known),
    ],
    all,
  );
  const legend = line(sentence("kafka-legend"), "dim");
  return [
    ["lag", lagBlocks(report.lag, all)],
    ["brokers", section(sentence("kafka-brokers"), brokers)],
    ["groups", [...section(sentence("analyze-groups"), groupTable(report.groups, all)), legend]],
  ];
}

export function kafkaExplanationDocument(
  explanation: KafkaExplanation,
  findings: ShownFinding[],
  all: boolean,
): Block[] {
  const { headline, served, unchecked, group, notes, command } = explanation;
  return [
    title(headline, served === false ? "error" : undefined),
    ...unchecked.map((text) => line(text, "warning")),
    ...groupTable(group === null ? [] : [group], all),
    ...findingSections(byKind(findings), all),
    ...lagBlocks(explanation.lag, all),
    ...section(sentence("analyze-notes"), notes.length > 0 ? items(notes, true) : []),
    heading(sentence("kafka-lookup")),
    steps(explanation.steps.map(({ text }) => text)),
    heading(sentence("kafka-find-leader")),
    commands([command]),
  ];
}

/** Without `all`, each list has this many rows. */
const LAG_ROWS_MAX = 5;

function lagBlocks(lag: Lag | null, all: boolean): Block[] {
  if (lag === null) return [];
  const list = <T extends { groupId: string; lag: number }>(
    key: string,
    names: string[],
    rows: T[],
    cells: (row: T) => string[],
  ) =>
    section(
      sentence(key),
      table(
        columns("group", ...names, ">lag"),
        rows,
        (row) => [named(row.groupId, all), ...cells(row), count(row.lag)],
        all,
        LAG_ROWS_MAX,
      ),
    );
  return [
    ...list("kafka-lag-topics", ["topic", ">partitions"], lag.topics, (row) => [
      named(row.topic, all),
      count(row.partitions),
    ]),
    ...list("kafka-lag-partitions", ["topic", ">partition", "member"], lag.partitions, (row) => [
      named(row.topic, all),
      String(row.partition),
      named(row.memberId, all),
    ]),
    ...list("kafka-lag-members", ["member", ">partitions"], lag.members, (row) => [
      named(row.memberId, all),
      count(row.partitions),
    ]),
  ];
}

function groupTable(groups: List<KafkaGroupReport>, all: boolean): Block[] {
  const row = (group: KafkaGroupReport) => [
    named(group.groupId, all),
    group.served === false
      ? sentence("analyze-unavailable", { broker: named(group.coordinator) })
      : named(group.coordinator),
    group.partition ?? "-",
    ...[group.type, group.state, group.assignor].map((text) => named(text, all)),
    known(group.members),
    known(group.lag) + (group.lag !== null && (group.isPartial || group.partitionsWithoutLag > 0) ? "+" : ""),
  ];
  return table(
    columns("group", "coordinator", ">partition", "type", "state", "assignor", ">members", ">lag"),
    groups,
    row,
    all,
  );
}

function known(number: number | null): string {
  return number === null ? "-" : count(number);
}
