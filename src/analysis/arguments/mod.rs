//! What callers hand over as JSON text: inputs of a recompute, rule variants, changes of a plan, groups for
//! an assignor, commands and heads of scenarios. Everything unknown is refused, with its JSON path.

mod assignor;
mod error;
mod plan;
mod recompute;
mod syntax;

pub use assignor::{assignor_of, group_of};
pub use error::{Problem, RequestError};
pub use plan::{active_of, assignment_of, changes_from_json, changes_of, plan_of_volume};
pub use recompute::{for_javascript, recompute_text};

use crate::base::json;
use crate::kaas::command::{Command, Setup};
use crate::protocol::rules::{RULES, Rules};
use crate::scenario;

/// Rule variants from `{rule: variant}`; the real ones where nothing is said.
///
/// # Errors
/// An unknown rule or variant, with what is known.
pub fn rules_of(text: Option<&str>) -> Result<Rules, RequestError> {
    let mut rules = Rules::default();
    let Some(text) = text else {
        return Ok(rules);
    };
    syntax::read(&json::parse(text)?, |node| {
        node.deny_unknown_fields(&rule_ids());
        for rule in RULES {
            if let Some(variant) = node.get(rule.id) {
                rules.set(rule.id, variant.one_of(rule.variants)?);
            }
        }
        Some(rules)
    })
}

fn rule_ids() -> Vec<&'static str> {
    RULES.iter().map(|rule| rule.id).collect()
}

/// How a cluster starts, from the head of a scenario: `scenario`, `name`, `title` and `flavor` may
/// be left out, and steps are ignored.
///
/// # Errors
/// Everything that the scenario format refuses, with its JSON path.
pub fn setup_of(head: &str) -> Result<Setup, RequestError> {
    Ok(scenario::setup(head)?)
}

/// A command from a cluster step of a scenario, e.g. `{"cluster":"kill","broker":"kaas-1"}`, or
/// from `{"cluster":"touch","group":"g"}`.
///
/// # Errors
/// What is not a command.
pub fn command_of(text: &str) -> Result<Command, RequestError> {
    Ok(scenario::command(text)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_variant_is_refused_with_those_that_there_are() {
        assert_eq!(
            rules_of(Some(r#"{"sweep":"never"}"#))
                .unwrap_err()
                .to_string(),
            "\"never\" is not possible; possible values: resident, owned, none. ($.sweep, 1:10)"
        );
    }

    #[test]
    fn a_head_may_be_empty_and_a_command_is_a_cluster_step() {
        assert!(setup_of("{}").is_ok());
        assert!(setup_of(r#"{"brokers":["a"]}"#).is_err());
        assert_eq!(
            command_of(r#"{"cluster":"kill","broker":"kaas-1"}"#),
            Ok(Command::Kill {
                broker: "kaas-1".to_owned()
            })
        );
        assert_eq!(
            command_of(r#"{"cluster":"putFile","path":"x.json","json":{"a":1}}"#),
            Ok(Command::PutFile {
                path: "x.json".to_owned(),
                text: "{\"a\":1}".to_owned()
            })
        );
    }

    #[test]
    fn commands_are_read_as_the_steps_of_a_scenario() {
        let read = |text: &str| command_of(text).map_err(|error| error.to_string());
        assert_eq!(
            read(r#"{"cluster":"apply","broker":"a0"}"#),
            Ok(Command::Apply {
                broker: Some(vec!["a0".to_owned()])
            })
        );
        assert_eq!(
            read(r#"{"cluster":"createTopic","topic":"u"}"#),
            Ok(Command::CreateTopic {
                topic: "u".to_owned(),
                partitions: 1
            })
        );
        assert_eq!(
            read(r#"{"cluster":"putFile","path":"x","json":"a"}"#),
            Ok(Command::PutFile {
                path: "x".to_owned(),
                text: "\"a\"".to_owned()
            })
        );
        assert_eq!(
            read(r#"{"cluster":"touch","group":""}"#),
            Ok(Command::Touch {
                group: String::new(),
                broker: None
            })
        );
        assert_eq!(read(r#"{"cluster":"read"}"#), Ok(Command::Read));
        assert_eq!(read(r#"{"cluster":"sweep"}"#), Ok(Command::Sweep));
        let refused = [
            r#"{"cluster":"createTopic","topic":"u","partitions":0}"#,
            r#"{"cluster":"putFile","path":"../x","text":""}"#,
            r#"{"cluster":"kill","broker":"a0","x":1}"#,
            r#"{"cluster":"touch","x":1}"#,
            r#"{"cluster":"kill","broker":"a0","at":5}"#,
            r#"{"request":"Heartbeat"}"#,
        ];
        let places: Vec<_> = refused
            .iter()
            .map(|text| {
                let error = command_of(text).unwrap_err();
                let first = error.problems.first().cloned().unwrap();
                (first.path.unwrap(), first.at.map(|at| (at.line, at.column)))
            })
            .collect();
        let at = |path: &str, column| (path.to_owned(), Some((1, column)));
        assert_eq!(
            places,
            [
                at("$.partitions", 51),
                at("$.path", 29),
                at("$.x", 33),
                at("$.x", 20),
                at("$.at", 38),
                at("$", 1),
            ]
        );
        let head = setup_of("{\n \"brokers\": [\"a\"]\n}").unwrap_err();
        let at = head.problems.first().and_then(|problem| problem.at);
        assert_eq!(at.map(|at| at.line), Some(2));
    }
}
