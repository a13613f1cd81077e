//! The result of all conditions of a comparison.

use super::checks::Checked;
use super::conditions::TrendConditions;
use crate::detectors::changes::{ProblemReport, Regressions, TableFacts};
use crate::evidence::coverage::Coverage;
use crate::ignore::{Ignore, Subject};
use crate::judge::{Condition, Gate, judge};
use crate::keys;

/// The results of the conditions.
pub struct Judgement {
    /// The result of all conditions together.
    pub gate: Gate,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
    pub(crate) worse: Option<Regressions>,
    /// The result of the other conditions, if it is graver than that of `worse` or stands alone.
    pub(crate) overriding: Option<Checked>,
}

impl Judgement {
    /// Whether something has happened that no later snapshot undoes.
    pub fn has_past_problem(&self) -> bool {
        let mut problems = self.worse.iter().flat_map(|worse| &worse.problems);
        problems.any(|problem| problem.kind.is_past() || problem.kind.is_loss())
    }

    /// Checks the conditions against two sets of tables. `worse` is the result of `--fail-on worse`, if that was requested.
    pub(crate) fn of_tables(
        conditions: &TrendConditions,
        facts: TableFacts<'_>,
        worse: Option<Regressions>,
        ignore: &mut Ignore,
    ) -> Self {
        let checked = conditions
            .has_others()
            .then(|| Checked::of_tables(conditions, facts, ignore));
        let is_redacted = facts.whole.iter().any(|tables| tables.is_redacted);
        Self::new(worse, checked, is_redacted)
    }

    pub(crate) fn new(
        mut worse: Option<Regressions>,
        mut checked: Option<Checked>,
        is_redacted: bool,
    ) -> Self {
        let mut culprits = Vec::new();
        if is_redacted {
            for problem in worse.iter_mut().flat_map(|worse| &mut worse.problems) {
                problem.subjects_mut().clear();
            }
        } else if !worse.as_ref().is_some_and(Regressions::lacks_input) {
            culprits.extend(worse.iter().flat_map(Regressions::culprits));
            if let Some(checked) = &mut checked {
                culprits.append(&mut checked.culprits);
            }
        }
        let mut coverage = worse
            .as_ref()
            .map(Regressions::whole_coverage)
            .unwrap_or_default();
        let own = worse.iter().flat_map(|worse| &worse.problems);
        let status = worse
            .as_ref()
            .map(|_| judge(own.clone(), coverage.clone(), &[Condition::Worse]).status);
        checked
            .iter()
            .for_each(|checked| coverage.add(&checked.coverage));
        let gate = judge(
            own.chain(checked.iter().flat_map(|checked| &checked.problems)),
            coverage,
            &[Condition::Worse],
        );
        let overriding =
            checked.filter(|checked| status.is_none_or(|status| checked.status() < status));
        Self {
            gate,
            culprits,
            worse,
            overriding,
        }
    }

    /// What keeps a restore from succeeding. `is_sound` is false for snapshots that are damaged or in the wrong order.
    pub(crate) fn of_restore(has_files: bool, has_loss: bool, is_sound: bool) -> Option<Self> {
        let failure = (has_loss && !has_files).then(|| keys::DIFF_RESTORE_IMPOSSIBLE.into());
        let coverage = Coverage {
            missing: Vec::from_iter((!is_sound).then(|| keys::DIFF_RESTORE_UNSOUND.into())),
            ..Coverage::default()
        };
        (failure.is_some() || !is_sound).then(|| Self {
            gate: Gate::new(Vec::from_iter(failure), coverage),
            ..Self::new(None, None, false)
        })
    }

    /// The problems that `--fail-on worse` has found, if that condition was requested.
    #[must_use]
    pub fn problems(&self) -> Option<Vec<ProblemReport>> {
        self.worse.as_ref().map(Regressions::reports)
    }
}
