//! In which system consumers fare worse, and why.

use orrery_measure::answer::{Answer, Costs, Metric, Side, Tone, Worse, sentence, then, value};
use orrery_measure::experiment::{Column, Table, rest};
use orrery_model::base::duration::{self, seconds};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;

use super::brief::{Brief, main_differences};
use super::explanation::{Explanation, Wait};
use super::harm::{COUNTS, Harm, Row};
use super::limit::{Limit, qualify};
use super::run_summary::RunSummary;
use super::scope::Scope;
use super::words::{clauses, sentences, time, title};
use crate::{Difference, Milestone, Session, keys};

/// The worst effect in which the systems differ.
struct WorstDifference<'a> {
    worse: &'a RunSummary,
    better: &'a RunSummary,
    /// `None` if only the time without a coordinator differs.
    harm: Option<Harm>,
}

impl Session {
    /// The answer, its brief form, and a summary of each system.
    pub(super) fn comparison(
        &self,
        scope: &Scope,
        both: [&RunSummary; 2],
    ) -> (Answer, Option<Brief>, Vec<Option<Message>>) {
        let [kaas, kafka] = both;
        let obstacle = both.into_iter().find_map(obstacle);
        let is_comparable = obstacle.is_none() && kaas.is_measured && kafka.is_measured;
        let has_costs = is_comparable && (kaas.has_costs() || kafka.has_costs());
        let table = Table::from_iter(both.map(|own| {
            let flavor = own.run.flavor();
            Column::of(value::name(flavor.name()), Side::System(flavor), own.trace())
        }));
        let restless = both.into_iter().find(|own| !rest::has_committed(own.run.before()));
        let difference =
            WorstDifference::of(&table, both, restless.is_none()).filter(|_| is_comparable);
        let (harm, effect, explanation) = match &difference {
            Some(difference) => (difference.harm, Some(difference.clause()), difference.reason()),
            None if has_costs => {
                let harm = kaas.harms.worst();
                let explanation = harm.and_then(|harm| kaas.why(harm));
                (harm, Some(keys::OUTCOME_LEVEL.into()), explanation)
            }
            None => (None, None, None),
        };
        let had_no_broker = is_comparable && (kaas.had_no_broker || kafka.had_no_broker);
        let explanation = had_no_broker.then_some(Explanation::NoBroker).or(explanation);
        let summaries = both.map(|run_summary| summary(run_summary, explanation.as_ref()));
        let explained = difference.as_ref().map_or(kaas, |difference| difference.worse);
        let (tone, effect, reason) = match obstacle {
            Some((effect, reason)) => (Tone::Warning, Some(effect), Some(reason)),
            None => (Harm::tone(harm), effect, explanation.map(|why| explained.say(why))),
        };
        let effects = [had_no_broker.then(|| keys::OUTCOME_ALL_DOWN.into()), effect];
        let mut answer = Answer::new(tone, title(kaas.subject.clone(), effects.clone()));
        answer.worse = Some(match &difference {
            Some(difference) => Worse::Side(Side::System(difference.worse.run.flavor())),
            None if has_costs => Worse::Neither,
            None => Worse::Unknown,
        });
        let is_one_action =
            !kaas.is_series && self.timeline.baseline(self.actions_started()) <= scope.first;
        // The first difference needs the action's end, which playback has not restored yet.
        let divergence =
            (is_one_action && !self.is_playing()).then(|| match self.first_difference() {
                Some(first) => Message::new(keys::OUTCOME_FIRST_DIFFERENCE)
                    .with("text", vec![first.sentence()]),
                None => keys::OUTCOME_NO_DIFFERENCE.into(),
            });
        let mut reasons = reason.into_iter().chain(divergence);
        answer.reason = reasons.next();
        answer.notes.extend(reasons.chain(kaas.pace()));

        let mut limits = Vec::from_iter(kaas.unstorable_offsets());
        if has_costs {
            answer.costs =
                costs(&table, both, difference.as_ref().and_then(WorstDifference::stated_metric));
            answer.costs.scope = Some(kaas.coverage());
            let [one, other] = both.map(|run_summary| run_summary.harms.amount(Harm::Repeated));
            match restless.filter(|_| both.into_iter().any(has_lost_position)) {
                Some(own) => limits.push(Limit::NotCommitted(own.run.flavor())),
                None if difference.is_none() && one != other => limits.push(Limit::RepeatsVary),
                None => {}
            }
            limits.extend(left_out(both));
        }
        limits.extend(both.into_iter().filter_map(RunSummary::unapplied));
        qualify(
            &mut answer,
            limits,
            &both.map(|run_summary| (&run_summary.harms, Some(run_summary.run.flavor()))),
        );
        let brief = effects.into_iter().flatten().reduce(clauses).map(|conclusion| Brief {
            action: kaas.subject.clone(),
            conclusion,
            starts_with_name: !had_no_broker && difference.is_some(),
            costs: Vec::new(),
            differences: main_differences(&answer.costs),
            offsets_risk: kaas.brief_offsets_risk(),
            exposed_names: kaas.exposed_names(),
            limits: answer.limits.clone(),
        });
        answer.can_erase_offsets = kaas.can_erase_offsets();
        answer.limits.splice(..0, kaas.offsets_risk().map(Limit::message));
        answer.notes.extend(kaas.offsets_notes());
        (answer, brief, summaries.into())
    }
}

