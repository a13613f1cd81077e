//! Finds the problems of Kafka's groups, and of the load on their coordinators.

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Location, Tables};
use orrery_model::base::cast::u32_of;

use super::{Input, lag};
use crate::evidence::tally;
use crate::ignore::{Ignore, Subject};
use crate::problem::{Problem, Skew};
use crate::wording::listed;
use crate::{keys, registry};

pub fn of_coordinators(Input { judged, extras, .. }: Input<'_>, _: &mut Ignore) -> Vec<Problem> {
    // The advised election would give partitions to a broker that clients cannot reach.
    if !extras.unreachable.is_empty() {
        return Vec::new();
    }
    Vec::from_iter(skewed_leaders(judged).or_else(|| skewed_groups(judged)))
}

pub fn of_groups(Input { whole, judged, extras, .. }: Input<'_>, _: &mut Ignore) -> Vec<Problem> {
    let mut all = Vec::new();
    // Both maps are sorted by id, so one pass pairs their groups.
    let mut judged_groups = judged.groups.iter().peekable();
    for (id, unfiltered) in &whole.groups {
        if let Some((_, group)) = judged_groups.next_if(|(judged_id, _)| *judged_id == id) {
            all.extend(of_group(judged, extras, id, group, unfiltered));
        }
    }
    all
}

/// The running brokers with the highest and the lowest count, each as `(count, id)`.
struct Spread {
    most: (u32, u32),
    fewest: (u32, u32),
    total: u32,
    brokers: u32,
}

impl Spread {
    fn of(tables: &Tables, owners: impl Iterator<Item = u32>) -> Option<Self> {
        let (counts, running) = (tally(owners), tables.running_brokers());
        let loads = running.iter().map(|id| (counts.get(id).copied().unwrap_or_default(), *id));
        Some(Self {
            most: loads.clone().max()?,
            fewest: loads.min()?,
            total: counts.values().sum(),
            brokers: u32_of(running.len()),
        })
    }

    fn finding(&self, skew: Skew, at: &Location) -> Problem {
        let of_skew =
            |message| Problem::in_tables(registry::COORDINATORS_SKEWED, at).worded(message);
        let finding = match skew {
            Skew::Leaders => of_skew(keys::FINDING_COORDINATORS_SKEWED),
            Skew::Groups => of_skew(keys::TABLES_SKEWED_GROUPS),
            Skew::OneCoordinator => of_skew(keys::TABLES_ONE_COORDINATOR),
            Skew::HotPartition { .. } => Problem::in_tables(registry::HOT_OFFSETS_PARTITION, at),
        };
        finding
            .with_broker(&self.most.1.to_string())
            .with("count", self.most.0)
            .with("total", self.total)
            .with("other", self.fewest.1.to_string())
            .with("fewest", self.fewest.0)
            .with_skew(skew)
    }
}

/// Kafka spreads leaders evenly, so a difference of half the mean is not chance.
fn skewed_leaders(tables: &Tables) -> Option<Problem> {
    let topic = tables.whole_topic()?;
    let spread = Spread::of(tables, topic.partitions.iter().filter_map(|row| row.leader))?;
    let tolerance = (spread.total / spread.brokers / 2).max(2);
    (spread.most.0 - spread.fewest.0 > tolerance).then(|| spread.finding(Skew::Leaders, &topic.at))
}

/// Groups are placed by hash, so small clusters need a wide margin.
fn skewed_groups(tables: &Tables) -> Option<Problem> {
    if tables.offsets_topic.is_some() && tables.whole_topic().is_none() {
        return None;
    }
    let spread = Spread::of(
        tables,
        tables.groups.values().filter_map(|group| tables.coordinator_of(group)),
    )?;
    let (most, broker) = spread.most;
    let (mean_of_others, skew) = match (spread.total - most).checked_div(spread.brokers - 1) {
        Some(mean) => (mean, Skew::Groups),
        None if tables.offsets_topic.is_none() => (0, Skew::OneCoordinator),
        None => return None,
    };
    let group =
        (tables.groups.values()).find(|group| tables.coordinator_of(group) == Some(broker))?;
    let is_skewed = |groups| groups >= 2 * mean_of_others + 10;
    if !is_skewed(most) {
        return None;
    }
    match hottest_partition(tables, broker) {
        // A new leader for this partition would have the same problem.
        Some((partition, groups)) if is_skewed(u32_of(groups.len())) => {
            let mut finding = spread
                .finding(Skew::HotPartition { partition }, &group.at)
                .with("hot", u32_of(groups.len()));
            (finding.groups, finding.partitions) = (groups, Some(vec![partition]));
            Some(finding)
        }
        _ => Some(spread.finding(skew, &group.at)),
    }
}

