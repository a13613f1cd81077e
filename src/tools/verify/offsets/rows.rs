//! Turns the moments of an order of events into the rows of a [`Sequence`].

use orrery_model::base::collect::Collect;
use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::design::Rules;
use orrery_scenario::RunError;

use super::event::{BROKERS, Event, FIRST_OFFSET, GROUP};
use super::play::{Moment, Order, Player, drops_own, last_loss};
use super::state::{Offsets, index_of};
use crate::keys;
use crate::sequence::{
    Arrow, Cell, Emphasis, Lane, LaneKind, Row, Run, Sequence, design_name, offset_text,
};

/// Fewer rows than this are clearer than a sentence about them.
const EARLIER_ROWS_MIN: usize = 3;

/// What a figure calls the group and the two brokers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Names {
    pub group: String,
    /// The group's first coordinator, and the broker to which it moves.
    pub brokers: [String; 2],
    /// What has brought the group to the first of them.
    pub arrival: Option<Message>,
    /// The sentences that take the place of those about a pin, in order.
    pub moves: Vec<Message>,
}

impl Default for Names {
    fn default() -> Self {
        Self {
            group: GROUP.to_owned(),
            brokers: BROKERS.map(str::to_owned),
            arrival: None,
            moves: Vec::new(),
        }
    }
}

impl Names {
    fn broker<'a>(&'a self, id: &'a str) -> &'a str {
        let name = index_of(id).and_then(|index| self.brokers.get(index));
        name.map_or(id, String::as_str)
    }
}

/// What all runs of one order share.
#[derive(Clone)]
struct Outline<'a> {
    names: &'a Names,
    events: &'a [Event],
    /// The events of each row after the first. The loads of an assignment share the row of its cause.
    rows: Vec<Range<usize>>,
    /// The indexes of the brokers that receive a request.
    brokers: Vec<usize>,
    /// Whether the last event has a second row for its write.
    has_last_write: bool,
}

impl Order {
    /// The events under a baseline, and under this design if it is another.
    ///
    /// # Errors
    /// None in practice, because every event of an order can happen under every design.
    pub fn beside(
        &self,
        baseline: Rules,
        design: Rules,
        names: &Names,
    ) -> Result<Sequence, RunError> {
        let mut designs = vec![baseline, design];
        designs.dedup();
        let played = designs.iter().map(|design| Player::new(*design)?.play(self));
        let played = played.collect::<Result<Vec<_>, _>>()?;
        let outline = Outline::of(&self.events, &played, names);
        let whole = outline.sequence(outline.start_sentence(), &designs, &played);
        Ok(match outline.since_parting(&played) {
            Some((later, start)) => Sequence {
                whole: Some(Box::new(whole)),
                ..later.sequence(start, &designs, &played)
            },
            None => whole,
        })
    }
}

impl<'a> Outline<'a> {
    fn of(events: &'a [Event], played: &[Vec<Moment>], names: &'a Names) -> Self {
        let mut rows = Vec::<Range<usize>>::new();
        for (index, event) in events.iter().enumerate() {
            let is_load = matches!(event, Event::Read(_) | Event::Forget(_));
            let is_change = |row: &&mut Range<usize>| {
                events.get(row.start).is_some_and(|first| !is_request(first))
            };
            match rows.last_mut().filter(is_change) {
                Some(row) if is_load => row.end += 1,
                _ => rows.push(index..index + 1),
            }
        }
        let writes = |moments: &Vec<Moment>| matches!(moments[..], [.., before, after] if before.stored != after.stored);
        let is_commit = matches!(
            events.last(),
            Some(Event::Commit { .. } | Event::Stage { .. } | Event::EndTxn(_))
        );
        Self {
            names,
            events,
            rows,
            brokers: asked(events),
            has_last_write: is_commit && played.iter().any(writes),
        }
    }

    fn sequence(&self, start: Message, designs: &[Rules], played: &[Vec<Moment>]) -> Sequence {
        let runs = designs.iter().zip(played);
        Sequence {
            lanes: self.lanes(),
            sentences: self.sentences(start, designs, played),
            runs: runs.map(|(design, moments)| self.run(*design, moments)).collect(),
            whole: None,
        }
    }

