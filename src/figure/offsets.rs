//! The offsets figure: where each partition's offset is, from the consumer through the coordinator to storage.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_analysis::offset_rows::{in_file, memory_rows};
use orrery_analysis::ownership::commits;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::sim::System;
use orrery_session::Run;

use super::draw::{Area, Colour, Line, Shape, Text, px, slots};
use super::legend::legend;
use super::{Figure, Frame, Mark, Subject};
use crate::keys;

const ROWS_MAX: usize = 8;
const PADDING: i32 = 14;
const GAP: i32 = 22;
const RECORD_WIDTH: i32 = 52;

/// What is known about one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionOffsets {
    /// The next offset that its consumer reads.
    pub position: Option<i64>,
    /// What the coordinator answers to OffsetFetch.
    pub committed: Option<i64>,
    /// The offset in an open transaction.
    pub pending: Option<i64>,
    /// The offset in kaas' file, or in Kafka's latest record.
    pub stored: Option<i64>,
    /// The offsets of all commits so far, oldest first.
    pub history: Vec<i64>,
}

impl PartitionOffsets {
    /// Whether it was committed, and storage no longer has it.
    #[must_use]
    pub const fn is_lost(&self) -> bool {
        self.stored.is_none() && !self.history.is_empty()
    }
}

/// A group's offsets at a run's position, by topic and partition.
#[must_use]
pub fn of_group(run: &Run, group: &str) -> BTreeMap<(Arc<str>, i32), PartitionOffsets> {
    let simulation = run.simulation();
    let mut rows = history(run, group);
    let consumers = simulation.clients().iter().map(|(_, consumer)| consumer);
    for consumer in consumers.filter(|consumer| *consumer.settings().group == *group) {
        for (partition, position) in consumer.positions().offsets(simulation.now()) {
            let row = rows
                .entry((partition.topic, partition.partition))
                .or_default();
            row.position = row.position.max(Some(position));
        }
    }
    let memory = match simulation.system() {
        System::Kaas(cluster) => {
            let offsets = cluster.group_offsets(group, simulation.cluster().coordinator(group));
            rows.values_mut().for_each(|row| row.stored = None);
            for (key, offset) in offsets.file.iter().flatten().flat_map(in_file) {
                rows.entry(key).or_default().stored = Some(offset);
            }
            memory_rows(
                offsets.memory.as_deref().unwrap_or_default(),
                &offsets.pending,
            )
        }
        System::Kafka(_) => {
            let resident = simulation.cluster().resident_group(group);
            resident
                .map(|group| memory_rows(&group.offsets(), &group.pending_offsets()))
                .unwrap_or_default()
        }
    };
    for (key, known) in memory {
        let row = rows.entry(key).or_default();
        (row.committed, row.pending) = (
            known.committed,
            known.pending.last().map(|(_, offset)| *offset),
        );
    }
    rows
}

fn history(run: &Run, group: &str) -> BTreeMap<(Arc<str>, i32), PartitionOffsets> {
    let rows = commits(run.events(), group)
        .into_iter()
        .map(|(own, commits)| {
            let row = PartitionOffsets {
                stored: commits.last().and_then(|last| last.offset),
                history: commits.iter().filter_map(|commit| commit.offset).collect(),
                ..PartitionOffsets::default()
            };
            ((own.topic, own.partition), row)
        });
    rows.collect()
}

