//! The acknowledgements of markers, for which a prepared transaction waits.
//!
//! Source: kaas-rs/kaas-broker 12913fd, txn_markers.rs, marker_queue.rs, marker_watcher.rs.

use std::sync::Arc;

use super::assignment::Health;
use super::context::HandlerContext;
use super::coordinator::Broker;
use super::files::{Content, Files};
use super::markers::{QUEUE, name_hash};
use super::rules;
use super::transaction_files::{Marker, Transaction, grouped, places};
use super::transactions::{OpenSlot, TxnError};
use crate::protocol::design::Rules;
use crate::protocol::version::Behaviour;

/// The time after which a marker without an acknowledgement is queued again.
pub const RESEND_MS: i64 = 10_000;
const ACKS: &str = "marker_queue/acks/";

impl Broker {
    /// Makes one pass over a prepared transaction, and returns whether nothing is awaited any more.
    pub(super) fn await_markers(
        &mut self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        entry: &mut Transaction,
    ) -> Result<bool, TxnError> {
        let (before, now) = (entry.clone(), context.unix_ms);
        let marker = entry.marker(open.id);
        if entry.markers_sent_ms == 0 {
            self.resolve_offsets(context, &entry.groups, entry.producer_id, marker.commit)?;
            (entry.partitions, entry.markers_sent_ms) = (self.send_markers(context, &marker)?, now);
            if entry.partitions.is_empty() {
                return Ok(true);
            }
        } else if !entry.partitions.is_empty()
            && now.saturating_sub(entry.markers_sent_ms) >= RESEND_MS
            && let Ok(awaited) = self.send_markers(context, &marker)
        {
            (entry.partitions, entry.markers_sent_ms) = (awaited, now);
        }
        let mut acks = acks(context);
        acks.retain(|(_, ack)| ack.transactional_id == open.id && entry.awaits(ack));
        let done = acks.iter().flat_map(|(_, ack)| places(&ack.partitions));
        let (done, mut awaited) = (Vec::from_iter(done), Vec::from_iter(places(&entry.partitions)));
        awaited.retain(|place| !done.contains(place));
        awaited.sort_unstable();
        entry.partitions = grouped(awaited);
        if *entry != before {
            self.store(context, open, entry.clone(), rules::MARKERS_ACKNOWLEDGED)?;
        }
        for (path, _) in acks {
            context.remove(None, path, rules::MARKERS_ACKNOWLEDGED);
        }
        if !entry.partitions.is_empty() || self.has_copy(context, &marker) {
            return Ok(false);
        }
        self.resolve_offsets(context, &entry.groups, entry.producer_id, marker.commit)?;
        Ok(true)
    }

    /// Applies a queued marker, and returns whether its file can go.
    pub(super) fn apply_marker(
        &self,
        context: &mut HandlerContext<'_>,
        path: &str,
        marker: &Marker,
    ) -> bool {
        match is_awaited(context, marker) {
            _ if marker.sequence == 0 => {}
            Some(true) => {}
            is_awaited => return is_awaited.is_some(),
        }
        // It does not know yet which partitions it leads.
        if self.applied.is_none() {
            return false;
        }
        let (id, stem, hash) = (&self.id, marker.stem(), name_hash(path, marker));
        let rules = [rules::MARKERS_ACKNOWLEDGED; 2];
        let mut done = Vec::from_iter(places(&marker.partitions));
        for (leader, own) in self.for_other_leaders(context, marker) {
            let path = format!("{QUEUE}to-{leader}/f-{id}-{hash}-{stem}.json");
            if !context.write(None, path, own.to_text().into(), rules) {
                return false;
            }
            if is_acker(context, leader) {
                done.retain(|place| !places(&own.partitions).any(|other| other == *place));
            }
        }
        let ack = Marker { partitions: grouped(done), ..marker.clone() };
        marker.sequence == 0
            || ack.partitions.is_empty()
            || context.write(
                None,
                format!("{ACKS}{stem}-{id}-{hash}.json"),
                ack.to_ack_text().into(),
                rules,
            )
    }

    /// Whether the inbox of a broker that is not dead still has the marker.
    fn has_copy(&self, context: &HandlerContext<'_>, marker: &Marker) -> bool {
        let name = format!("{}.json", marker.stem());
        let inboxes = format!("{QUEUE}to-");
        let queued = context.env.files.starting_with(&inboxes);
        let mut queued = queued.filter_map(|path| path.strip_prefix(&inboxes)?.split_once('/'));
        queued.any(|(broker, file)| {
            file.strip_suffix(&name).is_some_and(|rest| rest.is_empty() || rest.ends_with('-'))
                && self.is_listed_live(broker)
        })
    }

    pub(super) fn is_listed_live(&self, broker: &str) -> bool {
        (self.applied.as_ref())
            .is_none_or(|view| view.health(broker).is_some_and(|own| own != Health::Dead))
    }
}

/// Deletes the acknowledgements that no transaction awaits. kaas does that only once they are a minute old.
pub(super) fn drop_stale_acks(context: &mut HandlerContext<'_>) {
    for (path, ack) in acks(context) {
        if is_awaited(context, &ack) == Some(false) {
            context.remove(None, path, rules::MARKERS_ACKNOWLEDGED);
        }
    }
}

/// Says on the volume that a starting broker acknowledges markers, if its release does.
pub(crate) fn advertise(files: &mut Files, broker: &str, design: Rules) {
    if design.version.has(Behaviour::AcknowledgesMarkers) {
        files.put(&acker_path(broker).into(), Content::Text(r#"{"acks":1}"#.into()), design);
    }
}

pub(super) fn is_acker(context: &HandlerContext<'_>, broker: &str) -> bool {
    context.read(&acker_path(broker)).is_some()
}

fn acker_path(broker: &str) -> String {
    format!("{QUEUE}ackers/{broker}.json")
}

/// `None` if the slot file cannot be read.
fn is_awaited(context: &HandlerContext<'_>, marker: &Marker) -> Option<bool> {
    let open = OpenSlot::read(context, &marker.transactional_id)?;
    Some(open.slot.entries.get(open.id).is_some_and(|entry| entry.awaits(marker)))
}

fn acks(context: &HandlerContext<'_>) -> Vec<(Arc<str>, Marker)> {
    let read =
        |path: &Arc<str>| Some((path.clone(), Marker::parse_ack(&context.read(path)?).ok()?));
    context.env.files.starting_with(ACKS).filter_map(read).collect()
}
