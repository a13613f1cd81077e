//! Checks of group offsets files.

use std::cmp::Reverse;

use orrery_input::volume::{Content, GroupFile, Volume};
use orrery_measure::answer::Fix;
use orrery_model::base::json::{JsonError, Path};
use orrery_model::base::lookup::Lookup;
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::kaas::offsets::{
    Anomaly, AnomalyKind, Committed, Fence, OffsetsFile, is_valid_partition,
};
use orrery_model::kaas::ownership::View;

use crate::evidence::clock::{Clock, PRECISION_MS};
use crate::ignore::Subject;
use crate::keys;
use crate::problem::Problem;
use crate::registry::*;

pub(super) fn check_file<'v>(
    found: &mut Vec<Problem>,
    file: &GroupFile,
    view: Option<&'v View>,
    topics: Option<&KnownPartitions>,
    ahead: Option<Fence>,
) {
    let start = found.len();
    match &file.content {
        Content::Loaded(offsets) => {
            let anomalies = offsets.anomalies.iter();
            found.extend(
                anomalies.map(|anomaly| {
                    anomaly_finding(file, anomaly).with_fix(fix_of(anomaly, offsets))
                }),
            );
            if let (Some(view), Some(topics)) = (view, topics) {
                found.extend(check_fence(file, offsets, view, ahead));
                found.extend(topics.check_partitions(file, offsets));
            }
        }
        Content::Refused(error) => {
            let fix = is_byte_order_mark(error).then_some(Fix::RemoveByteOrderMark);
            found.push(new_finding(OFFSETS_FILE_REFUSED, file).with_error(error).with_fix(fix));
        }
        Content::Empty => {
            found.push(new_finding(OFFSETS_FILE_REFUSED, file).with_reason(keys::JSON_EMPTY))
        }
        Content::Unreadable(reason) => {
            found.push(new_finding(FILE_UNREADABLE, file).with("reason", reason.as_str()));
        }
        Content::Directory => found.push(new_finding(DIRECTORY_NAMED_LIKE_GROUP, file)),
    }
    for finding in found.iter_mut().skip(start) {
        if [OFFSETS_FILE_REFUSED, OFFSETS_IN_OLD_SHAPE].contains(&finding.kind) {
            let running =
                |view: &'v View| view.coordinator(&file.group_id).filter(|id| view.serves(id));
            finding.set_coordinator(view.and_then(running));
        }
    }
}

/// Summarizes the range of fences across all files. Files without a fence are reported
/// individually.
pub(super) fn fences(volume: &Volume, view: &View) -> Option<Problem> {
    let loaded: Vec<Fence> =
        volume.groups.iter().filter_map(|file| Some(file.content.loaded()?.fence)).collect();
    let fenced = || loaded.iter().filter(|fence| fence.is_set());
    let (low, high) = (fenced().min()?, fenced().max()?);
    let finding = Problem::new(FENCES_IN_ALL, "__consumer_offsets")
        .with("stamped", orrery_model::base::cast::u32_of(fenced().count()))
        .with("files", orrery_model::base::cast::u32_of(loaded.len()))
        .with("low", format_fence(*low))
        .with("high", format_fence(*high))
        .with("assignment", format_fence(current_fence(view)));
    Some(finding)
}

/// The fence that brokers have written since `assignment.json`, if it is newer than that file's.
pub(super) fn fence_ahead(volume: &Volume, view: &View, clock: &Clock) -> Option<Fence> {
    let is_after = |modified_ms, time_ms: i64| {
        clock.written_ms(modified_ms) > Some(time_ms.saturating_add(PRECISION_MS))
    };
    let since_ms = clock.written_ms(volume.assignment_modified_ms)?;
    let later = volume.groups.iter().filter(|file| is_after(file.modified_ms, since_ms));
    // A restored offsets file has a new time too. It disagrees with the other commits, or has
    // another epoch than an assignment that the controller itself has written, and no consumer rewrites it.
    let later = later.filter_map(|file| Some((file.content.loaded()?.fence, file.modified_ms)));
    let (fence, modified_ms) =
        later.min_by_key(|(fence, modified_ms)| (*fence, Reverse(*modified_ms)))?;
    let is_edited = is_after(volume.assignment_modified_ms, clock.assignment_ms?);
    let current = current_fence(view);
    let is_committed = is_edited
        || fence.controller_epoch == current.controller_epoch
        || clock.is_recent(modified_ms);
    (fence > current && is_committed).then_some(fence)
}

/// A file of an earlier controller has gone back, and the present one replaces it with its next assignment.
/// Under the same epoch, the controller itself may be behind the brokers.
pub(super) fn outdated_assignment(view: &View, ahead: Fence) -> Problem {
    let finding = match ahead.controller_epoch > view.assignment().controller_epoch {
        true => Problem::new(ASSIGNMENT_WENT_BACK, ASSIGNMENT),
        false => {
            Problem::new(ASSIGNMENT_IGNORED, ASSIGNMENT).with_broker(&view.assignment().controller)
        }
    };
    finding.with("stamp", format_fence(ahead)).with("assignment", format_fence(current_fence(view)))
}

