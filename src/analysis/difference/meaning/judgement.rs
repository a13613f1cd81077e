//! The result of all conditions of a comparison.

use orrery_input::tables::Tables;

use super::conditions::Checked;
use super::worse::{Problem, Worse};
use crate::answer::Answer;
use crate::coverage::Coverage;
use crate::difference::changes::offsets::OffsetDiff;
use crate::gate::Gate;
use crate::ignore::{Ignore, Subject};
use crate::tables::{Diff, TrendConditions};

/// The conditions and their results.
#[derive(Clone, Debug)]
pub struct Judgement {
    /// Of all conditions together.
    pub gate: Gate,
    conditions: TrendConditions,
    /// Of those other than `worse`.
    others: Option<Gate>,
    worse: Option<Worse>,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
}

impl Judgement {
    /// `judged` has the [filtered](Ignore::filtered) `tables`, which `diff` and `offsets` compare.
    pub(crate) fn of_tables(
        conditions: &TrendConditions,
        tables: [&Tables; 2],
        judged: [&Tables; 2],
        diff: &Diff,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Self {
        let is_redacted = tables.iter().any(|own| own.is_redacted);
        let others = (conditions.has_others())
            .then(|| conditions.check_tables(judged, diff, offsets, ignore));
        let mut worse = (conditions.fails_on_worse)
            .then(|| Worse::of_tables(tables, judged, diff, offsets, ignore));
        if let Some(worse) = worse.as_mut().filter(|_| is_redacted) {
            worse.redact(None);
        }
        Self::new(conditions, others, worse, is_redacted)
    }

    pub(crate) fn new(
        conditions: &TrendConditions,
        others: Option<Checked>,
        worse: Option<Worse>,
        is_redacted: bool,
    ) -> Self {
        let (others, mut culprits) =
            others.map_or((None, Vec::new()), |(gate, all)| (Some(gate), all));
        culprits.splice(..0, worse.iter().flat_map(Worse::culprits).cloned());
        if is_redacted || worse.as_ref().is_some_and(Worse::lacks_input) {
            culprits.clear();
        }
        let gates = worse.iter().map(Worse::gate).chain(others.clone());
        let gate = gates.reduce(both);
        Self {
            gate: gate.unwrap_or_else(|| Gate::new(Vec::new(), Coverage::default(), false)),
            conditions: conditions.clone(),
            others,
            worse,
            culprits,
        }
    }

    /// What `worse` has found, if that is a condition.
    #[must_use]
    pub fn problems(&self) -> Option<&[Problem]> {
        self.worse.as_ref().map(|worse| worse.problems.as_slice())
    }

    /// `general` gives the answer to the comparison under the other conditions, or under none.
    pub(crate) fn answer(
        &self,
        general: impl FnOnce(Option<(&TrendConditions, &Gate)>) -> Answer,
    ) -> Answer {
        let answer = match self
            .worse
            .as_ref()
            .filter(|own| own.gate().status == self.gate.status)
        {
            Some(worse) => worse.answer(general(None)),
            None => general(self.others.as_ref().map(|gate| (&self.conditions, gate))),
        };
        answer.accepting(&self.culprits)
    }
}

fn both(mut one: Gate, other: Gate) -> Gate {
    if other.status < one.status {
        (one.status, one.exit_code) = (other.status, other.exit_code);
    }
    for (all, own) in [
        (&mut one.reasons, other.reasons),
        (&mut one.coverage.read, other.coverage.read),
        (&mut one.coverage.missing, other.coverage.missing),
        (&mut one.coverage.assumed, other.coverage.assumed),
    ] {
        let new = Vec::from_iter(own.into_iter().filter(|message| !all.contains(message)));
        all.extend(new);
    }
    one
}
