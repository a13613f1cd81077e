//! The value types of the format, with their limits. docs/SCENARIO.md, Limits.

use std::sync::Arc;

use orrery_model::assignor::Assignor;
use orrery_model::base::json::de::{Dialect, Entries, Mismatch, Node};
use orrery_model::base::json::quoted;
use orrery_model::base::limits::{BROKERS_MAX, CLIENTS_MAX, TIME_MAX};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::constrained;
use orrery_model::kaas::command::{Apply, ApplyWord};
use orrery_model::kafka::config::{ASSIGNOR_LISTS, MigrationPolicy, SettingValue};
use orrery_model::protocol::design::all_rules;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize, Serializer};
use strum::VariantNames as _;

use super::constraint::{
    Check, Format, UNLIMITED, any_of, bounded, check, constant, formatted, integer, is_bounded,
    map, null, of_type, record, report_not_one_of, set, string, word,
};
use super::pattern;
use crate::check::problems::wrong_type;
use crate::fields::{self, STRING_MAX};
use crate::keys;
use crate::reference::{consists_of, is_digits, is_name};
use crate::step::Until;
use crate::{Flavor, value};

pub(super) const DIALECT: Dialect = Dialect {
    report,
    // The format allows some values that exceed the simulation's integer types. They saturate.
    integer: |json, range| Some(value::integer(json)?.clamp(*range.start(), *range.end())),
    constrain,
};

