//! What waits for a broker, as a chain of three boxes: who needs it, the thing itself, and that broker.

use std::collections::BTreeSet;

use orrery_analysis::overview::Blockage;
use orrery_figure::draw::{
    Area, CHIP_RADIUS, Colour, HEADING_SIZE, LINE_HEIGHT, Line, NARROW_WIDTH, PADDING, Shape, Text,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::counted;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::{first_few, shown};

use crate::keys;

const NAMES_MAX: usize = 3;
const HEADING_HEIGHT: i32 = 38;
const INSET: i32 = 9;
const ARROW_LENGTH: i32 = 34;
const LINES_MAX: usize = 4;

/// The title and the sentence of a box.
type Link = (String, String);

/// Draws the first blockage, and counts the others.
#[must_use]
pub fn draw(frame: Frame, blockages: &[Blockage]) -> Option<Figure> {
    let (first, others) = blockages.split_first()?;
    let (ink, fill, heading, more) = match first {
        Blockage::Marker { .. } => (
            Colour::WARNING,
            Colour::WARNING_SOFT,
            keys::BLOCKAGE_MARKER,
            keys::BLOCKAGE_MORE_MARKERS,
        ),
        Blockage::Leaderless { .. } => (
            Colour::ERROR,
            Colour::ERROR_SOFT,
            keys::BLOCKAGE_PARTITION,
            keys::BLOCKAGE_MORE_PARTITIONS,
        ),
    };
    let (is_narrow, room) = (frame.width < NARROW_WIDTH, frame.width - 2 * PADDING);
    let width = if is_narrow { room } else { (room - 2 * ARROW_LENGTH) / 3 };
    let (links, inner) = (links(frame, first), width - 2 * INSET);
    let mut figure = Figure::new(Subject::Picture, Area::default());
    figure.description = links.iter().map(|(title, text)| format!("{title}: {text} ")).collect();
    let heading = Text::new(frame.say(heading)).size(HEADING_SIZE).bold();
    figure.add(heading.wrap(room, 1).at(PADDING, HEADING_HEIGHT / 2));

    let texts = links.map(|(title, text)| {
        (Text::new(title).bold().fit(inner), Text::new(text).wrap(inner, LINES_MAX))
    });
    let height = 2 * INSET + LINE_HEIGHT + texts.iter().map(|(_, text)| text.height()).max()?;
    let areas @ [source, middle, broker] = [0, 1, 2].map(|index| match is_narrow {
        true => Area::new(PADDING, HEADING_HEIGHT + index * (height + ARROW_LENGTH), width, height),
        false => Area::new(PADDING + index * (width + ARROW_LENGTH), HEADING_HEIGHT, width, height),
    });
    let arrow = |from: Area, to: Area| match is_narrow {
        true => Line::straight((from.centre_x(), from.bottom()), (to.centre_x(), to.y)),
        false => Line::straight((from.right(), from.centre_y()), (to.x, to.centre_y())),
    };
    figure.add(Shape::rect(source, CHIP_RADIUS).stroke(Colour::HATCH, 1));
    figure.add(Shape::rect(middle, CHIP_RADIUS).fill(fill).stroke(ink, 1).class("blockage"));
    figure.add(Shape::rect(broker, CHIP_RADIUS).stroke(ink, 2).dashed());
    figure.shapes.extend(arrow(source, middle).style(Colour::OUTLINE, 2).arrow("reaches"));
    figure.shapes.extend(arrow(middle, broker).style(ink, 2).dashed_if(true).arrow("waits"));
    for ((title, text), area) in texts.into_iter().zip(areas) {
        let (x, y) = (area.x + INSET, area.y + INSET + LINE_HEIGHT / 2);
        figure.shapes.extend([title.at(x, y), text.at(x, y + LINE_HEIGHT)]);
    }
    let mut bottom = broker.bottom() + INSET;
    if let Some(more) = counted(more, others.len()) {
        let text = Text::new(frame.say(more)).colour(ink).wrap(room, 1);
        figure.description += &text.plain();
        figure.add(text.at(PADDING, bottom + LINE_HEIGHT / 2));
        bottom += LINE_HEIGHT;
    }
    figure.area = Area::new(0, 0, frame.width, bottom + INSET);
    figure.shapes.insert(0, Shape::panel(figure.area));
    Some(figure)
}

fn links(frame: Frame, blockage: &Blockage) -> [Link; 3] {
    match blockage {
        Blockage::Marker { transaction, is_commit, coordinator, recipient, groups } => {
            let duty = Message::new(keys::BLOCKAGE_COORDINATES)
                .with("transaction", shown(transaction))
                .with("count", u64_of(groups.len()))
                .with("groups", first_few(groups.iter().map(|id| shown(id)), NAMES_MAX));
            let marker = if *is_commit { keys::BLOCKAGE_COMMIT } else { keys::BLOCKAGE_ABORT };
            [
                (
                    coordinator.as_deref().map_or_else(|| frame.say(keys::FIGURE_NO_BROKER), shown),
                    frame.say(duty),
                ),
                (frame.say(marker), frame.say(keys::BLOCKAGE_QUEUED)),
                (shown(recipient), frame.say(keys::BLOCKAGE_RECIPIENT)),
            ]
        }
        Blockage::Leaderless { topic, partition, holds_offsets, down, running } => {
            let (clients, effect) = match holds_offsets {
                true => (keys::BLOCKAGE_GROUPS, keys::BLOCKAGE_NO_COMMIT),
                false => (keys::BLOCKAGE_CLIENTS, keys::BLOCKAGE_NO_ACCESS),
            };
            let naming = |key: Key, ids: &BTreeSet<u32>| {
                let names = first_few(ids.iter().map(|id| format!("broker-{id}")), NAMES_MAX);
                Some(frame.say(Message::new(key).naming("brokers", names)?))
            };
            let replicas =
                [naming(keys::BLOCKAGE_DOWN, down), naming(keys::BLOCKAGE_RUNNING, running)];
            [
                (frame.say(clients), frame.say(effect)),
                (shown(&format!("{topic}-{partition}")), frame.say(keys::BLOCKAGE_NO_LEADER)),
                (
                    frame.say(keys::BLOCKAGE_REPLICAS),
                    Vec::from_iter(replicas.into_iter().flatten()).join(" "),
                ),
            ]
        }
    }
}
