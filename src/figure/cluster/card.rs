//! A broker's card: its state, its groups, and notes on what it has loaded.

use std::collections::BTreeSet;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_session::SceneBroker;
use orrery_session::view::inspect::is_isolated;

use super::cells::CellBlock;
use super::entries::{self, Entry};
use super::layout::Layout;
use super::{Context, Density};
use crate::draw::{Area, Colour, Pattern, Shape, Text, px};
use crate::keys;
use crate::{Figure, Mark, Subject};

pub(super) const PADDING: i32 = 10;

pub(super) struct Card {
    /// `None` for the groups without a coordinator.
    broker: Option<usize>,
    entries: Vec<Entry>,
    blocks: Vec<CellBlock>,
    notes: Vec<Text>,
}

impl Card {
    pub(super) fn all(context: &Context<'_>, layout: &Layout) -> Vec<Self> {
        let (scene, width) = (context.scene, layout.card_width - 2 * PADDING);
        let brokers = (0..scene.brokers.len()).map(Some);
        let has_names = context.options.density == Density::Chips;
        let card = |index: Option<usize>| {
            let broker = index.and_then(|index| scene.brokers.get(index));
            let notes = broker
                .map(|broker| notes(context, broker))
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
            .and_then(|index| Some((index, context.scene.brokers.get(index)?)));
        let mut card = match broker {
            Some((index, broker)) => header(context, layout, area, index, broker),
            None => unplaced_header(context, area),
        };
        let (x, width, mut y) = (
            area.x + PADDING,
            area.width - 2 * PADDING,
            area.y + layout.header_height,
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

fn header(
    context: &Context<'_>,
    layout: &Layout,
    area: Area,
    index: usize,
    broker: &SceneBroker,
) -> Figure {
    let mut card = Figure::new(Subject::Broker(index), area);
    let is_isolated = is_isolated(context.state.events, &broker.id);
    let listed = listed_health(context, broker);
    let colour = match broker.health {
        Health::Dead => Colour::ERROR,
        Health::Alive if !is_isolated && listed.is_none() => Colour::OK,
        _ => Colour::WARNING,
    };
    card.add(match (broker.health, colour) {
        (Health::Dead, _) => Shape::rect(area, 10)
            .pattern(Pattern::Dead)
            .stroke(Colour::OUTLINE, 1)
            .dashed(),
        (_, Colour::OK) => Shape::panel(area),
        _ => Shape::panel(area).stroke(colour, 1),
    });
    let is_wide = layout.header_height < 50;
    let actions = match (context.options.has_controls, is_wide) {
        (false, _) => 0,
        (true, true) => 104,
        (true, false) => 72,
    };
    let (x, right) = (area.x + PADDING, area.right() - actions - 6);
    let middle = area.y + if is_wide { 23 } else { 19 };
    let name = Text::name(&broker.id)
        .size(if is_wide { 17 } else { 14 })
        .bold();
    let name = name.fit(if is_wide {
        (right - x) * 3 / 5
    } else {
        right - x
    });
    let mut title = Figure::new(
        Subject::BrokerName(index),
        Area::new(x, middle - 12, name.width().max(24), 24),
    );
    title.add(name.at(x, middle));
    let words = [
        Some(Message::new(keys::FIGURE_HEALTH).with("health", broker.health.as_str())),
        listed.map(|health| Message::new(keys::FIGURE_LISTED).with("health", health.as_str())),
        is_isolated.then(|| keys::FIGURE_ISOLATED.into()),
        broker.controller.then(|| keys::FIGURE_CONTROLLER.into()),
    ];
    let words: Vec<_> = words
        .into_iter()
        .flatten()
        .map(|word| context.frame.say(word))
        .collect();
    let status = Text::new(words.join(", ")).colour(colour);
    card.add(match is_wide {
        true => status
            .wrap(right - title.area.right() - 10, 1)
            .at(title.area.right() + 10, middle + 1),
        false => status
            .wrap(area.width - 2 * PADDING + 4, 1)
            .at(x, middle + 24),
    });
    card.parts.push(title);
    if actions > 0 {
        card.parts.push(Figure::new(
            Subject::BrokerActions(index),
            Area::new(right, middle - 16, actions, 32),
        ));
    }
    card
}

fn unplaced_header(context: &Context<'_>, area: Area) -> Figure {
    let title = context.frame.say(keys::FIGURE_NO_COORDINATOR);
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

/// The health in the loaded assignment or in the file, where it is not that of the process.
fn listed_health(context: &Context<'_>, broker: &SceneBroker) -> Option<Health> {
    let in_file = context
        .state
        .file()
        .and_then(|file| file.health(&broker.id));
    [broker.listed, in_file]
        .into_iter()
        .flatten()
        .find(|listed| *listed != broker.health)
}

fn notes(context: &Context<'_>, broker: &SceneBroker) -> Vec<Text> {
    let text = |message: Message| Text::new(context.frame.say(message)).dim();
    let warning = |message| text(message).bold().colour(Colour::WARNING);
    let count = |key: Key, count: usize| Message::new(key).with("count", u64_of(count));
    if context.state.is_kafka() {
        let led = broker.offsets_partitions.len();
        let awaits_election = broker.health == Health::Dead && led > 0;
        return Vec::from_iter(
            awaits_election.then(|| warning(count(keys::FIGURE_STILL_LEADS, led))),
        );
    }
    let mut notes = Vec::from_iter(placement_note(context, broker).map(text));
    let running = context.state.system().and_then(|system| system.kaas().ok());
    let Some(cluster) = running.filter(|_| broker.health != Health::Dead) else {
        return notes;
    };
    if context.options.memory {
        let placements = count(keys::FIGURE_PLACEMENTS, broker.pinned)
            .with("hashed", u64_of(broker.groups.len() - broker.pinned));
        notes.push(text(
            placements.with("resident", u64_of(cluster.resident(&broker.id).len())),
        ));
    }
    let version = |key, version: i64| Message::new(key).with("version", version.to_string());
    notes.push(match broker.version {
        Some(own) if broker.version == context.scene.file_version => {
            text(version(keys::FIGURE_LOADED, own))
        }
        Some(own) => warning(version(keys::FIGURE_BEHIND, own)),
        None => warning(keys::FIGURE_NO_ASSIGNMENT.into()),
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
