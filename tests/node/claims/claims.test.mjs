// Claims through the package: the model shows what they rest on, and says so if it does not.
import assert from "node:assert/strict";
import { test } from "node:test";

import { claims, recheck } from "kaas-orrery";

test("every claim rests on what the model shows", () => {
  const refuted = claims().filter((claim) => recheck(claim).length > 0);
  assert.deepEqual(refuted.map(({ id }) => id), []);
});

test("what is no claim is refused", () => {
  const refused = [undefined, null, {}].map((claim) => {
    try {
      return recheck(claim);
    } catch (error) {
      return `${error.name}: ${error.message}`;
    }
  });
  assert.deepEqual(refused, [
    "OrreryError: claim is missing; it must be a claim with its list of evidence",
    "OrreryError: claim must be a claim with its list of evidence; got null",
    "OrreryError: claim must be a claim with its list of evidence; got Object",
  ]);
});

test("malformed evidence is reported with its index", () => {
  for (const evidence of [null, 7, {}, { groups: -1 }, { invariant: 7 }]) {
    assert.throws(() => recheck({ evidence: [evidence] }), { code: "argument-invalid", message: /^claim\.evidence\[0\] is invalid: / });
  }
  assert.throws(() => recheck({ evidence: [{ scenario: "{" }] }), { name: "OrreryError", line: 1 });
  assert.throws(() => recheck({ evidence: [{ scenario: '{"snapshot":"x"}' }] }), { code: "snapshot-missing" });
  assert.throws(() => recheck({ evidence: [{ invariant: "x", holds: 1001 }] }), { code: "argument-range" });
});

test("evidence accepts every form of BrokerSet", () => {
  const moves = claims().flatMap((claim) => claim.evidence).find(({ moved }) => moved > 0);
  const after = { brokers: new Set(moves.after.brokers), alive: new Map(moves.after.alive.map((id) => [id, true])) };
  assert.deepEqual(recheck({ evidence: [{ ...moves, after }] }), []);
});

test("evidence that does not come true is found", () => {
  const evidence = claims().flatMap((claim) => claim.evidence);
  const scenario = JSON.stringify({ scenario: 1, name: "wrong", title: "t", flavor: "kaas", steps: [{ expectOwner: "search", is: { broker: "kaas-0" } }] });
  const { breaks, ...search } = evidence.find((one) => one.breaks !== undefined);
  const moves = evidence.find(({ moved }) => moved !== undefined);
  const wrong = [{ supports: true, scenario }, { ...search, holds: breaks }, { ...moves, moved: moves.moved + 1 }];
  assert.deepEqual(recheck({ evidence: [moves, ...wrong] }), wrong);
});
