//! Forwards group and offset requests to the simulation.

use kafka_protocol::messages::ApiKey;
use kafka_protocol::protocol::{self as codec, Decodable, Encodable};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{Json, Kind};
use orrery_model::base::messages::Message;
use orrery_model::kaas::versions;
use orrery_scenario::value::{NULL, array, number, object, string, text_of, with};
use orrery_scenario::written::{ApiVersion, RequestStep, WrittenStep};
use orrery_scenario::{self as scenario, Flavor, wire};

use super::{Api, Handled, Pending, Reply, refusal, respond};
use crate::backend::Backend;
use crate::codec::{Frame, FromJson, Header, ToJson, api_name};
use crate::keys;
use crate::limits::{self, GROUP_REQUEST_BYTES, REPETITIONS};
use crate::topology::{LOOPBACK, Topology};
use crate::usage::Stored;
use crate::verdict::Sender;

/// A request that the simulation has yet to answer.
pub(crate) struct PendingRequest {
    pub(crate) id: u64,
    header: Header,
    encode: fn(Header, &Json) -> Handled,
}

impl PendingRequest {
    /// Whether it is a FindCoordinator request with an error for any of its keys.
    pub(crate) fn is_failed_lookup(&self, response: &Json) -> bool {
        let mut results = items(response, "coordinators").iter().chain([response]);
        self.header.api == ApiKey::FindCoordinator
            && results.any(|result| text_of(result, "errorCode").is_some_and(|code| code != "NONE"))
    }

    pub(crate) fn complete(self, response: &Json, topology: &Topology) -> Handled {
        if response.get("disconnected").is_some() {
            return Ok(Reply::Close);
        }
        (self.encode)(self.header, &with_addresses(response, topology))
    }
}

/// Serves the versions that both the codec and the simulated system have, if there are any.
pub(super) fn api<Request, Response>(key: ApiKey, flavor: Flavor) -> Option<Api>
where
    Request: codec::Message + Decodable + ToJson,
    Response: Encodable + FromJson,
{
    let definition = definition(key, flavor)?;
    let (first, last) = match flavor {
        Flavor::Kaas => {
            versions::supported(&wire::request(&definition.name, 0, &NULL)?).into_inner()
        }
        Flavor::Kafka => {
            (definition.versions.0.try_into().ok()?, definition.versions.1.try_into().ok()?)
        }
    };
    let versions = first.max(Request::VERSIONS.min)..=last.min(Request::VERSIONS.max);
    (!versions.is_empty()).then_some(Api { key, versions, handle: handle::<Request, Response> })
}

fn definition(key: ApiKey, flavor: Flavor) -> Option<&'static scenario::Api> {
    let name = api_name(key);
    scenario::requests(flavor).find(|api| api.name == name)
}

pub(super) fn handle<Request: Decodable + ToJson, Response: Encodable + FromJson>(
    backend: &mut Backend,
    frame: &Frame,
) -> Handled {
    let header = frame.header;
    if frame.body.len() > GROUP_REQUEST_BYTES {
        return Err(header.invalid(limits::exceeded(keys::LAB_REQUEST_SIZE, GROUP_REQUEST_BYTES)));
    }
    let body = frame.decode::<Request>()?.to_json(&backend.topology);
    if let Some((error, api)) = frame.error.zip(definition(header.api, backend.flavor)) {
        let mut response = refusal::response(&body, error.code());
        api.trim(&mut response, header.version.unsigned_abs().into());
        return encode::<Response>(header, &response);
    }
    Ok(Reply::Later(Pending::Coordinator(PendingRequest {
        id: send(backend, frame, body).map_err(|reason| header.invalid(reason))?,
        header,
        encode: encode::<Response>,
    })))
}

