//! Finds the backlogs that have vanished faster than their groups read before the step.

use std::collections::{BTreeMap, BTreeSet};

use crate::detectors::changes::{TableFacts, change, maybe_skipped};
use crate::evidence::LAG_MIN;
use crate::evidence::changes::deletions::Proof;
use crate::evidence::changes::progress::{COMMIT_MS_MAX, Flow, GroupPair};
use crate::problem::Problem;
use crate::wording::listed_groups;
use crate::{keys, registry};

/// A group with a backlog reads as fast as it can, so it is unlikely to get this much faster.
const JUMP: u64 = 10;

pub fn problems(facts: TableFacts<'_>) -> impl Iterator<Item = Problem> {
    let [before, after] = facts.judged;
    let pairs = after.groups.iter().filter_map(|(id, group)| {
        let former = GroupPair::since(facts.earlier_tables()?, id, before.groups.get(id)?)?;
        Some((former, GroupPair::since(before, id, group)?))
    });
    let mut jumped = BTreeSet::new();
    for (former, pair) in pairs {
        let ms = pair.interval_ms.unwrap_or_default();
        let at_former_pace =
            |count: u64, ms| count.saturating_mul(ms) / former.interval_ms.unwrap_or(1);
        let flows = by_topic(&pair);
        for (topic, old) in by_topic(&former) {
            let Some(new) = flows.get(topic) else {
                continue;
            };

            let readable = at_former_pace(old.consumed, ms + COMMIT_MS_MAX).max(LAG_MIN);
            let vanished = old.before.min(new.before).saturating_sub(new.after);
            if old.consumed > 0 && vanished / JUMP > readable {
                jumped.insert(pair.id);
            }
        }
    }
    // A deletion explains the jump, and is a problem of its own.
    for ((group, _), ..) in facts.deletions.unread().filter(|(_, proof, _)| *proof != Proof::Old) {
        jumped.remove(&**group);
    }
    let jumps = maybe_skipped(registry::BACKLOG_VANISHED, keys::WORSE_JUMPED, jumped.into_iter());

    let idle = change(
        registry::BACKLOG_VANISHED,
        keys::WORSE_JUMPED_IDLE,
        listed_groups(jumped_without_members(facts)),
    );
    jumps.into_iter().chain(idle)
}

/// A job that assigns its own partitions has no members either, but the earlier snapshot shows it reading.
fn jumped_without_members(facts: TableFacts<'_>) -> impl Iterator<Item = &String> {
    let [before, after] = facts.judged;
    after.groups.iter().filter_map(move |(id, new)| {
        let old = before.groups.get(id).filter(|old| old.is_stopped() && new.is_stopped())?;
        let former =
            facts.earlier_tables().and_then(|earlier| GroupPair::since(earlier, id, old)?.total);
        let total = GroupPair::new(id, [old, new], None).total?;
        let has_vanished = total.before >= LAG_MIN && total.after < total.before / JUMP;
        (has_vanished && former.is_none_or(|former| former.consumed == 0)).then_some(id)
    })
}

fn by_topic<'g>(pair: &GroupPair<'g>) -> BTreeMap<&'g str, Flow> {
    let mut flows = BTreeMap::<_, Flow>::new();
    for change in &pair.changes {
        let flow = flows.entry(&**change.topic).or_default();
        *flow = [*flow, change.flow()].into_iter().sum();
    }
    flows
}
