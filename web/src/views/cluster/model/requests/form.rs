//! The form of a request: what a person typed, laid over what would be sensible now.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::base::json::{self, Json, Kind};
use orrery::cluster::Cluster;
use orrery::protocol::api::{ErrorCode, Response};
use orrery::scenario::editing::{Edit, EditHistory};
use orrery::scenario::{
    self, Api, Field, Flavor, Problem, ScenarioError, Type, escaped, literal, reference,
};

use super::exchange::{Exchange, exchanges, sent};
use crate::app::messages::tell;

/// What a person typed and chose. What is not here follows the cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// Kafka's name of the request.
    pub request: String,
    /// Version of the message.
    pub version: Option<u64>,
    /// The group.
    pub group: Option<String>,
    /// Who is asked.
    pub broker: Option<String>,
    /// Who asks.
    pub client: Option<String>,
    /// The member that asks, by [`Member::key`].
    pub member: Option<String>,
    /// How the leader assigns.
    pub assignor: Option<String>,
    /// Fields of the body, by request and name.
    pub fields: BTreeMap<(String, String), String>,
    /// Whether the whole step is written as JSON.
    pub is_json: bool,
    /// What was typed there; `None`: what the form says.
    pub json: Option<String>,
}

impl Default for Draft {
    fn default() -> Self {
        Self {
            request: "JoinGroup".to_owned(),
            version: None,
            group: None,
            broker: None,
            client: None,
            member: None,
            assignor: None,
            fields: BTreeMap::new(),
            is_json: false,
            json: None,
        }
    }
}

/// A request as it stands in the form.
#[derive(Clone, Debug)]
pub struct Form {
    /// What is asked.
    pub api: &'static Api,
    /// Version of the message.
    pub version: u64,
    /// The name that later requests will refer to.
    pub name: String,
    /// The group in question.
    pub group: String,
    /// Who is asked.
    pub broker: String,
    /// Who asks.
    pub client: String,
    /// Who can be the member that asks.
    pub members: Vec<Member>,
    /// The member that asks; `None`: the request has no member.
    pub member: Option<Member>,
    /// How the leader assigns, where that is for it to say.
    pub assignor: Option<String>,
    /// Fields of the body that this version has.
    pub entries: Vec<Entry>,
    /// The step as a scenario writes it.
    pub step: Json,
    /// What sends it, or what is wrong.
    pub edit: Result<Edit, Vec<Trouble>>,
}

/// A field of the body.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Its name.
    pub name: &'static str,
    /// The type of its value.
    pub kind: Type,
    /// Whether it is written as JSON.
    pub is_json: bool,
    /// Whether it may be null.
    pub is_nullable: bool,
    /// What stands in it.
    pub text: String,
}

/// What is wrong with a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The field of the body, or of the step.
    pub field: Option<String>,
    /// Line and column in the step that was typed.
    pub place: Option<(u32, u32)>,
    /// JSON path of the value.
    pub path: String,
    /// The reason.
    pub reason: String,
}

/// Whose request it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Member {
    /// Of somebody who is not in the group.
    Nobody,
    /// Of the member that an earlier answer let in.
    Answer {
        /// Name of the JoinGroup.
        request: String,
        /// The member id that it gave.
        id: Arc<str>,
        /// Who sent it.
        client: String,
        /// Who answered it.
        broker: String,
        /// Whether the broker that is asked has it in memory.
        is_present: bool,
    },
    /// Of a member that the broker has in memory.
    Known {
        /// Its id.
        id: Arc<str>,
        /// The present generation.
        generation: i32,
    },
}

impl Member {
    /// What a draft remembers of it.
    pub fn key(&self) -> String {
        match self {
            Self::Nobody => String::new(),
            Self::Answer { request, .. } => format!("${request}"),
            Self::Known { id, .. } => format!("={id}"),
        }
    }

    /// The member that a JoinGroup has let in.
    pub fn answered(join: &Exchange<'_>, is_present: bool) -> Option<Self> {
        match &join.answer?.response {
            Response::JoinGroup(joined) if joined.error_code == ErrorCode::None => {
                Some(Self::Answer {
                    request: join.request.name.clone()?,
                    id: joined.member_id.clone(),
                    client: join.request.client_id.clone(),
                    broker: join.request.broker.clone(),
                    is_present,
                })
            }
            _ => None,
        }
    }

