//! The ownership chart: who consumed each partition when, and the lag. Several runs share its scales.

mod axis;
mod deployment;
mod lag;
mod rows;
mod summary;

use std::sync::Arc;

use orrery_analysis::ownership::{Consumption, Lag, Ownership, Workload};
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::time::Millis;

use self::axis::Axis;
pub use self::deployment::draw as draw_deployment;
use self::summary::Measure;
use super::draw::{Area, Colour, Line, Shape, Text, px};
use super::legend::legend;
use super::{Figure, Frame, Mark, Subject};
use crate::keys;
use crate::timeline::Timeline;

/// The column with a compared run's name and totals.
const SUMMARY_WIDTH: i32 = 250;
const LAG_HEIGHT: i32 = 34;
const BRACKET_HEIGHT: i32 = 22;

/// One run of a chart.
#[derive(Clone, Debug)]
pub struct Track {
    title: String,
    ownership: Arc<Ownership>,
    lag: Lag,
    measures: Vec<Measure>,
    /// Replaces the measures of a run that failed.
    warning: Option<Message>,
    has_link: bool,
    /// Whether a note may say why records were skipped.
    explains: bool,
    /// When a deployment stops each consumer.
    stops: Vec<(Millis, String)>,
    workload: Workload,
}

/// A chart, and what is needed to draw its playhead.
#[derive(Clone, Debug)]
pub struct Chart {
    /// Everything but the playhead.
    pub figure: Figure,
    axis: Axis,
    plots: Vec<(Area, Track)>,
    lag_height: i32,
}

impl Track {
    /// Exact for a small group, and otherwise the latest sample.
    fn lag_at(&self, now: Millis) -> Option<u64> {
        let (ownership, sample) = (
            &self.ownership,
            self.lag.samples.iter().rfind(|(at, _)| *at <= now)?,
        );
        let exact = || {
            ownership
                .rows
                .iter()
                .map(|row| ownership.backlog(row, self.workload, now).lag)
                .sum()
        };
        Some(
            if ownership.rows.len() <= 48 && now <= ownership.end && ownership.observed.is_none() {
                exact()
            } else {
                sample.1.lag
            },
        )
    }

    /// Computes the run's lag and totals.
    #[must_use]
    pub fn new(title: String, ownership: Arc<Ownership>, workload: Workload) -> Self {
        let lag = ownership.lag(workload);
        Self {
            measures: summary::measures(&ownership, &lag),
            title,
            ownership,
            lag,
            warning: None,
            has_link: false,
            explains: true,
            stops: Vec::new(),
            workload,
        }
    }
}

/// The title of a run that has no other beside it.
#[must_use]
pub fn title() -> Message {
    keys::FIGURE_CHART.into()
}

/// Draws the runs one above the other, on one time axis.
#[must_use]
pub fn draw(frame: Frame, tracks: &[Track], workload: Workload) -> Chart {
    let mut chart = Chart::new(frame, tracks);
    chart.draw_tracks(frame, tracks, 0, workload);
    chart
}

/// Like [`draw`], on the page's timeline.
#[doc(hidden)]
#[must_use]
pub fn draw_on(timeline: &Timeline, frame: Frame, tracks: &[Track], workload: Workload) -> Chart {
    let mut chart = Chart::on(Axis::of_timeline(timeline));
    chart.draw_tracks(frame, tracks, 0, workload);
    chart
}

/// The room that a chart needs to the left and to the right of its axis.
#[doc(hidden)]
#[must_use]
pub fn margins(frame: Frame, tracks: &[Track]) -> (i32, i32) {
    let left = if has_column(frame, tracks) {
        SUMMARY_WIDTH
    } else {
        0
    } + if frame.width > 600 {
        rows::label_width(tracks).clamp(84, frame.width / 5)
    } else {
        let peak = tracks.iter().map(|track| track.lag.peak()).max();
        (Text::new(grouped(peak.unwrap_or_default())).width() + 10).max(44)
    };
    (left, 14)
}

impl Chart {
    fn new(frame: Frame, tracks: &[Track]) -> Self {
        let start = tracks
            .iter()
            .map(|track| track.ownership.start)
            .min()
            .unwrap_or_default();
        let end = tracks
            .iter()
            .map(|track| track.ownership.end)
            .max()
            .unwrap_or_default();
        let (left, right) = margins(frame, tracks);
        Self::on(Axis::new(start, end, left, frame.width - left - right))
    }

