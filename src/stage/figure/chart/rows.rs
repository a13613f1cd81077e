//! One row per partition, or their number where rows would be too thin.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;

use orrery_measure::ownership::{Consumption, Interval, Row};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::{Track, lag};
use crate::draw::{
    Area, Colour, LABEL_GAP, LABELLED_HEIGHT, NARROW_WIDTH, PADDING, Pattern, Shape, TEXT_SIZE,
    Text, px, scaled, slots,
};
use crate::timeline::TimeScale;
use crate::timeline::key::Entry;
use crate::{Figure, Frame, Mark, keys};

const ROW_HEIGHT_MIN: i32 = 3;
const ROW_HEIGHT_MAX: i32 = 48;
/// With more intervals than this, a chart plots the number of affected partitions instead of rows.
const INTERVALS_MAX: usize = 6_000;
/// The number of distinct consumer colours.
const COLOURS: usize = 8;
const LAG_VALUE_WIDTH: i32 = 46;
const NAME_INSET: i32 = 5;
const PATTERN_WIDTH_MIN: i32 = 4;
const CAPTION_HEIGHT: i32 = 18;
/// The chart of a single run with a gap this long does not mark immediate handovers.
const LONG_GAP_MS: Millis = 1_000;
/// The opacity, in percent, of a comparatively short gap that begins with a revocation.
const MINOR_GAP_OPACITY: u8 = 35;
/// The label of a range of partitions may reach this far into the gap before the plot.
const RANGE_OVERHANG: i32 = 4;
/// Taller rows are one pixel apart.
const GAPLESS_ROW_HEIGHT_MAX: i32 = 5;
/// Taller rows are two pixels apart.
const THIN_GAP_ROW_HEIGHT_MAX: i32 = 17;
/// A gap is comparatively short if it is below the longest gap divided by this number.
const MINOR_GAP_DIVISOR: u64 = 5;
const NAME_GROUND_LIFT: i32 = 6;
const LABEL_BOTTOM_MARGIN: i32 = 4;
const CAPTION_INSET: i32 = 6;
const CAPTION_MARGINS_WIDTH: i32 = 2 * CAPTION_INSET;

/// The kinds of harm from back to front, each with its texture and class.
const HARMS: [(Mark, Pattern, &str); 3] = [
    (Mark::NotProcessed, Pattern::Stalled, "stalled"),
    (Mark::Duplicate, Pattern::Duplicate, "duplicate"),
    (Mark::Unconsumed, Pattern::Unconsumed, "gap"),
];

/// What the rows of all runs have in common.
pub(super) struct Rows<'s> {
    frame: Frame,
    scale: &'s TimeScale,
    tracks: &'s [Track],
    /// The most partitions that are harmed at once in any run.
    most: OnceCell<u64>,
    /// The consumers of all runs. A consumer's index selects its colour.
    consumers: Vec<Arc<str>>,
    /// The longest gap of all runs.
    longest_ms: Millis,
    is_crowded: bool,
    /// The height of a row, or 0 if the number of affected partitions is plotted instead.
    row_height: i32,
}

const fn harm(consumption: Consumption) -> Option<Mark> {
    match consumption {
        Consumption::Unconsumed => Some(Mark::Unconsumed),
        Consumption::Stalled(_) => Some(Mark::NotProcessed),
        Consumption::Duplicate(..) => Some(Mark::Duplicate),
        _ => None,
    }
}

const fn owner(interval: &Interval) -> Option<usize> {
    match interval.consumption {
        Consumption::Consumed(owner) | Consumption::Stalled(owner) => Some(owner),
        _ => None,
    }
}

/// The consumers of all runs, in the order of their colours.
pub(super) fn colour_order(tracks: &[Track]) -> Vec<Arc<str>> {
    let mut all =
        Vec::from_iter(tracks.iter().flat_map(|track| track.ownership.consumers.iter().cloned()));
    crate::group::sort_for_colours(&mut all);
    all
}

fn label(frame: Frame, row: &Row) -> Text {
    let partition = &row.partition;
    if frame.width < NARROW_WIDTH {
        Text::new(partition.partition.to_string())
    } else {
        Text::name(&format!("{}/{}", partition.topic, partition.partition))
    }
}

/// Where the plot begins. It leaves room for a range of partitions.
pub(super) fn label_width(frame: Frame, tracks: &[Track]) -> i32 {
    let rows = tracks.iter().flat_map(|track| &track.ownership.rows);
    let longest = rows.max_by_key(|row| (row.partition.topic.len(), row.partition.partition));
    let is_narrow = frame.width < NARROW_WIDTH;
    let least = lag::name(frame).width() + if is_narrow { 0 } else { LAG_VALUE_WIDTH };
    let range =
        |row: &Row| Text::new(format!("{}–{}", label(frame, row).plain(), row.partition.partition));
    let width = longest.map_or(0, |row| range(row).bold().width() - RANGE_OVERHANG);
    PADDING + width.min(frame.width / 4).max(least) + LABEL_GAP
}

