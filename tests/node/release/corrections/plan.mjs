const ORDER = "A StatefulSet restarts the highest ordinal first. The release started with the lowest.";
const ERRORS = "Error responses are counted in a simulated failover. The release multiplied a constant.";

/** Each of the two consumers loses its connection once. */
function correctDisconnects(...parts) {
  for (const { bill } of parts) bill.refusals.find(({ error }) => error === "DISCONNECTED").count = 2;
}

function swapBrokers(lists, first, last) {
  const other = { [first]: last, [last]: first };
  for (const list of lists) list.splice(0, list.length, ...list.map((word) => other[word] ?? word));
}

export default [
  {
    suite: "library",
    reason: ERRORS,
    correct({ "plan redact": down, "plan restart": restart }) {
      correctDisconnects(down, down.steps[0], restart.steps[2]);
    },
  },
  {
    suite: "library",
    reason: ORDER,
    correct({ "plan restart": plan, 'plan {"restart":"all","how":"crash"}': summary }) {
      swapBrokers([...summary.steps, ...plan.steps.map(({ brokers }) => brokers)], "kaas-0", "kaas-2");
      // kaas-2 now restarts before it receives "orders", so the last two steps move nothing.
      const { load, bill } = plan.steps[3];
      for (const step of plan.steps.slice(4)) Object.assign(step, { moved: [], load, bill });
      Object.assign(summary, { moves: 3, rebalances: 1 });
      Object.assign(plan, { moves: 3, bill: plan.steps[2].bill });
      plan.order.brokers = ["kaas-2", "kaas-1", "kaas-0"];
      for (const [index, moves] of [6, 6, 6, 3, 3, 1, 3, 3, 3, 3].entries()) plan.wrong[index].moves = moves;
    },
  },
  {
    suite: "cli",
    reason: ERRORS,
    correct(recorded) {
      const [restart] = recorded["plan volume --restart kaas-1,kaas-0 --format json"].json;
      const [down] = recorded["plan volume --down=kaas-1 --how crash --active active.json --format json"].json;
      correctDisconnects(restart, restart.steps[0], down);
    },
  },
  {
    suite: "cli",
    reason: ORDER,
    correct(recorded) {
      const [plan] =
        recorded["plan volume --restart all --how drain --batch 2 --active all --redact --format json"].json;
      swapBrokers(plan.steps, "broker-1", "broker-3");
    },
  },
];
