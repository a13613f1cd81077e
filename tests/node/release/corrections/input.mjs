export default [
  {
    suite: "cli",
    reason: "A lone assignment.json that ends early is a damaged copy (exit 2), not a broken cluster (exit 1).",
    correct(recorded) {
      recorded["analyze torn.json"].status = 2;
    },
  },
  {
    suite: "errors",
    reason: "A byte order mark before JSON text is ignored, so the error is about the empty object after it.",
    correct(recorded) {
      for (const [input, code, count] of [
        ["assignment", "json-field-missing", 1],
        ["scenario", "scenario-field-missing", 5],
      ]) {
        const { throws } = recorded[`${input} text \ufeff{}`];
        throws.code = code;
        throws.problems = Array(count).fill({ ...throws.problems[0], code });
      }
    },
  },
];
