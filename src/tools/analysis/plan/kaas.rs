//! The facts about a plan for kaas.

use orrery_input::volume::Gap;
use orrery_measure::answer::{counted, then};
use orrery_measure::plan::classes::{GroupClasses, Groups};
use orrery_measure::plan::exposure::{Exposure, Replaced, if_pods_are_replaced};
use orrery_measure::plan::play::{play, simulate};
use orrery_measure::plan::{Active, Change, Consumers, Plan, ShutdownMode, impact};
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::{Progress, Uninterrupted, complete};

use super::decision::has_restart;
use super::facts::{Facts, Proposal, System};
use super::gate::Check;
use super::{Metric, PlanInputs, PlanOptions, PlanStart};
use crate::keys;
use crate::plan::facts::{Lack, about_moves, consumers_assumption, ends_elsewhere};

pub(super) async fn predict<P: Progress>(
    start: &PlanStart,
    groups: &Groups<'_>,
    changes: &[Change],
    options: &PlanOptions,
    progress: &P,
) -> Result<(Plan, Facts), P::Error> {
    let simulated = Rules { version: start.version.simulated(), ..options.rules };
    let proposal = Proposal::of(simulated, changes);
    // A gate counts the risks of every release that fits. The moves are the same in all.
    let design = match proposal {
        Some(_) => simulated,
        None => Rules { version: start.version.oldest(), ..simulated },
    };
    // A proposal is tried as in the comparison of designs.
    let exposure = Exposure { has_two_writers: proposal.is_none(), ..Exposure::OF_SNAPSHOT };
    let classes = GroupClasses::for_changes(groups, changes, design);
    let played = play(&classes, changes, design, Some(exposure), progress).await?;
    let mut exposed = played.exposed(&classes);
    let mut separated = played.separated(&classes);
    let drops_transactions = !played.dropped.is_empty();
    let (mut plan, step_kinds) = (played.plan, played.kinds);
    plan.moved = classes.expand_moves(&plan.moved);
    for step in &mut plan.steps {
        step.moved = classes.expand_moves(&step.moved);
    }
    impact::estimate(&mut plan, &options.consumers, progress).await?;

    let replaced = if_pods_are_replaced(groups, changes, design, exposure, progress).await?;
    let replaced = replaced.unwrap_or(Replaced { moves: plan.moves, ..Replaced::default() });
    let moves = replaced.moves;
    // Whether a pod leaves the broker list depends on timing, so these groups can move too.
    exposed.extend(replaced.exposed);
    separated.extend(replaced.separated);
    separated.retain(|pair| !start.accepted_separations.contains(pair));
    let risk = start.version.select(Behaviour::LoadsOnUse, keys::PLAN_REASON_LOSS);
    let dropped = drops_transactions.then(|| keys::PLAN_REASON_TRANSACTIONS.into());
    exposed.retain(|id| !start.accepted.contains(id));

    let mut notes = Vec::from_iter(ends_elsewhere(&plan));
    notes.extend(
        (moves != plan.moves).then(|| Message::new(keys::PLAN_NOTE_REPLACED).with("moves", moves)),
    );
    notes.extend(assumptions(&plan, changes, options.consumers));

    // A limit must also hold if the groups of doubtful activity do have members.
    let activity = doubtful_activity(groups, &options.active);
    let mut cautious = None;
    if !options.limits.is_empty() && activity.is_some() {
        let groups = groups.with_doubtful_active();
        let classes = GroupClasses::for_changes(&groups, changes, design);
        let plan = simulate(&classes, changes, design, progress).await?;
        impact::estimate(cautious.insert(plan), &options.consumers, progress).await?;
    }

    let mut gaps =
        Vec::from_iter(start.gaps.first().map(|gap| missing_files(&gap.clone().redacted())));
    gaps.extend(missing_groups(start, &options.active));
    let limits = options.limits.iter().map(|&limit| {
        let metric = limit.metric;
        let mut missing = gaps.clone();
        missing.extend(uncounted(metric, &plan, start));
        if let Some(cautious) = &cautious
            && (metric.of(cautious) > limit.limit || uncounted(metric, cautious, start).is_some())
        {
            missing.extend(activity.clone());
        }
        let lacks_times = metric.depends_on_service() && !start.has_file_times;
        missing.extend(lacks_times.then(|| Lack::new(keys::VERDICT_NO_FILE_TIMES)));
        Check::new(limit, &plan, missing)
    });
    let limits = limits.collect();

    notes.splice(..0, Lack::unmeasured(&plan).map(|lack| lack.text));
    let is_kill = |change: &Change| {
        matches!(change, Change::Down { .. } | Change::Restart { how: ShutdownMode::Kill, .. })
    };
    let has_restart = has_restart(changes);
    let mut facts = Facts {
        system: System::Kaas,
        requires_go: options.requires_go.unwrap_or(proposal.is_none()),
        proposal,
        has_restart,
        hides_brokers: false,
        has_controller: false,
        stopped_controllers: Vec::new(),
        exposed: exposed.iter().map(|id| id.to_string()).collect(),
        at_risk: Vec::new(),
        is_any_running: false,
        risk: Some(dropped.into_iter().fold(risk, then)),
        separated,
        step_kinds,
        without_moves: about_moves(
            if start.gaps.is_empty() {
                keys::PLAN_VERDICT_NONE
            } else {
                keys::PLAN_VERDICT_UNKNOWN
            },
            &plan,
        ),
        has_kill: changes.iter().any(is_kill),
        gaps,
        caveats: Vec::from_iter(start.unchecked.iter().cloned().map(Lack::new).chain(activity)),
        notes,
        limits,
    };
    PlanInputs { start, changes, options }.find_groups_at_risk(&plan, &mut facts);
    Ok((plan, facts))
}

