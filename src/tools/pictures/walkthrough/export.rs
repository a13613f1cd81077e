//! A walkthrough as a Markdown document with one SVG file per step.

use std::io::Write as _;

use orrery_figure::{Frame, Palette, Sheet};
use orrery_measure::answer::Layout;
use orrery_model::base::doc::Block;
use orrery_model::base::markdown;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::visible;
use orrery_scenario::{Outcome, RunOptions, RunReport, Scenario};
use orrery_session::{Job, Session};

use super::caption::readable;
use super::code::unmarked;
use super::{ShownStep, code_blocks, show_all};
use crate::keys;

/// The document's file.
pub const DOCUMENT: &str = "walkthrough.md";
/// The room for a figure on paper and in a document.
pub const SIZE: (i32, i32) = (1160, 620);

/// The [`Files`] of a scenario's walkthrough.
///
/// # Errors
/// The scenario has no walkthrough or exceeds a limit, or a step cannot be shown.
pub fn of_scenario(scenario: &Scenario, locale: Locale) -> Result<Vec<(String, String)>, Message> {
    Ok(with_warnings(scenario, locale, &|_, _| ())?.files)
}

/// An exported walkthrough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Export {
    /// Its [`Files`].
    pub files: Vec<(String, String)>,
    /// A warning for each placeholder that has no value.
    pub warnings: Vec<Message>,
}

/// Like [`of_scenario`], and names the placeholders that stay unfilled. `on_step` gets the number of each step, and the total.
///
/// # Errors
/// As for [`of_scenario`].
pub fn with_warnings(
    scenario: &Scenario,
    locale: Locale,
    on_step: &dyn Fn(usize, usize),
) -> Result<Export, Message> {
    if scenario.walkthrough().is_empty() {
        return Err(keys::WALKTHROUGH_NONE.into());
    }
    let session = Session::open(scenario, None).and_then(Job::finish).map_err(|error| error.0)?;
    let steps = show_all(&session)?;
    let warnings = (1_u32..).zip(&steps).flat_map(|(number, step)| {
        step.unfilled().into_iter().map(move |name| {
            Message::new(keys::WALKTHROUGH_UNFILLED)
                .with("number", number)
                .with("placeholder", format!("{{{}}}", visible(name)))
        })
    });
    let mut files = Files::new(&scenario.head.title, locale);
    for (number, step) in (1..).zip(&steps) {
        on_step(number, steps.len());
        files.add(step);
    }
    Ok(Export { warnings: warnings.collect(), files: files.finish() })
}

/// Like [`with_warnings`], and checks the scenario's expectations. If one fails, the document starts by saying so.
///
/// # Errors
/// As for [`of_scenario`].
pub fn checked(
    scenario: &Scenario,
    locale: Locale,
    on_step: &dyn Fn(usize, usize),
) -> Result<(Export, RunReport), Message> {
    let mut export = with_warnings(scenario, locale, on_step)?;
    let options = RunOptions { drops_traffic: true, on_time: None };
    let (report, _) = orrery_scenario::run_with(scenario, None, options);
    let document = export.files.iter_mut().find(|(name, _)| name == DOCUMENT);
    if let Some((_, text)) = document
        && report.outcome() != Outcome::Passed
    {
        let notice = Message::new(keys::WALKTHROUGH_FAILED).text_in(locale);
        text.insert_str(0, &(markdown::text([Block::line(notice, None)], 1) + "\n"));
    }
    Ok((export, report))
}

/// A document and its figures, written step by step.
pub struct Files {
    locale: Locale,
    steps: u32,
    document: String,
    figures: Vec<(String, String)>,
}

impl Files {
    #[must_use]
    pub fn new(title: &str, locale: Locale) -> Self {
        let start = [
            Block::title(readable(title), None),
            Block::line(Message::new(keys::WALKTHROUGH_SIMULATED).text_in(locale), None),
        ];
        Self { locale, steps: 0, document: markdown::text(start, 1), figures: Vec::new() }
    }

    pub fn add(&mut self, step: &ShownStep) {
        self.steps += 1;
        let (number, locale) = (self.steps, self.locale);
        let name = step.has_figure().then(|| format!("step-{number:02}.svg"));
        let heading = Block::heading(format!("{number}. {}", step.title(locale)), None);
        self.document += &format!("\n{}", markdown::text([heading], 1));
        self.document += &step.markdown(name.as_deref(), locale);
        self.figures.extend(name.map(|name| (name, step.svg(locale))));
    }

    /// The name and text of the document, and then of each figure.
    #[must_use]
    pub fn finish(mut self) -> Vec<(String, String)> {
        self.figures.insert(0, (DOCUMENT.to_owned(), self.document));
        self.figures
    }
}

/// The files as a zip archive.
#[must_use]
pub fn zip(files: &[(String, String)]) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut archive = rawzip::ZipArchiveWriter::new(&mut bytes);
    for (name, text) in files {
        let (mut entry, config) = archive.new_file(name.as_str()).start().ok()?;
        let mut writer = config.wrap(&mut entry);
        writer.write_all(text.as_bytes()).ok()?;
        let (_, descriptor) = writer.finish().ok()?;
        entry.finish(descriptor).ok()?;
    }
    archive.finish().ok()?;
    Some(bytes)
}

impl ShownStep {
    /// What follows the step's heading: its text, its answers, and its code or the link to its figure.
    #[must_use]
    pub fn markdown(&self, figure: Option<&str>, locale: Locale) -> String {
        let lines = self
            .paragraphs(locale)
            .into_iter()
            .chain(self.outdated_notice(locale))
            .map(|text| Block::line(text, None));
        let image =
            figure.map(|path| Block::Image { text: self.title(locale), path: path.to_owned() });
        let code = code_blocks(&self.step).into_iter().map(|block| Block::Code {
            label: block.kind.label().text_in(locale),
            lines: block.lines.iter().map(|line| unmarked(line).to_string()).collect(),
        });
        let answer =
            self.answer().into_iter().flat_map(|answer| answer.blocks(Layout::whole(locale), None));
        let choices = self.step.answers.iter().map(|choice| self.say(&choice.text, locale));
        let choices = (choices.len() > 0).then(|| Block::items(choices));
        let text = markdown::text(lines.chain(image).chain(code).chain(answer).chain(choices), 3);
        if text.is_empty() { text } else { format!("\n{text}") }
    }

    /// The figures of all its runs.
    #[must_use]
    pub fn svg(&self, locale: Locale) -> String {
        let (width, height) = SIZE;
        let frame = Frame { width, height, locale };
        let drawn = self.draw(frame, &Vec::from_iter(0..self.run_count()));
        let mut sheet = Sheet::without_heading(&self.title(locale), width, Palette::Light);
        if let Some(warning) = self.warning(locale) {
            sheet.warning(&warning);
        }
        let figures = drawn.figures.iter().map(|(corner, figure)| (*corner, figure));
        sheet.figures(&Vec::from_iter(figures));
        // A picture names its designs itself.
        let is_of_runs = self.picture.is_none() && self.answer.is_none();
        let release = self.runs.iter().find_map(|run| run.session.release());
        if let Some(version) = release.filter(|_| is_of_runs) {
            sheet.release(version, locale);
        }
        sheet.finish()
    }
}