constrained! {
    Ms(Millis) = |node| integer(node, 0..=TIME_MAX.into());
    /// A duration that the simulation keeps in 32 bits.
    ShortMs(u32) = check::<Ms>;
    Unsigned(u32) = |node| integer(node, 0..=UNLIMITED);
    Positive(u32) = |node| integer(node, 1..=UNLIMITED);
    PositiveOrNull(Option<u32>) = |node| bounded(node, &["integer", "null"], 1..=UNLIMITED);
    ApiVersion(u64) = |node| integer(node, 0..=10);
    Percent(u32) = |node| integer(node, 0..=100);
    PartitionCount(u32) = |node| integer(node, 1..=10_000);
    ClientCount(u32) = |node| integer(node, 1..=CLIENTS_MAX.into());
    Seed(u64) = |node| integer(node, 0..=SAFE_MAX);
    Deadline(DeadlineValue) = |node| any_of(node, &[check::<Ms>, |node| word(node, &["end"])]);

    /// The name of a request or of a simulated client.
    #[derive(Default)]
    Name(String) = |node| formatted(node, &NAME, 100);
    BrokerId(String) = |node| formatted(node, &BROKER_ID, 100);
    BrokerOrNull(Option<String>) = |node| any_of(node, &[check::<BrokerId>, null]);
    #[derive(Default)]
    GroupId(String) = |node| string(node, 0..=STRING_MAX);
    TransactionalId(Arc<str>) = |node| string(node, 1..=STRING_MAX);
    NonEmpty(Arc<str>) = |node| string(node, 1..=STRING_MAX);
    InstanceId(Option<Arc<str>>) = |node| of_type(node, &["string", "null"]);
    ClientId(String) = |node| string(node, 0..=1000);
    TopicName(String) = |node| string(node, 1..=249);
    FilePath(String) = |node| string(node, 1..=4096);
    ApiName(String) = |node| word(node, fields::api_names());
    FaultApi(String) = |node| word(node, fields::fault_apis());
    ErrorName(String) = |node| word(node, fields::failure_names());
    AssignorName(String) = |node| {
        let names = ["range", "roundrobin", "sticky", "cooperative-sticky"];
        let assignor = node.json.as_str().and_then(Assignor::from_setting);
        if !assignor.is_some_and(|assignor| names.contains(&assignor.as_str())) {
            word(node, &names);
        }
    };
    ScenarioName(String) = |node| formatted(node, &KEBAB_CASE, 100);
    Title(String) = |node| string(node, 1..=300);
    Paragraph(String) = |node| string(node, 0..=4000);
    Directory(String) = |node| string(node, 1..=UNLIMITED);
    Timestamp(String) = |node| formatted(node, &TIMESTAMP, UNLIMITED);

    Brokers(Vec<String>) = |node| set(node, 1..=BROKERS_MAX.into(), check::<BrokerId>);
    Groups(Vec<String>) = |node| set(node, 0..=UNLIMITED, check::<GroupId>);
    TopicNames(Vec<Arc<str>>) = |node| set(node, 0..=UNLIMITED, check::<TopicName>);
    Topics(Entries<u32>) = topics;
    Offsets(Entries<Offset>) = |node| map(node, topic_partition, check::<Unsigned>);
    OffsetsLeaders(Entries<Option<String>>) = |node| map(
        node,
        |key| formatted(key, &PARTITION_OR_STAR, UNLIMITED),
        check::<BrokerOrNull>,
    );
    OffsetsReplicas(Entries<Vec<String>>) =
        |node| map(node, |key| formatted(key, &PARTITION_OR_STAR, UNLIMITED), check::<Brokers>);
    RuleVariants(Entries<String>) = rule_variants;
    /// The settings of either system.
    Settings(Entries<SettingValue>) = |node| any_of(node, &[
        |node| settings(node, Flavor::Kafka),
        |node| settings(node, Flavor::Kaas),
    ]);
    Assignors(OneOrMany<String>) = |node| any_of(node, &[
        check::<AssignorName>,
        |node| set(node, 1..=UNLIMITED, check::<AssignorName>),
    ]);
    /// The brokers that load `assignment.json` immediately.
    ApplyTo(Apply) = |node| any_of(node, &[
        |node| word(node, &["all", "none"]),
        |node| set(node, 0..=UNLIMITED, check::<BrokerId>),
    ]);
    OffsetsPartitions(PartitionSelection) = |node| any_of(node, &[
        check::<Unsigned>,
        |node| set(node, 1..=UNLIMITED, check::<Unsigned>),
        |node| word(node, &["all"]),
    ]);

    // Only validated: these values have no effect, or are taken from the source as `Json`.
    FormatVersion(IgnoredAny) = |node| constant(node, &value::number(1));
    True(IgnoredAny) = |node| constant(node, &value::truth(true));
    Note(IgnoredAny) = |node| string(node, 0..=2000);
    Verified(IgnoredAny) = |node| string(node, 0..=300);
    Evidence(IgnoredAny) = |node| any_of(node, &[check::<String>, check::<Vec<String>>]);
    Tags(IgnoredAny) = |node| set(node, 0..=UNLIMITED, |tag| formatted(tag, &KEBAB_CASE, UNLIMITED));
    Walkthrough(IgnoredAny) = super::walkthrough::steps;
    Object(IgnoredAny) = |node| of_type(node, &["object"]);
    Volume(IgnoredAny) =
        |node| map(node, check::<FilePath>, |file| of_type(file, &["object", "array", "string"]));
    ResponsePattern(IgnoredAny) = |node| any_of(node, &[check::<Object>, pattern::placeholder]);
    IntegerPattern(IgnoredAny) = pattern::integer;
    TimelinePattern(IgnoredAny) = pattern::timeline;
}

/// Lets generated steps hold these types.
macro_rules! writable {
    (texts: $($text:ident),+; others: $($other:ident),+;) => {
        $(impl From<&str> for $text {
            fn from(text: &str) -> Self {
                Self(text.into())
            }
        })+
        writable!($($text,)+ $($other,)+);
    };
    ($($name:ident,)+) => {$(
        impl Clone for $name {
            fn clone(&self) -> Self {
                Self(Clone::clone(&self.0))
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                self.0.serialize(serializer)
            }
        }
    )+};
}

