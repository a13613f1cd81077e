//! What the page adds to an answer for the group that it follows.

use orrery_measure::answer::{Amount, Answer, Metric, value};
use orrery_model::base::cast::u64_of;

use super::run_summary::RunSummary;
use super::scope::Scope;
use crate::{Session, keys};

impl Session {
    /// Puts the group's own costs before those of all groups.
    pub(super) fn follow_group(
        &self,
        answer: &mut Answer,
        [all, own]: [&RunSummary; 2],
        scope: &Scope,
        group: &str,
    ) {
        if answer.costs.rows.is_empty() || all.run.consumers(group).is_empty() {
            return;
        }
        let (costs, placement) = (&mut answer.costs, self.primary().placement());
        let [of_one, of_both] = [value::name(group), keys::OUTCOME_COSTS.into()]
            .map(|name| all.harms.coverage(scope.start, name));
        let states = placement.states_of(scope.first..self.actions_started());
        let states = placement.states.get(states).unwrap_or_default();
        let changes = states.iter().flat_map(|state| &state.changes);
        let index = placement.index_of(group);
        let changes = changes.filter(|change| Some(change.group) == index);
        let mut lanes =
            Vec::from_iter(changes.flat_map(|change| [change.from, change.to]).flatten());
        lanes.retain(|lane| *lane != placement.unplaced_lane());
        lanes.dedup();
        let moves = match all.run.scene().group(group) {
            Some(own) if !all.is_series => own.moved.into(),
            _ => lanes.len().saturating_sub(1),
        };
        let own = own.rows();
        for row in &mut costs.rows {
            let amount = match own.iter().find(|own| own.metric == row.metric) {
                _ if row.metric == Metric::Moves => Amount::count(u64_of(moves)),
                own => own.map_or_else(Amount::unknown, |own| own.amount.clone()),
            };
            row.values.insert(0, amount);
        }

        if costs.rows.iter().all(|row| row.values.first() == row.values.last()) {
            costs.scope = Some(of_one);
            costs.rows.iter_mut().for_each(|row| row.values.truncate(1));
        } else {
            costs.scope = Some(of_both);
            costs.columns = vec![value::name(group), keys::OUTCOME_ALL_GROUPS.into()];
        }
    }
}
