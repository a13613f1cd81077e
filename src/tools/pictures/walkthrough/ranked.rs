//! The last slide of a comparison of consumers. One run of each depends on the phase of their timers, so it shows the ranking.

use std::sync::Arc;

use orrery_scenario::Variation;
use orrery_scenario::walkthrough::Step;
use orrery_session::{Account, Job, Session, SessionError};

use super::ShownStep;
use super::made::Topic;
use crate::keys;

/// A group, and the variations of its consumers that a step ranks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ranked(String, Vec<Variation>);

impl Ranked {
    /// `None` unless the step is the computed total of a comparison of protocols or memberships.
    #[must_use]
    pub fn of(session: &Session, step: &Step) -> Option<Self> {
        let is_total = step.made.is_some() && Topic::of(step) == Topic::Total;
        let (group, other) = (step.group.clone().filter(|_| is_total)?, step.compare.first()?);
        let variations = match (&other.protocol, other.is_static) {
            (Some(_), _) => session.protocol_variations(Some(&group)),
            (_, Some(_)) => session.membership_variations(Some(&group)),
            _ => return None,
        };
        (variations.len() == 1 + step.compare.len()).then_some(Self(group, variations))
    }

    /// Runs the experiment, for [`ShownStep::with_ranking`]. `finish` completes a job.
    pub async fn account<E>(
        &self,
        session: &Session,
        finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Session, E>,
    ) -> Result<Arc<Account>, E> {
        let mut account = session.ranking(&self.0, &self.1, finish).await?;
        account.answer.costs.scope = Some(keys::SLIDE_RANKED.into());
        // The other costs are not ranked, and would differ from those of the runs on earlier slides.
        account.narration.rows.truncate(1);
        Ok(Arc::new(account))
    }
}

impl ShownStep {
    /// The step with a ranking in place of the totals of its runs.
    #[must_use]
    pub fn with_ranking(self, ranking: Arc<Account>) -> Self {
        Self { ranking: Some(ranking), ..self }
    }
}
