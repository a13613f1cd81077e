//! Traces a coordinator lookup step by step.

use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Ownership, Tier, View};
use orrery_model::localize_fields;
use orrery_model::protocol::design::Divisor;
use orrery_model::protocol::rules::RuleId;
use serde::{Serialize, Serializer, ser::SerializeStruct};

use crate::keys;

/// One step of a coordinator lookup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Description of the step.
    pub message: Message,
    /// The rule applied.
    pub rule: RuleId,
    /// The step's result as data.
    pub finding: StepDetail,
}

localize_fields!(Step: message);

/// The structured result of a [`Step`], for graphical views. Not serialized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepDetail {
    /// Whether the group has an entry.
    Entry {
        /// Assignment version.
        version: i64,
        /// Broker and epoch of the first entry, which brokers use.
        first: Option<(String, u32)>,
        /// Number of entries for the group.
        entries: u32,
    },
    /// The hash of the id.
    Hash {
        /// Length of the id in UTF-8.
        bytes: u32,
        /// FNV-1a 32 of the id.
        hash: u32,
    },
    /// The slot: the hash modulo the number of brokers.
    Slot {
        /// The hash.
        hash: u32,
        /// The brokers in the divisor and the selected slot.
        strip: BrokerChoice,
    },
    /// The home broker, which occupies the slot.
    Preferred {
        /// The broker.
        broker: String,
        /// The broker's health.
        health: Option<Health>,
    },
    /// The fallback broker: the slot modulo the number of alive brokers.
    Alternate {
        /// The slot.
        slot: u32,
        /// The alive brokers and the selected one.
        strip: BrokerChoice,
    },
    /// The assignment lists no brokers.
    NoRows,
    /// No broker is alive.
    NoBrokerAlive,
    /// The final result, combining entry and hash.
    Answer,
}

/// An ordered list of brokers, one of which is selected by a modulo operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerChoice {
    /// Broker ids and their health.
    pub rows: Vec<(String, Option<Health>)>,
    /// Index of the selected broker.
    pub hit: u32,
}

/// `{code, args, text, rule}`.
impl Serialize for Step {
    #[expect(clippy::disallowed_fields, reason = "the id of the key is the code")]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut out = serializer.serialize_struct("Step", 4)?;
        out.serialize_field("code", self.message.key.id)?;
        out.serialize_field("args", &self.message)?;
        out.serialize_field("text", &self.message.text())?;
        out.serialize_field("rule", &self.rule)?;
        out.end()
    }
}

pub(super) fn steps(view: &View, group: &str, owner: Ownership<'_>) -> Vec<Step> {
    let mut steps = vec![entry_step(view, group)];
    steps.extend(hash_steps(view, group));
    steps.push(answer_step(view, group, owner));
    steps
}

fn entry_step(view: &View, group: &str) -> Step {
    let version = version_text(view);
    let rule = RuleId::ExplicitEntryWins;
    let first = view.entry_of(group);
    let entries = view.assignment().entries_of(group).count();
    let finding = StepDetail::Entry {
        version: view.assignment().assignment_version,
        first: first.map(|entry| (entry.broker.to_string(), entry.epoch)),
        entries: u32_of(entries),
    };
    let Some(entry) = first else {
        return Step {
            message: Message::new(keys::EXPLAIN_ENTRY_NONE).with("version", version),
            rule,
            finding,
        };
    };
    let key = if entries > 1 { keys::EXPLAIN_ENTRY_SEVERAL } else { keys::EXPLAIN_ENTRY };
    let message = Message::new(key)
        .with("version", version)
        .with("broker", &*entry.broker)
        .with("epoch", entry.epoch);
    let message = match entries {
        0 | 1 => message,
        _ => message.with("entries", u64_of(entries)),
    };
    Step { message, rule, finding }
}

