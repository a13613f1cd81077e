//! The rows of a sequence diagram.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_model::protocol::api::ApiKey;
use orrery_scenario::Playback;

use super::{Exchange, Traffic};

/// One row. Unless stated otherwise, it holds an index into [`Traffic::exchanges`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SequenceRow {
    /// A request.
    Request(usize),
    /// Its response.
    Response(usize),
    /// A request with its immediate response.
    RoundTrip(usize),
    /// A request that has no response yet.
    Pending(usize),
    /// The event with this index.
    Note(usize),
    /// The successful periodic requests and the retries between two other rows.
    Routine {
        /// The number of heartbeats that changed nothing.
        heartbeats: usize,
        /// The number of OffsetCommit requests.
        commits: usize,
        /// The number of other requests that a consumer repeated with the same result.
        retries: usize,
    },
}

impl SequenceRow {
    /// The index of the row's exchange.
    #[must_use]
    pub const fn exchange(self) -> Option<usize> {
        match self {
            Self::Request(index)
            | Self::Response(index)
            | Self::RoundTrip(index)
            | Self::Pending(index) => Some(index),
            Self::Note(_) | Self::Routine { .. } => None,
        }
    }
}

impl Traffic {
    /// The rows and their times up to a position at time `now`, for one group or for all.
    #[must_use]
    pub fn sequence(
        &self,
        playback: &Playback,
        group: Option<&str>,
        frames: u32,
        now: Millis,
    ) -> Vec<(Millis, SequenceRow)> {
        let concerns = |groups: &[Arc<str>]| {
            group.is_none_or(|id| groups.is_empty() || groups.iter().any(|group| **group == *id))
        };
        let shows = |exchange: &Exchange| {
            concerns(&exchange.groups) && (exchange.is_real || !exchange.is_folded())
        };
        let mut routine =
            self.routine.iter().filter(|(.., groups)| concerns(groups.as_slice())).peekable();
        let mut rows = Vec::new();
        for entry in self.entries.iter().take_while(|entry| entry.frames <= frames) {
            let is_shown = match entry.row {
                SequenceRow::Note(event) => {
                    !rows.is_empty()
                        && playback
                            .events()
                            .get(event)
                            .is_some_and(|event| concerns(event.group.as_slice()))
                }
                row => {
                    row.exchange().and_then(|index| self.exchanges.get(index)).is_some_and(shows)
                }
            };
            if is_shown {
                while let Some((at, api, _)) = routine.next_if(|(at, ..)| *at < entry.at) {
                    append(&mut rows, *at, periodic(Some(*api)));
                }
                append(&mut rows, entry.at, entry.row);
            }
        }
        for (at, api, _) in routine.take_while(|(at, ..)| *at <= now) {
            append(&mut rows, *at, periodic(Some(*api)));
        }
        for (index, exchange) in
            self.exchanges.iter().enumerate().take_while(|(_, exchange)| exchange.frames <= frames)
        {
            if shows(exchange) && exchange.reply.as_ref().is_none_or(|reply| reply.frames > frames)
            {
                rows.push((now, SequenceRow::Pending(index)));
            }
        }
        self.fold_retries(rows)
    }

    /// A consumer retries every 100 ms while it has no coordinator. Only its first attempt stays.
    fn fold_retries(&self, rows: Vec<(Millis, SequenceRow)>) -> Vec<(Millis, SequenceRow)> {
        let mut results = BTreeMap::new();
        let mut folded = Vec::new();
        for (at, mut row) in rows {
            match (row, row.exchange().and_then(|index| self.exchanges.get(index))) {
                (SequenceRow::RoundTrip(_), Some(exchange)) if exchange.is_folded() => {
                    row = periodic(exchange.api)
                }
                // Real consumers often share a client id, so their other requests only look like retries.
                (SequenceRow::RoundTrip(_), Some(exchange))
                    if exchange.step.is_none()
                        || (exchange.is_real && exchange.api == Some(ApiKey::FindCoordinator)) =>
                {
                    let result = exchange.reply.as_ref().map(|reply| &reply.summary);
                    if results.insert((&exchange.client, &exchange.broker, exchange.api), result)
                        == Some(result)
                    {
                        row = SequenceRow::Routine { heartbeats: 0, commits: 0, retries: 1 };
                    }
                }
                (SequenceRow::Note(_), _) => results.clear(),
                _ => {}
            }
            append(&mut folded, at, row);
        }
        folded
    }
}

fn append(rows: &mut Vec<(Millis, SequenceRow)>, at: Millis, row: SequenceRow) {
    match (rows.last_mut(), row) {
        (Some(last), SequenceRow::Response(index))
            if *last == (at, SequenceRow::Request(index)) =>
        {
            last.1 = SequenceRow::RoundTrip(index)
        }
        (
            Some((_, SequenceRow::Routine { heartbeats, commits, retries })),
            SequenceRow::Routine {
                heartbeats: more_heartbeats,
                commits: more_commits,
                retries: more_retries,
            },
        ) => {
            *heartbeats += more_heartbeats;
            *commits += more_commits;
            *retries += more_retries;
        }
        _ => rows.push((at, row)),
    }
}

fn periodic(api: Option<ApiKey>) -> SequenceRow {
    SequenceRow::Routine {
        heartbeats: api.is_some_and(ApiKey::is_heartbeat).into(),
        commits: (api == Some(ApiKey::OffsetCommit)).into(),
        retries: 0,
    }
}
