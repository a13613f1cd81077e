//! Reads hand-written requests and their responses.

use orrery_model::base::json::Json;
use orrery_model::protocol::handler;

use super::pattern::literal;
use super::reference::reference;
use super::step::Request;
use super::value::{list, member, number, text, text_of};
use super::wire;

/// A response with the fields of its API version, and with consumer protocol bytes decoded.
#[must_use]
pub fn answer(request: &Request, answer: &handler::ResponseEnvelope) -> Json {
    wire::response(&answer.response, request.version, true)
}

impl Request {
    /// Whether this is a heartbeat of the consumer protocol.
    pub(crate) fn is_consumer_heartbeat(&self) -> bool {
        self.rpc == "ConsumerGroupHeartbeat"
    }

    /// The groups that the request names.
    #[must_use]
    pub fn groups(&self) -> Vec<&str> {
        let is_of_groups = member(&self.body, "keyType").is_none_or(|kind| kind == &number(0));
        let fields = GROUP_FIELDS.iter().filter(|(_, is_key)| !is_key || is_of_groups);
        let named = fields.filter_map(|(field, _)| member(&self.body, field));
        let named = named.flat_map(|value| list(value).unwrap_or(std::slice::from_ref(value)));
        let ids = named.filter_map(|value| text(value).or_else(|| text_of(value, "groupId")));
        ids.filter(|id| reference(id).is_none()).map(literal).collect()
    }
}

/// The fields that hold group ids, and whether the field is a FindCoordinator key.
const GROUP_FIELDS: &[(&str, bool)] = &[
    ("groupId", false),
    ("groups", false),
    ("groupIds", false),
    ("groupsNames", false),
    ("key", true),
    ("coordinatorKeys", true),
];

#[cfg(test)]
mod tests {
    use crate::{Action, Flavor, StepParser, parse_head, read_json, requests};

    #[test]
    fn requests_name_their_groups() {
        let parser = StepParser::new(&parse_head("{}").unwrap());
        let groups = |step: &str| match parser.parse(&read_json(step).unwrap()).unwrap() {
            Action::Request(sent) => sent.groups().iter().map(|id| id.to_string()).collect(),
            _ => Vec::new(),
        };
        let cases: [(&str, &[&str]); 5] = [
            (r#"{"request":"Heartbeat","body":{"groupId":"$$a"}}"#, &["$a"]),
            (
                r#"{"request":"OffsetFetch","body":{"groups":[{"groupId":"a"},{"groupId":"b"}]}}"#,
                &["a", "b"],
            ),
            (r#"{"request":"DeleteGroups","body":{"groupsNames":["a"]}}"#, &["a"]),
            (r#"{"request":"FindCoordinator","body":{"coordinatorKeys":["a"]}}"#, &["a"]),
            (r#"{"request":"FindCoordinator","body":{"keyType":1,"coordinatorKeys":["a"]}}"#, &[]),
        ];
        for (step, expected) in cases {
            assert_eq!(groups(step), expected, "{step}");
        }
    }

    #[test]
    fn each_system_takes_its_own_requests() {
        let names = |flavor| requests(flavor).map(|api| api.name.as_str()).collect::<Vec<_>>();
        assert_eq!((names(Flavor::Kaas).len(), names(Flavor::Kafka).len()), (18, 15));
        assert!(names(Flavor::Kafka).contains(&"WriteTxnMarkers"));
    }
}