fn send(backend: &mut Backend, frame: &Frame, mut body: Json) -> Result<u64, Message> {
    let api = definition(frame.header.api, backend.flavor)
        .ok_or_else(|| Message::new(keys::LAB_NOT_SERVED))?;
    let version = u64::from(frame.header.version.unsigned_abs());
    api.trim_request(&mut body, version);
    check_repetitions(&body)?;
    if let (Some(group), Some(stored)) =
        (text_of(&body, "groupId"), stored(frame.header.api, &body))
    {
        backend.charge(scenario::literal(group), stored, frame.body.len())?;
    }
    if !backend.lists_all_offsets() && fetches_all_topics(&body) {
        backend.hint(Message::new(keys::LAB_KAAS_ALL_OFFSETS));
    }
    let sender = is_membership(frame.header.api).then(|| Sender {
        group: scenario::literal(text_of(&body, "groupId").unwrap_or_default()).into(),
        member: scenario::literal(text_of(&body, "memberId").unwrap_or_default()).into(),
        client: frame.client_id.clone(),
        connection: frame.connection,
    });
    let mut step = RequestStep::new(api, Some(body));
    step.api_version = Some(ApiVersion(version));
    step.broker = Some((*frame.broker).into());
    step.client_id = Some((*frame.client_id).into());
    backend.send(WrittenStep::from(step).into_json(), version, sender)
}

/// Whether only a member sends it.
const fn is_membership(api: ApiKey) -> bool {
    matches!(
        api,
        ApiKey::JoinGroup | ApiKey::SyncGroup | ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat
    )
}

fn stored(api: ApiKey, body: &Json) -> Option<Stored> {
    let is_set = |key: &str| body.get(key).is_some_and(|value| *value != NULL);
    match api {
        ApiKey::JoinGroup => Some(Stored::Member),
        ApiKey::SyncGroup => Some(Stored::Assignments),
        ApiKey::ConsumerGroupHeartbeat => (is_set("subscribedTopicNames")
            || is_set("subscribedTopicRegex"))
        .then_some(Stored::Member),
        ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit => {
            let topics = items(body, "topics").iter();
            Some(Stored::Offsets(topics.map(|topic| items(topic, "partitions").len()).sum()))
        }
        _ => None,
    }
}

/// The groups of a batched request, and the body itself for versions with one group.
fn groups(body: &Json) -> impl Iterator<Item = &Json> {
    items(body, "groups").iter().chain(items(body, "groupIds")).chain([body])
}

fn items<'j>(json: &'j Json, key: &str) -> &'j [Json] {
    json.get(key).and_then(Json::as_array).unwrap_or_default()
}

/// Only OffsetFetch can have null topics.
fn fetches_all_topics(body: &Json) -> bool {
    groups(body).any(|group| group.get("topics") == Some(&NULL))
}

fn check_repetitions(body: &Json) -> Result<(), Message> {
    let mut subjects = Vec::new();
    for group in groups(body) {
        let id = group.get("groupId").unwrap_or(group).as_str();
        subjects.push((id, None, None));
        for topic in items(group, "topics") {
            let indexes = items(topic, "partitionIndexes").iter();
            subjects.extend(
                indexes.map(|index| (id, text_of(topic, "name"), index.as_integer::<i32>())),
            );
        }
    }
    if subjects.len() - (&subjects).into_set().len() > REPETITIONS {
        return Err(limits::exceeded(keys::LAB_REPEATED, REPETITIONS));
    }
    Ok(())
}

fn encode<Response: Encodable + FromJson>(header: Header, json: &Json) -> Handled {
    let malformed =
        || header.invalid(Message::new(keys::LAB_MALFORMED).with("detail", json.excerpt()));
    respond(header, &Response::from_json(json).ok_or_else(malformed)?)
}

/// Adds the addresses of coordinators and members, which the simulation does not have.
fn with_addresses(json: &Json, topology: &Topology) -> Json {
    if let Some(node) = json.get("nodeId").and_then(Json::as_integer) {
        let port = topology.port(node).filter(|_| text_of(json, "errorCode") == Some("NONE"));
        let json = with(json.clone(), "host", string(port.map_or("", |_| topology.host())));
        return with(with(json, "port", number(port.unwrap_or(-1))), "errorMessage", NULL);
    }
    match &json.kind {
        _ if json.get("clientId").is_some() => {
            with(json.clone(), "clientHost", string(format!("/{LOOPBACK}")))
        }
        Kind::Array(items) => array(items.iter().map(|item| with_addresses(item, topology))),
        Kind::Object(fields) => {
            object(fields.iter().map(|field| (&field.key, with_addresses(&field.value, topology))))
        }
        _ => json.clone(),
    }
}
