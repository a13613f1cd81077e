//! Finds the partitions that are offline, below `min.insync.replicas` or under-replicated.

use std::collections::BTreeSet;

use orrery_input::tables::{Location, OffsetsPartition, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};

use super::Input;
use crate::evidence::replicas::{Partition, Replicas, State, last_in_sync, missing, readers};
use crate::ignore::{Field, Ignore, Subject};
use crate::keys;
use crate::problem::Problem;
use crate::registry::{self, Kind};
use crate::wording::{listed, listed_partitions};

/// One finding for all offsets partitions with the same problem.
pub fn of_offsets(Input { judged: tables, .. }: Input<'_>, _: &mut Ignore) -> Vec<Problem> {
    let rows = tables.partitions().iter();
    let problems = grouped(rows.filter_map(|row| Some((PartitionProblem::of(row)?, row))));
    problems
        .iter()
        .filter_map(|(problem, rows)| partition_finding(tables, *problem, rows))
        .collect()
}

/// The findings about the remaining partitions, without those that are exempt.
pub fn of_topics(
    Input { judged: tables, replicas, .. }: Input<'_>,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let is_reported = |partition: &Partition| {
        let offsets = tables.offsets_topic.as_ref().filter(|_| partition.holds_offsets());
        let described = offsets.and_then(|topic| topic.partition(partition.row.index));
        described.is_some_and(|row| row.is_unwritable() || missing(row).next().is_some())
    };
    let partitions = replicas.partitions.iter().filter(|one| !is_reported(one));
    let kind_of = |row: &OffsetsPartition| match State::of(row) {
        Some(State::BelowMinIsr) => Some(registry::BELOW_MIN_ISR),
        Some(_) => Some(registry::PARTITION_OFFLINE),
        None => row.is_unwritable().then_some(registry::TOO_FEW_REPLICAS),
    };
    let kinds = [registry::PARTITION_OFFLINE, registry::BELOW_MIN_ISR, registry::TOO_FEW_REPLICAS];
    let found = kinds.map(|kind| {
        let own = partitions.clone().filter(|one| kind_of(&one.row) == Some(kind));
        unavailable(tables, kind, own.collect(), ignore)
    });
    found
        .into_iter()
        .flatten()
        .chain(under_replicated(partitions, replicas, ignore))
        .chain(reassignment(replicas, ignore))
        .collect()
}

/// The partitions that are being reassigned, without those that are exempt.
fn reassignment(replicas: &Replicas, ignore: &mut Ignore) -> Option<Problem> {
    let kind = registry::REASSIGNMENT_RUNNING;
    let subject = |one: &Partition| Subject::partition(&one.topic, one.row.index).of_kind(kind);
    let all = replicas.partitions.iter();
    let moving = Vec::from_iter(
        all.filter(|one| one.is_being_reassigned() && !ignore.exempt(&subject(one))),
    );
    let roles = moving.iter().flat_map(|one| &one.roles);
    let targets = roles.flat_map(|roles| &roles.adding).into_set();
    let finding = Problem::in_tables(kind, &moving.first()?.row.at)
        .with("items", listed_partitions(moving.iter().map(|one| one.place())))
        .with("count", u32_of(targets.len()))
        .with("brokers", listed(targets));
    Some(finding.in_parts(moving.into_iter().map(subject)))
}

/// The missing replicas that would have to be exempt for a restart to begin.
pub fn holds(problems: &[Problem], ignore: &mut Ignore) -> Vec<Subject> {
    let subjects =
        problems.iter().filter(|one| one.kind.lacks_replicas()).flat_map(Problem::subjects);
    subjects.filter(|one| !ignore.exempt(one)).collect()
}

/// Like [`holds`], with a subject for each partition. The finding about replicas has only one for each topic and broker.
pub fn failing(holds: &[Subject], replicas: &Replicas) -> Vec<Subject> {
    let (mut all, of_topics): (BTreeSet<_>, BTreeSet<_>) =
        holds.iter().cloned().partition(|subject| subject.partition_number().is_some());
    for one in &replicas.partitions {
        let held = missing(&one.row)
            .filter(|id| of_topics.contains(&subject_of_replicas(**id, Some(&one.topic))));
        all.extend(held.map(|id| subject_of_replica(*id, one.place())));
    }
    Vec::from_iter(all)
}

