//! The timeout that expired in an incident.

use orrery_input::log::{Field, Kind, Setting, Signal};

use crate::activity::repeats;
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::{Cause, Facts, Incident};
use crate::rules::STALL_MS;
use crate::timeline::{Entry, NEIGHBOURS_MAX, during, span};

/// An earlier join says little about the timeout of an unknown client.
const BOUND_MS_MAX: u64 = 300_000;

#[derive(Clone, Copy, Debug)]
pub struct Timer {
    /// The signal of the line that reports the expiry, and that line's position in the timeline.
    pub signal: Signal,
    pub(crate) id: usize,
    pub setting: &'static str,
    pub ms: u64,
    pub basis: Basis,
    pub expired_at: i64,
    /// For how long after a poll timeout the application did not call the consumer.
    pub over_ms: Option<u64>,
    /// The longest silence that cost this consumer its session, if its process went on.
    pub(crate) pause_ms: Option<u64>,
    /// This consumer's `max.poll.records`, if its dumps agree on it.
    pub(crate) records: Option<u32>,
    /// How often it expired for this consumer, and within how long, if more than once.
    pub(crate) recurrence: Option<(u64, u64)>,
}

/// Where the length of a timer comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Basis {
    Stated,
    Default,
    /// The time since the consumer's last join, which is too short for the default.
    Bound,
}

/// The expiry with the longest overrun, or else the first.
pub(crate) fn of(finding: &Finding<'_>, group: &Group<'_>, facts: &Facts) -> Option<Timer> {
    let incident = Incident::new(finding.cause, facts);
    let timed = finding.evidence.iter().filter(|line| line.time.is_some());
    let expiries = timed.filter_map(|line| Some((line, incident.timeout(line.signal())?)));
    let over = |at: &Entry<'_>| over_ms(at, group).filter(|ms| *ms >= 500 && !at.is_from_broker());
    let (expiry, (setting, known, default)) = expiries.rev().max_by_key(|(line, _)| over(line))?;
    let is_resolved = group.settings.iter().all(|set| set.unresolved.is_empty());
    let earlier = group.entries.iter().take_while(|line| line.id < expiry.id);
    let joins = earlier.filter(|line| matches!(line.signal(), Signal::Joined | Signal::Added));
    let join = joins.filter(|line| is_same_consumer(line, expiry)).last();
    let logged = expiry.number(match expiry.signal() {
        Signal::HeartbeatTimeout => Field::Ms,
        _ => Field::Limit,
    });
    let since_join = join.map(|join| expiry.at.abs_diff(join.at));
    let (ms, basis) = match (logged.or(known), since_join) {
        (Some(ms), _) => (ms, Basis::Stated),
        // Logged times may be whole seconds.
        (_, Some(ms)) if ms + 1_000 < default.unwrap_or(BOUND_MS_MAX) => (ms, Basis::Bound),
        _ => (default.filter(|_| is_resolved)?, Basis::Default),
    };
    let own = |line: &&Entry<'_>| {
        (line.process_key(), line.client()) == (expiry.process_key(), expiry.client())
    };
    let all = Vec::from_iter(repeats(finding).filter(own).copied());
    let count = all.iter().map(|line| line.count).sum();
    let within = span(&all).unsigned_abs();
    let sets = group.settings.iter();
    let dumps = sets.filter(|set| set.get(Setting::Client) == expiry.client());
    let mut sizes = dumps.filter_map(|set| set.number(Setting::MaxPollRecords));
    let records = sizes.next().filter(|one| sizes.all(|other| other == *one));
    let is_session = finding.cause == Cause::SessionTimeout;
    let sessions = all.iter().filter(|_| is_session);
    (1_000..=u32::MAX.into()).contains(&ms).then(|| Timer {
        signal: expiry.signal(),
        id: expiry.id,
        setting,
        ms,
        basis,
        records,
        expired_at: expiry.at,
        recurrence: (within >= ms).then_some((count, within)),
        over_ms: over(expiry),
        pause_ms: sessions.filter_map(|line| pause_ms(line, group, ms)).max(),
    })
}

pub(crate) fn is_same_consumer(line: &Entry<'_>, other: &Entry<'_>) -> bool {
    match line.is_from_broker() || other.is_from_broker() {
        true => line.member.is_some() && line.member == other.member,
        false => line.is_about_consumer_of(other),
    }
}

/// Only the application's thread commits or rejoins after a poll timeout.
pub(crate) fn over_ms(expiry: &Entry<'_>, group: &Group<'_>) -> Option<u64> {
    let is_poll = expiry.signal() == Signal::PollTimeout && expiry.time.is_some();
    is_poll.then(|| resumed_ms(expiry, expiry, group))?
}

/// How long after an expiry the consumer of the line `own` commits or rejoins, unless its process restarts.
fn resumed_ms(expiry: &Entry<'_>, own: &Entry<'_>, group: &Group<'_>) -> Option<u64> {
    use Signal::{Added, CommitAfterRebalance, Joined, Joining, Started};
    let start = group.entries.partition_point(|line| line.id <= expiry.id);
    let mut later = group.entries.iter().skip(start).take(NEIGHBOURS_MAX);
    let next = later.find(|line| {
        let calls = [Added, CommitAfterRebalance, Joined, Joining, Started];
        (calls.contains(&line.signal()) || line.kind() == Some(Kind::NotSent))
            && (is_same_consumer(line, own) || own.is_from_broker() && line.may_share_consumer(own))
    })?;
    let is_restart = next.signal() == Started || next.kind() == Some(Kind::Subscribed);
    (!is_restart && next.at - expiry.at <= STALL_MS).then(|| next.at.abs_diff(expiry.at))
}

/// The silence around a session's expiry. Only the consumer's own log tells a pause from a crash.
fn pause_ms(expiry: &Entry<'_>, group: &Group<'_>, timeout: u64) -> Option<u64> {
    if let Some(logged) = expiry.number(Field::Ms).filter(|ms| *ms <= u32::MAX.into()) {
        return Some(logged + resumed_ms(expiry, expiry, group).unwrap_or(0));
    }
    // A paused client reports the expiry late, so its silence counts from an earlier line.
    let lead = if expiry.is_from_broker() { 0 } else { timeout };
    let times = i64::MIN..=expiry.at.saturating_sub_unsigned(lead);
    let earlier = during(&group.entries, &times).iter().rev();
    let is_own = |line: &&Entry<'_>| !line.is_from_broker() && is_same_consumer(line, expiry);
    let own = earlier.take(NEIGHBOURS_MAX).find(is_own)?;
    let silent = (lead > 0).then(|| expiry.at.abs_diff(own.at));
    // Healthy consumers log nothing, so a line from over a minute before is no basis.
    if silent > Some(60_000) {
        return None;
    }
    Some(silent.unwrap_or(timeout) + resumed_ms(expiry, own, group)?)
}
