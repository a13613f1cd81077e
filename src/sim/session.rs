//! A cluster with its history: edits, undo, redo, seek.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use crate::base::cast::{u32_of, usize_of};
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::kaas::assignment::Health;
use crate::kaas::cluster::{Cluster, offsets_group, offsets_path};
use crate::kaas::command::{Command, Setup};
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::View;
use crate::protocol::event::{Event, EventKind};
use crate::protocol::handler::Answer;
use crate::protocol::rules::Rules;
use crate::scenario;

/// A cluster, what was done to it, and a cursor in between.
///
/// Every edit is one undo step, however many commands it takes. A step that failed part-way
/// leaves no trace. States are shared, so undo costs a pointer and memory grows with change.
#[derive(Clone, Debug)]
pub struct Session {
    setup: Setup,
    start: Arc<Cluster>,
    /// Shared, because every picture of the page holds the whole session.
    steps: Arc<Vec<Step>>,
    /// Number of steps before it.
    cursor: u32,
}

/// One edit and what came of it.
#[derive(Clone, Debug)]
pub struct Step {
    /// The edit.
    pub edit: Edit,
    /// Virtual time in ms at which it was made.
    pub at: Millis,
    /// The commands that it took.
    pub commands: Arc<[Command]>,
    /// What happened.
    pub events: Arc<[Event]>,
    /// What brokers answered in this step, to requests of this step or of earlier ones.
    pub answers: Arc<[Answer]>,
    /// The number of the request, if the step sent one that arrives.
    pub request: Option<u64>,
    after: Arc<Cluster>,
    /// Groups that have no trace in the cluster after it although nobody deleted them.
    untraced: Arc<BTreeSet<Arc<str>>>,
}

/// How many groups changed hands in a step: their clients are sent to another coordinator after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Turnover {
    /// How many groups.
    pub moved: u32,
    /// What brokers gained and lost, each that did.
    pub brokers: Vec<Balance>,
}

/// What a broker gained and lost in a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Balance {
    /// The broker.
    pub broker: Arc<str>,
    /// Groups that it coordinates now and did not before.
    pub gained: u32,
    /// Groups that it coordinated before and does not now.
    pub lost: u32,
}

/// What a person does.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// One command as it is.
    Command {
        /// The command.
        command: Command,
    },
    /// Instant mode: a broker's health changes, the controller recomputes, all read and sweep.
    SetHealth {
        /// The broker.
        broker: String,
        /// Its health from now on.
        health: Health,
    },
    /// Registers and starts a broker, then recomputes.
    AddBroker {
        /// Its id.
        broker: String,
    },
    /// Stops and deregisters a broker, then recomputes.
    RemoveBroker {
        /// Its id.
        broker: String,
    },
    /// Groups join for the first time, each at its coordinator.
    Touch {
        /// The groups.
        groups: Vec<String>,
    },
    /// Groups that nobody has joined yet: each gets an empty offsets file.
    AddQuiet {
        /// The groups.
        groups: Vec<String>,
    },
    /// Lets virtual time pass.
    Advance {
        /// How long, in ms.
        ms: Millis,
    },
    /// A client sends a request to a broker.
    Request {
        /// The request.
        request: Posted,
    },
}

/// A request as a scenario writes it, with the code that sends it.
///
/// That code is as large as the rest of a session. Only [`scenario::posted`] names it, so that a page
/// can load it when somebody first sends a request.
#[derive(Clone)]
pub struct Posted {
    pub(crate) step: Arc<scenario::Step>,
    pub(crate) send: Sender,
}

/// Sends a request, with what it takes from the answers to earlier steps. Returns its number, if it
/// arrives.
pub(crate) type Sender =
    fn(&scenario::Step, &mut Cluster, &[Step]) -> Result<Option<u64>, ModelError>;

impl Step {
    /// The cluster after it.
    #[must_use]
    pub const fn after(&self) -> &Arc<Cluster> {
        &self.after
    }
}

impl Posted {
    /// The step of the scenario.
    #[must_use]
    pub fn step(&self) -> &scenario::Step {
        &self.step
    }
}

