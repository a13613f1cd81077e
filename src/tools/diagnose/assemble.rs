//! Runs the rules on each group and collects what they found.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use orrery_input::log::{Fault, Field, GROUPS_MAX, Kind, Program, Setting, Signal, client_of};
use orrery_measure::answer::Costs;
use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::offsets_topic::{OFFSETS_PARTITIONS, partition_for};

use super::activity::{Activity, has_recovered};
use super::finding::{Finding, SKEW_MS};
use super::group::{Cluster, Group};
use super::names::Names;
use super::note::Note;
use super::remark_kind::{RemarkKind, Unexplained};
use super::snapshots::Snapshots;
use super::timeline::{self, Entry, Index};
use super::{
    Confidence, DiagnosedCause, Diagnosis, FileSummary, Inputs, Investigation, Options, Role,
    Status, TimelineEntry, facts, remarks, rules, timer,
};
use crate::incident::{Cause, about};
use crate::investigation::FailedRecord;
use crate::keys;
use crate::verdict::Doubt;

const LINES_MAX: usize = 8;
/// Further causes are drawn from the timeline.
const ACTIVITIES_MAX: usize = 20;
const TIMELINE_MAX: usize = 500;
/// The timeline folds repeats of a message that are at most this far apart.
const REPEAT_MS: i64 = 10_000;

type Groups<'a> = BTreeMap<Option<&'a str>, Group<'a>>;

pub(super) fn investigate(inputs: &Inputs, options: Options, is_drawn: bool) -> Investigation {
    let snapshots = Snapshots::of(inputs);
    let entries = timeline::merge(&inputs.store);
    let cluster = cluster(inputs, &entries);
    let groups = judged(inputs, &entries, &cluster, &snapshots);

    // Pseudonyms are numbered in the order in which the names are written.
    let names = &mut Names::new(&inputs.files, options.redact);
    let mut notes = snapshots.notes(names);
    let findings = ranked(&groups);
    let causes = causes(&findings, &cluster, &snapshots, names);
    // The first cause is the one that an answer begins with.
    let mut both = Vec::from_iter(findings.into_iter().zip(causes));
    both.order_by_key(|(_, found)| found.urgency());
    let (findings, causes): (Vec<_>, Vec<_>) = both.into_iter().unzip();
    let mut remarks = remarks::of_groups(groups.values(), Role::Unexplained, names);
    let unknown = inputs.store.unknown_lines();
    remarks.extend(remarks::of_tallies(unknown, RemarkKind::Unknown, names));
    remarks.extend(remarks::of_groups(groups.values(), Role::Harmless, names));
    let of_clients = entries.iter().filter(|entry| !entry.is_from_broker());
    let mut clients = of_clients.filter_map(|entry| entry.client);
    let mut investigation = Investigation {
        client: clients.next().filter(|first| clients.all(|other| other == *first)),
        longest_wait_ms: groups.values().fold(0, |ms, group| ms.max(group.longest_wait_ms)),
        status: Status::Unrecognized,
        summary: keys::HEADLINE_UNRECOGNIZED.into(),
        doubt: None,
        causes,
        activities: Vec::new(),
        remarks,
        doubts: Vec::new(),
        seen: Costs::default(),
        target: snapshots.target(names),
        snapshots: snapshots.situations(names),
        groups: groups.keys().filter_map(|id| names.optional(Field::Group, *id)).collect(),
        files: (0..)
            .zip(&inputs.files)
            .map(|(index, file)| FileSummary {
                name: names.file(index),
                unknown: file.unknown + lasting_lines(inputs, index),
                ..file.clone()
            })
            .collect(),
        timeline: folded_timeline(&groups, names, &mut notes),
        notes,
    };
    if is_drawn {
        let drawn = findings.iter().zip(&investigation.causes);
        for ((group, finding), found) in drawn.take(ACTIVITIES_MAX) {
            let activity = Activity::of(group, Some(finding), found.timer, names);
            investigation.activities.push(activity);
        }
        let others = groups.values().filter(|_| findings.is_empty());
        let group = others.max_by_key(|group| {
            let mut roles = group.remarks.keys().map(|(kind, ..)| kind.role());
            let has_symptom = roles.any(|role| role == Role::Unexplained);
            (has_symptom, group.id.is_some(), group.entries.len())
        });
        let activity = group.map(|group| Activity::of(group, None, None, names));
        investigation.activities.extend(activity);
    }
    investigation.conclude(&inputs.store, &entries, &snapshots, names);

    // Lines that are normal if they stop may be all that the user has given.
    if investigation.doubt == Some(Doubt::TooLittle) {
        let passing = remarks::of_tallies(inputs.store.passing_lines(), RemarkKind::Passing, names);
        investigation.remarks.extend(passing);
    }
    let others = inputs.store.foreign_lines().filter(|tally| {
        let file = inputs.files.get(usize_of(tally.example.file));
        file.is_some_and(|file| file.kind.may_be_quoted())
    });
    let others = remarks::of_tallies(others, RemarkKind::Foreign, names);
    if !others.is_empty() {
        investigation.notes.push(Note::ForeignLines(inputs.foreign_lines));
    }
    investigation.remarks.extend(others);
    for ((group, finding), found) in findings.iter().zip(&mut investigation.causes) {
        let affected = finding.affected(found.timer.map(|timer| timer.id), &group.entries);
        found.affected = affected.map(|(id, others)| (names.value(Field::Member, id), others));
    }
    investigation
}

