//! Completes the body of a request: what `member` supplies, and the defaults of JoinGroup.

use orrery_model::base::json::{Json, Kind, Member, Pos};
use orrery_model::protocol::api::consumer_group::MEMBER_EPOCH_SINCE;

use super::fields::Api;
use super::step::Request;
use super::value::{array, members, number, object, string};

/// The version of a step without `apiVersion`. `join` is the request that its `member` names.
pub(super) fn default_version(api: &Api, join: Option<&Request>) -> u64 {
    let sends_epoch = matches!(api.name.as_str(), "OffsetCommit" | "OffsetFetch")
        && join.is_some_and(Request::is_consumer_heartbeat);
    if sends_epoch { MEMBER_EPOCH_SINCE.unsigned_abs().into() } else { api.default }
}

/// The full body of a request step. `join` is the request that its `member` names.
pub(super) fn body(step: &Json, api: &Api, version: u64, join: Option<&Request>) -> Json {
    let written = step.get("body");
    let mut body = Builder {
        api,
        version,
        at: written.unwrap_or(step).at,
        fields: written.map(members).unwrap_or_default().to_vec(),
    };
    if let Some(join) = join {
        body.inherit(join);
    }
    if api.name == "JoinGroup" {
        body.fill_join_defaults();
    }
    Json { at: body.at, kind: Kind::Object(body.fields) }
}

struct Builder<'a> {
    api: &'a Api,
    version: u64,
    /// Where problems with an added field are reported.
    at: Pos,
    fields: Vec<Member>,
}

impl Builder<'_> {
    /// Adds fields of the JoinGroup or ConsumerGroupHeartbeat and references to its response.
    fn inherit(&mut self, join: &Request) {
        let name = join.name.as_deref().unwrap_or_default();
        let request = |key: &str| join.body.get(key).cloned();
        let response = |key: &str| Some(string(["$", name, ".", key].concat()));
        self.fill("groupId", request);
        let (instance, epoch) = match join.is_consumer_heartbeat() {
            true => ("instanceId", "memberEpoch"),
            false => ("groupInstanceId", "generationId"),
        };
        for key in ["groupInstanceId", "instanceId"] {
            self.fill(key, |_| request(instance));
        }
        if self.api.name == "LeaveGroup" {
            self.fill("members", |_| {
                let instance = request(instance).filter(|id| id.kind != Kind::Null);
                let mut identity = vec![("memberId", response("memberId")?)];
                identity.extend(instance.map(|id| ("groupInstanceId", id)));
                Some(array([object(identity)]))
            });
        }
        self.fill("memberId", response);
        for key in ["generationId", "generationIdOrMemberEpoch", "memberEpoch"] {
            self.fill(key, |_| response(epoch));
        }
        if join.is_consumer_heartbeat() {
            return;
        }
        self.fill("protocolName", response);
        self.fill("protocolType", request);
        if self.api.name == "JoinGroup" {
            for key in ["sessionTimeoutMs", "rebalanceTimeoutMs", "protocols"] {
                self.fill(key, request);
            }
        }
    }

    fn fill_join_defaults(&mut self) {
        let range = || object([("name", string("range")), ("metadata", string(""))]);
        self.fill("sessionTimeoutMs", |_| Some(number(10_000)));
        self.fill("rebalanceTimeoutMs", |_| Some(number(30_000)));
        self.fill("protocolType", |_| Some(string("consumer")));
        self.fill("protocols", |_| Some(array([range()])));
    }

    /// Adds a field if this version has it and the step omits it.
    fn fill(&mut self, key: &str, value: impl FnOnce(&str) -> Option<Json>) {
        if self.api.has_request_field(key, self.version)
            && self.fields.iter().all(|field| field.key != key)
            && let Some(value) = value(key)
        {
            let (key, at) = (key.to_owned(), self.at);
            let value = Json { at, ..value };
            self.fields.push(Member { key, at, value });
        }
    }
}
