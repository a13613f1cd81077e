//! The offsets figure: where each partition's offset is, from the consumer through the coordinator to storage.

mod takeover;

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::offset_rows::{in_file, memory_rows};
use orrery_measure::ownership::commits;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::kaas::rules::LOAD_OFFSETS;
use orrery_model::protocol::event::Event;
use orrery_model::sim::System;
use orrery_session::Run;
use orrery_session::view::inspect::Activity;

use super::draw::{Area, CHIP_RADIUS, Colour, Line, PADDING, RUN_TITLE_HEIGHT, Shape, px, slots};
use super::group::{Pen, around, whole};
use super::{Figure, Frame, Subject, records};
use crate::keys;

const ROWS_MAX: usize = 8;
const ROW_HEIGHT: i32 = 44;
const RECORD_WIDTH: i32 = 52;
const DESIGN_WIDTH: i32 = 680;
const DESIGN_HEADER_HEIGHT: i32 = 130;
const DESIGN_ROW_HEIGHT: i32 = 56;
const ZOOM_MAX: i32 = 180;
const COMPACT_WIDTH: i32 = 480;
const COMPACT_GAP: i32 = 13;
const GAP: i32 = 26;
const ROW_HEIGHT_MAX: i32 = 84;
const OFFSET_SIZE: i32 = 16;
const RECORD_PADDING: i32 = 16;
const HEADING_GAP: i32 = 4;
const HEADING_LINES_MAX: usize = 4;
const NOTE_LINES_MAX: usize = 4;
const RECORD_GAP: i32 = 4;
/// The space on both sides of an offset together.
const CELL_MARGINS_WIDTH: i32 = 12;
const CELL_MARGINS_WIDTH_MIN: i32 = 4;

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
    /// The offset that a client has committed last. The history also has those that a coordinator has loaded since.
    last_commit: Option<i64>,
}

impl PartitionOffsets {
    /// Whether an offset was committed that storage no longer has.
    #[must_use]
    pub const fn is_lost(&self) -> bool {
        self.stored.is_none() && !self.history.is_empty()
    }

    /// Whether storage has an earlier offset than the last one that was committed.
    fn has_moved_back(&self) -> bool {
        let both = self.stored.zip(self.due());
        both.is_some_and(|(stored, due)| stored < due)
    }

    /// The offset that storage should have.
    fn due(&self) -> Option<i64> {
        self.last_commit.max(self.history.last().copied())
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
            let row = rows.entry((partition.topic, partition.partition)).or_default();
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
            memory_rows(offsets.memory.as_deref().unwrap_or_default(), &offsets.pending)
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
        (row.committed, row.pending) =
            (known.committed, known.pending.last().map(|(_, offset)| *offset));
    }
    rows
}

fn history(run: &Run, group: &str) -> BTreeMap<(Arc<str>, i32), PartitionOffsets> {
    let is_load = |event: &Event| event.rule.as_str() == LOAD_OFFSETS.id;
    let by_clients = commits(run.events().iter().filter(|event| !is_load(event)), group);
    let rows = commits(run.events(), group).into_iter().map(|(partition, commits)| {
        let row = PartitionOffsets {
            stored: commits.last().and_then(|last| last.offset),
            history: commits.iter().filter_map(|commit| commit.offset).collect(),
            last_commit: (by_clients.get(&partition)).and_then(|own| own.last()?.offset),
            ..PartitionOffsets::default()
        };
        ((partition.topic, partition.partition), row)
    });
    rows.into_map()
}

