//! Assumes positions and commits for a run whose partitions have no end offsets. See docs/MODEL.md, Lag.
//!
//! The workload does not take part in such a run, so it changes no trace. Offsets are counted in
//! thousandths of a record, which is what one record per second amounts to in a millisecond.

use std::ops::Range;

use orrery_model::assignor::Partition;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Event, EventKind};

use super::{Backlog, Consumption, Owner, Ownership, Row, Span, Workload};

/// The Java consumer's `auto.commit.interval.ms`.
const COMMIT_INTERVAL_MS: u32 = 5_000;

pub(super) fn offset_losses(events: &[Event], group: &str) -> Vec<(Millis, Option<Partition>)> {
    let mut losses = Vec::new();
    for event in events {
        let is_own = event.group.as_deref() == Some(group);
        match &event.what {
            _ if is_own && event.deletes_group() => losses.push((event.at, None)),
            EventKind::FileRemoved { .. } if event.offsets_file_group() == Some(group) => {
                losses.push((event.at, None));
            }
            EventKind::OffsetsRemoved { offsets } if is_own => {
                losses.extend(offsets.iter().map(|removed| {
                    let partition =
                        Partition { topic: removed.topic.clone(), partition: removed.partition };
                    (event.at, Some(partition))
                }));
            }
            _ => {}
        }
    }
    losses
}

/// Each time from a commit that the coordinator could not complete to the next one that it acknowledged.
pub(super) fn commit_outages(events: &[Event], group: &str) -> Vec<Range<Millis>> {
    use ErrorCode::{CoordinatorLoadInProgress, CoordinatorNotAvailable};
    let (mut outages, mut since) = (Vec::new(), None);
    let is_own = |event: &&Event| event.group.as_deref() == Some(group);
    for Event { at, what, .. } in events.iter().filter(is_own) {
        let (api, error) = match what {
            EventKind::Answered { api, error, .. } => (*api, Some(*error)),
            EventKind::Parked { api, .. } => (Some(*api), None),
            _ => continue,
        };
        match error {
            _ if api != Some(ApiKey::OffsetCommit) => {}
            None | Some(CoordinatorLoadInProgress | CoordinatorNotAvailable) => {
                since = since.or(Some(*at))
            }
            Some(ErrorCode::None) => outages.extend(since.take().map(|start| start..*at)),
            Some(_) => {}
        }
    }
    outages.extend(since.map(|start| start..Millis::MAX));
    outages
}

/// One partition's offsets, advanced through its spans.
pub(super) struct Offsets<'r> {
    workload: Workload,
    spans: &'r [Span],
    outages: &'r [Range<Millis>],
    /// The remaining times at which the committed offset is deleted, last first.
    losses: Vec<Millis>,
    now: Millis,
    /// Records arrive from the first assignment on.
    is_producing: bool,
    end: u64,
    /// The offset before which every record has been processed or skipped.
    processed: u64,
    committed: Option<u64>,
    /// The offset from which the lag counts. It outlasts a deleted `committed`.
    lag_start: u64,
    readers: Vec<Reader>,
    pub(super) repeated: u64,
    pub(super) skipped: u64,
}

#[derive(Clone, Copy)]
struct Reader {
    owner: Owner,
    position: u64,
    assigned_at: Millis,
}

impl<'r> Offsets<'r> {
    pub(super) fn new(ownership: &'r Ownership, row: &'r Row, workload: Workload) -> Self {
        let losses = ownership.offset_losses.iter().rev();
        let of_row =
            losses.filter(|(_, lost)| lost.as_ref().is_none_or(|lost| *lost == row.partition));
        Self {
            workload,
            spans: &row.spans,
            outages: &ownership.commit_outages,
            losses: of_row.map(|(at, _)| *at).collect(),
            now: 0,
            is_producing: false,
            end: 0,
            processed: 0,
            committed: None,
            lag_start: 0,
            readers: Vec::new(),
            repeated: 0,
            skipped: 0,
        }
    }

