//! The ownership chart: who consumed each partition when, and the lag. Several runs share its scales.

use orrery_measure::answer::Metric;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
mod actions;
mod brackets;
mod deployment;
mod lag;
mod rows;
mod states;
mod summary;

use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::{Consumption, Interval, Lag, Ownership, Row, Workload};
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;

pub use self::deployment::draw as draw_deployment;
use self::rows::Rows;
use self::summary::{Heading, Measure};
use super::draw::{Area, LABEL_GAP, LINE_HEIGHT, NARROW_WIDTH, PADDING, Shape, Text, px};
use super::{Figure, Frame, Subject};
use crate::keys;
use crate::timeline::key::{self, Entry};
use crate::timeline::{self, AXIS_HEIGHT, TimeScale};

const HEADING_HEIGHT: i32 = 30;
const BRACKET_HEIGHT: i32 = 23;
const LAG_HEIGHT_MIN: i32 = 32;
const LAG_HEIGHT_MAX: i32 = 80;
/// The most time that is shown before the first action.
const LEAD_MS_MAX: Millis = 8_000;
const EXACT_LAG_ROWS_MAX: usize = 48;
const NARROW_NOTES_HEIGHT: i32 = 100;
const NOTES_HEIGHT: i32 = 44;
const PLOT_HEIGHT_MIN: i32 = 64;
const PLOT_WITH_LAG_HEIGHT_MIN: i32 = 50;
const PLOT_WITH_STATES_HEIGHT_MIN: i32 = 100;
const ROWS_HEIGHT_MIN: i32 = 18;
const LAG_GAP: i32 = 3;
/// The height of a partition's row at the lower (compact) and upper (spacious) end of
/// `height_range`.
const COMPACT_ROW_HEIGHT: i32 = 15;
const SPACIOUS_ROW_HEIGHT: i32 = 28;
/// The most height that all rows of a run ask for together.
const COMPACT_ROWS_HEIGHT_MAX: i32 = 96;
const SPACIOUS_ROWS_HEIGHT_MAX: i32 = 280;
/// The height that a plot gets in addition to its rows and the group's states.
const COMPACT_EXTRA_HEIGHT: i32 = 32;
const SPACIOUS_EXTRA_HEIGHT: i32 = 70;
/// A lag of at most the peak divided by this number does not prevent a break in the time axis.
const NEGLIGIBLE_LAG_DIVISOR: u64 = 20;
/// Only the height of a run beyond this allows further lines in its heading.
const HEADING_LINES_RESERVED_HEIGHT: i32 = 80;
const HEIGHT_PER_HEADING_LINE: i32 = 40;
const HEADING_LINES_MAX: i32 = 3;
const LAG_VALUE_MARGINS_WIDTH: i32 = 12;

/// One run of a chart.
#[derive(Clone, Debug)]
pub struct Track {
    title: String,
    ownership: Arc<Ownership>,
    /// Where the chart begins.
    start: Millis,
    /// The only action, from which the axis counts.
    origin: Option<(Millis, Message)>,
    /// The intervals of each row of `ownership`.
    intervals: Arc<[Vec<Interval>]>,
    lag: Lag,
    measures: Vec<Measure>,
    /// Replaces the measures of a run that failed.
    warning: Option<Message>,
    has_link: bool,
    /// Whether a note may say why records were skipped.
    explains: bool,
    /// When a deployment stops each consumer.
    stops: Vec<(Millis, String)>,
    actions: Vec<(Millis, Message)>,
    /// Times that stay to scale although no partition is harmed.
    kept: Vec<Range<Millis>>,
    /// Whether only those times stay to scale.
    is_abridged: bool,
    /// The time that an answer beside the chart covers. Its costs take the place of the totals.
    stretch: Option<Range<Millis>>,
    workload: Workload,
}

/// A chart, and what is needed to draw its playhead.
#[derive(Clone, Debug)]
pub struct Chart {
    /// Everything but the playhead.
    pub figure: Figure,
    scale: TimeScale,
    /// Each run, with its plot and the height of the lag in it.
    plots: Vec<(Area, i32, Track)>,
    labels: Vec<Area>,
    has_states: bool,
}

impl Track {
    /// Computes the run's lag and totals.
    #[must_use]
    pub fn new(title: String, ownership: Arc<Ownership>, workload: Workload) -> Self {
        let lag = ownership.lag(workload);
        Self {
            measures: summary::measures(&ownership, &lag),
            intervals: ownership.rows.iter().map(|row| ownership.intervals(row)).collect(),
            title,
            start: ownership.start,
            origin: None,
            ownership,
            lag,
            warning: None,
            has_link: false,
            explains: true,
            stops: Vec::new(),
            actions: Vec::new(),
            kept: Vec::new(),
            is_abridged: false,
            stretch: None,
            workload,
        }
    }

