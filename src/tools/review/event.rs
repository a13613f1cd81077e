//! The events that every design goes through, and the cluster on which they happen.

use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_measure::plan::{self, AllKeyword, BrokerSelection, ShutdownMode};
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_scenario::value::{string, text_of, with};
use orrery_scenario::written::{ClusterStep, WrittenStep};
use orrery_session::{
    Action, ActionKind, Change, Edit, FAILOVER_MS, Job, REBALANCE_MS, Session, SessionError,
    Systems, TimedDesign,
};
use orrery_verify::offsets::situation::Situation;
use serde::Serialize;

use crate::keys;

/// The note on the steps of an event that the user watches.
const WATCHED: &str = "watched";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::IntoStaticStr)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DesignEventId"))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Event {
    /// The busiest broker is killed.
    Crash,
    /// It returns, and is killed again. Only that second crash counts.
    SecondCrash,
    RollingRestart,
    AddBroker,
    /// The broker with the highest id is removed.
    RemoveBroker,
}

impl Event {
    pub const ALL: [Self; 5] =
        [Self::Crash, Self::SecondCrash, Self::RollingRestart, Self::AddBroker, Self::RemoveBroker];

    /// The event that causes a situation. The others need a transaction, or a broker that lags.
    #[must_use]
    pub const fn causing(situation: Situation) -> Option<Self> {
        match situation {
            Situation::FirstCommit => Some(Self::Crash),
            Situation::Return => Some(Self::SecondCrash),
            Situation::BothAccept | Situation::Transaction | Situation::MovedTransaction => None,
        }
    }
}

/// The actions of an event. Every design gets the same ones, at its own pace.
#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    pub(crate) event: Event,
    /// The broker that crashes, joins or leaves.
    pub(crate) broker: Arc<str>,
    actions: Vec<Arc<Action>>,
    /// It is simulated at least up to this time.
    end: Millis,
    is_paced: bool,
}

impl Script {
    /// `cluster` is under kaas' own design.
    pub(crate) fn of(event: Event, cluster: &Session) -> Result<Self, SessionError> {
        let scene = cluster.primary().scene();
        let busiest = scene.busiest_broker().and_then(|index| scene.brokers.get(index));
        let broker = match event {
            Event::AddBroker => cluster.next_broker_ids().next().map(Arc::from),
            Event::RemoveBroker => cluster.brokers().pop(),
            _ => busiest.map(|broker| broker.id.clone()),
        };
        let broker = broker.ok_or_else(|| Message::new(keys::REVIEW_NO_GROUPS))?;
        let at = cluster.edit_time();
        let action = |edit| Ok::<_, SessionError>(Action::new(at, &cluster.expand(&edit)?, true));
        let later =
            |after, step| Action::new(at + after, &[WrittenStep::Cluster(step).into_json()], true);
        let actions = match event {
            Event::Crash => vec![action(Edit::Kill(broker.clone()))?],
            Event::SecondCrash => vec![
                action(Edit::Kill(broker.clone()))?,
                later(FAILOVER_MS, ClusterStep::restart(&broker)),
                later(2 * FAILOVER_MS, ClusterStep::Kill(broker.as_ref().into())),
            ],
            Event::RollingRestart => cluster.restart_actions()?,
            Event::AddBroker => vec![action(Edit::AddBroker(None))?],
            Event::RemoveBroker => vec![action(Edit::RemoveBroker(broker.clone()))?],
        };
        let actions =
            Vec::from_iter(actions.iter().map(|action| watched(action.at, &action.steps)));
        Ok(Self { event, broker, actions, end: at, is_paced: false })
    }

    /// The event and each crash come just after a liveness check, so that they wait for the design's whole interval.
    /// A slower design gets more time between the actions, except in a rolling restart, because Kubernetes does not wait for the controller.
    pub(crate) fn paced(&self, design: TimedDesign) -> Self {
        if self.is_paced {
            return self.clone();
        }
        let (interval, mut delay) = (design.alive_check_ms().max(1), 0);
        let actions = self.actions.iter().enumerate().map(|(index, action)| {
            if index > 0 && self.event != Event::RollingRestart {
                delay += design.slower_by_ms();
            }
            if index == 0 || matches!(action.kind, ActionKind::Kill(_)) {
                let check = (action.at + delay).saturating_sub(1).next_multiple_of(interval);
                delay = check + 1 - action.at;
            }
            Action::new(action.at + delay, &action.steps, true)
        });
        Self { actions: actions.collect(), is_paced: true, ..self.clone() }
    }

    pub(crate) fn followed_by(&self, at: Millis, steps: &[Json], end: Millis) -> Self {
        let mut longer = Self { end, ..self.clone() };
        longer.actions.push(watched(at, steps));
        longer
    }

    pub(crate) fn title(&self) -> Message {
        title(self.event).with("broker", shown(&self.broker))
    }

