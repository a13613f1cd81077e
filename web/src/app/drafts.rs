//! Text that the user has typed but not applied. It is stored with the current document.

use std::cell::RefCell;

use serde::{Deserialize, Serialize};

/// A field whose text is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Draft {
    Assignment,
    GroupIds,
}

/// The drafts of one document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drafts {
    #[serde(rename = "draft", skip_serializing_if = "Option::is_none")]
    pub assignment: Option<String>,
    #[serde(rename = "groupIds", skip_serializing_if = "Option::is_none")]
    pub group_ids: Option<String>,
}

impl Drafts {
    fn field(&mut self, draft: Draft) -> &mut Option<String> {
        match draft {
            Draft::Assignment => &mut self.assignment,
            Draft::GroupIds => &mut self.group_ids,
        }
    }
}

thread_local! {
    static CURRENT: RefCell<Drafts> = RefCell::default();
}

pub fn get(draft: Draft) -> Option<String> {
    CURRENT.with_borrow_mut(|drafts| drafts.field(draft).clone())
}

pub fn has(draft: Draft) -> bool {
    CURRENT.with_borrow_mut(|drafts| drafts.field(draft).is_some())
}

pub fn set(draft: Draft, text: Option<&str>) {
    CURRENT.with_borrow_mut(|drafts| *drafts.field(draft) = text.map(str::to_owned));
    crate::app::storage::autosave::schedule();
}

pub(super) fn all() -> Drafts {
    CURRENT.with_borrow(Drafts::clone)
}

pub(super) fn replace_all(drafts: Drafts) {
    CURRENT.set(drafts);
}
