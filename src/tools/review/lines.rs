//! The few lines below a figure: what the conclusion and the figure leave out, and where the details are.

use std::collections::BTreeSet;

use orrery_measure::answer::{Tone, sentence, then};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_verify::search::fault;

use crate::differences::{Entry, Side, Topic, headline};
use crate::facts::Facts;
use crate::verdict::cost_clause;
use crate::words::{changes_startup, listed};
use crate::{Event, Metric, keys};

/// A line names this many guarantees or costs, and counts the others.
const NAMED_MAX: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The first words, which have the tone.
    pub lead: Option<Message>,
    pub tone: Tone,
    pub text: Option<Message>,
    pub details: Details,
    /// A few words that stand for the line as a link. The costs have none.
    pub summary: Option<Message>,
}

/// What a line leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Details {
    Guarantees,
    Costs,
    Upgrade,
    Offsets,
}

impl Line {
    fn new(lead: Option<Key>, tone: Tone, text: Option<Message>, details: Details) -> Self {
        Self { lead: lead.map(Message::new), tone, text, details, summary: None }
    }

    fn summarised(self, summary: impl Into<Message>) -> Self {
        Self { summary: Some(summary.into()), ..self }
    }

    /// The whole line as one text.
    #[must_use]
    pub fn whole(&self) -> Option<Message> {
        self.lead.iter().chain(&self.text).cloned().reduce(then)
    }
}

