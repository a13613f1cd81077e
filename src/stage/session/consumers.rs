//! Expands edits of consumers to scenario steps.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::{CLIENTS_MAX, within};
use orrery_model::client::{Command, Consumer, GroupProtocol, Settings, State, numbered};
use orrery_scenario::written::{ClientStep, Start, WrittenStep};

use super::{Edit, Session, SessionError};

/// How much of a group id goes into the ids of its consumers, which have at most 100 characters.
const PREFIX_MAX: usize = 80;

/// The settings of a consumer that does not commit.
#[must_use]
pub fn default_settings(group: &Arc<str>) -> Settings {
    Settings::new(group.clone())
}

impl Session {
    /// Starts `count` consumers in each group, named `GROUP-1`, `GROUP-2` and so on.
    pub(super) fn start_consumers(
        &self,
        groups: &BTreeSet<&Arc<str>>,
        count: u32,
        settings: Option<&Settings>,
        protocol: Option<GroupProtocol>,
    ) -> Result<Vec<WrittenStep>, SessionError> {
        // Take the ids in use from the end of the run, so that a new consumer does not get an id
        // that a later action uses.
        let clients = self.primary().playback.last_state().clients().iter();
        let mut taken: BTreeSet<String> = clients.map(|(id, _)| id.to_string()).into_set();
        let total = u64_of(taken.len()) + u64_of(groups.len()) * u64::from(count);
        within("consumers", total, CLIENTS_MAX)?;
        let mut steps = Vec::new();
        for &group in groups {
            let mut template = settings.cloned().unwrap_or_else(|| self.settings_of(group, total));
            template.group = group.clone();
            template.group_protocol = protocol.unwrap_or(template.group_protocol);
            let percent = self.template_consumer(group).map_or(0, Consumer::poll_variation_percent);
            let prefix = id_prefix(group);
            let numbers = (1..).filter(|number| taken.insert(numbered(&prefix, *number)));
            for number in numbers.take(usize_of(count)) {
                // Consumers that share an instance id or a transactional id fence each other.
                let settings = if settings.is_some() && count == 1 {
                    template.clone()
                } else {
                    template.numbered(number)
                };
                let start = Start::new(&numbered(&prefix, number), &settings);
                steps.push(start.varying(percent).into());
            }
        }
        Ok(steps)
    }

    /// The edit that starts one more consumer like the group's first, but with this protocol.
    #[must_use]
    pub fn add_consumer(&self, group: &Arc<str>, group_protocol: GroupProtocol) -> Edit {
        let total = u64_of(self.primary().simulation().clients().iter().count()) + 1;
        let settings = Settings {
            group_protocol,
            instance: None,
            transactional_id: None,
            ..self.settings_of(group, total)
        };
        Edit::AddConsumers { group: group.clone(), count: 1, settings: Some(Box::new(settings)) }
    }

    fn settings_of(&self, group: &Arc<str>, total: u64) -> Settings {
        self.template_consumer(group)
            .map_or_else(|| self.new_settings(group, total), |consumer| consumer.settings().clone())
    }

    /// The consumer whose settings a new one of the group gets.
    fn template_consumer(&self, group: &Arc<str>) -> Option<&Consumer> {
        let run = self.primary();
        let consumers = run
            .consumers(group)
            .iter()
            .filter_map(|status| run.simulation().clients().get(&status.id));
        // A group that has begun to migrate gets no further classic members.
        let migrated = consumers
            .clone()
            .find(|consumer| consumer.member_state().is_some() && consumer.state() != State::Dead);
        migrated.or(consumers.clone().next())
    }

    pub(super) fn restart_consumer(
        &self,
        id: &str,
        settings: Option<&Settings>,
    ) -> Result<Vec<WrittenStep>, ModelError> {
        let consumer = self.primary().simulation().clients().get(id);
        let consumer =
            consumer.ok_or_else(|| ModelError::UnknownClient { client: id.to_owned() })?;
        let close = (!self.stopped_consumers().contains(id)).then(|| close_step(id));
        let start = Start::new(id, settings.unwrap_or(consumer.settings()));
        let start = start.varying(consumer.poll_variation_percent()).into();
        Ok(close.into_iter().chain([start]).collect())
    }

    pub(super) fn close_consumers(&self, groups: &BTreeSet<&Arc<str>>) -> Vec<WrittenStep> {
        let stopped = self.stopped_consumers();
        let consumers = groups.iter().flat_map(|group| self.primary().consumers(group));
        let running = consumers.filter(|status| !stopped.contains(&*status.id));
        running.map(|status| close_step(&status.id)).collect()
    }

    /// The consumers that a step has ended. A scenario must also stop one that was fenced before it
    /// can start it again.
    fn stopped_consumers(&self) -> BTreeSet<String> {
        let mut stopped = BTreeSet::new();
        for step in self.started().flat_map(|action| &action.steps) {
            match ClientStep::read(step) {
                Some(ClientStep::Stop { id, .. } | ClientStep::Crash { id }) => {
                    stopped.insert(id.0)
                }
                Some(ClientStep::Start(start)) => stopped.remove(&start.id.0),
                _ => continue,
            };
        }
        stopped
    }
}

/// The part of a group id that is valid in a consumer id.
pub fn id_prefix(group: &str) -> String {
    let words = group.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    if words.is_empty() {
        "consumer".to_owned()
    } else {
        words.join("-").chars().take(PREFIX_MAX).collect()
    }
}

fn close_step(id: &str) -> WrittenStep {
    ClientStep::new(id, &Command::Stop { leaves: None }).into()
}