    /// The rows from the last state that all runs share, and how that came about. One sentence can tell that only for
    /// a broker with stale memory. A user's own moves are always told.
    fn since_parting(&self, played: &[Vec<Moment>]) -> Option<(Self, Message)> {
        let (first, broker) = (played.first()?, index_of(self.events.last()?.broker())?);
        let state = |moments: &[Moment], at: usize| {
            moments.get(at).map(|own| (own.memory.get(broker).copied(), own.stored, own.is_refused))
        };
        let differs = |row: &Range<usize>| {
            played.iter().any(|own| state(own, row.end) != state(first, row.end))
        };
        let parting = self.rows.iter().position(differs).unwrap_or(self.rows.len() - 1);
        let (earlier, rows) = self.rows.split_at(parting);
        let last = earlier
            .last()
            .filter(|_| parting >= EARLIER_ROWS_MIN && self.names.moves.is_empty())?;
        let (before, shared, other) = (first.get(last.start)?, first.get(last.end)?, 1 - broker);
        let mut offsets = (*shared.memory.get(broker)?)??.into_iter().zip(shared.stored);
        let (cached, stored) = offsets.find(|(cached, stored)| cached < stored)?;
        let is_behind = |index: usize| shared.is_behind.get(index) == Some(&true);
        let key = match shared.coordinator == Some(broker) {
            false if is_behind(broker) => keys::SEQUENCE_SINCE_OWN_LAG,
            true if before.coordinator != Some(broker)
                && before.is_behind.get(broker) == Some(&true) =>
            {
                keys::SEQUENCE_SINCE_MISSED
            }
            true if before.coordinator != Some(broker) => keys::SEQUENCE_SINCE_RETURN,
            true if is_behind(other) => keys::SEQUENCE_SINCE_OTHER_LAG,
            _ => return None,
        };
        let start = Message::new(key)
            .with("group", self.names.group.as_str())
            .with("broker", self.names.brokers.get(broker)?.as_str())
            .with("other", self.names.brokers.get(other)?.as_str())
            .with("cached", offset_text(cached))
            .with("stored", offset_text(stored));
        let brokers = asked(self.events.get(last.end..)?);
        Some((Self { rows: rows.to_vec(), brokers, ..self.clone() }, start))
    }

    fn lanes(&self) -> Vec<Lane> {
        let memory = |broker| {
            (
                LaneKind::Memory,
                Message::new(keys::SEQUENCE_MEMORY).with("broker", self.names.broker(broker)),
            )
        };
        let brokers = self.brokers.iter().filter_map(|index| BROKERS.get(*index).copied());
        let file = (
            LaneKind::File,
            Message::new(keys::SEQUENCE_FILE).with("group", self.names.group.as_str()),
        );
        let all = brokers.map(memory).chain([file]);
        all.map(|(kind, title)| Lane { kind, title }).collect()
    }

    const fn file_lane(&self) -> usize {
        self.brokers.len()
    }

    fn start_sentence(&self) -> Message {
        let start = Message::new(keys::SEQUENCE_START)
            .with("group", self.names.group.as_str())
            .with("offset", FIRST_OFFSET.to_string());
        self.names.arrival.iter().fold(start, |start, arrival| {
            let text = Message::new(keys::SEQUENCE_AFTER).with("event", vec![arrival.clone()]);
            text.with("rest", vec![start])
        })
    }

    fn sentences(&self, start: Message, designs: &[Rules], played: &[Vec<Moment>]) -> Vec<Message> {
        let mut moves = self.names.moves.iter();
        let events = self.rows.iter().filter_map(|row| {
            if let Some(Event::Pin(_)) = self.events.get(row.start)
                && let Some(own) = moves.next()
            {
                return Some(own.clone());
            }
            let ends = played
                .iter()
                .filter_map(|moments| moments.get(row.start).zip(moments.get(row.end)));
            let ends = Vec::from_iter(ends);
            let text = sentence(self.events.get(row.start)?, &ends, self.names);
            let readers = designs.iter().zip(&ends).filter(|(_, (_, after))| after.has_read);
            Some(match Vec::from_iter(readers).as_slice() {
                [(design, _)] if designs.len() > 1 && row.end == self.events.len() => {
                    Message::new(keys::SEQUENCE_ONLY_READS)
                        .with("event", vec![text])
                        .with("design", vec![design_name(**design)])
                }
                _ => text,
            })
        });
        let last = self.events.last().filter(|_| self.has_last_write);
        let write = last.map(|last| {
            Message::new(keys::SEQUENCE_LAST_WRITE).with("broker", self.names.broker(last.broker()))
        });
        [start].into_iter().chain(events).chain(write).collect()
    }

    fn run(&self, design: Rules, moments: &[Moment]) -> Run {
        let at = |index: usize| moments.get(index).copied().unwrap_or_default();
        let mut rows = vec![self.start(at(self.rows.first().map_or(0, |row| row.start)))];
        for row in &self.rows {
            let (before, after, is_last) =
                (at(row.start), at(row.end), row.end == self.events.len());
            let Some(event) = self.events.get(row.start) else {
                continue;
            };
            let mut own = self.memory_row(event, before, after);
            if is_last && self.has_last_write {
                let writer = self.lane_of(event).filter(|_| before.stored != after.stored);
                let cells = Vec::from_iter(
                    own.cells.iter().filter(|(lane, _)| Some(*lane) == writer).cloned(),
                );
                rows.push(std::mem::replace(&mut own, Row { cells, ..Row::default() }));
            }
            self.add_file(&mut own, event, (before, after), is_last);
            rows.push(own);
        }
        let last = at(self.events.len());
        Run {
            design,
            rows,
            result: result(self.events.last(), moments),
            is_broken: last.due.is_some(),
        }
    }

