//! A cause with its evidence, before names are redacted and lines are selected.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Setting, Settings, Signal, client_of};
use orrery_input::settings::RefusedValue;
use orrery_input::tables::OffsetsPartition;
use orrery_measure::answer::{Stage, Urgency};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};

use super::Confidence;
use super::timeline::{Entry, during};
use crate::incident::{Case, Cause, Detail};

/// The clocks of two machines, or the lines of two threads, may differ by this much.
pub(super) const SKEW_MS: i64 = 5_000;

pub(super) struct Finding<'a> {
    pub cause: Cause,
    pub detail: Option<Detail>,
    pub confidence: Confidence,
    /// Has no names as arguments, so that it needs no redaction.
    pub summary: Message,
    pub case: Option<&'static Case>,
    /// The causes that the evidence fits if it is weak, commonest first.
    pub rivals: &'static [Cause],
    pub evidence: Vec<Entry<'a>>,
    pub quotes: Vec<Quote<'a>>,
    pub consequences: Vec<Entry<'a>>,
    pub duration_ms: Option<u64>,
    /// The topic that the fault is about.
    pub topic: Option<&'a str>,
}

/// Evidence that is not a log message.
#[derive(Clone, Copy)]
pub(super) enum Quote<'a> {
    Setting(&'a Settings, Setting),
    /// A value in the file with this index.
    Refused(u32, RefusedValue),
    /// A row of `kafka-topics --describe`, with the topic's `min.insync.replicas`.
    Partition(&'a OffsetsPartition, Option<u32>),
    /// A finding of `analyze` in a volume.
    Snapshot {
        file: u32,
        line: u32,
        code: &'static str,
    },
}

impl<'a> Finding<'a> {
    pub fn new(
        cause: Cause,
        confidence: Confidence,
        summary: Key,
        evidence: Vec<Entry<'a>>,
    ) -> Self {
        Self {
            cause,
            detail: None,
            confidence,
            summary: Message::new(summary),
            case: None,
            rivals: &[],
            evidence,
            quotes: Vec::new(),
            consequences: Vec::new(),
            duration_ms: None,
            topic: None,
        }
    }

    pub fn of_case(case: &'static Case, confidence: Confidence, evidence: Vec<Entry<'a>>) -> Self {
        Self { case: Some(case), ..Self::new(case.cause, confidence, case.summary, evidence) }
    }

    pub fn rivalled_by(self, rivals: &'static [Cause]) -> Self {
        Self { rivals, ..self }
    }

    pub fn detailed(self, detail: impl Into<Option<Detail>>) -> Self {
        Self { detail: detail.into(), ..self }
    }

    pub fn about(self, topic: &'a str) -> Self {
        Self { topic: Some(topic), ..self }
    }

    /// Adds an argument of the summary.
    pub fn with(mut self, name: &'static str, value: impl Into<u64>) -> Self {
        self.summary = self.summary.with(name, value.into());
        self
    }

    /// Sets the duration, also as the argument `seconds`. Lines without times give none.
    pub fn lasting(mut self, ms: u64) -> Self {
        self.duration_ms = (ms > 0).then_some(ms);
        self.with("seconds", duration::seconds(ms))
    }

    /// Adds another occurrence. The better supported one provides the summary, or else the more specific one.
    pub fn absorb(&mut self, other: Self) {
        let is_more_specific = other.case.is_some() && self.case.is_none();
        if other.confidence < self.confidence
            || other.confidence == self.confidence && is_more_specific
        {
            (self.confidence, self.summary) = (other.confidence, other.summary);
            (self.case, self.rivals) = (other.case, other.rivals);
            (self.detail, self.topic) = (other.detail, other.topic);
            self.duration_ms = other.duration_ms.or(self.duration_ms);
        } else if other.confidence == self.confidence {
            self.detail = self.detail.or(other.detail);
        }
        self.duration_ms = self.duration_ms.or(other.duration_ms);
        self.quotes.extend(other.quotes);
        self.consequences.extend(other.consequences);
        for entry in other.evidence {
            if let Err(at) = self.evidence.binary_search_by_key(&entry.id, |known| known.id) {
                self.evidence.insert(at, entry);
            }
        }
    }

    /// The evidence of the `reach` milliseconds before an entry, latest first.
    pub fn before(&self, entry: &Entry<'_>, reach: i64) -> impl Iterator<Item = &Entry<'a>> {
        during(&self.evidence, &entry.window(reach, SKEW_MS)).iter().rev().take(100)
    }

    pub const fn affects_whole_group(&self) -> bool {
        use Cause::{CoordinatorLoading, CoordinatorMoved, CoordinatorUnavailable, OffsetsExpired};
        matches!(
            self.cause,
            CoordinatorMoved
                | CoordinatorUnavailable
                | CoordinatorLoading
                | OffsetsExpired
                | Cause::OffsetsDeleted
                | Cause::RebalanceLoop
                | Cause::BrokerUnreachable
        ) || matches!((self.cause, self.detail), (Cause::MetadataChanged, None))
    }

    /// The name that the evidence has most often.
    pub fn member(&self) -> Option<&'a str> {
        let mut counts = BTreeMap::new();
        let names = self.evidence.iter().filter_map(|entry| self.name_in(entry));
        for (position, name) in names.enumerate().filter(|_| !self.affects_whole_group()) {
            counts.entry(name).or_insert((0_u32, std::cmp::Reverse(position))).0 += 1;
        }
        counts
            .into_iter()
            // One join and one leave do not single out a member.
            .filter(|(_, (count, _))| self.cause != Cause::MemberChurn || *count > 2)
            .max_by_key(|(_, rank)| *rank)
            .map(|(name, _)| name)
    }

    /// The consumer of the line `first`, else any in the evidence, else its writer, and the number of others. Client ids take precedence.
    pub fn affected(&self, first: Option<usize>, log: &[Entry<'a>]) -> Option<(&'a str, u64)> {
        let client = |line: &Entry<'a>| line.event.client().or_else(|| client_of(line.member?));
        let has_ids = self.evidence.iter().any(|line| client(line).is_some());
        let name = |line: &Entry<'a>| if has_ids { client(line) } else { line.member };
        let all = self.evidence.iter().filter_map(name).into_set();
        let own = self.evidence.iter().find(|line| Some(line.id) == first);
        let writer = self.evidence.first()?.writer();
        let is_near = |line: &&Entry<'_>| !line.is_from_broker() && line.writer() == writer;
        let shown = own.and_then(name).or(all.first().copied());
        let shown = shown.or_else(|| log.iter().filter(is_near).find_map(client))?;
        // Two files with one client id can be replicas or a rotated log, so only names count.
        Some((shown, u64_of(all.len().saturating_sub(1))))
    }

    fn name_in(&self, entry: &Entry<'a>) -> Option<&'a str> {
        let client = entry.event.client().or_else(|| client_of(entry.member?));
        let preferred = match self.cause {
            Cause::DuplicateInstanceId => entry.event.get(Field::Instance),
            Cause::UncleanShutdown if entry.signal() == Signal::Added => return None,
            Cause::DuplicateMemberId => entry.member,
            Cause::MemberChurn => client,
            // The member ids of kaas and of the consumer protocol do not show the application.
            _ => entry.member.filter(|member| client_of(member).is_some()),
        };
        preferred.or(client).or(entry.member)
    }

    /// The topic in which consumers lost their positions, and its partitions. `None` unless each such line
    /// names a partition of that topic, and none stands for dropped lines.
    pub fn lost_positions(&self) -> Option<(&'a str, Vec<u32>)> {
        let lost = self.evidence.iter().filter(|entry| {
            matches!(
                entry.signal(),
                Signal::OffsetOutOfRange | Signal::LogTruncated | Signal::PositionReset
            )
        });
        let named = lost.map(|entry| entry.event.topic_partition().filter(|_| entry.count == 1));
        let partitions: BTreeSet<_> = named.collect::<Option<_>>()?;
        let (topic, _) = *partitions.first()?;
        let indexes = partitions.iter().map(|(name, index)| (*name == topic).then_some(*index));
        Some((topic, indexes.collect::<Option<_>>()?))
    }

    /// The topic, partition and offset of the record that fails, if all lines that name one agree.
    pub fn failed_record(&self) -> Option<(&'a str, u32, u64)> {
        // A record that was skipped holds nothing up.
        if self.cause == Cause::RecordSkipped {
            return None;
        }
        // A framework also seeks back in the partitions whose records it has not tried yet.
        let failures = self.evidence.iter().filter(|entry| {
            matches!(entry.signal(), Signal::Undeserializable | Signal::RecordFailed)
        });
        let mut records = failures.filter_map(Entry::record).into_set();
        records.pop_first().filter(|_| records.is_empty())
    }

    /// Sorts a loss of records first, and then lasting and damaging faults before those that heal by themselves.
    pub fn rank(&self) -> (bool, bool, (Urgency, Stage), Confidence) {
        (
            self.confidence == Confidence::Low,
            self.cause != Cause::RecordSkipped,
            Case::rank(self.case, self.cause),
            self.confidence,
        )
    }
}
