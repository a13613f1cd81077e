//! An edit that the user is considering. The placement chart continues with its effect.

use orrery_session::Session;
use yew::prelude::*;

use crate::app::document::Document;
use crate::widgets::same::Same;

/// A document, and its session after an edit that has not been made.
#[derive(Clone, PartialEq)]
pub struct Preview {
    pub document: Document,
    pub edited: Same<Session>,
}

/// The context through which controls offer a preview.
pub type Previewer = Callback<Option<Preview>>;

impl Preview {
    /// The edited session, unless the document has changed or moved since.
    pub fn of(&self, document: &Document) -> Option<Same<Session>> {
        let is_current = self.document.has_same_script(document)
            && self.document.position() == document.position();
        is_current.then(|| self.edited.clone())
    }
}

/// Offers a preview for as long as the component has it.
#[hook]
pub fn use_preview(preview: Option<Preview>) {
    let previewer = use_context::<Previewer>();
    use_effect_with((preview, previewer), |(preview, previewer)| {
        let previewer = previewer.clone().filter(|_| preview.is_some());
        previewer.iter().for_each(|previewer| previewer.emit(preview.clone()));
        move || previewer.iter().for_each(|previewer| previewer.emit(None))
    });
}