    fn start(&self, moment: Moment) -> Row {
        let cached = self.broker_lanes().filter_map(|(lane, broker)| {
            let [first, second] = (*moment.memory.get(broker)?)??;
            let pairs = [(first, moment.stored[0]), (second, moment.stored[1])];
            let offsets = pairs.map(|(own, stored)| {
                (own, if own < stored { Emphasis::Stale } else { Emphasis::None })
            });
            Some((lane, Cell::Offsets(offsets)))
        });
        Row { cells: cached.chain([self.file_cell(moment)]).collect(), ..Row::default() }
    }

    fn file_cell(&self, moment: Moment) -> (usize, Cell) {
        (self.file_lane(), Cell::Offsets(moment.stored.map(|offset| (offset, Emphasis::None))))
    }

    /// Each broker's lane, and its index.
    fn broker_lanes(&self) -> impl Iterator<Item = (usize, usize)> {
        self.brokers.iter().copied().enumerate()
    }

    fn lane_of(&self, event: &Event) -> Option<usize> {
        let own = self.broker_lanes().find(|(_, broker)| index_of(event.broker()) == Some(*broker));
        own.map(|(lane, _)| lane)
    }

    /// The read, and the memory of each broker that changes, is asked or takes the group over.
    fn memory_row(&self, event: &Event, before: Moment, after: Moment) -> Row {
        let (mut row, asked) = (Row::default(), self.lane_of(event).filter(|_| is_request(event)));
        for (lane, broker) in self.broker_lanes() {
            let [old, new] =
                [before, after].map(|moment| moment.memory.get(broker).copied().flatten());
            let is_asked = asked == Some(lane);
            let takes_over =
                after.coordinator == Some(broker) && before.coordinator != Some(broker);
            if old == new && !is_asked && !takes_over {
                continue;
            }
            let emphasis = |partition: usize| {
                let own = |offsets: Offsets| offsets.get(partition).copied().flatten();
                let (was, is, stored) =
                    (old.flatten().and_then(own), new.flatten().and_then(own), own(before.stored));
                let emphasis = match is {
                    Some(_) if is > stored && is != was => Emphasis::New,
                    Some(_) if is < stored => Emphasis::Stale,
                    Some(_) if after.has_read && is != was => Emphasis::Kept,
                    _ => Emphasis::None,
                };
                (is, emphasis)
            };
            row.cells.push(match new {
                None => (lane, Cell::Down),
                Some(None) => (lane, Cell::Empty),
                Some(Some(_)) => (lane, Cell::Offsets([0, 1].map(emphasis))),
            });
        }
        row.refusal = asked.filter(|_| after.is_refused);
        if let Some(lane) = asked.filter(|_| after.has_read) {
            row.arrows.push(access(self.file_lane(), lane, keys::SEQUENCE_READ.into()));
            row.cells.push(self.file_cell(before));
        }
        row
    }

    /// The write, and the file if it changes. The last row always has the file.
    fn add_file(
        &self,
        row: &mut Row,
        event: &Event,
        (before, after): (Moment, Moment),
        is_last: bool,
    ) {
        let is_written = before.stored != after.stored;
        if let Some(lane) = self.lane_of(event).filter(|_| is_written) {
            let label = match event {
                Event::Delete { .. } => keys::SEQUENCE_DELETE,
                _ => keys::SEQUENCE_WRITE,
            };
            row.arrows.push(access(lane, self.file_lane(), label.into()));
        }
        let emphasis = |partition: usize| {
            let own = |offsets: Offsets| offsets.get(partition).copied().flatten();
            let is = own(after.stored);
            let emphasis = match after.due {
                Some(due) if is != own(due) => Emphasis::Wrong,
                None if is_last && is.is_some() && is == own(before.stored) => Emphasis::Kept,
                _ => Emphasis::None,
            };
            (is, emphasis)
        };
        if is_written || is_last {
            row.cells.retain(|(lane, _)| *lane != self.file_lane());
            row.cells.push((self.file_lane(), Cell::Offsets([0, 1].map(emphasis))));
        }
    }
}

const fn access(from: usize, to: usize, label: Message) -> Arrow {
    Arrow { from, to, label }
}

