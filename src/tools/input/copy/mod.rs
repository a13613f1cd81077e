//! What a copy of a cluster shows beyond the [`Volume`](crate::volume::Volume) and
//! [`Tables`](crate::tables::Tables). docs/INPUT.md describes the archive of `kaas-orrery copy`.

mod calls;
mod manifest;
mod rollout;
mod search;
mod settings;
mod share;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::answer::{Source, Target, is_withheld};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::names::split_number;
use orrery_model::base::time::WallTime;
use orrery_model::protocol::version::Version;

pub use self::calls::{Call, Tool};
pub(crate) use self::manifest::Manifest;
pub use self::manifest::{Healthz, MANIFEST, Pod, is_manifest};
pub use self::rollout::Rollout;
pub use self::search::Search;
pub(crate) use self::settings::is_anonymous;
pub use self::settings::{BrokerSettings, broker_settings, without_node_addresses};
pub use self::share::shared;
use crate::detect::is_archive_name;
use crate::keys;
use crate::tables::{Group, Location, OffsetsPartition, OffsetsTopic, Quorum, QuorumFailure};

/// The facts beside a volume or a set of tables. By default, all are unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Extras {
    /// Where the copy is from; `None` without a manifest, and after redaction.
    pub source: Option<Source>,
    /// When the last part of the copy ended.
    pub time: Option<WallTime>,
    /// The pods of kaas by broker id; `None` if they were not read.
    pub pods: Option<BTreeMap<String, Pod>>,
    /// The release of kaas that was given to `copy`.
    pub recorded_version: Option<Version>,
    /// The release of kaas that the user has named since.
    pub given_version: Option<Version>,
    /// The `StatefulSet` of kaas; `None` if it was not read.
    pub rollout: Option<Rollout>,
    /// What each kaas broker that has answered says about itself.
    pub healthz: BTreeMap<String, Healthz>,
    /// The Ready ones that were asked, and have not answered.
    pub silent_brokers: Vec<String>,
    /// `None` if the brokers of Apache Kafka were not asked, or none has answered.
    pub broker_settings: Option<BrokerSettings>,
    /// The addresses at which a tool could not reach brokers of Apache Kafka. They are not kept with the tables' text.
    pub unreachable: BTreeMap<u32, String>,
    /// The controllers of Apache Kafka; `None` if no table shows them.
    pub quorum: Option<Quorum>,
    /// Why `copy` could not read them.
    pub quorum_failure: Option<QuorumFailure>,
    /// The output of `describe --status`, while the files are being read.
    pub quorum_status: Option<Location>,
    /// The calls of Kafka's tools that a manifest dates.
    pub calls: Vec<Call>,
    /// Whether Kafka's tools ran with `--command-config`, which usually holds a login.
    pub has_login: bool,
    /// The described topics other than `__consumer_offsets`. Their rows have the same form.
    pub topics: BTreeMap<Arc<str>, OffsetsTopic>,
    /// Whether a manifest shows that there are no others, as far as the user may describe them.
    pub has_all_topics: bool,
    /// The rows of `--under-replicated-partitions` with their topics; `None` unless they or `topics` show every
    /// replica that is out of sync.
    pub under_replicated: Option<Vec<(Arc<str>, OffsetsPartition)>>,
    /// The first offset of each partition's log, as far as the copy shows it.
    pub log_starts: BTreeMap<(Arc<str>, u32), u64>,
    /// Whether `kafka-groups --list` was read, so that all Streams groups are known.
    pub are_streams_listed: bool,
    /// The Streams groups whose offsets no table shows. The tool prints none for an empty group.
    pub streams_without_offsets: BTreeSet<String>,
    /// For each group that is described more than once, its last description but one, or the first
    /// that has the same commits as that.
    pub earlier: BTreeMap<String, Progress>,
}

impl Extras {
    /// The cluster of the last of these copies that names one.
    #[must_use]
    pub fn target_of(copies: &[&Self], paths: Vec<String>, ignore: Vec<String>) -> Target {
        let source = copies.iter().rev().find_map(|extras| extras.source.clone());
        // The option would also overrule the image tags of the other snapshots.
        let mut named = copies.iter().map(|extras| extras.named_version());
        let given_version = named.next().flatten().filter(|one| named.all(|own| own == Some(*one)));
        Target { source, paths, ignore, given_version, asks_for_namespace: false }
    }

    /// The cluster from which the copy was taken.
    #[must_use]
    pub fn target(&self) -> Target {
        Self::target_of(&[self], Vec::new(), Vec::new())
    }

    /// The release that the user has named. One option cannot describe both sides of an upgrade, so the recorded one wins.
    #[must_use]
    pub fn named_version(&self) -> Option<Version> {
        self.recorded_version.or(self.given_version)
    }

    /// A topic that is created again gets a new id. A broker before 2.8 has only the zero id.
    #[must_use]
    pub fn topic_id(&self, name: &str) -> Option<&str> {
        let id = self.topics.get(name)?.id.as_deref();
        id.filter(|id| id.contains(|ch| ch != 'A'))
    }

    /// Whether Kafka's tools reach the cluster through one broker only.
    #[must_use]
    pub fn depends_on_one_broker(&self) -> bool {
        self.uses_exec()
            || matches!(&self.source, Some(Source::Kafka { bootstrap_server, .. }) if !bootstrap_server.contains(','))
    }

