//! A broker's card: its groups by name or as cells, and notes at its foot.

use std::collections::BTreeSet;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::assignment::Health;
use orrery_session::{PhaseKind, SceneBroker};

use super::layout::{Form, Layout};
use super::sections::{self, Section, Spacing};
use super::symbol::Symbol;
use super::{Context, Density, cells, exchange};
use crate::draw::{Area, Colour, Shape, Text, scaled};
use crate::{Figure, keys};

const INSET: i32 = 8;
/// A note is left out if it would leave the groups less than this height.
const BODY_HEIGHT_MIN: i32 = 44;
/// The greatest heights of cells and of the names above them, if the frame does not limit the height.
const CELLS_HEIGHT_MAX: i32 = 400;
const NAMES_HEIGHT_MAX: i32 = 160;
/// In a card narrower than this, cells take priority over names.
const NAMES_WIDTH_MIN: i32 = 130;
const BOTTOM_INSET: i32 = 6;
const NOTE_LINES_MAX: usize = 5;
/// The distance from the line above the notes to the middle of the first.
const NOTES_DROP: i32 = 9;

pub(super) struct Card<'a> {
    /// `None` for the groups that are on no broker's card.
    pub(super) broker: Option<&'a SceneBroker>,
    pub(super) is_removed: bool,
    pub(super) groups: &'a [usize],
    /// The groups of which it holds a stale copy.
    pub(super) stale: Vec<usize>,
    sections: Vec<Section<'a>>,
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
                sections: Vec::new(),
            };
            card.sections = sections::of(context, &card, &swept);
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
        let names =
            sections::height(&self.sections, Spacing::roomy(context, form.size, width), width, 0);
        let body = if context.has_names() {
            names
        } else {
            let cells = self.cells_height(width, sides(context).first().copied());
            names.min(NAMES_HEIGHT_MAX) + cells.min(CELLS_HEIGHT_MAX)
        };
        let notes = self.notes(context, form).into_iter();
        let notes = notes.chain(self.cache_note(context, form));
        let notes: i32 = notes.map(|note| note.height()).sum();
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
        let names =
            || sections::height(&self.sections, Spacing::tight(), area.width - 2 * INSET, 0);
        let least = match context.state.phase() {
            Some(PhaseKind::Load | PhaseKind::Sweep) if context.has_names() => names(),
            _ => 0,
        };
        let least = if least <= height { least.max(BODY_HEIGHT_MIN) } else { BODY_HEIGHT_MIN };
        notes.retain(|note| {
            let fits = height - note.height() >= least;
            if fits {
                height -= note.height();
            }
            fits
        });
        // It never takes the place of a group's name.
        if let Some(note) = self.cache_note(context, form)
            && height - note.height() >= names().max(BODY_HEIGHT_MIN)
        {
            height -= note.height();
            notes.push(note);
        }
        let (x, y) = (area.x + INSET, area.y + form.header.height);
        (Area::new(x, y, area.width - 2 * INSET, height), notes)
    }

    fn notes(&self, context: &Context<'_>, form: Form) -> Vec<Text> {
        let mut notes = form.header.texts(context, self, form.width).2;
        notes.extend(self.filtered_out(context));
        if let Some(broker) = self.broker
            && !self.is_removed
        {
            let has_prose = !context.is_crowded;
            notes.retain(|note| has_prose || note.width() <= form.width - 2 * INSET);
            let is_there = |slot: &u32| {
                context
                    .scene
                    .brokers
                    .get(usize_of(*slot))
                    .is_some_and(|there| there.id == broker.id)
            };
            if has_prose
                && broker.fallback.is_some()
                && let Some(slot) = broker.slot
                && !is_there(&slot)
            {
                let note = Message::new(keys::FIGURE_SORTED_SLOT).with("slot", slot);
                notes.push(Text::new(context.frame.say(note)).dim());
            }
            notes.extend(self.memory_notes(context, broker));
            if has_prose && !form.has_lane && !context.state.is_brief() {
                notes.extend(exchange::of(context, broker).map(|exchange| exchange.text(context)));
            }
        }
        let wrapped = |note: Text| note.wrap(form.width - 2 * INSET - 2, NOTE_LINES_MAX);
        notes.into_iter().map(wrapped).collect()
    }

    /// How many of its groups the filter hides. Otherwise the broker would seem not to have them.
    fn filtered_out(&self, context: &Context<'_>) -> Option<Text> {
        let hidden = (self.groups.iter()).filter(|index| !context.is_shown(**index));
        let count = u64_of(hidden.count());
        let note = Message::new(keys::FIGURE_FILTERED_OUT).with("count", count);
        (count > 0).then(|| Text::new(context.frame.say(note)).dim())
    }

    /// What a running kaas broker has loaded: on request, or if that is not the file's version.
    fn memory_notes(&self, context: &Context<'_>, broker: &SceneBroker) -> Vec<Text> {
        let running = context.state.system().and_then(|system| system.kaas().ok());
        let Some(cluster) = running.filter(|_| broker.health != Health::Dead) else {
            return Vec::new();
        };
        let text = |message: Message| Text::new(context.frame.say(message)).dim();
        let versioned =
            |key: Key, version: i64| Message::new(key).with("version", version.to_string());
        let memory = context.options.memory;
        let is_current = broker.version == context.scene.file_version;
        let placements = memory.then(|| {
            let resident = cluster.resident(&broker.id).len() + self.stale.len();
            Message::new(keys::FIGURE_PLACEMENTS)
                .with("count", u64_of(broker.pinned))
                .with("hashed", u64_of(broker.groups.len() - broker.pinned))
                .with("resident", u64_of(resident - broker.stale.len()))
        });
        let version = match broker.version {
            Some(version) if is_current => {
                memory.then(|| text(versioned(keys::FIGURE_LOADED, version)))
            }
            _ if context.is_crowded && !memory => None,
            Some(_) if context.state.phase() == Some(PhaseKind::Write) => None,
            Some(version) => {
                Some(text(versioned(keys::FIGURE_BEHIND, version)).colour(Colour::PIN))
            }
            None => Some(text(keys::FIGURE_NO_ASSIGNMENT.into()).colour(Colour::PIN)),
        };
        placements.map(text).into_iter().chain(version).collect()
    }

    /// The number of its stale caches, where those decide whether a move is safe.
    fn cache_note(&self, context: &Context<'_>, form: Form) -> Option<Text> {
        let cluster = context.state.system()?.kaas().ok()?;
        let is_wanted = context.options.memory || !context.is_crowded;
        let broker = (self.broker).filter(|_| is_wanted && cluster.design().depends_on_cache())?;
        let count = u64_of(cluster.stale_caches(&broker.id).len());
        let note = Message::new(keys::FIGURE_STALE_CACHES).with("count", count);
        (count > 0).then(|| {
            let text = Text::new(context.frame.say(note)).colour(Colour::WARNING);
            text.wrap(form.width - 2 * INSET - 2, NOTE_LINES_MAX)
        })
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
    let room = Area::new(0, 0, form.width - 2 * INSET, height - form.header.height);
    let names = bodies().flat_map(|(card, _)| &card.sections);
    let longest = names.map(|section| section.longest_name(context)).max();
    let spacing =
        Spacing::choose(context, form.size, room, longest.unwrap_or_default(), &|spacing| {
            let height =
                |card: &Card<'_>, width| sections::height(&card.sections, spacing, width, 0);
            bodies().all(|(card, body)| height(card, body.width) <= body.height)
        });
    let draw =
        |(card, index, area, (body, notes)): &(&Card<'_>, usize, Area, (Area, Vec<Text>))| {
            let mut figure = form.header.draw(context, card, *index, *area);
            let mut names = *body;
            if !context.has_names() {
                names.height -= card.cells_height(body.width, side).min(body.height);
            }
            let mut y =
                sections::draw(context, &card.sections, spacing, names, &mut figure, symbols);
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
            y = body.bottom() + NOTES_DROP;
            if !notes.is_empty() {
                figure.add(
                    Shape::rect(Area::new(body.x, body.bottom(), body.width, 1), 0)
                        .fill(Colour::LINE),
                );
            }
            for note in notes {
                figure.add(note.clone().at(body.x + 2, y));
                y += note.height();
            }
            figure
        };
    placed.iter().map(draw).collect()
}
