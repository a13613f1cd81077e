//! What a group's consumers did around an incident, and the few lines that tell it.

mod lanes;

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Kind, Signal};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

pub use self::lanes::{Lane, Period, State};
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::Case;
use crate::names::Names;
use crate::timeline::Entry;
use crate::timer::is_same_consumer;
pub use crate::timer::{Basis, Timer};
use crate::{Confidence, Diagnosis, Line, Role, TimelineEntry, keys};

const KINDS_MAX: usize = 3;
const FAILED_COMMITS: [Signal; 3] =
    [Signal::CommitFailed, Signal::CommitAfterRebalance, Signal::CommitInRebalance];

#[derive(Clone, Debug, Default)]
pub struct Activity {
    pub group: Option<String>,
    /// Otherwise a time is only the position of a line.
    pub is_timed: bool,
    pub lanes: Vec<Lane>,
    /// In order: the time of a line, what it means, and the line.
    pub evidence: Vec<(i64, Message, Line)>,
    /// The times of the first message of the cause, in the whole log.
    pub repeats: Vec<i64>,
    /// How often it was logged, with the lines that were only counted.
    pub count: u64,
    pub timer: Option<Timer>,
}

impl Activity {
    /// Without a finding, the evidence is the symptoms that no rule explains.
    pub(crate) fn of(
        group: &Group<'_>,
        finding: Option<&Finding<'_>>,
        timer: Option<Timer>,
        names: &mut Names<'_>,
    ) -> Self {
        let all = || group.entries.iter();
        let shown = match finding {
            Some(finding) => Vec::from_iter(&finding.evidence),
            None => Vec::from_iter(all().filter(|line| group.role(line) == Role::Unexplained)),
        };
        let has_times = shown.first().is_none_or(|line| line.record_time.is_some());
        let is_timed = timer.is_some() || has_times && crate::timeline::span(&group.entries) > 0;
        let time = |line: &Entry<'_>| match is_timed {
            true => line.at,
            false => i64::try_from(line.id).unwrap_or_default() * 1_000,
        };
        // With a timer, the lines tell one expiry. Otherwise they span all repeats.
        let expiry = timer.map(|timer| timer.id);
        let last = shown.iter().rfind(|line| expiry.is_none_or(|id| id == line.id));
        let recovery = last.and_then(|last| recovery(group, last));
        let start = timer.map(|timer| timer.expired_at.saturating_sub_unsigned(timer.ms));
        let consequences = finding.iter().flat_map(|finding| &finding.consequences);
        let commits = consequences.filter(|line| FAILED_COMMITS.contains(&line.signal()));
        let (mut kinds, mut lines) = (BTreeSet::new(), Vec::new());
        let expired = last.filter(|_| timer.is_some());
        for line in expired.into_iter().chain(&shown).copied().chain(commits) {
            let is_within = Some(line.at) >= start && recovery.is_none_or(|end| line.id < end.id);
            if is_within && kinds.len() < KINDS_MAX && kinds.insert(meaning(line)) {
                lines.push(line);
            }
        }
        lines.extend(last.copied().into_iter().chain(recovery));
        lines.order_by_key(|line| line.id);
        lines.dedup_by(|next, line| meaning(next) == meaning(line) && next.at - line.at < 1_000);
        let signals = lines.iter().filter_map(|line| symptom(line)).into_set();
        let evidence = lines.into_iter().map(|line| {
            // The title of the cause would not tell its lines apart.
            let own = symptom(line).filter(|_| signals.len() > 1);
            let title = Message::new(keys::EVIDENCE_TITLE)
                .with("kind", own.unwrap_or_else(|| meaning(line)));
            let other = finding.map_or(keys::SECTION_UNEXPLAINED.into(), |one| {
                let [title, _] = Case::heading(one.case, one.cause);
                match one.confidence {
                    Confidence::High => title,
                    _ => Message::new(keys::EVIDENCE_SUGGESTS).with("cause", vec![title]),
                }
            });
            let title = title.with("other", vec![other]);
            (time(line), title, without_context(line, names))
        });
        let repeated = || finding.into_iter().flat_map(repeats);
        Self {
            group: group.id.map(str::to_owned),
            is_timed,
            evidence: evidence.collect(),
            lanes: lanes::of(group, time, expiry, names),
            count: repeated().map(|line| line.count).sum(),
            repeats: repeated().map(time).collect(),
            timer,
        }
    }

    /// From a report, which has joins and removals but neither partitions nor timers.
    #[must_use]
    pub fn of_timeline(timeline: &[TimelineEntry], diagnosis: &Diagnosis) -> Self {
        let mut events = Vec::from_iter(timeline.iter().chain(&diagnosis.events));
        events.retain(|event| {
            event.group_id == diagnosis.group_id || diagnosis.events.contains(event)
        });
        events.order_by_key(|event| (event.at, &event.line.file, event.line.line));
        events.dedup_by_key(|event| &event.line);
        let (mut all, mut lanes) = (Self::default(), BTreeMap::<_, Lane>::new());
        all.is_timed = events.first().map(|one| one.at) < events.last().map(|one| one.at);
        for (index, event) in (0..).zip(events) {
            let at = if all.is_timed { event.at } else { index * 1_000 };
            let state = match event.generation {
                Some(_) if event.consumer.is_none() => Some(State::Stable),
                Some(_) => Some(State::Member),
                None if event.role >= Role::Harmless => {
                    event.ends_membership.then_some(State::Left)
                }
                None if event.ends_membership => Some(State::Out),
                None => (event.role == Role::Cause).then_some(State::Failing),
            };
            let lane = lanes.entry((&event.consumer, event.writer)).or_default();
            (lane.name, lane.file) = (event.consumer.clone(), event.line.file.clone());
            lane.add(at, state, None);
            if diagnosis.evidence.contains(&event.line) {
                let title = diagnosis.cause.title();
                all.evidence.push((at, title, event.line.clone()));
            }
        }
        (all.group, all.lanes) = (diagnosis.group_id.clone(), lanes.into_values().collect());
        all
    }
}

