//! The cluster that a scenario is played on, of either system.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::look::Seen;
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::client::{Brokers, ClusterMetadata, Topics};
use crate::kaas::cluster::Cluster;
use crate::kaas::command::{Command, Setup};
use crate::kafka::cluster as kafka;
use crate::protocol::event::Event;
use crate::protocol::handler::{Answer, Message};
use crate::scenario::step::{Action, StateQuery};
use crate::scenario::{Head, Scenario};

/// A cluster of one of the two systems.
#[derive(Clone, Debug)]
pub(crate) enum World {
    /// kaas.
    Kaas(Box<Cluster>),
    /// Apache Kafka.
    Kafka(Box<kafka::Cluster>),
}

/// What came of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stepped {
    /// Something has happened in the cluster.
    Done,
    /// Time has passed up to where a client is due.
    ToClients,
    /// Nothing is due by then.
    Nothing,
}

impl Brokers for World {
    fn running(&self) -> Vec<Arc<str>> {
        self.live()
    }

    fn all(&self) -> Vec<Arc<str>> {
        self.broker_ids()
    }

    fn markers(&self, group: &str) -> Option<(i32, Option<Arc<str>>)> {
        let Self::Kafka(cluster) = self else {
            return None;
        };
        let partition = i32::try_from(cluster.partition(group)).unwrap_or_default();
        Some((partition, cluster.leader(group).cloned()))
    }
}

impl World {
    /// The stage that a head sets. Member ids come from this seed.
    pub(crate) fn new(head: &Head, seed: u64) -> Result<Self, ModelError> {
        Ok(match head.flavor {
            crate::scenario::Flavor::Kaas => {
                let setup = Setup {
                    seed,
                    ..head.setup.clone()
                };
                Self::Kaas(Box::new(Cluster::new(&setup)?))
            }
            crate::scenario::Flavor::Kafka => {
                let setup = kafka::Setup {
                    seed,
                    ..head.kafka.clone()
                };
                Self::Kafka(Box::new(kafka::Cluster::new(&setup)?))
            }
        })
    }

    /// Does what the step at `index` says, requests aside; how many steps that were (a touch is two).
    pub(crate) fn perform(
        &mut self,
        scenario: &Scenario,
        index: usize,
    ) -> Result<usize, ModelError> {
        match (self, scenario.steps.get(index).map(|step| &step.action)) {
            (Self::Kaas(cluster), Some(action)) => {
                if let Some(touch) = scenario
                    .touch_at(index)
                    .filter(|touch| touch.is_first(cluster))
                {
                    let (group, broker) = (touch.group.to_owned(), Some(touch.broker.to_owned()));
                    return match cluster.apply(&Command::Touch { group, broker }) {
                        // A broker that is down closes the connection, which changes nothing.
                        Ok(())
                        | Err(ModelError::BrokerDown { .. } | ModelError::UnknownBroker { .. }) => {
                            Ok(2)
                        }
                        Err(error) => Err(error),
                    };
                }
                if let Action::Cluster(command) = action {
                    cluster.apply(command)?;
                }
            }
            (world, Some(Action::Kafka(command))) => world.command(command)?,
            _ => {}
        }
        Ok(1)
    }

    /// Does something to a Kafka cluster.
    pub(crate) fn command(&mut self, command: &kafka::Command) -> Result<(), ModelError> {
        match self {
            Self::Kaas(_) => Ok(()),
            Self::Kafka(cluster) => cluster.apply(command),
        }
    }

    pub(crate) fn now(&self) -> Millis {
        match self {
            Self::Kaas(cluster) => cluster.now(),
            Self::Kafka(cluster) => cluster.now(),
        }
    }

    /// Topics and their numbers of partitions, by name.
    pub(crate) const fn topics(&self) -> &Arc<Topics> {
        match self {
            Self::Kaas(cluster) => cluster.known_topics(),
            Self::Kafka(cluster) => cluster.known_topics(),
        }
    }

    /// Sends a request to its broker.
    pub(crate) fn send(&mut self, message: Message) -> Result<u64, ModelError> {
        match self {
            Self::Kaas(cluster) => cluster.send(message),
            Self::Kafka(cluster) => cluster.send(message),
        }
    }

    /// Answers of brokers since the last call.
    pub(crate) fn take_answers(&mut self) -> Vec<Answer> {
        match self {
            Self::Kaas(cluster) => cluster.take_answers(),
            Self::Kafka(cluster) => cluster.take_answers(),
        }
    }

