//! A program that uses only the chosen names gets the verdict of the command.

use orrery::{AnalyzeOptions, DiffOptions, Snapshot, analyze, diff};
use orrery_testing::{read, tests};

fn open(path: &str) -> Snapshot {
    let bytes = std::fs::read(tests().join("cases").join(path)).unwrap();
    Snapshot::open(&bytes, path).unwrap()
}

/// The oracle holds the exit code of each command case. Those without options, on single files, are repeated here.
#[test]
fn the_library_gives_the_exit_codes_of_the_command() {
    let oracle = read(&tests().join("node/golden/oracle.txt"));
    let mut compared = 0;
    for (call, exit) in oracle.lines().zip(oracle.lines().skip(1)) {
        let Some((exit, (set, words))) = exit.strip_prefix("  exit ").zip(call.split_once(": "))
        else {
            continue;
        };
        let words = Vec::from_iter(words.split(' '));
        if !words[1..].iter().all(|word| word.ends_with(".tar.gz")) {
            continue;
        }
        let snapshots =
            Vec::from_iter(words[1..].iter().map(|name| open(&format!("{set}/{name}"))));
        let exit_code = match (words[0], snapshots.as_slice()) {
            ("analyze", [one]) => analyze(one, AnalyzeOptions::default())
                .map(|report| report.assessment().gate.exit_code),
            ("diff", _) => diff(&snapshots, &DiffOptions::default())
                .map(|diff| diff.comparison().gate.exit_code),
            _ => continue,
        };
        assert_eq!(exit_code.expect(call).to_string(), exit, "{call}");
        compared += 1;
    }
    assert!(compared >= 10, "{compared}");
}
