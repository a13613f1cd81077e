//! The chart of one action. The cards show where groups have moved, so it shows what their consumers saw.

mod bar;

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_session::Interruption;

use self::bar::{Bar, State, Stretch};
use super::{Chart, Track};
use crate::draw::{
    Area, Colour, HEADING_SIZE, LABEL_GAP, LABEL_RADIUS, LINE_HEIGHT, NARROW_WIDTH, PADDING,
    RUN_TITLE_HEIGHT, Shape, Text, px, slots,
};
use crate::timeline::key::{self, Entry};
use crate::timeline::{self, AXIS_HEIGHT, TimeScale};
use crate::{Figure, Frame, Subject, keys};

/// The height of a bar with the gap below it.
const PITCH_MIN: i32 = 16;
const PITCH: i32 = 38;
/// Below this height, bars of the same kind are drawn as one.
const SEPARATE_PITCH_MIN: i32 = 28;
/// The least and the most useful height of one run's bars.
const BARS_HEIGHTS: (i32, i32) = (68, 100);
/// A chart that has a whole stage or slide may exceed this.
const PITCH_MAX: i32 = 60;
/// The gap around a stretch that is much wider than this.
const STRETCH_GAP: i32 = 2;
const BARS_MAX: usize = 6;
const LABEL_PADDING: i32 = 4;
/// The gap between two bars is their pitch divided by this number.
const BAR_GAP_DIVISOR: i32 = 6;

/// A bar as it is drawn.
struct Row {
    name: Text,
    /// Says that the groups can lose offsets.
    risk: Option<Text>,
    lines: Vec<Vec<Stretch>>,
}

impl Row {
    fn heading_width(&self) -> i32 {
        self.name.width() + self.risk.as_ref().map_or(0, |risk| LABEL_GAP + risk.width())
    }
}

/// The least height at which the chart of this many runs is clear, and the most that is useful.
#[must_use]
pub fn height_range(runs: usize) -> (i32, i32) {
    let height = |bars| 2 * LABEL_GAP + AXIS_HEIGHT + px(runs) * (RUN_TITLE_HEIGHT + bars);
    (height(BARS_HEIGHTS.0), height(BARS_HEIGHTS.1))
}

