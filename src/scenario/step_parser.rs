//! Parses single steps for a cluster that is driven interactively.

use super::check::{self, Context};
use super::error::{Path, ScenarioError};
use super::read::read_json;
use super::syntax::{self, Content};
use super::value::{brief, is_object};
use super::{Action, Flavor, Head, Request};
use crate::base::json::Json;
use crate::base::messages::{Message, keys};
use crate::kaas::command::Command;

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
        Self {
            context: Context::new(head),
        }
    }

    /// Creates a parser that knows no brokers or topics yet.
    #[must_use]
    pub fn for_flavor(flavor: Flavor) -> Self {
        Self {
            context: Context::empty(flavor),
        }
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
            .collect();
    }

    /// Lets later steps refer to a request that was sent. Does nothing if it has no name.
    pub fn remember(&mut self, request: &Request) {
        self.context.remember(request);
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
                    return Err(root
                        .key("as")
                        .problem(source, check::name_taken(name))
                        .into());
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
/// `touch` (with `group` and optionally `broker`), `read` or `sweep`.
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
        Content::OtherFlavor => Err(check::other_flavor_command(step, Flavor::Kaas, root).into()),
        _ => {
            let name = step.get("cluster").map(brief).unwrap_or_default();
            let message = Message::new(keys::REQUEST_COMMAND_LATER).with("command", name);
            Err(root.problem(step, message).into())
        }
    }
}
