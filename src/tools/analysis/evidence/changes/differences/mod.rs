//! The differences between two snapshots that a restart does not explain, whether or not a rule knows what they mean.
//!
//! This is all that a restart, and the traffic during it, may change:
//!
//! | What | May |
//! |---|---|
//! | Committed offsets with their metadata, log end offsets, producer ids | Rise |
//! | Versions, epochs, generations and times | Rise |
//! | Leaders, in-sync and eligible replicas, the active controller, the health and the pods of brokers | Change and recover |
//! | Coordinators, pins, and which member owns a partition | Change |
//! | The state, partitions and groups of a transaction, its markers, and temporary files | Change |
//!
//! Each comparison in [`tables`] and [`volumes`] takes its struct apart, so that a new field must be classified.
//! A field that is skipped there is in this list, or has a rule in `meaning/worse` that names it.

pub mod tables;
pub mod volumes;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::sync::Arc;

use orrery_measure::answer::then;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;

use crate::evidence::settings;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::registry::{self, Kind};
use crate::wording::listed;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Difference {
    owner: Owner,
    change: Change,
    /// Whether only an earlier snapshot of the step shows it.
    is_undone: bool,
}

/// What has the value.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr, Debug)]
#[strum(serialize_all = "lowercase")]
enum Owner {
    Topic(Arc<str>),
    Partition(Arc<str>, i64),
    Group(Arc<str>),
    Transaction(Arc<str>),
    Node(Arc<str>),
    File(Arc<str>),
    Quorum,
    StatefulSet,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
enum Change {
    New,
    Gone,
    /// A group has another number of members, or has started or stopped.
    Members(Box<Self>),
    /// The other snapshot lacks the topic, and may only not have described it.
    DescribedOnce {
        is_in_first: bool,
    },
    /// `field` is the name that Kafka or kaas gives the value. A value is `None` if it is not set.
    Value {
        field: String,
        values: [Option<String>; 2],
    },
}

/// Collects the differences of one owner.
struct Comparison<'d> {
    owner: Owner,
    found: &'d mut Vec<Difference>,
}

impl Owner {
    const fn compare(self, found: &mut Vec<Difference>) -> Comparison<'_> {
        Comparison { owner: self, found }
    }

    fn name(&self) -> Option<(Field, &Arc<str>)> {
        Some(match self {
            Self::Topic(name) | Self::Partition(name, _) => (Field::Topic, name),
            Self::Group(name) => (Field::Group, name),
            Self::Transaction(name) => (Field::Transaction, name),
            Self::Node(name) => (Field::Broker, name),
            Self::File(name) => (Field::File, name),
            Self::Quorum | Self::StatefulSet => return None,
        })
    }

    fn message(&self) -> Message {
        let message = Message::new(keys::DIFFERS_OWNER).with("which", <&str>::from(self));
        match (self, self.name()) {
            (Self::File(path), _) => message.with("path", &**path),
            (Self::Partition(topic, index), _) => {
                message.with("name", &**topic).with("number", index.to_string())
            }
            (_, Some((_, name))) => message.with("name", &**name),
            (_, None) => message,
        }
    }
}

impl Comparison<'_> {
    fn add(&mut self, change: Change) {
        let owner = self.owner.clone();
        self.found.push(Difference { owner, change, is_undone: false });
    }

    fn add_values(&mut self, field: &str, values: [Option<impl Display>; 2]) {
        self.add(Change::of_values(field, values));
    }

    /// Like [`Self::keeps_if_shown`], for a value that follows from the members of a group.
    fn keeps_members<T: PartialEq + Display>(&mut self, field: &str, values: [Option<T>; 2]) {
        if matches!(&values, [Some(old), Some(new)] if old != new) {
            self.add(Change::Members(Box::new(Change::of_values(field, values))));
        }
    }

    /// A restart keeps this value, and neither sets nor removes it.
    fn keeps<T: PartialEq + Display>(&mut self, field: &str, [old, new]: [Option<T>; 2]) {
        if old != new {
            self.add_values(field, [old, new]);
        }
    }

    /// Like [`Self::keeps`], for a value that a snapshot need not show.
    fn keeps_if_shown<T: PartialEq + Display>(&mut self, field: &str, values: [Option<T>; 2]) {
        if values.iter().all(Option::is_some) {
            self.keeps(field, values);
        }
    }

    fn keeps_each<K: Ord + AsRef<str>>(&mut self, [old, new]: &[BTreeMap<K, String>; 2]) {
        for field in old.keys().chain(new.keys()).into_set() {
            self.keeps(field.as_ref(), [old.get(field), new.get(field)]);
        }
    }

    /// A restart keeps or raises this value.
    fn rises<T: Ord + Display>(&mut self, field: &str, [old, new]: [T; 2]) {
        if new < old {
            self.add_values(field, [Some(old), Some(new)]);
        }
    }

    /// Like [`Self::rises`], for a time in RFC 3339.
    fn advances(&mut self, field: &str, times: [&String; 2]) {
        match times.map(|text| WallTime::parse(text).map(WallTime::unix_ms)) {
            [Some(old), Some(new)] if old <= new => {}
            _ => self.keeps(field, times.map(Some)),
        }
    }

    /// Names the group's topics if it has a new one. An offset that is gone has a rule.
    fn has_no_new_topic(&mut self, topics @ [old, new]: [&BTreeSet<&str>; 2]) {
        if !new.is_subset(old) {
            self.keeps("topics", topics.map(|names| joined(names, ", ")));
        }
    }
}

