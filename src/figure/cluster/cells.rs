//! Many groups as dots or pixels, in runs of the same mark.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_session::{ConsumerStatus, SceneBroker};

use super::{Context, Density, entries};
use crate::draw::{Area, Colour, LINE_HEIGHT, Pattern, Point, Shape, Text, px, slots};
use crate::keys;
use crate::{Figure, Mark, Subject};

/// A taller block shows only its first groups.
const HEIGHT_MAX: i32 = 400;
/// The number of selected groups that are outlined.
const OUTLINES_MAX: usize = 500;
/// Further brokers that groups come from are one count.
const ORIGINS_MAX: usize = 3;
const NAMES_MAX: usize = 12;
const ORDER: [Mark; 7] = [
    Mark::TwoOwners,
    Mark::Needless,
    Mark::Moved,
    Mark::Stale,
    Mark::OffHash,
    Mark::Pinned,
    Mark::Hashed,
];

/// Square cells, one per group, in rows from the top left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cells {
    /// The index of each cell's group. It is not empty.
    pub groups: Arc<[usize]>,
    /// The cells per row.
    pub columns: usize,
    /// The side of a cell.
    pub side: i32,
    /// Whether they are stale copies.
    pub is_stale: bool,
}

/// Cells under a line of counts.
pub(super) struct CellBlock {
    heading: Text,
    /// The first groups that have moved here.
    names: Option<Text>,
    consumers: Vec<ConsumerStatus>,
    cells: Cells,
    /// How many consecutive cells have each mark.
    runs: Vec<(Mark, usize)>,
    outlined: Vec<usize>,
    width: i32,
}

impl CellBlock {
    pub(super) fn all(
        context: &Context<'_>,
        broker: Option<&SceneBroker>,
        width: i32,
    ) -> Vec<Self> {
        let scene = context.scene;
        let say = |key: Key, count: usize| {
            (count > 0).then(|| {
                context
                    .frame
                    .say(Message::new(key).with("count", u64_of(count)))
            })
        };
        let groups = broker.map_or(&scene.unplaced, |broker| &broker.groups);
        let (unswept, swept) = broker
            .map(|broker| context.sweeps_of(broker))
            .unwrap_or_default();
        let counts = [say(keys::FIGURE_GROUP_COUNT, groups.len())]
            .into_iter()
            .chain(
                broker
                    .map(|broker| arrivals(context, broker))
                    .into_iter()
                    .flatten()
                    .map(Some),
            )
            .chain([
                say(keys::FIGURE_LOST, broker.map_or(0, |broker| broker.lost)),
                say(keys::FIGURE_SWEPT_COUNT, swept.len()),
            ]);
        let mut own = Self::new(context, counts.flatten().collect(), groups, false, width);
        let is_here = |id: &str| {
            scene
                .group(id)
                .is_some_and(|group| group.coordinator.as_ref() == broker.map(|broker| &broker.id))
        };
        let consumers = context.state.consumers.iter().filter(|(id, _)| is_here(id));
        own.consumers = consumers
            .flat_map(|(_, consumers)| consumers.iter().cloned())
            .collect();
        own.names = broker.and_then(|broker| moved_names(context, broker, width));
        let stale = broker.and_then(|broker| {
            let stale = [broker.stale.as_slice(), &unswept].concat();
            Some(Self::new(
                context,
                vec![say(keys::FIGURE_STALE_COUNT, stale.len())?],
                &stale,
                true,
                width,
            ))
        });
        [own].into_iter().chain(stale).collect()
    }

