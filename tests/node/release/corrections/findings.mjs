export default [
  {
    suite: "library",
    reason: "A lone assignment.json does not show whether a group has an offsets file.",
    correct(recorded) {
      for (const name of ["analyze object", "analyze text"]) removeNotes(recorded[name], "entry-without-offsets-file");
    },
  },
  {
    suite: "library",
    reason: "These brokers return to a fair share of the groups, so they do not stay light.",
    correct(recorded) {
      removeNotes(recorded["analyze object"], "returning-broker-stays-light");
      const messy = recorded["analyzeVolume messy"];
      delete messy.findings["returning-broker-stays-light"];
      messy.totals.infos -= 2;
    },
  },
  ...["cli", "library"].map((suite) => ({
    suite,
    release: "76c84844",
    reason: "Warnings are in the order of their harm.",
    correct(recorded) {
      const { findings } =
        recorded["explain files"] ?? recorded["explain orders --volume volume.tar.gz --format json"].json[0];
      findings.unshift(...findings.splice(1, 1));
    },
  })),
];

function removeNotes(report, code) {
  const kept = report.findings.filter((finding) => finding.code !== code);
  report.totals.infos -= report.findings.length - kept.length;
  report.findings = kept;
  for (const group of report.groups) group.oddities = group.oddities.filter((other) => other !== code);
}