impl PartialEq for Posted {
    fn eq(&self, other: &Self) -> bool {
        self.step == other.step
    }
}

impl fmt::Debug for Posted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Posted").field(&self.step).finish()
    }
}

impl Session {
    /// Starts a session.
    ///
    /// # Errors
    /// As [`Cluster::new`].
    pub fn new(setup: Setup) -> Result<Self, ModelError> {
        let start = Arc::new(Cluster::new(&setup)?);
        Ok(Self {
            setup,
            start,
            steps: Arc::default(),
            cursor: 0,
        })
    }

    /// How the cluster started.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The cluster at the cursor.
    #[must_use]
    pub fn cluster(&self) -> &Arc<Cluster> {
        self.after(self.cursor)
    }

    /// The cluster one step before the cursor; `None` at the start.
    #[must_use]
    pub fn before(&self) -> Option<&Arc<Cluster>> {
        Some(self.after(self.cursor.checked_sub(1)?))
    }

    /// Carries out an edit after the cursor. What was undone before is gone then.
    ///
    /// # Errors
    /// A command that the model refuses; nothing is changed.
    pub fn push(&mut self, edit: Edit) -> Result<(), ModelError> {
        let mut cluster = Cluster::clone(self.cluster());
        let at = cluster.now();
        let cursor = usize_of(self.cursor);
        let request = match &edit {
            Edit::Request { request } => {
                let earlier = self.steps.get(..cursor).unwrap_or_default();
                (request.send)(&request.step, &mut cluster, earlier)?
            }
            _ => None,
        };
        let commands = Arc::from(carry_out(&mut cluster, &edit)?);
        let events: Arc<[Event]> = Arc::from(cluster.take_events());
        let untraced = Arc::new(self.untraced_by(&edit, &events, &cluster));
        let steps = Arc::make_mut(&mut self.steps);
        steps.truncate(cursor);
        steps.push(Step {
            edit,
            at,
            commands,
            events,
            answers: Arc::from(cluster.take_answers()),
            request,
            after: Arc::new(cluster),
            untraced,
        });
        self.cursor = u32_of(self.steps.len());
        Ok(())
    }

    /// One step back. Returns whether there was one.
    pub fn undo(&mut self) -> bool {
        let can = self.cursor > 0;
        self.cursor = self.cursor.saturating_sub(1);
        can
    }

    /// One step forward again. Returns whether there was one.
    pub fn redo(&mut self) -> bool {
        let can = self.cursor < u32_of(self.steps.len());
        if can {
            self.cursor += 1;
        }
        can
    }

    /// Puts the cursor after this many steps, at most after the last.
    pub fn seek(&mut self, steps: u32) {
        self.cursor = steps.min(u32_of(self.steps.len()));
    }

    /// Number of steps before the cursor.
    #[must_use]
    pub const fn cursor(&self) -> u32 {
        self.cursor
    }

    /// All steps, also those that were undone.
    #[must_use]
    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// The step that led to the cursor; `None` at the start.
    #[must_use]
    pub fn last_step(&self) -> Option<&Step> {
        self.step(self.cursor)
    }

