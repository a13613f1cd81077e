//! Reports `rebalance-timeout` if librdkafka waits long for the application to serve a rebalance. It also waits
//! after a poll or session timeout, but then holds up no other member.

use orrery_input::log::{Field, Kind, Program, Signal};
use orrery_model::base::sort::Sort;

use super::common::LONG_WAIT_MS;
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::timeline::{Entry, span};

const ENDS: [Signal; 3] = [Signal::Joined, Signal::Stable, Signal::Left];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let is_own = |line: &&Entry<'_>| line.program == Program::Librdkafka;
    let mut lines = Vec::from_iter(group.entries.iter().filter(is_own).copied());
    lines.order_by_key(|line| line.event.writer());
    let writers = lines.chunk_by(|one, next| one.writer() == next.writer());
    let mut waits = Vec::from_iter(writers.flat_map(waits));
    waits.retain(|wait| span(wait) >= LONG_WAIT_MS);
    // The first report provides the duration.
    waits.order_by_key(|wait| -span(wait));
    for wait in waits {
        let finding = Finding::of_case(&Case::UNSERVED_REBALANCE, Medium, wait.clone());
        group.report(finding.lasting(span(&wait).unsigned_abs()));
    }
}

/// The waits of one consumer. A heartbeat prolongs one that a state change began, and any join or leave ends it.
fn waits<'a>(lines: &[Entry<'a>]) -> Vec<Vec<Entry<'a>>> {
    let is_state_change = |line: &Entry<'_>| line.signal() != Signal::RebalanceInProgress;
    let (mut waits, mut wait, mut generation) = (Vec::new(), Vec::<Entry<'a>>::new(), None);
    for line in lines {
        let (kind, new) = (line.kind(), line.number(Field::Generation));
        let has_start = wait.first().is_some_and(is_state_change);
        let is_near = wait.last().is_some_and(|last| line.at - last.at < LONG_WAIT_MS);
        let continues = match kind {
            Some(Kind::Unserved) => !is_state_change(line) && (has_start || is_near),
            // The end can be among the lines that the memory limit dropped.
            Some(Kind::Ongoing) => generation.replace(new).unwrap_or(new) == new && line.count == 1,
            _ => kind != Some(Kind::Served) && !ENDS.contains(&line.signal()),
        };
        wait.extend((kind == Some(Kind::Served)).then_some(line));
        if !continues {
            waits.push(std::mem::take(&mut wait));
            generation.take_if(|_| !matches!(kind, Some(Kind::Unserved | Kind::Ongoing)));
        }
        if kind == Some(Kind::Unserved) || kind == Some(Kind::Ongoing) && has_start && continues {
            wait.push(*line);
        }
    }
    waits.into_iter().chain([wait]).collect()
}
