// Turns what a group's consumers reported into its recording. tests/cases/kafka-runs/README.md defines the fields.
import { END_MS, PARTITIONS } from "./draw.mjs";
import { API } from "./proxy.mjs";

/** `events` and `requests` are the group's own, in order of time, and name their `consumer`. */
export function measure(events, requests) {
  return {
    actions: events.flatMap((event) => actionOf(event, requests)).sort((a, b) => a.at - b.at),
    commits: byConsumer(requests.filter(({ api }) => api === API.OffsetCommit)),
    failures: events
      .filter(({ event }) => event === "failed")
      .map(({ at, consumer, error }) => ({ at, consumer, error })),
    partitions: Array.from({ length: PARTITIONS }, (_, partition) => ({
      ...countRecords(events, partition),
      unconsumedMs: unconsumedMs(events, partition),
    })),
  };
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

function countRecords(events, partition) {
  const offsets = events.flatMap(({ records = {} }) => records[partition] ?? []);
  const distinct = new Set(offsets).size;
  const span = distinct && Math.max(...offsets) - Math.min(...offsets) + 1;
  return { repeated: offsets.length - distinct, skipped: span - distinct };
}

function unconsumedMs(events, partition) {
  const owners = new Set();
  let total = 0;
  let releasedAt;
  for (const { event, at, consumer, partitions } of events) {
    const isNamed = partitions?.includes(partition);
    if (event === "assigned" && isNamed) {
      if (owners.size === 0) total += at - (releasedAt ?? at);
      owners.add(consumer);
    } else if ((isNamed || ["close", "kill", "failed"].includes(event)) && owners.delete(consumer)) {
      releasedAt = at;
    }
  }
  return total + (owners.size === 0 ? END_MS - (releasedAt ?? END_MS) : 0);
}
