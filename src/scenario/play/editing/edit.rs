//! The edits that a user can make, and the commands that each one expands to.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::kaas::assignment::Health;
use crate::kaas::cluster::{Cluster, offsets_path};
use crate::kaas::command::Command;
use crate::scenario;
use crate::sim::{self, Simulation};

/// One undoable change to a kaas cluster.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// A single cluster command.
    Command {
        /// The command.
        command: Command,
    },
    /// Changes a broker's health. The controller then recomputes, and all brokers load and sweep.
    SetHealth {
        /// The broker.
        broker: String,
        /// The new health.
        health: Health,
    },
    /// Registers and starts a broker, then recomputes.
    AddBroker {
        /// Its id.
        broker: String,
    },
    /// Stops and deregisters a broker, then recomputes.
    RemoveBroker {
        /// Its id.
        broker: String,
    },
    /// Groups join for the first time, each at its coordinator.
    Touch {
        /// The groups.
        groups: Vec<String>,
    },
    /// Adds inactive groups: each gets an empty offsets file.
    AddQuiet {
        /// The groups.
        groups: Vec<String>,
    },
    /// Advances virtual time.
    Advance {
        /// How long, in ms.
        ms: Millis,
    },
    /// A client sends a request to a broker.
    Request {
        /// The request.
        request: Arc<scenario::Step>,
    },
}

impl Edit {
    /// Applies the edit and returns the cluster commands that it expanded to.
    pub(super) fn apply(&self, simulation: &mut Simulation) -> Result<Vec<Command>, ModelError> {
        // As before a scenario step, whatever is due at the current time runs first.
        let elapsed = match self {
            Self::Advance { ms } => *ms,
            _ => 0,
        };
        simulation.advance_to(simulation.now().saturating_add(elapsed))?;
        if let Self::Request { request } = self {
            request.action.apply(simulation, None)?;
        }
        let mut commands = commands_of(simulation.system().kaas()?, self)?;
        for command in &commands {
            simulation.apply(&sim::Command::Kaas(command.clone()))?;
        }
        let brokers_changed = matches!(
            self,
            Self::SetHealth { .. } | Self::AddBroker { .. } | Self::RemoveBroker { .. }
        );
        if brokers_changed && let Some(command) = refresh(simulation.system().kaas()?) {
            simulation.apply(&sim::Command::Kaas(command.clone()))?;
            commands.push(command);
        }
        Ok(commands)
    }
}

fn commands_of(cluster: &Cluster, edit: &Edit) -> Result<Vec<Command>, ModelError> {
    Ok(match edit {
        Edit::Command { command } => vec![command.clone()],
        Edit::SetHealth { broker, health } => health_commands(cluster, broker, *health),
        Edit::AddBroker { broker } => vec![Command::Add {
            broker: broker.clone(),
        }],
        Edit::RemoveBroker { broker } => vec![Command::Remove {
            broker: broker.clone(),
        }],
        Edit::Touch { groups } => groups
            .iter()
            .map(|group| Command::Touch {
                group: group.clone(),
                broker: None,
            })
            .collect(),
        Edit::AddQuiet { groups } => inactive_group_commands(cluster, groups)?,
        Edit::Advance { .. } | Edit::Request { .. } => Vec::new(),
    })
}

/// Empty offsets files for the groups that have none.
fn inactive_group_commands(
    cluster: &Cluster,
    groups: &[String],
) -> Result<Vec<Command>, ModelError> {
    let mut commands = Vec::new();
    let mut seen = BTreeSet::new();
    for group in groups {
        let path = offsets_path(group).ok_or_else(|| ModelError::InvalidFileName {
            group: group.clone(),
        })?;
        if cluster.file_text(&path).is_none() && seen.insert(group) {
            let text = "{\"offsets\":{}}".to_owned();
            commands.push(Command::PutFile { path, text });
        }
    }
    Ok(commands)
}

/// The commands that give a broker this health. The cluster rejects them for an unknown broker.
#[must_use]
pub fn health_commands(cluster: &Cluster, broker: &str, health: Health) -> Vec<Command> {
    let broker = broker.to_owned();
    let restart = Command::Restart {
        broker: broker.clone(),
    };
    match (health, cluster.process(&broker)) {
        (Health::Alive, Some((true, false))) | (Health::Dead, Some((false, _))) => Vec::new(),
        // A drain cannot be cancelled: the broker has to restart.
        (Health::Alive, _) => vec![restart],
        (Health::Draining, Some((true, _))) => vec![Command::Drain { broker }],
        (Health::Draining, _) => vec![restart, Command::Drain { broker }],
        (Health::Dead, _) => vec![Command::Kill { broker }],
    }
}

/// The command that publishes a new assignment after a broker change. `None` if all are down.
///
/// A draining controller keeps the lease. If the controller is down, the lease moves to the lowest
/// broker that is not draining, which then recomputes.
pub(crate) fn refresh(cluster: &Cluster) -> Option<Command> {
    let (holder, _) = cluster.lease();
    let process = |id: &str| cluster.process(id);
    if holder.is_some_and(|id| process(&id).is_some_and(|(up, _)| up)) {
        return Some(Command::Recompute { apply: None });
    }
    let live = cluster.live();
    let stays = live.iter().find(|id| process(id) == Some((true, false)));
    stays
        .or_else(|| live.first())
        .map(|to| Command::MoveController {
            to: to.to_string(),
            apply: None,
        })
}
