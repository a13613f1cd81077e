//! Compares two snapshots of a cluster.
//!
//! [`Compared::of`] finds what changed (`evidence`), runs the `detectors` on that, and has the `judge` decide. The answer
//! (`advice`) is derived from its result, without the snapshots. The conditions other than `worse` are in `checks.rs`.

pub(crate) mod advice;
mod checks;
pub(crate) mod conditions;
mod judgement;
pub mod overview;
mod restore;
mod tables;
mod trends;
mod volumes;

use orrery_measure::answer::{Answer, Target};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use self::conditions::TrendConditions;
use crate::detectors::changes::Regressions;
use crate::evidence::{Contents, Evidence};
use crate::ignore::Ignore;
use crate::keys;
use crate::problem::{Problem, Standing};

pub use self::judgement::Judgement;
pub use self::restore::{LeftOut, Restore, RestoreFile};
pub use self::tables::ComparedTables;
pub use self::trends::GroupTrend;
pub use self::volumes::ComparedVolumes;
pub use crate::detectors::changes::ProblemReport;
pub use crate::evidence::changes::history::OffsetHistory;
pub use crate::evidence::changes::offsets::{OffsetChange, OffsetDiff};
pub use crate::evidence::changes::trend::GroupLag;

/// How two snapshots are compared.
#[derive(Clone, Debug, Default)]
pub struct Request {
    pub conditions: Option<TrendConditions>,
    /// The exemptions. A redacted comparison has none.
    pub ignore: Ignore,
    pub is_redacted: bool,
    /// Whether the caller asks its user for a missing time, so that the answer names no option for it.
    pub asks_for_times: bool,
    /// What the commands of the answer are written for.
    pub target: Target,
    /// Where the caller writes the files of the [`Restore`], if it does.
    pub restore_directory: Option<String>,
    /// Whether the answer is part of another, which has the gate.
    pub lists_only_harms: bool,
}

impl Request {
    /// A comparison that is asked for a restore has only the conditions that were given.
    ///
    /// # Errors
    /// A condition is invalid.
    pub fn new(fail_on: &[String], restore_directory: Option<String>) -> Result<Self, Message> {
        let conditions = TrendConditions::parse(fail_on)?;
        Ok(Self {
            conditions: conditions.filter(|_| restore_directory.is_none() || !fail_on.is_empty()),
            restore_directory,
            ..Self::default()
        })
    }

    /// The directory of the restore, if that is all that was asked for.
    fn only_restore(&self) -> Option<&str> {
        self.restore_directory.as_deref().filter(|_| self.conditions.is_none())
    }

    /// Whether `worse` is a condition.
    #[must_use]
    pub fn fails_on_worse(&self) -> bool {
        self.conditions.as_ref().is_some_and(|conditions| conditions.fails_on_worse)
    }
}

/// The result of a comparison.
pub enum Compared {
    Volumes(Box<ComparedVolumes>),
    Tables(Box<ComparedTables>),
}

impl Compared {
    /// # Errors
    /// The snapshots are from two clusters, or the earlier tables have no earlier time.
    pub fn of(evidence: Evidence<'_>, request: Request) -> Result<Self, Message> {
        evidence.require_one_cluster()?;
        let Evidence { before, after, .. } = evidence;
        Ok(match [before.contents, after.contents] {
            [Contents::Kaas(old), Contents::Kaas(new)] => {
                Self::Volumes(ComparedVolumes::of(evidence, [old, new], request).into())
            }
            [Contents::Kafka(old), Contents::Kafka(new)] => {
                Self::Tables(ComparedTables::of(evidence, [old, new], request)?.into())
            }
            _ => return Err(keys::TABLES_OTHER_CLUSTER.into()),
        })
    }

    pub fn answer(&self) -> Answer {
        match self {
            Self::Volumes(compared) => compared.answer(),
            Self::Tables(compared) => compared.answer(),
        }
    }

    pub(crate) fn request(&self) -> &Request {
        match self {
            Self::Volumes(compared) => &compared.request,
            Self::Tables(compared) => &compared.request,
        }
    }

    pub fn judgement(&mut self) -> &mut Option<Judgement> {
        match self {
            Self::Volumes(compared) => &mut compared.judgement,
            Self::Tables(compared) => &mut compared.judgement,
        }
    }

    /// Leaves out the problems that have ended, as the comparison with a `later` snapshot shows.
    pub fn without_ended(&mut self, later: &Self) {
        let (judgement, unjudged) = match later {
            Self::Volumes(own) => (&own.judgement, &own.unjudged),
            Self::Tables(own) => (&own.judgement, &own.unjudged),
        };
        let all = judgement.iter().flat_map(|own| &own.worse).chain(unjudged);
        let lasting = all.flat_map(|own| &own.problems).flat_map(Problem::subjects).into_set();
        self.retain(|one| {
            !one.can_end() || one.subjects().iter().any(|subject| lasting.contains(subject))
        });
    }

    pub(crate) fn retain(&mut self, is_kept: impl Fn(&Problem) -> bool) {
        let (judgement, unjudged) = match self {
            Self::Volumes(own) => (&mut own.judgement, &mut own.unjudged),
            Self::Tables(own) => (&mut own.judgement, &mut own.unjudged),
        };
        unjudged.iter_mut().for_each(|own| own.problems.retain(&is_kept));
        judgement.iter_mut().for_each(|own| own.retain(&is_kept));
    }

    pub(crate) fn into_regressions(mut self) -> Regressions {
        self.judgement().take().and_then(|judgement| judgement.worse).unwrap_or_default()
    }

    /// The answer about those new or suspected problems that `is_wanted`, without a gate. `None` if there are none.
    pub fn harms(
        evidence: Evidence<'_>,
        target: Target,
        is_wanted: impl Fn(&Problem) -> bool,
    ) -> Option<Answer> {
        let request = Request {
            conditions: Some(TrendConditions::ONLY_WORSE),
            target,
            lists_only_harms: true,
            ..Request::default()
        };
        let mut compared = Self::of(evidence, request).ok()?;
        let worse = compared.judgement().as_mut()?.worse.as_mut()?;
        worse.problems.retain(|one| one.standing <= Standing::Unknown && is_wanted(one));
        worse.coverage.missing.clear();
        (!worse.problems.is_empty()).then(|| compared.answer())
    }
}
