//! The document, its links and storage, and the frame around the views.

pub mod commands;
pub mod document;
pub mod drafts;
pub mod examples;
mod file_list;
mod history;
pub mod lab;
pub mod link;
pub mod messages;
pub mod names;
pub mod notice;
pub mod open;
mod preferences;
pub mod progress;
mod record;
pub mod route;
pub mod share;
pub mod shell;
mod signal;
mod state;
pub mod storage;

use self::document::Document;
use self::route::Route;

/// A request to replace the document. The previous one stays under Recent.
#[derive(Clone, PartialEq)]
pub struct Open {
    pub document: Document,
    pub route: Route,
}

impl Open {
    /// Shows the document in the Cluster view.
    pub fn new(document: Document) -> Self {
        Self { document, route: Route::default() }
    }
}

/// Whether the URL asks for the page without its header, as `<kaas-orrery>` does.
pub fn is_embedded() -> bool {
    crate::platform::address::query("embed").is_some()
}
