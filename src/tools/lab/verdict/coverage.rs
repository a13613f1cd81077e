//! What a verdict rests on: the evidence that each topic and group has given, and what it lacks.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_analysis::evidence::coverage::Coverage;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration::tenths;
use orrery_model::base::json::{quoted, shortened};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;
use orrery_model::base::time::Millis;

use super::conditions::{Conditions, ProblemCode};
use super::group::{Group, Recovery};
use super::report::{GroupReport, Report, name};
use super::{LabState, Observer};
use crate::keys;

/// A wait of this length may be the start of a stall.
const DOUBTFUL_WAIT_MS: Millis = 10_000;
/// How many topics or partitions a sentence names.
const NAMES_MAX: usize = 5;

impl Report {
    /// The indexes at which [`Observer::coverage`] lists the doubts of all groups as missing.
    pub(super) fn group_doubts(&self) -> Range<usize> {
        let start = usize::from(self.coverage.read.is_empty());
        let count: usize = self.groups.iter().map(|group| group.unknown.len()).sum();
        start..start + count
    }
}

impl Observer {
    pub(super) fn coverage(
        &self,
        groups: &[GroupReport],
        missing_topics: &[Arc<str>],
        conditions: &Conditions,
        lab: &LabState<'_>,
    ) -> Coverage {
        let consuming = || groups.iter().filter(|group| group.fetched != Some(0));
        let read = Vec::from_iter(consuming().map(|report| {
            let group = self.groups.get(&report.group_id).into_iter();
            let topics = group.flat_map(Group::fetched_topics);
            let text = Message::new(keys::LAB_READ_TOPICS).with("names", listed(topics));
            report.named(keys::LAB_VERDICT_GROUP, &text)
        }));
        let doubts = groups.iter().flat_map(|group| {
            let reasons = group.unknown.iter();
            reasons.map(|reason| group.named(keys::LAB_VERDICT_GROUP, reason))
        });
        let missing = (read.is_empty().then(|| keys::LAB_UNKNOWN_NO_RECORDS.into()))
            .into_iter()
            .chain(doubts)
            .chain(naming(keys::LAB_UNKNOWN_UNREAD, self.unread(lab)))
            .chain(self.untested.clone());
        let judged = || groups.iter().filter_map(|own| self.groups.get(&own.group_id));
        let notes = [
            (
                consuming().any(|group| group.lost.is_none())
                    && judged().any(|group| group.reported_topics.is_empty())
                    && !conditions.names(ProblemCode::Lost),
                keys::LAB_NOTE_FETCHED,
            ),
            (
                self.has_crashes && groups.iter().any(|group| group.lost == Some(0)),
                keys::LAB_NOTE_CHANCE,
            ),
            (groups.iter().any(|group| group.fetched.is_none()), keys::LAB_NOTE_SHARED_CLIENT),
            (
                judged().any(|group| !group.commits && !group.partitions.is_empty()),
                keys::LAB_NOTE_NO_COMMITS,
            ),
            (
                !self.has_crashes && groups.iter().any(|group| group.lost == Some(0)),
                keys::LAB_NOTE_NO_CRASH,
            ),
            (
                groups.iter().any(|group| group.lost > Some(0) && group.processed_again.is_none()),
                keys::LAB_NOTE_SHARED_REPORTS,
            ),
            (self.has_dropped_records, keys::LAB_RECORDS_DROPPED),
            (self.has_moved_transaction, keys::LAB_KAAS_MOVED_TRANSACTION),
            (self.has_lost_transactional_offsets, keys::LAB_KAAS_TRANSACTIONAL_OFFSETS),
        ];
        let unchecked = judged().flat_map(|group| {
            let topics = group.unreported_topics().into_iter();
            topics.filter(|topic| !self.needs_reports(group, topic))
        });
        let assumed = applying(notes)
            .chain(naming(keys::LAB_NOTE_UNREPORTED, unchecked))
            .chain(naming(keys::LAB_NOTE_MISSING_TOPICS, missing_topics));
        Coverage { missing: missing.collect(), assumed: assumed.collect(), read }
    }

    /// What the lab has written to and no group has been assigned: whole topics, or else partitions.
    fn unread(&self, lab: &LabState<'_>) -> Vec<String> {
        let read: BTreeSet<_> = self.readers.keys().map(|(topic, _)| topic).into_set();
        let unread = self.written.iter().filter(|key| {
            !self.readers.contains_key(*key) && lab.topology.partition(key).is_some()
        });
        let mut names = Vec::from_iter(unread.map(|key| match read.contains(&key.0) {
            true => name(key),
            false => key.0.to_string(),
        }));
        names.dedup();
        names
    }

    /// A printed value has an id only if the lab wrote it. Kafka Streams starts the names of its
    /// internal topics with the group id, and the application never sees their offsets.
    pub(super) fn needs_reports(&self, group: &Group, topic: &Arc<str>) -> bool {
        let partitions = (topic.clone(), i32::MIN)..=(topic.clone(), i32::MAX);
        let is_internal = (topic.strip_prefix(&*group.id)).is_some_and(|rest| {
            let rest = rest.to_ascii_lowercase();
            let is_of_join = ["-subscription-registration-", "-subscription-response-"]
                .iter()
                .any(|part| rest.contains(part) && rest.ends_with("-topic"));
            rest.starts_with('-') && (rest.ends_with("-repartition") || is_of_join)
        });
        self.written.range(partitions).next().is_some() || group.reports_offsets && !is_internal
    }
}

