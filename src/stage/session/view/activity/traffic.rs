//! Reconstructs requests and their responses from a run's events and its request log.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::protocol::handler::ResponseEnvelope;
use orrery_model::sim::{Replay, SentRequest, Simulation};
use orrery_scenario::{Action, Lost, Playback, Request, recorded_number};

use super::{ResponseSummary, SequenceRow};

/// The requests of a whole run, from simulated consumers and from `request` steps.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// In the order sent.
    pub exchanges: Vec<Exchange>,
    pub(super) entries: Vec<Entry>,
    /// Successful heartbeats and commits of simulated consumers, by time.
    pub(super) routine: Vec<(Millis, ApiKey, Option<Arc<str>>)>,
}

/// A row of the diagram and the first position that shows it.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) frames: u32,
    pub(super) at: Millis,
    pub(super) row: SequenceRow,
}

/// A request and its response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exchange {
    /// The request's name in traces.
    pub name: Arc<str>,
    /// The API. `None` if no event or log entry names it.
    pub api: Option<ApiKey>,
    /// The sender.
    pub client: Arc<str>,
    /// The receiver.
    pub broker: Arc<str>,
    /// The groups that it is about.
    pub groups: Vec<Arc<str>>,
    /// The position after the request.
    pub frames: u32,
    /// The index of its scenario step. `None` for a simulated consumer's request.
    pub step: Option<u32>,
    /// Whether the network dropped the request.
    pub is_lost: bool,
    /// The response, if the run has one.
    pub reply: Option<Reply>,
    /// Whether a real client sent it to a lab.
    pub(super) is_real: bool,
    /// The sequence number of a step's request.
    id: Option<u64>,
}

/// The response to an [`Exchange`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The position after the response.
    pub frames: u32,
    /// The result.
    pub summary: ResponseSummary,
    /// The index of its event. A successful heartbeat has none.
    pub event: Option<usize>,
}

impl Exchange {
    /// Whether it is a consumer's periodic request that is only counted.
    pub(super) fn is_folded(&self) -> bool {
        let mut success = self.reply.iter().filter(|reply| !reply.summary.is_failure());
        success.any(|reply| {
            if self.is_real {
                self.api.is_some_and(is_routine) || reply.event.is_none()
            } else {
                self.api.is_some_and(is_routine) && self.step.is_none()
            }
        })
    }

    /// The complete response to a step's request, recovered by replaying its frame.
    #[must_use]
    pub fn response(&self, playback: &Playback) -> Option<ResponseEnvelope> {
        let id = self.id?;
        let before = self.reply.as_ref()?.frames.checked_sub(1)?;
        let mut simulation = playback.state_at(before);
        playback.frames().get(usize_of(before))?.replay(&mut simulation).ok()?;
        simulation.drain_responses().into_iter().find(|envelope| envelope.request == id)
    }
}

impl Traffic {
    /// Collects the traffic of all groups.
    #[must_use]
    pub fn of(playback: &Playback) -> Self {
        let end = playback.state_at(playback.len());
        let mut builder = Builder::new(&end);
        for (index, frame) in (0..).zip(playback.frames()) {
            (builder.frames, builder.at) = (index + 1, frame.at);
            if let Some(step) = frame.step {
                builder.add_step(playback, step);
            }
            for (number, event) in (playback.events_before(index)..).zip(playback.events_of(index))
            {
                builder.add_event(number, event);
            }
            builder.complete_heartbeats();
        }
        builder.finish()
    }
}

struct Builder<'s> {
    traffic: Traffic,
    /// The final state, whose log has every request.
    end: &'s Simulation,
    frames: u32,
    at: Millis,
    /// The latest exchange of each name.
    by_name: BTreeMap<Arc<str>, usize>,
    client_groups: BTreeMap<Arc<str>, Arc<str>>,
    /// The requests of the steps still to come.
    scripted: VecDeque<&'s SentRequest>,
    /// The APIs of each broker's closed connections, which events do not name.
    disconnects: BTreeMap<Arc<str>, VecDeque<ApiKey>>,
    /// Heartbeat steps that will succeed, with their arrival times.
    heartbeats: Vec<(Millis, usize)>,
    /// What the coordinator assigned to the sender of each unanswered request.
    reconciled: BTreeMap<Arc<str>, ResponseSummary>,
    /// How many successful ConsumerGroupHeartbeats have a row of their own, by time and group.
    shown_heartbeats: BTreeMap<(Millis, Option<Arc<str>>), usize>,
}

