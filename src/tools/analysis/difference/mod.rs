//! Compares two snapshots of a cluster.
//!
//! [`Compared::of`] finds what changed (`evidence`), runs the `detectors` on that, and has the `judge` decide. The composer
//! gets its result (`situation.rs`), without the snapshots. The conditions other than `worse` are in `checks.rs`.

mod checks;
pub(crate) mod conditions;
mod judgement;
pub mod overview;
mod restoration;
mod restore;
mod situation;
mod tables;
mod trends;
mod volumes;

use crate::compose::Situation;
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
    /// What the commands of the answer are written for.
    pub target: Target,
    /// Where the caller writes the files of the [`Restore`], if it does.
    pub restore_directory: Option<String>,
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

    #[must_use]
    pub fn answer(&self) -> Answer {
        self.situation().compose()
    }

    pub(crate) fn situation(&self) -> Situation {
        match self {
            Self::Volumes(compared) => compared.situation(),
            Self::Tables(compared) => compared.situation(),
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

    /// Those new or suspected problems that `is_wanted`, for an answer that has more evidence. `None` if there are none.
    pub fn harms(
        evidence: Evidence<'_>,
        target: Target,
        is_wanted: impl Fn(&Problem) -> bool,
    ) -> Option<Situation> {
        let request =
            Request { conditions: Some(TrendConditions::ONLY_WORSE), target, ..Request::default() };
        let mut compared = Self::of(evidence, request).ok()?;
        compared.retain(|one| one.standing <= Standing::Unknown && is_wanted(one));
        let mut own = compared.situation();
        own.problems.append(&mut own.others);
        (!own.problems.is_empty()).then_some(own)
    }
}
