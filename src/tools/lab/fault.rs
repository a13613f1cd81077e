//! Faults that name their target by role, such as `kill the coordinator of billing for 20s`.

use orrery_model::base::duration;
use orrery_model::base::json::{Json, quoted};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_model::client::{self, Direction, NetworkFault, TrafficFilter};
use orrery_scenario::value::brief_text;
use orrery_scenario::written::{ClusterStep, Filter, WrittenStep};
use orrery_scenario::{failure_name, fault_apis};
use serde::Serialize;

use super::backend::Backend;
use crate::keys;

const DEFAULT_MS: Millis = 10_000;
const DURATION_MS_MAX: Millis = 3_600_000;

/// A fault for the caller to play with [`Lab::begin`](super::Lab::begin) and [`Lab::finish`](super::Lab::finish).
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Fault {
    #[serde(skip)]
    pub(super) text: String,
    #[serde(flatten)]
    action: Action,
    /// How long it lasts. `None` means until the groups have recovered.
    pub lasts_ms: Option<Millis>,
}

/// The caller carries out those on instances, which count from 1.
#[derive(Clone, Debug, Serialize)]
#[serde(tag = "action", rename_all = "lowercase")]
enum Action {
    Broker {
        #[serde(skip)]
        outage: Outage,
        #[serde(skip)]
        role: Role,
    },
    Request {
        #[serde(skip)]
        fault: client::Fault,
    },
    Crash {
        instance: u32,
    },
    Pause {
        instance: u32,
    },
    Roll,
    Wait,
}

#[derive(Clone, Copy, Debug)]
enum Outage {
    Kill,
    Shutdown,
    Silence,
}

#[derive(Clone, Debug)]
enum Role {
    Coordinator(Option<String>),
    Leader(String, i32),
    Controller,
    Named(String),
}

/// The steps of a fault whose target is known.
pub(super) struct Steps {
    /// The fault with the name of its broker. `None` if there is nothing to recover from.
    pub(super) label: Option<String>,
    pub(super) begin: Option<Json>,
    pub(super) finish: Option<Json>,
}

impl Fault {
    /// Parses a fault. docs/LAB.md lists them.
    ///
    /// # Errors
    /// The text is no fault.
    pub fn parse(text: &str) -> Result<Self, Message> {
        let words = Vec::from_iter(text.split_whitespace());
        let invalid = |key: Key| Message::new(key).with("fault", brief_text(text));
        let time = |word: &str| {
            duration::parse(word)
                .filter(|ms| (1..=DURATION_MS_MAX).contains(ms))
                .ok_or_else(|| invalid(keys::LAB_FAULT_TIME))
        };
        let (words, mut lasts_ms) = match words.as_slice() {
            [rest @ .., "for", word] => (rest, Some(time(word)?)),
            words => (words, None),
        };
        let words = match words {
            [verb, "the" | "an" | "all", rest @ ..] => [&[*verb], rest].concat(),
            words => words.to_vec(),
        };
        let request = |api: &str, kind| {
            let api = fault_apis().iter().find(|known| known.eq_ignore_ascii_case(api));
            let api = api.ok_or_else(|| {
                invalid(keys::LAB_FAULT_API).with("known", fault_apis().join(", "))
            })?;
            let is_once = lasts_ms.is_none() && !matches!(kind, NetworkFault::Late(..));
            let fault = client::Fault {
                kind,
                times: is_once.then_some(1),
                between: TrafficFilter { rpc: Some((*api).to_owned()), ..TrafficFilter::default() },
            };
            Ok::<_, Message>(Action::Request { fault })
        };
        let instance = |words: &[&str]| match words {
            [] | ["instance"] => Ok(1),
            ["instance", number] => number
                .parse()
                .ok()
                .filter(|number| *number > 0)
                .ok_or_else(|| invalid(keys::LAB_FAULT)),
            _ => Err(invalid(keys::LAB_FAULT)),
        };
        let broker = |outage, words| {
            role(words)
                .map(|role| Action::Broker { outage, role })
                .ok_or_else(|| invalid(keys::LAB_FAULT))
        };
        let (action, default_ms) = match words.as_slice() {
            ["kill", rest @ ..] => (broker(Outage::Kill, rest)?, None),
            ["shutdown", rest @ ..] => (broker(Outage::Shutdown, rest)?, None),
            ["silence", rest @ ..] => (broker(Outage::Silence, rest)?, Some(DEFAULT_MS)),
            ["lose", api] => (request(api, NetworkFault::Lost(Direction::Response))?, None),
            ["delay", api, "by", word] => {
                let late = NetworkFault::Late(Direction::Response, time(word)?);
                (request(api, late)?, Some(DEFAULT_MS))
            }
            ["fail", api, "with", error] => {
                let error = failure_name(&error.to_uppercase())
                    .ok_or_else(|| invalid(keys::LAB_FAULT_ERROR))?;
                (request(api, NetworkFault::Refused(error))?, None)
            }
            ["crash", rest @ ..] => (Action::Crash { instance: instance(rest)? }, Some(0)),
            ["pause", rest @ ..] => (Action::Pause { instance: instance(rest)? }, Some(DEFAULT_MS)),
            ["roll"] | ["roll", "instances"] if lasts_ms.is_none() => (Action::Roll, Some(0)),
            ["wait", word] if lasts_ms.is_none() => (Action::Wait, Some(time(word)?)),
            _ => return Err(invalid(keys::LAB_FAULT)),
        };
        lasts_ms = lasts_ms.or(default_ms);
        Ok(Self { text: text.trim().to_owned(), action, lasts_ms })
    }

