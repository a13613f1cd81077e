//! Many groups as dots or pixels, in runs of the same mark.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::kaas::assignment::Health;
use orrery_session::{SceneBroker, SceneGroup};

use super::harm::Harm;
use super::symbol::Symbol;
use super::{Context, risk};
use crate::draw::{Area, Colour, Pattern, Point, Shape, TARGET_SIZE, px, slots};
use crate::{Figure, Mark, Subject};

/// The side of the smallest cell, which has no glyph.
pub(super) const PIXEL: i32 = 2;
pub(super) const SMALL: i32 = 6;
pub(super) const MEDIUM: i32 = 12;
pub(super) const LARGE: i32 = 18;
/// The side of the glyph in a large cell, which leaves a gap for the red corner.
const LARGE_GLYPH: i32 = 14;
/// The number of selected groups that are outlined.
const OUTLINES_MAX: usize = 500;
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

impl Cells {
    /// The top left corner of a cell, from that of the first.
    #[must_use]
    pub fn corner(&self, cell: usize) -> (i32, i32) {
        (px(cell % self.columns) * self.side, px(cell / self.columns) * self.side)
    }
}

/// The height of this many cells.
pub(super) fn height(count: usize, width: i32, side: i32) -> i32 {
    match px(count.div_ceil(slots(width, side).max(1))) {
        0 => 0,
        rows => (rows * side).max(TARGET_SIZE),
    }
}

/// Draws as many of the groups as fit, and adds the symbols that it uses to `symbols`.
pub(super) fn draw(
    context: &Context<'_>,
    indexes: &[usize],
    is_stale: bool,
    room: Area,
    side: i32,
    symbols: &mut BTreeSet<Symbol>,
) -> Option<Figure> {
    let (scene, columns) = (context.scene, slots(room.width, side));
    let capacity = columns * slots(room.height, side);
    let is_late = |broker: &SceneBroker| {
        broker.health != Health::Dead && broker.version != scene.loaded_version
    };
    let has_late_broker = scene.brokers.iter().any(is_late);
    let mark = |group: &SceneGroup| {
        let may_be_shared = has_late_broker || !group.stale_on.is_empty();
        match context.move_mark(group) {
            _ if may_be_shared && !context.state.rivals(group).is_empty() => Mark::TwoOwners,
            _ if is_stale => Mark::Stale,
            mark => mark.unwrap_or_else(|| Mark::of_placement(group)),
        }
    };
    let shown = indexes.iter().filter(|index| context.is_shown(**index));
    let marked = shown.filter_map(|index| Some((mark(scene.groups.get(*index)?), *index)));
    let mut runs = ORDER.map(|_| Vec::new());
    for (mark, index) in marked {
        if let Some((run, _)) = runs.iter_mut().zip(ORDER).find(|(_, other)| *other == mark) {
            run.push((mark, index));
        }
    }
    // Where not all fit, each mark keeps its share of the cells.
    let total = runs.iter().map(Vec::len).sum::<usize>().max(capacity).max(1);
    let shares = runs.iter().flat_map(|run| {
        let share = (u64_of(run.len()) * u64_of(capacity)).div_ceil(u64_of(total));
        run.iter().take(usize::try_from(share).unwrap_or(usize::MAX))
    });
    let marked = Vec::from_iter(shares.take(capacity).copied());
    let cells =
        Cells { groups: marked.iter().map(|(_, index)| *index).collect(), columns, side, is_stale };
    let height = height(marked.len(), room.width, side).min(room.height);
    let mut part = Figure::new(Subject::Picture, Area { height, ..room });
    let is_at_risk = |cell: usize| {
        let group = marked.get(cell).and_then(|(_, index)| scene.groups.get(*index));
        side > PIXEL && !is_stale && group.is_some_and(|group| context.state.is_at_risk(group))
    };
    // A small cell has room for one symbol, so the corner takes the place of its glyph. In a
    // larger cell, the corner stays clear of a round glyph.
    let shares_cell = side > SMALL;
    let corner_size = (side / 3).max(SMALL - 1);
    let harms = Vec::from_iter(marked.iter().map(|(_, index)| {
        let group = scene.groups.get(*index).filter(|_| !is_stale)?;
        Some(context.state.harm(&group.id)?.is_error)
    }));
    let harm_of = |cell: usize| harms.get(cell).copied().flatten();
    let mut first = 0;
    for run in marked.chunk_by(|one, other| one.0 == other.0) {
        let (mark, _) = *run.first()?;
        let has_glyph = |cell| {
            harm_of(cell).is_none() && (shares_cell || mark == Mark::TwoOwners || !is_at_risk(cell))
        };
        let data = outline_of_run(&cells, mark, first..first + run.len(), &has_glyph);
        if !data.is_empty() {
            symbols.insert(Symbol::Cell(mark));
            part.add(paint(mark, Shape::icon((room.x, room.y), data), side).class("cells"));
        }
        first += run.len();
    }
    let area_of = |cell: usize| {
        let (x, y) = cells.corner(cell);
        Area::new(room.x + x, room.y + y, side, side)
    };
    for is_error in [false, true] {
        let harmed = (0..marked.len()).filter(|cell| harm_of(*cell) == Some(is_error));
        let data = String::from_iter(harmed.map(|cell| harmed_outline(area_of(cell))));
        if !data.is_empty() {
            symbols.insert(Symbol::Harmed(is_error));
            part.add(Shape::path(data).fill(Harm::colours(is_error).1).class("harmed"));
        }
    }
    let at_risk = (0..marked.len()).filter(|cell| is_at_risk(*cell));
    part.shapes.extend(risk::corners(at_risk.map(area_of), corner_size));
    let is_outlined = |index: usize| {
        let id = scene.groups.get(index).map(|group| &*group.id);
        id == context.group || context.is_selected(index)
    };
    let outlined = cells.groups.iter().enumerate().filter(|(_, index)| is_outlined(**index));
    for (cell, _) in outlined.take(OUTLINES_MAX) {
        part.add(Shape::rect(area_of(cell), side / 4).stroke(Colour::ACCENT, 2));
    }
    part.subject = Subject::Cells(cells);
    (!marked.is_empty()).then_some(part)
}