/// `None` unless each run has exactly one action, and some group.
pub(super) fn draw(frame: Frame, tracks: &[Track]) -> Option<Chart> {
    let actions: Vec<_> =
        tracks.iter().map(|track| track.sole_action.as_ref()).collect::<Option<_>>()?;
    let action = *actions.first()?;
    if actions.iter().any(|other| other.at != action.at)
        || tracks.iter().any(|track| track.placement.groups.is_empty())
    {
        return None;
    }
    let titles = Vec::from_iter(tracks.iter().map(|track| title(frame, track)));
    let fixed_height = 2 * LABEL_GAP + AXIS_HEIGHT + RUN_TITLE_HEIGHT * px(titles.len());
    let most = match frame.height {
        1.. => slots((frame.height - fixed_height) / px(tracks.len()), SEPARATE_PITCH_MIN)
            .min(BARS_MAX),
        _ => BARS_MAX,
    };
    let bars = Vec::from_iter(
        tracks.iter().zip(&actions).map(|(track, action)| bar::of(track, action, most)),
    );
    let instants = instants(bars.iter().flatten());
    let start = instants.first().map_or(action.at, |first| action.at.min(*first));
    let end = tracks.iter().map(|track| track.placement.end).max()?;
    let time =
        timeline::lead_in(start..instants.last().map_or(start, |last| *last))..end.max(start + 1);

    let is_narrow = frame.width < NARROW_WIDTH;
    let name_room = if is_narrow { frame.width - 2 * PADDING } else { frame.width / 4 };
    let runs = Vec::from_iter(tracks.iter().zip(&bars).map(|(track, bars)| {
        Vec::from_iter(bars.iter().map(|bar| {
            let name = Text::new(frame.say(bar.name(track, bars.len() > 1)));
            let risk = bar
                .history
                .can_lose_offsets
                .then(|| Text::new(frame.say(keys::FIGURE_CAN_LOSE)).colour(Colour::ERROR));
            let taken =
                risk.as_ref().filter(|_| is_narrow).map_or(0, |risk| risk.width() + LABEL_GAP);
            Row { name: name.fit(name_room - taken), risk, lines: bar.lines(&time) }
        }))
    }));
    let heading_widths = runs.iter().flatten().map(Row::heading_width);
    // A narrow chart has each name above its bar.
    let (name_width, name_height) = match is_narrow {
        true => (0, LINE_HEIGHT + LABEL_PADDING),
        false => (heading_widths.max()? + PADDING, 0),
    };
    let busy = tracks.iter().flat_map(Track::busy).collect();
    let scale = TimeScale::new(time, (PADDING + name_width, frame.width - PADDING), busy);
    let rows = || runs.iter().flatten();
    let legend = legend(frame, &scale, rows().flat_map(|row| &row.lines).flatten());

    let lines = px(rows().map(|row| row.lines.len()).sum()).max(1);
    let around = fixed_height
        + name_height * px(rows().count())
        + key::ROW_HEIGHT * i32::from(!legend.is_empty());
    let pitch = match frame.height {
        1.. => ((frame.height - around) / lines)
            .clamp(PITCH_MIN, PITCH_MAX.max(frame.height / px(BARS_MAX))),
        _ => PITCH,
    };
    let whole = Area::new(0, 0, frame.width, frame.height.max(around + lines * pitch));
    let mut figure = Figure::new(Subject::Picture, whole);
    figure.add(Shape::panel(whole));
    let mut y = LABEL_GAP + (whole.height - around - lines * pitch) / 2;
    let mut plots = Vec::new();
    for (title, rows) in titles.into_iter().zip(&runs) {
        let part = draw_run(frame, &scale, title, rows, (y, pitch, name_height), &mut plots);
        y = part.area.bottom();
        figure.description += &part.description;
        figure.parts.push(part);
    }

    let changes =
        rows().flat_map(|row| &row.lines).flat_map(|line| line.chunk_by(Stretch::continues));
    let edges =
        changes.filter_map(|alike| Some([alike.first()?.time.start, alike.last()?.time.end]));
    let edges = edges.flatten().filter(|at| instants.contains(at)).into_set();
    scale.draw_since(frame, y, (action.at, &action.label), edges.into_iter(), &mut figure);
    if !legend.is_empty() {
        let room =
            Area::new(scale.left, y + AXIS_HEIGHT + 2, scale.right - scale.left, key::ROW_HEIGHT);
        figure.parts.push(key::draw(&legend, room));
    }
    figure.parts.extend(plots.iter().map(|plot| Figure::new(Subject::Track, *plot)));
    Some(Chart {
        labels: timeline::labels(&figure),
        fills: true,
        figure,
        scale,
        plots,
        is_quiet: false,
    })
}

fn title(frame: Frame, track: &Track) -> String {
    let title = track.title.clone().unwrap_or_else(|| frame.say(keys::BARS_TITLE));
    match track.preview {
        Some(_) => format!("{title}, {}", frame.say(keys::TIMELINE_PREVIEW)),
        None => title,
    }
}

/// The times at which a group moves, or an interruption begins or ends.
fn instants<'b>(bars: impl Iterator<Item = &'b Bar>) -> BTreeSet<Millis> {
    let times = bars.flat_map(|bar| {
        let edges = bar.history.interruptions.iter().flat_map(|time| [Some(time.start), time.end]);
        edges.chain([bar.history.moved_at])
    });
    times.flatten().into_set()
}

