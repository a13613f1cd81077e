//! The route of one group. In the full form it runs down through its inputs: `assignment.json`, the
//! broker set and the alive set, or in Apache Kafka the hash, the offsets partitions and their leaders.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::System;
use orrery_session::SceneBroker;
use orrery_session::view::inspect::{FileStatus, file_status};

use super::Context;
use super::layout::{Layout, TITLE_HEIGHT};
use crate::draw::{
    Area, BOX_RADIUS, Colour, LABEL_GAP, LABEL_RADIUS, LINE_HEIGHT, Line, Point, Shape,
    TARGET_SIZE, TEXT_SIZE, Text,
};
use crate::route::naming;
use crate::route::{self, Route};
use crate::{Figure, Mark, Subject, keys};

pub(super) const FILE_HEIGHT: i32 = 40;
const ENTRY_HEIGHT: i32 = 28;
const EDIT_WIDTH: i32 = 40;
/// The room on each side of an entry, for the arrows that pass it.
const PASSAGE: i32 = 22;
const FILE_INSET: i32 = 12;
const PIN_WIDTH: i32 = 20;

pub(super) fn draw(context: &Context<'_>, layout: &Layout, figure: &mut Figure) {
    let (frame, size, heading) = (context.frame, layout.form.size, layout.heading);
    let first_box = layout.boxes.map(route::boxes).map(|[first, ..]| first);
    let Some(bottom) =
        (layout.rows.map(|[.., last]| last.y + ENTRY_HEIGHT)).or(layout.boxes.map(Area::bottom))
    else {
        return;
    };
    let route = context.group.map(|group| context.state.route(group));
    let left = layout.caption.x;
    let area = Area::new(left, heading.y, frame.width - 2 * left, bottom - heading.y);
    let mut part = Figure::new(Subject::Picture, area);
    // The route passes behind the words of the file, and over the rest of it.
    let mut crossing = None;
    if let Some(route) = &route {
        part = route.figure(frame, area);
        let mut title = Figure::default();
        let name = route.draw_heading(frame, heading, size, &mut title);
        if let Some(rows) = layout.rows {
            route.draw_labels(frame, rows, size, &mut part);
            draw_arrows(context, layout, route, (name, rows), &mut part);
            if let Some(id) = &route.preferred
                && !route.is_pinned
            {
                crossing = layout.card(context, id).map(Area::centre_x);
            }
        } else if let Some(boxes) = layout.boxes {
            route.draw_boxes(frame, boxes, &mut part);
        }
        part.shapes.extend(title.shapes);
    } else {
        let text = Text::new(frame.say(keys::FIGURE_NO_ROUTE)).size(size).dim();
        let room = layout.boxes.unwrap_or(heading);
        part.add(text.wrap(room.width, 2).at(room.x, room.y + LINE_HEIGHT));
        let titles = if context.state.is_kafka() {
            [
                keys::FIGURE_HASH_CODE_TITLE,
                keys::FIGURE_PARTITION_TITLE,
                keys::FIGURE_LEADERS_TITLE,
            ]
        } else {
            [
                keys::FIGURE_FILE_TITLE,
                keys::FIGURE_BROKER_SET,
                keys::FIGURE_ALIVE_SET,
            ]
        };
        for (row, title) in layout.rows.into_iter().flatten().zip(titles) {
            let title = Text::new(frame.say(title)).size(size + 1).bold();
            part.add(title.at(row.x, row.y + ENTRY_HEIGHT / 2));
        }
    }
    let mut edit = first_box.map(|area| (area.right() - 8, area.y + 13));
    let mut actions = Vec::new();
    if let Some([first, second, third]) = layout.rows {
        let title = Text::new(frame.say(keys::FIGURE_COORDINATORS))
            .size(size + 1)
            .bold();
        figure.add(title.at(third.x, third.bottom() + TITLE_HEIGHT / 2 - 2));
        let x = first.right() + LABEL_GAP;
        let file = Area::new(x, first.y, area.right() - x, FILE_HEIGHT);
        let end = draw_file(context, file, size, &mut part);
        if let Some((x, end)) = crossing.zip(end)
            && (end + LABEL_GAP..file.right() - EDIT_WIDTH - 16).contains(&x)
        {
            let line = Line::straight((x, file.y), (x, file.bottom()));
            part.add(line.style(Colour::ACCENT, 2).shape());
        }
        edit = Some((
            end.map_or(x + EDIT_WIDTH, |_| file.right() - FILE_INSET),
            file.centre_y(),
        ));
        for (y, is_slot) in [(second.y, true), (third.y, false)] {
            actions.extend(draw_set(
                context,
                layout,
                route.as_ref(),
                (y, is_slot),
                &mut part,
            ));
        }
    }
    figure.parts.push(part);
    if context.options.has_controls && !context.state.is_kafka() {
        if let Some((right, y)) = edit {
            let top = y - TARGET_SIZE / 2;
            let area = Area::new(right - EDIT_WIDTH, top, EDIT_WIDTH, TARGET_SIZE);
            let link = Figure::new(Subject::EditAssignment, area);
            figure.parts.push(link);
        }
        figure.parts.extend(actions);
    }
}

