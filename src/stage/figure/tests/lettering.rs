//! Where a figure's texts are in the page's font.

use orrery_figure::{Area, Element};

use crate::drawing::Drawing;

/// As Chromium measures them: see `tests/e2e/font.test.mjs`.
const ADVANCES: &[(u32, &[(i32, i32)])] = include!("../draw/advances.in");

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

pub fn lines(element: &Element) -> Vec<(String, Area)> {
    if element.tag != "text" {
        return Vec::new();
    }
    let attribute = |element: &Element, name: &str| {
        let found = element.attributes.iter().find(|(attribute, _)| *attribute == name);
        found.map(|(_, value)| value.clone())
    };
    let number = |element: &Element, name| {
        attribute(element, name).map_or(0, |value| value.parse().unwrap())
    };
    let (size, mut baseline) = (number(element, "font-size"), number(element, "y"));
    let is_bold = attribute(element, "font-weight").is_some();
    let advance = |character: char| {
        let mut runs = ADVANCES.iter();
        let known =
            runs.find_map(|(first, run)| run.get((character as u32).checked_sub(*first)? as usize));
        match known {
            Some((regular, bold)) => *(if is_bold { bold } else { regular }),
            None if character >= '\u{2e80}' => 1000,
            None => 650,
        }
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
        (span.text.clone(), Area::new(left, baseline - size * 3 / 4, width, size * 9 / 10))
    });
    lines.filter(|(text, _)| !text.trim().is_empty()).collect()
}
