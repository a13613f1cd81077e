//! Routing of many ids at once. Ids arrive in chunks of UTF-8, and only their hashes are kept.

use js_sys::{Array, Uint32Array};
use orrery_model::base::hash::fnv1a_32;
use orrery_model::kaas::placement::{self, KEYS_MAX, Placement, PlacementError};
use orrery_model::kaas::routing::Brokers;
use wasm_bindgen::prelude::*;

/// Hashes the ids that bulk.js writes into its buffer.
#[wasm_bindgen]
#[derive(Default)]
pub struct IdHasher {
    scratch: Vec<u8>,
    hashes: Vec<u32>,
}

#[wasm_bindgen]
impl IdHasher {
    /// Creates a hasher with capacity for `ids` hashes.
    #[wasm_bindgen(constructor)]
    pub fn new(ids: usize) -> Self {
        Self { scratch: Vec::new(), hashes: Vec::with_capacity(ids) }
    }

    /// Grows the input buffer to `bytes` and returns its address.
    pub fn buffer(&mut self, bytes: usize) -> usize {
        self.scratch.resize(bytes.max(self.scratch.len()), 0);
        self.scratch.as_ptr().addr()
    }

    /// Hashes the first `bytes` of the buffer as LF-terminated ids.
    ///
    /// Returns false and keeps nothing if their number is not `expected`, which means that an id
    /// contains LF. Pass 0 to skip that check.
    pub fn lines(&mut self, bytes: usize, expected: usize) -> Result<bool, JsValue> {
        let before = self.hashes.len();
        let chunk = self.scratch.get(..bytes).unwrap_or_default();
        placement::hash_lines(chunk, &mut self.hashes).map_err(to_error)?;
        let complete = expected == 0 || self.hashes.len() - before == expected;
        if !complete {
            self.hashes.truncate(before);
        }
        Ok(complete)
    }

    /// Hashes the first `bytes` of the buffer as one id.
    pub fn id(&mut self, bytes: usize) {
        self.hashes.push(fnv1a_32(self.scratch.get(..bytes).unwrap_or_default()));
    }

    /// Returns the broker index of each id's coordinator.
    pub fn coordinators(mut self, brokers: Vec<String>, alive: Vec<String>) -> Vec<u32> {
        placement::coordinators_of_hashes(&mut self.hashes, &Brokers::from_ids(&brokers, &alive));
        self.hashes
    }
}

/// Hashed ids that are kept for repeated queries.
#[wasm_bindgen]
pub struct HashedIds {
    placement: Placement,
    coordinators: Vec<u32>,
}

#[wasm_bindgen]
impl HashedIds {
    /// Takes over the hashes of `hasher`.
    #[wasm_bindgen(constructor)]
    pub fn new(hasher: IdHasher) -> Result<Self, JsValue> {
        let no_brokers: [&str; 0] = [];
        let placement =
            Placement::of_hashes(hasher.hashes, &Brokers::from_ids(&no_brokers, &no_brokers));
        Ok(Self { placement: placement.map_err(to_error)?, coordinators: Vec::new() })
    }

    /// Returns the broker index of each id's coordinator.
    pub fn coordinators(&mut self, brokers: Vec<String>, alive: Vec<String>) -> Uint32Array {
        let brokers = Brokers::from_ids(&brokers, &alive);
        self.placement.fit(&brokers);
        self.placement.coordinators_into(&brokers, &mut self.coordinators);
        Uint32Array::from(self.coordinators.as_slice())
    }
}

/// The code of the error, and the number in its message.
fn to_error(error: PlacementError) -> JsValue {
    let (code, number) = match error {
        PlacementError::NotUtf8 { index } => ("placement-not-utf8", index),
        PlacementError::TooMany => ("placement-too-many", KEYS_MAX),
    };
    Array::of2(&code.into(), &number.into()).into()
}
