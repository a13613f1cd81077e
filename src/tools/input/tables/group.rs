//! What the tables say about one group.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::assignor::Assignor;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

use super::Location;
use super::columns::{Row, assignment, broker_id};
use super::header::{Column, Header, Layout};
use super::rpk::Summary;

/// The state of a group of which the tool says only that it is rebalancing.
pub(super) const REBALANCING: &str = "Rebalancing";
const STREAMS: &str = "Streams";

/// A consumer group. Whatever no table shows is `None` or empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The line that gives its state, or else the first that names it.
    pub at: Location,
    /// Its offsets partition; `None` for [`UNNAMED_GROUP`](super::UNNAMED_GROUP).
    pub partition: Option<u32>,
    /// The offsets partition that rpk names. Redpanda hashes group ids differently from Kafka.
    pub reported_partition: Option<u32>,
    /// Kafka's name of its state, or `Rebalancing`.
    pub state: Option<String>,
    /// The warning that its rows are from a rebalance, which may have ended before the next command.
    pub rebalance_warning: Option<Location>,
    /// `Classic`, `Consumer` or `Streams`.
    pub kind: Option<String>,
    /// The name of its assignor.
    pub assignor: Option<String>,
    /// The coordinator that `--state` names.
    pub coordinator: Option<u32>,
    /// The number of members that `--state` gives.
    pub reported_members: Option<u32>,
    /// The rows of `--members`.
    pub member_rows: Vec<Member>,
    /// The rows of `--describe`.
    pub offsets: Vec<Offset>,
    /// Whether rows of its tables could not be read or are known to be missing.
    pub is_partial: bool,
    /// Whether its rows do not show the owners of partitions.
    pub lacks_owners: bool,
    /// The total lag that rpk gives.
    pub reported_lag: Option<u64>,
    /// When its rows were printed, in milliseconds since 1970.
    pub time_ms: Option<i64>,
}

/// A member of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    /// Its first line.
    pub at: Location,
    /// The member id.
    pub id: Arc<str>,
    /// `group.instance.id`.
    pub instance_id: Option<String>,
    /// The number of its partitions.
    pub partitions: u32,
    /// Its partitions by topic and number, as far as they are shown.
    pub assignment: Vec<(Arc<str>, u32)>,
    /// Whether it has yet to get a partition of its target assignment, in a KIP-848 group.
    pub is_reconciling: bool,
}

/// A row of `--describe`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offset {
    /// Its line.
    pub at: Location,
    /// The topic and partition. Old versions also print a row without them for an idle member.
    pub partition: Option<(Arc<str>, u32)>,
    /// The committed offset.
    pub committed: Option<u64>,
    /// The log start offset, which only rpk prints.
    pub start: Option<u64>,
    /// The log end offset.
    pub end: Option<u64>,
    /// The lag in records; `None` without a committed offset.
    pub lag: Option<u64>,
    /// The member that owns the partition.
    pub member: Option<Arc<str>>,
}

impl Offset {
    /// Whether the committed offset is higher than the log end offset, which the tools read after it.
    pub fn is_beyond_end(&self) -> bool {
        self.end.is_some() && self.committed > self.end
    }
}

impl Group {
    /// The members that any table names, sorted by id.
    #[must_use]
    pub fn members(&self) -> Vec<Member> {
        let mut owners = BTreeMap::new();
        for row in &self.offsets {
            let Some(id) = &row.member else { continue };
            let member = owners.entry(id).or_insert_with(|| Member {
                at: row.at.clone(),
                id: id.clone(),
                ..Member::default()
            });
            member.assignment.extend(row.partition.clone());
            member.partitions = u32_of(member.assignment.len());
        }
        if self.member_rows.is_empty() {
            return owners.into_values().collect();
        }
        let mut members = self.member_rows.clone();
        members.order_by(|one, other| one.id.cmp(&other.id));
        members.dedup_by(|one, other| one.id == other.id);
        for member in members.iter_mut().filter(|member| member.assignment.is_empty()) {
            member.assignment = owners.remove(&member.id).unwrap_or_default().assignment;
        }
        members
    }

    /// The number of members. `--describe` alone does not give it, because it omits idle members.
    #[must_use]
    pub fn member_count(&self) -> Option<u32> {
        let lists_idle_members = self.offsets.iter().any(|row| row.partition.is_none());
        let is_whole = !self.is_partial && !self.lacks_owners;
        if is_whole && (lists_idle_members || !self.member_rows.is_empty()) {
            return Some(u32_of(self.members().len()));
        }
        let is_empty = matches!(self.state.as_deref(), Some("Empty" | "Dead"));
        self.reported_members.or(is_empty.then_some(0))
    }

    /// Like [`Self::member_count`], or else the number of members that own a partition.
    #[must_use]
    pub fn known_members(&self) -> Option<u32> {
        self.member_count()
            .or_else(|| Some(u32_of(self.members().len())).filter(|count| *count > 0))
    }

