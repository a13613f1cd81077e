//! A broker's card: its state, its groups, and notes on what it has loaded.

use std::collections::BTreeSet;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_session::{PhaseKind, SceneBroker};

use super::cells::CellBlock;
use super::entries::{self, Entry};
use super::layout::Layout;
use super::{Context, Density};
use crate::draw::{Area, Colour, Shape, Text, px};
use crate::keys;
use crate::{Figure, Mark, Subject};

pub(super) const PADDING: i32 = 10;

pub(super) struct Card {
    /// An index into [`Context::brokers`]. `None` for the groups that are on no broker's card.
    broker: Option<usize>,
    entries: Vec<Entry>,
    blocks: Vec<CellBlock>,
    notes: Vec<Text>,
}

impl Card {
    pub(super) fn all(context: &Context<'_>, layout: &Layout) -> Vec<Self> {
        let (scene, width) = (context.scene, layout.card_width - 2 * PADDING);
        let brokers = (0..context.brokers().count()).map(Some);
        let has_names = context.options.density == Density::Chips;
        let card = |index: Option<usize>| {
            let broker = index.and_then(|index| context.brokers().nth(index));
            let notes = index
                .and_then(|index| scene.brokers.get(index))
                .map(|broker| notes(context, layout, broker))
                .unwrap_or_default()
                .into_iter();
            Self {
                broker: index,
                entries: if has_names {
                    entries::of(context, broker)
                } else {
                    Vec::new()
                },
                blocks: if has_names {
                    Vec::new()
                } else {
                    CellBlock::all(context, broker, width)
                },
                notes: notes.map(|note| note.wrap(width, 6)).collect(),
            }
        };
        brokers
            .chain((!scene.unplaced.is_empty()).then_some(None))
            .map(card)
            .collect()
    }

