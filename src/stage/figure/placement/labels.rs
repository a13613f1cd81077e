//! The words and numbers of a placement chart.

use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message, grouped};
use orrery_model::kaas::assignment::Health;

use super::costs::costs;
use super::strokes::{Kind, MOVE_DASH};
use super::{Plot, Track, lanes, risk};
use crate::draw::{
    Colour, HEADING_SIZE, LABEL_GAP, LABEL_RADIUS, NARROW_WIDTH, PADDING, Shape, Text,
};
use crate::timeline::key::Entry;
use crate::{Figure, Frame, Mark, keys};

const TITLE_Y: i32 = 18;
const TRACED_NAME_WIDTH_MAX: i32 = 220;
const NAME_GAP: i32 = 6;
const COST_INSET: i32 = 3;
const STRIP_LABEL_LIFT: i32 = 10;
/// With more brokers, the column of names leaves room for the label of a shared row.
const UNSHARED_BROKERS_MAX: usize = 3;

pub(super) fn title(frame: Frame, track: &Track) -> Text {
    let title = track.title.clone();
    let title = Text::new(title.unwrap_or_else(|| frame.say(keys::PLACEMENT_TITLE)));
    title.size(HEADING_SIZE).bold().wrap(frame.width - 2 * PADDING, 1)
}

/// The moves and the longest outage of the whole run, for the text equivalent.
fn totals(track: &Track) -> Option<Message> {
    let moves = track.placement.moves(track.certain());
    let unserved = track.placement.states.get(track.certain())?.last()?.unserved();
    let totals = match track.placement.longest_outage(track.certain()) {
        _ if track.is_timed && unserved > 0 => {
            Message::new(keys::PLACEMENT_TOTALS_OPEN).with("count", u64_of(unserved))
        }
        ms @ 1.. if track.is_timed => {
            Message::new(keys::PLACEMENT_TOTALS_OUTAGE).with("seconds", duration::tenths(ms))
        }
        _ if moves > 0 => keys::PLACEMENT_TOTALS.into(),
        _ => return None,
    };
    let count = Message::new(keys::FIGURE_MOVES).with("count", u64_of(moves));
    (!track.is_live).then(|| totals.with("moves", vec![count]))
}

/// It has the most groups that pause at once, which is the scale of the strip.
fn strip_name(frame: Frame, track: &Track) -> Text {
    let most = u64_of(track.most_paused());
    let room = if frame.width < NARROW_WIDTH { "narrow" } else { "wide" };

    Text::new(frame.say(Message::new(keys::PLACEMENT_STRIP).with("count", most).with("room", room)))
}

fn others(frame: Frame, count: usize) -> String {
    frame.say(Message::new(keys::PLACEMENT_OTHERS).with("count", u64_of(count)))
}

/// Where the names of the rows end.
pub(super) fn name_width(frame: Frame, tracks: &[Track]) -> i32 {
    let names = tracks.iter().flat_map(|track| {
        let (placement, lane) = (&track.placement, track.placement.unplaced_lane());
        let unplaced = (placement.peak(lane, 0..placement.states.len()) > 0)
            .then(|| frame.say(keys::PLACEMENT_UNPLACED));
        let shared = (lane > UNSHARED_BROKERS_MAX).then(|| others(frame, lane));
        placement.brokers.iter().map(|id| track.broker_name(id)).chain(unplaced).chain(shared)
    });
    let widest = names.map(|name| Text::new(name).width()).max().unwrap_or_default();
    let axis = Text::new(frame.say(keys::PLACEMENT_STEP)).width();
    let strips = tracks
        .iter()
        .filter(|track| track.is_timed)
        .map(|track| strip_name(frame, track).bold().width());
    PADDING + strips.fold(widest.min(frame.width / 5).max(axis), i32::max) + LABEL_GAP
}