    fn new(
        context: &Context<'_>,
        mut heading: Vec<String>,
        indexes: &[usize],
        is_stale: bool,
        width: i32,
    ) -> Self {
        let side = if context.options.density == Density::Field {
            2
        } else {
            12
        };
        let columns = slots(width, side).max(1);
        let is_late = |broker: &SceneBroker| {
            broker.health != Health::Dead && broker.version != context.scene.loaded_version
        };
        let has_late_broker = context.scene.brokers.iter().any(is_late);
        let mut lists = ORDER.map(|mark| (mark, Vec::new()));
        for index in indexes
            .iter()
            .copied()
            .filter(|index| context.is_shown(*index))
        {
            let mark = context.scene.groups.get(index).map(|group| match () {
                () if (has_late_broker || !group.stale_on.is_empty())
                    && !context.state.rivals(group).is_empty() =>
                {
                    Mark::TwoOwners
                }
                () if is_stale => Mark::Stale,
                () => context
                    .move_mark(group)
                    .unwrap_or_else(|| Mark::of_placement(group)),
            });
            if let Some((_, list)) = lists.iter_mut().find(|(own, _)| Some(*own) == mark) {
                list.push(index);
            }
        }
        let (mut groups, mut runs, capacity) =
            (Vec::new(), Vec::new(), columns * slots(HEIGHT_MAX, side));
        for (mark, list) in &lists {
            let drawn = list.len().min(capacity - groups.len());
            groups.extend(list.iter().take(drawn));
            runs.extend((drawn > 0).then_some((*mark, drawn)));
        }
        if lists.iter().map(|(_, list)| list.len()).sum::<usize>() > capacity {
            heading.push(
                context
                    .frame
                    .say(Message::new(keys::FIGURE_FIRST_DRAWN).with("count", u64_of(capacity))),
            );
        }
        let is_outlined = |index: &usize| {
            let id = context.scene.groups.get(*index).map(|group| &group.id);
            id.is_some_and(|id| {
                context.group == Some(&**id) || context.options.selected.binary_search(id).is_ok()
            })
        };
        let outlined = groups
            .iter()
            .enumerate()
            .filter(|(_, index)| is_outlined(index));
        Self {
            heading: Text::new(heading.join(", "))
                .dim()
                .wrap_after(", ", width, 9),
            names: None,
            consumers: Vec::new(),
            outlined: outlined.map(|(cell, _)| cell).take(OUTLINES_MAX).collect(),
            cells: Cells {
                groups: groups.into(),
                columns,
                side,
                is_stale,
            },
            runs,
            width,
        }
    }

    fn top(&self) -> i32 {
        self.heading.height()
            + if self.consumers.is_empty() {
                2
            } else {
                LINE_HEIGHT + 4
            }
    }

    fn cells_height(&self) -> i32 {
        let rows = px(self.cells.groups.len().div_ceil(self.cells.columns));
        if rows == 0 {
            0
        } else {
            (rows * self.cells.side).max(24)
        }
    }

    pub(super) fn height(&self) -> i32 {
        self.top() + self.cells_height() + self.names.as_ref().map_or(0, Text::height) + 6
    }

    pub(super) fn draw(&self, (x, y): Point, card: &mut Figure, marks: &mut BTreeSet<Mark>) {
        card.add(self.heading.clone().at(x, y + 6));
        entries::consumers(
            &self.consumers,
            (x + self.width, y + self.heading.height() + 7),
            0,
            card,
        );
        if self.cells.groups.is_empty() {
            return;
        }
        let area = Area::new(x, y + self.top(), self.width, self.cells_height());
        card.shapes.extend(
            self.names
                .clone()
                .map(|names| names.at(x, area.bottom() + 10)),
        );
        let mut part = Figure::new(Subject::Cells(self.cells.clone()), area);
        let mut first = 0;
        for (mark, count) in &self.runs {
            marks.insert(*mark);
            let data = self.outline_of_run(*mark, first..first + count);
            part.add(
                paint(*mark, Shape::icon((area.x, area.y), data), self.cells.side).class("cells"),
            );
            first += count;
        }
        for cell in &self.outlined {
            let (left, top) = self.cells.corner(*cell);
            let outline = Area::new(
                area.x + left,
                area.y + top,
                self.cells.side,
                self.cells.side,
            );
            part.add(Shape::rect(outline, 0).stroke(Colour::INK, 2));
        }
        card.parts.push(part);
    }

