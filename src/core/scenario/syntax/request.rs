//! `request` and `expect` steps.

use orrery_model::assignor::Assignor;
use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Envelope, Node};
use serde::Deserialize;

use super::types::{
    ApiName, ApiVersion, AssignorName, BrokerId, ClientId, Deadline, IntegerPattern, Ms, Name,
    Object, ResponsePattern, True,
};
use crate::expand;
use crate::fields::{Api, api};
use crate::step::{Action, Answer, ExpectedResponse, Lost, Request};
use crate::value::{NULL, number, object, string};

/// A `request` step. Its expectation and network faults can be read but not written.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "`response` is taken from the source")]
pub struct RequestStep {
    pub(crate) request: RequestApi,
    #[serde(rename = "as")]
    pub name: Option<Name>,
    pub api_version: Option<ApiVersion>,
    pub client_id: Option<ClientId>,
    pub broker: Option<BrokerId>,
    pub member: Option<Name>,
    pub assignor: Option<AssignorName>,
    body: Option<Body>,
    response: Option<ResponsePattern>,
    pending: Option<True>,
    lose: Option<Lost>,
    request_delay_ms: Option<Ms>,
    answer_delay_ms: Option<Ms>,
}

/// Reading only checks that it is an object, because the source has the positions of its values.
#[derive(Deserialize)]
#[serde(from = "Object")]
struct Body(Json);

impl From<Object> for Body {
    fn from(_: Object) -> Self {
        Self(NULL)
    }
}

impl RequestStep {
    pub fn new(api: &'static Api, body: Option<Json>) -> Self {
        Self {
            request: RequestApi(api),
            name: None,
            api_version: None,
            client_id: None,
            broker: None,
            member: None,
            assignor: None,
            body: body.map(Body),
            response: None,
            pending: None,
            lose: None,
            request_delay_ms: None,
            answer_delay_ms: None,
        }
    }

    /// Does not use serde, so that the body is not copied and its numbers keep their text.
    pub(super) fn into_json(self) -> Json {
        let fields = [
            ("as", self.name.map(|name| string(name.0))),
            ("request", Some(string(&self.request.0.name))),
            ("apiVersion", self.api_version.map(|api| number(api.0))),
            ("broker", self.broker.map(|id| string(id.0))),
            ("clientId", self.client_id.map(|id| string(id.0))),
            ("member", self.member.map(|name| string(name.0))),
            ("assignor", self.assignor.map(|name| string(name.0))),
            ("body", self.body.map(|body| body.0)),
        ];
        let fields = fields.into_iter();
        object(fields.filter_map(|(key, value)| Some((key, value?))))
    }

    /// Fills in the defaults. `join` is the request that `member` names.
    pub(crate) fn resolve(
        self,
        source: &Json,
        join: Option<&Request>,
        default_broker: &str,
    ) -> Request {
        let api = self.request.0;
        let name = self.name.map(|name| name.0);
        let negotiates_version = self.api_version.is_none();
        let version = self
            .api_version
            .map_or_else(|| expand::default_version(api, join), |version| version.0);
        let (client_id, broker) = match join {
            Some(join) => (join.client_id.as_str(), join.broker.as_str()),
            None => ("client", default_broker),
        };
        let expected = match source.get("response").cloned() {
            Some(response) => Some(ExpectedResponse::Received { response, at: None }),
            None => self.pending.map(|_| ExpectedResponse::Pending(None)),
        };
        let assignor = self.assignor.and_then(|name| Assignor::from_setting(&name.0));
        Request {
            rpc: api.name.clone(),
            expected: name.clone().zip(expected).map(|(name, expected)| Answer { name, expected }),
            name,
            version,
            negotiates_version,
            client_id: self.client_id.map_or_else(|| client_id.into(), |id| id.0),
            broker: self.broker.map_or_else(|| broker.into(), |id| id.0),
            body: expand::body(source, api, version, join),
            leader_assignor: assignor.zip(self.member.map(|name| name.0)),
            lose: self.lose,
            request_delay_ms: self.request_delay_ms.map_or(0, |delay| delay.0),
            answer_delay_ms: self.answer_delay_ms.map_or(0, |delay| delay.0),
        }
    }
}

/// The definition of the API that a step names.
#[derive(Deserialize)]
#[serde(try_from = "ApiName")]
pub(crate) struct RequestApi(pub(crate) &'static Api);

impl TryFrom<ApiName> for RequestApi {
    type Error = &'static str;

    fn try_from(name: ApiName) -> Result<Self, Self::Error> {
        // `ApiName` has reported an unknown name. Any API serves as its placeholder.
        let api = api(&name.0).or_else(|| api("Heartbeat"));
        api.map(Self).ok_or("the name of an API")
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "patterns are taken from the source")]
struct ExpectStep {
    expect: Name,
    response: Option<ResponsePattern>,
    pending: Option<True>,
    until: Option<Deadline>,
    lost: Option<True>,
    answered_at: Option<IntegerPattern>,
}

pub(super) fn parse_expect(node: Node<'_>, envelope: &Envelope<'_>) -> Option<Action> {
    let step: ExpectStep = node.parse_in(envelope)?;
    let expected = match node.json.get("response").cloned() {
        response if step.lost.is_some() => ExpectedResponse::Lost(response),
        Some(response) => {
            ExpectedResponse::Received { response, at: node.json.get("answeredAt").cloned() }
        }
        None => ExpectedResponse::Pending(step.until.map(Into::into)),
    };
    let name = step.expect.0;
    Some(Action::Answer(Answer { name, expected }))
}
