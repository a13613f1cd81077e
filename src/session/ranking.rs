//! Which variation of a group's consumers is interrupted least, over several phases of their timers.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use orrery_analysis::answer::{Amount, Answer, Costs, Metric, Tone, Worse, then};
use orrery_analysis::deployment::{
    Deployment, RebalanceProtocol, Turn, best_with_opposite_variation, find_turn,
    opposite_variation,
};
use orrery_analysis::ownership::Ownership;
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::seconds;
use orrery_model::base::json::Json;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_scenario::value::{number_of, text_of, with};
use orrery_scenario::written::poll_variation_percent;
use orrery_scenario::{Flavor, Variation};
use serde_json::json;

use super::action::is_start;
use super::job::Destination;
use super::script::EditHistory;
use super::variation::{varied, varied_starts};
use super::{Action, Change, Job, Session, SessionError};
use crate::keys;

/// How much later the actions start. The delays cover the heartbeat intervals of both protocols.
const DELAYS_MS: [Millis; 5] = [0, 1_100, 2_200, 3_300, 4_400];

/// Two heartbeat intervals of the consumer protocol.
const RECOVERY_MS: Millis = 10_000;

/// An assumption about the consumers under which the variations are run.
#[derive(Clone, Copy)]
enum Trial {
    AsWritten,
    /// The ms to take over a partition.
    Takeover(u32),
    /// The percentage by which batches vary. Those that take no time get the length that `deploy` assumes.
    Batches(u32),
}

impl Trial {
    fn applied(self, step: Json) -> Json {
        let set = |step, key, value: u32| with(step, key, json!(value).into());
        match self {
            Self::Takeover(ms) if is_start(&step) => set(step, "assignMs", ms),
            Self::Batches(percent) if is_start(&step) => {
                let step = match number_of(&step, "pollMs") {
                    0 => {
                        let step = with(step, "pollsWhenIdle", json!(true).into());
                        set(step, "pollMs", Deployment::default().poll_ms)
                    }
                    _ => step,
                };
                set(step, "pollVariationPercent", percent)
            }
            _ => step,
        }
    }
}

impl Session {
    /// Runs the actions to their end under each variation, with one group's consumers. `finish` completes a job.
    pub async fn ranking_answer<E>(
        &self,
        group: &str,
        variations: &[Variation],
        finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Answer, E> {
        Ok(self.trials(group, variations, finish).await?.answer())
    }

    /// The session in which a group's consumers need `ms` to take over a partition.
    pub fn with_takeover(&self, group: &str, ms: u32) -> Result<Job, SessionError> {
        let vary = |step: &Json| match text_of(step, "group") {
            Some(own) if own == group => Trial::Takeover(ms).applied(step.clone()),
            _ => step.clone(),
        };
        let (mut history, end) = (
            EditHistory::clone(&self.history),
            self.end_after_takeovers(group, ms),
        );
        let mut changes = varied_starts(self.actions(), &vary);
        changes.retain(|change| {
            change
                .actions()
                .iter()
                .any(|new| !self.actions().contains(new))
        });
        history.push(changes, end);
        Job::new(history, self.systems(), Some(self), Destination::END)
    }

    /// The end of the session, extended by two rounds of partition takeovers of `ms` each. The
    /// usual end does not wait for rebalance listeners.
    fn end_after_takeovers(&self, group: &str, ms: u32) -> Millis {
        let partitions = u64_of(Ownership::of(self.primary().playback(), group).rows.len());
        self.end() + 2 * Millis::from(ms) * partitions
    }

    async fn trials<'a, E>(
        &self,
        group: &'a str,
        variations: &'a [Variation],
        mut finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Trials<'a>, E> {
        let mut measure = async |change| {
            let mut all = Vec::new();
            for variation in variations {
                let mut times = Vec::new();
                for delay in DELAYS_MS {
                    let run = finish(self.trial(group, *variation, delay, change)).await?;
                    times.push(run.unconsumed_ms(group));
                }
                all.push(spread(times));
            }
            Ok(all)
        };
        let takeover_ms = self.takeover_ms(group);
        let unconsumed_ms = measure(Trial::AsWritten).await?;
        let turn = find_turn(async |ms| {
            let times = if takeover_ms == (ms..=ms) {
                unconsumed_ms.clone()
            } else {
                measure(Trial::Takeover(ms)).await?
            };
            Ok(Vec::from_iter(
                times
                    .iter()
                    .map(|spread| spread.map(|[_, median, _]| median)),
            ))
        })
        .await?;
        let mut rival = None;
        let best = best(&unconsumed_ms);
        if let Some(winner) = best {
            let percent = self.starts(group).map(poll_variation_percent).max();
            let percent = opposite_variation(percent.unwrap_or_default());
            let times = measure(Trial::Batches(percent)).await?;
            let upper = times
                .iter()
                .map(|spread| spread.map(|[_, median, most]| [median, most]));
            rival = best_with_opposite_variation(upper.clone().nth(winner), upper.enumerate()).map(
                |index| Rival {
                    index,
                    percent,
                    times,
                },
            );
        }
        Ok(Trials {
            group,
            flavor: self.primary().flavor(),
            variations,
            unconsumed_ms,
            best,
            rival,
            turn,
            takeover_ms,
        })
    }

