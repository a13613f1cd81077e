//! The ranking of a group's protocols or memberships, with the assumptions that it depends on.

use orrery_model::base::messages::Message;
use orrery_model::base::messages::grouped;
use std::ops::RangeInclusive;

use super::words::clauses;
use super::{Narration, narrate};
use crate::answer::{Answer, Metric, Worse};
use crate::experiment::{ConsumerExperiment, Turn, opposite_variation};
use crate::keys;

impl ConsumerExperiment {
    /// The answer and its narration, for consumers whose batches vary by `percent`, and that need `takeover_ms` for a partition.
    /// Only an answer that depends on the batches has a reason.
    #[must_use]
    pub fn answer(
        &self,
        subject: Message,
        percent: u32,
        takeover_ms: RangeInclusive<u32>,
    ) -> (Answer, Narration) {
        let narration = narrate(self.table.clone(), &[Metric::Unconsumed]);
        let mut answer = narration.answer(Some(subject), None);
        let name = |index: usize| {
            Vec::from_iter(self.table.columns.get(index).map(|own| own.name.clone()))
        };
        if let Some(rival) = self.rival() {
            let exception =
                Message::new(keys::NARRATOR_RIVAL).with("percent", opposite_variation(percent));
            answer.conclusion = clauses(answer.conclusion, exception.with("name", name(rival)));
            answer.reason = Some(keys::NARRATOR_WHY_BATCHES.into());
            if narration.finding.is_some_and(|own| self.ranking.order.contains(&own.worse)) {
                answer.worse = Some(Worse::Unknown);
            }
        } else if let (Some(_), [first, second, ..]) =
            (narration.finding, self.ranking.winners.as_slice())
        {
            let tie = Message::new(keys::NARRATOR_TIE)
                .with("best", name(*first))
                .with("name", name(*second));
            answer.conclusion = tie.with("difference", Vec::from_iter(narration.clause.clone()));
        }
        let mut ends = Vec::from_iter(
            [takeover_ms.start(), takeover_ms.end()].map(|ms| grouped((*ms).into())),
        );
        ends.dedup();
        let assumption = Message::new(keys::NARRATOR_TAKEOVER).with("ms", ends.join("–"));
        match self.turn {
            Turn::At { assign_ms, below, above } => {
                let (side, winner, loser) =
                    match (*takeover_ms.start() < assign_ms, self.is_turn_clear) {
                        (true, [_, true]) => ("above", above, below),
                        (true, [_, false]) => ("close-above", above, below),
                        (false, [true, _]) => ("below", below, above),
                        (false, [false, _]) => ("close-below", below, above),
                    };
                let turn = assumption.with("side", side).with("turn", assign_ms);
                answer.limits.push(turn.with("winner", name(winner)).with("loser", name(loser)));
            }
            Turn::NotUpTo(ms) => {
                answer.notes.push(assumption.with("side", "none").with("turn", ms))
            }
            Turn::Unknown => {}
        }
        (answer, narration)
    }
}
