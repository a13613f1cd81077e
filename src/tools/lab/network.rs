//! The network faults in force, as they affect real clients.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::ApiKey;
use orrery_model::base::time::Millis;
use orrery_model::client::{Direction, Fault, NetworkFault, TrafficFilter};
use orrery_scenario::error_code;

use super::codec::api_name;

#[derive(Default)]
pub(super) struct Network {
    faults: Vec<Fault>,
    /// How many messages have met a fault.
    pub(super) hits: u64,
    /// Whether a message was lost or refused since this was last taken.
    pub(super) has_blocked: bool,
    /// Whether a fault has ended since this was last taken.
    pub(super) has_healed: bool,
}

/// What happens to a message.
#[derive(Default)]
pub(super) struct Outcome {
    pub(super) is_lost: bool,
    pub(super) delay_ms: Millis,
    pub(super) error: Option<ResponseError>,
}

impl Network {
    /// A fault with a client's id is for that simulated consumer only.
    pub(super) fn add(&mut self, fault: &Fault) {
        self.faults.extend(fault.between.client.is_none().then(|| fault.clone()));
    }

    pub(super) fn heal(&mut self, filter: &TrafficFilter) {
        let is_all = *filter == TrafficFilter::default();
        self.faults.retain(|fault| !is_all && fault.between != *filter);
        self.has_healed = true;
    }

    /// A recording does not say how often a fault has happened, so it does not happen again.
    pub(super) fn drop_counted(&mut self) {
        self.faults.retain(|fault| fault.times.is_none());
    }

    pub(super) fn has_cut(&self) -> bool {
        self.faults.iter().any(|fault| fault.kind == NetworkFault::Cut)
    }

    pub(super) fn is_cut(&self, broker: &str, api: ApiKey) -> bool {
        self.faults
            .iter()
            .any(|fault| fault.kind == NetworkFault::Cut && matches(fault, broker, api))
    }

    pub(super) fn pass(&mut self, direction: Direction, broker: &str, api: ApiKey) -> Outcome {
        let mut outcome = Outcome::default();
        for fault in self.faults.iter_mut().filter(|fault| matches(fault, broker, api)) {
            match fault.kind {
                _ if outcome.is_lost => break,
                NetworkFault::Lost(which) if which == direction => outcome.is_lost = true,
                NetworkFault::Late(which, ms) if which == direction => {
                    outcome.delay_ms = outcome.delay_ms.saturating_add(ms)
                }
                NetworkFault::Refused(name)
                    if direction == Direction::Request && outcome.error.is_none() =>
                {
                    outcome.error = error_code(name).and_then(ResponseError::try_from_code);
                }
                NetworkFault::Cut => {}
                _ => continue,
            }
            self.hits += 1;
            fault.times = fault.times.map(|times| times.saturating_sub(1));
        }
        self.faults.retain(|fault| fault.times != Some(0));
        self.has_blocked |= outcome.is_lost || outcome.error.is_some();
        outcome
    }
}

fn matches(fault: &Fault, broker: &str, api: ApiKey) -> bool {
    let TrafficFilter { broker: wanted, rpc, .. } = &fault.between;
    wanted.as_deref().is_none_or(|wanted| wanted == broker)
        && rpc.as_deref().is_none_or(|rpc| rpc == api_name(api))
}
