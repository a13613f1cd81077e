//! Draws the stages of a route, as the labels of three rows or as three boxes.

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;

use super::{Route, Stage, naming};
use crate::draw::{
    Area, BOX_RADIUS, Colour, LEADING, LINE_HEIGHT, Line, Shape, TARGET_SIZE, TEXT_SIZE, Text,
    slots,
};
use crate::{Figure, Frame, Subject, keys};

/// The height of the line that names the group.
pub const HEADING_HEIGHT: i32 = 34;
/// Below this width, the boxes are stacked vertically.
pub(crate) const ROW_WIDTH_MIN: i32 = 700;
const ARROW: i32 = 12;
const INSET: i32 = 8;
const NUMBER_WIDTH: i32 = 16;
const THREE_LINE_ROW_WIDTH: i32 = 860;
const TWO_LINE_BOX_WIDTH: i32 = 400;
const TITLE_Y: i32 = 10;
const CHEVRON: &str = "M-4 -2l4 4l4 -4";
const CHEVRON_WIDTH: i32 = 14;
const PILL_RADIUS: i32 = 11;
const CUT_NAME_WIDTH_MIN: i32 = 110;
const PILL_PADDING: i32 = 10;
const BOX_TITLE_Y: i32 = 13;
const CHEVRON_INSET: i32 = 4;

/// The height of the boxes. It does not depend on the group, so that pointing at groups moves nothing.
pub const fn boxes_height(width: i32) -> i32 {
    let (two, three) = (2 * LINE_HEIGHT + INSET, 3 * LINE_HEIGHT + INSET);
    match width {
        THREE_LINE_ROW_WIDTH.. => three,
        ROW_WIDTH_MIN.. => three + LINE_HEIGHT,
        TWO_LINE_BOX_WIDTH.. => 3 * two + 2 * ARROW,
        _ => 3 * three + 2 * ARROW,
    }
}

/// The three boxes within an area.
pub(crate) fn boxes(area: Area) -> [Area; 3] {
    let third = |length: i32| (length - 2 * ARROW) / 3;
    let (width, height) = (third(area.width), third(area.height));
    [0, 1, 2].map(|n| {
        if area.width >= ROW_WIDTH_MIN {
            Area::new(area.x + n * (width + ARROW), area.y, width, area.height)
        } else {
            Area::new(area.x, area.y + n * (height + ARROW), area.width, height)
        }
    })
}

/// Labels a row with its number and its title, and with what it has decided for the route. Its arithmetic stands on the
/// route's line. Returns the area of the title.
pub(crate) fn draw_label(
    frame: Frame,
    route: Option<&Route>,
    (index, title): (usize, Key),
    area: Area,
    size: i32,
    figure: &mut Figure,
) -> Area {
    let stage = route.and_then(|route| route.stages.get(index));
    let (x, y, line) = (area.x + NUMBER_WIDTH, area.y + TITLE_Y, size + LEADING);
    figure.add(Text::new((index + 1).to_string()).size(size + 1).bold().at(area.x, y));
    let title = frame.say(stage.map_or_else(|| title.into(), |stage| stage.title.clone()));
    let title = Text::new(title).size(size + 1).bold();
    let title_area = Area::new(x, area.y, title.width(), 2 * TITLE_Y);
    figure.add(title.at(x, y));
    if let Some(stage) = stage {
        let rest = Area::new(x, y + line + 1, area.right() - x, area.height - line);
        stage.draw_words(frame, rest, size, None, figure);
    }
    title_area
}

impl Route {
    /// An empty figure with the route's description.
    pub fn figure(&self, frame: Frame, area: Area) -> Figure {
        let start = Message::new(keys::FIGURE_ROUTE).with("group", shown(&self.group));
        let stages = self.stages.iter().map(|stage| {
            let arithmetic = stage.arithmetic.clone().map(|message| frame.say(message));
            let arithmetic = arithmetic.map_or_else(String::new, |text| format!(" ({text})"));
            let title = frame.say(stage.title.clone());
            let words = frame.say(stage.words.clone());
            format!("{title}: {words}{arithmetic}.")
        });
        let end = self.coordinator.iter().map(|id| self.flavor.broker_name(id));
        let end = end.map(|broker| frame.say(naming(keys::FIGURE_ROUTE_END, &broker)));
        let sentences = [frame.say(start)].into_iter().chain(stages).chain(end);
        Figure {
            description: Vec::from_iter(sentences).join(" "),
            ..Figure::new(Subject::Picture, area)
        }
    }

