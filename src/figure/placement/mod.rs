//! The placement chart: a lane per broker, and a line per group or bands of groups, over time.
//!
//! The page, slides and plans differ only in where they put each state on the horizontal axis.

mod bands;
mod labels;
mod lanes;
mod lines;
mod rows;
mod strokes;

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::grouped;
use orrery_session::{Placement, Run, Session};

use self::rows::Rows;
use self::strokes::Strokes;
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Shape, Text, px};
use crate::timeline::{self, Timeline, TimelineOptions};
use crate::{Figure, Frame, Subject, keys};

const TITLE_HEIGHT: i32 = 22;
/// A narrower chart has two lines for its totals.
const ONE_LINE_WIDTH: i32 = 640;
const ROW_HEIGHT_MIN: i32 = 14;
const ROW_HEIGHT_MAX: i32 = 46;
const COUNT_WIDTH: i32 = 40;

/// One run or plan, with the place of each of its states.
#[derive(Clone, Debug)]
pub struct Track {
    /// The run's name, if there are others.
    title: Option<String>,
    placement: Arc<Placement>,
    /// Where the change to each state begins and ends. Further states are not drawn.
    spans: Vec<(i32, i32)>,
    /// Where the last of them ends.
    end: i32,
    /// The first state that is only predicted, and where its dashes begin.
    preview: Option<(usize, i32)>,
    /// Whether its states have times.
    is_timed: bool,
    /// A live run forgets its oldest frames, so it has no totals.
    is_live: bool,
}

/// The charts of some runs, on the same scales.
#[derive(Clone, Debug)]
pub struct Chart {
    /// Everything but the playhead and the labels that can lie above its veil.
    pub figure: Figure,
    plots: Vec<(Area, Rows, Track)>,
    /// The label of each outage, with the place at which the outage ends.
    outages: Vec<(i32, [Shape; 2])>,
    count_width: i32,
}

/// The room that a chart needs to the left and to the right of its axis.
#[must_use]
pub fn margins(frame: Frame, placements: &[&Placement]) -> (i32, i32) {
    let brokers = placements.iter().flat_map(|placement| &placement.brokers);
    let count = placements
        .iter()
        .map(|placement| placement.brokers.len())
        .max();
    let others = count
        .filter(|count| *count > 3 && frame.width >= 600)
        .map(|count| Text::new(labels::others(frame, count)));
    let unplaced = placements
        .iter()
        .any(|own| own.peak(own.unplaced_lane(), 0..own.states.len()) > 0)
        .then(|| Text::new(frame.say(keys::PLACEMENT_UNPLACED)));
    let widest = brokers
        .map(|id| Text::name(id))
        .chain(others)
        .chain(unplaced)
        .map(|name| name.bold().width())
        .max();
    let (least, columns) = if frame.width < 600 { (56, 1) } else { (76, 2) };
    let left = (widest.unwrap_or_default() + 14).clamp(least, (frame.width / 9).max(82));
    (left, columns * count_width(placements) + 6)
}

const fn title_height(frame: Frame) -> i32 {
    TITLE_HEIGHT
        + if frame.width < ONE_LINE_WIDTH {
            LINE_HEIGHT
        } else {
            0
        }
}

fn count_width(placements: &[&Placement]) -> i32 {
    let counts = placements
        .iter()
        .flat_map(|placement| &placement.states)
        .flat_map(|state| &state.counts);
    let most = counts.copied().max().unwrap_or_default();
    (Text::new(grouped(u64_of(most))).bold().width() + 6).max(COUNT_WIDTH)
}

/// The least and the most height that is useful for the charts of these runs.
#[must_use]
pub fn height_range(frame: Frame, placements: &[&Placement]) -> (i32, i32) {
    let height = |rows: usize, each: i32| {
        let each = placements
            .iter()
            .map(|placement| title_height(frame) + 6 + px(rows::count(placement).min(rows)) * each);
        each.sum::<i32>()
    };
    (
        height(8, ROW_HEIGHT_MIN),
        height(usize::MAX, ROW_HEIGHT_MAX),
    )
}

impl Track {
    /// A run on a session's timeline.
    #[must_use]
    pub fn new(
        title: Option<String>,
        placement: Arc<Placement>,
        session: &Session,
        timeline: &Timeline,
    ) -> Self {
        let spans = timeline.spans(session, &placement.states);
        Self {
            title,
            is_timed: true,
            is_live: session.is_live(),
            ..Self::of_steps(placement, spans, timeline.end())
        }
    }

