//! Two copies of a cluster, side by side: a bar for each value, on one scale for each kind.

use std::mem::discriminant;

use orrery_analysis::difference::overview::{Cell, Measure, Overview, Panel, Row, State};
use orrery_figure::draw::{
    Area, CHIP_RADIUS, Colour, HEADING_SIZE, NARROW_WIDTH, PADDING, Shape, Text, scaled,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::{Tone, counted};
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;

use crate::keys;

/// The panels share this many rows.
const ROWS_MAX: usize = 8;
const HEIGHT_MAX: i32 = 420;
const BAR_HEIGHT: i32 = 8;
/// The height of a bar with the space below it.
const BAR_ROW_HEIGHT: i32 = 14;
/// The height of a column's heading without the time of the copy.
const TITLE_HEIGHT: i32 = 32;
const TITLE_Y: i32 = 20;
const TIME_Y: i32 = 38;
/// The height of a row's name where it stands above the bars.
const NAME_LINE_HEIGHT: i32 = 18;
const BOTTOM_MARGIN: i32 = 8;
/// The distance from the top of a heading or note to the middle of its first line.
const LINE_TEXT_Y: i32 = 9;
const PANEL_TITLE_MARGIN: i32 = 5;
const NAME_GAP: i32 = 8;
const VALUE_LINES_MAX: usize = 6;
const BAND_INSET: i32 = 8;
/// The distance from the top of a row's name or value to the middle of its first line.
const ROW_TEXT_Y: i32 = 10;
const BAND_MARGINS_WIDTH: i32 = 2 * BAND_INSET;

/// `names` are those of the copies.
#[must_use]
pub fn draw(frame: Frame, overview: &Overview, names: [&str; 2]) -> Figure {
    let figure = with_rows(frame, overview, names, ROWS_MAX);
    // Labels that wrap leave room for fewer rows.
    match frame.width >= NARROW_WIDTH && figure.area.height > HEIGHT_MAX {
        true => with_rows(frame, overview, names, ROWS_MAX / 2),
        false => figure,
    }
}

fn with_rows(frame: Frame, overview: &Overview, names: [&str; 2], count: usize) -> Figure {
    let room = frame.width - 2 * PADDING;
    let indent = i32::from(frame.width >= NARROW_WIDTH) * room / 5;
    let (left, width) = (PADDING + indent, (room - indent - PADDING) / 2);
    let columns = [left, left + width + PADDING];
    let mut pen = Pen { frame, columns, width, figure: Figure::default() };
    let sides = [keys::FIGURE_COPIES_BEFORE, keys::FIGURE_COPIES_AFTER];
    let mut head = Figure::default();
    for (((x, side), name), time) in columns.into_iter().zip(sides).zip(names).zip(&overview.times)
    {
        let title = frame.say(Message::new(side).with("name", shown(name)));
        let time = Text::new(frame.say(time.clone())).dim().wrap(width, 2);
        head.description.extend([&title, ", ", &time.plain(), ". "]);
        head.area.height = head.area.height.max(TITLE_HEIGHT + time.height());
        head.add(Text::new(title).size(HEADING_SIZE).bold().fit(width).at(x, TITLE_Y));
        head.add(time.at(x, TIME_Y));
    }
    pen.push(head);
    let limit = count / overview.panels.len().max(1);

    for panel in &overview.panels {
        // The offsets of two groups or topics have nothing in common.
        let peers = match panel.measure {
            Measure::Offsets(_) | Measure::Ends(_) => std::slice::from_ref(panel),
            _ => &overview.panels,
        };
        let alike = peers
            .iter()
            .filter(|other| discriminant(&other.measure) == discriminant(&panel.measure));
        let rows = alike.flat_map(|other| other.rows.iter().take(limit));
        let values = rows.filter_map(|row| row.before.value.max(row.after.value));
        pen.panel(panel, limit, values.max().unwrap_or_default());
    }
    pen.note(counted(keys::FIGURE_COPIES_OMITTED, overview.omitted_panels));

    let mut figure = pen.figure;
    figure.area = Area::new(0, 0, frame.width, figure.area.height + BOTTOM_MARGIN);
    figure.add(Shape::panel(figure.area));
    figure.description = frame.say(keys::FIGURE_COPIES);
    figure
}

/// Adds parts from the top down.
struct Pen {
    frame: Frame,
    /// The left edges of the two columns, and their width.
    columns: [i32; 2],
    width: i32,
    figure: Figure,
}

impl Pen {
    fn push(&mut self, mut part: Figure) {
        part.area = Area::new(0, self.figure.area.height, self.frame.width, part.area.height);
        self.figure.area.height = part.area.bottom();
        self.figure.parts.push(part);
    }

    fn line(&mut self, text: Text, margin: i32) {
        let mut part = Figure::new(Subject::Picture, Area::default());
        part.description = text.plain();
        let text = text.wrap(self.frame.width - 2 * PADDING, 2);
        part.area.height = text.height() + 2 * margin;
        part.add(text.at(PADDING, self.figure.area.height + margin + LINE_TEXT_Y));
        self.push(part);
    }

    fn note(&mut self, message: Option<Message>) {
        if let Some(message) = message {
            self.line(Text::new(self.frame.say(message)).dim(), 0);
        }
    }

    fn panel(&mut self, Panel { measure, rows }: &Panel, limit: usize, most: u64) {
        let named = |key, name: &str| Message::new(key).with("name", shown(name));
        let title = self.frame.say(match measure {
            Measure::Offsets(group) => named(keys::FIGURE_COPIES_OFFSETS, group),
            Measure::Lag(group, ..) => named(keys::FIGURE_COPIES_LAG, group),
            Measure::Ends(topic) => named(keys::FIGURE_COPIES_ENDS, topic),
            Measure::Lags => keys::FIGURE_COPIES_LAGS.into(),
            Measure::Brokers => keys::FIGURE_COPIES_BROKERS.into(),
        });
        self.line(Text::new(title).size(HEADING_SIZE).bold(), PANEL_TITLE_MARGIN);
        let (drawn, rest) = rows.split_at(limit.min(rows.len()));
        for row in drawn {
            self.row(row, most);
        }
        let affected = rest.iter().map(|row| u32::from(row.tone.is_some())).sum::<u32>();
        let more = counted(keys::FIGURE_COPIES_MORE, rest.len());
        self.note(more.map(|more| more.with("affected", affected)));
    }

    fn row(&mut self, row: &Row, most: u64) {
        let (ink, soft, bar) = match row.tone {
            Some(Tone::Error) => (Colour::ERROR, Colour::ERROR_SOFT, Colour::ERROR_LINE),
            Some(_) => (Colour::WARNING, Colour::WARNING_SOFT, Colour::WARNING_LINE),
            None => (Colour::INK, Colour::SURFACE, Colour::ACCENT),
        };
        let ([left, right], top) = (self.columns, self.figure.area.height);
        // In a narrow figure, the name stands above the bars.
        let (y, name_width) = match left {
            PADDING => (top + NAME_LINE_HEIGHT, 2 * self.width),
            _ => (top, left - PADDING - NAME_GAP),
        };
        let old = self.label(row.before, None);
        let new = self.label(row.after, row.before.value);
        let [old, new] =
            [Text::new(old).dim(), Text::new(new).colour(ink).bold_if(row.tone.is_some())]
                .map(|text| text.wrap(self.width, VALUE_LINES_MAX));
        let base = y + 2 + old.height().max(new.height());
        let mut part =
            Figure::new(Subject::Picture, Area::new(0, 0, 0, base + BAR_ROW_HEIGHT - top));
        part.description = format!("{}: {} → {}", row.name, old.plain(), new.plain());
        let band =
            Area::new(BAND_INSET, top, self.frame.width - BAND_MARGINS_WIDTH, part.area.height - 2);
        part.add(Shape::rect(band, CHIP_RADIUS).fill(soft));
        let name = Text::new(&row.name).bold().colour(ink).fit(name_width);
        part.shapes.extend([
            name.at(PADDING, top + ROW_TEXT_Y),
            old.at(left, y + ROW_TEXT_Y),
            new.at(right, y + ROW_TEXT_Y),
        ]);
        let rect = |x, value| {
            Shape::rect(Area::new(x, base, scaled(value, most, self.width), BAR_HEIGHT), 3)
        };
        if let Some(before) = row.before.value {
            part.add(rect(left, before).fill(Colour::OUTLINE).class("before"));
            if row.tone.is_some() && row.after.value < Some(before) {
                part.add(rect(right, before).stroke(bar, 1).dashed().class("gone"));
            }
        }
        part.shapes
            .extend(row.after.value.map(|after| rect(right, after).fill(bar).class("after")));
        self.push(part);
    }

    fn label(&self, cell: Cell, former: Option<u64>) -> String {
        let state = Message::new(keys::FIGURE_COPIES_STATE)
            .with("state", <&str>::from(cell.state))
            .with("former", former.unwrap_or_default());
        let state = self.frame.say(state);
        match (cell.value, former) {
            (None, _) => state,
            (Some(value), Some(former)) if cell.state == State::Restorable => {
                let text = Message::new(keys::FIGURE_COPIES_REWOUND).with("value", value);
                self.frame.say(text.with("former", former))
            }
            (Some(count), _) if cell.state != State::Unknown => {
                let groups = Message::new(keys::FIGURE_GROUP_COUNT).with("count", count);
                format!("{state} · {}", self.frame.say(groups))
            }
            (Some(new), Some(old)) if new != old => {
                let sign = if new > old { '+' } else { '−' };
                format!("{} ({sign}{})", grouped(new), grouped(new.abs_diff(old)))
            }
            (Some(value), _) => grouped(value),
        }
    }
}
