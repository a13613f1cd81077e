//! Reports two kaas brokers that were the controller in one epoch, unless one gave way before it wrote an assignment.

use std::collections::BTreeMap;

use orrery_input::log::{Field, Kind, Signal};
use orrery_model::base::collect::Collect;

use super::kaas_controller::FAILOVER_MS;
use super::stated_case::has_abdicated;
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;
use crate::timeline::Entry;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let epoch = |line: &Entry<'_>| line.number(Field::Generation);
    let mut claims = group.open(&[Signal::Routine]);
    claims.retain(|line| {
        matches!(line.kind(), Some(Kind::Elected | Kind::Published)) && epoch(line).is_some()
    });
    // Only the election names the broker, and a broker that restarts has a second log.
    let mut names = BTreeMap::new();
    let mut terms = BTreeMap::<_, Vec<_>>::new();
    // A new Lease or another cluster uses the same numbers later. One election can hand out several epochs.
    let elections = claims.chunk_by(|one, next| next.at - one.at <= FAILOVER_MS);
    for (index, lines) in elections.enumerate() {
        for line in lines {
            let process = line.process_key();
            names.extend(line.number(Field::Node).map(|node| (process, node)));
            let broker = names.get(&process).copied().ok_or(process);
            let term = terms.entry((index, epoch(line))).or_default();
            term.push((broker, *line));
        }
    }
    // The latest one decides whether the fault lasts.
    for ((_, number), term) in terms.into_iter().rev() {
        let mut latest = term.iter().copied().into_map();
        latest.retain(|_, line| {
            line.kind() == Some(Kind::Published) || !has_abdicated(line, cluster)
        });
        if latest.len() < 2 {
            continue;
        }
        let case = match claims.last().and_then(epoch) > number {
            true => &Case::TWO_CONTROLLERS_REPLACED,
            false => &Case::TWO_CONTROLLERS,
        };
        let is_named = latest.keys().all(Result::is_ok);
        let lines = Vec::from_iter(term.into_iter().map(|(_, line)| line));
        let finding = Finding::of_case(case, if is_named { High } else { Medium }, lines);
        return group.report(finding.with("epoch", number.unwrap_or_default()));
    }
}
