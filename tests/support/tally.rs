//! Counts how often each rule of a judge applied. A rule that never applies checks nothing.

use std::cell::Cell;
use std::fmt::Debug;
use std::thread;

use crate::random::has_default_cases;

/// The rules of one test. When it is dropped, it fails the test and names every rule that applied too rarely.
///
/// With `SEED`, `RUNS` or `FROM`, it only prints the counts, because other cases need not reach every rule.
pub struct Tally<R: Debug> {
    counts: Vec<Count<R>>,
}

struct Count<R> {
    rule: R,
    applied: Cell<u64>,
    minimum: u64,
}

impl<R: Copy + Debug + PartialEq> Tally<R> {
    /// Each of these rules must apply at least once.
    pub fn new(rules: &[R]) -> Self {
        let counts = rules.iter().map(|&rule| Count { rule, applied: Cell::new(0), minimum: 1 });
        Self { counts: counts.collect() }
    }

    /// Raises the minimum of one rule.
    #[must_use]
    pub fn at_least(mut self, minimum: u64, rule: R) -> Self {
        let index = self.index(rule);
        self.counts[index].minimum = minimum.max(1);
        self
    }

    /// Records that the rule's precondition held, and that something was compared.
    #[track_caller]
    pub fn count(&self, rule: R) {
        self.counts[self.index(rule)].applied.update(|n| n + 1);
    }

    /// Counts the rule if its precondition holds, and returns whether it does.
    #[track_caller]
    pub fn count_if(&self, rule: R, applies: bool) -> bool {
        if applies {
            self.count(rule);
        }
        applies
    }

    #[track_caller]
    fn index(&self, rule: R) -> usize {
        match self.counts.iter().position(|count| count.rule == rule) {
            Some(index) => index,
            None => panic!("the rule {rule:?} is not declared"),
        }
    }
}

impl<R: Debug> Drop for Tally<R> {
    fn drop(&mut self) {
        let mut missed = String::new();
        for count in &self.counts {
            let (rule, applied, minimum) = (&count.rule, count.applied.get(), count.minimum);
            println!("{applied:>9} {rule:?}");
            if applied < minimum {
                missed += &format!("\n  {rule:?} applied {applied} times, and needs {minimum}");
            }
        }
        // A test that has failed may have stopped before it reached a rule.
        assert!(
            missed.is_empty() || thread::panicking() || !has_default_cases(),
            "These rules applied too rarely. Correct each rule, or widen the generator:{missed}"
        );
    }
}