    /// Whether its rows name this many members, and each of those owns a partition.
    pub fn has_only_owners(&self, count: u32) -> bool {
        let mut owners = Vec::from_iter(self.offsets.iter().filter_map(|row| row.member.as_ref()));
        owners.dedup();
        owners.sort_unstable();
        owners.dedup();
        u32_of(owners.len()) == count && self.offsets.iter().all(|row| row.partition.is_some())
    }

    /// The number of partitions that [`Self::lag`] omits.
    #[must_use]
    pub fn partitions_without_lag(&self) -> u32 {
        u32_of(
            self.offsets.iter().filter(|row| row.partition.is_some() && row.lag.is_none()).count(),
        )
    }

    /// The number of partitions of each topic that a member consumes, as far as the rows show.
    #[must_use]
    pub fn consumed_topics(&self) -> BTreeMap<Arc<str>, u32> {
        let owned: Vec<_> =
            self.members().into_iter().flat_map(|member| member.assignment).collect();
        let names: BTreeSet<_> = owned.iter().map(|(topic, _)| topic).into_set();
        let described = self.offsets.iter().flat_map(|row| &row.partition);
        let mut topics = BTreeMap::<Arc<str>, u32>::new();
        for (topic, index) in described.chain(&owned).filter(|(topic, _)| names.contains(topic)) {
            let count = topics.entry(topic.clone()).or_default();
            *count = index.saturating_add(1).max(*count);
        }
        topics
    }

    /// The total lag of the partitions that have a committed offset.
    #[must_use]
    pub fn lag(&self) -> Option<u64> {
        let lags = self.offsets.iter().filter_map(|row| row.lag);
        let lag = lags.reduce(u64::saturating_add);
        lag.or(self.reported_lag.filter(|_| self.offsets.is_empty()))
    }

    /// Whether the tables have all of its rows, with their committed offsets. An error in them may have cut
    /// any short, and the tool prints no table for a group without offsets. A Streams group has rows only for
    /// its assigned partitions.
    pub fn has_known_offsets(&self, tables: &super::Tables) -> bool {
        let lacks_column = |row: &Offset| row.committed.is_none() && row.lag.is_some();
        tables.failures.is_empty()
            && !self.is_streams()
            && !self.offsets.is_empty()
            && !self.is_partial
            && !self.offsets.iter().any(lacks_column)
    }

    /// Whether the lag may be more than [`Self::lag`].
    #[must_use]
    pub fn may_lag_more(&self) -> bool {
        self.is_partial || self.partitions_without_lag() > 0
    }

    /// Whether the tables show that it has no members.
    #[must_use]
    pub fn is_stopped(&self) -> bool {
        let shows_all_owners = !self.is_partial && !self.lacks_owners && !self.offsets.is_empty();
        let has_no_owner = || self.offsets.iter().all(|row| row.member.is_none());
        self.member_count().map_or(shows_all_owners, |count| count == 0) && has_no_owner()
    }

    /// Whether the tables show that it has no members, and have no row of it.
    pub fn is_unused(&self) -> bool {
        self.offsets.is_empty() && !self.is_partial && self.is_stopped() && !self.is_streams()
    }

    /// Whether it has `group.protocol=streams`, so that only `kafka-streams-groups` describes it.
    pub fn is_streams(&self) -> bool {
        self.kind.as_deref() == Some(STREAMS)
    }

    /// Whether its assignment is changing.
    #[must_use]
    pub fn is_rebalancing(&self) -> bool {
        matches!(
            self.state.as_deref(),
            Some(
                REBALANCING
                    | "PreparingRebalance"
                    | "CompletingRebalance"
                    | "Assigning"
                    | "Reconciling"
            )
        )
    }

    /// The line that shows it in a rebalance, in any table.
    #[must_use]
    pub fn rebalance(&self) -> Option<&Location> {
        let waiting = || self.member_rows.iter().find(|member| member.is_reconciling);
        (self.rebalance_warning.as_ref())
            .or(self.is_rebalancing().then_some(&self.at))
            .or_else(|| Some(&waiting()?.at))
    }

    /// Whether the tables show that it uses KIP-848.
    #[must_use]
    pub fn uses_consumer_protocol(&self) -> bool {
        self.kind.as_deref() == Some("Consumer") || self.assignor.as_deref() == Some("uniform")
    }

    /// Its assignor, unless that is unknown or a custom one.
    #[must_use]
    pub fn modelled_assignor(&self) -> Option<Assignor> {
        let name = match self.assignor.as_deref()? {
            // The name that kafkajs uses.
            "RoundRobinAssigner" => "roundrobin",
            name => name,
        };
        match Assignor::from_name(name)? {
            Assignor::Range if self.uses_consumer_protocol() => Some(Assignor::ServerRange),
            assignor => Some(assignor),
        }
    }

