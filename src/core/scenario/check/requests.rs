//! Checks of requests and of the expectations about their responses.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::ErrorCode;

use super::context::{Checked, Context, NamedRequest, ResponseState, each_reference, field};
use super::messages::{flavor_only, name_taken};
use crate::check::body::Body;
use crate::check::problems::{need, versions};
use crate::error::{Path, Problem};
use crate::fields::{Api, api, is_foreign};
use crate::keys;
use crate::step::{Action, Answer, ExpectedResponse, Request};
use crate::value::{brief, brief_text, integer, is_true, list, member, members, text_of};
use crate::written::RequestStep;

impl Context {
    /// Checks a request of a file and its inline expectation, and remembers its name.
    pub(super) fn request_step(
        &mut self,
        step: RequestStep,
        source: &Json,
        path: &Path<'_>,
    ) -> Result<Action, Vec<Problem>> {
        let (request, mut checked) = self.request(step, source, path);
        if let Some(name) = request.name.as_ref().filter(|name| self.is_taken(name)) {
            checked = Err(path.key("as").problem(field(source, "as"), name_taken(name)));
        }
        // An invalid request is remembered too, so that its problem causes no further ones.
        self.remember(&request);
        self.mutations += u32::from(checked.is_ok());
        let mut problems = Vec::from_iter(checked.err());
        if let Some(expected) = &request.expected {
            problems.extend(self.response(expected, source, path).err());
        }
        if problems.is_empty() { Ok(Action::Request(Box::new(request))) } else { Err(problems) }
    }

    /// Fills in the defaults of a request and checks everything except its name and expectation.
    pub(crate) fn request(
        &self,
        step: RequestStep,
        source: &Json,
        path: &Path<'_>,
    ) -> (Request, Checked) {
        let api = step.request.0;
        let join = step.member.as_ref().and_then(|name| self.requests.get(&name.0));
        let default_broker = self.brokers.first().map_or("", String::as_str);
        let request = step.resolve(source, join.map(|join| &join.request), default_broker);
        let checked = self
            .header(&request, api, source, path)
            .and_then(|()| self.body(&request, api, &path.key("body")));
        (request, checked)
    }

    /// Whether a request or a client has this name.
    pub(crate) fn is_taken(&self, name: &str) -> bool {
        self.requests.contains_key(name) || self.clients.contains_key(name)
    }

    /// Makes a named request available to later steps.
    pub(crate) fn remember(&mut self, request: &Request) {
        if let Some(name) = &request.name
            && let Some(api) = api(&request.rpc)
        {
            let named = Arc::new(NamedRequest { request: request.clone(), api, sent_at: self.at });
            Arc::make_mut(&mut self.requests).entry(name.clone()).or_insert(named);
        }
    }

    fn header(&self, request: &Request, api: &Api, source: &Json, path: &Path<'_>) -> Checked {
        let fail = |key, message| Err(path.key(key).problem(field(source, key), message));
        let rpc = request.rpc.as_str();
        if is_foreign(rpc, self.flavor) {
            return fail("request", flavor_only(rpc, self.flavor.other().as_str()));
        }
        let (first, last) = api.versions;
        if !(first..=last).contains(&request.version) {
            let message = Message::new(keys::SCENARIO_VERSION)
                .with("value", request.version)
                .with("request", rpc);
            return fail("apiVersion", versions(message, api.versions));
        }
        let join = text_of(source, "member");
        let can_assign =
            rpc == "SyncGroup" && join.is_some() && request.body.get("assignments").is_none();
        if source.get("assignor").is_some() && !can_assign {
            return fail("assignor", Message::new(keys::SCENARIO_ASSIGNOR));
        }
        if let Some(name) = join {
            let about = |key| Message::new(key).with("value", name);
            let join = self.requests.get(name);
            if join.is_none_or(|join| {
                join.request.rpc != "JoinGroup" && !join.request.is_consumer_heartbeat()
            }) {
                return fail("member", about(keys::SCENARIO_MEMBER));
            }
            if self.is_pending(name) {
                return fail("member", about(keys::SCENARIO_PENDING));
            }
        }
        let broker = field(source, "broker");
        self.broker(Some(&request.broker), &path.key("broker"), broker)
    }

