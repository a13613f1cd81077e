//! Infers the number of transaction slots, a broker setting that the volume does not store.

use std::num::NonZeroU32;

use orrery_input::volume::{SlotFile, Volume};
use orrery_model::base::hash::fnv1a_32;
use orrery_model::kaas::routing::TXN_SLOTS;

/// The value of `KAAS_TXN_NUM_SLOTS` that the checks use.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SlotCount {
    /// The given count, or one that explains the most entries.
    pub count: NonZeroU32,
    /// False if the volume has no transactions, or if several counts fit and the default does not.
    pub is_known: bool,
    /// Whether the user did not give the count.
    pub is_inferred: bool,
}

impl SlotCount {
    pub fn of(volume: &Volume, given: Option<NonZeroU32>) -> Self {
        let known = |count| Self { count, is_known: true, is_inferred: false };
        given.map_or_else(|| Self::infer(volume), known)
    }

    /// The slot files that brokers read.
    pub fn files(self, volume: &Volume) -> impl Iterator<Item = &SlotFile> {
        let files = volume.slots.iter();
        files.filter(move |file| file.slot < self.count.get())
    }

    /// Among the counts that explain the most entries, prefers those that include every slot file,
    /// then the default, then the largest.
    fn infer(volume: &Volume) -> Self {
        let entries = sample(volume);
        let highest = volume.slots.iter().map(|file| file.slot).max();
        let fit = |count: NonZeroU32| {
            let explained = entries.iter().filter(|(hash, slot)| *hash % count == *slot);
            (explained.count(), highest < Some(count.get()))
        };
        let mut best_fit = fit(TXN_SLOTS);
        let mut best = Self { count: TXN_SLOTS, is_known: best_fit.0 > 0, is_inferred: true };
        if best_fit == (entries.len(), true) {
            return best;
        }
        for count in (1..=INFERRED_MAX).filter_map(NonZeroU32::new) {
            let fit = fit(count);
            if fit > best_fit || (fit == best_fit && best.count != TXN_SLOTS) {
                best.is_known = fit > best_fit && fit.0 > 0;
                (best.count, best_fit) = (count, fit);
            }
        }
        best
    }
}

/// The hash and slot of transactional ids, taken evenly from all slot files.
fn sample(volume: &Volume) -> Vec<(u32, u32)> {
    let entries = volume.slots.iter().flat_map(|file| {
        let entries = file.content.loaded().into_iter().flat_map(|slot| &slot.entries);
        entries.map(|(id, _)| (fnv1a_32(id.as_bytes()), file.slot))
    });
    let step = entries.clone().count() / SAMPLE_MAX + 1;
    entries.step_by(step).collect()
}

/// The largest count that is tried.
const INFERRED_MAX: u32 = 4_096;
const SAMPLE_MAX: usize = 256;
