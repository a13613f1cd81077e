//! States the most urgent problem among findings.

use std::collections::BTreeSet;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::Finding;
use crate::answer::{HarmKind, Urgency};
use crate::keys;
use crate::registry::Kind;

const NAME_MAX: usize = 40;

impl Finding {
    /// `None` for a note.
    pub(crate) fn harm(&self) -> Option<HarmKind> {
        match self.facts.as_ref().is_some_and(|facts| facts.is_resent) {
            true => Some(HarmKind::OwedMarkers),
            false => self.kind.harm,
        }
    }

    /// A note leaves open whether something is wrong.
    pub(crate) fn urgency(&self) -> Urgency {
        self.harm().map_or(Urgency::Check, HarmKind::urgency)
    }
}

/// The headline of a report with errors or warnings. It has no names to redact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorstProblem {
    pub(crate) harm: HarmKind,
    /// The number of affected groups.
    groups: u32,
}

impl WorstProblem {
    pub fn message(&self) -> Message {
        self.about(Message::new(keys::VERDICT_GROUPS).with("count", self.groups))
    }

    /// The message with the ids instead of their number, if these are all of them and they are short.
    pub fn naming(&self, ids: &[&str]) -> Option<Message> {
        let is_short = |id: &&str| (1..=NAME_MAX).contains(&id.len()) && *id != UNNAMED_GROUP;
        let names = Message::new(keys::VERDICT_NAMED)
            .with("count", self.groups)
            .with("group", *ids.first()?)
            .with("other", *ids.last()?);
        (self.groups <= 2 && self.groups == u32_of(ids.len()) && ids.iter().all(is_short))
            .then(|| self.about(names))
    }

    fn about(&self, groups: Message) -> Message {
        let affected = Message::new(keys::VERDICT_AFFECTED)
            .with("count", self.groups)
            .with("groups", vec![groups.clone()]);
        Message::new(keys::VERDICT_WORST)
            .with("problem", <&str>::from(self.harm))
            .with("groups", vec![groups])
            .with("affected", vec![affected])
    }
}

/// The most urgent problem and how many groups it affects. `None` without an error or warning.
///
/// `unbuilt` has the number of affected groups for kinds whose findings are not in `built`.
pub(crate) fn worst_problem(built: &[Finding], unbuilt: &[(&Kind, u32)]) -> Option<WorstProblem> {
    let present = built.iter().map(Finding::harm);
    let present = present.chain(unbuilt.iter().map(|(kind, _)| kind.harm));
    let harm = present
        .flatten()
        .min_by_key(|harm| (harm.urgency(), harm.stage(), *harm))?;
    let named: BTreeSet<&str> = built
        .iter()
        .filter(|finding| finding.harm() == Some(harm))
        .flat_map(|finding| finding.groups.iter().map(String::as_str))
        .collect();
    let groups = unbuilt
        .iter()
        .filter(|(kind, _)| kind.harm == Some(harm))
        .map(|(_, count)| *count)
        .fold(u32_of(named.len()), u32::saturating_add);
    Some(WorstProblem { harm, groups })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::registry::{self, Severity};
    use orrery_model::base::messages::Locale;

    fn by_rank() -> Vec<&'static Kind> {
        let mut kinds = [registry::named_kinds(), registry::named_table_kinds()].concat();
        kinds.sort_by_key(|kind| kind.rank());
        kinds
    }

    #[test]
    fn every_error_and_warning_has_a_harm_and_errors_come_first() {
        let kinds = by_rank();
        for kind in &kinds {
            let is_note = kind.severity == Severity::Info;
            assert_eq!(kind.harm.is_none(), is_note, "{}", kind.code());
        }
        for alike in kinds.chunk_by(|one, next| one.harm.is_some() && one.harm == next.harm) {
            assert!(
                alike.iter().all(|kind| kind.effect == alike[0].effect),
                "{alike:?}"
            );
        }
        assert!(kinds.is_sorted_by_key(|kind| kind.severity));
        assert!(registry::table_kinds().is_sorted_by_key(|kind| kind.rank()));
    }

    #[test]
    fn every_kind_has_its_own_name() {
        let kinds = [registry::named_kinds(), registry::named_table_kinds()].concat();
        let names = BTreeSet::from_iter(kinds.iter().map(|kind| kind.name()));
        assert_eq!(names.len(), kinds.len());
    }

    #[test]
    fn every_harm_of_a_finding_has_its_own_sentence() {
        let harms = BTreeSet::from_iter(by_rank().iter().filter_map(|kind| kind.harm));
        for locale in [Locale::English, Locale::Chinese] {
            let problems = harms.iter().map(|&harm| WorstProblem { harm, groups: 2 });
            let texts = problems.map(|problem| problem.message().text_in(locale));
            assert_eq!(BTreeSet::from_iter(texts).len(), harms.len());
        }
    }
}
