//! Where a figure's texts are in Arial. The widths are the font's, not the estimates of the figures.

use orrery_figure::{Area, Element, Figure};

use crate::figures::elements;

/// The advances of the printable ASCII characters, in thousandths of the font size.
#[rustfmt::skip]
const REGULAR: [i32; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667,
    611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500,
    222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];
#[rustfmt::skip]
const BOLD: [i32; 95] = [
    278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611, 975, 722, 722, 722, 722, 667,
    611, 778, 722, 278, 556, 722, 611, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 333, 278, 333, 584, 556, 333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556,
    278, 889, 611, 611, 611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584,
];

/// The lines that overlap another one, or that leave the figure.
pub fn collisions(figure: &Figure) -> Vec<String> {
    let lines = Vec::from_iter(elements(figure).iter().flat_map(lines));
    let mut found = Vec::new();
    for (index, (text, area)) in lines.iter().enumerate() {
        if area.x < -1 || area.right() > figure.area.right() + 1 {
            found.push(format!("{text:?} leaves the figure"));
        }
        let others = lines[..index].iter().filter(|(_, other)| {
            area.x < other.right() - 1
                && other.x < area.right() - 1
                && area.y < other.bottom()
                && other.y < area.bottom()
        });
        found.extend(others.map(|(other, _)| format!("{text:?} overlaps {other:?}")));
    }
    found
}

fn lines(element: &Element) -> Vec<(String, Area)> {
    if element.tag != "text" {
        return Vec::new();
    }
    let attribute = |element: &Element, name: &str| {
        let found = element.attributes.iter().find(|(own, _)| *own == name);
        found.map(|(_, value)| value.clone())
    };
    let number = |element: &Element, name| {
        attribute(element, name).map_or(0, |value| value.parse().unwrap())
    };
    let (size, mut baseline) = (number(element, "font-size"), number(element, "y"));
    let advances = attribute(element, "font-weight").map_or(&REGULAR, |_| &BOLD);
    let advance = |character: char| match character {
        ' '..='~' => advances[character as usize - 32],
        '·' => 333,
        '…' | '←' | '→' | '\u{2e80}'.. => 1000,
        _ => 600,
    };
    let spans = match element.children.as_slice() {
        [] => std::slice::from_ref(element),
        spans => spans,
    };
    let lines = spans.iter().map(|span| {
        baseline += number(span, "dy");
        let width = span.text.trim_end().chars().map(advance).sum::<i32>() * size / 1000;
        let left = number(element, "x")
            - match attribute(element, "text-anchor").as_deref() {
                Some("middle") => width / 2,
                Some("end") => width,
                _ => 0,
            };
        (
            span.text.clone(),
            Area::new(left, baseline - size * 3 / 4, width, size * 9 / 10),
        )
    });
    lines.filter(|(text, _)| !text.trim().is_empty()).collect()
}