/// The groups after the rules have judged their lines.
pub(super) fn judged<'a>(
    inputs: &'a Inputs,
    entries: &[Entry<'a>],
    cluster: &Cluster<'a>,
    snapshots: &'a Snapshots<'_>,
) -> Groups<'a> {
    let mut groups = split(inputs, entries, snapshots);
    share_partition_faults(&mut groups, cluster);
    for (id, group) in &mut groups {
        group.id = *id;
        group.index = Index::new(group.entries.iter().copied());
        rules::apply(group, cluster);
        for finding in snapshots.outages(*id) {
            group.report(finding);
        }
    }
    drop_repeats_without_group(&mut groups);
    if let Some(finding) = rules::refused_values(&inputs.refused_values) {
        groups.entry(None).or_default().report(finding);
    }
    groups
}

/// The lines of a template count for the file that has the first of them.
fn lasting_lines(inputs: &Inputs, file: u32) -> u64 {
    let tallies = inputs.store.lasting_lines().filter(|tally| tally.example.file == file);
    tallies.map(|tally| tally.count).sum()
}

pub(super) fn cluster<'a>(inputs: &'a Inputs, entries: &[Entry<'a>]) -> Cluster<'a> {
    let mut settings = BTreeMap::new();
    for block in inputs.store.settings() {
        for key in block.lines.keys() {
            settings.entry(*key).or_insert(block);
        }
    }
    Cluster {
        index: Index::new(
            entries.iter().filter(|entry| entry.group.is_none() && entry.is_from_broker()).copied(),
        ),
        settings,
        offset_keepers: &inputs.offset_keepers,
        last_times: &inputs.last_times,
        outages: outages(inputs, entries),
        joins: Index::new(
            entries
                .iter()
                .filter(|entry| {
                    !entry.is_from_broker()
                        && matches!(entry.signal(), Signal::Joined | Signal::Stable)
                })
                .copied(),
        ),
        last_join: entries
            .iter()
            .rfind(|entry| matches!(entry.signal(), Signal::Joined | Signal::Stable))
            .map(|entry| entry.at),
        end: entries.last().map_or(0, |entry| entry.at),
        is_kaas: !inputs.volumes.is_empty()
            || entries.iter().any(|entry| entry.program == Program::Kaas),
    }
}

/// A line without a time may belong to any time.
fn outages(inputs: &Inputs, entries: &[Entry<'_>]) -> BTreeMap<u32, [i64; 2]> {
    let judged = entries.iter().map(|entry| (entry.event, entry.record_time.map(|time| [time; 2])));
    let others = inputs.store.foreign_lines().map(|tally| (&tally.example, tally.span));
    let mut outages = BTreeMap::new();
    for (line, span) in judged.chain(others) {
        if line.fault == Some(Fault::Outage) {
            let [from, to] = span.map_or([i64::MIN, i64::MAX], |span| span.map(|time| time.ms));
            let [first, last] = outages.entry(line.file).or_insert([from, to]);
            (*first, *last) = (from.min(*first), to.max(*last));
        }
    }
    outages
}

fn split<'a>(
    inputs: &'a Inputs,
    entries: &[Entry<'a>],
    snapshots: &'a Snapshots<'_>,
) -> Groups<'a> {
    let mut groups = Groups::new();
    for entry in entries {
        groups.entry(entry.group).or_default().entries.push(*entry);
    }
    let named: Vec<_> = groups.keys().flatten().copied().take(2).collect();
    let only_group = named.first().copied().filter(|_| named.len() == 1);
    for settings in inputs.store.settings().filter(|settings| settings.is_of_consumer()) {
        let id = settings.get(Setting::Group).or(only_group.filter(|_| !settings.is_dump));
        groups.entry(id).or_default().settings.push(settings);
    }
    for id in snapshots.failing_groups().take(GROUPS_MAX) {
        groups.entry(id).or_default();
    }
    groups
}

/// Gives each group the first and last faults of its offsets partition.
fn share_partition_faults<'a>(groups: &mut Groups<'a>, cluster: &Cluster<'a>) {
    let count = cluster
        .number(Setting::OffsetsPartitions)
        .and_then(NonZeroU32::new)
        .unwrap_or(OFFSETS_PARTITIONS);
    let mut faults = BTreeMap::<_, Vec<Entry<'a>>>::new();
    let unnamed = groups.get(&None).into_iter().flat_map(|group| &group.entries);
    for fault in unnamed.filter(|entry| rules::is_partition_fault(entry)) {
        let kept = faults.entry(fault.number(Field::Partition)).or_default();
        kept.truncate(LINES_MAX - 1);
        kept.push(*fault);
    }
    for (id, group) in groups {
        let logged = group
            .entries
            .iter()
            .filter(|entry| entry.is_from_broker())
            .find_map(|entry| entry.number(Field::Partition));
        if let Some(faults) =
            id.and_then(|id| faults.get(&logged.or(Some(partition_for(id, count).into()))))
        {
            group.entries.extend(faults);
            group.entries.order_by_key(|entry| entry.id);
        }
    }
}

