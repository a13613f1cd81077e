//! What a session starts from, before any edit.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::{Clock, Setup};
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Elections;
use orrery_model::protocol::version::Version;
use orrery_model::sim::Simulation;
use orrery_scenario::value::unsigned;
use orrery_scenario::{Flavor, Head, Scenario, is_touch_step, scenario_from_head};

use super::SessionError;
use super::action::{Action, is_command, is_start};
use super::design::TimedDesign;

/// File contents by path under `__cluster`.
pub type Files = BTreeMap<String, String>;

/// An opened scenario or volume. Unlike a scenario file, it has no size limit.
#[derive(Debug)]
pub(super) struct Origin {
    /// The head as written, without the volume.
    pub(super) source: Json,
    pub(super) head: Head,
    pub(super) start: Simulation,
    /// The steps as written, with their times and including expectations.
    pub(super) steps: Vec<Json>,
    pub(super) actions: Vec<Arc<Action>>,
}

impl Origin {
    pub(super) fn new(source: Json, files: Files) -> Result<Self, SessionError> {
        let Scenario { mut head, .. } = scenario_from_head(source.clone())?;
        if !files.is_empty() {
            // The cluster takes what the head omits from assignment.json.
            if source.get("brokers").is_none() {
                head.setup.brokers.clear();
            }
            head.setup.topics.take_if(|_| source.get("topics").is_none());
            head.setup.volume = files;
        }
        let start = head.start(None)?;
        if head.setup.brokers.is_empty() {
            let brokers = start.cluster().all_brokers();
            head.setup.brokers = brokers.iter().map(ToString::to_string).collect();
        }
        let topics = start.cluster().partition_counts().iter();
        head.setup.topics = Some(topics.map(|(name, count)| (name.to_string(), *count)).into_map());
        Ok(Self { source, head, start, steps: Vec::new(), actions: Vec::new() })
    }

    /// Sets the release of kaas for an origin in Apache Kafka, whose head cannot name one.
    pub(super) fn compared_with(mut self, version: Version) -> Self {
        if self.head.flavor == Flavor::Kafka {
            self.head.setup.rules.version = version;
        }
        self
    }

    pub(super) fn with_steps(self, steps: Vec<Json>) -> Self {
        let mut actions: Vec<_> = steps
            .chunk_by(belong_together)
            .filter(|steps| steps.iter().any(is_command))
            .map(|steps| Action::new(steps.first().map_or(0, time_of), steps, false))
            .collect();
        actions.order_by_key(|action| action.at);
        Self { steps, actions, ..self }
    }

    pub(super) const fn design(&self) -> TimedDesign {
        TimedDesign::of(self.head.setup.rules, self.head.setup.config)
    }

    /// The head for a system. The other system gets the same brokers and topics, and fails over by
    /// itself.
    pub(super) fn head_for(&self, flavor: Flavor, design: TimedDesign) -> Head {
        let mut head = self.head.clone();
        if flavor != head.flavor {
            head.flavor = flavor;
            head.kafka = kafka::Setup {
                brokers: head.setup.brokers.clone(),
                topics: head.setup.topics.clone().unwrap_or_default(),
                elections: Elections::Auto,
                ..kafka::Setup::default()
            };
            head.setup = Setup {
                brokers: head.setup.brokers,
                topics: head.setup.topics,
                elections: Elections::Auto,
                ..Setup::default()
            };
            if flavor == Flavor::Kaas {
                head.setup.clock = Clock::Auto;
            }
        }
        if flavor == Flavor::Kafka {
            return head;
        }
        head.setup.rules = design.design;
        head.setup.config = design.applied_to(head.setup.config);
        head
    }
}

/// Whether two consecutive steps of a file form one action: they add consumers or groups at once.
pub(super) fn belong_together(one: &Json, next: &Json) -> bool {
    let both = |is: fn(&Json) -> bool| is(one) && is(next);
    time_of(one) == time_of(next) && (both(is_start) || both(is_touch_step))
}

pub(super) fn time_of(step: &Json) -> Millis {
    step.get("at").and_then(unsigned).unwrap_or_default()
}