fn missing_files(gap: &Gap) -> Lack {
    match gap {
        Gap::AssignmentOnly => Lack::new(keys::PLAN_MISSING_VOLUME),
        gap if gap.is_damage() => {
            Lack { text: keys::PLAN_NOTE_FILES.into(), with_flags: keys::PLAN_MISSING_FILES.into() }
        }
        gap => Lack::new(gap.message()),
    }
}

fn assumptions(plan: &Plan, changes: &[Change], consumers: Consumers) -> Vec<Message> {
    let keys = changes.iter().filter_map(|change| {
        Some(match change {
            Change::Restart { how: ShutdownMode::Crash, .. } => keys::PLAN_ASSUME_SIGTERM,
            Change::Restart { how: ShutdownMode::Replace, .. } => keys::PLAN_ASSUME_REPLACED,
            Change::Restart { how: ShutdownMode::Kill, .. } => keys::PLAN_ASSUME_SIGKILL,
            Change::Restart { how: ShutdownMode::Drain, .. } | Change::Drain { .. } => {
                keys::PLAN_ASSUME_DRAIN
            }
            Change::Down { .. } => keys::PLAN_ASSUME_DOWN,
            Change::Remove { .. } => keys::PLAN_ASSUME_REMOVED,
            Change::Add { .. } | Change::Rule { .. } => return None,
        })
    });
    let mut all = vec![plan.assumption.clone(), consumers_assumption(&consumers)];
    all.extend(counted(keys::PLAN_ASSUME_PARTITIONS, consumers.partitions));
    for assumption in keys.chain([keys::PLAN_ASSUME_SETTLED]).map(Message::new) {
        all.extend((!all.contains(&assumption)).then_some(assumption));
    }
    all
}

/// Why the plan's value of a metric is only a lower bound.
fn uncounted(metric: Metric, plan: &Plan, start: &PlanStart) -> Option<Lack> {
    let suspects = Message::new(keys::GATE_FROZEN_BROKERS)
        .naming("items", start.suspects().join(", "))
        .map(Lack::new);
    match metric {
        Metric::Unowned | Metric::Recovery if plan.unserved() > 0 => {
            Some(Lack::new(keys::PLAN_MISSING_OUTAGE))
        }
        Metric::Unowned => suspects.or(Lack::unmeasured(plan)),
        Metric::Unserved | Metric::Recovery => suspects,
        Metric::Moved | Metric::Touched => None,
    }
}

/// Why the plan's groups may not be those of the cluster.
fn missing_groups(start: &PlanStart, active: &Active) -> Option<Lack> {
    if start.cluster.groups.is_empty() && !start.has_exempt_groups {
        return Some(Lack::new(keys::GATE_NO_OFFSETS));
    }
    let Active::These(listed) = active else {
        return None;
    };
    let entries = start.cluster.assignment.consumer_groups.iter();
    let mut known = entries.map(|entry| &entry.group_id).chain(start.cluster.groups.keys());
    (!listed.is_empty() && !known.any(|id| listed.contains(id)))
        .then(|| Lack::new(keys::GATE_NO_LISTED_GROUP))
}

fn doubtful_activity(groups: &Groups<'_>, active: &Active) -> Option<Lack> {
    let keys = match active {
        Active::Inferred => [keys::PLAN_NOTE_INACTIVE, keys::PLAN_MISSING_ACTIVITY],
        _ => [keys::PLAN_NOTE_EXCLUDED, keys::PLAN_EXCLUDED_ACTIVITY],
    };
    Lack::counted(keys, groups.doubtful())
}

/// The groups whose consumers a plan for these changes says to stop.
pub(crate) fn exposed_by(start: &PlanStart, changes: &[Change]) -> Result<Vec<String>, ModelError> {
    let options = PlanOptions::default();
    let groups = start.groups(&options);
    let predicted = predict(start, &groups, changes, &options, &Uninterrupted);
    Ok(complete(predicted)?.1.exposed)
}