/// A fault of a broker needs no entry of its own once it is reported for a named group.
fn drop_repeats_without_group(groups: &mut Groups<'_>) {
    let named =
        groups.values().filter(|group| group.id.is_some()).flat_map(|group| &group.findings);
    let causes: BTreeSet<_> = named
        .filter(|finding| finding.affects_whole_group())
        .map(|finding| finding.cause)
        .into_set();
    let starts: Vec<_> = groups
        .values()
        .filter(|group| group.id.is_some())
        .flat_map(|group| &group.findings)
        .filter_map(|finding| Some((finding.cause, *finding.evidence.last()?)))
        .collect();
    // An exception that ends the application repeats the error that the client has just logged.
    let is_repeat = |finding: &Finding<'_>| {
        finding.evidence.iter().all(|line| {
            starts.iter().any(|(cause, last)| {
                *cause == finding.cause
                    && line.follows_within(last, SKEW_MS)
                    && last.follows_within(line, SKEW_MS)
            })
        }) && !finding.evidence.is_empty()
    };
    let Some(unnamed) = groups.get_mut(&None) else {
        return;
    };
    unnamed.findings.retain(|finding| !causes.contains(&finding.cause) && !is_repeat(finding));
    if causes.contains(&Cause::CoordinatorMoved) {
        unnamed.withdraw(Unexplained::BrokerLost, Signal::BrokerSetChanged);
    }
}

