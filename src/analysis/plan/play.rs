//! Applies the changes of a plan to a simulated cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::classes::{GroupClasses, reduced_assignment};
use super::impact::{GroupCount, Rejoins};
use super::{BrokerSelection, Change, Load, Plan, PlanStep, ShutdownMode};
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::error::ModelError;
use crate::base::limits::{PLAN_STEPS_MAX, within};
use crate::base::messages::{Key, Message, keys};
use crate::kaas::assignment::Assignment;
use crate::kaas::cluster::{ASSIGNMENT, Cluster};
use crate::kaas::command::{Command, Setup};
use crate::kaas::movement::{self, Move};
use crate::kaas::ownership::{Tier, View};
use crate::protocol::rules::Rules;
use crate::scenario::editing::refresh;

/// Returns a plan whose counts cover all groups but whose move lists contain only class
/// representatives.
pub(super) fn simulate(
    classes: &GroupClasses<'_>,
    changes: &[Change],
    setup: &Setup,
) -> Result<Plan, ModelError> {
    let cluster = start_cluster(&classes.start, setup)?;
    let mut run = PlanRun {
        cluster,
        classes,
        coordinators: vec![None; classes.active.len()],
        joined: Rejoins::default(),
    };
    run.join(&[]);
    run.joined = Rejoins::default();
    let start = run.cluster.reference().cloned();
    let (load, _) = run.loads();
    let mut steps = Vec::new();
    for change in changes {
        // "all" depends on earlier changes, so each change is expanded just before it runs.
        for step in expand_change(&run.cluster, change) {
            check_step_count(steps.len() + 1)?;
            steps.push(run.step(step)?);
        }
    }
    let moved = || steps.iter().flat_map(|step: &PlanStep| &step.moved);
    let touched: BTreeSet<&Arc<str>> = moved().map(|moved| &moved.group_id).collect();
    Ok(Plan {
        assumption: classes.assumption(),
        groups: u32_of(classes.groups.len()),
        moved: run.moved_since(start.as_deref()),
        moves: classes.group_count(moved().map(|moved| &moved.group_id)),
        touched: classes.group_count(touched.iter().copied()),
        steps,
        load,
        bill: run.joined.bill(),
    })
}

fn start_cluster(assignment: &Assignment, setup: &Setup) -> Result<Cluster, ModelError> {
    Cluster::new(&Setup {
        volume: [(ASSIGNMENT.to_owned(), assignment.to_text())].into(),
        ..setup.clone()
    })
}

fn check_step_count(steps: usize) -> Result<(), ModelError> {
    within("steps of a plan", u64_of(steps), PLAN_STEPS_MAX)
}

/// Checks changes one at a time on a cluster without groups, which do not affect their validity.
pub(crate) struct DryRun {
    cluster: Cluster,
    steps: usize,
}

impl DryRun {
    pub(crate) fn new(assignment: &Assignment, setup: &Setup) -> Result<Self, ModelError> {
        let cluster = start_cluster(&reduced_assignment(assignment, Vec::new()), setup)?;
        Ok(Self { cluster, steps: 0 })
    }

    pub(crate) fn apply(&mut self, change: &Change) -> Result<(), ModelError> {
        for step in expand_change(&self.cluster, change) {
            self.steps += 1;
            check_step_count(self.steps)?;
            step.apply(&mut self.cluster)?;
            self.cluster.take_events();
        }
        Ok(())
    }
}

struct PlanRun<'k> {
    cluster: Cluster,
    classes: &'k GroupClasses<'k>,
    /// The running coordinator of each active representative.
    coordinators: Vec<Option<Arc<str>>>,
    /// Accumulated over all steps.
    joined: Rejoins,
}

