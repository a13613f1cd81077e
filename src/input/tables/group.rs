//! What the tables say about one group.

use std::collections::{BTreeMap, BTreeSet};

use super::Location;
use super::columns::{Layout, Row, assignment, broker_id};
use crate::assignor::Assignor;
use crate::base::cast::u32_of;
use crate::base::collect::CollectByInsertion as _;
use crate::base::sort::SharedSort as _;

/// The state of a group of which the tool says only that it is rebalancing.
pub(super) const REBALANCING: &str = "Rebalancing";

/// A consumer group. Whatever no table shows is `None` or empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The line that gives its state, or else the first that names it.
    pub at: Location,
    /// Its offsets partition; `None` for [`UNNAMED_GROUP`](super::UNNAMED_GROUP).
    pub partition: Option<u32>,
    /// Kafka's name of its state, or `Rebalancing`.
    pub state: Option<String>,
    /// The warning that its rows are from a rebalance, which may have ended before the next command.
    pub rebalance_warning: Option<Location>,
    /// `Classic` or `Consumer`.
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
}

/// A member of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    /// Its first line.
    pub at: Location,
    /// The member id.
    pub id: String,
    /// `group.instance.id`.
    pub instance_id: Option<String>,
    /// The number of its partitions.
    pub partitions: u32,
    /// Its partitions by topic and number, as far as they are shown.
    pub assignment: Vec<(String, u32)>,
}

/// A row of `--describe`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offset {
    /// Its line.
    pub at: Location,
    /// The topic and partition. Old versions also print a row without them for an idle member.
    pub partition: Option<(String, u32)>,
    /// The lag in records; `None` without a committed offset.
    pub lag: Option<i64>,
    /// The member that owns the partition.
    pub member: Option<String>,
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
        members.shared_sort_by(|one, other| one.id.cmp(&other.id));
        members.dedup_by(|one, other| one.id == other.id);
        for member in members
            .iter_mut()
            .filter(|member| member.assignment.is_empty())
        {
            member.assignment = owners.remove(&member.id).unwrap_or_default().assignment;
        }
        members
    }

    /// The number of members. `--describe` alone does not give it, because it omits idle members.
    #[must_use]
    pub fn member_count(&self) -> Option<u32> {
        let lists_idle_members = self.offsets.iter().any(|row| row.partition.is_none());
        if lists_idle_members || !self.member_rows.is_empty() {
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

    /// The number of partitions that [`Self::lag`] omits.
    #[must_use]
    pub fn partitions_without_lag(&self) -> u32 {
        u32_of(
            self.offsets
                .iter()
                .filter(|row| row.partition.is_some() && row.lag.is_none())
                .count(),
        )
    }

    /// The number of partitions of each topic that a member consumes, as far as the rows show.
    #[must_use]
    pub fn consumed_topics(&self) -> BTreeMap<String, u32> {
        let owned: Vec<_> = self
            .members()
            .into_iter()
            .flat_map(|member| member.assignment)
            .collect();
        let names: BTreeSet<_> = owned.iter().map(|(topic, _)| topic).collect_by_insertion();
        let described = self.offsets.iter().flat_map(|row| &row.partition);
        let mut topics = BTreeMap::<String, u32>::new();
        for (topic, index) in described
            .chain(&owned)
            .filter(|(topic, _)| names.contains(topic))
        {
            let count = topics.entry(topic.clone()).or_default();
            *count = index.saturating_add(1).max(*count);
        }
        topics
    }

    /// The total lag of the partitions that have a committed offset.
    #[must_use]
    pub fn lag(&self) -> Option<u64> {
        let lags = self.offsets.iter().filter_map(|row| row.lag);
        // The tool reads the two offsets at different times, so a lag can be negative.
        lags.map(|lag| lag.max(0).unsigned_abs())
            .reduce(u64::saturating_add)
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
            Layout::Offsets => !std::mem::take(&mut self.offsets).is_empty(),
            Layout::Members => !std::mem::take(&mut self.member_rows).is_empty(),
            Layout::List | Layout::State => false,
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

    pub(super) fn add(&mut self, layout: Layout, row: &Row<'_>, at: &Location) {
        if let Some(state) = row.cell("STATE") {
            self.set_state(state, at);
        }
        let epoch = row
            .value::<i64>("GROUP-EPOCH")
            .or(row.value("CURRENT-EPOCH"));
        let kind = row.value("TYPE").or(epoch.map(|_| "Consumer".to_owned()));
        self.kind = kind.or(self.kind.take());
        match layout {
            Layout::List => {}
            Layout::State => {
                self.coordinator = row.cell("(ID)").and_then(broker_id);
                self.assignor = row.value("ASSIGNMENT-STRATEGY");
                self.reported_members = row.value("#MEMBERS");
            }
            Layout::Offsets => self.offsets.push(Offset {
                at: at.clone(),
                partition: row.value("TOPIC").zip(row.value("PARTITION")),
                lag: row.value("LAG"),
                member: row.value("CONSUMER-ID"),
            }),
            Layout::Members => {
                let owned = row.cell("CURRENT-ASSIGNMENT").or(row.cell("ASSIGNMENT"));
                self.member_rows.push(Member {
                    at: at.clone(),
                    id: row.value("CONSUMER-ID").unwrap_or_default(),
                    instance_id: row.value("GROUP-INSTANCE-ID"),
                    partitions: row.value("#PARTITIONS").unwrap_or_default(),
                    assignment: owned.and_then(assignment).unwrap_or_default(),
                });
            }
        }
    }
}
