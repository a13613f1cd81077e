//! Stories with consumers that act by themselves: versions of one, and the moment that is looked at. A pure reducer.

pub mod axis;
pub mod lanes;
pub mod scene;
pub mod steps;

use std::rc::Rc;
use std::sync::Arc;

use orrery::base::json::Json;
use orrery::scenario::{self, Flavor, Playback, SETTLE_MS, Scenario, Stride};
use serde_json::json;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};
use crate::widgets::same::Same;

/// Everything that the view of a running cluster depends on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Story {
    /// How the story went, and how it would have gone.
    pub versions: Vec<Version>,
    /// The one that is shown.
    pub shown: usize,
    /// The one that it is compared with.
    pub against: Option<usize>,
    /// Frames before the moment that is shown.
    pub at: u32,
    /// Virtual ms of that moment if it lies between two frames.
    pub between: Option<u64>,
    /// How far one goes at a time.
    pub stride: Stride,
    /// Whether it goes on by itself.
    pub playing: bool,
    /// How fast, as a place in [`PACES`].
    pub pace: usize,
    /// Whom one follows.
    pub selected: Option<Subject>,
    /// Why the last thing that was asked for cannot be.
    pub problem: Option<String>,
    /// Up to which virtual ms a version is played that takes long.
    pub busy: Option<u64>,
}

/// One way in which the story goes.
#[derive(Clone, Debug, PartialEq)]
pub struct Version {
    /// What is special about it.
    pub name: Rc<str>,
    /// What happens.
    pub playback: SharedPlayback,
    /// Whether a person has made it, or was at a moment of it: then it stays beside another story.
    pub is_own: bool,
}

/// A playback, compared by pointer.
pub type SharedPlayback = Same<Playback>;

/// Somebody in a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A broker.
    Broker(Arc<str>),
    /// A group.
    Group(Arc<str>),
    /// A client.
    Client(Arc<str>),
}

/// What a person does, or what has been played.
#[derive(Clone, Debug)]
pub enum Turn {
    /// Another story begins, and is shown from this virtual ms on; `None`: where something happens to a broker.
    Open(Version, Option<u64>),
    /// A version is played, and shown from this virtual ms on.
    Add(Version, u64),
    /// This version is played for longer.
    Extend(usize, Version),
    /// To the moment after so many frames.
    Seek(u32),
    /// To a virtual ms, whether anything happens then or not.
    Moment(u64),
    /// One stride forward, or back.
    Go(bool),
    /// Another stride.
    Stride(Stride),
    /// Plays or pauses.
    Toggle,
    /// Another pace.
    Pace(usize),
    /// Time for the next frame, if it plays.
    Tick,
    /// Another version.
    Show(usize),
    /// Follows somebody, or no longer.
    Select(Option<Subject>),
    /// It cannot be, and why.
    Refuse(Option<String>),
    /// A version takes long, and has got so far.
    Busy(Option<u64>),
}

/// How a story is to go on, or to have gone.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Something happens at the moment that is shown: the fields of a step, without `at`.
    Do(Vec<(String, Json)>),
    /// This step does not happen.
    Without(usize),
    /// In the other system.
    Twin,
    /// Under another variant of a design rule.
    Rule(&'static str, &'static str),
    /// For another while.
    Longer,
}

impl Story {
    /// The version that is shown.
    pub fn version(&self) -> Option<&Version> {
        self.versions.get(self.shown)
    }

    /// The version that it is compared with.
    pub fn other(&self) -> Option<&Version> {
        let at = self.against.filter(|at| *at != self.shown)?;
        self.versions.get(at)
    }

    /// Virtual ms of the moment that is shown.
    pub fn now(&self) -> u64 {
        let frame = || {
            self.version()
                .map_or(0, |version| version.playback.time(self.at))
        };
        self.between.unwrap_or_else(frame)
    }

