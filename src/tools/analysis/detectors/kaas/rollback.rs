//! The way back from an upgrade of kaas whose new pods do not become Ready.

use orrery_input::copy::Extras;
use orrery_measure::answer::Step;
use orrery_model::base::names::split_number;

use crate::ignore::{Field, Subject};
use crate::registry;
use crate::remedy::{Action, Known, shared};

/// An upgrade that waits for these pods. One snapshot does not show whether they are still starting.
#[derive(Clone)]
pub(crate) struct WaitingUpgrade {
    brokers: Vec<String>,
    has_old_pods: bool,
}

impl WaitingUpgrade {
    pub fn of(extras: &Extras) -> Option<Self> {
        // Under the strategy `OnDelete`, a rollback would replace no pod.
        let rollout = extras.rollout.as_ref().filter(|one| one.partition.is_some())?;
        // Kubernetes updates the highest ordinal first.
        let updated = rollout.desired_replicas.saturating_sub(rollout.updated_replicas)
            ..rollout.desired_replicas;
        let is_updated =
            |id: &str| split_number(id).1.parse().is_ok_and(|ordinal| updated.contains(&ordinal));
        let waiting = extras.pods.iter().flatten().filter(|(id, pod)| !pod.ready && is_updated(id));
        let brokers = Vec::from_iter(waiting.map(|(id, _)| id.clone()));
        (rollout.current_revision != rollout.update_revision && !brokers.is_empty())
            .then(|| Self { brokers, has_old_pods: !rollout.is_finished() })
    }

    pub fn waits_for(&self, broker: &str) -> bool {
        self.brokers.iter().any(|id| id == broker)
    }

    pub fn steps(&self, is_redacted: bool) -> Vec<Step> {
        let not_back = Subject::of(Field::Code, registry::BROKER_NOT_BACK.name);
        let mut accepted = match is_redacted {
            true => vec![not_back],
            false => Vec::from_iter(
                self.brokers.iter().map(|id| not_back.clone().with(Field::Broker, &**id)),
            ),
        };
        accepted.extend(
            self.has_old_pods.then(|| Subject::of(Field::Code, registry::ROLLOUT_UNFINISHED.name)),
        );
        let command = |action: Action| {
            action.command([None, None, None], accepted.iter().map(Subject::entry).collect())
        };
        Known { command: Some(&command), ..Known::default() }.steps(shared::ROLL_BACK)
    }
}
