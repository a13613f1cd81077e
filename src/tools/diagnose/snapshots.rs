//! What volumes and admin tables add to logs: each group's coordinator, and whether it works.

use orrery_analysis::compose::Situation;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use orrery_analysis::detectors::of_snapshot;
use orrery_analysis::evidence::Snapshot;
use orrery_analysis::ignore::Ignore;
use orrery_analysis::problem::Problem;
use orrery_analysis::registry;
use orrery_analysis::tables::{self, Unchecked};
use orrery_analysis::volume::Volume;
use orrery_analysis::volume::report::{Analysis, Options, Status};
use orrery_input::copy::Extras;
use orrery_input::tables::{Location, TableError, Tables};
use orrery_measure::answer::Target;
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::finding::{Finding, Quote};

use super::names::Names;
use super::note::Note;
use super::{Confidence, Inputs, keys};
use crate::incident::{Case, Cause, Detail};
use crate::series;

#[derive(Clone)]
pub(super) struct VolumeState {
    file: u32,
    volume: Rc<Volume>,
    extras: Extras,
    target: Target,
    /// What `analyze` finds.
    situation: Situation,
    has_trouble: bool,
    is_healthy: bool,
    coordinators: BTreeMap<String, String>,
    /// The code and line of the finding for each group whose coordinator does not work.
    outages: BTreeMap<String, (&'static str, u32)>,
}

impl VolumeState {
    pub fn of(file: u32, volume: &Volume, extras: &Extras) -> Self {
        let options = Options { now: extras.time, ..Options::default() };
        let analysis = Analysis::of_copy(volume, extras, options).finish(volume);
        let situation = analysis.situation(volume);
        let report = analysis.into_report(volume);
        let mut outages = BTreeMap::new();
        let unserved =
            report.groups.iter().filter(|group| report.assignment_accepted && !group.served);
        outages
            .extend(unserved.map(|group| (group.group_id.clone(), ("coordinator-not-alive", 1))));
        let is_unready = |id: &str| extras.is_ready(id) == Some(false);
        let groups = report.groups.iter();
        let on_unready_brokers: BTreeSet<_> = groups
            .filter(|group| group.coordinator.as_deref().is_some_and(is_unready))
            .map(|group| &group.group_id)
            .into_set();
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
            volume: Rc::new(volume.clone()),
            extras: extras.clone(),
            situation,
            target: extras.target(),
            has_trouble: !matches!(report.verdict.status, Status::Healthy | Status::Incomplete)
                || volume.gaps().iter().any(|gap| gap.is_damage()),
            is_healthy: report.verdict.status == Status::Healthy,

            coordinators: report
                .groups
                .into_iter()
                .filter_map(|group| Some((group.group_id, group.coordinator?)))
                .into_map(),
            outages,
        }
    }

    fn snapshot(&self) -> Snapshot<'_> {
        Snapshot::of_volume(&self.volume, &self.extras)
    }

    fn outage(&self, group: &str) -> Option<Finding<'_>> {
        let &(code, line) = self.outages.get(group)?;
        let mut finding = match code {
            code if [registry::BROKER_STOPPED_COMMITTING.name, registry::BROKER_NOT_READY.name]
                .contains(&code) =>
            {
                Finding::new(
                    Cause::CoordinatorUnavailable,
                    Confidence::Medium,
                    keys::VOLUME_FROZEN,
                    Vec::new(),
                )
                .detailed(Detail::Unreachable)
            }
            _ => Finding::of_case(&Case::ASSIGNED_TO_DEAD_BROKER, Confidence::High, Vec::new()),
        };
        finding.quotes.push(Quote::Snapshot { file: self.file, line, code });
        Some(finding)
    }
}

pub(super) struct Snapshots<'a> {
    /// The last volume of each cluster. What only an earlier one shows has ended.
    volumes: Vec<&'a VolumeState>,
    /// What each snapshot has lost or made worse since the one before it.
    compared: Vec<Situation>,
    /// Their files are named by index.
    pub tables: Option<Tables>,
    extras: Extras,
    /// Why the tables, or the first part of them, could not be read.
    error: Option<TableError>,
    problems: Vec<Problem>,
    /// The index of the first file with a table.
    table_file: Option<u32>,
}