fn occurrences(finding: &Finding<'_>) -> u64 {
    finding.evidence.iter().map(|entry| entry.count).sum::<u64>() + u64_of(finding.quotes.len())
}

fn ranked<'g, 'a>(groups: &'g Groups<'a>) -> Vec<(&'g Group<'a>, &'g Finding<'a>)> {
    let mut findings: Vec<_> = groups
        .values()
        .flat_map(|group| group.findings.iter().map(move |finding| (group, finding)))
        .collect();
    findings.order_by_cached_key(|(group, finding)| {
        (finding.rank(), group.id.is_none(), Reverse(occurrences(finding)))
    });
    findings
}

fn causes<'a>(
    findings: &[(&Group<'a>, &Finding<'a>)],
    cluster: &Cluster<'a>,
    snapshots: &Snapshots<'_>,
    names: &mut Names<'_>,
) -> Vec<DiagnosedCause> {
    let target = snapshots.target(names);
    let diagnosed = |(group, finding): (&Group<'a>, &Finding<'a>)| {
        let member = names.optional(Field::Member, finding.member());
        let events: Vec<_> = select(&finding.evidence, LINES_MAX)
            .map(|entry| timeline_entry(Role::Cause, entry, names))
            .collect();
        let mut evidence: Vec<_> = events.iter().map(|event| event.line.clone()).collect();
        evidence.extend(finding.quotes.iter().take(LINES_MAX).map(|quote| names.quote(*quote)));
        let (reset_topic, reset_partitions) = finding.lost_positions().unzip();
        let mut facts = facts::collect(finding, reset_topic, group, cluster, names);
        facts.members = facts
            .members
            .or_else(|| snapshots.tables.as_ref()?.groups.get(group.id?)?.member_count());
        let diagnosis = Diagnosis {
            group_id: names.optional(Field::Group, group.id),
            cause: finding.cause,
            member,
            confidence: finding.confidence,
            summary: finding.summary.clone(),
            occurrences: occurrences(finding),
            evidence,
            events,
            consequences: select(&finding.consequences, 1).map(|entry| names.line(entry)).collect(),
            fetch: (finding.confidence != Confidence::High).then(|| {
                match finding.case.and_then(|case| case.confirmation) {
                    Some(key) => about(key, &facts, &target),
                    None => finding.cause.confirmation_for(&facts, &target),
                }
            }),
            coordinator: group
                .id
                .and_then(|id| snapshots.coordinator(id))
                .map(|id| names.name("broker", &id)),
            facts,
        };
        DiagnosedCause {
            timer: timer::of(finding, group, &diagnosis.facts),
            affected: None,
            controller: controller_of(finding, cluster).filter(|_| !names.redacts),
            has_recovered: has_recovered(finding, group),
            is_redacted: names.redacts,
            volume: finding.quotes.iter().find_map(|quote| snapshots.file_of(quote)),
            failed_record: finding.failed_record().and_then(|(topic, partition, offset)| {
                Some(FailedRecord {
                    topic: names.optional(Field::Topic, Some(topic))?,
                    partition,
                    offset,
                })
            }),
            setting: (finding.evidence.iter())
                .find_map(|line| line.get(Field::Setting).map(str::to_owned))
                .filter(|_| !names.redacts),
            target: target.clone(),
            diagnosis,
            case: finding.case,
            rivals: finding.rivals,
            reset_partitions: reset_partitions.unwrap_or_default(),
        }
    };
    findings.iter().copied().map(diagnosed).collect()
}

/// A broker of kaas logs its own id when it takes the Lease.
fn controller_of(finding: &Finding<'_>, cluster: &Cluster<'_>) -> Option<String> {
    let last = finding.case.and(finding.evidence.last())?;
    let mut routine = cluster.index.of(Signal::Routine).iter();
    let elected = routine.rfind(|line| {
        line.kind() == Some(Kind::Elected)
            && line.id < last.id
            && line.process_key() == last.process_key()
    })?;
    Some(format!("kaas-{}", elected.number(Field::Node)?))
}

