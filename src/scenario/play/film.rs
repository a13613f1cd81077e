//! A scenario played once with its clients, to look at any moment of it and to change its story.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::mail::{Mail, Unresolved};
use super::picture::Picture;
use super::world::World;
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::error::ModelError;
use crate::base::limits::{EVENTS_MAX, within};
use crate::base::messages::Message;
use crate::base::time::Millis;
use crate::client::Impact;
use crate::protocol::api::ErrorCode;
use crate::protocol::event::{Cause, Event, EventKind};
use crate::scenario::Scenario;
use crate::scenario::step::Action;

/// A scenario that was played up to a virtual time.
///
/// It consists of frames: each is one thing that happened and all that it caused without delay. Heartbeats that
/// find everything in order show nothing. States are kept every now and then, so looking at one frame plays a short
/// piece again, not the whole story.
///
/// ```
/// use orrery::scenario::{self, Film};
///
/// let story = scenario::parse(r#"{"scenario":1,"name":"s","title":"s","flavor":"kafka",
///     "steps":[{"client":"start","id":"c1","group":"g"}]}"#)?;
/// let film = Film::new(story, 10_000)?;
/// let last = film.picture(film.len());
/// assert_eq!(last.clients.first().map(|client| client.reads.len()), Some(4));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug)]
pub struct Film {
    scenario: Arc<Scenario>,
    frames: Vec<Frame>,
    events: Vec<Event>,
    /// States with the number of frames before them, the start first.
    stills: Vec<(u32, Reel)>,
    /// Instants played since the last of them.
    since: u64,
    /// Instants between two of them.
    apart: u64,
    /// The state at the end.
    last: Reel,
    /// Steps that the model could not carry out, each with the reason.
    impossible: Vec<(u32, Message)>,
}

/// One thing that happened, with what it caused without delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// Virtual time in ms.
    pub at: Millis,
    /// The step of the scenario that did it; `None`: it was due.
    pub step: Option<u32>,
    /// Number of events up to its end.
    events: u32,
}

/// How far one goes at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stride {
    /// To the next thing that happens.
    #[default]
    Frame,
    /// To the next answer that a client gets.
    Request,
    /// To the next time that runs out.
    Timer,
    /// To the next change of a group's state.
    State,
    /// To the end of the next rebalance.
    Rebalance,
}

/// Where two films part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parting<'f> {
    /// Frames that are the same.
    pub frames: u32,
    /// What happens next in the first one, if anything.
    pub one: Option<&'f Event>,
    /// What happens next in the other one, if anything.
    pub other: Option<&'f Event>,
}

/// The state of a film between two frames.
#[derive(Clone, Debug)]
struct Reel {
    world: World,
    mail: Mail,
    /// The next step of the scenario.
    next: usize,
}

/// What one frame shows.
struct Shot {
    step: Option<u32>,
    events: Vec<Event>,
    impossible: Option<Message>,
}

/// What came of playing.
enum Played {
    /// A frame.
    Shot(Shot),
    /// Nothing more shows by the end.
    End,
    /// Nothing has shown so far, and more was not asked for.
    Pause,
}

impl Film {
    /// Plays a scenario up to a virtual time in ms, with the file's seed.
    ///
    /// Its expectations are left out. Steps that the model refuses are told by [`Film::impossible`].
    ///
    /// # Errors
    /// A cluster that cannot start, or more than [`EVENTS_MAX`] events.
    pub fn new(scenario: Scenario, end: Millis) -> Result<Self, ModelError> {
        let mut film = Self::start(scenario)?;
        film.go_on(end, u64::MAX)?;
        Ok(film)
    }

    /// A film of which nothing is played yet.
    ///
    /// # Errors
    /// A cluster that cannot start.
    pub fn start(scenario: Scenario) -> Result<Self, ModelError> {
        let start = Reel {
            world: World::new(&scenario.head, scenario.head.seed.unwrap_or_default())?,
            mail: Mail::default(),
            next: 0,
        };
        Ok(Self {
            scenario: Arc::new(scenario),
            frames: Vec::new(),
            events: Vec::new(),
            stills: vec![(0, start.clone())],
            since: 0,
            apart: APART,
            last: start,
            impossible: Vec::new(),
        })
    }

    /// Plays on up to a later time in ms, or through so many instants at which something is due. Returns whether it
    /// has got there.
    ///
    /// # Errors
    /// More than [`EVENTS_MAX`] events; the film ends there.
    pub fn go_on(&mut self, end: Millis, instants: u64) -> Result<bool, ModelError> {
        let mut left = instants;
        while left > 0 {
            let before = left;
            let played = self.last.play(&self.scenario, end, &mut left)?;
            self.since += before - left;
            let shot = match played {
                Played::Shot(shot) => shot,
                Played::End => return Ok(true),
                Played::Pause => break,
            };
            self.events.extend(shot.events);
            within("events", u64_of(self.events.len()), EVENTS_MAX)?;
            if let (Some(step), Some(reason)) = (shot.step, shot.impossible) {
                self.impossible.push((step, reason));
            }
            self.frames.push(Frame {
                at: self.last.world.now(),
                step: shot.step,
                events: u32_of(self.events.len()),
            });
            if self.since >= self.apart {
                self.keep();
            }
        }
        Ok(false)
    }