impl<'a> Snapshots<'a> {
    pub fn of(inputs: &'a Inputs) -> Self {
        let (texts, mut compared) = series::of_tables(inputs);
        let table_file = texts.first().and_then(|text| text.label.parse().ok());
        let (tables, extras, error) = match Tables::find_texts(texts) {
            Some(Ok((tables, extras))) => (Some(tables), extras, None),
            other => (None, Extras::default(), other.and_then(Result::err)),
        };
        let error = error.or_else(|| tables.as_ref()?.unread.first().cloned());
        let problems = tables
            .iter()
            .flat_map(|tables| {
                of_snapshot(Snapshot::of_tables(tables, &extras), &mut Ignore::default())
            })
            .collect();
        let mut volumes = Vec::new();
        for cluster in series::by_cluster(&inputs.volumes, VolumeState::snapshot) {
            let path = |one: &VolumeState| {
                inputs
                    .files
                    .get(usize_of(one.file))
                    .map(|file| file.name.clone())
                    .unwrap_or_default()
            };
            compared.extend(series::harms(&Vec::from_iter(
                cluster.iter().map(|one| (one.snapshot(), path(one))),
            )));
            volumes.extend(cluster.last());
        }
        Self { volumes, compared, tables, extras, error, problems, table_file }
    }

    /// The cluster that the manifests name, unless they differ, and the last volume that has an outage.
    pub fn target(&self, names: &Names<'_>) -> Target {
        let mut all = vec![self.extras.target()];
        all.extend(self.volumes.iter().map(|volume| volume.target.clone()));
        all.retain(|target| target.source.is_some() && !names.redacts);
        all.dedup();
        let failing = self.volumes.iter().rfind(|one| !one.outages.is_empty());
        let path = failing.map(|volume| names.file(volume.file));
        if let Some(compared) = self.compared.first().filter(|_| !names.redacts) {
            return compared.own.target.clone();
        }
        Target {
            paths: Vec::from_iter(path.filter(|_| !names.redacts)),
            asks_for_namespace: self.volumes.is_empty(),
            ..all.pop().filter(|_| all.is_empty()).unwrap_or_default()
        }
    }

    /// What `diff` and `analyze` find, if that is a harm. What `analyze` finds has the index of its file.
    pub fn situations(&self, names: &Names<'_>) -> Vec<(Option<u32>, Situation)> {
        let of_tables = self
            .tables
            .iter()
            .map(|tables| (self.table_file, series::of_copy(tables, &self.extras)));
        let of_volumes =
            self.volumes.iter().map(|volume| (Some(volume.file), volume.situation.clone()));
        let compared = self.compared.iter().map(|own| (None, own.clone()));
        let mut all = Vec::from_iter(compared.chain(of_volumes).chain(of_tables));
        all.retain(|(_, own)| own.problems.iter().any(|one| one.kind.matters()));
        // A table is read under the index of its file.
        for problem in all.iter_mut().flat_map(|(_, own)| &mut own.problems) {
            if let Ok(index) = problem.file.parse() {
                problem.file = names.file(index);
            }
        }
        for (file, own) in all.iter_mut().filter(|_| names.redacts) {
            let problems = own.problems.iter().map(|one| one.hidden(keys::HIDDEN)).collect();
            (*file, *own) = (
                None,
                Situation { problems, ..Situation::new(own.word, own.status, keys::HIDDEN) },
            );
        }
        all
    }

    /// The index under which [`Self::situations`] has the snapshot that this quotes.
    pub const fn file_of(&self, quote: &Quote<'_>) -> Option<u32> {
        match quote {
            Quote::Snapshot { file, .. } => Some(*file),
            Quote::Partition(..) => self.table_file,
            Quote::Setting(..) | Quote::Refused(..) => None,
        }
    }

    /// The groups that have an outage. `None` stands for those that the tables do not list.
    pub fn failing_groups(&self) -> impl Iterator<Item = Option<&str>> {
        let listed = self.table_outages().flat_map(|found| &found.groups);
        let named = self.volumes.iter().flat_map(|volume| volume.outages.keys()).chain(listed);
        let unlisted = self.table_outages().filter(|found| found.groups.is_empty());
        named.map(|group| Some(group.as_str())).chain(unlisted.map(|_| None))
    }

