//! A bar per partition with its latest records, and lines to its consumers.

use orrery_analysis::ownership::Backlog;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;

use orrery_scenario::walkthrough::Part;

use super::state::{Member, PartitionState, Source};
use super::{GroupOptions, GroupState, spread};
use crate::draw::{Area, Colour, Line, Point, Shape, Text, scaled};
use crate::keys;
use crate::{Figure, Frame, Mark, Subject};

pub(super) const ROW_HEIGHT: i32 = 24;
const LAG_WIDTH: i32 = 52;
/// A bar holds at least the records of this many seconds.
const WINDOW_SECONDS: u64 = 90;

pub(super) fn draw(
    state: &GroupState,
    options: GroupOptions<'_>,
    area: Area,
    colour_of: &dyn Fn(&str) -> usize,
    cards: &[(&Member, Area)],
    figure: &mut Figure,
) {
    let (frame, ownership) = (options.frame, options.ownership);
    let shows_owners = !matches!(
        state.source,
        Source::Described {
            shows_owners: false,
            ..
        }
    );
    let backlog = |own: &PartitionState| {
        if let Some(lag) = own.lag {
            return Some(Backlog {
                lag,
                unprocessed: lag,
            });
        }
        let row = ownership
            .rows
            .iter()
            .filter(|_| ownership.observed.is_none() && state.shows(Part::Lag))
            .find(|row| row.partition == own.partition)?;
        Some(ownership.backlog(row, options.workload, options.now))
    };
    let backlogs: Vec<_> = state.partitions.iter().map(backlog).collect();
    let least = (u64::from(ownership.workload.unwrap_or(options.workload).produced)
        * WINDOW_SECONDS)
        .max(1);
    let window = backlogs
        .iter()
        .flatten()
        .map(|backlog| backlog.lag.saturating_mul(2))
        .fold(least, u64::max);
    let labels = labels(&state.partitions, area.width * 2 / 5);
    let label_width = labels.iter().map(Text::width).max().unwrap_or_default() + 8;
    let widest = state.partitions.iter().filter_map(|own| own.lag).max();
    let lag_width = widest
        .map_or(0, |lag| Text::new(grouped(lag)).bold().width() + 10)
        .max(LAG_WIDTH);
    let mut rows = spread(area, state.partition_rows(), 28);
    for (((own, backlog), label), row) in state
        .partitions
        .iter()
        .zip(&backlogs)
        .zip(labels)
        .zip(rows.by_ref())
    {
        let mut part = Figure::new(Subject::Picture, row);
        let bar = Area::new(
            row.x + label_width,
            row.y,
            row.width - label_width - lag_width,
            row.height,
        );
        part.add(label.at(row.x, row.centre_y()));
        let status = draw_bar(
            frame,
            (own, shows_owners),
            bar,
            backlog.map(|backlog| (backlog, window)),
            colour_of,
            &mut part,
        );
        part.description = format!(
            "{}/{}: {status}",
            shown(&own.partition.topic),
            own.partition.partition
        );
        if state.is_described() {
            let lag = own
                .lag
                .map_or_else(|| frame.say(keys::FIGURE_NO_COMMIT), grouped);
            part.description += &format!(", {} {lag}", frame.say(keys::FIGURE_LAG));
            let unknown = Text::new("?").dim().right().at(row.right(), row.centre_y());
            part.shapes.extend(own.lag.is_none().then_some(unknown));
        }
        if let Some(Backlog { lag, .. }) = backlog {
            let is_growing = own.owners.is_empty() && shows_owners || own.is_stalled;
            let text = Text::new(grouped(*lag))
                .bold_if(is_growing)
                .colour(if is_growing {
                    Colour::ERROR
                } else {
                    Colour::DIM
                });
            part.add(
                text.right()
                    .fit(lag_width - 4)
                    .at(row.right(), row.centre_y()),
            );
        }
        figure.parts.push(part);
        connect(
            own,
            (row.right() + 6, row.centre_y()),
            cards,
            colour_of,
            figure,
        );
    }
    if backlogs.iter().any(Option::is_some) {
        let label = match state.is_described()
            || ownership.observed.is_some()
            || ownership.workload.is_some()
        {
            true => frame.say(keys::FIGURE_COMMITTED),
            false => frame.say(Mark::Committed.label()),
        };
        let committed = Text::new(label).dim();
        let x = area.right() - lag_width - committed.width();
        figure
            .shapes
            .extend(Mark::Committed.symbol((x - 6, area.y - 16)));
        figure.add(committed.at(x, area.y - 16));
        figure.add(
            Text::new(frame.say(keys::FIGURE_LAG))
                .dim()
                .right()
                .at(area.right(), area.y - 16),
        );
    }
    if let Some(rest) = rows.next() {
        let (others, troubled) = state.other_partitions;
        let message = match others {
            0 if state.is_described() => keys::FIGURE_NOT_SHOWN.into(),
            0 => keys::FIGURE_NO_PARTITIONS.into(),
            _ => Message::new(keys::FIGURE_MORE_PARTITIONS)
                .with("count", u64_of(others))
                .with("troubled", u64_of(troubled)),
        };
        figure.add(
            Text::new(frame.say(message))
                .dim()
                .wrap(rest.width, 1)
                .at(rest.x, rest.centre_y()),
        );
    }
}

