//! The charts of the cluster over time.
//!
//! One action gets bars with its cost. Several get the placement chart: a row per broker, with a line per group
//! or bands of groups, and what their moves cost.

mod bands;
mod bars;
mod costs;
mod labels;
mod lanes;
mod lines;
mod risk;
mod rows;
mod step_axis;
mod strokes;
mod track;

use orrery_model::base::cast::u64_of;
use orrery_model::base::time::Millis;
use orrery_session::{Placement, Session};

pub use self::bars::height_range as bars_height_range;
use self::rows::Rows;
pub use self::step_axis::STEP_AXIS_HEIGHT;
use self::strokes::{Kind, Strokes};
use self::track::Step;
pub use self::track::Track;
use crate::draw::{Area, Colour, LINE_HEIGHT, NARROW_WIDTH, PADDING, Pattern, Shape, px, scaled};
use crate::timeline::{self, AXIS_HEIGHT, TimeScale, key};
use crate::{Figure, Frame, Subject};

const HEADING_HEIGHT: i32 = 32;
/// The room before the time axis, for the state before a move at the start.
const OVERHANG: i32 = 8;
/// The room after it, for the curve of a move at the end and for the state that follows.
const END_OVERHANG: i32 = 32;
const NARROW_LEGEND_HEIGHT: i32 = 60;
const LEGEND_HEIGHT: i32 = 22;
const LEGEND_MARGIN: i32 = 12;
const RUN_GAP_MAX: i32 = 12;
const PLOT_WITH_STRIP_HEIGHT_MIN: i32 = 44;
const STRIP_HEIGHT_MIN: i32 = 20;
const STRIP_HEIGHT_MAX: i32 = 64;
/// The height of a broker's row at the lower (compact) and upper (spacious) end of `height_range`.
const COMPACT_ROW_HEIGHT: i32 = 20;
const SPACIOUS_ROW_HEIGHT: i32 = 46;
/// The height that a run gets in addition to its heading and its rows.
const COMPACT_EXTRA_HEIGHT: i32 = 22;
const SPACIOUS_EXTRA_HEIGHT: i32 = 34;
/// Rows beyond this number do not make the chart taller.
const COMPACT_ROWS_MAX: i32 = 8;
const SPACIOUS_ROWS_MAX: i32 = 24;
/// The least height of all compact rows of a run together.
const ROWS_HEIGHT_MIN: i32 = 92;
/// The most height that a run's spacious rows take in total beyond their compact height.
const ROWS_GROWTH_MAX: i32 = 140;
/// The height that `height_range` adds to the runs, the axis and the legend.
const BOTTOM_EXTRA_HEIGHT: i32 = 6;
const BOTTOM_MARGIN: i32 = 4;
/// The top of a legend that stands beside the heading.
const LEGEND_BESIDE_Y: i32 = 9;
const LEGEND_BESIDE_GAP: i32 = 24;
/// The gap between two runs is the height of all runs divided by this number.
const RUN_GAP_DIVISOR: i32 = 50;
const STRIP_MARGINS_HEIGHT: i32 = 5;

/// The charts of some runs, on the same scales.
#[derive(Clone, Debug)]
pub struct Chart {
    /// Everything but the playhead.
    pub figure: Figure,
    /// The time axis.
    pub scale: TimeScale,
    plots: Vec<Area>,
    labels: Vec<Area>,
    /// Whether it fills up to the playhead.
    fills: bool,
    /// Whether nothing has happened yet.
    pub is_quiet: bool,
}

/// One run with its layout.
struct Plot<'t> {
    track: &'t Track,
    scale: &'t TimeScale,
    steps: &'t [Step<'t>],
    rows: Rows,
    /// The top of its heading.
    top: i32,
    /// The area of the rows.
    area: Area,
    /// The strip that counts the paused groups. Its height may be 0.
    strip: Area,
}

/// The least height at which the chart of these runs is clear, and the most that is useful.
#[must_use]
pub fn height_range(frame: Frame, placements: &[&Placement]) -> (i32, i32) {
    let (is_narrow, is_compared) = (frame.width < NARROW_WIDTH, placements.len() > 1);
    let legend =
        if is_narrow { NARROW_LEGEND_HEIGHT } else { LEGEND_HEIGHT * i32::from(is_compared) };
    let height = |of_rows: fn(i32) -> i32| {
        let runs = placements
            .iter()
            .map(|placement| HEADING_HEIGHT + of_rows(px(rows::used(placement).len())));
        runs.sum::<i32>() + AXIS_HEIGHT + legend + BOTTOM_EXTRA_HEIGHT
    };
    (
        height(|rows| {
            COMPACT_EXTRA_HEIGHT
                + (rows.min(COMPACT_ROWS_MAX) * COMPACT_ROW_HEIGHT).max(ROWS_HEIGHT_MIN)
        }),
        height(|rows| {
            SPACIOUS_EXTRA_HEIGHT
                + (rows * SPACIOUS_ROW_HEIGHT)
                    .min(rows.min(SPACIOUS_ROWS_MAX) * COMPACT_ROW_HEIGHT + ROWS_GROWTH_MAX)
        }),
    )
}

