// The results of Kafka's own assignors, through the package.
import assert from "node:assert/strict";
import { test } from "node:test";

import { assign, compareAssignors } from "kaas-orrery";
import { currentCases } from "../../support/node/superseding.mjs";

for (const assignor of ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform", "server-range"]) {
  test(`${assignor} gives what Kafka gives`, () => {
    const cases = currentCases(`tables/assignors/${assignor}.json`);
    for (const { name, topics, partitionRacks, topicIds, members, ...expected } of cases) {
      const sent = members.map((member) => asRead(member, assignor));
      const result = assign(assignor, { topics, members: sent, ...(partitionRacks && { partitionRacks }), ...(topicIds && { topicIds }) });
      assert.equal(result.exception, expected.error ?? null, name);
      if (expected.error) continue;
      const shares = result.members.map(({ memberId, topics }) => [memberId, byTopic(topics)]);
      assert.deepEqual(Object.fromEntries(shares), expected.assignment ?? expected.assignmentDefaultHashMap, name);
      const withheld = Object.values(expected.withheld ?? {}).flatMap((topics) => Object.values(topics).flat());
      assert.equal(result.totals.withheld, withheld.length, name);
    }
  });
}

/** What a leader reads in the bytes that a member sends: old versions lack fields. */
function asRead({ subscriptionVersion = 3, ...member }, assignor) {
  return {
    ...member,
    ...(subscriptionVersion < 3 && { rackId: null }),
    ...(subscriptionVersion < 2 && { subscriptionGeneration: -1 }),
    ...(subscriptionVersion < 1 && assignor === "cooperative-sticky" && { ownedPartitions: {} }),
  };
}

function byTopic(topics) {
  return Object.fromEntries(topics.map(({ topic, partitions }) => [topic, partitions]));
}

test("a cooperative hand-over takes two rounds", () => {
  const member = (memberId, partitions) => ({ memberId, topics: ["t"], ownedPartitions: { t: partitions }, generation: 4 });
  const group = { topics: { t: 4 }, members: [member("a", [0, 1, 2, 3]), member("b", [])] };
  const { next, ...first } = assign("cooperative-sticky", group);
  assert.deepEqual(first.totals, { partitions: 4, kept: 2, moved: 2, withheld: 2, least: 0, most: 2 });
  assert.deepEqual(first.partitions.map(({ to, from, why }) => [to, from, why]), [["a", "a", "kept"], ["a", "a", "kept"], ["b", "a", "withheld"], ["b", "a", "withheld"]]);
  const second = assign("cooperative-sticky", next);
  assert.deepEqual(second.totals, { partitions: 4, kept: 2, moved: 0, withheld: 0, least: 2, most: 2 });
  const { differs } = compareAssignors("range", "roundrobin", group);
  assert.deepEqual(differs, [{ topic: "t", partition: 1, left: "a", right: "b" }, { topic: "t", partition: 2, left: "b", right: "a" }]);
});

test("claims that leave partitions over are Kafka's exception, not a silent loss", () => {
  const member = (memberId) => ({ memberId, topics: ["t"], ownedPartitions: { t: [0, 1] } });
  const { exception, partitions } = assign("uniform", { topics: { t: 4 }, members: [member("a"), member("b")] });
  assert.deepEqual([exception, partitions], ["PartitionAssignorException", []]);
  const twice = assign("uniform", { topics: { t: 3 }, members: [{ memberId: "a", topics: ["t"], ownedPartitions: { t: [0, 0, 0] } }] });
  assert.deepEqual([twice.members[0].count, twice.members[0].lost], [3, 0]);
});

test("a group that is none is told with its place", () => {
  const told = (group) => {
    try {
      assign("range", group);
    } catch ({ message }) {
      return message;
    }
  };
  assert.match(told({ topics: { t: -1 }, members: [] }), /-1.*\$\.topics\.t/);
  assert.match(told({ topics: {}, members: [{ memberId: "m", topics: [] }, { memberId: "m", topics: [] }] }), /"m" occurs twice.*members\[1\]/);
  assert.match(told({ topics: { t: 2_000_000 }, members: [] }), /partitions: 2,000,000; the limit is 1,000,000/);
  assert.match(told('{"topics": {}'), /line 1/);
});
