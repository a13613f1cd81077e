//! What a rollout costs the cluster on the stage, in several orders. No DOM.

use std::cell::OnceCell;
use std::rc::Rc;

use orrery::analysis::arguments::{self, ArgumentError};
use orrery::analysis::inspect::RolloutStart;
use orrery::base::error::ModelError;
use orrery::base::json::Json;
use orrery::plan::{Change, Cost, Order, Rollout, ShutdownMode};
use serde_json::{Value, json};

use crate::app::messages::{Say, keys, say, tell};
use crate::widgets::same::Same;

/// A rollout with what to call it.
#[derive(Debug)]
pub struct Way {
    /// Its name.
    pub title: String,
    /// What it costs.
    pub cost: Cost,
    changes: Vec<Change>,
    /// With what it would cost under other rules: worked out for those that somebody looks at.
    rollout: OnceCell<Option<Same<Rollout>>>,
}

/// Groups times steps of all ways: how much there is to play.
pub fn size(start: &RolloutStart) -> usize {
    start.groups.len() * start.brokers.len() * 2 * WAYS
}

/// Restarts of every broker in several orders, the usual one first.
pub fn ways(start: &RolloutStart, best: Option<&Order>) -> Vec<Way> {
    let up: Vec<String> = start.brokers.iter().map(ToString::to_string).collect();
    let down: Vec<String> = up.iter().rev().cloned().collect();
    let last = up.len().saturating_sub(1) as u64;
    let ends = |title: Say, first: u64, last| title.count("first", first).count("last", last);
    let best = best.filter(|best| best.brokers != up && best.brokers != down);
    let best = best.map(|best| {
        let slots = best.brokers.iter().filter_map(|id| start.slot(id));
        let slots: Vec<String> = slots.map(|slot| slot.to_string()).collect();
        let title = say(keys::PLAN_BEST).name("slots", &slots.join(" "));
        (title, &best.brokers, 1, ShutdownMode::Drain)
    });
    let usual = (
        ends(say(keys::PLAN_UP), 0, last),
        &up,
        1,
        ShutdownMode::Drain,
    );
    let others = [
        (
            ends(say(keys::PLAN_REVERSE), last, 0),
            &down,
            1,
            ShutdownMode::Drain,
        ),
        (say(keys::PLAN_PAIRS), &up, 2, ShutdownMode::Drain),
        (say(keys::PLAN_CRASH), &up, 1, ShutdownMode::Crash),
    ];
    let ways = std::iter::once(usual).chain(best).chain(others);
    let ways = ways.map(|(title, ids, size, how)| {
        let rounds = ids.chunks(size).map(<[String]>::to_vec).collect();
        way(start, title.text(), vec![Change::Rounds { rounds, how }])
    });
    ways.flatten().collect()
}

/// A rollout that somebody has put together, or why there is none.
pub fn own(start: &RolloutStart, acts: &[Act], title: String) -> Result<Way, String> {
    play(start, acts, title).map_err(|error| {
        let steps = acts.iter().map(|act| Value::from(act.changes()).into());
        let steps: Vec<Json> = steps.collect();
        let (at, error) = match arguments::check_steps(&steps, &start.assignment, &start.setup) {
            Err(first) => (first.step, first.error),
            Ok(()) => (acts.len(), error),
        };
        let problems = error.problems.iter();
        let problems = problems.map(|problem| tell(&problem.message));
        let problems = problems.collect::<Vec<_>>().join(" ");
        let step = say(keys::STEP).count("step", at as u64);
        format!("{}: {problems}", step.text())
    })
}

fn play(start: &RolloutStart, acts: &[Act], title: String) -> Result<Way, ArgumentError> {
    let changes: Value = acts.iter().flat_map(Act::changes).collect();
    let changes = arguments::changes_from_json(&Json::from(changes), &start.assignment)?;
    Ok(way(start, title, changes)?)
}

/// What a step is done to before somebody says otherwise.
pub fn usual(start: &RolloutStart, command: &str) -> String {
    let last = start.brokers.last().map_or("", |id| id);
    match command {
        "restart" => "all".to_owned(),
        "add" => start.next_broker.clone(),
        "scale" => (start.brokers.len() + 1).to_string(),
        "rule" => "divisor=alive-count".to_owned(),
        _ => last.to_owned(),
    }
}

fn way(start: &RolloutStart, title: String, changes: Vec<Change>) -> Result<Way, ModelError> {
    Ok(Way {
        title,
        cost: start.cost(&changes)?,
        changes,
        rollout: OnceCell::new(),
    })
}

impl Way {
    /// Its steps, and what they would cost under other rules.
    pub fn rollout(&self, start: &RolloutStart) -> Option<&Same<Rollout>> {
        let rollout = self
            .rollout
            .get_or_init(|| Some(Same(Rc::new(start.rollout(&self.changes).ok()?))));
        rollout.as_ref()
    }
}