    /// Marks the time that an answer covers.
    #[must_use]
    pub fn within(self, stretch: Option<Range<Millis>>) -> Self {
        Self { stretch, ..self }
    }

    /// Leaves out the start-up of the group. The argument is [`orrery_session::Session::first_action`].
    #[must_use]
    pub fn since(mut self, first_action: Option<(Millis, Option<Message>)>) -> Self {
        let (begin, end) = (self.ownership.start, self.ownership.end);
        let Some((at, name)) = first_action.filter(|(at, _)| (begin + 1..end).contains(at)) else {
            return self;
        };
        let start = timeline::lead_in(at..end).max(begin).max(at.saturating_sub(LEAD_MS_MAX));
        let clipped = |row: &Vec<Interval>| {
            let later = row.iter().filter(|interval| interval.end > start);
            Vec::from_iter(
                later.map(|interval| Interval { start: interval.start.max(start), ..*interval }),
            )
        };
        self.intervals = self.intervals.iter().map(clipped).collect();
        let earlier = self.lag.samples.partition_point(|(time, _)| *time <= start);
        self.lag.samples.drain(..earlier.saturating_sub(1));
        Self { start, origin: name.map(|name| (at, name)), ..self }
    }

    pub fn titled(self, title: String) -> Self {
        Self { title, ..self }
    }

    /// The group's lag at a time: exact for a small group, and otherwise the latest sample.
    fn lag_at(&self, now: Millis) -> Option<u64> {
        let (ownership, (_, sample)) =
            (&self.ownership, self.lag.samples.iter().rfind(|(at, _)| *at <= now)?);
        let backlogs =
            ownership.rows.iter().map(|row| ownership.backlog(row, self.workload, now).lag);
        let is_exact = ownership.rows.len() <= EXACT_LAG_ROWS_MAX
            && now <= ownership.end
            && ownership.observed.is_none();
        Some(if is_exact { backlogs.sum() } else { sample.lag })
    }

    /// The intervals in which a partition's records wait.
    fn gaps(&self) -> impl Iterator<Item = &Interval> {
        self.intervals.iter().flatten().filter(|interval| interval.consumption.is_interrupted())
    }

    /// Whether a partition's records still wait at the end.
    fn is_open(&self) -> bool {
        self.ownership.rows.iter().any(Row::is_waiting)
    }

    /// The times in which an owner changes, a partition is harmed, or consumers catch up.
    fn busy(&self) -> impl Iterator<Item = Range<Millis>> {
        let intervals =
            self.intervals.iter().flatten().map(|interval| match interval.consumption {
                Consumption::Consumed(_) | Consumption::Deleted => interval.start..interval.start,
                _ => interval.start..interval.end,
            });
        let revoked = self.ownership.rows.iter().flat_map(|row| self.ownership.revocations(row));
        let samples = &self.lag.samples;
        let most = samples.iter().map(|(_, backlog)| backlog.unprocessed).max().unwrap_or_default();
        let behind = samples.iter().zip(samples.iter().skip(1));
        let behind = behind.filter(move |(one, next)| {
            one.1.unprocessed.max(next.1.unprocessed) > most / NEGLIGIBLE_LAG_DIVISOR
        });
        intervals
            .chain(revoked.chain(states::instants(self)).map(|at| at..at))
            .chain(behind.map(|(one, next)| one.0..next.0))
            .filter(|_| !self.is_abridged)
            .filter(|time| self.start <= time.end)
            .chain(self.origin.iter().map(|(at, _)| *at..*at))
            .chain(self.kept.clone())
    }
}

/// The title of a run that has no other beside it.
#[must_use]
pub fn title() -> Message {
    keys::FIGURE_CHART.into()
}

/// Like [`title`], with the group's name.
#[must_use]
pub fn title_of(group: &str) -> Message {
    Message::new(keys::FIGURE_CHART_OF).with("group", shown(group))
}

/// The least height at which the chart of runs with these numbers of partitions is clear, and the most that is useful.
#[must_use]
pub fn height_range(frame: Frame, partitions: &[usize]) -> (i32, i32) {
    let (heading, notes) = if frame.width < NARROW_WIDTH {
        (HEADING_HEIGHT + 2 * LINE_HEIGHT, NARROW_NOTES_HEIGHT)
    } else {
        (HEADING_HEIGHT, NOTES_HEIGHT)
    };
    let rows = px(partitions.iter().copied().max().unwrap_or_default());
    let height =
        |plot| px(partitions.len()) * (heading + BRACKET_HEIGHT + plot) + AXIS_HEIGHT + notes;
    (
        height(
            (rows * COMPACT_ROW_HEIGHT).min(COMPACT_ROWS_HEIGHT_MAX)
                + COMPACT_EXTRA_HEIGHT
                + states::HEIGHT,
        ),
        height(
            (rows * SPACIOUS_ROW_HEIGHT).min(SPACIOUS_ROWS_HEIGHT_MAX)
                + SPACIOUS_EXTRA_HEIGHT
                + states::HEIGHT,
        ),
    )
}

