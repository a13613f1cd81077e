//! Finds the offsets that kaas has dropped or misreported. It answers such requests with success, so no event says so.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::offset_rows::stored_offsets;
use orrery_model::base::cast::usize_of;
use orrery_model::base::time::Millis;
use orrery_model::kaas::offsets::key_of;
use orrery_model::kaas::rules::{STAGED_MOVED, TXN_END};
use orrery_model::protocol::api::{ApiKey, ErrorCode, Response};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::RuleId;
use orrery_model::sim::Replay;

use crate::Run;

/// The groups for which a transaction has committed since `start`, and no broker has stored its staged offsets.
pub(super) fn dropped_offsets(events: &[Event], start: Millis) -> Vec<Arc<str>> {
    // Whether the transaction that has staged offsets for a group has committed without them.
    let (mut staged, mut dropped) = (BTreeMap::new(), BTreeSet::new());
    for (event, group) in events.iter().filter_map(|event| Some((event, event.group.as_ref()?))) {
        let has_rule = |rule| event.rule == RuleId::Coordinator(rule);
        match event.what {
            EventKind::OffsetsStored { producer: Some(producer), .. } => {
                let is_earlier_dropped = staged.insert((group, producer), false) == Some(true);
                dropped.extend(is_earlier_dropped.then_some(group));
            }
            EventKind::TransactionEnded { producer: Some(producer), commit } => {
                let is_settled = has_rule(TXN_END) || !(commit || has_rule(STAGED_MOVED));
                if is_settled || event.at < start {
                    staged.remove(&(group, producer));
                } else if let Some(is_dropped) = staged.get_mut(&(group, producer)) {
                    *is_dropped = true;
                }
            }
            _ => {}
        }
    }
    dropped.extend(
        staged.into_iter().filter_map(|((group, _), is_dropped)| is_dropped.then_some(group)),
    );
    dropped.into_iter().cloned().collect()
}

/// An offset in a response that differs from the one in the group's file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Misread {
    pub(super) broker: Arc<str>,
    pub(super) answered: i64,
    pub(super) stored: i64,
}

/// The first wrong answer of kaas for each group, among the scenario's OffsetFetch requests since `start`.
pub(super) fn misread_offsets(run: &Run, start: Millis) -> BTreeMap<Arc<str>, Misread> {
    let (playback, mut groups, mut known) = (run.playback(), BTreeMap::new(), None);
    let is_fetch = |event: &Event| {
        matches!(
            event.what,
            EventKind::Answered { api: Some(ApiKey::OffsetFetch), error: ErrorCode::None, .. }
        )
    };
    let is_kaas = run.simulation().system().kaas().is_ok();
    for (index, frame) in (0..).zip(playback.frames()).take(usize_of(run.position())) {
        let counts = is_kaas && frame.at >= start && frame.step.is_some();
        let fetch = playback.events_of(index).iter().find(|event| counts && is_fetch(event));
        let Some(broker) = fetch.and_then(|event| event.broker.as_ref()) else { continue };
        let before = playback.frame_state(index, known.as_ref().map(|(at, state)| (*at, state)));
        let mut after = known.insert((index, before)).1.clone();
        _ = after.drain_responses();
        // The frame has run before, so it cannot fail.
        _ = frame.replay(&mut after);
        for envelope in after.drain_responses() {
            let Response::OffsetFetch(fetched) = envelope.response else { continue };
            for own in fetched.iter().filter(|own| own.error_code == ErrorCode::None) {
                let Some(stored) = stored_offsets(&after, &own.group_id) else { continue };
                let wrong =
                    own.topics.iter().find_map(|topic| {
                        topic.partitions.iter().find_map(|one| {
                            let stored = *stored.get(&key_of(&topic.name, one.partition_index))?;
                            let answered = one.committed_offset;
                            (one.error_code == ErrorCode::None && stored != answered)
                                .then(|| Misread { broker: broker.clone(), answered, stored })
                        })
                    });
                if let Some(wrong) = wrong {
                    groups.entry(own.group_id.clone()).or_insert(wrong);
                }
            }
        }
    }
    groups
}
