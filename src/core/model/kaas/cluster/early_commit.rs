//! Finds the groups that can lose offsets when they move, by trying the harmful order of requests on a copy of the cluster.
//!
//! In that order, the previous coordinator has stored offsets for two partitions. A commit for one of them then reaches
//! the new coordinator before any JoinGroup. Whether that happens on a real cluster depends on timing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Cluster;
use crate::base::collect::Collect;
use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::files::Content;
use crate::kaas::offset_store::Offsets;
use crate::kaas::offsets::{Fence, OffsetsFile, key_of};
use crate::protocol::api::Identity;
use crate::protocol::event::Cause;
use crate::protocol::version::Behaviour;

/// The keys of the partition that is committed and of the other one. No topic can have this name.
const PARTITIONS: [&str; 2] = ["?/0", "?/1"];

/// The consumer that commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Committer {
    /// It subscribes, and sends the member id that the previous coordinator gave it.
    Member,
    /// It uses `assign()`, and never joins. No broker refuses its commit and accepts a member's.
    Assigned,
}

/// What is known of the offsets that brokers had cached when the simulation started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Caches {
    /// They had none.
    Empty,
    /// A snapshot does not show them, so a broker may have had any group before.
    Unknown,
}

/// How a stored offset is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Loss {
    /// The file no longer has the partition.
    Erased,
    /// The file has an earlier offset.
    Rewound,
}

impl Cluster {
    /// The groups that lose an offset if a commit is their first request to the broker that is about to take them over.
    #[must_use]
    pub fn offsets_at_risk(
        &self,
        takeovers: &[(Arc<str>, Arc<str>)],
        committer: Committer,
        caches: Caches,
    ) -> BTreeSet<Arc<str>> {
        let losses = self.possible_losses(takeovers, committer, caches);
        losses.into_keys().into_set()
    }

    /// The same groups, each with the way in which it loses the offset.
    #[must_use]
    pub fn possible_losses(
        &self,
        takeovers: &[(Arc<str>, Arc<str>)],
        committer: Committer,
        caches: Caches,
    ) -> BTreeMap<Arc<str>, Loss> {
        let mut at_risk = self.try_early_commits(takeovers.iter(), committer, Past::None);
        if caches == Caches::Unknown {
            let undecided = takeovers.iter().filter(|(group, broker)| {
                !at_risk.contains_key(group)
                    && self.brokers.get(broker).is_some_and(|b| b.is_original)
            });
            at_risk.extend(self.try_early_commits(undecided, committer, Past::Coordinator));
        }
        at_risk
    }

    /// The groups that lose an offset if the previous coordinator writes once more after the new one has read the file.
    #[must_use]
    pub fn offsets_at_risk_with_two_writers(
        &self,
        takeovers: &[(Arc<str>, Arc<str>)],
        committer: Committer,
    ) -> BTreeSet<Arc<str>> {
        let losses = self.try_early_commits(takeovers.iter(), committer, Past::SecondWriter);
        losses.into_keys().into_set()
    }

    /// Whether a broker has cached the offsets of a group that it does not coordinate.
    #[must_use]
    pub fn has_stale_offsets(&self) -> bool {
        (self.brokers.keys()).any(|id| !self.stale_caches(id).is_empty())
    }

    /// The groups whose offsets a broker has cached, and that it does not coordinate.
    #[must_use]
    pub fn stale_caches(&self, broker: &str) -> Vec<Arc<str>> {
        self.brokers.get(broker).map_or_else(Vec::new, |broker| {
            let mut groups = broker.offsets.groups();
            groups.retain(|group| !broker.accepts(group));
            groups
        })
    }

    /// What a write of the broker's cache does to the group's real partitions. `None` if it has cached none of them.
    fn loss_from_cache(&self, group: &str, broker: &str) -> Option<Loss> {
        let cached = self.brokers.get(broker)?.offsets.offsets(group);
        let cached = cached.iter().map(|at| key_of(&at.topic, at.partition)).into_set();
        if cached.is_empty() {
            return None;
        }
        let file = self.offsets_file(group).and_then(Result::ok);
        let mut stored = file.iter().flat_map(|file| &file.offsets);
        Some(match stored.all(|at| cached.contains(&*at.key)) {
            true => Loss::Rewound,
            false => Loss::Erased,
        })
    }