    /// States without times.
    pub(crate) const fn of_steps(
        placement: Arc<Placement>,
        spans: Vec<(i32, i32)>,
        end: i32,
    ) -> Self {
        Self {
            title: None,
            placement,
            spans,
            end,
            preview: None,
            is_timed: false,
            is_live: false,
        }
    }

    /// The run of `edited`, in which the effect of the edit continues from the session's position in dashes.
    #[must_use]
    pub fn with_preview(
        title: Option<String>,
        edited: Arc<Placement>,
        session: &Session,
        timeline: &Timeline,
    ) -> Self {
        let (action, start) = (session.actions_started(), timeline.x_of(session));
        let predicted = edited.states_of(action..action + 1);
        let mut spans = timeline.spans(
            session,
            edited.states.get(..predicted.start).unwrap_or_default(),
        );
        let end = (start + timeline.right - timeline.end()).min(timeline.right);
        let pitch = (end - start) / (px(predicted.len()) + 1);
        let first = spans.len();
        spans.extend((0..predicted.len()).map(|index| {
            let left = start + px(index) * pitch + pitch / 4;
            (left, left + pitch * 3 / 4)
        }));
        Self {
            title,
            preview: Some((first, start)),
            is_timed: true,
            ..Self::of_steps(edited, spans, end)
        }
    }

    /// Each drawn state's index, and where it lasts from the end of its change to the start of the next.
    fn periods(&self) -> impl Iterator<Item = (usize, i32, i32)> {
        let next_starts = self
            .spans
            .iter()
            .skip(1)
            .map(|(start, _)| *start)
            .chain([self.end]);
        self.spans
            .iter()
            .zip(next_starts)
            .enumerate()
            .map(|(index, ((_, end), next))| (index, *end, next))
    }

    /// The number of drawn states that are not predictions.
    fn certain(&self) -> usize {
        self.preview.map_or(self.spans.len(), |(first, _)| first)
    }
}

/// Draws the runs one above the other, within `frame.height` if their brokers allow it.
#[must_use]
pub fn draw(frame: Frame, margins: (i32, i32), tracks: &[Track], traced: Option<&str>) -> Chart {
    let each = frame.height / px(tracks.len()).max(1) - title_height(frame) - 6;
    let rows = Vec::from_iter(tracks.iter().map(|track| Rows::new(track, each)));
    let peak = rows
        .iter()
        .zip(tracks)
        .map(|(rows, track)| rows.scale_peak(track))
        .max()
        .unwrap_or_default();
    let row_height = rows
        .iter()
        .map(|rows| each / px(rows.len()).max(1))
        .min()
        .unwrap_or_default();
    let mut chart = Chart {
        figure: Figure::default(),
        plots: Vec::new(),
        outages: Vec::new(),
        count_width: count_width(&Vec::from_iter(
            tracks.iter().map(|track| &*track.placement),
        )),
    };
    let mut top = 0;
    for (mut rows, track) in rows.into_iter().zip(tracks) {
        rows.place(
            top + title_height(frame),
            row_height.clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX),
            peak,
        );
        let plot = Area::new(
            margins.0,
            top + title_height(frame),
            frame.width - margins.0 - margins.1,
            rows.height(),
        );
        let panel = Area::new(0, top, frame.width, plot.bottom() + 4 - top);
        let mut part = Figure::new(Subject::Picture, panel);
        chart.figure.add(Shape::panel(panel));
        lanes::draw(track, &rows, &mut part);
        let traced = traced.and_then(|id| {
            track
                .placement
                .groups
                .binary_search_by(|own| (**own).cmp(id))
                .ok()
        });
        let mut strokes = Strokes::new(track);
        match rows.line_pitch() {
            Some(pitch) => lines::draw(track, &rows, pitch, traced, &mut strokes),
            None => bands::draw(track, &rows, traced, &mut strokes),
        }
        part.shapes.extend(strokes.shapes(rows.line_pitch()));
        labels::draw(
            frame,
            track,
            &rows,
            (plot, chart.count_width),
            traced,
            &mut part,
        );
        chart.figure.description += &part.description;
        chart.figure.parts.push(part);
        chart.outages.extend(labels::outages(frame, track, &rows));
        chart.plots.push((plot, rows, track.clone()));
        top = panel.bottom() + 2;
    }
    chart.figure.area = Area::new(0, 0, frame.width, top - 2);
    let plots = chart
        .plots
        .iter()
        .map(|(plot, ..)| Figure::new(Subject::Track, *plot));
    chart.figure.parts.extend(plots);
    chart
}

