//! An editable document: a scenario, undoable edits and a playback position, for kaas, Apache Kafka
//! or both under one clock.
//!
//! It knows neither the browser nor any layout. [`view`] has the data of the inspector, the
//! timeline and the request form.
//!
//! ```
//! use orrery_scenario::Flavor;
//! use orrery_session::{Edit, Session};
//!
//! let mut session = Session::example()?.edit(&Edit::Kill("kaas-1".into()))?.finish()?;
//! session.finish_playing();
//! assert_eq!(session.outcome(Flavor::Kaas).map(|outcome| outcome.moved), Some(4));
//! # Ok::<(), orrery_session::SessionError>(())
//! ```
//!
//! An [`Edit`] expands to an [`Action`]: scenario steps at one virtual time. Each shown system plays
//! the same actions in a [`Run`]. Whatever needs simulating returns a [`Job`], which computes the
//! next session in slices and leaves the current one unchanged.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

mod action;
mod answer;
mod assignment;
mod broker_events;
mod census;
mod checkpoint;
mod consumers;
mod demonstration;
mod design;
mod difference;
mod edit;
mod effects;
mod error;
mod expand;
mod file;
mod follower;
mod job;
mod label;
mod open;
mod origin;
mod outcome;
mod overlap;
mod pacing;
mod phase;
mod placement;
mod prelude;
mod projection;
mod ranking;
mod real_members;
mod record;
mod rolling;
mod run;
mod scene;
mod script;
pub mod scripted;
mod settle;
pub mod status;
mod story;
mod timeline;
mod transport;
mod trial;
mod variation;
pub mod view;
mod walkthrough;
mod workload;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_scenario::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use std::sync::{Arc, OnceLock};

use orrery_model::base::time::Millis;
use orrery_model::protocol::design::Rules;
use orrery_scenario::Flavor;
pub use orrery_scenario::Variation;

pub use action::is_command;
pub use action::{Action, ActionKind, ConsumerChange, TopicChange};
pub use answer::{
    Account, Brief, CausedMove, Headline, MainCost, Procedure, RiskyMoves, ScenarioAnswer,
    SoleAction, consumer_failure, told_time,
};
pub use assignment::{AssignmentCheck, UnknownBroker};
pub use checkpoint::Checkpoint;
pub use consumers::{default_settings, id_prefix};
pub use design::{DesignChange, TIMERS, TimedDesign, VERSION};

pub use edit::{Edit, FAILOVER_MS, NewGroups, REBALANCE_MS};
pub use effects::SideEffects;
pub use error::SessionError;
pub use file::end_marker;
pub use follower::Follower;
pub use job::{Job, Progress};
pub use open::interpret_volume;
pub use origin::Files;
pub use outcome::{ConsumerCounts, Outcome, Reason};
pub use phase::PhaseName;
pub use phase::{Phase, PhaseKind, Trigger};
pub use placement::{
    Decider, GroupHistory, InterruptedTime, Interruption, LaneChange, Outage, Pause, Placement,
    PlacementState,
};
pub use prelude::{InitialState, Prelude};
pub use record::Record;
pub use rolling::restarted_broker;
pub use run::Run;
pub use scene::broker_order;
pub use scene::broker_prefix;
pub use scene::{Scene, SceneBroker, SceneGroup};
pub use script::Change;
use serde::{Deserialize, Serialize};
pub use status::ConsumerStatus;
pub use story::{Story, StoryLine};
pub use timeline::Position;
pub use workload::COMMITTING_CONSUMERS_MAX;

use self::job::Destination;
use self::script::{EditHistory, Script};
use self::timeline::Timeline;
use self::transport::Playing;

/// A scenario with its edits, simulated to its end, and a position in it. Clones are cheap.
#[derive(Clone, Debug)]
pub struct Session {
    history: Arc<EditHistory>,
    script: Arc<Script>,
    runs: Runs,
    timeline: Arc<Timeline>,
    position: Position,
    playing: Option<Playing>,
    /// Caches the first difference of the action at the position.
    difference: Arc<OnceLock<Option<Millis>>>,
    branches: Arc<Vec<Session>>,
    /// Whether it is a scenario file that has not been changed since it was opened.
    is_as_opened: bool,
}

/// The systems that a session simulates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Systems {
    /// Only kaas.
    Kaas,
    /// Only Apache Kafka.
    Kafka,
    /// Both, under one clock.
    Both,
}

#[derive(Clone, Debug)]
enum Runs {
    One([Run; 1]),
    Both([Run; 2]),
}