writable! {
    texts: ApiName, AssignorName, BrokerId, ClientId, ErrorName, FaultApi, FilePath, GroupId, Name, NonEmpty, TopicName;
    others: ApplyTo, Assignors, BrokerOrNull, ClientCount, Groups, InstanceId, Ms,
        OffsetsPartitions, PartitionCount, Percent, Positive, PositiveOrNull, ShortMs, TopicNames,
        TransactionalId, Unsigned;
}

impl<T: AsRef<str>> FromIterator<T> for Groups {
    fn from_iter<I: IntoIterator<Item = T>>(ids: I) -> Self {
        Self(ids.into_iter().map(|id| id.as_ref().to_owned()).collect())
    }
}

impl ApplyTo {
    /// No broker loads the assignment.
    pub const NONE: Self = Self(Apply::Word(ApplyWord::None));
}

impl Assignors {
    pub fn list(assignors: &[Assignor]) -> Self {
        let names = assignors.iter().map(|each| each.as_str().to_owned());
        Self(OneOrMany::Many(names.collect()))
    }
}

/// Holds any offset of a file, and any of a client's command, which may be negative.
#[derive(Serialize, Deserialize)]
#[serde(from = "u64")]
pub(crate) struct Offset(pub(super) i128);

impl From<u64> for Offset {
    fn from(offset: u64) -> Self {
        Self(offset.into())
    }
}

impl Serialize for Offsets {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.0.iter().map(|(key, offset)| (key, offset)))
    }
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(untagged)]
pub enum OneOrMany<T> {
    One(T),
    Many(Vec<T>),
}

impl<T> OneOrMany<T> {
    pub(super) fn into_vec(self) -> Vec<T> {
        match self {
            Self::One(one) => vec![one],
            Self::Many(many) => many,
        }
    }
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum PartitionSelection {
    These(OneOrMany<u64>),
    All(String),
}

#[derive(Deserialize)]
#[serde(untagged)]
pub(crate) enum DeadlineValue {
    At(Millis),
    End(IgnoredAny),
}

impl From<Deadline> for Until {
    fn from(deadline: Deadline) -> Self {
        match deadline.0 {
            DeadlineValue::At(time) => Self::At(time),
            DeadlineValue::End(_) => Self::End,
        }
    }
}

pub fn saturate(value: u64) -> u32 {
    u32::try_from(value).unwrap_or(u32::MAX)
}

/// Checks the `config` of a system.
pub(super) fn settings(node: Node<'_>, flavor: Flavor) {
    record(node, &setting_checks(flavor));
}

/// The keys that a system's `config` can have.
pub fn setting_names(flavor: Flavor) -> impl Iterator<Item = &'static str> {
    setting_checks(flavor).into_iter().map(|(name, _)| name)
}

fn setting_checks(flavor: Flavor) -> Vec<(&'static str, Check)> {
    let unsigned: Check = |node| integer(node, 0..=SAFE_MAX);
    let positive: Check = |node| integer(node, 1..=SAFE_MAX);
    let fields: &[(&str, Check)] = match flavor {
        Flavor::Kafka => &[
            ("groupInitialRebalanceDelayMs", unsigned),
            ("groupMinSessionTimeoutMs", unsigned),
            ("groupMaxSessionTimeoutMs", unsigned),
            ("groupMaxSize", |node| integer(node, 1..=i32::MAX.into())),
            ("groupConsumerSessionTimeoutMs", positive),
            ("groupConsumerHeartbeatIntervalMs", positive),
            ("groupConsumerMaxSize", positive),
            ("groupConsumerAssignmentIntervalMs", unsigned),
            ("groupConsumerRegexRefreshIntervalMs", |node| integer(node, 10_000..=SAFE_MAX)),
            ("groupConsumerMigrationPolicy", |node| word(node, MigrationPolicy::VARIANTS)),
            ("groupConsumerAssignors", |node| word(node, &ASSIGNOR_LISTS.map(|(name, _)| name))),
            ("offsetsRetentionMinutes", positive),
            ("offsetsRetentionCheckIntervalMs", positive),
            ("offsetMetadataMaxBytes", unsigned),
            ("offsetsTopicNumPartitions", positive),
            ("offsetsCommitTimeoutMs", positive),
            ("offsetsTopicReplicationFactor", positive),
            ("minInsyncReplicas", positive),
        ],
        Flavor::Kaas => &[
            ("statusMs", positive),
            ("aliveCheckMs", positive),
            ("filePollMs", positive),
            ("reaperMs", positive),
            ("txnNumSlots", positive),
            ("firstMemberId", unsigned),
        ],
    };
    fields.to_vec()
}

