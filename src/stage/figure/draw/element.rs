//! Shapes as SVG elements, which the page mounts and a file contains.

use std::fmt::{self, Display, Formatter, Write as _};

use super::shape::{Fill, Geometry};
use super::{Area, Colour, Palette, Pattern, Point, Shape, Text};

/// An SVG element. It displays as XML.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Element {
    /// The tag name.
    pub tag: &'static str,
    /// The attributes. No value comes from user data.
    pub attributes: Vec<(&'static str, String)>,
    /// Its text, unescaped.
    pub text: String,
    /// Its children.
    pub children: Vec<Element>,
}

impl Element {
    pub(crate) fn new(tag: &'static str) -> Self {
        Self { tag, ..Self::default() }
    }

    pub(crate) fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    pub(crate) fn containing(self, children: Vec<Self>) -> Self {
        Self { children, ..self }
    }

    fn with_some(self, name: &'static str, value: Option<impl ToString>) -> Self {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }
}

impl Display for Element {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        write!(out, "<{}", self.tag)?;
        for (name, value) in &self.attributes {
            write!(out, " {name}=\"{value}\"")?;
        }
        out.write_char('>')?;
        for character in self.text.chars() {
            match character {
                '&' => out.write_str("&amp;"),
                '<' => out.write_str("&lt;"),
                '>' => out.write_str("&gt;"),
                _ => out.write_char(character),
            }?;
        }
        self.children.iter().try_for_each(|child| child.fmt(out))?;
        // White space between the lines of a text would be drawn.
        write!(out, "</{}>{}", self.tag, if self.tag == "tspan" { "" } else { "\n" })
    }
}

impl Shape {
    /// The element. A pattern refers to [`patterns`].
    #[must_use]
    pub fn element(&self, palette: Palette) -> Element {
        let element = match &self.geometry {
            Geometry::Rect(area, radius) => {
                rect(*area).with_some("rx", (*radius > 0).then_some(radius))
            }
            Geometry::Path((0, 0), data) => Element::new("path").with("d", data),
            Geometry::Path((x, y), data) => Element::new("path")
                .with("d", data)
                .with("transform", format!("translate({x} {y})")),
            Geometry::Text(point, content) => text(*point, content, palette != Palette::Variables),
        };
        let fill = match self.fill {
            Fill::None => "none".to_owned(),
            Fill::Solid(colour) => colour.value(palette),
            Fill::Pattern(pattern) => format!("url(#{})", id(pattern)),
        };
        element
            .with_some("class", Some(self.class).filter(|class| !class.is_empty()))
            .with("fill", fill)
            .with_some("stroke", self.stroke.map(|(colour, _)| colour.value(palette)))
            .with_some(
                "stroke-width",
                self.stroke.map(|(_, width)| width).filter(|width| *width != 1),
            )
            .with_some("stroke-dasharray", self.dashes.map(|(dash, gap)| format!("{dash} {gap}")))
            .with_some("opacity", (self.opacity < 100).then(|| format!("0.{:02}", self.opacity)))
    }
}

fn rect(area: Area) -> Element {
    let Area { x, y, width, height } = area;
    Element::new("rect").with("x", x).with("y", y).with("width", width).with("height", height)
}

/// A file is opened on machines without the font, so each of its lines states its width.
fn text((x, y): Point, text: &Text, is_file: bool) -> Element {
    let with_line = |element: Element, line: &String| {
        let width = text.latin_width(line).filter(|_| is_file);
        Element {
            text: line.clone(),
            ..element
                .with_some("textLength", width)
                .with_some("lengthAdjust", width.map(|_| "spacingAndGlyphs"))
        }
    };
    let element = Element::new("text")
        .with("x", x)
        .with("y", y + text.size * 36 / 100)
        .with("font-size", text.size)
        .with_some("font-weight", text.is_bold.then_some(600))
        .with_some("text-anchor", Some(text.anchor).filter(|anchor| *anchor != "start"));
    let line = |(index, line): (usize, &String)| {
        let span = Element::new("tspan")
            .with("x", x)
            .with_some("dy", (index > 0).then(|| text.line_height()));
        with_line(span, line)
    };
    match text.lines.as_slice() {
        [only] => with_line(element, only),
        lines => element.containing(lines.iter().enumerate().map(line).collect()),
    }
}

fn id(pattern: Pattern) -> String {
    format!("pattern-{}", <&str>::from(pattern))
}

/// The `defs` element that every document with figures needs once.
#[must_use]
pub fn patterns(palette: Palette) -> Element {
    // The period, the angle, the ground, and the size and colour of the mark.
    let all = [
        (Pattern::Unconsumed, 5, 45, Some(Colour::ERROR_SOFT), (2, 5), Colour::ERROR_LINE),
        (Pattern::Duplicate, 4, 90, Some(Colour::MOVE_SOFT), (2, 4), Colour::MOVE_LINE),
        (Pattern::Stalled, 4, 0, None, (2, 2), Colour::WARNING),
        (Pattern::Dead, 9, 45, Some(Colour::RAISED), (1, 9), Colour::HATCH),
    ];
    let elements = all.map(|(pattern, period, angle, ground, (width, height), colour)| {
        let filled = |width, height, colour: Colour| {
            rect(Area::new(0, 0, width, height)).with("fill", colour.value(palette))
        };
        let ground = ground.map(|ground| filled(period, period, ground));
        Element::new("pattern")
            .with("id", id(pattern))
            .with("width", period)
            .with("height", period)
            .with("patternUnits", "userSpaceOnUse")
            .with("patternTransform", format!("rotate({angle})"))
            .containing(ground.into_iter().chain([filled(width, height, colour)]).collect())
    });
    Element::new("defs").containing(elements.into())
}
