//! A session's last action with one group's consumers varied. The cluster first comes to rest under that variation.

use std::ops::RangeInclusive;
use std::sync::Arc;

use orrery_measure::deployment::Deployment;
use orrery_measure::experiment::{Assumption, Trace, opposite_variation, rest};
use orrery_measure::ownership::Ownership;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_scenario::Variation;
use orrery_scenario::value::{number_of, text_of, with};
use orrery_scenario::written::poll_variation_percent;
use serde_json::json;

use super::action::is_start;
use super::job::Destination;
use super::script::EditHistory;
use super::variation::{varied, varied_starts};
use super::{Action, Change, Job, Session, SessionError};

/// How much later the action comes in each run. The delays cover the heartbeat intervals of both protocols.
pub(super) const DELAYS_MS: [Millis; 5] = [0, 1_100, 2_200, 3_300, 4_400];
/// After this time, all default timers of consumers and brokers have the same phase again.
const CYCLE_MS: Millis = 30_000;
/// Two heartbeat intervals of the consumer protocol.
const RECOVERY_MS: Millis = 10_000;

/// The runs of one variation under one assumption.
pub(super) struct Trial<'a> {
    session: &'a Session,
    group: &'a str,
    /// The session's actions with the group's consumers varied, and without those of other groups.
    actions: Vec<Arc<Action>>,
    /// The index of the first action that is measured.
    first: usize,
    /// When the group started.
    started: Millis,
    /// How long the group may take to recover from an action beyond the usual end, which does not wait for rebalance listeners.
    margin_ms: Millis,
}

impl<'a> Trial<'a> {
    pub(super) fn new(
        session: &'a Session,
        group: &'a str,
        variation: Variation,
        assumption: Option<Assumption>,
    ) -> Self {
        let ids = |is_own: bool| {
            let steps = session.actions().iter().flat_map(|action| &action.steps);
            let starts = steps.filter(|step| is_start(step) && starts_in(step, group) == is_own);
            starts.filter_map(|step| text_of(step, "id")).into_set()
        };
        let (members, others) = (ids(true), ids(false));
        let is_kept = |step: &&Json| {
            step.get("client").is_none()
                || text_of(step, "id").is_none_or(|id| members.contains(id) || !others.contains(id))
        };
        let percent = opposite_variation(session.poll_variation_percent(group));
        let vary = |step: &Json| match (varied(step, variation), assumption) {
            (step, Some(Assumption::Takeover(ms))) if is_start(&step) => set(step, "assignMs", ms),
            (step, Some(Assumption::OtherBatches)) if is_start(&step) => {
                with_batches(step, percent)
            }
            (step, _) => step,
        };
        let actions = session.actions().iter().map(|action| {
            Action::new(
                action.at,
                &Vec::from_iter(action.steps.iter().filter(is_kept).map(vary)),
                action.is_edit,
            )
        });
        let mut starts = session.actions().iter().enumerate();
        let start =
            starts.find(|(_, action)| action.steps.iter().any(|step| starts_in(step, group)));
        let takeover_ms = match assumption {
            Some(Assumption::Takeover(ms)) => ms,
            _ => *session.takeover_ms(group).end(),
        };
        Self {
            session,
            group,
            actions: actions.collect(),
            first: session.first_measured(group, start.map_or(0, |(index, _)| index + 1)),
            started: start.map_or(0, |(_, action)| action.at),
            margin_ms: session.takeovers_ms(group, takeover_ms) + RECOVERY_MS,
        }
    }

    /// Simulates the actions before the measured one, until the cluster is at rest.
    pub(super) fn start(&self) -> Result<Job, SessionError> {
        let earlier = self.actions.get(..self.first).unwrap_or_default();
        let replace =
            |index| Change::Replace { index, actions: Vec::from_iter(earlier.get(index).cloned()) };
        let mut history = EditHistory::clone(&self.session.history);
        history.push(
            (0..self.actions.len()).rev().map(replace),
            earlier.last().map_or(0, |last| last.at) + self.margin_ms,
        );
        Ok(Job::new(history, self.session.primary().flavor().into(), None, Destination::END)?
            .settling(true))
    }

