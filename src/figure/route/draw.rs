//! Draws a route's boxes, and its lines to the brokers' slots.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;

use super::layout::{LANES_HEIGHT, PADDING, Wanted};
use super::{Detail, Route, RouteLayout, Stage, naming};
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Shape, Text, px};
use crate::{Figure, Frame, Mark, Subject, keys};

const INSET: i32 = 9;
const WIDTH_MIN: i32 = 130;
/// A title is not cut below this width.
const TITLE_WIDTH_MIN: i32 = 112;

/// The texts of a stage.
struct Content {
    title: Text,
    /// Each line with its label, if the stage has changed.
    lines: Vec<(Option<Text>, Text)>,
}

impl Route {
    /// Draws the boxes, and lines to the brokers whose slots `centre_of` finds.
    pub(crate) fn draw(
        &self,
        frame: Frame,
        layout: &RouteLayout,
        centre_of: &dyn Fn(&str) -> Option<i32>,
    ) -> Figure {
        let area = Area::new(0, layout.top, frame.width, layout.bottom - layout.top);
        let mut figure = Figure {
            description: self.description(frame),
            ..Figure::new(Subject::Picture, area)
        };
        let name = Text::name(&self.group).size(15).bold();
        let group = layout.group(name.width());
        figure.add(
            Shape::rect(group, 6)
                .fill(Colour::ACCENT_SOFT)
                .stroke(Colour::ACCENT, 2),
        );
        figure.add(
            name.centred()
                .fit(group.width - 12)
                .at(group.centre_x(), group.centre_y())
                .class("route-group"),
        );

        let contents = |is_short| {
            Vec::from_iter(
                self.stages
                    .iter()
                    .map(|stage| stage.content(frame, is_short)),
            )
        };
        let widths = |contents: &[Content]| Vec::from_iter(contents.iter().map(Content::width));
        let mut contents = contents(!layout.fits(group, &widths(&contents(false))));
        let result = self
            .result
            .clone()
            .map(|result| Text::new(frame.say(result)).colour(Colour::PIN));
        let is_beside = |note: &Text| {
            !layout.is_vertical()
                && layout.fits(
                    group,
                    &[widths(&contents), vec![note.width() + 16]].concat(),
                )
        };
        let beside = result.clone().filter(is_beside);
        if let Some(first) = contents.first_mut().filter(|_| beside.is_none()) {
            let short = Text::new(frame.say(keys::FIGURE_PIN_RECORDS_SHORT)).colour(Colour::PIN);
            first.lines.extend(result.map(|_| (None, short)));
        }
        let wanted = contents.iter().map(|content| Wanted {
            width: content.width(),
            least: content.least_width(),
            lines: content.lines.len(),
        });
        let boxes = layout.boxes(group, &Vec::from_iter(wanted));
        let mut previous = group;
        for ((stage, content), &area) in self.stages.iter().zip(contents).zip(&boxes) {
            let x = area.centre_x().min(previous.centre_x());
            let line = match area.y > previous.bottom() {
                true => Line::straight((x, previous.bottom()), (x, area.y - 1)),
                false => Line::straight(
                    (previous.right(), area.centre_y()),
                    (area.x - 1, area.centre_y()),
                ),
            };
            figure.shapes.extend(
                stage
                    .is_used
                    .then(|| line.style(Colour::ACCENT, 2).arrow(""))
                    .into_iter()
                    .flatten(),
            );
            stage.draw(content, area, &mut figure);
            previous = area;
        }
        if let Some(note) = beside {
            let (x, y) = (previous.right() + 2 * PADDING, previous.centre_y());
            figure.shapes.extend(Mark::Pinned.symbol((x, y)));
            figure.add(note.at(x + 13, y).class("route-result"));
        }
        self.connect(layout, &boxes, centre_of, &mut figure);
        figure
    }

    fn description(&self, frame: Frame) -> String {
        let start = Message::new(keys::FIGURE_ROUTE).with("group", shown(&self.group));
        let stages = self.stages.iter().map(|stage| {
            let (title, now) = (frame.say(stage.title.long.clone()), stage.now.long.clone());
            let detail = match &stage.before {
                Some(before) => Message::new(keys::FIGURE_BEFORE_AND_NOW)
                    .with("before", vec![before.long.clone()])
                    .with("now", vec![now]),
                None => now,
            };
            let stop = if title.ends_with(['?', '？']) {
                ""
            } else {
                ":"
            };
            format!("{title}{stop} {}.", frame.say(detail))
        });
        let end = self
            .coordinator
            .as_ref()
            .map(|broker| naming(keys::FIGURE_ROUTE_END, broker));
        let ends = self
            .result
            .clone()
            .into_iter()
            .chain(end)
            .map(|end| frame.say(end));
        Vec::from_iter([frame.say(start)].into_iter().chain(stages).chain(ends)).join(" ")
    }

