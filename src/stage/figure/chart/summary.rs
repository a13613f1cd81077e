//! A run's name and totals.

use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_measure::ownership::{Backlog, Consumption, Lag, Ownership};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::{HEADING_HEIGHT, Track};
use crate::draw::{
    Area, Colour, GAP_AFTER_TITLE, HEADING_SIZE, LINE_HEIGHT, LINK_WIDTH, PADDING, Text,
};
use crate::{Figure, Frame, Subject, keys};

const TITLE_Y: i32 = 19;
const TOTALS_Y: i32 = 37;
const ABRIDGED_MS_MIN: Millis = 3_600_000;
const CONTEXT_MS: Millis = 30_000;
/// The interval at which an abridged chart samples the lag.
const LAG_SAMPLE_MS: usize = 500;
const TOTALS_LINES_MAX: usize = 9;
const LINK_TOP: i32 = 3;
const LINK_HEIGHT: i32 = 26;

/// One total in a run's heading.
#[derive(Clone, Debug)]
pub(super) struct Measure {
    metric: Metric,
    value: u64,
    pub(super) label: Message,
}

impl Measure {
    pub(super) fn new(metric: Metric, key: Key, value: u64) -> Self {
        let label = Message::new(key).with("count", value);
        Self { metric, value, label }
    }
}

pub(super) fn measures(ownership: &Ownership, lag: &Lag) -> Vec<Measure> {
    let unconsumed = duration::seconds(ownership.unconsumed_ms());
    let mut measures = vec![Measure::new(Metric::Unconsumed, keys::FIGURE_UNCONSUMED, unconsumed)];
    let Some(observed) = &ownership.observed else {
        measures.push(Measure::new(Metric::Repeated, keys::FIGURE_REPEATED, lag.repeated));
        measures.extend(stalled(ownership));
        if lag.skipped > 0 {
            measures.push(Measure::new(Metric::Skipped, keys::FIGURE_SKIPPED, lag.skipped));
        }
        return measures;
    };
    measures.extend(stalled(ownership));
    if let Some(count) = observed.fetched_again {
        measures.push(Measure::new(Metric::Repeated, keys::FIGURE_FETCHED_AGAIN, count));
    }
    if let Some(count) = observed.skipped {
        measures.push(Measure::new(Metric::Skipped, keys::FIGURE_SKIPPED, count));
    }
    if let Some(recovery) = observed.recovery_ms.last() {
        measures.push(match recovery {
            Some(ms) => Measure::new(
                Metric::LongestRecovery,
                keys::FIGURE_RECOVERED,
                duration::seconds_left(*ms),
            ),
            None => Measure::new(Metric::LongestRecovery, keys::FIGURE_RECOVERING, 0),
        });
    }
    measures
}

impl Track {
    /// Leaves out the repeated and skipped records, which depend on an assumed reset policy.
    #[must_use]
    pub fn without_record_counts(mut self) -> Self {
        self.measures
            .retain(|measure| !matches!(measure.metric, Metric::Repeated | Metric::Skipped));
        self
    }

    /// Leaves out totals of records that are 0. Unless it `explains`, it names no timer and no reason for skipped records.
    #[must_use]
    pub fn for_drill(mut self, explains: bool) -> Self {
        self.measures.retain(|measure| measure.metric != Metric::Repeated || measure.value > 0);
        // A timer below a hundredth of a partition's mean unconsumed time is not the cause.
        let rows = u64_of(self.ownership.rows.len());
        let least = self.ownership.unconsumed_ms() / rows.max(1) / 100;
        Arc::make_mut(&mut self.ownership)
            .waits
            .retain(|wait| explains && wait.end - wait.start >= least);
        // An incident that pauses no partition would otherwise lie within a break.
        let (start, end) = (self.ownership.start, self.ownership.end);
        self.kept.push(start..end);
        if end - start > ABRIDGED_MS_MIN {
            self.abridge();
        }
        Self { explains, ..self }
    }

