//! The named groups of a card: their order, their spacing, and a count of those that have no room.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_session::{PhaseKind, SceneGroup};

use super::card::Card;
use super::chip::{self, Lettering};
use super::symbol::Symbol;
use super::{Context, cells};
use crate::draw::{Area, LABEL_GAP, TARGET_SIZE, TEXT_SIZE, Text, px, slots};
use crate::{Figure, Mark, Subject, keys};

/// The line that counts the groups which have no row.
const MORE_HEIGHT: i32 = 24;
/// Beside cells, only this many of a card's new groups are considered for a row.
const ARRIVALS_MAX: usize = 60;
/// The width that names which stand side by side leave for a symbol or an origin.
const SYMBOLS_WIDTH: i32 = 50;
const PHONE_COLUMNS_MAX: usize = 2;
const PITCH_MIN: i32 = 22;
const COLUMN_GAP: i32 = 4;
/// The height that compared runs keep for the line at a card's foot.
const FOOT_HEIGHT: i32 = 44;
const TEXT_INSET: i32 = 2;
/// Rows are spaced so that a card holds this many.
const ROWS_MIN: i32 = 7;
/// Rows that are further apart than this have the wider gap between them.
const TIGHT_PITCH_MAX: i32 = 26;
const ROW_GAP: i32 = 4;
const TIGHT_ROW_GAP: i32 = 2;
/// The width that a row needs besides its name.
const NAME_PADDING: i32 = 16;
/// The count of the groups without a row needs this height, and must leave this width to their cells.
const COUNT_HEIGHT_MIN: i32 = 20;
const CELLS_WIDTH_MIN: i32 = 24;
/// The distance between the last row and those cells.
const CELLS_GAP: i32 = 3;

/// A group on a card.
#[derive(Clone, Copy)]
pub(super) struct Row {
    /// Its index in the scene.
    pub(super) index: usize,
    pub(super) mark: Option<Mark>,
    /// Whether the card's broker coordinates it.
    pub(super) is_own: bool,
}

impl Row {
    /// Whether the broker accepts the group's requests. The line at the card's foot counts the others.
    const fn is_accepted(self) -> bool {
        !matches!(self.mark, Some(Mark::Stale | Mark::Left))
    }
}

/// The size of names, the distance between their rows, and the names per row.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    size: i32,
    pitch: i32,
    columns: usize,
}

impl Spacing {
    pub(super) const TIGHT: Self = Self { size: TEXT_SIZE, pitch: TARGET_SIZE, columns: 1 };

    /// For cards that are as tall as they need. On a phone, names stand side by side, so that more cards are in view.
    pub(super) fn roomy(context: &Context<'_>, size: i32, width: i32) -> Self {
        let columns =
            slots(width, context.longest_name + SYMBOLS_WIDTH).clamp(1, PHONE_COLUMNS_MAX);
        Self {
            size: size + 1,
            pitch: 2 * size + 2,
            columns: if context.is_phone() { columns } else { 1 },
        }
    }

    /// The widest spacing that `fits`. It allows for at least seven rows, so that small changes move no row.
    pub(super) fn choose(
        context: &Context<'_>,
        size: i32,
        room: Area,
        longest: i32,
        fits: &dyn Fn(Self) -> bool,
    ) -> Self {
        if context.frame.height <= 0 {
            return Self::roomy(context, size, room.width);
        }
        let columns = slots(room.width, longest + SYMBOLS_WIDTH);
        let compared = context.state.compared_rows;
        let is_page = context.options.has_controls || compared > 0;
        let least = if is_page { TARGET_SIZE } else { PITCH_MIN };
        let (most, largest) = match is_page {
            _ if !context.has_names() => (least, size),
            true => (2 * size + 2, size),
            false => (3 * size, size + 1),
        };
        let of = |pitch: i32, columns| Self {
            size: (pitch / 2).clamp(TEXT_SIZE, largest),
            pitch,
            columns,
        };
        let is_calm = !is_page && context.state.run.is_some_and(|run| !run.has_phase_begun());
        let rows = if is_calm { 1 } else { ROWS_MIN };
        let single =
            (least..=(room.height / rows).clamp(least, most)).rev().map(|pitch| of(pitch, 1));
        let mut all = single.chain((2..=columns).map(|columns| of(least, columns)));
        // Compared runs get one spacing, because each leaves room for the fullest card of all.
        let fits_all =
            |spacing: &Self| compared == 0 || spacing.height(compared) + FOOT_HEIGHT <= room.height;
        let fitting = all.find(|spacing| fits_all(spacing) && fits(*spacing));
        fitting.unwrap_or_else(|| of(least, columns.max(1)))
    }

