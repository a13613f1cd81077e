//! A card's named groups, under headings that say what has happened to them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_session::{Decider, PhaseKind, SceneBroker, SceneGroup};

use super::card::Card;
use super::symbol::Symbol;
use super::{Context, cells, row, with_cause};
use crate::draw::{Area, Colour, LABEL_GAP, TARGET_SIZE, TEXT_SIZE, Text, px, slots};
use crate::route::naming;
use crate::{Figure, Mark, Subject, keys};

/// The line that counts the groups which have no row.
const MORE_HEIGHT: i32 = 24;
/// Beside cells, only this many of a card's new groups are considered for a row.
const ARRIVALS_MAX: usize = 60;
/// The level at which only the groups that a broker accepts have rows.
const FOLDED: u8 = 2;
const SYMBOLS_WIDTH: i32 = 50;
const PHONE_COLUMNS_MAX: usize = 2;
const PITCH_MIN: i32 = 22;
const COLUMN_GAP: i32 = 4;
/// The room for three headings.
const HEADINGS_HEIGHT: i32 = 66;
const HEADING_Y: i32 = 9;
const TEXT_INSET: i32 = 2;
/// The distance between a heading's text and the first row below it.
const HEADING_GAP: i32 = 3;
const HEADING_LINES_MAX: usize = 4;
/// Rows are spaced so that a card holds this many, besides the height that it keeps for a heading.
const ROWS_MIN: i32 = 7;
const SPARE_HEIGHT: i32 = 28;
/// Rows that are further apart than this have the wider gap between them.
const TIGHT_PITCH_MAX: i32 = 26;
const ROW_GAP: i32 = 4;
const TIGHT_ROW_GAP: i32 = 2;
/// The width that a row needs besides its name.
const NAME_PADDING: i32 = 12;
/// The count of the groups without a row needs this height, and must leave this width to their cells.
const COUNT_HEIGHT_MIN: i32 = 20;
const CELLS_WIDTH_MIN: i32 = 24;
/// The distance between the last row and those cells.
const CELLS_GAP: i32 = 3;

/// What has happened to a group, in the order of the sections of a card.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind<'a> {
    Own,
    /// A pin has kept the group here while the hash has moved others.
    Kept,
    /// The group has moved here. The fields are its origin, its mark, and what has decided.
    Arrived(Option<&'a str>, Mark, Option<Decider>),
    /// Two brokers accept the group's requests.
    Shared,
    Stale,
    /// The sweep has dropped it. Its row is drawn only if this is true.
    Swept(bool),
    /// The group has left for this broker. Its name is on that broker's card, so only the heading is drawn.
    Left(Option<&'a str>),
}

pub(super) struct Section<'a> {
    kind: Kind<'a>,
    broker: Option<&'a SceneBroker>,
    /// `None` for the groups that have stayed, which need a heading only below others.
    heading: Option<Text>,
    stayed: Text,
    /// Each group's index, and whether the card's broker coordinates it.
    groups: Vec<(usize, bool)>,
}

/// The size of names, the distance between their rows, and the names per row.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    size: i32,
    pitch: i32,
    columns: usize,
    /// The width of the longest name at the smallest size.
    longest: i32,
}

impl Spacing {
    pub(super) const fn tight() -> Self {
        Self { size: TEXT_SIZE, pitch: TARGET_SIZE, columns: 1, longest: 0 }
    }

    /// For cards that are as tall as they need. On a phone, names stand side by side, so that more cards are in view.
    pub(super) fn roomy(context: &Context<'_>, size: i32, width: i32) -> Self {
        let longest = context.longest_name;
        let columns = slots(width, longest + SYMBOLS_WIDTH).clamp(1, PHONE_COLUMNS_MAX);
        Self {
            size: size + 1,
            pitch: 2 * size + 2,
            columns: if context.is_phone() { columns } else { 1 },
            longest,
        }
    }

