//! Finds the groups that can lose offsets when they move, by trying the harmful order of requests on a copy of the cluster.
//!
//! In that order, the previous coordinator has stored offsets for two partitions. A commit for one of them then reaches
//! the new coordinator before any JoinGroup. Whether that happens on a real cluster depends on timing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Cluster;
use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::files::Content;
use crate::kaas::offset_store::Offsets;
use crate::kaas::offsets::{Fence, OffsetsFile};
use crate::protocol::api::Identity;
use crate::protocol::event::Cause;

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

impl Cluster {
    /// The groups that lose an offset if a commit is their first request to the broker that is about to take them over.
    #[must_use]
    pub fn offsets_at_risk(
        &self,
        takeovers: &[(Arc<str>, Arc<str>)],
        committer: Committer,
        caches: Caches,
    ) -> BTreeSet<Arc<str>> {
        let mut at_risk = self.try_early_commits(takeovers.iter(), committer, Past::None);
        if caches == Caches::Unknown {
            let undecided = takeovers.iter().filter(|(group, broker)| {
                !at_risk.contains(group) && self.brokers.get(broker).is_some_and(|b| b.is_original)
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
        self.try_early_commits(takeovers.iter(), committer, Past::SecondWriter)
    }

    /// Whether a broker has cached the offsets of a group that it does not coordinate.
    #[must_use]
    pub fn has_stale_offsets(&self) -> bool {
        let mut brokers = self.brokers.values();
        brokers.any(|broker| (broker.offsets.groups().iter()).any(|group| !broker.accepts(group)))
    }

    fn try_early_commits<'t>(
        &self,
        takeovers: impl Iterator<Item = &'t (Arc<str>, Arc<str>)>,
        committer: Committer,
        past: Past,
    ) -> BTreeSet<Arc<str>> {
        let mut copy = self.clone();
        copy.record_states(false);
        // A fault only delays the harmful write.
        copy.files.clear_write_faults();
        copy.brokers
            .values_mut()
            .for_each(|b| *b = b.accepting_all());
        // One trial answers for all groups of which a broker holds nothing.
        let mut trials = BTreeMap::new();
        let losing = takeovers.filter(|(group, id)| {
            // Offsets that cannot be stored exist only in the previous coordinator's memory, if it accepts them.
            let Some(path) = self.files.offsets_path(group) else {
                return !self.design.version.behaviour().writes_first;
            };
            let is_held = (self.brokers.get(id))
                .is_some_and(|b| b.offsets.has(group) || b.resident.contains_key(group));
            *trials
                .entry((id, is_held.then_some(group)))
                .or_insert_with(|| {
                    let new = || Broker::fresh(id.clone()).accepting_all();
                    copy.brokers.entry(id.clone()).or_insert_with(new);
                    let lost = copy.with_broker(id, Cause::Command, |broker, context| {
                        let trial = Trial {
                            group,
                            path: path.into(),
                        };
                        trial.prepare(broker, context, past);
                        trial.loses_offset(broker, context, committer)
                    });
                    lost == Some(true)
                })
        });
        losing.map(|(group, _)| group.clone()).collect()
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

    fn loses_offset(
        &self,
        broker: &mut Broker,
        context: &mut HandlerContext<'_>,
        committer: Committer,
    ) -> bool {
        let ([committed, other], stored) = (PARTITIONS, 2);
        self.store(context, stored);
        let (member_id, generation_id) = match committer {
            Committer::Member => ("member of the previous coordinator", 1),
            Committer::Assigned => ("", -1),
        };
        let who = Identity {
            member_id: member_id.into(),
            group_instance_id: None,
            generation_id,
        };
        broker.commit_offsets(
            context,
            self.group,
            &who,
            offsets_of(&[committed], stored + 1),
        );
        let file = (context.read(&self.path)).and_then(|text| OffsetsFile::parse(&text).ok());
        let mut kept = file.into_iter().flat_map(|file| file.offsets);
        !kept.any(|kept| kept.key == other && kept.offset == stored)
    }

    /// Writes the file as another coordinator would have left it.
    fn store(&self, context: &mut HandlerContext<'_>, offset: i64) {
        let text = offsets_of(&PARTITIONS, offset).to_text(Fence::default());
        (context.env.files).put(&self.path, Content::Text(text.into()), context.env.design);
    }
}

fn offsets_of(partitions: &[&str], offset: i64) -> Offsets {
    let offsets = partitions.iter().map(|key| ((*key).to_owned(), offset));
    Offsets {
        offsets: offsets.collect(),
        ..Offsets::default()
    }
}
