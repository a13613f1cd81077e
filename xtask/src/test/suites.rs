//! The directories of JavaScript tests, and which of their files the quick test runs. The slow test runs all others.

use std::fs;

use anyhow::{Context as _, Result};

use super::selection::Part;
use crate::workspace::root;

/// The `*.test.mjs` files below a directory.
pub struct Suite {
    directory: &'static str,
    /// How the names of the quick files start.
    quick: &'static [&'static str],
}

pub const TOOLING: Suite =
    Suite { directory: "tests/tooling", quick: &["crates.", "links.", "manifests.", "portable."] };

pub const INSTALL: Suite = Suite { directory: "tests/install", quick: &[] };

pub const NODE: Suite = Suite {
    directory: "tests/node",
    quick: &[
        "analyze/verdicts.",
        "command/cli.",
        "diff/offsets.",
        "diff/worse.",
        "docs/guide.",
        "docs/readme.",
        "guard/basics.",
        "plan/plan.",
    ],
};

pub const BROWSER: Suite = Suite {
    directory: "tests/e2e",
    quick: &[
        "journey-1",
        "journey-2",
        "journey-3",
        "journey-4",
        "journey-5",
        "journey-7",
        "journey-logs.",
        "journey-volume.",
    ],
};

impl Suite {
    /// The paths of the files that a part runs, in name order.
    pub fn files(&self, part: Part) -> Result<Vec<String>> {
        let mut files = test_files(self.directory)?;
        match part {
            Part::Quick => files.retain(|path| self.is_quick(path)),
            Part::Slow => files.retain(|path| !self.is_quick(path)),
            Part::Both => {}
        }
        Ok(files)
    }

    fn is_quick(&self, path: &str) -> bool {
        let name = file_name(path);
        self.quick.iter().any(|start| name.starts_with(start))
    }
}

/// A path that [`Suite::files`] has returned, without the suite's directory.
pub fn file_name(path: &str) -> &str {
    path.splitn(3, '/').last().unwrap_or(path)
}

fn test_files(directory: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    let entries = fs::read_dir(root().join(directory));
    for entry in entries.with_context(|| format!("cannot list {directory}"))? {
        let entry = entry?;
        let path = format!("{directory}/{}", entry.file_name().display());
        if entry.file_type()?.is_dir() {
            files.extend(test_files(&path)?);
        } else if path.ends_with(".test.mjs") {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Run as _, command};

    const SUITES: [Suite; 4] = [TOOLING, INSTALL, NODE, BROWSER];

    #[test]
    fn every_test_file_belongs_to_exactly_one_part() {
        let mut list = command("git");
        list.args(["ls-files", "--cached", "--others", "--exclude-standard"]);
        // `cargo xtask interop` runs the tests with real clients, which need Java, Go and Python.
        list.args(["*.test.*", ":!tests/reference/cluster"]);
        let listed = list.read().unwrap();
        let mut all = Vec::from_iter(listed.lines().filter(|path| root().join(path).exists()));
        all.sort_unstable();

        let mut run = Vec::new();
        for suite in SUITES {
            run.extend(suite.files(Part::Quick).unwrap());
            run.extend(suite.files(Part::Slow).unwrap());
        }
        let forgotten = all.iter().filter(|path| !run.contains(&path.to_string()));
        assert_eq!(Vec::from_iter(forgotten), [&""; 0], "no part runs these");
        run.sort();
        assert_eq!(run, all);
    }

    #[test]
    fn every_quick_name_has_a_file() {
        for suite in SUITES {
            let files = suite.files(Part::Quick).unwrap();
            for start in suite.quick {
                let has_file = files.iter().any(|path| file_name(path).starts_with(start));
                assert!(has_file, "{}/{start} names no file", suite.directory);
            }
        }
    }
}
