//! Finds a change of kaas' `StatefulSet` that Kubernetes has yet to finish.

use orrery_input::copy::Extras;

use super::Worse;
use super::problem::{Fault, Problem, Status};
use crate::ignore::Ignore;
use crate::keys;
use crate::wording::counted;

impl Worse {
    pub(super) fn check_rollout(&mut self, extras: [&Extras; 2], ignore: &Ignore) {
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
        // The exemption of a rollout that was stuck must not hide the one that the step has started.
        if old.is_some_and(|old| old.generation != new.generation) {
            problem.subjects.clear();
        }
        if !ignore.exempts_all(&problem.subjects) {
            self.problems.push(problem);
        }
    }
}
