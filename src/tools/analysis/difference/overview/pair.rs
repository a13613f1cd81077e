//! Two snapshots of either system, and their order.

use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Tables};
use orrery_input::volume::Volume;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;

use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::topics::require_same_cluster;
use crate::evidence::changes::volumes::is_older;
use crate::evidence::clock::Clock;
use crate::keys;

#[derive(Clone, Copy)]
pub enum Copies<'a> {
    Volumes([&'a Volume; 2]),
    Tables([&'a Tables; 2]),
}

#[derive(Clone, Copy)]
pub struct Pair<'a> {
    pub copies: Copies<'a>,
    pub extras: [&'a Extras; 2],
}

impl Pair<'_> {
    /// Whether the inputs are two parts of one set of tables. Two separate snapshots would overlap in what they describe.
    #[must_use]
    pub fn is_one_set(self) -> bool {
        let Copies::Tables(both @ [one, other]) = self.copies else {
            return false;
        };
        let has_rows = |group: &Group| !group.offsets.is_empty();
        let mut described = one.groups.iter().filter(|(_, group)| has_rows(group));
        !(described.any(|(id, _)| other.groups.get(id).is_some_and(has_rows))
            || both.iter().all(|tables| tables.offsets_topic.is_some())
            || self.extras.iter().all(|extras| extras.time.is_some()))
    }

    /// Whether the snapshots have a group in common, and nothing shows them to be of two clusters.
    #[must_use]
    pub fn is_of_one_cluster(self) -> bool {
        let [old, new] = self.extras;
        old.require_same_release(new).is_ok()
            && match self.copies {
                Copies::Volumes([one, other]) => {
                    one.groups.iter().any(|file| other.file_of(&file.group_id).is_some())
                }
                Copies::Tables(both @ [one, other]) => {
                    one.groups.keys().any(|id| other.groups.contains_key(id))
                        && !self.is_one_set()
                        && require_same_cluster(both, self.extras).is_ok()
                }
            }
    }

    /// Whether the second snapshot seems older. Without times, log end offsets suggest that, unless a topic was created again.
    #[must_use]
    pub fn seems_reversed(self) -> bool {
        match (self.is_reversed(), self.copies) {
            (None, Copies::Tables(pair)) => TableChanges::of(pair, None, |_| ()).0.reversed,
            (known, _) => known == Some(true),
        }
    }

    /// `None` if the snapshots do not prove their order.
    pub(super) fn is_reversed(self) -> Option<bool> {
        let times = self.extras.map(|extras| extras.time.map(WallTime::unix_ms));
        let [backwards, forwards] = match (times, self.copies) {
            ([Some(one), Some(other)], _) => [other < one, one < other],
            // A snapshot that has only offsets files is taken for a backup, and so for the older copy.
            (_, Copies::Volumes([one, other])) => [(other, one), (one, other)].map(|(old, new)| {
                is_older(old, new) || old.is_offsets_only() && !new.is_offsets_only()
            }),
            (_, Copies::Tables([one, other])) => {
                let (one, other) = (time_ms(one)?, time_ms(other)?);
                [other < one, one < other]
            }
        };
        (backwards != forwards).then_some(backwards)
    }

    /// When each snapshot was taken or, failing that, last written to.
    pub(super) fn times(self, now: Option<WallTime>) -> [Message; 2] {
        let (kind, [first, second]) = match self.copies {
            Copies::Volumes(pair) => {
                ("written", pair.map(|volume| Clock::of(volume, None).snapshot_ms))
            }
            Copies::Tables(pair) => ("taken", pair.map(time_ms)),
        };
        let [then, copied] = self.extras.map(|extras| extras.time);
        [(then, first), (now.or(copied), second)].map(|(taken, shown)| {
            let ms = taken.map(WallTime::unix_ms).or(shown);
            let Some(Ok(at)) = ms.map(|ms| time::UtcDateTime::from_unix_timestamp(ms / 1_000))
            else {
                return keys::COPIES_NO_TIME.into();
            };
            let (day, (hour, minute, second)) = (at.date(), at.as_hms());
            Message::new(keys::COPIES_TIME)
                .with("kind", taken.map_or(kind, |_| "taken"))
                .with("time", format!("{day} {hour:02}:{minute:02}:{second:02}"))
        })
    }
}

fn time_ms(tables: &Tables) -> Option<i64> {
    let groups = tables.groups.values();
    groups.filter_map(|group| group.time_ms).max()
}
