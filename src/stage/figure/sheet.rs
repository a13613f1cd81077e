//! Figures under a title, as one SVG file.

use orrery_measure::answer::Answer;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::first_few;
use orrery_model::protocol::version::Version;

use super::Figure;
use super::draw::{Area, Colour, Element, Palette, Point, Shape, Text, patterns};

/// An image names this many groups of a step, whose text counts them.
const GROUPS_MAX: usize = 50;
const MARGIN: i32 = 20;
const GAP: i32 = 10;
const TITLE_SIZE: i32 = 20;
const NOTE_SIZE: i32 = 14;
const PARAGRAPH_LINES_MAX: usize = 8;
/// The distance from the top of a paragraph to the middle of its first line.
const PARAGRAPH_TEXT_Y: i32 = 10;
const FONTS: &str = "Inter, Arial, 'Liberation Sans', Roboto, 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/// A self-contained image. Each call appends content at the bottom.
#[derive(Debug)]
pub struct Sheet {
    width: i32,
    bottom: i32,
    palette: Palette,
    title: String,
    descriptions: Vec<String>,
    body: Vec<Element>,
}

impl Sheet {
    /// Starts with the title. `width` is that of the figures, without the margins.
    #[must_use]
    pub fn new(title: &str, width: i32, palette: Palette) -> Self {
        let mut sheet = Self::without_heading(title, width, palette);
        sheet.paragraph(Text::new(title).size(TITLE_SIZE).bold());
        sheet
    }

    /// Like [`Self::new`], for a document that has the title above the image.
    #[must_use]
    pub fn without_heading(title: &str, width: i32, palette: Palette) -> Self {
        Self {
            width,
            bottom: MARGIN,
            palette,
            title: title.to_owned(),
            descriptions: Vec::new(),
            body: Vec::new(),
        }
    }

    /// The figures between an answer's costs and its steps.
    #[must_use]
    pub fn of_answer(
        answer: &Answer,
        figures: &[(Point, &Figure)],
        width: i32,
        palette: Palette,
        locale: Locale,
    ) -> Self {
        let text = |message: &Message| match answer.marks_code {
            true => message.text_in(locale).replace('`', ""),
            false => message.text_in(locale),
        };
        let mut sheet = Self::new(&text(&answer.conclusion), width, palette);
        let urgency = answer.urgency.map(|urgency| urgency.describe().1);
        for line in urgency.iter().chain(&answer.cause()) {
            sheet.note(&text(line));
        }
        for harm in answer.other_harms().into_iter().flat_map(|(_, harms)| harms) {
            let facts = Vec::from_iter(harm.facts.iter().map(text)).join(" ");
            sheet.warning(&format!("{}: {facts}", text(&harm.label)));
        }
        if let Some(caption) = answer.costs.caption() {
            sheet.note(&text(caption));
        }
        for row in &answer.costs.rows {
            let mut names = answer.costs.columns.iter().map(|name| text(name) + " ");
            let cell = |value| names.next().unwrap_or_default() + &text(value);
            let cells = Vec::from_iter(row.texts().map(cell)).join("; ");
            sheet.note(&format!("{}: {cells}", text(&row.label)));
        }
        for limit in &answer.limits {
            sheet.warning(&text(limit));
        }
        sheet.figures(figures);
        for step in answer.steps.iter().filter(|step| step.is_shown()) {
            for line in step.condition.iter().chain([&step.prose()]) {
                sheet.note(&text(line));
            }
            let groups = step.listed_groups().iter().map(|id| quoted(id));
            if !step.names_groups {
                sheet.note(&first_few(groups, GROUPS_MAX));
            }
        }
        sheet
    }

    /// Adds a sentence.
    pub fn note(&mut self, text: &str) {
        self.paragraph(Text::new(text).size(NOTE_SIZE).dim());
    }

    /// Names the release of kaas that the figures simulate.
    pub fn release(&mut self, version: Version, locale: Locale) {
        let note = Message::new(crate::keys::FIGURE_RELEASE).with("version", version.as_str());
        self.note(&note.text_in(locale));
    }

    /// Adds a sentence that must not be missed.
    pub fn warning(&mut self, text: &str) {
        let text = Text::new(text).size(NOTE_SIZE).bold();
        self.paragraph(text.colour(Colour::WARNING));
    }

    /// Adds figures, each at its offset from their common top left corner.
    pub fn figures(&mut self, figures: &[((i32, i32), &Figure)]) {
        let top = self.bottom + GAP / 2;
        for ((x, y), figure) in figures {
            self.place((MARGIN + x, top + y), figure.all_shapes());
            self.bottom = self.bottom.max(top + y + figure.area.bottom() + GAP / 2);
            self.descriptions.push(figure.description.clone());
        }
    }

    /// The SVG file.
    #[must_use]
    pub fn finish(self) -> String {
        let (width, height) = (self.width + 2 * MARGIN, self.bottom + MARGIN / 2);
        let plain =
            |tag, text: &str| Element { text: Text::new(text).plain(), ..Element::new(tag) };
        let ground = Shape::rect(Area::new(0, 0, width, height), 0).fill(Colour::BACKGROUND);
        let head = [
            plain("title", &self.title),
            plain("desc", self.descriptions.join(" ").trim()),
            patterns(self.palette),
            ground.element(self.palette),
        ];
        Element::new("svg")
            .with("xmlns", "http://www.w3.org/2000/svg")
            .with("width", width)
            .with("height", height)
            .with("viewBox", format!("0 0 {width} {height}"))
            .with("role", "img")
            .with("font-family", FONTS)
            .containing(head.into_iter().chain(self.body).collect())
            .to_string()
    }

    fn paragraph(&mut self, text: Text) {
        let text = text.wrap(self.width, PARAGRAPH_LINES_MAX);
        let (top, height) = (self.bottom, text.height());
        self.place((MARGIN, top), vec![&text.at(0, PARAGRAPH_TEXT_Y)]);
        self.bottom += height + GAP / 2;
    }

    fn place(&mut self, (x, y): Point, shapes: Vec<&Shape>) {
        let elements = shapes.iter().map(|shape| shape.element(self.palette));
        let group = Element::new("g").with("transform", format!("translate({x} {y})"));
        self.body.push(group.containing(elements.collect()));
    }
}
