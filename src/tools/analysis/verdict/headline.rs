//! The one fact that opens a verdict.

use orrery_model::base::messages::{Key, Message};

use super::{Assessment, GroupNames};
use crate::keys;
use crate::problem::WorstProblem;
use crate::registry::Kind;
use crate::wording::age;

/// The most important fact of an analysis. A volume's headline has no names, so it is not redacted.
#[derive(PartialEq, Eq)]
pub(crate) enum Headline {
    /// The worst error or warning.
    Problem(WorstProblem),

    /// The copy of the volume is cut off or partly unreadable.
    VolumeDamaged,
    /// A broker is not alive, but there is no error or warning.
    Degraded,
    /// A broker has no recent commits, so it is idle or frozen.
    InactiveBroker,
    /// A broker is not listed, so it is restarting or was removed.
    UnlistedBroker,
    /// Kubernetes still has pods of kaas to create, replace or delete.
    RollingOut,
    VolumeIncomplete,
    VolumeHealthy,
    /// The same, for a release that is later than any model.
    HealthyIfAlike,

    /// Several descriptions show that the group has not committed for so long, despite a lag.
    Stalled {
        group: String,
        ms: u64,
    },
    /// The group with the largest lag.
    Lagging {
        group: String,
        lag: u64,
        is_lower_bound: bool,
    },
    /// These groups have partitions with records but no committed offset.
    LagUnknown(GroupNames),
    /// A warning or a lag, in tables whose unread part may show something worse.
    Provisional(Box<Self>),
    /// A table is cut off or not understood.
    TablesDamaged,
    /// A tool reported that its command failed.
    CommandFailed,
    TablesIncomplete,
    TablesHealthy,
}

impl Headline {
    /// The first group that it names without a finding.
    pub fn group(&self) -> Option<&str> {
        match self {
            Self::Stalled { group, .. } | Self::Lagging { group, .. } => Some(group),
            Self::LagUnknown(groups) => Some(&groups.first),
            Self::Provisional(found) => found.group(),
            _ => None,
        }
    }

    /// The harm that it describes, if findings show that.
    pub fn harm(&self) -> Option<&'static Kind> {
        match self {
            Self::Problem(worst) => Some(worst.harm),
            Self::Provisional(found) => found.harm(),
            _ => None,
        }
    }

    pub fn stalled_group(&self) -> Option<&str> {
        match self {
            Self::Stalled { group, .. } => Some(group),
            Self::Provisional(found) => found.stalled_group(),
            _ => None,
        }
    }
}

impl Assessment {
    pub fn headline_message(&self) -> Message {
        self.message_for(&self.headline)
    }

    /// The headline without a label such as "Healthy:", which a gate's result replaces. `None` if it has none.
    pub fn unlabelled_headline(&self) -> Option<Message> {
        Some(match self.headline {
            Headline::VolumeHealthy | Headline::TablesHealthy => keys::VERDICT_HEALTHY_FACT.into(),
            Headline::Degraded => keys::VERDICT_DEGRADED_FACT.into(),
            Headline::InactiveBroker => keys::VERDICT_INACTIVE_BROKER_FACT.into(),
            Headline::UnlistedBroker => keys::VERDICT_UNLISTED_BROKER_FACT.into(),
            Headline::TablesDamaged => keys::TABLES_DAMAGED_FACT.into(),
            Headline::CommandFailed => keys::TABLES_FAILED_FACT.into(),
            _ => return None,
        })
    }

    /// A message with the numbers of errors and warnings as its arguments.
    pub fn with_counts(&self, key: Key) -> Message {
        Message::new(key).with("errors", self.errors).with("warnings", self.warnings)
    }

    fn message_for(&self, headline: &Headline) -> Message {
        match headline {
            Headline::Problem(problem) => problem.message(),
            Headline::VolumeDamaged => self.with_counts(keys::VERDICT_DAMAGED),
            Headline::Degraded => self.with_counts(keys::VERDICT_DEGRADED),
            Headline::InactiveBroker => self.with_counts(keys::VERDICT_INACTIVE_BROKER),
            Headline::UnlistedBroker => self.with_counts(keys::VERDICT_UNLISTED_BROKER),
            Headline::RollingOut => keys::VERDICT_ROLLING_OUT.into(),
            Headline::VolumeIncomplete => self.with_counts(keys::VERDICT_INCOMPLETE),
            Headline::HealthyIfAlike => keys::VERDICT_HEALTHY_IF_ALIKE.into(),
            Headline::VolumeHealthy => self.with_counts(keys::VERDICT_HEALTHY),
            Headline::Stalled { group, ms } => Message::new(keys::TABLES_STALLED)
                .with("group", group.as_str())
                .with("duration", age(*ms)),
            Headline::Lagging { group, lag, is_lower_bound } => Message::new(keys::TABLES_LAGGING)
                .with("group", group.as_str())
                .with("lag", *lag)
                .with("unknown", u32::from(*is_lower_bound)),
            Headline::LagUnknown(groups) => {
                Message::new(keys::TABLES_LAG_UNKNOWN).with("items", groups.listed.as_str())
            }
            Headline::Provisional(found) => Message::new(keys::TABLES_FROM_INCOMPLETE)
                .with("headline", vec![self.message_for(found)]),
            Headline::TablesDamaged => keys::TABLES_DAMAGED.into(),
            Headline::CommandFailed => keys::TABLES_FAILED.into(),
            Headline::TablesIncomplete => keys::TABLES_INCOMPLETE.into(),
            Headline::TablesHealthy => keys::TABLES_HEALTHY.into(),
        }
    }
}
