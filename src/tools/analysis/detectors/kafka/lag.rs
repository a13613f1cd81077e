//! Where the lag is, by topic, partition and member.

use crate::remedy::Remedy;
use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::copy::{Extras, Progress};
use orrery_input::tables::{Group, Offset, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;
use serde::Serialize;

use super::Input;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::progress::MARKER_LAG;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Detail, Problem, Standing};
use crate::wording::{age, listed_groups, listed_partitions};
use crate::{keys, registry};

/// A partition or member is skewed from this lag, if it also has [`SKEW_FACTOR`] times the median.
const SKEW_LAG_MIN: u64 = 1_000;
const SKEW_FACTOR: u64 = 5;
/// The length of each list in [`Lag`].
const PLACES_MAX: usize = 20;

/// The lag of some groups in records. Each list has the 20 largest lags above 0, largest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Lag {
    /// The sum over all partitions whose lag is known.
    pub total: u64,
    /// Whether other partitions may add to it.
    pub is_lower_bound: bool,
    /// By group and topic.
    pub topics: Vec<TopicLag>,
    /// By group and partition.
    pub partitions: Vec<PartitionLag>,
    /// By member.
    pub members: Vec<MemberLag>,
}

/// A group's lag in one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TopicLag {
    /// The group.
    pub group_id: String,
    /// The topic.
    pub topic: Arc<str>,
    /// The number of its partitions with a lag.
    pub partitions: u32,
    /// Their lag.
    pub lag: u64,
}

/// A group's lag in one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct PartitionLag {
    /// The group.
    pub group_id: String,
    /// The topic.
    pub topic: Arc<str>,
    /// The partition.
    pub partition: u32,
    /// Its owner, if it has one and the table shows it.
    pub member_id: Option<Arc<str>>,
    /// Its lag.
    pub lag: u64,
}

/// The lag of one member's partitions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct MemberLag {
    /// The group.
    pub group_id: String,
    /// The member.
    pub member_id: Arc<str>,
    /// The number of its partitions with a lag.
    pub partitions: u32,
    /// Their lag.
    pub lag: u64,
}

impl Lag {
    /// `None` if no table shows the lag of any of these groups.
    pub(crate) fn of<'t>(
        groups: impl IntoIterator<Item = (&'t String, &'t Group)>,
    ) -> Option<Self> {
        let (mut all, mut is_known) = (Self::default(), false);
        for (id, group) in groups {
            all.is_lower_bound |= group.may_lag_more();
            let Some(lag) = group.lag() else { continue };
            is_known = true;
            all.total = all.total.saturating_add(lag);
            all.add(id, group);
        }
        is_known.then_some(all)
    }

    fn add(&mut self, id: &str, group: &Group) {
        for row in &group.offsets {
            if let (Some((topic, partition)), Some(lag)) = (&row.partition, row.lag) {
                rank(
                    &mut self.partitions,
                    |other| other.lag,
                    lag,
                    || PartitionLag {
                        group_id: id.to_owned(),
                        topic: topic.clone(),
                        partition: *partition,
                        member_id: row.member.clone(),
                        lag,
                    },
                );
            }
        }
        for (topic, (partitions, lag)) in sums(group, |row| Some(&row.partition.as_ref()?.0)) {
            rank(
                &mut self.topics,
                |other| other.lag,
                lag,
                || TopicLag { group_id: id.to_owned(), topic: topic.clone(), partitions, lag },
            );
        }
        for (member, (partitions, lag)) in sums(group, |row| row.member.as_ref()) {
            rank(
                &mut self.members,
                |other| other.lag,
                lag,
                || MemberLag {
                    group_id: id.to_owned(),
                    member_id: member.clone(),
                    partitions,
                    lag,
                },
            );
        }
    }

    /// Says how much lag there is, and where most of it is.
    pub(crate) fn summary(&self) -> Message {
        let total = Message::new(keys::TABLES_LAG_TOTAL)
            .with("lag", self.total)
            .with("unknown", u32::from(self.is_lower_bound));
        let Some(most) = self.partitions.first() else {
            return total;
        };
        let owner = most
            .member_id
            .iter()
            .map(|id| Message::new(keys::TABLES_LAG_OWNER).with("member", &**id));
        Message::new(keys::TABLES_LAG_MOST)
            .with("total", vec![total])
            .with("lag", most.lag)
            .with("group", most.group_id.as_str())
            .with("partition", format!("{}-{}", most.topic, most.partition))
            .with("owner", Vec::from_iter(owner))
    }
}