/// Draws the cost of the runs' action if they have only one, and otherwise their placement.
#[must_use]
pub fn over_time(frame: Frame, tracks: &[Track], traced: Option<&str>) -> Chart {
    bars::draw(frame, tracks).unwrap_or_else(|| draw(frame, tracks, traced))
}

/// Draws the placement of the runs, one above the other. They fill `frame.height`, unless that is 0.
#[must_use]
pub fn draw(mut frame: Frame, tracks: &[Track], traced: Option<&str>) -> Chart {
    if frame.height <= 0 {
        let (least, most) =
            height_range(frame, &Vec::from_iter(tracks.iter().map(|track| &*track.placement)));
        frame.height = least.midpoint(most);
    }
    let is_quiet = tracks.iter().all(Track::is_quiet);
    let is_timed = tracks.iter().all(|track| track.is_timed);
    let has_strip = tracks.iter().any(|track| track.has_strip(tracks.len()));
    let right = frame.width - PADDING;
    let ends = tracks.iter().map(|track| track.placement.end);
    let scale = TimeScale::new(
        0..ends.max().unwrap_or_default(),
        (labels::name_width(frame, tracks) + OVERHANG, right - END_OVERHANG),
        tracks.iter().flat_map(Track::busy).collect(),
    );
    let steps = Vec::from_iter(tracks.iter().map(|track| track.steps(&scale)));
    let axis_height = if let Some(track) = tracks.last().filter(|_| !is_timed) {
        // The axis has room for three lines, and further ones make the figure taller.
        let last = step_axis::labels(frame, track, &scale).pop();
        let extra = last.map_or(0, |(.., line)| (line - 2).max(0) * LINE_HEIGHT);
        frame.height += extra;
        STEP_AXIS_HEIGHT + extra
    } else {
        AXIS_HEIGHT
    };
    let arrange = |bottom: i32| arrange(tracks, &steps, &scale, bottom - axis_height, has_strip);
    let whole = Area::new(0, 0, frame.width, frame.height);
    let mut plots = arrange(frame.height - BOTTOM_MARGIN);
    let traced = if is_quiet { None } else { traced };
    let entries = |plots: &[Plot<'_>]| labels::key(frame, plots, traced);
    // The legend of one run stands beside its heading, if its labels leave little to explain.
    let beside = match (tracks, entries(&plots)) {
        ([only], entries) => {
            let room =
                |x| Area::new(x, LEGEND_BESIDE_Y, right - LEGEND_MARGIN - x, key::ROW_HEIGHT);
            let key = key::draw(
                &entries,
                room(PADDING + labels::title(frame, only).width() + LEGEND_BESIDE_GAP),
            );
            (key.parts.len() == entries.len())
                .then(|| key::draw(&entries, room(right - LEGEND_MARGIN - key.area.width)))
        }
        _ => None,
    };
    let key = beside.unwrap_or_else(|| {
        // Lower rows have room for fewer labels, and so the legend may grow.
        let mut top = frame.height;
        loop {
            let key = key::below(&entries(&plots), whole, frame.height / 4);
            if key.area.y >= top {
                break key;
            }
            (top, plots) = (key.area.y, arrange(key.area.y - 2));
        }
    });
    let mut figure = Figure::new(Subject::Picture, whole);
    figure.add(Shape::panel(whole));
    let most_paused = tracks.iter().map(Track::most_paused).max().unwrap_or_default();
    for plot in &plots {
        let area = Area::new(0, plot.top, frame.width, plot.strip.bottom() - plot.top);
        let mut part = Figure::new(Subject::Picture, area);
        plot.draw(traced, most_paused, &mut part);

        labels::draw(frame, plot, &mut part);
        figure.description += &part.description;
        figure.parts.push(part);
    }
    match plots.last() {
        Some(last) if !is_timed => step_axis::draw(frame, last, &mut figure),
        Some(last) if !is_quiet => scale.draw(frame, last.strip.bottom(), &mut figure),
        _ => {}
    }
    if !key.parts.is_empty() {
        figure.parts.push(key);
    }
    let plots = Vec::from_iter(plots.iter().map(Plot::whole));
    if is_timed {
        for area in &plots {
            figure.parts.push(Figure::new(Subject::Track, *area));
        }
    }
    Chart { fills: false, labels: timeline::labels(&figure), figure, scale, plots, is_quiet }
}

/// Divides the height above `bottom` among the runs, with the same height for all rows.
fn arrange<'t>(
    tracks: &'t [Track],
    steps: &'t [Vec<Step<'t>>],
    scale: &'t TimeScale,
    bottom: i32,
    has_strip: bool,
) -> Vec<Plot<'t>> {
    let count = px(tracks.len()).max(1);
    let gap = (bottom / RUN_GAP_DIVISOR).min(RUN_GAP_MAX);
    let room = (bottom + gap) / count - HEADING_HEIGHT - gap;
    let strip = if has_strip && room >= PLOT_WITH_STRIP_HEIGHT_MIN {
        (room / 5).clamp(STRIP_HEIGHT_MIN, STRIP_HEIGHT_MAX)
    } else {
        0
    };
    let rows = Vec::from_iter(tracks.iter().map(|track| Rows::new(&track.placement, room - strip)));
    let all: i32 = rows.iter().map(|rows| px(rows.len())).sum();
    let row_height = ((room - strip) * count / all.max(1)).max(1);
    let spare = ((room - strip) * count - row_height * all).max(0) / count;
    let peaks = rows.iter().zip(tracks).map(|(rows, track)| rows.peaks(&track.placement));
    let peaks = peaks.fold((0, 0), |all, run| (all.0.max(run.0), all.1.max(run.1)));
    let left = scale.left - OVERHANG;
    let width = scale.right - scale.left + OVERHANG + END_OVERHANG;
    let mut bottom = 0;
    let runs = tracks.iter().zip(steps).zip(rows);
    let plots = runs.map(|((track, steps), mut rows)| {
        let area = Area::new(
            left,
            bottom + HEADING_HEIGHT + spare / 2,
            width,
            px(rows.len()) * row_height,
        );
        let strip = Area::new(left, area.bottom() + spare - spare / 2, width, strip);
        rows.place(area.y, row_height, peaks);
        let top = std::mem::replace(&mut bottom, strip.bottom() + gap);
        Plot { track, scale, steps, rows, top, area, strip }
    });
    plots.collect()
}

