//! The state of one client connection.

use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::ApiKey;
use orrery_model::base::cast::usize_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::TimerId;

use super::api::Pending;
use super::limits;
use crate::keys;

/// The length of the size field that precedes each frame.
pub(super) const SIZE_BYTES: usize = 4;

#[derive(Default)]
pub(super) struct Connection {
    pub(super) broker: Arc<str>,
    /// The `client.id` of the latest request.
    pub(super) client_id: Option<Arc<str>>,
    /// The API of that request.
    pub(super) api: Option<ApiKey>,
    pub(super) input: BytesMut,
    /// As in Kafka, later requests wait for this one, which keeps the responses in order.
    pub(super) pending: Option<Pending>,
    /// The size of the request that is being handled.
    pub(super) request_bytes: usize,
    /// Ends the wait of a pending Fetch or a delayed message, or else that for the rest of a frame.
    pub(super) timer: Option<TimerId>,
    pub(super) unflushed: usize,
    /// How many of its latest group requests were FindCoordinator requests that failed.
    pub(super) failed_lookups: usize,
}

impl Connection {
    pub(super) fn new(broker: &str) -> Self {
        Self { broker: broker.into(), ..Self::default() }
    }

    pub(super) const fn is_ready(&self) -> bool {
        self.pending.is_none() && self.unflushed < limits::UNFLUSHED_BYTES
    }

    /// The bytes of its requests that have no response yet.
    pub(super) fn buffered(&self) -> usize {
        self.input.len() + self.request_bytes
    }

    /// Takes the next frame, without its size field, if all of it has arrived.
    pub(super) fn take_frame(&mut self) -> Result<Option<Bytes>, Message> {
        let Some(size) = self.input.first_chunk().copied().map(u32::from_be_bytes) else {
            return Ok(None);
        };
        if usize_of(size) > limits::FRAME_BYTES {
            let reason = limits::exceeded(keys::LAB_FRAME_SIZE, limits::FRAME_BYTES);
            return Err(reason.with("size", size));
        }
        let length = SIZE_BYTES + usize_of(size);
        if self.input.len() < length {
            return Ok(None);
        }
        self.request_bytes = length;
        let frame = self.input.split_to(length).freeze().split_off(SIZE_BYTES);
        if self.input.is_empty() {
            // An idle connection must not keep the memory of its largest frame.
            self.input = BytesMut::new();
        }
        Ok(Some(frame))
    }
}
