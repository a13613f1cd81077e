//! States the most urgent problem among findings.

use std::collections::BTreeSet;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_measure::answer::Urgency;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::Problem;
use crate::keys;
use crate::problem::Detail;
use crate::registry::{self, Kind};

const NAME_MAX: usize = 40;

impl Problem {
    /// The row that says how urgent it is. A marker that its coordinator still retries is only owed.
    pub fn harm(&self) -> &'static Kind {
        match self.facts.as_ref().is_some_and(|facts| facts.is_resent) {
            true => registry::TRANSACTION_OWES_MARKERS,
            false => self.kind,
        }
    }

    /// Whether no broker may be restarted while it lasts. Every command asks this.
    pub fn holds_restart(&self) -> bool {
        self.harm().holds_restart() || matches!(self.detail, Detail::Halted | Detail::CutReplicas)
    }

    /// Whether a later snapshot can show that it is over. Replicas stay cut when their setting is put back.
    pub(crate) fn can_end(&self) -> bool {
        self.kind.can_end() && self.detail != Detail::CutReplicas
    }

    /// Whether the restart of exactly these kaas brokers ends it. A restart of any other would cut that one off too.
    pub(crate) fn ends_with_restart_of(&self, brokers: &[impl AsRef<str>]) -> bool {
        self.kind == registry::BROKER_WITHOUT_HEARTBEATS
            && matches!(brokers, [only] if self.acted_on().is_some_and(|id| **id == *only.as_ref()))
    }

    /// A note leaves open whether something is wrong.
    pub(crate) fn urgency(&self) -> Urgency {
        self.harm().heading.map_or(Urgency::Check, |_| self.harm().urgency)
    }
}

/// The headline of a report with errors or warnings. It has no names to redact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorstProblem {
    pub(crate) harm: &'static Kind,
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
            .with("problem", self.harm.heading.unwrap_or_default())
            .with("groups", vec![groups])
            .with("affected", vec![affected])
    }
}

/// The most urgent problem and how many groups it affects. `None` without an error or warning.
///
/// `unbuilt` has the number of affected groups for kinds whose findings are not in `built`.
pub(crate) fn worst_problem(
    built: &[Problem],
    unbuilt: &[(&'static Kind, u32)],
) -> Option<WorstProblem> {
    let present = built.iter().map(Problem::harm);
    let present = present.chain(unbuilt.iter().map(|(kind, _)| *kind));
    let harm = present
        .filter(|harm| harm.heading.is_some())
        .min_by_key(|harm| (harm.urgency, harm.stage, harm.id))?;
    let named: BTreeSet<&str> = built
        .iter()
        .filter(|finding| finding.harm().is_like(harm))
        .flat_map(|finding| finding.groups.iter().map(String::as_str))
        .into_set();
    let groups = unbuilt
        .iter()
        .filter(|(kind, _)| kind.is_like(harm))
        .map(|(_, count)| *count)
        .fold(u32_of(named.len()), u32::saturating_add);
    Some(WorstProblem { harm, groups })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::registry::RequiredInput;
    use orrery_model::base::messages::Locale;

    #[test]
    fn every_harm_of_a_finding_has_its_own_sentence() {
        let mut harms = registry::ALL.to_vec();
        harms.retain(|kind| kind.heading.is_some() && kind.seen_in == RequiredInput::OneSnapshot);
        harms.dedup_by_key(|kind| kind.heading);
        for locale in [Locale::English, Locale::Chinese] {
            let problems = harms.iter().map(|&harm| WorstProblem { harm, groups: 2 });
            let texts = problems.map(|problem| problem.message().text_in(locale));
            assert_eq!(BTreeSet::from_iter(texts).len(), harms.len());
        }
    }
}