/// The next line that shows the consumer as a member or, after a broker's line, the group as stable.
fn recovery<'g, 'a>(group: &'g Group<'a>, fault: &Entry<'_>) -> Option<&'g Entry<'a>> {
    let mut later = group.entries.iter().skip_while(|line| line.id <= fault.id);
    later.find(|line| {
        matches!(line.signal(), Signal::Joined | Signal::Stable)
            && shows_join(line, group)
            && (fault.is_from_broker() || is_same_consumer(line, fault))
    })
}

/// A line that a member logs at any time shows a join only in a new session or generation.
fn shows_join(line: &Entry<'_>, group: &Group<'_>) -> bool {
    if line.kind() != Some(Kind::Ongoing) {
        return line.kind() != Some(Kind::NewId);
    }
    let signals = [Signal::Started, Signal::SessionEnded, Signal::Stable];
    group.index.previous(&signals, line).is_some_and(|last| {
        let [old, new] = [&last, line].map(|line| line.number(Field::Generation));
        last.writer() == line.writer()
            && (last.signal() != Signal::Stable || old.is_some() && old < new)
    })
}

/// Whether every consumer in the evidence joined again. `None` if only brokers name one that did not, which may have been replaced.
pub(crate) fn has_recovered(finding: &Finding<'_>, group: &Group<'_>) -> Option<bool> {
    let mut last_joins = BTreeMap::new();
    let joins = [Signal::Added, Signal::Joined, Signal::Stable];
    let joins = joins.iter().flat_map(|signal| group.index.of(*signal));
    for join in joins.filter(|line| shows_join(line, group)) {
        for process in [None, (!join.is_from_broker()).then(|| join.process_key())] {
            for client in [None, join.client().or(join.member)] {
                let last = last_joins.entry((process, client)).or_insert(0);
                *last = join.id.max(*last);
            }
        }
    }
    let mut result = Some(!finding.evidence.is_empty());
    for line in &finding.evidence {
        let key = match line.is_from_broker() {
            true => (None, line.client().or(line.member)),
            false => (Some(line.process_key()), line.client()),
        };
        match last_joins.get(&key) {
            Some(id) if *id >= line.id => {}
            _ if line.is_from_broker() && line.member.is_some() => result = None,
            _ => return Some(false),
        }
    }
    result
}

/// One fault is often logged in several messages, so only the first counts.
pub(crate) fn repeats<'f, 'a>(finding: &'f Finding<'a>) -> impl Iterator<Item = &'f Entry<'a>> {
    let first = finding.evidence.first().map(|line| line.pattern.text);
    let lines = finding.evidence.iter();
    lines.filter(move |line| Some(line.pattern.text) == first)
}

/// The masked line, from the last bracket before its message.
fn without_context(entry: &Entry<'_>, names: &mut Names<'_>) -> Line {
    let mut line = names.line(entry);
    let mut parts = entry.pattern.text.split(['…', '{', '*']);
    let start = parts.find(|part| !part.is_empty());
    let context = start.and_then(|start| line.text.split_once(start)?.0.rfind(']'));
    if let Some(rest) = context.and_then(|end| line.text.get(end..)) {
        line.text = rest.trim_start_matches([']', ':', ' ']).to_owned();
    }
    line
}

/// What a line reports, if it can be one of several that show a cause.
fn symptom(line: &Entry<'_>) -> Option<&'static str> {
    Some(match line.signal() {
        Signal::TopicUnknown | Signal::TopicMissing => "notopic",
        Signal::TopicIdChanged => "topicid",
        Signal::LogTruncated => "truncated",
        Signal::OffsetOutOfRange => "outofrange",
        Signal::OffsetsExpired => "expired",
        Signal::GroupDeleted | Signal::DeletedOnRequest => "deleted",
        Signal::UnknownMember => "unknownmember",
        Signal::IllegalGeneration | Signal::EpochFenced => "generation",
        Signal::PartitionsLost => "lost",
        Signal::RecordFailed | Signal::Undeserializable => "record",
        Signal::RecordRetried | Signal::Seek => "retry",
        _ => return None,
    })
}

fn meaning(line: &Entry<'_>) -> &'static str {
    match line.signal() {
        Signal::PollTimeout => "poll",
        Signal::SessionExpired | Signal::HeartbeatTimeout => "session",
        signal if FAILED_COMMITS.contains(&signal) => "commit",
        Signal::CoordinatorFound => "found",
        Signal::Joined | Signal::Added => "joined",
        Signal::OffsetFound => "offset",
        Signal::NoOffset => "nooffset",
        Signal::PositionReset => "reset",
        Signal::Stable if line.is_from_broker() => "stable",
        _ => lanes::state(line, Role::Cause, None)
            .or_else(|| lanes::group_state(line))
            .map_or("", Into::into),
    }
}
