//! The answer to a deployment: why the worst protocol pauses partitions for longest, and the costs of each.

use crate::narrator::Narration;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_scenario::Flavor;

use super::script::AUTO_COMMIT_MS;
use super::{DeploymentComparison, GROUP, Outcome, RebalanceProtocol, verdict};
use crate::answer::{Amount, Answer, Costs, Metric, Tone, value};
use crate::experiment::{ConsumerExperiment, Trace};
use crate::keys;
use crate::ownership::disruption::Disruption;

impl DeploymentComparison {
    /// The outcomes that are not clearly worse than the best. It is empty if no outcome is clearly better than another.
    #[must_use]
    pub fn best_outcomes(&self) -> Vec<&Outcome> {
        let ConsumerExperiment { table, ranking, .. } = &self.experiment;
        let winners = ranking.winners.iter().filter(|_| ConsumerExperiment::has_winner(table));
        winners.filter_map(|index| self.outcomes.get(*index)).collect()
    }

    /// What the comparison means for the consumers.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let (subject, percent) =
            (keys::DEPLOYMENT_SUBJECT.into(), self.options().poll_variation_percent);
        let (mut answer, Narration { finding, .. }) = self.experiment.answer(
            subject,
            percent,
            self.deployment.assign_ms..=self.deployment.assign_ms,
        );
        let worst = finding.and_then(|finding| self.outcomes.get(finding.worse));
        let warning = |outcome| verdict::warning(&self.deployment, outcome);
        let recovered = self.outcomes.iter().filter(|outcome| outcome.recovered);
        answer.tone = match worst {
            _ if recovered.clone().next().is_none() => Tone::Error,
            Some(worst) if !worst.recovered => Tone::Warning,
            _ => Tone::Neutral,
        };
        answer.reason = worst.and_then(warning).or(answer.reason).or_else(|| match worst {
            Some(worst) => Some(self.why_worst(worst)),
            None => Some(match recovered.map(|outcome| outcome.rebalances).max()? {
                0 => keys::DEPLOYMENT_WHY_STATIC.into(),
                _ => keys::DEPLOYMENT_WHY_CLOSE.into(),
            }),
        });
        answer.release = (self.deployment.flavor == Flavor::Kaas).then(Version::default);
        let others = self.outcomes.iter().filter(|outcome| Some(*outcome) != worst);
        answer.limits.extend(others.filter_map(warning));
        let is_cooperative = |run: &Outcome| {
            run.recovered && run.protocol == RebalanceProtocol::Cooperative && run.rebalances > 0
        };
        if self.options().manual_commits && self.outcomes.iter().any(is_cooperative) {
            answer.limits.push(keys::DEPLOYMENT_FAILED_COMMITS.into());
        }
        answer.costs = self.costs();
        answer.notes.extend(self.assumptions.clone());
        answer.notes.extend(self.has_records().then(|| {
            Message::new(keys::DEPLOYMENT_REPEATS)
                .with("interval", AUTO_COMMIT_MS)
                .with("produced", self.deployment.workload.produced)
                .with("processed", self.deployment.workload.processed)
        }));
        answer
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
            longest.map_or_else(Amount::unknown, |own| Amount::seconds(own.value))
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
    #[must_use]
    pub fn mean_pause(&self, outcome: &Outcome) -> Amount {
        Amount::seconds(outcome.unconsumed_ms / Millis::from(self.deployment.partitions.max(1)))
    }
}