    /// Names the group. The words before its name give way to a whole name, or if little would be left of it.
    pub fn draw_heading(&self, frame: Frame, area: Area, size: i32, figure: &mut Figure) {
        let label = Text::new(frame.say(keys::FIGURE_ROUTE_OF)).size(size).dim();
        let name = Text::name(&self.group).size(size).bold().colour(Colour::ON_ACCENT);
        let (mut x, y) = (area.x, area.centre_y());
        let room = area.width - 2 * PILL_PADDING;
        let needed = if name.width() <= room { name.width() } else { CUT_NAME_WIDTH_MIN };
        if label.width() + INSET + needed <= room {
            x += label.width() + INSET;
            figure.add(label.at(area.x, y));
        }
        let name = name.fit(area.right() - x - 2 * PILL_PADDING);
        let pill = Area::new(x, y - PILL_RADIUS, name.width() + 2 * PILL_PADDING, 2 * PILL_RADIUS);
        figure.add(Shape::rect(pill, PILL_RADIUS).fill(Colour::ACCENT));
        figure.add(name.at(x + PILL_PADDING, y).class("route-group"));
    }

    /// Draws the stages as `boxes` with arrows between them, and returns the areas of their titles.
    pub fn draw_boxes(
        &self,
        frame: Frame,
        area: Area,
        has_menus: bool,
        figure: &mut Figure,
    ) -> Vec<Area> {
        let mut titles = Vec::new();
        let mut previous: Option<Area> = None;
        for (stage, area) in self.stages.iter().zip(boxes(area)) {
            if let Some(previous) = previous
                && !self.is_pinned
            {
                let (x, y) = (area.centre_x(), area.centre_y());
                let line = if previous.y == area.y {
                    Line::straight((previous.right(), y), (area.x - 1, y))
                } else {
                    Line::straight((x, previous.bottom()), (x, area.y - 1))
                };
                figure.shapes.extend(line.style(Colour::ACCENT, 2).arrow(""));
            }
            previous = Some(area);
            figure.add(
                Shape::rect(area, BOX_RADIUS)
                    .fill(match stage.colour {
                        Colour::ACCENT => Colour::ACCENT_SOFT,
                        Colour::PIN => Colour::PIN_SOFT,
                        Colour::ERROR => Colour::ERROR_SOFT,
                        _ => Colour::SURFACE,
                    })
                    .stroke(Colour::LINE, 1),
            );
            let (x, y, width) = (area.x + INSET, area.y + BOX_TITLE_Y, area.width - 2 * INSET);
            let title = Text::new(frame.say(stage.title.clone())).bold();
            let mut title_width = title.width();
            if has_menus {
                title_width += CHEVRON_WIDTH;
                figure.add(
                    Shape::icon((x + title_width - CHEVRON_INSET, y), CHEVRON)
                        .stroke(Colour::ACCENT, 2),
                );
            }
            titles.push(Area::new(area.x, area.y, title_width + 2 * INSET, TARGET_SIZE));
            let mut arithmetic = stage.arithmetic(frame);
            let rest = Area::new(x, y + LINE_HEIGHT, width, area.height - INSET - LINE_HEIGHT);
            let words = stage.words(frame, rest, TEXT_SIZE);
            let beside = arithmetic.take_if(|text| {
                words.height() >= rest.height && title_width + INSET / 2 + text.width() <= width
            });
            figure.add(title.colour(if has_menus { Colour::ACCENT } else { Colour::INK }).at(x, y));
            let beside = beside.map(|text| text.right().at(x + width, y));
            figure.shapes.extend(beside);
            stage.draw_words(frame, rest, TEXT_SIZE, arithmetic, figure);
        }
        titles
    }
}

impl Stage {
    fn arithmetic(&self, frame: Frame) -> Option<Text> {
        let text = Text::new(frame.say(self.arithmetic.clone()?));
        Some(text.colour(Colour::FAINT))
    }

    /// The longest form of the words that fits, or else the shortest one, cut.
    fn words(&self, frame: Frame, room: Area, size: i32) -> Text {
        let text = |words: &Message| Text::new(frame.say(words.clone())).size(size);
        let forms = std::iter::once(&self.words).chain(&self.shorter);
        let mut whole = forms.map(|words| text(words).wrap(room.width, usize::MAX));
        whole.find(|words| words.height() <= room.height).unwrap_or_else(|| {
            let shortest = text(self.shorter.last().unwrap_or(&self.words));
            shortest.wrap(room.width, slots(room.height, size + LEADING))
        })
    }

    /// The middle of the first line is at the top of `area`.
    fn draw_words(
        &self,
        frame: Frame,
        area: Area,
        size: i32,
        arithmetic: Option<Text>,
        figure: &mut Figure,
    ) {
        let arithmetic = arithmetic.map(|text| text.wrap(area.width, 2));
        let room = area.height - arithmetic.as_ref().map_or(0, Text::height);
        let words = self.words(frame, Area { height: room, ..area }, size);
        let below = area.y + words.height();
        figure.add(words.colour(self.colour).at(area.x, area.y));
        let arithmetic = arithmetic.map(|text| text.at(area.x, below));
        figure.shapes.extend(arithmetic);
    }
}
