//! Tells a coordinator that moved from one that is unavailable or loading, and both from start-up.
//!
//! The same errors occur in all four, so the rule judges an episode: errors without a long pause.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::Signal::{
    self, CoordinatorDown, CoordinatorFound, CoordinatorLost, GroupLoaded, GroupUnloaded, Loading,
    Moved, NotAvailable, NotCoordinator, PartitionLoaded, Redirected, WriteFailed,
};
use orrery_input::log::{Field, Program};

use super::connections::is_loopback;
use super::{MINUTE, RECOVERY, SECOND, WORKING};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::timeline::{Entry, Index, span};
use crate::{Role, keys};

/// Longer than two of the Java client's request timeouts.
const PAUSE_MS: i64 = 65 * SECOND;
/// Creating `__consumer_offsets` or electing its leaders takes less than this.
const ELECTION_MS: i64 = 15 * SECOND;
/// Loading or reconnecting for less than this does no harm.
const BRIEF_MS: i64 = 5 * SECOND;
/// One closed connection is logged up to twice.
const LOSSES_MIN: usize = 3;

const ERRORS: &[Signal] = &[
    CoordinatorLost,
    CoordinatorDown,
    NotCoordinator,
    Redirected,
    NotAvailable,
    Loading,
    WriteFailed,
];
/// An episode has `CoordinatorFound` only where the broker differs from the previous one.
const MOVES: &[Signal] = &[Moved, GroupUnloaded, GroupLoaded, CoordinatorFound];

/// Whether a broker's line reports trouble for all groups of an offsets partition.
pub(crate) fn is_partition_fault(entry: &Entry<'_>) -> bool {
    match entry.signal() {
        PartitionLoaded => entry.number(Field::Ms) >= Some(BRIEF_MS.unsigned_abs()),
        signal => {
            matches!(signal, NotAvailable | WriteFailed) && entry.get(Field::Partition).is_some()
        }
    }
}

pub(super) fn check<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let mut entries = group.open(ERRORS);
    entries.extend(
        group
            .open(&[PartitionLoaded])
            .into_iter()
            .filter(is_partition_fault),
    );
    let emptiness = emptiness(group);
    let handovers = group.open(&[Moved, GroupUnloaded, GroupLoaded]);
    entries.extend(
        handovers
            .into_iter()
            .filter(|entry| is_handover(entry, group, cluster, &emptiness)),
    );
    entries.extend(changes_of_broker(group));
    entries.sort_by_key(|entry| entry.id);
    let mut brief = Vec::new();
    let is_one_episode = |one: &Entry<'_>, next: &Entry<'_>| {
        let pause = next.at - load_ms(next) - one.at;
        let has_rejoined = || {
            group
                .index
                .next(&[Signal::Joined], one)
                .is_some_and(|joined| joined.at + BRIEF_MS < next.at)
        };
        // A coordinator that cannot write still completes joins.
        let cannot_write = [one, next]
            .iter()
            .all(|entry| matches!(entry.signal(), NotAvailable | WriteFailed));
        pause <= PAUSE_MS && (cannot_write || !has_rejoined())
    };
    let episodes: Vec<_> = entries.chunk_by(is_one_episode).collect();
    for entries in episodes {
        let Some(episode) = Episode::new(entries, group) else {
            continue;
        };
        if episode.is_startup(group) {
            group.remark(Role::Harmless, keys::HARMLESS_STARTUP, entries);
        } else if episode.may_be_first_join(group) && episode.is_moment_at_end(cluster) {
            group.remark(Role::Harmless, keys::HARMLESS_IN_PROGRESS, entries);
        } else if let Some(finding) = episode.finding(group, cluster) {
            group.report(finding);
        } else if episode.index.has(&[CoordinatorLost])
            && !group.index.has(WORKING)
            && !group
                .index
                .has(&[Signal::UnknownMember, Signal::IllegalGeneration])
            && group.index.has(&[CoordinatorFound])
        {
            // Finding the coordinator again is no recovery for a consumer that it has never answered.
            let finding = Finding::new(
                Cause::CoordinatorUnavailable,
                Low,
                keys::UNREACHABLE,
                entries.to_vec(),
            );
            group.report(
                finding
                    .detailed(Detail::Unreachable)
                    .lasting(span(entries).unsigned_abs()),
            );
        } else if group
            .index
            .next_of_consumer(RECOVERY, &episode.last)
            .is_some_and(|line| line.follows_within(&episode.first, PAUSE_MS))
        {
            brief.push(episode);
        } else {
            group.remark(Role::Unexplained, keys::UNEXPLAINED_CONNECTION, entries);
        }
    }
    // Idle connections close every 9 or 10 minutes.
    for run in brief.chunk_by(|one, next| next.first.at - one.last.at <= 5 * MINUTE) {
        let (role, key) = match run.len() {
            ..LOSSES_MIN => (Role::Harmless, keys::HARMLESS_RECONNECT),
            _ => (Role::Unexplained, keys::UNEXPLAINED_FLAPPING),
        };
        run.iter()
            .for_each(|episode| group.remark(role, key, episode.entries));
    }
}