/// Adds those of the `earlier` differences that the last snapshot no longer has.
pub fn with_undone(mut last: Vec<Difference>, earlier: &BTreeSet<Difference>) -> Vec<Difference> {
    let lasting = last.iter().filter(|one| one.is_setting()).cloned().into_set();
    last.extend(
        earlier
            .difference(&lasting)
            .filter(|one| !one.is_undone)
            .map(|one| Difference { is_undone: true, ..one.clone() }),
    );
    last
}

/// `None` without an item.
fn joined(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> Option<String> {
    let items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    (!items.is_empty()).then(|| items.join(separator))
}

impl Difference {
    pub fn subject(&self) -> Subject {
        self.owner
            .name()
            .map_or_else(Subject::default, |(field, name)| Subject::of(field, name.clone()))
            .of_kind(self.kind())
    }

    /// Whether it can do harm while it lasts, as a shorter retention does.
    pub const fn is_setting(&self) -> bool {
        matches!((&self.owner, &self.change), (Owner::Topic(_), Change::Value { .. }))
    }

    /// Whether it is dangerous, routine or neither.
    pub fn kind(&self) -> &'static Kind {
        match (&self.owner, &self.change) {
            (Owner::Topic(_), Change::Value { field, values })
                if settings::is_dangerous(field, values) =>
            {
                registry::DANGEROUS_SETTING
            }
            (Owner::Topic(_), Change::New) => registry::TOPIC_ADDED,
            (Owner::Group(_), Change::New) => registry::GROUP_ADDED,
            (Owner::Group(_), Change::Gone) => registry::GROUP_REMOVED,
            (Owner::Transaction(_), Change::New) => registry::TRANSACTION_ADDED,
            (_, Change::Members(_)) => registry::MEMBERS_CHANGED,
            _ => registry::UNEXPLAINED_DIFFERENCE,
        }
    }

    /// The name and the former value of a topic's setting.
    pub fn former_setting(&self) -> Option<(&str, Option<&str>)> {
        match (&self.owner, &self.change) {
            (Owner::Topic(_), Change::Value { field, values: [old, _] }) => {
                Some((field, old.as_deref()))
            }
            _ => None,
        }
    }
}

/// The differences that have one cause: the same change of a setting in several topics, or else a single one.
pub struct Cause {
    pub first: Difference,
    others: Vec<Difference>,
}

impl Cause {
    /// Keeps the order of the differences.
    pub fn all(differences: Vec<Difference>) -> impl Iterator<Item = Self> {
        let keyed = differences.into_iter().enumerate().map(|(index, one)| {
            let setting = one.is_setting().then(|| (one.change.clone(), one.is_undone));
            (setting.ok_or(index), one)
        });
        grouped(keyed).into_iter().filter_map(|(_, same)| {
            let mut same = same.into_iter();
            Some(Self { first: same.next()?, others: same.collect() })
        })
    }

    pub fn differences(&self) -> impl Iterator<Item = &Difference> + Clone {
        [&self.first].into_iter().chain(&self.others)
    }

    pub fn message(&self) -> Message {
        let Difference { owner, change, is_undone } = &self.first;
        let names = self.differences().filter_map(|one| Some(one.owner.name()?.1));
        // The user knows their own topics best.
        let (internal, own): (Vec<_>, Vec<_>) = names.partition(|name| name.starts_with("__"));
        let owner = match self.others.len() {
            0 => owner.message(),
            others => Message::new(keys::DIFFERS_TOPICS)
                .with("count", u32_of(others + 1))
                .with("items", listed(own.into_iter().chain(internal))),
        };
        let effect = (self.first.kind() == registry::DANGEROUS_SETTING)
            .then(|| self.first.former_setting())
            .flatten();
        let effect = effect.map(|(field, _)| settings::danger(field));
        let undone = is_undone.then(|| keys::DIFFERS_UNDONE.into());
        effect.into_iter().chain(undone).fold(change.message(owner), then)
    }
}

impl Change {
    fn of_values(field: &str, values: [Option<impl Display>; 2]) -> Self {
        Self::Value {
            field: field.to_owned(),
            values: values.map(|value| Some(value?.to_string())),
        }
    }

    fn message(&self, owner: Message) -> Message {
        let about = |key| Message::new(key).with("owner", vec![owner.clone()]);
        match self {
            Self::New => about(keys::DIFFERS_NEW),
            Self::Gone => about(keys::DIFFERS_GONE),
            Self::Members(change) => change.message(owner),
            Self::DescribedOnce { is_in_first } => {
                about(keys::DIFFERS_DESCRIBED).with("first", u32::from(*is_in_first))
            }
            Self::Value { field, values } => {
                let [before, after] = values.each_ref().map(|value| vec![shown(value.as_deref())]);
                about(keys::DIFFERS_VALUE)
                    .with("field", &**field)
                    .with("before", before)
                    .with("after", after)
            }
        }
    }
}

/// Redaction keeps an argument that is called `number`, and hides any other text that is no known name.
fn shown(value: Option<&str>) -> Message {
    let is_figure = |text: &str| text.parse::<i64>().is_ok() || WallTime::parse(text).is_some();
    match value {
        None | Some("") => keys::DIFFERS_UNSET.into(),
        Some(text) if is_figure(text) => Message::new(keys::DIFFERS_FIGURE).with("number", text),
        Some(text) => Message::new(keys::DIFFERS_TEXT).with("items", text),
    }
}
