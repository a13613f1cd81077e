//! A broker's card: its groups by name or as cells, and a line at its foot.

use std::collections::BTreeSet;

use orrery_model::base::cast::u64_of;
use orrery_model::kaas::assignment::Health;
use orrery_session::{PhaseKind, SceneBroker};

use super::layout::{Form, Layout};
use super::rows::{self, Row, Spacing};
use super::symbol::Symbol;
use super::{Context, Density, cells, foot};
use crate::Figure;
use crate::draw::{Area, LINE_HEIGHT, Text, scaled};

const INSET: i32 = 8;
/// A note is left out if it would leave the groups less than this height.
const BODY_HEIGHT_MIN: i32 = 44;
/// The greatest heights of cells and of the names above them, if the frame does not limit the height.
const CELLS_HEIGHT_MAX: i32 = 400;
const NAMES_HEIGHT_MAX: i32 = 160;
/// In a card narrower than this, cells take priority over names.
const NAMES_WIDTH_MIN: i32 = 130;
const BOTTOM_INSET: i32 = 4;
/// The notes are indented like the names above them, and have this room below.
const NOTES_INSET: i32 = 5;
const NOTES_MARGIN: i32 = 4;

pub(super) struct Card<'a> {
    /// `None` for the groups that are on no broker's card.
    pub(super) broker: Option<&'a SceneBroker>,
    pub(super) is_removed: bool,
    pub(super) groups: &'a [usize],
    /// The groups of which it holds a stale copy.
    pub(super) stale: Vec<usize>,
    /// The groups that it has dropped from memory.
    pub(super) swept: Vec<usize>,
    pub(super) rows: Vec<Row>,
}

impl<'a> Card<'a> {
    /// A card for each of [`Context::brokers`], and then one for the groups without a broker.
    pub(super) fn all(context: &'a Context<'a>) -> Vec<Self> {
        let scene = context.scene;
        let card = |(index, broker): (usize, Option<&'a SceneBroker>)| {
            let (unswept, swept) =
                broker.map(|broker| context.sweeps_of(broker)).unwrap_or_default();
            let stale = broker.map_or(&[][..], |broker| &broker.stale);
            let mut card = Self {
                broker,
                is_removed: broker.is_some() && index >= scene.brokers.len(),
                groups: broker.map_or(&scene.unplaced, |broker| &broker.groups),
                stale: [stale, &unswept].concat(),
                swept,
                rows: Vec::new(),
            };
            card.rows = rows::of(context, &card);
            card
        };
        let unplaced = (!scene.unplaced.is_empty()).then_some(None);
        let brokers = context.brokers().map(Some).chain(unplaced);
        brokers.enumerate().map(card).collect()
    }

    /// Whether the last action concerns the card's broker, or that broker is not alive.
    pub(super) fn has_changed(&self, context: &Context<'_>) -> bool {
        self.broker.is_none_or(|broker| {
            broker.gained + broker.lost > 0
                || broker.health != Health::Alive
                || context.state.is_new(broker)
        })
    }

    /// The height that the card needs to show everything.
    pub(super) fn height(&self, context: &Context<'_>, form: Form) -> i32 {
        let width = form.width - 2 * INSET;
        let names = Spacing::roomy(context, form.size, width).height(self.rows.len());
        let body = if context.has_names() {
            names
        } else {
            let cells = self.cells_height(width, sides(context).first().copied());
            names.min(NAMES_HEIGHT_MAX) + cells.min(CELLS_HEIGHT_MAX)
        };
        let notes: i32 =
            self.notes(context, form).iter().map(|note| note.height() + NOTES_MARGIN).sum();
        form.header.height + body.max(BODY_HEIGHT_MIN) + notes + BOTTOM_INSET
    }

    fn cells_height(&self, width: i32, side: Option<i32>) -> i32 {
        let height = |count| cells::height(count, width, side.unwrap_or(cells::PIXEL));
        height(self.groups.len()) + height(self.stale.len())
    }

