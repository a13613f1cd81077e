//! Where the same actions first differ in two releases of kaas.

use orrery_measure::offset_rows::stored_offsets;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::protocol::event::EventKind;
use orrery_scenario::Flavor;

use super::run_summary::RunSummary;
use crate::{Run, Session, keys};

/// Each action costs as much as its answer, so later ones are not compared.
const ACTIONS_MAX: usize = 24;

impl Session {
    /// Compares it with the `former` session of the same actions. `None` unless that had another release of kaas.
    #[must_use]
    pub fn release_difference(&self, former: &Self) -> Option<Message> {
        let (new, old) = self.release().zip(former.release()).filter(|(new, old)| new != old)?;
        let about = |key| Message::new(key).with("new", new.as_str()).with("old", old.as_str());
        let mut both = [self.clone(), former.clone()];
        let mut actions = self.listed_actions(0..self.actions().len());
        for (number, index) in (1_u64..).zip(actions.by_ref().take(ACTIONS_MAX)) {
            let action = self.actions().get(index)?;
            both.iter_mut().for_each(|session| session.seek_action(index + 1));
            let [own, other] = both.each_ref().map(|session| session.run(Flavor::Kaas));
            let (own, other) = own.zip(other)?;
            let [risk, former_risk] = both.each_ref().map(|session| {
                let scope = session.scope().zip(session.run(Flavor::Kaas));
                scope.map(|(scope, run)| RunSummary::exposed_in(session, run, &scope))
            });
            let [risk, former_risk] = [risk, former_risk].map(Option::unwrap_or_default);
            let what = if !have_same_offsets(own, other) {
                "offsets"
            } else if !errors(own).eq(errors(other)) {
                "errors"
            } else if risk.len() != former_risk.len() {
                "risk"
            } else if risk != former_risk {
                "loss"
            } else {
                continue;
            };
            return Some(
                about(keys::RELEASES_DIFFER)
                    .with("number", number)
                    .with("action", vec![self.label(&action.kind)])
                    .with("what", what)
                    .with("count", u64_of(risk.len()))
                    .with("other", u64_of(former_risk.len())),
            );
        }
        let compared = actions.next().map_or(0, |_| u64_of(ACTIONS_MAX));
        Some(about(keys::RELEASES_AGREE).with("count", compared))
    }
}

fn have_same_offsets(own: &Run, other: &Run) -> bool {
    let [own, other] = [own, other].map(Run::simulation);
    let groups = own.cluster().all_groups();
    groups.iter().all(|group| stored_offsets(own, group) == stored_offsets(other, group))
}

/// The error code of each response up to the run's position.
fn errors(run: &Run) -> impl Iterator<Item = &'static str> {
    run.events().iter().filter_map(|event| match event.what {
        EventKind::Answered { error, .. } => Some(error.as_str()),
        _ => None,
    })
}
