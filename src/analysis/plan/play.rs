//! Applies the changes of a plan to a simulated cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::bill::{Joining, Many};
use super::kinds::Kinds;
use super::{Change, How, Load, Plan, PlanStep, Which};
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::error::ModelError;
use crate::base::limits::{PLAN_STEPS_MAX, within};
use crate::base::messages::{Key, Message, keys};
use crate::kaas::cluster::{ASSIGNMENT, Cluster};
use crate::kaas::command::{Command, Setup};
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::{Tier, View};
use crate::protocol::rules::Rules;
use crate::sim::session::refresh;

/// Returns a plan whose counts cover all groups but whose move lists contain only class
/// representatives.
pub(super) fn play(
    kinds: &Kinds<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Plan, ModelError> {
    let text = kinds.start.to_text();
    let setup = Setup {
        volume: [(ASSIGNMENT.to_owned(), text)].into_iter().collect(),
        ..setup.clone()
    };
    let cluster = Cluster::new(&setup)?;
    let mut play = Play {
        cluster,
        kinds,
        servers: vec![None; kinds.active.len()],
        joined: Joining::default(),
    };
    play.join(&[]);
    play.joined = Joining::default();
    let start = play.cluster.reference().cloned();
    let (load, _) = play.loads();
    let mut steps = Vec::new();
    for change in changes {
        // "all" depends on earlier changes, so each change is expanded just before it runs.
        for act in acts(&play.cluster, change) {
            within("steps of a plan", u64_of(steps.len()) + 1, PLAN_STEPS_MAX)?;
            steps.push(play.step(act)?);
        }
    }
    let moved = || steps.iter().flat_map(|step: &PlanStep| &step.moved);
    let touched: BTreeSet<&Arc<str>> = moved().map(|moved| &moved.group_id).collect();
    Ok(Plan {
        assumption: kinds.assumption(),
        groups: u32_of(kinds.groups.len()),
        moved: play.moved_since(start.as_deref()),
        moves: kinds.like(moved().map(|moved| &moved.group_id)),
        touched: kinds.like(touched.iter().copied()),
        steps,
        load,
        bill: play.joined.bill(),
    })
}

struct Play<'k> {
    cluster: Cluster,
    kinds: &'k Kinds<'k>,
    /// The running coordinator of each active representative.
    servers: Vec<Option<Arc<str>>>,
    /// Accumulated over all steps.
    joined: Joining,
}

impl Play<'_> {
    fn step(&mut self, act: Act) -> Result<PlanStep, ModelError> {
        let before = self.cluster.reference().cloned();
        for command in &act.commands {
            self.cluster.apply(command)?;
        }
        if let Some(rules) = act.rules {
            self.cluster.follow(rules);
        }
        if let Some(command) = refresh(&self.cluster) {
            self.cluster.apply(&command)?;
        }
        let joined = self.join(&act.commands);
        let after = self.cluster.reference();
        let (load, unserved) = self.loads();
        Ok(PlanStep {
            code: act.action.key.id,
            action: act.action,
            brokers: act.brokers,
            version: after.map(|view| view.assignment().assignment_version),
            moved: self.moved_since(before.as_deref()),
            unserved,
            load,
            bill: joined.bill(),
        })
    }

    fn moved_since(&self, before: Option<&View>) -> Vec<Move> {
        let after = self.cluster.reference().map(|view| &**view);
        movement::moves(before, after, self.kinds.played.keys())
    }

    /// Returns the load per coordinator and the number of groups without a running one.
    fn loads(&self) -> (Vec<Load>, u32) {
        let idle = |broker| Load {
            broker,
            entries: 0,
            hash: 0,
        };
        let mut loads: Vec<Load> = self.cluster.broker_ids().into_iter().map(idle).collect();
        let live = self.cluster.live();
        let view = self.cluster.reference();
        let mut unserved = 0_u32;
        for (group, Many { groups: count, .. }) in self.kinds.played.iter() {
            let owner = view.map(|view| view.owner(group));
            let Some((broker, tier)) = owner.and_then(|owner| Some((owner.broker?, owner.tier)))
            else {
                unserved += count;
                continue;
            };
            if place(&live, broker, |id| id).is_err() {
                unserved += count;
            }
            let at = place(&loads, broker, |load| &load.broker).unwrap_or_else(|at| {
                // An entry may point to an unregistered broker.
                loads.insert(at, idle(Arc::from(broker)));
                at
            });
            if let Some(load) = loads.get_mut(at) {
                *if tier == Tier::Explicit {
                    &mut load.entries
                } else {
                    &mut load.hash
                } += count;
            }
        }
        (loads, unserved)
    }

    /// Joins each active group at its coordinator, unless the group is already loaded there or the
    /// coordinator is down.
    fn join(&mut self, done: &[Command]) -> Joining {
        let live = self.cluster.live();
        let runs_on = |id: &Arc<str>| {
            let is_fresh = |command: &Command| matches!(command, Command::Restart { broker } if **broker == **id);
            live.contains(id) && !done.iter().any(is_fresh)
        };
        let mut joined = Joining::default();
        for (group, server) in self.kinds.active.iter().zip(&mut self.servers) {
            let view = self.cluster.reference();
            let owner = view.and_then(|view| view.owner(group).broker);
            let owner = owner.and_then(|owner| live.get(place(&live, owner, |id| id).ok()?));
            let was = std::mem::replace(server, owner.cloned());
            if owner.is_none_or(|id| self.cluster.group(group, Some(id)).is_some()) {
                continue;
            }
            // This fails only if the group has no running coordinator.
            let _ = self.cluster.apply(&Command::Touch {
                group: group.to_string(),
                broker: None,
            });
            let many = self.kinds.played.get(group).copied().unwrap_or_default();
            for joined in [&mut joined, &mut self.joined] {
                match &was {
                    Some(id) if runs_on(id) => joined.left.add(many),
                    _ => joined.died.add(many),
                }
            }
        }
        self.cluster.take_events();
        joined
    }
}

