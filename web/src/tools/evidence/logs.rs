//! The diagnosed logs. They are not part of the document, so they reach no link and no storage.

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
    pub investigation: Investigation,
    /// Stays the same when files are added.
    pub incident: u32,
    is_example: bool,
}

thread_local! {
    static LATEST: RefCell<Option<Same<Logs>>> = const { RefCell::new(None) };
    static REPORTS: Cell<u32> = const { Cell::new(0) };
}

impl Logs {
    pub fn of(inputs: Inputs) -> Self {
        Self {
            investigation: inputs.investigate_for_figures(),
            inputs,
            incident: Self::shown().map_or(REPORTS.get(), |logs| logs.incident),
            is_example: false,
        }
    }

    pub fn example() -> Self {
        let mut inputs = Inputs::default();
        inputs.add("example.log", include_bytes!("../../../examples/consumer.log"));
        Self { is_example: true, ..Self::of(inputs) }
    }

    /// Whether further input is added to these logs instead of replacing them.
    pub fn accepts_more(&self) -> bool {
        !self.is_example && self.has_known_file()
    }

    /// The logs that the Diagnose view shows under these options.
    pub fn selected(options: &Options) -> Option<Same<Self>> {
        LATEST.with_borrow(Clone::clone).filter(|_| options.has(OPTION))
    }

    /// The logs that are on screen, if they accept more input.
    pub fn shown() -> Option<Same<Self>> {
        let route = autosave::current()?.route;
        Self::selected(&route.options(View::Diagnose))
            .filter(|logs| route.view == View::Diagnose && logs.accepts_more())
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
        let copy = document.copy().filter(|_| options.has(OPTION))?;
        Some(say(keys::LOGS_SUPERSEDE).name("name", &copy.label()).text())
    }

    /// Keeps these logs, and returns the current document with the route that shows them.
    pub fn show(self) -> Loaded {
        let known = Self::shown().map_or(0, |logs| logs.investigation.files.len());
        // If no file was recognized, the answer says so.
        let added = self.investigation.files.iter().skip(known).filter(|_| self.has_known_file());
        let notice = not_read(&Vec::from_iter(
            added.filter(|file| file.kind == FileKind::Unknown).map(|file| file.name.clone()),
        ));
        LATEST.set(Some(Same::new(self)));
        let current = autosave::current().unwrap_or_else(Loaded::example);
        // After a reload, the route still has the number of an earlier report.
        let previous = current.route.options(View::Diagnose).parse(OPTION);
        REPORTS.set(previous.unwrap_or(REPORTS.get()).wrapping_add(1));
        let options = Options::default().with(OPTION, REPORTS.get());
        let show = Navigation::Options(View::Diagnose, options);
        let route = current.route.after(show);
        Loaded { route: route.after(Navigation::Show(View::Diagnose)), source: None, ..current }
            .with_notice(notice)
    }
}
