//! Saves the current document after each change, and keeps the last few in memory for Back.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;

use super::{DocumentKey, Loaded};
use crate::app::drafts::{self, Drafts};
use crate::app::messages::{keys, t};
use crate::app::notice;
use crate::app::state::State;
use crate::tools::OpenedCopy;

#[derive(Default)]
struct Autosave {
    current: Option<Loaded>,
    /// Newest first.
    previous: Vec<Loaded>,
    /// The document for which a failure has been reported.
    failed: Option<DocumentKey>,
    timer: Option<Timeout>,
}

thread_local! {
    static AUTOSAVE: RefCell<Autosave> = RefCell::default();
}

/// Saves the current document and makes `next` the current one.
pub fn switch_to(next: &Loaded) {
    let outgoing = current().filter(|current| current.key != next.key);
    if outgoing.is_some() {
        flush();
    }
    drafts::replace_all(next.drafts.clone());
    AUTOSAVE.with_borrow_mut(|autosave| {
        autosave.previous.retain(|previous| previous.key != next.key);
        autosave.previous.splice(..0, outgoing);
        autosave.previous.truncate(IN_MEMORY_MAX);
        autosave.current = Some(Loaded { notice: None, ..next.clone() });
    });
    // Saving at once replaces the entry that the document was loaded from.
    flush();
}

/// Notes the latest state and schedules a save.
pub fn track(state: &State) {
    AUTOSAVE.with_borrow_mut(|autosave| {
        if let Some(current) = autosave.current.as_mut().filter(|current| current.key == state.key)
        {
            current.is_pristine &= current.document == state.document;
            current.document = state.document.clone();
            current.route = state.route.clone();
        }
    });
    schedule();
}

/// Saves once nothing has changed for a moment.
pub fn schedule() {
    AUTOSAVE.with_borrow_mut(|autosave| autosave.timer = Some(Timeout::new(DELAY_MS, flush)));
}

/// Saves now. A failure is reported once per document.
pub fn flush() {
    let Some(current) = current() else { return };
    if current.document.is_live() || (current.is_pristine && current.drafts == Drafts::default()) {
        return;
    }
    let failed = (!super::save(&current)).then_some(current.key);
    AUTOSAVE.with_borrow_mut(|autosave| {
        if failed.is_some() && failed != autosave.failed {
            notice::error(t(keys::OPEN_STORAGE_FAILED));
        }
        autosave.failed = failed;
        // From now on there is an entry to keep up to date.
        if let Some(current) = &mut autosave.current {
            current.is_pristine = false;
        }
    });
}

/// The document that is shown. `None` while the page starts.
pub fn current() -> Option<Loaded> {
    let current = AUTOSAVE.with_borrow(|autosave| autosave.current.clone())?;
    Some(Loaded { drafts: drafts::all(), ..current })
}

/// The current or a recently shown document.
pub fn in_memory(key: &DocumentKey) -> Option<Loaded> {
    let previous = AUTOSAVE.with_borrow(|autosave| autosave.previous.clone());
    current().into_iter().chain(previous).find(|loaded| loaded.key == *key)
}

/// The copy that was open before the current document.
pub fn previous_copy() -> Option<OpenedCopy> {
    AUTOSAVE.with_borrow(|autosave| {
        let current = autosave.current.as_ref()?.document.copy();
        let mut copies = autosave.previous.iter().filter_map(|loaded| loaded.document.copy());
        copies.find(|copy| Some(copy) != current.as_ref())
    })
}

pub(super) fn forget_previous() {
    AUTOSAVE.with_borrow_mut(|autosave| autosave.previous.clear());
}

const DELAY_MS: u32 = 1_000;
/// A large volume takes hundreds of megabytes, so older documents are loaded from storage.
const IN_MEMORY_MAX: usize = 2;
