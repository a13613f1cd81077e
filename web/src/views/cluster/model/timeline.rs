//! Lays out a session's steps and events on the time axis. No DOM.
//!
//! Simultaneous steps are spread out and idle time is compressed. An x position is therefore
//! playback time in ms, not virtual time.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::base::cast::u32_of;
use orrery::protocol::api::ErrorCode;
use orrery::protocol::event::{Event, EventKind};

use crate::app::model::Model;

/// The positions of all steps, and the lanes of events.
#[derive(Debug, Default)]
pub struct Timeline {
    /// The x position of the initial state and of the state after each step.
    pub stops: Vec<u32>,
    /// Virtual time at x positions, in ascending order.
    pub times: Vec<Time>,
    /// Versions of the file, each with its step.
    pub versions: Vec<(usize, i64)>,
    /// What the controller did.
    pub controller: Lane,
    /// What brokers did.
    brokers: Vec<(Arc<str>, Lane)>,
    /// Files that were written.
    pub volume: Lane,
    /// Requests that got an error.
    pub clients: Lane,
}

/// Virtual time at an x position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Time {
    /// The x position.
    pub x: u32,
    /// Virtual time in ms.
    pub at: u64,
    /// Whether the time before it is drawn shorter than it was.
    pub cut: bool,
}

/// One row of marks.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// Sorted by x position.
    pub marks: Vec<Mark>,
    /// When its broker was down.
    pub downs: Vec<Down>,
}

/// One event, or several merged events of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The x position.
    pub x: u32,
    /// The kind of event.
    pub sign: Sign,
    /// The number of events.
    pub count: u32,
}

/// What a mark stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sign {
    /// The controller computed this version.
    Version(i64),
    /// This broker took the lease.
    Lease(Arc<str>),
    /// The broker loaded a version, with the numbers of groups gained and lost.
    Applied(u32, u32),
    /// Other brokers loaded a version, with the numbers of groups this one gained and lost.
    Moved(u32, u32),
    /// A group left the broker's memory.
    Swept,
    /// A group came into memory.
    Joined,
    /// A group came into memory that another broker had before.
    Rejoined,
    /// The broker drains.
    Drains,
    /// The broker runs again.
    Starts,
    /// A file was written.
    Written,
    /// A request got this error; empty: several errors.
    Refused(&'static str),
}

/// An interval in which a broker is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Down {
    /// The x position at which it stopped.
    pub from: u32,
    /// The x position at which it restarted.
    pub to: Option<u32>,
    /// When it stopped; `None`: before the start.
    pub since: Option<u64>,
}

/// The stretch of timeline that the lanes show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// The x position of its left edge.
    pub start: u32,
    /// Its width.
    pub span: u32,
}

impl Timeline {
    /// Lays out all steps of a model.
    pub fn new(model: &Model) -> Self {
        let mut timeline = Self {
            stops: vec![0],
            times: vec![Time {
                x: 0,
                at: model.after(0).now(),
                cut: false,
            }],
            versions: model.versions(),
            ..Self::default()
        };
        let start = model.after(0);
        for broker in start.broker_ids() {
            let mut lane = Lane::default();
            if start.process(&broker).is_some_and(|(up, _)| !up) {
                lane.downs.push(Down {
                    from: 0,
                    to: None,
                    since: None,
                });
            }
            timeline.brokers.push((broker, lane));
        }
        // The broker that last held each group in memory.
        let mut homes: BTreeMap<Arc<str>, usize> = BTreeMap::new();
        for (index, step) in model.steps().iter().enumerate() {
            let before = timeline.stops.last().copied().unwrap_or_default();
            let mut x = before + LEAD;
            let mut now = step.at;
            for event in &*step.events {
                x += timeline.pass(x, now, event.at);
                now = now.max(event.at);
                timeline.add(event, x, &mut homes);
            }
            for own in model.balance_of(index) {
                let mut lanes = timeline.brokers.iter_mut();
                let Some((_, lane)) = lanes.find(|(id, _)| *id == own.broker) else {
                    continue;
                };
                let marks = lane.marks.iter_mut().rev();
                let mut here = marks.take_while(|mark| mark.x > before);
                match here.find(|mark| matches!(mark.sign, Sign::Applied(..))) {
                    Some(mark) => mark.sign = Sign::Applied(own.gained, own.lost),
                    // The lane already shows that the broker is down.
                    None if lane.downs.last().is_some_and(|down| down.to.is_none()) => {}
                    None => lane.marks.push(Mark {
                        x,
                        sign: Sign::Moved(own.gained, own.lost),
                        count: 1,
                    }),
                }
            }
            x += timeline.pass(x, now, model.after(index + 1).now());
            timeline.stops.push(x.max(before + STEP));
        }
        timeline
    }

    /// What a broker did.
    pub fn broker(&self, id: &str) -> Option<&Lane> {
        let mut lanes = self.brokers.iter();
        Some(&lanes.find(|(broker, _)| **broker == *id)?.1)
    }

