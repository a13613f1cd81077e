//! Requests that a user writes while editing.

use std::sync::Arc;

use super::{Edit, EditHistory};
use crate::base::cast::usize_of;
use crate::base::json::Json;
use crate::base::messages::{Message, keys};
use crate::protocol::handler;
use crate::scenario::error::{Path, ScenarioError};
use crate::scenario::pattern::literal;
use crate::scenario::read::check_size;
use crate::scenario::reference::reference;
use crate::scenario::step::{Action, Request, Step};
use crate::scenario::value::{list, member, number, text, text_of, without_duplicates};
use crate::scenario::{Flavor, StepParser, read_json, wire};

/// The edit that sends a step's request. `None` for any other kind of step.
#[must_use]
pub fn request_edit(step: &Step) -> Option<Edit> {
    matches!(step.action, Action::Request(_)).then(|| Edit::Request {
        request: Arc::new(step.clone()),
    })
}

/// Parses a `request` step to send now. It may refer to the requests before the cursor.
///
/// # Errors
/// Every problem found, each with its JSON path, line and column.
pub fn request(step: &str, history: &EditHistory) -> Result<Edit, ScenarioError> {
    parse_request(read_json(step)?, history)
}

impl Edit {
    /// Like [`request`], for a JSON value.
    ///
    /// # Errors
    /// Every problem found, each with its JSON path.
    pub fn from_request(step: Json, history: &EditHistory) -> Result<Self, ScenarioError> {
        // The step must fit into a file when the session is saved.
        check_size(&step.to_text())?;
        parse_request(without_duplicates(step), history)
    }
}

fn parse_request(step: Json, history: &EditHistory) -> Result<Edit, ScenarioError> {
    let refuse = |path: &Path<'_>, value: &Json, message| {
        Err(ScenarioError::of(path.problem(value, message)))
    };
    for field in ["at", "response", "pending"] {
        if let Some(value) = member(&step, field) {
            let message = Message::new(keys::REQUEST_SENT_NOW).with("field", field);
            return refuse(&Path::Root.key(field), value, message);
        }
    }
    if step.as_object().is_some() && member(&step, "request").is_none() {
        let message = Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "request");
        return refuse(&Path::Root, &step, message);
    }
    let request = Arc::new(Step {
        at: history.cluster().now(),
        action: parser_at_cursor(history).parse(&step)?,
        source: step,
    });
    Ok(Edit::Request { request })
}

fn parser_at_cursor(history: &EditHistory) -> StepParser {
    let mut parser = StepParser::for_flavor(Flavor::Kaas);
    // A removed broker can still be addressed.
    parser.add_brokers(&history.setup().brokers);
    parser.add_brokers(history.cluster().broker_ids());
    parser.set_topics(history.cluster().topics());
    for step in history.steps().iter().take(usize_of(history.cursor())) {
        if let Edit::Request { request } = &step.edit
            && let Action::Request(request) = &request.action
        {
            parser.remember(request);
        }
    }
    parser
}

/// A response with the fields of its API version, and with consumer protocol bytes decoded.
#[must_use]
pub fn answer(request: &Request, answer: &handler::ResponseEnvelope) -> Json {
    wire::response(&answer.response, request.version, true)
}

impl Request {
    /// The groups that the request names.
    #[must_use]
    pub fn groups(&self) -> Vec<&str> {
        let is_of_groups = member(&self.body, "keyType").is_none_or(|kind| kind == &number(0));
        let fields = GROUP_FIELDS
            .iter()
            .filter(|(_, is_key)| !is_key || is_of_groups);
        let named = fields.filter_map(|(field, _)| member(&self.body, field));
        let named = named.flat_map(|value| list(value).unwrap_or(std::slice::from_ref(value)));
        let ids = named.filter_map(|value| text(value).or_else(|| text_of(value, "groupId")));
        ids.filter(|id| reference(id).is_none())
            .map(literal)
            .collect()
    }
}