/// Whether a client sends it.
const fn is_request(event: &Event) -> bool {
    !matches!(
        event,
        Event::Kill { .. } | Event::Restart(_) | Event::Pin(_) | Event::Read(_) | Event::Forget(_)
    )
}

/// The indexes of the brokers that receive a request.
fn asked(events: &[Event]) -> Vec<usize> {
    let requests = events.iter().filter(|event| is_request(event));
    Vec::from_iter(requests.filter_map(|event| index_of(event.broker())).into_set())
}

/// `ends` has the moments before and after the row in each run. The sentence says only what holds in all of them.
fn sentence(event: &Event, ends: &[(&Moment, &Moment)], names: &Names) -> Message {
    let of = |key| {
        Message::new(key)
            .with("broker", names.broker(event.broker()))
            .with("group", names.group.as_str())
    };
    let cause = match *event {
        Event::Kill { .. } => of(keys::SEQUENCE_KILL),
        Event::Restart(_) => of(keys::SEQUENCE_RESTART),
        Event::Pin(_) => of(keys::SEQUENCE_PIN),
        Event::Read(_) | Event::Forget(_) => of(keys::SEQUENCE_LOAD),
        Event::Join(_) => return of(keys::SEQUENCE_JOIN),
        Event::Fetch(_) => return of(keys::SEQUENCE_FETCH),
        Event::EndTxn(_) => return of(keys::SEQUENCE_END_TXN),
        Event::Delete { .. } => return of(keys::SEQUENCE_DELETE_GROUP),
        Event::Stage { offset, .. } => {
            return of(keys::SEQUENCE_STAGE).with("offset", offset.to_string());
        }
        Event::Commit { partition, offset, ref by, .. } => {
            return of(keys::SEQUENCE_COMMIT)
                .with("sender", by.name())
                .with("partition", u64_of(partition))
                .with("offset", offset.to_string());
        }
    };
    let broker_where = |holds: &dyn Fn(usize, &Moment, &Moment) -> bool| {
        let mut brokers = BROKERS.into_iter().enumerate();
        let found = brokers
            .find(|(index, _)| ends.iter().all(|(before, after)| holds(*index, before, after)));
        found.map(|(_, id)| id)
    };
    let moved = broker_where(&|index, before, after| {
        after.coordinator == Some(index) && before.coordinator != Some(index)
    });
    let behind = broker_where(&|index, _, after| after.is_behind.get(index) == Some(&true));
    let moved = moved.filter(|_| !matches!(event, Event::Pin(_)));
    let stale = broker_where(&|index, _, after| {
        let cached = after.memory.get(index).copied().flatten().flatten();
        cached.is_some_and(|cached| cached != after.stored)
    });
    let additions = [
        (keys::SEQUENCE_MOVES, moved),
        (keys::SEQUENCE_STALE, moved.filter(|_| moved == stale)),
        (keys::SEQUENCE_LAGS, behind),
    ];
    additions.into_iter().fold(cause, |text, (key, broker)| match broker {
        Some(broker) => Message::new(key)
            .with("event", vec![text])
            .with("group", names.group.as_str())
            .with("broker", names.broker(broker)),
        None => text,
    })
}

fn result(last: Option<&Event>, moments: &[Moment]) -> Message {
    let end = moments.last().copied().unwrap_or_default();
    let Some(due) = end.due else {
        return Message::new(match last {
            _ if end.is_refused => keys::SEQUENCE_REFUSED_AND_KEPT,
            Some(Event::Fetch(_)) => keys::SEQUENCE_FETCHED,
            Some(Event::Delete { .. }) => keys::SEQUENCE_DELETED,
            _ => keys::SEQUENCE_KEPT,
        });
    };
    let (key, found) = match last {
        Some(Event::Fetch(broker)) => {
            let cached = index_of(broker).and_then(|index| (*end.memory.get(index)?)?);
            (keys::SEQUENCE_WRONG_RESPONSE, cached.unwrap_or_default())
        }
        _ => (keys::SEQUENCE_WRONG_FILE, end.stored),
    };
    let loss = last_loss(moments);
    let mut pairs = due.into_iter().zip(found).enumerate();
    let wrong = pairs.rfind(|(partition, (due, found))| {
        due != found && loss.is_none_or(|(own, _)| own == *partition)
    });
    let (partition, (due, found)) = wrong.unwrap_or_default();
    let key = match loss {
        Some((_, Loss::Erased)) => keys::SEQUENCE_ERASED,
        Some((_, Loss::Rewound)) => keys::SEQUENCE_REWOUND,
        None if matches!(last, Some(Event::EndTxn(_))) && drops_own(moments) => {
            keys::SEQUENCE_DROPPED
        }
        None => key,
    };
    Message::new(key)
        .with("partition", u64_of(partition))
        .with("due", offset_text(due))
        .with("found", offset_text(found))
}
