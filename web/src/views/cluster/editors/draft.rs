//! The text in the `assignment.json` editor: the user's draft, or else the file on the volume.

use std::cell::RefCell;
use std::rc::Rc;

use orrery_model::base::json::{JsonError, Pos};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_model::protocol::design::Rules;
use orrery_session::view::inspect::{self, PinLocation};
use orrery_session::{ActionKind, AssignmentCheck};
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

/// The last text that was applied, and the number of actions before it.
struct Applied {
    text: Same<String>,
    actions: usize,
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
    applied: Rc<RefCell<Option<Applied>>>,
}

/// The draft is stored with the document. Only Apply and Discard end it, and Undo after Apply brings it back.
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
    let is_written =
        document.actions().last().is_some_and(|last| last.kind == ActionKind::WriteAssignment);
    let content =
        AssignmentText { text, notes, pins, check, file, draft, applied: use_mut_ref(|| None) };
    use_effect_with((document.actions().len(), document.can_redo(), is_written), {
        let content = content.clone();
        move |(actions, can_redo, is_written)| {
            content.follow_history(*actions, *can_redo, *is_written)
        }
    });
    content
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

    /// Ends the draft for good.
    pub fn discard(&self) {
        self.applied.take();
        self.edit(self.file.clone());
    }

    /// Notes the text that was written to `document`, which does not have that action yet.
    pub fn applied(&self, text: &str, document: &Document) {
        let applied =
            Applied { text: Same::new(text.to_owned()), actions: document.actions().len() };
        self.applied.replace(Some(applied));
    }

    /// Undo brings the applied text back as a draft, and Redo ends that again.
    fn follow_history(&self, actions: usize, can_redo: bool, is_written: bool) {
        let Some(applied) = &*self.applied.borrow() else { return };
        match &*self.draft {
            None if can_redo && actions == applied.actions => self.edit(applied.text.clone()),
            Some(draft) if *draft == applied.text && is_written && actions > applied.actions => {
                self.edit(self.file.clone());
            }
            _ => {}
        }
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
