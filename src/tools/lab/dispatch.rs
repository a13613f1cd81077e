//! Passes frames to the APIs, and their responses back to the connections.

use std::collections::BTreeSet;
use std::mem;

use kafka_protocol::messages::ApiKey;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::json::{quoted, shortened};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::Direction;

use super::api::{self, Held, Pending, Reply};
use super::codec::Frame;
use super::connection::Connection;
use super::verdict::Delivery;
use super::{ConnectionId, Lab, Output, limits};
use crate::keys;

/// How long a client with default settings may wait for a response, with 5 s to spare. The longest
/// is librdkafka's `socket.timeout.ms` and, in a rebalance, `max.poll.interval.ms`.
const REQUEST_TIMEOUT_MS: Millis = 65_000;
const REBALANCE_REQUEST_TIMEOUT_MS: Millis = 305_000;

impl Lab {
    /// Handles a connection's requests until it has to wait.
    pub(super) fn serve(&mut self, id: ConnectionId) {
        while let Some(reply) = self.handle_next(id).transpose() {
            self.deliver(id, reply);
        }
    }

    fn handle_next(&mut self, id: ConnectionId) -> Result<Option<Reply>, Message> {
        let connection = self.connections.get_mut(&id);
        let Some(connection) = connection.filter(|connection| connection.is_ready()) else {
            return Ok(None);
        };
        let Some(bytes) = connection.take_frame()? else {
            if !connection.input.is_empty() && connection.timer.is_none() {
                let deadline = self.backend.simulation().now() + limits::STALL_MS;
                connection.timer = Some(self.timers.set(deadline, id));
            }
            return Ok(None);
        };
        self.timers.cancel(connection.timer.take());
        let mut frame = Frame::parse(bytes, id, connection.broker.clone())?;
        (connection.client_id, connection.api) =
            (Some(frame.client_id.clone()), Some(frame.header.api));
        let outcome =
            self.backend.network.pass(Direction::Request, &frame.broker, frame.header.api);
        frame.error = outcome.error;
        match outcome.delay_ms {
            _ if outcome.is_lost => Ok(Some(Reply::Later(Pending::Lost))),
            0 => self.handle(frame).map(Some),
            ms => Ok(Some(self.delayed(Held::Request(frame), ms))),
        }
    }

    fn handle(&mut self, frame: Frame) -> Result<Reply, Message> {
        match self.backend.network.is_cut(&frame.broker, frame.header.api) {
            true => Ok(Reply::Later(Pending::Held(Held::Request(frame), None))),
            false => api::handle(&mut self.backend, &frame),
        }
    }

    fn delayed(&self, message: Held, ms: u64) -> Reply {
        Reply::Later(Pending::Held(message, Some(self.simulation().now().saturating_add(ms))))
    }

    /// Like [`Self::carry_out`], for a reply that has yet to pass the network's faults.
    fn deliver(&mut self, id: ConnectionId, mut reply: Result<Reply, Message>) {
        if let Ok(Reply::Now(bytes, records)) = &mut reply
            && let Some(Connection { broker, api: Some(api), .. }) = self.connections.get(&id)
        {
            let outcome = self.backend.network.pass(Direction::Response, broker, *api);
            if outcome.is_lost {
                reply = Ok(Reply::Later(Pending::Lost));
            } else if outcome.delay_ms > 0 {
                reply = Ok(self.delayed(
                    Held::Response(mem::take(bytes), mem::take(records)),
                    outcome.delay_ms,
                ));
            }
        }
        self.carry_out(id, reply);
    }

    fn carry_out(&mut self, id: ConnectionId, reply: Result<Reply, Message>) {
        match reply {
            Ok(Reply::Now(bytes, records)) => self.send(id, bytes, records),
            Ok(Reply::Later(pending)) => self.wait(id, pending),
            Ok(Reply::Nothing) => self.end_request(id),
            Ok(Reply::Close) => self.close(id),
            Err(reason) => self.reject(id, reason),
        }
    }

    fn send(&mut self, id: ConnectionId, bytes: Vec<u8>, records: Vec<Delivery>) {
        let Some(connection) = self.connections.get_mut(&id) else {
            return;
        };
        if connection.api.is_some_and(|api| self.backend.network.is_cut(&connection.broker, api)) {
            return self.wait(id, Pending::Held(Held::Response(bytes, records), None));
        }
        connection.unflushed += bytes.len();
        self.output.push(Output::Send(id, bytes));
        if !connection.is_ready() {
            self.output.push(Output::Flush(id));
        }
        for delivery in &records {
            self.backend.observer.deliver(id, delivery, self.backend.records.log(&delivery.0));
        }
        self.end_request(id);
    }

    fn end_request(&mut self, id: ConnectionId) {
        if let Some(connection) = self.connections.get_mut(&id) {
            self.buffered -= mem::take(&mut connection.request_bytes);
        }
    }

    fn wait(&mut self, id: ConnectionId, pending: Pending) {
        let Some(connection) = self.connections.get_mut(&id) else {
            return;
        };
        let deadline = match &pending {
            Pending::Coordinator(request) => {
                self.waiting.insert(request.id, id);
                None
            }
            Pending::Fetch(fetch) => {
                self.fetching.extend(fetch.partitions.iter().map(|key| (key.clone(), id)));
                Some(fetch.deadline)
            }
            Pending::Held(message, deadline) => {
                if let Held::Response(bytes, _) = message {
                    // It counts against the limit on buffers in place of its request.
                    self.buffered = self.buffered + bytes.len()
                        - mem::replace(&mut connection.request_bytes, bytes.len());
                }
                *deadline
            }
            Pending::Lost => {
                let timeout = match connection.api {
                    Some(ApiKey::JoinGroup | ApiKey::SyncGroup) => REBALANCE_REQUEST_TIMEOUT_MS,
                    _ => REQUEST_TIMEOUT_MS,
                };
                let client = connection.client_id.clone().unwrap_or_default();
                let until = self.backend.simulation().now() + timeout;
                self.backend.observer.hung.insert(id, (client, until));
                None
            }
        };
        connection.timer = deadline.map(|deadline| self.timers.set(deadline, id));
        connection.pending = Some(pending);
    }

