//! Applies the changes of a plan to a simulated cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::{PLAN_STEPS_MAX, within};
use orrery_model::base::lookup::Lookup;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::kaas::cluster::{ASSIGNMENT, Cluster};
use orrery_model::kaas::command::{Command, Setup};
use orrery_model::kaas::movement::{self, Move};
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::protocol::api::node_id;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::Progress;

use super::action::StepKind;
use super::classes::{GroupClasses, reduced_assignment};
use super::exposure::{Exposure, with_dropped_transactions};
use super::failover::Failover;
use super::impact::{GroupCount, Impact};
use super::{BrokerSelection, Change, Load, Plan, PlanStep, ShutdownMode};

/// Returns a plan whose counts cover all groups but whose move lists contain only class
/// representatives.
pub async fn simulate<P: Progress>(
    classes: &GroupClasses<'_>,
    changes: &[Change],
    design: Rules,
    progress: &P,
) -> Result<Plan, P::Error> {
    Ok(play(classes, changes, design, None, progress).await?.plan)
}

/// A plan, and more about each of its steps.
pub struct Played {
    pub plan: Plan,
    pub kinds: Vec<StepKind>,
    /// The representatives that can lose offsets.
    pub(super) at_risk: Vec<BTreeSet<Arc<str>>>,
    /// The groups that lose the offsets of an open transaction.
    pub dropped: BTreeSet<Arc<str>>,
    /// The assignment after the last step. It has only the pins of the representatives.
    last: Option<Arc<View>>,
}

impl Played {
    /// All groups that can lose offsets in any step.
    pub fn exposed(&self, classes: &GroupClasses<'_>) -> BTreeSet<Arc<str>> {
        let at_risk = classes.expand(&self.at_risk.iter().flatten().cloned().into_set());
        at_risk.into_iter().chain(self.dropped.clone()).into_set()
    }

    /// Each transactional id with each of its groups that ends up on another broker than it.
    pub fn separated(&self, classes: &GroupClasses<'_>) -> BTreeSet<(String, String)> {
        let start = classes.groups.start;
        let Some(last) = self.last.as_ref().filter(|_| !start.staged_offsets.is_empty()) else {
            return BTreeSet::new();
        };
        let first = View::new(start.assignment.clone(), &Rules::default());
        let moves = classes.expand_moves(&self.plan.moved).into_iter();
        let moves = moves.map(|one| (one.group_id.clone(), one.to.clone())).into_map();
        let is_apart = |(id, group): &&(String, String)| {
            let broker = moves.get(&**group).map_or(first.coordinator(group), Option::as_deref);
            broker != last.transaction_owner(id).broker
        };
        start.staged_offsets.iter().filter(is_apart).cloned().into_set()
    }
}

/// Like [`simulate`]. With an `exposure`, it also tries at each move whether the group can lose offsets.
pub async fn play<P: Progress>(
    classes: &GroupClasses<'_>,
    changes: &[Change],
    design: Rules,
    exposure: Option<Exposure>,
    progress: &P,
) -> Result<Played, P::Error> {
    // A broker caches only offsets that it finds in a file.
    let stored = classes.active.iter().filter(|_| exposure.is_some());
    let cluster = start_cluster(&classes.start, stored, design)?;
    let mut run = PlanRun {
        cluster,
        classes,
        coordinators: vec![None; classes.active.len()],
        joined: Impact::default(),
        exposure,
        at_risk: Vec::new(),
        dropped: BTreeSet::new(),
    };
    for group in &classes.empty {
        touch(&mut run.cluster, group);
    }
    run.join(&[], Failover::Stopped);
    run.joined = Impact::default();
    let start = run.cluster.reference().cloned();
    let (load, _) = run.loads();
    let (mut steps, mut kinds) = (Vec::new(), Vec::new());
    for change in changes {
        // "all" depends on earlier changes, so each change is expanded just before it runs.
        for step in expand_change(&run.cluster, change) {
            check_step_count(steps.len() + 1)?;
            progress.step().await?;
            kinds.push(step.kind);
            steps.push(run.step(step)?);
        }
    }
    let moved = || steps.iter().flat_map(|step: &PlanStep| &step.moved);
    let touched: BTreeSet<&Arc<str>> = moved().map(|moved| &moved.group_id).into_set();
    let plan = Plan {
        assumption: classes.assumption(),
        groups: u32_of(classes.groups.count()),
        moved: run.moved_since(start.as_deref()),
        moves: classes.group_count(moved().map(|moved| &moved.group_id)),
        touched: classes.group_count(touched.iter().copied()),
        steps,
        load,
        bill: run.joined,
    };
    let last = run.cluster.reference().cloned();
    Ok(Played { plan, kinds, at_risk: run.at_risk, dropped: run.dropped, last })
}

