//! The answer about the changes of coordinator between two states of kaas.

use orrery_measure::answer::{Answer, Side, Tone, Worse};
use orrery_measure::plan::causes::causes;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use crate::evidence::changes::volumes::LazyDiff;
use crate::keys;
use crate::redact::Redaction;

/// With more moves than this, the answer gives no causes, because each move would have to be built.
const EXPLAINED_MOVES_MAX: usize = 50_000;

pub(super) struct Movement {
    pub moved: u32,
    /// The groups that were compared.
    pub groups: u32,
    /// Whether a group exists in only one state.
    has_others: bool,
    /// Whether a snapshot lacks something.
    pub is_partial: bool,
    /// The groups without a running coordinator, before and after.
    pub unserved: [u32; 2],
    /// The causes of the moves, the most frequent first.
    pub causes: Vec<Message>,
}

impl Movement {
    pub fn of_volumes(diff: &LazyDiff, redaction: Option<&Redaction>) -> Self {
        let (groups, mut ids) = diff.without_created_and_deleted();
        let moved = u32_of(ids.len());
        if ids.len() > EXPLAINED_MOVES_MAX {
            ids.clear();
        }
        let moves = ids.into_iter().filter_map(|id| {
            let mut moved = diff.move_of(id)?;
            if let Some(redaction) = redaction {
                redaction.moves(std::slice::from_mut(&mut moved));
            }
            Some(moved)
        });
        Self {
            moved,
            groups,
            has_others: !diff.only_before.is_empty() || !diff.only_after.is_empty(),
            is_partial: !diff.gaps.is_empty(),
            unserved: if diff.is_offsets_only { [0, 0] } else { diff.unserved },
            causes: causes(moves),
        }
    }

    pub fn has_outage(&self) -> bool {
        let [before, after] = self.unserved;
        after > before
    }

    pub fn answer(&self) -> Answer {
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
            worse: self.has_outage().then_some(Worse::Side(Side::After)),
            reason: causes.next(),
            notes: causes.collect(),
            ..Answer::new(tone, conclusion)
        }
    }
}
