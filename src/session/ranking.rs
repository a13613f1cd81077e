//! Which variation of a group's consumers is interrupted least, over several phases of their timers.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use orrery_analysis::answer::{Answer, Metric, Tone, value};
use orrery_analysis::deployment::{
    Deployment, RebalanceProtocol, Turn, best_at_other_end, find_turn, other_end,
};
use orrery_analysis::ownership::Ownership;
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::seconds;
use orrery_model::base::json::Json;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_scenario::value::{text_of, unsigned, with};
use orrery_scenario::written::{poll_variation_percent, saturate};
use orrery_scenario::{Flavor, Variation};
use serde_json::json;

use super::action::is_start;
use super::job::Destination;
use super::script::EditHistory;
use super::variation::varied;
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
                let step = match number(&step, "pollMs") {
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

fn number(step: &Json, key: &str) -> u32 {
    let number = step.get(key).and_then(unsigned);
    number.map_or(0, saturate)
}

/// The result of [`Session::rank`].
#[derive(Clone, Debug, PartialEq)]
pub struct Ranking {
    /// The best variation, and up to which time to take over a partition it is the best.
    pub headline: Message,
    /// The range of each variation, and what the comparison leaves out.
    pub details: Vec<Message>,
    /// The least, the median and the greatest unconsumed time of each variation, summed over the
    /// partitions. `None` if a partition is left without a consumer.
    pub unconsumed_ms: Vec<Option<[Millis; 3]>>,
}

impl Session {
    /// Runs the actions to their end under each variation, with one group's consumers. `finish` completes a job.
    ///
    /// # Errors
    /// The first error of `finish`.
    pub async fn rank<E>(
        &self,
        group: &str,
        variations: &[Variation],
        finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Ranking, E> {
        let (answer, unconsumed_ms) = self.ranked(group, variations, finish).await?;
        let ranges = variations
            .iter()
            .zip(&unconsumed_ms)
            .map(|(variation, times)| {
                Message::new(keys::RANKING_DETAIL)
                    .with("name", vec![variation.title()])
                    .with("range", vec![range(*times)])
            });
        let details = answer.reason.into_iter().chain(ranges);
        Ok(Ranking {
            headline: answer.conclusion,
            details: details.chain(answer.limits).chain(answer.notes).collect(),
            unconsumed_ms,
        })
    }

    /// Like [`Self::rank`], as an answer.
    #[doc(hidden)]
    pub async fn ranking_answer<E>(
        &self,
        group: &str,
        variations: &[Variation],
        finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<Answer, E> {
        Ok(self.ranked(group, variations, finish).await?.0)
    }

    async fn ranked<E>(
        &self,
        group: &str,
        variations: &[Variation],
        mut finish: impl AsyncFnMut(Result<Job, SessionError>) -> Result<Self, E>,
    ) -> Result<(Answer, Vec<Option<[Millis; 3]>>), E> {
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
        let own_ms = self.takeover_ms(group);
        let unconsumed_ms = measure(Trial::AsWritten).await?;
        let turn = find_turn(async |ms| {
            let times = if own_ms == (ms..=ms) {
                unconsumed_ms.clone()
            } else {
                measure(Trial::Takeover(ms)).await?
            };
            Ok(Vec::from_iter(
                times.iter().map(|own| own.map(|[_, median, _]| median)),
            ))
        })
        .await?;
        let mut rival = None;
        if let Some(winner) = best(&unconsumed_ms) {
            let percent = self.starts(group).map(poll_variation_percent).max();
            let percent = other_end(percent.unwrap_or_default());
            let times = measure(Trial::Batches(percent)).await?;
            let upper = times
                .iter()
                .map(|own| own.map(|[_, median, most]| [median, most]));
            rival = best_at_other_end(upper.clone().nth(winner), upper.enumerate()).map(|index| {
                Rival {
                    index,
                    percent,
                    times,
                }
            });
        }
        let mut answer = ranking_answer(group, variations, &unconsumed_ms, turn, own_ms, rival);
        let lacks_protocol = self.primary().flavor() == Flavor::Kaas
            && matches!(variations, [Variation::Protocol(_), ..]);
        answer
            .notes
            .extend(lacks_protocol.then(|| keys::RANKING_NO_KIP848.into()));
        Ok((answer, unconsumed_ms))
    }

    fn starts(&self, group: &str) -> impl Iterator<Item = &Json> + Clone {
        let steps = self.actions().iter().flat_map(|action| &action.steps);
        steps.filter(move |step| is_start(step) && text_of(step, "group") == Some(group))
    }

    /// The least and the greatest time that any of the group's consumers takes to take over a partition.
    fn takeover_ms(&self, group: &str) -> RangeInclusive<u32> {
        let times = self.starts(group).map(|step| number(step, "assignMs"));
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
        let (own, others): (Vec<_>, Vec<_>) = starts.partition(|step| is_in_group(step));
        let [own, others] = [own, others].map(|steps| {
            BTreeSet::from_iter(steps.into_iter().filter_map(|step| text_of(step, "id")))
        });
        let is_kept = |step: &&Json| {
            step.get("client").is_none()
                || text_of(step, "id").is_none_or(|id| own.contains(id) || !others.contains(id))
        };
        let vary = |step: &Json| trial.applied(varied(step, variation));
        let first = self.actions().iter().position(|action| {
            action
                .steps
                .iter()
                .any(|step| is_start(step) && is_in_group(step))
        });
        // Settling does not wait for a rebalance listener, of which there may be two rounds.
        let partitions = u64_of(Ownership::of(self.primary().playback(), group).rows.len());
        let longest_ms = match trial {
            Trial::Takeover(ms) => ms,
            Trial::AsWritten | Trial::Batches(_) => *self.takeover_ms(group).end(),
        };
        let end = self.end() + delay + 2 * Millis::from(longest_ms) * partitions + RECOVERY_MS;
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

/// A winner that depends on the batches, or on the time to take over a partition, is named with that condition.
fn ranking_answer(
    group: &str,
    variations: &[Variation],
    unconsumed_ms: &[Option<[Millis; 3]>],
    turn: Turn,
    own_ms: RangeInclusive<u32>,
    rival: Option<Rival>,
) -> Answer {
    let name = |index: usize| Vec::from_iter(variations.get(index).map(|own| own.title()));
    let best = best(unconsumed_ms);
    let turning = |key, ms: u32, below, above| {
        let message = Message::new(key).with("ms", ms);
        message
            .with("below", name(below))
            .with("above", name(above))
    };
    let plain = |result: &str| {
        let message = Message::new(keys::RANKING_HEADLINE).with("result", result);
        message.with("best", best.map(name).unwrap_or_default())
    };
    let plain = match best {
        Some(best) if let Some(rival) = &rival => {
            let (equal, varying) = match rival.percent {
                0 => (rival.index, best),
                _ => (best, rival.index),
            };
            let message = Message::new(keys::RANKING_DEPENDS).with("equal", name(equal));
            message.with("varying", name(varying))
        }
        Some(_) => plain("best"),
        None if unconsumed_ms.iter().all(Option::is_none) => plain("none"),
        None => plain("tie"),
    };
    let (conclusion, note) = match turn {
        Turn::At {
            assign_ms,
            below,
            above,
        } if best == Some(below) && rival.is_none() => (
            turning(keys::RANKING_CONDITIONAL, assign_ms, below, above),
            None,
        ),
        Turn::At {
            assign_ms,
            below,
            above,
        } => (
            plain,
            Some(turning(keys::RANKING_TURN, assign_ms, below, above)),
        ),
        Turn::NotUpTo(ms) => (
            plain,
            Some(Message::new(keys::RANKING_NO_TURN).with("ms", ms)),
        ),
        Turn::Unknown => (plain, None),
    };
    let mut answer = Answer::new(Tone::Neutral, conclusion.with("group", shown(group)));
    answer.reason = match best.and_then(|index| variations.get(index)) {
        Some(Variation::Protocol(RebalanceProtocol::Eager)) => Some(keys::RANKING_WHY_EAGER.into()),
        Some(Variation::Protocol(_)) => Some(keys::RANKING_WHY_INCREMENTAL.into()),
        None if unconsumed_ms.iter().any(Option::is_some) => Some(keys::RANKING_WHY_TIE.into()),
        _ => None,
    };
    answer.costs.columns = variations.iter().map(|own| own.title()).collect();
    answer
        .costs
        .push(Metric::Unconsumed, unconsumed_ms.iter().copied().map(range));
    if let Some(Rival { percent, times, .. }) = rival {
        answer.reason = Some(keys::RANKING_WHY_BATCHES.into());
        let label = Message::new(keys::RANKING_OTHER_BATCHES).with("percent", percent);
        answer.costs.push(label, times.into_iter().map(range));
    }
    let assumed = match own_ms.into_inner() {
        (least, most) if least == most => grouped(least.into()),
        (least, most) => format!("{}–{}", grouped(least.into()), grouped(most.into())),
    };
    answer
        .limits
        .push(Message::new(keys::RANKING_ASSUMPTION).with("ms", assumed));
    let method = Message::new(keys::RANKING_METHOD).with("runs", u64_of(DELAYS_MS.len()));
    answer.notes.extend(note.into_iter().chain([method]));
    answer
}

fn range(times: Option<[Millis; 3]>) -> Message {
    match times.map(|times| times.map(seconds)) {
        None => keys::RANKING_UNRECOVERED.into(),
        Some([low, _, high]) if low == high => value::count(low),
        Some([low, _, high]) => Message::new(keys::RANKING_RANGE)
            .with("low", low)
            .with("high", high),
    }
}