/// A step of a rollout as a person puts it together.
#[derive(Clone, Debug, PartialEq)]
pub struct Act {
    /// The kind of change, such as `restart` or `scale`.
    pub command: String,
    /// To which broker; of a restart several or `all`; how many brokers; or `rule=variant`.
    pub what: String,
    /// `drain` or `crash`.
    pub how: String,
    /// How many brokers at a time.
    pub batch: String,
}

impl Act {
    /// As `kaas-orrery` and its package take it; a step that takes one broker stands there once for each.
    fn changes(&self) -> Vec<Value> {
        let what = self.what.trim();
        let ids = what.split(',').map(str::trim);
        match self.command.as_str() {
            "restart" => {
                let brokers = if what == "all" {
                    json!(what)
                } else {
                    ids.collect()
                };
                vec![json!({"restart": brokers, "how": self.how, "batch": count(&self.batch)})]
            }
            "scale" => vec![json!({"scale": count(what)})],
            "rule" => {
                let (rule, variant) = what.split_once('=').unwrap_or_default();
                vec![json!({"rule": rule, "variant": variant})]
            }
            command => ids.map(|id| json!({command: id})).collect(),
        }
    }
}

/// Text that is not a number stays text, so that the error can quote it.
fn count(text: &str) -> Value {
    let text = text.trim();
    text.parse::<u32>()
        .map_or_else(|_| text.into(), Value::from)
}

impl Default for Act {
    fn default() -> Self {
        let [command, what, how, batch] = ["restart", "all", "drain", "1"].map(str::to_owned);
        Self {
            command,
            what,
            how,
            batch,
        }
    }
}

/// The cheapest, the first of several.
pub fn cheapest(ways: &[Way]) -> usize {
    let ways = ways.iter().enumerate();
    let cheapest = ways.min_by_key(|(_, way)| way.cost.moves);
    cheapest.map_or(0, |(at, _)| at)
}

const WAYS: usize = 5;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;

    fn start() -> RolloutStart {
        let model = Model::demo();
        RolloutStart::new(model.cluster(), model.rules()).unwrap()
    }

    #[test]
    fn the_example_is_restarted_in_several_orders() {
        let start = start();
        assert_eq!(
            (start.brokers.len(), start.groups.len(), start.active.len()),
            (5, 38, 33)
        );
        let order = start.cheapest_order().unwrap();
        assert_eq!((order.moves, order.exhaustive), (46, true));
        let ways = ways(&start, Some(&order));
        let costs = ways.iter().map(|way| (way.title.as_str(), way.cost.moves));
        assert_eq!(
            costs.collect::<Vec<_>>(),
            [
                ("Slot order 0 → 4", 59),
                ("Cheapest order 1 0 3 2 4", 46),
                ("Reverse order 4 → 0", 60),
                ("Two at a time", 59),
                ("Slot order, without draining", 67),
            ]
        );
        assert_eq!(cheapest(&ways), 1);
    }

    #[test]
    fn steps_of_a_person_are_those_of_the_command() {
        let start = start();
        let own = |command: &str, what: &str| {
            let act = Act {
                command: command.to_owned(),
                what: what.to_owned(),
                ..Act::default()
            };
            match super::own(&start, &[act], String::new()) {
                Ok(way) => {
                    let steps = &way.rollout(&start).unwrap().plan.steps;
                    let steps = steps.iter().map(|step| step.action.text());
                    steps.collect::<Vec<_>>().join("; ")
                }
                Err(error) => error,
            }
        };
        assert_eq!(
            [
                own("restart", "kaas-3, kaas-1"),
                own("down", "kaas-2"),
                own("scale", "6"),
                own("rule", "divisor=alive-count"),
                own("restart", "kaas-9"),
                own("scale", "many"),
                own("add", "\"}"),
                own("add", "kaas-5, kaas-6"),
                own("add", " "),
            ],
            [
                "kaas-3 drains; kaas-3 comes back; kaas-1 drains; kaas-1 comes back",
                "kaas-2 goes down",
                "kaas-5 joins",
                "Every broker follows another rule: divisor is alive-count",
                "step 1: Broker \"kaas-9\" is not in the cluster (kaas-0, kaas-1, kaas-2, kaas-3, kaas-4).",
                "step 1: Expected an integer from 1 to 4294967295, found \"many\".",
                "\"} joins",
                "kaas-5 joins; kaas-6 joins",
                "step 1: A new broker needs a name.",
            ]
        );
        let act = |command: &str, what: &str| Act {
            command: command.to_owned(),
            what: what.to_owned(),
            ..Act::default()
        };
        let steps = [
            act("add", "kaas-5, kaas-6"),
            act("remove", "kaas-5, kaas-6"),
            act("remove", "kaas-5"),
            act("scale", "many"),
        ];
        let error = super::own(&start, &steps, String::new()).unwrap_err();
        assert!(error.starts_with("step 3: Broker \"kaas-5\""), "{error}");
    }
}
