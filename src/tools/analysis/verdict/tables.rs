//! Decides which tables of a report bear on its answer. The others are shown only on request.

use orrery_measure::answer::Urgency;
use serde::Serialize;

use super::ReportAnswer;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Table {
    Lag,
    Brokers,
    Groups,
    Transactions,
}

impl ReportAnswer {
    /// All tables, unless the conclusion is about a finding that needs action. Then they are those that have its subjects.
    pub fn tables(&self) -> Vec<Table> {
        use Table::{Brokers, Groups, Lag, Transactions};
        let Some(finding) = self.finding.as_ref().filter(|one| one.kind.urgency < Urgency::Review)
        else {
            return vec![Lag, Brokers, Groups, Transactions];
        };
        if finding.facts().transaction.is_some() {
            return vec![Transactions];
        }
        match (finding.group(), finding.broker()) {
            (Some(_), None) => vec![Lag, Groups],
            _ if finding.groups.is_empty() => vec![Brokers],
            _ => vec![Brokers, Groups],
        }
    }
}
