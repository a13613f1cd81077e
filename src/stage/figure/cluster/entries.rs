//! The entries of the broker set and the alive set, one above each card. In the page, each is a control.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kafka::cluster::Cluster;
use orrery_model::sim::System;
use orrery_session::SceneBroker;

use super::layout::Layout;
use super::{Context, Input};
use crate::draw::{Area, Colour, Point, Shape, TARGET_SIZE, TEXT_SIZE, Text};
use crate::route::{Route, naming};
use crate::{Figure, Subject, keys};

const HEIGHT: i32 = 30;
/// An entry is at most this many times as wide as its text size.
const WIDTH_EM_MAX: i32 = 11;
/// The room on each side of an entry, for the arrows that pass it.
pub(super) const PASSAGE: i32 = 8;
const INSET: i32 = 6;
const SWITCH_SIZE: (i32, i32) = (24, 14);
const KNOB_RADIUS: i32 = 5;

/// What a row says about one broker.
struct Entry {
    /// The long and the short form.
    labels: [Message; 2],
    /// Whether the broker is in the row's set.
    is_member: bool,
}

impl Entry {
    fn new(label: impl Into<Message>, is_member: bool) -> Self {
        let label = label.into();
        Self { labels: [label.clone(), label], is_member }
    }
}

/// The place of a row's entry above a card.
pub(super) fn place(layout: &Layout, row: Area, card: Area) -> Area {
    let width = (card.width - 2 * PASSAGE).min(WIDTH_EM_MAX * layout.form.size);
    Area::new(card.centre_x() - width / 2, row.centre_y() - HEIGHT / 2, width, HEIGHT)
}

fn outlined(shape: Shape, is_on_route: bool) -> Shape {
    match is_on_route {
        true => shape.fill(Colour::SURFACE).stroke(Colour::ACCENT, 2),
        false => shape.fill(Colour::SURFACE).stroke(Colour::HATCH, 1),
    }
}

/// Draws the entries of a set with one form of label, and returns the room for their controls.
pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    input: Input,
    row: Area,
    figure: &mut Figure,
) -> Vec<Figure> {
    let is_broker_set = input == Input::BrokerSet;
    let chosen = route.filter(|route| !route.is_pinned()).and_then(|route| match is_broker_set {
        true => route.preferred.as_ref(),
        false => route.coordinator.as_ref(),
    });
    let control_width = if context.can_edit_file() { TARGET_SIZE } else { 0 };
    let room = |area: Area| area.width - control_width - 2 * INSET;
    let text = |label: &Message| Text::new(context.frame.say(label.clone())).size(layout.form.size);
    let placed =
        Vec::from_iter(context.scene.brokers.iter().enumerate().filter_map(|(index, broker)| {
            let entry = match context.state.system() {
                Some(System::Kafka(cluster)) if is_broker_set => {
                    partitions(context, cluster, broker)
                }
                Some(System::Kafka(_)) => leader(context, broker),
                _ if is_broker_set => in_broker_set(context, broker),
                _ => in_alive_set(context, broker),
            };
            Some((index, broker, entry, place(layout, row, layout.card(context, &broker.id)?)))
        }));
    let is_long =
        placed.iter().all(|(.., entry, area)| text(&entry.labels[0]).bold().width() <= room(*area));

    let mut controls = Vec::new();
    for (index, broker, Entry { labels: [long, short], is_member }, area) in placed {
        let is_chosen = is_member && chosen == Some(&broker.id);
        let colour = match is_member {
            _ if is_chosen => Colour::ACCENT,
            false if broker.listed.is_some() || broker.health == Health::Dead => Colour::ERROR,
            _ => Colour::DIM,
        };
        figure.add(outlined(Shape::rect(area, HEIGHT / 2), is_chosen));
        let mut label =
            text(if is_long { &long } else { &short }).bold_if(is_chosen).colour(colour).centred();
        if label.width() > room(area) {
            label = label.size(TEXT_SIZE).bold_if(false).fit(room(area) + INSET);
        }
        let y = area.centre_y();
        // The label of a slot leaves its middle only where the cross needs that room.
        let shift = match is_broker_set {
            true => (area.width / 2 - control_width - INSET / 2 - label.width() / 2).min(0),
            false => (control_width + INSET * control_width.signum()) / 2,
        };
        let left = area.centre_x() + shift - label.width() / 2;
        figure.add(label.at(area.centre_x() + shift, y).class("entry"));
        if context.can_edit_file() && is_broker_set {
            controls.push(Figure::new(Subject::SlotAction(index), area));
        } else if context.can_edit_file() {
            // The switch acts on the broker. The label follows once the file has the change.
            figure
                .shapes
                .extend(switch((left - INSET - SWITCH_SIZE.0, y), broker.health == Health::Alive));
            controls.push(Figure::new(Subject::AliveAction(index), area));
        }
    }
    controls
}

