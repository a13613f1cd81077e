//! What the brokers share: kaas' volume, or Kafka's offsets topic.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::System;
use orrery_session::view::inspect::{FileStatus, file_status};

use super::Context;
use super::layout::{LANE_HEIGHT, Layout};
use crate::draw::{Area, Colour, Line, Shape, Text, px};
use crate::keys;
use crate::{Figure, Mark};

const HEIGHT: i32 = 42;

/// Returns its bottom.
pub(super) fn draw(context: &Context<'_>, layout: &Layout, figure: &mut Figure) -> i32 {
    let top = layout.cards_bottom() + if layout.is_aligned { LANE_HEIGHT } else { 8 };
    let area = Area::new(0, top, context.frame.width, HEIGHT);
    figure.add(
        Shape::rect(area, 10)
            .fill(Colour::PIN_SOFT)
            .stroke(Colour::LINE, 1),
    );
    match context.state.is_kafka() {
        true => offsets_topic(context, layout, area, figure),
        false => volume(context, layout, area, figure),
    }
    area.bottom()
}

fn volume(context: &Context<'_>, layout: &Layout, area: Area, figure: &mut Figure) {
    let (frame, mut x) = (context.frame, area.x + 12);
    if area.width > 500 {
        let title = Text::new(frame.say(keys::FIGURE_VOLUME))
            .size(14)
            .bold()
            .colour(Colour::PIN);
        let width = title.width();
        figure.add(title.at(x, area.centre_y()));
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
    let text = Text::new(frame.say(assignment)).wrap(area.right() - x - 48, 1);
    let file = Area::new(x, area.y + 7, text.width() + 36, 28);
    figure.add(Shape::rect(file, 5).fill(Colour::SURFACE).stroke(colour, 1));
    figure
        .shapes
        .extend(Mark::Pinned.symbol((x + 14, file.centre_y())));
    figure.add(text.at(x + 27, file.centre_y()));
    if let Some((group, cluster)) = context
        .group
        .zip(kaas)
        .filter(|(group, cluster)| cluster.has_durable_offsets(group))
    {
        let exists = cluster
            .file_text(&format!("__consumer_offsets/{group}.json"))
            .is_some();
        let key = if exists {
            keys::FIGURE_OFFSETS_FILE
        } else {
            keys::FIGURE_NO_OFFSETS_FILE
        };
        let text = Text::new(frame.say(Message::new(key).with("group", shown(group))));
        let offsets = Area::new(
            area.right() - text.width() - 30,
            file.y,
            text.width() + 18,
            28,
        );
        if offsets.x > file.right() + 8 {
            let shape = Shape::rect(offsets, 5)
                .fill(Colour::SURFACE)
                .stroke(Colour::ACCENT, 1);
            figure.add(if exists { shape } else { shape.dashed() });
            figure.add(text.at(offsets.x + 9, offsets.centre_y()));
        }
    }
    if layout.is_aligned && kaas.is_some() {
        reads_and_writes(context, layout, area, figure);
    }
}

/// An arrow to each running broker, dashed until it has loaded the file, and one from the controller.
fn reads_and_writes(context: &Context<'_>, layout: &Layout, area: Area, figure: &mut Figure) {
    let written = context
        .state
        .recent
        .iter()
        .rev()
        .find_map(|event| match event.what {
            EventKind::Recomputed { version } => Some(version),
            _ => None,
        });
    let running = context
        .scene
        .brokers
        .iter()
        .zip(&layout.cards)
        .filter(|(broker, _)| broker.health != Health::Dead);
    for (broker, card) in running {
        let is_behind = broker.version != context.scene.file_version;
        let read = Line::straight((card.x + 20, area.y), (card.x + 20, card.bottom() + 1))
            .dashed_if(is_behind);
        figure.shapes.extend(
            read.style(
                if is_behind {
                    Colour::WARNING
                } else {
                    Colour::PIN
                },
                1,
            )
            .arrow("read"),
        );
        if broker.controller {
            let write = Line::straight((card.x + 40, card.bottom()), (card.x + 40, area.y - 1));
            figure.shapes.extend(
                write
                    .style(Colour::PIN, 1 + i32::from(written.is_some()))
                    .arrow("write"),
            );
            let label = match written {
                Some(version) => {
                    Message::new(keys::FIGURE_WROTE).with("version", version.to_string())
                }
                None => keys::FIGURE_WRITES.into(),
            };
            let text = Text::new(context.frame.say(label))
                .bold_if(written.is_some())
                .colour(Colour::PIN);
            figure.add(text.at(card.x + 48, card.bottom() + 9));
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
    figure.add(
        title
            .wrap(area.width - 24, 1)
            .at(area.x + 12, area.bottom() - 11),
    );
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
                figure.shapes.extend(
                    Line::straight((x, cell.y), (x, card.bottom() + 1))
                        .style(Colour::ACCENT, 2)
                        .arrow(""),
                );
            }
        }
    }
}