    /// Plays the next timer that is due by then, else the phases of the next instant that has some.
    /// `clients`: when one of those is due, who come between both. Returns what is to be done.
    pub(crate) fn step(&mut self, by: Millis, clients: Option<Millis>) -> Stepped {
        let timer = self.next_deadline();
        let phase = match self {
            Self::Kaas(cluster) => cluster.next_phase(),
            Self::Kafka(_) => None,
        };
        let Some(due) = [timer, clients, phase].into_iter().flatten().min() else {
            return Stepped::Nothing;
        };
        if due > by {
            return Stepped::Nothing;
        }
        match self {
            Self::Kaas(cluster) if timer == Some(due) => {
                cluster.step_timer(due);
            }
            Self::Kafka(cluster) if timer == Some(due) => {
                cluster.step(due);
            }
            Self::Kaas(cluster) if clients == Some(due) => cluster.pass(due),
            Self::Kafka(cluster) => cluster.pass(due),
            Self::Kaas(cluster) => {
                cluster.step_phases(due);
            }
        }
        match timer != Some(due) && clients == Some(due) {
            true => Stepped::ToClients,
            false => Stepped::Done,
        }
    }

    /// What clients can see of it.
    pub(crate) fn around(&self) -> ClusterMetadata<'_> {
        ClusterMetadata {
            now: self.now(),
            topics: self.topics(),
            brokers: self,
        }
    }

    /// When the next timer is due.
    pub(crate) fn next_deadline(&self) -> Option<Millis> {
        match self {
            Self::Kaas(cluster) => cluster.next_timer(),
            Self::Kafka(cluster) => cluster.next_timer(),
        }
    }

    pub(crate) fn advance_to(&mut self, t: Millis) -> Result<(), ModelError> {
        match self {
            Self::Kaas(cluster) => cluster.advance_to(t),
            Self::Kafka(cluster) => cluster.advance_to(t),
        }
    }

    pub(crate) fn keep_moments(&mut self, keep: bool) {
        match self {
            Self::Kaas(cluster) => cluster.keep_moments(keep),
            Self::Kafka(cluster) => cluster.keep_moments(keep),
        }
    }

    pub(crate) fn take_moments(&mut self) -> Vec<Self> {
        match self {
            Self::Kaas(cluster) => {
                let moments = cluster.take_moments().into_iter();
                moments.map(|moment| Self::Kaas(Box::new(moment))).collect()
            }
            Self::Kafka(cluster) => {
                let moments = cluster.take_moments().into_iter();
                moments
                    .map(|moment| Self::Kafka(Box::new(moment)))
                    .collect()
            }
        }
    }

    pub(crate) fn take_events(&mut self) -> Vec<Event> {
        match self {
            Self::Kaas(cluster) => cluster.take_events(),
            Self::Kafka(cluster) => cluster.take_events(),
        }
    }

    /// Something has happened outside, which belongs into the one list of events.
    pub(crate) fn tell(&mut self, events: Vec<Event>) {
        match self {
            Self::Kaas(cluster) => cluster.tell(events),
            Self::Kafka(cluster) => cluster.tell(events),
        }
    }

    /// Brokers that run, sorted.
    pub(crate) fn live(&self) -> Vec<Arc<str>> {
        match self {
            Self::Kaas(cluster) => cluster.live(),
            Self::Kafka(cluster) => cluster.live().cloned().collect(),
        }
    }

    pub(crate) fn broker_ids(&self) -> Vec<Arc<str>> {
        match self {
            Self::Kaas(cluster) => cluster.broker_ids(),
            Self::Kafka(cluster) => cluster.broker_ids().cloned().collect(),
        }
    }

    /// Who coordinates a group: as the file says in kaas, by partition leadership in Kafka.
    pub(crate) fn coordinator(&self, group: &str) -> Option<Arc<str>> {
        match self {
            Self::Kaas(cluster) => cluster.owner(group, None).broker,
            Self::Kafka(cluster) => cluster.leader(group).cloned(),
        }
    }

    /// Every group that is known anywhere.
    pub(crate) fn group_ids(&self) -> BTreeSet<Arc<str>> {
        match self {
            Self::Kaas(cluster) => cluster.group_ids().clone(),
            Self::Kafka(cluster) => cluster.group_ids(),
        }
    }

    /// What an expectation looks at.
    pub(crate) fn look(&self, look: &StateQuery) -> Seen {
        match self {
            Self::Kaas(cluster) => look.at(cluster),
            Self::Kafka(cluster) => look.at_kafka(cluster),
        }
    }
}
