//! Which variation of a group's consumers is interrupted least, over several phases of their timers.

use orrery_measure::answer::{Amount, Answer, Costs, Tone, Worse, then};
use orrery_measure::experiment::{
    Assumption, Column, ConsumerExperiment, Metric, Standing, Table, Turn, opposite_variation,
};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_scenario::{Flavor, RebalanceProtocol, Variation};

use super::trial::{DELAYS_MS, Trial};
use super::{Job, Session, SessionError};
use crate::keys;

impl Session {
    /// Runs the last action under each variation, with one group's consumers. `finish` completes a job.
    pub async fn ranking_answer<E>(
        &self,
        group: &str,
        variations: &[Variation],
        mut finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Answer, E> {
        let mut simulate = async |assumption| {
            let mut table = Table::default();
            for variation in variations {
                let trial = Trial::new(self, group, *variation, assumption);
                let (rest, mut runs) = (finish(trial.start()).await?, Vec::new());
                for delay in DELAYS_MS {
                    let at = trial.time_after(&rest) + delay;
                    runs.push(trial.trace(&finish(trial.action(&rest, at)).await?, at));
                }
                table.columns.push(Column { name: variation.title(), side: None, runs });
            }
            Ok(table)
        };
        let (least, most) = self.takeover_ms(group).into_inner();
        let table = simulate(None).await?;
        let other = async |assumption: Assumption| simulate(Some(assumption)).await;
        let ranked = Ranked {
            experiment: ConsumerExperiment::run(table, (least == most).then_some(least), other)
                .await?,
            group,
            variations,
            other_percent: opposite_variation(self.poll_variation_percent(group)),
        };
        let mut answer = ranked.answer();
        if self.primary().flavor() == Flavor::Kaas
            && matches!(variations, [Variation::Protocol(_), ..])
        {
            answer.notes.push(keys::RANKING_NO_KIP848.into());
        }
        let assumed = match least == most {
            true => grouped(least.into()),
            false => format!("{}–{}", grouped(least.into()), grouped(most.into())),
        };
        answer.limits.push(Message::new(keys::RANKING_ASSUMPTION).with("ms", assumed));
        Ok(answer)
    }
}

/// What the runs of all variations have shown. An index refers to `variations`.
struct Ranked<'a> {
    experiment: ConsumerExperiment,
    group: &'a str,
    variations: &'a [Variation],
    /// By how much batches vary under the other assumption about them.
    other_percent: u32,
}

