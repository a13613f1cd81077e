//! Alternating rounds, ratios with their noise, and how they are printed.

use std::hint::black_box;
use std::process::ExitCode;
use std::time::Instant;

use serde_json::{Value, json};

/// Milliseconds of a piece of work; what it makes is dropped outside of them.
pub fn millis<T>(work: impl FnOnce() -> T) -> f64 {
    let start = Instant::now();
    let result = black_box(work());
    let millis = start.elapsed().as_secs_f64() * 1e3;
    drop(result);
    millis
}

/// Names, and work that says how many milliseconds it took.
pub type Contestants<State> = [(&'static str, fn(&mut State) -> f64)];

/// Milliseconds of each contestant, a row a round, in the order of their names.
pub struct Rounds {
    names: Vec<&'static str>,
    rows: Vec<Vec<f64>>,
}

/// A ratio of two contestants and its limit.
pub struct Ratio {
    name: &'static str,
    limit: f64,
    at_most: bool,
    /// Of the rounds, ascending.
    values: Vec<f64>,
}

impl Rounds {
    /// Lets every contestant run once a round, in turn, so that a slow moment of the machine hits all of them.
    /// The first round warms up.
    pub fn play<State>(state: &mut State, contestants: &Contestants<State>) -> Self {
        let mut round = || contestants.iter().map(|(_, run)| run(state)).collect();
        let rows: Vec<Vec<f64>> = (0..=ROUNDS).map(|_| round()).skip(1).collect();
        Self { names: contestants.iter().map(|(name, _)| *name).collect(), rows }
    }

    pub fn at_most(&self, limit: f64, name: &'static str, above: &str, below: &str) -> Ratio {
        let [above, below] = [above, below].map(|name| self.place(name));
        let mut values: Vec<f64> = self.rows.iter().map(|row| row[above] / row[below]).collect();
        values.sort_by(f64::total_cmp);
        Ratio { name, limit, at_most: true, values }
    }

    pub fn at_least(&self, limit: f64, name: &'static str, above: &str, below: &str) -> Ratio {
        Ratio { at_most: false, ..self.at_most(limit, name, above, below) }
    }

    fn place(&self, name: &str) -> usize {
        self.names.iter().position(|own| *own == name).expect("a contestant of this name")
    }

    /// Median milliseconds of each contestant.
    pub fn medians(&self) -> impl Iterator<Item = (&'static str, f64)> {
        self.names.iter().enumerate().map(|(place, name)| {
            let mut values: Vec<f64> = self.rows.iter().map(|row| row[place]).collect();
            values.sort_by(f64::total_cmp);
            (*name, values[values.len() / 2])
        })
    }

    /// Prints everything, as one JSON object with `--json`. Fails if a limit is missed.
    pub fn report(&self, about: &str, ratios: &[Ratio]) -> ExitCode {
        if std::env::args().any(|arg| arg == "--json") {
            println!("{}", self.json(about, ratios));
        } else {
            println!("{about}; {ROUNDS} rounds; median [middle half]");
            for (name, millis) in self.medians() {
                println!("  {name:<44} {millis:9.2} ms");
            }
            ratios.iter().for_each(Ratio::print);
        }
        if ratios.iter().all(Ratio::holds) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
    }

    fn json(&self, about: &str, ratios: &[Ratio]) -> Value {
        let medians: Vec<_> = self
            .medians()
            .map(|(name, millis)| json!({ "name": name, "medianMs": millis }))
            .collect();
        let ratios: Vec<_> = ratios.iter().map(Ratio::json).collect();
        json!({ "about": about, "rounds": ROUNDS, "contestants": medians, "ratios": ratios })
    }
}

impl Ratio {
    fn holds(&self) -> bool {
        if self.at_most { self.median() <= self.limit } else { self.median() >= self.limit }
    }

    fn median(&self) -> f64 {
        self.values[self.values.len() / 2]
    }

    /// The middle half of the rounds.
    fn noise(&self) -> [f64; 2] {
        [1, 3].map(|quarter| self.values[self.values.len() * quarter / 4])
    }

    fn print(&self) {
        let [low, high] = self.noise();
        let (bound, verdict) =
            (if self.at_most { "<=" } else { ">=" }, if self.holds() { "holds" } else { "MISSED" });
        println!(
            "{verdict:<6} {:<56} {:8.3} [{low:.3} .. {high:.3}] {bound} {}",
            self.name,
            self.median(),
            self.limit
        );
    }

    fn json(&self) -> Value {
        json!({
            "name": self.name, "median": self.median(), "noise": self.noise(),
            "bound": if self.at_most { "atMost" } else { "atLeast" }, "limit": self.limit, "holds": self.holds(),
        })
    }
}

/// After one to warm up.
const ROUNDS: usize = 11;
