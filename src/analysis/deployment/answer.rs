//! The answer to a deployment: how long partitions pause under the worst and the best protocol.
//!
//! Protocols are ranked by their median unconsumed time. The conclusion divides it by the number of
//! partitions, which gives a duration and keeps the order.

use orrery_model::base::duration;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::ErrorCode;
use orrery_scenario::Flavor;

use super::script::AUTO_COMMIT_MS;
use super::{DeploymentComparison, Outcome, RebalanceProtocol, batches, verdict};
use crate::answer::{Answer, Costs, Metric, Tone, value};
use crate::keys;
use crate::ownership::{Consumption, interruption};

impl DeploymentComparison {
    /// What the comparison means for the consumers.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self) -> Answer {
        let mut ranked = Vec::from_iter(self.outcomes.iter().filter(|own| own.recovered));
        ranked.sort_by_key(|own| own.unconsumed_ms);
        // A protocol that the brokers do not offer is no choice, and so not the worst one.
        let failure = self.outcomes.iter().find(|own| {
            !own.recovered && own.error != Some(ErrorCode::UnsupportedVersion.as_str())
        });
        let mut answer = match (ranked.first().zip(ranked.last()), failure) {
            (None, _) => Answer::new(Tone::Error, keys::DEPLOYMENT_ANSWER_NONE),
            (Some((best, _)), Some(failed)) => Answer::new(
                Tone::Warning,
                Message::new(keys::DEPLOYMENT_ANSWER_FAILS)
                    .with("worst", vec![failed.name()])
                    .with("best", vec![best.name()])
                    .with("least", vec![self.mean_pause(best)]),
            ),
            (Some((best, worst)), None) if is_clearly_better(best, worst) => {
                self.contrast(best, worst, &ranked)
            }
            (Some((best, worst)), None) => self.tie(best, worst),
        };
        if let Some(failed) = failure {
            answer.reason = verdict::warning(&self.deployment, failed);
            let best = ranked.get(..1).unwrap_or_default();
            (answer.limits).extend(batches::overtaker(best, &ranked).map(otherwise));
        }
        let others = self
            .warnings
            .iter()
            .filter(|own| Some(*own) != answer.reason.as_ref());
        answer.limits.extend(others.cloned());
        answer.limits.extend(self.turn_limit());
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

    fn contrast(&self, best: &Outcome, worst: &Outcome, ranked: &[&Outcome]) -> Answer {
        let close = ranked
            .iter()
            .skip(1)
            .filter(|next| !is_clearly_better(best, next));
        let other = batches::overtaker(&[best], ranked);
        let close = close
            .copied()
            .filter(|next| other.is_none_or(|other| !std::ptr::eq(*next, other)));
        let winners = Vec::from_iter([best].into_iter().chain(close));
        let least = self.mean_pause(best);
        let least = match winners.last().map(|last| self.mean_pause(last)) {
            Some(most) if most != least => Message::new(keys::DEPLOYMENT_BETWEEN)
                .with("least", vec![least])
                .with("most", vec![most]),
            _ => least,
        };
        let named = |key| {
            let conclusion = Message::new(key).with("best", Vec::from_iter(names(&winners)));
            conclusion.with("least", vec![least])
        };
        if let Some(other) = other {
            return self.depends(named(keys::DEPLOYMENT_ANSWER_DEPENDS), best, other);
        }
        // The default takes no time to take over a partition, which few applications match.
        let key = match self.turn.is_some() && self.deployment.assign_ms == 0 {
            true => keys::DEPLOYMENT_ANSWER_STATELESS,
            false => keys::DEPLOYMENT_ANSWER,
        };
        let conclusion = named(key)
            .with("worst", vec![worst.name()])
            .with("most", vec![self.mean_pause(worst)]);
        Answer {
            reason: Some(self.why_worst(worst)),
            ..Answer::new(Tone::Neutral, conclusion)
        }
    }

    /// `best` wins with the assumed batches, and `other` with those of the other end.
    fn depends(&self, conclusion: Message, best: &Outcome, other: &Outcome) -> Answer {
        let [assumed, otherwise] = batches::conditions(best);
        let conclusion = conclusion
            .with("assumed", assumed)
            .with("otherwise", otherwise)
            .with("other", vec![other.name()]);
        let with_equal_batches = match self.options().poll_variation_percent {
            0 => best,
            _ => other,
        };
        Answer {
            reason: Some(Message::new(
                match with_equal_batches.protocol == RebalanceProtocol::Eager {
                    true => keys::DEPLOYMENT_WHY_IN_STEP,
                    false => keys::DEPLOYMENT_WHY_CLOSE,
                },
            )),
            ..Answer::new(Tone::Neutral, conclusion)
        }
    }

    fn tie(&self, best: &Outcome, worst: &Outcome) -> Answer {
        let [least, most] = [best, worst].map(|own| self.mean_pause(own));
        let key = match least == most {
            true => keys::DEPLOYMENT_ANSWER_EQUAL,
            false => keys::DEPLOYMENT_ANSWER_CLOSE,
        };
        let conclusion = Message::new(key)
            .with("least", vec![least])
            .with("most", vec![most]);
        Answer {
            reason: Some(Message::new(match best.rebalances + worst.rebalances {
                0 => keys::DEPLOYMENT_WHY_STATIC,
                _ => keys::DEPLOYMENT_WHY_CLOSE,
            })),
            ..Answer::new(Tone::Neutral, conclusion)
        }
    }