impl PlanRun<'_> {
    fn step(&mut self, step: StepAction) -> Result<PlanStep, ModelError> {
        let before = self.cluster.reference().cloned();
        step.apply(&mut self.cluster)?;
        let joined = self.join(&step.commands);
        let after = self.cluster.reference();
        let (load, unserved) = self.loads();
        Ok(PlanStep {
            code: step.action.key.id,
            action: step.action,
            brokers: step.brokers,
            version: after.map(|view| view.assignment().assignment_version),
            moved: self.moved_since(before.as_deref()),
            unserved,
            load,
            bill: joined.bill(),
        })
    }

    fn moved_since(&self, before: Option<&View>) -> Vec<Move> {
        let after = self.cluster.reference().map(|view| &**view);
        movement::moves(before, after, self.classes.representatives.keys())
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
        for (group, GroupCount { groups: count, .. }) in self.classes.representatives.iter() {
            let owner = view.map(|view| view.owner(group));
            let Some((broker, tier)) = owner.and_then(|owner| Some((owner.broker?, owner.tier)))
            else {
                unserved += count;
                continue;
            };
            if find_broker(&live, broker, |id| id).is_err() {
                unserved += count;
            }
            let at = find_broker(&loads, broker, |load| &load.broker).unwrap_or_else(|at| {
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
    fn join(&mut self, done: &[Command]) -> Rejoins {
        let live = self.cluster.live();
        let kept_running = |id: &Arc<str>| {
            let is_fresh = |command: &Command| matches!(command, Command::Restart { broker } if **broker == **id);
            live.contains(id) && !done.iter().any(is_fresh)
        };
        let mut joined = Rejoins::default();
        for (group, coordinator) in self.classes.active.iter().zip(&mut self.coordinators) {
            let view = self.cluster.reference();
            let owner = view.and_then(|view| view.owner(group).broker);
            let owner = owner.and_then(|owner| live.get(find_broker(&live, owner, |id| id).ok()?));
            let previous = std::mem::replace(coordinator, owner.cloned());
            if owner.is_none_or(|id| self.cluster.group(group, Some(id)).is_some()) {
                continue;
            }
            // This fails only if the group has no running coordinator.
            let _ = self.cluster.apply(&Command::Touch {
                group: group.to_string(),
                broker: None,
            });
            let size = self
                .classes
                .representatives
                .get(group)
                .copied()
                .unwrap_or_default();
            for joined in [&mut joined, &mut self.joined] {
                match &previous {
                    Some(id) if kept_running(id) => joined.left.add(size),
                    _ => joined.died.add(size),
                }
            }
        }
        self.cluster.take_events();
        joined
    }
}

/// Binary search by broker id.
fn find_broker<T>(sorted: &[T], id: &str, of: impl Fn(&T) -> &Arc<str>) -> Result<usize, usize> {
    sorted.binary_search_by(|one| (**of(one)).cmp(id))
}

/// The commands or rule change of one plan step.
struct StepAction {
    action: Message,
    brokers: Vec<String>,
    /// One for each broker.
    commands: Vec<Command>,
    /// The new rules, if they change.
    rules: Option<Rules>,
}

impl StepAction {
    fn apply(&self, cluster: &mut Cluster) -> Result<(), ModelError> {
        for command in &self.commands {
            cluster.apply(command)?;
        }
        if let Some(rules) = self.rules {
            cluster.set_rules(rules);
        }
        if let Some(command) = refresh(cluster) {
            cluster.apply(&command)?;
        }
        Ok(())
    }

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
fn expand_change(cluster: &Cluster, change: &Change) -> Vec<StepAction> {
    let down = |ids: &[String]| {
        StepAction::of_all(keys::PLAN_DOWN, ids, |broker| Command::Kill { broker })
    };
    let drain = |ids: &[String]| {
        StepAction::of_all(keys::PLAN_DRAIN, ids, |broker| Command::Drain { broker })
    };
    let restarts = |ids: &[String], how: ShutdownMode| {
        let stop = match how {
            ShutdownMode::Crash => down(ids),
            ShutdownMode::Drain => drain(ids),
        };
        let back = StepAction::of_all(keys::PLAN_BACK, ids, |broker| Command::Restart { broker });
        [stop, back]
    };
    match change {
        Change::Restart {
            restart,
            how,
            batch,
        } => {
            let ids: Vec<String> = match restart {
                // Brokers that are already down are not restarted.
                BrokerSelection::All(_) => cluster.live().iter().map(ToString::to_string).collect(),
                BrokerSelection::These(ids) => ids.clone(),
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
            vec![StepAction::new(keys::PLAN_ADD, id, |broker| Command::Add {
                broker,
            })]
        }
        Change::Remove { remove: id } => {
            vec![StepAction::new(keys::PLAN_REMOVE, id, |broker| {
                Command::Remove { broker }
            })]
        }
        Change::Rule { rule, variant } => {
            let mut rules = *cluster.rules();
            let known = rules.set(rule, variant);
            vec![StepAction {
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
