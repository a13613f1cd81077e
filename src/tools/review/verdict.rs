//! The differences of a design in words, and the answer and the gate that follow from them.

use orrery_analysis::evidence::coverage::Coverage;
use orrery_analysis::judge::Gate;
use orrery_measure::answer::{Answer, Tone, sentence};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::OffsetsLoad;
use orrery_session::DesignChange;
use orrery_verify::offsets::situation::{Change, Severity, Situation};
use orrery_verify::sequence::design_name;

use crate::differences::{Entry, Side, Topic, headline};
use crate::facts::{Facts, Verdicts};
use crate::words::listed;
use crate::{Comparison, Event, Metric, keys};

/// One way in which a design differs from kaas, or a fault that it leaves.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    pub code: &'static str,
    /// The id of its situation, guarantee or event.
    pub subject: Option<&'static str>,
    pub side: Side,
    /// Those of several changes that cause it alone.
    pub causes: Vec<DesignChange>,
    pub cause: Option<Message>,
    pub sentence: Message,
}

impl Difference {
    /// The sentence with its cause.
    #[must_use]
    pub fn with_cause(&self) -> Message {
        self.cause.iter().fold(self.sentence.clone(), |text, cause| {
            Message::new(keys::REVIEW_WITH_CAUSE)
                .with("sentence", vec![text])
                .with("cause", vec![cause.clone()])
        })
    }
}

impl Facts<'_> {
    pub(crate) fn conclusion(&self) -> (Tone, Message) {
        if self.design.is_kaas() {
            return (Tone::Neutral, self.of_kaas());
        }
        let [gain, cost] = headline(&self.differences());
        let tone = match (gain, cost) {
            (None, Some(_)) => Tone::Error,
            (Some(_), Some(_)) => Tone::Warning,
            (Some((Topic::AllOffsets, _)), None) => Tone::Ok,
            (Some((Topic::Offsets(_), _)), None) => Tone::Warning,
            _ => Tone::Neutral,
        };
        let gain = gain.map(|entry| match entry.0.is_about_offsets() {
            true => self.repairs(),
            false => self.clause(entry),
        });
        let text = match (gain, cost) {
            (None, None) => keys::REVIEW_NO_DIFFERENCE.into(),
            (None, Some(cost)) => {
                Message::new(keys::REVIEW_ONLY_LOSS).with("loss", vec![self.clause(cost)])
            }
            (Some(gain), Some(cost)) => Message::new(keys::REVIEW_GAIN_BUT_LOSS)
                .with("gain", vec![gain])
                .with("loss", vec![self.clause(cost)]),
            (Some(gain), None) => gain,
        };
        (tone, text)
    }

    pub(crate) fn sentence(&self, entry: Entry) -> Message {
        match (entry, self.clause(entry)) {
            ((Topic::Guarantee(id), side), _) => {
                let mut verdicts = self.guarantees.iter().map(|Verdicts([kaas, _])| kaas);
                let guarantee =
                    verdicts.find(|own| own.invariant == id).map(|own| own.sentence.clone());
                let key = match side {
                    Side::Better => keys::REVIEW_NEWLY_KEPT,
                    Side::Worse => keys::REVIEW_NEWLY_BROKEN,
                    Side::Same | Side::Unknown => keys::REVIEW_BROKEN_IN_BOTH,
                };
                Message::new(key).with("guarantee", Vec::from_iter(guarantee))
            }
            ((_, Side::Better | Side::Unknown), clause) => sentence(clause),
            (_, clause) => {
                sentence(Message::new(keys::REVIEW_ONLY_LOSS).with("loss", vec![clause]))
            }
        }
    }

    /// A gain begins a sentence, and a loss continues one.
    pub(crate) fn clause(&self, (topic, side): Entry) -> Message {
        let either = |gain, loss| Message::new(if side == Side::Better { gain } else { loss });
        match topic {
            Topic::AllOffsets => either(keys::REVIEW_KEEPS_OFFSETS, keys::REVIEW_STILL_LOSES),
            Topic::Offsets(situation) => {
                let [_, own] = self.offsets;
                let condition = own.and_then(|own| own.outcome(situation)?.condition_of_loss());
                let key = match side {
                    Side::Better if condition.is_some() => keys::REVIEW_KEEPS_IF_EXCEPT,
                    Side::Better => keys::REVIEW_KEEPS_IF,
                    Side::Worse => keys::REVIEW_LOSES_IF,
                    Side::Same | Side::Unknown => keys::REVIEW_STILL_LOSES_IF,
                };
                Message::new(key)
                    .with("situation", vec![situation.clause()])
                    .with("condition", Vec::from_iter(condition))
            }
            Topic::Guarantee(_) => {
                let alike = self.differences().into_iter();
                let alike =
                    alike.filter(|other| matches!(other.0, Topic::Guarantee(_)) && other.1 == side);
                either(keys::REVIEW_GUARANTEES_GAINED, keys::REVIEW_GUARANTEES_LOST)
                    .with("count", u64_of(alike.count()))
            }
            Topic::Upgrade => keys::REVIEW_UPGRADE_LOSS.into(),
            Topic::Cost(measure, event) => {
                let start = either(keys::REVIEW_EVENT_FIRST, keys::REVIEW_EVENT_WITHIN);
                cost(start, event, measure, side)
            }
            Topic::ExtraReads => match self.design.design.offsets_load {
                OffsetsLoad::Always => keys::REVIEW_READS_ALWAYS.into(),
                _ => keys::REVIEW_READS_ONCE.into(),
            },
            Topic::RefusedCommits => keys::REVIEW_REFUSALS.into(),
        }
    }

    /// The number of situations in which kaas loses offsets.
    fn ways_to_lose(&self) -> u64 {
        let situations = Situation::ALL.into_iter();
        u64_of(situations.filter(|own| self.severities(*own)[0] != Severity::Kept).count())
    }

    /// How many of those the design repairs.
    pub(crate) fn repairs(&self) -> Message {
        let count = |wanted| u64_of(self.changes().filter(|(_, change)| *change == wanted).count());
        let name = match self.design.changes().as_slice() {
            [only] => Message::new(keys::REVIEW_CAUSE).with("name", vec![only.name()]),
            _ => keys::REVIEW_COLUMN_DESIGN.into(),
        };
        let key =
            if count(Change::Repaired) > 0 { keys::REVIEW_REPAIRS } else { keys::REVIEW_NARROWS };
        Message::new(key)
            .with("name", vec![name])
            .with("count", count(Change::Repaired))
            .with("partly", count(Change::Narrowed))
            .with("total", self.ways_to_lose())
    }

    fn of_kaas(&self) -> Message {
        let version = self.design.design.version.as_str();
        Message::new(keys::REVIEW_KAAS_LOSES)
            .with("version", version)
            .with("count", self.ways_to_lose())
    }
}

