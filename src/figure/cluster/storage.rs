//! What the brokers share: kaas' volume, or Kafka's offsets topic.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::sim::{Simulation, System};
use orrery_session::PhaseKind;
use orrery_session::view::inspect::{FileStatus, OffsetsFileSummary, file_status, offsets_file};

use super::Context;
use super::exchange::{self, Direction};
use super::layout::Layout;
use super::travel;
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Shape, Text, px};
use crate::keys;
use crate::{Figure, Mark, Subject};

const HEIGHT: i32 = 42;
const EDIT_WIDTH: i32 = 40;
const FILE_PITCH: i32 = 34;
/// A narrower volume has its two files one above the other.
const ONE_ROW_WIDTH: i32 = 900;

/// Returns its bottom.
pub(super) fn draw(context: &Context<'_>, layout: &Layout, figure: &mut Figure) -> i32 {
    let top = layout.bottom()
        + if layout.is_aligned {
            layout.lane_height
        } else {
            8
        };
    let has_two_rows = context.frame.width < ONE_ROW_WIDTH
        && matches!(context.state.system(), Some(System::Kaas(_)));
    let height = if layout.is_compact && !context.state.is_kafka() {
        HEIGHT - 8
    } else if context.state.is_kafka() && has_caption_room(context, layout) {
        HEIGHT + LINE_HEIGHT
    } else {
        HEIGHT
    };
    let area = Area::new(
        0,
        top,
        context.frame.width,
        height + if has_two_rows { FILE_PITCH } else { 0 },
    );
    figure.add(
        Shape::rect(area, 10)
            .fill(Colour::PIN_SOFT)
            .stroke(Colour::LINE, 1),
    );
    match context.state.is_kafka() {
        true => offsets_topic(context, layout, area, figure),
        false => volume(context, layout, area, figure),
    }
    if let Some(travel) = travel::of(context, layout) {
        travel.draw(layout, figure);
    }
    area.bottom()
}

/// Whether Kafka's offsets topic has a second line for a phase's caption.
const fn has_caption_room(context: &Context<'_>, layout: &Layout) -> bool {
    layout.is_aligned && context.options.has_controls && context.options.caption.is_none()
}

fn volume(context: &Context<'_>, layout: &Layout, area: Area, figure: &mut Figure) {
    let (frame, mut x) = (context.frame, area.x + 12);
    let top = area.y + if layout.is_compact { 3 } else { 7 };
    if area.width > 500 {
        let title = Text::new(frame.say(keys::FIGURE_VOLUME))
            .size(14)
            .bold()
            .colour(Colour::PIN);
        let width = title.width();
        figure.add(title.at(x, top + 14));
        x += width + 14;
    }
    let kaas = context.state.system().and_then(|system| system.kaas().ok());
    let is_ignored = kaas.is_some_and(|cluster| {
        matches!(
            file_status(cluster),
            FileStatus::NotNewer(_) | FileStatus::StaleEpoch(_)
        )
    });
    let assignment = match context.state.file().map(|file| file.assignment()) {
        Some(file) => Message::new(if is_ignored {
            keys::FIGURE_FILE_IGNORED
        } else {
            keys::FIGURE_FILE
        })
        .with("version", file.assignment_version.to_string())
        .with("count", u64_of(file.consumer_groups.len())),
        None => keys::FIGURE_FILE_UNREADABLE.into(),
    };
    let colour = if is_ignored || context.state.file().is_none() {
        Colour::ERROR
    } else {
        Colour::PIN
    };
    let edit_width = if context.options.has_controls {
        EDIT_WIDTH
    } else {
        0
    };
    let text = Text::new(frame.say(assignment)).wrap(area.right() - x - 48 - edit_width, 1);
    let file = Area::new(
        x,
        top,
        (text.width() + 34 + edit_width).min(area.right() - x - 6),
        28,
    );
    let edit = Area::new(file.right() - edit_width - 6, file.y + 2, edit_width, 24);
    figure.parts.extend(
        context
            .options
            .has_controls
            .then(|| Figure::new(Subject::EditAssignment, edit)),
    );
    let is_written = context.state.phase() == Some(PhaseKind::Write);
    figure.add(
        Shape::rect(file, 5)
            .fill(Colour::SURFACE)
            .stroke(colour, if is_written { 3 } else { 1 }),
    );
    figure
        .shapes
        .extend(Mark::Pinned.symbol((x + 14, file.centre_y())));
    figure.add(text.at(x + 27, file.centre_y()));
    let mut free = Area {
        x: file.right() + 12,
        width: area.right() - file.right() - 24,
        ..file
    };
    if let Some((group, cluster)) = context
        .group
        .zip(kaas)
        .filter(|(group, cluster)| cluster.has_durable_offsets(group))
    {
        let room = match area.height > HEIGHT {
            true => Area::new(x, file.y + FILE_PITCH, area.right() - x - 12, 28),
            false => free,
        };
        let since = context.state.before().map_or(0, Simulation::now);
        free.width -= 12
            + draw_offsets_file(
                context,
                &offsets_file(cluster, context.state.events, since, group),
                room,
                figure,
            );
    }
    if layout.is_aligned && kaas.is_some() {
        reads_and_writes(context, layout, area, figure);
        figure.shapes.extend(phase_caption(context, free));
    }
}