pub(super) fn draw(frame: Frame, plot: &Plot<'_>, figure: &mut Figure) {
    let (track, rows) = (plot.track, &plot.rows);
    let placement = &track.placement;
    let name = |row: usize| match rows.lanes(row) {
        [only] => placement
            .brokers
            .get(*only)
            .map_or_else(|| frame.say(keys::PLACEMENT_UNPLACED), |id| track.broker_name(id)),
        several => others(frame, several.len()),
    };
    let peak = |row: usize| rows.peak_of(placement, row, track.certain());
    let totals = totals(track).map(|totals| frame.say(totals));
    figure.add(title(frame, track).at(PADDING, plot.top + TITLE_Y));
    for row in rows.labelled() {
        let brokers = placement.brokers.iter().map(|id| track.broker_name(id));
        let (y, name) = (rows.centre(row), Text::new(name(row)).dim());
        figure.add(name.fit_among(plot.area.x - PADDING - NAME_GAP, brokers).at(PADDING, y));
    }
    let named = |row| format!("{}: {}", name(row), grouped(u64_of(peak(row))));
    let peaks = Vec::from_iter((0..rows.len()).map(named));
    figure.description = frame.say(
        Message::new(keys::PLACEMENT)
            .with("title", title(frame, track).plain())
            .with("totals", totals.unwrap_or_default())
            .with("peaks", peaks.join(", ")),
    );

    if plot.strip.height > 0 {
        let said = draw_strip(frame, plot, figure);
        figure.description += &frame.say(said);
    }
    for (kind, area, text, class) in costs(frame, plot) {
        // The label of an outage may lie on the outline of its broker.
        if kind == Kind::Outage {
            figure.add(Shape::rect(area, LABEL_RADIUS).fill(Colour::SURFACE));
        }
        figure.add(text.at(area.x + COST_INSET, area.centre_y()).class(class));
    }
}

/// Names the strip, and returns what it says.
fn draw_strip(frame: Frame, plot: &Plot<'_>, figure: &mut Figure) -> Message {
    let placement = &plot.track.placement;
    let most = plot.track.most_paused();
    let y = plot.strip.bottom() - STRIP_LABEL_LIFT;
    let style = |text: Text| match most {
        0 => text.dim(),
        _ => text.bold().colour(Colour::ERROR),
    };
    figure.add(style(strip_name(frame, plot.track)).at(PADDING, y).class("most-paused"));
    let simulated = placement.simulated_since.len();
    let key = match (most, simulated) {
        _ if placement.pauses_since.is_some() => keys::PLACEMENT_PAUSES_DROPPED,
        (1.., _) if simulated < placement.groups.len() => keys::PLACEMENT_MOST_SIMULATED_PAUSED,
        (1.., _) => keys::PLACEMENT_MOST_PAUSED,
        (_, 0) => keys::PLACEMENT_NOT_SIMULATED,
        _ if simulated < placement.groups.len() => keys::PLACEMENT_NO_SIMULATED_PAUSE,
        _ => keys::PLACEMENT_NO_PAUSE,
    };
    let said = Message::new(key).with("count", u64_of(most));
    let is_empty = placement.pauses.is_empty() && placement.times_without_broker().next().is_none();
    if is_empty || placement.pauses_since.is_some() {
        let text = Text::new(frame.say(said.clone())).colour(
            if simulated > 0 && placement.pauses_since.is_none() {
                Colour::OK
            } else {
                Colour::DIM
            },
        );
        figure.add(text.wrap(plot.strip.width, 1).at(plot.strip.x, y));
    }
    said
}