/// The fields that hold group ids, and whether the field is a FindCoordinator key.
const GROUP_FIELDS: &[(&str, bool)] = &[
    ("groupId", false),
    ("groups", false),
    ("groupsNames", false),
    ("key", true),
    ("coordinatorKeys", true),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::Setup;
    use crate::scenario::requests;

    fn sent(steps: &[&str]) -> EditHistory {
        let mut history = EditHistory::new(Setup::default()).unwrap();
        for step in steps {
            let edit = request(step, &history).unwrap();
            history.push(edit).unwrap();
            history.push(Edit::Advance { ms: 3000 }).unwrap();
        }
        history
    }

    fn refused(step: &str, history: &EditHistory) -> Vec<(String, String)> {
        let problems = request(step, history).unwrap_err().problems;
        let told = problems.into_iter();
        told.map(|problem| (problem.path, problem.message.key.id.to_owned()))
            .collect()
    }

    const JOIN: &str =
        r#"{"as":"r1","request":"JoinGroup","broker":"kaas-1","body":{"groupId":"search"}}"#;

    #[test]
    fn a_step_refers_to_what_was_answered_before() {
        let rejoin = r#"{"as":"r2","request":"JoinGroup","member":"r1"}"#;
        let sync = r#"{"as":"r3","request":"SyncGroup","member":"r2","assignor":"range"}"#;
        let history = sent(&[JOIN, rejoin, sync]);
        let group = history.cluster().group("search", None).unwrap();
        assert_eq!((group.state().as_str(), group.generation()), ("Stable", 2));
    }

    #[test]
    fn what_is_wrong_with_a_step_stands_at_its_place() {
        let history = sent(&[JOIN]);
        let cases = [
            (
                r#"{"request":"Heartbeat","member":"r9"}"#,
                "$.member",
                "scenario-member",
            ),
            (
                r#"{"request":"Heartbeat","at":1,"body":{}}"#,
                "$.at",
                "request-sent-now",
            ),
            (
                r#"{"request":"Heartbeat","body":{}}"#,
                "$.body",
                "scenario-field-missing",
            ),
            (
                r#"{"request":"Heartbeat","body":{"groupId":"g","generationId":"x"}}"#,
                "$.body.generationId",
                "scenario-type",
            ),
            (
                r#"{"request":"OffsetCommit","body":{"groupId":"g","topics":[{"name":1}]}}"#,
                "$.body.topics[0].name",
                "scenario-type",
            ),
            (r#"{"cluster":"recompute"}"#, "$", "scenario-field-missing"),
            (
                r#"{"request":"WriteTxnMarkers"}"#,
                "$.request",
                "scenario-flavor-only",
            ),
            (JOIN, "$.as", "scenario-name-twice"),
            ("[]", "$", "scenario-type"),
        ];
        for (step, path, key) in cases {
            let expected = vec![(path.to_owned(), key.to_owned())];
            assert_eq!(refused(step, &history), expected, "{step}");
        }
    }

    #[test]
    fn a_group_may_begin_with_a_dollar() {
        let history = sent(&[&JOIN.replace("search", "$$price")]);
        let groups = history.cluster().group_ids();
        let answers = history.steps().iter().flat_map(|step| step.answers.iter());
        assert_eq!(answers.count(), 1);
        assert!(groups.iter().all(|group| &**group == "$price"));
    }

    #[test]
    fn requests_name_their_groups() {
        let groups = |step: &str| {
            let history = sent(&[]);
            let Edit::Request { request } = request(step, &history).unwrap() else {
                return Vec::new();
            };
            match &request.action {
                Action::Request(sent) => sent.groups().iter().map(|id| id.to_string()).collect(),
                _ => Vec::new(),
            }
        };
        let cases: [(&str, &[&str]); 5] = [
            (
                r#"{"request":"Heartbeat","body":{"groupId":"$$a"}}"#,
                &["$a"],
            ),
            (
                r#"{"request":"OffsetFetch","body":{"groups":[{"groupId":"a"},{"groupId":"b"}]}}"#,
                &["a", "b"],
            ),
            (
                r#"{"request":"DeleteGroups","body":{"groupsNames":["a"]}}"#,
                &["a"],
            ),
            (
                r#"{"request":"FindCoordinator","body":{"coordinatorKeys":["a"]}}"#,
                &["a"],
            ),
            (
                r#"{"request":"FindCoordinator","body":{"keyType":1,"coordinatorKeys":["a"]}}"#,
                &[],
            ),
        ];
        for (step, expected) in cases {
            assert_eq!(groups(step), expected, "{step}");
        }
    }

    #[test]
    fn each_system_takes_its_own_requests() {
        let names = |flavor| {
            requests(flavor)
                .map(|api| api.name.as_str())
                .collect::<Vec<_>>()
        };
        assert_eq!(
            (names(Flavor::Kaas).len(), names(Flavor::Kafka).len()),
            (16, 13)
        );
        assert!(names(Flavor::Kafka).contains(&"WriteTxnMarkers"));
    }
}
