//! The answer to a deployment: how long partitions pause under the worst and the best protocol.
//!
//! Protocols are ranked by their median unconsumed time. The conclusion divides it by the number of
//! partitions, which gives a duration and keeps the order.

use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message, grouped};
use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_scenario::Flavor;

use super::script::AUTO_COMMIT_MS;
use super::{DeploymentComparison, GROUP, Outcome, RebalanceProtocol, verdict};
use crate::answer::{Amount, Answer, Costs, Metric, Tone, Worse, then, value};
use crate::experiment::{Standing, Trace, opposite_variation};
use crate::keys;
use crate::ownership::disruption::Disruption;

impl DeploymentComparison {
    /// The outcomes that the conclusion names as the best. It is empty if no outcome is clearly better than another.
    #[must_use]
    pub fn best_outcomes(&self) -> Vec<&Outcome> {
        match self.experiment.standing() {
            Some((best, Standing::Failure(_))) => Vec::from_iter(self.outcomes.get(best)),
            Some((_, Standing::Depends(_) | Standing::Clear(_))) => self.winners(),
            Some((_, Standing::Tie(_))) | None => Vec::new(),
        }
    }

    /// The outcomes that are not clearly worse than the best, which comes first.
    fn winners(&self) -> Vec<&Outcome> {
        let winners = self.experiment.ranking.winners.iter();
        winners.filter_map(|index| self.outcomes.get(*index)).collect()
    }

    /// The conclusion with its reason, the worse side, and the index of the outcome that has failed. `None` if none recovers.
    fn judged(&self) -> Option<(Answer, Worse, Option<usize>)> {
        let (index, standing) = self.experiment.standing()?;
        let (best, outcome) = (self.outcomes.get(index)?, |index: usize| self.outcomes.get(index));
        let worse =
            |index: usize| Some(Worse::Side(self.experiment.table.columns.get(index)?.side?));
        Some(match standing {
            Standing::Failure(failed) => {
                let rival = self.experiment.rival(&[index]).and_then(outcome);
                (self.failure(best, outcome(failed)?, rival), worse(failed)?, Some(failed))
            }
            Standing::Depends(rival) => (self.depends(best, outcome(rival)?), Worse::Unknown, None),
            Standing::Clear(worst) => (self.contrast(best, outcome(worst)?), worse(worst)?, None),
            Standing::Tie(worst) => (self.tie(best, outcome(worst)?), Worse::Neither, None),
        })
    }