/// What happens in the phase, below the arrows that show it, if all of it fits there and is in view.
fn phase_caption(context: &Context<'_>, room: Area) -> Option<Shape> {
    let phase = context
        .state
        .run?
        .phase()
        .filter(|_| context.state.is_captioned && room.bottom() <= context.frame.height)?;
    let text = Text::new(context.frame.say(phase.explanation()?));
    let width = room.width;
    (text.width_on_two_lines() <= width).then(|| {
        let text = text.wrap(width, 2);
        let y = room.centre_y() - (text.height() - LINE_HEIGHT) / 2;
        text.at(room.x, y).class("phase-caption")
    })
}

/// Draws it at the right of its room, and returns its width.
fn draw_offsets_file(
    context: &Context<'_>,
    file: &OffsetsFileSummary,
    room: Area,
    figure: &mut Figure,
) -> i32 {
    let is_used = matches!(
        context.state.phase(),
        Some(PhaseKind::Loss | PhaseKind::Rejoin)
    );
    let (fill, line, ink) = match file.has_problem {
        true => (Colour::ERROR_SOFT, Colour::ERROR_LINE, Colour::ERROR),
        false => (Colour::SURFACE, Colour::ACCENT, Colour::INK),
    };
    let text = Text::new(context.frame.say(file.text.clone()))
        .colour(ink)
        .fit(room.width - 14);
    let width = (text.width() + 16).min(room.width);
    let area = Area {
        x: room.right() - width,
        width,
        ..room
    };
    let shape = Shape::rect(area, 5)
        .fill(fill)
        .stroke(line, if is_used { 3 } else { 1 });
    figure.add(if file.exists { shape } else { shape.dashed() });
    figure.add(text.at(area.x + 9, area.centre_y()).class("offsets-file"));
    width
}

/// A line to each running broker, dashed until it has loaded the file, and an arrow for what it does now.
fn reads_and_writes(context: &Context<'_>, layout: &Layout, area: Area, figure: &mut Figure) {
    let brokers = context.scene.brokers.iter().zip(&layout.cards);
    for (broker, card) in brokers.filter(|(broker, _)| broker.health != Health::Dead) {
        let (top, bottom) = ((card.x + 20, card.bottom() + 1), (card.x + 20, area.y - 1));
        // The heartbeat's arrow says what the controller sees.
        let exchange = exchange::of(context, broker).filter(|own| {
            own.direction != Direction::None || travel::of(context, layout).is_none()
        });
        let is_behind = broker.version != context.scene.file_version;
        match exchange
            .as_ref()
            .map(|exchange| (exchange.direction, exchange.colour))
        {
            Some((Direction::Writes, colour)) => figure
                .shapes
                .extend(Line::straight(top, bottom).style(colour, 3).arrow("write")),
            Some((Direction::Reads, colour)) => figure
                .shapes
                .extend(Line::straight(bottom, top).style(colour, 3).arrow("read")),
            _ => figure.add(Line::straight(top, bottom).dashed_if(is_behind).shape()),
        }
        if let Some(exchange) = exchange {
            // Only the controller has a long label, and then the other brokers have none.
            let room = if matches!(
                context.state.phase(),
                Some(PhaseKind::Action | PhaseKind::Load | PhaseKind::Rejoin)
            ) {
                card.width
            } else {
                area.width - card.x
            };
            figure.add(
                exchange
                    .text(context)
                    .wrap(room - 30, 1)
                    .at(card.x + 30, card.bottom() + layout.lane_height / 2),
            );
        }
    }
}