    /// The widest spacing that `fits`. Once an action has begun, it allows for at least seven rows, so that small
    /// changes move no row.
    pub(super) fn choose(
        context: &Context<'_>,
        size: i32,
        room: Area,
        longest: i32,
        fits: &dyn Fn(Self) -> bool,
    ) -> Self {
        if context.frame.height <= 0 {
            return Self { longest, ..Self::roomy(context, size, room.width) };
        }
        let columns = slots(room.width, longest + SYMBOLS_WIDTH);
        let compared = context.state.compared_rows;
        let least =
            if context.options.has_controls || compared > 0 { TARGET_SIZE } else { PITCH_MIN };
        let of = |pitch: i32, columns| Self {
            size: (pitch / 2).min(if context.is_crowded { size } else { size + 1 }).max(TEXT_SIZE),
            pitch,
            columns,
            longest,
        };
        let most = if context.has_names() { 3 * size } else { least };
        let is_calm = context.state.run.is_some_and(|run| !run.has_phase_begun());
        let rows = if is_calm { 1 } else { ROWS_MIN };
        let pitches = (least..=((room.height - SPARE_HEIGHT) / rows).clamp(least, most)).rev();
        let single = pitches.map(|pitch| of(pitch, 1));
        let mut all = single.chain((2..=columns).map(|columns| of(least, columns)));
        // Compared runs get one spacing, because each leaves room for the fullest card of all.
        let fits_all = |spacing: &Self| {
            let rows = px(compared.div_ceil(spacing.columns));
            rows == 0 || rows * spacing.pitch + HEADINGS_HEIGHT <= room.height
        };
        let fitting = all.find(|spacing| fits_all(spacing) && fits(*spacing));
        fitting.unwrap_or_else(|| of(least, columns.max(1)))
    }
}

/// `swept` are the groups that the broker has dropped from memory.
pub(super) fn of<'a>(
    context: &'a Context<'a>,
    card: &Card<'a>,
    swept: &[usize],
) -> Vec<Section<'a>> {
    let scene = context.scene;
    let state = context.state;
    let here = card.broker.map(|broker| &broker.id);
    let (has_names, memory) = (context.has_names(), context.options.memory);
    let mut kinds = BTreeMap::new();
    let mut add = |groups: &[usize], kind: &dyn Fn(&'a SceneGroup) -> Option<Kind<'a>>| {
        for index in groups {
            if let Some(kind) = scene.groups.get(*index).and_then(kind) {
                kinds.entry(*index).or_insert(kind);
            }
        }
    };
    let is_down = card.broker.is_none_or(|broker| broker.health == Health::Dead);
    let arrivals = card.broker.map_or(0, |broker| broker.gained.min(ARRIVALS_MAX));
    let arrived = card.groups.get(..arrivals).filter(|_| !has_names);
    add(arrived.unwrap_or(card.groups), &|group| {
        Some(match context.move_mark(group) {
            _ if !state.rivals(group).is_empty() => Kind::Shared,
            Some(mark) => Kind::Arrived(group.moved_from.as_deref(), mark, group.moved_by),
            None if !is_down && state.is_held(group) => Kind::Kept,
            None => Kind::Own,
        })
    });
    let all = Vec::from_iter(0..if has_names { scene.groups.len() } else { 0 });
    let is_rival = |group| here.is_some_and(|id| state.rivals(group).contains(id));
    add(&all, &|group| is_rival(group).then_some(Kind::Shared));
    if has_names || memory {
        add(&card.stale, &|_| Some(Kind::Stale));
    }
    // Once its phase is over, a count is all that remains of the sweep, unless that has dropped a group that stayed.
    let mut dropped = swept.iter().filter_map(|index| scene.groups.get(*index));
    let lists_swept = memory
        || state.compares_sweeps
        || state.phase() == Some(PhaseKind::Sweep)
        || dropped.any(|group| !group.moved);
    // A card with a count has no room for a second one.
    let swept = if memory || !context.has_counts() { swept } else { &[] };
    if lists_swept {
        add(swept, &|_| Some(Kind::Swept(true)));
    }
    if here.is_some() && card.groups.is_empty() && !context.has_counts() {
        add(&all, &|group| {
            (group.moved_from.as_ref() == here).then_some(Kind::Left(group.coordinator.as_deref()))
        });
    }
    let mut lists = BTreeMap::<_, Vec<_>>::new();
    for (index, kind) in kinds {
        let group = scene.groups.get(index);
        let is_own =
            here.is_none() || group.is_some_and(|group| group.coordinator.as_ref() == here);
        lists.entry(kind).or_default().push((index, is_own));
    }
    if !lists_swept && !swept.is_empty() {
        let groups = swept.iter().map(|index| (*index, false));
        lists.insert(Kind::Swept(false), groups.collect());
    }
    let section = |(kind, mut groups): (Kind<'a>, Vec<(usize, bool)>)| {
        // The filter hides rows, and changes no heading's count.
        let heading = heading(context, kind, &groups, is_down && here.is_some());
        groups.retain(|(index, _)| context.is_shown(*index));
        // Harmed groups keep their names if not all fit.
        groups.order_by_cached_key(|(index, _)| {
            let id = &scene.groups.get(*index)?.id;
            Some((Reverse(state.harm(id).map(|harm| harm.is_error)), natural_key(id)))
        });
        let has_count = matches!(kind, Kind::Stale | Kind::Swept(_) | Kind::Left(_));
        (has_count || !groups.is_empty()).then(|| Section {
            kind,
            broker: card.broker,
            heading,
            stayed: Text::new(context.frame.say(keys::FIGURE_STAYED)).dim(),
            groups,
        })
    };
    let mut sections = Vec::from_iter(lists.into_iter().filter_map(section));
    if context.is_crowded || context.is_phone() {
        sections.order_by_key(Section::rank);
    }
    sections
}