/// Draws the bars of one run from `top` down, and adds their area to `plots`.
fn draw_run(
    frame: Frame,
    scale: &TimeScale,
    title: String,
    rows: &[Row],
    (top, pitch, name_height): (i32, i32, i32),
    plots: &mut Vec<Area>,
) -> Figure {
    let (mut figure, mut y) = (Figure::default(), top);
    figure.description = format!("{title}. ");
    let text = Text::new(title).size(HEADING_SIZE).bold().wrap(frame.width - 2 * PADDING, 1);
    figure.add(text.at(PADDING, y + RUN_TITLE_HEIGHT / 2));
    y += RUN_TITLE_HEIGHT;
    let (plot_top, gap) = (y, pitch / BAR_GAP_DIVISOR);
    for row in rows {
        let middle = if name_height > 0 { name_height / 2 + gap / 2 } else { pitch / 2 };
        figure.add(row.name.clone().at(PADDING, y + middle).class("bar-name"));
        if let Some(risk) = row.risk.clone() {
            figure
                .add(risk.at(PADDING + row.name.width() + LABEL_GAP, y + middle).class("bar-risk"));
        }
        y += name_height;
        for line in &row.lines {
            for alike in line.chunk_by(Stretch::continues) {
                let Some((first, last)) = alike.first().zip(alike.last()) else { continue };
                let (left, right) = scale.edges(&(first.time.start..last.time.end));
                let area = Area::new(left, y + gap / 2, right - left, pitch - gap);
                let shape = paint(first.state, Shape::rect(area, LABEL_RADIUS));
                figure.add(if area.width > 4 * STRETCH_GAP {
                    shape.stroke(Colour::SURFACE, STRETCH_GAP)
                } else {
                    shape
                });
            }
            scale.draw_breaks(Area::new(0, y, frame.width, pitch), &mut figure);
            for stretch in line {
                draw_label(frame, scale, stretch, y + pitch / 2, &mut figure);
            }
            y += pitch;
        }
        let labels = row.lines.iter().flatten().filter_map(|stretch| stretch.labels.first());
        let labels = Vec::from_iter(
            labels.map(|label| frame.say(label.clone())).chain(row.risk.as_ref().map(Text::plain)),
        );
        figure.description += &format!("{}: {}. ", row.name.plain(), labels.join("; "));
    }
    plots.push(Area::new(scale.left, plot_top, scale.right - scale.left, y - plot_top));
    figure.area = Area::new(0, top, frame.width, y - top);
    figure
}

fn paint(state: State, shape: Shape) -> Shape {
    match state {
        State::Working => shape.fill(Colour::SUNKEN).class("placed"),
        State::Interrupted(Interruption::CannotCommit) => {
            shape.fill(Colour::WARNING_SOFT).class("outage")
        }
        State::Interrupted(_) => shape.fill(Colour::ERROR_SOFT).class("pause"),
    }
}

/// The longest form of a stretch's label that fits, with its index.
fn label(frame: Frame, scale: &TimeScale, stretch: &Stretch) -> Option<(usize, Text)> {
    let (left, right) = scale.edges(&stretch.time);
    let is_harm = stretch.state != State::Working;
    let texts =
        stretch.labels.iter().map(|label| Text::new(frame.say(label.clone())).bold_if(is_harm));
    texts.enumerate().find(|(_, text)| text.width() + 2 * LABEL_PADDING <= right - left)
}

fn draw_label(frame: Frame, scale: &TimeScale, stretch: &Stretch, y: i32, figure: &mut Figure) {
    let Some((_, text)) = label(frame, scale, stretch) else {
        return;
    };
    let (ink, ground, class) = match stretch.state {
        State::Working => (Colour::DIM, Colour::SUNKEN, ""),
        State::Interrupted(Interruption::CannotCommit) => {
            (Colour::WARNING, Colour::WARNING_SOFT, "outage-time")
        }
        State::Interrupted(_) => (Colour::ERROR, Colour::ERROR_SOFT, "pause-time"),
    };
    let ((left, right), width) = (scale.edges(&stretch.time), text.width() + 2 * LABEL_PADDING);
    let plate =
        Area::new(left.midpoint(right) - width / 2, y - LINE_HEIGHT / 2, width, LINE_HEIGHT);
    figure.add(Shape::rect(plate, LABEL_RADIUS).fill(ground));
    figure.add(text.colour(ink).at(plate.x + LABEL_PADDING, y).class(class));
}

/// Names the interruptions of which no stretch is long enough for its whole label.
fn legend<'s>(
    frame: Frame,
    scale: &TimeScale,
    stretches: impl Iterator<Item = &'s Stretch>,
) -> Vec<Entry> {
    let is_named = |stretch: &Stretch| matches!(label(frame, scale, stretch), Some((0, _)));
    let mut unnamed = BTreeMap::new();
    for stretch in stretches {
        if let State::Interrupted(kind) = stretch.state {
            *unnamed.entry(kind).or_insert(true) &= !is_named(stretch);
        }
    }
    unnamed.retain(|_, is_unnamed| *is_unnamed);
    let entry = |kind| {
        Entry::swatch(Text::new(frame.say(bar::name_of(kind))), move |shape| {
            paint(State::Interrupted(kind), shape)
        })
    };
    unnamed.into_keys().map(entry).collect()
}
