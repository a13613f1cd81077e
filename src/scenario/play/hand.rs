//! Requests written by hand: a step that follows what was done in a session.

use std::collections::{BTreeMap, BTreeSet};

use super::live::needs;
use super::post::posted;
use crate::base::cast::{u32_of, usize_of};
use crate::base::json::{Json, Kind, Member};
use crate::base::messages::{Message, keys};
use crate::protocol::handler;
use crate::scenario::check::check;
use crate::scenario::error::{Path, ScenarioError};
use crate::scenario::expand::Start;
use crate::scenario::pattern::literal;
use crate::scenario::schema::reference;
use crate::scenario::step::Request;
use crate::scenario::value::{array, list, member, number, object, string, text, text_of};
use crate::scenario::{ParseOptions, read, read_json, wire};
use crate::sim::session::{Edit, Session};

/// Reads a `request` step that is to be sent now. It may refer to the requests of the session up to its
/// cursor, as a later step of a file may.
///
/// # Errors
/// Every problem found, each with its JSON path in the step, line and column.
pub fn request(step: &str, session: &Session) -> Result<Edit, ScenarioError> {
    let step = read_json(step)?;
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
    let earlier = match earlier(&step, session) {
        Ok(earlier) => earlier,
        Err(taken) => {
            let message = Message::new(keys::SCENARIO_NAME_TWICE);
            let message = message.with("value", text(taken).unwrap_or_default());
            return refuse(&Path::Root.key("as"), taken, message);
        }
    };
    let index = u32_of(earlier.len());
    let steps = earlier.into_iter().chain([sent_now(&step, session)]);
    let file = object([
        ("scenario", number(1)),
        ("name", string("session")),
        ("title", string("session")),
        ("flavor", string("kaas")),
        ("steps", array(steps)),
    ]);
    let mut problems = check(&file, &start(session), ParseOptions::default());
    // The stage is what it is: only the new step is judged.
    problems.retain(|problem| problem.step == Some(index));
    if !problems.is_empty() {
        let place = format!("$.steps[{index}]");
        for problem in &mut problems {
            problem.step = None;
            if let Some(rest) = problem.path.strip_prefix(&place) {
                problem.path = format!("${rest}");
            }
        }
        return Err(ScenarioError { problems });
    }
    let mut scenario = read::scenario(&file, start(session));
    let edit = scenario.steps.pop().and_then(|step| posted(&step));
    edit.ok_or_else(|| {
        let message = Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "request");
        ScenarioError::of(Path::Root.problem(&step, message))
    })
}

/// An answer as the version of its request writes it; beside the bytes of consumers stands what they mean.
#[must_use]
pub fn answer(request: &Request, answer: &handler::Answer) -> Json {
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

/// Where requests name groups, and whether that is a key of FindCoordinator.
const GROUP_FIELDS: &[(&str, bool)] = &[
    ("groupId", false),
    ("groups", false),
    ("groupsNames", false),
    ("key", true),
    ("coordinatorKeys", true),
];

/// The steps that a new one refers to, and those that they refer to, oldest first; or where it says a name
/// that is taken.
fn earlier<'s>(step: &'s Json, session: &Session) -> Result<Vec<Json>, &'s Json> {
    let mut needed = BTreeSet::new();
    needs(step, &mut needed);
    let mut steps = Vec::new();
    let done = session.steps().iter().take(usize_of(session.cursor()));
    for done in done.rev() {
        let Edit::Request { request } = &done.edit else {
            continue;
        };
        let sent = request.step();
        let name = text_of(&sent.source, "as");
        if let Some(own) = member(step, "as").filter(|own| name.is_some() && text(own) == name) {
            return Err(own);
        }
        if name.is_some_and(|name| needed.contains(name)) {
            needs(&sent.source, &mut needed);
            steps.push(sent.moved_to(done.at).source);
        }
    }
    steps.reverse();
    Ok(steps)
}

fn sent_now(step: &Json, session: &Session) -> Json {
    let mut step = step.clone();
    if let Kind::Object(fields) = &mut step.kind {
        fields.push(Member {
            key: "at".to_owned(),
            at: step.at,
            value: number(session.cluster().now()),
        });
    }
    step
}

/// The stage as it is now. Brokers that were removed can still be asked, and do not answer.
fn start(session: &Session) -> Start {
    let cluster = session.cluster();
    let mut brokers: Vec<String> = Vec::new();
    let present = cluster.broker_ids();
    let present = present.iter().map(|id| id.to_string());
    for id in session.setup().brokers.iter().cloned().chain(present) {
        if !brokers.contains(&id) {
            brokers.push(id);
        }
    }
    Start {
        brokers,
        topics: cluster
            .topics()
            .map(|(topic, partitions)| (topic.to_string(), partitions.into()))
            .collect(),
        files: BTreeMap::new(),
        volume_bytes: 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::Setup;
    use crate::scenario::{Action, Flavor, requests};

    fn sent(steps: &[&str]) -> Session {
        let mut session = Session::new(Setup::default()).unwrap();
        for step in steps {
            let edit = request(step, &session).unwrap();
            session.push(edit).unwrap();
            session.push(Edit::Advance { ms: 3000 }).unwrap();
        }
        session
    }

    fn refused(step: &str, session: &Session) -> Vec<(String, String)> {
        let problems = request(step, session).unwrap_err().problems;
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
        let session = sent(&[JOIN, rejoin, sync]);
        let group = session.cluster().group("search", None).unwrap();
        assert_eq!((group.state().as_str(), group.generation()), ("Stable", 2));
    }

    #[test]
    fn what_is_wrong_with_a_step_stands_at_its_place() {
        let session = sent(&[JOIN]);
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
            assert_eq!(refused(step, &session), expected, "{step}");
        }
    }

    #[test]
    fn a_group_may_begin_with_a_dollar() {
        let session = sent(&[&JOIN.replace("search", "$$price")]);
        let groups = session.cluster().group_ids();
        let answers = session.steps().iter().flat_map(|step| step.answers.iter());
        assert_eq!(answers.count(), 1);
        assert!(groups.iter().all(|group| &**group == "$price"));
    }

    #[test]
    fn requests_name_their_groups() {
        let groups = |step: &str| {
            let session = sent(&[]);
            let Edit::Request { request } = request(step, &session).unwrap() else {
                return Vec::new();
            };
            match &request.step().action {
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
