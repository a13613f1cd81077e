//! The facts that the inputs show. The answer and the report are both derived from them.
//!
//! Every name and line in them has passed through `Names`, so it is already masked or redacted.

use crate::verdict::Doubt;
use std::borrow::Cow;

use orrery_measure::answer::{Command, Costs, Target};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;

use crate::activity::{Activity, Timer};

use crate::incident::{Advice, Case, Cause, ClientLibrary, Reproduction};
use crate::note::Note;
use crate::remark_kind::{RemarkKind, Unexplained};
use crate::{Diagnosis, FileKind, FileSummary, Remark, Role, Status, TimelineEntry, keys};
use orrery_analysis::compose::Situation;

/// Each replay runs two simulations.
const REPLAYS_MAX: usize = 20;

/// What the inputs show.
pub struct Investigation {
    pub status: Status,
    /// The conclusion if there is no cause and no other problem.
    pub(crate) summary: Message,
    /// Why that is not "healthy". `None` if there is a cause, too.
    pub(crate) doubt: Option<Doubt>,
    /// The most important cause is the first.
    pub causes: Vec<DiagnosedCause>,
    pub(crate) activities: Vec<Activity>,
    pub(crate) remarks: Vec<(RemarkKind, Remark)>,
    /// What rules out the status `healthy`, most important first.
    pub(crate) doubts: Vec<Note>,
    pub(crate) notes: Vec<Note>,
    /// The rebalances and assignments in a log without a known fault.
    pub(crate) seen: Costs,
    pub(crate) groups: Vec<String>,
    /// The longest slow rebalance without a cause, or 0. In a healthy log it followed a close of Kafka Streams.
    pub(crate) longest_wait_ms: u64,
    /// The library of the consumers, if the lines show only one.
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) target: Target,
    /// What the snapshots show. What one alone shows has the index of its file.
    pub(crate) snapshots: Vec<(Option<u32>, Situation)>,
    pub files: Vec<FileSummary>,
    pub timeline: Vec<TimelineEntry>,
}

impl Investigation {
    /// That around the cause with this rank or, without a cause, that of one group.
    #[must_use]
    pub fn activity(&self, rank: usize) -> Cow<'_, Activity> {
        match (self.activities.get(rank), self.causes.get(rank)) {
            (Some(activity), _) => Cow::Borrowed(activity),
            (_, Some(found)) => Cow::Owned(Activity::of_timeline(&self.timeline, &found.diagnosis)),
            _ => Cow::default(),
        }
    }

    pub(crate) fn remarks_in(&self, role: Role) -> impl Iterator<Item = &Remark> {
        let remarks = self.remarks.iter();
        remarks.filter_map(move |(kind, remark)| (kind.role() == role).then_some(remark))
    }

    /// The files that were read whole and have nothing known.
    pub(crate) fn other_files(&self) -> impl Iterator<Item = &FileSummary> {
        let files = self.files.iter();
        files.filter(|file| file.kind == FileKind::Unknown && file.problem.is_none())
    }

    pub(crate) fn other_errors(&self) -> Option<Note> {
        let count = self.files.iter().map(|file| file.other_errors).sum();
        (count > 0).then_some(Note::OtherErrors(count))
    }

    pub(crate) fn totals(&self) -> Note {
        Note::Totals {
            files: u64_of(self.files.len()),
            lines: self.files.iter().map(|file| file.lines).sum(),
            recognized: self.files.iter().map(|file| file.recognized).sum(),
        }
    }
}

/// One cause in one group: its [`Diagnosis`], and the further facts that the answer needs.
#[derive(Clone)]
pub struct DiagnosedCause {
    pub diagnosis: Diagnosis,
    pub(crate) case: Option<&'static Case>,
    /// The causes that the evidence fits if it is weak.
    pub(crate) rivals: &'static [Cause],
    /// The partitions in which consumers lost their positions. Empty if they are not all known.
    pub(crate) reset_partitions: Vec<u32>,
    pub(crate) failed_record: Option<FailedRecord>,
    /// The setting that an exception in the evidence names.
    pub(crate) setting: Option<String>,
    /// The consumer in the evidence, and how many others it names.
    pub(crate) affected: Option<(String, u64)>,
    /// The controller of kaas that wrote the evidence.
    pub(crate) controller: Option<String>,
    pub(crate) timer: Option<Timer>,
    pub(crate) has_recovered: Option<bool>,
    pub(crate) is_redacted: bool,
    /// The index of the volume in which a finding shows it.
    pub(crate) volume: Option<u32>,
    pub(crate) target: Target,
}

