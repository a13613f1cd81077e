//! The verdict on each group.

use std::sync::Arc;

use orrery_analysis::evidence::coverage::Coverage;
use orrery_measure::answer::GateStatus;
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration::tenths;
use orrery_model::base::json::{quoted, shortened};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::time::Millis;
use serde::Serialize;

use super::conditions::{Conditions, ProblemCode};
use super::group::{Group, Wait};
use super::{LabState, Observer};
use crate::keys;
use crate::records::PartitionKey;

/// How the real consumers have done so far. `npm/lab.d.ts` describes the fields.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    pub status: Status,
    pub exit_code: u8,
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    pub groups: Vec<GroupReport>,
    pub problems: Vec<Problem>,
    #[serde(serialize_with = "Message::as_texts")]
    pub notes: Vec<Message>,
    pub coverage: Coverage,
    pub missing_topics: Vec<Arc<str>>,
}

/// Whether the conditions hold, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// What was seen violates one.
    Failed,
    /// The lab has not seen enough.
    Unknown,
    /// They hold.
    Passed,
}

/// One group of a [`Report`]. A count is `None` if the lab cannot know it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupReport {
    pub group_id: Arc<str>,
    pub status: Status,
    pub members: u32,
    pub is_stable: bool,
    pub is_recovering: bool,
    pub is_stuck: bool,
    pub is_caught_up: bool,
    pub has_committed: bool,
    pub lag: u64,
    pub waiting_ms: Option<Millis>,
    pub longest_wait_ms: Millis,
    pub fetched: Option<u64>,
    pub fetched_again: Option<u64>,
    pub skipped: Option<u64>,
    pub processed_again: Option<u64>,
    pub lost: Option<u64>,
    pub dropped: u64,
    pub two_owners: Option<Vec<String>>,
    pub faults: Vec<FaultReport>,
    pub problems: Vec<Problem>,
    #[serde(serialize_with = "Message::as_texts")]
    pub unknown: Vec<Message>,
}

/// A fault that a group has met.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FaultReport {
    /// What happened.
    pub fault: Arc<str>,
    /// The lab's time at its start.
    pub at_ms: Millis,
    /// The time from then until the group had recovered.
    pub recovery_ms: Option<Millis>,
}

/// Something that went wrong.
#[derive(Clone, Debug, Serialize)]
pub struct Problem {
    /// Its kind.
    pub code: ProblemCode,
    /// Whether it is among the conditions.
    pub fails: bool,
    /// What was seen.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

impl Observer {
    pub(crate) fn report(&self, conditions: &Conditions, lab: &LabState<'_>) -> Report {
        let judged = self
            .groups
            .values()
            .filter(|group| conditions.group.as_deref().is_none_or(|id| *id == *group.id));
        let groups = Vec::from_iter(judged.map(|group| group.report(conditions, self, lab)));
        let exits = self.exits.iter();
        let problems =
            Vec::from_iter(exits.map(|(code, text)| Problem::new(*code, text.clone(), conditions)));
        // An exit explains what its group has suffered since.
        let exit = problems.iter().find(|own| own.fails);
        let failure = exit.map(|own| own.text.clone()).or_else(|| {
            groups.iter().find_map(|group| {
                let problem = group.problems.iter().find(|own| own.fails)?;
                Some(group.named(keys::LAB_VERDICT_GROUP, &problem.text))
            })
        });
        let missing_topics = self.missing_topics.iter();
        let missing_topics = missing_topics.filter(|name| !lab.topology.topics.contains_key(*name));
        let missing_topics = Vec::from_iter(missing_topics.cloned());
        let coverage = self.coverage(&groups, &missing_topics, conditions, lab);
        let because = |key, reason: Option<&Message>| {
            Message::new(key).with("reason", Vec::from_iter(reason.cloned()))
        };
        let (status, exit_code, headline) = match coverage.conclude(failure.is_some()) {
            _ if conditions.is_empty() => (Status::Passed, 0, keys::LAB_VERDICT_UNCHECKED.into()),
            GateStatus::Failed => {
                (Status::Failed, 1, because(keys::LAB_VERDICT_FAILED, failure.as_ref()))
            }
            GateStatus::Unknown => {
                (Status::Unknown, 2, because(keys::LAB_VERDICT_UNKNOWN, coverage.missing.first()))
            }
            GateStatus::Passed => (Status::Passed, 0, keys::LAB_VERDICT_PASSED.into()),
        };
        Report {
            status,
            exit_code,
            headline,
            groups,
            problems,
            notes: coverage.assumed.clone(),
            coverage,
            missing_topics,
        }
    }
}

impl Problem {
    fn new(code: ProblemCode, text: Message, conditions: &Conditions) -> Self {
        Self { code, fails: conditions.fails_on(code), text }
    }
}

impl GroupReport {
    pub(super) fn named(&self, key: Key, reason: &Message) -> Message {
        Message::new(key)
            .with("group", quoted(&shortened(&self.group_id)))
            .with("reason", vec![reason.clone()])
    }
}

impl Group {
    fn report(
        &self,
        conditions: &Conditions,
        observer: &Observer,
        lab: &LabState<'_>,
    ) -> GroupReport {
        let limits = observer.limits;
        let (counts, blocked_ms) = (self.counts(lab), self.blocked_ms(lab));
        let known = (!self.shares_client_id).then_some(counts);
        let processed = known.filter(|_| !self.reported_topics.is_empty());
        let mut unreported = self.unreported_topics().into_iter();
        let lacks_reports = unreported.any(|topic| observer.needs_reports(self, topic));
        let contested =
            self.partitions.iter().filter(|(_, progress)| progress.contested_at.is_some());
        let faults = self.recoveries.iter().map(|recovery| FaultReport {
            fault: recovery.fault.clone(),
            at_ms: recovery.at,
            recovery_ms: recovery.took_ms,
        });
        let mut report = GroupReport {
            group_id: self.id.clone(),
            status: Status::Passed,
            members: u32_of(self.members.len()),
            is_stable: self.is_stable(lab),
            is_recovering: self.is_recovering(),
            is_caught_up: self
                .partitions
                .iter()
                .all(|(key, own)| own.is_caught_up(lab.records.log(key), self.commits)),
            is_stuck: blocked_ms.max(self.uncommitted_ms(lab)) >= Some(limits.recovery_ms)
                || self.stall.is_some()
                || self.longest_unconsumed.is_some()
                || self.recoveries.iter().any(|own| own.is_overdue),
            has_committed: self.commits
                && self.partitions.values().all(|own| own.committed.is_some() || own.is_released),
            lag: self.lag(lab),
            waiting_ms: self.waiting_ms(lab),
            longest_wait_ms: self.longest_wait_ms,
            fetched: known.map(|counts| counts.fetched),
            fetched_again: known.map(|counts| counts.fetched_again),
            skipped: known.map(|counts| counts.skipped),
            processed_again: processed
                .filter(|_| !self.shares_reports)
                .map(|counts| counts.processed_again),
            // A record that no group has reported is lost, whoever has reported the others.
            lost: processed
                .map(|counts| counts.lost)
                .filter(|lost| *lost > 0 || !self.shares_reports && !lacks_reports),
            dropped: counts.dropped,
            two_owners: known.map(|_| contested.map(|(key, _)| name(key)).collect()),
            faults: faults.collect(),
            problems: Vec::new(),
            unknown: Vec::new(),
        };
        let problems = self.problems(&report, conditions).into_iter();
        report.problems = problems
            .filter_map(|(code, text)| Some(Problem::new(code, text?, conditions)))
            .collect();
        report.unknown = self.doubts(&report, conditions, observer, lab);
        if report.problems.iter().any(|problem| problem.fails) {
            report.status = Status::Failed;
        } else if !report.unknown.is_empty() {
            report.status = Status::Unknown;
        }
        report
    }

