//! Reports a coordinator that does not answer, as `coordinator-unavailable` unless the lines point to a move or to
//! an address that never worked.

use orrery_input::log::Signal::{
    CoordinatorDown, CoordinatorFound, CoordinatorLost, HeartbeatTimeout, Loading, NotAvailable,
    WriteFailed,
};
use orrery_input::log::{Kind, Program, Signal};
use orrery_model::base::sort::Sort;

use super::episode::{BRIEF_MS, ELECTION_MS, Episode, LOSSES_MIN, MOVES, OUTAGE_MS};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::{Cause, Detail};
use crate::rules::common::{AT_ONCE_MS, MINUTE, WORKING, is_loopback};
use crate::timeline::{Entry, span};
use crate::{keys, rivals};

/// A consumer reports a heartbeat timeout within this time after it lost its coordinator.
const TIMEOUT_MS: i64 = MINUTE;

const EXPIRY: &[Signal] = &[Signal::UnknownMember, Signal::EpochFenced, HeartbeatTimeout];
const LOSSES: &[Signal] = &[HeartbeatTimeout, CoordinatorLost];
const FAILURES: &[Signal] = &[Signal::Transient, Signal::BrokerUnreachable];

impl<'a> Episode<'_, 'a> {
    /// The consumer lost its coordinator, could not connect, and found the same broker again much later.
    pub(super) fn outage(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let lost = *self.index.of(CoordinatorLost).first().filter(|_| !self.index.has(MOVES))?;
        let found = group.index.next_of_consumer(&[CoordinatorFound], &lost)?;
        let ms = found.at - lost.at;
        let mut refusals = group.index.within(&[Signal::BrokerUnreachable], lost.at..=found.at);
        let refusal = refusals.find(|line| line.node().is_some() && line.node() == lost.node())?;
        let is_loading_longer = span(self.index.of(Loading)) > ms;
        (ms >= OUTAGE_MS && !is_loading_longer && !self.index.has(&[NotAvailable, WriteFailed]))
            .then(|| {
                let evidence = vec![lost, refusal, found];
                Finding::new(Cause::CoordinatorUnavailable, High, keys::UNREACHABLE, evidence)
                    .rivalled_by(rivals::CONNECTION)
                    .detailed(Detail::Unreachable)
                    .lasting(ms.unsigned_abs())
            })
    }

    pub(super) fn unreachable(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let mut evidence = self.select(&[CoordinatorLost, CoordinatorDown]);
        let ms = span(&evidence);
        let is_lasting = evidence.len() >= LOSSES_MIN && (ms >= BRIEF_MS || !self.has_recovered);
        let is_silent = !is_lasting && !self.index.has(&[CoordinatorDown]);
        if is_silent {
            evidence.extend(self.unanswered_requests(group)?);
            evidence.order_by_key(|line| line.id);
        }
        let was_connected = self.index.has(&[CoordinatorLost])
            || group.index.previous(WORKING, &self.first).is_some();
        // By default, these clients log that they lost a coordinator but not that they found one.
        let has_timed_out =
            group.index.has_within(&[HeartbeatTimeout], self.first.at..=self.last.at + TIMEOUT_MS);
        if matches!(self.first.program, Program::Librdkafka | Program::Kafkajs | Program::KafkaGo)
            && !group.index.has(&[CoordinatorFound])
            && was_connected
            && !has_timed_out
            && !is_silent
            && ms < ELECTION_MS
        {
            return Some(
                Finding::new(Cause::CoordinatorMoved, Low, keys::PROBABLY_MOVED, evidence)
                    .rivalled_by(rivals::CONNECTION),
            );
        }
        // kafka-go logs this line also when no bootstrap broker answers.
        let has_found = self.first.program != Program::KafkaGo;
        if !was_connected && (!has_found || evidence.iter().all(is_loopback)) {
            let finding =
                Finding::new(Cause::BrokerUnreachable, Medium, keys::NO_CONNECTION, evidence);
            return Some(
                finding
                    .detailed(has_found.then_some(Detail::LoopbackAddress))
                    .lasting(ms.unsigned_abs()),
            );
        }
        let finding =
            Finding::new(Cause::CoordinatorUnavailable, Medium, keys::UNREACHABLE, evidence)
                .rivalled_by(rivals::CONNECTION);
        Some(finding.detailed(Detail::Unreachable).lasting(ms.unsigned_abs()))
    }

    /// The requests that timed out while the consumer ran.
    fn unanswered_requests(&self, group: &Group<'a>) -> Option<Vec<Entry<'a>>> {
        let timeouts = Vec::from_iter(self.index.of(CoordinatorLost).iter().filter_map(|lost| {
            let before = group.index.within(&[Signal::Transient], lost.window(AT_ONCE_MS, 0));
            before.chain([*lost]).find(|line| {
                line.kind() == Some(Kind::Unanswered) && line.is_about_consumer_of(lost)
            })
        }));
        let first = timeouts.first()?;
        let times = first.at - TIMEOUT_MS..=self.last.at + TIMEOUT_MS;
        let expiries = group.index.within(EXPIRY, times);
        let own = expiries.filter(|line| line.is_about_consumer_of(first));
        let ran_ms = own.map(|line| line.at - first.at).min();
        if ran_ms.unwrap_or_else(|| span(&timeouts)) >= BRIEF_MS {
            return Some(timeouts);
        }
        let lines = timed_out(group, first.at - BRIEF_MS, first.at + TIMEOUT_MS)?;
        let mut later = lines.iter().filter(|line| line.at - first.at >= BRIEF_MS);
        later.any(|line| was_running(line, group)).then_some(lines)
    }

    /// Finding the coordinator again is no recovery for a consumer that it has never answered.
    pub(super) fn never_answered(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let answers = [Signal::UnknownMember, Signal::IllegalGeneration];
        let is_unanswered = self.index.has(&[CoordinatorLost])
            && group.index.has(&[CoordinatorFound])
            && !group.index.has(WORKING)
            && !group.index.has(&answers);
        is_unanswered.then(|| {
            Finding::new(
                Cause::CoordinatorUnavailable,
                Low,
                keys::UNREACHABLE,
                self.entries.to_vec(),
            )
            .rivalled_by(rivals::CONNECTION)
            .detailed(Detail::Unreachable)
            .lasting(span(self.entries).unsigned_abs())
        })
    }
}