/// Without `__consumer_offsets` no group has a coordinator. That is normal while brokers start.
pub(super) fn missing_topic<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let failures = cluster.index.of(Signal::NoOffsetsTopic);
    let Some((first, last)) = failures.first().zip(failures.last()) else {
        return;
    };
    let own = group.open(&[Signal::NoOffsetsTopic]);
    if span(failures) < PAUSE_MS && cluster.last_join >= Some(last.at) {
        return group.remark(Role::Harmless, keys::HARMLESS_STARTUP, &own);
    }
    if group
        .entries
        .first()
        .is_some_and(|start| start.at > last.at + PAUSE_MS)
    {
        return;
    }
    let evidence = if own.is_empty() {
        vec![*first, *last]
    } else {
        own
    };
    let has_none = |entry: &Entry<'_>| {
        entry.number(Field::Count) == Some(0)
            || entry.says(&[
                "only 0 broker",
                "available brokers: 0",
                "All brokers are currently fenced",
            ])
    };
    let (summary, detail) = match has_none(last) {
        true => (keys::NO_BROKER_ALIVE, Detail::NoBrokerAlive),
        false => (keys::MISSING_OFFSETS_TOPIC, Detail::MissingOffsetsTopic),
    };
    group.report(
        Finding::new(Cause::CoordinatorUnavailable, High, summary, evidence).detailed(detail),
    );
}

/// A load is logged when it ends.
fn load_ms(entry: &Entry<'_>) -> i64 {
    let ms = entry
        .number(Field::Ms)
        .filter(|_| entry.signal() == PartitionLoaded);
    ms.and_then(|ms| u32::try_from(ms).ok())
        .map_or(0, i64::from)
}

/// A broker also loads groups when it starts, and moves groups that have no members.
fn is_handover(
    entry: &Entry<'_>,
    group: &Group<'_>,
    cluster: &Cluster<'_>,
    emptiness: &BTreeMap<usize, bool>,
) -> bool {
    let state = group.index.previous(
        &[
            Signal::Empty,
            Signal::EpochBumped,
            Signal::Added,
            Signal::Joined,
        ],
        entry,
    );
    let is_empty = entry.number(Field::Count) == Some(0)
        || emptiness
            .range(..entry.id)
            .next_back()
            .is_some_and(|(_, is_empty)| *is_empty)
        || state.is_some_and(|state| {
            state.signal() == Signal::Empty || state.get(Field::Hash) == Some("0")
        });
    let mut starts = cluster.index.within(
        &[Signal::BrokerStarted],
        entry.window(ELECTION_MS, ELECTION_MS),
    );
    let is_startup =
        entry.signal() == GroupLoaded && starts.any(|start| start.writer() == entry.writer());
    !is_empty && !is_startup
}

/// For each of the coordinator's lines on a member, whether the group is empty after it.
/// A streams group keeps its metadata hash when it is empty, so only a log of its whole life shows that.
fn emptiness(group: &Group<'_>) -> BTreeMap<usize, bool> {
    let first = group.index.of(Signal::EpochBumped).first();
    let is_whole = first.is_some_and(|first| first.number(Field::Generation) <= Some(2));
    let mut members = BTreeSet::new();
    let lines = group
        .entries
        .iter()
        .filter(|line| is_whole && line.is_from_broker());
    let states = lines.filter_map(|line| {
        let has_changed = match line.signal() {
            Signal::Added => members.insert(line.member),
            Signal::Left => members.remove(&line.member),
            _ => false,
        };
        has_changed.then_some((line.id, members.is_empty()))
    });
    states.collect()
}