impl<'s> Builder<'s> {
    fn new(end: &'s Simulation) -> Self {
        let mut builder = Self {
            traffic: Traffic::default(),
            end,
            frames: 0,
            at: 0,
            by_name: BTreeMap::new(),
            client_groups: BTreeMap::new(),
            scripted: VecDeque::new(),
            disconnects: BTreeMap::new(),
            heartbeats: Vec::new(),
            reconciled: BTreeMap::new(),
            shown_heartbeats: BTreeMap::new(),
        };
        for sent in end.network().requests() {
            if sent.is_scripted {
                builder.scripted.push_back(sent);
            } else if sent.is_disconnected {
                builder.disconnects.entry(sent.broker.clone()).or_default().push_back(sent.api);
            } else if succeeded(sent)
                && (is_routine(sent.api) || sent.api == ApiKey::ConsumerGroupHeartbeat)
            {
                builder.traffic.routine.push((sent.arrives_at, sent.api, sent.group.clone()));
            }
        }
        builder.traffic.routine.order_by_key(|(at, ..)| *at);
        builder
    }

    fn finish(mut self) -> Traffic {
        self.traffic.routine.retain(|(at, api, group)| {
            match self.shown_heartbeats.get_mut(&(*at, group.clone())) {
                Some(count) if *count > 0 && *api == ApiKey::ConsumerGroupHeartbeat => *count -= 1,
                _ => return true,
            }
            false
        });
        self.traffic
    }

    fn push(&mut self, row: SequenceRow) {
        self.traffic.entries.push(Entry { frames: self.frames, at: self.at, row });
    }

    fn open(&mut self, exchange: Exchange) -> usize {
        let index = self.traffic.exchanges.len();
        self.by_name.insert(exchange.name.clone(), index);
        self.traffic.exchanges.push(Exchange { frames: self.frames, ..exchange });
        self.push(SequenceRow::Request(index));
        index
    }

    fn add_step(&mut self, playback: &Playback, step: u32) {
        let action = playback.scenario().steps.get(usize_of(step)).map(|step| &step.action);
        let Some(Action::Request(request)) = action else {
            return;
        };
        if playback.rejected_steps().iter().any(|(rejected, _)| *rejected == step) {
            return;
        }
        let is_lost = request.lose == Some(Lost::Request);
        // The steps of a touch run as one command and send nothing.
        let sent = self.scripted.pop_front_if(|sent| !is_lost && is_sent_by(sent, request));
        if sent.is_none() && !is_lost {
            return;
        }
        let id = sent.map(|sent| sent.id);
        let name = request.name.clone().or_else(|| id.map(|id| id.to_string()));
        let index = self.open(Exchange {
            name: name.unwrap_or_default().into(),
            api: request.rpc.parse().ok(),
            client: request.client_id.as_str().into(),
            broker: request.broker.as_str().into(),
            groups: request.groups().into_iter().map(Arc::from).collect(),
            step: Some(step),
            is_real: playback.scenario().head.is_recording
                && request.name.as_ref().is_none_or(|name| recorded_number(name).is_some()),
            is_lost,
            id,
            ..Exchange::default()
        });
        if let Some(sent) = sent.filter(|sent| sent.api.is_heartbeat() && succeeded(sent)) {
            self.heartbeats.push((sent.arrives_at, index));
        }
    }

    /// Adds the responses that have no event.
    fn complete_heartbeats(&mut self) {
        let now = self.at;
        let arrived: Vec<_> = self.heartbeats.extract_if(.., |(at, _)| *at <= now).collect();
        for (_, index) in arrived {
            let exchange = self.traffic.exchanges.get(index);
            if let Some(exchange) = exchange.filter(|exchange| exchange.reply.is_none()) {
                let summary = self.recorded_summary(&exchange.name);
                self.reply(index, summary.unwrap_or(ResponseSummary::Code(ErrorCode::None)), None);
            }
        }
    }

    /// Only the responses to named steps are recorded.
    fn recorded_summary(&self, name: &str) -> Option<ResponseSummary> {
        self.end.network().exchange(name)?.response().map(ResponseSummary::of)
    }

    /// Derives the response to a simulated consumer's ConsumerGroupHeartbeat from its events.
    fn heartbeat_summary(&mut self, name: &str) -> Option<ResponseSummary> {
        let exchange = self.named(name).filter(|exchange| exchange.step.is_none())?;
        let group = exchange.groups.first().cloned();
        *self.shown_heartbeats.entry((self.at, group)).or_default() += 1;
        self.reconciled.remove(name)
    }

