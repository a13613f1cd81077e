//! Virtual time and timers. The core never reads a clock.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize, io};
use time::format_description::well_known::{Iso8601, Rfc3339};
use time::{Duration, UtcDateTime};

/// Virtual milliseconds since the start of a run.
pub type Millis = u64;

/// The wall-clock time at virtual time 0, used for timestamps in files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WallTime(UtcDateTime);

impl BorshSerialize for WallTime {
    fn serialize<W: io::Write>(&self, writer: &mut W) -> io::Result<()> {
        self.0.unix_timestamp_nanos().serialize(writer)
    }
}

impl BorshDeserialize for WallTime {
    fn deserialize_reader<R: io::Read>(reader: &mut R) -> io::Result<Self> {
        let time = UtcDateTime::from_unix_timestamp_nanos(i128::deserialize_reader(reader)?);
        time.map(Self).map_err(|_| io::ErrorKind::InvalidData.into())
    }
}

impl WallTime {
    /// Parses an RFC 3339 timestamp.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let time = UtcDateTime::parse(text, &Rfc3339).ok()?;
        // Converting to UTC can move the year out of the four-digit range.
        (0..=9999).contains(&time.year()).then_some(Self(time))
    }

    /// Formats the time `at` ms later as kaas does: RFC 3339 in UTC with nine fractional digits.
    #[must_use]
    pub fn after(self, at: Millis) -> String {
        let at = Duration::milliseconds(i64::try_from(at).unwrap_or(i64::MAX));
        let time = self.0.saturating_add(at);
        // `Rfc3339` would drop trailing zeros. Formatting cannot fail, as the year has four digits.
        time.format(&Iso8601::DEFAULT).unwrap_or_default()
    }

    /// Milliseconds since 1970-01-01T00:00:00Z.
    #[must_use]
    pub fn unix_ms(self) -> i64 {
        self.0.unix_timestamp() * 1000 + i64::from(self.0.millisecond())
    }
}

/// 2026-01-01T00:00:00Z, the default of the scenario format.
impl Default for WallTime {
    fn default() -> Self {
        Self(UtcDateTime::UNIX_EPOCH + Duration::seconds(1_767_225_600))
    }
}

/// Pending timers, ordered by deadline and then by creation.
///
/// Cloning is cheap: the queue is copied on write.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct TimerQueue<Timer> {
    /// Each timer is shared too, so that copying the map does not clone it.
    #[borsh(bound(
        serialize = "Timer: BorshSerialize",
        deserialize = "Timer: BorshDeserialize + Clone"
    ))]
    due: Arc<BTreeMap<TimerId, Arc<Timer>>>,
    created: u64,
}

/// Identifies a timer. Ids sort in firing order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub struct TimerId {
    deadline: Millis,
    created: u64,
}

impl TimerId {
    /// Returns the timer's deadline.
    pub(crate) const fn deadline(self) -> Millis {
        self.deadline
    }
}

impl<Timer: Clone> TimerQueue<Timer> {
    /// Schedules a timer.
    pub fn set(&mut self, deadline: Millis, timer: Timer) -> TimerId {
        self.insert(deadline, Arc::new(timer))
    }

    /// Moves a pending timer as if it were cancelled and set again, and returns its new id.
    pub(crate) fn reschedule(&mut self, id: TimerId, deadline: Millis) -> Option<TimerId> {
        let timer = Arc::make_mut(&mut self.due).remove(&id)?;
        Some(self.insert(deadline, timer))
    }

    fn insert(&mut self, deadline: Millis, timer: Arc<Timer>) -> TimerId {
        let id = TimerId { deadline, created: self.created };
        self.created += 1;
        Arc::make_mut(&mut self.due).insert(id, timer);
        id
    }

    /// Cancels a timer if it is still pending.
    pub fn cancel(&mut self, id: Option<TimerId>) {
        if let Some(id) = id {
            Arc::make_mut(&mut self.due).remove(&id);
        }
    }

    /// Removes and returns the next timer if its deadline is at or before `by`.
    pub fn pop(&mut self, by: Millis) -> Option<(Millis, Timer)> {
        let (id, _) = self.due.first_key_value()?;
        if id.deadline > by {
            return None;
        }
        let (id, timer) = Arc::make_mut(&mut self.due).pop_first()?;
        Some((id.deadline, Arc::unwrap_or_clone(timer)))
    }

    /// Returns the earliest deadline.
    pub fn next_due(&self) -> Option<Millis> {
        self.due.first_key_value().map(|(id, _)| id.deadline)
    }

    /// Cancels the timers for which `keep` returns false.
    pub(crate) fn retain(&mut self, keep: impl Fn(&Timer) -> bool) {
        Arc::make_mut(&mut self.due).retain(|_, timer| keep(timer));
    }

    /// Iterates over the timers in firing order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Millis, &Timer)> {
        self.due.iter().map(|(id, timer)| (id.deadline, &**timer))
    }
}

impl<Timer> Default for TimerQueue<Timer> {
    fn default() -> Self {
        Self { due: Arc::default(), created: 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timers_fire_by_deadline_and_then_by_creation() {
        let mut queue = TimerQueue::default();
        queue.set(5, "late");
        queue.set(3, "first");
        let gone = queue.set(3, "cancelled");
        queue.set(3, "second");
        queue.cancel(Some(gone));
        queue.cancel(Some(gone));
        let fired: Vec<_> = std::iter::from_fn(|| queue.pop(4)).collect();
        assert_eq!(fired, [(3, "first"), (3, "second")]);
        assert_eq!(queue.iter().collect::<Vec<_>>(), [(5, &"late")]);
    }

    #[test]
    fn times_are_written_with_nine_digits() {
        assert_eq!(WallTime::default().after(1_500), "2026-01-01T00:00:01.500000000Z");
        let parsed = WallTime::parse("2026-09-02T09:41:07.318224518Z").map(|t| t.after(0));
        assert_eq!(parsed.as_deref(), Some("2026-09-02T09:41:07.318224518Z"));
        assert_eq!(WallTime::parse("yesterday"), None);
        assert_eq!(WallTime::default().after(u64::MAX), "9999-12-31T23:59:59.999999999Z");
    }
}
