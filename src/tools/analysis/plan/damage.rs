//! The damaged files of kaas that a plan would make a broker read.

use orrery_input::volume::RunningVersion;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::names::first_few;
use orrery_model::protocol::version::Behaviour;

use crate::keys;
use crate::problem::{Problem, Standing};
use crate::registry::OFFSETS_FILE_REFUSED;
use crate::remedy::{OffsetsRepair, Remedy};
use crate::wording::NAMES_MAX;

pub(super) struct Damage {
    /// The groups whose offsets a new coordinator would not load.
    pub offsets: Vec<OffsetsRepair>,
    /// The brokers that would assign producer ids again.
    brokers: Vec<String>,
    /// Whether a coordinator takes one of those files for empty. Otherwise it refuses the group's requests.
    is_silent: bool,
}

impl Damage {
    pub fn of(problems: &[&Problem], version: RunningVersion) -> Self {
        let (offsets, blocks): (Vec<&Problem>, Vec<_>) =
            problems.iter().partition(|one| one.kind.has_unloadable_offsets());
        let fixes = offsets.iter().filter_map(|one| {
            Some((
                one.group()?.to_owned(),
                (one.facts().fix.filter(|_| !one.is_redacted)).map(|fix| (one.file.clone(), fix)),
            ))
        });
        Self {
            is_silent: !version.surely(Behaviour::LoadsOnUse)
                || offsets.iter().any(|one| one.kind != OFFSETS_FILE_REFUSED),
            offsets: Vec::from_iter(fixes.into_map()),
            brokers: Vec::from_iter(
                blocks.iter().filter_map(|one| Some(one.broker()?.to_owned())).into_set(),
            ),
        }
    }

    /// What the plan would make of one of the problems. Its sentences name all groups or brokers.
    pub fn foreseen(&self, problem: &Problem) -> Option<Problem> {
        let ids = Vec::from_iter(self.offsets.iter().take(NAMES_MAX + 1).map(|(id, _)| quoted(id)));
        let problem = Problem::of(problem.kind, Standing::Foreseen, keys::PLAN_REASON_OFFSETS)
            .about(problem.subjects());
        Some(match problem.kind.has_unloadable_offsets() {
            true => problem
                .with("count", u32_of(self.offsets.len()))
                .with("items", first_few(&ids, NAMES_MAX))
                .with("state", if self.is_silent { "silent" } else { "refused" })
                .headed(keys::PLAN_ANSWER_OFFSETS),
            false if self.brokers.is_empty() => return None,
            false => problem
                .worded(keys::PLAN_REASON_PRODUCER_IDS)
                .with("items", first_few(&self.brokers, NAMES_MAX))
                .headed(keys::PLAN_ANSWER_PRODUCER_IDS),
        })
    }

    pub fn repairs(&self) -> Vec<Remedy<'_>> {
        // A repair changes the files, so the offsets are saved before it.
        let all = [
            Some(Remedy::SaveOffsets),
            (!self.offsets.is_empty()).then_some(Remedy::RepairOffsets {
                repairs: &self.offsets,
                needs_restart: self.is_silent,
            }),
            (!self.brokers.is_empty()).then_some(Remedy::RepairProducerIds(&self.brokers)),
        ];
        all.into_iter().flatten().collect()
    }
}