/// For each of the partitions, the replicas that are out of sync and exempt. No step waits for them to catch up.
pub fn exempt_replicas(replicas: &Replicas, ignore: &Ignore) -> Vec<Vec<u32>> {
    let is_exempt = |one: &Partition, id: u32| {
        let problem = PartitionProblem::of(&one.row).filter(|_| one.holds_offsets());
        let in_offsets = problem.map(|problem| {
            let kind = problem.finding(&one.row.at).kind;
            let replica = Subject::of(Field::Broker, id.to_string()).in_partition(one.row.index);
            replica.of_kind(kind)
        });
        let mut subjects = in_offsets.into_iter().chain([subject_of_replica(id, one.place())]);
        subjects.any(|subject| ignore.covers(&subject))
    };
    let of_partition =
        |one: &Partition| missing(&one.row).copied().filter(|id| is_exempt(one, *id)).collect();
    replicas.partitions.iter().map(of_partition).collect()
}

/// The brokers that are seen to run: kcat lists them, or they are in sync for an online offsets partition.
fn serving_brokers(tables: &Tables) -> BTreeSet<u32> {
    let online = tables.partitions().iter().filter(|row| row.leader.is_some());
    match tables.listed_brokers.is_empty() {
        true => online.flat_map(|row| row.isr.iter().copied()).into_set(),
        false => tables.listed_brokers.clone(),
    }
}

fn unavailable(
    tables: &Tables,
    kind: &'static Kind,
    mut partitions: Vec<&Partition>,
    ignore: &mut Ignore,
) -> Option<Problem> {
    let subject = |one: &&Partition| Subject::partition(&one.topic, one.row.index).of_kind(kind);
    partitions.retain(|one| !ignore.exempt(&subject(one)));
    let brokers = partitions.iter().flat_map(|one| missing(&one.row)).into_set();
    let mut finding = Problem::in_tables(kind, &partitions.first()?.row.at)
        .in_parts(partitions.iter().map(subject))
        .with("count", u32_of(partitions.len()))
        .with("items", listed_partitions(partitions.iter().map(|one| one.place())))
        .with("hosts", u32_of(brokers.len()))
        .with("brokers", listed(brokers))
        .with_last_in_sync(
            (partitions.iter()).map(|one| last_in_sync(&one.row, one.roles.as_deref())),
            &serving_brokers(tables),
        );
    finding.groups = readers(tables, &partitions.iter().map(|one| &*one.topic).into_set());
    Some(finding)
}

fn under_replicated<'r>(
    partitions: impl Iterator<Item = &'r Partition>,
    replicas: &Replicas,
    ignore: &mut Ignore,
) -> Option<Problem> {
    let mut lagging =
        Vec::from_iter(partitions.flat_map(|one| one.out_of_sync().map(move |id| (one, *id))));
    let subject = |(one, id): &(&Partition, u32)| subject_of_replicas(*id, Some(&one.topic));
    lagging.retain(|(one, id)| !ignore.exempt(&subject_of_replica(*id, one.place())));
    let places = lagging.iter().map(|(one, _)| one.place()).into_set();
    let topics = places.iter().map(|(topic, _)| *topic).into_set();
    let brokers = lagging.iter().map(|(_, id)| *id).into_set();
    let finding = Problem::in_tables(registry::UNDER_REPLICATED, &lagging.first()?.0.row.at)
        .with("count", u32_of(places.len()))
        .with("items", listed(&topics))
        .with("hosts", u32_of(brokers.len()))
        .with("brokers", listed(&brokers))
        .with_out_of_sync(Vec::from_iter(brokers), replicas.throttles_of(&topics));
    Some(finding.in_parts(lagging.iter().map(subject).into_set()))
}

pub fn subject_of_replica(broker: u32, (topic, partition): (&str, u32)) -> Subject {
    subject_of_replicas(broker, Some(topic)).in_partition(partition)
}

