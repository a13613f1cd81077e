//! The settings that are read, and their values for one consumer or broker.

use std::collections::BTreeMap;

use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::log::token;

/// The keys of consumers, then those of brokers.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumIter, EnumString, IntoStaticStr,
)]
pub enum Setting {
    #[strum(serialize = "group.id")]
    Group,
    #[strum(serialize = "client.id")]
    Client,
    #[strum(serialize = "group.instance.id")]
    Instance,
    #[strum(serialize = "group.protocol")]
    Protocol,
    #[strum(serialize = "partition.assignment.strategy")]
    Assignors,
    #[strum(serialize = "session.timeout.ms")]
    SessionTimeout,
    #[strum(serialize = "heartbeat.interval.ms")]
    HeartbeatInterval,
    #[strum(serialize = "max.poll.interval.ms")]
    MaxPollInterval,
    /// Read only from dumps, for advice. No rule checks it, so it does not count as recognized.
    #[strum(serialize = "max.poll.records")]
    MaxPollRecords,
    #[strum(serialize = "group.min.session.timeout.ms")]
    MinSessionTimeout,
    #[strum(serialize = "group.max.session.timeout.ms")]
    MaxSessionTimeout,
    #[strum(serialize = "group.max.size")]
    GroupMaxSize,
    #[strum(serialize = "group.coordinator.rebalance.protocols")]
    BrokerProtocols,
    #[strum(serialize = "offsets.retention.minutes")]
    OffsetsRetention,
    #[strum(serialize = "offsets.topic.num.partitions")]
    OffsetsPartitions,
}

impl Setting {
    pub fn key(self) -> &'static str {
        self.into()
    }

    pub const fn is_number(self) -> bool {
        use Setting::{Assignors, BrokerProtocols, Client, Group, Instance, Protocol};
        !matches!(self, Group | Client | Instance | Protocol | Assignors | BrokerProtocols)
    }

    /// Whether it only names a consumer, so that no check depends on knowing it.
    pub const fn is_id(self) -> bool {
        matches!(self, Self::Group | Self::Client | Self::Instance)
    }

    pub fn is_of_consumer(self) -> bool {
        self < Self::MinSessionTimeout
    }

    /// Whether nothing but closing punctuation or a comment follows the [value](Self::value).
    /// `60 * 1000` and `60,000` are not 60.
    pub(crate) fn is_whole(self, text: &str) -> bool {
        let text = text.trim_start().trim_start_matches(['"', '\'', '[']);
        let rest = text.get(token(text).len()..).unwrap_or_default();
        let after =
            rest.trim_start_matches(|ch: char| ch.is_whitespace() || "\"',;)]}\\".contains(ch));
        let marks = rest.strip_suffix(after).unwrap_or_default();
        // Python divides with the mark that starts a comment in other languages.
        let is_comment = after.strip_prefix("//").is_some_and(|comment| {
            let words = comment.split_whitespace();
            let is_prose = words.clone().count() > 1
                && words.clone().all(|word| word.chars().all(char::is_alphanumeric));
            is_prose || !marks.trim().is_empty()
        });
        let is_comment = is_comment
            || after.starts_with("/*") && after.trim_end_matches([',', ';', ' ']).ends_with("*/");
        let is_word = self.is_number() || self == Self::Protocol;
        !is_word || after.is_empty() || after.starts_with('#') || marks.contains(';') || is_comment
    }

    /// The value at the start of the text.
    pub fn value(self, text: &str) -> String {
        let text = text.trim_start().trim_start_matches(['"', '\'', '[']);
        if !matches!(self, Self::Assignors | Self::BrokerProtocols) {
            return token(text).to_owned();
        }
        let list = text.split([']', '"', '\'']).next().unwrap_or_default();
        let names = list.split(',').map(|name| token(name.trim().trim_start_matches("class ")));
        names.take_while(|name| !name.contains(['=', ':'])).collect::<Vec<_>>().join(",")
    }
}

/// Why the value of a key is not certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum UnresolvedReason {
    /// A variable, a template or a reference.
    Placeholder,
    /// A variable with a fallback, which is taken as the value.
    Fallback,
    /// A calculation, or other text after the value.
    Expression,
    /// The key does not say whether a small number is in seconds.
    Unit,
    /// The framework does not pass this key to the consumer.
    Unbound,
    /// Two places of the same precedence differ.
    Ambiguous,
    /// A level above sets it, and nothing says whether that applies.
    Inherited,
    /// Another file may set it.
    Elsewhere,
    /// Nothing shows that the key is Kafka's.
    Owner,
    /// It is on a line of unknown syntax.
    Syntax,
}

/// The settings of one consumer or broker.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    pub file: u32,
    /// A dump lists defaults too, so it does not show what the user set.
    pub is_dump: bool,
    /// Whether they are those of a profile, which runs in place of other settings.
    pub is_profile: bool,
    /// Whether they are those of a Kafka Connect worker's own group, which has other defaults.
    pub is_worker: bool,
    /// Whether a manifest runs several consumers with them.
    pub is_replicated: bool,
    pub values: BTreeMap<Setting, String>,
    /// The keys that must not count as their default. Only an [`UnresolvedReason::Fallback`] has a value too.
    pub unresolved: BTreeMap<Setting, UnresolvedReason>,
    pub lines: BTreeMap<Setting, u64>,
}

impl Settings {
    pub fn get(&self, setting: Setting) -> Option<&str> {
        self.values.get(&setting).map(String::as_str)
    }

    pub fn number(&self, setting: Setting) -> Option<u32> {
        self.get(setting)?.parse().ok()
    }

    pub fn is_of_consumer(&self) -> bool {
        self.values.keys().chain(self.ignored()).any(|key| key.is_of_consumer())
    }

    /// The keys that are set where the framework does not pass them to the consumer.
    pub fn ignored(&self) -> impl Iterator<Item = &Setting> {
        let reasons = self.unresolved.iter();
        reasons.filter_map(|(key, reason)| (*reason == UnresolvedReason::Unbound).then_some(key))
    }

    pub fn uses_consumer_protocol(&self) -> bool {
        self.get(Setting::Protocol).is_some_and(|name| name.eq_ignore_ascii_case("consumer"))
    }

    /// The assignors, with Java's classes under their names in the protocol.
    pub fn assignors(&self) -> Vec<String> {
        let names = self.get(Setting::Assignors).into_iter().flat_map(|list| list.split(','));
        let names = names.map(|name| match name.rsplit('.').next() {
            Some("RangeAssignor") => "range",
            Some("RoundRobinAssignor") => "roundrobin",
            Some("StickyAssignor") => "sticky",
            Some("CooperativeStickyAssignor") => "cooperative-sticky",
            _ => name,
        });
        names.map(str::to_owned).collect()
    }

    /// Whether a rule can check any of the values.
    pub fn is_checkable(&self) -> bool {
        self.values.keys().any(|key| *key > Setting::Client)
    }
}