    pub(super) fn height(self, rows: usize) -> i32 {
        px(rows.div_ceil(self.columns)) * self.pitch
    }

    /// How these rows are written in a card whose body has this width.
    pub(super) fn lettering(self, context: &Context<'_>, rows: &[Row], width: i32) -> Lettering {
        Lettering::of(context, rows, self.size, self.column_width(width) - COLUMN_GAP)
    }

    fn column_width(self, width: i32) -> i32 {
        (width + COLUMN_GAP) / px(self.columns)
    }
}

/// The rows of a card. Harmed groups come first and then moved ones, so that they keep their names if not all fit.
pub(super) fn of(context: &Context<'_>, card: &Card<'_>) -> Vec<Row> {
    let (scene, state, has_names) = (context.scene, context.state, context.has_names());
    let here = card.broker.map(|broker| &broker.id);
    let mut rows = BTreeMap::new();
    let mut add = |groups: &[usize], mark: &dyn Fn(&SceneGroup) -> Option<Mark>| {
        for (index, group) in
            groups.iter().filter_map(|index| Some((*index, scene.groups.get(*index)?)))
        {
            let is_own = here.is_none() || group.coordinator.as_ref() == here;
            rows.entry(index).or_insert_with(|| Row { index, mark: mark(group), is_own });
        }
    };
    let arrivals = card.broker.map_or(0, |broker| broker.gained.min(ARRIVALS_MAX));
    let arrived = card.groups.get(..arrivals).filter(|_| !has_names);
    add(arrived.unwrap_or(card.groups), &|group| match state.rivals(group).is_empty() {
        true => context.move_mark(group),
        false => Some(Mark::TwoOwners),
    });
    if has_names {
        let is_rival = |group| here.is_some_and(|id| state.rivals(group).contains(id));
        let rivals = scene.groups.iter().enumerate().filter(|(_, group)| is_rival(group));
        add(&Vec::from_iter(rivals.map(|(index, _)| index)), &|_| Some(Mark::TwoOwners));
        add(&card.stale, &|_| Some(Mark::Stale));
        // Once its phase is over, a count is all that remains of the sweep, unless that has dropped a group that stayed.
        let mut swept = card.swept.iter().filter_map(|index| scene.groups.get(*index));
        if context.options.memory
            || state.compares_sweeps
            || state.phase() == Some(PhaseKind::Sweep)
            || swept.any(|group| !group.moved)
        {
            add(&card.swept, &|_| Some(Mark::Left));
        }
    }
    let mut rows = Vec::from_iter(rows.into_values().filter(|row| context.is_shown(row.index)));
    rows.order_by_cached_key(|row| {
        let id = &scene.groups.get(row.index)?.id;
        let harm = state.harm(id).map(|harm| harm.is_error);
        let kind =
            (row.mark != Some(Mark::TwoOwners), row.mark.is_none(), row.mark == Some(Mark::Left));
        Some((!row.is_accepted(), Reverse(harm), kind, natural_key(id)))
    });
    rows
}

/// The width of the longest name that a broker coordinates among these rows.
pub(super) fn longest_name(context: &Context<'_>, rows: &[Row]) -> i32 {
    let groups =
        rows.iter().filter(|row| row.is_own).filter_map(|row| context.scene.groups.get(row.index));
    groups.map(|group| Text::name(&group.id).width()).max().unwrap_or_default()
}