    fn connect(
        &self,
        layout: &RouteLayout,
        boxes: &[Area],
        centre_of: &dyn Fn(&str) -> Option<i32>,
        figure: &mut Figure,
    ) {
        let find = |broker: &Option<Arc<str>>| centre_of(broker.as_deref()?);
        let end = layout.bottom - 1;
        let lane = |number: i32| end - LANES_HEIGHT + 5 + 6 * number;
        // In a column, the lines pass the later boxes on the right.
        let from_stage = |index: usize, number: i32, x: i32| {
            let area = boxes.get(index).copied().unwrap_or_default();
            if layout.is_vertical() {
                let side = (
                    area.right() + 5 + 6 * number,
                    area.centre_y() + 12 - 12 * number,
                );
                return (
                    Some(Line::straight((area.right(), side.1), side)),
                    Line::elbow(side, lane(number), (x, end)),
                );
            }
            let inset = 14 + 14 * number;
            let start = x.clamp(area.x + inset, area.right().max(area.x + 2 * inset) - inset);
            (
                None,
                Line::elbow((start, area.bottom()), lane(number), (x, end)),
            )
        };
        let mut draw = |(stub, line): (Option<Line>, Line), colour, is_dashed: bool, class| {
            let styled = |line: Line| {
                line.style(colour, 2 - i32::from(is_dashed))
                    .dashed_if(is_dashed)
            };
            figure.shapes.extend(stub.map(|stub| styled(stub).shape()));
            figure.shapes.extend(styled(line).arrow(class));
        };
        let hashed = self.hashed.as_ref();
        let changed = self.stages.iter().position(|stage| stage.before.is_some());
        let is_apart =
            |_: &usize| hashed.is_none_or(|(_, broker, _)| self.previous.as_ref() != Some(broker));
        if let Some((stage, x)) = changed.filter(is_apart).zip(find(&self.previous)) {
            draw(
                from_stage(stage, 0, x),
                Colour::OUTLINE,
                true,
                "route-before",
            );
        }
        if let Some((stage, x)) =
            hashed.and_then(|(stage, broker, _)| Some((*stage, centre_of(broker)?)))
        {
            let (colour, is_overridden) = self.hash_style();
            let class = if is_overridden {
                "route-overridden"
            } else {
                "route-hash"
            };
            draw(from_stage(stage, 1, x), colour, self.is_pinned, class);
        }
        if let Some(x) = find(&self.coordinator).filter(|_| self.is_pinned) {
            let number = if self.hashed.as_ref().is_some_and(|own| own.2.is_some()) {
                0
            } else {
                2
            };
            draw(from_stage(0, number, x), Colour::PIN, false, "route-pin");
        }
    }
}

impl Content {
    fn label_width(&self) -> i32 {
        let labels = self.lines.iter().filter_map(|(label, _)| label.as_ref());
        labels
            .map(|label| label.width() + 6)
            .max()
            .unwrap_or_default()
    }

    fn lines_width(&self) -> i32 {
        let lines = self.lines.iter().map(|(_, line)| line.width());
        lines.max().unwrap_or_default() + self.label_width()
    }

    /// The width in which no line and no short title is cut.
    fn least_width(&self) -> i32 {
        let title = self.title.width().min(TITLE_WIDTH_MIN);
        self.lines_width().max(title) + INSET + 3
    }

    fn width(&self) -> i32 {
        self.lines_width().max(self.title.width()).max(WIDTH_MIN) + 2 * INSET
    }
}

impl Stage {
    fn content(&self, frame: Frame, is_short: bool) -> Content {
        let text = |detail: &Detail| {
            Text::new(
                frame.say(
                    detail
                        .short
                        .as_ref()
                        .filter(|_| is_short)
                        .unwrap_or(&detail.long)
                        .clone(),
                ),
            )
        };
        let label = |key| Text::new(frame.say(key));
        let lines = match &self.before {
            Some(before) => vec![
                (Some(label(keys::FIGURE_BEFORE).dim()), text(before).dim()),
                (Some(label(keys::FIGURE_NOW).bold()), text(&self.now).bold()),
            ],
            None => vec![(None, text(&self.now).dim())],
        };
        let title = text(&self.title).size(if is_short { 13 } else { 14 });
        Content {
            title: title.bold(),
            lines,
        }
    }

    fn draw(&self, content: Content, area: Area, figure: &mut Figure) {
        let fill = match self.colour {
            Colour::PIN => Colour::PIN_SOFT,
            Colour::ERROR => Colour::ERROR_SOFT,
            Colour::DIM => Colour::RAISED,
            _ => Colour::SURFACE,
        };
        let colour = if self.is_used {
            self.colour
        } else {
            Colour::FAINT
        };
        let shape = Shape::rect(area, 6)
            .fill(fill)
            .stroke(colour, 1 + i32::from(self.before.is_some()));
        figure.add(if self.is_used { shape } else { shape.dashed() });
        let (x, width, indent) = (
            area.x + INSET,
            area.width - INSET - 3,
            content.label_width(),
        );
        figure.add(
            content
                .title
                .colour(colour)
                .wrap(width, 1)
                .at(x, area.y + 13),
        );
        for (index, (label, line)) in content.lines.into_iter().enumerate() {
            let y = area.y + 31 + px(index) * (LINE_HEIGHT - 1);
            figure.shapes.extend(label.map(|label| label.at(x, y)));
            figure.add(line.fit(width - indent).at(x + indent, y));
        }
    }
}
