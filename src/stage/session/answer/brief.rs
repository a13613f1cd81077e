//! The short form of an answer, which the page shows first: the action, a conclusion and at most
//! two costs.

use std::cmp::Ordering;

use orrery_measure::answer::{Amount, Answer, Costs, Metric, Tone};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;

use super::harm::Harm;
use super::limit::{Limit, NAMES_MAX, qualify, risk};
use super::run_summary::RunSummary;
use super::words::{clauses, count};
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
    /// The worst costs that the conclusion does not state.
    pub costs: Vec<MainCost>,
    /// A comparison has a small table instead, in which the systems stand side by side.
    pub differences: Costs,
    /// How many groups can lose offsets, and then what this run did and what a loss takes.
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
    /// Whether this cost adds information to a conclusion that reports the harm
    /// `stated`.
    fn is_worth_showing(&self, metric: Metric, stated: Option<Harm>) -> bool {
        match metric {
            _ if self.harms.switched_off.is_some() => false,
            Metric::LongestOutage => {
                !self.had_no_broker && self.outage_ms > self.harms.longest_pause_ms()
            }
            Metric::LongestPause => !self.had_no_broker && stated != Some(Harm::Paused),
            _ => stated.map(Harm::metric) != Some(metric),
        }
    }

    /// The worst costs that have ended. `followed` is as for [`Self::brief`].
    fn main_costs(&self, stated: Option<Harm>, followed: Option<(&str, &Self)>) -> Vec<MainCost> {
        let (all, followed) = (self.trace(), followed.map(|(group, own)| (group, own.trace())));
        let cost = |(metric, key, tone): (Metric, Key, Tone)| {
            let measured = metric.of(&all).filter(|own| own.value > 0 && own.has_ended())?;
            let own = followed.as_ref().and_then(|(group, trace)| {
                let own = metric.of(trace).filter(|own| own.value != measured.value)?;
                Some(
                    Message::new(keys::BRIEF_OWN)
                        .with("amount", vec![own.amount().text])
                        .with("group", shown(group)),
                )
            });
            let text = self.harms.describe_pauses(key).filter(|_| metric == Metric::LongestPause);
            Some(MainCost {
                amount: measured.amount().text,
                text: text.unwrap_or_else(|| key.into()),
                own,
                tone,
            })
        };
        let shown = MAIN_COSTS
            .into_iter()
            .filter(|(metric, ..)| self.has_costs() && self.is_worth_showing(*metric, stated));
        shown.filter_map(cost).take(COSTS_MAX).collect()
    }
}

/// Two rows of a comparison's table in which the systems differ. If each system has a cost in which
/// it is the worse one, both are among them.
pub(super) fn main_differences(costs: &Costs) -> Costs {
    let mut differing = costs.rows.iter().filter(|row| row.values.first() != row.values.last());
    let order = |values: &[Amount]| Some(values.first()?.number?.cmp(&values.last()?.number?));
    let first = differing.next();
    let opposite = first.and_then(|row| order(&row.values)).map(Ordering::reverse);
    let mut counterparts = differing.clone().filter(|row| row.metric != Metric::Moves);
    let second = counterparts
        .find(|row| opposite.is_some() && order(&row.values) == opposite)
        .or_else(|| differing.next());
    Costs {
        columns: costs.columns.clone(),
        rows: first.into_iter().chain(second).cloned().collect(),
        ..Costs::default()
    }
}

impl RunSummary {
    /// The short form of the answer, or `None` if the action has no effect to report. `followed` is
    /// the group that the page follows, with that group's own summary.
    pub(super) fn brief(
        &self,
        group: Option<&str>,
        followed: Option<(&str, &RunSummary)>,
    ) -> Option<Brief> {
        let mut stated = self.harms.worst().filter(|_| !self.had_no_broker);
        let mut effects = self.effects(group);
        if self.stated_placement().is_some() && stated.take_if(|harm| !harm.is_lasting()).is_some()
        {
            // A temporary harm is shown among the costs, so the conclusion omits it.
            effects[1] = None;
        }
        let costs = self.main_costs(stated, followed);
        let mut limits = self.limits();
        limits.retain(|limit| !limit.is_offsets_risk());
        let mut qualified = Answer::new(Tone::Neutral, self.subject.clone());
        qualify(&mut qualified, limits, &[(&self.harms, None)]);
        Some(Brief {
            action: qualified.conclusion,
            conclusion: effects.into_iter().flatten().reduce(clauses)?,
            starts_with_name: matches!(stated, Some(Harm::OffsetsLost | Harm::Skipped)),
            costs,
            differences: Costs::default(),
            offsets_risk: self.brief_offsets_risk(),
            exposed_names: self.exposed_names(),
            limits: qualified.limits,
        })
    }

    pub(super) fn exposed_names(&self) -> Option<Message> {
        self.offsets_risk().filter(|_| self.exposed.len() <= NAMES_MAX).map(Limit::message)
    }

    pub(super) fn brief_offsets_risk(&self) -> Option<(Message, Option<Message>)> {
        let not_lost = match self.needs_stale_cache() {
            true => keys::BRIEF_NOT_LOST_STALE,
            false => keys::BRIEF_NOT_LOST,
        };
        // Offsets that cannot be stored or loaded are lost in any order of requests.
        let is_race = self.unstorable_offsets().is_none();
        (!self.exposed.is_empty()).then(|| {
            (
                risk(keys::BRIEF_OFFSETS_RISK, &self.exposed, self.design),
                is_race.then(|| {
                    let moves = self.needs_replaced_pod.then(|| keys::BRIEF_POD_LEAVES.into());
                    moves
                        .into_iter()
                        .fold(count(not_lost, self.exposed.len()), orrery_measure::answer::then)
                }),
            )
        })
    }
}
