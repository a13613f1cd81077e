//! Marks repeated restarts without a leave as unexplained. A process that is killed logs nothing. Its successor
//! joins with a new member id, and the old one never returns.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Program, Signal};
use orrery_model::base::collect::Collect;

use super::common::{SESSION_MS_MIN, STALL_MS};
use crate::group::{Cluster, Group};
use crate::remark_kind::Unexplained;
use crate::timeline::{Entry, NEIGHBOURS_MAX};

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let lines = || group.entries.iter().filter(|entry| !entry.is_from_broker());
    let last_seen: BTreeMap<_, _> =
        lines().map(|entry| (entry.event.get(Field::Member), entry.id)).into_map();
    let mut known = BTreeSet::new();
    // For each process, the last join of each member that has not left.
    let mut members = BTreeMap::<_, BTreeMap<_, Entry<'_>>>::new();
    let mut restarts = Vec::new();
    for entry in lines() {
        if entry.signal().ends_membership() || entry.signal() == Signal::Stopping {
            members.remove(&entry.process_key());
        }
        // kcat logs no leave.
        let is_kcat = entry.program == Program::Librdkafka && entry.get(Field::Client).is_none();
        if entry.signal() != Signal::Joined || entry.get(Field::Member).is_none() || is_kcat {
            continue;
        }
        let of_process = members.entry(entry.process_key()).or_default();
        let is_replaced = |old: &&Entry<'_>| {
            // A static member stops without leaving, and its successor keeps the generation.
            let generation = old.get(Field::Generation);
            let is_static = generation.is_some() && generation == entry.get(Field::Generation);
            !is_static
                && old.writer() == entry.writer()
                && entry.at - old.at >= SESSION_MS_MIN
                && last_seen.get(&old.member).is_some_and(|id| *id < entry.id)
        };
        if known.insert(entry.member)
            && let Some(old) = of_process.values().take(NEIGHBOURS_MAX).find(is_replaced).copied()
        {
            of_process.remove(&old.member);
            restarts.push(*entry);
        }
        of_process.insert(entry.member, *entry);
    }
    for run in restarts.chunk_by(|one, next| next.at - one.at <= STALL_MS) {
        if run.len() >= 3 {
            group.remark(Unexplained::Restarts, run);
        }
    }
}