/// Inserts an item into a list of the largest lags, if it belongs there.
fn rank<T>(list: &mut Vec<T>, lag_of: fn(&T) -> u64, lag: u64, item: impl FnOnce() -> T) {
    let position = list.partition_point(|other| lag_of(other) >= lag);
    if lag > 0 && position < PLACES_MAX {
        list.insert(position, item());
        list.truncate(PLACES_MAX);
    }
}

/// For each name, the number of partitions with a lag, and their lag.
fn sums(
    group: &Group,
    name_of: fn(&Offset) -> Option<&Arc<str>>,
) -> BTreeMap<&Arc<str>, (u32, u64)> {
    let mut sums = BTreeMap::<_, (u32, u64)>::new();
    for row in &group.offsets {
        if let (Some(name), Some(lag)) = (name_of(row), row.lag) {
            let (count, sum) = sums.entry(name).or_default();
            (*count, *sum) = (*count + u32::from(lag > 0), sum.saturating_add(lag));
        }
    }
    sums
}

/// The group with the largest lag, if that is worth a remark.
pub(crate) fn most_lagging(tables: &Tables) -> Option<(&str, &Group, u64)> {
    let groups = tables.groups.iter().rev();
    let lags = groups.filter_map(|(id, group)| Some((id.as_str(), group, group.lag()?)));
    lags.max_by_key(|(_, _, lag)| *lag).filter(|(_, _, lag)| *lag >= LAG_MIN)
}

/// Whether a group lags so much that one table cannot show it to be healthy.
pub fn has_lag(tables: &Tables) -> bool {
    most_lagging(tables).is_some()
}

pub(super) fn stopped(group: &Group) -> Option<Problem> {
    let lag = group.lag().filter(|lag| *lag > 0 && group.is_stopped())?;
    let kind = match lag {
        LAG_MIN.. => registry::STOPPED_GROUP_LAG,
        _ => registry::EMPTY_GROUP_LAG,
    };
    let row = group.offsets.iter().find(|row| row.lag.is_some_and(|lag| lag > 0));
    let finding = Problem::in_tables(kind, row.map_or(&group.at, |row| &row.at))
        .with("lag", lag)
        .with("unknown", group.partitions_without_lag().max(group.is_partial.into()));
    Some(finding)
}

pub(super) fn beyond_end(group: &Group) -> Option<Problem> {
    let mut rows = group.offsets.iter().filter(|row| row.is_beyond_end());
    let places = rows.clone().flat_map(|row| &row.partition);
    let first = rows.next()?;
    let (topic, partition) = first.partition.as_ref()?;
    let finding = Problem::in_tables(registry::OFFSET_BEYOND_END, &first.at)
        .in_parts(places.map(|(topic, index)| Subject::partition(topic, *index)))
        .with("partition", format!("{topic}-{partition}"))
        .with("committed", first.committed?)
        .with("end", first.end?)
        .with("count", u32_of(rows.count()));
    Some(finding)
}

/// The groups that have no committed offset in a partition with records.
pub(crate) fn without_commits(tables: &Tables) -> impl Iterator<Item = &String> {
    let is_unknown =
        |row: &Offset| row.partition.is_some() && row.lag.is_none() && row.end != Some(0);
    let groups = tables.groups.iter();
    groups.filter(move |(_, group)| group.offsets.iter().any(is_unknown)).map(|(id, _)| id)
}