impl<'s> Rows<'s> {
    pub(super) fn new(frame: Frame, scale: &'s TimeScale, tracks: &'s [Track]) -> Self {
        let longest = tracks.iter().flat_map(Track::gaps).map(|gap| gap.end - gap.start).max();
        let is_crowded =
            |track: &Track| track.intervals.iter().map(Vec::len).sum::<usize>() > INTERVALS_MAX;
        Self {
            frame,
            scale,
            tracks,
            most: OnceCell::new(),
            consumers: colour_order(tracks),
            longest_ms: longest.unwrap_or_default(),
            is_crowded: tracks.iter().any(is_crowded),
            row_height: 0,
        }
    }

    /// When a row's partition was revoked and had an owner again at once. Beside a gap, that matters only in a comparison.
    fn handovers<'t>(
        &self,
        track: &'t Track,
        row: &'t Row,
        intervals: &'t [Interval],
    ) -> impl Iterator<Item = Millis> + use<'t> {
        let matters = self.tracks.len() > 1 || self.longest_ms < LONG_GAP_MS;
        track.ownership.revocations(row).filter(move |at| {
            let next = intervals.get(intervals.partition_point(|interval| interval.end <= *at));
            matters && track.start <= *at && next.or(intervals.last()).and_then(owner).is_some()
        })
    }

    /// Chooses the height of a row, and returns the total height.
    pub(super) fn fit(&mut self, count: usize, room: i32) -> i32 {
        let row_height = (room / px(count).max(1)).min(ROW_HEIGHT_MAX);
        if row_height < ROW_HEIGHT_MIN || self.is_crowded {
            self.row_height = 0;
            return room.max(0);
        }
        self.row_height = row_height;
        row_height * px(count)
    }

    fn colour(&self, id: &str) -> usize {
        self.consumers.iter().position(|consumer| **consumer == *id).unwrap_or_default()
    }

    /// The names in a row and their places: one after each change of owner, where it fits.
    fn names<'t>(&self, track: &'t Track, intervals: &[Interval]) -> Vec<(&'t str, i32)> {
        if self.row_height < LABELLED_HEIGHT {
            return Vec::new();
        }
        let stretches = intervals.chunk_by(|one, next| owner(one) == owner(next));
        let mut named = None;
        let names = stretches.filter_map(|stretch| {
            let (first, last) = stretch.first().zip(stretch.last())?;
            let id = &**track.ownership.consumers.get(owner(first)?)?;
            let (left, right) = self.scale.edges(&(first.start..last.end));
            let width = Text::name(id).width() + 2 * NAME_INSET;
            let mut gaps = self.scale.gaps(Area::default());
            let left = gaps
                .find(|gap| !self.scale.compresses && (left..left + width).contains(&gap.x))
                .map_or(left, Area::right);
            (left + width <= right && named.replace(id) != Some(id))
                .then_some((id, left + NAME_INSET))
        });
        names.collect()
    }

    /// The marks that are on screen, and the consumers that no row names. The number is that of the first entries, which the rows need.
    pub(super) fn key(&self, tracks: &[Track]) -> (Vec<Entry>, usize) {
        let text = |message: Message| Text::new(self.frame.say(message));
        let mut entries = Vec::new();
        for (mark, pattern, _) in HARMS.into_iter().rev() {
            let mut intervals = tracks.iter().flat_map(|track| track.intervals.iter().flatten());
            if intervals.any(|interval| harm(interval.consumption) == Some(mark)) {
                let paint = move |shape: Shape| shape.pattern(pattern);
                entries.push(Entry::swatch(text(mark.label()), paint));
            }
        }
        let (mut owners, mut named, mut has_handover) = (BTreeSet::new(), BTreeSet::new(), false);
        // A deployment names its consumers above the plots.
        let lists_owners =
            self.consumers.len() <= COLOURS && tracks.iter().all(|track| track.stops.is_empty());
        let with_rows = if self.row_height > 0 { tracks } else { &[] };
        for track in with_rows {
            let consumers = &track.ownership.consumers;
            for (row, intervals) in track.ownership.rows.iter().zip(track.intervals.iter()) {
                has_handover =
                    has_handover || self.handovers(track, row, intervals).next().is_some();
                if lists_owners {
                    let indexes = intervals.iter().filter_map(owner);
                    owners.extend(indexes.filter_map(|index| Some(&**consumers.get(index)?)));
                    named.extend(self.names(track, intervals).into_iter().map(|(id, _)| id));
                }
            }
        }
        for id in owners.difference(&named) {
            let colour = Colour::owner(self.colour(id));
            entries
                .push(Entry::swatch(Text::name(id).fit(self.frame.width * 2 / 3), move |shape| {
                    shape.fill(colour)
                }));
        }
        let needed = entries.len();
        if has_handover {
            let tick = |centre| Shape::icon(centre, "M0 -7v14").stroke(Colour::OUTLINE, 1);
            entries.push(Entry::new(text(keys::FIGURE_INSTANT_GAP.into()), tick));
        }
        (entries, needed)
    }

    pub(super) fn draw(&self, track: &Track, plot: Area, figure: &mut Figure) {
        if self.row_height == 0 {
            return self.draw_count(track, plot, figure);
        }
        let (row_height, ownership) = (self.row_height, &track.ownership);
        let height = row_height
            - i32::from(row_height > GAPLESS_ROW_HEIGHT_MAX)
            - i32::from(row_height > THIN_GAP_ROW_HEIGHT_MAX);
        let longest = track.gaps().map(|gap| gap.end - gap.start).max().unwrap_or_default();
        let colour = |owner: usize| {
            Colour::owner(ownership.consumers.get(owner).map_or(0, |id| self.colour(id)))
        };
        let (mut on_top, mut names, mut ticks, mut labels) =
            (Vec::new(), Vec::new(), String::new(), Vec::new());
        for (index, (row, intervals)) in
            ownership.rows.iter().zip(track.intervals.iter()).enumerate()
        {
            let (y, mut is_hit) = (plot.y + px(index) * row_height, false);
            for interval in intervals {
                let (left, right) = self.scale.edges(&(interval.start..interval.end));
                let shape = Shape::rect(Area::new(left, y, right - left, height), 0);
                if let Some(owner) = owner(interval) {
                    figure.add(shape.clone().fill(colour(owner)));
                } else if interval.consumption == Consumption::Starting {
                    figure.add(shape.clone().fill(Colour::SUNKEN));
                }
                let Some((mark, pattern, class)) =
                    HARMS.into_iter().find(|(mark, ..)| harm(interval.consumption) == Some(*mark))
                else {
                    continue;
                };
                // A short gap that begins with an orderly revocation is faint.
                let is_minor = interval.end - interval.start < self.longest_ms / MINOR_GAP_DIVISOR
                    && ownership.revocations(row).any(|at| at == interval.start);
                let shape = if mark == Mark::Unconsumed && right - left < PATTERN_WIDTH_MIN {
                    shape.fill(Colour::ERROR_LINE)
                } else {
                    shape.pattern(pattern)
                };
                on_top.push(
                    shape.opacity(if is_minor { MINOR_GAP_OPACITY } else { 100 }).class(class),
                );
                is_hit |= interval.consumption.is_interrupted()
                    && 5 * (interval.end - interval.start) >= 4 * longest;
            }
            let is_repeated = index > 0 && track.intervals.get(index - 1) == Some(intervals);
            for (id, x) in self.names(track, intervals).into_iter().filter(|_| !is_repeated) {
                let text = Text::name(id);
                // A background keeps the name legible over the dots of a stall and the marks of handovers.
                let ground = Area::new(
                    x - 2,
                    y + height / 2 - NAME_GROUND_LIFT,
                    text.width() + 4,
                    TEXT_SIZE,
                );
                names.push(Shape::rect(ground, 2).fill(Colour::owner(self.colour(id))));
                names.push(text.at(x, y + height / 2).class("owner"));
            }
            for at in self.handovers(track, row, intervals) {
                let _ = write!(ticks, "M{} {y}h1v{height}h-1z", self.scale.x(at));
            }
            labels.push((is_hit && track.stops.is_empty(), y + height / 2, row));
        }
        self.draw_labels(&labels, plot, figure);
        // The marks are drawn in reverse, so that the consumer that a batch's label names is on top.
        for (at, id) in track.stops.iter().rev() {
            let mark = Shape::icon((self.scale.x(*at), plot.y), "M0 0l-4 -5h8z");
            on_top.push(mark.fill(Colour::owner_line(self.colour(id))));
        }
        if !ticks.is_empty() {
            on_top.push(Shape::path(ticks).fill(Colour::OUTLINE).class("revoked"));
        }
        figure.shapes.extend(on_top.into_iter().chain(names));
    }

    /// The partitions with the longest gap stand out and are named first. Thin neighbours among them share a label.
    fn draw_labels(&self, rows: &[(bool, i32, &Row)], plot: Area, figure: &mut Figure) {
        let has_healthy = rows.iter().any(|(is_hit, ..)| !is_hit);
        let mut labels =
            Vec::from_iter(rows.chunk_by(|(is_hit, _, one), (next_is_hit, _, next)| {
                has_healthy
                    && *is_hit
                    && *next_is_hit
                    && self.row_height < LABELLED_HEIGHT
                    && one.partition.topic == next.partition.topic
            }));
        labels.order_by_key(|chunk| chunk.iter().all(|(is_hit, ..)| !is_hit));
        let mut taken = Vec::new();
        for ((is_hit, top, first), (_, bottom, last)) in
            labels.into_iter().filter_map(|chunk| chunk.first().zip(chunk.last()))
        {
            let (y, mut text) = (top.midpoint(*bottom), label(self.frame, first).dim());
            if y + LABEL_BOTTOM_MARGIN > plot.bottom()
                || taken.iter().any(|other: &i32| (other - y).abs() < LABELLED_HEIGHT)
            {
                continue;
            }
            if top != bottom {
                text = Text::new(format!("{}–{}", text.plain(), last.partition.partition));
            }
            if *is_hit && has_healthy {
                text = text.bold().colour(Colour::ERROR);
            }
            figure.add(text.fit(plot.x - PADDING - 2).at(PADDING, y));
            taken.push(y);
        }
    }

    /// For each column of pixels, how many partitions are harmed at some time in it.
    fn draw_count(&self, track: &Track, plot: Area, figure: &mut Figure) {
        let counts =
            HARMS.map(|(mark, pattern, _)| (pattern, self.count_by_column(track, Some(mark))));
        let peak = most_harmed_at_once(track);
        let most = self.most.get_or_init(|| {
            self.tracks.iter().map(|track| self.peak(track)).max().unwrap_or_default()
        });
        figure.add(Shape::rect(plot, 0).fill(Colour::RAISED));
        for (pattern, counts) in
            counts.iter().filter(|(_, counts)| counts.iter().any(|count| *count > 0))
        {
            let mut data = format!("M{} {}", plot.x, plot.bottom());
            for run in counts.chunk_by(u64::eq) {
                let count = run.first().copied().unwrap_or_default();
                let height = scaled(count, *most, plot.height - CAPTION_HEIGHT)
                    .max(2 * i32::from(count > 0));
                let _ = write!(data, "V{}h{}", plot.bottom() - height, run.len());
            }
            figure.add(
                Shape::path(format!("{data}V{}z", plot.bottom())).pattern(*pattern).class("count"),
            );
        }
        let caption = Message::new(keys::FIGURE_COUNT_PLOT).with("peak", peak);
        let caption =
            Text::new(self.frame.say(caption.with("count", u64_of(track.intervals.len()))));
        figure.add(
            caption
                .dim()
                .wrap(plot.width - CAPTION_MARGINS_WIDTH, 1)
                .at(plot.x + CAPTION_INSET, plot.y + CAPTION_HEIGHT / 2),
        );
    }

    fn peak(&self, track: &Track) -> u64 {
        self.count_by_column(track, None).into_iter().max().unwrap_or_default()
    }

    /// Counts the partitions with the harm `mark`, or with any harm, in each column of pixels.
    fn count_by_column(&self, track: &Track, mark: Option<Mark>) -> Vec<u64> {
        let column = |x: i32| slots(x - self.scale.left, 1);
        let mut counts = vec![0; column(self.scale.right) + 1];
        for row in track.intervals.iter() {
            let mut next = 0;
            for interval in row.iter().filter(|interval| {
                harm(interval.consumption).is_some_and(|harm| mark.is_none_or(|mark| harm == mark))
            }) {
                let (left, right) = self.scale.edges(&(interval.start..interval.end));
                let first = column(left).max(next);
                for count in counts.iter_mut().take(column(right)).skip(first) {
                    *count += 1;
                }
                next = next.max(column(right));
            }
        }
        counts
    }
}

/// The most partitions that are harmed at one instant. A column of pixels can have more, one after the other.
fn most_harmed_at_once(track: &Track) -> u64 {
    let harmed =
        track.intervals.iter().flatten().filter(|interval| harm(interval.consumption).is_some());
    let mut edges =
        Vec::from_iter(harmed.flat_map(|interval| [(interval.start, 1), (interval.end, -1)]));
    edges.order();
    let counts = edges.into_iter().scan(0_u64, |count, (_, change)| {
        *count = count.saturating_add_signed(change);
        Some(*count)
    });
    counts.max().unwrap_or_default()
}