    /// The playback duration of the step that follows a state, in ms at normal speed.
    pub fn shown(&self, steps: usize) -> u32 {
        let [now, next] = [steps, steps + 1].map(|step| self.stop(step));
        next.saturating_sub(now).clamp(STEP, SHOWN_MAX)
    }

    /// The x position of the state after a number of steps.
    pub fn stop(&self, steps: usize) -> u32 {
        let last = self.stops.last();
        self.stops.get(steps).or(last).copied().unwrap_or_default()
    }

    /// The state nearest to an x position.
    pub fn nearest(&self, x: u32) -> usize {
        let after = self.stops.partition_point(|stop| *stop < x);
        let far = |step: usize| self.stop(step).abs_diff(x);
        match after.checked_sub(1) {
            Some(before) if after == self.stops.len() || far(before) <= far(after) => before,
            _ => after,
        }
    }

    /// What the lanes show: the present a bit right of the middle, so that there is room for what comes.
    pub fn window(&self, steps: usize, zoom: i32) -> Window {
        let whole = self.stops.last().copied().unwrap_or_default();
        let wanted = match zoom {
            0.. => WINDOW >> zoom.min(3),
            out => WINDOW.saturating_mul(1 << out.unsigned_abs().min(20)),
        };
        let span = wanted.min((whole + whole / 2).max(WINDOW));
        let start = self.stop(steps).saturating_sub(span / 16 * 10);
        Window { start, span }
    }

    /// The distance on the x axis to a virtual time.
    fn pass(&mut self, x: u32, now: u64, then: u64) -> u32 {
        let Some(passes) = then.checked_sub(now).filter(|passes| *passes > 0) else {
            return 0;
        };
        let drawn = u32::try_from(passes).map_or(IDLE_MAX, |ms| ms.clamp(IDLE_MIN, IDLE_MAX));
        let cut = passes > u64::from(IDLE_MAX);
        self.times.push(Time {
            x: x + drawn,
            at: then,
            cut,
        });
        drawn
    }

    fn add(&mut self, event: &Event, x: u32, homes: &mut BTreeMap<Arc<str>, usize>) {
        let (lane, sign) = match &event.what {
            EventKind::Recomputed { version } => (&mut self.controller, Sign::Version(*version)),
            EventKind::ControllerElected { .. } => {
                let broker = event.broker.clone().unwrap_or_default();
                (&mut self.controller, Sign::Lease(broker))
            }
            EventKind::FileWritten { .. } => (&mut self.volume, Sign::Written),
            EventKind::FileWriteFailed { .. } => (&mut self.volume, Sign::Refused("")),
            EventKind::Answered { error, .. } if *error != ErrorCode::None => {
                (&mut self.clients, Sign::Refused(error.as_str()))
            }
            EventKind::JoinRefused => {
                let error = ErrorCode::NotCoordinator.as_str();
                (&mut self.clients, Sign::Refused(error))
            }
            what => {
                let Some(broker) = &event.broker else { return };
                let known = self.brokers.iter().position(|(id, _)| id == broker);
                let at = known.unwrap_or_else(|| {
                    self.brokers.push((broker.clone(), Lane::default()));
                    self.brokers.len() - 1
                });
                let Some((_, lane)) = self.brokers.get_mut(at) else {
                    return;
                };
                let sign = match what {
                    EventKind::BrokerStopped => {
                        lane.downs.push(Down {
                            from: x,
                            to: None,
                            since: Some(event.at),
                        });
                        return;
                    }
                    EventKind::BrokerStarted => {
                        if let Some(down) = lane.downs.last_mut() {
                            down.to.get_or_insert(x);
                        }
                        Sign::Starts
                    }
                    EventKind::BrokerDrains => Sign::Drains,
                    EventKind::AssignmentApplied { .. } => Sign::Applied(0, 0),
                    EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. } => {
                        Sign::Swept
                    }
                    EventKind::GroupCreated => {
                        let group = event.group.clone().unwrap_or_default();
                        let before = homes.insert(group, at);
                        match before.is_some_and(|before| before != at) {
                            true => Sign::Rejoined,
                            false => Sign::Joined,
                        }
                    }
                    _ => return,
                };
                (lane, sign)
            }
        };
        lane.add(Mark { x, sign, count: 1 });
    }
}

impl Lane {
    /// The marks in a window, with overlapping marks merged.
    pub fn within(&self, window: Window, apart: u32) -> Vec<Vec<Mark>> {
        let from = self.marks.partition_point(|mark| mark.x < window.start);
        let marks = self.marks.iter().skip(from);
        let mut heaps: Vec<Lane> = Vec::new();
        let mut first = 0;
        for mark in marks.take_while(|mark| mark.x <= window.start + window.span) {
            if heaps.is_empty() || mark.x - first >= apart {
                first = mark.x;
                heaps.push(Lane::default());
            }
            if let Some(heap) = heaps.last_mut() {
                heap.add(Mark {
                    x: first,
                    ..mark.clone()
                });
            }
        }
        heaps.into_iter().map(|heap| heap.marks).collect()
    }