    /// The same event as the changes of a plan, and how many of its last steps count.
    pub(crate) fn planned(&self) -> (Vec<plan::Change>, usize) {
        let broker = || self.broker.to_string();
        let restart = |restart, how| plan::Change::Restart { restart, how, batch: NonZeroU32::MIN };
        let crash = plan::Change::Down { down: broker() };
        match self.event {
            Event::Crash => (vec![crash], 1),
            Event::SecondCrash => {
                let first = restart(BrokerSelection::These(vec![broker()]), ShutdownMode::Kill);
                (vec![first, crash], 1)
            }
            Event::RollingRestart => {
                let all = BrokerSelection::All(AllKeyword::All);
                (vec![restart(all, ShutdownMode::Crash)], usize::MAX)
            }
            Event::AddBroker => (vec![plan::Change::Add { add: broker() }], 1),
            Event::RemoveBroker => (vec![plan::Change::Remove { remove: broker() }], 1),
        }
    }

    /// Simulates it after all actions of a session.
    pub(crate) fn after(&self, cluster: &Session) -> Result<Job, SessionError> {
        let change = self.paced(cluster.timed_design()).insertion(cluster.actions().len());
        cluster.replay(vec![change], self.end, Systems::Kaas, cluster)
    }

    fn insertion(&self, index: usize) -> Change {
        let actions = self.actions.clone();
        Change::Insert { index, actions }
    }
}

fn watched(at: Millis, steps: &[Json]) -> Arc<Action> {
    let noted = |step: &Json| with(step.clone(), "note", string(WATCHED));
    Action::new(at, &Vec::from_iter(steps.iter().map(noted)), true)
}

/// The name of an event that has no script.
pub(crate) fn title(event: Event) -> Message {
    Message::new(keys::REVIEW_EVENT).with("event", <&str>::from(event))
}

/// The part of a session that builds its cluster.
///
/// That is all but the failures, restarts and watched events at its end, which are the user's own trials of that cluster.
#[derive(Clone, Debug)]
pub(crate) struct Subject {
    session: Session,
    actions: usize,
}

impl Subject {
    pub(crate) fn of(session: &Session) -> Self {
        let is_trial = |action: &Arc<Action>| {
            let is_watched = action.steps.iter().any(|step| text_of(step, "note") == Some(WATCHED));
            let is_failure = matches!(
                action.kind,
                ActionKind::Kill(_)
                    | ActionKind::Stop(_)
                    | ActionKind::Start(_)
                    | ActionKind::Drain(_)
                    | ActionKind::Wait
            );
            is_watched || is_failure
        };
        let last = session.actions().iter().rposition(|action| !is_trial(action));
        Self { session: session.clone(), actions: last.map_or(0, |index| index + 1) }
    }

    pub(crate) fn session(&self) -> &Session {
        &self.session
    }

    pub(crate) fn is_same_cluster(&self, other: &Self) -> bool {
        self.session.has_origin_of(&other.session)
            && self.kept() == other.kept()
            && self.end() == other.end()
    }

    /// Simulates the cluster under a design.
    pub(crate) fn under(&self, design: TimedDesign) -> Result<Job, SessionError> {
        let session = &self.session;
        let mut changes = self.removals()?;
        changes.extend(session.changes_to(design));
        session.replay(changes, self.end(), Systems::Kaas, session)
    }

    /// The changes that leave only the cluster, with its periodic tasks running.
    fn removals(&self) -> Result<Vec<Change>, SessionError> {
        let trials = self.actions..self.session.actions().len();
        let remove = |index| Change::Replace { index, actions: Vec::new() };
        let mut changes = Vec::from_iter(trials.rev().map(remove));
        let mut modes = self.kept().iter().filter_map(|action| match action.kind {
            ActionKind::SetManual(is_manual) => Some(is_manual),
            _ => None,
        });
        if modes.next_back() == Some(true) {
            let steps = self.session.expand(&Edit::SetManual(false))?;
            let actions = vec![Action::new(self.end(), &steps, true)];
            changes.push(Change::Insert { index: self.actions, actions });
        }
        Ok(changes)
    }

    fn kept(&self) -> &[Arc<Action>] {
        self.session.actions().get(..self.actions).unwrap_or_default()
    }

    /// When the cluster is ready. It does not depend on the design or on the trials.
    fn end(&self) -> Millis {
        self.kept().last().map_or(0, |last| last.at + REBALANCE_MS)
    }
}

impl Script {
    /// Plays the event in place of a session's own trials, as one undo step.
    ///
    /// # Errors
    /// The cluster cannot start, or the session follows a lab.
    pub fn play_in(&self, session: &Session) -> Result<Job, SessionError> {
        let subject = Subject::of(session);
        let mut changes = subject.removals()?;
        let first =
            subject.actions + changes.iter().map(|change| change.actions().len()).sum::<usize>();
        changes.push(self.paced(session.timed_design()).insertion(first));
        let played = match self.event {
            Event::Crash | Event::SecondCrash => first + self.actions.len() - 1,
            _ => first,
        };
        Ok(session.replay(changes, self.end, Systems::Kaas, session)?.playing(played))
    }
}