/// The legend entries for what is drawn. A single run's legend leaves out what a label already says.
pub(super) fn key(frame: Frame, plots: &[Plot<'_>], traced: Option<&str>) -> Vec<Entry> {
    let text = |key: Key| Text::new(frame.say(key));
    let tracks = || plots.iter().map(|plot| plot.track);
    let flows = plots.iter().flat_map(|plot| plot.steps).flat_map(|step| step.flows.keys());
    let mut kinds = flows.map(|(.., kind)| *kind).filter(|kind| *kind != Kind::Stays).into_set();
    let mut outages = tracks().flat_map(|track| &track.outages);
    if outages.any(|outage| !outage.time.is_empty()) {
        kinds.insert(Kind::Outage);
    }
    let has_pause =
        tracks().any(|track| track.placement.pauses.iter().any(|pause| !pause.time.is_empty()));
    if plots.len() > 1 {
        kinds.insert(Kind::Stays);
    }
    if has_pause {
        kinds.insert(Kind::Pause);
    }
    if let [only] = plots {
        let labelled = Vec::from_iter(costs(frame, only).into_iter().map(|(kind, ..)| kind));
        kinds.retain(|kind| !labelled.contains(kind));
    }

    let has_bands = plots.iter().any(|plot| plot.rows.line_pitch().is_none());
    let entry = |kind: Kind| {
        let (_, colour, opacity) = kind.style();
        let label = text(match kind {
            Kind::Outage => keys::PLACEMENT_KEY_OUTAGE,
            Kind::Pause => keys::PLACEMENT_KEY_PAUSE,
            Kind::Pausing => keys::PLACEMENT_KEY_PAUSING,
            Kind::Harmless => keys::PLACEMENT_KEY_HARMLESS,
            Kind::Moves if tracks().all(|track| track.is_timed && !track.is_live) => {
                keys::PLACEMENT_KEY_UNKNOWN
            }
            Kind::Moves => keys::PLACEMENT_KEY_MOVE,
            _ => keys::PLACEMENT_KEY_GROUPS,
        });
        match kind {
            Kind::Pause => Entry::swatch(label, |shape| Mark::Unconsumed.paint(shape)),
            Kind::Outage | Kind::Stays => Entry::swatch(label, move |shape| shape.fill(colour)),
            _ => Entry::new(label, move |centre| {
                let line = Shape::icon(centre, "M-8 -5C2 -5 -2 5 8 5").stroke(colour, 2);
                match kind {
                    Kind::Moves if !has_bands => line.dashes(MOVE_DASH, MOVE_DASH),
                    _ => line,
                }
                .opacity(opacity)
            }),
        }
    };
    let mut entries = Vec::from_iter(kinds.into_iter().rev().map(entry));
    if plots.iter().any(|plot| risk::is_marked(plot)) {
        entries.insert(0, Entry::new(text(keys::PLACEMENT_KEY_RISK), risk::symbol));
    }
    for (health, key) in
        [(Health::Dead, keys::PLACEMENT_KEY_DOWN), (Health::Draining, keys::PLACEMENT_KEY_DRAINING)]
    {
        let mut states = tracks().flat_map(|track| &track.placement.states);
        if states.any(|state| state.health.contains(&Some(health))) {
            let paint = move |shape| lanes::paint(health, shape);
            entries.push(Entry::swatch(text(key), paint));
        }
    }
    if tracks().any(|track| track.placement.times_without_broker().next().is_some()) {
        entries.push(Entry::swatch(text(keys::PLACEMENT_KEY_NO_BROKER), |shape| {
            shape.fill(Colour::ERROR_LINE)
        }));
    }
    let line = |centre| Shape::icon(centre, "M-8 0h16");
    let traced = traced.filter(|id| tracks().any(|track| track.placement.index_of(id).is_some()));
    if let Some(id) = traced {
        let symbol = move |centre| line(centre).stroke(Colour::ACCENT, 2);
        entries.push(Entry::new(Text::name(id).fit(TRACED_NAME_WIDTH_MAX), symbol));
    }
    if tracks().any(|track| track.preview.is_some()) {
        let symbol = move |centre| line(centre).stroke(Colour::OUTLINE, 2).dashed();
        entries.push(Entry::new(text(keys::TIMELINE_PREVIEW), symbol));
    }
    entries
}