/// The route's line. The file and the entries are drawn over it.
fn draw_arrows(
    context: &Context<'_>,
    layout: &Layout,
    route: &Route,
    (name, [_, slots, alive]): (Area, [Area; 3]),
    figure: &mut Figure,
) -> Option<()> {
    let card = |id: &Option<std::sync::Arc<str>>| layout.card(context, id.as_deref()?);
    let mut arrow = |path: String, (x, y): Point, class| {
        figure.add(Shape::path(format!("{path}V{}", y - 9)).stroke(Colour::ACCENT, 2));
        let head = Line::straight((x, y - 10), (x, y - 2)).style(Colour::ACCENT, 2);
        figure.shapes.extend(head.arrow(class));
    };
    let from_name = |x: i32| format!("M{} {}H{}q10 0 10 10", name.x + 13, name.centre_y(), x - 10);
    if route.is_pinned {
        let unplaced = || layout.cards.last().map(|(_, area)| *area);
        let to = card(&route.coordinator).or_else(unplaced)?;
        let x = to.right() - PASSAGE / 2;
        arrow(from_name(x), (x, to.y), "route-pin");
        return Some(());
    }
    let x = card(&route.preferred)?.centre_x();
    arrow(from_name(x), (x, slots.y), "route-hash");
    let to = card(&route.coordinator)?;
    let (end, below) = (to.centre_x(), slots.y + ENTRY_HEIGHT);
    arrow(
        format!("M{end} {}", alive.y + ENTRY_HEIGHT),
        (end, to.y),
        "route-end",
    );
    if end == x {
        arrow(format!("M{x} {below}"), (x, alive.y), "");
        return Some(());
    }
    let (lane, turn) = (below.midpoint(alive.y) - 2, 10 * (end - x).signum());
    let path = format!(
        "M{x} {below}V{}q0 10 {turn} 10H{}q{turn} 0 {turn} 10",
        lane - 10,
        end - turn
    );
    arrow(path, (end, alive.y), "route-fallback");
    let label = Text::new(context.frame.say(keys::FIGURE_FALLBACK_LABEL)).bold();
    let (label, middle) = (label.centred().colour(Colour::ACCENT), end - 5 * turn);
    let ground = Area::new(
        middle - label.width() / 2 - 4,
        lane - 8,
        label.width() + 8,
        16,
    );
    figure.add(Shape::rect(ground, LABEL_RADIUS).fill(Colour::SURFACE));
    figure.add(label.at(middle, lane));
    Some(())
}

