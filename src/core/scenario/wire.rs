//! Converts between the JSON of Kafka's versioned messages and the coordinators' version-independent
//! types.

mod consumer_group;
mod request;
mod response;

use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine as _, alphabet};
use orrery_model::base::json::Json;

pub use self::request::request;
pub use self::response::response;
use super::value::string;

/// Decodes a byte field: UTF-8 text, or `base64:…`.
pub fn bytes_of(text: &str) -> Vec<u8> {
    match text.strip_prefix("base64:") {
        Some(code) => decode_base64(code).unwrap_or_default(),
        None => text.as_bytes().to_vec(),
    }
}

pub(super) fn decode_base64(code: &str) -> Option<Vec<u8>> {
    BASE64.decode(code).ok()
}

/// Bytes as text where that is readable, else in base64.
pub(crate) fn bytes(bytes: &[u8]) -> Json {
    let plain = std::str::from_utf8(bytes).ok();
    let plain =
        plain.filter(|text| !text.starts_with("base64:") && !text.chars().any(char::is_control));
    match plain {
        Some(text) => string(text),
        None => string(format!("base64:{}", BASE64.encode(bytes))),
    }
}

/// Each byte field with the name of its decoded form.
pub(crate) const BYTES: &[(&str, &str)] = &[
    ("metadata", "subscription"),
    ("memberMetadata", "subscription"),
    ("assignment", "assignedPartitions"),
    ("memberAssignment", "assignedPartitions"),
];

/// Format 1 accepts non-zero trailing bits.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);