    fn add_event(&mut self, number: usize, event: &Event) {
        if event.client.is_some() {
            self.add_client_event(event);
        } else if let Cause::Request { request } = &event.because {
            self.arrive(request, event);
        }
        match &event.what {
            EventKind::Parked { request, api } => self.set_api(request, Some(*api)),
            EventKind::Answered { request, api, error, .. } => {
                self.arrive(request, event);
                self.add_response(number, request, *api, *error);
            }
            EventKind::MemberReconciled { epoch, partitions, revoking, .. }
                if let Cause::Request { request } = &event.because =>
            {
                let summary = match revoking.len() {
                    0 => ResponseSummary::MemberEpoch(*epoch, Some(partitions.len())),
                    count => ResponseSummary::Revoke(*epoch, count),
                };
                self.reconciled.insert(request.clone(), summary);
            }
            EventKind::StateChanged { .. }
            | EventKind::TargetAssigned { .. }
            | EventKind::GroupConverted { .. }
            | EventKind::StaticMemberLeft { .. }
            | EventKind::MemberRemoved { .. }
            | EventKind::GroupLoaded { .. }
            | EventKind::GroupUnloaded
            | EventKind::GroupLost { .. }
            | EventKind::BrokerStopped
            | EventKind::BrokerStarted
            | EventKind::BrokerDrains
            | EventKind::BrokerIsolated
            | EventKind::ClientPaused
            | EventKind::ClientResumed
            | EventKind::ClientEnded => self.push(SequenceRow::Note(number)),
            _ => {}
        }
    }

    /// Opens the exchange of a simulated consumer's request at the first event that names it.
    fn arrive(&mut self, name: &Arc<str>, event: &Event) {
        let frames = self.frames;
        // A restarted consumer uses its request names again.
        let is_current =
            |known: &mut Exchange| known.reply.as_ref().is_none_or(|reply| reply.frames == frames);
        if !self.named(name).is_some_and(is_current)
            && let (Some((client, _)), Some(broker)) = (name.rsplit_once('/'), &event.broker)
        {
            self.open(Exchange {
                name: name.clone(),
                client: client.into(),
                broker: broker.clone(),
                groups: self.client_groups.get(client).cloned().into_iter().collect(),
                ..Exchange::default()
            });
        }
    }

    fn named(&mut self, name: &str) -> Option<&mut Exchange> {
        self.traffic.exchanges.get_mut(*self.by_name.get(name)?)
    }

    fn set_api(&mut self, name: &str, api: Option<ApiKey>) {
        if let Some(exchange) = self.named(name) {
            exchange.api = exchange.api.or(api);
        }
    }

    fn add_response(&mut self, number: usize, name: &str, api: Option<ApiKey>, error: ErrorCode) {
        let Some(&index) = self.by_name.get(name) else {
            return;
        };
        let summary = if api.is_none() {
            let simulated =
                self.traffic.exchanges.get(index).filter(|exchange| exchange.step.is_none());
            let api = simulated
                .and_then(|exchange| self.disconnects.get_mut(&exchange.broker)?.pop_front());
            self.set_api(name, api);
            ResponseSummary::Disconnected
        } else {
            self.set_api(name, api);
            let derived = match (api, error) {
                (Some(ApiKey::ConsumerGroupHeartbeat), ErrorCode::None) => {
                    self.heartbeat_summary(name)
                }
                _ => None,
            };
            derived.or_else(|| self.recorded_summary(name)).unwrap_or(ResponseSummary::Code(error))
        };
        self.reply(index, summary, Some(number));
    }

    fn reply(&mut self, index: usize, summary: ResponseSummary, event: Option<usize>) {
        if let Some(exchange) = self.traffic.exchanges.get_mut(index) {
            exchange.reply = Some(Reply { frames: self.frames, summary, event });
            self.push(SequenceRow::Response(index));
        }
    }

    /// Responses to simulated consumers are not kept, but their events tell what they received.
    fn add_client_event(&mut self, event: &Event) {
        let summary = match &event.what {
            EventKind::ClientStarted => {
                return self.client_groups.extend(event.client.clone().zip(event.group.clone()));
            }
            EventKind::CoordinatorFound { by } => ResponseSummary::Coordinator(by.clone()),
            EventKind::ClientJoined { generation, leads } => {
                ResponseSummary::Joined(*generation, *leads)
            }
            EventKind::ClientAssigned { partitions } => {
                ResponseSummary::Partitions(partitions.len())
            }
            _ => return,
        };
        if let Cause::Request { request } = &event.because
            && let Some(reply) = self
                .named(request)
                .filter(|exchange| exchange.api != Some(ApiKey::ConsumerGroupHeartbeat))
                .and_then(|exchange| exchange.reply.as_mut())
        {
            reply.summary = summary;
        }
    }
}

/// Whether consumers send this request periodically, and its success changes no membership.
const fn is_routine(api: ApiKey) -> bool {
    matches!(api, ApiKey::Heartbeat | ApiKey::OffsetCommit)
}

fn succeeded(sent: &SentRequest) -> bool {
    sent.error == Some(ErrorCode::None) && !sent.is_disconnected
}

fn is_sent_by(sent: &SentRequest, request: &Request) -> bool {
    sent.api.as_str() == request.rpc
        && *sent.client == *request.client_id
        && sent.name.as_deref() == request.name.as_deref()
}
