//! Which groups share a bar, and what each stretch of it says.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_session::{GroupHistory, GroupLanes, Interruption, SoleAction, told_time};

use crate::keys;
use crate::placement::Track;

/// Groups with the same history.
pub(super) struct Bar {
    pub history: GroupHistory,
    groups: Vec<GroupLanes>,
    /// Whether the groups differ in their times, so that the bar has those of the worst.
    is_worst: bool,
}

/// How a stretch is painted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Working,
    Moved,
    Interrupted(Interruption),
}

/// A part of a bar.
pub(super) struct Stretch {
    pub time: Range<Millis>,
    pub state: State,
    /// The forms of its label, the longest first.
    pub labels: Vec<Message>,
}

/// The bars of a run, the worst first. If there would be more than `most`, groups that differ only in their times share one.
pub(super) fn of(track: &Track, action: &SoleAction, most: usize) -> Vec<Bar> {
    let histories = action.histories(&track.placement).into_iter();
    let mut bars =
        Vec::from_iter(histories.map(|(history, groups)| Bar { history, groups, is_worst: false }));
    bars.order_by_key(Bar::rank);
    if bars.len() <= most {
        return bars;
    }
    let mut alike = BTreeMap::<_, Bar>::new();
    for bar in bars {
        let kinds = bar.history.interruptions.iter().map(|time| time.kind).into_set();
        let key = (
            bar.history.moved_at.is_some(),
            kinds,
            bar.history.is_simulated,
            bar.history.can_lose_offsets,
        );
        if let Some(worst) = alike.get_mut(&key) {
            worst.is_worst |= worst.history.interruptions != bar.history.interruptions;
            worst.groups.extend(bar.groups);
        } else {
            alike.insert(key, bar);
        }
    }
    let mut bars = Vec::from_iter(alike.into_values());
    bars.order_by_key(Bar::rank);
    bars
}

impl Bar {
    fn rank(&self) -> impl Ord + use<> {
        let longest = [
            Interruption::NoBroker,
            Interruption::NotPolled,
            Interruption::NoConsumer,
            Interruption::CannotCommit,
        ]
        .map(|kind| self.history.longest(kind));
        Reverse((
            longest,
            self.history.moved_at.is_some(),
            self.history.can_lose_offsets,
            self.history.is_simulated,
        ))
    }

    pub fn is_affected(&self) -> bool {
        self.history.moved_at.is_some() || !self.history.interruptions.is_empty()
    }

    /// Counts the groups, and names the followed one if it is among them.
    pub fn name(&self, track: &Track, followed: Option<&str>) -> Message {
        let mut ids =
            self.groups.iter().filter_map(|lanes| track.placement.groups.get(lanes.group));
        let named = ids.find(|id| self.groups.len() == 1 || Some(&***id) == followed);
        let count = u64_of(self.groups.len());
        let name = match named {
            Some(id) => {
                Message::new(keys::BARS_NAMED).with("group", shown(id)).with("count", count - 1)
            }
            None => Message::new(keys::FIGURE_GROUP_COUNT).with("count", count),
        };
        match self.is_worst {
            true => Message::new(keys::BARS_WORST).with("groups", vec![name]),
            false => name,
        }
    }

    /// The stretches within the chart's `time`. Interruptions that overlap get a second line, so that each keeps its length.
    pub fn lines(&self, track: &Track, time: &Range<Millis>) -> Vec<Vec<Stretch>> {
        let (mut first, mut second) = (Vec::<Stretch>::new(), Vec::new());
        let mut covered = time.start;
        for one in &self.history.interruptions {
            let name = name_of(one.kind);
            let labels = match one.end.map(|end| told_time(end - one.start)) {
                Some(length) => vec![
                    Message::new(keys::BARS_LENGTH)
                        .with("state", vec![name])
                        .with("time", vec![length.clone()]),
                    length,
                ],
                None => vec![Message::new(keys::BARS_OPEN).with("state", vec![name.clone()]), name],
            };
            let stretch = Stretch {
                time: one.start..one.end.unwrap_or(time.end),
                state: State::Interrupted(one.kind),
                labels,
            };
            first.extend(self.working(track, covered..one.start));
            covered = covered.max(stretch.time.end);
            match first.last().is_some_and(|last| last.time.end > one.start) {
                true => second.push(stretch),
                false => first.push(stretch),
            }
        }
        first.extend(self.working(track, covered..time.end));
        [first, second].into_iter().filter(|line| !line.is_empty()).collect()
    }

    /// A time without an interruption, before and after the move.
    fn working(&self, track: &Track, time: Range<Millis>) -> impl Iterator<Item = Stretch> {
        let moved_at = self.history.moved_at.unwrap_or(Millis::MAX).min(time.end).max(time.start);
        let naming = |key: Key, lane: fn(&GroupLanes) -> usize| {
            let lanes = self.groups.iter().map(lane).into_set();
            let only = lanes.first().filter(|_| lanes.len() == 1)?;
            Some(
                Message::new(key)
                    .with("broker", track.broker_name(track.placement.brokers.get(*only)?)),
            )
        };
        let before = match self.history.is_simulated {
            _ if self.is_affected() => naming(keys::BARS_ON, |lanes| lanes.first)
                .or_else(|| self.history.moved_at.map(|_| keys::BARS_BEFORE.into())),
            true => Some(keys::BARS_NOT_INTERRUPTED.into()),
            false => Some(keys::BARS_NOT_SIMULATED.into()),
        };
        let unknown = (!self.history.is_simulated).then(|| keys::BARS_MOVED_NOT_SIMULATED.into());
        // Until they rejoin, the members of a moved group still send their commits to the former coordinator.
        let mut later = self.history.interruptions.iter();
        let is_unnoticed = self.history.moved_at >= Some(time.start)
            && later.any(|one| one.kind == Interruption::NoConsumer && one.start == time.end);
        let unnoticed = [keys::BARS_MOVED_UNNOTICED, keys::BARS_MOVED_UNNOTICED_SHORT];
        let [long, short] = unnoticed.map(|key| is_unnoticed.then(|| key.into()));
        let after = [
            long,
            short,
            unknown,
            naming(keys::BARS_MOVED_TO, |lanes| lanes.last),
            naming(keys::BARS_ON, |lanes| lanes.last),
            Some(keys::FIGURE_MARK_MOVED.into()),
        ];
        let stretches = [
            Stretch {
                time: time.start..moved_at,
                state: State::Working,
                labels: Vec::from_iter(before),
            },
            Stretch {
                time: moved_at..time.end,
                state: State::Moved,
                labels: after.into_iter().flatten().collect(),
            },
        ];
        stretches.into_iter().filter(|stretch| !stretch.time.is_empty())
    }
}

pub(super) fn name_of(kind: Interruption) -> Message {
    Message::new(match kind {
        Interruption::CannotCommit => keys::PLACEMENT_KEY_OUTAGE,
        Interruption::NoBroker => keys::PLACEMENT_KEY_NO_BROKER,
        Interruption::NotPolled => keys::BARS_NOT_POLLED,
        Interruption::NoConsumer => keys::PLACEMENT_KEY_PAUSE,
    })
}