/// The lines in which a consumer finds another coordinator than it had.
fn changes_of_broker<'a>(group: &Group<'a>) -> Vec<Entry<'a>> {
    let mut known = BTreeMap::new();
    let from_clients = group.entries.iter().filter(|entry| !entry.is_from_broker());
    let changes = from_clients.filter(|entry| {
        let previous = entry
            .node()
            .and_then(|node| known.insert(entry.event.writer(), node));
        entry.signal() == CoordinatorFound && previous.is_some() && previous != entry.node()
    });
    changes.copied().collect()
}

struct Episode<'e, 'a> {
    entries: &'e [Entry<'a>],
    index: Index<'a>,
    first: Entry<'a>,
    last: Entry<'a>,
    /// Whether a consumer found a coordinator or joined after the last error.
    has_recovered: bool,
}

impl<'e, 'a> Episode<'e, 'a> {
    fn new(entries: &'e [Entry<'a>], group: &Group<'a>) -> Option<Self> {
        let (first, last) = (*entries.first()?, *entries.last()?);
        let recovery = group.index.next_of_consumer(RECOVERY, &last);
        let has_recovered = recovery.is_some() || MOVES.contains(&last.signal());
        Some(Self {
            entries,
            index: Index::new(entries.iter().copied()),
            first,
            last,
            has_recovered,
        })
    }

    fn select(&self, signals: &[Signal]) -> Vec<Entry<'a>> {
        self.entries
            .iter()
            .filter(|entry| signals.contains(&entry.signal()))
            .copied()
            .collect()
    }

    /// The first consumer of a new cluster waits while the offsets topic is created and loaded.
    fn is_startup(&self, group: &Group<'a>) -> bool {
        let has_lost_membership = group
            .index
            .has_within(&[Signal::UnknownMember], self.last.window(0, ELECTION_MS));
        span(self.entries) < ELECTION_MS
            && span(self.index.of(Loading)) < BRIEF_MS
            && !self.index.has(MOVES)
            && !self
                .index
                .has(&[Redirected, WriteFailed, PartitionLoaded, CoordinatorDown])
            && group.index.previous(WORKING, &self.first).is_none()
            && group
                .index
                .next(WORKING, &self.last)
                .is_some_and(|line| line.follows_within(&self.last, PAUSE_MS))
            && !has_lost_membership
    }

    fn finding(&self, group: &Group<'a>, cluster: &Cluster<'a>) -> Option<Finding<'a>> {
        let mut finding = self
            .outage(group)
            .or_else(|| self.loading())
            .or_else(|| self.unavailable(group))
            .or_else(|| self.refused_again(group))
            .or_else(|| self.keeps_refusing())
            .or_else(|| {
                self.moved(cluster)
                    .filter(|_| !self.fails_after_move() && !self.may_be_first_join(group))
            })
            .or_else(|| self.unreachable(group))?;
        let is_evidence = |entry: &Entry<'_>| {
            finding
                .evidence
                .binary_search_by_key(&entry.id, |line| line.id)
                .is_ok()
        };
        finding.consequences = self
            .entries
            .iter()
            .filter(|entry| !is_evidence(entry))
            .copied()
            .collect();
        // kafkajs retries for a while before it reports the crash.
        let retries = self.first.window(2 * ELECTION_MS, 0);
        finding.consequences.extend(
            group
                .index
                .within(&[Signal::BrokerUnreachable, Signal::Disconnected], retries),
        );
        Some(finding)
    }

    /// The consumer lost its coordinator, could not connect, and found the same broker again much later.
    fn outage(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let lost = *self
            .index
            .of(CoordinatorLost)
            .first()
            .filter(|_| !self.index.has(MOVES))?;
        let found = group.index.next_of_consumer(&[CoordinatorFound], &lost)?;
        let ms = found.at - lost.at;
        let mut refusals = group
            .index
            .within(&[Signal::BrokerUnreachable], lost.at..=found.at);
        let refusal = refusals.find(|line| line.node().is_some() && line.node() == lost.node())?;
        let is_loading_longer = span(self.index.of(Loading)) > ms;
        (ms >= 2 * ELECTION_MS
            && !is_loading_longer
            && !self.index.has(&[NotAvailable, WriteFailed]))
        .then(|| {
            let evidence = vec![lost, refusal, found];
            Finding::new(
                Cause::CoordinatorUnavailable,
                High,
                keys::UNREACHABLE,
                evidence,
            )
            .detailed(Detail::Unreachable)
            .lasting(ms.unsigned_abs())
        })
    }

    /// A coordinator that is still being elected also answers `NOT_COORDINATOR`.
    fn may_be_first_join(&self, group: &Group<'a>) -> bool {
        span(self.entries) < ELECTION_MS
            && !self.index.has(MOVES)
            && !self.index.has(&[Redirected])
            && group
                .index
                .has_within(&[Signal::Joining], self.first.window(ELECTION_MS, SECOND))
            && group.index.previous(WORKING, &self.first).is_none()
    }

    /// Whether the log ends within moments, and the episode has only the errors of an election.
    fn is_moment_at_end(&self, cluster: &Cluster<'a>) -> bool {
        self.first.record_time.is_some()
            && cluster.end - self.first.at < BRIEF_MS
            && self.index.has(&[NotCoordinator])
            && !self
                .index
                .has(&[NotAvailable, WriteFailed, CoordinatorDown])
    }

    /// FindCoordinator names the same broker again, which refuses again: nothing has moved.
    fn refused_again(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let refusals = self.select(&[Redirected, NotCoordinator]);
        let last = refusals
            .last()
            .filter(|_| !self.index.has(MOVES) && !self.may_be_first_join(group))?;
        let found = group
            .index
            .previous(&[CoordinatorFound], last)
            .filter(|found| found.id > self.first.id)?;
        let is_over = group.index.next(WORKING, last).is_some()
            || group
                .index
                .next(&[CoordinatorFound], last)
                .is_some_and(|next| next.node() != found.node());
        let ms = span(self.entries);
        let confidence = if ms >= ELECTION_MS {
            Medium
        } else {
            (!is_over).then_some(Low)?
        };
        let finding = Finding::new(
            Cause::CoordinatorUnavailable,
            confidence,
            keys::SAME_BROKER_REFUSES,
            refusals,
        );
        Some(
            finding
                .detailed(Detail::SameBrokerRefuses)
                .lasting(ms.unsigned_abs()),
        )
    }

    /// Whether the last coordinator that a consumer found did not work either.
    fn fails_after_move(&self) -> bool {
        let since_move = self
            .entries
            .rsplit(|entry| MOVES.contains(&entry.signal()))
            .next();
        let losses = Index::new(since_move.unwrap_or_default().iter().copied());
        losses.of(CoordinatorLost).len() >= LOSSES_MIN
            && span(losses.of(CoordinatorLost)) >= 2 * ELECTION_MS
    }

    fn loading(&self) -> Option<Finding<'a>> {
        let measured = self.entries.iter().map(load_ms).max().unwrap_or(0);
        // Two quick loads in one episode are not one slow load.
        let runs = self
            .entries
            .split(|entry| matches!(entry.signal(), Moved | CoordinatorFound));
        let waits = runs.map(|run| span(Index::new(run.iter().copied()).of(Loading)));
        let ms = waits.fold(measured, i64::max);
        let confidence = match ms {
            BRIEF_MS.. => High,
            _ if self.last.signal() == Loading && !self.has_recovered && !self.index.has(MOVES) => {
                Medium
            }
            _ => return None,
        };
        let evidence = self.select(&[Loading, PartitionLoaded]);
        Some(
            Finding::new(
                Cause::CoordinatorLoading,
                confidence,
                keys::LOADING,
                evidence,
            )
            .lasting(ms.unsigned_abs()),
        )
    }

    fn unavailable(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let evidence = self.select(&[NotAvailable, WriteFailed]);
        let (first, last, ms) = (*evidence.first()?, *evidence.last()?, span(&evidence));
        let has_moved = self
            .index
            .next(MOVES, &last)
            .or_else(|| self.index.next(&[Redirected], &last))
            .is_some();
        let is_passing = if has_moved {
            ms < 2 * ELECTION_MS
        } else {
            ms < BRIEF_MS && self.has_recovered && !self.index.has(&[WriteFailed])
        };
        if is_passing {
            return None;
        }
        // A coordinator that completes joins between the errors is up, but cannot write.
        let is_up = group
            .index
            .next(&[Signal::Joined], &first)
            .is_some_and(|joined| joined.id < last.id);
        let cannot_write = is_up || self.index.has(&[WriteFailed]);
        let cannot_load = first.signal() == NotAvailable && is_partition_fault(&first);
        let (summary, detail) = match (cannot_load, cannot_write) {
            (true, _) => (keys::LOAD_FAILED, Some(Detail::LoadFailed)),
            (_, true) => (keys::WRITES_FAILED, Some(Detail::BelowMinIsr)),
            _ => (keys::NOT_AVAILABLE, None),
        };
        let confidence = if ms >= BRIEF_MS || first.is_from_broker() {
            High
        } else if group.index.of(WriteFailed).len() == 1
            && evidence.len() == 1
            && first.signal() == WriteFailed
        {
            // One commit also times out when its consumer is paused.
            Low
        } else {
            Medium
        };
        let finding = Finding::new(Cause::CoordinatorUnavailable, confidence, summary, evidence);
        Some(finding.detailed(detail).lasting(ms.unsigned_abs()))
    }

    /// `NOT_COORDINATOR` outlasts any move, and the log shows none.
    fn keeps_refusing(&self) -> Option<Finding<'a>> {
        let refusals = self.select(&[Redirected, NotCoordinator]);
        let ms = span(&refusals);
        (ms >= 2 * MINUTE && !self.index.has(MOVES)).then(|| {
            Finding::new(
                Cause::CoordinatorUnavailable,
                Medium,
                keys::KEEPS_REFUSING,
                refusals,
            )
            .detailed(Some(Detail::SameBrokerRefuses))
            .lasting(ms.unsigned_abs())
        })
    }

    fn moved(&self, cluster: &Cluster<'a>) -> Option<Finding<'a>> {
        let (confidence, mut evidence) = match self.select(MOVES) {
            moves if moves.is_empty() => (Low, self.select(&[Redirected, NotCoordinator])),
            moves if moves.iter().all(|entry| entry.signal() == GroupLoaded) => (Medium, moves),
            moves => (High, moves),
        };
        let target = evidence
            .iter()
            .find_map(|entry| entry.node())
            .filter(|_| confidence == High);
        let arrival = *evidence.first()?;
        if arrival.id != self.first.id {
            evidence.insert(0, self.first);
        }
        let summary = match (target, confidence) {
            (Some(_), _) => keys::MOVED_TO,
            (None, Low) => keys::NOT_COORDINATOR_ALONE,
            (None, _) => keys::MOVED,
        };
        let is_orderly = cluster.index.has_within(
            &[Signal::BrokerStopping],
            self.first.window(ELECTION_MS, BRIEF_MS),
        );
        let mut finding = Finding::new(Cause::CoordinatorMoved, confidence, summary, evidence);
        finding.summary = finding
            .summary
            .with("broker", target.unwrap_or(0).to_string());
        Some(
            finding
                .detailed(is_orderly.then_some(Detail::BrokerShutdown))
                .lasting(arrival.at.abs_diff(self.first.at)),
        )
    }

    fn unreachable(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let evidence = self.select(&[CoordinatorLost, CoordinatorDown]);
        let ms = span(&evidence);
        let is_lasting = evidence.len() >= LOSSES_MIN && (ms >= BRIEF_MS || !self.has_recovered);
        if !is_lasting && !self.index.has(&[CoordinatorDown]) {
            return None;
        }
        let was_connected = self.index.has(&[CoordinatorLost])
            || group.index.previous(WORKING, &self.first).is_some();
        // By default, these clients log that they lost a coordinator but not that they found one.
        let has_timed_out = group.index.has_within(
            &[Signal::HeartbeatTimeout],
            self.first.at..=self.last.at + MINUTE,
        );
        if matches!(
            self.first.program,
            Program::Librdkafka | Program::Kafkajs | Program::KafkaGo
        ) && !group.index.has(&[CoordinatorFound])
            && was_connected
            && !has_timed_out
            && ms < ELECTION_MS
        {
            return Some(Finding::new(
                Cause::CoordinatorMoved,
                Low,
                keys::PROBABLY_MOVED,
                evidence,
            ));
        }
        // kafka-go logs this line also when no bootstrap broker answers.
        let has_found = self.first.program != Program::KafkaGo;
        if !was_connected && (!has_found || evidence.iter().all(is_loopback)) {
            let finding = Finding::new(
                Cause::BrokerUnreachable,
                Medium,
                keys::NO_CONNECTION,
                evidence,
            );
            return Some(
                finding
                    .detailed(has_found.then_some(Detail::LoopbackAddress))
                    .lasting(ms.unsigned_abs()),
            );
        }
        let finding = Finding::new(
            Cause::CoordinatorUnavailable,
            Medium,
            keys::UNREACHABLE,
            evidence,
        );
        Some(
            finding
                .detailed(Detail::Unreachable)
                .lasting(ms.unsigned_abs()),
        )
    }
}