    fn table_outages(&self) -> impl Iterator<Item = &Problem> {
        self.problems.iter().filter(|found| {
            found.kind == registry::OFFSETS_PARTITION_OFFLINE
                || found.kind.is_like(registry::OFFSETS_BELOW_MIN_ISR)
        })
    }

    pub fn outages(&self, group: Option<&str>) -> Vec<Finding<'_>> {
        let partition =
            self.tables.as_ref().zip(group).map(|(tables, group)| tables.partition_of(group));
        let affecting = self.table_outages().filter(|found| {
            partition.map_or(found.groups.is_empty(), |partition| {
                found.partitions().contains(&partition)
            })
        });
        let in_volumes = self.volumes.iter().filter_map(|volume| volume.outage(group?));
        affecting
            .filter_map(|found| table_outage(found, self.tables.as_ref()?, partition))
            .chain(in_volumes)
            .collect()
    }

    pub fn coordinator(&self, group: &str) -> Option<String> {
        let in_volume =
            self.volumes.iter().rev().find_map(|volume| volume.coordinators.get(group).cloned());
        in_volume.or_else(|| Some(self.tables.as_ref()?.coordinator(group)?.to_string()))
    }

    /// Whether something is wrong or unreadable, even if it is not a known cause.
    pub fn has_trouble(&self) -> bool {
        self.error.is_some()
            || self.tables.as_ref().is_some_and(|tables| {
                !tables.failures.is_empty() || !tables.replaced_topics.is_empty()
            })
            || !self.problems.is_empty()
            || !self.compared.is_empty()
            || self.volumes.iter().any(|volume| volume.has_trouble)
    }

    /// What `analyze` concludes of tables without a problem, and the checks that they do not allow.
    pub fn table_verdict(&self, names: &Names<'_>) -> Option<(Message, Vec<Message>)> {
        let copy = (self.tables.as_ref()?, &self.extras);
        let redacted = names.redacts.then(|| Tables::redacted_copies([copy]));
        let (tables, extras) =
            redacted.as_ref().map_or(copy, |[(tables, extras)]| (tables, extras));
        let analysis = tables::Analysis::of_copy(tables, extras, &mut Ignore::default());
        let mut unchecked = analysis.unchecked().to_vec();
        // The notes already name a line that was not read.
        unchecked.retain(|check| !matches!(check, Unchecked::UnreadLine(_)));
        let places = unchecked.iter_mut().filter_map(Unchecked::location_mut);
        for at in places.filter(|_| !names.redacts) {
            at.file = names.file(file_of(at)).into();
        }
        let unchecked = unchecked.iter().map(Unchecked::message).collect();
        Some((analysis.situation().own.conclusion, unchecked))
    }

    pub fn shows_operation(&self) -> bool {
        self.volumes.iter().any(|volume| volume.is_healthy)
            || self
                .tables
                .iter()
                .flat_map(|tables| tables.groups.values())
                .any(|group| group.member_count() > Some(0))
    }

    pub fn notes(&self, names: &Names<'_>) -> Vec<Note> {
        let source = |at: &Location| names.source(file_of(at), at.line.into());
        // The messages of tables contain names.
        let detail = |message: &Message| {
            if names.redacts { Message::new(keys::HIDDEN) } else { message.clone() }
        };
        // One snapshot can look healthy after a loss.
        let sound = self
            .volumes
            .iter()
            .filter(|one| self.compared.is_empty() && one.situation.worst().is_none());
        let volumes = sound.map(|volume| Note::Volume {
            file: names.file(volume.file),
            verdict: volume.situation.own.conclusion.clone(),
        });
        let error = self.error.iter().map(|error| Note::UnreadTable {
            at: source(&error.at),
            reason: detail(&error.reason),
        });

        let hidden = (self.tables.as_ref())
            .and_then(|tables| tables::unseen::hidden_groups(tables, &self.extras));
        let hidden = hidden.map(Note::UncheckedInTables);
        volumes.chain(error).chain(hidden).collect()
    }
}

pub(super) fn file_of(at: &Location) -> u32 {
    at.file.parse().unwrap_or(0)
}

fn table_outage<'t>(
    found: &Problem,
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
    let mut finding =
        Finding::new(Cause::CoordinatorUnavailable, Confidence::High, summary, Vec::new());
    finding.quotes.push(Quote::Partition(row, topic.min_isr));
    Some(finding.detailed(detail))
}