    fn on(axis: Axis) -> Self {
        Self {
            figure: Figure::default(),
            axis,
            plots: Vec::new(),
            lag_height: LAG_HEIGHT,
        }
    }

    fn draw_tracks(&mut self, frame: Frame, tracks: &[Track], mut y: i32, workload: Workload) {
        let (has_column, peak) = (
            has_column(frame, tracks),
            tracks
                .iter()
                .map(|track| track.lag.peak())
                .max()
                .unwrap_or_default(),
        );
        let has_brackets = tracks.iter().any(|track| !track.ownership.waits.is_empty());
        let brackets = if has_brackets { BRACKET_HEIGHT } else { 0 };
        let consumers = rows::colour_order(tracks);
        let rows = tracks
            .iter()
            .map(|track| track.ownership.rows.len())
            .max()
            .unwrap_or_default();
        let below = if self.axis.is_shared { 28 } else { 48 };
        let each = (frame.height - y - below) / px(tracks.len()).max(1) - 6;
        let room = each - brackets - LAG_HEIGHT - if has_column { 18 } else { 42 };
        let rows_height = rows::height(rows, room, tracks.len() == 1);
        // With a row or two, the lag is the subject.
        let lag_height = LAG_HEIGHT
            + if rows <= 2 {
                (room - rows_height).clamp(0, 4 * LAG_HEIGHT)
            } else {
                0
            };
        self.lag_height = lag_height;
        let (mut marks, mut sentences) = (vec![Mark::Unconsumed, Mark::Unprocessed], Vec::new());
        for (index, track) in tracks.iter().enumerate() {
            let mut content = Figure::default();
            let (top, least) = match has_column {
                true => (
                    y + 10,
                    summary::column(frame, tracks, index, y, &mut content),
                ),
                false => (summary::line(frame, track, index, y, &mut content), 0),
            };
            let plot = Area::new(self.axis.left, top + brackets, self.axis.width, rows_height);
            let lag_area = Area::new(plot.x, plot.bottom() + 4, plot.width, lag_height);
            let bottom = (lag_area.bottom() + 6).max(least);
            self.figure
                .add(Shape::panel(Area::new(0, y, frame.width, bottom - y)));
            self.figure.shapes.append(&mut content.shapes);
            self.figure.parts.append(&mut content.parts);
            let area = Area {
                height: lag_area.bottom() - plot.y,
                ..plot
            };
            let mut part = Figure::new(Subject::Plot(self.axis.start, self.axis.end), area);
            let label_width = plot.x - 12 - if has_column { SUMMARY_WIDTH } else { 0 };
            rows::draw(
                frame,
                &track.ownership,
                &consumers,
                &self.axis,
                (plot, label_width),
                &mut part,
            );
            // Of a batch, the consumer that its label names is on top.
            for (at, id) in track.stops.iter().rev() {
                let colour = consumers
                    .iter()
                    .position(|own| **own == **id)
                    .unwrap_or_default();
                part.add(
                    Shape::icon((self.axis.x(*at), plot.y - 1), "M0 0l-4 -6h8z")
                        .fill(Colour::owner_line(colour)),
                );
            }
            axis::brackets(frame, &track.ownership.waits, &self.axis, plot.y, &mut part);
            lag::draw(frame, &track.lag, peak, &self.axis, lag_area, &mut part);
            part.description = summary::sentence(frame, track);
            sentences.push(part.description.clone());
            self.figure.parts.push(part);
            self.plots.push((area, track.clone()));
            marks.extend(marks_of(&track.ownership).into_iter().flatten());
            y = bottom + 6;
        }
        if self.axis.is_shared {
            y -= 4;
        } else {
            self.axis.draw(y + 5, &mut self.figure);
            y += 15;
        }
        let marks: Vec<_> = [
            Mark::Unconsumed,
            Mark::NotProcessed,
            Mark::Duplicate,
            Mark::Revoked,
            Mark::Unprocessed,
        ]
        .into_iter()
        .filter(|mark| marks.contains(mark))
        .collect();
        let is_truncated = tracks.iter().any(|track| track.ownership.is_truncated);
        let is_observed = tracks
            .iter()
            .any(|track| track.ownership.observed.is_some());
        let shows = |kind| tracks.iter().any(|track| summary::has(track, kind));
        let notes = [
            Some(if is_observed {
                keys::FIGURE_OBSERVED.into()
            } else {
                tracks.first().map_or(workload.assumption(), |track| {
                    track.ownership.lag_source(workload)
                })
            }),
            (shows(keys::FIGURE_SKIPPED)
                && !is_observed
                && tracks.iter().all(|track| track.explains))
            .then(|| keys::FIGURE_WHY_SKIPPED.into()),
            (tracks.len() > 1 && shows(keys::FIGURE_REPEATED))
                .then(|| keys::FIGURE_WHY_REPEATED.into()),
            tracks
                .iter()
                .any(|track| has_instant_gap(&track.ownership))
                .then(|| keys::FIGURE_INSTANT_GAP.into()),
            is_truncated.then(|| keys::FIGURE_TRUNCATED.into()),
        ];
        let notes: Vec<_> = notes
            .into_iter()
            .flatten()
            .map(|note| frame.say(note))
            .collect();
        // A deployment names its consumers above the plots.
        if !rows::are_labelled(rows, rows_height)
            && tracks.iter().all(|track| track.stops.is_empty())
        {
            y += rows::colour_key(frame, &consumers, y, &mut self.figure);
        }
        let legend = legend(frame, y, &marks, Mark::symbol, &notes);
        self.figure.area = Area::new(0, 0, frame.width, legend.area.bottom());
        self.figure.description = sentences.join(" ");
        self.figure.parts.push(legend);
    }

