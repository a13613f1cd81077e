// Release cases: the causes, clients, log exports and settings files that `diagnose` gained in 0a1ad0a9.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases } from "./command.mjs";
import { keyed } from "./compare.mjs";

const LOGS = [
  "field/java-offset-out-of-range",
  "field/deleted-by-admin",
  "field/unstable-offsets",
  "field/restart-without-leaving",
  "field/commit-during-rebalance",
  "field/hundred-generations",
  "field/record-cannot-be-deserialized",
  "field/streams-topic-missing",
  "field/bootstrap-unreachable",
  "field/librdkafka-assignor-failed",
  "clients/aiokafka-no-broker",
  "clients/franz-go-topic-missing",
  "clients/kafka-go-healthy",
  "clients/kafka-python-no-broker",
  "clients/sarama-frozen",
];
const FILES = [
  ...LOGS.map((name) => `logs/${name}/input.log`),
  "logs/exports/cloudwatch-filter-log-events.json",
  "logs/exports/datadog-download.csv",
  "logs/exports/elasticsearch-search.json",
  "logs/exports/gcp-logging-read.yaml",
  "logs/exports/loki-query-range.json",
  "logs/exports/splunk-results.xml",
  "logs/unread/pzstd.log.zst",
  "pasted/spring-nested/application.yml",
  "pasted/spring-precedence/application.properties",
  "pasted/helm-name-value/values.yaml",
];
const TEXTS = {
  "stalled.log": "09:00:00 consumer/broker/1 abandoned subscription to t/0 because consuming was taking too long",
  "shared.log":
    '{"level":"WARN","logger":"kafkajs","message":"[ConsumerGroup] Consumer group received unsubscribed topics","groupId":"g","clientId":"c"}',
  "fenced.log":
    "09:00:00 ERROR [Producer clientId=p, transactionalId=t] Aborting: org.apache.kafka.common.errors.ProducerFencedException",
  Dockerfile: "FROM scratch\nENV KAFKA_SESSION_TIMEOUT_MS=6000\nENV KAFKA_HEARTBEAT_INTERVAL_MS=6000\n",
};

function summary({ status, diagnoses, files }) {
  const diagnosis = ({ groupId, cause, confidence, evidence: [first] }) => ({
    groupId,
    cause,
    confidence,
    first: first && { line: first.line, time: first.time },
  });
  return { status, diagnoses: diagnoses.map(diagnosis), files: files.map(({ problem }) => ({ problem })) };
}

export function* cases(context) {
  const { api, directory } = context;
  for (const name of FILES) {
    yield [name, () => summary(api.diagnose({ name, bytes: readFileSync(join(directory, name)) }))];
  }
  for (const [name, text] of Object.entries(TEXTS)) yield [name, () => summary(api.diagnose({ name, text }))];
  yield ["path for content", () => api.diagnose("logs/broker.log")];
  yield ["runbook error", () => keyed(api.runbook("OFFSET_METADATA_TOO_LARGE"), "id", () => true)];
  yield* commandCases(context, { documents: { "diagnose logs/unread/poll-timeout.log.xz": summary } });
}
