//! The stretches of a step on Apache Kafka without evidence that the cluster worked.
//!
//! Kafka's tools block while the controllers have no quorum, and then print a healthy table. So a call that hangs or fails is
//! evidence, and so is a metadata log that has not grown. What is normal is learned from the snapshots before the step.

use std::collections::BTreeMap;

use orrery_input::copy::{Call, Extras, Tool};

/// An election of the active controller takes less than this.
const QUORUM_DELAY_MS: i64 = 8_000;
/// `kafka-topics` can also wait for a killed broker, until Kafka fences it after 9 s.
const TOPICS_DELAY_MS: i64 = 15_000;
/// `kafka-consumer-groups` also waits until new coordinators have loaded their groups.
const GROUPS_DELAY_MS: i64 = 25_000;
/// On a busy machine a call can take twice its usual time, but at most this much longer.
const LOAD_DELAY_MS_MAX: i64 = 10_000;
/// The active controller appends a record at least every 500 ms (`metadata.max.idle.interval.ms`). Under load it is a little late.
const RECORD_MS: i64 = 600;
/// A log shows its pace after this time.
const PACE_MS_MIN: i64 = 3_000;
/// The log stands still for less than this during an election.
const ELECTION_MS: i64 = 5_000;

/// The sign of a gap, weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    Unanswered(Tool),
    IdleLog,
}

/// A stretch without evidence.
#[derive(Clone, Copy)]
pub struct Gap {
    pub sign: Sign,
    /// Its length, and its end in Unix milliseconds.
    pub ms: u64,
    pub until_ms: i64,
}

#[derive(Default)]
pub struct Gaps {
    /// How long each tool took before the step.
    usual_ms: BTreeMap<Tool, i64>,
    /// When the first call began of those that have hung or failed since the tool's last prompt answer.
    unanswered_since_ms: BTreeMap<Tool, i64>,
    /// The end of the metadata log in the last snapshot that showed it.
    log: Option<LogEnd>,
    /// Whether the log grew all the time before the step.
    has_steady_log: bool,
    /// Whether the groups were late or missing in a snapshot, as they are if no broker can be reached.
    pub were_groups_late: bool,
    longest: BTreeMap<Sign, Gap>,
}

#[derive(Clone, Copy)]
struct LogEnd {
    time_ms: i64,
    offset: i64,
}

impl Gaps {
    /// Learns from a snapshot that was taken before the step.
    pub fn learn(&mut self, extras: &Extras) {
        for call in extras.calls.iter().filter(|call| call.is_answered) {
            self.usual_ms.insert(call.tool, call.ended_ms.saturating_sub(call.started_ms));
        }
        let Some(end) = LogEnd::of(extras) else {
            return;
        };
        if let Some(last) = self.log.replace(end)
            && end.time_ms.saturating_sub(last.time_ms) >= PACE_MS_MIN
        {
            self.has_steady_log = end.idle_ms_since(last) <= RECORD_MS;
        }
    }

    pub fn add(&mut self, extras: &Extras) {
        for call in &extras.calls {
            self.add_call(*call);
        }
        if let Some(end) = LogEnd::of(extras)
            && let Some(last) = self.log.replace(end)
            && self.has_steady_log
            && end.idle_ms_since(last) > ELECTION_MS
        {
            self.record(
                Sign::IdleLog,
                end.idle_ms_since(last).min(end.time_ms.saturating_sub(last.time_ms)),
                end.time_ms,
            );
        }
    }

    /// No tool has answered in this time.
    pub fn add_failure(&mut self, started_ms: i64, ended_ms: i64) {
        for tool in [Tool::Groups, Tool::Topics, Tool::Quorum] {
            self.add_call(Call { tool, started_ms, ended_ms, is_answered: false });
        }
    }

    /// The longest gap with the strongest sign.
    pub fn worst(&self) -> Option<Gap> {
        self.longest.values().next_back().copied()
    }

    /// A single call that fails quickly is normal while a broker stops. A tool that never answered shows nothing.
    fn add_call(&mut self, call: Call) {
        let Some(&usual_ms) = self.usual_ms.get(&call.tool) else {
            return;
        };
        let delay_ms = match call.tool {
            Tool::Groups => GROUPS_DELAY_MS,
            Tool::Topics => TOPICS_DELAY_MS,
            Tool::Quorum => QUORUM_DELAY_MS,
        };
        let limit_ms = usual_ms.saturating_add(usual_ms.clamp(0, LOAD_DELAY_MS_MAX) + delay_ms);
        let took_ms = call.ended_ms.saturating_sub(call.started_ms);
        self.were_groups_late |= call.tool == Tool::Groups
            && (!call.is_answered || took_ms.saturating_sub(usual_ms) > QUORUM_DELAY_MS);
        if call.is_answered && took_ms <= limit_ms {
            self.unanswered_since_ms.remove(&call.tool);
            return;
        }
        let since_ms = *self.unanswered_since_ms.entry(call.tool).or_insert(call.started_ms);
        if call.ended_ms.saturating_sub(since_ms) > limit_ms {
            self.record(
                Sign::Unanswered(call.tool),
                call.ended_ms.saturating_sub(since_ms),
                call.ended_ms,
            );
        }
    }

    fn record(&mut self, sign: Sign, ms: i64, until_ms: i64) {
        let gap = Gap { sign, ms: ms.try_into().unwrap_or(0), until_ms };
        if self.longest.get(&sign).is_none_or(|other| other.ms < gap.ms) {
            self.longest.insert(sign, gap);
        }
    }
}

impl LogEnd {
    fn of(extras: &Extras) -> Option<Self> {
        let (_, leader) = extras.quorum.as_ref()?.leader()?;
        Some(Self { time_ms: leader.caught_up_ms?, offset: leader.end_offset?.try_into().ok()? })
    }

    /// The time that the new records do not account for. Other changes add records, so it is a lower bound.
    const fn idle_ms_since(self, last: Self) -> i64 {
        let working_ms = self.offset.saturating_sub(last.offset).saturating_mul(RECORD_MS);
        self.time_ms.saturating_sub(last.time_ms).saturating_sub(working_ms)
    }
}