/// Draws the rows that fit, and returns their bottom. The broker's other groups become a count and cells.
pub(super) fn draw(
    context: &Context<'_>,
    card: &Card<'_>,
    (spacing, lettering): (Spacing, Lettering),
    body: Area,
    figure: &mut Figure,
    symbols: &mut BTreeSet<Symbol>,
) -> i32 {
    let room = |height| slots(height, spacing.pitch) * spacing.columns;
    let accepted = card.rows.iter().filter(|row| row.is_accepted()).count();
    let room = match context.has_names() {
        true if accepted > room(body.height) => room(body.height - MORE_HEIGHT),
        // Beside cells, names are listed only if the longest fits uncut.
        false if lettering.longest + NAME_PADDING > body.width => 0,
        _ => room(body.height),
    };
    let mut rows = card.rows.clone();
    let followed = rows.iter().take(accepted).position(|row| {
        let id = context.scene.groups.get(row.index).map(|group| &*group.id);
        context.is_selected(row.index) || id == context.group
    });
    if let Some(followed) = followed.filter(|position| (1..=*position).contains(&room)) {
        rows.swap(followed, room - 1);
    }
    let hidden = rows.split_off(room.min(rows.len()));
    let (mut y, width) = (body.y, spacing.column_width(body.width));
    let gap = if spacing.pitch > TIGHT_PITCH_MAX { ROW_GAP } else { TIGHT_ROW_GAP };
    for line in rows.chunks(spacing.columns) {
        for (column, row) in line.iter().enumerate() {
            let area =
                Area::new(body.x + px(column) * width, y, width - COLUMN_GAP, spacing.pitch - gap);
            figure.parts.extend(chip::draw(context, *row, card.broker, area, lettering, symbols));
        }
        y += spacing.pitch;
    }
    let rest = Vec::from_iter(hidden.iter().filter(|row| row.is_own).map(|row| row.index));
    if context.has_names() && !rest.is_empty() {
        y += draw_rest(
            context,
            &rest,
            Area::new(body.x, y, body.width, body.bottom() - y),
            figure,
            symbols,
        );
    }
    y
}

/// Draws the groups that have no row as cells, so that they can still be selected. Returns the height.
fn draw_rest(
    context: &Context<'_>,
    rest: &[usize],
    room: Area,
    card: &mut Figure,
    symbols: &mut BTreeSet<Symbol>,
) -> i32 {
    let more = Message::new(keys::FIGURE_MORE).with("count", u64_of(rest.len()));
    let more = Text::new(context.frame.say(more)).dim();
    let has_rows = (card.parts.iter()).any(|part| matches!(part.subject, Subject::Group(_)));
    let fits = more.width() + CELLS_WIDTH_MIN <= room.width && room.height >= COUNT_HEIGHT_MIN;
    let mut indent = 0;
    if fits && (has_rows || !context.has_counts()) {
        indent = more.width() + LABEL_GAP;
        card.add(more.at(room.x + TEXT_INSET, room.y + COUNT_HEIGHT_MIN / 2).class("more"));
    }
    let height = room.height.min(MORE_HEIGHT) - CELLS_GAP;
    let width = room.width - indent;
    let mut sides = [cells::LARGE, cells::MEDIUM, cells::SMALL].into_iter();
    let side = sides.find(|side| slots(width, *side) * slots(height, *side) >= rest.len());
    let side = side.unwrap_or(cells::PIXEL);
    // Large cells are centred on the count.
    let gap = CELLS_GAP.min((COUNT_HEIGHT_MIN - side) / 2);
    let area = Area::new(room.x + indent, room.y + gap, width, height);
    let part = cells::draw(context, rest, false, area, side, symbols);
    card.parts.extend(part);
    MORE_HEIGHT
}