/// One consumer's timeouts towards its coordinator's broker, since its last join and until its next.
pub(super) fn timed_out<'a>(group: &Group<'a>, from: i64, to: i64) -> Option<Vec<Entry<'a>>> {
    let mut lines = Vec::from_iter(group.index.within(LOSSES, from..=to));
    let (lost, node) = lines.iter().find_map(|line| Some((*line, line.node()?)))?;
    // Java's connection to a coordinator has an id of its own.
    let [plain, own] = [node, node.abs_diff(0x7fff_ffff)].map(|id| format!("node {id} "));
    let failures = group.index.within(FAILURES, from..=to);
    lines.extend(failures.filter(|line| line.says(&[&plain, &own, &format!("/{node}: ")])));
    let join = |line: &Entry<'_>| Some(group.index.next_of_consumer(&[Signal::Joined], line)?.id);
    lines.retain(|line| line.signal() == HeartbeatTimeout || line.kind() == Some(Kind::Unanswered));
    lines.retain(|line| line.is_about_consumer_of(&lost) && join(line) == join(&lost));
    Some(lines)
}

/// A consumer that was paused learns of its expiry as it logs the timeout.
pub(super) fn was_running(timeout: &Entry<'_>, group: &Group<'_>) -> bool {
    let times = timeout.window(BRIEF_MS, BRIEF_MS);
    let mut expiries = group.index.within(EXPIRY, times);
    !expiries.any(|line| line.is_about_consumer_of(timeout))
}