    fn id(&self) -> Option<&Arc<str>> {
        match self {
            Self::Nobody => None,
            Self::Answer { id, .. } | Self::Known { id, .. } => Some(id),
        }
    }
}

impl Form {
    /// The form with its defaults; `None`: kaas takes no request of that name.
    pub fn new(draft: &Draft, session: &EditHistory, selected: Option<&str>) -> Option<Self> {
        let api = scenario::requests(Flavor::Kaas).find(|api| api.name == draft.request)?;
        let (first, last) = api.versions;
        let version = draft.version.unwrap_or(api.default).clamp(first, last);
        let (cluster, past) = (session.cluster(), exchanges(session));
        let group = draft
            .group
            .clone()
            .or_else(|| selected.map(str::to_owned))
            .unwrap_or_else(|| usual_group(cluster, &past));
        let producer = producer(&past);
        let broker = draft.broker.clone().unwrap_or_else(|| {
            let usual = usual_broker(cluster, api, &group, producer.transaction);
            usual.map(|id| id.to_string()).unwrap_or_default()
        });
        let members = members(cluster, &past, &group, &broker);
        let member = has_member(api).then(|| {
            let chosen = members
                .iter()
                .find(|member| Some(member.key()) == draft.member);
            let usual = members.iter().find(|_| api.name != "JoinGroup");
            let nobody = draft.member.as_deref() == Some("");
            let member = chosen.or(usual.filter(|_| !nobody));
            member.cloned().unwrap_or(Member::Nobody)
        });
        let client = draft.client.clone().unwrap_or_else(|| match &member {
            Some(Member::Answer { client, .. }) => client.clone(),
            _ => usual_client(&past, api.name == "JoinGroup"),
        });
        let typed = |field: &str| draft.fields.get(&(api.name.clone(), field.to_owned()));
        let is_led = api.name == "SyncGroup"
            && matches!(member, Some(Member::Answer { .. }))
            && typed("assignments").is_none();
        let mut form = Self {
            api,
            version,
            name: next_name(&past),
            assignor: is_led.then(|| draft.assignor.clone().unwrap_or_else(|| "range".to_owned())),
            group,
            broker,
            client,
            members,
            member,
            entries: Vec::new(),
            step: Json::new(Kind::Null),
            edit: Err(Vec::new()),
        };
        let mut body = form.usual_body(cluster, &producer);
        let usual = Edit::from_request(form.written(&body), session).ok();
        let usual = usual.as_ref().and_then(sent);
        let effective = |field: &Field| {
            let filled = usual.and_then(|(_, request)| request.body.get(&field.name));
            shown(filled.unwrap_or(&field.default))
        };
        let mut troubles = Vec::new();
        for field in api.request.iter().filter(|field| field.is_in(version)) {
            let own = match field.name.as_str() {
                "groupId" => draft.group.as_ref(),
                name => typed(name),
            };
            form.entries.push(Entry {
                name: &field.name,
                kind: field.kind,
                is_json: is_json(field),
                is_nullable: is_nullable(field, version),
                text: own.cloned().unwrap_or_else(|| effective(field)),
            });
            let Some(own) = own else { continue };
            body.retain(|(name, _)| *name != field.name);
            match value(field, version, own, &past) {
                Ok(value) => body.extend(value.map(|value| (field.name.clone(), value))),
                Err(trouble) => troubles.push(trouble),
            }
        }
        form.step = form.written(&body);
        let json = draft.json.as_ref().filter(|_| draft.is_json);
        form.edit = match (json, troubles.is_empty()) {
            (Some(json), _) => {
                scenario::request(json, session).map_err(|error| troubles_of(error, true))
            }
            (None, true) => Edit::from_request(form.step.clone(), session)
                .map_err(|error| troubles_of(error, false)),
            (None, false) => Err(troubles),
        };
        Some(form)
    }

    /// The name of what would be sent: that of the request, else what it asks.
    pub fn sends(&self) -> &str {
        match self.edit.as_ref().ok().and_then(sent) {
            Some((_, request)) => request.name.as_ref().unwrap_or(&request.rpc),
            None => &self.name,
        }
    }

    /// What is wrong with a field.
    pub fn trouble(&self, field: &str) -> Option<&Trouble> {
        let troubles = self.edit.as_ref().err()?;
        troubles
            .iter()
            .find(|trouble| trouble.field.as_deref() == Some(field))
    }

