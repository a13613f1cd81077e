//! Makes the groups that a scenario only asks about visible.

use std::collections::BTreeSet;

use orrery_model::kaas::command::Command;

use super::written::{ClusterStep, Groups, WrittenStep};
use super::{Action, Flavor, Scenario, StateQuery, Step};

impl Scenario {
    /// Adds the groups that only `expectOwner` names to a kaas cluster, as inactive groups.
    /// That does not affect their placement.
    #[must_use]
    pub fn with_expected_groups(mut self) -> Self {
        let (mut expected, mut used) = (BTreeSet::new(), BTreeSet::new());
        for step in &self.steps {
            match &step.action {
                Action::Expect(expectation) => {
                    if let StateQuery::Owner { id, txn: false, .. } = &expectation.query {
                        expected.insert(id.as_str());
                    }
                }
                Action::Request(request) if request.rpc != "FindCoordinator" => {
                    used.extend(request.groups())
                }
                _ => used.extend(super::value::text_of(&step.source, "group")),
            }
        }
        let groups: Vec<String> = expected.difference(&used).map(ToString::to_string).collect();
        if self.head.flavor == Flavor::Kaas && !groups.is_empty() {
            let step =
                ClusterStep::AddGroups { groups: Groups(groups.clone()), inactive: Some(true) };
            let source = WrittenStep::from(step).at(0);
            let action = Action::Cluster(Command::AddGroups { groups, inactive: true });
            self.steps.insert(0, Step { at: 0, action, source });
        }
        self
    }
}
