//! The elements and the texts of a figure, rendered once for any number of checks.

use orrery_figure::{Area, Element, Figure, Palette};

use crate::phrases::number;

pub struct Drawing {
    pub area: Area,
    pub elements: Vec<Element>,
    /// The texts that are not empty, each with its lines joined.
    pub texts: Vec<String>,
}

impl Drawing {
    pub fn of(figure: &Figure) -> Self {
        let elements = elements(figure);
        let texts = elements.iter().map(text).filter(|text| !text.is_empty());
        Self { area: figure.area, texts: texts.collect(), elements }
    }

    pub fn count(&self, class: &str) -> usize {
        self.of_class(class).count()
    }

    /// The number with which each text of a class ends, or 0.
    pub fn counts(&self, class: &str) -> Vec<usize> {
        let value = |element: &Element| {
            element
                .text
                .rsplit_once("max ")
                .or(element.text.rsplit_once("最多 "))
                .map_or(0, |(_, last)| number(last))
        };
        self.of_class(class).map(value).collect()
    }

    pub fn of_class(&self, class: &str) -> impl Iterator<Item = &Element> {
        let wanted = ("class", class.to_owned());
        let all = self.elements.iter();
        all.filter(move |element| element.attributes.contains(&wanted))
    }
}

pub fn text(element: &Element) -> String {
    let lines = element.children.iter();
    lines.fold(element.text.clone(), |text, line| text + &line.text)
}

pub fn elements(figure: &Figure) -> Vec<Element> {
    figure.all_shapes().iter().map(|shape| shape.element(Palette::Light)).collect()
}

pub fn count(figure: &Figure, class: &str) -> usize {
    Drawing::of(figure).count(class)
}

pub fn texts(figure: &Figure) -> Vec<String> {
    elements(figure).iter().map(text).collect()
}

#[track_caller]
pub fn assert_says(figure: &Figure, expected: &[&str]) {
    let texts = texts(figure);
    for text in expected {
        assert!(texts.iter().any(|drawn| drawn == text), "{text} is not in {texts:?}");
    }
}