/// A cost as it continues a sentence. `None` for any other difference.
pub(crate) fn cost_clause(entry: Entry) -> Option<Message> {
    let (Topic::Cost(measure, event), side) = entry else {
        return None;
    };
    Some(cost(keys::REVIEW_EVENT_WITHIN.into(), event, measure, side))
}

/// `start` names the event.
fn cost(start: Message, event: Event, measure: Metric, side: Side) -> Message {
    let key = if side == Side::Better { keys::REVIEW_GAIN } else { keys::REVIEW_LOSS };
    Message::new(key)
        .with("event", vec![start.with("event", <&str>::from(event))])
        .with("measure", <&str>::from(measure))
}

impl Comparison {
    fn sentences(&self, side: Side) -> impl Iterator<Item = Message> {
        let own = self.differences.iter().filter(move |own| own.side == side);
        own.map(|own| own.sentence.clone())
    }

    /// A known cost that no comparison shows, which belongs beside the conclusion.
    #[must_use]
    pub fn reason(&self) -> Option<Message> {
        self.sentences(Side::Unknown).reduce(orrery_measure::answer::then)
    }

    /// What a picture that leaves the page must say about the design.
    #[must_use]
    pub fn notice(&self) -> Option<Message> {
        let names = self
            .changes
            .iter()
            .map(|change| Message::new(keys::REVIEW_CAUSE).with("name", vec![change.name()]));
        let names = listed(keys::REVIEW_LIST_AND, names.collect())?;
        Some(
            Message::new(keys::REVIEW_NOTICE)
                .with("version", self.version.as_str())
                .with("names", vec![names]),
        )
    }

    /// The sentences below the conclusion.
    #[must_use]
    pub fn lead(&self) -> Vec<Message> {
        let reason = (self.reason().or_else(|| self.cause.clone())).or_else(|| self.remedy());
        self.population.clone().into_iter().chain(reason).chain(self.remarks.clone()).collect()
    }

    /// For a release without a change, the repair that ends its losses.
    fn remedy(&self) -> Option<Message> {
        let repair = (self.table.sound_repair()).filter(|_| self.changes.is_empty())?;
        let key = match repair.outcomes.iter().any(|own| own.is_dropped) {
            true => keys::REVIEW_REMEDY_DROPS,
            false => keys::REVIEW_REMEDY,
        };
        Some(Message::new(key).with("name", vec![design_name(repair.design)]))
    }

    /// `None` until the comparison is complete.
    #[must_use]
    pub fn answer(&self) -> Option<Answer> {
        let mut answer = Answer::new(self.tone, self.conclusion.clone()?);
        (answer.reason, answer.limits, answer.notes) = (
            self.population
                .clone()
                .into_iter()
                .chain(self.reason())
                .reduce(orrery_measure::answer::then),
            self.limits.clone(),
            self.remarks.clone(),
        );
        Some(Answer { release: Some(self.version), ..answer })
    }

    /// The answer that begins with the result of [`Self::gate`].
    #[must_use]
    pub fn gated_answer(&self) -> Option<Answer> {
        let worse = Message::new(keys::REVIEW_GATE)
            .with("count", u64_of(self.sentences(Side::Worse).count()));
        Some(self.answer()?.gated(self.gate().status, Some(worse)))
    }

    /// It fails if anything is worse than in kaas, and cannot tell if an event or a changed rule was not simulated.
    #[must_use]
    pub fn gate(&self) -> Gate {
        let unplayed = self.events.iter().filter_map(|event| {
            let text = Message::new(keys::REVIEW_UNPLAYED).with("event", vec![event.title.clone()]);
            Some(text.with("problem", vec![event.problem.clone()?]))
        });
        let coverage = Coverage {
            read: self.searched.iter().chain([&self.scope]).cloned().collect(),
            missing: unplayed
                .chain(self.changes_startup.then(|| keys::REVIEW_LIMIT_STARTUP.into()))
                .collect(),
            assumed: self.limits.clone(),
        };
        Gate::new(self.sentences(Side::Worse).collect(), coverage)
    }
}
