//! A failure of a randomised test prints a command that repeats it.

use std::env;
use std::process::Command;

use orrery_testing::random::{every_seed, property};
use proptest::test_runner::TestRunner;

/// Set in the child processes, whose randomised test must fail.
pub const FAIL: &str = "ORRERY_FAIL";

#[test]
fn a_failed_seed_is_repeated() {
    if env::var_os(FAIL).is_some() {
        return every_seed(10, |seed, _| assert!(seed != 7, "failed on {seed}"));
    }
    assert_repeats("seeds::a_failed_seed_is_repeated");
}

#[test]
fn a_failed_property_is_repeated() {
    if env::var_os(FAIL).is_some() {
        let strategy = proptest::strategy::Strategy::no_shrink(0..u64::MAX);
        let result = TestRunner::new(property(100)).run(&strategy, |number| {
            assert!(number % 5 != 0, "failed on {number}");
            Ok(())
        });
        return result.unwrap();
    }
    assert_repeats("seeds::a_failed_property_is_repeated");
}

/// Makes the test fail, and then runs what it prints, with this binary in place of Cargo.
fn assert_repeats(test: &str) {
    let first = failure("", &format!("{test} --exact --nocapture"));
    let command = rest_of_line(&first, "Repeat it with: ");
    let (variables, arguments) = command.split_once(" cargo test -p kaas-orrery ").unwrap();
    let second = failure(variables, &arguments.replace(" -- ", " "));
    assert_eq!(rest_of_line(&first, "failed on "), rest_of_line(&second, "failed on "));
}

/// What this binary writes to stderr in a child process.
pub fn failure(variables: &str, arguments: &str) -> String {
    let mut test = Command::new(env::current_exe().unwrap());
    test.env_remove("SEED").env_remove("RUNS").env_remove("FROM");
    test.envs(variables.split(' ').filter_map(|pair| pair.split_once('=')));
    let output = test.env(FAIL, "1").args(arguments.split(' ')).output();
    String::from_utf8(output.unwrap().stderr).unwrap()
}

fn rest_of_line<'a>(text: &'a str, start: &str) -> &'a str {
    let found = text.lines().find_map(|line| line.strip_prefix(start));
    found.unwrap_or_else(|| panic!("no line starts with {start:?}:\n{text}"))
}