/// The fence that a broker on the accepted assignment writes.
pub(super) fn current_fence(view: &View) -> Fence {
    let assignment = view.assignment();
    Fence {
        controller_epoch: assignment.controller_epoch,
        assignment_version: assignment.assignment_version,
    }
}

pub(super) fn format_fence(fence: Fence) -> String {
    format!("{}/{}", fence.controller_epoch, fence.assignment_version)
}

/// The edit that repairs an offsets file in the old format. It is offered only if the file has nothing but offsets.
fn fix_of(anomaly: &Anomaly, file: &OffsetsFile) -> Option<Fix> {
    use AnomalyKind::{NoFence, OldShape, WhiteSpace};
    let mut kinds = file.anomalies.iter().map(|other| other.kind);
    (anomaly.kind == OldShape
        && file.fence_at.is_none()
        && kinds.all(|kind| matches!(kind, OldShape | NoFence | WhiteSpace)))
    .then_some(Fix::WrapOffsets)
}

fn anomaly_finding(file: &GroupFile, anomaly: &Anomaly) -> Problem {
    let kind = match anomaly.kind {
        AnomalyKind::OldShape => OFFSETS_IN_OLD_SHAPE,
        AnomalyKind::ByPosition => OFFSETS_BY_POSITION,
        AnomalyKind::NoOffsets => OFFSETS_FILE_WITHOUT_OFFSETS,
        AnomalyKind::NoFence => OFFSETS_WITHOUT_FENCE,
        AnomalyKind::CamelFence => FENCE_IN_CAMEL_CASE,
        AnomalyKind::StrayMetadata => METADATA_WITHOUT_OFFSET,
        AnomalyKind::Negative => OFFSET_BELOW_ZERO,
        AnomalyKind::Beyond53Bits => OFFSET_BEYOND_53_BITS,
        AnomalyKind::Unreachable => OFFSET_KEY_UNREACHABLE,
        AnomalyKind::UnlikelyKey => OFFSET_KEY_UNLIKELY,
        AnomalyKind::DuplicateKey => OFFSET_KEY_TWICE,
        AnomalyKind::UnknownField => OFFSETS_UNKNOWN_FIELD,
        AnomalyKind::WhiteSpace => OFFSETS_WHITE_SPACE,
    };
    let mut finding = new_finding(kind, file).items(&anomaly.items);
    finding.path = Some(anomaly.path.clone());
    finding.at = Some(anomaly.at);
    finding
}

/// Reports a fence newer than the assignment in use, which makes every commit fail.
fn check_fence(
    file: &GroupFile,
    offsets: &OffsetsFile,
    view: &View,
    ahead: Option<Fence>,
) -> Option<Problem> {
    let current = ahead.unwrap_or_else(|| current_fence(view));
    if offsets.fence <= current {
        return None;
    }
    let finding = new_finding(FENCE_NEWER_THAN_ASSIGNMENT, file)
        .with("stamp", format_fence(offsets.fence))
        .with("assignment", format_fence(current))
        .with_optional_broker(view.coordinator(&file.group_id));
    Some(match offsets.fence_at {
        Some(at) => finding.at(&Path::root().member("fence"), at),
        None => finding,
    })
}

/// The assignment's partitions as `topic/partition` keys.
pub(super) struct KnownPartitions(Lookup<String, ()>);

impl KnownPartitions {
    pub fn of(view: &View) -> Self {
        let rows = &view.assignment().partitions;
        let mut keys = Lookup::with_capacity(rows.len());
        for row in rows {
            keys.insert(format!("{}/{}", row.topic, row.partition), ());
        }
        Self(keys)
    }

    /// Reports well-formed keys whose partition is not in the assignment.
    fn check_partitions(&self, file: &GroupFile, offsets: &OffsetsFile) -> Option<Problem> {
        let is_unknown = |committed: &&Committed| {
            self.0.get(committed.key.as_str()).is_none()
                && committed
                    .place()
                    .is_some_and(|(topic, partition)| is_valid_partition(topic, partition))
        };
        let unknown: Vec<&Committed> = offsets.offsets.iter().filter(is_unknown).collect();
        let first = unknown.iter().min_by_key(|committed| committed.at)?;
        let items: Vec<&str> = unknown.iter().map(|committed| committed.key.as_str()).collect();
        let places = unknown.iter().filter_map(|committed| committed.place());
        let path = Path::root().member("offsets").member(&first.key);
        Some(
            new_finding(OFFSET_OF_UNKNOWN_PARTITION, file)
                .at(&path, first.at)
                .in_parts(places.map(|(topic, partition)| Subject::partition(topic, partition)))
                .items(&items),
        )
    }
}

fn new_finding(kind: &'static Kind, file: &GroupFile) -> Problem {
    Problem::new(kind, &file.path).with_group(&file.group_id)
}

#[expect(clippy::disallowed_fields, reason = "the id of the key is the code of the error")]
fn is_byte_order_mark(error: &JsonError) -> bool {
    error.message.key.id == "json-byte-order-mark"
}
