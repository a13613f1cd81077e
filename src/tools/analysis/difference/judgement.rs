//! The result of all conditions of a comparison.

use orrery_input::copy::Extras;
use orrery_measure::answer::{GateStatus, Urgency};

use super::checks::Checked;
use super::conditions::TrendConditions;
use crate::detectors::changes::{ProblemReport, Regressions};
use crate::evidence::coverage::Coverage;
use crate::ignore::Subject;
use crate::judge::{Condition, Gate, judge};
use crate::keys;
use crate::problem::{Problem, Standing};

/// The results of the conditions.
pub struct Judgement {
    /// The result of all conditions together.
    pub gate: Gate,
    /// What would have to be exempt for a pass.
    pub culprits: Vec<Subject>,
    pub(crate) worse: Option<Regressions>,
    /// The result of the other conditions.
    checked: Option<Checked>,
    /// Whether that is graver than the result of `worse`, or stands alone.
    is_overridden: bool,
    is_redacted: bool,
}

impl Judgement {
    /// Whether something has happened that no later snapshot undoes.
    pub fn has_past_problem(&self) -> bool {
        let mut problems = self.worse.iter().flat_map(|worse| &worse.problems);
        problems.any(|problem| !problem.can_end())
    }

    /// Takes the `regressions` if `worse` is a condition, or if the others hold although one of them needs action now.
    pub(crate) fn of(
        conditions: &TrendConditions,
        extras: [&Extras; 2],
        regressions: &mut Option<Regressions>,
        checked: Option<Checked>,
        is_redacted: bool,
    ) -> Self {
        let holds = checked.as_ref().is_some_and(|own| own.status() == GateStatus::Passed);
        let is_urgent = |one: &Problem| one.harm().urgency == Urgency::ActNow;
        let mut worse = regressions.take_if(|own| {
            conditions.fails_on_worse || holds && own.with(Standing::Worse).any(is_urgent)
        });
        if let Some(worse) = &mut worse
            && conditions.needs_restart
            && worse.restarted(extras).is_empty()
        {
            worse.coverage.missing.push(keys::WORSE_NO_RESTART.into());
        }
        Self::new(worse, checked, is_redacted)
    }

    fn new(mut worse: Option<Regressions>, checked: Option<Checked>, is_redacted: bool) -> Self {
        let mut culprits = Vec::new();
        if is_redacted {
            for problem in worse.iter_mut().flat_map(|worse| &mut worse.problems) {
                problem.subjects_mut().clear();
            }
        } else if !worse.as_ref().is_some_and(Regressions::lacks_input) {
            culprits.extend(worse.iter().flat_map(Regressions::culprits));
            culprits.extend(checked.iter().flat_map(|own| own.culprits.clone()));
        }
        let mut coverage = worse.as_ref().map(Regressions::whole_coverage).unwrap_or_default();
        let own = worse.iter().flat_map(|worse| &worse.problems);
        let status = worse
            .as_ref()
            .map(|_| judge(own.clone(), coverage.clone(), &[Condition::Worse]).status);
        checked.iter().for_each(|checked| coverage.add(&checked.coverage));
        let gate = judge(
            own.chain(checked.iter().flat_map(|checked| &checked.problems)),
            coverage,
            &[Condition::Worse],
        );
        let is_overridden =
            (checked.as_ref()).is_some_and(|own| status.is_none_or(|status| own.status() < status));
        Self { gate, culprits, worse, checked, is_overridden, is_redacted }
    }

    /// The result of the other conditions, if the answer is about that.
    pub(crate) fn overriding(&self) -> Option<&Checked> {
        self.checked.as_ref().filter(|_| self.is_overridden)
    }

    /// Judges again, with only these problems.
    pub(super) fn retain(&mut self, is_kept: impl Fn(&Problem) -> bool) {
        if let Some(mut worse) = self.worse.take() {
            worse.problems.retain(is_kept);
            *self = Self::new(Some(worse), self.checked.take(), self.is_redacted);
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
