//! Each broker's share of the groups as a bar, at each stage and on one scale.

use orrery_figure::draw::{
    Area, CARD_RADIUS, Colour, HEADING_SIZE, LABEL_GAP, LINE_HEIGHT, Line, Point, SWATCH_WIDTH,
    Shape, Text, px, scaled,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::{Tone, sentence};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_review::{Bar, Distribution, Shares};

use crate::keys;

/// In a narrower frame the stages stand one below the other, and the designs side by side.
const WIDE_MIN: i32 = 720;
const NAMES_WIDTH: i32 = 108;
const HEADING_HEIGHT: i32 = 28;
const GAP: i32 = 10;
const BAR_HEIGHT_MIN: i32 = 56;
const BAR_HEIGHT: i32 = 100;
const BAR_HEIGHT_MAX: i32 = 200;
/// The room above the highest bar, and below all bars for the brokers and the note.
const ABOVE: i32 = 32;
const BELOW: i32 = 58;
/// Up to this many bars keep their names, even if the stages must then stand one below the other.
const NAMED_BARS_MAX: i32 = 7;
/// The least room between two labels, and around all bars of a stage.
const LABEL_SPACE: i32 = 3;
const PITCH_MAX: i32 = 56;

pub(super) fn draw(frame: Frame, (x, y): Point, shares: &Shares) -> Figure {
    let bars = shares.designs.iter().flat_map(|(_, stages)| stages).flat_map(|own| &own.bars);
    let most = bars.clone().filter_map(|bar| bar.groups).max().unwrap_or_default();
    let stages = shares.designs.iter().flat_map(|(_, stages)| stages);
    let count = px(stages.map(|own| own.bars.len()).max().unwrap_or_default());
    let labels = bars.clone().map(|bar| label(frame, bar).width());
    let needed = count * (labels.max().unwrap_or_default() + LABEL_SPACE) + 2 * LABEL_SPACE;
    let fits = |width: i32, columns: usize| width / px(columns).max(1) >= needed;
    let [beside_names, below_names] =
        [NAMES_WIDTH, 0].map(|names| fits(frame.width - names, shares.stages.len()));
    let is_wide = frame.width >= WIDE_MIN && (below_names || count > NAMED_BARS_MAX);
    let mut plot = Plot {
        frame,
        most,
        is_named: below_names || (!is_wide && fits(frame.width, shares.designs.len())),
        figure: Figure::new(Subject::Picture, Area::new(x, y, frame.width, 0)),
    };
    if is_wide {
        plot.wide(shares, below_names && !beside_names)
    } else {
        plot.narrow(shares)
    }
    plot.legend(bars.clone().any(|bar| bar.moved > 0));
    plot.figure.description = description(frame, shares);
    plot.figure
}

struct Plot {
    frame: Frame,
    /// The groups of the highest bar.
    most: u64,
    /// Whether each bar has room for its label. Otherwise they have no names, and are sorted by their height.
    is_named: bool,
    figure: Figure,
}

impl Plot {
    fn heading(&self, text: &Message) -> Text {
        Text::new(self.frame.say(text.clone())).size(HEADING_SIZE).bold()
    }

    fn name(&self, index: usize, text: &Message) -> Text {
        self.heading(text).colour(if index > 0 { Colour::ACCENT } else { Colour::INK })
    }

    /// Takes a strip of this height at the bottom.
    fn strip(&mut self, height: i32) -> Area {
        let whole = self.figure.area;
        self.figure.area.height += height;
        Area::new(whole.x, whole.bottom(), whole.width, height)
    }

    fn panel(&mut self, bar_height: i32) -> Area {
        let area = self.strip(ABOVE + bar_height + BELOW);
        self.figure.add(Shape::rect(area, CARD_RADIUS).fill(Colour::RAISED));
        area
    }

    /// With `has_names_above`, the bars get the room that the names of the designs have on their left.
    fn wide(&mut self, shares: &Shares, has_names_above: bool) {
        let (left, top) = if has_names_above { (0, LINE_HEIGHT) } else { (NAMES_WIDTH, 0) };
        let head = self.strip(HEADING_HEIGHT);
        let width = (head.width - left) / px(shares.stages.len()).max(1);
        let column =
            |index: usize, row: Area| Area { x: row.x + left + px(index) * width, width, ..row };
        for (index, stage) in shares.stages.iter().enumerate() {
            let text = self.heading(stage).centred().fit(width);
            self.figure.add(text.at(column(index, head).centre_x(), head.centre_y()));
        }
        let fixed =
            HEADING_HEIGHT + LINE_HEIGHT + px(shares.designs.len()) * (top + ABOVE + BELOW + GAP);
        let room = (self.frame.height - fixed) / px(shares.designs.len()).max(1);
        let bar_height = if self.frame.height > 0 {
            room.clamp(BAR_HEIGHT_MIN, BAR_HEIGHT_MAX)
        } else {
            BAR_HEIGHT
        };
        for (index, (name, stages)) in shares.designs.iter().enumerate() {
            self.strip(if index > 0 { GAP } else { 0 });
            let panel = self.panel(top + bar_height);
            let row = Area { y: panel.y + top, height: panel.height - top, ..panel };
            let y = if has_names_above { row.y } else { row.centre_y() };
            self.figure.add(self.name(index, name).at(row.x + GAP, y));
            for (index, stage) in stages.iter().enumerate() {
                self.distribution(stage, column(index, row));
            }
        }
    }

    fn narrow(&mut self, shares: &Shares) {
        let width = self.figure.area.width / px(shares.designs.len()).max(1);
        for (stage, heading) in shares.stages.iter().enumerate() {
            let head = self.strip(HEADING_HEIGHT);
            self.figure.add(self.heading(heading).fit(head.width).at(head.x, head.centre_y()));
            let row = self.panel(LINE_HEIGHT + BAR_HEIGHT_MIN);
            for (index, (name, stages)) in shares.designs.iter().enumerate() {
                let cell = Area::new(
                    row.x + px(index) * width,
                    row.y + LINE_HEIGHT,
                    width,
                    row.height - LINE_HEIGHT,
                );
                self.figure.add(self.name(index, name).centred().at(cell.centre_x(), cell.y));
                stages.get(stage).into_iter().for_each(|own| self.distribution(own, cell));
            }
        }
    }

    fn distribution(&mut self, own: &Distribution, area: Area) {
        let count = px(own.bars.len()).max(1);
        let pitch = ((area.width - 2 * LABEL_SPACE) / count).clamp(1, PITCH_MAX);
        let (is_named, mut bars) = (self.is_named, Vec::from_iter(&own.bars));
        if !is_named {
            bars.order_by_key(|bar| std::cmp::Reverse(bar.groups));
        }
        let (left, base) = (area.centre_x() - count * pitch / 2, area.bottom() - BELOW);
        let (room, inset) = (base - area.y - ABOVE, (pitch / 12).max(i32::from(pitch > 2)));
        let has_whole_names = bars.iter().all(|bar| Text::name(&bar.broker).width() < pitch);
        let lowest = bars.iter().rposition(|bar| bar.groups.is_some());
        for (index, bar) in bars.iter().enumerate() {
            let height = scaled(bar.groups.unwrap_or_default(), self.most, room).max(1);
            let whole =
                Area::new(left + px(index) * pitch + inset, base - height, pitch - inset, height);
            self.bar(bar, whole, scaled(bar.moved, self.most, room));
            let label = label(self.frame, bar);
            let above = whole.y - LINE_HEIGHT / 2 - 2;
            if is_named {
                self.figure.add(label.centred().at(whole.centre_x(), above).class("share"));
                let name = broker_name(bar, pitch, has_whole_names);
                self.figure.add(name.at(whole.centre_x(), base + LINE_HEIGHT - 4));
            } else if index == 0 {
                self.figure.add(label.at(whole.x, above).class("share"));
            } else if Some(index) == lowest {
                let right = whole.right().max(left + label.width());
                self.figure.add(label.right().at(right, base + LINE_HEIGHT - 4).class("share"));
            }
        }
        let lines = if own.notes.len() > 1 { 1 } else { 2 };
        let notes = Vec::from_iter(own.notes.iter().map(|(note, tone)| {
            let text = Text::new(self.frame.say(note.clone())).bold().centred();
            text.wrap(area.width - 2, lines).colour(match tone {
                Tone::Ok => Colour::OK,
                Tone::Error | Tone::Warning => Colour::ERROR,
                Tone::Neutral => Colour::DIM,
            })
        }));
        let height: i32 = notes.iter().map(Text::height).sum();
        let top = base + (BELOW + 2 * LINE_HEIGHT - height) / 2 + 1;
        for (line, text) in (0..).zip(notes) {
            self.figure.add(text.at(area.centre_x(), top + line * LINE_HEIGHT));
        }
    }

    /// `moved` is the height of its top part.
    fn bar(&mut self, bar: &Bar, area: Area, moved: i32) {
        if bar.groups.is_none() {
            let line = Line::straight((area.x, area.y), (area.right(), area.y));
            return self.figure.add(line.style(Colour::OUTLINE, 1).shape().dashes(3, 3));
        }
        let stayed = Area::new(area.x, area.y + moved, area.width, area.height - moved);
        self.figure.add(Shape::rect(stayed, 0).fill(Colour::OUTLINE).opacity(65));
        if moved > 0 {
            self.figure.add(moved_part(Area { height: moved, ..area }));
        }
    }

    fn legend(&mut self, has_moves: bool) {
        if self.is_named && !has_moves {
            return;
        }
        let strip = self.strip(LINE_HEIGHT + LABEL_GAP);
        let y = strip.bottom() - LINE_HEIGHT / 2;
        let [moved, sorted] = [keys::SHARES_MOVED, keys::SHARES_SORTED]
            .map(|key| Text::new(self.frame.say(key)).dim());
        if has_moves {
            self.figure.add(moved_part(Area::around((strip.x + SWATCH_WIDTH / 2, y), 5)));
            self.figure.add(moved.at(strip.x + SWATCH_WIDTH + 2, y));
        }
        if !self.is_named {
            self.figure.add(sorted.right().at(strip.right(), y));
        }
    }
}

fn label(frame: Frame, bar: &Bar) -> Text {
    let text = Text::new(frame.say(bar.label.clone())).bold_if(bar.groups.is_some());
    text.colour(if bar.is_extreme { Colour::ERROR } else { Colour::INK })
}

fn moved_part(area: Area) -> Shape {
    Shape::rect(area, 0).fill(Colour::MOVE_SOFT).stroke(Colour::MOVE_LINE, 1)
}

/// The broker's name, or else only its number.
fn broker_name(bar: &Bar, width: i32, is_whole: bool) -> Text {
    let number = bar.broker.rsplit('-').next().filter(|_| !is_whole);
    Text::name(number.unwrap_or(&bar.broker)).fit(width).dim().centred()
}

fn description(frame: Frame, shares: &Shares) -> String {
    let stages = shares
        .designs
        .iter()
        .flat_map(|(name, all)| shares.stages.iter().zip(all).map(move |stage| (name, stage)));
    let told = stages.map(|(name, (stage, own))| {
        let bars = own
            .bars
            .iter()
            .map(|bar| format!("{} {}", shown(&bar.broker), frame.say(bar.label.clone())));
        let notes = own.notes.iter().map(|(note, _)| frame.say(sentence(note.clone())));
        let [name, stage] = [name, stage].map(|text| frame.say(text.clone()));
        format!(
            "{name}, {stage}: {}. {}",
            Vec::from_iter(bars).join(", "),
            Vec::from_iter(notes).join(" ")
        )
    });
    Vec::from_iter(told).join(" ")
}