    /// The beginning of the version that a change makes, and up to when it is to be played.
    pub fn changed(&self, change: &Change) -> Result<(Version, u64), String> {
        let shown = self.version().ok_or_else(String::new)?;
        let (playback, now) = (&shown.playback, self.now());
        let story = playback.scenario();
        let told = |story: Result<Scenario, scenario::ScenarioError>| {
            let story = story.map_err(|error| error.to_string())?;
            playback.branch(story).map_err(|error| error.to_string())
        };
        let mut end = playback.end();
        let (name, playback) = match change {
            Change::Do(fields) => {
                let mut step = vec![("at".to_owned(), json!(now).into())];
                step.extend_from_slice(fields);
                let playback = told(story.edited_with_json(None, Some(Json::object(step))))?;
                // What happens late needs time to show what comes of it.
                end = end.max(now + SETTLE_MS);
                // It stands after those of its time.
                let mut steps = playback.scenario().steps.iter();
                let step = steps.rfind(|step| step.at <= now);
                let name = step.map(|step| steps::sentence(&step.action).text());
                (name.unwrap_or_default(), playback)
            }
            Change::Without(at) => {
                let step = story.steps.get(*at);
                let step = step.map(|step| steps::sentence(&step.action).text());
                let name = say(keys::STORY_WITHOUT).name("step", &step.unwrap_or_default());
                (name.text(), told(story.edited(Some(*at), None))?)
            }
            Change::Twin => {
                let twin = scenario::translate(story).map_err(|error| error.to_string())?;
                let name = t(system(twin.scenario.head.flavor));
                let playback = Playback::start(twin.scenario).map_err(|error| error.to_string())?;
                (name, playback)
            }
            Change::Rule(rule, variant) => {
                let mut head = story.head.clone();
                head.setup.rules.set(rule, variant);
                let name = say(keys::DID_RULE)
                    .name("rule", rule)
                    .name("variant", variant);
                (name.text(), told(Scenario::compose(&head, &story.steps))?)
            }
            Change::Longer => {
                end += SETTLE_MS;
                (shown.name.to_string(), (**playback).clone())
            }
        };
        Ok((Version::new(&name, playback), end))
    }
}

impl Change {
    /// Adds a step with these string fields.
    pub fn step(fields: &[(&str, &str)]) -> Self {
        let field = |&(name, value): &(&str, &str)| (name.to_owned(), Json::string(value));
        Self::Do(fields.iter().map(field).collect())
    }
}

impl Version {
    /// A version with its playback, which may still have to be played.
    pub fn new(name: &str, playback: Playback) -> Self {
        Self {
            name: Rc::from(name),
            playback: Same(Rc::new(playback)),
            is_own: false,
        }
    }
}

impl Reducible for Story {
    type Action = Turn;

