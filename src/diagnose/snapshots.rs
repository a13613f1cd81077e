//! What volumes and admin tables add to logs: each group's coordinator, and whether it works.

use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::answer::{Answer, Target};
use orrery_analysis::ignore::Ignore;
use orrery_analysis::registry;
use orrery_analysis::tables::{self, Unchecked};
use orrery_analysis::volume::report::{Analysis, Options, Status};
use orrery_analysis::volume::{self, Severity, Volume};
use orrery_input::copy::Extras;
use orrery_input::tables::{Location, TableError, Tables};
use orrery_model::base::messages::Message;

use super::finding::{Finding, Quote};
use super::headline::Headline;
use super::names::Names;
use super::note::Note;
use super::{Confidence, Inputs, keys};
use crate::incident::{Case, Cause, Detail};

#[derive(Clone)]
pub(super) struct VolumeState {
    file: u32,
    target: Target,
    headline: Message,
    /// The answer of `analyze`.
    answer: Answer,
    has_trouble: bool,
    is_healthy: bool,
    coordinators: BTreeMap<String, String>,
    /// The code and line of the finding for each group whose coordinator does not work.
    outages: BTreeMap<String, (&'static str, u32)>,
}

const FROZEN: &str = "broker-stopped-committing";

impl VolumeState {
    pub fn of(file: u32, volume: &Volume, extras: &Extras) -> Self {
        let options = Options {
            now: extras.time,
            ..Options::default()
        };
        let analysis = Analysis::of_copy(volume, extras, options).finish(volume);
        let answer = analysis.draft(volume, None).finish().answer;
        let report = analysis.into_report(volume);
        let mut outages = BTreeMap::new();
        let unserved = report
            .groups
            .iter()
            .filter(|group| report.assignment_accepted && !group.served);
        outages
            .extend(unserved.map(|group| (group.group_id.clone(), ("coordinator-not-alive", 1))));
        let is_unready = |id: &str| extras.is_ready(id) == Some(false);
        let groups = report.groups.iter();
        let on_unready_brokers: BTreeSet<_> = groups
            .filter(|group| group.coordinator.as_deref().is_some_and(is_unready))
            .map(|group| &group.group_id)
            .collect();
        for finding in report.findings.iter().filter(|finding| {
            finding.kind.suspects_freeze() || finding.kind == registry::ENTRY_NAMES_DEAD_BROKER
        }) {
            let place = (finding.code(), finding.at.map_or(1, |at| at.line));
            // A broker that is not Ready also stops groups that it does not coordinate.
            let is_coordinated = |id: &&String| {
                finding.kind != registry::BROKER_NOT_READY || on_unready_brokers.contains(id)
            };
            let groups = finding.groups.iter().filter(is_coordinated);
            outages.extend(groups.map(|group| (group.clone(), place)));
        }
        Self {
            file,
            answer,
            target: Target::of(extras),
            has_trouble: !matches!(report.verdict.status, Status::Healthy | Status::Incomplete)
                || volume.gaps().iter().any(|gap| gap.is_damage()),
            is_healthy: report.verdict.status == Status::Healthy,
            headline: report.verdict.headline,
            coordinators: report
                .groups
                .into_iter()
                .filter_map(|group| Some((group.group_id, group.coordinator?)))
                .collect(),
            outages,
        }
    }

    fn outage(&self, group: &str) -> Option<Finding<'_>> {
        let &(code, line) = self.outages.get(group)?;
        let mut finding = match code {
            FROZEN => Finding::new(
                Cause::CoordinatorUnavailable,
                Confidence::Medium,
                keys::VOLUME_FROZEN,
                Vec::new(),
            )
            .detailed(Detail::Unreachable),
            _ => Finding::of_case(&Case::ASSIGNED_TO_DEAD_BROKER, Confidence::High, Vec::new()),
        };
        finding.quotes.push(Quote::Snapshot {
            file: self.file,
            line,
            code,
        });
        Some(finding)
    }
}

pub(super) struct Snapshots<'a> {
    volumes: &'a [VolumeState],
    /// Their files are named by index.
    pub tables: Option<Tables>,
    extras: Extras,
    /// Why the tables, or the first part of them, could not be read.
    error: Option<TableError>,
    findings: Vec<volume::Problem>,
}

