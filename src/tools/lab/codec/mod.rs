//! Decodes requests and encodes responses with the `kafka-protocol` crate.

mod bounded;
mod from_json;
mod to_json;

use std::fmt::Display;
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

pub(super) use bounded::read_varint;
use bytes::Bytes;
pub(super) use from_json::FromJson;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{ApiKey, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, StrBytes};
pub(super) use to_json::ToJson;

use super::ConnectionId;
use super::connection::SIZE_BYTES;
use crate::keys;

/// A request whose header has been decoded.
#[derive(Clone)]
pub(super) struct Frame {
    pub(super) header: Header,
    pub(super) client_id: Arc<str>,
    pub(super) connection: ConnectionId,
    /// The error that it is to fail with.
    pub(super) error: Option<ResponseError>,
    /// The broker that received it.
    pub(super) broker: Arc<str>,
    pub(super) body: Bytes,
}

/// What is needed to respond to a request.
#[derive(Clone, Copy)]
pub(super) struct Header {
    pub(super) api: ApiKey,
    pub(super) version: i16,
    pub(super) correlation_id: i32,
}

impl Frame {
    pub(super) fn parse(
        bytes: Bytes,
        connection: ConnectionId,
        broker: Arc<str>,
    ) -> Result<Self, Message> {
        let malformed = |reason| Message::new(keys::LAB_HEADER).with("reason", vec![reason]);
        // Version 1 is a prefix of every header, and has the fields that determine the real version.
        let (prefix, _) = bounded::decode::<RequestHeader>(&bytes, 1).map_err(malformed)?;
        let (key, version) = (prefix.request_api_key, prefix.request_api_version);
        let api = ApiKey::try_from(key)
            .map_err(|()| Message::new(keys::LAB_API_KEY).with("key", key.to_string()))?;
        let (header, body) =
            bounded::decode::<RequestHeader>(&bytes, api.request_header_version(version))
                .map_err(malformed)?;
        Ok(Self {
            header: Header { api, version, correlation_id: header.correlation_id },
            client_id: header.client_id.unwrap_or_default().as_str().into(),
            connection,
            error: None,
            broker,
            body,
        })
    }

    /// Fails with the error that a fault has chosen.
    pub(super) fn check(&self) -> Result<(), ResponseError> {
        self.error.map_or(Ok(()), Err)
    }

    /// Decodes the body. Bytes after it are ignored, as Kafka does.
    pub(super) fn decode<Request: Decodable>(&self) -> Result<Request, Message> {
        let decoded = bounded::decode(&self.body, self.header.version);
        decoded.map(|(request, _)| request).map_err(|reason| self.header.invalid(reason))
    }
}

impl Header {
    /// Builds the response frame.
    pub(super) fn encode(self, response: &impl Encodable) -> Result<Vec<u8>, Message> {
        let mut frame = vec![0; SIZE_BYTES];
        ResponseHeader::default()
            .with_correlation_id(self.correlation_id)
            .encode(&mut frame, self.api.response_header_version(self.version))
            .and_then(|()| response.encode(&mut frame, self.version))
            .map_err(|error| self.invalid(codec_error(&error)))?;
        let size = u32_of(frame.len() - SIZE_BYTES);
        frame.splice(..SIZE_BYTES, size.to_be_bytes());
        Ok(frame)
    }

    /// Says why the request gets no response.
    pub(super) fn invalid(self, reason: Message) -> Message {
        Message::new(keys::LAB_REQUEST)
            .with("api", api_name(self.api))
            .with("version", self.version.to_string())
            .with("reason", vec![reason])
    }
}

pub(super) fn api_name(api: ApiKey) -> String {
    format!("{api:?}")
}

/// Converts to one of the codec's string types.
pub(super) fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from_string(text.to_owned()).into()
}

fn codec_error(error: &dyn Display) -> Message {
    Message::new(keys::LAB_MALFORMED).with("detail", error.to_string().trim())
}

/// The scenario format's name for a field of the codec or for a Kafka setting.
pub(super) fn camel_case(field: &str) -> String {
    let mut words = field.split(['_', '.']);
    let mut name = String::with_capacity(field.len());
    name.extend(words.next());
    for mut letters in words.map(str::chars) {
        name.extend(letters.next().map(|first| first.to_ascii_uppercase()));
        name.push_str(letters.as_str());
    }
    name
}
