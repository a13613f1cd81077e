//! Draws the heading of a route, and its stages as three boxes.

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;

use super::{Route, naming, questions};
use crate::draw::{Area, BOX_RADIUS, Colour, LINE_HEIGHT, Line, Shape, TARGET_SIZE, Text, slots};
use crate::{Figure, Frame, Subject, keys};

/// The height of the line that names the group.
pub const HEADING_HEIGHT: i32 = 34;
/// Below this width, the boxes are stacked vertically.
pub(crate) const ROW_WIDTH_MIN: i32 = 700;
const ARROW: i32 = 12;
const INSET: i32 = 8;
const THREE_LINE_ROW_WIDTH: i32 = 860;
const TWO_LINE_BOX_WIDTH: i32 = 560;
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

/// The words before the group's name, the name, and the words after it.
fn heading(frame: Frame, group: &str, size: i32) -> [Text; 3] {
    let words = |key| Text::new(frame.say(key));
    let name = Text::name(group).colour(Colour::ON_ACCENT);
    [words(keys::FIGURE_ROUTE_HOW), name, words(keys::FIGURE_ROUTE_FINDS)]
        .map(|text| text.size(size).bold())
}

/// The width that the heading of this group's route needs.
pub(crate) fn heading_width(frame: Frame, group: &str, size: i32) -> i32 {
    let widths = heading(frame, group, size).map(|text| text.width());
    widths.iter().sum::<i32>() + 2 * (PILL_PADDING + INSET)
}

impl Route {
    /// An empty figure with the route's description.
    pub fn figure(&self, frame: Frame, area: Area) -> Figure {
        let start = Message::new(keys::FIGURE_ROUTE).with("group", shown(&self.group));
        let stages = questions(self.flavor).into_iter().zip(&self.stages).map(
            |((title, question), stage)| {
                Message::new(keys::FIGURE_ROUTE_STAGE)
                    .with("title", vec![title.into()])
                    .with("question", vec![question.into()])
                    .with("answer", vec![stage.words.clone()])
            },
        );
        let end = self.coordinator.iter().map(|id| self.flavor.broker_name(id));
        let end = end.map(|broker| naming(keys::FIGURE_ROUTE_END, &broker));
        let sentences = [start].into_iter().chain(stages).chain(end);
        Figure {
            description: Vec::from_iter(sentences.map(|text| frame.say(text))).join(" "),
            ..Figure::new(Subject::Picture, area)
        }
    }

    /// Names the group, and returns where the heading ends. The words give way if little would be left of the name.
    pub fn draw_heading(&self, frame: Frame, area: Area, size: i32, figure: &mut Figure) -> i32 {
        let [before, name, after] = heading(frame, &self.group, size);
        let (room, y) = (area.width - 2 * PILL_PADDING, area.centre_y());
        let [left, right] =
            [&before, &after].map(|text| text.width() + INSET * text.width().signum());
        let has_words = left + right + name.width().min(CUT_NAME_WIDTH_MIN) <= room;
        let (left, right) = if has_words { (left, right) } else { (0, 0) };
        let name = name.fit(room - left - right);
        let pill = Area::new(
            area.x + left,
            y - PILL_RADIUS,
            name.width() + 2 * PILL_PADDING,
            2 * PILL_RADIUS,
        );
        figure.shapes.extend((left > 0).then(|| before.at(area.x, y)));
        figure.add(Shape::rect(pill, PILL_RADIUS).fill(Colour::ACCENT));
        figure.add(name.at(pill.x + PILL_PADDING, y).class("route-group"));
        figure.shapes.extend((right > 0).then(|| after.at(pill.right() + INSET, y)));
        pill.right() + right
    }

    /// Draws the stages as `boxes` with arrows between them, and returns the areas of their titles.
    /// The first line of the first box keeps the width `reserved` free at its end.
    pub fn draw_boxes(
        &self,
        frame: Frame,
        area: Area,
        reserved: Option<i32>,
        figure: &mut Figure,
    ) -> Vec<Area> {
        let (mut titles, has_menus) = (Vec::new(), reserved.is_some());
        let mut previous: Option<Area> = None;
        let stages = questions(self.flavor).into_iter().zip(&self.stages).zip(boxes(area));
        for (index, (((title, question), stage), area)) in stages.enumerate() {
            if let Some(previous) = previous
                && !self.is_pinned()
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
            let fill = match stage.is_problem {
                true => Colour::ERROR_SOFT,
                false if index == self.deciding => Colour::ACCENT_SOFT,
                false => Colour::SURFACE,
            };
            figure.add(Shape::rect(area, BOX_RADIUS).fill(fill).stroke(Colour::LINE, 1));
            let (x, y, width) = (area.x + INSET, area.y + BOX_TITLE_Y, area.width - 2 * INSET);
            let title = Text::new(frame.say(title)).bold();
            let mut title_width = title.width();
            figure.add(title.colour(if has_menus { Colour::ACCENT } else { Colour::INK }).at(x, y));
            if has_menus {
                title_width += CHEVRON_WIDTH;
                let chevron = Shape::icon((x + title_width - CHEVRON_INSET, y), CHEVRON);
                figure.add(chevron.stroke(Colour::ACCENT, 2));
            }
            titles.push(Area::new(
                area.x,
                area.y,
                title_width + INSET + CHEVRON_INSET,
                TARGET_SIZE,
            ));
            let question = Text::new(frame.say(question)).colour(Colour::FAINT);
            let taken = title_width + INSET + reserved.filter(|_| index == 0).unwrap_or_default();
            if taken + question.width() <= width {
                figure.add(question.at(x + title_width + INSET, y));
            }
            let lines = slots(area.height - INSET - LINE_HEIGHT, LINE_HEIGHT);
            let words = Text::new(frame.say(stage.words.clone())).wrap(width, lines);
            figure.add(words.colour(stage.colour()).at(x, y + LINE_HEIGHT).class("answer"));
        }
        titles
    }
}