    /// The first time after the start at which the timers have their initial phase. So it does not matter when the user has acted.
    pub(super) fn time_after(&self, start: &Session) -> Millis {
        self.started + start.end().saturating_sub(self.started).next_multiple_of(CYCLE_MS)
    }

    /// Branches from the start, with the measured actions from `at` on.
    pub(super) fn action(&self, start: &Session, at: Millis) -> Result<Job, SessionError> {
        let measured = self.actions.get(self.first..).unwrap_or_default();
        let shifted = |time: Millis| {
            at + time.saturating_sub(measured.first().map_or(time, |first| first.at))
        };
        let actions = Vec::from_iter(
            measured
                .iter()
                .map(|action| Action::new(shifted(action.at), &action.steps, action.is_edit)),
        );
        let mut history = EditHistory::clone(&start.history);
        history.push(
            [Change::Insert { index: self.first, actions }],
            shifted(self.session.end()) + self.margin_ms,
        );
        Ok(Job::new(history, start.systems(), Some(start), Destination::END)?.settling(true))
    }

    pub(super) fn trace(&self, session: &Session, at: Millis) -> Trace {
        let run = session.primary();
        Trace {
            disruption: run.disruption(at, |id| id == self.group),
            is_unsettled: run.unconsumed_partitions(self.group) > 0,
            ..Trace::default()
        }
    }
}

fn starts_in(step: &Json, group: &str) -> bool {
    is_start(step) && text_of(step, "group") == Some(group)
}

fn set(step: Json, key: &str, value: u32) -> Json {
    with(step, key, json!(value).into())
}

/// Batches that take no time get the length that `deploy` assumes.
fn with_batches(mut step: Json, percent: u32) -> Json {
    if number_of(&step, "pollMs") == 0 {
        step = set(
            with(step, "pollsWhenIdle", json!(true).into()),
            "pollMs",
            Deployment::default().poll_ms,
        );
    }
    set(step, "pollVariationPercent", percent)
}

impl Session {
    /// The session in which a group's consumers need `ms` to take over a partition.
    pub fn with_takeover(&self, group: &str, ms: u32) -> Result<Job, SessionError> {
        let vary = |step: &Json| match starts_in(step, group) {
            true => set(step.clone(), "assignMs", ms),
            false => step.clone(),
        };
        let mut changes = varied_starts(self.actions(), &vary);
        changes.retain(|change| change.actions().iter().any(|new| !self.actions().contains(new)));
        let mut history = EditHistory::clone(&self.history);
        history.push(changes, self.end() + self.takeovers_ms(group, ms));
        Job::new(history, self.systems(), Some(self), Destination::END)
    }

    /// The least and the greatest time that any of the group's consumers takes to take over a partition.
    pub fn takeover_ms(&self, group: &str) -> RangeInclusive<u32> {
        let times = self.starts(group).map(|step| number_of(step, "assignMs"));
        times.clone().min().unwrap_or_default()..=times.max().unwrap_or_default()
    }

    pub(super) fn poll_variation_percent(&self, group: &str) -> u32 {
        self.starts(group).map(poll_variation_percent).max().unwrap_or_default()
    }

    /// Two rounds in which each partition is taken over in `ms`.
    fn takeovers_ms(&self, group: &str, ms: u32) -> Millis {
        let history =
            Ownership::of_groups(self.primary().playback.last_state(), |id| id == group).next();
        2 * Millis::from(ms) * history.map_or(0, |(_, history)| u64_of(history.rows.len()))
    }

    fn starts(&self, group: &str) -> impl Iterator<Item = &Json> + Clone {
        let steps = self.actions().iter().flat_map(|action| &action.steps);
        steps.filter(move |step| starts_in(step, group))
    }

    /// The first action of the last answer, or of the earlier ones from which the group had not recovered by then. It is not below `least`.
    fn first_measured(&self, group: &str, least: usize) -> usize {
        let last = self.actions().iter().rposition(|action| action.kind.appears_in_summary());
        let mut ended = self.clone();
        ended.seek_action(last.map_or(0, |last| last + 1));
        let finds_rest = |action: &usize| {
            let [frames, _] = self.timeline.frames_before(*action);
            rest::is_stable(&self.primary().playback.frame_state(frames, None), group)
        };
        (least..=ended.first_answered()).rev().find(finds_rest).unwrap_or(least)
    }
}