    /// Keeps the present state, and every other one only where there are too many.
    fn keep(&mut self) {
        self.since = 0;
        self.stills.push((self.len(), self.last.clone()));
        if self.stills.len() > STILLS_MAX {
            self.apart *= 2;
            let mut at = 0;
            self.stills.retain(|_| {
                at += 1;
                at % 2 == 1
            });
        }
    }

    /// The film of another story, as far as it is the same; [`Film::go_on`] plays the rest.
    ///
    /// # Errors
    /// A cluster that cannot start.
    pub fn retold(&self, scenario: Scenario) -> Result<Self, ModelError> {
        if scenario.head != self.scenario.head {
            return Self::start(scenario);
        }
        let steps = self.scenario.steps.iter().zip(&scenario.steps);
        let same = steps.take_while(|(one, other)| one == other).count();
        let firsts = [&*self.scenario, &scenario].map(|story| story.steps.get(same));
        let parts = firsts.iter().flatten().map(|step| step.at).min();
        let is_common = |still: &&(u32, Reel)| {
            let (_, reel) = still;
            reel.next <= same && parts.is_none_or(|at| reel.world.now() < at)
        };
        // Nothing has been played at the first.
        let later = self.stills.iter().skip(1).take_while(is_common);
        let stills: Vec<(u32, Reel)> = self.stills.iter().take(1).chain(later).cloned().collect();
        let Some((frames, last)) = stills.last().cloned() else {
            return Self::start(scenario);
        };
        let next = u32_of(last.next);
        let impossible = self.impossible.iter().filter(|(step, _)| *step < next);
        Ok(Self {
            frames: self.frames.iter().take(usize_of(frames)).copied().collect(),
            events: self
                .events
                .iter()
                .take(self.events_before(frames))
                .cloned()
                .collect(),
            impossible: impossible.cloned().collect(),
            scenario: Arc::new(scenario),
            since: 0,
            apart: self.apart,
            stills,
            last,
        })
    }

    /// The story.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Virtual time in ms up to which it is played.
    #[must_use]
    pub fn end(&self) -> Millis {
        self.last.world.now()
    }

    /// Virtual time in ms after so many frames.
    #[must_use]
    pub fn time(&self, frames: u32) -> Millis {
        match frames.checked_sub(1) {
            _ if frames >= self.len() => self.end(),
            Some(last) => self.frames.get(usize_of(last)).map_or(0, |frame| frame.at),
            None => 0,
        }
    }

    /// Number of frames.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32_of(self.frames.len())
    }

    /// Whether nothing happens in it.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.frames.is_empty()
    }

    /// All frames.
    #[must_use]
    pub fn frames(&self) -> &[Frame] {
        &self.frames
    }

    /// Everything that happens, in order.
    #[must_use]
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// What happens in a frame, from 0.
    #[must_use]
    pub fn events_of(&self, frame: u32) -> &[Event] {
        let range = self.events_before(frame)..self.events_before(frame.saturating_add(1));
        self.events.get(range).unwrap_or_default()
    }

    /// How many events there are in so many frames.
    #[must_use]
    pub fn events_before(&self, frames: u32) -> usize {
        let last = frames.min(self.len()).checked_sub(1);
        let last = last.and_then(|last| self.frames.get(usize_of(last)));
        last.map_or(0, |frame| usize_of(frame.events))
    }

    /// How many frames there are up to the end of a ms.
    #[must_use]
    pub fn frames_by(&self, at: Millis) -> u32 {
        u32_of(self.frames.partition_point(|frame| frame.at <= at))
    }

    /// Steps that the model could not carry out: number in the scenario, and the reason.
    #[must_use]
    pub fn impossible(&self) -> &[(u32, Message)] {
        &self.impossible
    }

    /// Everything as it is after so many frames, at most after the last.
    #[must_use]
    pub fn picture(&self, frames: u32) -> Picture {
        let reel = self.reel(frames);
        Picture::of(&reel.world, &reel.mail.clients)
    }

    /// What each group has paid after so many frames.
    #[must_use]
    pub fn bills(&self, frames: u32) -> BTreeMap<Arc<str>, Impact> {
        let reel = self.reel(frames);
        reel.mail.clients.bills(reel.world.now())
    }

    fn reel(&self, frames: u32) -> Reel {
        if frames >= self.len() {
            return self.last.clone();
        }
        let after = self.stills.partition_point(|(before, _)| *before <= frames);
        let still = after.checked_sub(1).and_then(|at| self.stills.get(at));
        let (mut played, mut reel) = still
            .cloned()
            .unwrap_or_else(|| (frames, self.last.clone()));
        let mut shows = || reel.play(&self.scenario, self.end(), &mut { u64::MAX });
        while played < frames && matches!(shows(), Ok(Played::Shot(_))) {
            played += 1;
        }
        reel
    }

    /// The number of frames after the next thing of this kind, or the last.
    #[must_use]
    pub fn next(&self, frames: u32, stride: Stride) -> u32 {
        let mut later = frames..self.len();
        let found = later.find(|frame| self.shows(*frame, stride));
        found.map_or_else(|| self.len(), |frame| frame + 1)
    }

    /// The number of frames after the thing of this kind before, or none.
    #[must_use]
    pub fn previous(&self, frames: u32, stride: Stride) -> u32 {
        let mut earlier = (0..frames.saturating_sub(1)).rev();
        let found = earlier.find(|frame| self.shows(*frame, stride));
        found.map_or(0, |frame| frame + 1)
    }

    fn shows(&self, frame: u32, stride: Stride) -> bool {
        let mut events = self.events_of(frame).iter();
        match stride {
            Stride::Frame => true,
            Stride::Request => events.any(|event| matches!(event.what, EventKind::Answered { .. })),
            Stride::Timer => events.any(|event| matches!(event.because, Cause::Timer { .. })),
            Stride::State => {
                events.any(|event| matches!(event.what, EventKind::StateChanged { .. }))
            }
            Stride::Rebalance => events.any(
                |event| matches!(event.what, EventKind::StateChanged { to, .. } if to == STABLE),
            ),
        }
    }

    /// Where this film and another one part; `None`: both show the same.
    #[must_use]
    pub fn parts_from<'f>(&'f self, other: &'f Self) -> Option<Parting<'f>> {
        let both = || self.events.iter().zip(&other.events);
        let same = both().take_while(|(one, other)| one == other).count();
        let [one, other] = [self, other].map(|film| film.events.get(same));
        one.or(other)?;
        let events = u32_of(same);
        Some(Parting {
            frames: u32_of(self.frames.partition_point(|frame| frame.events <= events)),
            one,
            other,
        })
    }
}