    /// Passes on what the backend has produced, and serves the connections that this unblocks.
    pub(super) fn settle(&mut self) {
        for broker in mem::take(&mut self.backend.stopped) {
            for id in self.select(|connection| connection.broker == broker) {
                self.close(id);
            }
        }
        if mem::take(&mut self.backend.network.has_healed) {
            for id in
                self.select(|connection| matches!(connection.pending, Some(Pending::Held(_, None))))
            {
                self.resume(id);
            }
        }
        while self.deliver_group_response() || self.wake_fetches() {}
        self.limit_buffers();
    }

    /// Returns whether there was a response.
    fn deliver_group_response(&mut self) -> bool {
        let Some((request, response)) = self.backend.responses.pop_front() else {
            return false;
        };
        if let Some(id) = self.waiting.remove(&request)
            && let Some(connection) = self.connections.get_mut(&id)
            && let Some(Pending::Coordinator(pending)) = connection.pending.take()
        {
            connection.failed_lookups = match pending.is_failed_lookup(&response) {
                true => connection.failed_lookups.saturating_add(1),
                false => 0,
            };
            let is_throttled = connection.failed_lookups > limits::FAILED_LOOKUPS;
            let reply = match pending.complete(&response, &self.backend.topology) {
                Ok(Reply::Now(bytes, records)) if is_throttled => {
                    Ok(self.delayed(Held::Response(bytes, records), limits::LOOKUP_DELAY_MS))
                }
                reply => reply,
            };
            self.deliver(id, reply);
            self.serve(id);
        }
        true
    }

    /// Returns whether any partition had new records.
    fn wake_fetches(&mut self) -> bool {
        let appended = mem::take(&mut self.backend.records.appended);
        if appended.is_empty() {
            return false;
        }
        let waiting = appended
            .into_iter()
            .flat_map(|key| self.fetching.range((key.clone(), 0)..=(key, ConnectionId::MAX)));
        let woken: BTreeSet<_> = waiting.map(|(_, id)| *id).into_set();
        for id in woken {
            self.resume(id);
        }
        true
    }

    /// Attempts a pending Fetch again, or passes on a held message.
    fn resume(&mut self, id: ConnectionId) {
        match self.take_pending(id) {
            Some(Pending::Fetch(fetch)) => self.deliver(id, fetch.attempt(&self.backend)),
            Some(Pending::Held(Held::Request(frame), _)) => {
                let reply = self.handle(frame);
                self.deliver(id, reply);
            }
            Some(Pending::Held(Held::Response(bytes, records), _)) => self.send(id, bytes, records),
            Some(other) => self.wait(id, other),
            None => {}
        }
        self.serve(id);
    }

    /// Handles the timer of a connection.
    pub(super) fn expire(&mut self, id: ConnectionId) {
        match self.connections.get(&id) {
            Some(connection) if connection.pending.is_none() => {
                let reason = Message::new(keys::LAB_STALLED)
                    .with("bytes", u64_of(connection.input.len()))
                    .with("seconds", duration::seconds(limits::STALL_MS));
                self.reject(id, reason);
            }
            _ => self.resume(id),
        }
    }

    /// Closes the connections with the most unprocessed bytes, so that the others are not affected.
    fn limit_buffers(&mut self) {
        while self.buffered > limits::BUFFERED_BYTES {
            let connections = self.connections.iter();
            let Some((&id, _)) = connections.max_by_key(|(_, connection)| connection.buffered())
            else {
                return;
            };
            self.reject(id, limits::exceeded(keys::LAB_BUFFERED, limits::BUFFERED_BYTES));
        }
    }

    /// Closes a connection and logs the reason.
    pub(super) fn reject(&mut self, id: ConnectionId, reason: Message) {
        if let Some(connection) = self.connections.get(&id) {
            let message = match &connection.client_id {
                Some(client) => {
                    Message::new(keys::LAB_CLOSED_CLIENT).with("client", quoted(&shortened(client)))
                }
                None => Message::new(keys::LAB_CLOSED),
            };
            let message = message.with("broker", &*connection.broker);
            self.output.push(Output::Log(message.with("reason", vec![reason])));
        }
        self.close(id);
    }

    pub(super) fn close(&mut self, id: ConnectionId) {
        self.forget(id);
        self.output.push(Output::Close(id));
    }

    /// Ends what a connection waits for, and its timer.
    pub(super) fn take_pending(&mut self, id: ConnectionId) -> Option<Pending> {
        let connection = self.connections.get_mut(&id)?;
        self.timers.cancel(connection.timer.take());
        let pending = connection.pending.take()?;
        if let Pending::Fetch(fetch) = &pending {
            for key in &fetch.partitions {
                self.fetching.remove(&(key.clone(), id));
            }
        }
        Some(pending)
    }

    fn select(&self, matches: impl Fn(&Connection) -> bool) -> Vec<ConnectionId> {
        let connections = self.connections.iter();
        connections.filter_map(|(id, connection)| matches(connection).then_some(*id)).collect()
    }
}
