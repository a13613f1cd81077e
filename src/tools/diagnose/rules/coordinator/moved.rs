//! Reports `coordinator-moved`: with high confidence if a line names the move, and with low confidence for
//! `NOT_COORDINATOR` alone.

use orrery_input::log::Signal::{self, CoordinatorLost, GroupLoaded, NotCoordinator, Redirected};
use orrery_model::base::sort::Sort;

use super::episode::{BRIEF_MS, ELECTION_MS, Episode, LOSSES_MIN, MOVES, OUTAGE_MS};
use super::unreachable::{timed_out, was_running};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::timeline::{Index, span};

impl<'a> Episode<'_, 'a> {
    pub(super) fn moved(&self, group: &Group<'a>, cluster: &Cluster<'a>) -> Option<Finding<'a>> {
        if self.fails_after_move() || self.may_be_first_join(group) {
            return None;
        }
        let (confidence, mut evidence) = match self.select(MOVES) {
            moves if moves.is_empty() => (Low, self.select(&[Redirected, NotCoordinator])),
            moves if moves.iter().all(|entry| entry.signal() == GroupLoaded) => (Medium, moves),
            moves => (High, moves),
        };
        let target = evidence.iter().find_map(|entry| entry.node()).filter(|_| confidence == High);
        let arrival = *evidence.first()?;
        if arrival.id != self.first.id {
            evidence.insert(0, self.first);
        }
        let mut unanswered =
            timed_out(group, self.first.at - OUTAGE_MS, arrival.at).unwrap_or_default();
        let is_silent = target.is_some() && unanswered.iter().any(|line| was_running(line, group));
        unanswered.retain(|line| is_silent || self.first.at - line.at <= BRIEF_MS);
        evidence.extend(unanswered);
        evidence.order_by_key(|line| line.id);
        let summary = match (target, confidence) {
            _ if is_silent => keys::MOVED_FROM_SILENT,
            (Some(_), _) => keys::MOVED_TO,
            (None, Low) => keys::NOT_COORDINATOR_ALONE,
            (None, _) => keys::MOVED,
        };
        let is_orderly = cluster
            .index
            .has_within(&[Signal::BrokerStopping], self.first.window(ELECTION_MS, BRIEF_MS));
        let shutdown = is_orderly.then_some(Detail::BrokerShutdown);
        let detail = shutdown.or(is_silent.then_some(Detail::Unreachable));
        let mut finding = Finding::new(Cause::CoordinatorMoved, confidence, summary, evidence);
        if target.is_none() && confidence == Low {
            finding.rivals = &[Cause::CoordinatorUnavailable];
        }
        finding.summary = finding.summary.with("broker", target.unwrap_or(0).to_string());
        let ms = arrival.at.abs_diff(self.first.at);
        Some(finding.detailed(detail).lasting(ms))
    }

    /// Whether the last coordinator that a consumer found did not work either.
    fn fails_after_move(&self) -> bool {
        let since_move = self.entries.rsplit(|entry| MOVES.contains(&entry.signal())).next();
        let losses = Index::new(since_move.unwrap_or_default().iter().copied());
        losses.of(CoordinatorLost).len() >= LOSSES_MIN
            && span(losses.of(CoordinatorLost)) >= OUTAGE_MS
    }
}
