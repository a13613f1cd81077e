//! Exports of the current document.

pub mod csv;
mod html;
mod journal;
mod markdown;
pub mod screen;
mod svg;
mod tables;

use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_scenario::Flavor;
use orrery_session::Systems;

use self::screen::Screen;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, locale, t};
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::route::{Route, View};
use crate::app::{link, open};
use crate::platform::{address, browser, raster};
use crate::tools::{PlanReport, export, export_plan};
use crate::widgets::ticket;

/// An item of the Share menu.
#[derive(Clone, Copy)]
pub enum Export {
    Copy(Format),
    Download(Format),
    Png,
    /// The page and the document in one file.
    Html,
    /// The walkthrough as Markdown and SVG files in a zip archive.
    Walkthrough,
}

/// A text form of the document. `Markdown`, `Csv` and `Svg` have what the view shows.
#[derive(Clone, Copy)]
pub enum Format {
    Scenario,
    Assignment,
    Markdown,
    Csv,
    Svg,
}

/// A URL that restores the document and route, or `None` if they are too large for one.
pub fn url(document: &Document, route: &Route) -> Option<String> {
    link::write(document, route).map(|link| address::with_fragment(&link))
}

/// `files` are paths with their texts.
pub fn download_zip(name: &str, files: &[(String, String)]) -> Result<(), String> {
    let bytes = export::zip(files).ok_or_else(|| t(keys::COMMON_BROWSER_ERROR))?;
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes.as_slice()));
    browser::blob(&parts).map(|blob| browser::download_blob(name, &blob))
}

impl Export {
    pub async fn run(self, document: Document, route: &Route, task: &Task) -> TaskResult<()> {
        task.begin(keys::SHARE_EXPORTING);
        let stem = match route.step {
            Some(_) => document.session().file_name(&document.deck_title()),
            None => document.file_name(),
        };
        match self {
            Self::Copy(format) => browser::copy(format.text(document, route, task).await?),
            Self::Download(format) => {
                let (name, mime) = format.file(&stem, route.shows_tables());
                browser::download(&name, mime, &format.text(document, route, task).await?);
            }
            Self::Png => {
                let image = raster::png(&Format::Svg.text(document, route, task).await?).await;
                browser::download_blob(&format!("{stem}.png"), &image.map_err(browser::describe)?);
            }
            Self::Walkthrough => {
                task.show().await?;
                let Screen::Slides(show_all) = screen::complete(task).await? else {
                    return Err(TaskError::Cancelled);
                };
                let steps = show_all()?;
                let mut files = export::Files::new(&document.deck_title(), locale());
                for (done, step) in steps.iter().enumerate() {
                    task.advance(done, steps.len()).await?;
                    files.add(step);
                }
                download_zip(&format!("{stem}.zip"), &files.finish())?;
            }
            Self::Html => browser::download_blob(
                &format!("{stem}.html"),
                &html::page(&document, route, task).await?,
            ),
        }
        Ok(())
    }
}

impl Format {
    async fn text(self, document: Document, route: &Route, task: &Task) -> TaskResult<String> {
        if let (Self::Markdown, View::Diagnose) = (self, route.view)
            && let Some(text) = ticket::markdown()
        {
            return Ok(text);
        }
        let document = open::computed(document, task).await?;
        let shows_plan = route.view == View::Plan;
        let plan = |report| export_plan(report, &document, route.options(View::Plan), task);
        Ok(match self {
            Self::Scenario => document.scenario_text()?,
            Self::Assignment => assignment(&document, task).await?,
            Self::Markdown => {
                let mut report = match screen::complete(task).await? {
                    _ if shows_plan => plan(PlanReport::Markdown).await?,
                    Screen::Report(report) => {
                        markdown::title(&document) + "\n" + &report.markdown()
                    }
                    screen => {
                        markdown::report(&document, &journal::of(&document, &screen, task).await?)
                    }
                };
                report.extend(url(&document, route).map(markdown::link));
                report
            }
            Self::Csv => match screen::complete(task).await? {
                _ if shows_plan => plan(PlanReport::Csv).await?,
                Screen::Report(report) => tables::entries(&report.entries()),
                screen => tables::moves(&journal::of(&document, &screen, task).await?),
            },
            Self::Svg => {
                let release = document.release().filter(|_| route.view == View::Cluster);
                svg::image(&document.deck_title(), release, &screen::complete(task).await?)?
            }
        })
    }

    /// The file name and media type.
    fn file(self, stem: &str, shows_tables: bool) -> (String, &'static str) {
        match self {
            Self::Scenario => (format!("{stem}.json"), "application/json"),
            Self::Assignment => (ASSIGNMENT.to_owned(), "application/json"),
            Self::Csv if shows_tables => (format!("{stem}-tables.csv"), "text/csv"),
            Self::Csv => (format!("{stem}-moves.csv"), "text/csv"),
            Self::Svg => (format!("{stem}.svg"), "image/svg+xml"),
            Self::Markdown => (format!("{stem}.txt"), "text/plain"),
        }
    }
}

/// kaas' file at the position, whichever system is shown. A valid file is indented.
async fn assignment(document: &Document, task: &Task) -> TaskResult<String> {
    let document = match document.run(Flavor::Kaas) {
        Some(_) => document.clone(),
        None => open::computed(document.apply(DocumentAction::Show(Systems::Kaas))?, task).await?,
    };
    let text =
        document.primary().simulation().system().kaas().ok().and_then(|cluster| {
            match cluster.file_view() {
                Some(view) => Some(view.assignment().to_pretty()),
                None => cluster.file_text(ASSIGNMENT).map(|text| text.to_string()),
            }
        });
    Ok(text.ok_or_else(|| t(keys::SHARE_NO_ASSIGNMENT))?)
}