impl Reel {
    /// Plays up to the next thing that shows; each instant takes one off `left`.
    fn play(
        &mut self,
        scenario: &Scenario,
        end: Millis,
        left: &mut u64,
    ) -> Result<Played, ModelError> {
        while *left > 0 {
            *left -= 1;
            let step = scenario.steps.get(self.next).filter(|step| step.at <= end);
            let by = step.map_or(end, |step| step.at);
            let shot = if self.mail.step(&mut self.world, by)? {
                Shot::of(self.settle())
            } else {
                self.world.advance_to(by.max(self.world.now()))?;
                if step.is_none() {
                    return Ok(Played::End);
                }
                self.perform(scenario)
            };
            if shot.step.is_some() || !shot.events.is_empty() {
                return Ok(Played::Shot(shot));
            }
        }
        Ok(Played::Pause)
    }

    /// Carries out the next step. An expectation shows nothing.
    fn perform(&mut self, scenario: &Scenario) -> Shot {
        let index = self.next;
        let Some(step) = scenario.steps.get(index) else {
            return Shot::of(Vec::new());
        };
        if matches!(step.action, Action::Expect(_) | Action::Answer(_)) {
            self.next += 1;
            return Shot::of(Vec::new());
        }
        let (taken, mut impossible) = match self.world.perform(scenario, index) {
            Ok(taken) => (taken, None),
            Err(error) => (1, Some(error.message())),
        };
        match &step.action {
            Action::Request(request) if taken == 1 => {
                impossible = match self.mail.send(request, &mut self.world) {
                    Ok(Ok(())) => None,
                    Ok(Err(Unresolved(reason))) => Some(reason),
                    Err(error) => Some(error.message()),
                };
            }
            action => self.mail.perform(action, &self.world),
        }
        self.next += taken;
        Shot {
            step: Some(u32_of(index)),
            events: self.settle(),
            impossible,
        }
    }

    /// Lets brokers and clients speak until nobody has anything to say at this moment.
    fn settle(&mut self) -> Vec<Event> {
        while self.mail.exchange_once(&mut self.world, &mut Vec::new()) {}
        let mut events = self.world.take_events();
        events.retain(|event| !is_quiet(event));
        events
    }
}

impl Shot {
    const fn of(events: Vec<Event>) -> Self {
        Self {
            step: None,
            events,
            impossible: None,
        }
    }
}

/// A heartbeat that finds everything in order. Thousands of consumers send little else.
fn is_quiet(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Answered {
            api: "Heartbeat",
            error: ErrorCode::None,
            ..
        }
    )
}

/// Kafka's name of the state in which a group has its assignment.
const STABLE: &str = "Stable";
/// Instants between two states that are kept, at first.
const APART: u64 = 200;
/// States kept at once.
const STILLS_MAX: usize = 256;

/// A story is played for so long after its last step: something can still come of it.
pub const PLAYED_ON_MS: Millis = 60_000;
