//! What to do about each cause, by client library, group protocol and system.

use Condition::{NoVariant, Not, Variant};

use super::parameters::is_plain_name;
use super::{Cause, ClientLibrary, Detail, Facts, Incident, Protocol};
use crate::base::messages::{Key, Message, keys};
use crate::scenario::Flavor;

/// The remedies that apply to an incident, most useful first.
#[must_use]
pub fn advice(cause: Cause, facts: &Facts) -> Vec<Message> {
    let incident = Incident::new(cause, facts);
    let mut conditions = table(cause).iter().flat_map(|(_, conditions)| *conditions);
    let assumes_java = facts.client.is_none()
        && facts.detail.is_none()
        && conditions.any(|each| matches!(each, Condition::Client(_)));
    // Any other id would need quoting, which differs between shells.
    let group = facts.group.as_deref().filter(|id| is_plain_name(id));
    table(cause)
        .iter()
        .filter(|(_, conditions)| conditions.iter().all(|each| each.holds(&incident)))
        .map(|(key, _)| Message::new(*key).with("group", group.unwrap_or("GROUP")))
        .chain(incident.suggestion())
        .chain(assumes_java.then(|| Message::new(keys::ADVICE_UNKNOWN_CLIENT)))
        .collect()
}

/// Every remedy of a cause, for the runbook.
#[must_use]
pub fn remedies(cause: Cause) -> Vec<Remedy> {
    table(cause)
        .iter()
        .map(|(key, conditions)| Remedy {
            scope: conditions.iter().find_map(Condition::label),
            text: Message::new(*key).with("group", "GROUP"),
        })
        .collect()
}

/// One thing to do about a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// The client library, protocol or system that it is limited to.
    pub scope: Option<&'static str>,
    /// The instruction.
    pub text: Message,
}

enum Condition {
    Client(ClientLibrary),
    Protocol(Protocol),
    System(Flavor),
    Variant(Detail),
    NoVariant,
    Not(&'static Self),
}

impl Condition {
    fn holds(&self, incident: &Incident) -> bool {
        match *self {
            Self::Client(client) => incident.facts.client.unwrap_or_default() == client,
            Self::Protocol(protocol) => incident.protocol() == protocol,
            Self::System(flavor) => incident.flavor() == flavor,
            Variant(detail) => incident.is(detail),
            NoVariant => incident.facts.detail.is_none(),
            Not(condition) => !condition.holds(incident),
        }
    }

    const fn label(&self) -> Option<&'static str> {
        Some(match self {
            Self::Client(ClientLibrary::Java) => "Java",
            Self::Client(ClientLibrary::Librdkafka) => "librdkafka",
            Self::Client(ClientLibrary::Kafkajs) => "kafkajs",
            Self::Protocol(Protocol::Classic) => "group.protocol=classic",
            Self::Protocol(Protocol::Consumer) => "group.protocol=consumer",
            Self::System(Flavor::Kafka) => "Kafka",
            Self::System(Flavor::Kaas) => "kaas",
            Variant(_) | NoVariant | Not(_) => return None,
        })
    }
}

