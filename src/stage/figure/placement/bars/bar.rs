//! Which groups share a bar, and what each stretch of it says.

use orrery_measure::answer::value;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_session::{GroupHistory, Interruption, SoleAction, told_time};

use crate::keys;
use crate::placement::Track;

/// Groups with the same history.
pub(super) struct Bar {
    pub history: GroupHistory,
    /// The indexes of its groups.
    groups: Vec<usize>,
    /// Whether the groups differ in their times, so that the bar has those of the worst.
    is_worst: bool,
}

/// How a stretch is painted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Working,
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

    /// Names a single group, and counts several. `has_others` says whether its run has other bars.
    pub fn name(&self, track: &Track, has_others: bool) -> Message {
        let key = match self.history.moved_at {
            Some(_) => keys::BARS_MOVED,
            None if has_others && !self.is_affected() => keys::BARS_OTHERS,
            None => keys::FIGURE_GROUP_COUNT,
        };
        let name = match self.groups.as_slice() {
            [only] if let Some(id) = track.placement.groups.get(*only) => value::name(id),
            all => Message::new(key).with("count", u64_of(all.len())),
        };
        match self.is_worst {
            true => Message::new(keys::BARS_WORST).with("groups", vec![name]),
            false => name,
        }
    }

    /// The stretches within the chart's `time`. Interruptions that overlap get a second line, so that each keeps its length.
    pub fn lines(&self, time: &Range<Millis>) -> Vec<Vec<Stretch>> {
        let (mut first, mut second) = (Vec::<Stretch>::new(), Vec::new());
        let mut covered = time.start;
        for one in &self.history.interruptions {
            let stretch =
                Stretch::interrupted(one.kind, name_of(one.kind), one.start, one.end, time.end);
            first.extend(self.working(covered..one.start));
            covered = covered.max(stretch.time.end);
            match first.last().is_some_and(|last| last.time.end > one.start) {
                true => second.push(stretch),
                false => first.push(stretch),
            }
        }
        first.extend(self.working(covered..time.end));
        [first, second].into_iter().filter(|line| !line.is_empty()).collect()
    }

    /// A time without an interruption. Until they rejoin, the members of a moved group still send their commits to
    /// the former coordinator.
    fn working(&self, time: Range<Millis>) -> impl Iterator<Item = Stretch> {
        let mut later = self.history.interruptions.iter();
        let rejoins =
            later.any(|one| one.kind == Interruption::NoConsumer && one.start == time.end);
        let moved_at =
            self.history.moved_at.filter(|at| rejoins && time.contains(at)).unwrap_or(time.end);
        let label =
            if self.history.is_simulated { keys::BARS_READING } else { keys::BARS_NOT_SIMULATED };
        let stretches = [
            Stretch {
                time: time.start..moved_at,
                state: State::Working,
                labels: vec![label.into()],
            },
            Stretch::interrupted(
                Interruption::CannotCommit,
                keys::BARS_COMMITS_FAIL.into(),
                moved_at,
                Some(time.end),
                time.end,
            ),
        ];
        stretches.into_iter().filter(|stretch| !stretch.time.is_empty())
    }
}

impl Stretch {
    /// Whether the next one looks like a part of it.
    pub fn continues(&self, next: &Self) -> bool {
        self.state == next.state && self.time.end == next.time.start
    }

    /// One that has not ended lasts until the chart's `edge`.
    fn interrupted(
        kind: Interruption,
        name: Message,
        start: Millis,
        end: Option<Millis>,
        edge: Millis,
    ) -> Self {
        let labels = match end.map(|end| told_time(end.saturating_sub(start))) {
            Some(length) => vec![
                Message::new(keys::BARS_LENGTH)
                    .with("state", vec![name])
                    .with("time", vec![length.clone()]),
                length,
            ],
            None => vec![Message::new(keys::BARS_OPEN).with("state", vec![name.clone()]), name],
        };
        Self { time: start..end.unwrap_or(edge), state: State::Interrupted(kind), labels }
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
