//! The committed offsets that are gone or lower in a later snapshot, in either system.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use serde::{Serialize, Serializer};

use crate::ignore::{Field, Ignore, Subject};
use crate::redact::Redaction;
use crate::registry::{self, Kind};

/// The committed offsets that differ for the worse. Each list is sorted by group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetDiff {
    /// The offsets that the later snapshot no longer has.
    pub lost: Vec<OffsetChange>,
    /// The offsets that are lower in the later snapshot.
    pub reset: Vec<OffsetChange>,
    /// The groups of the earlier snapshot whose offsets either copy does not show.
    pub not_compared: Vec<Arc<str>>,
    /// The groups that `lost` had before [`Self::exempt`] removed some of them.
    groups_with_losses: Vec<Arc<str>>,
    /// The number of offsets that were looked up in the later snapshot.
    pub(crate) compared: u32,
    /// The number of those that are neither gone nor lower.
    pub(crate) kept: u32,
}

/// One partition's committed offset in both snapshots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct OffsetChange {
    pub group_id: Arc<str>,
    pub topic: Arc<str>,
    pub partition: i64,
    #[serde(serialize_with = "decimal")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub before: u64,
    #[serde(serialize_with = "optional_decimal")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub after: Option<u64>,
}

impl OffsetDiff {
    /// The groups with an offset that is gone or lower.
    pub(crate) fn harmed(&self) -> BTreeSet<&str> {
        groups_of(&self.lost).chain(groups_of(&self.reset)).into_set()
    }

    /// Whether the group has lost an offset, exempt or not.
    pub(crate) fn has_lost(&self, id: &str) -> bool {
        self.lost.binary_search_by(|change| (*change.group_id).cmp(id)).is_ok()
            || self.groups_with_losses.binary_search_by(|loser| (**loser).cmp(id)).is_ok()
    }

    /// Removes what is exempt.
    pub(crate) fn exempt(&mut self, ignore: &mut Ignore) {
        if !ignore.is_empty() {
            self.groups_with_losses =
                self.lost.iter().map(|change| change.group_id.clone()).collect();
            self.lost.retain(|change| !ignore.exempt(&change.subject(registry::OFFSET_LOST)));
            self.reset.retain(|change| !ignore.exempt(&change.subject(registry::OFFSET_RESET)));
            (self.not_compared)
                .retain(|id| !ignore.exempt(&Subject::of_group(id, registry::NOT_COMPARED)));
        }
    }

    pub(crate) fn redact(&mut self, redaction: &Redaction) {
        for change in self.lost.iter_mut().chain(&mut self.reset) {
            change.group_id = redaction.pseudonym(&change.group_id);
            change.topic = redaction.pseudonym(&change.topic);
        }
        for group in &mut self.not_compared {
            *group = redaction.pseudonym(group);
        }
    }
}

impl OffsetChange {
    pub(crate) fn subject(&self, kind: &Kind) -> Subject {
        Subject::of_group(&self.group_id, kind).with(Field::Topic, self.topic.clone())
    }
}

/// The ids of the groups, each once.
pub(crate) fn groups_of(changes: &[OffsetChange]) -> impl Iterator<Item = &str> {
    let groups = changes.chunk_by(|one, next| one.group_id == next.group_id);
    groups.filter_map(|changes| Some(&*changes.first()?.group_id))
}

/// The first change in each topic of each group, and the number of changes there.
pub(crate) fn by_topic(changes: &[OffsetChange]) -> impl Iterator<Item = (&OffsetChange, u32)> {
    let topics =
        changes.chunk_by(|one, next| one.group_id == next.group_id && one.topic == next.topic);
    topics.filter_map(|changes| Some((changes.first()?, u32_of(changes.len()))))
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn decimal<S: Serializer>(offset: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(offset)
}

#[allow(clippy::ref_option, reason = "serde passes a reference")]
fn optional_decimal<S: Serializer>(offset: &Option<u64>, serializer: S) -> Result<S::Ok, S::Error> {
    offset.map(|offset| offset.to_string()).serialize(serializer)
}