    /// Drops the rows of an earlier table of this kind. Returns whether there were any.
    pub(super) fn clear(&mut self, layout: Layout) -> bool {
        match layout {
            Layout::Offsets if !self.offsets.is_empty() => {
                self.offsets.clear();
                (self.is_partial, self.lacks_owners) = (false, false);
                true
            }
            Layout::Members => !std::mem::take(&mut self.member_rows).is_empty(),
            Layout::Offsets | Layout::List | Layout::State => false,
        }
    }

    pub(super) fn set_state(&mut self, state: &str, at: &Location) {
        (self.state, self.at) = (Some(state.to_owned()), at.clone());
        match state {
            REBALANCING => self.rebalance_warning = Some(at.clone()),
            "Empty" => self.clear_members(),
            _ => {}
        }
    }

    fn clear_members(&mut self) {
        self.reported_members = None;
        self.member_rows.clear();
        self.offsets.retain_mut(|row| {
            row.member = None;
            row.partition.is_some()
        });
    }

    pub(super) fn add(&mut self, header: &Header, layout: Layout, row: &Row<'_>, at: &Location) {
        let owned = |column| row.text(column).map(str::to_owned);
        if let Some(state) = row.cell(Column::State) {
            self.set_state(state, at);
        }
        let kind = owned(Column::Type).or(row.number(Column::Epoch).map(|_| "Consumer".to_owned()));
        if header.is_streams {
            self.kind = Some(STREAMS.to_owned());
        } else if !self.is_streams() {
            self.kind = kind.or(self.kind.take());
        }
        match layout {
            Layout::List => self.coordinator = row.count(Column::Broker).or(self.coordinator),
            Layout::State => {
                self.coordinator = row.cell(Column::CoordinatorId).and_then(broker_id);
                self.assignor = owned(Column::Assignor);
                self.reported_members = row.count(Column::MemberCount);
            }
            Layout::Offsets => self.add_offset(header, row, at),
            Layout::Members => {
                let [assignment, target] = [Column::Assignment, Column::TargetAssignment]
                    .map(|column| row.cell(column).and_then(assignment).unwrap_or_default());
                self.member_rows.push(Member {
                    at: at.clone(),
                    id: row.text(Column::Member).unwrap_or_default().into(),
                    instance_id: owned(Column::Instance),
                    partitions: row.count(Column::PartitionCount).unwrap_or_default(),
                    is_reconciling: !(&target).into_set().is_subset(&(&assignment).into_set()),
                    assignment,
                });
            }
        }
    }

    fn add_offset(&mut self, header: &Header, row: &Row<'_>, at: &Location) {
        let shows_owner = header.shows_owner(row);
        self.lacks_owners |= !shows_owner;
        let above = self.offsets.last();
        let topic = above.and_then(|row| Some(&row.partition.as_ref()?.0));
        let member = row.text(Column::Member);
        // Old versions print `none`.
        let member = member.filter(|id| shows_owner && *id != "none");
        let offset = |column| u64::try_from(row.number(column)?).ok();
        // The lag of an offset beyond the end is negative.
        let lag = row.number(Column::Lag).map(|lag| lag.max(0).unsigned_abs());
        let (committed, end) = (offset(Column::Committed), offset(Column::End));
        // Without a commit, rpk and ConsumerOffsetChecker give the size of the log as the lag.
        let has_commit = committed.is_some() || !header.has(Column::Committed);
        let offset = Offset {
            at: at.clone(),
            partition: row
                .text(Column::Topic)
                .map(|name| shared(name, topic))
                .zip(row.count(Column::Partition)),
            committed,
            start: offset(Column::Start),
            end,
            lag: lag.filter(|_| has_commit),
            member: member.map(|id| shared(id, above.and_then(|row| row.member.as_ref()))),
        };
        self.offsets.push(offset);
    }

    pub(super) fn summarize(&mut self, summary: Summary<'_>, at: &Location) {
        match summary {
            Summary::Coordinator(id) => self.coordinator = Some(id),
            Summary::Partition(index) => self.reported_partition = Some(index),
            Summary::State(state) => self.set_state(state, at),
            Summary::Assignor(name) => self.assignor = (!name.is_empty()).then(|| name.to_owned()),
            Summary::Members(count) => self.reported_members = Some(count),
            Summary::TotalLag(lag) => self.reported_lag = Some(lag),
            Summary::Error => self.is_partial = true,
        }
    }

    /// Whether the rows cannot add up to the total that rpk gives.
    pub(super) fn lacks_reported_lag(&self) -> bool {
        let lags = self.offsets.iter().filter_map(|row| row.lag.or(row.end));
        let most = lags.reduce(u64::saturating_add);
        most.is_some() && most < self.reported_lag
    }
}

/// Neighbouring rows mostly repeat a name.
fn shared(name: &str, above: Option<&Arc<str>>) -> Arc<str> {
    above.filter(|above| ***above == *name).map_or_else(|| name.into(), Arc::clone)
}
