//! The captioned steps of a scenario. docs/SCENARIO.md, Walkthroughs.

use std::collections::BTreeMap;

use orrery_model::base::hash::fnv1a_32;
use orrery_model::base::messages::Locale;
use orrery_model::base::time::Millis;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::value::to_serde;
use super::{Flavor, Scenario};

/// The most steps of a walkthrough.
pub const STEPS_MAX: usize = 100;
/// The most runs beside a step's own.
pub const COMPARED_MAX: usize = 3;
/// The most answers to a question.
pub const ANSWERS_MAX: usize = 6;
/// The most characters of a caption.
pub const TEXT_MAX: usize = 600;
/// The most characters of a [`Made::subject`].
pub const SUBJECT_MAX: usize = 100;

/// One figure of the run at one time, with a caption.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Step {
    /// The conclusion. Without one, the narrator words the step.
    pub title: Text,
    /// The explanation, or the question.
    #[serde(skip_serializing_if = "is_default")]
    pub text: Text,
    /// The virtual time. By default it is the end.
    #[serde(skip_serializing_if = "is_default")]
    pub at: Option<Millis>,
    /// How many of the actions at exactly that time have started. By default all have.
    #[serde(skip_serializing_if = "is_default")]
    pub actions: Option<usize>,
    /// The phase at that time. By default the step shows the end of the millisecond.
    #[serde(skip_serializing_if = "is_default")]
    pub phase: Option<PhaseKind>,
    /// Which of several such phases at that time, from 0.
    #[serde(rename = "phaseIndex", skip_serializing_if = "is_default")]
    pub phase_index: Option<usize>,
    /// The time from which it plays. By default it is that of the previous step.
    #[serde(skip_serializing_if = "is_default")]
    pub from: Option<Millis>,
    /// What it draws.
    #[serde(skip_serializing_if = "is_default")]
    pub figure: FigureKind,
    /// The optional parts of the figure that it shows. By default it shows all.
    #[serde(skip_serializing_if = "is_default")]
    pub parts: Option<Vec<Part>>,
    /// The selected group.
    #[serde(skip_serializing_if = "is_default")]
    pub group: Option<String>,
    /// Whether the cluster figure says what each broker has in memory.
    #[serde(skip_serializing_if = "is_default")]
    pub memory: bool,
    /// The name of the scenario's own run beside others.
    #[serde(skip_serializing_if = "is_default")]
    pub label: Option<Text>,
    /// The line beside each run's name, with that run's values.
    #[serde(skip_serializing_if = "is_default")]
    pub summary: Option<Text>,
    /// The runs beside the scenario's own.
    #[serde(skip_serializing_if = "is_default")]
    pub compare: Vec<Comparison>,
    /// Whether the reader picks one of those runs at a time.
    #[serde(skip_serializing_if = "is_default")]
    pub choose: bool,
    /// The possible answers, if the step is a question.
    #[serde(skip_serializing_if = "is_default")]
    pub answers: Vec<Answer>,
    /// Log lines and commands, which take the figure's place.
    #[serde(skip_serializing_if = "is_default")]
    pub code: Vec<String>,
    /// Set if the page has computed the step from the run.
    #[serde(skip_serializing_if = "is_default")]
    pub made: Option<Made>,
}

/// What a step was computed from. A part that no longer has its [`digest`] has been edited.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Made {
    /// Names the action or other part of the history that the step is about.
    pub subject: String,
    /// The digest of the design and the cluster that the step showed.
    pub run: u32,
    /// The digest of the title before any edit.
    pub title: u32,
    /// The digest of the text before any edit.
    pub text: u32,
    /// The digest of the chosen figure and its group.
    pub figure: u32,
    /// The digest of the compared runs.
    pub compare: u32,
    /// The group that was open.
    #[serde(skip_serializing_if = "is_default")]
    pub group: Option<String>,
    /// Whether the run has changed since the caption was edited.
    #[serde(skip_serializing_if = "is_default")]
    pub outdated: bool,
    /// The subjects of other steps that the user has dropped.
    #[serde(skip_serializing_if = "is_default")]
    pub dropped: Vec<String>,
}

/// The hash of a value's JSON.
pub fn digest(value: &impl Serialize) -> u32 {
    fnv1a_32(&serde_json::to_vec(value).unwrap_or_default())
}

/// The figures that a step can show.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    strum::IntoStaticStr,
    strum::EnumString,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum FigureKind {
    /// Brokers, groups and the route of one group.
    #[default]
    Cluster,
    /// A group's partitions, consumers and coordinator.
    Group,
    /// A group's ownership chart over the whole run.
    Chart,
    /// A group's offsets in its consumers, its coordinator and storage.
    Offsets,
    /// A group's partitions as numbered records.
    Records,
    /// Which broker has coordinated each group, up to the step's time.
    Placement,
}

/// A part of a figure that a step can leave out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Part {
    /// Records: who has processed them, and each consumer's position.
    Consumers,
    /// Records: the committed offset.
    Commits,
    /// Records and group: the lag.
    Lag,
    /// Group: the time left in each session.
    Sessions,
    /// Group: the coordinator.
    Coordinator,
    /// Group: the requests to the coordinator.
    Requests,
    /// Group: the state diagram, the generation and the leader.
    States,
    /// Cluster: the route of one group.
    Route,
    /// Cluster: the volume or the offsets topic.
    Storage,
}

