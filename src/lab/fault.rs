//! Faults that name their target by role, such as `kill the coordinator of billing for 20s`.

use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use orrery_scenario::value::brief_text;
use orrery_scenario::{failure_name, fault_apis};
use serde::Serialize;
use serde_json::{Value, json};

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
        command: &'static str,
        #[serde(skip)]
        role: Role,
    },
    Request {
        #[serde(skip)]
        step: Value,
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
    pub(super) begin: Option<Value>,
    pub(super) finish: Option<Value>,
}

impl Fault {
    /// Parses a fault. docs/LAB.md lists them.
    ///
    /// # Errors
    /// The text is no fault.
    pub fn parse(text: &str) -> Result<Self, Message> {
        let words = Vec::from_iter(text.split_whitespace());
        let invalid = |key: Key| Message::new(key).with("fault", brief_text(text));
        let time = |word: &str| duration(word).ok_or_else(|| invalid(keys::LAB_FAULT_TIME));
        let (words, mut lasts_ms) = match words.as_slice() {
            [rest @ .., "for", word] => (rest, Some(time(word)?)),
            words => (words, None),
        };
        let words = match words {
            [verb, "the" | "an" | "all", rest @ ..] => [&[*verb], rest].concat(),
            words => words.to_vec(),
        };
        let request = |api: &str, mut step: Value| {
            let api = fault_apis()
                .iter()
                .find(|known| known.eq_ignore_ascii_case(api));
            let api = api.ok_or_else(|| {
                invalid(keys::LAB_FAULT_API).with("known", fault_apis().join(", "))
            })?;
            let times = if lasts_ms.is_some() { u32::MAX } else { 1 };
            if let Some(fields) = step.as_object_mut() {
                fields.insert("rpc".to_owned(), json!(api));
                fields.extend(
                    (!fields.contains_key("byMs")).then(|| ("times".to_owned(), json!(times))),
                );
            }
            Ok::<_, Message>(Action::Request { step })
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
        let broker = |command, words| {
            role(words)
                .map(|role| Action::Broker { command, role })
                .ok_or_else(|| invalid(keys::LAB_FAULT))
        };
        let (action, default_ms) = match words.as_slice() {
            ["kill", rest @ ..] => (broker("kill", rest)?, None),
            ["shutdown", rest @ ..] => (broker("shutdown", rest)?, None),
            ["silence", rest @ ..] => (broker("cut", rest)?, Some(DEFAULT_MS)),
            ["lose", api] => (
                request(api, json!({"cluster": "lose", "what": "answer"}))?,
                None,
            ),
            ["delay", api, "by", word] => {
                let step = json!({"cluster": "delay", "what": "answer", "byMs": time(word)?});
                (request(api, step)?, Some(DEFAULT_MS))
            }
            ["fail", api, "with", error] => {
                let error = failure_name(&error.to_uppercase())
                    .ok_or_else(|| invalid(keys::LAB_FAULT_ERROR))?;
                (
                    request(api, json!({"cluster": "fail", "error": error}))?,
                    None,
                )
            }
            ["crash", rest @ ..] => (
                Action::Crash {
                    instance: instance(rest)?,
                },
                Some(0),
            ),
            ["pause", rest @ ..] => (
                Action::Pause {
                    instance: instance(rest)?,
                },
                Some(DEFAULT_MS),
            ),
            ["roll"] | ["roll", "instances"] if lasts_ms.is_none() => (Action::Roll, Some(0)),
            ["wait", word] if lasts_ms.is_none() => (Action::Wait, Some(time(word)?)),
            _ => return Err(invalid(keys::LAB_FAULT)),
        };
        lasts_ms = lasts_ms.or(default_ms);
        Ok(Self {
            text: text.trim().to_owned(),
            action,
            lasts_ms,
        })
    }

    pub(super) const fn affects_instances(&self) -> bool {
        matches!(
            self.action,
            Action::Crash { .. } | Action::Pause { .. } | Action::Roll
        )
    }

    pub(super) const fn affects_requests(&self) -> bool {
        matches!(self.action, Action::Request { .. })
    }

    /// `group` is the one whose coordinator is meant if the fault names none.
    pub(super) fn steps(&self, backend: &Backend, group: Option<&str>) -> Result<Steps, Message> {
        let (mut label, mut begin, mut finish) = (Some(self.text.clone()), None, None);
        match &self.action {
            Action::Broker { command, role } => {
                let broker = self.broker(role, backend, group)?;
                let is_last = backend
                    .topology
                    .brokers
                    .iter()
                    .all(|own| !own.up || *own.id == *broker);
                if is_last && self.lasts_ms.is_none() {
                    return Err(
                        Message::new(keys::LAB_FAULT_LAST_BROKER).with("fault", quoted(&self.text))
                    );
                }
                if !matches!(role, Role::Named(_)) {
                    label = Some(format!("{} ({broker})", self.text));
                }
                begin = Some(json!({"cluster": command, "broker": broker}));
                finish = Some(
                    json!({"cluster": if *command == "cut" { "heal" } else { "restart" }, "broker": broker}),
                );
            }
            Action::Request { step } => {
                begin = Some(step.clone());
                finish = Some(json!({"cluster": "heal", "rpc": step.get("rpc")}));
            }
            Action::Wait => label = None,
            Action::Crash { .. } | Action::Pause { .. } | Action::Roll => {}
        }
        Ok(Steps {
            label,
            begin,
            finish,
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
        running
            .map(|broker| broker.id.to_string())
            .ok_or_else(|| invalid(keys::LAB_FAULT_TARGET))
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

fn duration(word: &str) -> Option<Millis> {
    let units = [("ms", 1), ("s", 1_000), ("m", 60_000)];
    let ms = units.into_iter().find_map(|(unit, scale)| {
        word.strip_suffix(unit)?
            .parse::<Millis>()
            .ok()?
            .checked_mul(scale)
    });
    ms.filter(|ms| (1..=DURATION_MS_MAX).contains(ms))
}
