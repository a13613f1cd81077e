//! What changed in a kaas cluster, as expectations.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::look::Seen;
use super::world::World;
use crate::base::json::{Json, Kind, Member};
use crate::base::time::Millis;
use crate::scenario::pattern::escaped;
use crate::scenario::step::{Action, Expectation, Moment, StateQuery, Step};
use crate::scenario::value::{NULL, array, list, member, number, object, string, truth};

/// What was written last, so that only changes are written.
pub(crate) struct Recorder {
    groups: BTreeSet<Arc<str>>,
    brokers: BTreeSet<Arc<str>>,
    written: BTreeMap<(&'static str, String), Json>,
}

impl Recorder {
    pub(crate) fn new(world: &World) -> Self {
        let mut recorder = Self {
            groups: BTreeSet::new(),
            brokers: BTreeSet::new(),
            written: BTreeMap::new(),
        };
        // How everything starts is not worth a step, but who coordinates which group is.
        for look in recorder.looks(world) {
            if !matches!(look, StateQuery::Owner { .. }) {
                let value = world.look(&look).value().clone();
                recorder.written.insert(look.key(), value);
            }
        }
        recorder
    }

    /// Expectations of everything that is not as it was written last.
    pub(crate) fn changes(&mut self, world: &World) -> Vec<Step> {
        let at = world.now();
        let mut steps = Vec::new();
        for look in self.looks(world) {
            let seen = world.look(&look);
            let value = seen.value().clone();
            let before = self.written.insert(look.key(), value.clone());
            // Of a group or a broker that was not there: nothing said means nothing there.
            let nothing = match &look {
                StateQuery::Owner { .. } => None,
                StateQuery::Resident { .. } | StateQuery::List { .. } | StateQuery::Log { .. } => {
                    Some(array([]))
                }
                _ => Some(NULL),
            };
            if before.clone().or(nothing).as_ref() == Some(&value) {
                continue;
            }
            match (&look, &seen) {
                (StateQuery::Owner { id, .. }, Seen::Split(_)) => {
                    steps.extend(world.live().into_iter().map(|via| {
                        let look = StateQuery::Owner {
                            id: id.clone(),
                            via: Some(via.to_string()),
                            txn: false,
                        };
                        let view = world.look(&look);
                        look.step(at, escaped(view.value()))
                    }));
                }
                (StateQuery::Log { .. }, _) => {
                    let known = before.as_ref().and_then(list).map_or(0, <[Json]>::len);
                    let new = list(&value)
                        .unwrap_or_default()
                        .iter()
                        .skip(known)
                        .map(escaped);
                    steps.push(look.step(at, object([("contains", array(new))])));
                }
                (StateQuery::Applied { .. }, _) if value.kind != Kind::Null => {
                    let fields = ["controllerEpoch", "assignmentVersion", "controller"];
                    let fields = fields
                        .into_iter()
                        .filter_map(|key| Some((key, member(&value, key)?.clone())));
                    steps.push(look.step(at, object(fields)));
                }
                _ => steps.push(look.step(at, escaped(&value))),
            }
        }
        steps
    }

    /// How everything ends, except versions and logs.
    pub(crate) fn ending(&mut self, world: &World) -> Vec<Step> {
        let looks = self.looks(world).into_iter();
        let looks = looks
            .filter(|look| !matches!(look, StateQuery::Applied { .. } | StateQuery::Log { .. }));
        let seen = looks.filter_map(|look| match world.look(&look) {
            Seen::One(value) => Some(look.step(world.now(), escaped(&value))),
            // Written broker by broker when it came to that.
            Seen::Split(_) => None,
        });
        seen.collect()
    }

    /// Everything that is looked at, in the order in which it is written.
    fn looks(&mut self, world: &World) -> Vec<StateQuery> {
        self.groups.extend(world.group_ids());
        self.brokers.extend(world.broker_ids());
        let mut looks = Vec::new();
        for group in &self.groups {
            looks.push(StateQuery::Owner {
                id: group.to_string(),
                via: None,
                txn: false,
            });
            looks.push(StateQuery::Entry {
                group: group.to_string(),
            });
        }
        for broker in &self.brokers {
            looks.push(StateQuery::Applied {
                broker: broker.to_string(),
            });
            looks.push(StateQuery::Resident {
                broker: broker.to_string(),
            });
            looks.push(StateQuery::List {
                broker: broker.to_string(),
            });
            looks.push(StateQuery::Log {
                broker: broker.to_string(),
            });
        }
        looks
    }
}

impl StateQuery {
    fn key(&self) -> (&'static str, String) {
        let (kind, subject) = self.subject();
        (kind, subject.to_owned())
    }

    /// Kind of the step that looks, and the name that stands there.
    fn subject(&self) -> (&'static str, &str) {
        match self {
            Self::Owner { id, .. } => ("expectOwner", id),
            Self::Group { group, .. } => ("expectGroup", group),
            Self::Client { id } => ("expectClient", id),
            Self::Readers { group } => ("expectReaders", group),
            Self::Entry { group } => ("expectEntry", group),
            Self::Resident { broker } => ("expectResident", broker),
            Self::List { broker } => ("expectList", broker),
            Self::Log { broker } => ("expectLog", broker),
            Self::Applied { broker } => ("expectApplied", broker),
            Self::File { path, .. } => ("expectFile", path),
            // Nothing records these: what they tell, the steps around them tell.
            Self::Timeline { .. } => ("expectTimeline", ""),
            Self::Count { .. } => ("expectCount", ""),
        }
    }

    /// The step that expects a value now.
    fn step(&self, at: Millis, pattern: Json) -> Step {
        let mut fields = vec![("at", number(at))];
        let (kind, subject) = self.subject();
        fields.push((kind, string(subject)));
        if let Self::Group {
            broker: Some(broker),
            ..
        } = self
        {
            fields.push(("broker", string(&**broker)));
        }
        if let Self::Owner { via: Some(via), .. } = self {
            fields.push(("via", string(&**via)));
        }
        if matches!(self, Self::Owner { txn: true, .. }) {
            fields.push(("txn", truth(true)));
        }
        if matches!(self, Self::File { exact: true, .. }) {
            fields.push(("exact", truth(true)));
        }
        match self {
            Self::Log { .. } => {
                let lists = crate::scenario::value::members(&pattern).iter().cloned();
                let mut source = object(fields);
                if let Kind::Object(fields) = &mut source.kind {
                    fields.extend(lists);
                }
                self.of_source(at, pattern, source)
            }
            _ => {
                fields.push(("is", pattern.clone()));
                self.of_source(at, pattern, object(fields))
            }
        }
    }

    fn of_source(&self, at: Millis, pattern: Json, source: Json) -> Step {
        let expectation = Expectation {
            look: self.clone(),
            pattern,
            moment: Moment::Now,
        };
        Step {
            at,
            action: Action::Expect(expectation),
            source,
        }
    }
}

impl Step {
    /// The step with another pattern.
    pub(crate) fn with_pattern(&self, pattern: Json) -> Self {
        let mut step = self.clone();
        if let Kind::Object(fields) = &mut step.source.kind {
            let holders =
                |field: &&mut Member| crate::scenario::check::HOLDERS.contains(&field.key.as_str());
            if let Some(field) = fields.iter_mut().find(holders) {
                field.value = pattern.clone();
            }
        }
        if let Action::Expect(expectation) = &mut step.action {
            expectation.pattern = pattern;
        }
        step
    }
}
