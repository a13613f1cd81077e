//! Shorthand written out: defaults of the head, requests that take from a member, inline answers.

use std::collections::BTreeMap;

use super::fields::{Api, api};
use super::value::{
    array, is_object, is_true, list, member, members, number, object, string, text, text_of,
    unsigned,
};
use crate::base::json::{self, Json, Kind, Member, Pos};
use crate::base::time::Millis;

/// What the head says with its defaults filled in, as far as the volume decides.
pub(crate) struct Start {
    /// Broker ids in the order of the head or of the file's rows.
    pub(crate) brokers: Vec<String>,
    /// Topics and their numbers of partitions.
    pub(crate) topics: Vec<(String, u64)>,
    /// Files under `__cluster`, by path.
    pub(crate) files: BTreeMap<String, String>,
    /// Size of all of them.
    pub(crate) volume_bytes: u64,
}

impl Start {
    /// Reads the head of a file over a snapshot.
    pub(crate) fn of(file: &Json, snapshot: &[(String, String)]) -> Self {
        let mut files: BTreeMap<String, String> = snapshot.iter().cloned().collect();
        for given in member(file, "volume").map(members).unwrap_or_default() {
            files.insert(given.key.clone(), content(&given.value));
        }
        let is_kaas = text_of(file, "flavor") == Some("kaas");
        let assignment = files.get("assignment.json").filter(|_| is_kaas);
        let assignment = assignment
            .and_then(|text| json::parse(text).ok())
            .filter(|file| is_object(file) && member(file, "brokers").and_then(list).is_some());
        Self {
            brokers: brokers(file, assignment.as_ref(), is_kaas),
            topics: topics(file, assignment.as_ref()),
            volume_bytes: files
                .iter()
                .map(|(path, text)| crate::base::cast::u64_of(path.len() + text.len()))
                .sum(),
            files,
        }
    }

    /// Whether the head has this broker.
    pub(crate) fn has_broker(&self, id: &str) -> bool {
        self.brokers.iter().any(|broker| broker == id)
    }
}

/// What a file of the head's `volume` holds: text verbatim, anything else as JSON.
pub(crate) fn content(value: &Json) -> String {
    text(value).map_or_else(|| value.to_text(), str::to_owned)
}

/// A step with its time, or the expectation that a request carries.
pub(crate) struct Expanded<'s> {
    /// Number of the step in the file.
    pub(crate) index: usize,
    /// When it happens.
    pub(crate) at: Millis,
    /// The step as written.
    pub(crate) source: &'s Json,
    /// What it is.
    pub(crate) given: Given<'s>,
}

/// Kinds of expanded steps.
pub(crate) enum Given<'s> {
    /// A request.
    Request(Box<Asked<'s>>),
    /// What is expected of an answer.
    Answer(Answer<'s>),
    /// Anything else: the source says it all.
    Other,
}

/// What is expected of the answer to a request.
pub(crate) struct Answer<'s> {
    /// Name of the request.
    pub(crate) name: &'s str,
    /// Where that name stands.
    pub(crate) value: &'s Json,
    /// The pattern.
    pub(crate) response: Option<&'s Json>,
    /// It must be unanswered.
    pub(crate) pending: bool,
    /// Its answer must have been lost.
    pub(crate) lost: bool,
    /// When it was answered.
    pub(crate) answered_at: Option<&'s Json>,
}

/// A request with all defaults.
#[derive(Clone)]
pub(crate) struct Asked<'s> {
    /// Its name in this file.
    pub(crate) name: Option<&'s str>,
    /// What is asked.
    pub(crate) api: &'static Api,
    /// Version of the message.
    pub(crate) version: u64,
    /// Who asks.
    pub(crate) client_id: String,
    /// Who is asked.
    pub(crate) broker: String,
    /// The body with what `member` and the defaults add.
    pub(crate) body: Json,
    /// Whether `member`, if given, names an earlier request.
    pub(crate) is_resolved: bool,
}

/// All steps, expanded, in order. Steps must have passed the schema.
pub(crate) fn expand<'s>(steps: &'s [Json], start: &Start) -> Vec<Expanded<'s>> {
    let mut asked: BTreeMap<&str, Asked<'s>> = BTreeMap::new();
    let mut out = Vec::new();
    let mut at = 0;
    for (index, source) in steps.iter().enumerate() {
        at = member(source, "at").and_then(unsigned).unwrap_or(at);
        let mut push = |given| {
            out.push(Expanded {
                index,
                at,
                source,
                given,
            })
        };
        if let Some(api) = text_of(source, "request").and_then(api) {
            let request = request(source, api, &asked, start);
            let name = request.name;
            if let Some(name) = name {
                asked.insert(name, request.clone());
            }
            push(Given::Request(Box::new(request)));
            if let (Some(name), Some(value)) = (name, member(source, "as")) {
                let answer = |response, pending| {
                    Given::Answer(Answer {
                        name,
                        value,
                        response,
                        pending,
                        lost: false,
                        answered_at: None,
                    })
                };
                if let Some(response) = member(source, "response") {
                    push(answer(Some(response), false));
                }
                if member(source, "pending").is_some() {
                    push(answer(None, true));
                }
            }
        } else if let Some((value, name)) =
            member(source, "expect").and_then(|value| Some((value, text(value)?)))
        {
            let is_set = |key: &str| member(source, key).is_some_and(is_true);
            push(Given::Answer(Answer {
                name,
                value,
                response: member(source, "response"),
                pending: is_set("pending"),
                lost: is_set("lost"),
                answered_at: member(source, "answeredAt"),
            }));
        } else {
            push(Given::Other);
        }
    }
    out
}

