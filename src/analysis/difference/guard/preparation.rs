//! Decides whether the step may start, and says what it risks.

use std::rc::Rc;

use orrery_input::copy::{Extras, Source};
use orrery_model::base::messages::Message;

use super::copy::ClusterCopy;
use super::exposure::Exposure;
use super::groups::GroupWatch;
use super::{Awaited, COMMIT_MS, Start};
use crate::answer::then;
use crate::difference::changes::progress::COMMIT_MS_MAX;
use crate::difference::meaning::listed_groups;
use crate::difference::meaning::worse::Regressions;
use crate::difference::meaning::worse::problem::Fault;
use crate::ignore::Ignore;
use crate::keys;
use crate::tables::unseen::hidden_groups;

/// Four commits of any usual group fit into this time.
const LEARNING_MS_MAX: u64 = 4 * COMMIT_MS_MAX;

#[derive(Default)]
pub(super) struct Preparation {
    /// The groups since the earlier copy, and the time of that copy.
    habits: Option<(GroupWatch, u64)>,
    /// Since when all copies were blocked by something that needs the user. An outage can end by itself.
    stuck_since_ms: Option<u64>,
    warned: Option<Message>,
}

impl Preparation {
    /// The copy with which this one is compared.
    pub fn earlier(&self, copy: &Rc<ClusterCopy>) -> Rc<ClusterCopy> {
        self.habits
            .as_ref()
            .map_or(copy, |(habits, _)| &habits.first)
            .clone()
    }

    /// `None` if the cluster is ready and its habits are known. If the phase `is_late`, fewer commits must do.
    pub fn check(
        &mut self,
        copy: &Rc<ClusterCopy>,
        mut worse: Regressions,
        now_ms: u64,
        is_late: bool,
        ignore: &Ignore,
    ) -> Option<Awaited> {
        let fresh = Some((GroupWatch::since(copy.clone()), now_ms));
        let Some((habits, since_ms)) = &mut self.habits else {
            self.habits = fresh;
            return Some(Awaited::SecondCopy);
        };
        worse.problems.retain(|problem| problem.blocks_restart());
        let stuck_since_ms = self.stuck_since_ms.take();
        if worse.lacks_input() || !worse.problems.is_empty() {
            let mut faults = worse.problems.iter().map(|problem| &problem.fault);
            let is_outage = faults.clone().any(Fault::is_outage);
            let are_comparable =
                !worse.lacks_input() && faults.all(|fault| matches!(fault, Fault::Finding(_)));
            // What groups do during an outage is not their habit.
            let can_be_baseline = copy.is_whole() && !copy.shows_less_than(&habits.first);
            if can_be_baseline && (is_outage || !are_comparable) {
                self.habits = fresh;
            }
            if !is_outage {
                self.stuck_since_ms = stuck_since_ms.or(Some(now_ms));
            }
            return Some(Awaited::Readiness(worse.into()));
        }
        habits.record(copy, None, &ignore.clone());
        let unknown = habits.with_unknown_pace(copy, &ignore.clone());
        let (awaited, needed_ms) = match (unknown.is_empty(), is_late) {
            (true, true) => return None,
            (true, false) => (Awaited::SecondCopy, COMMIT_MS),
            (false, true) => (Awaited::Paces(unknown), COMMIT_MS_MAX),
            (false, false) => (Awaited::Paces(unknown), LEARNING_MS_MAX),
        };
        (now_ms < *since_ms + needed_ms).then_some(awaited)
    }

    /// The risk of the step: early, so that the user can still cancel it, and again at its start if it has changed.
    pub fn warning(
        &mut self,
        start: &Start,
        awaited: Option<&Awaited>,
        ignore: &Ignore,
    ) -> Option<Message> {
        let is_known = start.before.tables().is_some()
            || start.before.ended_ms >= start.earlier.ended_ms + COMMIT_MS;
        if awaited.is_some() && (self.warned.is_some() || !is_known) {
            return None;
        }
        let risk = risk(start, ignore)?;
        (self.warned.replace(risk.clone()).as_ref() != Some(&risk)).then_some(risk)
    }

    /// Whether a failover or a rebalance would have ended by now.
    pub fn is_stuck(&self, now_ms: u64) -> bool {
        self.stuck_since_ms
            .is_some_and(|since_ms| now_ms >= since_ms + COMMIT_MS_MAX)
    }
}

/// What the step can harm, and what the copies will not show.
fn risk(start: &Start, ignore: &Ignore) -> Option<Message> {
    let extras = &start.before.extras;
    let risks = match start.before.tables() {
        Some(tables) => {
            let unseen = [single_broker(extras), hidden_groups(tables, extras)];
            [Exposure::of(&start.before).warnings(), unseen].concat()
        }
        None => {
            let unwatched = extras
                .rollout
                .is_none()
                .then(|| keys::GUARD_NO_STATEFUL_SET.into());
            vec![running_groups(start, ignore), unwatched]
        }
    };
    risks.into_iter().flatten().reduce(then)
}

/// Warns if the copies of Kafka depend on one broker.
fn single_broker(extras: &Extras) -> Option<Message> {
    let Some(Source::Kafka {
        bootstrap_server,
        used_exec,
        ..
    }) = &extras.source
    else {
        return None;
    };
    (*used_exec || !bootstrap_server.contains(','))
        .then(|| Message::new(keys::GUARD_ONE_BROKER).with("exec", u32::from(*used_exec)))
}

fn running_groups(Start { earlier, before }: &Start, ignore: &Ignore) -> Option<Message> {
    let (earlier, ignore) = (earlier.volume()?, ignore.clone());
    let running = before.volume()?.groups.iter().filter(|file| {
        earlier.file_of(&file.group_id) != Some(file) && !ignore.exempts_group(&file.group_id)
    });
    Some(
        Message::new(keys::GUARD_RUNNING_GROUPS)
            .with("items", listed_groups(running.map(|file| &file.group_id))?),
    )
}