    /// The line at a time with the lag there, and a veil over what comes later. It goes on top.
    #[must_use]
    pub fn playhead(&self, frame: Frame, now: Millis) -> Figure {
        self.playhead_at(frame, now, self.axis.x(now))
    }

    /// The same at a place on the page's timeline.
    #[doc(hidden)]
    #[must_use]
    pub fn playhead_at(&self, frame: Frame, now: Millis, x: i32) -> Figure {
        let mut figure = Figure::new(Subject::Picture, self.figure.area);
        for (plot, track) in self
            .plots
            .iter()
            .filter(|(plot, _)| now < self.axis.end || x < plot.right())
        {
            let later = Area::new(x, plot.y, plot.right() - x, plot.height);
            figure.add(Shape::rect(later, 0).fill(Colour::SURFACE).translucent());
            figure.add(
                Line::straight((x, plot.y - 4), (x, plot.bottom() + 3))
                    .style(Colour::ACCENT, 2)
                    .shape()
                    .class("playhead"),
            );
            if let Some(lag) = track.lag_at(now) {
                let text = Text::new(
                    frame.say(Message::new(keys::FIGURE_LAG_NOW).with("lag", grouped(lag))),
                )
                .bold();
                let left = if x + text.width() + 6 < plot.right() {
                    x + 6
                } else {
                    x - 6 - text.width()
                };
                let ground = Area::new(
                    left - 3,
                    plot.bottom() - self.lag_height,
                    text.width() + 4,
                    16,
                );
                figure.add(Shape::rect(ground, 3).fill(Colour::SURFACE));
                figure.add(text.at(left, ground.centre_y()));
            }
        }
        figure
    }
}

const fn has_column(frame: Frame, tracks: &[Track]) -> bool {
    tracks.len() > 1 && frame.width >= 760
}

fn marks_of(ownership: &Ownership) -> [Option<Mark>; 3] {
    let has = |counts| ownership.total_ms(counts) > 0;
    [
        ownership
            .rows
            .iter()
            .any(|row| ownership.revocations(row).next().is_some())
            .then_some(Mark::Revoked),
        has(|consumption| matches!(consumption, Consumption::Stalled(_)))
            .then_some(Mark::NotProcessed),
        has(|consumption| matches!(consumption, Consumption::Duplicate(..)))
            .then_some(Mark::Duplicate),
    ]
}

/// Whether a partition was without a consumer, but not for any time.
fn has_instant_gap(ownership: &Ownership) -> bool {
    ownership.rows.iter().any(|row| {
        let intervals = ownership.intervals(row);
        ownership
            .revocations(row)
            .any(|at| rows::is_instant(&intervals, at))
    })
}