    fn reduce(self: Rc<Self>, turn: Turn) -> Rc<Self> {
        let mut next = (*self).clone();
        next.problem = None;
        if !matches!(
            turn,
            Turn::Select(_) | Turn::Stride(_) | Turn::Pace(_) | Turn::Refuse(_) | Turn::Busy(_)
        ) {
            next.between = None;
        }
        match turn {
            Turn::Open(version, at) => {
                let playback = &version.playback;
                let shown_from =
                    at.map_or_else(|| first_trouble(playback), |at| playback.frames_by(at));
                let mut versions = next.versions;
                versions.retain(|version| version.is_own);
                versions.push(Version {
                    is_own: at.is_some(),
                    ..version
                });
                next = Self {
                    stride: self.stride,
                    pace: self.pace,
                    at: shown_from,
                    shown: versions.len() - 1,
                    versions,
                    // Nothing was there before: it says why this is shown instead.
                    problem: self.problem.clone().filter(|_| self.versions.is_empty()),
                    ..Self::default()
                };
            }
            Turn::Add(version, now) => {
                next.at = version.playback.frames_by(now).max(1);
                next.against = Some(next.shown);
                next.shown = next.versions.len();
                next.versions.push(Version {
                    is_own: true,
                    ..version
                });
                next.busy = None;
                next.playing = false;
            }
            Turn::Extend(at, version) => {
                next.between = Some(self.now());
                if let Some(known) = next.versions.get_mut(at) {
                    known.playback = version.playback;
                }
                next.busy = None;
            }
            Turn::Seek(at) => {
                next.at = at;
                next.playing = false;
            }
            Turn::Moment(at) => {
                let frames = self.version().map(|version| version.playback.frames_by(at));
                next.at = frames.unwrap_or_default();
                next.between = Some(at).filter(|at| *at != next.now());
                next.playing = false;
            }
            Turn::Go(forward) => {
                next.at = next.stepped(forward);
                next.playing = false;
            }
            Turn::Stride(stride) => next.stride = stride,
            Turn::Toggle => {
                next.playing = !self.playing && !self.versions.is_empty();
                if next.playing && next.is_at_end() {
                    next.at = 0;
                }
            }
            Turn::Pace(pace) => next.pace = pace.min(PACES.len() - 1),
            Turn::Tick if !self.playing => return self,
            Turn::Tick => {
                next.at = next.stepped(true);
                next.playing = !next.is_at_end();
            }
            Turn::Show(version) => {
                let now = self.now();
                next.against = Some(self.shown).filter(|shown| *shown != version);
                next.shown = version.min(self.versions.len().saturating_sub(1));
                next.at = next
                    .version()
                    .map_or(0, |version| version.playback.frames_by(now));
            }
            Turn::Select(subject) => next.selected = subject,
            Turn::Refuse(problem) => {
                next.problem = problem;
                next.busy = None;
            }
            Turn::Busy(busy) => next.busy = busy,
        }
        Rc::new(next)
    }
}

impl Story {
    fn stepped(&self, forward: bool) -> u32 {
        self.version().map_or(0, |version| match forward {
            true => version.playback.next(self.at, self.stride),
            false => version.playback.previous(self.at, self.stride),
        })
    }

    fn is_at_end(&self) -> bool {
        let version = self.version();
        version.is_none_or(|version| self.at >= version.playback.len())
    }
}

/// The moment at which something first happens to a broker, else the end.
pub fn first_trouble(playback: &Playback) -> u32 {
    let steps = &playback.scenario().steps;
    let is_trouble = |step: u32| {
        let step = steps.get(step as usize);
        step.is_some_and(|step| {
            matches!(
                step.action,
                scenario::Action::Cluster(_) | scenario::Action::Kafka(_)
            )
        })
    };
    let mut frames = playback.frames().iter();
    let first = frames.position(|frame| frame.step.is_some_and(is_trouble));
    first.map_or(playback.len(), |first| first as u32 + 1)
}

/// Per cent of the usual pace, the usual one first.
pub const PACES: [u32; 5] = [100, 25, 50, 200, 1000];

/// The name of a system.
pub fn system(flavor: Flavor) -> Key {
    match flavor {
        Flavor::Kaas => keys::SYSTEM_KAAS,
        Flavor::Kafka => keys::SYSTEM_KAFKA,
    }
}

/// The story that the view begins with: three groups of consumers, and a broker dies.
pub fn example() -> Result<Scenario, scenario::ScenarioError> {
    let mut steps = Vec::new();
    // One group on each broker.
    for group in ["billing", "orders", "payments"] {
        for number in 1..=3 {
            let id = format!("{group}-{number}");
            steps.push(json!({"at": 0, "client": "start", "id": id, "group": group}));
        }
    }
    steps.push(json!({"at": 60_000, "cluster": "kill", "broker": "kaas-1"}));
    let file = json!({
        "scenario": 1,
        "name": "a-broker-dies",
        "title": t(keys::STORY_EXAMPLE),
        "flavor": "kaas",
        "clock": "auto",
        "brokers": ["kaas-0", "kaas-1", "kaas-2"],
        "topics": {"t": 6},
        "steps": steps,
    });
    Scenario::from_json(file.into())
}
