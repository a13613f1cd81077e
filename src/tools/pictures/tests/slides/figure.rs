//! The rules for a slide's figure, in each window and language.

use orrery_figure::{Element, Frame};
use orrery_pictures::walkthrough::ShownStep;

use super::Rule::*;
use super::{Judge, LOCALES};
use crate::drawing::Drawing;
use crate::lettering::{collisions, lines};

/// The figure's room at 1280x720, 1440x900 and 1920x1080. tests/e2e/walkthroughs.test.mjs checks that the page leaves it.
const BESIDE_THE_CAPTION: [(i32, i32); 3] = [(890, 640), (1005, 820), (1350, 1000)];
/// The height of the switch between compared runs.
const SWITCH: i32 = 44;

/// The language and the chosen run alternate from window to window.
pub fn check(judge: &Judge, slide: &ShownStep, index: usize) {
    let rooms = BESIDE_THE_CAPTION;
    for (turn, (width, height)) in (index..).zip(rooms) {
        let room = Frame {
            width,
            height: height - if slide.has_choice() { SWITCH } else { 0 },
            locale: LOCALES[turn % 2],
        };
        check_room(judge, slide, room, turn % 2);
    }
}

fn check_room(judge: &Judge, slide: &ShownStep, room: Frame, choice: usize) {
    let fitted = slide.fitted(room, &slide.drawn_runs(choice));
    let (zoom, drawn) = (fitted.zoom, &fitted.drawn);
    let (width, height) = (drawn.size.0 * zoom / 100, drawn.size.1 * zoom / 100);
    let is_whole = zoom >= 100 && width <= room.width && height <= room.height;
    let size = (room, zoom, width, height);
    judge.check(TheFigureIsWholeAtReadingSize, is_whole, size);
    let mut edges = Vec::new();
    for ((_, top), figure) in &drawn.figures {
        let drawing = Drawing::of(figure);
        let mut found = collisions(&drawing);
        let boxes = drawing.elements.iter().filter_map(extent);
        let content = boxes.filter(|(_, height)| height * 2 < figure.area.height);
        edges.extend(content.flat_map(|(y, height)| [top + y, top + y + height]));
        for (text, area) in drawing.elements.iter().flat_map(lines) {
            edges.extend([top + area.y, top + area.bottom()]);
            if area.y < -1 || area.bottom() > figure.area.bottom() + 1 {
                found.push(format!("{text:?} leaves the figure"));
            }
        }
        let holds = found.is_empty();
        judge.check(NoTextOverlapsOrLeavesTheFigure, holds, (room, found));
        // Only the generated histories have names that are too long for any figure.
        if !judge.place.starts_with("SEED") && !judge.place.starts_with("big run") {
            // Records that are left out are an ellipsis of their own, and a random member id is known by its start.
            let is_cut = |text: &&String| {
                let is_random = !text.contains(' ') && text.matches(char::is_uppercase).count() > 3;
                text.contains('…') && text.contains(char::is_alphabetic) && !is_random
            };
            let cut = Vec::from_iter(drawing.texts.iter().filter(is_cut));
            judge.check(NoTextIsCut, cut.is_empty(), (room, cut));
        }
    }
    // An empty panel fills nothing, so the texts and the smaller boxes must spread too.
    let spread = (edges.iter().max().unwrap() - edges.iter().min().unwrap()) * zoom / 100;
    let fills = width * height * 3 >= room.width * room.height * 2 && spread * 3 >= room.height;
    judge.check(TheFigureFillsMostOfItsRoom, fills, (size, spread));
}

/// The top and the height of a rectangle.
fn extent(element: &Element) -> Option<(i32, i32)> {
    let number = |name| {
        let (_, value) = element.attributes.iter().find(|(attribute, _)| *attribute == name)?;
        value.parse().ok()
    };
    number("y").zip(number("height"))
}
