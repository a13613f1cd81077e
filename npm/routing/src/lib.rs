//! The module of `kaas-orrery/routing`. It formats no message, because the catalogues would be most of its size.

mod bulk;

use orrery_model::base::hash;
use orrery_model::kaas::routing::Brokers;
use orrery_results::simulation::Route;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

/// FNV-1a, 32 bits, over the UTF-8 bytes of the key.
#[wasm_bindgen]
#[must_use]
pub fn fnv1a32(key: &str) -> u32 {
    hash::fnv1a_32(key.as_bytes())
}

/// Java's `String.hashCode`.
#[wasm_bindgen(js_name = javaHashCode)]
#[must_use]
pub fn java_hash_code(text: &str) -> i32 {
    hash::java_hash_code(text)
}

/// Kafka's partition of `__consumer_offsets` for a group; `partitions` is at least 1.
#[wasm_bindgen(js_name = partitionFor)]
#[must_use]
pub fn partition_for(group: &str, partitions: u32) -> Option<u32> {
    Some(orrery_model::kaas::routing::partition_for(group, partitions.try_into().ok()?))
}

/// Returns a key's coordinator by hash, with the intermediate values.
#[wasm_bindgen(js_name = coordinatorFor)]
pub fn coordinator_for(
    key: &str,
    brokers: Vec<String>,
    alive: Vec<String>,
) -> Result<JsValue, JsValue> {
    let brokers = Brokers::from_ids(&brokers, &alive);
    let route = brokers.route(key);
    let route = Route {
        coordinator: route.coordinator.and_then(|index| brokers.id(index)).map(str::to_owned),
        hash: route.hash,
        slot: route.slot,
        preferred: route.preferred.and_then(|index| brokers.id(index)).map(str::to_owned),
        alternate_index: route.alternate,
    };
    Ok(route.serialize(&Serializer::json_compatible())?)
}
