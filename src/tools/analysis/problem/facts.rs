//! The facts of a finding, from which its advice, steps, commands and subjects are made.
//!
//! A check states a fact with a setter in this file, which also passes it to the message. A value
//! that only the message shows needs no field: see [`Problem::with`].
//!
//! To add a fact, give [`Facts`] a field and [`Problem`] a setter. The compiler then asks how to
//! redact the field.
//! Redaction hides a text argument that is no known name, unless `redact/text.rs` lists it as safe.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Fix, Stage, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::{NO_BROKER, Problem};
use crate::keys;
use crate::registry::{Id, Kind};
use crate::remedy::{Remedy, Throttle};
use crate::wording::listed;

/// A field is `None` if it does not apply to the finding.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Facts {
    /// The release of kaas, if the kind depends on it.
    pub version: RunningVersion,
    /// The broker that the finding is about.
    pub broker: Option<Arc<str>>,
    /// The unavailable broker whose groups are on `broker`.
    pub home: Option<Arc<str>>,
    /// The transactional id.
    pub transaction: Option<Arc<str>>,
    /// The coordinator of that transaction, or of the group whose offsets file needs a repair.
    pub coordinator: Option<Arc<str>>,
    pub marker: Option<MarkerType>,
    /// A number that gives the transactional id the coordinator of its group, if it is appended.
    pub suffix: Option<u32>,
    /// Whether the coordinator still retries the marker.
    pub is_resent: bool,
    /// The lag in records of the partition or member that is far behind the others.
    pub skewed_lag: Option<u64>,
    pub skew: Option<Skew>,
    pub fix: Option<Fix>,
    /// The Kafka brokers that were last in sync for offline partitions.
    pub last_in_sync: Option<BTreeSet<u32>>,
    /// Whether all of those are in sync for other partitions, and so were running.
    pub is_last_running: bool,
    /// The nodes of Kafka that are out of sync, or out of the quorum.
    pub out_of_sync: Vec<u32>,
    /// The topics of those replicas that have a replication throttle.
    pub throttles: Vec<Throttle>,
    /// The voters whose nodes run with a new disk, each with the id of its old directory.
    pub replaced_voters: Vec<(u32, String)>,
    /// The groups that the restart among the finding's steps can move.
    pub exposed: Option<Arc<[String]>>,
    /// The entries of `--ignore` for what holds that restart, although it cannot make it worse.
    pub accepts: Vec<String>,
}

/// How a transaction has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum MarkerType {
    Commit,
    Abort,
}

/// Why one Kafka broker has far more coordinator load than the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Skew {
    /// It leads too many offsets partitions.
    Leaders,
    /// It coordinates too many groups.
    Groups,
    /// The tables name no other coordinator.
    OneCoordinator,
    /// Too many groups hash to one of its offsets partitions.
    HotPartition { partition: u32 },
}

impl Facts {
    /// The names that redaction must replace. The groups to stop and the entries are dropped, because pseudonyms are of no use there.
    pub fn names_mut(&mut self) -> impl Iterator<Item = &mut Arc<str>> {
        let Self {
            version: _,
            broker,
            home,
            transaction,
            coordinator,
            marker: _,
            suffix: _,
            is_resent: _,
            skewed_lag: _,
            skew: _,
            fix: _,
            last_in_sync: _,
            is_last_running: _,
            out_of_sync: _,
            // Tables are redacted before they are checked.
            throttles: _,
            replaced_voters: _,
            exposed,
            accepts,
        } = self;
        *exposed = None;
        accepts.clear();
        [broker, home, transaction, coordinator].into_iter().flatten()
    }

    /// The sentences of all steps as one message.
    pub fn advice(&self, kind: &Kind) -> Message {
        let Some([_, usual]) = kind.texts else {
            return kind.repair();
        };
        if let Some(brokers) = &self.last_in_sync {
            let topic = match kind.id {
                Id::OFFSETS_PARTITION_OFFLINE => "offsets",
                _ => "records",
            };
            let key = match self.is_last_running {
                true => keys::STEP_CHECK_LAST_IN_SYNC,
                false => keys::STEP_START_LAST_IN_SYNC,
            };
            return Message::new(key)
                .with("kind", topic)
                .with("count", u32_of(brokers.len()))
                .with("brokers", listed(brokers));
        }
        if let Some(advice) = Remedy::replace_voters(&self.replaced_voters)
            .into_iter()
            .map(|step| step.prose())
            .reduce(then)
        {
            return advice;
        }
        let key = match self.fix {
            Some(Fix::RemoveByteOrderMark) => keys::ADVICE_BYTE_ORDER_MARK,
            _ if self.is_resent => keys::FINDING_TRANSACTION_OWES_MARKERS_ADVICE,
            _ => usual,
        };
        let arguments = self.arguments(kind).into_iter();
        arguments.fold(Message::new(key), |message, (name, value)| message.with(name, value))
    }

    /// The arguments of the advice and of the steps. A sentence shows a missing one as a placeholder.
    pub fn arguments(&self, kind: &Kind) -> Vec<(&'static str, String)> {
        let partition = match self.skew {
            Some(Skew::HotPartition { partition }) => Some(partition.to_string()),
            _ => None,
        };
        let suffix = self.suffix.map(|number| number.to_string());
        let all = [
            ("suffix", suffix.as_deref().or(kind.separates_group().then_some("none"))),
            ("broker", self.broker.as_deref()),
            ("home", self.home.as_deref()),
            ("coordinator", self.coordinator.as_deref()),
            ("which", Some(self.marker.map_or("any", <&str>::from))),
            ("partition", partition.as_deref()),
        ];
        let known = |(name, value): (_, Option<&str>)| Some((name, value?.to_owned()));
        all.into_iter().filter_map(known).chain(kind.argument(self.version)).collect()
    }
}