/// Stands for a broker's replicas in one topic, or in all.
pub fn subject_of_replicas(broker: u32, topic: Option<&str>) -> Subject {
    let subject = topic.map_or_else(Subject::default, |topic| Subject::of(Field::Topic, topic));
    subject.with(Field::Broker, broker.to_string()).of_kind(registry::UNDER_REPLICATED)
}

/// What is wrong with the replicas of an offsets partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum PartitionProblem {
    Offline,
    BelowMinIsr,
    FewerReplicasThanMinIsr,
    UnderReplicated,
    UnderReplicatedWithUnknownMinIsr,
    NoRedundancy,
    OneReplica,
}

impl PartitionProblem {
    fn of(row: &OffsetsPartition) -> Option<Self> {
        let replicas = u32_of(row.replicas.len());
        Some(if row.leader.is_none() {
            Self::Offline
        } else if row.min_isr.is_some_and(|min| replicas < min) {
            Self::FewerReplicasThanMinIsr
        } else if row.is_unwritable() {
            Self::BelowMinIsr
        } else if row.isr.len() < row.replicas.len() && row.min_isr.is_none() {
            Self::UnderReplicatedWithUnknownMinIsr
        } else if row.isr.len() < row.replicas.len() {
            Self::UnderReplicated
        } else if replicas == 1 && row.min_isr.is_none() {
            Self::OneReplica
        } else if Some(replicas) == row.min_isr {
            Self::NoRedundancy
        } else {
            return None;
        })
    }

    fn finding(self, at: &Location) -> Problem {
        let kind = match self {
            Self::Offline => registry::OFFSETS_PARTITION_OFFLINE,
            Self::BelowMinIsr => registry::OFFSETS_BELOW_MIN_ISR,
            Self::FewerReplicasThanMinIsr => registry::OFFSETS_TOO_FEW_REPLICAS,
            Self::UnderReplicated | Self::UnderReplicatedWithUnknownMinIsr => {
                registry::OFFSETS_UNDER_REPLICATED
            }
            Self::NoRedundancy | Self::OneReplica => registry::OFFSETS_NO_REDUNDANCY,
        };
        let finding = Problem::in_tables(kind, at);
        match self {
            Self::UnderReplicatedWithUnknownMinIsr => finding.worded(keys::TABLES_UNDER_REPLICATED),
            Self::OneReplica => finding.worded(keys::TABLES_ONE_REPLICA),
            _ => finding,
        }
    }
}

fn partition_finding(
    tables: &Tables,
    problem: PartitionProblem,
    rows: &[&OffsetsPartition],
) -> Option<Problem> {
    let (first, topic) = (rows.first()?, tables.offsets_topic.as_ref()?);
    let partitions: Vec<_> = rows.iter().map(|row| row.index).collect();
    let absent = rows.iter().flat_map(|row| missing(row));
    let parts = rows.iter().flat_map(|row| {
        let whole = Subject::default().in_partition(row.index);
        let replicas = missing(row).map(|id| whole.clone().with(Field::Broker, id.to_string()));
        match Vec::from_iter(replicas) {
            none if none.is_empty() => vec![whole],
            replicas => replicas,
        }
    });
    let brokers = absent.into_set();
    let mut finding = problem
        .finding(&first.at)
        .in_parts(parts)
        .with("count", u32_of(rows.len()))
        .with("total", u32_of(tables.partitions().len()))
        .with("items", listed(&partitions))
        .with("hosts", u32_of(brokers.len()))
        .with("brokers", listed(brokers))
        .with("replicas", u32_of(first.replicas.len()))
        .with_last_in_sync(
            (rows.iter()).map(|row| last_in_sync(row, topic.roles(row.index))),
            &serving_brokers(tables),
        );
    if let Some(minimum) = topic.min_isr {
        finding = finding.with("minimum", minimum);
    }
    let groups = tables.groups.keys().filter(|id| {
        let row = tables.offsets_partition(id);
        row.is_some_and(|row| partitions.binary_search(&row.index).is_ok())
    });
    finding.groups = groups.cloned().collect();
    finding.partitions = Some(partitions);
    Some(finding)
}