/// Draws a row per partition. `title` names the run beside others.
#[must_use]
pub fn draw(frame: Frame, run: &Run, group: &str, title: Option<&str>) -> Figure {
    let rows = of_group(run, group);
    let scene_group = run.scene().group(group);
    let is_kafka = matches!(run.simulation().system(), System::Kafka(_));
    let coordinator = scene_group.and_then(|group| group.coordinator.as_deref());
    let headings = [
        keys::OFFSETS_FIGURE_POSITION.into(),
        coordinator.map_or_else(
            || keys::OFFSETS_FIGURE_NO_COORDINATOR.into(),
            |id| Message::new(keys::OFFSETS_FIGURE_MEMORY).with("broker", shown(id)),
        ),
        match scene_group
            .and_then(|group| group.slot)
            .filter(|_| is_kafka)
        {
            Some(partition) => {
                Message::new(keys::OFFSETS_FIGURE_LOG).with("partition", partition.to_string())
            }
            None => keys::OFFSETS_FIGURE_FILE.into(),
        },
    ];
    let (top, shown_rows) = (
        if title.is_some() { 84 } else { 58 } + if frame.width < 480 { 12 } else { 0 },
        rows.len().min(ROWS_MAX),
    );
    let pitch = ((frame.height - top - 80) / px(shown_rows).max(1)).clamp(44, 64);
    let panel = Area::new(0, 0, frame.width, top + pitch * px(shown_rows).max(1) + 8);
    let mut figure = Figure::new(Subject::Picture, panel);
    figure.shapes.extend(title.map(|title| {
        Text::new(title)
            .size(15)
            .bold()
            .wrap(frame.width - 2 * PADDING, 1)
            .at(PADDING, 22)
    }));
    let label_width = (frame.width / 6).clamp(62, 150);
    let gap = if frame.width < 480 { GAP / 2 + 2 } else { GAP };
    let room = frame.width - 2 * PADDING - label_width - 2 * gap;
    let narrow = room / if is_kafka && frame.width > 480 { 4 } else { 3 };
    let column = |index: i32, y| {
        let width = if index == 2 {
            room - 2 * narrow
        } else {
            narrow
        };
        Area::new(
            PADDING + label_width + index * (narrow + gap),
            y,
            width,
            pitch - 10,
        )
    };
    for (index, heading) in (0..).zip(headings) {
        let (area, heading) = (column(index, 0), Text::new(frame.say(heading)).bold());
        let heading = heading.wrap(area.width + gap - 4, 3);
        let y = top - 4 - heading.height();
        figure.add(heading.at(area.x, y));
    }
    for (index, ((topic, partition), row)) in rows.iter().take(ROWS_MAX).enumerate() {
        let y = top + px(index) * pitch;
        let name = format!("{}/{partition}", shown(topic));
        let [position, memory, stored] = [0, 1, 2].map(|index| column(index, y));
        let mut part = Figure::new(Subject::Picture, Area::new(0, y, frame.width, pitch));
        part.add(
            Text::new(&name)
                .fit(label_width - 4)
                .at(PADDING, position.centre_y()),
        );
        for (from, to) in [(position, memory), (memory, stored)] {
            let line = Line::straight(
                (from.right() + 2, from.centre_y()),
                (to.x - 2, to.centre_y()),
            );
            part.shapes
                .extend(line.style(Colour::OUTLINE, 1).arrow("commit"));
        }
        let texts = [
            cell(
                position,
                number(row.position),
                row.position.map_or(Look::Absent, |_| Look::Present),
                &mut part,
            ),
            match row.pending {
                Some(pending) => {
                    let text = Message::new(keys::OFFSETS_FIGURE_PENDING)
                        .with("committed", number(row.committed))
                        .with("pending", number(Some(pending)));
                    cell(memory, frame.say(text), Look::Pending, &mut part)
                }
                None => cell(
                    memory,
                    number(row.committed),
                    row.committed.map_or(Look::Absent, |_| Look::Present),
                    &mut part,
                ),
            },
            draw_stored(frame, row, stored, is_kafka, &mut part),
        ];
        part.description = format!("{name}: {}", texts.join(", "));
        figure.parts.push(part);
    }
    if rows.is_empty() {
        figure.add(
            Text::new(frame.say(keys::OFFSETS_FIGURE_NONE))
                .dim()
                .at(PADDING, top + pitch / 2),
        );
    }
    let more = rows.len().checked_sub(ROWS_MAX).filter(|more| *more > 0);
    let notes = [
        (is_kafka && rows.values().any(|row| row.history.len() > 1))
            .then(|| keys::OFFSETS_FIGURE_COMPACTION.into()),
        more.map(|more| Message::new(keys::OFFSETS_FIGURE_MORE).with("count", u64_of(more))),
    ];
    let notes: Vec<_> = notes
        .into_iter()
        .flatten()
        .map(|note| frame.say(note))
        .collect();
    figure.parts.extend(
        (!notes.is_empty()).then(|| legend(frame, panel.bottom() + 4, &[], Mark::symbol, &notes)),
    );
    figure.area.height = figure
        .parts
        .iter()
        .map(|part| part.area.bottom())
        .fold(panel.bottom(), i32::max);
    figure.shapes.insert(0, Shape::panel(panel));
    figure.description = frame.say(Message::new(keys::OFFSETS_FIGURE).with("group", shown(group)));
    figure
}