fn heading(
    context: &Context<'_>,
    kind: Kind<'_>,
    groups: &[(usize, bool)],
    is_dead: bool,
) -> Option<Text> {
    let counted = |message: Message| message.with("count", u64_of(groups.len()));
    let naming = |key, id: &str| naming(key, &context.state.broker_name(id));
    let (message, colour) = match kind {
        Kind::Own if is_dead => (keys::FIGURE_CANNOT_COMMIT.into(), Colour::WARNING),
        Kind::Own => return None,
        Kind::Kept => (keys::FIGURE_KEPT.into(), Colour::PIN),
        Kind::Arrived(from, mark, decider) => {
            let origin = match (from, mark) {
                (None, _) => Mark::Moved.label(),
                (Some(from), Mark::Needless) => naming(keys::FIGURE_NEEDLESS_FROM, from),
                (Some(from), _) => naming(keys::FIGURE_FROM, from),
            };
            (with_cause(origin, decider), Colour::MOVE)
        }
        Kind::Shared => (Mark::TwoOwners.label(), Colour::ERROR),
        Kind::Stale => (counted(keys::FIGURE_STALE_COUNT.into()), Colour::WARNING),
        Kind::Swept(_) if context.state.phase() == Some(PhaseKind::Sweep) => {
            (counted(keys::FIGURE_SWEPT.into()), Colour::ACCENT)
        }
        Kind::Swept(_) => (counted(keys::FIGURE_SWEPT.into()), Colour::DIM),
        Kind::Left(Some(to)) => (counted(naming(keys::FIGURE_LEFT_TO, to)), Colour::MOVE),
        Kind::Left(None) => (counted(keys::FIGURE_LEFT.into()), Colour::DIM),
    };
    Some(Text::new(context.frame.say(message)).colour(colour))
}

impl Section<'_> {
    /// The sort key that puts the sections of moved groups first.
    const fn rank(&self) -> u8 {
        match self.kind {
            Kind::Shared | Kind::Arrived(..) => 0,
            Kind::Kept => 1,
            _ => 2,
        }
    }

    /// The place of the group that is selected or routed.
    fn followed(&self, context: &Context<'_>) -> Option<usize> {
        self.groups.iter().position(|(index, _)| {
            let id = context.scene.groups.get(*index).map(|group| &*group.id);
            context.is_selected(*index) || id == context.group
        })
    }

    /// Whether only the heading is drawn. A higher level folds more kinds of section.
    const fn is_folded(&self, level: u8) -> bool {
        match self.kind {
            _ if self.groups.is_empty() => true,
            Kind::Left(_) | Kind::Swept(false) => true,
            Kind::Swept(true) => level >= 1,
            Kind::Stale => level >= FOLDED,
            _ => false,
        }
    }

    fn heading(&self, is_first: bool, width: i32) -> (Option<Text>, i32) {
        let stayed = (!is_first).then_some(&self.stayed);
        let text = self.heading.as_ref().or(stayed);
        let text =
            text.map(|text| text.clone().wrap_after(", ", width - TEXT_INSET, HEADING_LINES_MAX));
        let height = text.as_ref().map_or(0, |text| text.height() + HEADING_GAP);
        (text, height)
    }

    pub(super) fn longest_name(&self, context: &Context<'_>) -> i32 {
        let groups = self.groups.iter().filter(|(_, is_own)| *is_own);
        let groups = groups.filter_map(|(index, _)| context.scene.groups.get(*index));
        let widths = groups.map(|group| Text::name(&group.id).width());
        widths.max().unwrap_or_default()
    }

    const fn mark(&self) -> Option<Mark> {
        match self.kind {
            Kind::Own | Kind::Kept => None,
            Kind::Arrived(_, mark, _) => Some(mark),
            Kind::Shared => Some(Mark::TwoOwners),
            Kind::Stale => Some(Mark::Stale),
            Kind::Swept(_) | Kind::Left(_) => Some(Mark::Left),
        }
    }
}