/// Draws as many partitions as fit, at the height of the frame unless that is 0. `title` names the run beside others.
#[must_use]
pub fn draw(frame: Frame, run: &Run, group: &str, title: Option<&str>) -> Figure {
    let rows = of_group(run, group);
    let scene_group = run.scene().group(group);
    let is_kafka = matches!(run.simulation().system(), System::Kafka(_));
    let coordinator = match scene_group {
        Some(group) => group.coordinator.as_deref(),
        // Requests for a deleted group still have their broker.
        None => run.simulation().cluster().coordinator(group),
    };
    let headings = [
        keys::OFFSETS_FIGURE_POSITION.into(),
        match coordinator {
            Some(id) => {
                Message::new(keys::OFFSETS_FIGURE_MEMORY).with("broker", run.broker_name(id))
            }
            None => keys::OFFSETS_FIGURE_NO_COORDINATOR.into(),
        },
        match scene_group.and_then(|group| group.slot) {
            Some(partition) if is_kafka => {
                Message::new(keys::OFFSETS_FIGURE_LOG).with("partition", partition.to_string())
            }
            _ => keys::OFFSETS_FIGURE_FILE.into(),
        },
    ];
    let requests = takeover::first_requests(run, group, coordinator);
    let is_rejoining =
        run.consumers(group).iter().any(|consumer| consumer.activity == Activity::Joining);
    let design_height = DESIGN_HEADER_HEIGHT
        + takeover::ROW_HEIGHT * px(requests.len())
        + DESIGN_ROW_HEIGHT * px(rows.len().min(ROWS_MAX));
    let pen = Pen::new(frame, (DESIGN_WIDTH, design_height), ZOOM_MAX);
    let is_compact = frame.width < COMPACT_WIDTH;
    let padding = pen.px(PADDING);
    let gap = pen.px(if is_compact { COMPACT_GAP } else { GAP });
    let name =
        |(topic, partition): &(Arc<str>, i32)| pen.text(format!("{}/{partition}", shown(topic)));
    let widest = rows.keys().take(ROWS_MAX).map(|key| name(key).width()).max();
    let label_width = widest.unwrap_or_default().min(frame.width / 4) + gap / 2;
    let room = frame.width - 2 * padding - label_width - 2 * gap;
    let has_wide_log = is_kafka && frame.width > COMPACT_WIDTH;
    let narrow = room / if has_wide_log { 4 } else { 3 };
    let column = |index: i32, y, height| {
        let width = if index == 2 { room - 2 * narrow } else { narrow };
        Area::new(padding + label_width + index * (narrow + gap), y, width, height)
    };
    let headings = Vec::from_iter((0..).zip(headings).map(|(index, heading)| {
        let area = column(index, 0, 0);
        (
            area,
            pen.say(heading)
                .bold()
                .centred()
                .wrap(area.width + gap - HEADING_GAP, HEADING_LINES_MAX),
        )
    }));
    let tallest = headings.iter().map(|(_, text)| text.height()).max();
    let title_height = if title.is_some() { RUN_TITLE_HEIGHT } else { 0 };
    let request_height = pen.px(takeover::ROW_HEIGHT);
    let lane = request_height * px(requests.len());
    let top = padding + title_height + tallest.unwrap_or_default() + lane;
    let has_older = is_kafka && rows.values().any(|row| row.history.len() > 1);
    let note = |count: usize| {
        let more =
            Message::new(keys::OFFSETS_FIGURE_MORE).with("count", u64_of(rows.len() - count));
        let notes = [
            rows.is_empty().then(|| keys::OFFSETS_FIGURE_NONE.into()),
            has_older.then(|| keys::OFFSETS_FIGURE_COMPACTION.into()),
            (count < rows.len()).then_some(more),
        ];
        let notes = Vec::from_iter(notes.into_iter().flatten().map(|note| frame.say(note)));
        let text = pen.text(notes.join(" ")).dim();
        text.wrap(frame.width - 2 * padding, NOTE_LINES_MAX)
    };
    let bottom = |count| note(count).height() + padding;
    let needed = |count| top + px(count) * pen.px(ROW_HEIGHT) + bottom(count);
    let most = rows.len().min(ROWS_MAX);
    let fits = |count: &usize| frame.height == 0 || needed(*count) <= frame.height;
    let count = (1..=most).rfind(fits).unwrap_or(most.min(1));
    let area = Area::new(0, 0, frame.width, frame.height.max(needed(count)));
    let mut figure = Figure::new(Subject::Picture, area);
    figure.add(Shape::panel(area));
    if let Some(title) = title {
        figure.add(records::title(title, frame));
    }
    let free = area.height - top - bottom(count);
    // Few rows take half of the free height together.
    let most = free / px(count).max(1);
    let pitch = most.min(pen.px(ROW_HEIGHT_MAX).max(most / 2));
    let (top, height) = (top + (free - pitch * px(count)) / 2, pitch * 4 / 5);
    for (area, heading) in headings {
        let y = top - lane - heading.height() / 2;
        figure.add(around(heading, area.centre_x(), y));
    }
    for request in requests.into_iter().enumerate() {
        let y = top - lane + px(request.0) * request_height;
        figure.parts.push(takeover::draw(
            pen,
            request,
            [0, 1, 2].map(|index| column(index, y, request_height)),
        ));
    }
    for (index, (key, row)) in (0..).zip(rows.iter().take(count)) {
        let mut part =
            Figure::new(Subject::Picture, Area::new(0, top + index * pitch, frame.width, pitch));
        let y = part.area.centre_y();
        let [position, memory, stored] =
            [0, 1, 2].map(|index| column(index, y - height / 2, height));
        part.add(name(key).fit(label_width - gap / 2).at(padding, y));
        for (from, to) in [(position, memory), (memory, stored)] {
            let line = Line::straight((from.right() + 2, y), (to.x - 2, y));
            part.shapes.extend(line.arrow("commit"));
        }
        let (in_memory, look) = match row.pending {
            Some(pending) => {
                let text = Message::new(keys::OFFSETS_FIGURE_PENDING)
                    .with("committed", number(row.committed))
                    .with("pending", number(Some(pending)));
                (frame.say(text), Look::Pending)
            }
            None => (number(row.committed), Look::of(row.committed)),
        };
        let reads_at = match row.position {
            None if is_rejoining => frame.say(keys::OFFSETS_FIGURE_REJOINING),
            offset => number(offset),
        };
        let texts = [
            cell(pen, position, reads_at, Look::of(row.position), &mut part),
            cell(pen, memory, in_memory, look, &mut part),
            draw_stored(pen, row, stored, is_kafka, &mut part),
        ];
        part.description = format!("{}: {}", name(key).plain(), texts.join(", "));
        figure.parts.push(part);
    }
    figure.add(around(note(count), padding, area.bottom() - bottom(count) / 2));
    figure.description = frame.say(Message::new(keys::OFFSETS_FIGURE).with("group", shown(group)));
    figure
}