fn request<'s>(
    source: &'s Json,
    api: &'static Api,
    asked: &BTreeMap<&str, Asked<'s>>,
    start: &Start,
) -> Asked<'s> {
    let from = text_of(source, "member");
    let earlier = from.and_then(|name| asked.get(name));
    let version = member(source, "apiVersion")
        .and_then(unsigned)
        .unwrap_or(api.default);
    let written = member(source, "body");
    let mut body = Body {
        api,
        version,
        at: written.unwrap_or(source).at,
        fields: written.map(members).unwrap_or_default().to_vec(),
    };
    if let (Some(name), Some(earlier)) = (from, earlier) {
        body.take_from(name, &earlier.body);
    }
    if api.name == "JoinGroup" {
        body.fill_join();
    }
    let or = |key: &str, earlier: Option<&String>, default: &str| {
        text_of(source, key)
            .or(earlier.map(String::as_str))
            .unwrap_or(default)
            .to_owned()
    };
    Asked {
        name: text_of(source, "as"),
        api,
        version,
        client_id: or(
            "clientId",
            earlier.map(|earlier| &earlier.client_id),
            "client",
        ),
        broker: or(
            "broker",
            earlier.map(|earlier| &earlier.broker),
            start.brokers.first().map_or("", String::as_str),
        ),
        body: Json {
            at: body.at,
            kind: Kind::Object(body.fields),
        },
        is_resolved: from.is_none() || earlier.is_some(),
    }
}

/// The body of a request while it is filled.
struct Body {
    api: &'static Api,
    version: u64,
    at: Pos,
    fields: Vec<Member>,
}

impl Body {
    /// What `member` stands for: fields of the named JoinGroup, and references to its answer.
    fn take_from(&mut self, name: &str, joined: &Json) {
        let before = |key: &str| member(joined, key).cloned();
        let answer = |field: &str| Some(string(format!("${name}.{field}")));
        self.put("groupId", before("groupId"));
        self.put("groupInstanceId", before("groupInstanceId"));
        if self.api.name == "LeaveGroup" && self.version >= 3 {
            let instance = before("groupInstanceId").filter(|instance| instance.kind != Kind::Null);
            let leaver = answer("memberId").map(|id| ("memberId", id)).into_iter();
            let leaver = leaver.chain(instance.map(|instance| ("groupInstanceId", instance)));
            self.put("members", Some(array([object(leaver)])));
        }
        self.put("memberId", answer("memberId"));
        let is_join = self.api.name == "JoinGroup";
        if !is_join {
            self.put("generationId", answer("generationId"));
            self.put("generationIdOrMemberEpoch", answer("generationId"));
            self.put("protocolName", answer("protocolName"));
        }
        self.put("protocolType", before("protocolType"));
        if is_join {
            for key in ["sessionTimeoutMs", "rebalanceTimeoutMs", "protocols"] {
                self.put(key, before(key));
            }
        }
    }

    /// The format's own defaults of a JoinGroup.
    fn fill_join(&mut self) {
        let range = object([("name", string("range")), ("metadata", string(""))]);
        self.put("sessionTimeoutMs", Some(number(10_000)));
        self.put("rebalanceTimeoutMs", Some(number(30_000)));
        self.put("protocolType", Some(string("consumer")));
        self.put("protocols", Some(array([range])));
    }

    /// Adds a field that this version has, unless the file says something else.
    fn put(&mut self, key: &str, value: Option<Json>) {
        let is_open =
            self.api.asks(key, self.version) && self.fields.iter().all(|field| field.key != key);
        if let Some(value) = value.filter(|_| is_open) {
            self.fields.push(Member {
                key: key.to_owned(),
                at: self.at,
                value: Json {
                    at: self.at,
                    ..value
                },
            });
        }
    }
}

fn brokers(file: &Json, assignment: Option<&Json>, is_kaas: bool) -> Vec<String> {
    let texts = |all: &[Json]| {
        all.iter()
            .filter_map(text)
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    if let Some(given) = member(file, "brokers").and_then(list) {
        return texts(given);
    }
    let rows = assignment
        .and_then(|file| member(file, "brokers"))
        .and_then(list)
        .unwrap_or_default();
    let rows: Vec<_> = rows
        .iter()
        .filter_map(|row| text_of(row, "id"))
        .map(str::to_owned)
        .collect();
    match (is_kaas, rows.is_empty()) {
        (true, false) => rows,
        (true, true) => ["kaas-0", "kaas-1", "kaas-2"].map(str::to_owned).to_vec(),
        (false, _) => vec!["b0".to_owned()],
    }
}

fn topics(file: &Json, assignment: Option<&Json>) -> Vec<(String, u64)> {
    if let Some(given) = member(file, "topics") {
        let given = members(given).iter();
        return given
            .filter_map(|topic| Some((topic.key.clone(), unsigned(&topic.value)?)))
            .collect();
    }
    let rows = assignment
        .and_then(|file| member(file, "partitions"))
        .and_then(list)
        .unwrap_or_default();
    let rows = rows.iter().filter_map(|row| {
        let partition = member(row, "partition").and_then(unsigned)?;
        Some((text_of(row, "topic")?, partition))
    });
    crate::kaas::cluster::topics_of(rows)
        .into_iter()
        .map(|(topic, count)| (topic.to_owned(), count))
        .collect()
}