    fn problems(
        &self,
        report: &GroupReport,
        conditions: &Conditions,
    ) -> [(ProblemCode, Option<Message>); 8] {
        let waited = |key, wait: &Wait| {
            Message::new(key)
                .with("partition", name(&wait.partition))
                .with("member", quoted(&shortened(&wait.member)))
                .with("seconds", tenths(wait.ms))
        };
        let counted = |key, count: Option<u64>| {
            Some(Message::new(key).with("count", count.filter(|count| *count > 0)?))
        };
        let overdue = self.recoveries.iter().find(|recovery| recovery.is_overdue).map(|recovery| {
            let key = match recovery.took_ms {
                Some(_) => keys::LAB_PROBLEM_SLOW_RECOVERY,
                None => keys::LAB_PROBLEM_UNRECOVERED,
            };
            Message::new(key)
                .with("fault", quoted(&recovery.fault))
                .with("seconds", tenths(recovery.took_ms.unwrap_or_default()))
        });
        let repeated = match report.processed_again {
            Some(_) => counted(keys::LAB_PROBLEM_PROCESSED_AGAIN, report.processed_again),
            None => counted(keys::LAB_PROBLEM_FETCHED_AGAIN, report.fetched_again),
        };
        let contested = report.two_owners.as_deref().and_then(|names| {
            let text = Message::new(keys::LAB_PROBLEM_TWO_OWNERS)
                .with("partition", names.first()?.as_str());
            Some(text.with("count", u32_of(names.len())))
        });
        let limit = conditions.lag.filter(|limit| report.lag > *limit);
        [
            (
                ProblemCode::Stalled,
                self.stall.as_ref().map(|wait| waited(keys::LAB_PROBLEM_STALLED, wait)),
            ),
            (ProblemCode::Unrecovered, overdue),
            (
                ProblemCode::Unconsumed,
                self.longest_unconsumed
                    .as_ref()
                    .map(|wait| waited(keys::LAB_PROBLEM_UNCONSUMED, wait)),
            ),
            (ProblemCode::Skipped, counted(keys::LAB_PROBLEM_SKIPPED, report.skipped)),
            (ProblemCode::Lost, counted(keys::LAB_PROBLEM_LOST, report.lost)),
            (ProblemCode::Repeated, repeated),
            (ProblemCode::TwoOwners, contested),
            (
                ProblemCode::Lag,
                limit.map(|limit| {
                    Message::new(keys::LAB_PROBLEM_LAG).with("lag", report.lag).with("limit", limit)
                }),
            ),
        ]
    }
}

pub(super) fn name((topic, index): &PartitionKey) -> String {
    format!("{topic}-{index}")
}
