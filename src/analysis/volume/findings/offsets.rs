//! Checks of group offsets files.

use super::*;
use crate::base::lookup::Lookup;
use crate::input::volume::GroupFile;
use crate::kaas::offsets::{Committed, Fence, Oddity, OddityKind, OffsetsFile, is_likely};

pub(super) fn of_file(
    found: &mut Vec<Finding>,
    file: &GroupFile,
    view: Option<&View>,
    topics: Option<&Topics>,
) {
    match &file.content {
        Content::Loaded(offsets) => {
            let oddities = offsets.oddities.iter();
            found.extend(oddities.map(|oddity| of_oddity(file, oddity)));
            if let (Some(view), Some(topics)) = (view, topics) {
                found.extend(fence(file, offsets, view));
                found.extend(topics.unknown(file, offsets));
            }
        }
        Content::Refused(error) => found.push(about(OFFSETS_FILE_REFUSED, file).refused(error)),
        Content::Empty => found.push(about(OFFSETS_FILE_REFUSED, file).because(keys::JSON_EMPTY)),
        Content::Unreadable(reason) => {
            found.push(about(FILE_UNREADABLE, file).with("reason", reason.as_str()));
        }
        Content::Directory => found.push(about(DIRECTORY_NAMED_LIKE_GROUP, file)),
    }
}

/// Summarizes the range of fences across all files. Files without a fence are reported
/// individually.
pub(super) fn fences(volume: &Volume, view: &View) -> Option<Finding> {
    let loaded: Vec<Fence> = volume
        .groups
        .iter()
        .filter_map(|file| Some(file.content.loaded()?.fence))
        .collect();
    let stamped = || loaded.iter().filter(|fence| fence.is_set());
    let (low, high) = (stamped().min()?, stamped().max()?);
    let finding = Finding::new(FENCES_IN_ALL, "__consumer_offsets")
        .with("stamped", crate::base::cast::u32_of(stamped().count()))
        .with("files", crate::base::cast::u32_of(loaded.len()))
        .with("low", shown(*low))
        .with("high", shown(*high))
        .with("assignment", shown(present(view)));
    Some(finding)
}

/// The fence that a broker on the accepted assignment writes.
fn present(view: &View) -> Fence {
    let assignment = view.assignment();
    Fence {
        controller_epoch: assignment.controller_epoch,
        assignment_version: assignment.assignment_version,
    }
}

fn shown(fence: Fence) -> String {
    format!("{}/{}", fence.controller_epoch, fence.assignment_version)
}

fn of_oddity(file: &GroupFile, oddity: &Oddity) -> Finding {
    let kind = match oddity.kind {
        OddityKind::OldShape => OFFSETS_IN_OLD_SHAPE,
        OddityKind::ByPosition => OFFSETS_BY_POSITION,
        OddityKind::NoOffsets => OFFSETS_FILE_WITHOUT_OFFSETS,
        OddityKind::NoFence => OFFSETS_WITHOUT_FENCE,
        OddityKind::CamelFence => FENCE_IN_CAMEL_CASE,
        OddityKind::StrayMetadata => METADATA_WITHOUT_OFFSET,
        OddityKind::Negative => OFFSET_BELOW_ZERO,
        OddityKind::Beyond53Bits => OFFSET_BEYOND_53_BITS,
        OddityKind::Unreachable => OFFSET_KEY_UNREACHABLE,
        OddityKind::UnlikelyKey => OFFSET_KEY_UNLIKELY,
        OddityKind::DuplicateKey => OFFSET_KEY_TWICE,
        OddityKind::UnknownField => OFFSETS_UNKNOWN_FIELD,
        OddityKind::WhiteSpace => OFFSETS_WHITE_SPACE,
    };
    let mut finding = about(kind, file).items(&oddity.items);
    finding.path = Some(oddity.path.clone());
    finding.at = Some(oddity.at);
    finding
}

/// Reports a fence newer than the assignment, which makes every commit fail.
fn fence(file: &GroupFile, offsets: &OffsetsFile, view: &View) -> Option<Finding> {
    let present = present(view);
    if offsets.fence <= present {
        return None;
    }
    let finding = about(FENCE_NEWER_THAN_ASSIGNMENT, file)
        .with("stamp", shown(offsets.fence))
        .with("assignment", shown(present))
        .with(
            "broker",
            view.owner(&file.group_id).broker.unwrap_or("nobody"),
        );
    Some(match offsets.fence_at {
        Some(at) => finding.at(&Path::root().member("fence"), at),
        None => finding,
    })
}

/// The assignment's partitions as `topic/partition` keys.
pub(super) struct Topics(Lookup<String, ()>);

impl Topics {
    pub fn of(view: &View) -> Self {
        let rows = &view.assignment().partitions;
        let mut keys = Lookup::with_capacity(rows.len());
        for row in rows {
            keys.insert(format!("{}/{}", row.topic, row.partition), ());
        }
        Self(keys)
    }

    /// Reports well-formed keys whose partition is not in the assignment.
    fn unknown(&self, file: &GroupFile, offsets: &OffsetsFile) -> Option<Finding> {
        let is_unknown = |committed: &&Committed| {
            self.0.get(committed.key.as_str()).is_none()
                && committed
                    .place()
                    .is_some_and(|(topic, partition)| is_likely(topic, partition))
        };
        let unknown: Vec<&Committed> = offsets.offsets.iter().filter(is_unknown).collect();
        let first = unknown.iter().min_by_key(|committed| committed.at)?;
        let items: Vec<&str> = unknown
            .iter()
            .map(|committed| committed.key.as_str())
            .collect();
        let path = Path::root().member("offsets").member(&first.key);
        Some(
            about(OFFSET_OF_UNKNOWN_PARTITION, file)
                .at(&path, first.at)
                .items(&items),
        )
    }
}

fn about(kind: &'static Kind, file: &GroupFile) -> Finding {
    Finding::new(kind, &file.path).group(&file.group_id)
}
