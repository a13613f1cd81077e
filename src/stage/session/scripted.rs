//! The page's edits for the package's `Cluster`. A [`Session`] makes them, and the cluster then takes the same steps.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat;
use std::sync::Arc;

use orrery_measure::answer::{Answer, Tone};
use orrery_model::base::cast::usize_of;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::Tier;
use orrery_model::protocol::event::Event;
use orrery_model::sim::Simulation;
use orrery_scenario::Interpreter;
use orrery_scenario::rolling::{CONTINUED, EDIT};
use orrery_scenario::value::{string, with, without};
use serde::Serialize;

use crate::scene::is_sweep;
use crate::{ActionKind, Edit, NewGroups, Scene, Session, SessionError, keys};

const NAMES_MAX: usize = 5;

/// What a cluster is to have afterwards.
#[derive(Clone, Debug, Default)]
pub struct ClusterEdit {
    /// The whole `assignment.json`. Its version is raised so that brokers load it.
    pub assignment: Option<String>,
    pub brokers: Option<BrokerSet>,
    /// The others are killed.
    pub alive: Option<Vec<Arc<str>>>,
    /// Groups with their brokers. `None` removes a pin.
    pub pins: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// The brokers of a cluster.
#[derive(Clone, Debug)]
pub enum BrokerSet {
    /// This many, numbered as in a StatefulSet.
    Count(u32),
    Ids(Vec<Arc<str>>),
}

/// What a [`ClusterEdit`] has done, once the cluster is at rest.
#[derive(Clone, Debug)]
pub struct Edited {
    pub moved: Vec<EditMove>,
    pub swept: Vec<Swept>,
    pub answer: Answer,
}

/// A group that has another coordinator than before the edit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct EditMove {
    pub group_id: Arc<str>,
    /// Null if it had no coordinator.
    pub from: Option<Arc<str>>,
    /// Null if it has no coordinator.
    pub to: Option<Arc<str>>,
    /// What decides the new coordinator in kaas. Null in Apache Kafka.
    pub tier: Option<Tier>,
}

/// The groups that a kaas broker has dropped from memory, because it no longer coordinated them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Swept {
    pub broker: Arc<str>,
    /// Sorted by id.
    pub groups: Vec<Arc<str>>,
}

/// Edits one interpreter.
#[derive(Clone, Debug, Default)]
pub struct Editor {
    /// The groups of a volume that are assumed to have consumers, as in a plan. They join their coordinators before each change.
    active: Vec<Arc<str>>,
    /// The session of the last edit, and the number of steps that the interpreter then had.
    last: Option<(usize, Session)>,
}

impl Editor {
    /// For a cluster on a volume with these active groups.
    #[must_use]
    pub const fn on_volume(active: Vec<Arc<str>>) -> Self {
        Self { active, last: None }
    }

    /// # Errors
    /// The page would refuse one of the changes, or the earlier steps do not fit in a scenario. Nothing has then changed.
    pub fn edit(
        &mut self,
        interpreter: &mut Interpreter,
        edit: &ClusterEdit,
    ) -> Result<Edited, SessionError> {
        let before = self.session_of(interpreter)?;
        let after = before.changed(edit, &self.active)?;
        let (first, run, mut next) = (before.actions().len(), after.primary(), interpreter.clone());
        for index in first..after.actions().len() {
            let steps = run.playback().scenario().steps.get(run.projection.steps_of(index));
            // With the notes, a later replay has the same edits.
            for (step, note) in
                steps.into_iter().flatten().zip([EDIT].into_iter().chain(repeat(CONTINUED)))
            {
                next.advance_to(step.at)?;
                next.apply_own(with(without(&step.source, &["at"]), "note", string(note)))?;
            }
        }
        next.advance_to(after.now())?;
        let (old, new) = (interpreter.simulation(), next.simulation());
        let known = before.primary().scene();
        let moved = moves(known, old, new);
        let own = (first..).zip(after.actions().iter().skip(first));
        let own = own.filter(|(_, action)| !matches!(action.kind, ActionKind::AddGroups(_)));
        let is_news =
            !moved.is_empty() || own.clone().any(|(_, action)| action.kind.appears_in_summary());
        let answer = after.answer_for(own.map(|(index, _)| index).collect()).filter(|_| is_news);
        let mut answer =
            answer.unwrap_or_else(|| Answer::new(Tone::Neutral, keys::SESSION_UNCHANGED));
        let unknown = edit.pins.iter().map(|(id, _)| id).filter(|id| known.group(id).is_none());
        answer.limits.extend(
            Message::new(keys::SESSION_UNKNOWN_GROUPS)
                .naming("groups", first_few(unknown.map(|id| shown(id)), NAMES_MAX)),
        );
        // The caller has yet to take the events, and may have left earlier ones.
        let [earlier, events] = [old, new].map(|own| own.clone().drain_events());
        let swept = sweeps(events.get(earlier.len()..).unwrap_or_default());
        let edited = Edited { moved, swept, answer };
        (self.last, *interpreter) = (Some((next.journal().count(), after)), next);
        Ok(edited)
    }

    fn session_of(&self, interpreter: &Interpreter) -> Result<Session, SessionError> {
        let (journal, now) = (interpreter.journal(), interpreter.simulation().now());
        match &self.last {
            Some((steps, last)) if *steps == journal.count() && last.now() == now => {
                Ok(last.clone())
            }
            _ => {
                let scenario = journal.scenario().ok_or(Message::new(keys::SESSION_NO_REPLAY))?;
                Session::open(&scenario, Some(now))?.finish()
            }
        }
    }
}

