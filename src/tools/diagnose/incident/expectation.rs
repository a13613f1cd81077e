//! The last step of a replay's scenario, which asserts whether the symptom occurs.

use orrery_model::base::time::Millis;
use orrery_model::protocol::api::ErrorCode;
use orrery_scenario::StateQuery;
use orrery_scenario::value::to_serde;
use orrery_scenario::written::{CountQuery, EventFilter, RequestFilter, WrittenStep};
use serde_json::{Value, json};

use super::run::{Run, Symptom};
use super::{FAULT_AT, Incident, Protocol};

impl Run {
    /// Asserts the symptom, or its absence if this run does not show it.
    pub(super) fn expectation(&self, incident: &Incident, at: Millis) -> Value {
        let shows = self.shows_symptom();
        let (note, group, member) =
            (self.symptom.message().text(), incident.group(), incident.member());
        let note = if shows { format!("Symptom: {note}") } else { format!("Not seen: {note}") };
        let events =
            |kind, least: u64| (StateQuery::events(kind, FAULT_AT), json!({"$atLeast": least}));
        let client = |id: &str, pattern| (StateQuery::Client { id: id.into() }, pattern);
        let (query, pattern) = match &self.symptom {
            Symptom::PollTimeout => events(EventFilter::PollTimeout, 1),
            Symptom::RemovedBy(_) => events(EventFilter::MemberTimeout, 1),
            Symptom::RepeatedJoins => events(EventFilter::MemberAdded, 3),
            Symptom::Rebalance => events(EventFilter::Rebalance, 1),
            Symptom::OffsetsRemoved => events(EventFilter::OffsetsRemoved, 1),
            Symptom::CoordinatorOtherThan(old) => {
                client(&member, json!({"coordinator": {"$not": old}}))
            }
            Symptom::CannotJoin(id) => client(id, json!({"state": {"$not": "stable"}})),
            Symptom::SharedMemberId => (
                StateQuery::Readers { group: group.into() },
                json!({"maxReaders": {"$atLeast": 2}}),
            ),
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
                    api => {
                        let what = CountQuery::Requests(RequestFilter {
                            rpc: api.unwrap_or(join).to_owned(),
                            error: Some(error.to_string()),
                            ..RequestFilter::default()
                        });
                        (StateQuery::Count { what, from: FAULT_AT }, json!({"$atLeast": 1}))
                    }
                }
            }
        };
        let pattern = if shows { pattern } else { json!({"$not": pattern}) };
        to_serde(WrittenStep::Expect(query, pattern.into()).noted(at, &note))
    }
}
