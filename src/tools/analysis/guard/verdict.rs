//! Decides the verdict of a guard. It has no words, and reads nothing but its argument.

use orrery_measure::answer::GateStatus;

use super::Exit;

/// All that the verdict depends on.
#[derive(Clone, Copy)]
pub(super) enum Facts {
    /// The cluster had a problem that a restart would make worse. Incomplete snapshots leave that open.
    NotReady { lacks_input: bool },
    /// The time was up before the guard knew what is normal.
    NotPrepared,
    /// The snapshots from before the step show a loss.
    HarmedBefore,
    Ran {
        exit: Exit,
        /// Whether the guard stopped because there was nothing left to wait for.
        has_settled: bool,
        /// Whether any snapshot has shown a harm that no later one can undo.
        has_loss: bool,
        /// The result of the condition `worse` for the whole history. `None` without a snapshot since the step.
        comparison: Option<GateStatus>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Verdict {
    pub status: GateStatus,
    pub ground: Ground,
}

/// What the verdict rests on, and so what the first line of the answer says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ground {
    Readiness,
    LossBeforeStep,
    FailedCommand,
    /// The guard had to stop while it was still waiting.
    Unfinished,
    Comparison,
}

pub(super) const fn decide(facts: Facts) -> Verdict {
    let (status, ground) = match facts {
        Facts::NotReady { lacks_input: false } => (GateStatus::Failed, Ground::Readiness),
        Facts::NotReady { lacks_input: true } => (GateStatus::Unknown, Ground::Readiness),
        Facts::HarmedBefore => (GateStatus::Failed, Ground::LossBeforeStep),
        Facts::Ran { exit: Exit::Failed, .. } => (GateStatus::Failed, Ground::FailedCommand),
        Facts::Ran {
            exit: Exit::Succeeded, has_settled: true, comparison: Some(status), ..
        }
        | Facts::Ran { has_loss: true, comparison: Some(status @ GateStatus::Failed), .. } => {
            (status, Ground::Comparison)
        }
        Facts::NotPrepared | Facts::Ran { .. } => (GateStatus::Unknown, Ground::Unfinished),
    };
    Verdict { status, ground }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_settled_step_that_succeeded_and_compares_well_passes() {
        let comparisons =
            [None, Some(GateStatus::Passed), Some(GateStatus::Failed), Some(GateStatus::Unknown)];
        for exit in [Exit::Succeeded, Exit::Failed, Exit::Unknown] {
            for comparison in comparisons {
                for (has_settled, has_loss) in
                    [(false, false), (false, true), (true, false), (true, true)]
                {
                    let verdict = decide(Facts::Ran { exit, has_settled, has_loss, comparison });
                    let is_sound = exit == Exit::Succeeded
                        && has_settled
                        && comparison == Some(GateStatus::Passed);
                    assert_eq!(verdict.status.exit_code() == 0, is_sound);
                }
            }
        }
    }
}
