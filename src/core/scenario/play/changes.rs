//! Writes the changes in a kaas cluster as expectations.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::json::{Json, Kind};
use orrery_model::base::time::Millis;
use orrery_model::sim::System;

use super::query::Observed;
use crate::pattern::escaped;
use crate::step::StateQuery;
use crate::value::{NULL, array, list, member, object};
use crate::write::with_at;

/// Remembers the last written value of each query.
pub(crate) struct ChangeTracker {
    groups: BTreeSet<Arc<str>>,
    brokers: BTreeSet<Arc<str>>,
    written: BTreeMap<(&'static str, String), Json>,
}

impl ChangeTracker {
    pub(crate) fn new(system: &System) -> Self {
        let mut tracker =
            Self { groups: BTreeSet::new(), brokers: BTreeSet::new(), written: BTreeMap::new() };
        // Of the initial state, only the coordinators are written.
        for query in tracker.queries(system) {
            if !matches!(query, StateQuery::Owner { .. }) {
                let value = query.on_system(system).value().clone();
                tracker.written.insert(query.key(), value);
            }
        }
        tracker
    }

    /// An expectation for each value that has changed.
    pub(crate) fn changes(&mut self, system: &System) -> Vec<Json> {
        let at = system.cluster().now();
        let mut steps = Vec::new();
        for query in self.queries(system) {
            let observed = query.on_system(system);
            let value = observed.value().clone();
            let before = self.written.insert(query.key(), value.clone());
            // A new group or broker starts with empty values, which are not written.
            let nothing = match &query {
                StateQuery::Owner { .. } => None,
                StateQuery::Resident { .. } | StateQuery::List { .. } | StateQuery::Log { .. } => {
                    Some(array([]))
                }
                _ => Some(NULL),
            };
            if before.clone().or(nothing).as_ref() == Some(&value) {
                continue;
            }
            match (&query, &observed) {
                (StateQuery::Owner { id, .. }, Observed::Split(_)) => {
                    steps.extend(system.cluster().live_brokers().into_iter().map(|via| {
                        let query = StateQuery::Owner {
                            id: id.clone(),
                            via: Some(via.to_string()),
                            txn: false,
                        };
                        let view = query.on_system(system);
                        query.step(at, escaped(view.value()))
                    }));
                }
                (StateQuery::Log { .. }, _) => {
                    let known = before.as_ref().and_then(list).map_or(0, <[Json]>::len);
                    let new = list(&value).unwrap_or_default().iter().skip(known).map(escaped);
                    steps.push(query.step(at, array(new)));
                }
                (StateQuery::Applied { .. }, _) if value.kind != Kind::Null => {
                    let fields = ["controllerEpoch", "assignmentVersion", "controller"];
                    let fields = fields
                        .into_iter()
                        .filter_map(|key| Some((key, member(&value, key)?.clone())));
                    steps.push(query.step(at, object(fields)));
                }
                _ => steps.push(query.step(at, escaped(&value))),
            }
        }
        steps
    }

    /// Expectations for the final state, except assignment versions and logs.
    pub(crate) fn final_state(&mut self, system: &System) -> Vec<Json> {
        let queries = self.queries(system).into_iter();
        let queries = queries
            .filter(|query| !matches!(query, StateQuery::Applied { .. } | StateQuery::Log { .. }));
        let observed = queries.filter_map(|query| match query.on_system(system) {
            Observed::One(value) => Some(query.step(system.cluster().now(), escaped(&value))),
            // `changes` has written each broker's view.
            Observed::Split(_) => None,
        });
        observed.collect()
    }

    /// The tracked queries, in output order.
    fn queries(&mut self, system: &System) -> Vec<StateQuery> {
        self.groups.extend(system.cluster().all_groups());
        self.brokers.extend(system.cluster().all_brokers());
        let mut queries = Vec::new();
        for group in &self.groups {
            queries.push(StateQuery::Owner { id: group.to_string(), via: None, txn: false });
            queries.push(StateQuery::Entry { group: group.to_string() });
        }
        for broker in &self.brokers {
            queries.push(StateQuery::Applied { broker: broker.to_string() });
            queries.push(StateQuery::Resident { broker: broker.to_string() });
            queries.push(StateQuery::List { broker: broker.to_string() });
            queries.push(StateQuery::Log { broker: broker.to_string() });
        }
        queries
    }
}

impl StateQuery {
    fn key(&self) -> (&'static str, String) {
        let (kind, subject) = self.step_key();
        (kind, subject.to_owned())
    }

    /// The step that expects `pattern` at a time.
    fn step(&self, at: Millis, pattern: Json) -> Json {
        with_at(at, &self.expectation(pattern))
    }
}
