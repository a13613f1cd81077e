//! The text in the `assignment.json` editor: the user's draft, or else the file on the volume.

use std::rc::Rc;

use orrery_model::base::json::{JsonError, Pos};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_model::protocol::design::Rules;
use orrery_session::AssignmentCheck;
use orrery_session::view::inspect::{self, PinLocation};
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::drafts::{self, Draft};
use crate::app::messages::tell;
use crate::tools::{Severity, lint};
use crate::widgets::same::{Same, SameArc};

/// The most notes that are marked in the text.
const NOTES_MAX: usize = 1_000;

/// A finding or a syntax error at a position in the text.
pub struct Note {
    pub severity: Severity,
    pub at: Pos,
    pub text: String,
}

/// The text and what the core says about it.
#[derive(Clone)]
pub struct AssignmentText {
    pub text: Same<String>,
    pub notes: Same<Vec<Note>>,
    pub pins: Rc<Vec<PinLocation>>,
    pub check: Rc<Result<AssignmentCheck, JsonError>>,
    /// The file on the volume, indented if it is valid.
    pub file: Same<String>,
    draft: UseStateHandle<Option<Same<String>>>,
}

/// The draft is stored with the document. Only Apply and Discard end it.
#[hook]
pub fn use_assignment_text(document: &Document) -> AssignmentText {
    let run = document.primary();
    let cluster = run.simulation().system().kaas().ok();
    let source = match cluster.and_then(|cluster| cluster.file_view()) {
        Some(view) => Ok(SameArc(view.assignment().clone())),
        None => Err(cluster.and_then(|cluster| cluster.file_text(ASSIGNMENT)).unwrap_or_default()),
    };
    let file = Same(use_memo(source, |source| match source {
        Ok(assignment) => assignment.to_pretty(),
        Err(invalid) => invalid.to_string(),
    }));
    let draft = use_state_eq(|| drafts::get(Draft::Assignment).map(Same::new));
    let text = (*draft).clone().unwrap_or_else(|| file.clone());
    let notes =
        Same(use_memo((text.clone(), document.design()), |(text, design)| notes(text, *design)));
    let pins = use_memo(text.clone(), |text| inspect::pin_locations(text));
    let check = use_memo((text.clone(), SameArc(run.scene().clone())), |(text, _)| {
        document.check_assignment(text)
    });
    AssignmentText { text, notes, pins, check, file, draft }
}

impl AssignmentText {
    pub fn is_edited(&self) -> bool {
        self.draft.is_some()
    }

    pub fn edit(&self, text: Same<String>) {
        let draft = Some(text).filter(|text| **text != *self.file);
        drafts::set(Draft::Assignment, draft.as_ref().map(|text| text.as_str()));
        self.draft.set(draft);
    }

    pub fn discard(&self) {
        self.edit(self.file.clone());
    }

    pub fn pin_of(&self, group: &str) -> Option<&PinLocation> {
        self.pins.iter().find(|pin| *pin.group == *group)
    }

    pub fn pin_at(&self, cursor: Pos) -> Option<&PinLocation> {
        self.pins.iter().rfind(|pin| pin.span.contains(&cursor))
    }
}

fn notes(text: &str, design: Rules) -> Vec<Note> {
    match lint(text, &design) {
        Ok(mut findings) => {
            findings.order_by_key(|finding| {
                (finding.kind.severity != Severity::Error, finding.kind.severity == Severity::Info)
            });
            let notes = findings.iter().filter_map(|finding| {
                Some(Note {
                    severity: finding.kind.severity,
                    at: finding.at?,
                    text: tell(&finding.message),
                })
            });
            notes.take(NOTES_MAX).collect()
        }
        Err(error) => vec![Note {
            severity: Severity::Error,
            at: Pos { line: error.line, column: error.column },
            text: format!("{} ({})", tell(&error.message), error.path),
        }],
    }
}
