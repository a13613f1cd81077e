//! The answer to what differs between two states: lost offsets first, then lag or moves.
//!
//! An answer is made from what it is given, so redacted input gives a redacted answer.

mod advice;
pub(crate) mod changes;
pub(crate) mod meaning;
mod tables;
mod volumes;

use orrery_model::base::messages::Message;

pub use self::advice::sides::of_sides;
pub use self::changes::offsets::{OffsetChange, OffsetDiff};
pub use self::meaning::judgement::Judgement;
pub use self::meaning::worse::{Problem, Status};
pub use self::tables::ComparedTables;
pub use self::volumes::ComparedVolumes;
use crate::answer::{Answer, Tone, value};
use crate::ignore::Ignore;
use crate::keys;
use crate::tables::TrendConditions;
use crate::volume::diff::DiffGaps;

/// How two copies are compared.
#[derive(Clone, Debug, Default)]
pub struct Request {
    pub conditions: Option<TrendConditions>,
    /// It is empty if the result is redacted.
    pub ignore: Ignore,
    pub is_redacted: bool,
}

/// The changes of coordinator between two states of kaas.
struct Movement {
    moved: u32,
    /// The groups that were compared.
    groups: u32,
    /// Whether a group exists in only one state.
    has_others: bool,
    /// Whether a copy lacks something.
    is_partial: bool,
    /// The groups without a running coordinator, before and after.
    unserved: [u32; 2],
    /// The most frequent first.
    causes: Vec<Message>,
}

impl Movement {
    fn has_outage(&self) -> bool {
        let [before, after] = self.unserved;
        after > before
    }

    fn answer(&self) -> Answer {
        let [_, unserved] = self.unserved;
        let (tone, key) = match self.groups {
            _ if self.has_outage() => (Tone::Error, keys::DIFF_ANSWER_UNSERVED),
            0 if self.is_partial => (Tone::Warning, keys::DIFF_ANSWER_NONE_KNOWN),
            _ if self.is_partial => (Tone::Warning, keys::DIFF_ANSWER_PARTIAL),
            0 => (Tone::Neutral, keys::DIFF_ANSWER_NONE_COMMON),
            _ if self.has_others => (Tone::Neutral, keys::DIFF_ANSWER_COMMON),
            _ => (Tone::Neutral, keys::DIFF_ANSWER_MOVED),
        };
        let conclusion = Message::new(key)
            .with("count", unserved)
            .with("moved", self.moved)
            .with("groups", self.groups);
        let mut causes = self.causes.iter().cloned();
        Answer {
            reason: causes.next(),
            notes: causes.collect(),
            ..Answer::new(tone, conclusion)
        }
    }
}

fn share(count: u32, total: u32) -> Message {
    match total {
        0 => value::unknown(),
        _ => Message::new(keys::DIFF_SHARE)
            .with("count", count)
            .with("total", total),
    }
}

/// Says which copy lacks what. A gap of both is stated once.
fn gaps(DiffGaps { before, after }: &DiffGaps) -> Vec<Message> {
    let gap = |which: &str, gap: &Message| {
        Message::new(keys::DIFF_GAP)
            .with("which", which)
            .with("rest", vec![gap.clone()])
    };
    let first = before.iter().map(|own| match after.contains(own) {
        true => gap("both", own),
        false => gap("before", own),
    });
    let second = after.iter().filter(|own| !before.contains(own));
    first.chain(second.map(|own| gap("after", own))).collect()
}
