//! An opened copy of a cluster of either system.

use orrery_results::Snapshot;
use std::rc::Rc;

use orrery_analysis::difference::overview::{Copies, Pair};
use orrery_analysis::volume::File;

use crate::app::Open;
use crate::app::document::Document;
use crate::app::messages::{keys, say};
use crate::app::route::{Route, View};
use crate::tools::evidence::tables::OpenedTables;
use crate::tools::evidence::volume::OpenedVolume;
use crate::widgets::same::Same;

#[derive(Clone, PartialEq)]
pub enum OpenedCopy {
    Volume(Same<OpenedVolume>),
    Tables(Same<OpenedTables>),
}

impl OpenedCopy {
    /// The copy as one argument of a command.
    pub fn path(&self) -> Option<&str> {
        match self {
            Self::Volume(opened) => opened.path(),
            Self::Tables(opened) => {
                let mut tops = opened.report.files.iter().map(|path| path.split('/').next());
                tops.next()?.filter(|first| tops.all(|top| top == Some(first)))
            }
        }
    }

    pub fn snapshot(&self) -> &Snapshot {
        match self {
            Self::Volume(opened) => &opened.snapshot,
            Self::Tables(opened) => &opened.snapshot,
        }
    }

    /// Whether another snapshot has all of its files, as it does after tables were added.
    pub fn is_part_of(&self, other: &Self) -> bool {
        match self {
            Self::Volume(_) => self.files() == other.files(),
            Self::Tables(_) => other.files().starts_with(self.files()),
        }
    }

    pub fn files(&self) -> &[File] {
        match self {
            Self::Volume(opened) => &opened.files,
            Self::Tables(opened) => &opened.tables.files,
        }
    }

    /// Whether both are one snapshot, even if it was opened again as another version of kaas.
    pub fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Volume(own), Self::Volume(other)) => Rc::ptr_eq(&own.files, &other.files),
            _ => self == other,
        }
    }

    /// What a command's document calls it. A volume without a path has no name.
    pub fn name(&self) -> Option<String> {
        (self.path().is_some() || matches!(self, Self::Tables(_))).then(|| self.label())
    }

    pub fn label(&self) -> String {
        match (self.path(), self) {
            (Some(path), _) => path.to_owned(),
            (None, Self::Volume(opened)) => opened.label(),
            (None, Self::Tables(opened)) => opened.paths().join(", "),
        }
    }

    /// Fails if the copies are of two systems.
    pub fn before<'a>(&'a self, after: &'a Self) -> Result<Pair<'a>, String> {
        let (copies, extras) = match (self, after) {
            (Self::Volume(old), Self::Volume(new)) => {
                (Copies::Volumes([&*old.volume, &*new.volume]), [&old.extras, &new.extras])
            }
            (Self::Tables(old), Self::Tables(new)) => {
                (Copies::Tables([&*old.tables, &*new.tables]), [&old.extras, &new.extras])
            }
            (tables @ Self::Tables(_), _) | (_, tables) => {
                return Err(say(keys::PAIR_MIXED).name("name", &tables.label()).text());
            }
        };
        Ok(Pair { copies, extras })
    }

    /// Makes it a document in the Diagnose view, alone or compared with the copy `before` it.
    pub fn open(self, before: Option<Self>) -> Result<Open, String> {
        let title = say(keys::PAIR_TITLE).name("name", &self.label());
        let mut document = match self {
            Self::Volume(opened) => Document::of_volume(opened)?,
            Self::Tables(opened) => Document::of_tables(opened)?,
        };
        if before.is_some() {
            document = document.after(before).with_title(|locale| title.text_in(locale));
        }
        let route = Route::of(View::Diagnose);
        Ok(Open { document, route })
    }
}
