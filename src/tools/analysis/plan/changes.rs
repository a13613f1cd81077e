//! The changes of a plan as JSON. Both planners and every front end read them here.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use orrery_input::brokers::{new_broker, resolve_broker};
use orrery_measure::arguments::{ArgumentError, BrokerList, Count, Selection, read};
use orrery_measure::plan::play::DryRun;
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, ShutdownMode};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::de::{Envelope, Mismatch, Node};
use orrery_model::base::json::{self, Json, Kind};
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::protocol::design::{all_rules, find_rule};
use serde::Deserialize;

use crate::keys;

/// Parses one change or a list of changes: `{"restart":"all","how":"drain","batch":2}`,
/// `{"restart":["b"]}`, `{"down":"b"}`, `{"drain":"b"}`, `{"add":"b"}`, `{"remove":"b"}`,
/// `{"scale":5}`, `{"rule":"divisor","variant":"alive-count"}`.
///
/// # Errors
/// A change is malformed, the assignment has no brokers, or `scale` is used with broker ids that have
/// no ordinals.
pub fn parse_changes(text: &str, assignment: &Assignment) -> Result<Vec<Change>, ArgumentError> {
    changes_for_brokers(&json::parse(text)?, &mut broker_ids(assignment))
}

/// The first step of a plan that is malformed or cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepError {
    /// The number of the step, from 1.
    pub step: usize,
    /// Why the step is rejected.
    pub error: ArgumentError,
}

/// Parses steps and checks that they can be applied. Each step is a change or a list of changes.
///
/// # Errors
/// The first invalid step. An assignment that no plan can start from fails step 1.
pub fn check_steps(steps: &[Json], assignment: &Assignment) -> Result<Vec<Change>, StepError> {
    let mut brokers = broker_ids(assignment);
    let mut run = DryRun::new(assignment);
    let mut check = |json: &Json| -> Result<Vec<Change>, ArgumentError> {
        let changes = changes_for_brokers(json, &mut brokers)?;
        let run = run.as_mut().map_err(|error| error.message())?;
        changes.iter().try_for_each(|change| run.apply(change))?;
        Ok(changes)
    };
    let mut changes = Vec::new();
    for (step, json) in (1..).zip(steps) {
        changes.extend(check(json).map_err(|error| StepError { step, error })?);
    }
    Ok(changes)
}

fn broker_ids(assignment: &Assignment) -> BTreeSet<String> {
    let rows = assignment.brokers.iter();
    rows.map(|row| row.id.clone()).into_set()
}

/// Parses changes and updates `brokers`, on which a later `scale` depends.
pub(super) fn changes_for_brokers(
    json: &Json,
    brokers: &mut BTreeSet<String>,
) -> Result<Vec<Change>, ArgumentError> {
    let operations = read(json, |node| match node.json.kind {
        Kind::Array(_) => node.elements().map(operation).collect(),
        _ => Some(vec![operation(node)?]),
    })?;
    if brokers.is_empty() {
        return Err(Message::new(keys::EXPLAIN_NO_ROWS).into());
    }
    let mut changes = Vec::new();
    for operation in operations {
        let these = match operation {
            Operation::Change(change) => vec![resolve_brokers(change, brokers)?],
            Operation::Scale(count) => scaled(brokers, count.get())?,
        };
        for change in &these {
            match change {
                Change::Add { add } => drop(brokers.insert(add.clone())),
                Change::Remove { remove } => drop(brokers.remove(remove)),
                _ => {}
            }
        }
        changes.extend(these);
    }
    Ok(changes)
}

/// Replaces pod names by broker ids. The simulation reports the names that stay unknown.
fn resolve_brokers(mut change: Change, brokers: &BTreeSet<String>) -> Result<Change, Message> {
    let known: Vec<&str> = brokers.iter().map(String::as_str).collect();
    let resolve = |name: &mut String| {
        if let Ok(id) = resolve_broker(name, &known) {
            *name = id;
        }
    };
    match &mut change {
        Change::Restart { restart: BrokerSelection::These(names), .. } => {
            names.iter_mut().for_each(resolve)
        }
        Change::Down { down: name }
        | Change::Drain { drain: name }
        | Change::Remove { remove: name } => resolve(name),
        Change::Add { add } => *add = new_broker(add, &known)?,
        Change::Restart { .. } | Change::Rule { .. } => {}
    }
    Ok(change)
}

