//! The choice between kaas and Apache Kafka.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::error::ModelError;
use crate::protocol::Cluster;
use crate::{kaas, kafka};

/// The system to simulate and its initial state.
#[derive(Clone, Debug, PartialEq)]
pub enum Setup {
    /// A kaas cluster.
    Kaas(kaas::command::Setup),
    /// An Apache Kafka cluster.
    Kafka(kafka::cluster::Setup),
}

/// The brokers of a simulation. Match on it to read state that only one system has.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub enum System {
    /// A kaas cluster.
    Kaas(Arc<kaas::cluster::Cluster>),
    /// An Apache Kafka cluster.
    Kafka(Arc<kafka::cluster::Cluster>),
}

impl System {
    pub(super) fn new(setup: &Setup) -> Result<Self, ModelError> {
        Ok(match setup {
            Setup::Kaas(setup) => Self::Kaas(Arc::new(kaas::cluster::Cluster::new(setup)?)),
            Setup::Kafka(setup) => Self::Kafka(Arc::new(kafka::cluster::Cluster::new(setup)?)),
        })
    }

    /// The interface that both systems share.
    #[must_use]
    pub fn cluster(&self) -> &dyn Cluster {
        match self {
            Self::Kaas(cluster) => &**cluster,
            Self::Kafka(cluster) => &**cluster,
        }
    }

    pub(super) fn cluster_mut(&mut self) -> &mut dyn Cluster {
        match self {
            Self::Kaas(cluster) => Arc::<kaas::cluster::Cluster>::make_mut(cluster),
            Self::Kafka(cluster) => Arc::<kafka::cluster::Cluster>::make_mut(cluster),
        }
    }

    /// The kaas cluster.
    ///
    /// # Errors
    /// The system is Apache Kafka.
    pub const fn kaas(&self) -> Result<&Arc<kaas::cluster::Cluster>, ModelError> {
        match self {
            Self::Kaas(cluster) => Ok(cluster),
            Self::Kafka(_) => Err(self.unsupported()),
        }
    }

    /// The error for an operation that only the other system has.
    pub(super) const fn unsupported(&self) -> ModelError {
        let system = match self {
            Self::Kaas(_) => kaas::NAME,
            Self::Kafka(_) => kafka::NAME,
        };
        ModelError::UnsupportedCommand { system }
    }

    pub(super) fn keep_intermediate_states(&mut self, keep: bool) {
        match self {
            Self::Kaas(cluster) => Arc::make_mut(cluster).record_states(keep),
            Self::Kafka(cluster) => Arc::make_mut(cluster).record_states(keep),
        }
    }

    pub(super) fn drain_intermediate_states(&mut self) -> Vec<Self> {
        match self {
            Self::Kaas(cluster) => {
                let states = Arc::make_mut(cluster).take_states();
                states.into_iter().map(Arc::new).map(Self::Kaas).collect()
            }
            Self::Kafka(cluster) => {
                let states = Arc::make_mut(cluster).take_states();
                states.into_iter().map(Arc::new).map(Self::Kafka).collect()
            }
        }
    }
}