/// The first row: what the file pins, and why. Returns where its words end, if it has any.
fn draw_file(context: &Context<'_>, area: Area, size: i32, figure: &mut Figure) -> Option<i32> {
    let (words, colour) = file_words(context)?;
    figure.add(Shape::rect(area, BOX_RADIUS).fill(match colour {
        Colour::PIN => Colour::PIN_SOFT,
        Colour::ERROR => Colour::ERROR_SOFT,
        _ => Colour::RAISED,
    }));
    let mut x = area.x + FILE_INSET;
    if !context.state.is_kafka() {
        figure
            .shapes
            .extend(Mark::Pinned.symbol((x + 6, area.centre_y())));
        x += PIN_WIDTH;
    }
    let room = area.right() - x - 16 - i32::from(context.options.has_controls) * EDIT_WIDTH;
    let text = Text::new(context.frame.say(words)).colour(colour);
    let large = Some(text.clone().size(size)).filter(|text| text.width() <= room);
    let text = large.unwrap_or_else(|| text.wrap(room, 2));
    let y = area.centre_y() - i32::from(text.height() >= 2 * LINE_HEIGHT) * LINE_HEIGHT / 2;
    let end = x + text.width();
    figure.add(text.at(x, y).class("file"));
    Some(end)
}

fn file_words(context: &Context<'_>) -> Option<(Message, Colour)> {
    let state = context.state;
    let status = match state.system() {
        Some(System::Kafka(cluster)) => {
            let count = u64_of(cluster.offsets_leaders().len());
            let words = Message::new(keys::FIGURE_OFFSETS_TOPIC).with("count", count);
            return Some((words, Colour::DIM));
        }
        Some(System::Kaas(cluster)) => Some(file_status(cluster)),
        None => None,
    };
    let Some(file) = state.file().map(|file| file.assignment()) else {
        return Some((keys::FIGURE_FILE_UNREADABLE.into(), Colour::ERROR));
    };
    let (version, count) = (file.assignment_version, file.consumer_groups.len());
    let words = |key| {
        let message = Message::new(key).with("version", version.to_string());
        message.with("count", u64_of(count))
    };
    let mut recent = state.recent.iter();
    let is_written = state.written_file().is_some()
        || recent.any(|event| event.what == EventKind::Recomputed { version });
    let pinned = state.new_pins().filter_map(|id| context.scene.group(id));
    let mut moved = pinned.filter(|group| group.moved).peekable();
    let only_records =
        moved.peek().is_some() && moved.all(|group| group.coordinator == group.hash_broker);
    let routed = context.group.and_then(|id| context.scene.group(id));
    let is_passed =
        count == 0 || routed.is_some_and(|group| !group.pinned) && context.scene.pending_moves == 0;
    let key = match status {
        Some(FileStatus::NotNewer(_) | FileStatus::StaleEpoch(_)) => {
            return Some((words(keys::FIGURE_FILE_IGNORED), Colour::ERROR));
        }
        _ if is_passed && state.phase().is_none() => return None,
        _ if is_written && only_records => keys::FIGURE_FILE_RECORDS,

        _ => keys::FIGURE_FILE,
    };
    Some((words(key), Colour::PIN))
}

