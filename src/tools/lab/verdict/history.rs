//! The last minutes of a group, for the page's figures.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use orrery_measure::ownership::{Consumption, Observed, ObservedMember, ObservedRow};
use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;

use super::group::Group;
use super::{LabState, Limits};
use crate::records::PartitionKey;

const KEPT_MS: Millis = 600_000;
const SAMPLE_MS: Millis = 500;
/// A partition is shown with two owners for this long after their last turn.
const CONTEST_MS: Millis = 2_000;

#[derive(Default)]
pub(super) struct History {
    lag: VecDeque<(Millis, u64)>,
    rows: BTreeMap<PartitionKey, VecDeque<(Millis, State)>>,
}

#[derive(Clone, PartialEq, Eq)]
enum State {
    Released,
    Unowned,
    /// With the member id and the client id.
    Owned([Arc<str>; 2], Condition),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Condition {
    Normal,
    Stalled,
    Contested,
}

impl Group {
    pub(super) fn sample(&mut self, lab: &LabState<'_>, limits: Limits) {
        let now = lab.now();
        if self.history.lag.back().is_some_and(|(at, _)| now < at + SAMPLE_MS) {
            return;
        }
        let (mut history, start) = (std::mem::take(&mut self.history), now.saturating_sub(KEPT_MS));
        history.lag.push_back((now, self.lag(lab)));
        while history.lag.front().is_some_and(|(at, _)| *at < start) {
            history.lag.pop_front();
        }
        history.rows.retain(|key, _| self.partitions.contains_key(key));
        for (key, progress) in &self.partitions {
            let state = match progress.owner.clone().zip(self.owner(progress)) {
                _ if progress.is_released => State::Released,
                None => State::Unowned,
                Some((_, owner)) if self.stopped_at(owner).is_some() => State::Unowned,
                Some((id, owner)) => {
                    let condition = if progress.contested_at.is_some_and(|at| now < at + CONTEST_MS)
                    {
                        Condition::Contested
                    } else if self.stalled_ms(key, progress, lab) >= Some(limits.stall_ms) {
                        Condition::Stalled
                    } else {
                        Condition::Normal
                    };
                    State::Owned([id, owner.client.clone()], condition)
                }
            };
            let spans = history.rows.entry(key.clone()).or_default();
            if spans.back().is_none_or(|(_, last)| *last != state) {
                spans.push_back((now, state));
            }
            while spans.get(1).is_some_and(|(at, _)| *at < start) {
                spans.pop_front();
            }
        }
        self.history = history;
    }

    pub(super) fn observed(&self, lab: &LabState<'_>) -> Observed {
        let (mut members, mut indexes) = (Vec::new(), BTreeMap::new());
        let clients: BTreeMap<_, _> =
            self.members.values().map(|member| (&member.client, ())).into_map();
        let are_distinct = clients.len() == self.members.len();
        let mut index_of = |[id, client]: &[Arc<str>; 2]| {
            *indexes.entry(id.clone()).or_insert_with(|| {
                let end = id
                    .get(id.floor_char_boundary(id.len().saturating_sub(4))..)
                    .unwrap_or_default();
                let name = match are_distinct && !client.is_empty() {
                    true => client.clone(),
                    false => format!("{client}…{end}").into(),
                };
                members.push(ObservedMember {
                    id: id.clone(),
                    name,
                    stopped_at: self.members.get(id).and_then(|member| self.stopped_at(member)),
                });
                members.len() - 1
            })
        };
        let row = |(key, spans): (&PartitionKey, &VecDeque<(Millis, State)>)| {
            let (progress, log) = (self.partitions.get(key)?, lab.records.log(key));
            let spans = spans.iter().map(|(at, state)| {
                let consumption = match state {
                    State::Released => Consumption::Deleted,
                    State::Unowned => Consumption::Unconsumed,
                    State::Owned(owner, Condition::Normal) => {
                        Consumption::Consumed(index_of(owner))
                    }
                    State::Owned(owner, Condition::Stalled) => {
                        Consumption::Stalled(index_of(owner))
                    }
                    // A fetch does not say which member sent it.
                    State::Owned(owner, Condition::Contested) => {
                        Consumption::Duplicate(index_of(owner), index_of(owner))
                    }
                };
                (*at, consumption)
            });
            Some(ObservedRow {
                topic: key.0.clone(),
                partition: key.1,
                spans: spans.collect(),
                lag: progress.lag(log, self.commits),
                waiting_ms: progress
                    .waiting_since(log, self.commits)
                    .map_or(0, |since| lab.now().saturating_sub(since)),
            })
        };
        let rows = self.history.rows.iter().filter_map(row).collect();
        for (id, member) in &self.members {
            index_of(&[id.clone(), member.client.clone()]);
        }
        let counts = (!self.shares_client_id).then(|| self.counts(lab));
        Observed {
            end: lab.now(),
            members,
            rows,
            lag: self.history.lag.iter().copied().collect(),
            fetched_again: counts.map(|counts| counts.fetched_again),
            skipped: counts.map(|counts| counts.skipped),
            recovery_ms: self.recoveries.iter().map(|recovery| recovery.took_ms).collect(),
        }
    }
}