impl Group {
    /// Why the conditions cannot be said to hold.
    pub(super) fn doubts(
        &self,
        report: &GroupReport,
        conditions: &Conditions,
        observer: &Observer,
        lab: &LabState<'_>,
    ) -> Vec<Message> {
        use ProblemCode::{Lost, Repeated, Skipped, Stalled, TwoOwners, Unconsumed, Unrecovered};
        let checks = |codes: &[ProblemCode]| codes.iter().any(|code| conditions.fails_on(*code));
        let is_open = |recovery: &Recovery| recovery.took_ms.is_none() && !recovery.is_overdue;
        let has_waited = self.stall.is_some() || self.longest_unconsumed.is_some();
        let is_waiting = report.waiting_ms >= Some(DOUBTFUL_WAIT_MS) && !has_waited;
        let has_fetched = report.fetched != Some(0);
        let has_reported = !self.reported_topics.is_empty();
        let doubts = [
            (
                !has_fetched && !self.partitions.is_empty() && !conditions.is_empty(),
                keys::LAB_UNKNOWN_NO_FETCHES,
            ),
            // librdkafka keeps fetching for an application that hangs.
            (
                has_fetched && !self.commits && !has_reported && checks(&[Stalled]),
                keys::LAB_UNKNOWN_ONLY_FETCHES,
            ),
            (
                self.blocked_ms(lab) >= Some(DOUBTFUL_WAIT_MS) && checks(&[Stalled, Unconsumed]),
                keys::LAB_UNKNOWN_TRANSACTION,
            ),
            (
                self.recoveries.iter().any(is_open) && checks(&[Unrecovered]),
                keys::LAB_UNKNOWN_RECOVERING,
            ),
            (
                is_waiting && !self.is_recovering() && checks(&[Stalled, Unconsumed]),
                keys::LAB_UNKNOWN_WAITING,
            ),
            (
                self.shares_client_id && checks(&[Skipped, Lost, Repeated, TwoOwners]),
                keys::LAB_UNKNOWN_COUNTS,
            ),
            (has_fetched && !has_reported && conditions.names(Lost), keys::LAB_UNKNOWN_PROCESSING),
            (self.shares_reports && checks(&[Lost, Repeated]), keys::LAB_UNKNOWN_SHARED_REPORTS),
        ];
        let unreported = self.unreported_topics().into_iter();
        let unreported =
            unreported.filter(|topic| checks(&[Lost]) && observer.needs_reports(self, topic));
        let uncommitted = self.uncommitted_topics().into_iter();
        let uncommitted =
            uncommitted.filter(|_| (self.commits || has_reported) && checks(&[Stalled, Lost]));
        let late = self.uncommitted_ms(lab).filter(|ms| {
            *ms >= observer.limits.recovery_ms && !has_waited && checks(&[Stalled, Lost])
        });
        let late =
            late.map(|ms| Message::new(keys::LAB_UNKNOWN_LATE_COMMIT).with("seconds", tenths(ms)));
        applying(doubts)
            .chain(naming(keys::LAB_UNKNOWN_UNREPORTED, unreported))
            .chain(naming(keys::LAB_UNKNOWN_UNCOMMITTED, uncommitted).or(late))
            .collect()
    }

    fn fetched_topics(&self) -> BTreeSet<&Arc<str>> {
        let fetched = self.partitions.iter().filter(|(_, own)| own.has_fetched());
        fetched.map(|((topic, _), _)| topic).into_set()
    }

    /// The topics that it has fetched without a report, although it reports others.
    pub(super) fn unreported_topics(&self) -> BTreeSet<&Arc<str>> {
        let mut topics = self.fetched_topics();
        let reported = &self.reported_topics;
        topics.retain(|topic| !reported.is_empty() && !reported.contains(*topic));
        topics
    }

    /// The topics that it has fetched, and in which it has no committed offset.
    fn uncommitted_topics(&self) -> BTreeSet<&Arc<str>> {
        let mut has_offset = BTreeMap::<_, bool>::new();
        for ((topic, _), progress) in &self.partitions {
            *has_offset.entry(topic).or_default() |= progress.committed.is_some();
        }
        let mut topics = self.fetched_topics();
        topics.retain(|topic| has_offset.get(topic) == Some(&false));
        topics
    }
}

fn applying(keys: impl IntoIterator<Item = (bool, Key)>) -> impl Iterator<Item = Message> {
    let keys = keys.into_iter();
    keys.filter_map(|(applies, key)| applies.then_some(Message::new(key)))
}

/// A sentence about these topics or partitions, if there are any.
fn naming(key: Key, names: impl IntoIterator<Item = impl AsRef<str>>) -> Option<Message> {
    Message::new(key).naming("names", listed(names))
}

pub(crate) fn listed(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let names = names.into_iter();
    first_few(names.map(|name| quoted(&shortened(name.as_ref()))), NAMES_MAX)
}
