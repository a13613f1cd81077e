//! Finds the kaas brokers that are listed as alive, but no longer store commits.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::problem::{Fault, Problem, Status};
use crate::difference::Inputs;
use crate::difference::changes::offsets::OffsetDiff;
use crate::difference::changes::progress::COMMIT_MS_MAX;
use crate::difference::meaning::listed_groups;
use crate::ignore::Ignore;
use crate::keys;
use crate::volume::Clock;

/// Hardly any step of a rollout takes longer than this.
const STEP_MS_MAX: i64 = 900_000;

/// The groups of one broker in the second copy.
#[derive(Default)]
struct Activity<'v> {
    last_write_ms: Option<i64>,
    /// The groups that were committing when the first copy was taken, or have since.
    active: Vec<&'v str>,
    has_advanced: bool,
}

/// The live brokers whose groups were committing and no longer do. `None` without modification times.
///
/// A frozen broker stays listed as alive. But a single group that stops may be a job that has finished.
/// If the broker's pod is Ready, a group does not count if the user may have stopped it on our advice:
/// before the step, or after it has lost offsets.
pub fn silent_brokers(
    inputs: &Inputs<'_, Volume>,
    [first, second]: [Clock; 2],
    view: &View,
    offsets: &OffsetDiff,
    ignore: &Ignore,
    limits: &mut Vec<Message>,
) -> Option<Vec<Problem>> {
    let ([before, after], [extras, new_extras]) = (inputs.pair, inputs.extras);
    let is_ready = |broker: &str| new_extras.is_ready(broker) == Some(true);
    let losses = offsets.lost.iter().chain(&offsets.reset);
    let harmed = BTreeSet::from_iter(losses.map(|change| &*change.group_id));
    let times = first.snapshot_ms.zip(second.snapshot_ms);
    let (then_ms, now_ms) = times.filter(|_| first.has_file_times() && second.has_file_times())?;
    let is_recent = |ms: Option<i64>, at_ms: i64| {
        ms.is_some_and(|ms| at_ms.saturating_sub(ms) < COMMIT_MS_MAX.cast_signed())
    };
    let written = |file: &GroupFile| second.written_ms(file.modified_ms);
    let has_writer = after
        .groups
        .iter()
        .any(|file| is_recent(written(file), now_ms));
    // Without a manifest, the first copy is dated by its last write, which in an idle cluster is long before the copy.
    let is_dated = extras.time.is_some() || now_ms.saturating_sub(then_ms) <= STEP_MS_MAX;
    let mut brokers = BTreeMap::<_, Activity<'_>>::new();
    let (mut stopped_before, mut stopped) = (Vec::new(), Vec::new());
    for file in &after.groups {
        let (id, old) = (file.group_id.as_str(), before.file_of(&file.group_id));
        let Some(broker) = view.coordinator(id) else {
            continue;
        };
        let activity = brokers.entry(broker).or_default();
        activity.last_write_ms = activity.last_write_ms.max(written(file));
        let has_advanced = old.is_some_and(|old| has_advanced(old, file));
        let was_active = is_recent(
            old.and_then(|old| first.written_ms(old.modified_ms)),
            then_ms,
        );
        if (has_advanced || was_active && (is_dated || has_writer)) && !ignore.exempts_group(id) {
            let earlier = inputs.earlier.and_then(|(earlier, _)| earlier.file_of(id));
            if !has_advanced && earlier == old {
                stopped_before.push(id);
                continue;
            }
            if !is_recent(written(file), now_ms) {
                stopped.push(id);
            }
            // A guard starts the step only when it knows which groups still run.
            let ran_in_step = has_advanced || inputs.history.is_some();
            if is_ready(broker) && (!ran_in_step || harmed.contains(id)) {
                continue;
            }
            activity.active.push(id);
            activity.has_advanced |= has_advanced;
        }
    }

    let active: usize = brokers.values().map(|activity| activity.active.len()).sum();
    // A copy that is dated by its last write always has one group that seems active.
    let shows_activity = extras.time.is_some() || inputs.earlier.is_some();
    if !has_writer && (!is_dated || active == 1 && !shows_activity) {
        limits.push(keys::WORSE_IDLE.into());
    }
    let problem = |(id, activity): (&&str, &Activity<'_>)| {
        let as_controller = second
            .assignment_ms
            .filter(|_| view.assignment().controller == *id);
        let is_silent = view.health(id) == Some(Health::Alive)
            && !is_recent(activity.last_write_ms.max(as_controller), now_ms);
        let status = match activity.active.len() {
            _ if !is_silent => return None,
            1.. if !is_dated && !activity.has_advanced => Status::Unknown,
            2.. => Status::Worse,
            1 if !has_writer && active > 1 => Status::Worse,
            1 if has_writer || activity.has_advanced || shows_activity => Status::Unknown,
            _ => return None,
        };
        let fault = Fault::SilentBroker {
            id: (*id).to_owned(),
            is_ready: is_ready(id),
            age_ms: now_ms
                .saturating_sub(activity.last_write_ms?)
                .unsigned_abs(),
            groups: listed_groups(&activity.active)?,
        };
        Some(Problem::new(status, fault))
    };
    let stopped_before = listed_groups(stopped_before);
    limits.extend(
        stopped_before.map(|groups| Message::new(keys::WORSE_STOPPED_BEFORE).with("items", groups)),
    );
    let stopped = Problem::change(
        "commits-stopped",
        keys::WORSE_SILENT_GROUPS,
        listed_groups(stopped),
    );
    Some(brokers.iter().filter_map(problem).chain(stopped).collect())
}

/// Whether the later file has another offset.
pub fn has_advanced(old: &GroupFile, new: &GroupFile) -> bool {
    let [old, new] = [old, new].map(|file| {
        let offsets = file
            .content
            .loaded()
            .into_iter()
            .flat_map(|content| &content.offsets);
        offsets.map(|committed| (&committed.key, committed.offset))
    });
    !old.eq(new)
}