    fn why_worst(&self, worst: &Outcome) -> Message {
        let deployment = &self.deployment;
        // A static member that restarts takes its own place, except in kaas. Any other that does not leave stays a member.
        let lingers = match worst.static_members {
            true => deployment.surge || deployment.flavor == Flavor::Kaas,
            false => deployment.kill,
        };
        let next_join_ms = match deployment.surge {
            true => deployment.pause_ms,
            false => deployment.downtime_ms,
        };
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

    /// The time to take over a partition at which the ranking is another than the simulated one.
    fn turn_limit(&self) -> Option<Message> {
        let turn = self.turn?;
        let (key, winner, loser) = match self.deployment.assign_ms < turn.assign_ms {
            true => (keys::DEPLOYMENT_TURN_ABOVE, turn.above, turn.below),
            false => (keys::DEPLOYMENT_TURN_BELOW, turn.below, turn.above),
        };
        let limit = Message::new(key)
            .with("ms", turn.assign_ms)
            .with("winner", vec![name(winner, false)])
            .with("loser", vec![name(loser, false)]);
        Some(limit)
    }

    fn costs(&self) -> Costs {
        let mut costs = Costs {
            columns: self.outcomes.iter().map(Outcome::title).collect(),
            rows: Vec::new(),
        };
        let mut row = |label: Message, of: &dyn Fn(&Outcome) -> Option<Message>| {
            let cell = |outcome: &Outcome| match outcome.recovered {
                true => of(outcome).unwrap_or_else(value::unknown),
                false => Message::new(keys::DEPLOYMENT_FAILED),
            };
            costs.push(label, self.outcomes.iter().map(cell));
        };
        row(keys::DEPLOYMENT_MEAN_PAUSE.into(), &|own| {
            Some(self.mean_pause(own))
        });
        row(Metric::LongestPause.into(), &|own| {
            let is_unconsumed = |what| what == Consumption::Unconsumed;
            interruption::longest_ms(&own.ownership(), is_unconsumed).map(pause)
        });
        if self.has_records() {
            row(Metric::Repeated.into(), &|own| {
                own.repeated_records().map(value::count)
            });
        }
        row(Metric::Unconsumed.into(), &|own| {
            Some(value::count(own.unconsumed_seconds()))
        });
        row(keys::DEPLOYMENT_SPREAD.into(), &|own| {
            Some(value::name(&own.unconsumed_range().map(grouped).join("-")))
        });
        row(Metric::Rebalances.into(), &|own| {
            Some(value::count(own.rebalances))
        });
        row(keys::DEPLOYMENT_REVOKED.into(), &|own| {
            Some(value::count(own.revoked))
        });
        row(keys::DEPLOYMENT_MOVED.into(), &|own| {
            Some(value::count(own.moved))
        });
        costs
    }

    fn has_records(&self) -> bool {
        self.deployment.workload.produced > 0 && !self.options().manual_commits
    }

    /// The unconsumed time of the average partition, over all restarts.
    fn mean_pause(&self, outcome: &Outcome) -> Message {
        pause(outcome.unconsumed_ms / Millis::from(self.deployment.partitions.max(1)))
    }
}

impl Outcome {
    fn name(&self) -> Message {
        name(self.protocol, self.static_members)
    }
}

/// Names runs that tie, and all protocols of one membership as that.
fn names(runs: &[&Outcome]) -> Option<Message> {
    let is_static = runs.first()?.static_members;
    if runs.len() == RebalanceProtocol::ALL.len()
        && runs.iter().all(|own| own.static_members == is_static)
    {
        let membership = verdict::membership(is_static);
        return Some(Message::new(keys::DEPLOYMENT_MEMBERSHIP).with("membership", membership));
    }
    runs.iter().map(|own| own.name()).reduce(|one, other| {
        let either = Message::new(keys::DEPLOYMENT_EITHER).with("one", vec![one]);
        either.with("other", vec![other])
    })
}

/// Names the best run at the other end of the variation of batches.
fn otherwise(other: &Outcome) -> Message {
    let [assumed, otherwise] = batches::conditions(other);
    let limit = Message::new(keys::DEPLOYMENT_OTHERWISE)
        .with("assumed", assumed)
        .with("otherwise", otherwise);
    limit.with("other", vec![other.name()])
}

fn name(protocol: RebalanceProtocol, is_static: bool) -> Message {
    Message::new(keys::DEPLOYMENT_RUN)
        .with("protocol", protocol.as_str())
        .with("membership", verdict::membership(is_static))
}

/// Whether the whole range of `one` lies below that of `other`. Without a rebalance, the protocol
/// plays no part.
const fn is_clearly_better(one: &Outcome, other: &Outcome) -> bool {
    let ([_, high], [low, _]) = (one.unconsumed_range(), other.unconsumed_range());
    high < low && one.rebalances + other.rebalances > 0
}

/// Seconds in every column, with a decimal where whole ones would hide a difference.
fn pause(ms: Millis) -> Message {
    let seconds = match ms {
        1..9_950 => duration::tenths(ms),
        _ => grouped(duration::seconds(ms)),
    };
    Message::new(keys::DEPLOYMENT_SECONDS).with("seconds", seconds)
}