    /// `time` must not decrease between calls.
    pub(super) fn backlog_at(&mut self, time: Millis) -> Backlog {
        while let Some((span, later)) =
            self.spans.split_first().filter(|(span, _)| span.start <= time)
        {
            self.advance(span.start);
            self.enter(span);
            self.spans = later;
        }
        self.advance(time);
        Backlog {
            lag: (self.end - self.lag_start) / 1000,
            unprocessed: (self.end - self.processed) / 1000,
        }
    }

    fn enter(&mut self, span: &Span) {
        let revoked =
            self.readers.iter().find(|reader| Some(reader.owner.consumer) == span.revoked_by);
        if let Some(reader) = revoked.copied().filter(|reader| {
            let status = reader.owner.status;
            !status.is_rejoining && (status.can_commit || span.commits_on_close)
        }) {
            self.commit(reader.position);
        }
        if span.consumption == Consumption::Deleted {
            (self.processed, self.lag_start, self.committed) = (self.end, self.end, None);
        }
        self.is_producing =
            !matches!(span.consumption, Consumption::Starting | Consumption::Deleted);
        let earlier = std::mem::take(&mut self.readers);
        for owner in span.owners.into_iter().flatten() {
            let known = earlier.iter().find(|reader| reader.owner.consumer == owner.consumer);
            let reader = match known {
                Some(known) => self.continue_reader(*known, owner),
                None => Reader { owner, position: self.first_position(), assigned_at: self.now },
            };
            self.readers.push(reader);
        }
    }

    /// A cooperative consumer commits before it rejoins, and its commit interval starts again after the rebalance.
    fn continue_reader(&mut self, mut reader: Reader, owner: Owner) -> Reader {
        match (reader.owner.status.is_rejoining, owner.status.is_rejoining) {
            (false, true) if owner.status.can_commit => self.commit(reader.position),
            (true, false) => reader.assigned_at = self.now,
            _ => {}
        }
        Reader { owner, ..reader }
    }

    /// The committed offset, or else the end offset, as with `auto.offset.reset=latest`.
    fn first_position(&mut self) -> u64 {
        self.committed.unwrap_or_else(|| {
            self.skipped += self.end - self.processed;
            (self.processed, self.lag_start) = (self.end, self.end);
            self.end
        })
    }

    const fn commit(&mut self, offset: u64) {
        (self.committed, self.lag_start) = (Some(offset), offset);
    }

    fn advance(&mut self, time: Millis) {
        while let Some(at) = self.losses.pop_if(|at| *at < time) {
            self.process(at);
            self.committed = None;
        }
        self.process(time);
    }

    /// Produces, processes and commits until `time`, with the same readers throughout.
    fn process(&mut self, time: Millis) {
        let (from, time) = (self.now, time.max(self.now));
        let rate = |rate: u32| u64::from(rate.min(Workload::RATE_MAX));
        let produced = rate(self.workload.produced) * u64::from(self.is_producing);
        let (end, processed) = (self.end, rate(self.workload.processed));
        let mut last_commit = None;
        for reader in self.readers.iter_mut().filter(|reader| reader.owner.status.is_processing) {
            let (start, status) = (reader.position, reader.owner.status);
            let position =
                |at: Millis| (start + processed * (at - from)).min(end + produced * (at - from));
            let interval =
                Millis::from(status.auto_commit_interval_ms.unwrap_or(COMMIT_INTERVAL_MS).max(1));
            let due_by = |at: Millis| at - at.saturating_sub(reader.assigned_at) % interval;
            let mut commit_at = due_by(time);
            for outage in self.outages.iter().rev() {
                // Without auto-commit, no later commit would show that the outage has ended.
                if outage.contains(&commit_at) && status.auto_commit_interval_ms.is_some() {
                    commit_at = due_by(outage.start.saturating_sub(1));
                }
            }
            if status.can_commit && !status.is_rejoining && commit_at > from {
                last_commit = last_commit.max(Some((commit_at, position(commit_at))));
            }
            reader.position = position(time);
            self.repeated += reader.position.min(self.processed).saturating_sub(start);
            self.processed = self.processed.max(reader.position);
        }
        if let Some((_, offset)) = last_commit {
            self.commit(offset);
        }
        (self.now, self.end) = (time, end + produced * (time - from));
    }
}