/// The broker's offsets partition with the most groups, and those groups.
fn hottest_partition(tables: &Tables, broker: u32) -> Option<(u32, Vec<String>)> {
    let coordinated = tables.groups.keys().filter(|id| tables.coordinator(id) == Some(broker));
    let partition_of = |id: &String| Some(tables.offsets_partition(id)?.index);
    let counts = tally(coordinated.clone().filter_map(partition_of));
    let (partition, _) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    let groups = coordinated.filter(|id| partition_of(id) == Some(partition));
    Some((partition, groups.cloned().collect()))
}

/// `unfiltered` is the group with its exempt topics: a member that consumes only those is not idle.
fn of_group(
    tables: &Tables,
    extras: &Extras,
    id: &str,
    group: &Group,
    unfiltered: &Group,
) -> Vec<Problem> {
    let mut found = Vec::from_iter(mismatch(group, tables.coordinator_of(group)));
    found.extend(lag::beyond_end(group));
    found.extend(lag::before_start(group, extras));
    if let Some(at) = group.rebalance() {
        // Idle members and unassigned partitions are normal during a rebalance.
        found.push(Problem::in_tables(registry::GROUP_REBALANCING, at));
    } else {
        found.extend(lag::stopped(group));
        found.extend(unassigned(group));
        found.extend(lag::skew(group));
        found.extend(idle(unfiltered));
    }
    let named = found.into_iter().map(|mut finding| {
        finding.is_redacted = tables.is_redacted;
        finding.with_group(id)
    });
    named.collect()
}

fn mismatch(group: &Group, leader: Option<u32>) -> Option<Problem> {
    let (reported, leader) =
        group.coordinator.zip(leader).filter(|(reported, leader)| reported != leader)?;
    let finding = Problem::in_tables(registry::COORDINATOR_MISMATCH, &group.at)
        .with_broker(&reported.to_string())
        .with("leader", leader.to_string())
        .with("partition", group.partition?);
    Some(finding)
}

/// Ignores topics without any owner: offsets outlive a subscription.
fn unassigned(group: &Group) -> Option<Problem> {
    let rows = group.offsets.iter().filter(|row| row.member.is_none());
    if group.lacks_owners || rows.clone().next().is_none() {
        return None;
    }
    let topics = group.consumed_topics();
    let rows: Vec<_> = rows
        .filter_map(|row| Some((&row.at, row.partition.as_ref()?)))
        .filter(|(_, (topic, _))| topics.contains_key(topic))
        .collect();
    let names = rows.iter().map(|(_, (topic, index))| format!("{topic}-{index}"));
    let finding = Problem::in_tables(registry::PARTITIONS_UNASSIGNED, rows.first()?.0)
        .in_parts(rows.iter().map(|(_, (topic, index))| Subject::partition(topic, *index)))
        .with("count", u32_of(rows.len()))
        .with("items", listed(names));
    Some(finding)
}

fn idle(group: &Group) -> Option<Problem> {
    let total = group.member_count()?;
    if group.member_rows.is_empty() && (group.is_partial || group.lacks_owners) {
        return None;
    }
    if group.member_rows.is_empty() && group.has_only_owners(total) {
        return None;
    }
    let members = group.members();
    let (idle, busy): (Vec<_>, Vec<_>) = members.iter().partition(|member| member.partitions == 0);
    let count = if group.is_partial {
        u32_of(idle.len())
    } else {
        total.saturating_sub(u32_of(busy.len()))
    };
    if count == 0 || members.is_empty() {
        return None;
    }
    let partitions: u64 = busy.iter().map(|member| u64::from(member.partitions)).sum();
    let at = idle.first().map_or(&group.at, |member| &member.at);
    let finding = Problem::in_tables(registry::IDLE_MEMBERS, at)
        .with("count", count)
        .with("total", total)
        .with("partitions", partitions)
        .with("named", u32_of(idle.len()))
        .with("items", listed(idle.iter().map(|member| &member.id)));
    Some(finding)
}
