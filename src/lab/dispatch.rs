//! Passes frames to the APIs, and their responses back to the connections.

use std::mem;

use super::api::{self, Pending, Reply};
use super::codec::Frame;
use super::connection::Connection;
use super::{ConnectionId, Lab, Output, limits};
use crate::base::cast::u64_of;
use crate::base::json::{quoted, shortened};
use crate::base::messages::{Message, keys};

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
        let frame = Frame::parse(bytes, connection.broker.clone())?;
        connection.client_id = Some(frame.client_id.clone());
        api::handle(&mut self.backend, &frame).map(Some)
    }

    fn deliver(&mut self, id: ConnectionId, reply: Result<Reply, Message>) {
        let Some(connection) = self.connections.get_mut(&id) else {
            return;
        };
        connection.pending = None;
        self.timers.cancel(connection.timer.take());
        if !matches!(reply, Ok(Reply::Later(_))) {
            self.buffered -= mem::take(&mut connection.request_bytes);
        }
        match reply {
            Ok(Reply::Now(bytes)) => {
                connection.unflushed += bytes.len();
                self.output.push(Output::Send(id, bytes));
                if !connection.is_ready() {
                    self.output.push(Output::Flush(id));
                }
            }
            Ok(Reply::Later(pending)) => {
                match &pending {
                    Pending::Coordinator(request) => {
                        self.waiting.insert(request.id, id);
                    }
                    Pending::Fetch(fetch) => {
                        connection.timer = Some(self.timers.set(fetch.deadline, id));
                    }
                    Pending::Delayed(_) => {
                        let deadline = self.backend.simulation().now() + limits::LOOKUP_DELAY_MS;
                        connection.timer = Some(self.timers.set(deadline, id));
                    }
                }
                connection.pending = Some(pending);
            }
            Ok(Reply::Nothing) => {}
            Ok(Reply::Close) => self.close(id),
            Err(reason) => self.reject(id, reason),
        }
    }

    /// Passes on what the backend has produced, and serves the connections that this unblocks.
    pub(super) fn settle(&mut self) {
        for broker in mem::take(&mut self.backend.stopped) {
            for id in self.select(|connection| connection.broker == broker) {
                self.close(id);
            }
        }
        while self.deliver_group_response() || self.wake_fetches() {}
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
            let reply = match pending.complete(&response, &self.backend.topology) {
                Ok(Reply::Now(bytes)) if connection.failed_lookups > limits::FAILED_LOOKUPS => {
                    Ok(Reply::Later(Pending::Delayed(bytes)))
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
        let is_woken = |connection: &Connection| match &connection.pending {
            Some(Pending::Fetch(fetch)) => appended.iter().any(|key| fetch.includes(key)),
            _ => false,
        };
        for id in self.select(is_woken) {
            self.resume(id);
        }
        true
    }

    /// Attempts a pending Fetch again, or sends a delayed response.
    fn resume(&mut self, id: ConnectionId) {
        let reply = match self.take_pending(id) {
            Some(Pending::Fetch(fetch)) => fetch.attempt(&self.backend),
            Some(Pending::Delayed(bytes)) => Ok(Reply::Now(bytes)),
            _ => return,
        };
        self.deliver(id, reply);
        self.serve(id);
    }

    /// Handles the timer of a connection.
    pub(super) fn expire(&mut self, id: ConnectionId) {
        match self.connections.get(&id) {
            Some(connection) if connection.pending.is_none() => {
                let reason = Message::new(keys::LAB_STALLED)
                    .with("bytes", u64_of(connection.input.len()))
                    .with("seconds", limits::STALL_MS / 1_000);
                self.reject(id, reason);
            }
            _ => self.resume(id),
        }
    }

    /// Closes the connections with the most unprocessed bytes, so that the others are not affected.
    pub(super) fn limit_buffers(&mut self) {
        while self.buffered > limits::BUFFERED_BYTES {
            let connections = self.connections.iter();
            let Some((&id, _)) = connections.max_by_key(|(_, connection)| connection.buffered())
            else {
                return;
            };
            self.reject(
                id,
                limits::exceeded(keys::LAB_BUFFERED, limits::BUFFERED_BYTES),
            );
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
            self.output
                .push(Output::Log(message.with("reason", vec![reason])));
        }
        self.close(id);
    }

    pub(super) fn close(&mut self, id: ConnectionId) {
        self.disconnect(id);
        self.output.push(Output::Close(id));
    }

    fn take_pending(&mut self, id: ConnectionId) -> Option<Pending> {
        self.connections.get_mut(&id)?.pending.take()
    }

    fn select(&self, matches: impl Fn(&Connection) -> bool) -> Vec<ConnectionId> {
        let connections = self.connections.iter();
        connections
            .filter_map(|(id, connection)| matches(connection).then_some(*id))
            .collect()
    }
}