impl Facts<'_> {
    /// See [`super::Comparison::lines`]. Both are empty until the comparison is complete.
    pub(crate) fn lines(&self) -> [Vec<Line>; 2] {
        if !self.is_complete {
            return Default::default();
        }
        let differences = self.differences();
        let (upgrade, costs) = (self.upgrade_line(), self.costs_line(&differences));
        let broken = self.guarantees_line([false, true], keys::REVIEW_LINE_NEWLY_BROKEN);
        let still = if self.design.is_kaas() {
            keys::REVIEW_LINE_ALSO_BROKEN
        } else {
            keys::REVIEW_LINE_STILL_BROKEN
        };
        let holds =
            Line::new(Some(keys::REVIEW_LINE_ALL_HOLD), Tone::Ok, None, Details::Guarantees)
                .summarised(keys::REVIEW_LINK_ALL_HOLD);
        let guarantees = broken.clone().or_else(|| self.guarantees_line([true; 2], still));
        let of_offsets = [guarantees.or(Some(holds)), upgrade.clone(), Some(costs.clone())];
        let of_placement = [broken, upgrade, Some(self.offsets_line()), Some(costs)];
        [of_offsets.into_iter().flatten().collect(), of_placement.into_iter().flatten().collect()]
    }

    /// The guarantees that kaas and the design break in this way, without those of the table.
    fn guarantees_line(&self, broken: [bool; 2], lead: Key) -> Option<Line> {
        let faults = self
            .guarantees
            .iter()
            .filter(|both| both.broken() == broken && both.situation().is_none());
        let faults = Vec::from_iter(faults.map(|both| fault(both.id())));
        let summary = Message::new(match broken {
            [false, _] => keys::REVIEW_LINK_NEWLY_BROKEN,
            _ if self.design.is_kaas() => keys::REVIEW_LINK_BROKEN,
            _ => keys::REVIEW_LINK_STILL_BROKEN,
        });
        let summary = summary.with("count", u64_of(faults.len()));
        Some(
            Line::new(Some(lead), Tone::Error, Some(first_few(faults)?), Details::Guarantees)
                .summarised(summary),
        )
    }

    fn upgrade_line(&self) -> Option<Line> {
        let text = match self.disputed {
            (_, Some(generated @ 1..)) => Message::new(keys::REVIEW_LINE_UPGRADE_SHARE)
                .with("percent", super::generated::percent(generated.into())),
            (own @ 1.., _) => Message::new(keys::REVIEW_LINE_UPGRADE_COUNT).with("count", own),
            _ => return None,
        };
        Some(
            Line::new(Some(keys::REVIEW_LINE_UPGRADE), Tone::Error, Some(text), Details::Upgrade)
                .summarised(keys::REVIEW_LINK_UPGRADE),
        )
    }

    fn offsets_line(&self) -> Line {
        let (verdict, tone) = self.offsets_verdict();
        Line {
            lead: Some(sentence(verdict)),
            tone,
            text: None,
            details: Details::Offsets,
            summary: None,
        }
    }

    /// A new loss if the design has one, and else what it repairs.
    pub(crate) fn offsets_verdict(&self) -> (Message, Tone) {
        let all = self.of_offsets();
        let first = |side| all.iter().find(|own| own.1 == side);
        match (first(Side::Worse), first(Side::Better)) {
            _ if self.design.is_kaas() => (keys::REVIEW_LINE_LOSES.into(), Tone::Error),
            (Some(loss), _) => (
                Message::new(keys::REVIEW_ONLY_LOSS).with("loss", vec![self.clause(*loss)]),
                Tone::Error,
            ),
            (None, Some((Topic::AllOffsets, _))) => (self.repairs(), Tone::Ok),
            (None, Some(_)) => (self.repairs(), Tone::Warning),
            (None, None) => (keys::REVIEW_LINE_STILL_LOSES.into(), Tone::Error),
        }
    }

    /// Whether an event or a changed rule was not simulated.
    fn has_gaps(&self) -> bool {
        let is_compared = |event| self.pairs.iter().any(|pair| pair.event == event);
        changes_startup(self.design.design) || !Event::ALL.into_iter().all(is_compared)
    }

    /// The costs that the conclusion does not have. Gains are named only if no other cost gets worse.
    fn costs_line(&self, differences: &[Entry]) -> Line {
        if self.design.is_kaas() {
            return Line::new(
                None,
                Tone::Neutral,
                Some(keys::REVIEW_LINE_CHOOSE.into()),
                Details::Costs,
            );
        }
        let is_cost = |(topic, _): &&Entry| matches!(topic, Topic::Cost(..));
        let (costs, told) = (differences.iter().filter(is_cost), headline(differences));
        let others = |side| {
            let own =
                costs.clone().filter(|entry| entry.1 == side && !told.contains(&Some(**entry)));
            // Each event is named once, with its most important cost.
            let mut events = BTreeSet::new();
            let own = own.filter(|(topic, _)| events.insert(topic.code().1));
            first_few(own.filter_map(|entry| cost_clause(*entry)).collect())
        };
        let has_pauses = self.pairs.iter().any(|pair| pair.measure == Metric::LongestPause);
        let (lead, tone, text) = match (others(Side::Worse), others(Side::Better)) {
            (Some(worse), _) => (Some(keys::REVIEW_LINE_WORSE), Tone::Error, worse),
            (None, Some(better)) => (Some(keys::REVIEW_LINE_BETTER), Tone::Ok, better),
            (None, None) if self.has_gaps() => (None, Tone::Warning, keys::REVIEW_LINE_GAPS.into()),
            (None, None) if costs.count() > 0 => {
                (None, Tone::Neutral, keys::REVIEW_LINE_OTHER_COSTS.into())
            }
            (None, None) if has_pauses => {
                (None, Tone::Neutral, keys::REVIEW_LINE_SAME_COSTS.into())
            }
            (None, None) => (None, Tone::Neutral, keys::REVIEW_LINE_SAME_MOVES.into()),
        };
        let agreed = self.upgrade_line().is_none().then(|| keys::REVIEW_LINE_AGREED.into());
        Line::new(lead, tone, Some(agreed.into_iter().fold(text, then)), Details::Costs)
    }
}

/// "a.", "a and b.", or "a, b and 2 more."
fn first_few(mut clauses: Vec<Message>) -> Option<Message> {
    if clauses.len() > NAMED_MAX {
        let more = u64_of(clauses.len() - NAMED_MAX);
        clauses.truncate(NAMED_MAX);
        clauses.push(Message::new(keys::REVIEW_LINE_MORE).with("count", more));
    }
    listed(keys::REVIEW_LINE_AND, clauses).map(sentence)
}
