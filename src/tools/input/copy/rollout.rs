//! How far Kubernetes is with a change of the brokers' `StatefulSet`.

use serde::Deserialize;

/// The fields of the `StatefulSet` that show its progress. The pods show which brokers are Ready.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Rollout {
    /// It rises with each change of the specification.
    pub generation: u64,
    /// The generation that the other fields of the status describe.
    pub observed_generation: u64,
    /// `spec.replicas`.
    pub desired_replicas: u32,
    /// The pods that exist.
    pub replicas: u32,
    /// The pods of `update_revision` that are not terminating.
    pub updated_replicas: u32,
    /// The pods that are Ready and not terminating.
    #[serde(skip)]
    pub ready_replicas: u32,
    pub current_revision: String,
    pub update_revision: String,
    /// Pods with a lower ordinal are not updated. `None` for the strategy `OnDelete`, which updates none.
    pub partition: Option<u32>,
}

impl Rollout {
    /// Whether Kubernetes has no more pods to create, replace or delete.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.observed_generation >= self.generation
            && self.replicas == self.desired_replicas
            && !self.has_pods_to_update()
    }

    /// Whether a rolling update has pods left, as opposed to a scaling or the return of a deleted pod.
    #[must_use]
    pub fn is_rolling(&self) -> bool {
        self.has_old_pods() && self.has_pods_to_update()
    }

    /// The number of pods that a finished rollout leaves at an old revision, because of its strategy.
    #[must_use]
    pub fn held_pods(&self) -> u32 {
        match self.is_finished() && self.has_old_pods() {
            true => self.replicas.saturating_sub(self.updated_replicas),
            false => 0,
        }
    }

    /// A rollback reuses the older revision, so that both are equal. It shows in pods that are Ready and not updated.
    fn has_old_pods(&self) -> bool {
        self.current_revision != self.update_revision || self.ready_replicas > self.updated_replicas
    }

    fn has_pods_to_update(&self) -> bool {
        self.partition.is_some_and(|partition| {
            self.updated_replicas < self.desired_replicas.saturating_sub(partition)
        })
    }
}