    /// Events of all steps up to the cursor, oldest first.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        self.steps
            .iter()
            .take(usize_of(self.cursor))
            .flat_map(|step| step.events.iter())
    }

    /// The trace up to the cursor, one event a line.
    #[must_use]
    pub fn trace(&self) -> Vec<String> {
        self.events().map(ToString::to_string).collect()
    }

    /// Every group after so many steps, in order: also one whose last trace went with the memory of
    /// a broker. Its clients are still there.
    pub fn groups(&self, steps: u32) -> impl Iterator<Item = &Arc<str>> {
        let traced = self.after(steps).group_ids();
        traced.union(self.untraced(steps))
    }

    /// Groups that changed hands in the last step, by group id.
    #[must_use]
    pub fn moved(&self) -> Vec<Move> {
        let (before, after) = self.in_force();
        let (before, after) = (before.map(|view| &**view), after.map(|view| &**view));
        let handed = self.handed().into_iter().map(|(group, ..)| group);
        movement::moves(before, after, handed)
    }

    /// The same edits under other rules, with the cursor where it was.
    ///
    /// # Errors
    /// A command that is refused under these rules; the session is unchanged.
    pub fn under(&self, rules: Rules) -> Result<Self, ModelError> {
        let mut session = Self::new(Setup {
            rules,
            ..self.setup.clone()
        })?;
        for step in &*self.steps {
            session.push(step.edit.clone())?;
        }
        session.seek(self.cursor);
        Ok(session)
    }

    /// How many groups changed hands in the last step, and what brokers gained and lost by that.
    #[must_use]
    pub fn turnover(&self) -> Turnover {
        let mut turnover = Turnover::default();
        for (_, from, to) in self.handed() {
            turnover.moved += 1;
            turnover.add(to, 1, 0);
            turnover.add(from, 0, 1);
        }
        turnover
    }

    /// Groups that changed hands in the last step, with the coordinators before and after it.
    fn handed(&self) -> Vec<(&Arc<str>, Option<&str>, Option<&str>)> {
        let (before, after) = self.in_force();
        let is_same = match (before, after) {
            (Some(before), Some(after)) => Arc::ptr_eq(before, after),
            (before, after) => before.is_none() && after.is_none(),
        };
        if is_same {
            return Vec::new();
        }
        let (traced, untraced) = (self.cluster().group_ids(), self.untraced(self.cursor));
        let groups = self.groups(self.cursor.saturating_sub(1));
        let handed = groups.filter_map(|group| {
            let [from, to] = [before, after].map(|view| view?.coordinator(group));
            let is_there = || traced.contains(group) || untraced.contains(group);
            (from != to && is_there()).then_some((group, from, to))
        });
        handed.collect()
    }

    /// By which assignment clients were sent before the last step, and are sent now.
    fn in_force(&self) -> (Option<&Arc<View>>, Option<&Arc<View>>) {
        let before = self.after(self.cursor.saturating_sub(1));
        (before.in_force(), self.cluster().in_force())
    }

    /// The cluster after so many steps, also after those that were undone.
    #[must_use]
    pub fn after(&self, steps: u32) -> &Arc<Cluster> {
        self.step(steps).map_or(&self.start, |step| &step.after)
    }

    fn untraced(&self, steps: u32) -> &BTreeSet<Arc<str>> {
        static NONE: BTreeSet<Arc<str>> = BTreeSet::new();
        self.step(steps).map_or(&NONE, |step| &step.untraced)
    }

    /// The step after which there are so many.
    fn step(&self, steps: u32) -> Option<&Step> {
        self.steps.get(usize_of(steps.checked_sub(1)?))
    }

    /// Groups without a trace in the cluster after an edit, except those that somebody deleted or
    /// took out of the volume by hand.
    fn untraced_by(&self, edit: &Edit, events: &[Event], after: &Cluster) -> BTreeSet<Arc<str>> {
        let by_hand = match edit {
            Edit::Command { command } => match command {
                Command::RemoveFile { path } => Some(offsets_group(path)),
                Command::SetAssignment { .. } | Command::PutFile { .. } => Some(None),
                _ => None,
            },
            _ => None,
        };
        let mut there = after.group_ids().iter().peekable();
        let mut is_untraced = |group: &&Arc<str>| {
            while there.next_if(|other| *other < *group).is_some() {}
            there.next_if(|other| *other == *group).is_none()
        };
        let mut untraced: BTreeSet<Arc<str>> = match by_hand {
            None => self
                .groups(self.cursor)
                .filter(is_untraced)
                .cloned()
                .collect(),
            Some(removed) => {
                let before = self.untraced(self.cursor).iter();
                let kept = before.filter(|group| Some(&***group) != removed && is_untraced(group));
                kept.cloned().collect()
            }
        };
        if untraced.is_empty() {
            return untraced;
        }
        let mut deleted: BTreeSet<&Arc<str>> = BTreeSet::new();
        for event in self.events().chain(events) {
            match (&event.what, &event.group) {
                (EventKind::GroupRemoved, Some(group)) => drop(deleted.insert(group)),
                (EventKind::GroupCreated, Some(group)) => drop(deleted.remove(group)),
                _ => {}
            }
        }
        for group in deleted.iter() {
            untraced.remove(*group);
        }
        untraced
    }
}