impl Chart {
    /// The line at a place, a veil over what comes later, and each broker's groups at the position of its run.
    #[must_use]
    pub fn playhead(&self, x: i32, positions: &[u32]) -> Figure {
        let mut figure = Figure::new(Subject::Picture, self.figure.area);
        let labels = |has_ended: bool| {
            let own = self
                .outages
                .iter()
                .filter(move |(end, _)| (*end <= x) == has_ended);
            own.flat_map(|(_, shapes)| shapes.clone())
        };
        figure.shapes.extend(labels(false));
        for ((plot, rows, track), position) in self.plots.iter().zip(positions) {
            if x < track.end {
                let later = Area::new(x, plot.y, track.end - x, plot.height);
                figure.shapes.extend(
                    track
                        .preview
                        .is_none()
                        .then(|| Shape::rect(later, 0).fill(Colour::SURFACE).translucent()),
                );
                figure.add(
                    Line::straight((x, plot.y - 2), (x, plot.bottom() + 4))
                        .style(Colour::ACCENT, 2)
                        .shape(),
                );
            }
            let state = track.placement.state_at(*position);
            if let Some(state) =
                state.filter(|_| labels::has_now(self.figure.area.width, *plot, self.count_width))
            {
                for row in 0..rows.len() {
                    let text = Text::new(grouped(u64_of(rows.count(state, row)))).right();
                    figure.add(
                        text.at(plot.right() + self.count_width, rows.centre(row))
                            .class("now"),
                    );
                }
            }
        }
        figure.shapes.extend(labels(true));
        figure
    }
}

/// The chart of what has happened up to a session's position, above its timeline, for a slide or a file.
pub(crate) fn history(
    frame: Frame,
    session: &Session,
    title: Option<String>,
    traced: Option<&str>,
) -> [Figure; 2] {
    history_of(frame, session, &[(session.primary(), title)], traced)
}

/// Like the chart of a slide, with all systems of the session on the same scales.
#[must_use]
pub fn history_of_systems(frame: Frame, session: &Session) -> [Figure; 2] {
    let runs = session.runs().iter();
    let runs = Vec::from_iter(runs.map(|run| (run, Some(run.flavor().name().to_owned()))));
    let (_, height) = height_range(
        frame,
        &Vec::from_iter(runs.iter().map(|(run, _)| &**run.placement())),
    );
    history_of(
        Frame {
            height: height.min(frame.height),
            ..frame
        },
        session,
        &runs,
        None,
    )
}

fn history_of(
    frame: Frame,
    session: &Session,
    runs: &[(&Run, Option<String>)],
    traced: Option<&str>,
) -> [Figure; 2] {
    let until = |run: &Run| Arc::new(run.placement().until(run.position(), session.now()));
    let placements = Vec::from_iter(runs.iter().map(|(run, _)| until(run)));
    let borrowed = Vec::from_iter(placements.iter().map(Arc::as_ref));
    let margins = margins(frame, &borrowed);
    let options = TimelineOptions {
        actions: session.actions_started(),
        open: None,
        ..TimelineOptions::new(frame, margins, session)
    };
    let timeline = Timeline::new(session, &borrowed, options);
    let x = timeline.x_of(session);
    let tracks = runs.iter().zip(placements).map(|((_, title), placement)| {
        let mut track = Track::new(title.clone(), placement, session, &timeline);
        track.end = track.spans.last().map_or(x, |(_, end)| x.max(*end));
        track
    });
    let frame = Frame {
        height: frame.height - timeline::height(session.runs().len()),
        ..frame
    };
    let mut chart = draw(frame, margins, &Vec::from_iter(tracks), traced);
    let positions = Vec::from_iter(runs.iter().map(|(run, _)| run.position()));
    let playhead = chart.playhead(x, &positions);
    chart.figure.parts.push(playhead);
    [chart.figure, timeline.draw(session)]
}