/// Draws the runs one above the other, on one time axis. They fill `frame.height`, unless that is 0.
#[must_use]
pub fn draw(frame: Frame, tracks: &[Track], workload: Workload) -> Chart {
    Chart::new(frame, tracks, 0, workload)
}

impl Chart {
    /// Leaves the room above `top` empty.
    fn new(mut frame: Frame, tracks: &[Track], mut top: i32, workload: Workload) -> Self {
        let partitions = Vec::from_iter(tracks.iter().map(|track| track.intervals.len()));
        if frame.height <= 0 {
            let (least, most) = height_range(frame, &partitions);
            frame.height = top + least.midpoint(most);
        }
        let histories = || tracks.iter().map(|track| &track.ownership);
        let mut scale = TimeScale::new(
            tracks.iter().map(|track| track.start).min().unwrap_or_default()
                ..histories().map(|history| history.end).max().unwrap_or_default(),
            (rows::label_width(frame, tracks), frame.width - PADDING),
            tracks.iter().flat_map(Track::busy).collect(),
        );
        scale.compresses = tracks.iter().any(|track| track.is_abridged);
        scale.marks = tracks.iter().flat_map(states::instants).collect();
        let whole = Area::new(0, 0, frame.width, frame.height);
        let count = px(tracks.len()).max(1);
        let has_actions = tracks.iter().any(|track| !track.actions.is_empty());
        let marks = if has_actions { actions::HEIGHT } else { 0 };
        let room = frame.height - top - AXIS_HEIGHT - count * marks;
        let lines = ((room / count - HEADING_LINES_RESERVED_HEIGHT) / HEIGHT_PER_HEADING_LINE)
            .clamp(0, HEADING_LINES_MAX);
        let headings = Vec::from_iter(tracks.iter().map(|track| Heading::new(frame, track, lines)));
        let heading = headings.iter().map(|heading| heading.height).max().unwrap_or_default();
        let has_gaps = tracks.iter().any(|track| track.gaps().next().is_some());
        let mut rows = Rows::new(frame, &scale, tracks);
        let partitions = partitions.into_iter().max().unwrap_or_default();
        // A legend that lacks room loses its last entries, so the warnings come first.
        let (warnings, notes) = warnings_and_notes(frame, tracks, workload);
        let key_height = (room - count * (heading + BRACKET_HEIGHT + PLOT_HEIGHT_MIN))
            .clamp(key::ROW_HEIGHT, (room / 3).max(key::ROW_HEIGHT));
        // The legend names the consumers that the rows do not, which can leave the rows too thin for any name.
        let mut bottom = frame.height;
        let has_states = histories().any(|history| !history.states.is_empty());
        let (key, [bracket, of_rows, of_states, of_lag]) = loop {
            let plot_height = (bottom - 2 - top - AXIS_HEIGHT) / count - heading - marks;
            let of_states = states::HEIGHT
                * i32::from(has_states && plot_height >= PLOT_WITH_STATES_HEIGHT_MIN);
            let plot_height = plot_height - of_states;
            let has_brackets = has_gaps && plot_height >= BRACKET_HEIGHT + ROWS_HEIGHT_MIN;
            let bracket = if has_brackets { BRACKET_HEIGHT } else { 0 };
            let lag = match plot_height - bracket {
                ..PLOT_WITH_LAG_HEIGHT_MIN => 0,
                room => (room / 4).clamp(LAG_HEIGHT_MIN, LAG_HEIGHT_MAX),
            };
            let of_rows = rows.fit(partitions, plot_height - bracket - lag);
            let (mut entries, needed) = rows.key(tracks);
            if of_states > 0 {
                entries.splice(needed..needed, states::key(frame, tracks));
            }
            let needed = warnings.iter().chain(entries.iter().take(needed));
            let key = key::below(
                warnings.iter().chain(&entries).chain(&notes),
                whole,
                key_height.max(key::below(needed, whole, room / 3).area.height),
            );
            if key.area.y >= bottom {
                break (key, [bracket, of_rows, of_states, plot_height - bracket - of_rows]);
            }
            bottom = key.area.y;
        };
        let (mut figure, mut plots) = (Figure::new(Subject::Picture, whole), Vec::new());
        figure.add(Shape::panel(whole));
        let peak = tracks.iter().map(|track| track.lag.peak()).max().unwrap_or_default();
        for (index, (track, track_heading)) in tracks.iter().zip(headings).enumerate() {
            track_heading.draw(frame, track.has_link.then_some(index), top, &mut figure);
            let area = Area::new(
                scale.left,
                top + heading + bracket,
                scale.right - scale.left,
                of_rows + of_states + of_lag,
            );
            let mut part = Figure::new(Subject::Plot(scale.time.start, scale.time.end), area);
            rows.draw(track, Area { height: of_rows, ..area }, &mut part);
            if bracket > 0 {
                brackets::draw(frame, track, &scale, area.y, &mut part);
            }
            if of_states > 0 {
                states::draw(frame, track, &scale, area.y + of_rows, &mut part);
            }
            let lag_top = area.y + of_rows + of_states + LAG_GAP;
            let lag = Area::new(area.x, lag_top, area.width, of_lag - LAG_GAP);
            if of_lag >= LAG_HEIGHT_MIN {
                lag::draw(frame, track, peak, &scale, lag, &mut part);
            }
            scale.draw_breaks(area, &mut part);
            if let Some(stretch) = &track.stretch {
                scale.draw_stretch(stretch, area, &mut part);
                // The names stay legible.
                part.shapes.order_by_key(|shape| shape.text_area().is_some());
            }
            actions::draw(frame, track, &scale, area, &mut part);
            part.description = summary::sentence(frame, track);
            figure.description += &format!("{} ", part.description);
            figure.parts.push(part);
            plots.push((area, of_lag, track.clone()));
            top = area.bottom() + marks;
        }
        match tracks.first().and_then(|track| track.origin.as_ref()).filter(|_| !has_actions) {
            Some((at, name)) => {
                let gaps = tracks.iter().flat_map(Track::gaps).flat_map(|gap| [gap.start, gap.end]);
                let instants = gaps.chain(scale.marks.iter().copied()).into_set();
                // The last instant comes first, so that it has room.
                scale.draw_since(frame, top, (*at, name), instants.into_iter().rev(), &mut figure);
            }
            None => scale.draw(frame, top, &mut figure),
        }
        if !key.parts.is_empty() {
            figure.parts.push(key);
        }
        Self { labels: timeline::labels(&figure), figure, scale, plots, has_states: of_states > 0 }
    }

