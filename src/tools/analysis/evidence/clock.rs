//! Decides when a snapshot was taken, and whether its modification times can be trusted.
//!
//! `assignment.json` states when it was written. Comparing that with its modification time shows
//! whether a snapshot has kept the times, shifted them or replaced them.

use orrery_input::volume::Volume;
use orrery_model::base::time::WallTime;

/// The times of a snapshot, in Unix milliseconds on the brokers' clock.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    /// The assignment's `generatedAt`.
    pub assignment_ms: Option<i64>,
    /// The time that the user gave, or else the last write. `None` if neither is known.
    pub snapshot_ms: Option<i64>,
    /// Whether the user's time was ignored because the volume was written after it.
    pub is_now_too_early: bool,
    /// The time that the user or the snapshot gives.
    given_ms: Option<i64>,
    /// The time of the last write. `None` if modification times are lost.
    last_write_ms: Option<i64>,
    /// How far modification times are ahead of the brokers' clock. `None` if they are lost.
    shift_ms: Option<i64>,
}

impl Clock {
    pub fn of(volume: &Volume, now: Option<WallTime>) -> Self {
        let assignment_ms = volume
            .accepted()
            .and_then(|assignment| WallTime::parse(&assignment.generated_at))
            .map(WallTime::unix_ms);
        let given = now.map(WallTime::unix_ms);
        let shift_ms = assignment_ms.and_then(|written| shift_ms(volume, written, given));
        let last_write = volume.newest_modified_ms.zip(shift_ms);
        let last_write = last_write.map(|(newest, shift)| newest.saturating_sub(shift));
        let plausible =
            given.filter(|now| Some(now + PRECISION_MS) >= last_write.max(assignment_ms));
        Self {
            assignment_ms,
            snapshot_ms: plausible.or(last_write),
            is_now_too_early: given != plausible,
            given_ms: plausible,
            last_write_ms: last_write,
            shift_ms,
        }
    }

    /// Whether the modification times are those of the brokers' writes.
    pub fn has_file_times(&self) -> bool {
        self.shift_ms.is_some()
    }

    /// When a broker wrote a file that has this modification time.
    pub fn written_ms(&self, modified_ms: Option<i64>) -> Option<i64> {
        Some(modified_ms?.saturating_sub(self.shift_ms?))
    }

    /// Whether a file was written as shortly before the snapshot as that of a running group is.
    pub fn is_recent(&self, modified_ms: Option<i64>) -> bool {
        let times = self.given_ms.zip(self.written_ms(modified_ms));
        times.is_some_and(|(now, written)| {
            now.saturating_sub(written) <= COMMIT_INTERVAL_MS + PRECISION_MS
        })
    }

    /// The groups that may be committing, because their files are not known to be 75 s old.
    pub fn committing(&self, volume: &Volume) -> impl Iterator<Item = String> {
        let files = volume.groups.iter().chain(&volume.nested_groups);
        let recent = files.filter(|file| {
            let age_ms = self.written_ms(file.modified_ms).and_then(|ms| self.age_ms(ms));
            age_ms.is_none_or(|ms| ms.unsigned_abs() < COMMIT_MS_MAX)
        });
        recent.flat_map(|file| [Some(file.group_id.clone()), file.other_id()]).flatten()
    }

    /// A lower bound on the time from `since_ms` to the snapshot, if the snapshot gives one.
    pub fn age_ms(&self, since_ms: i64) -> Option<i64> {
        let age = self.snapshot_ms.max(self.assignment_ms)?;
        let age = age.saturating_sub(since_ms);
        (age >= 0 || self.snapshot_ms.is_some()).then_some(age.max(0))
    }

    /// The time from the last write to the snapshot, if it is long enough to suggest a failure.
    pub fn silence_ms(&self) -> Option<i64> {
        let silence = self.snapshot_ms?.saturating_sub(self.last_write_ms?);
        (silence >= SILENCE_MIN_MS).then_some(silence)
    }

    /// The snapshot's time in RFC 3339, in whole seconds.
    pub fn snapshot_time(&self) -> Option<String> {
        crate::wording::utc_time(self.snapshot_ms?)
    }
}

fn shift_ms(volume: &Volume, written_ms: i64, now_ms: Option<i64>) -> Option<i64> {
    let modified = volume.assignment_modified_ms?;
    let shift = modified.saturating_sub(written_ms);
    if shift.saturating_abs() <= PRECISION_MS {
        return Some(0);
    }
    // An edit by hand changes the file's time, and not `generatedAt`. A file server whose clock
    // were that far ahead would give the last write a time after the snapshot.
    let lead =
        volume.newest_modified_ms.zip(now_ms).map(|(newest, now)| now.saturating_sub(newest));
    let is_current = lead.is_some_and(|ms| (-PRECISION_MS..SILENCE_MIN_MS).contains(&ms));
    // A snapshot that replaces the times gives all files nearly the same one, and none from before `generatedAt`.
    let times = || volume.groups.iter().filter_map(|file| file.modified_ms);
    let is_spread = times().any(|time| time.abs_diff(modified) > SPREAD_MIN_MS);
    if is_current && shift > 0 && (is_spread || times().any(|time| time < written_ms)) {
        return Some(0);
    }
    (is_spread && shift.saturating_abs() <= SKEW_MAX_MS).then_some(shift)
}

/// The longest usual commit interval is a minute, as in Kafka Connect. A commit may be a quarter late.
pub(crate) const COMMIT_MS_MAX: u64 = 75_000;
/// Longer than a controller failover, and than the default session timeout of 45 s.
pub(crate) const SILENCE_MIN_MS: i64 = 60_000;
/// Archives round times to one or two seconds, and a write takes a moment.
pub(crate) const PRECISION_MS: i64 = 3_000;
/// The largest difference that is attributed to the file server's clock.
const SKEW_MAX_MS: i64 = 300_000;
/// Times that differ by more than this are not taken for those of one snapshot operation.
const SPREAD_MIN_MS: u64 = 30_000;
/// The default of `auto.commit.interval.ms`.
const COMMIT_INTERVAL_MS: i64 = 5_000;
