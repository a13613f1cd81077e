// Turns what a group's consumers reported into its recording. tests/cases/kafka-runs/README.md defines the fields.
import { END_MS, PARTITIONS } from "./draw.mjs";
import { API } from "./proxy.mjs";

/** Longer than a load, and than any pause in the requests of a batch to a running coordinator. */
const OUTAGE_MS = 3000;

/** The values of the records in a topic, and in its successor with the same name. */
export const FIRST_TOPIC = "first";
export const RECREATED_TOPIC = "recreated";

/** `events` and `requests` are the group's own, in order of time, and name their `consumer`. */
export function measure(events, requests, topicChanges = []) {
  const timeOf = (name) => topicChanges.find(({ action }) => action === name)?.at ?? 0;
  const deleted = [timeOf("deleteTopic"), timeOf("createTopic")];
  return {
    actions: events.flatMap((event) => actionOf(event, requests)).sort((a, b) => a.at - b.at),
    commits: byConsumer(requests.filter(({ api }) => api === API.OffsetCommit)),
    failures: events
      .filter(({ event }) => event === "failed")
      .map(({ at, consumer, error }) => ({ at, consumer, error })),
    partitions: Array.from({ length: topicChanges.at(-1)?.partitions ?? PARTITIONS }, (_, partition) => ({
      ...countRecords(events, partition),
      unconsumedMs: unconsumedMs(events, partition, deleted),
    })),
  };
}

/** Adds when the first request reached a new coordinator. One that follows an outage is still loading then. */
export function withReachedAt(election, requests) {
  const isGroupRequest = ({ at, api }) => at <= election.at && Object.values(API).includes(api);
  const times = [...requests.filter(isGroupRequest).map(({ at }) => at), election.at];
  const afterOutage = times.findLast((at, index) => at - times[index - 1] > OUTAGE_MS);
  return { ...election, reachedAt: election.at - afterOutage < OUTAGE_MS ? afterOutage : election.at };
}

function actionOf({ event, at, consumer, instance, autoOffsetReset }, requests) {
  if (event !== "start")
    return ["close", "kill", "stall", "resume"].includes(event) ? [{ at, action: event, consumer }] : [];
  // A consumer needs some time to reach its coordinator, unless that is down.
  const joins = ({ api }) => api === API.JoinGroup || api === API.ConsumerGroupHeartbeat;
  const first = requests.find((one) => one.consumer === consumer && one.at >= at && one.at < at + 1000 && joins(one));
  return [{ at: first?.at ?? at, action: "start", consumer, instance, autoOffsetReset }];
}

function byConsumer(requests) {
  const times = {};
  for (const { consumer, at } of requests) times[consumer] = [...(times[consumer] ?? []), at];
  return times;
}

/** A partition that was created during the run counts from its first record. */
function countRecords(events, partition) {
  const counts = { repeated: 0, skipped: 0 };
  for (const topic of [FIRST_TOPIC, RECREATED_TOPIC]) {
    const offsets = events.flatMap(({ records = {} }) => records[`${topic}/${partition}`] ?? []);
    const distinct = new Set(offsets).size;
    const first = topic === FIRST_TOPIC && partition < PARTITIONS ? Math.min(...offsets) : 0;
    counts.repeated += offsets.length - distinct;
    counts.skipped += distinct && Math.max(...offsets) - first + 1 - distinct;
  }
  return counts;
}

/** The time in which the topic is deleted does not count. */
function unconsumedMs(events, partition, [deletedAt, createdAt]) {
  const between = (start, end) => end - start - Math.max(0, Math.min(end, createdAt) - Math.max(start, deletedAt));
  const owners = new Set();
  let total = 0;
  let releasedAt;
  for (const { event, at, consumer, partitions } of events) {
    const isNamed = partitions?.includes(partition);
    if (event === "assigned" && isNamed) {
      if (owners.size === 0) total += between(releasedAt ?? at, at);
      owners.add(consumer);
    } else if ((isNamed || ["close", "kill", "failed"].includes(event)) && owners.delete(consumer)) {
      releasedAt = at;
    }
  }
  return total + (owners.size === 0 ? between(releasedAt ?? END_MS, END_MS) : 0);
}
