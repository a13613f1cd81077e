//! Finds the kaas brokers that are listed as alive, but no longer store commits.
//!
//! A frozen broker stays listed as alive, so the only sign is that its groups stop committing. [`Commits::of`] collects when
//! each group committed. A broker that [is silent](is_silent) then gets the first of these [statuses](Commits::status):
//!
//! 1. The gate cannot tell if the first snapshot has no reliable time, and none of the broker's groups has committed since.
//! 2. It fails if two or more of the broker's groups were active.
//! 3. It fails if one was, and the active groups of the other brokers have all stopped too.
//! 4. It cannot tell if one group was certainly active, because that may be a job that has finished.
//!
//! If the broker's pod is Ready, a group does not count as active if the user may have stopped it on our advice:
//! before the step, or after it has lost offsets.

use std::collections::BTreeMap;

use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use crate::detectors::changes::{Inputs, change};
use crate::evidence::changes::offsets::OffsetDiff;
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::evidence::clock::Clock;
use crate::ignore::Ignore;
use crate::problem::{Problem, Standing};
use crate::remedy::Remedy;
use crate::wording::listed_groups;
use crate::{keys, registry};

/// Hardly any step of a rollout takes longer than this.
const STEP_MS_MAX: i64 = 900_000;

/// The groups of one broker in the second snapshot.
#[derive(Default)]
struct Activity<'v> {
    last_write_ms: Option<i64>,
    /// The groups that were committing when the first snapshot was taken, or have since.
    active: Vec<&'v str>,
    has_advanced: bool,
}

/// What the snapshots show of the groups' commits.
#[derive(Default)]
struct Commits<'v> {
    brokers: BTreeMap<&'v str, Activity<'v>>,
    /// The groups that had stopped committing by the earlier snapshot, and those that have stopped since.
    stopped_before: Vec<&'v str>,
    stopped: Vec<&'v str>,
    /// The time of the second snapshot.
    now_ms: i64,
    /// Whether any group has committed shortly before the second snapshot.
    has_writer: bool,
    /// Whether the time of the first snapshot is reliable. Without a manifest it is that of the last write, which in an idle
    /// cluster is long before the snapshot.
    is_dated: bool,
    /// Whether a recent commit in the first snapshot proves activity. A snapshot that is dated by its last write always has one.
    shows_activity: bool,
}

/// The problems, and the limits of this check. `None` without modification times.
pub fn silent_brokers(
    inputs: &Inputs<'_, Volume>,
    clocks @ [_, second]: [Clock; 2],
    view: &View,
    offsets: &OffsetDiff,
    ignore: &Ignore,
) -> Option<(Vec<Problem>, Vec<Message>)> {
    let commits = Commits::of(inputs, clocks, view, offsets, ignore)?;
    let silent = commits
        .brokers
        .iter()
        .filter(|(id, activity)| is_silent(id, activity, view, second, commits.now_ms));
    let problems = silent.filter_map(|(id, activity)| {
        let (kind, headline, remedy) = match is_ready(inputs, id) {
            true => (
                registry::GROUPS_STOPPED_COMMITTING,
                keys::WORSE_NO_COMMITS,
                Remedy::CheckConsumers,
            ),
            false => {
                (registry::BROKER_STOPPED_COMMITTING, keys::WORSE_FROZEN, Remedy::CheckBroker(id))
            }
        };
        let age_ms = commits.now_ms.saturating_sub(activity.last_write_ms?).unsigned_abs();
        let problem = Problem::of(kind, commits.status(activity)?, keys::WORSE_SILENT)
            .with_broker(id)
            .headed(headline)
            .with("age", vec![duration::approximate(age_ms)])
            .with("items", listed_groups(&activity.active)?);
        Some(problem.repaired_by([remedy.step()]))
    });
    let stopped = change(
        registry::COMMITS_STOPPED,
        keys::WORSE_SILENT_GROUPS,
        listed_groups(&commits.stopped),
    );
    let limits = [
        commits.may_be_idle().then(|| keys::WORSE_IDLE.into()),
        listed_groups(&commits.stopped_before)
            .map(|groups| Message::new(keys::WORSE_STOPPED_BEFORE).with("items", groups)),
    ];
    Some((problems.chain(stopped).collect(), limits.into_iter().flatten().collect()))
}

