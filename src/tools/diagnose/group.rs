//! The events of one group, and what the rules have concluded about them.

use std::collections::BTreeMap;

use orrery_input::log::{DAY_MS, Kind, Setting, Settings, Signal};
use orrery_model::base::sort::Sort;

use super::Role;
use super::finding::Finding;
use super::timeline::{Entry, Index};
use crate::incident::Cause;
use crate::remark_kind::{RemarkKind, Unexplained};

#[derive(Default)]
pub(super) struct Group<'a> {
    pub id: Option<&'a str>,
    pub entries: Vec<Entry<'a>>,
    pub index: Index<'a>,
    /// The settings of its consumers.
    pub settings: Vec<&'a Settings>,
    pub findings: Vec<Finding<'a>>,
    /// The lines of each remark. Those that no rule explains have one for each error and template.
    pub remarks: BTreeMap<(RemarkKind, Option<i16>, Option<u64>), Remarked<'a>>,
    /// The duration of the longest slow rebalance that has no known cause, or 0.
    pub longest_wait_ms: u64,
    /// For how long the log goes on after a join that has no end, or 0.
    pub open_wait_ms: u64,
    /// The name of the rule that is being applied.
    pub rule: &'static str,
    /// By entry id, with the rule that gave it. A rule considers only entries that have no role yet.
    pub roles: BTreeMap<usize, (Role, &'static str)>,
}

/// The lines of one remark.
pub(super) struct Remarked<'a> {
    pub first: Entry<'a>,
    pub last: Entry<'a>,
    pub count: u64,
}

/// Further templates of a group's unexplained lines share one remark.
const REMARKS_MAX: usize = 50;
/// A framework logs a failed record within this time of the error that made it fail.
const OUTAGE_MS: i64 = 60_000;

/// What concerns all groups.
pub(super) struct Cluster<'a> {
    /// The brokers' lines that name no group.
    pub index: Index<'a>,
    /// For each key, the first settings that have it.
    pub settings: BTreeMap<Setting, &'a Settings>,
    pub is_kaas: bool,
    /// The framework of each file that keeps offsets outside Kafka.
    pub offset_keepers: &'a BTreeMap<u32, &'static str>,
    /// The time of the last line of each log.
    pub last_times: &'a BTreeMap<u32, i64>,
    /// For each log that shows an outage of another system, the times of its first and last such line.
    pub outages: BTreeMap<u32, [i64; 2]>,
    /// The time of the last event.
    pub end: i64,
    /// The consumers' lines that show a completed join, in any group.
    pub joins: Index<'a>,
    /// When a consumer of any group last joined.
    pub last_join: Option<i64>,
}

impl Cluster<'_> {
    pub fn number(&self, setting: Setting) -> Option<u32> {
        self.settings.get(&setting)?.number(setting)
    }

    /// Whether the log of a line shows that another system failed at about that time.
    pub fn has_outage_at(&self, entry: &Entry<'_>) -> bool {
        self.outages.get(&entry.file).is_some_and(|[first, last]| {
            let times = first.saturating_sub(OUTAGE_MS)..=last.saturating_add(OUTAGE_MS);
            entry.record_time.is_none_or(|time| times.contains(&time.ms))
        })
    }

    /// For how long the log of a line goes on after it, with the lines of any program.
    pub fn time_after(&self, entry: &Entry<'_>) -> i64 {
        let end = self.last_times.get(&entry.event.file);
        end.zip(entry.record_time)
            .filter(|(end, time)| time.has_date || **end < DAY_MS)
            .map_or(0, |(end, time)| end.saturating_sub(time.ms))
    }
}

impl<'a> Group<'a> {
    pub fn role(&self, entry: &Entry<'_>) -> Role {
        self.roles.get(&entry.id).map_or(Role::Context, |(role, _)| *role)
    }

    /// Whether a rule has reported this cause.
    pub fn has(&self, cause: Cause) -> bool {
        self.findings.iter().any(|finding| finding.cause == cause)
    }