/// A link in the chain of causes that an action starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum PhaseKind {
    /// The action itself.
    Action,
    /// kaas: another broker takes the controller's Lease.
    Election,
    /// The controller notices that a broker has changed.
    Notice,
    /// kaas: the controller writes `assignment.json`.
    Write,
    /// kaas: brokers reject the file.
    Ignore,
    /// kaas: brokers load the file, which moves groups.
    Load,
    /// Kafka: partitions of `__consumer_offsets` get new leaders, which moves groups.
    Leaders,
    /// kaas: the old coordinators drop their copies.
    Sweep,
    /// Kafka: the new coordinators load groups and offsets.
    Restore,
    /// kaas: a commit overwrites offsets that the new coordinator has not loaded.
    Loss,
    /// Consumers find their new coordinator, without a rebalance.
    Reconnect,
    /// Consumers join their group again.
    Rejoin,
    /// Consumers resume, at their committed offsets if the coordinator has them.
    Offsets,
    /// Consumers resume, and have no committed offsets.
    Resume,
    /// A member's timer expires.
    Timer,
    /// A request changes the members of a group.
    Request,
    /// A group changes its state.
    State,
    /// Heartbeat responses tell the members to rejoin.
    Heartbeat,
    /// A consumer gives up partitions.
    Revoke,
    /// Consumers receive partitions.
    Owners,
    /// The coordinator stores a commit.
    Commit,
    /// A broker's error stops a consumer.
    Rejection,
}

/// Plain text, in one language or in both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Text {
    /// The same in every language.
    Plain(String),
    /// One text per language. An empty one has not been written, and the other stands for it.
    Translated {
        /// English.
        en: String,
        /// Simplified Chinese.
        zh: String,
    },
}

/// How a run differs from the scenario's own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Comparison {
    /// Its name.
    #[serde(skip_serializing_if = "is_default")]
    pub label: Option<Text>,
    /// The system.
    #[serde(skip_serializing_if = "is_default")]
    pub flavor: Option<Flavor>,
    /// Its rule variants. All other rules are kaas' own.
    #[serde(skip_serializing_if = "is_default")]
    pub rules: Option<BTreeMap<String, String>>,
    /// The protocol of all consumers: `eager`, `cooperative` or `consumer`.
    #[serde(skip_serializing_if = "is_default")]
    pub protocol: Option<String>,
    /// Whether all consumers are static members, or none.
    #[serde(rename = "static", skip_serializing_if = "is_default")]
    pub is_static: Option<bool>,
    /// Settings for all consumers.
    #[serde(skip_serializing_if = "is_default")]
    pub consumers: Map<String, Value>,
    /// Fields of the scenario file that it replaces, such as `config` or `steps`.
    #[serde(skip_serializing_if = "is_default")]
    pub scenario: Map<String, Value>,
}

/// A possible answer. The simulation decides whether it is correct.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The answer.
    pub text: Text,
    /// The expectation that holds if it is correct.
    pub expect: Value,
}

impl Text {
    /// The same sentence in both languages.
    pub fn translated(text: impl Fn(Locale) -> String) -> Self {
        Self::Translated { en: text(Locale::English), zh: text(Locale::Chinese) }
    }

    /// Replaces what a reader of this language sees, and keeps a translation.
    pub fn set(&mut self, locale: Locale, new: String) {
        match (self, locale) {
            (Self::Plain(text) | Self::Translated { en: text, .. }, Locale::English)
            | (Self::Plain(text) | Self::Translated { zh: text, .. }, Locale::Chinese) => {
                *text = new
            }
        }
    }

    /// The text for a reader of this language, with its placeholders.
    #[must_use]
    pub fn get(&self, locale: Locale) -> &str {
        let all = [locale, Locale::English, Locale::Chinese].map(|own| self.written_in(own));
        all.into_iter().find(|text| !text.is_empty()).unwrap_or_default()
    }

    /// Like [`Self::get`], but empty if only the other language has a text.
    #[must_use]
    pub fn written_in(&self, locale: Locale) -> &str {
        match (self, locale) {
            (Self::Plain(text) | Self::Translated { en: text, .. }, Locale::English)
            | (Self::Plain(text) | Self::Translated { zh: text, .. }, Locale::Chinese) => text,
        }
    }

    /// Changes what has been written.
    #[must_use]
    pub fn map(&self, change: impl Fn(&str) -> String) -> Self {
        match self {
            Self::Translated { .. } if !self.get(Locale::English).is_empty() => {
                Self::translated(|locale| {
                    Some(self.written_in(locale))
                        .filter(|own| !own.is_empty())
                        .map(&change)
                        .unwrap_or_default()
                })
            }
            Self::Translated { .. } => Self::Translated { en: change(""), zh: String::new() },
            Self::Plain(text) => Self::Plain(change(text)),
        }
    }
}

impl Default for Text {
    fn default() -> Self {
        Self::Plain(String::new())
    }
}

impl Scenario {
    /// Its captioned steps, if it has any.
    #[must_use]
    pub fn walkthrough(&self) -> Vec<Step> {
        let steps = self.source.as_ref().and_then(|source| source.get("walkthrough"));
        // The syntax was checked with the file.
        steps
            .and_then(|steps| serde_json::from_value(to_serde(steps.clone())).ok())
            .unwrap_or_default()
    }
}

/// Whether steps from a link or from storage stay within a file's counts.
pub fn is_within_limits(steps: &[Step]) -> bool {
    let is_short = |made: &Made| {
        let mut subjects = made.dropped.iter().chain([&made.subject]);
        made.dropped.len() <= STEPS_MAX && subjects.all(|own| own.len() <= SUBJECT_MAX)
    };
    let fits = |step: &Step| {
        step.compare.len() <= COMPARED_MAX
            && step.answers.len() <= ANSWERS_MAX
            && step.made.as_ref().is_none_or(is_short)
    };
    steps.len() <= STEPS_MAX && steps.iter().all(fits)
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