    /// The time axis.
    #[must_use]
    pub const fn scale(&self) -> &TimeScale {
        &self.scale
    }

    /// Draws the line at a time with the lag there.
    #[must_use]
    pub fn playhead(&self, frame: Frame, now: Millis) -> Figure {
        let mut figure = Figure::new(Subject::Picture, self.figure.area);
        let room = self.scale.left - PADDING - lag::name(frame).width() - LAG_VALUE_MARGINS_WIDTH;
        if now > self.scale.time.end {
            return figure;
        }
        for (plot, lag_height, track) in &self.plots {
            self.scale.draw_playhead(now, *plot, &self.labels, &mut figure);
            if self.has_states {
                let top = plot.bottom() - lag_height - states::HEIGHT;
                states::open(track, &self.scale, top, now, &mut figure);
            }
            if let Some(lag) = track.lag_at(now) {
                let text = Text::new(grouped(lag)).bold().right();
                if *lag_height >= LAG_HEIGHT_MIN && text.width() <= room {
                    figure.add(text.at(plot.x - LABEL_GAP, plot.bottom() - lag::NAME_LIFT));
                }
            }
        }
        figure
    }
}

/// The legend's warnings about incomplete data, and its explanatory notes.
fn warnings_and_notes(
    frame: Frame,
    tracks: &[Track],
    workload: Workload,
) -> (Vec<Entry>, Vec<Entry>) {
    let is_observed = tracks.iter().any(|track| track.ownership.observed.is_some());
    let shows = |kind| tracks.iter().any(|track| summary::has(track, kind));
    let explains = !is_observed && tracks.iter().all(|track| track.explains);
    let note = |message: Message| Entry::note(frame.say(message));
    let (mut warnings, mut notes) = (Vec::new(), Vec::new());
    if tracks.iter().any(|track| track.ownership.is_truncated) {
        warnings.push(note(keys::FIGURE_TRUNCATED.into()));
    }
    if is_observed {
        warnings.push(note(keys::FIGURE_OBSERVED.into()));
    } else if let Some(track) = tracks.first() {
        notes.push(note(track.ownership.lag_source(workload)));
    }
    if explains && shows(Metric::Skipped) {
        notes.push(note(keys::FIGURE_WHY_SKIPPED.into()));
    }
    if tracks.len() > 1 && shows(Metric::Repeated) {
        notes.push(note(keys::FIGURE_WHY_REPEATED.into()));
    }
    (warnings, notes)
}