impl<'v> Commits<'v> {
    fn of(
        inputs: &Inputs<'v, Volume>,
        [first, second]: [Clock; 2],
        view: &'v View,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Option<Self> {
        let ([before, after], [extras, _]) = (inputs.pair, inputs.extras);
        let losses = offsets.lost.iter().chain(&offsets.reset);
        let harmed = losses.map(|change| &*change.group_id).into_set();
        let times = first.snapshot_ms.zip(second.snapshot_ms);
        let (then_ms, now_ms) =
            times.filter(|_| first.has_file_times() && second.has_file_times())?;
        let written = |file: &GroupFile| second.written_ms(file.modified_ms);
        let mut commits = Self {
            now_ms,
            has_writer: after.groups.iter().any(|file| is_recent(written(file), now_ms)),
            is_dated: extras.time.is_some() || now_ms.saturating_sub(then_ms) <= STEP_MS_MAX,
            shows_activity: extras.time.is_some() || inputs.earlier.is_some(),
            ..Self::default()
        };
        for file in &after.groups {
            let (id, old) = (file.group_id.as_str(), before.file_of(&file.group_id));
            let Some(broker) = view.coordinator(id) else {
                continue;
            };
            let activity = commits.brokers.entry(broker).or_default();
            activity.last_write_ms = activity.last_write_ms.max(written(file));
            let has_advanced = old.is_some_and(|old| has_advanced(old, file));
            let was_active = (commits.is_dated || commits.has_writer)
                && is_recent(old.and_then(|old| first.written_ms(old.modified_ms)), then_ms);
            if !(has_advanced || was_active) || ignore.covers_group(id) {
                continue;
            }
            let earlier = inputs.earlier.and_then(|(earlier, _)| earlier.file_of(id));
            if !has_advanced && earlier == old {
                commits.stopped_before.push(id);
                continue;
            }
            if !is_recent(written(file), now_ms) {
                commits.stopped.push(id);
            }
            // A guard starts the step only when it knows which groups still run.
            let ran_in_step = has_advanced || inputs.history.is_some();
            let may_be_stopped_by_user =
                is_ready(inputs, broker) && (!ran_in_step || harmed.contains(id));
            if !may_be_stopped_by_user {
                activity.active.push(id);
                activity.has_advanced |= has_advanced;
            }
        }
        Some(commits)
    }

    /// What the silence of a broker means for the gate. `None` if it is no problem.
    fn status(&self, broker: &Activity<'_>) -> Option<Standing> {
        match broker.active.len() {
            1.. if !self.is_dated && !broker.has_advanced => Some(Standing::Unknown),
            2.. => Some(Standing::Worse),
            1 if !self.has_writer && self.active_groups() > 1 => Some(Standing::Worse),
            1 if self.has_writer || broker.has_advanced || self.shows_activity => {
                Some(Standing::Unknown)
            }
            _ => None,
        }
    }

    /// Whether the cluster may have had no running consumer, so that a frozen broker would not show.
    fn may_be_idle(&self) -> bool {
        !self.has_writer && (!self.is_dated || (self.active_groups() == 1 && !self.shows_activity))
    }

    fn active_groups(&self) -> usize {
        self.brokers.values().map(|broker| broker.active.len()).sum()
    }
}

/// Whether a broker is listed as alive, and has written neither a commit nor an assignment for 75 s.
fn is_silent(id: &str, activity: &Activity<'_>, view: &View, clock: Clock, now_ms: i64) -> bool {
    let as_controller = clock.assignment_ms.filter(|_| view.assignment().controller == id);
    view.health(id) == Some(Health::Alive)
        && !is_recent(activity.last_write_ms.max(as_controller), now_ms)
}

fn is_recent(written_ms: Option<i64>, at_ms: i64) -> bool {
    written_ms.is_some_and(|ms| at_ms.saturating_sub(ms) < COMMIT_MS_MAX.cast_signed())
}

/// Whether the broker's pod is Ready in the second snapshot.
fn is_ready(inputs: &Inputs<'_, Volume>, broker: &str) -> bool {
    let [_, after] = inputs.extras;
    after.is_ready(broker) == Some(true)
}

/// Whether the later file has another offset.
pub fn has_advanced(old: &GroupFile, new: &GroupFile) -> bool {
    let [old, new] = [old, new].map(|file| {
        let offsets = file.content.loaded().into_iter().flat_map(|content| &content.offsets);
        offsets.map(|committed| (&committed.key, committed.offset))
    });
    !old.eq(new)
}