    /// Whether Kafka's tools ran through `--exec`, and so one after another.
    #[must_use]
    pub const fn uses_exec(&self) -> bool {
        matches!(self.source, Some(Source::Kafka { used_exec: true, .. }))
    }

    /// Before 0.7.0, a manifest had no times for the quorum. That table was read last, and has the time of its answer.
    pub(crate) fn date_quorum_call(&mut self) {
        let leader = self.quorum.as_ref().and_then(Quorum::leader);
        if let Some(ended_ms) = leader.and_then(|(_, leader)| leader.caught_up_ms)
            && let Some(time) = self.time
            && self.calls.iter().all(|call| call.tool != Tool::Quorum)
        {
            self.calls.push(Call {
                tool: Tool::Quorum,
                started_ms: time.unix_ms(),
                ended_ms,
                is_answered: true,
            });
        }
    }

    /// Whether it has a row of any partition.
    pub(crate) fn describes_partitions(&self) -> bool {
        let mut topics = self.topics.values();
        topics.any(|topic| !topic.partitions.is_empty())
            || self.under_replicated.iter().any(|rows| !rows.is_empty())
    }

    /// Whether a kaas broker has a Ready pod, if the copy shows that.
    #[must_use]
    pub fn is_ready(&self, broker: &str) -> Option<bool> {
        Some(self.pods.as_ref()?.get(broker).is_some_and(|pod| pod.ready))
    }

    /// Whether a `NetworkPolicy` can explain the silent brokers. The pod that asks then reaches at most its own broker.
    #[must_use]
    pub fn may_block_healthz(&self) -> bool {
        matches!((self.healthz.len(), self.silent_brokers.len()), (0, 1..) | (1, 2..))
    }

    /// Whether a scale-down has removed this kaas broker, and its pod is gone.
    #[must_use]
    pub fn is_scaled_away(&self, broker: &str) -> bool {
        self.is_leaving(broker) && !self.pods.iter().any(|pods| pods.contains_key(broker))
    }

    /// The kaas brokers whose pods were restarted, added or removed before a later copy, as far as both show their pods.
    #[must_use]
    pub fn changed_pods(&self, later: &Self) -> BTreeSet<String> {
        let (Some(old), Some(new)) = (&self.pods, &later.pods) else {
            return BTreeSet::new();
        };
        let is_changed = |id: &&String| {
            let [old, new] = [old, new].map(|pods| pods.get(*id).map(|pod| &pod.instance));
            old != new
        };
        old.keys().chain(new.keys()).filter(is_changed).cloned().into_set()
    }

    /// How often each kaas broker has at least restarted before a later copy, as far as both show their pods.
    #[must_use]
    pub fn restarts_by(&self, later: &Self) -> BTreeMap<String, u32> {
        let pods = self.pods.iter().zip(&later.pods);
        let pairs = pods.flat_map(|(old, new)| new.iter().map(|(id, pod)| (id, old.get(id), pod)));
        let counts = pairs.filter_map(|(id, old, new)| {
            let (uid, count) = new.restarts()?;
            Some((
                id.clone(),
                match old.map(Pod::restarts) {
                    Some(Some((same, former))) if same == uid => count.saturating_sub(former),
                    Some(Some(_)) => count.saturating_add(1),
                    _ => count,
                },
            ))
        });
        counts.into_map()
    }

    /// Whether the `StatefulSet` should no longer have this kaas broker.
    #[must_use]
    pub fn is_leaving(&self, broker: &str) -> bool {
        let ordinal = split_number(broker).1.parse::<u32>().ok();
        self.rollout
            .as_ref()
            .zip(ordinal)
            .is_some_and(|(set, ordinal)| ordinal >= set.desired_replicas)
    }

    /// The tables of Apache Kafka show their cluster themselves, and a context is only a local name.
    ///
    /// # Errors
    /// The manifests name two releases of kaas, whose offsets do not fit each other.
    pub fn require_same_release(&self, other: &Self) -> Result<(), Message> {
        if let Some(Source::Kaas { release, namespace, .. }) = &self.source
            && let Some(Source::Kaas { release: other_release, namespace: other_namespace, .. }) =
                &other.source
            && (release != other_release
                || matches!((namespace, other_namespace), (Some(one), Some(other)) if one != other && is_withheld(one) == is_withheld(other)))
        {
            return Err(keys::MANIFEST_OTHER_CLUSTER.into());
        }
        Ok(())
    }
}

/// How far a group was in one description.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub time_ms: Option<i64>,
    /// The sum of its committed offsets.
    pub committed: u64,
    pub lag: u64,
}

impl Progress {
    /// `None` if the description lacks rows or has no committed offset.
    #[must_use]
    pub fn of(group: &Group) -> Option<Self> {
        let offsets = group.offsets.iter().filter_map(|row| row.committed);
        Some(Self {
            time_ms: group.time_ms,
            committed: offsets.reduce(u64::wrapping_add)?,
            lag: group.lag().filter(|_| !group.is_partial)?,
        })
    }
}

/// The archive that a path leads into, or else the path.
#[must_use]
pub fn outer_path(path: &str) -> &str {
    let mut parents = path.match_indices('/').filter_map(|(end, _)| path.get(..end));
    parents.find(|parent| is_archive_name(parent)).unwrap_or(path)
}

/// The name of a file, without the ending of its compression.
pub(crate) fn plain_name(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.trim_end_matches(".gz").trim_end_matches(".zst")
}
