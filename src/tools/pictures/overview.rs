//! One copy of a real cluster: a card per broker, with its affected groups by name and the others as a count.

use orrery_analysis::overview::{Card, Overview, State};
use orrery_figure::draw::{
    Area, CARD_RADIUS, CHIP_RADIUS, Colour, HEADING_SIZE, LINE_HEIGHT, PADDING, Shape, Text, px,
    scaled, slots,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::Tone;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;

use crate::keys;

const GAP: i32 = 6;
const INSET: i32 = 9;
const CARD_WIDTH_MIN: i32 = 124;
const WIDTH_FOR_LEADERS: i32 = 146;
const WIDTH_FOR_NAMES: i32 = 186;
const TILE_WIDTH_MIN: i32 = 102;
const CHIP_HEIGHT: i32 = 38;
const CELL: i32 = 12;
/// With more brokers, only the worst have a card, and the others a tile.
const CARDS_MAX: usize = 6;
const TILES_MAX: usize = 42;
/// If any broker needs more rows of cells, all cards show a bar instead.
const CELL_ROWS_MAX: usize = 3;
const TITLE_Y: i32 = 22;
/// The distance from the top of a card or tile to the middle of the broker's name.
const CARD_NAME_Y: i32 = 17;
const TILE_NAME_Y: i32 = 11;
/// The distance from the middle of the heading's last line to the groups below it.
const CARD_BODY_OFFSET: i32 = 14;
const TILE_BODY_OFFSET: i32 = 7;
/// The distances from the top of a chip to the middle of its two lines.
const CHIP_NAME_Y: i32 = 11;
const CHIP_EFFECT_Y: i32 = 27;
const MORE_BROKERS_Y: i32 = 8;
const RIGHT_INSET: i32 = 3;
const CHIP_MARGIN: i32 = 4;
const CHIP_GAP: i32 = 3;
/// The distance from the top of a line that counts groups to its middle.
const COUNT_Y: i32 = 9;
const GAP_BEFORE_CELLS: i32 = 4;
const GAP_AFTER_CELLS: i32 = 3;
const CHIP_PADDING: i32 = 5;
const CELL_GAP: i32 = 3;
const CHIP_MARGINS_WIDTH: i32 = 2 * CHIP_MARGIN;
const CHIP_EXTRA_WIDTH: i32 = 2 * CHIP_PADDING;

/// A [`Subject::Group`] has the group's index in the report.
#[must_use]
pub fn draw(frame: Frame, overview: &Overview) -> Figure {
    let (pen, width) = (Pen { frame, overview }, frame.width - 2 * PADDING);
    let mut figure = Figure::default();
    let mut y = pen.title(&mut figure);
    let has_leaders = overview.cards.iter().any(|card| card.leaders.is_some());
    let least = if has_leaders { WIDTH_FOR_LEADERS } else { CARD_WIDTH_MIN };
    let firsts = overview.cards.iter().filter_map(|card| card.affected.first());
    let widths = firsts.map(|(.., id)| Text::name(id).bold().width() + 2 * INSET);
    let least = widths.fold(least, i32::max).min(WIDTH_FOR_NAMES);
    let columns = slots(width + GAP, least + GAP).max(2);
    let mut cards = Vec::from_iter(&overview.cards);
    let mut tiles = Vec::new();
    if cards.len() > columns {
        let worst = |card: &Card| card.affected.first().map_or(usize::MAX, |group| group.0);
        cards.order_by_key(|card| (worst(card), !is_unusual(card)));
    }
    if cards.len() > CARDS_MAX.max(columns) {
        let affected = cards.iter().filter(|card| !card.affected.is_empty());
        tiles = cards.split_off(affected.count().min(columns));
        tiles.order_by_key(|card| !is_unusual(card));
    }
    let names = if tiles.is_empty() && cards.len() <= columns {
        3
    } else if tiles.len() > TILES_MAX / 2 {
        1
    } else {
        2
    };
    let columns = cards.len().div_ceil(cards.len().div_ceil(columns).max(1));
    let hidden = tiles.split_off(tiles.len().min(TILES_MAX)).len();
    let per_row = slots(width + GAP, TILE_WIDTH_MIN + GAP);
    for (cards, columns, names) in [(cards, columns.max(2), names), (tiles, per_row.max(1), 0)] {
        let step = (width + GAP) / px(columns);
        for row in cards.chunks(columns) {
            let area = |column| Area::new(PADDING + column * step, y, step - GAP, 0);
            let parts =
                Vec::from_iter((0..).zip(row).map(|(at, card)| pen.card(card, area(at), names)));
            let height = parts.iter().fold(0, |most, part| part.area.height.max(most));
            for (mut part, card) in parts.into_iter().zip(row) {
                part.area.height = height;
                let mut shape = outline(card, part.area);
                if card.is_blamed {
                    shape = shape.stroke(pen.colours(0).0, 2).class("blamed");
                }
                part.shapes.insert(0, shape);
                figure.parts.push(part);
            }
            y += height + GAP;
        }
    }
    if hidden > 0 {
        figure.add(pen.count(keys::FIGURE_MORE_BROKERS, hidden).at(PADDING, y + MORE_BROKERS_Y));
        y += LINE_HEIGHT;
    }

    figure.area = Area::new(0, 0, frame.width, y + PADDING - GAP);
    figure.shapes.insert(0, Shape::panel(figure.area));
    figure
}

const fn is_unusual(card: &Card) -> bool {
    !matches!(card.state, State::Listed(Health::Alive) | State::Unknown)
}

fn outline(card: &Card, area: Area) -> Shape {
    let shape = Shape::rect(area, CARD_RADIUS);
    match card.state {
        _ if !is_unusual(card) => shape.stroke(Colour::HATCH, 1),
        State::Listed(Health::Draining) => shape.stroke(Colour::OUTLINE, 1).dashed(),
        _ => shape.fill(Colour::RAISED).stroke(Colour::OUTLINE, 1).dashed(),
    }
}

struct Pen<'a> {
    frame: Frame,
    overview: &'a Overview,
}

