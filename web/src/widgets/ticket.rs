//! Copies the result on the page as Markdown.

use std::cell::RefCell;

use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::platform::browser;
use crate::widgets::ui;

thread_local! {
    static MOUNTED: RefCell<Vec<Callback<(), String>>> = const { RefCell::new(Vec::new()) };
}

/// The result on the page.
pub fn markdown() -> Option<String> {
    MOUNTED.with_borrow(|all| Some(all.last()?.emit(())))
}

/// Offers a result to Share for as long as the component is mounted.
#[hook]
pub fn use_markdown(write: Option<Callback<(), String>>) {
    use_effect_with(write, |write| {
        MOUNTED.with_borrow_mut(|all| all.extend(write.clone()));
        let write = write.clone();
        move || MOUNTED.with_borrow_mut(|all| all.retain(|own| Some(own) != write.as_ref()))
    });
}

#[derive(PartialEq, Properties)]
pub struct CopyMarkdownProps {
    /// `None` while the result is being computed.
    pub write: Option<Callback<(), String>>,
}

#[component]
pub fn CopyMarkdown(CopyMarkdownProps { write }: &CopyMarkdownProps) -> Html {
    use_markdown(write.clone());
    let onclick = write.clone().map(|write| Callback::from(move |_| browser::copy(write.emit(()))));
    html! { <button type="button" class="btn ghost" aria-label={t(keys::SHARE_COPY_MARKDOWN)} disabled={onclick.is_none()} {onclick}>{ ui::icon("copy") }{ "Markdown" }</button> }
}