/// The partition numbers, with the topic if there are several.
fn labels(partitions: &[PartitionState], width: i32) -> Vec<Text> {
    let first = partitions.first().map(|own| &own.partition.topic);
    let has_several = partitions
        .iter()
        .any(|own| Some(&own.partition.topic) != first);
    let label = |PartitionState { partition, .. }: &PartitionState| match has_several {
        true => Text::name(&format!("{}/{}", partition.topic, partition.partition)),
        false => Text::new(partition.partition.to_string()),
    };
    partitions
        .iter()
        .map(|own| label(own).dim().fit(width))
        .collect()
}

/// Returns who consumes the partition, in words.
fn draw_bar(
    frame: Frame,
    (own, shows_owners): (&PartitionState, bool),
    bar: Area,
    backlog: Option<(Backlog, u64)>,
    colour_of: &dyn Fn(&str) -> usize,
    part: &mut Figure,
) -> String {
    let owner = own.owners.first().or(own.assigned.as_ref());
    part.add(
        Shape::rect(bar, 3).fill(owner.map_or(Colour::SUNKEN, |id| Colour::owner(colour_of(id)))),
    );
    let mark = match own.owners.len() {
        0 => shows_owners.then_some(Mark::Unconsumed),
        1 => own.is_stalled.then_some(Mark::NotProcessed),
        _ => Some(Mark::Duplicate),
    };
    let from_end = |records| backlog.map_or(0, |(_, window)| scaled(records, window, bar.width));
    let unprocessed = backlog.map_or(0, |(backlog, _)| from_end(backlog.unprocessed));
    let width = unprocessed.max(if mark == Some(Mark::Duplicate) {
        bar.width / 3
    } else {
        mark.map_or(0, |_| 8)
    });
    let tail = Shape::rect(Area::new(bar.right() - width, bar.y, width, bar.height), 0);
    part.add(match mark {
        Some(mark) => mark.paint(tail),
        None => tail.fill(Colour::SUNKEN),
    });
    if let Some((backlog, _)) = backlog {
        let x = bar.right() - from_end(backlog.lag);
        part.add(
            Line::straight((x, bar.y - 1), (x, bar.bottom() + 1))
                .style(Colour::INK, 2)
                .shape(),
        );
    }
    let owners: Vec<_> = own.owners.iter().map(|id| shown(id)).collect();
    let mut status = match (owners.is_empty(), shows_owners) {
        (true, true) => frame.say(Mark::Unconsumed.label()),
        (true, false) => frame.say(keys::FIGURE_NOT_SHOWN),
        (false, _) => owners.join(" + "),
    };
    status.extend(
        own.target
            .as_ref()
            .map(|target| format!(" → {}", shown(target))),
    );
    let text = Text::new(&status).bold_if(owners.len() != 1);
    part.add(
        text.fit(bar.width - width - 12)
            .at(bar.x + 6, bar.centre_y()),
    );
    status
}

/// Draws lines to the cards, if those are beside the partitions.
fn connect(
    own: &PartitionState,
    from: Point,
    cards: &[(&Member, Area)],
    colour_of: &dyn Fn(&str) -> usize,
    figure: &mut Figure,
) {
    let line_to = |id: &str| {
        let (_, card) = cards
            .iter()
            .find(|(member, card)| *member.id == *id && card.x > from.0)?;
        Some(Line::across(from, (card.x - 1, card.centre_y())))
    };
    for owner in &own.owners {
        let colour = if own.owners.len() > 1 {
            Colour::MOVE_LINE
        } else {
            Colour::owner_line(colour_of(owner))
        };
        figure.shapes.extend(line_to(owner).map(|line| {
            line.style(colour, 2)
                .dashed_if(own.is_stalled)
                .shape()
                .class("owner")
        }));
    }
    let reserved = own
        .assigned
        .as_deref()
        .filter(|_| own.owners.is_empty())
        .and_then(line_to);
    figure.shapes.extend(reserved.map(|line| {
        line.style(Colour::ERROR_LINE, 2)
            .dashed_if(true)
            .shape()
            .class("reserved")
    }));
    if let Some([line, head]) = own
        .target
        .as_deref()
        .and_then(line_to)
        .map(|line| line.style(Colour::ACCENT, 2).arrow("target"))
    {
        figure.shapes.extend([line.dashes(2, 3), head]);
    }
}
