//! A walkthrough as a Markdown document with one SVG file per step.

use std::io::Write as _;

use orrery_model::base::markdown::escape_markup;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::visible;
use orrery_scenario::walkthrough::Answer;
use orrery_scenario::{Outcome, RunReport, Scenario};
use orrery_session::{Job, Session};

use super::caption::readable;
use super::code::unmarked;
use super::{ShownStep, code_blocks, show_all};
use crate::keys;
use crate::{Frame, Palette, Sheet};

/// The document's file.
pub const DOCUMENT: &str = "walkthrough.md";
/// The room for a figure on paper and in a document.
pub const SIZE: (i32, i32) = (1160, 620);

/// The [`files`] of a scenario's walkthrough.
///
/// # Errors
/// The scenario has no walkthrough or exceeds a limit, or a step cannot be shown.
pub fn of_scenario(scenario: &Scenario, locale: Locale) -> Result<Vec<(String, String)>, Message> {
    Ok(with_warnings(scenario, locale)?.files)
}

/// An exported walkthrough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Export {
    /// Its [`files`].
    pub files: Vec<(String, String)>,
    /// A warning for each placeholder that has no value.
    pub warnings: Vec<Message>,
}

/// Like [`of_scenario`], and names the placeholders that stay unfilled.
///
/// # Errors
/// As for [`of_scenario`].
pub fn with_warnings(scenario: &Scenario, locale: Locale) -> Result<Export, Message> {
    if scenario.walkthrough().is_empty() {
        return Err(keys::WALKTHROUGH_NONE.into());
    }
    let session = Session::open(scenario, None)
        .and_then(Job::finish)
        .map_err(|error| error.0)?;
    let steps = show_all(&session)?;
    let warnings = (1_u32..).zip(&steps).flat_map(|(number, step)| {
        step.unfilled().into_iter().map(move |name| {
            Message::new(keys::WALKTHROUGH_UNFILLED)
                .with("number", number)
                .with("placeholder", format!("{{{}}}", visible(name)))
        })
    });
    Ok(Export {
        warnings: warnings.collect(),
        files: files(&scenario.head.title, &steps, locale),
    })
}

/// Like [`with_warnings`], and checks the scenario's expectations. If one fails, the document starts by saying so.
///
/// # Errors
/// As for [`of_scenario`].
pub fn checked(scenario: &Scenario, locale: Locale) -> Result<(Export, RunReport), Message> {
    let mut export = with_warnings(scenario, locale)?;
    let report = orrery_scenario::run(scenario, None);
    let document = export.files.iter_mut().find(|(name, _)| name == DOCUMENT);
    if let Some((_, text)) = document
        && report.outcome() != Outcome::Passed
    {
        let notice = Message::new(keys::WALKTHROUGH_FAILED).text_in(locale);
        text.insert_str(0, &format!("> {notice}\n\n"));
    }
    Ok((export, report))
}

/// The name and text of the document, and then of each figure.
#[must_use]
pub fn files(title: &str, steps: &[ShownStep], locale: Locale) -> Vec<(String, String)> {
    let mut document = format!(
        "# {}\n\n{}\n",
        escape_markup(&readable(title)),
        Message::new(keys::WALKTHROUGH_SIMULATED).text_in(locale)
    );
    let mut files = Vec::new();
    for (number, step) in (1..).zip(steps) {
        let name = step.has_figure().then(|| format!("step-{number:02}.svg"));
        let title = escape_markup(&step.title(locale));
        document += &format!("\n## {number}. {title}\n");
        document += &step.markdown(name.as_deref(), locale);
        files.extend(name.map(|name| (name, step.svg(locale))));
    }
    files.insert(0, (DOCUMENT.to_owned(), document));
    files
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
        let answers = &self.step.answers;
        let item = |answer: &Answer| format!("- {}", paragraph(&self.say(&answer.text, locale)));
        let code = code_blocks(&self.step).into_iter().map(|block| {
            let lines = block
                .lines
                .iter()
                .map(|line| format!("\n    {}", visible(&unmarked(line))));
            let label = block.kind.label().text_in(locale);
            format!("**{label}**\n{}", String::from_iter(lines))
        });
        let paragraphs = self.paragraphs(locale);
        let blocks = [
            Vec::from_iter(paragraphs.iter().map(|text| paragraph(text))).join("\n\n"),
            figure
                .map(|path| format!("![{}]({path})", escape_markup(&self.title(locale))))
                .unwrap_or_default(),
            Vec::from_iter(code).join("\n\n"),
            String::from_iter(self.answer().map(|answer| answer.markdown(3, locale)))
                .trim_end()
                .to_owned(),
            Vec::from_iter(answers.iter().map(item)).join("\n"),
        ];
        blocks
            .iter()
            .filter(|block| !block.is_empty())
            .flat_map(|block| ["\n", block, "\n"])
            .collect()
    }

    /// The figures of all its runs.
    #[must_use]
    pub fn svg(&self, locale: Locale) -> String {
        let (width, height) = SIZE;
        let frame = Frame {
            width,
            height,
            locale,
        };
        let drawn = self.draw(frame, &Vec::from_iter(0..self.run_count()));
        let mut sheet = Sheet::without_heading(&self.title(locale), width, Palette::Light);
        if let Some(warning) = self.warning(locale) {
            sheet.warning(&warning);
        }
        let figures = drawn
            .figures
            .iter()
            .map(|(corner, figure)| (*corner, figure));
        sheet.figures(&Vec::from_iter(figures));
        sheet.finish()
    }
}

/// Escapes Markdown markup, including what would start a list, a quotation or a rule.
fn paragraph(text: &str) -> String {
    let text = escape_markup(text);
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let (digits, _) = text.split_at(text.len() - rest.len());
    let marks = if digits.is_empty() { "-+>=" } else { ".)" };
    if rest.starts_with(|c| marks.contains(c)) {
        format!("{digits}\\{rest}")
    } else {
        text
    }
}