    /// Keeps only the times around each change, which would be thinner than a pixel, and samples the lag there.
    fn abridge(&mut self) {
        let history = &self.ownership;
        let changes = self.intervals.iter().flatten().map(|interval| interval.start);
        let around = |at: Millis| {
            at.saturating_sub(CONTEXT_MS).max(history.start)..history.end.min(at + CONTEXT_MS)
        };
        (self.kept, self.is_abridged) = (changes.map(around).collect(), true);
        let times = self.kept.iter().flat_map(|time| time.clone().step_by(LAG_SAMPLE_MS));
        for at in times.into_set() {
            let rows = history.rows.iter().map(|row| history.backlog(row, self.workload, at));
            let total = Backlog {
                lag: rows.clone().map(|row| row.lag).sum(),
                unprocessed: rows.map(|row| row.unprocessed).sum(),
            };
            self.lag.samples.push((at, total));
        }
        self.lag.samples.order_by_key(|(at, _)| *at);
    }
}

/// The time in which partitions had an owner that processed nothing, if there was any.
pub(super) fn stalled(ownership: &Ownership) -> Option<Measure> {
    let seconds =
        duration::seconds(ownership.total_ms(|what| matches!(what, Consumption::Stalled(_))));
    (seconds > 0).then(|| Measure::new(Metric::Stalled, keys::FIGURE_STALLED, seconds))
}

/// Whether a run shows a total of this metric that is not 0.
pub(super) fn has(track: &Track, metric: Metric) -> bool {
    track.measures.iter().any(|measure| measure.metric == metric && measure.value > 0)
}

/// The warning and the measures.
fn labels(frame: Frame, track: &Track) -> Vec<String> {
    let labels = track.measures.iter().map(|measure| &measure.label);
    let labels = track.warning.iter().chain(labels);
    labels.map(|label| frame.say(label.clone())).collect()
}

pub(super) fn sentence(frame: Frame, track: &Track) -> String {
    format!("{}: {}.", track.title, labels(frame, track).join(" · "))
}

/// A run's title and totals. The totals follow the title, or stand below it.
pub(super) struct Heading {
    title: Text,
    totals: Option<Text>,
    pub(super) height: i32,
}

impl Heading {
    /// Keeps as many totals as fit beside the title, or on `lines` lines below it.
    pub(super) fn new(frame: Frame, track: &Track, lines: i32) -> Self {
        let width = frame.width - 2 * PADDING;
        let first = width - if track.has_link { LINK_WIDTH } else { 0 };
        let title = Text::new(&track.title).size(HEADING_SIZE).bold().wrap(first, 1);
        let labels = labels(frame, track);
        let extent = if track.is_open() { "open" } else { "whole" };
        let scope = Message::new(keys::FIGURE_IN_TOTAL).with("extent", extent);
        let totals = |count: usize| {
            let totals = labels.get(..count).unwrap_or_default().join(" · ");
            match track.warning {
                Some(_) => Text::new(totals).bold().colour(Colour::ERROR),
                None => Text::new(frame.say(scope.clone().with("totals", totals))).dim(),
            }
        };
        let fits_beside = |totals: &Text| title.width() + GAP_AFTER_TITLE + totals.width() <= first;
        let fits = |totals: &Text| {
            fits_beside(totals)
                || totals.clone().wrap(width, TOTALS_LINES_MAX).height() <= lines * LINE_HEIGHT
        };
        let totals = (1..=labels.len())
            .rev()
            .map(totals)
            .find(fits)
            .filter(|_| track.stretch.is_none())
            .map(|text| text.wrap(width, TOTALS_LINES_MAX));
        let below =
            totals.as_ref().filter(|text| text.height() > LINE_HEIGHT || !fits_beside(text));
        Self { height: HEADING_HEIGHT + below.map_or(0, Text::height), title, totals }
    }

    /// `link` is the index of a run that can be opened.
    pub(super) fn draw(self, frame: Frame, link: Option<usize>, top: i32, figure: &mut Figure) {
        let (x, y) = match self.height {
            HEADING_HEIGHT => (PADDING + self.title.width() + GAP_AFTER_TITLE, TITLE_Y),
            _ => (PADDING, TOTALS_Y),
        };
        figure.add(self.title.at(PADDING, top + TITLE_Y));
        if let Some(totals) = self.totals {
            figure.add(totals.at(x, top + y).class("totals"));
        }
        let area =
            Area::new(frame.width - PADDING - LINK_WIDTH, top + LINK_TOP, LINK_WIDTH, LINK_HEIGHT);
        if let Some(index) = link {
            figure.parts.push(Figure::new(Subject::OpenRun(index), area));
        }
    }
}
