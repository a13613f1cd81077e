//! Finds the controllers of Kafka that are down or behind.

use orrery_input::copy::MANIFEST;
use orrery_input::tables::Location;
use orrery_model::base::cast::u32_of;

use super::Input;
use crate::evidence::controllers::{Controllers, is_quorum_lost};
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::Problem;
use crate::registry;
use crate::wording::listed;

/// An entry of `--ignore` names a controller as a broker, because both have node ids.
pub fn subject(id: u32) -> Subject {
    Subject::of(Field::Broker, id.to_string()).of_kind(registry::CONTROLLER_BEHIND)
}

pub fn findings(Input { extras, .. }: Input<'_>, ignore: &mut Ignore) -> Vec<Problem> {
    let manifest = Location { file: MANIFEST.into(), line: 1 };
    let at = extras.quorum.as_ref().map_or(&manifest, |quorum| &quorum.at);
    let lost = is_quorum_lost(extras).then(|| Problem::in_tables(registry::QUORUM_LOST, at));
    let behind = Controllers::of(extras).and_then(|controllers| {
        let mut ids = controllers.behind.clone();
        ids.retain(|id| !ignore.exempt(&subject(*id)));
        let finding = Problem::in_tables(registry::CONTROLLER_BEHIND, at)
            .with_replaced_voters(
                controllers.with_directories(ids.intersection(&controllers.replaced)),
            )
            .in_parts(ids.iter().copied().map(subject))
            .with("count", u32_of(ids.len()))
            .with("items", listed(&ids))
            .with("working", u32_of(controllers.caught_up().count()))
            .with("total", u32_of(controllers.voters.len()))
            .with("needed", u32_of(controllers.majority()));
        (!ids.is_empty()).then_some(finding)
    });
    lost.into_iter().chain(behind).collect()
}
