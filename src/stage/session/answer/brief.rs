//! The short form of an answer, which the page shows first: the action, a conclusion and at most
//! two costs.

use super::words::count;
use orrery_measure::narrator::{Narration, describe_pauses};

use orrery_measure::answer::{Costs, Metric, Tone};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;

use super::explanation::Explanation;
use super::limit::{Limit, NAMES_MAX, risk};
use super::run_summary::RunSummary;
use crate::keys;

const COSTS_MAX: usize = 2;

/// The first view of an answer. The whole answer is one click away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Brief {
    /// The action, in the past tense.
    pub action: Message,
    /// What the action has done. In the whole answer it follows the action, so it does not begin with a capital.
    pub conclusion: Message,
    /// Whether the conclusion may begin with a name, whose case must not change.
    pub starts_with_name: bool,
    /// Why groups have moved, in place of the answer's reason, and the rest of that reason for the notes.
    pub reason: Option<(Message, Message)>,
    /// The worst costs that the conclusion does not state.
    pub costs: Vec<MainCost>,
    /// A comparison has a small table instead, in which the systems stand side by side.
    pub differences: Costs,
    /// How many groups can lose offsets, and then how, and that they have lost none.
    pub offsets_risk: Option<(Message, Option<Message>)>,
    /// The names of the groups that can lose offsets. If there are many, a note of the full answer
    /// lists them instead.
    pub exposed_names: Option<Message>,
    /// The other limits of the answer.
    pub limits: Vec<Message>,
}

/// A cost that is shown as a large number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MainCost {
    /// The number with its unit.
    pub amount: Message,
    /// What the amount measures.
    pub text: Message,
    /// The followed group's part of it.
    pub own: Option<Message>,
    /// Gives it the colour that the figures use for it.
    pub tone: Tone,
}

/// What a main cost can measure, the worst first, with its words and its tone.
const MAIN_COSTS: [(Metric, Key, Tone); 4] = [
    (Metric::Skipped, keys::BRIEF_SKIPPED, Tone::Error),
    (Metric::LongestOutage, keys::BRIEF_OUTAGE, Tone::Warning),
    (Metric::LongestPause, keys::BRIEF_PAUSE, Tone::Error),
    (Metric::Repeated, keys::BRIEF_REPEATED, Tone::Neutral),
];

impl RunSummary {
    /// The short form of a narration with this subject and placement, or `None` if the action has no effect to report.
    /// `followed` is the summary of the group that the page follows.
    pub(super) fn brief(
        &self,
        mut narration: Narration,
        (action, placement): (Message, Option<Message>),
        why_moved: Option<Explanation>,
        followed: Option<&Self>,
    ) -> Option<Brief> {
        let mut stated = narration.finding.map(|finding| finding.metric);
        // A temporary harm is shown among the costs, so the conclusion omits it.
        if placement.is_some() && stated.take_if(|harm| !harm.is_lasting()).is_some() {
            narration.clause = None;
        }
        let limits = self.limits().into_iter().filter(|limit| !limit.is_offsets_risk());
        Some(Brief {
            action,
            conclusion: narration.effects(placement)?,
            starts_with_name: matches!(
                stated,
                Some(Metric::GroupsWithLostOffsets | Metric::Skipped)
            ) || stated == Some(Metric::FailedConsumers)
                && self.harms.stopped.is_empty(),
            reason: why_moved.map(|why| (self.say(why), self.say(Explanation::MovesRebalance))),
            costs: self.main_costs(&narration.rows, stated, followed),
            differences: Costs::default(),
            offsets_risk: self.brief_offsets_risk(),
            exposed_names: self.exposed_names(),
            limits: limits.map(Limit::message).collect(),
        })
    }

    /// The worst costs that have ended, and that the conclusion does not state.
    fn main_costs(
        &self,
        rows: &[Metric],
        stated: Option<Metric>,
        followed: Option<&Self>,
    ) -> Vec<MainCost> {
        let cost = |(metric, key, tone): (Metric, Key, Tone)| {
            let measured = metric.of(&self.harms).filter(|own| own.value > 0 && own.has_ended())?;
            let own = followed.and_then(|followed| {
                let own = metric.of(&followed.harms).filter(|own| own.value != measured.value)?;
                let text = Message::new(keys::BRIEF_OWN).with("amount", vec![own.amount().text]);
                Some(text.with("group", shown(followed.group.as_ref()?)))
            });
            let pauses = self.harms.disruption.as_ref().filter(|_| metric == Metric::LongestPause);
            let text = pauses.map_or(key.into(), |all| describe_pauses(all, key));
            Some(MainCost { amount: measured.amount().text, text, own, tone })
        };
        let adds = |metric: &Metric| match (metric, stated) {
            (Metric::LongestPause, Some(Metric::Interrupted | Metric::NoBroker)) => false,
            _ => rows.contains(metric) && Some(*metric) != stated,
        };
        let is_shown = self.has_costs() && self.harms.switched_off.is_none();
        let shown = MAIN_COSTS.into_iter().filter(|(metric, ..)| is_shown && adds(metric));
        shown.filter_map(cost).take(COSTS_MAX).collect()
    }

    pub(super) fn exposed_names(&self) -> Option<Message> {
        self.offsets_risk().filter(|_| self.exposed.len() <= NAMES_MAX).map(Limit::message)
    }

    pub(super) fn brief_offsets_risk(&self) -> Option<(Message, Option<Message>)> {
        let cause = match self.needs_stale_cache() {
            _ if self.needs_replaced_pod => keys::BRIEF_RISK_POD,
            true => keys::BRIEF_RISK_STALE,
            false => keys::BRIEF_RISK_UNREAD,
        };
        // Offsets that cannot be stored or loaded are lost in any order of requests.
        let is_race = self.unstorable_offsets().is_none();
        (!self.exposed.is_empty()).then(|| {
            (
                risk(keys::BRIEF_OFFSETS_RISK, &self.exposed, self.design),
                is_race.then(|| {
                    count(keys::BRIEF_NOT_LOST, self.exposed.len())
                        .with("cause", vec![cause.into()])
                }),
            )
        })
    }
}
