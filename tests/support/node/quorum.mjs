// The table of `kafka-metadata-quorum describe --replication`, in the layout of Kafka 4.4.0.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

const NOW = 1_800_000_000_000;

/** `voters` has for each node id how many milliseconds it is behind, or null if it is down. The lowest id leads. */
export function quorumTable(voters) {
  const header = [
    "NodeId",
    "DirectoryId",
    "LogEndOffset",
    "Lag",
    "LastFetchTimestamp",
    "LastCaughtUpTimestamp",
    "Status",
  ];
  const rows = Object.entries(voters).map(([id, ms], index) => [
    id,
    "A".repeat(22),
    ...(ms === null ? [-1, 501, -1, -1] : [500 - Math.floor(ms / 500), Math.floor(ms / 500), NOW - ms, NOW - ms]),
    index === 0 ? "Leader" : "Follower",
  ]);
  return [header, ...rows].map((cells) => `${cells.join("\t")}\t\n`).join("");
}

/** Adds the table to an unpacked copy. */
export function withQuorum(directory, voters) {
  writeFileSync(join(directory, "quorum.txt"), quorumTable(voters));
  return directory;
}
