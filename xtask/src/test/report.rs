//! The summary that `cargo xtask test` ends with.

use std::{
    cmp::Reverse,
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::Result;

/// The time that each single test took, with its name.
pub type Durations = Vec<(Duration, String)>;

#[derive(Default)]
pub struct Report {
    lines: Vec<String>,
    failed: usize,
    durations: Durations,
}

impl Report {
    /// Runs a check, and notes its result and its time.
    pub fn check(&mut self, name: &str, check: impl FnOnce() -> Result<()>) {
        self.tests(name, |_| check());
    }

    /// The same for a check that consists of tests, and adds their durations to its argument.
    pub fn tests(&mut self, name: &str, check: impl FnOnce(&mut Durations) -> Result<()>) {
        println!("\n=== {name}");
        let start = Instant::now();
        let result = check(&mut self.durations);
        let seconds = start.elapsed().as_secs_f32();
        self.lines.push(match result {
            Ok(()) => format!("ok      {name} ({seconds:.1} s)"),
            Err(error) => {
                self.failed += 1;
                eprintln!("FAILED: {name}: {error:#}");
                format!("FAILED  {name} ({seconds:.1} s): {error:#}")
            }
        });
    }

    pub fn finish(self) -> ExitCode {
        let Self { lines, failed, durations } = self;
        if !durations.is_empty() {
            println!("\nThe slowest tests:\n{}", slowest(durations).join("\n"));
        }
        println!("\n{}", lines.join("\n"));
        println!("{} passed, {failed} failed", lines.len() - failed);
        if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
    }
}

/// One line for each of the ten slowest tests.
fn slowest(mut durations: Durations) -> Vec<String> {
    durations.sort_by_key(|(duration, _)| Reverse(*duration));
    durations
        .iter()
        .take(10)
        .map(|(duration, test)| format!("{:5.1} s {test}", duration.as_secs_f32()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ten_slowest_tests_are_listed_slowest_first() {
        let test = |seconds| (Duration::from_secs(seconds), format!("test {seconds}"));
        let lines = slowest((1..=12).map(test).collect());
        assert_eq!(lines.len(), 10);
        assert_eq!([&lines[0], &lines[9]], [" 12.0 s test 12", "  3.0 s test 3"]);
    }
}
