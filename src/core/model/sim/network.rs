//! Carries requests to the brokers and tracks what becomes of them.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use borsh::{BorshDeserialize, BorshSerialize};

use super::ScriptedRequest;
use crate::base::error::ModelError;
use crate::base::json::Json;
use crate::base::time::Millis;
use crate::protocol::Cluster;
use crate::protocol::api::{ApiKey, ErrorCode, Request, Response};
use crate::protocol::handler::{RequestEnvelope, ResponseEnvelope};

/// Requests per chunk of the log.
const CHUNK_LEN: usize = 512;

/// Every request sent so far.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub struct Network {
    /// Sorted by id. A long run sends hundreds of thousands, so checkpoints share full chunks.
    log: Vec<Arc<Vec<SentRequest>>>,
    /// Scripted requests that have a name.
    exchanges: Arc<BTreeMap<Arc<str>, Arc<Exchange>>>,
    /// The name of the one client request whose body is kept. The log has no bodies.
    pub(super) capture: Option<Arc<str>>,
    captured: Option<Arc<Request>>,
}

/// The log entry of one request.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct SentRequest {
    pub id: u64,
    /// When it reaches the broker.
    pub arrives_at: Millis,
    pub api: ApiKey,
    pub version: i16,
    pub client: Arc<str>,
    pub broker: Arc<str>,
    pub group: Option<Arc<str>>,
    /// The error code of its response, once there is one.
    pub error: Option<ErrorCode>,
    /// The name of a scripted request.
    pub name: Option<Arc<str>>,
    pub is_scripted: bool,
    /// Whether the connection closed before a response.
    pub is_disconnected: bool,
}

/// A named scripted request and its response.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Exchange {
    pub version: i16,
    pub group: Option<Arc<str>>,
    /// The response and the time at which the broker sent it.
    response: Option<(Millis, Response)>,
    /// Caches the response as JSON: every request of a member refers to one JoinGroup response.
    #[borsh(skip)]
    pub rendered: OnceLock<Json>,
    drop_response: bool,
    response_delay_ms: Millis,
}

impl Network {
    /// Sends a simulated client's request and returns its id.
    pub(super) fn send_from_client(
        &mut self,
        message: RequestEnvelope,
        cluster: &mut dyn Cluster,
    ) -> Result<u64, ModelError> {
        if self.capture.is_some() && self.capture == message.name {
            self.captured = Some(Arc::new(message.request.clone()));
        }
        let group = message.request.group().cloned();
        self.send(message, group, None, cluster)
    }

    /// Sends a scripted request, unless it is to be dropped.
    pub(super) fn send_scripted(
        &mut self,
        request: &ScriptedRequest,
        cluster: &mut dyn Cluster,
    ) -> Result<(), ModelError> {
        let message = &request.message;
        if !request.drop_request {
            self.send(message.clone(), request.group.clone(), Some(request), cluster)?;
        }
        if let Some(name) = &message.name {
            let exchange = Exchange {
                version: message.version,
                group: request.group.clone(),
                response: None,
                rendered: OnceLock::new(),
                drop_response: request.drop_response,
                response_delay_ms: request.response_delay_ms,
            };
            Arc::make_mut(&mut self.exchanges).insert(name.clone(), Arc::new(exchange));
        }
        Ok(())
    }

    fn send(
        &mut self,
        message: RequestEnvelope,
        group: Option<Arc<str>>,
        scripted: Option<&ScriptedRequest>,
        cluster: &mut dyn Cluster,
    ) -> Result<u64, ModelError> {
        let is_scripted = scripted.is_some();
        let version =
            scripted.and_then(|request| request.negotiated_version).unwrap_or(message.version);
        let sent = SentRequest {
            arrives_at: cluster.now().saturating_add(message.delay_ms),
            api: message.request.api(),
            version: message.version,
            client: message.client_id.clone(),
            broker: message.broker.clone(),
            group,
            error: None,
            name: message.name.as_ref().filter(|_| is_scripted).cloned(),
            is_scripted,
            is_disconnected: false,
            id: cluster.send(RequestEnvelope { version, ..message })?,
        };
        let id = sent.id;
        match self.log.last_mut() {
            Some(chunk) if chunk.len() < CHUNK_LEN => Arc::make_mut(chunk).push(sent),
            _ => self.log.push(Arc::new(vec![sent])),
        }
        Ok(id)
    }

    /// Records a response. Returns whether it belongs to a scripted request.
    pub(super) fn record_response(&mut self, envelope: &ResponseEnvelope) -> bool {
        let sent = self
            .position(envelope.request)
            .and_then(|(chunk, index)| Arc::make_mut(self.log.get_mut(chunk)?).get_mut(index));
        let Some(sent) = sent else {
            return false;
        };
        sent.error = Some(envelope.response.error());
        sent.is_disconnected = matches!(envelope.response, Response::Disconnected);
        if let Some(name) = &sent.name
            && let Some(exchange) = Arc::make_mut(&mut self.exchanges).get_mut(name)
        {
            Arc::make_mut(exchange).response = Some((envelope.at, envelope.response.clone()));
        }
        sent.is_scripted
    }

    pub(super) fn retain(&mut self, keep: &dyn Fn(&SentRequest) -> bool) {
        let kept: Vec<_> = self.requests().filter(|sent| keep(sent)).cloned().collect();
        self.log = kept.chunks(CHUNK_LEN).map(|chunk| Arc::new(chunk.to_vec())).collect();
    }

    /// All requests that were not dropped, oldest first.
    pub fn requests(&self) -> impl DoubleEndedIterator<Item = &SentRequest> {
        self.log.iter().flat_map(|chunk| chunk.iter())
    }

    pub fn request(&self, id: u64) -> Option<&SentRequest> {
        let (chunk, index) = self.position(id)?;
        self.log.get(chunk)?.get(index)
    }

    /// The body of the request to capture, once it has been sent.
    pub fn captured(&self) -> Option<&Request> {
        self.captured.as_deref()
    }

    pub fn exchange(&self, name: &str) -> Option<&Exchange> {
        self.exchanges.get(name).map(|exchange| &**exchange)
    }

    fn position(&self, id: u64) -> Option<(usize, usize)> {
        // Most responses are to the latest request.
        let latest = self.log.last()?;
        if latest.last()?.id == id {
            return Some((self.log.len() - 1, latest.len() - 1));
        }
        let after =
            self.log.partition_point(|chunk| chunk.first().is_some_and(|first| first.id <= id));
        let chunk = after.checked_sub(1)?;
        let index = self.log.get(chunk)?.binary_search_by_key(&id, |sent| sent.id);
        Some((chunk, index.ok()?))
    }
}

impl Exchange {
    /// The response, once the broker has sent it.
    pub fn response(&self) -> Option<&Response> {
        self.response.as_ref().map(|(_, response)| response)
    }

    /// Whether the broker responded and the network dropped the response.
    pub const fn is_lost(&self) -> bool {
        self.drop_response && self.response.is_some()
    }

    /// When the response reaches the sender. `None` if it is lost or not sent yet.
    pub fn arrives_at(&self) -> Option<Millis> {
        let (sent_at, _) = self.response.as_ref().filter(|_| !self.drop_response)?;
        Some(sent_at.saturating_add(self.response_delay_ms))
    }

    /// When the response reached the sender, if it has by `now`.
    pub fn received(&self, now: Millis) -> Option<Millis> {
        self.arrives_at().filter(|at| *at <= now)
    }
}
