//! In which system consumers fare worse, and why.

use orrery_analysis::answer::{Answer, Metric, Tone, sentence, then, value};
use orrery_model::base::duration::{self, seconds};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;

use super::account::Account;
use super::harm::{Harm, Row};
use super::scope::Scope;
use super::words::{sentences, time, title};
use crate::{Difference, Milestone, Session, keys};

/// Times that differ by no more than this part of the longer one count as level.
const NOISE_DIVISOR: u64 = 10;

/// The worst effect in which the systems differ.
struct Verdict<'a> {
    worse: &'a Account,
    better: &'a Account,
    /// `None` if only the time without a coordinator differs.
    harm: Option<Harm>,
}

impl Session {
    /// The answer, and a summary of each system.
    pub(super) fn comparison(
        &self,
        scope: &Scope,
        both: [&Account; 2],
    ) -> (Answer, Vec<Option<Message>>) {
        let [kaas, _] = both;
        let obstacle = both.into_iter().find_map(obstacle);
        let is_comparable = obstacle.is_none() && both.iter().all(|own| own.is_measured);
        let has_costs = is_comparable && both.iter().any(|own| own.has_costs());
        let verdict = Verdict::of(both).filter(|_| is_comparable);
        let difference = (!kaas.is_series
            && self.timeline.baseline(self.actions_started()) <= scope.first)
            .then(|| {
                self.first_difference()
                    .map_or(keys::OUTCOME_NO_DIFFERENCE.into(), |first| {
                        Message::new(keys::OUTCOME_FIRST_DIFFERENCE)
                            .with("text", vec![first.sentence()])
                    })
            });
        let (tone, effect, reason) = match (obstacle, &verdict) {
            (Some((effect, reason)), _) => (Tone::Warning, Some(effect), reason),
            (_, Some(verdict)) => (
                Harm::tone(verdict.harm),
                Some(verdict.clause()),
                verdict.reason(),
            ),
            _ if has_costs => {
                let harm = kaas.harms.worst();
                let reason = harm.and_then(|harm| kaas.why(harm));
                (Harm::tone(harm), Some(keys::OUTCOME_LEVEL.into()), reason)
            }
            _ => (Tone::Neutral, None, None),
        };
        let mut answer = Answer::new(tone, title(kaas.subject.clone(), [effect, None]));
        let mut explanations = reason.into_iter().chain(difference);
        answer.reason = explanations.next();
        answer.notes.extend(explanations.chain(kaas.pace()));
        if has_costs {
            add_costs(&mut answer, both, verdict.as_ref());
            let [one, other] = both.map(|own| own.harms.amount(Harm::Repeated));
            if verdict.is_none() && one != other {
                answer.limits.push(keys::OUTCOME_REPEATS_VARY.into());
            }
            answer.limits.extend(left_out(both));
        }
        answer
            .limits
            .extend(both.into_iter().filter_map(Account::unapplied));
        for own in both {
            own.harms.qualify(&mut answer);
        }
        // The risk to offsets cannot change a conclusion against kaas.
        let is_kaas_worse =
            verdict.is_some_and(|verdict| verdict.worse.run.flavor() == Flavor::Kaas);
        let mut warning = kaas.offsets_warning();
        answer.limits.extend(warning.take_if(|_| !is_kaas_worse));
        answer.notes.extend(warning);
        let summaries = both.map(|own| summary(own, &answer)).into();
        (answer, summaries)
    }
}

/// Why one system's run says nothing about that system, as an effect and a reason.
fn obstacle(own: &Account) -> Option<(Message, Option<Message>)> {
    let (key, reason) = match (&own.outcome.skipped, own.harms.switched_off) {
        (Some(reason), _) => (keys::OUTCOME_SKIPPED_IN, Some(reason.clone())),
        (_, Some(_)) => (keys::OUTCOME_NO_FAILOVER_IN, own.why(Harm::NoCoordinator)),
        _ => (keys::OUTCOME_NO_FAILOVER_IN, Some(own.waited()?)),
    };
    Some((
        Message::new(key).with("system", own.run.flavor().name()),
        reason,
    ))
}

/// Adds the rows that matter in either system, except the one that the conclusion states.
fn add_costs(answer: &mut Answer, both: [&Account; 2], verdict: Option<&Verdict<'_>>) {
    answer.costs.columns = both.map(|own| value::name(own.run.flavor().name())).into();
    let stated = verdict.and_then(Verdict::stated_row);
    let [kaas, kafka] = both.map(Account::rows);
    let is_zero = |row: &Row| row.harm == Some(Harm::Skipped) && row.value == value::count(0);
    for one in kaas {
        let other = kafka.iter().find(|other| other.label == one.label);
        if let Some(other) = other.filter(|other| one.matters || other.matters)
            && Some(&one.label) != stated.as_ref()
            && !(is_zero(&one) && is_zero(other))
        {
            answer
                .costs
                .push(one.label, [one.value, other.value.clone()]);
        }
    }
}

