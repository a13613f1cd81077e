//! Everything that can be set for a comparison.

use super::{Deployment, DeploymentComparison, POLL_VARIATION_PERCENT};

/// A deployment, and how its consumers work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// The group and its restarts.
    pub deployment: Deployment,
    /// By how much each batch may be shorter or longer than [`Deployment::poll_ms`].
    pub poll_variation_percent: u32,
    /// Whether `enable.auto.commit` is off. Otherwise a commit before each revocation takes a poll.
    pub manual_commits: bool,
}

impl From<Deployment> for Options {
    fn from(deployment: Deployment) -> Self {
        Self { deployment, poll_variation_percent: POLL_VARIATION_PERCENT, manual_commits: false }
    }
}

impl DeploymentComparison {
    /// What was simulated.
    #[must_use]
    pub fn options(&self) -> Options {
        let deployment = self.deployment;
        let first = self.outcomes.first();
        first.map_or(deployment.into(), |outcome| Options { deployment, ..outcome.history.options })
    }
}