impl Turnover {
    fn add(&mut self, broker: Option<&str>, gained: u32, lost: u32) {
        let Some(broker) = broker else { return };
        match self.brokers.iter_mut().find(|own| *own.broker == *broker) {
            Some(own) => (own.gained, own.lost) = (own.gained + gained, own.lost + lost),
            None => self.brokers.push(Balance {
                broker: Arc::from(broker),
                gained,
                lost,
            }),
        }
    }
}

/// Returns the commands that the edit took.
fn carry_out(cluster: &mut Cluster, edit: &Edit) -> Result<Vec<Command>, ModelError> {
    if let Edit::Advance { ms } = edit {
        cluster.advance_to(cluster.now().saturating_add(*ms))?;
    }
    let mut commands = commands_of(cluster, edit)?;
    for command in &commands {
        cluster.apply(command)?;
    }
    let brokers_changed = matches!(
        edit,
        Edit::SetHealth { .. } | Edit::AddBroker { .. } | Edit::RemoveBroker { .. }
    );
    if let Some(command) = brokers_changed.then(|| refresh(cluster)).flatten() {
        cluster.apply(&command)?;
        commands.push(command);
    }
    Ok(commands)
}

fn commands_of(cluster: &Cluster, edit: &Edit) -> Result<Vec<Command>, ModelError> {
    Ok(match edit {
        Edit::Command { command } => vec![command.clone()],
        Edit::SetHealth { broker, health } => health_commands(cluster, broker, *health),
        Edit::AddBroker { broker } => vec![Command::Add {
            broker: broker.clone(),
        }],
        Edit::RemoveBroker { broker } => vec![Command::Remove {
            broker: broker.clone(),
        }],
        Edit::Touch { groups } => groups
            .iter()
            .map(|group| Command::Touch {
                group: group.clone(),
                broker: None,
            })
            .collect(),
        Edit::AddQuiet { groups } => quiet_commands(cluster, groups)?,
        Edit::Advance { .. } | Edit::Request { .. } => Vec::new(),
    })
}

/// Empty offsets files for the groups that have none.
fn quiet_commands(cluster: &Cluster, groups: &[String]) -> Result<Vec<Command>, ModelError> {
    let mut commands = Vec::new();
    let mut seen = BTreeSet::new();
    for group in groups {
        let path = offsets_path(group).ok_or_else(|| ModelError::NoFileName {
            group: group.clone(),
        })?;
        if cluster.file_text(&path).is_none() && seen.insert(group) {
            let text = "{\"offsets\":{}}".to_owned();
            commands.push(Command::PutFile { path, text });
        }
    }
    Ok(commands)
}

/// Commands that give a broker this health. An unknown broker is left for the cluster to refuse,
/// and one that was deregistered can be started again.
fn health_commands(cluster: &Cluster, broker: &str, health: Health) -> Vec<Command> {
    let broker = broker.to_owned();
    let restart = Command::Restart {
        broker: broker.clone(),
    };
    match (health, cluster.process(&broker)) {
        (Health::Alive, Some((true, false))) | (Health::Dead, Some((false, _))) => Vec::new(),
        // A drain cannot be taken back: the broker exits and a fresh process returns.
        (Health::Alive, _) => vec![restart],
        (Health::Draining, Some((true, _))) => vec![Command::Drain { broker }],
        (Health::Draining, _) => vec![restart, Command::Drain { broker }],
        (Health::Dead, _) => vec![Command::Kill { broker }],
    }
}