/// What a comparison of brokers does not measure.
fn left_out(both: [&Account; 2]) -> Option<Message> {
    let [kaas, _] = both;
    let mut actions = kaas.outcome.earlier.iter().chain([&kaas.outcome.action]);
    match both.iter().any(|own| own.harms.disruption.is_some()) {
        true => actions
            .any(|kind| kind.changes_brokers())
            .then(|| keys::OUTCOME_ONLY_COORDINATION.into()),
        false => Some(keys::OUTCOME_NO_CONSUMERS.into()),
    }
}

/// What the answer leaves out about one system.
fn summary(own: &Account, answer: &Answer) -> Option<Message> {
    let unavailable = (own.outcome.unavailable > 0 && !own.is_measured)
        .then(|| own.harms.clause(Harm::NoCoordinator));
    let parts = match own.is_series {
        true => Vec::new(),
        false => vec![
            own.placement().or(unavailable.flatten()).map(sentence),
            own.empty_brokers().or_else(|| own.no_move()),
            own.election(),
            own.progress(),
            own.carried_on(),
        ],
    };
    sentences(parts.into_iter().filter(|part| *part != answer.reason))
}

impl<'a> Verdict<'a> {
    fn of([kaas, kafka]: [&'a Account; 2]) -> Option<Self> {
        let harms = Harm::ALL.into_iter().map(Some).chain([None]);
        let mut verdicts = harms.map(|harm| match amount(kaas, harm) > amount(kafka, harm) {
            true => Self {
                worse: kaas,
                better: kafka,
                harm,
            },
            false => Self {
                worse: kafka,
                better: kaas,
                harm,
            },
        });
        verdicts.find(|verdict| {
            let [most, least] = verdict.amounts();
            match verdict.harm {
                Some(harm) if harm.is_lasting() => most > least,
                // Where both repeat records, the time since the last commit decides how many.
                Some(Harm::Repeated) => most > 0 && least == 0,
                _ => most - least > most / NOISE_DIVISOR,
            }
        })
    }

    fn amounts(&self) -> [u64; 2] {
        [self.worse, self.better].map(|own| amount(own, self.harm))
    }

    /// The longest pause, if only the worse system has any.
    fn sole_pause(&self) -> Option<Millis> {
        let is_sole =
            self.harm == Some(Harm::Paused) && self.better.harms.amount(Harm::Paused) == 0;
        Some(
            self.worse
                .harms
                .disruption
                .as_ref()
                .filter(|_| is_sole)?
                .longest_ms(),
        )
    }

    fn clause(&self) -> Message {
        if let Some(longest) = self.sole_pause() {
            return Message::new(keys::OUTCOME_PAUSES_ONLY_IN)
                .with("system", self.worse.run.flavor().name())
                .with("other", self.better.run.flavor().name())
                .with("time", vec![time(longest)]);
        }
        let [most, least] = match self.harm {
            Some(_) => self.amounts().map(value::count),
            None => [self.worse, self.better].map(|own| time(own.outage_ms)),
        };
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
            .flat_map(|own| &own.harms.disruption);
        both.any(|own| own.stalled_ms > 0)
    }

    fn stated_row(&self) -> Option<Message> {
        Some(match self.harm {
            Some(Harm::Skipped) => Metric::Skipped.into(),
            Some(Harm::Paused) if self.sole_pause().is_some() => Metric::LongestPause.into(),
            Some(Harm::Paused) if !self.has_stalls() => Metric::Unconsumed.into(),
            Some(Harm::Repeated) => Metric::Repeated.into(),
            None => keys::OUTCOME_COST_OUTAGE.into(),
            _ => return None,
        })
    }

    fn reason(&self) -> Option<Message> {
        let Some(harm) = self.harm else {
            let system = self.worse.run.flavor().as_str();
            let usual = Message::new(keys::OUTCOME_WHY_OUTAGE).with("system", system);
            return self.worse.election().or(Some(usual));
        };
        let reason = self.worse.why(harm)?;
        Some(
            match reason.key == keys::OUTCOME_WHY_REJOIN_KAAS && self.worse.moves > 0 {
                true => keys::OUTCOME_WHY_KAAS_WORSE.into(),
                false => reason,
            },
        )
    }
}

/// The amount of a harm, or else the longest time without a coordinator. Times are in whole seconds.
fn amount(own: &Account, harm: Option<Harm>) -> u64 {
    match harm {
        Some(Harm::Paused) => seconds(own.harms.amount(Harm::Paused)),
        Some(harm) => own.harms.amount(harm),
        None => seconds(own.outage_ms),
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
