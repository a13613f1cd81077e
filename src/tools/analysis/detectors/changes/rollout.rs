//! Finds a change of kaas' `StatefulSet` that Kubernetes has yet to finish.

use orrery_input::copy::{Extras, Rollout};
use orrery_measure::answer::counted;

use super::Regressions;
use crate::ignore::Ignore;
use crate::problem::{Detail, Problem, Standing};
use crate::{keys, registry};

impl Regressions {
    pub(super) fn check_rollout(&mut self, extras: [&Extras; 2], ignore: &mut Ignore) {
        let [old, new] = extras.map(|extras| extras.rollout.as_ref());
        let Some(new) = new else {
            return match old {
                Some(_) => self.coverage.missing.push(keys::WORSE_ROLLOUT_UNREAD.into()),
                None => self.unseen.push(keys::WORSE_ROLLOUT_UNSEEN.into()),
            };
        };
        (self.unseen).extend(counted(keys::WORSE_ROLLOUT_HELD, new.held_pods()));
        if new.is_finished() {
            return;
        }
        let mut problem = unfinished(new);
        // An entry accepts only a rollout that stands still. A new pod, or one that has become Ready, can resume it.
        let [old_pods, new_pods] = extras.map(|extras| &extras.pods);
        if old.is_some_and(|old| old != new || old_pods != new_pods) {
            problem.subjects_mut().clear();
        }
        if ignore.exempt_all(&problem.subjects()) {
            self.unseen.push(keys::PLAN_UNFINISHED_ROLLOUT.into());
        } else {
            self.problems.push(problem);
        }
    }
}

fn unfinished(rollout: &Rollout) -> Problem {
    let key = match rollout {
        _ if rollout.observed_generation < rollout.generation => keys::WORSE_ROLLOUT_NEW,
        _ if rollout.is_rolling() || rollout.replicas == rollout.desired_replicas => {
            keys::WORSE_ROLLOUT_UPDATING
        }
        _ => keys::WORSE_ROLLOUT_SCALING,
    };
    Problem::of(registry::ROLLOUT_UNFINISHED, Standing::Unknown, key)
        .with("updated", rollout.updated_replicas)
        .with("count", rollout.replicas)
        .with("total", rollout.desired_replicas)
        .headed(keys::WORSE_ROLLOUT)
        .detailed(Detail::Rollout(rollout.clone().into()))
}
