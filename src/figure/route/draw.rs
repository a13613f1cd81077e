//! Draws the stages of a route, as the labels of three rows or as three boxes.

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;

use super::{Route, Stage, naming};
use crate::draw::{
    Area, BOX_RADIUS, Colour, LEADING, LINE_HEIGHT, Line, Shape, TEXT_SIZE, Text, px, slots,
};
use crate::{Figure, Frame, Subject, keys};

/// The height of the line that names the group.
pub(crate) const HEADING_HEIGHT: i32 = 34;
/// Below this width, the boxes are stacked vertically.
pub(crate) const ROW_WIDTH_MIN: i32 = 700;
const ARROW: i32 = 12;
const INSET: i32 = 8;
const NUMBER_WIDTH: i32 = 26;
const THREE_LINE_ROW_WIDTH: i32 = 860;
const TWO_LINE_BOX_WIDTH: i32 = 400;
const NUMBER_RADIUS: i32 = 10;
const PILL_RADIUS: i32 = 13;
const PILL_PADDING: i32 = 12;

/// The height of the boxes. It does not depend on the group, so that pointing at groups moves nothing.
pub(crate) const fn boxes_height(width: i32) -> i32 {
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

impl Route {
    /// An empty figure with the route's description.
    pub(crate) fn figure(&self, frame: Frame, area: Area) -> Figure {
        let start = Message::new(keys::FIGURE_ROUTE).with("group", shown(&self.group));
        let stages = self.stages.iter().map(|stage| {
            let arithmetic = stage.arithmetic.clone().map(|message| frame.say(message));
            let arithmetic = arithmetic.map_or_else(String::new, |text| format!(" ({text})"));
            let title = frame.say(stage.title.clone());
            let words = frame.say(stage.words.clone());
            format!("{title}: {words}{arithmetic}.")
        });
        let end = self
            .coordinator
            .iter()
            .map(|id| self.flavor.broker_name(id));
        let end = end.map(|broker| frame.say(naming(keys::FIGURE_ROUTE_END, &broker)));
        let sentences = [frame.say(start)].into_iter().chain(stages).chain(end);
        Figure {
            description: Vec::from_iter(sentences).join(" "),
            ..Figure::new(Subject::Picture, area)
        }
    }

    /// Names the group, and returns the area of its name.
    pub(crate) fn draw_heading(
        &self,
        frame: Frame,
        area: Area,
        size: i32,
        figure: &mut Figure,
    ) -> Area {
        let label = Text::new(frame.say(keys::FIGURE_ROUTE_OF));
        let (label, y) = (label.size(size + 1).dim(), area.centre_y());
        let x = area.x + label.width() + INSET;
        let name = Text::name(&self.group).size(size + 1).bold();
        let name = name
            .colour(Colour::ACCENT)
            .fit(area.right() - x - 2 * PILL_PADDING);
        let width = name.width() + 2 * PILL_PADDING;
        let pill = Area::new(x, y - PILL_RADIUS, width, 2 * PILL_RADIUS);
        figure.add(label.at(area.x, y));
        figure.add(Shape::rect(pill, PILL_RADIUS).fill(Colour::ACCENT_SOFT));
        figure.add(name.at(x + PILL_PADDING, y).class("route-group"));
        pill
    }

    /// Labels three rows, each with its number, its decision and the arithmetic.
    pub(crate) fn draw_labels(
        &self,
        frame: Frame,
        areas: [Area; 3],
        size: i32,
        figure: &mut Figure,
    ) {
        for (index, (stage, area)) in self.stages.iter().zip(areas).enumerate() {
            let x = area.x + NUMBER_WIDTH;
            let y = area.y + NUMBER_RADIUS;
            let line = size + LEADING;
            let (fill, ink) = match stage.colour {
                Colour::FAINT => (Colour::SUNKEN, Colour::FAINT),
                Colour::ACCENT => (Colour::ACCENT, Colour::ON_ACCENT),
                _ => (Colour::ACCENT_SOFT, Colour::ACCENT),
            };
            figure.add(Shape::circle((area.x + NUMBER_RADIUS, y), NUMBER_RADIUS).fill(fill));
            let number = Text::new((px(index) + 1).to_string()).bold().centred();
            figure.add(number.colour(ink).at(area.x + NUMBER_RADIUS, y));
            let title = Text::new(frame.say(stage.title.clone()))
                .size(size + 1)
                .bold();
            if let Some(count) = stage.brokers {
                let count = Message::new(keys::FIGURE_BROKER_COUNT).with("count", count);
                let text = Text::new(frame.say(count)).size(size).colour(Colour::FAINT);
                figure.add(text.at(x + title.width() + INSET, y));
            }
            figure.add(title.at(x, y));
            let rest = Area::new(x, y + line + 1, area.right() - x, area.height - line);
            stage.draw_words(frame, rest, size, stage.arithmetic(frame, size), figure);
        }
    }

    /// Draws the stages as [`boxes`] with arrows between them.
    pub(crate) fn draw_boxes(&self, frame: Frame, area: Area, figure: &mut Figure) {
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
                figure
                    .shapes
                    .extend(line.style(Colour::ACCENT, 2).arrow(""));
            }
            previous = Some(area);
            figure.add(Shape::rect(area, BOX_RADIUS).fill(match stage.colour {
                Colour::ACCENT => Colour::ACCENT_SOFT,
                Colour::PIN => Colour::PIN_SOFT,
                Colour::ERROR => Colour::ERROR_SOFT,
                _ => Colour::RAISED,
            }));
            let (x, y, width) = (area.x + INSET, area.y + 13, area.width - 2 * INSET);
            let title = Text::new(frame.say(stage.title.clone())).bold();
            let mut arithmetic = stage.arithmetic(frame, TEXT_SIZE);
            let rest = Area::new(x, y + LINE_HEIGHT, width, area.height - INSET - LINE_HEIGHT);
            let words = Text::new(frame.say(stage.words.clone())).wrap(width, 3);
            let beside = arithmetic.take_if(|text| {
                words.height() >= rest.height && title.width() + INSET + text.width() <= width
            });
            figure.add(title.at(x, y));
            let beside = beside.map(|text| text.right().at(x + width, y));
            figure.shapes.extend(beside);
            stage.draw_words(frame, rest, TEXT_SIZE, arithmetic, figure);
        }
    }
}

impl Stage {
    fn arithmetic(&self, frame: Frame, size: i32) -> Option<Text> {
        let text = Text::new(frame.say(self.arithmetic.clone()?));
        Some(text.size(size).colour(Colour::FAINT))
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
        let words = Text::new(frame.say(self.words.clone())).size(size);
        let words = words.wrap(area.width, slots(room, size + LEADING));
        let below = area.y + words.height();
        figure.add(words.colour(self.colour).at(area.x, area.y));
        let arithmetic = arithmetic.map(|text| text.at(area.x, below));
        figure.shapes.extend(arithmetic);
    }
}