/// `stored` has the groups that get an offsets file.
fn start_cluster<'g>(
    assignment: &Assignment,
    stored: impl IntoIterator<Item = &'g Arc<str>>,
    design: Rules,
) -> Result<Cluster, ModelError> {
    let paths = stored.into_iter().filter_map(|group| design.version.offsets_path(group));
    let files = paths.map(|path| (path, r#"{"offsets":{}}"#.to_owned()));
    let setup = Setup {
        volume: files.chain([(ASSIGNMENT.to_owned(), assignment.to_text())]).into_map(),
        rules: design,
        ..Setup::default()
    };
    Cluster::new(&setup)
}

pub fn check_step_count(steps: usize) -> Result<(), ModelError> {
    within("steps of a plan", u64_of(steps), PLAN_STEPS_MAX)
}

/// Checks changes one at a time on a cluster without groups, which do not affect their validity.
pub struct DryRun {
    cluster: Cluster,
    steps: usize,
}

impl DryRun {
    pub fn new(assignment: &Assignment) -> Result<Self, ModelError> {
        let cluster =
            start_cluster(&reduced_assignment(assignment, Vec::new()), [], Rules::default())?;
        Ok(Self { cluster, steps: 0 })
    }

    pub fn apply(&mut self, change: &Change) -> Result<(), ModelError> {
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
    joined: Impact,
    exposure: Option<Exposure>,
    /// By step.
    at_risk: Vec<BTreeSet<Arc<str>>>,
    dropped: BTreeSet<Arc<str>>,
}

impl PlanRun<'_> {
    fn step(&mut self, step: StepAction) -> Result<PlanStep, ModelError> {
        let before = self.cluster.reference().cloned();
        let stopped = step.failover(self.cluster.lease().0.as_deref());
        let mut ended = self.cluster.live();
        let writers = Vec::from_iter(ended.iter().filter(|id| !step.kills(id)).cloned());
        step.apply(&mut self.cluster)?;
        let live = self.cluster.live();
        // Offsets that are staged in the file outlast their broker.
        let stages_in_file = self.cluster.design().version.has(Behaviour::StagesInFile);
        ended.retain(|id| !live.contains(id) && !stages_in_file);
        let views = [before.as_deref(), self.cluster.reference().map(|view| &**view)];
        let start = self.classes.groups.start;
        (self.dropped).extend(with_dropped_transactions(start, views, &ended));
        let moved = self.moved_since(before.as_deref());
        let at_risk = self.exposure.map(|exposure| exposure.of(&self.cluster, &moved, &writers));
        self.at_risk.extend(at_risk);
        let joined = self.join(&step.commands, stopped);
        let after = self.cluster.reference();
        let (load, unserved) = self.loads();
        let (code, action) = step.describe();
        Ok(PlanStep {
            code,
            action,
            brokers: step.brokers,
            version: after.map(|view| view.assignment().assignment_version),
            moved,
            unserved,
            load,
            bill: joined,
        })
    }

    fn moved_since(&self, before: Option<&View>) -> Vec<Move> {
        let after = self.cluster.reference().map(|view| &**view);
        movement::moves(before, after, self.classes.representatives.keys())
    }

    /// Returns the load per coordinator and the number of groups without a running one.
    fn loads(&self) -> (Vec<Load>, u32) {
        let live = self.cluster.live();
        let view = self.cluster.reference();
        let idle = |broker: Arc<str>| {
            let health = view.and_then(|view| view.health(&broker));
            Load {
                is_listed: health.is_some(),
                is_alive: health == Some(Health::Alive)
                    && find_broker(&live, &broker, |id| id).is_ok(),
                broker,
                entries: 0,
                hash: 0,
            }
        };
        let mut loads: Vec<Load> = self.cluster.broker_ids().into_iter().map(idle).collect();
        let mut unserved = 0_u32;
        // The groups of each broker, by entry and by hash.
        let (mut counts, mut indexes) = (Vec::<(&str, [u32; 2])>::new(), Lookup::default());
        for (group, GroupCount { groups: count, .. }) in self.classes.representatives.iter() {
            let owner = view.map(|view| view.owner(group));
            let Some((broker, tier)) = owner.and_then(|owner| Some((owner.broker?, owner.tier)))
            else {
                unserved += count;
                continue;
            };
            let index = indexes.get(broker).copied().unwrap_or_else(|| {
                indexes.insert(broker, counts.len());
                counts.push((broker, [0; 2]));
                counts.len() - 1
            });
            if let Some((_, [entries, hash])) = counts.get_mut(index) {
                *if tier == Tier::Explicit { entries } else { hash } += count;
            }
        }
        for (broker, [entries, hash]) in counts {
            if find_broker(&live, broker, |id| id).is_err() {
                unserved += entries + hash;
            }
            let at = find_broker(&loads, broker, |load| &load.broker).unwrap_or_else(|at| {
                // An entry may point to an unregistered broker.
                loads.insert(at, idle(Arc::from(broker)));
                at
            });
            if let Some(load) = loads.get_mut(at) {
                (load.entries, load.hash) = (entries, hash);
            }
        }
        (loads, unserved)
    }

    /// Joins each active group at its coordinator, unless the group is already loaded there or the
    /// coordinator is down. `stopped` is the failover of groups whose coordinator has stopped.
    fn join(&mut self, done: &[Command], stopped: Failover) -> Impact {
        let live = self.cluster.live();
        let kept_running = |id: &Arc<str>| {
            let is_fresh = |command: &Command| matches!(command, Command::Restart { broker } if **broker == **id);
            live.contains(id) && !done.iter().any(is_fresh)
        };
        let (mut joined, mut running) = (Impact::default(), Lookup::default());
        for id in &live {
            running.insert(&**id, id);
        }
        for (group, coordinator) in self.classes.active.iter().zip(&mut self.coordinators) {
            let view = self.cluster.reference();
            let owner = view.and_then(|view| running.get(view.coordinator(group)?).copied());
            let previous = std::mem::replace(coordinator, owner.cloned());
            if owner.is_none_or(|id| self.cluster.group(group, Some(id)).is_some()) {
                continue;
            }
            touch(&mut self.cluster, group);
            let size = self.classes.representatives.get(group).copied().unwrap_or_default();
            let failover = match &previous {
                Some(id) if kept_running(id) => Failover::Reassigned,
                _ => stopped,
            };
            joined.record(failover, size);
            self.joined.record(failover, size);
        }
        self.cluster.take_events();
        joined
    }
}

fn touch(cluster: &mut Cluster, group: &str) {
    // This fails only if the group has no running coordinator.
    let _ = cluster.apply(&Command::Touch { group: group.to_owned(), broker: None });
}

/// Binary search by broker id.
fn find_broker<T>(sorted: &[T], id: &str, of: impl Fn(&T) -> &Arc<str>) -> Result<usize, usize> {
    sorted.binary_search_by(|element| (**of(element)).cmp(id))
}

/// The commands or rule change of one plan step.
struct StepAction {
    kind: StepKind,
    brokers: Vec<String>,
    /// One for each broker.
    commands: Vec<Command>,
    /// The rule that changes, and its new variant.
    rule: Option<(&'static str, &'static str)>,
}

impl StepAction {
    /// The kind of failover for the groups of the brokers that this step stops.
    fn failover(&self, controller: Option<&str>) -> Failover {
        let mut commands = self.brokers.iter().zip(&self.commands);
        match commands.find(|(broker, _)| Some(broker.as_str()) == controller) {
            Some((_, Command::Kill { .. })) => Failover::ControllerKilled,
            Some((_, Command::Shutdown { .. } | Command::Remove { .. })) => {
                Failover::ControllerShutDown
            }
            _ => Failover::Stopped,
        }
    }

    fn kills(&self, id: &str) -> bool {
        let mut commands = self.commands.iter();
        commands.any(|command| matches!(command, Command::Kill { broker } if broker == id))
    }

    fn apply(&self, cluster: &mut Cluster) -> Result<(), ModelError> {
        for command in &self.commands {
            cluster.apply(command)?;
        }
        let mut design = cluster.design();
        if let Some((rule, variant)) = self.rule
            && design.set(rule, variant).is_some()
        {
            cluster.set_design(design);
        }
        if let Some(command) = cluster.refresh_command() {
            cluster.apply(&command)?;
        }
        Ok(())
    }

    fn describe(&self) -> (&'static str, Message) {
        let (code, text) = self.kind.describe();
        let text = match self.rule {
            Some((rule, variant)) => text.with("rule", rule).with("variant", variant),
            None => text
                .with("broker", self.brokers.join(", "))
                .with("count", u32_of(self.brokers.len())),
        };
        (code, text)
    }

    fn new(kind: StepKind, broker: &str, command: fn(String) -> Command) -> Self {
        Self::of_all(kind, &[broker.to_owned()], command)
    }

    fn of_all(kind: StepKind, brokers: &[String], command: fn(String) -> Command) -> Self {
        Self {
            kind,
            brokers: brokers.to_vec(),
            commands: brokers.iter().cloned().map(command).collect(),
            rule: None,
        }
    }
}

/// The steps that stop and start one batch of brokers.
fn restart_steps(ids: &[String], how: ShutdownMode) -> [StepAction; 2] {
    let step = |kind, command: fn(String) -> Command| StepAction::of_all(kind, ids, command);
    let stop = match how {
        ShutdownMode::Crash => step(StepKind::Stop, |broker| Command::Shutdown { broker }),
        ShutdownMode::Replace => step(StepKind::Stop, |broker| Command::Remove { broker }),
        ShutdownMode::Kill => step(StepKind::Stop, |broker| Command::Kill { broker }),
        ShutdownMode::Drain => step(StepKind::Drain, |broker| Command::Drain { broker }),
    };
    let start = match how {
        ShutdownMode::Replace => step(StepKind::Start, |broker| Command::Add { broker }),
        _ => step(StepKind::Start, |broker| Command::Restart { broker }),
    };
    [stop, start]
}

/// Expands a change into steps.
fn expand_change(cluster: &Cluster, change: &Change) -> Vec<StepAction> {
    match change {
        Change::Restart { restart, how, batch } => {
            let ids: Vec<String> = match restart {
                // Brokers that are already down are not restarted.
                BrokerSelection::All(_) => rollout_order(cluster.live().iter().map(|id| &**id)),
                BrokerSelection::These(ids) => ids.clone(),
            };
            let batches = ids.chunks(usize_of(batch.get()));
            batches.flat_map(|ids| restart_steps(ids, *how)).collect()
        }
        Change::Down { down: id } => {
            vec![StepAction::new(StepKind::Stop, id, |broker| Command::Kill { broker })]
        }
        Change::Drain { drain: id } => {
            vec![StepAction::new(StepKind::Drain, id, |broker| Command::Drain { broker })]
        }
        Change::Add { add: id } => {
            vec![StepAction::new(StepKind::Add, id, |broker| Command::Add { broker })]
        }
        Change::Remove { remove: id } => {
            vec![StepAction::new(StepKind::Remove, id, |broker| Command::Remove { broker })]
        }
        Change::Rule { rule, variant } => vec![StepAction {
            kind: StepKind::Rule,
            brokers: Vec::new(),
            commands: Vec::new(),
            rule: Some((rule, variant)),
        }],
    }
}

/// Sorts brokers as a StatefulSet restarts them: highest ordinal first.
pub fn rollout_order<'a>(ids: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut ids: Vec<&str> = ids.collect();
    ids.order_by_cached_key(|id| (node_id(id).parse::<u64>().ok(), *id));
    ids.into_iter().rev().map(str::to_owned).collect()
}