    fn starts(&self, group: &str) -> impl Iterator<Item = &Json> + Clone {
        let steps = self.actions().iter().flat_map(|action| &action.steps);
        steps.filter(move |step| is_start(step) && text_of(step, "group") == Some(group))
    }

    /// The least and the greatest time that any of the group's consumers takes to take over a partition.
    pub fn takeover_ms(&self, group: &str) -> RangeInclusive<u32> {
        let times = self.starts(group).map(|step| number_of(step, "assignMs"));
        times.clone().min().unwrap_or_default()..=times.max().unwrap_or_default()
    }

    /// The session without the consumers of other groups, and with a delay after the group's start.
    fn trial(
        &self,
        group: &str,
        variation: Variation,
        delay: Millis,
        trial: Trial,
    ) -> Result<Job, SessionError> {
        let is_in_group = |step: &Json| text_of(step, "group") == Some(group);
        let starts = self
            .actions()
            .iter()
            .flat_map(|action| &action.steps)
            .filter(|step| is_start(step));
        let (members, others): (Vec<_>, Vec<_>) = starts.partition(|step| is_in_group(step));
        let [members, others] = [members, others].map(|steps| {
            BTreeSet::from_iter(steps.into_iter().filter_map(|step| text_of(step, "id")))
        });
        let is_kept = |step: &&Json| {
            step.get("client").is_none()
                || text_of(step, "id").is_none_or(|id| members.contains(id) || !others.contains(id))
        };
        let vary = |step: &Json| trial.applied(varied(step, variation));
        let first = self.actions().iter().position(|action| {
            action
                .steps
                .iter()
                .any(|step| is_start(step) && is_in_group(step))
        });
        let longest_ms = match trial {
            Trial::Takeover(ms) => ms,
            Trial::AsWritten | Trial::Batches(_) => *self.takeover_ms(group).end(),
        };
        let end = self.end_after_takeovers(group, longest_ms) + delay + RECOVERY_MS;
        let mut history = EditHistory::clone(&self.history);
        for (index, action) in self.actions().iter().enumerate().rev() {
            let steps = Vec::from_iter(action.steps.iter().filter(is_kept).map(vary));
            let at = action.at
                + if Some(index) > first && action.at > 0 {
                    delay
                } else {
                    0
                };
            let actions = vec![Action::new(at, &steps, action.is_edit)];
            history
                .changes
                .push((Change::Replace { index, actions }, end));
        }
        Ok(Job::new(
            history,
            self.primary().flavor().into(),
            None,
            Destination::END,
        )?
        .settling(true))
    }

    fn unconsumed_ms(&self, group: &str) -> Option<Millis> {
        let run = self.primary();
        (run.unconsumed_partitions(group) == 0)
            .then(|| Ownership::of(run.playback(), group).unconsumed_ms())
    }
}

fn spread(times: Vec<Option<Millis>>) -> Option<[Millis; 3]> {
    let mut times: Vec<_> = times.into_iter().collect::<Option<_>>()?;
    times.sort();
    Some([
        *times.first()?,
        *times.get(times.len() / 2)?,
        *times.last()?,
    ])
}

/// The variation whose range, in whole seconds, lies wholly below the others.
fn best(all: &[Option<[Millis; 3]>]) -> Option<usize> {
    let ranges = || {
        all.iter()
            .enumerate()
            .filter_map(|(index, times)| Some((index, (*times)?.map(seconds))))
    };
    let (best, [.., high]) = ranges().min_by_key(|(_, times)| *times)?;
    ranges()
        .all(|(index, [low, ..])| index == best || low > high)
        .then_some(best)
}

/// The variation that is best with other batches than those of the session.
struct Rival {
    index: usize,
    /// By how much those batches vary.
    percent: u32,
    /// The unconsumed times of all variations with them.
    times: Vec<Option<[Millis; 3]>>,
}

/// What the runs of all variations have shown. An index refers to `variations`.
pub(super) struct Trials<'a> {
    group: &'a str,
    flavor: Flavor,
    pub(super) variations: &'a [Variation],
    pub(super) unconsumed_ms: Vec<Option<[Millis; 3]>>,
    best: Option<usize>,
    rival: Option<Rival>,
    turn: Turn,
    takeover_ms: RangeInclusive<u32>,
}