/// The height of all sections at a level of folding.
pub(super) fn height<'s>(
    sections: impl IntoIterator<Item = &'s Section<'s>>,
    spacing: Spacing,
    width: i32,
    level: u8,
) -> i32 {
    let height = |(position, section): (usize, &Section<'_>)| {
        let rows = px(section.groups.len().div_ceil(spacing.columns));
        let rows = if section.is_folded(level) { 0 } else { rows };
        section.heading(position == 0, width).1 + rows * spacing.pitch
    };
    sections.into_iter().enumerate().map(height).sum()
}

/// Draws the sections and returns their bottom. If they do not fit, moved groups come first, and the rest is a count and cells.
pub(super) fn draw(
    context: &Context<'_>,
    sections: &[Section<'_>],
    spacing: Spacing,
    body: Area,
    card: &mut Figure,
    symbols: &mut BTreeSet<Symbol>,
) -> i32 {
    let fits = |level: &u8| height(sections, spacing, body.width, *level) <= body.height;
    let level = (0..=FOLDED).find(fits).filter(|_| context.has_names());
    let (folded, mut listed): (Vec<_>, Vec<_>) =
        (sections.iter()).partition(|section| section.is_folded(level.unwrap_or(FOLDED)));
    let (mut y, mut bottom, mut rest) = (body.y, body.bottom(), Vec::new());
    let headings = height(folded.iter().copied(), spacing, body.width, FOLDED);
    let moved = sections.iter().filter(|section| section.rank() == 0);
    let moved = height(moved, spacing, body.width, FOLDED);
    // The counts of what has gone give way to the names of moved groups, except during the sweep.
    let gives_way = context.has_names()
        && moved > 0
        && moved + MORE_HEIGHT + headings > body.height
        && context.state.phase() != Some(PhaseKind::Sweep)
        && folded.iter().all(|section| section.kind != Kind::Stale);
    let names = height(listed.iter().copied(), spacing, body.width, FOLDED);
    if level.is_none() && (!gives_way || names > body.height) {
        listed.order_by_key(|section| (section.rank(), section.followed(context).is_none()));
        if !gives_way && 3 * headings <= body.height {
            bottom -= headings;
        }
        if context.has_names() {
            bottom -= MORE_HEIGHT;
        }
    }
    let width = (body.width + COLUMN_GAP) / px(spacing.columns);
    let size = row::name_size(spacing.size, spacing.longest, width - COLUMN_GAP);
    // Beside cells, names are listed only if the longest fits uncut.
    if !context.has_names() && spacing.longest + NAME_PADDING > body.width {
        listed.clear();
    }
    for section in listed {
        let (heading, above) = section.heading(y == body.y, body.width);
        let room = slots(bottom - y - above, spacing.pitch) * spacing.columns;
        let mut groups = section.groups.clone();
        let selected = section.followed(context);
        if let Some(selected) = selected.filter(|position| (1..=*position).contains(&room)) {
            groups.swap(selected, room - 1);
        }
        let hidden = groups.split_off(room.min(groups.len()));
        rest.extend(hidden.iter().filter(|group| group.1).map(|group| group.0));
        if groups.is_empty() {
            continue;
        }
        let heading =
            heading.map(|text| text.at(body.x + TEXT_INSET, y + HEADING_Y).class("section"));
        card.shapes.extend(heading);
        y += above;
        for line in groups.chunks(spacing.columns) {
            for (column, group) in line.iter().enumerate() {
                let gap = if spacing.pitch > TIGHT_PITCH_MAX { ROW_GAP } else { TIGHT_ROW_GAP };
                let area = Area::new(
                    body.x + px(column) * width,
                    y,
                    width - COLUMN_GAP,
                    spacing.pitch - gap,
                );
                let row = row::draw(
                    context,
                    *group,
                    (section.mark(), section.broker),
                    area,
                    size,
                    symbols,
                );
                card.parts.extend(row);
            }
            y += spacing.pitch;
        }
    }
    if context.has_names() && !rest.is_empty() {
        y += draw_rest(
            context,
            &rest,
            Area::new(body.x, y, body.width, body.bottom() - y),
            card,
            symbols,
        );
    }
    for section in folded {
        let (heading, height) = section.heading(true, body.width);
        if let Some(heading) = heading
            && y + height <= body.bottom()
        {
            if let (Kind::Left(Some(_)), Some((first, _))) = (section.kind, section.groups.first())
            {
                let area = Area::new(body.x, y, heading.width() + 2 * TEXT_INSET, 2 * HEADING_Y);
                card.parts.push(Figure::new(Subject::GroupCopy(*first), area));
            }
            let heading = heading.at(body.x + TEXT_INSET, y + HEADING_Y);
            card.add(heading.class("section"));
            y += height;
        }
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