/// Why a run cannot be compared: the action was skipped, or no failover took place. Returns the
/// effect and its reason.
fn obstacle(run_summary: &RunSummary) -> Option<(Message, Message)> {
    let effect = |key| Message::new(key).with("system", run_summary.run.flavor().name());
    if let Some(error) = &run_summary.outcome.skipped {
        return Some((effect(keys::OUTCOME_SKIPPED_IN), error.clone()));
    }
    let reason = match run_summary.harms.switched_off {
        Some(off) => run_summary.say(Explanation::NoFailover(off)),
        None => run_summary.waited()?.message(),
    };
    Some((effect(keys::OUTCOME_NO_FAILOVER_IN), reason))
}

/// Whether consumers have skipped or repeated records.
fn has_lost_position(run_summary: &RunSummary) -> bool {
    run_summary.harms.amount(Harm::Skipped) + run_summary.harms.amount(Harm::Repeated) > 0
}

/// Shows the rows that matter in either system, except the one that the conclusion has `stated`.
fn costs(table: &Table, both @ [kaas, _]: [&RunSummary; 2], stated: Option<Metric>) -> Costs {
    let had_no_broker = both.iter().any(|run_summary| run_summary.had_no_broker);
    let is_shown = |metric| {
        let mut rows = table
            .columns
            .iter()
            .flat_map(|column| &column.runs)
            .map(|trace| Row::of(metric, trace));
        match metric {
            _ if Some(metric) == stated => false,
            Metric::Unconsumed | Metric::LongestPause if had_no_broker => false,
            Metric::Skipped if rows.clone().all(|row| row.amount.is_zero()) => false,
            _ => rows.any(|row| row.matters),
        }
    };
    table.costs(kaas.metrics().chain(COUNTS).map(|metric| (metric, is_shown(metric))))
}

/// What a comparison of brokers does not measure.
fn left_out([kaas, kafka]: [&RunSummary; 2]) -> Option<Limit> {
    if kaas.harms.disruption.is_none() && kafka.harms.disruption.is_none() {
        return Some(Limit::NoConsumers);
    }
    kaas.changes_brokers().then_some(Limit::OnlyCoordination)
}

/// What an answer with this `reason` leaves out about one system.
fn summary(run_summary: &RunSummary, reason: Option<&Explanation>) -> Option<Message> {
    if run_summary.is_series {
        return None;
    }
    let mut placement = run_summary.placement();
    if placement.is_none() && run_summary.outcome.unavailable > 0 && !run_summary.is_measured {
        placement = run_summary.harms.clause(Harm::NoCoordinator);
    }
    let facts = [
        run_summary.empty_brokers().or_else(|| run_summary.no_move()),
        run_summary.election(),
        run_summary.progress(),
        run_summary.carried_on(),
    ];
    let others = facts.into_iter().filter(|fact| fact.as_ref() != reason);
    let others = others.map(|fact| fact.map(|fact| run_summary.say(fact)));
    sentences([placement.map(sentence)].into_iter().chain(others))
}

