//! A run's name and totals.

use std::sync::Arc;

use orrery_analysis::ownership::{Consumption, Lag, Ownership};
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};

use super::{SUMMARY_WIDTH, Track};
use crate::draw::{Area, Colour, Shape, Text, scaled};
use crate::keys;
use crate::{Figure, Frame, Subject};

const PADDING: i32 = 14;
const LINK_WIDTH: i32 = 56;

/// A total.
#[derive(Clone, Debug)]
pub(super) struct Measure {
    /// Identifies the measure in all runs.
    kind: Key,
    value: u64,
    pub(super) label: Message,
}

impl Measure {
    pub(super) fn new(key: Key, value: u64) -> Self {
        Self {
            kind: key,
            value,
            label: Message::new(key).with("count", value),
        }
    }
}

pub(super) fn measures(ownership: &Ownership, lag: &Lag) -> Vec<Measure> {
    let unconsumed = Measure::new(
        keys::FIGURE_UNCONSUMED,
        duration::seconds(ownership.unconsumed_ms()),
    );
    if let Some(observed) = &ownership.observed {
        let recovery = observed.recovery_ms.last().map(|ms| match ms {
            Some(ms) => Measure::new(keys::FIGURE_RECOVERED, duration::seconds_left(*ms)),
            None => Measure::new(keys::FIGURE_RECOVERING, 0),
        });
        let measures = [
            Some(unconsumed),
            stalled(ownership),
            observed
                .fetched_again
                .map(|count| Measure::new(keys::FIGURE_FETCHED_AGAIN, count)),
            observed
                .skipped
                .map(|count| Measure::new(keys::FIGURE_SKIPPED, count)),
            recovery,
        ];
        return measures.into_iter().flatten().collect();
    }
    let always = [
        unconsumed,
        Measure::new(keys::FIGURE_REPEATED, lag.repeated),
    ];
    let skipped = (lag.skipped > 0).then(|| Measure::new(keys::FIGURE_SKIPPED, lag.skipped));
    always
        .into_iter()
        .chain(stalled(ownership))
        .chain(skipped)
        .collect()
}

impl Track {
    /// Leaves out the repeated and skipped records, which depend on an assumed reset policy.
    #[must_use]
    pub fn without_record_counts(mut self) -> Self {
        self.measures.retain(|measure| {
            ![keys::FIGURE_REPEATED, keys::FIGURE_SKIPPED].contains(&measure.kind)
        });
        self
    }

    /// Leaves out totals of records that are 0. Unless it `explains`, it names no timer and no reason for skipped records.
    #[doc(hidden)]
    #[must_use]
    pub fn for_drill(mut self, explains: bool) -> Self {
        self.measures
            .retain(|measure| measure.kind != keys::FIGURE_REPEATED || measure.value > 0);
        // A timer below a hundredth of a partition's mean unconsumed time is not the cause.
        let rows = u64_of(self.ownership.rows.len());
        let least = self.ownership.unconsumed_ms() / rows.max(1) / 100;
        Arc::make_mut(&mut self.ownership)
            .waits
            .retain(|wait| explains && wait.end - wait.start >= least);
        Self { explains, ..self }
    }
}

/// The time in which partitions had an owner that processed nothing, if there was any.
pub(super) fn stalled(ownership: &Ownership) -> Option<Measure> {
    let seconds =
        duration::seconds(ownership.total_ms(|what| matches!(what, Consumption::Stalled(_))));
    (seconds > 0).then(|| Measure::new(keys::FIGURE_STALLED, seconds))
}

/// Whether a run shows a total of this kind that is not 0.
pub(super) fn has(track: &Track, kind: Key) -> bool {
    track
        .measures
        .iter()
        .any(|measure| measure.kind == kind && measure.value > 0)
}

fn labels(frame: Frame, track: &Track) -> String {
    let labels = track.measures.iter().map(|measure| &measure.label);
    let labels: Vec<_> = track
        .warning
        .iter()
        .chain(labels)
        .map(|label| frame.say(label.clone()))
        .collect();
    labels.join(" · ")
}

pub(super) fn sentence(frame: Frame, track: &Track) -> String {
    format!("{}: {}.", track.title, labels(frame, track))
}

fn link(track: &Track, index: usize, right: i32, top: i32) -> Option<Figure> {
    let area = Area::new(right - LINK_WIDTH, top, LINK_WIDTH, 26);
    track
        .has_link
        .then(|| Figure::new(Subject::OpenRun(index), area))
}

/// Draws them above the plot, and returns their bottom.
pub(super) fn line(
    frame: Frame,
    track: &Track,
    index: usize,
    top: i32,
    figure: &mut Figure,
) -> i32 {
    let width = frame.width - 2 * PADDING;
    let title = Text::new(&track.title)
        .size(14)
        .bold()
        .wrap(width - LINK_WIDTH, 1);
    figure
        .parts
        .extend(link(track, index, frame.width - PADDING, top + 4));
    let totals = Text::new(
        frame.say(Message::new(keys::FIGURE_IN_TOTAL).with("totals", labels(frame, track))),
    )
    .dim();
    let (x, y) = match title.width() + PADDING + totals.width() <= width && !track.has_link {
        true => (2 * PADDING + title.width(), top + 17),
        false => (PADDING, top + 40),
    };
    let totals = totals.wrap(width, 3);
    let bottom = y + totals.height() - 4;
    figure.add(title.at(PADDING, top + 17));
    figure.add(totals.at(x, y).class("totals"));
    bottom
}

/// Draws them beside the plot with a bar each, and returns their bottom.
pub(super) fn column(
    frame: Frame,
    tracks: &[Track],
    index: usize,
    top: i32,
    figure: &mut Figure,
) -> i32 {
    let Some(track) = tracks.get(index) else {
        return top;
    };
    let width = SUMMARY_WIDTH - PADDING;
    let title = Text::new(&track.title)
        .size(15)
        .bold()
        .wrap(width - LINK_WIDTH * i32::from(track.has_link), 2);
    let mut y = top + 24 + title.height();
    figure.add(title.at(PADDING, top + 20));
    figure
        .parts
        .extend(link(track, index, SUMMARY_WIDTH, top + 7));
    if let Some(warning) = &track.warning {
        let text = Text::new(frame.say(warning.clone()))
            .bold()
            .colour(Colour::ERROR)
            .wrap(width, 3);
        let height = text.height();
        figure.add(text.at(PADDING, y));
        y += height;
    }
    for (position, measure) in track.measures.iter().enumerate() {
        let same = tracks
            .iter()
            .flat_map(|other| &other.measures)
            .filter(|other| other.kind == measure.kind);
        let most = same.map(|other| other.value).max().unwrap_or_default();
        let label = frame.say(measure.label.clone());
        let label = match position {
            0 => frame.say(Message::new(keys::FIGURE_IN_TOTAL).with("totals", label)),
            _ => label,
        };
        let text = Text::new(label).wrap(width, 2);
        let bar = Area::new(
            PADDING,
            y + text.height() - 7,
            scaled(measure.value, most, width),
            6,
        );
        figure.add(text.at(PADDING, y).class("totals"));
        figure.add(Shape::rect(bar, 2).fill(if position == 0 {
            Colour::ERROR_LINE
        } else {
            Colour::DIM
        }));
        y = bar.bottom() + 14;
    }
    y - 4
}
