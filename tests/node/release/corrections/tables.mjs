export default [
  {
    suite: "tables",
    reason: "The summary of tables with offsets also says where the lag is.",
    correct(recorded) {
      for (const name of ["analyze", "analyze redact"]) recorded[name].verdict.summary.push("<prose>");
    },
  },
  {
    suite: "tables",
    reason: "A row that is cut off makes the report incomplete, and does not reject the rest.",
    correct(recorded) {
      recorded["analyze cut"] = { verdict: { status: "incomplete" }, gate: { exitCode: 2 } };
    },
  },
  {
    suite: "cli",
    reason: "A scenario's file may have any name.",
    correct(recorded) {
      recorded["run misnamed.json --format json"] = { status: 0 };
    },
  },
  {
    suite: "errors",
    reason: "One string is a list of one broker.",
    correct(recorded) {
      recorded["plan restart"] = { throws: { code: "error-unknown-broker" } };
    },
  },
  {
    suite: "tables",
    reason: "A healthy summary says why the lag of a group without commits is unknown.",
    correct(recorded) {
      recorded.analyze.verdict.summary.push("<prose>");
    },
  },
  {
    suite: "cli",
    release: "0a1ad0a9",
    reason: "This output was recorded as text, and a run has more fields.",
    correct(recorded) {
      const outcome = recorded["run misnamed.json --format json"];
      outcome.stdout = outcome.stdout.replace(
        "}\n",
        ',"countedUntilMs":0,"repeatedRecords":0,"skippedRecords":0,"unconsumedMs":0,"groups":[]}\n',
      );
    },
  },
];