impl Plot<'_> {
    /// The rows and the strip.
    fn whole(&self) -> Area {
        Area { height: self.strip.bottom() - self.area.y, ..self.area }
    }

    fn draw(&self, traced: Option<&str>, most_paused: usize, figure: &mut Figure) {
        lanes::draw(self, figure);
        let traced = traced.and_then(|id| self.track.placement.index_of(id));
        let preview = self.track.preview.map(|(_, at)| self.scale.x(at));
        let (mut strokes, pitch) = (Strokes::new(preview), self.rows.line_pitch());
        let arrivals = match pitch {
            Some(pitch) => lines::draw(self, pitch, traced, &mut strokes),
            None => bands::draw(self, traced, &mut strokes),
        };
        figure.shapes.extend(strokes.shapes(pitch));
        figure.shapes.extend(risk::marks(self, &arrivals));
        if self.strip.height > 0 {
            let mut strokes = Strokes::new(preview);
            let (bottom, height) =
                (self.strip.bottom() - 1, self.strip.height - STRIP_MARGINS_HEIGHT);
            for (edges, count) in bands::columns(self.scale, self.track.placement.pauses.iter()) {
                let bar_height = scaled(u64_of(count), u64_of(most_paused), height).max(2);
                strokes.band(Kind::Strip, edges, bottom - bar_height, bar_height);
            }
            for time in self.track.placement.times_without_broker() {
                let (left, right) = self.scale.edges(&time);
                let area = Area::new(left, bottom - height, right - left, height);
                figure.add(Shape::rect(area, 0).fill(Colour::ERROR_LINE).class("no-broker"));
            }
            if let Some(since) = self.track.placement.pauses_since {
                let width = self.scale.x(since) - self.strip.x;
                let dropped = Area::new(self.strip.x, bottom - height, width, height);
                figure.add(Shape::rect(dropped, 0).pattern(Pattern::Dead));
            }
            let base = Area { y: bottom, height: 1, ..self.strip };
            figure.add(Shape::rect(base, 0).fill(Colour::HATCH));
            figure.shapes.extend(strokes.shapes(None));
        }
        self.scale.draw_breaks(self.whole(), figure);
        self.scale.draw_stretch(&self.track.stretch, self.whole(), figure);
    }
}

impl Chart {
    /// The line at a time, in as many runs as there are `positions`.
    #[must_use]
    pub fn playhead(&self, now: Millis, positions: &[u32]) -> Figure {
        let mut figure = Figure::new(Subject::Picture, self.figure.area);
        for plot in self.plots.iter().take(positions.len()).filter(|_| !self.is_quiet) {
            if self.fills {
                self.scale.draw_stretch(&(0..now), *plot, &mut figure);
            }
            self.scale.draw_playhead(now, *plot, &self.labels, &mut figure);
        }
        figure
    }
}

/// The chart of tracks that end at their position, for a slide or a file. See [`Track::until_now`].
#[must_use]
pub fn history(frame: Frame, tracks: &[Track], traced: Option<&str>) -> Figure {
    let mut figure = over_time(frame, tracks, traced).figure;
    figure.parts.retain(|part| part.subject != Subject::Track);
    figure
}

/// The [`history`] of all systems of a session.
#[must_use]
pub fn history_of_systems(frame: Frame, session: &Session, traced: Option<&str>) -> Figure {
    let runs = session.runs();
    let tracks = runs.iter().map(|run| {
        let title = (runs.len() > 1).then(|| run.flavor().name().to_owned());
        Track::until_now(title, session, run)
    });
    history(frame, &Vec::from_iter(tracks), traced)
}