    fn body(&self, request: &Request, api: &Api, path: &Path<'_>) -> Checked {
        let body = &request.body;
        Body::request(request.version).check(body, &api.request, path)?;
        each_reference(body, path, &|name, path, value| {
            need(Some(name) != request.name.as_deref(), path, value, || {
                Message::new(keys::SCENARIO_REFERENCE_SELF).with("value", name)
            })?;
            self.reference(value, path, true)
        })?;
        let has_group =
            body.get("groupId").is_some() || !api.has_request_field("groupId", request.version);
        need(has_group, path, body, || {
            Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "groupId")
        })?;
        let is_consumer = text_of(body, "protocolType") == Some("consumer");
        if !self.is_kaas() && request.rpc == "JoinGroup" && is_consumer {
            labels(body, &path.key("protocols"))?;
        }
        Ok(())
    }

    /// Checks an `expect` step or the inline expectation of a request.
    pub(super) fn response(
        &mut self,
        expected: &Answer,
        source: &Json,
        path: &Path<'_>,
    ) -> Checked {
        let name = expected.name.as_str();
        let fail = |key| {
            let value = source.get("expect").unwrap_or(field(source, "as"));
            Err(path.key("expect").problem(value, Message::new(key).with("value", name)))
        };
        let Some(named) = self.requests.get(name).cloned() else {
            return fail(keys::SCENARIO_REQUEST_UNKNOWN);
        };
        let pattern = source.get("response").filter(|pattern| pattern.as_str() != Some("?"));
        if let Some(pattern) = pattern {
            self.response_pattern(pattern, &named, &path.key("response"))?;
        }
        let state = match expected.expected {
            ExpectedResponse::Received { .. } => pattern.map(|_| ResponseState::Received),
            ExpectedResponse::Lost(_) => Some(ResponseState::Lost),
            ExpectedResponse::Pending(_)
                if self.responses.get(name) == Some(&ResponseState::Received) =>
            {
                return fail(keys::SCENARIO_ANSWERED);
            }
            ExpectedResponse::Pending(_) => Some(ResponseState::Pending(self.at, self.mutations)),
        };
        if let Some(state) = state {
            self.responses.insert(name.to_owned(), state);
        }
        if let Some(value) = source.get("answeredAt")
            && let Some(at) = integer(value)
        {
            let window = i128::from(named.sent_at)..=i128::from(self.at);
            need(window.contains(&at), &path.key("answeredAt"), value, || {
                let message =
                    Message::new(keys::SCENARIO_ANSWERED_AT).with("value", at.to_string());
                versions(message, (named.sent_at, self.at))
            })?;
        }
        Ok(())
    }

    fn response_pattern(&self, pattern: &Json, named: &NamedRequest, path: &Path<'_>) -> Checked {
        if let Some(disconnected) = pattern.get("disconnected") {
            let stands_alone = members(pattern).len() == 1 && is_true(disconnected);
            return need(stands_alone, path, pattern, || {
                Message::new(keys::SCENARIO_DISCONNECTED).with("value", brief(pattern))
            });
        }
        // This response has a top-level error code even where the API defines none.
        let error = pattern.get("errorCode").and_then(Json::as_str);
        if members(pattern).len() == 1 && error == Some(ErrorCode::UnsupportedVersion.as_str()) {
            return Ok(());
        }
        Body::pattern(named.request.version).check(pattern, &named.api.response, path)?;
        each_reference(pattern, path, &|name, path, value| {
            self.reference(value, path, Some(name) != named.request.name.as_deref())
        })
    }
}

/// Checks the length of the plain-text `metadata` of each protocol.
fn labels(body: &Json, path: &Path<'_>) -> Checked {
    let protocols = member(body, "protocols").and_then(list);
    for protocol in protocols.unwrap_or_default() {
        let label = text_of(protocol, "metadata").filter(|label| !label.starts_with("base64:"));
        let label = label.unwrap_or_default();
        need(label.len() <= LABEL_MAX, path, protocol, || {
            let message = Message::new(keys::SCENARIO_LABEL).with("value", brief_text(label));
            message.with("limit", u64_of(LABEL_MAX))
        })?;
    }
    Ok(())
}

/// In bytes. Kafka could parse a longer label as a subscription.
const LABEL_MAX: usize = 5;
