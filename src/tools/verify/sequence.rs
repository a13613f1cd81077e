//! An order of events as a figure shows it: a lane for each broker that acts and one for the file, and a row for each event.

use orrery_model::base::messages::Message;
use orrery_model::protocol::design::Rules;
use orrery_scenario::variant_name;

use crate::keys;

/// The same events under one or two designs.
#[derive(Clone, Debug, PartialEq)]
pub struct Sequence {
    pub lanes: Vec<Lane>,
    /// What happens in each row.
    pub sentences: Vec<Message>,
    pub runs: Vec<Run>,
    /// All events, if the first sentence stands for the earlier ones.
    pub whole: Option<Box<Self>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    pub kind: LaneKind,
    pub title: Message,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneKind {
    /// The offsets that a broker has cached.
    Memory,
    /// The stored offsets.
    File,
    /// Its cells are words.
    State,
}

/// The events under one design.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    pub design: Rules,
    /// One for each sentence.
    pub rows: Vec<Row>,
    pub result: Message,
    pub is_broken: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    /// Each with the index of its lane. A lane has a cell where it changes or takes part.
    pub cells: Vec<(usize, Cell)>,
    pub arrows: Vec<Arrow>,
    /// The lane of the broker that refuses the request.
    pub refusal: Option<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    /// One for each partition.
    Offsets([(Option<i64>, Emphasis); 2]),
    /// The broker has cached nothing.
    Empty,
    Down,
    /// One or two lines.
    Words(Vec<Message>, Emphasis),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    None,
    /// The event has set it.
    New,
    /// It was read from the file, or has survived the last event.
    Kept,
    /// The file has a newer value.
    Stale,
    /// It breaks the guarantee.
    Wrong,
}

/// A read or a write, between the lanes with these indexes.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub from: usize,
    pub to: usize,
    pub label: Message,
}

/// The name of a design above its column: kaas, its only change, or "Your design".
#[must_use]
pub fn design_name(design: Rules) -> Message {
    match Vec::from_iter(design.changes()).as_slice() {
        [] => Message::new(keys::SEQUENCE_KAAS).with("version", design.version.as_str()),
        [(rule, variant)] => variant_name(rule, variant),
        _ => keys::SEQUENCE_OWN_DESIGN.into(),
    }
}

/// The same for the design that the user has chosen, which says so.
#[must_use]
pub fn chosen_name(design: Rules) -> Message {
    match design.changes().count() {
        1 => Message::new(keys::SITUATION_CHOSEN).with("name", vec![design_name(design)]),
        _ => design_name(design),
    }
}

/// The argument of a message for an offset that may be missing.
pub(crate) fn offset_text(offset: Option<i64>) -> String {
    offset.map_or("none".to_owned(), |own| own.to_string())
}

impl Sequence {
    /// A row in sentences, for readers who do not see the figure.
    #[must_use]
    pub fn told(&self, row: &Row) -> Vec<Message> {
        let lane =
            |index: usize| Vec::from_iter(self.lanes.get(index).map(|own| own.title.clone()));
        let is_file =
            |index: usize| self.lanes.get(index).is_some_and(|own| own.kind == LaneKind::File);
        let refusal = row.refusal.map(|_| keys::SEQUENCE_TOLD_REFUSED.into());
        let reads = row.arrows.iter().filter(|arrow| is_file(arrow.from));
        let arrows = refusal.into_iter().chain(reads.map(|_| keys::SEQUENCE_TOLD_READ.into()));
        let cells = row.cells.iter().map(|(index, cell)| {
            let content = match cell {
                Cell::Offsets([(first, _), (second, _)]) => {
                    Message::new(keys::SEQUENCE_TOLD_OFFSETS)
                        .with("first", offset_text(*first))
                        .with("second", offset_text(*second))
                }
                Cell::Empty => keys::SEQUENCE_EMPTY.into(),
                Cell::Down => keys::SEQUENCE_DOWN.into(),
                Cell::Words(lines, _) => {
                    let join = |first, second| {
                        Message::new(keys::SEQUENCE_TOLD_BOTH)
                            .with("first", vec![first])
                            .with("second", vec![second])
                    };
                    let all = lines.iter().cloned().reduce(join);
                    all.unwrap_or_else(|| keys::SEQUENCE_EMPTY.into())
                }
            };
            Message::new(keys::SEQUENCE_TOLD_CELL)
                .with("lane", lane(*index))
                .with("content", vec![content])
        });
        arrows.chain(cells).collect()
    }
}