/// A switch, from the middle of its left edge.
fn switch((x, y): Point, is_on: bool) -> [Shape; 2] {
    let (width, height) = SWITCH_SIZE;
    let track = Shape::rect(Area::new(x, y - height / 2, width, height), height / 2);
    let (colour, knob_x) = match is_on {
        true => (Colour::OK, x + width - height / 2),
        false => (Colour::OUTLINE, x + height / 2),
    };
    [track.fill(colour), Shape::circle((knob_x, y), KNOB_RADIUS).fill(Colour::SURFACE)]
}

fn in_broker_set(context: &Context<'_>, broker: &SceneBroker) -> Entry {
    if let Some(view) = context.state.view().filter(|view| !view.has_slots()) {
        return match view.health(&broker.id) {
            Some(_) => Entry::new(keys::FIGURE_LISTED_BROKERS, true),
            None => Entry::new(keys::FIGURE_UNLISTED, false),
        };
    }
    let Some(slot) = context.state.slot_of(broker) else {
        return Entry::new(keys::FIGURE_NO_SLOT, false);
    };
    let labels = [keys::FIGURE_SLOT_NAMED, keys::FIGURE_SLOT]
        .map(|key| naming(key, &broker.id).with("number", slot));
    Entry { labels, is_member: true }
}

/// The health that the file lists. The card below has the broker's real state.
fn in_alive_set(context: &Context<'_>, broker: &SceneBroker) -> Entry {
    let listed = context.state.view().and_then(|view| view.health(&broker.id));
    let Some(health) = listed else {
        return Entry::new(keys::FIGURE_UNLISTED, false);
    };
    let labels = match health == broker.health {
        true => [keys::FIGURE_HEALTH; 2],
        // The switch beside the label has the real state.
        false => [keys::FIGURE_LISTED, keys::FIGURE_LISTED_SHORT],
    };
    Entry {
        labels: labels.map(|key| Message::new(key).with("health", health.as_str())),
        is_member: context.state.alive_index(broker).is_some(),
    }
}

/// The offsets partitions that a broker leads. That of the followed group is named first.
fn partitions(context: &Context<'_>, cluster: &Cluster, broker: &SceneBroker) -> Entry {
    let led = &broker.offsets_partitions;
    let followed = context
        .group
        .map(|group| cluster.partition(group))
        .filter(|partition| led.contains(partition));
    let Some(first) = followed.or(led.first().copied()) else {
        return Entry::new(keys::FIGURE_NO_PARTITION, true);
    };
    let labels = [keys::FIGURE_LED_PARTITIONS, keys::FIGURE_LED_PARTITIONS_SHORT]
        .map(|key| Message::new(key).with("partition", first).with("count", u64_of(led.len() - 1)));
    Entry { labels, is_member: true }
}

fn leader(context: &Context<'_>, broker: &SceneBroker) -> Entry {
    match broker.health {
        Health::Dead => Entry::new(keys::FIGURE_NOT_ALIVE, false),
        _ => Entry::new(naming(keys::FIGURE_BROKER, &context.state.broker_name(&broker.id)), true),
    }
}