    fn try_early_commits<'t>(
        &self,
        takeovers: impl Iterator<Item = &'t (Arc<str>, Arc<str>)>,
        committer: Committer,
        past: Past,
    ) -> BTreeMap<Arc<str>, Loss> {
        let mut copy = self.clone();
        copy.record_states(false);
        // A fault only delays the harmful write.
        copy.files.clear_write_faults();
        copy.brokers.values_mut().for_each(|b| *b = b.accepting_all());
        // One trial answers for all groups of which a broker holds nothing.
        let mut trials = BTreeMap::new();
        let losing = takeovers.filter_map(|(group, id)| {
            // Offsets that cannot be stored exist only in the previous coordinator's memory, if it accepts them.
            let Some(path) = self.files.offsets_path(group) else {
                let is_accepted = !self.design.version.has(Behaviour::WritesFirst);
                return is_accepted.then(|| (group.clone(), Loss::Erased));
            };
            let is_held = (self.brokers.get(id))
                .is_some_and(|b| b.offsets.has(group) || b.resident.contains_key(group));
            let tried = (*trials.entry((id, is_held.then_some(group))).or_insert_with(|| {
                let new = || Broker::fresh(id.clone()).accepting_all();
                copy.brokers.entry(id.clone()).or_insert_with(new);
                copy.with_broker(id, Cause::Command, |broker, context| {
                    let trial = Trial { group, path: path.into() };
                    trial.prepare(broker, context, past);
                    trial.loss(broker, context, committer)
                })?
            }))?;
            // No cache has the trial's partitions, so the trial alone would always find them erased.
            let loss = self.loss_from_cache(group, id).unwrap_or(tried);
            Some((group.clone(), loss))
        });
        losing.into_map()
    }
}

/// What a broker has done with a group before another one writes its file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Past {
    None,
    /// It has loaded the offsets, and then an assignment that gives the group to the other broker.
    Coordinator,
    /// It has loaded the offsets as the new coordinator.
    SecondWriter,
}

/// The requests of one group.
struct Trial<'g> {
    group: &'g Arc<str>,
    path: Arc<str>,
}

impl Trial<'_> {
    fn prepare(&self, broker: &mut Broker, context: &mut HandlerContext<'_>, past: Past) {
        if past != Past::None {
            self.store(context, 1);
            broker.offsets.on_first_join(context, self.group);
        }
        if past == Past::Coordinator {
            (broker.offsets).on_assignment(context.env.design, |group| group != &**self.group);
        }
    }

    fn loss(
        &self,
        broker: &mut Broker,
        context: &mut HandlerContext<'_>,
        committer: Committer,
    ) -> Option<Loss> {
        let ([committed, other], stored) = (PARTITIONS, 2);
        self.store(context, stored);
        let (member_id, generation_id) = match committer {
            Committer::Member => ("member of the previous coordinator", 1),
            Committer::Assigned => ("", -1),
        };
        let who = Identity { member_id: member_id.into(), group_instance_id: None, generation_id };
        broker.commit_offsets(context, self.group, &who, offsets_of(&[committed], stored + 1));
        let file = (context.read(&self.path)).and_then(|text| OffsetsFile::parse(&text).ok());
        let mut kept = file.into_iter().flat_map(|file| file.offsets);
        match kept.find(|kept| kept.key == other) {
            None => Some(Loss::Erased),
            Some(kept) => (kept.offset != stored).then_some(Loss::Rewound),
        }
    }

    /// Writes the file as another coordinator would have left it.
    fn store(&self, context: &mut HandlerContext<'_>, offset: i64) {
        let text = offsets_of(&PARTITIONS, offset).to_text(Fence::default());
        (context.env.files).put(&self.path, Content::Text(text.into()), context.env.design);
    }
}

fn offsets_of(partitions: &[&str], offset: i64) -> Offsets {
    let offsets = partitions.iter().map(|key| ((*key).to_owned(), offset));
    Offsets { offsets: offsets.into_map(), ..Offsets::default() }
}
