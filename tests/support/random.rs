//! Seeds for randomised tests. Every run is the same by default, and a failure prints the command that repeats it.

use std::any::Any;
use std::{env, fmt, panic, thread};

use proptest::strategy::{BoxedStrategy, Strategy};
use proptest::string::string_regex;
use proptest::test_runner::{Config, FailurePersistence, PersistedSeed, RngSeed};

const PROPERTY_SEED: u64 = 20_261_201;

/// Plays the seeds from 0 to `runs`. `RUNS` and `FROM` choose others, and `SEED` plays one and prints it.
pub fn every_seed(runs: u64, mut play: impl FnMut(u64, bool)) {
    if let Some(seed) = number("SEED") {
        return play(seed, true);
    }
    let from = number("FROM").unwrap_or_default();
    let runs = count(runs);
    for seed in from..from + runs {
        let result = panic::catch_unwind(panic::AssertUnwindSafe(|| play(seed, false)));
        assert!(result.is_ok(), "{}", reproduction(&format!("SEED={seed}")));
        let done = seed + 1 - from;
        if done.is_multiple_of(10_000) {
            println!("{done} runs; for the rest: FROM={} RUNS={}", seed + 1, runs - done);
        }
    }
}

/// The configuration of a `proptest!` block. `SEED` replaces its seed, and `RUNS` its number of cases.
pub fn property(cases: u32) -> Config {
    let seed = number("SEED").unwrap_or(PROPERTY_SEED);
    let cases = count(cases.into()).try_into().unwrap();
    Config {
        cases,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: Some(Box::new(PrintCommand { seed, cases })),
        ..Config::default()
    }
}

/// The texts that match a regex. As a strategy, a plain `&str` would compile it again for each value.
pub fn matching(regex: &str) -> BoxedStrategy<String> {
    string_regex(regex).unwrap().boxed()
}

/// The values of `any::<String>()`, with its regex compiled once.
pub fn any_text() -> BoxedStrategy<String> {
    matching(r"\PC*")
}

/// Whether `every_seed` and `property` play the cases that the test itself chose.
pub(crate) fn has_default_cases() -> bool {
    ["SEED", "RUNS", "FROM"].map(number) == [None; 3]
}

/// How many cases to play for a test that has `all`.
fn count(all: u64) -> u64 {
    number("RUNS").unwrap_or(all)
}

fn number(variable: &str) -> Option<u64> {
    let text = env::var(variable).ok()?;
    let number = text.parse();
    Some(number.unwrap_or_else(|_| panic!("{variable}={text} is not a whole number")))
}

/// The command that runs the current test alone. Cargo names the package, and the test harness names the thread.
fn reproduction(variables: &str) -> String {
    let package = env::var("CARGO_PKG_NAME").unwrap_or("PACKAGE".to_owned());
    let thread = thread::current();
    let test = thread.name().unwrap_or("TEST");
    format!("Repeat it with: {variables} cargo test -p {package} {test} -- --exact --nocapture")
}

/// Takes the place of proptest's file of failed cases, which a fixed seed makes unnecessary.
#[derive(Clone, Debug, PartialEq)]
struct PrintCommand {
    seed: u64,
    cases: u32,
}

impl FailurePersistence for PrintCommand {
    fn load_persisted_failures2(&self, _: Option<&'static str>) -> Vec<PersistedSeed> {
        Vec::new()
    }

    fn save_persisted_failure2(
        &mut self,
        _: Option<&'static str>,
        _: PersistedSeed,
        _: &dyn fmt::Debug,
    ) {
        let Self { seed, cases } = self;
        eprintln!("{}", reproduction(&format!("SEED={seed} RUNS={cases}")));
    }

    fn box_clone(&self) -> Box<dyn FailurePersistence> {
        Box::new(self.clone())
    }

    fn eq(&self, other: &dyn FailurePersistence) -> bool {
        other.as_any().downcast_ref() == Some(self)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// xorshift64*: the same everywhere, and short.
pub struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1)
    }

    pub fn below(&mut self, limit: u64) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        (self.0.wrapping_mul(0x2545_f491_4f6c_dd1d) >> 33) % limit
    }

    pub fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize]
    }
}