/// Whether one of its members has never committed, although its partitions have enough records for a large lag.
pub(crate) fn has_member_without_commits(group: &Group) -> bool {
    let rows = group.offsets.iter();
    let owned = grouped(rows.filter_map(|row| Some((row.member.as_ref()?, row))));
    owned.iter().any(|(_, rows)| {
        let ends = rows.iter().filter_map(|row| row.end);
        rows.iter().all(|row| row.committed.is_none())
            && ends.fold(0, u64::saturating_add) >= LAG_MIN
    })
}

/// Compares the partitions that members consume within one topic, and else the members.
pub(super) fn skew(group: &Group) -> Option<Problem> {
    if group.lag()? < SKEW_LAG_MIN || group.is_stopped() {
        return None;
    }
    let mut topics = BTreeMap::<_, Vec<_>>::new();
    for row in group.offsets.iter().filter(|row| row.member.is_some() || group.lacks_owners) {
        if let (Some((topic, partition)), Some(lag)) = (&row.partition, row.lag) {
            topics.entry(topic).or_default().push((lag, (*partition, row)));
        }
    }
    let of_topics = topics.into_iter().filter_map(|(topic, rows)| Some((topic, outlier(rows)?)));
    if let Some((topic, ((partition, row), lags))) =
        of_topics.max_by_key(|(_, (_, lags))| lags.most)
    {
        let owner =
            row.member.iter().map(|id| Message::new(keys::TABLES_LAG_OWNER).with("member", &**id));
        let finding = Problem::in_tables(registry::LAG_SKEWED, &row.at)
            .with("partition", format!("{topic}-{partition}"))
            .with("owner", Vec::from_iter(owner));
        return Some(lags.added_to(finding));
    }
    let members = sums(group, |row| row.member.as_ref()).into_iter();
    let (member, lags) = outlier(members.map(|(id, (_, lag))| (lag, id)).collect())?;
    let row = group.offsets.iter().find(|row| row.member.as_ref() == Some(member))?;
    let finding = Problem::in_tables(registry::LAG_SKEWED, &row.at)
        .worded(keys::TABLES_SKEWED_MEMBER)
        .with("member", &**member);
    Some(lags.added_to(finding))
}

/// How far the largest of several lags is from the others.
struct Spread {
    most: u64,
    /// The lag that half of all, or the smaller of two, do not exceed.
    median: u64,
    /// How many are far above the median.
    count: u32,
    total: u32,
}

impl Spread {
    fn added_to(&self, finding: Problem) -> Problem {
        finding
            .with_skewed_lag(self.most)
            .with("median", self.median)
            .with("count", self.count)
            .with("total", self.total)
    }
}

/// The item with the largest lag, if that is far above the others.
fn outlier<T>(items: Vec<(u64, T)>) -> Option<(T, Spread)> {
    let mut lags: Vec<u64> = items.iter().map(|(lag, _)| *lag).collect();
    lags.sort_unstable();
    let median = *lags.get(lags.len().checked_sub(1)? / 2)?;
    let threshold = median.saturating_mul(SKEW_FACTOR).max(SKEW_LAG_MIN);
    let (most, item) = items.into_iter().rev().max_by_key(|(lag, _)| *lag)?;
    let spread = Spread {
        most,
        median,
        count: u32_of(lags.iter().filter(|lag| **lag >= threshold).count()),
        total: u32_of(lags.len()),
    };
    (most >= threshold).then_some((item, spread))
}

/// Longer than the longest usual commit interval, which is the minute of Kafka Connect.
const STALL_MS_MIN: u64 = 75_000;

