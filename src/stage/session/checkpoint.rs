//! The state of a lab's simulation, from which a page can follow it without the earlier inputs.

use std::io::Read as _;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use borsh::{BorshDeserialize, BorshSerialize};
use flate2::Compression;
use flate2::bufread::{DeflateDecoder, DeflateEncoder};
use orrery_model::sim::Simulation;
use orrery_scenario::Context;

/// Its form is not stable: a lab passes it only to the page that it serves.
#[derive(Clone, BorshSerialize, BorshDeserialize)]
pub struct Checkpoint {
    /// The number of inputs before it.
    pub inputs: u64,
    pub context: Context,
    pub simulation: Simulation,
}

impl Checkpoint {
    pub fn to_text(&self) -> Option<String> {
        let (plain, mut packed) = (borsh::to_vec(self).ok()?, Vec::new());
        DeflateEncoder::new(plain.as_slice(), Compression::fast()).read_to_end(&mut packed).ok()?;
        Some(BASE64_STANDARD.encode(packed))
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let (packed, mut plain) = (BASE64_STANDARD.decode(text).ok()?, Vec::new());
        DeflateDecoder::new(packed.as_slice()).read_to_end(&mut plain).ok()?;
        borsh::from_slice(&plain).ok()
    }
}