    /// The room for its groups, and the notes that fit below.
    fn body(&self, context: &Context<'_>, form: Form, area: Area) -> (Area, Vec<Text>) {
        let mut height = area.height - form.header.height - BOTTOM_INSET;
        let mut notes = self.notes(context, form);
        // While groups leave a broker's memory, their rows matter more than any note.
        let least = match context.state.phase() {
            Some(PhaseKind::Load | PhaseKind::Sweep) if context.has_names() => {
                Spacing::TIGHT.height(self.rows.len())
            }
            _ => 0,
        };
        let least = if least <= height { least.max(BODY_HEIGHT_MIN) } else { BODY_HEIGHT_MIN };
        notes.retain(|note| {
            let fits = height - note.height() - NOTES_MARGIN >= least;
            if fits {
                height -= note.height() + NOTES_MARGIN;
            }
            fits
        });
        let (x, y) = (area.x + INSET, area.y + form.header.height);
        (Area::new(x, y, area.width - 2 * INSET, height), notes)
    }

    fn notes(&self, context: &Context<'_>, form: Form) -> Vec<Text> {
        foot::notes(context, self, form, form.width - 2 * INSET - NOTES_INSET)
    }
}

/// The sides that cells may have, largest first.
fn sides(context: &Context<'_>) -> &'static [i32] {
    match (context.options.density, context.frame.height) {
        (Density::Field, _) => &[cells::PIXEL],
        (_, 1..) if context.is_crowded => {
            &[cells::LARGE, cells::MEDIUM, cells::SMALL, cells::PIXEL]
        }
        _ => &[cells::MEDIUM, cells::SMALL, cells::PIXEL],
    }
}

/// Draws all cards with one spacing and one size of cells, and adds the symbols that they use to `symbols`.
pub(super) fn draw(
    context: &Context<'_>,
    cards: &[Card<'_>],
    layout: &Layout,
    symbols: &mut BTreeSet<Symbol>,
) -> Vec<Figure> {
    let form = layout.form;
    let placed = Vec::from_iter(layout.cards.iter().filter_map(|(index, area)| {
        let card = cards.get(*index)?;
        Some((card, *index, *area, card.body(context, form, *area)))
    }));
    let bodies = || placed.iter().map(|(card, _, _, (body, _))| (*card, *body));
    // Large cells leave half of a card to the names of moved groups.
    let side = sides(context).iter().copied().find(|side| {
        let is_large = |width: i32| {
            *side > cells::SMALL
                && context.frame.height > 0
                && (*side > cells::MEDIUM || width >= NAMES_WIDTH_MIN)
        };
        bodies().all(|(card, body)| {
            let fullest = cells::height(context.state.fullest, body.width, *side);
            let height = card.cells_height(body.width, Some(*side)).max(fullest);
            let factor = if is_large(body.width) { 2 } else { 1 };
            factor * height <= body.height
        })
    });
    let height = layout.cards.first().map_or(0, |(_, area)| area.height);
    let room = Area::new(0, 0, form.width - 2 * INSET, height - form.header.height - BOTTOM_INSET);
    let all = Vec::from_iter(bodies().flat_map(|(card, _)| card.rows.iter().copied()));
    let spacing =
        Spacing::choose(context, form.size, room, rows::longest_name(context, &all), &|spacing| {
            bodies().all(|(card, body)| spacing.height(card.rows.len()) <= body.height)
        });
    let style = (spacing, spacing.lettering(context, &all, room.width));
    let draw =
        |(card, index, area, (body, notes)): &(&Card<'_>, usize, Area, (Area, Vec<Text>))| {
            let mut figure = form.header.draw(context, card, *index, *area);
            let mut names = *body;
            if !context.has_names() {
                names.height -= card.cells_height(body.width, side).min(body.height);
            }
            let mut y = rows::draw(context, card, style, names, &mut figure, symbols);
            let blocks = [(card.groups, false), (card.stale.as_slice(), true)];
            for (groups, is_stale) in blocks.into_iter().filter(|_| !context.has_names()) {
                // Stale copies keep their share of a card that is too small for all.
                let left = body.bottom() - y;
                let kept = match (is_stale, side) {
                    (false, None) => scaled(
                        u64_of(card.stale.len()),
                        u64_of(groups.len() + card.stale.len()),
                        left,
                    ),
                    _ => 0,
                };
                let room = Area::new(body.x, y, body.width, left - kept);
                let side = side.unwrap_or(cells::PIXEL);
                let part = cells::draw(context, groups, is_stale, room, side, symbols);
                y = part.as_ref().map_or(y, |part| part.area.bottom());
                figure.parts.extend(part);
            }
            y = body.bottom() + LINE_HEIGHT / 2;
            for note in notes {
                figure.add(note.clone().at(body.x + NOTES_INSET, y).class("foot"));
                y += note.height() + NOTES_MARGIN;
            }
            figure
        };
    placed.iter().map(draw).collect()
}