impl Session {
    /// Makes one of the page's edits after the other.
    fn changed(&self, edit: &ClusterEdit, active: &[Arc<str>]) -> Result<Self, SessionError> {
        let (old, new) = (self.brokers(), self.wanted_brokers(edit.brokers.as_ref())?);
        let named =
            edit.alive.iter().flatten().chain(edit.pins.iter().flat_map(|(_, broker)| broker));
        if let Some(unknown) = named.into_iter().find(|id| !new.contains(id)) {
            let known = new.iter().map(ToString::to_string).collect();
            return Err(ModelError::UnknownBroker { broker: unknown.to_string(), known }.into());
        }
        let health =
            |id: &str| self.primary().scene().broker(id).map_or(Health::Alive, |own| own.health);
        let is_wanted = |id: &Arc<str>| edit.alive.as_ref().map(|alive| alive.contains(id));
        let mut edits = Vec::from_iter(
            edit.assignment.clone().map(|text| Edit::WriteAssignment { text, raise_version: true }),
        );
        let mut removed =
            old.iter().rev().filter(|id| !new.contains(id)).cloned().map(Edit::RemoveBroker);
        // As in a plan, brokers go first, unless none would be left to take their groups.
        if old.iter().any(|id| new.contains(id) && health(id) == Health::Alive) {
            edits.extend(&mut removed);
        }
        let added = new.iter().filter(|id| !old.contains(id));
        edits.extend(added.cloned().map(Some).map(Edit::AddBroker));
        let started =
            new.iter().filter(|id| is_wanted(id) == Some(true) && health(id) != Health::Alive);
        edits.extend(started.cloned().map(Edit::Start));
        let killed =
            new.iter().filter(|id| is_wanted(id) == Some(false) && health(id) != Health::Dead);
        edits.extend(killed.cloned().map(Edit::Kill));
        edits.extend(removed);
        let mut pins = BTreeMap::<_, Vec<_>>::new();
        for (group, broker) in &edit.pins {
            pins.entry(broker.clone()).or_default().push(group.clone());
        }
        edits.extend(pins.into_iter().map(|(broker, groups)| Edit::Pin { groups, broker }));
        // An earlier step can still be waiting for its failover.
        if edits.is_empty() || self.is_manual() {
            edits.insert(0, Edit::SetManual(false));
        }
        edits.iter().try_fold(self.clone(), |session, edit| session.rejoined(active)?.after(edit))
    }

    /// With each of these groups in the memory of its coordinator, if that is running.
    fn rejoined(self, groups: &[Arc<str>]) -> Result<Self, SessionError> {
        let run = self.primary();
        let (scene, live) = (run.scene(), run.simulation().cluster().live_brokers());
        let is_missing = |id: &&Arc<str>| {
            let coordinator = scene.group(id).and_then(|group| group.coordinator.as_ref());
            coordinator.is_some_and(|own| live.contains(own)) && run.group_state(id).is_none()
        };
        match Vec::from_iter(groups.iter().filter(is_missing).cloned()) {
            groups if groups.is_empty() => Ok(self),
            groups => self.after(&Edit::AddGroups { groups, kind: NewGroups::Empty }),
        }
    }

    fn after(&self, edit: &Edit) -> Result<Self, SessionError> {
        let mut next = self.edit(edit)?.finish()?;
        next.seek_action(usize::MAX);
        Ok(next)
    }

    fn wanted_brokers(&self, set: Option<&BrokerSet>) -> Result<Vec<Arc<str>>, ModelError> {
        let count = match set {
            None => return Ok(self.brokers()),
            Some(BrokerSet::Ids(ids)) => return Ok(ids.clone()),
            Some(BrokerSet::Count(count)) => *count,
        };
        within("brokers", count.into(), BROKERS_MAX.into())?;
        Ok(match self.primary().scene().has_kaas_ids() {
            true => (0..count).map(|number| format!("kaas-{number}").into()).collect(),
            false => {
                let all = self.brokers().into_iter().chain(self.next_broker_ids().map(Arc::from));
                all.take(usize_of(count)).collect()
            }
        })
    }
}

fn moves(known: &Scene, old: &Simulation, new: &Simulation) -> Vec<EditMove> {
    let kaas = new.system().kaas().ok();
    let moves = known.groups.iter().filter_map(|group| {
        let [from, to] = [old, new].map(|own| own.cluster().coordinator(&group.id));
        (from != to).then(|| EditMove {
            group_id: group.id.clone(),
            from: from.map(Arc::from),
            to: to.map(Arc::from),
            tier: kaas
                .map(|own| own.in_force().map_or(Tier::None, |view| view.owner(&group.id).tier)),
        })
    });
    moves.collect()
}

fn sweeps(events: &[Event]) -> Vec<Swept> {
    let mut all = BTreeMap::<_, BTreeSet<_>>::new();
    for event in events.iter().filter(|event| is_sweep(event)) {
        if let Some(broker) = &event.broker {
            all.entry(broker.clone()).or_default().extend(event.group.clone());
        }
    }
    let swept = |(broker, groups)| Swept { broker, groups: Vec::from_iter(groups) };
    all.into_iter().map(swept).collect()
}