/// Kafka's log has a record per commit, and kaas' file only the latest.
fn draw_stored(
    frame: Frame,
    row: &PartitionOffsets,
    area: Area,
    is_log: bool,
    part: &mut Figure,
) -> String {
    if row.is_lost() {
        let text = Message::new(keys::OFFSETS_FIGURE_LOST)
            .with("offset", number(row.history.last().copied()));
        return cell(area, frame.say(text), Look::Lost, part);
    }
    let room = if is_log {
        slots(area.width, RECORD_WIDTH + 4).saturating_sub(1)
    } else {
        0
    };
    let older = row.history.split_last().map_or(&[][..], |(_, older)| older);
    let older = older
        .get(older.len().saturating_sub(room)..)
        .unwrap_or_default();
    for (index, offset) in older.iter().enumerate() {
        let record = Area {
            x: area.x + px(index) * (RECORD_WIDTH + 4),
            width: RECORD_WIDTH,
            ..area
        };
        cell(record, number(Some(*offset)), Look::Absent, part);
    }
    let used = px(older.len()) * (RECORD_WIDTH + 4);
    let latest = Area {
        x: area.x + used,
        width: if room > 0 { RECORD_WIDTH } else { area.width },
        ..area
    };
    cell(
        latest,
        number(row.stored),
        row.stored.map_or(Look::Absent, |_| Look::Stored),
        part,
    )
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Look {
    Absent,
    Present,
    Pending,
    Stored,
    Lost,
}

/// Returns the text.
fn cell(area: Area, text: String, look: Look, part: &mut Figure) -> String {
    let (fill, line, ink) = match look {
        Look::Absent => (Colour::SURFACE, Colour::OUTLINE, Colour::DIM),
        Look::Present => (Colour::RAISED, Colour::OUTLINE, Colour::INK),
        Look::Pending => (Colour::WARNING_SOFT, Colour::WARNING, Colour::WARNING),
        Look::Stored => (Colour::PIN_SOFT, Colour::PIN, Colour::PIN),
        Look::Lost => (Colour::ERROR_SOFT, Colour::ERROR_LINE, Colour::ERROR),
    };
    let shape = Shape::rect(area, 5)
        .fill(fill)
        .stroke(line, 1)
        .class(if look == Look::Lost { "lost" } else { "offset" });
    part.add(if matches!(look, Look::Absent | Look::Pending) {
        shape.dashed()
    } else {
        shape
    });
    let size = if area.width > 150 { 15 } else { 13 };
    let label = Text::new(&text)
        .size(size)
        .bold_if(look != Look::Absent)
        .colour(ink)
        .centred()
        .wrap(area.width - 4, 2);
    let y = area.centre_y() - (label.height() - size - 4) / 2;
    part.add(label.at(area.centre_x(), y));
    text
}

fn number(offset: Option<i64>) -> String {
    offset
        .and_then(|offset| u64::try_from(offset).ok())
        .map_or_else(|| "–".to_owned(), grouped)
}