    pub(super) const fn rows(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn content_height(&self, layout: &Layout) -> i32 {
        let blocks: i32 = self.blocks.iter().map(CellBlock::height).sum();
        px(self.rows()) * layout.row_height + blocks + self.notes_height() + PADDING - 2
    }

    fn notes_height(&self) -> i32 {
        self.notes.iter().map(Text::height).sum()
    }

    /// Adds the marks that it uses to `marks`.
    pub(super) fn draw(
        &self,
        context: &Context<'_>,
        layout: &Layout,
        area: Area,
        marks: &mut BTreeSet<Mark>,
    ) -> Figure {
        let broker = self
            .broker
            .and_then(|index| Some((index, context.brokers().nth(index)?)));
        let mut card = match broker {
            Some((index, broker)) if index >= context.scene.brokers.len() => {
                removed_header(context, area, broker)
            }
            Some((index, broker)) => layout.header.draw(context, area, index, broker),
            None => unplaced_header(context, area),
        };
        let (x, width, mut y) = (
            area.x + PADDING,
            area.width - 2 * PADDING,
            area.y + layout.header.height(),
        );
        for entry in &self.entries {
            let row = Area::new(
                x,
                y,
                width,
                layout.row_height - if layout.row_height > 28 { 4 } else { 2 },
            );
            card.parts.extend(entry.draw(context, row, marks));
            y += layout.row_height;
        }
        for block in &self.blocks {
            block.draw((x, y), &mut card, marks);
            y += block.height();
        }
        y = area.bottom() - self.notes_height() + 3;
        for note in &self.notes {
            card.add(note.clone().at(x, y));
            y += note.height();
        }
        card
    }
}

fn removed_header(context: &Context<'_>, area: Area, broker: &SceneBroker) -> Figure {
    let status = context.frame.say(keys::FIGURE_REMOVED);
    let (x, width) = (area.x + PADDING, area.width - 2 * PADDING);
    let mut card = Figure::new(Subject::Picture, area);
    card.add(
        Shape::rect(area, 10)
            .stroke(Colour::OUTLINE, 1)
            .dashes(2, 4),
    );
    let name = Text::name(&broker.id).size(14).bold().colour(Colour::FAINT);
    card.add(
        name.fit_among(width, context.broker_ids())
            .at(x, area.y + 15),
    );
    card.add(
        Text::new(&status)
            .colour(Colour::FAINT)
            .wrap(width, 1)
            .at(x, area.y + 32),
    );
    Figure {
        description: format!("{}, {status}", shown(&broker.id)),
        ..card
    }
}

/// The groups of a dead broker have no coordinator either, but they stay on its card.
fn unplaced_header(context: &Context<'_>, area: Area) -> Figure {
    let title = context.frame.say(keys::FIGURE_NO_BROKER);
    let mut card = Figure::new(Subject::Unplaced, area);
    card.add(Shape::panel(area).stroke(Colour::ERROR_LINE, 1).dashed());
    let text = Text::new(&title).size(14).bold().colour(Colour::ERROR);
    card.add(
        text.wrap(area.width - 2 * PADDING, 2)
            .at(area.x + PADDING, area.y + 20),
    );
    Figure {
        description: title,
        ..card
    }
}

fn notes(context: &Context<'_>, layout: &Layout, broker: &SceneBroker) -> Vec<Text> {
    let text = |message: Message| Text::new(context.frame.say(message)).dim();
    let warning = |message| text(message).bold().colour(Colour::WARNING);
    let count = |key: Key, count: usize| Message::new(key).with("count", u64_of(count));
    if context.state.is_kafka() {
        let led = broker.offsets_partitions.len();
        let awaits_election = broker.health == Health::Dead && led > 0;
        let has_expired = context.state.phase() == Some(PhaseKind::Notice);
        let notes = [
            has_expired.then(|| keys::FIGURE_SESSION_EXPIRED.into()),
            Some(count(keys::FIGURE_STILL_LEADS, led)),
        ];
        return notes
            .into_iter()
            .flatten()
            .filter(|_| awaits_election)
            .map(warning)
            .collect();
    }
    let mut notes = Vec::from_iter(placement_note(context, broker).map(text));
    let running = context.state.system().and_then(|system| system.kaas().ok());
    let Some(cluster) = running.filter(|_| broker.health != Health::Dead) else {
        return notes;
    };
    if context.options.memory {
        let placements = count(keys::FIGURE_PLACEMENTS, broker.pinned)
            .with("hashed", u64_of(broker.groups.len() - broker.pinned));
        let resident = cluster.resident(&broker.id).len() + context.sweeps_of(broker).0.len();
        notes.push(text(placements.with("resident", u64_of(resident))));
    }
    // Above the volume, the lane has the exchanges.
    let exchanges = super::exchange::of(context, broker).filter(|_| !layout.is_aligned);
    notes.extend(exchanges.map(|exchange| exchange.text(context)));
    notes.extend(match broker.version {
        Some(own) if context.options.memory && broker.version == context.scene.file_version => {
            Some(text(
                Message::new(keys::FIGURE_LOADED).with("version", own.to_string()),
            ))
        }
        Some(own)
            if broker.version != context.scene.file_version
                && context.state.phase() != Some(PhaseKind::Write) =>
        {
            Some(warning(
                Message::new(keys::FIGURE_BEHIND).with("version", own.to_string()),
            ))
        }
        Some(_) => None,
        None => Some(warning(keys::FIGURE_NO_ASSIGNMENT.into())),
    });
    notes
}

/// Explains a kaas broker that is down or empty.
fn placement_note(context: &Context<'_>, broker: &SceneBroker) -> Option<Message> {
    match (broker.listed, broker.slot, &broker.fallback) {
        (None, ..) => Some(keys::FIGURE_NOT_LISTED.into()),
        (_, Some(slot), Some(fallback)) => Some(
            Message::new(
                match context
                    .scene
                    .brokers
                    .get(usize_of(slot))
                    .is_some_and(|there| there.id == broker.id)
                {
                    true => keys::FIGURE_KEEPS_SLOT,
                    false => keys::FIGURE_KEEPS_SORTED_SLOT,
                },
            )
            .with("slot", slot)
            .with("broker", shown(fallback)),
        ),
        _ => (broker.groups.is_empty() && !context.scene.groups.is_empty())
            .then(|| keys::FIGURE_NO_GROUPS.into()),
    }
}