fn hash_steps(view: &View, group: &str) -> Vec<Step> {
    let brokers = view.brokers();
    let route = view.route(group);
    if let Some(step) = score_step(view, route.coordinator) {
        return vec![step];
    }
    let mut steps = vec![Step {
        message: Message::new(keys::EXPLAIN_HASH)
            .with("bytes", u64_of(group.len()))
            .with("hash", route.hash)
            .with("hex", format!("0x{:08x}", route.hash)),
        rule: RuleId::Divisor,
        finding: StepDetail::Hash { bytes: u32_of(group.len()), hash: route.hash },
    }];
    let (Some(slot), Some(preferred)) = (route.slot, route.preferred) else {
        let (key, finding) = if brokers.is_empty() {
            (keys::EXPLAIN_NO_ROWS, StepDetail::NoRows)
        } else {
            (keys::EXPLAIN_NOBODY_ALIVE, StepDetail::NoBrokerAlive)
        };
        steps.push(Step { message: Message::new(key), rule: RuleId::Divisor, finding });
        return steps;
    };
    let home = brokers.id(preferred).unwrap_or_default();
    let is_all = brokers.divisor() == Divisor::FullBrokerSet;
    steps.push(Step {
        message: Message::new(keys::EXPLAIN_SLOT)
            .with("hash", route.hash)
            .with("divisor", brokers.slots())
            .with("slot", slot)
            .with("broker", home),
        rule: RuleId::Divisor,
        finding: StepDetail::Slot { hash: route.hash, strip: BrokerChoice::of(view, is_all, slot) },
    });
    let finding = StepDetail::Preferred { broker: home.to_owned(), health: view.health(home) };
    if brokers.is_alive(preferred) {
        steps.push(Step {
            message: Message::new(keys::EXPLAIN_PREFERRED_ALIVE).with("broker", home),
            rule: RuleId::Divisor,
            finding,
        });
        return steps;
    }
    let state = view.health(home).map_or("gone", Health::as_str);
    steps.push(Step {
        message: Message::new(keys::EXPLAIN_PREFERRED_DOWN)
            .with("broker", home)
            .with("state", state),
        rule: RuleId::Alternate,
        finding,
    });
    let alternate = route.alternate.zip(route.coordinator.and_then(|index| brokers.id(index)));
    let (message, finding) = match alternate {
        Some((index, broker)) => (
            Message::new(keys::EXPLAIN_ALTERNATE)
                .with("rule", view.design().fallback.as_str())
                .with("slot", slot)
                .with("hash", route.hash)
                .with("alive", u32_of(brokers.alive().len()))
                .with("index", index)
                .with("broker", broker),
            StepDetail::Alternate { slot, strip: BrokerChoice::of(view, false, index) },
        ),
        None => (Message::new(keys::EXPLAIN_NOBODY_ALIVE), StepDetail::NoBrokerAlive),
    };
    steps.push(Step { message, rule: RuleId::Alternate, finding });
    steps
}

/// The one step of rendezvous hashing, if that is the rule and a broker is alive.
fn score_step(view: &View, highest: Option<u32>) -> Option<Step> {
    let broker = view.brokers().id(highest.filter(|_| !view.has_slots())?)?;
    Some(Step {
        message: Message::new(keys::EXPLAIN_SCORE).with("broker", broker),
        rule: RuleId::Divisor,
        finding: StepDetail::Preferred { broker: broker.to_owned(), health: view.health(broker) },
    })
}

fn answer_step(view: &View, group: &str, owner: Ownership<'_>) -> Step {
    let route = view.route(group);
    let rule = match owner.tier {
        Tier::Explicit => RuleId::ExplicitEntryWins,
        Tier::Hash if route.alternate.is_some() => RuleId::Alternate,
        Tier::Hash => RuleId::Divisor,
        // The hash selects a broker, but this rule variant consults only entries.
        Tier::None if owner.hash_broker.is_some() => RuleId::OwnershipCheck,
        Tier::None if view.brokers().is_empty() => RuleId::Divisor,
        Tier::None => RuleId::Alternate,
    };
    let Some(broker) = owner.broker else {
        return Step {
            message: Message::new(keys::EXPLAIN_ANSWER_NOBODY),
            rule,
            finding: StepDetail::Answer,
        };
    };
    let hash = owner.hash_broker.unwrap_or("nobody");
    let answer = |key| Message::new(key).with("broker", broker);
    let with_hash = |key| answer(key).with("hash", hash);
    let message = match (owner.tier, view.health(broker)) {
        (Tier::Explicit, None) => with_hash(keys::EXPLAIN_ANSWER_NO_ROW),
        (Tier::Explicit, Some(Health::Dead)) => with_hash(keys::EXPLAIN_ANSWER_DEAD),
        (Tier::Explicit, Some(Health::Draining)) => with_hash(keys::EXPLAIN_ANSWER_DRAINING),
        (Tier::Explicit, _) if owner.agrees() => answer(keys::EXPLAIN_ANSWER_AGREES),
        (Tier::Explicit, _) => with_hash(keys::EXPLAIN_ANSWER_DIFFERS),
        _ => answer(keys::EXPLAIN_ANSWER_HASH),
    };
    Step { message, rule, finding: StepDetail::Answer }
}

impl BrokerChoice {
    /// Lists all brokers, or only the alive ones.
    fn of(view: &View, is_all: bool, hit: u32) -> Self {
        let brokers = view.brokers();
        let rows = (0..brokers.len()).filter(|index| is_all || brokers.is_alive(*index));
        let rows = rows.filter_map(|index| brokers.id(index));
        Self { rows: rows.map(|id| (id.to_owned(), view.health(id))).collect(), hit }
    }
}

fn version_text(view: &View) -> String {
    // The number is passed as text so that it is printed without thousands separators.
    view.assignment().assignment_version.to_string()
}