/// One glyph per dot, or one strip per row of pixels.
fn outline_of_run(
    cells: &Cells,
    mark: Mark,
    run: Range<usize>,
    has_glyph: &dyn Fn(usize) -> bool,
) -> String {
    let side = cells.side.min(LARGE_GLYPH);
    let (glyph, margin) = (glyph(mark, side), (cells.side - side) / 2);
    let (mut data, mut cell) = (String::new(), run.start);
    while cell < run.end {
        let (x, y) = cells.corner(cell);
        if cells.side > PIXEL {
            if has_glyph(cell) {
                let _ = write!(data, "M{} {}{glyph}", x + margin, y + margin);
            }
            cell += 1;
        } else {
            let count = (cells.columns - cell % cells.columns).min(run.end - cell);
            let _ = write!(data, "M{x} {y}h{0}v2h-{0}z", 2 * count);
            cell += count;
        }
    }
    data
}

/// The legend's symbol for a mark among cells.
pub(super) fn symbol(mark: Mark, (x, y): Point) -> Shape {
    let corner = (x - MEDIUM / 2, y - MEDIUM / 2);
    let shape = Shape::icon(corner, format!("M0 0{}", glyph(mark, MEDIUM)));
    paint(mark, shape, MEDIUM)
}

/// The same for a harmed group.
pub(super) fn harmed_symbol(is_error: bool, centre: Point) -> Shape {
    Shape::path(harmed_outline(Area::around(centre, MEDIUM / 2))).fill(Harm::colours(is_error).1)
}

/// A thick cross that fills a cell, or all of a pixel.
fn harmed_outline(Area { x, y, width, .. }: Area) -> String {
    if width <= PIXEL {
        return format!("M{x} {y}h{width}v{width}h-{width}z");
    }
    let (thick, long) = (width / 4, width - 2 - width / 4);
    let (left, right, top) = (x + 1, x + width - 1, y + 1 + thick);
    format!(
        "M{left} {top}l{thick} -{thick}l{long} {long}l-{thick} {thick}zM{right} {top}l-{long} {long}l-{thick} -{thick}l{long} -{long}z"
    )
}

/// A mark's outline within a cell.
fn glyph(mark: Mark, side: i32) -> String {
    let (inset, half, inner) = (side / 6, side / 2, side - side / 3);
    let (radius, wide) = (half - 1, side - 2);
    match mark {
        Mark::Moved => {
            format!("m1 {half}a{radius} {radius} 0 0 0 {wide} 0a{radius} {radius} 0 0 0 -{wide} 0z")
        }
        Mark::Needless => format!("m{half} 1l{radius} {wide}h-{wide}z"),
        Mark::TwoOwners => format!("m1 1l{wide} {wide}v-{wide}l-{wide} {wide}z"),
        Mark::OffHash => {
            format!("m{half} 1l{radius} {radius}l-{radius} {radius}l-{radius} -{radius}z")
        }
        _ => format!("m{inset} {inset}h{inner}v{inner}h-{inner}z"),
    }
}

fn paint(mark: Mark, shape: Shape, side: i32) -> Shape {
    match (mark, side > PIXEL) {
        (Mark::Moved, _) => shape.fill(Colour::MOVE_LINE),
        (Mark::Needless, _) => shape.fill(Colour::MOVE),
        (Mark::TwoOwners, true) => shape.fill(Colour::ERROR_LINE),
        (Mark::TwoOwners, false) => shape.pattern(Pattern::Unconsumed),
        (Mark::OffHash, _) => shape.fill(Colour::PIN),
        (Mark::Pinned, true) => shape.fill(Colour::PIN_SOFT).stroke(Colour::PIN, 1),
        (Mark::Pinned, false) => shape.fill(Colour::PIN).opacity(50),
        (Mark::Stale, true) => shape.stroke(Colour::OUTLINE, 1).dashes(2, 2),
        (Mark::Stale, false) => shape.fill(Colour::DIM),
        _ => shape.fill(Colour::HATCH),
    }
}