    /// One glyph per dot, or one strip per row of pixels.
    fn outline_of_run(&self, mark: Mark, cells: std::ops::Range<usize>) -> String {
        let (mut data, mut cell) = (String::new(), cells.start);
        while cell < cells.end {
            let (x, y) = self.cells.corner(cell);
            if self.cells.side > 2 {
                let _ = write!(data, "M{x} {y}{}", glyph(mark));
                cell += 1;
            } else {
                let count = (self.cells.columns - cell % self.cells.columns).min(cells.end - cell);
                let _ = write!(data, "M{x} {y}h{0}v2h-{0}z", 2 * count);
                cell += count;
            }
        }
        data
    }
}

/// As many names of a broker's new groups as two lines hold.
fn moved_names(context: &Context<'_>, broker: &SceneBroker, width: i32) -> Option<Text> {
    let moved = broker
        .groups
        .iter()
        .take(broker.gained)
        .filter(|index| context.is_shown(**index));
    let names = moved.filter_map(|index| Some(shown(&context.scene.groups.get(*index)?.id)));
    let names = Vec::from_iter(names.take(NAMES_MAX));
    let text = Text::new(names.join(", ")).colour(Colour::MOVE);
    (!names.is_empty()).then(|| text.wrap(width, 2))
}

/// A broker's new groups, counted by their most frequent origins.
fn arrivals(context: &Context<'_>, broker: &SceneBroker) -> Vec<String> {
    let mut counts = BTreeMap::<_, usize>::new();
    let moved = broker.groups.iter().take(broker.gained);
    for from in moved.filter_map(|index| context.scene.groups.get(*index)?.moved_from.as_ref()) {
        *counts.entry(from).or_default() += 1;
    }
    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    counts.truncate(ORIGINS_MAX);
    let others = broker.gained - counts.iter().map(|(_, count)| count).sum::<usize>();
    let named = counts.into_iter().map(|(from, count)| {
        Message::new(keys::FIGURE_ARRIVALS)
            .with("count", u64_of(count))
            .with("broker", shown(from))
    });
    let others = (others > 0)
        .then(|| Message::new(keys::FIGURE_OTHER_ARRIVALS).with("count", u64_of(others)));
    named
        .chain(others)
        .map(|message| context.frame.say(message))
        .collect()
}

impl Cells {
    /// The top left corner of a cell, from that of the first.
    #[must_use]
    pub fn corner(&self, cell: usize) -> (i32, i32) {
        (
            px(cell % self.columns) * self.side,
            px(cell / self.columns) * self.side,
        )
    }
}

/// The legend's symbol for a mark among cells.
pub(super) fn symbol(mark: Mark, (x, y): Point) -> Vec<Shape> {
    match ORDER.contains(&mark) {
        true => vec![paint(
            mark,
            Shape::icon((x - 6, y - 6), format!("M0 0{}", glyph(mark))),
            12,
        )],
        false => mark.symbol((x, y)),
    }
}

const fn glyph(mark: Mark) -> &'static str {
    match mark {
        Mark::Moved => "m4 1h4v3h3v4h-3v3h-4v-3h-3v-4h3z",
        Mark::Needless => "m6 1l5 10h-10z",
        Mark::TwoOwners => "m1 1h4v10h-4zm6 0h4v10h-4z",
        Mark::OffHash => "m6 1l5 5l-5 5l-5 -5z",
        _ => "m2 2h8v8h-8z",
    }
}

fn paint(mark: Mark, shape: Shape, side: i32) -> Shape {
    match (mark, side > 2) {
        (Mark::Moved, true) => shape.fill(Colour::MOVE_LINE),
        (Mark::Moved, false) => shape.pattern(Pattern::Duplicate),
        (Mark::Needless | Mark::TwoOwners, true) => shape.fill(Colour::ERROR_LINE),
        (Mark::Needless | Mark::TwoOwners, false) => shape.pattern(Pattern::Unconsumed),
        (Mark::OffHash, _) => shape.fill(Colour::WARNING),
        (Mark::Pinned, _) => shape.fill(Colour::PIN),
        (Mark::Stale, true) => shape.stroke(Colour::WARNING, 1).dashes(2, 2),
        (Mark::Stale, false) => shape.pattern(Pattern::Stalled),
        (_, true) => shape.stroke(Colour::DIM, 1),
        (_, false) => shape.fill(Colour::HATCH),
    }
}