    /// The step with these fields in its body.
    fn written(&self, body: &[(String, Json)]) -> Json {
        let text = |key: &str, value: &str| (key.to_owned(), Json::string(value));
        let mut step = vec![text("as", &self.name), text("request", &self.api.name)];
        if self.version != self.api.default {
            let version = Json::new(Kind::Number(self.version.to_string()));
            step.push(("apiVersion".to_owned(), version));
        }
        // What the JoinGroup says already follows it when it is played under other rules.
        let (joined, from) = match &self.member {
            Some(Member::Answer {
                request,
                client,
                broker,
                ..
            }) => (Some(request), Some((client, broker))),
            _ => (None, None),
        };
        if from.is_none_or(|(_, broker)| *broker != self.broker) {
            step.push(text("broker", &self.broker));
        }
        if from.is_none_or(|(client, _)| *client != self.client) {
            step.push(text("clientId", &self.client));
        }
        step.extend(joined.map(|name| text("member", name)));
        step.extend(self.assignor.as_ref().map(|name| text("assignor", name)));
        if !body.is_empty() {
            step.push(("body".to_owned(), Json::object(body.to_vec())));
        }
        Json::object(step)
    }

    /// What a client would say where Kafka's own defaults say nothing.
    fn usual_body(&self, cluster: &Cluster, producer: &Producer<'_>) -> Vec<(String, Json)> {
        let group = || escaped(&Json::string(&self.group));
        let groups = || list([group()]);
        let mut body: Vec<(&str, Json)> = Vec::new();
        match &self.member {
            Some(Member::Answer { .. }) => {}
            Some(Member::Known { id, generation }) => {
                let id = escaped(&Json::string(id));
                body.push(("groupId", group()));
                body.push(("memberId", id.clone()));
                body.push(("members", list([object([("memberId", id)])])));
                body.push(("generationId", Json::integer(*generation)));
                body.push(("generationIdOrMemberEpoch", Json::integer(*generation)));
            }
            _ => body.push(("groupId", group())),
        }
        let (topic, offset) = usual_topic(cluster, &self.group, &self.broker);
        let topic = || ("name", escaped(&Json::string(&topic)));
        let first = || list([Json::integer(0)]);
        match self.api.name.as_str() {
            "JoinGroup" if !matches!(self.member, Some(Member::Answer { .. })) => {
                let (_, topic) = topic();
                let subscription = object([("topics", list([topic]))]);
                let range = [
                    ("name", Json::string("range")),
                    ("subscription", subscription),
                ];
                body.push(("sessionTimeoutMs", Json::integer(45_000)));
                body.push(("protocols", list([object(range)])));
            }
            "OffsetCommit" | "TxnOffsetCommit" => {
                let offset = Json::new(Kind::Number(offset.to_string()));
                let partition = [
                    ("partitionIndex", Json::integer(0)),
                    ("committedOffset", offset),
                ];
                let partitions = ("partitions", list([object(partition)]));
                body.push(("topics", list([object([topic(), partitions])])));
            }
            "OffsetDelete" => {
                let partitions = list([object([("partitionIndex", Json::integer(0))])]);
                let topic = object([topic(), ("partitions", partitions)]);
                body.push(("topics", list([topic])));
            }
            "OffsetFetch" => {
                let topics = || list([object([topic(), ("partitionIndexes", first())])]);
                let asked = object([("groupId", group()), ("topics", topics())]);
                body.push(("topics", topics()));
                body.push(("groups", list([asked])));
            }
            "AddPartitionsToTxn" => {
                body.push(("topics", list([object([topic(), ("partitions", first())])])));
            }
            "InitProducerId" => body.push(("transactionTimeoutMs", Json::integer(60_000))),
            "EndTxn" => body.push(("committed", Json::new(Kind::Bool(true)))),
            "DescribeGroups" => body.push(("groups", groups())),
            "DeleteGroups" => body.push(("groupsNames", groups())),
            "FindCoordinator" => {
                body.push(("key", group()));
                body.push(("coordinatorKeys", groups()));
            }
            _ => {}
        }
        body.push(("transactionalId", producer.transactional_id()));
        if self.api.name != "InitProducerId" {
            body.extend(producer.identity());
        }
        let has = |name: &str| {
            let mut fields = self.api.request.iter();
            fields.any(|field| field.name == name && field.is_in(self.version))
        };
        body.retain(|(name, _)| has(name));
        let own = body.into_iter();
        own.map(|(name, value)| (name.to_owned(), value)).collect()
    }
}