pub(super) fn topic_partition(node: Node<'_>) {
    formatted(node, &TOPIC_PARTITION, UNLIMITED);
}

fn topics(node: Node<'_>) {
    if is_bounded(node, &["object"], 0..=1000) {
        check::<Entries<PartitionCount>>(node);
    }
}

fn rule_variants(node: Node<'_>) {
    node.deny_unknown_fields(&all_rules().map(|rule| rule.id).collect::<Vec<_>>());
    for rule in all_rules() {
        if let Some(variant) = node.get(rule.id) {
            word(variant, rule.variants);
        }
    }
}

fn report(node: Node<'_>, mismatch: Mismatch<'_>) {
    match mismatch {
        Mismatch::Type(expected) => node.report(wrong_type(node.json, expected)),
        Mismatch::Integer(_) => node.report(wrong_type(node.json, "integer")),
        Mismatch::Variant(words) => {
            let words: Vec<_> = words.iter().map(|word| quoted(word)).collect();
            report_not_one_of(node, words.join(", "));
        }
        Mismatch::Tag(words) => report_not_one_of(node, words.join(", ")),
        Mismatch::MissingField(field) => {
            node.report(Message::new(keys::SCENARIO_FIELD_MISSING).with("field", field));
        }
        Mismatch::UnknownField(member, known) => {
            let message = Message::new(keys::SCENARIO_FIELD_UNKNOWN)
                .with("field", value::brief_text(&member.key))
                .with("known", known.join(", "));
            node.report_at(member.at, message);
        }
    }
}

const SAFE_MAX: i128 = value::SAFE_INTEGER.cast_signed();

const NAME: Format = Format("name", "^[A-Za-z0-9_-]+$", is_name);

const PARTITION_OR_STAR: Format =
    Format("partition", r"^(\*|[0-9]+)$", |text| text == "*" || is_digits(text));

const KEBAB_CASE: Format = Format("kebab", "^[a-z0-9]+(-[a-z0-9]+)*$", |text| {
    text.split('-').all(|word| consists_of(word, |c| c.is_ascii_lowercase() || c.is_ascii_digit()))
});

const BROKER_ID: Format = Format("broker", "^[A-Za-z][A-Za-z0-9._-]*?[0-9]+$", |text| {
    text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.ends_with(|c: char| c.is_ascii_digit())
        && consists_of(text, |c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
});

const TOPIC_PARTITION: Format = Format("topic-partition", "^.+/[0-9]+$", |text| {
    text.rsplit_once('/').is_some_and(|(topic, partition)| {
        is_digits(partition)
            && consists_of(topic, |c| !matches!(c, '\n' | '\r' | '\u{2028}' | '\u{2029}'))
    })
});

const TIMESTAMP: Format =
    Format("timestamp", r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?Z$", |text| {
        text.strip_suffix('Z').is_some_and(|text| {
            let (seconds, fraction) = text.split_once('.').unwrap_or((text, "0"));
            seconds.replace(|c: char| c.is_ascii_digit(), "0") == "0000-00-00T00:00:00"
                && is_digits(fraction)
                && fraction.len() <= 9
        })
    });
