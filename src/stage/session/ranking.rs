//! Which variation of a group's consumers is interrupted least, over several phases of their timers.

use orrery_measure::answer::value;
use orrery_measure::experiment::{
    Assumption, Column, ConsumerExperiment, Metric, Table, opposite_variation,
};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_scenario::{Flavor, RebalanceProtocol, Variation};

use super::trial::{DELAYS_MS, Trial};
use super::{Job, Session, SessionError};
use crate::{Account, keys};

impl Session {
    /// Runs the last action under each variation, with one group's consumers. `finish` completes a job.
    pub async fn ranking<E>(
        &self,
        group: &str,
        variations: &[Variation],
        mut finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Account, E> {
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
        let experiment =
            ConsumerExperiment::run(table, (least == most).then_some(least), other).await?;
        let percent = self.poll_variation_percent(group);
        let (mut answer, narration) =
            experiment.answer(value::name(&shown(group)), percent, least..=most);
        let why = match narration
            .finding
            .map(|own| (variations.get(own.better), experiment.ranking.winners.len()))
        {
            Some((Some(Variation::Protocol(RebalanceProtocol::Eager)), 1)) => {
                Some(keys::RANKING_WHY_EAGER)
            }
            Some((Some(Variation::Protocol(_)), 1)) => Some(keys::RANKING_WHY_INCREMENTAL),
            Some((_, 2..)) => Some(keys::RANKING_WHY_TIE),
            _ => None,
        };
        answer.reason = answer.reason.or(why.map(Message::new));
        answer.costs = experiment.table.costs([(Metric::Unconsumed, true)]);
        if experiment.rival().is_some() {
            let label = Message::new(keys::RANKING_OTHER_BATCHES)
                .with("percent", opposite_variation(percent));
            let amounts =
                experiment.opposite.columns.iter().map(|own| own.amount(Metric::Unconsumed));
            answer.costs.add_as(Metric::Unconsumed, label, amounts);
        }
        answer.notes.push(Message::new(keys::RANKING_METHOD).with("runs", u64_of(DELAYS_MS.len())));
        if self.primary().flavor() == Flavor::Kaas
            && matches!(variations, [Variation::Protocol(_), ..])
        {
            answer.notes.push(keys::RANKING_NO_KIP848.into());
        }
        Ok(Account { answer, narration, moves: None, is_series: false })
    }
}