/// The groups whose lag is unknown or too large for one table to show that they are healthy, and those that stand still.
pub fn states(Input { judged, extras, .. }: Input<'_>, ignore: &mut Ignore) -> Vec<Problem> {
    let mut lagging =
        Vec::from_iter(judged.groups.iter().filter(|(_, group)| {
            group.lag() >= Some(LAG_MIN) || has_member_without_commits(group)
        }));
    lagging.retain(|(id, _)| {
        ignore.is_empty() || !ignore.exempt(&Subject::of_group(id, registry::LAG))
    });
    let mut all = Vec::from_iter(lagging.iter().filter_map(|(id, group)| {
        let duration = age(stalled_ms(id, group, extras)?);
        let detail = if group.is_stopped() { Detail::None } else { Detail::Halted };
        let problem = Problem::of(
            registry::CONSUMPTION_STOPPED,
            Standing::Known,
            keys::TABLES_STALLED_REASON,
        )
        .with_group(id)
        .with("duration", duration)
        .headed(keys::TABLES_STALLED);
        Some(problem.followed_by(trend(id, group, extras)).detailed(detail))
    }));
    let ids = || lagging.iter().map(|(id, _)| id);
    let lag = listed_groups(ids()).map(|items| {
        let problem = Problem::of(registry::LAG, Standing::Known, keys::TABLES_LAGGING_GROUPS)
            .with("items", items);
        let most = lagging.iter().rev().filter_map(|(id, group)| {
            Some((group.lag().filter(|lag| *lag >= LAG_MIN)?, id, group))
        });
        let Some((lag, id, group)) = most.max_by_key(|(lag, ..)| *lag) else {
            return problem.headed(keys::TABLES_LAG_UNKNOWN).repaired_by([]);
        };
        let headline = Message::new(keys::TABLES_LAGGING)
            .with("group", id.as_str())
            .with("lag", lag)
            .with("unknown", u32::from(group.may_lag_more()));
        let trend = trend(id, group, extras);
        let again = trend.is_none().then(|| Remedy::DescribeAgain.step());
        problem.headed_by(headline).followed_by(trend).repaired_by(again)
    });
    all.extend(lag.map(|problem| problem.about_each(Field::Group, ids())));
    all
}

/// The lag of a group in an earlier description and in the last.
fn trend(id: &str, group: &Group, extras: &Extras) -> Option<Message> {
    let (before, after) = (extras.earlier.get(id)?.lag, Progress::of(group)?.lag);
    Some(
        Message::new(keys::TABLES_REPEATED)
            .with("group", id)
            .with("before", before)
            .with("after", after),
    )
}

/// For how long several descriptions show that the group has committed nothing, despite a lag.
pub fn stalled_ms(id: &str, group: &Group, extras: &Extras) -> Option<u64> {
    let (old, new) = (extras.earlier.get(id)?, Progress::of(group)?);
    let ms = u64::try_from(new.time_ms?.checked_sub(old.time_ms?)?).ok()?;
    (new.committed == old.committed && old.lag.min(new.lag) >= LAG_MIN && ms >= STALL_MS_MIN)
        .then_some(ms)
}

/// The partitions whose log starts after the committed offset.
pub(super) fn before_start(group: &Group, extras: &Extras) -> Option<Problem> {
    let rows = Vec::from_iter(group.offsets.iter().filter_map(|row| {
        let place = row.partition.as_ref()?;
        // A member can commit and then delete what it has read between the calls of one snapshot.
        let start = row
            .start
            .or_else(|| extras.log_starts.get(place).copied().filter(|_| group.is_stopped()));
        let count = start?.checked_sub(row.committed?).filter(|count| *count > MARKER_LAG)?;
        Some((&row.at, (&*place.0, place.1), count))
    }));
    let finding = Problem::in_tables(registry::OFFSET_BEFORE_START, rows.first()?.0)
        .with("count", rows.iter().map(|(.., count)| *count).fold(0, u64::saturating_add))
        .with("items", listed_partitions(rows.iter().map(|(_, place, _)| *place)));
    Some(
        finding
            .in_parts(rows.iter().map(|(_, (topic, index), _)| Subject::partition(topic, *index))),
    )
}
