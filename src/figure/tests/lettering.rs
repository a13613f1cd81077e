//! Where a figure's texts are in DejaVu Sans, the widest common fallback font. The widths are the font's,
//! not the estimates of the figures.

use orrery_figure::{Area, Element};

use crate::drawing::Drawing;

/// The advances of the printable ASCII characters, in thousandths of the font size.
#[rustfmt::skip]
const REGULAR: [i32; 95] = [
    318, 401, 460, 838, 636, 950, 780, 275, 390, 390, 500, 838, 318, 361, 318, 337, 636, 636, 636,
    636, 636, 636, 636, 636, 636, 636, 337, 337, 838, 838, 838, 531, 1000, 684, 686, 698, 770, 632,
    575, 775, 752, 295, 295, 656, 557, 863, 748, 787, 603, 787, 695, 635, 611, 732, 684, 989, 685,
    611, 685, 390, 337, 390, 838, 500, 500, 613, 635, 550, 635, 615, 352, 635, 634, 278, 278, 579,
    278, 974, 634, 612, 635, 635, 411, 521, 392, 634, 592, 818, 592, 592, 525, 636, 337, 636, 838,
];
#[rustfmt::skip]
const BOLD: [i32; 95] = [
    348, 456, 521, 838, 696, 1002, 872, 306, 457, 457, 523, 838, 380, 415, 380, 365, 696, 696, 696,
    696, 696, 696, 696, 696, 696, 696, 400, 400, 838, 838, 838, 580, 1000, 774, 762, 734, 830, 683,
    683, 821, 837, 372, 372, 775, 637, 995, 837, 850, 733, 850, 770, 720, 682, 812, 774, 1103, 771,
    724, 725, 457, 365, 457, 838, 500, 500, 675, 716, 593, 716, 678, 435, 716, 712, 343, 343, 665,
    343, 1042, 712, 687, 716, 716, 493, 595, 478, 712, 652, 924, 645, 652, 582, 712, 365, 712, 838,
];

/// The lines that overlap another one, or that leave the figure.
pub fn collisions(figure: &Drawing) -> Vec<String> {
    let lines = Vec::from_iter(figure.elements.iter().flat_map(lines));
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
        '·' => 380,
        '–' => 500,
        '←' | '→' | '≥' => 838,
        '…' | '\u{2e80}'.. => 1000,
        _ => 650,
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
