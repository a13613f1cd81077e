//! What network faults do to the messages of simulated clients.

use std::sync::Arc;

use super::{Consumer, Direction, Fault, NetworkFault, RequestHeader, TrafficFilter};
use crate::base::time::Millis;

/// Applies the matching faults to a request or response.
pub(super) fn apply(
    faults: &mut [Fault],
    header: &RequestHeader,
    direction: Direction,
) -> NetworkOutcome {
    let mut late = 0;
    for fault in faults {
        if fault.times == Some(0) || !fault.between.matches(header) {
            continue;
        }
        match fault.kind {
            NetworkFault::Cut => return NetworkOutcome::Lost,
            NetworkFault::Lost(which) if which == direction => {
                fault.count_hit();
                return NetworkOutcome::Lost;
            }
            NetworkFault::Late(which, by) if which == direction => {
                fault.count_hit();
                late += by;
            }
            NetworkFault::Lost(_) | NetworkFault::Late(..) | NetworkFault::Refused(_) => {}
        }
    }
    NetworkOutcome::Arrives(late)
}

/// Whether a fault drops everything between a consumer and its coordinator.
pub(super) fn is_cut_off(faults: &[Fault], consumer: &Consumer) -> bool {
    faults.iter().any(|Fault { kind, times, between }| {
        let is = |wanted: &Option<String>, own: Option<&Arc<str>>| {
            wanted.is_none() || wanted.as_deref() == own.map(|own| &**own)
        };
        let drops = matches!(kind, NetworkFault::Cut | NetworkFault::Lost(Direction::Request));
        drops
            && times.is_none()
            && between.rpc.is_none()
            && is(&between.client, Some(consumer.id()))
            && is(&between.broker, consumer.coordinator())
    })
}

pub(super) enum NetworkOutcome {
    Lost,
    /// Delivered after this many ms.
    Arrives(Millis),
}

impl Fault {
    fn count_hit(&mut self) {
        self.times = self.times.map(|times| times.saturating_sub(1));
    }
}

impl TrafficFilter {
    fn matches(&self, header: &RequestHeader) -> bool {
        let is = |wanted: &Option<String>, own: &str| {
            wanted.as_deref().is_none_or(|wanted| wanted == own)
        };
        is(&self.client, &header.client)
            && is(&self.broker, &header.broker)
            && is(&self.rpc, header.api.as_str())
    }
}