/// Kafka's log has a record per commit, and kaas' file only the latest.
fn draw_stored(
    pen: Pen,
    row: &PartitionOffsets,
    area: Area,
    is_log: bool,
    part: &mut Figure,
) -> String {
    if row.is_lost() || row.has_moved_back() {
        let text = match row.stored {
            None => Message::new(keys::OFFSETS_FIGURE_LOST),
            stored => Message::new(keys::OFFSETS_FIGURE_MOVED_BACK).with("stored", number(stored)),
        };
        let text = text.with("offset", number(row.due()));
        return cell(pen, area, pen.frame.say(text), Look::Lost, part);
    }
    let widest = pen.text(number(row.history.iter().max().copied())).bold().width();
    let pitch = (widest + pen.px(RECORD_PADDING)).max(pen.px(RECORD_WIDTH));
    let records = if is_log { slots(area.width, pitch) } else { 1 };
    let room = records.saturating_sub(1);
    let older = row.history.iter().rev().skip(1).take(room).rev();
    let mut place = area;
    for offset in older {
        let record = Area { width: pitch - RECORD_GAP, ..place };
        cell(pen, record, number(Some(*offset)), Look::Absent, part);
        place = Area::new(place.x + pitch, area.y, place.width - pitch, area.height);
    }
    cell(pen, place, number(row.stored), Look::of(row.stored), part)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Look {
    Absent,
    Present,
    Pending,
    Lost,
}

impl Look {
    fn of(offset: Option<i64>) -> Self {
        offset.map_or(Self::Absent, |_| Self::Present)
    }
}

/// Draws one offset in a box, and returns `text` for the description.
fn cell(pen: Pen, area: Area, text: String, look: Look, part: &mut Figure) -> String {
    let shape = Shape::rect(area, pen.px(CHIP_RADIUS)).class("offset");
    let outlined = |fill, line| shape.clone().fill(fill).stroke(line, 1);
    let (shape, ink) = match look {
        Look::Absent => (outlined(Colour::SURFACE, Colour::OUTLINE).dashed(), Colour::DIM),
        Look::Present => (shape.clone().fill(Colour::SUNKEN), Colour::INK),
        Look::Pending => {
            (outlined(Colour::WARNING_SOFT, Colour::WARNING_LINE).dashed(), Colour::WARNING)
        }
        Look::Lost => {
            (outlined(Colour::ERROR_SOFT, Colour::ERROR_LINE).class("lost"), Colour::ERROR)
        }
    };
    part.add(shape);
    let label = pen.text(&text).bold_if(look != Look::Absent).colour(ink).centred();
    let large =
        whole(label.clone().size(pen.px(OFFSET_SIZE)), area.width - pen.px(CELL_MARGINS_WIDTH), 1);
    let label = large.unwrap_or_else(|| label.wrap(area.width - CELL_MARGINS_WIDTH_MIN, 2));
    part.add(around(label, area.centre_x(), area.centre_y()));
    text
}

fn number(offset: Option<i64>) -> String {
    offset.and_then(|offset| u64::try_from(offset).ok()).map_or_else(|| "–".to_owned(), grouped)
}