/// The message of each remedy, and the conditions under which it applies.
const fn table(cause: Cause) -> &'static [(Key, &'static [Condition])] {
    match cause {
        Cause::PollTimeout => &[
            (keys::POLL_TIMEOUT_ADVICE_JAVA, &[JAVA]),
            (keys::POLL_TIMEOUT_ADVICE_LIBRDKAFKA, &[LIBRDKAFKA]),
            (keys::POLL_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS]),
        ],
        Cause::SessionTimeout => &[
            (keys::SESSION_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS]),
            (keys::SESSION_TIMEOUT_ADVICE_PROCESS, &[]),
            (
                keys::SESSION_TIMEOUT_ADVICE_CLASSIC,
                &[CLASSIC, Not(&KAFKAJS)],
            ),
            (keys::SESSION_TIMEOUT_ADVICE_CONSUMER, &[CONSUMER]),
        ],
        Cause::MemberChurn => &[
            (keys::MEMBER_CHURN_ADVICE_SOURCE, &[]),
            (keys::MEMBER_CHURN_ADVICE_STATIC, &[KAFKA, Not(&KAFKAJS)]),
        ],
        Cause::CoordinatorMoved => &[
            (keys::COORDINATOR_MOVED_ADVICE_WAIT, &[]),
            (
                keys::COORDINATOR_MOVED_ADVICE_KAFKA,
                &[KAFKA, Not(&Variant(Detail::BrokerShutdown))],
            ),
            (keys::COORDINATOR_MOVED_ADVICE_KAAS, &[KAAS]),
        ],
        Cause::CoordinatorUnavailable => &[
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_REPLICAS,
                &[
                    KAFKA,
                    Not(&Variant(Detail::Unreachable)),
                    Not(&Variant(Detail::MissingOffsetsTopic)),
                    Not(&Variant(Detail::WriteRejected)),
                ],
            ),
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_REPLICATION,
                &[KAFKA, NoVariant],
            ),
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_MIN_ISR,
                &[KAFKA, Variant(Detail::BelowMinIsr)],
            ),
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_TOPIC,
                &[KAFKA, Variant(Detail::MissingOffsetsTopic)],
            ),
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_SIZE,
                &[KAFKA, Variant(Detail::WriteRejected)],
            ),
            (
                keys::COORDINATOR_UNAVAILABLE_ADVICE_NETWORK,
                &[KAFKA, Variant(Detail::Unreachable)],
            ),
            (keys::COORDINATOR_UNAVAILABLE_ADVICE_KAAS, &[KAAS]),
        ],
        Cause::RebalanceTimeout => &[
            (keys::REBALANCE_TIMEOUT_ADVICE_WORK, &[]),
            (keys::REBALANCE_TIMEOUT_ADVICE_LIMIT, &[Not(&KAFKAJS)]),
            (keys::REBALANCE_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS]),
        ],
        Cause::CoordinatorLoading => &[(keys::COORDINATOR_LOADING_ADVICE_WAIT, &[])],
        Cause::MetadataChanged => &[
            (keys::METADATA_CHANGED_ADVICE_EXPECTED, &[]),
            (
                keys::METADATA_CHANGED_ADVICE_COOPERATIVE,
                &[CLASSIC, Not(&KAFKAJS)],
            ),
        ],
        Cause::OffsetsExpired => &[
            (keys::OFFSETS_EXPIRED_ADVICE_RESET, &[]),
            (keys::OFFSETS_EXPIRED_ADVICE_RETENTION, &[]),
        ],
        Cause::DuplicateInstanceId => &[
            (
                keys::DUPLICATE_INSTANCE_ID_ADVICE_UNIQUE,
                &[Not(&Variant(Detail::RestartAfterCrash))],
            ),
            (keys::DUPLICATE_INSTANCE_ID_ADVICE_CRASH, &[CONSUMER]),
        ],
        Cause::ProtocolMismatch => &[
            (
                keys::PROTOCOL_MISMATCH_ADVICE_JAVA,
                &[JAVA, CLASSIC, NoVariant],
            ),
            (
                keys::PROTOCOL_MISMATCH_ADVICE_LIBRDKAFKA,
                &[LIBRDKAFKA, CLASSIC, NoVariant],
            ),
            (
                keys::PROTOCOL_MISMATCH_ADVICE_KAFKAJS,
                &[KAFKAJS, NoVariant],
            ),
            (keys::PROTOCOL_MISMATCH_ADVICE_GROUP, &[NoVariant]),
            (
                keys::PROTOCOL_MISMATCH_ADVICE_ASSIGNOR,
                &[Variant(Detail::UnsupportedAssignor)],
            ),
            (
                keys::PROTOCOL_MISMATCH_ADVICE_VERSION,
                &[Variant(Detail::UnsupportedProtocol)],
            ),
            (
                keys::PROTOCOL_MISMATCH_ADVICE_MALFORMED,
                &[Variant(Detail::MalformedResponse)],
            ),
        ],
        Cause::NotAuthorized => &[(keys::NOT_AUTHORIZED_ADVICE_ACL, &[])],
        Cause::InvalidSessionTimeout => &[
            (keys::INVALID_SESSION_TIMEOUT_ADVICE_RANGE, &[Not(&KAFKAJS)]),
            (keys::INVALID_SESSION_TIMEOUT_ADVICE_KAFKAJS, &[KAFKAJS]),
        ],
        Cause::ConflictingSettings => &[
            (
                keys::CONFLICTING_SETTINGS_ADVICE_HEARTBEAT,
                &[NoVariant, Not(&KAFKAJS)],
            ),
            (
                keys::CONFLICTING_SETTINGS_ADVICE_KAFKAJS,
                &[NoVariant, KAFKAJS],
            ),
            (
                keys::CONFLICTING_SETTINGS_ADVICE_CLASSIC,
                &[Variant(Detail::ClassicSettings)],
            ),
            (
                keys::CONFLICTING_SETTINGS_ADVICE_POLL,
                &[Variant(Detail::PollBelowSession)],
            ),
        ],
        Cause::SyncTimeout => &[(keys::SYNC_TIMEOUT_ADVICE_RESTART, &[])],
        Cause::GroupFull => &[
            (keys::GROUP_FULL_ADVICE_CLASSIC, &[CLASSIC]),
            (keys::GROUP_FULL_ADVICE_CONSUMER, &[CONSUMER]),
            (keys::GROUP_FULL_ADVICE_IDLE, &[]),
        ],
        Cause::DuplicateMemberId => &[(keys::DUPLICATE_MEMBER_ID_ADVICE_RESTART, &[])],
    }
}

const JAVA: Condition = Condition::Client(ClientLibrary::Java);
const LIBRDKAFKA: Condition = Condition::Client(ClientLibrary::Librdkafka);
const KAFKAJS: Condition = Condition::Client(ClientLibrary::Kafkajs);
const CLASSIC: Condition = Condition::Protocol(Protocol::Classic);
const CONSUMER: Condition = Condition::Protocol(Protocol::Consumer);
const KAFKA: Condition = Condition::System(Flavor::Kafka);
const KAAS: Condition = Condition::System(Flavor::Kaas);