/// Up to [`LINES_MAX`] lines, with at most `repeats` of one message. Different messages take precedence.
fn select<'e, 'a>(entries: &'e [Entry<'a>], repeats: usize) -> impl Iterator<Item = &'e Entry<'a>> {
    let mut seen = BTreeMap::new();
    let numbered = entries.iter().map(|entry| {
        (*seen.entry(entry.pattern.text).and_modify(|count| *count += 1).or_insert(0), entry)
    });
    let mut selected: Vec<_> = numbered.filter(|(repeat, _)| *repeat < repeats).collect();
    selected.order_by_key(|(repeat, entry)| (*repeat, entry.id));
    selected.truncate(LINES_MAX);
    selected.order_by_key(|(_, entry)| entry.id);
    selected.into_iter().map(|(_, entry)| entry)
}

fn folded_timeline(
    groups: &Groups<'_>,
    names: &mut Names<'_>,
    notes: &mut Vec<Note>,
) -> Vec<TimelineEntry> {
    let mut rows: Vec<_> = groups.values().flat_map(fold).collect();
    if rows.len() > TIMELINE_MAX {
        notes.push(Note::TimelineCut { shown: u64_of(TIMELINE_MAX), events: u64_of(rows.len()) });
        rows.order_by_key(|(role, entry)| (*role, entry.id));
        rows.truncate(TIMELINE_MAX);
    }
    rows.order_by_key(|(_, entry)| entry.id);
    rows.iter().map(|(role, entry)| timeline_entry(*role, entry, names)).collect()
}

fn timeline_entry(role: Role, entry: &Entry<'_>, names: &mut Names<'_>) -> TimelineEntry {
    TimelineEntry {
        group_id: names.optional(Field::Group, entry.group),
        role,
        count: entry.count,
        consumer: consumer(entry, names),
        writer: (!entry.is_from_broker()).then_some(entry.process_key()),
        generation: entry
            .number(Field::Generation)
            .filter(|_| matches!(entry.signal(), Signal::Joined | Signal::Stable)),
        ends_membership: entry.signal().ends_membership()
            && (entry.member.is_some() || !entry.is_from_broker()),
        at: entry.at,
        line: names.line(entry),
    }
}

/// A client id, or else a member id.
fn consumer(entry: &Entry<'_>, names: &mut Names<'_>) -> Option<String> {
    let client = entry.get(Field::Client);
    let name = client.or_else(|| client_of(entry.member?)).or(entry.member);
    names.optional(Field::Member, name).or_else(|| (!entry.is_from_broker()).then(String::new))
}

/// The group's events without details of normal operation, and with repeats added to the first.
fn fold<'a>(group: &Group<'a>) -> Vec<(Role, Entry<'a>)> {
    let mut rows: Vec<(Role, Entry<'a>)> = Vec::new();
    let mut latest = BTreeMap::new();
    for entry in &group.entries {
        let role = group.role(entry);
        if role == Role::Context
            && matches!(
                entry.signal(),
                Signal::Routine
                    | Signal::TopologyReady
                    | Signal::Revoking
                    | Signal::Stopping
                    | Signal::Started
                    | Signal::Seek
                    | Signal::Joining
                    | Signal::TopicIdChanged
                    | Signal::ManualAssignment
                    | Signal::PositionReset
                    | Signal::OffsetFound
                    | Signal::PartitionLoaded
            )
        {
            continue;
        }
        let key = (
            entry.pattern.text,
            role,
            entry.writer(),
            entry.member,
            entry.node(),
            entry.get(Field::Generation),
        );
        let repeated = latest.get(&key).filter(|(_, at)| entry.at - at <= REPEAT_MS);
        let index = repeated.map_or(rows.len(), |(index, _)| *index);
        match rows.get_mut(index) {
            Some((_, first)) => first.count += entry.count,
            None => rows.push((role, Entry { group: group.id, ..*entry })),
        }
        latest.insert(key, (index, entry.at));
    }
    rows
}
