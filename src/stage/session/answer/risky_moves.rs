//! The moves that put one group at risk, for the figure that shows how it loses an offset.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Loss;
use orrery_scenario::Flavor;

use super::Headline;
use super::exposure::Search;
use crate::{Run, Session};

/// How a group gets to the broker at which it can lose an offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RiskyMoves {
    pub group: Arc<str>,
    pub loss: Loss,
    /// Whether the last moves happen only if a replaced pod leaves the broker list.
    pub needs_replaced_pod: bool,
    /// From the start of the run. The last one is the risky one.
    pub moves: Vec<CausedMove>,
}

/// A move, or a restart of the group's broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausedMove {
    /// The name of the action.
    pub cause: Message,
    pub from: Arc<str>,
    pub to: Arc<str>,
}

impl Session {
    /// For a group at risk in `headline`, which is the `followed` one if possible.
    #[must_use]
    pub fn risky_moves(&self, headline: &Headline, followed: Option<&str>) -> Option<RiskyMoves> {
        let own = followed.and_then(|id| headline.losses.get_key_value(id));
        let (group, loss) = own.or(headline.losses.first_key_value())?;
        let (run, scope) = (self.run(Flavor::Kaas)?, self.scope()?);
        let (run, ..) = super::run_summary::scoped(self, run, &scope);
        let search = Search::new(self, &run, scope.first..self.actions_started(), None);
        let taken_over = search.in_run().remove(group).map(|(_, frames)| frames);
        let moves = match taken_over {
            Some(frames) => self.moves_until(&run, group, frames, true),
            None => {
                let [frames, _] = self.timeline.frames_before(scope.first);
                [self.moves_until(&run, group, frames, false), search.planned_moves(group)].concat()
            }
        };
        let needs_replaced_pod = taken_over.is_none();
        Some(RiskyMoves { group: group.clone(), loss: *loss, needs_replaced_pod, moves })
    }

    /// With `ends_in_takeover`, the state at that position counts even if the group has stayed on its broker.
    fn moves_until(
        &self,
        run: &Run,
        group: &str,
        frames: u32,
        ends_in_takeover: bool,
    ) -> Vec<CausedMove> {
        let placement = run.placement();
        let (index, mut holder, mut moves) = (placement.index_of(group), None, Vec::new());
        for state in placement.states.iter().take_while(|state| state.frames <= frames) {
            let change = state.changes.iter().find(|change| Some(change.group) == index);
            let broker = change.and_then(|change| placement.brokers.get(change.to?));
            let is_last = ends_in_takeover && state.frames == frames;
            let Some(to) = broker.or(holder.filter(|_| is_last)) else {
                continue;
            };
            let action = state.action.and_then(|index| self.actions().get(index));
            if let Some((from, action)) = holder.replace(to).zip(action) {
                let cause = self.label(&action.kind);
                moves.push(CausedMove { cause, from: from.clone(), to: to.clone() });
            }
        }
        moves
    }
}