impl<'a> WorstDifference<'a> {
    /// Records are compared only if the action found both systems at rest.
    fn of(table: &Table, [kaas, kafka]: [&'a RunSummary; 2], is_at_rest: bool) -> Option<Self> {
        let is_comparable = |harm: &Harm| match harm {
            Harm::Skipped | Harm::Repeated => is_at_rest,
            // While all brokers are down, even an assigned partition is not consumed.
            Harm::Paused => !kaas.had_no_broker && !kafka.had_no_broker,
            _ => true,
        };
        Harm::ALL.into_iter().filter(is_comparable).map(Some).chain([None]).find_map(|harm| {
            let metric = harm.map_or(Metric::LongestOutage, Harm::metric);
            let (better, worse) = match [[0, 1], [1, 0]]
                .map(|[one, other]| table.is_clearly_better(metric, one, other))
            {
                [true, _] => (kaas, kafka),
                [_, true] => (kafka, kaas),
                _ => return None,
            };
            Some(Self { worse, better, harm })
        })
    }

    /// The longest pause, if only the worse system has any.
    fn sole_pause(&self) -> Option<Millis> {
        let is_sole =
            self.harm == Some(Harm::Paused) && self.better.harms.amount(Harm::Paused) == 0;
        is_sole.then(|| self.worse.harms.longest_pause_ms())
    }

    fn clause(&self) -> Message {
        if let Some(longest) = self.sole_pause() {
            return Message::new(keys::OUTCOME_PAUSES_ONLY_IN)
                .with("system", self.worse.run.flavor().name())
                .with("other", self.better.run.flavor().name())
                .with("time", vec![time(longest)]);
        }
        let [most, least] = [self.worse, self.better].map(|run_summary| match self.harm {
            Some(Harm::Paused) => value::count(seconds(run_summary.harms.amount(Harm::Paused))),
            Some(harm) => value::count(run_summary.harms.amount(harm)),
            None => time(run_summary.outage_ms),
        });
        let harm = match self.harm {
            Some(Harm::OffsetsLost) => "lost",
            Some(Harm::Skipped) => "skipped",
            Some(Harm::Stopped) => "stopped",
            Some(Harm::NoCoordinator) => "unavailable",
            Some(Harm::StillPaused) => "left",
            Some(Harm::Paused) if self.has_stalls() => "unprocessed",
            Some(Harm::Paused) => "unconsumed",
            Some(Harm::Repeated) => "repeated",
            None => "outage",
        };
        Message::new(keys::OUTCOME_WORSE)
            .with("system", self.worse.run.flavor().name())
            .with("harm", harm)
            .with("most", vec![most])
            .with("least", vec![least])
    }

    fn has_stalls(&self) -> bool {
        let mut both = [self.worse, self.better]
            .into_iter()
            .flat_map(|run_summary| &run_summary.harms.disruption);
        both.any(|disruption| disruption.stalled_ms > 0)
    }

    /// The metric whose amounts the [clause](Self::clause) states.
    fn stated_metric(&self) -> Option<Metric> {
        Some(match self.harm {
            Some(Harm::Skipped) => Metric::Skipped,
            Some(Harm::Paused) if self.sole_pause().is_some() => Metric::LongestPause,
            Some(Harm::Paused) if !self.has_stalls() => Metric::Unconsumed,
            Some(Harm::Repeated) => Metric::Repeated,
            None => Metric::LongestOutage,
            _ => return None,
        })
    }

    fn reason(&self) -> Option<Explanation> {
        let is_spared = self.better.moves == 0 && self.better.outage_ms == 0;
        let spared = Explanation::Spared(self.better.run.flavor());
        let Some(harm) = self.harm else {
            if is_spared && self.worse.is_failover() {
                return Some(spared);
            }
            let usual = Explanation::FailoverDelay(self.worse.run.flavor());
            return self.worse.election().or(Some(usual));
        };
        Some(match self.worse.why(harm)? {
            Explanation::Waited(_, Wait::Rebuild) if is_spared => spared,
            Explanation::Waited(_, Wait::Rebuild) if self.worse.moves > 0 => {
                Explanation::MembersLostOnlyInKaas
            }
            other => other,
        })
    }
}

impl Difference {
    fn sentence(&self) -> Message {
        let event = match self.milestone {
            Milestone::Unsupported => return keys::OUTCOME_UNSUPPORTED.into(),
            Milestone::GroupsMoved => keys::OUTCOME_MILESTONE_MOVED.into(),
            Milestone::Rebalance => keys::OUTCOME_MILESTONE_REBALANCE.into(),
            Milestone::MemberRemoved => keys::OUTCOME_MILESTONE_REMOVED.into(),
            Milestone::ConsumersReading => keys::OUTCOME_MILESTONE_READING.into(),
            Milestone::ErrorResponse(error) => {
                Message::new(keys::OUTCOME_MILESTONE_ERROR).with("error", error)
            }
        };
        let only_in = |flavor: Flavor| {
            Message::new(keys::OUTCOME_ONLY_IN)
                .with("system", flavor.name())
                .with("other", flavor.other().name())
        };
        let first = match (self.kaas, self.kafka) {
            (Some(kaas), Some(kafka)) => Message::new(keys::OUTCOME_TIMES)
                .with("kaas", duration::tenths(kaas))
                .with("kafka", duration::tenths(kafka)),
            (Some(_), None) => only_in(Flavor::Kaas),
            (None, _) => only_in(Flavor::Kafka),
        }
        .with("event", vec![event]);
        match &self.next {
            Some(next) => then(
                first,
                Message::new(keys::OUTCOME_NEXT_DIFFERENCE).with("text", vec![next.sentence()]),
            ),
            None => first,
        }
    }
}