/// The problems of a step. They have a line and column only if the user typed the step as JSON.
fn troubles_of(error: ScenarioError, is_typed: bool) -> Vec<Trouble> {
    let trouble = |problem: Problem| Trouble {
        field: field_of(&problem.path),
        place: is_typed.then_some((problem.at.line, problem.at.column)),
        reason: tell(&problem.message),
        path: problem.path,
    };
    error.problems.into_iter().map(trouble).collect()
}

/// `topics` of `$.body.topics[0].name`, `broker` of `$.broker`.
fn field_of(path: &str) -> Option<String> {
    let inside = path.strip_prefix("$.")?;
    let inside = inside.strip_prefix("body.").unwrap_or(inside);
    inside.split(['.', '[']).next().map(str::to_owned)
}

/// The value that a text in the form stands for; `None`: the field is left out.
fn value(
    field: &Field,
    version: u64,
    text: &str,
    past: &[Exchange<'_>],
) -> Result<Option<Json>, Trouble> {
    if is_json(field) {
        if text.trim().is_empty() {
            return Ok(None);
        }
        return json::parse(text).map(Some).map_err(|error| {
            let inside = error.path.strip_prefix('$').unwrap_or(&error.path);
            Trouble {
                field: Some(field.name.clone()),
                place: Some((error.line, error.column)),
                path: format!("$.body.{}{inside}", field.name),
                reason: tell(&error.message),
            }
        });
    }
    let is_known = |name: &str| {
        let mut names = past.iter().filter_map(|sent| sent.request.name.as_deref());
        names.any(|known| known == name)
    };
    let refers = reference(text).is_some_and(|(name, _)| is_known(name));
    Ok(Some(match field.kind {
        _ if refers => Json::string(text),
        _ if text.is_empty() && is_nullable(field, version) => Json::new(Kind::Null),
        Type::Text | Type::Bytes => escaped(&Json::string(text)),
        _ if text.trim().is_empty() => return Ok(None),
        Type::Bool => match text.trim() {
            "true" => Json::new(Kind::Bool(true)),
            "false" => Json::new(Kind::Bool(false)),
            other => Json::string(other),
        },
        // What is no number is for the format to refuse, and large ones are written as text.
        Type::Int { .. } | Type::Struct => match text.trim().parse::<i64>() {
            Ok(number) if number.unsigned_abs() < 1 << 53 => Json::integer(number),
            _ => Json::string(text.trim()),
        },
    }))
}

/// A value as the form shows it.
fn shown(value: &Json) -> String {
    match &value.kind {
        Kind::Null => String::new(),
        Kind::String(text) => literal(text).to_owned(),
        _ => value.to_text(),
    }
}

fn is_json(field: &Field) -> bool {
    field.array || field.kind == Type::Struct
}

fn is_nullable(field: &Field, version: u64) -> bool {
    let versions = field.nullable;
    versions.is_some_and(|(first, last)| (first..=last).contains(&version))
}

/// Whether a request comes from a member of a group.
fn has_member(api: &Api) -> bool {
    let mut fields = api.request.iter();
    fields.any(|field| field.name == "memberId")
}

/// Members that earlier answers let in, the latest first, then others that the broker has in memory.
fn members(cluster: &Cluster, past: &[Exchange<'_>], group: &str, broker: &str) -> Vec<Member> {
    let state = cluster.group(group, Some(broker));
    let present = state.map(|state| state.members()).unwrap_or_default();
    let mut members: Vec<Member> = Vec::new();
    for join in past.iter().rev().filter(|join| join.concerns(group)) {
        let joined = Member::answered(join, false).map(|member| match member {
            Member::Answer {
                request,
                id,
                client,
                broker,
                ..
            } => Member::Answer {
                is_present: present.contains(&id),
                request,
                id,
                client,
                broker,
            },
            other => other,
        });
        let Some(joined) = joined else { continue };
        // Whoever joined again is the same member.
        if members.iter().all(|member| member.id() != joined.id()) {
            members.push(joined);
        }
    }
    let is_gone = |member: &Member| {
        matches!(
            member,
            Member::Answer {
                is_present: false,
                ..
            }
        )
    };
    members.sort_by_key(|left| is_gone(left));
    for id in present {
        if members.iter().all(|member| member.id() != Some(&id)) {
            members.push(Member::Known {
                generation: state.map(|state| state.generation()).unwrap_or_default(),
                id,
            });
        }
    }
    members
}

fn usual_group(cluster: &Cluster, past: &[Exchange<'_>]) -> String {
    let last = past.iter().rev().find_map(|sent| {
        let groups = sent.request.groups();
        groups.first().map(|id| (*id).to_owned())
    });
    let first = || {
        let mut live = cluster.live().into_iter();
        live.find_map(|broker| cluster.resident(&broker).first().map(|id| id.to_string()))
    };
    last.or_else(first).unwrap_or_else(|| "group".to_owned())
}

/// Whom a client that knows its way would ask.
fn usual_broker(cluster: &Cluster, api: &Api, group: &str, transaction: &str) -> Option<Arc<str>> {
    let coordinator = match api.name.as_str() {
        "FindCoordinator" => None,
        "InitProducerId" | "AddPartitionsToTxn" | "AddOffsetsToTxn" | "EndTxn" => {
            cluster.transaction_owner(transaction, None).broker
        }
        _ => cluster.coordinator(group).map(Arc::from),
    };
    let live = || cluster.live().into_iter().next();
    coordinator
        .or_else(live)
        .or_else(|| cluster.broker_ids().into_iter().next())
}

/// A newcomer is somebody else than those before.
fn usual_client(past: &[Exchange<'_>], is_new: bool) -> String {
    let number = |sent: &Exchange<'_>| {
        let number = sent.request.client_id.strip_prefix("consumer-")?;
        number.parse::<u32>().ok()
    };
    let highest = past.iter().filter_map(number).max().unwrap_or_default();
    let number = if is_new { highest + 1 } else { highest.max(1) };
    format!("consumer-{number}")
}

fn next_name(past: &[Exchange<'_>]) -> String {
    let numbers = past.iter().filter_map(|sent| {
        let number = sent.request.name.as_ref()?.strip_prefix('r')?;
        number.parse::<u32>().ok()
    });
    format!("r{}", numbers.max().unwrap_or_default().saturating_add(1))
}

/// A topic that the group reads, else the first, and the next offset of its first partition.
fn usual_topic(cluster: &Cluster, group: &str, broker: &str) -> (String, i64) {
    let state = cluster.group(group, Some(broker));
    let offsets = state.map(|state| state.offsets()).unwrap_or_default();
    let known = offsets.iter().find(|offset| offset.partition == 0);
    match known.or(offsets.first()) {
        Some(offset) => (
            offset.topic.to_string(),
            offset.offset.unwrap_or_default().saturating_add(1),
        ),
        None => {
            let first = cluster.topics().next();
            (
                first.map_or_else(|| "t".to_owned(), |(topic, _)| topic.to_string()),
                1,
            )
        }
    }
}

/// The transactional producer that asked last.
struct Producer<'s> {
    transaction: &'s str,
    /// The InitProducerId that was answered.
    request: Option<&'s str>,
}

fn producer<'s>(past: &[Exchange<'s>]) -> Producer<'s> {
    let is_known = |sent: &&Exchange<'s>| {
        let answer = sent.answer.map(|answer| &answer.response);
        matches!(answer, Some(Response::InitProducerId(ErrorCode::None, ..)))
    };
    let last = past.iter().rev().find(is_known);
    let transaction = last.and_then(|sent| sent.request.body.get("transactionalId")?.as_str());
    Producer {
        transaction: transaction.map_or("tx", literal),
        request: last.and_then(|sent| sent.request.name.as_deref()),
    }
}

impl Producer<'_> {
    fn transactional_id(&self) -> Json {
        escaped(&Json::string(self.transaction))
    }

    fn identity(&self) -> Vec<(&'static str, Json)> {
        let Some(name) = self.request else {
            return Vec::new();
        };
        let fields = ["producerId", "producerEpoch"].into_iter();
        fields
            .map(|field| (field, Json::string(&format!("${name}.{field}"))))
            .collect()
    }
}

fn object<const N: usize>(fields: [(&str, Json); N]) -> Json {
    let fields = fields.into_iter();
    Json::object(
        fields
            .map(|(name, value)| (name.to_owned(), value))
            .collect(),
    )
}

fn list<const N: usize>(items: [Json; N]) -> Json {
    Json::new(Kind::Array(items.into()))
}