/// Draws an entry above each card, all with one form of label. Returns the room for their buttons.
fn draw_set(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    (y, is_slot): (i32, bool),
    figure: &mut Figure,
) -> Vec<Figure> {
    let size = layout.form.size;
    let width = (layout.form.width - 2 * PASSAGE).min(11 * size);
    let brokers = || context.scene.brokers.iter();
    let labels = |broker| {
        let (labels, _) = entry(context, broker, is_slot);
        labels.map(|label| Text::new(context.frame.say(label)).size(size))
    };
    let is_long = brokers()
        .map(labels)
        .all(|[long, _]| long.bold().width() + 14 <= width);
    let mut actions = Vec::new();
    for (index, broker) in brokers().enumerate() {
        let Some(card) = layout.card(context, &broker.id) else {
            continue;
        };
        let area = Area::new(card.centre_x() - width / 2, y, width, ENTRY_HEIGHT);
        let is_chosen = route.filter(|route| !route.is_pinned).is_some_and(|route| {
            let chosen = if is_slot {
                &route.preferred
            } else {
                &route.coordinator
            };
            chosen.as_ref() == Some(&broker.id)
        });
        let shape = Shape::rect(area, ENTRY_HEIGHT / 2);
        let is_present = entry(context, broker, is_slot).1;
        let (shape, colour) = match (is_present, is_chosen) {
            (true, true) => (
                shape.fill(Colour::ACCENT_SOFT).stroke(Colour::ACCENT, 1),
                Colour::ACCENT,
            ),
            (true, false) => (shape.fill(Colour::RAISED), Colour::FAINT),
            (false, _) if broker.listed.is_none() && broker.health != Health::Dead => {
                (shape.stroke(Colour::OUTLINE, 1).dashed(), Colour::FAINT)
            }
            (false, _) => (shape.stroke(Colour::ERROR_LINE, 1).dashed(), Colour::ERROR),
        };
        figure.add(shape);
        let [long, short] = labels(broker);
        let text = if is_long { long } else { short };
        let mut text = text.bold_if(is_chosen).colour(colour).centred();
        if text.width() + 6 > width {
            text = text.size(TEXT_SIZE).bold_if(false).fit(width - 2);
        }
        figure.add(text.at(area.centre_x(), area.centre_y()).class("entry"));
        let subject = if is_slot {
            Subject::SlotAction(index)
        } else {
            Subject::AliveAction(index)
        };
        actions.push(Figure::new(subject, area));
    }
    actions
}

/// The long and the short label of a broker in one of the sets, and whether it is in that set.
fn entry(context: &Context<'_>, broker: &SceneBroker, is_slot: bool) -> ([Message; 2], bool) {
    let named = |key: Key| naming(key, &context.state.broker_name(&broker.id));
    let twice = |message: Message| [message.clone(), message];
    let state = context.state;
    if let Some(System::Kafka(cluster)) = state.system() {
        let led = &broker.offsets_partitions;
        let traced = context.group.map(|group| cluster.partition(group));
        let label = match traced.filter(|partition| led.contains(partition)) {
            _ if !is_slot && broker.health == Health::Dead => keys::FIGURE_NOT_ALIVE.into(),
            _ if !is_slot => named(keys::FIGURE_BROKER),
            Some(partition) => Message::new(keys::FIGURE_PARTITION).with("partition", partition),
            None => Message::new(keys::FIGURE_PARTITION_COUNT).with("count", u64_of(led.len())),
        };
        return (twice(label), is_slot || broker.health != Health::Dead);
    }
    let (number, forms, absent) = if is_slot {
        (
            state.slot_of(broker),
            [keys::FIGURE_SLOT_NAMED, keys::FIGURE_SLOT],
            keys::FIGURE_NO_SLOT,
        )
    } else {
        (
            state.alive_index(broker),
            [keys::FIGURE_INDEX_NAMED, keys::FIGURE_INDEX],
            keys::FIGURE_NOT_ALIVE,
        )
    };
    // The index in the alive set is shown only if a fallback uses it.
    let has_fallback = context
        .scene
        .brokers
        .iter()
        .any(|other| other.fallback.is_some());
    match number {
        Some(_) if !is_slot && !has_fallback => (twice(named(keys::FIGURE_BROKER)), true),
        Some(number) => (forms.map(|key| named(key).with("number", number)), true),
        None if broker.listed == Some(Health::Draining) && !is_slot => {
            let word = Message::new(keys::FIGURE_HEALTH).with("health", Health::Draining.as_str());
            (twice(word), false)
        }
        None if broker.listed.is_none() && !is_slot => (twice(keys::FIGURE_UNLISTED.into()), false),
        None if broker.health != Health::Dead && !is_slot => {
            (twice(keys::FIGURE_EXCLUDED.into()), false)
        }
        None => (twice(absent.into()), false),
    }
}