impl Ranked<'_> {
    /// The reason begins with the time to take over a partition at which the winner changes.
    fn answer(&self) -> Answer {
        let (mut turn, mut notes) = (None, Vec::new());
        match self.experiment.turn {
            Turn::At { assign_ms, below, above } => {
                let message = Message::new(keys::RANKING_TURN).with("ms", assign_ms);
                turn =
                    Some(message.with("below", self.name(below)).with("above", self.name(above)));
            }
            Turn::NotUpTo(ms) => notes.push(Message::new(keys::RANKING_NO_TURN).with("ms", ms)),
            Turn::Unknown => {}
        }
        // Without a winner, a sentence on who wins under other assumptions would read as the reason.
        notes.extend(turn.take_if(|_| self.is_level()));
        notes.push(Message::new(keys::RANKING_METHOD).with("runs", u64_of(DELAYS_MS.len())));
        Answer {
            reason: turn.into_iter().chain(self.reason()).reduce(then),
            worse: self.is_level().then_some(Worse::Neither),
            costs: self.costs(),
            notes,
            ..Answer::new(Tone::Neutral, self.conclusion().with("group", shown(self.group)))
        }
    }

    /// The one variation that is clearly better than all others.
    fn best(&self) -> Option<usize> {
        let winners = &self.experiment.ranking.winners;
        winners.first().copied().filter(|_| winners.len() == 1)
    }

    /// The variation that beats the best one with other batches.
    fn rival(&self) -> Option<usize> {
        self.experiment.rival(&[self.best()?])
    }

    /// Whether the group recovers under all variations, at the same cost.
    fn is_level(&self) -> bool {
        let amounts = amounts(&self.experiment.table);
        matches!(self.experiment.standing(), Some((_, Standing::Tie(_))))
            && amounts
                .iter()
                .zip(amounts.iter().skip(1))
                .all(|(one, next)| (one.number, one.up_to) == (next.number, next.up_to))
    }

    fn conclusion(&self) -> Message {
        let order = self.experiment.ranking.order.as_slice();
        let headline = |result: &str| {
            Message::new(keys::RANKING_HEADLINE)
                .with("result", result)
                .with("best", self.best().map(|best| self.name(best)).unwrap_or_default())
        };
        let amount = |index: usize| {
            Vec::from_iter(
                amounts(&self.experiment.table).into_iter().nth(index).map(|amount| amount.text),
            )
        };
        match (self.best(), self.rival(), order) {
            (Some(best), Some(rival), _) => {
                let (equal, varying) =
                    if self.other_percent == 0 { (rival, best) } else { (best, rival) };
                Message::new(keys::RANKING_DEPENDS)
                    .with("equal", self.name(equal))
                    .with("varying", self.name(varying))
            }
            (Some(best), None, [_, next, ..]) => Message::new(keys::RANKING_INSTEAD)
                .with("winner", vec![headline("best").with("group", shown(self.group))])
                .with("least", amount(best))
                .with("more", amount(*next))
                .with("next", self.name(*next)),
            (Some(_), ..) => headline("best"),
            (None, _, []) => headline("none"),
            (None, ..) if self.is_level() => headline("level"),
            (None, ..) => headline("tie"),
        }
    }

    /// The variation that is clearly worse than all others, if none of those is the best.
    fn sole_loser(&self) -> Option<usize> {
        let (last, others) = self.experiment.ranking.order.split_last()?;
        let measured = |index: &usize| self.experiment.table.measured(*index, Metric::Unconsumed);
        let most = measured(last)?;
        let is_below = |index| measured(index).is_some_and(|own| own.is_clearly_below(most));
        (self.best().is_none() && others.len() > 1 && others.iter().all(is_below)).then_some(*last)
    }

    fn reason(&self) -> Option<Message> {
        if let Some(loser) = self.sole_loser().filter(|_| self.rival().is_none()) {
            return Some(Message::new(keys::RANKING_WHY_WORST).with("worst", self.name(loser)));
        }
        Some(Message::new(match self.best().and_then(|index| self.variations.get(index)) {
            _ if self.rival().is_some() => keys::RANKING_WHY_BATCHES,
            Some(Variation::Protocol(RebalanceProtocol::Eager)) => keys::RANKING_WHY_EAGER,
            Some(Variation::Protocol(_)) => keys::RANKING_WHY_INCREMENTAL,
            None if !self.is_level() && !self.experiment.ranking.order.is_empty() => {
                keys::RANKING_WHY_TIE
            }
            _ => return None,
        }))
    }

    fn costs(&self) -> Costs {
        let ConsumerExperiment { table, opposite, ranking, .. } = &self.experiment;
        let is_stated = self.best().is_some()
            && self.rival().is_none()
            && (ranking.order.len(), table.columns.len()) == (2, 2);
        let mut costs = table.costs([]);
        costs.record(!is_stated, Metric::Unconsumed, amounts(table));
        if self.rival().is_some() {
            let label =
                Message::new(keys::RANKING_OTHER_BATCHES).with("percent", self.other_percent);
            costs.add_as(Metric::Unconsumed, label, amounts(opposite));
        }
        costs
    }

    fn name(&self, index: usize) -> Vec<Message> {
        Vec::from_iter(self.variations.get(index).map(|variation| variation.title()))
    }
}

fn amounts(table: &Table) -> Vec<Amount> {
    let amount = |column: &Column| match column.measured(Metric::Unconsumed) {
        Some(time) if !time.has_ended() => Amount::worded(None, keys::RANKING_UNRECOVERED),
        _ => column.amount(Metric::Unconsumed),
    };
    table.columns.iter().map(amount).collect()
}