impl Problem {
    /// A clone is cheap, because the names are shared.
    pub(crate) fn facts(&self) -> Facts {
        self.facts.as_deref().cloned().unwrap_or_default()
    }

    fn facts_mut(&mut self) -> &mut Facts {
        self.facts.get_or_insert_default()
    }

    /// The group that the finding is about, as opposed to those that it only affects.
    pub(crate) fn group(&self) -> Option<&str> {
        let first = self.groups.first()?;
        self.is_about_group.then_some(first)
    }

    pub(crate) fn broker(&self) -> Option<&str> {
        self.facts.as_ref()?.broker.as_deref()
    }

    pub(crate) fn skewed_lag(&self) -> Option<u64> {
        self.facts().skewed_lag
    }

    pub(crate) fn is_skew_of_leaders(&self) -> bool {
        self.facts().skew == Some(Skew::Leaders)
    }

    /// Words it for this release of kaas, if its kind depends on that.
    pub(crate) fn in_version(mut self, version: RunningVersion) -> Self {
        let Some((name, value)) = self.kind.argument(version) else {
            return self;
        };
        self.facts_mut().version = version;
        self.with(name, value)
    }

    pub(crate) fn with_group(mut self, group: &str) -> Self {
        self.groups = vec![group.to_owned()];
        self.is_about_group = true;
        self.with("group", group)
    }

    pub(crate) fn with_broker(self, broker: &str) -> Self {
        self.with_optional_broker(Some(broker))
    }

    pub(crate) fn with_optional_broker(mut self, broker: Option<&str>) -> Self {
        self.facts_mut().broker = broker.map(Arc::from);
        self.with("broker", broker.unwrap_or(NO_BROKER))
    }

    pub(crate) fn with_fix(mut self, fix: Option<Fix>) -> Self {
        if fix.is_some() {
            self.facts_mut().fix = fix;
        }
        self
    }

    /// Records the brokers that were last in sync, provided that they are known for every partition.
    pub(crate) fn with_last_in_sync<'r>(
        mut self,
        by_partition: impl Iterator<Item = Option<&'r Vec<u32>>>,
        running: &BTreeSet<u32>,
    ) -> Self {
        if let Some(lists) = by_partition.collect::<Option<Vec<_>>>() {
            let brokers = lists.into_iter().flatten().copied().into_set();
            self.facts_mut().is_last_running = brokers.is_subset(running);
            self.facts_mut().last_in_sync = Some(brokers);
        }
        self
    }

    pub(crate) fn with_out_of_sync(mut self, brokers: Vec<u32>, throttles: Vec<Throttle>) -> Self {
        (self.facts_mut().out_of_sync, self.facts_mut().throttles) = (brokers, throttles);
        self
    }

    pub(crate) fn with_replaced_voters(mut self, voters: Vec<(u32, String)>) -> Self {
        self.facts_mut().replaced_voters = voters;
        self
    }

    /// Whether the problem stays until the user repairs it.
    pub(crate) fn needs_repair(&self) -> bool {
        self.harm().stage == Stage::Files || !self.facts().replaced_voters.is_empty()
    }

    /// The broker that the finding's commands act on.
    pub(crate) fn acted_on(&self) -> Option<&Arc<str>> {
        let facts = self.facts.as_ref()?;
        facts.coordinator.as_ref().or(facts.broker.as_ref())
    }

    /// The broker that the finding's steps restart.
    pub(crate) fn restarted_broker(&self) -> Option<&Arc<str>> {
        self.acted_on().filter(|_| self.kind.restarts_broker(self.facts().version))
    }

    pub(crate) fn set_restart(&mut self, exposed: Option<Arc<[String]>>, accepts: Vec<String>) {
        (self.facts_mut().exposed, self.facts_mut().accepts) = (exposed, accepts);
    }

    pub(crate) fn with_home(mut self, home: &str) -> Self {
        self.facts_mut().home = Some(home.into());
        self.with("home", home)
    }

    pub(crate) fn with_transaction(mut self, transaction: &str) -> Self {
        self.facts_mut().transaction = Some(transaction.into());
        self.with("transaction", transaction)
    }

    /// Unlike the other setters, it leaves the arguments of the message as they are.
    pub(crate) fn set_coordinator(&mut self, coordinator: Option<&str>) {
        self.facts_mut().coordinator = coordinator.map(Arc::from);
    }

    pub(crate) fn with_coordinator(mut self, coordinator: Option<&str>) -> Self {
        self.set_coordinator(coordinator);
        self.with("coordinator", coordinator.unwrap_or(NO_BROKER))
    }

    pub(crate) fn with_marker(mut self, marker: MarkerType, is_resent: bool) -> Self {
        self.facts_mut().is_resent = is_resent;
        self.with_outcome(marker).with("state", if is_resent { "prepared" } else { "complete" })
    }

    pub(crate) fn with_outcome(mut self, outcome: MarkerType) -> Self {
        self.facts_mut().marker = Some(outcome);
        self.with("which", <&str>::from(outcome))
    }

    pub(crate) fn with_suffix(mut self, suffix: Option<u32>) -> Self {
        self.facts_mut().suffix = suffix;
        self.with("suffix", suffix.map_or_else(|| "none".to_owned(), |number| number.to_string()))
    }

    pub(crate) fn with_skewed_lag(mut self, lag: u64) -> Self {
        self.facts_mut().skewed_lag = Some(lag);
        self.with("lag", lag)
    }

    pub(crate) fn with_skew(mut self, skew: Skew) -> Self {
        self.facts_mut().skew = Some(skew);
        match skew {
            Skew::HotPartition { partition } => self.with("partition", partition.to_string()),
            _ => self,
        }
    }
}
