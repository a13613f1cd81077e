//! Parses single steps for a cluster that is driven interactively.

use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::client;
use orrery_model::kaas::command::Command;

use super::check::{self, Context};
use super::error::{Path, ScenarioError};
use super::read::read_json;
use super::syntax::{self, Content};
use super::value::{brief, is_object};
use super::{Action, Flavor, Head, Request};
use crate::keys;

/// Parses one step at a time by the rules of a scenario file.
///
/// Parsing changes nothing. After applying a step, the caller reports its effect with
/// [`remember`](Self::remember), [`add_brokers`](Self::add_brokers) or [`set_topics`](Self::set_topics).
#[derive(Clone, Debug)]
pub struct StepParser {
    context: Context,
}

impl StepParser {
    /// Creates a parser for a cluster that starts from `head`.
    #[must_use]
    pub fn new(head: &Head) -> Self {
        Self { context: Context::new(head) }
    }

    /// Creates a parser that knows no brokers or topics yet.
    #[must_use]
    pub fn for_flavor(flavor: Flavor) -> Self {
        Self { context: Context::empty(flavor) }
    }

    /// Adds brokers that steps may name. The first one known is the default receiver of requests.
    ///
    /// Brokers are never forgotten, because a client can still send a request to a removed one.
    pub fn add_brokers(&mut self, ids: impl IntoIterator<Item = impl AsRef<str>>) {
        let brokers = &mut self.context.brokers;
        for id in ids {
            if brokers.iter().all(|known| known != id.as_ref()) {
                brokers.push(id.as_ref().to_owned());
            }
        }
    }

    /// Replaces the topics and their partition counts.
    pub fn set_topics(&mut self, topics: impl IntoIterator<Item = (impl AsRef<str>, u32)>) {
        self.context.topics = topics
            .into_iter()
            .map(|(name, partitions)| (name.as_ref().to_owned(), partitions))
            .into_map();
    }

    /// Lets later steps refer to a request that was sent. Does nothing if it has no name.
    pub fn remember(&mut self, request: &Request) {
        self.context.remember(request);
    }

    /// Notes which clients run after a client step that was applied.
    pub(crate) fn remember_client(
        &mut self,
        id: &str,
        command: &client::Command,
        source: &Json,
    ) -> Result<(), ScenarioError> {
        Ok(self.context.client(id, command, source, &Path::Root)?)
    }

    /// Parses a step of any kind.
    ///
    /// # Errors
    /// Every problem found, with JSON paths relative to the step.
    pub fn parse(&self, source: &Json) -> Result<Action, ScenarioError> {
        let root = &Path::Root;
        let step = syntax::step(source, self.context.flavor, root)?;
        let mut placeholders = Vec::new();
        check::placeholders(source, root, &mut placeholders);
        if !placeholders.is_empty() {
            return Err(placeholders.into());
        }
        match step.content {
            // The frequent case. It needs no copy of the context.
            Content::Request(request) if source.get("response").is_none() => {
                let (request, checked) = self.context.request(*request, source, root);
                checked?;
                if let Some(name) = &request.name
                    && self.context.is_taken(name)
                {
                    return Err(root.key("as").problem(source, check::name_taken(name)).into());
                }
                Ok(Action::Request(Box::new(request)))
            }
            _ => {
                let at = step.at.unwrap_or_default();
                Ok(self.context.clone().step(step, source, at, root)?)
            }
        }
    }
}

/// Parses a kaas command: a `cluster` step such as `{"cluster":"kill","broker":"kaas-1"}`, or
/// `touch` (with `group` and optionally `broker`).
///
/// The cluster checks that brokers and topics exist when it applies the command.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn command(text: &str) -> Result<Command, ScenarioError> {
    command_from_json(&read_json(text)?)
}

/// Like [`command`], for a JSON value.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn command_from_json(step: &Json) -> Result<Command, ScenarioError> {
    let root = &Path::Root;
    if is_object(step) && step.get("cluster").is_none() {
        let message = Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "cluster");
        return Err(root.problem(step, message).into());
    }
    if let Some(at) = step.get("at") {
        let message = Message::new(keys::REQUEST_COMMAND_AT).with("value", brief(at));
        return Err(root.key("at").problem(at, message).into());
    }
    if let Some(command) = syntax::session_command(step) {
        return Ok(command?);
    }
    match syntax::step(step, Flavor::Kaas, root)?.content {
        Content::Action(Action::Cluster(command)) => {
            if let Some(config) = step.get("config") {
                syntax::config(config, Flavor::Kaas, &root.key("config"))?;
            }
            check::volume_path(step, root)?;
            Ok(command)
        }
        Content::RollingRestart(_) => {
            Err(root.problem(step, keys::SCENARIO_ROLLING_RESTART.into()).into())
        }
        Content::OtherFlavor => Err(check::other_flavor_command(step, Flavor::Kaas, root).into()),
        _ => {
            let name = step.get("cluster").map(brief).unwrap_or_default();
            let message = Message::new(keys::REQUEST_COMMAND_LATER).with("command", name);
            Err(root.problem(step, message).into())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;

    #[test]
    fn a_head_may_be_empty_and_a_command_is_a_cluster_step() {
        assert!(setup("{}").is_ok());
        assert!(setup(r#"{"brokers":["a"]}"#).is_err());
        assert_eq!(
            command(r#"{"cluster":"kill","broker":"kaas-1"}"#),
            Ok(Command::Kill { broker: "kaas-1".to_owned() })
        );
        assert_eq!(
            command(r#"{"cluster":"putFile","path":"x.json","json":{"a":1}}"#),
            Ok(Command::PutFile { path: "x.json".to_owned(), text: "{\"a\":1}".to_owned() })
        );
    }

    #[test]
    fn commands_are_read_as_the_steps_of_a_scenario() {
        let read = |text: &str| command(text).map_err(|error| error.to_string());
        assert_eq!(
            read(r#"{"cluster":"apply","broker":"a0"}"#),
            Ok(Command::Apply { broker: Some(vec!["a0".to_owned()]) })
        );
        assert_eq!(
            read(r#"{"cluster":"createTopic","topic":"u"}"#),
            Ok(Command::CreateTopic { topic: "u".to_owned(), partitions: 1 })
        );
        assert_eq!(
            read(r#"{"cluster":"putFile","path":"x","json":"a"}"#),
            Ok(Command::PutFile { path: "x".to_owned(), text: "\"a\"".to_owned() })
        );
        assert_eq!(
            read(r#"{"cluster":"touch","group":""}"#),
            Ok(Command::Touch { group: String::new(), broker: None })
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
                let error = command(text).unwrap_err();
                let first = error.problems.first().cloned().unwrap();
                (first.path, first.at.line, first.at.column)
            })
            .collect();
        let at = |path: &str, column| (path.to_owned(), 1, column);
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
        let head = setup("{\n \"brokers\": [\"a\"]\n}").unwrap_err();
        let at = head.problems.first().map(|problem| problem.at);
        assert_eq!(at.map(|at| at.line), Some(2));
    }
}