/// The one record that a consumer cannot get past.
#[derive(Clone)]
pub(crate) struct FailedRecord {
    pub topic: String,
    pub partition: u32,
    pub offset: u64,
}

impl Investigation {
    /// Whether a consumer has ended on an error without a known cause, and has not started again.
    pub(crate) fn has_ended_consumer(&self) -> bool {
        self.remarks.iter().any(|(kind, _)| *kind == Unexplained::Ended.into())
    }
}

impl DiagnosedCause {
    /// The name of the affected consumer's library or framework, as the runbook's remedies have it.
    #[must_use]
    pub fn client_name(&self) -> Option<&'static str> {
        Some(self.diagnosis.facts.client?.client().name)
    }

    /// Its title, and what its remedies achieve.
    pub(crate) fn heading(&self) -> [Message; 2] {
        Case::heading(self.case, self.diagnosis.cause)
    }

    pub(crate) fn title(&self) -> Message {
        let [title, _] = self.heading();
        title
    }

    /// The remedies of its cause, or of its case.
    pub(crate) fn advice(&self) -> Vec<Advice> {
        let mut facts = self.diagnosis.facts.clone();
        // The facts have the first gap between polls, and a value must suit the longest.
        let longest = self.timer.and_then(|timer| Some(timer.ms + timer.over_ms?));
        facts.duration_ms = longest.or(facts.duration_ms);
        Advice::all(self.diagnosis.cause, self.case, &facts)
    }

    pub(crate) fn worded(&self, advice: &Advice) -> Message {
        advice.message(&self.diagnosis.facts, &self.target)
    }

    /// A reset under a pseudonym would succeed, for a new group of that name.
    pub(crate) fn reset(&self, advice: &Advice) -> Option<Command> {
        let mut facts = self.diagnosis.facts.clone();
        if self.is_redacted {
            (facts.group, facts.topic) = (None, None);
        }
        advice.reset(&facts, &self.reset_partitions)
    }

    /// The id of the runbook entry that says more about it.
    #[must_use]
    pub fn runbook_entry(&self) -> &'static str {
        let of_case = self.case.and_then(|case| case.entry);
        of_case.unwrap_or_else(|| self.diagnosis.cause.id())
    }

    /// The name of the lesson that shows its mechanism, if the course has one.
    #[must_use]
    pub fn lesson(&self) -> Option<&'static str> {
        use Cause as C;
        let is_kaas = self.diagnosis.facts.flavor == Some(Flavor::Kaas);
        Some(match self.diagnosis.cause {
            C::PollTimeout => "slow-batch",
            C::SessionTimeout | C::UncleanShutdown => "killed-consumer",
            C::RebalanceTimeout => "five-minute-rebalance",
            C::SyncTimeout => "leader-dies-before-it-assigns",
            C::MemberChurn | C::RebalanceLoop | C::CommitDuringRebalance => "normal-rebalance",
            C::CoordinatorMoved if is_kaas => "crash-against-drain",
            C::CoordinatorMoved | C::CoordinatorLoading => "coordinator-failover",
            C::CoordinatorUnavailable => "finding-the-coordinator",
            C::MetadataChanged => "added-partitions",
            C::OffsetsExpired | C::OffsetsDeleted | C::OffsetOutOfRange => "resuming-from-a-commit",
            C::ProcessingStalled | C::PoisonRecord => "offsets-and-lag",
            C::DuplicateInstanceId => "static-member-crashes",
            C::DuplicateMemberId => "shared-member-id",
            C::InvalidSessionTimeout => "heartbeats",
            C::ConflictingSettings if self.diagnosis.facts.detail.is_none() => "heartbeats",
            C::GroupIdShared | C::GroupFull => "one-consumer-per-partition",
            _ => return None,
        })
    }

    /// The replay, unless too many causes come before this one. That of a case's cause would show another incident.
    pub fn replay_at(&self, rank: usize) -> Result<Reproduction, Message> {
        match (rank, self.case) {
            (..REPLAYS_MAX, None) => Reproduction::of(self.diagnosis.cause, &self.diagnosis.facts),
            (..REPLAYS_MAX, _) => Err(keys::REPLAY_NOT_MODELLED.into()),
            _ => Err(Message::new(keys::REPLAY_LIMIT).with("limit", u64_of(REPLAYS_MAX))),
        }
    }
}