/// What makes the cluster take notice: the controller recomputes and all read. A controller that
/// drains stays in office; only if it is down does the lease move, to the lowest broker that does
/// not drain, whose first act is to recompute. Nobody runs: nothing happens.
pub(crate) fn refresh(cluster: &Cluster) -> Option<Command> {
    let (holder, _) = cluster.lease();
    let process = |id: &str| cluster.process(id);
    if holder.is_some_and(|id| process(&id).is_some_and(|(up, _)| up)) {
        return Some(Command::Recompute { apply: None });
    }
    let live = cluster.live();
    let stays = live.iter().find(|id| process(id) == Some((true, false)));
    stays
        .or_else(|| live.first())
        .map(|to| Command::MoveController {
            to: to.to_string(),
            apply: None,
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::{Apply, ApplyWord};

    #[test]
    fn a_health_click_is_one_step_and_undo_gives_back_the_same_state_and_trace() {
        let mut session = Session::new(Setup::default()).unwrap();
        session
            .push(Edit::Touch {
                groups: vec!["search".to_owned()],
            })
            .unwrap();
        let before = session.trace();
        let edit = Edit::SetHealth {
            broker: "kaas-1".to_owned(),
            health: Health::Dead,
        };
        session.push(edit.clone()).unwrap();
        assert_eq!(
            session.trace(),
            [
                "t=0 kaas-1 GroupCreated search because=join rule=lazy-creation",
                "t=0 kaas-1 BrokerStopped because=command rule=outside",
                "t=0 kaas-0 Recomputed v2 because=command rule=report",
                "t=0 FileWritten assignment.json because=recompute:v2 rule=outside",
                "t=0 kaas-0 AssignmentApplied v2 epoch=1 because=file-read rule=acceptance",
                "t=0 kaas-2 AssignmentApplied v2 epoch=1 because=file-read rule=acceptance",
            ]
        );
        let moved: Vec<_> = session
            .moved()
            .into_iter()
            .map(|m| {
                (
                    m.group_id.to_string(),
                    m.from.clone(),
                    m.to.clone(),
                    m.reason.text(),
                )
            })
            .collect();
        assert_eq!(
            moved,
            [(
                "search".to_owned(),
                Some("kaas-1".into()),
                Some("kaas-2".into()),
                "kaas-1 in slot 1 is dead: the hash falls to alive[1 mod 2].".to_owned()
            )]
        );
        let turnover = session.turnover();
        assert_eq!(turnover.moved, 1);
        let brokers: Vec<_> = turnover
            .brokers
            .into_iter()
            .map(|own| (own.broker.to_string(), own.gained, own.lost))
            .collect();
        let balance = [("kaas-2", 1, 0), ("kaas-1", 0, 1)];
        assert_eq!(
            brokers,
            balance.map(|(id, gained, lost)| (id.to_owned(), gained, lost))
        );
        assert!(session.undo());
        assert_eq!(session.trace(), before);
        assert!(session.redo());
        assert!(!session.redo());
    }

    #[test]
    fn groups_change_hands_when_brokers_take_up_a_version_and_come_from_where_clients_were_sent() {
        let mut session = Session::new(Setup::default()).unwrap();
        let mut moved = |command: Command| {
            session.push(Edit::Command { command }).unwrap();
            let moves = session.moved().into_iter();
            let moves = moves.map(|own| format!("{:?} {:?}", own.from, own.to));
            let moves: Vec<String> = moves.collect();
            assert_eq!(usize_of(session.turnover().moved), moves.len());
            moves
        };
        let broker = || "kaas-1".to_owned();
        let unread = || Command::Recompute {
            apply: Some(Apply::Word(ApplyWord::None)),
        };
        let nobody: [&str; 0] = [];
        // "search" is at home in slot 1.
        assert_eq!(
            moved(Command::Touch {
                group: "search".to_owned(),
                broker: None
            }),
            nobody
        );
        assert_eq!(moved(Command::Drain { broker: broker() }), nobody);
        assert_eq!(moved(unread()), nobody);
        // A second version that nobody has read either.
        let second = Command::Drain {
            broker: "kaas-2".to_owned(),
        };
        assert_eq!(moved(second), nobody);
        assert_eq!(moved(unread()), nobody);
        assert_eq!(moved(Command::Read), [r#"Some("kaas-1") Some("kaas-0")"#]);
        assert_eq!(moved(Command::Sweep), nobody);
    }

    #[test]
    fn a_group_outlives_its_last_trace_unless_somebody_deletes_it() {
        let mut session = Session::new(Setup::default()).unwrap();
        let touch = |group: &str| Edit::Touch {
            groups: vec![group.to_owned()],
        };
        let health = |health| Edit::SetHealth {
            broker: "kaas-1".to_owned(),
            health,
        };
        session.push(touch("search")).unwrap();
        session.push(health(Health::Dead)).unwrap();
        let known = |session: &Session| {
            let groups = session.groups(session.cursor());
            groups.map(ToString::to_string).collect::<Vec<_>>()
        };
        assert!(!session.cluster().has_group("search"));
        assert_eq!(known(&session), ["search"]);
        assert_eq!(session.turnover().moved, 1);
        session.push(health(Health::Alive)).unwrap();
        assert_eq!((known(&session).len(), session.turnover().moved), (1, 1));
        let path = offsets_path("search").unwrap();
        let command = Command::RemoveFile { path };
        session.push(Edit::Command { command }).unwrap();
        assert!(known(&session).is_empty());
    }

    #[test]
    fn killing_the_controller_moves_the_lease() {
        let mut session = Session::new(Setup::default()).unwrap();
        let edit = Edit::SetHealth {
            broker: "kaas-0".to_owned(),
            health: Health::Dead,
        };
        session.push(edit).unwrap();
        assert_eq!(session.cluster().lease(), (Some("kaas-1".into()), 2));
        let view = session.cluster().file_view().cloned().unwrap();
        assert_eq!(view.health("kaas-0"), Some(Health::Dead));
    }

    #[test]
    fn everybody_may_die_and_return() {
        let mut session = Session::new(Setup::default()).unwrap();
        for health in [Health::Dead, Health::Draining, Health::Alive] {
            for broker in ["kaas-0", "kaas-1", "kaas-2"] {
                session
                    .push(Edit::SetHealth {
                        broker: broker.to_owned(),
                        health,
                    })
                    .unwrap();
            }
        }
        let view = session.cluster().file_view().cloned().unwrap();
        let health: Vec<_> = view
            .assignment()
            .brokers
            .iter()
            .map(|row| row.health)
            .collect();
        assert_eq!(health, [Health::Alive; 3]);
    }

    #[test]
    fn a_draining_controller_stays_in_office() {
        let mut session = Session::new(Setup::default()).unwrap();
        let edit = Edit::SetHealth {
            broker: "kaas-0".to_owned(),
            health: Health::Draining,
        };
        session.push(edit).unwrap();
        assert_eq!(session.cluster().lease(), (Some("kaas-0".into()), 1));
        let view = session.cluster().file_view().cloned().unwrap();
        assert_eq!(view.health("kaas-0"), Some(Health::Draining));
    }

    #[test]
    fn the_health_of_a_broker_that_is_not_there_cannot_be_set() {
        for health in [Health::Alive, Health::Draining, Health::Dead] {
            let mut session = Session::new(Setup::default()).unwrap();
            let broker = "nope".to_owned();
            let refused = session.push(Edit::SetHealth { broker, health });
            assert_eq!(
                refused.map_err(|error| error.to_string()),
                Err("Broker \"nope\" is not in the cluster (kaas-0, kaas-1, kaas-2).".to_owned())
            );
            assert_eq!(session.cursor(), 0);
        }
    }

    #[test]
    fn a_refused_edit_changes_nothing() {
        let mut session = Session::new(Setup::default()).unwrap();
        let edit = Edit::AddQuiet {
            groups: vec!["fine".to_owned(), "../x".to_owned()],
        };
        let refused = session.push(edit);
        assert_eq!(
            refused,
            Err(ModelError::NoFileName {
                group: "../x".to_owned()
            })
        );
        assert_eq!(
            (session.cursor(), session.cluster().file_paths().len()),
            (0, 1)
        );
    }
}
