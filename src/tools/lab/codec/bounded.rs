//! Keeps the lengths inside a frame from driving allocations.
//!
//! The codec reserves memory for an array as soon as it has read the length, so twenty bytes could
//! request gigabytes. It therefore reads through [`Bounded`], which caps every possible length just
//! above the number of elements that can still follow. An array with a capped length always runs
//! out of input, and the request is rejected.
//!
//! Compact lengths are varints, which the codec reads with `try_get_u8`. Older versions use an
//! `i32`, which looks like any other number. A first pass caps all of those and discards its result.
//! If it succeeds, no array length was capped, and the second pass can read the real numbers.

use std::mem;
use std::ops::Range;

use bytes::{Buf, Bytes, TryGetError};
use kafka_protocol::protocol::Decodable;
use kafka_protocol::protocol::buf::{ByteBuf, NotEnoughBytesError};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::messages::Message;

use super::codec_error;
use crate::keys;
use crate::limits::{self, REQUEST_FIELDS};

/// Set in each byte of a varint but the last.
const CONTINUES: u8 = 0x80;
/// Added to the cap, so that booleans and tag numbers are never affected.
const SLACK: u32 = 128;

/// Returns the message and the bytes after it.
pub(super) fn decode<T: Decodable>(bytes: &Bytes, version: i16) -> Result<(T, Bytes), Message> {
    let pass = |caps_integers| {
        let mut input = Bounded {
            bytes: bytes.clone(),
            caps_integers,
            fields_left: REQUEST_FIELDS,
            excess: 0,
            varint_rest: None,
        };
        match T::decode(&mut input, version) {
            Ok(message) => Ok((message, input.bytes)),
            Err(_) if input.fields_left == 0 => {
                Err(limits::exceeded(keys::LAB_FIELDS, REQUEST_FIELDS))
            }
            Err(error) => Err(codec_error(&error)),
        }
    };
    pass(true)?;
    pass(false)
}

/// Reads an unsigned varint of at most ten bytes.
pub(crate) fn read_varint(bytes: &mut impl Buf) -> Result<u64, TryGetError> {
    let mut value = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let byte = bytes.try_get_u8()?;
        value |= u64::from(byte & !CONTINUES) << shift;
        if byte < CONTINUES {
            break;
        }
    }
    Ok(value)
}

struct Bounded {
    bytes: Bytes,
    caps_integers: bool,
    /// The input ends early when this reaches 0.
    fields_left: usize,
    /// What the cap took from the last number. If that is a byte count, it is added back, because
    /// strings and bytes are slices of the frame and need no allocation.
    excess: u32,
    /// The high bits of the varint that is being read.
    varint_rest: Option<u32>,
}

impl Bounded {
    fn cap(&mut self, number: u32) -> u32 {
        let capped = number.min(u32_of(self.bytes.len().min(self.fields_left)) + SLACK);
        self.excess = number - capped;
        capped
    }

    fn next_varint(&mut self) -> Result<u32, TryGetError> {
        let mut rest = self.chunk();
        let value = read_varint(&mut rest)?;
        let length = self.remaining() - rest.len();
        self.advance(length);
        Ok(self.cap(u32::try_from(value).unwrap_or(u32::MAX)))
    }
}

impl Buf for Bounded {
    fn remaining(&self) -> usize {
        self.chunk().len()
    }

    fn chunk(&self) -> &[u8] {
        if self.fields_left == 0 { &[] } else { &self.bytes }
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
        self.fields_left = self.fields_left.saturating_sub(1);
        (self.excess, self.varint_rest) = (0, None);
    }

    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        let number = self.try_get_u32()?.cast_signed();
        Ok(match u32::try_from(number) {
            Ok(length) if self.caps_integers => self.cap(length).cast_signed(),
            _ => number,
        })
    }

    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        let value = match self.varint_rest.take() {
            Some(rest) => rest,
            None => self.next_varint()?,
        };
        let [low, ..] = value.to_le_bytes();
        self.varint_rest = Some(value >> 7).filter(|rest| *rest > 0);
        Ok(self.varint_rest.map_or(low, |_| low | CONTINUES))
    }
}

impl ByteBuf for Bounded {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.peek_bytes(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.get_bytes(size)
    }

    fn try_get_bytes(&mut self, size: usize) -> Result<Bytes, NotEnoughBytesError> {
        let excess = usize_of(mem::take(&mut self.excess));
        self.bytes.try_get_bytes(size.saturating_add(excess))
    }
}
