//! Two states of which at least one is simulated: assignment versions, or sets of rules.

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use crate::answer::{Answer, Metric, value};
use crate::comparison::{Comparison, Location};
use crate::difference::{Movement, gaps};
use crate::keys;
use crate::volume::diff::DiffGaps;

/// `lacking` has what limits each side. `moves` has those since the start, for two replays.
#[must_use]
pub fn of_sides(comparison: &Comparison, lacking: &DiffGaps, moves: Option<[u32; 2]>) -> Answer {
    let absent = comparison.load(Location::Unknown);
    let others = absent.before + absent.after;
    let movement = Movement {
        moved: u32_of(comparison.moves.len()),
        groups: u32_of(comparison.groups.len()) - others,
        has_others: others > 0,
        is_partial: false,
        unserved: comparison.unserved(),
        causes: comparison.causes(),
    };
    let mut answer = movement.answer();
    answer.limits = gaps(lacking);
    answer.costs.columns = vec![keys::DIFF_BEFORE.into(), keys::DIFF_AFTER.into()];
    let unserved = Some(movement.unserved).filter(|both| *both != [0, 0] && !movement.has_outage());
    let rows: [(Message, _); 2] = [
        (keys::DIFF_COST_UNSERVED.into(), unserved),
        (Metric::Moves.into(), moves),
    ];
    for (label, counts) in rows {
        if let Some(counts) = counts {
            let values = counts.map(|count| value::count(count.into()));
            answer.costs.push(label, values);
        }
    }
    answer
}
