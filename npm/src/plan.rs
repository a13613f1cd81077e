//! How a plan crosses to JavaScript: a million moves, of which most say the same of another group.

use std::mem;
use std::sync::Arc;

use orrery::kaas::movement::{Handover, Move};
use orrery::plan::Rollout;
use serde::Serialize;
use std::collections::BTreeMap;

/// As text, and without the moves, which `api.js` puts back.
pub fn text(mut rollout: Rollout) -> String {
    let plan = &mut rollout.plan;
    let steps = plan.steps.iter_mut().map(|step| &mut step.moved);
    let moves = std::iter::once(&mut plan.moved).chain(steps);
    let moves: Vec<Vec<Move>> = moves.map(mem::take).collect();

    let (mut groups, mut handovers) = (Numbered::default(), Numbered::default());
    let mut numbers = Vec::new();
    for moves in &moves {
        let mut pairs = Vec::with_capacity(2 * moves.len());
        for moved in moves {
            pairs.push(groups.number(&moved.group_id));
            pairs.push(handovers.number(&moved.handover));
        }
        numbers.push(pairs);
    }
    let sent = Sent {
        rollout: &rollout,
        groups: groups.all,
        handovers: handovers.all,
        moves: numbers,
    };
    serde_json::to_string(&sent).unwrap_or_default()
}

#[derive(Serialize)]
struct Sent<'a> {
    rollout: &'a Rollout,
    groups: Vec<&'a Arc<str>>,
    handovers: Vec<&'a Arc<Handover>>,
    /// Of the whole plan and of each step: the numbers of a group and of its handover, and so on.
    moves: Vec<Vec<usize>>,
}

/// What is shared, each once.
struct Numbered<'a, T: ?Sized> {
    /// By address.
    numbers: BTreeMap<usize, usize>,
    all: Vec<&'a Arc<T>>,
}

impl<'a, T: ?Sized> Numbered<'a, T> {
    fn number(&mut self, shared: &'a Arc<T>) -> usize {
        let next = self.all.len();
        let address = Arc::as_ptr(shared).addr();
        let number = *self.numbers.entry(address).or_insert(next);
        if number == next {
            self.all.push(shared);
        }
        number
    }
}

impl<T: ?Sized> Default for Numbered<'_, T> {
    fn default() -> Self {
        Self {
            numbers: BTreeMap::new(),
            all: Vec::new(),
        }
    }
}