    pub(super) const fn is_crash(&self) -> bool {
        matches!(self.action, Action::Crash { .. })
    }

    pub(super) const fn affects_instances(&self) -> bool {
        matches!(self.action, Action::Crash { .. } | Action::Pause { .. } | Action::Roll)
    }

    pub(super) const fn affects_requests(&self) -> bool {
        matches!(self.action, Action::Request { .. })
    }

    /// `group` is the one whose coordinator is meant if the fault names none.
    pub(super) fn steps(&self, backend: &Backend, group: Option<&str>) -> Result<Steps, Message> {
        let (mut label, mut begin, mut finish) = (Some(self.text.clone()), None, None);
        match &self.action {
            Action::Broker { outage, role } => {
                let broker = self.broker(role, backend, group)?;
                let is_last =
                    backend.topology.brokers.iter().all(|own| !own.up || *own.id == *broker);
                if is_last && self.lasts_ms.is_none() {
                    return Err(
                        Message::new(keys::LAB_FAULT_LAST_BROKER).with("fault", quoted(&self.text))
                    );
                }
                if !matches!(role, Role::Named(_)) {
                    label = Some(format!("{} ({broker})", self.text));
                }
                let restart = ClusterStep::restart(&broker);
                let filter =
                    || Filter { broker: Some(broker.as_str().into()), ..Filter::default() };
                let (first, last) = match outage {
                    Outage::Kill => (ClusterStep::Kill(broker.as_str().into()), restart),
                    Outage::Shutdown => (ClusterStep::Shutdown(broker.as_str().into()), restart),
                    Outage::Silence => (ClusterStep::Cut(filter()), ClusterStep::Heal(filter())),
                };
                (begin, finish) = (Some(first), Some(last));
            }
            Action::Request { fault } => {
                begin = Some(fault.into());
                finish = Some(ClusterStep::Heal((&fault.between).into()));
            }
            Action::Wait => label = None,
            Action::Crash { .. } | Action::Pause { .. } | Action::Roll => {}
        }
        Ok(Steps {
            label,
            begin: begin.map(|step| WrittenStep::from(step).into_json()),
            finish: finish.map(|step| WrittenStep::from(step).into_json()),
        })
    }

    fn broker(
        &self,
        role: &Role,
        backend: &Backend,
        default: Option<&str>,
    ) -> Result<String, Message> {
        let invalid = |key| Message::new(key).with("fault", quoted(&self.text));
        let mut brokers = backend.topology.brokers.iter();
        let found = match role {
            Role::Coordinator(group) => {
                let active = Vec::from_iter(backend.observer.active_groups().map(|id| &**id));
                let group = match (group.as_deref().or(default), active.as_slice()) {
                    (Some(group), _) if active.contains(&group) => group,
                    (None, [only]) => only,
                    _ => {
                        let known = Vec::from_iter(active.iter().take(5).map(|id| brief_text(id)));
                        return Err(invalid(keys::LAB_FAULT_GROUP).with("known", known.join(", ")));
                    }
                };
                let coordinator = backend.simulation().cluster().coordinator(group);
                brokers.find(|broker| Some(&*broker.id) == coordinator)
            }
            Role::Leader(topic, index) => backend.topology.leader(&(topic.as_str().into(), *index)),
            // The simulation of Kafka has no controller that could fail.
            Role::Controller if backend.simulation().system().kaas().is_err() => None,
            Role::Controller => {
                brokers.find(|broker| broker.node_id == backend.topology.controller)
            }
            Role::Named(id) => brokers.find(|broker| *broker.id == **id),
        };
        let running = found.filter(|broker| broker.up);
        running.map(|broker| broker.id.to_string()).ok_or_else(|| invalid(keys::LAB_FAULT_TARGET))
    }
}

fn role(words: &[&str]) -> Option<Role> {
    Some(match words {
        ["coordinator"] => Role::Coordinator(None),
        ["coordinator", "of", group @ ..] if !group.is_empty() => {
            Role::Coordinator(Some(group.join(" ")))
        }
        ["leader", "of", partition] => {
            let (topic, index) = partition.rsplit_once('-')?;
            Role::Leader(topic.to_owned(), index.parse().ok()?)
        }
        ["controller"] => Role::Controller,
        [id] if id.ends_with(|ch: char| ch.is_ascii_digit()) => Role::Named((*id).to_owned()),
        _ => return None,
    })
}