    /// What the comparison means for the consumers.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let none =
            || (Answer::new(Tone::Error, keys::DEPLOYMENT_ANSWER_NONE), Worse::Unknown, None);
        let (mut answer, worse, failure) = self.judged().unwrap_or_else(none);
        let mut unrecovered = self.outcomes.iter().enumerate().collect::<Vec<_>>();
        unrecovered.retain(|(index, outcome)| !outcome.recovered && Some(*index) != failure);
        let failure = failure.and_then(|index| self.outcomes.get(index));
        answer.worse = Some(worse);
        answer.release = (self.deployment.flavor == Flavor::Kaas).then(Version::default);
        let warning = |outcome| verdict::warning(&self.deployment, outcome);
        let reasons = match failure.and_then(warning) {
            Some(warning) => [Some(warning), self.turning_point()],
            None => [self.turning_point(), answer.reason],
        };
        answer.reason = reasons.into_iter().flatten().reduce(then);
        answer.limits.extend(unrecovered.into_iter().filter_map(|(_, outcome)| warning(outcome)));
        let is_cooperative = |run: &Outcome| {
            run.recovered && run.protocol == RebalanceProtocol::Cooperative && run.rebalances > 0
        };
        if self.options().manual_commits && self.outcomes.iter().any(is_cooperative) {
            answer.limits.push(keys::DEPLOYMENT_FAILED_COMMITS.into());
        }
        answer.costs = self.costs();
        answer.notes = self.assumptions.clone();
        answer.notes.extend(self.has_records().then(|| {
            Message::new(keys::DEPLOYMENT_REPEATS)
                .with("interval", AUTO_COMMIT_MS)
                .with("produced", self.deployment.workload.produced)
                .with("processed", self.deployment.workload.processed)
        }));
        answer
    }

    fn failure(&self, best: &Outcome, failed: &Outcome, rival: Option<&Outcome>) -> Answer {
        let conclusion = Message::new(keys::DEPLOYMENT_ANSWER_FAILS)
            .with("worst", vec![failed.name()])
            .with("best", vec![best.name()])
            .with("least", vec![self.mean_pause(best).text]);
        let limit = rival.map(|rival| with_rival(keys::DEPLOYMENT_OTHERWISE.into(), rival));
        Answer { limits: Vec::from_iter(limit), ..Answer::new(Tone::Warning, conclusion) }
    }

    fn contrast(&self, best: &Outcome, worst: &Outcome) -> Answer {
        // The default takes no time to take over a partition, which few applications match.
        let key = if self.turn.is_some() && self.deployment.assign_ms == 0 {
            keys::DEPLOYMENT_ANSWER_STATELESS
        } else if self.winners().iter().any(|other| other.protocol != best.protocol) {
            keys::DEPLOYMENT_ANSWER_SHARED
        } else {
            keys::DEPLOYMENT_ANSWER
        };
        let conclusion = self
            .naming_winners(key, best)
            .with("worst", vec![worst.name()])
            .with("most", vec![self.mean_pause(worst).text]);
        neutral(conclusion, self.why_worst(worst))
    }

    fn depends(&self, best: &Outcome, rival: &Outcome) -> Answer {
        let conclusion = self.naming_winners(keys::DEPLOYMENT_ANSWER_DEPENDS, best);
        let with_equal_batches = match self.options().poll_variation_percent {
            0 => best,
            _ => rival,
        };
        let reason = match with_equal_batches.protocol {
            RebalanceProtocol::Eager => keys::DEPLOYMENT_WHY_IN_STEP,
            _ => keys::DEPLOYMENT_WHY_CLOSE,
        };
        neutral(with_rival(conclusion, rival), reason)
    }

    /// Names the winners, and the range of their pauses.
    fn naming_winners(&self, key: Key, best: &Outcome) -> Message {
        let ranked = self.winners();
        let least = self.mean_pause(best).text;
        let range = match ranked.last() {
            Some(last) if !self.pause_equally(best, last) => Message::new(keys::DEPLOYMENT_BETWEEN)
                .with("least", vec![least])
                .with("most", vec![self.mean_pause(last).text]),
            _ => least,
        };
        let conclusion = Message::new(key).with("best", Vec::from_iter(names(&ranked)));
        conclusion.with("least", vec![range])
    }

    fn tie(&self, best: &Outcome, worst: &Outcome) -> Answer {
        let key = if self.pause_equally(best, worst) {
            keys::DEPLOYMENT_ANSWER_EQUAL
        } else {
            keys::DEPLOYMENT_ANSWER_CLOSE
        };
        let conclusion = Message::new(key)
            .with("least", vec![self.mean_pause(best).text])
            .with("most", vec![self.mean_pause(worst).text]);
        let reason = match best.rebalances + worst.rebalances {
            0 => keys::DEPLOYMENT_WHY_STATIC,
            _ => keys::DEPLOYMENT_WHY_CLOSE,
        };
        neutral(conclusion, reason)
    }

    fn why_worst(&self, worst: &Outcome) -> Message {
        let deployment = &self.deployment;
        // A static member that restarts replaces its old membership, except in kaas.
        // Any other consumer that stops without leaving stays a member until its session expires.
        let lingers = if worst.static_members {
            deployment.surge || deployment.flavor == Flavor::Kaas
        } else {
            deployment.kill
        };
        let next_join_ms =
            if deployment.surge { deployment.pause_ms } else { deployment.downtime_ms };
        let delays_join = lingers && next_join_ms < deployment.session_timeout_ms;
        let has_both = deployment.compare_static;
        Message::new(match worst.protocol {
            _ if worst.rebalances == 0 => keys::DEPLOYMENT_WHY_STATIC,
            RebalanceProtocol::Eager if delays_join => keys::DEPLOYMENT_WHY_EAGER_WAITS,
            RebalanceProtocol::Cooperative if delays_join => keys::DEPLOYMENT_WHY_COOPERATIVE_WAITS,
            _ if has_both && worst.static_members && !deployment.kill => {
                keys::DEPLOYMENT_WHY_STATIC
            }
            RebalanceProtocol::Eager => keys::DEPLOYMENT_WHY_EAGER,
            RebalanceProtocol::Cooperative => keys::DEPLOYMENT_WHY_COOPERATIVE,
            RebalanceProtocol::Consumer => keys::DEPLOYMENT_WHY_CONSUMER,
        })
    }

    /// States how long `onPartitionsAssigned` would have to take per partition for another protocol to win.
    fn turning_point(&self) -> Option<Message> {
        let turn = self.turn?;
        let (key, winner, loser) = if self.deployment.assign_ms < turn.assign_ms {
            (keys::DEPLOYMENT_TURN_ABOVE, turn.above, turn.below)
        } else {
            (keys::DEPLOYMENT_TURN_BELOW, turn.below, turn.above)
        };
        let limit = Message::new(key)
            .with("ms", turn.assign_ms)
            .with("winner", vec![name(winner, false)])
            .with("loser", vec![name(loser, false)]);
        Some(limit)
    }

    fn costs(&self) -> Costs {
        let mut costs = self.experiment.table.costs([]);
        let mut row = |metric, amount: &dyn Fn(&Outcome) -> Amount| {
            let cell = |outcome: &Outcome| {
                if outcome.recovered {
                    amount(outcome)
                } else {
                    Amount::worded(None, keys::DEPLOYMENT_FAILED)
                }
            };
            let is_shown =
                matches!(metric, Metric::MeanPause | Metric::LongestPause | Metric::Repeated);
            costs.record(is_shown, metric, self.outcomes.iter().map(cell));
        };
        row(Metric::MeanPause, &|run| self.mean_pause(run));
        row(Metric::LongestPause, &|run| {
            let history = [(GROUP.into(), run.ownership())].into_iter();
            let trace = Trace {
                disruption: Disruption::of_histories(
                    &run.history.log,
                    self.deployment.settling_ms(),
                    history,
                ),
                ..Trace::default()
            };
            let longest =
                Metric::LongestPause.of(&trace).filter(|own| !own.amount().is_lower_bound);
            longest.map_or_else(Amount::unknown, |own| pause(own.value))
        });
        if self.has_records() {
            row(Metric::Repeated, &|run| {
                run.repeated_records.map_or_else(Amount::unknown, Amount::count)
            });
        }
        row(Metric::Unconsumed, &|run| Amount::count(run.unconsumed_seconds()));
        row(Metric::UnconsumedRange, &|run| {
            let range = run.unconsumed_range();
            Amount::range(range, value::name(&range.map(grouped).join("-")))
        });
        row(Metric::Rebalances, &|run| Amount::count(run.rebalances));
        row(Metric::RevokedPartitions, &|run| Amount::count(run.revoked));
        row(Metric::MovedPartitions, &|run| Amount::count(run.moved));
        costs
    }

    fn has_records(&self) -> bool {
        self.deployment.workload.produced > 0 && !self.options().manual_commits
    }

    /// The unconsumed time of the average partition, over all restarts.
    fn mean_pause_ms(&self, outcome: &Outcome) -> Millis {
        outcome.unconsumed_ms / Millis::from(self.deployment.partitions.max(1))
    }

    /// The amount that the conclusion states for an outcome.
    #[must_use]
    pub fn mean_pause(&self, outcome: &Outcome) -> Amount {
        pause(self.mean_pause_ms(outcome))
    }

    /// Whether the mean pauses are equal after rounding.
    fn pause_equally(&self, one: &Outcome, other: &Outcome) -> bool {
        rounded_seconds(self.mean_pause_ms(one)) == rounded_seconds(self.mean_pause_ms(other))
    }
}