impl Pen<'_> {
    fn text(&self, message: impl Into<Message>) -> Text {
        Text::new(self.frame.say(message)).dim()
    }

    fn count(&self, key: Key, count: usize) -> Text {
        self.text(Message::new(key).with("count", u64_of(count)))
    }

    /// Returns where the cards begin.
    fn title(&self, figure: &mut Figure) -> i32 {
        let cards = || self.overview.cards.iter();
        let brokers = cards().filter(|card| card.broker.is_some());
        let unlisted = brokers.clone().filter(|card| card.state == State::Absent).count();
        let groups = cards().map(|card| card.affected.len() + card.others).sum();
        let key = if self.overview.is_partial {
            keys::OVERVIEW_PARTIAL
        } else {
            keys::FIGURE_GROUP_COUNT
        };
        let title = Message::new(keys::OVERVIEW_TITLE)
            .with("count", u64_of(brokers.count() - unlisted))
            .with("unlisted", u64_of(unlisted))
            .with("groups", self.count(key, groups).plain());
        let title = self
            .text(title)
            .size(HEADING_SIZE)
            .bold()
            .colour(Colour::INK)
            .fit(self.frame.width - 2 * PADDING);
        let (right, mut y) = (self.frame.width - PADDING, TITLE_Y);
        figure.description = title.plain();
        figure.add(title.clone().at(PADDING, y));
        if let Some(time) = self.overview.time.as_deref() {
            let time = self.text(Message::new(keys::OVERVIEW_TIME).with("time", time));
            if 2 * PADDING + title.width() + time.width() > right {
                y += LINE_HEIGHT;
            }
            figure.add(time.right().at(right, y));
        }
        y + LINE_HEIGHT
    }

    fn state(&self, card: &Card) -> Option<Text> {
        let word =
            |health: Health| Message::new(keys::FIGURE_HEALTH).with("health", health.as_str());
        let alarm = |message| self.text(message).bold().colour(Colour::ERROR);
        card.broker.as_ref()?;
        Some(match card.state {
            State::Listed(Health::Dead) => alarm(word(Health::Dead)),
            State::Listed(Health::Draining) => self.text(word(Health::Draining)).bold(),
            State::PresumedDead => alarm(keys::OVERVIEW_PRESUMED_DEAD.into()),
            State::Absent => alarm(keys::FIGURE_UNLISTED.into()),
            _ if card.is_controller => self.text(keys::FIGURE_CONTROLLER),
            _ => self.text(Message::new(keys::OVERVIEW_LEADERS).with("count", card.leaders?)),
        })
    }

    /// The colours of the text and the fill for the groups of a line.
    fn colours(&self, line: usize) -> (Colour, Colour) {
        match self.overview.lines.get(line).map(|line| line.tone) {
            Some(Tone::Error) => (Colour::ERROR, Colour::ERROR_SOFT),
            Some(Tone::Warning) => (Colour::WARNING, Colour::WARNING_SOFT),
            _ => (Colour::DIM, Colour::SUNKEN),
        }
    }

    /// A card as high as it needs to be, with at most `names` groups by name. With 0, it is a tile.
    fn card(&self, card: &Card, area: Area, names: usize) -> Figure {
        let (is_tile, mut part) = (names == 0, Figure::new(Subject::Picture, area));
        let (x, room) = (area.x + INSET, area.width - INSET - RIGHT_INSET);
        let mut y = area.y + if is_tile { TILE_NAME_Y } else { CARD_NAME_Y };
        let name = match (&card.broker, card.state) {
            (Some(id), _) => Text::name(id),
            (None, State::Absent) => self.text(keys::FIGURE_NO_BROKER),
            (None, _) => self.text(keys::OVERVIEW_UNKNOWN),
        };
        let mut words = vec![name.plain()];
        let ids = self.overview.cards.iter().flat_map(|card| card.broker.as_deref());
        let name = name.size(HEADING_SIZE).bold().fit_among(room, ids);
        let beside = name.width() + GAP;
        part.add(name.at(x, y).class("broker"));
        let mut write = |text: Text, indent, y, class| {
            words.push(text.plain());
            text.wrap(room - indent, 1).at(x + indent, y).class(class)
        };
        if let Some(state) = self.state(card).filter(|_| !is_tile || is_unusual(card)) {
            let fits = beside + state.width() <= room;
            y += if fits { 0 } else { LINE_HEIGHT };
            part.add(write(state, if fits { beside } else { 0 }, y, "state"));
        }
        y += if is_tile { TILE_BODY_OFFSET } else { CARD_BODY_OFFSET };
        for group in card.affected.iter().take(names) {
            let chip =
                Area::new(area.x + CHIP_MARGIN, y, area.width - CHIP_MARGINS_WIDTH, CHIP_HEIGHT);
            part.parts.extend(self.chip(group, chip));
            y += CHIP_HEIGHT + CHIP_GAP;
        }
        if let Some((line, ..)) = card.affected.get(names) {
            let key = if is_tile { keys::OVERVIEW_AFFECTED } else { keys::OVERVIEW_MORE };
            let more = self.count(key, card.affected.len() - names);
            part.add(write(more.colour(self.colours(*line).0), 0, y + COUNT_Y, "affected"));
            y += LINE_HEIGHT;
        }
        let key = match (card.affected.len(), card.others) {
            (0, 0) if self.overview.is_partial => None,
            (0, _) => Some(keys::FIGURE_GROUP_COUNT),
            (_, others) => (others > 0 && !is_tile).then_some(keys::OVERVIEW_OTHERS),
        };
        if let Some(key) = key {
            part.add(write(self.count(key, card.others), 0, y + COUNT_Y, "others"));
            y += LINE_HEIGHT;
        }
        if !is_tile {
            y = self.cells(
                card.others,
                Area::new(x, y + GAP_BEFORE_CELLS, room - GAP, 0),
                &mut part,
            ) + GAP_AFTER_CELLS;
        }
        (part.area.height, part.description) = (y + 2 - area.y, words.join(", "));
        part
    }

    fn chip(&self, (line, index, id): &(usize, usize, String), area: Area) -> Option<Figure> {
        let (ink, fill) = self.colours(*line);
        let label = self.text(self.overview.lines.get(*line)?.label.clone());
        let mut chip = Figure::new(Subject::Group(*index), area);
        chip.description = format!("{}, {}", shown(id), label.plain());
        let (x, room) = (area.x + CHIP_PADDING, area.width - CHIP_EXTRA_WIDTH);
        let shape = Shape::rect(area, CHIP_RADIUS).fill(fill);
        // The outline marks the groups that the answer is about.
        chip.add(if *line == 0 { shape.stroke(ink, 1) } else { shape });
        chip.add(Text::name(id).bold().fit(room).at(x, area.y + CHIP_NAME_Y));
        chip.add(label.colour(ink).wrap(room, 1).at(x, area.y + CHIP_EFFECT_Y));
        Some(chip)
    }

    /// A cell per group or, if a broker has too many, a bar. Returns where they end.
    fn cells(&self, count: usize, Area { x, y, width, .. }: Area, part: &mut Figure) -> i32 {
        let most = (self.overview.cards.iter()).fold(0, |most, card| card.others.max(most));
        let per_row = slots(width, CELL).max(1);
        let mut add = |x, y, width| {
            part.add(Shape::rect(Area::new(x, y, width, CELL - CELL_GAP), 2).fill(Colour::HATCH))
        };
        if most > CELL_ROWS_MAX * per_row && count > 0 {
            add(x, y, scaled(u64_of(count), u64_of(most), width).max(1));
            return y + CELL;
        }
        for at in 0..count {
            add(x + px(at % per_row) * CELL, y + px(at / per_row) * CELL, CELL - CELL_GAP);
        }
        y + px(count.div_ceil(per_row)) * CELL
    }
}