/// Each partition is a cell below its leader.
fn offsets_topic(context: &Context<'_>, layout: &Layout, area: Area, figure: &mut Figure) {
    let Some(System::Kafka(cluster)) = context.state.system() else {
        return;
    };
    let partition = context.group.map(|group| cluster.partition(group));
    let title = Message::new(keys::FIGURE_OFFSETS_TOPIC)
        .with("count", u64_of(cluster.offsets_leaders().len()));
    let title = Text::new(context.frame.say(title))
        .bold()
        .colour(Colour::PIN);
    let line = Area::new(area.x + 12, area.y + 22, area.width - 24, area.height - 24);
    let taken = title.width() + 16;
    figure.add(title.wrap(line.width, 1).at(line.x, line.centre_y()));
    if has_caption_room(context, layout) {
        let room = Area {
            x: line.x + taken,
            width: line.width - taken,
            ..line
        };
        figure.shapes.extend(phase_caption(context, room));
    }
    let count = px(context.scene.brokers.len()).max(1);
    for (index, (broker, card)) in context.scene.brokers.iter().zip(&layout.cards).enumerate() {
        let share = Area::new(px(index) * area.width / count, 0, area.width / count, 0);
        let column = if layout.is_aligned { *card } else { share };
        let (left, width) = (column.x + 6, column.width - 12);
        let pitch = (width / px(broker.offsets_partitions.len()).max(1)).min(24);
        let colour = if broker.health == Health::Dead {
            Colour::ERROR_LINE
        } else {
            Colour::OUTLINE
        };
        let mut chosen = None;
        for (position, own) in broker.offsets_partitions.iter().enumerate() {
            let x = left + if pitch > 0 { px(position) * pitch } else { 0 };
            let cell = Area::new(x, area.y + 5, pitch - 2, 16);
            figure.shapes.extend(
                (pitch >= 4).then(|| Shape::rect(cell, 2).fill(Colour::SURFACE).stroke(colour, 1)),
            );
            chosen = chosen.or((Some(*own) == partition).then_some((*own, cell)));
        }
        if let Some((own, cell)) = chosen {
            let text = Text::new(own.to_string())
                .bold()
                .centred()
                .colour(Colour::ON_ACCENT);
            let x = cell.centre_x().max(left + 8);
            figure.add(
                Shape::rect(
                    Area::new(x - text.width() / 2 - 4, cell.y - 1, text.width() + 8, 18),
                    3,
                )
                .fill(Colour::ACCENT),
            );
            figure.add(text.at(x, cell.centre_y()));
            if layout.is_aligned {
                if context.state.phase() == Some(PhaseKind::Restore) {
                    let label = Text::new(context.frame.say(keys::FIGURE_RESTORES))
                        .bold()
                        .colour(Colour::ACCENT);
                    let left = if x + label.width() + 10 < area.width {
                        x + 10
                    } else {
                        x - 10 - label.width()
                    };
                    figure.add(label.at(left, card.bottom() + layout.lane_height / 2));
                }
                figure.shapes.extend(
                    Line::straight((x, cell.y), (x, card.bottom() + 1))
                        .style(Colour::ACCENT, 2)
                        .arrow(""),
                );
            }
        }
    }
}