/// Binary search by broker id.
fn place<T>(sorted: &[T], id: &str, of: impl Fn(&T) -> &Arc<str>) -> Result<usize, usize> {
    sorted.binary_search_by(|one| (**of(one)).cmp(id))
}

/// The commands or rule change of one plan step.
struct Act {
    action: Message,
    brokers: Vec<String>,
    /// One for each broker.
    commands: Vec<Command>,
    /// The new rules, if they change.
    rules: Option<Rules>,
}

impl Act {
    fn new(key: Key, broker: &str, command: fn(String) -> Command) -> Self {
        Self::of_all(key, &[broker.to_owned()], command)
    }

    fn of_all(key: Key, brokers: &[String], command: fn(String) -> Command) -> Self {
        Self {
            action: Message::new(key)
                .with("broker", brokers.join(", "))
                .with("count", u32_of(brokers.len())),
            brokers: brokers.to_vec(),
            commands: brokers.iter().cloned().map(command).collect(),
            rules: None,
        }
    }
}

/// Expands a change into steps.
fn acts(cluster: &Cluster, change: &Change) -> Vec<Act> {
    let down =
        |ids: &[String]| Act::of_all(keys::PLAN_DOWN, ids, |broker| Command::Kill { broker });
    let drain =
        |ids: &[String]| Act::of_all(keys::PLAN_DRAIN, ids, |broker| Command::Drain { broker });
    let restarts = |ids: &[String], how: How| {
        let goes = match how {
            How::Crash => down(ids),
            How::Drain => drain(ids),
        };
        let back = Act::of_all(keys::PLAN_BACK, ids, |broker| Command::Restart { broker });
        [goes, back]
    };
    match change {
        Change::Restart {
            restart,
            how,
            batch,
        } => {
            let ids: Vec<String> = match restart {
                // Brokers that are already down are not restarted.
                Which::All(_) => cluster.live().iter().map(ToString::to_string).collect(),
                Which::These(ids) => ids.clone(),
            };
            let batches = ids.chunks(usize_of(batch.get()));
            batches.flat_map(|ids| restarts(ids, *how)).collect()
        }
        Change::Rounds { rounds, how } => {
            let rounds = rounds.iter();
            rounds.flat_map(|ids| restarts(ids, *how)).collect()
        }
        Change::Down { down: id } => vec![down(std::slice::from_ref(id))],
        Change::Drain { drain: id } => vec![drain(std::slice::from_ref(id))],
        Change::Add { add: id } => {
            vec![Act::new(keys::PLAN_ADD, id, |broker| Command::Add {
                broker,
            })]
        }
        Change::Remove { remove: id } => {
            vec![Act::new(keys::PLAN_REMOVE, id, |broker| Command::Remove {
                broker,
            })]
        }
        Change::Rule { rule, variant } => {
            let mut rules = *cluster.rules();
            let known = rules.set(rule, variant);
            vec![Act {
                action: Message::new(keys::PLAN_RULE)
                    .with("rule", *rule)
                    .with("variant", *variant),
                brokers: Vec::new(),
                commands: Vec::new(),
                rules: known.map(|()| rules),
            }]
        }
    }
}
