//! What an answer has not measured, and which settings it advises.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::answer::Step;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::{first_few, shown};
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::design::Rules;
use orrery_scenario::Flavor;

use super::harms::Harms;
use super::words::{count, groups};
use crate::keys;

/// A limit names up to this many groups. More are listed in a note.
pub(super) const NAMES_MAX: usize = 5;

/// What could change a conclusion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Limit {
    /// A broker has refused a request of the scenario.
    Refused(ApiKey, ErrorCode),
    /// Consumers subscribe to these topics, which do not exist.
    MissingTopics(Vec<Arc<str>>),
    /// Groups had no coordinator until their broker returned, because no failover could run.
    Waited,
    /// kaas cannot store or load the offsets of these groups.
    OffsetsAtRisk(Vec<Arc<str>>),
    /// These groups can lose offsets on real kaas, although they have not in this run.
    CanLoseOffsets(BTreeMap<Arc<str>, Loss>, Rules),
    /// A proposal changes how offsets are kept, and only one harmful order of requests was tried.
    OnlyEarlyCommit,
    /// The system could not apply this many actions.
    Unapplied(Flavor, usize),
    /// A part of the history was dropped.
    Truncated,
    /// A crash could also have skipped this many records.
    RecordsAtRisk(u64),
    /// The action began before the consumers of this system had committed.
    NotCommitted(Flavor),
    /// The leaders of data partitions are not simulated.
    OnlyCoordination,
    /// A consumer that cannot reach a broker counts as consuming.
    Fetches,
    /// The designs place groups differently, so the counts hold only for these group ids.
    OwnGroups,
    /// The run has no simulated consumers.
    NoConsumers,
}

impl Limit {
    pub(super) fn offsets_risk(exposed: &BTreeMap<Arc<str>, Loss>, design: Rules) -> Option<Self> {
        (!exposed.is_empty()).then(|| Self::CanLoseOffsets(exposed.clone(), design))
    }

    /// Whether it warns of a loss of offsets that this run did not have.
    pub(super) fn is_offsets_risk(&self) -> bool {
        matches!(self, Self::CanLoseOffsets(..))
    }

    /// Whether its sentence says which run of a comparison it is about.
    pub(super) const fn names_system(&self) -> bool {
        matches!(self, Self::CanLoseOffsets(..) | Self::OffsetsAtRisk(_) | Self::Unapplied(..))
    }

    pub(super) fn message(self) -> Message {
        match self {
            Self::Refused(api, error) => Message::new(keys::OUTCOME_REFUSED)
                .with("api", api.as_str())
                .with("error", error.as_str()),
            Self::MissingTopics(topics) => {
                let names = first_few(topics.iter().map(|name| quoted(name)), NAMES_MAX);
                count(keys::OUTCOME_MISSING_TOPICS, topics.len()).with("names", names)
            }
            Self::Waited => keys::OUTCOME_WAITED.into(),
            Self::OffsetsAtRisk(ids) => {
                Message::new(keys::OUTCOME_OFFSETS_AT_RISK).with("groups", groups(&ids))
            }
            Self::CanLoseOffsets(ids, design) if ids.len() > NAMES_MAX => {
                risk(keys::BRIEF_OFFSETS_RISK, &ids, design)
            }
            Self::CanLoseOffsets(ids, design) => {
                let names = first_few(ids.keys().map(|id| shown(id)), NAMES_MAX);
                risk(keys::OUTCOME_CAN_LOSE_OFFSETS, &ids, design).with("names", names)
            }
            Self::Unapplied(flavor, actions) => {
                count(keys::OUTCOME_UNAPPLIED, actions).with("system", flavor.name())
            }
            Self::OnlyEarlyCommit => orrery_measure::keys::ONLY_EARLY_COMMIT_TRIED.into(),
            Self::Truncated => keys::OUTCOME_TRUNCATED.into(),
            Self::RecordsAtRisk(count) => Message::new(keys::OUTCOME_AT_RISK).with("count", count),
            Self::NotCommitted(flavor) => {
                Message::new(keys::OUTCOME_NOT_COMMITTED).with("system", flavor.name())
            }
            Self::OnlyCoordination => keys::OUTCOME_ONLY_COORDINATION.into(),
            Self::Fetches => keys::OUTCOME_NO_FETCHES.into(),
            Self::OwnGroups => keys::CONTRAST_BY_CHANCE.into(),
            Self::NoConsumers => keys::OUTCOME_NO_CONSUMERS.into(),
        }
    }
}

/// Says how many groups can lose offsets in which way, and whether real kaas has these rules.
pub(super) fn risk(key: Key, exposed: &BTreeMap<Arc<str>, Loss>, design: Rules) -> Message {
    let loss = match (exposed.values().min(), exposed.values().max()) {
        (Some(one), Some(other)) if one == other => one.into(),
        _ => "either",
    };
    let rules = match design.has_proposal() {
        true => "proposal",
        false => "kaas",
    };
    count(key, exposed.len())
        .with("loss", loss)
        .with("design", rules)
        .with("version", design.version.as_str())
}

impl Harms {
    /// The limits of the measurement.
    pub(super) fn limits(&self) -> impl Iterator<Item = Limit> {
        let all = self.disruption.iter().flat_map(|all| {
            let at_risk = all.records.unwrap_or_default().at_risk;
            [
                all.is_truncated.then_some(Limit::Truncated),
                (at_risk > 0).then_some(Limit::RecordsAtRisk(at_risk)),
            ]
        });
        all.flatten()
    }

    /// The settings that would have avoided a harm.
    pub(super) fn steps(&self) -> impl Iterator<Item = Step> {
        let all = [
            self.switched_off.map(|_| keys::OUTCOME_SWITCH_ON),
            self.misses_new_partitions().then_some(keys::OUTCOME_READ_FROM_START),
        ];
        all.into_iter().flatten().map(Step::new)
    }

    pub(super) fn note(&self) -> Option<Message> {
        self.disruption.as_ref()?.has_uncounted_records.then(|| keys::OUTCOME_NO_RATES.into())
    }
}
