//! The diagnosed logs. They are not part of the document, so they reach no link and no storage.

use crate::app::examples;
use crate::tools::evidence::copy::OpenedCopy;
use std::borrow::Cow;
use std::cell::{Cell, RefCell};

use orrery_diagnose::{FileKind, Inputs, Investigation};

use crate::app::document::Document;
use crate::app::messages::{keys, say};
use crate::app::notice::not_read;
use crate::app::route::{Navigation, Options, View};
use crate::app::storage::{Loaded, autosave};
use crate::widgets::same::Same;

/// The option of the Diagnose view that shows the logs. Its value changes with each report.
pub const OPTION: &str = "logs";

pub struct Logs {
    /// Kept so that more files can be added.
    pub inputs: Inputs,
    /// The snapshots of documents that are diagnosed together with `inputs`.
    pub snapshots: Vec<OpenedCopy>,
    pub investigation: Investigation,
    /// Stays the same when files are added.
    pub incident: u32,
    is_example: bool,
    /// Whether the document's snapshot was opened after all logs.
    is_older: bool,
}

thread_local! {
    static LATEST: RefCell<Option<Same<Logs>>> = const { RefCell::new(None) };
    static REPORTS: Cell<u32> = const { Cell::new(0) };
}

impl Logs {
    /// Diagnoses the files together with the snapshots that are on screen.
    pub fn of(inputs: Inputs) -> Self {
        let snapshots = Self::shown().map_or_else(shown_snapshots, |logs| logs.snapshots.clone());
        Self::with(inputs, snapshots)
    }

    pub fn with(inputs: Inputs, snapshots: Vec<OpenedCopy>) -> Self {
        Self {
            investigation: joined(&inputs, &snapshots).investigate_for_figures(),
            inputs,
            snapshots,
            incident: Self::shown().map_or(REPORTS.get(), |logs| logs.incident),
            is_example: false,
            is_older: false,
        }
    }

    pub fn example() -> Self {
        let mut inputs = Inputs::default();
        inputs.add("example.log", include_bytes!("../../../examples/consumer.log"));
        Self { is_example: true, ..Self::with(inputs, Vec::new()) }
    }

    /// All evidence, as the command gets it.
    pub fn all(&self) -> Cow<'_, Inputs> {
        joined(&self.inputs, &self.snapshots)
    }

    /// Keeps the logs on screen when a snapshot opens, and diagnoses them together with it.
    pub fn beside(loaded: Loaded) -> Loaded {
        let new = snapshots_of(&loaded.document);
        let Some(logs) = Self::shown().filter(|_| !new.is_empty()) else {
            return loaded;
        };
        let old = logs.snapshots.iter().filter(|old| !new.iter().any(|new| old.is_part_of(new)));
        let snapshots = old.chain(&new).cloned().collect();
        Self { is_older: true, ..Self::with(logs.inputs.clone(), snapshots) }.show_in(loaded)
    }

    /// Whether further input is added to these logs instead of replacing them.
    pub fn accepts_more(&self) -> bool {
        !self.is_example && self.has_known_file()
    }

    /// The logs that the Diagnose view shows under these options.
    pub fn selected(options: &Options) -> Option<Same<Self>> {
        LATEST.with_borrow(Clone::clone).filter(|_| options.has(OPTION))
    }

    /// The logs that are open, if they accept more input.
    pub fn shown() -> Option<Same<Self>> {
        let route = autosave::current()?.route;
        Self::selected(&route.options(View::Diagnose)).filter(|logs| logs.accepts_more())
    }

    pub fn forget() {
        LATEST.set(None);
    }

    /// Whether any file has a known message or setting.
    pub fn is_recognized(&self) -> bool {
        let mut files = self.investigation.files.iter();
        files.any(|file| {
            file.recognized > 0 || matches!(file.kind, FileKind::Log | FileKind::Settings)
        })
    }

    /// Tables and snapshots count too.
    fn has_known_file(&self) -> bool {
        let mut files = self.investigation.files.iter();
        files.any(|file| file.kind != FileKind::Unknown)
    }

    /// Says that the document's snapshot may be out of date, if Diagnose has later files or had them before a reload.
    pub fn supersede(document: &Document) -> Option<String> {
        let options = autosave::current()?.route.options(View::Diagnose);
        let is_later =
            options.has(OPTION) && Self::selected(&options).is_none_or(|logs| !logs.is_older);
        let copy = document.copy().filter(|_| is_later)?;
        Some(say(keys::LOGS_SUPERSEDE).name("name", &copy.label()).text())
    }

    /// Keeps these logs, and returns the current document with the route that shows them.
    pub fn show(self) -> Loaded {
        let current = autosave::current().unwrap_or_else(Loaded::example);
        self.show_in(Loaded { source: None, notice: None, ..current })
    }

    fn show_in(self, loaded: Loaded) -> Loaded {
        let known = Self::shown().map_or(0, |logs| logs.inputs.file_count());
        // If no file was recognized, the answer says so.
        let added = self
            .investigation
            .files
            .iter()
            .take(self.inputs.file_count())
            .skip(known)
            .filter(|_| self.has_known_file());
        let unread = Vec::from_iter(
            added.filter(|file| file.kind == FileKind::Unknown).map(|file| file.name.clone()),
        );

        LATEST.set(Some(Same::new(self)));
        // After a reload, the route still has the number of an earlier report.
        let options = loaded.route.options(View::Diagnose);
        REPORTS.set(options.parse(OPTION).unwrap_or(REPORTS.get()).wrapping_add(1));
        let show =
            Navigation::Options(View::Diagnose, options.without("tab").with(OPTION, REPORTS.get()));
        let route = loaded.route.after(show).after(Navigation::Show(View::Diagnose));
        Loaded { route, ..loaded }.with_notice(not_read(&unread))
    }
}

fn joined<'a>(inputs: &'a Inputs, snapshots: &[OpenedCopy]) -> Cow<'a, Inputs> {
    let mut all = Cow::Borrowed(inputs);
    for (number, snapshot) in (1..).zip(snapshots) {
        // The tables in one folder are one snapshot.
        let folder = if snapshots.len() > 1 { format!("{number}/") } else { String::new() };
        match snapshot {
            OpenedCopy::Volume(opened) => {
                all.to_mut().add_copy(&opened.label(), &opened.volume, &opened.extras)
            }
            OpenedCopy::Tables(opened) => {
                for file in &opened.tables.files {
                    all.to_mut().add(
                        &format!("{folder}{}", file.path),
                        file.text.as_deref().unwrap_or_default().as_bytes(),
                    );
                }
            }
        }
    }
    all
}

/// The user's own snapshots in the open document.
pub fn shown_snapshots() -> Vec<OpenedCopy> {
    autosave::current().map(|current| snapshots_of(&current.document)).unwrap_or_default()
}

fn snapshots_of(document: &Document) -> Vec<OpenedCopy> {
    let all = document.before().cloned().into_iter().chain(document.copy());
    all.filter(|copy| !matches!(copy, OpenedCopy::Volume(opened) if examples::is_sample(opened)))
        .collect()
}