impl Trials<'_> {
    /// The reason begins with the time to take over a partition at which the winner changes.
    pub(super) fn answer(&self) -> Answer {
        let (mut turn, mut notes) = (None, Vec::new());
        match self.turn {
            Turn::At {
                assign_ms,
                below,
                above,
            } => {
                let message = Message::new(keys::RANKING_TURN).with("ms", assign_ms);
                turn = Some(
                    message
                        .with("below", self.name(below))
                        .with("above", self.name(above)),
                );
            }
            Turn::NotUpTo(ms) => notes.push(Message::new(keys::RANKING_NO_TURN).with("ms", ms)),
            Turn::Unknown => {}
        }
        // Without a winner, a sentence on who wins under other assumptions would read as the reason.
        notes.extend(turn.take_if(|_| self.is_tie()));
        notes.push(Message::new(keys::RANKING_METHOD).with("runs", u64_of(DELAYS_MS.len())));
        if self.flavor == Flavor::Kaas && matches!(self.variations, [Variation::Protocol(_), ..]) {
            notes.push(keys::RANKING_NO_KIP848.into());
        }
        let assumed = match self.takeover_ms.clone().into_inner() {
            (least, most) if least == most => grouped(least.into()),
            (least, most) => format!("{}–{}", grouped(least.into()), grouped(most.into())),
        };
        Answer {
            reason: turn.into_iter().chain(self.reason()).reduce(then),
            worse: self.is_tie().then_some(Worse::Neither),
            costs: self.costs(),
            limits: vec![Message::new(keys::RANKING_ASSUMPTION).with("ms", assumed)],
            notes,
            ..Answer::new(
                Tone::Neutral,
                self.winner().with("group", shown(self.group)),
            )
        }
    }

    /// Whether the group recovers under all variations, at the same cost.
    fn is_tie(&self) -> bool {
        let first = self.unconsumed_ms.first().filter(|times| times.is_some());
        self.unconsumed_ms.iter().all(|times| Some(times) == first)
    }

    fn winner(&self) -> Message {
        let (result, name) = match (self.best, &self.rival) {
            (Some(best), Some(rival)) => {
                let (equal, varying) = match rival.percent {
                    0 => (rival.index, best),
                    _ => (best, rival.index),
                };
                let message = Message::new(keys::RANKING_DEPENDS).with("equal", self.name(equal));
                return message.with("varying", self.name(varying));
            }
            (Some(best), None) => ("best", self.name(best)),
            (None, _) if self.unconsumed_ms.iter().all(Option::is_none) => ("none", Vec::new()),
            (None, _) if self.is_tie() => ("level", Vec::new()),
            (None, _) => ("tie", Vec::new()),
        };
        let message = Message::new(keys::RANKING_HEADLINE).with("result", result);
        let message = message.with("best", name);
        let mut ranked = Vec::from_iter(self.unconsumed_ms.iter().enumerate());
        ranked.retain(|(_, times)| times.is_some());
        ranked.sort_by_key(|(_, times)| **times);
        match (self.best, ranked.as_slice()) {
            (Some(_), [(_, least), (next, more), ..]) => Message::new(keys::RANKING_INSTEAD)
                .with("winner", vec![message.with("group", shown(self.group))])
                .with("least", vec![range(least).text])
                .with("more", vec![range(more).text])
                .with("next", self.name(*next)),
            _ => message,
        }
    }

    fn reason(&self) -> Option<Message> {
        let best = self.best.and_then(|index| self.variations.get(index));
        Some(Message::new(match best {
            _ if self.rival.is_some() => keys::RANKING_WHY_BATCHES,
            Some(Variation::Protocol(RebalanceProtocol::Eager)) => keys::RANKING_WHY_EAGER,
            Some(Variation::Protocol(_)) => keys::RANKING_WHY_INCREMENTAL,
            None if self.is_tie() => return None,
            None if self.unconsumed_ms.iter().any(Option::is_some) => keys::RANKING_WHY_TIE,
            _ => return None,
        }))
    }

    fn costs(&self) -> Costs {
        let mut costs = Costs {
            columns: Vec::from_iter(self.variations.iter().map(|variation| variation.title())),
            ..Costs::default()
        };
        let is_stated = self.best.is_some()
            && self.rival.is_none()
            && matches!(*self.unconsumed_ms, [Some(_), Some(_)]);
        costs.record(
            !is_stated,
            Metric::Unconsumed,
            self.unconsumed_ms.iter().map(range),
        );
        if let Some(rival) = &self.rival {
            let label = Message::new(keys::RANKING_OTHER_BATCHES).with("percent", rival.percent);
            costs.add_as(Metric::Unconsumed, label, rival.times.iter().map(range));
        }
        costs
    }

    fn name(&self, index: usize) -> Vec<Message> {
        let variation = self.variations.get(index);
        Vec::from_iter(variation.map(|variation| variation.title()))
    }
}

pub(super) fn range(times: &Option<[Millis; 3]>) -> Amount {
    match times.map(|times| times.map(seconds)) {
        None => Amount::worded(None, keys::RANKING_UNRECOVERED),
        Some([low, _, high]) if low == high => Amount::count(low),
        Some([low, _, high]) => {
            let text = Message::new(keys::RANKING_RANGE).with("low", low);
            Amount::range([low, high], text.with("high", high))
        }
    }
}