    /// Adds a mark, or merges it into one of the same kind and position.
    fn add(&mut self, mark: Mark) {
        let here = self.marks.iter_mut().rev();
        let mut here = here.take_while(|other| other.x == mark.x);
        match here.find(|other| other.sign.is_like(&mark.sign)) {
            Some(other) => {
                other.count += mark.count;
                other.sign.join(mark.sign);
            }
            None => self.marks.push(mark),
        }
    }
}

impl Sign {
    fn is_like(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }

    /// Merges a later sign of the same kind into this one.
    fn join(&mut self, later: Self) {
        match (self, later) {
            (Self::Applied(gained, lost), Self::Applied(more, less)) => {
                *gained += more;
                *lost += less;
            }
            (Self::Refused(error), Self::Refused(other)) if *error != other => *error = "",
            (Self::Refused(_), _) => {}
            (sign, later) => *sign = later,
        }
    }
}

impl Window {
    /// An x position as a fraction of the window; outside 0 to 1 if it is not visible.
    pub fn share(&self, x: u32) -> f64 {
        (f64::from(x) - f64::from(self.start)) / f64::from(self.span)
    }
}

/// Number of steps that a share of all of them is, for marks on the slider.
pub fn share_of(step: usize, of: usize) -> f64 {
    f64::from(u32_of(step)) / f64::from(u32_of(of.max(1)))
}

/// The minimum width of a step, even if no virtual time passes.
const STEP: u32 = 1000;
/// The distance from the state before a step to its events.
const LEAD: u32 = 150;
/// The minimum and maximum width of idle time.
const IDLE_MIN: u32 = 250;
const IDLE_MAX: u32 = 850;
/// The maximum playback duration of a step.
const SHOWN_MAX: u32 = 3000;
/// The initial width of the window.
const WINDOW: u32 = 6400;

#[cfg(test)]
mod tests {
    use orrery::assignment::Health;

    use super::*;
    use crate::app::model::UserCommand;

    fn mark(x: u32, sign: Sign, count: u32) -> Mark {
        Mark { x, sign, count }
    }

    #[test]
    fn steps_of_one_instant_stand_apart_and_idle_time_is_short() {
        let timeline = Timeline::new(&Model::demo());
        assert_eq!(timeline.stops, [0, 1000, 2000, 3000, 4000, 5000]);
        assert_eq!(timeline.versions, [(0, 41), (4, 42)]);
        let times: Vec<_> = timeline
            .times
            .iter()
            .map(|time| (time.x, time.at, time.cut))
            .collect();
        assert_eq!(times, [(0, 0, false), (2000, 20_000, true)]);
        assert_eq!(
            [0, 1499, 1501, 99_999].map(|x| timeline.nearest(x)),
            [0, 1, 2, 5]
        );
    }

    #[test]
    fn a_broker_that_dies_is_down_and_others_gain_what_it_had() {
        let mut model = Model::demo();
        model
            .push(
                UserCommand::Health(Arc::from("kaas-4"), Health::Dead),
                false,
            )
            .unwrap();
        let timeline = Timeline::new(&model);
        let lane = |id: &str| timeline.broker(id).unwrap();
        let died = Down {
            from: 5150,
            to: None,
            since: Some(20_000),
        };
        assert_eq!(lane("kaas-4").downs, [died]);
        assert_eq!(
            lane("kaas-3").downs,
            [Down {
                from: 0,
                to: None,
                since: None
            }]
        );
        assert_eq!(
            timeline.controller.marks.last(),
            Some(&mark(5150, Sign::Version(43), 1))
        );
        // It lost them when the other brokers loaded the previous version.
        let last = lane("kaas-1").marks.iter().rev().take(3).rev().cloned();
        assert_eq!(
            last.collect::<Vec<_>>(),
            [
                mark(4150, Sign::Moved(0, 10), 1),
                mark(5150, Sign::Applied(0, 0), 1),
                mark(5150, Sign::Swept, 9)
            ]
        );
    }

    #[test]
    fn marks_that_would_cover_each_other_become_one_with_a_count() {
        let mut lane = Lane::default();
        for (x, error) in [(10, "A"), (10, "A"), (12, "A"), (50, "A"), (55, "B")] {
            lane.add(mark(x, Sign::Refused(error), 1));
        }
        let window = Window {
            start: 5,
            span: 100,
        };
        assert_eq!(
            lane.within(window, 10),
            [
                vec![mark(10, Sign::Refused("A"), 3)],
                vec![mark(50, Sign::Refused(""), 2)]
            ]
        );
    }
}
