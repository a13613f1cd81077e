//! Expands changes into steps on numbered brokers.

use orrery_input::brokers::pod_name;
use orrery_measure::plan::action::StepKind;
use orrery_measure::plan::play::check_step_count;
use orrery_measure::plan::{BrokerSelection, Change, ShutdownMode};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::names::split_number;
use orrery_model::base::sort::Sort;

use super::leadership::{Action, Leadership};
use crate::keys;
use crate::wording::listed;

pub(crate) struct Step {
    pub action: Action,
    pub brokers: Vec<u32>,
    pub is_of_restart: bool,
    /// Whether one of `brokers` is a dedicated controller.
    pub has_controller: bool,
}

impl Step {
    pub fn kind(&self) -> StepKind {
        match self.action {
            Action::Shutdown | Action::Kill => StepKind::Stop,
            Action::Demote => StepKind::Drain,
            Action::Start => StepKind::Start,
            Action::Add => StepKind::Add,
            Action::Remove => StepKind::Remove,
        }
    }

    /// The stable code and the description.
    pub fn describe(&self) -> (&'static str, Message) {
        let (code, text) = self.kind().describe();
        let count = u32_of(self.brokers.len());
        let noun = if self.has_controller { keys::TABLES_NODES } else { keys::TABLES_BROKERS };
        let brokers = Message::new(noun).with("count", count).with("items", listed(&self.brokers));
        (code, text.with("broker", vec![brokers]).with("count", count))
    }
}

/// A restart of all brokers ends with `controller`, the active one, so that the controllers elect a leader only once.
pub(super) fn expand(
    mut state: Leadership,
    changes: &[Change],
    controller: Option<u32>,
) -> Result<Vec<Step>, Message> {
    let mut steps = Vec::new();
    for change in changes {
        for step in steps_of(&state, change, controller)? {
            check_step_count(steps.len() + 1).map_err(|error| error.message())?;
            state.apply(step.action, &step.brokers);
            steps.push(step);
        }
    }
    Ok(steps)
}

fn steps_of(
    state: &Leadership,
    change: &Change,
    controller: Option<u32>,
) -> Result<Vec<Step>, Message> {
    let unknown = |name: &str| {
        Message::new(keys::TABLES_PLAN_BROKER)
            .with("broker", name)
            .with("items", listed(&state.brokers))
    };
    let known = |name: &String| {
        broker_id(name)
            .filter(|id| state.brokers.contains(id) || state.dedicated_controllers.contains(id))
            .ok_or_else(|| unknown(name))
    };
    let (action, id) = match change {
        Change::Restart { restart, how, batch } => {
            let ids: Vec<u32> = match restart {
                BrokerSelection::All(_) => {
                    let mut ids = Vec::from_iter(state.running.iter().rev().copied());
                    ids.order_by_key(|id| Some(*id) == controller);
                    ids
                }
                BrokerSelection::These(names) => {
                    names.iter().map(known).collect::<Result<_, _>>()?
                }
            };
            let batches = ids.chunks(usize_of(batch.get()));
            return Ok(batches.flat_map(|ids| restart_steps(state, ids, *how)).collect());
        }
        Change::Down { down } => (Action::Kill, known(down)?),
        Change::Drain { drain } => (Action::Demote, known(drain)?),
        Change::Remove { remove } => {
            let emptied = broker_id(remove).filter(|_| state.has_all_replicas);
            (Action::Remove, emptied.map_or_else(|| known(remove), Ok)?)
        }
        Change::Add { add } if known(add).is_ok() => {
            return Err(ModelError::BrokerExists { broker: add.clone() }.message());
        }
        Change::Add { add } => (Action::Add, broker_id(add).ok_or_else(|| unknown(add))?),
        Change::Rule { .. } => return Err(Message::new(keys::TABLES_PLAN_RULE)),
    };
    Ok(vec![Step {
        action,
        brokers: vec![id],
        is_of_restart: false,
        has_controller: state.dedicated_controllers.contains(&id),
    }])
}

/// A controlled shutdown already drains a Kafka broker, so only SIGKILL differs.
fn restart_steps(state: &Leadership, ids: &[u32], how: ShutdownMode) -> [Step; 2] {
    let stop = if how == ShutdownMode::Kill { Action::Kill } else { Action::Shutdown };
    [stop, Action::Start].map(|action| Step {
        action,
        brokers: ids.to_vec(),
        is_of_restart: true,
        has_controller: ids.iter().any(|id| state.dedicated_controllers.contains(id)),
    })
}

/// Reads `2`, `broker-2` or `pod/prod-kafka-2`.
fn broker_id(name: &str) -> Option<u32> {
    split_number(&pod_name(name)).1.parse().ok()
}
