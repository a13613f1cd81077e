//! Finds a change of kaas' `StatefulSet` that Kubernetes has yet to finish.

use orrery_input::copy::Extras;

use super::Regressions;
use super::problem::{Fault, Problem, Status};
use crate::ignore::Ignore;
use crate::keys;
use crate::wording::counted;

impl Regressions {
    pub(super) fn check_rollout(&mut self, extras: [&Extras; 2], ignore: &mut Ignore) {
        let [old, new] = extras.map(|extras| extras.rollout.as_ref());
        let Some(new) = new else {
            return match old {
                Some(_) => self
                    .coverage
                    .missing
                    .push(keys::WORSE_ROLLOUT_UNREAD.into()),
                None => self.unseen.push(keys::WORSE_ROLLOUT_UNSEEN.into()),
            };
        };
        (self.unseen).extend(counted(keys::WORSE_ROLLOUT_HELD, new.held_pods()));
        if new.is_finished() {
            return;
        }
        let mut problem = Problem::new(Status::Unknown, Fault::Rollout(new.clone()));
        // An entry accepts only a rollout that stands still. A new pod, or one that has become Ready, can resume it.
        let [old_pods, new_pods] = extras.map(|extras| &extras.pods);
        if old.is_some_and(|old| old != new || old_pods != new_pods) {
            problem.subjects.clear();
        }
        if ignore.exempt_all(&problem.subjects) {
            self.unseen.push(keys::PLAN_UNFINISHED_ROLLOUT.into());
        } else {
            self.problems.push(problem);
        }
    }
}