impl<'a> Snapshots<'a> {
    pub fn of(inputs: &'a Inputs) -> Self {
        let (tables, extras, error) = match Tables::find_texts(inputs.tables.clone()) {
            Some(Ok((tables, extras))) => (Some(tables), extras, None),
            other => (None, Extras::default(), other.and_then(Result::err)),
        };
        let error = error.or_else(|| tables.as_ref()?.unread.first().cloned());
        let findings = tables.as_ref().map(tables::findings).unwrap_or_default();
        Self {
            volumes: &inputs.volumes,
            tables,
            extras,
            error,
            findings,
        }
    }

    /// The cluster that the manifests name, unless they differ, and the last volume that has an outage.
    pub fn target(&self, names: &Names<'_>) -> Target {
        let mut all = vec![Target::of(&self.extras)];
        all.extend(self.volumes.iter().map(|volume| volume.target.clone()));
        all.retain(|target| target.source.is_some() && !names.redacts);
        all.dedup();
        let failing = self.volumes.iter().rfind(|one| !one.outages.is_empty());
        let path = failing.map(|volume| names.file(volume.file));
        Target {
            paths: Vec::from_iter(path.filter(|_| !names.redacts)),
            ..all.pop().filter(|_| all.is_empty()).unwrap_or_default()
        }
    }

    /// The answers of `analyze` for the volumes that have a harm, by the index of their file.
    pub fn volume_answers(&self) -> BTreeMap<u32, Answer> {
        let harmed = self
            .volumes
            .iter()
            .filter(|volume| !volume.answer.harms.is_empty());
        harmed
            .map(|volume| (volume.file, volume.answer.clone()))
            .collect()
    }

    /// The groups that have an outage. `None` stands for those that the tables do not list.
    pub fn failing_groups(&self) -> impl Iterator<Item = Option<&str>> {
        let listed = self.table_outages().flat_map(|found| &found.groups);
        let named = self
            .volumes
            .iter()
            .flat_map(|volume| volume.outages.keys())
            .chain(listed);
        let unlisted = self.table_outages().filter(|found| found.groups.is_empty());
        named
            .map(|group| Some(group.as_str()))
            .chain(unlisted.map(|_| None))
    }

    fn table_outages(&self) -> impl Iterator<Item = &volume::Problem> {
        self.findings.iter().filter(|found| {
            found.kind == registry::OFFSETS_PARTITION_OFFLINE
                || found.kind.is_like(registry::OFFSETS_BELOW_MIN_ISR)
        })
    }