impl Session {
    /// The simulated systems.
    #[must_use]
    pub fn systems(&self) -> Systems {
        match &self.runs {
            Runs::One([run]) => run.flavor().into(),
            Runs::Both(_) => Systems::Both,
        }
    }

    /// Plays the same actions in other systems. At the end, the last action plays again.
    ///
    /// # Errors
    /// The cluster cannot start in one of them.
    pub fn show(&self, systems: Systems) -> Result<Job, SessionError> {
        let last = self.actions().last();
        let settles = last.is_some_and(|action| !action.is_setup() && action.kind.settles());
        let mut rested = self.clone();
        rested.finish_edit();
        let destination = if settles && rested.is_at_end() {
            let last = self.actions().len() - 1;
            Destination::Play(self.rolling_restart_of(last).map_or(last, |actions| actions.start))
        } else {
            rested.here()
        };
        let history = EditHistory::clone(&self.history);
        let job = Job::new(history, systems, Some(self), destination)?;
        Ok(job.settling(settles).opened(self.is_as_opened))
    }

    /// The runs of the simulated systems, kaas first.
    #[must_use]
    pub const fn runs(&self) -> &[Run] {
        match &self.runs {
            Runs::One(runs) => runs,
            Runs::Both(runs) => runs,
        }
    }

    /// The run of one system, if it is simulated.
    #[must_use]
    pub fn run(&self, flavor: Flavor) -> Option<&Run> {
        self.runs().iter().find(|run| run.flavor() == flavor)
    }

    /// The first of [`Session::runs`].
    #[must_use]
    pub const fn primary(&self) -> &Run {
        let (Runs::One([run]) | Runs::Both([run, _])) = &self.runs;
        run
    }

    /// The scenario's own actions and the user's, in order.
    #[must_use]
    pub fn actions(&self) -> &[Arc<Action>] {
        &self.script.actions
    }

    /// The number of actions that have started at the position.
    #[must_use]
    pub fn actions_started(&self) -> usize {
        self.timeline.stop(self.position.stop).actions
    }

    /// The virtual time at which the session ends.
    #[must_use]
    pub fn end(&self) -> Millis {
        self.script.end
    }

    /// kaas' rule variants.
    #[must_use]
    pub fn rules(&self) -> Rules {
        self.design()
    }

    /// Whether both are edits of one start.
    #[must_use]
    pub fn has_origin_of(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.history.origin, &other.history.origin)
    }

    /// The initial files of the shared volume.
    #[must_use]
    pub fn files(&self) -> &Files {
        &self.history.origin.head.setup.volume
    }

    /// Whether kaas recomputes, reads and sweeps only on the user's command.
    #[must_use]
    pub fn is_manual(&self) -> bool {
        let mode = self.started().rev().find_map(|action| match action.kind {
            ActionKind::SetManual(manual) => Some(manual),
            _ => None,
        });
        mode.unwrap_or_default()
    }

    /// The sessions that were kept for comparison, oldest first.
    #[must_use]
    pub fn branches(&self) -> &[Self] {
        &self.branches
    }

    /// Keeps a copy of the session for comparison.
    pub fn keep_branch(&mut self) {
        let branch = self.as_branch();
        Arc::make_mut(&mut self.branches).push(branch);
    }

    /// Swaps the session with a kept one.
    pub fn switch_branch(&mut self, index: usize) {
        let mut branches = self.branches.clone();
        if let Some(branch) = Arc::make_mut(&mut branches).get_mut(index) {
            let walkthrough = self.walkthrough().to_vec();
            *self = std::mem::replace(branch, self.as_branch());
            self.set_walkthrough(walkthrough);
            self.branches = branches;
        }
    }

    /// Discards a kept session.
    pub fn drop_branch(&mut self, index: usize) {
        if index < self.branches.len() {
            Arc::make_mut(&mut self.branches).remove(index);
        }
    }

    fn as_branch(&self) -> Self {
        let mut branch = self.clone();
        branch.finish_edit();
        branch.pause();
        branch.branches = Arc::default();
        branch
    }

    /// The actions that have started at the position.
    fn started(&self) -> impl DoubleEndedIterator<Item = &Arc<Action>> {
        self.actions().iter().take(self.actions_started())
    }
}

impl Runs {
    const fn as_mut_slice(&mut self) -> &mut [Run] {
        match self {
            Self::One(runs) => runs,
            Self::Both(runs) => runs,
        }
    }
}

impl From<Flavor> for Systems {
    fn from(flavor: Flavor) -> Self {
        match flavor {
            Flavor::Kaas => Self::Kaas,
            Flavor::Kafka => Self::Kafka,
        }
    }
}
