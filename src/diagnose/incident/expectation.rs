//! The last step of a replay's scenario, which asserts whether the symptom occurs.

use orrery_model::base::time::Millis;
use orrery_model::protocol::api::ErrorCode;
use serde_json::{Value, json};

use super::run::{Run, Symptom};
use super::{FAULT_AT, Incident, Protocol};

impl Run {
    /// Asserts the symptom, or its absence if this run does not show it.
    pub(super) fn expectation(&self, incident: &Incident, at: Millis) -> Value {
        let shows = self.shows_symptom();
        let (note, group, member) = (
            self.symptom.message().text(),
            incident.group(),
            incident.member(),
        );
        let note = if shows {
            format!("Symptom: {note}")
        } else {
            format!("Not seen: {note}")
        };
        let is = |pattern: Value| {
            if shows {
                pattern
            } else {
                json!({"$not": pattern})
            }
        };
        let count = |what: Value, least: u64| json!({"at": at, "expectCount": what, "from": FAULT_AT, "is": is(json!({"$atLeast": least})), "note": note});
        let client = |id: &str, pattern| json!({"at": at, "expectClient": id, "is": is(pattern), "note": note});
        match &self.symptom {
            Symptom::PollTimeout => count(json!({"event": "poll-timeout"}), 1),
            Symptom::RemovedBy(_) => count(json!({"event": "member-timeout"}), 1),
            Symptom::RepeatedJoins => count(json!({"event": "member-added"}), 3),
            Symptom::Rebalance => count(json!({"event": "rebalance"}), 1),
            Symptom::OffsetsRemoved => count(json!({"event": "offsets-removed"}), 1),
            Symptom::CoordinatorOtherThan(old) => {
                client(&member, json!({"coordinator": {"$not": old}}))
            }
            Symptom::CannotJoin(id) => client(id, json!({"state": {"$not": "stable"}})),
            Symptom::SharedMemberId => {
                json!({"at": at, "expectReaders": group, "is": is(json!({"maxReaders": {"$atLeast": 2}})), "note": note})
            }
            Symptom::Error(error) => {
                let mut requests = self.simulation.network().requests();
                let refused =
                    requests.find(|sent| sent.error.map(ErrorCode::as_str) == Some(error));
                let join = match incident.protocol() {
                    Protocol::Classic => "JoinGroup",
                    Protocol::Consumer => "ConsumerGroupHeartbeat",
                };
                match refused.map(|sent| sent.api.as_str()) {
                    // The client itself refuses a request that the broker does not offer.
                    None if shows => client(&member, json!({"lastError": error})),
                    api => count(
                        json!({"request": api.unwrap_or(join), "errorCode": error}),
                        1,
                    ),
                }
            }
        }
    }
}