impl Outcome {
    fn name(&self) -> Message {
        name(self.protocol, self.static_members)
    }
}

fn neutral(conclusion: Message, reason: impl Into<Message>) -> Answer {
    Answer { reason: Some(reason.into()), ..Answer::new(Tone::Neutral, conclusion) }
}

/// Names runs that tie. If they are all protocols of one membership, it names the membership.
fn names(runs: &[&Outcome]) -> Option<Message> {
    let is_static = runs.first()?.static_members;
    if runs.len() == RebalanceProtocol::ALL.len()
        && runs.iter().all(|run| run.static_members == is_static)
    {
        let membership = verdict::membership(is_static);
        return Some(Message::new(keys::DEPLOYMENT_MEMBERSHIP).with("membership", membership));
    }
    runs.iter().map(|run| run.name()).reduce(|one, other| {
        let either = Message::new(keys::DEPLOYMENT_EITHER).with("one", vec![one]);
        either.with("other", vec![other])
    })
}

/// Names the best run with other batches, and the variation of both.
fn with_rival(message: Message, rival: &Outcome) -> Message {
    let condition = |percent: u32| match percent {
        0 => keys::DEPLOYMENT_IF_EQUAL.into(),
        _ => Message::new(keys::DEPLOYMENT_IF_VARYING).with("percent", percent),
    };
    let percent = rival.history.options.poll_variation_percent;
    message
        .with("assumed", vec![condition(percent)])
        .with("otherwise", vec![condition(opposite_variation(percent))])
        .with("other", vec![rival.name()])
}

fn name(protocol: RebalanceProtocol, is_static: bool) -> Message {
    Message::new(keys::DEPLOYMENT_RUN)
        .with("protocol", protocol.as_str())
        .with("membership", verdict::membership(is_static))
}

/// Seconds in every column, with a decimal where whole ones would hide a difference.
fn rounded_seconds(ms: Millis) -> String {
    match ms {
        1..9_950 => duration::tenths(ms),
        _ => grouped(duration::seconds(ms)),
    }
}

fn pause(ms: Millis) -> Amount {
    let text = Message::new(keys::DEPLOYMENT_SECONDS).with("seconds", rounded_seconds(ms));
    Amount::worded(Some(ms), text)
}