enum Operation {
    Change(Change),
    /// Scale to this number of brokers.
    Scale(NonZeroU32),
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum ChangeArgument {
    Restart { restart: BrokerList, how: Option<Shutdown>, batch: Option<Count> },
    Down { down: String },
    Drain { drain: String },
    Add { add: String },
    Remove { remove: String },
    Scale { scale: Count },
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum Shutdown {
    Crash,
    Drain,
    Kill,
    Replace,
}

fn operation(node: Node<'_>) -> Option<Operation> {
    node.deny_unknown_fields(&[KINDS, OPTIONS].concat());
    let mut kinds = KINDS.iter().filter(|kind| node.get(kind).is_some());
    let (Some(&variant), None) = (kinds.next(), kinds.next()) else {
        node.report(Message::new(keys::REQUEST_CHANGE_KIND).with("known", KINDS.join(", ")));
        return None;
    };
    if variant == "rule" {
        return rule_change(node).map(Operation::Change);
    }
    let envelope = Envelope { variant, before: &[], after: &[] };
    Some(Operation::Change(match node.parse_in(&envelope)? {
        ChangeArgument::Scale { scale } => return Some(Operation::Scale(scale.0)),
        ChangeArgument::Down { down } => Change::Down { down },
        ChangeArgument::Drain { drain } => Change::Drain { drain },
        ChangeArgument::Remove { remove } => Change::Remove { remove },
        ChangeArgument::Add { add } if add.is_empty() => {
            node.report(Message::new(keys::REQUEST_NO_NAME));
            return None;
        }
        ChangeArgument::Add { add } => Change::Add { add },
        ChangeArgument::Restart { restart, how, batch } => Change::Restart {
            restart: match restart.0 {
                Selection::Keyword(_) => BrokerSelection::All(AllKeyword::All),
                Selection::Ids(ids) => BrokerSelection::These(ids),
            },
            how: match how {
                Some(Shutdown::Kill) => ShutdownMode::Kill,
                Some(Shutdown::Replace) => ShutdownMode::Replace,
                Some(Shutdown::Drain) => ShutdownMode::Drain,
                Some(Shutdown::Crash) | None => ShutdownMode::Crash,
            },
            batch: batch.map_or(NonZeroU32::MIN, |count| count.0),
        },
    }))
}

/// Not derived, because the valid variants depend on the rule.
fn rule_change(node: Node<'_>) -> Option<Change> {
    node.deny_unknown_fields(&["rule", "variant"]);
    let rule = node.get("rule")?.one_of(&Vec::from_iter(all_rules().map(|rule| rule.id)))?;
    let Some(variant) = node.get("variant") else {
        node.mismatch(Mismatch::MissingField("variant"));
        return None;
    };
    let variant = variant.one_of(find_rule(rule)?.variants)?;
    Some(Change::Rule { rule, variant })
}

/// The changes that scale to `count` brokers. As in a StatefulSet, ordinals start at 0 and the highest
/// are removed first.
fn scaled(brokers: &BTreeSet<String>, count: u32) -> Result<Vec<Change>, ArgumentError> {
    within("brokers", count.into(), BROKERS_MAX.into())?;
    let stem = brokers.first().and_then(|id| id.rsplit_once('-'));
    let stem = stem.map_or("kaas", |(stem, _)| stem);
    let mut numbered: BTreeMap<u32, &String> = BTreeMap::new();
    for id in brokers {
        let number = id.rsplit_once('-').filter(|(prefix, _)| *prefix == stem);
        let Some(number) = number.and_then(|(_, number)| number.parse().ok()) else {
            let message = Message::new(keys::REQUEST_SCALE).with("broker", id.as_str());
            return Err(message.into());
        };
        numbered.insert(number, id);
    }
    let missing = (0..count).filter(|number| !numbered.contains_key(number));
    let surplus = numbered.iter().filter(|(number, _)| **number >= count);
    let mut changes: Vec<Change> =
        surplus.map(|(_, id)| Change::Remove { remove: (*id).clone() }).collect();
    changes.reverse();
    changes
        .extend(missing.map(|number| Change::Add { add: [stem, &number.to_string()].join("-") }));
    Ok(changes)
}

const KINDS: &[&str] = &["restart", "down", "drain", "add", "remove", "scale", "rule"];
const OPTIONS: &[&str] = &["how", "batch", "variant"];

#[cfg(test)]
mod tests {
    use super::*;
    use orrery_model::kaas::assignment::{BrokerRow, Health};

    #[test]
    fn invalid_changes_are_rejected_with_their_path() {
        let row = BrokerRow {
            id: "a".to_owned(),
            health: Health::Alive,
            last_seen: String::new(),
            extra: Vec::new(),
        };
        let assignment = Assignment { brokers: vec![row], ..Assignment::default() };
        let outcome = |text: &str| parse_changes(text, &assignment).unwrap_err().to_string();
        assert_eq!(
            [
                outcome(r#"[{"down":"a"},{"down":7}]"#),
                outcome(r#"{"down":"a","how":"drain"}"#),
                outcome(r#"{"restart":"some"}"#),
                outcome(r#"{"restart":"all","batch":0}"#),
                outcome(r#"{"restart":"all","how":"gently"}"#),
                outcome(r#"{"rule":"divisor","variant":"any"}"#),
                outcome(r#"{"scale":65}"#),
                outcome("{}"),
                outcome(r#"{"constructor":1}"#),
                parse_changes(r#"{"down":"a"}"#, &Assignment::default()).unwrap_err().to_string(),
            ],
            [
                "Expected a string, found 7. ($[1].down, 1:23)",
                "Unknown field \"how\"; expected one of: down. ($.how, 1:19)",
                "Invalid value \"some\"; expected one of: all, […]. ($.restart, 1:12)",
                "Expected an integer from 1 to 4294967295, found 0. ($.batch, 1:26)",
                "Invalid value \"gently\"; expected one of: crash, drain, kill, replace. ($.how, 1:24)",
                "Invalid value \"any\"; expected one of: full-broker-set, alive-count. ($.variant, 1:29)",
                "Too many brokers: 65; the limit is 64.",
                "A change needs exactly one of: restart, down, drain, add, remove, scale, rule. ($, 1:1)",
                "Unknown field \"constructor\"; expected one of: restart, down, drain, add, remove, scale, rule, how, batch, variant. ($.constructor, 1:16)",
                "The assignment lists no brokers.",
            ]
        );
    }

    #[test]
    fn brokers_are_scaled_as_a_stateful_set_is() {
        let named = |ids: &[&str]| {
            let rows = ids.iter().map(|id| BrokerRow {
                id: (*id).to_owned(),
                health: Health::Alive,
                last_seen: String::new(),
                extra: Vec::new(),
            });
            Assignment { brokers: rows.collect(), ..Assignment::default() }
        };
        let outcome = |ids: &[&str], text: &str| match parse_changes(text, &named(ids)) {
            Ok(changes) => {
                let changes = changes.iter().map(|change| match change {
                    Change::Add { add } => format!("+{add}"),
                    Change::Remove { remove } => format!("-{remove}"),
                    other => format!("{other:?}"),
                });
                changes.collect::<Vec<_>>().join(" ")
            }
            Err(error) => error.to_string(),
        };
        let three = ["eu-kaas-0", "eu-kaas-1", "eu-kaas-2"];
        let eleven: Vec<String> = (0..11).map(|n| format!("k-{n}")).collect();
        let eleven: Vec<&str> = eleven.iter().map(String::as_str).collect();
        assert_eq!(
            [
                outcome(&three, r#"{"scale":5}"#),
                outcome(&three, r#"[{"add":"eu-kaas-4"},{"scale":5},{"scale":2}]"#),
                outcome(&eleven, r#"{"scale":8}"#),
                outcome(&three, r#"{"scale":3}"#),
                outcome(&["kaas-0", "spare"], r#"{"scale":3}"#),
            ],
            [
                "+eu-kaas-3 +eu-kaas-4",
                "+eu-kaas-4 +eu-kaas-3 -eu-kaas-4 -eu-kaas-3 -eu-kaas-2",
                "-k-10 -k-9 -k-8",
                "",
                "Broker \"spare\" is not numbered like kaas-0, so the cluster cannot be scaled. Add or remove brokers by name.",
            ]
        );
    }

    #[test]
    fn check_steps_names_the_first_invalid_step() {
        let setup = orrery_model::kaas::command::Setup::default();
        let cluster = orrery_model::kaas::cluster::Cluster::new(&setup).unwrap();
        let assignment = cluster.reference().unwrap().assignment();
        let cases = [
            (r#"[{"scale":5},{"down":"kaas-4"},{"scale":2}]"#, None),
            (r#"[{"scale":5},{"down":"kaas-5"}]"#, Some(2)),
            (r#"[{"restart":"all"},{"scale":0}]"#, Some(2)),
            (r#"[{"down":"kaas-9"},{"scale":0}]"#, Some(1)),
            (r#"[[{"add":"kaas-3"},{"add":"kaas-4"}],{"add":"kaas-4"}]"#, Some(2)),
        ];
        for (text, expected) in cases {
            let steps = json::parse(text).unwrap();
            let outcome = check_steps(steps.as_array().unwrap(), assignment);
            assert_eq!(outcome.err().map(|error| error.step), expected, "{text}");
        }
    }
}
