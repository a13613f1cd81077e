//! Decides which tables of a report bear on its answer. The others are shown only on request.

use serde::Serialize;

use super::ReportAnswer;
use crate::overview::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Table {
    Lag,
    Brokers,
    Groups,
    Transactions,
}

impl ReportAnswer {
    /// All tables, unless the conclusion is about a finding.
    #[must_use]
    pub fn tables(&self) -> Vec<Table> {
        use Table::{Brokers, Groups, Lag, Transactions};
        match self.finding.as_ref().map(|finding| finding.kind.effect) {
            None | Some(Effect::Note | Effect::Latent | Effect::Unknown) => {
                vec![Lag, Brokers, Groups, Transactions]
            }
            Some(Effect::Unconsumed | Effect::Lag | Effect::WrongOffsets | Effect::Rebalancing) => {
                vec![Lag, Groups]
            }
            Some(Effect::Transactions | Effect::Producers) => vec![Transactions],
            Some(Effect::OffsetsAtRisk | Effect::Unstored) => vec![Groups],
            Some(Effect::Unavailable | Effect::Fragile) => vec![Brokers],
            Some(
                Effect::NoCoordinator | Effect::CommitsFail | Effect::NoCommits | Effect::Uneven,
            ) => vec![Brokers, Groups],
        }
    }
}