    /// Whether a consumer ended on this line, and did not start again.
    pub fn has_ended_at(&self, entry: &Entry<'_>) -> bool {
        let next = |signals| self.index.next_of_consumer(signals, entry);
        entry.is_fatal
            && next(&[Signal::Started, Signal::Joining, Signal::Joined]).is_none()
            && next(&[Signal::Transient]).is_none_or(|line| line.kind() != Some(Kind::Restart))
    }

    /// The entries with these signals that have no role yet, in order.
    pub fn open(&self, signals: &[Signal]) -> Vec<Entry<'a>> {
        let all = signals.iter().flat_map(|signal| self.index.of(*signal));
        let mut open: Vec<_> =
            all.filter(|entry| !self.roles.contains_key(&entry.id)).copied().collect();
        open.order_by_key(|entry| entry.id);
        open
    }

    /// Records a finding, unless it has no evidence.
    pub fn report(&mut self, mut finding: Finding<'a>) {
        if finding.evidence.is_empty() && finding.quotes.is_empty() {
            return;
        }
        finding.evidence.order_by_key(|entry| entry.id);
        finding.evidence.dedup_by_key(|entry| entry.id);
        self.roles.extend(
            finding.consequences.iter().map(|entry| (entry.id, (Role::Consequence, self.rule))),
        );
        self.roles
            .extend(finding.evidence.iter().map(|entry| (entry.id, (Role::Cause, self.rule))));
        // Each detail of these causes needs a fix of its own.
        let has_kinds =
            matches!(finding.cause, Cause::ConflictingSettings | Cause::ProtocolMismatch);
        let is_same = |known: &&mut Finding<'a>| {
            // Cases with different entries in the runbook are different faults.
            let entries = [&**known, &finding].map(|own| own.case.and_then(|case| case.entry));
            let is_other_fault = matches!(entries, [Some(one), Some(other)] if one != other);
            known.cause == finding.cause
                && (!has_kinds || known.detail == finding.detail)
                && !is_other_fault
        };
        match self.findings.iter_mut().find(is_same) {
            Some(known) => known.absorb(finding),
            None => self.findings.push(finding),
        }
    }

    pub fn remark(&mut self, kind: impl Into<RemarkKind>, entries: &[Entry<'a>]) {
        let kind: RemarkKind = kind.into();
        let role = kind.role();
        for entry in entries {
            self.roles.insert(entry.id, (role, self.rule));
            let error = entry.error.filter(|_| role == Role::Unexplained).map(|error| error.code);
            let template =
                (kind == Unexplained::Error.into()).then(|| entry.template()).filter(|template| {
                    self.remarks.len() < REMARKS_MAX
                        || self.remarks.contains_key(&(kind, error, Some(*template)))
                });
            let remarked = self.remarks.entry((kind, error, template)).or_insert(Remarked {
                first: *entry,
                last: *entry,
                count: 0,
            });
            remarked.count += entry.count;
            remarked.last = std::cmp::max_by_key(remarked.last, *entry, |line| line.id);
        }
    }

    /// Takes back a remark on lines that the findings of other groups explain.
    pub fn withdraw(&mut self, symptom: Unexplained, signal: Signal) {
        self.remarks.remove(&(symptom.into(), None, None));
        for entry in self.index.of(signal) {
            self.roles.remove(&entry.id);
        }
    }

    /// Makes each open entry a consequence of the closest finding of the `reach` milliseconds
    /// before it, and returns the other entries. `explains` gets a finding, one line of its
    /// evidence, and the entry.
    pub fn attribute(
        &mut self,
        signals: &[Signal],
        reach: i64,
        explains: impl Fn(&Finding<'a>, &Entry<'a>, &Entry<'a>) -> bool,
    ) -> Vec<Entry<'a>> {
        let mut open = self.open(signals);
        open.retain(|entry| {
            let candidates = self.findings.iter_mut().filter_map(|finding| {
                let lines =
                    finding.before(entry, reach).filter(|line| explains(finding, line, entry));
                let distance =
                    lines.map(|line| (line.id > entry.id, line.at.abs_diff(entry.at))).min()?;
                Some((distance, finding))
            });
            let Some((_, finding)) = candidates.min_by_key(|(distance, _)| *distance) else {
                return true;
            };
            finding.consequences.push(*entry);
            self.roles.insert(entry.id, (Role::Consequence, self.rule));
            false
        });
        open
    }
}