    pub fn outages(&self, group: Option<&str>) -> Vec<Finding<'_>> {
        let partition = self
            .tables
            .as_ref()
            .zip(group)
            .map(|(tables, group)| tables.partition_of(group));
        let affecting = self.table_outages().filter(|found| {
            partition.map_or(found.groups.is_empty(), |partition| {
                found.partitions().contains(&partition)
            })
        });
        let in_volumes = self
            .volumes
            .iter()
            .filter_map(|volume| volume.outage(group?));
        affecting
            .filter_map(|found| table_outage(found, self.tables.as_ref()?, partition))
            .chain(in_volumes)
            .collect()
    }

    pub fn coordinator(&self, group: &str) -> Option<String> {
        let in_volume = self
            .volumes
            .iter()
            .rev()
            .find_map(|volume| volume.coordinators.get(group).cloned());
        in_volume.or_else(|| Some(self.tables.as_ref()?.coordinator(group)?.to_string()))
    }

    /// Whether something is wrong or unreadable, even if it is not a known cause.
    pub fn has_trouble(&self) -> bool {
        self.error.is_some()
            || self.tables.as_ref().is_some_and(|tables| {
                tables::has_lag(tables)
                    || tables::lacks_replicas(tables, &self.extras)
                    || !tables.failures.is_empty()
                    || tables.replaced_topic.is_some()
            })
            || self.warnings().next().is_some()
            || self.volumes.iter().any(|volume| volume.has_trouble)
    }

    /// The headline that `analyze` gives the tables, and the checks that they do not allow.
    pub fn table_verdict(&self, names: &Names<'_>) -> Option<(Headline, Vec<Message>)> {
        let copy = (self.tables.as_ref()?, &self.extras);
        let redacted = names.redacts.then(|| Tables::redacted_copies([copy]));
        let (tables, extras) = redacted
            .as_ref()
            .map_or(copy, |[(tables, extras)]| (tables, extras));
        let analysis = tables::Analysis::of_copy(tables, extras, &mut Ignore::default());
        let mut unchecked = analysis.unchecked().to_vec();
        // The notes already name a line that was not read.
        unchecked.retain(|check| !matches!(check, Unchecked::UnreadLine(_)));
        let places = unchecked.iter_mut().filter_map(Unchecked::location_mut);
        for at in places.filter(|_| !names.redacts) {
            at.file = names.file(file_of(at)).into();
        }
        let unchecked = unchecked.iter().map(Unchecked::message).collect();
        let answer = Box::new(analysis.draft().finish().answer);
        let verdict = analysis.report.verdict.headline;
        Some((Headline::Tables { verdict, answer }, unchecked))
    }

    pub fn shows_operation(&self) -> bool {
        self.volumes.iter().any(|volume| volume.is_healthy)
            || self
                .tables
                .iter()
                .flat_map(|tables| tables.groups.values())
                .any(|group| group.member_count() > Some(0))
    }

    fn warnings(&self) -> impl Iterator<Item = &volume::Problem> {
        self.findings
            .iter()
            .filter(|found| found.kind.severity != Severity::Info)
    }

    /// The missing replicas of topics other than `__consumer_offsets`.
    fn topic_findings(&self) -> Vec<volume::Problem> {
        let degraded = self.tables.iter();
        let degraded = degraded.filter(|tables| tables::lacks_replicas(tables, &self.extras));
        let analyze =
            |tables| tables::Analysis::of_copy(tables, &self.extras, &mut Ignore::default());
        let kinds = [
            registry::PARTITION_OFFLINE,
            registry::BELOW_MIN_ISR,
            registry::UNDER_REPLICATED,
        ];
        let findings = degraded.flat_map(|tables| analyze(tables).report.findings);
        findings.filter(|one| kinds.contains(&one.kind)).collect()
    }

    pub fn notes(&self, names: &Names<'_>) -> Vec<Note> {
        let source = |at: &Location| names.source(file_of(at), at.line.into());
        // The messages of tables contain names.
        let detail = |message: &Message| {
            if names.redacts {
                Message::new(keys::HIDDEN)
            } else {
                message.clone()
            }
        };
        let volumes = self.volumes.iter().map(|volume| Note::Volume {
            file: names.file(volume.file),
            verdict: volume.headline.clone(),
        });
        let error = self.error.iter().map(|error| Note::UnreadTable {
            at: source(&error.at),
            reason: detail(&error.reason),
        });
        let of_topics = self.topic_findings();
        let findings = of_topics.iter().chain(self.warnings());
        let findings = findings.map(|found| Note::TableFinding {
            at: source(&found.location()),
            code: found.kind.name,
            finding: detail(&found.message),
        });
        let has_lag = self.tables.as_ref().is_some_and(tables::has_lag);
        let lag = has_lag.then_some(Note::TableLag);
        let hidden = (self.tables.as_ref())
            .and_then(|tables| tables::unseen::hidden_groups(tables, &self.extras));
        let hidden = hidden.map(Note::UncheckedInTables);
        volumes
            .chain(error)
            .chain(findings)
            .chain(lag)
            .chain(hidden)
            .collect()
    }
}

pub(super) fn file_of(at: &Location) -> u32 {
    at.file.parse().unwrap_or(0)
}

fn table_outage<'t>(
    found: &volume::Problem,
    tables: &'t Tables,
    partition: Option<u32>,
) -> Option<Finding<'t>> {
    let topic = tables.offsets_topic.as_ref()?;
    let index = partition.or(found.partitions().first().copied())?;
    let row = topic.partitions.iter().find(|row| row.index == index)?;
    let (summary, detail) = if found.kind.is_like(registry::OFFSETS_BELOW_MIN_ISR) {
        (keys::TABLE_BELOW_MIN_ISR, Some(Detail::BelowMinIsr))
    } else {
        (keys::TABLE_OFFLINE, None)
    };
    let mut finding = Finding::new(
        Cause::CoordinatorUnavailable,
        Confidence::High,
        summary,
        Vec::new(),
    );
    finding.quotes.push(Quote::Partition(row, topic.min_isr));
    Some(finding.detailed(detail))
}
